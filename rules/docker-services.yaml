# A template for the services of Compose and Swarm, and for other long-running containers, through cAdvisor.
# Each becomes a component while Panopticon runs. If the file already has a component for its targets, that gets these
# checks. Discovery fills in `docker_containers`, `docker_machines` and `docker_command`.
#
#   check               fails if                                             rating                       after
#   containers          no container runs                                    critical                     2m
#   container-crashes   every container ends soon after its start            critical                     2m to 7m
#   container-health    a container fails its health check                   warning, critical if all do  5m
#   container-restarts  some containers keep being started again             warning                      15m to 1h
#   task-restarts       Swarm keeps replacing the task of one replica        warning                      3 replacements
#   container-memory    a container is near its memory limit                 warning                      5m
#
# Starts are counted as in service.yaml, with `resets`, which all servers compute alike. Before 0.57, cAdvisor reports the
# creation of a container as its start. There, a restart by Compose begins new series, with another value of the label
# `container_label_restartcount`. Without that label, it only resets the counters.
# cAdvisor gives most samples a timestamp, so Prometheus shows a container for 5 minutes after its end.
panopticon: 1
component: docker-services
adaptable: true
title: Docker services
description: A service of Compose or Swarm, or a container. It is found while Panopticon runs.
runbook: >-
  First: `${docker_command}`, then look at its last change.
parameters:
  container_job: { type: list, default: [cadvisor], description: the job labels of cAdvisor }
  container_memory:
    type: number
    default: 0.9          # ours: the kernel kills at the limit; the working set leaves out what it can free
    min: 0
    max: 1
    description: used share of its memory limit up to which a container is healthy
  docker_hold:
    type: duration
    default: 2m           # ours: an update replaces a container within seconds
    description: how long a service may have no container
  docker_ended:
    type: list
    default: []
    description: "the services that may end, such as a backup, as PROJECT/NAME; `init` lists those that had ended"
  docker_containers: { type: list, default: [CONTAINER], description: "the names of its containers, or of its service in Swarm" }
  docker_machines: { type: number, default: 1000, min: 1, description: how many of the machines that have run it still count }
  docker_command: { type: text, default: docker ps -a, description: the command that shows what is wrong with them }
suppress: { PAN-089: the example clusters of this folder have no families }
init:
  kind: platform
  adds-to: templates
  replaces: [swarm-mode-trends/failing, swarm-mode-trends/restarting]
needs:
  exporter: cAdvisor, through Prometheus
  versions: 0.30 to 0.60, also inside Grafana Alloy; health checks from 0.55 on
  transient: [container_health_state, container_spec_memory_limit_bytes, container_start_time_seconds, container_last_seen]
each: workload
voters: any
changes:
  version: >-
    label_replace(group by (instance, image) (container_start_time_seconds{job=~"${container_job}",name=~"(${docker_containers})([.].+)?"}),
    "version", "$1", "image", "(?:.*/)?([^@]+).*")
reasons:
  container-memory:
    query: >-
      max_over_time(container_oom_events_total{job=~"${container_job}",name=~"(${docker_containers})([.].+)?"}[5m])
      > min_over_time(container_oom_events_total{job=~"${container_job}",name=~"(${docker_containers})([.].+)?"}[5m])
      or max_over_time(container_memory_working_set_bytes{job=~"${container_job}",name=~"(${docker_containers})([.].+)?"}[5m])
      > 0.95 * (max_over_time(container_spec_memory_limit_bytes{job=~"${container_job}",name=~"(${docker_containers})([.].+)?"}[5m]) > 0)
    fault: its container {{ $labels.name }} has reached its memory limit
    runbook: "First: `docker inspect -f '{{json .State}}' {{ $labels.name }}`, then undo the last change or give it more memory."
  container-health:
    query: >-
      container_health_state{job=~"${container_job}",name=~"(${docker_containers})([.].+)?"} == 0
      and on (instance, id, container_label_restartcount) container_start_time_seconds{job=~"${container_job}",name=~"(${docker_containers})([.].+)?"} < time() - 60
      and (container_health_state{job=~"${container_job}",name=~"(${docker_containers})([.].+)?"} and on (instance) container_health_state{job=~"${container_job}"} == -1
      or max_over_time(container_health_state{job=~"${container_job}",name=~"(${docker_containers})([.].+)?"}[27h:5m]) == 1
      unless on (instance, id) resets(container_cpu_usage_seconds_total{job=~"${container_job}",name=~"(${docker_containers})([.].+)?"}[27h:5m]) > 0)
    fault: its container {{ $labels.name }} does not pass its health check
    runbook: "First: `docker inspect -f '{{json .State.Health}}' {{ $labels.name }}` shows what the last checks printed."
  container-crashes:
    query: >-
      (max(resets((time() / 3 - max by (instance) (container_start_time_seconds{job=~"${container_job}",name=~"(${docker_containers})([.].+)?"}))[4m:15s])) >= 3
      or max(sum by (instance, id, cpu) (resets(container_cpu_usage_seconds_total{job=~"${container_job}",name=~"(${docker_containers})([.].+)?"}[4m]) + 1)) > 3)
      unless max(max_over_time((time() - container_start_time_seconds{job=~"${container_job}",name=~"(${docker_containers})([.].+)?"}
      unless on (instance, id) sum by (instance, id, cpu) (resets(container_cpu_usage_seconds_total{job=~"${container_job}",name=~"(${docker_containers})([.].+)?"}[2m]) + 1) > 1)[1m:15s])) > 90
    fault: its containers keep ending soon after their start
