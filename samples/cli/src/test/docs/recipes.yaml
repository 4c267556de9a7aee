panopticon-tests: 1
rules: edge.yaml
samples: |
  up{job="traefik",instance="traefik1"} 1
  up{job="traefik",instance="traefik2"} 1
  up{job="traefik",instance="traefik3"} 1
traffic: { proxy: 20 a second }
tests:
  all is well:
    service: { cluster: working }
  one service fails:
    traffic: { 'proxy{service="cart"}': "1 a second, all fail" }
    expect: { cluster: critical }
  responses are slow:
    traffic: { proxy: 3 s each }
    expect: { proxy/latency: warning }
  traffic stops:
    steps:
      - { at: 0m, expect: { cluster: healthy } }
      - { at: 1m, traffic: { proxy: none } }
      - { at: 15m, expect: { proxy/traffic: warning } }
