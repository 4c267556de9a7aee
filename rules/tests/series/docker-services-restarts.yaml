# The queries of the pack, on two services of Compose whose containers are restarted in place.
# From 0.57 on, cAdvisor reports each start. Before that, only the processor time shows a restart.
panopticon-tests: 1
rules: ../../docker-services.yaml
interval: 30s
samples: |
  up{job="cadvisor",instance="a:8080"} 1
series:
  'container_last_seen{job="cadvisor",instance="a:8080",id="/"}': 0+30x130
  'container_last_seen{job="cadvisor",instance="a:8080",id="/11",name="shop-web-1",container_label_com_docker_compose_project="shop",container_label_com_docker_compose_service="web"}': 0+30x130
  'container_start_time_seconds{job="cadvisor",instance="a:8080",id="/11",name="shop-web-1",container_label_com_docker_compose_project="shop",container_label_com_docker_compose_service="web"}': 0x130
  'container_cpu_usage_seconds_total{job="cadvisor",instance="a:8080",id="/11",name="shop-web-1",cpu="total"}': 0+3x130
  'container_last_seen{job="cadvisor",instance="a:8080",id="/12",name="shop-mail-1",container_label_com_docker_compose_project="shop",container_label_com_docker_compose_service="mail"}': 0+30x130
  'container_start_time_seconds{job="cadvisor",instance="a:8080",id="/12",name="shop-mail-1",container_label_com_docker_compose_project="shop",container_label_com_docker_compose_service="mail"}': 0x130
  'container_cpu_usage_seconds_total{job="cadvisor",instance="a:8080",id="/12",name="shop-mail-1",cpu="total"}': 0+3x130
tests:
  only the processor time shows that web crashes every two minutes:
    series: { 'container_cpu_usage_seconds_total{id="/11"}': &two-minutes 0+3x113 1+3x3 1+3x3 1+3x3 1+3x3 1 }
    expect: { web/container-crashes: critical, mail/container-crashes: healthy }
  only the processor time shows that mail crashes every two minutes:
    series: { 'container_cpu_usage_seconds_total{id="/12"}': *two-minutes }
    expect: { web/container-crashes: healthy, mail/container-crashes: critical }
  only the processor time shows that the containers restart every nine minutes:
    series: { container_cpu_usage_seconds_total: 0+3x19 1+3x17 1+3x17 1+3x17 1+3x17 1+3x17 1+3x17 1+3x2 }
    expect: { web/container-restarts: warning, mail/container-restarts: warning }
  the project was restarted almost an hour ago, and three times in the last quarter of an hour:
    series: { container_cpu_usage_seconds_total: 0+3x19 1+3x85 1+3x9 1+3x10 1+3x3 }
    expect:
      web/container-restarts: healthy
      web/container-crashes: healthy
      mail/container-restarts: healthy
      mail/container-crashes: healthy
  the project is started after a pause, and its containers fail once because their database is not ready:
    series:
      'container_last_seen{id="/11"}': &seen-twice 0+30x110 _x17 3840 _ 3900
      'container_last_seen{id="/12"}': *seen-twice
      container_start_time_seconds: 0x110 stale _x16 3835 stale 3895
      container_cpu_usage_seconds_total: 0+3x110 _x17 3 _ 1
    expect: { web/container-crashes: healthy, mail/container-crashes: healthy }
  the containers keep crashing, and only every third start lasts over two minutes:
    series:
      container_start_time_seconds: 0x113 3410 3440 3470x4 3620 3650 3680x4 3830 3860 3890
      container_cpu_usage_seconds_total: 0+3x113 1 1 1+3x4 1 1 1+3x4 1 1 1
    expect: { web/container-crashes: critical, mail/container-crashes: critical }
  the containers have crashed every half minute for most of an hour, and have now run for five minutes:
    series:
      container_start_time_seconds: 0x15 470+30x103 3560x10
      container_cpu_usage_seconds_total: 0+3x15 1x103 4+3x10
    expect:
      web/container-restarts: warning
      web/container-crashes: healthy
      mail/container-restarts: warning
      mail/container-crashes: healthy
  one of five cAdvisors stops soon after the containers of its machine have come back:
    series:
      'up{instance="a:8080"}': 1x127 0x2
      'container_last_seen{id="/"}': 0+30x127 _
      'container_last_seen{id="/11"}': &back 0+30x120 _x6 3810 _
      'container_last_seen{id="/12"}': *back
      'container_start_time_seconds{instance="a:8080"}': 0x120 stale _x5 0 stale
      container_cpu_usage_seconds_total: 0+3x120 _x6 1 _
      'up{job="cadvisor",instance="b:8080"}': 1x130
      'up{job="cadvisor",instance="c:8080"}': 1x130
      'up{job="cadvisor",instance="d:8080"}': 1x130
      'up{job="cadvisor",instance="e:8080"}': 1x130
      'container_last_seen{job="cadvisor",instance="b:8080",id="/13",name="other"}': 0+30x130
      'container_start_time_seconds{job="cadvisor",instance="b:8080",id="/13",name="other"}': 0x130
    expect:
      web/container-restarts: healthy
      web/container-crashes: healthy
      mail/container-restarts: healthy
      mail/container-crashes: healthy
  one replica fails its health check, and the other has been healthy since its restart:
    series:
      'container_start_time_seconds{id="/11"}': &restarted 0x59 1790x70
      'container_start_time_seconds{id="/12"}': *restarted
      container_cpu_usage_seconds_total: 0+3x59 1+3x70
      'container_health_state{job="cadvisor",instance="a:8080",id="/11",name="shop-web-1"}': 1x59 0 1x69
      'container_health_state{job="cadvisor",instance="a:8080",id="/21",name="shop-web-2"}': 1x114 0x15
      'container_last_seen{job="cadvisor",instance="a:8080",id="/21",name="shop-web-2",container_label_com_docker_compose_project="shop",container_label_com_docker_compose_service="web"}': 0+30x130
      'container_start_time_seconds{job="cadvisor",instance="a:8080",id="/21",name="shop-web-2",container_label_com_docker_compose_project="shop",container_label_com_docker_compose_service="web"}': 0x130
      'container_health_state{job="cadvisor",instance="a:8080",id="/12",name="shop-mail-1"}': 1x59 0 1x69
      'container_health_state{job="cadvisor",instance="a:8080",id="/22",name="shop-mail-2"}': 1x114 0x15
      'container_last_seen{job="cadvisor",instance="a:8080",id="/22",name="shop-mail-2",container_label_com_docker_compose_project="shop",container_label_com_docker_compose_service="mail"}': 0+30x130
      'container_start_time_seconds{job="cadvisor",instance="a:8080",id="/22",name="shop-mail-2",container_label_com_docker_compose_project="shop",container_label_com_docker_compose_service="mail"}': 0x130
    expect: { web/container-health: warning, mail/container-health: warning }
