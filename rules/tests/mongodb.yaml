# A replica set of MongoDB, three members; the primary is m1.
panopticon-tests: 1
rules: ../mongodb.yaml
samples: |
  up{job="mongodb",instance="m1:9216"} 1
  up{job="mongodb",instance="m2:9216"} 1
  up{job="mongodb",instance="m3:9216"} 1
  mongodb_up{job="mongodb",instance="m1:9216",cluster_role="mongod"} 1
  mongodb_up{job="mongodb",instance="m2:9216",cluster_role="mongod"} 1
  mongodb_up{job="mongodb",instance="m3:9216",cluster_role="mongod"} 1
  mongodb_rs_myState{job="mongodb",instance="m1:9216"} 1
  mongodb_rs_myState{job="mongodb",instance="m2:9216"} 2
  mongodb_rs_myState{job="mongodb",instance="m3:9216"} 2
  mongodb_ss_repl_isWritablePrimary{job="mongodb",instance="m1:9216"} 1
  mongodb_ss_repl_isWritablePrimary{job="mongodb",instance="m2:9216"} 0
  mongodb_ss_repl_isWritablePrimary{job="mongodb",instance="m3:9216"} 0
  mongodb_rs_members_state{job="mongodb",instance="m1:9216",member_idx="m1:27017",member_state="PRIMARY"} 1
  mongodb_rs_members_state{job="mongodb",instance="m2:9216",member_idx="m1:27017",member_state="PRIMARY"} 1
  mongodb_rs_members_state{job="mongodb",instance="m3:9216",member_idx="m1:27017",member_state="PRIMARY"} 1
  mongodb_rs_members_state{job="mongodb",instance="m1:9216",member_idx="m2:27017",member_state="SECONDARY"} 2
  mongodb_rs_members_state{job="mongodb",instance="m2:9216",member_idx="m2:27017",member_state="SECONDARY"} 2
  mongodb_rs_members_state{job="mongodb",instance="m3:9216",member_idx="m2:27017",member_state="SECONDARY"} 2
  mongodb_rs_members_state{job="mongodb",instance="m1:9216",member_idx="m3:27017",member_state="SECONDARY"} 2
  mongodb_rs_members_state{job="mongodb",instance="m2:9216",member_idx="m3:27017",member_state="SECONDARY"} 2
  mongodb_rs_members_state{job="mongodb",instance="m3:9216",member_idx="m3:27017",member_state="SECONDARY"} 2
  mongodb_rs_members_health{job="mongodb",instance="m1:9216",member_idx="m1:27017",member_state="PRIMARY"} 1
  mongodb_rs_members_health{job="mongodb",instance="m2:9216",member_idx="m1:27017",member_state="PRIMARY"} 1
  mongodb_rs_members_health{job="mongodb",instance="m3:9216",member_idx="m1:27017",member_state="PRIMARY"} 1
  mongodb_rs_members_health{job="mongodb",instance="m1:9216",member_idx="m2:27017",member_state="SECONDARY"} 1
  mongodb_rs_members_health{job="mongodb",instance="m2:9216",member_idx="m2:27017",member_state="SECONDARY"} 1
  mongodb_rs_members_health{job="mongodb",instance="m3:9216",member_idx="m2:27017",member_state="SECONDARY"} 1
  mongodb_rs_members_health{job="mongodb",instance="m1:9216",member_idx="m3:27017",member_state="SECONDARY"} 1
  mongodb_rs_members_health{job="mongodb",instance="m2:9216",member_idx="m3:27017",member_state="SECONDARY"} 1
  mongodb_rs_members_health{job="mongodb",instance="m3:9216",member_idx="m3:27017",member_state="SECONDARY"} 1
  mongodb_ss_connections{job="mongodb",instance="m1:9216",conn_type="current"} 10
  mongodb_ss_connections{job="mongodb",instance="m2:9216",conn_type="current"} 10
  mongodb_ss_connections{job="mongodb",instance="m3:9216",conn_type="current"} 10
  mongodb_ss_connections{job="mongodb",instance="m1:9216",conn_type="available"} 90
  mongodb_ss_connections{job="mongodb",instance="m2:9216",conn_type="available"} 90
  mongodb_ss_connections{job="mongodb",instance="m3:9216",conn_type="available"} 90
  mongodb_rs_members_optimeDate{job="mongodb",instance="m1:9216",member_idx="m1:27017",member_state="PRIMARY"} 1795872600000
  mongodb_rs_members_optimeDate{job="mongodb",instance="m1:9216",member_idx="m2:27017",member_state="SECONDARY"} 1795872600000
  mongodb_rs_members_optimeDate{job="mongodb",instance="m1:9216",member_idx="m3:27017",member_state="SECONDARY"} 1795872598000
  mongodb_rs_members_optimeDate{job="mongodb",instance="m2:9216",member_idx="m1:27017",member_state="PRIMARY"} 1795872600000
  mongodb_rs_members_optimeDate{job="mongodb",instance="m2:9216",member_idx="m2:27017",member_state="SECONDARY"} 1795872600000
  mongodb_rs_members_optimeDate{job="mongodb",instance="m2:9216",member_idx="m3:27017",member_state="SECONDARY"} 1795872598000
  mongodb_rs_members_optimeDate{job="mongodb",instance="m3:9216",member_idx="m1:27017",member_state="PRIMARY"} 1795872600000
  mongodb_rs_members_optimeDate{job="mongodb",instance="m3:9216",member_idx="m2:27017",member_state="SECONDARY"} 1795872600000
  mongodb_rs_members_optimeDate{job="mongodb",instance="m3:9216",member_idx="m3:27017",member_state="SECONDARY"} 1795872598000
  up{job="other",instance="m2:9100"} 0
  up{job="other",instance="x:9100"} 1
  mongodb_rs_members_optimeDate{job="mongodb",instance="m1:9216",member_idx="m4:27017",member_state="STARTUP2"} 0
