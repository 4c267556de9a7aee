# Flux with two controllers and three resources. One of them is suspended, and was not ready then.
panopticon-tests: 1
rules: ../flux.yaml
samples: |
  up{job="monitoring/flux-system",instance="10.4.0.21:8080",pod="source-controller-1"} 1
  up{job="monitoring/flux-system",instance="10.4.0.22:8080",pod="kustomize-controller-1"} 1
  controller_runtime_active_workers{job="monitoring/flux-system",instance="10.4.0.21:8080",pod="source-controller-1",controller="gitrepository"} 0
  controller_runtime_active_workers{job="monitoring/flux-system",instance="10.4.0.22:8080",pod="kustomize-controller-1",controller="kustomization"} 0
  gotk_resource_info{job="kube-state-metrics",instance="10.4.0.9:8080",customresource_kind="GitRepository",exported_namespace="flux-system",name="shop",ready="True"} 1
  gotk_resource_info{job="kube-state-metrics",instance="10.4.0.9:8080",customresource_kind="Kustomization",exported_namespace="flux-system",name="shop",ready="True"} 1
  gotk_resource_info{job="kube-state-metrics",instance="10.4.0.9:8080",customresource_kind="GitRepository",exported_namespace="shop",name="old",ready="False",suspended="true"} 1
  up{job="other",instance="x:1"} 0
