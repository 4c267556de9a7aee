# Keycloak through the /metrics of its management port (metrics-enabled=true). Plain selectors only. Failed requests are
# in keycloak-trends.yaml. Heap and file descriptors: add jvm-service.yaml.
panopticon: 1
component: keycloak
adaptable: true
title: Keycloak
description: Signs users in, and issues the tokens that other services check.
runbook: >-
  First: `curl -s http://HOST:9000/health/ready` for each instance, from outside its container: the image has no curl.
  If health-enabled is set, it names what is down, mostly the database. Use https if Keycloak has a certificate. Without
  any instance, nobody can sign in.
parameters:
  keycloak_instances: { type: number, min: 1, description: number of instances }
  keycloak_cluster:
    type: number
    default: keycloak_instances
    min: 1
    description: "instances that share one cache: all, or those of one site"
  keycloak_job:
    type: text
    default: keycloak
    description: the job label of the instances
    found-by: vendor_cluster_size
voters: keycloak_instances
jobs: ${keycloak_job}
roles:
  host: { description: the machines of the instances, optional: true, played-by: [linux-host, kubernetes] }
  database: { description: keeps users and clients, optional: true, played-by: [patroni, postgres-exporter, galera, mysql] }
depends-on:
  host: warn
  database: hard
init: { kind: platform, scales: true }
needs:
  exporter: Keycloak itself with metrics-enabled
  versions: 25 to 26
  transient: []
checks:
  up:
    title: Scrapes
    fault: does not answer scrapes
    combine: &one { healthy: all, warning: any }    # each instance can sign users in
    for: 2m               # ours; it starts within a minute
  database:
    title: Threads that wait for a database connection
    fault: waits for its database
    symptom: true
    unit: threads
    runbook: >-
      First: `curl -s http://HOST:9000/metrics | grep agroal` for the instance that is named, from outside its container.
      If all connections are in use, look for slow statements in the database before you raise db-pool-max-size.
    query: agroal_awaiting_count{job="${keycloak_job}"}
    healthy: value == 0
    else: warning         # keycloak-trends.yaml rates whether requests fail
    combine: *one
    for: 2m               # ours; a peak is over sooner
  members:
    title: Instances in the cluster
    fault: is split, or lacks instances
    unit: instances
    runbook: >-
      First: `curl -s http://HOST:9000/metrics | grep vendor_cluster_size` for each instance, from outside its container.
      If they differ, test port 7800 between them: users are asked to sign in again.
    queries:
      itself: up{job="${keycloak_job}"}
      seen: vendor_cluster_size{job="${keycloak_job}"}
    join-on: [instance]
    absent: 1             # without a shared cache, an instance is alone
    value: seen
    healthy: seen >= keycloak_cluster
    else: warning         # since 26, sessions are kept in the database, too
    combine: *one
    for: 5m               # ours; a rolling restart
