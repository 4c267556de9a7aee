# The queries of the pack, on the series of Thanos.
panopticon-tests: 1
rules: ../../thanos-trends.yaml
interval: 30s
samples: |
  up{job="thanos",instance="t1:10902"} 1
  thanos_objstore_bucket_operation_failures_total{job="thanos",instance="t1:10902",operation="get"} 0
  thanos_alert_queue_alerts_dropped_total{job="thanos",instance="t1:10902"} 0
  thanos_alert_sender_alerts_dropped_total{job="thanos",instance="t1:10902"} 0
  prometheus_rule_evaluation_failures_total{job="thanos",instance="t1:10902",rule_group="node"} 0
series:
  'http_requests_total{job="thanos",instance="t1:10902",handler="query",code="200"}': 0+600x160
  'http_requests_total{job="thanos",instance="t1:10902",handler="receive",code="200"}': 0+600x160
  'http_request_duration_seconds_count{job="thanos",instance="t1:10902",handler="query",code="200"}': 0+600x160
  'http_request_duration_seconds_count{job="thanos",instance="t1:10902",handler="receive",code="200"}': 0+600x160
  'http_request_duration_seconds_sum{job="thanos",instance="t1:10902",handler="query",code="200"}': 0+12x160
  'http_request_duration_seconds_sum{job="thanos",instance="t1:10902",handler="receive",code="200"}': 0+12x160
  'grpc_server_handled_total{job="thanos",instance="t1:10902",grpc_service="thanos.Store",grpc_method="Series",grpc_code="OK"}': 0+600x160
  'thanos_objstore_bucket_operations_total{job="thanos",instance="t1:10902",operation="get"}': 0+600x160
  'prometheus_rule_evaluations_total{job="thanos",instance="t1:10902",rule_group="node"}': 0+20x160
tests:
  all is well:
    parameters: &usual { thanos_job: thanos, thanos_instances: 1 }
    expect:
      thanos-trends/requests: healthy
      thanos-trends/all-requests: healthy
      thanos-trends/reads: healthy
      thanos-trends/object-store: healthy
      thanos-trends/alerts: healthy
      thanos-trends/rules: healthy
      thanos-trends/write-latency: healthy
      thanos-trends/read-latency: healthy
      thanos-trends/traffic: healthy
  all requests fail:
    parameters: *usual
    series:
      http_requests_total: 0+600x140 84000x19
      'http_requests_total{job="thanos",instance="t1:10902",handler="query",code="500"}': 0x140 600+600x19
    expect: { thanos-trends/requests: critical, thanos-trends/all-requests: critical }
  series cannot be read:
    parameters: *usual
    series:
      grpc_server_handled_total: 0+600x140 84000x19
      'grpc_server_handled_total{job="thanos",instance="t1:10902",grpc_service="thanos.Store",grpc_method="Series",grpc_code="Unavailable"}': 0x140 600+600x19
    expect: { thanos-trends/reads: critical }
  the bucket fails:
    parameters: *usual
    series: { thanos_objstore_bucket_operation_failures_total: 0x140 600+600x19 }
    expect: { thanos-trends/object-store: critical }
  the queue of alerts is full:
    parameters: *usual
    series: { thanos_alert_queue_alerts_dropped_total: 0x140 2+2x19 }
    expect: { thanos-trends/alerts: critical }
    explains: '20 alerts'
  alerts cannot be sent:
    parameters: *usual
    series: { thanos_alert_sender_alerts_dropped_total: 0x140 2+2x19 }
    expect: { thanos-trends/alerts: critical }
    explains: '20 alerts'
  a tenth of the rules fail:
    parameters: *usual
    series: { prometheus_rule_evaluation_failures_total: 0x140 2+2x19 }
    expect: { thanos-trends/rules: critical }
  few rules fail:
    parameters: *usual
    series: { prometheus_rule_evaluations_total: 0+600x160, prometheus_rule_evaluation_failures_total: 0+1x160 }
    expect: { thanos-trends/rules: healthy }
  requests take a minute:
    parameters: *usual
    series: { http_request_duration_seconds_sum: 0+12x140 37680+36000x19 }
    expect: { thanos-trends/write-latency: warning, thanos-trends/read-latency: warning }
  no request arrives:
    parameters: *usual
    series: { http_requests_total: 0+600x120 72000x39 }
    expect: { thanos-trends/traffic: warning }
