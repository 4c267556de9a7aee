# Slow clients of NATS, three servers.
panopticon-tests: 1
rules: ../nats-trends.yaml
interval: 30s
samples: |
  gnatsd_varz_slow_consumers{job="nats",instance="n1:7777",server_id="http://localhost:8222"} 40
tests:
  no client is slow:
    parameters: &usual { nats_servers: 3 }
    answer: &none
      'sum by (instance) (rate(gnatsd_varz_slow_consumers{job="nats"}[5m]) * 300 or rate(nats_varz_slow_consumers{job="nats"}[5m]) * 300)': |
        a{instance="n1:7777"} 0
        a{instance="n2:7777"} 0
        a{instance="n3:7777"} 0
    expect: { cluster: healthy, nats-trends/slow-consumers: healthy }
  outage, clients of one server are too slow:
    parameters: *usual
    answer: &slow
      'sum by (instance) (rate(gnatsd_varz_slow_consumers{job="nats"}[5m]) * 300 or rate(nats_varz_slow_consumers{job="nats"}[5m]) * 300)': |
        a{instance="n1:7777"} 0
        a{instance="n2:7777"} 1
        a{instance="n3:7777"} 0
    expect: { nats-trends/slow-consumers: warning, nats-trends/slow-consumers/n2: warning }
  outage, one server is left, whose clients are too slow:
    parameters: *usual
    answer:
      'sum by (instance) (rate(gnatsd_varz_slow_consumers{job="nats"}[5m]) * 300 or rate(nats_varz_slow_consumers{job="nats"}[5m]) * 300)': 'a{instance="n1:7777"} 7'
    expect: { nats-trends/slow-consumers: warning }
  nobody tells:
    parameters: *usual
    answer:
      'sum by (instance) (rate(gnatsd_varz_slow_consumers{job="nats"}[5m]) * 300 or rate(nats_varz_slow_consumers{job="nats"}[5m]) * 300)': '# no sample'
    expect: { nats-trends/slow-consumers: unknown }
  outage, a slow client reconnects and is dropped again and again:
    parameters: *usual
    answer: *none
    steps:
      - { at: 1m, answer: *slow, expect: { nats-trends: healthy } }
      - { at: 5m59s, expect: { nats-trends: healthy } }
      - { at: 6m, expect: { nats-trends/slow-consumers: warning } }
  everyday event, one client is slow once:
    parameters: *usual
    answer: *none
    steps:
      - { at: 1m, answer: *slow, expect: { cluster: healthy } }
      - { at: 5m45s, answer: *none, expect: { cluster: healthy } }
      - { at: 7m, expect: { cluster: healthy } }
  everyday event, a server was replaced, and the old one is still in the range:
    parameters: *usual
    series:
      'gnatsd_varz_slow_consumers{job="nats",instance="n1:7777",server_id="http://localhost:8222"}': 0x20
      'gnatsd_varz_slow_consumers{job="nats",instance="n2:7777",server_id="http://localhost:8222"}': 0x20
      'gnatsd_varz_slow_consumers{job="nats",instance="n3:7777",server_id="http://localhost:8222"}': 0x20
      'gnatsd_varz_slow_consumers{job="nats",instance="n4:7777",server_id="http://localhost:8222"}': 0x20
    expect: { cluster: healthy }
  everyday event, a machine is away for longer than the range:
    parameters: *usual
    answer: *none
    steps:
      - at: 5m
        answer:
          'sum by (instance) (rate(gnatsd_varz_slow_consumers{job="nats"}[5m]) * 300 or rate(nats_varz_slow_consumers{job="nats"}[5m]) * 300)': |
            a{instance="n1:7777"} 0
            a{instance="n2:7777"} 0
        expect: { cluster: healthy }
      - { at: 8m, answer: *none, expect: { cluster: healthy } }
      - { at: 11m, expect: { cluster: healthy } }
