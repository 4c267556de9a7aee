# The queries of the pack, on the series of a cAdvisor before 0.57 that has no container of its own.
# Only the start time gets a staleness marker, because the other samples have timestamps.
panopticon-tests: 1
rules: ../../docker-services.yaml
interval: 30s
samples: |
  up{job="cadvisor",instance="a:8080"} 1
series:
  'container_last_seen{job="cadvisor",instance="a:8080",id="/"}': 0+30x40
  'container_last_seen{job="cadvisor",instance="a:8080",id="/12",name="mail.1.x1",container_label_com_docker_swarm_service_name="mail"}': 0+30x40
  'container_start_time_seconds{job="cadvisor",instance="a:8080",id="/12",name="mail.1.x1",container_label_com_docker_swarm_service_name="mail"}': 0x40
  'container_last_seen{job="cadvisor",instance="a:8080",id="/11",name="shop-web-1",container_label_com_docker_compose_project="shop",container_label_com_docker_compose_service="web"}': 0+30x40
  'container_start_time_seconds{job="cadvisor",instance="a:8080",id="/11",name="shop-web-1",container_label_com_docker_compose_project="shop",container_label_com_docker_compose_service="web"}': 0x40
  'container_cpu_usage_seconds_total{job="cadvisor",instance="a:8080",id="/11",name="shop-web-1",container_label_com_docker_compose_project="shop",container_label_com_docker_compose_service="web",cpu="total"}': 0+3x40
