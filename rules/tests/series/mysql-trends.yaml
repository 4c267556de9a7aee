# The queries of the pack, on the series of mysqld_exporter.
panopticon-tests: 1
rules: ../../mysql-trends.yaml
interval: 30s
samples: |
  up{job="mysql",instance="db1:9104"} 1
  mysql_up{job="mysql",instance="db1:9104"} 1
  mysql_global_status_threads_running{job="mysql",instance="db1:9104"} 20
  mysql_global_status_threads_connected{job="mysql",instance="db1:9104"} 60
  mysql_global_status_slaves_connected{job="mysql",instance="db1:9104"} 0
  mysql_global_status_innodb_row_lock_current_waits{job="mysql",instance="db1:9104"} 8
series:
  'mysql_global_status_questions{job="mysql",instance="db1:9104"}': 0+6000x40
  'mysql_global_status_innodb_row_lock_waits{job="mysql",instance="db1:9104"}': 0+600x40
  'mysql_global_status_aborted_connects{job="mysql",instance="db1:9104"}': 3x40
  'mysql_global_status_access_denied_errors{job="mysql",instance="db1:9104"}': 3x40
tests:
  a client has the wrong password:
    series: { mysql_global_status_aborted_connects: 3+20x40, mysql_global_status_access_denied_errors: 3+20x40 }
    expect: { mysql-trends/logins: warning }
  the port is probed:
    series: { mysql_global_status_aborted_connects: 3x30 23+20x9 }
    expect: { mysql-trends/logins: healthy }
  statements lack a privilege:
    series: { mysql_global_status_access_denied_errors: 3x30 23+20x9 }
    expect: { mysql-trends/logins: healthy }
  MySQL begins to refuse logins:
    series: { mysql_global_status_aborted_connects: 300x30 320+20x9, mysql_global_status_access_denied_errors: stale }
    expect: { mysql-trends/logins: warning }
  all is well:
    expect: { mysql-trends/statements: healthy, mysql-trends/row-locks: healthy }
  statements hang:
    series: { mysql_global_status_questions: 0+6000x20 120010+10x19, mysql_global_status_threads_running: 20x20 50x19 }
    expect: { mysql-trends/statements: critical }
  statements wait for a row lock:
    series:
      mysql_global_status_innodb_row_lock_waits: 0+600x20 12001+1x19
      mysql_global_status_innodb_row_lock_current_waits: 8x20 18x19
    expect: { mysql-trends/row-locks: critical }
  no series is left:
    remove: '{__name__=~".+"}'
    expect: { mysql-trends/statements: unknown, mysql-trends/row-locks: unknown }
