# Postfix through postfix_exporter, one next to each server. Plain selectors only: whether mail leaves the queue needs
# rates, see postfix-trends.yaml.
panopticon: 1
component: postfix
adaptable: true
title: Postfix
description: Accepts mail, and keeps it in a queue until it is delivered.
runbook: "First: `postfix status` on the machine that is named, then `journalctl -t postfix/master --since -10min`."
parameters:
  postfix_servers: { type: number, min: 1, description: number of servers }
  postfix_queue:
    type: number
    default: 100          # ours; raise it for a server that sends newsletters
    min: 0
    description: mails that may wait in the queue of a healthy server
  postfix_job:
    type: text
    default: postfix
    description: the job label of the exporters
    found-by: postfix_up
voters: postfix_servers
jobs: ${postfix_job}
roles:
  host: { description: the machines of the servers, optional: true, played-by: linux-host }
depends-on:
  host: warn
init: { kind: service }
needs:
  exporter: postfix_exporter, on each server
  versions: 0.3 to 0.19
  transient: []
for: 1m                   # ours: longer than a restart
checks:
  up:
    title: Scrapes
    fault: does not answer scrapes
    exporter: scrape
    combine: &one { healthy: all, warning: any }    # a sender tries the next server
  server:
    title: Queue service
    fault: is down
    exporter: connection
    query: postfix_up{job="${postfix_job}",path=~".*showq|tcp.*"}    # newer exporters have a second one, for the log
    healthy: value == 1
    combine: *one
  queue:
    title: Mails in the queue
    fault: has a long queue
    unit: mails
    runbook: "First: `postqueue -p | head -n 40` on the server shows why each mail waits. After the repair, run `postqueue -f`."
    query: postfix_showq_message_age_seconds_count{job="${postfix_job}",queue!="hold"}    # those are held on purpose
    fold: sum
    healthy: value <= postfix_queue
    else: warning
    combine: *one
    silent: unknown
    for: 15m              # ours: longer than greylisting delays a mail
