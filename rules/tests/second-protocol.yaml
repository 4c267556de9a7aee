panopticon-tests: 1
rules: ../second-protocol.yaml
samples: |
  up{job="shop",instance="a:80"} 1
traffic: { second-protocol: 60 a second }
tests:
  outage, all calls fail:
    parameters: &own { second_job: shop, second_requests: shop_calls_total }
    traffic: { second-protocol: 100 % fail }
    expect: { cluster: critical }
  outage, many calls fail:
    parameters: *own
    traffic: { second-protocol: 6 % fail }
    expect: { cluster: critical }
  outage, some calls fail:
    parameters: *own
    traffic: { second-protocol: 4.5 % fail }
    expect: { cluster: warning }
  slightly too many calls fail:
    parameters: *own
    traffic: { second-protocol: 1.5 % fail }
    expect: { cluster: warning }
  everyday event, a busy day:
    parameters: *own
    expect: { cluster: healthy }
  everyday event, a few calls fail:
    parameters: *own
    traffic: { second-protocol: 0.8 % fail }
    expect: { cluster: healthy }
  everyday event, a night without calls:
    parameters: *own
    traffic: { second-protocol: none }
    expect: { cluster: healthy, second-protocol/second-requests/cluster: idle }
  it is down:
    parameters: *own
    set: { up: 0 }
    expect: { second-protocol/up: critical }
  it is gone:
    parameters: *own
    remove: up
    expect: { second-protocol/second-requests: unknown }
