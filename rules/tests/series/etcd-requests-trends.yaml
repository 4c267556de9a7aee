# The queries of the pack, on the series of etcd.
panopticon-tests: 1
rules: ../../etcd-requests-trends.yaml
interval: 30s
samples: |
  up{job="etcd",instance="m1:2379"} 1
  up{job="etcd",instance="m2:2379"} 1
  up{job="etcd",instance="m3:2379"} 1
  grpc_server_handled_total{job="etcd",instance="m1:2379",grpc_type="unary",grpc_service="etcdserverpb.KV",grpc_method="Txn",grpc_code="Unavailable"} 0
  grpc_server_handled_total{job="etcd",instance="m2:2379",grpc_type="unary",grpc_service="etcdserverpb.KV",grpc_method="Txn",grpc_code="Unavailable"} 0
  grpc_server_handled_total{job="etcd",instance="m3:2379",grpc_type="unary",grpc_service="etcdserverpb.KV",grpc_method="Txn",grpc_code="Unavailable"} 0
  etcd_server_quota_backend_bytes{job="etcd",instance="m1:2379"} 2147483648
  etcd_server_quota_backend_bytes{job="etcd",instance="m2:2379"} 2147483648
  etcd_server_quota_backend_bytes{job="etcd",instance="m3:2379"} 2147483648
series:
  'grpc_server_handled_total{job="etcd",instance="m1:2379",grpc_type="unary",grpc_service="etcdserverpb.KV",grpc_method="Txn",grpc_code="OK"}': 0+600x40
  'grpc_server_handled_total{job="etcd",instance="m2:2379",grpc_type="unary",grpc_service="etcdserverpb.KV",grpc_method="Txn",grpc_code="OK"}': 0+600x40
  'grpc_server_handled_total{job="etcd",instance="m3:2379",grpc_type="unary",grpc_service="etcdserverpb.KV",grpc_method="Txn",grpc_code="OK"}': 0+600x40
  'etcd_mvcc_db_total_size_in_bytes{job="etcd",instance="m1:2379"}': 100000000+1000x40
  'etcd_mvcc_db_total_size_in_bytes{job="etcd",instance="m2:2379"}': 100000000+1000x40
  'etcd_mvcc_db_total_size_in_bytes{job="etcd",instance="m3:2379"}': 100000000+1000x40
tests:
  all is well:
    parameters: &usual { etcd_members: 3 }
    expect:
      etcd-requests-trends/failures: healthy
      etcd-requests-trends/methods: healthy
      etcd-requests-trends/growth: healthy
  transactions fail:
    parameters: *usual
    series:
      'grpc_server_handled_total{grpc_code="OK"}': 0+600x20 12000x19
      'grpc_server_handled_total{grpc_code="Unavailable"}': 0x20 600+600x19
    expect: { etcd-requests-trends/failures: critical, etcd-requests-trends/methods: critical }
  the database grows fast:
    parameters: *usual
    series: { etcd_mvcc_db_total_size_in_bytes: 100000000+10000000x40 }
    expect: { etcd-requests-trends/growth: warning }
  one instance is no target any more:
    parameters: *usual
    remove: '{instance="m3:2379"}'
    expect: { etcd-requests-trends/failures: warning, etcd-requests-trends/fragmentation: unknown }
  the database has grown by a byte each second for four hours:
    parameters: *usual
    series: { etcd_mvcc_db_total_size_in_bytes: 0+30x480, grpc_server_handled_total: 0+600x480 }
    set: { etcd_server_quota_backend_bytes: 20000 }
    expect: { etcd-requests-trends/growth: warning }
    explains: 'in_four_hours = 28800,'
