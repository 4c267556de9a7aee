# Ceph trends: the manager on g1 is active.
panopticon-tests: 1
rules: ../ceph-trends.yaml
interval: 30s
samples: |
  up{job="ceph",instance="g1:9283"} 1
tests:
  the manager collects:
    series:
      'ceph_prometheus_collect_duration_seconds_count{job="ceph",instance="g1:9283",method="get_health"}': 0+2x20
    expect: { cluster: healthy }
    root-causes: []
  it has collected once:
    answer: { 'rate(ceph_prometheus_collect_duration_seconds_count{job="ceph"}[5m]) * 300': 'a{instance="g1:9283",method="get_health"} 0.9' }
    expect: { ceph-trends/fresh: healthy }
  outage, the manager has no monitor, and serves what it had:
    series:
      'ceph_prometheus_collect_duration_seconds_count{job="ceph",instance="g1:9283",method="get_health"}': 0x20
    expect: { ceph-trends/fresh: critical }
  everyday event, another manager has taken over:
    series:
      'ceph_prometheus_collect_duration_seconds_count{job="ceph",instance="g1:9283",method="get_health"}': 0x20
      'ceph_prometheus_collect_duration_seconds_count{job="ceph",instance="g2:9283",method="get_health"}': 0+1.5x20
    expect: { cluster: healthy, ceph-trends/fresh: healthy }
  outage, no manager is active:
    answer: { 'rate(ceph_prometheus_collect_duration_seconds_count{job="ceph"}[5m]) * 300': '# no sample' }
    expect: { ceph-trends/fresh: critical }
  nobody can compute it:
    expect: { cluster: unknown }
  everyday event, the monitors elect a leader, and the manager skips two collections:
    answer:
      'rate(ceph_prometheus_collect_duration_seconds_count{job="ceph"}[5m]) * 300': |
        a{instance="g1:9283",method="get_health"} 18
    expect: { cluster: healthy }
  everyday event, Prometheus starts, and has only one sample:
    answer:
      'rate(ceph_prometheus_collect_duration_seconds_count{job="ceph"}[5m]) * 300': |
        a{instance="g1:9283",method="get_health"} 20
    steps:
      - { at: 10m, answer: &none { 'rate(ceph_prometheus_collect_duration_seconds_count{job="ceph"}[5m]) * 300': '# no sample' }, expect: { cluster: healthy } }
      - at: 11m
        answer:
          'rate(ceph_prometheus_collect_duration_seconds_count{job="ceph"}[5m]) * 300': |
            a{instance="g1:9283",method="get_health"} 6
        expect: { cluster: healthy }
  outage, the module fails in every collection after a restart, and has nothing to serve:
    answer:
      'rate(ceph_prometheus_collect_duration_seconds_count{job="ceph"}[5m]) * 300': |
        a{instance="g1:9283",method="get_health"} 20
    steps:
      - { at: 5m, answer: *none, expect: { cluster: healthy } }
      - { at: 6m29s, expect: { cluster: healthy } }
      - { at: 6m30s, expect: { cluster: critical } }
