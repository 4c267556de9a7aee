# The status page on Kubernetes; see docs/operate/status-page-setup.md. Change the lines marked EDIT.
apiVersion: apps/v1
kind: Deployment # unlike a StatefulSet, it replaces a pod whose node is dead
metadata:
  name: status-page
spec:
  # Each replica needs a volume of its own. For a pair, use kustomization.yaml.
  replicas: 1
  strategy: { type: Recreate } # only one page can open the database
  selector:
    matchLabels: { app.kubernetes.io/name: status-page }
  template:
    metadata:
      labels: { app.kubernetes.io/name: status-page }
    spec:
      automountServiceAccountToken: false
      # With a grace period, the pod of a dead node stays Terminating and never releases its volume.
      terminationGracePeriodSeconds: 0
      tolerations: # instead of five minutes
        - { key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 30 }
        - { key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 30 }
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: status-page
          image: registry.example.org/status-page:0.1.0 # EDIT
          args:
            - --host=0.0.0.0
            - --proxy=192.0.2.0/24 # EDIT: the addresses that the proxy's pods can have
            - --metrics-from=192.0.2.0/24 # EDIT: those of Prometheus
            - --user-header=X-Forwarded-Email
            - --external-url=https://example.org/status # EDIT
            - --alertmanager=http://alertmanager-main-0.alertmanager-operated:9093 # EDIT: each pod of Alertmanager, by its name
            - --alertmanager=http://alertmanager-main-1.alertmanager-operated:9093
            - --alertmanager=http://alertmanager-main-2.alertmanager-operated:9093
            - --heartbeat
            - --own-workload=$(NAMESPACE)/status-page
          env:
            - { name: NAMESPACE, valueFrom: { fieldRef: { fieldPath: metadata.namespace } } }
            - { name: JAVA_TOOL_OPTIONS, value: "-XX:MaxRAMPercentage=60" }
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
          resources:
            requests: { cpu: 100m, memory: 1Gi }
            limits: { memory: 1Gi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: rules, mountPath: /etc/panopticon, readOnly: true }
            - { name: data, mountPath: /var/lib/panopticon }
            - { name: tmp, mountPath: /tmp }
      volumes:
        - { name: rules, configMap: { name: status-page } }
        - { name: tmp, emptyDir: {} }
        - { name: data, persistentVolumeClaim: { claimName: data-status-page-0 } }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: data-status-page-0 # the name that the StatefulSet of earlier releases gave it
spec:
  accessModes: [ReadWriteOnce]
  resources: { requests: { storage: 5Gi } }
---
apiVersion: v1
kind: Service
metadata:
  name: status-page
  labels: { app.kubernetes.io/name: status-page }
spec:
  selector: { app.kubernetes.io/name: status-page }
  ports:
    - { name: http, port: 8080, targetPort: http }
---
# Any pod in the range of --proxy could name a user, so only the proxy and Prometheus may connect.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: status-page
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: status-page }
  ingress:
    - from:
        - podSelector: { matchLabels: { app.kubernetes.io/name: oauth2-proxy } } # EDIT
        - podSelector: { matchLabels: { app.kubernetes.io/name: prometheus } }
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: status-page # EDIT: add the labels that your Prometheus selects
spec:
  selector:
    matchLabels: { app.kubernetes.io/name: status-page }
  endpoints:
    - { port: http, honorLabels: true }
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: status-page # EDIT: add the labels that your Prometheus selects
spec:
  groups:
    - name: status-page
      rules:
        - alert: StatusPageStopped
          # With an --interval above 30s, replace the 120 seconds with four intervals.
          expr: >-
            up{job="status-page"} == 0
            or absent(up{job="status-page"})
            or panopticon_status_age_seconds{job="status-page"} > 120
          for: 2m
          labels:
            severity: critical
          annotations:
            summary: A status page has stopped. Without a second replica, so have the alerts.
            runbook: "First: `kubectl -n monitoring logs -l app.kubernetes.io/name=status-page --tail 50`."
        - alert: StatusPageCannotAlert
          expr: panopticon_alert_delivery_failing{job="status-page"} == 1
          for: 2m
          labels:
            severity: critical
          annotations:
            summary: The alerts of the status page reach no Alertmanager.
            runbook: "First: `kubectl -n monitoring logs -l app.kubernetes.io/name=status-page --tail 50`."
        - alert: StatusPageRefusesRules
          expr: panopticon_rules_last_reload_successful{job="status-page"} == 0
          for: 2m
          labels:
            severity: warning
          annotations:
            summary: The changed rule files are invalid. The status page keeps the old rules, but a restart would fail.
            runbook: "First: `kubectl -n monitoring logs -l app.kubernetes.io/name=status-page --tail 50`."
