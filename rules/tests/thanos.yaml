# Thanos, two queriers; each reaches two sidecars and a store gateway.
panopticon-tests: 1
rules: ../thanos.yaml
samples: |
  up{job="thanos-query",instance="q1:10902"} 1
  up{job="thanos-query",instance="q2:10902"} 1
  thanos_status{job="thanos-query",instance="q1:10902",component="query",check="ready"} 1
  thanos_status{job="thanos-query",instance="q2:10902",component="query",check="ready"} 1
  thanos_store_nodes_grpc_connections{job="thanos-query",instance="q1:10902",external_labels="{replica=\"a\"}",store_type="sidecar"} 2
  thanos_store_nodes_grpc_connections{job="thanos-query",instance="q1:10902",external_labels="no_external_labels",store_type="store"} 1
  thanos_store_nodes_grpc_connections{job="thanos-query",instance="q2:10902",external_labels="{replica=\"a\"}",store_type="sidecar"} 2
  thanos_store_nodes_grpc_connections{job="thanos-query",instance="q2:10902",external_labels="no_external_labels",store_type="store"} 1
  thanos_status{job="thanos-query",instance="q1:10902",component="query",check="healthy"} 0
  thanos_status{job="thanos-store",instance="s1:10902",component="store",check="ready"} 1
  up{job="thanos-store",instance="s1:10902"} 1
  up{job="thanos-compact",instance="c1:10902"} 1
  thanos_status{job="thanos-compact",instance="c1:10902",component="compact",check="ready"} 1
  thanos_compact_halted{job="thanos-compact",instance="c1:10902"} 0
  up{job="thanos-receive",instance="r1:10902"} 1
  thanos_status{job="thanos-receive",instance="r1:10902",component="receive",check="ready"} 1
  thanos_receive_config_last_reload_successful{job="thanos-receive",instance="r1:10902"} 1
tests:
  both queriers work:
    parameters: &query { thanos_job: thanos-query, thanos_instances: 2, thanos_stores: 3 }
    expect: { cluster: healthy, thanos/up: healthy, thanos/ready: healthy, thanos/stores: healthy, thanos/compaction: healthy, thanos/configuration: healthy }
    root-causes: []
  everyday event, a store gateway has no sources of its own:
    parameters: { thanos_job: thanos-store, thanos_instances: 1 }
    expect: { cluster: healthy }
  everyday event, both sidecars are replaced, and one source is enough:
    parameters: { thanos_job: thanos-query, thanos_instances: 2 }
    remove: 'thanos_store_nodes_grpc_connections{store_type="sidecar"}'
    expect: { cluster: healthy }
  one querier is gone:
    parameters: *query
    without: q2
    expect: { thanos: warning, thanos/up: warning, thanos/ready: warning }
  both are needed, and one is gone:
    parameters: { thanos_job: thanos-query, thanos_instances: 2, thanos_needed: 2 }
    without: q2
    expect: { thanos/up: critical, thanos/ready: critical }
  outage, both queriers are gone:
    parameters: *query
    without: [q1, q2]
    expect: { thanos: critical, thanos/up: critical, thanos/ready: critical }
  outage, no querier reaches any source, and all answers are empty:
    parameters: *query
    remove: thanos_store_nodes_grpc_connections
    expect: { thanos: critical, thanos/stores: critical }
  one querier reaches a single source:
    parameters: *query
    remove: 'thanos_store_nodes_grpc_connections{instance="q1:10902",store_type="sidecar"}'
    expect: { thanos/stores: warning, thanos/stores/q1: warning, thanos/stores/q2: healthy }
  one of two queriers reaches no source:
    parameters: *query
    remove: 'thanos_store_nodes_grpc_connections{instance="q1:10902"}'
    expect: { thanos/stores: warning, thanos/stores/q1: critical }
  outage, the only store gateway waits for the object store:
    parameters: { thanos_job: thanos-store, thanos_instances: 1 }
    set: { 'thanos_status{component="store"}': 0 }
    expect: { thanos: critical, thanos/ready: critical }
  the compactor has halted:
    parameters: { thanos_job: thanos-compact, thanos_instances: 1 }
    set: { thanos_compact_halted: 1 }
    expect: { thanos: warning, thanos/compaction: warning }
  a receiver refuses its new configuration:
    parameters: { thanos_job: thanos-receive, thanos_instances: 1 }
    set: { thanos_receive_config_last_reload_successful: 0 }
    expect: { thanos: warning, thanos/configuration: warning }
  a ruler refuses its new configuration:
    parameters: { thanos_job: thanos-rule, thanos_instances: 1 }
    add: { 'thanos_rule_config_last_reload_successful{job="thanos-rule",instance="r2:10902"}': 0 }
    expect: { thanos/configuration: warning }
  everyday event, a querier restarts:
    parameters: *query
    steps:
      - { at: 1m, set: { 'up{instance="q1:10902"}': 0, 'thanos_status{instance="q1:10902"}': 0, 'thanos_store_nodes_grpc_connections{instance="q1:10902"}': 0 }, expect: { cluster: healthy } }
      - { at: 5m59s, expect: { cluster: healthy } }
      - { at: 6m, expect: { thanos/up: warning, thanos/ready: warning, thanos/stores: warning } }
  a compactor that stays halted:
    parameters: { thanos_job: thanos-compact, thanos_instances: 1 }
    steps:
      - { at: 1m, set: { thanos_compact_halted: 1 }, expect: { thanos/compaction: healthy } }
      - { at: 5m59s, expect: { thanos/compaction: healthy } }
      - { at: 6m, expect: { thanos/compaction: warning } }
  a configuration that stays refused:
    parameters: { thanos_job: thanos-receive, thanos_instances: 1 }
    steps:
      - { at: 1m, set: { thanos_receive_config_last_reload_successful: 0 }, expect: { thanos/configuration: healthy } }
      - { at: 5m59s, expect: { thanos/configuration: healthy } }
      - { at: 6m, expect: { thanos/configuration: warning } }
  a compactor that cannot tell:
    parameters: { thanos_job: thanos-compact, thanos_instances: 1 }
    set: { thanos_compact_halted: NaN }
    expect: { thanos/compaction: critical }
  a receiver that cannot tell:
    parameters: { thanos_job: thanos-receive, thanos_instances: 1 }
    set: { thanos_receive_config_last_reload_successful: NaN }
    expect: { thanos/configuration: critical }
  one of three queriers reaches no source:
    parameters: { thanos_job: thanos-query, thanos_instances: 3 }
    remove: 'thanos_store_nodes_grpc_connections{instance="q1:10902"}'
    add: { 'thanos_status{job="thanos-query",instance="q3:10902",component="query",check="ready"}': 1, 'thanos_store_nodes_grpc_connections{job="thanos-query",instance="q3:10902",external_labels="no_external_labels",store_type="store"}': 1 }
    expect: { thanos/stores: warning }
  one instance is no target any more:
    parameters: *query
    remove: '{instance="q2:10902"}'
    expect: { thanos/up: warning, thanos/ready: warning }
