# cluster.yaml:8:7: error: the parameter 'n' has no value: add `parameters: { n: ... }` to the cluster file or to the test, or add a default here [PAN-012]
panopticon: 1
cluster: attack
voters: 3
components:
  a:
    parameters:
      n: { type: number }
    checks:
      c:
        query: x
        healthy: value == n
