# Trends of Postfix. Use it with postfix.yaml. The exporter counts mails in the log: if it cannot read that, only the
# length of the queue is rated.
panopticon: 1
component: postfix-trends
adaptable: true
title: Postfix (trends)
description: Mail that comes in, but does not leave the queue.
runbook: "First: `postqueue -p | head -n 40` on the server shows why each mail waits. After the repair, run `postqueue -f`."
parameters:
  postfix_job:
    type: text
    default: postfix
    description: the job label of the exporters
    found-by: postfix_up
  short_window:
    type: duration
    default: 1m
    description: "the recent time in which a fault must still show; at least three scrape intervals"
voters: any               # postfix.yaml rates servers that do not answer
roles:
  postfix: { description: the servers themselves, optional: true, played-by: postfix }
depends-on:
  postfix: none           # rated by its own pack
init:
  kind: service
  requests: postfix_cleanup_messages_processed_total
needs:
  exporter: postfix_exporter with access to the mail log, through Prometheus
  versions: 0.3 to 0.19
  transient: []
checks:
  deliveries:
    title: Deliveries
    fault: does not deliver its mail
    unit: mails
    symptom: true
    # The counter of deferrals would not do: it also counts each new attempt for an old mail.
    queries:              # mails a minute
      arrived: 60 * rate(postfix_cleanup_messages_processed_total{job="${postfix_job}"}[${short_window}])
      left: 60 * rate(postfix_qmgr_messages_removed_total{job="${postfix_job}"}[${short_window}])
      deferred: 60 * deriv(postfix_showq_message_age_seconds_count{job="${postfix_job}",queue="deferred"}[${short_window}])
      growth: 60 * sum by (instance) (deriv(postfix_showq_message_age_seconds_count{job="${postfix_job}",queue!="hold"}[${short_window}]))
      waiting: &waiting sum by (instance) (postfix_showq_message_age_seconds_count{job="${postfix_job}",queue!="hold"})
    join-on: [instance]
    absent: 0
    value: waiting
    idle: arrived <= 0 && left <= 0 && waiting <= 0
    # Ours: a warning if most new mails are deferred, and critical at nine of ten, or if none leaves.
    healthy: min(arrived, growth) < 3 || left > 0 && deferred <= left
    warning: left > 0 && deferred < 9 * left
    combine: worst
    silent: unknown
    for: 2m               # ours: a single batch that is greylisted leaves the window before it counts
    recover-for: 1m       # ours: mails come in bursts
  stalled:
    title: Deliveries in half an hour
    fault: has not delivered any mail for long
    unit: mails
    # For servers with too few mails for `deliveries`.
    queries:
      arrived: rate(postfix_cleanup_messages_processed_total{job="${postfix_job}"}[30m])
      left: rate(postfix_qmgr_messages_removed_total{job="${postfix_job}"}[30m])
      waiting: *waiting
    join-on: [instance]
    absent: 0
    value: waiting
    idle: arrived <= 0 && left <= 0 && waiting > 0    # a pause in the mails is no repair
    healthy: left > 0 || waiting < 3                  # ours: one or two may have wrong addresses
    else: warning
    combine: worst
    silent: unknown
    for: 15m              # as `queue` in postfix.yaml
# Blind spot: On a server with fewer than three mails a minute, deferred mail is only a warning, and that can take 45
#   minutes.
# Blind spot: Mail that bounces has left the queue, and is not rated.
