# The queries of the pack, on the series of Mimir.
panopticon-tests: 1
rules: ../../mimir-trends.yaml
interval: 30s
samples: |
  up{job="mimir",instance="m1:8080"} 1
  up{job="mimir",instance="m2:8080"} 1
  cortex_query_frontend_queue_length{job="mimir",instance="m1:8080",user="anonymous"} 0
  cortex_query_frontend_queue_length{job="mimir",instance="m2:8080",user="anonymous"} 0
  cortex_query_scheduler_queue_length{job="mimir",instance="m1:8080",user="anonymous"} 0
  cortex_query_scheduler_queue_length{job="mimir",instance="m2:8080",user="anonymous"} 0
series:
  'cortex_request_duration_seconds_count{job="mimir",instance="m1:8080",method="POST",route="api_v1_push",status_code="200"}': 0+600x160
  'cortex_request_duration_seconds_count{job="mimir",instance="m2:8080",method="POST",route="api_v1_push",status_code="200"}': 0+600x160
  'cortex_request_duration_seconds_count{job="mimir",instance="m1:8080",method="POST",route="prometheus_api_v1_query",status_code="200"}': 0+600x160
  'cortex_request_duration_seconds_count{job="mimir",instance="m2:8080",method="POST",route="prometheus_api_v1_query",status_code="200"}': 0+600x160
  'cortex_request_duration_seconds_sum{job="mimir",instance="m1:8080",method="POST",route="api_v1_push",status_code="200"}': 0+12x160
  'cortex_request_duration_seconds_sum{job="mimir",instance="m2:8080",method="POST",route="api_v1_push",status_code="200"}': 0+12x160
  'cortex_request_duration_seconds_sum{job="mimir",instance="m1:8080",method="POST",route="prometheus_api_v1_query",status_code="200"}': 0+12x160
  'cortex_request_duration_seconds_sum{job="mimir",instance="m2:8080",method="POST",route="prometheus_api_v1_query",status_code="200"}': 0+12x160
  'cortex_distributor_received_samples_total{job="mimir",instance="m1:8080",user="anonymous"}': 0+60000x160
  'cortex_distributor_received_samples_total{job="mimir",instance="m2:8080",user="anonymous"}': 0+60000x160
  'cortex_ingester_ingested_samples_total{job="mimir",instance="m1:8080",user="anonymous"}': 0+60000x160
  'cortex_ingester_ingested_samples_total{job="mimir",instance="m2:8080",user="anonymous"}': 0+60000x160
  'cortex_ingester_ingested_samples_failures_total{job="mimir",instance="m1:8080",user="anonymous"}': 0+5x160
  'cortex_ingester_ingested_samples_failures_total{job="mimir",instance="m2:8080",user="anonymous"}': 0+5x160
  'cortex_discarded_samples_total{job="mimir",instance="m1:8080",user="anonymous",reason="rate_limited"}': 0+5x160
  'cortex_discarded_samples_total{job="mimir",instance="m2:8080",user="anonymous",reason="rate_limited"}': 0+5x160
tests:
  all is well:
    parameters: &usual { mimir_job: mimir, mimir_instances: 2 }
    expect:
      mimir-trends/requests: healthy
      mimir-trends/all-requests: healthy
      mimir-trends/routes: healthy
      mimir-trends/refused: healthy
      mimir-trends/waiting: healthy
      mimir-trends/write-latency: healthy
      mimir-trends/read-latency: healthy
      mimir-trends/traffic: healthy
  all requests fail:
    parameters: *usual
    series:
      cortex_request_duration_seconds_count: 0+600x140 84000x19
      'cortex_request_duration_seconds_count{job="mimir",instance="m1:8080",method="POST",route="api_v1_push",status_code="500"}': 0x140 600+600x19
      'cortex_request_duration_seconds_count{job="mimir",instance="m2:8080",method="POST",route="api_v1_push",status_code="500"}': 0x140 600+600x19
    expect: { mimir-trends/requests: critical, mimir-trends/all-requests: critical, mimir-trends/routes: critical }
  samples are over the rate limit:
    parameters: *usual
    series: { cortex_discarded_samples_total: 0+5x140 30700+30000x19 }
    expect: { mimir-trends/refused: warning }
  ingesters reject samples:
    parameters: *usual
    series: { cortex_ingester_ingested_samples_failures_total: 0+5x140 30700+30000x19 }
    expect: { mimir-trends/refused: warning }
  queries wait in the frontend:
    parameters: *usual
    series: { cortex_query_frontend_queue_length: 0x140 20x19 }
    expect: { mimir-trends/waiting: critical }
  queries wait in the scheduler:
    parameters: *usual
    series: { cortex_query_scheduler_queue_length: 0x140 20x19 }
    expect: { mimir-trends/waiting: critical }
  requests take a minute:
    parameters: *usual
    series: { cortex_request_duration_seconds_sum: 0+12x140 37680+36000x19 }
    expect: { mimir-trends/write-latency: warning, mimir-trends/read-latency: warning }
  no request arrives:
    parameters: *usual
    series: { cortex_request_duration_seconds_count: 0+600x120 72000x39 }
    expect: { mimir-trends/traffic: warning }
  one instance is no target any more:
    parameters: *usual
    remove: '{instance="m2:8080"}'
    expect: { mimir-trends/requests: critical, mimir-trends/refused: critical, mimir-trends/waiting: critical }
