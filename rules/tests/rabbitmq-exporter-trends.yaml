# Two exporters. StalledWorkIT runs the query on a real Prometheus.
panopticon-tests: 1
rules: ../rabbitmq-exporter-trends.yaml
samples: |
  up{job="something-else",instance="o1:80"} 1
  up{job="rabbitmq-exporter",instance="e1:9000"} 1
  up{job="rabbitmq-exporter",instance="e2:9000"} 1
answer: &moving { rabbitmq-exporter-trends/stalled: '# no sample' }
tests:
  everyday event, all consumers make progress or have nothing to do:
    expect: { cluster: healthy }
  everyday event, one exporter restarts:
    set: { 'up{instance="e1:9000"}': 0 }
    expect: { cluster: healthy }
  everyday event, one message takes a little too long:
    steps:
      - { at: 0m, expect: { cluster: healthy } }
      - { at: 1m, answer: &stalled { rabbitmq-exporter-trends/stalled: 'a{vhost="/",queue="mail"} 1' } }
      - { at: 1m59s, answer: *moving, expect: { cluster: healthy } }
      - { at: 3m, expect: { cluster: healthy } }
  outage, a consumer hangs:
    steps:
      - { at: 0m, expect: { cluster: healthy } }
      - { at: 1m, answer: *stalled }
      - { at: 1m59s, expect: { cluster: healthy } }
      - { at: 2m, expect: { rabbitmq-exporter-trends/stalled: warning } }
  outage, one consumer hangs while another has just caught up:
    answer:
      rabbitmq-exporter-trends/stalled: |
        a{vhost="/",queue="mail"} 9000
        a{vhost="/",queue="search"} 0
    expect: { cluster: warning }
  outage, no exporter answers:
    steps:
      - { at: 0m, expect: { cluster: healthy } }
      - { at: 1m, set: { 'up{job="rabbitmq-exporter"}': 0 } }
      - { at: 2m59s, expect: { cluster: healthy } }
      - { at: 3m, expect: { rabbitmq-exporter-trends/up: critical } }
  a backlog that has just gone:
    answer: { rabbitmq-exporter-trends/stalled: 'a{vhost="/",queue="mail"} 0' }
    expect: { cluster: healthy }
  the backlog is no number:
    answer: { rabbitmq-exporter-trends/stalled: 'a{vhost="/",queue="mail"} NaN' }
    expect: { rabbitmq-exporter-trends/stalled: unknown }
