# Redis Sentinel, three sentinels, one master with two replicas.
panopticon-tests: 1
rules: ../redis-sentinel.yaml
samples: |
  up{job="redis-sentinel",instance="s1:9121"} 1
  up{job="redis-sentinel",instance="s2:9121"} 1
  up{job="redis-sentinel",instance="s3:9121"} 1
  redis_up{job="redis-sentinel",instance="s1:9121"} 1
  redis_up{job="redis-sentinel",instance="s2:9121"} 1
  redis_up{job="redis-sentinel",instance="s3:9121"} 1
  redis_sentinel_master_ckquorum_status{job="redis-sentinel",instance="s1:9121",master_name="main",message="OK 3 usable Sentinels. Quorum and failover authorization can be reached"} 1
  redis_sentinel_master_ckquorum_status{job="redis-sentinel",instance="s2:9121",master_name="main",message="OK 3 usable Sentinels. Quorum and failover authorization can be reached"} 1
  redis_sentinel_master_ckquorum_status{job="redis-sentinel",instance="s3:9121",master_name="main",message="OK 3 usable Sentinels. Quorum and failover authorization can be reached"} 1
  redis_sentinel_master_status{job="redis-sentinel",instance="s1:9121",master_name="main",master_address="10.0.0.1:6379",master_status="ok"} 1
  redis_sentinel_master_status{job="redis-sentinel",instance="s2:9121",master_name="main",master_address="10.0.0.1:6379",master_status="ok"} 1
  redis_sentinel_master_status{job="redis-sentinel",instance="s3:9121",master_name="main",master_address="10.0.0.1:6379",master_status="ok"} 1
  redis_sentinel_master_ok_sentinels{job="redis-sentinel",instance="s1:9121",master_name="main",master_address="10.0.0.1:6379"} 3
  redis_sentinel_master_ok_sentinels{job="redis-sentinel",instance="s2:9121",master_name="main",master_address="10.0.0.1:6379"} 3
  redis_sentinel_master_ok_sentinels{job="redis-sentinel",instance="s3:9121",master_name="main",master_address="10.0.0.1:6379"} 3
  redis_sentinel_master_ok_slaves{job="redis-sentinel",instance="s1:9121",master_name="main",master_address="10.0.0.1:6379"} 2
  redis_sentinel_master_ok_slaves{job="redis-sentinel",instance="s2:9121",master_name="main",master_address="10.0.0.1:6379"} 2
  redis_sentinel_master_ok_slaves{job="redis-sentinel",instance="s3:9121",master_name="main",master_address="10.0.0.1:6379"} 2
  redis_sentinel_tilt{job="redis-sentinel",instance="s1:9121"} 0
  redis_sentinel_tilt{job="redis-sentinel",instance="s2:9121"} 0
  redis_sentinel_tilt{job="redis-sentinel",instance="s3:9121"} 0
  up{job="other",instance="s2:9100"} 0
  up{job="other",instance="x:9100"} 1
