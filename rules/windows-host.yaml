# Windows machines through windows_exporter and its default collectors. The collectors `time` and
# `diskdrive` are rated where they are on. Plain selectors only. Processors and growing volumes are in
# windows-host-trends.yaml.
panopticon: 1
component: windows-host
adaptable: true
title: Windows hosts
description: Machines that run the services. Their memory, volumes, clocks and system services.
runbook: >-
  First: in PowerShell, `Get-Service windows_exporter` on the machine. If it runs, check that the firewall lets
  Prometheus reach port 9182.
parameters:
  windows_hosts: { type: number, min: 1, description: number of machines }
  windows_services:
    type: list
    default: []
    description: "names of the services that must run where they are installed, such as MSSQLSERVER or W3SVC"
  windows_full_volumes:
    type: list
    default: []           # the exporter does not tell which volumes are read-only
    description: "volumes that are meant to be full, such as an image that is mounted as `E:`"
  windows_memory:
    type: number
    default: 0.02         # ours: SQL Server leaves little memory by design
    min: 0
    max: 1
    description: free share of the physical memory from which a machine is healthy
  windows_commit_healthy:
    type: number
    default: 0.9          # ours
    min: 0
    max: 1
    description: used share of memory and page files up to which a machine is healthy
  windows_commit_warning:
    type: number
    default: 0.98         # ours: programs soon fail, as they get no memory
    min: 0
    max: 1
    description: used share of memory and page files above which a machine is critical
  windows_disk_healthy:
    type: number
    default: 0.05         # an example in the exporter's manual
    min: 0
    max: 1
    description: free share of a volume from which it is healthy
  windows_disk_warning:
    type: number
    default: 0.03         # as for Linux
    min: 0
    max: 1
    description: free share of a volume below which it is critical
  windows_clock_offset:
    type: number
    default: 1            # ours: Kerberos refuses clocks that are 5 minutes off
    min: 0
    description: seconds by which a clock may be off
  windows_job:
    type: text
    default: windows
    description: the job label of the exporters
    found-by: windows_exporter_build_info
machines: true
voters: windows_hosts
init: { kind: machines }
needs:
  exporter: windows_exporter
  versions: 0.20 to 0.31
  metrics: [windows_memory_committed_bytes, windows_memory_commit_limit]
  transient: []
jobs: ${windows_job}
checks:
  up:
    title: Scrapes
    fault: do not answer scrapes
    for: 5m               # ours: updates restart a machine in that time
  memory:
    title: Free physical memory
    fault: have little free memory
    unit: ratio
    runbook: >-
      First: in PowerShell, `Get-Process | Sort-Object WorkingSet64 -Descending | Select-Object -First 10` shows the
      largest processes.
    queries:
      free:
        - windows_memory_physical_free_bytes{job="${windows_job}"}
        - windows_os_physical_memory_free_bytes{job="${windows_job}"}    # before 0.29
      total:
        - windows_memory_physical_total_bytes{job="${windows_job}"}
        - windows_cs_physical_memory_bytes{job="${windows_job}"}
    join-on: [instance]
    value: free / total
    valid: value <= 1
    healthy: value >= windows_memory
    else: warning         # what runs out is rated by `commit`
    combine: worst
    for: 5m               # ours
    hover: 6h
  commit:
    title: Committed memory
    fault: run out of memory
    unit: bytes
    runbook: >-
      First: in PowerShell, `Get-Process | Sort-Object PagedMemorySize64 -Descending | Select-Object -First 10`. Restart
      what leaks, or enlarge the page file. At the limit, programs fail.
    queries:
      itself: windows_exporter_build_info{job="${windows_job}"}
      used: windows_memory_committed_bytes{job="${windows_job}"}
      most: windows_memory_commit_limit{job="${windows_job}"}
    join-on: [instance]
    absent: 0             # older exporters have the collector `memory` turned off
    value: used
    healthy: used <= windows_commit_healthy * most || most == 0
    warning: used <= windows_commit_warning * most
    combine: worst
    for: 5m               # as in `memory`; Windows enlarges its page file first
    hover: 6h
  space:
    title: Free disk space
    fault: run out of disk space
    unit: ratio
    runbook: &space >-
      First: in PowerShell, `Get-Volume` shows which volume is full. Remove or move files, or enlarge it. A full volume
      stops databases and logs.
    # Volumes without a letter are for recovery and start, and nearly full from the first day.
    queries:
      free: windows_logical_disk_free_bytes{job="${windows_job}",volume!~"HarddiskVolume.*|_Total"}
      total: windows_logical_disk_size_bytes{job="${windows_job}",volume!~"HarddiskVolume.*|_Total"}
      fixed: windows_logical_disk_size_bytes{job="${windows_job}",volume=~"(?i)(${windows_full_volumes})"}
    join-on: [instance, volume]
    absent: 0             # a volume that is not meant to be full
    value: free / total
    valid: value >= 0
    healthy: value >= windows_disk_healthy || fixed > 0   # a mounted image is always full
    warning: value >= windows_disk_warning
    combine: worst
    for: 30m              # as for Linux; Windows updates the sizes every 10 to 15 minutes
  space-left:
    title: Full volumes
    fault: have a full volume
    unit: bytes
    runbook: *space
    queries:
      free: windows_logical_disk_free_bytes{job="${windows_job}",volume!~"HarddiskVolume.*|_Total"}
      fixed: windows_logical_disk_size_bytes{job="${windows_job}",volume=~"(?i)(${windows_full_volumes})"}
    join-on: [instance, volume]
    absent: 0
    value: free
    healthy: free > 0 || fixed > 0
    combine: worst
    for: 5m               # as `up`: a restart takes these series away
  services:
    title: Stopped system services
    fault: have stopped services, or cannot tell
    runbook: >-
      First: `sc.exe query NAME`, then read the event log of the machine, and start the service with `sc.exe start
      NAME`.
    # Older exporters write the names in lower case.
    query:
      - windows_service_state{job="${windows_job}",state="running",name=~"(?i)(${windows_services})"}
      - windows_exporter_collector_success{job="${windows_job}",collector="service"}   # 0 after an error or a timeout
    voters: 0             # the collector `service` may be off
    healthy: value == 1
    warning: labels.collector == "service"
    combine: worst
    for: 5m               # as in `up`: services start after the exporter
  clock:
    title: Clock offset
    fault: have a wrong clock
    unit: seconds
    runbook: "First: `w32tm /query /status` shows the source of the time, and `w32tm /resync` sets the clock."
    queries:
      itself: windows_exporter_build_info{job="${windows_job}"}
      offset: windows_time_computed_time_offset_seconds{job="${windows_job}"}
    join-on: [instance]
    absent: 0             # the collector `time` is off by default
    value: offset
    healthy: abs(offset) <= windows_clock_offset
    else: warning
    combine: worst
    for: 10m              # as for Linux
  disks:
    title: Failing disks
    fault: have disks that fail, or are not OK
    runbook: "First: in PowerShell, `Get-PhysicalDisk` shows the disk. Move its data, then replace it."
    # Before 0.30.9, the exporter misspells `Pred Fail`: such a disk only loses its status OK.
    query:
      - windows_diskdrive_status{job="${windows_job}",status=~"OK|Error|Pred Fail|Nonrecover|No Contact|Lost Comm"}
      - windows_disk_drive_status{job="${windows_job}",status=~"OK|Error|Nonrecover|No Contact|Lost Comm"}   # 0.22
    voters: 0             # the collector `diskdrive` is off by default
    healthy: (labels.status == "OK" && value == 1) || (labels.status != "OK" && value == 0)
    warning: labels.status == "OK"
    combine: worst
