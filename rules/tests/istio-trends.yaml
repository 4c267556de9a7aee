# One istiod, and the services shop and docs.
panopticon-tests: 1
rules: ../istio-trends.yaml
samples: |
  pilot_info{job="istiod",instance="10.1.0.8:15014",version="1.30.0-0123abcd-Clean"} 1
  up{job="istiod",instance="10.1.0.8:15014"} 1
  up{job="other",instance="x:1"} 1
  istio_requests_total{destination_service="shop"} 9000
  istio_requests_total{destination_service="docs"} 9000
answer: { istio-trends/rejects/rejects: '# no sample' }
traffic: { 'istio-trends{destination_service="shop"}': 100 a second, 'istio-trends{destination_service="docs"}': 1000 a second }
tests:
  all requests are answered:
    expect: { cluster: healthy }
    root-causes: []
  no proxy is scraped:
    answer: { istio-trends/errors/requests_30m: &none '# no sample', istio-trends/latency/targets: *none }
    expect: { istio-trends/errors: unknown, istio-trends/abandoned: unknown, istio-trends/latency: unknown, istio-trends/traffic: unknown }
  the server does not answer:
    fail: { istio-trends/errors/requests_30m: timeout }
    expect: { istio-trends/errors: unknown }
  outage, a service answers every request with an error, and then gets none:
    steps:
      - { at: 0s, expect: { cluster: healthy } }
      - { at: 1m, traffic: { 'istio-trends{destination_service="shop"}': all fail } }
      - { at: 2m, expect: { cluster: healthy } }
      - { at: 3m, traffic: { 'istio-trends{destination_service="shop"}': none }, expect: { istio-trends/errors: critical } }
      - { at: 20m, traffic: { 'istio-trends{destination_service="shop"}': 100 a second }, expect: { istio-trends/errors: critical } }
      - { at: 22m, expect: { cluster: healthy } }
  outage, all of very few requests fail:
    traffic: { 'istio-trends{destination_service="shop"}': '2 a minute, all fail' }
    expect: { istio-trends/errors: critical }
  5 % fail:
    traffic: { 'istio-trends{destination_service="shop"}': 5 % fail }
    expect: { istio-trends/errors: healthy }
  6 % fail:
    traffic: { 'istio-trends{destination_service="shop"}': 6 % fail }
    expect: { istio-trends/errors: warning }
  50 % fail:
    traffic: { 'istio-trends{destination_service="shop"}': 50 % fail }
    expect: { istio-trends/errors: warning }
  55 % fail:
    traffic: { 'istio-trends{destination_service="shop"}': 55 % fail }
    expect: { istio-trends/errors: critical }
  everyday event, the only request of a quiet hour fails:
    traffic: { 'istio-trends{destination_service="shop"}': '1 an hour, all fail' }
    expect: { cluster: healthy }
  everyday event, a service restarts and fails all requests for 45 seconds:
    steps:
      - { at: 0s, expect: { cluster: healthy } }
      - { at: 1m, traffic: { 'istio-trends{destination_service="shop"}': all fail } }
      - { at: 1m45s, traffic: { 'istio-trends{destination_service="shop"}': none fail }, expect: { cluster: healthy } }
      - { at: 2m15s, expect: { cluster: healthy } }
      - { at: 3m, expect: { cluster: healthy } }
  everyday event, a night without requests:
    traffic: { istio-trends: 'none, none earlier' }
    expect: { cluster: healthy }
  outage, a service hangs, and its callers give up:
    steps:
      - { at: 0s, expect: { cluster: healthy } }
      - { at: 1m, traffic: { 'istio-trends/abandoned{destination_service="shop"}': all fail } }
      - { at: 2m44s, expect: { cluster: healthy } }
      - { at: 2m45s, expect: { istio-trends/abandoned: critical } }
  everyday event, callers cancel many calls, but not more than 67 %:
    traffic: { 'istio-trends/abandoned{destination_service="shop"}': 67 % fail }
    expect: { cluster: healthy }
  callers give up three of four calls:
    traffic: { 'istio-trends/abandoned{destination_service="shop"}': 75 % fail }
    expect: { cluster: critical }
  everyday event, the only visitor of a quiet service leaves while a page loads:
    traffic: { 'istio-trends/abandoned{destination_service="shop"}': '20 an hour, all fail' }
    expect: { istio-trends/abandoned: healthy }
  outage, the requests take more than a second:
    steps:
      - { at: 0s, traffic: { 'istio-trends{destination_service="shop"}': 1 s each }, expect: { cluster: healthy } }
      - { at: 1m, traffic: { 'istio-trends{destination_service="shop"}': 1.1 s each } }
      - { at: 3m14s, expect: { cluster: healthy } }
      - { at: 3m15s, traffic: { 'istio-trends{destination_service="shop"}': 10 ms each }, expect: { istio-trends/latency: warning } }
      - { at: 4m, expect: { cluster: healthy } }
  everyday event, a few slow requests at night:
    traffic: { 'istio-trends{destination_service="shop"}': '1 a minute, 3 s each' }
    expect: { istio-trends/latency: healthy }
  outage, steady requests to a service stop:
    traffic: { 'istio-trends{destination_service="shop"}': 'none, 100 a second earlier' }
    expect: { istio-trends/traffic: warning }
  everyday event, a service is scaled to zero:
    traffic: { 'istio-trends{destination_service="shop"}': 'none, 100 a second earlier' }
    answer: { istio-trends/traffic/unless: 'meant{destination_service="shop"} 1' }
    expect: { cluster: healthy }
  outage, a proxy rejects its configuration once, and keeps the old one:
    steps:
      - { at: 0m, answer: { istio-trends/rejects/rejects: 'rejects{instance="10.1.0.8:15014"} 0' }, expect: { cluster: healthy } }
      - { at: 1m, set: { rejects: 1 } }
      - { at: 5m59s, expect: { cluster: healthy } }
      - { at: 6m, expect: { istio-trends: warning, istio-trends/rejects: warning } }
  rejects that are no number:
    answer: { istio-trends/rejects/rejects: 'rejects{instance="10.1.0.8:15014"} NaN' }
    expect: { istio-trends/rejects: unknown }
  of two instances on one host, only one has seen a reject:
    add: { 'up{job="istiod",instance="10.1.0.8:15015"}': 1 }
    answer:
      istio-trends/rejects/rejects: |
        rejects{instance="10.1.0.8:15014"} 0
        rejects{instance="10.1.0.8:15015"} 2
    expect: { istio-trends/rejects: warning }
  outage, istiod is away:
    steps:
      - { at: 1m, set: { 'up{job="istiod"}': 0 }, expect: { cluster: healthy } }
      - { at: 2m59s, expect: { cluster: healthy } }
      - { at: 3m, expect: { istio-trends: warning } }
  everyday event, an upgrade starts a second istiod that does not answer yet:
    add: { 'up{job="istiod",instance="10.1.0.9:15014"}': 0 }
    expect: { cluster: healthy }
  no istiod is scraped, but another job is:
    remove: 'up{job="istiod"}'
    expect: { istio-trends/rejects: unknown }
