# Two instances in front of a shop.
panopticon-tests: 1
rules: ../envoy-trends.yaml
samples: |
  up{job="envoy",instance="p1:80"} 1
  up{job="envoy",instance="p2:80"} 1
  up{job="another",instance="p1:1"} 0
answer: { envoy-trends/no-host/refused: '# no sample', envoy-trends/no-host/usable: '# no sample' }
tests:
  everyday event, nobody has asked yet:
    expect: { cluster: healthy }
  everyday event, a few requests fail:
    traffic: { envoy-trends/errors/http: "60 a second, 4 % fail" }
    expect: { envoy-trends/errors: healthy }
    service: { envoy-trends: working }
  everyday event, a night without requests:
    traffic: { envoy-trends/errors/http: none }
    expect: { cluster: healthy, envoy-trends/errors/http: idle }
  everyday event, a restart fails all requests for ten seconds:
    steps:
      - { at: 0s, traffic: { envoy-trends/errors/http: 60 a second } }
      - { at: 1m, traffic: { envoy-trends/errors/http: all fail } }
      - { at: 1m10s, traffic: { envoy-trends/errors/http: none fail } }
      - { at: 2m, expect: { envoy-trends: healthy } }
      - { at: 2m15s, expect: { envoy-trends: healthy } }
      - { at: 3m, expect: { envoy-trends: healthy } }
  errors, 8 % fail:
    traffic: { envoy-trends/errors/http: "60 a second, 8 % fail" }
    expect: { envoy-trends/errors: warning }
  errors, 45 % fail:
    traffic: { envoy-trends/errors/http: "60 a second, 45 % fail" }
    expect: { envoy-trends/errors: warning }
  errors, 60 % fail:
    traffic: { envoy-trends/errors/http: "60 a second, 60 % fail" }
    expect: { envoy-trends/errors: critical }
  outage, every request fails, and the clients stay away:
    steps:
      - { at: 0s, traffic: { envoy-trends/errors/http: 60 a second }, expect: { envoy-trends/errors: healthy } }
      - { at: 1m, traffic: { envoy-trends/errors/http: all fail } }
      - { at: 2m, expect: { envoy-trends/errors: healthy } }
      - { at: 3m15s, traffic: { envoy-trends/errors/http: none }, expect: { envoy-trends/errors: critical } }
      - { at: 1h, expect: { envoy-trends/errors: critical } }
  abandoned, 65 % fail:
    traffic: { envoy-trends/abandoned/http: "60 a second, 65 % fail" }
    expect: { envoy-trends/abandoned: healthy }
  abandoned, as many fail as yesterday:
    traffic: { envoy-trends/abandoned/http: "60 a second, 72 % fail" }
    answer: { envoy-trends/abandoned/retried: 'usual{envoy_http_conn_manager_prefix="http"} 3' }
    expect: { envoy-trends/abandoned: warning }
  abandoned, 72 % fail:
    traffic: { envoy-trends/abandoned/http: "60 a second, 72 % fail" }
    expect: { envoy-trends/abandoned: critical }
  outage, the shop hangs until its clients give up:
    steps:
      - { at: 0s, traffic: { envoy-trends/abandoned/http: 60 a second }, expect: { envoy-trends/abandoned: healthy } }
      - { at: 1m, traffic: { envoy-trends/abandoned/http: all fail } }
      - { at: 2m, expect: { envoy-trends/abandoned: healthy } }
      - { at: 3m15s, traffic: { envoy-trends/abandoned/http: none }, expect: { envoy-trends/abandoned: critical } }
      - { at: 1h, expect: { envoy-trends/abandoned: critical } }
  upstreams, 45 % fail:
    traffic: { envoy-trends/upstreams/shop: "60 a second, 45 % fail" }
    expect: { envoy-trends/upstreams: healthy }
  upstreams, 60 % fail:
    traffic: { envoy-trends/upstreams/shop: "60 a second, 60 % fail" }
    expect: { envoy-trends/upstreams: critical }
  outage, a small cluster fails every request:
    steps:
      - { at: 0s, traffic: { envoy-trends/upstreams/shop: 60 a second }, expect: { envoy-trends/upstreams: healthy } }
      - { at: 1m, traffic: { envoy-trends/upstreams/shop: all fail } }
      - { at: 2m, expect: { envoy-trends/upstreams: healthy } }
      - { at: 3m15s, traffic: { envoy-trends/upstreams/shop: none }, expect: { envoy-trends/upstreams: critical } }
      - { at: 1h, expect: { envoy-trends/upstreams: critical } }
  upstreams, no requests:
    traffic: { envoy-trends/upstreams/shop: none }
    expect: { envoy-trends/upstreams/shop: idle }
  requests get slow:
    steps:
      - { at: 0s, traffic: { envoy-trends/latency/shop: "60 a second, 900 ms each" }, expect: { envoy-trends/latency: healthy } }
      - { at: 1m, traffic: { envoy-trends/latency/shop: 1.5 s each } }
      - { at: 3m14s, expect: { envoy-trends/latency: healthy } }
      - { at: 3m15s, expect: { envoy-trends/latency: warning } }
  latency, no requests:
    traffic: { envoy-trends/latency/shop: none }
    expect: { envoy-trends/latency/shop: idle }
  steady traffic stops:
    steps:
      - { at: 0s, traffic: { envoy-trends/traffic/http: 60 a second }, expect: { envoy-trends/traffic: healthy } }
      - { at: 1m, traffic: { envoy-trends/traffic/http: none } }
      - { at: 7m, expect: { envoy-trends/traffic: warning } }
  everyday event, traffic stops as it did yesterday:
    traffic: { envoy-trends/traffic/http: "none, 60 a second earlier, none yesterday" }
    expect: { envoy-trends/traffic/http: idle }
  everyday event, one instance is stopped for an upgrade:
    set: { 'up{instance="p1:80"}': 0 }
    expect: { envoy-trends/up: healthy }
  outage, no instance answers:
    steps:
      - { at: 0s, expect: { envoy-trends/up: healthy } }
      - { at: 1m, set: { 'up{job="envoy"}': 0 } }
      - { at: 1m59s, expect: { envoy-trends/up: healthy } }
      - { at: 2m, expect: { envoy-trends/up: critical } }
  outage, discovery has removed all hosts of a small service:
    answer: { envoy-trends/no-host/refused: 'refused{envoy_cluster_name="shop"} 0.02', envoy-trends/no-host/usable: 'usable{envoy_cluster_name="shop"} 0' }
    expect: { envoy-trends/no-host: critical }
    service: { envoy-trends: failing }
  a rate that is no number:
    answer: { envoy-trends/no-host/refused: 'refused{envoy_cluster_name="shop"} NaN', envoy-trends/no-host/usable: 'usable{envoy_cluster_name="shop"} 1' }
    expect: { envoy-trends/no-host: unknown }
  a host is back, and the failures are still in the rate:
    answer: { envoy-trends/no-host/refused: 'refused{envoy_cluster_name="shop"} 5', envoy-trends/no-host/usable: 'usable{envoy_cluster_name="shop"} 1' }
    expect: { envoy-trends/no-host: healthy }
  a deleted cluster is still in the rate:
    answer: { envoy-trends/no-host/refused: 'refused{envoy_cluster_name="shop"} 5', envoy-trends/no-host/usable: '# no sample' }
    expect: { envoy-trends/no-host: healthy }
  a stray request for a cluster that is scaled to 0:
    answer: { envoy-trends/no-host/refused: 'refused{envoy_cluster_name="shop"} 0.019', envoy-trends/no-host/usable: 'usable{envoy_cluster_name="shop"} 0' }
    expect: { envoy-trends/no-host: healthy }
  requests keep coming for a cluster without hosts:
    steps:
      - { at: 0s, expect: { envoy-trends/no-host: healthy } }
      - { at: 1m, answer: { envoy-trends/no-host/refused: 'refused{envoy_cluster_name="shop"} 5', envoy-trends/no-host/usable: 'usable{envoy_cluster_name="shop"} 0' } }
      - { at: 1m59s, expect: { envoy-trends/no-host: healthy } }
      - { at: 2m, expect: { envoy-trends/no-host: critical } }
