# Three containers on two machines: one has neither a health check nor a memory limit.
panopticon-tests: 1
rules: ../containers.yaml
samples: |
  up{job="cadvisor",instance="a:8080"} 1 1700000000000
  cadvisor_version_info{job="cadvisor",instance="a:8080",cadvisorVersion="v0.49.1"} 1 1700000000000
  up{job="cadvisor",instance="b:8080"} 1
  container_last_seen{job="cadvisor",instance="a:8080",id="/docker/11",name="web"} 1700000000
  container_health_state{job="cadvisor",instance="a:8080",id="/docker/11",name="web"} 1
  container_memory_working_set_bytes{job="cadvisor",instance="a:8080",id="/docker/11",name="web"} 500
  container_spec_memory_limit_bytes{job="cadvisor",instance="a:8080",id="/docker/11",name="web"} 1000
  container_last_seen{job="cadvisor",instance="a:8080",id="/docker/12",name="worker"} 1700000000
  container_health_state{job="cadvisor",instance="a:8080",id="/docker/12",name="worker"} -1
  container_memory_working_set_bytes{job="cadvisor",instance="a:8080",id="/docker/12",name="worker"} 9000
  container_spec_memory_limit_bytes{job="cadvisor",instance="a:8080",id="/docker/12",name="worker"} 0
  container_last_seen{job="cadvisor",instance="b:8080",id="/docker/13",name="web"} 1700000000
  container_health_state{job="cadvisor",instance="b:8080",id="/docker/13",name="web"} 1
  container_memory_working_set_bytes{job="cadvisor",instance="b:8080",id="/docker/13",name="web"} 500
  container_spec_memory_limit_bytes{job="cadvisor",instance="b:8080",id="/docker/13",name="web"} 1000
  container_last_seen{job="cadvisor",instance="a:8080",id="/system.slice"} 1700000000
  up{job="other",instance="x:1"} 0
  container_health_state{job="cadvisor",instance="a:8080",id="/system.slice"} 0
  container_memory_working_set_bytes{job="cadvisor",instance="a:8080",id="/system.slice"} 9
  container_spec_memory_limit_bytes{job="cadvisor",instance="a:8080",id="/system.slice"} 1
tests:
  all containers run:
    parameters: &usual { containers: 3 }
    expect: { cluster: healthy, containers/up: healthy, containers/running: healthy, containers/health: healthy, containers/memory: healthy }
    root-causes: []
  outage, two of three containers have stopped 90 seconds ago:
    parameters: *usual
    set: { 'container_last_seen{name="web"}': 1699999910 }
    expect: { containers/running: critical }
  outage, one of three containers has stopped long ago:
    parameters: *usual
    remove: '{id="/docker/13"}'
    expect: { containers/running: warning, containers: warning }
  outage, most containers are unhealthy:
    parameters: *usual
    set: { 'container_health_state{name="web"}': 0 }
    expect: { containers/health: critical }
  outage, one of three containers is unhealthy:
    parameters: *usual
    set: { 'container_health_state{id="/docker/13"}': 0 }
    expect: { containers/health: warning }
  a container uses 90 % of its memory limit:
    parameters: *usual
    set: { 'container_memory_working_set_bytes{id="/docker/13"}': 900 }
    expect: { containers/memory: healthy }
  a container uses more than 90 % of its memory limit:
    parameters: *usual
    set: { 'container_memory_working_set_bytes{id="/docker/13"}': 901 }
    expect: { containers/memory: warning }
    explains: 1 of 3
  a limit of a single byte:
    parameters: *usual
    set: { 'container_spec_memory_limit_bytes{id="/docker/13"}': 1 }
    expect: { containers/memory: warning }
  everyday event, an update has just replaced a container:
    parameters: *usual
    remove: 'container_spec_memory_limit_bytes{id="/docker/13"}'    # without a timestamp, it ends at once
    set: { 'container_last_seen{id="/docker/13"}': 1699999800, 'container_health_state{id="/docker/13"}': 0 }
    add:
      'container_last_seen{job="cadvisor",instance="b:8080",id="/docker/14",name="web"}': 1699999999
      'container_health_state{job="cadvisor",instance="b:8080",id="/docker/14",name="web"}': 1
    expect: { cluster: healthy }
  everyday event, more containers are started:
    parameters: *usual
    add: { 'container_last_seen{job="cadvisor",instance="b:8080",id="/docker/15",name="test"}': 1700000000 }
    expect: { cluster: healthy }
  trouble that stays:
    parameters: *usual
    steps:
      - at: 1m
        set: { up: 0, container_last_seen: 1699990000, container_health_state: 0, container_spec_memory_limit_bytes: 1 }
        expect: { cluster: healthy }
      - { at: 1m59s, expect: { cluster: healthy } }
      - { at: 2m, expect: { containers/up: unknown, containers/running: healthy } }
      - { at: 2m59s, expect: { containers/running: healthy } }
      - { at: 3m, expect: { containers/running: critical } }
      - { at: 5m59s, expect: { containers/health: healthy, containers/memory: healthy } }
      - { at: 6m, expect: { containers/health: critical, containers/memory: warning } }
  a slow scrape once a minute:
    parameters: *usual
    set: { container_last_seen: 1699999911 }
    expect: { containers/running: healthy }
  numbers that cannot be used:
    parameters: *usual
    set: { container_health_state: NaN, container_memory_working_set_bytes: NaN }
    expect: { containers/health: critical, containers/memory: unknown }
  nobody knows where cAdvisor runs:
    parameters: *usual
    remove: 'up{job="cadvisor"}'
    expect: { containers/up: unknown }
  everyday event, a container takes three minutes to pass its first health check:
    parameters: *usual
    steps:
      - at: 1m
        set: { container_last_seen: 1700000060, 'container_health_state{id="/docker/11"}': 0 }
        expect: { cluster: healthy }
      - at: 4m
        set: { container_last_seen: 1700000240, 'container_health_state{id="/docker/11"}': 1 }
        expect: { cluster: healthy }
      - { at: 7m, set: { container_last_seen: 1700000420 }, expect: { cluster: healthy } }
  everyday event, a nightly job has ended, and Prometheus still shows its container:
    parameters: *usual
    add: { 'container_last_seen{job="cadvisor",instance="b:8080",id="/docker/15",name="backup"}': 1700000000 }
    steps:
      - { at: 1m30s, set: { 'container_last_seen{name=~"web|worker"}': 1700000090 }, expect: { cluster: healthy } }
      - { at: 4m30s, set: { 'container_last_seen{name=~"web|worker"}': 1700000270 }, expect: { cluster: healthy } }
  one of three containers has stopped, beside two jobs that have ended:
    parameters: *usual
    set: { 'container_last_seen{id="/docker/13"}': 1699999800 }
    add:
      'container_last_seen{job="cadvisor",instance="b:8080",id="/docker/15",name="backup"}': 1699999800
      'container_last_seen{job="cadvisor",instance="b:8080",id="/docker/16",name="report"}': 1699999800
    expect: { containers/running: warning }
  a container is created again with a higher limit:
    parameters: *usual
    add:
      'container_memory_working_set_bytes{job="cadvisor",instance="a:8080",id="/docker/14",name="web"}': 1500
      'container_spec_memory_limit_bytes{job="cadvisor",instance="a:8080",id="/docker/14",name="web"}': 4000
    expect: { containers/memory: healthy }
