# Cilium on four nodes, and that of a test cluster.
panopticon-tests: 1
rules: ../cilium.yaml
samples: |
  up{job="other",instance="x:1"} 0
  up{job="cilium-agent",instance="n1:9962"} 1
  cilium_nodes_all_num{job="cilium-agent",instance="n1:9962"} 4
  cilium_unreachable_nodes{job="cilium-agent",instance="n1:9962"} 0
  cilium_unreachable_health_endpoints{job="cilium-agent",instance="n1:9962"} 0
  cilium_controllers_failing{job="cilium-agent",instance="n1:9962"} 0
  cilium_bpf_map_pressure{job="cilium-agent",instance="n1:9962",map_name="lb4_services_v2"} 0.2
  cilium_bpf_map_pressure{job="cilium-agent",instance="n1:9962",map_name="ct4_global"} 0.3
  cilium_bpf_map_pressure{job="cilium-agent",instance="n1:9962",map_name="ipv4_frag_datagrams"} 1
  up{job="cilium-agent",instance="n2:9962"} 1
  cilium_nodes_all_num{job="cilium-agent",instance="n2:9962"} 4
  cilium_unreachable_nodes{job="cilium-agent",instance="n2:9962"} 0
  cilium_unreachable_health_endpoints{job="cilium-agent",instance="n2:9962"} 0
  cilium_controllers_failing{job="cilium-agent",instance="n2:9962"} 0
  cilium_bpf_map_pressure{job="cilium-agent",instance="n2:9962",map_name="lb4_services_v2"} 0.2
  cilium_bpf_map_pressure{job="cilium-agent",instance="n2:9962",map_name="ct4_global"} 0.3
  up{job="cilium-agent",instance="n3:9962"} 1
  cilium_nodes_all_num{job="cilium-agent",instance="n3:9962"} 4
  cilium_unreachable_nodes{job="cilium-agent",instance="n3:9962"} 0
  cilium_unreachable_health_endpoints{job="cilium-agent",instance="n3:9962"} 0
  cilium_controllers_failing{job="cilium-agent",instance="n3:9962"} 0
  cilium_bpf_map_pressure{job="cilium-agent",instance="n3:9962",map_name="lb4_services_v2"} 0.2
  cilium_bpf_map_pressure{job="cilium-agent",instance="n3:9962",map_name="ct4_global"} 0.3
  up{job="cilium-agent",instance="n4:9962"} 1
  cilium_nodes_all_num{job="cilium-agent",instance="n4:9962"} 4
  cilium_unreachable_nodes{job="cilium-agent",instance="n4:9962"} 0
  cilium_unreachable_health_endpoints{job="cilium-agent",instance="n4:9962"} 0
  cilium_controllers_failing{job="cilium-agent",instance="n4:9962"} 0
  cilium_bpf_map_pressure{job="cilium-agent",instance="n4:9962",map_name="lb4_services_v2"} 0.2
  cilium_bpf_map_pressure{job="cilium-agent",instance="n4:9962",map_name="ct4_global"} 0.3
  cilium_nodes_all_num{job="cilium-lab",instance="x:9962"} 10
  cilium_unreachable_nodes{job="cilium-lab",instance="x:9962"} 9
  cilium_unreachable_health_endpoints{job="cilium-lab",instance="x:9962"} 9
  cilium_controllers_failing{job="cilium-lab",instance="x:9962"} 9
  cilium_bpf_map_pressure{job="cilium-lab",instance="x:9962"} 2
