# series/containers-trends.yaml runs the queries.
panopticon-tests: 1
rules: ../containers-trends.yaml
samples: |
  up{job="cadvisor",instance="a:8080"} 1
answer:
  containers-trends/sight: "# no sample"
  containers-trends/crashes: restarts{instance="a:8080",name="web"} 2
tests:
  everyday event, two restarts:
    expect: { cluster: healthy }
  outage, a third restart:
    steps:
      - { at: 1m, set: { restarts: 3 } }
      - { at: 1m29s, expect: { containers-trends/crashes: healthy } }
      - { at: 1m30s, expect: { containers-trends/crashes: critical } }
  the restarts cannot be counted:
    set: { restarts: NaN }
    expect: { containers-trends/crashes: unknown }
  cAdvisor sees no container:
    answer: { containers-trends/sight: 'blind{instance="a:8080"} 1' }
    expect: { containers-trends/sight: warning }
  cAdvisor is down:
    set: { up: 0 }
    expect: { containers-trends/up: critical }
  outage, one of two containers keeps crashing:
    answer:
      containers-trends/crashes: |
        restarts{instance="a:8080",name="web"} 5
        restarts{instance="a:8080",name="db"} 1
    expect: { containers-trends/crashes: critical }
    explains: web
  outage, Swarm keeps replacing a task, whose restarts have no machine:
    answer: { containers-trends/crashes: 'restarts{name="shop_api.1"} 3' }
    expect: { containers-trends/crashes: critical }
  everyday event, no container is restarted:
    answer: { containers-trends/crashes: "# no sample" }
    expect: { cluster: healthy }
  everyday event, the engine restarts within a minute:
    steps:
      - { at: 1m, answer: { containers-trends/sight: 'blind{instance="a:8080"} 1' } }
      - { at: 1m50s, answer: { containers-trends/sight: 'blind{instance="a:8080"} 0' }, expect: { cluster: healthy } }
  the sight cannot be rated:
    answer: { containers-trends/sight: 'blind{instance="a:8080"} NaN' }
    expect: { containers-trends/sight: unknown }
  cAdvisor stays blind for a minute:
    steps:
      - { at: 1m, answer: { containers-trends/sight: 'blind{instance="a:8080"} 1' } }
      - { at: 1m59s, expect: { containers-trends/sight: healthy } }
      - { at: 2m, expect: { containers-trends/sight: warning } }
  cAdvisor stays down for a minute:
    steps:
      - { at: 1m, set: { up: 0 } }
      - { at: 1m59s, expect: { containers-trends/up: healthy } }
      - { at: 2m, expect: { containers-trends/up: critical } }
  two of three cAdvisors are down, which containers.yaml reports:
    add: { 'up{job="cadvisor",instance="b:8080"}': 0, 'up{job="cadvisor",instance="c:8080"}': 0 }
    expect: { containers-trends/up: healthy }
  cAdvisor is no target any more:
    remove: [up]
    expect: { containers-trends/up: critical }
  a blind cAdvisor stops answering, and sees its containers when it is back:
    add: { 'up{job="cadvisor",instance="b:8080"}': 1 }
    steps:
      - { at: 1m, answer: { containers-trends/sight: 'blind{instance="a:8080"} 1' } }
      - { at: 2m, expect: { containers-trends/sight: warning } }
      - { at: 3m, set: { 'up{instance="a:8080"}': 0 }, answer: { containers-trends/sight: "# no sample" } }
      - { at: 10m, expect: { containers-trends/sight: warning } }
      - { at: 11m, set: { 'up{instance="a:8080"}': 1 } }
      - { at: 15m, expect: { containers-trends/sight: healthy } }
  a blind cAdvisor sees its containers again:
    steps:
      - { at: 1m, answer: { containers-trends/sight: 'blind{instance="a:8080"} 1' } }
      - { at: 2m, expect: { containers-trends/sight: warning } }
      - { at: 3m, answer: { containers-trends/sight: "# no sample" } }
      - { at: 4m, expect: { containers-trends/sight: healthy } }
