# Turns kubernetes.yaml into a pair of pages on different nodes, each with a volume of its own.
# The first one keeps the volume of the single page.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [kubernetes.yaml]
patches:
  - target: { kind: Deployment }
    options: { allowKindChange: true }
    patch: |
      - { op: replace, path: /kind, value: StatefulSet }
      - { op: replace, path: /spec/replicas, value: 2 }
      - { op: remove, path: /spec/strategy }
      - { op: add, path: /spec/serviceName, value: status-page }
      - { op: add, path: /spec/podManagementPolicy, value: Parallel }
      - { op: remove, path: /spec/template/spec/terminationGracePeriodSeconds }
      - { op: test, path: /spec/template/spec/volumes/2/name, value: data }
      - { op: remove, path: /spec/template/spec/volumes/2 }
      - op: add
        path: /spec/volumeClaimTemplates
        value:
          - metadata: { name: data }
            spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 5Gi } } }
      - op: add
        path: /spec/template/spec/affinity
        value:
          podAntiAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              - topologyKey: kubernetes.io/hostname
                labelSelector: { matchLabels: { app.kubernetes.io/name: status-page } }
  # The pages have different histories and tokens, so the proxy must stay with one of them.
  - target: { kind: Service }
    patch: |
      - { op: add, path: /spec/sessionAffinity, value: ClientIP }
