# The queries of the pack, on the series of ZooKeeper's metrics provider.
panopticon-tests: 1
rules: ../../zookeeper-trends.yaml
interval: 30s
samples: |
  up{job="zookeeper",instance="z1:7000"} 1
  up{job="zookeeper",instance="z2:7000"} 1
  up{job="zookeeper",instance="z3:7000"} 1
  znode_count{job="zookeeper",instance="z1:7000"} 500
  znode_count{job="zookeeper",instance="z2:7000"} 500
  znode_count{job="zookeeper",instance="z3:7000"} 500
  election_time_count{job="zookeeper",instance="z1:7000"} 7
  election_time_count{job="zookeeper",instance="z2:7000"} 7
  election_time_count{job="zookeeper",instance="z3:7000"} 7
  snapshottime_sum{job="zookeeper",instance="z1:7000"} 40
  snapshottime_sum{job="zookeeper",instance="z2:7000"} 40
  snapshottime_sum{job="zookeeper",instance="z3:7000"} 40
series:
  'readlatency_count{job="zookeeper",instance="z1:7000"}': 0+600x80
  'readlatency_count{job="zookeeper",instance="z2:7000"}': 0+600x80
  'readlatency_count{job="zookeeper",instance="z3:7000"}': 0+600x80
  'updatelatency_count{job="zookeeper",instance="z1:7000"}': 0+600x80
  'updatelatency_count{job="zookeeper",instance="z2:7000"}': 0+600x80
  'updatelatency_count{job="zookeeper",instance="z3:7000"}': 0+600x80
  'readlatency_sum{job="zookeeper",instance="z1:7000"}': 0+1200x80
  'readlatency_sum{job="zookeeper",instance="z2:7000"}': 0+1200x80
  'readlatency_sum{job="zookeeper",instance="z3:7000"}': 0+1200x80
  'updatelatency_sum{job="zookeeper",instance="z1:7000"}': 0+1200x80
  'updatelatency_sum{job="zookeeper",instance="z2:7000"}': 0+1200x80
  'updatelatency_sum{job="zookeeper",instance="z3:7000"}': 0+1200x80
  'fsynctime_sum{job="zookeeper",instance="z1:7000"}': 0+300x80
  'fsynctime_sum{job="zookeeper",instance="z2:7000"}': 0+300x80
  'fsynctime_sum{job="zookeeper",instance="z3:7000"}': 0+300x80
tests:
  all is well:
    parameters: &usual { zookeeper_servers: 3 }
    expect:
      zookeeper-trends/elections: healthy
      zookeeper-trends/latency: healthy
      zookeeper-trends/log: healthy
      zookeeper-trends/snapshots: healthy
  the servers keep electing:
    parameters: *usual
    series: { election_time_count: 0x60 1+1x19 }
    expect: { zookeeper-trends/elections: warning }
    explains: '20 elections'
  new servers keep electing:
    parameters: *usual
    series: { election_time_count: _x70 1+1x10 }
    expect: { zookeeper-trends/elections: warning }
    explains: '10 elections'
  new servers have elected at their start:
    parameters: *usual
    series: { election_time_count: _x71 7x9 }
    expect: { zookeeper-trends/elections: healthy }
  updates take a second:
    parameters: *usual
    series: { updatelatency_sum: 0+1200x60 672000+600000x19 }
    expect: { zookeeper-trends/latency: warning }
  reads take a second:
    parameters: *usual
    series: { readlatency_sum: 0+1200x60 672000+600000x19 }
    expect: { zookeeper-trends/latency: warning }
  the log is synced slowly:
    parameters: *usual
    series: { fsynctime_sum: 0+300x60 33000+15000x19 }
    expect: { zookeeper-trends/log: warning }
  snapshots take long:
    parameters: *usual
    series: { snapshottime_sum: 0x60 15000+15000x19 }
    expect: { zookeeper-trends/snapshots: warning }
  the servers have always elected twice a minute:
    parameters: *usual
    series: { election_time_count: 0+1x80 }
    expect: { zookeeper-trends/elections: warning }
    explains: '60 elections'
  one instance is no target any more:
    parameters: *usual
    remove: '{instance="z3:7000"}'
    expect:
      zookeeper-trends/elections: warning
      zookeeper-trends/latency: warning
      zookeeper-trends/log: warning
      zookeeper-trends/snapshots: warning
      zookeeper-trends/contents: unknown
      zookeeper-trends/heap: unknown
