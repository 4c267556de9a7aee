# Workloads of three nodes. The namespace kube-node-lease does not count: nothing in it works.
panopticon-tests: 1
rules: ../kubernetes-workloads.yaml
samples: |
  up{job="kube-state-metrics",instance="10.4.0.9:8080"} 1
  kube_node_info{job="kube-state-metrics",instance="10.4.0.9:8080",node="n1"} 1
  up{job="kubelet",instance="n1:10250",metrics_path="/metrics"} 1
  up{job="kubelet",instance="n2:10250",metrics_path="/metrics"} 1
  up{job="kubelet",instance="n3:10250",metrics_path="/metrics"} 1
  kube_deployment_spec_replicas{job="kube-state-metrics",instance="10.4.0.9:8080",namespace="shop",deployment="web"} 4
  kube_deployment_status_replicas_available{job="kube-state-metrics",instance="10.4.0.9:8080",namespace="shop",deployment="web"} 4
  kube_deployment_status_replicas_updated{job="kube-state-metrics",instance="10.4.0.9:8080",namespace="shop",deployment="web"} 4
  kube_deployment_status_replicas{job="kube-state-metrics",instance="10.4.0.9:8080",namespace="shop",deployment="web"} 4
  kube_deployment_status_condition{job="kube-state-metrics",instance="10.4.0.9:8080",namespace="shop",deployment="web",reason="MinimumReplicasAvailable",condition="Available",status="true"} 1
  kube_deployment_status_condition{job="kube-state-metrics",instance="10.4.0.9:8080",namespace="shop",deployment="web",reason="NewReplicaSetAvailable",condition="Progressing",status="false"} 0
  kube_deployment_spec_replicas{job="kube-state-metrics",instance="10.4.0.9:8080",namespace="shop",deployment="report"} 0
  kube_deployment_status_replicas_available{job="kube-state-metrics",instance="10.4.0.9:8080",namespace="shop",deployment="report"} 0
  kube_deployment_status_replicas_updated{job="kube-state-metrics",instance="10.4.0.9:8080",namespace="shop",deployment="report"} 0
  kube_deployment_status_condition{job="kube-state-metrics",instance="10.4.0.9:8080",namespace="shop",deployment="report",reason="MinimumReplicasAvailable",condition="Available",status="true"} 1
  kube_deployment_status_condition{job="kube-state-metrics",instance="10.4.0.9:8080",namespace="shop",deployment="report",reason="NewReplicaSetAvailable",condition="Progressing",status="false"} 0
  kube_deployment_spec_replicas{job="kube-state-metrics",instance="10.4.0.9:8080",namespace="kube-node-lease",deployment="probe"} 1
  kube_deployment_status_replicas_available{job="kube-state-metrics",instance="10.4.0.9:8080",namespace="kube-node-lease",deployment="probe"} 0
  kube_deployment_status_replicas_updated{job="kube-state-metrics",instance="10.4.0.9:8080",namespace="kube-node-lease",deployment="probe"} 1
  kube_deployment_status_condition{job="kube-state-metrics",instance="10.4.0.9:8080",namespace="kube-node-lease",deployment="probe",reason="MinimumReplicasAvailable",condition="Available",status="true"} 0
  kube_deployment_status_condition{job="kube-state-metrics",instance="10.4.0.9:8080",namespace="kube-node-lease",deployment="probe",reason="NewReplicaSetAvailable",condition="Progressing",status="false"} 0
  kube_statefulset_replicas{job="kube-state-metrics",instance="10.4.0.9:8080",namespace="shop",statefulset="db"} 3
  kube_statefulset_status_replicas_ready{job="kube-state-metrics",instance="10.4.0.9:8080",namespace="shop",statefulset="db"} 3
  kube_daemonset_status_desired_number_scheduled{job="kube-state-metrics",instance="10.4.0.9:8080",namespace="kube-system",daemonset="network"} 3
  kube_daemonset_status_number_ready{job="kube-state-metrics",instance="10.4.0.9:8080",namespace="kube-system",daemonset="network"} 3
  kube_persistentvolumeclaim_access_mode{job="kube-state-metrics",instance="10.4.0.9:8080",namespace="shop",persistentvolumeclaim="models",access_mode="ReadOnlyMany"} 1
  kubelet_volume_stats_available_bytes{job="kubelet",instance="n1:10250",metrics_path="/metrics",namespace="shop",persistentvolumeclaim="data-db-0"} 40e9
  kubelet_volume_stats_capacity_bytes{job="kubelet",instance="n1:10250",metrics_path="/metrics",namespace="shop",persistentvolumeclaim="data-db-0"} 100e9
  kubelet_volume_stats_used_bytes{job="kubelet",instance="n1:10250",metrics_path="/metrics",namespace="shop",persistentvolumeclaim="data-db-0"} 60e9
  kubelet_volume_stats_inodes_free{job="kubelet",instance="n1:10250",metrics_path="/metrics",namespace="shop",persistentvolumeclaim="data-db-0"} 900000
  kubelet_volume_stats_inodes{job="kubelet",instance="n1:10250",metrics_path="/metrics",namespace="shop",persistentvolumeclaim="data-db-0"} 1000000
  kubelet_volume_stats_inodes_used{job="kubelet",instance="n1:10250",metrics_path="/metrics",namespace="shop",persistentvolumeclaim="data-db-0"} 100000
  kubelet_volume_stats_available_bytes{job="kubelet",instance="n2:10250",metrics_path="/metrics",namespace="shop",persistentvolumeclaim="data-db-1"} 40e9
  kubelet_volume_stats_capacity_bytes{job="kubelet",instance="n2:10250",metrics_path="/metrics",namespace="shop",persistentvolumeclaim="data-db-1"} 100e9
  kubelet_volume_stats_used_bytes{job="kubelet",instance="n2:10250",metrics_path="/metrics",namespace="shop",persistentvolumeclaim="data-db-1"} 60e9
  kubelet_volume_stats_inodes_free{job="kubelet",instance="n2:10250",metrics_path="/metrics",namespace="shop",persistentvolumeclaim="data-db-1"} 900000
  kubelet_volume_stats_inodes{job="kubelet",instance="n2:10250",metrics_path="/metrics",namespace="shop",persistentvolumeclaim="data-db-1"} 1000000
  kubelet_volume_stats_inodes_used{job="kubelet",instance="n2:10250",metrics_path="/metrics",namespace="shop",persistentvolumeclaim="data-db-1"} 100000
  kubelet_volume_stats_available_bytes{job="kubelet",instance="n1:10250",metrics_path="/metrics",namespace="shop",persistentvolumeclaim="models"} 0
  kubelet_volume_stats_capacity_bytes{job="kubelet",instance="n1:10250",metrics_path="/metrics",namespace="shop",persistentvolumeclaim="models"} 50e9
  kubelet_volume_stats_used_bytes{job="kubelet",instance="n1:10250",metrics_path="/metrics",namespace="shop",persistentvolumeclaim="models"} 50e9
  kubelet_volume_stats_inodes_free{job="kubelet",instance="n1:10250",metrics_path="/metrics",namespace="shop",persistentvolumeclaim="models"} 0
  kubelet_volume_stats_inodes{job="kubelet",instance="n1:10250",metrics_path="/metrics",namespace="shop",persistentvolumeclaim="models"} 1000
  kubelet_volume_stats_inodes_used{job="kubelet",instance="n1:10250",metrics_path="/metrics",namespace="shop",persistentvolumeclaim="models"} 1000
  kubelet_volume_stats_available_bytes{job="kubelet",instance="n2:10250",metrics_path="/metrics",namespace="shop",persistentvolumeclaim="models"} 0
  kubelet_volume_stats_capacity_bytes{job="kubelet",instance="n2:10250",metrics_path="/metrics",namespace="shop",persistentvolumeclaim="models"} 50e9
  kubelet_volume_stats_used_bytes{job="kubelet",instance="n2:10250",metrics_path="/metrics",namespace="shop",persistentvolumeclaim="models"} 50e9
  kubelet_volume_stats_inodes_free{job="kubelet",instance="n2:10250",metrics_path="/metrics",namespace="shop",persistentvolumeclaim="models"} 0
  kubelet_volume_stats_inodes{job="kubelet",instance="n2:10250",metrics_path="/metrics",namespace="shop",persistentvolumeclaim="models"} 1000
  kubelet_volume_stats_inodes_used{job="kubelet",instance="n2:10250",metrics_path="/metrics",namespace="shop",persistentvolumeclaim="models"} 1000
  kubelet_volume_stats_available_bytes{job="kubelet",instance="n3:10250",metrics_path="/metrics",namespace="shop",persistentvolumeclaim="raw-0"} 0
  kubelet_volume_stats_capacity_bytes{job="kubelet",instance="n3:10250",metrics_path="/metrics",namespace="shop",persistentvolumeclaim="raw-0"} 500e9
  kubelet_volume_stats_used_bytes{job="kubelet",instance="n3:10250",metrics_path="/metrics",namespace="shop",persistentvolumeclaim="raw-0"} 0
  kube_statefulset_replicas{job="kube-state-metrics",instance="10.4.0.9:8080",namespace="shop",statefulset="search"} 3
  kube_statefulset_status_replicas_ready{job="kube-state-metrics",instance="10.4.0.9:8080",namespace="shop",statefulset="search"} 3
  kube_statefulset_replicas{job="kube-state-metrics",instance="10.4.0.9:8080",namespace="shop",statefulset="queue"} 3
  kube_statefulset_status_replicas_ready{job="kube-state-metrics",instance="10.4.0.9:8080",namespace="shop",statefulset="queue"} 3
  kube_daemonset_status_desired_number_scheduled{job="kube-state-metrics",instance="10.4.0.9:8080",namespace="kube-system",daemonset="logs"} 3
  kube_daemonset_status_number_ready{job="kube-state-metrics",instance="10.4.0.9:8080",namespace="kube-system",daemonset="logs"} 3
  kube_daemonset_status_desired_number_scheduled{job="kube-state-metrics",instance="10.4.0.9:8080",namespace="kube-system",daemonset="metrics"} 3
  kube_daemonset_status_number_ready{job="kube-state-metrics",instance="10.4.0.9:8080",namespace="kube-system",daemonset="metrics"} 3
  kube_deployment_status_condition{job="kube-state-metrics",instance="10.4.0.9:8080",namespace="shop",deployment="web",reason="MinimumReplicasAvailable",condition="Available",status="false"} 0
  kube_deployment_status_condition{job="kube-state-metrics",instance="10.4.0.9:8080",namespace="shop",deployment="web",reason="NewReplicaSetAvailable",condition="Progressing",status="true"} 1
  kube_persistentvolumeclaim_access_mode{job="kube-state-metrics",instance="10.4.0.9:8080",namespace="shop",persistentvolumeclaim="data-db-0",access_mode="ReadWriteOnce"} 1
  kube_statefulset_replicas{job="kube-state-metrics",instance="10.4.0.9:8080",namespace="kube-node-lease",statefulset="test"} 1
  kube_statefulset_status_replicas_ready{job="kube-state-metrics",instance="10.4.0.9:8080",namespace="kube-node-lease",statefulset="test"} 0
  kube_daemonset_status_desired_number_scheduled{job="kube-state-metrics",instance="10.4.0.9:8080",namespace="kube-node-lease",daemonset="test"} 1
  kube_daemonset_status_number_ready{job="kube-state-metrics",instance="10.4.0.9:8080",namespace="kube-node-lease",daemonset="test"} 0
  kubelet_volume_stats_available_bytes{job="kubelet",instance="n3:10250",metrics_path="/metrics",namespace="kube-node-lease",persistentvolumeclaim="test"} 0
  kubelet_volume_stats_capacity_bytes{job="kubelet",instance="n3:10250",metrics_path="/metrics",namespace="kube-node-lease",persistentvolumeclaim="test"} 9
  kubelet_volume_stats_used_bytes{job="kubelet",instance="n3:10250",metrics_path="/metrics",namespace="kube-node-lease",persistentvolumeclaim="test"} 9
  kubelet_volume_stats_inodes_free{job="kubelet",instance="n3:10250",metrics_path="/metrics",namespace="kube-node-lease",persistentvolumeclaim="test"} 0
  kubelet_volume_stats_inodes{job="kubelet",instance="n3:10250",metrics_path="/metrics",namespace="kube-node-lease",persistentvolumeclaim="test"} 9
  kubelet_volume_stats_inodes_used{job="kubelet",instance="n3:10250",metrics_path="/metrics",namespace="kube-node-lease",persistentvolumeclaim="test"} 9
