# Flux (trends). Samples cannot answer its query: each answer is what Prometheus computes in that situation.
panopticon-tests: 1
rules: ../flux-trends.yaml
samples: |
  up{job="other",instance="x:1"} 0
tests:
  everyday event, reconciliations overlap for 20 minutes:
    answer:
      flux-trends/reconciliations: |
        a{customresource_kind="Kustomization"} 0
    expect: { cluster: healthy, flux-trends/reconciliations: healthy }
  everyday event, a new release is installed:
    answer:
      flux-trends/reconciliations: |
        a{customresource_kind="Kustomization"} 0
        a{customresource_kind="HelmRelease"} 0
    expect: { cluster: healthy, flux-trends/reconciliations: healthy }
  everyday event, a suspended resource is resumed:
    answer:
      flux-trends/reconciliations: |
        a{customresource_kind="Kustomization"} 0
    expect: { cluster: healthy, flux-trends/reconciliations: healthy }
  outage, a health check times out at every attempt:
    answer:
      flux-trends/reconciliations: |
        a{customresource_kind="Kustomization"} 0
        a{customresource_kind="GitRepository"} 0
        a{customresource_kind="Kustomization",exported_namespace="flux-system",name="shop"} 1
    expect: { cluster: warning, flux-trends/reconciliations: warning }
  outage, the upgrade of a release hangs:
    answer:
      flux-trends/reconciliations: |
        a{customresource_kind="HelmRelease"} 0
        a{customresource_kind="HelmRelease",exported_namespace="flux-system",name="web"} 1
    expect: { cluster: warning, flux-trends/reconciliations: warning }
  outage, kube-state-metrics does not answer:
    answer:
      flux-trends/reconciliations: '# no sample'
    expect: { cluster: unknown, flux-trends/reconciliations: unknown }
