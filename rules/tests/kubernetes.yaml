# Kubernetes, three machines with a control plane.
panopticon-tests: 1
rules: ../kubernetes.yaml
samples: |
  up{job="apiserver",instance="k1:6443"} 1
  aggregator_unavailable_apiservice{job="apiserver",instance="k1:6443",name="v1.apps"} 0
  up{job="apiserver",instance="k2:6443"} 1
  up{job="apiserver",instance="k3:6443"} 1
  up{job="kube-scheduler",instance="k1:10259"} 1
  up{job="kube-scheduler",instance="k2:10259"} 1
  up{job="kube-scheduler",instance="k3:10259"} 1
  up{job="kube-controller-manager",instance="k1:10257"} 1
  up{job="kube-controller-manager",instance="k2:10257"} 1
  up{job="kube-controller-manager",instance="k3:10257"} 1
  up{job="kubelet",instance="k1:10250",metrics_path="/metrics"} 1
  up{job="kubelet",instance="k2:10250",metrics_path="/metrics"} 1
  up{job="kubelet",instance="k3:10250",metrics_path="/metrics"} 1
  up{job="kubelet",instance="k1:10250",metrics_path="/metrics/cadvisor"} 1
  up{job="kubelet",instance="k2:10250",metrics_path="/metrics/cadvisor"} 1
  up{job="kubelet",instance="k3:10250",metrics_path="/metrics/cadvisor"} 1
  up{job="kube-state-metrics",instance="s:8080"} 1 1700000000000
  leader_election_master_status{job="kube-scheduler",instance="k1:10259",name="kube-scheduler"} 1
  leader_election_master_status{job="kube-scheduler",instance="k2:10259",name="kube-scheduler"} 0
  leader_election_master_status{job="kube-controller-manager",instance="k2:10257",name="kube-controller-manager"} 1
  leader_election_master_status{job="kube-controller-manager",instance="k3:10257",name="kube-controller-manager"} 0
  kube_node_status_condition{job="kube-state-metrics",instance="s:8080",node="k1",condition="Ready",status="true"} 1
  kube_node_status_condition{job="kube-state-metrics",instance="s:8080",node="k2",condition="Ready",status="true"} 1
  kube_node_status_condition{job="kube-state-metrics",instance="s:8080",node="k3",condition="Ready",status="true"} 1
  kube_node_status_condition{job="kube-state-metrics",instance="s:8080",node="k1",condition="MemoryPressure",status="true"} 0
  kube_node_status_condition{job="kube-state-metrics",instance="s:8080",node="k2",condition="MemoryPressure",status="true"} 0
  kube_node_status_condition{job="kube-state-metrics",instance="s:8080",node="k3",condition="MemoryPressure",status="true"} 0
  kube_node_status_condition{job="kube-state-metrics",instance="s:8080",node="k1",condition="DiskPressure",status="true"} 0
  kube_node_status_condition{job="kube-state-metrics",instance="s:8080",node="k2",condition="DiskPressure",status="true"} 0
  kube_node_status_condition{job="kube-state-metrics",instance="s:8080",node="k3",condition="DiskPressure",status="true"} 0
  kube_node_status_condition{job="kube-state-metrics",instance="s:8080",node="k1",condition="Ready",status="false"} 0
  kube_node_status_condition{job="kube-state-metrics",instance="s:8080",node="k2",condition="Ready",status="false"} 0
  kube_node_status_condition{job="kube-state-metrics",instance="s:8080",node="k3",condition="Ready",status="false"} 0
  kube_node_spec_unschedulable{job="kube-state-metrics",instance="s:8080",node="k1"} 0
  kube_node_spec_unschedulable{job="kube-state-metrics",instance="s:8080",node="k2"} 0
  kube_node_spec_unschedulable{job="kube-state-metrics",instance="s:8080",node="k3"} 0
  kube_deployment_spec_replicas{job="kube-state-metrics",instance="s:8080",namespace="kube-system",deployment="coredns"} 2
  kube_deployment_spec_replicas{job="kube-state-metrics",instance="s:8080",namespace="shop",deployment="web"} 98
  kube_deployment_status_replicas_available{job="kube-state-metrics",instance="s:8080",namespace="kube-system",deployment="coredns"} 2
  kube_deployment_status_replicas_available{job="kube-state-metrics",instance="s:8080",namespace="shop",deployment="web"} 98
  up{job="other",instance="x:1"} 0
  leader_election_master_status{job="kube-scheduler",instance="k1:10259",name="cloud-controller"} 1
  leader_election_master_status{job="kube-scheduler",instance="k1:10259",name="kube-controller-manager"} 1
  leader_election_master_status{job="kube-controller-manager",instance="k1:10257",name="cloud-controller"} 1
  leader_election_master_status{job="kube-controller-manager",instance="k1:10257",name="kube-scheduler"} 1
  kube_lease_renew_time{job="kube-state-metrics",instance="s:8080",namespace="old",lease="old-operator"} 1600000000
  kube_node_status_condition{job="kube-state-metrics",instance="s:8080",node="k1",condition="MemoryPressure",status="false"} 1
