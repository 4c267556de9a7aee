# Linux machines through node exporter alone; the older names of memory and file system metrics work as
# well. host.yaml is for clusters that also run cAdvisor: use one of the two. Plain selectors only. Load
# per core is in linux-host-trends.yaml, because it needs a count of the cores.
# A read-only root passes as an image if it is ext2, or has up to 2 GB on /dev/dm-0 or /dev/root.
panopticon: 1
component: linux-host
adaptable: true
title: Linux hosts
description: Memory, file systems, clock and disks of the machines that run the services.
runbook: >-
  First: `free -h`, `df -h` and `dmesg -T | tail` on the machine. Free what is exhausted before you restart anything.
parameters:
  hosts: { type: number, min: 1, description: number of machines }
  memory_healthy:
    type: number
    default: 0.15         # ours, as in host.yaml
    min: 0
    max: 1
    description: available share of memory from which a machine is healthy
  memory_warning:
    type: number
    default: 0.05         # below this, the kernel soon kills processes
    min: 0
    max: 1
    description: available share of memory below which a machine is critical
  disk_healthy:
    type: number
    default: 0.05         # the exporter's mixin warns below 5 %
    min: 0
    max: 1
    description: "available share of a file system, in space or inodes, from which it is healthy"
  disk_warning:
    type: number
    default: 0.03         # and calls less than 3 % critical
    min: 0
    max: 1
    description: available share of a file system below which it is critical
  disk_low:
    type: number
    default: min(1, 2 * disk_healthy)    # 10 %, where the kubelet evicts pods and Elasticsearch moves shards away
    min: 0
    max: 1
    description: available share of a file system below which it is nearly full
  clock_offset:
    type: number
    default: 0.05         # the exporter's mixin
    min: 0
    description: seconds by which a clock may be off
  files_healthy:
    type: number
    default: 0.7          # the exporter's mixin warns above 70 %
    min: 0
    max: 1
    description: used share of the kernel's file handles up to which a machine is healthy
  files_warning:
    type: number
    default: 0.9          # and calls more than 90 % critical
    min: 0
    max: 1
    description: used share of the kernel's file handles above which a machine is critical
  read_only:
    type: list
    # Flatcar, Fedora CoreOS and NixOS. Root images are recognised without this list.
    default: [/usr, /sysroot, /boot, /nix/store]
    description: mount points that are meant to be read-only
  unreadable_mounts:
    type: list
    default: []
    description: mount points that the exporter may not read
  host_job:
    type: text
    default: node
    description: the job label of the node exporters
    found-by: node_boot_time_seconds
