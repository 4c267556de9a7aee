# Trends of systemd on three machines. InitEvidenceIT runs the query on a real server.
panopticon-tests: 1
rules: ../systemd-units-trends.yaml
samples: |
  node_systemd_system_running{job="node",instance="a:9100"} 0
  node_systemd_system_running{job="node",instance="b:9100"} 1
  node_systemd_system_running{job="node",instance="c:9100"} 1
tests:
  everyday event, a unit has been failed for weeks:
    parameters: &usual { hosts: 3 }
    answer: &well
      ? &newest 'group by (instance, name) (bottomk by (instance) (1, sum by (instance, name) (sum_over_time(node_systemd_unit_state{job="node",state="failed"}[1d])) / on (instance) group_left () sum by (instance) (count_over_time(node_systemd_system_running{job="node"}[1d])) < 0.99 and on (instance, name) node_systemd_unit_state{job="node",name!~"systemd-networkd-wait-online\\.service",state="failed"} == 1)) and on () sum(node_systemd_unit_state{job="node",name!~"systemd-networkd-wait-online\\.service",state="failed"}) > 1 or 0 * group by (instance) (node_systemd_system_running{job="node"})'
      : |
        newest{instance="a:9100"} 0
        newest{instance="b:9100"} 0
        newest{instance="c:9100"} 0
    expect: { cluster: healthy, systemd-units-trends/newly-failed: healthy }
    root-causes: []
  outage, a further unit fails:
    parameters: *usual
    answer: &further
      *newest : |
        newest{instance="a:9100"} 0
        newest{instance="b:9100"} 0
        newest{instance="b:9100",name="apache2.service"} 1
        newest{instance="c:9100"} 0
    expect: { systemd-units-trends/newly-failed: warning, systemd-units-trends/newly-failed/b: warning, systemd-units-trends/newly-failed/a: healthy }
    explains: apache2.service
  outage, a further unit stays failed:
    parameters: *usual
    answer: *well
    steps:
      - { at: 1m, answer: *further, expect: { cluster: healthy } }
      - { at: 5m59s, expect: { cluster: healthy } }
      - { at: 6m, expect: { systemd-units-trends/newly-failed: warning } }
  outage, a further unit fails on the machine of the old one:
    parameters: *usual
    answer:
      *newest : |
        newest{instance="a:9100"} 0
        newest{instance="a:9100",name="backup.service"} 1
        newest{instance="b:9100"} 0
        newest{instance="c:9100"} 0
    expect: { systemd-units-trends/newly-failed/a: warning }
    explains: backup.service
  everyday event, a unit fails and is restarted:
    parameters: *usual
    answer: *well
    steps:
      - { at: 1m, answer: *further, expect: { cluster: healthy } }
      - { at: 3m, answer: *well, expect: { cluster: healthy } }
      - { at: 7m, expect: { cluster: healthy } }
  everyday event, another machine joins:
    parameters: *usual
    answer:
      *newest : |
        newest{instance="a:9100"} 0
        newest{instance="b:9100"} 0
        newest{instance="c:9100"} 0
        newest{instance="d:9100"} 0
    expect: { cluster: healthy }
  the collector fails on one machine:
    parameters: *usual
    answer:
      *newest : |
        newest{instance="a:9100"} 0
        newest{instance="c:9100"} 0
    expect: { systemd-units-trends/newly-failed: warning }
  the collector fails everywhere:
    parameters: *usual
    answer: { *newest : '# no sample' }
    expect: { systemd-units-trends/newly-failed: unknown }
