# The KRaft controllers of Kafka through the JMX exporter with Strimzi's metric names (raft-metrics).
# Plain selectors only. Bind it to the role `coordinator` of kafka.yaml. If the controllers have no job of
# their own, give the job of the brokers: the check voting then rates whether there is a majority.
panopticon: 1
component: kafka-kraft
adaptable: true
title: Kafka controllers
description: Keep Kafka's metadata with Raft. A majority of the controllers must agree.
runbook: >-
  First: `nc -vz HOST 9093` for each controller, then start the missing ones. Once there is a leader,
  `kafka-metadata-quorum.sh --bootstrap-server BROKER:9092 describe --status` shows the quorum. Without a majority,
  topics, leaders and configurations cannot change.
parameters:
  kafka_controllers: { type: number, min: 1, description: number of voting controllers }
  kafka_controller_job:
    type: text
    default: kafka-controller
    description: the job label of the controllers
    found-by: kafka_server_raftmetrics_current_state{current_state=~"leader|follower"}
jobs: ${kafka_controller_job}
voters: kafka_controllers
for: 1m               # ours: longer than a restart or an election takes
roles:
  host: { description: the machines of the controllers, optional: true, played-by: linux-host }
depends-on:
  host: warn
init:
  kind: platform
  clusters-by: [namespace, strimzi_io_cluster]
  roles-by: [strimzi_io_broker_role, strimzi_io_controller_role, container]
  membership: >-          # each cluster has one leader
    count by (job, instance) (kafka_server_raftmetrics_current_state{current_state="leader"})
    or 0 * last_over_time(kafka_server_raftmetrics_current_leader[1d])
needs:
  exporter: jmx_exporter with Strimzi's rules
  versions: Kafka 3.3 to 4.3
  transient: []
checks:
  up:
    fault: do not answer scrapes
  knows-leader:
    title: Raft leader
    fault: have no leader
    query: kafka_server_raftmetrics_current_leader{job="${kafka_controller_job}"}
    healthy: value >= 0   # the id of a node, or -1 for none
  voting:
    title: Voting controllers
    fault: do not all vote
    # A broker that is not a controller is an observer and must not stand in for a controller.
    query: kafka_server_raftmetrics_current_state{job="${kafka_controller_job}",current_state=~"leader|follower"}
    healthy: value == 1
  one-leader:
    title: Number of leaders
    fault: do not report exactly one leader
    unit: leaders
    runbook: >-
      First: `grep -i 'transition to' logs/controller.log logs/server.log | tail` on each controller shows its role. If
      one leads, its metrics are missing here: check its exporter. Without a leader, nothing can change; with two, the
      quorum is split.
    # With the number of known leaders, a missing leader counts as 0.
    queries:
      any_leader: kafka_server_raftmetrics_current_leader{job="${kafka_controller_job}"}
      leaders: kafka_server_raftmetrics_current_state{job="${kafka_controller_job}",current_state="leader"}
      followers: kafka_server_raftmetrics_current_state{job="${kafka_controller_job}",current_state="follower"}
      others:             # candidates, and nodes that vote or look for a leader
        kafka_server_raftmetrics_current_state{job="${kafka_controller_job}",current_state!~"leader|follower|observer"}
    by: whole-cluster
    fold: count
    absent: 0
    value: leaders
    healthy: leaders == 1
    # The leader's metrics are missing, but a majority fetches from it: a follower that cannot fetch for 2 s
    # (controller.quorum.fetch.timeout.ms) becomes a candidate. Ours.
    warning: >-
      leaders == 0 && others == 0
      && followers < kafka_controllers && followers >= quorum(kafka_controllers)
