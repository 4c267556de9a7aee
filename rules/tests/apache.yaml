# Two servers with 50 workers each.
panopticon-tests: 1
rules: ../apache.yaml
samples: |
  up{job="apache",instance="w1:9117"} 1
  up{job="apache",instance="w2:9117"} 1
  apache_up{job="apache",instance="w1:9117"} 1
  apache_up{job="apache",instance="w2:9117"} 1
  apache_workers{job="apache",instance="w1:9117",state="busy"} 1
  apache_workers{job="apache",instance="w2:9117",state="busy"} 1
  apache_workers{job="apache",instance="w1:9117",state="idle"} 2
  apache_workers{job="apache",instance="w2:9117",state="idle"} 2
  apache_scoreboard{job="apache",instance="w1:9117",state="open_slot"} 47
  apache_scoreboard{job="apache",instance="w2:9117",state="open_slot"} 47
  apache_scoreboard{job="apache",instance="w1:9117",state="dns"} 0
tests:
  both servers work:
    parameters: &p { apache_servers: 2 }
    expect: { cluster: healthy }
    root-causes: []
  outage, one of two is dead:
    parameters: *p
    set: { 'apache_up{instance="w1:9117"}': 0 }
    expect: { apache: warning, apache/server: warning }
  outage, a broken configuration keeps both from starting:
    parameters: *p
    steps:
      - { at: 1m, set: { apache_up: 0 }, expect: { cluster: healthy } }
      - { at: 1m59s, expect: { cluster: healthy } }
      - { at: 2m, expect: { apache/server: critical } }
      - { at: 3m, set: { apache_up: 1 }, expect: { apache: critical } }
      - { at: 3m44s, expect: { apache: critical } }
      - { at: 3m45s, expect: { cluster: healthy } }
  outage, no worker is free, so the scrapes time out:
    parameters: *p
    set: { up: 0 }
    expect: { apache/up: critical }
  one target does not answer:
    parameters: *p
    set: { 'up{instance="w1:9117"}': 0 }
    expect: { apache/up: warning }
  one machine is gone:
    parameters: *p
    without: w1
    expect: { apache: warning }
  both machines are gone:
    parameters: *p
    without: [w1, w2]
    expect: { apache: critical }
  everyday event, both restart:
    parameters: *p
    steps:
      - { at: 15s, set: { apache_up: 0 }, expect: { cluster: healthy } }
      - { at: 30s, set: { apache_up: 1 }, expect: { cluster: healthy } }
      - { at: 2m, expect: { cluster: healthy } }
  everyday event, all started workers are busy, but more can be started:
    parameters: *p
    set: { 'apache_workers{state="busy"}': 10, 'apache_workers{state="idle"}': 0, 'apache_scoreboard{state="open_slot"}': 40 }
    expect: { cluster: healthy }
  everyday event, 80 % of the workers are busy:
    parameters: *p
    set: { 'apache_workers{state="busy"}': 40, 'apache_workers{state="idle"}': 5, 'apache_scoreboard{state="open_slot"}': 5 }
    expect: { cluster: healthy }
  more than 80 % are busy for two minutes:
    parameters: *p
    steps:
      - { at: 1m, set: { 'apache_workers{state="busy"}': 41, 'apache_workers{state="idle"}': 4, 'apache_scoreboard{state="open_slot"}': 5 }, expect: { cluster: healthy } }
      - { at: 2m59s, expect: { cluster: healthy } }
      - { at: 3m, expect: { apache/workers: warning } }
  one worker is left:
    parameters: *p
    set: { 'apache_workers{state="busy"}': 49, 'apache_workers{state="idle"}': 1, 'apache_scoreboard{state="open_slot"}': 0 }
    expect: { apache/workers: warning }
  no worker is busy:
    parameters: *p
    set: { 'apache_workers{state="busy"}': 0, 'apache_workers{state="idle"}': 3, 'apache_scoreboard{state="open_slot"}': 47 }
    expect: { cluster: healthy }
  one server is full:
    parameters: *p
    set: { 'apache_workers{instance="w1:9117",state="busy"}': 50, 'apache_workers{instance="w1:9117",state="idle"}': 0, 'apache_scoreboard{instance="w1:9117",state="open_slot"}': 0 }
    expect: { apache/workers: warning }
  a server reports an impossible number:
    parameters: *p
    set: { 'apache_workers{instance="w1:9117",state="busy"}': -1, 'apache_workers{instance="w1:9117",state="idle"}': 0, 'apache_scoreboard{instance="w1:9117",state="open_slot"}': 0 }
    expect: { apache/workers: warning }
  outage, slow clients hold all workers:
    parameters: *p
    set: { 'apache_workers{state="busy"}': 50, 'apache_workers{state="idle"}': 0, 'apache_scoreboard{state="open_slot"}': 0 }
    expect: { apache/workers: critical }
  the status page is forbidden, which says nothing about the workers:
    parameters: { apache_servers: 2 }
    remove: [apache_workers, apache_scoreboard]
    expect: { apache/server: healthy, apache/workers: unknown }
  idle workers do not count as busy under a low limit:
    parameters: { apache_servers: 2, apache_workers: 0.4 }
    set: { 'apache_workers{state="busy"}': 10, 'apache_workers{state="idle"}': 40, 'apache_scoreboard{state="open_slot"}': 0 }
    expect: { apache/workers: healthy }
  outage, the only worker is busy:
    parameters: *p
    set: { 'apache_workers{state="idle"}': 0, 'apache_scoreboard{state="open_slot"}': 0 }
    expect: { apache/workers: critical }
  a status page without any worker is ignored:
    parameters: *p
    set: { apache_workers: 0, apache_scoreboard: 0 }
    expect: { apache/workers: unknown, apache/workers/w1: silent }
  one instance is no target any more:
    parameters: *p
    remove: '{instance="w2:9117"}'
    expect: { apache/up: warning, apache/server: warning, apache/workers: warning }
