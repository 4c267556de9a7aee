# What a real Prometheus makes of the queries of the packs of hosts, Vault, swarm mode, etcd and CoreDNS.
evaluation_interval: 30s
tests:
  - interval: 30s
    input_series:
      - { series: 'swarm_raft_transaction_latency_seconds_bucket{job="docker",instance="s1:9323",le="0.5"}', values: '0+3x40' }
      - { series: 'swarm_manager_tasks_total{job="docker",instance="s1:9323",state="failed"}', values: '3+1x40' }
      - { series: 'swarm_manager_tasks_total{job="docker",instance="s1:9323",state="rejected"}', values: '3x40' }
      - { series: 'node_cpu_seconds_total{job="node",instance="h1:9100",cpu="0",mode="idle"}', values: '0+15x40' }
      - { series: 'node_cpu_seconds_total{job="node",instance="h1:9100",cpu="1",mode="idle"}', values: '0+30x40' }
      - { series: 'node_cpu_seconds_total{job="node",instance="h1:9100",cpu="0",mode="iowait"}', values: '0+6x40' }
      - { series: 'node_cpu_seconds_total{job="node",instance="h1:9100",cpu="1",mode="iowait"}', values: '0x40' }
      - { series: 'node_cpu_seconds_total{job="node",instance="h1:9100",cpu="0",mode="steal"}', values: '0x40' }
      - { series: 'node_network_receive_errs_total{job="node",instance="h1:9100",device="eth0"}', values: '0+3x40' }
      - { series: 'node_network_receive_packets_total{job="node",instance="h1:9100",device="eth0"}', values: '0+30x40' }
      - { series: 'node_network_receive_errs_total{job="node",instance="h1:9100",device="lo"}', values: '0x40' }
      - { series: 'node_network_receive_packets_total{job="node",instance="h1:9100",device="lo"}', values: '0x40' }
      - { series: 'coredns_proxy_request_duration_seconds_bucket{job="kube-dns",instance="d1:9153",proxy_name="forward",to="1.1.1.1:53",rcode="SERVFAIL",le="4.096"}', values: '0+3x40' }
    promql_expr_test:
      - { expr: 'rate(swarm_raft_transaction_latency_seconds_bucket{job="docker",le="0.5"}[5m])', eval_time: 15m, exp_samples: [{ labels: '{job="docker",instance="s1:9323",le="0.5"}', value: 0.1 }] }
      - { expr: 'sum by (instance) (swarm_manager_tasks_total{job="docker",state=~"failed|rejected|orphaned"} - (swarm_manager_tasks_total{job="docker",state=~"failed|rejected|orphaned"} offset 10m or min_over_time(swarm_manager_tasks_total{job="docker",state=~"failed|rejected|orphaned"}[10m])))', eval_time: 15m, exp_samples: [{ labels: '{instance="s1:9323"}', value: 20 }] }
      - { expr: '1 - avg by (instance) (rate(node_cpu_seconds_total{job="node",mode="idle"}[5m]))', eval_time: 15m, exp_samples: [{ labels: '{instance="h1:9100"}', value: 0.25 }] }
      - { expr: 'max by (instance) (avg by (instance, mode) (rate(node_cpu_seconds_total{job="node",mode=~"iowait|steal"}[5m])))', eval_time: 15m, exp_samples: [{ labels: '{instance="h1:9100"}', value: 0.1 }] }
      - { expr: 'max by (instance) (rate(node_network_receive_errs_total{job="node"}[5m]) / (rate(node_network_receive_packets_total{job="node"}[5m]) > 0))', eval_time: 15m, exp_samples: [{ labels: '{instance="h1:9100"}', value: 0.1 }] }
      - { expr: 'sum by (instance) (rate(coredns_proxy_request_duration_seconds_bucket{job="kube-dns",proxy_name="forward",le="4.096"}[5m]))', eval_time: 15m, exp_samples: [{ labels: '{instance="d1:9153"}', value: 0.1 }] }
  # Only / has a forecast: /new was mounted ten minutes ago, /gone is unmounted, /image is read-only, and /run is memory.
  - interval: 30s
    input_series:
      - { series: 'node_filesystem_avail_bytes{job="node",instance="h1:9100",mountpoint="/",fstype="ext4"}', values: '0+30x500' }
      - { series: 'node_filesystem_size_bytes{job="node",instance="h1:9100",mountpoint="/",fstype="ext4"}', values: '500000x500' }
      - { series: 'node_filesystem_avail_bytes{job="node",instance="h1:9100",mountpoint="/new",fstype="ext4"}', values: '_x460 900-30x20' }
      - { series: 'node_filesystem_size_bytes{job="node",instance="h1:9100",mountpoint="/new",fstype="ext4"}', values: '_x460 1000x20' }
      - { series: 'node_filesystem_avail_bytes{job="node",instance="h1:9100",mountpoint="/gone",fstype="ext4"}', values: '9000-30x200 stale' }
      - { series: 'node_filesystem_size_bytes{job="node",instance="h1:9100",mountpoint="/gone",fstype="ext4"}', values: '10000x200 stale' }
      - { series: 'node_filesystem_avail_bytes{job="node",instance="h1:9100",mountpoint="/image",fstype="ext4"}', values: '0x500' }
      - { series: 'node_filesystem_size_bytes{job="node",instance="h1:9100",mountpoint="/image",fstype="ext4"}', values: '2000x500' }
      - { series: 'node_filesystem_avail_bytes{job="node",instance="h1:9100",mountpoint="/run",fstype="tmpfs"}', values: '0+30x500' }
      - { series: 'node_filesystem_size_bytes{job="node",instance="h1:9100",mountpoint="/run",fstype="tmpfs"}', values: '500000x500' }
      - { series: 'node_filesystem_readonly{job="node",instance="h1:9100",mountpoint="/",fstype="ext4"}', values: '0x500' }
      - { series: 'node_filesystem_readonly{job="node",instance="h1:9100",mountpoint="/image",fstype="ext4"}', values: '1x500' }
    promql_expr_test:
      - expr: 'predict_linear(node_filesystem_avail_bytes{job="node",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}[6h], 86400) and node_filesystem_avail_bytes{job="node"} and node_filesystem_avail_bytes{job="node"} offset 30m unless node_filesystem_readonly{job="node"} == 1 or node_filesystem_size_bytes{job="node",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}'
        eval_time: 4h
        exp_samples:
          - { labels: '{job="node",instance="h1:9100",mountpoint="/",fstype="ext4"}', value: 100800 }
          - { labels: 'node_filesystem_size_bytes{job="node",instance="h1:9100",mountpoint="/new",fstype="ext4"}', value: 1000 }
          - { labels: 'node_filesystem_size_bytes{job="node",instance="h1:9100",mountpoint="/image",fstype="ext4"}', value: 2000 }
      - expr: 'predict_linear(node_filesystem_avail_bytes{job="node",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}[6h], 14400) and node_filesystem_avail_bytes{job="node"} and node_filesystem_avail_bytes{job="node"} offset 30m unless node_filesystem_readonly{job="node"} == 1 or node_filesystem_size_bytes{job="node",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}'
        eval_time: 4h
        exp_samples:
          - { labels: '{job="node",instance="h1:9100",mountpoint="/",fstype="ext4"}', value: 28800 }
          - { labels: 'node_filesystem_size_bytes{job="node",instance="h1:9100",mountpoint="/new",fstype="ext4"}', value: 1000 }
          - { labels: 'node_filesystem_size_bytes{job="node",instance="h1:9100",mountpoint="/image",fstype="ext4"}', value: 2000 }
