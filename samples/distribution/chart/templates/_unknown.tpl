{{/* The given values that no template reads, separated by commas. They are not refused, because teams share values between charts. */}}
{{- define "panopticon.unknownValues" -}}
{{- $known := list
  "affinity" "alertmanager" "alertmanagerClient" "args" "cluster" "enabled" "existingSecret" "externalUrl" "fullnameOverride"
  "global" "image" "imagePullSecrets" "nameOverride" "nodeSelector" "podAnnotations" "podLabels" "podSecurityContext"
  "priorityClassName" "prometheus" "prometheusClient" "replicas" "rules" "securityContext" "tolerations"
  "topologySpreadConstraints" "volumeMounts" "volumes" }}
{{- $sections := dict
  "ingress" (list "annotations" "className" "enabled" "hosts" "tls")
  "monitoring" (list "enabled" "labels")
  "resources" (list "claims" "limits" "requests")
  "serviceAccount" (list "annotations" "automount" "create" "name")
  "storage" (list "className" "size") }}
{{- $unknown := list }}
{{- range $key, $value := .Values }}
{{- if and (hasKey $sections $key) (kindIs "map" $value) }}
{{- range keys $value | sortAlpha }}
{{- if not (has . (get $sections $key)) }}{{ $unknown = append $unknown (print $key "." .) }}{{ end }}
{{- end }}
{{- else if not (has $key $known) }}
{{- $unknown = append $unknown $key }}
{{- end }}
{{- end }}
{{- join ", " $unknown }}
{{- end }}
