# Two servers. w1 had no free connections once, and dropped 33 then.
panopticon-tests: 1
rules: ../nginx-trends.yaml
interval: 30s
samples: |
  nginx_up{job="nginx",instance="w1:9113"} 1
tests:
  all connections are handled:
    answer: &well
      'rate(nginx_connections_accepted{job="nginx"}[5m])': |
        accepted{instance="w1:9113"} 10
        accepted{instance="w2:9113"} 10
      'rate(nginx_connections_handled{job="nginx"}[5m])': |
        handled{instance="w1:9113"} 10
        handled{instance="w2:9113"} 10
    expect: { cluster: healthy }
    root-causes: []
  outage, the connections of a server are used up:
    answer: *well
    set: { 'handled{instance="w1:9113"}': 4.7 }
    expect: { nginx-trends: critical, nginx-trends/dropped/w1: critical }
  5 % are dropped:
    answer: *well
    set: { 'handled{instance="w1:9113"}': 9.5 }
    expect: { nginx-trends/dropped: warning }
  a bit more than 5 % are dropped:
    answer: *well
    set: { 'handled{instance="w1:9113"}': 9.49 }
    expect: { nginx-trends/dropped: critical }
  rates that differ by their rounding:
    answer: *well
    set: { 'accepted{instance="w1:9113"}': 0.001, 'handled{instance="w1:9113"}': 0 }
    expect: { nginx-trends/dropped: healthy }
  one connection in ten minutes is dropped:
    answer: *well
    set: { 'handled{instance="w1:9113"}': 9.99895 }
    expect: { nginx-trends/dropped: warning }
  everyday event, both servers were restarted:
    answer: *well
    set: { accepted: 0, handled: 0 }
    expect: { cluster: healthy }
  everyday event, a server was taken away:
    answer: *well
    remove: '{instance="w2:9113"}'
    expect: { cluster: healthy }
  outage, nginx is dead on both servers:
    answer: *well
    without: [w1, w2]
    expect: { nginx-trends: unknown }
  dropped connections count after a minute:
    answer: *well
    steps:
      - { at: 1m, set: { handled: 1 }, expect: { cluster: healthy } }
      - { at: 1m59s, expect: { cluster: healthy } }
      - { at: 2m, expect: { nginx-trends: critical } }
  outage, one server is lost and the other cannot take all clients:
    answer: *well
    remove: '{instance="w2:9113"}'
    set: { accepted: 20, handled: 14 }
    expect: { nginx-trends: critical }
  everyday event, a server is added for a peak of traffic:
    series:
      'nginx_connections_accepted{job="nginx",instance="w1:9113"}': 0+24000x20
      'nginx_connections_accepted{job="nginx",instance="w2:9113"}': 0+23700x20
      'nginx_connections_accepted{job="nginx",instance="w3:9113"}': 0+1050x20
      'nginx_connections_handled{job="nginx",instance="w1:9113"}': 0+24000x20
      'nginx_connections_handled{job="nginx",instance="w2:9113"}': 0+23700x20
      'nginx_connections_handled{job="nginx",instance="w3:9113"}': 0+1050x20
    expect: { cluster: healthy }
  a label of the target has changed, so each rate has two series:
    answer:
      'rate(nginx_connections_accepted{job="nginx"}[5m])': |
        accepted{instance="w1:9113",pod="old"} 9
        accepted{instance="w1:9113",pod="new"} 1
      'rate(nginx_connections_handled{job="nginx"}[5m])': |
        handled{instance="w1:9113",pod="old"} 9
        handled{instance="w1:9113",pod="new"} 1
    steps:
      - { at: 0s, expect: { nginx-trends/dropped/w1: healthy } }
      - { at: 1m, set: { 'handled{pod="new"}': 0 }, expect: { nginx-trends/dropped/w1: critical } }
  steady traffic stops:
    answer: *well
    steps:
      - { at: 0s, traffic: { nginx-trends/traffic/nginx: 60 a second }, expect: { nginx-trends/traffic: healthy } }
      - { at: 1m, traffic: { nginx-trends/traffic/nginx: 4 a minute } }
      - { at: 7m, expect: { nginx-trends/traffic: warning } }
  everyday event, a night without requests:
    answer: *well
    traffic: { nginx-trends/traffic/nginx: none }
    expect: { nginx-trends/traffic/nginx: idle }
