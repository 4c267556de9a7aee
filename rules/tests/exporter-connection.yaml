panopticon-tests: 1
rules: ../exporter-connection.yaml
samples: |
  ldap_up{job="ldap",instance="d:9330"} 1
  ldap_up{job="ldap",instance="a:9330"} 1
  ldap_up{job="ldap",instance="b:9330"} 1
  ldap_up{job="other",instance="c:9330"} 0
  ldap_waiters{job="ldap",instance="a:9330"} 0
tests:
  outage, no server answers:
    parameters: &own { connection_job: ldap, connection_metric: ldap_up }
    steps:
      - { at: 0s, expect: { cluster: healthy } }
      - { at: 1s, set: { ldap_up: 0 }, expect: { cluster: healthy } }
      - { at: 60s, expect: { cluster: healthy } }
      - { at: 61s, expect: { cluster: critical } }
  outage, one server does not answer:
    parameters: *own
    set: { 'ldap_up{instance="a:9330"}': 0 }
    expect: { cluster: warning }
  outage, the exporters are gone:
    parameters: *own
    remove: ldap_up
    expect: { cluster: critical }
  everyday event, the servers restart:
    parameters: *own
    steps:
      - { at: 0s, expect: { cluster: healthy } }
      - { at: 1s, set: { ldap_up: 0 }, expect: { cluster: healthy } }
      - { at: 40s, set: { ldap_up: 1 }, expect: { cluster: healthy } }
  everyday event, a server is removed:
    parameters: *own
    remove: '{instance="a:9330"}'
    expect: { cluster: healthy }
  everyday event, another job fails:
    parameters: *own
    expect: { cluster: healthy }
  only one of three is left:
    parameters: *own
    set: { 'ldap_up{instance=~"[ab].*"}': 0 }
    expect: { cluster: warning }
