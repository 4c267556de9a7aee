# The data flow through Prometheus 2.28 or newer, from service discovery to remote write. Use it with prometheus.yaml.
# Without remote write or service discovery there are no series for them, and their checks are healthy.
panopticon: 1
component: prometheus-flow-trends
adaptable: true
title: Prometheus (data flow)
description: "Monitoring server. Its service discovery, storage blocks and remote write."
runbook: "First: read the log of the affected server. It shows what fails, and why."
parameters:
  prometheus_servers:
    type: number
    default: 1
    min: 1
    description: number of servers that scrape the same targets
  prometheus_job:
    type: text
    default: prometheus
    description: the job label under which the servers scrape themselves
    found-by: prometheus_build_info
voters: prometheus_servers
roles:
  prometheus: { description: the servers themselves, optional: true }
depends-on:
  prometheus: none        # rated by its own pack
init: { kind: platform }
needs:
  exporter: Prometheus itself
  versions: 2.28 to 3.14
  transient: []
# With the ingested samples, a server without remote write or discovery is healthy and not silent.
checks:
  remote-write:
    title: Samples refused by remote storage (share)
    fault: loses samples for its remote storage
    unit: ratio
    runbook: >-
      First: read the log of the server, which shows the remote storage and its answer. Samples that the remote
      storage refuses are lost there for good.
    queries:
      appended: rate(prometheus_tsdb_head_samples_appended_total{job="${prometheus_job}"}[5m]) or rate(prometheus_agent_samples_appended_total{job="${prometheus_job}"}[5m])
      # The share for the remote storage that refuses most; no series without remote write or traffic. The total
      # counts each attempt, also those that fail, but not the samples that a queue drops when it is stopped.
      lost: max by (instance) (rate(prometheus_remote_storage_samples_failed_total{job="${prometheus_job}"}[5m]) / (rate(prometheus_remote_storage_samples_total{job="${prometheus_job}"}[5m]) > rate(prometheus_remote_storage_samples_failed_total{job="${prometheus_job}"}[5m]) or rate(prometheus_remote_storage_samples_failed_total{job="${prometheus_job}"}[5m]) > 0))
    absent: 0
    value: lost
    healthy: lost <= 0.01
    combine: &any { healthy: all, warning: any }
    for: 15m              # as in the vendor's mixin, critical
  remote-behind:
    title: Remote write lag in seconds
    fault: is late with remote write
    unit: seconds
    runbook: >-
      First: check whether the remote storage answers, then `max_shards` of its queue. The queue cannot keep up, and
      samples older than the write-ahead log are lost.
    queries:
      appended: rate(prometheus_tsdb_head_samples_appended_total{job="${prometheus_job}"}[5m]) or rate(prometheus_agent_samples_appended_total{job="${prometheus_job}"}[5m])
      # The time of the newest sample received, minus that of the newest one sent. Newer servers report the former for each
      # queue (first query), older ones once. For a queue that has sent nothing, `0 * ... +` puts in the start of the
      # server. There is no series without remote write.
      behind:
        - max by (instance) (max_over_time(prometheus_remote_storage_queue_highest_timestamp_seconds{job="${prometheus_job}"}[5m]) - (max_over_time(prometheus_remote_storage_queue_highest_sent_timestamp_seconds{job="${prometheus_job}"}[5m]) or 0 * prometheus_remote_storage_samples_pending{job="${prometheus_job}"} + on (instance) group_left () process_start_time_seconds{job="${prometheus_job}"}))
        - max by (instance) (max_over_time(prometheus_remote_storage_highest_timestamp_in_seconds{job="${prometheus_job}"}[5m]) - ignoring (remote_name, url) group_right () (max_over_time(prometheus_remote_storage_queue_highest_sent_timestamp_seconds{job="${prometheus_job}"}[5m]) or 0 * prometheus_remote_storage_samples_pending{job="${prometheus_job}"} + on (instance) group_left () process_start_time_seconds{job="${prometheus_job}"}))
    absent: 0
    value: behind
    healthy: behind <= 120
    combine: *any
    for: 15m              # as in the vendor's mixin, critical
  blocks:
    title: Failed compactions and block reloads
    fault: fails to compact its blocks
    unit: failures
    runbook: >-
      First: read the log of the server for messages about blocks and compaction, then check the free space on its
      disk. Memory and disk fill up, and old samples may be missing.
    queries:              # an agent has no blocks
      reloads: rate(prometheus_tsdb_reloads_failures_total{job="${prometheus_job}"}[3h]) * 10800 or 0 * prometheus_agent_active_series{job="${prometheus_job}"}
      compactions: rate(prometheus_tsdb_compactions_failed_total{job="${prometheus_job}"}[3h]) * 10800 or 0 * prometheus_agent_active_series{job="${prometheus_job}"}
    join-on: [instance]
    fold: sum
    value: reloads + compactions
    healthy: value <= 0
    else: warning
    combine: *any
    for: 4h               # as in the vendor's mixin
  targets:
    title: Targets with an invalid configuration
    fault: has targets with an invalid configuration
    unit: failures
    runbook: >-
      First: read the log of the server, then open /targets and /service-discovery. Targets with an invalid
      configuration are not scraped, and nothing else reports that.
    queries:
      appended: rate(prometheus_tsdb_head_samples_appended_total{job="${prometheus_job}"}[5m]) or rate(prometheus_agent_samples_appended_total{job="${prometheus_job}"}[5m])
      failures: rate(prometheus_target_sync_failed_total{job="${prometheus_job}"}[30m]) * 1800
    join-on: [instance]   # the queries share no other label
    fold: max
    absent: 0
    value: failures
    healthy: failures <= 0
    combine: *any
    for: 5m               # as in the vendor's mixin, critical
  discovery:
    title: Service discovery failures
    fault: fails to discover targets
    unit: failures
    runbook: >-
      First: read the log of the server, which names the discovery mechanism. Known targets remain, but new ones are
      not scraped.
    queries:
      appended: rate(prometheus_tsdb_head_samples_appended_total{job="${prometheus_job}"}[5m]) or rate(prometheus_agent_samples_appended_total{job="${prometheus_job}"}[5m])
      # Mechanisms that refresh, watch or read. Other watchers, such as ZooKeeper and Kuma, are not covered.
      refreshes: rate(prometheus_sd_refresh_failures_total{job="${prometheus_job}"}[10m]) * 600
      kubernetes: rate(prometheus_sd_kubernetes_failures_total{job="${prometheus_job}"}[10m]) * 600
      consul: rate(prometheus_sd_consul_rpc_failures_total{job="${prometheus_job}"}[10m]) * 600
      files: rate(prometheus_sd_file_read_errors_total{job="${prometheus_job}"}[10m]) * 600
      names: rate(prometheus_sd_dns_lookup_failures_total{job="${prometheus_job}"}[10m]) * 600
    join-on: [instance]   # the queries share no other label
    fold: max
    absent: 0
    value: refreshes + kubernetes + consul + files + names
    healthy: value <= 0
    else: warning
    combine: *any
    for: 20m              # as in the vendor's mixin
  restarts:
    title: Restarts
    fault: restarts again and again
    unit: restarts
    runbook: >-
      First: read the log before the last start, and look for a lack of memory. A server that restarts has gaps in its
      data, and answers no queries while it replays its log.
    # Only a restart makes this fall. A start time that creeps with the clock rises too slowly.
    # One that jumps with the clock is no restart if it lies over an hour back.
    query: resets((time() / 3 - process_start_time_seconds{job="${prometheus_job}"})[30m:10s]) * (time() - max_over_time(process_start_time_seconds{job="${prometheus_job}"}[30m]) < bool 3600)
    healthy: value <= 4   # the vendor's mixin: five within 30 minutes, critical if a group of servers restarts
    combine: *any
    for: 5m               # as in the vendor's mixin
