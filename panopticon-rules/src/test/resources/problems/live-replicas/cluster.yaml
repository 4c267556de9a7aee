panopticon: 1
cluster: c
voters: 1
components:
  web:
    jobs: web
    checks:
      workers: { query: 'workers{job="web"}', fold: sum, healthy: value >= 3 }
