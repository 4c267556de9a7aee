# The samples and series of all tests stand in the file.
panopticon-tests: 1
rules: cluster.yaml
samples: 'm{instance="one:1"} 1'
recorded: 2026-11-24T07:00:00Z
interval: 30s
series: { 'm{instance="two:1"}': 1x4 }
tests:
  one voter votes:
    interval: 1m
    series: { 'm{instance="two:1"}': 1 1 0 }
    expect: { a/x/one: healthy }
