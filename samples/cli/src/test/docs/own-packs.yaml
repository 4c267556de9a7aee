panopticon-tests: 1
rules: prod.yaml
samples: |
  up{job="payment",instance="payment1"} 1
  up{job="payment",instance="payment2"} 1
  up{job="payment",instance="payment3"} 1
tests:
  all is well:
    expect: { cluster: healthy }
  production expects three replicas:
    remove: 'up{instance="payment3"}'
    expect: { payment: warning }
