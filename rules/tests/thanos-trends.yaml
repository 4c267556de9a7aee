# Trends of one part of Thanos with three instances.
panopticon-tests: 1
rules: ../thanos-trends.yaml
samples: |
  up{job="another",instance="t1:1"} 0
  up{job="thanos-store",instance="t1:10902"} 1
  up{job="thanos-store",instance="t2:10902"} 1
  up{job="thanos-store",instance="t3:10902"} 1
traffic: { thanos-trends: 300 a second }
answer:
  thanos-trends/alerts/queue: |
    queue{instance="t1:10902"} 0
    queue{instance="t2:10902"} 0
    queue{instance="t3:10902"} 0
  thanos-trends/alerts/sender: |
    sender{instance="t1:10902"} 0
    sender{instance="t2:10902"} 0
    sender{instance="t3:10902"} 0
  thanos-trends/rules/share: |
    share{instance="t1:10902"} 0
    share{instance="t2:10902"} 0
    share{instance="t3:10902"} 0
tests:
  all is well:
    parameters: &usual { thanos_job: thanos-store, thanos_instances: 3 }
    expect: { cluster: healthy }
  everyday event, nothing is asked, and this part has no object store:
    parameters: *usual
    traffic: { thanos-trends: none }
    remove: [queue, sender, share]
    expect: { cluster: healthy, thanos-trends/requests/t1: idle, thanos-trends/reads/t1: idle }
  an instance is down:
    parameters: *usual
    set: { 'up{instance="t2:10902"}': 0 }
    expect: { thanos-trends/requests: warning, thanos-trends/reads: warning, thanos-trends/object-store: warning, thanos-trends/alerts: warning, thanos-trends/rules: warning }
  everyday event, 5 % of the requests, operations and rules fail:
    parameters: *usual
    traffic: { thanos-trends: 5 % fail }
    set: { share: 0.05 }
    expect: { cluster: healthy }
  more than 5 % fail:
    parameters: *usual
    traffic: { thanos-trends: 7 % fail }
    set: { share: 0.051 }
    expect: { thanos-trends/requests: critical, thanos-trends/all-requests: critical, thanos-trends/reads: warning, thanos-trends/object-store: warning, thanos-trends/rules: critical }
  50 % fail:
    parameters: *usual
    traffic: { thanos-trends: 50 % fail }
    expect: { thanos-trends/reads: warning, thanos-trends/object-store: warning }
  55 % fail:
    parameters: *usual
    traffic: { thanos-trends: 55 % fail }
    expect: { thanos-trends/reads: critical, thanos-trends/object-store: critical }
  queries fail on one instance, and the others outweigh it:
    parameters: *usual
    traffic: { thanos-trends/requests/t1: 12 % fail }
    expect: { thanos-trends/requests: warning, thanos-trends/requests/t1: critical, thanos-trends/all-requests: healthy }
  everyday event, one of few requests fails:
    parameters: *usual
    traffic: { thanos-trends: '20 an hour, 10 % fail' }
    expect: { cluster: healthy }
  few requests, and all fail:
    parameters: *usual
    traffic: { thanos-trends: '60 an hour, all fail' }
    expect: { thanos-trends/requests: critical, thanos-trends/reads: critical }
  outage, queries fail:
    parameters: *usual
    steps:
      - { at: 1m, traffic: { thanos-trends/requests: all fail } }
      - { at: 2m14s, expect: { thanos-trends/all-requests: healthy } }
      - { at: 2m15s, expect: { thanos-trends/all-requests: critical } }
      - { at: 3m14s, expect: { thanos-trends/requests: healthy } }
      - { at: 3m15s, expect: { thanos-trends/requests: critical } }
  outage, the store gateways fail many reads, and answers lack old data:
    parameters: *usual
    steps:
      - { at: 1m, traffic: { thanos-trends/reads: 40 % fail } }
      - { at: 3m14s, expect: { thanos-trends/reads: healthy } }
      - { at: 3m15s, expect: { thanos-trends/reads: warning } }
  the object store throttles many operations:
    parameters: *usual
    steps:
      - { at: 1m, traffic: { thanos-trends/object-store: 40 % fail } }
      - { at: 16m14s, expect: { thanos-trends/object-store: healthy } }
      - { at: 16m15s, expect: { thanos-trends/object-store: warning } }
  outage, the rulers reach no querier, and their queue is full:
    parameters: *usual
    steps:
      - { at: 1m, set: { share: 1, queue: 1 } }
      - { at: 5m59s, expect: { thanos-trends/rules: healthy, thanos-trends/alerts: healthy } }
      - { at: 6m, expect: { thanos-trends/rules: critical, thanos-trends/alerts: critical } }
  outage, Alertmanager takes no alerts:
    parameters: *usual
    set: { sender: 1 }
    expect: { thanos-trends/alerts: critical }
  outage, requests fail, and the clients give up:
    parameters: *usual
    steps:
      - { at: 1m, traffic: { thanos-trends/all-requests: all fail } }
      - { at: 5m, traffic: { thanos-trends/all-requests: none } }
      - { at: 20m, expect: { thanos-trends/all-requests: critical } }
      - { at: 21m, traffic: { thanos-trends/all-requests: 100 a second } }
      - { at: 23m, expect: { thanos-trends/all-requests: healthy } }
  the job has no targets:
    parameters: *usual
    answer: { thanos-trends/traffic/targets: '# no sample' }
    expect: { thanos-trends/traffic: unknown }
  outage, Prometheus no longer reaches the receivers:
    parameters: *usual
    steps:
      - { at: 1m, traffic: { thanos-trends: none } }
      - { at: 5m, expect: { cluster: healthy } }
      - { at: 8m, expect: { thanos-trends/traffic: warning } }
      - { at: 2d, expect: { thanos-trends/traffic: warning } }
  everyday event, a restart fails requests for ten seconds:
    parameters: *usual
    steps:
      - { at: 1m, traffic: { thanos-trends: all fail } }
      - { at: 1m10s, traffic: { thanos-trends: none fail } }
      - { at: 2m, expect: { cluster: healthy } }
      - { at: 2m15s, expect: { cluster: healthy } }
      - { at: 3m15s, expect: { cluster: healthy } }
  write-latency, answers at the limit:
    parameters: *usual
    traffic: { thanos-trends/write-latency: '10 a second, 2 s each' }
    expect: { thanos-trends/write-latency: healthy }
  write-latency, slower answers:
    parameters: *usual
    traffic: { thanos-trends/write-latency: '10 a second, 2400 ms each' }
    expect: { thanos-trends/write-latency: warning }
    service: { thanos-trends: degraded }
  write-latency, slow answers take effect:
    parameters: *usual
    steps:
      - { at: 1m, traffic: { thanos-trends/write-latency: 20 s each } }
      - { at: 3m14s, expect: { thanos-trends/write-latency: healthy } }
      - { at: 3m15s, expect: { thanos-trends/write-latency: warning } }
  read-latency, answers at the limit:
    parameters: *usual
    traffic: { thanos-trends/read-latency: '10 a second, 20 s each' }
    expect: { thanos-trends/read-latency: healthy }
  read-latency, slower answers:
    parameters: *usual
    traffic: { thanos-trends/read-latency: '10 a second, 24 s each' }
    expect: { thanos-trends/read-latency: warning }
    service: { thanos-trends: degraded }
  read-latency, slow answers take effect:
    parameters: *usual
    steps:
      - { at: 1m, traffic: { thanos-trends/read-latency: 200 s each } }
      - { at: 3m14s, expect: { thanos-trends/read-latency: healthy } }
      - { at: 3m15s, expect: { thanos-trends/read-latency: warning } }
  outage, two of three instances fail their requests:
    parameters: *usual
    traffic:
      thanos-trends/requests/t1: all fail
      thanos-trends/requests/t2: all fail
      thanos-trends/reads/t1: all fail
      thanos-trends/reads/t2: all fail
      thanos-trends/object-store/t1: all fail
      thanos-trends/object-store/t2: all fail
    expect: { thanos-trends/requests: critical, thanos-trends/reads: critical, thanos-trends/object-store: critical }
  outage, two of three rulers drop alerts and fail to evaluate rules:
    parameters: *usual
    set: { 'queue{instance!="t3:10902"}': 5, 'share{instance!="t3:10902"}': 1 }
    expect: { thanos-trends/alerts: critical, thanos-trends/rules: critical }
