# Written by `panopticon init`; now yours to edit. `panopticon explain` shows every check, and which line to change.
panopticon: 1
cluster: site
where: { cluster: tiers }
suppress: { PAN-049: nothing is known that these stand on }   # remove this once `depends-on` says it
# How many there should be. Who is missing counts as lost, so keep these numbers true.
parameters:
  probe_job: probes
  probe_targets: 1
  memcached_job: sessions
  memcached_servers: 1
  traefik_job: edge
  traefik_servers: 1
  service_job: orders
  service_instances: 1
# What is rated. `bind` says what it stands on: a fault there explains faults here.
include:
  - classpath:blackbox.yaml
  - classpath:memcached.yaml
  - classpath:traefik.yaml
  - classpath:jvm-service.yaml
# Jobs that no pack knows. They are asked whether they are up; add what else must be true of them.
components:
  front:
    runbook: Say here what to do first when front is in trouble.
    jobs: front
    voters: 3
    checks:
      up: { combine: &any { healthy: all, warning: any } }   # one is enough to serve
      # A check of your own looks like this; only you know what is good enough:
      # queue:
      #   title: Length of the queue
      #   query: queue_length
      #   healthy: value < 100
      #   combine: *any
# Where this cluster differs from what the packs expect.
override:
  jvm-service/files: { enabled: false }   # no series for a day: process_files_open_files{job="orders",cluster="tiers"}
