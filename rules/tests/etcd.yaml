# etcd, three members; the leader is m1.
panopticon-tests: 1
rules: ../etcd.yaml
samples: |
  up{job="etcd",instance="m1:2379"} 1
  up{job="etcd",instance="m2:2379"} 1
  up{job="etcd",instance="m3:2379"} 1
  etcd_server_has_leader{job="etcd",instance="m1:2379"} 1
  etcd_server_has_leader{job="etcd",instance="m2:2379"} 1
  etcd_server_has_leader{job="etcd",instance="m3:2379"} 1
  etcd_server_is_leader{job="etcd",instance="m1:2379"} 1
  etcd_server_is_leader{job="etcd",instance="m2:2379"} 0
  etcd_server_is_leader{job="etcd",instance="m3:2379"} 0
  etcd_server_is_leader{job="another-etcd",instance="x1:2379"} 1
  etcd_network_active_peers{job="etcd",instance="m1:2379",Local="8211f1d0f64f3269",Remote="91bc3c398fb3c146"} 1
  etcd_network_active_peers{job="etcd",instance="m1:2379",Local="8211f1d0f64f3269",Remote="fd422379fda50e48"} 1
  etcd_network_active_peers{job="etcd",instance="m2:2379",Local="91bc3c398fb3c146",Remote="8211f1d0f64f3269"} 1
  etcd_network_active_peers{job="etcd",instance="m2:2379",Local="91bc3c398fb3c146",Remote="fd422379fda50e48"} 1
  etcd_network_active_peers{job="etcd",instance="m3:2379",Local="fd422379fda50e48",Remote="8211f1d0f64f3269"} 1
  etcd_network_active_peers{job="etcd",instance="m3:2379",Local="fd422379fda50e48",Remote="91bc3c398fb3c146"} 1
  etcd_server_version{job="etcd",instance="m1:2379",server_version="3.5.16"} 1
  etcd_server_version{job="etcd",instance="m2:2379",server_version="3.5.16"} 1
  etcd_server_version{job="etcd",instance="m3:2379",server_version="3.5.16"} 1
  etcd_mvcc_db_total_size_in_bytes{job="etcd",instance="m1:2379"} 24576000
  etcd_mvcc_db_total_size_in_bytes{job="etcd",instance="m2:2379"} 24576000
  etcd_mvcc_db_total_size_in_bytes{job="etcd",instance="m3:2379"} 24576000
  etcd_server_quota_backend_bytes{job="etcd",instance="m1:2379"} 2147483648
  etcd_server_quota_backend_bytes{job="etcd",instance="m2:2379"} 2147483648
  etcd_server_quota_backend_bytes{job="etcd",instance="m3:2379"} 2147483648
  up{job="other",instance="x:1"} 0
