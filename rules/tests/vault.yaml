# Vault with integrated storage, three nodes; v1 is active.
panopticon-tests: 1
rules: ../vault.yaml
samples: |
  up{job="vault",instance="v1:8200"} 1
  up{job="vault",instance="v2:8200"} 1
  up{job="vault",instance="v3:8200"} 1
  vault_core_unsealed{job="vault",instance="v1:8200",cluster="main"} 1
  vault_core_unsealed{job="vault",instance="v2:8200",cluster="main"} 1
  vault_core_unsealed{job="vault",instance="v3:8200",cluster="main"} 1
  vault_core_active{job="vault",instance="v1:8200",cluster="main"} 1
  vault_core_active{job="vault",instance="v2:8200",cluster="main"} 0
  vault_core_active{job="vault",instance="v3:8200",cluster="main"} 0
  vault_autopilot_healthy{job="vault",instance="v1:8200"} 1
  vault_autopilot_failure_tolerance{job="vault",instance="v1:8200"} 1
tests:
  all nodes work:
    parameters: &usual { vault_nodes: 3 }
    expect: { cluster: healthy, vault/unsealed: healthy, vault/one-active: healthy, vault/autopilot: healthy, vault/tolerance: healthy }
    root-causes: []
  a standby is gone:
    parameters: *usual
    without: v3
    set: { vault_autopilot_healthy: 0, vault_autopilot_failure_tolerance: 0 }
    expect: { vault: warning, vault/up: warning, vault/unsealed: warning, vault/one-active: healthy, vault/autopilot: warning, vault/tolerance: warning }
  outage, two nodes are gone:
    parameters: *usual
    without: [v1, v2]
    expect: { vault: critical, vault/up: critical, vault/unsealed: critical, vault/one-active: critical, vault/autopilot: warning, vault/tolerance: warning }
  all nodes are gone:
    parameters: *usual
    without: [v1, v2, v3]
    expect: { vault: critical, vault/one-active: critical }
  a target does not answer:
    parameters: *usual
    set: { 'up{instance="v2:8200"}': 0 }
    expect: { vault/up: warning, vault/up/v2: critical }
  a node is sealed:
    parameters: *usual
    set: { 'vault_core_unsealed{instance="v2:8200"}': 0 }
    expect: { vault/unsealed: warning, vault/unsealed/v2: critical }
  outage, two nodes are sealed:
    parameters: *usual
    set: { 'vault_core_unsealed{instance=~"v[23].*"}': 0 }
    expect: { vault/unsealed: critical }
  none is active:
    parameters: *usual
    set: { vault_core_active: 0 }
    expect: { vault/one-active: critical, vault/autopilot: warning }
  the active node does not tell its metrics, which none can tell from no active node:
    parameters: *usual
    without: v1
    expect: { vault: critical, vault/up: warning, vault/one-active: critical, vault/autopilot: warning }
  outage, two are active:
    parameters: *usual
    set: { 'vault_core_active{instance="v2:8200"}': 1 }
    expect: { vault: critical, vault/one-active: healthy, vault/split: critical }
  the active node was sealed, and another took over:
    parameters: *usual
    set: { 'vault_core_unsealed{instance="v1:8200"}': 0, 'vault_core_active{instance="v2:8200"}': 1 }
    expect: { vault: warning, vault/unsealed: warning, vault/one-active: healthy, vault/split: healthy }
  the active node was sealed, and two took over:
    parameters: *usual
    set: { 'vault_core_unsealed{instance="v1:8200"}': 0, vault_core_active: 1 }
    expect: { vault/split: critical }
  outage, the active node was sealed, and none took over:
    parameters: *usual
    set: { 'vault_core_unsealed{instance="v1:8200"}': 0 }
    expect: { vault: critical, vault/one-active: critical }
  a target that does not answer the last scrape:
    parameters: *usual
    set: { 'up{instance="v1:8200"}': 0 }
    expect: { vault/split: healthy }
  two active nodes, and targets that do not answer in the same moment:
    parameters: *usual
    set: { up: 0, 'vault_core_active{instance="v2:8200"}': 1 }
    expect: { vault/split: critical }
  everyday event, an upgrade restarts the active node, and another takes over:
    parameters: *usual
    steps:
      - { at: 15s, without: v1, expect: { cluster: healthy } }
      - { at: 30s, set: { 'vault_core_active{instance="v2:8200"}': 1 }, expect: { cluster: healthy } }
  one of a pair with another storage is gone, and the other serves:
    parameters: { vault_nodes: 2, vault_needed: 1 }
    remove: ['{instance=~"v[23].*"}', vault_autopilot_healthy, vault_autopilot_failure_tolerance]
    expect: { vault: warning, vault/up: warning, vault/unsealed: warning, vault/autopilot: healthy, vault/tolerance: healthy }
  a change that takes a minute:
    parameters: *usual
    steps:
      - { at: 1m, set: { vault_core_active: 0 }, expect: { vault/one-active: healthy } }
      - { at: 1m59s, expect: { vault/one-active: healthy } }
      - { at: 2m, expect: { vault/one-active: critical } }
  what a former active node said does not count:
    parameters: *usual
    set: { 'vault_core_active{instance="v1:8200"}': 0, 'vault_core_active{instance="v2:8200"}': 1 }
    add: { 'vault_autopilot_healthy{job="vault",instance="v2:8200"}': 0, 'vault_autopilot_failure_tolerance{job="vault",instance="v2:8200"}': 0 }
    expect: { vault/autopilot: warning, vault/tolerance: warning }
  a single node tolerates none:
    parameters: { vault_nodes: 1 }
    remove: ['{instance=~"(v2|v3)(:.*)?"}']
    set: { vault_autopilot_failure_tolerance: 0 }
    expect: { vault: healthy }
  five nodes of which one is lost:
    parameters: { vault_nodes: 5 }
    expect: { vault/tolerance: healthy }
  everyday event, the cluster was initialised today, and only the active node knows its name:
    parameters: *usual
    samples: &new |
      up{job="vault",instance="v1:8200"} 1
      up{job="vault",instance="v2:8200"} 1
      up{job="vault",instance="v3:8200"} 1
      vault_core_unsealed{job="vault",instance="v1:8200",cluster=""} 0
      vault_core_unsealed{job="vault",instance="v1:8200",cluster="main"} 1
      vault_core_unsealed{job="vault",instance="v2:8200",cluster=""} 1
      vault_core_unsealed{job="vault",instance="v3:8200",cluster=""} 1
      vault_core_active{job="vault",instance="v1:8200",cluster="main"} 1
      vault_core_active{job="vault",instance="v2:8200",cluster=""} 0
      vault_core_active{job="vault",instance="v3:8200",cluster=""} 0
      vault_autopilot_healthy{job="vault",instance="v1:8200"} 1
      vault_autopilot_failure_tolerance{job="vault",instance="v1:8200"} 1
    expect: { cluster: healthy }
  everyday event, a standby becomes active and keeps its series without a cluster name:
    parameters: *usual
    samples: *new
    set: { 'vault_core_active{instance="v1:8200"}': 0 }
    add:
      'vault_core_unsealed{job="vault",instance="v2:8200",cluster="main"}': 1
      'vault_core_active{job="vault",instance="v2:8200",cluster="main"}': 1
      'vault_autopilot_healthy{job="vault",instance="v2:8200"}': 1
      'vault_autopilot_failure_tolerance{job="vault",instance="v2:8200"}': 1
    expect: { cluster: healthy }
  a node is sealed, and its series without a cluster name still says unsealed:
    parameters: *usual
    samples: *new
    add: { 'vault_core_unsealed{job="vault",instance="v2:8200",cluster="main"}': 0 }
    expect: { vault/unsealed: warning, vault/unsealed/v2: critical }
  the targets have a cluster label of their own:
    parameters: { vault_nodes: 1 }
    samples: |
      up{job="vault",instance="v1:8200",cluster="east"} 1
      vault_core_unsealed{job="vault",instance="v1:8200",cluster="east"} 0
      vault_core_unsealed{job="vault",instance="v1:8200",cluster="east",exported_cluster="main"} 1
      vault_core_active{job="vault",instance="v1:8200",cluster="east"} 0
      vault_core_active{job="vault",instance="v1:8200",cluster="east",exported_cluster="main"} 1
    expect: { cluster: healthy }
  outage, all nodes have restarted and nobody has unsealed them:
    parameters: *usual
    set: { vault_core_unsealed: 0 }
    remove: [vault_core_active, vault_autopilot_healthy, vault_autopilot_failure_tolerance]
    expect: { vault: critical, vault/up: healthy, vault/unsealed: critical, vault/one-active: critical }
  two nodes are active, and the targets of another job do not excuse that:
    parameters: *usual
    samples: |
      up{job="another",instance="v1:9100"} 1
      up{job="vault",instance="v1:8200"} 1
      up{job="vault",instance="v2:8200"} 1
      vault_core_unsealed{job="vault",instance="v1:8200",cluster="main"} 1
      vault_core_unsealed{job="vault",instance="v2:8200",cluster="other"} 1
      vault_core_active{job="vault",instance="v1:8200",cluster="main"} 1
      vault_core_active{job="vault",instance="v2:8200",cluster="other"} 1
    expect: { vault/split: critical }
  one instance is no target any more:
    parameters: *usual
    remove: '{instance="v3:8200"}'
    expect: { vault/up: warning, vault/unsealed: warning }
