{{- if .Values.rules }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ quote .Release.Name }}
  labels: {{ include "panopticon.labels" . }}
data:
  cluster.yaml: {{ toJson .Values.rules }}
{{- end }}
