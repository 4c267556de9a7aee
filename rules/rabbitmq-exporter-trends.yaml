# Progress of RabbitMQ's consumers, through the rabbitmq_exporter of kbudde. Use it with rabbitmq-exporter.yaml.
panopticon: 1
component: rabbitmq-exporter-trends
adaptable: true
title: RabbitMQ (trends)
description: Consumers that take messages and do not finish them.
runbook: "First: `rabbitmqctl list_queues -p VHOST name messages_unacknowledged consumers`."
parameters:
  rabbitmq_ignored_queues:
    type: list
    default: []
    description: queues and streams in which messages may wait
  stalled_after:
    type: duration
    default: 5m           # ours
    description: how long a consumer may work on one message
  rabbitmq_exporter_job:
    type: text
    default: rabbitmq-exporter
    description: the job label of the exporters
    found-by: rabbitmq_up
voters: any
jobs: ${rabbitmq_exporter_job}
roles:
  rabbitmq-exporter: { description: RabbitMQ itself, optional: true, played-by: rabbitmq-exporter }
depends-on:
  rabbitmq-exporter: none # rated by its own pack
init: { kind: platform }
needs:
  exporter: rabbitmq_exporter (kbudde), through Prometheus
  versions: 1.0.0, with RabbitMQ 3 only
  transient: [rabbitmq_queue_messages_unacknowledged, rabbitmq_queue_messages_ack_total]
checks:
  up:
    title: Scrapes
    fault: cannot be seen
    combine: any          # rabbitmq-exporter.yaml rates the exporters
    exporter: scrape
    for: 2m
  stalled:
    title: Messages held by consumers that acknowledge none
    fault: has consumers that make no progress
    unit: messages
    runbook: >-
      First: `rabbitmqctl list_channels connection messages_unacknowledged` shows who holds the messages. Read the log
      of that consumer, then restart it.
    query: >-
      max by (vhost, queue) (rabbitmq_queue_messages_unacknowledged{job="${rabbitmq_exporter_job}",queue!~"${rabbitmq_ignored_queues}"}
      and min_over_time(rabbitmq_queue_messages_unacknowledged{job="${rabbitmq_exporter_job}"}[${stalled_after}]) > 0
      and rabbitmq_queue_messages_ack_total{job="${rabbitmq_exporter_job}"}
      == rabbitmq_queue_messages_ack_total{job="${rabbitmq_exporter_job}"} offset ${stalled_after})
    by: [vhost, queue]
    voters: 0             # only stalled queues have a sample
    healthy: value <= 0
    else: warning
    combine: worst
    for: 1m               # ours
