# Windows, three machines; w1 has a database.
panopticon-tests: 1
rules: ../windows-host.yaml
samples: |
  up{job="another",instance="w1:1"} 0
  windows_logical_disk_free_bytes{job="windows",instance="w1:9182",volume="HarddiskVolume1"} 0
  windows_logical_disk_size_bytes{job="windows",instance="w1:9182",volume="HarddiskVolume1"} 500
  windows_diskdrive_status{job="windows",instance="w1:9182",name="PHYSICALDRIVE0",status="OK"} 1
  up{job="windows",instance="w1:9182"} 1
  windows_exporter_build_info{job="windows",instance="w1:9182",version="0.31.8"} 1
  windows_memory_physical_free_bytes{job="windows",instance="w1:9182"} 4000
  windows_memory_physical_total_bytes{job="windows",instance="w1:9182"} 10000
  windows_memory_committed_bytes{job="windows",instance="w1:9182"} 6000
  windows_memory_commit_limit{job="windows",instance="w1:9182"} 12000
  windows_logical_disk_free_bytes{job="windows",instance="w1:9182",volume="C:"} 500
  windows_logical_disk_size_bytes{job="windows",instance="w1:9182",volume="C:"} 1000
  windows_service_state{job="windows",instance="w1:9182",name="Spooler",state="running"} 0
  up{job="windows",instance="w2:9182"} 1
  windows_exporter_build_info{job="windows",instance="w2:9182",version="0.31.8"} 1
  windows_memory_physical_free_bytes{job="windows",instance="w2:9182"} 4000
  windows_memory_physical_total_bytes{job="windows",instance="w2:9182"} 10000
  windows_memory_committed_bytes{job="windows",instance="w2:9182"} 6000
  windows_memory_commit_limit{job="windows",instance="w2:9182"} 12000
  windows_logical_disk_free_bytes{job="windows",instance="w2:9182",volume="C:"} 500
  windows_logical_disk_size_bytes{job="windows",instance="w2:9182",volume="C:"} 1000
  windows_service_state{job="windows",instance="w2:9182",name="Spooler",state="running"} 0
  up{job="windows",instance="w3:9182"} 1
  windows_exporter_build_info{job="windows",instance="w3:9182",version="0.31.8"} 1
  windows_memory_physical_free_bytes{job="windows",instance="w3:9182"} 4000
  windows_memory_physical_total_bytes{job="windows",instance="w3:9182"} 10000
  windows_memory_committed_bytes{job="windows",instance="w3:9182"} 6000
  windows_memory_commit_limit{job="windows",instance="w3:9182"} 12000
  windows_logical_disk_free_bytes{job="windows",instance="w3:9182",volume="C:"} 500
  windows_logical_disk_size_bytes{job="windows",instance="w3:9182",volume="C:"} 1000
  windows_service_state{job="windows",instance="w3:9182",name="Spooler",state="running"} 0
  windows_service_state{job="windows",instance="w1:9182",name="MSSQLSERVER",state="running"} 1
  windows_service_state{job="windows",instance="w1:9182",name="MSSQLSERVER",state="stopped"} 0
  windows_exporter_collector_success{job="windows",instance="w1:9182",collector="service"} 1
  windows_exporter_collector_success{job="windows",instance="w2:9182",collector="service"} 1
  windows_exporter_collector_success{job="windows",instance="w3:9182",collector="service"} 1
  windows_exporter_collector_success{job="windows",instance="w2:9182",collector="net"} 0
