# The queries of the pack, on the series of elasticsearch_exporter.
panopticon-tests: 1
rules: ../../elasticsearch-trends.yaml
interval: 30s
samples: |
  up{job="elasticsearch",instance="e:9114"} 1
  elasticsearch_breakers_tripped{job="elasticsearch",instance="e:9114",cluster="logs",name="n1",breaker="parent"} 3
  elasticsearch_breakers_tripped{job="elasticsearch",instance="e:9114",cluster="logs",name="n2",breaker="parent"} 3
  elasticsearch_thread_pool_rejected_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n1",type="write"} 9
  elasticsearch_thread_pool_rejected_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n2",type="write"} 9
series:
  'elasticsearch_thread_pool_completed_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n1",type="write"}': 0+300x40
  'elasticsearch_thread_pool_completed_count{job="elasticsearch",instance="e:9114",cluster="logs",name="n2",type="write"}': 0+300x40
tests:
  all is well:
    parameters: &usual { elasticsearch_nodes: 2 }
    expect: { elasticsearch-trends/breakers: healthy, elasticsearch-trends/rejections: healthy }
  a circuit breaker trips:
    parameters: *usual
    series: { elasticsearch_breakers_tripped: 0x20 1+1x19 }
    expect: { elasticsearch-trends/breakers: warning }
    explains: '10 requests, n2: 10 requests'
  writes are rejected:
    parameters: *usual
    series: { elasticsearch_thread_pool_rejected_count: 0x20 300+300x19 }
    expect: { elasticsearch-trends/rejections: warning }
