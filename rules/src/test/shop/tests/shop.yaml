# tests/shop.yaml
panopticon-tests: 1
rules: ../shop.yaml
samples: |
  up{job="shop-web",instance="web1:8080"} 1
  up{job="shop-web",instance="web2:8080"} 1
  up{job="shop-web",instance="web3:8080"} 1
  shop_orders_waiting{instance="web1:8080"} 7
  shop_orders_waiting{instance="web2:8080"} 0
  shop_orders_waiting{instance="web3:8080"} 12
  up{job="shop-scheduler",instance="job1:8081"} 1
  up{job="shop-scheduler",instance="job2:8081"} 1
  shop_scheduler_leads{instance="job1:8081"} 1
  shop_scheduler_leads{instance="job2:8081"} 0
traffic: { web: 20 a second }
tests:
  all is well:
    expect: { cluster: healthy }
  a queue is long:
    set: { 'shop_orders_waiting{instance="web1:8080"}': 100 }
    expect: { web: warning }
  every request fails:
    traffic: { web: all fail with code=503 }
    expect: { cluster: critical }
    root-causes: web
  one server gets all requests, and fails them:
    traffic: { web: none, 'web{instance="web1:8080"}': "20 a second, all fail" }
    expect: { cluster: critical }
  the leader is lost, and requests fail:
    without: job1
    traffic: { web: all fail }
    root-causes: scheduler
