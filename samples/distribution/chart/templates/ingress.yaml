{{- if include "panopticon.hasIngress" . }}
{{- $name := include "panopticon.fullname" . }}
{{- /* A controller bypasses the affinity of the Service, but a browser must stay with the replica that gave it a token. */}}
{{- $sticky := dict "nginx.ingress.kubernetes.io/affinity" "cookie" "nginx.ingress.kubernetes.io/affinity-mode" "persistent" }}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ quote $name }}
  labels: {{ include "panopticon.labels" . }}
  annotations: {{ include "panopticon.strings" .Values.ingress.annotations | fromJson | mergeOverwrite $sticky | toJson }}
spec:
  {{- with .Values.ingress.className }}
  ingressClassName: {{ quote . }}
  {{- end }}
  {{- with .Values.ingress.tls }}
  tls: {{ toJson . }}
  {{- end }}
  rules:
    {{- range .Values.ingress.hosts }}
    - host: {{ quote .host }}
      http:
        paths:
          {{- range .paths | default (list dict) }}
          - path: {{ .path | default "/" | quote }}
            pathType: {{ .pathType | default "Prefix" | quote }}
            backend: { service: { name: {{ quote $name }}, port: { name: http } } }
          {{- end }}
    {{- end }}
{{- end }}
