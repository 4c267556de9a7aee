# Kafka Connect, distributed or standalone, through the JMX exporter with Strimzi's metric names (its example
# kafka-connect-metrics). Plain selectors only. A task that a worker cannot create has no metrics: see
# `unstarted-tasks`. Nor do the tasks of a lost worker until others take them over, by default after 5 minutes
# (scheduled.rebalance.max.delay.ms): see `tasks`. Workers do not report a backlog: kafka-exporter.yaml and its trends
# rate that of each sink connector, as the consumer group connect-NAME.
panopticon: 1
component: kafka-connect
adaptable: true
title: Kafka Connect
description: Copies data between Kafka and other systems. Each connector splits its work into tasks.
runbook: >-
  First: `curl -s 'http://localhost:8083/connectors?expand=status'` on a worker shows which connectors and tasks
  failed, and why. Fix the cause before you restart them.
parameters:
  kafka_connect_workers: { type: number, min: 1, description: number of workers }
  kafka_connect_tasks:
    type: number
    min: 0
    description: tasks of all connectors together that should exist
    found-by: sum(kafka_connect_worker_task_count{job="${kafka_connect_job}"})
  kafka_connect_job:
    type: text
    default: kafka-connect
    description: the job label of the workers
    found-by: kafka_connect_worker_task_count
roles:
  host: { description: the machines of the workers, optional: true, played-by: linux-host }
  kafka:
    description: Kafka, which also keeps the state of the workers
    optional: true
    played-by: [kafka, kafka-exporter]
depends-on:
  host: warn
  kafka: hard
init: { kind: platform }
needs:
  exporter: jmx_exporter with Strimzi's rules
  versions: Kafka 2.5 to 4.3
  metrics: [kafka_connect_coordinator_last_heartbeat_seconds_ago]
  transient: [kafka_connect_worker_connector_failed_task_count, kafka_connect_worker_connector_total_task_count, kafka_connect_connector_status]
jobs: ${kafka_connect_job}
voters: kafka_connect_workers
for: 2m                   # ours: longer than a restart of a worker takes
checks:
  up:
    fault: does not answer scrapes
    combine: { healthy: all, warning: any }   # one worker can run all tasks
  group:
    title: Heartbeats to Kafka
    fault: has lost Kafka
    unit: seconds
    runbook: >-
      First: `nc -vz BROKER 9092` from the worker to each broker, then read the log of the worker. Without Kafka it
      copies nothing.
    queries:
      itself: kafka_connect_worker_task_count{job="${kafka_connect_job}"}   # a standalone worker sends none
      age: kafka_connect_coordinator_last_heartbeat_seconds_ago{job="${kafka_connect_job}"}
    join-on: [instance]
    absent: 0
    value: age
    healthy: age >= 0 && age <= 10             # session.timeout.ms; -1 before the first heartbeat
    combine: { healthy: all, warning: any }
  tasks:
    title: Tasks
    fault: lacks tasks
    unit: tasks
    query: kafka_connect_worker_task_count{job="${kafka_connect_job}"}
    by: whole-cluster
    fold: sum             # each worker counts its own
    healthy: value >= kafka_connect_tasks
    warning: value > 0
    for: 10m              # ours: longer than the tasks of a lost worker wait
  unstarted-tasks:
    title: Assigned tasks that have not started
    fault: has tasks that do not start
    unit: tasks
    queries:
      created: kafka_connect_worker_task_count{job="${kafka_connect_job}"}
      assigned: kafka_connect_coordinator_assigned_tasks{job="${kafka_connect_job}"}   # not on a standalone worker
    join-on: [instance]
    absent: 0
    value: assigned - created
    healthy: assigned <= created
    else: warning         # no metric tells whether their connector has other tasks
    combine: { healthy: all, warning: any }
  failed-tasks:
    title: Failed tasks
    fault: has failed tasks
    unit: tasks
    runbook: >-
      First: `curl -s http://localhost:8083/connectors/NAME/status` shows the error. Once it is fixed,
      `curl -X POST 'http://localhost:8083/connectors/NAME/restart?includeTasks=true&onlyFailed=true'`.
    queries:
      failed: kafka_connect_worker_connector_failed_task_count{job="${kafka_connect_job}"}
      all: kafka_connect_worker_connector_total_task_count{job="${kafka_connect_job}"}
    by: connector
    voters: 0             # a cluster may have no connector
    fold: sum             # the tasks of a connector are spread over the workers
    value: failed
    healthy: failed == 0
    warning: failed < all # the connector still copies a part
    combine: worst
  failed-connectors:
    title: Failed connectors
    fault: has failed connectors
    runbook: >-
      First: `curl -s http://localhost:8083/connectors/NAME/status` shows the error. Tasks that run go on, but follow
      no change.
    queries:
      itself: kafka_connect_connector_status{job="${kafka_connect_job}"}   # on one worker, with the status as label
      failed: kafka_connect_connector_status{job="${kafka_connect_job}",status="failed"}
      running: kafka_connect_worker_connector_running_task_count{job="${kafka_connect_job}"}
    by: connector
    voters: 0
    fold: sum
    absent: 0
    value: running
    healthy: failed == 0
    warning: running > 0
    combine: worst
