# RabbitMQ, three nodes, of which two exporters tell.
panopticon-tests: 1
rules: ../rabbitmq-exporter.yaml
samples: |
  up{job="something-else",instance="o1:80"} 1
  up{job="rabbitmq-exporter",instance="e1:9419"} 1
  up{job="rabbitmq-exporter",instance="e2:9419"} 1
  rabbitmq_up{job="rabbitmq-exporter",instance="e1:9419",cluster="shop",node="rabbit@r1"} 1
  rabbitmq_up{job="rabbitmq-exporter",instance="e2:9419",cluster="shop",node="rabbit@r1"} 1
  rabbitmq_running{job="rabbitmq-exporter",instance="e1:9419",cluster="shop",node="rabbit@r1",self="1"} 1
  rabbitmq_partitions{job="rabbitmq-exporter",instance="e1:9419",cluster="shop",node="rabbit@r1",self="1"} 0
  rabbitmq_node_mem_alarm{job="rabbitmq-exporter",instance="e1:9419",cluster="shop",node="rabbit@r1",self="1"} 0
  rabbitmq_node_disk_free_alarm{job="rabbitmq-exporter",instance="e1:9419",cluster="shop",node="rabbit@r1",self="1"} 0
  rabbitmq_node_mem_used{job="rabbitmq-exporter",instance="e1:9419",cluster="shop",node="rabbit@r1",self="1"} 100
  rabbitmq_node_mem_limit{job="rabbitmq-exporter",instance="e1:9419",cluster="shop",node="rabbit@r1",self="1"} 1000
  rabbitmq_fd_used{job="rabbitmq-exporter",instance="e1:9419",cluster="shop",node="rabbit@r1",self="1"} 40
  rabbitmq_fd_available{job="rabbitmq-exporter",instance="e1:9419",cluster="shop",node="rabbit@r1",self="1"} 1000
  rabbitmq_running{job="rabbitmq-exporter",instance="e1:9419",cluster="shop",node="rabbit@r2",self="0"} 1
  rabbitmq_partitions{job="rabbitmq-exporter",instance="e1:9419",cluster="shop",node="rabbit@r2",self="0"} 0
  rabbitmq_node_mem_alarm{job="rabbitmq-exporter",instance="e1:9419",cluster="shop",node="rabbit@r2",self="0"} 0
  rabbitmq_node_disk_free_alarm{job="rabbitmq-exporter",instance="e1:9419",cluster="shop",node="rabbit@r2",self="0"} 0
  rabbitmq_node_mem_used{job="rabbitmq-exporter",instance="e1:9419",cluster="shop",node="rabbit@r2",self="0"} 100
  rabbitmq_node_mem_limit{job="rabbitmq-exporter",instance="e1:9419",cluster="shop",node="rabbit@r2",self="0"} 1000
  rabbitmq_fd_used{job="rabbitmq-exporter",instance="e1:9419",cluster="shop",node="rabbit@r2",self="0"} 40
  rabbitmq_fd_available{job="rabbitmq-exporter",instance="e1:9419",cluster="shop",node="rabbit@r2",self="0"} 1000
  rabbitmq_running{job="rabbitmq-exporter",instance="e1:9419",cluster="shop",node="rabbit@r3",self="0"} 1
  rabbitmq_partitions{job="rabbitmq-exporter",instance="e1:9419",cluster="shop",node="rabbit@r3",self="0"} 0
  rabbitmq_node_mem_alarm{job="rabbitmq-exporter",instance="e1:9419",cluster="shop",node="rabbit@r3",self="0"} 0
  rabbitmq_node_disk_free_alarm{job="rabbitmq-exporter",instance="e1:9419",cluster="shop",node="rabbit@r3",self="0"} 0
  rabbitmq_node_mem_used{job="rabbitmq-exporter",instance="e1:9419",cluster="shop",node="rabbit@r3",self="0"} 100
  rabbitmq_node_mem_limit{job="rabbitmq-exporter",instance="e1:9419",cluster="shop",node="rabbit@r3",self="0"} 1000
  rabbitmq_fd_used{job="rabbitmq-exporter",instance="e1:9419",cluster="shop",node="rabbit@r3",self="0"} 40
  rabbitmq_fd_available{job="rabbitmq-exporter",instance="e1:9419",cluster="shop",node="rabbit@r3",self="0"} 1000
  rabbitmq_queue_messages_ready_global{job="rabbitmq-exporter",instance="e1:9419",cluster="shop"} 12
  rabbitmq_running{job="rabbitmq-exporter",instance="e2:9419",cluster="shop",node="rabbit@r1",self="0"} 1
  rabbitmq_partitions{job="rabbitmq-exporter",instance="e2:9419",cluster="shop",node="rabbit@r1",self="0"} 0
  rabbitmq_node_mem_alarm{job="rabbitmq-exporter",instance="e2:9419",cluster="shop",node="rabbit@r1",self="0"} 0
  rabbitmq_node_disk_free_alarm{job="rabbitmq-exporter",instance="e2:9419",cluster="shop",node="rabbit@r1",self="0"} 0
  rabbitmq_node_mem_used{job="rabbitmq-exporter",instance="e2:9419",cluster="shop",node="rabbit@r1",self="0"} 100
  rabbitmq_node_mem_limit{job="rabbitmq-exporter",instance="e2:9419",cluster="shop",node="rabbit@r1",self="0"} 1000
  rabbitmq_fd_used{job="rabbitmq-exporter",instance="e2:9419",cluster="shop",node="rabbit@r1",self="0"} 40
  rabbitmq_fd_available{job="rabbitmq-exporter",instance="e2:9419",cluster="shop",node="rabbit@r1",self="0"} 1000
  rabbitmq_running{job="rabbitmq-exporter",instance="e2:9419",cluster="shop",node="rabbit@r2",self="1"} 1
  rabbitmq_partitions{job="rabbitmq-exporter",instance="e2:9419",cluster="shop",node="rabbit@r2",self="1"} 0
  rabbitmq_node_mem_alarm{job="rabbitmq-exporter",instance="e2:9419",cluster="shop",node="rabbit@r2",self="1"} 0
  rabbitmq_node_disk_free_alarm{job="rabbitmq-exporter",instance="e2:9419",cluster="shop",node="rabbit@r2",self="1"} 0
  rabbitmq_node_mem_used{job="rabbitmq-exporter",instance="e2:9419",cluster="shop",node="rabbit@r2",self="1"} 100
  rabbitmq_node_mem_limit{job="rabbitmq-exporter",instance="e2:9419",cluster="shop",node="rabbit@r2",self="1"} 1000
  rabbitmq_fd_used{job="rabbitmq-exporter",instance="e2:9419",cluster="shop",node="rabbit@r2",self="1"} 40
  rabbitmq_fd_available{job="rabbitmq-exporter",instance="e2:9419",cluster="shop",node="rabbit@r2",self="1"} 1000
  rabbitmq_running{job="rabbitmq-exporter",instance="e2:9419",cluster="shop",node="rabbit@r3",self="0"} 1
  rabbitmq_partitions{job="rabbitmq-exporter",instance="e2:9419",cluster="shop",node="rabbit@r3",self="0"} 0
  rabbitmq_node_mem_alarm{job="rabbitmq-exporter",instance="e2:9419",cluster="shop",node="rabbit@r3",self="0"} 0
  rabbitmq_node_disk_free_alarm{job="rabbitmq-exporter",instance="e2:9419",cluster="shop",node="rabbit@r3",self="0"} 0
  rabbitmq_node_mem_used{job="rabbitmq-exporter",instance="e2:9419",cluster="shop",node="rabbit@r3",self="0"} 100
  rabbitmq_node_mem_limit{job="rabbitmq-exporter",instance="e2:9419",cluster="shop",node="rabbit@r3",self="0"} 1000
  rabbitmq_fd_used{job="rabbitmq-exporter",instance="e2:9419",cluster="shop",node="rabbit@r3",self="0"} 40
  rabbitmq_fd_available{job="rabbitmq-exporter",instance="e2:9419",cluster="shop",node="rabbit@r3",self="0"} 1000
  rabbitmq_queue_messages_ready_global{job="rabbitmq-exporter",instance="e2:9419",cluster="shop"} 12
  rabbitmq_queue_consumers{job="rabbitmq-exporter",instance="e1:9419",vhost="shop",queue="orders"} 1
  rabbitmq_queue_messages_ready{job="rabbitmq-exporter",instance="e1:9419",vhost="shop",queue="orders"} 0
  rabbitmq_queue_consumers{job="rabbitmq-exporter",instance="e1:9419",vhost="shop",queue="nightly"} 0
  rabbitmq_queue_messages_ready{job="rabbitmq-exporter",instance="e1:9419",vhost="shop",queue="nightly"} 0
  rabbitmq_queue_consumers{job="rabbitmq-exporter",instance="e1:9419",vhost="shop",queue="orders.DLQ"} 0
  rabbitmq_queue_consumers{job="something-else",instance="e1:9419",vhost="shop",queue="orders"} 1
  rabbitmq_queue_messages_ready{job="something-else",instance="e1:9419",vhost="shop",queue="nightly"} 5
