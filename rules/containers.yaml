# Containers of Docker or Podman, through cAdvisor. In Kubernetes, use kubernetes-workloads.yaml. Plain selectors only.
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
init:
  kind: platform
  when: count(container_health_state == 0) unless count(container_health_state == -1)
  disable: health
  reason: this cAdvisor reports 0 for containers without a health check; delete this line from version 0.55 on
needs:
  exporter: cAdvisor
  versions: 0.30 to 0.60; health checks from 0.55 on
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
  running:
    title: Running containers
    fault: have stopped
    query: container_last_seen{job="${container_job}",name!=""}
    fold: max
    voters: { at-least: containers }
    healthy: value > now - 90    # ours: scraped at least once a minute
    combine: { healthy: containers, warning: quorum(containers) }    # a job that has ended is not missing
    for: 2m               # ours: an update replaces a container within seconds
  health:
    title: Health checks
    fault: do not pass their health checks
    runbook: "First: `docker inspect --format '{{json .State.Health}}' NAME` shows what the last checks printed."
    query: container_health_state{job="${container_job}",name!=""}
    fold: max
    voters: 0
    # cAdvisor 0.54 also reports 0 for a container without a health check.
    healthy: value != 0   # 1 healthy, -1 no health check, 0 starting or unhealthy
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
