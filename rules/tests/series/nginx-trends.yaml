# The queries of the pack, on the series of nginx-prometheus-exporter.
panopticon-tests: 1
rules: ../../nginx-trends.yaml
interval: 30s
samples: |
  up{job="nginx",instance="w1:9113"} 1
series:
  'nginx_connections_accepted{job="nginx",instance="w1:9113"}': 0+100x160
  'nginx_connections_handled{job="nginx",instance="w1:9113"}': 0+100x160
  'nginx_http_requests_total{job="nginx",instance="w1:9113"}': 0+600x160
tests:
  all is well:
    expect: { nginx-trends/dropped: healthy, nginx-trends/traffic: healthy }
  connections are dropped:
    series: { nginx_connections_handled: 0+100x140 14050+50x19 }
    expect: { nginx-trends/dropped: critical }
  no request arrives:
    series: { nginx_http_requests_total: 0+600x120 72000x39 }
    expect: { nginx-trends/traffic: warning }
  no series is left:
    remove: '{__name__=~".+"}'
    expect: { nginx-trends/dropped: unknown }
