panopticon: 1
cluster: c
components:
  a:
    runbook: https://wiki.example.org/a
    voters: 3
    jobs: a
    checks:
      pattern: { title: T, query: 'rate(m_total{code="5.."}[5m])', healthy: value < 1 }
      lifetime: { title: T, query: m_seconds_sum / m_seconds_count, healthy: value < 1 }
      inverted: { title: T, query: 'rate(m_seconds_count[5m]) / rate(m_seconds_sum[5m])', healthy: value < 1 }
      no-rate: { title: T, query: 'rate(m_total{code="500"}[5m]) / m_total', healthy: value < 0.1 }
      itself: { title: T, query: 'rate(m_total{code="200"}[5m]) / rate(m_total[5m])', healthy: value > 0.9 }
      probes: { steady: 'm_total{job="a",path="/health"}' }
      all-jobs: { durations: m_seconds, healthy: 1s }
  b:
    runbook: https://wiki.example.org/b
    voters: 3
    jobs: b
    depends-on: a
    checks:
      copied: { steady: 'm_total{job="a"}' }
