# Every key of tests, a test and a step.
panopticon-tests: 1
rules: cluster.yaml
given: samples.prom
answer: {}
traffic: {}
tests:
  a rating is assumed:
    rating: { a: warning }
    expect: { a: warning }
  one voter is gone:
    given: samples.prom
    parameters: { n: 2 }
    without: [one]
    expect: { a/x/one: silent, a/x: critical, a: critical, cluster: critical }
    root-causes: [a]
    recovering: []
    service: { cluster: not-measured }
    explains: [0 of 3]
  one voter votes:
    samples: 'm{instance="one:1"} 0'
    set: { 'm{instance="one:1"}': 1 }
    expect: { a/x/one: healthy }
    explains: 1 of 3
  nobody answers:
    only: a
    fail: { m: timeout }
    expect: { a: unknown }
  another one votes:
    add: { 'm{instance="four:1"}': 1 }
    answer: {}
    traffic: {}
    expect: { a/x/four: healthy }
  nothing there:
    remove: m
    expect: { a: critical }
  step by step:
    steps:
      - { at: 0s, expect: { a/x/one: healthy } }
      - { at: 5m, set: { m: NaN }, expect: { a: critical } }
      - { at: 6m, set: { m: 0 }, root-causes: [a], recovering: [], service: { cluster: not-measured }, explains: 0 of 3 }
      - { at: 7m, without: one, expect: { a: critical } }
      - { at: 8m, add: { 'm{instance="one:1"}': 1 }, answer: {}, traffic: {}, expect: { a/x/one: healthy } }
  gone in steps:
    steps:
      - { at: 1s, remove: [m], expect: { a: critical } }
      - { at: 1h, fail: { m: timeout }, expect: { a: unknown } }
