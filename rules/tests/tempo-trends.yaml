# Tempo 3 as microservices with two partitions.
panopticon-tests: 1
rules: ../tempo-trends.yaml
samples: |
  tempo_build_info{job="tempo",instance="t1:3200"} 1
traffic: { tempo-trends: 1000 a second }
answer:
  tempo-trends/discarded/itself: itself 6
  tempo-trends/discarded/accepted: accepted 1000
  tempo-trends/discarded/discarded: discarded 0
  tempo-trends/partitions/partitions: partitions 2
  tempo-trends/partitions/searched: searched 2
  tempo-trends/partitions/stored: stored 2
  tempo-trends/storage/flushes: flushes 0
  tempo-trends/storage/local: local 0
  tempo-trends/storage/polls: polls 0
  tempo-trends/compaction/errors: errors 0
  tempo-trends/compaction/jobs: jobs 0
tests:
  all is well:
    expect: { cluster: healthy }
    root-causes: []
  everyday event, a new Tempo without Kafka waits for its first span:
    traffic: { tempo-trends: none }
    remove: [accepted, discarded, partitions, searched, stored, flushes, local, polls, errors, jobs]
    expect: { cluster: healthy, tempo-trends/writes/cluster: idle }
  outage, no process answers:
    remove: itself
    expect: { tempo-trends/writes: unknown, tempo-trends/discarded: unknown, tempo-trends/reads: unknown, tempo-trends/partitions: unknown, tempo-trends/storage: unknown, tempo-trends/compaction: unknown }
  1 % fail:
    traffic: { tempo-trends: 1 % fail }
    expect: { cluster: healthy }
  1.5 % fail:
    traffic: { tempo-trends: 1.5 % fail }
    expect: { tempo-trends/writes: warning, tempo-trends/reads: warning }
  10 % fail:
    traffic: { tempo-trends: 10 % fail }
    expect: { tempo-trends/writes: warning, tempo-trends/reads: warning }
  12 % fail:
    traffic: { tempo-trends: 12 % fail }
    expect: { tempo-trends/writes: critical, tempo-trends/reads: critical }
  outage, Kafka is down, and each span is refused:
    steps:
      - { at: 1m, traffic: { tempo-trends/writes: all fail } }
      - { at: 3m14s, expect: { tempo-trends/writes: healthy } }
      - { at: 3m15s, expect: { tempo-trends/writes: critical } }
  outage, each query fails:
    steps:
      - { at: 1m, traffic: { tempo-trends/reads: all fail } }
      - { at: 2m14s, expect: { tempo-trends/reads: healthy } }
      - { at: 2m15s, expect: { tempo-trends/reads: critical } }
  outage, requests fail, and the clients give up:
    steps:
      - { at: 1m, traffic: { tempo-trends/reads: all fail } }
      - { at: 5m, traffic: { tempo-trends/reads: none } }
      - { at: 20m, expect: { tempo-trends/reads: critical } }
      - { at: 21m, traffic: { tempo-trends/reads: 100 a second } }
      - { at: 23m, expect: { tempo-trends/reads: healthy } }
  the job has no targets:
    answer: { tempo-trends/traffic/targets: '# no sample' }
    expect: { tempo-trends/traffic: unknown }
  outage, the collectors no longer reach Tempo:
    steps:
      - { at: 1m, traffic: { tempo-trends: none } }
      - { at: 5m, expect: { cluster: healthy } }
      - { at: 8m, expect: { tempo-trends/traffic: warning } }
      - { at: 2d, expect: { tempo-trends/traffic: warning } }
  everyday event, one of few queries fails:
    traffic: { tempo-trends/reads: '20 an hour, 10 % fail' }
    expect: { cluster: healthy }
  few queries, and all fail:
    traffic: { tempo-trends/reads: '20 an hour, all fail' }
    expect: { tempo-trends/reads: critical }
  everyday event, a restart refuses spans for a minute:
    steps:
      - { at: 1m, traffic: { tempo-trends/writes: all fail } }
      - { at: 2m, traffic: { tempo-trends/writes: none fail } }
      - { at: 3m15s, expect: { cluster: healthy } }
      - { at: 6m, expect: { cluster: healthy } }
  outage, most spans are accepted and then dropped at the limit of live traces:
    steps:
      - { at: 1m, set: { discarded: 501 } }
      - { at: 15m59s, expect: { tempo-trends/discarded: healthy } }
      - { at: 16m, expect: { tempo-trends/discarded: critical } }
  outage, a partition has lost its live-stores in both zones:
    steps:
      - { at: 1m, set: { searched: 1 } }
      - { at: 10m59s, expect: { tempo-trends/partitions: healthy } }
      - { at: 11m, expect: { tempo-trends/partitions: critical } }
  outage, the credentials for the object store have expired:
    steps:
      - { at: 1m, set: { polls: 1 } }
      - { at: 20m59s, expect: { tempo-trends/storage: healthy } }
      - { at: 21m, expect: { tempo-trends/storage: critical } }
  a broken block stops the compaction:
    steps:
      - { at: 1m, set: { jobs: 1 } }
      - { at: 60m59s, expect: { tempo-trends/compaction: healthy } }
      - { at: 61m, expect: { tempo-trends/compaction: warning } }
  outage, no block builder runs:
    remove: stored
    expect: { tempo-trends/partitions: critical }
  everyday event, a batch job sends one huge trace:
    steps:
      - { at: 1m, set: { discarded: 300 } }
      - { at: 8m, expect: { cluster: healthy } }
      - { at: 9m, set: { discarded: 0 }, expect: { cluster: healthy } }
  everyday event, a flush succeeds at the second try:
    steps:
      - { at: 1m, set: { flushes: 1 } }
      - { at: 10m, expect: { cluster: healthy } }
      - { at: 11m, set: { flushes: 0 }, expect: { cluster: healthy } }
  everyday event, a partition is added before its block builder:
    steps:
      - { at: 1m, set: { partitions: 3, searched: 3 } }
      - { at: 6m, expect: { cluster: healthy } }
      - { at: 7m, set: { stored: 3 }, expect: { cluster: healthy } }
  1 % is discarded:
    set: { discarded: 10 }
    expect: { cluster: healthy }
  just over 1 % is discarded:
    set: { discarded: 10.1 }
    expect: { tempo-trends/discarded: warning }
    service: { tempo-trends: degraded }
  half is discarded:
    set: { discarded: 500 }
    expect: { tempo-trends/discarded: warning }
  Tempo 2 can neither flush nor compact:
    set: { flushes: 5, errors: 3 }
    expect: { tempo-trends/storage: critical, tempo-trends/compaction: warning }
  Tempo 3 as one process cannot flush:
    set: { local: 5 }
    expect: { tempo-trends/storage: critical }
  read-latency, answers at the limit:
    traffic: { tempo-trends/read-latency: '10 a second, 15 s each' }
    expect: { tempo-trends/read-latency: healthy }
  read-latency, slower answers:
    traffic: { tempo-trends/read-latency: '10 a second, 18 s each' }
    expect: { tempo-trends/read-latency: warning }
    service: { tempo-trends: degraded }
  read-latency, slow answers take effect:
    steps:
      - { at: 1m, traffic: { tempo-trends/read-latency: 150 s each } }
      - { at: 3m14s, expect: { tempo-trends/read-latency: healthy } }
      - { at: 3m15s, expect: { tempo-trends/read-latency: warning } }
