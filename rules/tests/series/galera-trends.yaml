# The queries of the pack, on the series of mysqld_exporter.
panopticon-tests: 1
rules: ../../galera-trends.yaml
interval: 30s
samples: |
  up{job="galera",instance="g1:9104"} 1
  up{job="galera",instance="g2:9104"} 1
  up{job="galera",instance="g3:9104"} 1
series:
  'mysql_global_status_wsrep_flow_control_paused_ns{job="galera",instance="g1:9104"}': 0+3e8x40
  'mysql_global_status_wsrep_flow_control_paused_ns{job="galera",instance="g2:9104"}': 0+3e8x40
  'mysql_global_status_wsrep_flow_control_paused_ns{job="galera",instance="g3:9104"}': 0+3e8x40
tests:
  all is well:
    parameters: &usual { galera_nodes: 3 }
    expect: { galera-trends/paused: healthy }
  a slow node stops all writes:
    parameters: *usual
    series: { mysql_global_status_wsrep_flow_control_paused_ns: 0+300000000x20 3.6e10+3e10x19 }
    expect: { galera-trends/paused: critical }
