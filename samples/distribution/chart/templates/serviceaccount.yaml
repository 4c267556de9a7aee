{{- $account := include "panopticon.serviceAccount" . | fromJson }}
{{- if $account.create }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ quote $account.name }}
  labels: {{ include "panopticon.labels" . }}
  annotations: {{ include "panopticon.strings" $account.annotations }}
automountServiceAccountToken: {{ eq (toString $account.automount) "true" }}
{{- end }}
