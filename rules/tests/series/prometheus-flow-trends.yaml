# The queries of the pack, on the series of Prometheus.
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
  'prometheus_remote_storage_queue_highest_timestamp_seconds{job="prometheus",instance="p1:9090",remote_name="far",url="http://far/push"}': 0+30x40
  'prometheus_remote_storage_queue_highest_sent_timestamp_seconds{job="prometheus",instance="p1:9090",remote_name="far",url="http://far/push"}': -5+30x40
tests:
  all is well:
    expect:
      prometheus-flow-trends/remote-write: healthy
      prometheus-flow-trends/remote-behind: healthy
      prometheus-flow-trends/blocks: healthy
      prometheus-flow-trends/targets: healthy
      prometheus-flow-trends/discovery: healthy
      prometheus-flow-trends/restarts: healthy
  the remote store rejects samples:
    series: { prometheus_remote_storage_samples_failed_total: 0+3x20 30060+30000x19 }
    expect: { prometheus-flow-trends/remote-write: critical }
    explains: 'lost = 1)'
  a queue drops samples that it never tried to send:
    series: { prometheus_remote_storage_samples_total: 0x40 }
    expect: { prometheus-flow-trends/remote-write: critical }
    explains: 'lost = 1)'
  the remote store is down:
    series: { prometheus_remote_storage_queue_highest_sent_timestamp_seconds: 0+30x20 600x19 }
    expect: { prometheus-flow-trends/remote-behind: critical }
  nothing was ever sent:
    series: { prometheus_remote_storage_queue_highest_sent_timestamp_seconds: stale }
    expect: { prometheus-flow-trends/remote-behind: critical }
  blocks cannot be loaded:
    series: { prometheus_tsdb_reloads_failures_total: 0x20 1+1x19 }
    expect: { prometheus-flow-trends/blocks: warning }
    explains: '20 failures'
  blocks cannot be compacted:
    series: { prometheus_tsdb_compactions_failed_total: 0x20 1+1x19 }
    expect: { prometheus-flow-trends/blocks: warning }
    explains: '20 failures'
  targets are invalid:
    series: { prometheus_target_sync_failed_total: 0x20 1+1x19 }
    expect: { prometheus-flow-trends/targets: critical }
    explains: '20 failures'
  a refresh of targets fails:
    series: { prometheus_sd_refresh_failures_total: 0x20 1+1x19 }
    expect: { prometheus-flow-trends/discovery: warning }
    explains: '20 failures'
  Kubernetes refuses a watch:
    series: { prometheus_sd_kubernetes_failures_total: 0x20 1+1x19 }
    expect: { prometheus-flow-trends/discovery: warning }
    explains: '20 failures'
  Consul is not reached:
    series: { prometheus_sd_consul_rpc_failures_total: 0x20 1+1x19 }
    expect: { prometheus-flow-trends/discovery: warning }
    explains: '20 failures'
  a file of targets is broken:
    series: { prometheus_sd_file_read_errors_total: 0x20 1+1x19 }
    expect: { prometheus-flow-trends/discovery: warning }
    explains: '20 failures'
  a name is not resolved:
    series: { prometheus_sd_dns_lookup_failures_total: 0x20 1+1x19 }
    expect: { prometheus-flow-trends/discovery: warning }
    explains: '20 failures'
  the server crashes every minute:
    series: { process_start_time_seconds: 0x20 630x1 690x1 750x1 810x1 870x1 930x1 990x1 1050x1 1110x1 1170x1 }
    expect: { prometheus-flow-trends/restarts: critical }
    explains: '10 restarts'
  an agent has no blocks:
    series:
      prometheus_tsdb_head_samples_appended_total: stale
      prometheus_tsdb_reloads_failures_total: stale
      prometheus_tsdb_compactions_failed_total: stale
      'prometheus_agent_samples_appended_total{job="prometheus",instance="p1:9090",type="float"}': 0+30000x40
    add: { 'prometheus_agent_active_series{job="prometheus",instance="p1:9090"}': 1000 }
    expect:
      prometheus-flow-trends/blocks: healthy
      prometheus-flow-trends/remote-write: healthy
      prometheus-flow-trends/remote-behind: healthy
      prometheus-flow-trends/targets: healthy
      prometheus-flow-trends/discovery: healthy
  a process lives for half a minute:
    series: { process_start_time_seconds: 0x30 930x0 960x0 990x0 1020x0 1050x0 1080x0 1110x0 1140x0 1170x0 1200x0 }
    expect: { prometheus-flow-trends/restarts: critical }
    explains: '10 restarts'
  the clock is corrected, and moves an old start time:
    series: { process_start_time_seconds: -9000+40x40 }
    expect: { prometheus-flow-trends/restarts: healthy }
  one remote store rejects samples, and another gets none:
    series:
      'prometheus_remote_storage_samples_failed_total{remote_name="far"}': 0+3x40
      'prometheus_remote_storage_samples_total{remote_name="far"}': 0+30x40
      'prometheus_remote_storage_samples_failed_total{job="prometheus",instance="p1:9090",remote_name="new",url="http://new/push"}': 0x40
      'prometheus_remote_storage_samples_total{job="prometheus",instance="p1:9090",remote_name="new",url="http://new/push"}': 0x40
    expect: { prometheus-flow-trends/remote-write: critical }
    explains: 'lost = 0.1)'
  the remote store is half a minute behind:
    series: { prometheus_remote_storage_queue_highest_sent_timestamp_seconds: -30+30x40 }
    expect: { prometheus-flow-trends/remote-behind: healthy }
  counters of failures have grown for longer than their ranges:
    series:
      '{remote_name="far"}': stale
      prometheus_tsdb_reloads_failures_total: 0+30x480
      prometheus_tsdb_compactions_failed_total: 0+30x480
      prometheus_tsdb_head_samples_appended_total: 0+30x480
      prometheus_sd_refresh_failures_total: 0+30.125x480
    expect: { prometheus-flow-trends/blocks: warning, prometheus-flow-trends/discovery: warning }
    explains: ['reloads = 10800, compactions = 10800', 'appended = 1, refreshes = 602.5,']