tests:
  everything runs, one deployment is scaled to 0, a read-only volume is full, and a block device has no file system:
    expect: { cluster: healthy, kubernetes-workloads/up: healthy, kubernetes-workloads/kubelets: healthy, kubernetes-workloads/deployments: healthy, kubernetes-workloads/missing-pods: healthy, kubernetes-workloads/rollouts: healthy, kubernetes-workloads/stateful-sets: healthy, kubernetes-workloads/daemon-sets: healthy, kubernetes-workloads/volumes: healthy, kubernetes-workloads/inodes: healthy }
    root-causes: []
  outage, no pod of a deployment is available:
    set:
      'kube_deployment_status_replicas_available{deployment="web"}': 0
      'kube_deployment_status_condition{deployment="web",condition="Available",status="true"}': 0
    expect: { kubernetes-workloads/deployments: critical, kubernetes-workloads/missing-pods: warning, cluster: critical }
    root-causes: [kubernetes-workloads]
  outage, no pod of a deployment that may lose all of them:
    set: { 'kube_deployment_status_replicas_available{deployment="web"}': 0 }
    expect: { kubernetes-workloads/deployments: critical }
  outage, only one of four pods of a deployment is available:
    set:
      'kube_deployment_status_replicas_available{deployment="web"}': 1
      'kube_deployment_status_condition{deployment="web",condition="Available",status="true"}': 0
    expect: { kubernetes-workloads/deployments: warning }
  outage, a stateful set has lost its majority:
    set: { 'kube_statefulset_status_replicas_ready{statefulset="db"}': 1 }
    expect: { kubernetes-workloads/stateful-sets: critical }
  outage, the network runs on one of three nodes:
    set: { 'kube_daemonset_status_number_ready{daemonset="network"}': 1 }
    expect: { kubernetes-workloads/daemon-sets: critical }
  outage, a volume is full:
    set: { 'kubelet_volume_stats_available_bytes{persistentvolumeclaim="data-db-0"}': 0 }
    expect: { kubernetes-workloads/volumes: critical, kubernetes-workloads/inodes: healthy }
  outage, a volume has no inodes left:
    set: { 'kubelet_volume_stats_inodes_free{persistentvolumeclaim="data-db-1"}': 0 }
    expect: { kubernetes-workloads/inodes: critical, kubernetes-workloads/volumes: healthy }
  everyday event, a rolling update of a deployment:
    set:
      'kube_deployment_status_replicas_available{deployment="web"}': 3
      'kube_deployment_status_replicas_updated{deployment="web"}': 2
    expect: { cluster: healthy }
  a deployment stays without pods:
    steps:
      - at: 1m
        set: { 'kube_deployment_status_replicas_available{deployment="web"}': 0, 'kube_deployment_status_condition{deployment="web",condition="Available",status="true"}': 0 }
        expect: { cluster: healthy }
      - { at: 5m59s, expect: { cluster: healthy } }
      - at: 6m
        expect: { kubernetes-workloads/deployments: critical, kubernetes-workloads/missing-pods: healthy }
      - { at: 15m59s, expect: { kubernetes-workloads/missing-pods: healthy } }
      - { at: 16m, expect: { kubernetes-workloads/missing-pods: warning } }
  everyday event, a machine is replaced within 15 minutes:
    steps:
      - at: 1m
        set: { 'kube_daemonset_status_number_ready{daemonset="network"}': 1, 'kube_statefulset_status_replicas_ready{statefulset="db"}': 2 }
        expect: { cluster: healthy }
      - { at: 15m59s, expect: { cluster: healthy } }
      - { at: 16m, expect: { kubernetes-workloads/stateful-sets: warning, kubernetes-workloads/daemon-sets: critical } }
  everyday event, the pod of kube-state-metrics moves to another node:
    steps:
      - at: 1m
        remove: ['{job="kube-state-metrics"}']
        expect: { cluster: healthy }
      - { at: 5m59s, expect: { cluster: healthy } }
      - { at: 6m, expect: { kubernetes-workloads/up: unknown } }
  a cluster without any workload:
    remove: ['{__name__=~"kube_.*|kubelet_.*"}']
    expect: { cluster: healthy }
  kube-state-metrics does not answer:
    set: { 'up{job="kube-state-metrics"}': 0 }
    expect: { kubernetes-workloads/up: unknown, cluster: unknown }
  one of two kube-state-metrics does not answer:
    add: { 'up{job="kube-state-metrics",instance="10.4.0.8:8080"}': 0 }
    expect: { kubernetes-workloads/up: healthy }
  no kubelet answers:
    set: { 'up{job="kubelet"}': 0 }
    expect: { kubernetes-workloads/kubelets: unknown }
  no kubelet is scraped, at last:
    steps:
      - { at: 1m, remove: ['up{job="kubelet"}'], expect: { kubernetes-workloads/kubelets: healthy } }
      - { at: 5m59s, expect: { kubernetes-workloads/kubelets: healthy } }
      - { at: 6m, expect: { kubernetes-workloads/kubelets: unknown } }
  one of four pods crashes:
    set: { 'kube_deployment_status_replicas_available{deployment="web"}': 3 }
    expect: { kubernetes-workloads/deployments: healthy, kubernetes-workloads/missing-pods: warning }
  an image cannot be pulled, and the old pods serve:
    set: { 'kube_deployment_status_condition{deployment="web",condition="Progressing",status="false"}': 1, 'kube_deployment_status_replicas_updated{deployment="web"}': 1, 'kube_deployment_status_replicas_available{deployment="web"}': 3 }
    expect: { kubernetes-workloads/rollouts: warning, kubernetes-workloads/deployments: healthy, kubernetes-workloads/missing-pods: healthy }
  a rollout that got stuck before the deployment was scaled to 0:
    set: { 'kube_deployment_status_condition{deployment="report",condition="Progressing",status="false"}': 1 }
    expect: { kubernetes-workloads/rollouts: healthy }
  a deployment without a progress deadline:
    remove: 'kube_deployment_status_condition{deployment="web",condition="Progressing"}'
    expect: { kubernetes-workloads/rollouts: healthy }
  a deployment that no controller has seen yet:
    remove: 'kube_deployment_status_condition{deployment="web",condition="Available"}'
    set: { 'kube_deployment_status_replicas_available{deployment="web"}': 2 }
    expect: { kubernetes-workloads/deployments: warning }
  a stateful set lacks one of three pods:
    set: { 'kube_statefulset_status_replicas_ready{statefulset="db"}': 2 }
    expect: { kubernetes-workloads/stateful-sets: warning }
  a daemon set lacks one of three pods:
    set: { 'kube_daemonset_status_number_ready{daemonset="network"}': 2 }
    expect: { kubernetes-workloads/daemon-sets: warning }
  a volume with 10 % free:
    set: { 'kubelet_volume_stats_available_bytes{persistentvolumeclaim="data-db-0"}': 1e10, 'kubelet_volume_stats_inodes_free{persistentvolumeclaim="data-db-0"}': 100000 }
    expect: { kubernetes-workloads/volumes: healthy, kubernetes-workloads/inodes: healthy }
  a volume with less than 10 % free:
    set: { 'kubelet_volume_stats_available_bytes{persistentvolumeclaim="data-db-0"}': 9.9e9, 'kubelet_volume_stats_inodes_free{persistentvolumeclaim="data-db-0"}': 99999 }
    expect: { kubernetes-workloads/volumes: warning, kubernetes-workloads/inodes: warning }
  a volume with 3 % free:
    set: { 'kubelet_volume_stats_available_bytes{persistentvolumeclaim="data-db-0"}': 3e9, 'kubelet_volume_stats_inodes_free{persistentvolumeclaim="data-db-0"}': 30000 }
    expect: { kubernetes-workloads/volumes: warning, kubernetes-workloads/inodes: warning }
  a volume with less than 3 % free:
    set: { 'kubelet_volume_stats_available_bytes{persistentvolumeclaim="data-db-0"}': 2.9e9, 'kubelet_volume_stats_inodes_free{persistentvolumeclaim="data-db-0"}': 29999 }
    expect: { kubernetes-workloads/volumes: critical, kubernetes-workloads/inodes: critical }
  a large volume with 20 GiB free:
    set: { 'kubelet_volume_stats_capacity_bytes{persistentvolumeclaim="data-db-0"}': 5e12, 'kubelet_volume_stats_available_bytes{persistentvolumeclaim="data-db-0"}': 21474836480 }
    expect: { kubernetes-workloads/volumes: warning }
  a large volume with less than 20 GiB free:
    set: { 'kubelet_volume_stats_capacity_bytes{persistentvolumeclaim="data-db-0"}': 5e12, 'kubelet_volume_stats_available_bytes{persistentvolumeclaim="data-db-0"}': 21474836479 }
    expect: { kubernetes-workloads/volumes: critical }
  volumes stay full:
    steps:
      - { at: 1m, set: { 'kubelet_volume_stats_available_bytes{persistentvolumeclaim="data-db-0"}': 0, 'kubelet_volume_stats_inodes_free{persistentvolumeclaim="data-db-0"}': 0 }, expect: { cluster: healthy } }
      - { at: 5m59s, expect: { cluster: healthy } }
      - { at: 6m, expect: { kubernetes-workloads/volumes: critical, kubernetes-workloads/inodes: critical } }
  a full volume is not measured for a while, and then its pod is removed:
    add:
      'kube_pod_spec_volumes_persistentvolumeclaims_info{job="kube-state-metrics",instance="10.4.0.9:8080",namespace="shop",pod="db-0",persistentvolumeclaim="data-db-0"}': 1
      'kube_pod_spec_volumes_persistentvolumeclaims_info{job="kube-state-metrics",instance="10.4.0.9:8080",namespace="shop",pod="db-1",persistentvolumeclaim="data-db-1"}': 1
    set: { 'kubelet_volume_stats_available_bytes{persistentvolumeclaim="data-db-0"}': 0 }
    steps:
      - { at: 1m, expect: { kubernetes-workloads/volumes: critical } }
      - { at: 2m, remove: 'kubelet_volume_stats_available_bytes{persistentvolumeclaim="data-db-0"}', expect: { kubernetes-workloads/volumes: critical } }
      - { at: 30m, expect: { kubernetes-workloads/volumes: critical } }
      - { at: 31m, remove: 'kube_pod_spec_volumes_persistentvolumeclaims_info{persistentvolumeclaim="data-db-0"}', expect: { kubernetes-workloads/volumes: healthy } }
  a deployment whose only pod is available, although its condition says otherwise:
    set: { 'kube_deployment_spec_replicas{deployment="web"}': 1, 'kube_deployment_status_replicas_available{deployment="web"}': 1, 'kube_deployment_status_replicas_updated{deployment="web"}': 1, 'kube_deployment_status_condition{deployment="web",condition="Available",status="true"}': 0 }
    expect: { kubernetes-workloads/deployments: healthy }
  one of two pods is available, and the other may be missing:
    set: { 'kube_deployment_spec_replicas{deployment="web"}': 2, 'kube_deployment_status_replicas_available{deployment="web"}': 1 }
    expect: { kubernetes-workloads/deployments: healthy }
  a file system that counts no inodes:
    add:
      'kubelet_volume_stats_inodes_free{job="kubelet",instance="n3:10250",namespace="shop",persistentvolumeclaim="b"}': 0
      'kubelet_volume_stats_inodes{job="kubelet",instance="n3:10250",namespace="shop",persistentvolumeclaim="b"}': 1
      'kubelet_volume_stats_inodes_used{job="kubelet",instance="n3:10250",namespace="shop",persistentvolumeclaim="b"}': 0
    expect: { kubernetes-workloads/inodes: healthy }
  the first file of a volume with a single inode:
    add:
      'kubelet_volume_stats_inodes_free{job="kubelet",instance="n3:10250",namespace="shop",persistentvolumeclaim="b"}': 0
      'kubelet_volume_stats_inodes{job="kubelet",instance="n3:10250",namespace="shop",persistentvolumeclaim="b"}': 1
      'kubelet_volume_stats_inodes_used{job="kubelet",instance="n3:10250",namespace="shop",persistentvolumeclaim="b"}': 1
    expect: { kubernetes-workloads/inodes: critical }
  the server cannot answer:
    fail:
      'kube_deployment_spec_replicas{job="kube-state-metrics",namespace!~"kube-node-lease",deployment!~""}': too many samples
      'kube_deployment_status_condition{job="kube-state-metrics",namespace!~"kube-node-lease",deployment!~"",condition="Progressing",status="false"}': too many samples
      'kube_statefulset_replicas{job="kube-state-metrics",namespace!~"kube-node-lease"}': too many samples
      'kube_daemonset_status_desired_number_scheduled{job="kube-state-metrics",namespace!~"kube-node-lease"}': too many samples
      'kubelet_volume_stats_available_bytes{job="kubelet",namespace!~"kube-node-lease"}': too many samples
      'kubelet_volume_stats_inodes_free{job="kubelet",namespace!~"kube-node-lease"}': too many samples
    expect: { kubernetes-workloads/deployments: unknown, kubernetes-workloads/missing-pods: unknown, kubernetes-workloads/rollouts: unknown, kubernetes-workloads/stateful-sets: unknown, kubernetes-workloads/daemon-sets: unknown, kubernetes-workloads/volumes: unknown, kubernetes-workloads/inodes: unknown }
  all numbers are unusable:
    set: { '{__name__=~"kube_.*|kubelet_.*"}': NaN }
    expect: { kubernetes-workloads/deployments: unknown }
  a volume of unknown size:
    set: { 'kubelet_volume_stats_capacity_bytes{persistentvolumeclaim=~"data-db-0|models|raw-0"}': 0 }
    remove: '{persistentvolumeclaim="data-db-1"}'
    expect: { kubernetes-workloads/volumes: unknown }
  a volume with less than nothing free:
    set: { 'kubelet_volume_stats_available_bytes': -1 }
    remove: '{persistentvolumeclaim=~"models|raw-0"}'
    expect: { kubernetes-workloads/volumes: unknown }
  a volume of a single byte:
    set: { 'kubelet_volume_stats_capacity_bytes{persistentvolumeclaim="data-db-1"}': 1, 'kubelet_volume_stats_available_bytes{persistentvolumeclaim="data-db-1"}': 0 }
    expect: { kubernetes-workloads/volumes: critical }
  everyday event, one of three kubelets restarts:
    set: { 'up{instance="n1:10250"}': 0 }
    expect: { cluster: healthy }
  outage, a quota refuses the fifth pod, and Kubernetes reports no stuck rollout:
    set: { 'kube_deployment_spec_replicas{deployment="web"}': 5 }
    expect: { kubernetes-workloads/missing-pods: warning, kubernetes-workloads/deployments: healthy, kubernetes-workloads/rollouts: healthy }
  one pod of a pair is left:
    set:
      'kube_statefulset_replicas{statefulset="db"}': 2
      'kube_statefulset_status_replicas_ready{statefulset="db"}': 1
    expect: { kubernetes-workloads/stateful-sets: warning }
  no pod of a pair is left:
    set:
      'kube_statefulset_replicas{statefulset="db"}': 2
      'kube_statefulset_status_replicas_ready{statefulset="db"}': 0
    expect: { kubernetes-workloads/stateful-sets: critical }
  a deployment without pods is rated by its own component:
    parameters: { kubernetes_rated_apart: [web] }
    set: { 'kube_deployment_status_replicas_available{deployment="web"}': 0 }
    expect: { cluster: healthy }
  a rollout that is stuck is rated by its own component:
    parameters: { kubernetes_rated_apart: [web] }
    set: { 'kube_deployment_status_condition{condition="Progressing"}': 1 }
    expect: { cluster: healthy }
  users can do without the only pod of a canary:
    add: { 'kube_deployment_spec_replicas{job="kube-state-metrics",instance="10.4.0.9:8080",namespace="shop",deployment="web-canary"}': 1 }
    expect: { kubernetes-workloads/deployments: warning }
  outage, one of two nodes that mount a volume already reports it full:
    add:
      'kubelet_volume_stats_available_bytes{job="kubelet",instance="n2:10250",namespace="shop",persistentvolumeclaim="data-db-0"}': 0
      'kubelet_volume_stats_inodes_free{job="kubelet",instance="n2:10250",namespace="shop",persistentvolumeclaim="data-db-0"}': 0
    expect: { kubernetes-workloads/volumes: critical, kubernetes-workloads/inodes: critical }
