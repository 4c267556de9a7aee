# The Compose service web runs on two machines, and the Swarm service mail has moved from one to the other.
panopticon-tests: 1
rules: ../docker-services.yaml
samples: |
  up{job="cadvisor",instance="a:8080"} 1 1700000000000
  up{job="cadvisor",instance="b:8080"} 1
  up{job="cadvisor",instance="c:8080"} 1
  container_last_seen{job="cadvisor",instance="a:8080",id="/11",name="shop-web-1",container_label_com_docker_compose_project="shop",container_label_com_docker_compose_service="web"} 1700000000
  container_start_time_seconds{job="cadvisor",instance="a:8080",id="/11",name="shop-web-1",container_label_com_docker_compose_project="shop",container_label_com_docker_compose_service="web"} 1699990000
  container_last_seen{job="cadvisor",instance="b:8080",id="/12",name="mail.1.x1",container_label_com_docker_swarm_service_name="mail"} 1700000000
  container_start_time_seconds{job="cadvisor",instance="b:8080",id="/12",name="mail.1.x1",container_label_com_docker_swarm_service_name="mail"} 1699990000
  container_memory_working_set_bytes{job="cadvisor",instance="a:8080",id="/11",name="shop-web-1"} 500
  container_spec_memory_limit_bytes{job="cadvisor",instance="a:8080",id="/11",name="shop-web-1"} 1000
  container_memory_working_set_bytes{job="cadvisor",instance="b:8080",id="/12",name="mail.1.x1"} 9000
  container_spec_memory_limit_bytes{job="cadvisor",instance="b:8080",id="/12",name="mail.1.x1"} 0
  up{job="other",instance="x:1"} 0
answer:
  web/containers/seen: &both |
    n{instance="a:8080"} 1
    n{instance="b:8080"} 1
  web/containers/running: *both
  web/containers/blind: &none "# no sample"
  mail/containers/blind: *none
  docker-services/sight/answers: |
    n{instance="a:8080"} 1
    n{instance="b:8080"} 1
    n{instance="c:8080"} 1
  web/container-crashes: &no-starts n 0
  web/container-health: n{instance="a:8080",name="shop-web-1"} 1
  web/container-restarts: *no-starts
  mail/containers/seen: *both
  mail/containers/running: n{instance="b:8080"} 1
  mail/container-crashes: *no-starts
  mail/container-health: n{instance="b:8080",name="mail.1.x1"} -1
  mail/container-restarts: *no-starts
  web/task-restarts: *none
  mail/task-restarts: *none
