# Every key of a cluster file, an include, and a component in a cluster file.
panopticon: 1
cluster: everything
extends: base.yaml
title: Everything
description: Every key of the format.
runbook: https://wiki.example.org/everything
links: { logs: https://logs.example.org }
suppress: { PAN-049: these components stand alone, until: 2027-01-31 }
labels: { env: prod }
ignored-jobs: [trial]
test-namespaces: []
parameters:
  nodes: 3
  machines: { type: list, default: [one, two], description: the machines }
  share: { type: number, default: 0.5, min: 0, max: 1 }
include:
  - part.yaml
  - { file: part.yaml, as: other, with: { p: 2 }, bind: { r: part }, where: { site: [a, b, c] } }
components:
  base: { links: { logs: https://logs.example.org/base }, checks: {} }
  edge: { backends: {}, checks: {} }
  web:
    title: Web
    group: Shop
    behind: { edge: { site: web } }
    machines: false
    description: What users reach.
    runbook: https://wiki.example.org/web
    links: { logs: https://logs.example.org/web }
    suppress: { PAN-049: it stands alone }
    parameters: { limit: { type: number, default: 5, found-by: 'count(up{job="${wait}"})' }, wait: { type: duration, default: 5m } }
    roles: { store: { description: where it writes, optional: true, default: other, played-by: [part, other] } }
    jobs: [web, proxy]
    depends-on: { base: { critical: warning, unknown: warning }, part: soft, store: hard }
    at-most: warning
    enabled: true
    needs: { exporter: web, versions: 1.2, metrics: [web_queue], transient: [web_stuck] }
    voters: { at-least: 4 }
    where: { rack: 7 }
    except: { disk: [sda, sdb] }
    pages: false
    by: host
    silent: critical
    for: 1m
    recover-for: 5m
    unknown-grace: 0
    flapping: 1h
    checks:
      ratio:
        title: Share of requests that fail
        fault: fails more than ${limit} requests
        unit: ratio
        except: [{ path: /health }, { method: HEAD }]
        description: Counted by the proxy.
        runbook: https://wiki.example.org/ratio
        links: { logs: https://logs.example.org/ratio }
        suppress: { PAN-041: both bands are meant }
        queries: { failed: requests_failed, all: [requests_total, requests_count] }
        join-on: [host]
        fold: sum
        absent: 0
        value: failed / all
        valid: value >= 0
        healthy: value < limit
        warning: value < 2 * limit
        else: critical
        expect: value < 1
        symptom: true
        idle: all < 0.01
        hover: 6h
        listed-by: up
        undercount: value == 0
        witness: true
        means: state
        combine: { healthy: all, warning: 50% }
        at-most: unknown
        enabled: true
        needs: { exporter: proxy }
        voters: [one, two]
        where: { cluster: "" }
        by: [host, instance]
        silent: warning
        for: wait
        recover-for: 0
        unknown-grace: 1d
        flapping: 10m
      states:
        query: [web_state, web_status]
        split-by: { state: [up, down] }
        counts-nodes: up
        max-age: wait
        healthy: up > down
        combine: worst
      failures:
        requests: [{ counter: web_requests_total, failed: { code: 5.. }, relabel: { route: path } }, web_calls_total]
        failed: [{ status: [500, 502] }, web_failures_total]
        relabel: { route: uri }
        by: route
        window: wait
        targets: web_routes
        retried: web_retries
        proves-health: false
        critical-from: 10
        healthy: 1%
      times: { durations: web_seconds, healthy: 1s, warning: 2, outliers: 2% }
      traffic: { steady: web_requests_total, unless: web_paused }
      leader: { query: web_leads, healthy: value == 1, combine: { exactly: 1 } }
  plain:
    checks: { works: { query: plain_up, healthy: value == 1 } }
  longer: { extends: [part.yaml], with: { p: 2 }, bind: { r: base } }
  services:
    each: { query: 'up{tier="app"}', label: job, at-least: 2, remember: 1d, labels: [team] }
    calls: { query: calls_total, from: client, to: server }
    labels: { app: "${name}" }
    jobs: "${name}"
  pair:
    members: [base, web]
    combine: best
override:
  base: { title: Base, runbook: ~ }
  part: { links: { wiki: https://wiki.example.org/part }, depends-on: { r: ~ } }
  web/up-web: { warning: value >= 0, else: unknown, exporter: scrape, at-most: ~ }
host-label: instance
together: 5m
downgrade-unneeded: true
voters: nodes
where: { cluster: east }
by: [host]
silent: unknown
for: 0
recover-for: 1m30s
unknown-grace: 2m
flapping: 500ms
warn-unrated-jobs: true
may-be-down: up == 0 and on (pod) starting
