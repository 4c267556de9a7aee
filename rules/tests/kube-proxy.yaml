# kube-proxy, three nodes.
panopticon-tests: 1
rules: ../kube-proxy.yaml
samples: |
  up{job="kube-proxy",instance="k1:10249"} 1
  up{job="kube-proxy",instance="k2:10249"} 1
  up{job="kube-proxy",instance="k3:10249"} 1
  up{job="other",instance="x:1"} 0
  kubeproxy_sync_proxy_rules_last_queued_timestamp_seconds{job="kube-proxy",instance="k1:10249",ip_family="IPv4"} 1700000000
  kubeproxy_sync_proxy_rules_last_timestamp_seconds{job="kube-proxy",instance="k1:10249",ip_family="IPv4"} 1700000001
  kubeproxy_sync_proxy_rules_last_queued_timestamp_seconds{job="kube-proxy",instance="k1:10249",ip_family="IPv6"} 1699997000
  kubeproxy_sync_proxy_rules_last_timestamp_seconds{job="kube-proxy",instance="k1:10249",ip_family="IPv6"} 1699997001
  kubeproxy_sync_proxy_rules_last_queued_timestamp_seconds{job="kube-proxy",instance="k2:10249",ip_family="IPv4"} 1700000000
  kubeproxy_sync_proxy_rules_last_timestamp_seconds{job="kube-proxy",instance="k2:10249",ip_family="IPv4"} 1700000001
  kubeproxy_sync_proxy_rules_last_queued_timestamp_seconds{job="kube-proxy",instance="k2:10249",ip_family="IPv6"} 1699997000
  kubeproxy_sync_proxy_rules_last_timestamp_seconds{job="kube-proxy",instance="k2:10249",ip_family="IPv6"} 1699997001
  kubeproxy_sync_proxy_rules_last_queued_timestamp_seconds{job="kube-proxy",instance="k3:10249",ip_family="IPv4"} 1700000000
  kubeproxy_sync_proxy_rules_last_timestamp_seconds{job="kube-proxy",instance="k3:10249",ip_family="IPv4"} 1700000001
  kubeproxy_sync_proxy_rules_last_queued_timestamp_seconds{job="kube-proxy",instance="k3:10249",ip_family="IPv6"} 1699997000
  kubeproxy_sync_proxy_rules_last_timestamp_seconds{job="kube-proxy",instance="k3:10249",ip_family="IPv6"} 1699997001
