# The queries of the pack, on the series of kube-state-metrics.
panopticon-tests: 1
rules: ../../kubernetes-daemon-set.yaml
interval: 30s
samples: |
  up{job="agent",instance="n2:9100"} 1
  kube_daemonset_status_number_ready{job="kube-state-metrics",instance="state:8080",namespace="system",daemonset="agent"} 2
series:
  'up{job="agent",instance="n1:9100"}': 1x40
tests:
  all is well:
    parameters: &usual { daemon_sets: [agent], daemon_set_job: agent }
    expect: { kubernetes-daemon-set/scraped: healthy }
  a ready pod is not scraped:
    parameters: *usual
    series: { 'up{instance="n2:9100"}': 1x20 stale }
    expect: { kubernetes-daemon-set/scraped: warning }
  a pod has just become ready:
    parameters: *usual
    series: { kube_daemonset_status_number_ready: 2x38 3x1 }
    expect: { kubernetes-daemon-set/scraped: healthy }
  no series is left:
    parameters: *usual
    remove: '{__name__=~".+"}'
    expect: { kubernetes-daemon-set/up: critical }
