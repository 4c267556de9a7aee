# Three targets: two URLs of one host, and a name server without TLS.
panopticon-tests: 1
rules: ../blackbox.yaml
samples: |
  up{job="blackbox",instance="https://shop.example.org"} 1 1797828800000
  up{job="blackbox",instance="https://shop.example.org:9443"} 1 1797828800000
  up{job="blackbox",instance="ns1:53"} 1 1797828800000
  probe_success{job="blackbox",instance="https://shop.example.org"} 1 1797828800000
  probe_success{job="blackbox",instance="https://shop.example.org:9443"} 1 1797828800000
  probe_success{job="blackbox",instance="ns1:53"} 1 1797828800000
  probe_duration_seconds{job="blackbox",instance="https://shop.example.org"} 0.12 1797828800000
  probe_duration_seconds{job="blackbox",instance="https://shop.example.org:9443"} 0.12 1797828800000
  probe_duration_seconds{job="blackbox",instance="ns1:53"} 0.001 1797828800000
  probe_ssl_last_chain_expiry_timestamp_seconds{job="blackbox",instance="https://shop.example.org"} 1803012800 1797828800000
  probe_ssl_last_chain_expiry_timestamp_seconds{job="blackbox",instance="https://shop.example.org:9443"} 1803012800 1797828800000
