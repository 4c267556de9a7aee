# RabbitMQ through the older rabbitmq_exporter of kbudde, which queries the management API. One exporter
# reports all nodes; with several, the worst value counts. Plain selectors only. RabbitMQ 3.8 or newer
# exposes more itself: see rabbitmq.yaml.
panopticon: 1
component: rabbitmq-exporter
adaptable: true
title: RabbitMQ
description: Message broker. Quorum queues and the cluster's metadata need a majority of the nodes.
runbook: >-
  First: `rabbitmq-diagnostics cluster_status` on a node that answers, then start the missing nodes. Without a
  majority, quorum queues neither accept nor deliver messages.
parameters:
  rabbitmq_nodes:
    type: number
    min: 1
    description: number of nodes
    found-by: count(count by (node) (rabbitmq_running{job="${rabbitmq_exporter_job}"}))
  rabbitmq_memory:
    type: number
    default: 0.9          # the catalogue of awesome-prometheus-alerts
    min: 0
    max: 1
    description: share of its memory limit up to which a node is healthy
  rabbitmq_descriptors:
    type: number
    default: 0.9          # the catalogue, of RabbitMQ's own metrics
    min: 0
    max: 1
    description: share of its file descriptors up to which a node is healthy
  rabbitmq_waiting:
    type: number
    default: 1000         # the catalogue, for a single queue; only you know how many are too many
    min: 0
    description: ready messages in all queues together up to which the cluster is healthy
  rabbitmq_ignored_queues:
    type: list
    default: []
    description: queues and streams in which messages may wait; dead-letter, error, retry and delay queues are known by their names
  rabbitmq_exporter_job:
    type: text
    default: rabbitmq-exporter
    description: the job label of the exporters
    found-by: rabbitmq_up
voters: rabbitmq_nodes
by: node                  # as the management API names it
for: 1m                   # as in rabbitmq.yaml; longer than a node takes to restart
roles:
  host: { description: the machines of the nodes, optional: true, played-by: linux-host }
depends-on:
  host: warn
init:
  kind: store
  id: rabbitmq
  membership: >-
    label_replace(last_over_time(rabbitmq_running{node!=""}[1d]), "member_of", "$1", "node", "(.+)")
needs:
  exporter: rabbitmq_exporter (kbudde)
  versions: 1.0.0, with RabbitMQ 3 only
  transient: [rabbitmq_queue_consumers]
