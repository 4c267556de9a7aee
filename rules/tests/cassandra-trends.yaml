# Cassandra trends, three nodes.
panopticon-tests: 1
rules: ../cassandra-trends.yaml
interval: 30s
samples: |
  up{job="cassandra",instance="c1:9500"} 1
  up{job="cassandra",instance="c2:9500"} 1
  up{job="cassandra",instance="c3:9500"} 1
tests:
  all is well:
    parameters: &usual { cassandra_nodes: 3 }
    answer: &well
      'sum by (instance) ((cassandra_client_request_unavailable_exceptions_total{job="cassandra"} unless cassandra_client_request_unavailable_exceptions_total{job="cassandra"} offset 5m) - min_over_time(cassandra_client_request_unavailable_exceptions_total{job="cassandra"}[5m]) or increase(cassandra_client_request_unavailable_exceptions_total{job="cassandra"}[5m]))': |
        a{instance="c1:9500"} 0
        a{instance="c2:9500"} 0
        a{instance="c3:9500"} 0
      'sum by (instance) (rate(cassandra_client_request_timeouts_total{job="cassandra"}[5m]))': |
        a{instance="c1:9500"} 0
        a{instance="c2:9500"} 0
        a{instance="c3:9500"} 0
      '60 * sum by (instance) (rate(cassandra_client_request_failures_total{job="cassandra"}[5m]))': |
        a{instance="c1:9500"} 0
        a{instance="c2:9500"} 0
        a{instance="c3:9500"} 0
      '(cassandra_storage_exceptions_total{job="cassandra"} unless cassandra_storage_exceptions_total{job="cassandra"} offset 5m) - min_over_time(cassandra_storage_exceptions_total{job="cassandra"}[5m]) or increase(cassandra_storage_exceptions_total{job="cassandra"}[5m])': |
        a{instance="c1:9500"} 0
        a{instance="c2:9500"} 0
        a{instance="c3:9500"} 0
      'rate(cassandra_storage_hints_total{job="cassandra"}[5m]) * 300': |
        a{instance="c1:9500"} 0
        a{instance="c2:9500"} 0
        a{instance="c3:9500"} 0
      'rate(cassandra_cache_requests_total{job="cassandra",cache="key"}[5m])': |
        a{instance="c1:9500"} 100
        a{instance="c2:9500"} 100
        a{instance="c3:9500"} 100
      'rate(cassandra_cache_hits_total{job="cassandra",cache="key"}[5m])': |
        a{instance="c1:9500"} 95
        a{instance="c2:9500"} 95
        a{instance="c3:9500"} 95
    expect: { cluster: healthy, cassandra-trends/unavailable: healthy, cassandra-trends/timeouts: healthy, cassandra-trends/failures: healthy, cassandra-trends/exceptions: healthy, cassandra-trends/hints: healthy, cassandra-trends/key-cache: healthy }
    root-causes: []
  nobody can compute anything:
    parameters: *usual
    expect: { cluster: unknown }
  nobody tells:
    parameters: *usual
    answer:
      'sum by (instance) ((cassandra_client_request_unavailable_exceptions_total{job="cassandra"} unless cassandra_client_request_unavailable_exceptions_total{job="cassandra"} offset 5m) - min_over_time(cassandra_client_request_unavailable_exceptions_total{job="cassandra"}[5m]) or increase(cassandra_client_request_unavailable_exceptions_total{job="cassandra"}[5m]))': '# no sample'
      'sum by (instance) (rate(cassandra_client_request_timeouts_total{job="cassandra"}[5m]))': '# no sample'
      '60 * sum by (instance) (rate(cassandra_client_request_failures_total{job="cassandra"}[5m]))': '# no sample'
      '(cassandra_storage_exceptions_total{job="cassandra"} unless cassandra_storage_exceptions_total{job="cassandra"} offset 5m) - min_over_time(cassandra_storage_exceptions_total{job="cassandra"}[5m]) or increase(cassandra_storage_exceptions_total{job="cassandra"}[5m])': '# no sample'
      'rate(cassandra_storage_hints_total{job="cassandra"}[5m]) * 300': '# no sample'
      'rate(cassandra_cache_requests_total{job="cassandra",cache="key"}[5m])': '# no sample'
      'rate(cassandra_cache_hits_total{job="cassandra",cache="key"}[5m])': '# no sample'
    expect: { cassandra-trends/unavailable: unknown, cassandra-trends/timeouts: unknown, cassandra-trends/failures: unknown, cassandra-trends/exceptions: unknown, cassandra-trends/hints: unknown, cassandra-trends/key-cache: unknown }
  one node does not tell:
    parameters: *usual
    series:
      'cassandra_client_request_unavailable_exceptions_total{job="cassandra",instance="c1:9500",operation="read"}': 0x20
      'cassandra_client_request_unavailable_exceptions_total{job="cassandra",instance="c2:9500",operation="read"}': 0x20
      'cassandra_client_request_timeouts_total{job="cassandra",instance="c1:9500",operation="read"}': 0x20
      'cassandra_client_request_timeouts_total{job="cassandra",instance="c2:9500",operation="read"}': 0x20
      'cassandra_client_request_failures_total{job="cassandra",instance="c1:9500",operation="read"}': 0x20
      'cassandra_client_request_failures_total{job="cassandra",instance="c2:9500",operation="read"}': 0x20
      'cassandra_storage_exceptions_total{job="cassandra",instance="c1:9500"}': 0x20
      'cassandra_storage_exceptions_total{job="cassandra",instance="c2:9500"}': 0x20
      'cassandra_storage_hints_total{job="cassandra",instance="c1:9500"}': 0x20
      'cassandra_storage_hints_total{job="cassandra",instance="c2:9500"}': 0x20
      'cassandra_cache_requests_total{job="cassandra",instance="c1:9500",cache="key"}': 0+3000x20
      'cassandra_cache_requests_total{job="cassandra",instance="c2:9500",cache="key"}': 0+3000x20
      'cassandra_cache_hits_total{job="cassandra",instance="c1:9500",cache="key"}': 0+2850x20
      'cassandra_cache_hits_total{job="cassandra",instance="c2:9500",cache="key"}': 0+2850x20
    expect: { cassandra-trends/unavailable: warning, cassandra-trends/timeouts: warning, cassandra-trends/failures: warning, cassandra-trends/exceptions: warning, cassandra-trends/hints: warning, cassandra-trends/key-cache: warning }
  requests at ALL while a node restarts:
    parameters: *usual
    answer:
      'sum by (instance) ((cassandra_client_request_unavailable_exceptions_total{job="cassandra"} unless cassandra_client_request_unavailable_exceptions_total{job="cassandra"} offset 5m) - min_over_time(cassandra_client_request_unavailable_exceptions_total{job="cassandra"}[5m]) or increase(cassandra_client_request_unavailable_exceptions_total{job="cassandra"}[5m]))': |
        a{instance="c1:9500"} 0
        a{instance="c2:9500"} 1
        a{instance="c3:9500"} 0
      'sum by (instance) (rate(cassandra_client_request_timeouts_total{job="cassandra"}[5m]))': |
        a{instance="c1:9500"} 0
        a{instance="c2:9500"} 0
        a{instance="c3:9500"} 0
      '60 * sum by (instance) (rate(cassandra_client_request_failures_total{job="cassandra"}[5m]))': |
        a{instance="c1:9500"} 0
        a{instance="c2:9500"} 0
        a{instance="c3:9500"} 0
      '(cassandra_storage_exceptions_total{job="cassandra"} unless cassandra_storage_exceptions_total{job="cassandra"} offset 5m) - min_over_time(cassandra_storage_exceptions_total{job="cassandra"}[5m]) or increase(cassandra_storage_exceptions_total{job="cassandra"}[5m])': |
        a{instance="c1:9500"} 0
        a{instance="c2:9500"} 0
        a{instance="c3:9500"} 0
      'rate(cassandra_storage_hints_total{job="cassandra"}[5m]) * 300': |
        a{instance="c1:9500"} 0
        a{instance="c2:9500"} 0
        a{instance="c3:9500"} 0
      'rate(cassandra_cache_requests_total{job="cassandra",cache="key"}[5m])': |
        a{instance="c1:9500"} 100
        a{instance="c2:9500"} 100
        a{instance="c3:9500"} 100
      'rate(cassandra_cache_hits_total{job="cassandra",cache="key"}[5m])': |
        a{instance="c1:9500"} 95
        a{instance="c2:9500"} 95
        a{instance="c3:9500"} 95
    expect: { cassandra-trends/unavailable: warning, cassandra-trends/unavailable/c2: warning }
  five requests a minute lack replicas:
    parameters: *usual
    series:
      'cassandra_client_request_unavailable_exceptions_total{job="cassandra",instance="c1:9500",operation="read"}': 0x20
      'cassandra_client_request_unavailable_exceptions_total{job="cassandra",instance="c2:9500",operation="read"}': 0+2.5x20
      'cassandra_client_request_unavailable_exceptions_total{job="cassandra",instance="c3:9500",operation="read"}': 0x20
      'cassandra_client_request_timeouts_total{job="cassandra",instance="c1:9500",operation="read"}': 0x20
      'cassandra_client_request_timeouts_total{job="cassandra",instance="c2:9500",operation="read"}': 0x20
      'cassandra_client_request_timeouts_total{job="cassandra",instance="c3:9500",operation="read"}': 0x20
      'cassandra_client_request_failures_total{job="cassandra",instance="c1:9500",operation="read"}': 0x20
      'cassandra_client_request_failures_total{job="cassandra",instance="c2:9500",operation="read"}': 0x20
      'cassandra_client_request_failures_total{job="cassandra",instance="c3:9500",operation="read"}': 0x20
      'cassandra_storage_exceptions_total{job="cassandra",instance="c1:9500"}': 0x20
      'cassandra_storage_exceptions_total{job="cassandra",instance="c2:9500"}': 0x20
      'cassandra_storage_exceptions_total{job="cassandra",instance="c3:9500"}': 0x20
      'cassandra_storage_hints_total{job="cassandra",instance="c1:9500"}': 0x20
      'cassandra_storage_hints_total{job="cassandra",instance="c2:9500"}': 0x20
      'cassandra_storage_hints_total{job="cassandra",instance="c3:9500"}': 0x20
      'cassandra_cache_requests_total{job="cassandra",instance="c1:9500",cache="key"}': 0+3000x20
      'cassandra_cache_requests_total{job="cassandra",instance="c2:9500",cache="key"}': 0+3000x20
      'cassandra_cache_requests_total{job="cassandra",instance="c3:9500",cache="key"}': 0+3000x20
      'cassandra_cache_hits_total{job="cassandra",instance="c1:9500",cache="key"}': 0+2850x20
      'cassandra_cache_hits_total{job="cassandra",instance="c2:9500",cache="key"}': 0+2850x20
      'cassandra_cache_hits_total{job="cassandra",instance="c3:9500",cache="key"}': 0+2850x20
    expect: { cassandra-trends/unavailable: warning, cassandra-trends/unavailable/c2: warning }
  outage, a node lacks replicas:
    parameters: *usual
    answer:
      'sum by (instance) ((cassandra_client_request_unavailable_exceptions_total{job="cassandra"} unless cassandra_client_request_unavailable_exceptions_total{job="cassandra"} offset 5m) - min_over_time(cassandra_client_request_unavailable_exceptions_total{job="cassandra"}[5m]) or increase(cassandra_client_request_unavailable_exceptions_total{job="cassandra"}[5m]))': |
        a{instance="c1:9500"} 0
        a{instance="c2:9500"} 26
        a{instance="c3:9500"} 0
      'sum by (instance) (rate(cassandra_client_request_timeouts_total{job="cassandra"}[5m]))': |
        a{instance="c1:9500"} 0
        a{instance="c2:9500"} 0
        a{instance="c3:9500"} 0
      '60 * sum by (instance) (rate(cassandra_client_request_failures_total{job="cassandra"}[5m]))': |
        a{instance="c1:9500"} 0
        a{instance="c2:9500"} 0
        a{instance="c3:9500"} 0
      '(cassandra_storage_exceptions_total{job="cassandra"} unless cassandra_storage_exceptions_total{job="cassandra"} offset 5m) - min_over_time(cassandra_storage_exceptions_total{job="cassandra"}[5m]) or increase(cassandra_storage_exceptions_total{job="cassandra"}[5m])': |
        a{instance="c1:9500"} 0
        a{instance="c2:9500"} 0
        a{instance="c3:9500"} 0
      'rate(cassandra_storage_hints_total{job="cassandra"}[5m]) * 300': |
        a{instance="c1:9500"} 0
        a{instance="c2:9500"} 0
        a{instance="c3:9500"} 0
      'rate(cassandra_cache_requests_total{job="cassandra",cache="key"}[5m])': |
        a{instance="c1:9500"} 100
        a{instance="c2:9500"} 100
        a{instance="c3:9500"} 100
      'rate(cassandra_cache_hits_total{job="cassandra",cache="key"}[5m])': |
        a{instance="c1:9500"} 95
        a{instance="c2:9500"} 95
        a{instance="c3:9500"} 95
    expect: { cassandra-trends/unavailable: critical, cassandra-trends/unavailable/c2: critical }
    service: { cassandra-trends: failing }
  five requests a second time out:
    parameters: *usual
    series:
      'cassandra_client_request_unavailable_exceptions_total{job="cassandra",instance="c1:9500",operation="read"}': 0x20
      'cassandra_client_request_unavailable_exceptions_total{job="cassandra",instance="c2:9500",operation="read"}': 0x20
      'cassandra_client_request_unavailable_exceptions_total{job="cassandra",instance="c3:9500",operation="read"}': 0x20
      'cassandra_client_request_timeouts_total{job="cassandra",instance="c1:9500",operation="read"}': 0+150x20
      'cassandra_client_request_timeouts_total{job="cassandra",instance="c2:9500",operation="read"}': 0+150x20
      'cassandra_client_request_timeouts_total{job="cassandra",instance="c3:9500",operation="read"}': 0+150x20
      'cassandra_client_request_failures_total{job="cassandra",instance="c1:9500",operation="read"}': 0x20
      'cassandra_client_request_failures_total{job="cassandra",instance="c2:9500",operation="read"}': 0x20
      'cassandra_client_request_failures_total{job="cassandra",instance="c3:9500",operation="read"}': 0x20
      'cassandra_storage_exceptions_total{job="cassandra",instance="c1:9500"}': 0x20
      'cassandra_storage_exceptions_total{job="cassandra",instance="c2:9500"}': 0x20
      'cassandra_storage_exceptions_total{job="cassandra",instance="c3:9500"}': 0x20
      'cassandra_storage_hints_total{job="cassandra",instance="c1:9500"}': 0x20
      'cassandra_storage_hints_total{job="cassandra",instance="c2:9500"}': 0x20
      'cassandra_storage_hints_total{job="cassandra",instance="c3:9500"}': 0x20
      'cassandra_cache_requests_total{job="cassandra",instance="c1:9500",cache="key"}': 0+3000x20
      'cassandra_cache_requests_total{job="cassandra",instance="c2:9500",cache="key"}': 0+3000x20
      'cassandra_cache_requests_total{job="cassandra",instance="c3:9500",cache="key"}': 0+3000x20
      'cassandra_cache_hits_total{job="cassandra",instance="c1:9500",cache="key"}': 0+2850x20
      'cassandra_cache_hits_total{job="cassandra",instance="c2:9500",cache="key"}': 0+2850x20
      'cassandra_cache_hits_total{job="cassandra",instance="c3:9500",cache="key"}': 0+2850x20
    expect: { cassandra-trends/timeouts: healthy }
  outage, requests of one node time out:
    parameters: *usual
    series:
      'cassandra_client_request_unavailable_exceptions_total{job="cassandra",instance="c1:9500",operation="read"}': 0x20
      'cassandra_client_request_unavailable_exceptions_total{job="cassandra",instance="c2:9500",operation="read"}': 0x20
      'cassandra_client_request_unavailable_exceptions_total{job="cassandra",instance="c3:9500",operation="read"}': 0x20
      'cassandra_client_request_timeouts_total{job="cassandra",instance="c1:9500",operation="read"}': 0x20
      'cassandra_client_request_timeouts_total{job="cassandra",instance="c2:9500",operation="read"}': 0x20
      'cassandra_client_request_timeouts_total{job="cassandra",instance="c3:9500",operation="read"}': 0+153x20
      'cassandra_client_request_failures_total{job="cassandra",instance="c1:9500",operation="read"}': 0x20
      'cassandra_client_request_failures_total{job="cassandra",instance="c2:9500",operation="read"}': 0x20
      'cassandra_client_request_failures_total{job="cassandra",instance="c3:9500",operation="read"}': 0x20
      'cassandra_storage_exceptions_total{job="cassandra",instance="c1:9500"}': 0x20
      'cassandra_storage_exceptions_total{job="cassandra",instance="c2:9500"}': 0x20
      'cassandra_storage_exceptions_total{job="cassandra",instance="c3:9500"}': 0x20
      'cassandra_storage_hints_total{job="cassandra",instance="c1:9500"}': 0x20
      'cassandra_storage_hints_total{job="cassandra",instance="c2:9500"}': 0x20
      'cassandra_storage_hints_total{job="cassandra",instance="c3:9500"}': 0x20
      'cassandra_cache_requests_total{job="cassandra",instance="c1:9500",cache="key"}': 0+3000x20
      'cassandra_cache_requests_total{job="cassandra",instance="c2:9500",cache="key"}': 0+3000x20
      'cassandra_cache_requests_total{job="cassandra",instance="c3:9500",cache="key"}': 0+3000x20
      'cassandra_cache_hits_total{job="cassandra",instance="c1:9500",cache="key"}': 0+2850x20
      'cassandra_cache_hits_total{job="cassandra",instance="c2:9500",cache="key"}': 0+2850x20
      'cassandra_cache_hits_total{job="cassandra",instance="c3:9500",cache="key"}': 0+2850x20
    expect: { cassandra-trends/timeouts: critical, cassandra-trends/timeouts/c3: critical }
    service: { cassandra-trends: failing }
  five requests a minute fail:
    parameters: *usual
    answer:
      cassandra-trends/failures: |
        a{instance="c1:9500"} 5
        a{instance="c2:9500"} 5
        a{instance="c3:9500"} 5
    expect: { cassandra-trends/failures: healthy }
  outage, requests to one node fail:
    parameters: *usual
    answer:
      'sum by (instance) ((cassandra_client_request_unavailable_exceptions_total{job="cassandra"} unless cassandra_client_request_unavailable_exceptions_total{job="cassandra"} offset 5m) - min_over_time(cassandra_client_request_unavailable_exceptions_total{job="cassandra"}[5m]) or increase(cassandra_client_request_unavailable_exceptions_total{job="cassandra"}[5m]))': |
        a{instance="c1:9500"} 0
        a{instance="c2:9500"} 0
        a{instance="c3:9500"} 0
      'sum by (instance) (rate(cassandra_client_request_timeouts_total{job="cassandra"}[5m]))': |
        a{instance="c1:9500"} 0
        a{instance="c2:9500"} 0
        a{instance="c3:9500"} 0
      '60 * sum by (instance) (rate(cassandra_client_request_failures_total{job="cassandra"}[5m]))': |
        a{instance="c1:9500"} 5.1
        a{instance="c2:9500"} 0
        a{instance="c3:9500"} 0
      '(cassandra_storage_exceptions_total{job="cassandra"} unless cassandra_storage_exceptions_total{job="cassandra"} offset 5m) - min_over_time(cassandra_storage_exceptions_total{job="cassandra"}[5m]) or increase(cassandra_storage_exceptions_total{job="cassandra"}[5m])': |
        a{instance="c1:9500"} 0
        a{instance="c2:9500"} 0
        a{instance="c3:9500"} 0
      'rate(cassandra_storage_hints_total{job="cassandra"}[5m]) * 300': |
        a{instance="c1:9500"} 0
        a{instance="c2:9500"} 0
        a{instance="c3:9500"} 0
      'rate(cassandra_cache_requests_total{job="cassandra",cache="key"}[5m])': |
        a{instance="c1:9500"} 100
        a{instance="c2:9500"} 100
        a{instance="c3:9500"} 100
      'rate(cassandra_cache_hits_total{job="cassandra",cache="key"}[5m])': |
        a{instance="c1:9500"} 95
        a{instance="c2:9500"} 95
        a{instance="c3:9500"} 95
    expect: { cassandra-trends/failures: critical }
    service: { cassandra-trends: failing }
  everyday event, one exception of the storage:
    parameters: *usual
    series:
      'cassandra_client_request_unavailable_exceptions_total{job="cassandra",instance="c1:9500",operation="read"}': 0x20
      'cassandra_client_request_unavailable_exceptions_total{job="cassandra",instance="c2:9500",operation="read"}': 0x20
      'cassandra_client_request_unavailable_exceptions_total{job="cassandra",instance="c3:9500",operation="read"}': 0x20
      'cassandra_client_request_timeouts_total{job="cassandra",instance="c1:9500",operation="read"}': 0x20
      'cassandra_client_request_timeouts_total{job="cassandra",instance="c2:9500",operation="read"}': 0x20
      'cassandra_client_request_timeouts_total{job="cassandra",instance="c3:9500",operation="read"}': 0x20
      'cassandra_client_request_failures_total{job="cassandra",instance="c1:9500",operation="read"}': 0x20
      'cassandra_client_request_failures_total{job="cassandra",instance="c2:9500",operation="read"}': 0x20
      'cassandra_client_request_failures_total{job="cassandra",instance="c3:9500",operation="read"}': 0x20
      'cassandra_storage_exceptions_total{job="cassandra",instance="c1:9500"}': 0+0.125x20
      'cassandra_storage_exceptions_total{job="cassandra",instance="c2:9500"}': 0x20
      'cassandra_storage_exceptions_total{job="cassandra",instance="c3:9500"}': 0x20
      'cassandra_storage_hints_total{job="cassandra",instance="c1:9500"}': 0x20
      'cassandra_storage_hints_total{job="cassandra",instance="c2:9500"}': 0x20
      'cassandra_storage_hints_total{job="cassandra",instance="c3:9500"}': 0x20
      'cassandra_cache_requests_total{job="cassandra",instance="c1:9500",cache="key"}': 0+3000x20
      'cassandra_cache_requests_total{job="cassandra",instance="c2:9500",cache="key"}': 0+3000x20
      'cassandra_cache_requests_total{job="cassandra",instance="c3:9500",cache="key"}': 0+3000x20
      'cassandra_cache_hits_total{job="cassandra",instance="c1:9500",cache="key"}': 0+2850x20
      'cassandra_cache_hits_total{job="cassandra",instance="c2:9500",cache="key"}': 0+2850x20
      'cassandra_cache_hits_total{job="cassandra",instance="c3:9500",cache="key"}': 0+2850x20
    expect: { cluster: healthy, cassandra-trends/exceptions: healthy }
  two exceptions of the storage:
    parameters: *usual
    answer:
      'sum by (instance) ((cassandra_client_request_unavailable_exceptions_total{job="cassandra"} unless cassandra_client_request_unavailable_exceptions_total{job="cassandra"} offset 5m) - min_over_time(cassandra_client_request_unavailable_exceptions_total{job="cassandra"}[5m]) or increase(cassandra_client_request_unavailable_exceptions_total{job="cassandra"}[5m]))': |
        a{instance="c1:9500"} 0
        a{instance="c2:9500"} 0
        a{instance="c3:9500"} 0
      'sum by (instance) (rate(cassandra_client_request_timeouts_total{job="cassandra"}[5m]))': |
        a{instance="c1:9500"} 0
        a{instance="c2:9500"} 0
        a{instance="c3:9500"} 0
      '60 * sum by (instance) (rate(cassandra_client_request_failures_total{job="cassandra"}[5m]))': |
        a{instance="c1:9500"} 0
        a{instance="c2:9500"} 0
        a{instance="c3:9500"} 0
      '(cassandra_storage_exceptions_total{job="cassandra"} unless cassandra_storage_exceptions_total{job="cassandra"} offset 5m) - min_over_time(cassandra_storage_exceptions_total{job="cassandra"}[5m]) or increase(cassandra_storage_exceptions_total{job="cassandra"}[5m])': |
        a{instance="c1:9500"} 2
        a{instance="c2:9500"} 0
        a{instance="c3:9500"} 0
      'rate(cassandra_storage_hints_total{job="cassandra"}[5m]) * 300': |
        a{instance="c1:9500"} 0
        a{instance="c2:9500"} 0
        a{instance="c3:9500"} 0
      'rate(cassandra_cache_requests_total{job="cassandra",cache="key"}[5m])': |
        a{instance="c1:9500"} 100
        a{instance="c2:9500"} 100
        a{instance="c3:9500"} 100
      'rate(cassandra_cache_hits_total{job="cassandra",cache="key"}[5m])': |
        a{instance="c1:9500"} 95
        a{instance="c2:9500"} 95
        a{instance="c3:9500"} 95
    expect: { cassandra-trends/exceptions: warning }
  everyday event, nobody reads:
    parameters: *usual
    series:
      'cassandra_client_request_unavailable_exceptions_total{job="cassandra",instance="c1:9500",operation="read"}': 0x20
      'cassandra_client_request_unavailable_exceptions_total{job="cassandra",instance="c2:9500",operation="read"}': 0x20
      'cassandra_client_request_unavailable_exceptions_total{job="cassandra",instance="c3:9500",operation="read"}': 0x20
      'cassandra_client_request_timeouts_total{job="cassandra",instance="c1:9500",operation="read"}': 0x20
      'cassandra_client_request_timeouts_total{job="cassandra",instance="c2:9500",operation="read"}': 0x20
      'cassandra_client_request_timeouts_total{job="cassandra",instance="c3:9500",operation="read"}': 0x20
      'cassandra_client_request_failures_total{job="cassandra",instance="c1:9500",operation="read"}': 0x20
      'cassandra_client_request_failures_total{job="cassandra",instance="c2:9500",operation="read"}': 0x20
      'cassandra_client_request_failures_total{job="cassandra",instance="c3:9500",operation="read"}': 0x20
      'cassandra_storage_exceptions_total{job="cassandra",instance="c1:9500"}': 0x20
      'cassandra_storage_exceptions_total{job="cassandra",instance="c2:9500"}': 0x20
      'cassandra_storage_exceptions_total{job="cassandra",instance="c3:9500"}': 0x20
      'cassandra_storage_hints_total{job="cassandra",instance="c1:9500"}': 0x20
      'cassandra_storage_hints_total{job="cassandra",instance="c2:9500"}': 0x20
      'cassandra_storage_hints_total{job="cassandra",instance="c3:9500"}': 0x20
      'cassandra_cache_requests_total{job="cassandra",instance="c1:9500",cache="key"}': 0x20
      'cassandra_cache_requests_total{job="cassandra",instance="c2:9500",cache="key"}': 0x20
      'cassandra_cache_requests_total{job="cassandra",instance="c3:9500",cache="key"}': 0x20
      'cassandra_cache_hits_total{job="cassandra",instance="c1:9500",cache="key"}': 0x20
      'cassandra_cache_hits_total{job="cassandra",instance="c2:9500",cache="key"}': 0x20
      'cassandra_cache_hits_total{job="cassandra",instance="c3:9500",cache="key"}': 0x20
    expect: { cluster: healthy, cassandra-trends/key-cache: healthy }
  85 % of the keys are found:
    parameters: *usual
    series:
      'cassandra_client_request_unavailable_exceptions_total{job="cassandra",instance="c1:9500",operation="read"}': 0x20
      'cassandra_client_request_unavailable_exceptions_total{job="cassandra",instance="c2:9500",operation="read"}': 0x20
      'cassandra_client_request_unavailable_exceptions_total{job="cassandra",instance="c3:9500",operation="read"}': 0x20
      'cassandra_client_request_timeouts_total{job="cassandra",instance="c1:9500",operation="read"}': 0x20
      'cassandra_client_request_timeouts_total{job="cassandra",instance="c2:9500",operation="read"}': 0x20
      'cassandra_client_request_timeouts_total{job="cassandra",instance="c3:9500",operation="read"}': 0x20
      'cassandra_client_request_failures_total{job="cassandra",instance="c1:9500",operation="read"}': 0x20
      'cassandra_client_request_failures_total{job="cassandra",instance="c2:9500",operation="read"}': 0x20
      'cassandra_client_request_failures_total{job="cassandra",instance="c3:9500",operation="read"}': 0x20
      'cassandra_storage_exceptions_total{job="cassandra",instance="c1:9500"}': 0x20
      'cassandra_storage_exceptions_total{job="cassandra",instance="c2:9500"}': 0x20
      'cassandra_storage_exceptions_total{job="cassandra",instance="c3:9500"}': 0x20
      'cassandra_storage_hints_total{job="cassandra",instance="c1:9500"}': 0x20
      'cassandra_storage_hints_total{job="cassandra",instance="c2:9500"}': 0x20
      'cassandra_storage_hints_total{job="cassandra",instance="c3:9500"}': 0x20
      'cassandra_cache_requests_total{job="cassandra",instance="c1:9500",cache="key"}': 0+3000x20
      'cassandra_cache_requests_total{job="cassandra",instance="c2:9500",cache="key"}': 0+3000x20
      'cassandra_cache_requests_total{job="cassandra",instance="c3:9500",cache="key"}': 0+3000x20
      'cassandra_cache_hits_total{job="cassandra",instance="c1:9500",cache="key"}': 0+2550x20
      'cassandra_cache_hits_total{job="cassandra",instance="c2:9500",cache="key"}': 0+2550x20
      'cassandra_cache_hits_total{job="cassandra",instance="c3:9500",cache="key"}': 0+2550x20
    expect: { cassandra-trends/key-cache: healthy }
  84 % of the keys are found on one node:
    parameters: *usual
    series:
      'cassandra_client_request_unavailable_exceptions_total{job="cassandra",instance="c1:9500",operation="read"}': 0x20
      'cassandra_client_request_unavailable_exceptions_total{job="cassandra",instance="c2:9500",operation="read"}': 0x20
      'cassandra_client_request_unavailable_exceptions_total{job="cassandra",instance="c3:9500",operation="read"}': 0x20
      'cassandra_client_request_timeouts_total{job="cassandra",instance="c1:9500",operation="read"}': 0x20
      'cassandra_client_request_timeouts_total{job="cassandra",instance="c2:9500",operation="read"}': 0x20
      'cassandra_client_request_timeouts_total{job="cassandra",instance="c3:9500",operation="read"}': 0x20
      'cassandra_client_request_failures_total{job="cassandra",instance="c1:9500",operation="read"}': 0x20
      'cassandra_client_request_failures_total{job="cassandra",instance="c2:9500",operation="read"}': 0x20
      'cassandra_client_request_failures_total{job="cassandra",instance="c3:9500",operation="read"}': 0x20
      'cassandra_storage_exceptions_total{job="cassandra",instance="c1:9500"}': 0x20
      'cassandra_storage_exceptions_total{job="cassandra",instance="c2:9500"}': 0x20
      'cassandra_storage_exceptions_total{job="cassandra",instance="c3:9500"}': 0x20
      'cassandra_storage_hints_total{job="cassandra",instance="c1:9500"}': 0x20
      'cassandra_storage_hints_total{job="cassandra",instance="c2:9500"}': 0x20
      'cassandra_storage_hints_total{job="cassandra",instance="c3:9500"}': 0x20
      'cassandra_cache_requests_total{job="cassandra",instance="c1:9500",cache="key"}': 0+3000x20
      'cassandra_cache_requests_total{job="cassandra",instance="c2:9500",cache="key"}': 0+3000x20
      'cassandra_cache_requests_total{job="cassandra",instance="c3:9500",cache="key"}': 0+3000x20
      'cassandra_cache_hits_total{job="cassandra",instance="c1:9500",cache="key"}': 0+2850x20
      'cassandra_cache_hits_total{job="cassandra",instance="c2:9500",cache="key"}': 0+2850x20
      'cassandra_cache_hits_total{job="cassandra",instance="c3:9500",cache="key"}': 0+2520x20
    expect: { cassandra-trends/key-cache: warning }
  trouble that stays, of which hints and a cold cache are normal after a restart:
    parameters: *usual
    answer:
      'sum by (instance) ((cassandra_client_request_unavailable_exceptions_total{job="cassandra"} unless cassandra_client_request_unavailable_exceptions_total{job="cassandra"} offset 5m) - min_over_time(cassandra_client_request_unavailable_exceptions_total{job="cassandra"}[5m]) or increase(cassandra_client_request_unavailable_exceptions_total{job="cassandra"}[5m]))': |
        a{instance="c1:9500"} 0
        a{instance="c2:9500"} 0
        a{instance="c3:9500"} 0
      'sum by (instance) (rate(cassandra_client_request_timeouts_total{job="cassandra"}[5m]))': |
        a{instance="c1:9500"} 0
        a{instance="c2:9500"} 0
        a{instance="c3:9500"} 0
      '60 * sum by (instance) (rate(cassandra_client_request_failures_total{job="cassandra"}[5m]))': |
        a{instance="c1:9500"} 0
        a{instance="c2:9500"} 0
        a{instance="c3:9500"} 0
      '(cassandra_storage_exceptions_total{job="cassandra"} unless cassandra_storage_exceptions_total{job="cassandra"} offset 5m) - min_over_time(cassandra_storage_exceptions_total{job="cassandra"}[5m]) or increase(cassandra_storage_exceptions_total{job="cassandra"}[5m])': |
        a{instance="c1:9500"} 0
        a{instance="c2:9500"} 0
        a{instance="c3:9500"} 0
      'rate(cassandra_storage_hints_total{job="cassandra"}[5m]) * 300': |
        a{instance="c1:9500"} 0
        a{instance="c2:9500"} 0
        a{instance="c3:9500"} 0
      'rate(cassandra_cache_requests_total{job="cassandra",cache="key"}[5m])': |
        a{instance="c1:9500"} 100
        a{instance="c2:9500"} 100
        a{instance="c3:9500"} 100
      'rate(cassandra_cache_hits_total{job="cassandra",cache="key"}[5m])': |
        a{instance="c1:9500"} 95
        a{instance="c2:9500"} 95
        a{instance="c3:9500"} 95
    steps:
      - at: 1m
        answer:
          'sum by (instance) ((cassandra_client_request_unavailable_exceptions_total{job="cassandra"} unless cassandra_client_request_unavailable_exceptions_total{job="cassandra"} offset 5m) - min_over_time(cassandra_client_request_unavailable_exceptions_total{job="cassandra"}[5m]) or increase(cassandra_client_request_unavailable_exceptions_total{job="cassandra"}[5m]))': |
            a{instance="c1:9500"} 100
            a{instance="c2:9500"} 100
            a{instance="c3:9500"} 100
          'sum by (instance) (rate(cassandra_client_request_timeouts_total{job="cassandra"}[5m]))': |
            a{instance="c1:9500"} 100
            a{instance="c2:9500"} 100
            a{instance="c3:9500"} 100
          '60 * sum by (instance) (rate(cassandra_client_request_failures_total{job="cassandra"}[5m]))': |
            a{instance="c1:9500"} 100
            a{instance="c2:9500"} 100
            a{instance="c3:9500"} 100
          'rate(cassandra_storage_hints_total{job="cassandra"}[5m]) * 300': |
            a{instance="c1:9500"} 1
            a{instance="c2:9500"} 1
            a{instance="c3:9500"} 1
          'rate(cassandra_cache_hits_total{job="cassandra",cache="key"}[5m])': |
            a{instance="c1:9500"} 0
            a{instance="c2:9500"} 0
            a{instance="c3:9500"} 0
        expect: { cassandra-trends: healthy }
      - { at: 2m59s, expect: { cassandra-trends: healthy } }
      - { at: 3m, expect: { cassandra-trends/unavailable: critical, cassandra-trends/timeouts: critical, cassandra-trends/failures: critical, cassandra-trends/key-cache: healthy, cassandra-trends/hints: healthy } }
      - { at: 30m59s, expect: { cassandra-trends/hints: healthy, cassandra-trends/key-cache: healthy } }
      - { at: 31m, expect: { cassandra-trends/hints: warning, cassandra-trends/key-cache: warning } }
  everyday event, a restart leaves hints and a cold cache:
    parameters: *usual
    answer: *well
    steps:
      - at: 1m
        answer:
          'rate(cassandra_storage_hints_total{job="cassandra"}[5m]) * 300': |
            a{instance="c1:9500"} 5200
            a{instance="c2:9500"} 4900
            a{instance="c3:9500"} 0
          'rate(cassandra_cache_hits_total{job="cassandra",cache="key"}[5m])': |
            a{instance="c1:9500"} 95
            a{instance="c2:9500"} 95
            a{instance="c3:9500"} 20
        expect: { cluster: healthy }
      - { at: 10m, expect: { cluster: healthy } }
      - { at: 15m, answer: *well, expect: { cluster: healthy } }
      - { at: 1h, expect: { cluster: healthy } }
  a new node that has no rate yet:
    parameters: *usual
    answer: *well
    steps:
      - at: 1m
        answer:
          '(cassandra_storage_exceptions_total{job="cassandra"} unless cassandra_storage_exceptions_total{job="cassandra"} offset 5m) - min_over_time(cassandra_storage_exceptions_total{job="cassandra"}[5m]) or increase(cassandra_storage_exceptions_total{job="cassandra"}[5m])': |
            a{instance="c1:9500"} 0
            a{instance="c2:9500"} 0
        expect: { cluster: healthy }
      - { at: 2m59s, expect: { cluster: healthy } }
      - { at: 3m, expect: { cluster: warning, cassandra-trends/exceptions: warning } }
