# Two instances. The cluster `api` has four hosts, `batch` is scaled to 0.
panopticon-tests: 1
rules: ../envoy.yaml
samples: |
  up{job="envoy",instance="e1:9901"} 1
  up{job="envoy",instance="e2:9901"} 1
  envoy_server_live{job="envoy",instance="e1:9901"} 1
  envoy_server_live{job="envoy",instance="e2:9901"} 1
  envoy_server_days_until_first_cert_expiring{job="envoy",instance="e1:9901"} 60
  envoy_server_days_until_first_cert_expiring{job="envoy",instance="e2:9901"} 4294967295
  envoy_cluster_membership_total{job="envoy",instance="e1:9901",envoy_cluster_name="api"} 4
  envoy_cluster_membership_total{job="envoy",instance="e2:9901",envoy_cluster_name="api"} 4
  envoy_cluster_membership_healthy{job="envoy",instance="e1:9901",envoy_cluster_name="api"} 4
  envoy_cluster_membership_healthy{job="envoy",instance="e2:9901",envoy_cluster_name="api"} 4
  envoy_cluster_membership_total{job="envoy",instance="e1:9901",envoy_cluster_name="batch"} 0
  envoy_cluster_membership_healthy{job="envoy",instance="e1:9901",envoy_cluster_name="batch"} 0
tests:
  both instances work, and one cluster is scaled to 0:
    parameters: &p { envoy_servers: 2 }
    expect: { cluster: healthy }
    root-causes: []
  outage, no host of a cluster is healthy:
    parameters: *p
    set: { 'envoy_cluster_membership_healthy{envoy_cluster_name="api"}': 0 }
    expect: { envoy: critical, envoy/clusters: critical, envoy/clusters/api: critical }
    service: { envoy: failing }
  everyday event, one of four hosts restarts:
    parameters: *p
    set: { 'envoy_cluster_membership_healthy{envoy_cluster_name="api"}': 3 }
    expect: { cluster: healthy }
  seven of ten hosts are healthy:
    parameters: *p
    set: { 'envoy_cluster_membership_total{envoy_cluster_name="api"}': 10, 'envoy_cluster_membership_healthy{envoy_cluster_name="api"}': 7 }
    expect: { envoy/clusters: warning }
  two of four hosts are dead:
    parameters: *p
    set: { 'envoy_cluster_membership_healthy{envoy_cluster_name="api"}': 2 }
    expect: { envoy: warning, envoy/clusters: warning }
  one instance is cut off from all hosts:
    parameters: *p
    set: { 'envoy_cluster_membership_healthy{instance="e2:9901"}': 0 }
    expect: { envoy: warning, envoy/clusters: warning }
  one host is left, and one instance sees it:
    parameters: *p
    set: { 'envoy_cluster_membership_healthy': 0, 'envoy_cluster_membership_healthy{instance="e1:9901",envoy_cluster_name="api"}': 1 }
    expect: { envoy/clusters: warning }
  everyday event, an instance drains before its restart:
    parameters: *p
    steps:
      - { at: 15s, set: { 'envoy_server_live{instance="e1:9901"}': 0 }, expect: { cluster: healthy } }
      - { at: 4m, remove: '{instance="e1:9901"}', expect: { cluster: healthy } }
      - { at: 4m30s, add: { 'up{job="envoy",instance="e1:9901"}': 1, 'envoy_server_live{job="envoy",instance="e1:9901"}': 1 }, expect: { cluster: healthy } }
  one instance is gone:
    parameters: *p
    remove: '{instance="e1:9901"}'
    expect: { envoy: warning, envoy/up: warning, envoy/live: warning }
  outage, both instances are gone:
    parameters: *p
    without: [e1, e2]
    expect: { envoy: critical, envoy/up: critical, envoy/live: critical }
  trouble that stays:
    parameters: *p
    steps:
      - { at: 1m, set: { up: 0, envoy_server_live: 0, 'envoy_cluster_membership_healthy{envoy_cluster_name="api"}': 0 }, expect: { cluster: healthy } }
      - { at: 1m59s, expect: { cluster: healthy } }
      - { at: 2m, expect: { envoy/up: critical, envoy/clusters: critical, envoy/live: healthy } }
      - { at: 5m59s, expect: { envoy/live: healthy } }
      - { at: 6m, expect: { envoy/live: critical } }
  outage, an expired certificate:
    parameters: *p
    set: { 'envoy_server_days_until_first_cert_expiring{instance="e1:9901"}': 0 }
    expect: { envoy: critical, envoy/certificates: critical }
  certificates that last for hours:
    parameters: { envoy_servers: 2, envoy_certificate_healthy: 0 }
    set: { envoy_server_days_until_first_cert_expiring: 0 }
    expect: { cluster: healthy }
  a certificate three weeks before its end:
    parameters: *p
    set: { 'envoy_server_days_until_first_cert_expiring{instance="e1:9901"}': 21 }
    expect: { cluster: healthy }
  a certificate that was not renewed:
    parameters: *p
    set: { 'envoy_server_days_until_first_cert_expiring{instance="e1:9901"}': 20 }
    expect: { envoy/certificates: warning }
  a certificate three days before its end:
    parameters: *p
    set: { 'envoy_server_days_until_first_cert_expiring{instance="e1:9901"}': 3 }
    expect: { envoy/certificates: warning }
  a certificate two days before its end:
    parameters: *p
    set: { 'envoy_server_days_until_first_cert_expiring{instance="e1:9901"}': 2 }
    expect: { envoy/certificates: critical }
  numbers that are none:
    parameters: *p
    set: { envoy_cluster_membership_total: NaN, envoy_server_days_until_first_cert_expiring: NaN }
    expect: { envoy/clusters: unknown, envoy/certificates: unknown }
  outage, both instances wait for their first configuration:
    parameters: *p
    add: { 'envoy_server_state{job="envoy",instance="e1:9901"}': 2, 'envoy_server_state{job="envoy",instance="e2:9901"}': 3 }
    expect: { envoy: critical, envoy/live: critical }
  all hosts of a cluster are degraded, and still serve:
    parameters: *p
    set: { envoy_cluster_membership_healthy: 0 }
    add:
      'envoy_cluster_membership_degraded{job="envoy",instance="e1:9901",envoy_cluster_name="api"}': 4
      'envoy_cluster_membership_degraded{job="envoy",instance="e2:9901",envoy_cluster_name="api"}': 4
    expect: { envoy/clusters: warning }
  everyday event, scrapes fail and have a minute to recover:
    parameters: *p
    steps:
      - { at: 1m, set: { up: 0 }, remove: '{__name__=~"envoy_.*"}', expect: { cluster: healthy } }
      - { at: 1m59s, expect: { cluster: healthy } }
      - { at: 2m, expect: { envoy/up: critical, envoy/certificates: unknown } }
  no series is left:
    parameters: *p
    remove: '{__name__=~".+"}'
    expect: { envoy/clusters: unknown }
