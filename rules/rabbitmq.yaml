# RabbitMQ 3.8 or newer through its own plugin rabbitmq_prometheus; the alarms need 3.8.17. Plain
# selectors only. Quorum queues need a majority of the nodes. By default, /metrics has no data about
# single queues, so the nodes and their links are rated instead. To see a single queue without consumers, set
# prometheus.return_per_object_metrics = true.
panopticon: 1
component: rabbitmq
adaptable: true
title: RabbitMQ
description: Message broker. Quorum queues and the cluster's metadata need a majority of the nodes.
runbook: >-
  First: `rabbitmq-diagnostics cluster_status` on a node that answers, then start the missing nodes. Without a
  majority, quorum queues neither accept nor deliver messages.
parameters:
  rabbitmq_nodes: { type: number, min: 1, description: number of nodes }
  rabbitmq_memory:
    type: number
    default: 0.9          # the catalogue of awesome-prometheus-alerts
    min: 0
    max: 1
    description: share of its memory limit up to which a node is healthy
  rabbitmq_ready:
    type: number
    default: 1000         # the same catalogue; only you know how many are too many
    min: 0
    description: ready messages on a node up to which it is healthy
  rabbitmq_unacked:
    type: number
    default: 1000         # the same catalogue
    min: 0
    description: delivered but unacknowledged messages of a node up to which it is healthy
  rabbitmq_descriptors:
    type: number
    default: 0.9          # the same catalogue
    min: 0
    max: 1
    description: share of its file descriptors up to which a node is healthy
  rabbitmq_ignored_queues:
    type: list
    default: []
    description: queues and streams in which messages may wait; dead-letter, error, retry and delay queues are known by their names
  rabbitmq_job:
    type: text
    default: rabbitmq
    description: the job label of the nodes in Prometheus
    found-by: rabbitmq_build_info
jobs: ${rabbitmq_job}
voters: rabbitmq_nodes
for: 1m                 # as in the catalogue for alarms and queues; longer than a node takes to restart
roles:
  host: { description: the machines of the nodes, optional: true, played-by: linux-host }
depends-on:
  host: warn
init:
  kind: store
  membership: >-
    label_replace(last_over_time(rabbitmq_identity_info{rabbitmq_cluster!=""}[1d]), "member_of", "$1", "rabbitmq_cluster", "(.+)")
needs:
  exporter: rabbitmq_prometheus
  versions: 3.8.17 to 4.3
  transient: [rabbitmq_queue_consumers]
suppress:
  PAN-053: how many links there are and which state they have are two questions
changes:
  version: label_replace(rabbitmq_build_info{job="${rabbitmq_job}"}, "version", "$1", "rabbitmq_version", "(.+)")