tests:
  all works:
    parameters: &usual { kubernetes_servers: 3, kubernetes_nodes: 3 }
    expect: { cluster: healthy, kubernetes/api-servers: healthy, kubernetes/one-scheduler: healthy, kubernetes/nodes: healthy }
    root-causes: []
  a machine is gone:
    parameters: *usual
    without: k3
    expect: { kubernetes: warning, kubernetes/api-servers: warning, kubernetes/schedulers: warning, kubernetes/controllers: warning, kubernetes/one-controller: healthy, kubernetes/kubelets: warning, kubernetes/nodes: warning, kubernetes/nodes/k3: silent }
  a node is not ready:
    parameters: *usual
    set: { 'kube_node_status_condition{node="k3",condition="Ready",status="true"}': 0 }
    expect: { kubernetes/nodes: warning, kubernetes/nodes/k3: critical }
  all machines are gone:
    parameters: *usual
    without: [k1, k2, k3, s]
    expect: { kubernetes: critical, kubernetes/api-servers: critical, kubernetes/schedulers: critical, kubernetes/controllers: critical, kubernetes/one-scheduler: critical, kubernetes/one-controller: critical, kubernetes/leases: critical, kubernetes/kubelets: critical, kubernetes/state-metrics: unknown, kubernetes/nodes: unknown, kubernetes/pressure: unknown, kubernetes/pods: unknown }
  no API server answers:
    parameters: *usual
    set: { 'up{job="apiserver"}': 0 }
    expect: { kubernetes/api-servers: critical }
  no scheduler answers:
    parameters: *usual
    set: { 'up{job="kube-scheduler"}': 0 }
    expect: { kubernetes/schedulers: warning }
  no controller manager answers:
    parameters: *usual
    set: { 'up{job="kube-controller-manager"}': 0 }
    expect: { kubernetes/controllers: warning }
  a kubelet answers on one of two paths:
    parameters: *usual
    set: { 'up{job="kubelet",instance="k2:10250",metrics_path="/metrics"}': 0 }
    expect: { kubernetes/kubelets: warning, kubernetes/kubelets/k2: critical }
  kube-state-metrics does not answer, and nobody knows the nodes:
    parameters: *usual
    set: { 'up{job="kube-state-metrics"}': 0 }
    remove: kube_node_status_condition
    expect: { kubernetes/state-metrics: unknown, kubernetes/nodes: unknown, kubernetes/pods: unknown, kubernetes: unknown }
  one of two kube-state-metrics does not answer:
    parameters: *usual
    add: { 'up{job="kube-state-metrics",instance="t:8080"}': 0 }
    expect: { kubernetes/state-metrics: healthy }
  two schedulers lead:
    parameters: *usual
    set: { 'leader_election_master_status{name="kube-scheduler"}': 1 }
    expect: { kubernetes/one-scheduler: critical, kubernetes/one-controller: healthy }
  no controller manager leads:
    parameters: *usual
    set: { 'leader_election_master_status{name="kube-controller-manager"}': 0 }
    expect: { kubernetes/one-controller: critical, kubernetes/one-scheduler: healthy }
  two nodes are not ready:
    parameters: *usual
    set: { 'kube_node_status_condition{node=~"k[23]",condition="Ready",status="true"}': 0 }
    expect: { kubernetes/nodes: critical }
  a node is short of memory:
    parameters: *usual
    set: { 'kube_node_status_condition{node="k2",condition="MemoryPressure"}': 1 }
    expect: { kubernetes/pressure: warning, kubernetes/nodes: healthy }
  five nodes are expected:
    parameters: { kubernetes_servers: 3, kubernetes_nodes: 5 }
    expect: { kubernetes/nodes: warning, kubernetes/kubelets: warning, kubernetes/api-servers: healthy }
  trouble that stays:
    parameters: *usual
    steps:
      - at: 1m
        set: { up: 0, leader_election_master_status: 0, 'kube_node_status_condition{condition="DiskPressure"}': 1, 'kube_node_status_condition{condition="Ready",status="true"}': 0, kube_deployment_status_replicas_available: 0 }
        expect: { kubernetes: healthy }
      - { at: 1m59s, expect: { kubernetes: healthy } }
      - { at: 2m, expect: { kubernetes/api-servers: critical, kubernetes/schedulers: warning, kubernetes/controllers: warning, kubernetes/one-scheduler: critical, kubernetes/one-controller: critical, kubernetes/pressure: healthy } }
      - { at: 5m59s, expect: { kubernetes/state-metrics: healthy, kubernetes/pressure: healthy, kubernetes/pods: healthy } }
      - { at: 6m, expect: { kubernetes/state-metrics: unknown, kubernetes/pressure: warning, kubernetes/pods: critical, kubernetes/nodes: healthy } }
      - { at: 10m59s, expect: { kubernetes/nodes: healthy, kubernetes/kubelets: healthy } }
      - { at: 11m, expect: { kubernetes/nodes: critical, kubernetes/kubelets: critical } }
  outage, no pod runs after a bad image or an expired registry secret:
    parameters: *usual
    set: { kube_deployment_status_replicas_available: 0 }
    expect: { kubernetes/pods: critical, kubernetes/nodes: healthy, kubernetes: critical }
  most pods run, and one application has lost a quarter of all:
    parameters: *usual
    set: { 'kube_deployment_status_replicas_available{deployment="web"}': 73 }
    expect: { kubernetes/pods: healthy }
  fewer than three quarters of the pods run:
    parameters: *usual
    set: { 'kube_deployment_status_replicas_available{deployment="web"}': 72 }
    expect: { kubernetes/pods: warning }
  a quarter of the pods runs:
    parameters: *usual
    set: { 'kube_deployment_status_replicas_available{deployment="web"}': 23 }
    expect: { kubernetes/pods: warning }
  less than a quarter of the pods runs:
    parameters: *usual
    set: { 'kube_deployment_status_replicas_available{deployment="web"}': 22 }
    expect: { kubernetes/pods: critical }
  a cluster without deployments:
    parameters: *usual
    remove: '{__name__=~"kube_deployment_.*"}'
    expect: { kubernetes/pods: healthy }
  managed control plane, and nobody may scrape schedulers and controller managers:
    parameters: *usual
    remove: &unscraped ['{job=~"kube-scheduler|kube-controller-manager"}']
    expect: { cluster: healthy, kubernetes/schedulers: healthy, kubernetes/controllers: healthy, kubernetes/one-scheduler: healthy, kubernetes/one-controller: healthy }
  outage, managed control plane whose scheduler no longer renews its lease:
    parameters: *usual
    remove: *unscraped
    add: &leases
      'kube_lease_renew_time{job="kube-state-metrics",instance="s:8080",namespace="kube-system",lease="kube-scheduler"}': 1699999910
      'kube_lease_renew_time{job="kube-state-metrics",instance="s:8080",namespace="kube-system",lease="kube-controller-manager"}': 1699999999
    expect: { kubernetes/leases: critical, kubernetes: critical }
  everyday event, a lease changes hands, and Prometheus scrapes once a minute:
    parameters: *usual
    add: *leases
    set: { 'kube_lease_renew_time{lease="kube-scheduler"}': 1699999911 }
    expect: { cluster: healthy, kubernetes/leases: healthy }
  a lease that is no longer renewed:
    parameters: *usual
    add: *leases
    set: { kube_lease_renew_time: 1699999970 }
    steps:
      - { at: 59s, expect: { kubernetes/leases: healthy } }
      - { at: 1m, expect: { kubernetes/leases: healthy } }
      - { at: 1m59s, expect: { kubernetes/leases: healthy } }
      - { at: 2m, expect: { kubernetes/leases: critical } }
  kubeadm lets schedulers and controller managers listen on 127.0.0.1 only, and their leases are renewed:
    parameters: *usual
    set: &refused { 'up{job=~"kube-scheduler|kube-controller-manager"}': 0 }
    remove: leader_election_master_status
    add:
      'kube_lease_renew_time{job="kube-state-metrics",instance="s:8080",namespace="kube-system",lease="kube-scheduler"}': 1699999911
      'kube_lease_renew_time{job="kube-state-metrics",instance="s:8080",namespace="kube-system",lease="kube-controller-manager"}': 1699999911
    expect: { kubernetes/schedulers: warning, kubernetes/controllers: warning, kubernetes/one-scheduler: healthy, kubernetes/one-controller: healthy, kubernetes/leases: healthy }
  they listen on 127.0.0.1 only, and their leases are 90 seconds old:
    parameters: *usual
    set: *refused
    remove: leader_election_master_status
    add:
      'kube_lease_renew_time{job="kube-state-metrics",instance="s:8080",namespace="kube-system",lease="kube-scheduler"}': 1699999910
      'kube_lease_renew_time{job="kube-state-metrics",instance="s:8080",namespace="kube-system",lease="kube-controller-manager"}': 1699999910
    expect: { kubernetes/one-scheduler: critical, kubernetes/one-controller: critical, kubernetes/leases: critical }
  outage, schedulers and controller managers are dead:
    parameters: *usual
    set: *refused
    remove: leader_election_master_status
    expect: { kubernetes/one-scheduler: critical, kubernetes/one-controller: critical, kubernetes: critical }
  everyday event, a node is cordoned and restarts for an upgrade:
    parameters: *usual
    set: { 'kube_node_spec_unschedulable{node="k3"}': 1, 'kube_node_status_condition{node="k3",condition="Ready",status="true"}': 0 }
    expect: { kubernetes/nodes: healthy, cluster: healthy }
  everyday event, the pod of kube-state-metrics moves to another node, and a machine is replaced:
    parameters: *usual
    steps:
      - at: 1m
        remove: ['{job="kube-state-metrics"}', '{job="kubelet",instance="k3:10250"}']
        expect: { cluster: healthy }
      - { at: 5m59s, expect: { cluster: healthy } }
  everyday event, two more nodes join:
    parameters: *usual
    add:
      'up{job="kubelet",instance="k4:10250"}': 1
      'up{job="kubelet",instance="k5:10250"}': 1
      'kube_node_status_condition{job="kube-state-metrics",instance="s:8080",node="k4",condition="Ready",status="true"}': 1
      'kube_node_status_condition{job="kube-state-metrics",instance="s:8080",node="k5",condition="Ready",status="true"}': 1
    expect: { cluster: healthy }
  outage, one of three control plane machines is left:
    parameters: *usual
    without: [k2, k3]
    expect: { kubernetes/api-servers: warning, kubernetes/schedulers: warning, kubernetes/controllers: warning }
  two controller managers lead:
    parameters: *usual
    set: { 'leader_election_master_status{job="kube-controller-manager",name="kube-controller-manager"}': 1 }
    expect: { kubernetes/one-controller: critical }
  no node has registered:
    parameters: *usual
    remove: 'kube_node_status_condition{condition="Ready",status="true"}'
    expect: { kubernetes/pods: unknown, kubernetes/nodes: unknown }
  the only scheduler and controller manager that answer have not joined the election:
    parameters: *usual
    remove: leader_election_master_status
    set: { 'up{job=~"kube-scheduler|kube-controller-manager",instance=~"k[23]:.*"}': 0 }
    expect: { kubernetes/one-scheduler: critical, kubernetes/one-controller: critical }
  a single server runs with --leader-elect=false, as in minikube:
    parameters: { kubernetes_servers: 1, kubernetes_nodes: 1 }
    remove: &alone [leader_election_master_status, 'up{instance=~"k[23]:.*"}']
    expect: { cluster: healthy }
  outage, a single server without elections has lost its scheduler and controller manager:
    parameters: { kubernetes_servers: 1, kubernetes_nodes: 1 }
    remove: *alone
    set: *refused
    expect: { kubernetes/one-scheduler: critical, kubernetes/one-controller: critical }
  one instance is no target any more:
    parameters: *usual
    remove: '{instance="k3:6443"}'
    expect: { kubernetes/api-servers: warning }
