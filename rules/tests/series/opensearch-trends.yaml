# The queries of the pack, on the series of the Prometheus plugin of OpenSearch.
panopticon-tests: 1
rules: ../../opensearch-trends.yaml
interval: 30s
samples: |
  up{job="opensearch",instance="o1:9200"} 1
  up{job="opensearch",instance="o2:9200"} 1
  opensearch_circuitbreaker_tripped_count{job="opensearch",instance="o1:9200",name="parent"} 3
  opensearch_circuitbreaker_tripped_count{job="opensearch",instance="o2:9200",name="parent"} 3
series:
  'opensearch_threadpool_threads_count{job="opensearch",instance="o1:9200",name="write",type="completed"}': 0+300x40
  'opensearch_threadpool_threads_count{job="opensearch",instance="o2:9200",name="write",type="completed"}': 0+300x40
  'opensearch_threadpool_threads_count{job="opensearch",instance="o1:9200",name="write",type="rejected"}': 0+1x40
  'opensearch_threadpool_threads_count{job="opensearch",instance="o2:9200",name="write",type="rejected"}': 0+1x40
tests:
  all is well:
    parameters: &usual { opensearch_nodes: 2 }
    expect: { opensearch-trends/breakers: healthy, opensearch-trends/rejections: healthy }
  a circuit breaker trips:
    parameters: *usual
    series: { opensearch_circuitbreaker_tripped_count: 0x20 1+1x19 }
    expect: { opensearch-trends/breakers: warning }
    explains: '10 requests, o2: 10 requests'
  writes are rejected:
    parameters: *usual
    series: { 'opensearch_threadpool_threads_count{type="rejected"}': 0+1x20 320+300x19 }
    expect: { opensearch-trends/rejections: warning }
  one of two circuit breakers trips:
    parameters: *usual
    series: { 'opensearch_circuitbreaker_tripped_count{job="opensearch",instance="o1:9200",name="request"}': 0+1x40 }
    expect: { opensearch-trends/breakers: warning }
    explains: 'o1: 10 requests'
