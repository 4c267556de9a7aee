# The queries of the pack, on the series of Percona's mongodb_exporter.
panopticon-tests: 1
rules: ../../mongodb-trends.yaml
interval: 30s
samples: |
  up{job="mongodb",instance="m2:9216"} 1
  up{job="mongodb",instance="m3:9216"} 1
  mongodb_ss_repl_isWritablePrimary{job="mongodb",instance="m1:9216",rs_nm="rs0",rs_state="1"} 1
  mongodb_ss_repl_isWritablePrimary{job="mongodb",instance="m2:9216",rs_nm="rs0",rs_state="2"} 0
  mongodb_ss_repl_isWritablePrimary{job="mongodb",instance="m3:9216",rs_nm="rs0",rs_state="2"} 0
series:
  'up{job="mongodb",instance="m1:9216"}': 1x40
tests:
  all is well:
    parameters: &usual { mongodb_members: 3 }
    expect: { mongodb-trends/elections: healthy }
  another member becomes the primary:
    parameters: *usual
    series:
      'mongodb_ss_repl_isWritablePrimary{instance="m1:9216"}': 1x32 stale
      'mongodb_ss_repl_isWritablePrimary{job="mongodb",instance="m1:9216",rs_nm="rs0",rs_state="2"}': _x33 0x7
      'mongodb_ss_repl_isWritablePrimary{instance="m3:9216"}': 0x32 stale
      'mongodb_ss_repl_isWritablePrimary{job="mongodb",instance="m3:9216",rs_nm="rs0",rs_state="1"}': _x33 1x7
    expect: { mongodb-trends/elections: warning }
    explains: '1 change, m3: 1 change'
  the primary steps down, and its labels stay the same:
    parameters: *usual
    series: { 'mongodb_ss_repl_isWritablePrimary{instance="m1:9216"}': 1x30 0x9 }
    expect: { mongodb-trends/elections/m1: warning, mongodb-trends/elections/m3: healthy }
    explains: 'm1: 1 change'
