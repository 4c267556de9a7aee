panopticon: 1
cluster: shop
parameters: { nodes: 3 }
components:
  web:
    runbook: https://wiki.example.org/web
    jobs: web
    voters: nodes
    checks:
      errors:
        requests: http_requests_total{job="web"}
        failed: { code: 5xx }
        by: whole-cluster
        healthy: 1%
        warning: 5%
