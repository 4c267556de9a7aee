# CoreDNS trends, three instances.
panopticon-tests: 1
rules: ../coredns-trends.yaml
samples: |
  up{job="kube-dns",instance="c1:9153"} 1
  up{job="kube-dns",instance="c2:9153"} 1
  up{job="kube-dns",instance="c3:9153"} 1
  coredns_build_info{job="kube-dns",instance="c1:9153"} 1
  coredns_build_info{job="kube-dns",instance="c2:9153"} 1
  coredns_build_info{job="kube-dns",instance="c3:9153"} 1
traffic: { coredns-trends: 300 a second }
answer:
  coredns-trends/names/unresolved: probes 0
  coredns-trends/names/denied: now 0.3
  coredns-trends/names/usual: before 0.3
  coredns-trends/latency/answers: |
    timed{instance="c1:9153"} 100
    timed{instance="c2:9153"} 100
    timed{instance="c3:9153"} 100
  coredns-trends/latency/fast: |
    fast{instance="c1:9153"} 100
    fast{instance="c2:9153"} 100
    fast{instance="c3:9153"} 100
  coredns-trends/panics/panics: |
    panics{instance="c1:9153"} 0
    panics{instance="c2:9153"} 0
    panics{instance="c3:9153"} 0
  coredns-trends/reload/failed: |
    refused{instance="c1:9153"} 2
  coredns-trends/reload/earlier: |
    earlier{instance="c1:9153"} 2
