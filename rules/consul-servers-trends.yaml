# The commit time and certificates of Consul. Use it with consul-servers.yaml.
panopticon: 1
component: consul-servers-trends
adaptable: true
title: Consul servers (trends)
description: The time that the leader takes to commit a change, and the expiry of the servers' certificates.
runbook: >-
  First: `iostat -x 5` on the leader shows whether its disk is slow. If not, look for a client that writes or watches
  too much.
parameters:
  consul_commit_time:
    type: number
    default: 0.5          # ours
    min: 0
    description: seconds that the median commit may take
  consul_certificate_healthy:
    type: number
    default: 7            # ours; lower it for certificates that are renewed every few days
    min: 0
    description: days that the certificate of a server must remain valid to be healthy
  consul_job:
    type: text
    default: consul-server
    description: "the job label of the servers; clients have another"
    found-by: consul_autopilot_healthy    # clients do not have it
roles:
  consul: { description: the servers themselves, optional: true, played-by: consul-servers }
depends-on:
  consul: none            # rated by its own pack
init: { kind: platform }
needs:
  exporter: telemetry of the Consul agent, through Prometheus
  versions: 1.13 to 1.17
  transient: [consul_raft_commitTime]
checks:
  commits:
    title: Time to commit a change
    fault: are slow to commit changes
    unit: seconds
    # Only the leader measures it, in milliseconds. The comparison drops the NaN of a time without writes.
    query: max(consul_raft_commitTime{job="${consul_job}",quantile="0.5"} >= 0) / 1000 or 0 * max(up{job="${consul_job}"})
    by: whole-cluster
    silent: unknown
    healthy: value <= consul_commit_time
    else: warning
    for: 5m               # ours: a snapshot slows the disk for a while
  certificates:
    title: Remaining validity of certificates
    fault: have a certificate that expires soon or has expired
    unit: seconds
    runbook: >-
      First: `openssl x509 -noout -enddate -in CERT_FILE` on the server. Renew the certificate, then run `consul reload`.
      Consul updates this metric once an hour.
    # The comparisons drop 0 (not measured yet) and NaN (the server is stopping). Old versions, such as 1.7, lack the
    # metric, and look like servers without TLS.
    query: min by (instance) (consul_agent_tls_cert_expiry{job="${consul_job}"} > 0 or consul_agent_tls_cert_expiry{job="${consul_job}"} < 0)
    voters: 0             # TLS is optional
    healthy: value >= consul_certificate_healthy * 86400
    warning: value > 3600 # the value can be an hour old, so with less the certificate may have expired
    combine: worst
# Blind spot: Only the servers' own certificates are rated, and Consul 1.7 does not report them.
