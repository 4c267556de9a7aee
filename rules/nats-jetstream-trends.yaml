# Progress of JetStream's consumers, through prometheus-nats-exporter with the flag -jsz=all. Use it with
# nats-jetstream.yaml.
panopticon: 1
component: nats-jetstream-trends
adaptable: true
title: JetStream (trends)
description: Consumers that make no progress although messages wait.
runbook: >-
  First: `nats consumer info STREAM CONSUMER`, then read the log of its clients. They hang, or fail on the same
  messages again and again.
parameters:
  nats_ignored_consumers:
    type: list
    default: []
    description: consumers of JetStream that may leave messages waiting, such as nightly jobs
  stalled_after:
    type: duration
    default: 5m           # ours
    description: how long a consumer may work on one message
  nats_jetstream_job:
    type: text
    default: nats
    description: the job label of the exporters
    found-by: jetstream_server_total_streams or nats_server_total_streams
voters: any
jobs: ${nats_jetstream_job}
roles:
  nats-jetstream: { description: JetStream itself, optional: true, played-by: nats-jetstream }
depends-on:
  nats-jetstream: none    # rated by its own pack
init: { kind: platform }
needs:
  exporter: prometheus-nats-exporter with -jsz=all, through Prometheus
  versions: 0.13 to 0.20
  transient:
    - jetstream_consumer_num_pending
    - jetstream_consumer_delivered_stream_seq
    - nats_consumer_num_pending
    - nats_consumer_delivered_stream_seq
checks:
  up:
    title: Scrapes
    fault: cannot be seen
    combine: any          # nats-jetstream.yaml rates the exporters
    exporter: scrape
    for: 2m
  stalled:
    title: Messages for a consumer without progress
    fault: has consumers that make no progress
    unit: messages
    query:
      - >-
        max by (account, stream_name, consumer_name) (
        jetstream_consumer_num_pending{job="${nats_jetstream_job}",is_consumer_leader="true",consumer_name!~"${nats_ignored_consumers}"}
        and jetstream_consumer_num_pending{job="${nats_jetstream_job}"} offset ${stalled_after} > 0
        and jetstream_consumer_delivered_stream_seq{job="${nats_jetstream_job}"}
        == jetstream_consumer_delivered_stream_seq{job="${nats_jetstream_job}"} offset ${stalled_after})
      - >-
        max by (account, stream_name, consumer_name) (
        nats_consumer_num_pending{job="${nats_jetstream_job}",is_consumer_leader="true",consumer_name!~"${nats_ignored_consumers}"}
        and nats_consumer_num_pending{job="${nats_jetstream_job}"} offset ${stalled_after} > 0
        and nats_consumer_delivered_stream_seq{job="${nats_jetstream_job}"}
        == nats_consumer_delivered_stream_seq{job="${nats_jetstream_job}"} offset ${stalled_after})
    by: [account, stream_name, consumer_name]
    voters: 0             # only stalled consumers have a sample
    healthy: value <= 0
    else: warning
    combine: worst
    for: 1m               # ours
