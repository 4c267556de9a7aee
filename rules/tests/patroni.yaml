# PostgreSQL with Patroni, three members; the primary is p1.
panopticon-tests: 1
rules: ../patroni.yaml
samples: |
  up{job="patroni",instance="p1:8008"} 1
  up{job="patroni",instance="p2:8008"} 1
  up{job="patroni",instance="p3:8008"} 1
  patroni_postgres_running{job="patroni",instance="p1:8008",scope="main"} 1
  patroni_postgres_running{job="patroni",instance="p2:8008",scope="main"} 1
  patroni_postgres_running{job="patroni",instance="p3:8008",scope="main"} 1
  patroni_primary{job="patroni",instance="p1:8008",scope="main"} 1
  patroni_primary{job="patroni",instance="p2:8008",scope="main"} 0
  patroni_primary{job="patroni",instance="p3:8008",scope="main"} 0
  patroni_standby_leader{job="patroni",instance="p1:8008",scope="main"} 0
  patroni_standby_leader{job="patroni",instance="p2:8008",scope="main"} 0
  patroni_standby_leader{job="patroni",instance="p3:8008",scope="main"} 0
  patroni_cluster_unlocked{job="patroni",instance="p1:8008",scope="main"} 0
  patroni_cluster_unlocked{job="patroni",instance="p2:8008",scope="main"} 0
  patroni_cluster_unlocked{job="patroni",instance="p3:8008",scope="main"} 0
  patroni_failsafe_mode_is_active{job="patroni",instance="p1:8008",scope="main"} 0
  patroni_failsafe_mode_is_active{job="patroni",instance="p2:8008",scope="main"} 0
  patroni_failsafe_mode_is_active{job="patroni",instance="p3:8008",scope="main"} 0
  patroni_postgres_streaming{job="patroni",instance="p1:8008",scope="main"} 0
  patroni_postgres_streaming{job="patroni",instance="p2:8008",scope="main"} 1
  patroni_postgres_streaming{job="patroni",instance="p3:8008",scope="main"} 1
  patroni_sync_standby{job="patroni",instance="p1:8008",scope="main"} 0
  patroni_sync_standby{job="patroni",instance="p2:8008",scope="main"} 1
  patroni_sync_standby{job="patroni",instance="p3:8008",scope="main"} 0
  patroni_quorum_standby{job="patroni",instance="p1:8008",scope="main"} 0
  patroni_quorum_standby{job="patroni",instance="p2:8008",scope="main"} 0
  patroni_quorum_standby{job="patroni",instance="p3:8008",scope="main"} 0
  patroni_is_paused{job="patroni",instance="p1:8008",scope="main"} 0
  patroni_is_paused{job="patroni",instance="p2:8008",scope="main"} 0
  patroni_is_paused{job="patroni",instance="p3:8008",scope="main"} 0
  patroni_pending_restart{job="patroni",instance="p1:8008",scope="main"} 0
  patroni_pending_restart{job="patroni",instance="p2:8008",scope="main"} 0
  patroni_pending_restart{job="patroni",instance="p3:8008",scope="main"} 0
  up{job="other",instance="p2:9100"} 0
  up{job="other",instance="x:9100"} 1
  patroni_xlog_location{job="patroni",instance="p1:8008",scope="main"} 5000000000
  patroni_xlog_location{job="patroni",instance="p2:8008",scope="main"} 0
  patroni_xlog_location{job="patroni",instance="p3:8008",scope="main"} 0
  patroni_xlog_replayed_location{job="patroni",instance="p1:8008",scope="main"} 0
  patroni_xlog_replayed_location{job="patroni",instance="p2:8008",scope="main"} 5000000000
  patroni_xlog_replayed_location{job="patroni",instance="p3:8008",scope="main"} 4999990000
