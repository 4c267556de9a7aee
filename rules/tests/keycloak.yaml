# Two instances that share one cache.
panopticon-tests: 1
rules: ../keycloak.yaml
samples: |
  up{job="keycloak",instance="k1:9000"} 1
  up{job="keycloak",instance="k2:9000"} 1
  agroal_awaiting_count{job="keycloak",instance="k1:9000",datasource="default"} 0
  agroal_awaiting_count{job="keycloak",instance="k2:9000",datasource="default"} 0
  vendor_cluster_size{job="keycloak",instance="k1:9000",cache_manager="DefaultCacheManager",node="k1-4711"} 2
  vendor_cluster_size{job="keycloak",instance="k2:9000",cache_manager="DefaultCacheManager",node="k2-4712"} 2
  up{job="another",instance="x:1"} 0
tests:
  both instances work:
    parameters: &p { keycloak_instances: 2 }
    expect: { cluster: healthy }
    root-causes: []
  outage, both instances are gone:
    parameters: *p
    without: [k1, k2]
    expect: { keycloak: critical, keycloak/up: critical, keycloak/database: critical, keycloak/members: critical }
  one of two is gone, and the other signs users in:
    parameters: *p
    without: k2
    set: { 'vendor_cluster_size{instance="k1:9000"}': 1 }
    expect: { keycloak: warning, keycloak/up: warning }
  outage, the database hangs, and requests wait for a connection:
    parameters: *p
    set: { agroal_awaiting_count: 40 }
    expect: { keycloak: warning, keycloak/database: warning }
    service: { keycloak: degraded }
  outage, the network between the instances is cut:
    parameters: *p
    set: { vendor_cluster_size: 1 }
    expect: { keycloak: warning, keycloak/members: warning }
  two sites with a cache each:
    parameters: { keycloak_instances: 2, keycloak_cluster: 1 }
    set: { vendor_cluster_size: 1 }
    expect: { cluster: healthy }
  everyday event, a single instance without a shared cache:
    parameters: { keycloak_instances: 1 }
    remove: ['{instance="k2:9000"}', vendor_cluster_size]
    expect: { cluster: healthy }
  two instances that were started without a shared cache:
    parameters: *p
    remove: vendor_cluster_size
    expect: { keycloak/members: warning }
  everyday event, a third instance is added:
    parameters: *p
    add:
      'up{job="keycloak",instance="k3:9000"}': 1
      'agroal_awaiting_count{job="keycloak",instance="k3:9000"}': 0
      'vendor_cluster_size{job="keycloak",instance="k3:9000"}': 3
    set: { 'vendor_cluster_size{instance=~"k[12].*"}': 3 }
    expect: { cluster: healthy }
  everyday event, a rolling restart:
    parameters: *p
    steps:
      - { at: 15s, set: { 'up{instance="k1:9000"}': 0, vendor_cluster_size: 1 }, expect: { cluster: healthy } }
      - { at: 1m, set: { 'up{instance="k1:9000"}': 1, 'up{instance="k2:9000"}': 0 }, expect: { cluster: healthy } }
      - { at: 2m, set: { up: 1, vendor_cluster_size: 2 }, expect: { cluster: healthy } }
  trouble that stays:
    parameters: *p
    steps:
      - { at: 1m, set: { up: 0, agroal_awaiting_count: 1, vendor_cluster_size: 1 }, expect: { cluster: healthy } }
      - { at: 2m59s, expect: { cluster: healthy } }
      - { at: 3m, expect: { keycloak/up: critical, keycloak/database: warning, keycloak/members: healthy } }
      - { at: 5m59s, expect: { keycloak/members: healthy } }
      - { at: 6m, expect: { keycloak/members: warning } }
  one instance is no target any more:
    parameters: *p
    remove: '{instance="k2:9000"}'
    expect: { keycloak/up: warning, keycloak/database: warning, keycloak/members: warning }
