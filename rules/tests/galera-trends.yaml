# How long three nodes of Galera take no writes.
panopticon-tests: 1
rules: ../galera-trends.yaml
interval: 30s
samples: |
  mysql_up{job="galera",instance="g1:9104"} 1
  up{job="galera",instance="g1:9104"} 1
  up{job="galera",instance="g2:9104"} 1
  up{job="galera",instance="g3:9104"} 1
tests:
  writes flow:
    parameters: &usual { galera_nodes: 3 }
    series:
      'mysql_global_status_wsrep_flow_control_paused_ns{job="galera",instance="g1:9104"}': 0x20
      'mysql_global_status_wsrep_flow_control_paused_ns{job="galera",instance="g2:9104"}': 0x20
      'mysql_global_status_wsrep_flow_control_paused_ns{job="galera",instance="g3:9104"}': 0x20
    expect: { cluster: healthy, galera-trends/paused: healthy }
  everyday event, short pauses, as many clusters have them:
    parameters: *usual
    series:
      'mysql_global_status_wsrep_flow_control_paused_ns{job="galera",instance="g1:9104"}': 0+3000000000x20
      'mysql_global_status_wsrep_flow_control_paused_ns{job="galera",instance="g2:9104"}': 0+3000000000x20
      'mysql_global_status_wsrep_flow_control_paused_ns{job="galera",instance="g3:9104"}': 0+3000000000x20
    expect: { cluster: healthy }
  outage, a slow node throttles writes:
    parameters: *usual
    series:
      'mysql_global_status_wsrep_flow_control_paused_ns{job="galera",instance="g1:9104"}': 0+3300000000x20
      'mysql_global_status_wsrep_flow_control_paused_ns{job="galera",instance="g2:9104"}': 0+3300000000x20
      'mysql_global_status_wsrep_flow_control_paused_ns{job="galera",instance="g3:9104"}': 0+3300000000x20
    expect: { galera-trends/paused: warning }
  a slow node stops nearly all writes:
    parameters: *usual
    series:
      'mysql_global_status_wsrep_flow_control_paused_ns{job="galera",instance="g1:9104"}': 0+27000000000x20
      'mysql_global_status_wsrep_flow_control_paused_ns{job="galera",instance="g2:9104"}': 0+27000000000x20
      'mysql_global_status_wsrep_flow_control_paused_ns{job="galera",instance="g3:9104"}': 0+27000000000x20
    expect: { galera-trends: critical, galera-trends/paused: critical }
  a slow node stops most writes:
    parameters: *usual
    series:
      'mysql_global_status_wsrep_flow_control_paused_ns{job="galera",instance="g1:9104"}': 0+26700000000x20
      'mysql_global_status_wsrep_flow_control_paused_ns{job="galera",instance="g2:9104"}': 0+26700000000x20
      'mysql_global_status_wsrep_flow_control_paused_ns{job="galera",instance="g3:9104"}': 0+26700000000x20
    expect: { galera-trends/paused: warning }
  outage, a schema change on one node stops all writes for five minutes:
    parameters: *usual
    series:
      'mysql_global_status_wsrep_flow_control_paused_ns{job="galera",instance="g1:9104"}': 0+30000000000x20
      'mysql_global_status_wsrep_flow_control_paused_ns{job="galera",instance="g2:9104"}': 0+30000000000x20
      'mysql_global_status_wsrep_flow_control_paused_ns{job="galera",instance="g3:9104"}': 0+30000000000x20
    expect: { galera-trends: critical }
  one node tells that writes stand still:
    parameters: *usual
    series:
      'mysql_global_status_wsrep_flow_control_paused_ns{job="galera",instance="g1:9104"}': 0x20
      'mysql_global_status_wsrep_flow_control_paused_ns{job="galera",instance="g2:9104"}': 0x20
      'mysql_global_status_wsrep_flow_control_paused_ns{job="galera",instance="g3:9104"}': 0+30000000000x20
    expect: { galera-trends/paused: warning, galera-trends/paused/g3: critical }
  two of three nodes tell that writes stand still:
    parameters: *usual
    series:
      'mysql_global_status_wsrep_flow_control_paused_ns{job="galera",instance="g1:9104"}': 0x20
      'mysql_global_status_wsrep_flow_control_paused_ns{job="galera",instance="g2:9104"}': 0+30000000000x20
      'mysql_global_status_wsrep_flow_control_paused_ns{job="galera",instance="g3:9104"}': 0+30000000000x20
    expect: { galera-trends/paused: critical }
  a node of three restarts, and has no rate yet:
    parameters: *usual
    series:
      'mysql_global_status_wsrep_flow_control_paused_ns{job="galera",instance="g1:9104"}': 0x20
      'mysql_global_status_wsrep_flow_control_paused_ns{job="galera",instance="g2:9104"}': 0x20
    expect: { galera-trends/paused: warning }
  one of two nodes is left:
    parameters: { galera_nodes: 2 }
    series:
      'mysql_global_status_wsrep_flow_control_paused_ns{job="galera",instance="g1:9104"}': 0x20
    expect: { galera-trends/paused: warning }
  nobody tells:
    parameters: *usual
    answer: { 'rate(mysql_global_status_wsrep_flow_control_paused_ns{job="galera"}[5m]) / 1e9': '# no sample' }
    expect: { galera-trends: unknown }
  a rolling restart, a node without a rate for a minute:
    parameters: *usual
    answer:
      'rate(mysql_global_status_wsrep_flow_control_paused_ns{job="galera"}[5m]) / 1e9': |
        a{instance="g1:9104"} 0
        a{instance="g2:9104"} 0
        a{instance="g3:9104"} 0
    steps:
      - at: 1m
        answer:
          'rate(mysql_global_status_wsrep_flow_control_paused_ns{job="galera"}[5m]) / 1e9': |
            a{instance="g1:9104"} 0
            a{instance="g2:9104"} 0
        expect: { galera-trends: healthy }
      - { at: 1m59s, expect: { galera-trends: healthy } }
      - { at: 2m, expect: { galera-trends/paused: warning } }
  outage, a node is lost, and a table lock on the second stops the third:
    parameters: *usual
    series:
      'mysql_global_status_wsrep_flow_control_paused_ns{job="galera",instance="g1:9104"}': 0+30000000000x20
      'mysql_global_status_wsrep_flow_control_paused_ns{job="galera",instance="g2:9104"}': 0+30000000000x20
    expect: { cluster: critical }
  everyday event, a machine is replaced, and the old one stays in the range:
    parameters: *usual
    series:
      'mysql_global_status_wsrep_flow_control_paused_ns{job="galera",instance="g1:9104"}': 0x20
      'mysql_global_status_wsrep_flow_control_paused_ns{job="galera",instance="g2:9104"}': 0x20
      'mysql_global_status_wsrep_flow_control_paused_ns{job="galera",instance="g3:9104"}': 0x20
      'mysql_global_status_wsrep_flow_control_paused_ns{job="galera",instance="g4:9104"}': 0x20
    expect: { cluster: healthy }
  everyday event, a new node has no rate before its second scrape:
    parameters: *usual
    answer:
      'rate(mysql_global_status_wsrep_flow_control_paused_ns{job="galera"}[5m]) / 1e9': |
        a{instance="g1:9104"} 0
        a{instance="g2:9104"} 0
        a{instance="g3:9104"} 0
    steps:
      - at: 1m
        answer:
          'rate(mysql_global_status_wsrep_flow_control_paused_ns{job="galera"}[5m]) / 1e9': |
            a{instance="g1:9104"} 0
            a{instance="g2:9104"} 0
        expect: { cluster: healthy }
      - at: 1m30s
        answer:
          'rate(mysql_global_status_wsrep_flow_control_paused_ns{job="galera"}[5m]) / 1e9': |
            a{instance="g1:9104"} 0
            a{instance="g2:9104"} 0
            a{instance="g3:9104"} 0
        expect: { cluster: healthy }
      - { at: 5m, expect: { cluster: healthy } }
