# A component in a file of its own, with every kind of parameter.
panopticon: 1
component: part
adaptable: true
parameters:
  count: 3
  name: web
  names: [one, two]
  delay: 5m
  wait: { type: duration, default: 5m }
  share: { type: number, default: count / 6, min: 0, max: 1, description: share of the voters }
  title: { type: text, default: "1" }
  hosts: { type: list, default: [] }
  pause: { type: duration, default: 0 }
voters: count
jobs: part
stack: [shop, billing]
backends:
  checks: { named: {} }
  unless: part_refused > 0
  reasons: { refused: { query: part_refused > 0, fault: it refuses connections } }
  by: name
  found-by: part_up
reasons:
  full: { query: part_disk_full, where: { disk: data }, fault: "its disk {{ $labels.disk }} is full", runbook: Delete old files., checks: [up] }
changes: { version: part_build_info, rollout: part_generation, reload: part_reload_time, restart: part_start_time }
init:
  kind: store
  id: part
  adds-to: redis
  joins: redis
  scales: true
  used-by-pods: true
  requests: part_requests_total
  members: part_member
  replaces: [redis]
  clients: pool_size
  single: part_up
  left-out: up == 0
  may-be-down: up == 0
  clusters-by: [cluster]
  roles-by: role
  labels-of: part_info
  membership: part_members
  disable: [a]
  require-all: [b]
  when: count(up) > 1
  reason: they are independent
  lists: { names: group by (name) (part_up == 0) }
checks:
  named:
    query: part_up{name="${name}", host=~"${names}"}
    healthy: value == 1
    for: wait
    combine: { healthy: count - 1, warning: 1 }
  whole:
    query: part_share
    by: []
    healthy: value >= share
    warning: value >= share / 2
    enabled: false
