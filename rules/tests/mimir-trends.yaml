# Trends of Mimir, three instances that do everything.
panopticon-tests: 1
rules: ../mimir-trends.yaml
samples: |
  up{job="another",instance="m1:1"} 0
  up{job="mimir/all",instance="m1:8080"} 1
  up{job="mimir/all",instance="m2:8080"} 1
  up{job="mimir/all",instance="m3:8080"} 1
traffic: { mimir-trends: 300 a second }
answer:
  mimir-trends/refused/limited: |
    limited{instance="m1:8080"} 0
    limited{instance="m2:8080"} 0
    limited{instance="m3:8080"} 0
  mimir-trends/refused/received: |
    received{instance="m1:8080"} 990
    received{instance="m2:8080"} 990
    received{instance="m3:8080"} 990
  mimir-trends/refused/rejected: |
    rejected{instance="m1:8080"} 0
    rejected{instance="m2:8080"} 0
    rejected{instance="m3:8080"} 0
  mimir-trends/refused/ingested: |
    ingested{instance="m1:8080"} 2970
    ingested{instance="m2:8080"} 2970
    ingested{instance="m3:8080"} 2970
  mimir-trends/waiting/frontend: |
    frontend{instance="m1:8080"} 0
    frontend{instance="m2:8080"} 0
    frontend{instance="m3:8080"} 0
  mimir-trends/waiting/scheduler: |
    scheduler{instance="m1:8080"} 0
    scheduler{instance="m2:8080"} 0
    scheduler{instance="m3:8080"} 0
