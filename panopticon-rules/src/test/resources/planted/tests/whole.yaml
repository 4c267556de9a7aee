panopticon-tests: 1
rules: ../shop.yaml
samples: |
  up{job="db",instance="db-a:1"} 1
  db_has_leader{instance="db-a:1"} 1
  db_free_bytes{instance="db-a:1"} 50
  db_size_bytes{instance="db-a:1"} 100
  db_latency_seconds{instance="db-a:1"} 0.01
  up{job="web",instance="web-a:2"} 1
  web_waiting_requests{instance="web-a:2",queue="orders"} 1
  web_waiting_requests{instance="web-a:2",queue="search"} 1
  up{job="db",instance="db-b:1"} 1
  db_has_leader{instance="db-b:1"} 1
  db_free_bytes{instance="db-b:1"} 50
  db_size_bytes{instance="db-b:1"} 100
  db_latency_seconds{instance="db-b:1"} 0.01
  up{job="web",instance="web-b:2"} 1
  web_waiting_requests{instance="web-b:2",queue="orders"} 1
  web_waiting_requests{instance="web-b:2",queue="search"} 1
  up{job="db",instance="db-c:1"} 1
  db_has_leader{instance="db-c:1"} 1
  db_free_bytes{instance="db-c:1"} 50
  db_size_bytes{instance="db-c:1"} 100
  db_latency_seconds{instance="db-c:1"} 0.01
  up{job="web",instance="web-c:2"} 1
  web_waiting_requests{instance="web-c:2",queue="orders"} 1
  web_waiting_requests{instance="web-c:2",queue="search"} 1
tests:
  all is well: { expect: { cluster: healthy } }
  the database is down:
    set: { 'up{job="db"}': 0 }
    expect: { database: critical, frontend: critical, frontend/up: healthy }
  the frontend is down:
    set: { 'up{job="web"}': 0 }
    expect: { database/up: healthy, frontend/up: critical }
  one server has lost the leader:
    set: { 'db_has_leader{instance="db-a:1"}': 0 }
    expect: { database: healthy }
  two servers have lost the leader:
    set: { 'db_has_leader{instance=~"db-[ab]:1"}': 0 }
    expect: { database: critical }
  the disks are nearly full:
    set: { db_free_bytes: 19 }
    expect: { database/space: critical }
  the disks have just enough space:
    set: { db_free_bytes: 20 }
    expect: { database/space: healthy }
  the database is slow:
    set: { db_latency_seconds: 0.5 }
    expect: { database/latency: critical }
  the database is nearly slow:
    set: { db_latency_seconds: 0.49 }
    expect: { database/latency: healthy }
  requests wait in both queues:
    set: { web_waiting_requests: 50 }
    expect: { frontend/requests: critical }
  some requests wait:
    set: { 'web_waiting_requests{queue="orders"}': 98 }
    expect: { frontend/requests: healthy }
  a server is no target any more:
    remove: '{instance="db-c:1"}'
    expect: { cluster: warning }
