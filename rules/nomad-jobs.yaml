# Jobs of Nomad through the telemetry of its servers. Use it with nomad.yaml. Only the leader has these
# metrics. Plain selectors only. Nomad never takes back the numbers of failed and lost allocations, not even
# when all of them were replaced, so they tell nothing about now. Rated is what runs, waits or cannot be reached.
# A job that was stopped after an earlier failure looks like one that keeps failing: purge it, or name it as idle.
panopticon: 1
component: nomad-jobs
adaptable: true
title: Nomad jobs
description: "Allocations of the jobs that should run."
runbook: "First: `nomad job status`, then `nomad alloc status ALLOCATION` for the job that lacks allocations."
parameters:
  nomad_servers: { type: number, min: 1, description: number of servers }
  nomad_idle_jobs:
    type: list
    default: []
    description: "jobs of which nothing needs to run, such as batch jobs and those that are scaled to 0"
  nomad_job:
    type: text
    default: nomad-server
    description: the job label of the servers
    found-by: nomad_nomad_blocked_evals_total_blocked
voters: nomad_servers
jobs: ${nomad_job}
roles:
  nomad: { description: the servers themselves, optional: true, played-by: nomad }
depends-on:
  nomad: none             # rated by its own pack
init: { kind: platform }
needs:
  exporter: telemetry of the Nomad agent with prometheus_metrics and disable_hostname
  versions: 1.0 to 2.0
  transient: [nomad_nomad_job_summary_failed, nomad_nomad_job_summary_starting]
# With the autopilot metric, a leader without jobs is healthy, and servers without a leader are unknown.
for: 2m                   # as in the catalogue of awesome-prometheus-alerts; a replacement takes less
checks:
  up:
    title: Scrapes
    fault: cannot be seen
    combine: any          # nomad.yaml rates each server
  lost:
    title: Allocations on machines that cannot be reached
    fault: run on machines that cannot be reached
    unit: allocations
    runbook: "First: `nomad node status`, then look at the machines that are disconnected or down."
    queries:
      leader: nomad_nomad_autopilot_healthy{job="${nomad_job}"}    # only on the leader, 0 or 1
      unknown_state: nomad_nomad_job_summary_unknown{job="${nomad_job}"}    # 1.3; older versions replace at once
      failed: nomad_nomad_job_summary_failed{job="${nomad_job}"}
      lost: nomad_nomad_job_summary_lost{job="${nomad_job}"}
    suppress: { PAN-087: "failed and lost count all since the job began, also those replaced; an override may use them" }
    by: whole-cluster
    fold: sum
    absent: 0
    value: unknown_state
    silent: unknown       # one-leader in nomad.yaml reports that
    healthy: value == 0
    else: warning
  queued:
    title: Queued allocations
    fault: wait for a machine
    unit: allocations
    runbook: "First: `nomad job status JOB` for the job that waits. No machine has room for it, or meets its constraints."
    queries:
      leader: nomad_nomad_autopilot_healthy{job="${nomad_job}"}    # only on the leader, 0 or 1
      waiting: nomad_nomad_job_summary_queued{job="${nomad_job}"}
    by: whole-cluster
    fold: sum
    absent: 0
    value: waiting
    silent: unknown
    healthy: waiting == 0 # the catalogue
    else: warning
  running:
    title: Task groups with a running allocation
    fault: include one of which nothing runs
    unit: allocations
    runbook: >-
      First: `nomad job status JOB`, then `nomad alloc logs -stderr ALLOCATION TASK` for its last failed allocation.
      Nomad waits longer after each failure, up to an hour.
    # Without runs of periodic and parameterised jobs, which end.
    queries:
      failed: nomad_nomad_job_summary_failed{job="${nomad_job}",exported_job!~"${nomad_idle_jobs}",parent_id=""}
      starting: nomad_nomad_job_summary_starting{job="${nomad_job}",exported_job!~"${nomad_idle_jobs}",parent_id=""}
      running: nomad_nomad_job_summary_running{job="${nomad_job}",exported_job!~"${nomad_idle_jobs}",parent_id=""}
      waiting: nomad_nomad_job_summary_queued{job="${nomad_job}"}
      lost: nomad_nomad_job_summary_lost{job="${nomad_job}"}
    by: [namespace, exported_job, task_group]
    fold: max             # for a minute, a former leader has them, too
    voters: 0             # there may be no job
    absent: 0
    value: running
    healthy: running + starting > 0 || failed + waiting == 0    # nothing ever failed, and nothing waits: scaled to 0
    # A job with failures may just be stopped. One that lost a machine and waits is down.
    warning: lost == 0 || waiting == 0
    combine: worst
  starting:
    title: Task groups that are still starting
    fault: include one that does not finish starting
    unit: allocations
    runbook: "First: `nomad job status JOB`, then `nomad alloc status ALLOCATION`. Its events show what it waits for."
    queries:
      starting: nomad_nomad_job_summary_starting{job="${nomad_job}",exported_job!~"${nomad_idle_jobs}",parent_id=""}
      running: nomad_nomad_job_summary_running{job="${nomad_job}"}
    by: [namespace, exported_job, task_group]
    join-on: [instance, namespace, exported_job, task_group]
    voters: 0
    absent: 0
    value: starting
    healthy: starting == 0 || running > 0
    else: warning         # it may be a new job that nobody needs yet
    combine: worst
    for: 10m              # ours: a large image takes minutes to download