tests:
  all members work:
    parameters: &usual { patroni_members: 3 }
    expect: { cluster: healthy, patroni/up: healthy, patroni/one-primary: healthy, patroni/lock: healthy, patroni/replicas: healthy }
    root-causes: []
  a replica is gone:
    parameters: *usual
    without: p3
    expect: { patroni: warning, patroni/up: warning, patroni/running: warning, patroni/one-primary: healthy, patroni/lock: warning, patroni/replicas: warning, patroni/synchronous: healthy, patroni/paused: warning, patroni/restart: warning }
  outage, the primary is gone:
    parameters: *usual
    without: p1
    set: { patroni_cluster_unlocked: 1, patroni_postgres_streaming: 0 }
    expect: { patroni: critical, patroni/one-primary: critical, patroni/lock: critical, patroni/up: warning, patroni/replicas: warning }
  only the primary does not tell its metrics, and its replicas stream:
    parameters: *usual
    without: p1
    expect: { patroni: warning, patroni/up: warning, patroni/one-primary: warning, patroni/primary-runs: healthy, patroni/lock: warning, patroni/replicas: healthy }
  the primary does not tell its metrics, and one replica does not stream:
    parameters: *usual
    without: p1
    set: { 'patroni_postgres_streaming{instance="p3:8008"}': 0 }
    expect: { patroni/one-primary: critical }
  the primary does not tell its metrics, and one replica sees no lock:
    parameters: *usual
    without: p1
    set: { 'patroni_cluster_unlocked{instance="p3:8008"}': 1 }
    expect: { patroni/one-primary: critical }
  the primary has stepped down, and all stream and see a lock:
    parameters: *usual
    set: { patroni_primary: 0 }
    expect: { patroni/one-primary: critical }
  the primary of a single replica does not tell its metrics:
    parameters: { patroni_members: 2 }
    without: [p1, p3]
    expect: { patroni/one-primary: warning }
  a single member that does not answer:
    parameters: { patroni_members: 1 }
    without: [p2, p3]
    set: { 'up{instance="p1:8008"}': 0, 'patroni_primary{instance="p1:8008"}': 0 }
    expect: { patroni/one-primary: critical }
  the primary is lost, and the lock runs out:
    parameters: *usual
    steps:
      - { at: 1m, without: p1, expect: { patroni/one-primary: healthy } }
      - { at: 1m30s, set: { patroni_cluster_unlocked: 1 }, expect: { patroni/one-primary: healthy } }
      - { at: 2m30s, expect: { patroni/one-primary: critical } }
  all members are gone:
    parameters: *usual
    without: [p1, p2, p3]
    expect: { patroni: critical, patroni/up: critical, patroni/running: critical, patroni/primary-runs: critical, patroni/one-primary: critical, patroni/lock: critical, patroni/replicas: unknown, patroni/synchronous: critical, patroni/paused: critical, patroni/restart: critical }
  the primary alone is left, and serves:
    parameters: *usual
    without: [p2, p3]
    expect: { patroni: warning, patroni/up: warning, patroni/running: warning, patroni/one-primary: healthy, patroni/primary-runs: healthy, patroni/lock: warning, patroni/paused: warning, patroni/restart: warning }
  PostgreSQL runs nowhere:
    parameters: *usual
    set: { patroni_postgres_running: 0 }
    expect: { patroni/running: critical }
  PostgreSQL has crashed on a replica:
    parameters: *usual
    set: { 'patroni_postgres_running{instance="p3:8008"}': 0 }
    expect: { patroni: warning, patroni/running: warning, patroni/primary-runs: healthy }
  outage, PostgreSQL has crashed on the primary, which keeps the lock:
    parameters: *usual
    set: { 'patroni_postgres_running{instance="p1:8008"}': 0 }
    expect: { patroni: critical, patroni/running: warning, patroni/one-primary: healthy, patroni/primary-runs: critical }
  PostgreSQL has crashed on the primary, for a minute:
    parameters: *usual
    steps:
      - { at: 1m, set: { 'patroni_postgres_running{instance="p1:8008"}': 0 }, expect: { patroni/primary-runs: healthy } }
      - { at: 1m59s, expect: { patroni/primary-runs: healthy } }
      - { at: 2m, expect: { patroni/primary-runs: critical } }
  a primary that does not say whether it runs:
    parameters: *usual
    remove: 'patroni_postgres_running{instance="p1:8008"}'
    expect: { patroni/primary-runs: critical }
  outage, two primaries:
    parameters: *usual
    set: { 'patroni_primary{instance="p2:8008"}': 1 }
    expect: { patroni/one-primary: critical }
  a standby cluster:
    parameters: *usual
    set: { patroni_primary: 0, 'patroni_standby_leader{instance="p1:8008"}': 1 }
    expect: { patroni/one-primary: healthy, patroni/primary-runs: healthy }
  Patroni 2 says master:
    parameters: *usual
    remove: patroni_primary
    add: { 'patroni_master{job="patroni",instance="p1:8008",scope="main"}': 1, 'patroni_master{job="patroni",instance="p2:8008",scope="main"}': 0 }
    expect: { patroni/one-primary: healthy, patroni/primary-runs: healthy }
  a failover that takes a minute:
    parameters: *usual
    steps:
      - { at: 1m, set: { patroni_primary: 0 }, expect: { patroni/one-primary: healthy } }
      - { at: 1m59s, expect: { patroni/one-primary: healthy } }
      - { at: 2m, expect: { patroni/one-primary: critical } }
  outage, nobody holds the lock:
    parameters: *usual
    set: { patroni_cluster_unlocked: 1 }
    expect: { patroni/lock: critical }
  one member sees no lock:
    parameters: *usual
    set: { 'patroni_cluster_unlocked{instance="p3:8008"}': 1 }
    expect: { patroni/lock: warning, patroni/lock/p3: critical }
  two members are cut off from the store and see no lock:
    parameters: *usual
    set: { 'patroni_cluster_unlocked{instance=~"p[23].*"}': 1 }
    expect: { patroni/lock: warning }
  nobody holds the lock, and failsafe mode goes on:
    parameters: *usual
    set: { patroni_cluster_unlocked: 1, patroni_failsafe_mode_is_active: 1 }
    expect: { patroni/lock: warning, patroni/one-primary: healthy }
  failsafe mode before the lock has run out:
    parameters: *usual
    set: { patroni_failsafe_mode_is_active: 1 }
    expect: { patroni/lock: warning }
  Patroni before 3.0 has no failsafe mode:
    parameters: *usual
    remove: patroni_failsafe_mode_is_active
    expect: { patroni/lock: healthy }
  a replica does not stream:
    parameters: *usual
    set: { 'patroni_postgres_streaming{instance="p3:8008"}': 0 }
    expect: { patroni/replicas: warning }
  a synchronous standby is wanted and there:
    parameters: { patroni_members: 3, patroni_sync_standbys: 1 }
    expect: { patroni/synchronous: healthy }
  two synchronous standbys are wanted:
    parameters: { patroni_members: 3, patroni_sync_standbys: 2 }
    expect: { patroni/synchronous: critical }
  a quorum of standbys counts:
    parameters: { patroni_members: 3, patroni_sync_standbys: 2 }
    set: { 'patroni_quorum_standby{instance="p3:8008"}': 1 }
    expect: { patroni/synchronous: healthy }
  no standby is wanted, none is there:
    parameters: *usual
    set: { patroni_sync_standby: 0 }
    expect: { patroni/synchronous: healthy }
  Patroni is paused:
    parameters: *usual
    set: { 'patroni_is_paused{instance="p1:8008"}': 1 }
    expect: { patroni/paused: warning }
  a restart is pending:
    parameters: *usual
    set: { 'patroni_pending_restart{instance="p1:8008"}': 1 }
    expect: { patroni/restart: warning }
  a target does not answer:
    parameters: *usual
    set: { 'up{instance="p2:8008"}': 0 }
    expect: { patroni/up: warning, patroni/up/p2: critical }
  planned work for an hour, in which Patroni is paused and settings wait for a restart:
    parameters: *usual
    steps:
      - { at: 1m, set: { patroni_is_paused: 1, patroni_pending_restart: 1 }, expect: { patroni: healthy } }
      - { at: 60m, expect: { patroni: healthy } }
      - { at: 61m, expect: { patroni/paused: warning, patroni/restart: warning } }
  everyday event, a switchover, with half a minute without a leader:
    parameters: *usual
    steps:
      - { at: 1m, set: { patroni_primary: 0, patroni_cluster_unlocked: 1, patroni_postgres_streaming: 0 }, expect: { cluster: healthy } }
      - { at: 1m30s, set: { 'patroni_primary{instance="p2:8008"}': 1, patroni_cluster_unlocked: 0, 'patroni_postgres_streaming{instance=~"p[13].*"}': 1, 'patroni_sync_standby{instance="p3:8008"}': 1 }, expect: { cluster: healthy } }
      - { at: 5m, expect: { cluster: healthy } }
  everyday event, a rolling restart, each replica away for 40 seconds:
    parameters: *usual
    steps:
      - { at: 1m, set: { 'patroni_postgres_running{instance="p2:8008"}': 0 }, remove: 'patroni_postgres_streaming{instance="p2:8008"}', expect: { cluster: healthy } }
      - { at: 1m40s, set: { 'patroni_postgres_running{instance="p2:8008"}': 1 }, add: { 'patroni_postgres_streaming{job="patroni",instance="p2:8008",scope="main"}': 1 }, expect: { cluster: healthy } }
      - { at: 2m, set: { 'patroni_postgres_running{instance="p3:8008"}': 0 }, remove: 'patroni_postgres_streaming{instance="p3:8008"}', expect: { cluster: healthy } }
      - { at: 2m40s, set: { 'patroni_postgres_running{instance="p3:8008"}': 1 }, add: { 'patroni_postgres_streaming{job="patroni",instance="p3:8008",scope="main"}': 1 }, expect: { cluster: healthy } }
  two synchronous standbys, as wanted:
    parameters: { patroni_members: 3, patroni_sync_standbys: 2 }
    set: { 'patroni_sync_standby{instance="p3:8008"}': 1 }
    expect: { patroni/synchronous: healthy }
  everyday event, a setting waits half an hour for its restart:
    parameters: *usual
    steps:
      - { at: 1m, set: { patroni_pending_restart: 1 }, expect: { cluster: healthy } }
      - { at: 30m, expect: { cluster: healthy } }
      - { at: 31m, set: { patroni_pending_restart: 0 }, expect: { cluster: healthy } }
      - { at: 2h, expect: { cluster: healthy } }
  a standby cluster whose leader streams:
    parameters: *usual
    set:
      patroni_primary: 0
      'patroni_standby_leader{instance="p1:8008"}': 1
      'patroni_postgres_streaming{instance="p1:8008"}': 1
    expect: { cluster: healthy }
  a standby cluster whose leader reads the archive:
    parameters: *usual
    set:
      patroni_primary: 0
      'patroni_standby_leader{instance="p1:8008"}': 1
    add:
      'patroni_postgres_in_archive_recovery{job="patroni",instance="p1:8008",scope="main"}': 1
    expect: { cluster: healthy }
  outage, the leader of a standby cluster has lost its source:
    parameters: *usual
    set:
      patroni_primary: 0
      'patroni_standby_leader{instance="p1:8008"}': 1
    expect: { cluster: warning, patroni/replicas: warning }
  outage, a replica of a standby cluster does not stream:
    parameters: *usual
    set:
      patroni_primary: 0
      'patroni_standby_leader{instance="p1:8008"}': 1
      'patroni_postgres_streaming{instance="p1:8008"}': 1
      'patroni_postgres_streaming{instance="p3:8008"}': 0
    expect: { cluster: warning, patroni/replicas: warning }
  a replica falls back to the archive:
    parameters: *usual
    set:
      'patroni_postgres_streaming{instance="p3:8008"}': 0
    add:
      'patroni_postgres_in_archive_recovery{job="patroni",instance="p3:8008",scope="main"}': 1
    expect: { cluster: warning, patroni/replicas: warning }
  Patroni 3.0.2 does not report streams:
    parameters: *usual
    remove: [patroni_postgres_streaming, patroni_quorum_standby]
    expect: { cluster: unknown, patroni/replicas: unknown }
  the replicas are 1 GiB behind:
    parameters: *usual
    set: { 'patroni_xlog_replayed_location{instance=~"p[23]:8008"}': 3926258176 }
    expect: { cluster: healthy, patroni/lag: healthy }
  the replicas stream, but are more than 1 GiB behind:
    parameters: *usual
    set: { 'patroni_xlog_replayed_location{instance=~"p[23]:8008"}': 3926258175 }
    expect: { cluster: warning, patroni/lag: warning, patroni/replicas: healthy }
  a replica was scraped after the primary, and seems to be ahead:
    parameters: *usual
    set: { 'patroni_xlog_replayed_location{instance="p3:8008"}': 9000000000 }
    expect: { patroni/lag: healthy }
  replicas that do not catch up:
    parameters: *usual
    steps:
      - { at: 1m, set: { 'patroni_xlog_replayed_location{instance=~"p[23]:8008"}': 1 }, expect: { patroni/lag: healthy } }
      - { at: 2m59s, expect: { patroni/lag: healthy } }
      - { at: 3m, expect: { patroni/lag: warning } }
  one instance is no target any more:
    parameters: *usual
    remove: '{instance="p3:8008"}'
    expect:
      patroni/up: warning
      patroni/running: warning
      patroni/lock: warning
      patroni/replicas: warning
      patroni/paused: warning
      patroni/restart: warning