tests:
  all proxies work:
    parameters: &usual { kubernetes_nodes: 3 }
    expect: { cluster: healthy, kube-proxy/up: healthy }
    root-causes: []
  one does not answer:
    parameters: *usual
    set: { 'up{instance="k3:10249"}': 0 }
    expect: { kube-proxy/up: warning, kube-proxy/up/k3: critical }
  outage, two are gone:
    parameters: *usual
    without: [k2, k3]
    expect: { kube-proxy/up: critical }
  no proxy answers for 15 minutes:
    parameters: *usual
    steps:
      - { at: 1m, set: { up: 0 }, expect: { kube-proxy/up: healthy } }
      - { at: 15m59s, expect: { kube-proxy/up: healthy } }
      - { at: 16m, expect: { kube-proxy/up: critical } }
  everyday event, another node joins:
    parameters: *usual
    add: { 'up{job="kube-proxy",instance="k4:10249"}': 1 }
    expect: { cluster: healthy }
  outage, no proxy answers:
    parameters: *usual
    set: { up: 0 }
    expect: { kube-proxy/up: critical }
  outage, iptables-restore fails on every node, and the proxies still answer:
    parameters: *usual
    steps:
      - at: 1m
        set: { 'kubeproxy_sync_proxy_rules_last_queued_timestamp_seconds{ip_family="IPv4"}': 1700000062 }
        expect: { cluster: healthy }
      - { at: 15m59s, expect: { cluster: healthy } }
      - { at: 16m, expect: { kube-proxy/sync: critical, kube-proxy/up: healthy } }
  outage, the proxy of a new node has never written its IPv4 rules:
    parameters: *usual
    remove: 'kubeproxy_sync_proxy_rules_last_timestamp_seconds{instance="k3:10249",ip_family="IPv4"}'
    expect: { kube-proxy/sync: warning, kube-proxy/sync/k3: critical }
  everyday event, a large cluster takes a minute to apply a change:
    parameters: *usual
    set: { 'kubeproxy_sync_proxy_rules_last_queued_timestamp_seconds{ip_family="IPv4"}': 1700000061 }
    expect: { cluster: healthy }
  everyday event, an upgrade restarts a proxy:
    parameters: *usual
    steps:
      - at: 1m
        set: { 'up{instance="k1:10249"}': 0 }
        remove: '{__name__=~"kubeproxy_.*",instance="k1:10249"}'
        expect: { cluster: healthy }
      - { at: 2m, set: { 'up{instance="k1:10249"}': 1 }, expect: { cluster: healthy } }
  an old proxy does not report queued changes:
    parameters: *usual
    remove: kubeproxy_sync_proxy_rules_last_queued_timestamp_seconds
    expect: { cluster: healthy }
  everyday event, no service changes for 50 minutes:
    parameters: *usual
    steps:
      - { at: 1m, expect: { cluster: healthy } }
      - { at: 50m, expect: { cluster: healthy } }
  everyday event, a proxy is scraped during its first sync after a quiet time:
    parameters: *usual
    steps:
      - at: 50m
        set: { 'kubeproxy_sync_proxy_rules_last_queued_timestamp_seconds{instance="k1:10249"}': 1700003000 }
        expect: { cluster: healthy }
      - at: 51m
        set: { 'kubeproxy_sync_proxy_rules_last_timestamp_seconds{instance="k1:10249"}': 1700003001 }
        expect: { cluster: healthy }
      - { at: 70m, expect: { cluster: healthy } }
  the nodes of an IPv4 cluster cannot write IPv6 rules:
    parameters: *usual
    remove: 'kubeproxy_sync_proxy_rules_last_timestamp_seconds{ip_family="IPv6"}'
    expect: { kube-proxy/sync: warning }
  outage, a dual-stack cluster no longer updates its IPv6 rules:
    parameters: *usual
    set: { 'kubeproxy_sync_proxy_rules_last_queued_timestamp_seconds{ip_family="IPv6"}': 1700000000 }
    expect: { kube-proxy/sync: critical }
  proxies without the label ip_family, of which one is late:
    parameters: *usual
    samples: |
      up{job="kube-proxy",instance="k1:10249"} 1
      up{job="kube-proxy",instance="k2:10249"} 1
      up{job="kube-proxy",instance="k3:10249"} 1
      kubeproxy_sync_proxy_rules_last_queued_timestamp_seconds{job="kube-proxy",instance="k1:10249"} 1700000000
      kubeproxy_sync_proxy_rules_last_timestamp_seconds{job="kube-proxy",instance="k1:10249"} 1700000001
      kubeproxy_sync_proxy_rules_last_queued_timestamp_seconds{job="kube-proxy",instance="k2:10249"} 1700000000
      kubeproxy_sync_proxy_rules_last_timestamp_seconds{job="kube-proxy",instance="k2:10249"} 1700000001
      kubeproxy_sync_proxy_rules_last_queued_timestamp_seconds{job="kube-proxy",instance="k3:10249"} 1700000000
      kubeproxy_sync_proxy_rules_last_timestamp_seconds{job="kube-proxy",instance="k3:10249"} 1699999000
    expect: { kube-proxy/sync: warning, kube-proxy/sync/k1: healthy, kube-proxy/sync/k3: critical }
  a cluster that has only IPv6:
    parameters: *usual
    remove: '{ip_family="IPv4"}'
    set: { 'kubeproxy_sync_proxy_rules_last_queued_timestamp_seconds{instance="k3:10249"}': 1700000000 }
    expect: { kube-proxy/sync/k1: healthy, kube-proxy/sync/k3: critical }
  IPv6 has never worked, and IPv4 is late on one node:
    parameters: *usual
    remove: 'kubeproxy_sync_proxy_rules_last_timestamp_seconds{ip_family="IPv6"}'
    set:
      'kubeproxy_sync_proxy_rules_last_queued_timestamp_seconds{instance="k2:10249",ip_family="IPv4"}': 1700000061
      'kubeproxy_sync_proxy_rules_last_queued_timestamp_seconds{instance="k3:10249",ip_family="IPv4"}': 1700000062
    expect: { kube-proxy/sync/k2: warning, kube-proxy/sync/k3: critical }
  one instance is no target any more:
    parameters: *usual
    remove: '{instance="k3:10249"}'
    expect: { kube-proxy/up: warning, kube-proxy/sync: warning }
