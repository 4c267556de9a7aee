# Certificates and issuers of cert-manager, through the /metrics of its controller. Plain selectors only.
# A new installation is unknown until it has an issuer or a certificate: an idle leader looks like a standby replica.
# A certificate whose renewal policy is Disabled (1.21 or newer) is healthy until it expires.
panopticon: 1
component: cert-manager
adaptable: true
title: cert-manager
description: Issues the TLS certificates of a Kubernetes cluster, and renews them before they expire.
runbook: >-
  First: `kubectl get certificates,certificaterequests -A`, then `kubectl describe certificate -n NAMESPACE NAME` for
  one that is not ready: its events name the request, the order or the challenge that fails.
parameters:
  cert_manager_job:
    type: text
    default: cert-manager
    description: the job label of the controller
    found-by: certmanager_clock_time_seconds_gauge
voters: 1
roles:
  kubernetes: { description: the cluster that it runs in, optional: true }
depends-on:
  kubernetes: warn        # certificates stay valid without it
init: { kind: platform }
needs:
  exporter: the controller of cert-manager
  versions: 1.10 to 1.21; issuers from 1.20 on
  transient:
    - certmanager_certificate_ready_status
    - certmanager_certificate_expiration_timestamp_seconds
    - certmanager_certificate_renewal_timestamp_seconds
    - certmanager_issuer_ready_status
    - certmanager_clusterissuer_ready_status
jobs: ${cert_manager_job}
# A cluster may have no certificate yet, so none is expected. Unless Prometheus honours its labels, the
# namespace of a certificate is called exported_namespace.
checks:
  up:
    title: Scrapes
    fault: does not answer scrapes
    runbook: "First: `kubectl get pods -A -l app.kubernetes.io/name=cert-manager`. Without it, no certificate is renewed."
    by: whole-cluster
    fold: max             # one replica leads, and the others wait
    silent: unknown
    else: unknown         # certificates last for weeks, but nobody tells which of them expire
    for: 5m               # ours: its pod moves when a node is drained
  leader:
    title: Leading controller
    fault: reports no leader that has begun to work
    runbook: >-
      First: `kubectl -n cert-manager logs deployment/cert-manager`, and look for errors about its lease. Without a
      leader, no certificate is reported or renewed.
    # Only the leader runs controllers. Each has a series once it has processed an object.
    query: certmanager_controller_sync_call_count{job="${cert_manager_job}"}
    by: whole-cluster
    fold: max
    silent: unknown
    healthy: value > 0
    else: unknown
    for: 5m               # as `up`
  certificates:
    title: Valid certificates
    fault: has certificates that are not ready or have expired
    queries:
      ready: certmanager_certificate_ready_status{job="${cert_manager_job}",condition="True"}
      end: certmanager_certificate_expiration_timestamp_seconds{job="${cert_manager_job}"}    # 0: never issued
    by: [namespace, exported_namespace, name]
    join-on: [instance, namespace, exported_namespace, name, issuer_kind, issuer_name]
    voters: 0
    value: end
    healthy: ready == 1 && end > now
    warning: end > now    # it does not fit its specification, but clients accept it
    combine: worst
    for: 15m              # ours: a challenge by DNS takes minutes
  renewals:
    title: Renewal of certificates
    fault: does not renew certificates in time
    # By default, it renews when a third of the lifetime is left. Ours: a tenth of that third may pass, and when only a
    # tenth remains, it is critical. For 90 days these are 3 days each. It fits certificates of an hour as well.
    queries:
      end: certmanager_certificate_expiration_timestamp_seconds{job="${cert_manager_job}"}
      renewal: certmanager_certificate_renewal_timestamp_seconds{job="${cert_manager_job}"}   # 0: none is planned
    by: [namespace, exported_namespace, name]
    join-on: [instance, namespace, exported_namespace, name, issuer_kind, issuer_name]
    voters: 0
    value: end
    healthy: renewal == 0 || now - renewal < 0.1 * (end - renewal)
    warning: end - now > 0.1 * (end - renewal)
    combine: worst
  issuers:
    title: Ready issuers
    fault: has issuers that are not ready
    runbook: "First: `kubectl get issuers,clusterissuers -A -o wide` shows the reason, such as a wrong account or secret."
    query:
      - certmanager_issuer_ready_status{job="${cert_manager_job}",condition="True"}
      - certmanager_clusterissuer_ready_status{job="${cert_manager_job}",condition="True"}
    by: [namespace, exported_namespace, name]
    voters: 0
    healthy: value == 1
    else: warning         # it matters when the next certificate is due
    combine: worst
    for: 15m
