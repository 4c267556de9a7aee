panopticon: 1
cluster: c
voters: 1
components:
  a:
    checks:
      old: { query: old, max-age: 1m, healthy: value == 1 }
