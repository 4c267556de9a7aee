# Ten common packs, as a Kubernetes site might use them.
panopticon: 1
cluster: site
suppress: { PAN-049: dependencies hardly change the cost }
parameters:
  hosts: 50
  kubernetes_nodes: 50
  etcd_members: 3
  kubernetes_servers: 3
  coredns_instances: 3
  ingress_controllers: 3
  cnpg_instances: 3
  redis_servers: 3
  kafka_brokers: 3
include:
  - classpath:linux-host.yaml
  - classpath:etcd.yaml
  - classpath:kubernetes.yaml
  - classpath:kubernetes-workloads.yaml
  - classpath:coredns.yaml
  - classpath:ingress-nginx.yaml
  - classpath:cloudnative-pg.yaml
  - classpath:redis.yaml
  - classpath:kafka.yaml
  - { file: 'classpath:jvm-service.yaml', with: { service_job: orders, service_instances: 3 } }
