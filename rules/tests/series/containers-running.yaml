# The queries of the check `running`. It reads `now`, which is no time in 1970, so only the last of 32 yearly scrapes counts.
panopticon-tests: 1
rules: ../../containers.yaml
interval: 365d
samples: |
  up{job="cadvisor",instance="a:8080"} 1
  up{job="cadvisor",instance="b:8080"} 1
series:
  'container_last_seen{job="cadvisor",instance="a:8080",id="/"}': _x31 977616000
  'container_last_seen{job="cadvisor",instance="a:8080",id="/11",name="web"}': _x31 977615900
  'container_last_seen{job="cadvisor",instance="a:8080",id="/12",name="worker"}': _x31 977615900
  'container_last_seen{job="cadvisor",instance="b:8080",id="/13",name="db"}': _x31 977616000
tests:
  all containers run:
    parameters: &usual { containers: 3 }
    series: { container_last_seen: _x31 977616000 }
    expect: { containers/running: healthy }
  cAdvisor has just become blind, and reports only the machine:
    parameters: *usual
    expect: { containers/running: unknown }
  cAdvisor has just become blind, and has also lost the units:
    parameters: *usual
    series: { 'container_last_seen{job="cadvisor",instance="a:8080",id="/system.slice/docker.service"}': _x31 977615900 }
    expect: { containers/running: unknown }
  cAdvisor has just become blind, and reports containers without names:
    parameters: *usual
    series:
      'container_last_seen{job="cadvisor",instance="a:8080",id="/system.slice/docker.service"}': _x31 977616000
      'container_last_seen{job="cadvisor",instance="a:8080",id="/docker/0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"}': _x31 977616000
    expect: { containers/running: unknown }
  outage, the containers of a machine have ended, and its units run:
    parameters: *usual
    series: { 'container_last_seen{job="cadvisor",instance="a:8080",id="/system.slice/docker.service"}': _x31 977616000 }
    expect: { containers/running: critical }
  outage, a machine is lost with its cAdvisor:
    parameters: *usual
    series: { 'up{instance="a:8080"}': 1x30 0 }
    expect: { containers/running: critical }