tests:
  all services run:
    expect: { cluster: healthy, web/containers: healthy, mail/containers: healthy }
    root-causes: []
  outage, no container is left:
    steps:
      - { at: 0s, expect: { mail: healthy } }
      - { at: 1s, answer: { mail/containers/running: *none }, expect: { mail: healthy } }
      - { at: 120s, expect: { mail: healthy } }
      - { at: 121s, expect: { mail/containers: critical, web: healthy } }
  outage, a service of Compose has stopped on all of its machines:
    answer: { web/containers/running: *none }
    expect: { web/containers: critical }
  everyday event, Swarm moves a task to another machine:
    answer: { mail/containers/running: 'n{instance="a:8080"} 1' }
    expect: { cluster: healthy, mail/containers: healthy }
  outage, a service of Compose has stopped on one of its machines:
    answer: { web/containers/running: 'n{instance="a:8080"} 1' }
    expect: { web/containers: warning }
  the only machine that runs a service cannot be seen:
    set: { 'up{instance="b:8080"}': 0 }
    answer:
      mail/containers/seen: n{instance="b:8080"} 0
      mail/containers/running: n{instance="b:8080"} 1
    expect: { mail/containers: unknown, docker-services/up: warning }
  one cAdvisor sees no container:
    answer: { docker-services/sight/blind: 'n{instance="c:8080"} 1' }
    expect: { docker-services/sight: warning }
  most see no container:
    steps:
      - { at: 0s, expect: { docker-services/sight: healthy } }
      - { at: 1s, answer: { docker-services/sight/blind: *both }, expect: { docker-services/sight: healthy } }
      - { at: 60s, expect: { docker-services/sight: healthy } }
      - { at: 61s, expect: { docker-services/sight: unknown } }
  no cAdvisor answers:
    steps:
      - { at: 0s, expect: { docker-services/up: healthy } }
      - { at: 1s, set: { 'up{job="cadvisor"}': 0 }, expect: { docker-services/up: healthy } }
      - { at: 60s, expect: { docker-services/up: healthy } }
      - { at: 61s, expect: { docker-services/up: unknown } }
  outage, every container crashes:
    steps:
      - { at: 0s, expect: { cluster: healthy } }
      - at: 1s
        answer: { web/container-crashes: &crashes 'n 2', mail/container-crashes: *crashes }
        expect: { cluster: healthy }
      - { at: 30s, expect: { cluster: healthy } }
      - { at: 31s, expect: { web/container-crashes: critical, mail/container-crashes: critical } }
  outage, the only container is unhealthy:
    steps:
      - { at: 0s, expect: { cluster: healthy } }
      - at: 1s
        answer:
          web/container-health: n{instance="a:8080",name="shop-web-1"} 0
          mail/container-health: n{instance="b:8080",name="mail.1.x1"} 0
        expect: { cluster: healthy }
      - { at: 300s, expect: { cluster: healthy } }
      - { at: 301s, expect: { web/container-health: critical, mail/container-health: critical } }
  outage, one of three containers is unhealthy:
    answer:
      web/container-health: |
        n{instance="a:8080",name="shop-web-1"} 0
        n{instance="a:8080",name="shop-web-2"} 1
        n{instance="a:8080",name="shop-web-3"} 1
      mail/container-health: |
        n{instance="b:8080",name="mail.1.x1"} 0
        n{instance="b:8080",name="mail.2.x2"} 1
        n{instance="b:8080",name="mail.3.x3"} 1
    expect: { web/container-health: warning, mail/container-health: warning }
  everyday event, four starts in a quarter of an hour:
    answer: { web/container-restarts: &four 'n 4', mail/container-restarts: *four }
    expect: { web/container-restarts: healthy, mail/container-restarts: healthy }
  outage, some containers keep being started:
    answer: { web/container-restarts: &five 'n 5', mail/container-restarts: *five }
    expect: { web/container-restarts: warning, mail/container-restarts: warning }
  everyday event, an update is rolled back:
    answer: { web/task-restarts: 'n{slot="s.1"} 2', mail/task-restarts: 'n{slot="s.1"} 2' }
    expect: { web/task-restarts: healthy, mail/task-restarts: healthy }
  outage, an update pauses at a task that keeps failing:
    answer: { web/task-restarts: 'n{slot="s.1"} 3', mail/task-restarts: 'n{slot="s.1"} 3' }
    expect: { web/task-restarts: warning, mail/task-restarts: warning }
  cAdvisor is no target any more:
    answer: { web/container-crashes: *none, mail/container-crashes: *none }
    expect: { web/container-crashes: unknown, mail/container-crashes: unknown }
  the tasks are no number:
    answer: { web/task-restarts: 'n{slot="s.1"} NaN', mail/task-restarts: 'n{slot="s.1"} NaN' }
    expect: { web/task-restarts: unknown, mail/task-restarts: unknown }
  everyday event, a container uses 90 % of its memory limit:
    set: { container_spec_memory_limit_bytes: 1000, container_memory_working_set_bytes: 900 }
    expect: { web/container-memory: healthy, mail/container-memory: healthy }
  outage, a container stays at its memory limit:
    steps:
      - { at: 0s, expect: { cluster: healthy } }
      - { at: 1s, set: { container_spec_memory_limit_bytes: 1000, container_memory_working_set_bytes: 901 }, expect: { cluster: healthy } }
      - { at: 300s, expect: { cluster: healthy } }
      - { at: 301s, expect: { web/container-memory: warning, mail/container-memory: warning } }
  the starts and the memory are no numbers:
    set: { container_memory_working_set_bytes: NaN }
    answer: { web/container-restarts: &unusable 'n NaN', mail/container-restarts: *unusable }
    expect: { web/container-restarts: unknown, mail/container-restarts: unknown, web/container-memory: unknown, mail/container-memory: unknown }
  everyday event, a container without a limit uses much memory:
    set: { container_spec_memory_limit_bytes: 0 }
    expect: { web/container-memory: healthy, mail/container-memory: healthy }
  one of three containers passes its health check:
    answer:
      web/container-health: |
        n{instance="a:8080",name="shop-web-1"} 1
        n{instance="a:8080",name="shop-web-2"} 0
        n{instance="a:8080",name="shop-web-3"} 0
      mail/container-health: |
        n{instance="b:8080",name="mail.1.x1"} 1
        n{instance="b:8080",name="mail.2.x2"} 0
        n{instance="b:8080",name="mail.3.x3"} 0
    expect: { web/container-health: warning, mail/container-health: warning }
  outage, one of three machines has lost its container:
    answer:
      web/containers/seen: |
        n{instance="a:8080"} 1
        n{instance="b:8080"} 1
        n{instance="c:8080"} 1
    expect: { web/containers: warning }
  an unusable memory limit of web does not affect mail:
    set: { 'container_spec_memory_limit_bytes{name="shop-web-1"}': NaN }
    expect: { web/container-memory: unknown, mail/container-memory: healthy }
  an unusable memory limit of mail does not affect web:
    set: { 'container_spec_memory_limit_bytes{name="mail.1.x1"}': NaN }
    expect: { web/container-memory: healthy, mail/container-memory: unknown }
