# my-shop.yaml
panopticon: 1
cluster: my-shop
include: classpath:etcd.yaml       # included rules, which need the number of members
parameters: { etcd_members: 3 }
components:
  shop:
    runbook: https://wiki.example.org/shop
    jobs: shop                     # adds a check that all targets of this job are up
    voters: 3                      # three instances vote on each check; a missing one votes critical
    depends-on: { etcd: hard }     # without etcd the shop is down, too
    checks:
      queue:
        title: Order queue
        query: shop_queue_length   # any PromQL
        healthy: value < 100
        warning: value < 1000      # 1000 or more is critical
