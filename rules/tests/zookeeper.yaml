# ZooKeeper, three servers; the leader is z1.
panopticon-tests: 1
rules: ../zookeeper.yaml
samples: |
  up{job="something-else",instance="o1:80"} 0
  up{job="zookeeper",instance="z1:7000"} 1
  up{job="zookeeper",instance="z2:7000"} 1
  up{job="zookeeper",instance="z3:7000"} 1
  quorum_size{job="zookeeper",instance="z1:7000"} 3
  quorum_size{job="zookeeper",instance="z2:7000"} 3
  quorum_size{job="zookeeper",instance="z3:7000"} 3
  leader_uptime{job="zookeeper",instance="z1:7000"} 86400000
  synced_followers{job="zookeeper",instance="z1:7000"} 2
  avg_latency{job="zookeeper",instance="z1:7000"} 0.4
  avg_latency{job="zookeeper",instance="z2:7000"} 0.4
  avg_latency{job="zookeeper",instance="z3:7000"} 0.4
  outstanding_requests{job="zookeeper",instance="z1:7000"} 0
  outstanding_requests{job="zookeeper",instance="z2:7000"} 0
  outstanding_requests{job="zookeeper",instance="z3:7000"} 0
  open_file_descriptor_count{job="zookeeper",instance="z1:7000"} 80
  open_file_descriptor_count{job="zookeeper",instance="z2:7000"} 80
  open_file_descriptor_count{job="zookeeper",instance="z3:7000"} 80
  max_file_descriptor_count{job="zookeeper",instance="z1:7000"} 1000
  max_file_descriptor_count{job="zookeeper",instance="z2:7000"} 1000
  max_file_descriptor_count{job="zookeeper",instance="z3:7000"} 1000
