# Nomad jobs, three servers; the leader n1 tells of them.
panopticon-tests: 1
rules: ../nomad-jobs.yaml
samples: |
  nomad_nomad_blocked_evals_total_blocked{job="nomad-server",instance="n1:4646"} 0
  up{job="nomad-server",instance="n1:4646"} 1
  up{job="nomad-server",instance="n2:4646"} 1
  up{job="nomad-server",instance="n3:4646"} 1
  nomad_nomad_autopilot_healthy{job="nomad-server",instance="n1:4646"} 1
  nomad_nomad_job_summary_failed{job="nomad-server",instance="n1:4646",exported_job="web",task_group="a",namespace="default"} 1
  nomad_nomad_job_summary_queued{job="nomad-server",instance="n1:4646",exported_job="web",task_group="a",namespace="default"} 0
  nomad_nomad_job_summary_starting{job="nomad-server",instance="n1:4646",exported_job="web",task_group="a",namespace="default"} 0
  nomad_nomad_job_summary_running{job="nomad-server",instance="n1:4646",exported_job="web",task_group="a",namespace="default"} 3
  nomad_nomad_job_summary_unknown{job="nomad-server",instance="n1:4646",exported_job="web",task_group="a",namespace="default"} 0
  nomad_nomad_job_summary_failed{job="nomad-server",instance="n1:4646",exported_job="db",task_group="a",namespace="default"} 1
  nomad_nomad_job_summary_queued{job="nomad-server",instance="n1:4646",exported_job="db",task_group="a",namespace="default"} 0
  nomad_nomad_job_summary_starting{job="nomad-server",instance="n1:4646",exported_job="db",task_group="a",namespace="default"} 0
  nomad_nomad_job_summary_running{job="nomad-server",instance="n1:4646",exported_job="db",task_group="a",namespace="default"} 1
  nomad_nomad_job_summary_unknown{job="nomad-server",instance="n1:4646",exported_job="db",task_group="a",namespace="default"} 0
  nomad_nomad_job_summary_failed{job="nomad-server",instance="n1:4646",exported_job="report/periodic-1797828000",parent_id="report",periodic_id="1797828000",task_group="a",namespace="default"} 2
  nomad_nomad_job_summary_queued{job="nomad-server",instance="n1:4646",exported_job="report/periodic-1797828000",parent_id="report",periodic_id="1797828000",task_group="a",namespace="default"} 0
  nomad_nomad_job_summary_starting{job="nomad-server",instance="n1:4646",exported_job="report/periodic-1797828000",parent_id="report",periodic_id="1797828000",task_group="a",namespace="default"} 0
  nomad_nomad_job_summary_running{job="nomad-server",instance="n1:4646",exported_job="report/periodic-1797828000",parent_id="report",periodic_id="1797828000",task_group="a",namespace="default"} 0
  nomad_nomad_job_summary_unknown{job="nomad-server",instance="n1:4646",exported_job="report/periodic-1797828000",parent_id="report",periodic_id="1797828000",task_group="a",namespace="default"} 0
