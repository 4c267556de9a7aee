# The queries of the pack, on the series of MinIO.
panopticon-tests: 1
rules: ../../minio-trends.yaml
interval: 30s
samples: |
  up{job="minio",instance="m1:9000"} 1
  minio_cluster_health_status{job="minio",instance="m1:9000",server="m1:9000"} 1
series:
  'minio_cluster_kms_request_success{job="minio",instance="m1:9000",server="m1:9000"}': 0+300x40
  'minio_cluster_kms_request_failure{job="minio",instance="m1:9000",server="m1:9000"}': 0+1x40
  'minio_cluster_kms_request_error{job="minio",instance="m1:9000",server="m1:9000"}': 0+1x40
tests:
  all is well:
    expect: { minio-trends/keys: healthy, minio-trends/refused: healthy }
  the key service fails:
    series:
      minio_cluster_kms_request_success: 0+300x20 6000x19
      minio_cluster_kms_request_failure: 0+1x20 320+300x19
    expect: { minio-trends/keys: critical }
  the key service refuses every request:
    series: { minio_cluster_kms_request_success: 0+300x20 6000x19, minio_cluster_kms_request_error: 0+1x20 320+300x19 }
    expect: { minio-trends/refused: critical }
    explains: '3000 requests'
  no series is left:
    remove: '{__name__=~".+"}'
    expect: { minio-trends/keys: unknown, minio-trends/refused: unknown }
