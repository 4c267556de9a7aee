apiVersion: v1
kind: Service
metadata:
  name: {{ quote .Release.Name }}
  labels: {{ include "panopticon.labels" . }}
spec:
  selector: {{ include "panopticon.labels" . }}
  sessionAffinity: ClientIP # the replicas have different histories and tokens
  ports:
    - { name: http, port: 8080, targetPort: http }
