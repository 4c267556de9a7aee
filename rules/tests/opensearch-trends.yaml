# OpenSearch trends, three nodes.
panopticon-tests: 1
rules: ../opensearch-trends.yaml
interval: 30s
samples: |
  opensearch_cluster_shards_active_percent{job="opensearch",instance="o1:9200",cluster="a"} 100
  opensearch_cluster_shards_active_percent{job="opensearch",instance="o2:9200",cluster="a"} 100
  opensearch_cluster_shards_active_percent{job="opensearch",instance="o3:9200",cluster="a"} 100
  opensearch_cluster_pending_tasks_number{job="opensearch",instance="o1:9200",cluster="a"} 0
  opensearch_cluster_pending_tasks_number{job="opensearch",instance="o2:9200",cluster="a"} 0
  opensearch_cluster_pending_tasks_number{job="opensearch",instance="o3:9200",cluster="a"} 0
  opensearch_indices_indexing_is_throttled_bool{job="opensearch",instance="o1:9200",node="o1"} 0
  opensearch_indices_indexing_is_throttled_bool{job="opensearch",instance="o2:9200",node="o2"} 0
  opensearch_indices_indexing_is_throttled_bool{job="opensearch",instance="o3:9200",node="o3"} 0
tests:
  all is well:
    parameters: &usual { opensearch_nodes: 3 }
    answer: &well
      'max by (instance) (rate(opensearch_circuitbreaker_tripped_count{job="opensearch"}[5m]) * 300)': |
        a{instance="o1:9200"} 0
        a{instance="o2:9200"} 0
        a{instance="o3:9200"} 0
      'sum by (instance) (rate(opensearch_threadpool_threads_count{job="opensearch",name=~"bulk|write",type="completed"}[5m]))': |
        a{instance="o1:9200"} 100
        a{instance="o2:9200"} 100
        a{instance="o3:9200"} 100
      'sum by (instance) (rate(opensearch_threadpool_threads_count{job="opensearch",name=~"bulk|write",type="rejected"}[5m]))': |
        a{instance="o1:9200"} 0
        a{instance="o2:9200"} 0
        a{instance="o3:9200"} 0
    expect: { cluster: healthy, opensearch-trends/breakers: healthy, opensearch-trends/shards: healthy, opensearch-trends/rejections: healthy, opensearch-trends/waiting: healthy, opensearch-trends/throttled: healthy }
    root-causes: []
  nobody can compute anything:
    parameters: *usual
    expect: { opensearch-trends/breakers: unknown, opensearch-trends/rejections: unknown, opensearch-trends/shards: healthy }
  nobody tells:
    parameters: *usual
    answer:
      'max by (instance) (rate(opensearch_circuitbreaker_tripped_count{job="opensearch"}[5m]) * 300)': '# no sample'
      'sum by (instance) (rate(opensearch_threadpool_threads_count{job="opensearch",name=~"bulk|write",type="completed"}[5m]))': '# no sample'
      'sum by (instance) (rate(opensearch_threadpool_threads_count{job="opensearch",name=~"bulk|write",type="rejected"}[5m]))': '# no sample'
    expect: { opensearch-trends/breakers: unknown, opensearch-trends/rejections: unknown }
  one node does not tell:
    parameters: *usual
    series:
      'opensearch_circuitbreaker_tripped_count{job="opensearch",instance="o1:9200",name="parent"}': 0x20
      'opensearch_circuitbreaker_tripped_count{job="opensearch",instance="o2:9200",name="parent"}': 0x20
      'opensearch_threadpool_threads_count{job="opensearch",instance="o1:9200",name="write",type="completed"}': 0+3000x20
      'opensearch_threadpool_threads_count{job="opensearch",instance="o2:9200",name="write",type="completed"}': 0+3000x20
      'opensearch_threadpool_threads_count{job="opensearch",instance="o1:9200",name="write",type="rejected"}': 0x20
      'opensearch_threadpool_threads_count{job="opensearch",instance="o2:9200",name="write",type="rejected"}': 0x20
    expect: { opensearch-trends/breakers: warning, opensearch-trends/rejections: warning }
  outage, a breaker has tripped:
    parameters: *usual
    answer:
      'max by (instance) (rate(opensearch_circuitbreaker_tripped_count{job="opensearch"}[5m]) * 300)': |
        a{instance="o1:9200"} 0
        a{instance="o2:9200"} 1
        a{instance="o3:9200"} 0
      'sum by (instance) (rate(opensearch_threadpool_threads_count{job="opensearch",name=~"bulk|write",type="completed"}[5m]))': |
        a{instance="o1:9200"} 100
        a{instance="o2:9200"} 100
        a{instance="o3:9200"} 100
      'sum by (instance) (rate(opensearch_threadpool_threads_count{job="opensearch",name=~"bulk|write",type="rejected"}[5m]))': |
        a{instance="o1:9200"} 0
        a{instance="o2:9200"} 0
        a{instance="o3:9200"} 0
    expect: { opensearch-trends/breakers: warning, opensearch-trends/breakers/o2: warning }
  everyday event, nothing is written:
    parameters: *usual
    series:
      'opensearch_circuitbreaker_tripped_count{job="opensearch",instance="o1:9200",name="parent"}': 0x20
      'opensearch_circuitbreaker_tripped_count{job="opensearch",instance="o2:9200",name="parent"}': 0x20
      'opensearch_circuitbreaker_tripped_count{job="opensearch",instance="o3:9200",name="parent"}': 0x20
      'opensearch_threadpool_threads_count{job="opensearch",instance="o1:9200",name="write",type="completed"}': 0x20
      'opensearch_threadpool_threads_count{job="opensearch",instance="o2:9200",name="write",type="completed"}': 0x20
      'opensearch_threadpool_threads_count{job="opensearch",instance="o3:9200",name="write",type="completed"}': 0x20
      'opensearch_threadpool_threads_count{job="opensearch",instance="o1:9200",name="write",type="rejected"}': 0x20
      'opensearch_threadpool_threads_count{job="opensearch",instance="o2:9200",name="write",type="rejected"}': 0x20
      'opensearch_threadpool_threads_count{job="opensearch",instance="o3:9200",name="write",type="rejected"}': 0x20
    expect: { cluster: healthy, opensearch-trends/rejections: healthy }
  5 % of the writes are turned away:
    parameters: *usual
    series:
      'opensearch_circuitbreaker_tripped_count{job="opensearch",instance="o1:9200",name="parent"}': 0x20
      'opensearch_circuitbreaker_tripped_count{job="opensearch",instance="o2:9200",name="parent"}': 0x20
      'opensearch_circuitbreaker_tripped_count{job="opensearch",instance="o3:9200",name="parent"}': 0x20
      'opensearch_threadpool_threads_count{job="opensearch",instance="o1:9200",name="write",type="completed"}': 0+3000x20
      'opensearch_threadpool_threads_count{job="opensearch",instance="o2:9200",name="write",type="completed"}': 0+3000x20
      'opensearch_threadpool_threads_count{job="opensearch",instance="o3:9200",name="write",type="completed"}': 0+3000x20
      'opensearch_threadpool_threads_count{job="opensearch",instance="o1:9200",name="write",type="rejected"}': 0+150x20
      'opensearch_threadpool_threads_count{job="opensearch",instance="o2:9200",name="write",type="rejected"}': 0+150x20
      'opensearch_threadpool_threads_count{job="opensearch",instance="o3:9200",name="write",type="rejected"}': 0+150x20
    expect: { opensearch-trends/rejections: healthy }
  outage, more than 5 % of the writes of one are turned away:
    parameters: *usual
    series:
      'opensearch_circuitbreaker_tripped_count{job="opensearch",instance="o1:9200",name="parent"}': 0x20
      'opensearch_circuitbreaker_tripped_count{job="opensearch",instance="o2:9200",name="parent"}': 0x20
      'opensearch_circuitbreaker_tripped_count{job="opensearch",instance="o3:9200",name="parent"}': 0x20
      'opensearch_threadpool_threads_count{job="opensearch",instance="o1:9200",name="write",type="completed"}': 0+3000x20
      'opensearch_threadpool_threads_count{job="opensearch",instance="o2:9200",name="write",type="completed"}': 0+3000x20
      'opensearch_threadpool_threads_count{job="opensearch",instance="o3:9200",name="write",type="completed"}': 0+3000x20
      'opensearch_threadpool_threads_count{job="opensearch",instance="o1:9200",name="write",type="rejected"}': 0x20
      'opensearch_threadpool_threads_count{job="opensearch",instance="o2:9200",name="write",type="rejected"}': 0+156x20
      'opensearch_threadpool_threads_count{job="opensearch",instance="o3:9200",name="write",type="rejected"}': 0x20
    expect: { opensearch-trends/rejections: warning, opensearch-trends/rejections/o2: warning }
  outage, writes are turned away for long:
    parameters: *usual
    answer:
      'max by (instance) (rate(opensearch_circuitbreaker_tripped_count{job="opensearch"}[5m]) * 300)': |
        a{instance="o1:9200"} 0
        a{instance="o2:9200"} 0
        a{instance="o3:9200"} 0
      'sum by (instance) (rate(opensearch_threadpool_threads_count{job="opensearch",name=~"bulk|write",type="completed"}[5m]))': |
        a{instance="o1:9200"} 100
        a{instance="o2:9200"} 100
        a{instance="o3:9200"} 100
      'sum by (instance) (rate(opensearch_threadpool_threads_count{job="opensearch",name=~"bulk|write",type="rejected"}[5m]))': |
        a{instance="o1:9200"} 0
        a{instance="o2:9200"} 0
        a{instance="o3:9200"} 0
    steps:
      - at: 1m
        answer:
          'sum by (instance) (rate(opensearch_threadpool_threads_count{job="opensearch",name=~"bulk|write",type="rejected"}[5m]))': |
            a{instance="o1:9200"} 100
            a{instance="o2:9200"} 100
            a{instance="o3:9200"} 100
        expect: { opensearch-trends: healthy }
      - { at: 5m59s, expect: { opensearch-trends/rejections: healthy } }
      - { at: 6m, expect: { opensearch-trends/rejections: warning } }
  not all shards are active, as one node sees it:
    parameters: *usual
    set: { 'opensearch_cluster_shards_active_percent{instance="o2:9200"}': 99.9 }
    expect: { opensearch-trends/shards: warning }
  a task waits, as one node sees it:
    parameters: *usual
    set: { 'opensearch_cluster_pending_tasks_number{instance="o2:9200"}': 1 }
    expect: { opensearch-trends/waiting: warning }
  an index is throttled on one node:
    parameters: *usual
    set: { 'opensearch_indices_indexing_is_throttled_bool{instance="o2:9200"}': 1 }
    expect: { opensearch-trends/throttled: warning, opensearch-trends/throttled/o2: warning }
  one node is gone:
    parameters: *usual
    without: o3
    expect: { opensearch-trends/throttled: warning }
  all nodes are gone:
    parameters: *usual
    without: [o1, o2, o3]
    expect: { opensearch-trends/shards: unknown, opensearch-trends/waiting: unknown, opensearch-trends/throttled: unknown }
  outage, a recovery does not end:
    parameters: *usual
    steps:
      - { at: 1m, set: { opensearch_cluster_shards_active_percent: 50, opensearch_cluster_pending_tasks_number: 5, opensearch_indices_indexing_is_throttled_bool: 1 }, expect: { opensearch-trends/shards: healthy } }
      - { at: 5m59s, expect: { opensearch-trends/shards: healthy, opensearch-trends/waiting: healthy, opensearch-trends/throttled: healthy } }
      - { at: 6m, expect: { opensearch-trends/shards: warning, opensearch-trends/waiting: warning, opensearch-trends/throttled: warning } }
  outage, one node rejects most of its writes:
    parameters: *usual
    series:
      'opensearch_threadpool_threads_count{job="opensearch",instance="o1:9200",name="write",type="completed"}': 0+3000x20
      'opensearch_threadpool_threads_count{job="opensearch",instance="o2:9200",name="write",type="completed"}': 0+3000x20
      'opensearch_threadpool_threads_count{job="opensearch",instance="o3:9200",name="write",type="completed"}': 0+3000x20
      'opensearch_threadpool_threads_count{job="opensearch",instance="o1:9200",name="write",type="rejected"}': 0x20
      'opensearch_threadpool_threads_count{job="opensearch",instance="o2:9200",name="write",type="rejected"}': 0+12000x20
      'opensearch_threadpool_threads_count{job="opensearch",instance="o3:9200",name="write",type="rejected"}': 0x20
    expect: { opensearch-trends/rejections: critical }
    service: { opensearch-trends: failing }
  everyday event, shards recover after a restart:
    parameters: *usual
    answer: *well
    steps:
      - { at: 1m, set: { opensearch_cluster_shards_active_percent: 66.7, opensearch_cluster_pending_tasks_number: 4 }, expect: { cluster: healthy } }
      - { at: 4m, set: { opensearch_cluster_shards_active_percent: 100, opensearch_cluster_pending_tasks_number: 0 }, expect: { cluster: healthy } }
      - { at: 7m, expect: { cluster: healthy } }
  everyday event, merges throttle a bulk import:
    parameters: *usual
    answer: *well
    steps:
      - { at: 1m, set: { opensearch_indices_indexing_is_throttled_bool: 1 }, expect: { cluster: healthy } }
      - { at: 4m, set: { opensearch_indices_indexing_is_throttled_bool: 0 }, expect: { cluster: healthy } }
      - { at: 7m, expect: { cluster: healthy } }
