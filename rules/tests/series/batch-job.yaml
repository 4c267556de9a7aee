# The queries of the pack, on the series of a file for the textfile collector of node_exporter.
panopticon-tests: 1
rules: ../../batch-job.yaml
interval: 1h
samples: |
  up{job="backup",instance="db1:9100"} 1
series:
  'backup_last_success_timestamp_seconds{job="backup",instance="db1:9100"}': 0x23 86400x23 172800x12
tests:
  all is well:
    parameters: &usual { batch_job: backup, batch_metric: backup_last_success_timestamp_seconds }
    expect: { batch-job/last-success: healthy }
  the last run has failed:
    parameters: *usual
    series: { backup_last_success_timestamp_seconds: 0x23 86400x36 }
    expect: { batch-job/last-success: critical }
  no series is left:
    parameters: *usual
    remove: '{__name__=~".+"}'
    expect: { batch-job/last-success: unknown }
