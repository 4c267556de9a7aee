# The image that you have built from samples/distribution/Dockerfile. Required. Give its name, or its parts:
# image: registry.example.org/panopticon:0.1.0
# image: { repository: registry.example.org/panopticon, tag: 0.1.0, pullPolicy: IfNotPresent }
imagePullSecrets: []

# The objects have the name of the release. nameOverride is appended unless that contains it, and fullnameOverride replaces it.
# Set them at the installation: a release that runs under the default names keeps them, and with them its volumes.
nameOverride: ""
fullnameOverride: ""

# The address of Prometheus. The default is that of kube-prometheus-stack in the same namespace.
prometheus: http://prometheus-operated:9090

# The address of Alertmanager, such as http://alertmanager-operated:9093, or a list with each of its pods.
# Without one, no alerts are sent.
alertmanager: ""

# For a server that needs credentials or TLS settings. `config` has the keys of a client file, except `servers`.
# Each key of `existingSecret` becomes a file, to which `config` can refer by that name.
prometheusClient:
  config: {}    # { basic_auth: { username: panopticon, password_file: password }, tls_config: { ca_file: ca.crt } }
  existingSecret: ""
alertmanagerClient:
  config: {}
  existingSecret: ""

# The text of cluster.yaml: --set-file rules=cluster.yaml. Without it, each replica writes its own at its first start.
rules: ""

# The id of the cluster in the rules of the first start. The default is the label `cluster` of the targets, or `kubernetes`.
cluster: ""

# The address of the page that alerts link to. While it has this default, the first host of the Ingress takes its place.
externalUrl: http://localhost:8080

# Further arguments of `panopticon serve`, such as --heartbeat or --deadline=30s.
args: []

# A Secret with the keys `username`, which must be admin, and `password`. Without it, the chart generates one.
# Set it if you deploy with `helm template`, as Argo CD does, because each run would generate another password.
existingSecret: ""

replicas: 2
storage:
  size: 5Gi
  className: ""
# 60% of the memory limit is the heap. A fleet needs about 10 MiB of heap for each cluster of twenty workloads,
# so 1Gi is for up to 60 such clusters, and 100 need 2Gi. See "Memory" in docs/operate/fleets.md.
resources:
  requests: { cpu: 100m, memory: 1Gi }
  limits: { memory: 1Gi }

# The page does not call the API of Kubernetes. Without `create` or `name`, the pods use the namespace's default account.
serviceAccount:
  create: false
  name: ""
  annotations: {}
  automount: false

# The page asks for its password behind the Ingress too, so give each host TLS.
ingress:
  enabled: false
  className: ""
  annotations: {}
  hosts: []    # [{ host: status.example.org, paths: [{ path: /, pathType: Prefix }] }]
  tls: []      # [{ secretName: status-tls, hosts: [status.example.org] }]

podAnnotations: {}
podLabels: {}

# These replace the defaults, which meet the restricted policies of Kubernetes and OpenShift.
podSecurityContext: {}
securityContext: {}

nodeSelector: {}
tolerations: []
affinity: {}    # replaces the default, which prefers a node for each replica
topologySpreadConstraints: []
priorityClassName: ""

# Further volumes, such as one with files that the rules include.
volumes: []
volumeMounts: []

# The ServiceMonitor and the alerts about Panopticon itself. They need the Prometheus Operator.
monitoring:
  enabled: true
  # The labels by which your Prometheus selects them. By default, they are read from the Prometheus in this namespace.
  # If there is none, they are `release: kube-prometheus-stack`. Set them if you deploy with `helm template`.
  labels: {}
