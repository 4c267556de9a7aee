# The queries of the pack, on the series of the application controller of Argo CD.
panopticon-tests: 1
rules: ../../argo-cd-trends.yaml
interval: 30s
samples: |
  argocd_app_info{job="argocd-metrics",instance="argo:8082",namespace="argocd",name="shop",health_status="Healthy",sync_status="Synced"} 1
series:
  'up{job="argocd-metrics",instance="argo:8082"}': 1x160
tests:
  all is well:
    expect: { argo-cd-trends/rollouts: healthy }
  a rollout never ends:
    series:
      argocd_app_info: 1x10 stale
      'argocd_app_info{job="argocd-metrics",instance="argo:8082",namespace="argocd",name="shop",health_status="Progressing",sync_status="Synced"}': _x11 1x149
    expect: { argo-cd-trends/rollouts: warning }
  a rollout has just begun:
    series:
      argocd_app_info: 1x140 stale
      'argocd_app_info{job="argocd-metrics",instance="argo:8082",namespace="argocd",name="shop",health_status="Progressing",sync_status="Synced"}': _x141 1x19
    expect: { argo-cd-trends/rollouts: healthy }
