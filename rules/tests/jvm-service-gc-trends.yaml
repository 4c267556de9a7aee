# A service on the JVM, three instances under the JMX exporter.
panopticon-tests: 1
rules: ../jvm-service-gc-trends.yaml
samples: |
  up{job="another",instance="s1:1"} 0
  up{job="shop",instance="s1:9404"} 1
  up{job="shop",instance="s2:9404"} 1
  up{job="shop",instance="s3:9404"} 1
answer:
  'sum by (instance) (rate(jvm_gc_collection_seconds_sum{job="shop",gc!~".* Cycles|ZGC"}[5m]))': '# no sample'
  'sum by (instance) (rate(jvm_gc_duration_seconds_sum{job="shop",jvm_gc_name!~".* Cycles|ZGC"}[5m]))': '# no sample'
tests:
  everyday event, nothing has been collected yet:
    parameters: &usual { service_job: shop, service_instances: 3, service_needed: 2 }
    expect: { cluster: healthy, jvm-service-gc-trends/pauses: healthy }
  everyday event, a busy hour:
    parameters: *usual
    answer:
      'sum by (instance) (rate(jvm_gc_collection_seconds_sum{job="shop",gc!~".* Cycles|ZGC"}[5m]))': |
        a{instance="s1:9404"} 0.099
        a{instance="s2:9404"} 0.099
        a{instance="s3:9404"} 0.099
    expect: { jvm-service-gc-trends/pauses: healthy }
  the pauses take a tenth and almost half of the time:
    parameters: *usual
    answer:
      'sum by (instance) (rate(jvm_gc_collection_seconds_sum{job="shop",gc!~".* Cycles|ZGC"}[5m]))': |
        a{instance="s1:9404"} 0.1
        a{instance="s2:9404"} 0.499
        a{instance="s3:9404"} 0.01
    expect: { jvm-service-gc-trends/pauses: warning, jvm-service-gc-trends/pauses/s1: warning, jvm-service-gc-trends/pauses/s2: warning }
  outage, one instance only collects:
    parameters: *usual
    answer:
      'sum by (instance) (rate(jvm_gc_collection_seconds_sum{job="shop",gc!~".* Cycles|ZGC"}[5m]))': |
        a{instance="s1:9404"} 0.5
        a{instance="s2:9404"} 0.01
        a{instance="s3:9404"} 0.01
    expect: { jvm-service-gc-trends/pauses: warning, jvm-service-gc-trends/pauses/s1: critical }
  outage, two instances only collect:
    parameters: *usual
    answer:
      'sum by (instance) (rate(jvm_gc_collection_seconds_sum{job="shop",gc!~".* Cycles|ZGC"}[5m]))': |
        a{instance="s1:9404"} 0.8
        a{instance="s2:9404"} 0.8
        a{instance="s3:9404"} 0.01
    expect: { jvm-service-gc-trends/pauses: critical }
  outage, one instance only collects, and another no longer answers:
    parameters: *usual
    set: { 'up{instance="s2:9404"}': 0 }
    answer:
      'sum by (instance) (rate(jvm_gc_collection_seconds_sum{job="shop",gc!~".* Cycles|ZGC"}[5m]))': |
        a{instance="s1:9404"} 0.8
    expect: { jvm-service-gc-trends/pauses: critical, jvm-service-gc-trends/pauses/s2: silent }
  one instance is enough by default:
    parameters: { service_job: shop, service_instances: 3 }
    answer:
      'sum by (instance) (rate(jvm_gc_collection_seconds_sum{job="shop",gc!~".* Cycles|ZGC"}[5m]))': |
        a{instance="s1:9404"} 0.8
        a{instance="s2:9404"} 0.8
        a{instance="s3:9404"} 0.01
    expect: { jvm-service-gc-trends/pauses: warning }
  everyday event, the instances collect more while they start:
    parameters: *usual
    steps:
      - at: 1m
        answer:
          'sum by (instance) (rate(jvm_gc_collection_seconds_sum{job="shop",gc!~".* Cycles|ZGC"}[5m]))': |
            a{instance="s1:9404"} 0.3
            a{instance="s2:9404"} 0.3
            a{instance="s3:9404"} 0.3
        expect: { jvm-service-gc-trends/pauses: healthy }
      - at: 4m
        answer:
          'sum by (instance) (rate(jvm_gc_collection_seconds_sum{job="shop",gc!~".* Cycles|ZGC"}[5m]))': |
            a{instance="s1:9404"} 0.01
            a{instance="s2:9404"} 0.01
            a{instance="s3:9404"} 0.01
        expect: { jvm-service-gc-trends/pauses: healthy }
  a leak lasts:
    parameters: *usual
    steps:
      - at: 1m
        answer:
          'sum by (instance) (rate(jvm_gc_collection_seconds_sum{job="shop",gc!~".* Cycles|ZGC"}[5m]))': |
            a{instance="s1:9404"} 0.8
            a{instance="s2:9404"} 0.8
            a{instance="s3:9404"} 0.8
        expect: { jvm-service-gc-trends/pauses: healthy }
      - { at: 5m59s, expect: { jvm-service-gc-trends/pauses: healthy } }
      - { at: 6m, expect: { jvm-service-gc-trends/pauses: critical } }
