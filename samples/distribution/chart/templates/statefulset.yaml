{{- $name := include "panopticon.fullname" . }}
{{- $account := include "panopticon.serviceAccount" . | fromJson }}
{{- $clients := include "panopticon.clients" . | fromJson -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ quote $name }}
  labels: {{ include "panopticon.labels" . }}
spec:
  replicas: {{ .Values.replicas }}
  serviceName: {{ quote $name }}
  podManagementPolicy: Parallel
  selector:
    matchLabels: {{ include "panopticon.labels" . }}
  template:
    metadata:
      labels: {{ merge (include "panopticon.labels" . | fromYaml) (include "panopticon.strings" .Values.podLabels | fromJson) | toJson }}
      {{- $annotations := include "panopticon.strings" .Values.podAnnotations | fromJson }}
      {{- if $clients }}{{/* A client file is only read at the start. */}}
      {{- $_ := set $annotations "checksum/clients" (toJson $clients | sha256sum) }}
      {{- end }}
      {{- with $annotations }}
      annotations: {{ toJson . }}
      {{- end }}
    spec:
      {{- with .Values.nodeSelector }}
      nodeSelector: {{ include "panopticon.strings" . }}
      {{- end }}
      {{- range $key := list "tolerations" "affinity" "topologySpreadConstraints" "priorityClassName" }}
      {{- with index $.Values $key }}
      {{ $key }}: {{ toJson . }}
      {{- end }}
      {{- end }}
      {{- with $account.name }}
      serviceAccountName: {{ quote . }}
      {{- end }}
      automountServiceAccountToken: {{ eq (toString $account.automount) "true" }}
      imagePullSecrets: {{ toJson .Values.imagePullSecrets }}
      # The last address of a name is used only once its lookup has failed, so that must not take long.
      dnsConfig:
        options:
          - { name: timeout, value: "1" }
      {{- if not .Values.affinity }}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {{ include "panopticon.labels" . }}
      {{- end }}
      {{- with .Values.podSecurityContext }}
      securityContext: {{ toJson . }}
      {{- else }}
      securityContext:
        runAsNonRoot: true
        {{- if not ($.Capabilities.APIVersions.Has "security.openshift.io/v1") }}{{/* OpenShift chooses the ids. */}}
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        {{- end }}
        seccompProfile: { type: RuntimeDefault }
      {{- end }}
      {{- if not .Values.rules }}
      initContainers:
        - name: init
          args:
            - init
            - --wait
            {{- with .Values.cluster }}
            - {{ print "--cluster=" . | quote }}
            {{- end }}
            {{- if $clients.prometheus }}
            - --client=/etc/panopticon-prometheus/client.yaml
            {{- end }}
          {{- include "panopticon.container" . | nindent 10 }}
      {{- end }}
      containers:
        - name: panopticon
          args:
            - serve
            {{- if .Values.rules }}
            - /etc/panopticon/cluster.yaml
            {{- end }}
            - --host=0.0.0.0
            - --password-file=/etc/panopticon-login/password
            - {{ include "panopticon.externalUrl" . | print "--external-url=" | quote }}
            - --own-workload={{ .Release.Namespace }}/{{ $name }}
            # Prometheus scrapes the pod by its address, which is in brackets for IPv6.
            - --name=$(POD_IP)
            - --name=[$(POD_IP)]
            {{- $service := printf "%s.%s" $name .Release.Namespace }}
            {{- range list $name $service (print $service ".svc") (print $service ".svc.cluster.local") }}
            - --name={{ . }}
            {{- end }}
            {{- if include "panopticon.hasIngress" . }}
            {{- range .Values.ingress.hosts }}
            {{- with .host }}
            - {{ print "--name=" . | quote }}
            {{- end }}
            {{- end }}
            {{- end }}
            {{- if $clients.prometheus }}
            - --client=/etc/panopticon-prometheus/client.yaml
            {{- end }}
            {{- if $clients.alertmanager }}
            - --alertmanager=/etc/panopticon-alertmanager/client.yaml
            {{- else }}
            {{- range toStrings .Values.alertmanager | compact }}
            - {{ print "--alertmanager=" . | quote }}
            {{- end }}
            {{- end }}
            {{- range toStrings .Values.args }}
            - {{ quote . }}
            {{- end }}
          ports:
            - { name: http, containerPort: 8080 }
          startupProbe:
            httpGet: { path: /-/healthy, port: http }
            failureThreshold: 30
          livenessProbe:
            httpGet: { path: /-/healthy, port: http }
            timeoutSeconds: 5
          readinessProbe:
            httpGet: { path: /-/ready, port: http }
            timeoutSeconds: 5
          {{- include "panopticon.container" . | nindent 10 }}
      volumes:
        - { name: tmp, emptyDir: {} }
        - { name: login, secret: { secretName: {{ include "panopticon.secret" . | quote }} } }
        {{- if .Values.rules }}
        - { name: rules, configMap: { name: {{ quote $name }} } }
        {{- end }}
        {{- range $server, $client := $clients }}
        - name: {{ $server }}-client
          projected:
            sources:
              - secret: { name: {{ print $name "-clients" | quote }}, items: [{ key: {{ $server }}.yaml, path: client.yaml }] }
              {{- with $client.secret }}
              - secret: { name: {{ quote . }} }
              {{- end }}
        {{- end }}
        {{- range .Values.volumes }}
        - {{ toJson . }}
        {{- end }}
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: {{ quote .Values.storage.size }} } }
        {{- with .Values.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
