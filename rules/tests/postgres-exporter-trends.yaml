# Three servers, the first with two databases.
panopticon-tests: 1
rules: ../postgres-exporter-trends.yaml
samples: |
  up{job="postgres",instance="p1:9187"} 1
answer:
  postgres-exporter-trends/archiving: attempts{instance="p1:9187"} 0
  postgres-exporter-trends/statements/running: |
    running{instance="p1:9187",datname="shop"} 2
    running{instance="p1:9187",datname="users"} 1
    running{instance="p2:9187",datname="users"} 0
    running{instance="p3:9187",datname="users"} 0
  postgres-exporter-trends/statements/finished: |
    finished{instance="p1:9187",datname="shop"} 40
    finished{instance="p1:9187",datname="users"} 900
    finished{instance="p2:9187",datname="users"} 1
    finished{instance="p3:9187",datname="users"} 1
tests:
  everyday event, many statements run and as many finish in a second:
    set: { 'running{datname="shop"}': 40 }
    expect: { cluster: healthy }
  everyday event, a few reports run on an idle server:
    set: { running: 9, finished: 0 }
    expect: { cluster: healthy }
  everyday event, a new database has no rate yet:
    set: { running: 20 }
    remove: [finished]
    expect: { cluster: healthy }
  outage, a locked table holds up a pool while another database is busy:
    steps:
      - { at: 0m, expect: { cluster: healthy } }
      - { at: 1m, set: { 'running{datname="shop"}': 10, 'finished{datname="shop"}': 0 } }
      - { at: 1m59s, expect: { cluster: healthy } }
      - { at: 2m, expect: { postgres-exporter-trends/statements: critical } }
  outage, statements become slow without an index:
    set: { 'running{datname="shop"}': 41 }
    expect: { postgres-exporter-trends/statements: critical }
  outage, the disk of a replica stalls:
    set: { 'running{instance="p2:9187"}': 30 }
    expect: { postgres-exporter-trends/statements/p2: critical, postgres-exporter-trends/statements/p1: healthy }
  no exporter answers:
    remove: [running, finished]
    expect: { postgres-exporter-trends/statements: unknown }
  the archiver fails for five minutes:
    steps:
      - { at: 1m, set: { attempts: 1 } }
      - { at: 5m59s, expect: { cluster: healthy } }
      - { at: 6m, expect: { postgres-exporter-trends/archiving: warning } }
  the failures of the archiver are no number:
    set: { attempts: NaN }
    expect: { postgres-exporter-trends/archiving: unknown }