tests:
  all targets answer:
    parameters: &p { probe_targets: 3 }
    expect: { cluster: healthy, blackbox/certificates: healthy, blackbox/duration: healthy }
    root-causes: []
  outage, a target refuses connections:
    parameters: *p
    set: { 'probe_success{instance="https://shop.example.org:9443"}': 0, 'probe_duration_seconds{instance="https://shop.example.org:9443"}': 0.0002 }
    remove: 'probe_ssl_last_chain_expiry_timestamp_seconds{instance="https://shop.example.org:9443"}'
    expect: { blackbox: critical, blackbox/reachable: critical, blackbox/reachable/https://shop.example.org:9443: critical }
    service: { blackbox: failing }
  outage, an expired certificate leaves no series:
    parameters: *p
    set: { 'probe_success{instance="https://shop.example.org"}': 0 }
    remove: 'probe_ssl_last_chain_expiry_timestamp_seconds{instance="https://shop.example.org"}'
    expect: { blackbox: critical, blackbox/reachable: critical, blackbox/certificates: healthy }
  outage, a target times out, which is not slow but down:
    parameters: *p
    set: { 'probe_success{instance="ns1:53"}': 0, 'probe_duration_seconds{instance="ns1:53"}': 10 }
    expect: { blackbox/reachable: critical, blackbox/duration: healthy }
  the exporter is dead, and nobody knows how the targets are:
    parameters: *p
    set: { up: 0 }
    remove: [probe_success, probe_duration_seconds, probe_ssl_last_chain_expiry_timestamp_seconds]
    expect: { blackbox: unknown, blackbox/up: unknown, blackbox/reachable: unknown, blackbox/duration: unknown, blackbox/certificates: unknown }
  everyday event, the Helm chart has one target for all addresses:
    parameters: *p
    remove: up
    add: { 'up{job="blackbox",instance="10.1.0.7:9115"}': 1 }
    expect: { cluster: healthy }
  the exporter does not know the module of one target:
    parameters: *p
    set: { 'up{instance="ns1:53"}': 0 }
    remove: ['{__name__!="up",instance="ns1:53"}']
    expect: { blackbox: unknown, blackbox/reachable: unknown }
  a target fails for a minute:
    parameters: *p
    steps:
      - { at: 15s, set: { 'probe_success{instance="https://shop.example.org"}': 0 }, expect: { blackbox: healthy } }
      - { at: 74s, expect: { blackbox: healthy } }
      - { at: 75s, expect: { blackbox: critical } }
  outage, a module that verifies no certificates, and one that has expired:
    parameters: *p
    set: { 'probe_ssl_last_chain_expiry_timestamp_seconds{instance="https://shop.example.org"}': -62135596800 }
    add: { 'probe_ssl_earliest_cert_expiry{job="blackbox",instance="https://shop.example.org"}': 1796083200 }
    expect: { blackbox/certificates: critical, blackbox/reachable: healthy }
  everyday event, a module that verifies no certificates, and one that is valid for long:
    parameters: *p
    set: { 'probe_ssl_last_chain_expiry_timestamp_seconds{instance="https://shop.example.org"}': -62135596800 }
    add: { 'probe_ssl_earliest_cert_expiry{job="blackbox",instance="https://shop.example.org"}': 1803012800 }
    expect: { cluster: healthy }
  the root of the accepted chain expires before the certificates that are sent:
    parameters: *p
    set: { 'probe_ssl_last_chain_expiry_timestamp_seconds{instance="https://shop.example.org"}': 1798828800 }
    add: { 'probe_ssl_earliest_cert_expiry{job="blackbox",instance="https://shop.example.org"}': 1803012800 }
    expect: { blackbox/certificates: warning }
  failed probes do not end the warning of a certificate:
    parameters: *p
    set: { 'probe_ssl_last_chain_expiry_timestamp_seconds{instance="https://shop.example.org"}': 1798828800 }
    steps:
      - { at: 2m, expect: { blackbox/certificates: warning } }
      - at: 3m
        set: { 'probe_success{instance="https://shop.example.org"}': 0 }
        remove: 'probe_ssl_last_chain_expiry_timestamp_seconds{instance="https://shop.example.org"}'
        expect: { blackbox/certificates: warning }
      - { at: 10m, expect: { blackbox/certificates: warning } }
  a certificate three weeks before its end:
    parameters: *p
    set: { 'probe_ssl_last_chain_expiry_timestamp_seconds{instance="https://shop.example.org"}': 1799643200 }
    expect: { blackbox/certificates: healthy }
  a certificate that was not renewed:
    parameters: *p
    set: { 'probe_ssl_last_chain_expiry_timestamp_seconds{instance="https://shop.example.org"}': 1799643199 }
    expect: { blackbox/certificates: warning }
  a certificate three days before its end:
    parameters: *p
    set: { 'probe_ssl_last_chain_expiry_timestamp_seconds{instance="https://shop.example.org"}': 1798088000 }
    expect: { blackbox/certificates: warning }
  a certificate less than three days before its end:
    parameters: *p
    set: { 'probe_ssl_last_chain_expiry_timestamp_seconds{instance="https://shop.example.org"}': 1798087999 }
    expect: { blackbox/certificates: critical }
  a target needs a second:
    parameters: *p
    set: { 'probe_duration_seconds{instance="https://shop.example.org"}': 1 }
    expect: { blackbox/duration: healthy }
  a target is slow for five minutes:
    parameters: *p
    steps:
      - { at: 1m, set: { 'probe_duration_seconds{instance="https://shop.example.org"}': 1.01 }, expect: { blackbox: healthy } }
      - { at: 5m59s, expect: { blackbox: healthy } }
      - { at: 6m, expect: { blackbox/duration: warning }, service: { blackbox: degraded } }
  the certificate of a gRPC target expires tomorrow:
    parameters: { probe_targets: 1 }
    samples: &grpc |
      up{job="blackbox",instance="api:50051"} 1 1797828800000
      probe_success{job="blackbox",instance="api:50051"} 1 1797828800000
      probe_duration_seconds{job="blackbox",instance="api:50051"} 0.01 1797828800000
      probe_ssl_earliest_cert_expiry{job="blackbox",instance="api:50051"} 1797915200 1797828800000
    expect: { blackbox/certificates: critical }
  a gRPC target without TLS, for which exporter 0.23 reports 0:
    parameters: { probe_targets: 1 }
    samples: *grpc
    set: { probe_ssl_earliest_cert_expiry: 0 }
    expect: { cluster: healthy }
  a certificate that expired in 1970:
    parameters: { probe_targets: 1 }
    samples: *grpc
    set: { probe_ssl_earliest_cert_expiry: 1 }
    expect: { blackbox/certificates: critical }
  everyday event, a service restarts behind its target:
    parameters: *p
    steps:
      - { at: 15s, set: { 'probe_success{instance="ns1:53"}': 0 }, expect: { cluster: healthy } }
      - { at: 1m, set: { probe_success: 1 }, expect: { cluster: healthy } }
      - { at: 3m, expect: { cluster: healthy } }
  everyday event, the exporter restarts and has a minute to return:
    parameters: *p
    steps:
      - { at: 1m, set: { up: 0 }, remove: '{__name__=~"probe_.*"}', expect: { cluster: healthy } }
      - { at: 1m59s, expect: { cluster: healthy } }
      - { at: 2m, expect: { blackbox/up: unknown, blackbox/certificates: unknown } }
  a probe with another module runs into its timeout:
    parameters: *p
    add:
      'probe_success{job="blackbox",instance="ns1:53",module="dns_ipv6"}': 0
      'probe_duration_seconds{job="blackbox",instance="ns1:53",module="dns_ipv6"}': 9.5
    expect: { blackbox/duration: healthy }
  two fast probes do not make up for one without a duration:
    parameters: { probe_targets: 3 }
    remove: 'probe_duration_seconds{instance="ns1:53"}'
    expect: { blackbox/duration: unknown }
  no series is left:
    parameters: *p
    remove: '{__name__=~".+"}'
    expect: { blackbox/up: unknown }
  outage, a site hangs for longer than the scrape of its probe:
    parameters: *p
    set: &hangs { 'up{instance="https://shop.example.org"}': 0 }
    remove: &results '{__name__=~"probe_.*",instance="https://shop.example.org"}'
    add: &timeout { 'scrape_duration_seconds{job="blackbox",instance="https://shop.example.org"}': 10.001 }
    expect: { blackbox/reachable/https://shop.example.org: critical, blackbox: critical, blackbox/up: healthy, blackbox/duration: healthy }
  outage, the same without a staleness marker:
    parameters: *p
    set: *hangs
    add: *timeout
    expect: { blackbox/reachable: critical }
  a scrape that fails at once is no timeout:
    parameters: *p
    set: *hangs
    remove: *results
    add: { 'scrape_duration_seconds{job="blackbox",instance="https://shop.example.org"}': 0.002 }
    expect: { blackbox: unknown }
  the exporter is cut off, so all scrapes time out:
    parameters: *p
    set: { up: 0 }
    remove: '{__name__=~"probe_.*"}'
    add: *timeout
    expect: { blackbox: unknown }
  one of two exporters is cut off:
    parameters: *p
    add:
      'up{job="blackbox",instance="https://shop.example.org",from="abroad"}': 0
      'scrape_duration_seconds{job="blackbox",instance="https://shop.example.org",from="abroad"}': 10.001
    expect: { blackbox/reachable: healthy }
