# Series stand in the file, and a test changes them.
panopticon-tests: 1
rules: cluster.yaml
interval: 30s
series:
  'm{instance="one:1"}': 1x4
tests:
  one voter fails:
    interval: 1m
    series: { m: 1 1 0 }
    expect: { a/x/one: critical }
