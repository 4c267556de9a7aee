{{- with include "panopticon.clients" . | fromJson }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ print (include "panopticon.fullname" $) "-clients" | quote }}
  labels: {{ include "panopticon.labels" $ }}
data:
  {{- range $server, $client := . }}
  {{ $server }}.yaml: {{ toYaml $client.config | b64enc | quote }}
  {{- end }}
{{- end }}
