# Every key of a fleet.
panopticon: 1
cluster: everything
fleet: cluster
include: part.yaml
clusters:
  east:
    enabled: true
    pages: false
    title: East
    labels: { env: test }
    parameters: { p: 2 }
    components: { more: { checks: {} } }
    override: { part: { title: Part } }
    host-label: instance
    may-be-down: up == 0
    downgrade-unneeded: true
    ignored-jobs: [trial]
