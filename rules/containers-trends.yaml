# Crash loops of containers, and a cAdvisor that sees none. Use it with containers.yaml.
panopticon: 1
component: containers-trends
adaptable: true
title: Containers (trends)
description: Containers that are restarted again and again, and machines on which cAdvisor sees none.
runbook: "First: `docker logs --tail 50 NAME` on the machine shows why the container ends."
parameters:
  container_job:
    type: text
    default: cadvisor
    description: the job label of cAdvisor
    # The one inside a kubelet tells no version, and gives its containers a namespace. The one inside Alloy has a build info.
    found-by: cadvisor_version_info{cadvisorVersion!=""} or cadvisor_build_info or container_last_seen{name!="",namespace="",metrics_path=""}
voters: any
roles:
  containers: { description: the containers themselves, optional: true, played-by: containers }
depends-on:
  containers: none        # rated by its own pack
init: { kind: platform }
needs:
  exporter: cAdvisor, through Prometheus
  versions: 0.30 to 0.60, also inside Grafana Alloy
  transient: [container_start_time_seconds, container_last_seen]
jobs: ${container_job}
checks:
  up:
    title: Scrapes
    fault: cannot be seen
    combine: any          # containers.yaml rates each instance
    for: 1m
  sight:
    title: Sight of containers
    fault: are on machines whose cAdvisor sees no container
    runbook: >-
      First: `docker ps` on the machine. If containers run, the log of cAdvisor or Alloy says why it cannot read them.
      A version that is too old for the engine is a common reason.
    # It answers, but has no container with a name. They have really ended only if it reports the systemd units of the
    # machine, and no control group of a container without a name.
    query: >-
      max by (instance) (up{job="${container_job}"} == 1)
      unless on (instance) container_last_seen{job="${container_job}",name!=""} > time() - 90
      unless on (instance) (container_last_seen{job="${container_job}",id=~".+[.]service"} > time() - 90
      unless on (instance) container_last_seen{job="${container_job}",name="",id=~".*[0-9a-f]{64}.*"} > time() - 90)
    exporter: connection  # if every cAdvisor is blind, the containers are unknown instead of stopped
    suppress: { PAN-096: it takes effect for an agent whose failed scrapes are unknown }
    by: host
    voters: 0
    healthy: value == 0
    else: warning
    combine: worst
    for: 1m               # ours: the engine restarts within a minute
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
    by: [host, name]
    voters: 0
    healthy: value < 3
    combine: worst
    for: 30s
# Blind spot: A container that ends before most scrapes see it only counts as stopped, and not as a crash loop.
