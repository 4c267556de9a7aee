# The queries of the pack, on the series of Patroni.
panopticon-tests: 1
rules: ../../patroni-trends.yaml
interval: 30s
samples: |
  up{job="patroni",instance="p1:8008"} 1
  up{job="patroni",instance="p2:8008"} 1
  up{job="patroni",instance="p3:8008"} 1
  patroni_postgres_timeline{job="patroni",instance="p1:8008",scope="db"} 4
  patroni_postgres_timeline{job="patroni",instance="p2:8008",scope="db"} 4
  patroni_postgres_timeline{job="patroni",instance="p3:8008",scope="db"} 4
  patroni_postgres_running{job="patroni",instance="p1:8008",scope="db"} 1
  patroni_postgres_running{job="patroni",instance="p2:8008",scope="db"} 1
  patroni_postgres_running{job="patroni",instance="p3:8008",scope="db"} 1
  patroni_xlog_location{job="patroni",instance="p2:8008",scope="db"} 0
  patroni_xlog_location{job="patroni",instance="p3:8008",scope="db"} 0
  patroni_xlog_replayed_location{job="patroni",instance="p1:8008",scope="db"} 0
series:
  'patroni_dcs_last_seen{job="patroni",instance="p1:8008",scope="db"}': -5+30x40
  'patroni_dcs_last_seen{job="patroni",instance="p2:8008",scope="db"}': -5+30x40
  'patroni_dcs_last_seen{job="patroni",instance="p3:8008",scope="db"}': -5+30x40
  'patroni_xlog_location{job="patroni",instance="p1:8008",scope="db"}': 5000000000+1000000x40
  'patroni_xlog_replayed_location{job="patroni",instance="p2:8008",scope="db"}': 4999000000+1000000x40
  'patroni_xlog_replayed_location{job="patroni",instance="p3:8008",scope="db"}': 4999000000+1000000x40
tests:
  all is well:
    parameters: &usual { patroni_members: 3 }
    expect: { patroni-trends/dcs-seen: healthy, patroni-trends/timelines: healthy, patroni-trends/replica-lag: healthy }
  the store of the leader lock is not reached:
    parameters: *usual
    series: { patroni_dcs_last_seen: 0+30x20 600x19 }
    expect: { patroni-trends/dcs-seen: warning }
  a replica stays on the old timeline:
    parameters: *usual
    set: { 'patroni_postgres_timeline{instance="p3:8008"}': 3 }
    expect: { patroni-trends/timelines: warning }
  a replica stops replaying:
    parameters: *usual
    set: { 'patroni_xlog_replayed_location{instance="p3:8008"}': 1e9 }
    expect: { patroni-trends/replica-lag: warning }
  no series is left:
    parameters: *usual
    remove: '{__name__=~".+"}'
    expect: { patroni-trends/replica-lag: unknown }
  the clock of one member is ahead, and another has lost the store:
    parameters: *usual
    series:
      'patroni_dcs_last_seen{instance="p1:8008"}': 500+30x40
      'patroni_dcs_last_seen{instance="p2:8008"}': 0+30x36 1100x3
    expect: { patroni-trends/dcs-seen/p1: healthy, patroni-trends/dcs-seen/p2: warning }
    explains: 'p2: 1 min 40 s'
  a member without PostgreSQL has no timeline, and another is one behind:
    parameters: *usual
    set: { 'patroni_postgres_timeline{instance="p2:8008"}': 3, 'patroni_postgres_timeline{instance="p3:8008"}': 0 }
    expect: { patroni-trends/timelines: warning }
    explains: 'cluster: 1,'
  no member tells its timeline:
    parameters: *usual
    remove: patroni_postgres_timeline
    expect: { patroni-trends/timelines: unknown }
