# ZooKeeper 3.4 or newer through zookeeper-exporter (dabealu) 0.1.5 or newer, which sends the command mntr
# (allow it in 4lw.commands.whitelist). Use one exporter next to each server, or one for all. For
# ZooKeeper's own metrics, use zookeeper.yaml. Plain selectors only. A server outside the quorum answers
# mntr with a sentence. The exporter then reports that the server is up (zk_up) and even leads
# (zk_server_leader), and nothing else. So the checks derive from other counts which servers work and
# which one leads: waiting requests exist on all of them, followers only on the leader. A standalone server has
# no quorum, and is critical unless you switch off `one-leader` and `followers`.
# Servers are told apart by their address in -zk-hosts, so do not use localhost.
panopticon: 1
component: zookeeper-exporter
adaptable: true
title: ZooKeeper
description: Coordination service for other clusters. The ensemble needs a majority of its servers.
runbook: >-
  First: `echo srvr | nc HOST 2181` for each server. Start those that do not answer, one by one, and wait for
  `Mode:`. Without a majority, no session can be opened or kept, and nothing can be written.
parameters:
  zookeeper_servers: { type: number, min: 1, description: "number of voting servers, without observers" }
  zookeeper_exporter_job:
    type: text
    default: zookeeper-exporter
    description: the job label of the exporters
    found-by: zk_up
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
voters: zookeeper_servers
by: zk_host               # the exporter's name for the server
for: 1m                   # ours: longer than a restart or an election takes
roles:
  host: { description: the machines of the servers, optional: true, played-by: linux-host }
depends-on:
  host: warn
init:
  kind: platform
  id: zookeeper
  membership: >-          # a standalone server reports no quorum
    1 + max_over_time(zk_synced_followers[1d])
    or 1 + 0 * last_over_time(zk_uptime[1d]) unless last_over_time(zk_quorum_size[1d])
    or 0 * last_over_time(zk_up[1d])
needs:
  exporter: zookeeper-exporter (dabealu), with mntr in 4lw.commands.whitelist
  versions: 0.1.5 to 0.1.13
  transient: []
checks:
  up:
    title: Scrapes
    fault: has no exporter that answers
    exporter: scrape
    query: up{job="${zookeeper_exporter_job}"}
    by: whole-cluster
    fold: max             # servers whose exporter is down are missing below
    healthy: value == 1
  reachable:
    title: Exporter connection
    fault: does not answer its exporter
    exporter: connection
    query: zk_up{job="${zookeeper_exporter_job}"}
    healthy: value == 1
  serving:
    title: Servers in the quorum
    fault: has servers outside the quorum
    runbook: >-
      First: `echo srvr | nc HOST 2181`. If the server does not serve requests, search its log for elections, and
      for peers that it cannot reach (ports 2888 and 3888). It refuses clients.
    query: zk_outstanding_requests{job="${zookeeper_exporter_job}"}
    healthy: value >= 0   # only servers in the quorum report them, and read-only ones: see one-leader
  one-leader:
    title: Number of leaders
    fault: does not report exactly one leader
    unit: leaders
    runbook: >-
      First: `echo srvr | nc HOST 2181` for each server, and compare `Mode:` and the server lists in their
      configurations. Without a leader there is no service; two leaders are two ensembles.
    queries:
      serving: zk_outstanding_requests{job="${zookeeper_exporter_job}"}
      leaders: zk_synced_followers{job="${zookeeper_exporter_job}"}   # only on the leader
      # Since 3.6 every server reports its uptime, but one in read-only mode reports no quorum.
      running: zk_uptime{job="${zookeeper_exporter_job}"}
      members: zk_quorum_size{job="${zookeeper_exporter_job}"}
    by: whole-cluster
    fold: count
    absent: 0
    value: leaders
    healthy: leaders == 1
    # A silent server may be the leader: `serving` rates whether a majority has one. Ours.
    warning: leaders == 0 && serving < zookeeper_servers && (running == 0 || members >= quorum(zookeeper_servers))
    undercount: leaders == 0 && serving < zookeeper_servers
  followers:
    title: Synced followers
    fault: lacks synced followers
    unit: followers
    runbook: >-
      First: `iostat -x 5` on the servers that are missing here, then look for busy networks. A follower that lags
      cannot take over.
    query: zk_synced_followers{job="${zookeeper_exporter_job}"}    # only on the leader
    by: whole-cluster
    fold: max
    counts-nodes: value
    healthy: value >= zookeeper_servers - 1   # the leader is no follower
    warning: value >= quorum(zookeeper_servers) - 1
    silent: warning       # no leader: one-leader rates that
  latency:
    title: Average latency since the start
    fault: is slow
    runbook: >-
      First: `iostat -x 5` on the server, because writes wait for its disk. `echo srst | nc HOST 2181` begins a new
      average, if 4lw.commands.whitelist allows it.
    queries:
      latency: zk_avg_latency{job="${zookeeper_exporter_job}"}
      waiting: zk_outstanding_requests{job="${zookeeper_exporter_job}"}
    join-on: [instance, zk_host]
    value: latency
    healthy: latency <= zookeeper_latency || waiting == 0   # an old average alone says nothing about now
    else: warning
    combine: worst
  requests:
    title: Waiting requests
    fault: does not keep up with requests
    unit: requests
    query: zk_outstanding_requests{job="${zookeeper_exporter_job}"}
    healthy: value <= zookeeper_requests
    else: warning
    combine: worst
    recover-for: 1m       # ours: the queue of an overloaded server is short now and then
