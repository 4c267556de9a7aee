# The queries of the pack, on the series of the telemetry of Consul servers.
panopticon-tests: 1
rules: ../../consul-servers-trends.yaml
interval: 30s
samples: |
  up{job="consul-server",instance="s1:8500"} 1
  up{job="consul-server",instance="s2:8500"} 1
  up{job="consul-server",instance="s3:8500"} 1
  consul_raft_commitTime{job="consul-server",instance="s1:8500",quantile="0.5"} 12
  consul_raft_commitTime{job="consul-server",instance="s2:8500",quantile="0.5"} NaN
  consul_raft_commitTime{job="consul-server",instance="s3:8500",quantile="0.5"} NaN
  consul_raft_commitTime{job="consul-server",instance="s1:8500",quantile="0.99"} 900
series:
  'consul_agent_tls_cert_expiry{job="consul-server",instance="s1:8500"}': 9000000-30x40
  'consul_agent_tls_cert_expiry{job="consul-server",instance="s2:8500"}': 9000000-30x40
  'consul_agent_tls_cert_expiry{job="consul-server",instance="s3:8500"}': 9000000-30x40
tests:
  all is well:
    expect: { consul-servers-trends/commits: healthy, consul-servers-trends/certificates: healthy }
  commits take two seconds:
    set: { 'consul_raft_commitTime{instance="s1:8500"}': 2000 }
    expect: { consul-servers-trends/commits: warning }
  nothing was committed lately:
    set: { consul_raft_commitTime: NaN }
    expect: { consul-servers-trends/commits: healthy }
  the certificates expire tomorrow:
    series: { consul_agent_tls_cert_expiry: 90000-30x40 }
    expect: { consul-servers-trends/certificates: warning }
  the certificates have expired:
    series: { consul_agent_tls_cert_expiry: -100-30x40 }
    expect: { consul-servers-trends/certificates: critical }