tests:
  all is well:
    parameters: &usual { mimir_job: mimir/all, mimir_instances: 3 }
    expect: { cluster: healthy }
  everyday event, nothing is asked:
    parameters: *usual
    traffic: { mimir-trends: none }
    remove: [limited, received, rejected, ingested, frontend, scheduler]
    expect: { cluster: healthy, mimir-trends/requests/m1: idle }
  an instance is down:
    parameters: *usual
    set: { 'up{instance="m2:8080"}': 0 }
    expect: { mimir-trends/requests/m2: silent, mimir-trends/refused/m2: silent, mimir-trends/waiting/m2: silent, mimir-trends/requests: warning }
  1 % fail:
    parameters: *usual
    traffic: { mimir-trends: 1 % fail }
    expect: { cluster: healthy }
  1.5 % fail:
    parameters: *usual
    traffic: { mimir-trends: 1.5 % fail }
    expect: { mimir-trends/requests: warning, mimir-trends/routes: warning }
  10 % fail:
    parameters: *usual
    traffic: { mimir-trends: 10 % fail }
    expect: { mimir-trends/requests: warning, mimir-trends/routes: warning, mimir-trends/all-requests: healthy }
  12 % fail:
    parameters: *usual
    traffic: { mimir-trends: 12 % fail }
    expect: { mimir-trends/requests: critical, mimir-trends/routes: critical, mimir-trends/all-requests: critical }
  one instance fails some requests, and the others outweigh it:
    parameters: *usual
    traffic: { mimir-trends/requests/m1: 20 % fail }
    expect: { mimir-trends/requests: warning, mimir-trends/requests/m1: critical, mimir-trends/all-requests: healthy }
  everyday event, one of few requests fails:
    parameters: *usual
    traffic: { mimir-trends: '20 an hour, 10 % fail' }
    expect: { cluster: healthy }
  few requests, and all fail:
    parameters: *usual
    traffic: { mimir-trends: '20 an hour, all fail' }
    expect: { mimir-trends/all-requests: critical }
  outage, each query fails, beside many writes that succeed:
    parameters: *usual
    traffic: { 'mimir-trends{route="query_range"}': '2 a second, all fail' }
    expect: { mimir-trends/routes/query_range: critical, mimir-trends/routes: critical, mimir-trends/requests: healthy }
  outage, the object store and the ingesters are gone:
    parameters: *usual
    steps:
      - { at: 1m, traffic: { mimir-trends: all fail }, set: { scheduler: 1 } }
      - { at: 2m14s, expect: { mimir-trends/all-requests: healthy } }
      - { at: 2m15s, expect: { mimir-trends/all-requests: critical } }
      - { at: 3m14s, expect: { mimir-trends/requests: healthy, mimir-trends/routes: healthy } }
      - { at: 3m15s, expect: { mimir-trends/requests: critical, mimir-trends/routes: critical } }
      - { at: 5m59s, expect: { mimir-trends/waiting: healthy } }
      - { at: 6m, expect: { mimir-trends/waiting: critical } }
  outage, requests fail, and the clients give up:
    parameters: *usual
    steps:
      - { at: 1m, traffic: { mimir-trends/all-requests: all fail } }
      - { at: 5m, traffic: { mimir-trends/all-requests: none } }
      - { at: 20m, expect: { mimir-trends/all-requests: critical } }
      - { at: 21m, traffic: { mimir-trends/all-requests: 100 a second } }
      - { at: 23m, expect: { mimir-trends/all-requests: healthy } }
  the job has no targets:
    parameters: *usual
    answer: { mimir-trends/traffic/targets: '# no sample' }
    expect: { mimir-trends/traffic: unknown }
  outage, Prometheus no longer reaches Mimir:
    parameters: *usual
    steps:
      - { at: 1m, traffic: { mimir-trends: none } }
      - { at: 5m, expect: { cluster: healthy } }
      - { at: 8m, expect: { mimir-trends/traffic: warning } }
      - { at: 2d, expect: { mimir-trends/traffic: warning } }
  everyday event, a restart fails requests for ten seconds:
    parameters: *usual
    steps:
      - { at: 1m, traffic: { mimir-trends: all fail } }
      - { at: 1m10s, traffic: { mimir-trends: none fail } }
      - { at: 2m, expect: { cluster: healthy } }
      - { at: 2m15s, expect: { cluster: healthy } }
      - { at: 3m15s, expect: { cluster: healthy } }
  outage, queries wait in the frontends:
    parameters: *usual
    set: { frontend: 1 }
    expect: { mimir-trends/waiting: critical }
    service: { mimir-trends: failing }
  queries wait in one scheduler:
    parameters: *usual
    set: { 'scheduler{instance="m1:8080"}': 1 }
    expect: { mimir-trends/waiting: warning }
  everyday event, a large dashboard fills the queue for two minutes:
    parameters: *usual
    steps:
      - { at: 1m, set: { scheduler: 80 } }
      - { at: 2m45s, expect: { cluster: healthy } }
      - { at: 3m, set: { scheduler: 0 }, expect: { cluster: healthy } }
  outage, the rate limit refuses all samples:
    parameters: *usual
    steps:
      - { at: 1m, set: { limited: 990, received: 0, ingested: 0 } }
      - { at: 15m59s, expect: { mimir-trends/refused: healthy } }
      - { at: 16m, expect: { mimir-trends/refused: critical } }
  the rate limit refuses one percent:
    parameters: *usual
    set: { limited: 10 }
    expect: { mimir-trends/refused: healthy }
  the rate limit refuses more than one percent:
    parameters: *usual
    set: { limited: 10.1 }
    expect: { mimir-trends/refused: warning }
  the series limit refuses half of the samples:
    parameters: *usual
    set: { rejected: 2970 }
    expect: { mimir-trends/refused: warning }
  outage, the series limit refuses most samples:
    parameters: *usual
    set: { rejected: 2980 }
    expect: { mimir-trends/refused: critical }
    service: { mimir-trends: failing }
  one of three instances refuses most samples:
    parameters: *usual
    set: { 'rejected{instance="m1:8080"}': 2980 }
    expect: { mimir-trends/refused: warning }
  write-latency, answers at the limit:
    parameters: *usual
    traffic: { mimir-trends/write-latency: '10 a second, 1 s each' }
    expect: { mimir-trends/write-latency: healthy }
  write-latency, slower answers:
    parameters: *usual
    traffic: { mimir-trends/write-latency: '10 a second, 1200 ms each' }
    expect: { mimir-trends/write-latency: warning }
    service: { mimir-trends: degraded }
  write-latency, slow answers take effect:
    parameters: *usual
    steps:
      - { at: 1m, traffic: { mimir-trends/write-latency: 10 s each } }
      - { at: 3m14s, expect: { mimir-trends/write-latency: healthy } }
      - { at: 3m15s, expect: { mimir-trends/write-latency: warning } }
  read-latency, answers at the limit:
    parameters: *usual
    traffic: { mimir-trends/read-latency: '10 a second, 10 s each' }
    expect: { mimir-trends/read-latency: healthy }
  read-latency, slower answers:
    parameters: *usual
    traffic: { mimir-trends/read-latency: '10 a second, 12 s each' }
    expect: { mimir-trends/read-latency: warning }
    service: { mimir-trends: degraded }
  read-latency, slow answers take effect:
    parameters: *usual
    steps:
      - { at: 1m, traffic: { mimir-trends/read-latency: 100 s each } }
      - { at: 3m14s, expect: { mimir-trends/read-latency: healthy } }
      - { at: 3m15s, expect: { mimir-trends/read-latency: warning } }
