# Written by `panopticon init`; now yours to edit. `panopticon explain` shows every check, and which line to change.
panopticon: 1
cluster: site
where: { cluster: tiers }

# A store that fails while the services are seen to work without it is only a warning for the cluster.
downgrade-unneeded: true

# The targets that may be down, such as new ones. Checks whose `voters` is a minimum take them for removed.
may-be-down: |-
  up == 0 unless up offset 5m unless max_over_time(up[5m]) == 1 and on (job) (up == 1 and up offset 5m)

parameters:
  short_window: 45s   # the recent time in which errors must still show; scrapes are up to 15 s apart

# Each component gets its checks from the rule packs that it `extends`. `with` has the jobs and the expected numbers
# of instances. A missing instance counts as lost, so keep the numbers up to date.
# `maybe` under `depends-on` is a guess: it can explain failed requests, but passes on no rating. Change it to `hard`
# if the component cannot work without the other, to `soft` if it can, or delete the line if it is not used.
components:
  blackbox:
    extends: classpath:blackbox.yaml
    with:
      probe_job: probes
      probe_targets: 1
    depends-on:
      traefik: maybe

  traefik:
    extends: [classpath:traefik.yaml, classpath:traefik-trends.yaml]
    with:
      traefik_job: edge
      traefik_servers: 1
    depends-on:
      front: soft   # is one of its backends

  front:
    extends: classpath:http-service.yaml
    title: front
    with:
      http_job: front
      http_instances: 1   # a minimum; there are 3 now
    voters: { at-least: http_instances }
    runbook: "First: `journalctl -u front --since -10min` on a failing machine, then look at the last release."
    depends-on:
      orders: maybe
      memcached: maybe

  orders:
    extends: [classpath:jvm-service.yaml, classpath:jvm-service-trends.yaml]
    title: orders
    with:
      service_job: orders
      service_instances: 1
    voters: { at-least: service_instances }
    runbook: "First: `journalctl -u orders --since -10min` on a failing machine, then look at the last release."
    depends-on:
      memcached: maybe
    checks:
      files: { enabled: false }   # no series for a day: process_files_open_files{job="orders",cluster="tiers"}

  memcached:
    extends: classpath:memcached.yaml
    with:
      memcached_job: sessions
      memcached_servers: 1
