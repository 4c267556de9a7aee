# The service cart, which web calls ten times a second.
panopticon-tests: 1
rules: ../istio-services.yaml
samples: |
  istio_requests_total{reporter="source",source_workload="web",destination_workload="cart"} 9000
  istio_requests_total{reporter="source",source_workload="web",destination_workload="unknown"} 50
answer:
  ? &calls-requests 'sum by (source_workload, destination_workload_namespace) (rate(istio_requests_total{reporter=~"source|waypoint",destination_workload="cart"}[5m]))'
  : 'requests{source_workload="web",destination_workload_namespace="shop"} 10'
  ? &calls-failed 'sum by (source_workload, destination_workload_namespace) (rate(istio_requests_total{reporter=~"source|waypoint",destination_workload="cart",response_code=~"5.."}[5m]) or rate(istio_requests_total{reporter=~"source|waypoint",destination_workload="cart",grpc_response_status=~"2|4|13|14|15"}[5m]))'
  : '# no sample'
  ? &calls-recent-requests 'sum by (source_workload, destination_workload_namespace) (increase(istio_requests_total{reporter=~"source|waypoint",destination_workload="cart"}[1m]))'
  : 'recent_requests{source_workload="web",destination_workload_namespace="shop"} 600'
  ? &calls-recent-failed 'sum by (source_workload, destination_workload_namespace) (increase(istio_requests_total{reporter=~"source|waypoint",destination_workload="cart",response_code=~"5.."}[1m]) or increase(istio_requests_total{reporter=~"source|waypoint",destination_workload="cart",grpc_response_status=~"2|4|13|14|15"}[1m]))'
  : '# no sample'
  ? &endpoints-lost 'sum by (source_workload) (increase(istio_requests_total{reporter=~"source|waypoint",destination_service_name="cart",response_flags=~".*UH.*"}[1m]))'
  : '# no sample'
  ? &abandoned-abandoned 'sum by (source_workload, destination_workload_namespace) (increase(istio_requests_total{reporter=~"source|waypoint",destination_workload="cart",response_code="0"}[1m]))'
  : '# no sample'
  ? &call-latency-requests 'sum by (source_workload, destination_workload_namespace) (rate(istio_request_duration_milliseconds_count{reporter=~"source|waypoint",destination_workload="cart",request_protocol="http",response_code!="101"}[5m]))'
  : 'requests{source_workload="web",destination_workload_namespace="shop"} 10'
  ? &call-latency-seconds 'sum by (source_workload, destination_workload_namespace) (rate(istio_request_duration_milliseconds_sum{reporter=~"source|waypoint",destination_workload="cart",request_protocol="http",response_code!="101"}[5m])) / 1000'
  : 'seconds{source_workload="web",destination_workload_namespace="shop"} 1'
  ? &call-latency-recent-requests 'sum by (source_workload, destination_workload_namespace) (increase(istio_request_duration_milliseconds_count{reporter=~"source|waypoint",destination_workload="cart",request_protocol="http",response_code!="101"}[1m]))'
  : 'recent_requests{source_workload="web",destination_workload_namespace="shop"} 600'
  ? &call-latency-recent-seconds 'sum by (source_workload, destination_workload_namespace) (increase(istio_request_duration_milliseconds_sum{reporter=~"source|waypoint",destination_workload="cart",request_protocol="http",response_code!="101"}[1m])) / 1000'
  : 'recent_seconds{source_workload="web",destination_workload_namespace="shop"} 60'
  ? &traffic-usual 'sum(avg_over_time(sum by (source_workload) (rate(istio_requests_total{reporter=~"source|waypoint",destination_workload="cart"}[5m]))[1d:10m]) unless on (source_workload) label_replace( max_over_time(count by (destination_workload) (istio_requests_total{reporter=~"source|waypoint"})[1d:10m]) unless sum by (destination_workload) (rate(istio_requests_total{reporter=~"source|waypoint"}[3m])) > 0, "source_workload", "$1", "destination_workload", "(.+)"))'
  : 'usual 10'
  'vector(0)': 'nothing 0'
  ? &traffic-current 'sum(rate(istio_requests_total{reporter=~"source|waypoint",destination_workload="cart"}[3m]))'
  : 'current 10'
  ? &traffic-yesterday 'sum(rate(istio_requests_total{reporter=~"source|waypoint",destination_workload="cart"}[10m] offset 1d))'
  : '# no sample'
  ? &traffic-hours-before 'count_over_time(sum(istio_requests_total{reporter=~"source|waypoint",destination_workload="cart"})[1d:1h] offset 1d)'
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
          *calls-failed : 'failed{source_workload="web",destination_workload_namespace="shop"} 0.4'
          *calls-recent-failed : 'recent_failed{source_workload="web",destination_workload_namespace="shop"} 120'
        expect: { cart/calls: healthy }
      - { at: 30s, expect: { cart/calls: healthy } }
      - { at: 31s, expect: { cart/calls: critical } }
      - at: 200s
        answer: { *calls-recent-failed : 'recent_failed{source_workload="web",destination_workload_namespace="shop"} 0' }
        expect: { cart/calls: critical }
      - { at: 229s, expect: { cart/calls: critical } }
      - { at: 230s, expect: { cart/calls: healthy } }
  one of three callers fails:
    answer:
      *calls-requests : "requests{source_workload=\"web\",destination_workload_namespace=\"shop\"} 10\nrequests{source_workload=\"app\",destination_workload_namespace=\"shop\"} 10\nrequests{source_workload=\"cron\",destination_workload_namespace=\"shop\"} 10"
      *calls-recent-requests : "recent_requests{source_workload=\"web\",destination_workload_namespace=\"shop\"} 600\nrecent_requests{source_workload=\"app\",destination_workload_namespace=\"shop\"} 600\nrecent_requests{source_workload=\"cron\",destination_workload_namespace=\"shop\"} 600"
      *calls-failed : "failed{source_workload=\"web\",destination_workload_namespace=\"shop\"} 5\nfailed{source_workload=\"app\",destination_workload_namespace=\"shop\"} 0\nfailed{source_workload=\"cron\",destination_workload_namespace=\"shop\"} 0"
      *calls-recent-failed : "recent_failed{source_workload=\"web\",destination_workload_namespace=\"shop\"} 300\nrecent_failed{source_workload=\"app\",destination_workload_namespace=\"shop\"} 0\nrecent_failed{source_workload=\"cron\",destination_workload_namespace=\"shop\"} 0"
    expect: { cart/calls: critical }
  the calls have no usable rate:
    answer:
      *calls-requests : 'requests{source_workload="web",destination_workload_namespace="shop"} NaN'
      *calls-failed : 'failed{source_workload="web",destination_workload_namespace="shop"} NaN'
      *calls-recent-requests : 'recent_requests{source_workload="web",destination_workload_namespace="shop"} NaN'
    expect: { cart/calls: unknown }
  just over 1 % of the recent calls fail:
    answer:
      *calls-failed : 'failed{source_workload="web",destination_workload_namespace="shop"} 1'
      *calls-recent-requests : 'recent_requests{source_workload="web",destination_workload_namespace="shop"} 1000'
      *calls-recent-failed : 'recent_failed{source_workload="web",destination_workload_namespace="shop"} 10.5'
    expect: { cart/calls: warning }
  1 % of the recent calls fail:
    answer:
      *calls-failed : 'failed{source_workload="web",destination_workload_namespace="shop"} 1'
      *calls-recent-requests : 'recent_requests{source_workload="web",destination_workload_namespace="shop"} 1000'
      *calls-recent-failed : 'recent_failed{source_workload="web",destination_workload_namespace="shop"} 10'
    expect: { cart/calls: healthy }
  a fourth of very few calls fails:
    answer:
      *calls-requests : 'requests{source_workload="web",destination_workload_namespace="shop"} 0.02'
      *calls-failed : 'failed{source_workload="web",destination_workload_namespace="shop"} 0.0105'
      *calls-recent-requests : 'recent_requests{source_workload="web",destination_workload_namespace="shop"} 4'
      *calls-recent-failed : 'recent_failed{source_workload="web",destination_workload_namespace="shop"} 4'
    expect: { cart/calls: critical }
  four recent calls fail, and 5 % of all:
    answer:
      *calls-requests : 'requests{source_workload="web",destination_workload_namespace="shop"} 1'
      *calls-failed : 'failed{source_workload="web",destination_workload_namespace="shop"} 0.05'
      *calls-recent-requests : 'recent_requests{source_workload="web",destination_workload_namespace="shop"} 20'
      *calls-recent-failed : 'recent_failed{source_workload="web",destination_workload_namespace="shop"} 4'
    expect: { cart/calls: warning }
  five recent calls fail, and 5 % of all:
    answer:
      *calls-requests : 'requests{source_workload="web",destination_workload_namespace="shop"} 1'
      *calls-failed : 'failed{source_workload="web",destination_workload_namespace="shop"} 0.05'
      *calls-recent-requests : 'recent_requests{source_workload="web",destination_workload_namespace="shop"} 20'
      *calls-recent-failed : 'recent_failed{source_workload="web",destination_workload_namespace="shop"} 5'
    expect: { cart/calls: critical }
  just over 5 % of the calls fail:
    answer:
      *calls-failed : 'failed{source_workload="web",destination_workload_namespace="shop"} 0.51'
      *calls-recent-failed : 'recent_failed{source_workload="web",destination_workload_namespace="shop"} 31'
    expect: { cart/calls: critical }
    service: { cart: failing }
  5 % of the calls fail:
    answer:
      *calls-failed : 'failed{source_workload="web",destination_workload_namespace="shop"} 0.5'
      *calls-recent-failed : 'recent_failed{source_workload="web",destination_workload_namespace="shop"} 30'
    expect: { cart/calls: warning }
  just over 1 % of the calls fail:
    answer:
      *calls-failed : 'failed{source_workload="web",destination_workload_namespace="shop"} 0.11'
      *calls-recent-failed : 'recent_failed{source_workload="web",destination_workload_namespace="shop"} 7'
    expect: { cart/calls: warning }
  everyday event, 1 % of the calls fail:
    answer:
      *calls-failed : 'failed{source_workload="web",destination_workload_namespace="shop"} 0.1'
      *calls-recent-failed : 'recent_failed{source_workload="web",destination_workload_namespace="shop"} 6'
    expect: { cart/calls: healthy }
  everyday event, the calls work again after a repair:
    answer:
      *calls-failed : 'failed{source_workload="web",destination_workload_namespace="shop"} 5'
      *calls-recent-failed : 'recent_failed{source_workload="web",destination_workload_namespace="shop"} 0'
    expect: { cart/calls: healthy }
  everyday event, three of very few calls fail:
    answer:
      *calls-requests : 'requests{source_workload="web",destination_workload_namespace="shop"} 0.02'
      *calls-failed : 'failed{source_workload="web",destination_workload_namespace="shop"} 0.01'
      *calls-recent-requests : 'recent_requests{source_workload="web",destination_workload_namespace="shop"} 3'
      *calls-recent-failed : 'recent_failed{source_workload="web",destination_workload_namespace="shop"} 3'
    expect: { cart/calls: healthy }
  outage, all calls fail, and the short window has no result:
    answer:
      *calls-failed : 'failed{source_workload="web",destination_workload_namespace="shop"} 10'
      *calls-recent-requests : '# no sample'
    expect: { cart/calls: critical }
  everyday event, a night without calls:
    answer:
      *calls-requests : 'requests{source_workload="web",destination_workload_namespace="shop"} 0'
      *calls-recent-requests : 'recent_requests{source_workload="web",destination_workload_namespace="shop"} 0'
    expect: { cart/calls: healthy, cart/calls/web: idle }
  outage, the calls take three seconds:
    steps:
      - { at: 0s, expect: { cart/call-latency: healthy } }
      - at: 1s
        answer:
          *call-latency-seconds : 'seconds{source_workload="web",destination_workload_namespace="shop"} 8'
          *call-latency-recent-seconds : 'recent_seconds{source_workload="web",destination_workload_namespace="shop"} 1800'
        expect: { cart/call-latency: healthy }
      - { at: 60s, expect: { cart/call-latency: healthy } }
      - { at: 61s, expect: { cart/call-latency: warning } }
  the calls take just over a second:
    answer:
      *call-latency-seconds : 'seconds{source_workload="web",destination_workload_namespace="shop"} 10.1'
      *call-latency-recent-seconds : 'recent_seconds{source_workload="web",destination_workload_namespace="shop"} 601'
    expect: { cart/call-latency: warning }
    service: { cart: degraded }
  slow calls do not show in the long window yet:
    answer:
      *call-latency-seconds : 'seconds{source_workload="web",destination_workload_namespace="shop"} 2'
      *call-latency-recent-seconds : 'recent_seconds{source_workload="web",destination_workload_namespace="shop"} 1800'
    expect: { cart/call-latency: healthy }
  slow calls begin to show in the long window:
    answer:
      *call-latency-seconds : 'seconds{source_workload="web",destination_workload_namespace="shop"} 2.1'
      *call-latency-recent-seconds : 'recent_seconds{source_workload="web",destination_workload_namespace="shop"} 1800'
    expect: { cart/call-latency: warning }
  the calls have no usable duration:
    answer:
      *call-latency-requests : 'requests{source_workload="web",destination_workload_namespace="shop"} NaN'
      *call-latency-seconds : 'seconds{source_workload="web",destination_workload_namespace="shop"} NaN'
      *call-latency-recent-seconds : 'recent_seconds{source_workload="web",destination_workload_namespace="shop"} NaN'
    expect: { cart/call-latency: unknown }
  the calls take a second:
    answer:
      *call-latency-seconds : 'seconds{source_workload="web",destination_workload_namespace="shop"} 10'
      *call-latency-recent-seconds : 'recent_seconds{source_workload="web",destination_workload_namespace="shop"} 600'
    expect: { cart/call-latency: healthy }
  everyday event, a few slow calls at night:
    answer:
      *call-latency-requests : 'requests{source_workload="web",destination_workload_namespace="shop"} 0.05'
      *call-latency-seconds : 'seconds{source_workload="web",destination_workload_namespace="shop"} 1'
      *call-latency-recent-requests : 'recent_requests{source_workload="web",destination_workload_namespace="shop"} 3'
      *call-latency-recent-seconds : 'recent_seconds{source_workload="web",destination_workload_namespace="shop"} 60'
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
  outage, no pod is ready:
    steps:
      - { at: 0s, expect: { cart/endpoints: healthy } }
      - at: 1s
        answer:
          *endpoints-lost : 'lost{source_workload="web"} 5'
        expect: { cart/endpoints: healthy }
      - { at: 30s, expect: { cart/endpoints: healthy } }
      - { at: 31s, expect: { cart/endpoints: critical } }
      - at: 200s
        answer: { *endpoints-lost : 'lost{source_workload="web"} 0' }
        expect: { cart/endpoints: critical }
      - { at: 229s, expect: { cart/endpoints: critical } }
      - { at: 230s, expect: { cart/endpoints: healthy } }
  one of three callers finds no pod:
    answer:
      *endpoints-lost : "lost{source_workload=\"web\"} 5\nlost{source_workload=\"app\"} 0\nlost{source_workload=\"cron\"} 0"
    expect: { cart/endpoints: critical }
  calls without a pod have no usable count:
    answer:
      *endpoints-lost : 'lost{source_workload="web"} NaN'
    expect: { cart/endpoints: unknown }
  one of three callers gives up:
    answer:
      *calls-recent-requests : "requests{source_workload=\"web\",destination_workload_namespace=\"shop\"} 600\nrequests{source_workload=\"app\",destination_workload_namespace=\"shop\"} 600\nrequests{source_workload=\"cron\",destination_workload_namespace=\"shop\"} 600"
      *abandoned-abandoned : "abandoned{source_workload=\"web\",destination_workload_namespace=\"shop\"} 600\nabandoned{source_workload=\"app\",destination_workload_namespace=\"shop\"} 0\nabandoned{source_workload=\"cron\",destination_workload_namespace=\"shop\"} 0"
    expect: { cart/abandoned: critical }
    service: { cart: failing }
  abandoned calls have no usable count:
    answer:
      *abandoned-abandoned : 'abandoned{source_workload="web",destination_workload_namespace="shop"} NaN'
    expect: { cart/abandoned: unknown }
  everyday event, a few calls find no pod during a restart:
    answer:
      *endpoints-lost : 'lost{source_workload="web"} 4'
    expect: { cart/endpoints: healthy }
  outage, it hangs, and callers give up:
    steps:
      - { at: 0s, expect: { cart/abandoned: healthy } }
      - at: 1s
        answer:
          *abandoned-abandoned : 'abandoned{source_workload="web",destination_workload_namespace="shop"} 540'
        expect: { cart/abandoned: healthy }
      - { at: 60s, expect: { cart/abandoned: healthy } }
      - { at: 61s, expect: { cart/abandoned: critical } }
  everyday event, callers cancel some calls:
    answer:
      *abandoned-abandoned : 'abandoned{source_workload="web",destination_workload_namespace="shop"} 539'
    expect: { cart/abandoned: healthy }
  the server does not answer:
    fail:
      *calls-requests : timeout
      *endpoints-lost : timeout
      *calls-recent-requests : timeout
      *call-latency-requests : timeout
      *traffic-usual : timeout
    expect: { cart/calls: unknown, cart/endpoints: unknown, cart/abandoned: unknown, cart/call-latency: unknown, cart/traffic: unknown }
  a busy namesake in another namespace does not hide failures:
    answer:
      *calls-requests : |
        requests{source_workload="web",destination_workload_namespace="shop"} 1
        requests{source_workload="web",destination_workload_namespace="staging"} 1000
      *calls-recent-requests : |
        recent_requests{source_workload="web",destination_workload_namespace="shop"} 60
        recent_requests{source_workload="web",destination_workload_namespace="staging"} 60000
      *calls-failed : 'failed{source_workload="web",destination_workload_namespace="shop"} 1'
      *calls-recent-failed : 'recent_failed{source_workload="web",destination_workload_namespace="shop"} 60'
    expect: { cart/calls/web: critical }
  the failures of a busy namesake are not compared with the calls of a quiet one:
    answer:
      *calls-requests : |
        requests{source_workload="web",destination_workload_namespace="shop"} 1
        requests{source_workload="web",destination_workload_namespace="staging"} 1000
      *calls-recent-requests : |
        recent_requests{source_workload="web",destination_workload_namespace="shop"} 60
        recent_requests{source_workload="web",destination_workload_namespace="staging"} 60000
      *calls-failed : 'failed{source_workload="web",destination_workload_namespace="staging"} 1'
      *calls-recent-failed : 'recent_failed{source_workload="web",destination_workload_namespace="staging"} 60'
    expect: { cart/calls/web: healthy }
