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
    expect: { containers-trends/sight: unknown }
  cAdvisor is down:
    set: { up: 0 }
    expect: { containers-trends/up: critical }
