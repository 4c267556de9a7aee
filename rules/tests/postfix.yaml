# Two servers.
panopticon-tests: 1
rules: ../postfix.yaml
samples: |
  up{job="postfix",instance="mx1:9154"} 1
  up{job="postfix",instance="mx2:9154"} 1
  postfix_up{job="postfix",instance="mx1:9154",path="/var/spool/postfix/public/showq"} 1
  postfix_up{job="postfix",instance="mx2:9154",path="/var/spool/postfix/public/showq"} 1
  postfix_showq_message_age_seconds_count{job="postfix",instance="mx1:9154",queue="active"} 1
  postfix_showq_message_age_seconds_count{job="postfix",instance="mx1:9154",queue="deferred"} 4
  postfix_showq_message_age_seconds_count{job="postfix",instance="mx2:9154",queue="active"} 0
tests:
  both servers work:
    parameters: &p { postfix_servers: 2 }
    expect: { cluster: healthy }
    root-causes: []
  outage, one of two is stopped:
    parameters: *p
    set: { 'postfix_up{instance="mx1:9154"}': 0 }
    remove: 'postfix_showq_message_age_seconds_count{instance="mx1:9154"}'
    expect: { postfix: warning, postfix/server: warning }
  outage, both are stopped:
    parameters: *p
    steps:
      - { at: 1m, set: { postfix_up: 0 }, remove: postfix_showq_message_age_seconds_count, expect: { cluster: healthy } }
      - { at: 1m59s, expect: { cluster: healthy } }
      - { at: 2m, expect: { postfix/server: critical } }
  one exporter does not answer:
    parameters: *p
    set: { 'up{instance="mx1:9154"}': 0 }
    expect: { postfix/up: warning }
  outage, both machines are gone:
    parameters: *p
    without: [mx1, mx2]
    expect: { postfix: critical, postfix/up: critical, postfix/queue: unknown }
  everyday event, 100 mails wait:
    parameters: *p
    set: { 'postfix_showq_message_age_seconds_count{queue="deferred"}': 99 }
    expect: { cluster: healthy }
  everyday event, a filter holds many mails, and the log cannot be read:
    parameters: { postfix_servers: 1 }
    samples: |
      up{job="postfix",instance="mx1:9154"} 1
      postfix_up{job="postfix",instance="mx1:9154",path="unix:///var/spool/postfix/public/showq"} 1
      postfix_up{job="postfix",instance="mx1:9154",path="/var/log/mail.log"} 0
      postfix_showq_message_age_seconds_count{job="postfix",instance="mx1:9154",queue="active"} 0
      postfix_showq_message_age_seconds_count{job="postfix",instance="mx1:9154",queue="hold"} 5000
    expect: { cluster: healthy }
  more mails wait for a quarter of an hour:
    parameters: *p
    steps:
      - { at: 1m, set: { 'postfix_showq_message_age_seconds_count{queue="deferred"}': 100 } }
      - { at: 15m59s, expect: { cluster: healthy } }
      - { at: 16m, expect: { postfix/queue: warning } }
  many mails wait on both servers:
    parameters: *p
    set: { 'postfix_showq_message_age_seconds_count{queue="active"}': 500 }
    expect: { postfix/queue: warning }
  everyday event, both restart:
    parameters: *p
    steps:
      - { at: 15s, set: { postfix_up: 0 }, expect: { cluster: healthy } }
      - { at: 30s, set: { postfix_up: 1 }, expect: { cluster: healthy } }
