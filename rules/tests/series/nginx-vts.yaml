# The queries of the pack, on the series of nginx-module-vts.
panopticon-tests: 1
rules: ../../nginx-vts.yaml
interval: 30s
samples: |
  up{job="nginx-vts",instance="w1:80"} 1
  nginx_vts_server_requests_total{job="nginx-vts",instance="w1:80",host="shop.example.org",code="5xx"} 0
  nginx_vts_server_requests_total{job="nginx-vts",instance="w1:80",host="*",code="5xx"} 0
  nginx_vts_upstream_requests_total{job="nginx-vts",instance="w1:80",upstream="shop",backend="10.0.0.5:80",code="5xx"} 0
series:
  'nginx_vts_server_requests_total{job="nginx-vts",instance="w1:80",host="shop.example.org",code="2xx"}': 0+600x160
  'nginx_vts_server_requests_total{job="nginx-vts",instance="w1:80",host="*",code="2xx"}': 0+600x160
  'nginx_vts_server_request_seconds_total{job="nginx-vts",instance="w1:80",host="shop.example.org"}': 0+12x160
  'nginx_vts_server_request_seconds_total{job="nginx-vts",instance="w1:80",host="*"}': 0+12x160
  'nginx_vts_upstream_requests_total{job="nginx-vts",instance="w1:80",upstream="shop",backend="10.0.0.5:80",code="2xx"}': 0+600x160
tests:
  all is well:
    parameters: &usual { nginx_vts_servers: 1 }
    expect:
      nginx-vts/errors: healthy
      nginx-vts/upstreams: healthy
      nginx-vts/latency: healthy
      nginx-vts/traffic: healthy
  the upstream fails:
    parameters: *usual
    series:
      'nginx_vts_server_requests_total{code="2xx"}': 0+600x140 84000x19
      'nginx_vts_upstream_requests_total{code="2xx"}': 0+600x140 84000x19
      'nginx_vts_server_requests_total{code="5xx"}': 0x140 600+600x19
      'nginx_vts_upstream_requests_total{code="5xx"}': 0x140 600+600x19
    expect: { nginx-vts/errors: critical, nginx-vts/upstreams: critical }
  requests take five seconds:
    parameters: *usual
    series: { nginx_vts_server_request_seconds_total: 0+12x140 4680+3000x19 }
    expect: { nginx-vts/latency: warning }
  no request arrives:
    parameters: *usual
    series: { 'nginx_vts_server_requests_total{code="2xx"}': 0+600x120 72000x39 }
    expect: { nginx-vts/traffic: warning }
  one instance is no target any more:
    parameters: *usual
    remove: '{instance="w1:80"}'
    expect: { nginx-vts/up: critical }
