# Lets the status page through the network policies of kube-prometheus.
# Apply this only where those policies exist. Elsewhere, it would block all other clients.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: status-page-to-prometheus
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: prometheus, app.kubernetes.io/part-of: kube-prometheus }
  ingress:
    - from:
        - podSelector: { matchLabels: { app.kubernetes.io/name: status-page } }
      ports: [{ port: 9090 }]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: status-page-to-alertmanager
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: alertmanager, app.kubernetes.io/part-of: kube-prometheus }
  ingress:
    - from:
        - podSelector: { matchLabels: { app.kubernetes.io/name: status-page } }
      ports: [{ port: 9093 }]
