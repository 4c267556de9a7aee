# The queries of the pack, on the series of cAdvisor in a Swarm, for a second service.
panopticon-tests: 1
rules: ../../docker-services.yaml
interval: 30s
samples: |
  up{job="cadvisor",instance="a:8080"} 1
  container_start_time_seconds{job="cadvisor",instance="a:8080",id="/12",name="web.1.x1",container_label_com_docker_swarm_service_name="web"} 0
series:
  'container_last_seen{job="cadvisor",instance="a:8080",id="/"}': 0+30x40
  'container_last_seen{job="cadvisor",instance="a:8080",id="/12",name="web.1.x1",container_label_com_docker_swarm_service_name="web"}': 0+30x40
tests:
  all is well:
    expect: { web/task-restarts: healthy }
  a task is replaced every minute:
    series:
      'container_start_time_seconds{job="cadvisor",instance="a:8080",id="/13",name="web.1.x2",container_label_com_docker_swarm_service_name="web"}': _x35 1040x1 stale
      'container_start_time_seconds{job="cadvisor",instance="a:8080",id="/14",name="web.1.x3",container_label_com_docker_swarm_service_name="web"}': _x37 1100x1 stale
      'container_start_time_seconds{job="cadvisor",instance="a:8080",id="/15",name="web.1.x4",container_label_com_docker_swarm_service_name="web"}': _x39 1160x1
    expect: { web/task-restarts: warning }
  a task was replaced three times, and now runs:
    series:
      'container_start_time_seconds{job="cadvisor",instance="a:8080",id="/13",name="web.1.x2",container_label_com_docker_swarm_service_name="web"}': _x31 920x1 stale
      'container_start_time_seconds{job="cadvisor",instance="a:8080",id="/14",name="web.1.x3",container_label_com_docker_swarm_service_name="web"}': _x33 980x1 stale
      'container_start_time_seconds{job="cadvisor",instance="a:8080",id="/15",name="web.1.x4",container_label_com_docker_swarm_service_name="web"}': _x35 1040x5
    expect: { web/task-restarts: healthy }