machines: true
voters: hosts
init:
  kind: machines
  lists:
    # An exporter in a container sees its own read-only mounts. That shows if their free space changes, or if it also has the
    # mounts of a container. A mount point that was writable on any machine stays rated.
    read_only: >-
      group by (mountpoint) (node_filesystem_readonly{fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"} == 1
      and on (instance, mountpoint) (max_over_time(node_filesystem_avail_bytes[1h]) > min_over_time(node_filesystem_avail_bytes[1h])
      or node_filesystem_readonly
      and on (instance) (node_filesystem_readonly{mountpoint=~"/etc/hostname|/rootfs|/host|/hostfs"} or node_filesystem_readonly{mountpoint="/run"} == 1)))
      unless on (mountpoint) min_over_time(node_filesystem_readonly[1d]) == 0
    # Before 1.8, the exporter does not say that it lacks the permission. A mount point that any machine has read stays rated.
    unreadable_mounts: >-
      group by (mountpoint) (node_filesystem_device_error{device_error="",mountpoint!="/",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs"} == 1)
      unless on (mountpoint) min_over_time(node_filesystem_device_error[7d]) == 0
  # A machine cannot run without its root. If no exporter has ever read it, they look from within containers.
  when: min(min_over_time(node_filesystem_device_error{mountpoint="/"}[1d])) == 1 and count(node_filesystem_device_error{mountpoint="/",device_error=""})
  disable: answering
  reason: the exporter cannot read the file systems of its host; set --path.rootfs and delete this line
needs:
  exporter: node_exporter
  versions: 0.16 to 1.12
  transient: []
jobs: ${host_job}
checks:
  up:
    title: Scrapes
    fault: do not answer scrapes
    for: 1m               # the exporter restarts within seconds
  memory:
    title: Available memory
    fault: run out of memory
    unit: ratio
    runbook: >-
      First: `ps aux --sort=-rss | head` shows the largest processes; check whether a memory limit is missing. Soon
      the kernel will kill processes.
    queries:
      total:
        - node_memory_MemTotal_bytes{job="${host_job}"}
        - node_memory_MemTotal{job="${host_job}"}
      available:
        - node_memory_MemAvailable_bytes{job="${host_job}"}
        - node_memory_MemAvailable{job="${host_job}"}
      # The cache of ZFS counts as used, but shrinks to its minimum when programs need memory.
      cache: node_zfs_arc_size{job="${host_job}"}
      cache_min: node_zfs_arc_c_min{job="${host_job}"}
      # Huge pages are set aside for a database or for virtual machines, and count as used from the start.
      huge: node_memory_Hugetlb_bytes{job="${host_job}"}
    join-on: [instance]
    absent: -1            # no ZFS, or no huge pages; without `available`, the sample is unusable
    value: (available + max(0, cache - max(0, cache_min))) / (total - max(0, huge))
    valid: available >= 0 && value <= 1
    healthy: value >= memory_healthy
    warning: value >= memory_warning
    combine: worst
    for: 2m               # as in the catalogue of awesome-prometheus-alerts
    hover: 6h
  space:
    title: Free disk space
    fault: run out of disk space
    unit: ratio
    runbook: >-
      First: `du -xh MOUNTPOINT | sort -h | tail -20` shows what is large. Remove or move it, or enlarge the volume. A
      full file system stops databases and logs.
    queries:
      free:
        - node_filesystem_avail_bytes{job="${host_job}",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}
        - node_filesystem_avail{job="${host_job}",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}
      total:
        - node_filesystem_size_bytes{job="${host_job}"}
        - node_filesystem_size{job="${host_job}"}
      fixed: node_filesystem_readonly{job="${host_job}"}
    join-on: [instance, device, mountpoint]
    absent: -1            # a full disk counts even where nothing tells whether it is read-only
    value: free / total
    valid: value >= 0 && total >= 0
    healthy: value >= disk_healthy || fixed == 1   # an image may be full; `writable` rates the others
    warning: value >= disk_warning
    combine: worst
    for: 30m              # as in the exporter's mixin
  space-low:
    title: Nearly full file systems
    fault: have a file system that is nearly full
    unit: bytes
    runbook: >-
      First: `du -xh MOUNTPOINT | sort -h | tail -20` shows what is large. Remove or move it, or enlarge the volume.
    queries:
      free: node_filesystem_avail_bytes{job="${host_job}",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}
      total: node_filesystem_size_bytes{job="${host_job}"}
      fixed: node_filesystem_readonly{job="${host_job}"}
    voters: 0             # `space` rates machines without samples
    join-on: [instance, device, mountpoint]
    absent: 0
    value: free
    healthy: free >= disk_low * total || fixed == 1
    else: warning
    combine: worst
    for: 2m               # as in the catalogue of awesome-prometheus-alerts
    hover: 6h
  space-left:
    title: Full file systems
    fault: have a full file system
    unit: bytes
    runbook: >-
      First: `du -xh MOUNTPOINT | sort -h | tail -20` shows what is large. Remove or move it, or enlarge the volume;
      then check which services need a restart. They cannot write to this file system.
    queries:
      free:
        - node_filesystem_avail_bytes{job="${host_job}",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}
        - node_filesystem_avail{job="${host_job}",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}
      fixed: node_filesystem_readonly{job="${host_job}"}
      total: node_filesystem_size_bytes{job="${host_job}"}
    join-on: [instance, device, mountpoint]
    absent: 0
    value: free
    # Ours: `space` waits half an hour. Writes fail while a few blocks are still free.
    healthy: free > min(1048576, total / 2000) || fixed == 1
    combine: worst
    for: 1m               # as `up`: a restart takes these series away
  inodes:
    title: Free inodes
    fault: run out of inodes
    unit: inodes
    runbook: >-
      First: `du -x --inodes MOUNTPOINT | sort -n | tail -20` shows the directories with the most files. Without free
      inodes no file can be created, however much space is free.
    queries:
      free: node_filesystem_files_free{job="${host_job}",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}
      all: node_filesystem_files{job="${host_job}"}
      fixed: node_filesystem_readonly{job="${host_job}"}
    join-on: [instance, device, mountpoint]
    absent: -1
    valid: free >= 0 && all >= 0
    # Multiplied, not divided: file systems such as btrfs have no fixed number of inodes and report 0 of 0.
    healthy: free >= disk_healthy * all || fixed == 1
    warning: free >= disk_warning * all
    combine: worst
    for: 1h               # as in the exporter's mixin
  inodes-left:
    title: File systems without free inodes
    fault: have no free inodes
    unit: inodes
    runbook: >-
      First: `du -x --inodes MOUNTPOINT | sort -n | tail -20` shows the directories with the most files. No file can be
      created on this file system.
    queries:
      free: node_filesystem_files_free{job="${host_job}",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}
      all: node_filesystem_files{job="${host_job}"}
      fixed: node_filesystem_readonly{job="${host_job}"}
    join-on: [instance, device, mountpoint]
    absent: -1
    value: free
    valid: all >= 0
    # Ours: `inodes` waits an hour. 0 of 0 means no fixed number.
    healthy: free > 0 || all == 0 || fixed == 1
    combine: worst
    for: 1m               # as `up`: a restart takes these series away
  writable:
    title: Read-only file systems
    fault: have a read-only file system
    runbook: >-
      First: `findmnt MOUNTPOINT` and `dmesg -T | tail -50` on the machine: the kernel remounts a file system read-only
      after disk errors. If it is writable there, let the exporter's container share the process ids of the host. If it
      is meant to be read-only, add its mount point to the parameter `read_only`.
    queries:
      fixed: node_filesystem_readonly{job="${host_job}",mountpoint!~"${read_only}|.*/[.]zfs/snapshot/.*",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}
      # The root of Container-Optimized OS is an ext2 image. That of Bottlerocket has the device name of an ordinary root,
      # but is smaller.
      image: node_filesystem_readonly{job="${host_job}",mountpoint="/",fstype="ext2"}
      total: node_filesystem_size_bytes{job="${host_job}",mountpoint="/",device=~"/dev/dm-0|/dev/root"}
      run: node_filesystem_readonly{job="${host_job}",mountpoint="/run",fstype="tmpfs"}
      older: node_exporter_build_info{job="${host_job}",version=~"0[.].*|1[.]([0-9]|1[01])[.].*"}
    join-on: [instance]
    absent: -1
    value: fixed
    healthy: fixed == 0 || labels.mountpoint == "/" && (image == 1 || total > 0 && total <= 2e9)
    # Since 1.12, an exporter in a container may report the flags of its own read-only mounts. /run is never read-only,
    # so it gives that away. For a pod that does not report /run, `remounted` in linux-host-trends.yaml decides.
    warning: run == 1 || run < 0 && labels.pod != "" && older < 0
    combine: worst
    for: 1m               # as `up`: a restart takes these series away
  answering:
    title: Access to file systems
    fault: have a file system that does not answer
    runbook: >-
      First: `dmesg -T | tail -50` for errors of the disk; for a network file system, check its server. Programs that
      use this file system fail or hang.
    # Such a file system has neither size nor free space, so no other check sees it. What the exporter may not read, or
    # cannot find from within its container, tells nothing about the disk.
    query: node_filesystem_device_error{job="${host_job}",mountpoint!~"${unreadable_mounts}",device_error!~"permission denied|no such file or directory",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse[.](portal|gvfsd-fuse|lxcfs)"}
    healthy: value == 0
    warning: labels.device_error == ""   # before 1.8 the exporter gives no reason: it may lack the permission
    combine: worst
    for: 1m               # a file server may restart
  clock:
    title: Clock offset
    fault: have a wrong clock
    unit: seconds
    runbook: >-
      First: `chronyc sources` or `timedatectl timesync-status`. Leases, certificates and logs of different machines
      no longer match.
    query: node_timex_offset_seconds{job="${host_job}"}
    healthy: abs(value) <= clock_offset
    else: warning
    combine: worst
    for: 10m              # as in the exporter's mixin
  clock-synchronised:
    title: Clock synchronisation
    fault: have a clock that nothing synchronises
    runbook: >-
      First: `timedatectl status`, then start chrony or systemd-timesyncd. Where a hypervisor sets the clock, switch
      this check off.
    queries:
      kept: node_timex_sync_status{job="${host_job}"}
      error: node_timex_maxerror_seconds{job="${host_job}"}
    join-on: [instance]
    value: kept
    # The exporter's mixin: not synchronised, and possibly off by 16 s, which is what the kernel reports
    # for a clock that nothing has set for hours.
    healthy: kept == 1 || error < 16
    else: warning
    combine: worst
    for: 10m
  files:
    title: Kernel file handle usage
    fault: run out of file handles
    unit: ratio
    runbook: >-
      First: `lsof`, and count the open files per process; then check `sysctl fs.file-max`. At the limit, nothing can
      open a file or a connection.
    queries:
      allocated: node_filefd_allocated{job="${host_job}"}
      most: node_filefd_maximum{job="${host_job}"}
    join-on: [instance]
    value: allocated / most
    valid: value >= 0
    healthy: value <= files_healthy
    warning: value <= files_warning
    combine: worst
    for: 15m              # as in the exporter's mixin
    hover: 6h
  bonds:
    title: Links of network bonds
    fault: have a network bond that has lost a link
    unit: links
    runbook: >-
      First: `grep -A1 'Slave Interface' /proc/net/bonding/*` shows which link is down. Check its cable and its port on the
      switch. Losing the last link cuts the machine off.
    queries:
      boot:   # every machine has it, with or without a bond
        - node_boot_time_seconds{job="${host_job}"}
        - node_boot_time{job="${host_job}"}
      links: node_bonding_slaves{job="${host_job}"}
      active: node_bonding_active{job="${host_job}"}
    join-on: [instance]
    fold: sum
    absent: 0
    healthy: active >= links
    else: warning
    combine: worst
    for: 5m               # as in the exporter's mixin
  raid:
    title: Software RAID disks
    fault: have a degraded RAID
    unit: disks
    runbook: >-
      First: `cat /proc/mdstat`. Replace the disk, and wait until the array is rebuilt. The array still works, but
      losing one more disk may lose the data.
    # With the boot time, a machine without a RAID is healthy and not silent.
    queries:
      boot:   # every machine has it, with or without a RAID
        - node_boot_time_seconds{job="${host_job}"}
        - node_boot_time{job="${host_job}"}
      required:
        - node_md_disks_required{job="${host_job}"}
        - node_md_disks{job="${host_job}",state=""}    # before 1.0
      active:
        - node_md_disks{job="${host_job}",state="active"}
        - node_md_disks_active{job="${host_job}"}
    join-on: [instance]
    fold: sum
    absent: 0
    value: active
    healthy: active >= required
    combine: worst
    for: 15m              # as in the exporter's mixin, critical
  zfs:
    title: State of ZFS pools
    fault: have a ZFS pool that is degraded or unavailable
    runbook: >-
      First: `zpool status -x` names the disks that failed. Replace them with `zpool replace`. A degraded pool still
      works, but losing one more disk may lose the data.
    queries:
      boot:   # every machine has it, with or without ZFS
        - node_boot_time_seconds{job="${host_job}"}
        - node_boot_time{job="${host_job}"}
      # Each pool has a series for each state, which is 1 for the current one.
      troubled: node_zfs_zpool_state{job="${host_job}",state!="online"}
    join-on: [instance]
    absent: 0
    value: troubled
    healthy: troubled == 0
    combine: worst
    for: 1m               # as in the catalogue of awesome-prometheus-alerts; critical, like `raid`