checks:
  up:                     # this check and the next belong to the template's own component
    title: Scrapes
    fault: does not answer
    runbook: "First: `docker ps -a --filter name=cadvisor` on the machine. The containers may be well."
    query: up{job=~"${container_job}"}
    silent: unknown
    healthy: value == 1
    else: unknown
    for: 1m               # it restarts within seconds
  sight:
    title: Sight of containers
    fault: sees no container
    runbook: >-
      First: `docker ps` on the machine. If containers run, the log of cAdvisor or Alloy says why it cannot read them.
      A version that is too old for the engine is a common reason.
    queries:
      answers: max by (instance) (up{job=~"${container_job}"} == 1)
      # It answers, but its last scrape has no container with a name. They have really ended only if it has seen some, and
      # either there was only one or it reports the other control groups of the machine. Even then it is blind if it reports
      # the control group of a container without a name, or has lost sight of its own container.
      blind: &blind >-
        max by (instance) (up{job=~"${container_job}"} == 1)
        unless on (instance) (container_last_seen{job=~"${container_job}",name!=""}
        >= on (instance) group_left () max by (instance) (container_last_seen{job=~"${container_job}"}) - 4
        unless on (instance, id) (last_over_time(container_start_time_seconds{job=~"${container_job}",name!=""}[5m])
        unless on (instance, id) container_start_time_seconds{job=~"${container_job}",name!=""}))
        unless on (instance) ((count by (instance) (group by (instance, name) (last_over_time(container_last_seen{job=~"${container_job}",name!=""}[27h:5m]))) == 1
        or group by (instance) (last_over_time(container_last_seen{job=~"${container_job}",name!=""}[27h:5m]))
        and on (instance) (container_last_seen{job=~"${container_job}",id=~".+[.]service"}
        >= on (instance) group_left () max by (instance) (container_last_seen{job=~"${container_job}"}) - 4
        and on (instance, id) container_start_time_seconds{job=~"${container_job}",id=~".+[.]service"}))
        unless on (instance) container_last_seen{job=~"${container_job}",name="",id=~".*[0-9a-f]{64}.*"}
        unless on (instance) last_over_time(container_last_seen{job=~"${container_job}",name=~".*(cadvisor|alloy).*"}[27h:5m]))
    join-on: [instance]
    voters: 0
    absent: 0
    healthy: blind == 0
    else: unknown
    for: 1m               # ours: the engine restarts within a minute
  containers:
    title: Running containers
    fault: has no running container
    runbook: "First: `${docker_command}`; if you have removed it, give `${name}` the line `enabled: false` under `components`."
    means: pods
    unit: containers
    queries:
      # Whether cAdvisor answers on each machine on which it last ran. If none of those is a target any more, it is enough
      # that another answers.
      seen: >-
        max by (instance) (up{job=~"${container_job}"}) and on (instance) (container_last_seen{job=~"${container_job}",name=~"(${docker_containers})([.].+)?"}
        or topk(${docker_machines}, max by (instance) (last_over_time(container_last_seen{job=~"${container_job}",name=~"(${docker_containers})([.].+)?"}[27h:5m]))))
        or on () group by (instance) (topk(1, max by (instance) (last_over_time(container_last_seen{job=~"${container_job}",name=~"(${docker_containers})([.].+)?"}[27h:5m]))))
        and on () up{job=~"${container_job}"} == 1
        or on () max by (instance) (up{job=~"${container_job}"} == 1)
      blind: *blind
      running: >-         # in the last scrape
        count by (instance) (container_last_seen{job=~"${container_job}",name=~"(${docker_containers})([.].+)?"}
        >= on (instance) group_left () max by (instance) (container_last_seen{job=~"${container_job}"}) - 4
        unless on (instance, id) (last_over_time(container_start_time_seconds{job=~"${container_job}",name=~"(${docker_containers})([.].+)?"}[5m])
        unless on (instance, id) container_start_time_seconds{job=~"${container_job}",name=~"(${docker_containers})([.].+)?"}))
        and on (instance) up{job=~"${container_job}"}
    join-on: [instance]
    silent: unknown
    absent: 0
    value: running
    valid: seen == 1 && blind == 0
    suppress: { PAN-087: blind selects the machines that are rated here }
    healthy: running > 0
    combine: { healthy: all, warning: any }   # for a service of Swarm, any machine is enough
    for: docker_hold
  container-crashes:
    title: Starts of containers that did not last
    fault: has containers that end soon after each start
    means: pods
    unit: starts
    # Ours: no container has lived for a minute in the last two minutes, or for three in the last six. Docker pauses before it
    # starts a container that has failed at once, so most scrapes miss that, and one short life is enough while none runs
    # and cAdvisor sees others.
    query: >-
      (resets((time() / 3 - max(container_start_time_seconds{job=~"${container_job}",name=~"(${docker_containers})([.].+)?"}))[2m:15s]) >= 2
      or max(sum by (instance, id, cpu) (resets(container_cpu_usage_seconds_total{job=~"${container_job}",name=~"(${docker_containers})([.].+)?"}[4m]) + 1)) - 1 >= 3
      or resets((group(container_start_time_seconds{job=~"${container_job}",name=~"(${docker_containers})([.].+)?"}) or 0 * count(up{job=~"${container_job}"}))[2m:15s])
      > (group(container_start_time_seconds{job=~"${container_job}",name=~"(${docker_containers})([.].+)?"}) or 0 * count(up{job=~"${container_job}"}))
      and count_over_time(group(container_start_time_seconds{job=~"${container_job}",name=~"(${docker_containers})([.].+)?"})[2m:15s]) <= 4
      and on () (container_start_time_seconds{job=~"${container_job}",name!=""} and on (instance) last_over_time(container_start_time_seconds{job=~"${container_job}",name=~"(${docker_containers})([.].+)?"}[3m])))
      unless on () max_over_time((time() - container_start_time_seconds{job=~"${container_job}",name=~"(${docker_containers})([.].+)?"}
      unless (container_start_time_seconds{job=~"${container_job}",name=~"(${docker_containers})([.].+)?"} and on (instance) up{job=~"${container_job}"} offset 1m == 1
      unless container_start_time_seconds{job=~"${container_job}",name=~"(${docker_containers})([.].+)?"} offset 1m)
      unless on (instance, id) resets(container_cpu_usage_seconds_total{job=~"${container_job}",name=~"(${docker_containers})([.].+)?"}[90s]) > 0)[2m:15s]) > 60
      or (resets((time() / 3 - max(container_start_time_seconds{job=~"${container_job}",name=~"(${docker_containers})([.].+)?"}))[6m:15s]) >= 3
      or max(sum by (instance, id, cpu) (resets(container_cpu_usage_seconds_total{job=~"${container_job}",name=~"(${docker_containers})([.].+)?"}[6m]) + 1)) - 1 >= 3)
      unless on () max_over_time((time() - container_start_time_seconds{job=~"${container_job}",name=~"(${docker_containers})([.].+)?"}
      unless on (instance, id) sum by (instance, id, cpu) (resets(container_cpu_usage_seconds_total{job=~"${container_job}",name=~"(${docker_containers})([.].+)?"}[210s]) + 1) > 1)[6m:15s]) > 180
      or 0 * count(up{job=~"${container_job}"})
    by: whole-cluster
    silent: unknown
    healthy: value == 0
    for: 30s
  container-health:
    title: Health checks of containers
    fault: does not pass its health checks
    # 1 is healthy, -1 has no health check, and 0 is starting or unhealthy. cAdvisor 0.54, which Alloy may contain, reads the
    # health only once, and has 0 for all the rest. So 0 counts if the same cAdvisor reports a -1, as later ones do for the
    # machine itself, or if the container has been healthy and was not started again.
    query: >-
      (container_health_state{job=~"${container_job}",name=~"(${docker_containers})([.].+)?"} != 0
      or container_health_state{job=~"${container_job}",name=~"(${docker_containers})([.].+)?"} and on (instance) container_health_state{job=~"${container_job}"} == -1
      or container_health_state{job=~"${container_job}",name=~"(${docker_containers})([.].+)?"} and max_over_time(container_health_state{job=~"${container_job}",name=~"(${docker_containers})([.].+)?"}[27h:5m]) == 1
      unless on (instance, id) resets(container_cpu_usage_seconds_total{job=~"${container_job}",name=~"(${docker_containers})([.].+)?"}[27h:5m]) > 0)
      and on (instance, id, container_label_restartcount) container_start_time_seconds{job=~"${container_job}",name=~"(${docker_containers})([.].+)?"}
    by: [host, name]
    fold: max
    voters: 0
    healthy: value != 0
    combine: { healthy: all, warning: any }
    for: 5m               # ours: a start may take minutes
  container-restarts:
    title: Recent starts of containers
    fault: has containers that end again and again
    means: pods
    unit: starts
    # Ours: a container has been started every three minutes for 15 minutes, or every ten for an hour.
    query: >-
      resets((time() / 3 - max(container_start_time_seconds{job=~"${container_job}",name=~"(${docker_containers})([.].+)?"}))[15m:30s])
      unless max_over_time((time() - max(container_start_time_seconds{job=~"${container_job}",name=~"(${docker_containers})([.].+)?"}))[15m:30s]) > 180
      or resets((time() / 3 - max(container_start_time_seconds{job=~"${container_job}",name=~"(${docker_containers})([.].+)?"}))[1h:1m])
      and on () container_last_seen{job=~"${container_job}",name=~"(${docker_containers})([.].+)?"} offset 1h
      unless max_over_time((time() - max(container_start_time_seconds{job=~"${container_job}",name=~"(${docker_containers})([.].+)?"}))[1h:1m]) > 600
      or max(sum by (instance, id, cpu) (resets(container_cpu_usage_seconds_total{job=~"${container_job}",name=~"(${docker_containers})([.].+)?"}[15m]) + 1) - 1 >= 5
      and sum by (instance, id, cpu) (resets(container_cpu_usage_seconds_total{job=~"${container_job}",name=~"(${docker_containers})([.].+)?"}[3m]) + 1) > 1
      or sum by (instance, id, cpu) (resets(container_cpu_usage_seconds_total{job=~"${container_job}",name=~"(${docker_containers})([.].+)?"}[1h]) + 1) - 1 >= 6
      and sum by (instance, id, cpu) (resets(container_cpu_usage_seconds_total{job=~"${container_job}",name=~"(${docker_containers})([.].+)?"}[10m]) + 1) > 1
      and sum by (instance, id, cpu) (resets(container_cpu_usage_seconds_total{job=~"${container_job}",name=~"(${docker_containers})([.].+)?"}[10m] offset 50m) + 1) > 1)
      or 0 * count(up{job=~"${container_job}"})
    by: whole-cluster
    silent: unknown
    healthy: value < 5
    else: warning
  task-restarts:
    title: New tasks of one replica in five minutes
    fault: keeps getting new tasks
    means: pods
    unit: tasks
    # Ours: an update and its rollback start two tasks. The loop is over two minutes after the last start.
    query: >-
      count by (slot) (label_replace(last_over_time(container_start_time_seconds{job=~"${container_job}",name=~"(${docker_containers})[.].+"}[5m])
      > time() - 300, "slot", "$1", "name", "(.+)[.].+"))
      and on (slot) label_replace(last_over_time(container_start_time_seconds{job=~"${container_job}",name=~"(${docker_containers})[.].+"}[2m])
      > time() - 120, "slot", "$1", "name", "(.+)[.].+")
    by: slot
    voters: 0
    healthy: value <= 2
    else: warning
    combine: worst
  container-memory:
    title: Memory usage of containers
    fault: reaches its memory limit
    unit: bytes
    queries:
      limit: container_spec_memory_limit_bytes{job=~"${container_job}",name=~"(${docker_containers})([.].+)?"}    # 0: none
      used: container_memory_working_set_bytes{job=~"${container_job}",name=~"(${docker_containers})([.].+)?"}
    by: [host, name]
    join-on: [instance, name, id]    # a container that is created again keeps its name
    voters: 0
    absent: 0
    value: used
    healthy: limit == 0 || used <= container_memory * limit
    else: warning
    combine: worst
    for: 5m               # ours
# Blind spot: A new service that ends within five minutes, without passing a health check, looks like a migration.
# Blind spot: A service with fewer replicas than it should have looks scaled down, and a paused container counts as
#   running.
# Blind spot: When Panopticon starts, it finds a stopped service only if one of its containers ran for six minutes
#   within the last 26 hours.
# Blind spot: If all containers of a machine stop, a cAdvisor with `--docker_only` looks like one that cannot read
#   Docker, so they are only unknown.
# Blind spot: Failed health checks need cAdvisor 0.55 or newer.
# Blind spot: If cAdvisor is older than 0.57 and drops the labels of containers, a fast crash loop can take seven
#   minutes to page.
