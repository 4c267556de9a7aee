# The queries of the pack, on the series of an OpenTelemetry SDK that pushes.
panopticon-tests: 1
rules: ../../pushed-job.yaml
interval: 30s
samples: |
  target_info{job="shop",instance="s2",service_version="1.0"} 1
series:
  'target_info{job="shop",instance="s1",service_version="1.0"}': 1x40
tests:
  all is well:
    parameters: &usual { pushed_job: shop, pushed_metric: target_info }
    expect: { pushed-job/up: healthy }
  no instance pushes any more:
    parameters: *usual
    series: { target_info: 1x20 _x20 }
    expect: { pushed-job/up: critical }
