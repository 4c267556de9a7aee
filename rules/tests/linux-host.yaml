# Linux machines by node exporter alone, three of them.
panopticon-tests: 1
rules: ../linux-host.yaml
samples: |
  up{job="another",instance="h1:1"} 0
  node_filesystem_files_free{job="node",instance="h1:9100",device="tmpfs",fstype="tmpfs",mountpoint="/run"} 0
  node_filesystem_files{job="node",instance="h1:9100",device="tmpfs",fstype="tmpfs",mountpoint="/run"} 1000
  node_filesystem_readonly{job="node",instance="h1:9100",device="tmpfs",fstype="tmpfs",mountpoint="/run"} 0
  node_filesystem_readonly{job="node",instance="h1:9100",device="tmpfs",fstype="tmpfs",mountpoint="/run/keys"} 1
  node_filesystem_device_error{job="node",instance="h1:9100",device="portal",fstype="fuse.portal",mountpoint="/run/user/1000/doc"} 1
  up{job="node",instance="h1:9100"} 1
  up{job="node",instance="h2:9100"} 1
  up{job="node",instance="h3:9100"} 1
  node_memory_MemAvailable_bytes{job="node",instance="h1:9100"} 50
  node_memory_MemAvailable_bytes{job="node",instance="h2:9100"} 50
  node_memory_MemAvailable_bytes{job="node",instance="h3:9100"} 50
  node_memory_MemTotal_bytes{job="node",instance="h1:9100"} 100
  node_memory_MemTotal_bytes{job="node",instance="h2:9100"} 100
  node_memory_MemTotal_bytes{job="node",instance="h3:9100"} 100
  node_filesystem_avail_bytes{job="node",instance="h1:9100",device="/dev/sda1",fstype="ext4",mountpoint="/"} 500
  node_filesystem_avail_bytes{job="node",instance="h2:9100",device="/dev/sda1",fstype="ext4",mountpoint="/"} 500
  node_filesystem_avail_bytes{job="node",instance="h3:9100",device="/dev/sda1",fstype="ext4",mountpoint="/"} 500
  node_filesystem_size_bytes{job="node",instance="h1:9100",device="/dev/sda1",fstype="ext4",mountpoint="/"} 1000
  node_filesystem_size_bytes{job="node",instance="h2:9100",device="/dev/sda1",fstype="ext4",mountpoint="/"} 1000
  node_filesystem_size_bytes{job="node",instance="h3:9100",device="/dev/sda1",fstype="ext4",mountpoint="/"} 1000
  node_filesystem_avail_bytes{job="node",instance="h1:9100",device="/dev/sdb1",fstype="xfs",mountpoint="/data"} 500
  node_filesystem_avail_bytes{job="node",instance="h2:9100",device="/dev/sdb1",fstype="xfs",mountpoint="/data"} 500
  node_filesystem_avail_bytes{job="node",instance="h3:9100",device="/dev/sdb1",fstype="xfs",mountpoint="/data"} 500
  node_filesystem_size_bytes{job="node",instance="h1:9100",device="/dev/sdb1",fstype="xfs",mountpoint="/data"} 1000
  node_filesystem_size_bytes{job="node",instance="h2:9100",device="/dev/sdb1",fstype="xfs",mountpoint="/data"} 1000
  node_filesystem_size_bytes{job="node",instance="h3:9100",device="/dev/sdb1",fstype="xfs",mountpoint="/data"} 1000
  node_filesystem_avail_bytes{job="node",instance="h1:9100",device="tmpfs",fstype="tmpfs",mountpoint="/run"} 0
  node_filesystem_avail_bytes{job="node",instance="h2:9100",device="tmpfs",fstype="tmpfs",mountpoint="/run"} 0
  node_filesystem_avail_bytes{job="node",instance="h3:9100",device="tmpfs",fstype="tmpfs",mountpoint="/run"} 0
  node_filesystem_size_bytes{job="node",instance="h1:9100",device="tmpfs",fstype="tmpfs",mountpoint="/run"} 1000
  node_filesystem_size_bytes{job="node",instance="h2:9100",device="tmpfs",fstype="tmpfs",mountpoint="/run"} 1000
  node_filesystem_size_bytes{job="node",instance="h3:9100",device="tmpfs",fstype="tmpfs",mountpoint="/run"} 1000
  node_filesystem_files_free{job="node",instance="h1:9100",device="/dev/sda1",fstype="ext4",mountpoint="/"} 500
  node_filesystem_files_free{job="node",instance="h2:9100",device="/dev/sda1",fstype="ext4",mountpoint="/"} 500
  node_filesystem_files_free{job="node",instance="h3:9100",device="/dev/sda1",fstype="ext4",mountpoint="/"} 500
  node_filesystem_files{job="node",instance="h1:9100",device="/dev/sda1",fstype="ext4",mountpoint="/"} 1000
  node_filesystem_files{job="node",instance="h2:9100",device="/dev/sda1",fstype="ext4",mountpoint="/"} 1000
  node_filesystem_files{job="node",instance="h3:9100",device="/dev/sda1",fstype="ext4",mountpoint="/"} 1000
  node_filesystem_files_free{job="node",instance="h1:9100",device="/dev/sdc1",fstype="btrfs",mountpoint="/srv"} 0
  node_filesystem_files_free{job="node",instance="h2:9100",device="/dev/sdc1",fstype="btrfs",mountpoint="/srv"} 0
  node_filesystem_files_free{job="node",instance="h3:9100",device="/dev/sdc1",fstype="btrfs",mountpoint="/srv"} 0
  node_filesystem_files{job="node",instance="h1:9100",device="/dev/sdc1",fstype="btrfs",mountpoint="/srv"} 0
  node_filesystem_files{job="node",instance="h2:9100",device="/dev/sdc1",fstype="btrfs",mountpoint="/srv"} 0
  node_filesystem_files{job="node",instance="h3:9100",device="/dev/sdc1",fstype="btrfs",mountpoint="/srv"} 0
  node_filesystem_readonly{job="node",instance="h1:9100",device="/dev/sda1",fstype="ext4",mountpoint="/"} 0
  node_filesystem_readonly{job="node",instance="h2:9100",device="/dev/sda1",fstype="ext4",mountpoint="/"} 0
  node_filesystem_readonly{job="node",instance="h3:9100",device="/dev/sda1",fstype="ext4",mountpoint="/"} 0
  node_filesystem_readonly{job="node",instance="h1:9100",device="/dev/sdb1",fstype="xfs",mountpoint="/data"} 0
  node_filesystem_readonly{job="node",instance="h2:9100",device="/dev/sdb1",fstype="xfs",mountpoint="/data"} 0
  node_filesystem_readonly{job="node",instance="h3:9100",device="/dev/sdb1",fstype="xfs",mountpoint="/data"} 0
  node_filesystem_readonly{job="node",instance="h1:9100",device="/dev/sdc1",fstype="btrfs",mountpoint="/srv"} 0
  node_filesystem_readonly{job="node",instance="h2:9100",device="/dev/sdc1",fstype="btrfs",mountpoint="/srv"} 0
  node_filesystem_readonly{job="node",instance="h3:9100",device="/dev/sdc1",fstype="btrfs",mountpoint="/srv"} 0
  node_filesystem_device_error{job="node",instance="h1:9100",device="/dev/sda1",device_error="",fstype="ext4",mountpoint="/"} 0
  node_filesystem_device_error{job="node",instance="h2:9100",device="/dev/sda1",device_error="",fstype="ext4",mountpoint="/"} 0
  node_filesystem_device_error{job="node",instance="h3:9100",device="/dev/sda1",device_error="",fstype="ext4",mountpoint="/"} 0
  node_filesystem_device_error{job="node",instance="h1:9100",device="/dev/sdb1",device_error="",fstype="xfs",mountpoint="/data"} 0
  node_filesystem_device_error{job="node",instance="h2:9100",device="/dev/sdb1",device_error="",fstype="xfs",mountpoint="/data"} 0
  node_filesystem_device_error{job="node",instance="h3:9100",device="/dev/sdb1",device_error="",fstype="xfs",mountpoint="/data"} 0
  node_filesystem_readonly{job="node",instance="h1:9100",device="/dev/sdd1",fstype="ext4",mountpoint="/usr"} 1
  node_filesystem_readonly{job="node",instance="h2:9100",device="/dev/sdd1",fstype="ext4",mountpoint="/usr"} 1
  node_filesystem_readonly{job="node",instance="h3:9100",device="/dev/sdd1",fstype="ext4",mountpoint="/usr"} 1
  # What the exporter may not read, or cannot find from within its container
  node_filesystem_device_error{job="node",instance="h1:9100",device="/dev/sde",device_error="permission denied",fstype="ext4",mountpoint="/var/lib/kubelet/pods/1"} 1
  node_filesystem_device_error{job="node",instance="h1:9100",device="/dev/sdf",device_error="no such file or directory",fstype="ext4",mountpoint="/var/lib/kubelet/pods/2"} 1
  node_timex_offset_seconds{job="node",instance="h1:9100"} 0.0001
  node_timex_offset_seconds{job="node",instance="h2:9100"} 0.0001
  node_timex_offset_seconds{job="node",instance="h3:9100"} 0.0001
  node_timex_sync_status{job="node",instance="h1:9100"} 1
  node_timex_maxerror_seconds{job="node",instance="h1:9100"} 0.5
  node_timex_sync_status{job="node",instance="h2:9100"} 1
  node_timex_maxerror_seconds{job="node",instance="h2:9100"} 0.5
  node_timex_sync_status{job="node",instance="h3:9100"} 1
  node_timex_maxerror_seconds{job="node",instance="h3:9100"} 0.5
  node_filefd_allocated{job="node",instance="h1:9100"} 100
  node_filefd_allocated{job="node",instance="h2:9100"} 100
  node_filefd_allocated{job="node",instance="h3:9100"} 100
  node_filefd_maximum{job="node",instance="h1:9100"} 1000
  node_filefd_maximum{job="node",instance="h2:9100"} 1000
  node_filefd_maximum{job="node",instance="h3:9100"} 1000
  node_boot_time_seconds{job="node",instance="h1:9100"} 1.7e9
  node_boot_time_seconds{job="node",instance="h2:9100"} 1.7e9
  node_boot_time_seconds{job="node",instance="h3:9100"} 1.7e9
  node_md_disks_required{job="node",instance="h1:9100",device="md0"} 2
  node_md_disks{job="node",instance="h1:9100",device="md0",state="active"} 2
  node_md_disks{job="node",instance="h1:9100",device="md0",state="failed"} 0
  node_md_disks{job="node",instance="h1:9100",device="md0",state="spare"} 1
  node_zfs_zpool_state{job="node",instance="h1:9100",zpool="rpool",state="online"} 1
