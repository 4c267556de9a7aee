# The computed queries of the pack. Only the start time gets a staleness marker, because the other samples have timestamps.
# Series begin in 1970, which is no time for `now`, so the check `running` is left to containers-running.yaml.
panopticon-tests: 1
rules: ../../containers.yaml
interval: 30s
samples: |
  up{job="cadvisor",instance="a:8080"} 1
  up{job="cadvisor",instance="b:8080"} 1
  up{job="other",instance="x:1"} 0
series:
  'container_last_seen{job="cadvisor",instance="a:8080",id="/"}': 0+30x30
  'container_last_seen{job="cadvisor",instance="a:8080",id="/11",name="web"}': 0+30x30
  'container_start_time_seconds{job="cadvisor",instance="a:8080",id="/11",name="web"}': 0x30
  'container_cpu_usage_seconds_total{job="cadvisor",instance="a:8080",id="/11",name="web",cpu="total"}': 0+3x30
  'container_last_seen{job="cadvisor",instance="a:8080",id="/12",name="worker"}': 0+30x30
  'container_last_seen{job="cadvisor",instance="b:8080",id="/13",name="db"}': 0+30x30
tests:
  all containers run:
    parameters: &usual { containers: 3 }
    expect: { containers/sight: healthy, containers/majority: healthy, containers/crashes: healthy }
  outage, cAdvisor 0.57 or newer reports each start, although no counter falls:
    parameters: *usual
    series:
      'container_start_time_seconds': 0x26 800 830 860 890
    expect: { containers/crashes: critical }
  outage, cAdvisor 0.38 to 0.56 or Alloy without labels, where only the processor time falls:
    parameters: *usual
    series:
      'container_cpu_usage_seconds_total': 0+3x24 1 2 1 2 1 2
    expect: { containers/crashes: critical }
    explains: web
  outage, cAdvisor 0.38 to 0.56 or Alloy with labels, where each restart begins new series:
    parameters: *usual
    series:
      'container_cpu_usage_seconds_total': 0+3x26 _
      'container_cpu_usage_seconds_total{job="cadvisor",instance="a:8080",id="/11",name="web",cpu="total",container_label_restartcount="1"}': _x27 1 _
      'container_cpu_usage_seconds_total{job="cadvisor",instance="a:8080",id="/11",name="web",cpu="total",container_label_restartcount="2"}': _x28 1 _
      'container_cpu_usage_seconds_total{job="cadvisor",instance="a:8080",id="/11",name="web",cpu="total",container_label_restartcount="3"}': _x29 1+3x1
    expect: { containers/crashes: critical }
  outage, Swarm keeps replacing a task on two machines:
    parameters: *usual
    series:
      'container_start_time_seconds{job="cadvisor",instance="a:8080",id="/20",name="shop_api.1.0000000000000000000000000"}': 0x26 stale
      'container_start_time_seconds{job="cadvisor",instance="b:8080",id="/21",name="shop_api.1.0000000000000000000000001"}': _x27 810 stale
      'container_start_time_seconds{job="cadvisor",instance="a:8080",id="/22",name="shop_api.1.0000000000000000000000002"}': _x28 840 stale
      'container_start_time_seconds{job="cadvisor",instance="b:8080",id="/23",name="shop_api.1.0000000000000000000000003"}': _x29 870x1
    expect: { containers/crashes: critical }
  everyday event, two restarts:
    parameters: *usual
    series:
      'container_start_time_seconds': 0x26 800 830x2
      'container_cpu_usage_seconds_total': 0+3x26 2 1 4 7
    expect: { containers/sight: healthy, containers/majority: healthy, containers/crashes: healthy }
  everyday event, two restarts that begin new series:
    parameters: *usual
    series:
      'container_cpu_usage_seconds_total': 0+3x27 _
      'container_cpu_usage_seconds_total{job="cadvisor",instance="a:8080",id="/11",name="web",cpu="total",container_label_restartcount="1"}': _x28 1 _
      'container_cpu_usage_seconds_total{job="cadvisor",instance="a:8080",id="/11",name="web",cpu="total",container_label_restartcount="2"}': _x29 1+3x1
    expect: { containers/sight: healthy, containers/majority: healthy, containers/crashes: healthy }
  everyday event, an update of Swarm and its rollback:
    parameters: *usual
    series:
      'container_start_time_seconds{job="cadvisor",instance="a:8080",id="/20",name="shop_api.1.0000000000000000000000000"}': 0x27 stale
      'container_start_time_seconds{job="cadvisor",instance="b:8080",id="/21",name="shop_api.1.0000000000000000000000001"}': _x28 840 stale
      'container_start_time_seconds{job="cadvisor",instance="a:8080",id="/22",name="shop_api.1.0000000000000000000000002"}': _x29 870x1
    expect: { containers/sight: healthy, containers/majority: healthy, containers/crashes: healthy }
  everyday event, a job runs in a new container every minute:
    parameters: *usual
    series:
      'container_cpu_usage_seconds_total{job="cadvisor",instance="a:8080",id="/30",name="report",cpu="total"}': _x23 1 _
      'container_cpu_usage_seconds_total{job="cadvisor",instance="a:8080",id="/31",name="report",cpu="total"}': _x25 1 _
      'container_cpu_usage_seconds_total{job="cadvisor",instance="a:8080",id="/32",name="report",cpu="total"}': _x27 1 _
      'container_cpu_usage_seconds_total{job="cadvisor",instance="a:8080",id="/33",name="report",cpu="total"}': _x29 1 _
    expect: { containers/sight: healthy, containers/majority: healthy, containers/crashes: healthy }
  a crash loop has ended over three minutes ago:
    parameters: *usual
    series:
      'container_start_time_seconds': 0x19 590 620 650x8
      'container_cpu_usage_seconds_total': 0+3x19 3 2 1+3x8
      'container_start_time_seconds{job="cadvisor",instance="a:8080",id="/20",name="shop_api.1.0000000000000000000000000"}': 0x19 stale
      'container_start_time_seconds{job="cadvisor",instance="b:8080",id="/21",name="shop_api.1.0000000000000000000000001"}': _x20 600 stale
      'container_start_time_seconds{job="cadvisor",instance="a:8080",id="/22",name="shop_api.1.0000000000000000000000002"}': _x21 630 stale
      'container_start_time_seconds{job="cadvisor",instance="b:8080",id="/23",name="shop_api.1.0000000000000000000000003"}': _x22 660x8
    expect: { containers/sight: healthy, containers/majority: healthy, containers/crashes: healthy }
  cAdvisor has just become blind, and reports only the machine:
    parameters: *usual
    series:
      'container_last_seen{id="/11"}': 0+30x26 _
      'container_last_seen{id="/12"}': 0+30x26 _
    expect: { containers/sight: unknown, containers/majority: healthy }
  cAdvisor has long been blind, and reports nothing at all:
    parameters: *usual
    series:
      'container_last_seen{id="/"}': 0+30x5 _
      'container_last_seen{id="/11"}': 0+30x5 _
      'container_last_seen{id="/12"}': 0+30x5 _
    expect: { containers/sight: unknown, containers/majority: healthy }
  cAdvisor is blind, and reports containers without names:
    parameters: *usual
    series:
      'container_last_seen{id="/11"}': 0+30x5 _
      'container_last_seen{id="/12"}': 0+30x5 _
      'container_last_seen{job="cadvisor",instance="a:8080",id="/system.slice/docker.service"}': 0+30x30
      'container_last_seen{job="cadvisor",instance="a:8080",id="/system.slice/docker-0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef.scope"}': _x6 180+30x24
    expect: { containers/sight: unknown, containers/majority: healthy }
  cAdvisor is blind, and has also lost the units:
    parameters: *usual
    series:
      'container_last_seen{id="/11"}': 0+30x26 _
      'container_last_seen{id="/12"}': 0+30x26 _
      'container_last_seen{job="cadvisor",instance="a:8080",id="/system.slice/docker.service"}': 0+30x26 _
    expect: { containers/sight: unknown, containers/majority: healthy }
  outage, all containers of a machine have just ended:
    parameters: *usual
    series:
      'container_last_seen{id="/11"}': 0+30x26 _
      'container_last_seen{id="/12"}': 0+30x26 _
      'container_last_seen{job="cadvisor",instance="a:8080",id="/system.slice/docker.service"}': 0+30x30
      'container_last_seen{job="cadvisor",instance="a:8080",id="/system.slice/docker-0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef.scope"}': 0+30x26 _
    expect: { containers/sight: healthy, containers/majority: critical }
  outage, most containers have ended long ago:
    parameters: *usual
    series:
      'container_last_seen{id="/11"}': 0+30x5 _
      'container_last_seen{id="/12"}': 0+30x5 _
      'container_last_seen{job="cadvisor",instance="a:8080",id="/system.slice/docker.service"}': 0+30x30
    expect: { containers/sight: healthy, containers/majority: critical }
  one container has ended long ago:
    parameters: *usual
    series:
      'container_last_seen{id="/12"}': 0+30x5 _
    expect: { containers/majority: healthy }
  a cAdvisor has long been down:
    parameters: *usual
    series:
      'container_last_seen{id="/"}': 0+30x5 _
      'container_last_seen{id="/11"}': 0+30x5 _
      'container_last_seen{id="/12"}': 0+30x5 _
      'up{instance="a:8080"}': 1x5 0x24
    expect: { containers/up: unknown, containers/sight: healthy, containers/majority: healthy }
  cAdvisor becomes blind, and no containers are blamed:
    parameters: *usual
    series:
      'container_last_seen{id="/11"}': 0+30x6 _
      'container_last_seen{id="/12"}': 0+30x6 _
    steps:
      - { at: 5m, expect: { containers/sight: healthy, containers/majority: healthy, containers/crashes: healthy } }
      - { at: 5m30s, expect: { containers/sight: unknown } }
      - { at: 7m, expect: { containers/majority: healthy } }
      - { at: 15m, expect: { containers/sight: unknown, containers/majority: healthy } }
  outage, a crash loop pages within three minutes:
    parameters: *usual
    series:
      'container_cpu_usage_seconds_total': 0+3x20 1 2 1 2 1 2 1 2 1 2
    steps:
      - { at: 12m30s, expect: { containers/sight: healthy, containers/majority: healthy, containers/crashes: healthy } }
      - { at: 13m, expect: { containers/crashes: critical } }
  outage, most containers end:
    parameters: *usual
    series:
      'container_last_seen{id="/11"}': 0+30x6 _
      'container_last_seen{id="/12"}': 0+30x6 _
      'container_last_seen{job="cadvisor",instance="a:8080",id="/system.slice/docker.service"}': 0+30x30
    steps:
      - { at: 6m, expect: { containers/sight: healthy, containers/majority: healthy, containers/crashes: healthy } }
      - { at: 6m30s, expect: { containers/majority: critical } }
      - { at: 15m, expect: { containers/majority: critical } }
  cAdvisor 0.54 or Alloy reports 0 for the health of everything:
    parameters: *usual
    series:
      'container_health_state{job="cadvisor",instance="a:8080",id="/"}': 0x30
      'container_health_state{job="cadvisor",instance="a:8080",id="/11",name="web"}': 0x30
    expect: { containers/health: healthy }
  outage, a later cAdvisor reports -1 for the machine, and 0 for its containers:
    parameters: *usual
    series:
      'container_health_state{job="cadvisor",instance="a:8080",id="/"}': -1x30
      'container_health_state{job="cadvisor",instance="a:8080",id="/11",name="web"}': 0x30
    expect: { containers/health: critical }
