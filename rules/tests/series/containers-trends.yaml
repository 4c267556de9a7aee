# The queries of the pack. Only the start time gets a staleness marker, because the other samples have timestamps.
panopticon-tests: 1
rules: ../../containers-trends.yaml
interval: 30s
samples: |
  up{job="cadvisor",instance="a:8080"} 1
  up{job="cadvisor",instance="b:8080"} 1
series:
  'container_last_seen{job="cadvisor",instance="a:8080",id="/"}': 0+30x30
  'container_last_seen{job="cadvisor",instance="a:8080",id="/11",name="web"}': 0+30x30
  'container_last_seen{job="cadvisor",instance="b:8080",id="/13",name="db"}': 0+30x30
  'container_start_time_seconds{job="cadvisor",instance="a:8080",id="/11",name="web"}': 0x30
  'container_cpu_usage_seconds_total{job="cadvisor",instance="a:8080",id="/11",name="web",cpu="total"}': 0+3x30
tests:
  all containers run:
    expect: { containers-trends/sight: healthy, containers-trends/crashes: healthy }
  outage, cAdvisor 0.57 or newer reports each start, although no counter falls:
    series:
      'container_start_time_seconds': 0x26 800 830 860 890
    expect: { containers-trends/crashes: critical }
  outage, cAdvisor 0.38 to 0.56 or Alloy without labels, where only the processor time falls:
    series:
      'container_cpu_usage_seconds_total': 0+3x24 1 2 1 2 1 2
    expect: { containers-trends/crashes: critical }
    explains: web
  outage, cAdvisor 0.38 to 0.56 or Alloy with labels, where each restart begins new series:
    series:
      'container_cpu_usage_seconds_total': 0+3x26 _
      'container_cpu_usage_seconds_total{job="cadvisor",instance="a:8080",id="/11",name="web",cpu="total",container_label_restartcount="1"}': _x27 1 _
      'container_cpu_usage_seconds_total{job="cadvisor",instance="a:8080",id="/11",name="web",cpu="total",container_label_restartcount="2"}': _x28 1 _
      'container_cpu_usage_seconds_total{job="cadvisor",instance="a:8080",id="/11",name="web",cpu="total",container_label_restartcount="3"}': _x29 1+3x1
    expect: { containers-trends/crashes: critical }
  outage, Swarm keeps replacing a task on two machines:
    series:
      'container_start_time_seconds{job="cadvisor",instance="a:8080",id="/20",name="shop_api.1.0000000000000000000000000"}': 0x26 stale
      'container_start_time_seconds{job="cadvisor",instance="b:8080",id="/21",name="shop_api.1.0000000000000000000000001"}': _x27 810 stale
      'container_start_time_seconds{job="cadvisor",instance="a:8080",id="/22",name="shop_api.1.0000000000000000000000002"}': _x28 840 stale
      'container_start_time_seconds{job="cadvisor",instance="b:8080",id="/23",name="shop_api.1.0000000000000000000000003"}': _x29 870x1
    expect: { containers-trends/crashes: critical }
  everyday event, two restarts:
    series:
      'container_start_time_seconds': 0x26 800 830x2
      'container_cpu_usage_seconds_total': 0+3x26 2 1 4 7
    expect: { containers-trends/crashes: healthy }
  everyday event, two restarts that begin new series:
    series:
      'container_cpu_usage_seconds_total': 0+3x27 _
      'container_cpu_usage_seconds_total{job="cadvisor",instance="a:8080",id="/11",name="web",cpu="total",container_label_restartcount="1"}': _x28 1 _
      'container_cpu_usage_seconds_total{job="cadvisor",instance="a:8080",id="/11",name="web",cpu="total",container_label_restartcount="2"}': _x29 1+3x1
    expect: { containers-trends/crashes: healthy }
  everyday event, an update of Swarm and its rollback:
    series:
      'container_start_time_seconds{job="cadvisor",instance="a:8080",id="/20",name="shop_api.1.0000000000000000000000000"}': 0x27 stale
      'container_start_time_seconds{job="cadvisor",instance="b:8080",id="/21",name="shop_api.1.0000000000000000000000001"}': _x28 840 stale
      'container_start_time_seconds{job="cadvisor",instance="a:8080",id="/22",name="shop_api.1.0000000000000000000000002"}': _x29 870x1
    expect: { containers-trends/crashes: healthy }
  everyday event, a job runs in a new container every minute:
    series:
      'container_cpu_usage_seconds_total{job="cadvisor",instance="a:8080",id="/30",name="report",cpu="total"}': _x23 1 _
      'container_cpu_usage_seconds_total{job="cadvisor",instance="a:8080",id="/31",name="report",cpu="total"}': _x25 1 _
      'container_cpu_usage_seconds_total{job="cadvisor",instance="a:8080",id="/32",name="report",cpu="total"}': _x27 1 _
      'container_cpu_usage_seconds_total{job="cadvisor",instance="a:8080",id="/33",name="report",cpu="total"}': _x29 1 _
    expect: { containers-trends/crashes: healthy }
  a crash loop has ended over three minutes ago:
    series:
      'container_start_time_seconds': 0x19 590 620 650x8
      'container_cpu_usage_seconds_total': 0+3x19 3 2 1+3x8
      'container_start_time_seconds{job="cadvisor",instance="a:8080",id="/20",name="shop_api.1.0000000000000000000000000"}': 0x19 stale
      'container_start_time_seconds{job="cadvisor",instance="b:8080",id="/21",name="shop_api.1.0000000000000000000000001"}': _x20 600 stale
      'container_start_time_seconds{job="cadvisor",instance="a:8080",id="/22",name="shop_api.1.0000000000000000000000002"}': _x21 630 stale
      'container_start_time_seconds{job="cadvisor",instance="b:8080",id="/23",name="shop_api.1.0000000000000000000000003"}': _x22 660x8
    expect: { containers-trends/crashes: healthy }
  outage, a crash loop pages within three minutes:
    series:
      'container_cpu_usage_seconds_total': 0+3x20 1 2 1 2 1 2 1 2 1 2
    steps:
      - { at: 12m30s, expect: { containers-trends/crashes: healthy } }
      - { at: 13m, expect: { containers-trends/crashes: critical } }
  cAdvisor becomes blind, and reports only the machine:
    series:
      'container_last_seen{id="/11"}': 0+30x6 _
    expect: { containers-trends/sight: warning }
  all containers of a machine end, and cAdvisor still reports its units:
    series:
      'container_last_seen{id="/11"}': 0+30x6 _
      'container_last_seen{job="cadvisor",instance="a:8080",id="/system.slice/docker.service"}': 0+30x30
    expect: { containers-trends/sight: healthy }
  cAdvisor becomes blind, and reports its units and the control group of a container without a name:
    series:
      'container_last_seen{id="/11"}': 0+30x6 _
      'container_last_seen{job="cadvisor",instance="a:8080",id="/system.slice/docker.service"}': 0+30x30
      'container_last_seen{job="cadvisor",instance="a:8080",id="/docker/0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"}': _x7 210+30x23
    expect: { containers-trends/sight: warning }
  outage, a container has crashed every half minute for five minutes, and no counter falls any more:
    series:
      'container_start_time_seconds': 0x20 620+30x9
      'container_cpu_usage_seconds_total': 0+3x20 1x9
    expect: { containers-trends/crashes: critical }