tests:
  each restart begins new series:
    series:
      'container_last_seen{id="/11"}': 0+30x35 _
      'container_start_time_seconds{id="/11"}': 0x35 stale
      container_cpu_usage_seconds_total: 0+3x35 _
      'container_last_seen{job="cadvisor",instance="a:8080",id="/11",name="shop-web-1",container_label_com_docker_compose_project="shop",container_label_com_docker_compose_service="web",container_label_restartcount="1"}': _x36 1080+30x1 _
      'container_start_time_seconds{job="cadvisor",instance="a:8080",id="/11",name="shop-web-1",container_label_com_docker_compose_project="shop",container_label_com_docker_compose_service="web",container_label_restartcount="1"}': _x36 0x1 stale
      'container_cpu_usage_seconds_total{job="cadvisor",instance="a:8080",id="/11",name="shop-web-1",container_label_com_docker_compose_project="shop",container_label_com_docker_compose_service="web",container_label_restartcount="1",cpu="total"}': _x36 1+3x1 _
      'container_last_seen{job="cadvisor",instance="a:8080",id="/11",name="shop-web-1",container_label_com_docker_compose_project="shop",container_label_com_docker_compose_service="web",container_label_restartcount="2"}': _x38 1140+30x0 _
      'container_start_time_seconds{job="cadvisor",instance="a:8080",id="/11",name="shop-web-1",container_label_com_docker_compose_project="shop",container_label_com_docker_compose_service="web",container_label_restartcount="2"}': _x38 0x0 stale
      'container_cpu_usage_seconds_total{job="cadvisor",instance="a:8080",id="/11",name="shop-web-1",container_label_com_docker_compose_project="shop",container_label_com_docker_compose_service="web",container_label_restartcount="2",cpu="total"}': _x38 1+3x0 _
      'container_last_seen{job="cadvisor",instance="a:8080",id="/11",name="shop-web-1",container_label_com_docker_compose_project="shop",container_label_com_docker_compose_service="web",container_label_restartcount="3"}': _x39 1170+30x1
      'container_start_time_seconds{job="cadvisor",instance="a:8080",id="/11",name="shop-web-1",container_label_com_docker_compose_project="shop",container_label_com_docker_compose_service="web",container_label_restartcount="3"}': _x39 0x1
      'container_cpu_usage_seconds_total{job="cadvisor",instance="a:8080",id="/11",name="shop-web-1",container_label_com_docker_compose_project="shop",container_label_com_docker_compose_service="web",container_label_restartcount="3",cpu="total"}': _x39 1+3x1
    expect: { web/container-crashes: critical, web/containers: healthy }
  one restart begins new series:
    series:
      'container_last_seen{id="/11"}': 0+30x38 _
      'container_start_time_seconds{id="/11"}': 0x38 stale
      container_cpu_usage_seconds_total: 0+3x38 _
      'container_last_seen{job="cadvisor",instance="a:8080",id="/11",name="shop-web-1",container_label_com_docker_compose_project="shop",container_label_com_docker_compose_service="web",container_label_restartcount="1"}': _x39 1170+30x1
      'container_start_time_seconds{job="cadvisor",instance="a:8080",id="/11",name="shop-web-1",container_label_com_docker_compose_project="shop",container_label_com_docker_compose_service="web",container_label_restartcount="1"}': _x39 0x1
      'container_cpu_usage_seconds_total{job="cadvisor",instance="a:8080",id="/11",name="shop-web-1",container_label_com_docker_compose_project="shop",container_label_com_docker_compose_service="web",container_label_restartcount="1",cpu="total"}': _x39 1+3x1
    expect: { web: healthy }
  it reports only the machine:
    series:
      'container_last_seen{id="/11"}': 0+30x36 _
      'container_start_time_seconds{id="/11"}': 0x36 stale
      'container_last_seen{id="/12"}': 0+30x36 _
      'container_start_time_seconds{id="/12"}': 0x36 stale
    expect: { web/containers: unknown, mail/containers: unknown, docker-services/sight: unknown }
  it reports nothing at all:
    series:
      'container_last_seen{id="/"}': 0+30x36 _
      'container_last_seen{id="/11"}': 0+30x36 _
      'container_start_time_seconds{id="/11"}': 0x36 stale
      'container_last_seen{id="/12"}': 0+30x36 _
      'container_start_time_seconds{id="/12"}': 0x36 stale
    expect: { web/containers: unknown, mail/containers: unknown, docker-services/sight: unknown }
  it reports the control group of a container without a name:
    series:
      'container_last_seen{id="/11"}': 0+30x36 _
      'container_start_time_seconds{id="/11"}': 0x36 stale
      'container_last_seen{id="/12"}': 0+30x36 _
      'container_start_time_seconds{id="/12"}': 0x36 stale
      'container_last_seen{job="cadvisor",instance="a:8080",id="/system.slice/cron.service"}': 0+30x40
      'container_start_time_seconds{job="cadvisor",instance="a:8080",id="/system.slice/cron.service"}': 0x40
      'container_last_seen{job="cadvisor",instance="a:8080",id="/docker/0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"}': _x37 1110+30x3
    expect: { web/containers: unknown, mail/containers: unknown, docker-services/sight: unknown }
  it reports other control groups, but none of a container:
    series:
      'container_last_seen{id="/11"}': 0+30x36 _
      'container_start_time_seconds{id="/11"}': 0x36 stale
      'container_last_seen{id="/12"}': 0+30x36 _
      'container_start_time_seconds{id="/12"}': 0x36 stale
      'container_last_seen{job="cadvisor",instance="a:8080",id="/system.slice/cron.service"}': 0+30x40
      'container_start_time_seconds{job="cadvisor",instance="a:8080",id="/system.slice/cron.service"}': 0x40
    expect: { web/containers: critical, mail/containers: critical, docker-services/sight: healthy }
  one of three machines has never had a container with a name:
    series:
      'up{job="cadvisor",instance="b:8080"}': 1x40
      'up{job="cadvisor",instance="c:8080"}': 1x40
      'container_last_seen{job="cadvisor",instance="c:8080",id="/13",name="other"}': 0+30x40
    expect: { web/containers: healthy, mail/containers: healthy, docker-services/sight: warning }
  web was the only container and has stopped, so that it reports nothing at all:
    series:
      'container_last_seen{id="/"}': stale
      'container_last_seen{id="/12"}': stale
      'container_start_time_seconds{id="/12"}': stale
      'container_last_seen{id="/11"}': 0+30x35 _
      'container_start_time_seconds{id="/11"}': 0x35 stale
      container_cpu_usage_seconds_total: 0+3x35 _
    expect: { web/containers: critical, docker-services/sight: healthy }
  mail was the only container and has stopped, so that it reports nothing at all:
    series:
      'container_last_seen{id="/"}': stale
      'container_last_seen{id="/11"}': stale
      'container_start_time_seconds{id="/11"}': stale
      'container_last_seen{id="/12"}': 0+30x35 _
      'container_start_time_seconds{id="/12"}': 0x35 stale
      container_cpu_usage_seconds_total: stale
    expect: { mail/containers: critical, docker-services/sight: healthy }
