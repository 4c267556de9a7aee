# MySQL (trends): db1 is the primary of db2, and db3 is down.
panopticon-tests: 1
rules: ../mysql-trends.yaml
samples: |
  mysql_up{job="mysql",instance="db1:9104"} 1
  mysql_up{job="mysql",instance="db2:9104"} 1
  mysql_up{job="mysql",instance="db3:9104"} 0
  mysql_global_status_threads_running{job="mysql",instance="db1:9104"} 3
  mysql_global_status_threads_connected{job="mysql",instance="db1:9104"} 40
  mysql_global_status_slaves_connected{job="mysql",instance="db1:9104"} 1
  mysql_global_status_innodb_row_lock_current_waits{job="mysql",instance="db1:9104"} 0
answer:
  mysql-trends/logins/refused: refused{instance="db1:9104"} 0
  mysql-trends/logins/usual: usual{instance="db1:9104"} 0
  mysql-trends/row-locks/started: waits{instance="db1:9104"} 0
  mysql-trends/statements/started: started{instance="db1:9104"} 2
tests:
  all is well:
    expect: { cluster: healthy, mysql-trends/statements: healthy }
  outage, a whole pool waits for a locked table:
    steps:
      - { at: 1m, set: { mysql_global_status_threads_running: 11 } }
      - { at: 1m59s, expect: { mysql-trends/statements: healthy } }
      - { at: 2m, expect: { mysql-trends/statements: critical } }
  outage, the disk stalls on a server that does not count its replicas:
    remove: mysql_global_status_slaves_connected
    set: { mysql_global_status_threads_running: 10, started: 0 }
    expect: { mysql-trends/statements: critical }
  outage, statements take more than a second each:
    set: { mysql_global_status_threads_running: 31, started: 29 }
    expect: { mysql-trends/statements: critical }
  everyday event, many statements run and finish:
    set: { mysql_global_status_threads_running: 31, started: 30 }
    expect: { cluster: healthy }
  everyday event, a few reports run at night:
    set: { mysql_global_status_threads_running: 10 }
    expect: { cluster: healthy }
  everyday event, the workers of parallel replication are no clients:
    set: { mysql_global_status_threads_running: 18, mysql_global_status_threads_connected: 2 }
    expect: { cluster: healthy }
  everyday event, a busy server is scraped for the first time:
    remove: started
    set: { mysql_global_status_threads_running: 31 }
    expect: { cluster: healthy }
  the query fails:
    fail: { mysql-trends/statements/started: timeout }
    expect: { mysql-trends/statements: unknown }
  the server's numbers cannot be used:
    without: [db2, db3]
    set: { mysql_global_status_threads_running: NaN }
    expect: { mysql-trends/statements: unknown, mysql-trends/row-locks: unknown }
  outage, a forgotten transaction locks a row while other statements finish:
    steps:
      - at: 1m
        set: { mysql_global_status_threads_running: 8, mysql_global_status_innodb_row_lock_current_waits: 5, started: 500 }
      - { at: 1m59s, expect: { mysql-trends/row-locks: healthy } }
      - { at: 2m, expect: { mysql-trends/row-locks: critical, mysql-trends/statements: healthy } }
  outage, each wait for a row takes more than a second:
    set: { mysql_global_status_threads_running: 8, mysql_global_status_innodb_row_lock_current_waits: 6, waits: 5.5 }
    expect: { mysql-trends/row-locks: critical }
  everyday event, many sessions wait briefly for a busy row:
    set: { mysql_global_status_threads_running: 8, mysql_global_status_innodb_row_lock_current_waits: 6, waits: 6 }
    expect: { cluster: healthy }
  everyday event, the count of row locks has drifted:
    set: { mysql_global_status_threads_running: 4, mysql_global_status_innodb_row_lock_current_waits: 700 }
    expect: { cluster: healthy }
  everyday event, a server with a busy row is scraped for the first time:
    remove: waits
    set: { mysql_global_status_threads_running: 8, mysql_global_status_innodb_row_lock_current_waits: 6 }
    expect: { cluster: healthy }
  everyday event, somebody mistypes a password:
    set: { refused: 5 }
    expect: { cluster: healthy }
  everyday event, a load balancer probes the port of MySQL:
    set: { refused: 30, usual: 30 }
    expect: { cluster: healthy }
  a client keeps its old password, also when that has become usual:
    steps:
      - { at: 1m, set: { refused: 6 } }
      - { at: 2m59s, expect: { cluster: healthy } }
      - { at: 3m, expect: { mysql-trends/logins: warning } }
      - { at: 60m, set: { usual: 6 }, expect: { mysql-trends/logins: warning } }
      - { at: 61m, set: { refused: 0 }, expect: { cluster: healthy } }
  the rate of refused logins is no number:
    set: { refused: NaN }
    expect: { mysql-trends/logins: unknown }
