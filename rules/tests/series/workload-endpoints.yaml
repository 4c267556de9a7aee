# The Services of the deployment cart and the stateful set db, as three generations of kube-state-metrics report them.
panopticon-tests: 1
rules: ../../workload.yaml
interval: 30s
samples: |
  kube_deployment_spec_replicas{job="kube-state-metrics",instance="state:8080",namespace="shop",deployment="cart"} 1
  kube_deployment_status_replicas_available{job="kube-state-metrics",instance="state:8080",namespace="shop",deployment="cart"} 1
  kube_statefulset_replicas{job="kube-state-metrics",instance="state:8080",namespace="shop",statefulset="db"} 1
  kube_statefulset_status_replicas_ready{job="kube-state-metrics",instance="state:8080",namespace="shop",statefulset="db"} 1
series:
  'up{job="kube-state-metrics",instance="state:8080"}': 1x40
tests:
  all is well:
    series:
      'kube_endpointslice_info{job="kube-state-metrics",instance="state:8080",namespace="shop",endpointslice="cart-b7x2k"}': 1x40
      'kube_endpointslice_endpoints{job="kube-state-metrics",instance="state:8080",namespace="shop",endpointslice="cart-b7x2k",targetref_name="cart-5d9c7b8f6d-x2k4p"}': 1x40
    expect: { cart/endpoints: healthy }
  a Service with another name loses its endpoints:
    series:
      'kube_endpointslice_info{job="kube-state-metrics",instance="state:8080",namespace="shop",endpointslice="basket-b7x2k"}': 1x40
      'kube_endpointslice_endpoints{job="kube-state-metrics",instance="state:8080",namespace="shop",endpointslice="basket-b7x2k",targetref_name="cart-5d9c7b8f6d-x2k4p"}': 1x30 stale
    expect: { cart/endpoints: critical }
  so does that of a stateful set:
    series:
      'kube_endpointslice_info{job="kube-state-metrics",instance="state:8080",namespace="shop",endpointslice="sql-b7x2k"}': 1x40
      'kube_endpointslice_endpoints{job="kube-state-metrics",instance="state:8080",namespace="shop",endpointslice="sql-b7x2k",targetref_name="db-0"}': 1x30 stale
    expect: { db/endpoints: critical }
  the Service of another workload loses them:
    series:
      'kube_endpointslice_info{job="kube-state-metrics",instance="state:8080",namespace="shop",endpointslice="sql-b7x2k"}': 1x40
      'kube_endpointslice_endpoints{job="kube-state-metrics",instance="state:8080",namespace="shop",endpointslice="sql-b7x2k",targetref_name="db-0"}': 1x30 stale
    expect: { cart/endpoints: healthy }
  the endpoints move to another slice:
    series:
      'kube_endpointslice_info{job="kube-state-metrics",instance="state:8080",namespace="shop",endpointslice="cart-b7x2k"}': 1x40
      'kube_endpointslice_endpoints{job="kube-state-metrics",instance="state:8080",namespace="shop",endpointslice="cart-b7x2k",targetref_name="cart-5d9c7b8f6d-x2k4p"}': 1x30 stale
      'kube_endpointslice_info{job="kube-state-metrics",instance="state:8080",namespace="shop",endpointslice="cart-c8z4m"}': _x31 1x9
      'kube_endpointslice_endpoints{job="kube-state-metrics",instance="state:8080",namespace="shop",endpointslice="cart-c8z4m",targetref_name="cart-5d9c7b8f6d-x2k4p"}': _x31 1x9
    expect: { cart/endpoints: healthy }
  the Service is deleted:
    series:
      'kube_endpointslice_info{job="kube-state-metrics",instance="state:8080",namespace="shop",endpointslice="cart-b7x2k"}': 1x30 stale
      'kube_endpointslice_endpoints{job="kube-state-metrics",instance="state:8080",namespace="shop",endpointslice="cart-b7x2k",targetref_name="cart-5d9c7b8f6d-x2k4p"}': 1x30 stale
    expect: { cart/endpoints: healthy }
  the pods are gone too:
    series:
      'kube_endpointslice_info{job="kube-state-metrics",instance="state:8080",namespace="shop",endpointslice="cart-b7x2k"}': 1x40
      'kube_endpointslice_endpoints{job="kube-state-metrics",instance="state:8080",namespace="shop",endpointslice="cart-b7x2k",targetref_name="cart-5d9c7b8f6d-x2k4p"}': 1x30 stale
      kube_deployment_status_replicas_available: 1x30 0x9
    expect: { cart/endpoints: healthy }
  the only replica is promoted:
    series:
      'kube_endpointslice_info{job="kube-state-metrics",instance="state:8080",namespace="shop",endpointslice="db-ro-b7x2k"}': 1x40
      'kube_endpointslice_endpoints{job="kube-state-metrics",instance="state:8080",namespace="shop",endpointslice="db-ro-b7x2k",targetref_name="db-0"}': 1x30 stale
    expect: { db/endpoints: healthy }
  an Endpoints object loses its addresses:
    series:
      'kube_endpoint_info{job="kube-state-metrics",instance="state:8080",namespace="shop",endpoint="basket"}': 1x40
      'kube_endpoint_address{job="kube-state-metrics",instance="state:8080",namespace="shop",endpoint="basket",ip="10.1.0.7",ready="true"}': 1x30 stale
      'kube_pod_info{job="kube-state-metrics",instance="state:8080",namespace="shop",pod="cart-5d9c7b8f6d-x2k4p",pod_ip="10.1.0.7"}': 1x40
    expect: { cart/endpoints: critical }
  its pod got the address of one that is gone:
    series:
      'kube_endpoint_info{job="kube-state-metrics",instance="state:8080",namespace="shop",endpoint="mail"}': 1x40
      'kube_endpoint_address{job="kube-state-metrics",instance="state:8080",namespace="shop",endpoint="mail",ip="10.1.0.7",ready="true"}': 1x30 stale
      'kube_pod_info{job="kube-state-metrics",instance="state:8080",namespace="shop",pod="mail-6c8d7b9f5d-b4k2x",pod_ip="10.1.0.7"}': 1x30 stale
      'kube_pod_info{job="kube-state-metrics",instance="state:8080",namespace="shop",pod="cart-5d9c7b8f6d-x2k4p",pod_ip="10.1.0.7"}': _x31 1x9
    expect: { cart/endpoints: healthy }
  an old version counts no address any more:
    series:
      'kube_endpoint_address_available{job="kube-state-metrics",instance="state:8080",namespace="shop",endpoint="cart"}': 1x30 0x9
    expect: { cart/endpoints: critical }
  it has never counted one:
    series:
      'kube_endpoint_address_available{job="kube-state-metrics",instance="state:8080",namespace="shop",endpoint="cart"}': 0x40
    expect: { cart/endpoints: healthy }
  a Service stays without endpoints for over an hour, and is then repaired:
    interval: 5m
    series:
      'kube_endpointslice_info{job="kube-state-metrics",instance="state:8080",namespace="shop",endpointslice="basket-b7x2k"}': 1x40
      'kube_endpointslice_endpoints{job="kube-state-metrics",instance="state:8080",namespace="shop",endpointslice="basket-b7x2k",targetref_name="cart-5d9c7b8f6d-x2k4p"}': 1x2 stale _x26 1x10
    steps:
      - { at: 25m, expect: { cart/endpoints: critical } }
      - { at: 2h, expect: { cart/endpoints: critical, db/endpoints: healthy } }
      - { at: 2h35m, expect: { cart/endpoints: healthy } }
  a wrong selector empties the Endpoints object of the stateful set, which counts after a minute:
    series:
      'kube_endpoint_info{job="kube-state-metrics",instance="state:8080",namespace="shop",endpoint="sql"}': 1x40
      'kube_endpoint_address{job="kube-state-metrics",instance="state:8080",namespace="shop",endpoint="sql",ip="10.1.0.9",ready="true"}': 1x12 stale
      'kube_pod_info{job="kube-state-metrics",instance="state:8080",namespace="shop",pod="db-0",pod_ip="10.1.0.9",host_network="false",created_by_kind="StatefulSet"}': 1x40
      'kube_endpoint_info{job="kube-state-metrics",instance="state:8080",namespace="shop",endpoint="basket"}': 1x40
      'kube_endpoint_address{job="kube-state-metrics",instance="state:8080",namespace="shop",endpoint="basket",ip="10.1.0.7",ready="true"}': 1x40
      'kube_pod_info{job="kube-state-metrics",instance="state:8080",namespace="shop",pod="cart-5d9c7b8f6d-x2k4p",pod_ip="10.1.0.7",host_network="false",created_by_kind="ReplicaSet"}': 1x40
    steps:
      - { at: 6m, expect: { db/endpoints: healthy } }
      - { at: 7m29s, expect: { db/endpoints: healthy } }
      - { at: 7m30s, expect: { db/endpoints: critical, cart/endpoints: healthy } }
  the stateful set is scaled down, and its Service keeps one endpoint:
    series:
      kube_statefulset_replicas: 2x30 1x9
      kube_statefulset_status_replicas_ready: 2x30 1x9
      'kube_endpointslice_info{job="kube-state-metrics",instance="state:8080",namespace="shop",endpointslice="sql-b7x2k"}': 1x40
      'kube_endpointslice_endpoints{job="kube-state-metrics",instance="state:8080",namespace="shop",endpointslice="sql-b7x2k",targetref_name="db-0"}': 1x40
      'kube_endpointslice_endpoints{job="kube-state-metrics",instance="state:8080",namespace="shop",endpointslice="sql-b7x2k",targetref_name="db-1"}': 1x30 stale
    expect: { db/endpoints: healthy }
  the only pod of the stateful set is gone, which is no fault of its Service:
    series:
      kube_statefulset_status_replicas_ready: 1x26 0x13
      'kube_endpointslice_info{job="kube-state-metrics",instance="state:8080",namespace="shop",endpointslice="sql-b7x2k"}': 1x40
      'kube_endpointslice_endpoints{job="kube-state-metrics",instance="state:8080",namespace="shop",endpointslice="sql-b7x2k",targetref_name="db-0"}': 1x26 stale
    expect: { db/endpoints: healthy, db/ready-pods: critical }
  an old version counts no address of the stateful set any more:
    series:
      'kube_endpoint_address_available{job="kube-state-metrics",instance="state:8080",namespace="shop",endpoint="db"}': 1x30 0x9
      'kube_endpoint_address_available{job="kube-state-metrics",instance="state:8080",namespace="shop",endpoint="cart"}': 1x40
    expect: { db/endpoints: critical, cart/endpoints: healthy }
  Services lose their endpoints where the database is a deployment, and the application a stateful set:
    samples: |
      kube_deployment_spec_replicas{job="kube-state-metrics",instance="state:8080",namespace="shop",deployment="db"} 1
      kube_deployment_status_replicas_available{job="kube-state-metrics",instance="state:8080",namespace="shop",deployment="db"} 1
      kube_statefulset_replicas{job="kube-state-metrics",instance="state:8080",namespace="shop",statefulset="cart"} 1
      kube_statefulset_status_replicas_ready{job="kube-state-metrics",instance="state:8080",namespace="shop",statefulset="cart"} 1
    series:
      'kube_endpointslice_info{job="kube-state-metrics",instance="state:8080",namespace="shop",endpointslice="sql-b7x2k"}': 1x10
      'kube_endpointslice_endpoints{job="kube-state-metrics",instance="state:8080",namespace="shop",endpointslice="sql-b7x2k",targetref_name="db-6c8d7b9f5d-b4k2x"}': 1x4 stale
      'kube_endpointslice_info{job="kube-state-metrics",instance="state:8080",namespace="shop",endpointslice="basket-c8z4m"}': 1x10
      'kube_endpointslice_endpoints{job="kube-state-metrics",instance="state:8080",namespace="shop",endpointslice="basket-c8z4m",targetref_name="cart-0"}': 1x4 stale
    expect: { db/endpoints: critical, cart/endpoints: critical }
  the Service of a CloudNativePG cluster loses its endpoints:
    samples: &other-controllers |
      kube_deployment_spec_replicas{job="kube-state-metrics",instance="state:8080",namespace="shop",deployment="mail"} 1
      kube_deployment_status_replicas_available{job="kube-state-metrics",instance="state:8080",namespace="shop",deployment="mail"} 1
      kube_pod_owner{job="kube-state-metrics",instance="state:8080",namespace="shop",pod="db-1",owner_kind="Cluster",owner_name="db"} 1
      kube_pod_status_ready{job="kube-state-metrics",instance="state:8080",namespace="shop",pod="db-1",condition="true"} 1
      kube_pod_status_ready{job="kube-state-metrics",instance="state:8080",namespace="shop",pod="db-1",condition="false"} 0
      kube_replicaset_owner{job="kube-state-metrics",instance="state:8080",namespace="shop",replicaset="cart-5d9c7b8f6d",owner_kind="Rollout",owner_name="cart"} 1
      kube_replicaset_spec_replicas{job="kube-state-metrics",instance="state:8080",namespace="shop",replicaset="cart-5d9c7b8f6d"} 1
      kube_pod_status_ready{job="kube-state-metrics",instance="state:8080",namespace="shop",pod="cart-5d9c7b8f6d-x2k4p",condition="true"} 1
      kube_pod_status_ready{job="kube-state-metrics",instance="state:8080",namespace="shop",pod="cart-5d9c7b8f6d-x2k4p",condition="false"} 0
    series:
      'kube_endpointslice_info{job="kube-state-metrics",instance="state:8080",namespace="shop",endpointslice="db-rw-b7x2k"}': 1x10
      'kube_endpointslice_endpoints{job="kube-state-metrics",instance="state:8080",namespace="shop",endpointslice="db-rw-b7x2k",targetref_name="db-1"}': 1x4 stale
    expect: { db/endpoints: critical, cart/endpoints: healthy }
  the Service of an Argo Rollout beside that cluster loses its endpoints:
    samples: *other-controllers
    series:
      'kube_endpointslice_info{job="kube-state-metrics",instance="state:8080",namespace="shop",endpointslice="basket-c8z4m"}': 1x10
      'kube_endpointslice_endpoints{job="kube-state-metrics",instance="state:8080",namespace="shop",endpointslice="basket-c8z4m",targetref_name="cart-5d9c7b8f6d-x2k4p"}': 1x4 stale
    expect: { cart/endpoints: critical, db/endpoints: healthy }
  the Service of an Argo Rollout that has taken over a deployment loses its endpoints:
    samples: |
      kube_deployment_spec_replicas{job="kube-state-metrics",instance="state:8080",namespace="shop",deployment="mail"} 1
      kube_deployment_spec_replicas{job="kube-state-metrics",instance="state:8080",namespace="shop",deployment="cart"} 0
      kube_deployment_status_replicas_available{job="kube-state-metrics",instance="state:8080",namespace="shop",deployment="cart"} 0
      kube_replicaset_owner{job="kube-state-metrics",instance="state:8080",namespace="shop",replicaset="cart-5d9c7b8f6d",owner_kind="Rollout",owner_name="cart"} 1
      kube_replicaset_spec_replicas{job="kube-state-metrics",instance="state:8080",namespace="shop",replicaset="cart-5d9c7b8f6d"} 1
      kube_pod_status_ready{job="kube-state-metrics",instance="state:8080",namespace="shop",pod="cart-5d9c7b8f6d-x2k4p",condition="true"} 1
    series:
      'kube_endpointslice_info{job="kube-state-metrics",instance="state:8080",namespace="shop",endpointslice="basket-c8z4m"}': 1x10
      'kube_endpointslice_endpoints{job="kube-state-metrics",instance="state:8080",namespace="shop",endpointslice="basket-c8z4m",targetref_name="cart-5d9c7b8f6d-x2k4p"}': 1x4 stale
    expect: { cart/endpoints: critical, cart/owned-pods: healthy }
  a deployment has no pod left, and a job with the same name runs:
    samples: |
      kube_deployment_spec_replicas{job="kube-state-metrics",instance="state:8080",namespace="shop",deployment="cart"} 1
      kube_deployment_status_replicas_available{job="kube-state-metrics",instance="state:8080",namespace="shop",deployment="cart"} 0
      kube_replicaset_owner{job="kube-state-metrics",instance="state:8080",namespace="shop",replicaset="cart-5d9c7b8f6d",owner_kind="Deployment",owner_name="cart"} 1
      kube_pod_status_ready{job="kube-state-metrics",instance="state:8080",namespace="shop",pod="cart-b4k2x",condition="true"} 1
    series:
      'kube_endpointslice_info{job="kube-state-metrics",instance="state:8080",namespace="shop",endpointslice="basket-c8z4m"}': 1x10
      'kube_endpointslice_endpoints{job="kube-state-metrics",instance="state:8080",namespace="shop",endpointslice="basket-c8z4m",targetref_name="cart-5d9c7b8f6d-x2k4p"}': 1x4 stale
    expect: { cart/endpoints: healthy }
  the Service of a CloneSet loses its endpoints for over an hour, and is then repaired:
    interval: 5m
    samples: |
      kube_deployment_spec_replicas{job="kube-state-metrics",instance="state:8080",namespace="shop",deployment="mail"} 1
      kube_pod_owner{job="kube-state-metrics",instance="state:8080",namespace="shop",pod="cart-x2k4p",owner_kind="CloneSet",owner_name="cart"} 1
      kube_pod_status_ready{job="kube-state-metrics",instance="state:8080",namespace="shop",pod="cart-x2k4p",condition="true"} 1
    series:
      'kube_endpointslice_info{job="kube-state-metrics",instance="state:8080",namespace="shop",endpointslice="basket-b7x2k"}': 1x40
      'kube_endpointslice_endpoints{job="kube-state-metrics",instance="state:8080",namespace="shop",endpointslice="basket-b7x2k",targetref_name="cart-x2k4p"}': 1x2 stale _x26 1x10
    steps:
      - { at: 25m, expect: { cart/endpoints: critical } }
      - { at: 2h, expect: { cart/endpoints: critical } }
      - { at: 2h35m, expect: { cart/endpoints: healthy } }
  the Service of a daemon set with a longer name loses its endpoints:
    series:
      'kube_endpointslice_info{job="kube-state-metrics",instance="state:8080",namespace="shop",endpointslice="cart-exporter-c8z4m"}': 1x40
      'kube_endpointslice_endpoints{job="kube-state-metrics",instance="state:8080",namespace="shop",endpointslice="cart-exporter-c8z4m",targetref_name="cart-exporter-b4k2x"}': 1x30 stale
    expect: { cart/endpoints: healthy }
