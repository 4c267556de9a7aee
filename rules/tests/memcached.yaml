# Memcached, four servers, as memcached_exporter tells of them.
panopticon-tests: 1
rules: ../memcached.yaml
samples: |
  up{job="memcached",instance="c1:9150"} 1
  memcached_up{job="memcached",instance="c1:9150"} 1
  memcached_current_connections{job="memcached",instance="c1:9150"} 100
  memcached_max_connections{job="memcached",instance="c1:9150"} 1000
  up{job="memcached",instance="c2:9150"} 1
  memcached_up{job="memcached",instance="c2:9150"} 1
  memcached_current_connections{job="memcached",instance="c2:9150"} 100
  memcached_max_connections{job="memcached",instance="c2:9150"} 1000
  up{job="memcached",instance="c3:9150"} 1
  memcached_up{job="memcached",instance="c3:9150"} 1
  memcached_current_connections{job="memcached",instance="c3:9150"} 100
  memcached_max_connections{job="memcached",instance="c3:9150"} 1000
  up{job="memcached",instance="c4:9150"} 1
  memcached_up{job="memcached",instance="c4:9150"} 1
  memcached_current_connections{job="memcached",instance="c4:9150"} 100
  memcached_max_connections{job="memcached",instance="c4:9150"} 1000
  up{job="other",instance="c2:9100"} 0
tests:
  all servers work:
    parameters: &usual { memcached_servers: 4 }
    expect: { cluster: healthy, memcached/connections: healthy }
    root-causes: []
  a server is gone, and a part of the cache with it:
    parameters: *usual
    without: c4
    expect: { memcached: warning, memcached/up: warning, memcached/reachable: warning, memcached/connections: warning }
  half of the servers are gone:
    parameters: *usual
    without: [c3, c4]
    expect: { memcached: warning, memcached/up: warning, memcached/reachable: warning, memcached/connections: warning }
  outage, most servers are gone, and the database has to answer:
    parameters: *usual
    without: [c2, c3, c4]
    expect: { memcached: critical, memcached/up: critical, memcached/reachable: critical, memcached/connections: critical }
  one of two servers is gone:
    parameters: { memcached_servers: 2 }
    remove: '{instance=~"c[34]:9150"}'
    without: c2
    expect: { memcached: warning, memcached/up: warning }
  a server does not answer, or refuses its exporter:
    parameters: *usual
    set: { 'memcached_up{instance="c2:9150"}': 0 }
    expect: { memcached: warning, memcached/reachable: warning }
  a target does not answer:
    parameters: *usual
    set: { 'up{instance="c2:9150"}': 0 }
    expect: { memcached/up: warning, memcached/up/c2: critical }
  80 % of the connections:
    parameters: *usual
    set: { memcached_current_connections: 800 }
    expect: { memcached/connections: healthy }
  81 % of the connections:
    parameters: *usual
    set: { 'memcached_current_connections{instance="c2:9150"}': 810 }
    expect: { memcached/connections: warning, memcached/connections/c2: warning }
  95 % of the connections:
    parameters: *usual
    set: { memcached_current_connections: 950 }
    expect: { memcached/connections: warning }
  outage, no connection is left for clients, on any server:
    parameters: *usual
    set: { memcached_current_connections: 976 }
    expect: { memcached: critical, memcached/connections: critical }
  no connections, and connections that cannot be:
    parameters: *usual
    set: { 'memcached_current_connections{instance="c1:9150"}': 0, 'memcached_current_connections{instance="c2:9150"}': -1 }
    expect: { memcached/connections/c1: healthy, memcached/connections/c2: silent }
  everyday event, a rolling restart, each server away for 10 seconds:
    parameters: *usual
    steps:
      - { at: 1m, set: { 'memcached_up{instance="c1:9150"}': 0 }, expect: { cluster: healthy } }
      - { at: 1m10s, set: { memcached_up: 1 }, expect: { cluster: healthy } }
      - { at: 1m20s, set: { 'memcached_up{instance="c2:9150"}': 0 }, expect: { cluster: healthy } }
      - { at: 1m30s, set: { memcached_up: 1 }, expect: { cluster: healthy } }
  outage, a server that stays away:
    parameters: *usual
    steps:
      - { at: 1m, set: { 'memcached_up{instance="c1:9150"}': 0 }, expect: { memcached: healthy } }
      - { at: 1m59s, expect: { memcached: healthy } }
      - { at: 2m, expect: { memcached: warning } }
  a peak of clients, that stays:
    parameters: *usual
    steps:
      - { at: 1m, set: { memcached_current_connections: 990 }, expect: { memcached: healthy } }
      - { at: 2m59s, expect: { memcached: healthy } }
      - { at: 3m, expect: { memcached: critical } }
  everyday event, a pod is replaced by one with another address:
    parameters: *usual
    steps:
      - { at: 1m, remove: '{instance="c4:9150"}', expect: { cluster: healthy } }
      - at: 1m30s
        add:
          'up{job="memcached",instance="c5:9150"}': 1
          'memcached_up{job="memcached",instance="c5:9150"}': 1
          'memcached_current_connections{job="memcached",instance="c5:9150"}': 2
          'memcached_max_connections{job="memcached",instance="c5:9150"}': 1000
        expect: { cluster: healthy }
      - { at: 10m, expect: { cluster: healthy } }
  everyday event, a deployment doubles the clients for a minute:
    parameters: *usual
    steps:
      - { at: 1m, set: { memcached_current_connections: 900 }, expect: { cluster: healthy } }
      - { at: 2m, set: { memcached_current_connections: 450 }, expect: { cluster: healthy } }
      - { at: 10m, expect: { cluster: healthy } }
  a full server has free connections at one scrape:
    parameters: *usual
    set: { memcached_current_connections: 90000 }
    steps:
      - { at: 2m, expect: { memcached/connections: critical } }
      - { at: 3m, set: { memcached_current_connections: 1 }, expect: { memcached/connections: critical } }
      - { at: 3m59s, expect: { memcached/connections: critical } }
      - { at: 4m, expect: { memcached/connections: healthy } }
  one instance is no target any more:
    parameters: *usual
    remove: '{instance="c4:9150"}'
    expect: { memcached/up: warning, memcached/reachable: warning, memcached/connections: warning }
