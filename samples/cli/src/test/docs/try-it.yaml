panopticon-tests: 1
rules: my-shop.yaml
given: samples/lab/healthy
tests:
  all is well:
    expect: { cluster: healthy }
  a bad release:
    set: { 'consul_catalog_service_node_healthy{service_name="web"}': 0 }
    expect: { catalogue: critical, checkout: critical, docker-swarm: healthy }
    root-causes: [web]
  the shop sells without a leader of Consul:
    given: samples/lab/leader-lost
    expect: { cluster: critical, checkout: warning }
    root-causes: [consul]
  the shop does not sell without its network:
    given: samples/lab/weave-failing
    expect: { catalogue: critical, checkout: critical }
    root-causes: [weave-net]
