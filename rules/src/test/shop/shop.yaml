# shop.yaml
panopticon: 1
cluster: shop
components:
  web:
    runbook: "First: `journalctl -u shop-web`."
    jobs: shop-web                  # the job label in Prometheus
    voters: 3                       # three servers are expected
    depends-on: scheduler
    checks:
      queue:
        title: Waiting orders
        query: shop_orders_waiting  # any PromQL, with a number for each instance
        healthy: value < 100
        warning: value < 1000       # 1000 or more is critical
        combine: worst              # each queue matters
        for: 2m                     # a short peak is normal
      errors:
        requests: http_requests_total{job="shop-web"}
        failed: { code: 5.. }
        by: whole-cluster
        healthy: 1%
        warning: 5%
  scheduler:
    runbook: "First: `systemctl restart shop-scheduler`."
    jobs: shop-scheduler
    voters: 2
    checks:
      up: { combine: any }          # one of the two is enough
      leader:
        title: Leader
        query: shop_scheduler_leads
        combine: { exactly: 1 }     # two leaders are as bad as none
        healthy: value == 1
