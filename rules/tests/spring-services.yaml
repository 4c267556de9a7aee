# The service cart, which web calls ten times a second.
panopticon-tests: 1
rules: ../spring-services.yaml
samples: |
  http_server_requests_seconds_count{job="cart",instance="cart1:8080"} 9000
  up{job="cart",instance="cart1:8080"} 1
  up{job="cart",instance="cart2:8080"} 1
  up{job="cart",instance="cart3:8080"} 1
answer:
  ? 'label_replace(sum by (job, client_name) (rate(http_client_requests_seconds_count[5m])), "client_name", "$1", "client_name", "([^.]+)[.].+")'
  : '# no sample'
  ? &requests-targets 'count(up{job="cart"})'
  : 'targets 2'
  ? &requests-requests 'sum(rate(http_server_requests_seconds_count{job="cart",uri!~"/actuator.*"}[5m]))'
  : 'requests 10'
  ? &requests-failed 'sum(rate(http_server_requests_seconds_count{job="cart",uri!~"/actuator.*",outcome="SERVER_ERROR"}[5m]))'
  : '# no sample'
  ? &requests-recent-requests 'sum(increase(http_server_requests_seconds_count{job="cart",uri!~"/actuator.*"}[1m]))'
  : 'recent_requests 600'
  ? &requests-recent-failed 'sum(increase(http_server_requests_seconds_count{job="cart",uri!~"/actuator.*",outcome="SERVER_ERROR"}[1m]))'
  : '# no sample'
  ? &latency-seconds 'sum(rate(http_server_requests_seconds_sum{job="cart",uri!~"/actuator.*"}[5m]))'
  : 'seconds 1'
  ? &latency-recent-seconds 'sum(increase(http_server_requests_seconds_sum{job="cart",uri!~"/actuator.*"}[1m]))'
  : 'recent_seconds 60'
  ? &calls-requests 'sum by (job) (rate(http_client_requests_seconds_count{client_name="cart"}[5m]))'
  : 'requests{job="web"} 10'
  ? &calls-failed 'sum by (job) (rate(http_client_requests_seconds_count{client_name="cart",status=~"5..|CLIENT_ERROR|IO_ERROR"}[5m]))'
  : '# no sample'
  ? &calls-recent-requests 'sum by (job) (increase(http_client_requests_seconds_count{client_name="cart"}[1m]))'
  : 'recent_requests{job="web"} 600'
  ? &calls-recent-failed 'sum by (job) (increase(http_client_requests_seconds_count{client_name="cart",status=~"5..|CLIENT_ERROR|IO_ERROR"}[1m]))'
  : '# no sample'
  ? &call-latency-seconds 'sum by (job) (rate(http_client_requests_seconds_sum{client_name="cart"}[5m]))'
  : 'seconds{job="web"} 1'
  ? &call-latency-recent-seconds 'sum by (job) (increase(http_client_requests_seconds_sum{client_name="cart"}[1m]))'
  : 'recent_seconds{job="web"} 60'
