{{- if not .Values.existingSecret }}
{{- if include "panopticon.isRenderedForCluster" . }}
{{- fail "Helm cannot look up the password here, as under Argo CD, so each sync would change it: create a Secret with username=admin and a password, and set existingSecret to its name. For a dry run, use --dry-run=server" }}
{{- end }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ quote .Release.Name }}
  labels: {{ include "panopticon.labels" . }}
data:
  username: {{ b64enc "admin" }}
  password: {{ lookup "v1" "Secret" .Release.Namespace .Release.Name | dig "data" "password" (randAlphaNum 24 | b64enc) | quote }}
{{- end }}
