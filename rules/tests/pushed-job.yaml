panopticon-tests: 1
rules: ../pushed-job.yaml
answer:
  pushed-job/up: |
    present{instance="a",queue="in"} 1
    present{instance="a",queue="out"} 1
    present{instance="b",queue="in"} 1
    present{instance="c",queue="in"} 1
    present{instance="d",queue="in"} 1
tests:
  outage, an instance too few:
    parameters: &own { pushed_job: mailer, pushed_metric: mailer_queue_length, pushed_instances: 3 }
    steps:
      - { at: 0s, expect: { cluster: healthy } }
      - { at: 1s, remove: '{instance=~"c|d"}', expect: { cluster: healthy } }
      - { at: 60s, expect: { cluster: healthy } }
      - { at: 61s, expect: { cluster: warning } }
  outage, one instance is left:
    parameters: *own
    remove: 'present{instance!="a"}'
    expect: { cluster: warning }
  outage, none pushes:
    parameters: *own
    remove: present
    expect: { cluster: critical }
  everyday event, an instance was added:
    parameters: *own
    expect: { cluster: healthy }
  everyday event, a spare instance is removed:
    parameters: *own
    remove: '{instance="d"}'
    expect: { cluster: healthy }
  everyday event, one series of an instance ends:
    parameters: *own
    remove: '{queue="out"}'
    expect: { cluster: healthy }
  no instance is counted:
    parameters: *own
    set: { present: 0 }
    expect: { cluster: critical }
