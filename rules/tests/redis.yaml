# Redis, a master and two replicas.
panopticon-tests: 1
rules: ../redis.yaml
samples: |
  up{job="redis",instance="d1:9121"} 1
  up{job="redis",instance="d2:9121"} 1
  up{job="redis",instance="d3:9121"} 1
  redis_up{job="redis",instance="d1:9121"} 1
  redis_up{job="redis",instance="d2:9121"} 1
  redis_up{job="redis",instance="d3:9121"} 1
  redis_instance_info{job="redis",instance="d1:9121",role="master",redis_mode="standalone",maxmemory_policy="noeviction",redis_version="7.0.15"} 1
  redis_instance_info{job="redis",instance="d2:9121",role="slave",redis_mode="standalone",maxmemory_policy="noeviction",redis_version="7.0.15"} 1
  redis_instance_info{job="redis",instance="d3:9121",role="slave",redis_mode="standalone",maxmemory_policy="noeviction",redis_version="7.0.15"} 1
  redis_master_link_up{job="redis",instance="d2:9121",master_host="d1",master_port="6379"} 1
  redis_master_link_up{job="redis",instance="d3:9121",master_host="d1",master_port="6379"} 1
  redis_master_last_io_seconds_ago{job="redis",instance="d2:9121",master_host="d1",master_port="6379"} 3
  redis_master_last_io_seconds_ago{job="redis",instance="d3:9121",master_host="d1",master_port="6379"} 3
  redis_connected_slaves{job="redis",instance="d1:9121"} 2
  redis_connected_slaves{job="redis",instance="d2:9121"} 0
  redis_connected_slaves{job="redis",instance="d3:9121"} 0
  redis_memory_used_bytes{job="redis",instance="d1:9121"} 100
  redis_memory_used_bytes{job="redis",instance="d2:9121"} 100
  redis_memory_used_bytes{job="redis",instance="d3:9121"} 100
  redis_memory_max_bytes{job="redis",instance="d1:9121"} 1000
  redis_memory_max_bytes{job="redis",instance="d2:9121"} 1000
  redis_memory_max_bytes{job="redis",instance="d3:9121"} 1000
  redis_rdb_last_bgsave_status{job="redis",instance="d1:9121"} 1
  redis_rdb_last_bgsave_status{job="redis",instance="d2:9121"} 1
  redis_rdb_last_bgsave_status{job="redis",instance="d3:9121"} 1
  redis_db_keys_expiring{job="redis",instance="d1:9121",db="db0"} 0
  redis_db_keys_expiring{job="redis",instance="d1:9121",db="db1"} 0
  redis_aof_last_write_status{job="redis",instance="d1:9121"} 1
  redis_aof_last_write_status{job="redis",instance="d2:9121"} 1
  redis_aof_last_write_status{job="redis",instance="d3:9121"} 1
  redis_loading_dump_file{job="redis",instance="d1:9121"} 0
  redis_loading_dump_file{job="redis",instance="d2:9121"} 0
  redis_loading_dump_file{job="redis",instance="d3:9121"} 0
  up{job="other",instance="d2:9100"} 0
  up{job="other",instance="x:9100"} 1