tests:
  all members work:
    parameters: &usual { mongodb_members: 3 }
    expect: { cluster: healthy, mongodb/state: healthy, mongodb/one-primary: healthy, mongodb/sees-primary: healthy, mongodb/members: healthy, mongodb/lag: healthy }
    root-causes: []
  a secondary is gone:
    parameters: *usual
    without: m3
    expect: { mongodb: warning, mongodb/up: warning, mongodb/reachable: warning, mongodb/state: warning, mongodb/one-primary: healthy, mongodb/sees-primary: warning, mongodb/members: warning, mongodb/members/m1: warning, mongodb/connections: warning, mongodb/lag: warning, mongodb/lag/m1: healthy }
  outage, two are gone, and the last sees no primary:
    parameters: *usual
    without: [m1, m2]
    remove: 'mongodb_rs_members_state{member_state="PRIMARY"}'
    expect: { mongodb: critical, mongodb/up: critical, mongodb/state: critical, mongodb/one-primary: critical, mongodb/sees-primary: critical, mongodb/members/m3: critical, mongodb/connections: unknown }
  outage, the primary alone is left:
    parameters: *usual
    without: [m2, m3]
    expect: { mongodb: critical, mongodb/lag: warning }
  all are gone:
    parameters: *usual
    without: [m1, m2, m3]
    expect: { mongodb: critical, mongodb/one-primary: critical }
  a target does not answer:
    parameters: *usual
    set: { 'up{instance="m2:9216"}': 0 }
    expect: { mongodb/up: warning, mongodb/up/m2: critical }
  an exporter does not reach its member:
    parameters: *usual
    set: { 'mongodb_up{instance="m2:9216"}': 0 }
    expect: { mongodb/reachable: warning }
  no exporter reaches its member:
    parameters: *usual
    set: { mongodb_up: 0 }
    expect: { mongodb/reachable: critical }
  an arbiter with an exporter, which tells next to nothing:
    parameters: *usual
    remove: &arbiter ['{instance="m3:9216",__name__!~"up|mongodb_rs_.*"}', 'mongodb_rs_myState{instance="m3:9216"}', 'mongodb_rs_members_state{instance="m3:9216"}', 'mongodb_rs_members_health{instance="m3:9216"}', 'mongodb_rs_members_optimeDate{instance="m3:9216"}']
    add: &told { 'mongodb_up{job="mongodb",instance="m3:9216",cluster_role="arbiter"}': 1 }
    expect: { mongodb: healthy, mongodb/state/m3: healthy, mongodb/sees-primary/m3: healthy, mongodb/members/m3: healthy }
  an arbiter, and a primary whose exporter is gone:
    parameters: *usual
    remove: ['{instance="m1:9216"}', '{instance="m3:9216",__name__!="up"}']
    add: *told
    expect: { mongodb: warning, mongodb/one-primary: warning, mongodb/connections: healthy }
  a primary whose exporter is gone, and two arbiters, which do not see it:
    parameters: *usual
    remove: ['mongodb_up{instance!="m1:9216"}', 'mongodb_rs_myState{instance!="m1:9216"}', 'mongodb_rs_members_state{instance!="m1:9216"}']
    add: { 'mongodb_up{job="mongodb",instance="m2:9216",cluster_role="arbiter"}': 1, 'mongodb_up{job="mongodb",instance="m3:9216",cluster_role="arbiter"}': 1 }
    without: m1
    expect: { mongodb/one-primary: critical }
  MongoDB 4.4, which says master:
    parameters: *usual
    remove: mongodb_ss_repl_isWritablePrimary
    add: { 'mongodb_ss_repl_ismaster{job="mongodb",instance="m1:9216"}': 1, 'mongodb_ss_repl_ismaster{job="mongodb",instance="m2:9216"}': 0 }
    expect: { mongodb: healthy }
  one starts:
    parameters: *usual
    set: { 'mongodb_rs_myState{instance="m3:9216"}': 0 }
    expect: { mongodb/state/m3: warning }
  one recovers:
    parameters: *usual
    set: { 'mongodb_rs_myState{instance="m3:9216"}': 3 }
    expect: { mongodb/state/m3: warning }
  one copies:
    parameters: *usual
    set: { 'mongodb_rs_myState{instance="m3:9216"}': 5 }
    expect: { mongodb/state/m3: warning }
  one rolls back:
    parameters: *usual
    set: { 'mongodb_rs_myState{instance="m3:9216"}': 9 }
    expect: { mongodb/state/m3: warning, mongodb/state: warning }
  one is removed:
    parameters: *usual
    set: { 'mongodb_rs_myState{instance="m3:9216"}': 10 }
    expect: { mongodb/state/m3: critical, mongodb/state: warning }
  two are of an unknown state:
    parameters: *usual
    set: { 'mongodb_rs_myState{instance=~"m[23].*"}': 6 }
    expect: { mongodb/state: critical }
  a state between two, below:
    parameters: *usual
    set: { mongodb_rs_myState: 4 }
    expect: { mongodb/state: critical }
  a state between two, above:
    parameters: *usual
    set: { mongodb_rs_myState: 8 }
    expect: { mongodb/state: critical }
  a state that is none:
    parameters: *usual
    set: { mongodb_rs_myState: -1 }
    expect: { mongodb/state: critical }
  names of older exporters:
    parameters: *usual
    remove: mongodb_rs_myState
    add: { 'mongodb_replset_my_state{job="mongodb",instance="m1:9216"}': 1, 'mongodb_mongod_replset_my_state{job="mongodb",instance="m2:9216"}': 8 }
    expect: { mongodb/state/m1: healthy, mongodb/state/m2: critical, mongodb/state: critical }
  no primary:
    parameters: *usual
    set: { mongodb_ss_repl_isWritablePrimary: 0 }
    remove: 'mongodb_rs_members_state{member_state="PRIMARY"}'
    expect: { mongodb/one-primary: critical, mongodb/sees-primary: critical }
  two primaries:
    parameters: *usual
    set: { 'mongodb_ss_repl_isWritablePrimary{instance="m2:9216"}': 1 }
    expect: { mongodb/one-primary: critical }
  one sees two primaries:
    parameters: *usual
    add: { 'mongodb_rs_members_state{job="mongodb",instance="m1:9216",member_idx="m2:27017",member_state="PRIMARY"}': 1 }
    expect: { mongodb/sees-primary: warning, mongodb/sees-primary/m1: critical }
  only the exporter of the primary is gone, and the others see the primary:
    parameters: *usual
    without: m1
    expect: { mongodb: warning, mongodb/up: warning, mongodb/state: warning, mongodb/one-primary: warning, mongodb/sees-primary: warning, mongodb/members: warning, mongodb/lag: warning }
  the exporter of the primary is gone, and one member does not see it:
    parameters: *usual
    without: m1
    remove: 'mongodb_rs_members_state{instance="m3:9216",member_state="PRIMARY"}'
    expect: { mongodb/one-primary: critical }
  the exporter of the primary is gone, and one member sees two:
    parameters: *usual
    without: m1
    add: { 'mongodb_rs_members_state{job="mongodb",instance="m3:9216",member_idx="m4:27017",member_state="PRIMARY"}': 1 }
    expect: { mongodb/one-primary: critical }
  outage, the primary is gone, and the others see none:
    parameters: *usual
    without: m1
    remove: 'mongodb_rs_members_state{member_state="PRIMARY"}'
    expect: { mongodb: critical, mongodb/one-primary: critical, mongodb/sees-primary: critical }
  all see a primary, and none is writable:
    parameters: *usual
    set: { mongodb_ss_repl_isWritablePrimary: 0, mongodb_rs_myState: 2 }
    expect: { mongodb/one-primary: critical }
  a new primary catches up, while an exporter is gone:
    parameters: *usual
    without: m3
    set: { mongodb_ss_repl_isWritablePrimary: 0 }
    expect: { mongodb/one-primary: critical }
  two of five tell of their primary:
    parameters: { mongodb_members: 5 }
    without: m1
    expect: { mongodb/one-primary: critical }
  the primary is lost while the others believe in it for some seconds:
    parameters: *usual
    steps:
      - { at: 1m, without: m1, expect: { mongodb/one-primary: healthy } }
      - { at: 1m15s, remove: 'mongodb_rs_members_state{member_state="PRIMARY"}', expect: { mongodb/one-primary: healthy } }
      - { at: 2m15s, expect: { mongodb/one-primary: critical } }
  an election that takes a minute:
    parameters: *usual
    steps:
      - { at: 1m, set: { mongodb_ss_repl_isWritablePrimary: 0 }, expect: { mongodb: healthy } }
      - { at: 1m59s, expect: { mongodb/one-primary: healthy } }
      - { at: 2m, expect: { mongodb/one-primary: critical } }
  each holds one other for down:
    parameters: *usual
    set: { 'mongodb_rs_members_health{member_idx="m3:27017"}': 0 }
    expect: { mongodb/members: warning }
  each holds both others for down:
    parameters: *usual
    set: { 'mongodb_rs_members_health{member_idx=~"m[23].*"}': 0 }
    expect: { mongodb/members: critical }
  80 % of the connections:
    parameters: *usual
    set: { 'mongodb_ss_connections{conn_type="current"}': 80, 'mongodb_ss_connections{conn_type="available"}': 20 }
    expect: { mongodb/connections: healthy }
  81 % of the connections:
    parameters: *usual
    set: { 'mongodb_ss_connections{conn_type="current"}': 81, 'mongodb_ss_connections{conn_type="available"}': 19 }
    expect: { mongodb/connections: warning }
  no connection:
    parameters: *usual
    set: { 'mongodb_ss_connections{conn_type="current"}': 0 }
    expect: { mongodb/connections/m1: healthy }
  no connection is left:
    parameters: *usual
    set: { 'mongodb_ss_connections{conn_type="available"}': 0 }
    expect: { mongodb: critical, mongodb/connections/m1: critical }
  outage, one member refuses connections:
    parameters: *usual
    set: { 'mongodb_ss_connections{instance="m1:9216",conn_type="available"}': 0 }
    expect: { mongodb/connections: critical }
  the last free connection:
    parameters: *usual
    set: { 'mongodb_ss_connections{conn_type="available"}': 1 }
    expect: { mongodb/connections: warning }
  connections that cannot be:
    parameters: *usual
    set: { 'mongodb_ss_connections{conn_type="current"}': -1 }
    expect: { mongodb/connections/m1: silent }
  free connections that cannot be:
    parameters: *usual
    set: { 'mongodb_ss_connections{conn_type="available"}': -1 }
    expect: { mongodb/connections/m1: silent }
  too many connections for long:
    parameters: *usual
    steps:
      - { at: 1m, set: { 'mongodb_ss_connections{conn_type="available"}': 0 }, expect: { mongodb: healthy } }
      - { at: 2m59s, expect: { mongodb/connections: healthy } }
      - { at: 3m, expect: { mongodb/connections: critical } }
  a secondary is 30 s behind:
    parameters: *usual
    set: { 'mongodb_rs_members_optimeDate{member_idx="m3:27017"}': 1795872570000 }
    expect: { mongodb/lag: healthy }
  a secondary is 31 s behind:
    parameters: *usual
    set: { 'mongodb_rs_members_optimeDate{member_idx="m3:27017"}': 1795872569000 }
    expect: { mongodb/lag: warning, mongodb/lag/m1: warning }
  one member alone knows that a secondary is behind:
    parameters: *usual
    set: { 'mongodb_rs_members_optimeDate{instance="m1:9216",member_idx="m3:27017"}': 1795872000000 }
    expect: { mongodb/lag: warning, mongodb/lag/m1: warning, mongodb/lag/m2: healthy }
  a secondary that is delayed by an hour on purpose:
    parameters: { mongodb_members: 3, mongodb_lag: 3630 }
    set: { 'mongodb_rs_members_optimeDate{member_idx="m3:27017"}': 1795869000000 }
    expect: { mongodb/lag: healthy }
  a primary alone is not behind itself:
    parameters: { mongodb_members: 1 }
    remove: ['{instance=~"(m2|m3)(:.*)?"}', 'mongodb_rs_members_optimeDate{member_state="SECONDARY"}']
    expect: { mongodb/lag: healthy }
  without a primary nobody knows who is behind:
    parameters: *usual
    remove: 'mongodb_rs_members_optimeDate{member_state="PRIMARY"}'
    expect: { mongodb/lag: unknown, mongodb/lag/m1: silent }
  behind for a minute:
    parameters: *usual
    steps:
      - { at: 1m, set: { 'mongodb_rs_members_optimeDate{member_idx="m3:27017"}': 0 }, expect: { mongodb: healthy } }
      - { at: 1m59s, expect: { mongodb/lag: healthy } }
      - { at: 2m, expect: { mongodb/lag: warning } }
  everyday event, a rolling restart, each member away for 30 seconds:
    parameters: *usual
    steps:
      - { at: 1m, set: { 'mongodb_up{instance="m2:9216"}': 0, 'mongodb_rs_members_health{member_idx="m2:27017"}': 0 }, expect: { cluster: healthy } }
      - { at: 1m30s, set: { mongodb_up: 1, mongodb_rs_members_health: 1 }, expect: { cluster: healthy } }
      - { at: 2m, set: { 'mongodb_up{instance="m3:9216"}': 0, 'mongodb_rs_members_health{member_idx="m3:27017"}': 0 }, expect: { cluster: healthy } }
      - { at: 2m30s, set: { mongodb_up: 1, mongodb_rs_members_health: 1 }, expect: { cluster: healthy } }
  everyday event, the primary steps down, and another member is elected:
    parameters: *usual
    steps:
      - at: 1m
        set: { mongodb_ss_repl_isWritablePrimary: 0, mongodb_rs_myState: 2 }
        remove: 'mongodb_rs_members_state{member_state="PRIMARY"}'
        expect: { cluster: healthy }
      - at: 1m15s
        set: { 'mongodb_ss_repl_isWritablePrimary{instance="m2:9216"}': 1, 'mongodb_rs_myState{instance="m2:9216"}': 1 }
        add:
          'mongodb_rs_members_state{job="mongodb",instance="m1:9216",member_idx="m2:27017",member_state="PRIMARY"}': 1
          'mongodb_rs_members_state{job="mongodb",instance="m2:9216",member_idx="m2:27017",member_state="PRIMARY"}': 1
          'mongodb_rs_members_state{job="mongodb",instance="m3:9216",member_idx="m2:27017",member_state="PRIMARY"}': 1
        expect: { cluster: healthy }
      - { at: 10m, expect: { cluster: healthy } }
  everyday event, a secondary catches up after a bulk import:
    parameters: *usual
    steps:
      - at: 1m
        set: { 'mongodb_rs_members_optimeDate{member_idx="m3:27017"}': 1795872550000 }
        expect: { cluster: healthy }
      - at: 1m45s
        set: { 'mongodb_rs_members_optimeDate{member_idx="m3:27017"}': 1795872600000 }
        expect: { cluster: healthy }
      - { at: 10m, expect: { cluster: healthy } }
  outage, the primary has no free connection and refuses its exporter, while the others see it:
    parameters: *usual
    remove: '{instance="m1:9216",__name__!~"up|mongodb_up"}'
    set: { 'mongodb_up{instance="m1:9216"}': 0 }
    expect: { cluster: critical, mongodb/one-primary: critical }
  outage, both secondaries fell off the oplog, and majority writes wait:
    parameters: *usual
    remove: 'mongodb_rs_members_health{member_idx=~"m[23]:27017"}'
    set: { 'mongodb_rs_myState{instance=~"m[23]:9216"}': 3 }
    add:
      'mongodb_rs_members_health{job="mongodb",instance="m1:9216",member_idx="m2:27017",member_state="RECOVERING"}': 1
      'mongodb_rs_members_health{job="mongodb",instance="m1:9216",member_idx="m3:27017",member_state="RECOVERING"}': 1
      'mongodb_rs_members_health{job="mongodb",instance="m2:9216",member_idx="m2:27017",member_state="RECOVERING"}': 1
      'mongodb_rs_members_health{job="mongodb",instance="m2:9216",member_idx="m3:27017",member_state="RECOVERING"}': 1
      'mongodb_rs_members_health{job="mongodb",instance="m3:9216",member_idx="m2:27017",member_state="RECOVERING"}': 1
      'mongodb_rs_members_health{job="mongodb",instance="m3:9216",member_idx="m3:27017",member_state="RECOVERING"}': 1
    expect: { cluster: critical, mongodb/majority: critical }
  one secondary fell off the oplog:
    parameters: *usual
    remove: 'mongodb_rs_members_health{member_idx=~"m[3]:27017"}'
    set: { 'mongodb_rs_myState{instance=~"m[3]:9216"}': 3 }
    add:
      'mongodb_rs_members_health{job="mongodb",instance="m1:9216",member_idx="m3:27017",member_state="RECOVERING"}': 1
      'mongodb_rs_members_health{job="mongodb",instance="m2:9216",member_idx="m3:27017",member_state="RECOVERING"}': 1
      'mongodb_rs_members_health{job="mongodb",instance="m3:9216",member_idx="m3:27017",member_state="RECOVERING"}': 1
    expect: { cluster: warning, mongodb/majority: healthy }
  outage, one secondary fell off the oplog, and the other is out of reach:
    parameters: *usual
    remove: 'mongodb_rs_members_health{member_idx=~"m[3]:27017"}'
    set: { 'mongodb_rs_myState{instance=~"m[3]:9216"}': 3, 'mongodb_rs_members_health{member_idx="m2:27017"}': 0 }
    add:
      'mongodb_rs_members_health{job="mongodb",instance="m1:9216",member_idx="m3:27017",member_state="RECOVERING"}': 1
      'mongodb_rs_members_health{job="mongodb",instance="m2:9216",member_idx="m3:27017",member_state="RECOVERING"}': 1
      'mongodb_rs_members_health{job="mongodb",instance="m3:9216",member_idx="m3:27017",member_state="RECOVERING"}': 1
    expect: { cluster: critical, mongodb/majority: critical }
  a recovering member that is cut off does not speak for the others:
    parameters: *usual
    remove: 'mongodb_rs_members_health{member_idx=~"m[3]:27017"}'
    set: { 'mongodb_rs_myState{instance=~"m[3]:9216"}': 3, 'mongodb_rs_members_health{instance="m3:9216",member_idx!="m3:27017"}': 0 }
    add:
      'mongodb_rs_members_health{job="mongodb",instance="m1:9216",member_idx="m3:27017",member_state="RECOVERING"}': 1
      'mongodb_rs_members_health{job="mongodb",instance="m2:9216",member_idx="m3:27017",member_state="RECOVERING"}': 1
      'mongodb_rs_members_health{job="mongodb",instance="m3:9216",member_idx="m3:27017",member_state="RECOVERING"}': 1
    expect: { cluster: warning, mongodb/majority: healthy }
  the primary reaches only a recovering member, which still sees the third:
    parameters: *usual
    remove: 'mongodb_rs_members_health{member_idx="m3:27017"}'
    set: { 'mongodb_rs_members_health{instance="m1:9216",member_idx="m2:27017"}': 0 }
    add:
      'mongodb_rs_members_health{job="mongodb",instance="m1:9216",member_idx="m3:27017",member_state="RECOVERING"}': 1
      'mongodb_rs_members_health{job="mongodb",instance="m2:9216",member_idx="m3:27017",member_state="RECOVERING"}': 1
      'mongodb_rs_members_health{job="mongodb",instance="m3:9216",member_idx="m3:27017",member_state="RECOVERING"}': 1
    expect: { cluster: critical, mongodb/majority: critical }
  the health of a recovering member is no number:
    parameters: *usual
    add:
      'mongodb_rs_members_health{job="mongodb",instance="m1:9216",member_idx="m4:27017",member_state="RECOVERING"}': NaN
    expect: { cluster: warning, mongodb/majority: warning }
  available connections do not count as used under a low limit:
    parameters: { mongodb_members: 3, mongodb_connections: 0.4 }
    expect: { mongodb/connections: healthy }
  one instance is no target any more:
    parameters: *usual
    remove: '{instance="m3:9216"}'
    expect:
      mongodb/up: warning
      mongodb/reachable: warning
      mongodb/state: warning
      mongodb/sees-primary: warning
      mongodb/members: warning
  no series is left:
    parameters: *usual
    remove: '{__name__=~".+"}'
    expect: { mongodb/connections: unknown }
