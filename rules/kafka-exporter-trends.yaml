# Progress of Kafka's consumer groups, through kafka_exporter (danielqsj). Use it with kafka-exporter.yaml. It also sees
# the sink connectors of Kafka Connect, as the groups connect-NAME.
panopticon: 1
component: kafka-exporter-trends
adaptable: true
title: Kafka (client view, trends)
description: Consumer groups that make no progress although messages wait.
runbook: >-
  First: `kafka-consumer-groups.sh --bootstrap-server BROKER:9092 --describe --group GROUP` shows the partition and its
  consumer. Read the log of that consumer: it hangs, or fails on the same message again and again.
parameters:
  kafka_ignored_groups:
    type: list
    default: []
    description: consumer groups that may leave messages waiting, such as nightly jobs
  stalled_after:
    type: duration
    default: 5m           # ours, as Kafka's max.poll.interval.ms
    description: how long a consumer may work on one message
  kafka_exporter_job:
    type: text
    default: kafka-exporter
    description: the job label of the exporters
    found-by: kafka_brokers
voters: any
jobs: ${kafka_exporter_job}
roles:
  kafka-exporter: { description: Kafka itself, optional: true, played-by: kafka-exporter }
depends-on:
  kafka-exporter: none    # rated by its own pack
init: { kind: platform }
needs:
  exporter: kafka_exporter, through Prometheus
  versions: 1.3 to 1.9
  transient: [kafka_consumergroup_lag, kafka_consumergroup_current_offset]
checks:
  up:
    title: Scrapes
    fault: cannot be seen
    combine: any          # kafka-exporter.yaml rates the exporters
    exporter: scrape
    for: 2m
  stalled:
    title: Messages in a partition without progress
    fault: has consumers that make no progress
    unit: messages
    # A transaction ends with a marker, which can leave a lag of 1 although every message is consumed.
    query: >-
      max by (consumergroup) (kafka_consumergroup_lag{job="${kafka_exporter_job}",consumergroup!~"${kafka_ignored_groups}",consumergroup!~"console-consumer-.*"}
      and kafka_consumergroup_lag{job="${kafka_exporter_job}"} offset ${stalled_after} > 1
      and kafka_consumergroup_current_offset{job="${kafka_exporter_job}"}
      == kafka_consumergroup_current_offset{job="${kafka_exporter_job}"} offset ${stalled_after})
    by: consumergroup
    voters: 0             # only stalled groups have a sample
    healthy: value <= 0
    else: warning
    combine: worst
    for: 1m               # ours
