# Written by `panopticon init`; now yours to edit. `panopticon explain` shows every check, and which line to change.
panopticon: 1
cluster: site
where: { cluster: tiers }

# A store that fails while the services are seen to work without it is only a warning for the cluster.
downgrade-unneeded: true

# Each status names the jobs that have no rules. Add them with `panopticon init --update`, or list them here.
ignored-jobs: []
warn-unrated-jobs: paging   # an alert if another job is down, or fails requests that no rule counts

# These packs say which targets may be down, such as new ones. A check whose `voters` is a minimum takes them for removed.
may-be-down: classpath:service.yaml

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
      probe_targets: 1
      probe_job: probes
    stack: main
    depends-on:
      traefik: maybe   # has the name or host of a probed address

  traefik:
    extends: [classpath:traefik.yaml, classpath:traefik-trends.yaml]
    with:
      traefik_servers: 1
      traefik_job: edge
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

  memcached:
    extends: [classpath:memcached.yaml, classpath:memcached-trends.yaml]
    with:
      memcached_servers: 1
      memcached_job: sessions
    stack: main
