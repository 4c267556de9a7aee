# A service on the JVM, three instances behind Micrometer.
panopticon-tests: 1
rules: ../jvm-service.yaml
samples: |
  up{job="another",instance="s1:1"} 0
  up{job="shop",instance="s1:8080"} 1
  up{job="shop",instance="s2:8080"} 1
  up{job="shop",instance="s3:8080"} 1
  jvm_memory_used_bytes{job="shop",instance="s1:8080",area="heap",id="G1 Eden Space"} 200
  jvm_memory_used_bytes{job="shop",instance="s2:8080",area="heap",id="G1 Eden Space"} 200
  jvm_memory_used_bytes{job="shop",instance="s3:8080",area="heap",id="G1 Eden Space"} 200
  jvm_memory_used_bytes{job="shop",instance="s1:8080",area="heap",id="G1 Old Gen"} 300
  jvm_memory_used_bytes{job="shop",instance="s2:8080",area="heap",id="G1 Old Gen"} 300
  jvm_memory_used_bytes{job="shop",instance="s3:8080",area="heap",id="G1 Old Gen"} 300
  jvm_memory_used_bytes{job="shop",instance="s1:8080",area="nonheap",id="Metaspace"} 5000
  jvm_memory_used_bytes{job="shop",instance="s2:8080",area="nonheap",id="Metaspace"} 5000
  jvm_memory_used_bytes{job="shop",instance="s3:8080",area="nonheap",id="Metaspace"} 5000
  jvm_memory_max_bytes{job="shop",instance="s1:8080",area="heap",id="G1 Eden Space"} -1
  jvm_memory_max_bytes{job="shop",instance="s2:8080",area="heap",id="G1 Eden Space"} -1
  jvm_memory_max_bytes{job="shop",instance="s3:8080",area="heap",id="G1 Eden Space"} -1
  jvm_memory_max_bytes{job="shop",instance="s1:8080",area="heap",id="G1 Old Gen"} 1001
  jvm_memory_max_bytes{job="shop",instance="s2:8080",area="heap",id="G1 Old Gen"} 1001
  jvm_memory_max_bytes{job="shop",instance="s3:8080",area="heap",id="G1 Old Gen"} 1001
  process_files_open_files{job="shop",instance="s1:8080"} 100
  process_files_open_files{job="shop",instance="s2:8080"} 100
  process_files_open_files{job="shop",instance="s3:8080"} 100
  process_files_max_files{job="shop",instance="s1:8080"} 1000
  process_files_max_files{job="shop",instance="s2:8080"} 1000
  process_files_max_files{job="shop",instance="s3:8080"} 1000
