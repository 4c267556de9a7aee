# Use it with systemd-units.yaml, whose check `failed` has one warning for all units and names only one of them.
# While a unit stays failed, this gives each further one a warning of its own for a day.
panopticon: 1
component: systemd-units-trends
adaptable: true
title: systemd (trends)
description: Units of systemd that fail while another one has already failed.
runbook: "First: `journalctl -u UNIT -n 50` on the machine, then `systemctl --failed` for the other units."
parameters:
  hosts: { type: number, min: 1, description: number of machines }
  systemd_ignored:
    type: list
    default: [systemd-networkd-wait-online.service]    # as in systemd-units.yaml
    description: units that may fail
  host_job:
    type: text
    default: node
    description: the job label of the node exporters
    found-by: node_systemd_system_running
voters: hosts
roles:
  systemd: { description: systemd itself, optional: true, played-by: systemd-units }
depends-on:
  systemd: none           # rated by its own pack
init: { kind: platform }
needs:
  exporter: node_exporter with --collector.systemd, through Prometheus
  versions: 0.16 to 1.12
  transient: []
checks:
  newly-failed:
    title: Newly failed units
    fault: has a newly failed unit
    # Of each machine, the unit that was failed in the smallest share of the last day's scrapes. An old failure stays
    # above 99 % across a reboot. The only failed unit of a job is left to `failed`. Each machine also has a sample of 0.
    query: >-
      group by (instance, name) (bottomk by (instance) (1,
      sum by (instance, name) (sum_over_time(node_systemd_unit_state{job="${host_job}",state="failed"}[1d]))
      / on (instance) group_left () sum by (instance) (count_over_time(node_systemd_system_running{job="${host_job}"}[1d])) < 0.99
      and on (instance, name) node_systemd_unit_state{job="${host_job}",name!~"${systemd_ignored}",state="failed"} == 1))
      and on () sum(node_systemd_unit_state{job="${host_job}",name!~"${systemd_ignored}",state="failed"}) > 1
      or 0 * group by (instance) (node_systemd_system_running{job="${host_job}"})
    healthy: value == 0
    else: warning
    combine: worst
    for: 5m               # as `failed`
