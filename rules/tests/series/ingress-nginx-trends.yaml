# The queries of the pack, on the series of ingress-nginx.
panopticon-tests: 1
rules: ../../ingress-nginx-trends.yaml
interval: 30s
samples: |
  up{job="ingress-nginx-controller-metrics",instance="i1:10254"} 1
series:
  'nginx_ingress_controller_requests{job="ingress-nginx-controller-metrics",instance="i1:10254",namespace="shop",ingress="web",status="200"}': 0+600x160
  'nginx_ingress_controller_request_duration_seconds_count{job="ingress-nginx-controller-metrics",instance="i1:10254",namespace="shop",ingress="web",status="200"}': 0+600x160
  'nginx_ingress_controller_request_duration_seconds_sum{job="ingress-nginx-controller-metrics",instance="i1:10254",namespace="shop",ingress="web",status="200"}': 0+12x160
tests:
  all is well:
    expect:
      ingress-nginx-trends/errors: healthy
      ingress-nginx-trends/abandoned: healthy
      ingress-nginx-trends/hanging: healthy
      ingress-nginx-trends/latency: healthy
      ingress-nginx-trends/traffic: healthy
  the service fails:
    series:
      nginx_ingress_controller_requests: 0+600x140 84000x19
      'nginx_ingress_controller_requests{job="ingress-nginx-controller-metrics",instance="i1:10254",namespace="shop",ingress="web",status="503"}': 0x140 600+600x19
    expect: { ingress-nginx-trends/errors: critical }
  clients give up after ten seconds:
    series:
      nginx_ingress_controller_requests: 0+600x140 84000x19
      nginx_ingress_controller_request_duration_seconds_count: 0+600x140 84000x19
      'nginx_ingress_controller_requests{job="ingress-nginx-controller-metrics",instance="i1:10254",namespace="shop",ingress="web",status="499"}': 0x140 600+600x19
      'nginx_ingress_controller_request_duration_seconds_count{job="ingress-nginx-controller-metrics",instance="i1:10254",namespace="shop",ingress="web",status="499"}': 0x140 600+600x19
      'nginx_ingress_controller_request_duration_seconds_sum{job="ingress-nginx-controller-metrics",instance="i1:10254",namespace="shop",ingress="web",status="499"}': 0x140 6000+6000x19
    expect: { ingress-nginx-trends/abandoned: critical, ingress-nginx-trends/hanging: critical }
  requests take five seconds:
    series: { nginx_ingress_controller_request_duration_seconds_sum: 0+12x140 4680+3000x19 }
    expect: { ingress-nginx-trends/latency: warning }
  no request arrives:
    series: { nginx_ingress_controller_requests: 0+600x120 72000x39 }
    expect: { ingress-nginx-trends/traffic: warning }
  no series is left:
    remove: '{__name__=~".+"}'
    expect: { ingress-nginx-trends/up: critical }
