panopticon-tests: 1
rules: family.yaml
samples: |
  kube_deployment_spec_replicas{namespace="shop",deployment="payment"} 1
  kube_deployment_spec_replicas{namespace="shop",deployment="ledger"} 1
  up{job="payment",instance="a"} 1
  up{job="ledger",instance="b"} 1
tests:
  all is well:
    expect: { cluster: healthy }
  a member dies:
    remove: 'up{job="ledger"}'
    expect: { payment: critical }
    root-causes: ledger
