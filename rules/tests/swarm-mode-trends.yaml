# Trends of Docker in swarm mode, three nodes; s1 leads, s2 follows, s3 is a worker. Samples answer who leads only.
panopticon-tests: 1
rules: ../swarm-mode-trends.yaml
samples: |
  swarm_node_info{job="docker",instance="s1:9323",swarm_id="w8x",node_id="n1"} 1
  swarm_manager_leader{job="docker",instance="s1:9323"} 1
  swarm_manager_leader{job="docker",instance="s2:9323"} 0
  swarm_manager_leader{job="docker",instance="s3:9323"} 0
tests:
  all is well:
    parameters: &usual { swarm_nodes: 3 }
    answer: &well
      'rate(swarm_raft_transaction_latency_seconds_count{job="docker"}[5m])': |
        changes{instance="s1:9323"} 10
        changes{instance="s2:9323"} 0
        changes{instance="s3:9323"} 0
      'rate(swarm_raft_transaction_latency_seconds_bucket{job="docker",le="0.5"}[5m])': |
        fast{instance="s1:9323"} 10
        fast{instance="s2:9323"} 0
        fast{instance="s3:9323"} 0
      'rate(swarm_raft_transaction_latency_seconds_bucket{job="docker",le="2.5"}[5m])': |
        slow{instance="s1:9323"} 10
        slow{instance="s2:9323"} 0
        slow{instance="s3:9323"} 0
      'sum by (instance) (swarm_manager_tasks_total{job="docker",state=~"failed|rejected|orphaned"} - (swarm_manager_tasks_total{job="docker",state=~"failed|rejected|orphaned"} offset 10m or min_over_time(swarm_manager_tasks_total{job="docker",state=~"failed|rejected|orphaned"}[10m])))': |
        grown{instance="s1:9323"} 0
        grown{instance="s2:9323"} 3
        grown{instance="s3:9323"} 0
      'sum by (instance) (avg_over_time(swarm_manager_tasks_total{job="docker",state=~"assigned|accepted|preparing|ready|starting"}[10m]))': |
        starting{instance="s1:9323"} 0
        starting{instance="s2:9323"} 0
        starting{instance="s3:9323"} 0
      'sum by (instance) (swarm_manager_tasks_total{job="docker",state=~"failed|rejected"})': |
        failed{instance="s1:9323"} 5
        failed{instance="s2:9323"} 5
        failed{instance="s3:9323"} 0
    expect: { cluster: healthy, swarm-mode-trends/raft: healthy, swarm-mode-trends/failing: healthy, swarm-mode-trends/restarting: healthy }
    root-causes: []
  nobody can compute anything:
    parameters: *usual
    expect: { cluster: unknown }
  nobody tells:
    parameters: *usual
    answer:
      'rate(swarm_raft_transaction_latency_seconds_count{job="docker"}[5m])': '# no sample'
      'rate(swarm_raft_transaction_latency_seconds_bucket{job="docker",le="0.5"}[5m])': '# no sample'
      'rate(swarm_raft_transaction_latency_seconds_bucket{job="docker",le="2.5"}[5m])': '# no sample'
      'sum by (instance) (swarm_manager_tasks_total{job="docker",state=~"failed|rejected|orphaned"} - (swarm_manager_tasks_total{job="docker",state=~"failed|rejected|orphaned"} offset 10m or min_over_time(swarm_manager_tasks_total{job="docker",state=~"failed|rejected|orphaned"}[10m])))': '# no sample'
      'sum by (instance) (avg_over_time(swarm_manager_tasks_total{job="docker",state=~"assigned|accepted|preparing|ready|starting"}[10m]))': '# no sample'
      'sum by (instance) (swarm_manager_tasks_total{job="docker",state=~"failed|rejected"})': '# no sample'
    expect: { swarm-mode-trends/raft: unknown, swarm-mode-trends/failing: unknown, swarm-mode-trends/restarting: unknown }
  one does not tell:
    parameters: *usual
    answer: *well
    without: s3
    expect: { swarm-mode-trends/raft: warning, swarm-mode-trends/failing: healthy }
  99 % in half a second:
    parameters: *usual
    answer: *well
    set: { 'fast{instance="s1:9323"}': 9.9 }
    expect: { swarm-mode-trends/raft: healthy }
  98 % in half a second:
    parameters: *usual
    answer: *well
    set: { 'fast{instance="s1:9323"}': 9.8 }
    expect: { swarm-mode-trends/raft: warning, swarm-mode-trends/raft/s1: warning }
  99 % in two seconds and a half:
    parameters: *usual
    answer: *well
    set: { fast: 0, 'slow{instance="s1:9323"}': 9.9 }
    expect: { swarm-mode-trends/raft: warning }
  outage, the disk of the leader is slow:
    parameters: *usual
    answer: *well
    set: { fast: 0, 'slow{instance="s1:9323"}': 9.8 }
    expect: { swarm-mode-trends/raft: critical }
  everyday event, a service is removed with its failed task:
    parameters: *usual
    answer: *well
    set: { 'grown{instance="s1:9323"}': -1 }
    expect: { cluster: healthy, swarm-mode-trends/failing: healthy }
  outage, a crash loop for an hour, of which five failed tasks are kept:
    parameters: *usual
    answer: *well
    set: { 'starting{instance="s1:9323"}': 0.6 }
    expect: { swarm-mode-trends/failing: healthy, swarm-mode-trends/restarting: warning }
  containers that run for minutes before they exit:
    parameters: *usual
    answer: *well
    set: { 'starting{instance="s1:9323"}': 0.05 }
    expect: { swarm-mode-trends/restarting: warning }
  a single restart in ten minutes:
    parameters: *usual
    answer: *well
    set: { 'starting{instance="s1:9323"}': 0.0475 }
    expect: { swarm-mode-trends/restarting: healthy }
  everyday event, a slow deployment in which nothing fails:
    parameters: *usual
    answer: *well
    set: { 'starting{instance="s1:9323"}': 2, failed: 0 }
    expect: { cluster: healthy, swarm-mode-trends/restarting: healthy }
  outage, no manager leads:
    parameters: *usual
    answer: *well
    set: { swarm_manager_leader: 0 }
    expect: { swarm-mode-trends/failing: warning, swarm-mode-trends/restarting: warning }
    explains: or no leader that counts them
  trouble that stays:
    parameters: *usual
    answer: *well
    steps:
      - { at: 1m, set: { fast: 0, slow: 0, grown: 5, starting: 1 }, expect: { swarm-mode-trends: healthy } }
      - { at: 5m59s, expect: { swarm-mode-trends/failing: healthy } }
      - { at: 6m, expect: { swarm-mode-trends/failing: warning, swarm-mode-trends/raft: healthy } }
      - { at: 10m59s, expect: { swarm-mode-trends/raft: healthy } }
      - { at: 11m, expect: { swarm-mode-trends/raft: critical } }
      - { at: 15m59s, expect: { swarm-mode-trends/restarting: healthy } }
      - { at: 16m, expect: { swarm-mode-trends/restarting: warning } }
  outage, an image cannot be pulled, and nodes reject its tasks:
    parameters: *usual
    answer: *well
    set: { 'grown{instance="s1:9323"}': 12, 'failed{instance="s1:9323"}': 17 }
    expect: { swarm-mode-trends/failing: warning }
  everyday event, an election:
    parameters: *usual
    answer: *well
    steps:
      - { at: 1m, set: { swarm_manager_leader: 0, grown: 0 }, expect: { cluster: healthy } }
      - { at: 1m15s, set: { 'swarm_manager_leader{instance="s2:9323"}': 1 }, expect: { cluster: healthy } }
      - { at: 20m, expect: { cluster: healthy } }
