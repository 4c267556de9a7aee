# A service with three instances, two of which carry the load.
panopticon-tests: 1
rules: ../jvm-service-trends.yaml
samples: |
  up{job="shop",instance="s1:8080"} 1
  up{job="shop",instance="s2:8080"} 1
  up{job="shop",instance="s3:8080"} 1
  up{job="another",instance="s1:1"} 0
traffic: { jvm-service-trends: 60 a second }
answer:
  jvm-service-trends/restarts: 'restarts{instance="s1:8080"} 3'
  jvm-service-trends/hanging/unless: few_in_progress 3
tests:
  everyday event, a few requests fail:
    parameters: &shop { service_job: shop, service_instances: 3, service_needed: 2 }
    traffic: { jvm-service-trends: 0.8 % fail }
    expect: { cluster: healthy }
    service: { jvm-service-trends: working }
  everyday event, a night without requests:
    parameters: *shop
    traffic: { jvm-service-trends: none }
    expect: { cluster: healthy, jvm-service-trends/requests/cluster: idle, jvm-service-trends/errors/s1: idle, jvm-service-trends/latency/cluster: idle, jvm-service-trends/traffic/cluster: idle, jvm-service-trends/hanging/cluster: idle }
    service: { jvm-service-trends: not-measured }
  everyday event, all requests fail for five seconds:
    parameters: *shop
    steps:
      - { at: 0s, expect: { jvm-service-trends: healthy } }
      - { at: 1m, traffic: { jvm-service-trends: all fail } }
      - { at: 1m5s, traffic: { jvm-service-trends: none fail } }
      - { at: 1m15s, expect: { jvm-service-trends: healthy } }
      - { at: 1m30s, expect: { jvm-service-trends: healthy } }
      - { at: 1m45s, expect: { jvm-service-trends: healthy } }
      - { at: 2m, expect: { jvm-service-trends: healthy } }
      - { at: 5m, expect: { jvm-service-trends: healthy } }
  2 % of the requests fail:
    parameters: *shop
    traffic: { jvm-service-trends: 2 % fail }
    expect: { jvm-service-trends/requests: warning, jvm-service-trends/errors: warning, jvm-service-trends/routes: healthy }
    explains: 2 % of the requests fail (72 of 3600 in the last 1 min)
  4 % of the requests fail:
    parameters: *shop
    traffic: { jvm-service-trends: 4 % fail }
    expect: { jvm-service-trends/requests: warning, jvm-service-trends/errors: warning }
  8 % of the requests fail:
    parameters: *shop
    traffic: { jvm-service-trends: 8 % fail }
    expect: { jvm-service-trends/requests: critical, jvm-service-trends/errors: critical }
    service: { jvm-service-trends: failing }
  outage, every request fails, and the callers give up:
    parameters: *shop
    steps:
      - { at: 0s, expect: { jvm-service-trends: healthy } }
      - { at: 1m, traffic: { jvm-service-trends: all fail } }
      - { at: 1m15s, expect: { jvm-service-trends/requests: healthy } }
      - { at: 1m30s, expect: { jvm-service-trends/requests: critical } }
      - { at: 3m14s, expect: { jvm-service-trends/errors: healthy } }
      - { at: 3m15s, traffic: { jvm-service-trends: none }, expect: { jvm-service-trends/errors: critical } }
      - { at: 2h, traffic: { jvm-service-trends: 60 a second }, expect: { jvm-service-trends/requests: critical, jvm-service-trends/errors: critical } }
      - { at: 2h1m, expect: { jvm-service-trends/requests: healthy, jvm-service-trends/errors: healthy } }
  outage, a quiet service fails every request:
    parameters: *shop
    steps:
      - { at: 0s, traffic: { jvm-service-trends: 20 an hour }, expect: { jvm-service-trends: healthy } }
      - { at: 1m, traffic: { jvm-service-trends: all fail } }
      - { at: 16m, expect: { jvm-service-trends/requests: critical } }
  one instance fails every request:
    parameters: *shop
    traffic: { 'jvm-service-trends{instance="s1:8080"}': all fail }
    expect: { jvm-service-trends/errors: warning, jvm-service-trends/requests: critical }
  outage, two instances are gone:
    parameters: *shop
    without: [s1, s2]
    expect: { jvm-service-trends/errors: critical }
  an instance is down:
    parameters: *shop
    set: { 'up{instance="s1:8080"}': 0 }
    expect: { jvm-service-trends/errors: warning, jvm-service-trends/errors/s1: silent, jvm-service-trends/requests: healthy }
  no instance is left:
    parameters: *shop
    without: [s1, s2, s3]
    expect: { jvm-service-trends/up: critical, jvm-service-trends/errors: critical }
  one small route always fails:
    parameters: *shop
    steps:
      - { at: 0s, traffic: { 'jvm-service-trends{uri="/pay"}': "24 a minute, 45 % fail" }, expect: { jvm-service-trends/routes: healthy } }
      - { at: 1m, traffic: { 'jvm-service-trends{uri="/pay"}': all fail } }
      - { at: 3m44s, expect: { jvm-service-trends/routes: healthy } }
      - { at: 3m45s, expect: { jvm-service-trends/routes: warning, jvm-service-trends/requests: healthy }, explains: for /pay }
  a route fails less than half of its requests:
    parameters: *shop
    traffic: { 'jvm-service-trends{uri="/pay"}': "3 a second, 45 % fail" }
    expect: { jvm-service-trends/routes: healthy }
  a route without requests:
    parameters: *shop
    traffic: { 'jvm-service-trends{uri="/pay"}': none }
    expect: { jvm-service-trends/routes: healthy }
  a caller gets errors:
    parameters: *shop
    steps:
      - { at: 0s, traffic: { jvm-service-trends/callers/web: "60 a second, 0.8 % fail" }, expect: { jvm-service-trends/callers: healthy } }
      - { at: 1m, traffic: { jvm-service-trends/callers/web: 2 % fail } }
      - { at: 5m, traffic: { jvm-service-trends/callers/web: 4 % fail }, expect: { jvm-service-trends/callers: warning } }
      - { at: 10m, traffic: { jvm-service-trends/callers/web: 8 % fail }, expect: { jvm-service-trends/callers: warning } }
      - { at: 11m, expect: { jvm-service-trends/callers: warning } }
      - { at: 15m, expect: { jvm-service-trends/callers: critical } }
  a caller retries its failed calls:
    parameters: *shop
    traffic: { jvm-service-trends/callers/web: "60 a second, 50 % fail" }
    answer: { jvm-service-trends/callers/retried: 'retried{job="web"} 1' }
    expect: { jvm-service-trends/callers: warning }
  outage, a caller hides that all its calls fail:
    parameters: *shop
    traffic: { jvm-service-trends/callers/web: "60 a second, all fail" }
    answer: { jvm-service-trends/callers/retried: 'retried{job="web"} 1' }
    expect: { jvm-service-trends/callers: critical }
  a caller without calls:
    parameters: *shop
    traffic: { jvm-service-trends/callers/web: none }
    expect: { jvm-service-trends/callers/web: idle }
  requests get slow:
    parameters: *shop
    steps:
      - { at: 0s, traffic: { jvm-service-trends: 900 ms each }, expect: { jvm-service-trends/latency: healthy } }
      - { at: 1m, traffic: { jvm-service-trends: 1.5 s each } }
      - { at: 2m, expect: { jvm-service-trends/latency: healthy } }
      - { at: 2m15s, expect: { jvm-service-trends/latency: warning }, service: { jvm-service-trends: degraded } }
  steady traffic stops:
    parameters: *shop
    steps:
      - { at: 0s, expect: { jvm-service-trends: healthy } }
      - { at: 1m, traffic: { jvm-service-trends: none } }
      - { at: 6m45s, expect: { jvm-service-trends/traffic: healthy } }
      - { at: 7m, expect: { jvm-service-trends/traffic: warning, jvm-service-trends/hanging: healthy } }
      - { at: 2d, traffic: { jvm-service-trends: 60 a second }, expect: { jvm-service-trends/traffic: warning } }
      - { at: 2d1m, expect: { jvm-service-trends: healthy } }
  everyday event, the deployment is scaled to zero:
    parameters: *shop
    traffic: { jvm-service-trends: "none, 60 a second yesterday" }
    answer: { jvm-service-trends/traffic/unless: wanted 1 }
    expect: { jvm-service-trends/traffic: healthy }
  outage, all requests hang:
    parameters: *shop
    steps:
      - { at: 0s, expect: { jvm-service-trends: healthy } }
      - { at: 1m, traffic: { jvm-service-trends: none }, answer: { jvm-service-trends/hanging/unless: '# no sample' } }
      - { at: 2m29s, expect: { jvm-service-trends/hanging: healthy } }
      - { at: 2m30s, expect: { jvm-service-trends/hanging: critical } }
  an instance keeps restarting:
    parameters: *shop
    answer: { jvm-service-trends/restarts: 'restarts{instance="s1:8080"} 4' }
    expect: { jvm-service-trends/restarts: warning }
    explains: keeps restarting
  no instance answers for two minutes:
    parameters: *shop
    steps:
      - { at: 0s, set: { 'up{job="shop",instance="s1:8080"}': 0 }, expect: { jvm-service-trends/up: healthy } }
      - { at: 1m, set: { 'up{job="shop"}': 0 } }
      - { at: 2m59s, expect: { jvm-service-trends/up: healthy } }
      - { at: 3m, expect: { jvm-service-trends/up: critical } }
  one instance is enough to see the service:
    parameters: *shop
    without: [s1, s2]
    expect: { jvm-service-trends/up: healthy }
  outage, each instance crashes about once a minute:
    parameters: *shop
    answer: { jvm-service-trends/restarts: 'restarts{instance="s1:8080",crashing="all"} 3' }
    expect: { jvm-service-trends/restarts: critical }
  outage, a busy service loses most of its requests:
    parameters: *shop
    traffic: { jvm-service-trends: "4 a second, 60 a second yesterday" }
    answer: { jvm-service-trends/traffic/quietest: rate 20 }
    expect: { jvm-service-trends/traffic: critical }
  everyday event, a holiday is as quiet as a night:
    parameters: *shop
    traffic: { jvm-service-trends: "6 a second, 60 a second yesterday" }
    answer: { jvm-service-trends/traffic/quietest: rate 20 }
    expect: { jvm-service-trends/traffic: healthy }
  a handful of failures among successes:
    parameters: *shop
    traffic: { jvm-service-trends: "1 a minute, 25 % fail" }
    expect: { jvm-service-trends/requests: warning }
  outage, two stopped instances do not outvote the last one, which keeps crashing:
    parameters: *shop
    answer:
      jvm-service-trends/restarts: |
        restarts{instance="s1:8080",crashing="all"} 3
        restarts{instance="s2:8080"} 0
        restarts{instance="s3:8080"} 0
    expect: { jvm-service-trends/restarts: critical }
