panopticon-tests: 1
rules: ../kubernetes-daemon-set.yaml
samples: |
  up{job="node",instance="a:9100"} 1
  up{job="node",instance="b:9100"} 0
  up{job="node",instance="c:9100"} 0
answer:
  kubernetes-daemon-set/scraped: 'unscraped{job="node"} 0'
tests:
  outage, a pod is not scraped:
    parameters: &own { daemon_sets: [node-exporter], daemon_set_job: node }
    steps:
      - { at: 0s, expect: { cluster: healthy } }
      - { at: 1s, set: { unscraped: 1 }, expect: { cluster: healthy } }
      - { at: 300s, expect: { cluster: healthy } }
      - { at: 301s, expect: { cluster: warning } }
  outage, a pool of nodes is not scraped:
    parameters: *own
    set: { unscraped: 12 }
    expect: { cluster: warning }
  outage, the numbers are unusable:
    parameters: *own
    set: { unscraped: NaN }
    expect: { cluster: unknown }
  everyday event, all pods are scraped:
    parameters: *own
    expect: { cluster: healthy }
  everyday event, a node was just added:
    parameters: *own
    set: { unscraped: -1 }
    expect: { cluster: healthy }
  everyday event, a node is removed:
    parameters: *own
    steps:
      - { at: 0s, expect: { cluster: healthy } }
      - { at: 1s, set: { unscraped: 1 }, expect: { cluster: healthy } }
      - { at: 120s, set: { unscraped: 0 }, expect: { cluster: healthy } }
  no pod answers:
    parameters: *own
    set: { up: 0 }
    expect: { cluster: critical }
