# A service with three instances, two of which carry the load.
panopticon-tests: 1
rules: ../http-service.yaml
samples: |
  up{job="shop",instance="s1:8080"} 1
  http_requests_total{job="shop",instance="s1:8080",status="200"} 1
  up{job="shop",instance="s2:8080"} 1
  up{job="shop",instance="s3:8080"} 1
  up{job="another",instance="s1:1"} 0
traffic: { http-service: 60 a second }
answer:
  http-service/restarts: 'restarts{instance="s1:8080"} 3'
  http-service/hanging/unless: few_in_progress 3
tests:
  everyday event, a few requests fail:
    parameters: &shop { http_job: shop, http_instances: 3, http_needed: 2 }
    traffic: { http-service: 0.8 % fail }
    expect: { cluster: healthy }
    service: { http-service: working }
  everyday event, a night without requests:
    parameters: *shop
    traffic: { http-service: none }
    expect: { cluster: healthy, http-service/requests/cluster: idle, http-service/errors/s1: idle, http-service/latency/cluster: idle, http-service/traffic/cluster: idle, http-service/hanging/cluster: idle }
    service: { http-service: not-measured }
  everyday event, all requests fail for five seconds:
    parameters: *shop
    steps:
      - { at: 0s, expect: { http-service: healthy } }
      - { at: 1m, traffic: { http-service: all fail } }
      - { at: 1m5s, traffic: { http-service: none fail } }
      - { at: 1m15s, expect: { http-service: healthy } }
      - { at: 1m30s, expect: { http-service: healthy } }
      - { at: 1m45s, expect: { http-service: healthy } }
      - { at: 2m, expect: { http-service: healthy } }
      - { at: 5m, expect: { http-service: healthy } }
  2 % of the requests fail:
    parameters: *shop
    traffic: { http-service: 2 % fail }
    expect: { http-service/requests: warning, http-service/errors: warning, http-service/routes: healthy }
    explains: 2 % of the requests fail (72 of 3600 in the last 1 min)
  4 % of the requests fail:
    parameters: *shop
    traffic: { http-service: 4 % fail }
    expect: { http-service/requests: warning, http-service/errors: warning }
  8 % of the requests fail:
    parameters: *shop
    traffic: { http-service: 8 % fail }
    expect: { http-service/requests: critical, http-service/errors: critical }
    service: { http-service: failing }
  outage, every request fails, and the callers give up:
    parameters: *shop
    steps:
      - { at: 0s, expect: { http-service: healthy } }
      - { at: 1m, traffic: { http-service: all fail } }
      - { at: 1m15s, expect: { http-service/requests: healthy } }
      - { at: 1m30s, expect: { http-service/requests: critical } }
      - { at: 3m14s, expect: { http-service/errors: healthy } }
      - { at: 3m15s, traffic: { http-service: none }, expect: { http-service/errors: critical } }
      - { at: 2h, traffic: { http-service: 60 a second }, expect: { http-service/requests: critical, http-service/errors: critical } }
      - { at: 2h1m, expect: { http-service/requests: healthy, http-service/errors: healthy } }
  outage, a quiet service fails every request:
    parameters: *shop
    steps:
      - { at: 0s, traffic: { http-service: 20 an hour }, expect: { http-service: healthy } }
      - { at: 1m, traffic: { http-service: all fail } }
      - { at: 16m, expect: { http-service/requests: critical } }
  one instance fails every request:
    parameters: *shop
    traffic: { 'http-service{instance="s1:8080"}': all fail }
    expect: { http-service/errors: warning, http-service/requests: critical }
  outage, two instances are gone:
    parameters: *shop
    without: [s1, s2]
    expect: { http-service/errors: critical }
  an instance is down:
    parameters: *shop
    set: { 'up{instance="s1:8080"}': 0 }
    expect: { http-service/errors: warning, http-service/errors/s1: silent, http-service/requests: healthy }
  no instance is left:
    parameters: *shop
    without: [s1, s2, s3]
    expect: { http-service/up: critical, http-service/errors: critical }
  one small route always fails:
    parameters: *shop
    steps:
      - { at: 0s, traffic: { 'http-service{handler="/pay"}': "24 a minute, 45 % fail" }, expect: { http-service/routes: healthy } }
      - { at: 1m, traffic: { 'http-service{handler="/pay"}': all fail } }
      - { at: 3m44s, expect: { http-service/routes: healthy } }
      - { at: 3m45s, expect: { http-service/routes: warning, http-service/requests: healthy }, explains: for /pay }
  a route fails less than half of its requests:
    parameters: *shop
    traffic: { 'http-service{handler="/pay"}': "3 a second, 45 % fail" }
    expect: { http-service/routes: healthy }
  a route without requests:
    parameters: *shop
    traffic: { 'http-service{handler="/pay"}': none }
    expect: { http-service/routes: healthy }
  a caller gets errors:
    parameters: *shop
    steps:
      - { at: 0s, traffic: { http-service/callers/web: "60 a second, 0.8 % fail" }, expect: { http-service/callers: healthy } }
      - { at: 1m, traffic: { http-service/callers/web: 2 % fail } }
      - { at: 5m, traffic: { http-service/callers/web: 4 % fail }, expect: { http-service/callers: warning } }
      - { at: 10m, traffic: { http-service/callers/web: 8 % fail }, expect: { http-service/callers: warning } }
      - { at: 11m, expect: { http-service/callers: warning } }
      - { at: 15m, expect: { http-service/callers: critical } }
  a caller retries its failed calls:
    parameters: *shop
    traffic: { http-service/callers/web: "60 a second, 50 % fail" }
    answer: { http-service/callers/retried: 'retried{job="web"} 1' }
    expect: { http-service/callers: warning }
  outage, a caller hides that all its calls fail:
    parameters: *shop
    traffic: { http-service/callers/web: "60 a second, all fail" }
    answer: { http-service/callers/retried: 'retried{job="web"} 1' }
    expect: { http-service/callers: critical }
  a caller without calls:
    parameters: *shop
    traffic: { http-service/callers/web: none }
    expect: { http-service/callers/web: idle }
  requests get slow:
    parameters: *shop
    steps:
      - { at: 0s, traffic: { http-service: 900 ms each }, expect: { http-service/latency: healthy } }
      - { at: 1m, traffic: { http-service: 1.5 s each } }
      - { at: 2m, expect: { http-service/latency: healthy } }
      - { at: 2m15s, expect: { http-service/latency: warning }, service: { http-service: degraded } }
  steady traffic stops:
    parameters: *shop
    steps:
      - { at: 0s, expect: { http-service: healthy } }
      - { at: 1m, traffic: { http-service: none } }
      - { at: 6m45s, expect: { http-service/traffic: healthy } }
      - { at: 7m, expect: { http-service/traffic: warning, http-service/hanging: healthy } }
      - { at: 2d, traffic: { http-service: 60 a second }, expect: { http-service/traffic: warning } }
      - { at: 2d1m, expect: { http-service: healthy } }
  everyday event, the deployment is scaled to zero:
    parameters: *shop
    traffic: { http-service: "none, 60 a second yesterday" }
    answer: { http-service/traffic/unless: wanted 1 }
    expect: { http-service/traffic: healthy }
  outage, all requests hang:
    parameters: *shop
    steps:
      - { at: 0s, expect: { http-service: healthy } }
      - { at: 1m, traffic: { http-service: none }, answer: { http-service/hanging/unless: '# no sample' } }
      - { at: 2m29s, expect: { http-service/hanging: healthy } }
      - { at: 2m30s, expect: { http-service/hanging: critical } }
  an instance keeps restarting:
    parameters: *shop
    answer: { http-service/restarts: 'restarts{instance="s1:8080"} 4' }
    expect: { http-service/restarts: warning }
    explains: keeps restarting
  an instance stops, and then another:
    parameters: *shop
    steps:
      - { at: 0s, expect: { http-service/up: healthy } }
      - { at: 1m, set: { 'up{job="shop",instance="s1:8080"}': 0 } }
      - { at: 1m59s, expect: { http-service/up: healthy } }
      - { at: 2m, expect: { http-service/up: warning } }
      - { at: 3m, set: { 'up{job="shop",instance="s2:8080"}': 0 } }
      - { at: 4m, set: { 'up{job="shop"}': 1 }, expect: { http-service/up: warning } }
      - { at: 4m29s, expect: { http-service/up: warning } }
      - { at: 4m30s, expect: { http-service/up: healthy } }
  two instances do not carry the load alone:
    parameters: *shop
    set: { 'up{job="shop",instance="s1:8080"}': 0 }
    without: [s2]
    expect: { http-service/up: critical }
  outage, all instances crash soon after each start:
    parameters: *shop
    steps:
      - { at: 0s, expect: { http-service/up: healthy } }
      - { at: 15s, set: { 'up{job="shop"}': 0 } }
      - { at: 1m, set: { 'up{job="shop"}': 1 } }
      - { at: 1m15s, set: { 'up{job="shop"}': 0 }, expect: { http-service/up: critical } }
  everyday event, a rolling restart:
    parameters: *shop
    steps:
      - { at: 0s, expect: { http-service/up: healthy } }
      - { at: 15s, set: { 'up{job="shop",instance="s1:8080"}': 0 } }
      - { at: 1m, set: { 'up{job="shop"}': 1 } }
      - { at: 1m15s, set: { 'up{job="shop",instance="s2:8080"}': 0 } }
      - { at: 2m, set: { 'up{job="shop"}': 1 }, expect: { http-service: healthy } }
      - { at: 2m15s, set: { 'up{job="shop",instance="s3:8080"}': 0 } }
      - { at: 3m, set: { 'up{job="shop"}': 1 }, expect: { http-service: healthy } }
  outage, each instance crashes about once a minute:
    parameters: *shop
    answer: { http-service/restarts: 'restarts{instance="s1:8080",crashing="all"} 3' }
    expect: { http-service/restarts: critical }
  outage, a busy service loses most of its requests:
    parameters: *shop
    traffic: { http-service: "4 a second, 60 a second yesterday" }
    answer: { http-service/traffic/quietest: rate 20 }
    expect: { http-service/traffic: critical }
  everyday event, a holiday is as quiet as a night:
    parameters: *shop
    traffic: { http-service: "6 a second, 60 a second yesterday" }
    answer: { http-service/traffic/quietest: rate 20 }
    expect: { http-service/traffic: healthy }
  a handful of failures among successes:
    parameters: *shop
    traffic: { http-service: "1 a minute, 25 % fail" }
    expect: { http-service/requests: warning }
  outage, two stopped instances do not outvote the last one, which keeps crashing:
    parameters: *shop
    answer:
      http-service/restarts: |
        restarts{instance="s1:8080",crashing="all"} 3
        restarts{instance="s2:8080"} 0
        restarts{instance="s3:8080"} 0
    expect: { http-service/restarts: critical }
  just under 1 % of many requests fail:
    parameters: *shop
    traffic: { http-service: '100000 a second, 0.95 % fail' }
    expect: { http-service/requests: healthy }
  just over 1 % of many requests fail:
    parameters: *shop
    traffic: { http-service: '100000 a second, 1.08 % fail' }
    expect: { http-service/requests: warning }
  just under 5 % of many requests fail:
    parameters: *shop
    traffic: { http-service: '100000 a second, 4.8 % fail' }
    expect: { http-service/requests: warning }
  just over 5 % of many requests fail:
    parameters: *shop
    traffic: { http-service: '100000 a second, 5.3 % fail' }
    expect: { http-service/requests: critical }
