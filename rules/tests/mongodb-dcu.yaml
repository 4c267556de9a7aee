# A replica set of MongoDB by dcu's exporter, three members; the primary is m1.
panopticon-tests: 1
rules: ../mongodb-dcu.yaml
samples: |
  up{job="mongodb-dcu",instance="m1:9001"} 1
  up{job="mongodb-dcu",instance="m2:9001"} 1
  up{job="mongodb-dcu",instance="m3:9001"} 1
  mongodb_replset_my_state{job="mongodb-dcu",instance="m1:9001",set="rs0"} 1
  mongodb_replset_my_state{job="mongodb-dcu",instance="m2:9001",set="rs0"} 2
  mongodb_replset_my_state{job="mongodb-dcu",instance="m3:9001",set="rs0"} 2
  mongodb_replset_member_election_date{job="mongodb-dcu",instance="m1:9001",set="rs0",name="m1:27017",state="PRIMARY"} 1795872000
  mongodb_replset_member_state{job="mongodb-dcu",instance="m1:9001",set="rs0",name="m1:27017",state="PRIMARY"} 1
  mongodb_replset_member_health{job="mongodb-dcu",instance="m1:9001",set="rs0",name="m1:27017",state="PRIMARY"} 1
  mongodb_replset_member_optime_date{job="mongodb-dcu",instance="m1:9001",set="rs0",name="m1:27017",state="PRIMARY"} 1795872600
  mongodb_replset_member_state{job="mongodb-dcu",instance="m1:9001",set="rs0",name="m2:27017",state="SECONDARY"} 2
  mongodb_replset_member_health{job="mongodb-dcu",instance="m1:9001",set="rs0",name="m2:27017",state="SECONDARY"} 1
  mongodb_replset_member_optime_date{job="mongodb-dcu",instance="m1:9001",set="rs0",name="m2:27017",state="SECONDARY"} 1795872600
  mongodb_replset_member_state{job="mongodb-dcu",instance="m1:9001",set="rs0",name="m3:27017",state="SECONDARY"} 2
  mongodb_replset_member_health{job="mongodb-dcu",instance="m1:9001",set="rs0",name="m3:27017",state="SECONDARY"} 1
  mongodb_replset_member_optime_date{job="mongodb-dcu",instance="m1:9001",set="rs0",name="m3:27017",state="SECONDARY"} 1795872598
  mongodb_replset_member_election_date{job="mongodb-dcu",instance="m2:9001",set="rs0",name="m1:27017",state="PRIMARY"} 1795872000
  mongodb_replset_member_state{job="mongodb-dcu",instance="m2:9001",set="rs0",name="m1:27017",state="PRIMARY"} 1
  mongodb_replset_member_health{job="mongodb-dcu",instance="m2:9001",set="rs0",name="m1:27017",state="PRIMARY"} 1
  mongodb_replset_member_optime_date{job="mongodb-dcu",instance="m2:9001",set="rs0",name="m1:27017",state="PRIMARY"} 1795872600
  mongodb_replset_member_state{job="mongodb-dcu",instance="m2:9001",set="rs0",name="m2:27017",state="SECONDARY"} 2
  mongodb_replset_member_health{job="mongodb-dcu",instance="m2:9001",set="rs0",name="m2:27017",state="SECONDARY"} 1
  mongodb_replset_member_optime_date{job="mongodb-dcu",instance="m2:9001",set="rs0",name="m2:27017",state="SECONDARY"} 1795872600
  mongodb_replset_member_state{job="mongodb-dcu",instance="m2:9001",set="rs0",name="m3:27017",state="SECONDARY"} 2
  mongodb_replset_member_health{job="mongodb-dcu",instance="m2:9001",set="rs0",name="m3:27017",state="SECONDARY"} 1
  mongodb_replset_member_optime_date{job="mongodb-dcu",instance="m2:9001",set="rs0",name="m3:27017",state="SECONDARY"} 1795872598
  mongodb_replset_member_election_date{job="mongodb-dcu",instance="m3:9001",set="rs0",name="m1:27017",state="PRIMARY"} 1795872000
  mongodb_replset_member_state{job="mongodb-dcu",instance="m3:9001",set="rs0",name="m1:27017",state="PRIMARY"} 1
  mongodb_replset_member_health{job="mongodb-dcu",instance="m3:9001",set="rs0",name="m1:27017",state="PRIMARY"} 1
  mongodb_replset_member_optime_date{job="mongodb-dcu",instance="m3:9001",set="rs0",name="m1:27017",state="PRIMARY"} 1795872600
  mongodb_replset_member_state{job="mongodb-dcu",instance="m3:9001",set="rs0",name="m2:27017",state="SECONDARY"} 2
  mongodb_replset_member_health{job="mongodb-dcu",instance="m3:9001",set="rs0",name="m2:27017",state="SECONDARY"} 1
  mongodb_replset_member_optime_date{job="mongodb-dcu",instance="m3:9001",set="rs0",name="m2:27017",state="SECONDARY"} 1795872600
  mongodb_replset_member_state{job="mongodb-dcu",instance="m3:9001",set="rs0",name="m3:27017",state="SECONDARY"} 2
  mongodb_replset_member_health{job="mongodb-dcu",instance="m3:9001",set="rs0",name="m3:27017",state="SECONDARY"} 1
  mongodb_replset_member_optime_date{job="mongodb-dcu",instance="m3:9001",set="rs0",name="m3:27017",state="SECONDARY"} 1795872598
  mongodb_connections{job="mongodb-dcu",instance="m1:9001",state="current"} 10
  mongodb_connections{job="mongodb-dcu",instance="m1:9001",state="available"} 90
  mongodb_connections{job="mongodb-dcu",instance="m2:9001",state="current"} 10
  mongodb_connections{job="mongodb-dcu",instance="m2:9001",state="available"} 90
  mongodb_connections{job="mongodb-dcu",instance="m3:9001",state="current"} 10
  mongodb_connections{job="mongodb-dcu",instance="m3:9001",state="available"} 90
  up{job="other",instance="m2:9100"} 0
  up{job="other",instance="x:9100"} 1
  mongodb_replset_member_optime_date{job="mongodb-dcu",instance="m1:9001",set="rs0",name="m4:27017",state="RECOVERING"} 0
  mongodb_replset_member_election_date{job="mongodb-dcu",instance="m1:9001",set="rs0",name="m4:27017",state="RECOVERING"} 0
