# Prometheus trends, two servers.
panopticon-tests: 1
rules: ../prometheus-trends.yaml
interval: 30s
samples: |
  up{job="prometheus",instance="p1:9090"} 1
tests:
  all is well:
    parameters: &usual { prometheus_servers: 2 }
    answer:
      'max by (instance) (rate(prometheus_notifications_dropped_total{job="prometheus",alertmanager=""}[5m])) / (max by (instance) (rate(prometheus_notifications_sent_total{job="prometheus"}[5m])) > 0)': '# no sample'
      'rate(prometheus_tsdb_head_samples_appended_total{job="prometheus"}[5m])': |
        a{instance="p1:9090",type="float"} 1000
        a{instance="p2:9090",type="float"} 1000
      'rate(prometheus_rule_evaluation_failures_total{job="prometheus"}[5m]) * 300': |
        a{instance="p1:9090",rule_group="a"} 0
        a{instance="p2:9090",rule_group="a"} 0
      'rate(prometheus_rule_group_iterations_missed_total{job="prometheus"}[5m]) * 300': |
        a{instance="p1:9090",rule_group="a"} 0
        a{instance="p2:9090",rule_group="a"} 0
      'max by (instance) (clamp_max(rate(prometheus_notifications_errors_total{job="prometheus"}[5m]) / rate(prometheus_notifications_sent_total{job="prometheus"}[5m]) >= 0, 1))': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
      'min by (instance) (clamp_max(rate(prometheus_notifications_errors_total{job="prometheus"}[5m]) / rate(prometheus_notifications_sent_total{job="prometheus"}[5m]) >= 0, 1))': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
    expect: { cluster: healthy, prometheus-trends/ingesting: healthy, prometheus-trends/rules: healthy, prometheus-trends/sends: healthy }
    root-causes: []
  nobody can compute anything:
    parameters: *usual
    expect: { cluster: unknown, prometheus-trends/rules: unknown, prometheus-trends/in-time: unknown }
  everyday event, one server, as many have:
    parameters: { prometheus_servers: 1 }
    answer:
      'max by (instance) (rate(prometheus_notifications_dropped_total{job="prometheus",alertmanager=""}[5m])) / (max by (instance) (rate(prometheus_notifications_sent_total{job="prometheus"}[5m])) > 0)': '# no sample'
      'rate(prometheus_tsdb_head_samples_appended_total{job="prometheus"}[5m])': |
        a{instance="p1:9090"} 1000
      'rate(prometheus_rule_evaluation_failures_total{job="prometheus"}[5m]) * 300': |
        a{instance="p1:9090"} 0
      'rate(prometheus_rule_group_iterations_missed_total{job="prometheus"}[5m]) * 300': |
        a{instance="p1:9090"} 0
      'max by (instance) (clamp_max(rate(prometheus_notifications_errors_total{job="prometheus"}[5m]) / rate(prometheus_notifications_sent_total{job="prometheus"}[5m]) >= 0, 1))': '# no sample'
      'min by (instance) (clamp_max(rate(prometheus_notifications_errors_total{job="prometheus"}[5m]) / rate(prometheus_notifications_sent_total{job="prometheus"}[5m]) >= 0, 1))': '# no sample'
    expect: { cluster: healthy }
  one server by default:
    parameters: {}
    answer:
      'max by (instance) (rate(prometheus_notifications_dropped_total{job="prometheus",alertmanager=""}[5m])) / (max by (instance) (rate(prometheus_notifications_sent_total{job="prometheus"}[5m])) > 0)': '# no sample'
      'rate(prometheus_tsdb_head_samples_appended_total{job="prometheus"}[5m])': |
        a{instance="p1:9090"} 1000
      'rate(prometheus_rule_evaluation_failures_total{job="prometheus"}[5m]) * 300': |
        a{instance="p1:9090"} 0
      'rate(prometheus_rule_group_iterations_missed_total{job="prometheus"}[5m]) * 300': |
        a{instance="p1:9090"} 0
      'max by (instance) (clamp_max(rate(prometheus_notifications_errors_total{job="prometheus"}[5m]) / rate(prometheus_notifications_sent_total{job="prometheus"}[5m]) >= 0, 1))': '# no sample'
      'min by (instance) (clamp_max(rate(prometheus_notifications_errors_total{job="prometheus"}[5m]) / rate(prometheus_notifications_sent_total{job="prometheus"}[5m]) >= 0, 1))': '# no sample'
    expect: { cluster: healthy }
  one has no samples:
    parameters: *usual
    series:
      'prometheus_tsdb_head_samples_appended_total{job="prometheus",instance="p1:9090",type="float"}': 0x20
      'prometheus_tsdb_head_samples_appended_total{job="prometheus",instance="p2:9090",type="float"}': 0+30000x20
    expect: { prometheus-trends/ingesting: warning }
  outage, none has samples:
    parameters: *usual
    series:
      'prometheus_tsdb_head_samples_appended_total{job="prometheus",instance="p1:9090",type="float"}': 0x20
      'prometheus_tsdb_head_samples_appended_total{job="prometheus",instance="p2:9090",type="float"}': 0x20
    expect: { prometheus-trends/ingesting: critical }
  one sample in a long time:
    parameters: *usual
    answer:
      'rate(prometheus_tsdb_head_samples_appended_total{job="prometheus"}[5m])': |
        a{instance="p1:9090"} 0.01
        a{instance="p2:9090"} 0.01
    expect: { prometheus-trends/ingesting: healthy }
  rules fail on one:
    parameters: *usual
    answer:
      'rate(prometheus_tsdb_head_samples_appended_total{job="prometheus"}[5m])': |
        a{instance="p1:9090",type="float"} 1000
        a{instance="p2:9090",type="float"} 1000
      'rate(prometheus_rule_evaluation_failures_total{job="prometheus"}[5m]) * 300': |
        a{instance="p1:9090",rule_group="a"} 1
        a{instance="p2:9090",rule_group="a"} 0
      'rate(prometheus_rule_group_iterations_missed_total{job="prometheus"}[5m]) * 300': |
        a{instance="p1:9090",rule_group="a"} 0
        a{instance="p2:9090",rule_group="a"} 0
    expect: { prometheus-trends/rules: warning }
  outage, rules fail on both:
    parameters: *usual
    answer:
      'rate(prometheus_tsdb_head_samples_appended_total{job="prometheus"}[5m])': |
        a{instance="p1:9090",type="float"} 1000
        a{instance="p2:9090",type="float"} 1000
      'rate(prometheus_rule_evaluation_failures_total{job="prometheus"}[5m]) * 300': |
        a{instance="p1:9090",rule_group="a"} 1
        a{instance="p2:9090",rule_group="a"} 1
      'rate(prometheus_rule_group_iterations_missed_total{job="prometheus"}[5m]) * 300': |
        a{instance="p1:9090",rule_group="a"} 0
        a{instance="p2:9090",rule_group="a"} 0
    expect: { prometheus-trends/rules: critical }
  rules are late now and then:
    parameters: *usual
    answer:
      'rate(prometheus_tsdb_head_samples_appended_total{job="prometheus"}[5m])': |
        a{instance="p1:9090",type="float"} 1000
        a{instance="p2:9090",type="float"} 1000
      'rate(prometheus_rule_evaluation_failures_total{job="prometheus"}[5m]) * 300': |
        a{instance="p1:9090",rule_group="a"} 0
        a{instance="p2:9090",rule_group="a"} 0
      'rate(prometheus_rule_group_iterations_missed_total{job="prometheus"}[5m]) * 300': |
        a{instance="p1:9090",rule_group="a"} 0.5
        a{instance="p2:9090",rule_group="a"} 0.5
    expect: { prometheus-trends/in-time: warning }
  1 % of what is sent to an Alertmanager fails:
    parameters: *usual
    answer:
      'max by (instance) (rate(prometheus_notifications_dropped_total{job="prometheus",alertmanager=""}[5m])) / (max by (instance) (rate(prometheus_notifications_sent_total{job="prometheus"}[5m])) > 0)': '# no sample'
      'rate(prometheus_tsdb_head_samples_appended_total{job="prometheus"}[5m])': |
        a{instance="p1:9090"} 1000
        a{instance="p2:9090"} 1000
      'max by (instance) (clamp_max(rate(prometheus_notifications_errors_total{job="prometheus"}[5m]) / rate(prometheus_notifications_sent_total{job="prometheus"}[5m]) >= 0, 1))': |
        a{instance="p1:9090"} 0.01
        a{instance="p2:9090"} 0.01
      'min by (instance) (clamp_max(rate(prometheus_notifications_errors_total{job="prometheus"}[5m]) / rate(prometheus_notifications_sent_total{job="prometheus"}[5m]) >= 0, 1))': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
    expect: { prometheus-trends/sends: healthy }
  1.05 % of what is sent to an Alertmanager fails, nothing to another:
    parameters: *usual
    answer:
      'max by (instance) (rate(prometheus_notifications_dropped_total{job="prometheus",alertmanager=""}[5m])) / (max by (instance) (rate(prometheus_notifications_sent_total{job="prometheus"}[5m])) > 0)': '# no sample'
      'rate(prometheus_tsdb_head_samples_appended_total{job="prometheus"}[5m])': |
        a{instance="p1:9090"} 1000
        a{instance="p2:9090"} 1000
      'max by (instance) (clamp_max(rate(prometheus_notifications_errors_total{job="prometheus"}[5m]) / rate(prometheus_notifications_sent_total{job="prometheus"}[5m]) >= 0, 1))': |
        a{instance="p1:9090"} 0.0105
        a{instance="p2:9090"} 0
      'min by (instance) (clamp_max(rate(prometheus_notifications_errors_total{job="prometheus"}[5m]) / rate(prometheus_notifications_sent_total{job="prometheus"}[5m]) >= 0, 1))': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
    expect: { prometheus-trends/sends: warning, prometheus-trends/sends/p1: warning }
  3 % of what is sent to every Alertmanager fails:
    parameters: *usual
    answer:
      'max by (instance) (rate(prometheus_notifications_dropped_total{job="prometheus",alertmanager=""}[5m])) / (max by (instance) (rate(prometheus_notifications_sent_total{job="prometheus"}[5m])) > 0)': '# no sample'
      'rate(prometheus_tsdb_head_samples_appended_total{job="prometheus"}[5m])': |
        a{instance="p1:9090"} 1000
        a{instance="p2:9090"} 1000
      'max by (instance) (clamp_max(rate(prometheus_notifications_errors_total{job="prometheus"}[5m]) / rate(prometheus_notifications_sent_total{job="prometheus"}[5m]) >= 0, 1))': |
        a{instance="p1:9090"} 1
        a{instance="p2:9090"} 1
      'min by (instance) (clamp_max(rate(prometheus_notifications_errors_total{job="prometheus"}[5m]) / rate(prometheus_notifications_sent_total{job="prometheus"}[5m]) >= 0, 1))': |
        a{instance="p1:9090"} 0.03
        a{instance="p2:9090"} 0.03
    expect: { prometheus-trends/sends: warning }
  3.1 % of what is sent to every Alertmanager fails:
    parameters: *usual
    answer:
      'max by (instance) (rate(prometheus_notifications_dropped_total{job="prometheus",alertmanager=""}[5m])) / (max by (instance) (rate(prometheus_notifications_sent_total{job="prometheus"}[5m])) > 0)': '# no sample'
      'rate(prometheus_tsdb_head_samples_appended_total{job="prometheus"}[5m])': |
        a{instance="p1:9090"} 1000
        a{instance="p2:9090"} 1000
      'max by (instance) (clamp_max(rate(prometheus_notifications_errors_total{job="prometheus"}[5m]) / rate(prometheus_notifications_sent_total{job="prometheus"}[5m]) >= 0, 1))': |
        a{instance="p1:9090"} 1
        a{instance="p2:9090"} 1
      'min by (instance) (clamp_max(rate(prometheus_notifications_errors_total{job="prometheus"}[5m]) / rate(prometheus_notifications_sent_total{job="prometheus"}[5m]) >= 0, 1))': |
        a{instance="p1:9090"} 0.031
        a{instance="p2:9090"} 0.031
    expect: { prometheus-trends/sends: critical }
  one server reaches no Alertmanager:
    parameters: *usual
    answer:
      'max by (instance) (rate(prometheus_notifications_dropped_total{job="prometheus",alertmanager=""}[5m])) / (max by (instance) (rate(prometheus_notifications_sent_total{job="prometheus"}[5m])) > 0)': '# no sample'
      'rate(prometheus_tsdb_head_samples_appended_total{job="prometheus"}[5m])': |
        a{instance="p1:9090"} 1000
        a{instance="p2:9090"} 1000
      'max by (instance) (clamp_max(rate(prometheus_notifications_errors_total{job="prometheus"}[5m]) / rate(prometheus_notifications_sent_total{job="prometheus"}[5m]) >= 0, 1))': |
        a{instance="p1:9090"} 1
        a{instance="p2:9090"} 0
      'min by (instance) (clamp_max(rate(prometheus_notifications_errors_total{job="prometheus"}[5m]) / rate(prometheus_notifications_sent_total{job="prometheus"}[5m]) >= 0, 1))': |
        a{instance="p1:9090"} 1
        a{instance="p2:9090"} 0
    expect: { prometheus-trends/sends: warning, prometheus-trends/sends/p1: critical }
  outage, nobody tells:
    parameters: *usual
    answer:
      'rate(prometheus_tsdb_head_samples_appended_total{job="prometheus"}[5m])': '# no sample'
      'rate(prometheus_rule_evaluation_failures_total{job="prometheus"}[5m]) * 300': '# no sample'
      'rate(prometheus_rule_group_iterations_missed_total{job="prometheus"}[5m]) * 300': '# no sample'
      'max by (instance) (clamp_max(rate(prometheus_notifications_errors_total{job="prometheus"}[5m]) / rate(prometheus_notifications_sent_total{job="prometheus"}[5m]) >= 0, 1))': '# no sample'
      'min by (instance) (clamp_max(rate(prometheus_notifications_errors_total{job="prometheus"}[5m]) / rate(prometheus_notifications_sent_total{job="prometheus"}[5m]) >= 0, 1))': '# no sample'
      'max by (instance) (rate(prometheus_notifications_dropped_total{job="prometheus",alertmanager=""}[5m])) / (max by (instance) (rate(prometheus_notifications_sent_total{job="prometheus"}[5m])) > 0)': '# no sample'
    expect: { prometheus-trends/ingesting: critical, prometheus-trends/rules: critical, prometheus-trends/in-time: critical, prometheus-trends/sends: critical }
  trouble that stays:
    parameters: *usual
    answer:
      'max by (instance) (rate(prometheus_notifications_dropped_total{job="prometheus",alertmanager=""}[5m])) / (max by (instance) (rate(prometheus_notifications_sent_total{job="prometheus"}[5m])) > 0)': '# no sample'
      'rate(prometheus_tsdb_head_samples_appended_total{job="prometheus"}[5m])': |
        a{instance="p1:9090",type="float"} 1000
        a{instance="p2:9090",type="float"} 1000
      'rate(prometheus_rule_evaluation_failures_total{job="prometheus"}[5m]) * 300': |
        a{instance="p1:9090",rule_group="a"} 0
        a{instance="p2:9090",rule_group="a"} 0
      'rate(prometheus_rule_group_iterations_missed_total{job="prometheus"}[5m]) * 300': |
        a{instance="p1:9090",rule_group="a"} 0
        a{instance="p2:9090",rule_group="a"} 0
      'max by (instance) (clamp_max(rate(prometheus_notifications_errors_total{job="prometheus"}[5m]) / rate(prometheus_notifications_sent_total{job="prometheus"}[5m]) >= 0, 1))': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
      'min by (instance) (clamp_max(rate(prometheus_notifications_errors_total{job="prometheus"}[5m]) / rate(prometheus_notifications_sent_total{job="prometheus"}[5m]) >= 0, 1))': |
        a{instance="p1:9090"} 0
        a{instance="p2:9090"} 0
    steps:
      - at: 1m
        answer:
          'rate(prometheus_tsdb_head_samples_appended_total{job="prometheus"}[5m])': |
            a{instance="p1:9090",type="float"} 0
            a{instance="p2:9090",type="float"} 0
          'rate(prometheus_rule_evaluation_failures_total{job="prometheus"}[5m]) * 300': |
            a{instance="p1:9090",rule_group="a"} 1
            a{instance="p2:9090",rule_group="a"} 1
          'rate(prometheus_rule_group_iterations_missed_total{job="prometheus"}[5m]) * 300': |
            a{instance="p1:9090",rule_group="a"} 1
            a{instance="p2:9090",rule_group="a"} 1
          'max by (instance) (clamp_max(rate(prometheus_notifications_errors_total{job="prometheus"}[5m]) / rate(prometheus_notifications_sent_total{job="prometheus"}[5m]) >= 0, 1))': |
            a{instance="p1:9090"} 1
            a{instance="p2:9090"} 1
          'min by (instance) (clamp_max(rate(prometheus_notifications_errors_total{job="prometheus"}[5m]) / rate(prometheus_notifications_sent_total{job="prometheus"}[5m]) >= 0, 1))': |
            a{instance="p1:9090"} 1
            a{instance="p2:9090"} 1
        expect: { prometheus-trends: healthy }
      - { at: 10m59s, expect: { prometheus-trends/ingesting: healthy } }
      - { at: 11m, expect: { prometheus-trends/ingesting: critical, prometheus-trends/rules: healthy } }
      - { at: 15m59s, expect: { prometheus-trends/rules: healthy, prometheus-trends/in-time: healthy, prometheus-trends/sends: healthy } }
      - { at: 16m, expect: { prometheus-trends/rules: critical, prometheus-trends/in-time: warning, prometheus-trends/sends: critical } }
  one of two groups of rules fails, and samples are of two types:
    answer:
      'rate(prometheus_tsdb_head_samples_appended_total{job="prometheus"}[5m])': |
        a{instance="p1:9090",type="float"} 100
        a{instance="p1:9090",type="histogram"} 0
      'rate(prometheus_rule_evaluation_failures_total{job="prometheus"}[5m]) * 300': |
        a{instance="p1:9090",rule_group="good"} 0
        a{instance="p1:9090",rule_group="bad"} 3
    expect: { prometheus-trends/ingesting: healthy, prometheus-trends/rules: critical }
  no group of rules fails, and samples are of two types:
    series:
      'prometheus_tsdb_head_samples_appended_total{job="prometheus",instance="p1:9090",type="float"}': 0+3000x20
      'prometheus_tsdb_head_samples_appended_total{job="prometheus",instance="p1:9090",type="histogram"}': 0x20
      'prometheus_rule_evaluation_failures_total{job="prometheus",instance="p1:9090",rule_group="good"}': 0x20
      'prometheus_rule_evaluation_failures_total{job="prometheus",instance="p1:9090",rule_group="better"}': 0x20
    expect: { prometheus-trends/rules: healthy }
  everyday event, an Alertmanager restarts:
    parameters: *usual
    answer: &named
      'rate(prometheus_tsdb_head_samples_appended_total{job="prometheus"}[5m])': |
        ingesting{instance="p1:9090"} 1000
        ingesting{instance="p2:9090"} 1000
      'rate(prometheus_rule_evaluation_failures_total{job="prometheus"}[5m]) * 300': |
        failures{instance="p1:9090"} 0
        failures{instance="p2:9090"} 0
      'rate(prometheus_rule_group_iterations_missed_total{job="prometheus"}[5m]) * 300': |
        missed{instance="p1:9090"} 0
        missed{instance="p2:9090"} 0
      'max by (instance) (clamp_max(rate(prometheus_notifications_errors_total{job="prometheus"}[5m]) / rate(prometheus_notifications_sent_total{job="prometheus"}[5m]) >= 0, 1))': |
        some{instance="p1:9090"} 0
        some{instance="p2:9090"} 0
      'min by (instance) (clamp_max(rate(prometheus_notifications_errors_total{job="prometheus"}[5m]) / rate(prometheus_notifications_sent_total{job="prometheus"}[5m]) >= 0, 1))': |
        every{instance="p1:9090"} 0
        every{instance="p2:9090"} 0
      'max by (instance) (rate(prometheus_notifications_dropped_total{job="prometheus",alertmanager=""}[5m])) / (max by (instance) (rate(prometheus_notifications_sent_total{job="prometheus"}[5m])) > 0)': |
        dropped{instance="p1:9090"} 0
        dropped{instance="p2:9090"} 0
    steps:
      - { at: 1m, set: { some: 0.2 }, expect: { cluster: healthy } }
      - { at: 6m45s, expect: { cluster: healthy } }
      - { at: 7m, set: { some: 0 }, expect: { cluster: healthy } }
  everyday event, a rule fails while a replaced target has two series:
    parameters: *usual
    answer: *named
    steps:
      - { at: 1m, set: { failures: 4 }, expect: { cluster: healthy } }
      - { at: 10m45s, expect: { cluster: healthy } }
      - { at: 11m, set: { failures: 0 }, expect: { cluster: healthy } }
  outage, full batches reach no Alertmanager, as servers before 3.1 count them:
    parameters: *usual
    answer: *named
    set: { some: 0.0156, every: 0.0156, dropped: 1 }
    expect: { prometheus-trends/sends: critical }
