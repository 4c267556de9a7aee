# Services and other units of systemd, through node exporter with `--collector.systemd`. Plain selectors only.
# The exporter lists only the units that systemd has loaded, and no mounts by default.
# Of several needed units, one that no machine reports is therefore unknown, not critical.
panopticon: 1
component: systemd-units
adaptable: true
title: systemd
description: Services, timers and sockets that systemd runs on each machine, outside of containers.
runbook: "First: `systemctl --failed` on the machine, then `journalctl -u UNIT -n 50` for one of the units."
parameters:
  hosts:
    type: number
    min: 1
    description: number of machines
    found-by: count(node_systemd_system_running{job="${host_job}"})    # some may run without the collector
  systemd_needed:
    type: list
    default: [systemd-journald.service]       # runs on every machine with systemd
    description: units that must be active on every machine
  systemd_ignored:
    type: list
    default: [systemd-networkd-wait-online.service]    # waits for unused network cards, too
    description: units that may fail
  host_job:
    type: text
    default: node
    description: the job label of the node exporters
    found-by: node_systemd_system_running
voters: hosts
roles:
  host: { description: the machines themselves, optional: true }
depends-on:
  host: warn
init: { kind: platform, replaces: linux-host-pressure-trends/units }
needs:
  exporter: node_exporter with --collector.systemd
  versions: 0.16 to 1.12
  transient: []
checks:
  needed:
    title: Needed units
    fault: has needed units that are not active
    runbook: "First: `systemctl status UNIT` on the machine, then `systemctl start UNIT`."
    queries:
      collector:          # each needed unit, or else a sign that the collector works; the value does not matter
        - node_systemd_unit_state{job="${host_job}",name=~"${systemd_needed}",state="active"}
        - node_systemd_system_running{job="${host_job}"}
      active: node_systemd_unit_state{job="${host_job}",name=~"${systemd_needed}",state="active"}
    join-on: [instance, name]
    absent: 0             # not installed
    silent: unknown
    value: active
    healthy: active == 1
    for: 1m               # ours: a unit restarts within seconds
  loaded:
    title: Machines that report each needed unit
    fault: does not report a needed unit on every machine
    unit: machines
    runbook: "First: `systemctl status UNIT` on each machine. The unit may be masked, removed, or stopped and disabled."
    # Such a unit has no series, so `needed` sees only the other units of its machine.
    query: node_systemd_unit_state{job="${host_job}",name=~"${systemd_needed}",state="active"}
    by: name
    voters: systemd_needed
    fold: count
    counts-nodes: value
    healthy: value >= hosts
    else: warning
    silent: unknown       # the collector may be off
    combine: worst
    for: 1m               # as in `needed`
  failed:
    title: Failed units
    fault: has units that failed
    runbook: >-
      First: `systemctl --failed` on the machine, then `journalctl -u UNIT -n 50` for one of the units. If a unit may
      fail, add it to the parameter `systemd_ignored`.
    query: node_systemd_unit_state{job="${host_job}",name!~"${systemd_ignored}",state="failed"}
    healthy: value == 0
    else: warning         # as in the exporter's mixin; a stopped unit is inactive, and has not failed
    combine: worst
    for: 5m               # as in the mixin
# Blind spot: If several units have failed, the brief status does not name them all.
