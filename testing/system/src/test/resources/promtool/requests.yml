# What a real Prometheus makes of the short windows of http-service.yaml. A fifth of the requests fail for ten minutes,
# and each takes three seconds. Probes, calls to other hosts and answers with 4xx must not count as failures.
evaluation_interval: 1m
tests:
  - interval: 15s
    input_series:
      - { series: 'http_requests_total{job="search",instance="a",status="200"}', values: '0+60x60' }
      - { series: 'http_requests_total{job="search",instance="a",status="500"}', values: '0+15x40 600x20' }
      - { series: 'http_requests_total{job="search",instance="a",status="200",handler="/health"}', values: '0+15x60' }
      - { series: 'http_request_duration_seconds_count{job="search",instance="a",path="/"}', values: '0+75x60' }
      - { series: 'http_request_duration_seconds_sum{job="search",instance="a",path="/"}', values: '0+225x60' }
      - { series: 'http_client_requests_seconds_count{job="shop",client_name="search.prod.svc.cluster.local",status="CLIENT_ERROR"}', values: '0+15x60' }
      - { series: 'http_client_requests_seconds_count{job="shop",client_name="search.example.com",status="500"}', values: '0+15x60' }
      - { series: 'http_client_request_duration_seconds_count{job="mail",server_address="search",error_type="timeout"}', values: '0+30x60' }
      - { series: 'http_client_request_duration_seconds_count{job="mail",server_address="search",error_type="404"}', values: '0+30x60' }
      - { series: 'http_client_request_duration_seconds_count{job="mail",server_address="search"}', values: '0+30x60' }
    promql_expr_test:
      - expr: 'count(up{job="search"})'
        eval_time: 10m
        exp_samples: []
      - expr: 'sum by (instance) (increase(http_server_request_duration_seconds_count{job="search",http_route!~"/metrics|/health|/healthz|/livez|/readyz|/ping"}[1m])) or sum by (instance) (increase(http_requests_received_total{job="search",endpoint!~"/metrics|/health|/healthz|/livez|/readyz|/ping"}[1m])) or sum by (instance) (increase(http_requests_total{job="search",handler!~"/metrics|/health|/healthz|/livez|/readyz|/ping"}[1m])) or sum by (instance) (increase(http_request_duration_seconds_count{job="search",path!~"/metrics|/health|/healthz|/livez|/readyz|/ping"}[1m])) or sum by (instance) (increase(flask_http_request_duration_seconds_count{job="search",path!~"/metrics|/health|/healthz|/livez|/readyz|/ping"}[1m]))'
        eval_time: 10m
        exp_samples: [{ labels: '{instance="a"}', value: 300 }]
      - expr: 'sum by (instance) (increase(http_server_request_duration_seconds_count{job="search",http_route!~"/metrics|/health|/healthz|/livez|/readyz|/ping",http_response_status_code=~"5.."}[1m])) or sum by (instance) (increase(http_requests_received_total{job="search",endpoint!~"/metrics|/health|/healthz|/livez|/readyz|/ping",code=~"5.."}[1m])) or sum by (instance) (increase(http_requests_total{job="search",handler!~"/metrics|/health|/healthz|/livez|/readyz|/ping",status=~"5.."}[1m]) or increase(http_requests_total{job="search",handler!~"/metrics|/health|/healthz|/livez|/readyz|/ping",code=~"5.."}[1m]) or increase(http_requests_total{job="search",handler!~"/metrics|/health|/healthz|/livez|/readyz|/ping",status_code=~"5.."}[1m])) or sum by (instance) (increase(http_request_duration_seconds_count{job="search",path!~"/metrics|/health|/healthz|/livez|/readyz|/ping",status=~"5.."}[1m]) or increase(http_request_duration_seconds_count{job="search",path!~"/metrics|/health|/healthz|/livez|/readyz|/ping",code=~"5.."}[1m]) or increase(http_request_duration_seconds_count{job="search",path!~"/metrics|/health|/healthz|/livez|/readyz|/ping",status_code=~"5.."}[1m])) or sum by (instance) (increase(flask_http_request_duration_seconds_count{job="search",path!~"/metrics|/health|/healthz|/livez|/readyz|/ping",status=~"5.."}[1m]))'
        eval_time: 10m
        exp_samples: [{ labels: '{instance="a"}', value: 60 }]
      - expr: 'sum by (instance) (increase(http_server_request_duration_seconds_count{job="search",http_route!~"/metrics|/health|/healthz|/livez|/readyz|/ping",http_response_status_code=~"5.."}[1m])) or sum by (instance) (increase(http_requests_received_total{job="search",endpoint!~"/metrics|/health|/healthz|/livez|/readyz|/ping",code=~"5.."}[1m])) or sum by (instance) (increase(http_requests_total{job="search",handler!~"/metrics|/health|/healthz|/livez|/readyz|/ping",status=~"5.."}[1m]) or increase(http_requests_total{job="search",handler!~"/metrics|/health|/healthz|/livez|/readyz|/ping",code=~"5.."}[1m]) or increase(http_requests_total{job="search",handler!~"/metrics|/health|/healthz|/livez|/readyz|/ping",status_code=~"5.."}[1m])) or sum by (instance) (increase(http_request_duration_seconds_count{job="search",path!~"/metrics|/health|/healthz|/livez|/readyz|/ping",status=~"5.."}[1m]) or increase(http_request_duration_seconds_count{job="search",path!~"/metrics|/health|/healthz|/livez|/readyz|/ping",code=~"5.."}[1m]) or increase(http_request_duration_seconds_count{job="search",path!~"/metrics|/health|/healthz|/livez|/readyz|/ping",status_code=~"5.."}[1m])) or sum by (instance) (increase(flask_http_request_duration_seconds_count{job="search",path!~"/metrics|/health|/healthz|/livez|/readyz|/ping",status=~"5.."}[1m]))'
        eval_time: 11m
        exp_samples: [{ labels: '{instance="a"}', value: 0 }]
      - expr: 'sum by (instance) (increase(http_server_request_duration_seconds_count{job="search",http_route!~"/metrics|/health|/healthz|/livez|/readyz|/ping|.*/(events|sse|stream)",http_response_status_code!="101"}[1m])) or sum by (instance) (increase(http_request_duration_seconds_count{job="search",path!~"/metrics|/health|/healthz|/livez|/readyz|/ping|.*/(events|sse|stream)",handler!~"/metrics|/health|/healthz|/livez|/readyz|/ping|.*/(events|sse|stream)",endpoint!~"/metrics|/health|/healthz|/livez|/readyz|/ping|.*/(events|sse|stream)",code!="101",status!="101",status_code!="101"}[1m])) or sum by (instance) (increase(flask_http_request_duration_seconds_count{job="search",path!~"/metrics|/health|/healthz|/livez|/readyz|/ping|.*/(events|sse|stream)",status!="101"}[1m]))'
        eval_time: 10m
        exp_samples: [{ labels: '{instance="a"}', value: 300 }]
      - expr: 'sum by (instance) (increase(http_server_request_duration_seconds_sum{job="search",http_route!~"/metrics|/health|/healthz|/livez|/readyz|/ping|.*/(events|sse|stream)",http_response_status_code!="101"}[1m])) or sum by (instance) (increase(http_request_duration_seconds_sum{job="search",path!~"/metrics|/health|/healthz|/livez|/readyz|/ping|.*/(events|sse|stream)",handler!~"/metrics|/health|/healthz|/livez|/readyz|/ping|.*/(events|sse|stream)",endpoint!~"/metrics|/health|/healthz|/livez|/readyz|/ping|.*/(events|sse|stream)",code!="101",status!="101",status_code!="101"}[1m])) or sum by (instance) (increase(flask_http_request_duration_seconds_sum{job="search",path!~"/metrics|/health|/healthz|/livez|/readyz|/ping|.*/(events|sse|stream)",status!="101"}[1m]))'
        eval_time: 10m
        exp_samples: [{ labels: '{instance="a"}', value: 900 }]
      - expr: 'sum by (job) (increase(http_client_requests_seconds_count{client_name=~"(search|)([.][^.]+[.]svc([.].+)?)?",client_name=~"[^.].*"}[1m])) or sum by (job) (increase(http_client_request_duration_seconds_count{server_address=~"(search|)([.][^.]+[.]svc([.].+)?)?",server_address=~"[^.].*"}[1m]))'
        eval_time: 10m
        exp_samples: [{ labels: '{job="shop"}', value: 60 }, { labels: '{job="mail"}', value: 360 }]
      - expr: 'sum by (job) (increase(http_client_requests_seconds_count{client_name=~"(search|)([.][^.]+[.]svc([.].+)?)?",client_name=~"[^.].*",status=~"5..|CLIENT_ERROR|IO_ERROR"}[1m])) or sum by (job) (increase(http_client_request_duration_seconds_count{server_address=~"(search|)([.][^.]+[.]svc([.].+)?)?",server_address=~"[^.].*",error_type!~"|4.."}[1m]))'
        eval_time: 10m
        exp_samples: [{ labels: '{job="shop"}', value: 60 }, { labels: '{job="mail"}', value: 120 }]
