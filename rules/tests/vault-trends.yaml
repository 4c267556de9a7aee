# Vault trends, three nodes, of which v1 is active.
panopticon-tests: 1
rules: ../vault-trends.yaml
samples: |
  vault_core_unsealed{job="vault",instance="v1:8200",cluster="a"} 1
  vault_core_unsealed{job="vault",instance="v2:8200",cluster="a"} 1
  vault_core_unsealed{job="vault",instance="v3:8200",cluster="a"} 1
  vault_raft_storage_stats_fsm_pending{job="vault",instance="v1:8200"} 0
  vault_raft_storage_stats_fsm_pending{job="vault",instance="v2:8200"} 0
  vault_raft_storage_stats_fsm_pending{job="vault",instance="v3:8200"} 0
traffic: { vault-trends: 300 a second }
answer:
  vault-trends/answers/retried: |
    standby{instance="v2:8200"} 1
    standby{instance="v3:8200"} 1
tests:
  all is well:
    parameters: &usual { vault_nodes: 3 }
    expect: { cluster: healthy }
    root-causes: []
  everyday event, a quiet night, in which nothing was logged or answered:
    parameters: *usual
    traffic: { vault-trends: none }
    expect: { cluster: healthy, vault-trends/answers/v1: idle }
  one node does not tell:
    parameters: *usual
    without: v3
    expect: { vault-trends/audit: warning, vault-trends/answers: warning, vault-trends/pending: warning, vault-trends/latency: warning }
  two nodes do not tell:
    parameters: *usual
    without: [v2, v3]
    expect: { vault-trends/audit: unknown, vault-trends/answers: unknown, vault-trends/pending: unknown, vault-trends/latency: unknown }
  5 % of the answers are failures:
    parameters: *usual
    traffic: { vault-trends/answers: 5 % fail }
    expect: { cluster: healthy }
  more than 5 % of the answers of a standby are failures:
    parameters: *usual
    traffic: { vault-trends/answers/v2: 7 % fail }
    expect: { vault-trends/answers: warning, vault-trends/answers/v2: warning }
  half of the answers of the active node are failures:
    parameters: *usual
    traffic: { vault-trends/answers/v1: 50 % fail }
    expect: { vault-trends/answers: warning }
  outage, most answers of the active node are failures:
    parameters: *usual
    traffic: { vault-trends/answers/v1: 55 % fail }
    expect: { vault-trends/answers: critical }
    service: { vault-trends: failing }
  a standby or a sealed node answers nothing but scrapes:
    parameters: *usual
    traffic: { vault-trends/answers/v2: 99 % fail }
    expect: { vault-trends/answers: warning }
  everyday event, one of few requests in a quiet hour has failed:
    parameters: *usual
    traffic: { vault-trends/answers/v1: '20 an hour, 10 % fail' }
    expect: { cluster: healthy }
  few requests, and none can be logged:
    parameters: *usual
    traffic: { vault-trends/audit/v1: '20 an hour, all fail' }
    expect: { vault-trends/audit: critical }
  some requests cannot be logged:
    parameters: *usual
    traffic: { vault-trends/audit/v1: 0.1 % fail }
    expect: { vault-trends/audit: warning, vault-trends/audit/v1: warning }
  half of the requests cannot be logged:
    parameters: *usual
    traffic: { vault-trends/audit/v1: 50 % fail }
    expect: { vault-trends/audit: warning }
  outage, the disk of the only audit device is full, and every request is refused:
    parameters: *usual
    steps:
      - { at: 1m, traffic: { vault-trends/audit/v1: all fail } }
      - { at: 2m, expect: { vault-trends/audit: critical } }
      - { at: 3m, traffic: { vault-trends/audit/v1: none fail } }
      - { at: 5m, expect: { vault-trends/audit: healthy } }
  trouble that stays:
    parameters: *usual
    steps:
      - { at: 1m, traffic: { vault-trends/answers: 40 % fail }, set: { vault_raft_storage_stats_fsm_pending: 1000 } }
      - { at: 2m14s, expect: { vault-trends/answers: healthy } }
      - { at: 2m15s, expect: { vault-trends/answers: warning } }
      - { at: 5m59s, expect: { vault-trends/pending: healthy } }
      - { at: 6m, expect: { vault-trends/pending: warning } }
  everyday event, requests fail for the ten seconds of a failover:
    parameters: *usual
    steps:
      - { at: 1m, traffic: { vault-trends/answers: all fail } }
      - { at: 1m10s, traffic: { vault-trends/answers: none fail } }
      - { at: 2m, expect: { cluster: healthy } }
      - { at: 2m15s, expect: { cluster: healthy } }
      - { at: 3m15s, expect: { cluster: healthy } }
  100 entries wait:
    parameters: *usual
    set: { vault_raft_storage_stats_fsm_pending: 100 }
    expect: { vault-trends/pending: healthy }
  outage, the disk of a standby stalls, and changes wait:
    parameters: *usual
    set: { 'vault_raft_storage_stats_fsm_pending{instance="v3:8200"}': 101 }
    expect: { vault-trends/pending: warning, vault-trends/pending/v3: warning }
  a former standby keeps its series without a cluster name:
    parameters: *usual
    add: { 'vault_raft_storage_stats_fsm_pending{job="vault",instance="v1:8200",cluster="a"}': 128 }
    expect: { vault-trends/pending: warning }
  another storage:
    parameters: *usual
    remove: vault_raft_storage_stats_fsm_pending
    expect: { vault-trends/pending: healthy }
  latency, answers at the limit:
    parameters: *usual
    traffic: { vault-trends/latency: '10 a second, 1 s each' }
    expect: { vault-trends/latency: healthy }
  latency, slower answers:
    parameters: *usual
    traffic: { vault-trends/latency: '10 a second, 1200 ms each' }
    expect: { vault-trends/latency: warning }
    service: { vault-trends: degraded }
  latency, slow answers take effect:
    parameters: *usual
    steps:
      - { at: 1m, traffic: { vault-trends/latency: 10 s each } }
      - { at: 3m14s, expect: { vault-trends/latency: healthy } }
      - { at: 3m15s, expect: { vault-trends/latency: warning } }
  latency, only the active node is slow:
    parameters: *usual
    traffic: { vault-trends/latency/v1: 3 s each }
    expect: { vault-trends/latency: warning }
