# The queries of the pack, on the series of an exporter for nginx's access log.
panopticon-tests: 1
rules: ../../access-log.yaml
interval: 30s
samples: |
  up{job="nginxlog",instance="gate1:4040"} 1
  nginx_http_response_count_total{job="nginxlog",instance="gate1:4040",vhost="wiki.example.org",status="502"} 0
series:
  'nginx_http_response_count_total{job="nginxlog",instance="gate1:4040",vhost="wiki.example.org",status="200"}': 0+600x160
  'nginx_http_response_count_total{job="nginxlog",instance="gate1:4040",vhost="shop.example.org",status="200"}': 0+60000x160
  'nginx_http_response_time_seconds_count{job="nginxlog",instance="gate1:4040",vhost="wiki.example.org",status="200"}': 0+600x160
  'nginx_http_response_time_seconds_sum{job="nginxlog",instance="gate1:4040",vhost="wiki.example.org",status="200"}': 0+12x160
tests:
  all is well:
    parameters: &usual { log_job: nginxlog, log_durations: nginx_http_response_time_seconds }
    expect: { access-log/errors: healthy, access-log/latency: healthy, access-log/traffic: healthy }
  the smaller site fails:
    parameters: *usual
    series:
      'nginx_http_response_count_total{vhost="wiki.example.org",status="200"}': 0+600x140 84000x19
      'nginx_http_response_count_total{status="502"}': 0x140 600+600x19
    expect: { access-log/errors: critical, access-log/errors/shop.example.org: healthy }
  requests take five seconds:
    parameters: *usual
    series: { nginx_http_response_time_seconds_sum: 0+12x140 4680+3000x19 }
    expect: { access-log/latency: warning }
  no request arrives for one site:
    parameters: *usual
    series: { 'nginx_http_response_count_total{vhost="wiki.example.org",status="200"}': 0+600x120 72000x39 }
    expect: { access-log/traffic: warning }
  the reader is no target any more:
    parameters: *usual
    remove: '{instance="gate1:4040"}'
    expect: { access-log/up: critical }
