apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ quote .Release.Name }}
  labels: {{ include "panopticon.labels" . }}
spec:
  replicas: {{ .Values.replicas }}
  serviceName: {{ quote .Release.Name }}
  podManagementPolicy: Parallel
  selector:
    matchLabels: {{ include "panopticon.labels" . }}
  template:
    metadata:
      labels: {{ include "panopticon.labels" . }}
    spec:
      automountServiceAccountToken: false
      imagePullSecrets: {{ toJson .Values.imagePullSecrets }}
      # The last address of a name is used only once its lookup has failed, so that must not take long.
      dnsConfig:
        options:
          - { name: timeout, value: "1" }
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {{ include "panopticon.labels" . }}
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile: { type: RuntimeDefault }
      {{- if not .Values.rules }}
      initContainers:
        - name: init
          args: [init, --wait, {{ print "--cluster=" .Values.cluster | quote }}]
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
            - {{ required "set externalUrl to the address of the page" .Values.externalUrl | print "--external-url=" | quote }}
            - --own-workload={{ .Release.Namespace }}/{{ .Release.Name }}
            # Prometheus scrapes the pod by its address, which is in brackets for IPv6.
            - --name=$(POD_IP)
            - --name=[$(POD_IP)]
            {{- range toStrings .Values.alertmanager | compact }}
            - {{ print "--alertmanager=" . | quote }}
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
        - { name: rules, configMap: { name: {{ quote .Release.Name }} } }
        {{- end }}
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: {{ quote .Values.storage.size }} } }
        {{- with .Values.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
