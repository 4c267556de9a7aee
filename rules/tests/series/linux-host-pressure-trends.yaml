# The queries of the pack, on the series of node_exporter.
panopticon-tests: 1
rules: ../../linux-host-pressure-trends.yaml
interval: 30s
samples: |
  up{job="node",instance="h1:9100"} 1
  node_boot_time_seconds{job="node",instance="h1:9100"} 0
  node_vmstat_oom_kill{job="node",instance="h1:9100"} 2
  node_scrape_collector_success{job="node",instance="h1:9100",collector="vmstat"} 1
  node_scrape_collector_success{job="node",instance="h1:9100",collector="systemd"} 1
  node_scrape_collector_success{job="node",instance="h1:9100",collector="mdadm"} 1
  node_systemd_unit_state{job="node",instance="h1:9100",name="cron.service",state="active"} 1
  node_systemd_unit_state{job="node",instance="h1:9100",name="cron.service",state="failed"} 0
  node_md_disks{job="node",instance="h1:9100",device="md0",state="active"} 2
  node_md_disks{job="node",instance="h1:9100",device="md0",state="failed"} 0
  node_md_state{job="node",instance="h1:9100",device="md0",state="active"} 1
  node_md_state{job="node",instance="h1:9100",device="md0",state="inactive"} 0
series:
  'node_cpu_seconds_total{job="node",instance="h1:9100",cpu="0",mode="idle"}': 0+24x40
  'node_cpu_seconds_total{job="node",instance="h1:9100",cpu="1",mode="idle"}': 0+24x40
  'node_cpu_seconds_total{job="node",instance="h1:9100",cpu="0",mode="iowait"}': 0+0.25x40
  'node_cpu_seconds_total{job="node",instance="h1:9100",cpu="0",mode="steal"}': 0+0.25x40
  'node_cpu_seconds_total{job="node",instance="h1:9100",cpu="1",mode="iowait"}': 0+0.25x40
  'node_cpu_seconds_total{job="node",instance="h1:9100",cpu="1",mode="steal"}': 0+0.25x40
  'node_cpu_seconds_total{job="node",instance="h1:9100",cpu="0",mode="user"}': 0+5.5x40
  'node_cpu_seconds_total{job="node",instance="h1:9100",cpu="1",mode="user"}': 0+5.5x40
  'node_network_receive_packets_total{job="node",instance="h1:9100",device="eth0"}': 0+3000x40
  'node_network_transmit_packets_total{job="node",instance="h1:9100",device="eth0"}': 0+3000x40
  'node_network_receive_errs_total{job="node",instance="h1:9100",device="eth0"}': 0+1x40
  'node_network_transmit_errs_total{job="node",instance="h1:9100",device="eth0"}': 0+1x40