tests:
  everyday event, all machines work, one has a RAID, and one has mounts that the exporter may not read:
    parameters: &three { hosts: 3 }
    expect: { cluster: healthy, linux-host/up: healthy, linux-host/writable: healthy, linux-host/raid: healthy, linux-host/inodes: healthy }
    root-causes: []
  outage, a full disk, where Prometheus drops the series that tells what is read-only:
    parameters: *three
    remove: node_filesystem_readonly
    set: { 'node_filesystem_avail_bytes{instance="h1:9100"}': 0, 'node_filesystem_files_free{instance="h1:9100"}': 0 }
    expect: { linux-host/space: critical, linux-host/space-left: critical, linux-host/inodes: critical, linux-host/inodes-left: critical, linux-host/space/h2: healthy }
  file systems without a size tell nothing:
    parameters: *three
    remove: ['node_filesystem_size_bytes{instance="h1:9100"}', 'node_filesystem_files{instance="h1:9100"}']
    set: { 'node_filesystem_avail_bytes{instance="h1:9100"}': 0 }
    expect: { linux-host/space/h1: silent, linux-host/inodes/h1: silent, linux-host/inodes-left/h1: silent }
  a machine is gone:
    parameters: *three
    without: h3
    expect: { linux-host: warning, linux-host/up: warning, linux-host/memory: warning, linux-host/space: warning, linux-host/space-left: warning, linux-host/inodes: warning, linux-host/inodes-left: warning, linux-host/writable: warning, linux-host/clock: warning, linux-host/clock-synchronised: warning, linux-host/files: warning, linux-host/raid: warning, linux-host/zfs: warning }
  outage, two machines are gone:
    parameters: *three
    without: [h2, h3]
    expect: { linux-host: critical, linux-host/up: critical, linux-host/memory: unknown, linux-host/space: unknown, linux-host/space-left: unknown, linux-host/inodes: unknown, linux-host/inodes-left: unknown, linux-host/writable: unknown, linux-host/clock: unknown, linux-host/clock-synchronised: unknown, linux-host/files: unknown, linux-host/raid: unknown, linux-host/zfs: unknown }
  15 % of the memory:
    parameters: *three
    set: { 'node_memory_MemAvailable_bytes{instance="h1:9100"}': 15 }
    expect: { linux-host/memory: healthy }
  14 % of the memory:
    parameters: *three
    set: { 'node_memory_MemAvailable_bytes{instance="h1:9100"}': 14 }
    expect: { linux-host/memory: warning }
  5 % of the memory:
    parameters: *three
    set: { 'node_memory_MemAvailable_bytes{instance="h1:9100"}': 5 }
    expect: { linux-host/memory: warning }
  4.9 % of the memory:
    parameters: *three
    set: { 'node_memory_MemAvailable_bytes{instance="h1:9100"}': 4.9 }
    expect: { linux-host/memory: critical }
  all of the memory:
    parameters: *three
    set: { 'node_memory_MemAvailable_bytes{instance="h1:9100"}': 100 }
    expect: { linux-host/memory/h1: healthy }
  more memory than there is:
    parameters: *three
    set: { 'node_memory_MemAvailable_bytes{instance="h1:9100"}': 101 }
    expect: { linux-host/memory/h1: silent }
  no memory:
    parameters: *three
    set: { 'node_memory_MemAvailable_bytes{instance="h1:9100"}': 0 }
    expect: { linux-host/memory/h1: critical }
  less memory than none:
    parameters: *three
    set: { 'node_memory_MemAvailable_bytes{instance="h1:9100"}': -1 }
    expect: { linux-host/memory/h1: silent }
  5 % of one file system:
    parameters: *three
    set: { 'node_filesystem_avail_bytes{instance="h1:9100",mountpoint="/data"}': 50 }
    expect: { linux-host/space: healthy }
  4.9 % of one file system:
    parameters: *three
    set: { 'node_filesystem_avail_bytes{instance="h1:9100",mountpoint="/data"}': 49 }
    expect: { linux-host/space: warning }
  3 % of one file system:
    parameters: *three
    set: { 'node_filesystem_avail_bytes{instance="h1:9100",mountpoint="/data"}': 30 }
    expect: { linux-host/space: warning }
  2.9 % of one file system:
    parameters: *three
    set: { 'node_filesystem_avail_bytes{instance="h1:9100",mountpoint="/data"}': 29 }
    expect: { linux-host/space: critical }
  outage, a full file system:
    parameters: *three
    set: { 'node_filesystem_avail_bytes{instance="h1:9100",mountpoint="/data"}': 0 }
    expect: { linux-host/space/h1: critical }
  a file system that becomes full, and one without inodes:
    parameters: *three
    steps:
      - { at: 1m, set: { 'node_filesystem_avail_bytes{instance="h1:9100",mountpoint="/data"}': 1, 'node_filesystem_files_free{instance="h1:9100",mountpoint="/"}': 1 }, expect: { linux-host: healthy, linux-host/space-left: healthy, linux-host/inodes-left: healthy } }
      - { at: 2m, set: { 'node_filesystem_avail_bytes{instance="h1:9100",mountpoint="/data"}': 0 } }
      - { at: 2m59s, expect: { linux-host: healthy } }
      - { at: 3m, expect: { linux-host: critical, linux-host/space: healthy, linux-host/space-left: critical, linux-host/inodes-left: healthy } }
      - { at: 4m, set: { 'node_filesystem_files_free{instance="h2:9100",mountpoint="/"}': 0 } }
      - { at: 4m59s, expect: { linux-host/inodes-left: healthy } }
      - { at: 5m, expect: { linux-host/inodes: healthy, linux-host/inodes-left: critical, linux-host/inodes-left/h2: critical, linux-host/inodes-left/h1: healthy } }
  a file system of which only its free inodes are told:
    parameters: *three
    remove: 'node_filesystem_files{instance="h1:9100"}'
    expect: { linux-host/inodes-left/h1: silent }
  less space than none:
    parameters: *three
    set: { node_filesystem_avail_bytes: -1 }
    expect: { linux-host/space/h1: silent, linux-host/space-left/h1: critical }
  file systems without a size:
    parameters: *three
    set: { node_filesystem_size_bytes: 0 }
    expect: { linux-host/space/h1: silent }
  file systems of one byte:
    parameters: *three
    set: { node_filesystem_size_bytes: 1, node_filesystem_avail_bytes: 1 }
    expect: { linux-host/space/h1: healthy }
  5 % of the inodes:
    parameters: *three
    set: { 'node_filesystem_files_free{instance="h1:9100",mountpoint="/"}': 50 }
    expect: { linux-host/inodes: healthy }
  4.9 % of the inodes:
    parameters: *three
    set: { 'node_filesystem_files_free{instance="h1:9100",mountpoint="/"}': 49 }
    expect: { linux-host/inodes: warning }
  3 % of the inodes:
    parameters: *three
    set: { 'node_filesystem_files_free{instance="h1:9100",mountpoint="/"}': 30 }
    expect: { linux-host/inodes: warning }
  2.9 % of the inodes:
    parameters: *three
    set: { 'node_filesystem_files_free{instance="h1:9100",mountpoint="/"}': 29 }
    expect: { linux-host/inodes: critical }
  less inodes than none:
    parameters: *three
    set: { node_filesystem_files_free: -1 }
    expect: { linux-host/inodes/h1: silent }
  outage, a file system that became read-only:
    parameters: *three
    set: { 'node_filesystem_readonly{instance="h1:9100",mountpoint="/"}': 1 }
    expect: { linux-host/writable: critical, linux-host: critical }
  a clock that is 0.05 s ahead:
    parameters: *three
    set: { 'node_timex_offset_seconds{instance="h1:9100"}': 0.05 }
    expect: { linux-host/clock: healthy }
  a clock that is 0.051 s ahead:
    parameters: *three
    set: { 'node_timex_offset_seconds{instance="h1:9100"}': 0.051 }
    expect: { linux-host/clock: warning }
  a clock that is 0.051 s behind:
    parameters: *three
    set: { 'node_timex_offset_seconds{instance="h1:9100"}': -0.051 }
    expect: { linux-host/clock: warning }
  a clock that nobody keeps right, not for long:
    parameters: *three
    set: { 'node_timex_sync_status{instance="h1:9100"}': 0, node_timex_maxerror_seconds: 15 }
    expect: { linux-host/clock-synchronised: healthy }
  a clock that nobody keeps right:
    parameters: *three
    set: { 'node_timex_sync_status{instance="h1:9100"}': 0, node_timex_maxerror_seconds: 16 }
    expect: { linux-host/clock-synchronised: warning, linux-host/clock-synchronised/h2: healthy }
  70 % of the handles:
    parameters: *three
    set: { 'node_filefd_allocated{instance="h1:9100"}': 700 }
    expect: { linux-host/files: healthy }
  71 % of the handles:
    parameters: *three
    set: { 'node_filefd_allocated{instance="h1:9100"}': 710 }
    expect: { linux-host/files: warning }
  90 % of the handles:
    parameters: *three
    set: { 'node_filefd_allocated{instance="h1:9100"}': 900 }
    expect: { linux-host/files: warning }
  91 % of the handles:
    parameters: *three
    set: { 'node_filefd_allocated{instance="h1:9100"}': 910 }
    expect: { linux-host/files: critical }
  no handle:
    parameters: *three
    set: { node_filefd_allocated: 0 }
    expect: { linux-host/files/h1: healthy }
  less handles than none:
    parameters: *three
    set: { node_filefd_allocated: -1 }
    expect: { linux-host/files/h1: silent }
  no limit of handles that is known:
    parameters: *three
    set: { node_filefd_maximum: 0 }
    expect: { linux-host/files/h1: silent }
  one handle at most:
    parameters: *three
    set: { node_filefd_maximum: 1, node_filefd_allocated: 0 }
    expect: { linux-host/files/h1: healthy }
  outage, a RAID has lost a disk:
    parameters: *three
    set: { 'node_md_disks{state="active"}': 1 }
    expect: { linux-host/raid: critical, linux-host/raid/h1: critical }
  a RAID tells only what it needs:
    parameters: *three
    remove: node_md_disks
    expect: { linux-host/raid/h1: critical }
  everyday event, one machine has ZFS pools:
    parameters: *three
    add: &pools
      'node_zfs_zpool_state{job="node",instance="h1:9100",zpool="rpool",state="degraded"}': 0
      'node_zfs_zpool_state{job="node",instance="h1:9100",zpool="rpool",state="suspended"}': 0
      'node_zfs_zpool_state{job="node",instance="h1:9100",zpool="tank",state="degraded"}': 0
      'node_zfs_zpool_state{job="node",instance="h1:9100",zpool="tank",state="suspended"}': 0
    expect: { cluster: healthy, linux-host/zfs: healthy }
  outage, a ZFS pool has lost a disk:
    parameters: *three
    add: *pools
    steps:
      - at: 1m
        set: { 'node_zfs_zpool_state{zpool="tank",state="degraded"}': 1 }
        expect: { linux-host: healthy }
      - { at: 1m59s, expect: { linux-host/zfs: healthy } }
      - { at: 2m, expect: { linux-host/zfs: critical, linux-host/zfs/h1: critical, linux-host/zfs/h2: healthy }, explains: tank }
  outage, a ZFS pool is suspended:
    parameters: *three
    add:
      'node_zfs_zpool_state{job="node",instance="h2:9100",zpool="tank",state="degraded"}': 0
      'node_zfs_zpool_state{job="node",instance="h2:9100",zpool="tank",state="suspended"}': 1
    expect: { linux-host/zfs: critical, linux-host/zfs/h2: critical }
    explains: suspended
  older names:
    parameters: *three
    remove: [node_memory_MemAvailable_bytes, node_memory_MemTotal_bytes, node_filesystem_avail_bytes, node_filesystem_size_bytes, node_boot_time_seconds, node_md_disks]
    add: { 'node_memory_MemAvailable{job="node",instance="h1:9100"}': 50, 'node_memory_MemTotal{job="node",instance="h1:9100"}': 100, 'node_filesystem_avail{job="node",instance="h1:9100",device="/dev/sda1",mountpoint="/",fstype="ext4"}': 50, 'node_filesystem_size{job="node",instance="h1:9100",device="/dev/sda1",mountpoint="/",fstype="ext4"}': 100, 'node_boot_time{job="node",instance="h1:9100"}': 1, 'node_boot_time{job="node",instance="h2:9100"}': 1, 'node_boot_time{job="node",instance="h3:9100"}': 1, 'node_md_disks_active{job="node",instance="h1:9100",device="md0"}': 2 }
    expect: { linux-host/memory/h1: healthy, linux-host/memory/h2: silent, linux-host/space/h1: healthy, linux-host/space/h2: silent, linux-host/raid: healthy, linux-host/zfs: healthy }
  trouble that stays:
    parameters: *three
    steps:
      - at: 1m
        set: { node_memory_MemAvailable_bytes: 1, node_filesystem_avail_bytes: 1, 'node_filesystem_files_free{mountpoint="/"}': 1, node_timex_offset_seconds: 1, node_timex_sync_status: 0, node_timex_maxerror_seconds: 16, node_filefd_allocated: 1000, 'node_md_disks{state="active"}': 1 }
        expect: { linux-host: healthy }
      - { at: 2m59s, expect: { linux-host/memory: healthy } }
      - { at: 3m, expect: { linux-host/memory: critical, linux-host/clock: healthy } }
      - { at: 10m59s, expect: { linux-host/clock: healthy, linux-host/clock-synchronised: healthy } }
      - { at: 11m, expect: { linux-host/clock: warning, linux-host/clock-synchronised: warning, linux-host/files: healthy } }
      - { at: 15m59s, expect: { linux-host/files: healthy, linux-host/raid: healthy } }
      - { at: 16m, expect: { linux-host/files: critical, linux-host/raid: critical, linux-host/space: healthy } }
      - { at: 30m59s, expect: { linux-host/space: healthy } }
      - { at: 31m, expect: { linux-host/space: critical, linux-host/inodes: healthy } }
      - { at: 1h59s, expect: { linux-host/inodes: healthy } }
      - { at: 1h1m, expect: { linux-host/inodes: critical } }
  a target does not answer:
    parameters: *three
    set: { 'up{instance="h2:9100"}': 0 }
    expect: { linux-host/up: warning, linux-host/up/h2: critical }
  outage, a dead disk, whose size the exporter leaves out:
    parameters: *three
    remove: ['{__name__=~"node_filesystem_.*",instance="h1:9100",device="/dev/sdb1"}']
    add:
      'node_filesystem_device_error{job="node",instance="h1:9100",device="/dev/sdb1",device_error="input/output error",fstype="xfs",mountpoint="/data"}': 1
      'node_filesystem_readonly{job="node",instance="h1:9100",device="/dev/sdb1",device_error="input/output error",fstype="xfs",mountpoint="/data"}': 0
    expect: { linux-host: critical, linux-host/answering: critical, linux-host/answering/h1: critical, linux-host/space: healthy }
  outage, a dead disk, as exporters before 1.8 tell it:
    parameters: *three
    set: { 'node_filesystem_device_error{instance="h1:9100",device="/dev/sdb1"}': 1 }
    expect: { linux-host/answering: warning, linux-host/answering/h1: warning }
  everyday event, a file server restarts:
    parameters: *three
    steps:
      - at: 1m
        add: { 'node_filesystem_device_error{job="node",instance="h1:9100",device="files:/home",device_error="mountpoint timeout",fstype="nfs4",mountpoint="/home"}': 1 }
        expect: { cluster: healthy }
      - { at: 1m59s, expect: { cluster: healthy } }
      - { at: 2m, expect: { linux-host/answering: critical } }
  everyday event, an exporter restarts:
    parameters: *three
    steps:
      - at: 1m
        set: { 'up{instance="h1:9100"}': 0 }
        remove: '{__name__=~"node_.*",instance="h1:9100"}'
        expect: { cluster: healthy }
      - { at: 1m59s, expect: { cluster: healthy } }
      - { at: 2m, expect: { linux-host/up: warning, linux-host/writable: warning } }
  everyday event, the cache of ZFS fills the memory:
    parameters: *three
    set: { 'node_memory_MemAvailable_bytes{instance="h1:9100"}': 4 }
    add: { 'node_zfs_arc_size{job="node",instance="h1:9100"}': 50, 'node_zfs_arc_c_min{job="node",instance="h1:9100"}': 3 }
    expect: { cluster: healthy, linux-host/memory: healthy }
  the cache of ZFS keeps its minimum:
    parameters: *three
    set: { 'node_memory_MemAvailable_bytes{instance="h1:9100"}': 4 }
    add: { 'node_zfs_arc_size{job="node",instance="h1:9100"}': 50, 'node_zfs_arc_c_min{job="node",instance="h1:9100"}': 40 }
    expect: { linux-host/memory/h1: warning }
  the cache of ZFS is smaller than its minimum:
    parameters: *three
    set: { 'node_memory_MemAvailable_bytes{instance="h1:9100"}': 15 }
    add: { 'node_zfs_arc_size{job="node",instance="h1:9100"}': 2, 'node_zfs_arc_c_min{job="node",instance="h1:9100"}': 3 }
    expect: { linux-host/memory/h1: healthy }
  everyday event, a database has most of the memory as huge pages:
    parameters: *three
    set: { 'node_memory_MemAvailable_bytes{instance="h1:9100"}': 4 }
    add: { 'node_memory_Hugetlb_bytes{job="node",instance="h1:9100"}': 80 }
    expect: { cluster: healthy, linux-host/memory: healthy }
  a machine that does not tell its available memory:
    parameters: *three
    remove: 'node_memory_MemAvailable_bytes{instance="h1:9100"}'
    expect: { linux-host/memory/h1: silent }
  everyday event, Container-Optimized OS and Bottlerocket run from an image:
    parameters: *three
    add:
      'node_filesystem_readonly{job="node",instance="h1:9100",device="/dev/root",fstype="ext2",mountpoint="/"}': 1
      'node_filesystem_readonly{job="node",instance="h2:9100",device="/dev/dm-0",fstype="ext4",mountpoint="/"}': 1
      'node_filesystem_size_bytes{job="node",instance="h2:9100",device="/dev/dm-0",fstype="ext4",mountpoint="/"}': 2e9
      'node_filesystem_readonly{job="node",instance="h3:9100",device="/dev/root",fstype="ext4",mountpoint="/"}': 1
      'node_filesystem_size_bytes{job="node",instance="h3:9100",device="/dev/root",fstype="ext4",mountpoint="/"}': 9.4e8
    expect: { cluster: healthy, linux-host/writable: healthy }
  outage, a root on LVM turns read-only:
    parameters: *three
    add:
      'node_filesystem_readonly{job="node",instance="h1:9100",device="/dev/dm-0",fstype="ext4",mountpoint="/"}': 1
      'node_filesystem_size_bytes{job="node",instance="h1:9100",device="/dev/dm-0",fstype="ext4",mountpoint="/"}': 2.1e9
    expect: { linux-host/writable: critical }
  outage, the data disk beside a root image turns read-only:
    parameters: *three
    set: { 'node_filesystem_readonly{instance="h1:9100",mountpoint="/data"}': 1 }
    add:
      'node_filesystem_readonly{job="node",instance="h1:9100",device="/dev/root",fstype="ext4",mountpoint="/"}': 1
      'node_filesystem_size_bytes{job="node",instance="h1:9100",device="/dev/root",fstype="ext4",mountpoint="/"}': 9.4e8
    expect: { linux-host/writable: critical }
  an ext2 disk that is not the root:
    parameters: *three
    add: { 'node_filesystem_readonly{job="node",instance="h1:9100",device="/dev/sdd1",fstype="ext2",mountpoint="/old"}': 1 }
    expect: { linux-host/writable: critical }
  other verified devices are not the root:
    parameters: *three
    add:
      'node_filesystem_readonly{job="node",instance="h1:9100",device="/dev/dm-0",fstype="ext4",mountpoint="/srv/db"}': 1
      'node_filesystem_size_bytes{job="node",instance="h1:9100",device="/dev/dm-0",fstype="ext4",mountpoint="/srv/db"}': 1e9
    expect: { linux-host/writable: critical }
  everyday event, a full image, and a snapshot that somebody looks at:
    set: { 'node_filesystem_readonly{device="/dev/sdb1"}': 1, 'node_filesystem_avail_bytes{device="/dev/sdb1"}': 0 }
    add:
      'node_filesystem_readonly{job="node",instance="h1:9100",device="tank@monday",fstype="zfs",mountpoint="/tank/.zfs/snapshot/monday"}': 1
      'node_filesystem_files{job="node",instance="h1:9100",device="/dev/sdb1",fstype="xfs",mountpoint="/data"}': 1000
      'node_filesystem_files_free{job="node",instance="h1:9100",device="/dev/sdb1",fstype="xfs",mountpoint="/data"}': 0
    parameters: { hosts: 3, read_only: [/usr, /data] }
    expect: { cluster: healthy }
  one of two RAIDs has lost a disk:
    parameters: *three
    add: { 'node_md_disks_required{job="node",instance="h1:9100",device="md1"}': 2, 'node_md_disks{job="node",instance="h1:9100",device="md1",state="active"}': 1 }
    expect: { linux-host/raid: critical }
  outage, a RAID has lost a disk, as exporters before 1.0 tell it:
    parameters: *three
    remove: [node_md_disks_required, node_md_disks]
    add: { 'node_md_disks{job="node",instance="h1:9100",device="md0"}': 2, 'node_md_disks_active{job="node",instance="h1:9100",device="md0"}': 1 }
    expect: { linux-host/raid: critical }
  a complete RAID, as exporters before 1.0 tell it:
    parameters: *three
    remove: [node_md_disks_required, node_md_disks]
    add: { 'node_md_disks{job="node",instance="h1:9100",device="md0"}': 2, 'node_md_disks_active{job="node",instance="h1:9100",device="md0"}': 2 }
    expect: { linux-host/raid: healthy }
  a spare disk is not a required one:
    parameters: *three
    remove: node_md_disks_required
    expect: { linux-host/raid: healthy }
  a file system is nearly full:
    parameters: *three
    steps:
      - { at: 0s, set: { 'node_filesystem_avail_bytes{instance="h1:9100",mountpoint="/data"}': 100 } }
      - { at: 5m, expect: { cluster: healthy, linux-host/space-low: healthy } }
      - { at: 6m, set: { 'node_filesystem_avail_bytes{instance="h1:9100",mountpoint="/data"}': 99 } }
      - { at: 7m59s, expect: { linux-host/space-low: healthy } }
      - { at: 8m, expect: { linux-host/space-low: warning, linux-host/space: healthy } }
  the exporter of a machine with a nearly full file system is down for a while:
    parameters: *three
    set: { 'node_filesystem_avail_bytes{instance="h1:9100",mountpoint="/data"}': 99 }
    steps:
      - { at: 1m, expect: { linux-host/space-low: warning } }
      - { at: 2m, set: { 'up{instance="h1:9100"}': 0 }, remove: 'node_filesystem_avail_bytes{instance="h1:9100"}', expect: { linux-host/space-low: warning } }
      - { at: 5m, expect: { linux-host/space-low: warning } }
  a lower limit for free space also lowers that for a nearly full file system:
    parameters: { hosts: 3, disk_healthy: 0.03 }
    set: { node_filesystem_avail_bytes: 60 }
    expect: { linux-host/space-low: healthy }
  a read-only image is not nearly full:
    parameters: *three
    set: { node_filesystem_avail_bytes: 0, node_filesystem_readonly: 1 }
    expect: { linux-host/space-low: healthy }
  the free space cannot be used:
    parameters: *three
    set: { node_filesystem_avail_bytes: NaN }
    expect: { linux-host/space-low: unknown }
  everyday event, exporter 1.12 in a pod calls a writable disk read-only:
    parameters: *three
    remove: &run 'node_filesystem_readonly{mountpoint="/run"}'
    add:
      'node_filesystem_readonly{job="node",instance="h1:9100",pod="exporter-1",device="/dev/sdc1",fstype="ext4",mountpoint="/var/data"}': 1
    expect: { linux-host/writable: warning }
  everyday event, exporter 1.12 in a container calls everything read-only:
    parameters: *three
    set: { 'node_filesystem_readonly{instance="h1:9100"}': 1 }
    expect: { linux-host/writable: warning }
  outage, an exporter in a pod reports a read-only disk beside a writable /run:
    parameters: *three
    add:
      'node_filesystem_readonly{job="node",instance="h1:9100",pod="exporter-1",device="/dev/sdc1",fstype="ext4",mountpoint="/var/data"}': 1
    expect: { linux-host/writable: critical }
  outage, an older exporter in a pod reports a read-only disk:
    parameters: *three
    remove: *run
    add:
      'node_filesystem_readonly{job="node",instance="h1:9100",pod="exporter-1",device="/dev/sdc1",fstype="ext4",mountpoint="/var/data"}': 1
      'node_exporter_build_info{job="node",instance="h1:9100",version="1.11.1"}': 1
    expect: { linux-host/writable: critical }
  outage, the data disk of a machine with a root image is read-only:
    parameters: *three
    set: { 'node_filesystem_readonly{instance="h1:9100",mountpoint="/data"}': 1 }
    remove: 'node_filesystem_readonly{instance="h1:9100",mountpoint="/"}'
    add: { 'node_filesystem_readonly{job="node",instance="h1:9100",device="/dev/root",fstype="ext2",mountpoint="/"}': 1 }
    expect: { linux-host/writable: critical }
  outage, a full disk still has a few free blocks:
    parameters: *three
    set: { node_filesystem_size_bytes: 1e11, node_filesystem_avail_bytes: 1048577, 'node_filesystem_avail_bytes{instance="h1:9100"}': 1048576 }
    expect: { linux-host/space-left/h1: critical, linux-host/space-left/h2: healthy }
  a tiny file system is only full with much less than a mebibyte left:
    parameters: *three
    set: { node_filesystem_size_bytes: 2e6, node_filesystem_avail_bytes: 1001, 'node_filesystem_avail_bytes{instance="h1:9100"}': 1000 }
    expect: { linux-host/space-left/h1: critical, linux-host/space-left/h2: healthy }
  a bond has lost one of its two links:
    parameters: *three
    add:
      'node_bonding_slaves{job="node",instance="h1:9100",master="bond0"}': 2
      'node_bonding_active{job="node",instance="h1:9100",master="bond0"}': 1
      'node_bonding_slaves{job="node",instance="h2:9100",master="bond0"}': 2
      'node_bonding_active{job="node",instance="h2:9100",master="bond0"}': 2
    expect: { linux-host/bonds/h1: warning, linux-host/bonds/h2: healthy }
  outage, the smaller of two bonds loses a link:
    parameters: { hosts: 1 }
    samples: |
      node_boot_time_seconds{job="node",instance="h1:9100"} 1.7e9
      node_bonding_slaves{job="node",instance="h1:9100",master="bond0"} 4
      node_bonding_active{job="node",instance="h1:9100",master="bond0"} 4
      node_bonding_slaves{job="node",instance="h1:9100",master="bond1"} 2
      node_bonding_active{job="node",instance="h1:9100",master="bond1"} 2
    steps:
      - { at: 1m, set: { 'node_bonding_active{master="bond1"}': 1 } }
      - { at: 5m59s, expect: { linux-host/bonds: healthy } }
      - { at: 6m, expect: { linux-host/bonds: warning } }
  outage, a small ext2 boot partition does not make a read-only root an image:
    parameters: { hosts: 1 }
    samples: |
      node_filesystem_readonly{job="node",instance="h1:9100",device="/dev/dm-1",fstype="ext4",mountpoint="/"} 1
      node_filesystem_readonly{job="node",instance="h1:9100",device="/dev/dm-0",fstype="ext2",mountpoint="/boot"} 1
      node_filesystem_size_bytes{job="node",instance="h1:9100",device="/dev/dm-0",fstype="ext2",mountpoint="/boot"} 5e8
    expect: { linux-host/writable: critical }
  outage, a read-only root without a size is no image:
    parameters: { hosts: 1 }
    samples: |
      node_filesystem_readonly{job="node",instance="h1:9100",device="/dev/root",fstype="ext4",mountpoint="/"} 1
      node_filesystem_size_bytes{job="node",instance="h1:9100",device="/dev/root",fstype="ext4",mountpoint="/"} 0
    expect: { linux-host/writable: critical }
  outage, a read-only disk also holds /run:
    parameters: { hosts: 1 }
    samples: |
      node_filesystem_readonly{job="node",instance="h1:9100",device="/dev/sda1",fstype="ext4",mountpoint="/"} 1
      node_filesystem_readonly{job="node",instance="h1:9100",device="/dev/sda1",fstype="ext4",mountpoint="/run"} 1
    expect: { linux-host/writable: critical }
  outage, a new exporter in a pod sees a read-only root and a writable /run:
    parameters: { hosts: 1 }
    samples: &new-exporter |
      node_exporter_build_info{job="node",instance="h1:9100",pod="node-x2x4b",version="1.12.0"} 1
      node_filesystem_readonly{job="node",instance="h1:9100",pod="node-x2x4b",device="/dev/sda1",fstype="ext4",mountpoint="/"} 1
      node_filesystem_readonly{job="node",instance="h1:9100",pod="node-x2x4b",device="tmpfs",fstype="tmpfs",mountpoint="/run"} 0
    expect: { linux-host/writable: critical }
  a new exporter in a pod without /run may report its own read-only mounts:
    parameters: { hosts: 1 }
    samples: *new-exporter
    remove: '{mountpoint="/run"}'
    expect: { linux-host/writable: warning }
  a mount that is declared unreadable need not answer:
    parameters: { hosts: 1, unreadable_mounts: [/backup] }
    samples: |
      node_filesystem_device_error{job="node",instance="h1:9100",device="/dev/sda1",fstype="ext4",mountpoint="/"} 0
      node_filesystem_device_error{job="node",instance="h1:9100",device="nas:/backup",fstype="nfs4",mountpoint="/backup"} 1
    expect: { linux-host/answering: healthy }
  a small file system with just over 0.05 % free is not yet full:
    parameters: { hosts: 1 }
    samples: |
      node_filesystem_avail_bytes{job="node",instance="h1:9100",device="/dev/sda1",fstype="ext4",mountpoint="/"} 500001
      node_filesystem_size_bytes{job="node",instance="h1:9100",device="/dev/sda1",fstype="ext4",mountpoint="/"} 1e9
    expect: { linux-host/space-left: healthy }