tests:
  all calls are answered:
    expect: { cart: healthy }
    service: { cart: working }
  outage, a fifth of the requests fail:
    steps:
      - { at: 0s, expect: { cart/requests: healthy } }
      - at: 1s
        answer:
          *requests-failed : 'failed 0.4'
          *requests-recent-failed : 'recent_failed 120'
        expect: { cart/requests: healthy }
      - { at: 30s, expect: { cart/requests: healthy } }
      - { at: 31s, expect: { cart/requests: critical } }
      - at: 200s
        answer: { *requests-recent-failed : 'recent_failed 0' }
        expect: { cart/requests: critical }
      - { at: 229s, expect: { cart/requests: critical } }
      - { at: 230s, expect: { cart/requests: healthy } }
  the requests have no usable rate:
    answer:
      *requests-requests : 'requests NaN'
      *requests-failed : 'failed NaN'
      *requests-recent-requests : 'recent_requests NaN'
    expect: { cart/requests: unknown }
  just over 1 % of the recent requests fail:
    answer:
      *requests-failed : 'failed 1'
      *requests-recent-requests : 'recent_requests 1000'
      *requests-recent-failed : 'recent_failed 10.5'
    expect: { cart/requests: warning }
  1 % of the recent requests fail:
    answer:
      *requests-failed : 'failed 1'
      *requests-recent-requests : 'recent_requests 1000'
      *requests-recent-failed : 'recent_failed 10'
    expect: { cart/requests: healthy }
  a fourth of very few requests fails:
    answer:
      *requests-requests : 'requests 0.02'
      *requests-failed : 'failed 0.0105'
      *requests-recent-requests : 'recent_requests 4'
      *requests-recent-failed : 'recent_failed 4'
    expect: { cart/requests: critical }
  four recent requests fail, and 5 % of all:
    answer:
      *requests-requests : 'requests 1'
      *requests-failed : 'failed 0.05'
      *requests-recent-requests : 'recent_requests 20'
      *requests-recent-failed : 'recent_failed 4'
    expect: { cart/requests: warning }
  five recent requests fail, and 5 % of all:
    answer:
      *requests-requests : 'requests 1'
      *requests-failed : 'failed 0.05'
      *requests-recent-requests : 'recent_requests 20'
      *requests-recent-failed : 'recent_failed 5'
    expect: { cart/requests: critical }
  just over 5 % of the requests fail:
    answer:
      *requests-failed : 'failed 0.51'
      *requests-recent-failed : 'recent_failed 31'
    expect: { cart/requests: critical }
    service: { cart: failing }
  5 % of the requests fail:
    answer:
      *requests-failed : 'failed 0.5'
      *requests-recent-failed : 'recent_failed 30'
    expect: { cart/requests: warning }
  just over 1 % of the requests fail:
    answer:
      *requests-failed : 'failed 0.11'
      *requests-recent-failed : 'recent_failed 7'
    expect: { cart/requests: warning }
  everyday event, 1 % of the requests fail:
    answer:
      *requests-failed : 'failed 0.1'
      *requests-recent-failed : 'recent_failed 6'
    expect: { cart/requests: healthy }
  everyday event, the requests work again after a repair:
    answer:
      *requests-failed : 'failed 5'
      *requests-recent-failed : 'recent_failed 0'
    expect: { cart/requests: healthy }
  everyday event, three of very few requests fail:
    answer:
      *requests-requests : 'requests 0.02'
      *requests-failed : 'failed 0.01'
      *requests-recent-requests : 'recent_requests 3'
      *requests-recent-failed : 'recent_failed 3'
    expect: { cart/requests: healthy }
  outage, all requests fail, and the short window has no result:
    answer:
      *requests-failed : 'failed 10'
      *requests-recent-requests : '# no sample'
    expect: { cart/requests: critical }
  everyday event, a night without requests:
    answer:
      *requests-requests : 'requests 0'
      *requests-recent-requests : 'recent_requests 0'
    expect: { cart/requests: healthy }
  outage, a fifth of the calls fail:
    steps:
      - { at: 0s, expect: { cart/calls: healthy } }
      - at: 1s
        answer:
          *calls-failed : 'failed{job="web"} 0.4'
          *calls-recent-failed : 'recent_failed{job="web"} 120'
        expect: { cart/calls: healthy }
      - { at: 30s, expect: { cart/calls: healthy } }
      - { at: 31s, expect: { cart/calls: critical } }
      - at: 200s
        answer: { *calls-recent-failed : 'recent_failed{job="web"} 0' }
        expect: { cart/calls: critical }
      - { at: 229s, expect: { cart/calls: critical } }
      - { at: 230s, expect: { cart/calls: healthy } }
  one of three callers fails:
    answer:
      *calls-requests : "requests{job=\"web\"} 10\nrequests{job=\"app\"} 10\nrequests{job=\"cron\"} 10"
      *calls-recent-requests : "recent_requests{job=\"web\"} 600\nrecent_requests{job=\"app\"} 600\nrecent_requests{job=\"cron\"} 600"
      *calls-failed : "failed{job=\"web\"} 5\nfailed{job=\"app\"} 0\nfailed{job=\"cron\"} 0"
      *calls-recent-failed : "recent_failed{job=\"web\"} 300\nrecent_failed{job=\"app\"} 0\nrecent_failed{job=\"cron\"} 0"
    expect: { cart/calls: critical }
  the calls have no usable rate:
    answer:
      *calls-requests : 'requests{job="web"} NaN'
      *calls-failed : 'failed{job="web"} NaN'
      *calls-recent-requests : 'recent_requests{job="web"} NaN'
    expect: { cart/calls: unknown }
  just over 1 % of the recent calls fail:
    answer:
      *calls-failed : 'failed{job="web"} 1'
      *calls-recent-requests : 'recent_requests{job="web"} 1000'
      *calls-recent-failed : 'recent_failed{job="web"} 10.5'
    expect: { cart/calls: warning }
  1 % of the recent calls fail:
    answer:
      *calls-failed : 'failed{job="web"} 1'
      *calls-recent-requests : 'recent_requests{job="web"} 1000'
      *calls-recent-failed : 'recent_failed{job="web"} 10'
    expect: { cart/calls: healthy }
  a fourth of very few calls fails:
    answer:
      *calls-requests : 'requests{job="web"} 0.02'
      *calls-failed : 'failed{job="web"} 0.0105'
      *calls-recent-requests : 'recent_requests{job="web"} 4'
      *calls-recent-failed : 'recent_failed{job="web"} 4'
    expect: { cart/calls: critical }
  four recent calls fail, and 5 % of all:
    answer:
      *calls-requests : 'requests{job="web"} 1'
      *calls-failed : 'failed{job="web"} 0.05'
      *calls-recent-requests : 'recent_requests{job="web"} 20'
      *calls-recent-failed : 'recent_failed{job="web"} 4'
    expect: { cart/calls: warning }
  five recent calls fail, and 5 % of all:
    answer:
      *calls-requests : 'requests{job="web"} 1'
      *calls-failed : 'failed{job="web"} 0.05'
      *calls-recent-requests : 'recent_requests{job="web"} 20'
      *calls-recent-failed : 'recent_failed{job="web"} 5'
    expect: { cart/calls: critical }
  just over 5 % of the calls fail:
    answer:
      *calls-failed : 'failed{job="web"} 0.51'
      *calls-recent-failed : 'recent_failed{job="web"} 31'
    expect: { cart/calls: critical }
    service: { cart: failing }
  5 % of the calls fail:
    answer:
      *calls-failed : 'failed{job="web"} 0.5'
      *calls-recent-failed : 'recent_failed{job="web"} 30'
    expect: { cart/calls: warning }
  just over 1 % of the calls fail:
    answer:
      *calls-failed : 'failed{job="web"} 0.11'
      *calls-recent-failed : 'recent_failed{job="web"} 7'
    expect: { cart/calls: warning }
  everyday event, 1 % of the calls fail:
    answer:
      *calls-failed : 'failed{job="web"} 0.1'
      *calls-recent-failed : 'recent_failed{job="web"} 6'
    expect: { cart/calls: healthy }
  everyday event, the calls work again after a repair:
    answer:
      *calls-failed : 'failed{job="web"} 5'
      *calls-recent-failed : 'recent_failed{job="web"} 0'
    expect: { cart/calls: healthy }
  everyday event, three of very few calls fail:
    answer:
      *calls-requests : 'requests{job="web"} 0.02'
      *calls-failed : 'failed{job="web"} 0.01'
      *calls-recent-requests : 'recent_requests{job="web"} 3'
      *calls-recent-failed : 'recent_failed{job="web"} 3'
    expect: { cart/calls: healthy }
  outage, all calls fail, and the short window has no result:
    answer:
      *calls-failed : 'failed{job="web"} 10'
      *calls-recent-requests : '# no sample'
    expect: { cart/calls: critical }
  everyday event, a night without calls:
    answer:
      *calls-requests : 'requests{job="web"} 0'
      *calls-recent-requests : 'recent_requests{job="web"} 0'
    expect: { cart/calls: healthy, cart/calls/web: idle }
  outage, the requests take three seconds:
    steps:
      - { at: 0s, expect: { cart/latency: healthy } }
      - at: 1s
        answer:
          *latency-seconds : 'seconds 8'
          *latency-recent-seconds : 'recent_seconds 1800'
        expect: { cart/latency: healthy }
      - { at: 60s, expect: { cart/latency: healthy } }
      - { at: 61s, expect: { cart/latency: warning } }
  the requests take just over a second:
    answer:
      *latency-seconds : 'seconds 10.1'
      *latency-recent-seconds : 'recent_seconds 601'
    expect: { cart/latency: warning }
    service: { cart: degraded }
  slow requests do not show in the long window yet:
    answer:
      *latency-seconds : 'seconds 2'
      *latency-recent-seconds : 'recent_seconds 1800'
    expect: { cart/latency: healthy }
  slow requests begin to show in the long window:
    answer:
      *latency-seconds : 'seconds 2.1'
      *latency-recent-seconds : 'recent_seconds 1800'
    expect: { cart/latency: warning }
  the requests have no usable duration:
    answer:
      *requests-requests : 'requests NaN'
      *latency-seconds : 'seconds NaN'
      *latency-recent-seconds : 'recent_seconds NaN'
    expect: { cart/latency: unknown }
  the requests take a second:
    answer:
      *latency-seconds : 'seconds 10'
      *latency-recent-seconds : 'recent_seconds 600'
    expect: { cart/latency: healthy }
  everyday event, a few slow requests at night:
    answer:
      *requests-requests : 'requests 0.05'
      *latency-seconds : 'seconds 1'
      *requests-recent-requests : 'recent_requests 3'
      *latency-recent-seconds : 'recent_seconds 60'
    expect: { cart/latency: healthy }
  outage, the calls take three seconds:
    steps:
      - { at: 0s, expect: { cart/call-latency: healthy } }
      - at: 1s
        answer:
          *call-latency-seconds : 'seconds{job="web"} 8'
          *call-latency-recent-seconds : 'recent_seconds{job="web"} 1800'
        expect: { cart/call-latency: healthy }
      - { at: 60s, expect: { cart/call-latency: healthy } }
      - { at: 61s, expect: { cart/call-latency: warning } }
  the calls take just over a second:
    answer:
      *call-latency-seconds : 'seconds{job="web"} 10.1'
      *call-latency-recent-seconds : 'recent_seconds{job="web"} 601'
    expect: { cart/call-latency: warning }
    service: { cart: degraded }
  slow calls do not show in the long window yet:
    answer:
      *call-latency-seconds : 'seconds{job="web"} 2'
      *call-latency-recent-seconds : 'recent_seconds{job="web"} 1800'
    expect: { cart/call-latency: healthy }
  slow calls begin to show in the long window:
    answer:
      *call-latency-seconds : 'seconds{job="web"} 2.1'
      *call-latency-recent-seconds : 'recent_seconds{job="web"} 1800'
    expect: { cart/call-latency: warning }
  the calls have no usable duration:
    answer:
      *calls-requests : 'requests{job="web"} NaN'
      *call-latency-seconds : 'seconds{job="web"} NaN'
      *call-latency-recent-seconds : 'recent_seconds{job="web"} NaN'
    expect: { cart/call-latency: unknown }
  the calls take a second:
    answer:
      *call-latency-seconds : 'seconds{job="web"} 10'
      *call-latency-recent-seconds : 'recent_seconds{job="web"} 600'
    expect: { cart/call-latency: healthy }
  everyday event, a few slow calls at night:
    answer:
      *calls-requests : 'requests{job="web"} 0.05'
      *call-latency-seconds : 'seconds{job="web"} 1'
      *calls-recent-requests : 'recent_requests{job="web"} 3'
      *call-latency-recent-seconds : 'recent_seconds{job="web"} 60'
    expect: { cart/call-latency: healthy, cart/call-latency/web: idle }
  one of three instances is down:
    steps:
      - { at: 0s, expect: { cart/up: healthy } }
      - { at: 1s, set: { 'up{instance="cart1:8080"}': 0 }, expect: { cart/up: healthy } }
      - { at: 120s, expect: { cart/up: healthy } }
      - { at: 121s, expect: { cart/up: warning } }
      - { at: 200s, set: { up: 1 }, expect: { cart/up: warning } }
      - { at: 229s, expect: { cart/up: warning } }
      - { at: 230s, expect: { cart/up: healthy } }
  two of three instances are down:
    set: { 'up{instance!="cart1:8080"}': 0 }
    expect: { cart/up: warning }
  outage, all targets disappear:
    remove: [up, http_server_requests_seconds_count]
    expect: { cart/up: critical }
  the server does not answer:
    fail:
      'up{job="cart"}': timeout
      *requests-targets : timeout
      *calls-requests : timeout
    expect: { cart/up: unknown, cart/requests: unknown, cart/latency: unknown, cart/calls: unknown, cart/call-latency: unknown }
