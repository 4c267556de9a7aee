# What a real Prometheus makes of the queries of the packs of Elasticsearch, OpenSearch, ZooKeeper,
# Alertmanager, RabbitMQ and Redis.
evaluation_interval: 30s
tests:
  - interval: 30s
    input_series:
      - { series: 'elasticsearch_breakers_tripped{job="elasticsearch",instance="e:9114",name="n1",breaker="parent"}', values: '0+1x40' }
      - { series: 'elasticsearch_thread_pool_rejected_count{job="elasticsearch",instance="e:9114",name="n1",type="write"}', values: '0+3x40' }
      - { series: 'opensearch_circuitbreaker_tripped_count{job="opensearch",instance="o1:9200",name="parent"}', values: '0x40' }
      - { series: 'opensearch_circuitbreaker_tripped_count{job="opensearch",instance="o1:9200",name="request"}', values: '0+1x40' }
      - { series: 'election_time_count{job="zookeeper",instance="z1:7000"}', values: '1x40' }
      - { series: 'fsynctime_sum{job="zookeeper",instance="z1:7000"}', values: '0+300x40' }
      - { series: 'alertmanager_config_hash{job="alertmanager",instance="a1:9093"}', values: '1.5e14x40' }
      - { series: 'alertmanager_config_hash{job="alertmanager",instance="a2:9093"}', values: '1.6e14x40' }
      - { series: 'rabbitmq_build_info{job="rabbitmq",instance="q1:15692",rabbitmq_version="3.12.1"}', values: '1x40' }
      - { series: 'rabbitmq_build_info{job="rabbitmq",instance="q2:15692",rabbitmq_version="3.13.0"}', values: '1x40' }
      - { series: 'process_start_time_seconds{job="alertmanager",instance="a1:9093"}', values: '0 0 60 60 120 120x35' }
      - { series: 'redis_rejected_connections_total{job="redis",instance="r1:9121"}', values: '0+3x40' }
    promql_expr_test:
      - { expr: 'max by (name) (rate(elasticsearch_breakers_tripped{job="elasticsearch"}[5m]) * 300)', eval_time: 15m, exp_samples: [{ labels: '{name="n1"}', value: 10 }] }
      - { expr: 'max by (name, type) (rate(elasticsearch_thread_pool_rejected_count{job="elasticsearch"}[5m]))', eval_time: 15m, exp_samples: [{ labels: '{name="n1",type="write"}', value: 0.1 }] }
      - { expr: 'max by (instance) (rate(opensearch_circuitbreaker_tripped_count{job="opensearch"}[5m]) * 300)', eval_time: 15m, exp_samples: [{ labels: '{instance="o1:9200"}', value: 10 }] }
      - { expr: '(election_time_count{job="zookeeper"} unless election_time_count{job="zookeeper"} offset 30m) - min_over_time(election_time_count{job="zookeeper"}[30m]) or increase(election_time_count{job="zookeeper"}[30m])', eval_time: 15m, exp_samples: [{ labels: '{job="zookeeper",instance="z1:7000"}', value: 0 }] }
      - { expr: 'rate(fsynctime_sum{job="zookeeper"}[5m])', eval_time: 15m, exp_samples: [{ labels: '{job="zookeeper",instance="z1:7000"}', value: 10 }] }
      - { expr: 'count(count_values("hash", alertmanager_config_hash{job="alertmanager"}))', eval_time: 15m, exp_samples: [{ labels: '{}', value: 2 }] }
      - { expr: 'count(count by (rabbitmq_version) (rabbitmq_build_info{job="rabbitmq"}))', eval_time: 15m, exp_samples: [{ labels: '{}', value: 2 }] }
      - { expr: 'resets((time() / 3 - process_start_time_seconds{job="alertmanager"})[10m:10s]) * (time() - max_over_time(process_start_time_seconds{job="alertmanager"}[10m]) < bool 3600)', eval_time: 9m, exp_samples: [{ labels: '{job="alertmanager",instance="a1:9093"}', value: 2 }] }
      - { expr: '60 * rate(redis_rejected_connections_total{job="redis"}[5m])', eval_time: 15m, exp_samples: [{ labels: '{job="redis",instance="r1:9121"}', value: 6 }] }