tests:
  all jobs run, and an old failure was replaced:
    parameters: &usual { nomad_servers: 3 }
    expect: { cluster: healthy, nomad-jobs/lost: healthy, nomad-jobs/queued: healthy, nomad-jobs/running: healthy }
    root-causes: []
  there is no job:
    parameters: *usual
    remove: ['{__name__=~"nomad_nomad_job_summary_.*"}']
    expect: { cluster: healthy }
  outage, nothing of a job runs, and each new try fails:
    parameters: *usual
    set: { 'nomad_nomad_job_summary_running{exported_job="db"}': 0 }
    expect: { nomad-jobs/running: warning }
  a job is scaled to 0 after a failure, and named as idle:
    parameters: { nomad_servers: 1, nomad_idle_jobs: [db, nightly] }
    samples: |
      up{job="nomad-server",instance="n1:4646"} 1
      nomad_nomad_autopilot_healthy{job="nomad-server",instance="n1:4646"} 1
      nomad_nomad_job_summary_failed{job="nomad-server",instance="n1:4646",exported_job="db",task_group="a",namespace="default"} 1
      nomad_nomad_job_summary_running{job="nomad-server",instance="n1:4646",exported_job="db",task_group="a",namespace="default"} 0
    expect: { cluster: healthy }
  everyday event, a job is scaled to 0, and never failed:
    parameters: *usual
    set: { 'nomad_nomad_job_summary_running{exported_job="db"}': 0, 'nomad_nomad_job_summary_failed{exported_job="db"}': 0 }
    expect: { cluster: healthy }
  everyday event, the only allocation is replaced:
    parameters: *usual
    steps:
      - at: 1m
        set: &starts { 'nomad_nomad_job_summary_running{exported_job="db"}': 0, 'nomad_nomad_job_summary_starting{exported_job="db"}': 1 }
        expect: { cluster: healthy }
      - { at: 5m, expect: { cluster: healthy } }
      - { at: 6m, set: { nomad_nomad_job_summary_running: 1, nomad_nomad_job_summary_starting: 0 }, expect: { cluster: healthy } }
  outage, the only allocation never finishes starting:
    parameters: *usual
    steps:
      - { at: 1m, set: *starts, expect: { cluster: healthy } }
      - { at: 10m59s, expect: { cluster: healthy } }
      - { at: 11m, expect: { nomad-jobs/starting: warning } }
  allocations start beside running ones, and for a periodic job:
    parameters: *usual
    set: { nomad_nomad_job_summary_starting: 1 }
    expect: { cluster: healthy }
  an idle job starts one allocation, and another waits:
    parameters: { nomad_servers: 1, nomad_idle_jobs: [db] }
    samples: |
      up{job="nomad-server",instance="n1:4646"} 1
      nomad_nomad_job_summary_starting{job="nomad-server",instance="n1:4646",exported_job="db",task_group="a",namespace="default"} 1
      nomad_nomad_job_summary_queued{job="nomad-server",instance="n1:4646",exported_job="db",task_group="a",namespace="default"} 1
    expect: { nomad-jobs/starting: healthy, nomad-jobs/running: healthy }
  outage, a machine is cut off, with an allocation on it:
    parameters: *usual
    set: { 'nomad_nomad_job_summary_unknown{exported_job="web"}': 1 }
    expect: { nomad-jobs/lost: warning }
  everyday event, a change of the leader, whose numbers stay for a minute:
    parameters: *usual
    steps:
      - at: 10s
        add:
          'nomad_nomad_autopilot_healthy{job="nomad-server",instance="n2:4646"}': 1
          'nomad_nomad_job_summary_running{job="nomad-server",instance="n2:4646",exported_job="db",task_group="a",namespace="default"}': 1
        expect: { cluster: healthy }
      - { at: 1m, remove: ['{__name__!="up",instance="n1:4646"}'], expect: { cluster: healthy } }
      - { at: 4m, expect: { cluster: healthy } }
  an allocation waits for two minutes:
    parameters: *usual
    steps:
      - { at: 1m, set: { 'nomad_nomad_job_summary_queued{exported_job="web"}': 1 }, expect: { nomad-jobs/queued: healthy } }
      - { at: 2m59s, expect: { nomad-jobs/queued: healthy } }
      - { at: 3m, expect: { nomad-jobs/queued: warning } }
  autopilot is not content:
    parameters: *usual
    set: { nomad_nomad_autopilot_healthy: 0 }
    expect: { nomad-jobs/lost: healthy, nomad-jobs/queued: healthy }
  the leader is not scraped, and an old one told of jobs:
    parameters: *usual
    remove: nomad_nomad_autopilot_healthy
    expect: { nomad-jobs: unknown, nomad-jobs/lost: unknown, nomad-jobs/queued: unknown }
  the leader is gone:
    parameters: *usual
    without: n1
    expect: { nomad-jobs: unknown, nomad-jobs/up: healthy, nomad-jobs/lost: unknown, nomad-jobs/queued: unknown }
  outage, all servers are gone:
    parameters: *usual
    without: [n1, n2, n3]
    expect: { nomad-jobs: critical, nomad-jobs/up: critical }
  no server answers:
    parameters: *usual
    set: { up: 0 }
    expect: { nomad-jobs/up: critical }
  outage, a job is dead while one of the same name runs in another namespace:
    parameters: *usual
    set: { 'nomad_nomad_job_summary_running{exported_job="db",namespace="default"}': 0 }
    add:
      'nomad_nomad_job_summary_failed{job="nomad-server",instance="n1:4646",exported_job="db",task_group="a",namespace="staging"}': 0
      'nomad_nomad_job_summary_running{job="nomad-server",instance="n1:4646",exported_job="db",task_group="a",namespace="staging"}': 1
    expect: { nomad-jobs/running: warning }
  outage, the machine of a job is lost, and no other can take over:
    parameters: *usual
    set:
      'nomad_nomad_job_summary_running{exported_job="db"}': 0
      'nomad_nomad_job_summary_failed{exported_job="db"}': 0
      'nomad_nomad_job_summary_queued{exported_job="db"}': 1
    add: &lost { 'nomad_nomad_job_summary_lost{job="nomad-server",instance="n1:4646",exported_job="db",task_group="a",namespace="default"}': 1 }
    expect: { nomad-jobs: critical, nomad-jobs/running: critical }
  a job that once lost a machine is scaled to 0:
    parameters: *usual
    set: { 'nomad_nomad_job_summary_running{exported_job="db"}': 0, 'nomad_nomad_job_summary_failed{exported_job="db"}': 0 }
    add: *lost
    expect: { cluster: healthy }
  a new job waits for room:
    parameters: *usual
    set:
      'nomad_nomad_job_summary_running{exported_job="db"}': 0
      'nomad_nomad_job_summary_failed{exported_job="db"}': 0
      'nomad_nomad_job_summary_queued{exported_job="db"}': 1
    expect: { nomad-jobs: warning, nomad-jobs/running: warning }
  a job that once lost a machine keeps failing:
    parameters: *usual
    set: { 'nomad_nomad_job_summary_running{exported_job="db"}': 0 }
    add: *lost
    expect: { nomad-jobs/running: warning }
  only the leader is scraped:
    parameters: *usual
    set: { 'up{instance!="n1:4646"}': 0 }
    expect: { nomad-jobs/up: healthy }
  allocations of two jobs wait or cannot be reached, and are added up:
    parameters: *usual
    set: { 'nomad_nomad_job_summary_queued{parent_id=""}': 2, 'nomad_nomad_job_summary_unknown{parent_id=""}': 3 }
    explains: [4 allocations, 6 allocations]
  a former leader still tells that nothing of a job runs:
    parameters: *usual
    add: { 'nomad_nomad_job_summary_running{job="nomad-server",instance="n2:4646",exported_job="db",task_group="a",namespace="default"}': 0 }
    expect: { nomad-jobs/running: healthy }
  one instance is no target any more:
    parameters: *usual
    remove: '{instance="n1:4646"}'
    expect: { nomad-jobs/lost: unknown, nomad-jobs/queued: unknown }
