# Two instances in front of a shop.
panopticon-tests: 1
rules: ../haproxy-trends.yaml
samples: |
  up{job="haproxy",instance="p1:80"} 1
  up{job="haproxy",instance="p2:80"} 1
  up{job="another",instance="p1:1"} 0
tests:
  everyday event, nobody has asked yet:
    expect: { cluster: healthy }
  everyday event, a few requests fail:
    traffic: { haproxy-trends/errors/shop: "60 a second, 4 % fail" }
    expect: { haproxy-trends/errors: healthy }
    service: { haproxy-trends: working }
  everyday event, a night without requests:
    traffic: { haproxy-trends/errors/shop: none }
    expect: { cluster: healthy, haproxy-trends/errors/shop: idle }
  everyday event, a restart fails all requests for ten seconds:
    steps:
      - { at: 0s, traffic: { haproxy-trends/errors/shop: 60 a second } }
      - { at: 1m, traffic: { haproxy-trends/errors/shop: all fail } }
      - { at: 1m10s, traffic: { haproxy-trends/errors/shop: none fail } }
      - { at: 2m, expect: { haproxy-trends: healthy } }
      - { at: 2m15s, expect: { haproxy-trends: healthy } }
      - { at: 3m, expect: { haproxy-trends: healthy } }
  errors, 8 % fail:
    traffic: { haproxy-trends/errors/shop: "60 a second, 8 % fail" }
    expect: { haproxy-trends/errors: warning }
  errors, 45 % fail:
    traffic: { haproxy-trends/errors/shop: "60 a second, 45 % fail" }
    expect: { haproxy-trends/errors: warning }
  errors, 60 % fail:
    traffic: { haproxy-trends/errors/shop: "60 a second, 60 % fail" }
    expect: { haproxy-trends/errors: critical }
  outage, every request fails, and the clients stay away:
    steps:
      - { at: 0s, traffic: { haproxy-trends/errors/shop: 60 a second }, expect: { haproxy-trends/errors: healthy } }
      - { at: 1m, traffic: { haproxy-trends/errors/shop: all fail } }
      - { at: 2m, expect: { haproxy-trends/errors: healthy } }
      - { at: 3m15s, traffic: { haproxy-trends/errors/shop: none }, expect: { haproxy-trends/errors: critical } }
      - { at: 1h, expect: { haproxy-trends/errors: critical } }
  abandoned, 65 % fail:
    traffic: { haproxy-trends/abandoned/shop: "60 a second, 65 % fail" }
    expect: { haproxy-trends/abandoned: healthy }
  abandoned, as many fail as yesterday:
    traffic: { haproxy-trends/abandoned/shop: "60 a second, 72 % fail" }
    answer: { haproxy-trends/abandoned/retried: 'usual{proxy="shop"} 3' }
    expect: { haproxy-trends/abandoned: warning }
  abandoned, 72 % fail:
    traffic: { haproxy-trends/abandoned/shop: "60 a second, 72 % fail" }
    expect: { haproxy-trends/abandoned: critical }
  outage, the shop hangs until its clients give up:
    steps:
      - { at: 0s, traffic: { haproxy-trends/abandoned/shop: 60 a second }, expect: { haproxy-trends/abandoned: healthy } }
      - { at: 1m, traffic: { haproxy-trends/abandoned/shop: all fail } }
      - { at: 2m, expect: { haproxy-trends/abandoned: healthy } }
      - { at: 3m15s, traffic: { haproxy-trends/abandoned/shop: none }, expect: { haproxy-trends/abandoned: critical } }
      - { at: 1h, expect: { haproxy-trends/abandoned: critical } }
  frontends, 45 % fail:
    traffic: { haproxy-trends/frontends/www: "60 a second, 45 % fail" }
    expect: { haproxy-trends/frontends: healthy }
  frontends, 60 % fail:
    traffic: { haproxy-trends/frontends/www: "60 a second, 60 % fail" }
    expect: { haproxy-trends/frontends: critical }
  outage, no request finds a backend:
    steps:
      - { at: 0s, traffic: { haproxy-trends/frontends/www: 60 a second }, expect: { haproxy-trends/frontends: healthy } }
      - { at: 1m, traffic: { haproxy-trends/frontends/www: all fail } }
      - { at: 2m, expect: { haproxy-trends/frontends: healthy } }
      - { at: 3m15s, traffic: { haproxy-trends/frontends/www: none }, expect: { haproxy-trends/frontends: critical } }
      - { at: 1h, expect: { haproxy-trends/frontends: critical } }
  frontends, no requests:
    traffic: { haproxy-trends/frontends/www: none }
    expect: { haproxy-trends/frontends/www: idle }
  steady traffic stops:
    steps:
      - { at: 0s, traffic: { haproxy-trends/traffic/www: 60 a second }, expect: { haproxy-trends/traffic: healthy } }
      - { at: 1m, traffic: { haproxy-trends/traffic/www: none } }
      - { at: 7m, expect: { haproxy-trends/traffic: warning } }
  everyday event, traffic stops as it did yesterday:
    traffic: { haproxy-trends/traffic/www: "none, 60 a second earlier, none yesterday" }
    expect: { haproxy-trends/traffic/www: idle }
  everyday event, one instance is stopped for an upgrade:
    set: { 'up{instance="p1:80"}': 0 }
    expect: { haproxy-trends/up: healthy }
  outage, no instance answers:
    steps:
      - { at: 0s, expect: { haproxy-trends/up: healthy } }
      - { at: 1m, set: { 'up{job="haproxy"}': 0 } }
      - { at: 1m59s, expect: { haproxy-trends/up: healthy } }
      - { at: 2m, expect: { haproxy-trends/up: critical } }
  scrapes of a frontend prove nothing:
    traffic: { haproxy-trends/frontends/stats: 4 a minute }
    service: { haproxy-trends: not-measured }
