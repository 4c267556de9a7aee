# The way of samples through Prometheus, two servers. Samples answer none of its queries.
panopticon-tests: 1
rules: ../prometheus-flow-trends.yaml
samples: |
  up{job="prometheus",instance="p1:9090"} 1
tests:
  all is well:
    parameters: &usual { prometheus_servers: 2 }
    answer:
      'rate(prometheus_tsdb_head_samples_appended_total{job="prometheus"}[5m]) or rate(prometheus_agent_samples_appended_total{job="prometheus"}[5m])': |
        a{instance="p1:9090"} 1000
        a{instance="p2:9090"} 1000
      'max by (instance) (rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) / (rate(prometheus_remote_storage_samples_total{job="prometheus"}[5m]) > rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) or rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) > 0))': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
      'max by (instance) (max_over_time(prometheus_remote_storage_queue_highest_timestamp_seconds{job="prometheus"}[5m]) - (max_over_time(prometheus_remote_storage_queue_highest_sent_timestamp_seconds{job="prometheus"}[5m]) or 0 * prometheus_remote_storage_samples_pending{job="prometheus"} + on (instance) group_left () process_start_time_seconds{job="prometheus"}))': |
        a{instance="p1:9090"} 3
        a{instance="p2:9090"} 3
      'max by (instance) (max_over_time(prometheus_remote_storage_highest_timestamp_in_seconds{job="prometheus"}[5m]) - ignoring (remote_name, url) group_right () (max_over_time(prometheus_remote_storage_queue_highest_sent_timestamp_seconds{job="prometheus"}[5m]) or 0 * prometheus_remote_storage_samples_pending{job="prometheus"} + on (instance) group_left () process_start_time_seconds{job="prometheus"}))': '# no sample'
      'rate(prometheus_tsdb_reloads_failures_total{job="prometheus"}[3h]) * 10800 or 0 * prometheus_agent_active_series{job="prometheus"}': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
      'rate(prometheus_tsdb_compactions_failed_total{job="prometheus"}[3h]) * 10800 or 0 * prometheus_agent_active_series{job="prometheus"}': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
      'rate(prometheus_target_sync_failed_total{job="prometheus"}[30m]) * 1800': |
        a{instance="p1:9090",scrape_job="a"} 0
        a{instance="p2:9090",scrape_job="a"} 0
      'rate(prometheus_sd_refresh_failures_total{job="prometheus"}[10m]) * 600': |
        a{instance="p1:9090",mechanism="dns"} 0
        a{instance="p2:9090",mechanism="dns"} 0
      'rate(prometheus_sd_kubernetes_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_consul_rpc_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_file_read_errors_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_dns_lookup_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'resets((time() / 3 - process_start_time_seconds{job="prometheus"})[30m:10s]) * (time() - max_over_time(process_start_time_seconds{job="prometheus"}[30m]) < bool 3600)': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
    expect: { cluster: healthy, prometheus-flow-trends/remote-write: healthy, prometheus-flow-trends/remote-behind: healthy, prometheus-flow-trends/blocks: healthy, prometheus-flow-trends/targets: healthy, prometheus-flow-trends/discovery: healthy, prometheus-flow-trends/restarts: healthy }
    root-causes: []
  nobody can compute anything:
    parameters: *usual
    expect: { cluster: unknown, prometheus-flow-trends/remote-write: unknown, prometheus-flow-trends/remote-behind: unknown, prometheus-flow-trends/blocks: unknown, prometheus-flow-trends/targets: unknown, prometheus-flow-trends/discovery: unknown, prometheus-flow-trends/restarts: unknown }
  everyday event, no remote write, no service discovery:
    parameters: *usual
    answer:
      'rate(prometheus_tsdb_head_samples_appended_total{job="prometheus"}[5m]) or rate(prometheus_agent_samples_appended_total{job="prometheus"}[5m])': |
        a{instance="p1:9090"} 1000
        a{instance="p2:9090"} 1000
      'max by (instance) (rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) / (rate(prometheus_remote_storage_samples_total{job="prometheus"}[5m]) > rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) or rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) > 0))': '# no sample'
      'max by (instance) (max_over_time(prometheus_remote_storage_queue_highest_timestamp_seconds{job="prometheus"}[5m]) - (max_over_time(prometheus_remote_storage_queue_highest_sent_timestamp_seconds{job="prometheus"}[5m]) or 0 * prometheus_remote_storage_samples_pending{job="prometheus"} + on (instance) group_left () process_start_time_seconds{job="prometheus"}))': '# no sample'
      'max by (instance) (max_over_time(prometheus_remote_storage_highest_timestamp_in_seconds{job="prometheus"}[5m]) - ignoring (remote_name, url) group_right () (max_over_time(prometheus_remote_storage_queue_highest_sent_timestamp_seconds{job="prometheus"}[5m]) or 0 * prometheus_remote_storage_samples_pending{job="prometheus"} + on (instance) group_left () process_start_time_seconds{job="prometheus"}))': '# no sample'
      'rate(prometheus_tsdb_reloads_failures_total{job="prometheus"}[3h]) * 10800 or 0 * prometheus_agent_active_series{job="prometheus"}': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
      'rate(prometheus_tsdb_compactions_failed_total{job="prometheus"}[3h]) * 10800 or 0 * prometheus_agent_active_series{job="prometheus"}': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
      'rate(prometheus_target_sync_failed_total{job="prometheus"}[30m]) * 1800': '# no sample'
      'rate(prometheus_sd_refresh_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_kubernetes_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_consul_rpc_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_file_read_errors_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_dns_lookup_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'resets((time() / 3 - process_start_time_seconds{job="prometheus"})[30m:10s]) * (time() - max_over_time(process_start_time_seconds{job="prometheus"}[30m]) < bool 3600)': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
    expect: { cluster: healthy }
  one server by default:
    parameters: {}
    answer:
      'rate(prometheus_tsdb_head_samples_appended_total{job="prometheus"}[5m]) or rate(prometheus_agent_samples_appended_total{job="prometheus"}[5m])': |
        a{instance="p1:9090"} 1000
      'max by (instance) (rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) / (rate(prometheus_remote_storage_samples_total{job="prometheus"}[5m]) > rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) or rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) > 0))': '# no sample'
      'max by (instance) (max_over_time(prometheus_remote_storage_queue_highest_timestamp_seconds{job="prometheus"}[5m]) - (max_over_time(prometheus_remote_storage_queue_highest_sent_timestamp_seconds{job="prometheus"}[5m]) or 0 * prometheus_remote_storage_samples_pending{job="prometheus"} + on (instance) group_left () process_start_time_seconds{job="prometheus"}))': '# no sample'
      'max by (instance) (max_over_time(prometheus_remote_storage_highest_timestamp_in_seconds{job="prometheus"}[5m]) - ignoring (remote_name, url) group_right () (max_over_time(prometheus_remote_storage_queue_highest_sent_timestamp_seconds{job="prometheus"}[5m]) or 0 * prometheus_remote_storage_samples_pending{job="prometheus"} + on (instance) group_left () process_start_time_seconds{job="prometheus"}))': '# no sample'
      'rate(prometheus_tsdb_reloads_failures_total{job="prometheus"}[3h]) * 10800 or 0 * prometheus_agent_active_series{job="prometheus"}': |
        a{instance="p1:9090"} 0
      'rate(prometheus_tsdb_compactions_failed_total{job="prometheus"}[3h]) * 10800 or 0 * prometheus_agent_active_series{job="prometheus"}': |
        a{instance="p1:9090"} 0
      'rate(prometheus_target_sync_failed_total{job="prometheus"}[30m]) * 1800': '# no sample'
      'rate(prometheus_sd_refresh_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_kubernetes_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_consul_rpc_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_file_read_errors_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_dns_lookup_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'resets((time() / 3 - process_start_time_seconds{job="prometheus"})[30m:10s]) * (time() - max_over_time(process_start_time_seconds{job="prometheus"}[30m]) < bool 3600)': |
        a{instance="p1:9090"} 0
    expect: { cluster: healthy }
  one server tells nothing:
    parameters: *usual
    answer:
      'rate(prometheus_tsdb_head_samples_appended_total{job="prometheus"}[5m]) or rate(prometheus_agent_samples_appended_total{job="prometheus"}[5m])': |
        a{instance="p1:9090"} 1000
      'max by (instance) (rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) / (rate(prometheus_remote_storage_samples_total{job="prometheus"}[5m]) > rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) or rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) > 0))': |
        a{instance="p1:9090"} 0
      'max by (instance) (max_over_time(prometheus_remote_storage_queue_highest_timestamp_seconds{job="prometheus"}[5m]) - (max_over_time(prometheus_remote_storage_queue_highest_sent_timestamp_seconds{job="prometheus"}[5m]) or 0 * prometheus_remote_storage_samples_pending{job="prometheus"} + on (instance) group_left () process_start_time_seconds{job="prometheus"}))': |
        a{instance="p1:9090"} 3
      'max by (instance) (max_over_time(prometheus_remote_storage_highest_timestamp_in_seconds{job="prometheus"}[5m]) - ignoring (remote_name, url) group_right () (max_over_time(prometheus_remote_storage_queue_highest_sent_timestamp_seconds{job="prometheus"}[5m]) or 0 * prometheus_remote_storage_samples_pending{job="prometheus"} + on (instance) group_left () process_start_time_seconds{job="prometheus"}))': '# no sample'
      'rate(prometheus_tsdb_reloads_failures_total{job="prometheus"}[3h]) * 10800 or 0 * prometheus_agent_active_series{job="prometheus"}': |
        a{instance="p1:9090"} 0
      'rate(prometheus_tsdb_compactions_failed_total{job="prometheus"}[3h]) * 10800 or 0 * prometheus_agent_active_series{job="prometheus"}': |
        a{instance="p1:9090"} 0
      'rate(prometheus_target_sync_failed_total{job="prometheus"}[30m]) * 1800': |
        a{instance="p1:9090",scrape_job="a"} 0
      'rate(prometheus_sd_refresh_failures_total{job="prometheus"}[10m]) * 600': |
        a{instance="p1:9090",mechanism="dns"} 0
      'rate(prometheus_sd_kubernetes_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_consul_rpc_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_file_read_errors_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_dns_lookup_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'resets((time() / 3 - process_start_time_seconds{job="prometheus"})[30m:10s]) * (time() - max_over_time(process_start_time_seconds{job="prometheus"}[30m]) < bool 3600)': |
        a{instance="p1:9090"} 0
    expect: { prometheus-flow-trends/remote-write: warning, prometheus-flow-trends/remote-behind: warning, prometheus-flow-trends/blocks: warning, prometheus-flow-trends/targets: warning, prometheus-flow-trends/discovery: warning, prometheus-flow-trends/restarts: warning, prometheus-flow-trends/blocks/p1: healthy }
  nobody tells:
    parameters: *usual
    answer:
      'rate(prometheus_tsdb_head_samples_appended_total{job="prometheus"}[5m]) or rate(prometheus_agent_samples_appended_total{job="prometheus"}[5m])': '# no sample'
      'max by (instance) (rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) / (rate(prometheus_remote_storage_samples_total{job="prometheus"}[5m]) > rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) or rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) > 0))': '# no sample'
      'max by (instance) (max_over_time(prometheus_remote_storage_queue_highest_timestamp_seconds{job="prometheus"}[5m]) - (max_over_time(prometheus_remote_storage_queue_highest_sent_timestamp_seconds{job="prometheus"}[5m]) or 0 * prometheus_remote_storage_samples_pending{job="prometheus"} + on (instance) group_left () process_start_time_seconds{job="prometheus"}))': '# no sample'
      'max by (instance) (max_over_time(prometheus_remote_storage_highest_timestamp_in_seconds{job="prometheus"}[5m]) - ignoring (remote_name, url) group_right () (max_over_time(prometheus_remote_storage_queue_highest_sent_timestamp_seconds{job="prometheus"}[5m]) or 0 * prometheus_remote_storage_samples_pending{job="prometheus"} + on (instance) group_left () process_start_time_seconds{job="prometheus"}))': '# no sample'
      'rate(prometheus_tsdb_reloads_failures_total{job="prometheus"}[3h]) * 10800 or 0 * prometheus_agent_active_series{job="prometheus"}': '# no sample'
      'rate(prometheus_tsdb_compactions_failed_total{job="prometheus"}[3h]) * 10800 or 0 * prometheus_agent_active_series{job="prometheus"}': '# no sample'
      'rate(prometheus_target_sync_failed_total{job="prometheus"}[30m]) * 1800': '# no sample'
      'rate(prometheus_sd_refresh_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_kubernetes_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_consul_rpc_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_file_read_errors_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_dns_lookup_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'resets((time() / 3 - process_start_time_seconds{job="prometheus"})[30m:10s]) * (time() - max_over_time(process_start_time_seconds{job="prometheus"}[30m]) < bool 3600)': '# no sample'
    expect: { prometheus-flow-trends/remote-write: critical, prometheus-flow-trends/remote-behind: critical, prometheus-flow-trends/blocks: critical, prometheus-flow-trends/targets: critical, prometheus-flow-trends/discovery: critical, prometheus-flow-trends/restarts: critical }
  1 % of the samples are refused:
    parameters: *usual
    answer:
      'rate(prometheus_tsdb_head_samples_appended_total{job="prometheus"}[5m]) or rate(prometheus_agent_samples_appended_total{job="prometheus"}[5m])': |
        a{instance="p1:9090"} 1000
        a{instance="p2:9090"} 1000
      'max by (instance) (rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) / (rate(prometheus_remote_storage_samples_total{job="prometheus"}[5m]) > rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) or rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) > 0))': |
        a{instance="p1:9090"} 0.01
        a{instance="p2:9090"} 0.01
      'max by (instance) (max_over_time(prometheus_remote_storage_queue_highest_timestamp_seconds{job="prometheus"}[5m]) - (max_over_time(prometheus_remote_storage_queue_highest_sent_timestamp_seconds{job="prometheus"}[5m]) or 0 * prometheus_remote_storage_samples_pending{job="prometheus"} + on (instance) group_left () process_start_time_seconds{job="prometheus"}))': |
        a{instance="p1:9090"} 3
        a{instance="p2:9090"} 3
      'max by (instance) (max_over_time(prometheus_remote_storage_highest_timestamp_in_seconds{job="prometheus"}[5m]) - ignoring (remote_name, url) group_right () (max_over_time(prometheus_remote_storage_queue_highest_sent_timestamp_seconds{job="prometheus"}[5m]) or 0 * prometheus_remote_storage_samples_pending{job="prometheus"} + on (instance) group_left () process_start_time_seconds{job="prometheus"}))': '# no sample'
      'rate(prometheus_tsdb_reloads_failures_total{job="prometheus"}[3h]) * 10800 or 0 * prometheus_agent_active_series{job="prometheus"}': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
      'rate(prometheus_tsdb_compactions_failed_total{job="prometheus"}[3h]) * 10800 or 0 * prometheus_agent_active_series{job="prometheus"}': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
      'rate(prometheus_target_sync_failed_total{job="prometheus"}[30m]) * 1800': |
        a{instance="p1:9090",scrape_job="a"} 0
        a{instance="p2:9090",scrape_job="a"} 0
      'rate(prometheus_sd_refresh_failures_total{job="prometheus"}[10m]) * 600': |
        a{instance="p1:9090",mechanism="dns"} 0
        a{instance="p2:9090",mechanism="dns"} 0
      'rate(prometheus_sd_kubernetes_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_consul_rpc_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_file_read_errors_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_dns_lookup_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'resets((time() / 3 - process_start_time_seconds{job="prometheus"})[30m:10s]) * (time() - max_over_time(process_start_time_seconds{job="prometheus"}[30m]) < bool 3600)': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
    expect: { prometheus-flow-trends/remote-write: healthy }
  1.1 % of the samples of one server are refused:
    parameters: *usual
    answer:
      'rate(prometheus_tsdb_head_samples_appended_total{job="prometheus"}[5m]) or rate(prometheus_agent_samples_appended_total{job="prometheus"}[5m])': |
        a{instance="p1:9090"} 1000
        a{instance="p2:9090"} 1000
      'max by (instance) (rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) / (rate(prometheus_remote_storage_samples_total{job="prometheus"}[5m]) > rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) or rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) > 0))': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0.011
      'max by (instance) (max_over_time(prometheus_remote_storage_queue_highest_timestamp_seconds{job="prometheus"}[5m]) - (max_over_time(prometheus_remote_storage_queue_highest_sent_timestamp_seconds{job="prometheus"}[5m]) or 0 * prometheus_remote_storage_samples_pending{job="prometheus"} + on (instance) group_left () process_start_time_seconds{job="prometheus"}))': |
        a{instance="p1:9090"} 3
        a{instance="p2:9090"} 3
      'max by (instance) (max_over_time(prometheus_remote_storage_highest_timestamp_in_seconds{job="prometheus"}[5m]) - ignoring (remote_name, url) group_right () (max_over_time(prometheus_remote_storage_queue_highest_sent_timestamp_seconds{job="prometheus"}[5m]) or 0 * prometheus_remote_storage_samples_pending{job="prometheus"} + on (instance) group_left () process_start_time_seconds{job="prometheus"}))': '# no sample'
      'rate(prometheus_tsdb_reloads_failures_total{job="prometheus"}[3h]) * 10800 or 0 * prometheus_agent_active_series{job="prometheus"}': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
      'rate(prometheus_tsdb_compactions_failed_total{job="prometheus"}[3h]) * 10800 or 0 * prometheus_agent_active_series{job="prometheus"}': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
      'rate(prometheus_target_sync_failed_total{job="prometheus"}[30m]) * 1800': |
        a{instance="p1:9090",scrape_job="a"} 0
        a{instance="p2:9090",scrape_job="a"} 0
      'rate(prometheus_sd_refresh_failures_total{job="prometheus"}[10m]) * 600': |
        a{instance="p1:9090",mechanism="dns"} 0
        a{instance="p2:9090",mechanism="dns"} 0
      'rate(prometheus_sd_kubernetes_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_consul_rpc_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_file_read_errors_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_dns_lookup_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'resets((time() / 3 - process_start_time_seconds{job="prometheus"})[30m:10s]) * (time() - max_over_time(process_start_time_seconds{job="prometheus"}[30m]) < bool 3600)': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
    expect: { prometheus-flow-trends/remote-write: warning, prometheus-flow-trends/remote-write/p2: critical }
  1.1 % of all samples are refused:
    parameters: *usual
    answer:
      'rate(prometheus_tsdb_head_samples_appended_total{job="prometheus"}[5m]) or rate(prometheus_agent_samples_appended_total{job="prometheus"}[5m])': |
        a{instance="p1:9090"} 1000
        a{instance="p2:9090"} 1000
      'max by (instance) (rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) / (rate(prometheus_remote_storage_samples_total{job="prometheus"}[5m]) > rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) or rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) > 0))': |
        a{instance="p1:9090"} 0.011
        a{instance="p2:9090"} 0.011
      'max by (instance) (max_over_time(prometheus_remote_storage_queue_highest_timestamp_seconds{job="prometheus"}[5m]) - (max_over_time(prometheus_remote_storage_queue_highest_sent_timestamp_seconds{job="prometheus"}[5m]) or 0 * prometheus_remote_storage_samples_pending{job="prometheus"} + on (instance) group_left () process_start_time_seconds{job="prometheus"}))': |
        a{instance="p1:9090"} 3
        a{instance="p2:9090"} 3
      'max by (instance) (max_over_time(prometheus_remote_storage_highest_timestamp_in_seconds{job="prometheus"}[5m]) - ignoring (remote_name, url) group_right () (max_over_time(prometheus_remote_storage_queue_highest_sent_timestamp_seconds{job="prometheus"}[5m]) or 0 * prometheus_remote_storage_samples_pending{job="prometheus"} + on (instance) group_left () process_start_time_seconds{job="prometheus"}))': '# no sample'
      'rate(prometheus_tsdb_reloads_failures_total{job="prometheus"}[3h]) * 10800 or 0 * prometheus_agent_active_series{job="prometheus"}': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
      'rate(prometheus_tsdb_compactions_failed_total{job="prometheus"}[3h]) * 10800 or 0 * prometheus_agent_active_series{job="prometheus"}': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
      'rate(prometheus_target_sync_failed_total{job="prometheus"}[30m]) * 1800': |
        a{instance="p1:9090",scrape_job="a"} 0
        a{instance="p2:9090",scrape_job="a"} 0
      'rate(prometheus_sd_refresh_failures_total{job="prometheus"}[10m]) * 600': |
        a{instance="p1:9090",mechanism="dns"} 0
        a{instance="p2:9090",mechanism="dns"} 0
      'rate(prometheus_sd_kubernetes_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_consul_rpc_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_file_read_errors_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_dns_lookup_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'resets((time() / 3 - process_start_time_seconds{job="prometheus"})[30m:10s]) * (time() - max_over_time(process_start_time_seconds{job="prometheus"}[30m]) < bool 3600)': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
    expect: { prometheus-flow-trends/remote-write: critical }
  the remote is two minutes behind:
    parameters: *usual
    answer:
      'rate(prometheus_tsdb_head_samples_appended_total{job="prometheus"}[5m]) or rate(prometheus_agent_samples_appended_total{job="prometheus"}[5m])': |
        a{instance="p1:9090"} 1000
        a{instance="p2:9090"} 1000
      'max by (instance) (rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) / (rate(prometheus_remote_storage_samples_total{job="prometheus"}[5m]) > rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) or rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) > 0))': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
      'max by (instance) (max_over_time(prometheus_remote_storage_queue_highest_timestamp_seconds{job="prometheus"}[5m]) - (max_over_time(prometheus_remote_storage_queue_highest_sent_timestamp_seconds{job="prometheus"}[5m]) or 0 * prometheus_remote_storage_samples_pending{job="prometheus"} + on (instance) group_left () process_start_time_seconds{job="prometheus"}))': |
        a{instance="p1:9090"} 120
        a{instance="p2:9090"} 120
      'max by (instance) (max_over_time(prometheus_remote_storage_highest_timestamp_in_seconds{job="prometheus"}[5m]) - ignoring (remote_name, url) group_right () (max_over_time(prometheus_remote_storage_queue_highest_sent_timestamp_seconds{job="prometheus"}[5m]) or 0 * prometheus_remote_storage_samples_pending{job="prometheus"} + on (instance) group_left () process_start_time_seconds{job="prometheus"}))': '# no sample'
      'rate(prometheus_tsdb_reloads_failures_total{job="prometheus"}[3h]) * 10800 or 0 * prometheus_agent_active_series{job="prometheus"}': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
      'rate(prometheus_tsdb_compactions_failed_total{job="prometheus"}[3h]) * 10800 or 0 * prometheus_agent_active_series{job="prometheus"}': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
      'rate(prometheus_target_sync_failed_total{job="prometheus"}[30m]) * 1800': |
        a{instance="p1:9090",scrape_job="a"} 0
        a{instance="p2:9090",scrape_job="a"} 0
      'rate(prometheus_sd_refresh_failures_total{job="prometheus"}[10m]) * 600': |
        a{instance="p1:9090",mechanism="dns"} 0
        a{instance="p2:9090",mechanism="dns"} 0
      'rate(prometheus_sd_kubernetes_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_consul_rpc_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_file_read_errors_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_dns_lookup_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'resets((time() / 3 - process_start_time_seconds{job="prometheus"})[30m:10s]) * (time() - max_over_time(process_start_time_seconds{job="prometheus"}[30m]) < bool 3600)': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
    expect: { prometheus-flow-trends/remote-behind: healthy }
  the remote of one server is further behind:
    parameters: *usual
    answer:
      'rate(prometheus_tsdb_head_samples_appended_total{job="prometheus"}[5m]) or rate(prometheus_agent_samples_appended_total{job="prometheus"}[5m])': |
        a{instance="p1:9090"} 1000
        a{instance="p2:9090"} 1000
      'max by (instance) (rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) / (rate(prometheus_remote_storage_samples_total{job="prometheus"}[5m]) > rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) or rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) > 0))': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
      'max by (instance) (max_over_time(prometheus_remote_storage_queue_highest_timestamp_seconds{job="prometheus"}[5m]) - (max_over_time(prometheus_remote_storage_queue_highest_sent_timestamp_seconds{job="prometheus"}[5m]) or 0 * prometheus_remote_storage_samples_pending{job="prometheus"} + on (instance) group_left () process_start_time_seconds{job="prometheus"}))': |
        a{instance="p1:9090"} 3
        a{instance="p2:9090"} 121
      'max by (instance) (max_over_time(prometheus_remote_storage_highest_timestamp_in_seconds{job="prometheus"}[5m]) - ignoring (remote_name, url) group_right () (max_over_time(prometheus_remote_storage_queue_highest_sent_timestamp_seconds{job="prometheus"}[5m]) or 0 * prometheus_remote_storage_samples_pending{job="prometheus"} + on (instance) group_left () process_start_time_seconds{job="prometheus"}))': '# no sample'
      'rate(prometheus_tsdb_reloads_failures_total{job="prometheus"}[3h]) * 10800 or 0 * prometheus_agent_active_series{job="prometheus"}': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
      'rate(prometheus_tsdb_compactions_failed_total{job="prometheus"}[3h]) * 10800 or 0 * prometheus_agent_active_series{job="prometheus"}': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
      'rate(prometheus_target_sync_failed_total{job="prometheus"}[30m]) * 1800': |
        a{instance="p1:9090",scrape_job="a"} 0
        a{instance="p2:9090",scrape_job="a"} 0
      'rate(prometheus_sd_refresh_failures_total{job="prometheus"}[10m]) * 600': |
        a{instance="p1:9090",mechanism="dns"} 0
        a{instance="p2:9090",mechanism="dns"} 0
      'rate(prometheus_sd_kubernetes_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_consul_rpc_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_file_read_errors_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_dns_lookup_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'resets((time() / 3 - process_start_time_seconds{job="prometheus"})[30m:10s]) * (time() - max_over_time(process_start_time_seconds{job="prometheus"}[30m]) < bool 3600)': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
    expect: { prometheus-flow-trends/remote-behind: warning }
  outage, all remotes are further behind:
    parameters: *usual
    answer:
      'rate(prometheus_tsdb_head_samples_appended_total{job="prometheus"}[5m]) or rate(prometheus_agent_samples_appended_total{job="prometheus"}[5m])': |
        a{instance="p1:9090"} 1000
        a{instance="p2:9090"} 1000
      'max by (instance) (rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) / (rate(prometheus_remote_storage_samples_total{job="prometheus"}[5m]) > rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) or rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) > 0))': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
      'max by (instance) (max_over_time(prometheus_remote_storage_queue_highest_timestamp_seconds{job="prometheus"}[5m]) - (max_over_time(prometheus_remote_storage_queue_highest_sent_timestamp_seconds{job="prometheus"}[5m]) or 0 * prometheus_remote_storage_samples_pending{job="prometheus"} + on (instance) group_left () process_start_time_seconds{job="prometheus"}))': |
        a{instance="p1:9090"} 121
        a{instance="p2:9090"} 121
      'max by (instance) (max_over_time(prometheus_remote_storage_highest_timestamp_in_seconds{job="prometheus"}[5m]) - ignoring (remote_name, url) group_right () (max_over_time(prometheus_remote_storage_queue_highest_sent_timestamp_seconds{job="prometheus"}[5m]) or 0 * prometheus_remote_storage_samples_pending{job="prometheus"} + on (instance) group_left () process_start_time_seconds{job="prometheus"}))': '# no sample'
      'rate(prometheus_tsdb_reloads_failures_total{job="prometheus"}[3h]) * 10800 or 0 * prometheus_agent_active_series{job="prometheus"}': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
      'rate(prometheus_tsdb_compactions_failed_total{job="prometheus"}[3h]) * 10800 or 0 * prometheus_agent_active_series{job="prometheus"}': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
      'rate(prometheus_target_sync_failed_total{job="prometheus"}[30m]) * 1800': |
        a{instance="p1:9090",scrape_job="a"} 0
        a{instance="p2:9090",scrape_job="a"} 0
      'rate(prometheus_sd_refresh_failures_total{job="prometheus"}[10m]) * 600': |
        a{instance="p1:9090",mechanism="dns"} 0
        a{instance="p2:9090",mechanism="dns"} 0
      'rate(prometheus_sd_kubernetes_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_consul_rpc_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_file_read_errors_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_dns_lookup_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'resets((time() / 3 - process_start_time_seconds{job="prometheus"})[30m:10s]) * (time() - max_over_time(process_start_time_seconds{job="prometheus"}[30m]) < bool 3600)': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
    expect: { prometheus-flow-trends/remote-behind: critical }
  one server does not take over targets:
    parameters: *usual
    answer:
      'rate(prometheus_tsdb_head_samples_appended_total{job="prometheus"}[5m]) or rate(prometheus_agent_samples_appended_total{job="prometheus"}[5m])': |
        a{instance="p1:9090"} 1000
        a{instance="p2:9090"} 1000
      'max by (instance) (rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) / (rate(prometheus_remote_storage_samples_total{job="prometheus"}[5m]) > rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) or rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) > 0))': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
      'max by (instance) (max_over_time(prometheus_remote_storage_queue_highest_timestamp_seconds{job="prometheus"}[5m]) - (max_over_time(prometheus_remote_storage_queue_highest_sent_timestamp_seconds{job="prometheus"}[5m]) or 0 * prometheus_remote_storage_samples_pending{job="prometheus"} + on (instance) group_left () process_start_time_seconds{job="prometheus"}))': |
        a{instance="p1:9090"} 3
        a{instance="p2:9090"} 3
      'max by (instance) (max_over_time(prometheus_remote_storage_highest_timestamp_in_seconds{job="prometheus"}[5m]) - ignoring (remote_name, url) group_right () (max_over_time(prometheus_remote_storage_queue_highest_sent_timestamp_seconds{job="prometheus"}[5m]) or 0 * prometheus_remote_storage_samples_pending{job="prometheus"} + on (instance) group_left () process_start_time_seconds{job="prometheus"}))': '# no sample'
      'rate(prometheus_tsdb_reloads_failures_total{job="prometheus"}[3h]) * 10800 or 0 * prometheus_agent_active_series{job="prometheus"}': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
      'rate(prometheus_tsdb_compactions_failed_total{job="prometheus"}[3h]) * 10800 or 0 * prometheus_agent_active_series{job="prometheus"}': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
      'rate(prometheus_target_sync_failed_total{job="prometheus"}[30m]) * 1800': |
        a{instance="p1:9090",scrape_job="a"} 0
        a{instance="p2:9090",scrape_job="a"} 1
      'rate(prometheus_sd_refresh_failures_total{job="prometheus"}[10m]) * 600': |
        a{instance="p1:9090",mechanism="dns"} 0
        a{instance="p2:9090",mechanism="dns"} 0
      'rate(prometheus_sd_kubernetes_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_consul_rpc_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_file_read_errors_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_dns_lookup_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'resets((time() / 3 - process_start_time_seconds{job="prometheus"})[30m:10s]) * (time() - max_over_time(process_start_time_seconds{job="prometheus"}[30m]) < bool 3600)': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
    expect: { prometheus-flow-trends/targets: warning, prometheus-flow-trends/targets/p2: critical }
  outage, no server takes over targets, of one job of many:
    parameters: *usual
    answer:
      'rate(prometheus_tsdb_head_samples_appended_total{job="prometheus"}[5m]) or rate(prometheus_agent_samples_appended_total{job="prometheus"}[5m])': |
        a{instance="p1:9090"} 1000
        a{instance="p2:9090"} 1000
      'max by (instance) (rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) / (rate(prometheus_remote_storage_samples_total{job="prometheus"}[5m]) > rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) or rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) > 0))': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
      'max by (instance) (max_over_time(prometheus_remote_storage_queue_highest_timestamp_seconds{job="prometheus"}[5m]) - (max_over_time(prometheus_remote_storage_queue_highest_sent_timestamp_seconds{job="prometheus"}[5m]) or 0 * prometheus_remote_storage_samples_pending{job="prometheus"} + on (instance) group_left () process_start_time_seconds{job="prometheus"}))': |
        a{instance="p1:9090"} 3
        a{instance="p2:9090"} 3
      'max by (instance) (max_over_time(prometheus_remote_storage_highest_timestamp_in_seconds{job="prometheus"}[5m]) - ignoring (remote_name, url) group_right () (max_over_time(prometheus_remote_storage_queue_highest_sent_timestamp_seconds{job="prometheus"}[5m]) or 0 * prometheus_remote_storage_samples_pending{job="prometheus"} + on (instance) group_left () process_start_time_seconds{job="prometheus"}))': '# no sample'
      'rate(prometheus_tsdb_reloads_failures_total{job="prometheus"}[3h]) * 10800 or 0 * prometheus_agent_active_series{job="prometheus"}': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
      'rate(prometheus_tsdb_compactions_failed_total{job="prometheus"}[3h]) * 10800 or 0 * prometheus_agent_active_series{job="prometheus"}': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
      'rate(prometheus_target_sync_failed_total{job="prometheus"}[30m]) * 1800': |
        a{instance="p1:9090",scrape_job="a"} 0
        a{instance="p2:9090",scrape_job="a"} 0
        a{instance="p1:9090",scrape_job="b"} 1
        a{instance="p2:9090",scrape_job="b"} 1
      'rate(prometheus_sd_refresh_failures_total{job="prometheus"}[10m]) * 600': |
        a{instance="p1:9090",mechanism="dns"} 0
        a{instance="p2:9090",mechanism="dns"} 0
      'rate(prometheus_sd_kubernetes_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_consul_rpc_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_file_read_errors_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_dns_lookup_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'resets((time() / 3 - process_start_time_seconds{job="prometheus"})[30m:10s]) * (time() - max_over_time(process_start_time_seconds{job="prometheus"}[30m]) < bool 3600)': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
    expect: { prometheus-flow-trends/targets: critical }
  one mechanism of discovery fails:
    parameters: *usual
    answer:
      'rate(prometheus_tsdb_head_samples_appended_total{job="prometheus"}[5m]) or rate(prometheus_agent_samples_appended_total{job="prometheus"}[5m])': |
        a{instance="p1:9090"} 1000
        a{instance="p2:9090"} 1000
      'max by (instance) (rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) / (rate(prometheus_remote_storage_samples_total{job="prometheus"}[5m]) > rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) or rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) > 0))': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
      'max by (instance) (max_over_time(prometheus_remote_storage_queue_highest_timestamp_seconds{job="prometheus"}[5m]) - (max_over_time(prometheus_remote_storage_queue_highest_sent_timestamp_seconds{job="prometheus"}[5m]) or 0 * prometheus_remote_storage_samples_pending{job="prometheus"} + on (instance) group_left () process_start_time_seconds{job="prometheus"}))': |
        a{instance="p1:9090"} 3
        a{instance="p2:9090"} 3
      'max by (instance) (max_over_time(prometheus_remote_storage_highest_timestamp_in_seconds{job="prometheus"}[5m]) - ignoring (remote_name, url) group_right () (max_over_time(prometheus_remote_storage_queue_highest_sent_timestamp_seconds{job="prometheus"}[5m]) or 0 * prometheus_remote_storage_samples_pending{job="prometheus"} + on (instance) group_left () process_start_time_seconds{job="prometheus"}))': '# no sample'
      'rate(prometheus_tsdb_reloads_failures_total{job="prometheus"}[3h]) * 10800 or 0 * prometheus_agent_active_series{job="prometheus"}': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
      'rate(prometheus_tsdb_compactions_failed_total{job="prometheus"}[3h]) * 10800 or 0 * prometheus_agent_active_series{job="prometheus"}': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
      'rate(prometheus_target_sync_failed_total{job="prometheus"}[30m]) * 1800': |
        a{instance="p1:9090",scrape_job="a"} 0
        a{instance="p2:9090",scrape_job="a"} 0
      'rate(prometheus_sd_refresh_failures_total{job="prometheus"}[10m]) * 600': |
        a{instance="p1:9090",mechanism="dns"} 0
        a{instance="p2:9090",mechanism="dns"} 0
        a{instance="p1:9090",mechanism="consul"} 1
        a{instance="p2:9090",mechanism="consul"} 0
      'rate(prometheus_sd_kubernetes_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_consul_rpc_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_file_read_errors_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_dns_lookup_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'resets((time() / 3 - process_start_time_seconds{job="prometheus"})[30m:10s]) * (time() - max_over_time(process_start_time_seconds{job="prometheus"}[30m]) < bool 3600)': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
    expect: { prometheus-flow-trends/discovery: warning, prometheus-flow-trends/discovery/p1: warning }
  four starts:
    parameters: *usual
    answer:
      'rate(prometheus_tsdb_head_samples_appended_total{job="prometheus"}[5m]) or rate(prometheus_agent_samples_appended_total{job="prometheus"}[5m])': |
        a{instance="p1:9090"} 1000
        a{instance="p2:9090"} 1000
      'max by (instance) (rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) / (rate(prometheus_remote_storage_samples_total{job="prometheus"}[5m]) > rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) or rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) > 0))': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
      'max by (instance) (max_over_time(prometheus_remote_storage_queue_highest_timestamp_seconds{job="prometheus"}[5m]) - (max_over_time(prometheus_remote_storage_queue_highest_sent_timestamp_seconds{job="prometheus"}[5m]) or 0 * prometheus_remote_storage_samples_pending{job="prometheus"} + on (instance) group_left () process_start_time_seconds{job="prometheus"}))': |
        a{instance="p1:9090"} 3
        a{instance="p2:9090"} 3
      'max by (instance) (max_over_time(prometheus_remote_storage_highest_timestamp_in_seconds{job="prometheus"}[5m]) - ignoring (remote_name, url) group_right () (max_over_time(prometheus_remote_storage_queue_highest_sent_timestamp_seconds{job="prometheus"}[5m]) or 0 * prometheus_remote_storage_samples_pending{job="prometheus"} + on (instance) group_left () process_start_time_seconds{job="prometheus"}))': '# no sample'
      'rate(prometheus_tsdb_reloads_failures_total{job="prometheus"}[3h]) * 10800 or 0 * prometheus_agent_active_series{job="prometheus"}': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
      'rate(prometheus_tsdb_compactions_failed_total{job="prometheus"}[3h]) * 10800 or 0 * prometheus_agent_active_series{job="prometheus"}': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
      'rate(prometheus_target_sync_failed_total{job="prometheus"}[30m]) * 1800': |
        a{instance="p1:9090",scrape_job="a"} 0
        a{instance="p2:9090",scrape_job="a"} 0
      'rate(prometheus_sd_refresh_failures_total{job="prometheus"}[10m]) * 600': |
        a{instance="p1:9090",mechanism="dns"} 0
        a{instance="p2:9090",mechanism="dns"} 0
      'rate(prometheus_sd_kubernetes_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_consul_rpc_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_file_read_errors_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_dns_lookup_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'resets((time() / 3 - process_start_time_seconds{job="prometheus"})[30m:10s]) * (time() - max_over_time(process_start_time_seconds{job="prometheus"}[30m]) < bool 3600)': |
        a{instance="p1:9090"} 4
        a{instance="p2:9090"} 4
    expect: { prometheus-flow-trends/restarts: healthy }
  five starts of one server:
    parameters: *usual
    answer:
      'rate(prometheus_tsdb_head_samples_appended_total{job="prometheus"}[5m]) or rate(prometheus_agent_samples_appended_total{job="prometheus"}[5m])': |
        a{instance="p1:9090"} 1000
        a{instance="p2:9090"} 1000
      'max by (instance) (rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) / (rate(prometheus_remote_storage_samples_total{job="prometheus"}[5m]) > rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) or rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) > 0))': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
      'max by (instance) (max_over_time(prometheus_remote_storage_queue_highest_timestamp_seconds{job="prometheus"}[5m]) - (max_over_time(prometheus_remote_storage_queue_highest_sent_timestamp_seconds{job="prometheus"}[5m]) or 0 * prometheus_remote_storage_samples_pending{job="prometheus"} + on (instance) group_left () process_start_time_seconds{job="prometheus"}))': |
        a{instance="p1:9090"} 3
        a{instance="p2:9090"} 3
      'max by (instance) (max_over_time(prometheus_remote_storage_highest_timestamp_in_seconds{job="prometheus"}[5m]) - ignoring (remote_name, url) group_right () (max_over_time(prometheus_remote_storage_queue_highest_sent_timestamp_seconds{job="prometheus"}[5m]) or 0 * prometheus_remote_storage_samples_pending{job="prometheus"} + on (instance) group_left () process_start_time_seconds{job="prometheus"}))': '# no sample'
      'rate(prometheus_tsdb_reloads_failures_total{job="prometheus"}[3h]) * 10800 or 0 * prometheus_agent_active_series{job="prometheus"}': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
      'rate(prometheus_tsdb_compactions_failed_total{job="prometheus"}[3h]) * 10800 or 0 * prometheus_agent_active_series{job="prometheus"}': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
      'rate(prometheus_target_sync_failed_total{job="prometheus"}[30m]) * 1800': |
        a{instance="p1:9090",scrape_job="a"} 0
        a{instance="p2:9090",scrape_job="a"} 0
      'rate(prometheus_sd_refresh_failures_total{job="prometheus"}[10m]) * 600': |
        a{instance="p1:9090",mechanism="dns"} 0
        a{instance="p2:9090",mechanism="dns"} 0
      'rate(prometheus_sd_kubernetes_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_consul_rpc_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_file_read_errors_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_dns_lookup_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'resets((time() / 3 - process_start_time_seconds{job="prometheus"})[30m:10s]) * (time() - max_over_time(process_start_time_seconds{job="prometheus"}[30m]) < bool 3600)': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 5
    expect: { prometheus-flow-trends/restarts: warning, prometheus-flow-trends/restarts/p2: critical }
  outage, five starts of both servers:
    parameters: *usual
    answer:
      'rate(prometheus_tsdb_head_samples_appended_total{job="prometheus"}[5m]) or rate(prometheus_agent_samples_appended_total{job="prometheus"}[5m])': |
        a{instance="p1:9090"} 1000
        a{instance="p2:9090"} 1000
      'max by (instance) (rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) / (rate(prometheus_remote_storage_samples_total{job="prometheus"}[5m]) > rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) or rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) > 0))': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
      'max by (instance) (max_over_time(prometheus_remote_storage_queue_highest_timestamp_seconds{job="prometheus"}[5m]) - (max_over_time(prometheus_remote_storage_queue_highest_sent_timestamp_seconds{job="prometheus"}[5m]) or 0 * prometheus_remote_storage_samples_pending{job="prometheus"} + on (instance) group_left () process_start_time_seconds{job="prometheus"}))': |
        a{instance="p1:9090"} 3
        a{instance="p2:9090"} 3
      'max by (instance) (max_over_time(prometheus_remote_storage_highest_timestamp_in_seconds{job="prometheus"}[5m]) - ignoring (remote_name, url) group_right () (max_over_time(prometheus_remote_storage_queue_highest_sent_timestamp_seconds{job="prometheus"}[5m]) or 0 * prometheus_remote_storage_samples_pending{job="prometheus"} + on (instance) group_left () process_start_time_seconds{job="prometheus"}))': '# no sample'
      'rate(prometheus_tsdb_reloads_failures_total{job="prometheus"}[3h]) * 10800 or 0 * prometheus_agent_active_series{job="prometheus"}': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
      'rate(prometheus_tsdb_compactions_failed_total{job="prometheus"}[3h]) * 10800 or 0 * prometheus_agent_active_series{job="prometheus"}': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
      'rate(prometheus_target_sync_failed_total{job="prometheus"}[30m]) * 1800': |
        a{instance="p1:9090",scrape_job="a"} 0
        a{instance="p2:9090",scrape_job="a"} 0
      'rate(prometheus_sd_refresh_failures_total{job="prometheus"}[10m]) * 600': |
        a{instance="p1:9090",mechanism="dns"} 0
        a{instance="p2:9090",mechanism="dns"} 0
      'rate(prometheus_sd_kubernetes_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_consul_rpc_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_file_read_errors_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_dns_lookup_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'resets((time() / 3 - process_start_time_seconds{job="prometheus"})[30m:10s]) * (time() - max_over_time(process_start_time_seconds{job="prometheus"}[30m]) < bool 3600)': |
        a{instance="p1:9090"} 5
        a{instance="p2:9090"} 5
    expect: { prometheus-flow-trends/restarts: critical }
  trouble that stays:
    parameters: *usual
    answer:
      'rate(prometheus_tsdb_head_samples_appended_total{job="prometheus"}[5m]) or rate(prometheus_agent_samples_appended_total{job="prometheus"}[5m])': |
        a{instance="p1:9090"} 1000
        a{instance="p2:9090"} 1000
      'max by (instance) (rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) / (rate(prometheus_remote_storage_samples_total{job="prometheus"}[5m]) > rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) or rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) > 0))': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
      'max by (instance) (max_over_time(prometheus_remote_storage_queue_highest_timestamp_seconds{job="prometheus"}[5m]) - (max_over_time(prometheus_remote_storage_queue_highest_sent_timestamp_seconds{job="prometheus"}[5m]) or 0 * prometheus_remote_storage_samples_pending{job="prometheus"} + on (instance) group_left () process_start_time_seconds{job="prometheus"}))': |
        a{instance="p1:9090"} 3
        a{instance="p2:9090"} 3
      'max by (instance) (max_over_time(prometheus_remote_storage_highest_timestamp_in_seconds{job="prometheus"}[5m]) - ignoring (remote_name, url) group_right () (max_over_time(prometheus_remote_storage_queue_highest_sent_timestamp_seconds{job="prometheus"}[5m]) or 0 * prometheus_remote_storage_samples_pending{job="prometheus"} + on (instance) group_left () process_start_time_seconds{job="prometheus"}))': '# no sample'
      'rate(prometheus_tsdb_reloads_failures_total{job="prometheus"}[3h]) * 10800 or 0 * prometheus_agent_active_series{job="prometheus"}': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
      'rate(prometheus_tsdb_compactions_failed_total{job="prometheus"}[3h]) * 10800 or 0 * prometheus_agent_active_series{job="prometheus"}': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
      'rate(prometheus_target_sync_failed_total{job="prometheus"}[30m]) * 1800': |
        a{instance="p1:9090",scrape_job="a"} 0
        a{instance="p2:9090",scrape_job="a"} 0
      'rate(prometheus_sd_refresh_failures_total{job="prometheus"}[10m]) * 600': |
        a{instance="p1:9090",mechanism="dns"} 0
        a{instance="p2:9090",mechanism="dns"} 0
      'rate(prometheus_sd_kubernetes_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_consul_rpc_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_file_read_errors_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_dns_lookup_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'resets((time() / 3 - process_start_time_seconds{job="prometheus"})[30m:10s]) * (time() - max_over_time(process_start_time_seconds{job="prometheus"}[30m]) < bool 3600)': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
    steps:
      - at: 1m
        answer:
          'max by (instance) (rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) / (rate(prometheus_remote_storage_samples_total{job="prometheus"}[5m]) > rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) or rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) > 0))': |
            a{instance="p1:9090"} 1
            a{instance="p2:9090"} 1
          'max by (instance) (max_over_time(prometheus_remote_storage_queue_highest_timestamp_seconds{job="prometheus"}[5m]) - (max_over_time(prometheus_remote_storage_queue_highest_sent_timestamp_seconds{job="prometheus"}[5m]) or 0 * prometheus_remote_storage_samples_pending{job="prometheus"} + on (instance) group_left () process_start_time_seconds{job="prometheus"}))': |
            a{instance="p1:9090"} 1000
            a{instance="p2:9090"} 1000
          'rate(prometheus_tsdb_reloads_failures_total{job="prometheus"}[3h]) * 10800 or 0 * prometheus_agent_active_series{job="prometheus"}': |
            a{instance="p1:9090"} 1
            a{instance="p2:9090"} 1
          'rate(prometheus_target_sync_failed_total{job="prometheus"}[30m]) * 1800': |
            a{instance="p1:9090"} 1
            a{instance="p2:9090"} 1
          'rate(prometheus_sd_refresh_failures_total{job="prometheus"}[10m]) * 600': |
            a{instance="p1:9090"} 1
            a{instance="p2:9090"} 1
          'resets((time() / 3 - process_start_time_seconds{job="prometheus"})[30m:10s]) * (time() - max_over_time(process_start_time_seconds{job="prometheus"}[30m]) < bool 3600)': |
            a{instance="p1:9090"} 9
            a{instance="p2:9090"} 9
        expect: { prometheus-flow-trends: healthy }
      - { at: 5m59s, expect: { prometheus-flow-trends/targets: healthy, prometheus-flow-trends/restarts: healthy } }
      - { at: 6m, expect: { prometheus-flow-trends/targets: critical, prometheus-flow-trends/restarts: critical } }
      - { at: 15m59s, expect: { prometheus-flow-trends/remote-write: healthy, prometheus-flow-trends/remote-behind: healthy } }
      - { at: 16m, expect: { prometheus-flow-trends/remote-write: critical, prometheus-flow-trends/remote-behind: critical } }
      - { at: 20m59s, expect: { prometheus-flow-trends/discovery: healthy } }
      - { at: 21m, expect: { prometheus-flow-trends/discovery: warning } }
      - { at: 4h59s, expect: { prometheus-flow-trends/blocks: healthy } }
      - { at: 4h1m, expect: { prometheus-flow-trends/blocks: warning } }
  everyday event, the remote storage restarts, and the queue catches up:
    parameters: *usual
    answer: &named
      'rate(prometheus_tsdb_head_samples_appended_total{job="prometheus"}[5m]) or rate(prometheus_agent_samples_appended_total{job="prometheus"}[5m])': |
        appended{instance="p1:9090"} 1000
        appended{instance="p2:9090"} 1000
      'max by (instance) (rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) / (rate(prometheus_remote_storage_samples_total{job="prometheus"}[5m]) > rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) or rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) > 0))': '# no sample'
      'max by (instance) (max_over_time(prometheus_remote_storage_queue_highest_timestamp_seconds{job="prometheus"}[5m]) - (max_over_time(prometheus_remote_storage_queue_highest_sent_timestamp_seconds{job="prometheus"}[5m]) or 0 * prometheus_remote_storage_samples_pending{job="prometheus"} + on (instance) group_left () process_start_time_seconds{job="prometheus"}))': |
        behind{instance="p1:9090"} 5
        behind{instance="p2:9090"} 5
      'max by (instance) (max_over_time(prometheus_remote_storage_highest_timestamp_in_seconds{job="prometheus"}[5m]) - ignoring (remote_name, url) group_right () (max_over_time(prometheus_remote_storage_queue_highest_sent_timestamp_seconds{job="prometheus"}[5m]) or 0 * prometheus_remote_storage_samples_pending{job="prometheus"} + on (instance) group_left () process_start_time_seconds{job="prometheus"}))': '# no sample'
      'rate(prometheus_tsdb_reloads_failures_total{job="prometheus"}[3h]) * 10800 or 0 * prometheus_agent_active_series{job="prometheus"}': |
        reloads{instance="p1:9090"} 0
        reloads{instance="p2:9090"} 0
      'rate(prometheus_tsdb_compactions_failed_total{job="prometheus"}[3h]) * 10800 or 0 * prometheus_agent_active_series{job="prometheus"}': |
        compactions{instance="p1:9090"} 0
        compactions{instance="p2:9090"} 0
      'rate(prometheus_target_sync_failed_total{job="prometheus"}[30m]) * 1800': '# no sample'
      'rate(prometheus_sd_refresh_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_kubernetes_failures_total{job="prometheus"}[10m]) * 600': |
        kubernetes{instance="p1:9090"} 0
        kubernetes{instance="p2:9090"} 0
      'rate(prometheus_sd_consul_rpc_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_file_read_errors_total{job="prometheus"}[10m]) * 600': '# no sample'
      'rate(prometheus_sd_dns_lookup_failures_total{job="prometheus"}[10m]) * 600': '# no sample'
      'resets((time() / 3 - process_start_time_seconds{job="prometheus"})[30m:10s]) * (time() - max_over_time(process_start_time_seconds{job="prometheus"}[30m]) < bool 3600)': |
        restarts{instance="p1:9090"} 0
        restarts{instance="p2:9090"} 0
    steps:
      - { at: 1m, set: { behind: 400 }, expect: { cluster: healthy } }
      - { at: 10m45s, expect: { cluster: healthy } }
      - { at: 11m, set: { behind: 5 }, expect: { cluster: healthy } }
  everyday event, the API server of Kubernetes restarts:
    parameters: *usual
    answer: *named
    steps:
      - { at: 1m, set: { kubernetes: 12 }, expect: { cluster: healthy } }
      - { at: 11m45s, expect: { cluster: healthy } }
      - { at: 12m, set: { kubernetes: 0 }, expect: { cluster: healthy } }
  everyday event, an upgrade restarts both servers:
    parameters: *usual
    answer: *named
    set: { restarts: 1 }
    expect: { cluster: healthy }
