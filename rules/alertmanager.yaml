# Alertmanager 0.16 or newer, single or clustered, through its own /metrics. Plain selectors only. Its
# cluster needs no quorum: an isolated instance still sends every alert, only more often.
panopticon: 1
component: alertmanager
adaptable: true
title: Alertmanager
description: Groups alerts and sends them to people. Its instances tell each other what was sent.
runbook: >-
  First: `amtool cluster show --alertmanager.url=http://localhost:9093`, then read the log of an instance that does not
  answer. Without any instance, no notifications are sent.
parameters:
  alertmanagers: { type: number, default: 1, min: 1, description: number of instances }
  alertmanager_job:
    type: text
    default: alertmanager
    description: the job label of the instances in Prometheus
    found-by: alertmanager_build_info
voters: alertmanagers
roles:
  host: { description: the machines of the instances, optional: true }
depends-on:
  host: warn
init:
  kind: platform
  membership: >-          # one that tries to reach peers is no single server
    max_over_time(alertmanager_cluster_members[1d]) > 1
    or on (job, instance) 0 * (max_over_time(alertmanager_cluster_failed_peers[1d]) > 0)
    or on (job, instance) last_over_time(alertmanager_build_info[1d])
needs:
  exporter: Alertmanager itself
  versions: 0.16 to 0.34
  transient: []
jobs: ${alertmanager_job}
changes:
  version: alertmanager_build_info{job="${alertmanager_job}"}
  reload: alertmanager_config_last_reload_success_timestamp_seconds{job="${alertmanager_job}"}
  restart: process_start_time_seconds{job="${alertmanager_job}"}
# With the configuration metric, an instance without a cluster is healthy and not silent.
checks:
  up:
    title: Scrapes
    fault: does not answer scrapes
    for: 1m               # an instance restarts within seconds
    # Ours: the vendor's mixin calls half of them down critical, but one is enough to send.
    combine: &any { healthy: all, warning: any }
  configuration:
    title: Configuration reload
    fault: refuses its new configuration
    runbook: >-
      First: `amtool check-config alertmanager.yml`. The instance runs on with its old configuration and
      would not start with the new one.
    query: alertmanager_config_last_reload_successful{job="${alertmanager_job}"}
    healthy: value == 1
    combine: *any
    for: 10m              # as in the vendor's mixin, critical
  members:
    title: Cluster members seen by each instance
    fault: does not see all of its instances
    unit: instances
    runbook: >-
      First: check port 9094, TCP and UDP, between the instances. Instances that do not see each other send the same
      notification twice.
    queries:
      configuration: alertmanager_config_last_reload_successful{job="${alertmanager_job}"}
      members: alertmanager_cluster_members{job="${alertmanager_job}"}     # no series where clustering is turned off
    join-on: [instance]
    absent: 1
    counts-nodes: members
    value: members
    healthy: members >= alertmanagers           # it counts itself
    else: warning
    expect: members <= alertmanagers
    combine: *any
    for: 15m              # as in the vendor's mixin, which calls it critical
  failed-peers:
    title: Failed peers
    fault: has lost instances
    unit: instances
    queries:
      configuration: alertmanager_config_last_reload_successful{job="${alertmanager_job}"}
      failed: alertmanager_cluster_failed_peers{job="${alertmanager_job}"}
      members: alertmanager_cluster_members{job="${alertmanager_job}"}
    join-on: [instance]
    absent: 0
    value: failed
    # An instance that was replaced under another address counts as failed for 6 hours.
    healthy: failed == 0 || members >= alertmanagers
    else: warning
    combine: *any
    for: 15m              # as in the vendor's mixin
