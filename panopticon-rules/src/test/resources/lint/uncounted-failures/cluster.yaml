panopticon: 1
cluster: c
components:
  a:
    runbook: https://wiki.example.org/a
    voters: 3
    jobs: a
    checks:
      c:
        requests: http_requests_total{job="a"}
        failed: code="5.."
        healthy: 1%
