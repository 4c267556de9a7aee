# The queries of the pack, on the series of cAdvisor in a Swarm.
panopticon-tests: 1
rules: ../../docker-services.yaml
interval: 30s
samples: |
  up{job="cadvisor",instance="a:8080"} 1
  container_start_time_seconds{job="cadvisor",instance="a:8080",id="/12",name="mail.1.x1",container_label_com_docker_swarm_service_name="mail"} 0
series:
  'container_last_seen{job="cadvisor",instance="a:8080",id="/"}': 0+30x40
  'container_last_seen{job="cadvisor",instance="a:8080",id="/12",name="mail.1.x1",container_label_com_docker_swarm_service_name="mail"}': 0+30x40
tests:
  all is well:
    expect: { mail/task-restarts: healthy }
  a task is replaced every minute:
    series:
      'container_start_time_seconds{job="cadvisor",instance="a:8080",id="/13",name="mail.1.x2",container_label_com_docker_swarm_service_name="mail"}': _x35 1040x1 stale
      'container_start_time_seconds{job="cadvisor",instance="a:8080",id="/14",name="mail.1.x3",container_label_com_docker_swarm_service_name="mail"}': _x37 1100x1 stale
      'container_start_time_seconds{job="cadvisor",instance="a:8080",id="/15",name="mail.1.x4",container_label_com_docker_swarm_service_name="mail"}': _x39 1160x1
    expect: { mail/task-restarts: warning }
  a task was replaced three times, and now runs:
    series:
      'container_start_time_seconds{job="cadvisor",instance="a:8080",id="/13",name="mail.1.x2",container_label_com_docker_swarm_service_name="mail"}': _x31 920x1 stale
      'container_start_time_seconds{job="cadvisor",instance="a:8080",id="/14",name="mail.1.x3",container_label_com_docker_swarm_service_name="mail"}': _x33 980x1 stale
      'container_start_time_seconds{job="cadvisor",instance="a:8080",id="/15",name="mail.1.x4",container_label_com_docker_swarm_service_name="mail"}': _x35 1040x5
    expect: { mail/task-restarts: healthy }
