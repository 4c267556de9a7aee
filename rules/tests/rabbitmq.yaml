# RabbitMQ, three nodes.
panopticon-tests: 1
rules: ../rabbitmq.yaml
samples: |
  up{job="something-else",instance="o1:80"} 0
  up{job="rabbitmq",instance="r1:15692"} 1
  up{job="rabbitmq",instance="r2:15692"} 1
  up{job="rabbitmq",instance="r3:15692"} 1
  rabbitmq_build_info{job="rabbitmq",instance="r1:15692",rabbitmq_version="3.10.8"} 1
  rabbitmq_build_info{job="rabbitmq",instance="r2:15692",rabbitmq_version="3.10.8"} 1
  rabbitmq_build_info{job="rabbitmq",instance="r3:15692",rabbitmq_version="3.10.8"} 1
  erlang_vm_dist_node_state{job="rabbitmq",instance="r1:15692",peer="rabbit@r2"} 3
  erlang_vm_dist_node_state{job="rabbitmq",instance="r1:15692",peer="rabbit@r3"} 3
  erlang_vm_dist_node_state{job="rabbitmq",instance="r2:15692",peer="rabbit@r1"} 3
  erlang_vm_dist_node_state{job="rabbitmq",instance="r2:15692",peer="rabbit@r3"} 3
  erlang_vm_dist_node_state{job="rabbitmq",instance="r3:15692",peer="rabbit@r1"} 3
  erlang_vm_dist_node_state{job="rabbitmq",instance="r3:15692",peer="rabbit@r2"} 3
  erlang_vm_dist_node_state{job="rabbitmq",instance="r1:15692",peer="rabbitmqcli-42-rabbit@r1"} 1
  rabbitmq_alarms_memory_used_watermark{job="rabbitmq",instance="r1:15692"} 0
  rabbitmq_alarms_memory_used_watermark{job="rabbitmq",instance="r2:15692"} 0
  rabbitmq_alarms_memory_used_watermark{job="rabbitmq",instance="r3:15692"} 0
  rabbitmq_alarms_free_disk_space_watermark{job="rabbitmq",instance="r1:15692"} 0
  rabbitmq_alarms_free_disk_space_watermark{job="rabbitmq",instance="r2:15692"} 0
  rabbitmq_alarms_free_disk_space_watermark{job="rabbitmq",instance="r3:15692"} 0
  rabbitmq_process_resident_memory_bytes{job="rabbitmq",instance="r1:15692"} 140
  rabbitmq_process_resident_memory_bytes{job="rabbitmq",instance="r2:15692"} 140
  rabbitmq_process_resident_memory_bytes{job="rabbitmq",instance="r3:15692"} 140
  rabbitmq_resident_memory_limit_bytes{job="rabbitmq",instance="r1:15692"} 1000
  rabbitmq_resident_memory_limit_bytes{job="rabbitmq",instance="r2:15692"} 1000
  rabbitmq_resident_memory_limit_bytes{job="rabbitmq",instance="r3:15692"} 1000
  rabbitmq_queue_messages_ready{job="rabbitmq",instance="r1:15692"} 0
  rabbitmq_queue_messages_ready{job="rabbitmq",instance="r2:15692"} 0
  rabbitmq_queue_messages_ready{job="rabbitmq",instance="r3:15692"} 0
  rabbitmq_queue_messages_unacked{job="rabbitmq",instance="r1:15692"} 0
  rabbitmq_alarms_file_descriptor_limit{job="rabbitmq",instance="r1:15692"} 0
  rabbitmq_process_open_fds{job="rabbitmq",instance="r1:15692"} 36
  rabbitmq_process_max_fds{job="rabbitmq",instance="r1:15692"} 20000
  rabbitmq_queue_messages_unacked{job="rabbitmq",instance="r2:15692"} 0
  rabbitmq_alarms_file_descriptor_limit{job="rabbitmq",instance="r2:15692"} 0
  rabbitmq_process_open_fds{job="rabbitmq",instance="r2:15692"} 36
  rabbitmq_process_max_fds{job="rabbitmq",instance="r2:15692"} 20000
  rabbitmq_queue_messages_unacked{job="rabbitmq",instance="r3:15692"} 0
  rabbitmq_alarms_file_descriptor_limit{job="rabbitmq",instance="r3:15692"} 0
  rabbitmq_process_open_fds{job="rabbitmq",instance="r3:15692"} 36
  rabbitmq_process_max_fds{job="rabbitmq",instance="r3:15692"} 20000
  rabbitmq_queue_consumers{job="rabbitmq",instance="r1:15692",vhost="shop",queue="orders"} 1
  rabbitmq_queue_messages_ready{job="rabbitmq",instance="r1:15692",vhost="shop",queue="orders"} 0
  rabbitmq_queue_consumers{job="rabbitmq",instance="r1:15692",vhost="shop",queue="nightly"} 0
  rabbitmq_queue_messages_ready{job="rabbitmq",instance="r1:15692",vhost="shop",queue="nightly"} 0
  rabbitmq_queue_consumers{job="rabbitmq",instance="r1:15692",vhost="shop",queue="orders.DLQ"} 0
  rabbitmq_queue_consumers{job="something-else",instance="r1:15692",vhost="shop",queue="orders"} 1
  rabbitmq_queue_messages_ready{job="something-else",instance="r1:15692",vhost="shop",queue="nightly"} 5
