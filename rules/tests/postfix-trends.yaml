# One server, which delivers 20 mails a minute.
panopticon-tests: 1
rules: ../postfix-trends.yaml
samples: |
  up{job="postfix",instance="mx1:9154"} 1
answer:
  postfix-trends/deliveries/arrived: arrived{instance="mx1:9154"} 20
  postfix-trends/deliveries/left: left{instance="mx1:9154"} 20
  postfix-trends/deliveries/deferred: deferred{instance="mx1:9154"} 0
  postfix-trends/deliveries/growth: growth{instance="mx1:9154"} 0
  postfix-trends/deliveries/waiting: waiting{instance="mx1:9154"} 2
  postfix-trends/stalled/arrived: came{instance="mx1:9154"} 600
  postfix-trends/stalled/left: went{instance="mx1:9154"} 600
tests:
  all is well:
    expect: { cluster: healthy }
  everyday event, half of the mails are deferred:
    set: { left: 10, deferred: 10, growth: 10, waiting: 12 }
    expect: { cluster: healthy }
  everyday event, a newsletter comes in faster than it is sent:
    set: { arrived: 5000, left: 200, growth: 4800, waiting: 4802 }
    expect: { cluster: healthy }
  everyday event, a filter rejects a wave of spam:
    set: { left: 0 }
    expect: { cluster: healthy }
  everyday event, two mails are deferred on a quiet server:
    set: { arrived: 2, left: 0, deferred: 2, growth: 2, came: 2, went: 0 }
    expect: { cluster: healthy }
  outage, most mails are deferred:
    set: { left: 3, deferred: 17, growth: 17, waiting: 19 }
    expect: { postfix-trends/deliveries: warning }
  outage, only local mail is delivered:
    set: { left: 2, deferred: 18, growth: 18, waiting: 20 }
    expect: { postfix-trends/deliveries: critical }
  outage, almost nine of ten mails are deferred:
    set: { left: 1, deferred: 8.9, growth: 8.9, waiting: 19 }
    expect: { postfix-trends/deliveries: warning }
  everyday event, a slow server takes one mail a minute, and defers another:
    set: { left: 1, deferred: 1, growth: 19, waiting: 21 }
    expect: { cluster: healthy }
  outage, deferred mails are tried again, and hang like the new ones:
    set: { left: 0, deferred: -5, growth: 20, waiting: 40 }
    expect: { postfix-trends/deliveries: critical }
  outage, one of three servers delivers nothing:
    answer:
      postfix-trends/deliveries/arrived: |
        arrived{instance="mx1:9154"} 20
        arrived{instance="mx2:9154"} 20
        arrived{instance="mx3:9154"} 20
      postfix-trends/deliveries/growth: growth{instance="mx3:9154"} 20
      postfix-trends/deliveries/waiting: waiting{instance="mx3:9154"} 600
      postfix-trends/stalled/arrived: |
        came{instance="mx1:9154"} 600
        came{instance="mx2:9154"} 600
        came{instance="mx3:9154"} 600
    expect: { postfix-trends/deliveries: critical, postfix-trends/stalled: warning }
  outage, the next server hangs:
    steps:
      - { at: 1m, set: { arrived: 3, left: 0, growth: 3, waiting: 5 } }
      - { at: 2m59s, expect: { cluster: healthy } }
      - { at: 3m, expect: { postfix-trends/deliveries: critical } }
      - { at: 4m, set: { left: 20, growth: -17, waiting: 0 } }
      - { at: 4m59s, expect: { postfix-trends/deliveries: critical } }
      - { at: 5m, expect: { cluster: healthy } }
  a quiet server delivers nothing:
    steps:
      - { at: 1m, set: { arrived: 0, left: 0, came: 3, went: 0, waiting: 3 } }
      - { at: 15m59s, expect: { cluster: healthy } }
      - { at: 16m, expect: { postfix-trends/stalled: warning } }
      - { at: 50m, set: { came: 0 }, expect: { postfix-trends/stalled: warning } }
      - { at: 55m, set: { went: 1 }, expect: { cluster: healthy } }
  the exporter cannot read the log:
    set: { arrived: 0, left: 0, came: 0, went: 0, growth: 5, waiting: 7 }
    expect: { cluster: healthy }
  no series is left:
    remove: '{__name__=~".+"}'
    expect: { postfix-trends/deliveries: unknown, postfix-trends/stalled: unknown }
  everyday event, there is no mail at night:
    set: { arrived: 0, left: 0, waiting: 0 }
    expect: { cluster: healthy, postfix-trends/deliveries/mx1: idle }
