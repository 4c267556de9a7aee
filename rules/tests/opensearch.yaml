# OpenSearch, three nodes.
panopticon-tests: 1
rules: ../opensearch.yaml
samples: |
  up{job="something-else",instance="o1:80"} 0
  up{job="opensearch",instance="o1:9200"} 1
  up{job="opensearch",instance="o2:9200"} 1
  up{job="opensearch",instance="o3:9200"} 1
  opensearch_cluster_status{job="opensearch",instance="o1:9200",cluster="logs"} 0
  opensearch_cluster_status{job="opensearch",instance="o2:9200",cluster="logs"} 0
  opensearch_cluster_status{job="opensearch",instance="o3:9200",cluster="logs"} 0
  opensearch_cluster_nodes_number{job="opensearch",instance="o1:9200",cluster="logs"} 3
  opensearch_cluster_nodes_number{job="opensearch",instance="o2:9200",cluster="logs"} 3
  opensearch_cluster_nodes_number{job="opensearch",instance="o3:9200",cluster="logs"} 3
  opensearch_jvm_mem_heap_used_percent{job="opensearch",instance="o1:9200",cluster="logs"} 40
  opensearch_jvm_mem_heap_used_percent{job="opensearch",instance="o2:9200",cluster="logs"} 40
  opensearch_jvm_mem_heap_used_percent{job="opensearch",instance="o3:9200",cluster="logs"} 40
  opensearch_fs_total_available_bytes{job="opensearch",instance="o1:9200"} 500
  opensearch_fs_total_available_bytes{job="opensearch",instance="o2:9200"} 500
  opensearch_fs_total_available_bytes{job="opensearch",instance="o3:9200"} 500
  opensearch_fs_total_total_bytes{job="opensearch",instance="o1:9200"} 1000
  opensearch_fs_total_total_bytes{job="opensearch",instance="o2:9200"} 1000
  opensearch_fs_total_total_bytes{job="opensearch",instance="o3:9200"} 1000
