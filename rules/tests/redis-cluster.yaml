# Redis Cluster, three masters with a replica each.
panopticon-tests: 1
rules: ../redis-cluster.yaml
samples: |
  up{job="redis-cluster",instance="n1:9121"} 1
  up{job="redis-cluster",instance="n2:9121"} 1
  up{job="redis-cluster",instance="n3:9121"} 1
  up{job="redis-cluster",instance="n4:9121"} 1
  up{job="redis-cluster",instance="n5:9121"} 1
  up{job="redis-cluster",instance="n6:9121"} 1
  redis_up{job="redis-cluster",instance="n1:9121"} 1
  redis_up{job="redis-cluster",instance="n2:9121"} 1
  redis_up{job="redis-cluster",instance="n3:9121"} 1
  redis_up{job="redis-cluster",instance="n4:9121"} 1
  redis_up{job="redis-cluster",instance="n5:9121"} 1
  redis_up{job="redis-cluster",instance="n6:9121"} 1
  redis_cluster_state{job="redis-cluster",instance="n1:9121"} 1
  redis_cluster_state{job="redis-cluster",instance="n2:9121"} 1
  redis_cluster_state{job="redis-cluster",instance="n3:9121"} 1
  redis_cluster_state{job="redis-cluster",instance="n4:9121"} 1
  redis_cluster_state{job="redis-cluster",instance="n5:9121"} 1
  redis_cluster_state{job="redis-cluster",instance="n6:9121"} 1
  redis_cluster_slots_fail{job="redis-cluster",instance="n1:9121"} 0
  redis_cluster_slots_fail{job="redis-cluster",instance="n2:9121"} 0
  redis_cluster_slots_fail{job="redis-cluster",instance="n3:9121"} 0
  redis_cluster_slots_fail{job="redis-cluster",instance="n4:9121"} 0
  redis_cluster_slots_fail{job="redis-cluster",instance="n5:9121"} 0
  redis_cluster_slots_fail{job="redis-cluster",instance="n6:9121"} 0
  redis_cluster_slots_pfail{job="redis-cluster",instance="n1:9121"} 0
  redis_cluster_slots_pfail{job="redis-cluster",instance="n2:9121"} 0
  redis_cluster_slots_pfail{job="redis-cluster",instance="n3:9121"} 0
  redis_cluster_slots_pfail{job="redis-cluster",instance="n4:9121"} 0
  redis_cluster_slots_pfail{job="redis-cluster",instance="n5:9121"} 0
  redis_cluster_slots_pfail{job="redis-cluster",instance="n6:9121"} 0
  redis_cluster_size{job="redis-cluster",instance="n1:9121"} 3
  redis_cluster_size{job="redis-cluster",instance="n2:9121"} 3
  redis_cluster_size{job="redis-cluster",instance="n3:9121"} 3
  redis_cluster_size{job="redis-cluster",instance="n4:9121"} 3
  redis_cluster_size{job="redis-cluster",instance="n5:9121"} 3
  redis_cluster_size{job="redis-cluster",instance="n6:9121"} 3
  redis_cluster_known_nodes{job="redis-cluster",instance="n1:9121"} 6
  redis_cluster_known_nodes{job="redis-cluster",instance="n2:9121"} 6
  redis_cluster_known_nodes{job="redis-cluster",instance="n3:9121"} 6
  redis_cluster_known_nodes{job="redis-cluster",instance="n4:9121"} 6
  redis_cluster_known_nodes{job="redis-cluster",instance="n5:9121"} 6
  redis_cluster_known_nodes{job="redis-cluster",instance="n6:9121"} 6
  redis_instance_info{job="redis-cluster",instance="n1:9121",role="master",redis_mode="cluster",maxmemory_policy="noeviction"} 1
  redis_memory_used_bytes{job="redis-cluster",instance="n1:9121"} 100
  redis_memory_max_bytes{job="redis-cluster",instance="n1:9121"} 1000
  redis_db_keys_expiring{job="redis-cluster",instance="n1:9121",db="db0"} 0
  redis_instance_info{job="redis-cluster",instance="n2:9121",role="master",redis_mode="cluster",maxmemory_policy="noeviction"} 1
  redis_memory_used_bytes{job="redis-cluster",instance="n2:9121"} 100
  redis_memory_max_bytes{job="redis-cluster",instance="n2:9121"} 1000
  redis_db_keys_expiring{job="redis-cluster",instance="n2:9121",db="db0"} 0
  redis_instance_info{job="redis-cluster",instance="n3:9121",role="master",redis_mode="cluster",maxmemory_policy="noeviction"} 1
  redis_memory_used_bytes{job="redis-cluster",instance="n3:9121"} 100
  redis_memory_max_bytes{job="redis-cluster",instance="n3:9121"} 1000
  redis_db_keys_expiring{job="redis-cluster",instance="n3:9121",db="db0"} 0
  redis_instance_info{job="redis-cluster",instance="n4:9121",role="slave",redis_mode="cluster",maxmemory_policy="noeviction"} 1
  redis_memory_used_bytes{job="redis-cluster",instance="n4:9121"} 100
  redis_memory_max_bytes{job="redis-cluster",instance="n4:9121"} 1000
  redis_db_keys_expiring{job="redis-cluster",instance="n4:9121",db="db0"} 0
  redis_instance_info{job="redis-cluster",instance="n5:9121",role="slave",redis_mode="cluster",maxmemory_policy="noeviction"} 1
  redis_memory_used_bytes{job="redis-cluster",instance="n5:9121"} 100
  redis_memory_max_bytes{job="redis-cluster",instance="n5:9121"} 1000
  redis_db_keys_expiring{job="redis-cluster",instance="n5:9121",db="db0"} 0
  redis_instance_info{job="redis-cluster",instance="n6:9121",role="slave",redis_mode="cluster",maxmemory_policy="noeviction"} 1
  redis_memory_used_bytes{job="redis-cluster",instance="n6:9121"} 100
  redis_memory_max_bytes{job="redis-cluster",instance="n6:9121"} 1000
  redis_db_keys_expiring{job="redis-cluster",instance="n6:9121",db="db0"} 0
  up{job="other",instance="n2:9100"} 0
  up{job="other",instance="x:9100"} 1
  redis_db_keys_expiring{job="redis-cluster",instance="n1:9121",db="db1"} 0
  redis_cluster_slots_assigned{job="redis-cluster",instance="n1:9121"} 16384
  redis_cluster_slots_assigned{job="redis-cluster",instance="n2:9121"} 16384
  redis_cluster_slots_assigned{job="redis-cluster",instance="n3:9121"} 16384
  redis_cluster_slots_assigned{job="redis-cluster",instance="n4:9121"} 16384
  redis_cluster_slots_assigned{job="redis-cluster",instance="n5:9121"} 16384
  redis_cluster_slots_assigned{job="redis-cluster",instance="n6:9121"} 16384
  redis_rdb_last_bgsave_status{job="redis-cluster",instance="n1:9121"} 1
  redis_rdb_last_bgsave_status{job="redis-cluster",instance="n2:9121"} 1
  redis_rdb_last_bgsave_status{job="redis-cluster",instance="n3:9121"} 1
  redis_rdb_last_bgsave_status{job="redis-cluster",instance="n4:9121"} 1
  redis_rdb_last_bgsave_status{job="redis-cluster",instance="n5:9121"} 1
  redis_rdb_last_bgsave_status{job="redis-cluster",instance="n6:9121"} 1
  redis_aof_last_write_status{job="redis-cluster",instance="n1:9121"} 1
  redis_aof_last_write_status{job="redis-cluster",instance="n2:9121"} 1
  redis_aof_last_write_status{job="redis-cluster",instance="n3:9121"} 1
  redis_aof_last_write_status{job="redis-cluster",instance="n4:9121"} 1
  redis_aof_last_write_status{job="redis-cluster",instance="n5:9121"} 1
  redis_aof_last_write_status{job="redis-cluster",instance="n6:9121"} 1
  redis_loading_dump_file{job="redis-cluster",instance="n1:9121"} 0
  redis_loading_dump_file{job="redis-cluster",instance="n2:9121"} 0
  redis_loading_dump_file{job="redis-cluster",instance="n3:9121"} 0
  redis_loading_dump_file{job="redis-cluster",instance="n4:9121"} 0
  redis_loading_dump_file{job="redis-cluster",instance="n5:9121"} 0
  redis_loading_dump_file{job="redis-cluster",instance="n6:9121"} 0
  redis_master_link_up{job="redis-cluster",instance="n4:9121",master_host="n1",master_port="6379"} 1
  redis_master_link_up{job="redis-cluster",instance="n5:9121",master_host="n2",master_port="6379"} 1
  redis_master_link_up{job="redis-cluster",instance="n6:9121",master_host="n3",master_port="6379"} 1
