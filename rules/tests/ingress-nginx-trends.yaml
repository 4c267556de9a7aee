# Two instances in front of a shop.
panopticon-tests: 1
rules: ../ingress-nginx-trends.yaml
samples: |
  up{job="ingress-nginx-controller-metrics",instance="p1:80"} 1
  up{job="ingress-nginx-controller-metrics",instance="p2:80"} 1
  up{job="another",instance="p1:1"} 0
tests:
  everyday event, nobody has asked yet:
    expect: { cluster: healthy }
  everyday event, a few requests fail:
    traffic: { 'ingress-nginx-trends/errors{namespace="prod",ingress="shop"}': "60 a second, 4 % fail" }
    expect: { ingress-nginx-trends/errors: healthy }
    service: { ingress-nginx-trends: working }
  everyday event, a night without requests:
    traffic: { 'ingress-nginx-trends/errors{namespace="prod",ingress="shop"}': none }
    expect: { cluster: healthy, "ingress-nginx-trends/errors/prod, shop": idle }
  everyday event, a restart fails all requests for ten seconds:
    steps:
      - { at: 0s, traffic: { 'ingress-nginx-trends/errors{namespace="prod",ingress="shop"}': 60 a second } }
      - { at: 1m, traffic: { 'ingress-nginx-trends/errors{namespace="prod",ingress="shop"}': all fail } }
      - { at: 1m10s, traffic: { 'ingress-nginx-trends/errors{namespace="prod",ingress="shop"}': none fail } }
      - { at: 2m, expect: { ingress-nginx-trends: healthy } }
      - { at: 2m15s, expect: { ingress-nginx-trends: healthy } }
      - { at: 3m, expect: { ingress-nginx-trends: healthy } }
  errors, 8 % fail:
    traffic: { 'ingress-nginx-trends/errors{namespace="prod",ingress="shop"}': "60 a second, 8 % fail" }
    expect: { ingress-nginx-trends/errors: warning }
  errors, 45 % fail:
    traffic: { 'ingress-nginx-trends/errors{namespace="prod",ingress="shop"}': "60 a second, 45 % fail" }
    expect: { ingress-nginx-trends/errors: warning }
  errors, 60 % fail:
    traffic: { 'ingress-nginx-trends/errors{namespace="prod",ingress="shop"}': "60 a second, 60 % fail" }
    expect: { ingress-nginx-trends/errors: critical }
  outage, every request fails, and the clients stay away:
    steps:
      - { at: 0s, traffic: { 'ingress-nginx-trends/errors{namespace="prod",ingress="shop"}': 60 a second }, expect: { ingress-nginx-trends/errors: healthy } }
      - { at: 1m, traffic: { 'ingress-nginx-trends/errors{namespace="prod",ingress="shop"}': all fail } }
      - { at: 2m, expect: { ingress-nginx-trends/errors: healthy } }
      - { at: 3m15s, traffic: { 'ingress-nginx-trends/errors{namespace="prod",ingress="shop"}': none }, expect: { ingress-nginx-trends/errors: critical } }
      - { at: 1h, expect: { ingress-nginx-trends/errors: critical } }
  abandoned, 65 % fail:
    traffic: { 'ingress-nginx-trends/abandoned{namespace="prod",ingress="shop"}': "60 a second, 65 % fail" }
    expect: { ingress-nginx-trends/abandoned: healthy }
  abandoned, as many fail as yesterday:
    traffic: { 'ingress-nginx-trends/abandoned{namespace="prod",ingress="shop"}': "60 a second, 72 % fail" }
    answer: { ingress-nginx-trends/abandoned/retried: 'usual{namespace="prod",ingress="shop"} 0.3' }
    expect: { ingress-nginx-trends/abandoned: warning }
  abandoned, 72 % fail:
    traffic: { 'ingress-nginx-trends/abandoned{namespace="prod",ingress="shop"}': "60 a second, 72 % fail" }
    expect: { ingress-nginx-trends/abandoned: critical }
  outage, the shop hangs until its clients give up:
    steps:
      - { at: 0s, traffic: { 'ingress-nginx-trends/abandoned{namespace="prod",ingress="shop"}': 60 a second }, expect: { ingress-nginx-trends/abandoned: healthy } }
      - { at: 1m, traffic: { 'ingress-nginx-trends/abandoned{namespace="prod",ingress="shop"}': all fail } }
      - { at: 2m, expect: { ingress-nginx-trends/abandoned: healthy } }
      - { at: 3m15s, traffic: { 'ingress-nginx-trends/abandoned{namespace="prod",ingress="shop"}': none }, expect: { ingress-nginx-trends/abandoned: critical } }
      - { at: 1h, expect: { ingress-nginx-trends/abandoned: critical } }
  hanging, 19 % fail:
    traffic: { 'ingress-nginx-trends/hanging{namespace="prod",ingress="shop"}': "60 a second, 19 % fail" }
    expect: { ingress-nginx-trends/hanging: healthy }
  hanging, as many fail as yesterday:
    traffic: { 'ingress-nginx-trends/hanging{namespace="prod",ingress="shop"}': "60 a second, 23 % fail" }
    answer: { ingress-nginx-trends/hanging/retried: 'usual{namespace="prod",ingress="shop"} 0.3' }
    expect: { ingress-nginx-trends/hanging: warning }
  hanging, 23 % fail:
    traffic: { 'ingress-nginx-trends/hanging{namespace="prod",ingress="shop"}': "60 a second, 23 % fail" }
    expect: { ingress-nginx-trends/hanging: critical }
  hanging, takes effect after its hold time and outlasts the requests:
    steps:
      - { at: 0s, traffic: { 'ingress-nginx-trends/hanging{namespace="prod",ingress="shop"}': 60 a second }, expect: { ingress-nginx-trends/hanging: healthy } }
      - { at: 1m, traffic: { 'ingress-nginx-trends/hanging{namespace="prod",ingress="shop"}': all fail } }
      - { at: 2m, expect: { ingress-nginx-trends/hanging: healthy } }
      - { at: 3m15s, traffic: { 'ingress-nginx-trends/hanging{namespace="prod",ingress="shop"}': none }, expect: { ingress-nginx-trends/hanging: critical } }
      - { at: 1h, expect: { ingress-nginx-trends/hanging: critical } }
  requests get slow:
    steps:
      - { at: 0s, traffic: { 'ingress-nginx-trends/latency{namespace="prod",ingress="shop"}': "60 a second, 900 ms each" }, expect: { ingress-nginx-trends/latency: healthy } }
      - { at: 1m, traffic: { 'ingress-nginx-trends/latency{namespace="prod",ingress="shop"}': 1.5 s each } }
      - { at: 3m14s, expect: { ingress-nginx-trends/latency: healthy } }
      - { at: 3m15s, expect: { ingress-nginx-trends/latency: warning } }
  latency, no requests:
    traffic: { 'ingress-nginx-trends/latency{namespace="prod",ingress="shop"}': none }
    expect: { "ingress-nginx-trends/latency/prod, shop": idle }
  steady traffic stops:
    steps:
      - { at: 0s, traffic: { 'ingress-nginx-trends/traffic{namespace="prod",ingress="shop"}': 60 a second }, expect: { ingress-nginx-trends/traffic: healthy } }
      - { at: 1m, traffic: { 'ingress-nginx-trends/traffic{namespace="prod",ingress="shop"}': none } }
      - { at: 7m, expect: { ingress-nginx-trends/traffic: warning } }
  everyday event, traffic stops as it did yesterday:
    traffic: { 'ingress-nginx-trends/traffic{namespace="prod",ingress="shop"}': "none, 60 a second earlier, none yesterday" }
    expect: { "ingress-nginx-trends/traffic/prod, shop": idle }
  everyday event, one instance is stopped for an upgrade:
    set: { 'up{instance="p1:80"}': 0 }
    expect: { ingress-nginx-trends/up: healthy }
  outage, no instance answers:
    steps:
      - { at: 0s, expect: { ingress-nginx-trends/up: healthy } }
      - { at: 1m, set: { 'up{job="ingress-nginx-controller-metrics"}': 0 } }
      - { at: 1m59s, expect: { ingress-nginx-trends/up: healthy } }
      - { at: 2m, expect: { ingress-nginx-trends/up: critical } }
