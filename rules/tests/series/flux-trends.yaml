# The queries of the pack, on the series of kube-state-metrics with the custom resources of Flux.
panopticon-tests: 1
rules: ../../flux-trends.yaml
interval: 30s
samples: |
  gotk_resource_info{job="kube-state-metrics",instance="state:8080",customresource_kind="Kustomization",exported_namespace="flux-system",name="apps",ready="True"} 1
series:
  'up{job="kube-state-metrics",instance="state:8080"}': 1x60
tests:
  all is well:
    expect: { flux-trends/reconciliations: healthy }
  a reconciliation keeps failing:
    series:
      gotk_resource_info: 1x10 stale
      'gotk_resource_info{job="kube-state-metrics",instance="state:8080",customresource_kind="Kustomization",exported_namespace="flux-system",name="apps",ready="False"}': _x11 1x49
    expect: { flux-trends/reconciliations: warning }
  a reconciliation has just failed:
    series:
      gotk_resource_info: 1x40 stale
      'gotk_resource_info{job="kube-state-metrics",instance="state:8080",customresource_kind="Kustomization",exported_namespace="flux-system",name="apps",ready="False"}': _x41 1x19
    expect: { flux-trends/reconciliations: healthy }