tests:
  all is well:
    parameters: &usual { hosts: 1 }
    expect:
      linux-host-pressure-trends/busy: healthy
      linux-host-pressure-trends/waiting: healthy
      linux-host-pressure-trends/network: healthy
      linux-host-pressure-trends/killed: healthy
      linux-host-pressure-trends/units: healthy
      linux-host-pressure-trends/raid-disks: healthy
      linux-host-pressure-trends/raid-stopped: healthy
  the processors are busy:
    parameters: *usual
    series:
      'node_cpu_seconds_total{mode="idle"}': 0+24x20 480.5+0.5x19
      'node_cpu_seconds_total{mode="user"}': 0+5.5x20 139+29x19
    expect: { linux-host-pressure-trends/busy: warning }
  the processors wait for the disk:
    parameters: *usual
    series:
      'node_cpu_seconds_total{mode="idle"}': 0+24x20 492+12x19
      'node_cpu_seconds_total{mode="iowait"}': 0+0.25x20 17.25+12.25x19
    expect: { linux-host-pressure-trends/waiting: warning }
  received packets are damaged:
    parameters: *usual
    series: { node_network_receive_errs_total: 0+1x20 320+300x19 }
    expect: { linux-host-pressure-trends/network: warning }
  packets cannot be sent:
    parameters: *usual
    series: { node_network_transmit_errs_total: 0+1x20 320+300x19 }
    expect: { linux-host-pressure-trends/network: warning }
  a process is killed for lack of memory:
    parameters: *usual
    series: { node_vmstat_oom_kill: 2x20 3x19 }
    expect: { linux-host-pressure-trends/killed: warning }
    explains: '1.0125 processes'
  a unit fails:
    parameters: *usual
    series:
      'node_systemd_unit_state{state="active"}': 1x20 0x19
      'node_systemd_unit_state{state="failed"}': 0x20 1x19
    expect: { linux-host-pressure-trends/units: warning }
  a disk of an array fails:
    parameters: *usual
    series: { 'node_md_disks{state="active"}': 2x20 1x19, 'node_md_disks{state="failed"}': 0x20 1x19 }
    expect: { linux-host-pressure-trends/raid-disks: warning }
  an array stops:
    parameters: *usual
    series: { 'node_md_state{state="active"}': 1x20 0x19, 'node_md_state{state="inactive"}': 0x20 1x19 }
    expect: { linux-host-pressure-trends/raid-stopped: critical }
  the collectors fail:
    parameters: *usual
    series:
      node_scrape_collector_success: 1x20 0x19
      node_systemd_unit_state: 0x20 stale
      node_md_disks: 0x20 stale
      node_vmstat_oom_kill: 2x20 stale
    expect:
      linux-host-pressure-trends/killed: warning
      linux-host-pressure-trends/units: warning
      linux-host-pressure-trends/raid-disks: warning
  only the collector of kills fails:
    parameters: *usual
    series: { 'node_scrape_collector_success{collector="vmstat"}': 1x20 0x19, node_vmstat_oom_kill: 2x20 stale }
    expect: { linux-host-pressure-trends/killed: warning }
  an array has never been started:
    parameters: *usual
    set: { 'node_md_state{state="active"}': 0, 'node_md_state{state="inactive"}': 1 }
    expect: { linux-host-pressure-trends/raid-stopped: healthy }
  one processor is half busy and waits for a fifth of its time, and the other is idle:
    parameters: { hosts: 1, cpu_busy: 0.2, cpu_waiting: 0.05 }
    series:
      'node_cpu_seconds_total{cpu="0",mode="idle"}': 0+15x40
      'node_cpu_seconds_total{cpu="1",mode="idle"}': 0+30x40
      'node_cpu_seconds_total{cpu="0",mode="iowait"}': 0+6x40
      'node_cpu_seconds_total{cpu="1",mode="iowait"}': 0x40
      'node_cpu_seconds_total{mode="steal"}': 0x40
    expect: { linux-host-pressure-trends/busy: warning, linux-host-pressure-trends/waiting: warning }
    explains: ['h1: 25 %', 'h1: 10 %']
  a tenth of the packets are damaged, beside a device without any:
    parameters: *usual
    series:
      'node_network_receive_errs_total{device="eth0"}': 0+300x40
      'node_network_receive_errs_total{job="node",instance="h1:9100",device="lo"}': 0x40
      'node_network_receive_packets_total{job="node",instance="h1:9100",device="lo"}': 0x40
    expect: { linux-host-pressure-trends/network: warning }
    explains: 'received = 0.1,'
  one of two units has failed:
    parameters: *usual
    add: { 'node_systemd_unit_state{job="node",instance="h1:9100",name="backup.service",state="failed"}': 1 }
    expect: { linux-host-pressure-trends/units: warning }
  the collector of arrays fails on a machine that never had one:
    parameters: *usual
    set: { 'node_scrape_collector_success{collector="mdadm"}': 0 }
    remove: [node_md_disks, node_md_state]
    expect: { linux-host-pressure-trends/raid-disks: healthy }
  processes have been killed for longer than the range:
    parameters: *usual
    series: { node_vmstat_oom_kill: 0+30x80 }
    remove: '{__name__=~"node_(cpu|network)_.*_total"}'
    expect: { linux-host-pressure-trends/killed: warning }
    explains: 'h1: 1800 processes'
