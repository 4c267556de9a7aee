# Elasticsearch trends, three nodes.
panopticon-tests: 1
rules: ../elasticsearch-trends.yaml
interval: 30s
samples: |
  elasticsearch_cluster_health_relocating_shards{job="elasticsearch",instance="e:9114",cluster="a"} 0
  elasticsearch_cluster_health_initializing_shards{job="elasticsearch",instance="e:9114",cluster="a"} 0
  elasticsearch_cluster_health_number_of_pending_tasks{job="elasticsearch",instance="e:9114",cluster="a"} 0
tests:
  all is well:
    parameters: &usual { elasticsearch_nodes: 3 }
    answer: &well
      'max by (name) (rate(elasticsearch_breakers_tripped{job="elasticsearch"}[5m]) * 300)': |
        a{name="n1"} 0
        a{name="n2"} 0
        a{name="n3"} 0
      'max by (name, type) (rate(elasticsearch_thread_pool_completed_count{job="elasticsearch"}[5m]))': |
        a{name="n1",type="write"} 95
        a{name="n2",type="write"} 95
        a{name="n3",type="write"} 95
        a{name="n1",type="search"} 1000
        a{name="n2",type="search"} 1000
        a{name="n3",type="search"} 1000
      'max by (name, type) (rate(elasticsearch_thread_pool_rejected_count{job="elasticsearch"}[5m]))': |
        a{name="n1",type="write"} 0
        a{name="n2",type="write"} 0
        a{name="n3",type="write"} 0
        a{name="n1",type="search"} 0
        a{name="n2",type="search"} 0
        a{name="n3",type="search"} 0
    expect: { cluster: healthy, elasticsearch-trends/breakers: healthy, elasticsearch-trends/rejections: healthy, elasticsearch-trends/at-rest: healthy }
    root-causes: []
  nobody can compute anything:
    parameters: *usual
    expect: { elasticsearch-trends/breakers: unknown, elasticsearch-trends/rejections: unknown, elasticsearch-trends/at-rest: healthy }
  nobody tells:
    parameters: *usual
    answer:
      'max by (name) (rate(elasticsearch_breakers_tripped{job="elasticsearch"}[5m]) * 300)': '# no sample'
      'max by (name, type) (rate(elasticsearch_thread_pool_completed_count{job="elasticsearch"}[5m]))': '# no sample'
      'max by (name, type) (rate(elasticsearch_thread_pool_rejected_count{job="elasticsearch"}[5m]))': '# no sample'
    expect: { elasticsearch-trends/breakers: unknown, elasticsearch-trends/rejections: unknown }
  one node does not tell:
    parameters: *usual
    series:
      'elasticsearch_breakers_tripped{job="elasticsearch",instance="e:9114",breaker="parent",cluster="logs",name="n1"}': 0x20
      'elasticsearch_breakers_tripped{job="elasticsearch",instance="e:9114",breaker="parent",cluster="logs",name="n2"}': 0x20
      'elasticsearch_thread_pool_completed_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n1",type="write"}': 0+2850x20
      'elasticsearch_thread_pool_completed_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n2",type="write"}': 0+2850x20
      'elasticsearch_thread_pool_rejected_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n1",type="write"}': 0x20
      'elasticsearch_thread_pool_rejected_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n2",type="write"}': 0x20
    expect: { elasticsearch-trends/breakers: warning, elasticsearch-trends/rejections: warning }
  outage, a breaker has tripped:
    parameters: *usual
    answer:
      'max by (name) (rate(elasticsearch_breakers_tripped{job="elasticsearch"}[5m]) * 300)': |
        a{name="n1"} 0
        a{name="n2"} 1
        a{name="n3"} 0
      'max by (name, type) (rate(elasticsearch_thread_pool_completed_count{job="elasticsearch"}[5m]))': |
        a{name="n1",type="write"} 95
        a{name="n2",type="write"} 95
        a{name="n3",type="write"} 95
        a{name="n1",type="search"} 1000
        a{name="n2",type="search"} 1000
        a{name="n3",type="search"} 1000
      'max by (name, type) (rate(elasticsearch_thread_pool_rejected_count{job="elasticsearch"}[5m]))': |
        a{name="n1",type="write"} 0
        a{name="n2",type="write"} 0
        a{name="n3",type="write"} 0
        a{name="n1",type="search"} 0
        a{name="n2",type="search"} 0
        a{name="n3",type="search"} 0
    expect: { elasticsearch-trends/breakers: warning, elasticsearch-trends/breakers/n2: warning }
  5 % of the writes are rejected:
    parameters: *usual
    series:
      'elasticsearch_breakers_tripped{job="elasticsearch",instance="e:9114",breaker="parent",cluster="logs",name="n1"}': 0x20
      'elasticsearch_breakers_tripped{job="elasticsearch",instance="e:9114",breaker="parent",cluster="logs",name="n2"}': 0x20
      'elasticsearch_breakers_tripped{job="elasticsearch",instance="e:9114",breaker="parent",cluster="logs",name="n3"}': 0x20
      'elasticsearch_thread_pool_completed_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n1",type="write"}': 0+2850x20
      'elasticsearch_thread_pool_completed_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n2",type="write"}': 0+2850x20
      'elasticsearch_thread_pool_completed_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n3",type="write"}': 0+2850x20
      'elasticsearch_thread_pool_completed_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n1",type="search"}': 0+30000x20
      'elasticsearch_thread_pool_completed_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n2",type="search"}': 0+30000x20
      'elasticsearch_thread_pool_completed_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n3",type="search"}': 0+30000x20
      'elasticsearch_thread_pool_rejected_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n1",type="write"}': 0+150x20
      'elasticsearch_thread_pool_rejected_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n2",type="write"}': 0+150x20
      'elasticsearch_thread_pool_rejected_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n3",type="write"}': 0+150x20
      'elasticsearch_thread_pool_rejected_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n1",type="search"}': 0x20
      'elasticsearch_thread_pool_rejected_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n2",type="search"}': 0x20
      'elasticsearch_thread_pool_rejected_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n3",type="search"}': 0x20
    expect: { elasticsearch-trends/rejections: healthy }
  outage, more than 5 % of the writes of one node are rejected:
    parameters: *usual
    series:
      'elasticsearch_breakers_tripped{job="elasticsearch",instance="e:9114",breaker="parent",cluster="logs",name="n1"}': 0x20
      'elasticsearch_breakers_tripped{job="elasticsearch",instance="e:9114",breaker="parent",cluster="logs",name="n2"}': 0x20
      'elasticsearch_breakers_tripped{job="elasticsearch",instance="e:9114",breaker="parent",cluster="logs",name="n3"}': 0x20
      'elasticsearch_thread_pool_completed_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n1",type="write"}': 0+2850x20
      'elasticsearch_thread_pool_completed_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n2",type="write"}': 0+2850x20
      'elasticsearch_thread_pool_completed_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n3",type="write"}': 0+2850x20
      'elasticsearch_thread_pool_completed_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n1",type="search"}': 0+30000x20
      'elasticsearch_thread_pool_completed_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n2",type="search"}': 0+30000x20
      'elasticsearch_thread_pool_completed_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n3",type="search"}': 0+30000x20
      'elasticsearch_thread_pool_rejected_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n1",type="write"}': 0x20
      'elasticsearch_thread_pool_rejected_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n2",type="write"}': 0+156x20
      'elasticsearch_thread_pool_rejected_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n3",type="write"}': 0x20
      'elasticsearch_thread_pool_rejected_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n1",type="search"}': 0x20
      'elasticsearch_thread_pool_rejected_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n2",type="search"}': 0x20
      'elasticsearch_thread_pool_rejected_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n3",type="search"}': 0x20
    expect: { elasticsearch-trends/rejections: warning, elasticsearch-trends/rejections/n2: warning }
  everyday event, an idle cluster:
    parameters: *usual
    series:
      'elasticsearch_breakers_tripped{job="elasticsearch",instance="e:9114",breaker="parent",cluster="logs",name="n1"}': 0x20
      'elasticsearch_breakers_tripped{job="elasticsearch",instance="e:9114",breaker="parent",cluster="logs",name="n2"}': 0x20
      'elasticsearch_breakers_tripped{job="elasticsearch",instance="e:9114",breaker="parent",cluster="logs",name="n3"}': 0x20
      'elasticsearch_thread_pool_completed_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n1",type="write"}': 0x20
      'elasticsearch_thread_pool_completed_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n2",type="write"}': 0x20
      'elasticsearch_thread_pool_completed_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n3",type="write"}': 0x20
      'elasticsearch_thread_pool_rejected_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n1",type="write"}': 0x20
      'elasticsearch_thread_pool_rejected_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n2",type="write"}': 0x20
      'elasticsearch_thread_pool_rejected_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n3",type="write"}': 0x20
    expect: { cluster: healthy, elasticsearch-trends/rejections: healthy }
  outage, rejections that stay:
    parameters: *usual
    answer:
      'max by (name) (rate(elasticsearch_breakers_tripped{job="elasticsearch"}[5m]) * 300)': |
        a{name="n1"} 0
        a{name="n2"} 0
        a{name="n3"} 0
      'max by (name, type) (rate(elasticsearch_thread_pool_completed_count{job="elasticsearch"}[5m]))': |
        a{name="n1",type="write"} 95
        a{name="n2",type="write"} 95
        a{name="n3",type="write"} 95
        a{name="n1",type="search"} 1000
        a{name="n2",type="search"} 1000
        a{name="n3",type="search"} 1000
      'max by (name, type) (rate(elasticsearch_thread_pool_rejected_count{job="elasticsearch"}[5m]))': |
        a{name="n1",type="write"} 0
        a{name="n2",type="write"} 0
        a{name="n3",type="write"} 0
        a{name="n1",type="search"} 0
        a{name="n2",type="search"} 0
        a{name="n3",type="search"} 0
    steps:
      - at: 1m
        answer:
          'max by (name, type) (rate(elasticsearch_thread_pool_rejected_count{job="elasticsearch"}[5m]))': |
            a{name="n1",type="write"} 100
            a{name="n2",type="write"} 100
            a{name="n3",type="write"} 100
            a{name="n1",type="search"} 0
            a{name="n2",type="search"} 0
            a{name="n3",type="search"} 0
        expect: { elasticsearch-trends: healthy }
      - { at: 10m59s, expect: { elasticsearch-trends/rejections: healthy } }
      - { at: 11m, expect: { elasticsearch-trends/rejections: critical } }
  a shard starts:
    parameters: *usual
    set: { elasticsearch_cluster_health_initializing_shards: 1 }
    expect: { elasticsearch-trends/at-rest: warning }
  a task waits:
    parameters: *usual
    set: { elasticsearch_cluster_health_number_of_pending_tasks: 1 }
    expect: { elasticsearch-trends/at-rest: warning }
  the exporter is gone:
    parameters: *usual
    without: e
    expect: { elasticsearch-trends/at-rest: unknown }
  outage, shards do not finish starting:
    parameters: *usual
    steps:
      - { at: 1m, set: { elasticsearch_cluster_health_initializing_shards: 5 }, expect: { elasticsearch-trends/at-rest: healthy } }
      - { at: 15m59s, expect: { elasticsearch-trends/at-rest: healthy } }
      - { at: 16m, expect: { elasticsearch-trends/at-rest: warning } }
  two exporters do not agree on starting shards:
    parameters: *usual
    add: { 'elasticsearch_cluster_health_initializing_shards{job="elasticsearch",instance="f:9114",cluster="a"}': 3 }
    expect: { elasticsearch-trends/at-rest: warning }
  everyday event, shards move to a new node for hours:
    parameters: *usual
    series:
      'elasticsearch_breakers_tripped{job="elasticsearch",instance="e:9114",breaker="parent",cluster="logs",name="n1"}': 0x20
      'elasticsearch_breakers_tripped{job="elasticsearch",instance="e:9114",breaker="parent",cluster="logs",name="n2"}': 0x20
      'elasticsearch_breakers_tripped{job="elasticsearch",instance="e:9114",breaker="parent",cluster="logs",name="n3"}': 0x20
      'elasticsearch_thread_pool_completed_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n1",type="write"}': 0+2850x20
      'elasticsearch_thread_pool_completed_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n2",type="write"}': 0+2850x20
      'elasticsearch_thread_pool_completed_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n3",type="write"}': 0+2850x20
      'elasticsearch_thread_pool_completed_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n1",type="search"}': 0+30000x20
      'elasticsearch_thread_pool_completed_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n2",type="search"}': 0+30000x20
      'elasticsearch_thread_pool_completed_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n3",type="search"}': 0+30000x20
      'elasticsearch_thread_pool_rejected_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n1",type="write"}': 0x20
      'elasticsearch_thread_pool_rejected_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n2",type="write"}': 0x20
      'elasticsearch_thread_pool_rejected_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n3",type="write"}': 0x20
      'elasticsearch_thread_pool_rejected_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n1",type="search"}': 0x20
      'elasticsearch_thread_pool_rejected_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n2",type="search"}': 0x20
      'elasticsearch_thread_pool_rejected_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n3",type="search"}': 0x20
    set: { elasticsearch_cluster_health_relocating_shards: 2 }
    expect: { cluster: healthy }
  everyday event, the indices of a new day are created:
    parameters: *usual
    answer: *well
    steps:
      - { at: 1m, set: { elasticsearch_cluster_health_initializing_shards: 12, elasticsearch_cluster_health_number_of_pending_tasks: 30 }, expect: { cluster: healthy } }
      - { at: 3m, set: { elasticsearch_cluster_health_initializing_shards: 0, elasticsearch_cluster_health_number_of_pending_tasks: 0 }, expect: { cluster: healthy } }
      - { at: 20m, expect: { cluster: healthy } }
  one node rejects half of its searches:
    parameters: *usual
    series:
      'elasticsearch_thread_pool_completed_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n1",type="search"}': 0+2850x20
      'elasticsearch_thread_pool_completed_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n2",type="search"}': 0+2850x20
      'elasticsearch_thread_pool_completed_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n3",type="search"}': 0+2850x20
      'elasticsearch_thread_pool_rejected_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n1",type="search"}': 0x20
      'elasticsearch_thread_pool_rejected_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n2",type="search"}': 0+2850x20
      'elasticsearch_thread_pool_rejected_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n3",type="search"}': 0x20
    expect: { elasticsearch-trends/rejections: warning }
  outage, one node rejects most of its searches:
    parameters: *usual
    series:
      'elasticsearch_thread_pool_completed_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n1",type="search"}': 0+2850x20
      'elasticsearch_thread_pool_completed_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n2",type="search"}': 0+2850x20
      'elasticsearch_thread_pool_completed_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n3",type="search"}': 0+2850x20
      'elasticsearch_thread_pool_rejected_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n1",type="search"}': 0x20
      'elasticsearch_thread_pool_rejected_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n2",type="search"}': 0+12000x20
      'elasticsearch_thread_pool_rejected_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n3",type="search"}': 0x20
    expect: { elasticsearch-trends/rejections: critical }
    service: { elasticsearch-trends: failing }
  a pool that serves neither searches nor writes rejects most tasks:
    parameters: *usual
    series:
      'elasticsearch_thread_pool_completed_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n1",type="watcher"}': 0+2850x20
      'elasticsearch_thread_pool_completed_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n2",type="watcher"}': 0+2850x20
      'elasticsearch_thread_pool_completed_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n3",type="watcher"}': 0+2850x20
      'elasticsearch_thread_pool_rejected_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n1",type="watcher"}': 0x20
      'elasticsearch_thread_pool_rejected_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n2",type="watcher"}': 0+12000x20
      'elasticsearch_thread_pool_rejected_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n3",type="watcher"}': 0x20
    expect: { elasticsearch-trends/rejections: warning }
