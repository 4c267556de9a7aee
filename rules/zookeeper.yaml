# A ZooKeeper 3.6 or newer ensemble through its own metrics provider (PrometheusMetricsProvider, port
# 7000). Plain selectors only. A server has these series only while it
# serves clients: while it looks for a leader, they are gone.
# A standalone server has no quorum, and is critical unless you switch off `serving`, `one-leader` and `followers`.
panopticon: 1
component: zookeeper
adaptable: true
title: ZooKeeper
description: Coordination service for other clusters. The ensemble needs a majority of its servers.
runbook: >-
  First: `echo srvr | nc HOST 2181` for each server. Start those that do not answer, one by one, and wait for
  `Mode:`. Without a majority, no session can be opened or kept, and nothing can be written.
parameters:
  zookeeper_servers: { type: number, min: 1, description: "number of voting servers, without observers" }
  zookeeper_job:
    type: text
    default: zookeeper
    description: the job label of the servers in Prometheus
    found-by: quorum_size
  zookeeper_latency:
    type: number
    default: 100          # the vendor's example rules
    min: 0
    description: average latency in milliseconds up to which a server is healthy
  zookeeper_requests:
    type: number
    default: 10           # Strimzi's example rules
    min: 0
    description: waiting requests up to which a server is healthy
  zookeeper_files:
    type: number
    default: 0.9          # ours
    min: 0
    max: 1
    description: share of its file descriptors up to which a server is healthy
jobs: ${zookeeper_job}
voters: zookeeper_servers
for: 1m                   # ours: longer than a restart or an election takes
roles:
  host: { description: the machines of the servers, optional: true, played-by: linux-host }
depends-on:
  host: warn
init:
  kind: platform
  membership: >-
    max_over_time(quorum_size[1d])
needs:
  exporter: ZooKeeper's own PrometheusMetricsProvider
  versions: 3.6 to 3.9
  transient: []
checks:
  up:
    fault: does not answer scrapes
  serving:
    title: Servers in the quorum
    fault: has servers outside the quorum
    runbook: >-
      First: `echo srvr | nc HOST 2181`. If the server does not serve requests, search its log for elections, and
      for peers that it cannot reach (ports 2888 and 3888). It refuses clients.
    query: quorum_size{job="${zookeeper_job}"}
    healthy: value >= 1
    expect: value == zookeeper_servers
  one-leader:
    title: Number of leaders
    fault: does not report exactly one leader
    unit: leaders
    runbook: >-
      First: `echo srvr | nc HOST 2181` for each server, and compare `Mode:` and the server lists in their
      configurations. Without a leader there is no service; two leaders are two ensembles.
    queries:
      serving: quorum_size{job="${zookeeper_job}"}
      leaders: leader_uptime{job="${zookeeper_job}"}   # only on the leader
    by: whole-cluster
    fold: count
    absent: 0
    value: leaders
    healthy: leaders == 1
    # The leader's metrics are missing, but a majority serves, which needs a leader. Ours.
    warning: leaders == 0 && serving >= quorum(zookeeper_servers)
  followers:
    title: Synced followers
    fault: lacks synced followers
    unit: followers
    runbook: >-
      First: `iostat -x 5` on the servers that are missing here, then look for busy networks. A follower that lags
      cannot take over.
    query: synced_followers{job="${zookeeper_job}"}    # only on the leader
    by: whole-cluster
    fold: max
    counts-nodes: value
    healthy: value >= zookeeper_servers - 1            # the leader is no follower
    warning: value >= quorum(zookeeper_servers) - 1
    silent: warning       # no leader: one-leader rates that
  latency:
    title: Average latency since the start
    fault: is slow
    runbook: >-
      First: `iostat -x 5` on the server, because writes wait for its disk. `echo srst | nc HOST 2181` begins a new
      average, if 4lw.commands.whitelist allows it.
    queries:
      latency: avg_latency{job="${zookeeper_job}"}
      waiting: outstanding_requests{job="${zookeeper_job}"}
    join-on: [instance]
    value: latency
    healthy: latency <= zookeeper_latency || waiting == 0   # an old average alone says nothing about now
    else: warning
    combine: worst
  requests:
    title: Waiting requests
    fault: does not keep up with requests
    unit: requests
    query: outstanding_requests{job="${zookeeper_job}"}
    healthy: value <= zookeeper_requests
    else: warning
    combine: worst
    recover-for: 1m       # ours: the queue of an overloaded server is short now and then
  files:
    title: File descriptor usage
    fault: runs out of file descriptors
    unit: ratio
    queries:
      open: open_file_descriptor_count{job="${zookeeper_job}"}
      most: max_file_descriptor_count{job="${zookeeper_job}"}
    join-on: [instance]
    value: open / most
    valid: value >= 0
    healthy: value <= zookeeper_files
    warning: value < 1    # then it refuses connections
    else: critical
    combine: worst
