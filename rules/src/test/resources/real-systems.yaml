# The packs that were run against the real system, for the catalogue. A drill runs in every full build. A recording is
# of a system that was broken once while Prometheus scraped it.
alertmanager.yaml: Alertmanager 0.25, in a drill
consul.yaml: Consul 1.7.3, in recordings with a stand-in for the exporter
coredns.yaml: &coredns CoreDNS 1.8.4, in recordings
coredns-forward-trends.yaml: *coredns
coredns-trends.yaml: *coredns
elasticsearch.yaml: &search OpenSearch 2.19.1 with elasticsearch_exporter 1.10.0, in a recording; never Elasticsearch itself
elasticsearch-trends.yaml: *search
etcd.yaml: &etcd etcd 3.4.23 in a drill, and 3.5.30 in recordings
etcd-requests-trends.yaml: etcd 3.5.30, in recordings
etcd-trends.yaml: *etcd
galera.yaml: &galera MariaDB 10.11.19 with Galera 26.4.23 and mysqld_exporter 0.19.0, in a recording
galera-trends.yaml: *galera
glusterfs.yaml: GlusterFS 10.3 with samples/gluster-exporter, in recordings
haproxy.yaml: &haproxy HAProxy 2.6, in recordings
haproxy-trends.yaml: *haproxy
kafka.yaml: &kafka Kafka 4.1.2 with jmx_exporter 1.0.1, in a recording
kafka-kraft.yaml: *kafka
kubernetes.yaml: &kubernetes the control plane of Kubernetes 1.34.3, in recordings without kubelets and kube-state-metrics
kubernetes-api-trends.yaml: *kubernetes
kubernetes-trends.yaml: *kubernetes
linux-host.yaml: node_exporter 1.5.0, in a drill that stops exporters but breaks no machine
mysql.yaml: MariaDB 10.11.19 with mysqld_exporter 0.19.0, in recordings; never MySQL itself
nginx.yaml: &nginx nginx 1.22.1 with nginx-prometheus-exporter 1.5.1, in recordings
nginx-trends.yaml: *nginx
nomad.yaml: Nomad 1.11.3, in recordings
patroni.yaml: &patroni Patroni 4.1.5 with PostgreSQL 15, in a recording
patroni-trends.yaml: *patroni
pgbouncer.yaml: &pgbouncer PgBouncer 1.18, in recordings
pgbouncer-trends.yaml: *pgbouncer
postgres-exporter.yaml: PostgreSQL 15 with postgres_exporter 0.19.1, in a recording
prometheus.yaml: Prometheus 2.42, in a drill
rabbitmq.yaml: RabbitMQ 3.10.8, in a drill
redis.yaml: &redis Redis 7.0.15 with redis_exporter 1.45.0, in a drill
redis-cluster.yaml: Redis 7.0.15 with redis_exporter 1.86.0, in recordings
redis-sentinel.yaml: *redis
redis-trends.yaml: Redis 7.0, in recordings
traefik.yaml: &traefik Traefik 3.7.1, in recordings
traefik-trends.yaml: *traefik
vault.yaml: &vault Vault 2.0.1, in recordings
vault-trends.yaml: *vault
zookeeper.yaml: ZooKeeper 3.8.0, in a drill
