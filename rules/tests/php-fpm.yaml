# Two servers with one pool each.
panopticon-tests: 1
rules: ../php-fpm.yaml
samples: |
  up{job="php-fpm",instance="w1:9253"} 1
  up{job="php-fpm",instance="w2:9253"} 1
  phpfpm_up{job="php-fpm",instance="w1:9253",pool="www",scrape_uri="tcp://127.0.0.1:9000/status"} 1
  phpfpm_up{job="php-fpm",instance="w2:9253",pool="www",scrape_uri="tcp://127.0.0.1:9000/status"} 1
  phpfpm_listen_queue{job="php-fpm",instance="w1:9253",pool="www",scrape_uri="tcp://127.0.0.1:9000/status"} 0
  phpfpm_listen_queue{job="php-fpm",instance="w2:9253",pool="www",scrape_uri="tcp://127.0.0.1:9000/status"} 0
  phpfpm_total_processes{job="php-fpm",instance="w1:9253",pool="www",scrape_uri="tcp://127.0.0.1:9000/status"} 5
  phpfpm_total_processes{job="php-fpm",instance="w2:9253",pool="www",scrape_uri="tcp://127.0.0.1:9000/status"} 5
  phpfpm_idle_processes{job="php-fpm",instance="w1:9253",pool="www",scrape_uri="tcp://127.0.0.1:9000/status"} 4
  phpfpm_idle_processes{job="php-fpm",instance="w2:9253",pool="www",scrape_uri="tcp://127.0.0.1:9000/status"} 4
tests:
  both servers work:
    parameters: &p { phpfpm_servers: 2 }
    expect: { cluster: healthy }
    root-causes: []
  outage, one of two is dead:
    parameters: *p
    set: { 'phpfpm_up{instance="w1:9253"}': 0 }
    expect: { php-fpm: warning, php-fpm/server: warning }
  outage, a broken configuration keeps both from starting:
    parameters: *p
    steps:
      - { at: 1m, set: { phpfpm_up: 0 }, expect: { cluster: healthy } }
      - { at: 1m59s, expect: { cluster: healthy } }
      - { at: 2m, expect: { php-fpm/server: critical } }
      - { at: 3m, set: { phpfpm_up: 1 }, expect: { php-fpm: critical } }
      - { at: 3m44s, expect: { php-fpm: critical } }
      - { at: 3m45s, expect: { cluster: healthy } }
  outage, no worker is free, so the scrapes time out:
    parameters: *p
    set: { up: 0 }
    expect: { php-fpm/up: critical }
  one target does not answer:
    parameters: *p
    set: { 'up{instance="w1:9253"}': 0 }
    expect: { php-fpm/up: warning }
  one machine is gone:
    parameters: *p
    without: w1
    expect: { php-fpm: warning }
  both machines are gone:
    parameters: *p
    without: [w1, w2]
    expect: { php-fpm: critical }
  everyday event, both restart:
    parameters: *p
    steps:
      - { at: 15s, set: { phpfpm_up: 0 }, expect: { cluster: healthy } }
      - { at: 30s, set: { phpfpm_up: 1 }, expect: { cluster: healthy } }
      - { at: 2m, expect: { cluster: healthy } }
  outage, a pool that runs on only one server is dead:
    parameters: *p
    add: { 'phpfpm_up{job="php-fpm",instance="w1:9253",pool="admin",scrape_uri="tcp://127.0.0.1:9001/status"}': 0 }
    expect: { php-fpm/server: warning, php-fpm/pools: critical }
  a pool has not answered since its exporter started:
    parameters: *p
    add: { 'phpfpm_up{job="php-fpm",instance="w1:9253",scrape_uri="tcp://127.0.0.1:9001/status"}': 0 }
    expect: { php-fpm/server: warning, php-fpm/pools: healthy }
  everyday event, an idle pool keeps only the worker for its status page:
    parameters: *p
    set: { phpfpm_total_processes: 1, phpfpm_idle_processes: 0 }
    expect: { cluster: healthy }
  everyday event, requests wait during a short peak:
    parameters: *p
    steps:
      - { at: 1m, set: { phpfpm_listen_queue: 20 }, expect: { cluster: healthy } }
      - { at: 2m, set: { phpfpm_listen_queue: 0 }, expect: { cluster: healthy } }
      - { at: 4m, expect: { cluster: healthy } }
  requests wait for two minutes:
    parameters: *p
    steps:
      - { at: 1m, set: { phpfpm_listen_queue: 1 }, expect: { cluster: healthy } }
      - { at: 2m59s, expect: { cluster: healthy } }
      - { at: 3m, expect: { php-fpm/queue: warning } }
  one request waits for each worker:
    parameters: *p
    set: { phpfpm_listen_queue: 5 }
    expect: { php-fpm/queue: warning }
  one server is full:
    parameters: *p
    set: { 'phpfpm_listen_queue{instance="w1:9253"}': 50 }
    expect: { php-fpm/queue: warning }
  outage, all workers wait for a database:
    parameters: *p
    set: { phpfpm_listen_queue: 6 }
    expect: { php-fpm/queue: critical }
  a pool on a Unix socket has no idle worker:
    parameters: *p
    set: { phpfpm_total_processes: 2, phpfpm_idle_processes: 0 }
    expect: { php-fpm/queue: warning }
  one worker is idle:
    parameters: *p
    set: { phpfpm_idle_processes: 1 }
    expect: { cluster: healthy }
  everyday event, a pool on demand has been larger:
    parameters: *p
    set: { 'phpfpm_total_processes{instance="w1:9253"}': 8, 'phpfpm_idle_processes{instance="w1:9253"}': 0 }
    add:
      'phpfpm_max_active_processes{job="php-fpm",instance="w1:9253",pool="www",scrape_uri="tcp://127.0.0.1:9000/status"}': 9
    expect: { php-fpm/queue: healthy }
  a small pool is at its peak:
    parameters: *p
    set: { 'phpfpm_total_processes{instance="w1:9253"}': 4, 'phpfpm_idle_processes{instance="w1:9253"}': 0 }
    add:
      'phpfpm_max_active_processes{job="php-fpm",instance="w1:9253",pool="www",scrape_uri="tcp://127.0.0.1:9000/status"}': 4
    expect: { php-fpm/queue: warning }
  a pool does not report its idle workers:
    parameters: *p
    remove: 'phpfpm_idle_processes{instance="w1:9253"}'
    expect: { php-fpm/queue/w1: silent }
  outage, two working pools do not outvote one that answers nowhere:
    parameters: { phpfpm_servers: 2 }
    add:
      'phpfpm_up{job="php-fpm",instance="w1:9253",pool="api",scrape_uri="tcp://127.0.0.1:9001/status"}': 1
      'phpfpm_up{job="php-fpm",instance="w1:9253",pool="admin",scrape_uri="tcp://127.0.0.1:9002/status"}': 0
    expect: { php-fpm/pools: critical }
  everyday event, a pool that starts workers on demand has none:
    parameters: { phpfpm_servers: 2 }
    set: { phpfpm_total_processes: 0, phpfpm_idle_processes: 0 }
    expect: { php-fpm/queue: healthy }
  an empty queue is not healthy without the number of workers:
    parameters: { phpfpm_servers: 2 }
    remove: 'phpfpm_total_processes{instance="w1:9253"}'
    expect: { php-fpm/queue: warning, php-fpm/queue/w1: silent }
  one instance is no target any more:
    parameters: *p
    remove: '{instance="w2:9253"}'
    expect: { php-fpm/up: warning, php-fpm/server: warning, php-fpm/queue: warning }
