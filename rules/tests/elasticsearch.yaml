# Elasticsearch, three nodes, one exporter.
panopticon-tests: 1
rules: ../elasticsearch.yaml
samples: |
  up{job="something-else",instance="o1:80"} 1
  up{job="elasticsearch",instance="x:9114"} 1
  elasticsearch_cluster_health_status{job="elasticsearch",instance="x:9114",cluster="logs",color="green"} 1
  elasticsearch_cluster_health_status{job="elasticsearch",instance="x:9114",cluster="logs",color="yellow"} 0
  elasticsearch_cluster_health_status{job="elasticsearch",instance="x:9114",cluster="logs",color="red"} 0
  elasticsearch_cluster_health_number_of_nodes{job="elasticsearch",instance="x:9114",cluster="logs"} 3
  elasticsearch_cluster_health_unassigned_shards{job="elasticsearch",instance="x:9114",cluster="logs"} 0
  elasticsearch_jvm_memory_used_bytes{job="elasticsearch",instance="x:9114",name="e1",area="heap"} 500
  elasticsearch_jvm_memory_used_bytes{job="elasticsearch",instance="x:9114",name="e2",area="heap"} 500
  elasticsearch_jvm_memory_used_bytes{job="elasticsearch",instance="x:9114",name="e3",area="heap"} 500
  elasticsearch_jvm_memory_used_bytes{job="elasticsearch",instance="x:9114",name="e1",area="non-heap"} 900
  elasticsearch_jvm_memory_used_bytes{job="elasticsearch",instance="x:9114",name="e2",area="non-heap"} 900
  elasticsearch_jvm_memory_used_bytes{job="elasticsearch",instance="x:9114",name="e3",area="non-heap"} 900
  elasticsearch_jvm_memory_max_bytes{job="elasticsearch",instance="x:9114",name="e1",area="heap"} 1000
  elasticsearch_jvm_memory_max_bytes{job="elasticsearch",instance="x:9114",name="e2",area="heap"} 1000
  elasticsearch_jvm_memory_max_bytes{job="elasticsearch",instance="x:9114",name="e3",area="heap"} 1000
  elasticsearch_filesystem_data_available_bytes{job="elasticsearch",instance="x:9114",name="e1",mount="/ (/dev/sda)",path="/data"} 500
  elasticsearch_filesystem_data_available_bytes{job="elasticsearch",instance="x:9114",name="e2",mount="/ (/dev/sda)",path="/data"} 500
  elasticsearch_filesystem_data_available_bytes{job="elasticsearch",instance="x:9114",name="e3",mount="/ (/dev/sda)",path="/data"} 500
  elasticsearch_filesystem_data_size_bytes{job="elasticsearch",instance="x:9114",name="e1",mount="/ (/dev/sda)",path="/data"} 1000
  elasticsearch_filesystem_data_size_bytes{job="elasticsearch",instance="x:9114",name="e2",mount="/ (/dev/sda)",path="/data"} 1000
  elasticsearch_filesystem_data_size_bytes{job="elasticsearch",instance="x:9114",name="e3",mount="/ (/dev/sda)",path="/data"} 1000
