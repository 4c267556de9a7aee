# The service cart, which web calls ten times a second.
panopticon-tests: 1
rules: ../linkerd-services.yaml
samples: |
  response_total{direction="outbound",deployment="web",dst_deployment="cart"} 9000
answer:
  ? &calls-requests 'label_replace(sum by (deployment, dst_namespace) (rate(response_total{direction="outbound",dst_deployment="cart"}[5m])), "deployment", "others", "deployment", "")'
  : 'requests{deployment="web",dst_namespace="shop"} 10'
  ? &calls-failed 'label_replace(sum by (deployment, dst_namespace) (rate(response_total{direction="outbound",dst_deployment="cart",classification="failure"}[5m])), "deployment", "others", "deployment", "")'
  : '# no sample'
  ? &calls-recent-requests 'label_replace(sum by (deployment, dst_namespace) (increase(response_total{direction="outbound",dst_deployment="cart"}[1m])), "deployment", "others", "deployment", "")'
  : 'recent_requests{deployment="web",dst_namespace="shop"} 600'
  ? &calls-recent-failed 'label_replace(sum by (deployment, dst_namespace) (increase(response_total{direction="outbound",dst_deployment="cart",classification="failure"}[1m])), "deployment", "others", "deployment", "")'
  : '# no sample'
  ? &call-latency-requests 'label_replace(sum by (deployment, dst_namespace) (rate(response_latency_ms_count{direction="outbound",dst_deployment="cart"}[5m])), "deployment", "others", "deployment", "")'
  : 'requests{deployment="web",dst_namespace="shop"} 10'
  ? &call-latency-seconds 'label_replace(sum by (deployment, dst_namespace) (rate(response_latency_ms_sum{direction="outbound",dst_deployment="cart"}[5m])), "deployment", "others", "deployment", "") / 1000'
  : 'seconds{deployment="web",dst_namespace="shop"} 1'
  ? &call-latency-recent-requests 'label_replace(sum by (deployment, dst_namespace) (increase(response_latency_ms_count{direction="outbound",dst_deployment="cart"}[1m])), "deployment", "others", "deployment", "")'
  : 'recent_requests{deployment="web",dst_namespace="shop"} 600'
  ? &call-latency-recent-seconds 'label_replace(sum by (deployment, dst_namespace) (increase(response_latency_ms_sum{direction="outbound",dst_deployment="cart"}[1m])), "deployment", "others", "deployment", "") / 1000'
  : 'recent_seconds{deployment="web",dst_namespace="shop"} 60'
  ? &traffic-usual 'sum(avg_over_time(sum by (deployment) (rate(response_total{direction="outbound",dst_deployment="cart"}[5m]))[1d:10m]) unless on (deployment) label_replace( max_over_time(count by (dst_deployment) (response_total{direction="outbound"})[1d:10m]) unless sum by (dst_deployment) (rate(response_total{direction="outbound"}[3m])) > 0, "deployment", "$1", "dst_deployment", "(.+)"))'
  : 'usual 10'
  'vector(0)': 'nothing 0'
  ? &traffic-current 'sum(rate(response_total{direction="outbound",dst_deployment="cart"}[3m]))'
  : 'current 10'
  ? &traffic-yesterday 'sum(rate(response_total{direction="outbound",dst_deployment="cart"}[10m] offset 1d))'
  : '# no sample'
  ? &traffic-hours-before 'count_over_time(sum(response_total{direction="outbound",dst_deployment="cart"})[1d:1h] offset 1d)'
  : '# no sample'
