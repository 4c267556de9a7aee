# Hosts with the check `units`, which stack-cluster.yaml leaves to systemd-units.yaml.
panopticon: 1
cluster: hosts
parameters: { hosts: 1 }
components:
  host:
    extends: [classpath:linux-host.yaml, classpath:linux-host-pressure-trends.yaml]
