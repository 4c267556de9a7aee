# Everything goes to the chat. Outages also page, and so does a Prometheus that cannot be read.
# Replace the addresses and keys, and delete the teams that you do not have.
templates: [panopticon.tmpl]
route:
  receiver: chat
  routes:
    - matchers: ['alertname="ClusterTrouble"']
      group_by: [cluster, service]
      group_wait: 30s
      group_interval: 1m
      routes:
        # The chat has all severities in one group, so a warning that turns critical is not reported as resolved.
        - { receiver: chat, continue: true }
        - { matchers: ['component="source"', 'severity!="warning"'], receiver: pagerduty }
        # In a storm, the further outages of a team share one incident for each five minutes.
        - matchers: ['severity="critical"', 'alert_storm!=""']
          group_by: [cluster, alert_storm]
          receiver: pagerduty
          routes: &teams
            - { matchers: ['team="payments"'], receiver: opsgenie }
            - { matchers: ['team="Data Platform"'], receiver: mail }
        - { matchers: ['severity="critical"'], receiver: pagerduty, routes: *teams }
    # While the status page is stopped or cannot alert, no outage would page.
    - matchers: ['alertname=~"StatusPageStopped|StatusPageCannotAlert"']
      group_by: [alertname]
      group_wait: 30s
      routes:
        - { receiver: chat, continue: true }
        - { receiver: pagerduty }
    - matchers: ['alertname="ClusterHeartbeat"']
      receiver: dead-mans-switch
      group_by: [cluster]
      group_wait: 0s
      group_interval: 1m
      repeat_interval: 1m
receivers:
  - name: chat
    slack_configs:
      - api_url: https://hooks.slack.com/services/YOUR/WEBHOOK
        channel: '#alerts'
        send_resolved: true
        title: '{{ template "panopticon.slack.title" . }}'
        title_link: '{{ template "panopticon.link" . }}'
        fallback: '{{ template "panopticon.slack.fallback" . }}'
        color: '{{ template "panopticon.slack.color" . }}'
        text: '{{ template "panopticon.escaped" . }}'
  - name: pagerduty
    pagerduty_configs:
      - url: https://events.pagerduty.com/v2/enqueue
        routing_key: YOUR-32-CHARACTER-INTEGRATIONKEY
        severity: critical    # not the label: PagerDuty refuses "unknown"
        description: '{{ template "panopticon.title" . }}'
        client: Panopticon
        client_url: '{{ template "panopticon.link" . }}'
        details:
          # Newer Alertmanagers parse a detail as YAML if they can. The star keeps it text.
          firing: '* {{ template "panopticon.text" . }}'
          resolved: ''
  - name: opsgenie    # ends in April 2027; docs/operate/status-page-setup.md names its successor
    opsgenie_configs:
      - api_url: https://api.opsgenie.com/
        api_key: YOUR-API-KEY
        priority: P1
        source: Panopticon
        message: '{{ template "panopticon.title" . }}'
        description: '{{ template "panopticon.escaped" . }}'
        details:
          link: '{{ template "panopticon.link" . }}'
  - name: mail
    email_configs:
      - smarthost: smtp.example.org:587
        require_tls: true
        from: alertmanager@example.org
        to: data-platform@example.org
        send_resolved: true
        headers:
          Subject: '[{{ template "panopticon.state" . }}] {{ template "panopticon.title" . }}'
        html: ''
        text: |
          {{ template "panopticon.text" . }}
          {{ template "panopticon.link" . }}
  - name: dead-mans-switch
    webhook_configs:
      - url: https://switch.example.org/ping
        send_resolved: false
