# The queries of the pack, on the series of bind_exporter.
panopticon-tests: 1
rules: ../../bind-trends.yaml
interval: 30s
samples: |
  up{job="bind",instance="ns1:9119"} 1
  up{job="bind",instance="ns2:9119"} 1
series:
  'bind_response_rcodes_total{job="bind",instance="ns1:9119",rcode="NOERROR"}': 0+600x40
  'bind_response_rcodes_total{job="bind",instance="ns1:9119",rcode="NXDOMAIN"}': 0+600x40
  'bind_response_rcodes_total{job="bind",instance="ns1:9119",rcode="SERVFAIL"}': 0+60x40
  'bind_response_rcodes_total{job="bind",instance="ns2:9119",rcode="NOERROR"}': 0+600x40
  'bind_response_rcodes_total{job="bind",instance="ns2:9119",rcode="NXDOMAIN"}': 0+600x40
  'bind_response_rcodes_total{job="bind",instance="ns2:9119",rcode="SERVFAIL"}': 0+60x40
tests:
  a few names cannot be resolved:
    expect: { bind-trends/failures: healthy, bind-trends/all-failures: healthy }
  one server cannot reach its forwarders:
    series: { 'bind_response_rcodes_total{instance="ns1:9119",rcode="SERVFAIL"}': 0+60x20 4200+3000x19 }
    expect: { bind-trends/failures: warning, bind-trends/all-failures: healthy }
  the same with a third server:
    series:
      'up{job="bind",instance="ns3:9119"}': 1x40
      'bind_response_rcodes_total{job="bind",instance="ns3:9119",rcode="NOERROR"}': 0+600x40
      'bind_response_rcodes_total{instance="ns1:9119",rcode="SERVFAIL"}': 0+60x20 4200+3000x19
    expect: { bind-trends/failures: warning }
  neither can:
    series: { 'bind_response_rcodes_total{rcode="SERVFAIL"}': 0+60x20 31200+30000x19 }
    expect: { bind-trends/failures: critical, bind-trends/all-failures: critical }
