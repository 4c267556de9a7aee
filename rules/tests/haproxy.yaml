# Two instances of HAProxy. The backend `app` has three servers, one of them in maintenance; `redirects` has none.
panopticon-tests: 1
rules: ../haproxy.yaml
samples: |
  haproxy_process_build_info{job="haproxy",instance="lb1:8405",version="2.6.12"} 1
  up{job="haproxy",instance="lb1:8405"} 1
  haproxy_process_current_connections{job="haproxy",instance="lb1:8405"} 2
  haproxy_process_max_connections{job="haproxy",instance="lb1:8405"} 1000
  haproxy_backend_status{job="haproxy",instance="lb1:8405",proxy="app",state="DOWN"} 0
  haproxy_backend_status{job="haproxy",instance="lb1:8405",proxy="app",state="UP"} 1
  haproxy_backend_current_queue{job="haproxy",instance="lb1:8405",proxy="app"} 0
  haproxy_backend_status{job="haproxy",instance="lb1:8405",proxy="redirects",state="DOWN"} 0
  haproxy_backend_status{job="haproxy",instance="lb1:8405",proxy="redirects",state="UP"} 1
  haproxy_backend_current_queue{job="haproxy",instance="lb1:8405",proxy="redirects"} 0
  haproxy_server_status{job="haproxy",instance="lb1:8405",proxy="app",server="b1",state="DOWN"} 0
  haproxy_server_status{job="haproxy",instance="lb1:8405",proxy="app",server="b1",state="UP"} 1
  haproxy_server_status{job="haproxy",instance="lb1:8405",proxy="app",server="b1",state="MAINT"} 0
  haproxy_server_status{job="haproxy",instance="lb1:8405",proxy="app",server="b2",state="DOWN"} 0
  haproxy_server_status{job="haproxy",instance="lb1:8405",proxy="app",server="b2",state="UP"} 1
  haproxy_server_status{job="haproxy",instance="lb1:8405",proxy="app",server="b2",state="MAINT"} 0
  haproxy_server_status{job="haproxy",instance="lb1:8405",proxy="app",server="b3",state="DOWN"} 0
  haproxy_server_status{job="haproxy",instance="lb1:8405",proxy="app",server="b3",state="UP"} 0
  haproxy_server_status{job="haproxy",instance="lb1:8405",proxy="app",server="b3",state="MAINT"} 1
  haproxy_frontend_current_sessions{job="haproxy",instance="lb1:8405",proxy="www"} 3
  haproxy_frontend_limit_sessions{job="haproxy",instance="lb1:8405",proxy="www"} 100
  up{job="haproxy",instance="lb2:8405"} 1
  haproxy_process_current_connections{job="haproxy",instance="lb2:8405"} 2
  haproxy_process_max_connections{job="haproxy",instance="lb2:8405"} 1000
  haproxy_backend_status{job="haproxy",instance="lb2:8405",proxy="app",state="DOWN"} 0
  haproxy_backend_status{job="haproxy",instance="lb2:8405",proxy="app",state="UP"} 1
  haproxy_backend_current_queue{job="haproxy",instance="lb2:8405",proxy="app"} 0
  haproxy_backend_status{job="haproxy",instance="lb2:8405",proxy="redirects",state="DOWN"} 0
  haproxy_backend_status{job="haproxy",instance="lb2:8405",proxy="redirects",state="UP"} 1
  haproxy_backend_current_queue{job="haproxy",instance="lb2:8405",proxy="redirects"} 0
  haproxy_server_status{job="haproxy",instance="lb2:8405",proxy="app",server="b1",state="DOWN"} 0
  haproxy_server_status{job="haproxy",instance="lb2:8405",proxy="app",server="b1",state="UP"} 1
  haproxy_server_status{job="haproxy",instance="lb2:8405",proxy="app",server="b1",state="MAINT"} 0
  haproxy_server_status{job="haproxy",instance="lb2:8405",proxy="app",server="b2",state="DOWN"} 0
  haproxy_server_status{job="haproxy",instance="lb2:8405",proxy="app",server="b2",state="UP"} 1
  haproxy_server_status{job="haproxy",instance="lb2:8405",proxy="app",server="b2",state="MAINT"} 0
  haproxy_server_status{job="haproxy",instance="lb2:8405",proxy="app",server="b3",state="DOWN"} 0
  haproxy_server_status{job="haproxy",instance="lb2:8405",proxy="app",server="b3",state="UP"} 0
  haproxy_server_status{job="haproxy",instance="lb2:8405",proxy="app",server="b3",state="MAINT"} 1
  haproxy_frontend_current_sessions{job="haproxy",instance="lb2:8405",proxy="www"} 3
  haproxy_frontend_limit_sessions{job="haproxy",instance="lb2:8405",proxy="www"} 100
