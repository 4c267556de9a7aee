{{- define "panopticon.labels" -}}
{ app.kubernetes.io/name: panopticon, app.kubernetes.io/instance: {{ quote .Release.Name }} }
{{- end }}

{{- define "panopticon.secret" -}}
{{ .Values.existingSecret | default .Release.Name }}
{{- end }}

{{/* `helm upgrade --reuse-values` does not add the defaults of newer values, so any of those may be missing. */}}

{{- define "panopticon.image" -}}
{{- $image := .Values.image | default dict }}
{{- $missing := "set image to the one that you have built from samples/distribution/Dockerfile" }}
{{- if kindIs "string" $image -}}
image: {{ quote $image }}
{{- else -}}
image: {{ printf "%s:%v" (required $missing $image.repository) ($image.tag | default .Chart.AppVersion | toJson | trimAll "\"") | quote }}
{{- with $image.pullPolicy }}
imagePullPolicy: {{ . }}
{{- end }}
{{- end }}
{{- end }}

{{/* The client files as JSON, by their servers. A server without `config` needs none. */}}
{{- define "panopticon.clients" -}}
{{- $clients := dict }}
{{- range $server := list "prometheus" "alertmanager" }}
{{- $client := index $.Values (print $server "Client") | default dict }}
{{- $addresses := index $.Values $server | toStrings | compact }}
{{- if and $client.config $addresses }}
{{- $_ := set $clients $server (dict "config" (merge (dict "servers" $addresses) $client.config) "secret" $client.existingSecret) }}
{{- else if or $client.config $client.existingSecret }}
{{- fail (printf "%sClient needs both %s and %sClient.config" $server $server $server) }}
{{- end }}
{{- end }}
{{- toJson $clients }}
{{- end }}

{{/* Argo CD tells Helm the APIs of the cluster, but does not let it look up objects. A plain `helm template` has neither. */}}
{{- define "panopticon.isRenderedForCluster" -}}
{{- $apis := .Capabilities.APIVersions }}
{{- if and (or ($apis.Has "monitoring.coreos.com/v1") ($apis.Has "argoproj.io/v1alpha1") ($apis.Has "apps/v1/StatefulSet")) (not (lookup "v1" "Secret" .Release.Namespace "")) }}true{{ end }}
{{- end }}

{{/* The settings that the container for init shares with that of the page. */}}
{{- define "panopticon.container" -}}
{{ include "panopticon.image" . }}
env:
  - { name: JAVA_TOOL_OPTIONS, value: "-XX:MaxRAMPercentage=60" }
  - { name: PROMETHEUS_URL, value: {{ required "set prometheus to its address" .Values.prometheus | quote }} }
  - { name: POD_IP, valueFrom: { fieldRef: { fieldPath: status.podIP } } }
resources: {{ toJson .Values.resources }}
{{- with .Values.securityContext }}
securityContext: {{ toJson . }}
{{- else }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: { drop: [ALL] }
{{- end }}
volumeMounts:
  - { name: data, mountPath: /var/lib/panopticon }
  - { name: tmp, mountPath: /tmp }
  - { name: login, mountPath: /etc/panopticon-login, readOnly: true }
  {{- if .Values.rules }}
  - { name: rules, mountPath: /etc/panopticon, readOnly: true }
  {{- end }}
  {{- range $server, $_ := include "panopticon.clients" . | fromJson }}
  - { name: {{ $server }}-client, mountPath: /etc/panopticon-{{ $server }}, readOnly: true }
  {{- end }}
  {{- range .Values.volumeMounts }}
  - {{ toJson . }}
  {{- end }}
{{- end }}

{{- define "panopticon.monitoringLabels" -}}
{{- $found := dict }}
{{- if not .Values.monitoring.labels }}
{{- if include "panopticon.isRenderedForCluster" . }}
{{- fail "Helm cannot look up your Prometheus here, as under Argo CD: set monitoring.labels to the labels of its ruleSelector and serviceMonitorSelector, such as release=kube-prometheus-stack" }}
{{- end }}
{{- range (lookup "monitoring.coreos.com/v1" "Prometheus" .Release.Namespace "").items }}
{{- $found = merge $found (dig "spec" "serviceMonitorSelector" "matchLabels" dict .) (dig "spec" "ruleSelector" "matchLabels" dict .) }}
{{- end }}
{{- end }}
{{- coalesce .Values.monitoring.labels $found (dict "release" "kube-prometheus-stack") | toJson }}
{{- end }}