tests:
  all servers work:
    parameters: &three { zookeeper_servers: 3 }
    expect: { cluster: healthy, zookeeper/up: healthy, zookeeper/serving: healthy, zookeeper/one-leader: healthy, zookeeper/followers: healthy }
    root-causes: []
  a follower is gone:
    parameters: *three
    without: z3
    expect: { zookeeper/up: warning, zookeeper/serving: warning, zookeeper/one-leader: healthy, zookeeper/followers: warning, zookeeper: warning }
  the leader's metrics are gone, the others serve:
    parameters: *three
    without: z1
    expect: { zookeeper/one-leader: warning, zookeeper/followers: warning, zookeeper/serving: warning, zookeeper: warning }
  outage, the quorum is lost and every server answers:
    parameters: *three
    remove: [quorum_size, leader_uptime, synced_followers, avg_latency, outstanding_requests, open_file_descriptor_count, max_file_descriptor_count]
    expect: { zookeeper/up: healthy, zookeeper/serving: critical, zookeeper/one-leader: critical, zookeeper/latency: unknown, zookeeper/requests: unknown, zookeeper: critical }
  one server alone believes that it serves:
    parameters: *three
    without: [z1, z2]
    expect: { zookeeper/up: critical, zookeeper/serving: critical, zookeeper/one-leader: critical }
  no leader, though one server serves:
    parameters: *three
    without: z2
    remove: leader_uptime
    expect: { zookeeper/one-leader: warning }
  outage, two leaders:
    parameters: *three
    add: { 'leader_uptime{job="zookeeper",instance="z2:7000"}': 60000 }
    expect: { zookeeper/one-leader: critical, zookeeper/serving: healthy }
  a server that is part of nothing:
    parameters: *three
    set: { 'quorum_size{instance="z2:7000"}': 0 }
    expect: { zookeeper/serving/z2: critical, zookeeper/serving: warning }
  a server that is alone in its own list:
    parameters: *three
    set: { 'quorum_size{instance="z2:7000"}': 1 }
    expect: { zookeeper/serving/z2: healthy }
    explains: expected value == zookeeper_servers
  five are expected, three work:
    parameters: { zookeeper_servers: 5 }
    expect: { zookeeper/serving: warning, zookeeper/followers: warning, zookeeper/one-leader: healthy, zookeeper: warning }
  seven are expected, three say that they work:
    parameters: { zookeeper_servers: 7 }
    expect: { zookeeper/serving: critical, zookeeper/followers: critical, zookeeper: critical }
  a follower lags:
    parameters: *three
    set: { synced_followers: 1 }
    expect: { zookeeper/followers: warning }
  every follower lags:
    parameters: *three
    set: { synced_followers: 0 }
    expect: { zookeeper/followers: critical }
  nobody counts followers:
    parameters: *three
    remove: synced_followers
    expect: { zookeeper/followers: warning }
  a latency of 100 ms:
    parameters: *three
    set: { avg_latency: 100, outstanding_requests: 1 }
    expect: { zookeeper/latency: healthy }
  a latency of 101 ms on one server:
    parameters: *three
    set: { 'avg_latency{instance="z2:7000"}': 101, outstanding_requests: 1 }
    expect: { zookeeper/latency: warning }
  everyday event, a server was slow last week:
    parameters: *three
    set: { 'avg_latency{instance="z2:7000"}': 400 }
    expect: { cluster: healthy, zookeeper/latency: healthy }
  outage, the leader stops, and no other is elected:
    parameters: *three
    steps:
      - { at: 1m, set: { 'up{instance="z1:7000"}': 0 }, remove: [quorum_size, leader_uptime, synced_followers, avg_latency, outstanding_requests, open_file_descriptor_count, max_file_descriptor_count], expect: { zookeeper: healthy } }
      - { at: 1m59s, expect: { zookeeper: healthy } }
      - { at: 2m, expect: { zookeeper/up: warning, zookeeper/serving: critical, zookeeper/one-leader: critical } }
  everyday event, another server leads:
    parameters: *three
    remove: [leader_uptime, synced_followers]
    add: { 'leader_uptime{job="zookeeper",instance="z3:7000"}': 5000, 'synced_followers{job="zookeeper",instance="z3:7000"}': 2 }
    expect: { cluster: healthy }
  10 requests wait:
    parameters: *three
    set: { outstanding_requests: 10 }
    expect: { zookeeper/requests: healthy }
  11 requests wait on one server:
    parameters: *three
    set: { 'outstanding_requests{instance="z2:7000"}': 11 }
    expect: { zookeeper/requests: warning }
  a slow minute:
    parameters: *three
    steps:
      - { at: 1m, set: { avg_latency: 200, outstanding_requests: 20 }, expect: { zookeeper: healthy } }
      - { at: 1m59s, expect: { zookeeper/latency: healthy, zookeeper/requests: healthy } }
      - { at: 2m, expect: { zookeeper/latency: warning, zookeeper/requests: warning } }
  90 % of the descriptors:
    parameters: *three
    set: { open_file_descriptor_count: 900 }
    expect: { zookeeper/files: healthy }
  91 % of the descriptors:
    parameters: *three
    set: { open_file_descriptor_count: 910 }
    expect: { zookeeper/files: warning }
  outage, no descriptor is left:
    parameters: *three
    set: { 'open_file_descriptor_count{instance="z2:7000"}': 1000 }
    expect: { zookeeper/files: critical }
  descriptors that cannot be:
    parameters: *three
    set: { open_file_descriptor_count: -1 }
    expect: { zookeeper/files/z1: silent }
  no descriptor is open:
    parameters: *three
    set: { open_file_descriptor_count: 0 }
    expect: { zookeeper/files/z1: healthy }
  no limit that is known:
    parameters: *three
    set: { max_file_descriptor_count: 0 }
    expect: { zookeeper/files/z1: silent }
  a limit of one:
    parameters: *three
    set: { max_file_descriptor_count: 1, open_file_descriptor_count: 0 }
    expect: { zookeeper/files/z1: healthy }
  a target does not answer:
    parameters: *three
    set: { 'up{instance="z2:7000"}': 0 }
    expect: { zookeeper/up: warning, zookeeper/up/z2: critical }
  a former leader still counts its followers:
    parameters: *three
    add: { 'synced_followers{job="zookeeper",instance="z2:7000"}': 0 }
    expect: { zookeeper/followers: healthy }
  everyday event, a follower restarts:
    parameters: *three
    steps:
      - { at: 1m, set: { 'up{instance="z3:7000"}': 0, synced_followers: 1 }, remove: '{instance="z3:7000",__name__!="up"}', expect: { cluster: healthy } }
      - at: 1m30s
        set: { 'up{instance="z3:7000"}': 1, synced_followers: 2 }
        add:
          'quorum_size{job="zookeeper",instance="z3:7000"}': 3
          'avg_latency{job="zookeeper",instance="z3:7000"}': 0.4
          'outstanding_requests{job="zookeeper",instance="z3:7000"}': 0
          'open_file_descriptor_count{job="zookeeper",instance="z3:7000"}': 80
          'max_file_descriptor_count{job="zookeeper",instance="z3:7000"}': 1000
        expect: { cluster: healthy }
      - { at: 3m, expect: { cluster: healthy } }
  outage, two servers are left, cut off from each other and read-only:
    parameters: *three
    without: z1
    remove: quorum_size
    expect: { cluster: critical, zookeeper/serving: critical }
  a queue that is empty at one scrape:
    parameters: *three
    set: { outstanding_requests: 9000 }
    steps:
      - { at: 2m, expect: { zookeeper/requests: warning } }
      - { at: 3m, set: { outstanding_requests: 0 }, expect: { zookeeper/requests: warning } }
      - { at: 3m59s, expect: { zookeeper/requests: warning } }
      - { at: 4m, expect: { zookeeper/requests: healthy } }
  one instance is no target any more:
    parameters: *three
    remove: '{instance="z3:7000"}'
    expect:
      zookeeper/up: warning
      zookeeper/serving: warning
      zookeeper/latency: warning
      zookeeper/requests: warning
      zookeeper/files: warning
