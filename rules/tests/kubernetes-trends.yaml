# Trends of three API servers.
panopticon-tests: 1
rules: ../kubernetes-trends.yaml
samples: |
  up{job="apiserver",instance="k1:6443"} 1
  up{job="apiserver",instance="k2:6443"} 1
  up{job="apiserver",instance="k3:6443"} 1
traffic: { kubernetes-trends: 300 a second }
tests:
  all is well:
    parameters: &usual { kubernetes_servers: 3 }
    answer: &well
      'sum by (instance) (rate(apiserver_request_duration_seconds_count{job="apiserver",verb!~"WATCH|CONNECT"}[5m]))': |
        timed{instance="k1:6443"} 100
        timed{instance="k2:6443"} 100
        timed{instance="k3:6443"} 100
      'sum by (instance) (rate(apiserver_request_duration_seconds_bucket{job="apiserver",verb!~"WATCH|CONNECT",le=~"1|1[.]0"}[5m]))': |
        fast{instance="k1:6443"} 100
        fast{instance="k2:6443"} 100
        fast{instance="k3:6443"} 100
    expect: { cluster: healthy, kubernetes-trends/failures: healthy, kubernetes-trends/latency: healthy }
    root-causes: []
  no traffic, and nothing failed ever:
    parameters: *usual
    answer: *well
    traffic: { kubernetes-trends: none }
    set: { timed: 0, fast: 0 }
    expect: { cluster: healthy, kubernetes-trends/failures/k1: idle }
  nobody can compute anything:
    parameters: *usual
    fail: { kubernetes-trends/failures/requests_5m: timeout }
    expect: { cluster: unknown, kubernetes-trends/failures: unknown, kubernetes-trends/latency: unknown }
  3 % fail:
    parameters: *usual
    answer: *well
    traffic: { kubernetes-trends: 3 % fail }
    expect: { kubernetes-trends/failures: healthy }
  5 % fail on one:
    parameters: *usual
    answer: *well
    traffic: { 'kubernetes-trends{instance="k2:6443"}': 5 % fail }
    expect: { kubernetes-trends/failures: warning }
  half of the answers fail:
    parameters: *usual
    answer: *well
    traffic: { kubernetes-trends: 50 % fail }
    expect: { kubernetes-trends/failures: warning }
  more than half of the answers fail:
    parameters: *usual
    answer: *well
    traffic: { kubernetes-trends: 55 % fail }
    expect: { kubernetes-trends/failures: critical }
  outage, all answers of one server fail:
    parameters: *usual
    answer: *well
    traffic: { 'kubernetes-trends{instance="k2:6443"}': all fail }
    expect: { kubernetes-trends/failures: warning }
  outage, all answers fail:
    parameters: *usual
    answer: *well
    traffic: { kubernetes-trends: all fail }
    expect: { kubernetes-trends/failures: critical }
  99 % in time:
    parameters: *usual
    answer: *well
    set: { fast: 99 }
    expect: { kubernetes-trends/latency: healthy }
  98 % in time on one:
    parameters: *usual
    answer: *well
    set: { 'fast{instance="k1:6443"}': 98 }
    expect: { kubernetes-trends/latency: warning }
  nobody tells:
    parameters: *usual
    answer: *well
    remove: [up, timed, fast]
    expect: { kubernetes-trends/failures: critical, kubernetes-trends/latency: critical }
  trouble that stays:
    parameters: *usual
    answer: *well
    steps:
      - { at: 0s, expect: { kubernetes-trends: healthy } }
      - { at: 45s, traffic: { kubernetes-trends: 50 % fail } }
      - at: 1m
        set: { fast: 50 }
        expect: { kubernetes-trends: healthy }
      - { at: 2m59s, expect: { kubernetes-trends/failures: healthy, kubernetes-trends/latency: healthy } }
      - { at: 3m, expect: { kubernetes-trends/failures: warning, kubernetes-trends/latency: warning } }
  everyday event, a quiet server fails a request now and then:
    parameters: *usual
    answer: *well
    traffic: { kubernetes-trends: "18 a minute, 5 % fail" }
    expect: { cluster: healthy, kubernetes-trends/failures: healthy }
  a quiet server fails a fifth of its requests:
    parameters: *usual
    answer: *well
    traffic: { kubernetes-trends: "18 a minute, 20 % fail" }
    expect: { kubernetes-trends/failures: warning }
  one of three servers answers well:
    parameters: { kubernetes_servers: 3 }
    answer: *well
    traffic: { 'kubernetes-trends{instance="k2:6443"}': 90 % fail, 'kubernetes-trends{instance="k3:6443"}': 90 % fail }
    set:
      'fast{instance="k2:6443"}': 50
      'fast{instance="k3:6443"}': 50
    expect: { kubernetes-trends/failures: warning, kubernetes-trends/latency: warning }
  two of three servers do not tell:
    parameters: { kubernetes_servers: 3 }
    answer: *well
    remove: ['up{instance="k2:6443"}', 'up{instance="k3:6443"}', 'timed{instance="k2:6443"}', 'timed{instance="k3:6443"}', 'fast{instance="k2:6443"}', 'fast{instance="k3:6443"}']
    set: { timed: 9, fast: 9 }
    expect: { kubernetes-trends/failures: warning, kubernetes-trends/latency: warning }
  outage, etcd has lost its majority, and requests wait for their timeout:
    parameters: *usual
    answer: *well
    set: { timed: 0.48, fast: 0.43 }
    expect: { kubernetes-trends/latency: warning }
  everyday event, an API server answers /readyz with 500 while it starts:
    parameters: *usual
    answer: *well
    traffic: { 'kubernetes-trends{instance="k1:6443"}': "4 a second, 1 % fail" }
    expect: { cluster: healthy }
  everyday event, a backup lists all resources, and some lists take seconds:
    parameters: *usual
    answer: *well
    set: { 'timed{instance="k2:6443"}': 104, 'fast{instance="k2:6443"}': 103.6 }
    expect: { cluster: healthy }
