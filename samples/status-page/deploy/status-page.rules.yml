groups:
  - name: status-page
    rules:
      - alert: StatusPageStopped
        # With an --interval above 30s, replace the 120 seconds with four intervals.
        expr: >-
          up{job="status-page"} == 0
          or absent(up{job="status-page"})
          or panopticon_status_age_seconds{job="status-page"} > 120
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: A status page has stopped. Without a second replica, so have the alerts.
          runbook: "First: `journalctl -u panopticon-status-page -n 50`."
      - alert: StatusPageCannotAlert
        expr: panopticon_alert_delivery_failing{job="status-page"} == 1
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: The alerts of the status page reach no Alertmanager.
          runbook: "First: `journalctl -u panopticon-status-page -n 50`."
      - alert: StatusPageRefusesRules
        expr: panopticon_rules_last_reload_successful{job="status-page"} == 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: The changed rule files are invalid. The status page keeps the old rules, but a restart would fail.
          runbook: "First: `journalctl -u panopticon-status-page -n 50`."
