# The queries of the pack, on the series of node_exporter.
panopticon-tests: 1
rules: ../../linux-host-trends.yaml
interval: 1m
samples: |
  up{job="node",instance="h1:9100"} 1
  node_load15{job="node",instance="h1:9100"} 3
  node_filesystem_size_bytes{job="node",instance="h1:9100",device="/dev/sda1",mountpoint="/",fstype="ext4",pod="node-exporter-x"} 1e11
  node_filesystem_readonly{job="node",instance="h1:9100",device="/dev/sda1",mountpoint="/",fstype="ext4",pod="node-exporter-x"} 0
series:
  'node_cpu_seconds_total{job="node",instance="h1:9100",cpu="0",mode="idle"}': 0+24x120
  'node_cpu_seconds_total{job="node",instance="h1:9100",cpu="1",mode="idle"}': 0+24x120
  'node_filesystem_avail_bytes{job="node",instance="h1:9100",device="/dev/sda1",mountpoint="/",fstype="ext4",pod="node-exporter-x"}': 1e10-1000x120
tests:
  all is well:
    parameters: &usual { hosts: 1 }
    expect:
      linux-host-trends/load: healthy
      linux-host-trends/filling: healthy
      linux-host-trends/remounted: healthy
      linux-host-trends/unmounted: healthy
  the load is four times the cores:
    parameters: *usual
    set: { node_load15: 8 }
    expect: { linux-host-trends/load: warning }
  the disk is full within a day:
    parameters: *usual
    series: { node_filesystem_avail_bytes: 1.5e10-20000000x120 }
    expect: { linux-host-trends/filling: warning }
  the disk is full within hours:
    parameters: *usual
    series: { node_filesystem_avail_bytes: 2e10-100000000x120 }
    expect: { linux-host-trends/filling: critical }
  a disk that was just mounted is being filled:
    parameters: *usual
    series: { node_filesystem_avail_bytes: _x110 2e10-1e9x10 }
    expect: { linux-host-trends/filling: healthy }
  a disk is missing after a reboot:
    parameters: *usual
    series:
      'node_filesystem_size_bytes{job="node",instance="h1:9100",device="/dev/sdb1",mountpoint="/data",fstype="xfs"}': 1e11x60 stale
      'node_filesystem_readonly{job="node",instance="h1:9100",device="/dev/sdb1",mountpoint="/data",fstype="xfs"}': 0x60 stale
      'node_boot_time_seconds{job="node",instance="h1:9100"}': -864000x60 3650x59
    expect: { linux-host-trends/unmounted: warning }
  a disk is mounted again after a reboot:
    parameters: *usual
    series:
      'node_filesystem_size_bytes{job="node",instance="h1:9100",device="/dev/sdb1",mountpoint="/data",fstype="xfs"}': 1e11x60 stale 1e11x58
      'node_filesystem_readonly{job="node",instance="h1:9100",device="/dev/sdb1",mountpoint="/data",fstype="xfs"}': 0x60 stale 0x58
      'node_boot_time_seconds{job="node",instance="h1:9100"}': -864000x60 3650x59
    expect: { linux-host-trends/unmounted: healthy }
  a disk that is mounted again is not missing in the first minutes after a reboot:
    parameters: *usual
    series:
      'node_filesystem_size_bytes{job="node",instance="h1:9100",device="/dev/sdb1",mountpoint="/data",fstype="xfs"}': 1e11x10 stale 1e11x2
      'node_filesystem_readonly{job="node",instance="h1:9100",device="/dev/sdb1",mountpoint="/data",fstype="xfs"}': 0x10 stale 0x2
      'node_boot_time_seconds{job="node",instance="h1:9100"}': -864000x10 stale 690x2
    steps:
      - { at: 14m, expect: { linux-host-trends/unmounted: healthy } }
  a disk that one of three machines lacks after a reboot counts after a minute:
    parameters: { hosts: 3 }
    series:
      'node_load15{job="node",instance="h2:9100"}': 1x12
      'node_load15{job="node",instance="h3:9100"}': 1x12
      'node_filesystem_size_bytes{job="node",instance="h1:9100",device="/dev/sdb1",mountpoint="/data",fstype="xfs"}': 1e11x10 stale
      'node_filesystem_readonly{job="node",instance="h1:9100",device="/dev/sdb1",mountpoint="/data",fstype="xfs"}': 0x10 stale
      'node_boot_time_seconds{job="node",instance="h1:9100"}': -864000x10 630x1
    steps:
      - { at: 11m59s, expect: { linux-host-trends/unmounted: healthy } }
      - { at: 12m, expect: { linux-host-trends/unmounted: warning, linux-host-trends/unmounted/h2: healthy } }
  a disk is unmounted some time after a reboot:
    parameters: *usual
    series:
      'node_filesystem_size_bytes{job="node",instance="h1:9100",device="/dev/sdb1",mountpoint="/data",fstype="xfs"}': 1e11x90 stale
      'node_filesystem_readonly{job="node",instance="h1:9100",device="/dev/sdb1",mountpoint="/data",fstype="xfs"}': 0x90 stale
      'node_boot_time_seconds{job="node",instance="h1:9100"}': -864000x60 3650x59
    expect: { linux-host-trends/unmounted: healthy }
  a disk is unmounted without a reboot:
    parameters: *usual
    series:
      'node_filesystem_size_bytes{job="node",instance="h1:9100",device="/dev/sdb1",mountpoint="/data",fstype="xfs"}': 1e11x60 stale
      'node_filesystem_readonly{job="node",instance="h1:9100",device="/dev/sdb1",mountpoint="/data",fstype="xfs"}': 0x60 stale
      'node_boot_time_seconds{job="node",instance="h1:9100"}': -864000x120
    expect: { linux-host-trends/unmounted: healthy }
  the volume of a pod has moved during a reboot:
    parameters: *usual
    series:
      'node_filesystem_size_bytes{job="node",instance="h1:9100",device="/dev/sdb1",mountpoint="/var/lib/kubelet/pods/1/volumes/data",fstype="xfs"}': 1e11x60 stale
      'node_filesystem_readonly{job="node",instance="h1:9100",device="/dev/sdb1",mountpoint="/var/lib/kubelet/pods/1/volumes/data",fstype="xfs"}': 0x60 stale
      'node_boot_time_seconds{job="node",instance="h1:9100"}': -864000x60 3650x59
    expect: { linux-host-trends/unmounted: healthy }
  the disk becomes read-only:
    parameters: *usual
    series: { node_filesystem_readonly: 0x100 1x19 }
    set: { node_filesystem_avail_bytes: 1e10 }
    expect: { linux-host-trends/remounted: critical }
  the disk is read-only for the exporter, and others write to it:
    parameters: *usual
    series: { node_filesystem_readonly: 0x100 1x19 }
    expect: { linux-host-trends/remounted: healthy }
  a disk that was filling up is read-only:
    parameters: *usual
    series: { node_filesystem_avail_bytes: 2e10-100000000x120, node_filesystem_readonly: 0x118 1x1 }
    expect: { linux-host-trends/filling: healthy }
  one instance is no target any more:
    parameters: *usual
    remove: '{instance="h1:9100"}'
    expect:
      linux-host-trends/load: unknown
      linux-host-trends/filling: unknown
      linux-host-trends/remounted: unknown
  no series is left:
    parameters: *usual
    remove: '{__name__=~".+"}'
    expect: { linux-host-trends/remounted: unknown, linux-host-trends/unmounted: unknown }
  file systems that are new, unmounted, read-only or in memory have no forecast:
    parameters: *usual
    series:
      'node_filesystem_avail_bytes{job="node",instance="h1:9100",device="/dev/sdb1",mountpoint="/new",fstype="ext4"}': _x110 900-60x10
      'node_filesystem_size_bytes{job="node",instance="h1:9100",device="/dev/sdb1",mountpoint="/new",fstype="ext4"}': _x110 1000x10
      'node_filesystem_avail_bytes{job="node",instance="h1:9100",device="/dev/sdc1",mountpoint="/gone",fstype="ext4"}': 9000-120x50 stale
      'node_filesystem_size_bytes{job="node",instance="h1:9100",device="/dev/sdc1",mountpoint="/gone",fstype="ext4"}': 10000x50 stale
      'node_filesystem_avail_bytes{job="node",instance="h1:9100",device="/dev/sdd1",mountpoint="/image",fstype="ext4"}': 0x120
      'node_filesystem_size_bytes{job="node",instance="h1:9100",device="/dev/sdd1",mountpoint="/image",fstype="ext4"}': 2000x120
      'node_filesystem_readonly{job="node",instance="h1:9100",device="/dev/sdd1",mountpoint="/image",fstype="ext4"}': 1x120
      'node_filesystem_avail_bytes{job="node",instance="h1:9100",device="tmpfs",mountpoint="/run",fstype="tmpfs"}': 400000-3000x120
      'node_filesystem_size_bytes{job="node",instance="h1:9100",device="tmpfs",mountpoint="/run",fstype="tmpfs"}': 500000x120
    expect: { linux-host-trends/filling: healthy }
  a full disk gains a byte each second:
    parameters: *usual
    series: { node_filesystem_avail_bytes: 0+60x240, node_cpu_seconds_total: 0+24x240 }
    expect: { linux-host-trends/filling: healthy }
