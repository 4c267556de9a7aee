# The queries of the pack, on the series of prometheus-nats-exporter.
panopticon-tests: 1
rules: ../../nats-trends.yaml
interval: 30s
samples: |
  up{job="nats",instance="n2:7777"} 1
  up{job="nats",instance="n3:7777"} 1
  gnatsd_varz_slow_consumers{job="nats",instance="n1:7777",server_id="http://localhost:8222"} 3
  gnatsd_varz_slow_consumers{job="nats",instance="n2:7777",server_id="http://localhost:8222"} 3
  gnatsd_varz_slow_consumers{job="nats",instance="n3:7777",server_id="http://localhost:8222"} 3
series:
  'up{job="nats",instance="n1:7777"}': 1x40
tests:
  all is well:
    parameters: &usual { nats_servers: 3 }
    expect: { nats-trends/slow-consumers: healthy }
  slow consumers are dropped:
    parameters: *usual
    series: { gnatsd_varz_slow_consumers: 0x20 1+1x19 }
    expect: { nats-trends/slow-consumers: warning }
    explains: '10 clients, n2: 10 clients, n3: 10 clients'
  one instance is no target any more:
    parameters: *usual
    remove: '{instance="n1:7777"}'
    expect: { nats-trends/slow-consumers: warning }
