# Trends of Linux machines, through node exporter. Use it with linux-host.yaml. (host.yaml also rates the load per core,
# with the cores that cAdvisor counts.)
panopticon: 1
component: linux-host-trends
adaptable: true
title: Linux hosts (trends)
description: Machines that run the services. Their load, and their file systems over time.
runbook: "First: `top` on the affected machine shows what runs."
parameters:
  hosts: { type: number, min: 1, description: number of machines }
  load_healthy:
    type: number
    default: 2            # the exporter's mixin: on average, one process waits for each running one
    min: 0
    description: 15-minute load per core below which a machine is healthy
  load_warning:
    type: number
    default: 10           # ours: such a machine hardly answers
    min: 0
    description: 15-minute load per core from which a machine is critical
  read_only:
    type: list
    default: [/usr, /sysroot, /boot, /nix/store]    # as in linux-host.yaml
    description: mount points that are meant to be read-only
  host_job:
    type: text
    default: node
    description: the job label of the node exporters
    found-by: node_boot_time_seconds
machines: true
voters: hosts
roles:
  host: { description: the machines themselves, optional: true }
depends-on:
  host: none              # rated by its own pack
init: { kind: platform }
needs:
  exporter: node_exporter, through Prometheus
  versions: 0.16 to 1.12
  transient: []
checks:
  load:
    title: 15-minute load per core
    fault: are overloaded
    unit: processes
    runbook: >-
      First: `ps -eo state,pid,cmd | grep '^[RD]'`. Processes in state R want a processor, those in state D wait for a
      disk or a file server.
    queries:
      load: node_load15{job="${host_job}"}
      cores: count by (instance) (node_cpu_seconds_total{job="${host_job}",mode="idle"})
    value: load / cores
    valid: value >= 0
    healthy: value < load_healthy
    warning: value < load_warning
    combine: worst
    for: 2m               # as in host.yaml
    hover: 6h
  filling:
    title: File system growth
    fault: will soon have a full file system
    runbook: >-
      First: `du -xh MOUNTPOINT | sort -h | tail -20` shows what is large. Remove or move it, or enlarge the volume.
    # A forecast needs a file system that is still mounted, can be written to, and has 30 minutes of history. For new
    # and read-only ones, the size stands in.
    queries:
      in_a_day: predict_linear(node_filesystem_avail_bytes{job="${host_job}",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}[6h], 86400) and node_filesystem_avail_bytes{job="${host_job}"} and node_filesystem_avail_bytes{job="${host_job}"} offset 30m unless node_filesystem_readonly{job="${host_job}"} == 1 or node_filesystem_size_bytes{job="${host_job}",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}
      in_four_hours: predict_linear(node_filesystem_avail_bytes{job="${host_job}",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}[6h], 14400) and node_filesystem_avail_bytes{job="${host_job}"} and node_filesystem_avail_bytes{job="${host_job}"} offset 30m unless node_filesystem_readonly{job="${host_job}"} == 1 or node_filesystem_size_bytes{job="${host_job}",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}
      free: node_filesystem_avail_bytes{job="${host_job}"}
      total: node_filesystem_size_bytes{job="${host_job}"}
    join-on: [host, device, mountpoint]
    # The exporter's mixin: full within a day with less than 40 % free, or within 4 hours with less than 20 %.
    healthy: in_a_day > 0 || free >= 0.4 * total
    warning: in_four_hours > 0 || free >= 0.2 * total
    combine: worst
    for: 1h               # as in the mixin
  unmounted:
    title: File systems that are missing after a reboot
    fault: have a file system that was not mounted again after a reboot
    runbook: >-
      First: `findmnt --verify` and `journalctl -b -p warning` on the machine. Programs that use its mount point find no
      data, and fill the file system below. If it was removed on purpose, this warning ends after a day.
    # Local file systems that were last seen in the two hours before the boot. Containers and desktops mount their own.
    queries:
      itself: node_load15{job="${host_job}"}
      missing: >-
        group by (instance, mountpoint) (max_over_time(timestamp(
        node_filesystem_size_bytes{job="${host_job}",fstype=~"ext[234]|xfs|btrfs|zfs",mountpoint!~"/(run|media|snap|tmp)/.*|.*/(kubelet|docker|containerd|containers|rancher|k0s|[.]zfs)/.*"})[1d:5m])
        - on (instance) group_left () max by (instance) (node_boot_time_seconds{job="${host_job}"}) < 0 > -7200)
        unless on (instance, mountpoint) node_filesystem_readonly{job="${host_job}"}
    voters: any           # `load` rates machines without samples
    join-on: [instance]
    absent: 0
    value: missing
    healthy: value == 0
    else: warning
    combine: worst
    for: 1m               # ours: the exporter may start before a file system is mounted
  remounted:
    title: File systems that became read-only
    fault: have a file system that became read-only
    runbook: >-
      First: `dmesg -T | tail -50`, then `smartctl -a DEVICE`: the kernel remounts a file system read-only after disk
      errors.
    # For exporters in pods, whose flag alone may only be a warning in linux-host.yaml. The same pod saw the file system
    # writable within a day, and its free space no longer changes.
    queries:
      itself: node_load15{job="${host_job}"}
      remounted: >-
        node_filesystem_readonly{job="${host_job}",pod!="",mountpoint!~"${read_only}",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}
        > min_over_time(node_filesystem_readonly{job="${host_job}"}[1d])
        unless max_over_time(node_filesystem_avail_bytes{job="${host_job}"}[5m])
        > min_over_time(node_filesystem_avail_bytes{job="${host_job}"}[5m])
    voters: any           # `load` rates machines without samples
    join-on: [instance]
    absent: 0
    value: remounted
    healthy: value == 0
    combine: worst
    for: 1m               # as `writable`
