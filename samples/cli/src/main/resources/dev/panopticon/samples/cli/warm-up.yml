# The rules of the class WarmUp: as small as possible, with the keys that most rule files have.
panopticon: 1
cluster: warm-up
parameters: { nodes: 1 }
components:
  store:
    voters: nodes
    jobs: [store]
    checks:
      space:
        unit: ratio
        queries: { used: used_bytes, total: size_bytes }
        value: used / total
        valid: value >= 0 && value <= 1
        healthy: value < 0.8
        warning: value < 0.9
        for: 1m
  service:
    voters: nodes
    jobs: [service]
    depends-on: { store: hard }
