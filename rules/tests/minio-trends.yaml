# MinIO trends, four nodes with a key server.
panopticon-tests: 1
rules: ../minio-trends.yaml
interval: 30s
samples: |
  minio_cluster_health_status{job="minio",instance="m1:9000",server="m1:9000"} 1
  minio_cluster_health_status{job="minio",instance="m2:9000",server="m2:9000"} 1
  minio_cluster_health_status{job="minio",instance="m3:9000",server="m3:9000"} 1
  minio_cluster_health_status{job="minio",instance="m4:9000",server="m4:9000"} 1
tests:
  all is well:
    answer: &well
      'sum by (instance) (rate(minio_cluster_kms_request_failure{job="minio"}[5m]) * 300 and minio_cluster_kms_request_failure{job="minio"})': |
        failed{instance="m1:9000"} 0
        failed{instance="m2:9000"} 0
        failed{instance="m3:9000"} 0
        failed{instance="m4:9000"} 0
      'sum by (instance) (rate(minio_cluster_kms_request_error{job="minio"}[5m]) * 300 and minio_cluster_kms_request_error{job="minio"})': |
        refused{instance="m1:9000"} 0
        refused{instance="m2:9000"} 0
        refused{instance="m3:9000"} 0
        refused{instance="m4:9000"} 0
      'sum by (instance) (rate(minio_cluster_kms_request_success{job="minio"}[5m]) * 300 and minio_cluster_kms_request_success{job="minio"})': |
        served{instance="m1:9000"} 1000
        served{instance="m2:9000"} 1000
        served{instance="m3:9000"} 1000
        served{instance="m4:9000"} 1000
    expect: { cluster: healthy, minio-trends/keys: healthy, minio-trends/refused: healthy }
    root-causes: []
  no key server is configured:
    answer:
      'sum by (instance) (rate(minio_cluster_kms_request_failure{job="minio"}[5m]) * 300 and minio_cluster_kms_request_failure{job="minio"})': '# no sample'
      'sum by (instance) (rate(minio_cluster_kms_request_error{job="minio"}[5m]) * 300 and minio_cluster_kms_request_error{job="minio"})': '# no sample'
      'sum by (instance) (rate(minio_cluster_kms_request_success{job="minio"}[5m]) * 300 and minio_cluster_kms_request_success{job="minio"})': '# no sample'
    expect: { cluster: healthy }
  nobody can compute anything:
    expect: { minio-trends/keys: unknown, minio-trends/refused: unknown }
  no node is scraped:
    answer: *well
    without: [m1, m2, m3, m4]
    expect: { minio-trends/keys: unknown, minio-trends/refused: unknown }
  5 % of the requests fail:
    answer: *well
    set: { failed: 50, served: 950 }
    expect: { minio-trends/keys: healthy }
  more than 5 % of the requests fail:
    answer: *well
    set: { failed: 51, served: 949 }
    expect: { minio-trends/keys: warning }
  less than half of the requests fail:
    answer: *well
    set: { failed: 499, served: 501 }
    expect: { minio-trends/keys: warning }
  half of the requests fail:
    answer: *well
    set: { failed: 500, served: 500 }
    expect: { minio-trends/keys: critical }
  the only request of five minutes fails:
    answer: *well
    set: { failed: 1, served: 0 }
    expect: { minio-trends/keys: critical }
  outage, the key server is down:
    answer: *well
    steps:
      - { at: 1m, set: { failed: 1000, served: 0 }, expect: { cluster: healthy } }
      - { at: 6m59s, expect: { cluster: healthy } }
      - { at: 7m, expect: { cluster: critical, minio-trends/keys: critical, minio-trends/refused: healthy } }
  outage, the key server no longer accepts the identity of MinIO:
    answer: *well
    steps:
      - { at: 1m, set: { refused: 1000, served: 0 }, expect: { cluster: healthy } }
      - { at: 6m59s, expect: { cluster: healthy } }
      - { at: 7m, expect: { cluster: critical, minio-trends/keys: healthy, minio-trends/refused: critical } }
  outage, the key server is down, and only one node has clients:
    answer: *well
    set: { served: 0, 'failed{instance="m2:9000"}': 40 }
    expect: { minio-trends/keys: critical, minio-trends/keys/m1: healthy }
  outage, the key is deleted, and only one node has clients:
    answer: *well
    set: { served: 0, 'refused{instance="m2:9000"}': 1 }
    expect: { minio-trends/refused: critical, minio-trends/refused/m1: healthy }
  everyday event, a quiet night without encrypted objects:
    answer: *well
    set: { served: 0 }
    expect: { cluster: healthy }
  everyday event, a client names a key that does not exist:
    answer: *well
    set: { refused: 300, served: 1 }
    expect: { cluster: healthy }
  everyday event, the key server restarts, and the only client gives up:
    answer: *well
    steps:
      - { at: 1m, set: { failed: 10, served: 0 }, expect: { cluster: healthy } }
      - { at: 6m, expect: { cluster: healthy } }
      - { at: 6m30s, set: { failed: 0 }, expect: { cluster: healthy } }
      - { at: 8m, expect: { cluster: healthy } }
  everyday event, a node is taken out:
    series:
      'minio_cluster_kms_request_failure{job="minio",instance="m1:9000",server="m1:9000"}': 0x20
      'minio_cluster_kms_request_failure{job="minio",instance="m2:9000",server="m1:9000"}': 0x20
      'minio_cluster_kms_request_failure{job="minio",instance="m3:9000",server="m1:9000"}': 0x20
      'minio_cluster_kms_request_error{job="minio",instance="m1:9000",server="m1:9000"}': 0x20
      'minio_cluster_kms_request_error{job="minio",instance="m2:9000",server="m1:9000"}': 0x20
      'minio_cluster_kms_request_error{job="minio",instance="m3:9000",server="m1:9000"}': 0x20
      'minio_cluster_kms_request_success{job="minio",instance="m1:9000",server="m1:9000"}': 0+100x20
      'minio_cluster_kms_request_success{job="minio",instance="m2:9000",server="m1:9000"}': 0+100x20
      'minio_cluster_kms_request_success{job="minio",instance="m3:9000",server="m1:9000"}': 0+100x20
    remove: '{instance="m4:9000"}'
    expect: { cluster: healthy }
  a number of failures that cannot be:
    answer: *well
    set: { failed: -1 }
    expect: { minio-trends/keys: unknown }
