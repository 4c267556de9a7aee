# The queries of the pack, on the series of Alertmanager.
panopticon-tests: 1
rules: ../../alertmanager-trends.yaml
interval: 30s
samples: |
  up{job="alertmanager",instance="a1:9093"} 1
  up{job="alertmanager",instance="a2:9093"} 1
  alertmanager_config_hash{job="alertmanager",instance="a1:9093"} 1.5e14
  alertmanager_config_hash{job="alertmanager",instance="a2:9093"} 1.5e14
  process_start_time_seconds{job="alertmanager",instance="a1:9093"} 0
  process_start_time_seconds{job="alertmanager",instance="a2:9093"} 0
series:
  'alertmanager_notifications_total{job="alertmanager",instance="a1:9093",integration="email"}': 0+2x40
  'alertmanager_notifications_total{job="alertmanager",instance="a2:9093",integration="email"}': 0+2x40
  'alertmanager_notifications_failed_total{job="alertmanager",instance="a1:9093",integration="email",reason="other"}': 0x40
  'alertmanager_notifications_failed_total{job="alertmanager",instance="a2:9093",integration="email",reason="other"}': 0x40
tests:
  all is well:
    expect:
      alertmanager-trends/notifications: healthy
      alertmanager-trends/same-configuration: healthy
      alertmanager-trends/restarts: healthy
  no mail is delivered:
    series: { alertmanager_notifications_failed_total: 0+2x40 }
    expect: { alertmanager-trends/notifications: critical }
  one instance has another configuration:
    set: { 'alertmanager_config_hash{instance="a1:9093"}': 1.6e14 }
    expect: { alertmanager-trends/same-configuration: critical }
  the instances crash every minute:
    series: { process_start_time_seconds: 0x20 630x1 690x1 750x1 810x1 870x1 930x1 990x1 1050x1 1110x1 1170x1 }
    expect: { alertmanager-trends/restarts: critical }
    explains: '10 restarts, a2: 10 restarts'
  a process lives for half a minute:
    series: { process_start_time_seconds: 0x30 930x0 960x0 990x0 1020x0 1050x0 1080x0 1110x0 1140x0 1170x0 1200x0 }
    expect: { alertmanager-trends/restarts: critical }
    explains: '10 restarts, a2: 10 restarts'
  the clock is corrected, and moves an old start time:
    series: { process_start_time_seconds: -9000+40x40 }
    expect: { alertmanager-trends/restarts: healthy }
  one instance has restarted twice:
    series: { 'process_start_time_seconds{instance="a1:9093"}': 0x23 720 720 780x14 }
    expect: { alertmanager-trends/restarts: healthy }