tests:
  both instances work, and a server is in maintenance:
    parameters: &p { haproxy_servers: 2 }
    expect: { cluster: healthy }
    root-causes: []
  outage, all servers of a backend are dead:
    parameters: *p
    set:
      'haproxy_backend_status{proxy="app",state="UP"}': 0
      'haproxy_backend_status{proxy="app",state="DOWN"}': 1
      'haproxy_server_status{server=~"b[12]",state="DOWN"}': 1
    expect: { haproxy: critical, haproxy/backends: critical, haproxy/backends/app: critical, haproxy/servers: warning }
    service: { haproxy: failing }
  outage, one instance is cut off from the servers:
    parameters: *p
    set:
      'haproxy_backend_status{instance="lb2:8405",proxy="app",state="UP"}': 0
      'haproxy_backend_status{instance="lb2:8405",proxy="app",state="DOWN"}': 1
    expect: { haproxy: warning, haproxy/backends: warning }
  one server is dead:
    parameters: *p
    set: { 'haproxy_server_status{server="b1",state="DOWN"}': 1 }
    expect: { haproxy: warning, haproxy/servers: warning, haproxy/backends: healthy }
    service: { haproxy: degraded }
  everyday event, the servers restart one after the other:
    parameters: *p
    steps:
      - { at: 15s, set: { 'haproxy_server_status{server="b1",state="DOWN"}': 1 }, expect: { cluster: healthy } }
      - { at: 1m, set: { 'haproxy_server_status{server="b1",state="DOWN"}': 0, 'haproxy_server_status{server="b2",state="DOWN"}': 1 }, expect: { cluster: healthy } }
      - { at: 2m, set: { 'haproxy_server_status{server="b2",state="DOWN"}': 0 }, expect: { cluster: healthy } }
  everyday event, a reload, during which a scrape fails:
    parameters: *p
    steps:
      - { at: 15s, set: { 'up{instance="lb1:8405"}': 0 }, expect: { cluster: healthy } }
      - { at: 30s, set: { up: 1 }, expect: { cluster: healthy } }
  one instance is gone:
    parameters: *p
    remove: '{instance="lb1:8405"}'
    expect: { haproxy: warning, haproxy/up: warning, haproxy/backends: healthy }
  outage, both instances are gone:
    parameters: *p
    without: [lb1, lb2]
    expect: { haproxy: critical, haproxy/up: critical }
  outage, a frontend is full, and new clients hang:
    parameters: *p
    set: { 'haproxy_frontend_current_sessions{instance="lb1:8405"}': 100 }
    expect: { haproxy: critical, haproxy/connections: critical, haproxy/process: healthy }
  a frontend is nearly full:
    parameters: *p
    set: { 'haproxy_frontend_current_sessions{instance="lb1:8405"}': 81 }
    expect: { haproxy/connections: warning }
  a frontend has one connection left:
    parameters: *p
    set: { 'haproxy_frontend_current_sessions{instance="lb1:8405"}': 99 }
    expect: { haproxy/connections: warning }
  80 % of the connections are in use:
    parameters: *p
    set: { haproxy_frontend_current_sessions: 80, haproxy_process_current_connections: 800 }
    expect: { cluster: healthy }
  an instance is full:
    parameters: *p
    set: { 'haproxy_process_current_connections{instance="lb1:8405"}': 1000 }
    expect: { haproxy/process: critical, haproxy/connections: healthy }
  an instance is nearly full:
    parameters: *p
    set: { 'haproxy_process_current_connections{instance="lb1:8405"}': 801 }
    expect: { haproxy/process: warning }
  an instance has one connection left:
    parameters: *p
    set: { 'haproxy_process_current_connections{instance="lb1:8405"}': 999 }
    expect: { haproxy/process: warning }
  requests wait for a server:
    parameters: *p
    set: { 'haproxy_backend_current_queue{proxy="app"}': 1 }
    expect: { haproxy/queues: warning }
    service: { haproxy: degraded }
  numbers that are none:
    parameters: *p
    set: { haproxy_server_status: NaN, haproxy_backend_status: NaN, haproxy_backend_current_queue: NaN, haproxy_frontend_limit_sessions: NaN, haproxy_process_max_connections: NaN }
    expect: { haproxy/servers: unknown, haproxy/backends: unknown, haproxy/queues: unknown, haproxy/connections: unknown, haproxy/process: unknown }
  trouble that stays:
    parameters: *p
    steps:
      - at: 1m
        set:
          up: 0
          'haproxy_backend_status{state="UP"}': 0
          'haproxy_backend_status{state="DOWN"}': 1
          'haproxy_server_status{state="DOWN"}': 1
          haproxy_backend_current_queue: 5
          haproxy_frontend_current_sessions: 100
          haproxy_process_current_connections: 1000
        expect: { cluster: healthy }
      - { at: 1m59s, expect: { cluster: healthy } }
      - { at: 2m, expect: { haproxy/up: critical, haproxy/backends: critical, haproxy/connections: critical, haproxy/process: critical, haproxy/servers: healthy } }
      - { at: 2m59s, expect: { haproxy/servers: healthy, haproxy/queues: healthy } }
      - { at: 3m, expect: { haproxy/servers: warning, haproxy/queues: warning } }
  outage, the last server of a backend is put into maintenance:
    parameters: { haproxy_servers: 1 }
    samples: &standby |
      up{job="haproxy",instance="lb1:8405"} 1
      haproxy_process_current_connections{job="haproxy",instance="lb1:8405"} 1
      haproxy_process_max_connections{job="haproxy",instance="lb1:8405"} 100
      haproxy_frontend_current_sessions{job="haproxy",instance="lb1:8405",proxy="www"} 0
      haproxy_frontend_limit_sessions{job="haproxy",instance="lb1:8405",proxy="www"} 100
      haproxy_backend_current_queue{job="haproxy",instance="lb1:8405",proxy="blue"} 0
      haproxy_backend_status{job="haproxy",instance="lb1:8405",proxy="blue",state="DOWN"} 0
      haproxy_backend_status{job="haproxy",instance="lb1:8405",proxy="blue",state="UP"} 1
      haproxy_backend_status{job="haproxy",instance="lb1:8405",proxy="green",state="DOWN"} 1
      haproxy_backend_status{job="haproxy",instance="lb1:8405",proxy="green",state="UP"} 0
      haproxy_server_status{job="haproxy",instance="lb1:8405",proxy="green",server="g1",state="DOWN"} 0
      haproxy_server_status{job="haproxy",instance="lb1:8405",proxy="green",server="g1",state="MAINT"} 1
    expect: { haproxy: critical, haproxy/backends/green: critical }
  everyday event, a standby backend is switched off and named as idle:
    parameters: { haproxy_servers: 1, haproxy_idle_backends: [green] }
    samples: *standby
    expect: { cluster: healthy }
  the server of an idle backend is stopped:
    parameters: { haproxy_servers: 1, haproxy_idle_backends: [green] }
    samples: |
      haproxy_server_status{job="haproxy",instance="lb1:8405",proxy="green",server="g1",state="DOWN"} 1
    expect: { haproxy/servers: healthy }
  everyday event, the health check of a database backend passes only on the primary:
    parameters: { haproxy_servers: 1, haproxy_selective_backends: [primary] }
    samples: &primary |
      up{job="haproxy",instance="lb1:8405"} 1
      haproxy_process_current_connections{job="haproxy",instance="lb1:8405"} 9
      haproxy_process_max_connections{job="haproxy",instance="lb1:8405"} 100
      haproxy_frontend_current_sessions{job="haproxy",instance="lb1:8405",proxy="primary"} 8
      haproxy_frontend_limit_sessions{job="haproxy",instance="lb1:8405",proxy="primary"} 100
      haproxy_backend_current_queue{job="haproxy",instance="lb1:8405",proxy="primary"} 0
      haproxy_backend_status{job="haproxy",instance="lb1:8405",proxy="primary",state="DOWN"} 0
      haproxy_backend_status{job="haproxy",instance="lb1:8405",proxy="primary",state="UP"} 1
      haproxy_server_status{job="haproxy",instance="lb1:8405",proxy="primary",server="db1",state="DOWN"} 0
      haproxy_server_status{job="haproxy",instance="lb1:8405",proxy="primary",server="db2",state="DOWN"} 1
    expect: { cluster: healthy }
  outage, a database backend has no primary:
    parameters: { haproxy_servers: 1, haproxy_selective_backends: [primary] }
    samples: *primary
    set: { 'haproxy_backend_status{state="DOWN"}': 1, 'haproxy_backend_status{state="UP"}': 0 }
    expect: { haproxy: critical }
  no series is left:
    parameters: *p
    remove: '{__name__=~".+"}'
    expect:
      haproxy/backends: unknown
      haproxy/queues: unknown
      haproxy/connections: unknown
      haproxy/process: unknown
