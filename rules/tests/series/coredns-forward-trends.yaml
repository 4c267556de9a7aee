# The queries of the pack, on the series of CoreDNS 1.11 and later.
panopticon-tests: 1
rules: ../../coredns-forward-trends.yaml
interval: 30s
samples: |
  up{job="kube-dns",instance="d1:9153"} 1
  up{job="kube-dns",instance="d2:9153"} 1
  coredns_build_info{job="kube-dns",instance="d1:9153",version="1.11.3"} 1
  coredns_build_info{job="kube-dns",instance="d2:9153",version="1.11.3"} 1
  coredns_proxy_healthcheck_failures_total{job="kube-dns",instance="d1:9153",proxy_name="forward",to="10.0.0.2:53"} 2
  coredns_proxy_healthcheck_failures_total{job="kube-dns",instance="d2:9153",proxy_name="forward",to="10.0.0.2:53"} 2
  coredns_forward_healthcheck_broken_total{job="kube-dns",instance="d1:9153"} 0
  coredns_forward_healthcheck_broken_total{job="kube-dns",instance="d2:9153"} 0
  coredns_forward_max_concurrent_rejects_total{job="kube-dns",instance="d1:9153"} 0
  coredns_forward_max_concurrent_rejects_total{job="kube-dns",instance="d2:9153"} 0
series:
  'coredns_proxy_request_duration_seconds_count{job="kube-dns",instance="d1:9153",proxy_name="forward",to="10.0.0.2:53",rcode="NOERROR"}': 0+600x40
  'coredns_proxy_request_duration_seconds_count{job="kube-dns",instance="d2:9153",proxy_name="forward",to="10.0.0.2:53",rcode="NOERROR"}': 0+600x40
  'coredns_proxy_request_duration_seconds_bucket{job="kube-dns",instance="d1:9153",proxy_name="forward",to="10.0.0.2:53",rcode="NOERROR",le="4.096"}': 0+600x40
  'coredns_proxy_request_duration_seconds_bucket{job="kube-dns",instance="d2:9153",proxy_name="forward",to="10.0.0.2:53",rcode="NOERROR",le="4.096"}': 0+600x40
  'coredns_proxy_request_duration_seconds_bucket{job="kube-dns",instance="d1:9153",proxy_name="forward",to="10.0.0.2:53",rcode="NOERROR",le="+Inf"}': 0+600x40
  'coredns_proxy_request_duration_seconds_bucket{job="kube-dns",instance="d2:9153",proxy_name="forward",to="10.0.0.2:53",rcode="NOERROR",le="+Inf"}': 0+600x40
tests:
  all is well:
    parameters: &usual { coredns_instances: 2 }
    expect:
      coredns-forward-trends/failures: healthy
      coredns-forward-trends/all-failures: healthy
      coredns-forward-trends/latency: healthy
      coredns-forward-trends/reached: healthy
      coredns-forward-trends/rejected: healthy
  the upstream server fails:
    parameters: *usual
    series:
      coredns_proxy_request_duration_seconds_count: 0+600x20 12000x19
      'coredns_proxy_request_duration_seconds_count{job="kube-dns",instance="d1:9153",proxy_name="forward",to="10.0.0.2:53",rcode="SERVFAIL"}': 0x20 600+600x19
      'coredns_proxy_request_duration_seconds_count{job="kube-dns",instance="d2:9153",proxy_name="forward",to="10.0.0.2:53",rcode="SERVFAIL"}': 0x20 600+600x19
    expect: { coredns-forward-trends/failures: critical, coredns-forward-trends/all-failures: critical }
  the upstream server is slow:
    parameters: *usual
    series: { 'coredns_proxy_request_duration_seconds_bucket{le="4.096"}': 0+600x20 12300+300x19 }
    expect: { coredns-forward-trends/latency: critical }
  health checks fail:
    parameters: *usual
    series: { coredns_proxy_healthcheck_failures_total: 0x20 60+60x19 }
    expect: { coredns-forward-trends/reached: warning }
  no upstream server is left:
    parameters: *usual
    series:
      coredns_forward_healthcheck_broken_total: 0x20 600+600x19
      coredns_proxy_request_duration_seconds_count: 0+600x20 12000x19
    expect: { coredns-forward-trends/reached: critical, coredns-forward-trends/all-failures: critical }
  too many queries are open:
    parameters: *usual
    series: { coredns_forward_max_concurrent_rejects_total: 0x20 30+30x19 }
    expect: { coredns-forward-trends/rejected: critical }
  one instance is no target any more:
    parameters: *usual
    remove: '{instance="d2:9153"}'
    expect:
      coredns-forward-trends/failures: warning
      coredns-forward-trends/latency: warning
      coredns-forward-trends/reached: warning
      coredns-forward-trends/rejected: warning
