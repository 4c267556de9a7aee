# The queries of the pack, on the series of the Docker daemon.
panopticon-tests: 1
rules: ../../swarm-mode-trends.yaml
interval: 30s
samples: |
  up{job="docker",instance="s1:9323"} 1
  swarm_manager_leader{job="docker",instance="s1:9323"} 1
  swarm_manager_tasks_total{job="docker",instance="s1:9323",state="running"} 12
  swarm_manager_tasks_total{job="docker",instance="s1:9323",state="failed"} 3
  swarm_manager_tasks_total{job="docker",instance="s1:9323",state="rejected"} 0
  swarm_manager_tasks_total{job="docker",instance="s1:9323",state="starting"} 0
series:
  'swarm_raft_transaction_latency_seconds_count{job="docker",instance="s1:9323"}': 0+10x40
  'swarm_raft_transaction_latency_seconds_bucket{job="docker",instance="s1:9323",le="0.5"}': 0+10x40
  'swarm_raft_transaction_latency_seconds_bucket{job="docker",instance="s1:9323",le="2.5"}': 0+10x40
tests:
  all is well:
    parameters: &usual { swarm_nodes: 1 }
    expect:
      swarm-mode-trends/raft: healthy
      swarm-mode-trends/failing: healthy
      swarm-mode-trends/restarting: healthy
  changes take a second:
    parameters: *usual
    series: { 'swarm_raft_transaction_latency_seconds_bucket{le="0.5"}': 0+10x20 205+5x19 }
    expect: { swarm-mode-trends/raft: warning }
  changes take many seconds:
    parameters: *usual
    series: { swarm_raft_transaction_latency_seconds_bucket: 0+10x20 205+5x19 }
    expect: { swarm-mode-trends/raft: critical }
  a task fails:
    parameters: *usual
    series: { 'swarm_manager_tasks_total{state="failed"}': 3x34 4x5 }
    expect: { swarm-mode-trends/failing: warning }
  a task fails soon after the manager has started:
    parameters: *usual
    series: { 'swarm_manager_tasks_total{state="failed"}': _x35 3 3 3 4x2 }
    expect: { swarm-mode-trends/failing: warning }
  a task starts again and again:
    parameters: *usual
    series: { 'swarm_manager_tasks_total{state="starting"}': 0x20 1x19 }
    expect: { swarm-mode-trends/restarting: warning }
  a task failed twelve minutes ago:
    parameters: *usual
    series: { 'swarm_manager_tasks_total{state="failed"}': 3x16 4x23 }
    expect: { swarm-mode-trends/failing: healthy }
  a task fails after older ones were cleaned up:
    parameters: *usual
    series: { 'swarm_manager_tasks_total{state="failed"}': 5x22 3x10 6x6 }
    expect: { swarm-mode-trends/failing: warning }
  tasks start, and none has failed:
    parameters: *usual
    series: { 'swarm_manager_tasks_total{state="starting"}': 0x20 1x19 }
    set: { 'swarm_manager_tasks_total{state="failed"}': 0 }
    expect: { swarm-mode-trends/restarting: healthy }
  fewer tasks have failed than ten minutes ago:
    parameters: *usual
    series: { 'swarm_manager_tasks_total{state="failed"}': 5x22 3x10 4x6 }
    expect: { swarm-mode-trends/failing: healthy }
  two tasks fail each minute, and older ones were rejected:
    parameters: *usual
    series: { 'swarm_manager_tasks_total{state="failed"}': 3+1x40, 'swarm_manager_tasks_total{state="rejected"}': 3x40 }
    expect: { swarm-mode-trends/failing: warning }
    explains: 's1: 20 tasks'
