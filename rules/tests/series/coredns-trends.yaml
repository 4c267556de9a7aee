# The queries of the pack, on the series of CoreDNS and blackbox_exporter.
panopticon-tests: 1
rules: ../../coredns-trends.yaml
interval: 30s
samples: |
  up{job="kube-dns",instance="d1:9153"} 1
  up{job="kube-dns",instance="d2:9153"} 1
  coredns_build_info{job="kube-dns",instance="d1:9153",version="1.11.3"} 1
  coredns_build_info{job="kube-dns",instance="d2:9153",version="1.11.3"} 1
  coredns_panics_total{job="kube-dns",instance="d1:9153"} 0
  coredns_panics_total{job="kube-dns",instance="d2:9153"} 0
  coredns_reload_failed_total{job="kube-dns",instance="d1:9153"} 0
  coredns_reload_failed_total{job="kube-dns",instance="d2:9153"} 0
  coredns_reload_version_info{job="kube-dns",instance="d1:9153",hash="sha512",value="aa"} 1
  coredns_reload_version_info{job="kube-dns",instance="d2:9153",hash="sha512",value="aa"} 1
  probe_ip_protocol{job="blackbox",instance="http://shop/"} 4
series:
  'coredns_dns_responses_total{job="kube-dns",instance="d1:9153",server="dns://:53",zone=".",rcode="NOERROR"}': 0+600x160
  'coredns_dns_responses_total{job="kube-dns",instance="d2:9153",server="dns://:53",zone=".",rcode="NOERROR"}': 0+600x160
  'coredns_dns_responses_total{job="kube-dns",instance="d1:9153",server="dns://:53",zone=".",rcode="NXDOMAIN"}': 0+60x160
  'coredns_dns_responses_total{job="kube-dns",instance="d2:9153",server="dns://:53",zone=".",rcode="NXDOMAIN"}': 0+60x160
  'coredns_dns_request_duration_seconds_count{job="kube-dns",instance="d1:9153",server="dns://:53",zone="."}': 0+660x160
  'coredns_dns_request_duration_seconds_count{job="kube-dns",instance="d2:9153",server="dns://:53",zone="."}': 0+660x160
  'coredns_dns_request_duration_seconds_sum{job="kube-dns",instance="d1:9153",server="dns://:53",zone="."}': 0+2x160
  'coredns_dns_request_duration_seconds_sum{job="kube-dns",instance="d2:9153",server="dns://:53",zone="."}': 0+2x160
  'coredns_dns_request_duration_seconds_bucket{job="kube-dns",instance="d1:9153",server="dns://:53",zone=".",le="4.096"}': 0+660x160
  'coredns_dns_request_duration_seconds_bucket{job="kube-dns",instance="d2:9153",server="dns://:53",zone=".",le="4.096"}': 0+660x160
  'coredns_dns_request_duration_seconds_bucket{job="kube-dns",instance="d1:9153",server="dns://:53",zone=".",le="+Inf"}': 0+660x160
  'coredns_dns_request_duration_seconds_bucket{job="kube-dns",instance="d2:9153",server="dns://:53",zone=".",le="+Inf"}': 0+660x160
tests:
  all is well:
    parameters: &usual { coredns_instances: 2 }
    expect:
      coredns-trends/failures: healthy
      coredns-trends/all-failures: healthy
      coredns-trends/names: healthy
      coredns-trends/latency: healthy
      coredns-trends/mean-latency: healthy
      coredns-trends/panics: healthy
      coredns-trends/reload: healthy
      coredns-trends/traffic: healthy
  all queries fail:
    parameters: *usual
    series:
      'coredns_dns_responses_total{rcode="NOERROR"}': 0+600x140 84000x19
      'coredns_dns_responses_total{job="kube-dns",instance="d1:9153",server="dns://:53",zone=".",rcode="SERVFAIL"}': 0x140 600+600x19
      'coredns_dns_responses_total{job="kube-dns",instance="d2:9153",server="dns://:53",zone=".",rcode="SERVFAIL"}': 0x140 600+600x19
    expect: { coredns-trends/failures: critical, coredns-trends/all-failures: critical }
  a name cannot be resolved, and as many queries as ever are denied:
    parameters: *usual
    series: { probe_ip_protocol: 4x156 0x3, 'coredns_dns_responses_total{rcode="NXDOMAIN"}': 0+3000x160 }
    expect: { coredns-trends/names: healthy }
  the names of the cluster are denied:
    parameters: *usual
    series:
      probe_ip_protocol: 4x156 0x3
      'coredns_dns_responses_total{rcode="NOERROR"}': 0+600x156 93600x3
      'coredns_dns_responses_total{rcode="NXDOMAIN"}': 0+60x156 10020+660x3
    expect: { coredns-trends/names: critical }
  answers take five seconds:
    parameters: *usual
    series:
      'coredns_dns_request_duration_seconds_bucket{le="4.096"}': 0+660x140 92400x19
      coredns_dns_request_duration_seconds_sum: 0+2x140 3580+3300x19
    expect: { coredns-trends/latency: critical, coredns-trends/mean-latency: warning }
  a plugin panics:
    parameters: *usual
    series: { coredns_panics_total: 0x155 1x4 }
    expect: { coredns-trends/panics: warning }
    explains: '1 panic'
  a new Corefile is refused:
    parameters: *usual
    series: { coredns_reload_failed_total: 0x140 1x19 }
    expect: { coredns-trends/reload: warning }
  a corrected Corefile is loaded:
    parameters: *usual
    series:
      coredns_reload_failed_total: 0x120 1x39
      coredns_reload_version_info: 1x140 stale
      'coredns_reload_version_info{job="kube-dns",instance="d1:9153",hash="sha512",value="bb"}': _x141 1x19
      'coredns_reload_version_info{job="kube-dns",instance="d2:9153",hash="sha512",value="bb"}': _x141 1x19
    expect: { coredns-trends/reload: healthy }
  no query arrives:
    parameters: *usual
    series:
      'coredns_dns_responses_total{rcode="NOERROR"}': 0+600x120 72000x39
      'coredns_dns_responses_total{rcode="NXDOMAIN"}': 0+60x120 7200x39
    expect: { coredns-trends/traffic: warning }
  a Corefile was refused more than a day ago:
    parameters: *usual
    set: { coredns_reload_failed_total: 1 }
    expect: { coredns-trends/reload: healthy }
  a corrected Corefile is loaded after several attempts:
    parameters: *usual
    series:
      coredns_reload_failed_total: 0x120 3x39
      coredns_reload_version_info: 1x140 stale
      'coredns_reload_version_info{job="kube-dns",instance="d1:9153",hash="sha512",value="bb"}': _x141 1x19
      'coredns_reload_version_info{job="kube-dns",instance="d2:9153",hash="sha512",value="bb"}': _x141 1x19
    expect: { coredns-trends/reload: healthy }
  no series is left:
    parameters: *usual
    remove: '{__name__=~".+"}'
    expect: { coredns-trends/reload: unknown }
