# The service cart, which is called ten times a second. FamiliesIT runs the queries on a real Prometheus.
panopticon-tests: 1
rules: ../spring-services.yaml
samples: |
  http_server_requests_seconds_count{job="cart",instance="cart1:8080"} 9000
  up{job="cart",instance="cart1:8080"} 1
  up{job="cart",instance="cart2:8080"} 1
  up{job="cart",instance="cart3:8080"} 1
answer:
  ? 'label_replace(sum by (job, client_name) (rate(http_client_requests_seconds_count[5m])), "client_name", "$1", "client_name", "([^.]+)[.].+")'
  : '# no sample'
  cart/restarts: '# no sample'
  cart/hanging/unless: few_in_progress 3
traffic: { cart: 10 a second }
tests:
  all calls are answered:
    expect: { cluster: healthy }
    service: { cart: working }
  everyday event, a night without calls:
    traffic: { cart: none }
    expect: { cluster: healthy }
  outage, a fifth of the requests fail, and then none comes:
    steps:
      - { at: 0s, expect: { cluster: healthy } }
      - { at: 1m, traffic: { cart/requests: 20 % fail } }
      - { at: 2m15s, expect: { cart/requests: critical }, service: { cart: failing } }
      - { at: 5m, traffic: { cart/requests: none } }
      - { at: 20m, expect: { cart/requests: critical } }
      - { at: 21m, traffic: { cart/requests: 10 a second } }
      - { at: 23m, expect: { cluster: healthy } }
  everyday event, 1 % of the requests fail:
    traffic: { cart/requests: '1000 a second, 1 % fail' }
    expect: { cluster: healthy }
  1.5 % of the requests fail:
    traffic: { cart/requests: '1000 a second, 1.5 % fail' }
    expect: { cart/requests: warning }
  5 % of the requests fail:
    traffic: { cart/requests: '1000 a second, 5 % fail' }
    expect: { cart/requests: warning }
  6 % of the requests fail:
    traffic: { cart/requests: '1000 a second, 6 % fail' }
    expect: { cart/requests: critical }
  everyday event, one of very few requests fails:
    traffic: { cart/requests: '20 an hour, 10 % fail' }
    expect: { cart/requests: healthy }
  outage, all of very few requests fail:
    traffic: { cart/requests: '20 an hour, all fail' }
    expect: { cart/requests: critical }
  outage, a fifth of the calls fail, and then none comes:
    steps:
      - { at: 0s, expect: { cluster: healthy } }
      - { at: 1m, traffic: { cart/calls: 20 % fail } }
      - { at: 2m15s, expect: { cart/calls: critical }, service: { cart: failing } }
      - { at: 5m, traffic: { cart/calls: none } }
      - { at: 20m, expect: { cart/calls: critical } }
      - { at: 21m, traffic: { cart/calls: 10 a second } }
      - { at: 23m, expect: { cluster: healthy } }
  everyday event, 1 % of the calls fail:
    traffic: { cart/calls: '1000 a second, 1 % fail' }
    expect: { cluster: healthy }
  1.5 % of the calls fail:
    traffic: { cart/calls: '1000 a second, 1.5 % fail' }
    expect: { cart/calls: warning }
  5 % of the calls fail:
    traffic: { cart/calls: '1000 a second, 5 % fail' }
    expect: { cart/calls: warning }
  6 % of the calls fail:
    traffic: { cart/calls: '1000 a second, 6 % fail' }
    expect: { cart/calls: critical }
  everyday event, one of very few calls fails:
    traffic: { cart/calls: '20 an hour, 10 % fail' }
    expect: { cart/calls: healthy }
  outage, all of very few calls fail:
    traffic: { cart/calls: '20 an hour, all fail' }
    expect: { cart/calls: critical }
  one of three callers fails, and is answered slowly:
    traffic: { 'cart{job="a"}': 100 a second, 'cart{job="b"}': '1 a second, 50 % fail, 3 s each' }
    expect: { cart/calls: critical, cart/call-latency: warning }
  everyday event, a caller retries its failed calls with success:
    traffic: { cart/calls/web: '10 a second, 30 % fail' }
    answer: { cart/calls/retried: 'n{job="web"} 10' }
    expect: { cart/calls: warning }
  outage, one route always fails beside busy ones:
    steps:
      - { at: 0s, traffic: { cart: 1000 a second, 'cart{uri="/pay"}': '1 a second, 50 % fail' }, expect: { cluster: healthy } }
      - { at: 1m, traffic: { 'cart{uri="/pay"}': all fail } }
      - { at: 3m29s, expect: { cluster: healthy } }
      - { at: 3m30s, expect: { cart/routes: warning, cart/requests: healthy } }
  outage, the requests take more than a second:
    steps:
      - { at: 0s, traffic: { cart/latency: 1 s each }, expect: { cluster: healthy } }
      - { at: 1m, traffic: { cart/latency: 1.1 s each } }
      - { at: 2m, expect: { cluster: healthy } }
      - { at: 2m15s, expect: { cart/latency: warning } }
  everyday event, a few slow requests at night:
    traffic: { cart/latency: '1 a minute, 3 s each' }
    expect: { cart/latency: healthy }
  outage, the calls take more than a second:
    steps:
      - { at: 0s, traffic: { cart/call-latency: 1 s each }, expect: { cluster: healthy } }
      - { at: 1m, traffic: { cart/call-latency: 1.1 s each } }
      - { at: 2m, expect: { cluster: healthy } }
      - { at: 2m15s, expect: { cart/call-latency: warning } }
  everyday event, a few slow calls at night:
    traffic: { cart/call-latency: '1 a minute, 3 s each' }
    expect: { cart/call-latency: healthy }
  outage, steady requests stop:
    steps:
      - { at: 0s, traffic: { cart: 12.5 a minute }, expect: { cluster: healthy } }
      - { at: 1m, traffic: { cart: none } }
      - { at: 4m45s, expect: { cluster: healthy } }
      - { at: 5m, expect: { cart/traffic: warning }, service: { cart: not-measured } }
      - { at: 2d, expect: { cart/traffic: warning } }
  outage, all requests hang:
    steps:
      - { at: 0s, expect: { cluster: healthy } }
      - { at: 1m, traffic: { cart: none }, answer: { cart/hanging/unless: '# no sample' } }
      - { at: 2m29s, expect: { cart/hanging: healthy } }
      - { at: 2m30s, expect: { cart/hanging: critical } }
  everyday event, requests stop as they did yesterday:
    traffic: { cart: 'none, 10 a second earlier, none yesterday' }
    expect: { cluster: healthy }
  everyday event, requests become rare:
    traffic: { cart: '1 a second, 10 a second earlier' }
    expect: { cluster: healthy }
  everyday event, rare requests pause:
    traffic: { cart: 'none, 11 a minute earlier' }
    expect: { cluster: healthy }
  everyday event, it wants no pods, or its callers get no calls either:
    traffic: { cart: 'none, 10 a second earlier' }
    answer: { cart/traffic/unless: meant 1 }
    expect: { cluster: healthy }
  everyday event, a release, its rollback and a second release:
    answer: { cart/restarts: 'n{instance="cart1:8080"} 3' }
    expect: { cluster: healthy }
  outage, one instance keeps restarting:
    answer:
      cart/restarts: |
        n{instance="cart1:8080"} 4
        n{instance="cart2:8080"} 0
        n{instance="cart3:8080"} 0
    expect: { cart/restarts: warning }
  outage, each instance crashes about once a minute:
    answer: { cart/restarts: 'n{instance="cart1:8080",crashing="all"} 3' }
    expect: { cart/restarts: critical }
  outage, a busy service loses most of its requests:
    traffic: { cart/traffic: "4 a second, 60 a second yesterday" }
    answer: { cart/traffic/quietest: rate 20 }
    expect: { cart/traffic: critical }
  one of three instances is down:
    steps:
      - { at: 0s, expect: { cart/up: healthy } }
      - { at: 1s, set: { 'up{instance="cart1:8080"}': 0 }, expect: { cart/up: healthy } }
      - { at: 120s, expect: { cart/up: healthy } }
      - { at: 121s, expect: { cart/up: warning } }
      - { at: 200s, set: { up: 1 }, expect: { cart/up: warning } }
      - { at: 229s, expect: { cart/up: warning } }
      - { at: 230s, expect: { cart/up: healthy } }
  two of three instances are down:
    set: { 'up{instance!="cart1:8080"}': 0 }
    expect: { cart/up: warning }
  outage, all targets disappear:
    remove: [up, http_server_requests_seconds_count]
    expect: { cart/up: critical, cart/requests: unknown, cart/latency: unknown, cart/traffic: unknown, cart/hanging: unknown }
  the counts are no numbers:
    answer:
      cart/calls/requests_30m: 'n{job="web"} NaN'
      cart/call-latency/requests_5m: 'n{job="web"} NaN'
      cart/routes/requests_30m: 'n{uri="/"} NaN'
      cart/restarts: 'n{instance="cart1:8080"} NaN'
    expect: { cart/restarts: unknown, cart/calls: unknown, cart/call-latency: unknown, cart/routes: unknown }
  the server does not answer:
    fail: { 'up{job="cart"}': timeout, cart/calls/requests_30m: timeout, cart/traffic/recent_requests: timeout }
    expect: { cart/up: unknown, cart/calls: unknown, cart/traffic: unknown }
