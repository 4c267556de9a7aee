# Adds an Alertmanager that sends all alerts to Slack. It publishes no port.
#   docker compose -f compose.yaml -f compose.alertmanager.yaml up -d
services:
  panopticon:
    environment:
      ALERTMANAGER_URL: http://alertmanager:9093
  alertmanager:
    image: ${ALERTMANAGER_IMAGE:-quay.io/prometheus/alertmanager:v0.33.1}
    command: [--config.file=/etc/alertmanager/slack.yml, --storage.path=/alertmanager, --cluster.listen-address=]
    configs:
      - { source: routes, target: /etc/alertmanager/slack.yml }
      - { source: templates, target: /etc/alertmanager/panopticon.tmpl }
    volumes: ["alertmanager:/alertmanager"]
    restart: unless-stopped
configs:
  templates:
    file: ../status-page/deploy/alertmanager/panopticon.tmpl
  routes:
    content: |
      templates: [panopticon.tmpl]
      route:
        receiver: chat
        group_by: [cluster, service]
        group_wait: 30s
        group_interval: 1m
      receivers:
        - name: chat
          slack_configs:
            - api_url: '${SLACK_WEBHOOK_URL:?set it to an incoming webhook of Slack}'
              send_resolved: true
              title: '{{ template "panopticon.slack.title" . }}'
              title_link: '{{ template "panopticon.link" . }}'
              fallback: '{{ template "panopticon.slack.fallback" . }}'
              color: '{{ template "panopticon.slack.color" . }}'
              text: '{{ template "panopticon.escaped" . }}'
volumes:
  alertmanager: {}
