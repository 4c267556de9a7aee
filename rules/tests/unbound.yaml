# Two resolvers.
panopticon-tests: 1
rules: ../unbound.yaml
samples: |
  up{job="unbound",instance="ns1:9167"} 1
  up{job="unbound",instance="ns2:9167"} 1
  unbound_up{job="unbound",instance="ns1:9167"} 1
  unbound_up{job="unbound",instance="ns2:9167"} 1
tests:
  both servers work:
    parameters: &p { unbound_servers: 2 }
    expect: { cluster: healthy }
    root-causes: []
  outage, one of two is stopped:
    parameters: *p
    set: { 'unbound_up{instance="ns2:9167"}': 0 }
    expect: { unbound: warning, unbound/server: warning }
  outage, a broken configuration keeps both from starting:
    parameters: *p
    steps:
      - { at: 1m, set: { unbound_up: 0 } }
      - { at: 1m59s, expect: { cluster: healthy } }
      - { at: 2m, expect: { unbound/server: critical } }
  outage, one machine is gone:
    parameters: *p
    without: ns1
    expect: { unbound: warning, unbound/up: warning }
  a third server is not scraped:
    parameters: { unbound_servers: 3 }
    expect: { unbound/up: warning }
  both machines are gone:
    parameters: *p
    without: [ns1, ns2]
    expect: { unbound: critical, unbound/up: critical }
  everyday event, both restart:
    parameters: *p
    steps:
      - { at: 15s, set: { unbound_up: 0 }, expect: { cluster: healthy } }
      - { at: 30s, set: { unbound_up: 1 }, expect: { cluster: healthy } }
      - { at: 2m, expect: { cluster: healthy } }
  everyday event, an exporter restarts:
    parameters: *p
    steps:
      - { at: 15s, set: { 'up{instance="ns1:9167"}': 0 }, expect: { cluster: healthy } }
      - { at: 30s, set: { up: 1 }, expect: { cluster: healthy } }
  everyday event, a third server is added:
    parameters: { unbound_servers: 3 }
    add: { 'up{job="unbound",instance="ns3:9167"}': 1, 'unbound_up{job="unbound",instance="ns3:9167"}': 1 }
    expect: { cluster: healthy }
  no exporter answers:
    parameters: *p
    set: { up: 0 }
    remove: unbound_up
    expect: { unbound/up: critical }
