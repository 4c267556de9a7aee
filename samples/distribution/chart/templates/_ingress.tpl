{{- define "panopticon.wantsIngress" -}}
{{- if and (kindIs "map" .Values.ingress) (eq (toString (get .Values.ingress "enabled")) "true") }}true{{ end }}
{{- end }}

{{/*
Why the value ingress gives no Ingress; empty if it does, or is not enabled. Values in the shape of another chart must install. But
an Ingress that follows only some of them could expose the page through the wrong controller, or without TLS.
*/}}
{{- define "panopticon.ingressProblem" -}}
{{- if include "panopticon.wantsIngress" . }}
{{- $ingress := .Values.ingress }}
{{- $unknown := omit $ingress "enabled" "className" "annotations" "hosts" "tls" | keys | sortAlpha }}
{{- $hasHosts := and (kindIs "slice" $ingress.hosts) (not (empty $ingress.hosts)) }}
{{- range $hasHosts | ternary $ingress.hosts list }}
{{- if and (kindIs "map" .) .host (kindIs "slice" (.paths | default list)) }}
{{- range .paths }}{{ $hasHosts = and $hasHosts (kindIs "map" .) }}{{ end }}
{{- else }}
{{- $hasHosts = false }}
{{- end }}
{{- end }}
{{- $hasTls := kindIs "slice" ($ingress.tls | default list) }}
{{- range $hasTls | ternary $ingress.tls list }}{{ $hasTls = and $hasTls (kindIs "map" .) }}{{ end }}
{{- if $unknown -}}
the chart does not know ingress.{{ join ", ingress." $unknown }}. It reads className, annotations, hosts and tls
{{- else if not $hasHosts -}}
ingress.hosts must be a list such as [{ host: status.example.org, paths: [{ path: / }] }]
{{- else if not $hasTls -}}
ingress.tls must be a list such as [{ secretName: status-tls, hosts: [status.example.org] }]
{{- end }}
{{- end }}
{{- end }}

{{- define "panopticon.hasIngress" -}}
{{- if and (include "panopticon.wantsIngress" .) (not (include "panopticon.ingressProblem" .)) }}true{{ end }}
{{- end }}

{{/* The scheme and name of a `host`, given the list `tls` of the Ingress. */}}
{{- define "panopticon.origin" -}}
{{- $wildcard := regexReplaceAll "^[^.]+" .host "*" }}
{{- $scheme := "http" }}
{{- range .tls }}
{{- if or (not .hosts) (has $.host (toStrings .hosts)) (has $wildcard (toStrings .hosts)) }}{{ $scheme = "https" }}{{ end }}
{{- end }}
{{- print $scheme "://" .host }}
{{- end }}

{{/* The default address only works with a port forward, so the first host that serves the page at its root replaces it. */}}
{{- define "panopticon.externalUrl" -}}
{{- $urls := list }}
{{- if and (eq (toString .Values.externalUrl) "http://localhost:8080") (include "panopticon.hasIngress" .) }}
{{- range $rule := .Values.ingress.hosts }}
{{- range .paths | default (list dict) }}
{{- if and (eq (.path | default "/") "/") (not (hasPrefix "*" $rule.host)) }}
{{- $urls = append $urls (include "panopticon.origin" (dict "host" $rule.host "tls" $.Values.ingress.tls)) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- first $urls | default .Values.externalUrl | required "set externalUrl to the address of the page" }}
{{- end }}
