# Two exporters. StalledWorkIT runs the query on a real Prometheus.
panopticon-tests: 1
rules: ../nats-jetstream-trends.yaml
samples: |
  up{job="something-else",instance="o1:80"} 1
  up{job="nats",instance="e1:9000"} 1
  up{job="nats",instance="e2:9000"} 1
answer: &moving { nats-jetstream-trends/stalled: '# no sample' }
tests:
  everyday event, all consumers make progress or have nothing to do:
    expect: { cluster: healthy }
  everyday event, one exporter restarts:
    set: { 'up{instance="e1:9000"}': 0 }
    expect: { cluster: healthy }
  everyday event, one message takes a little too long:
    steps:
      - { at: 0m, expect: { cluster: healthy } }
      - { at: 1m, answer: &stalled { nats-jetstream-trends/stalled: 'a{account="$G",stream_name="orders",consumer_name="billing"} 1' } }
      - { at: 1m59s, answer: *moving, expect: { cluster: healthy } }
      - { at: 3m, expect: { cluster: healthy } }
  outage, a consumer hangs:
    steps:
      - { at: 0m, expect: { cluster: healthy } }
      - { at: 1m, answer: *stalled }
      - { at: 1m59s, expect: { cluster: healthy } }
      - { at: 2m, expect: { nats-jetstream-trends/stalled: warning } }
  outage, one consumer hangs while another has just caught up:
    answer:
      nats-jetstream-trends/stalled: |
        a{account="$G",stream_name="orders",consumer_name="billing"} 9000
        a{account="$G",stream_name="orders",consumer_name="search"} 0
    expect: { cluster: warning }
  outage, no exporter answers:
    steps:
      - { at: 0m, expect: { cluster: healthy } }
      - { at: 1m, set: { 'up{job="nats"}': 0 } }
      - { at: 2m59s, expect: { cluster: healthy } }
      - { at: 3m, expect: { nats-jetstream-trends/up: critical } }
  a backlog that has just gone:
    answer: { nats-jetstream-trends/stalled: 'a{account="$G",stream_name="orders",consumer_name="billing"} 0' }
    expect: { cluster: healthy }
  the backlog is no number:
    answer: { nats-jetstream-trends/stalled: 'a{account="$G",stream_name="orders",consumer_name="billing"} NaN' }
    expect: { nats-jetstream-trends/stalled: unknown }
