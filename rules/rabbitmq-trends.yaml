# Trends of RabbitMQ 3.8 or newer, through its own plugin rabbitmq_prometheus. Use it with rabbitmq.yaml.
panopticon: 1
component: rabbitmq-trends
adaptable: true
title: RabbitMQ (trends)
description: "Disks that are filling up, consumers that make no progress, and nodes with different versions."
runbook: "First: `rabbitmq-diagnostics status` on the affected node."
parameters:
  rabbitmq_nodes: { type: number, min: 1, description: number of nodes }
  rabbitmq_ignored_queues:
    type: list
    default: []
    description: queues and streams in which messages may wait
  stalled_after:
    type: duration
    default: 5m           # ours
    description: how long a consumer may work on one message
  rabbitmq_job:
    type: text
    default: rabbitmq
    description: the job label of the nodes in Prometheus
    found-by: rabbitmq_build_info
voters: rabbitmq_nodes
roles:
  rabbitmq: { description: RabbitMQ itself, optional: true, played-by: rabbitmq }
depends-on:
  rabbitmq: none          # rated by its own pack
init: { kind: platform }
needs:
  exporter: rabbitmq_prometheus, through Prometheus
  versions: 3.8 to 4.3
  transient: [rabbitmq_queue_messages_unacked, rabbitmq_channel_messages_acked_total]
checks:
  filling:
    title: Disk space in a day
    fault: will soon run out of disk space
    unit: bytes
    runbook: >-
      First: `rabbitmqctl list_queues -p VHOST name messages message_bytes` shows which queue grew; then free space on
      the volume of the node. At the limit, publishers on all nodes are blocked.
    queries:
      # Of the nodes that are there now: a node that was replaced stays in the range for a day.
      # Less than half an hour of samples shows no trend.
      in_a_day: >-
        predict_linear(rabbitmq_disk_space_available_bytes{job="${rabbitmq_job}"}[24h], 86400)
        and rabbitmq_disk_space_available_bytes{job="${rabbitmq_job}"}
        and rabbitmq_disk_space_available_bytes{job="${rabbitmq_job}"} offset 30m
        or rabbitmq_disk_space_available_bytes{job="${rabbitmq_job}"}
      limit: rabbitmq_disk_space_available_limit_bytes{job="${rabbitmq_job}"}
    join-on: [instance]
    value: in_a_day
    healthy: in_a_day >= limit            # the catalogue of awesome-prometheus-alerts
    else: warning
    combine: worst
    for: 1h               # as in the catalogue
  versions:
    title: Distinct versions
    fault: runs different versions
    unit: versions
    query: count(count by (rabbitmq_version) (rabbitmq_build_info{job="${rabbitmq_job}"}))
    by: whole-cluster
    silent: unknown       # no metrics at all: up in rabbitmq.yaml reports that
    healthy: value == 1
    else: warning
    for: 1h               # as in the catalogue: an upgrade takes less
  stalled:
    title: Messages held by consumers that acknowledge none
    fault: has consumers that make no progress
    unit: messages
    runbook: >-
      First: `rabbitmqctl list_channels connection messages_unacknowledged` shows who holds the messages. Read the log
      of that consumer, then restart it.
    # Without prometheus.return_per_object_metrics, there is one total for all queues.
    query: >-
      label_replace(sum by (queue) ((rabbitmq_queue_messages_unacked{job="${rabbitmq_job}",queue!~"${rabbitmq_ignored_queues}"}
      or rabbitmq_queue_messages_unacked{job="${rabbitmq_job}",queue=""})
      and rabbitmq_queue_messages_unacked{job="${rabbitmq_job}"} offset ${stalled_after}
      and min_over_time(rabbitmq_queue_messages_unacked{job="${rabbitmq_job}"}[${stalled_after}]) > 0)
      and sum by (queue) (rate(rabbitmq_channel_messages_acked_total{job="${rabbitmq_job}"}[${stalled_after}])
      or rate(rabbitmq_global_messages_acknowledged_total{job="${rabbitmq_job}"}[${stalled_after}])) == 0
      or 0 * count(rabbitmq_build_info{job="${rabbitmq_job}"}), "queue", "all queues", "queue", "")
    by: queue
    voters: any           # the total, and each stalled queue
    silent: unknown       # up in rabbitmq.yaml reports why
    healthy: value <= 0
    else: warning
    combine: worst
    for: 1m               # ours
