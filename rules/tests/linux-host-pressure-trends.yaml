# Linux host pressure, three.
panopticon-tests: 1
rules: ../linux-host-pressure-trends.yaml
interval: 30s
samples: |
  node_boot_time_seconds{job="node",instance="h1:9100"} 1795800000
  node_nf_conntrack_entries{job="node",instance="h1:9100"} 1000
  node_nf_conntrack_entries_limit{job="node",instance="h1:9100"} 262144
  node_boot_time_seconds{job="node",instance="h2:9100"} 1795800000
  node_nf_conntrack_entries{job="node",instance="h2:9100"} 1000
  node_nf_conntrack_entries_limit{job="node",instance="h2:9100"} 262144
  node_boot_time_seconds{job="node",instance="h3:9100"} 1795800000
  node_nf_conntrack_entries{job="node",instance="h3:9100"} 1000
  node_nf_conntrack_entries_limit{job="node",instance="h3:9100"} 262144
tests:
  all is well:
    parameters: &usual { hosts: 3 }
    answer:
      '1 - avg by (instance) (rate(node_cpu_seconds_total{job="node",mode="idle"}[5m]))': |
        a{instance="h1:9100"} 0.2
        a{instance="h2:9100"} 0.2
        a{instance="h3:9100"} 0.2
      'max by (instance) (avg by (instance, mode) (rate(node_cpu_seconds_total{job="node",mode=~"iowait|steal"}[5m])))': |
        a{instance="h1:9100"} 0.01
        a{instance="h2:9100"} 0.01
        a{instance="h3:9100"} 0.01
      'max by (instance) (rate(node_network_receive_errs_total{job="node"}[5m]) / (rate(node_network_receive_packets_total{job="node"}[5m]) > 0))': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0
        a{instance="h3:9100"} 0
      'max by (instance) (rate(node_network_transmit_errs_total{job="node"}[5m]) / (rate(node_network_transmit_packets_total{job="node"}[5m]) > 0))': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0
        a{instance="h3:9100"} 0
      'rate(node_vmstat_oom_kill{job="node"}[30m]) * 1800': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0
        a{instance="h3:9100"} 0
      '1 - node_scrape_collector_success{job="node",collector="vmstat"}': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0
        a{instance="h3:9100"} 0
      'max by (instance) (node_systemd_unit_state{job="node",state="failed"})': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0
        a{instance="h3:9100"} 0
      '(1 - node_scrape_collector_success{job="node",collector="systemd"}) * on (instance) max by (instance) (present_over_time(node_systemd_unit_state{job="node",state="failed"}[1d]))': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0
        a{instance="h3:9100"} 0
      'max by (instance) (node_md_state{job="node",state="inactive"} * on (instance, device) max_over_time(node_md_state{job="node",state="active"}[1d]))': '# no sample'
      'max by (instance) (node_md_disks{job="node",state="failed"})': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0
        a{instance="h3:9100"} 0
      '(1 - node_scrape_collector_success{job="node",collector="mdadm"}) * on (instance) max by (instance) (present_over_time(node_md_disks{job="node",state="failed"}[1d]))': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0
        a{instance="h3:9100"} 0
    expect: { cluster: healthy, linux-host-pressure-trends/busy: healthy, linux-host-pressure-trends/waiting: healthy, linux-host-pressure-trends/network: healthy, linux-host-pressure-trends/connections: healthy, linux-host-pressure-trends/killed: healthy, linux-host-pressure-trends/units: healthy, linux-host-pressure-trends/raid-disks: healthy }
    root-causes: []
  everyday event, machines without traffic, RAID and systemd:
    parameters: *usual
    answer:
      '1 - avg by (instance) (rate(node_cpu_seconds_total{job="node",mode="idle"}[5m]))': |
        a{instance="h1:9100"} 0.2
        a{instance="h2:9100"} 0.2
        a{instance="h3:9100"} 0.2
      'max by (instance) (avg by (instance, mode) (rate(node_cpu_seconds_total{job="node",mode=~"iowait|steal"}[5m])))': |
        a{instance="h1:9100"} 0.01
        a{instance="h2:9100"} 0.01
        a{instance="h3:9100"} 0.01
      'max by (instance) (rate(node_network_receive_errs_total{job="node"}[5m]) / (rate(node_network_receive_packets_total{job="node"}[5m]) > 0))': '# no sample'
      'max by (instance) (rate(node_network_transmit_errs_total{job="node"}[5m]) / (rate(node_network_transmit_packets_total{job="node"}[5m]) > 0))': '# no sample'
      'rate(node_vmstat_oom_kill{job="node"}[30m]) * 1800': '# no sample'
      '1 - node_scrape_collector_success{job="node",collector="vmstat"}': '# no sample'
      'max by (instance) (node_systemd_unit_state{job="node",state="failed"})': '# no sample'
      '(1 - node_scrape_collector_success{job="node",collector="systemd"}) * on (instance) max by (instance) (present_over_time(node_systemd_unit_state{job="node",state="failed"}[1d]))': '# no sample'
      'max by (instance) (node_md_state{job="node",state="inactive"} * on (instance, device) max_over_time(node_md_state{job="node",state="active"}[1d]))': '# no sample'
      'max by (instance) (node_md_disks{job="node",state="failed"})': '# no sample'
      '(1 - node_scrape_collector_success{job="node",collector="mdadm"}) * on (instance) max by (instance) (present_over_time(node_md_disks{job="node",state="failed"}[1d]))': '# no sample'
    expect: { cluster: healthy }
  the collector of kernel statistics fails on one machine:
    parameters: *usual
    series:
      'node_vmstat_oom_kill{job="node",instance="h1:9100"}': 0x80
      'node_vmstat_oom_kill{job="node",instance="h3:9100"}': 0x80
      'node_scrape_collector_success{job="node",instance="h1:9100",collector="vmstat"}': 1x80
      'node_scrape_collector_success{job="node",instance="h2:9100",collector="vmstat"}': 0x80
      'node_scrape_collector_success{job="node",instance="h3:9100",collector="vmstat"}': 1x80
    expect: { linux-host-pressure-trends/killed: warning, linux-host-pressure-trends/killed/h2: warning, linux-host-pressure-trends/killed/h1: healthy }
  nobody can compute anything:
    parameters: *usual
    expect: { linux-host-pressure-trends/busy: unknown, linux-host-pressure-trends/waiting: unknown, linux-host-pressure-trends/network: unknown, linux-host-pressure-trends/killed: unknown, linux-host-pressure-trends/units: unknown, linux-host-pressure-trends/raid-disks: unknown, linux-host-pressure-trends/connections: healthy }
  80 % busy:
    parameters: *usual
    answer:
      '1 - avg by (instance) (rate(node_cpu_seconds_total{job="node",mode="idle"}[5m]))': |
        a{instance="h1:9100"} 0.8
        a{instance="h2:9100"} 0.8
        a{instance="h3:9100"} 0.8
      'max by (instance) (avg by (instance, mode) (rate(node_cpu_seconds_total{job="node",mode=~"iowait|steal"}[5m])))': |
        a{instance="h1:9100"} 0.01
        a{instance="h2:9100"} 0.01
        a{instance="h3:9100"} 0.01
      'max by (instance) (rate(node_network_receive_errs_total{job="node"}[5m]) / (rate(node_network_receive_packets_total{job="node"}[5m]) > 0))': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0
        a{instance="h3:9100"} 0
      'max by (instance) (rate(node_network_transmit_errs_total{job="node"}[5m]) / (rate(node_network_transmit_packets_total{job="node"}[5m]) > 0))': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0
        a{instance="h3:9100"} 0
      'rate(node_vmstat_oom_kill{job="node"}[30m]) * 1800': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0
        a{instance="h3:9100"} 0
      '1 - node_scrape_collector_success{job="node",collector="vmstat"}': '# no sample'
      'max by (instance) (node_systemd_unit_state{job="node",state="failed"})': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0
        a{instance="h3:9100"} 0
      '(1 - node_scrape_collector_success{job="node",collector="systemd"}) * on (instance) max by (instance) (present_over_time(node_systemd_unit_state{job="node",state="failed"}[1d]))': '# no sample'
      'max by (instance) (node_md_state{job="node",state="inactive"} * on (instance, device) max_over_time(node_md_state{job="node",state="active"}[1d]))': '# no sample'
      'max by (instance) (node_md_disks{job="node",state="failed"})': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0
        a{instance="h3:9100"} 0
      '(1 - node_scrape_collector_success{job="node",collector="mdadm"}) * on (instance) max by (instance) (present_over_time(node_md_disks{job="node",state="failed"}[1d]))': '# no sample'
    expect: { linux-host-pressure-trends/busy: healthy }
  81 % busy on one:
    parameters: *usual
    answer:
      '1 - avg by (instance) (rate(node_cpu_seconds_total{job="node",mode="idle"}[5m]))': |
        a{instance="h1:9100"} 0.2
        a{instance="h2:9100"} 0.81
        a{instance="h3:9100"} 0.2
      'max by (instance) (avg by (instance, mode) (rate(node_cpu_seconds_total{job="node",mode=~"iowait|steal"}[5m])))': |
        a{instance="h1:9100"} 0.01
        a{instance="h2:9100"} 0.01
        a{instance="h3:9100"} 0.01
      'max by (instance) (rate(node_network_receive_errs_total{job="node"}[5m]) / (rate(node_network_receive_packets_total{job="node"}[5m]) > 0))': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0
        a{instance="h3:9100"} 0
      'max by (instance) (rate(node_network_transmit_errs_total{job="node"}[5m]) / (rate(node_network_transmit_packets_total{job="node"}[5m]) > 0))': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0
        a{instance="h3:9100"} 0
      'rate(node_vmstat_oom_kill{job="node"}[30m]) * 1800': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0
        a{instance="h3:9100"} 0
      '1 - node_scrape_collector_success{job="node",collector="vmstat"}': '# no sample'
      'max by (instance) (node_systemd_unit_state{job="node",state="failed"})': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0
        a{instance="h3:9100"} 0
      '(1 - node_scrape_collector_success{job="node",collector="systemd"}) * on (instance) max by (instance) (present_over_time(node_systemd_unit_state{job="node",state="failed"}[1d]))': '# no sample'
      'max by (instance) (node_md_state{job="node",state="inactive"} * on (instance, device) max_over_time(node_md_state{job="node",state="active"}[1d]))': '# no sample'
      'max by (instance) (node_md_disks{job="node",state="failed"})': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0
        a{instance="h3:9100"} 0
      '(1 - node_scrape_collector_success{job="node",collector="mdadm"}) * on (instance) max by (instance) (present_over_time(node_md_disks{job="node",state="failed"}[1d]))': '# no sample'
    expect: { linux-host-pressure-trends/busy: warning, linux-host-pressure-trends/busy/h2: warning }
  10 % waiting:
    parameters: *usual
    answer:
      '1 - avg by (instance) (rate(node_cpu_seconds_total{job="node",mode="idle"}[5m]))': |
        a{instance="h1:9100"} 0.2
        a{instance="h2:9100"} 0.2
        a{instance="h3:9100"} 0.2
      'max by (instance) (avg by (instance, mode) (rate(node_cpu_seconds_total{job="node",mode=~"iowait|steal"}[5m])))': |
        a{instance="h1:9100"} 0.1
        a{instance="h2:9100"} 0.1
        a{instance="h3:9100"} 0.1
      'max by (instance) (rate(node_network_receive_errs_total{job="node"}[5m]) / (rate(node_network_receive_packets_total{job="node"}[5m]) > 0))': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0
        a{instance="h3:9100"} 0
      'max by (instance) (rate(node_network_transmit_errs_total{job="node"}[5m]) / (rate(node_network_transmit_packets_total{job="node"}[5m]) > 0))': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0
        a{instance="h3:9100"} 0
      'rate(node_vmstat_oom_kill{job="node"}[30m]) * 1800': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0
        a{instance="h3:9100"} 0
      '1 - node_scrape_collector_success{job="node",collector="vmstat"}': '# no sample'
      'max by (instance) (node_systemd_unit_state{job="node",state="failed"})': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0
        a{instance="h3:9100"} 0
      '(1 - node_scrape_collector_success{job="node",collector="systemd"}) * on (instance) max by (instance) (present_over_time(node_systemd_unit_state{job="node",state="failed"}[1d]))': '# no sample'
      'max by (instance) (node_md_state{job="node",state="inactive"} * on (instance, device) max_over_time(node_md_state{job="node",state="active"}[1d]))': '# no sample'
      'max by (instance) (node_md_disks{job="node",state="failed"})': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0
        a{instance="h3:9100"} 0
      '(1 - node_scrape_collector_success{job="node",collector="mdadm"}) * on (instance) max by (instance) (present_over_time(node_md_disks{job="node",state="failed"}[1d]))': '# no sample'
    expect: { linux-host-pressure-trends/waiting: healthy }
  11 % waiting on one:
    parameters: *usual
    answer:
      '1 - avg by (instance) (rate(node_cpu_seconds_total{job="node",mode="idle"}[5m]))': |
        a{instance="h1:9100"} 0.2
        a{instance="h2:9100"} 0.2
        a{instance="h3:9100"} 0.2
      'max by (instance) (avg by (instance, mode) (rate(node_cpu_seconds_total{job="node",mode=~"iowait|steal"}[5m])))': |
        a{instance="h1:9100"} 0.01
        a{instance="h2:9100"} 0.11
        a{instance="h3:9100"} 0.01
      'max by (instance) (rate(node_network_receive_errs_total{job="node"}[5m]) / (rate(node_network_receive_packets_total{job="node"}[5m]) > 0))': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0
        a{instance="h3:9100"} 0
      'max by (instance) (rate(node_network_transmit_errs_total{job="node"}[5m]) / (rate(node_network_transmit_packets_total{job="node"}[5m]) > 0))': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0
        a{instance="h3:9100"} 0
      'rate(node_vmstat_oom_kill{job="node"}[30m]) * 1800': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0
        a{instance="h3:9100"} 0
      '1 - node_scrape_collector_success{job="node",collector="vmstat"}': '# no sample'
      'max by (instance) (node_systemd_unit_state{job="node",state="failed"})': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0
        a{instance="h3:9100"} 0
      '(1 - node_scrape_collector_success{job="node",collector="systemd"}) * on (instance) max by (instance) (present_over_time(node_systemd_unit_state{job="node",state="failed"}[1d]))': '# no sample'
      'max by (instance) (node_md_state{job="node",state="inactive"} * on (instance, device) max_over_time(node_md_state{job="node",state="active"}[1d]))': '# no sample'
      'max by (instance) (node_md_disks{job="node",state="failed"})': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0
        a{instance="h3:9100"} 0
      '(1 - node_scrape_collector_success{job="node",collector="mdadm"}) * on (instance) max by (instance) (present_over_time(node_md_disks{job="node",state="failed"}[1d]))': '# no sample'
    expect: { linux-host-pressure-trends/waiting: warning }
  1 % of the packets:
    parameters: *usual
    answer:
      '1 - avg by (instance) (rate(node_cpu_seconds_total{job="node",mode="idle"}[5m]))': |
        a{instance="h1:9100"} 0.2
        a{instance="h2:9100"} 0.2
        a{instance="h3:9100"} 0.2
      'max by (instance) (avg by (instance, mode) (rate(node_cpu_seconds_total{job="node",mode=~"iowait|steal"}[5m])))': |
        a{instance="h1:9100"} 0.01
        a{instance="h2:9100"} 0.01
        a{instance="h3:9100"} 0.01
      'max by (instance) (rate(node_network_receive_errs_total{job="node"}[5m]) / (rate(node_network_receive_packets_total{job="node"}[5m]) > 0))': |
        a{instance="h1:9100"} 0.01
        a{instance="h2:9100"} 0.01
        a{instance="h3:9100"} 0.01
      'max by (instance) (rate(node_network_transmit_errs_total{job="node"}[5m]) / (rate(node_network_transmit_packets_total{job="node"}[5m]) > 0))': |
        a{instance="h1:9100"} 0.01
        a{instance="h2:9100"} 0.01
        a{instance="h3:9100"} 0.01
      'rate(node_vmstat_oom_kill{job="node"}[30m]) * 1800': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0
        a{instance="h3:9100"} 0
      '1 - node_scrape_collector_success{job="node",collector="vmstat"}': '# no sample'
      'max by (instance) (node_systemd_unit_state{job="node",state="failed"})': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0
        a{instance="h3:9100"} 0
      '(1 - node_scrape_collector_success{job="node",collector="systemd"}) * on (instance) max by (instance) (present_over_time(node_systemd_unit_state{job="node",state="failed"}[1d]))': '# no sample'
      'max by (instance) (node_md_state{job="node",state="inactive"} * on (instance, device) max_over_time(node_md_state{job="node",state="active"}[1d]))': '# no sample'
      'max by (instance) (node_md_disks{job="node",state="failed"})': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0
        a{instance="h3:9100"} 0
      '(1 - node_scrape_collector_success{job="node",collector="mdadm"}) * on (instance) max by (instance) (present_over_time(node_md_disks{job="node",state="failed"}[1d]))': '# no sample'
    expect: { linux-host-pressure-trends/network: healthy }
  1.05 % of the packets that one gets:
    parameters: *usual
    answer:
      '1 - avg by (instance) (rate(node_cpu_seconds_total{job="node",mode="idle"}[5m]))': |
        a{instance="h1:9100"} 0.2
        a{instance="h2:9100"} 0.2
        a{instance="h3:9100"} 0.2
      'max by (instance) (avg by (instance, mode) (rate(node_cpu_seconds_total{job="node",mode=~"iowait|steal"}[5m])))': |
        a{instance="h1:9100"} 0.01
        a{instance="h2:9100"} 0.01
        a{instance="h3:9100"} 0.01
      'max by (instance) (rate(node_network_receive_errs_total{job="node"}[5m]) / (rate(node_network_receive_packets_total{job="node"}[5m]) > 0))': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0.0105
        a{instance="h3:9100"} 0
      'max by (instance) (rate(node_network_transmit_errs_total{job="node"}[5m]) / (rate(node_network_transmit_packets_total{job="node"}[5m]) > 0))': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0
        a{instance="h3:9100"} 0
      'rate(node_vmstat_oom_kill{job="node"}[30m]) * 1800': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0
        a{instance="h3:9100"} 0
      '1 - node_scrape_collector_success{job="node",collector="vmstat"}': '# no sample'
      'max by (instance) (node_systemd_unit_state{job="node",state="failed"})': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0
        a{instance="h3:9100"} 0
      '(1 - node_scrape_collector_success{job="node",collector="systemd"}) * on (instance) max by (instance) (present_over_time(node_systemd_unit_state{job="node",state="failed"}[1d]))': '# no sample'
      'max by (instance) (node_md_state{job="node",state="inactive"} * on (instance, device) max_over_time(node_md_state{job="node",state="active"}[1d]))': '# no sample'
      'max by (instance) (node_md_disks{job="node",state="failed"})': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0
        a{instance="h3:9100"} 0
      '(1 - node_scrape_collector_success{job="node",collector="mdadm"}) * on (instance) max by (instance) (present_over_time(node_md_disks{job="node",state="failed"}[1d]))': '# no sample'
    expect: { linux-host-pressure-trends/network: warning, linux-host-pressure-trends/network/h2: warning }
  1.05 % of the packets that one sends:
    parameters: *usual
    answer:
      '1 - avg by (instance) (rate(node_cpu_seconds_total{job="node",mode="idle"}[5m]))': |
        a{instance="h1:9100"} 0.2
        a{instance="h2:9100"} 0.2
        a{instance="h3:9100"} 0.2
      'max by (instance) (avg by (instance, mode) (rate(node_cpu_seconds_total{job="node",mode=~"iowait|steal"}[5m])))': |
        a{instance="h1:9100"} 0.01
        a{instance="h2:9100"} 0.01
        a{instance="h3:9100"} 0.01
      'max by (instance) (rate(node_network_receive_errs_total{job="node"}[5m]) / (rate(node_network_receive_packets_total{job="node"}[5m]) > 0))': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0
        a{instance="h3:9100"} 0
      'max by (instance) (rate(node_network_transmit_errs_total{job="node"}[5m]) / (rate(node_network_transmit_packets_total{job="node"}[5m]) > 0))': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0.0105
        a{instance="h3:9100"} 0
      'rate(node_vmstat_oom_kill{job="node"}[30m]) * 1800': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0
        a{instance="h3:9100"} 0
      '1 - node_scrape_collector_success{job="node",collector="vmstat"}': '# no sample'
      'max by (instance) (node_systemd_unit_state{job="node",state="failed"})': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0
        a{instance="h3:9100"} 0
      '(1 - node_scrape_collector_success{job="node",collector="systemd"}) * on (instance) max by (instance) (present_over_time(node_systemd_unit_state{job="node",state="failed"}[1d]))': '# no sample'
      'max by (instance) (node_md_state{job="node",state="inactive"} * on (instance, device) max_over_time(node_md_state{job="node",state="active"}[1d]))': '# no sample'
      'max by (instance) (node_md_disks{job="node",state="failed"})': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0
        a{instance="h3:9100"} 0
      '(1 - node_scrape_collector_success{job="node",collector="mdadm"}) * on (instance) max by (instance) (present_over_time(node_md_disks{job="node",state="failed"}[1d]))': '# no sample'
    expect: { linux-host-pressure-trends/network: warning }
  a process was killed:
    parameters: *usual
    answer:
      '1 - avg by (instance) (rate(node_cpu_seconds_total{job="node",mode="idle"}[5m]))': |
        a{instance="h1:9100"} 0.2
        a{instance="h2:9100"} 0.2
        a{instance="h3:9100"} 0.2
      'max by (instance) (avg by (instance, mode) (rate(node_cpu_seconds_total{job="node",mode=~"iowait|steal"}[5m])))': |
        a{instance="h1:9100"} 0.01
        a{instance="h2:9100"} 0.01
        a{instance="h3:9100"} 0.01
      'max by (instance) (rate(node_network_receive_errs_total{job="node"}[5m]) / (rate(node_network_receive_packets_total{job="node"}[5m]) > 0))': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0
        a{instance="h3:9100"} 0
      'max by (instance) (rate(node_network_transmit_errs_total{job="node"}[5m]) / (rate(node_network_transmit_packets_total{job="node"}[5m]) > 0))': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0
        a{instance="h3:9100"} 0
      'rate(node_vmstat_oom_kill{job="node"}[30m]) * 1800': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0
        a{instance="h3:9100"} 1
      '1 - node_scrape_collector_success{job="node",collector="vmstat"}': '# no sample'
      'max by (instance) (node_systemd_unit_state{job="node",state="failed"})': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0
        a{instance="h3:9100"} 0
      '(1 - node_scrape_collector_success{job="node",collector="systemd"}) * on (instance) max by (instance) (present_over_time(node_systemd_unit_state{job="node",state="failed"}[1d]))': '# no sample'
      'max by (instance) (node_md_state{job="node",state="inactive"} * on (instance, device) max_over_time(node_md_state{job="node",state="active"}[1d]))': '# no sample'
      'max by (instance) (node_md_disks{job="node",state="failed"})': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0
        a{instance="h3:9100"} 0
      '(1 - node_scrape_collector_success{job="node",collector="mdadm"}) * on (instance) max by (instance) (present_over_time(node_md_disks{job="node",state="failed"}[1d]))': '# no sample'
    expect: { linux-host-pressure-trends/killed: warning, linux-host-pressure-trends/killed/h3: warning }
  trouble that stays:
    parameters: *usual
    answer:
      '1 - avg by (instance) (rate(node_cpu_seconds_total{job="node",mode="idle"}[5m]))': |
        a{instance="h1:9100"} 0.2
        a{instance="h2:9100"} 0.2
        a{instance="h3:9100"} 0.2
      'max by (instance) (avg by (instance, mode) (rate(node_cpu_seconds_total{job="node",mode=~"iowait|steal"}[5m])))': |
        a{instance="h1:9100"} 0.01
        a{instance="h2:9100"} 0.01
        a{instance="h3:9100"} 0.01
      'max by (instance) (rate(node_network_receive_errs_total{job="node"}[5m]) / (rate(node_network_receive_packets_total{job="node"}[5m]) > 0))': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0
        a{instance="h3:9100"} 0
      'max by (instance) (rate(node_network_transmit_errs_total{job="node"}[5m]) / (rate(node_network_transmit_packets_total{job="node"}[5m]) > 0))': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0
        a{instance="h3:9100"} 0
      'rate(node_vmstat_oom_kill{job="node"}[30m]) * 1800': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0
        a{instance="h3:9100"} 0
      '1 - node_scrape_collector_success{job="node",collector="vmstat"}': '# no sample'
      'max by (instance) (node_systemd_unit_state{job="node",state="failed"})': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0
        a{instance="h3:9100"} 0
      '(1 - node_scrape_collector_success{job="node",collector="systemd"}) * on (instance) max by (instance) (present_over_time(node_systemd_unit_state{job="node",state="failed"}[1d]))': '# no sample'
      'max by (instance) (node_md_state{job="node",state="inactive"} * on (instance, device) max_over_time(node_md_state{job="node",state="active"}[1d]))': '# no sample'
      'max by (instance) (node_md_disks{job="node",state="failed"})': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0
        a{instance="h3:9100"} 0
      '(1 - node_scrape_collector_success{job="node",collector="mdadm"}) * on (instance) max by (instance) (present_over_time(node_md_disks{job="node",state="failed"}[1d]))': '# no sample'
    steps:
      - at: 1m
        answer:
          '1 - avg by (instance) (rate(node_cpu_seconds_total{job="node",mode="idle"}[5m]))': |
            a{instance="h1:9100"} 1
            a{instance="h2:9100"} 1
            a{instance="h3:9100"} 1
          'max by (instance) (avg by (instance, mode) (rate(node_cpu_seconds_total{job="node",mode=~"iowait|steal"}[5m])))': |
            a{instance="h1:9100"} 1
            a{instance="h2:9100"} 1
            a{instance="h3:9100"} 1
          'max by (instance) (rate(node_network_receive_errs_total{job="node"}[5m]) / (rate(node_network_receive_packets_total{job="node"}[5m]) > 0))': |
            a{instance="h1:9100"} 1
            a{instance="h2:9100"} 1
            a{instance="h3:9100"} 1
        expect: { linux-host-pressure-trends: healthy }
      - { at: 10m59s, expect: { linux-host-pressure-trends: healthy } }
      - { at: 11m, expect: { linux-host-pressure-trends/busy: warning, linux-host-pressure-trends/waiting: warning, linux-host-pressure-trends/network: healthy } }
      - { at: 1h59s, expect: { linux-host-pressure-trends/network: healthy } }
      - { at: 1h1m, expect: { linux-host-pressure-trends/network: warning } }
  75 % of the connections:
    parameters: *usual
    set: { node_nf_conntrack_entries: 196608 }
    expect: { linux-host-pressure-trends/connections: healthy }
  more than 75 % of the connections of one:
    parameters: *usual
    set: { 'node_nf_conntrack_entries{instance="h2:9100"}': 196609 }
    expect: { linux-host-pressure-trends/connections: warning, linux-host-pressure-trends/connections/h2: warning }
  machines that track no connections:
    parameters: *usual
    remove: [node_nf_conntrack_entries, node_nf_conntrack_entries_limit]
    expect: { linux-host-pressure-trends/connections: healthy }
  one machine does not tell:
    parameters: *usual
    without: h3
    answer:
      '1 - avg by (instance) (rate(node_cpu_seconds_total{job="node",mode="idle"}[5m]))': |
        a{instance="h1:9100"} 0.2
        a{instance="h2:9100"} 0.2
      'max by (instance) (avg by (instance, mode) (rate(node_cpu_seconds_total{job="node",mode=~"iowait|steal"}[5m])))': |
        a{instance="h1:9100"} 0.01
        a{instance="h2:9100"} 0.01
      'max by (instance) (rate(node_network_receive_errs_total{job="node"}[5m]) / (rate(node_network_receive_packets_total{job="node"}[5m]) > 0))': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0
      'max by (instance) (rate(node_network_transmit_errs_total{job="node"}[5m]) / (rate(node_network_transmit_packets_total{job="node"}[5m]) > 0))': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0
      'rate(node_vmstat_oom_kill{job="node"}[30m]) * 1800': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0
      '1 - node_scrape_collector_success{job="node",collector="vmstat"}': '# no sample'
      'max by (instance) (node_systemd_unit_state{job="node",state="failed"})': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0
      '(1 - node_scrape_collector_success{job="node",collector="systemd"}) * on (instance) max by (instance) (present_over_time(node_systemd_unit_state{job="node",state="failed"}[1d]))': '# no sample'
      'max by (instance) (node_md_state{job="node",state="inactive"} * on (instance, device) max_over_time(node_md_state{job="node",state="active"}[1d]))': '# no sample'
      'max by (instance) (node_md_disks{job="node",state="failed"})': |
        a{instance="h1:9100"} 0
        a{instance="h2:9100"} 0
      '(1 - node_scrape_collector_success{job="node",collector="mdadm"}) * on (instance) max by (instance) (present_over_time(node_md_disks{job="node",state="failed"}[1d]))': '# no sample'
    expect: { linux-host-pressure-trends/busy: warning, linux-host-pressure-trends/waiting: warning, linux-host-pressure-trends/network: warning, linux-host-pressure-trends/connections: warning, linux-host-pressure-trends/killed: warning, linux-host-pressure-trends/units: warning, linux-host-pressure-trends/raid-disks: warning }
  outage, two machines do not tell:
    parameters: *usual
    without: [h2, h3]
    answer:
      '1 - avg by (instance) (rate(node_cpu_seconds_total{job="node",mode="idle"}[5m]))': |
        a{instance="h1:9100"} 0.2
      'max by (instance) (avg by (instance, mode) (rate(node_cpu_seconds_total{job="node",mode=~"iowait|steal"}[5m])))': |
        a{instance="h1:9100"} 0.01
      'max by (instance) (rate(node_network_receive_errs_total{job="node"}[5m]) / (rate(node_network_receive_packets_total{job="node"}[5m]) > 0))': |
        a{instance="h1:9100"} 0
      'max by (instance) (rate(node_network_transmit_errs_total{job="node"}[5m]) / (rate(node_network_transmit_packets_total{job="node"}[5m]) > 0))': |
        a{instance="h1:9100"} 0
      'rate(node_vmstat_oom_kill{job="node"}[30m]) * 1800': |
        a{instance="h1:9100"} 0
      '1 - node_scrape_collector_success{job="node",collector="vmstat"}': '# no sample'
      'max by (instance) (node_systemd_unit_state{job="node",state="failed"})': |
        a{instance="h1:9100"} 0
      '(1 - node_scrape_collector_success{job="node",collector="systemd"}) * on (instance) max by (instance) (present_over_time(node_systemd_unit_state{job="node",state="failed"}[1d]))': '# no sample'
      'max by (instance) (node_md_state{job="node",state="inactive"} * on (instance, device) max_over_time(node_md_state{job="node",state="active"}[1d]))': '# no sample'
      'max by (instance) (node_md_disks{job="node",state="failed"})': |
        a{instance="h1:9100"} 0
      '(1 - node_scrape_collector_success{job="node",collector="mdadm"}) * on (instance) max by (instance) (present_over_time(node_md_disks{job="node",state="failed"}[1d]))': '# no sample'
    expect: { linux-host-pressure-trends/busy: unknown, linux-host-pressure-trends/waiting: unknown, linux-host-pressure-trends/network: unknown, linux-host-pressure-trends/connections: unknown, linux-host-pressure-trends/killed: unknown, linux-host-pressure-trends/units: unknown, linux-host-pressure-trends/raid-disks: unknown }
  outage, a firewall drops new connections:
    parameters: *usual
    set: { 'node_nf_conntrack_entries{instance="h2:9100"}': 262144 }
    expect: { linux-host-pressure-trends/connections: critical, linux-host-pressure-trends/connections/h2: critical }
  outage, a RAID stopped, because too many disks are gone:
    parameters: *usual
    answer: { 'max by (instance) (node_md_state{job="node",state="inactive"} * on (instance, device) max_over_time(node_md_state{job="node",state="active"}[1d]))': 'a{instance="h1:9100"} 1' }
    expect: { linux-host-pressure-trends/raid-stopped: critical, linux-host-pressure-trends/raid-stopped/h1: critical }
  a RAID stopped a minute ago, and a firewall is full:
    parameters: *usual
    answer: { 'max by (instance) (node_md_state{job="node",state="inactive"} * on (instance, device) max_over_time(node_md_state{job="node",state="active"}[1d]))': 'a{instance="h1:9100"} 0', 'max by (instance) (node_systemd_unit_state{job="node",state="failed"})': 'a{instance="h1:9100"} 0', '(1 - node_scrape_collector_success{job="node",collector="systemd"}) * on (instance) max by (instance) (present_over_time(node_systemd_unit_state{job="node",state="failed"}[1d]))': '# no sample' }
    steps:
      - at: 1m
        set: { 'node_nf_conntrack_entries{instance="h2:9100"}': 262144 }
        answer: { 'max by (instance) (node_md_state{job="node",state="inactive"} * on (instance, device) max_over_time(node_md_state{job="node",state="active"}[1d]))': 'a{instance="h1:9100"} 1', 'max by (instance) (node_systemd_unit_state{job="node",state="failed"})': 'a{instance="h1:9100"} 1' }
        expect: { linux-host-pressure-trends/raid-stopped: healthy, linux-host-pressure-trends/connections: healthy, linux-host-pressure-trends/units: healthy }
      - { at: 1m59s, expect: { linux-host-pressure-trends/raid-stopped: healthy, linux-host-pressure-trends/connections: healthy } }
      - { at: 2m, expect: { linux-host-pressure-trends/raid-stopped: critical, linux-host-pressure-trends/connections: critical } }
      - { at: 5m59s, expect: { linux-host-pressure-trends/units: healthy } }
      - { at: 6m, expect: { linux-host-pressure-trends/units: warning } }
  everyday event, a nightly backup keeps processors and disks busy:
    parameters: { hosts: 3 }
    answer: &named
      '1 - avg by (instance) (rate(node_cpu_seconds_total{job="node",mode="idle"}[5m]))': |
        busy{instance="h1:9100"} 0.2
        busy{instance="h2:9100"} 0.2
        busy{instance="h3:9100"} 0.2
      'max by (instance) (avg by (instance, mode) (rate(node_cpu_seconds_total{job="node",mode=~"iowait|steal"}[5m])))': |
        waiting{instance="h1:9100"} 0.01
        waiting{instance="h2:9100"} 0.01
        waiting{instance="h3:9100"} 0.01
      'max by (instance) (rate(node_network_receive_errs_total{job="node"}[5m]) / (rate(node_network_receive_packets_total{job="node"}[5m]) > 0))': '# no sample'
      'max by (instance) (rate(node_network_transmit_errs_total{job="node"}[5m]) / (rate(node_network_transmit_packets_total{job="node"}[5m]) > 0))': '# no sample'
      'rate(node_vmstat_oom_kill{job="node"}[30m]) * 1800': '# no sample'
      '1 - node_scrape_collector_success{job="node",collector="vmstat"}': '# no sample'
      'max by (instance) (node_systemd_unit_state{job="node",state="failed"})': |
        units_failed{instance="h1:9100"} 0
        units_failed{instance="h2:9100"} 0
        units_failed{instance="h3:9100"} 0
      '(1 - node_scrape_collector_success{job="node",collector="systemd"}) * on (instance) max by (instance) (present_over_time(node_systemd_unit_state{job="node",state="failed"}[1d]))': '# no sample'
      'max by (instance) (node_md_disks{job="node",state="failed"})': '# no sample'
      '(1 - node_scrape_collector_success{job="node",collector="mdadm"}) * on (instance) max by (instance) (present_over_time(node_md_disks{job="node",state="failed"}[1d]))': '# no sample'
      'max by (instance) (node_md_state{job="node",state="inactive"} * on (instance, device) max_over_time(node_md_state{job="node",state="active"}[1d]))': '# no sample'
    steps:
      - { at: 1m, set: { busy: 0.95, waiting: 0.3 }, expect: { cluster: healthy } }
      - { at: 8m45s, expect: { cluster: healthy } }
      - { at: 9m, set: { busy: 0.2, waiting: 0.01 }, expect: { cluster: healthy } }
  everyday event, the job of a timer fails, and succeeds at its next run:
    parameters: { hosts: 3 }
    answer: *named
    steps:
      - { at: 1m, set: { units_failed: 1 }, expect: { cluster: healthy } }
      - { at: 2m45s, expect: { cluster: healthy } }
      - { at: 3m, set: { units_failed: 0 }, expect: { cluster: healthy } }
  everyday event, an exporter restarts within a minute:
    parameters: *usual
    answer:
      'rate(node_vmstat_oom_kill{job="node"}[30m]) * 1800': '# no sample'
      '1 - node_scrape_collector_success{job="node",collector="vmstat"}': '# no sample'
      'max by (instance) (node_md_disks{job="node",state="failed"})': '# no sample'
      '(1 - node_scrape_collector_success{job="node",collector="mdadm"}) * on (instance) max by (instance) (present_over_time(node_md_disks{job="node",state="failed"}[1d]))': '# no sample'
    steps:
      - { at: 1m, remove: '{instance="h1:9100"}' }
      - { at: 1m59s, expect: { linux-host-pressure-trends/killed: healthy, linux-host-pressure-trends/raid-disks: healthy } }
      - { at: 2m, expect: { linux-host-pressure-trends/killed: warning, linux-host-pressure-trends/raid-disks: warning } }