tests:
  all members work:
    parameters: &usual { mongodb_members: 3 }
    expect: { cluster: healthy, mongodb-dcu/state: healthy, mongodb-dcu/sees-primary: healthy, mongodb-dcu/same-primary: healthy, mongodb-dcu/members: healthy, mongodb-dcu/lag: healthy }
    root-causes: []
  a secondary is gone:
    parameters: *usual
    without: m3
    expect: { mongodb-dcu: warning, mongodb-dcu/up: warning, mongodb-dcu/state: warning, mongodb-dcu/sees-primary: warning, mongodb-dcu/same-primary: healthy, mongodb-dcu/members: warning, mongodb-dcu/members/m1: warning, mongodb-dcu/lag: warning, mongodb-dcu/connections: warning }
  outage, two are gone, and the last sees no primary:
    parameters: *usual
    without: [m1, m2]
    remove: ['mongodb_replset_member_state{state="PRIMARY"}', mongodb_replset_member_election_date]
    expect: { mongodb-dcu: critical, mongodb-dcu/up: critical, mongodb-dcu/state: critical, mongodb-dcu/sees-primary: critical, mongodb-dcu/same-primary: critical, mongodb-dcu/members/m3: critical, mongodb-dcu/members: critical, mongodb-dcu/lag: warning, mongodb-dcu/connections: unknown }
  all are gone:
    parameters: *usual
    without: [m1, m2, m3]
    expect: { mongodb-dcu: critical }
  a target does not answer:
    parameters: *usual
    set: { 'up{instance="m2:9001"}': 0 }
    expect: { mongodb-dcu/up: warning, mongodb-dcu/up/m2: critical }
  an arbiter:
    parameters: *usual
    set: { 'mongodb_replset_my_state{instance="m3:9001"}': 7 }
    expect: { mongodb-dcu/state: healthy }
  one starts:
    parameters: *usual
    set: { 'mongodb_replset_my_state{instance="m3:9001"}': 0 }
    expect: { mongodb-dcu/state/m3: warning }
  one recovers:
    parameters: *usual
    set: { 'mongodb_replset_my_state{instance="m3:9001"}': 3 }
    expect: { mongodb-dcu/state/m3: warning }
  one copies:
    parameters: *usual
    set: { 'mongodb_replset_my_state{instance="m3:9001"}': 5 }
    expect: { mongodb-dcu/state/m3: warning }
  one rolls back:
    parameters: *usual
    set: { 'mongodb_replset_my_state{instance="m3:9001"}': 9 }
    expect: { mongodb-dcu/state/m3: warning, mongodb-dcu/state: warning }
  one is removed:
    parameters: *usual
    set: { 'mongodb_replset_my_state{instance="m3:9001"}': 10 }
    expect: { mongodb-dcu/state/m3: critical, mongodb-dcu/state: warning }
  two are of an unknown state:
    parameters: *usual
    set: { 'mongodb_replset_my_state{instance=~"m[23].*"}': 6 }
    expect: { mongodb-dcu/state: critical }
  a state between two, below:
    parameters: *usual
    set: { mongodb_replset_my_state: 4 }
    expect: { mongodb-dcu/state: critical }
  a state between two, above:
    parameters: *usual
    set: { mongodb_replset_my_state: 8 }
    expect: { mongodb-dcu/state: critical }
  a state that is none:
    parameters: *usual
    set: { mongodb_replset_my_state: -1 }
    expect: { mongodb-dcu/state: critical }
  one sees two primaries:
    parameters: *usual
    add: { 'mongodb_replset_member_state{job="mongodb-dcu",instance="m1:9001",name="m2:27017",state="PRIMARY"}': 1 }
    expect: { mongodb-dcu/sees-primary: warning, mongodb-dcu/sees-primary/m1: critical }
  outage, each half sees a primary of its own, the second elected later:
    parameters: *usual
    remove: 'mongodb_replset_member_election_date{instance="m3:9001"}'
    add: { 'mongodb_replset_member_election_date{job="mongodb-dcu",instance="m3:9001",set="rs0",name="m3:27017",state="PRIMARY"}': 1795872500 }
    expect: { mongodb-dcu/same-primary: critical, mongodb-dcu/sees-primary: healthy }
  an election that takes a minute:
    parameters: *usual
    steps:
      - { at: 1m, set: { 'mongodb_replset_member_election_date{instance="m3:9001"}': 1795872500 }, remove: 'mongodb_replset_member_state{state="PRIMARY"}', expect: { mongodb-dcu: healthy } }
      - { at: 1m59s, expect: { mongodb-dcu/same-primary: healthy, mongodb-dcu/sees-primary: healthy } }
      - { at: 2m, expect: { mongodb-dcu/same-primary: critical, mongodb-dcu/sees-primary: critical } }
  each holds one other for down:
    parameters: *usual
    set: { 'mongodb_replset_member_health{name="m3:27017"}': 0 }
    expect: { mongodb-dcu/members: warning }
  each holds both others for down:
    parameters: *usual
    set: { 'mongodb_replset_member_health{name=~"m[23].*"}': 0 }
    expect: { mongodb-dcu/members: critical }
  a secondary is 30 s behind:
    parameters: *usual
    set: { 'mongodb_replset_member_optime_date{name="m3:27017"}': 1795872570 }
    expect: { mongodb-dcu/lag: healthy }
  a secondary is 31 s behind:
    parameters: *usual
    set: { 'mongodb_replset_member_optime_date{name="m3:27017"}': 1795872569 }
    expect: { mongodb-dcu/lag: warning, mongodb-dcu/lag/m1: warning }
  one member alone knows that a secondary is behind:
    parameters: *usual
    set: { 'mongodb_replset_member_optime_date{instance="m1:9001",name="m3:27017"}': 1795872000 }
    expect: { mongodb-dcu/lag: warning, mongodb-dcu/lag/m2: healthy }
  a primary alone is not behind itself:
    parameters: { mongodb_members: 1 }
    remove: ['{instance=~"(m2|m3)(:.*)?"}', 'mongodb_replset_member_optime_date{state="SECONDARY"}']
    expect: { mongodb-dcu/lag: healthy }
  80 % of the connections:
    parameters: *usual
    set: { 'mongodb_connections{state="current"}': 80, 'mongodb_connections{state="available"}': 20 }
    expect: { mongodb-dcu/connections: healthy }
  81 % of the connections:
    parameters: *usual
    set: { 'mongodb_connections{state="current"}': 81, 'mongodb_connections{state="available"}': 19 }
    expect: { mongodb-dcu/connections: warning }
  no connection:
    parameters: *usual
    set: { 'mongodb_connections{state="current"}': 0 }
    expect: { mongodb-dcu/connections/m1: healthy }
  no connection is left:
    parameters: *usual
    set: { 'mongodb_connections{state="available"}': 0 }
    expect: { mongodb-dcu: critical, mongodb-dcu/connections/m1: critical }
  the last free connection:
    parameters: *usual
    set: { 'mongodb_connections{state="available"}': 1 }
    expect: { mongodb-dcu/connections: warning }
  connections that cannot be:
    parameters: *usual
    set: { 'mongodb_connections{state="current"}': -1 }
    expect: { mongodb-dcu/connections/m1: silent }
  free connections that cannot be:
    parameters: *usual
    set: { 'mongodb_connections{state="available"}': -1 }
    expect: { mongodb-dcu/connections/m1: silent }
  trouble that stays:
    parameters: *usual
    steps:
      - { at: 1m, set: { 'mongodb_connections{state="available"}': 0, 'mongodb_replset_member_optime_date{name="m3:27017"}': 0 }, expect: { mongodb-dcu: healthy } }
      - { at: 1m59s, expect: { mongodb-dcu/lag: healthy } }
      - { at: 2m, expect: { mongodb-dcu/lag: warning } }
      - { at: 2m59s, expect: { mongodb-dcu/connections: healthy } }
      - { at: 3m, expect: { mongodb-dcu/connections: critical } }
  two members do not see the primary:
    parameters: *usual
    remove: 'mongodb_replset_member_state{instance=~"m[23].*",state="PRIMARY"}'
    expect: { mongodb-dcu/sees-primary: critical }
  two members see only themselves:
    parameters: *usual
    set: { 'mongodb_replset_member_health{instance=~"m[23].*"}': 0 }
    expect: { mongodb-dcu/members: critical }
  an arbiter of a set with users, which lets its exporter not in:
    parameters: &arbiter { mongodb_members: 3, mongodb_dcu_members: 2 }
    remove: '{instance="m3:9001",__name__!="up"}'
    expect: { mongodb-dcu: healthy }
  a secondary is gone, and the arbiter keeps the majority:
    parameters: *arbiter
    remove: ['{instance="m3:9001",__name__!="up"}', '{instance="m2:9001"}']
    set: { 'mongodb_replset_member_health{name="m2:27017"}': 0 }
    expect: { mongodb-dcu: warning, mongodb-dcu/connections: healthy, mongodb-dcu/state: warning, mongodb-dcu/sees-primary: warning, mongodb-dcu/members: warning }
  everyday event, a rolling restart, each member away for 30 seconds:
    parameters: *usual
    steps:
      - { at: 1m, set: { 'mongodb_replset_my_state{instance="m2:9001"}': 0, 'mongodb_replset_member_health{name="m2:27017"}': 0 }, expect: { cluster: healthy } }
      - { at: 1m30s, set: { 'mongodb_replset_my_state{instance="m2:9001"}': 2, mongodb_replset_member_health: 1 }, expect: { cluster: healthy } }
      - { at: 2m, set: { 'mongodb_replset_my_state{instance="m3:9001"}': 0, 'mongodb_replset_member_health{name="m3:27017"}': 0 }, expect: { cluster: healthy } }
      - { at: 2m30s, set: { 'mongodb_replset_my_state{instance="m3:9001"}': 2, mongodb_replset_member_health: 1 }, expect: { cluster: healthy } }
  one member has lost another, and the others have not:
    parameters: *usual
    set: { 'mongodb_replset_member_health{instance="m1:9001",name="m3:27017"}': 0 }
    expect: { mongodb-dcu/members: warning }
  outage, one member refuses connections:
    parameters: *usual
    set: { 'mongodb_connections{instance="m1:9001",state="available"}': 0 }
    expect: { mongodb-dcu/connections: critical }
  nobody knows a primary, and so nobody knows who is behind:
    parameters: *usual
    remove: 'mongodb_replset_member_optime_date{state="PRIMARY"}'
    expect: { mongodb-dcu/lag: unknown }
  everyday event, the primary steps down, and another member is elected:
    parameters: *usual
    steps:
      - at: 1m
        set: { mongodb_replset_my_state: 2 }
        remove: 'mongodb_replset_member_state{state="PRIMARY"}'
        expect: { cluster: healthy }
      - at: 1m15s
        set: { 'mongodb_replset_my_state{instance="m2:9001"}': 1 }
        add:
          'mongodb_replset_member_state{job="mongodb-dcu",instance="m1:9001",set="rs0",name="m2:27017",state="PRIMARY"}': 1
          'mongodb_replset_member_state{job="mongodb-dcu",instance="m2:9001",set="rs0",name="m2:27017",state="PRIMARY"}': 1
          'mongodb_replset_member_state{job="mongodb-dcu",instance="m3:9001",set="rs0",name="m2:27017",state="PRIMARY"}': 1
        expect: { cluster: healthy }
      - { at: 10m, expect: { cluster: healthy } }
  everyday event, a secondary catches up after a bulk import:
    parameters: *usual
    steps:
      - at: 1m
        set: { 'mongodb_replset_member_optime_date{name="m3:27017"}': 1795872550 }
        expect: { cluster: healthy }
      - at: 1m45s
        set: { 'mongodb_replset_member_optime_date{name="m3:27017"}': 1795872600 }
        expect: { cluster: healthy }
      - { at: 10m, expect: { cluster: healthy } }
  a later build has no label state:
    parameters: *usual
    samples: &later |
      up{job="mongodb-dcu",instance="m1:9001"} 1
      mongodb_replset_my_state{job="mongodb-dcu",instance="m1:9001",set="rs0"} 1
      mongodb_replset_my_replica_lag{job="mongodb-dcu",instance="m1:9001",set="rs0"} 0
      mongodb_replset_member_election_date{job="mongodb-dcu",instance="m1:9001",set="rs0",name="m1:27017"} 1795872000
      mongodb_replset_member_health{job="mongodb-dcu",instance="m1:9001",set="rs0",name="m1:27017"} 1
      mongodb_replset_member_health{job="mongodb-dcu",instance="m1:9001",set="rs0",name="m2:27017"} 1
      mongodb_replset_member_health{job="mongodb-dcu",instance="m1:9001",set="rs0",name="m3:27017"} 1
      mongodb_connections{job="mongodb-dcu",instance="m1:9001",state="current"} 7
      mongodb_connections{job="mongodb-dcu",instance="m1:9001",state="available"} 15993
      up{job="mongodb-dcu",instance="m2:9001"} 1
      mongodb_replset_my_state{job="mongodb-dcu",instance="m2:9001",set="rs0"} 2
      mongodb_replset_my_replica_lag{job="mongodb-dcu",instance="m2:9001",set="rs0"} 0
      mongodb_replset_member_election_date{job="mongodb-dcu",instance="m2:9001",set="rs0",name="m1:27017"} 1795872000
      mongodb_replset_member_health{job="mongodb-dcu",instance="m2:9001",set="rs0",name="m1:27017"} 1
      mongodb_replset_member_health{job="mongodb-dcu",instance="m2:9001",set="rs0",name="m2:27017"} 1
      mongodb_replset_member_health{job="mongodb-dcu",instance="m2:9001",set="rs0",name="m3:27017"} 1
      mongodb_connections{job="mongodb-dcu",instance="m2:9001",state="current"} 7
      mongodb_connections{job="mongodb-dcu",instance="m2:9001",state="available"} 15993
      up{job="mongodb-dcu",instance="m3:9001"} 1
      mongodb_replset_my_state{job="mongodb-dcu",instance="m3:9001",set="rs0"} 2
      mongodb_replset_my_replica_lag{job="mongodb-dcu",instance="m3:9001",set="rs0"} 0
      mongodb_replset_member_election_date{job="mongodb-dcu",instance="m3:9001",set="rs0",name="m1:27017"} 1795872000
      mongodb_replset_member_health{job="mongodb-dcu",instance="m3:9001",set="rs0",name="m1:27017"} 1
      mongodb_replset_member_health{job="mongodb-dcu",instance="m3:9001",set="rs0",name="m2:27017"} 1
      mongodb_replset_member_health{job="mongodb-dcu",instance="m3:9001",set="rs0",name="m3:27017"} 1
      mongodb_connections{job="mongodb-dcu",instance="m3:9001",state="current"} 7
      mongodb_connections{job="mongodb-dcu",instance="m3:9001",state="available"} 15993
    expect: { cluster: healthy }
  a later build, a secondary is 30 s behind:
    parameters: *usual
    samples: *later
    set: { 'mongodb_replset_my_replica_lag{instance="m3:9001"}': 30 }
    expect: { mongodb-dcu/lag: healthy }
  a later build, a secondary is 31 s behind:
    parameters: *usual
    samples: *later
    set: { 'mongodb_replset_my_replica_lag{instance="m3:9001"}': 31 }
    expect: { mongodb-dcu/lag: warning }
  outage, a later build sees no primary:
    parameters: *usual
    samples: *later
    set: { mongodb_replset_my_state: 2, mongodb_replset_my_replica_lag: -1 }
    remove: mongodb_replset_member_election_date
    expect: { mongodb-dcu/sees-primary: critical }
  outage, a later build sees two primaries:
    parameters: *usual
    samples: *later
    remove: 'mongodb_replset_member_election_date{instance=~"m[23]:9001"}'
    add:
      'mongodb_replset_member_election_date{job="mongodb-dcu",instance="m2:9001",set="rs0",name="m2:27017"}': 1795872500
      'mongodb_replset_member_election_date{job="mongodb-dcu",instance="m3:9001",set="rs0",name="m2:27017"}': 1795872500
    expect: { mongodb-dcu/same-primary: critical, mongodb-dcu/sees-primary: healthy }
  available connections do not count as used under a low limit:
    parameters: { mongodb_members: 3, mongodb_connections: 0.4 }
    expect: { mongodb-dcu/connections: healthy }
  one instance is no target any more:
    parameters: *usual
    remove: '{instance="m3:9001"}'
    expect:
      mongodb-dcu/up: warning
      mongodb-dcu/state: warning
      mongodb-dcu/sees-primary: warning
      mongodb-dcu/members: warning
      mongodb-dcu/lag: warning
  no series is left:
    parameters: *usual
    remove: '{__name__=~".+"}'
    expect: { mongodb-dcu/connections: unknown }
