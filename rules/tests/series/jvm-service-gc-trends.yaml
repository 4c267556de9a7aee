# The queries of the pack, on the series of the Prometheus Java client, which the JMX exporter uses too.
panopticon-tests: 1
rules: ../../jvm-service-gc-trends.yaml
interval: 30s
samples: |
  up{job="shop",instance="s1:9404"} 1
series:
  'jvm_gc_collection_seconds_sum{job="shop",instance="s1:9404",gc="G1 Young Generation"}': 0+0.3x40
  'jvm_gc_collection_seconds_sum{job="shop",instance="s1:9404",gc="G1 Old Generation"}': 0x40
tests:
  all is well:
    parameters: &usual { service_job: shop, service_instances: 1 }
    expect: { jvm-service-gc-trends/pauses: healthy }
  full collections take most of the time:
    parameters: *usual
    series: { 'jvm_gc_collection_seconds_sum{gc="G1 Old Generation"}': 0x20 24+24x19 }
    expect: { jvm-service-gc-trends/pauses: critical }
    explains: 'share = 0.81'
  the cycles of ZGC never end, and its pauses are short:
    parameters: *usual
    samples: 'up{job="shop",instance="s1:9404"} 1'
    series:
      'jvm_gc_collection_seconds_sum{job="shop",instance="s1:9404",gc="ZGC Major Cycles"}': 0+27x40
      'jvm_gc_collection_seconds_sum{job="shop",instance="s1:9404",gc="ZGC Major Pauses"}': 0+0.001x40
    expect: { jvm-service-gc-trends/pauses: healthy }
  OpenTelemetry counts the cycles and pauses of Shenandoah:
    parameters: *usual
    samples: 'up{job="shop",instance="s1:9464"} 1'
    series:
      'jvm_gc_duration_seconds_sum{job="shop",instance="s1:9464",jvm_gc_name="Shenandoah Cycles",jvm_gc_action="end of GC cycle"}': 0+27x40
      'jvm_gc_duration_seconds_sum{job="shop",instance="s1:9464",jvm_gc_name="Shenandoah Pauses",jvm_gc_action="end of GC pause"}': 0+0.3x40
    expect: { jvm-service-gc-trends/pauses: healthy }
  OpenTelemetry's series of full collections appears with the first:
    parameters: *usual
    samples: 'up{job="shop",instance="s1:9464"} 1'
    series:
      'jvm_gc_duration_seconds_sum{job="shop",instance="s1:9464",jvm_gc_name="G1 Young Generation",jvm_gc_action="end of minor GC"}': 0+0.3x40
      'jvm_gc_duration_seconds_sum{job="shop",instance="s1:9464",jvm_gc_name="G1 Old Generation",jvm_gc_action="end of major GC"}': _x21 24+24x19
    expect: { jvm-service-gc-trends/pauses: critical }
    explains: 'share = 0.81'
