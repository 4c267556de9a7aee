# Cassandra by Criteo's exporter, five nodes, three replicas.
panopticon-tests: 1
rules: ../cassandra-criteo.yaml
samples: |
  up{job="something-else",instance="o1:80"} 0
  up{job="cassandra-criteo",instance="c1:8080"} 1
  up{job="cassandra-criteo",instance="c2:8080"} 1
  up{job="cassandra-criteo",instance="c3:8080"} 1
  up{job="cassandra-criteo",instance="c4:8080"} 1
  up{job="cassandra-criteo",instance="c5:8080"} 1
  cassandra_stats{job="cassandra-criteo",instance="c1:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:net:failuredetector:downendpointcount"} 0
  cassandra_stats{job="cassandra-criteo",instance="c1:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:net:failuredetector:upendpointcount"} 5
  cassandra_stats{job="cassandra-criteo",instance="c1:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:metrics:clientrequest:read:unavailables:oneminuterate"} 0
  cassandra_stats{job="cassandra-criteo",instance="c1:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:metrics:clientrequest:read:failures:oneminuterate"} 0
  cassandra_stats{job="cassandra-criteo",instance="c1:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:metrics:clientrequest:write:unavailables:oneminuterate"} 0
  cassandra_stats{job="cassandra-criteo",instance="c1:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:metrics:clientrequest:write:failures:oneminuterate"} 0
  cassandra_stats{job="cassandra-criteo",instance="c1:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:metrics:compaction:pendingtasks:value"} 3
  cassandra_stats{job="cassandra-criteo",instance="c1:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:metrics:commitlog:pendingtasks:value"} 0
  cassandra_stats{job="cassandra-criteo",instance="c1:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:metrics:threadpools:internal:memtableflushwriter:currentlyblockedtasks:count"} 0
  cassandra_stats{job="cassandra-criteo",instance="c1:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:metrics:threadpools:internal:compactionexecutor:currentlyblockedtasks:count"} 0
  cassandra_stats{job="cassandra-criteo",instance="c1:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:metrics:threadpools:internal:antientropystage:currentlyblockedtasks:count"} 0
  cassandra_stats{job="cassandra-criteo",instance="c2:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:net:failuredetector:downendpointcount"} 0
  cassandra_stats{job="cassandra-criteo",instance="c2:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:net:failuredetector:upendpointcount"} 5
  cassandra_stats{job="cassandra-criteo",instance="c2:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:metrics:clientrequest:read:unavailables:oneminuterate"} 0
  cassandra_stats{job="cassandra-criteo",instance="c2:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:metrics:clientrequest:read:failures:oneminuterate"} 0
  cassandra_stats{job="cassandra-criteo",instance="c2:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:metrics:clientrequest:write:unavailables:oneminuterate"} 0
  cassandra_stats{job="cassandra-criteo",instance="c2:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:metrics:clientrequest:write:failures:oneminuterate"} 0
  cassandra_stats{job="cassandra-criteo",instance="c2:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:metrics:compaction:pendingtasks:value"} 3
  cassandra_stats{job="cassandra-criteo",instance="c2:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:metrics:commitlog:pendingtasks:value"} 0
  cassandra_stats{job="cassandra-criteo",instance="c2:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:metrics:threadpools:internal:memtableflushwriter:currentlyblockedtasks:count"} 0
  cassandra_stats{job="cassandra-criteo",instance="c2:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:metrics:threadpools:internal:compactionexecutor:currentlyblockedtasks:count"} 0
  cassandra_stats{job="cassandra-criteo",instance="c2:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:metrics:threadpools:internal:antientropystage:currentlyblockedtasks:count"} 0
  cassandra_stats{job="cassandra-criteo",instance="c3:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:net:failuredetector:downendpointcount"} 0
  cassandra_stats{job="cassandra-criteo",instance="c3:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:net:failuredetector:upendpointcount"} 5
  cassandra_stats{job="cassandra-criteo",instance="c3:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:metrics:clientrequest:read:unavailables:oneminuterate"} 0
  cassandra_stats{job="cassandra-criteo",instance="c3:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:metrics:clientrequest:read:failures:oneminuterate"} 0
  cassandra_stats{job="cassandra-criteo",instance="c3:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:metrics:clientrequest:write:unavailables:oneminuterate"} 0
  cassandra_stats{job="cassandra-criteo",instance="c3:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:metrics:clientrequest:write:failures:oneminuterate"} 0
  cassandra_stats{job="cassandra-criteo",instance="c3:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:metrics:compaction:pendingtasks:value"} 3
  cassandra_stats{job="cassandra-criteo",instance="c3:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:metrics:commitlog:pendingtasks:value"} 0
  cassandra_stats{job="cassandra-criteo",instance="c3:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:metrics:threadpools:internal:memtableflushwriter:currentlyblockedtasks:count"} 0
  cassandra_stats{job="cassandra-criteo",instance="c3:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:metrics:threadpools:internal:compactionexecutor:currentlyblockedtasks:count"} 0
  cassandra_stats{job="cassandra-criteo",instance="c3:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:metrics:threadpools:internal:antientropystage:currentlyblockedtasks:count"} 0
  cassandra_stats{job="cassandra-criteo",instance="c4:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:net:failuredetector:downendpointcount"} 0
  cassandra_stats{job="cassandra-criteo",instance="c4:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:net:failuredetector:upendpointcount"} 5
  cassandra_stats{job="cassandra-criteo",instance="c4:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:metrics:clientrequest:read:unavailables:oneminuterate"} 0
  cassandra_stats{job="cassandra-criteo",instance="c4:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:metrics:clientrequest:read:failures:oneminuterate"} 0
  cassandra_stats{job="cassandra-criteo",instance="c4:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:metrics:clientrequest:write:unavailables:oneminuterate"} 0
  cassandra_stats{job="cassandra-criteo",instance="c4:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:metrics:clientrequest:write:failures:oneminuterate"} 0
  cassandra_stats{job="cassandra-criteo",instance="c4:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:metrics:compaction:pendingtasks:value"} 3
  cassandra_stats{job="cassandra-criteo",instance="c4:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:metrics:commitlog:pendingtasks:value"} 0
  cassandra_stats{job="cassandra-criteo",instance="c4:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:metrics:threadpools:internal:memtableflushwriter:currentlyblockedtasks:count"} 0
  cassandra_stats{job="cassandra-criteo",instance="c4:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:metrics:threadpools:internal:compactionexecutor:currentlyblockedtasks:count"} 0
  cassandra_stats{job="cassandra-criteo",instance="c4:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:metrics:threadpools:internal:antientropystage:currentlyblockedtasks:count"} 0
  cassandra_stats{job="cassandra-criteo",instance="c5:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:net:failuredetector:downendpointcount"} 0
  cassandra_stats{job="cassandra-criteo",instance="c5:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:net:failuredetector:upendpointcount"} 5
  cassandra_stats{job="cassandra-criteo",instance="c5:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:metrics:clientrequest:read:unavailables:oneminuterate"} 0
  cassandra_stats{job="cassandra-criteo",instance="c5:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:metrics:clientrequest:read:failures:oneminuterate"} 0
  cassandra_stats{job="cassandra-criteo",instance="c5:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:metrics:clientrequest:write:unavailables:oneminuterate"} 0
  cassandra_stats{job="cassandra-criteo",instance="c5:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:metrics:clientrequest:write:failures:oneminuterate"} 0
  cassandra_stats{job="cassandra-criteo",instance="c5:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:metrics:compaction:pendingtasks:value"} 3
  cassandra_stats{job="cassandra-criteo",instance="c5:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:metrics:commitlog:pendingtasks:value"} 0
  cassandra_stats{job="cassandra-criteo",instance="c5:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:metrics:threadpools:internal:memtableflushwriter:currentlyblockedtasks:count"} 0
  cassandra_stats{job="cassandra-criteo",instance="c5:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:metrics:threadpools:internal:compactionexecutor:currentlyblockedtasks:count"} 0
  cassandra_stats{job="cassandra-criteo",instance="c5:8080",cluster="shop",datacenter="dc1",keyspace="",table="",name="org:apache:cassandra:metrics:threadpools:internal:antientropystage:currentlyblockedtasks:count"} 0
