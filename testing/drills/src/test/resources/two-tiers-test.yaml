panopticon-tests: 1
rules: two-tiers.yaml
samples: |
  up{job="web",instance="web1:8080"} 1
  up{job="web",instance="web2:8080"} 1
  up{job="api",instance="api1:8080"} 1
  up{job="api",instance="api2:8080"} 1
  up{job="redis",instance="store1:9121"} 1
  redis_up{job="redis",instance="store1:9121"} 1
  redis_instance_info{job="redis",instance="store1:9121",role="master",maxmemory_policy="noeviction"} 1
  redis_memory_used_bytes{job="redis",instance="store1:9121"} 100
  redis_memory_max_bytes{job="redis",instance="store1:9121"} 1000
  redis_rdb_last_bgsave_status{job="redis",instance="store1:9121"} 1
  up{job="memcached",instance="cache1:9150"} 1
  memcached_up{job="memcached",instance="cache1:9150"} 1
  memcached_current_connections{job="memcached",instance="cache1:9150"} 1
  memcached_max_connections{job="memcached",instance="cache1:9150"} 1000
traffic: { web: none, api: none }
answer:
  web/restarts: 'web_restarts{instance="web1:8080"} 0'
  api/restarts: 'api_restarts{instance="api1:8080"} 0'
  web/hanging/unless: web_few_in_progress 2
  api/hanging/unless: api_few_in_progress 2
tests:
  Redis dies in an idle hour:
    steps:
      - { at: 0m, expect: { cluster: healthy }, service: { cluster: not-measured } }
      - at: 20m
        set: { redis_up: 0 }
        remove: [redis_instance_info, redis_memory_used_bytes, redis_memory_max_bytes, redis_rdb_last_bgsave_status]
        expect: { cluster: healthy }
      - { at: 21m, expect: { cluster: critical }, root-causes: [redis], service: { cluster: not-measured } }
      - at: 25m    # the first users arrive
        traffic: &all-fail { web/requests: '2 a second, all fail', api/requests: '2 a second, all fail', api/callers/web: '2 a second, all fail' }
        root-causes: [redis]
      - { at: 26m, expect: { cluster: critical }, root-causes: [redis], service: { cluster: failing } }
      - { at: 30m, expect: { cluster: critical }, root-causes: [redis] }

  the API dies in an idle hour:
    steps:
      - { at: 0m, expect: { cluster: healthy } }
      - { at: 20m, set: { 'up{instance="api1:8080"}': 0 }, expect: { cluster: healthy } }
      - { at: 21m, expect: { cluster: warning }, root-causes: [api] }
      - { at: 30m, set: { 'up{instance="api2:8080"}': 0 }, root-causes: [api] }
      - { at: 31m, expect: { cluster: critical }, root-causes: [api] }

  an exporter dies in an idle hour, and only requests show that Redis works:
    steps:
      - { at: 0m, expect: { cluster: healthy } }
      - at: 20m
        set: { 'up{job="redis"}': 0 }
        remove: [redis_up, redis_instance_info, redis_memory_used_bytes, redis_memory_max_bytes, redis_rdb_last_bgsave_status]
        expect: { cluster: healthy }
      - { at: 21m, expect: { cluster: critical }, root-causes: [redis] }
      - at: 60m
        traffic: &busy { web/requests: 10 a second, api/requests: 10 a second, api/callers/web: 10 a second }
      - { at: 61m, expect: { cluster: warning, redis: unknown }, service: { cluster: working } }

  a store that nothing uses dies, and does not take the blame for a later bad release:
    steps:
      - { at: 0m, traffic: *busy, expect: { cluster: healthy }, service: { cluster: working } }
      - at: 20m
        set: { memcached_up: 0 }
        remove: [memcached_current_connections, memcached_max_connections]
        expect: { cluster: healthy }
      - at: 21m
        expect: { cluster: warning, memcached: critical, web: healthy, api: healthy }
        root-causes: [memcached]
        service: { cluster: working }
      - { at: 40m, traffic: *all-fail, root-causes: [memcached] }
      - { at: 41m, expect: { cluster: critical }, root-causes: [api, memcached], service: { cluster: failing } }

  the web tier is scraped first after a bad release of the API:
    steps:
      - { at: 0m, traffic: *busy, expect: { cluster: healthy } }
      - at: 20m
        traffic: { web/requests: all fail, api/callers/web: all fail }
        expect: { cluster: healthy }
      - { at: 20m45s, expect: { cluster: critical }, root-causes: [api] }
      - { at: 20m50s, traffic: { api/requests: all fail }, root-causes: [api] }
      - { at: 23m, expect: { cluster: critical }, root-causes: [api] }
      - { at: 30m, traffic: { api/requests: none fail }, root-causes: [api] }    # the rollback
      - { at: 30m10s, traffic: { web/requests: none fail, api/callers/web: none fail }, root-causes: [api] }
      - { at: 33m, root-causes: [api] }
      - { at: 34m, expect: { cluster: healthy }, root-causes: [] }

  few requests show the repair of Redis late, and it keeps the blame:
    steps:
      - { at: 0m, traffic: { api/requests: 3 a minute }, expect: { cluster: healthy } }
      - { at: 20m, set: { redis_up: 0 }, traffic: { api/requests: all fail } }
      - { at: 30m, set: { redis_up: 1 }, traffic: { api/requests: none fail }, root-causes: [redis] }
      - { at: 34m, expect: { api/requests: critical }, root-causes: [redis], recovering: [redis] }
      - { at: 39m, expect: { cluster: healthy }, root-causes: [] }
