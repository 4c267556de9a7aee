panopticon: 1
cluster: c
components:
  a:
    runbook: https://wiki.example.org/a
    voters: 3
    jobs: a
    checks:
      c:
        durations: request_duration_seconds{job="a"}
        healthy: 500ms
