# What a real Prometheus makes of the queries of its own pack: p1 has two remotes, one of which was never
# reached; p2 has one that is in time, and tells it by the newer name; p3 has none.
evaluation_interval: 30s
tests:
  - interval: 30s
    input_series:
      - { series: 'process_start_time_seconds{job="prometheus",instance="p1:9090"}', values: '100x40' }
      - { series: 'process_start_time_seconds{job="prometheus",instance="p2:9090"}', values: '100x40' }
      - { series: 'process_start_time_seconds{job="prometheus",instance="p3:9090"}', values: '100x40' }
      - { series: 'prometheus_remote_storage_highest_timestamp_in_seconds{job="prometheus",instance="p1:9090"}', values: '0+30x40' }
      - { series: 'prometheus_remote_storage_samples_pending{job="prometheus",instance="p1:9090",remote_name="a",url="http://a"}', values: '5x40' }
      - { series: 'prometheus_remote_storage_samples_pending{job="prometheus",instance="p1:9090",remote_name="b",url="http://b"}', values: '5x40' }
      - { series: 'prometheus_remote_storage_queue_highest_sent_timestamp_seconds{job="prometheus",instance="p1:9090",remote_name="a",url="http://a"}', values: '0+30x40' }
      - { series: 'prometheus_remote_storage_samples_failed_total{job="prometheus",instance="p1:9090",remote_name="a",url="http://a"}', values: '0+3x40' }
      - { series: 'prometheus_remote_storage_samples_total{job="prometheus",instance="p1:9090",remote_name="a",url="http://a"}', values: '0+27x40' }
      - { series: 'prometheus_remote_storage_samples_failed_total{job="prometheus",instance="p1:9090",remote_name="b",url="http://b"}', values: '0x40' }
      - { series: 'prometheus_remote_storage_samples_total{job="prometheus",instance="p1:9090",remote_name="b",url="http://b"}', values: '0x40' }
      - { series: 'prometheus_remote_storage_samples_pending{job="prometheus",instance="p2:9090",remote_name="a",url="http://a"}', values: '5x40' }
      - { series: 'prometheus_remote_storage_queue_highest_timestamp_seconds{job="prometheus",instance="p2:9090",remote_name="a",url="http://a"}', values: '0+30x40' }
      - { series: 'prometheus_remote_storage_queue_highest_sent_timestamp_seconds{job="prometheus",instance="p2:9090",remote_name="a",url="http://a"}', values: '0+29x40' }
      - { series: 'prometheus_tsdb_reloads_failures_total{job="prometheus",instance="p1:9090"}', values: '0x20 1x19' }
      - { series: 'prometheus_target_sync_failed_total{job="prometheus",instance="p1:9090",scrape_job="a"}', values: '0x40' }
    promql_expr_test:
      - expr: 'max by (instance) (max_over_time(prometheus_remote_storage_highest_timestamp_in_seconds{job="prometheus"}[5m]) - ignoring (remote_name, url) group_right () (max_over_time(prometheus_remote_storage_queue_highest_sent_timestamp_seconds{job="prometheus"}[5m]) or 0 * prometheus_remote_storage_samples_pending{job="prometheus"} + on (instance) group_left () process_start_time_seconds{job="prometheus"}))'
        eval_time: 15m
        exp_samples: [{ labels: '{instance="p1:9090"}', value: 800 }]
      - expr: 'max by (instance) (max_over_time(prometheus_remote_storage_queue_highest_timestamp_seconds{job="prometheus"}[5m]) - (max_over_time(prometheus_remote_storage_queue_highest_sent_timestamp_seconds{job="prometheus"}[5m]) or 0 * prometheus_remote_storage_samples_pending{job="prometheus"} + on (instance) group_left () process_start_time_seconds{job="prometheus"}))'
        eval_time: 15m
        exp_samples: [{ labels: '{instance="p2:9090"}', value: 30 }]
      - expr: 'max by (instance) (rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) / ((rate(prometheus_remote_storage_samples_failed_total{job="prometheus"}[5m]) + rate(prometheus_remote_storage_samples_total{job="prometheus"}[5m])) > 0))'
        eval_time: 15m
        exp_samples: [{ labels: '{instance="p1:9090"}', value: 0.1 }]
      - expr: 'rate(prometheus_target_sync_failed_total{job="prometheus"}[30m]) * 1800'
        eval_time: 15m
        exp_samples: [{ labels: '{job="prometheus",instance="p1:9090",scrape_job="a"}', value: 0 }]
      - expr: 'resets((time() / 3 - process_start_time_seconds{job="prometheus"})[30m:10s]) * (time() - max_over_time(process_start_time_seconds{job="prometheus"}[30m]) < bool 3600)'
        eval_time: 15m
        exp_samples: [{ labels: '{job="prometheus",instance="p1:9090"}', value: 0 }, { labels: '{job="prometheus",instance="p2:9090"}', value: 0 }, { labels: '{job="prometheus",instance="p3:9090"}', value: 0 }]
  # One of p1's Alertmanagers fails a tenth. p2 is an agent, and has no blocks. p3 is version 3.10, and delivers nothing.
  - interval: 30s
    input_series:
      - { series: 'prometheus_tsdb_reloads_failures_total{job="prometheus",instance="p1:9090"}', values: '0+30x500' }
      - { series: 'prometheus_tsdb_compactions_failed_total{job="prometheus",instance="p1:9090"}', values: '0+30x500' }
      - { series: 'prometheus_agent_active_series{job="prometheus",instance="p2:9090"}', values: '70x500' }
      - { series: 'prometheus_notifications_errors_total{job="prometheus",instance="p1:9090",alertmanager="a"}', values: '0+3x500' }
      - { series: 'prometheus_notifications_sent_total{job="prometheus",instance="p1:9090",alertmanager="a"}', values: '0+30x500' }
      - { series: 'prometheus_notifications_errors_total{job="prometheus",instance="p1:9090",alertmanager="b"}', values: '0x500' }
      - { series: 'prometheus_notifications_sent_total{job="prometheus",instance="p1:9090",alertmanager="b"}', values: '0+30x500' }
      - { series: 'prometheus_notifications_errors_total{job="prometheus",instance="p2:9090",alertmanager="a"}', values: '0x500' }
      - { series: 'prometheus_notifications_sent_total{job="prometheus",instance="p2:9090",alertmanager="a"}', values: '0x500' }
      - { series: 'prometheus_notifications_errors_total{job="prometheus",instance="p3:9090",alertmanager="a"}', values: '0+30x500' }
      - { series: 'prometheus_notifications_sent_total{job="prometheus",instance="p3:9090",alertmanager="a"}', values: '0x500' }
    promql_expr_test:
      - expr: 'rate(prometheus_tsdb_reloads_failures_total{job="prometheus"}[3h]) * 10800 or 0 * prometheus_agent_active_series{job="prometheus"}'
        eval_time: 4h
        exp_samples:
          - { labels: '{job="prometheus",instance="p1:9090"}', value: 10800 }
          - { labels: '{job="prometheus",instance="p2:9090"}', value: 0 }
      - expr: 'rate(prometheus_tsdb_compactions_failed_total{job="prometheus"}[3h]) * 10800 or 0 * prometheus_agent_active_series{job="prometheus"}'
        eval_time: 4h
        exp_samples:
          - { labels: '{job="prometheus",instance="p1:9090"}', value: 10800 }
          - { labels: '{job="prometheus",instance="p2:9090"}', value: 0 }
      - expr: 'max by (instance) (clamp_max(rate(prometheus_notifications_errors_total{job="prometheus"}[5m]) / rate(prometheus_notifications_sent_total{job="prometheus"}[5m]) >= 0, 1))'
        eval_time: 4h
        exp_samples:
          - { labels: '{instance="p1:9090"}', value: 0.1 }
          - { labels: '{instance="p3:9090"}', value: 1 }
      - expr: 'min by (instance) (clamp_max(rate(prometheus_notifications_errors_total{job="prometheus"}[5m]) / rate(prometheus_notifications_sent_total{job="prometheus"}[5m]) >= 0, 1))'
        eval_time: 4h
        exp_samples:
          - { labels: '{instance="p1:9090"}', value: 0 }
          - { labels: '{instance="p3:9090"}', value: 1 }
