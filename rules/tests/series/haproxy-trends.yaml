# The queries of the pack, on the series of HAProxy's own exporter.
panopticon-tests: 1
rules: ../../haproxy-trends.yaml
interval: 30s
samples: |
  up{job="haproxy",instance="lb1:8405"} 1
  haproxy_backend_http_responses_total{job="haproxy",instance="lb1:8405",proxy="shop",code="4xx"} 0
  haproxy_backend_http_responses_total{job="haproxy",instance="lb1:8405",proxy="shop",code="5xx"} 0
  haproxy_frontend_http_responses_total{job="haproxy",instance="lb1:8405",proxy="shop",code="4xx"} 0
  haproxy_frontend_http_responses_total{job="haproxy",instance="lb1:8405",proxy="shop",code="5xx"} 0
  haproxy_backend_client_aborts_total{job="haproxy",instance="lb1:8405",proxy="shop"} 0
series:
  'haproxy_backend_http_responses_total{job="haproxy",instance="lb1:8405",proxy="shop",code="2xx"}': 0+600x160
  'haproxy_frontend_http_responses_total{job="haproxy",instance="lb1:8405",proxy="shop",code="2xx"}': 0+600x160
tests:
  all is well:
    expect:
      haproxy-trends/errors: healthy
      haproxy-trends/frontends: healthy
      haproxy-trends/abandoned: healthy
      haproxy-trends/traffic: healthy
  the backend fails:
    series:
      'haproxy_backend_http_responses_total{code="2xx"}': 0+600x140 84000x19
      'haproxy_frontend_http_responses_total{code="2xx"}': 0+600x140 84000x19
      'haproxy_backend_http_responses_total{code="5xx"}': 0x140 600+600x19
      'haproxy_frontend_http_responses_total{code="5xx"}': 0x140 600+600x19
    expect: { haproxy-trends/errors: critical, haproxy-trends/frontends: critical }
  clients give up:
    series:
      'haproxy_backend_http_responses_total{code="2xx"}': 0+600x140 84000x19
      'haproxy_backend_http_responses_total{code="4xx"}': 0x140 600+600x19
      haproxy_backend_client_aborts_total: 0x140 600+600x19
    expect: { haproxy-trends/abandoned: critical }
  no request arrives:
    series: { 'haproxy_frontend_http_responses_total{code="2xx"}': 0+600x120 72000x39 }
    expect: { haproxy-trends/traffic: warning }
  no series is left:
    remove: '{__name__=~".+"}'
    expect: { haproxy-trends/up: critical }
