# etcd requests, three members.
panopticon-tests: 1
rules: ../etcd-requests-trends.yaml
samples: |
  up{job="etcd",instance="m1:2379"} 1
  up{job="etcd",instance="m2:2379"} 1
  up{job="etcd",instance="m3:2379"} 1
  etcd_server_quota_backend_bytes{job="etcd",instance="m1:2379"} 2147483648
  etcd_server_quota_backend_bytes{job="etcd",instance="m2:2379"} 2147483648
  etcd_server_quota_backend_bytes{job="etcd",instance="m3:2379"} 2147483648
  etcd_mvcc_db_total_size_in_bytes{job="etcd",instance="m1:2379"} 400000000
  etcd_mvcc_db_total_size_in_bytes{job="etcd",instance="m2:2379"} 400000000
  etcd_mvcc_db_total_size_in_bytes{job="etcd",instance="m3:2379"} 400000000
  etcd_mvcc_db_total_size_in_use_in_bytes{job="etcd",instance="m1:2379"} 300000000
  etcd_mvcc_db_total_size_in_use_in_bytes{job="etcd",instance="m2:2379"} 300000000
  etcd_mvcc_db_total_size_in_use_in_bytes{job="etcd",instance="m3:2379"} 300000000
traffic: { 'etcd-requests-trends{grpc_method="Range"}': 300 a second, 'etcd-requests-trends{grpc_method="Txn"}': 2 a second }
answer:
  etcd-requests-trends/growth/in_four_hours: |
    in_four_hours{instance="m1:2379"} 500000000
    in_four_hours{instance="m2:2379"} 500000000
    in_four_hours{instance="m3:2379"} 500000000
