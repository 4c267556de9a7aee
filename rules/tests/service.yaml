# A service with three instances, two of which carry the load.
panopticon-tests: 1
rules: ../service.yaml
samples: |
  up{job="shop",instance="s1:8080"} 1
  shop_replies_total{job="shop",instance="s1:8080",code="200"} 1
  up{job="shop",instance="s2:8080"} 1
  up{job="shop",instance="s3:8080"} 1
  up{job="another",instance="s1:1"} 0
traffic: { service: 60 a second }
answer:
  service/restarts: 'restarts{instance="s1:8080"} 3'
  service/hanging/unless: few_in_progress 3
tests:
  everyday event, a few requests fail:
    parameters: &shop { service_job: shop, service_needed: 2, service_requests: shop_replies_total, service_durations: shop_reply_seconds }
    traffic: { service: 0.8 % fail }
    expect: { cluster: healthy }
    service: { service: working }
  everyday event, a night without requests:
    parameters: *shop
    traffic: { service: none }
    expect: { cluster: healthy, service/requests/cluster: idle, service/errors/s1: idle, service/latency/cluster: idle, service/traffic/cluster: idle, service/hanging/cluster: idle }
    service: { service: not-measured }
  everyday event, all requests fail for five seconds:
    parameters: *shop
    steps:
      - { at: 0s, expect: { service: healthy } }
      - { at: 1m, traffic: { service: all fail } }
      - { at: 1m5s, traffic: { service: none fail } }
      - { at: 1m15s, expect: { service: healthy } }
      - { at: 1m30s, expect: { service: healthy } }
      - { at: 1m45s, expect: { service: healthy } }
      - { at: 2m, expect: { service: healthy } }
      - { at: 5m, expect: { service: healthy } }
  2 % of the requests fail:
    parameters: *shop
    traffic: { service: 2 % fail }
    expect: { service/requests: warning, service/errors: warning, service/routes: healthy }
    explains: 2 % of the requests fail (72 of 3600 in the last 1 min)
  4 % of the requests fail:
    parameters: *shop
    traffic: { service: 4 % fail }
    expect: { service/requests: warning, service/errors: warning }
  8 % of the requests fail:
    parameters: *shop
    traffic: { service: 8 % fail }
    expect: { service/requests: critical, service/errors: critical }
    service: { service: failing }
  outage, every request fails, and the callers give up:
    parameters: *shop
    steps:
      - { at: 0s, expect: { service: healthy } }
      - { at: 1m, traffic: { service: all fail } }
      - { at: 1m15s, expect: { service/requests: healthy } }
      - { at: 1m30s, expect: { service/requests: critical } }
      - { at: 2m14s, expect: { service/errors: healthy } }
      - { at: 2m15s, traffic: { service: none }, expect: { service/errors: critical } }
      - { at: 2h, traffic: { service: 60 a second }, expect: { service/requests: critical, service/errors: critical } }
      - { at: 2h1m, expect: { service/requests: healthy, service/errors: healthy } }
  outage, a quiet service fails every request:
    parameters: *shop
    steps:
      - { at: 0s, traffic: { service: 20 an hour }, expect: { service: healthy } }
      - { at: 1m, traffic: { service: all fail } }
      - { at: 16m, expect: { service/requests: critical } }
  one instance fails every request:
    parameters: *shop
    traffic: { 'service{instance="s1:8080"}': all fail }
    expect: { service/errors: warning, service/requests: critical }
  outage, two instances are gone:
    parameters: *shop
    without: [s1, s2]
    expect: { service/errors: critical }
  an instance is down:
    parameters: *shop
    set: { 'up{instance="s1:8080"}': 0 }
    expect: { service/errors: warning, service/errors/s1: silent, service/requests: healthy }
  no instance is left:
    parameters: *shop
    without: [s1, s2, s3]
    expect: { service/up: critical, service/errors: critical }
  one small route always fails:
    parameters: *shop
    steps:
      - { at: 0s, traffic: { 'service{route="/pay"}': "24 a minute, 45 % fail" }, expect: { service/routes: healthy } }
      - { at: 1m, traffic: { 'service{route="/pay"}': all fail } }
      - { at: 3m44s, expect: { service/routes: healthy } }
      - { at: 3m45s, expect: { service/routes: warning, service/requests: healthy }, explains: for /pay }
  a route fails less than half of its requests:
    parameters: *shop
    traffic: { 'service{route="/pay"}': "3 a second, 45 % fail" }
    expect: { service/routes: healthy }
  a route without requests:
    parameters: *shop
    traffic: { 'service{route="/pay"}': none }
    expect: { service/routes: healthy }
  a caller gets errors:
    parameters: *shop
    steps:
      - { at: 0s, traffic: { service/callers/web: "60 a second, 0.8 % fail" }, expect: { service/callers: healthy } }
      - { at: 1m, traffic: { service/callers/web: 2 % fail } }
      - { at: 5m, traffic: { service/callers/web: 4 % fail }, expect: { service/callers: warning } }
      - { at: 10m, traffic: { service/callers/web: 8 % fail }, expect: { service/callers: warning } }
      - { at: 11m, expect: { service/callers: warning } }
      - { at: 15m, expect: { service/callers: critical } }
  a caller retries its failed calls:
    parameters: *shop
    traffic: { service/callers/web: "60 a second, 50 % fail" }
    answer: { service/callers/retried: 'retried{job="web"} 1' }
    expect: { service/callers: warning }
  outage, a caller hides that all its calls fail:
    parameters: *shop
    traffic: { service/callers/web: "60 a second, all fail" }
    answer: { service/callers/retried: 'retried{job="web"} 1' }
    expect: { service/callers: critical }
  a caller without calls:
    parameters: *shop
    traffic: { service/callers/web: none }
    expect: { service/callers/web: idle }
  requests get slow:
    parameters: *shop
    steps:
      - { at: 0s, traffic: { service: 900 ms each }, expect: { service/latency: healthy } }
      - { at: 1m, traffic: { service: 1.5 s each } }
      - { at: 2m, expect: { service/latency: healthy } }
      - { at: 2m15s, expect: { service/latency: warning }, service: { service: degraded } }
  quick requests suddenly take half a minute:
    parameters: *shop
    steps:
      - { at: 0s, traffic: { service: 200 ms each } }
      - { at: 1m, traffic: { service: 30 s each } }
      - { at: 3m, expect: { service/latency: critical } }
      - { at: 20m, traffic: { service: 200 ms each }, expect: { service/latency: critical } }
      - { at: 22m, expect: { service/latency: healthy } }
  requests have always taken half a minute:
    parameters: *shop
    traffic: { service: 30 s each }
    expect: { service/latency: warning }
  steady traffic stops:
    parameters: *shop
    steps:
      - { at: 0s, expect: { service: healthy } }
      - { at: 1m, traffic: { service: none } }
      - { at: 6m45s, expect: { service/traffic: healthy } }
      - { at: 7m, expect: { service/traffic: warning, service/hanging: healthy } }
      - { at: 2d, traffic: { service: 60 a second }, expect: { service/traffic: warning } }
      - { at: 2d1m, expect: { service: healthy } }
  everyday event, the deployment is scaled to zero:
    parameters: *shop
    traffic: { service: "none, 60 a second yesterday" }
    answer: { service/traffic/unless: wanted 1 }
    expect: { service/traffic: healthy }
  outage, all requests hang:
    parameters: *shop
    steps:
      - { at: 0s, expect: { service: healthy } }
      - { at: 1m, traffic: { service: none }, answer: { service/hanging/unless: '# no sample' } }
      - { at: 2m29s, expect: { service/hanging: healthy } }
      - { at: 2m30s, expect: { service/hanging: critical } }
  an instance keeps restarting:
    parameters: *shop
    answer: { service/restarts: 'restarts{instance="s1:8080"} 4' }
    expect: { service/restarts: warning }
    explains: keeps restarting
  an instance stops, and then another:
    parameters: *shop
    steps:
      - { at: 0s, expect: { service/up: healthy } }
      - { at: 1m, set: { 'up{job="shop",instance="s1:8080"}': 0 } }
      - { at: 1m59s, expect: { service/up: healthy } }
      - { at: 2m, expect: { service/up: warning } }
      - { at: 3m, set: { 'up{job="shop",instance="s2:8080"}': 0 } }
      - { at: 4m, set: { 'up{job="shop"}': 1 }, expect: { service/up: warning } }
      - { at: 4m29s, expect: { service/up: warning } }
      - { at: 4m30s, expect: { service/up: healthy } }
  two instances do not carry the load alone:
    parameters: *shop
    set: { 'up{job="shop",instance="s1:8080"}': 0 }
    without: [s2]
    expect: { service/up: critical }
  outage, all instances crash soon after each start:
    parameters: *shop
    steps:
      - { at: 0s, expect: { service/up: healthy } }
      - { at: 15s, set: { 'up{job="shop"}': 0 } }
      - { at: 1m, set: { 'up{job="shop"}': 1 } }
      - { at: 1m15s, set: { 'up{job="shop"}': 0 }, expect: { service/up: critical } }
  everyday event, a rolling restart:
    parameters: *shop
    steps:
      - { at: 0s, expect: { service/up: healthy } }
      - { at: 15s, set: { 'up{job="shop",instance="s1:8080"}': 0 } }
      - { at: 1m, set: { 'up{job="shop"}': 1 } }
      - { at: 1m15s, set: { 'up{job="shop",instance="s2:8080"}': 0 } }
      - { at: 2m, set: { 'up{job="shop"}': 1 }, expect: { service: healthy } }
      - { at: 2m15s, set: { 'up{job="shop",instance="s3:8080"}': 0 } }
      - { at: 3m, set: { 'up{job="shop"}': 1 }, expect: { service: healthy } }
  outage, each instance crashes about once a minute:
    parameters: *shop
    answer: { service/restarts: 'restarts{instance="s1:8080",crashing="all"} 3' }
    expect: { service/restarts: critical }
  outage, a busy service loses most of its requests:
    parameters: *shop
    traffic: { service: "4 a second, 60 a second yesterday" }
    answer: { service/traffic/quietest: rate 20 }
    expect: { service/traffic: critical }
  everyday event, a holiday is as quiet as a night:
    parameters: *shop
    traffic: { service: "6 a second, 60 a second yesterday" }
    answer: { service/traffic/quietest: rate 20 }
    expect: { service/traffic: healthy }
  a handful of failures among successes:
    parameters: *shop
    traffic: { service: "1 a minute, 25 % fail" }
    expect: { service/requests: warning }
  outage, two stopped instances do not outvote the last one, which keeps crashing:
    parameters: *shop
    answer:
      service/restarts: |
        restarts{instance="s1:8080",crashing="all"} 3
        restarts{instance="s2:8080"} 0
        restarts{instance="s3:8080"} 0
    expect: { service/restarts: critical }