checks:
  up:
    title: Scrapes
    fault: has no exporter that answers
    exporter: scrape
    query: up{job="${rabbitmq_exporter_job}"}
    by: whole-cluster
    fold: max             # one is enough
    healthy: value == 1
  reachable:
    title: Exporter connection
    fault: does not answer its exporter
    exporter: connection
    query: rabbitmq_up{job="${rabbitmq_exporter_job}"}
    by: whole-cluster
    fold: max
    healthy: value == 1
  running:
    title: Running nodes
    fault: has nodes that do not run
    query: rabbitmq_running{job="${rabbitmq_exporter_job}"}
    fold: max             # an isolated node sees the others down: the check seen rates that
    healthy: value == 1
  seen:
    title: Running nodes seen by each exporter
    fault: does not see all of its nodes
    unit: nodes
    runbook: >-
      First: `rabbitmq-diagnostics cluster_status` on each node, then check the network. Then restart the part that
      you want to give up. If two exporters see different nodes, the cluster is split, and lists of partitions stay
      empty while it is.
    query: rabbitmq_running{job="${rabbitmq_exporter_job}"}
    by: [instance]
    voters: any           # one exporter is enough; each that answers counts
    fold: sum
    silent: unknown       # running and reachable report why
    healthy: value >= rabbitmq_nodes
    warning: value >= quorum(rabbitmq_nodes)   # of two parts, at most one has a majority
    combine: { healthy: all, warning: any }    # nodes that are cut off do not stop the majority
  partitions:
    title: Network partitions
    fault: is split
    unit: partitions
    runbook: >-
      First: `rabbitmq-diagnostics cluster_status`, then check the network. Then restart the part that you want to
      give up. The parts keep working separately, and what one of them accepted is lost when they join again.
    query: rabbitmq_partitions{job="${rabbitmq_exporter_job}"}
    fold: max
    healthy: value == 0
    combine: worst
  memory-alarm:
    title: Memory alarm
    fault: blocks publishers to save memory
    runbook: >-
      First: `rabbitmqctl list_queues -p VHOST name messages message_bytes` shows which queue grew. Consume or purge it,
      then raise the limit. An alarm on one node blocks publishers on all nodes.
    query: rabbitmq_node_mem_alarm{job="${rabbitmq_exporter_job}"}
    healthy: value == 0
    combine: worst
    recover-for: 1m       # ours: the alarm ends while publishers are blocked, and returns with them
  disk-alarm:
    title: Disk space alarm
    fault: blocks publishers to save disk space
    runbook: >-
      First: `rabbitmq-diagnostics status` shows the free space, its limit and the data directory. Free space there.
      An alarm on one node blocks publishers on all nodes.
    query: rabbitmq_node_disk_free_alarm{job="${rabbitmq_exporter_job}"}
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
      used: rabbitmq_node_mem_used{job="${rabbitmq_exporter_job}"}
      limit: rabbitmq_node_mem_limit{job="${rabbitmq_exporter_job}"}
    join-on: [instance, node]
    value: used / limit
    valid: value >= 0
    healthy: value <= rabbitmq_memory
    else: warning
    combine: worst
    for: 2m               # as in the catalogue
  descriptors:
    title: File descriptor usage
    fault: runs out of file descriptors
    unit: ratio
    runbook: >-
      First: `ss -Htn state established '( sport = :5672 )'` on the node shows who is connected; then raise the limit of
      the service. A node without free file descriptors accepts no connections, not even that of `rabbitmqctl`.
    queries:
      used: rabbitmq_fd_used{job="${rabbitmq_exporter_job}"}
      most: rabbitmq_fd_available{job="${rabbitmq_exporter_job}"}   # the limit, including those in use
    join-on: [instance, node]
    value: used / most
    valid: value >= 0
    healthy: value <= rabbitmq_descriptors
    warning: value < 1    # ours: then it refuses connections
    else: critical
    combine: worst
    for: 2m
  ready:
    title: Ready messages in all queues
    fault: has a backlog of messages
    unit: messages
    runbook: "First: `rabbitmqctl list_queues -p VHOST name messages_ready consumers`. Consumers are too slow, or gone."
    queries:
      connected: rabbitmq_up{job="${rabbitmq_exporter_job}"}
      ready: rabbitmq_queue_messages_ready_global{job="${rabbitmq_exporter_job}"}   # no series before the first queue
    by: whole-cluster
    fold: max
    absent: 0
    value: ready
    valid: connected == 1
    silent: unknown       # reachable reports why
    healthy: ready <= rabbitmq_waiting
    else: warning
    for: 2m
  unconsumed:
    title: Messages in a queue without consumers
    fault: has messages that nobody consumes
    unit: messages
    runbook: >-
      First: `rabbitmqctl list_queues -p VHOST name messages_ready consumers`, then start the consumers. Delete an
      abandoned queue. If messages are meant to wait, add the queue to `rabbitmq_ignored_queues`.
    queries:
      consumers: rabbitmq_queue_consumers{job="${rabbitmq_exporter_job}",queue!~"${rabbitmq_ignored_queues}",queue!~"(?i)(.*[^a-z])?(dlq|dlx|dead|dead.?letters?|errors?|retry|delay(ed)?)([^a-z].*)?"}
      ready: rabbitmq_queue_messages_ready{job="${rabbitmq_exporter_job}"}
    by: [vhost, queue]
    voters: 0             # there may be no queue
    fold: max
    absent: 0
    value: ready
    healthy: consumers > 0 || ready <= 0
    else: warning
    combine: worst
    for: 2m               # ours: the time that jvm-service.yaml allows for a restart
