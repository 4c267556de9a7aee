# MySQL or MariaDB with Galera through mysqld_exporter, one next to each node (collectors global_status and
# global_variables). Plain selectors only.
# Limits: Stalled writes are only a warning here, and critical with galera-trends.yaml, which measures the pause. A
# minority that is left after clean stops is critical although it works, because it looks like one side of a split.
# Nodes that refuse queries by `wsrep_reject_queries` are healthy: they stay ready, and the exporter omits the setting.
panopticon: 1
component: galera
adaptable: true
title: Galera cluster
description: MySQL or MariaDB nodes that all take writes. Only the part with a majority keeps working.
runbook: >-
  First: `mysql -e "SHOW STATUS LIKE 'wsrep%'"` on each node. Bootstrap only if no node is in a primary component, and
  then the node with the highest seqno. A node outside the primary component refuses queries.
parameters:
  galera_nodes: { type: number, min: 1, description: number of nodes }
  galera_queue:
    type: number
    default: 16           # Galera's own gcs.fc_limit, which it scales: one of three nodes pauses all above 28
    min: 0
    description: received write sets that may wait on a node
  galera_paused:
    type: number
    default: 0.1          # ours
    min: 0
    max: 1
    description: share of the time since its start for which flow control may have paused a node
  galera_connections:
    type: number
    default: 0.8          # the catalogue of awesome-prometheus-alerts
    min: 0
    max: 1
    description: share of its connections up to which a node is healthy
  galera_job:
    type: text
    default: galera
    found-by: mysql_global_status_wsrep_local_state
    description: the job label of the exporters
voters: galera_nodes
for: 1m                   # ours: a node that restarts, or joins again, is no trouble yet
roles:
  host: { description: the machines of the nodes, optional: true, played-by: linux-host }
depends-on:
  host: warn
init:
  kind: store
  clients: hikaricp_connections_max or jdbc_connections_max or r2dbc_pool_max_allocated_connections
  membership: >-
    label_replace(last_over_time(mysql_galera_status_info{wsrep_cluster_state_uuid!=""}[1d]), "member_of", "$1", "wsrep_cluster_state_uuid", "(.+)")
    and on (job, instance) max_over_time(mysql_global_status_wsrep_cluster_size[1d]) > 1
    or max_over_time(mysql_global_status_wsrep_cluster_size[1d]) > 0
needs:
  exporter: mysqld_exporter with the collectors global_status and global_variables
  versions: 0.13 to 0.20, with Galera 3 and 4
  metrics: [mysql_global_variables_read_only]
  transient: []
