# Requests and storage of Loki.
panopticon-tests: 1
rules: ../loki-trends.yaml
samples: |
  up{job="loki",instance="l1:3100"} 1
traffic: { loki-trends: 100 a second }
answer:
  loki-trends/refused/itself: itself 1
  loki-trends/refused/taken: taken 10000
  loki-trends/refused/refused: refused 0
  loki-trends/storage/failed: flushes 0
  loki-trends/storage/full: full 0
tests:
  all is well:
    expect: { cluster: healthy }
  nobody tells:
    remove: [up, itself]
    answer: { loki-trends/writes/targets: '# no sample' }
    expect: { loki-trends/writes: unknown, loki-trends/reads: unknown, loki-trends/refused: unknown, loki-trends/storage: unknown }
  everyday event, a night without requests:
    traffic: { loki-trends: none }
    remove: [taken, refused, flushes, full]
    expect: { cluster: healthy, loki-trends/writes/cluster: idle }
  10 % of the requests fail, and 1 % of the lines are refused:
    traffic: { loki-trends: 10 % fail }
    set: { refused: 100 }
    expect: { cluster: healthy }
  more than 1 % of the lines are refused:
    set: { refused: 101 }
    expect: { loki-trends/refused: warning }
  half of the lines are refused:
    set: { refused: 5000 }
    expect: { loki-trends/refused: warning }
  outage, a limit refuses most lines:
    set: { refused: 5001 }
    expect: { loki-trends/refused: critical }
    service: { loki-trends: failing }
  outage, more than 10 % of the writes fail:
    traffic: { loki-trends/writes: 12 % fail }
    expect: { loki-trends/writes: critical, loki-trends/reads: healthy }
  outage, more than 10 % of the queries fail:
    traffic: { loki-trends/reads: 12 % fail }
    expect: { loki-trends/reads: critical, loki-trends/writes: healthy }
  outage, the object storage is gone:
    set: { flushes: 1 }
    expect: { loki-trends/storage: warning }
  outage, the disk of an ingester is full:
    set: { full: 1 }
    expect: { loki-trends/storage: warning }
  everyday event, one of few requests fails:
    traffic: { loki-trends: '20 an hour, 10 % fail' }
    expect: { cluster: healthy }
  few requests, and all fail:
    traffic: { loki-trends: '20 an hour, all fail' }
    expect: { loki-trends/writes: critical, loki-trends/reads: critical }
  a release that fails for a while:
    steps:
      - { at: 1m, traffic: { loki-trends: all fail }, set: { refused: 9000, flushes: 9 } }
      - { at: 2m14s, expect: { loki-trends/writes: healthy, loki-trends/reads: healthy } }
      - { at: 2m15s, expect: { loki-trends/writes: critical, loki-trends/reads: critical } }
      - { at: 15m59s, expect: { loki-trends/refused: healthy, loki-trends/storage: healthy } }
      - { at: 16m, expect: { loki-trends/refused: critical, loki-trends/storage: warning } }
  outage, requests fail, and the clients give up:
    steps:
      - { at: 1m, traffic: { loki-trends/writes: all fail } }
      - { at: 5m, traffic: { loki-trends/writes: none } }
      - { at: 20m, expect: { loki-trends/writes: critical } }
      - { at: 21m, traffic: { loki-trends/writes: 100 a second } }
      - { at: 23m, expect: { loki-trends/writes: healthy } }
  the job has no targets:
    answer: { loki-trends/traffic/targets: '# no sample' }
    expect: { loki-trends/traffic: unknown }
  outage, the agents no longer reach Loki:
    steps:
      - { at: 1m, traffic: { loki-trends: none } }
      - { at: 5m, expect: { cluster: healthy } }
      - { at: 8m, expect: { loki-trends/traffic: warning } }
      - { at: 2d, expect: { loki-trends/traffic: warning } }
  everyday event, a restart fails requests for ten seconds:
    steps:
      - { at: 1m, traffic: { loki-trends: all fail } }
      - { at: 1m10s, traffic: { loki-trends: none fail } }
      - { at: 2m, expect: { cluster: healthy } }
      - { at: 2m15s, expect: { cluster: healthy } }
      - { at: 3m15s, expect: { cluster: healthy } }
  everyday event, an agent restarts and sends old lines again:
    steps:
      - { at: 1m, set: { refused: 6000 } }
      - { at: 8m45s, expect: { cluster: healthy } }
      - { at: 9m, set: { refused: 0 }, expect: { cluster: healthy } }
  write-latency, answers at the limit:
    traffic: { loki-trends/write-latency: '10 a second, 1 s each' }
    expect: { loki-trends/write-latency: healthy }
  write-latency, slower answers:
    traffic: { loki-trends/write-latency: '10 a second, 1200 ms each' }
    expect: { loki-trends/write-latency: warning }
    service: { loki-trends: degraded }
  write-latency, slow answers take effect:
    steps:
      - { at: 1m, traffic: { loki-trends/write-latency: 10 s each } }
      - { at: 3m14s, expect: { loki-trends/write-latency: healthy } }
      - { at: 3m15s, expect: { loki-trends/write-latency: warning } }
  read-latency, answers at the limit:
    traffic: { loki-trends/read-latency: '10 a second, 30 s each' }
    expect: { loki-trends/read-latency: healthy }
  read-latency, slower answers:
    traffic: { loki-trends/read-latency: '10 a second, 35 s each' }
    expect: { loki-trends/read-latency: warning }
    service: { loki-trends: degraded }
  read-latency, slow answers take effect:
    steps:
      - { at: 1m, traffic: { loki-trends/read-latency: 300 s each } }
      - { at: 3m14s, expect: { loki-trends/read-latency: healthy } }
      - { at: 3m15s, expect: { loki-trends/read-latency: warning } }
