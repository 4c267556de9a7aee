# The queries of the pack, on the series of Prometheus.
panopticon-tests: 1
rules: ../../prometheus-trends.yaml
interval: 30s
samples: |
  up{job="prometheus",instance="p1:9090"} 1
  prometheus_rule_evaluation_failures_total{job="prometheus",instance="p1:9090",rule_group="rules.yml;node"} 2
  prometheus_rule_group_iterations_missed_total{job="prometheus",instance="p1:9090",rule_group="rules.yml;node"} 2
  prometheus_notifications_errors_total{job="prometheus",instance="p1:9090",alertmanager="http://a1:9093/api/v2/alerts"} 0
  prometheus_notifications_errors_total{job="prometheus",instance="p1:9090",alertmanager="http://a2:9093/api/v2/alerts"} 0
  prometheus_notifications_dropped_total{job="prometheus",instance="p1:9090"} 0
series:
  'prometheus_tsdb_head_samples_appended_total{job="prometheus",instance="p1:9090",type="float"}': 0+30000x40
  'prometheus_notifications_sent_total{job="prometheus",instance="p1:9090",alertmanager="http://a1:9093/api/v2/alerts"}': 0+10x40
  'prometheus_notifications_sent_total{job="prometheus",instance="p1:9090",alertmanager="http://a2:9093/api/v2/alerts"}': 0+10x40
tests:
  all is well:
    expect:
      prometheus-trends/ingesting: healthy
      prometheus-trends/rules: healthy
      prometheus-trends/in-time: healthy
      prometheus-trends/sends: healthy
  no sample is stored:
    series: { prometheus_tsdb_head_samples_appended_total: 0+30000x20 600000x19 }
    expect: { prometheus-trends/ingesting: critical }
  a rule fails:
    series: { prometheus_rule_evaluation_failures_total: 0x20 1+1x19 }
    expect: { prometheus-trends/rules: critical }
    explains: '10 failures'
  a group takes too long:
    series: { prometheus_rule_group_iterations_missed_total: 0x20 1+1x19 }
    expect: { prometheus-trends/in-time: warning }
    explains: '10 evaluations'
  one Alertmanager is not reached:
    series: { 'prometheus_notifications_errors_total{alertmanager="http://a1:9093/api/v2/alerts"}': 0x20 10+10x19 }
    expect: { prometheus-trends/sends: warning }
  no Alertmanager is reached:
    series:
      prometheus_notifications_errors_total: 0x20 10+10x19
      prometheus_notifications_dropped_total: 0x20 10+10x19
    expect: { prometheus-trends/sends: critical }
  the queue of alerts is full:
    series:
      'prometheus_notifications_errors_total{alertmanager="http://a1:9093/api/v2/alerts"}': 0x20 10+10x19
      prometheus_notifications_dropped_total: 0x20 10+10x19
    expect: { prometheus-trends/sends: critical }
  a few alerts are not delivered:
    series: { prometheus_notifications_sent_total: 0+600x40, prometheus_notifications_errors_total: 0+1x40 }
    expect: { prometheus-trends/sends: healthy }
  half of the alerts are not delivered:
    series: { prometheus_notifications_errors_total: 0x20 5+5x19 }
    expect: { prometheus-trends/sends: critical }
  one Alertmanager fails a tenth of the alerts:
    series: { 'prometheus_notifications_errors_total{alertmanager="http://a1:9093/api/v2/alerts"}': 0+1x40 }
    expect: { prometheus-trends/sends: warning }
    explains: 'some = 0.1, every = 0,'
  there are no alerts to send:
    series: { prometheus_notifications_sent_total: 0x40 }
    expect: { prometheus-trends/sends: healthy }
  nothing is delivered, and Prometheus 3.10 counts nothing as sent:
    series: { prometheus_notifications_sent_total: 0x40, prometheus_notifications_errors_total: 0+30x40 }
    expect: { prometheus-trends/sends: critical }
    explains: 'some = 1, every = 1,'
