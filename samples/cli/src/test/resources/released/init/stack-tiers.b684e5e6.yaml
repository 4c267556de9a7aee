# Written by `panopticon init`; now yours to edit. `panopticon explain` shows every check, and which line to change.
panopticon: 1
cluster: site
where: { cluster: tiers }

# A store that fails while the services are seen to work without it is only a warning for the cluster.
downgrade-unneeded: true

# Each status names the jobs that have no rules. Add them with `panopticon init --update`, or list them here.
ignored-jobs: []

# The targets that may be down, such as new ones. Checks whose `voters` is a minimum take them for removed.
may-be-down: |-
  up == 0 unless up offset 5m unless max_over_time(up[5m]) == 1 and on (job) (up == 1 and up offset 5m)

parameters:
  short_window: 45s   # the recent time in which errors must still show; scrapes are up to 15 s apart

# Each component gets its checks from the rule packs that it `extends`. `with` has the jobs and the expected numbers
# of instances. A missing instance counts as lost, so keep the numbers up to date.
# Each service is guessed to need the stores and services of its `stack`. Correct a guess under `depends-on`: `hard` if
# it cannot work without the other, `soft` if it can, or `none` if it does not use it.
components:
  blackbox:
    extends: classpath:blackbox.yaml
    with:
      probe_job: probes
      probe_targets: 1
    stack: main
    depends-on:
      traefik: maybe   # has the name or host of a probed address

  traefik:
    extends: [classpath:traefik.yaml, classpath:traefik-trends.yaml]
    with:
      traefik_job: edge
      traefik_servers: 1
    stack: main

  front:
    extends: classpath:http-service.yaml
    with:
      http_job: front
      http_instances: 1   # a minimum; there are 3 now
    voters: { at-least: http_instances }
    stack: main
    behind: { traefik: { service: "site@file" } }

  orders:
    extends: [classpath:jvm-service.yaml, classpath:jvm-service-trends.yaml]
    with:
      service_job: orders
      service_instances: 1
    voters: { at-least: service_instances }
    stack: main
    checks:
      files: { enabled: false }   # no series for a day: process_files_open_files{job="orders",cluster="tiers"}

  memcached:
    extends: classpath:memcached.yaml
    with:
      memcached_job: sessions
      memcached_servers: 1
    stack: main
