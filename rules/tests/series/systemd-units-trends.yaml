# The queries of the pack, on the series of node_exporter.
panopticon-tests: 1
rules: ../../systemd-units-trends.yaml
interval: 30s
samples: |
  node_systemd_system_running{job="node",instance="h1:9100"} 1
  node_systemd_unit_state{job="node",instance="h1:9100",name="cron.service",state="failed"} 0
  node_systemd_unit_state{job="node",instance="h1:9100",name="nginx.service",state="failed"} 0
  node_systemd_unit_state{job="node",instance="h1:9100",name="cron.service",state="active"} 1
  node_systemd_unit_state{job="node",instance="h1:9100",name="nginx.service",state="active"} 1
series:
  'up{job="node",instance="h1:9100"}': 1x40
tests:
  all is well:
    parameters: &usual { hosts: 1 }
    expect: { systemd-units-trends/newly-failed: healthy }
  a second unit fails:
    parameters: *usual
    series: { 'node_systemd_unit_state{name="nginx.service",state="failed"}': 0x20 1x19 }
    set: { node_systemd_system_running: 0, 'node_systemd_unit_state{name="cron.service",state="failed"}': 1 }
    expect: { systemd-units-trends/newly-failed: warning }
  two units have always been failed:
    parameters: *usual
    set: { node_systemd_system_running: 0, 'node_systemd_unit_state{state="failed"}': 1 }
    expect: { systemd-units-trends/newly-failed: healthy }
  only one unit fails:
    parameters: *usual
    series:
      node_systemd_system_running: 1x20 0x19
      'node_systemd_unit_state{name="nginx.service",state="failed"}': 0x20 1x19
      'node_systemd_unit_state{name="nginx.service",state="active"}': 1x20 0x19
    expect: { systemd-units-trends/newly-failed: healthy }