tests:
  all sentinels work:
    parameters: &three { sentinels: 3, redis_replicas: 2 }
    expect: { cluster: healthy, redis-sentinel/up: healthy, redis-sentinel/sentinels: healthy }
    root-causes: []
  a sentinel is gone:
    parameters: *three
    without: s3
    expect: { redis-sentinel: warning, redis-sentinel/up: warning, redis-sentinel/reachable: warning, redis-sentinel/ckquorum: warning, redis-sentinel/master: warning, redis-sentinel/sentinels: warning, redis-sentinel/sentinels/s1: warning, redis-sentinel/tilt: warning }
  outage, two sentinels are gone:
    parameters: *three
    without: [s2, s3]
    set: { redis_sentinel_master_ckquorum_status: 0 }
    expect: { redis-sentinel: critical, redis-sentinel/up: critical, redis-sentinel/ckquorum: critical, redis-sentinel/sentinels: critical, redis-sentinel/sentinels/s1: critical, redis-sentinel/replicas: critical }
  the exporters answer, two sentinels do not:
    parameters: *three
    set: { 'redis_up{instance=~"s[23].*"}': 0 }
    expect: { redis-sentinel/up: healthy, redis-sentinel/reachable: critical }
  one sentinel could not agree:
    parameters: *three
    set: { 'redis_sentinel_master_ckquorum_status{instance="s1:9121"}': 0 }
    expect: { redis-sentinel/ckquorum: warning, redis-sentinel/ckquorum/s1: critical }
  no sentinel could agree:
    parameters: *three
    set: { redis_sentinel_master_ckquorum_status: 0 }
    expect: { redis-sentinel/ckquorum: critical }
  one sentinel holds the master for down:
    parameters: *three
    set: { 'redis_sentinel_master_status{instance="s1:9121"}': 0 }
    expect: { redis-sentinel/master: warning }
  all sentinels hold the master for down:
    parameters: *three
    set: { redis_sentinel_master_status: 0 }
    expect: { redis-sentinel/master: critical }
  a second master is down:
    parameters: *three
    add:
      'redis_sentinel_master_status{job="redis-sentinel",instance="s1:9121",master_name="other"}': 0
      'redis_sentinel_master_status{job="redis-sentinel",instance="s2:9121",master_name="other"}': 0
    expect: { redis-sentinel/master: critical }
  each sentinel sees one other:
    parameters: *three
    set: { redis_sentinel_master_ok_sentinels: 2 }
    expect: { redis-sentinel/sentinels: warning }
  each sentinel is alone:
    parameters: *three
    set: { redis_sentinel_master_ok_sentinels: 1 }
    expect: { redis-sentinel/sentinels: critical }
  a sentinel too many:
    parameters: *three
    set: { redis_sentinel_master_ok_sentinels: 4 }
    expect: { redis-sentinel/sentinels: healthy }
    explains: expected value <= sentinels
  a replica is missing:
    parameters: *three
    set: { 'redis_sentinel_master_ok_slaves{instance="s1:9121"}': 1 }
    expect: { redis-sentinel/replicas: warning, redis-sentinel/replicas/s1: warning }
  outage, no replica is left:
    parameters: *three
    set: { redis_sentinel_master_ok_slaves: 0 }
    expect: { redis-sentinel/replicas: critical }
  one sentinel tilts:
    parameters: *three
    set: { 'redis_sentinel_tilt{instance="s1:9121"}': 1 }
    expect: { redis-sentinel/tilt: warning }
  all sentinels tilt:
    parameters: *three
    set: { redis_sentinel_tilt: 1 }
    expect: { redis-sentinel/tilt: critical }
  a target does not answer:
    parameters: *three
    set: { 'up{instance="s2:9121"}': 0 }
    expect: { redis-sentinel/up: warning, redis-sentinel/up/s2: critical }
  everyday event, a failover that takes 45 seconds:
    parameters: *three
    steps:
      - { at: 1m, set: { redis_sentinel_master_status: 0, redis_sentinel_master_ok_slaves: 1 }, expect: { cluster: healthy } }
      - { at: 1m45s, set: { redis_sentinel_master_status: 1, redis_sentinel_master_ok_slaves: 2 }, expect: { cluster: healthy } }
      - { at: 10m, expect: { cluster: healthy } }
  outage, a master that nobody replaces:
    parameters: *three
    steps:
      - { at: 1m, set: { redis_sentinel_master_status: 0 }, expect: { redis-sentinel: healthy } }
      - { at: 1m59s, expect: { redis-sentinel: healthy } }
      - { at: 2m, expect: { redis-sentinel/master: critical } }
  everyday event, a rolling restart of the sentinels, each away for 20 seconds:
    parameters: *three
    steps:
      - { at: 1m, set: { 'redis_up{instance="s1:9121"}': 0, redis_sentinel_master_ok_sentinels: 2 }, expect: { cluster: healthy } }
      - { at: 1m20s, set: { redis_up: 1, redis_sentinel_master_ok_sentinels: 3 }, expect: { cluster: healthy } }
      - { at: 1m30s, set: { 'redis_up{instance="s2:9121"}': 0, redis_sentinel_master_ok_sentinels: 2 }, expect: { cluster: healthy } }
      - { at: 1m50s, set: { redis_up: 1, redis_sentinel_master_ok_sentinels: 3 }, expect: { cluster: healthy } }
  everyday event, a paused virtual machine, after which a sentinel only watches for 30 seconds:
    parameters: *three
    steps:
      - { at: 1m, set: { redis_sentinel_tilt: 1 }, expect: { cluster: healthy } }
      - { at: 1m30s, set: { redis_sentinel_tilt: 0 }, expect: { cluster: healthy } }
  one sentinel is cut off, and the others can still fail over:
    parameters: *three
    set:
      'redis_sentinel_master_status{instance="s3:9121"}': 0
      'redis_sentinel_master_ckquorum_status{instance="s3:9121"}': 0
      'redis_sentinel_master_ok_slaves{instance="s3:9121"}': 0
      'redis_sentinel_master_ok_sentinels{instance="s3:9121"}': 1
      'redis_sentinel_master_ok_sentinels{instance!="s3:9121"}': 2
    expect: { cluster: warning, redis-sentinel/replicas: warning }
  one instance is no target any more:
    parameters: *three
    remove: '{instance="s3:9121"}'
    expect:
      redis-sentinel/up: warning
      redis-sentinel/reachable: warning
      redis-sentinel/ckquorum: warning
      redis-sentinel/master: warning
      redis-sentinel/sentinels: warning
      redis-sentinel/replicas: warning
