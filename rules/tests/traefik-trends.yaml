# Two instances in front of a shop.
panopticon-tests: 1
rules: ../traefik-trends.yaml
samples: |
  up{job="traefik",instance="p1:80"} 1
  up{job="traefik",instance="p2:80"} 1
  up{job="another",instance="p1:1"} 0
answer:
  traefik-trends/lost-routes/missing: missing{entrypoint="web"} 0
  traefik-trends/lost-routes/routed: routed{entrypoint="web"} 2
  traefik-trends/lost-routes/earlier: earlier{entrypoint="web"} 2
  traefik-trends/lost-services/known: '# no sample'
  traefik-trends/lost-services/routed: '# no sample'
  traefik-trends/lost-services/steady: '# no sample'
  traefik-trends/lost-services/unrouted: '# no sample'
  traefik-trends/lost-services/usual: '# no sample'
tests:
  everyday event, nobody has asked yet:
    expect: { cluster: healthy }
  everyday event, a few requests fail:
    traffic: { traefik-trends/errors/shop: "60 a second, 4 % fail" }
    expect: { traefik-trends/errors: healthy }
    service: { traefik-trends: working }
  everyday event, a night without requests:
    traffic: { traefik-trends/errors/shop: none }
    expect: { cluster: healthy, traefik-trends/errors/shop: idle }
  everyday event, a restart fails all requests for ten seconds:
    steps:
      - { at: 0s, traffic: { traefik-trends/errors/shop: 60 a second } }
      - { at: 1m, traffic: { traefik-trends/errors/shop: all fail } }
      - { at: 1m10s, traffic: { traefik-trends/errors/shop: none fail } }
      - { at: 2m, expect: { traefik-trends: healthy } }
      - { at: 2m15s, expect: { traefik-trends: healthy } }
      - { at: 3m, expect: { traefik-trends: healthy } }
  errors, 8 % fail:
    traffic: { traefik-trends/errors/shop: "60 a second, 8 % fail" }
    expect: { traefik-trends/errors: warning }
  errors, 45 % fail:
    traffic: { traefik-trends/errors/shop: "60 a second, 45 % fail" }
    expect: { traefik-trends/errors: warning }
  errors, 60 % fail:
    traffic: { traefik-trends/errors/shop: "60 a second, 60 % fail" }
    expect: { traefik-trends/errors: critical }
  outage, every request fails, and the clients stay away:
    steps:
      - { at: 0s, traffic: { traefik-trends/errors/shop: 60 a second }, expect: { traefik-trends/errors: healthy } }
      - { at: 1m, traffic: { traefik-trends/errors/shop: all fail } }
      - { at: 2m, expect: { traefik-trends/errors: healthy } }
      - { at: 3m15s, traffic: { traefik-trends/errors/shop: none }, expect: { traefik-trends/errors: critical } }
      - { at: 1h, expect: { traefik-trends/errors: critical } }
  abandoned, 65 % fail:
    traffic: { traefik-trends/abandoned/shop: "60 a second, 65 % fail" }
    expect: { traefik-trends/abandoned: healthy }
  abandoned, as many fail as yesterday:
    traffic: { traefik-trends/abandoned/shop: "60 a second, 72 % fail" }
    answer: { traefik-trends/abandoned/retried: 'usual{service="shop"} 0.3' }
    expect: { traefik-trends/abandoned: warning }
  abandoned, 72 % fail:
    traffic: { traefik-trends/abandoned/shop: "60 a second, 72 % fail" }
    expect: { traefik-trends/abandoned: critical }
  outage, the shop hangs until its clients give up:
    steps:
      - { at: 0s, traffic: { traefik-trends/abandoned/shop: 60 a second }, expect: { traefik-trends/abandoned: healthy } }
      - { at: 1m, traffic: { traefik-trends/abandoned/shop: all fail } }
      - { at: 2m, expect: { traefik-trends/abandoned: healthy } }
      - { at: 3m15s, traffic: { traefik-trends/abandoned/shop: none }, expect: { traefik-trends/abandoned: critical } }
      - { at: 1h, expect: { traefik-trends/abandoned: critical } }
  hanging, 19 % fail:
    traffic: { traefik-trends/hanging/shop: "60 a second, 19 % fail" }
    expect: { traefik-trends/hanging: healthy }
  hanging, as many fail as yesterday:
    traffic: { traefik-trends/hanging/shop: "60 a second, 23 % fail" }
    answer: { traefik-trends/hanging/retried: 'usual{service="shop"} 0.3' }
    expect: { traefik-trends/hanging: warning }
  hanging, 23 % fail:
    traffic: { traefik-trends/hanging/shop: "60 a second, 23 % fail" }
    expect: { traefik-trends/hanging: critical }
  hanging, takes effect after its hold time and outlasts the requests:
    steps:
      - { at: 0s, traffic: { traefik-trends/hanging/shop: 60 a second }, expect: { traefik-trends/hanging: healthy } }
      - { at: 1m, traffic: { traefik-trends/hanging/shop: all fail } }
      - { at: 2m, expect: { traefik-trends/hanging: healthy } }
      - { at: 3m15s, traffic: { traefik-trends/hanging/shop: none }, expect: { traefik-trends/hanging: critical } }
      - { at: 1h, expect: { traefik-trends/hanging: critical } }
  routers, 45 % fail:
    traffic: { traefik-trends/routers/shop: "60 a second, 45 % fail" }
    expect: { traefik-trends/routers: healthy }
  routers, 60 % fail:
    traffic: { traefik-trends/routers/shop: "60 a second, 60 % fail" }
    expect: { traefik-trends/routers: critical }
  outage, a small router has no server left:
    steps:
      - { at: 0s, traffic: { traefik-trends/routers/shop: 60 a second }, expect: { traefik-trends/routers: healthy } }
      - { at: 1m, traffic: { traefik-trends/routers/shop: all fail } }
      - { at: 2m, expect: { traefik-trends/routers: healthy } }
      - { at: 3m15s, traffic: { traefik-trends/routers/shop: none }, expect: { traefik-trends/routers: critical } }
      - { at: 1h, expect: { traefik-trends/routers: critical } }
  routers, no requests:
    traffic: { traefik-trends/routers/shop: none }
    expect: { traefik-trends/routers/shop: idle }
  requests get slow:
    steps:
      - { at: 0s, traffic: { traefik-trends/latency/shop: "60 a second, 900 ms each" }, expect: { traefik-trends/latency: healthy } }
      - { at: 1m, traffic: { traefik-trends/latency/shop: 1.5 s each } }
      - { at: 3m14s, expect: { traefik-trends/latency: healthy } }
      - { at: 3m15s, expect: { traefik-trends/latency: warning } }
  latency, no requests:
    traffic: { traefik-trends/latency/shop: none }
    expect: { traefik-trends/latency/shop: idle }
  steady traffic stops:
    steps:
      - { at: 0s, traffic: { traefik-trends/traffic/shop: 60 a second }, expect: { traefik-trends/traffic: healthy } }
      - { at: 1m, traffic: { traefik-trends/traffic/shop: none } }
      - { at: 7m, expect: { traefik-trends/traffic: warning } }
  everyday event, traffic stops as it did yesterday:
    traffic: { traefik-trends/traffic/shop: "none, 60 a second earlier, none yesterday" }
    expect: { traefik-trends/traffic/shop: idle }
  everyday event, one instance is stopped for an upgrade:
    set: { 'up{instance="p1:80"}': 0 }
    expect: { traefik-trends/up: healthy }
  outage, no instance answers:
    steps:
      - { at: 0s, expect: { traefik-trends/up: healthy } }
      - { at: 1m, set: { 'up{job="traefik"}': 0 } }
      - { at: 1m59s, expect: { traefik-trends/up: healthy } }
      - { at: 2m, expect: { traefik-trends/up: critical } }
  entry-points, 4 % fail:
    traffic: { traefik-trends/entry-points/web: "60 a second, 4 % fail" }
    expect: { traefik-trends/entry-points: healthy }
  entry-points, 8 % fail:
    traffic: { traefik-trends/entry-points/web: "60 a second, 8 % fail" }
    expect: { traefik-trends/entry-points: warning }
  entry-points, 45 % fail:
    traffic: { traefik-trends/entry-points/web: "60 a second, 45 % fail" }
    expect: { traefik-trends/entry-points: warning }
  entry-points, 60 % fail:
    traffic: { traefik-trends/entry-points/web: "60 a second, 60 % fail" }
    expect: { traefik-trends/entry-points: critical }
  outage, no service has a usable server:
    steps:
      - { at: 0s, traffic: { traefik-trends/entry-points/web: 60 a second }, expect: { traefik-trends/entry-points: healthy } }
      - { at: 1m, traffic: { traefik-trends/entry-points/web: all fail } }
      - { at: 2m, expect: { traefik-trends/entry-points: healthy } }
      - { at: 3m15s, traffic: { traefik-trends/entry-points/web: none }, expect: { traefik-trends/entry-points: critical } }
      - { at: 1h, expect: { traefik-trends/entry-points: critical } }
  scrapes of an entry point prove nothing:
    traffic: { traefik-trends/entry-points/metrics: 4 a minute, traefik-trends/entry-points/web: none }
    expect: { traefik-trends/entry-points/web: idle }
    service: { traefik-trends: not-measured }
  outage, a backend hangs, and so its few clients send one request every two seconds:
    parameters: { short_window: 30s }
    steps:
      - { at: 0s, traffic: { traefik-trends/abandoned/shop: 3 a second } }
      - { at: 10m, traffic: { traefik-trends/abandoned/shop: "30 a minute, all fail" } }
      - { at: 10m45s, expect: { traefik-trends/abandoned: healthy } }
      - { at: 11m30s, expect: { traefik-trends/abandoned: critical } }
  outage, a reload drops the only router, and all requests get a 404 for an hour:
    steps:
      - { at: 1m, set: { missing: 2, routed: 0 }, expect: { traefik-trends/lost-routes: healthy } }
      - { at: 1m59s, expect: { traefik-trends/lost-routes: healthy } }
      - { at: 2m, expect: { traefik-trends/lost-routes: critical } }
      - { at: 1h, remove: earlier, expect: { traefik-trends/lost-routes: critical } }
      - { at: 1h1m, set: { routed: 2 }, expect: { traefik-trends/lost-routes: healthy } }
  one of three entry points has lost the routes of its steady traffic:
    answer:
      traefik-trends/lost-routes/missing: |
        missing{entrypoint="web"} 0.11
        missing{entrypoint="a"} 0
        missing{entrypoint="b"} 0
    set: { routed: 0, earlier: 0.2 }
    expect: { traefik-trends/lost-routes: critical, traefik-trends/lost-routes/a: healthy }
  everyday event, a scanner gets 404s in a quiet night:
    set: { missing: 20, routed: 0, earlier: 0.19 }
    expect: { cluster: healthy, traefik-trends/lost-routes/web: idle }
  everyday event, a scanner gets 404s among other requests:
    set: { missing: 20, routed: 0.01, earlier: 0.1 }
    expect: { cluster: healthy, traefik-trends/lost-routes/web: healthy }
  everyday event, the traffic moves to another proxy, and some 404s remain:
    set: { missing: 1, routed: 0 }
    expect: { traefik-trends/lost-routes: healthy }
  outage, the requests of a steady service get 404 instead:
    answer:
      traefik-trends/lost-services/known: known{service="wiki"} 1
      traefik-trends/lost-services/steady: steady{service="wiki"} 0.2
      traefik-trends/lost-services/unrouted: unrouted 0.11
    expect: { traefik-trends/lost-services: critical }
  a lost route is reported until few requests get 404:
    steps:
      - at: 0s
        answer:
          traefik-trends/lost-services/known: known{service="wiki"} 1
          traefik-trends/lost-services/steady: steady{service="wiki"} 1
          traefik-trends/lost-services/unrouted: unrouted 1
      - { at: 2m, set: { steady: 0, unrouted: 0.1 } }
      - { at: 4m, expect: { traefik-trends/lost-services: critical } }
      - { at: 5m, set: { unrouted: 0.099 } }
      - { at: 8m, expect: { traefik-trends/lost-services: healthy } }
  everyday event, a service becomes idle while the usual 404s go on:
    answer:
      traefik-trends/lost-services/known: known{service="wiki"} 1
      traefik-trends/lost-services/steady: steady{service="wiki"} 0.2
      traefik-trends/lost-services/unrouted: unrouted 0.11
      traefik-trends/lost-services/usual: usual 0.02
    expect: { traefik-trends/lost-services/wiki: idle }
  the answers of Traefik itself cannot be counted:
    answer:
      traefik-trends/lost-services/known: known{service="wiki"} 1
      traefik-trends/lost-services/unrouted: unrouted NaN
    expect: { traefik-trends/lost-services: unknown }
  the 404s cannot be counted:
    set: { missing: NaN }
    expect: { traefik-trends/lost-routes: unknown }
