# A complete stack, as an example of how to combine the packs: reduce it to what you run. Each size is a parameter, and
# each role is bound to the component that plays it. A component that depends on another one by `hard` is affected by
# the machines through it, and needs no edge of its own to them. A system with several packs is one component that
# extends them. Packs with `-trends` in their names have computed queries.
panopticon: 1
cluster: stack
title: Complete stack
description: Machines, a control plane, data stores, queues, and two services that use them.
runbook: "First: fix the root causes. What they affect is listed below them."
parameters:
  hosts: 3
  nodes: 3
  etcd_members: 3
  zookeeper_servers: 3
  consul_servers: 3
  nomad_servers: 3
  vault_nodes: 3
  kubernetes_servers: 3
  kubernetes_nodes: 3
  containers: 9
  coredns_instances: 3
  bind_servers: 2
  unbound_servers: 2
  postfix_servers: 2
  swarm_managers: 3
  swarm_nodes: 3
  patroni_members: 3
  postgres_servers: 3
  cnpg_instances: 3
  pgbouncer_instances: 2
  mysql_servers: 3
  galera_nodes: 3
  mongodb_members: 3
  mongodb_data_members: 3
  memcached_servers: 3
  redis_servers: 3
  redis_replicas: 2
  sentinels: 3
  redis_cluster_nodes: 6
  redis_cluster_masters: 3
  clickhouse_servers: 4
  clickhouse_replicas: 2
  elasticsearch_nodes: 3
  opensearch_nodes: 3
  cassandra_nodes: 3
  cassandra_replicas: 3
  rabbitmq_nodes: 3
  kafka_brokers: 3
  kafka_controllers: 3
  kafka_active_job: kafka-controller
  kafka_replicas: 2
  kafka_connect_workers: 2
  kafka_connect_tasks: 4
  nats_servers: 3
  nats_jetstream_servers: 3
  loki_instances: 3
  tempo_job: tempo
  tempo_instances: 3
  ceph_monitors: 3
  ceph_osds: 9
  minio_nodes: 4
  nginx_servers: 2
  nginx_connections: 1024
  nginx_vts_servers: 2
  caddy_servers: 2
  apache_servers: 2
  phpfpm_servers: 2
  ingress_controllers: 2
  haproxy_servers: 2
  traefik_servers: 2
  envoy_servers: 3
  istiod_servers: 2
  keycloak_instances: 2
  probe_targets: 3
  windows_hosts: 3
  otel_collectors: 3
  prometheus_servers: 2
  alertmanagers: 2
include:
  - { file: zookeeper-exporter.yaml, bind: { host: host } }
  - consul.yaml
  - { file: nomad.yaml, bind: { host: host, discovery: consul-servers } }
  - { file: nomad-jobs.yaml, bind: { nomad: nomad } }
  - { file: cert-manager.yaml, bind: { kubernetes: kubernetes } }
  - { file: cilium.yaml, bind: { host: host, kubernetes: kubernetes } }
  - { file: kube-proxy.yaml, bind: { host: host, kubernetes: kubernetes } }
  - { file: cloudnative-pg.yaml, bind: { kubernetes: kubernetes } }
  - { file: mongodb-oplog.yaml, bind: { mongodb: mongodb } }
  - { file: mongodb-dcu.yaml, bind: { host: host } }
  - { file: redis-sentinel.yaml, bind: { host: host } }
  - { file: redis-cluster.yaml, bind: { host: host } }
  - { file: cassandra-criteo.yaml, bind: { host: host } }
  - { file: kafka-kraft.yaml, bind: { host: host } }
  - { file: kafka.yaml, bind: { coordinator: kafka-kraft } }
  - { file: kafka-connect.yaml, bind: { kafka: kafka } }
  - glusterfs.yaml
  - { file: glusterfs-space.yaml, bind: { glusterfs: glusterfs } }
  - file: jvm-service.yaml
    as: billing
    with: { service_job: billing, service_instances: 2 }
    bind: { host: windows-host, database: galera }
  - file: http-service.yaml
    as: search
    with: { http_job: search, http_instances: 2 }
    bind: { host: host, cache: memcached }
  - file: service.yaml
    as: mailer
    with: { service_job: mailer, service_requests: mails_total, service_failed: mails_failed_total }
    bind: { host: host }
  - { file: caddy.yaml, bind: { host: host, service: shop } }
  - { file: nginx-vts.yaml, bind: { host: host, service: shop } }
  - { file: access-log.yaml, with: { log_job: mtail }, bind: { host: host } }
  - { file: php-fpm.yaml, bind: { host: host } }
  - { file: apache.yaml, bind: { host: host, service: php-fpm } }
  - { file: gatus.yaml, bind: { service: apache } }
  - { file: blackbox.yaml, bind: { service: haproxy } }
