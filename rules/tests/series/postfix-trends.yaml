# The queries of the pack, on the series of postfix_exporter.
panopticon-tests: 1
rules: ../../postfix-trends.yaml
interval: 30s
samples: |
  up{job="postfix",instance="mx1:9154"} 1
  postfix_showq_message_age_seconds_count{job="postfix",instance="mx1:9154",queue="active"} 0
  postfix_showq_message_age_seconds_count{job="postfix",instance="mx1:9154",queue="deferred"} 0
  postfix_showq_message_age_seconds_count{job="postfix",instance="mx1:9154",queue="hold"} 0
series:
  'postfix_cleanup_messages_processed_total{job="postfix",instance="mx1:9154"}': 0+15x120
  'postfix_qmgr_messages_removed_total{job="postfix",instance="mx1:9154"}': 0+15x120
tests:
  all is well:
    expect: { postfix-trends/deliveries: healthy, postfix-trends/stalled: healthy }
  some old mails stay deferred, while new ones leave:
    series:
      'postfix_showq_message_age_seconds_count{queue="deferred"}': 12x120
    expect: { postfix-trends/deliveries: healthy, postfix-trends/stalled: healthy }
  the next server defers all mail:
    series:
      postfix_qmgr_messages_removed_total: 0+15x20 300x99
      'postfix_showq_message_age_seconds_count{queue="deferred"}': 0x20 15+15x99
    expect: { postfix-trends/deliveries: critical, postfix-trends/stalled: warning }
  all mail is put on hold:
    series:
      postfix_qmgr_messages_removed_total: 0+15x20 300x99
      'postfix_showq_message_age_seconds_count{queue="hold"}': 0x20 15+15x99
    expect: { postfix-trends/deliveries: healthy, postfix-trends/stalled: healthy }
