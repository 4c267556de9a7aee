# Nomad, three servers; the leader is s1.
panopticon-tests: 1
rules: ../nomad.yaml
samples: |
  up{job="nomad-server",instance="s1:4646"} 1
  up{job="nomad-server",instance="s2:4646"} 1
  up{job="nomad-server",instance="s3:4646"} 1
  nomad_nomad_autopilot_healthy{job="nomad-server",instance="s1:4646",host="s1"} 1
  nomad_nomad_autopilot_failure_tolerance{job="nomad-server",instance="s1:4646",host="s1"} 1
  nomad_nomad_blocked_evals_total_blocked{job="nomad-server",instance="s1:4646",host="s1"} 0
tests:
  all servers work:
    parameters: &usual { nomad_servers: 3 }
    expect: { cluster: healthy, nomad/autopilot: healthy, nomad/one-leader: healthy, nomad/tolerance: healthy, nomad/blocked: healthy }
    root-causes: []
  a server is gone:
    parameters: *usual
    without: s3
    set: { nomad_nomad_autopilot_healthy: 0, nomad_nomad_autopilot_failure_tolerance: 0 }
    expect: { nomad: warning, nomad/up: warning, nomad/autopilot: warning, nomad/tolerance: warning }
  outage, two servers are gone:
    parameters: *usual
    without: [s1, s2]
    expect: { nomad: critical, nomad/up: critical, nomad/autopilot: critical, nomad/tolerance: critical, nomad/blocked: warning }
  outage, no leader, and all answer:
    parameters: *usual
    remove: [nomad_nomad_autopilot_healthy, nomad_nomad_autopilot_failure_tolerance]
    expect: { nomad/up: healthy, nomad/autopilot: critical, nomad/one-leader: critical, nomad/tolerance: critical }
  the leader does not tell its metrics, which none can tell from no leader:
    parameters: *usual
    without: s1
    expect: { nomad: critical, nomad/up: warning, nomad/one-leader: critical }
  outage, two leaders:
    parameters: *usual
    add: { 'nomad_nomad_autopilot_healthy{job="nomad-server",instance="s2:4646",host="s2"}': 1 }
    expect: { nomad: critical, nomad/autopilot: healthy, nomad/one-leader: critical }
  a leader that holds a server for unhealthy leads:
    parameters: *usual
    set: { nomad_nomad_autopilot_healthy: 0 }
    expect: { nomad/autopilot: warning, nomad/one-leader: healthy }
  everyday event, a restart of the leader, as in each rolling upgrade:
    parameters: *usual
    steps:
      - { at: 15s, without: s1, expect: { cluster: healthy } }
      - at: 45s
        add:
          'nomad_nomad_autopilot_healthy{job="nomad-server",instance="s2:4646",host="s2"}': 0
          'nomad_nomad_autopilot_failure_tolerance{job="nomad-server",instance="s2:4646",host="s2"}': 0
        expect: { cluster: healthy }
      - { at: 135s, expect: { nomad: warning, nomad/one-leader: healthy, nomad/tolerance: warning } }
  two leaders for two minutes:
    parameters: *usual
    steps:
      - { at: 1m, add: { 'nomad_nomad_autopilot_healthy{job="nomad-server",instance="s2:4646",host="s2"}': 1 }, expect: { nomad/one-leader: healthy } }
      - { at: 2m59s, expect: { nomad/one-leader: healthy } }
      - { at: 3m, expect: { nomad/one-leader: critical } }
  a target does not answer:
    parameters: *usual
    set: { 'up{instance="s2:4646"}': 0 }
    expect: { nomad/up: warning, nomad/up/s2: critical }
  a single server tolerates none:
    parameters: { nomad_servers: 1 }
    remove: ['{instance=~"(s2|s3)(:.*)?"}']
    set: { nomad_nomad_autopilot_failure_tolerance: 0 }
    expect: { nomad: healthy }
  five servers of which one is lost:
    parameters: { nomad_servers: 5 }
    expect: { nomad/tolerance: healthy, nomad/up: warning }
  an evaluation is blocked:
    parameters: *usual
    set: { nomad_nomad_blocked_evals_total_blocked: 1 }
    expect: { nomad/blocked: warning }
  an evaluation stays blocked:
    parameters: *usual
    steps:
      - { at: 1m, set: { nomad_nomad_blocked_evals_total_blocked: 3 }, expect: { nomad: healthy } }
      - { at: 2m59s, expect: { nomad/blocked: healthy } }
      - { at: 3m, expect: { nomad/blocked: warning } }
  outage, no client has room, which only the leader knows:
    parameters: *usual
    set: { 'nomad_nomad_blocked_evals_total_blocked{instance="s1:4646"}': 1 }
    add:
      'nomad_nomad_blocked_evals_total_blocked{job="nomad-server",instance="s2:4646"}': 0
      'nomad_nomad_blocked_evals_total_blocked{job="nomad-server",instance="s3:4646"}': 0
    expect: { nomad: warning, nomad/blocked: warning }
  everyday event, an election after which the former leader keeps its numbers for a minute:
    parameters: *usual
    steps:
      - at: 15s
        add:
          'nomad_nomad_autopilot_healthy{job="nomad-server",instance="s2:4646"}': 1
          'nomad_nomad_autopilot_failure_tolerance{job="nomad-server",instance="s2:4646"}': 1
        expect: { cluster: healthy }
      - { at: 90s, remove: '{__name__=~"nomad_nomad_autopilot_.*",instance="s1:4646"}', expect: { cluster: healthy } }
      - { at: 5m, expect: { cluster: healthy } }
  everyday event, work waits while a new client starts:
    parameters: *usual
    steps:
      - { at: 1m, set: { nomad_nomad_blocked_evals_total_blocked: 4 }, expect: { cluster: healthy } }
      - { at: 2m30s, set: { nomad_nomad_blocked_evals_total_blocked: 0 }, expect: { cluster: healthy } }
      - { at: 5m, expect: { cluster: healthy } }
  one instance is no target any more:
    parameters: *usual
    remove: '{instance="s3:4646"}'
    expect: { nomad/up: warning }
