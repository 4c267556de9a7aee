# Two resolvers.
panopticon-tests: 1
rules: ../bind-trends.yaml
samples: |
  up{job="bind",instance="ns1:9119"} 1
  up{job="bind",instance="ns2:9119"} 1
traffic: { bind-trends: 300 a second }
tests:
  all is well:
    expect: { cluster: healthy }
  everyday event, a domain of somebody else is broken:
    traffic: { bind-trends: 20 % fail }
    expect: { cluster: healthy }
  outage, many names cannot be resolved:
    traffic: { bind-trends: 25 % fail }
    expect: { bind-trends/failures: warning, bind-trends/all-failures: healthy }
  outage, half of the names cannot be resolved:
    traffic: { bind-trends: 50 % fail }
    expect: { bind-trends/failures: warning }
  outage, most names cannot be resolved:
    traffic: { bind-trends: 60 % fail }
    expect: { bind-trends/failures: critical, bind-trends/all-failures: healthy }
  outage, the forwarders are gone:
    steps:
      - { at: 1m, traffic: { bind-trends: 100 % fail } }
      - { at: 2m, expect: { cluster: healthy } }
      - { at: 3m, expect: { bind-trends/all-failures: critical, bind-trends/failures: healthy } }
      - { at: 3m44s, expect: { bind-trends/failures: warning } }
      - { at: 3m45s, expect: { bind-trends/failures: critical } }
  everyday event, nobody asks:
    traffic: { bind-trends: none }
    expect: { cluster: healthy }
  everyday event, the uplink is gone for some seconds:
    steps:
      - { at: 1m, traffic: { bind-trends: 100 % fail } }
      - { at: 1m15s, traffic: { bind-trends: 300 a second } }
      - { at: 4m, expect: { cluster: healthy } }
  the job has no targets:
    traffic: { bind-trends: none }
    answer: { bind-trends/all-failures/targets: '# no sample' }
    expect: { bind-trends/all-failures: unknown }
