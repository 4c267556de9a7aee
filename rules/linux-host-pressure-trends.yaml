# Resource pressure and failures on Linux machines, through node exporter. Use it with linux-host.yaml. What a machine
# does not have (RAIDs, systemd, connection tracking) is not rated there.
panopticon: 1
component: linux-host-pressure-trends
adaptable: true
title: Linux hosts (pressure)
description: "Machines that run the services. Their processors, disks, networks and systemd units under load."
runbook: "First: `top`, `iostat -x`, `dmesg -T | tail` and `systemctl --failed` on the affected machine."
parameters:
  hosts: { type: number, min: 1, description: number of machines }
  cpu_busy:
    type: number
    default: 0.8          # the catalogue of awesome-prometheus-alerts
    min: 0
    max: 1
    description: CPU usage up to which a machine is healthy, as a share
  cpu_waiting:
    type: number
    default: 0.1          # the same catalogue
    min: 0
    max: 1
    description: >-
      share of CPU time spent waiting for disks, or taken by other virtual machines, up to which a machine is healthy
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
# With its boot time, a machine that lacks something is healthy and not silent.
checks:
  busy:
    title: CPU usage
    fault: have busy processors
    unit: ratio
    query: 1 - avg by (instance) (rate(node_cpu_seconds_total{job="${host_job}",mode="idle"}[5m]))
    healthy: value <= cpu_busy
    else: warning
    combine: worst
    for: 10m              # as in the catalogue
    hover: 6h
  waiting:
    title: CPU time lost to I/O wait or steal
    fault: have processors that wait
    unit: ratio
    query: max by (instance) (avg by (instance, mode) (rate(node_cpu_seconds_total{job="${host_job}",mode=~"iowait|steal"}[5m])))
    healthy: value <= cpu_waiting
    else: warning
    combine: worst
    for: 10m              # ours
    hover: 6h
  network:
    title: Packets with errors (share)
    fault: have packets with errors
    unit: ratio
    runbook: "First: `ip -s link` and `ethtool -S INTERFACE`. A cable, port or driver loses packets."
    queries:
      itself: node_boot_time_seconds{job="${host_job}"}
      received: max by (instance) (rate(node_network_receive_errs_total{job="${host_job}"}[5m]) / (rate(node_network_receive_packets_total{job="${host_job}"}[5m]) > 0))
      sent: max by (instance) (rate(node_network_transmit_errs_total{job="${host_job}"}[5m]) / (rate(node_network_transmit_packets_total{job="${host_job}"}[5m]) > 0))
    absent: 0             # no traffic
    value: max(received, sent)
    healthy: value <= 0.01   # the exporter's mixin
    else: warning
    combine: worst
    for: 1h               # as in the exporter's mixin
  connections:
    title: Tracked connections
    fault: track too many connections
    unit: connections
    runbook: >-
      First: `conntrack -S`, and find out who opens so many connections; then check `sysctl
      net.netfilter.nf_conntrack_max`. At the limit, new connections are dropped.
    queries:
      itself: node_boot_time_seconds{job="${host_job}"}
      tracked: node_nf_conntrack_entries{job="${host_job}"}
      most: node_nf_conntrack_entries_limit{job="${host_job}"}
    join-on: [instance]
    absent: 0
    value: tracked
    healthy: tracked <= 0.75 * most       # the exporter's mixin
    warning: tracked < most               # ours: at the limit, new connections are dropped
    else: critical
    combine: worst
    for: 1m
  killed:
    title: Processes killed for lack of memory
    fault: killed processes for lack of memory, or cannot tell
    unit: processes
    runbook: "First: `dmesg -T | grep -i oom` shows what was killed, and what used the memory."
    queries:
      itself: node_boot_time_seconds{job="${host_job}"}
      killed: rate(node_vmstat_oom_kill{job="${host_job}"}[30m]) * 1800
      untold: 1 - node_scrape_collector_success{job="${host_job}",collector="vmstat"}
    join-on: [instance]
    fold: max
    absent: 0             # older exporters do not count them
    value: killed
    healthy: killed <= 0 && untold == 0   # the catalogue
    else: warning
    combine: worst
    for: 1m               # as `up` in linux-host.yaml: an exporter restarts within seconds
  units:
    title: Failed systemd units
    fault: have failed systemd units, or cannot tell
    runbook: "First: `systemctl --failed`, then `journalctl -u UNIT`."
    queries:
      itself: node_boot_time_seconds{job="${host_job}"}
      failed: max by (instance) (node_systemd_unit_state{job="${host_job}",state="failed"})
      # Debian turns the collector on, and it never succeeds without systemd: its failure counts only if it reported
      # units within a day.
      untold: (1 - node_scrape_collector_success{job="${host_job}",collector="systemd"}) * on (instance) max by (instance) (present_over_time(node_systemd_unit_state{job="${host_job}",state="failed"}[1d]))
    join-on: [instance]
    absent: 0             # elsewhere the collector is off by default
    value: failed
    healthy: failed == 0 && untold == 0   # the exporter's mixin
    else: warning
    combine: worst
    for: 5m               # as in the mixin; a unit may restart by itself
  raid-disks:
    title: Failed RAID disks
    fault: have failed RAID disks, or cannot tell
    unit: disks
    runbook: "First: `cat /proc/mdstat`, then replace the disk. One more failure may lose the data."
    queries:
      itself: node_boot_time_seconds{job="${host_job}"}
      failed: max by (instance) (node_md_disks{job="${host_job}",state="failed"})
      # Without a RAID, the collector never succeeds: its failure counts only if it reported a RAID within a day.
      untold: (1 - node_scrape_collector_success{job="${host_job}",collector="mdadm"}) * on (instance) max by (instance) (present_over_time(node_md_disks{job="${host_job}",state="failed"}[1d]))
    join-on: [instance]
    absent: 0
    value: failed
    healthy: failed == 0 && untold == 0   # the exporter's mixin
    else: warning
    combine: worst
    for: 1m               # as `up` in linux-host.yaml: an exporter restarts within seconds
  raid-stopped:
    title: RAID arrays that stopped
    fault: have a RAID that stopped
    runbook: >-
      First: `cat /proc/mdstat`, then `mdadm --examine DEVICE` on each of its disks. The array lacks too many disks, and
      its data cannot be read.
    queries:
      itself: node_boot_time_seconds{job="${host_job}"}
      # The containers of firmware RAIDs are always inactive, and need no disks: what ran within a day counts.
      stopped: max by (instance) (node_md_state{job="${host_job}",state="inactive"} * on (instance, device) max_over_time(node_md_state{job="${host_job}",state="active"}[1d]))
    absent: 0
    value: stopped
    healthy: stopped == 0
    combine: worst
    for: 1m
