# The queries of the pack, on the series of cassandra-exporter.
panopticon-tests: 1
rules: ../../cassandra-trends.yaml
interval: 30s
samples: |
  up{job="cassandra",instance="c1:9500"} 1
  up{job="cassandra",instance="c2:9500"} 1
  up{job="cassandra",instance="c3:9500"} 1
  cassandra_client_request_unavailable_exceptions_total{job="cassandra",instance="c1:9500",operation="read"} 4
  cassandra_client_request_unavailable_exceptions_total{job="cassandra",instance="c2:9500",operation="read"} 4
  cassandra_client_request_unavailable_exceptions_total{job="cassandra",instance="c3:9500",operation="read"} 4
  cassandra_client_request_timeouts_total{job="cassandra",instance="c1:9500",operation="read"} 4
  cassandra_client_request_timeouts_total{job="cassandra",instance="c2:9500",operation="read"} 4
  cassandra_client_request_timeouts_total{job="cassandra",instance="c3:9500",operation="read"} 4
  cassandra_client_request_failures_total{job="cassandra",instance="c1:9500",operation="read"} 4
  cassandra_client_request_failures_total{job="cassandra",instance="c2:9500",operation="read"} 4
  cassandra_client_request_failures_total{job="cassandra",instance="c3:9500",operation="read"} 4
  cassandra_storage_exceptions_total{job="cassandra",instance="c1:9500"} 7
  cassandra_storage_exceptions_total{job="cassandra",instance="c2:9500"} 7
  cassandra_storage_exceptions_total{job="cassandra",instance="c3:9500"} 7
  cassandra_storage_hints_total{job="cassandra",instance="c1:9500"} 7
  cassandra_storage_hints_total{job="cassandra",instance="c2:9500"} 7
  cassandra_storage_hints_total{job="cassandra",instance="c3:9500"} 7
series:
  'cassandra_cache_requests_total{job="cassandra",instance="c1:9500",cache="key"}': 0+1000x40
  'cassandra_cache_requests_total{job="cassandra",instance="c2:9500",cache="key"}': 0+1000x40
  'cassandra_cache_requests_total{job="cassandra",instance="c3:9500",cache="key"}': 0+1000x40
  'cassandra_cache_hits_total{job="cassandra",instance="c1:9500",cache="key"}': 0+950x40
  'cassandra_cache_hits_total{job="cassandra",instance="c2:9500",cache="key"}': 0+950x40
  'cassandra_cache_hits_total{job="cassandra",instance="c3:9500",cache="key"}': 0+950x40
tests:
  all is well:
    parameters: &usual { cassandra_nodes: 3 }
    expect:
      cassandra-trends/unavailable: healthy
      cassandra-trends/timeouts: healthy
      cassandra-trends/failures: healthy
      cassandra-trends/exceptions: healthy
      cassandra-trends/hints: healthy
      cassandra-trends/key-cache: healthy
  too few replicas answer:
    parameters: *usual
    series: { cassandra_client_request_unavailable_exceptions_total: 0x20 5+5x19 }
    expect: { cassandra-trends/unavailable: critical }
    explains: '50 requests, c2: 50 requests, c3: 50 requests'
  requests time out:
    parameters: *usual
    series: { cassandra_client_request_timeouts_total: 0x20 300+300x19 }
    expect: { cassandra-trends/timeouts: critical }
  requests fail:
    parameters: *usual
    series: { cassandra_client_request_failures_total: 0x20 30+30x19 }
    expect: { cassandra-trends/failures: critical }
  the storage throws exceptions:
    parameters: *usual
    series: { cassandra_storage_exceptions_total: 0x20 2+2x19 }
    expect: { cassandra-trends/exceptions: warning }
    explains: '20 exceptions, c2: 20 exceptions, c3: 20 exceptions'
  writes are kept as hints:
    parameters: *usual
    series: { cassandra_storage_hints_total: 0x20 50+50x19 }
    expect: { cassandra-trends/hints: warning }
    explains: '500 hints, c2: 500 hints, c3: 500 hints'
  the key cache is too small:
    parameters: *usual
    series: { cassandra_cache_hits_total: 0+500x40 }
    expect: { cassandra-trends/key-cache: warning }
  counters that are two minutes old grow:
    parameters: *usual
    series:
      cassandra_client_request_unavailable_exceptions_total: _x36 7+5x4
      cassandra_storage_exceptions_total: _x36 7+5x4
    expect: { cassandra-trends/unavailable: warning, cassandra-trends/exceptions: warning }
    explains: ['20 requests, c2: 20 requests, c3: 20 requests', '20 exceptions, c2: 20 exceptions, c3: 20 exceptions']
  counters that are two minutes old stand still:
    parameters: *usual
    series:
      cassandra_client_request_unavailable_exceptions_total: _x37 4x3
      cassandra_storage_exceptions_total: _x37 7x3
    expect: { cassandra-trends/unavailable: healthy, cassandra-trends/exceptions: healthy }
  one node fails its reads, and none of its writes:
    parameters: { cassandra_nodes: 3, cassandra_timeouts: 1, cassandra_failures: 1 }
    series:
      'cassandra_client_request_unavailable_exceptions_total{instance="c1:9500"}': 0+1x40
      'cassandra_client_request_unavailable_exceptions_total{job="cassandra",instance="c1:9500",operation="write"}': 0x40
      'cassandra_client_request_timeouts_total{instance="c1:9500"}': 0+60x40
      'cassandra_client_request_failures_total{instance="c1:9500"}': 0+2x40
    expect: { cassandra-trends/unavailable: critical }
    explains: ['c1: 10 requests', 'c1: 2 ', 'c1: 4 ']
  the storage throws many exceptions at once:
    parameters: *usual
    series: { 'cassandra_storage_exceptions_total{instance="c1:9500"}': 0x38 5000x1 }
    expect: { cassandra-trends/exceptions: warning }
    explains: 'c1: 5000 exceptions'
