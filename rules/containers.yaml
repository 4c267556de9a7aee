# Containers of Docker or Podman, through cAdvisor. In Kubernetes, use kubernetes-workloads.yaml.
panopticon: 1
component: containers
adaptable: true
title: Containers
description: Containers that run on machines without an orchestrator.
runbook: "First: `docker ps -a` on the machine, then `docker logs --tail 50 NAME` for one that stopped or is unhealthy."
parameters:
  containers:
    type: number
    min: 1
    description: number of named containers on all machines; the least number if it varies
    found-by: count(count by (instance, name) (container_last_seen{job="${container_job}",name!=""}))
  container_memory:
    type: number
    default: 0.9          # ours: the kernel kills at the limit; the working set leaves out what it can free
    min: 0
    max: 1
    description: used share of its memory limit up to which a container is healthy
  container_job:
    type: text
    default: cadvisor
    description: the job label of cAdvisor
    # The one inside a kubelet tells no version, and gives its containers a namespace. The one inside Alloy has a build info.
    found-by: cadvisor_version_info{cadvisorVersion!=""} or cadvisor_build_info or container_last_seen{name!="",namespace="",metrics_path=""}
voters: any
by: [host, name]
roles:
  host: { description: the machines that they run on, optional: true }
depends-on:
  host: warn
init: { kind: platform }
needs:
  exporter: cAdvisor, through Prometheus
  versions: 0.30 to 0.60, also inside Grafana Alloy; health checks from 0.55 on
  transient: [container_health_state, container_memory_working_set_bytes]
jobs: ${container_job}
# cAdvisor gives its samples a timestamp, so Prometheus shows a container for 5 minutes after its end. Of two with one
# name, `fold: max` takes the one that runs.
checks:
  up:
    title: Scrapes
    fault: are on machines whose cAdvisor does not answer
    runbook: "First: `docker ps -a --filter name=cadvisor` on the machine. The containers may be well."
    silent: unknown
    else: unknown
    for: 1m               # it restarts within seconds
  sight:
    title: Sight of containers
    fault: are on machines whose cAdvisor sees no container
    runbook: >-
      First: `docker ps` on the machine. If containers run, the log of cAdvisor or Alloy says why it cannot read them.
      A version that is too old for the engine is a common reason.
    # It answers, but has no container with a name. They have really ended only if it reports the systemd units of the
    # machine, and no control group of a container without a name.
    query: &blind >-
      max by (instance) (up{job="${container_job}"} == 1)
      unless on (instance) container_last_seen{job="${container_job}",name!=""} > time() - 90
      unless on (instance) (container_last_seen{job="${container_job}",id=~".+[.]service"} > time() - 90
      unless on (instance) container_last_seen{job="${container_job}",name="",id=~".*[0-9a-f]{64}.*"} > time() - 90)
    by: host
    voters: 0
    healthy: value == 0
    else: unknown
    combine: worst
    for: 1m               # ours: the engine restarts within a minute
  running:
    title: Running containers
    fault: have stopped
    queries:
      seen: container_last_seen{job="${container_job}",name!=""}
      blind: >-           # the containers that Prometheus still shows on the machines that fail `sight`
        group by (instance, name) (container_last_seen{job="${container_job}",name!=""})
        and on (instance) up{job="${container_job}"} == 1
        unless on (instance) container_last_seen{job="${container_job}",name!=""} > time() - 90
        unless on (instance) (container_last_seen{job="${container_job}",id=~".+[.]service"} > time() - 90
        unless on (instance) container_last_seen{job="${container_job}",name="",id=~".*[0-9a-f]{64}.*"} > time() - 90)
    join-on: [instance, name]
    fold: max
    voters: { at-least: containers }
    silent: unknown       # `majority` rates the containers that Prometheus no longer shows
    absent: 0
    value: seen
    valid: blind == 0
    healthy: value > now - 90    # ours: scraped at least once a minute
    combine: { healthy: containers, warning: quorum(containers) }    # a job that has ended is not missing
    for: 2m               # ours: an update replaces a container within seconds
  majority:
    title: Number of running containers
    fault: have stopped, so that at most half of them run
    unit: containers
    queries:
      targets: up{job="${container_job}"}
      running: group by (instance, name) (container_last_seen{job="${container_job}",name!=""} > time() - 90)
      down: up{job="${container_job}"} == 0
      blind: *blind
    by: whole-cluster
    fold: count
    silent: unknown
    absent: 0
    value: running
    healthy: running >= quorum(containers) || down + blind > 0    # `up` and `sight` report those
    for: 2m               # ours: an update replaces a container within seconds
  crashes:
    title: Starts of containers that did not last
    fault: end soon after each start
    unit: starts
    # Ours: three restarts in six minutes, one of them in the last three. Before 0.57, cAdvisor reports the creation of a
    # container as its start. There, a restart begins new series, with another value of `container_label_restartcount`,
    # or without that label only resets the counters. Swarm starts a new task, whose name ends with its id.
    query: >-
      max by (instance, name) (
      sum by (instance, name, id, cpu) (resets(container_cpu_usage_seconds_total{job="${container_job}",name!=""}[6m]) + 1) - 1
      and sum by (instance, name, id, cpu) (resets(container_cpu_usage_seconds_total{job="${container_job}",name!=""}[3m]) + 1) > 1
      or resets((time() / 3 - container_start_time_seconds{job="${container_job}",name!=""})[6m:15s])
      and resets((time() / 3 - container_start_time_seconds{job="${container_job}",name!=""})[3m:15s]) > 0)
      or count by (name) (label_replace(last_over_time(container_start_time_seconds{job="${container_job}",name=~".+[.].+[.][a-z0-9]{25}"}[6m]),
      "name", "$1", "name", "(.+)[.].+")) - 1
      and count by (name) (label_replace(last_over_time(container_start_time_seconds{job="${container_job}",name=~".+[.].+[.][a-z0-9]{25}"}[3m]),
      "name", "$1", "name", "(.+)[.].+")) > 1
    voters: 0
    healthy: value < 3
    combine: worst
    for: 30s
  health:
    title: Health checks
    fault: do not pass their health checks
    runbook: "First: `docker inspect --format '{{json .State.Health}}' NAME` shows what the last checks printed."
    queries:
      state: container_health_state{job="${container_job}",name!=""}    # 1 healthy, -1 no health check, 0 starting or unhealthy
      # cAdvisor 0.54, which Alloy may contain, reads the health only once. It has 0 for all the rest, also for the machine.
      unread: >-
        group by (instance, name) (container_health_state{job="${container_job}",name!=""})
        and on (instance) container_health_state{job="${container_job}",id="/"} == 0
    join-on: [instance, name]
    fold: max
    voters: 0
    absent: 0
    value: state
    healthy: value != 0 || unread == 1
    combine: { healthy: all, warning: majority }
    for: 5m               # ours: a start may take minutes
  memory:
    title: Memory usage
    fault: reach their memory limits
    unit: bytes
    runbook: "First: `docker stats --no-stream` on the machine. At its limit, the kernel kills a process of the container."
    queries:
      used: container_memory_working_set_bytes{job="${container_job}",name!=""}
      limit: container_spec_memory_limit_bytes{job="${container_job}",name!=""}    # 0: none
    join-on: [instance, name, id]    # a container that is created again keeps its name
    voters: 0
    absent: 0             # the limit of a stopped container disappears before its usage
    value: used
    healthy: limit == 0 || used <= container_memory * limit
    else: warning
    combine: worst
    for: 5m               # ours
