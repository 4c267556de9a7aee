# The queries of the pack, on the series of the Prometheus module of the Ceph manager.
panopticon-tests: 1
rules: ../../ceph-trends.yaml
interval: 30s
samples: |
  up{job="ceph",instance="c1:9283"} 1
series:
  'ceph_prometheus_collect_duration_seconds_count{job="ceph",instance="c1:9283",method="get_df"}': 0+2x40
tests:
  all is well:
    expect: { ceph-trends/fresh: healthy }
  the manager serves old data:
    series: { ceph_prometheus_collect_duration_seconds_count: 0+2x20 40x19 }
    expect: { ceph-trends/fresh: critical }
