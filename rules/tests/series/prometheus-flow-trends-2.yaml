# The queries of the pack, on the series of Prometheus 2.
panopticon-tests: 1
rules: ../../prometheus-flow-trends.yaml
interval: 30s
samples: |
  up{job="prometheus",instance="p1:9090"} 1
  process_start_time_seconds{job="prometheus",instance="p1:9090"} 0
  prometheus_tsdb_reloads_failures_total{job="prometheus",instance="p1:9090"} 0
  prometheus_tsdb_compactions_failed_total{job="prometheus",instance="p1:9090"} 0
  prometheus_target_sync_failed_total{job="prometheus",instance="p1:9090",scrape_job="node"} 0
  prometheus_remote_storage_samples_pending{job="prometheus",instance="p1:9090",remote_name="far",url="http://far/push"} 100
  prometheus_sd_refresh_failures_total{job="prometheus",instance="p1:9090",mechanism="http"} 0
  prometheus_sd_kubernetes_failures_total{job="prometheus",instance="p1:9090"} 0
  prometheus_sd_consul_rpc_failures_total{job="prometheus",instance="p1:9090"} 0
  prometheus_sd_file_read_errors_total{job="prometheus",instance="p1:9090"} 0
  prometheus_sd_dns_lookup_failures_total{job="prometheus",instance="p1:9090"} 0
series:
  'prometheus_tsdb_head_samples_appended_total{job="prometheus",instance="p1:9090",type="float"}': 0+30000x40
  'prometheus_remote_storage_samples_total{job="prometheus",instance="p1:9090",remote_name="far",url="http://far/push"}': 0+30000x40
  'prometheus_remote_storage_samples_failed_total{job="prometheus",instance="p1:9090",remote_name="far",url="http://far/push"}': 0+3x40
  'prometheus_remote_storage_highest_timestamp_in_seconds{job="prometheus",instance="p1:9090"}': 0+30x40
  'prometheus_remote_storage_queue_highest_sent_timestamp_seconds{job="prometheus",instance="p1:9090",remote_name="far",url="http://far/push"}': -5+30x40
tests:
  all is well:
    expect: { prometheus-flow-trends/remote-behind: healthy }
  the remote store is down:
    series: { prometheus_remote_storage_queue_highest_sent_timestamp_seconds: 0+30x20 600x19 }
    expect: { prometheus-flow-trends/remote-behind: critical }
  nothing was ever sent:
    series: { prometheus_remote_storage_queue_highest_sent_timestamp_seconds: stale }
    expect: { prometheus-flow-trends/remote-behind: critical }
  an agent has no blocks:
    series:
      prometheus_tsdb_head_samples_appended_total: stale
      prometheus_tsdb_reloads_failures_total: stale
      prometheus_tsdb_compactions_failed_total: stale
      'prometheus_agent_samples_appended_total{job="prometheus",instance="p1:9090",type="float"}': 0+30000x40
    add: { 'prometheus_agent_active_series{job="prometheus",instance="p1:9090"}': 1000 }
    expect: { prometheus-flow-trends/remote-behind: healthy }
  one remote store is in time, and another was never reached since the start:
    set: { process_start_time_seconds: 400 }
    add: { 'prometheus_remote_storage_samples_pending{job="prometheus",instance="p1:9090",remote_name="new",url="http://new/push"}': 5 }
    expect: { prometheus-flow-trends/remote-behind: critical }
    explains: 'behind = 800'