tests:
  everyday event, a resource is suspended:
    expect: { cluster: healthy, flux/controllers: healthy, flux/resources: healthy }
    root-causes: []
  outage, a change cannot be applied:
    remove: 'gotk_resource_info{customresource_kind="Kustomization"}'
    add: { 'gotk_resource_info{job="kube-state-metrics",instance="10.4.0.9:8080",customresource_kind="Kustomization",exported_namespace="flux-system",name="shop",ready="False"}': 1 }
    expect: { flux/resources: warning }
  outage, one controller is dead, and its resources stay ready:
    set: { 'up{pod="kustomize-controller-1"}': 0 }
    expect: { flux/controllers: unknown, flux/resources: healthy, cluster: unknown }
  outage, kube-state-metrics does not answer:
    remove: gotk_resource_info
    expect: { flux/resources: unknown }
  trouble that stays:
    steps:
      - at: 1m
        remove: ['up{job="monitoring/flux-system"}', 'gotk_resource_info{customresource_kind="Kustomization"}']
        add: { 'gotk_resource_info{job="kube-state-metrics",instance="10.4.0.9:8080",customresource_kind="Kustomization",exported_namespace="flux-system",name="shop",ready="False"}': 1 }
        expect: { cluster: healthy }
      - { at: 5m59s, expect: { cluster: healthy } }
      - { at: 6m, expect: { flux/controllers: unknown } }
      - { at: 15m59s, expect: { flux/resources: healthy } }
      - { at: 16m, expect: { flux/resources: warning } }
  numbers that cannot be used:
    set: { gotk_resource_info: NaN }
    expect: { flux/resources: unknown }
  everyday event, a reconciliation is in progress:
    remove: 'gotk_resource_info{customresource_kind="Kustomization"}'
    add: { 'gotk_resource_info{job="kube-state-metrics",instance="10.4.0.9:8080",customresource_kind="Kustomization",exported_namespace="flux-system",name="shop",ready="Unknown"}': 1 }
    expect: { cluster: healthy }
  everyday event, a commit waits for a dependency, and is then applied:
    steps:
      - at: 1m
        remove: 'gotk_resource_info{customresource_kind="Kustomization"}'
        add: { 'gotk_resource_info{job="kube-state-metrics",instance="10.4.0.9:8080",customresource_kind="Kustomization",exported_namespace="flux-system",name="shop",ready="False"}': 1 }
        expect: { cluster: healthy }
      - at: 2m
        remove: 'gotk_resource_info{customresource_kind="Kustomization"}'
        add: { 'gotk_resource_info{job="kube-state-metrics",instance="10.4.0.9:8080",customresource_kind="Kustomization",exported_namespace="flux-system",name="shop",ready="Unknown"}': 1 }
        expect: { cluster: healthy }
      - at: 5m
        remove: 'gotk_resource_info{customresource_kind="Kustomization"}'
        add: { 'gotk_resource_info{job="kube-state-metrics",instance="10.4.0.9:8080",customresource_kind="Kustomization",exported_namespace="flux-system",name="shop",ready="True"}': 1 }
        expect: { cluster: healthy }
      - { at: 20m, expect: { cluster: healthy } }
  everyday event, a new resource has no condition yet:
    remove: 'gotk_resource_info{customresource_kind="Kustomization"}'
    add: { 'gotk_resource_info{job="kube-state-metrics",instance="10.4.0.9:8080",customresource_kind="Kustomization",exported_namespace="flux-system",name="shop"}': 1 }
    expect: { cluster: healthy }
  everyday event, an upgrade restarts the controllers:
    steps:
      - { at: 1m, set: { up: 0 }, expect: { cluster: healthy } }
      - { at: 2m, set: { up: 1 }, expect: { cluster: healthy } }
      - { at: 10m, expect: { cluster: healthy } }
  outage, the kustomize controller is scaled to 0:
    remove: '{pod="kustomize-controller-1"}'
    expect: { flux/controllers: unknown, flux/resources: healthy }
  outage, the source controller answers scrapes and has not started its workers:
    remove: 'controller_runtime_active_workers{controller="gitrepository"}'
    expect: { flux/controllers: unknown }
  outage, a release has no Helm controller:
    add: { 'gotk_resource_info{job="kube-state-metrics",instance="10.4.0.9:8080",customresource_kind="HelmRelease",exported_namespace="shop",name="web",ready="True"}': 1 }
    expect: { flux/controllers: unknown }
  an installation for Helm alone needs no kustomize controller:
    remove: ['{pod="kustomize-controller-1"}', 'gotk_resource_info{customresource_kind="Kustomization"}']
    add:
      'gotk_resource_info{job="kube-state-metrics",instance="10.4.0.9:8080",customresource_kind="HelmRelease",exported_namespace="shop",name="web",ready="True"}': 1
      'up{job="monitoring/flux-system",instance="10.4.0.23:8080",pod="helm-controller-1"}': 1
      'controller_runtime_active_workers{job="monitoring/flux-system",instance="10.4.0.23:8080",pod="helm-controller-1",controller="helmrelease"}': 0
    expect: { cluster: healthy }
  outage, the Flux Operator reports a resource that is not ready:
    parameters: { flux_state_job: flux-operator }
    add:
      'flux_resource_info{job="flux-operator",instance="10.4.0.30:8080",kind="Kustomization",exported_namespace="flux-system",name="apps",ready="False",suspended="False"}': 1
      'flux_resource_info{job="flux-operator",instance="10.4.0.30:8080",kind="GitRepository",exported_namespace="flux-system",name="apps",ready="True",suspended="False"}': 1
    expect: { flux/resources: warning, flux/controllers: healthy }
  everyday event, the Flux Operator spells a suspended resource with a capital:
    parameters: { flux_state_job: flux-operator }
    add:
      'flux_resource_info{job="flux-operator",instance="10.4.0.30:8080",kind="Kustomization",exported_namespace="flux-system",name="apps",ready="True",suspended="False"}': 1
      'flux_resource_info{job="flux-operator",instance="10.4.0.30:8080",kind="Kustomization",exported_namespace="flux-system",name="old",ready="False",suspended="True"}': 1
    expect: { cluster: healthy }
  outage, the Flux Operator reports a release that has no controller:
    parameters: { flux_state_job: flux-operator }
    add:
      'flux_resource_info{job="flux-operator",instance="10.4.0.30:8080",kind="HelmRelease",exported_namespace="flux-system",name="web",ready="True",suspended="False"}': 1
    expect: { flux/controllers: unknown }
