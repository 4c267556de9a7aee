# Trends of the API of Kubernetes, three API servers.
panopticon-tests: 1
rules: ../kubernetes-api-trends.yaml
samples: |
  up{job="apiserver",instance="k1:6443"} 1
  up{job="apiserver",instance="k2:6443"} 1
  up{job="apiserver",instance="k3:6443"} 1
traffic: { kubernetes-api-trends: 300 a second }
answer:
  kubernetes-api-trends/certificates/shown: |
    shown{instance="k1:6443"} 100
    shown{instance="k2:6443"} 100
    shown{instance="k3:6443"} 100
  kubernetes-api-trends/certificates/within_week: |
    within_week{instance="k1:6443"} 0
    within_week{instance="k2:6443"} 0
    within_week{instance="k3:6443"} 0
  kubernetes-api-trends/certificates/within_day: |
    within_day{instance="k1:6443"} 0
    within_day{instance="k2:6443"} 0
    within_day{instance="k3:6443"} 0
  kubernetes-api-trends/aggregated: |
    unavailable{instance="k1:6443"} 0
    unavailable{instance="k2:6443"} 0
    unavailable{instance="k3:6443"} 0
tests:
  all is well:
    parameters: &usual { kubernetes_servers: 3 }
    expect: { cluster: healthy }
    root-causes: []
  everyday event, a night without requests:
    parameters: *usual
    traffic: { kubernetes-api-trends: none }
    set: { shown: 0 }
    expect: { cluster: healthy, kubernetes-api-trends/budget/cluster: idle }
  nobody tells:
    parameters: *usual
    remove: [up, shown, unavailable]
    answer: { kubernetes-api-trends/budget/requests_30m: '# no sample' }
    expect: { kubernetes-api-trends/certificates: unknown, kubernetes-api-trends/budget: unknown, kubernetes-api-trends/aggregated: unknown, kubernetes-api-trends/terminated: unknown }
  one server does not tell:
    parameters: *usual
    without: k3
    expect: { kubernetes-api-trends/certificates: warning, kubernetes-api-trends/budget: healthy, kubernetes-api-trends/aggregated: warning, kubernetes-api-trends/terminated: warning }
  everyday event, 1 % of the requests come with short-lived certificates:
    parameters: *usual
    set: { within_week: 1, within_day: 1 }
    expect: { cluster: healthy }
  1.05 % of the requests to one server by certificates that end within a week:
    parameters: *usual
    set: { 'within_week{instance="k2:6443"}': 1.05 }
    expect: { kubernetes-api-trends/certificates: warning, kubernetes-api-trends/certificates/k2: warning }
  1 % of the requests by certificates that end within a day:
    parameters: *usual
    set: { within_week: 5, within_day: 1 }
    expect: { kubernetes-api-trends/certificates: warning }
  outage, the certificates of kubeadm on one server expire tonight:
    parameters: *usual
    set: { within_week: 5, 'within_day{instance="k1:6443"}': 1.05 }
    expect: { kubernetes-api-trends/certificates: critical, kubernetes-api-trends/certificates/k1: critical }
  14.4 % fail:
    parameters: *usual
    traffic: { kubernetes-api-trends: 14.4 % fail }
    expect: { cluster: healthy }
  15.5 % fail:
    parameters: *usual
    traffic: { kubernetes-api-trends: 15.5 % fail }
    expect: { kubernetes-api-trends/budget: critical }
  50 % fail:
    parameters: *usual
    traffic: { kubernetes-api-trends: 50 % fail }
    expect: { kubernetes-api-trends/resources: healthy, kubernetes-api-trends/new-pods: healthy }
  55 % fail:
    parameters: *usual
    traffic: { kubernetes-api-trends: 55 % fail }
    expect: { kubernetes-api-trends/resources: warning, kubernetes-api-trends/new-pods: critical }
  a smaller budget:
    parameters: { kubernetes_servers: 3, kubernetes_budget: 0.001 }
    traffic: { kubernetes-api-trends/budget: 2 % fail }
    expect: { kubernetes-api-trends/budget: critical }
  a budget that is never used up:
    parameters: { kubernetes_servers: 3, kubernetes_budget: 0.5 }
    traffic: { kubernetes-api-trends/budget: all fail }
    expect: { kubernetes-api-trends/budget: healthy }
  outage, a dead admission webhook fails every new pod, beside many other requests:
    parameters: *usual
    steps:
      - { at: 1m, traffic: { kubernetes-api-trends/new-pods: all fail } }
      - { at: 2m, expect: { kubernetes-api-trends/new-pods: critical, kubernetes-api-trends/budget: healthy } }
  one verb and resource fails always, beside busy ones:
    parameters: *usual
    traffic: { 'kubernetes-api-trends/resources{verb="PATCH",resource="ingresses"}': '6 a minute, all fail' }
    expect: { cluster: warning, kubernetes-api-trends/resources: warning }
    explains: ingresses
  an aggregated API is away for 15 % of the time:
    parameters: *usual
    set: { unavailable: 0.15 }
    expect: { cluster: healthy }
  outage, metrics-server is down, as one server sees it:
    parameters: *usual
    set: { 'unavailable{instance="k3:6443"}': 0.16 }
    expect: { kubernetes-api-trends/aggregated: warning, kubernetes-api-trends/aggregated/k3: warning }
  one request is dropped for four that are answered:
    parameters: *usual
    traffic: { kubernetes-api-trends/terminated: 25 % fail }
    expect: { cluster: healthy }
  outage, a client floods one server, which drops requests:
    parameters: *usual
    traffic: { kubernetes-api-trends/terminated/k2: 30 % fail }
    expect: { kubernetes-api-trends/terminated: warning, kubernetes-api-trends/terminated/k2: warning }
    service: { kubernetes-api-trends: degraded }
  trouble that stays:
    parameters: *usual
    steps:
      - { at: 1m, traffic: { kubernetes-api-trends/budget: all fail, kubernetes-api-trends/terminated: all fail }, set: { within_week: 100, within_day: 100, unavailable: 1 } }
      - { at: 3m14s, expect: { kubernetes-api-trends/budget: healthy } }
      - { at: 3m15s, expect: { kubernetes-api-trends/budget: critical } }
      - { at: 5m59s, expect: { kubernetes-api-trends/certificates: healthy, kubernetes-api-trends/aggregated: healthy } }
      - { at: 6m, expect: { kubernetes-api-trends/certificates: critical, kubernetes-api-trends/aggregated: warning } }
      - { at: 6m29s, expect: { kubernetes-api-trends/terminated: healthy } }
      - { at: 6m30s, expect: { kubernetes-api-trends/terminated: warning } }
  everyday event, requests fail while etcd elects a leader:
    parameters: *usual
    steps:
      - { at: 1m, traffic: { kubernetes-api-trends: all fail } }
      - { at: 1m10s, traffic: { kubernetes-api-trends: none fail } }
      - { at: 2m, expect: { cluster: healthy } }
      - { at: 2m15s, expect: { cluster: healthy } }
      - { at: 3m15s, expect: { cluster: healthy } }