tests:
  all nodes work:
    parameters: &usual { rabbitmq_nodes: 3 }
    expect: { cluster: healthy, rabbitmq-exporter/up: healthy, rabbitmq-exporter/reachable: healthy, rabbitmq-exporter/running: healthy, rabbitmq-exporter/partitions: healthy, rabbitmq-exporter/memory-alarm: healthy, rabbitmq-exporter/disk-alarm: healthy, rabbitmq-exporter/memory: healthy, rabbitmq-exporter/descriptors: healthy, rabbitmq-exporter/ready: healthy }
  everyday event, one exporter is gone:
    parameters: *usual
    remove: ['up{instance="e2:9419"}', 'rabbitmq_up{instance="e2:9419"}', 'rabbitmq_running{instance="e2:9419"}']
    expect: { cluster: healthy }
  a target does not answer:
    parameters: *usual
    set: { 'up{instance="e2:9419"}': 0 }
    expect: { rabbitmq-exporter/up: healthy }
  no target answers:
    parameters: *usual
    set: { up: 0 }
    expect: { rabbitmq-exporter/up: critical }
  one exporter does not reach the API:
    parameters: *usual
    set: { 'rabbitmq_up{instance="e2:9419"}': 0 }
    expect: { rabbitmq-exporter/reachable: healthy }
  no exporter reaches the API, and none tells of nodes:
    parameters: *usual
    set: { rabbitmq_up: 0 }
    remove: [rabbitmq_running, rabbitmq_partitions, rabbitmq_node_mem_alarm, rabbitmq_node_disk_free_alarm, rabbitmq_node_mem_used, rabbitmq_node_mem_limit, rabbitmq_fd_used, rabbitmq_fd_available, rabbitmq_queue_messages_ready_global]
    expect: { rabbitmq-exporter: critical, rabbitmq-exporter/reachable: critical, rabbitmq-exporter/running: critical, rabbitmq-exporter/seen: unknown, rabbitmq-exporter/partitions: unknown, rabbitmq-exporter/memory-alarm: unknown, rabbitmq-exporter/disk-alarm: unknown, rabbitmq-exporter/memory: unknown, rabbitmq-exporter/descriptors: unknown, rabbitmq-exporter/ready: unknown }
  nobody tells:
    parameters: *usual
    without: [e1, e2]
    expect: { rabbitmq-exporter: critical, rabbitmq-exporter/up: critical, rabbitmq-exporter/reachable: critical, rabbitmq-exporter/running: critical }
  a node does not run, and is told of by nothing else:
    parameters: *usual
    set: { 'rabbitmq_running{node="rabbit@r3"}': 0 }
    remove: ['rabbitmq_partitions{node="rabbit@r3"}', 'rabbitmq_node_mem_alarm{node="rabbit@r3"}', 'rabbitmq_node_disk_free_alarm{node="rabbit@r3"}', 'rabbitmq_node_mem_used{node="rabbit@r3"}', 'rabbitmq_node_mem_limit{node="rabbit@r3"}', 'rabbitmq_fd_used{node="rabbit@r3"}', 'rabbitmq_fd_available{node="rabbit@r3"}']
    expect: { rabbitmq-exporter: warning, rabbitmq-exporter/running: warning, rabbitmq-exporter/running/rabbit@r3: critical, rabbitmq-exporter/seen: warning, rabbitmq-exporter/partitions: warning, rabbitmq-exporter/memory-alarm: warning, rabbitmq-exporter/disk-alarm: warning, rabbitmq-exporter/memory: warning, rabbitmq-exporter/descriptors: warning }
  outage, two nodes do not run:
    parameters: *usual
    set: { 'rabbitmq_running{node=~"rabbit@r2|rabbit@r3"}': 0 }
    expect: { rabbitmq-exporter/running: critical }
  two nodes are gone from the cluster:
    parameters: *usual
    remove: 'rabbitmq_running{node=~"rabbit@r2|rabbit@r3"}'
    expect: { rabbitmq-exporter/running: critical }
  one exporter sees two nodes down, the other none:
    parameters: *usual
    set: { 'rabbitmq_running{instance="e2:9419",node=~"rabbit@r2|rabbit@r3"}': 0 }
    expect: { rabbitmq-exporter: warning, rabbitmq-exporter/running: healthy, rabbitmq-exporter/seen: warning, 'rabbitmq-exporter/seen/e2:9419': critical }
  each exporter sees two nodes, and together they see three:
    parameters: *usual
    set: { 'rabbitmq_running{instance="e1:9419",node="rabbit@r3"}': 0, 'rabbitmq_running{instance="e2:9419",node="rabbit@r2"}': 0 }
    expect: { rabbitmq-exporter: warning, rabbitmq-exporter/running: healthy, rabbitmq-exporter/seen: warning }
  each of three nodes has formed a cluster of its own, and knows no other:
    parameters: *usual
    remove: ['rabbitmq_running{instance="e1:9419",node!="rabbit@r1"}', 'rabbitmq_running{instance="e2:9419",node!="rabbit@r2"}']
    add: { 'rabbitmq_running{job="rabbitmq-exporter",instance="e3:9419",cluster="shop",node="rabbit@r3",self="1"}': 1 }
    expect: { rabbitmq-exporter: critical, rabbitmq-exporter/running: healthy, rabbitmq-exporter/partitions: healthy, rabbitmq-exporter/seen: critical }
  one of five nodes is split off:
    parameters: { rabbitmq_nodes: 5 }
    set: { 'rabbitmq_running{instance="e2:9419",node=~"rabbit@r[13]"}': 0 }
    add: { 'rabbitmq_running{job="rabbitmq-exporter",instance="e1:9419",cluster="shop",node="rabbit@r4",self="0"}': 1, 'rabbitmq_running{job="rabbitmq-exporter",instance="e1:9419",cluster="shop",node="rabbit@r5",self="0"}': 1 }
    expect: { rabbitmq-exporter/running: healthy, 'rabbitmq-exporter/seen/e1:9419': healthy, 'rabbitmq-exporter/seen/e2:9419': critical, rabbitmq-exporter/seen: warning }
  one exporter sees a partition on one node:
    parameters: *usual
    set: { 'rabbitmq_partitions{instance="e2:9419",node="rabbit@r3"}': 1 }
    expect: { rabbitmq-exporter/partitions: critical, rabbitmq-exporter/partitions/rabbit@r3: critical }
  outage, an alarm about memory:
    parameters: *usual
    set: { 'rabbitmq_node_mem_alarm{node="rabbit@r3"}': 1 }
    expect: { rabbitmq-exporter/memory-alarm: critical }
  an alarm about disk space:
    parameters: *usual
    set: { 'rabbitmq_node_disk_free_alarm{node="rabbit@r3"}': 1 }
    expect: { rabbitmq-exporter/disk-alarm: critical }
  90 % of the memory:
    parameters: *usual
    set: { rabbitmq_node_mem_used: 900 }
    expect: { rabbitmq-exporter/memory: healthy }
  91 % of the memory of one node:
    parameters: *usual
    set: { 'rabbitmq_node_mem_used{node="rabbit@r3"}': 910 }
    expect: { rabbitmq-exporter/memory: warning, rabbitmq-exporter/memory/rabbit@r3: warning }
  no memory is used:
    parameters: *usual
    set: { rabbitmq_node_mem_used: 0 }
    expect: { rabbitmq-exporter/memory/rabbit@r1: healthy }
  less memory than none:
    parameters: *usual
    set: { rabbitmq_node_mem_used: -1 }
    expect: { rabbitmq-exporter/memory/rabbit@r1: silent }
  a limit of one byte:
    parameters: *usual
    set: { rabbitmq_node_mem_limit: 1, rabbitmq_node_mem_used: 0 }
    expect: { rabbitmq-exporter/memory/rabbit@r1: healthy }
  no limit of memory:
    parameters: *usual
    set: { rabbitmq_node_mem_limit: 0 }
    expect: { rabbitmq-exporter/memory/rabbit@r1: silent }
  90 % of the file descriptors:
    parameters: *usual
    set: { rabbitmq_fd_used: 900 }
    expect: { rabbitmq-exporter/descriptors: healthy }
  91 % of the file descriptors of one node:
    parameters: *usual
    set: { 'rabbitmq_fd_used{node="rabbit@r3"}': 910 }
    expect: { rabbitmq-exporter/descriptors: warning }
  outage, no file descriptor is left on one node:
    parameters: *usual
    set: { 'rabbitmq_fd_used{node="rabbit@r3"}': 1000 }
    expect: { rabbitmq-exporter/descriptors: critical }
  no file descriptor is used:
    parameters: *usual
    set: { rabbitmq_fd_used: 0 }
    expect: { rabbitmq-exporter/descriptors/rabbit@r1: healthy }
  fewer file descriptors than none:
    parameters: *usual
    set: { rabbitmq_fd_used: -1 }
    expect: { rabbitmq-exporter/descriptors/rabbit@r1: silent }
  1000 messages wait:
    parameters: *usual
    set: { rabbitmq_queue_messages_ready_global: 1000 }
    expect: { rabbitmq-exporter/ready: healthy }
  1001 messages wait, as one exporter sees it:
    parameters: *usual
    set: { 'rabbitmq_queue_messages_ready_global{instance="e1:9419"}': 1001 }
    expect: { rabbitmq-exporter/ready: warning }
  trouble that stays:
    parameters: *usual
    steps:
      - at: 1m
        set: { 'rabbitmq_running{instance="e2:9419",node!="rabbit@r2"}': 0, rabbitmq_node_mem_alarm: 1, rabbitmq_node_disk_free_alarm: 1, rabbitmq_node_mem_used: 1000, rabbitmq_fd_used: 1000, rabbitmq_queue_messages_ready_global: 100000 }
        expect: { rabbitmq-exporter: healthy }
      - { at: 1m59s, expect: { rabbitmq-exporter: healthy } }
      - { at: 2m, expect: { rabbitmq-exporter/seen: warning, rabbitmq-exporter/memory-alarm: critical, rabbitmq-exporter/disk-alarm: critical, rabbitmq-exporter/memory: healthy } }
      - { at: 2m59s, expect: { rabbitmq-exporter/memory: healthy, rabbitmq-exporter/descriptors: healthy, rabbitmq-exporter/ready: healthy } }
      - { at: 3m, expect: { rabbitmq-exporter/memory: warning, rabbitmq-exporter/descriptors: critical, rabbitmq-exporter/ready: warning } }
  everyday event, a new cluster has no queue:
    parameters: *usual
    remove: rabbitmq_queue_messages_ready_global
    expect: { cluster: healthy, rabbitmq-exporter/ready: healthy }
  everyday event, a node restarts:
    parameters: *usual
    steps:
      - { at: 1m, set: { 'rabbitmq_running{node="rabbit@r3"}': 0 }, remove: ['{node="rabbit@r3",__name__!="rabbitmq_running"}'], expect: { cluster: healthy } }
      - { at: 1m59s, expect: { cluster: healthy } }
      - { at: 2m, expect: { rabbitmq-exporter/running: warning, rabbitmq-exporter/seen: warning } }
  no exporter answers, but something else does:
    parameters: *usual
    set: { 'up{job="rabbitmq-exporter"}': 0 }
    expect: { rabbitmq-exporter/up: critical }
  a memory alarm ends while publishers are blocked:
    parameters: *usual
    set: { rabbitmq_node_mem_alarm: 1 }
    steps:
      - { at: 2m, expect: { rabbitmq-exporter/memory-alarm: critical } }
      - { at: 3m, set: { rabbitmq_node_mem_alarm: 0 }, expect: { rabbitmq-exporter/memory-alarm: critical } }
      - { at: 3m59s, expect: { rabbitmq-exporter/memory-alarm: critical } }
      - { at: 4m, expect: { rabbitmq-exporter/memory-alarm: healthy } }
  outage, messages wait and nobody consumes them:
    parameters: *usual
    steps:
      - { at: 0m, expect: { cluster: healthy } }
      - { at: 1m, set: &stopped { 'rabbitmq_queue_consumers{job="rabbitmq-exporter",queue="orders"}': 0, 'rabbitmq_queue_messages_ready{job="rabbitmq-exporter",queue="orders"}': 1 } }
      - { at: 2m59s, expect: { cluster: healthy } }
      - { at: 3m, expect: { cluster: warning, rabbitmq-exporter/unconsumed: warning } }
  everyday event, all consumers restart:
    parameters: *usual
    steps:
      - { at: 0m, expect: { cluster: healthy } }
      - { at: 1m, set: *stopped }
      - { at: 2m45s, expect: { cluster: healthy } }
      - { at: 2m50s, set: { 'rabbitmq_queue_consumers{job="rabbitmq-exporter",queue="orders"}': 1 } }
      - { at: 7m, expect: { cluster: healthy } }
  everyday event, messages wait for a nightly job:
    parameters: { rabbitmq_nodes: 3, rabbitmq_ignored_queues: [nightly] }
    set: { 'rabbitmq_queue_messages_ready{job="rabbitmq-exporter",queue="nightly"}': 1 }
    expect: { cluster: healthy }
  everyday event, messages lie in a dead-letter queue:
    parameters: *usual
    add: { 'rabbitmq_queue_messages_ready{job="rabbitmq-exporter",instance="e1:9419",vhost="shop",queue="orders.DLQ"}': 7 }
    expect: { cluster: healthy }
  one of three exporters misses a node:
    parameters: { rabbitmq_nodes: 3 }
    samples: |
      rabbitmq_running{job="rabbitmq-exporter",instance="e1:9419",cluster="shop",node="rabbit@r1"} 1
      rabbitmq_running{job="rabbitmq-exporter",instance="e1:9419",cluster="shop",node="rabbit@r2"} 1
      rabbitmq_running{job="rabbitmq-exporter",instance="e1:9419",cluster="shop",node="rabbit@r3"} 0
      rabbitmq_running{job="rabbitmq-exporter",instance="e2:9419",cluster="shop",node="rabbit@r1"} 1
      rabbitmq_running{job="rabbitmq-exporter",instance="e2:9419",cluster="shop",node="rabbit@r2"} 1
      rabbitmq_running{job="rabbitmq-exporter",instance="e2:9419",cluster="shop",node="rabbit@r3"} 1
      rabbitmq_running{job="rabbitmq-exporter",instance="e3:9419",cluster="shop",node="rabbit@r1"} 1
      rabbitmq_running{job="rabbitmq-exporter",instance="e3:9419",cluster="shop",node="rabbit@r2"} 1
      rabbitmq_running{job="rabbitmq-exporter",instance="e3:9419",cluster="shop",node="rabbit@r3"} 1
    expect: { rabbitmq-exporter/seen: warning }
  only one of two exporters sees the messages of a queue without consumers:
    parameters: { rabbitmq_nodes: 3 }
    add: { 'rabbitmq_queue_messages_ready{job="rabbitmq-exporter",instance="e2:9419",vhost="shop",queue="nightly"}': 5 }
    expect: { rabbitmq-exporter/unconsumed: warning }