# With rabbitmq_build_info, a node without links or queues is healthy and not silent.
checks:
  up:
    fault: does not answer scrapes
  links:
    title: Links to other nodes
    fault: has nodes that lost each other
    unit: links
    runbook: >-
      First: `rabbitmq-diagnostics cluster_status` on both sides, then check port 25672 between them. Nodes that do
      not reach each other split the cluster.
    queries:
      itself: rabbitmq_build_info{job="${rabbitmq_job}"}       # a single node has no links
      links: erlang_vm_dist_node_state{job="${rabbitmq_job}",peer!~"rabbitmqcli.*"}   # one series per other node
    fold: count
    absent: 0
    counts-nodes: links
    value: links
    healthy: links >= rabbitmq_nodes - 1
    warning: links >= quorum(rabbitmq_nodes) - 1
  link-states:
    title: Link states
    fault: has nodes that cannot talk to each other
    runbook: >-
      First: `rabbitmq-diagnostics cluster_status` on both ends of the link, then read their logs. A link that stays
      pending cannot be used.
    queries:
      itself: rabbitmq_build_info{job="${rabbitmq_job}"}
      state: erlang_vm_dist_node_state{job="${rabbitmq_job}",peer!~"rabbitmqcli.*"}
    fold: min
    absent: 3             # no link at all: the check links rates that
    value: state
    healthy: state == 3   # 1 pending, 2 up but still pending, 3 up
  memory-alarm:
    title: Memory alarm
    fault: blocks publishers to save memory
    runbook: >-
      First: `rabbitmqctl list_queues -p VHOST name messages message_bytes` shows which queue grew. Consume or purge it,
      then raise the limit. An alarm on one node blocks publishers on all nodes.
    query: rabbitmq_alarms_memory_used_watermark{job="${rabbitmq_job}"}
    healthy: value == 0
    combine: worst
    recover-for: 1m       # ours: the alarm ends while publishers are blocked, and returns with them
  disk-alarm:
    title: Disk space alarm
    fault: blocks publishers to save disk space
    runbook: >-
      First: `rabbitmq-diagnostics status` shows the free space, its limit and the data directory. Free space there.
      An alarm on one node blocks publishers on all nodes.
    query: rabbitmq_alarms_free_disk_space_watermark{job="${rabbitmq_job}"}
    healthy: value == 0
    combine: worst
  memory:
    title: Memory usage
    fault: runs out of memory
    unit: ratio
    runbook: >-
      First: `rabbitmqctl list_queues -p VHOST name messages message_bytes` shows which queue grew. At the limit,
      publishers on all nodes are blocked.
    queries:
      used: rabbitmq_process_resident_memory_bytes{job="${rabbitmq_job}"}
      limit: rabbitmq_resident_memory_limit_bytes{job="${rabbitmq_job}"}
    join-on: [instance]
    value: used / limit
    valid: value >= 0
    healthy: value <= rabbitmq_memory
    else: warning
    combine: worst
    for: 2m               # as in the catalogue
  ready:
    title: Ready messages
    fault: has a backlog of messages
    unit: messages
    runbook: >-
      First: `rabbitmqctl list_queues -p VHOST name messages_ready consumers`. Consumers are too slow, or gone.
    queries:
      itself: rabbitmq_build_info{job="${rabbitmq_job}"}
      # One series per node, or per queue if enabled; then a node without queues has none.
      ready: rabbitmq_queue_messages_ready{job="${rabbitmq_job}"}
    fold: sum
    absent: 0
    value: ready
    healthy: ready <= rabbitmq_ready
    else: warning
    combine: worst
  unconsumed:
    title: Messages in a queue without consumers
    fault: has messages that nobody consumes
    unit: messages
    runbook: >-
      First: `rabbitmqctl list_queues -p VHOST name messages_ready consumers`, then start the consumers. Delete an
      abandoned queue. If messages are meant to wait, add the queue to `rabbitmq_ignored_queues`.
    queries:
      consumers:          # of each queue, or else 1. The nodes vote, because a queue moves when its node goes down.
        - rabbitmq_queue_consumers{job="${rabbitmq_job}",queue!="",queue!~"${rabbitmq_ignored_queues}",queue!~"(?i)(.*[^a-z])?(dlq|dlx|dead|dead.?letters?|errors?|retry|delay(ed)?)([^a-z].*)?"}
        - rabbitmq_build_info{job="${rabbitmq_job}"}
      ready: rabbitmq_queue_messages_ready{job="${rabbitmq_job}",queue!=""}
    join-on: [instance, vhost, queue]
    absent: 0
    value: ready
    healthy: consumers > 0 || ready <= 0
    else: warning
    combine: worst
    for: 2m               # ours: the time that jvm-service.yaml allows for a restart
  consumers:
    title: Messages in a cluster without consumers
    fault: has messages but no consumer at all
    unit: messages
    runbook: >-
      First: `rabbitmqctl list_queues -p VHOST name messages_ready consumers`, then start the consumers. If clients
      only poll or run now and then, switch this check off.
    queries:              # the totals of each node, which is all that /metrics has by default
      itself: rabbitmq_build_info{job="${rabbitmq_job}"}
      consumers: rabbitmq_queue_consumers{job="${rabbitmq_job}",queue=""}
      ready: rabbitmq_queue_messages_ready{job="${rabbitmq_job}",queue=""}
    by: whole-cluster
    fold: sum
    silent: unknown       # up reports why
    absent: -1            # not reported
    value: max(ready, 0)
    healthy: consumers != 0 || ready <= 0
    else: warning
    for: 2m               # as `unconsumed`
  unacked:
    title: Unacknowledged messages
    fault: has many unacknowledged messages
    unit: messages
    runbook: >-
      First: `rabbitmqctl list_channels name messages_unacknowledged prefetch_count`. Consumers take messages and do
      not finish them; the messages are delivered again when a consumer is lost.
    queries:
      itself: rabbitmq_build_info{job="${rabbitmq_job}"}
      unacked: rabbitmq_queue_messages_unacked{job="${rabbitmq_job}"}
    fold: sum
    absent: 0
    value: unacked
    healthy: unacked <= rabbitmq_unacked
    else: warning
    combine: worst
  descriptors:
    title: File descriptor usage
    fault: runs out of file descriptors
    unit: descriptors
    runbook: >-
      First: `ss -Htn state established '( sport = :5672 )'` on the node shows who is connected; then raise the limit of
      the service. A node without free file descriptors accepts no connections, not even that of `rabbitmqctl`.
    queries:
      itself: rabbitmq_build_info{job="${rabbitmq_job}"}       # versions without these metrics are not rated
      alarm: rabbitmq_alarms_file_descriptor_limit{job="${rabbitmq_job}"}
      used: rabbitmq_process_open_fds{job="${rabbitmq_job}"}
      most: rabbitmq_process_max_fds{job="${rabbitmq_job}"}
    join-on: [instance]
    absent: 0
    value: used
    healthy: alarm == 0 && (used <= rabbitmq_descriptors * most || most == 0)
    warning: alarm == 0 && used < most   # ours: then it refuses connections
    else: critical
    combine: worst
    for: 2m               # as in the catalogue
# Blind spot: Single queues are only seen with `prometheus.return_per_object_metrics`.
# Blind spot: Missing consumers are only a warning.
