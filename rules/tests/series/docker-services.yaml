# The queries of the pack, on the series of cAdvisor.
panopticon-tests: 1
rules: ../../docker-services.yaml
interval: 30s
samples: |
  up{job="cadvisor",instance="a:8080"} 1
  container_start_time_seconds{job="cadvisor",instance="a:8080",id="/11",name="shop-web-1",container_label_com_docker_compose_project="shop",container_label_com_docker_compose_service="web"} 0
  container_health_state{job="cadvisor",instance="a:8080",id="/11",name="shop-web-1"} 1
  container_memory_working_set_bytes{job="cadvisor",instance="a:8080",id="/11",name="shop-web-1"} 5e7
series:
  'container_last_seen{job="cadvisor",instance="a:8080",id="/"}': 0+30x160
  'container_last_seen{job="cadvisor",instance="a:8080",id="/1",name="cadvisor"}': 0+30x160
  'container_last_seen{job="cadvisor",instance="a:8080",id="/11",name="shop-web-1",container_label_com_docker_compose_project="shop",container_label_com_docker_compose_service="web"}': 0+30x160
  'container_cpu_usage_seconds_total{job="cadvisor",instance="a:8080",id="/11",name="shop-web-1",cpu="total"}': 0+3x160
tests:
  all is well:
    expect:
      web/containers: healthy
      web/container-crashes: healthy
      web/container-restarts: healthy
      web/container-health: healthy
      docker-services/sight: healthy
  the container has stopped:
    series:
      'container_last_seen{id="/11"}': 0+30x140 stale
      container_start_time_seconds: 0x140 stale
      container_health_state: 0x140 stale
      container_cpu_usage_seconds_total: 0x140 stale
      container_memory_working_set_bytes: 0x140 stale
    expect: { web/containers: critical }
  the container has stopped, and cAdvisor still lists it:
    series: { 'container_last_seen{id="/11"}': 0+30x158 4740x1 }
    expect: { web/containers: critical }
  cAdvisor sees no containers:
    series: { 'container_last_seen{id="/1"}': 0+30x140 stale, 'container_last_seen{id="/11"}': 0+30x140 stale }
    expect: { web/containers: unknown, docker-services/sight: unknown }
  cAdvisor loses sight of all containers including its own, and still reports the units of the machine:
    series:
      'container_last_seen{id="/1"}': 0+30x140 _
      'container_last_seen{id="/11"}': 0+30x140 _
      'container_start_time_seconds{id="/11"}': 0x140 stale
      'container_last_seen{job="cadvisor",instance="a:8080",id="/system.slice/cron.service"}': 0+30x160
      'container_start_time_seconds{job="cadvisor",instance="a:8080",id="/system.slice/cron.service"}': 0x160
    expect: { web/containers: unknown, docker-services/sight: unknown }
  the container crashes every half minute:
    series:
      container_start_time_seconds: 0x120 3630x0 3660x0 3690x0 3720x0 3750x0 3780x0 3810x0 3840x0 3870x0 3900x0 3930x0 3960x0 3990x0 4020x0 4050x0 4080x0 4110x0 4140x0 4170x0 4200x0 4230x0 4260x0 4290x0 4320x0 4350x0 4380x0 4410x0 4440x0 4470x0 4500x0 4530x0 4560x0 4590x0 4620x0 4650x0 4680x0 4710x0 4740x0 4770x0 4800x0
    expect: { web/container-crashes: critical, web/container-restarts: warning }
  the container crashes every ninety seconds:
    series: { container_start_time_seconds: 0x140 4230x2 4320x2 4410x2 4500x2 4590x2 4680x2 4770x1 }
    expect: { web/container-crashes: critical }
  the container crashes every seven minutes:
    series:
      container_start_time_seconds: 0x20 630x13 1050x13 1470x13 1890x13 2310x13 2730x13 3150x13 3570x13 3990x13 4410x13
    expect: { web/container-restarts: warning }
  only the processor time shows that the container restarts:
    series: { container_cpu_usage_seconds_total: 0+3x148 1 2 1 2 1 2 1 2 1 2 1 2 }
    expect: { web/container-restarts: warning, web/container-crashes: critical }
  only the processor time shows that it restarts every eight minutes:
    series:
      container_cpu_usage_seconds_total: 0+3x26 0+3x15 0+3x15 0+3x15 0+3x15 0+3x15 0+3x15 0+3x15 0+3x15 0+3x5
    expect: { web/container-restarts: warning, web/container-crashes: healthy }
  only the processor time shows that it is restarted twice:
    series: { container_cpu_usage_seconds_total: 0+3x154 1 4 1 4 7 10 }
    expect: { web/container-restarts: healthy, web/container-crashes: healthy }
  the container fails at once, and only one scrape has seen it since:
    series:
      'container_start_time_seconds{id="/11"}': 0x155 stale _ 0 stale
      'container_start_time_seconds{job="cadvisor",instance="a:8080",id="/1",name="cadvisor"}': 0x160
    expect: { web/container-crashes: critical }
  cAdvisor stops soon after the container has come back:
    series: { container_start_time_seconds: 0x150 stale _x5 0 stale, up: 1x157 0x2 }
    expect: { web/container-crashes: healthy }
  the container is replaced after a pause:
    series: { container_start_time_seconds: 0x155 stale _ _ 4770x1 }
    expect: { web/container-crashes: healthy }
  most scrapes of cAdvisor fail:
    series:
      up: 1x152 0 1 0 0 1 0 0 1
      container_start_time_seconds: 0x152 stale 0 stale _ 0 stale _ 0
    expect: { web/container-crashes: healthy }
  its health check fails:
    series: { container_health_state: 1x140 0x19 }
    expect: { web/container-health: critical }
  the container has crashed every half minute for two minutes:
    series: { container_start_time_seconds: 0x155 4680x0 4710x0 4740x0 4770x0 4800x0 }
    expect: { web/container-crashes: critical }
  the container is restarted twice:
    series: { container_start_time_seconds: 0x158 4770x0 4800x0 }
    expect: { web/container-crashes: healthy }
  the container is restarted three times in five minutes:
    series: { container_start_time_seconds: 0x151 4560x2 4650x2 4740x2 }
    expect: { web/container-crashes: healthy }
  cAdvisor 0.54 reports 0 for a container without a health check:
    set: { container_health_state: 0 }
    expect: { web/container-health: healthy }
  cAdvisor 0.54 reports 0 for good after a restart:
    series: { container_health_state: 1x100 0x59, container_cpu_usage_seconds_total: 0+3x100 0+3x59 }
    expect: { web/container-health: healthy }
  a container has never been healthy, and cAdvisor reports -1 for the machine:
    set: { 'container_health_state{id="/11"}': 0 }
    add: { 'container_health_state{job="cadvisor",instance="a:8080",id="/"}': -1 }
    expect: { web/container-health: critical }
  a healthy container replaces an unhealthy one of the same name:
    add:
      'container_health_state{job="cadvisor",instance="a:8080",id="/"}': -1
      'container_health_state{job="cadvisor",instance="a:8080",id="/9",name="shop-web-1"}': 0
      'container_start_time_seconds{job="cadvisor",instance="a:8080",id="/9",name="shop-web-1"}': 0
    expect: { web/container-health: healthy }
  all containers have stopped, and cAdvisor runs on the host:
    series: { 'container_last_seen{id="/1"}': stale, 'container_last_seen{id="/11"}': 0+30x140 stale }
    expect: { web/containers: critical }
  a container of less than an hour has restarted five times:
    series:
      'container_last_seen{id="/11"}': _x61 1830+30x99
      container_start_time_seconds: _x61 1830x13 2250x13 2670x13 3090x13 3510x13 3930x13 4350x15
    expect: { web/container-restarts: healthy }