tests:
  all members work:
    parameters: &three { etcd_members: 3 }
    expect: { cluster: healthy, etcd: healthy, etcd/has-leader: healthy, etcd/one-leader: healthy, etcd/peers: healthy, etcd/database: healthy }
    root-causes: []
  a follower is gone:
    parameters: *three
    without: m3
    expect: { etcd: warning, etcd/up: warning, etcd/up/m3: silent, etcd/has-leader: warning, etcd/one-leader: healthy, etcd/peers: warning, etcd/peers/m1: warning, etcd/database: warning }
    explains: 2 of 3
  outage, two of three are gone, and the last has no leader:
    parameters: *three
    without: [m1, m2]
    set: { etcd_server_has_leader: 0, etcd_network_active_peers: 0 }
    expect: { etcd: critical, etcd/up: critical, etcd/has-leader: critical, etcd/one-leader: critical, etcd/peers: critical, etcd/peers/m3: critical, etcd/database: unknown }
  two of five are gone:
    parameters: { etcd_members: 5 }
    expect: { etcd: warning, etcd/up: warning, etcd/has-leader: warning, etcd/one-leader: healthy, etcd/peers: warning }
  a majority of seven is gone, and nobody says so:
    parameters: { etcd_members: 7 }
    expect: { etcd/up: critical, etcd/has-leader: critical, etcd: critical }
  a single member has no peers:
    parameters: { etcd_members: 1 }
    remove: ['{instance=~"(m2|m3)(:.*)?"}', etcd_network_active_peers]
    expect: { etcd: healthy, etcd/peers/m1: healthy }
  outage, every member is gone:
    parameters: *three
    without: [m1, m2, m3]
    expect: { etcd: critical, etcd/up: critical, etcd/one-leader: critical }
  the exporter of the leader is silent, the others see it:
    parameters: *three
    without: m1
    expect: { etcd/one-leader: warning, etcd/has-leader: warning, etcd: warning }
  no member is the leader, and one alone sees any:
    parameters: *three
    set: { etcd_server_is_leader: 0, 'etcd_server_has_leader{instance=~"m[12].*"}': 0 }
    expect: { etcd/one-leader: critical, etcd/has-leader: critical }
  two leaders:
    parameters: *three
    set: { 'etcd_server_is_leader{instance="m2:2379"}': 1 }
    expect: { etcd/one-leader: critical, etcd/has-leader: healthy, etcd: critical }
    root-causes: [etcd]
  one member sees no leader:
    parameters: *three
    set: { 'etcd_server_has_leader{instance="m2:2379"}': 0 }
    expect: { etcd/has-leader: warning, etcd/has-leader/m2: critical, etcd/one-leader: healthy }
  outage, an election finds no leader for minutes:
    parameters: *three
    steps:
      - at: 1m
        set: { etcd_server_has_leader: 0, etcd_server_is_leader: 0 }
        expect: { cluster: healthy }
      - { at: 1m59s, expect: { etcd/has-leader: healthy, etcd/one-leader: healthy } }
      - { at: 2m, expect: { etcd/has-leader: critical, etcd/one-leader: critical, etcd: critical } }
      - at: 3m
        set: { etcd_server_has_leader: 1, 'etcd_server_is_leader{instance="m3:2379"}': 1 }
        expect: { cluster: healthy }
  one member has lost one other:
    parameters: *three
    set: { 'etcd_network_active_peers{instance="m1:2379",Remote="91bc3c398fb3c146"}': 0 }
    expect: { etcd/peers: warning, etcd/peers/m1: warning }
  one member has lost both others:
    parameters: *three
    set: { 'etcd_network_active_peers{instance="m1:2379"}': 0 }
    expect: { etcd/peers: warning, etcd/peers/m1: critical }
  more peers than are plausible:
    parameters: *three
    set: { 'etcd_network_active_peers{instance="m1:2379",Remote="91bc3c398fb3c146"}': 1000000000 }
    expect: { etcd/peers/m1: silent }
  the most peers that are plausible:
    parameters: *three
    set: { 'etcd_network_active_peers{instance="m1:2379",Remote="91bc3c398fb3c146"}': 999999999 }
    expect: { etcd/peers/m1: healthy }
  a database just below 80 % of its quota:
    parameters: *three
    set: { etcd_server_quota_backend_bytes: 1000, etcd_mvcc_db_total_size_in_bytes: 799 }
    expect: { etcd/database: healthy }
  a database at 80 % of its quota:
    parameters: *three
    set: { etcd_server_quota_backend_bytes: 1000, etcd_mvcc_db_total_size_in_bytes: 800 }
    expect: { etcd/database: warning }
  a database just below 95 % of its quota:
    parameters: *three
    set: { etcd_server_quota_backend_bytes: 1000, etcd_mvcc_db_total_size_in_bytes: 949 }
    expect: { etcd/database: warning }
  the database of one member at 95 % of its quota:
    parameters: *three
    set: { etcd_server_quota_backend_bytes: 1000, etcd_mvcc_db_total_size_in_bytes: 1, 'etcd_mvcc_db_total_size_in_bytes{instance="m2:2379"}': 950 }
    expect: { etcd/database: critical, etcd/database/m2: critical }
  an empty database:
    parameters: *three
    set: { etcd_mvcc_db_total_size_in_bytes: 0 }
    expect: { etcd/database/m1: healthy }
  a database of less than nothing:
    parameters: *three
    set: { etcd_mvcc_db_total_size_in_bytes: -1 }
    expect: { etcd/database/m1: silent, etcd/database: unknown }
  no quota that is known:
    parameters: *three
    set: { etcd_server_quota_backend_bytes: 0 }
    expect: { etcd/database/m1: silent }
  a quota of one byte, which is one:
    parameters: *three
    set: { etcd_server_quota_backend_bytes: 1, etcd_mvcc_db_total_size_in_bytes: 0 }
    expect: { etcd/database/m1: healthy }
  outage, the database is full, and writes are refused:
    parameters: *three
    steps:
      - at: 1m
        set: { etcd_mvcc_db_total_size_in_bytes: 2147483648 }
      - { at: 1m59s, expect: { etcd/database: healthy } }
      - { at: 2m, expect: { etcd/database: critical, etcd: critical } }
  etcd 3.3 calls its database otherwise:
    parameters: *three
    remove: etcd_mvcc_db_total_size_in_bytes
    add:
      'etcd_debugging_mvcc_db_total_size_in_bytes{job="etcd",instance="m1:2379"}': 1
      'etcd_debugging_mvcc_db_total_size_in_bytes{job="etcd",instance="m2:2379"}': 1
      'etcd_debugging_mvcc_db_total_size_in_bytes{job="etcd",instance="m3:2379"}': 2147483648
    expect: { etcd/database/m1: healthy, etcd/database/m3: critical }
  a target does not answer:
    parameters: *three
    set: { 'up{instance="m2:2379"}': 0 }
    expect: { etcd/up: warning, etcd/up/m2: critical }
  everyday event, a member restarts within a minute:
    parameters: *three
    steps:
      - at: 1m
        set: { 'up{instance="m3:2379"}': 0, 'etcd_network_active_peers{Remote="fd422379fda50e48"}': 0 }
        expect: { cluster: healthy }
      - { at: 1m59s, expect: { cluster: healthy } }
      - { at: 2m, expect: { etcd/up: warning, etcd/peers: warning } }
  everyday event, a new member learns before it votes:
    parameters: *three
    add:
      'up{job="etcd",instance="m4:2379"}': 1
      'etcd_server_has_leader{job="etcd",instance="m4:2379"}': 1
      'etcd_server_is_leader{job="etcd",instance="m4:2379"}': 0
      'etcd_server_version{job="etcd",instance="m4:2379",server_version="3.5.16"}': 1
      'etcd_network_active_peers{job="etcd",instance="m4:2379",Local="a1",Remote="8211f1d0f64f3269"}': 1
      'etcd_network_active_peers{job="etcd",instance="m4:2379",Local="a1",Remote="91bc3c398fb3c146"}': 1
      'etcd_network_active_peers{job="etcd",instance="m4:2379",Local="a1",Remote="fd422379fda50e48"}': 1
      'etcd_mvcc_db_total_size_in_bytes{job="etcd",instance="m4:2379"}': 20480
      'etcd_server_quota_backend_bytes{job="etcd",instance="m4:2379"}': 2147483648
    expect: { cluster: healthy }
  everyday event, an election takes seconds:
    parameters: *three
    steps:
      - { at: 1m, set: { etcd_server_has_leader: 0, etcd_server_is_leader: 0 }, expect: { cluster: healthy } }
      - at: 1m15s
        set: { etcd_server_has_leader: 1, 'etcd_server_is_leader{instance="m3:2379"}': 1 }
        expect: { cluster: healthy }
      - { at: 3m, expect: { cluster: healthy } }
  the quota is switched off:
    parameters: *three
    set: { etcd_server_quota_backend_bytes: -1 }
    expect: { cluster: healthy }
  one instance is no target any more:
    parameters: *three
    remove: '{instance="m3:2379"}'
    expect: { etcd/up: warning, etcd/has-leader: warning, etcd/peers: warning, etcd/database: warning }
