{{- define "panopticon.labels" -}}
{ app.kubernetes.io/name: panopticon, app.kubernetes.io/instance: {{ quote .Release.Name }} }
{{- end }}

{{- define "panopticon.secret" -}}
{{ .Values.existingSecret | default .Release.Name }}
{{- end }}

{{/* The settings that the container for init shares with that of the page. */}}
{{- define "panopticon.container" -}}
image: {{ required "set image to the one that you have built from samples/distribution/Dockerfile" .Values.image | quote }}
env:
  - { name: JAVA_TOOL_OPTIONS, value: "-XX:MaxRAMPercentage=60" }
  - { name: PROMETHEUS_URL, value: {{ required "set prometheus to its address" .Values.prometheus | quote }} }
  - { name: POD_IP, valueFrom: { fieldRef: { fieldPath: status.podIP } } }
resources: {{ toJson .Values.resources }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: { drop: [ALL] }
volumeMounts:
  - { name: data, mountPath: /var/lib/panopticon }
  - { name: tmp, mountPath: /tmp }
  - { name: login, mountPath: /etc/panopticon-login, readOnly: true }
  {{- if .Values.rules }}
  - { name: rules, mountPath: /etc/panopticon, readOnly: true }
  {{- end }}
{{- end }}

{{- define "panopticon.monitoringLabels" -}}
{{- $found := dict }}
{{- if not .Values.monitoring.labels }}
{{- range (lookup "monitoring.coreos.com/v1" "Prometheus" .Release.Namespace "").items }}
{{- $found = merge $found (dig "spec" "serviceMonitorSelector" "matchLabels" dict .) (dig "spec" "ruleSelector" "matchLabels" dict .) }}
{{- end }}
{{- end }}
{{- coalesce .Values.monitoring.labels $found (dict "release" "kube-prometheus-stack") | toJson }}
{{- end }}