tests:
  all nodes work:
    parameters: &three { rabbitmq_nodes: 3 }
    expect: { cluster: healthy, rabbitmq/up: healthy, rabbitmq/links: healthy, rabbitmq/link-states: healthy }
    root-causes: []
  a node is gone:
    parameters: *three
    without: r3
    remove: 'erlang_vm_dist_node_state{peer="rabbit@r3"}'
    expect: { rabbitmq/up: warning, rabbitmq/links: warning, rabbitmq/links/r1: warning, rabbitmq/link-states: warning, rabbitmq: warning }
    explains: 2 of 3
  outage, two nodes are gone:
    parameters: *three
    without: [r2, r3]
    remove: 'erlang_vm_dist_node_state{peer=~"rabbit@.*"}'
    expect: { rabbitmq/up: critical, rabbitmq/links: critical, rabbitmq/links/r1: critical, rabbitmq: critical, rabbitmq/memory: unknown, rabbitmq/ready: unknown }
  a node is cut off and answers:
    parameters: *three
    remove: ['erlang_vm_dist_node_state{instance="r3:15692"}', 'erlang_vm_dist_node_state{peer="rabbit@r3"}']
    expect: { rabbitmq/links: warning, rabbitmq/links/r3: critical, rabbitmq/links/r1: warning }
  outage, nobody reaches anybody, and all answer:
    parameters: *three
    remove: 'erlang_vm_dist_node_state{peer=~"rabbit@.*"}'
    expect: { rabbitmq/up: healthy, rabbitmq/links: critical, rabbitmq: critical }
  five are expected:
    parameters: { rabbitmq_nodes: 5 }
    expect: { rabbitmq: warning, rabbitmq/links: warning }
  a single node:
    parameters: { rabbitmq_nodes: 1 }
    remove: ['{instance=~"(r2|r3)(:.*)?"}', 'erlang_vm_dist_node_state{peer=~"rabbit@.*"}']
    expect: { rabbitmq: healthy, rabbitmq/links/r1: healthy, rabbitmq/link-states/r1: healthy }
  a link is pending:
    parameters: *three
    set: { 'erlang_vm_dist_node_state{instance="r1:15692",peer="rabbit@r2"}': 1 }
    expect: { rabbitmq/link-states: warning, rabbitmq/link-states/r1: critical, rabbitmq/links: healthy }
  a link is up and still pending:
    parameters: *three
    set: { 'erlang_vm_dist_node_state{peer="rabbit@r2"}': 2 }
    expect: { rabbitmq/link-states: critical }
  outage, an alarm about memory on one node:
    parameters: *three
    set: { 'rabbitmq_alarms_memory_used_watermark{instance="r2:15692"}': 1 }
    expect: { rabbitmq/memory-alarm: critical, rabbitmq: critical }
  outage, an alarm about disk space on one node:
    parameters: *three
    set: { 'rabbitmq_alarms_free_disk_space_watermark{instance="r2:15692"}': 1 }
    expect: { rabbitmq/disk-alarm: critical, rabbitmq: critical }
  nobody tells of alarms:
    parameters: *three
    remove: [rabbitmq_alarms_memory_used_watermark, rabbitmq_alarms_free_disk_space_watermark]
    expect: { rabbitmq/memory-alarm: unknown, rabbitmq/disk-alarm: unknown }
  alarms, links and messages that stay:
    parameters: *three
    steps:
      - at: 1m
        set: { rabbitmq_alarms_memory_used_watermark: 1, rabbitmq_alarms_free_disk_space_watermark: 1, rabbitmq_queue_messages_ready: 5000, erlang_vm_dist_node_state: 1, rabbitmq_process_resident_memory_bytes: 1000 }
        expect: { rabbitmq: healthy }
      - { at: 1m59s, expect: { rabbitmq: healthy } }
      - { at: 2m, expect: { rabbitmq/memory-alarm: critical, rabbitmq/disk-alarm: critical, rabbitmq/ready: warning, rabbitmq/link-states: critical, rabbitmq/memory: healthy } }
      - { at: 2m59s, expect: { rabbitmq/memory: healthy } }
      - { at: 3m, expect: { rabbitmq/memory: warning } }
  90 % of the memory:
    parameters: *three
    set: { rabbitmq_process_resident_memory_bytes: 900 }
    expect: { rabbitmq/memory: healthy }
  91 % of the memory:
    parameters: *three
    set: { 'rabbitmq_process_resident_memory_bytes{instance="r1:15692"}': 910 }
    expect: { rabbitmq/memory: warning }
  memory that cannot be:
    parameters: *three
    set: { rabbitmq_process_resident_memory_bytes: -1 }
    expect: { rabbitmq/memory/r1: silent }
  no memory in use:
    parameters: *three
    set: { rabbitmq_process_resident_memory_bytes: 0 }
    expect: { rabbitmq/memory/r1: healthy }
  no limit that is known:
    parameters: *three
    set: { rabbitmq_resident_memory_limit_bytes: 0 }
    expect: { rabbitmq/memory/r1: silent }
  a limit of one byte:
    parameters: *three
    set: { rabbitmq_resident_memory_limit_bytes: 1, rabbitmq_process_resident_memory_bytes: 0 }
    expect: { rabbitmq/memory/r1: healthy }
  1000 messages wait:
    parameters: *three
    set: { 'rabbitmq_queue_messages_ready{queue=""}': 1000 }
    expect: { rabbitmq/ready: healthy }
  1001 messages wait on one node:
    parameters: *three
    set: { 'rabbitmq_queue_messages_ready{instance="r1:15692",queue=""}': 1001 }
    expect: { rabbitmq/ready: warning }
  a target does not answer:
    parameters: *three
    set: { 'up{instance="r2:15692"}': 0 }
    expect: { rabbitmq/up: warning, rabbitmq/up/r2: critical }
  one node does not tell:
    parameters: { rabbitmq_nodes: 3 }
    without: r3
    expect: { rabbitmq/unacked: warning, rabbitmq/descriptors: warning }
  two nodes do not tell:
    parameters: { rabbitmq_nodes: 3 }
    without: [r2, r3]
    expect: { rabbitmq/unacked: unknown, rabbitmq/descriptors: unknown }
  1000 messages are not acknowledged:
    parameters: { rabbitmq_nodes: 3 }
    set: { rabbitmq_queue_messages_unacked: 1000 }
    expect: { rabbitmq/unacked: healthy }
  1001 messages of one node are not acknowledged:
    parameters: { rabbitmq_nodes: 3 }
    set: { 'rabbitmq_queue_messages_unacked{instance="r1:15692"}': 1001 }
    expect: { rabbitmq/unacked: warning, rabbitmq/unacked/r1: warning }
  90 % of the file descriptors:
    parameters: { rabbitmq_nodes: 3 }
    set: { rabbitmq_process_open_fds: 18000 }
    expect: { rabbitmq/descriptors: healthy }
  more than 90 % of the file descriptors of one node:
    parameters: { rabbitmq_nodes: 3 }
    set: { 'rabbitmq_process_open_fds{instance="r2:15692"}': 18001 }
    expect: { rabbitmq/descriptors: warning, rabbitmq/descriptors/r2: warning }
  an alarm about file descriptors:
    parameters: { rabbitmq_nodes: 3 }
    set: { 'rabbitmq_alarms_file_descriptor_limit{instance="r2:15692"}': 1 }
    expect: { rabbitmq/descriptors: critical, rabbitmq/descriptors/r2: critical }
  a version that does not count file descriptors:
    parameters: { rabbitmq_nodes: 3 }
    remove: [rabbitmq_process_open_fds, rabbitmq_process_max_fds, rabbitmq_alarms_file_descriptor_limit]
    expect: { rabbitmq/descriptors: healthy }
  messages and file descriptors for long:
    parameters: { rabbitmq_nodes: 3 }
    steps:
      - { at: 1m, set: { rabbitmq_queue_messages_unacked: 5000, rabbitmq_process_open_fds: 20000 }, expect: { rabbitmq: healthy } }
      - { at: 1m59s, expect: { rabbitmq/unacked: healthy } }
      - { at: 2m, expect: { rabbitmq/unacked: warning, rabbitmq/descriptors: healthy } }
      - { at: 2m59s, expect: { rabbitmq/descriptors: healthy } }
      - { at: 3m, expect: { rabbitmq/descriptors: critical } }
  everyday event, a node restarts:
    parameters: *three
    steps:
      - { at: 1m, set: { 'up{instance="r3:15692"}': 0 }, remove: ['{instance="r3:15692",__name__!="up"}', 'erlang_vm_dist_node_state{peer="rabbit@r3"}'], expect: { cluster: healthy } }
      - { at: 1m59s, expect: { cluster: healthy } }
      - { at: 2m, expect: { rabbitmq/up: warning, rabbitmq/links: warning } }
  everyday event, a node without queues, with metrics for each queue:
    parameters: *three
    remove: ['rabbitmq_queue_messages_ready{instance="r2:15692"}', 'rabbitmq_queue_messages_unacked{instance="r2:15692"}']
    expect: { cluster: healthy, rabbitmq/ready: healthy, rabbitmq/unacked: healthy }
  the alarm about file descriptors is missing:
    parameters: *three
    remove: rabbitmq_alarms_file_descriptor_limit
    expect: { rabbitmq: healthy, rabbitmq/descriptors: healthy }
  outage, no file descriptor is left:
    parameters: *three
    set: { 'rabbitmq_process_open_fds{instance="r2:15692"}': 20000 }
    expect: { rabbitmq/descriptors: critical }
  one file descriptor is left:
    parameters: *three
    set: { 'rabbitmq_process_open_fds{instance="r2:15692"}': 19999 }
    expect: { rabbitmq/descriptors: warning }
  two queues of a node are long together:
    parameters: *three
    add:
      'rabbitmq_queue_messages_ready{job="rabbitmq",instance="r1:15692",vhost="/",queue="mail"}': 600
      'rabbitmq_queue_messages_ready{job="rabbitmq",instance="r1:15692",vhost="/",queue="print"}': 600
      'rabbitmq_queue_messages_unacked{job="rabbitmq",instance="r1:15692",vhost="/",queue="mail"}': 600
      'rabbitmq_queue_messages_unacked{job="rabbitmq",instance="r1:15692",vhost="/",queue="print"}': 600
    expect: { rabbitmq/ready: warning, rabbitmq/unacked: warning }
  everyday event, a node is drained for an upgrade, which closes its metrics port and keeps its links:
    parameters: *three
    steps:
      - { at: 1m, set: { 'up{instance="r3:15692"}': 0 }, remove: '{instance="r3:15692",__name__!="up"}', expect: { cluster: healthy } }
      - { at: 2m, expect: { cluster: warning, rabbitmq/links/r1: healthy } }
  everyday event, consumers are redeployed, and catch up:
    parameters: *three
    steps:
      - { at: 1m, set: { 'rabbitmq_queue_messages_ready{instance="r1:15692"}': 8200 }, expect: { cluster: healthy } }
      - { at: 1m45s, set: { rabbitmq_queue_messages_ready: 0, rabbitmq_queue_messages_unacked: 250 }, expect: { cluster: healthy } }
      - { at: 3m, expect: { cluster: healthy } }
  a memory alarm ends while publishers are blocked:
    parameters: *three
    set: { rabbitmq_alarms_memory_used_watermark: 1 }
    steps:
      - { at: 2m, expect: { rabbitmq/memory-alarm: critical } }
      - { at: 3m, set: { rabbitmq_alarms_memory_used_watermark: 0 }, expect: { rabbitmq/memory-alarm: critical } }
      - { at: 3m59s, expect: { rabbitmq/memory-alarm: critical } }
      - { at: 4m, expect: { rabbitmq/memory-alarm: healthy } }
  outage, messages wait and nobody consumes them:
    parameters: *three
    steps:
      - { at: 0m, expect: { cluster: healthy } }
      - { at: 1m, set: &stopped { 'rabbitmq_queue_consumers{job="rabbitmq",queue="orders"}': 0, 'rabbitmq_queue_messages_ready{job="rabbitmq",queue="orders"}': 1 } }
      - { at: 2m59s, expect: { cluster: healthy } }
      - { at: 3m, expect: { cluster: warning, rabbitmq/unconsumed: warning } }
  everyday event, all consumers restart:
    parameters: *three
    steps:
      - { at: 0m, expect: { cluster: healthy } }
      - { at: 1m, set: *stopped }
      - { at: 2m45s, expect: { cluster: healthy } }
      - { at: 2m50s, set: { 'rabbitmq_queue_consumers{job="rabbitmq",queue="orders"}': 1 } }
      - { at: 7m, expect: { cluster: healthy } }
  everyday event, messages wait for a nightly job:
    parameters: { rabbitmq_nodes: 3, rabbitmq_ignored_queues: [nightly] }
    set: { 'rabbitmq_queue_messages_ready{job="rabbitmq",queue="nightly"}': 1 }
    expect: { cluster: healthy }
  everyday event, messages lie in a dead-letter queue:
    parameters: *three
    add: { 'rabbitmq_queue_messages_ready{job="rabbitmq",instance="r1:15692",vhost="shop",queue="orders.DLQ"}': 7 }
    expect: { cluster: healthy }
  outage, the totals of the nodes show messages but no consumer:
    parameters: *three
    add:
      'rabbitmq_queue_consumers{job="rabbitmq",instance="r1:15692"}': 0
      'rabbitmq_queue_consumers{job="rabbitmq",instance="r2:15692"}': 1
    steps:
      - { at: 0m, set: { 'rabbitmq_queue_messages_ready{instance="r3:15692"}': 1 }, expect: { cluster: healthy } }
      - { at: 1m, set: { 'rabbitmq_queue_consumers{instance="r2:15692"}': 0 } }
      - { at: 2m59s, expect: { cluster: healthy } }
      - { at: 3m, expect: { rabbitmq/consumers: warning, rabbitmq/unconsumed: healthy } }
      - { at: 7m, set: { 'rabbitmq_queue_messages_ready{instance="r3:15692"}': 0 }, expect: { cluster: healthy } }
  the number of consumers is no number:
    parameters: *three
    set: { rabbitmq_queue_consumers: NaN }
    add: { 'rabbitmq_queue_consumers{job="rabbitmq",instance="r1:15692"}': NaN }
    expect: { rabbitmq/unconsumed/r1: silent, rabbitmq/consumers: unknown }
  open files are not rated without their limit:
    parameters: { rabbitmq_nodes: 3 }
    remove: rabbitmq_process_max_fds
    expect: { rabbitmq/descriptors: healthy }
  one instance is no target any more:
    parameters: *three
    remove: '{instance="r3:15692"}'
    expect:
      rabbitmq/up: warning
      rabbitmq/links: warning
      rabbitmq/link-states: warning
      rabbitmq/memory-alarm: warning
      rabbitmq/disk-alarm: warning
      rabbitmq/memory: warning
