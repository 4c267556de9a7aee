# Consul, three servers; the leader is c1.
panopticon-tests: 1
rules: ../consul-servers.yaml
samples: |
  up{job="consul-server",instance="c1:8500"} 1
  up{job="consul-server",instance="c2:8500"} 1
  up{job="consul-server",instance="c3:8500"} 1
  consul_server_isLeader{job="consul-server",instance="c1:8500"} 1
  consul_server_isLeader{job="consul-server",instance="c2:8500"} 0
  consul_server_isLeader{job="consul-server",instance="c3:8500"} 0
  consul_autopilot_healthy{job="consul-server",instance="c1:8500"} 1
  consul_autopilot_healthy{job="consul-server",instance="c2:8500"} 1
  consul_autopilot_healthy{job="consul-server",instance="c3:8500"} 1
  consul_autopilot_failure_tolerance{job="consul-server",instance="c1:8500"} 1
  consul_autopilot_failure_tolerance{job="consul-server",instance="c2:8500"} 1
  consul_autopilot_failure_tolerance{job="consul-server",instance="c3:8500"} 1
tests:
  all servers work:
    parameters: &usual { consul_servers: 3 }
    expect: { cluster: healthy, consul-servers/one-leader: healthy, consul-servers/autopilot: healthy, consul-servers/tolerance: healthy }
    root-causes: []
  a server is gone:
    parameters: *usual
    without: c3
    set: { 'consul_autopilot_healthy{instance="c1:8500"}': 0, 'consul_autopilot_failure_tolerance{instance="c1:8500"}': 0 }
    expect: { consul-servers: warning, consul-servers/up: warning, consul-servers/one-leader: healthy, consul-servers/autopilot: warning, consul-servers/tolerance: warning }
  outage, two servers are gone, and the last is no leader:
    parameters: *usual
    without: [c1, c2]
    expect: { consul-servers: critical, consul-servers/up: critical, consul-servers/one-leader: critical, consul-servers/autopilot: warning, consul-servers/tolerance: warning }
  all servers are gone:
    parameters: *usual
    without: [c1, c2, c3]
    expect: { consul-servers: critical, consul-servers/one-leader: critical, consul-servers/autopilot: critical }
  the leader does not tell its metrics, which none can tell from no leader:
    parameters: *usual
    without: c1
    expect: { consul-servers: critical, consul-servers/up: warning, consul-servers/one-leader: critical, consul-servers/autopilot: warning }
  outage, two leaders:
    parameters: *usual
    set: { 'consul_server_isLeader{instance="c2:8500"}': 1 }
    expect: { consul-servers/one-leader: critical }
  everyday event, an upgrade restarts the leader, and another takes over:
    parameters: *usual
    steps:
      - { at: 15s, without: c1, expect: { cluster: healthy } }
      - at: 30s
        set: { 'consul_server_isLeader{instance="c2:8500"}': 1, 'consul_autopilot_healthy{instance="c2:8500"}': 0, 'consul_autopilot_failure_tolerance{instance="c2:8500"}': 0 }
        expect: { cluster: healthy }
      - { at: 74s, expect: { cluster: healthy } }
      - { at: 75s, expect: { consul-servers: warning } }
  outage, all servers answer, but none wins the election:
    parameters: *usual
    steps:
      - { at: 1m, set: { consul_server_isLeader: 0 }, expect: { consul-servers/one-leader: healthy } }
      - { at: 1m59s, expect: { consul-servers/one-leader: healthy } }
      - { at: 2m, expect: { consul-servers/one-leader: critical } }
  what a former leader said does not count:
    parameters: *usual
    set: { 'consul_server_isLeader{instance="c1:8500"}': 0, 'consul_server_isLeader{instance="c2:8500"}': 1, 'consul_autopilot_healthy{instance="c2:8500"}': 0, 'consul_autopilot_failure_tolerance{instance="c2:8500"}': 0 }
    expect: { consul-servers/autopilot: warning, consul-servers/autopilot/c1: warning, consul-servers/tolerance: warning, consul-servers/tolerance/c1: warning }
  a single server tolerates none:
    parameters: { consul_servers: 1 }
    remove: ['{instance=~"(c2|c3)(:.*)?"}']
    set: { 'consul_autopilot_failure_tolerance{instance="c1:8500"}': 0 }
    expect: { cluster: healthy }
  five servers of which one is lost:
    parameters: { consul_servers: 5 }
    expect: { consul-servers/tolerance: healthy, consul-servers/up: warning }
  a tolerance that is more than asked for:
    parameters: *usual
    set: { 'consul_autopilot_failure_tolerance{instance="c1:8500"}': 2 }
    expect: { consul-servers/tolerance: healthy }
  a target does not answer:
    parameters: *usual
    set: { 'up{instance="c2:8500"}': 0 }
    expect: { consul-servers/up: warning, consul-servers/up/c2: critical }
  everyday event, an election of a few seconds:
    parameters: *usual
    steps:
      - { at: 15s, set: { consul_server_isLeader: 0 }, expect: { cluster: healthy } }
      - { at: 30s, set: { 'consul_server_isLeader{instance="c3:8500"}': 1 }, expect: { cluster: healthy } }
      - { at: 3m, expect: { cluster: healthy } }
  everyday event, a new server joins before an old one leaves:
    parameters: *usual
    steps:
      - at: 1m
        add:
          'up{job="consul-server",instance="c4:8500"}': 1
          'consul_server_isLeader{job="consul-server",instance="c4:8500"}': 0
          'consul_autopilot_healthy{job="consul-server",instance="c4:8500"}': 1
          'consul_autopilot_failure_tolerance{job="consul-server",instance="c4:8500"}': 1
        expect: { cluster: healthy }
      - { at: 5m, remove: '{instance="c3:8500"}', expect: { cluster: healthy } }
      - { at: 10m, expect: { cluster: healthy } }
  one instance is no target any more:
    parameters: *usual
    remove: '{instance="c3:8500"}'
    expect: { consul-servers/up: warning }
