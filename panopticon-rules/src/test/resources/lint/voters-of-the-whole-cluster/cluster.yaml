panopticon: 1
cluster: c
voters: 3
components:
  a:
    jobs: a
    runbook: r
    checks:
      c: { title: T, query: m, healthy: value == 1, by: whole-cluster, voters: 3 }
