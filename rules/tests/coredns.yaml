# CoreDNS, two instances.
panopticon-tests: 1
rules: ../coredns.yaml
samples: |
  up{job="kube-dns",instance="c1:9153"} 1
  up{job="kube-dns",instance="c2:9153"} 1
  coredns_plugin_enabled{job="kube-dns",instance="c1:9153",server="dns://:53",zone=".",name="kubernetes"} 1
  coredns_plugin_enabled{job="kube-dns",instance="c2:9153",server="dns://:53",zone=".",name="kubernetes"} 1
  coredns_plugin_enabled{job="kube-dns",instance="c1:9153",server="dns://:53",zone=".",name="forward"} 1
  coredns_plugin_enabled{job="kube-dns",instance="c2:9153",server="dns://:53",zone=".",name="forward"} 1
  up{job="other",instance="x:1"} 0
tests:
  both instances work:
    parameters: &usual { coredns_instances: 2 }
    expect: { cluster: healthy, coredns/up: healthy, coredns/plugin: healthy }
    root-causes: []
  one is gone:
    parameters: *usual
    without: c2
    expect: { coredns: warning, coredns/up: warning, coredns/plugin: warning }
  outage, both are gone:
    parameters: *usual
    without: [c1, c2]
    expect: { coredns: critical, coredns/up: critical, coredns/plugin: critical }
  no target answers:
    parameters: *usual
    set: { up: 0 }
    expect: { coredns/up: critical }
  the plugin is reported as 0:
    parameters: *usual
    set: { 'coredns_plugin_enabled{name="kubernetes"}': 0 }
    expect: { coredns/plugin: critical }
  another plugin:
    parameters: { coredns_instances: 2, coredns_plugin: file }
    expect: { coredns/plugin: critical }
  everyday event, an update replaces one pod after the other:
    parameters: *usual
    steps:
      - at: 1m
        remove: '{instance="c1:9153"}'
        expect: { cluster: healthy }
      - at: 1m30s
        add:
          'up{job="kube-dns",instance="c3:9153"}': 1
          'coredns_plugin_enabled{job="kube-dns",instance="c3:9153",server="dns://:53",zone=".",name="kubernetes"}': 1
        expect: { cluster: healthy }
      - { at: 4m, expect: { cluster: healthy } }
  everyday event, the number of instances scales with the nodes:
    parameters: *usual
    add:
      'up{job="kube-dns",instance="c3:9153"}': 1
      'coredns_plugin_enabled{job="kube-dns",instance="c3:9153",server="dns://:53",zone=".",name="kubernetes"}': 1
    expect: { cluster: healthy }
  both instances are gone for two minutes:
    parameters: *usual
    steps:
      - { at: 1m, remove: ['{job="kube-dns"}'], expect: { coredns: healthy } }
      - { at: 2m59s, expect: { coredns/up: healthy, coredns/plugin: healthy } }
      - { at: 3m, expect: { coredns/up: critical, coredns/plugin: critical } }
  outage, one of three nodes has a NodeLocal cache that answers:
    parameters: { coredns_instances: 3, coredns_needed: 2, coredns_job: node-local-dns, coredns_plugin: forward }
    samples: |
      up{job="node-local-dns",instance="n1:9253"} 1
      up{job="node-local-dns",instance="n2:9253"} 0
      up{job="node-local-dns",instance="n3:9253"} 0
      coredns_plugin_enabled{job="node-local-dns",instance="n1:9253",server="dns://169.254.20.10:53",zone=".",name="forward"} 1
    expect: { coredns/up: critical, coredns/plugin: critical }
  one of three is gone:
    parameters: { coredns_instances: 3 }
    add:
      'up{job="kube-dns",instance="c3:9153"}': 0
      'coredns_plugin_enabled{job="kube-dns",instance="c3:9153",server="dns://:53",zone=".",name="kubernetes"}': 0
    expect: { coredns/up: warning, coredns/plugin: warning }
  outage, a new Corefile lacks the plugin:
    parameters: *usual
    remove: 'coredns_plugin_enabled{name="kubernetes"}'
    expect: { coredns/plugin: critical, coredns/up: healthy }
  everyday event, a reload clears the list of plugins for a moment:
    parameters: *usual
    steps:
      - { at: 1m, remove: 'coredns_plugin_enabled{instance="c1:9153"}', expect: { cluster: healthy } }
      - at: 1m15s
        add: { 'coredns_plugin_enabled{job="kube-dns",instance="c1:9153",server="dns://:53",zone=".",name="kubernetes"}': 1 }
        expect: { cluster: healthy }
      - { at: 4m, expect: { cluster: healthy } }
  one instance is no target any more:
    parameters: *usual
    remove: '{instance="c2:9153"}'
    expect: { coredns/up: warning, coredns/plugin: warning }
