{{- if not .Values.existingSecret }}
{{- if include "panopticon.isRenderedForCluster" . }}
{{- fail "Helm cannot look up the password here, as under Argo CD, helm diff and helmfile, so each sync would change it: create a Secret with username=admin and a password, and set existingSecret to its name. For a dry run or a diff, use --dry-run=server" }}
{{- end }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "panopticon.fullname" . | quote }}
  labels: {{ include "panopticon.labels" . }}
data:
  username: {{ b64enc "admin" }}
  password: {{ lookup "v1" "Secret" .Release.Namespace (include "panopticon.fullname" .) | dig "data" "password" (randAlphaNum 24 | b64enc) | quote }}
{{- end }}
