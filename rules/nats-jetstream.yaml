# JetStream, the storage of NATS, through prometheus-nats-exporter with the flags -varz and -jsz=all, one next to
# each server. Its metrics begin with jetstream_ and gnatsd_, or with nats_ after -prefix=nats; both work. Plain
# selectors only. A stream with a single replica has no metrics while its server is away: the check `answers` in
# nats.yaml notices that server.
panopticon: 1
component: nats-jetstream
adaptable: true
title: JetStream
description: "Storage of NATS for messages. Each stream, and the cluster itself, needs a majority of its replicas."
runbook: >-
  First: `nats server report jetstream` with the system account shows servers, leaders and streams. Then start the
  missing servers.
parameters:
  nats_jetstream_servers: { type: number, min: 1, description: number of servers with JetStream }
  nats_jetstream_storage:
    type: number
    default: 0.8          # ours: leaves time to delete messages or to add space
    min: 0
    max: 1
    description: share of its file or memory store up to which a server is healthy
  nats_jetstream_pending:
    type: number
    default: 10000        # ours, as in kafka-exporter.yaml; only you know how many are too many
    min: 0
    description: messages that may wait for a consumer
  nats_ignored_consumers:
    type: list
    default: []
    description: consumers of JetStream that may leave messages waiting, such as nightly jobs
  nats_jetstream_job:
    type: text
    default: nats
    description: the job label of the exporters
    found-by: jetstream_server_total_streams or nats_server_total_streams
roles:
  nats: { description: the servers of NATS, optional: true, played-by: nats }
depends-on:
  nats: hard
init:
  kind: store
  membership: >-
    label_replace(last_over_time(jetstream_server_jetstream_disabled{meta_leader!=""}[1d]), "member_of", "$1", "meta_leader", "(.+)")
    or label_replace(last_over_time(nats_server_jetstream_disabled{meta_leader!=""}[1d]), "member_of", "$1", "meta_leader", "(.+)")
needs:
  exporter: prometheus-nats-exporter, with -varz and -jsz=all
  versions: 0.13 to 0.20
  transient:
    - jetstream_stream_total_messages
    - jetstream_consumer_num_pending
    - jetstream_consumer_num_waiting
    - nats_stream_total_messages
    - nats_consumer_num_pending
    - nats_consumer_num_waiting