tests:
  all instances work, and there is no database:
    parameters: &usual { service_job: shop, service_instances: 3, service_needed: 2 }
    expect: { cluster: healthy, jvm-service/up: healthy, jvm-service/heap: healthy, jvm-service/files: healthy }
    root-causes: []
  one is gone:
    parameters: *usual
    without: s3
    expect: { jvm-service: warning, jvm-service/up: warning, jvm-service/heap: warning, jvm-service/files: warning }
  outage, two are gone:
    parameters: *usual
    without: [s2, s3]
    expect: { jvm-service: critical, jvm-service/up: critical, jvm-service/heap: unknown, jvm-service/files: unknown, jvm-service/database-connections: critical, jvm-service/garbage-collection: critical }
  one of three is enough, and one is left:
    parameters: { service_job: shop, service_instances: 3 }
    without: [s2, s3]
    expect: { jvm-service/up: warning }
  a target does not answer:
    parameters: *usual
    set: { 'up{instance="s2:8080"}': 0 }
    expect: { jvm-service/up: warning, jvm-service/up/s2: critical }
  90 % of the heap:
    parameters: *usual
    set: { 'jvm_memory_used_bytes{instance="s2:8080",id="G1 Old Gen"}': 700 }
    expect: { jvm-service/heap: healthy }
  90.1 % of the heap:
    parameters: *usual
    set: { 'jvm_memory_used_bytes{instance="s2:8080",id="G1 Old Gen"}': 701 }
    expect: { jvm-service/heap: warning }
  an empty heap:
    parameters: *usual
    set: { 'jvm_memory_used_bytes{area="heap"}': 0 }
    expect: { jvm-service/heap/s1: healthy }
  a heap that cannot be:
    parameters: *usual
    set: { 'jvm_memory_used_bytes{area="heap"}': -1 }
    expect: { jvm-service/heap/s1: silent }
  80 % of the descriptors:
    parameters: *usual
    set: { 'process_files_open_files{instance="s2:8080"}': 800 }
    expect: { jvm-service/files: healthy }
  80.1 % of the descriptors:
    parameters: *usual
    set: { 'process_files_open_files{instance="s2:8080"}': 801 }
    expect: { jvm-service/files: warning }
  no descriptor:
    parameters: *usual
    set: { process_files_open_files: 0 }
    expect: { jvm-service/files/s1: healthy }
  descriptors that cannot be:
    parameters: *usual
    set: { process_files_open_files: -1 }
    expect: { jvm-service/files/s1: silent }
  the Prometheus Java client:
    parameters: *usual
    remove: [jvm_memory_used_bytes, jvm_memory_max_bytes, process_files_open_files, process_files_max_files]
    add: { 'jvm_memory_bytes_used{job="shop",instance="s1:8080",area="heap"}': 950, 'jvm_memory_bytes_max{job="shop",instance="s1:8080",area="heap"}': 1000, 'process_open_fds{job="shop",instance="s1:8080"}': 10, 'process_max_fds{job="shop",instance="s1:8080"}': 1000 }
    expect: { jvm-service/heap/s1: warning, jvm-service/files/s1: healthy }
  trouble that stays:
    parameters: *usual
    steps:
      - { at: 1m, set: { 'jvm_memory_used_bytes{area="heap"}': 500, process_files_open_files: 1000 }, expect: { jvm-service: healthy } }
      - { at: 5m59s, expect: { jvm-service/files: healthy } }
      - { at: 6m, expect: { jvm-service/files: warning, jvm-service/heap: healthy } }
      - { at: 15m59s, expect: { jvm-service/heap: healthy } }
      - { at: 16m, expect: { jvm-service/heap: warning } }
  outage, all threads wait for a database connection:
    parameters: *usual
    add: { 'hikaricp_connections_pending{job="shop",instance="s1:8080",pool="orders"}': 190, 'hikaricp_connections_max{job="shop",instance="s1:8080",pool="orders"}': 10, 'hikaricp_connections_pending{job="shop",instance="s2:8080",pool="orders"}': 10, 'hikaricp_connections_max{job="shop",instance="s2:8080",pool="orders"}': 10, 'hikaricp_connections_pending{job="shop",instance="s2:8080",pool="reports"}': 0, 'hikaricp_connections_max{job="shop",instance="s2:8080",pool="reports"}': 100 }
    expect: { jvm-service: critical, jvm-service/database-connections: critical, jvm-service/database-connections/s2: critical, jvm-service/database-connections/s3: healthy }
    service: { jvm-service: failing }
  everyday event, a peak, in which some threads wait for a connection:
    parameters: *usual
    add: { 'hikaricp_connections_pending{job="shop",instance="s1:8080",pool="orders"}': 5, 'hikaricp_connections_max{job="shop",instance="s1:8080",pool="orders"}': 10 }
    expect: { cluster: healthy }
  more threads wait for a connection, in HikariCP's own metrics:
    parameters: *usual
    add: { 'hikaricp_pending_threads{job="shop",instance="s1:8080",pool="orders"}': 11, 'hikaricp_max_connections{job="shop",instance="s1:8080",pool="orders"}': 20 }
    expect: { jvm-service/database-connections: warning, jvm-service/database-connections/s1: warning }
  outage, garbage collection takes most of the time:
    parameters: *usual
    add: { 'jvm_gc_overhead{job="shop",instance="s1:8080"}': 0.5, 'jvm_gc_overhead_percent{job="shop",instance="s2:8080"}': 0.8 }
    expect: { jvm-service/garbage-collection: critical, jvm-service/garbage-collection/s3: healthy }
  garbage collection takes more time on one instance:
    parameters: *usual
    add: { 'jvm_gc_overhead{job="shop",instance="s1:8080"}': 0.1, 'jvm_gc_overhead{job="shop",instance="s2:8080"}': 0.099 }
    expect: { jvm-service/garbage-collection: warning, jvm-service/garbage-collection/s1: warning, jvm-service/garbage-collection/s2: healthy }
  garbage collection takes almost half of the time:
    parameters: *usual
    add: { 'jvm_gc_overhead{job="shop",instance="s1:8080"}': 0.499 }
    expect: { jvm-service/garbage-collection/s1: warning }
  everyday event, a release restarts one instance after the other:
    parameters: *usual
    add: { 'jvm_gc_overhead{job="shop",instance="s1:8080"}': 0.02 }
    steps:
      - { at: 1m, set: { 'up{instance="s1:8080"}': 0 }, expect: { cluster: healthy } }
      - { at: 1m40s, set: { 'up{instance="s1:8080"}': 1, 'up{instance="s2:8080"}': 0, jvm_gc_overhead: 0.4 }, expect: { cluster: healthy } }
      - { at: 2m20s, set: { 'up{instance="s2:8080"}': 1, 'up{instance="s3:8080"}': 0 }, expect: { cluster: healthy } }
      - { at: 2m59s, set: { 'up{instance="s3:8080"}': 1 }, expect: { cluster: healthy } }
      - { at: 4m, set: { jvm_gc_overhead: 0.01 }, expect: { cluster: healthy } }
  an instance does not come back, and others get stuck:
    parameters: *usual
    add: { 'hikaricp_connections_pending{job="shop",instance="s1:8080",pool="orders"}': 0, 'hikaricp_connections_max{job="shop",instance="s1:8080",pool="orders"}': 10, 'jvm_gc_overhead{job="shop",instance="s1:8080"}': 0.02 }
    steps:
      - { at: 1m, set: { hikaricp_connections_pending: 20, jvm_gc_overhead: 0.6 }, expect: { jvm-service: healthy } }
      - { at: 2m59s, expect: { jvm-service/database-connections: healthy } }
      - { at: 3m, expect: { jvm-service/database-connections: warning, jvm-service/garbage-collection: healthy } }
      - { at: 4m, set: { 'up{instance="s3:8080"}': 0 }, expect: { jvm-service/up: healthy } }
      - { at: 5m59s, expect: { jvm-service/up: healthy, jvm-service/garbage-collection: healthy } }
      - { at: 6m, expect: { jvm-service/up: warning, jvm-service/garbage-collection: warning } }
  outage, a leak fills the heap of generational ZGC:
    parameters: *usual
    remove: '{instance="s1:8080",id=~"G1.*"}'
    add:
      'jvm_memory_max_bytes{job="shop",instance="s1:8080",area="heap",id="ZGC Old Generation"}': 268435456
      'jvm_memory_max_bytes{job="shop",instance="s1:8080",area="heap",id="ZGC Young Generation"}': 268435456
      'jvm_memory_used_bytes{job="shop",instance="s1:8080",area="heap",id="ZGC Old Generation"}': 251658240
      'jvm_memory_used_bytes{job="shop",instance="s1:8080",area="heap",id="ZGC Young Generation"}': 8388608
    expect: { jvm-service/heap: warning }
  outage, a leak fills the heap of generational Shenandoah:
    parameters: *usual
    remove: '{instance="s1:8080",id=~"G1.*"}'
    add:
      'jvm_memory_max_bytes{job="shop",instance="s1:8080",area="heap",id="Shenandoah Old Gen"}': 268435456
      'jvm_memory_max_bytes{job="shop",instance="s1:8080",area="heap",id="Shenandoah Young Gen"}': 268435456
      'jvm_memory_used_bytes{job="shop",instance="s1:8080",area="heap",id="Shenandoah Old Gen"}': 241998144
      'jvm_memory_used_bytes{job="shop",instance="s1:8080",area="heap",id="Shenandoah Young Gen"}': 141832
    expect: { jvm-service/heap: warning }
  under OpenTelemetry, the heap has room:
    parameters: *usual
    remove: '{instance="s1:8080",id=~".+"}'
    add:
      'jvm_memory_used_bytes{job="shop",instance="s1:8080",jvm_memory_type="heap",jvm_memory_pool_name="G1 Eden Space"}': 200
      'jvm_memory_used_bytes{job="shop",instance="s1:8080",jvm_memory_type="heap",jvm_memory_pool_name="G1 Old Gen"}': 700
      'jvm_memory_limit_bytes{job="shop",instance="s1:8080",jvm_memory_type="heap",jvm_memory_pool_name="G1 Old Gen"}': 1000
    expect: { jvm-service/heap/s1: healthy }
  under OpenTelemetry, the heap is full:
    parameters: *usual
    remove: '{instance="s1:8080",id=~".+"}'
    add:
      'jvm_memory_used_bytes{job="shop",instance="s1:8080",jvm_memory_type="heap",jvm_memory_pool_name="G1 Eden Space"}': 201
      'jvm_memory_used_bytes{job="shop",instance="s1:8080",jvm_memory_type="heap",jvm_memory_pool_name="G1 Old Gen"}': 700
      'jvm_memory_limit_bytes{job="shop",instance="s1:8080",jvm_memory_type="heap",jvm_memory_pool_name="G1 Old Gen"}': 1000
    expect: { jvm-service/heap/s1: warning }
  under OpenTelemetry, the heap of generational ZGC is full:
    parameters: *usual
    remove: '{instance="s1:8080",id=~".+"}'
    add:
      'jvm_memory_used_bytes{job="shop",instance="s1:8080",jvm_memory_type="heap",jvm_memory_pool_name="ZGC Young Generation"}': 50
      'jvm_memory_limit_bytes{job="shop",instance="s1:8080",jvm_memory_type="heap",jvm_memory_pool_name="ZGC Young Generation"}': 1000
      'jvm_memory_used_bytes{job="shop",instance="s1:8080",jvm_memory_type="heap",jvm_memory_pool_name="ZGC Old Generation"}': 900
      'jvm_memory_limit_bytes{job="shop",instance="s1:8080",jvm_memory_type="heap",jvm_memory_pool_name="ZGC Old Generation"}': 1000
    expect: { jvm-service/heap/s1: warning }
  under OpenTelemetry, the heap of generational Shenandoah is full:
    parameters: *usual
    remove: '{instance="s1:8080",id=~".+"}'
    add:
      'jvm_memory_used_bytes{job="shop",instance="s1:8080",jvm_memory_type="heap",jvm_memory_pool_name="Shenandoah Young Gen"}': 50
      'jvm_memory_limit_bytes{job="shop",instance="s1:8080",jvm_memory_type="heap",jvm_memory_pool_name="Shenandoah Young Gen"}': 1000
      'jvm_memory_used_bytes{job="shop",instance="s1:8080",jvm_memory_type="heap",jvm_memory_pool_name="Shenandoah Old Gen"}': 900
      'jvm_memory_limit_bytes{job="shop",instance="s1:8080",jvm_memory_type="heap",jvm_memory_pool_name="Shenandoah Old Gen"}': 1000
    expect: { jvm-service/heap/s1: warning }
  generational Shenandoah has room:
    parameters: *usual
    remove: '{instance="s1:8080",id=~"G1.*"}'
    add:
      'jvm_memory_max_bytes{job="shop",instance="s1:8080",area="heap",id="Shenandoah Old Gen"}': 268435456
      'jvm_memory_max_bytes{job="shop",instance="s1:8080",area="heap",id="Shenandoah Young Gen"}': 268435456
      'jvm_memory_used_bytes{job="shop",instance="s1:8080",area="heap",id="Shenandoah Old Gen"}': 200000000
      'jvm_memory_used_bytes{job="shop",instance="s1:8080",area="heap",id="Shenandoah Young Gen"}': 141832
    expect: { jvm-service/heap: healthy }
  generational Shenandoah divides the heap, and has room:
    parameters: *usual
    remove: '{instance="s1:8080",id=~"G1.*"}'
    add:
      'jvm_memory_max_bytes{job="shop",instance="s1:8080",area="heap",id="Shenandoah Old Gen"}': 67108864
      'jvm_memory_max_bytes{job="shop",instance="s1:8080",area="heap",id="Shenandoah Young Gen"}': 201326592
      'jvm_memory_used_bytes{job="shop",instance="s1:8080",area="heap",id="Shenandoah Old Gen"}': 60000000
      'jvm_memory_used_bytes{job="shop",instance="s1:8080",area="heap",id="Shenandoah Young Gen"}': 150000000
    expect: { jvm-service/heap: healthy }
  outage, generational Shenandoah divides the heap, and it is full:
    parameters: *usual
    remove: '{instance="s1:8080",id=~"G1.*"}'
    add:
      'jvm_memory_max_bytes{job="shop",instance="s1:8080",area="heap",id="Shenandoah Old Gen"}': 201326592
      'jvm_memory_max_bytes{job="shop",instance="s1:8080",area="heap",id="Shenandoah Young Gen"}': 67108864
      'jvm_memory_used_bytes{job="shop",instance="s1:8080",area="heap",id="Shenandoah Old Gen"}': 200000000
      'jvm_memory_used_bytes{job="shop",instance="s1:8080",area="heap",id="Shenandoah Young Gen"}': 50000000
    expect: { jvm-service/heap: warning }
  outage, connections leak until no descriptor is left:
    parameters: *usual
    steps:
      - { at: 1m, set: { process_files_open_files: 990 }, expect: { cluster: healthy } }
      - { at: 2m59s, expect: { cluster: healthy } }
      - { at: 3m, expect: { jvm-service/files-left: critical } }
  one instance has no descriptor left:
    parameters: *usual
    set: { 'process_files_open_files{instance="s1:8080"}': 1000, 'process_files_open_files{instance="s2:8080"}': 989 }
    expect: { jvm-service/files-left: warning }
  instances that do not tell their descriptors:
    parameters: *usual
    remove: [process_files_open_files, process_files_max_files]
    expect: { jvm-service/files-left: healthy }
  a heap without a limit:
    parameters: *usual
    remove: jvm_memory_max_bytes
    expect: { jvm-service/heap/s1: silent }
  everyday event, the heap fills before it is collected:
    parameters: *usual
    steps:
      - { at: 1m, set: { 'jvm_memory_used_bytes{id="G1 Eden Space"}': 650 }, expect: { cluster: healthy } }
      - { at: 3m45s, expect: { cluster: healthy } }
      - { at: 4m, set: { 'jvm_memory_used_bytes{id="G1 Eden Space"}': 20 }, expect: { cluster: healthy } }
  an instance that keeps crashing answers a single scrape:
    parameters: *usual
    set: { 'up{instance="s1:8080"}': 0 }
    steps:
      - { at: 3m, set: { up: 1 }, expect: { jvm-service/up: warning } }
      - { at: 3m29s, expect: { jvm-service/up: warning } }
      - { at: 3m30s, expect: { jvm-service/up: healthy } }
  some threads wait for the larger of two pools:
    parameters: *usual
    add:
      'hikaricp_connections_pending{job="shop",instance="s1:8080",pool="orders"}': 5
      'hikaricp_connections_max{job="shop",instance="s1:8080",pool="orders"}': 50
      'hikaricp_connections_pending{job="shop",instance="s1:8080",pool="reports"}': 0
      'hikaricp_connections_max{job="shop",instance="s1:8080",pool="reports"}': 2
    expect: { jvm-service/database-connections/s1: healthy, jvm-service/database-connections/s2: healthy }
  as many threads wait for the smaller of two pools:
    parameters: *usual
    add:
      'hikaricp_connections_pending{job="shop",instance="s1:8080",pool="orders"}': 0
      'hikaricp_connections_max{job="shop",instance="s1:8080",pool="orders"}': 50
      'hikaricp_connections_pending{job="shop",instance="s1:8080",pool="reports"}': 5
      'hikaricp_connections_max{job="shop",instance="s1:8080",pool="reports"}': 2
    expect: { jvm-service/database-connections/s1: critical, jvm-service/database-connections/s2: healthy }
  one instance is no target any more:
    parameters: *usual
    remove: '{instance="s3:8080"}'
    expect:
      jvm-service/up: warning
      jvm-service/heap: warning
      jvm-service/files: warning
      jvm-service/files-left: warning
      jvm-service/database-connections: warning
      jvm-service/garbage-collection: warning