jobs: ${galera_job}
checks:
  up:
    fault: does not answer scrapes
    # Of two nodes with an arbitrator, one is enough; the check primary tells whether it may work.
    exporter: scrape
    combine: &half { healthy: all, warning: ceil(galera_nodes / 2) }
  reachable:
    title: Exporter connection
    fault: is down or refuses connections
    runbook: >-
      First: `mysqladmin ping` on the node, then read its error log. An exporter is also refused if no connection
      is free.
    exporter: connection
    query: mysql_up{job="${galera_job}"}
    healthy: value == 1
    combine: *half
  primary:
    title: Nodes in the primary component
    fault: has nodes outside the primary component
    query: mysql_global_status_wsrep_cluster_status{job="${galera_job}"}
    healthy: value == 1   # 1 is Primary
    combine: *half
  ready:
    title: Nodes ready for queries
    fault: refuses queries
    query: mysql_global_status_wsrep_ready{job="${galera_job}"}
    healthy: value == 1
    combine: *half
  writable:
    title: Writes on any node
    fault: has only read-only nodes
    runbook: >-
      First: `mysql -e "SELECT @@read_only"` on each node. Find out who set it, then run `SET GLOBAL read_only = OFF`
      on the nodes that should take writes. Disable this check for a cluster that only replicates another one.
    queries:
      ready: mysql_global_status_wsrep_ready{job="${galera_job}"}
      read_only: mysql_global_variables_read_only{job="${galera_job}"}
      scraped: up{job="${galera_job}"}
      connected: mysql_up{job="${galera_job}"}
    by: whole-cluster
    fold: min
    absent: 0
    value: read_only
    healthy: read_only == 0
    undercount: scraped == 0 || connected == 0
    silent: unknown       # reachable reports why
  state:
    title: Synced nodes
    fault: has nodes that are not synced
    runbook: >-
      First: `mysql -e "SHOW STATUS LIKE 'wsrep_local_state_comment'"` on the node, then read its error log. A donor
      and a joiner are synced once the data is copied. A backup that holds a global read lock also desyncs its node.
    queries:
      state: mysql_global_status_wsrep_local_state{job="${galera_job}"}
      desynced: mysql_global_variables_wsrep_desync{job="${galera_job}"}   # 1 only where it was set, as for a backup
    join-on: [instance]
    absent: 0
    value: state
    healthy: state == 4 || state == 2 && desynced == 1
    warning: oneOf(state, 2, 3)   # 1 joining, 2 donor or desynced, 3 joined, 4 synced, 5 inconsistent
    combine: *half
  members:
    title: Cluster size seen by each node
    fault: has lost nodes
    unit: nodes
    query: mysql_global_status_wsrep_cluster_size{job="${galera_job}"}
    counts-nodes: value
    witness: true
    healthy: value >= galera_nodes
    warning: 2 * value >= galera_nodes
    expect: value <= galera_nodes + 1     # an arbitrator counts, too
    combine: *half
  one-component:
    title: Primary component split
    fault: is split
    runbook: >-
      First: `mysql -e "SHOW STATUS LIKE 'wsrep_incoming_addresses'"` on each node shows its part. Stop the clients of
      the smaller part, then its nodes. Both parts take writes, and the data of one will be lost.
    queries:
      sizes: mysql_global_status_wsrep_cluster_size{job="${galera_job}"}
      primaries: mysql_global_status_wsrep_cluster_status{job="${galera_job}"}
    by: whole-cluster
    fold: sum
    value: primaries
    # In a single component, each of its p nodes sees p or more, together p * p; in two components, each
    # sees only its own. Ours. This can miss a split if some nodes are silent or not primary: see no-minority.
    healthy: sizes >= primaries * primaries
  no-minority:
    title: Size of the primary component
    fault: takes writes in a minority of the nodes
    unit: nodes
    suppress: { PAN-053: "one node of the smaller part is enough to show this, even if all others are silent" }
    runbook: >-
      First: `mysql -e "SHOW STATUS LIKE 'wsrep_incoming_addresses'"` lists the nodes that this one sees. If others
      run apart from them, stop the clients of the smaller part. A minority takes writes: either there is a larger
      part as well, or most nodes have left. During a bootstrap, this is expected until a majority has joined.
    queries:
      seen: mysql_global_status_wsrep_cluster_size{job="${galera_job}"}
      in_primary: mysql_global_status_wsrep_cluster_status{job="${galera_job}"}
    by: whole-cluster
    join-on: [instance]
    value: seen
    healthy: 2 * seen >= galera_nodes || in_primary == 0   # ours
  flow-control:
    title: Flow control
    fault: throttles writes
    unit: ratio
    runbook: >-
      First: `mysql -e "SHOW FULL PROCESSLIST"` on the node with the longest queue, then look at its disk.
      One slow node throttles writes on every node.
    queries:
      queue: mysql_global_status_wsrep_local_recv_queue{job="${galera_job}"}
      paused: mysql_global_status_wsrep_flow_control_paused{job="${galera_job}"}
      state: mysql_global_status_wsrep_local_state{job="${galera_job}"}
    join-on: [instance]
    value: paused         # shown; the queue decides
    healthy: queue <= galera_queue || state != 4   # while it copies data, a node lets the others go on
    else: warning
    expect: paused <= galera_paused     # an average since the start of the node: it does not tell about now
    combine: { healthy: all, warning: any }
    silent: unknown
    for: 2m               # ours: a short queue after a large transaction is normal
    recover-for: 1m       # ours: the queue empties during each pause
  connections:
    title: Connection usage
    fault: runs out of connections
    unit: ratio
    runbook: >-
      First: `ss -Htn state established '( sport = :3306 )'` on the node shows who is connected, and `SHOW FULL
      PROCESSLIST` what they do. At the limit, the node refuses clients, and often its exporter as well. One more
      connection is kept for an administrator.
    queries:
      used: mysql_global_status_threads_connected{job="${galera_job}"}
      most: mysql_global_variables_max_connections{job="${galera_job}"}
    join-on: [instance]
    value: used / most
    valid: value >= 0
    healthy: value <= galera_connections
    warning: value < 1    # at the limit, clients are refused
    else: critical
    combine: *half
    for: 2m               # as in the catalogue
