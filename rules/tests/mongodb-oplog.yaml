# The oplog of three members; the primary is m1. It reaches back an hour.
panopticon-tests: 1
rules: ../mongodb-oplog.yaml
samples: |
  mongodb_mongod_replset_oplog_head_timestamp{job="mongodb",instance="m1:9216"} 1795872600
  mongodb_mongod_replset_oplog_tail_timestamp{job="mongodb",instance="m1:9216"} 1795869000
  mongodb_mongod_replset_oplog_head_timestamp{job="mongodb",instance="m2:9216"} 1795872600
  mongodb_mongod_replset_oplog_tail_timestamp{job="mongodb",instance="m2:9216"} 1795869000
  mongodb_mongod_replset_oplog_head_timestamp{job="mongodb",instance="m3:9216"} 1795872600
  mongodb_mongod_replset_oplog_tail_timestamp{job="mongodb",instance="m3:9216"} 1795869000
  mongodb_rs_members_optimeDate{job="mongodb",instance="m1:9216",member_idx="m1:27017",member_state="PRIMARY"} 1795872600000
  mongodb_rs_members_optimeDate{job="mongodb",instance="m1:9216",member_idx="m2:27017",member_state="SECONDARY"} 1795872600000
  mongodb_rs_members_optimeDate{job="mongodb",instance="m1:9216",member_idx="m3:27017",member_state="SECONDARY"} 1795872598000
  mongodb_rs_members_optimeDate{job="mongodb",instance="m2:9216",member_idx="m1:27017",member_state="PRIMARY"} 1795872600000
  mongodb_rs_members_optimeDate{job="mongodb",instance="m2:9216",member_idx="m2:27017",member_state="SECONDARY"} 1795872600000
  mongodb_rs_members_optimeDate{job="mongodb",instance="m2:9216",member_idx="m3:27017",member_state="SECONDARY"} 1795872598000
  mongodb_rs_members_optimeDate{job="mongodb",instance="m3:9216",member_idx="m1:27017",member_state="PRIMARY"} 1795872600000
  mongodb_rs_members_optimeDate{job="mongodb",instance="m3:9216",member_idx="m2:27017",member_state="SECONDARY"} 1795872600000
  mongodb_rs_members_optimeDate{job="mongodb",instance="m3:9216",member_idx="m3:27017",member_state="SECONDARY"} 1795872598000
  mongodb_rs_members_optimeDate{job="mongodb",instance="m1:9216",member_idx="m4:27017",member_state="STARTUP2"} 0
tests:
  all members are in time:
    parameters: &usual { mongodb_data_members: 3 }
    expect: { cluster: healthy, mongodb-oplog/headroom: healthy }
    root-causes: []
  a secondary is behind by half of the oplog:
    parameters: *usual
    set: { 'mongodb_rs_members_optimeDate{member_idx="m3:27017"}': 1795870800000 }
    expect: { mongodb-oplog/headroom: healthy }
  a secondary is behind by more than half of the oplog:
    parameters: *usual
    set: { 'mongodb_rs_members_optimeDate{member_idx="m3:27017"}': 1795870799000 }
    expect: { mongodb-oplog/headroom: warning }
  outage, the oplog of one member reaches back a few seconds only:
    parameters: *usual
    set: { 'mongodb_mongod_replset_oplog_tail_timestamp{instance="m2:9216"}': 1795872598 }
    expect: { mongodb-oplog/headroom: warning, mongodb-oplog/headroom/m2: warning, mongodb-oplog/headroom/m1: healthy }
  the exporters run without compatible mode:
    parameters: *usual
    remove: [mongodb_mongod_replset_oplog_head_timestamp, mongodb_mongod_replset_oplog_tail_timestamp]
    expect: { mongodb-oplog/headroom: unknown }
  a member is gone:
    parameters: *usual
    without: m3
    expect: { mongodb-oplog/headroom: warning }
  the secondary of a pair is gone:
    parameters: { mongodb_data_members: 2 }
    remove: '{instance="m3:9216"}'
    without: m2
    expect: { mongodb-oplog: warning }
  everyday event, a new set, whose oplog is a second long:
    parameters: *usual
    steps:
      - { at: 1m, set: { mongodb_mongod_replset_oplog_tail_timestamp: 1795872599 }, expect: { cluster: healthy } }
      - { at: 2m, set: { mongodb_mongod_replset_oplog_tail_timestamp: 1795872540 }, expect: { cluster: healthy } }
      - { at: 20m, expect: { cluster: healthy } }
  outage, a secondary that stays behind:
    parameters: *usual
    steps:
      - { at: 1m, set: { 'mongodb_rs_members_optimeDate{member_idx="m3:27017"}': 1795860000000 }, expect: { mongodb-oplog: healthy } }
      - { at: 5m59s, expect: { mongodb-oplog: healthy } }
      - { at: 6m, expect: { mongodb-oplog: warning } }
  everyday event, a member restarts:
    parameters: *usual
    steps:
      - { at: 1m, remove: '{instance="m3:9216"}', expect: { cluster: healthy } }
      - { at: 2m, expect: { cluster: healthy } }
  outage, a secondary fell off the oplog, and stays in RECOVERING:
    parameters: *usual
    remove: 'mongodb_rs_members_optimeDate{member_idx="m3:27017"}'
    add:
      'mongodb_rs_members_optimeDate{job="mongodb",instance="m1:9216",member_idx="m3:27017",member_state="RECOVERING"}': 1795860000000
      'mongodb_rs_members_optimeDate{job="mongodb",instance="m2:9216",member_idx="m3:27017",member_state="RECOVERING"}': 1795860000000
      'mongodb_rs_members_optimeDate{job="mongodb",instance="m3:9216",member_idx="m3:27017",member_state="RECOVERING"}': 1795860000000
    expect: { cluster: warning }
  everyday event, a secondary is locked for a backup of ten minutes:
    parameters: *usual
    set: { 'mongodb_rs_members_optimeDate{member_idx="m3:27017"}': 1795872000000 }
    expect: { cluster: healthy }
  one instance is no target any more:
    parameters: *usual
    remove: '{instance="m1:9216"}'
    expect: { mongodb-oplog/headroom: warning }