components:
  host:                   # the name that consul.yaml and glusterfs.yaml expect
    extends: [linux-host.yaml, linux-host-trends.yaml, linux-host-pressure-trends.yaml]
    checks:
      units: { enabled: false }   # systemd-units rates this
  systemd-units:
    extends: [systemd-units.yaml, systemd-units-trends.yaml]
    bind: { host: host }
  consul-servers:
    extends: [consul-servers.yaml, consul-servers-trends.yaml]
    bind: { host: host }
  etcd:
    extends: [etcd.yaml, etcd-trends.yaml, etcd-requests-trends.yaml]
    bind: { host: host }
  zookeeper:
    extends: [zookeeper.yaml, zookeeper-trends.yaml]
    bind: { host: host }
  vault:
    extends: [vault.yaml, vault-trends.yaml]
    bind: { host: host }
  kubernetes:
    extends: [kubernetes.yaml, kubernetes-trends.yaml, kubernetes-api-trends.yaml, kubernetes-nodes-trends.yaml]
    bind: { etcd: etcd }
  kubernetes-workloads:
    extends: [kubernetes-workloads.yaml, kubernetes-workloads-trends.yaml]
    with: { kubernetes_rated_apart: [coredns] }
    bind: { kubernetes: kubernetes }
  argo-cd:
    extends: [argo-cd.yaml, argo-cd-trends.yaml]
    bind: { kubernetes: kubernetes }
  flux:
    extends: [flux.yaml, flux-trends.yaml]
    bind: { kubernetes: kubernetes }
  coredns:
    extends: [coredns.yaml, coredns-trends.yaml, coredns-forward-trends.yaml, kubernetes-pods.yaml]
    with: { deployment: coredns, deployment_job: kube-dns }
    bind: { host: host, kubernetes: kubernetes }
  bind:
    extends: [bind.yaml, bind-trends.yaml]
    bind: { host: host }
  unbound:
    extends: [unbound.yaml, unbound-trends.yaml]
    bind: { host: host }
  postfix:
    extends: [postfix.yaml, postfix-trends.yaml]
    bind: { host: host }
  swarm-mode:
    extends: [swarm-mode.yaml, swarm-mode-trends.yaml]
    bind: { host: host }
  patroni:
    extends: [patroni.yaml, patroni-trends.yaml]
    bind: { dcs: etcd }
  postgres-exporter:
    extends: [postgres-exporter.yaml, postgres-exporter-trends.yaml]
    bind: { host: host }
  pgbouncer:
    extends: [pgbouncer.yaml, pgbouncer-trends.yaml]
    bind: { database: patroni }
  mysql:
    extends: [mysql.yaml, mysql-trends.yaml]
    bind: { host: host }
  galera:
    extends: [galera.yaml, galera-trends.yaml]
    bind: { host: host }
  mongodb:
    extends: [mongodb.yaml, mongodb-trends.yaml]
    bind: { host: host }
  memcached:
    extends: [memcached.yaml, memcached-trends.yaml]
    bind: { host: host }
  redis:
    extends: [redis.yaml, redis-trends.yaml, kubernetes-ready-pods.yaml]
    with: { workloads: [redis], workload_namespace: shop }
    bind: { host: host, sentinel: redis-sentinel }
  clickhouse:
    extends: [clickhouse.yaml, clickhouse-trends.yaml]
    bind: { keeper: zookeeper }
  elasticsearch:
    extends: [elasticsearch.yaml, elasticsearch-trends.yaml]
    bind: { host: host }
  opensearch:
    extends: [opensearch.yaml, opensearch-trends.yaml]
    bind: { host: host }
  cassandra:
    extends: [cassandra.yaml, cassandra-trends.yaml]
    bind: { host: host }
  rabbitmq:
    extends: [rabbitmq.yaml, rabbitmq-trends.yaml]
    bind: { host: host }
  rabbitmq-exporter:
    extends: [rabbitmq-exporter.yaml, rabbitmq-exporter-trends.yaml]
    bind: { host: host }
  kafka-exporter:
    extends: [kafka-exporter.yaml, kafka-exporter-trends.yaml]
    bind: { coordinator: kafka-kraft }
  nats:
    extends: [nats.yaml, nats-trends.yaml]
    bind: { host: host }
  nats-jetstream:
    extends: [nats-jetstream.yaml, nats-jetstream-trends.yaml]
    bind: { nats: nats }
  loki:
    extends: [loki.yaml, loki-trends.yaml]
    bind: { storage: minio }
  tempo:
    extends: [tempo.yaml, tempo-trends.yaml]
    bind: { storage: minio, kafka: kafka }
  ceph:
    extends: [ceph.yaml, ceph-trends.yaml]
    bind: { host: host }
  minio:
    extends: [minio.yaml, minio-trends.yaml]
    bind: { host: host }
  alertmanager:
    extends: [alertmanager.yaml, alertmanager-trends.yaml]
    bind: { host: host }
  prometheus:
    extends: [prometheus.yaml, prometheus-trends.yaml, prometheus-flow-trends.yaml]
    bind: { host: host, alertmanager: alertmanager }
  shop:
    extends: [jvm-service.yaml, jvm-service-trends.yaml, jvm-service-gc-trends.yaml]
    with: { service_job: shop, service_instances: 3, service_needed: 2 }
    bind: { database: patroni, cache: redis }
  keycloak:
    extends: [keycloak.yaml, keycloak-trends.yaml]
    bind: { database: patroni }
  nginx:
    extends: [nginx.yaml, nginx-trends.yaml]
    bind: { host: host, service: shop }
  ingress-nginx:
    extends: [ingress-nginx.yaml, ingress-nginx-trends.yaml]
    bind: { kubernetes: kubernetes }
  haproxy:
    extends: [haproxy.yaml, haproxy-trends.yaml]
    bind: { host: host, service: shop }
  containers:
    extends: [containers.yaml, containers-trends.yaml]
    bind: { host: host }
  traefik:
    extends: [traefik.yaml, traefik-trends.yaml]
    bind: { host: host }
  envoy:
    extends: [envoy.yaml, envoy-trends.yaml]
    bind: { host: host }
  istio:
    extends: [istio.yaml, istio-trends.yaml]
    bind: { kubernetes: kubernetes }
  windows-host:
    extends: [windows-host.yaml, windows-host-trends.yaml]
  otel-collector:
    extends: [otel-collector.yaml, otel-collector-trends.yaml]
    bind: { host: host }
  thanos-store:
    extends: [thanos.yaml, thanos-trends.yaml]
    with: { thanos_job: thanos-store, thanos_instances: 3 }
    bind: { object-store: minio }
  mimir-ingester:
    extends: [mimir.yaml, mimir-trends.yaml]
    with: { mimir_job: mimir-ingester, mimir_instances: 3 }
    bind: { object-store: minio }
  directory:
    depends-on: { host: warn }
    extends: exporter-connection.yaml
    jobs: ldap
    with: { connection_job: ldap, connection_metric: ldap_up }
  importer:
    depends-on: { host: warn }
    extends: pushed-job.yaml
    with: { pushed_job: importer, pushed_metric: importer_uptime_seconds }
  backup:
    depends-on: { host: warn }
    extends: [pushgateway-job.yaml, batch-job.yaml]
    with: { push_job: backup, batch_job: backup, batch_metric: backup_last_success_seconds }
  gateway:
    depends-on: { host: warn }
    extends: [proxy-backends.yaml, second-protocol.yaml]
    with: { backends_job: gateway, backends_metric: gateway_backend_up, second_job: gateway, second_requests: gateway_calls_total }
  agents:
    depends-on: { host: warn }
    extends: kubernetes-daemon-set.yaml
    with: { daemon_sets: [agent], daemon_set_job: agent }
override:
  redis-sentinel: { at-most: warning }    # Redis works without them, and redis rates whether it does