jobs: ${nats_jetstream_job}
voters: nats_jetstream_servers
for: 1m                   # ours: longer than a restart or an election takes
checks:
  up:
    fault: does not answer scrapes
    exporter: scrape
  enabled:
    title: JetStream on each server
    fault: is off
    runbook: >-
      First: `curl -s http://localhost:8222/healthz` on the server, then search its log for "JetStream". It turns
      itself off when its disk is full or broken, and stays off until the server restarts.
    query: &alive
      - jetstream_server_jetstream_disabled{job="${nats_jetstream_job}"}
      - nats_server_jetstream_disabled{job="${nats_jetstream_job}"}
    healthy: value == 0
  leader:
    title: Leader of the cluster
    fault: has no leader
    runbook: >-
      First: `nats server report jetstream` with the system account. Without a leader, no stream or consumer can be
      made or changed.
    queries:
      itself:
        - jetstream_server_jetstream_disabled{job="${nats_jetstream_job}"}
        - nats_server_jetstream_disabled{job="${nats_jetstream_job}"}
      lost:               # a single server names no leader, but counts as one
        - jetstream_server_jetstream_disabled{job="${nats_jetstream_job}",meta_leader="",is_meta_leader="false"}
        - nats_server_jetstream_disabled{job="${nats_jetstream_job}",meta_leader="",is_meta_leader="false"}
    fold: count
    absent: 0
    value: lost
    healthy: lost == 0
  streams:
    title: Streams without a leader
    fault: has stream replicas without a leader
    runbook: >-
      First: `nats stream report` shows the replicas of each stream. Start the servers that hold them. Without a
      majority of its replicas, a stream takes and delivers nothing.
    queries:
      replicas:
        - jetstream_stream_total_messages{job="${nats_jetstream_job}"}
        - nats_stream_total_messages{job="${nats_jetstream_job}"}
      lost:
        - jetstream_stream_total_messages{job="${nats_jetstream_job}",stream_leader="",is_stream_leader="false"}
        - nats_stream_total_messages{job="${nats_jetstream_job}",stream_leader="",is_stream_leader="false"}
      following:
        - jetstream_stream_total_messages{job="${nats_jetstream_job}",is_stream_leader="false"}
        - nats_stream_total_messages{job="${nats_jetstream_job}",is_stream_leader="false"}
    by: [account, stream_name]
    voters: 0             # there may be no stream
    fold: count
    absent: 0
    value: lost
    # A follower that is left alone may go on naming its dead leader.
    healthy: lost == 0 && (replicas > 1 || following == 0)
    warning: lost > 0 && lost < replicas      # one replica is cut off, another one has a leader
    combine: worst
  storage:
    title: Storage usage
    fault: runs out of storage
    unit: ratio
    runbook: >-
      First: `nats stream report` shows which stream is large. Purge it or limit its age, then raise max_file_store.
    queries:
      alive: *alive       # the exporter of a dead server repeats its last numbers of -varz
      used:
        - gnatsd_varz_jetstream_stats_storage{job="${nats_jetstream_job}"}
        - nats_varz_jetstream_stats_storage{job="${nats_jetstream_job}"}
      most:
        - gnatsd_varz_jetstream_config_max_storage{job="${nats_jetstream_job}"}
        - nats_varz_jetstream_config_max_storage{job="${nats_jetstream_job}"}
    join-on: instance     # -jsz has a label `cluster` of its own
    absent: -1            # without -varz, nothing is known
    value: used / max(most, 1)   # a limit of 0 turns this kind of store off
    valid: used >= 0 && most >= 0
    healthy: value <= nats_jetstream_storage
    warning: value < 1    # then streams refuse messages
    combine: worst
  memory:
    title: Memory store usage
    fault: runs out of memory for streams
    unit: ratio
    runbook: >-
      First: `nats stream report` shows which stream is large. Purge it or limit its age, then raise max_memory_store.
    queries:
      alive: *alive
      used:
        - gnatsd_varz_jetstream_stats_memory{job="${nats_jetstream_job}"}
        - nats_varz_jetstream_stats_memory{job="${nats_jetstream_job}"}
      most:
        - gnatsd_varz_jetstream_config_max_memory{job="${nats_jetstream_job}"}
        - nats_varz_jetstream_config_max_memory{job="${nats_jetstream_job}"}
    join-on: instance
    absent: -1
    value: used / max(most, 1)
    valid: used >= 0 && most >= 0
    healthy: value <= nats_jetstream_storage
    warning: value < 1    # then streams refuse messages
    combine: worst
  pending:
    title: Messages that wait for a consumer
    fault: has consumers that lag behind
    unit: messages
    runbook: "First: `nats consumer report STREAM` shows which consumer lags. It is too slow, or gone."
    query:                # only the leader of a consumer counts them
      - jetstream_consumer_num_pending{job="${nats_jetstream_job}",is_consumer_leader="true"}
      - nats_consumer_num_pending{job="${nats_jetstream_job}",is_consumer_leader="true"}
    by: [account, stream_name, consumer_name]
    voters: 0             # there may be no consumer
    healthy: value <= nats_jetstream_pending
    else: warning
    combine: worst
    for: 5m               # ours
  unconsumed:
    title: Messages for a consumer without clients
    fault: has messages that nobody consumes
    unit: messages
    runbook: >-
      First: `nats consumer info STREAM CONSUMER`, then start its clients. Remove an abandoned consumer with
      `nats consumer rm`.
    queries:
      pulls:              # requests of clients that wait for messages
        - jetstream_consumer_num_waiting{job="${nats_jetstream_job}",is_consumer_leader="true",consumer_name!~"${nats_ignored_consumers}"}
        - nats_consumer_num_waiting{job="${nats_jetstream_job}",is_consumer_leader="true",consumer_name!~"${nats_ignored_consumers}"}
      unacked:
        - jetstream_consumer_num_ack_pending{job="${nats_jetstream_job}",is_consumer_leader="true"}
        - nats_consumer_num_ack_pending{job="${nats_jetstream_job}",is_consumer_leader="true"}
      pending:
        - jetstream_consumer_num_pending{job="${nats_jetstream_job}",is_consumer_leader="true"}
        - nats_consumer_num_pending{job="${nats_jetstream_job}",is_consumer_leader="true"}
    by: [account, stream_name, consumer_name]
    voters: 0             # there may be no consumer
    fold: max
    absent: 0
    value: pending
    healthy: pulls > 0 || unacked > 0 || pending <= 0   # the trends rate clients that hang
    else: warning
    combine: worst
    for: 2m               # ours: the time that jvm-service.yaml allows for a restart
