# Trends of Vault or OpenBao. Use it with vault.yaml. A node exposes no metrics for what it has not done for a while:
# this is then not rated. OpenBao and Vault before 1.20 do not count their answers by status, so their failed requests
# are not seen.
panopticon: 1
component: vault-trends
adaptable: true
title: Vault (trends)
description: "Audit logging, failed requests, and changes that wait to be applied."
runbook: "First: `journalctl -u vault -u openbao -n 50` on the affected node."
parameters:
  vault_nodes: { type: number, min: 1, description: number of nodes }
  vault_pending:
    type: number
    default: 100          # the catalogue of awesome-prometheus-alerts
    min: 0
    description: Raft log entries that may wait to be applied on a node
  vault_job:
    type: text
    default: vault
    description: the job label of the nodes
    found-by: vault_core_unsealed
  vault_latency:
    type: number
    default: 1            # ours
    min: 0
    description: seconds that a request may take on average
  short_window:
    type: duration
    default: 1m
    description: "the recent time in which a fault must still show; at least three scrape intervals"
voters: vault_nodes
roles:
  vault: { description: Vault itself, optional: true, played-by: vault }
depends-on:
  vault: none             # rated by its own pack
init: { kind: platform }
needs:
  exporter: Vault itself, through Prometheus
  versions: 1.13 to 2.0, and OpenBao 2; failed requests need Vault 1.20
  transient: []
# With vault_core_unsealed, a node that has logged nothing is healthy and not silent.
checks:
  audit:
    title: Audit log failures
    fault: cannot write to an audit log
    runbook: >-
      First: `journalctl -u vault -u openbao -n 50` on the active node names the device; then check the disk or server
      that it writes to. A request that no audit device can log is refused, even `vault audit list`.
    requests: vault_audit_log_request_count{job="${vault_job}"}
    failed: >-            # the greater of the two
      vault_audit_log_request_failure{job="${vault_job}"} > vault_audit_log_response_failure{job="${vault_job}"}
      or vault_audit_log_response_failure{job="${vault_job}"} or vault_audit_log_request_failure{job="${vault_job}"}
    targets: &nodes count by (instance) (vault_core_unsealed{job="${vault_job}"})
    window: short_window
    healthy: 0%           # the catalogue
    warning: 50%          # ours: each of these requests was refused
    else: critical
    combine: worst
  pending:
    title: Raft log entries waiting to be applied
    fault: has changes that wait
    unit: log entries
    runbook: "First: `iostat -x 5` on the affected node. Its disk is too slow, or it gets too many changes."
    queries:
      itself: vault_core_unsealed{job="${vault_job}"}
      waiting: vault_raft_storage_stats_fsm_pending{job="${vault_job}"}    # no series with another storage
    fold: max
    absent: 0
    value: waiting
    healthy: waiting <= vault_pending
    else: warning
    combine: worst
    for: 5m               # as in the catalogue
  answers:
    requests: vault_core_response_status_code{job="${vault_job}"}
    failed: { type: 5xx }
    targets: *nodes
    # Ours: when the active node fails, Vault does. A standby or a sealed node does not speak for the others.
    retried: >-
      count by (instance) (vault_core_unsealed{job="${vault_job}"})
      unless on (instance) (vault_core_active{job="${vault_job}"} == 1 and on (instance) vault_core_unsealed{job="${vault_job}"} == 1)
    window: short_window
    healthy: 5%           # the catalogue
    warning: 50%          # ours
    else: critical
    proves-health: false  # health checks and scrapes are counted, too
    combine: worst
    for: short_window     # a failover leaves the window before it counts
  latency:
    runbook: >-
      First: `iostat -x 5` on the active node shows whether its disk is slow. Then check the audit devices.
    requests: vault_core_handle_request_count{job="${vault_job}"}
    durations: vault_core_handle_request_sum{job="${vault_job}"} / 1000
    targets: *nodes
    window: short_window
    healthy: vault_latency
    else: warning
    combine: worst
    for: 2m
# Blind spot: An audit device that hangs blocks requests without counting a failure.
# Blind spot: Failed requests are not rated before Vault 1.20, or for OpenBao.
