{{/*
Another name would leave the volumes behind, and a selector cannot change. So a release that runs under the default names keeps
them, whatever the overrides say.
*/}}
{{- define "panopticon.keepsNames" -}}
{{- if or .Values.nameOverride .Values.fullnameOverride }}
{{- $labels := lookup "apps/v1" "StatefulSet" .Release.Namespace .Release.Name | dig "spec" "selector" "matchLabels" dict }}
{{- if and (eq (get $labels "app.kubernetes.io/name") "panopticon") (eq (get $labels "app.kubernetes.io/instance") .Release.Name) }}true{{ end }}
{{- end }}
{{- end }}

{{- define "panopticon.name" -}}
{{- if and .Values.nameOverride (not (include "panopticon.keepsNames" .)) }}
{{- toString .Values.nameOverride | trunc 63 | trimSuffix "-" }}
{{- else }}panopticon{{ end }}
{{- end }}

{{/* The name of the objects. A StatefulSet whose name has over 52 characters cannot label its pods. */}}
{{- define "panopticon.fullname" -}}
{{- $name := .Values.nameOverride | default "" | toString }}
{{- if include "panopticon.keepsNames" . }}
{{- .Release.Name }}
{{- else if .Values.fullnameOverride }}
{{- toString .Values.fullnameOverride | trunc 52 | trimSuffix "-" }}
{{- else if contains $name .Release.Name }}
{{- .Release.Name }}
{{- else }}
{{- print .Release.Name "-" $name | trunc 52 | trimSuffix "-" }}
{{- end }}
{{- end }}

{{- define "panopticon.labels" -}}
{ app.kubernetes.io/name: {{ include "panopticon.name" . | quote }}, app.kubernetes.io/instance: {{ quote .Release.Name }} }
{{- end }}

{{- define "panopticon.secret" -}}
{{ .Values.existingSecret | default (include "panopticon.fullname" .) }}
{{- end }}

{{/* `helm upgrade --reuse-values` does not add the defaults of newer values, so any of those may be missing. */}}

{{/* Labels or annotations as JSON. Kubernetes wants strings where YAML has read numbers or booleans. */}}
{{- define "panopticon.strings" -}}
{{- $strings := dict }}
{{- range $key, $value := . | default dict }}
{{- if not (kindIs "invalid" $value) }}
{{- $_ := set $strings $key (kindIs "string" $value | ternary $value (toJson $value)) }}
{{- end }}
{{- end }}
{{- toJson $strings }}
{{- end }}

{{/* The value serviceAccount as JSON, with the name that the pods use. */}}
{{- define "panopticon.serviceAccount" -}}
{{- $account := kindIs "map" .Values.serviceAccount | ternary .Values.serviceAccount dict | deepCopy }}
{{- $_ := set $account "create" (eq (toString $account.create) "true") }}
{{- $_ = set $account "name" (include "panopticon.strings" (dict "name" ($account.name | default "")) | fromJson).name }}
{{- if and $account.create (not $account.name) }}
{{- $_ := set $account "name" (include "panopticon.fullname" .) }}
{{- end }}
{{- toJson $account }}
{{- end }}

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

{{/* Argo CD, helm diff and helmfile tell Helm the APIs of the cluster, but do not let it look up objects. A plain `helm template` has neither. */}}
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
{{- fail "Helm cannot look up your Prometheus here, as under Argo CD, helm diff and helmfile: set monitoring.labels to the labels of its ruleSelector and serviceMonitorSelector, such as release=kube-prometheus-stack. For a dry run or a diff, use --dry-run=server" }}
{{- end }}
{{- range (lookup "monitoring.coreos.com/v1" "Prometheus" .Release.Namespace "").items }}
{{- $found = merge $found (dig "spec" "serviceMonitorSelector" "matchLabels" dict .) (dig "spec" "ruleSelector" "matchLabels" dict .) }}
{{- end }}
{{- end }}
{{- coalesce .Values.monitoring.labels $found (dict "release" "kube-prometheus-stack") | include "panopticon.strings" }}
{{- end }}
