panopticon-tests: 1
rules: ../batch-job.yaml
answer:
  batch-job/last-success: |
    age{job="backup",task="files"} 60
    age{job="backup",task="mail"} 60
tests:
  outage, it is overdue:
    parameters: &own { batch_job: backup, batch_metric: backup_last_success_seconds }
    set: { age: 93600 }
    expect: { cluster: critical }
  outage, one of its tasks is overdue:
    parameters: *own
    set: { 'age{task="mail"}': 200000 }
    expect: { cluster: critical }
  outage, the metric is gone:
    parameters: *own
    remove: age
    expect: { cluster: unknown }
  everyday event, it has just run:
    parameters: *own
    expect: { cluster: healthy }
  everyday event, a daily run is late:
    parameters: *own
    set: { age: 93599 }
    expect: { cluster: healthy }
  everyday event, a task is retired:
    parameters: *own
    remove: '{task="mail"}'
    expect: { cluster: healthy }
