panopticon-tests: 1
rules: ../pushgateway-job.yaml
answer:
  pushgateway-job/last-push: |
    age{instance="a"} 60
    age{instance="b"} 60
    age{instance="c"} 60
tests:
  outage, no group pushes:
    parameters: &own { push_job: backup }
    set: { age: 93600 }
    expect: { cluster: critical }
  outage, one group has stopped:
    parameters: *own
    set: { 'age{instance="a"}': 200000 }
    expect: { cluster: warning }
  outage, the gateway has lost its groups:
    parameters: *own
    remove: age
    expect: { cluster: critical }
  everyday event, it has just pushed:
    parameters: *own
    expect: { cluster: healthy }
  everyday event, a daily run is late:
    parameters: *own
    set: { age: 93599 }
    expect: { cluster: healthy }
  everyday event, a group is deleted:
    parameters: *own
    remove: '{instance="a"}'
    expect: { cluster: healthy }
  only one of three is left:
    parameters: *own
    set: { 'age{instance=~"a|b"}': 200000 }
    expect: { cluster: warning }
