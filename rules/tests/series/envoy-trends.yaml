# The queries of the pack, on the series of Envoy's admin endpoint.
panopticon-tests: 1
rules: ../../envoy-trends.yaml
interval: 30s
samples: |
  up{job="envoy",instance="e1:9901"} 1
  envoy_http_downstream_rq_xx{job="envoy",instance="e1:9901",envoy_http_conn_manager_prefix="web",envoy_response_code_class="5"} 0
  envoy_http_downstream_rq_rx_reset{job="envoy",instance="e1:9901",envoy_http_conn_manager_prefix="web"} 0
  envoy_cluster_upstream_cx_none_healthy{job="envoy",instance="e1:9901",envoy_cluster_name="shop"} 0
  envoy_cluster_membership_healthy{job="envoy",instance="e1:9901",envoy_cluster_name="shop"} 2
series:
  'envoy_http_downstream_rq_xx{job="envoy",instance="e1:9901",envoy_http_conn_manager_prefix="web",envoy_response_code_class="2"}': 0+600x160
  'envoy_http_downstream_rq_xx{job="envoy",instance="e1:9901",envoy_http_conn_manager_prefix="admin",envoy_response_code_class="2"}': 0+1x160
  'envoy_cluster_upstream_rq_xx{job="envoy",instance="e1:9901",envoy_cluster_name="shop",envoy_response_code_class="2"}': 0+600x160
  'envoy_cluster_upstream_rq_time_count{job="envoy",instance="e1:9901",envoy_cluster_name="shop"}': 0+600x160
  'envoy_cluster_upstream_rq_time_sum{job="envoy",instance="e1:9901",envoy_cluster_name="shop"}': 0+12000x160
tests:
  all is well:
    expect:
      envoy-trends/errors: healthy
      envoy-trends/upstreams: healthy
      envoy-trends/abandoned: healthy
      envoy-trends/no-host: healthy
      envoy-trends/latency: healthy
      envoy-trends/traffic: healthy
  the upstream fails:
    series:
      'envoy_http_downstream_rq_xx{envoy_http_conn_manager_prefix="web",envoy_response_code_class="2"}': 0+600x140 84000x19
      'envoy_http_downstream_rq_xx{envoy_response_code_class="5"}': 0x140 600+600x19
      envoy_cluster_upstream_rq_xx: 0+600x140 84000x19
      'envoy_cluster_upstream_rq_xx{job="envoy",instance="e1:9901",envoy_cluster_name="shop",envoy_response_code_class="5"}': 0x140 600+600x19
    expect: { envoy-trends/errors: critical, envoy-trends/upstreams: critical }
  clients give up:
    series:
      'envoy_http_downstream_rq_xx{envoy_http_conn_manager_prefix="web",envoy_response_code_class="2"}': 0+600x140 84000x19
      envoy_http_downstream_rq_rx_reset: 0x140 600+600x19
    expect: { envoy-trends/abandoned: critical }
  no host is healthy:
    series: { envoy_cluster_upstream_cx_none_healthy: 0x140 600+600x19, envoy_cluster_membership_healthy: 2x140 0x19 }
    expect: { envoy-trends/no-host: critical }
  a host is back:
    series: { envoy_cluster_upstream_cx_none_healthy: 0x140 600+600x19, envoy_cluster_membership_healthy: 0x159 2x0 }
    expect: { envoy-trends/no-host: healthy }
  the upstream takes five seconds:
    series: { envoy_cluster_upstream_rq_time_sum: 0+12000x140 4680000+3000000x19 }
    expect: { envoy-trends/latency: warning }
  no request arrives:
    series:
      'envoy_http_downstream_rq_xx{envoy_http_conn_manager_prefix="web",envoy_response_code_class="2"}': 0+600x120 72000x39
    expect: { envoy-trends/traffic: warning }
  no series is left:
    remove: '{__name__=~".+"}'
    expect: { envoy-trends/up: critical }
