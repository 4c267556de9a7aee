{{- if .Values.monitoring.enabled }}
{{- $name := include "panopticon.fullname" . }}
{{- $logs := printf "First: `kubectl -n %s logs -l app.kubernetes.io/instance=%s --all-containers --ignore-errors --tail 50`." .Release.Namespace .Release.Name }}
{{- $own := printf "job=%q,namespace=%q" $name .Release.Namespace }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ quote $name }}
  labels: {{ include "panopticon.monitoringLabels" . }}
spec:
  selector:
    matchLabels: {{ include "panopticon.labels" . }}
  endpoints:
    - port: http
      honorLabels: true
      basicAuth:
        username: { name: {{ include "panopticon.secret" . | quote }}, key: username }
        password: { name: {{ include "panopticon.secret" . | quote }}, key: password }
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ quote $name }}
  labels: {{ include "panopticon.monitoringLabels" . }}
spec:
  groups:
    - name: status-page
      rules:
        - alert: StatusPageStopped
          # The first start may have to wait for Prometheus, so it gets 20 minutes.
          expr: >-
            (up{ {{- $own -}} } == 0
            or absent(up{ {{- $own -}} })
            or panopticon_status_age_seconds{ {{- $own -}} } > 120)
            unless on () time() - kube_statefulset_created{statefulset={{ quote $name }},namespace={{ quote .Release.Namespace }}} < 1200
          for: 2m
          labels:
            severity: critical
          annotations:
            summary: A status page has stopped. Without a second replica, so have the alerts.
            runbook: {{ quote $logs }}
        - alert: StatusPageCannotAlert
          expr: panopticon_alert_delivery_failing{ {{- $own -}} } == 1
          for: 2m
          labels:
            severity: critical
          annotations:
            summary: The alerts of the status page reach no Alertmanager.
            runbook: {{ quote $logs }}
        - alert: StatusPageRefusesRules
          expr: panopticon_rules_last_reload_successful{ {{- $own -}} } == 0
          for: 2m
          labels:
            severity: warning
          annotations:
            summary: The changed rule files are invalid. The status page keeps the old rules, but a restart would fail.
            runbook: {{ quote $logs }}
    {{- /* The Services of the operator, of kube-prometheus and of kube-prometheus-stack lead to any one shard. */}}
    {{- $host := (urlParse .Values.prometheus).hostname | splitList "." }}
    {{- if regexMatch "^(prometheus-operated|prometheus-k8s|.*-prometheus)$" (first $host) }}
    - name: status-page-source
      rules:
        - alert: StatusPageReadsOneShard
          expr: prometheus_operator_spec_shards{namespace={{ rest $host | first | default .Release.Namespace | quote }}} > 1
          labels:
            severity: critical
          annotations:
            summary: Prometheus has several shards, and the status page reads only one at a time, so it misses outages.
            runbook: Set the value `prometheus` of the chart to a server that reads all shards, such as Thanos Query.
    {{- end }}
{{- end }}
