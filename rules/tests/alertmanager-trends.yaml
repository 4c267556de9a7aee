# Alertmanager trends, two instances.
panopticon-tests: 1
rules: ../alertmanager-trends.yaml
interval: 30s
samples: |
  up{job="alertmanager",instance="a1:9093"} 1
  up{job="alertmanager",instance="a2:9093"} 1
tests:
  all are sent:
    parameters: &two { alertmanagers: 2 }
    answer:
      'sum by (instance, integration) (rate(alertmanager_notifications_total{job="alertmanager"}[15m]))': |
        a{instance="a1:9093",integration="email"} 10
        a{instance="a1:9093",integration="slack"} 100
        a{instance="a2:9093",integration="email"} 0
        a{instance="a2:9093",integration="slack"} 0
      'sum by (instance, integration) (rate(alertmanager_notifications_failed_total{job="alertmanager"}[15m]))': |
        a{instance="a1:9093",integration="email"} 0
        a{instance="a1:9093",integration="slack"} 0
        a{instance="a2:9093",integration="email"} 0
        a{instance="a2:9093",integration="slack"} 0
      'count(count_values("hash", alertmanager_config_hash{job="alertmanager"}))': 'a 1'
      'resets((time() / 3 - process_start_time_seconds{job="alertmanager"})[10m:10s]) * (time() - max_over_time(process_start_time_seconds{job="alertmanager"}[10m]) < bool 3600)': |
        a{instance="a1:9093"} 0
        a{instance="a2:9093"} 0
    expect: { cluster: healthy, alertmanager-trends/notifications: healthy }
    root-causes: []
  everyday event, nothing is to be sent:
    parameters: *two
    answer:
      'sum by (instance, integration) (rate(alertmanager_notifications_total{job="alertmanager"}[15m]))': |
        a{instance="a1:9093",integration="email"} 0
        a{instance="a1:9093",integration="slack"} 0
        a{instance="a2:9093",integration="email"} 0
        a{instance="a2:9093",integration="slack"} 0
      'sum by (instance, integration) (rate(alertmanager_notifications_failed_total{job="alertmanager"}[15m]))': |
        a{instance="a1:9093",integration="email"} 0
        a{instance="a1:9093",integration="slack"} 0
        a{instance="a2:9093",integration="email"} 0
        a{instance="a2:9093",integration="slack"} 0
      'count(count_values("hash", alertmanager_config_hash{job="alertmanager"}))': 'a 1'
      'resets((time() / 3 - process_start_time_seconds{job="alertmanager"})[10m:10s]) * (time() - max_over_time(process_start_time_seconds{job="alertmanager"}[10m]) < bool 3600)': |
        a{instance="a1:9093"} 0
        a{instance="a2:9093"} 0
    expect: { cluster: healthy }
  1 % fail:
    parameters: *two
    answer:
      'sum by (instance, integration) (rate(alertmanager_notifications_total{job="alertmanager"}[15m]))': |
        a{instance="a1:9093",integration="email"} 100
        a{instance="a1:9093",integration="slack"} 100
        a{instance="a2:9093",integration="email"} 100
        a{instance="a2:9093",integration="slack"} 100
      'sum by (instance, integration) (rate(alertmanager_notifications_failed_total{job="alertmanager"}[15m]))': |
        a{instance="a1:9093",integration="email"} 1
        a{instance="a1:9093",integration="slack"} 0
        a{instance="a2:9093",integration="email"} 1
        a{instance="a2:9093",integration="slack"} 0
    expect: { alertmanager-trends/notifications: healthy }
  1.05 % fail on one instance:
    parameters: *two
    series:
      'alertmanager_notifications_total{job="alertmanager",instance="a1:9093",integration="email"}': 0+3000x40
      'alertmanager_notifications_total{job="alertmanager",instance="a1:9093",integration="slack"}': 0+3000x40
      'alertmanager_notifications_total{job="alertmanager",instance="a2:9093",integration="email"}': 0+3000x40
      'alertmanager_notifications_total{job="alertmanager",instance="a2:9093",integration="slack"}': 0+3000x40
      'alertmanager_notifications_failed_total{job="alertmanager",instance="a1:9093",integration="email",reason="other"}': 0+31.5x40
      'alertmanager_notifications_failed_total{job="alertmanager",instance="a1:9093",integration="slack",reason="other"}': 0x40
      'alertmanager_notifications_failed_total{job="alertmanager",instance="a2:9093",integration="email",reason="other"}': 0x40
      'alertmanager_notifications_failed_total{job="alertmanager",instance="a2:9093",integration="slack",reason="other"}': 0x40
    expect: { alertmanager-trends/notifications: warning }
  half of them fail on both instances:
    parameters: *two
    series:
      'alertmanager_notifications_total{job="alertmanager",instance="a1:9093",integration="email"}': 0+3000x40
      'alertmanager_notifications_total{job="alertmanager",instance="a1:9093",integration="slack"}': 0+3000x40
      'alertmanager_notifications_total{job="alertmanager",instance="a2:9093",integration="email"}': 0+3000x40
      'alertmanager_notifications_total{job="alertmanager",instance="a2:9093",integration="slack"}': 0+3000x40
      'alertmanager_notifications_failed_total{job="alertmanager",instance="a1:9093",integration="email",reason="other"}': 0+1500x40
      'alertmanager_notifications_failed_total{job="alertmanager",instance="a1:9093",integration="slack",reason="other"}': 0x40
      'alertmanager_notifications_failed_total{job="alertmanager",instance="a2:9093",integration="email",reason="other"}': 0+1500x40
      'alertmanager_notifications_failed_total{job="alertmanager",instance="a2:9093",integration="slack",reason="other"}': 0x40
    expect: { alertmanager-trends/notifications: warning }
  outage, more than half of them fail on both instances:
    parameters: *two
    series:
      'alertmanager_notifications_total{job="alertmanager",instance="a1:9093",integration="email"}': 0+3000x40
      'alertmanager_notifications_total{job="alertmanager",instance="a1:9093",integration="slack"}': 0+3000x40
      'alertmanager_notifications_total{job="alertmanager",instance="a2:9093",integration="email"}': 0+3000x40
      'alertmanager_notifications_total{job="alertmanager",instance="a2:9093",integration="slack"}': 0+3000x40
      'alertmanager_notifications_failed_total{job="alertmanager",instance="a1:9093",integration="email",reason="other"}': 0+1530x40
      'alertmanager_notifications_failed_total{job="alertmanager",instance="a1:9093",integration="slack",reason="other"}': 0x40
      'alertmanager_notifications_failed_total{job="alertmanager",instance="a2:9093",integration="email",reason="other"}': 0+1530x40
      'alertmanager_notifications_failed_total{job="alertmanager",instance="a2:9093",integration="slack",reason="other"}': 0x40
    expect: { alertmanager-trends/notifications: critical }
  all fail on one instance:
    parameters: *two
    series:
      'alertmanager_notifications_total{job="alertmanager",instance="a1:9093",integration="email"}': 0+3000x40
      'alertmanager_notifications_total{job="alertmanager",instance="a1:9093",integration="slack"}': 0+3000x40
      'alertmanager_notifications_total{job="alertmanager",instance="a2:9093",integration="email"}': 0+3000x40
      'alertmanager_notifications_total{job="alertmanager",instance="a2:9093",integration="slack"}': 0+3000x40
      'alertmanager_notifications_failed_total{job="alertmanager",instance="a1:9093",integration="email",reason="other"}': 0+3000x40
      'alertmanager_notifications_failed_total{job="alertmanager",instance="a1:9093",integration="slack",reason="other"}': 0+3000x40
      'alertmanager_notifications_failed_total{job="alertmanager",instance="a2:9093",integration="email",reason="other"}': 0x40
      'alertmanager_notifications_failed_total{job="alertmanager",instance="a2:9093",integration="slack",reason="other"}': 0x40
    expect: { alertmanager-trends/notifications: warning, alertmanager-trends/notifications/a1: critical }
  all of a rare integration fail, beside many that are sent:
    parameters: *two
    answer:
      'sum by (instance, integration) (rate(alertmanager_notifications_total{job="alertmanager"}[15m]))': |
        a{instance="a1:9093",integration="email"} 1
        a{instance="a1:9093",integration="slack"} 1000
        a{instance="a2:9093",integration="email"} 1
        a{instance="a2:9093",integration="slack"} 1000
      'sum by (instance, integration) (rate(alertmanager_notifications_failed_total{job="alertmanager"}[15m]))': |
        a{instance="a1:9093",integration="email"} 1
        a{instance="a1:9093",integration="slack"} 0
        a{instance="a2:9093",integration="email"} 1
        a{instance="a2:9093",integration="slack"} 0
    expect: { alertmanager-trends/notifications: critical }
  everyday event, one instance, as many have, and nothing has ever failed:
    answer:
      'sum by (instance, integration) (rate(alertmanager_notifications_total{job="alertmanager"}[15m]))': 'a{instance="a1:9093",integration="email"} 10'
      'sum by (instance, integration) (rate(alertmanager_notifications_failed_total{job="alertmanager"}[15m]))': '# no sample'
      'count(count_values("hash", alertmanager_config_hash{job="alertmanager"}))': 'a 1'
      'resets((time() / 3 - process_start_time_seconds{job="alertmanager"})[10m:10s]) * (time() - max_over_time(process_start_time_seconds{job="alertmanager"}[10m]) < bool 3600)': 'a{instance="a1:9093"} 0'
    expect: { cluster: healthy }
  outage, one instance, and all fail:
    series:
      'alertmanager_notifications_total{job="alertmanager",instance="a1:9093",integration="email"}': 0+300x40
      'alertmanager_notifications_failed_total{job="alertmanager",instance="a1:9093",integration="email",reason="other"}': 0+300x40
    expect: { alertmanager-trends/notifications: critical }
  nobody tells:
    parameters: *two
    answer:
      'sum by (instance, integration) (rate(alertmanager_notifications_total{job="alertmanager"}[15m]))': '# no sample'
      'sum by (instance, integration) (rate(alertmanager_notifications_failed_total{job="alertmanager"}[15m]))': '# no sample'
    expect: { alertmanager-trends/notifications: critical }
  nobody can compute it:
    parameters: *two
    expect: { cluster: unknown }
  notifications that fail for five minutes:
    answer:
      'sum by (instance, integration) (rate(alertmanager_notifications_total{job="alertmanager"}[15m]))': 'a{instance="a1:9093",integration="email"} 10'
      'sum by (instance, integration) (rate(alertmanager_notifications_failed_total{job="alertmanager"}[15m]))': 'a{instance="a1:9093",integration="email"} 0'
    steps:
      - at: 1m
        answer:
          'sum by (instance, integration) (rate(alertmanager_notifications_failed_total{job="alertmanager"}[15m]))': 'a{instance="a1:9093",integration="email"} 10'
        expect: { alertmanager-trends/notifications: healthy }
      - { at: 5m59s, expect: { alertmanager-trends/notifications: healthy } }
      - { at: 6m, expect: { alertmanager-trends/notifications: critical } }
  two configurations:
    parameters: *two
    answer:
      'count(count_values("hash", alertmanager_config_hash{job="alertmanager"}))': 'a 2'
    expect: { alertmanager-trends/same-configuration: critical }
  no instance tells its configuration:
    parameters: *two
    answer:
      'count(count_values("hash", alertmanager_config_hash{job="alertmanager"}))': '# no sample'
    expect: { alertmanager-trends/same-configuration: unknown }
  one instance has started four times:
    parameters: *two
    answer:
      'resets((time() / 3 - process_start_time_seconds{job="alertmanager"})[10m:10s]) * (time() - max_over_time(process_start_time_seconds{job="alertmanager"}[10m]) < bool 3600)': |
        a{instance="a1:9093"} 4
        a{instance="a2:9093"} 0
    expect: { alertmanager-trends/restarts: healthy }
  one instance has started five times:
    parameters: *two
    answer:
      'resets((time() / 3 - process_start_time_seconds{job="alertmanager"})[10m:10s]) * (time() - max_over_time(process_start_time_seconds{job="alertmanager"}[10m]) < bool 3600)': |
        a{instance="a1:9093"} 5
        a{instance="a2:9093"} 0
    expect: { alertmanager-trends/restarts: warning, alertmanager-trends/restarts/a1: critical }
  outage, both instances have started five times:
    parameters: *two
    answer:
      'resets((time() / 3 - process_start_time_seconds{job="alertmanager"})[10m:10s]) * (time() - max_over_time(process_start_time_seconds{job="alertmanager"}[10m]) < bool 3600)': |
        a{instance="a1:9093"} 5
        a{instance="a2:9093"} 5
    expect: { alertmanager-trends/restarts: critical }
  configurations and starts that stay wrong:
    parameters: *two
    answer:
      'count(count_values("hash", alertmanager_config_hash{job="alertmanager"}))': 'a 1'
      'resets((time() / 3 - process_start_time_seconds{job="alertmanager"})[10m:10s]) * (time() - max_over_time(process_start_time_seconds{job="alertmanager"}[10m]) < bool 3600)': |
        a{instance="a1:9093"} 0
        a{instance="a2:9093"} 0
    steps:
      - at: 1m
        answer:
          'count(count_values("hash", alertmanager_config_hash{job="alertmanager"}))': 'a 2'
          'resets((time() / 3 - process_start_time_seconds{job="alertmanager"})[10m:10s]) * (time() - max_over_time(process_start_time_seconds{job="alertmanager"}[10m]) < bool 3600)': |
            a{instance="a1:9093"} 9
            a{instance="a2:9093"} 9
        expect: { alertmanager-trends/same-configuration: healthy, alertmanager-trends/restarts: healthy }
      - { at: 5m59s, expect: { alertmanager-trends/restarts: healthy } }
      - { at: 6m, expect: { alertmanager-trends/restarts: critical, alertmanager-trends/same-configuration: healthy } }
      - { at: 20m59s, expect: { alertmanager-trends/same-configuration: healthy } }
      - { at: 21m, expect: { alertmanager-trends/same-configuration: critical } }
  everyday event, a new configuration reaches one instance after the other:
    parameters: *two
    answer: &named
      'sum by (instance, integration) (rate(alertmanager_notifications_total{job="alertmanager"}[15m]))': |
        sent{instance="a1:9093",integration="slack"} 0.01
        sent{instance="a2:9093",integration="slack"} 0.01
      'sum by (instance, integration) (rate(alertmanager_notifications_failed_total{job="alertmanager"}[15m]))': '# no sample'
      'count(count_values("hash", alertmanager_config_hash{job="alertmanager"}))': same_configuration 1
      'resets((time() / 3 - process_start_time_seconds{job="alertmanager"})[10m:10s]) * (time() - max_over_time(process_start_time_seconds{job="alertmanager"}[10m]) < bool 3600)': |
        restarts{instance="a1:9093"} 0
        restarts{instance="a2:9093"} 0
    steps:
      - { at: 1m, set: { same_configuration: 2 }, expect: { cluster: healthy } }
      - { at: 3m45s, expect: { cluster: healthy } }
      - { at: 4m, set: { same_configuration: 1 }, expect: { cluster: healthy } }