tests:
  all nodes work:
    parameters: &usual { elasticsearch_nodes: 3 }
    expect: { cluster: healthy, elasticsearch/up: healthy, elasticsearch/status: healthy, elasticsearch/heap: healthy }
    root-causes: []
  nobody answers:
    parameters: *usual
    without: x
    expect: { elasticsearch: critical, elasticsearch/up: critical, elasticsearch/status: critical, elasticsearch/nodes: critical, elasticsearch/unassigned: critical, elasticsearch/heap: unknown, elasticsearch/disk: unknown }
  the exporter is down:
    parameters: *usual
    set: { up: 0 }
    expect: { elasticsearch/up: critical }
  a second exporter is down:
    parameters: *usual
    add: { 'up{job="elasticsearch",instance="y:9114"}': 0 }
    expect: { elasticsearch/up: healthy }
  yellow:
    parameters: *usual
    set: { 'elasticsearch_cluster_health_status{color="green"}': 0, 'elasticsearch_cluster_health_status{color="yellow"}': 1 }
    expect: { elasticsearch/status: warning }
  outage, a primary shard is lost:
    parameters: *usual
    set: { 'elasticsearch_cluster_health_status{color="green"}': 0, 'elasticsearch_cluster_health_status{color="red"}': 1 }
    expect: { elasticsearch/status: critical }
  no colour at all:
    parameters: *usual
    set: { elasticsearch_cluster_health_status: 0 }
    expect: { elasticsearch/status: critical }
  two exporters do not agree, green and yellow:
    parameters: *usual
    add: { 'elasticsearch_cluster_health_status{job="elasticsearch",instance="y:9114",color="yellow"}': 1 }
    expect: { elasticsearch/status: warning }
  two exporters do not agree, green and red:
    parameters: *usual
    add: { 'elasticsearch_cluster_health_status{job="elasticsearch",instance="y:9114",color="red"}': 1 }
    expect: { elasticsearch/status: critical }
  two exporters do not agree, yellow and red:
    parameters: *usual
    set: { 'elasticsearch_cluster_health_status{color="green"}': 0, 'elasticsearch_cluster_health_status{color="yellow"}': 1 }
    add: { 'elasticsearch_cluster_health_status{job="elasticsearch",instance="y:9114",color="red"}': 1 }
    expect: { elasticsearch/status: critical }
  a node is gone:
    parameters: *usual
    set: { elasticsearch_cluster_health_number_of_nodes: 2 }
    expect: { elasticsearch/nodes: warning }
  two nodes are gone:
    parameters: *usual
    set: { elasticsearch_cluster_health_number_of_nodes: 1 }
    expect: { elasticsearch/nodes: critical }
  a node too many:
    parameters: *usual
    set: { elasticsearch_cluster_health_number_of_nodes: 4 }
    expect: { elasticsearch/nodes: healthy }
    explains: expected value <= elasticsearch_nodes
  a shard without a node:
    parameters: *usual
    set: { elasticsearch_cluster_health_unassigned_shards: 1 }
    expect: { elasticsearch/unassigned: warning }
  80 % of the heap:
    parameters: *usual
    set: { 'elasticsearch_jvm_memory_used_bytes{name="e2"}': 800 }
    expect: { elasticsearch/heap: healthy }
  81 % of the heap:
    parameters: *usual
    set: { 'elasticsearch_jvm_memory_used_bytes{name="e2"}': 810 }
    expect: { elasticsearch/heap: warning }
  90 % of the heap:
    parameters: *usual
    set: { 'elasticsearch_jvm_memory_used_bytes{name="e2"}': 900 }
    expect: { elasticsearch/heap: warning }
  91 % of the heap:
    parameters: *usual
    set: { 'elasticsearch_jvm_memory_used_bytes{name="e2"}': 910 }
    expect: { elasticsearch/heap: critical }
  a heap without use:
    parameters: *usual
    set: { elasticsearch_jvm_memory_used_bytes: 0 }
    expect: { elasticsearch/heap/e1: healthy }
  a heap that cannot be:
    parameters: *usual
    set: { elasticsearch_jvm_memory_used_bytes: -1 }
    expect: { elasticsearch/heap/e1: silent }
  20 % of the disk:
    parameters: *usual
    set: { 'elasticsearch_filesystem_data_available_bytes{name="e2"}': 200 }
    expect: { elasticsearch/disk: healthy }
  19 % of the disk:
    parameters: *usual
    set: { 'elasticsearch_filesystem_data_available_bytes{name="e2"}': 190 }
    expect: { elasticsearch/disk: warning }
  10 % of the disk:
    parameters: *usual
    set: { 'elasticsearch_filesystem_data_available_bytes{name="e2"}': 100 }
    expect: { elasticsearch/disk: warning }
  9.9 % of the disk:
    parameters: *usual
    set: { 'elasticsearch_filesystem_data_available_bytes{name="e2"}': 99 }
    expect: { elasticsearch/disk: critical }
  outage, a full disk:
    parameters: *usual
    set: { elasticsearch_filesystem_data_available_bytes: 0 }
    expect: { elasticsearch/disk/e1: critical }
  a disk that cannot be:
    parameters: *usual
    set: { elasticsearch_filesystem_data_available_bytes: -1 }
    expect: { elasticsearch/disk/e1: silent }
  trouble that stays:
    parameters: *usual
    steps:
      - { at: 1m, set: { elasticsearch_cluster_health_unassigned_shards: 1, 'elasticsearch_jvm_memory_used_bytes{area="heap"}': 1000, elasticsearch_filesystem_data_available_bytes: 1 }, expect: { elasticsearch: healthy } }
      - { at: 2m59s, expect: { elasticsearch/unassigned: healthy, elasticsearch/disk: healthy } }
      - { at: 3m, expect: { elasticsearch/unassigned: warning, elasticsearch/disk: critical, elasticsearch/heap: healthy } }
      - { at: 15m59s, expect: { elasticsearch/heap: healthy } }
      - { at: 16m, expect: { elasticsearch/heap: critical } }
  everyday event, a rolling restart, one node after the other:
    parameters: *usual
    steps:
      - { at: 1m, set: &without-one { elasticsearch_cluster_health_number_of_nodes: 2, elasticsearch_cluster_health_unassigned_shards: 40, 'elasticsearch_cluster_health_status{color="green"}': 0, 'elasticsearch_cluster_health_status{color="yellow"}': 1 }, expect: { cluster: healthy } }
      - { at: 2m30s, expect: { cluster: healthy } }
      - { at: 2m45s, set: { elasticsearch_cluster_health_number_of_nodes: 3, elasticsearch_cluster_health_unassigned_shards: 0, 'elasticsearch_cluster_health_status{color="green"}': 1, 'elasticsearch_cluster_health_status{color="yellow"}': 0 }, expect: { cluster: healthy } }
      - { at: 3m, set: *without-one, expect: { cluster: healthy } }
      - { at: 4m59s, expect: { cluster: healthy } }
      - { at: 5m, expect: { elasticsearch/status: warning, elasticsearch/nodes: warning, elasticsearch/unassigned: warning } }
  outage, an election does not end:
    parameters: *usual
    steps:
      - { at: 1m, remove: [elasticsearch_cluster_health_status, elasticsearch_cluster_health_number_of_nodes, elasticsearch_cluster_health_unassigned_shards], expect: { elasticsearch: healthy } }
      - { at: 3m, expect: { elasticsearch/status: critical, elasticsearch/nodes: critical, elasticsearch/unassigned: critical } }
  the exporter does not come back:
    parameters: *usual
    steps:
      - { at: 1m, set: { up: 0 }, expect: { elasticsearch/up: healthy } }
      - { at: 1m59s, expect: { elasticsearch/up: healthy } }
      - { at: 2m, expect: { elasticsearch/up: critical } }
  a frozen node, whose cache fills the disk:
    parameters: { elasticsearch_nodes: 1 }
    samples: &frozen |
      elasticsearch_filesystem_data_size_bytes{job="elasticsearch",instance="x:9114",cluster="logs",host="10.3.0.7",name="f1",es_master_node="false",es_data_node="false",es_ingest_node="false",es_client_node="true",mount="/data (/dev/nvme1n1)",path="/data"} 8000000000000
      elasticsearch_filesystem_data_available_bytes{job="elasticsearch",instance="x:9114",cluster="logs",host="10.3.0.7",name="f1",es_master_node="false",es_data_node="false",es_ingest_node="false",es_client_node="true",mount="/data (/dev/nvme1n1)",path="/data"} 21474836480
      elasticsearch_nodes_roles{job="elasticsearch",instance="x:9114",cluster="logs",host="10.3.0.7",name="f1",role="data"} 0
      elasticsearch_nodes_roles{job="elasticsearch",instance="x:9114",cluster="logs",host="10.3.0.7",name="f1",role="data_content"} 0
      elasticsearch_nodes_roles{job="elasticsearch",instance="x:9114",cluster="logs",host="10.3.0.7",name="f1",role="data_hot"} 0
      elasticsearch_nodes_roles{job="elasticsearch",instance="x:9114",cluster="logs",host="10.3.0.7",name="f1",role="data_warm"} 0
      elasticsearch_nodes_roles{job="elasticsearch",instance="x:9114",cluster="logs",host="10.3.0.7",name="f1",role="data_cold"} 0
      elasticsearch_nodes_roles{job="elasticsearch",instance="x:9114",cluster="logs",host="10.3.0.7",name="f1",role="data_frozen"} 1
    expect: { elasticsearch/disk: healthy }
  a frozen node with less than its cache leaves free:
    parameters: { elasticsearch_nodes: 1 }
    samples: *frozen
    set: { elasticsearch_filesystem_data_available_bytes: 21474836479 }
    expect: { elasticsearch/disk: warning }
  a small frozen node with 5 % free:
    parameters: { elasticsearch_nodes: 1 }
    samples: *frozen
    set: { elasticsearch_filesystem_data_size_bytes: 1000, elasticsearch_filesystem_data_available_bytes: 50 }
    expect: { elasticsearch/disk: healthy }
  a small frozen node with less than 5 % free:
    parameters: { elasticsearch_nodes: 1 }
    samples: *frozen
    set: { elasticsearch_filesystem_data_size_bytes: 1000, elasticsearch_filesystem_data_available_bytes: 49 }
    expect: { elasticsearch/disk: warning }
  a node with hot and frozen data is not meant to be full:
    parameters: { elasticsearch_nodes: 1 }
    samples: *frozen
    set: { 'elasticsearch_nodes_roles{role="data_hot"}': 1 }
    expect: { elasticsearch/disk: critical }
  an exporter that knows no tiers takes a full hot node for no data node:
    parameters: { elasticsearch_nodes: 1 }
    samples: |
      elasticsearch_filesystem_data_size_bytes{job="elasticsearch",instance="x:9114",cluster="logs",name="h1",es_data_node="false",mount="/ (/dev/sda)",path="/data"} 1000
      elasticsearch_filesystem_data_available_bytes{job="elasticsearch",instance="x:9114",cluster="logs",name="h1",es_data_node="false",mount="/ (/dev/sda)",path="/data"} 60
      elasticsearch_nodes_roles{job="elasticsearch",instance="x:9114",cluster="logs",name="h1",role="client"} 1
    expect: { elasticsearch/disk: critical }
  a large disk with 200 GiB free:
    parameters: { elasticsearch_nodes: 1 }
    samples: &large |
      elasticsearch_filesystem_data_size_bytes{job="elasticsearch",instance="x:9114",cluster="logs",name="w1",es_data_node="false",mount="/data (/dev/sdb)",path="/data"} 16000000000000
      elasticsearch_filesystem_data_available_bytes{job="elasticsearch",instance="x:9114",cluster="logs",name="w1",es_data_node="false",mount="/data (/dev/sdb)",path="/data"} 214748364800
      elasticsearch_nodes_roles{job="elasticsearch",instance="x:9114",cluster="logs",name="w1",role="data"} 0
      elasticsearch_nodes_roles{job="elasticsearch",instance="x:9114",cluster="logs",name="w1",role="data_warm"} 1
    expect: { elasticsearch/disk: healthy, elasticsearch/disk-before-8-5: healthy }
  a large disk with less than 200 GiB free:
    parameters: { elasticsearch_nodes: 1 }
    samples: *large
    set: { elasticsearch_filesystem_data_available_bytes: 214748364799 }
    expect: { elasticsearch/disk: warning }
  a large disk with 150 GiB free:
    parameters: { elasticsearch_nodes: 1 }
    samples: *large
    set: { elasticsearch_filesystem_data_available_bytes: 161061273600 }
    expect: { elasticsearch/disk: warning }
  a large disk with less than 150 GiB free:
    parameters: { elasticsearch_nodes: 1 }
    samples: *large
    set: { elasticsearch_filesystem_data_available_bytes: 161061273599 }
    expect: { elasticsearch/disk: critical }
  outage, a large disk of Elasticsearch 7 turns its indices read-only:
    parameters: { elasticsearch_nodes: 1 }
    samples: *large
    add: { 'elasticsearch_version{job="elasticsearch",instance="x:9114",cluster="logs",version="7.17.9"}': 1 }
    set: { elasticsearch_filesystem_data_available_bytes: 700000000000 }
    expect: { elasticsearch/disk: healthy, elasticsearch/disk-before-8-5: critical }
  10 % of a large disk, Elasticsearch 8.4:
    parameters: { elasticsearch_nodes: 1 }
    samples: *large
    add: { 'elasticsearch_version{job="elasticsearch",instance="x:9114",cluster="logs",version="8.4.3"}': 1 }
    set: { elasticsearch_filesystem_data_available_bytes: 1600000000000 }
    expect: { elasticsearch/disk-before-8-5: warning }
  20 % of a large disk, Elasticsearch 8.4:
    parameters: { elasticsearch_nodes: 1 }
    samples: *large
    add: { 'elasticsearch_version{job="elasticsearch",instance="x:9114",cluster="logs",version="8.4.3"}': 1 }
    set: { elasticsearch_filesystem_data_available_bytes: 3200000000000 }
    expect: { elasticsearch/disk-before-8-5: healthy }
  a large disk of Elasticsearch 7 fills while it is watched:
    parameters: { elasticsearch_nodes: 1 }
    samples: *large
    add: { 'elasticsearch_version{job="elasticsearch",instance="x:9114",cluster="logs",version="7.17.9"}': 1 }
    steps:
      - { at: 1m, set: { elasticsearch_filesystem_data_available_bytes: 3200000000000 }, expect: { elasticsearch/disk-before-8-5: healthy } }
      - { at: 10m, set: { elasticsearch_filesystem_data_available_bytes: 700000000000 }, expect: { elasticsearch/disk-before-8-5: healthy } }
      - { at: 11m59s, expect: { elasticsearch/disk-before-8-5: healthy } }
      - { at: 12m, expect: { elasticsearch/disk-before-8-5: critical } }
  an upgrade of Elasticsearch 7 makes room on a large disk:
    parameters: { elasticsearch_nodes: 1 }
    samples: *large
    add: { 'elasticsearch_version{job="elasticsearch",instance="x:9114",cluster="logs",version="7.17.9"}': 1, 'up{job="elasticsearch",instance="x:9114"}': 1 }
    steps:
      - { at: 1m, expect: { elasticsearch/disk-before-8-5: critical } }
      - { at: 10m, remove: elasticsearch_version }    # the check does not select the new version
      - { at: 20m, expect: { elasticsearch/disk-before-8-5: healthy } }
  outage, the majority of the master-eligible nodes is gone, and the exporter gets no answer on the cluster's health:
    parameters: *usual
    remove: [elasticsearch_cluster_health_status, elasticsearch_cluster_health_number_of_nodes, elasticsearch_cluster_health_unassigned_shards]
    expect: { elasticsearch: critical, elasticsearch/status: critical }
  an old Elasticsearch does not tell its disks:
    parameters: { elasticsearch_nodes: 1 }
    samples: *large
    add: { 'elasticsearch_version{job="elasticsearch",instance="x:9114",cluster="logs",version="7.17.9"}': 1 }
    remove: elasticsearch_filesystem_data_size_bytes
    expect: { elasticsearch/disk-before-8-5: unknown }
  a full disk of Elasticsearch 7:
    parameters: { elasticsearch_nodes: 1 }
    samples: *large
    add: { 'elasticsearch_version{job="elasticsearch",instance="x:9114",cluster="logs",version="7.17.9"}': 1 }
    set: { elasticsearch_filesystem_data_available_bytes: 0 }
    expect: { elasticsearch/disk-before-8-5: critical }
  a disk of Elasticsearch 7 that cannot be:
    parameters: { elasticsearch_nodes: 1 }
    samples: *large
    add: { 'elasticsearch_version{job="elasticsearch",instance="x:9114",cluster="logs",version="7.17.9"}': 1 }
    set: { elasticsearch_filesystem_data_available_bytes: -8000000000000 }
    expect: { elasticsearch/disk-before-8-5/logs: silent }
  no exporter answers, but something else does:
    parameters: *usual
    set: { 'up{job="elasticsearch"}': 0 }
    expect: { elasticsearch/up: critical }
  one of two nodes is left, and works:
    parameters: { elasticsearch_nodes: 2 }
    remove: '{name=~"e[23]"}'
    set: { elasticsearch_cluster_health_number_of_nodes: 1, 'elasticsearch_cluster_health_status{color="green"}': 0, 'elasticsearch_cluster_health_status{color="yellow"}': 1 }
    expect: { elasticsearch: warning, elasticsearch/nodes: warning, elasticsearch/heap: healthy, elasticsearch/disk: healthy }
  two exporters do not agree on nodes and shards:
    parameters: *usual
    add:
      'elasticsearch_cluster_health_number_of_nodes{job="elasticsearch",instance="y:9114",cluster="logs"}': 2
      'elasticsearch_cluster_health_unassigned_shards{job="elasticsearch",instance="y:9114",cluster="logs"}': 5
    expect: { elasticsearch/nodes: warning, elasticsearch/unassigned: warning }
  a frozen node of Elasticsearch 7:
    parameters: { elasticsearch_nodes: 1 }
    samples: *large
    add:
      'elasticsearch_version{job="elasticsearch",instance="x:9114",cluster="logs",version="7.17.9"}': 1
      'elasticsearch_filesystem_data_size_bytes{job="elasticsearch",instance="x:9114",cluster="logs",name="frozen-1",path="/data"}': 1000
      'elasticsearch_filesystem_data_available_bytes{job="elasticsearch",instance="x:9114",cluster="logs",name="frozen-1",path="/data"}': 60
    set: { 'elasticsearch_filesystem_data_available_bytes{name="w1"}': 9000000000000 }
    expect: { elasticsearch/disk: healthy, elasticsearch/disk-before-8-5: healthy }
  a large disk of Elasticsearch 8.15 with less than 10 % free:
    parameters: { elasticsearch_nodes: 1 }
    samples: |
      up{job="elasticsearch",instance="x:9114"} 1
      elasticsearch_version{job="elasticsearch",instance="x:9114",cluster="logs",version="8.15.0"} 1
      elasticsearch_filesystem_data_size_bytes{job="elasticsearch",instance="x:9114",cluster="logs",name="w1",es_data_node="false",path="/data"} 16000000000000
      elasticsearch_filesystem_data_available_bytes{job="elasticsearch",instance="x:9114",cluster="logs",name="w1",es_data_node="false",path="/data"} 700000000000
    expect: { elasticsearch/disk: healthy, elasticsearch/disk-before-8-5: healthy }
  everyday event, an election:
    parameters: *usual
    steps:
      - { at: 1m, remove: '{__name__=~"elasticsearch_cluster_health_.*"}', expect: { cluster: healthy } }
      - at: 1m30s
        add:
          'elasticsearch_cluster_health_status{job="elasticsearch",instance="x:9114",cluster="logs",color="green"}': 1
          'elasticsearch_cluster_health_status{job="elasticsearch",instance="x:9114",cluster="logs",color="yellow"}': 0
          'elasticsearch_cluster_health_status{job="elasticsearch",instance="x:9114",cluster="logs",color="red"}': 0
          'elasticsearch_cluster_health_number_of_nodes{job="elasticsearch",instance="x:9114",cluster="logs"}': 3
          'elasticsearch_cluster_health_unassigned_shards{job="elasticsearch",instance="x:9114",cluster="logs"}': 0
        expect: { cluster: healthy }
      - { at: 4m, expect: { cluster: healthy } }
  a frozen node that also has the role data:
    parameters: { elasticsearch_nodes: 1 }
    samples: *frozen
    set: { 'elasticsearch_nodes_roles{role="data"}': 1 }
    expect: { elasticsearch/disk: critical }
  one of two data paths is full:
    parameters: *usual
    add:
      'elasticsearch_filesystem_data_available_bytes{job="elasticsearch",instance="x:9114",name="e3",mount="/b (/dev/sdb)",path="/b"}': 120
      'elasticsearch_filesystem_data_size_bytes{job="elasticsearch",instance="x:9114",name="e3",mount="/b (/dev/sdb)",path="/b"}': 2000
    expect: { elasticsearch/disk: critical }
  everyday event, the cache of a frozen node fills:
    parameters: *usual
    add:
      'elasticsearch_nodes_roles{job="elasticsearch",instance="x:9114",name="e3",role="master"}': 0
      'elasticsearch_nodes_roles{job="elasticsearch",instance="x:9114",name="e3",role="data"}': 0
      'elasticsearch_nodes_roles{job="elasticsearch",instance="x:9114",name="e3",role="data_content"}': 0
      'elasticsearch_nodes_roles{job="elasticsearch",instance="x:9114",name="e3",role="data_hot"}': 0
      'elasticsearch_nodes_roles{job="elasticsearch",instance="x:9114",name="e3",role="data_warm"}': 0
      'elasticsearch_nodes_roles{job="elasticsearch",instance="x:9114",name="e3",role="data_cold"}': 0
    set: { 'elasticsearch_filesystem_data_available_bytes{name="e3"}': 80 }
    expect: { cluster: healthy }
  a dedicated master node is not meant to be full:
    parameters: *usual
    add:
      'elasticsearch_nodes_roles{job="elasticsearch",instance="x:9114",name="e3",role="master"}': 1
      'elasticsearch_nodes_roles{job="elasticsearch",instance="x:9114",name="e3",role="data"}': 0
      'elasticsearch_nodes_roles{job="elasticsearch",instance="x:9114",name="e3",role="data_content"}': 0
      'elasticsearch_nodes_roles{job="elasticsearch",instance="x:9114",name="e3",role="data_hot"}': 0
      'elasticsearch_nodes_roles{job="elasticsearch",instance="x:9114",name="e3",role="data_warm"}': 0
      'elasticsearch_nodes_roles{job="elasticsearch",instance="x:9114",name="e3",role="data_cold"}': 0
    set: { 'elasticsearch_filesystem_data_available_bytes{name="e3"}': 80 }
    expect: { elasticsearch/disk: critical }
  data paths of very different sizes are half full, Elasticsearch 7:
    parameters: *usual
    samples: |
      elasticsearch_version{job="elasticsearch",instance="x:9114",cluster="logs",version="7.17.9"} 1
      elasticsearch_filesystem_data_size_bytes{job="elasticsearch",instance="x:9114",cluster="logs",name="w1",path="/small"} 100
      elasticsearch_filesystem_data_available_bytes{job="elasticsearch",instance="x:9114",cluster="logs",name="w1",path="/small"} 50
      elasticsearch_filesystem_data_size_bytes{job="elasticsearch",instance="x:9114",cluster="logs",name="w1",path="/large"} 2000
      elasticsearch_filesystem_data_available_bytes{job="elasticsearch",instance="x:9114",cluster="logs",name="w1",path="/large"} 1000
    expect: { elasticsearch/disk/w1: healthy, elasticsearch/disk-before-8-5: healthy }
