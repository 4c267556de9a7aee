{{- if not .Values.existingSecret }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ quote .Release.Name }}
  labels: {{ include "panopticon.labels" . }}
data:
  username: {{ b64enc "admin" }}
  password: {{ lookup "v1" "Secret" .Release.Namespace .Release.Name | dig "data" "password" (randAlphaNum 24 | b64enc) | quote }}
{{- end }}
