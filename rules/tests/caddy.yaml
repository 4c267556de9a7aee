# Two instances in front of a shop and a wiki.
panopticon-tests: 1
rules: ../caddy.yaml
samples: |
  up{job="caddy",instance="p1:2019"} 1
  up{job="caddy",instance="p2:2019"} 1
  up{job="another",instance="p1:1"} 0
  caddy_reverse_proxy_upstreams_healthy{job="caddy",instance="p1:2019",upstream="shop:80"} 1
  caddy_reverse_proxy_upstreams_healthy{job="caddy",instance="p2:2019",upstream="shop:80"} 1
  caddy_reverse_proxy_upstreams_healthy{job="caddy",instance="p1:2019",upstream="wiki:80"} 1
tests:
  everyday event, no request has come yet:
    parameters: &shop { caddy_servers: 2 }
    expect: { cluster: healthy }
  everyday event, a few requests fail:
    parameters: *shop
    traffic: { caddy/errors/shop.example.org: "200 a second, 0.5 % fail" }
    expect: { caddy/errors: healthy }
    service: { caddy: working }
  everyday event, a restart fails all requests for ten seconds:
    parameters: *shop
    steps:
      - { at: 0s, traffic: { caddy/errors/shop.example.org: 60 a second } }
      - { at: 1m, traffic: { caddy/errors/shop.example.org: all fail } }
      - { at: 1m10s, traffic: { caddy/errors/shop.example.org: none fail } }
      - { at: 2m, expect: { caddy: healthy } }
      - { at: 2m15s, expect: { caddy: healthy } }
      - { at: 3m, expect: { caddy: healthy } }
  errors, 3 % fail:
    parameters: *shop
    traffic: { caddy/errors/shop.example.org: "60 a second, 3 % fail" }
    expect: { caddy/errors: warning }
  errors, 8 % fail:
    parameters: *shop
    traffic: { caddy/errors/shop.example.org: "60 a second, 8 % fail" }
    expect: { caddy/errors: critical }
  outage, a small host fails beside a large one:
    parameters: *shop
    steps:
      - at: 0s
        traffic: { caddy/errors/shop.example.org: 600 a second, caddy/errors/wiki.example.org: 2 a second }
        expect: { caddy/errors: healthy }
      - { at: 1m, traffic: { caddy/errors/wiki.example.org: all fail } }
      - { at: 2m, expect: { caddy/errors: healthy } }
      - { at: 2m30s, expect: { caddy/errors: critical, caddy/errors/shop.example.org: healthy } }
  requests get slow:
    parameters: *shop
    steps:
      - { at: 0s, traffic: { caddy/latency/shop.example.org: "60 a second, 900 ms each" }, expect: { caddy/latency: healthy } }
      - { at: 1m, traffic: { caddy/latency/shop.example.org: 1.5 s each } }
      - { at: 3m14s, expect: { caddy/latency: healthy } }
      - { at: 3m15s, expect: { caddy/latency: warning } }
  outage, requests take 15 seconds:
    parameters: *shop
    steps:
      - { at: 0s, traffic: { caddy/latency/shop.example.org: "60 a second, 100 ms each" } }
      - { at: 1m, traffic: { caddy/latency/shop.example.org: 15 s each } }
      - { at: 5m, expect: { caddy/latency: critical } }
  an upstream fails its health checks:
    parameters: *shop
    steps:
      - { at: 0s, expect: { caddy/upstreams: healthy } }
      - { at: 1m, set: { 'caddy_reverse_proxy_upstreams_healthy{upstream="wiki:80"}': 0 } }
      - { at: 1m59s, expect: { caddy/upstreams: healthy } }
      - { at: 2m, expect: { caddy/upstreams: warning } }
  one instance cannot reach an upstream:
    parameters: *shop
    set: { 'caddy_reverse_proxy_upstreams_healthy{instance="p2:2019"}': 0 }
    expect: { caddy/upstreams: healthy }
  everyday event, it only serves files:
    parameters: *shop
    remove: caddy_reverse_proxy_upstreams_healthy
    expect: { caddy/upstreams: healthy }
  traffic stops:
    parameters: *shop
    traffic: { caddy/traffic/shop.example.org: "none, 60 a second earlier, 60 a second yesterday" }
    expect: { caddy/traffic: warning }
  everyday event, traffic stops as it did yesterday:
    parameters: *shop
    traffic: { caddy/traffic/shop.example.org: "none, 60 a second earlier, none yesterday" }
    expect: { caddy/traffic/shop.example.org: idle }
  everyday event, one instance is stopped for an upgrade:
    parameters: *shop
    set: { 'up{instance="p1:2019"}': 0 }
    expect: { caddy/up: warning }
  outage, no instance answers:
    parameters: *shop
    steps:
      - { at: 0s, expect: { caddy/up: healthy } }
      - { at: 1m, set: { 'up{job="caddy"}': 0 } }
      - { at: 1m59s, expect: { caddy/up: healthy } }
      - { at: 2m, expect: { caddy/up: critical } }
  the state of an upstream is not a number:
    parameters: *shop
    set: { 'caddy_reverse_proxy_upstreams_healthy{upstream="wiki:80"}': NaN }
    expect: { caddy/upstreams: unknown }
