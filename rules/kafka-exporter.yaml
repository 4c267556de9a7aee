# Kafka as kafka_exporter (danielqsj) 1.3 or newer sees it from outside. One exporter is enough; with
# several, the lowest value counts. Plain selectors only. It sees what clients see; kafka.yaml sees more.
# With version 1.2, a dead broker is still counted: only in-sync, under-replicated and leaders notice it.
panopticon: 1
component: kafka-exporter
adaptable: true
title: Kafka (client view)
description: "Brokers, partitions and consumer lag, as a client of the cluster sees them."
runbook: >-
  First: `kafka-topics.sh --bootstrap-server BROKER:9092 --describe --under-replicated-partitions` against a broker that
  answers.
parameters:
  kafka_brokers:
    type: number
    min: 1
    description: number of brokers
    found-by: max(kafka_brokers{job="${kafka_exporter_job}"})
  kafka_replicas: { type: number, min: 1, description: "in-sync replicas that each partition must have (min.insync.replicas)" }
  kafka_lag:
    type: number
    default: 10000        # the catalogue of awesome-prometheus-alerts; only you know how much is too much
    min: 0
    description: messages that a consumer group may be behind in one partition
  kafka_ignored_groups:
    type: list
    default: []
    description: consumer groups that may leave messages waiting, such as nightly jobs
  kafka_exporter_job:
    type: text
    default: kafka-exporter
    description: the job label of the exporters
    found-by: kafka_brokers
by: whole-cluster
for: 1m               # ours: longer than a restart of a broker or an election takes
roles:
  host: { description: the machines of the brokers, optional: true, played-by: linux-host }
  coordinator:
    description: ZooKeeper, or the KRaft controllers
    optional: true
    played-by: [kafka-kraft, zookeeper, zookeeper-exporter]
depends-on:
  host: warn
  coordinator: hard
init:
  kind: store
  id: kafka
  membership: >-
    label_replace(last_over_time(kafka_broker_info{address!=""}[1d]), "member_of", "$1", "address", "(.+)")
needs:
  exporter: kafka_exporter
  versions: 1.3 to 1.9
  metrics: [kafka_topic_partition_current_offset]
  transient: [kafka_topic_partition_leader, kafka_consumergroup_members, kafka_topic_partition_in_sync_replica]
checks:
  up:
    title: Scrapes
    fault: has no exporter that answers
    exporter: scrape
    query: up{job="${kafka_exporter_job}"}
    fold: max             # one exporter is enough
    healthy: value == 1
  brokers:
    title: Registered brokers
    fault: has lost brokers
    unit: brokers
    query: kafka_brokers{job="${kafka_exporter_job}"}
    fold: min
    counts-nodes: value
    healthy: value >= kafka_brokers
    warning: value >= quorum(kafka_brokers - 1)   # one of two may be enough: the partitions tell
    expect: value <= kafka_brokers
  in-sync:
    title: In-sync replicas per partition
    fault: refuses writes with acks=all
    unit: replicas
    queries:
      in_sync:
        - kafka_topic_partition_in_sync_replica{job="${kafka_exporter_job}"}
        - kafka_brokers{job="${kafka_exporter_job}"}   # a new cluster has no partition yet, and needs as many brokers
      replicas: kafka_topic_partition_replicas{job="${kafka_exporter_job}"}
    join-on: [instance, topic, partition]
    absent: kafka_replicas
    value: in_sync
    # Below, writes with acks=all are refused. A topic may want fewer replicas than others.
    healthy: in_sync >= min(kafka_replicas, replicas)
  under-replicated:
    title: Under-replicated partitions
    fault: lacks copies of its data
    queries:
      brokers: kafka_brokers{job="${kafka_exporter_job}"}
      lacking: kafka_topic_partition_under_replicated_partition{job="${kafka_exporter_job}"}   # 1 for each of them
    fold: max
    absent: 0
    value: lacking
    healthy: lacking == 0
    else: warning
  leaders:
    title: Partitions without a leader
    fault: has partitions without a leader
    unit: partitions
    queries:
      brokers: kafka_brokers{job="${kafka_exporter_job}"}
      partitions: kafka_topic_partition_replicas{job="${kafka_exporter_job}"}
      led: kafka_topic_partition_leader{job="${kafka_exporter_job}"}   # no series for a partition without a leader
    fold: count
    absent: 0
    value: partitions - led
    healthy: led >= partitions
  answering:
    title: Partitions whose leader does not answer
    fault: has partitions whose leader does not answer
    unit: partitions
    runbook: >-
      First: `nc -vz BROKER 9092` from the exporter to each broker, then check the controllers. Without their majority,
      dead brokers stay registered, in sync and leaders.
    queries:
      led: kafka_topic_partition_leader{job="${kafka_exporter_job}"}                # from the metadata
      answered: kafka_topic_partition_current_offset{job="${kafka_exporter_job}"}   # from the leader itself
    by: topic
    voters: 0             # there may be no topic
    fold: count
    absent: 0
    value: led - answered
    healthy: answered >= led || answered == 0   # `offsets` rates a topic without any
    combine: worst
  offsets:
    title: Partitions without an offset
    fault: has partitions that report no offset
    unit: partitions
    runbook: >-
      First: `nc -vz BROKER 9092` from the exporter to each broker. If Prometheus drops the offsets of some topics on
      purpose, switch this check off.
    queries:
      brokers: kafka_brokers{job="${kafka_exporter_job}"}
      led: kafka_topic_partition_leader{job="${kafka_exporter_job}"}
      answered: kafka_topic_partition_current_offset{job="${kafka_exporter_job}"}
    fold: count
    absent: 0
    value: led - answered
    healthy: answered >= led || answered == 0   # Prometheus may be set to drop all offsets
    else: warning         # a topic whose leaders are all dead looks like one whose offsets are dropped
  lag:
    title: Consumer lag in messages
    fault: has consumers that lag behind
    unit: messages
    runbook: >-
      First: `kafka-consumer-groups.sh --bootstrap-server BROKER:9092 --describe --all-groups` shows which group lags,
      and whether it has members.
    queries:
      brokers: kafka_brokers{job="${kafka_exporter_job}"}
      lag: kafka_consumergroup_lag{job="${kafka_exporter_job}"}   # no series without a consumer group
    fold: max
    absent: 0
    value: lag
    healthy: lag <= kafka_lag
    else: warning
    for: 1m               # as in the catalogue
  unconsumed:
    title: Messages for a group without members
    fault: has messages that nobody consumes
    unit: messages
    runbook: >-
      First: `kafka-consumer-groups.sh --bootstrap-server BROKER:9092 --describe --group GROUP`, then start its consumers.
      Remove an abandoned group with `--delete`. Consumers that assign partitions themselves, as Flink does, are no
      members: add their group to `kafka_ignored_groups`.
    queries:
      members: kafka_consumergroup_members{job="${kafka_exporter_job}",consumergroup!~"${kafka_ignored_groups}",consumergroup!~"console-consumer-.*"}
      lag: kafka_consumergroup_lag{job="${kafka_exporter_job}"}
    by: consumergroup
    voters: 0             # there may be no group
    fold: max
    absent: 0             # the group has no offsets
    value: lag
    healthy: members > 0 || lag <= 0
    else: warning
    combine: worst
    for: 2m               # ours: the time that jvm-service.yaml allows for a restart
# Blind spot: Missing consumers are only a warning.
