panopticon-tests: 1
rules: ../proxy-backends.yaml
samples: |
  gate_backend_up{job="gate",instance="a:80",backend="blog"} 1
  gate_backend_up{job="gate",instance="a:80",backend="shop"} 1
  gate_backend_up{job="gate",instance="b:80",backend="shop"} 1
  gate_backend_up{job="gate",instance="a:80",backend="wiki"} 2
  gate_backend_up{job="other",instance="c:80",backend="mail"} 0
  gate_backend_weight{job="gate",instance="a:80",backend="shop"} 5
tests:
  outage, no backend works:
    parameters: &own { backends_job: gate, backends_metric: gate_backend_up }
    steps:
      - { at: 0s, expect: { cluster: healthy } }
      - { at: 1s, set: { gate_backend_up: 0 }, expect: { cluster: healthy } }
      - { at: 60s, expect: { cluster: healthy } }
      - { at: 61s, expect: { cluster: critical } }
  outage, one backend fails:
    parameters: *own
    set: { 'gate_backend_up{backend="shop"}': 0 }
    expect: { cluster: warning }
  outage, the metric is gone:
    parameters: *own
    remove: gate_backend_up
    expect: { cluster: critical }
  everyday event, the backends restart:
    parameters: *own
    steps:
      - { at: 0s, expect: { cluster: healthy } }
      - { at: 1s, set: { gate_backend_up: 0 }, expect: { cluster: healthy } }
      - { at: 40s, set: { gate_backend_up: 1 }, expect: { cluster: healthy } }
  everyday event, a backend is removed:
    parameters: *own
    remove: '{backend="wiki"}'
    expect: { cluster: healthy }
  everyday event, one proxy has not checked its backend yet:
    parameters: *own
    set: { 'gate_backend_up{instance="b:80"}': 0 }
    expect: { cluster: healthy }
  users are affected without a backend:
    parameters: *own
    set: { gate_backend_up: 0 }
    expect: { cluster: critical }
    service: { proxy-backends: failing }
  only one of three is left:
    parameters: *own
    set: { 'gate_backend_up{backend=~"shop|wiki"}': 0 }
    expect: { cluster: warning }