tests:
  all calls are answered:
    expect: { cluster: healthy }
    service: { cart: working }
  outage, a fifth of the calls fail:
    steps:
      - { at: 0s, expect: { cart/calls: healthy } }
      - at: 1s
        answer:
          *calls-failed : 'failed{deployment="web",dst_namespace="shop"} 0.4'
          *calls-recent-failed : 'recent_failed{deployment="web",dst_namespace="shop"} 120'
        expect: { cart/calls: healthy }
      - { at: 30s, expect: { cart/calls: healthy } }
      - { at: 31s, expect: { cart/calls: critical } }
      - at: 200s
        answer: { *calls-recent-failed : 'recent_failed{deployment="web",dst_namespace="shop"} 0' }
        expect: { cart/calls: critical }
      - { at: 229s, expect: { cart/calls: critical } }
      - { at: 230s, expect: { cart/calls: healthy } }
  one of three callers fails:
    answer:
      *calls-requests : "requests{deployment=\"web\",dst_namespace=\"shop\"} 10\nrequests{deployment=\"app\",dst_namespace=\"shop\"} 10\nrequests{deployment=\"cron\",dst_namespace=\"shop\"} 10"
      *calls-recent-requests : "recent_requests{deployment=\"web\",dst_namespace=\"shop\"} 600\nrecent_requests{deployment=\"app\",dst_namespace=\"shop\"} 600\nrecent_requests{deployment=\"cron\",dst_namespace=\"shop\"} 600"
      *calls-failed : "failed{deployment=\"web\",dst_namespace=\"shop\"} 5\nfailed{deployment=\"app\",dst_namespace=\"shop\"} 0\nfailed{deployment=\"cron\",dst_namespace=\"shop\"} 0"
      *calls-recent-failed : "recent_failed{deployment=\"web\",dst_namespace=\"shop\"} 300\nrecent_failed{deployment=\"app\",dst_namespace=\"shop\"} 0\nrecent_failed{deployment=\"cron\",dst_namespace=\"shop\"} 0"
    expect: { cart/calls: critical }
  the calls have no usable rate:
    answer:
      *calls-requests : 'requests{deployment="web",dst_namespace="shop"} NaN'
      *calls-failed : 'failed{deployment="web",dst_namespace="shop"} NaN'
      *calls-recent-requests : 'recent_requests{deployment="web",dst_namespace="shop"} NaN'
    expect: { cart/calls: unknown }
  just over 1 % of the recent calls fail:
    answer:
      *calls-failed : 'failed{deployment="web",dst_namespace="shop"} 1'
      *calls-recent-requests : 'recent_requests{deployment="web",dst_namespace="shop"} 1000'
      *calls-recent-failed : 'recent_failed{deployment="web",dst_namespace="shop"} 10.5'
    expect: { cart/calls: warning }
  1 % of the recent calls fail:
    answer:
      *calls-failed : 'failed{deployment="web",dst_namespace="shop"} 1'
      *calls-recent-requests : 'recent_requests{deployment="web",dst_namespace="shop"} 1000'
      *calls-recent-failed : 'recent_failed{deployment="web",dst_namespace="shop"} 10'
    expect: { cart/calls: healthy }
  a fourth of very few calls fails:
    answer:
      *calls-requests : 'requests{deployment="web",dst_namespace="shop"} 0.02'
      *calls-failed : 'failed{deployment="web",dst_namespace="shop"} 0.0105'
      *calls-recent-requests : 'recent_requests{deployment="web",dst_namespace="shop"} 4'
      *calls-recent-failed : 'recent_failed{deployment="web",dst_namespace="shop"} 4'
    expect: { cart/calls: critical }
  four recent calls fail, and 5 % of all:
    answer:
      *calls-requests : 'requests{deployment="web",dst_namespace="shop"} 1'
      *calls-failed : 'failed{deployment="web",dst_namespace="shop"} 0.05'
      *calls-recent-requests : 'recent_requests{deployment="web",dst_namespace="shop"} 20'
      *calls-recent-failed : 'recent_failed{deployment="web",dst_namespace="shop"} 4'
    expect: { cart/calls: warning }
  five recent calls fail, and 5 % of all:
    answer:
      *calls-requests : 'requests{deployment="web",dst_namespace="shop"} 1'
      *calls-failed : 'failed{deployment="web",dst_namespace="shop"} 0.05'
      *calls-recent-requests : 'recent_requests{deployment="web",dst_namespace="shop"} 20'
      *calls-recent-failed : 'recent_failed{deployment="web",dst_namespace="shop"} 5'
    expect: { cart/calls: critical }
  just over 5 % of the calls fail:
    answer:
      *calls-failed : 'failed{deployment="web",dst_namespace="shop"} 0.51'
      *calls-recent-failed : 'recent_failed{deployment="web",dst_namespace="shop"} 31'
    expect: { cart/calls: critical }
    service: { cart: failing }
  5 % of the calls fail:
    answer:
      *calls-failed : 'failed{deployment="web",dst_namespace="shop"} 0.5'
      *calls-recent-failed : 'recent_failed{deployment="web",dst_namespace="shop"} 30'
    expect: { cart/calls: warning }
  just over 1 % of the calls fail:
    answer:
      *calls-failed : 'failed{deployment="web",dst_namespace="shop"} 0.11'
      *calls-recent-failed : 'recent_failed{deployment="web",dst_namespace="shop"} 7'
    expect: { cart/calls: warning }
  everyday event, 1 % of the calls fail:
    answer:
      *calls-failed : 'failed{deployment="web",dst_namespace="shop"} 0.1'
      *calls-recent-failed : 'recent_failed{deployment="web",dst_namespace="shop"} 6'
    expect: { cart/calls: healthy }
  everyday event, the calls work again after a repair:
    answer:
      *calls-failed : 'failed{deployment="web",dst_namespace="shop"} 5'
      *calls-recent-failed : 'recent_failed{deployment="web",dst_namespace="shop"} 0'
    expect: { cart/calls: healthy }
  everyday event, three of very few calls fail:
    answer:
      *calls-requests : 'requests{deployment="web",dst_namespace="shop"} 0.02'
      *calls-failed : 'failed{deployment="web",dst_namespace="shop"} 0.01'
      *calls-recent-requests : 'recent_requests{deployment="web",dst_namespace="shop"} 3'
      *calls-recent-failed : 'recent_failed{deployment="web",dst_namespace="shop"} 3'
    expect: { cart/calls: healthy }
  outage, all calls fail, and the short window has no result:
    answer:
      *calls-failed : 'failed{deployment="web",dst_namespace="shop"} 10'
      *calls-recent-requests : '# no sample'
    expect: { cart/calls: critical }
  everyday event, a night without calls:
    answer:
      *calls-requests : 'requests{deployment="web",dst_namespace="shop"} 0'
      *calls-recent-requests : 'recent_requests{deployment="web",dst_namespace="shop"} 0'
    expect: { cart/calls: healthy, cart/calls/web: idle }
  outage, the calls take three seconds:
    steps:
      - { at: 0s, expect: { cart/call-latency: healthy } }
      - at: 1s
        answer:
          *call-latency-seconds : 'seconds{deployment="web",dst_namespace="shop"} 8'
          *call-latency-recent-seconds : 'recent_seconds{deployment="web",dst_namespace="shop"} 1800'
        expect: { cart/call-latency: healthy }
      - { at: 60s, expect: { cart/call-latency: healthy } }
      - { at: 61s, expect: { cart/call-latency: warning } }
  the calls take just over a second:
    answer:
      *call-latency-seconds : 'seconds{deployment="web",dst_namespace="shop"} 10.1'
      *call-latency-recent-seconds : 'recent_seconds{deployment="web",dst_namespace="shop"} 601'
    expect: { cart/call-latency: warning }
    service: { cart: degraded }
  slow calls do not show in the long window yet:
    answer:
      *call-latency-seconds : 'seconds{deployment="web",dst_namespace="shop"} 2'
      *call-latency-recent-seconds : 'recent_seconds{deployment="web",dst_namespace="shop"} 1800'
    expect: { cart/call-latency: healthy }
  slow calls begin to show in the long window:
    answer:
      *call-latency-seconds : 'seconds{deployment="web",dst_namespace="shop"} 2.1'
      *call-latency-recent-seconds : 'recent_seconds{deployment="web",dst_namespace="shop"} 1800'
    expect: { cart/call-latency: warning }
  the calls have no usable duration:
    answer:
      *call-latency-requests : 'requests{deployment="web",dst_namespace="shop"} NaN'
      *call-latency-seconds : 'seconds{deployment="web",dst_namespace="shop"} NaN'
      *call-latency-recent-seconds : 'recent_seconds{deployment="web",dst_namespace="shop"} NaN'
    expect: { cart/call-latency: unknown }
  the calls take a second:
    answer:
      *call-latency-seconds : 'seconds{deployment="web",dst_namespace="shop"} 10'
      *call-latency-recent-seconds : 'recent_seconds{deployment="web",dst_namespace="shop"} 600'
    expect: { cart/call-latency: healthy }
  everyday event, a few slow calls at night:
    answer:
      *call-latency-requests : 'requests{deployment="web",dst_namespace="shop"} 0.05'
      *call-latency-seconds : 'seconds{deployment="web",dst_namespace="shop"} 1'
      *call-latency-recent-requests : 'recent_requests{deployment="web",dst_namespace="shop"} 3'
      *call-latency-recent-seconds : 'recent_seconds{deployment="web",dst_namespace="shop"} 60'
    expect: { cart/call-latency: healthy, cart/call-latency/web: idle }
  outage, steady calls stop:
    steps:
      - { at: 0s, expect: { cart/traffic: healthy } }
      - at: 1s
        answer:
          *traffic-current : 'current 0'
        expect: { cart/traffic: healthy }
      - { at: 60s, expect: { cart/traffic: healthy } }
      - { at: 61s, expect: { cart/traffic: unknown } }
  the usual calls have no usable rate:
    answer:
      *traffic-usual : 'usual NaN'
      *traffic-current : 'current NaN'
    expect: { cart/traffic: unknown }
  outage, the series disappear:
    answer:
      *traffic-current : '# no sample'
      *traffic-usual : 'usual 0.2'
    expect: { cart/traffic: unknown }
  outage, calls stop at a time that was busy yesterday:
    answer:
      *traffic-current : 'current 0'
      *traffic-hours-before : 'hours_before 24'
      *traffic-yesterday : 'yesterday 0.2'
    expect: { cart/traffic: unknown }
  everyday event, calls stop as they did yesterday:
    answer:
      *traffic-current : 'current 0'
      *traffic-hours-before : 'hours_before 1'
      *traffic-yesterday : 'yesterday 0.19'
    expect: { cart/traffic: healthy }
  everyday event, calls become rare:
    answer:
      *traffic-current : 'current 0.01'
    expect: { cart/traffic: healthy }
  everyday event, rare calls pause:
    answer:
      *traffic-current : 'current 0'
      *traffic-usual : 'usual 0.19'
    expect: { cart/traffic: healthy }
  everyday event, its callers get no calls either:
    answer:
      *traffic-current : 'current 0'
      *traffic-usual : '# no sample'
    expect: { cart/traffic: healthy }
  the server does not answer:
    fail:
      *calls-requests : timeout
      *call-latency-requests : timeout
      *traffic-usual : timeout
    expect: { cart/calls: unknown, cart/call-latency: unknown, cart/traffic: unknown }
  a busy namesake in another namespace does not hide failures:
    answer:
      *calls-requests : |
        requests{deployment="web",dst_namespace="shop"} 1
        requests{deployment="web",dst_namespace="staging"} 1000
      *calls-recent-requests : |
        recent_requests{deployment="web",dst_namespace="shop"} 60
        recent_requests{deployment="web",dst_namespace="staging"} 60000
      *calls-failed : 'failed{deployment="web",dst_namespace="shop"} 1'
      *calls-recent-failed : 'recent_failed{deployment="web",dst_namespace="shop"} 60'
    expect: { cart/calls/web: critical }
  the failures of a busy namesake are not compared with the calls of a quiet one:
    answer:
      *calls-requests : |
        requests{deployment="web",dst_namespace="shop"} 1
        requests{deployment="web",dst_namespace="staging"} 1000
      *calls-recent-requests : |
        recent_requests{deployment="web",dst_namespace="shop"} 60
        recent_requests{deployment="web",dst_namespace="staging"} 60000
      *calls-failed : 'failed{deployment="web",dst_namespace="staging"} 1'
      *calls-recent-failed : 'recent_failed{deployment="web",dst_namespace="staging"} 60'
    expect: { cart/calls/web: healthy }
