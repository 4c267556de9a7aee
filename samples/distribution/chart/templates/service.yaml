apiVersion: v1
kind: Service
metadata:
  name: {{ include "panopticon.fullname" . | quote }}
  labels: {{ include "panopticon.labels" . }}
  {{- if include "panopticon.hasIngress" . }}
  annotations: { traefik.ingress.kubernetes.io/service.sticky.cookie: "true" }
  {{- end }}
spec:
  selector: {{ include "panopticon.labels" . }}
  sessionAffinity: ClientIP # the replicas have different histories and tokens
  ports:
    - { name: http, port: 8080, targetPort: http }
