# systemd on three machines. A backup runs at night only, and a service that may fail did so.
panopticon-tests: 1
rules: ../systemd-units.yaml
samples: |
  node_systemd_system_running{job="node",instance="a:9100"} 0
  node_systemd_system_running{job="node",instance="b:9100"} 1
  node_systemd_system_running{job="node",instance="c:9100"} 1
  node_systemd_unit_state{job="node",instance="a:9100",name="systemd-journald.service",state="active",type="notify"} 1
  node_systemd_unit_state{job="node",instance="a:9100",name="systemd-journald.service",state="inactive",type="notify"} 0
  node_systemd_unit_state{job="node",instance="a:9100",name="systemd-journald.service",state="failed",type="notify"} 0
  node_systemd_unit_state{job="node",instance="a:9100",name="backup.service",state="active",type="notify"} 0
  node_systemd_unit_state{job="node",instance="a:9100",name="backup.service",state="inactive",type="notify"} 1
  node_systemd_unit_state{job="node",instance="a:9100",name="backup.service",state="failed",type="notify"} 0
  node_systemd_unit_state{job="node",instance="a:9100",name="nginx.service",state="active",type="notify"} 1
  node_systemd_unit_state{job="node",instance="a:9100",name="nginx.service",state="inactive",type="notify"} 0
  node_systemd_unit_state{job="node",instance="a:9100",name="nginx.service",state="failed",type="notify"} 0
  node_systemd_unit_state{job="node",instance="b:9100",name="systemd-journald.service",state="active",type="notify"} 1
  node_systemd_unit_state{job="node",instance="b:9100",name="systemd-journald.service",state="inactive",type="notify"} 0
  node_systemd_unit_state{job="node",instance="b:9100",name="systemd-journald.service",state="failed",type="notify"} 0
  node_systemd_unit_state{job="node",instance="b:9100",name="backup.service",state="active",type="notify"} 0
  node_systemd_unit_state{job="node",instance="b:9100",name="backup.service",state="inactive",type="notify"} 1
  node_systemd_unit_state{job="node",instance="b:9100",name="backup.service",state="failed",type="notify"} 0
  node_systemd_unit_state{job="node",instance="b:9100",name="nginx.service",state="active",type="notify"} 1
  node_systemd_unit_state{job="node",instance="b:9100",name="nginx.service",state="inactive",type="notify"} 0
  node_systemd_unit_state{job="node",instance="b:9100",name="nginx.service",state="failed",type="notify"} 0
  node_systemd_unit_state{job="node",instance="c:9100",name="systemd-journald.service",state="active",type="notify"} 1
  node_systemd_unit_state{job="node",instance="c:9100",name="systemd-journald.service",state="inactive",type="notify"} 0
  node_systemd_unit_state{job="node",instance="c:9100",name="systemd-journald.service",state="failed",type="notify"} 0
  node_systemd_unit_state{job="node",instance="c:9100",name="backup.service",state="active",type="notify"} 0
  node_systemd_unit_state{job="node",instance="c:9100",name="backup.service",state="inactive",type="notify"} 1
  node_systemd_unit_state{job="node",instance="c:9100",name="backup.service",state="failed",type="notify"} 0
  node_systemd_unit_state{job="node",instance="c:9100",name="nginx.service",state="active",type="notify"} 1
  node_systemd_unit_state{job="node",instance="c:9100",name="nginx.service",state="inactive",type="notify"} 0
  node_systemd_unit_state{job="node",instance="c:9100",name="nginx.service",state="failed",type="notify"} 0
  node_systemd_unit_state{job="node",instance="a:9100",name="systemd-networkd-wait-online.service",state="failed",type="oneshot"} 1
tests:
  everyday event, a backup waits for the night:
    parameters: &usual { hosts: 3 }
    expect: { cluster: healthy, systemd-units/needed: healthy, systemd-units/failed: healthy }
    root-causes: []
  outage, a service failed:
    parameters: *usual
    set: { 'node_systemd_unit_state{instance="b:9100",name="nginx.service",state="failed"}': 1 }
    expect: { systemd-units/failed: warning, systemd-units/failed/b: warning, systemd-units/needed: healthy }
  outage, a needed service is stopped on most machines:
    parameters: { hosts: 3, systemd_needed: [nginx.service] }
    set: { 'node_systemd_unit_state{instance=~"[ab]:9100",name="nginx.service",state="active"}': 0 }
    expect: { systemd-units/needed: critical, systemd-units/failed: healthy }
  outage, a needed service is stopped on one machine:
    parameters: { hosts: 3, systemd_needed: [nginx.service] }
    set: { 'node_systemd_unit_state{instance="a:9100",name="nginx.service",state="active"}': 0 }
    expect: { systemd-units/needed: warning, systemd-units/needed/a: critical }
  a needed service is installed nowhere:
    parameters: { hosts: 3, systemd_needed: [apache2.service] }
    expect: { systemd-units/needed: critical }
  everyday event, a service restarts:
    parameters: *usual
    steps:
      - { at: 1m, set: { 'node_systemd_unit_state{state="active"}': 0, 'node_systemd_unit_state{instance="b:9100",state="failed"}': 1 }, expect: { cluster: healthy } }
      - { at: 1m59s, expect: { cluster: healthy } }
      - { at: 2m, expect: { systemd-units/needed: critical } }
      - { at: 5m59s, expect: { systemd-units/failed: healthy } }
      - { at: 6m, expect: { systemd-units/failed: warning } }
  everyday event, another machine joins:
    parameters: *usual
    add:
      'node_systemd_system_running{job="node",instance="d:9100"}': 1
      'node_systemd_unit_state{job="node",instance="d:9100",name="systemd-journald.service",state="active"}': 1
      'node_systemd_unit_state{job="node",instance="d:9100",name="systemd-journald.service",state="failed"}': 0
    expect: { cluster: healthy }
  the exporters run without the collector:
    parameters: *usual
    remove: [node_systemd_unit_state, node_systemd_system_running]
    expect: { cluster: unknown, systemd-units/loaded: unknown, systemd-units/needed: unknown, systemd-units/failed: unknown }
  outage, one of two needed services is masked everywhere:
    parameters: &two { hosts: 3, systemd_needed: [systemd-journald.service, nginx.service] }
    remove: 'node_systemd_unit_state{name="nginx.service"}'
    expect: { systemd-units/loaded: unknown }
    explains: nginx.service
  outage, one of two needed services is removed from a machine:
    parameters: *two
    steps:
      - { at: 1m, remove: 'node_systemd_unit_state{instance="a:9100",name="nginx.service"}', expect: { cluster: healthy } }
      - { at: 1m59s, expect: { systemd-units/loaded: healthy } }
      - { at: 2m, expect: { systemd-units/loaded: warning } }
  a unit that is not needed is removed from a machine:
    parameters: *two
    remove: 'node_systemd_unit_state{instance="a:9100",name="backup.service"}'
    expect: { cluster: healthy }
  one instance is no target any more:
    parameters: *usual
    remove: '{instance="a:9100"}'
    expect: { systemd-units/needed: warning, systemd-units/loaded: warning, systemd-units/failed: warning }
