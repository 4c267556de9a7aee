# JetStream on three servers of NATS, whose leader is n1; one stream with three replicas, and one with a single one.
panopticon-tests: 1
rules: ../nats-jetstream.yaml
samples: |
  up{job="something-else",instance="o1:80"} 0
  up{job="nats",instance="n1:7777"} 1
  jetstream_server_total_streams{job="nats",instance="n1:7777"} 1
  up{job="nats",instance="n2:7777"} 1
  up{job="nats",instance="n3:7777"} 1
  jetstream_server_jetstream_disabled{job="nats",instance="n1:7777",server_name="n1",cluster="shop",meta_leader="n1",is_meta_leader="true"} 0
  jetstream_server_jetstream_disabled{job="nats",instance="n2:7777",server_name="n2",cluster="shop",meta_leader="n1",is_meta_leader="false"} 0
  jetstream_server_jetstream_disabled{job="nats",instance="n3:7777",server_name="n3",cluster="shop",meta_leader="n1",is_meta_leader="false"} 0
  jetstream_stream_total_messages{job="nats",instance="n1:7777",server_name="n1",cluster="shop",account="$G",stream_name="orders",stream_leader="n2",is_stream_leader="false"} 500
  jetstream_stream_total_messages{job="nats",instance="n2:7777",server_name="n2",cluster="shop",account="$G",stream_name="orders",stream_leader="n2",is_stream_leader="true"} 500
  jetstream_stream_total_messages{job="nats",instance="n3:7777",server_name="n3",cluster="shop",account="$G",stream_name="orders",stream_leader="n2",is_stream_leader="false"} 500
  jetstream_stream_total_messages{job="nats",instance="n3:7777",server_name="n3",cluster="shop",account="$G",stream_name="scratch",stream_leader="n3",is_stream_leader="true"} 7
  gnatsd_varz_jetstream_stats_storage{job="nats",instance="n1:7777"} 100
  gnatsd_varz_jetstream_stats_storage{job="nats",instance="n2:7777"} 100
  gnatsd_varz_jetstream_stats_storage{job="nats",instance="n3:7777"} 100
  gnatsd_varz_jetstream_config_max_storage{job="nats",instance="n1:7777"} 1000
  gnatsd_varz_jetstream_config_max_storage{job="nats",instance="n2:7777"} 1000
  gnatsd_varz_jetstream_config_max_storage{job="nats",instance="n3:7777"} 1000
  gnatsd_varz_jetstream_stats_memory{job="nats",instance="n1:7777"} 0
  gnatsd_varz_jetstream_stats_memory{job="nats",instance="n2:7777"} 0
  gnatsd_varz_jetstream_stats_memory{job="nats",instance="n3:7777"} 0
  gnatsd_varz_jetstream_config_max_memory{job="nats",instance="n1:7777"} 1000
  gnatsd_varz_jetstream_config_max_memory{job="nats",instance="n2:7777"} 1000
  gnatsd_varz_jetstream_config_max_memory{job="nats",instance="n3:7777"} 1000
  jetstream_consumer_num_pending{job="nats",instance="n2:7777",account="$G",stream_name="orders",consumer_name="billing",is_consumer_leader="true"} 3
  jetstream_consumer_num_pending{job="nats",instance="n3:7777",account="$G",stream_name="orders",consumer_name="billing",is_consumer_leader="false"} 0
  jetstream_consumer_num_waiting{job="nats",instance="n2:7777",account="$G",stream_name="orders",consumer_name="billing",is_consumer_leader="true"} 1
  jetstream_consumer_num_ack_pending{job="nats",instance="n2:7777",account="$G",stream_name="orders",consumer_name="billing",is_consumer_leader="true"} 0
  jetstream_consumer_num_waiting{job="nats",instance="n3:7777",account="$G",stream_name="orders",consumer_name="billing",is_consumer_leader="false"} 1
  jetstream_consumer_num_ack_pending{job="nats",instance="n3:7777",account="$G",stream_name="orders",consumer_name="billing",is_consumer_leader="false"} 1
  jetstream_consumer_num_waiting{job="nats",instance="n2:7777",account="$G",stream_name="orders",consumer_name="nightly",is_consumer_leader="true"} 0
  jetstream_consumer_num_pending{job="nats",instance="n2:7777",account="$G",stream_name="orders",consumer_name="nightly",is_consumer_leader="true"} 0
  jetstream_consumer_num_waiting{job="something-else",instance="o1:7777",account="$G",stream_name="orders",consumer_name="billing",is_consumer_leader="true"} 1
  jetstream_consumer_num_ack_pending{job="something-else",instance="o1:7777",account="$G",stream_name="orders",consumer_name="billing",is_consumer_leader="true"} 1
