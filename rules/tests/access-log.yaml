# Two web servers, each with a reader of its log.
panopticon-tests: 1
rules: ../access-log.yaml
samples: |
  up{job="mtail",instance="gate1:3903"} 1
  up{job="mtail",instance="gate2:3903"} 1
  up{job="another",instance="gate1:1"} 0
tests:
  everyday event, nobody has asked yet:
    parameters: &logs { log_job: mtail }
    expect: { cluster: healthy }
  everyday event, hardly any request fails:
    parameters: *logs
    traffic: { access-log/errors/wiki.example.org: "60 a second, 0.8 % fail" }
    expect: { access-log/errors: healthy }
    service: { access-log: working }
  everyday event, a night without requests:
    parameters: *logs
    traffic: { access-log/errors/wiki.example.org: none }
    expect: { cluster: healthy, access-log/errors/wiki.example.org: idle }
  errors, 1.5 % fail:
    parameters: *logs
    traffic: { access-log/errors/wiki.example.org: "60 a second, 1.5 % fail" }
    expect: { access-log/errors: warning }
  errors, 4.5 % fail:
    parameters: *logs
    traffic: { access-log/errors/wiki.example.org: "60 a second, 4.5 % fail" }
    expect: { access-log/errors: warning }
  outage, a small site fails beside a large one:
    parameters: *logs
    traffic:
      access-log/errors/wiki.example.org: "6 a second, 8 % fail"
      access-log/errors/shop.example.org: 600 a second
    expect: { access-log/errors: critical, access-log/errors/shop.example.org: healthy }
  outage, every request fails, and the clients stay away:
    parameters: *logs
    steps:
      - { at: 0s, traffic: { access-log/errors/wiki.example.org: 60 a second }, expect: { access-log/errors: healthy } }
      - { at: 1m, traffic: { access-log/errors/wiki.example.org: all fail } }
      - { at: 1m15s, expect: { access-log/errors: healthy } }
      - { at: 1m30s, expect: { access-log/errors: critical } }
      - { at: 3m, traffic: { access-log/errors/wiki.example.org: none } }
      - { at: 1h, expect: { access-log/errors: critical } }
  requests get slow:
    parameters: *logs
    steps:
      - { at: 0s, traffic: { access-log/latency/wiki.example.org: "60 a second, 900 ms each" }, expect: { access-log/latency: healthy } }
      - { at: 1m, traffic: { access-log/latency/wiki.example.org: 1.5 s each } }
      - { at: 3m14s, expect: { access-log/latency: healthy } }
      - { at: 3m15s, expect: { access-log/latency: warning } }
  latency, no requests:
    parameters: *logs
    traffic: { access-log/latency/wiki.example.org: none }
    expect: { access-log/latency/wiki.example.org: idle }
  steady traffic stops:
    parameters: *logs
    steps:
      - { at: 0s, traffic: { access-log/traffic/wiki.example.org: 60 a second }, expect: { access-log/traffic: healthy } }
      - { at: 1m, traffic: { access-log/traffic/wiki.example.org: none } }
      - { at: 7m, expect: { access-log/traffic: warning } }
  everyday event, traffic stops as it did yesterday:
    parameters: *logs
    traffic: { access-log/traffic/wiki.example.org: "none, 60 a second earlier, none yesterday" }
    expect: { access-log/traffic/wiki.example.org: idle }
  everyday event, one reader is stopped for an upgrade:
    parameters: *logs
    set: { 'up{instance="gate1:3903"}': 0 }
    expect: { access-log/up: warning }
  outage, no reader answers:
    parameters: *logs
    steps:
      - { at: 0s, expect: { access-log/up: healthy } }
      - { at: 1m, set: { 'up{job="mtail"}': 0 } }
      - { at: 1m59s, expect: { access-log/up: healthy } }
      - { at: 2m, expect: { access-log/up: critical } }