tests:
  all is well:
    parameters: &usual { etcd_members: 3 }
    expect: { cluster: healthy }
    root-causes: []
  nobody tells:
    parameters: *usual
    remove: [up, in_four_hours]
    answer: { etcd-requests-trends/methods/requests_30m: '# no sample' }
    expect: { etcd-requests-trends/failures: critical, etcd-requests-trends/methods: unknown, etcd-requests-trends/growth: unknown }
  everyday event, no client sends a request:
    parameters: *usual
    traffic: { etcd-requests-trends: none }
    expect: { cluster: healthy, etcd-requests-trends/failures/m1: idle }
    service: { cluster: not-measured }
  1 % fail:
    parameters: *usual
    traffic: { etcd-requests-trends: 1 % fail }
    expect: { cluster: healthy }
  1.5 % fail:
    parameters: *usual
    traffic: { etcd-requests-trends: 1.5 % fail }
    expect: { etcd-requests-trends/failures: warning, etcd-requests-trends/methods: warning }
  5 % fail:
    parameters: *usual
    traffic: { etcd-requests-trends: 5 % fail }
    expect: { etcd-requests-trends/failures: warning }
  7 % fail:
    parameters: *usual
    traffic: { etcd-requests-trends: 7 % fail }
    expect: { etcd-requests-trends/failures: critical }
  50 % fail:
    parameters: *usual
    traffic: { etcd-requests-trends: 50 % fail }
    expect: { etcd-requests-trends/methods: warning }
  55 % fail:
    parameters: *usual
    traffic: { etcd-requests-trends: 55 % fail }
    expect: { etcd-requests-trends/methods: critical }
  some writes fail, beside many reads:
    parameters: *usual
    traffic: { 'etcd-requests-trends{grpc_method="Txn"}': 10 % fail }
    expect: { etcd-requests-trends/failures: healthy, etcd-requests-trends/methods: warning, etcd-requests-trends/methods/Txn: warning }
  outage, the database is full, so writes fail and reads work:
    parameters: *usual
    traffic: { 'etcd-requests-trends{grpc_method="Txn"}': all fail }
    expect: { etcd-requests-trends/methods: critical, etcd-requests-trends/methods/Txn: critical }
    service: { etcd-requests-trends: failing }
  outage, a member is cut off, and fails all its requests:
    parameters: *usual
    traffic: { etcd-requests-trends/failures/m3: all fail }
    expect: { etcd-requests-trends/failures: warning, etcd-requests-trends/failures/m3: critical }
  everyday event, a single rare request fails:
    parameters: *usual
    traffic: { 'etcd-requests-trends{grpc_method="Put"}': '2 an hour, all fail' }
    expect: { cluster: healthy }
  everyday event, requests fail during an election:
    parameters: *usual
    steps:
      - { at: 1m, traffic: { etcd-requests-trends: all fail } }
      - { at: 1m10s, traffic: { etcd-requests-trends: none fail } }
      - { at: 2m, expect: { cluster: healthy } }
      - { at: 2m15s, expect: { cluster: healthy } }
      - { at: 3m15s, expect: { cluster: healthy } }
  trouble that stays:
    parameters: *usual
    steps:
      - { at: 1m, traffic: { etcd-requests-trends: 40 % fail }, set: { in_four_hours: 1e12, etcd_mvcc_db_total_size_in_use_in_bytes: 104857601 } }
      - { at: 3m14s, expect: { etcd-requests-trends/failures: healthy, etcd-requests-trends/methods: healthy } }
      - { at: 3m15s, expect: { etcd-requests-trends/failures: critical, etcd-requests-trends/methods: warning } }
      - { at: 10m59s, expect: { etcd-requests-trends/growth: healthy, etcd-requests-trends/fragmentation: healthy } }
      - { at: 11m, expect: { etcd-requests-trends/growth: warning, etcd-requests-trends/fragmentation: warning } }
  the quota will be reached:
    parameters: *usual
    set: { in_four_hours: 2147483648 }
    expect: { etcd-requests-trends/growth: healthy }
  everyday event, a new member has just copied the database:
    parameters: *usual
    set: { 'in_four_hours{instance="m3:2379"}': 2147483649 }
    expect: { cluster: healthy, etcd-requests-trends/growth/m3: warning }
  the database of most members will pass its quota:
    parameters: *usual
    set: { 'in_four_hours{instance!="m1:2379"}': 9e9 }
    expect: { etcd-requests-trends/growth: warning }
  outage, compaction has stopped, and the history fills the database:
    parameters: *usual
    set: { etcd_mvcc_db_total_size_in_bytes: 1.6e9, etcd_mvcc_db_total_size_in_use_in_bytes: 1.6e9, in_four_hours: 2.8e9 }
    expect: { etcd-requests-trends/growth: warning, etcd-requests-trends/fragmentation: healthy }
  the quota is switched off:
    parameters: *usual
    set: { etcd_server_quota_backend_bytes: -1 }
    expect: { cluster: healthy }
  a quota of 0 is not a disabled one:
    parameters: *usual
    set: { etcd_server_quota_backend_bytes: 0 }
    expect: { etcd-requests-trends/growth: warning }
  half of the file is in use:
    parameters: *usual
    set: { etcd_mvcc_db_total_size_in_use_in_bytes: 200000000 }
    expect: { etcd-requests-trends/fragmentation: healthy }
  less than half of one file is in use:
    parameters: *usual
    set: { 'etcd_mvcc_db_total_size_in_use_in_bytes{instance="m2:2379"}': 199999999 }
    expect: { etcd-requests-trends/fragmentation: warning, etcd-requests-trends/fragmentation/m2: warning }
  little is in use of a large file:
    parameters: *usual
    set: { etcd_mvcc_db_total_size_in_use_in_bytes: 104857600 }
    expect: { etcd-requests-trends/fragmentation: healthy }
  two members do not say how large their files are:
    parameters: *usual
    remove: 'etcd_mvcc_db_total_size_in_use_in_bytes{instance!="m3:2379"}'
    expect: { etcd-requests-trends/fragmentation: unknown }
