# The service cart, which is called ten times a second. FamiliesIT runs the queries on a real Prometheus.
panopticon-tests: 1
rules: ../linkerd-services.yaml
samples: |
  response_total{direction="outbound",deployment="web",dst_deployment="cart",classification="success"} 9000
answer:
  cart/endpoints/refused: '# no sample'
  cart/endpoints/served: '# no sample'
traffic: { cart: 10 a second }
tests:
  all calls are answered:
    expect: { cluster: healthy }
    service: { cart: working }
  everyday event, a night without calls:
    traffic: { cart: none }
    expect: { cluster: healthy }
  outage, a fifth of the calls fail, and then none comes:
    steps:
      - { at: 0s, expect: { cluster: healthy } }
      - { at: 1m, traffic: { cart: 20 % fail } }
      - { at: 2m15s, expect: { cart/calls: critical }, service: { cart: failing } }
      - { at: 5m, traffic: { cart: none } }
      - { at: 20m, expect: { cart/calls: critical } }
      - { at: 21m, traffic: { cart: 10 a second } }
      - { at: 23m, expect: { cluster: healthy } }
  everyday event, 1 % of the calls fail:
    traffic: { cart: '1000 a second, 1 % fail' }
    expect: { cluster: healthy }
  1.5 % of the calls fail:
    traffic: { cart: '1000 a second, 1.5 % fail' }
    expect: { cart/calls: warning }
  5 % of the calls fail:
    traffic: { cart: '1000 a second, 5 % fail' }
    expect: { cart/calls: warning }
  6 % of the calls fail:
    traffic: { cart: '1000 a second, 6 % fail' }
    expect: { cart/calls: critical }
  everyday event, one of very few calls fails:
    traffic: { cart: '20 an hour, 10 % fail' }
    expect: { cart/calls: healthy }
  outage, all of very few calls fail:
    traffic: { cart: '20 an hour, all fail' }
    expect: { cart/calls: critical }
  one of three callers fails, and is answered slowly:
    traffic: { 'cart{deployment="a"}': 100 a second, 'cart{deployment="b"}': '1 a second, 50 % fail, 3 s each' }
    expect: { cart/calls: critical, cart/call-latency: warning }
  outage, the calls take more than a second:
    steps:
      - { at: 0s, traffic: { cart: 1 s each }, expect: { cluster: healthy } }
      - { at: 1m, traffic: { cart: 1.1 s each } }
      - { at: 2m, expect: { cluster: healthy } }
      - { at: 2m15s, expect: { cart/call-latency: warning } }
  everyday event, a few slow calls at night:
    traffic: { cart: '1 a minute, 3 s each' }
    expect: { cart/call-latency: healthy }
  outage, steady calls stop:
    steps:
      - { at: 0s, traffic: { cart: 12.5 a minute }, expect: { cluster: healthy } }
      - { at: 1m, traffic: { cart: none } }
      - { at: 4m45s, expect: { cluster: healthy } }
      - { at: 5m, expect: { cart/traffic: warning }, service: { cart: not-measured } }
      - { at: 2d, expect: { cart/traffic: warning } }
  everyday event, calls stop as they did yesterday:
    traffic: { cart: 'none, 10 a second earlier, none yesterday' }
    expect: { cluster: healthy }
  everyday event, calls become rare:
    traffic: { cart: '1 a second, 10 a second earlier' }
    expect: { cluster: healthy }
  everyday event, rare calls pause:
    traffic: { cart: 'none, 11 a minute earlier' }
    expect: { cluster: healthy }
  everyday event, it wants no pods, or its callers get no calls either:
    traffic: { cart: 'none, 10 a second earlier' }
    answer: { cart/traffic/unless: meant 1 }
    expect: { cluster: healthy }
  a busy namesake in another namespace does not hide failures:
    traffic:
      'cart{deployment="web",dst_namespace="load-test"}': 1000 a second
      'cart{deployment="web",dst_namespace="shop"}': 1 a second, all fail
    expect: { cart/calls: critical }
  outage, no pod is ready, and callers give up:
    steps:
      - { at: 0s, expect: { cluster: healthy } }
      - { at: 1m, answer: { cart/endpoints/refused: 'n{deployment="web"} 5' } }
      - { at: 1m29s, expect: { cluster: healthy } }
      - { at: 1m30s, expect: { cart/endpoints: critical } }
      - { at: 2m, answer: { cart/endpoints/refused: 'n{deployment="web"} 0' } }
      - { at: 10m, answer: { cart/endpoints/served: 'n{deployment="web"} 1' }, expect: { cart/endpoints: critical } }
      - { at: 10m29s, expect: { cart/endpoints: critical } }
      - { at: 10m30s, expect: { cluster: healthy } }
  everyday event, a few calls find no pod during a restart:
    answer: { cart/endpoints/refused: 'n{deployment="web"} 4' }
    expect: { cluster: healthy }
  one of three callers finds no pod:
    answer:
      cart/endpoints/refused: |
        n{deployment="a"} 0
        n{deployment="b"} 0
        n{deployment="web"} 600
    expect: { cart/endpoints: critical, cart/endpoints/a: idle }
  a busy proxy sheds half of the calls:
    answer: { cart/endpoints/refused: 'n{deployment="web"} 300', cart/endpoints/served: 'n{deployment="web"} 300' }
    expect: { cart/endpoints: healthy }
  the counts are no numbers:
    answer:
      cart/calls/requests_30m: 'n{deployment="web",dst_namespace="shop"} NaN'
      cart/call-latency/requests_5m: 'n{deployment="web",dst_namespace="shop"} NaN'
      cart/endpoints/refused: 'n{deployment="web"} NaN'
      cart/traffic/usual: 'n NaN'
    expect: { cart/calls: unknown, cart/call-latency: unknown, cart/endpoints: unknown, cart/traffic: unknown }
  the server does not answer:
    fail: { cart/calls/requests_30m: timeout, cart/traffic/recent_requests: timeout }
    expect: { cart/calls: unknown, cart/traffic: unknown }
