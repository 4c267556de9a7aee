# The queries of the pack, on the series of the Pushgateway.
panopticon-tests: 1
rules: ../../pushgateway-job.yaml
interval: 1h
series:
  'push_time_seconds{job="backup",instance="db1"}': 0x23 86400x23 172800x12
tests:
  all is well:
    parameters: &usual { push_job: backup }
    expect: { pushgateway-job/last-push: healthy }
  the last run pushed nothing:
    parameters: *usual
    series: { push_time_seconds: 0x23 86400x36 }
    expect: { pushgateway-job/last-push: critical }
