# Trends of Windows machines, through windows_exporter. Use it with windows-host.yaml.
panopticon: 1
component: windows-host-trends
adaptable: true
title: Windows hosts (trends)
description: Machines that run the services. Their processors, and when their volumes will be full.
runbook: >-
  First: in PowerShell, `Get-Process | Sort-Object CPU -Descending | Select-Object -First 10` shows the processes
  that have used the most CPU time since they started.
parameters:
  windows_hosts: { type: number, min: 1, description: number of machines }
  windows_busy:
    type: number
    default: 0.9          # ours; an example in the exporter's manual has 80 % of the last two minutes
    min: 0
    max: 1
    description: CPU usage up to which a machine is healthy, as a share
  windows_job:
    type: text
    default: windows
    description: the job label of the exporters
    found-by: windows_exporter_build_info
machines: true
voters: windows_hosts
roles:
  host: { description: the machines themselves, optional: true, played-by: windows-host }
depends-on:
  host: none              # rated by its own pack
init: { kind: platform }
needs:
  exporter: windows_exporter, through Prometheus
  versions: 0.20 to 0.31
  transient: []
checks:
  busy:
    title: CPU usage
    fault: have busy processors
    unit: ratio
    query: 1 - avg by (instance) (rate(windows_cpu_time_total{job="${windows_job}",mode="idle"}[5m]))
    healthy: value <= windows_busy
    else: warning
    combine: worst
    for: 15m              # ours: updates and scans take minutes
    hover: 6h
  filling:
    title: Volume growth
    fault: will soon have a full volume
    runbook: "First: in PowerShell, `Get-Volume` shows the volumes. Remove or move what grows, or enlarge the volume."
    # A forecast needs a volume that is still there, and has 30 minutes of history. For a new one, the size stands in.
    queries:
      in_a_day: predict_linear(windows_logical_disk_free_bytes{job="${windows_job}",volume!~"HarddiskVolume.*|_Total"}[6h], 86400) and windows_logical_disk_free_bytes{job="${windows_job}"} and windows_logical_disk_free_bytes{job="${windows_job}"} offset 30m or windows_logical_disk_size_bytes{job="${windows_job}",volume!~"HarddiskVolume.*|_Total"}
      in_four_hours: predict_linear(windows_logical_disk_free_bytes{job="${windows_job}",volume!~"HarddiskVolume.*|_Total"}[6h], 14400) and windows_logical_disk_free_bytes{job="${windows_job}"} and windows_logical_disk_free_bytes{job="${windows_job}"} offset 30m or windows_logical_disk_size_bytes{job="${windows_job}",volume!~"HarddiskVolume.*|_Total"}
      free: windows_logical_disk_free_bytes{job="${windows_job}"}
      total: windows_logical_disk_size_bytes{job="${windows_job}"}
    join-on: [host, volume]
    # As for Linux: full within a day with less than 40 % free, or within 4 hours with less than 20 %. A full image does
    # not grow.
    healthy: in_a_day > 0 || free >= 0.4 * total || free == 0
    warning: in_four_hours > 0 || free >= 0.2 * total
    combine: worst
    for: 1h               # as for Linux