tests:
  all servers work:
    parameters: &three { redis_servers: 3 }
    expect: { cluster: healthy, redis/up: healthy, redis/has-master: healthy, redis/one-master: healthy, redis/replication: healthy, redis/replicas: healthy }
    root-causes: []
  a replica is gone:
    parameters: *three
    without: d3
    set: { 'redis_connected_slaves{instance="d1:9121"}': 1 }
    expect: { redis: warning, redis/up: warning, redis/reachable: warning, redis/one-master: healthy, redis/replication: warning, redis/replicas: warning, redis/memory: warning }
  outage, the master is gone, and nobody has replaced it:
    parameters: *three
    without: d1
    set: { redis_master_link_up: 0 }
    expect: { redis: critical, redis/has-master: critical, redis/one-master: warning, redis/replication: critical, redis/up: warning, redis/replicas: warning }
  only the exporter of the master is gone, and its replicas follow it:
    parameters: *three
    remove: &mute ['up{instance="d1:9121"}', 'redis_up{instance="d1:9121"}', 'redis_instance_info{instance="d1:9121"}', 'redis_connected_slaves{instance="d1:9121"}', 'redis_memory_used_bytes{instance="d1:9121"}', 'redis_memory_max_bytes{instance="d1:9121"}', 'redis_rdb_last_bgsave_status{instance="d1:9121"}']
    expect: { redis: warning, redis/has-master: warning, redis/one-master: warning, redis/replication: warning, redis/saved: healthy }
  the exporter of the master is gone, and one replica does not follow:
    parameters: *three
    remove: *mute
    set: { 'redis_master_link_up{instance="d3:9121"}': 0 }
    expect: { redis/has-master: critical }
  a master that hangs, before its replicas give it up:
    parameters: *three
    remove: *mute
    set: { redis_master_last_io_seconds_ago: 16 }
    expect: { redis/has-master: critical, redis: critical }
  a master of which its replicas heard 15 s ago:
    parameters: *three
    remove: *mute
    set: { redis_master_last_io_seconds_ago: 15 }
    expect: { redis/has-master: warning }
  all answer, and none is master:
    parameters: *three
    remove: 'redis_instance_info{role="master"}'
    add: { 'redis_master_link_up{job="redis",instance="d1:9121"}': 1 }
    expect: { redis/has-master: critical }
  the machine of the master is lost, and its replicas still say that they follow it:
    parameters: *three
    without: d1
    expect: { redis/has-master: critical }
  the exporter of the master of one replica is gone:
    parameters: { redis_servers: 2 }
    remove: ['up{instance=~"d[13].*"}', 'redis_up{instance=~"d[13].*"}', 'redis_instance_info{instance=~"d[13].*"}', 'redis_master_link_up{instance=~"d[13].*"}', 'redis_master_last_io_seconds_ago{instance=~"d[13].*"}']
    expect: { redis/has-master: warning }
  a replica that is expected to be alone, without its master:
    parameters: { redis_servers: 1 }
    without: [d1, d2, d3]
    add: { 'up{job="redis",instance="d1:9121"}': 0, 'redis_up{job="redis",instance="d1:9121"}': 0 }
    expect: { redis/has-master: critical }
  every server is gone:
    parameters: *three
    without: [d1, d2, d3]
    expect: { redis: critical, redis/has-master/cluster: silent, redis/up: critical, redis/reachable: critical, redis/has-master: critical, redis/one-master: warning, redis/replication: critical, redis/replicas: critical, redis/memory: critical, redis/saved: critical }
  the exporters answer, no server does:
    parameters: *three
    set: { redis_up: 0 }
    remove: redis_instance_info
    expect: { redis/up: healthy, redis/reachable: critical, redis/replication: critical, redis/replication/d2: silent, redis/has-master: critical, redis/one-master: warning, redis/saved: warning }
  everyday event, the master was restarted, and its old series has no staleness marker:
    parameters: *three
    add: { 'redis_instance_info{job="redis",instance="d1:9121",role="master",run_id="b7",maxmemory_policy="noeviction"}': 1 }
    expect: { cluster: healthy, redis/one-master: healthy }
  outage, two masters:
    parameters: *three
    add: { 'redis_instance_info{job="redis",instance="d2:9121",role="master"}': 1 }
    expect: { redis/has-master: healthy, redis/one-master: critical, redis: critical }
  everyday event, a failover by Sentinel, which takes 45 seconds:
    parameters: *three
    steps:
      - { at: 1m, remove: ['redis_instance_info{role="master"}', 'redis_up{instance="d1:9121"}'], set: { redis_master_link_up: 0, redis_connected_slaves: 0 }, expect: { cluster: healthy } }
      - { at: 1m45s, add: { 'redis_instance_info{job="redis",instance="d2:9121",role="master",maxmemory_policy="noeviction"}': 1, 'redis_up{job="redis",instance="d1:9121"}': 1 }, set: { redis_master_link_up: 1, 'redis_connected_slaves{instance="d2:9121"}': 2 }, expect: { cluster: healthy } }
      - { at: 10m, expect: { cluster: healthy } }
  no master for longer than a failover takes:
    parameters: *three
    steps:
      - { at: 1m, remove: 'redis_instance_info{role="master"}', expect: { redis: healthy } }
      - { at: 1m59s, expect: { redis: healthy } }
      - { at: 2m, expect: { redis: critical, redis/has-master: critical } }
  the old master returns, and is master for a minute until it is told:
    parameters: *three
    steps:
      - { at: 1m, add: { 'redis_instance_info{job="redis",instance="d2:9121",role="master"}': 1 }, expect: { redis: healthy } }
      - { at: 1m59s, expect: { redis/one-master: healthy } }
      - { at: 2m, expect: { redis/one-master: critical, redis/has-master: healthy } }
  a replica has lost its master:
    parameters: *three
    set: { 'redis_master_link_up{instance="d2:9121"}': 0 }
    expect: { redis/replication: warning, redis/replication/d2: critical, redis/replication/d1: healthy }
  replicas that stay behind, and memory that stays full:
    parameters: *three
    steps:
      - { at: 1m, set: { redis_master_link_up: 0, redis_memory_used_bytes: 1000 }, expect: { redis: healthy } }
      - { at: 2m59s, expect: { redis/replication: healthy, redis/memory: healthy } }
      - { at: 3m, expect: { redis/replication: warning, redis/memory: warning } }
  a replica is missing:
    parameters: *three
    set: { 'redis_connected_slaves{instance="d1:9121"}': 1 }
    expect: { redis/replicas: warning }
  five servers are expected:
    parameters: { redis_servers: 5 }
    expect: { redis/replicas: warning, redis/up: warning, redis/one-master: healthy }
  90 % of maxmemory:
    parameters: *three
    set: { redis_memory_used_bytes: 900 }
    expect: { redis/memory: healthy }
  everyday event, a full cache, as it is meant to be:
    parameters: *three
    set: { redis_memory_used_bytes: 1000 }
    remove: redis_instance_info
    add:
      'redis_instance_info{job="redis",instance="d1:9121",role="master",redis_mode="standalone",maxmemory_policy="allkeys-lru"}': 1
      'redis_instance_info{job="redis",instance="d2:9121",role="slave",redis_mode="standalone",maxmemory_policy="allkeys-lru"}': 1
      'redis_instance_info{job="redis",instance="d3:9121",role="slave",redis_mode="standalone",maxmemory_policy="allkeys-lru"}': 1
    expect: { cluster: healthy }
  a full store of sessions, which end by themselves:
    parameters: *three
    set: { redis_memory_used_bytes: 1000, 'redis_db_keys_expiring{db="db0"}': 1 }
    remove: redis_instance_info
    add: &sessions
      'redis_instance_info{job="redis",instance="d1:9121",role="master",redis_mode="standalone",maxmemory_policy="volatile-lru"}': 1
      'redis_instance_info{job="redis",instance="d2:9121",role="slave",redis_mode="standalone",maxmemory_policy="volatile-lru"}': 1
    expect: { redis/memory/d1: healthy, redis/memory/d2: warning, redis/full: healthy }
  a full store of which no key may be dropped:
    parameters: *three
    set: { redis_memory_used_bytes: 1000 }
    remove: redis_instance_info
    add: *sessions
    expect: { redis/memory/d1: warning, redis/full: critical }
  outage, a full server that drops nothing, and refuses writes:
    parameters: *three
    set: { redis_memory_used_bytes: 995, redis_db_keys_expiring: 1 }
    expect: { redis: critical, redis/full: critical, redis/memory: warning, redis/memory/d1: warning }
  a server that is almost full:
    parameters: *three
    set: { redis_memory_used_bytes: 994 }
    expect: { redis/full: healthy, redis/memory: warning }
  a master of more than one byte, without a limit:
    parameters: *three
    set: { redis_memory_max_bytes: 0 }
    expect: { redis/full: healthy }
  a master whose limit is one byte:
    parameters: *three
    set: { redis_memory_max_bytes: 1 }
    expect: { redis/full: critical }
  an exporter that does not tell of files:
    parameters: *three
    remove: [redis_aof_last_write_status, redis_loading_dump_file]
    expect: { redis: healthy }
  outage, the disk of the master is full, and it refuses writes:
    parameters: *three
    set: { 'redis_aof_last_write_status{instance="d1:9121"}': 0 }
    expect: { redis: critical, redis/append-only: critical }
  the disk of a replica is full:
    parameters: *three
    set: { 'redis_aof_last_write_status{instance="d2:9121"}': 0 }
    expect: { redis/append-only: healthy }
  the master loads its data after a restart:
    parameters: *three
    set: { 'redis_loading_dump_file{instance="d1:9121"}': 1 }
    expect: { redis: critical, redis/loading: critical }
  91 % of maxmemory on one server:
    parameters: *three
    set: { 'redis_memory_used_bytes{instance="d1:9121"}': 910 }
    expect: { redis/memory: warning }
  no maxmemory:
    parameters: *three
    set: { redis_memory_max_bytes: 0 }
    expect: { redis/memory: healthy }
  memory that cannot be:
    parameters: *three
    set: { redis_memory_used_bytes: -1 }
    expect: { redis/memory/d1: silent }
  no memory in use:
    parameters: *three
    set: { redis_memory_used_bytes: 0 }
    expect: { redis/memory/d1: healthy }
  a limit that cannot be:
    parameters: *three
    set: { redis_memory_max_bytes: -1, redis_memory_used_bytes: 0 }
    expect: { redis/memory/d1: silent }
  a limit of one byte, and more in use:
    parameters: *three
    set: { redis_memory_max_bytes: 1, redis_memory_used_bytes: 5 }
    expect: { redis/memory: warning }
  a snapshot could not be saved:
    parameters: *three
    set: { 'redis_rdb_last_bgsave_status{instance="d2:9121"}': 0 }
    expect: { redis/saved: warning }
  outage, a snapshot of the master could not be saved, and it refuses writes:
    parameters: *three
    set: { 'redis_rdb_last_bgsave_status{instance="d1:9121"}': 0 }
    expect: { redis: critical, redis/saved: critical }
  the master does not say whether it could save:
    parameters: *three
    remove: 'redis_rdb_last_bgsave_status{instance="d1:9121"}'
    expect: { redis/saved: critical }
  a snapshot of a replica on the machine of the master could not be saved:
    parameters: *three
    add: { 'redis_up{job="redis",instance="d1:9122"}': 1, 'redis_rdb_last_bgsave_status{job="redis",instance="d1:9122"}': 0 }
    expect: { redis/saved: warning }
  the master alone answers, and is well:
    parameters: *three
    without: [d2, d3]
    expect: { redis: warning, redis/has-master: healthy, redis/saved: healthy, redis/memory: warning }
  a target does not answer:
    parameters: *three
    set: { 'up{instance="d2:9121"}': 0 }
    expect: { redis/up: warning, redis/up/d2: critical }
  a server with two masters, as KeyDB allows, that has lost one:
    parameters: *three
    add: { 'redis_master_link_up{job="redis",instance="d2:9121",master_host="d4",master_port="6379"}': 0 }
    expect: { redis/replication: warning, redis/replication/d2: critical }
  everyday event, the master loads its data for 40 seconds after a restart:
    parameters: *three
    steps:
      - at: 1m
        set: { 'redis_loading_dump_file{instance="d1:9121"}': 1, redis_master_link_up: 0, redis_connected_slaves: 0 }
        expect: { cluster: healthy }
      - at: 1m40s
        set: { redis_loading_dump_file: 0, redis_master_link_up: 1, 'redis_connected_slaves{instance="d1:9121"}': 2 }
        expect: { cluster: healthy }
      - { at: 10m, expect: { cluster: healthy } }
  everyday event, the buffer for a slow replica lifts the master above maxmemory:
    parameters: *three
    set: { 'redis_memory_used_bytes{instance="d1:9121"}': 1050 }
    add:
      'redis_mem_not_counted_for_eviction_bytes{job="redis",instance="d1:9121"}': 250
    expect: { cluster: healthy }
  outage, the master is at maxclients and refuses its exporter, while its replicas stay linked:
    parameters: *three
    remove: '{instance="d1:9121",__name__!~"up|redis_up"}'
    set: { 'redis_up{instance="d1:9121"}': 0 }
    expect: { cluster: critical, redis/has-master: critical }
  a replica of a replica:
    parameters: *three
    set: { 'redis_connected_slaves{instance=~"d[12]:9121"}': 1 }
    expect: { cluster: healthy }
  outage, the only server is down, and has no replicas to miss:
    parameters: { redis_servers: 1 }
    samples: |
      up{job="redis",instance="d1:9121"} 1
      redis_up{job="redis",instance="d1:9121"} 0
    expect: { redis/reachable: critical, redis/has-master: critical, redis/replicas: healthy }
  a full master has free memory at one scrape:
    parameters: *three
    set: { redis_memory_used_bytes: 1000 }
    steps:
      - { at: 1m, expect: { redis/full: critical } }
      - { at: 2m, set: { redis_memory_used_bytes: 990 }, expect: { redis/full: critical } }
      - { at: 2m59s, expect: { redis/full: critical } }
      - { at: 3m, expect: { redis/full: healthy } }