tests:
  all nodes work:
    parameters: &usual { redis_cluster_nodes: 6, redis_cluster_masters: 3 }
    expect: { cluster: healthy, redis-cluster/state: healthy, redis-cluster/masters: healthy, redis-cluster/nodes: healthy }
    root-causes: []
  two nodes are gone:
    parameters: *usual
    without: [n5, n6]
    expect: { redis-cluster: warning, redis-cluster/up: warning, redis-cluster/reachable: warning, redis-cluster/state: warning, redis-cluster/slots-lost: warning, redis-cluster/slots-doubted: warning, redis-cluster/masters: warning, redis-cluster/nodes: warning }
  four nodes are gone:
    parameters: *usual
    without: [n3, n4, n5, n6]
    expect: { redis-cluster/slots-assigned: unknown, redis-cluster: critical, redis-cluster/up: critical, redis-cluster/reachable: critical, redis-cluster/state: critical, redis-cluster/slots-lost: critical, redis-cluster/masters: critical, redis-cluster/slots-doubted: unknown, redis-cluster/nodes: unknown }
  a target does not answer:
    parameters: *usual
    set: { 'up{instance="n2:9121"}': 0 }
    expect: { redis-cluster/up: warning, redis-cluster/up/n2: critical }
  an exporter does not reach its node:
    parameters: *usual
    set: { 'redis_up{instance="n2:9121"}': 0 }
    expect: { redis-cluster/reachable: warning }
  one node sees no majority:
    parameters: *usual
    set: { 'redis_cluster_state{instance="n2:9121"}': 0 }
    expect: { redis-cluster/state: warning, redis-cluster/state/n2: critical }
  outage, no node sees a majority:
    parameters: *usual
    set: { redis_cluster_state: 0 }
    expect: { redis-cluster/state: critical }
  slots are lost:
    parameters: *usual
    set: { redis_cluster_slots_fail: 5461 }
    expect: { redis-cluster/slots-lost: critical }
  slots are doubted:
    parameters: *usual
    set: { 'redis_cluster_slots_pfail{instance="n2:9121"}': 1 }
    expect: { redis-cluster/slots-doubted: warning }
  slots are doubted for long:
    parameters: *usual
    steps:
      - { at: 1m, set: { redis_cluster_slots_pfail: 1 }, expect: { redis-cluster: healthy } }
      - { at: 5m59s, expect: { redis-cluster/slots-doubted: healthy } }
      - { at: 6m, expect: { redis-cluster/slots-doubted: warning } }
  a master is missing:
    parameters: *usual
    set: { redis_cluster_size: 2 }
    expect: { redis-cluster/masters: warning }
  two masters are missing:
    parameters: *usual
    set: { redis_cluster_size: 1 }
    expect: { redis-cluster/masters: critical }
  a node is unknown to one:
    parameters: *usual
    set: { 'redis_cluster_known_nodes{instance="n2:9121"}': 5 }
    expect: { redis-cluster/nodes: warning, redis-cluster/nodes/n2: warning }
  a node too many:
    parameters: *usual
    set: { redis_cluster_known_nodes: 7 }
    expect: { redis-cluster/nodes: healthy }
    explains: expected value <= redis_cluster_nodes
  outage, a full master that drops nothing, and refuses writes:
    parameters: *usual
    set: { 'redis_memory_used_bytes{instance="n2:9121"}': 995, 'redis_db_keys_expiring{instance="n2:9121"}': 1 }
    expect: { redis-cluster: critical, redis-cluster/full: critical }
  a master that is almost full:
    parameters: *usual
    set: { redis_memory_used_bytes: 994 }
    expect: { redis-cluster/full: healthy }
  a full replica, which only follows:
    parameters: *usual
    set: { 'redis_memory_used_bytes{instance="n5:9121"}': 1000 }
    expect: { redis-cluster/full: healthy }
  everyday event, a full cache, as it is meant to be:
    parameters: *usual
    set: { redis_memory_used_bytes: 1000 }
    remove: redis_instance_info
    add: { 'redis_instance_info{job="redis-cluster",instance="n1:9121",role="master",maxmemory_policy="allkeys-lfu"}': 1 }
    expect: { cluster: healthy }
  a full store of sessions, which end by themselves:
    parameters: *usual
    set: { redis_memory_used_bytes: 1000, 'redis_db_keys_expiring{db="db0"}': 1 }
    remove: redis_instance_info
    add: { 'redis_instance_info{job="redis-cluster",instance="n1:9121",role="master",maxmemory_policy="volatile-ttl"}': 1 }
    expect: { redis-cluster: healthy }
  a full store of which no key may be dropped:
    parameters: *usual
    set: { redis_memory_used_bytes: 1000 }
    remove: redis_instance_info
    add: { 'redis_instance_info{job="redis-cluster",instance="n1:9121",role="master",maxmemory_policy="volatile-ttl"}': 1 }
    expect: { redis-cluster: critical }
  no limit:
    parameters: *usual
    set: { redis_memory_max_bytes: 0 }
    expect: { redis-cluster/full: healthy }
  a limit of one byte:
    parameters: *usual
    set: { redis_memory_max_bytes: 1 }
    expect: { redis-cluster/full: critical }
  everyday event, a master restarts, and a replica takes over within half a minute:
    parameters: *usual
    steps:
      - { at: 1m, set: { 'redis_up{instance="n1:9121"}': 0, redis_cluster_state: 0, redis_cluster_slots_fail: 5461 }, expect: { cluster: healthy } }
      - { at: 1m30s, set: { redis_up: 1, redis_cluster_state: 1, redis_cluster_slots_fail: 0 }, expect: { cluster: healthy } }
      - { at: 10m, expect: { cluster: healthy } }
  outage, slots that stay lost:
    parameters: *usual
    steps:
      - { at: 1m, set: { redis_cluster_state: 0, redis_cluster_slots_fail: 5461 }, expect: { redis-cluster: healthy } }
      - { at: 1m59s, expect: { redis-cluster: healthy } }
      - { at: 2m, expect: { redis-cluster/state: critical, redis-cluster/slots-lost: critical } }
  everyday event, a node that was replaced, while the others still know the old one:
    parameters: *usual
    set: { redis_cluster_known_nodes: 7 }
    expect: { cluster: healthy }
  a master is gone, and its replica has taken over:
    parameters: *usual
    without: n1
    expect: { redis-cluster: warning, redis-cluster/full: warning }
  two of three masters are gone:
    parameters: *usual
    without: [n1, n2]
    expect: { redis-cluster/full: unknown }
  all replicas are gone, and the masters serve:
    parameters: *usual
    remove: '{instance=~"n[456]:9121"}'
    expect: { cluster: warning, redis-cluster/up: warning, redis-cluster/state: warning, redis-cluster/slots-doubted: warning, redis-cluster/nodes: warning }
  outage, a master cannot save its snapshot, and refuses writes:
    parameters: *usual
    set: { 'redis_rdb_last_bgsave_status{instance="n1:9121"}': 0 }
    expect: { cluster: critical, redis-cluster/saved: critical }
  outage, a master cannot write its append-only file:
    parameters: *usual
    set: { 'redis_aof_last_write_status{instance="n1:9121"}': 0 }
    expect: { cluster: critical, redis-cluster/saved: critical }
  a replica cannot save its snapshot:
    parameters: *usual
    set: { 'redis_rdb_last_bgsave_status{instance="n4:9121"}': 0 }
    expect: { cluster: warning, redis-cluster/saved: warning }
  outage, a master loads its data for minutes:
    parameters: *usual
    set: { 'redis_loading_dump_file{instance="n1:9121"}': 1 }
    expect: { cluster: critical, redis-cluster/loading: critical }
  a replica loads the data of its master:
    parameters: *usual
    set: { 'redis_loading_dump_file{instance="n4:9121"}': 1 }
    expect: { redis-cluster/loading: healthy }
  outage, a replica has the wrong password for its master:
    parameters: *usual
    steps:
      - { at: 1m, set: { 'redis_master_link_up{instance="n4:9121"}': 0 }, expect: { cluster: healthy } }
      - { at: 2m59s, expect: { cluster: healthy } }
      - { at: 3m, expect: { cluster: warning, redis-cluster/replication: warning, "redis-cluster/replication/n4:9121": warning } }
  outage, slots have no master, and the state is ok without cluster-require-full-coverage:
    parameters: *usual
    set: { redis_cluster_slots_assigned: 10923 }
    expect: { cluster: critical, redis-cluster/slots-assigned: critical }
  a node was reset, and knows no slots:
    parameters: *usual
    set: { 'redis_cluster_slots_assigned{instance="n4:9121"}': 0 }
    expect: { cluster: warning, redis-cluster/slots-assigned: warning }
  everyday event, the buffer for a slow replica lifts a master above maxmemory:
    parameters: *usual
    set: { 'redis_memory_used_bytes{instance="n1:9121"}': 1050 }
    add:
      'redis_mem_not_counted_for_eviction_bytes{job="redis-cluster",instance="n1:9121"}': 250
    expect: { cluster: healthy }
  Prometheus drops the series of files, links and assigned slots:
    parameters: *usual
    remove: [redis_rdb_last_bgsave_status, redis_aof_last_write_status, redis_loading_dump_file, redis_master_link_up, redis_cluster_slots_assigned]
    expect: { cluster: healthy }
  all nodes are gone:
    parameters: *usual
    without: [n1, n2, n3, n4, n5, n6]
    expect: { cluster: critical, redis-cluster/saved: unknown, redis-cluster/loading: unknown, redis-cluster/replication: warning, redis-cluster/slots-assigned: unknown }
  a full master has free memory at one scrape:
    parameters: *usual
    set: { redis_memory_used_bytes: 1000 }
    steps:
      - { at: 2m, expect: { redis-cluster/full: critical } }
      - { at: 3m, set: { redis_memory_used_bytes: 990 }, expect: { redis-cluster/full: critical } }
      - { at: 3m59s, expect: { redis-cluster/full: critical } }
      - { at: 4m, expect: { redis-cluster/full: healthy } }
  one instance is no target any more:
    parameters: *usual
    remove: '{instance="n6:9121"}'
    expect:
      redis-cluster/up: warning
      redis-cluster/reachable: warning
      redis-cluster/state: warning
      redis-cluster/slots-lost: warning
      redis-cluster/slots-assigned: warning
      redis-cluster/slots-doubted: warning
