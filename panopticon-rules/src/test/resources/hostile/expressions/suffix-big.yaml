# cluster.yaml:11:20: error: invalid number '1H'; write a decimal number like 15, 0.15 or 1e6 [PAN-030]
panopticon: 1
cluster: attack
voters: 3
components:
  a:
    checks:
      c:
        query: x
        healthy: |-
          value == 1H
