# The draft with three teams, a probe of two addresses, and a proxy with two backends.
panopticon: 1
cluster: shop
voters: 3
for: 30s
components:
  host: { jobs: host, machines: true }
  db:
    jobs: db
    depends-on: { host: warn }
    checks:
      up: { exporter: scrape }
      disk: { query: db_disk_level, by: whole-cluster, voters: 1, healthy: value == 0, warning: value == 1 }
  web:
    jobs: web
    labels: { team: payments }
    depends-on: { db: hard, cache: maybe }
    checks:
      errors:
        symptom: true
        queries: { requests: web_requests, failed: web_failed }
        by: whole-cluster
        voters: 1
        value: failed / max(requests, 1)
        idle: requests < 1
        healthy: value <= 0.01
        recover-for: 30s
  cache:
    jobs: cache
    for: 1m
    depends-on: { host: warn }
    checks:
      up: { exporter: scrape }
  probe:
    labels: { team: front }
    depends-on: { web: maybe }
    checks:
      reachable: { symptom: true, query: probe_success, by: instance, voters: 2, healthy: value == 1, combine: worst }
  proxy:
    labels: { team: payments }
    depends-on: { web: maybe }
    checks:
      backends: { symptom: true, query: proxy_backend_works, by: backend, voters: 2, healthy: value == 1, combine: worst }
