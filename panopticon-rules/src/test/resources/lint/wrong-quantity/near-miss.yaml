panopticon: 1
cluster: c
components:
  a:
    runbook: https://wiki.example.org/a
    voters: 3
    jobs: a
    checks:
      right-trend: { title: T, query: 'rate(m_total[5m]) / rate(m_total[1h])', healthy: value > 0.5 }
  b:
    runbook: https://wiki.example.org/b
    voters: 3
    jobs: b
    depends-on: a
    checks:
      right-proxy: { steady: 'proxy_total{job="proxy",backend="b"}' }