tests:
  all servers work:
    parameters: &usual { nats_jetstream_servers: 3 }
    expect: { cluster: healthy, nats-jetstream/enabled: healthy, nats-jetstream/leader: healthy, nats-jetstream/streams: healthy, nats-jetstream/storage: healthy, nats-jetstream/pending: healthy }
    root-causes: []
  a target does not answer:
    parameters: *usual
    set: { 'up{instance="n2:7777"}': 0 }
    expect: { nats-jetstream/up: warning, nats-jetstream/up/n2: critical }
  a server is gone:
    parameters: *usual
    remove: '{instance="n3:7777"}'
    expect: { nats-jetstream: warning, nats-jetstream/enabled: warning, nats-jetstream/leader: warning, nats-jetstream/streams: healthy, nats-jetstream/storage: warning }
  one server knows no leader:
    parameters: *usual
    remove: ['jetstream_server_jetstream_disabled{instance="n3:7777"}', 'jetstream_stream_total_messages{instance="n3:7777"}']
    add:
      'jetstream_server_jetstream_disabled{job="nats",instance="n3:7777",server_name="n3",cluster="shop",meta_leader="",is_meta_leader="false"}': 0
      'jetstream_stream_total_messages{job="nats",instance="n3:7777",server_name="n3",cluster="shop",account="$G",stream_name="orders",stream_leader="",is_stream_leader="false"}': 400
    expect: { nats-jetstream: warning, nats-jetstream/leader: warning, nats-jetstream/leader/n3: critical, nats-jetstream/streams: warning }
  the exporters use the prefix of the Helm chart:
    parameters: { nats_jetstream_servers: 1 }
    samples: |
      up{job="nats",instance="n1:7777"} 1
      nats_server_jetstream_disabled{job="nats",instance="n1:7777",server_name="n1",cluster="shop",meta_leader="",is_meta_leader="false"} 0
      nats_stream_total_messages{job="nats",instance="n1:7777",server_name="n1",cluster="shop",account="$G",stream_name="orders",stream_leader="",is_stream_leader="false"} 500
      nats_varz_jetstream_stats_storage{job="nats",instance="n1:7777"} 1000
      nats_varz_jetstream_config_max_storage{job="nats",instance="n1:7777"} 1000
      nats_varz_jetstream_stats_memory{job="nats",instance="n1:7777"} 0
      nats_varz_jetstream_config_max_memory{job="nats",instance="n1:7777"} 0
      nats_consumer_num_pending{job="nats",instance="n1:7777",account="$G",stream_name="orders",consumer_name="billing",is_consumer_leader="true"} 20000
    expect: { nats-jetstream/enabled: healthy, nats-jetstream/leader: critical, nats-jetstream/streams: critical, nats-jetstream/storage: critical, nats-jetstream/pending: warning }
  80 % of the storage:
    parameters: *usual
    set: { gnatsd_varz_jetstream_stats_storage: 800 }
    expect: { nats-jetstream/storage: healthy }
  more than 80 % of the storage of one server:
    parameters: *usual
    set: { 'gnatsd_varz_jetstream_stats_storage{instance="n2:7777"}': 801 }
    expect: { nats-jetstream/storage: warning }
  a storage that cannot be:
    parameters: *usual
    set: { gnatsd_varz_jetstream_stats_storage: -1 }
    expect: { nats-jetstream/storage/n1: silent, nats-jetstream/storage: unknown }
  10000 messages wait:
    parameters: *usual
    set: { 'jetstream_consumer_num_pending{is_consumer_leader="true"}': 10000 }
    expect: { nats-jetstream/pending: healthy }
  nobody can tell how many messages wait, or where streams are:
    parameters: *usual
    set: { 'jetstream_consumer_num_pending{is_consumer_leader="true"}': NaN, jetstream_stream_total_messages: NaN }
    expect: { nats-jetstream/pending: unknown }
  outage, every server is gone:
    parameters: *usual
    without: [n1, n2, n3]
    expect: { nats-jetstream: critical, nats-jetstream/up: critical, nats-jetstream/enabled: critical, nats-jetstream/leader: critical }
  outage, no server knows a leader:
    parameters: *usual
    remove: jetstream_server_jetstream_disabled
    add:
      'jetstream_server_jetstream_disabled{job="nats",instance="n1:7777",server_name="n1",cluster="shop",meta_leader="",is_meta_leader="false"}': 0
      'jetstream_server_jetstream_disabled{job="nats",instance="n2:7777",server_name="n2",cluster="shop",meta_leader="",is_meta_leader="false"}': 0
      'jetstream_server_jetstream_disabled{job="nats",instance="n3:7777",server_name="n3",cluster="shop",meta_leader="",is_meta_leader="false"}': 0
    expect: { nats-jetstream: critical, nats-jetstream/leader: critical, nats-jetstream/enabled: healthy }
  outage, JetStream turned itself off on two servers:
    parameters: *usual
    set: { 'jetstream_server_jetstream_disabled{instance!="n1:7777"}': 1 }
    expect: { nats-jetstream/enabled: critical }
  outage, a stream has lost the majority of its replicas:
    parameters: *usual
    remove: 'jetstream_stream_total_messages{stream_name="orders"}'
    add: { 'jetstream_stream_total_messages{job="nats",instance="n1:7777",server_name="n1",cluster="shop",account="$G",stream_name="orders",stream_leader="",is_stream_leader="false"}': 0 }
    expect: { nats-jetstream/streams: critical }
  outage, a server is full:
    parameters: *usual
    set: { 'gnatsd_varz_jetstream_stats_storage{instance="n2:7777"}': 1000 }
    expect: { nats-jetstream/storage: critical }
  outage, an election does not end:
    parameters: *usual
    steps:
      - at: 1m
        remove: jetstream_server_jetstream_disabled
        add:
          'jetstream_server_jetstream_disabled{job="nats",instance="n2:7777",server_name="n2",cluster="shop",meta_leader="",is_meta_leader="false"}': 0
          'jetstream_server_jetstream_disabled{job="nats",instance="n3:7777",server_name="n3",cluster="shop",meta_leader="",is_meta_leader="false"}': 0
        expect: { nats-jetstream: healthy }
      - { at: 1m59s, expect: { nats-jetstream: healthy } }
      - { at: 2m, expect: { nats-jetstream/leader: critical, nats-jetstream/enabled: warning } }
  everyday event, a new cluster has no stream:
    parameters: *usual
    remove: ['{stream_name=~".+"}']
    expect: { cluster: healthy }
  a single server is in no cluster:
    parameters: { nats_jetstream_servers: 1 }
    samples: |
      up{job="nats",instance="n1:7777"} 1
      jetstream_server_jetstream_disabled{job="nats",instance="n1:7777",server_name="n1",cluster="",meta_leader="",is_meta_leader="true"} 0
      jetstream_stream_total_messages{job="nats",instance="n1:7777",server_name="n1",cluster="",account="$G",stream_name="orders",stream_leader="",is_stream_leader="true"} 500
      gnatsd_varz_jetstream_stats_storage{job="nats",instance="n1:7777"} 0
      gnatsd_varz_jetstream_config_max_storage{job="nats",instance="n1:7777"} 1000
      gnatsd_varz_jetstream_stats_memory{job="nats",instance="n1:7777"} 0
      gnatsd_varz_jetstream_config_max_memory{job="nats",instance="n1:7777"} 0
    expect: { cluster: healthy }
  a consumer is slow for five minutes:
    parameters: *usual
    steps:
      - { at: 1m, set: { 'jetstream_consumer_num_pending{is_consumer_leader="true",consumer_name="billing"}': 10001 }, expect: { nats-jetstream: healthy } }
      - { at: 5m59s, expect: { nats-jetstream: healthy } }
      - { at: 6m, expect: { nats-jetstream/pending: warning } }
  one of three streams has no leader:
    parameters: *usual
    add:
      'jetstream_stream_total_messages{job="nats",instance="n1:7777",server_name="n1",cluster="shop",account="$G",stream_name="mail",stream_leader="",is_stream_leader="false"}': 0
    expect: { nats-jetstream/streams: critical }
  a single server gets the label cluster from Prometheus:
    parameters: { nats_jetstream_servers: 1 }
    samples: |
      up{job="nats",instance="n1:7777"} 1
      jetstream_server_jetstream_disabled{job="nats",instance="n1:7777",server_name="n1",cluster="eu-1",meta_leader="",is_meta_leader="true"} 0
      jetstream_stream_total_messages{job="nats",instance="n1:7777",server_name="n1",cluster="eu-1",account="$G",stream_name="orders",stream_leader="",is_stream_leader="true"} 500
      gnatsd_varz_jetstream_stats_storage{job="nats",instance="n1:7777"} 0
      gnatsd_varz_jetstream_config_max_storage{job="nats",instance="n1:7777"} 1000
      gnatsd_varz_jetstream_stats_memory{job="nats",instance="n1:7777"} 0
      gnatsd_varz_jetstream_config_max_memory{job="nats",instance="n1:7777"} 0
    expect: { cluster: healthy }
  everyday event, the leader steps down, and another one is elected:
    parameters: *usual
    steps:
      - at: 1m
        remove: jetstream_server_jetstream_disabled
        add:
          'jetstream_server_jetstream_disabled{job="nats",instance="n1:7777",server_name="n1",cluster="shop",meta_leader="",is_meta_leader="false"}': 0
          'jetstream_server_jetstream_disabled{job="nats",instance="n2:7777",server_name="n2",cluster="shop",meta_leader="",is_meta_leader="false"}': 0
          'jetstream_server_jetstream_disabled{job="nats",instance="n3:7777",server_name="n3",cluster="shop",meta_leader="",is_meta_leader="false"}': 0
        expect: { cluster: healthy }
      - at: 1m15s
        remove: jetstream_server_jetstream_disabled
        add:
          'jetstream_server_jetstream_disabled{job="nats",instance="n1:7777",server_name="n1",cluster="shop",meta_leader="n2",is_meta_leader="false"}': 0
          'jetstream_server_jetstream_disabled{job="nats",instance="n2:7777",server_name="n2",cluster="shop",meta_leader="n2",is_meta_leader="true"}': 0
          'jetstream_server_jetstream_disabled{job="nats",instance="n3:7777",server_name="n3",cluster="shop",meta_leader="n2",is_meta_leader="false"}': 0
        expect: { cluster: healthy }
      - { at: 3m, expect: { cluster: healthy } }
  everyday event, a consumer replays a stream:
    parameters: *usual
    steps:
      - { at: 1m, set: { 'jetstream_consumer_num_pending{is_consumer_leader="true"}': 250000 }, expect: { cluster: healthy } }
      - { at: 4m, set: { jetstream_consumer_num_pending: 0 }, expect: { cluster: healthy } }
      - { at: 7m, expect: { cluster: healthy } }
  outage, streams in memory have reached the limit, and refuse messages:
    parameters: *usual
    set: { 'gnatsd_varz_jetstream_stats_memory{instance="n2:7777"}': 10504620, gnatsd_varz_jetstream_config_max_memory: 10485760 }
    expect: { cluster: critical, nats-jetstream/storage: healthy }
  outage, the last replica of a stream still names its dead leader:
    parameters: *usual
    remove: '{stream_name="orders",instance!="n1:7777"}'
    expect: { nats-jetstream/streams: critical }
  the metrics of a stream's leader are missing, and two replicas follow it:
    parameters: *usual
    remove: '{stream_name="orders",instance="n2:7777"}'
    expect: { nats-jetstream/streams: healthy }
  the servers store no files:
    parameters: *usual
    set: { gnatsd_varz_jetstream_stats_storage: 0, gnatsd_varz_jetstream_config_max_storage: 0 }
    expect: { cluster: healthy }
  80 % of the memory:
    parameters: *usual
    set: { gnatsd_varz_jetstream_stats_memory: 800 }
    expect: { nats-jetstream/memory: healthy }
  more than 80 % of the memory:
    parameters: *usual
    set: { gnatsd_varz_jetstream_stats_memory: 801 }
    expect: { nats-jetstream/memory: warning }
  all of the memory:
    parameters: *usual
    set: { gnatsd_varz_jetstream_stats_memory: 1000 }
    expect: { nats-jetstream/memory: critical }
  a memory that cannot be:
    parameters: *usual
    set: { gnatsd_varz_jetstream_stats_memory: -1 }
    expect: { nats-jetstream/memory: unknown }
  a server died full, and its exporter repeats the last numbers:
    parameters: *usual
    remove: '{__name__=~"jetstream_.+",instance="n3:7777"}'
    set: { 'gnatsd_varz_jetstream_stats_storage{instance="n3:7777"}': 1000, 'gnatsd_varz_jetstream_stats_memory{instance="n3:7777"}': 1000 }
    expect: { nats-jetstream: warning, nats-jetstream/storage/n3: silent, nats-jetstream/memory/n3: silent }
  outage, all servers are dead, and their exporters repeat the last numbers:
    parameters: *usual
    remove: '{__name__=~"jetstream_.+"}'
    expect: { nats-jetstream: critical, nats-jetstream/storage: unknown, nats-jetstream/memory: unknown }
  the exporters run without -varz:
    parameters: *usual
    remove: '{__name__=~"gnatsd_varz_.+"}'
    expect: { nats-jetstream/storage: unknown, nats-jetstream/memory: unknown }
  a server reports no limits:
    parameters: *usual
    remove: '{__name__=~"gnatsd_varz_jetstream_config_.+",instance="n3:7777"}'
    expect: { nats-jetstream/storage/n3: silent, nats-jetstream/memory/n3: silent }
  Prometheus adds the label cluster, and honours that of -jsz:
    parameters: { nats_jetstream_servers: 1 }
    samples: |
      up{job="nats",instance="n1:7777",cluster="eu-1"} 1
      jetstream_server_jetstream_disabled{job="nats",instance="n1:7777",cluster="shop",meta_leader="n1",is_meta_leader="true"} 0
      gnatsd_varz_jetstream_stats_storage{job="nats",instance="n1:7777",cluster="eu-1"} 0
      gnatsd_varz_jetstream_config_max_storage{job="nats",instance="n1:7777",cluster="eu-1"} 1000
      gnatsd_varz_jetstream_stats_memory{job="nats",instance="n1:7777",cluster="eu-1"} 0
      gnatsd_varz_jetstream_config_max_memory{job="nats",instance="n1:7777",cluster="eu-1"} 1000
    expect: { cluster: healthy }
  outage, messages wait and nobody consumes them:
    parameters: *usual
    steps:
      - { at: 0m, expect: { cluster: healthy } }
      - { at: 1m, set: &stopped { 'jetstream_consumer_num_waiting{instance="n2:7777",consumer_name="billing"}': 0, 'jetstream_consumer_num_pending{instance="n2:7777",consumer_name="billing"}': 1 } }
      - { at: 2m59s, expect: { cluster: healthy } }
      - { at: 3m, expect: { cluster: warning, nats-jetstream/unconsumed: warning } }
  everyday event, all consumers restart:
    parameters: *usual
    steps:
      - { at: 0m, expect: { cluster: healthy } }
      - { at: 1m, set: *stopped }
      - { at: 2m45s, expect: { cluster: healthy } }
      - { at: 2m50s, set: { 'jetstream_consumer_num_ack_pending{instance="n2:7777",consumer_name="billing"}': 1 } }
      - { at: 7m, expect: { cluster: healthy } }
  everyday event, messages wait for a nightly job:
    parameters: { nats_jetstream_servers: 3, nats_ignored_consumers: [nightly] }
    set: { 'jetstream_consumer_num_pending{consumer_name="nightly"}': 1 }
    expect: { cluster: healthy }
  no client, and the metrics have the prefix nats:
    parameters: *usual
    add:
      'nats_consumer_num_waiting{job="nats",instance="n2:7777",account="$G",stream_name="orders",consumer_name="mail",is_consumer_leader="true"}': 0
      'nats_consumer_num_pending{job="nats",instance="n2:7777",account="$G",stream_name="orders",consumer_name="mail",is_consumer_leader="true"}': 1
    expect: { nats-jetstream/unconsumed: warning }
  the former leader of a consumer does not hide its pending messages:
    parameters: { nats_jetstream_servers: 3 }
    add:
      'jetstream_consumer_num_pending{job="nats",instance="n1:7777",account="$G",stream_name="orders",consumer_name="nightly",is_consumer_leader="true"}': 5
    expect: { nats-jetstream/unconsumed: warning }
