{{- if .Values.rules }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "panopticon.fullname" . | quote }}
  labels: {{ include "panopticon.labels" . }}
data:
  cluster.yaml: {{ toJson .Values.rules }}
{{- end }}
