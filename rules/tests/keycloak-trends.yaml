# Trends of Keycloak, two instances.
panopticon-tests: 1
rules: ../keycloak-trends.yaml
samples: |
  up{job="another",instance="k1:1"} 1
  up{job="keycloak",instance="k1:9000"} 1
  up{job="keycloak",instance="k2:9000"} 1
traffic: { keycloak-trends: 100 a second }
tests:
  all is well:
    expect: { cluster: healthy }
    service: { keycloak-trends: working }
  everyday event, nobody has asked yet:
    traffic: { keycloak-trends: none }
    expect: { cluster: healthy }
  5 % fail:
    traffic: { keycloak-trends: 5 % fail }
    expect: { cluster: healthy }
  7 % fail:
    traffic: { keycloak-trends: 7 % fail }
    expect: { keycloak-trends/errors: warning }
  50 % fail:
    traffic: { keycloak-trends: 50 % fail }
    expect: { keycloak-trends/errors: warning }
  55 % fail:
    traffic: { keycloak-trends: 55 % fail }
    expect: { keycloak-trends/errors: critical }
  everyday event, one of few requests in a quiet hour fails:
    traffic: { keycloak-trends: '20 an hour, 10 % fail' }
    expect: { cluster: healthy }
  few requests, and all fail:
    traffic: { keycloak-trends: '20 an hour, all fail' }
    expect: { keycloak-trends/errors: critical }
  outage, the database is down, and each request fails:
    traffic: { keycloak-trends: all fail }
    expect: { keycloak-trends/errors: critical }
    service: { keycloak-trends: failing }
  outage, one instance has lost the database, and its requests fail:
    steps:
      - { at: 1m, traffic: { keycloak-trends: 30 % fail } }
      - { at: 2m14s, expect: { keycloak-trends/errors: healthy } }
      - { at: 2m15s, expect: { keycloak-trends/errors: warning } }
  outage, no instance answers:
    steps:
      - { at: 1m, set: { 'up{job="keycloak"}': 0 } }
      - { at: 2m59s, expect: { keycloak-trends/up: healthy } }
      - { at: 3m, expect: { keycloak-trends/up: critical } }
  outage, requests fail, and the clients give up:
    steps:
      - { at: 1m, traffic: { keycloak-trends/errors: all fail } }
      - { at: 5m, traffic: { keycloak-trends/errors: none } }
      - { at: 20m, expect: { keycloak-trends/errors: critical } }
      - { at: 21m, traffic: { keycloak-trends/errors: 100 a second } }
      - { at: 23m, expect: { keycloak-trends/errors: healthy } }
  the job has no targets:
    answer: { keycloak-trends/traffic/targets: '# no sample' }
    expect: { keycloak-trends/traffic: unknown }
  outage, the proxy in front sends no requests any more:
    steps:
      - { at: 1m, traffic: { keycloak-trends: none } }
      - { at: 5m, expect: { cluster: healthy } }
      - { at: 8m, expect: { keycloak-trends/traffic: warning } }
      - { at: 2d, expect: { keycloak-trends/traffic: warning } }
  everyday event, a restart fails requests for ten seconds:
    steps:
      - { at: 1m, traffic: { keycloak-trends: all fail } }
      - { at: 1m10s, traffic: { keycloak-trends: none fail } }
      - { at: 2m, expect: { cluster: healthy } }
      - { at: 2m15s, expect: { cluster: healthy } }
      - { at: 3m15s, expect: { cluster: healthy } }
  everyday event, one instance restarts, and the other answers:
    set: { 'up{instance="k1:9000"}': 0 }
    expect: { cluster: healthy }
  latency, answers at the limit:
    traffic: { keycloak-trends/latency: '10 a second, 1 s each' }
    expect: { keycloak-trends/latency: healthy }
  latency, slower answers:
    traffic: { keycloak-trends/latency: '10 a second, 1200 ms each' }
    expect: { keycloak-trends/latency: warning }
    service: { keycloak-trends: degraded }
  latency, slow answers take effect:
    steps:
      - { at: 1m, traffic: { keycloak-trends/latency: 10 s each } }
      - { at: 3m14s, expect: { keycloak-trends/latency: healthy } }
      - { at: 3m15s, expect: { keycloak-trends/latency: warning } }
