# The queries of the pack, on the series of Keycloak.
panopticon-tests: 1
rules: ../../keycloak-trends.yaml
interval: 30s
samples: |
  up{job="keycloak",instance="k1:9000"} 1
series:
  'http_server_requests_seconds_count{job="keycloak",instance="k1:9000",method="POST",uri="/realms/{realm}/protocol/{protocol}/token",status="200",outcome="SUCCESS"}': 0+600x160
  'http_server_requests_seconds_sum{job="keycloak",instance="k1:9000",method="POST",uri="/realms/{realm}/protocol/{protocol}/token",status="200",outcome="SUCCESS"}': 0+30x160
tests:
  all is well:
    expect: { keycloak-trends/errors: healthy, keycloak-trends/latency: healthy, keycloak-trends/traffic: healthy }
  logins fail:
    series:
      http_server_requests_seconds_count: 0+600x140 84000x19
      'http_server_requests_seconds_count{job="keycloak",instance="k1:9000",method="POST",uri="/realms/{realm}/protocol/{protocol}/token",status="500",outcome="SERVER_ERROR"}': 0x140 600+600x19
    expect: { keycloak-trends/errors: critical }
  logins take five seconds:
    series: { http_server_requests_seconds_sum: 0+30x140 7200+3000x19 }
    expect: { keycloak-trends/latency: warning }
  no request arrives:
    series: { http_server_requests_seconds_count: 0+600x120 72000x39 }
    expect: { keycloak-trends/traffic: warning }
