# The queries of the pack, on the series of postgres_exporter.
panopticon-tests: 1
rules: ../../postgres-exporter-trends.yaml
interval: 30s
samples: |
  up{job="postgres",instance="db1:9187"} 1
  pg_up{job="postgres",instance="db1:9187"} 1
  pg_stat_activity_count{job="postgres",instance="db1:9187",datname="shop",state="active",backend_type="client backend"} 15
  pg_stat_activity_count{job="postgres",instance="db1:9187",datname="shop",state="idle",backend_type="client backend"} 40
series:
  'pg_stat_database_xact_commit{job="postgres",instance="db1:9187",datid="5",datname="shop"}': 0+6000x40
  'pg_stat_database_xact_rollback{job="postgres",instance="db1:9187",datid="5",datname="shop"}': 0+3x40
  'pg_stat_archiver_archived_count{job="postgres",instance="db1:9187",server="localhost:5432"}': 0+1x40
  'pg_stat_archiver_failed_count{job="postgres",instance="db1:9187",server="localhost:5432"}': 7x40
tests:
  all is well:
    expect: { postgres-exporter-trends/statements: healthy, postgres-exporter-trends/archiving: healthy }
  the archive is gone:
    series: { pg_stat_archiver_archived_count: 0+1x10 10x29, pg_stat_archiver_failed_count: 7x10 8+2x29 }
    expect: { postgres-exporter-trends/archiving: warning }
  some attempts to archive fail, and the next ones succeed:
    series: { pg_stat_archiver_failed_count: 7+1x40 }
    expect: { postgres-exporter-trends/archiving: healthy }
  nothing is written, so nothing is archived:
    series: { pg_stat_archiver_archived_count: 9x40 }
    expect: { postgres-exporter-trends/archiving: healthy }
  statements hang:
    series:
      pg_stat_database_xact_commit: 0+6000x20 120003+3x19
      'pg_stat_activity_count{state="active"}': 15x20 50x19
    expect: { postgres-exporter-trends/statements: critical }
  most transactions are rolled back:
    series: { pg_stat_database_xact_commit: 0+3x40, pg_stat_database_xact_rollback: 0+6000x40 }
    expect: { postgres-exporter-trends/statements: healthy }
  no statement runs:
    series: { 'pg_stat_activity_count{state="active"}': stale }
    expect: { postgres-exporter-trends/statements: healthy }
  many connections are idle, and few transactions end:
    series: { pg_stat_database_xact_commit: 0+3x40 }
    set: { 'pg_stat_activity_count{state="active"}': 1 }
    expect: { postgres-exporter-trends/statements: healthy }