tests:
  all nodes are connected:
    parameters: &usual { kubernetes_nodes: 4 }
    expect: { cluster: healthy, cilium/up: healthy, cilium/reach: healthy, cilium/controllers: healthy, cilium/maps: healthy }
    root-causes: []
  outage, the network between all nodes is down:
    parameters: *usual
    set: { cilium_unreachable_nodes: 3 }
    expect: { cilium/reach: critical, cilium/up: healthy }
  outage, one node has lost all others, and each of them this one:
    parameters: *usual
    set: { 'cilium_unreachable_nodes{job="cilium-agent"}': 1, 'cilium_unreachable_nodes{instance="n4:9962"}': 3 }
    expect: { cilium/reach: warning, cilium/reach/n4: critical }
  half of the nodes do not reach the other half:
    parameters: *usual
    set: { 'cilium_unreachable_nodes{job="cilium-agent"}': 2 }
    expect: { cilium/reach: critical }
  outage, a connection table is full on most nodes:
    parameters: *usual
    set: { 'cilium_bpf_map_pressure{job="cilium-agent",instance=~"n[123].*",map_name="ct4_global"}': 1 }
    expect: { cilium/maps: critical }
  a map is 90 % full:
    parameters: *usual
    set: { 'cilium_bpf_map_pressure{job="cilium-agent",map_name="ct4_global"}': 0.9 }
    expect: { cilium/maps: healthy }
  a map is nearly full:
    parameters: *usual
    set: { 'cilium_bpf_map_pressure{job="cilium-agent",map_name="ct4_global"}': 0.99 }
    expect: { cilium/maps: warning }
  maps that are nearly empty are not reported:
    parameters: *usual
    remove: 'cilium_bpf_map_pressure{job="cilium-agent"}'
    expect: { cilium/maps: healthy }
  outage, a controller fails on each node:
    parameters: *usual
    set: { 'cilium_controllers_failing{job="cilium-agent"}': 1 }
    expect: { cilium/controllers: warning }
  trouble that stays:
    parameters: *usual
    steps:
      - at: 1m
        set: { 'up{job="cilium-agent"}': 0, 'cilium_unreachable_nodes{job="cilium-agent"}': 1, 'cilium_controllers_failing{job="cilium-agent"}': 1, 'cilium_bpf_map_pressure{job="cilium-agent"}': 1 }
        expect: { cluster: healthy }
      - { at: 10m59s, expect: { cluster: healthy } }
      - { at: 11m, expect: { cilium/maps: critical, cilium/up: critical, cilium/reach: warning } }
      - { at: 15m59s, expect: { cilium/controllers: healthy } }
      - { at: 16m, expect: { cilium/controllers: warning } }
  everyday event, another node joins:
    parameters: *usual
    add:
      'up{job="cilium-agent",instance="n5:9962"}': 1
      'cilium_nodes_all_num{job="cilium-agent",instance="n5:9962"}': 5
      'cilium_unreachable_health_endpoints{job="cilium-agent",instance="n5:9962"}': 0
      'cilium_unreachable_nodes{job="cilium-agent",instance="n5:9962"}': 0
      'cilium_controllers_failing{job="cilium-agent",instance="n5:9962"}': 0
    expect: { cluster: healthy }
  one of four agents is gone:
    parameters: *usual
    without: n4
    expect: { cilium/up: warning, cilium/reach: warning, cilium/maps: warning, cilium/controllers: warning }
  every agent is gone:
    parameters: *usual
    without: [n1, n2, n3, n4]
    expect: { cilium/up: critical, cilium/reach: unknown, cilium/maps: critical, cilium/controllers: unknown }
  one node of a large cluster does not reach 9 of 20:
    parameters: { kubernetes_nodes: 20 }
    set: { 'cilium_unreachable_nodes{instance="n1:9962"}': 9, cilium_nodes_all_num: 20 }
    expect: { cilium/reach/n1: warning }
  outage, a firewall drops the tunnel, so nodes reach each other and pods do not:
    parameters: *usual
    set: { cilium_unreachable_health_endpoints: 3 }
    expect: { cilium/reach: critical }
  outage, no health server answers:
    parameters: *usual
    remove: [cilium_unreachable_nodes, cilium_unreachable_health_endpoints]
    expect: { cilium/reach: unknown }
  the health server of one agent does not answer:
    parameters: { kubernetes_nodes: 2 }
    remove: '{__name__=~"cilium_unreachable_.*",instance="n4:9962"}'
    expect: { cilium/reach: warning }
  a cluster that has grown from two nodes to four loses one:
    parameters: { kubernetes_nodes: 2 }
    remove: '{instance="n4:9962"}'
    set: { cilium_unreachable_nodes: 1 }
    expect: { cilium/reach: warning }
  everyday event, a node reboots:
    parameters: *usual
    steps:
      - at: 1m
        remove: '{__name__=~"cilium_.*",instance="n4:9962"}'
        set: { 'up{instance="n4:9962"}': 0, '{__name__=~"cilium_unreachable_.*"}': 1 }
        expect: { cluster: healthy }
      - { at: 10m59s, expect: { cluster: healthy } }
      - { at: 11m, expect: { cluster: warning } }
  everyday event, controllers fail while the API server restarts:
    parameters: *usual
    steps:
      - { at: 1m, set: { cilium_controllers_failing: 2 }, expect: { cluster: healthy } }
      - { at: 4m, set: { cilium_controllers_failing: 0 }, expect: { cluster: healthy } }
      - { at: 20m, expect: { cluster: healthy } }
  one instance is no target any more:
    parameters: *usual
    remove: '{instance="n4:9962"}'
    expect: { cilium/up: warning, cilium/reach: warning, cilium/controllers: warning, cilium/maps: warning }
