# The queries of the pack, on the series of unbound_exporter.
panopticon-tests: 1
rules: ../../unbound-trends.yaml
interval: 30s
samples: |
  up{job="unbound",instance="ns1:9167"} 1
  up{job="unbound",instance="ns2:9167"} 1
series:
  'unbound_answer_rcodes_total{job="unbound",instance="ns1:9167",rcode="NOERROR"}': 0+600x40
  'unbound_answer_rcodes_total{job="unbound",instance="ns1:9167",rcode="NXDOMAIN"}': 0+600x40
  'unbound_answer_rcodes_total{job="unbound",instance="ns1:9167",rcode="SERVFAIL"}': 0+60x40
  'unbound_answer_rcodes_total{job="unbound",instance="ns2:9167",rcode="NOERROR"}': 0+600x40
  'unbound_answer_rcodes_total{job="unbound",instance="ns2:9167",rcode="NXDOMAIN"}': 0+600x40
  'unbound_answer_rcodes_total{job="unbound",instance="ns2:9167",rcode="SERVFAIL"}': 0+60x40
tests:
  a few names cannot be resolved:
    expect: { unbound-trends/failures: healthy, unbound-trends/all-failures: healthy }
  one server cannot reach its forwarders:
    series: { 'unbound_answer_rcodes_total{instance="ns1:9167",rcode="SERVFAIL"}': 0+60x20 4200+3000x19 }
    expect: { unbound-trends/failures: warning, unbound-trends/all-failures: healthy }
  the same with a third server:
    series:
      'up{job="unbound",instance="ns3:9167"}': 1x40
      'unbound_answer_rcodes_total{job="unbound",instance="ns3:9167",rcode="NOERROR"}': 0+600x40
      'unbound_answer_rcodes_total{instance="ns1:9167",rcode="SERVFAIL"}': 0+60x20 4200+3000x19
    expect: { unbound-trends/failures: warning }
  neither can:
    series: { 'unbound_answer_rcodes_total{rcode="SERVFAIL"}': 0+60x20 31200+30000x19 }
    expect: { unbound-trends/failures: critical, unbound-trends/all-failures: critical }
