# Two resolvers.
panopticon-tests: 1
rules: ../unbound-trends.yaml
samples: |
  up{job="unbound",instance="ns1:9167"} 1
  up{job="unbound",instance="ns2:9167"} 1
traffic: { unbound-trends: 300 a second }
tests:
  all is well:
    expect: { cluster: healthy }
  everyday event, a domain of somebody else is broken:
    traffic: { unbound-trends: 20 % fail }
    expect: { cluster: healthy }
  outage, many names cannot be resolved:
    traffic: { unbound-trends: 25 % fail }
    expect: { unbound-trends/failures: warning, unbound-trends/all-failures: healthy }
  outage, half of the names cannot be resolved:
    traffic: { unbound-trends: 50 % fail }
    expect: { unbound-trends/failures: warning }
  outage, most names cannot be resolved:
    traffic: { unbound-trends: 60 % fail }
    expect: { unbound-trends/failures: critical, unbound-trends/all-failures: healthy }
  outage, the forwarders are gone:
    steps:
      - { at: 1m, traffic: { unbound-trends: 100 % fail } }
      - { at: 2m, expect: { cluster: healthy } }
      - { at: 3m, expect: { unbound-trends/all-failures: critical, unbound-trends/failures: healthy } }
      - { at: 3m44s, expect: { unbound-trends/failures: warning } }
      - { at: 3m45s, expect: { unbound-trends/failures: critical } }
  everyday event, nobody asks:
    traffic: { unbound-trends: none }
    expect: { cluster: healthy }
  everyday event, the uplink is gone for some seconds:
    steps:
      - { at: 1m, traffic: { unbound-trends: 100 % fail } }
      - { at: 1m15s, traffic: { unbound-trends: 300 a second } }
      - { at: 4m, expect: { cluster: healthy } }
  the job has no targets:
    traffic: { unbound-trends: none }
    answer: { unbound-trends/all-failures/targets: '# no sample' }
    expect: { unbound-trends/all-failures: unknown }
