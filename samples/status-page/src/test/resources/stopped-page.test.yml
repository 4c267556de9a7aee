rule_files: [../../../deploy/status-page.rules.yml]
tests:
  - name: running, with one failed scrape
    interval: 1m
    input_series:
      - { series: 'up{job="status-page"}', values: 1 1 1 1 1 1 0 1 }
      - { series: 'panopticon_status_age_seconds{job="status-page"}', values: 10+0x7 }
    alert_rule_test:
      - { eval_time: 6m, alertname: StatusPageStopped, exp_alerts: [] }
  - name: down
    interval: 1m
    input_series:
      - { series: 'up{job="status-page"}', values: 1 0+0x6 }
    promql_expr_test: &firing
      - { expr: 'count(ALERTS{alertstate="firing"})', eval_time: 6m, exp_samples: [{ labels: "{}", value: 1 }] }
  - name: not scraped
    interval: 1m
    promql_expr_test: *firing
  - name: rounds have stopped
    interval: 1m
    input_series:
      - { series: 'up{job="status-page"}', values: 1+0x7 }
      - { series: 'panopticon_status_age_seconds{job="status-page"}', values: 10+60x7 }
    promql_expr_test: *firing
  - name: alerts are refused
    interval: 1m
    input_series:
      - { series: 'up{job="status-page"}', values: 1+0x7 }
      - { series: 'panopticon_alert_delivery_failing{job="status-page"}', values: 0 1+0x6 }
    promql_expr_test: *firing
  - name: rules are refused
    interval: 1m
    input_series:
      - { series: 'up{job="status-page"}', values: 1+0x7 }
      - { series: 'panopticon_rules_last_reload_successful{job="status-page"}', values: 1 0+0x6 }
    promql_expr_test: *firing
