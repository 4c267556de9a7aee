# Patroni trends, three members. Samples answer none of its queries.
panopticon-tests: 1
rules: ../patroni-trends.yaml
samples: |
  up{job="patroni",instance="p1:8008"} 1
  patroni_postgres_running{job="patroni",instance="p1:8008"} 1
  patroni_postgres_running{job="patroni",instance="p2:8008"} 1
  patroni_postgres_running{job="patroni",instance="p3:8008"} 1
answer:
  patroni-trends/replica-lag/behind: |
    behind{instance="p2:8008"} 0
    behind{instance="p3:8008"} 1073741824
tests:
  all is well:
    parameters: &usual { patroni_members: 3 }
    answer:
      'time() - patroni_dcs_last_seen{job="patroni"}': |
        a{instance="p1:8008"} 5
        a{instance="p2:8008"} 5
        a{instance="p3:8008"} 5
      'max(patroni_postgres_timeline{job="patroni"} > 0) - min(patroni_postgres_timeline{job="patroni"} > 0)': |
        a{} 0
    expect: { cluster: healthy, patroni-trends/dcs-seen: healthy, patroni-trends/timelines: healthy }
    root-causes: []
  a member has not seen its store for a minute:
    parameters: *usual
    answer:
      'time() - patroni_dcs_last_seen{job="patroni"}': |
        a{instance="p1:8008"} 5
        a{instance="p2:8008"} 5
        a{instance="p3:8008"} 60
      'max(patroni_postgres_timeline{job="patroni"} > 0) - min(patroni_postgres_timeline{job="patroni"} > 0)': |
        a{} 0
    expect: { patroni-trends/dcs-seen: healthy }
  a member has not seen its store for longer:
    parameters: *usual
    answer:
      'time() - patroni_dcs_last_seen{job="patroni"}': |
        a{instance="p1:8008"} 5
        a{instance="p2:8008"} 5
        a{instance="p3:8008"} 61
      'max(patroni_postgres_timeline{job="patroni"} > 0) - min(patroni_postgres_timeline{job="patroni"} > 0)': |
        a{} 0
    expect: { patroni-trends/dcs-seen: warning, patroni-trends/dcs-seen/p3: warning }
  outage, a member is on another timeline:
    parameters: *usual
    answer:
      'time() - patroni_dcs_last_seen{job="patroni"}': |
        a{instance="p1:8008"} 5
        a{instance="p2:8008"} 5
        a{instance="p3:8008"} 5
      'max(patroni_postgres_timeline{job="patroni"} > 0) - min(patroni_postgres_timeline{job="patroni"} > 0)': |
        a{} 1
    expect: { patroni-trends/timelines: warning }
  outage, PostgreSQL runs nowhere:
    parameters: *usual
    answer:
      'time() - patroni_dcs_last_seen{job="patroni"}': |
        a{instance="p1:8008"} 5
        a{instance="p2:8008"} 5
        a{instance="p3:8008"} 5
      'max(patroni_postgres_timeline{job="patroni"} > 0) - min(patroni_postgres_timeline{job="patroni"} > 0)': '# no sample'
    expect: { patroni-trends/timelines: unknown, patroni-trends/dcs-seen: healthy }
  one member does not tell:
    parameters: *usual
    answer:
      'time() - patroni_dcs_last_seen{job="patroni"}': |
        a{instance="p1:8008"} 5
        a{instance="p2:8008"} 5
      'max(patroni_postgres_timeline{job="patroni"} > 0) - min(patroni_postgres_timeline{job="patroni"} > 0)': |
        a{} 0
    expect: { patroni-trends/dcs-seen: warning }
  nobody tells:
    parameters: *usual
    answer:
      'time() - patroni_dcs_last_seen{job="patroni"}': '# no sample'
      'max(patroni_postgres_timeline{job="patroni"} > 0) - min(patroni_postgres_timeline{job="patroni"} > 0)': '# no sample'
    expect: { patroni-trends/dcs-seen: unknown, patroni-trends/timelines: unknown }
  a replica takes minutes to follow a new primary:
    parameters: *usual
    answer:
      'time() - patroni_dcs_last_seen{job="patroni"}': |
        a{instance="p1:8008"} 5
        a{instance="p2:8008"} 5
        a{instance="p3:8008"} 5
      'max(patroni_postgres_timeline{job="patroni"} > 0) - min(patroni_postgres_timeline{job="patroni"} > 0)': |
        a{} 0
    steps:
      - at: 1m
        answer:
          'max(patroni_postgres_timeline{job="patroni"} > 0) - min(patroni_postgres_timeline{job="patroni"} > 0)': |
            a{} 1
        expect: { patroni-trends: healthy }
      - { at: 5m59s, expect: { patroni-trends/timelines: healthy } }
      - { at: 6m, expect: { patroni-trends/timelines: warning } }
  the primary alone tells:
    parameters: *usual
    answer:
      'time() - patroni_dcs_last_seen{job="patroni"}': 'a{instance="p1:8008"} 5'
    expect: { patroni-trends/dcs-seen: warning }
  outage, the store is down:
    parameters: *usual
    answer:
      'time() - patroni_dcs_last_seen{job="patroni"}': |
        a{instance="p1:8008"} 5
        a{instance="p2:8008"} 5
        a{instance="p3:8008"} 5
      'max(patroni_postgres_timeline{job="patroni"} > 0) - min(patroni_postgres_timeline{job="patroni"} > 0)': 'a{} 0'
    steps:
      - at: 1m
        answer:
          'time() - patroni_dcs_last_seen{job="patroni"}': |
            a{instance="p1:8008"} 65
            a{instance="p2:8008"} 65
            a{instance="p3:8008"} 65
          'max(patroni_postgres_timeline{job="patroni"} > 0) - min(patroni_postgres_timeline{job="patroni"} > 0)': 'a{} 0'
        expect: { cluster: healthy }
      - { at: 1m59s, expect: { cluster: healthy } }
      - { at: 2m, expect: { cluster: warning, patroni-trends/dcs-seen: warning } }
  everyday event, Patroni restarts on one member:
    parameters: *usual
    answer:
      'time() - patroni_dcs_last_seen{job="patroni"}': |
        a{instance="p1:8008"} 5
        a{instance="p2:8008"} 5
        a{instance="p3:8008"} 5
      'max(patroni_postgres_timeline{job="patroni"} > 0) - min(patroni_postgres_timeline{job="patroni"} > 0)': 'a{} 0'
    steps:
      - at: 1m
        answer:
          'time() - patroni_dcs_last_seen{job="patroni"}': |
            a{instance="p1:8008"} 5
            a{instance="p2:8008"} 5
          'max(patroni_postgres_timeline{job="patroni"} > 0) - min(patroni_postgres_timeline{job="patroni"} > 0)': 'a{} 0'
        expect: { cluster: healthy }
      - at: 1m30s
        answer:
          'time() - patroni_dcs_last_seen{job="patroni"}': |
            a{instance="p1:8008"} 5
            a{instance="p2:8008"} 5
            a{instance="p3:8008"} 5
          'max(patroni_postgres_timeline{job="patroni"} > 0) - min(patroni_postgres_timeline{job="patroni"} > 0)': 'a{} 0'
        expect: { cluster: healthy }
      - { at: 5m, expect: { cluster: healthy } }
  everyday event, replicas follow a minute after a switchover:
    parameters: *usual
    answer:
      'time() - patroni_dcs_last_seen{job="patroni"}': |
        a{instance="p1:8008"} 5
        a{instance="p2:8008"} 5
        a{instance="p3:8008"} 5
      'max(patroni_postgres_timeline{job="patroni"} > 0) - min(patroni_postgres_timeline{job="patroni"} > 0)': 'a{} 0'
    steps:
      - at: 1m
        answer:
          'time() - patroni_dcs_last_seen{job="patroni"}': |
            a{instance="p1:8008"} 5
            a{instance="p2:8008"} 5
            a{instance="p3:8008"} 5
          'max(patroni_postgres_timeline{job="patroni"} > 0) - min(patroni_postgres_timeline{job="patroni"} > 0)': 'a{} 1'
        expect: { cluster: healthy }
      - at: 2m
        answer:
          'time() - patroni_dcs_last_seen{job="patroni"}': |
            a{instance="p1:8008"} 5
            a{instance="p2:8008"} 5
            a{instance="p3:8008"} 5
          'max(patroni_postgres_timeline{job="patroni"} > 0) - min(patroni_postgres_timeline{job="patroni"} > 0)': 'a{} 0'
        expect: { cluster: healthy }
      - { at: 10m, expect: { cluster: healthy } }
  everyday event, the store elects a leader:
    parameters: *usual
    answer:
      'time() - patroni_dcs_last_seen{job="patroni"}': |
        a{instance="p1:8008"} 24
        a{instance="p2:8008"} 27
        a{instance="p3:8008"} 21
      'max(patroni_postgres_timeline{job="patroni"} > 0) - min(patroni_postgres_timeline{job="patroni"} > 0)': 'a{} 0'
    expect: { cluster: healthy }
  one replica falls behind while the other keeps up:
    parameters: *usual
    answer:
      patroni-trends/dcs-seen: |
        seen{instance="p1:8008"} 5
        seen{instance="p2:8008"} 5
        seen{instance="p3:8008"} 5
      patroni-trends/timelines: timelines 0
    steps:
      - { at: 0s, expect: { patroni-trends/replica-lag: healthy } }
      - { at: 1m, set: { 'behind{instance="p3:8008"}': 1073741825 } }
      - { at: 2m59s, expect: { patroni-trends/replica-lag: healthy } }
      - { at: 3m, expect: { patroni-trends/replica-lag: warning, patroni-trends/replica-lag/p2: healthy } }
  the lag cannot be used:
    parameters: *usual
    answer:
      patroni-trends/dcs-seen: seen{instance="p1:8008"} 5
      patroni-trends/timelines: timelines 0
    without: p1
    set: { behind: NaN }
    expect: { patroni-trends/replica-lag: unknown }
