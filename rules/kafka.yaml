# Kafka through the JMX exporter with Strimzi's metric names (its example kafka-metrics), for brokers and,
# with KRaft, controllers. Works with ZooKeeper and with KRaft; kafka-kraft.yaml adds the quorum of the
# controllers. Plain selectors only. If controllers that are not brokers have a job of their own, name it
# in kafka_active_job; if kafka_job is changed, set kafka_active_job as well. In the job of the brokers,
# controllers count only for the check up; brokers have a check of their own. Only the active controller
# reports that there is one. If its metrics are lost while all else is well, this looks like no controller,
# and Kafka is critical. With KRaft, kafka-kraft.yaml is then only a warning, which shows that there is one.
panopticon: 1
component: kafka
adaptable: true
title: Kafka
description: Replicated log of messages. Each partition needs its in-sync replicas.
runbook: >-
  First: `kafka-topics.sh --bootstrap-server BROKER:9092 --describe --unavailable-partitions`, then start the brokers
  that held these partitions. Producers or consumers of some partitions are stopped.
parameters:
  kafka_brokers: { type: number, min: 1, description: number of brokers }
  kafka_job:
    type: text
    default: kafka
    description: the job label of the brokers
    found-by: kafka_server_replicamanager_underreplicatedpartitions
  kafka_active_job:
    type: text
    default: kafka        # with ZooKeeper, a broker is the controller; with KRaft, any node with that role
    description: the job label of the instances that can be the active controller
    found-by: kafka_controller_kafkacontroller_activecontrollercount
jobs: ${kafka_job}
voters: kafka_brokers
for: 1m               # ours: longer than a restart of a broker or an election takes
roles:
  host: { description: the machines of the brokers, optional: true, played-by: linux-host }
  coordinator:
    description: ZooKeeper, or the KRaft controllers
    optional: true
    played-by: [kafka-kraft, zookeeper, zookeeper-exporter]
depends-on:
  host: warn
  coordinator: hard       # without it, no partition leader can be elected
init:
  kind: store
  clusters-by: [namespace, strimzi_io_cluster]
  roles-by: [strimzi_io_broker_role, strimzi_io_controller_role, container]
  membership: >-          # each cluster has one active controller
    kafka_controller_kafkacontroller_activecontrollercount
    or 0 * last_over_time(kafka_server_replicamanager_underreplicatedpartitions[1d])
needs:
  exporter: jmx_exporter with Strimzi's rules
  versions: Kafka 2.4 to 4.3
  transient: []
checks:
  up:
    fault: does not answer scrapes
    combine: &enough { healthy: all, warning: quorum(kafka_brokers - 1) }   # one of two may be enough: the partitions tell
  controller:
    title: Number of active controllers
    fault: does not have exactly one active controller
    unit: controllers
    runbook: >-
      First: `nc -vz CONTROLLER 9093` for each controller, or `echo srvr | nc SERVER 2181` for each ZooKeeper. Without an
      active controller, no leader is elected and no topic changed; two controllers fight over the metadata.
    query: kafka_controller_kafkacontroller_activecontrollercount{job="${kafka_active_job}"}
    by: whole-cluster
    fold: sum             # 1 on the active one, 0 on the others
    healthy: value == 1   # else critical, as Confluent recommends
  offline-partitions:
    title: Offline partitions
    fault: has offline partitions
    unit: partitions
    query: kafka_controller_kafkacontroller_offlinepartitionscount{job="${kafka_active_job}"}
    by: whole-cluster
    fold: max             # with ZooKeeper, only the active controller counts them, and others report 0
    healthy: value == 0   # else critical, as Confluent recommends
  min-in-sync:
    title: Partitions below their minimum of in-sync replicas
    fault: refuses writes with acks=all
    unit: partitions
    runbook: >-
      First: `kafka-topics.sh --bootstrap-server HOST:9092 --describe --under-min-isr-partitions` shows which brokers
      are missing. Producers that require all acknowledgements are refused.
    query: kafka_server_replicamanager_underminisrpartitioncount{job="${kafka_job}"}
    healthy: value == 0
    voters: &left { at-least: quorum(kafka_brokers - 1) }   # a lost one is rated by `brokers`
    combine: worst        # ours: Strimzi only warns, but writes with acks=all fail
  under-replicated:
    title: Under-replicated partitions
    fault: lacks copies of its data
    unit: partitions
    runbook: >-
      First: `kafka-topics.sh --bootstrap-server HOST:9092 --describe --under-replicated-partitions`. Check the
      brokers that are listed under Replicas but not under Isr.
    query: kafka_server_replicamanager_underreplicatedpartitions{job="${kafka_job}"}
    healthy: value == 0
    else: warning         # as Strimzi does
    voters: *left
    combine: worst
  brokers:
    title: Brokers that report their partitions
    fault: has lost brokers
    # Controllers that are not brokers report no replicas, so none can stand in for a broker.
    query: kafka_server_replicamanager_underreplicatedpartitions{job="${kafka_job}"}
    healthy: value >= 0
    combine: *enough
  log-directories:
    title: Offline log directories
    fault: has offline log directories
    unit: directories
    runbook: >-
      First: `df -h` and `dmesg -T | tail -50` on the broker. Free or replace the disk, then restart the broker.
    query: kafka_log_logmanager_offlinelogdirectorycount{job="${kafka_job}"}
    healthy: value == 0
    else: warning         # as Strimzi does
    voters: *left
    combine: worst
# Blind spot: Unclean leader elections, which lose messages, are not rated.
