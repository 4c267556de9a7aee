# Two instances in front of a shop.
panopticon-tests: 1
rules: ../nginx-vts.yaml
samples: |
  up{job="nginx-vts",instance="p1:80"} 1
  nginx_vts_info{job="nginx-vts",instance="p1:80"} 1
  up{job="nginx-vts",instance="p2:80"} 1
  up{job="another",instance="p1:1"} 0
tests:
  everyday event, nobody has asked yet:
    parameters: &shop { nginx_vts_servers: 2 }
    expect: { cluster: healthy }
  everyday event, a few requests fail:
    parameters: *shop
    traffic: { nginx-vts/errors/shop.example.org: "60 a second, 4 % fail" }
    expect: { nginx-vts/errors: healthy }
    service: { nginx-vts: working }
  everyday event, a night without requests:
    parameters: *shop
    traffic: { nginx-vts/errors/shop.example.org: none }
    expect: { cluster: healthy, nginx-vts/errors/shop.example.org: idle }
  everyday event, a restart fails all requests for ten seconds:
    parameters: *shop
    steps:
      - { at: 0s, traffic: { nginx-vts/errors/shop.example.org: 60 a second } }
      - { at: 1m, traffic: { nginx-vts/errors/shop.example.org: all fail } }
      - { at: 1m10s, traffic: { nginx-vts/errors/shop.example.org: none fail } }
      - { at: 2m, expect: { nginx-vts: healthy } }
      - { at: 2m15s, expect: { nginx-vts: healthy } }
      - { at: 3m, expect: { nginx-vts: healthy } }
  errors, 8 % fail:
    parameters: *shop
    traffic: { nginx-vts/errors/shop.example.org: "60 a second, 8 % fail" }
    expect: { nginx-vts/errors: warning }
  errors, 45 % fail:
    parameters: *shop
    traffic: { nginx-vts/errors/shop.example.org: "60 a second, 45 % fail" }
    expect: { nginx-vts/errors: warning }
  errors, 60 % fail:
    parameters: *shop
    traffic: { nginx-vts/errors/shop.example.org: "60 a second, 60 % fail" }
    expect: { nginx-vts/errors: critical }
  outage, every request fails, and the clients stay away:
    parameters: *shop
    steps:
      - { at: 0s, traffic: { nginx-vts/errors/shop.example.org: 60 a second }, expect: { nginx-vts/errors: healthy } }
      - { at: 1m, traffic: { nginx-vts/errors/shop.example.org: all fail } }
      - { at: 2m, expect: { nginx-vts/errors: healthy } }
      - { at: 3m15s, traffic: { nginx-vts/errors/shop.example.org: none }, expect: { nginx-vts/errors: critical } }
      - { at: 1h, expect: { nginx-vts/errors: critical } }
  requests get slow:
    parameters: *shop
    steps:
      - { at: 0s, traffic: { nginx-vts/latency/shop.example.org: "60 a second, 900 ms each" }, expect: { nginx-vts/latency: healthy } }
      - { at: 1m, traffic: { nginx-vts/latency/shop.example.org: 1.5 s each } }
      - { at: 3m14s, expect: { nginx-vts/latency: healthy } }
      - { at: 3m15s, expect: { nginx-vts/latency: warning } }
  latency, no requests:
    parameters: *shop
    traffic: { nginx-vts/latency/shop.example.org: none }
    expect: { nginx-vts/latency/shop.example.org: idle }
  steady traffic stops:
    parameters: *shop
    steps:
      - { at: 0s, traffic: { nginx-vts/traffic/shop.example.org: 60 a second }, expect: { nginx-vts/traffic: healthy } }
      - { at: 1m, traffic: { nginx-vts/traffic/shop.example.org: none } }
      - { at: 7m, expect: { nginx-vts/traffic: warning } }
  everyday event, traffic stops as it did yesterday:
    parameters: *shop
    traffic: { nginx-vts/traffic/shop.example.org: "none, 60 a second earlier, none yesterday" }
    expect: { nginx-vts/traffic/shop.example.org: idle }
  everyday event, one instance is stopped for an upgrade:
    parameters: *shop
    set: { 'up{instance="p1:80"}': 0 }
    expect: { nginx-vts/up: warning }
  outage, no instance answers:
    parameters: *shop
    steps:
      - { at: 0s, expect: { nginx-vts/up: healthy } }
      - { at: 1m, set: { 'up{job="nginx-vts"}': 0 } }
      - { at: 1m59s, expect: { nginx-vts/up: healthy } }
      - { at: 2m, expect: { nginx-vts/up: critical } }
  upstreams, 4 % fail:
    parameters: *shop
    traffic: { nginx-vts/upstreams/app: "60 a second, 4 % fail" }
    expect: { nginx-vts/upstreams: healthy }
  upstreams, 8 % fail:
    parameters: *shop
    traffic: { nginx-vts/upstreams/app: "60 a second, 8 % fail" }
    expect: { nginx-vts/upstreams: critical }
  one server of an upstream is dead, and the other answers instead:
    parameters: *shop
    traffic: { nginx-vts/upstreams/app: "60 a second, 8 % fail" }
    answer: { nginx-vts/upstreams/retried: 'hidden{upstream="app"} 4.8' }
    expect: { nginx-vts/upstreams: warning }
  outage, all servers of an upstream are dead:
    parameters: *shop
    steps:
      - { at: 0s, traffic: { nginx-vts/upstreams/app: 60 a second }, expect: { nginx-vts/upstreams: healthy } }
      - { at: 1m, traffic: { nginx-vts/upstreams/app: all fail } }
      - { at: 2m, expect: { nginx-vts/upstreams: healthy } }
      - { at: 3m15s, traffic: { nginx-vts/upstreams/app: none }, expect: { nginx-vts/upstreams: critical } }
      - { at: 1h, expect: { nginx-vts/upstreams: critical } }
  upstreams, no requests:
    parameters: *shop
    traffic: { nginx-vts/upstreams/app: none }
    expect: { nginx-vts/upstreams/app: idle }
