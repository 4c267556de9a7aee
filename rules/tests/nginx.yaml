# Two servers. Lines as the exporter gives them.
panopticon-tests: 1
rules: ../nginx.yaml
samples: |
  up{job="nginx",instance="w1:9113"} 1
  up{job="nginx",instance="w2:9113"} 1
  nginx_up{job="nginx",instance="w1:9113"} 1
  nginx_up{job="nginx",instance="w2:9113"} 1
  nginx_connections_active{job="nginx",instance="w1:9113"} 3
  nginx_connections_active{job="nginx",instance="w2:9113"} 5
tests:
  both servers work:
    parameters: &p { nginx_servers: 2, nginx_connections: 100 }
    expect: { cluster: healthy }
    root-causes: []
  outage, one of two is dead, and its exporter tells nothing else:
    parameters: *p
    set: { 'nginx_up{instance="w1:9113"}': 0 }
    remove: 'nginx_connections_active{instance="w1:9113"}'
    expect: { nginx: warning, nginx/server: warning, nginx/connections: healthy }
  outage, a broken configuration keeps nginx from starting on both servers:
    parameters: *p
    set: { nginx_up: 0 }
    remove: nginx_connections_active
    expect: { nginx: critical, nginx/server: critical }
  the only one is dead:
    parameters: { nginx_servers: 1 }
    remove: '{instance="w2:9113"}'
    set: { nginx_up: 0 }
    expect: { nginx: critical }
  outage, both machines are gone:
    parameters: *p
    without: [w1, w2]
    expect: { nginx: critical, nginx/up: critical }
  one machine is gone:
    parameters: *p
    without: w1
    expect: { nginx: warning, nginx/up: warning, nginx/server: warning }
  a target does not answer:
    parameters: *p
    set: { 'up{instance="w2:9113"}': 0 }
    expect: { nginx/up: warning }
  both targets do not answer:
    parameters: *p
    set: { up: 0 }
    expect: { nginx/up: critical }
  everyday event, nginx restarts on one server after the other:
    parameters: *p
    steps:
      - { at: 15s, set: { 'nginx_up{instance="w1:9113"}': 0 }, expect: { cluster: healthy } }
      - { at: 30s, set: { 'nginx_up{instance="w1:9113"}': 1, 'nginx_up{instance="w2:9113"}': 0 }, expect: { cluster: healthy } }
      - { at: 45s, set: { nginx_up: 1 }, expect: { cluster: healthy } }
  both servers are away for a minute:
    parameters: *p
    steps:
      - { at: 2m, set: { nginx_up: 0 }, expect: { cluster: healthy } }
      - { at: 2m59s, expect: { cluster: healthy } }
      - { at: 3m, expect: { nginx: critical } }
  80 % of the connections are in use:
    parameters: *p
    set: { 'nginx_connections_active{instance="w1:9113"}': 80 }
    expect: { nginx/connections: healthy }
  more than 80 % are in use for two minutes:
    parameters: *p
    steps:
      - { at: 1m, set: { 'nginx_connections_active{instance="w1:9113"}': 81 }, expect: { cluster: healthy } }
      - { at: 2m59s, expect: { cluster: healthy } }
      - { at: 3m, expect: { nginx/connections: warning } }
  everyday event, a busy server whose limit is unknown:
    parameters: { nginx_servers: 2 }
    set: { nginx_connections_active: 20000 }
    expect: { cluster: healthy }
  everyday event, browsers keep idle connections open:
    parameters: *p
    set: { 'nginx_connections_active{instance="w1:9113"}': 92 }
    add: { 'nginx_connections_waiting{job="nginx",instance="w1:9113"}': 85 }
    expect: { cluster: healthy }
  both servers are nearly full:
    parameters: *p
    set: { nginx_connections_active: 90 }
    expect: { nginx: warning }
  scrapes must succeed for 30 seconds to end an outage:
    parameters: *p
    steps:
      - { at: 0s, set: { up: 0 }, expect: { nginx/up: critical } }
      - { at: 5m, set: { up: 1 } }
      - { at: 5m29s, expect: { nginx/up: critical } }
      - { at: 5m30s, expect: { nginx/up: healthy } }
  one instance is no target any more:
    parameters: *p
    remove: '{instance="w2:9113"}'
    expect: { nginx/up: warning, nginx/server: warning, nginx/connections: warning }