tests:
  all machines work:
    parameters: &three { windows_hosts: 3, windows_services: [mssqlserver, W3SVC] }
    expect: { cluster: healthy, windows-host/up: healthy, windows-host/services: healthy, windows-host/disks: healthy, windows-host/clock: healthy }
    root-causes: []
  everyday event, no service is named, and many are stopped:
    parameters: { windows_hosts: 3 }
    expect: { cluster: healthy, windows-host/services: healthy }
  outage, two machines are gone:
    parameters: *three
    without: [w2, w3]
    expect: { windows-host: critical, windows-host/up: critical, windows-host/memory: unknown, windows-host/commit: unknown, windows-host/space: unknown, windows-host/space-left: unknown, windows-host/clock: unknown }
  a machine is gone:
    parameters: *three
    without: w3
    expect: { windows-host: warning, windows-host/memory: warning, windows-host/commit: warning, windows-host/space: warning, windows-host/space-left: warning, windows-host/clock: warning }
  everyday event, the database leaves 2 % of the memory:
    parameters: *three
    set: { 'windows_memory_physical_free_bytes{instance="w1:9182"}': 200 }
    expect: { cluster: healthy }
  hardly any free memory:
    parameters: *three
    set: { 'windows_memory_physical_free_bytes{instance="w1:9182"}': 199 }
    expect: { windows-host/memory: warning, windows-host/memory/w1: warning }
  all of the memory is free:
    parameters: *three
    set: { windows_memory_physical_free_bytes: 10000 }
    expect: { windows-host/memory/w1: healthy }
  memory that cannot be:
    parameters: *three
    set: { 'windows_memory_physical_free_bytes{instance="w1:9182"}': 10001, 'windows_memory_physical_free_bytes{instance="w3:9182"}': 0 }
    expect: { windows-host/memory/w1: silent, windows-host/memory/w3: warning }
  90 % of what can be committed:
    parameters: *three
    set: { windows_memory_committed_bytes: 10800 }
    expect: { windows-host/commit: healthy }
  more than 90 % of what can be committed:
    parameters: *three
    set: { windows_memory_committed_bytes: 10801 }
    expect: { windows-host/commit: warning }
  98 % of what can be committed:
    parameters: *three
    set: { windows_memory_committed_bytes: 11760 }
    expect: { windows-host/commit: warning }
  outage, programs get no memory:
    parameters: *three
    set: { 'windows_memory_committed_bytes{instance="w1:9182"}': 11761 }
    expect: { windows-host: critical, windows-host/commit: critical, windows-host/commit/w1: critical }
  a limit of one byte:
    parameters: *three
    set: { windows_memory_commit_limit: 1, windows_memory_committed_bytes: 0.95 }
    expect: { windows-host/commit: warning }
  exporters before 0.29:
    parameters: *three
    remove: ['{__name__=~"windows_memory_.*"}']
    add:
      'windows_os_physical_memory_free_bytes{job="windows",instance="w1:9182"}': 4000
      'windows_cs_physical_memory_bytes{job="windows",instance="w1:9182"}': 10000
    expect: { windows-host/memory/w1: healthy, windows-host/commit: healthy, windows-host/space: healthy, windows-host/space-left: healthy }
  5 % of a volume:
    parameters: *three
    set: { 'windows_logical_disk_free_bytes{instance="w1:9182"}': 50 }
    expect: { windows-host/space: healthy }
  less than 5 % of a volume:
    parameters: *three
    set: { 'windows_logical_disk_free_bytes{instance="w1:9182"}': 49 }
    expect: { windows-host/space: warning }
  3 % of a volume:
    parameters: *three
    set: { 'windows_logical_disk_free_bytes{instance="w1:9182"}': 30 }
    expect: { windows-host/space: warning }
  less than 3 % of a volume:
    parameters: *three
    set: { 'windows_logical_disk_free_bytes{instance="w1:9182"}': 29 }
    expect: { windows-host/space: critical, windows-host/space-left: healthy }
  outage, a full volume:
    parameters: *three
    set: { 'windows_logical_disk_free_bytes{instance="w1:9182"}': 0 }
    expect: { windows-host: critical, windows-host/space/w1: critical, windows-host/space-left: critical, windows-host/space-left/w1: critical }
  everyday event, a mounted image is full:
    parameters: { windows_hosts: 3, windows_full_volumes: ["E:"] }
    add:
      'windows_logical_disk_free_bytes{job="windows",instance="w1:9182",volume="E:"}': 0
      'windows_logical_disk_size_bytes{job="windows",instance="w1:9182",volume="E:"}': 5000
    expect: { cluster: healthy }
  volumes without a size:
    parameters: *three
    set: { windows_logical_disk_size_bytes: 0 }
    expect: { windows-host/space/w1: silent }
  volumes of one byte that are meant to be full:
    parameters: { windows_hosts: 3, windows_full_volumes: ["C:", "D:"] }
    set: { windows_logical_disk_size_bytes: 1, windows_logical_disk_free_bytes: 0 }
    expect: { windows-host/space: healthy, windows-host/space-left: healthy }
  one byte is left:
    parameters: *three
    set: { windows_logical_disk_free_bytes: 1 }
    expect: { windows-host/space-left: healthy }
  outage, a disk fails:
    parameters: *three
    add: { 'windows_diskdrive_status{job="windows",instance="w1:9182",name="PHYSICALDRIVE0",status="Pred Fail"}': 1 }
    expect: { windows-host/disks: critical }
  outage, a disk predicts its failure to an exporter before 0.30.9:
    parameters: *three
    set: { 'windows_diskdrive_status{status="OK"}': 0 }
    expect: { windows-host/disks: warning }
  outage, a disk fails under exporter 0.22:
    parameters: *three
    remove: windows_diskdrive_status
    add:
      'windows_disk_drive_status{job="windows",instance="w1:9182",name="PHYSICALDRIVE0",status="OK"}': 0
      'windows_disk_drive_status{job="windows",instance="w1:9182",name="PHYSICALDRIVE0",status="Error"}': 1
    expect: { windows-host/disks: critical }
  disks that work:
    parameters: *three
    add: { 'windows_diskdrive_status{job="windows",instance="w1:9182",name="PHYSICALDRIVE0",status="Pred Fail"}': 0 }
    expect: { windows-host/disks: healthy }
  a clock that is a second off:
    parameters: *three
    add: { 'windows_time_computed_time_offset_seconds{job="windows",instance="w1:9182"}': 1 }
    expect: { windows-host/clock: healthy }
  a clock that is more than a second behind:
    parameters: *three
    add: { 'windows_time_computed_time_offset_seconds{job="windows",instance="w1:9182"}': -1.01 }
    expect: { windows-host/clock: warning, windows-host/clock/w1: warning }
  everyday event, updates restart a machine:
    parameters: *three
    add: { 'windows_time_computed_time_offset_seconds{job="windows",instance="w1:9182"}': 0 }
    steps:
      - { at: 1m, set: { 'up{instance="w1:9182"}': 0 }, expect: { cluster: healthy } }
      - { at: 3m, set: { 'up{instance="w1:9182"}': 1, 'windows_service_state{name="MSSQLSERVER"}': 0 }, expect: { cluster: healthy } }
      - { at: 5m, set: { 'windows_service_state{name="MSSQLSERVER"}': 1 }, expect: { cluster: healthy } }
  outage, a service stays stopped, and everything runs out:
    parameters: *three
    add: { 'windows_time_computed_time_offset_seconds{job="windows",instance="w1:9182"}': 0 }
    steps:
      - { at: 1m, set: { 'up{instance="w1:9182"}': 0, 'windows_service_state{name="MSSQLSERVER"}': 0, windows_memory_physical_free_bytes: 1, windows_memory_committed_bytes: 12000, windows_logical_disk_free_bytes: 1, windows_time_computed_time_offset_seconds: 9 }, expect: { cluster: healthy } }
      - { at: 5m59s, expect: { cluster: healthy } }
      - { at: 6m, expect: { windows-host/up: warning, windows-host/services: critical, windows-host/memory: warning, windows-host/commit: critical, windows-host/clock: healthy } }
      - { at: 10m59s, expect: { windows-host/clock: healthy } }
      - { at: 11m, expect: { windows-host/clock: warning } }
      - { at: 30m59s, expect: { windows-host/space: healthy } }
      - { at: 31m, expect: { windows-host/space: critical } }
  services and disks without a number:
    parameters: *three
    set: { 'windows_service_state{name="MSSQLSERVER"}': NaN }
    add: { 'windows_diskdrive_status{job="windows",instance="w1:9182",name="PHYSICALDRIVE0",status="Pred Fail"}': NaN }
    expect: { windows-host/services: warning, windows-host/services/w1: silent, windows-host/disks: unknown }
  less space than none:
    parameters: *three
    set: { windows_logical_disk_free_bytes: -1, windows_logical_disk_size_bytes: 2 }
    expect: { windows-host/space/w1: silent }
  half of a volume is free:
    parameters: *three
    set: { windows_logical_disk_free_bytes: 1, windows_logical_disk_size_bytes: 2 }
    expect: { windows-host/space/w1: healthy }
  the collector of services times out, and reports none:
    parameters: *three
    remove: 'windows_service_state{instance="w1:9182"}'
    set: { 'windows_exporter_collector_success{instance="w1:9182",collector="service"}': 0 }
    expect: { windows-host/services: warning }
  outage, a volume is full:
    parameters: *three
    steps:
      - { at: 1m, set: { 'windows_logical_disk_free_bytes{instance="w1:9182"}': 0 } }
      - { at: 5m59s, expect: { windows-host/space-left: healthy } }
      - { at: 6m, expect: { windows-host/space-left: critical } }
  one instance is no target any more:
    parameters: *three
    remove: '{instance="w3:9182"}'
    expect:
      windows-host/up: warning
      windows-host/memory: warning
      windows-host/commit: warning
      windows-host/space: warning
      windows-host/space-left: warning
      windows-host/clock: warning