tests:
  all nodes work:
    parameters: &usual { opensearch_nodes: 3 }
    expect: { cluster: healthy, opensearch/up: healthy, opensearch/status: healthy, opensearch/nodes: healthy }
    root-causes: []
  a node is gone:
    parameters: *usual
    without: o3
    expect: { opensearch: warning, opensearch/up: warning, opensearch/status: warning, opensearch/nodes: warning, opensearch/heap: warning, opensearch/disk: warning }
  two nodes are gone:
    parameters: *usual
    without: [o2, o3]
    expect: { opensearch: critical, opensearch/up: critical, opensearch/status: critical, opensearch/nodes: critical, opensearch/heap: unknown, opensearch/disk: unknown }
  all nodes are gone:
    parameters: *usual
    without: [o1, o2, o3]
    expect: { opensearch/status: critical, opensearch/nodes: critical }
  a target does not answer:
    parameters: *usual
    set: { 'up{instance="o2:9200"}': 0 }
    expect: { opensearch/up: warning, opensearch/up/o2: critical }
  yellow:
    parameters: *usual
    set: { opensearch_cluster_status: 1 }
    expect: { opensearch/status: warning }
  outage, red:
    parameters: *usual
    set: { opensearch_cluster_status: 2 }
    expect: { opensearch/status: critical }
  a node that has lost the others calls the cluster red:
    parameters: *usual
    set: { 'opensearch_cluster_status{instance="o2:9200"}': 2 }
    expect: { opensearch/status: warning, opensearch/status/o2: critical, opensearch: warning }
  outage, no node finds a majority:
    parameters: *usual
    set: { opensearch_cluster_status: 2, opensearch_cluster_nodes_number: 1 }
    expect: { opensearch/status: critical, opensearch/nodes: critical }
  everyday event, a rolling restart:
    parameters: *usual
    steps:
      - { at: 1m, set: { 'up{instance="o1:9200"}': 0, opensearch_cluster_status: 1, opensearch_cluster_nodes_number: 2 }, expect: { cluster: healthy } }
      - { at: 2m30s, set: { up: 1, opensearch_cluster_status: 0, opensearch_cluster_nodes_number: 3 }, expect: { cluster: healthy } }
      - { at: 3m, set: { 'up{instance="o2:9200"}': 0, opensearch_cluster_status: 1, opensearch_cluster_nodes_number: 2 }, expect: { cluster: healthy } }
      - { at: 4m59s, expect: { cluster: healthy } }
      - { at: 5m, expect: { opensearch/up: warning, opensearch/status: warning, opensearch/nodes: warning } }
  one node sees two:
    parameters: *usual
    set: { 'opensearch_cluster_nodes_number{instance="o2:9200"}': 2 }
    expect: { opensearch/nodes: warning }
  everyday event, a node is added:
    parameters: *usual
    set: { opensearch_cluster_nodes_number: 4 }
    expect: { cluster: healthy, opensearch/nodes: healthy }
    explains: expected value <= opensearch_nodes
  75 % of the heap:
    parameters: *usual
    set: { opensearch_jvm_mem_heap_used_percent: 75 }
    expect: { opensearch/heap: healthy }
  76 % of the heap:
    parameters: *usual
    set: { 'opensearch_jvm_mem_heap_used_percent{instance="o2:9200"}': 76 }
    expect: { opensearch/heap: warning }
  15 % of the disk:
    parameters: *usual
    set: { 'opensearch_fs_total_available_bytes{instance="o2:9200"}': 150 }
    expect: { opensearch/disk: healthy }
  14.9 % of the disk:
    parameters: *usual
    set: { 'opensearch_fs_total_available_bytes{instance="o2:9200"}': 149 }
    expect: { opensearch/disk: warning }
  10 % of the disk:
    parameters: *usual
    set: { 'opensearch_fs_total_available_bytes{instance="o2:9200"}': 100 }
    expect: { opensearch/disk: warning }
  9.9 % of the disk:
    parameters: *usual
    set: { 'opensearch_fs_total_available_bytes{instance="o2:9200"}': 99 }
    expect: { opensearch/disk: critical }
  outage, a full disk:
    parameters: *usual
    set: { opensearch_fs_total_available_bytes: 0 }
    expect: { opensearch/disk/o1: critical }
  a disk that cannot be:
    parameters: *usual
    set: { opensearch_fs_total_available_bytes: -1 }
    expect: { opensearch/disk/o1: silent }
  trouble that stays:
    parameters: *usual
    steps:
      - { at: 1m, set: { opensearch_jvm_mem_heap_used_percent: 99, opensearch_fs_total_available_bytes: 1 }, expect: { opensearch: healthy } }
      - { at: 5m59s, expect: { opensearch/disk: healthy } }
      - { at: 6m, expect: { opensearch/disk: critical, opensearch/heap: healthy } }
      - { at: 10m59s, expect: { opensearch/heap: healthy } }
      - { at: 11m, expect: { opensearch/heap: warning } }
  one of two nodes is left, and works:
    parameters: { opensearch_nodes: 2 }
    remove: '{instance=~"o[23]:9200"}'
    set: { opensearch_cluster_nodes_number: 1, opensearch_cluster_status: 1 }
    expect: { opensearch: warning, opensearch/up: warning, opensearch/status: warning, opensearch/nodes: warning, opensearch/heap: healthy, opensearch/disk: healthy }
  outage, one of two nodes is left and may not work alone:
    parameters: { opensearch_nodes: 2 }
    remove: '{instance=~"o[23]:9200"}'
    set: { opensearch_cluster_status: 2 }
    expect: { opensearch: critical, opensearch/status: critical }
  outage, two of three nodes are on their own:
    parameters: *usual
    set: { 'opensearch_cluster_nodes_number{instance=~"o[23]:9200"}': 1 }
    expect: { opensearch/nodes: critical }
  everyday event, a heap fills up before it is collected:
    parameters: *usual
    steps:
      - { at: 1m, set: { 'opensearch_jvm_mem_heap_used_percent{instance="o2:9200"}': 84 }, expect: { cluster: healthy } }
      - { at: 4m, set: { opensearch_jvm_mem_heap_used_percent: 31 }, expect: { cluster: healthy } }
      - { at: 12m, expect: { cluster: healthy } }
  outage, one of two data paths is full:
    parameters: *usual
    add:
      'opensearch_fs_path_available_bytes{job="opensearch",instance="o2:9200",path="/a/nodes/0",mount="/a (/dev/sda)",type="xfs"}': 480
      'opensearch_fs_path_available_bytes{job="opensearch",instance="o2:9200",path="/b/nodes/0",mount="/b (/dev/sdb)",type="xfs"}': 20
      'opensearch_fs_path_total_bytes{job="opensearch",instance="o2:9200",path="/a/nodes/0",mount="/a (/dev/sda)",type="xfs"}': 500
      'opensearch_fs_path_total_bytes{job="opensearch",instance="o2:9200",path="/b/nodes/0",mount="/b (/dev/sdb)",type="xfs"}': 500
    expect: { cluster: critical, opensearch/disk/o2: critical }
  one instance is no target any more:
    parameters: *usual
    remove: '{instance="o3:9200"}'
    expect: { opensearch/up: warning, opensearch/status: warning, opensearch/nodes: warning }
