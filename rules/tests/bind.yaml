# Two resolvers.
panopticon-tests: 1
rules: ../bind.yaml
samples: |
  up{job="bind",instance="ns1:9119"} 1
  up{job="bind",instance="ns2:9119"} 1
  bind_up{job="bind",instance="ns1:9119"} 1
  bind_up{job="bind",instance="ns2:9119"} 1
tests:
  both servers work:
    parameters: &p { bind_servers: 2 }
    expect: { cluster: healthy }
    root-causes: []
  outage, one of two is stopped:
    parameters: *p
    set: { 'bind_up{instance="ns2:9119"}': 0 }
    expect: { bind: warning, bind/server: warning }
  outage, a broken configuration keeps both from starting:
    parameters: *p
    steps:
      - { at: 1m, set: { bind_up: 0 } }
      - { at: 1m59s, expect: { cluster: healthy } }
      - { at: 2m, expect: { bind/server: critical } }
  outage, one machine is gone:
    parameters: *p
    without: ns1
    expect: { bind: warning, bind/up: warning }
  a third server is not scraped:
    parameters: { bind_servers: 3 }
    expect: { bind/up: warning }
  both machines are gone:
    parameters: *p
    without: [ns1, ns2]
    expect: { bind: critical, bind/up: critical }
  everyday event, both restart:
    parameters: *p
    steps:
      - { at: 15s, set: { bind_up: 0 }, expect: { cluster: healthy } }
      - { at: 30s, set: { bind_up: 1 }, expect: { cluster: healthy } }
      - { at: 2m, expect: { cluster: healthy } }
  everyday event, an exporter restarts:
    parameters: *p
    steps:
      - { at: 15s, set: { 'up{instance="ns1:9119"}': 0 }, expect: { cluster: healthy } }
      - { at: 30s, set: { up: 1 }, expect: { cluster: healthy } }
  everyday event, a third server is added:
    parameters: { bind_servers: 3 }
    add: { 'up{job="bind",instance="ns3:9119"}': 1, 'bind_up{job="bind",instance="ns3:9119"}': 1 }
    expect: { cluster: healthy }
  no exporter answers:
    parameters: *p
    set: { up: 0 }
    remove: bind_up
    expect: { bind/up: critical }