tests:
  all nodes work:
    parameters: &usual { cassandra_nodes: 5, cassandra_replicas: 3 }
    expect: { cluster: healthy, cassandra-criteo/up: healthy, cassandra-criteo/down: healthy, cassandra-criteo/unavailable: healthy, cassandra-criteo/failures: healthy, cassandra-criteo/compactions: healthy, cassandra-criteo/commit-log: healthy, cassandra-criteo/blocked: healthy }
  a node is gone, and the others know:
    parameters: *usual
    without: c5
    set: { 'cassandra_stats{name="org:apache:cassandra:net:failuredetector:downendpointcount"}': 1, 'cassandra_stats{name="org:apache:cassandra:net:failuredetector:upendpointcount"}': 4 }
    expect: { cassandra-criteo: warning, cassandra-criteo/up: warning, cassandra-criteo/down: warning, cassandra-criteo/unavailable: warning, cassandra-criteo/failures: warning, cassandra-criteo/compactions: warning, cassandra-criteo/commit-log: warning, cassandra-criteo/blocked: warning, cassandra-criteo/down/c1: warning }
  outage, two nodes are gone and some keys with them:
    parameters: *usual
    without: [c4, c5]
    set: { 'cassandra_stats{name="org:apache:cassandra:net:failuredetector:downendpointcount"}': 2, 'cassandra_stats{name="org:apache:cassandra:net:failuredetector:upendpointcount"}': 3 }
    expect: { cassandra-criteo: critical, cassandra-criteo/up: critical, cassandra-criteo/down: critical, cassandra-criteo/unavailable: warning }
  three nodes do not tell:
    parameters: *usual
    without: [c3, c4, c5]
    expect: { cassandra-criteo/unavailable: unknown, cassandra-criteo/failures: unknown, cassandra-criteo/compactions: unknown, cassandra-criteo/commit-log: unknown, cassandra-criteo/blocked: unknown }
  two nodes are gone of five replicas:
    parameters: { cassandra_nodes: 5, cassandra_replicas: 5 }
    set: { 'cassandra_stats{name="org:apache:cassandra:net:failuredetector:downendpointcount"}': 2, 'cassandra_stats{name="org:apache:cassandra:net:failuredetector:upendpointcount"}': 3 }
    expect: { cassandra-criteo/down: warning }
  three nodes are gone of five replicas:
    parameters: { cassandra_nodes: 5, cassandra_replicas: 5 }
    set: { 'cassandra_stats{name="org:apache:cassandra:net:failuredetector:downendpointcount"}': 3, 'cassandra_stats{name="org:apache:cassandra:net:failuredetector:upendpointcount"}': 2 }
    expect: { cassandra-criteo/down: critical }
  a target does not answer:
    parameters: *usual
    set: { 'up{instance="c2:8080"}': 0 }
    expect: { cassandra-criteo/up: warning, cassandra-criteo/up/c2: critical }
  reads lack replicas now and then:
    parameters: *usual
    set: { 'cassandra_stats{name="org:apache:cassandra:metrics:clientrequest:read:unavailables:oneminuterate"}': 0.05 }
    expect: { cassandra-criteo/unavailable: healthy }
  reads lack replicas:
    parameters: *usual
    set: { 'cassandra_stats{name="org:apache:cassandra:metrics:clientrequest:read:unavailables:oneminuterate",instance="c2:8080"}': 0.051 }
    expect: { cassandra-criteo/unavailable: critical, cassandra-criteo/unavailable/c2: critical }
    service: { cassandra-criteo: failing }
  reads fail now and then:
    parameters: *usual
    set: { 'cassandra_stats{name="org:apache:cassandra:metrics:clientrequest:read:failures:oneminuterate"}': 0.05 }
    expect: { cassandra-criteo/failures: healthy }
  reads fail:
    parameters: *usual
    set: { 'cassandra_stats{name="org:apache:cassandra:metrics:clientrequest:read:failures:oneminuterate",instance="c2:8080"}': 0.051 }
    expect: { cassandra-criteo/failures: critical, cassandra-criteo/failures/c2: critical }
    service: { cassandra-criteo: failing }
  writes lack replicas now and then:
    parameters: *usual
    set: { 'cassandra_stats{name="org:apache:cassandra:metrics:clientrequest:write:unavailables:oneminuterate"}': 0.05 }
    expect: { cassandra-criteo/unavailable: healthy }
  writes lack replicas:
    parameters: *usual
    set: { 'cassandra_stats{name="org:apache:cassandra:metrics:clientrequest:write:unavailables:oneminuterate",instance="c2:8080"}': 0.051 }
    expect: { cassandra-criteo/unavailable: critical, cassandra-criteo/unavailable/c2: critical }
  writes fail now and then:
    parameters: *usual
    set: { 'cassandra_stats{name="org:apache:cassandra:metrics:clientrequest:write:failures:oneminuterate"}': 0.05 }
    expect: { cassandra-criteo/failures: healthy }
  outage, writes fail:
    parameters: *usual
    set: { 'cassandra_stats{name="org:apache:cassandra:metrics:clientrequest:write:failures:oneminuterate",instance="c2:8080"}': 0.051 }
    expect: { cassandra-criteo/failures: critical, cassandra-criteo/failures/c2: critical }
  100 compactions wait:
    parameters: *usual
    set: { 'cassandra_stats{name="org:apache:cassandra:metrics:compaction:pendingtasks:value"}': 100 }
    expect: { cassandra-criteo/compactions: healthy }
  101 compactions wait on one node:
    parameters: *usual
    set: { 'cassandra_stats{name="org:apache:cassandra:metrics:compaction:pendingtasks:value",instance="c2:8080"}': 101 }
    expect: { cassandra-criteo/compactions: warning, cassandra-criteo/compactions/c2: warning }
  15 writes wait for the log:
    parameters: *usual
    set: { 'cassandra_stats{name="org:apache:cassandra:metrics:commitlog:pendingtasks:value"}': 15 }
    expect: { cassandra-criteo/commit-log: healthy }
  16 writes wait for the log of one node:
    parameters: *usual
    set: { 'cassandra_stats{name="org:apache:cassandra:metrics:commitlog:pendingtasks:value",instance="c2:8080"}': 16 }
    expect: { cassandra-criteo/commit-log: warning }
  a task of the memtableflushwriter is blocked:
    parameters: *usual
    set: { 'cassandra_stats{name="org:apache:cassandra:metrics:threadpools:internal:memtableflushwriter:currentlyblockedtasks:count",instance="c2:8080"}': 1 }
    expect: { cassandra-criteo/blocked: warning }
  a task of the compactionexecutor is blocked:
    parameters: *usual
    set: { 'cassandra_stats{name="org:apache:cassandra:metrics:threadpools:internal:compactionexecutor:currentlyblockedtasks:count",instance="c2:8080"}': 1 }
    expect: { cassandra-criteo/blocked: warning }
  a task of the antientropystage is blocked:
    parameters: *usual
    set: { 'cassandra_stats{name="org:apache:cassandra:metrics:threadpools:internal:antientropystage:currentlyblockedtasks:count",instance="c2:8080"}': 1 }
    expect: { cassandra-criteo/blocked: warning }
  trouble that stays:
    parameters: *usual
    steps:
      - at: 1m
        set: { 'cassandra_stats{name="org:apache:cassandra:net:failuredetector:downendpointcount"}': 2, 'cassandra_stats{name="org:apache:cassandra:net:failuredetector:upendpointcount"}': 3, 'cassandra_stats{name="org:apache:cassandra:metrics:compaction:pendingtasks:value"}': 1000, 'cassandra_stats{name="org:apache:cassandra:metrics:commitlog:pendingtasks:value"}': 100, 'cassandra_stats{name="org:apache:cassandra:metrics:threadpools:internal:memtableflushwriter:currentlyblockedtasks:count"}': 1 }
        expect: { cassandra-criteo: healthy }
      - { at: 2m59s, expect: { cassandra-criteo: healthy } }
      - { at: 3m, expect: { cassandra-criteo/down: critical, cassandra-criteo/compactions: healthy, cassandra-criteo/commit-log: warning, cassandra-criteo/blocked: warning } }
      - { at: 1h59s, expect: { cassandra-criteo/compactions: healthy } }
      - { at: 1h1m, expect: { cassandra-criteo/compactions: warning } }
  everyday event, a node restarts:
    parameters: *usual
    steps:
      - { at: 1m, set: { 'up{instance="c5:8080"}': 0, 'cassandra_stats{name="org:apache:cassandra:net:failuredetector:downendpointcount"}': 1, 'cassandra_stats{name="org:apache:cassandra:net:failuredetector:upendpointcount"}': 4 }, remove: 'cassandra_stats{instance="c5:8080"}', expect: { cluster: healthy } }
      - { at: 2m59s, expect: { cluster: healthy } }
      - { at: 3m, expect: { cassandra-criteo/up: warning, cassandra-criteo/down: warning } }
  outage, two nodes are down and their exporters answer:
    parameters: *usual
    remove: 'cassandra_stats{instance=~"c[45]:8080"}'
    expect: { cassandra-criteo: critical, cassandra-criteo/up: healthy, cassandra-criteo/down: critical }
  many writes wait for the log, but no compaction does:
    parameters: *usual
    set: { 'cassandra_stats{name="org:apache:cassandra:metrics:commitlog:pendingtasks:value"}': 1000 }
    expect: { cassandra-criteo/commit-log: warning, cassandra-criteo/compactions: healthy }
  many compactions wait, but no write does:
    parameters: *usual
    set: { 'cassandra_stats{name="org:apache:cassandra:metrics:compaction:pendingtasks:value"}': 1000 }
    expect: { cassandra-criteo/commit-log: healthy, cassandra-criteo/compactions: warning }
  everyday event, a repair leaves compactions for half an hour:
    parameters: *usual
    steps:
      - at: 1m
        set: { 'cassandra_stats{instance="c2:8080",name="org:apache:cassandra:metrics:compaction:pendingtasks:value"}': 900 }
        expect: { cluster: healthy }
      - { at: 30m, expect: { cluster: healthy } }
      - at: 31m
        set: { 'cassandra_stats{instance="c2:8080",name="org:apache:cassandra:metrics:compaction:pendingtasks:value"}': 3 }
        expect: { cluster: healthy }
      - { at: 2h, expect: { cluster: healthy } }
  everyday event, a few reads hit too many tombstones, and the rate decays:
    parameters: *usual
    steps:
      - at: 1m
        set: { 'cassandra_stats{instance="c2:8080",name="org:apache:cassandra:metrics:clientrequest:read:failures:oneminuterate"}': 0.1 }
        expect: { cluster: healthy }
      - at: 2m
        set: { 'cassandra_stats{instance="c2:8080",name="org:apache:cassandra:metrics:clientrequest:read:failures:oneminuterate"}': 0.037 }
        expect: { cluster: healthy }
      - at: 10m
        set: { 'cassandra_stats{instance="c2:8080",name="org:apache:cassandra:metrics:clientrequest:read:failures:oneminuterate"}': 0.00001 }
        expect: { cluster: healthy }
  everyday event, two nodes were decommissioned and still count as down:
    parameters: *usual
    set:
      'cassandra_stats{name="org:apache:cassandra:net:failuredetector:downendpointcount"}': 2
      'cassandra_stats{name="org:apache:cassandra:net:failuredetector:upendpointcount"}': 5
    expect: { cluster: healthy }
  a node is down after two were decommissioned:
    parameters: *usual
    set:
      'cassandra_stats{name="org:apache:cassandra:net:failuredetector:downendpointcount"}': 3
      'cassandra_stats{name="org:apache:cassandra:net:failuredetector:upendpointcount"}': 4
    expect: { cassandra-criteo/down: warning }
  outage, two nodes are down after two were decommissioned:
    parameters: *usual
    set:
      'cassandra_stats{name="org:apache:cassandra:net:failuredetector:downendpointcount"}': 4
      'cassandra_stats{name="org:apache:cassandra:net:failuredetector:upendpointcount"}': 3
    expect: { cassandra-criteo/down: critical }
  a node is down, and more are up than expected:
    parameters: *usual
    set:
      'cassandra_stats{name="org:apache:cassandra:net:failuredetector:downendpointcount"}': 1
      'cassandra_stats{name="org:apache:cassandra:net:failuredetector:upendpointcount"}': 6
    expect: { cassandra-criteo/down: warning }
  two nodes are down, and more are up than expected:
    parameters: *usual
    set:
      'cassandra_stats{name="org:apache:cassandra:net:failuredetector:downendpointcount"}': 2
      'cassandra_stats{name="org:apache:cassandra:net:failuredetector:upendpointcount"}': 6
    expect: { cassandra-criteo/down: critical }
  a node is down, and the number of nodes that are up is missing:
    parameters: *usual
    set: { 'cassandra_stats{name="org:apache:cassandra:net:failuredetector:downendpointcount"}': 1 }
    remove: 'cassandra_stats{name="org:apache:cassandra:net:failuredetector:upendpointcount"}'
    expect: { cassandra-criteo/down: warning }
  everyday event, a sixth node joins:
    parameters: *usual
    set: { 'cassandra_stats{name="org:apache:cassandra:net:failuredetector:upendpointcount"}': 6 }
    expect: { cluster: healthy }
  one instance is no target any more:
    parameters: *usual
    remove: '{instance="c5:8080"}'
    expect:
      cassandra-criteo/up: warning
      cassandra-criteo/down: warning
      cassandra-criteo/unavailable: warning
      cassandra-criteo/failures: warning
      cassandra-criteo/compactions: warning
      cassandra-criteo/commit-log: warning
