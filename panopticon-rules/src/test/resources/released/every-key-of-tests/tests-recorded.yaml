# Series were copied from a server, for one component.
panopticon-tests: 1
rules: cluster.yaml
recorded: 2026-11-24T07:00:00Z
series:
  'm{instance="one:1"}': 1 1 0
tests:
  one voter fails:
    only: a
    expect: { a/x/one: critical }