tests:
  all is well:
    parameters: &usual { coredns_instances: 3 }
    expect: { cluster: healthy }
    root-causes: []
  everyday event, a night without queries:
    parameters: *usual
    traffic: { coredns-trends: none }
    set: { timed: 0, fast: 0 }
    expect: { cluster: healthy, coredns-trends/failures/c1: idle, coredns-trends/latency/c1: idle }
  outage, a zone has lost its names:
    parameters: *usual
    answer: { coredns-trends/names/unresolved: probes 1, coredns-trends/names/denied: now 0.41, coredns-trends/names/usual: before 0.3 }
    expect: { coredns-trends/names: critical }
  a probed name is lost elsewhere:
    parameters: *usual
    answer: { coredns-trends/names/unresolved: probes 1, coredns-trends/names/denied: now 0.4, coredns-trends/names/usual: before 0.3 }
    expect: { cluster: healthy, coredns-trends/names/cluster: idle }
  everyday event, a client asks for many unknown names:
    parameters: *usual
    answer: { coredns-trends/names/denied: now 0.9, coredns-trends/names/usual: before 0.3 }
    expect: { cluster: healthy }
  1 % fail:
    parameters: *usual
    traffic: { coredns-trends: 1 % fail }
    expect: { cluster: healthy }
  1.5 % fail:
    parameters: *usual
    traffic: { coredns-trends: 1.5 % fail }
    expect: { coredns-trends/failures: warning }
  3 % fail:
    parameters: *usual
    traffic: { coredns-trends: 3 % fail }
    expect: { coredns-trends/failures: warning, coredns-trends/all-failures: healthy }
  4 % fail:
    parameters: *usual
    traffic: { coredns-trends: 4 % fail }
    expect: { coredns-trends/failures: critical, coredns-trends/all-failures: critical }
  one instance fails a few queries, and the others outweigh it:
    parameters: *usual
    traffic: { coredns-trends/failures/c2: 8 % fail }
    expect: { coredns-trends/failures: warning, coredns-trends/failures/c2: critical, coredns-trends/all-failures: healthy }
  outage, one instance has started without access to the Kubernetes API:
    parameters: *usual
    traffic: { coredns-trends/failures/c2: 80 % fail }
    expect: { coredns-trends/failures: warning, coredns-trends/all-failures: critical }
  two of three instances have trouble:
    parameters: *usual
    traffic: { coredns-trends/failures/c2: 50 % fail, coredns-trends/failures/c3: 50 % fail }
    set: { 'fast{instance!="c1:9153"}': 50, 'panics{instance!="c1:9153"}': 5 }
    expect: { coredns-trends/failures: warning, coredns-trends/latency: warning, coredns-trends/panics: warning }
  everyday event, in a quiet hour somebody asks for a broken domain once a minute:
    parameters: *usual
    traffic: { coredns-trends: '1 a second, 1.7 % fail' }
    expect: { cluster: healthy }
  half of few queries fail:
    parameters: *usual
    traffic: { coredns-trends: '6 a minute, 50 % fail' }
    expect: { coredns-trends/all-failures: critical }
  99 % in time:
    parameters: *usual
    set: { fast: 99 }
    expect: { coredns-trends/latency: healthy }
  98 % in time:
    parameters: *usual
    set: { fast: 98 }
    expect: { coredns-trends/latency: critical }
    service: { coredns-trends: failing }
  one instance is slow, and panics:
    parameters: *usual
    set: { 'fast{instance="c1:9153"}': 98, 'panics{instance="c1:9153"}': 0.5 }
    expect: { coredns-trends/latency: warning, coredns-trends/panics: warning }
  panics on all, which go on to answer:
    parameters: *usual
    set: { panics: 0.5 }
    expect: { coredns-trends/panics: warning }
  one of three instances is there:
    parameters: *usual
    remove: 'coredns_build_info{instance!="c1:9153"}'
    expect: { coredns-trends/panics: warning }
  outage, nobody knows the instances:
    parameters: *usual
    remove: coredns_build_info
    expect: { coredns-trends/failures: critical, coredns-trends/panics: critical }
  outage, the upstream server hangs, and external names time out:
    parameters: *usual
    steps:
      - { at: 1m, traffic: { coredns-trends: 30 % fail }, set: { fast: 70 } }
      - { at: 2m14s, expect: { coredns-trends/all-failures: healthy } }
      - { at: 2m15s, expect: { coredns-trends/all-failures: critical } }
      - { at: 3m14s, expect: { coredns-trends/failures: healthy } }
      - { at: 3m15s, expect: { coredns-trends/failures: critical } }
      - { at: 10m59s, expect: { coredns-trends/latency: healthy } }
      - { at: 11m, expect: { coredns-trends/latency: critical } }
  outage, requests fail, and the clients give up:
    parameters: *usual
    steps:
      - { at: 1m, traffic: { coredns-trends/all-failures: all fail } }
      - { at: 5m, traffic: { coredns-trends/all-failures: none } }
      - { at: 20m, expect: { coredns-trends/all-failures: critical } }
      - { at: 21m, traffic: { coredns-trends/all-failures: 100 a second } }
      - { at: 23m, expect: { coredns-trends/all-failures: healthy } }
  the job has no targets:
    parameters: *usual
    answer: { coredns-trends/traffic/targets: '# no sample' }
    expect: { coredns-trends/traffic: unknown }
  outage, a network policy cuts off all clients:
    parameters: *usual
    steps:
      - { at: 1m, traffic: { coredns-trends: none } }
      - { at: 5m, expect: { cluster: healthy } }
      - { at: 8m, expect: { coredns-trends/traffic: warning } }
      - { at: 2d, expect: { coredns-trends/traffic: warning } }
  everyday event, the upstream server restarts:
    parameters: *usual
    steps:
      - { at: 1m, traffic: { coredns-trends: all fail } }
      - { at: 1m10s, traffic: { coredns-trends: none fail } }
      - { at: 2m, expect: { cluster: healthy } }
      - { at: 2m15s, expect: { cluster: healthy } }
      - { at: 3m15s, expect: { cluster: healthy } }
  everyday event, a new instance has not answered a query yet:
    parameters: *usual
    add: { 'coredns_build_info{job="kube-dns",instance="c4:9153"}': 1 }
    expect: { cluster: healthy, coredns-trends/failures/c4: idle }
  everyday event, a pod that failed has just been replaced:
    parameters: *usual
    traffic: { coredns-trends/failures/c3: all fail }
    remove: 'coredns_build_info{instance="c3:9153"}'
    add: { 'coredns_build_info{job="kube-dns",instance="c4:9153"}': 1 }
    expect: { coredns-trends/failures: healthy }
  everyday event, an update replaces a pod within two minutes:
    parameters: *usual
    steps:
      - { at: 1m, remove: 'coredns_build_info{instance="c1:9153"}' }
      - { at: 2m59s, expect: { cluster: healthy } }
      - { at: 3m, expect: { coredns-trends/panics: warning } }
  mean-latency, answers at the limit:
    parameters: *usual
    traffic: { coredns-trends/mean-latency: '10 a second, 500 ms each' }
    expect: { coredns-trends/mean-latency: healthy }
  mean-latency, slower answers:
    parameters: *usual
    traffic: { coredns-trends/mean-latency: '10 a second, 600 ms each' }
    expect: { coredns-trends/mean-latency: warning }
    service: { coredns-trends: degraded }
  mean-latency, slow answers take effect:
    parameters: *usual
    steps:
      - { at: 1m, traffic: { coredns-trends/mean-latency: 5 s each } }
      - { at: 3m14s, expect: { coredns-trends/mean-latency: healthy } }
      - { at: 3m15s, expect: { coredns-trends/mean-latency: warning } }
  outage, a new Corefile is refused, and is then corrected:
    parameters: *usual
    steps:
      - { at: 1m, set: { refused: 3 }, expect: { coredns-trends/reload: healthy } }
      - { at: 2m59s, expect: { coredns-trends/reload: healthy } }
      - { at: 3m, expect: { coredns-trends/reload: warning, coredns-trends/reload/c2: healthy } }
      - { at: 9m, set: { earlier: 3 }, expect: { coredns-trends/reload: healthy } }
  everyday event, a restart resets the count of failed reloads:
    parameters: *usual
    set: { refused: 0 }
    expect: { coredns-trends/reload: healthy }
  probed names that are denied count after a minute:
    parameters: { coredns_instances: 3 }
    steps:
      - { at: 1m, answer: { coredns-trends/names/unresolved: probes 2, coredns-trends/names/denied: now 0.9 } }
      - { at: 1m59s, expect: { coredns-trends/names: healthy } }
      - { at: 2m, expect: { coredns-trends/names: critical } }
