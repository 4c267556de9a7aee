# CoreDNS forwarding, three instances.
panopticon-tests: 1
rules: ../coredns-forward-trends.yaml
samples: |
  coredns_build_info{job="kube-dns",instance="c1:9153"} 1
  coredns_build_info{job="kube-dns",instance="c2:9153"} 1
  coredns_build_info{job="kube-dns",instance="c3:9153"} 1
traffic: { coredns-forward-trends: 300 a second }
answer:
  coredns-forward-trends/latency/answers: |
    answers{instance="c1:9153"} 100
    answers{instance="c2:9153"} 100
    answers{instance="c3:9153"} 100
  coredns-forward-trends/latency/fast: |
    fast{instance="c1:9153"} 100
    fast{instance="c2:9153"} 100
    fast{instance="c3:9153"} 100
  coredns-forward-trends/reached/failed: |
    missed{instance="c1:9153"} 0
    missed{instance="c2:9153"} 0
    missed{instance="c3:9153"} 0
  coredns-forward-trends/reached/none_left: |
    none_left{instance="c1:9153"} 0
    none_left{instance="c2:9153"} 0
    none_left{instance="c3:9153"} 0
  coredns-forward-trends/rejected/rejected: |
    rejected{instance="c1:9153"} 0
    rejected{instance="c2:9153"} 0
    rejected{instance="c3:9153"} 0
tests:
  all is well:
    parameters: &usual { coredns_instances: 3 }
    expect: { cluster: healthy }
    root-causes: []
  nothing was ever forwarded:
    parameters: *usual
    traffic: { coredns-forward-trends: none }
    remove: [answers, fast, missed, none_left, rejected]
    expect: { cluster: healthy, coredns-forward-trends/failures/c1: idle }
  1 % fail:
    parameters: *usual
    traffic: { coredns-forward-trends: 1 % fail }
    expect: { cluster: healthy }
  1.5 % fail:
    parameters: *usual
    traffic: { coredns-forward-trends: 1.5 % fail }
    expect: { coredns-forward-trends/failures: warning }
  3 % fail:
    parameters: *usual
    traffic: { coredns-forward-trends: 3 % fail }
    expect: { coredns-forward-trends/failures: warning }
  4 % fail:
    parameters: *usual
    traffic: { coredns-forward-trends: 4 % fail }
    expect: { coredns-forward-trends/failures: critical }
  75 % fail:
    parameters: *usual
    traffic: { coredns-forward-trends: 75 % fail }
    expect: { coredns-forward-trends/all-failures: healthy }
  80 % fail:
    parameters: *usual
    traffic: { coredns-forward-trends: 80 % fail }
    expect: { coredns-forward-trends/all-failures: critical }
  one instance has trouble:
    parameters: *usual
    traffic: { coredns-forward-trends/failures/c2: 4 % fail }
    set: { 'fast{instance="c2:9153"}': 98, 'none_left{instance="c2:9153"}': 0.1, 'rejected{instance="c2:9153"}': 5 }
    expect: { coredns-forward-trends/failures: warning, coredns-forward-trends/latency: warning, coredns-forward-trends/reached: warning, coredns-forward-trends/rejected: warning }
  one of three instances reaches the upstream servers:
    parameters: *usual
    traffic: { coredns-forward-trends/failures/c2: 50 % fail, coredns-forward-trends/failures/c3: 50 % fail }
    set: { 'fast{instance!="c1:9153"}': 50, 'none_left{instance!="c1:9153"}': 1, 'rejected{instance!="c1:9153"}': 0.02 }
    expect: { coredns-forward-trends/failures: warning, coredns-forward-trends/latency: warning, coredns-forward-trends/reached: warning, coredns-forward-trends/rejected: warning }
  99 % in time:
    parameters: *usual
    set: { fast: 99 }
    expect: { coredns-forward-trends/latency: healthy }
  98 % in time:
    parameters: *usual
    set: { fast: 98 }
    expect: { coredns-forward-trends/latency: critical }
    service: { coredns-forward-trends: failing }
  a server fails its health check:
    parameters: *usual
    set: { 'missed{instance="c1:9153"}': 0.1 }
    expect: { coredns-forward-trends/reached: warning, coredns-forward-trends/reached/c1: warning }
  no server is left, as few queries tell:
    parameters: *usual
    set: { none_left: 0.001 }
    expect: { coredns-forward-trends/reached: critical }
  about one query a minute is refused:
    parameters: *usual
    set: { rejected: 0.019 }
    expect: { cluster: healthy }
  more queries are refused:
    parameters: *usual
    set: { rejected: 10 }
    expect: { coredns-forward-trends/rejected: critical }
    service: { coredns-forward-trends: failing }
  outage, all upstream servers are dead, so there are no responses to count:
    parameters: *usual
    steps:
      - { at: 1m, traffic: { coredns-forward-trends/failures: none, coredns-forward-trends/all-failures: all fail }, set: { answers: 0, fast: 0, missed: 1, none_left: 1 } }
      - { at: 2m15s, expect: { coredns-forward-trends/all-failures: critical, coredns-forward-trends/failures: healthy } }
      - { at: 10m59s, expect: { coredns-forward-trends/reached: healthy } }
      - { at: 11m, expect: { coredns-forward-trends/reached: critical } }
  outage, the upstream servers answer, but have lost their own uplink:
    parameters: *usual
    steps:
      - { at: 1m, traffic: { coredns-forward-trends: 90 % fail }, set: { fast: 0 } }
      - { at: 10m59s, expect: { coredns-forward-trends/latency: healthy } }
      - { at: 11m, expect: { coredns-forward-trends/latency: critical } }
      - { at: 11m14s, expect: { coredns-forward-trends/failures: healthy } }
      - { at: 11m15s, expect: { coredns-forward-trends/failures: critical } }
  the job has no targets:
    parameters: *usual
    answer: { coredns-forward-trends/all-failures/targets: '# no sample' }
    expect: { coredns-forward-trends/all-failures: unknown }
  outage, a flood of queries exceeds max_concurrent:
    parameters: *usual
    steps:
      - { at: 1m, set: { rejected: 250 } }
      - { at: 10m59s, expect: { coredns-forward-trends/rejected: healthy } }
      - { at: 11m, expect: { coredns-forward-trends/rejected: critical } }
  everyday event, in a quiet hour an upstream server fails once a minute:
    parameters: *usual
    traffic: { coredns-forward-trends: '1 a second, 1.7 % fail' }
    expect: { cluster: healthy }
  everyday event, an upstream server misses a health check now and then:
    parameters: *usual
    set: { missed: 0.099 }
    expect: { cluster: healthy }
  everyday event, one of two upstream servers reboots:
    parameters: *usual
    steps:
      - { at: 1m, set: { missed: 0.4 } }
      - { at: 7m, expect: { cluster: healthy } }
      - { at: 8m, set: { missed: 0 } }
      - { at: 12m, expect: { cluster: healthy } }
