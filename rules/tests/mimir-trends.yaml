# Trends of Mimir, three instances that do everything.
panopticon-tests: 1
rules: ../mimir-trends.yaml
samples: |
  up{job="another",instance="m1:1"} 0
  up{job="mimir/all",instance="m1:8080"} 1
  up{job="mimir/all",instance="m2:8080"} 1
  up{job="mimir/all",instance="m3:8080"} 1
tests:
  everyday event, nothing is asked:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer:
      &refused-limited 'sum by (instance) (rate(cortex_discarded_samples_total{job="mimir/all",reason="rate_limited"}[5m]))': '# no sample'
      &refused-received 'sum by (instance) (rate(cortex_distributor_received_samples_total{job="mimir/all"}[5m]))': '# no sample'
      &refused-rejected 'sum by (instance) (rate(cortex_ingester_ingested_samples_failures_total{job="mimir/all"}[5m]))': '# no sample'
      &refused-ingested 'sum by (instance) (rate(cortex_ingester_ingested_samples_total{job="mimir/all"}[5m]))': '# no sample'
      &requests-requests 'sum by (instance, route) (rate(cortex_request_duration_seconds_count{job="mimir/all",route!~"ready|metrics|debug_.*|.*_(Process|QuerierLoop|FrontendLoop)|/(frontend|schedulerpb)[.].*"}[5m]))': |
        # none
      &requests-running 'group by (instance, route) (cortex_request_duration_seconds_count{job="mimir/all",route!~"ready|metrics|debug_.*|.*_(Process|QuerierLoop|FrontendLoop)|/(frontend|schedulerpb)[.].*"})': '# no sample'
      &requests-failed 'sum by (instance, route) (rate(cortex_request_duration_seconds_count{job="mimir/all",route!~"ready|metrics|debug_.*|.*_(Process|QuerierLoop|FrontendLoop)|/(frontend|schedulerpb)[.].*",status_code=~"5.."}[5m])) or 0 * sum by (instance, route) (rate(cortex_request_duration_seconds_count{job="mimir/all",route!~"ready|metrics|debug_.*|.*_(Process|QuerierLoop|FrontendLoop)|/(frontend|schedulerpb)[.].*"}[5m]))': |
        # none
      &waiting-frontend 'sum by (instance) (min_over_time(cortex_query_frontend_queue_length{job="mimir/all"}[1m]))': |
        # none
      &waiting-scheduler 'sum by (instance) (min_over_time(cortex_query_scheduler_queue_length{job="mimir/all"}[1m]))': |
        # none
      &requests-recent-requests 'sum by (instance, route) (increase(cortex_request_duration_seconds_count{job="mimir/all",route!~"ready|metrics|debug_.*|.*_(Process|QuerierLoop|FrontendLoop)|/(frontend|schedulerpb)[.].*"}[1m]))': '# no sample'
      &requests-recent-failed 'sum by (instance, route) (increase(cortex_request_duration_seconds_count{job="mimir/all",route!~"ready|metrics|debug_.*|.*_(Process|QuerierLoop|FrontendLoop)|/(frontend|schedulerpb)[.].*",status_code=~"5.."}[1m])) or 0 * sum by (instance, route) (increase(cortex_request_duration_seconds_count{job="mimir/all",route!~"ready|metrics|debug_.*|.*_(Process|QuerierLoop|FrontendLoop)|/(frontend|schedulerpb)[.].*"}[1m]))': '# no sample'
      &all-requests-targets 'count(up{job="mimir/all"})': 'targets 3'
      &write-latency-requests 'sum by (job) (rate(cortex_request_duration_seconds_count{job="mimir/all",route=~".*[Pp]ush|otlp.*"}[5m]))': '# no sample'
      &write-latency-seconds 'sum by (job) (rate(cortex_request_duration_seconds_sum{job="mimir/all",route=~".*[Pp]ush|otlp.*"}[5m]))': '# no sample'
      &write-latency-recent-requests 'sum by (job) (increase(cortex_request_duration_seconds_count{job="mimir/all",route=~".*[Pp]ush|otlp.*"}[1m]))': '# no sample'
      &write-latency-recent-seconds 'sum by (job) (increase(cortex_request_duration_seconds_sum{job="mimir/all",route=~".*[Pp]ush|otlp.*"}[1m]))': '# no sample'
      &read-latency-requests 'sum by (job) (rate(cortex_request_duration_seconds_count{job="mimir/all",route=~".*api_v1_query(_range)?"}[5m]))': '# no sample'
      &read-latency-seconds 'sum by (job) (rate(cortex_request_duration_seconds_sum{job="mimir/all",route=~".*api_v1_query(_range)?"}[5m]))': '# no sample'
      &read-latency-recent-requests 'sum by (job) (increase(cortex_request_duration_seconds_count{job="mimir/all",route=~".*api_v1_query(_range)?"}[1m]))': '# no sample'
      &read-latency-recent-seconds 'sum by (job) (increase(cortex_request_duration_seconds_sum{job="mimir/all",route=~".*api_v1_query(_range)?"}[1m]))': '# no sample'
    expect: { cluster: healthy }
  one percent of the requests fails:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer:
      *refused-limited : '# no sample'
      *refused-received : '# no sample'
      *refused-rejected : '# no sample'
      *refused-ingested : '# no sample'
      *requests-requests : |
        a{instance="m1:8080",route="push"} 5
        a{instance="m2:8080",route="push"} 5
        a{instance="m3:8080",route="push"} 5
      *requests-running : |
        running{instance="m1:8080",route="push"} 1
        running{instance="m2:8080",route="push"} 1
        running{instance="m3:8080",route="push"} 1
      *requests-failed : |
        a{instance="m1:8080",route="push"} 0.05
        a{instance="m2:8080",route="push"} 0.05
        a{instance="m3:8080",route="push"} 0.05
      *waiting-frontend : |
        a{instance="m1:8080"} 0
        a{instance="m2:8080"} 0
        a{instance="m3:8080"} 0
      *waiting-scheduler : |
        a{instance="m1:8080"} 0
        a{instance="m2:8080"} 0
        a{instance="m3:8080"} 0
      *requests-recent-requests : '# no sample'
      *requests-recent-failed : '# no sample'
      *all-requests-targets : 'targets 3'
      *write-latency-requests : '# no sample'
      *write-latency-seconds : '# no sample'
      *write-latency-recent-requests : '# no sample'
      *write-latency-recent-seconds : '# no sample'
      *read-latency-requests : '# no sample'
      *read-latency-seconds : '# no sample'
      *read-latency-recent-requests : '# no sample'
      *read-latency-recent-seconds : '# no sample'
    expect: { cluster: healthy }
  everyday event, one of few requests fails:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer:
      *refused-limited : '# no sample'
      *refused-received : '# no sample'
      *refused-rejected : '# no sample'
      *refused-ingested : '# no sample'
      *requests-requests : |
        a{instance="m1:8080",route="push"} 0.01
        a{instance="m2:8080",route="push"} 0.01
        a{instance="m3:8080",route="push"} 0.01
      *requests-running : |
        running{instance="m1:8080",route="push"} 1
        running{instance="m2:8080",route="push"} 1
        running{instance="m3:8080",route="push"} 1
      *requests-failed : |
        a{instance="m1:8080",route="push"} 0.01
        a{instance="m2:8080",route="push"} 0.01
        a{instance="m3:8080",route="push"} 0.01
      *waiting-frontend : |
        # none
      *waiting-scheduler : |
        # none
      *requests-recent-requests : '# no sample'
      *requests-recent-failed : '# no sample'
      *all-requests-targets : 'targets 3'
      *write-latency-requests : '# no sample'
      *write-latency-seconds : '# no sample'
      *write-latency-recent-requests : '# no sample'
      *write-latency-recent-seconds : '# no sample'
      *read-latency-requests : '# no sample'
      *read-latency-seconds : '# no sample'
      *read-latency-recent-requests : '# no sample'
      *read-latency-recent-seconds : '# no sample'
    expect: { cluster: healthy }
  "more than one percent fails":
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer:
      *refused-limited : '# no sample'
      *refused-received : '# no sample'
      *refused-rejected : '# no sample'
      *refused-ingested : '# no sample'
      *requests-requests : |
        a{instance="m1:8080",route="push"} 5
        a{instance="m2:8080",route="push"} 5
        a{instance="m3:8080",route="push"} 5
      *requests-running : |
        running{instance="m1:8080",route="push"} 1
        running{instance="m2:8080",route="push"} 1
        running{instance="m3:8080",route="push"} 1
      *requests-failed : |
        a{instance="m1:8080",route="push"} 0.0525
        a{instance="m2:8080",route="push"} 0.0525
        a{instance="m3:8080",route="push"} 0.0525
      *waiting-frontend : |
        # none
      *waiting-scheduler : |
        # none
      *requests-recent-requests : '# no sample'
      *requests-recent-failed : '# no sample'
      *all-requests-targets : 'targets 3'
      *write-latency-requests : '# no sample'
      *write-latency-seconds : '# no sample'
      *write-latency-recent-requests : '# no sample'
      *write-latency-recent-seconds : '# no sample'
      *read-latency-requests : '# no sample'
      *read-latency-seconds : '# no sample'
      *read-latency-recent-requests : '# no sample'
      *read-latency-recent-seconds : '# no sample'
    expect: { mimir-trends/requests: warning }
  "a tenth fails":
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer:
      *refused-limited : '# no sample'
      *refused-received : '# no sample'
      *refused-rejected : '# no sample'
      *refused-ingested : '# no sample'
      *requests-requests : |
        a{instance="m1:8080",route="push"} 5
        a{instance="m2:8080",route="push"} 5
        a{instance="m3:8080",route="push"} 5
      *requests-running : |
        running{instance="m1:8080",route="push"} 1
        running{instance="m2:8080",route="push"} 1
        running{instance="m3:8080",route="push"} 1
      *requests-failed : |
        a{instance="m1:8080",route="push"} 0.5
        a{instance="m2:8080",route="push"} 0.5
        a{instance="m3:8080",route="push"} 0.5
      *waiting-frontend : |
        # none
      *waiting-scheduler : |
        # none
      *requests-recent-requests : '# no sample'
      *requests-recent-failed : '# no sample'
      *all-requests-targets : 'targets 3'
      *write-latency-requests : '# no sample'
      *write-latency-seconds : '# no sample'
      *write-latency-recent-requests : '# no sample'
      *write-latency-recent-seconds : '# no sample'
      *read-latency-requests : '# no sample'
      *read-latency-seconds : '# no sample'
      *read-latency-recent-requests : '# no sample'
      *read-latency-recent-seconds : '# no sample'
    expect: { mimir-trends/requests: warning, mimir-trends/requests/m1: warning }
  outage, more than a tenth fails:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer:
      *refused-limited : '# no sample'
      *refused-received : '# no sample'
      *refused-rejected : '# no sample'
      *refused-ingested : '# no sample'
      *requests-requests : |
        a{instance="m1:8080",route="push"} 5
        a{instance="m2:8080",route="push"} 5
        a{instance="m3:8080",route="push"} 5
      *requests-running : |
        running{instance="m1:8080",route="push"} 1
        running{instance="m2:8080",route="push"} 1
        running{instance="m3:8080",route="push"} 1
      *requests-failed : |
        a{instance="m1:8080",route="push"} 0.51
        a{instance="m2:8080",route="push"} 0.51
        a{instance="m3:8080",route="push"} 0.51
      *waiting-frontend : |
        # none
      *waiting-scheduler : |
        # none
      *requests-recent-requests : '# no sample'
      *requests-recent-failed : '# no sample'
      *all-requests-targets : 'targets 3'
      *write-latency-requests : '# no sample'
      *write-latency-seconds : '# no sample'
      *write-latency-recent-requests : '# no sample'
      *write-latency-recent-seconds : '# no sample'
      *read-latency-requests : '# no sample'
      *read-latency-seconds : '# no sample'
      *read-latency-recent-requests : '# no sample'
      *read-latency-recent-seconds : '# no sample'
    expect: { mimir-trends/requests: critical }
  "few requests, and half of them fail":
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer:
      *refused-limited : '# no sample'
      *refused-received : '# no sample'
      *refused-rejected : '# no sample'
      *refused-ingested : '# no sample'
      *requests-requests : |
        a{instance="m1:8080",route="push"} 0.02
        a{instance="m2:8080",route="push"} 0.02
        a{instance="m3:8080",route="push"} 0.02
      *requests-running : |
        running{instance="m1:8080",route="push"} 1
        running{instance="m2:8080",route="push"} 1
        running{instance="m3:8080",route="push"} 1
      *requests-failed : |
        a{instance="m1:8080",route="push"} 0.0105
        a{instance="m2:8080",route="push"} 0.0105
        a{instance="m3:8080",route="push"} 0.0105
      *waiting-frontend : |
        # none
      *waiting-scheduler : |
        # none
      *requests-recent-requests : '# no sample'
      *requests-recent-failed : '# no sample'
      *all-requests-targets : 'targets 3'
      *write-latency-requests : '# no sample'
      *write-latency-seconds : '# no sample'
      *write-latency-recent-requests : '# no sample'
      *write-latency-recent-seconds : '# no sample'
      *read-latency-requests : '# no sample'
      *read-latency-seconds : '# no sample'
      *read-latency-recent-requests : '# no sample'
      *read-latency-recent-seconds : '# no sample'
    expect: { mimir-trends/requests: critical }
  outage, queries wait in the frontends:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer:
      *refused-limited : '# no sample'
      *refused-received : '# no sample'
      *refused-rejected : '# no sample'
      *refused-ingested : '# no sample'
      *requests-requests : |
        # none
      *requests-running : '# no sample'
      *requests-failed : |
        # none
      *waiting-frontend : |
        a{instance="m1:8080"} 1
        a{instance="m2:8080"} 1
        a{instance="m3:8080"} 1
      *waiting-scheduler : |
        # none
      *requests-recent-requests : '# no sample'
      *requests-recent-failed : '# no sample'
      *all-requests-targets : 'targets 3'
      *write-latency-requests : '# no sample'
      *write-latency-seconds : '# no sample'
      *write-latency-recent-requests : '# no sample'
      *write-latency-recent-seconds : '# no sample'
      *read-latency-requests : '# no sample'
      *read-latency-seconds : '# no sample'
      *read-latency-recent-requests : '# no sample'
      *read-latency-recent-seconds : '# no sample'
    expect: { mimir-trends/waiting: critical }
    service: { mimir-trends: failing }
  outage, queries wait in the schedulers:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer:
      *refused-limited : '# no sample'
      *refused-received : '# no sample'
      *refused-rejected : '# no sample'
      *refused-ingested : '# no sample'
      *requests-requests : |
        # none
      *requests-running : '# no sample'
      *requests-failed : |
        # none
      *waiting-frontend : |
        # none
      *waiting-scheduler : |
        a{instance="m1:8080"} 1
        a{instance="m2:8080"} 1
        a{instance="m3:8080"} 1
      *requests-recent-requests : '# no sample'
      *requests-recent-failed : '# no sample'
      *all-requests-targets : 'targets 3'
      *write-latency-requests : '# no sample'
      *write-latency-seconds : '# no sample'
      *write-latency-recent-requests : '# no sample'
      *write-latency-recent-seconds : '# no sample'
      *read-latency-requests : '# no sample'
      *read-latency-seconds : '# no sample'
      *read-latency-recent-requests : '# no sample'
      *read-latency-recent-seconds : '# no sample'
    expect: { mimir-trends/waiting: critical }
  "queries wait in one scheduler":
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer:
      *refused-limited : '# no sample'
      *refused-received : '# no sample'
      *refused-rejected : '# no sample'
      *refused-ingested : '# no sample'
      *requests-requests : |
        # none
      *requests-running : '# no sample'
      *requests-failed : |
        # none
      *waiting-frontend : |
        # none
      *waiting-scheduler : |
        a{instance="m1:8080"} 1
        a{instance="m2:8080"} 0
        a{instance="m3:8080"} 0
      *requests-recent-requests : '# no sample'
      *requests-recent-failed : '# no sample'
      *all-requests-targets : 'targets 3'
      *write-latency-requests : '# no sample'
      *write-latency-seconds : '# no sample'
      *write-latency-recent-requests : '# no sample'
      *write-latency-recent-seconds : '# no sample'
      *read-latency-requests : '# no sample'
      *read-latency-seconds : '# no sample'
      *read-latency-recent-requests : '# no sample'
      *read-latency-recent-seconds : '# no sample'
    expect: { mimir-trends/waiting: warning }
  "an instance is down":
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    set: { 'up{instance="m2:8080"}': 0 }
    answer:
      *refused-limited : '# no sample'
      *refused-received : '# no sample'
      *refused-rejected : '# no sample'
      *refused-ingested : '# no sample'
      *requests-requests : |
        # none
      *requests-running : '# no sample'
      *requests-failed : |
        # none
      *waiting-frontend : |
        # none
      *waiting-scheduler : |
        # none
      *requests-recent-requests : '# no sample'
      *requests-recent-failed : '# no sample'
      *all-requests-targets : 'targets 3'
      *write-latency-requests : '# no sample'
      *write-latency-seconds : '# no sample'
      *write-latency-recent-requests : '# no sample'
      *write-latency-recent-seconds : '# no sample'
      *read-latency-requests : '# no sample'
      *read-latency-seconds : '# no sample'
      *read-latency-recent-requests : '# no sample'
      *read-latency-recent-seconds : '# no sample'
    expect: { mimir-trends/requests/m2: silent, mimir-trends/refused/m2: silent, mimir-trends/waiting/m2: silent }
  nobody can compute anything:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    expect: { mimir-trends: unknown }
  trouble that stays:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer:
      *refused-limited : '# no sample'
      *refused-received : '# no sample'
      *refused-rejected : '# no sample'
      *refused-ingested : '# no sample'
      *requests-requests : |
        # none
      *requests-running : '# no sample'
      *requests-failed : |
        # none
      *waiting-frontend : |
        # none
      *waiting-scheduler : |
        # none
      *requests-recent-requests : '# no sample'
      *requests-recent-failed : '# no sample'
      *all-requests-targets : 'targets 3'
      *write-latency-requests : '# no sample'
      *write-latency-seconds : '# no sample'
      *write-latency-recent-requests : '# no sample'
      *write-latency-recent-seconds : '# no sample'
      *read-latency-requests : '# no sample'
      *read-latency-seconds : '# no sample'
      *read-latency-recent-requests : '# no sample'
      *read-latency-recent-seconds : '# no sample'
    steps:
      - at: 1m
        answer:
          'sum by (instance, route) (rate(cortex_request_duration_seconds_count{job="mimir/all",route!~"ready|metrics|debug_.*|.*_(Process|QuerierLoop|FrontendLoop)|/(frontend|schedulerpb)[.].*"}[5m]))': |
            a{instance="m1:8080"} 1
            a{instance="m2:8080"} 1
            a{instance="m3:8080"} 1
          'sum by (instance, route) (rate(cortex_request_duration_seconds_count{job="mimir/all",route!~"ready|metrics|debug_.*|.*_(Process|QuerierLoop|FrontendLoop)|/(frontend|schedulerpb)[.].*",status_code=~"5.."}[5m])) or 0 * sum by (instance, route) (rate(cortex_request_duration_seconds_count{job="mimir/all",route!~"ready|metrics|debug_.*|.*_(Process|QuerierLoop|FrontendLoop)|/(frontend|schedulerpb)[.].*"}[5m]))': |
            a{instance="m1:8080"} 1
            a{instance="m2:8080"} 1
            a{instance="m3:8080"} 1
          'sum by (instance) (min_over_time(cortex_query_frontend_queue_length{job="mimir/all"}[1m]))': |
            a{instance="m1:8080"} 1
            a{instance="m2:8080"} 1
            a{instance="m3:8080"} 1
          'sum by (instance) (min_over_time(cortex_query_scheduler_queue_length{job="mimir/all"}[1m]))': |
            # none
        expect: { cluster: healthy }
      - { at: 2m59s, expect: { mimir-trends/requests: healthy } }
      - { at: 3m, expect: { mimir-trends/requests: critical } }
      - { at: 5m59s, expect: { mimir-trends/waiting: healthy } }
      - { at: 6m, expect: { mimir-trends/requests: critical, mimir-trends/waiting: critical } }
  outage, each query fails, beside many writes that succeed:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer: &named
      *refused-limited : |
        limited{instance="m1:8080"} 0
        limited{instance="m2:8080"} 0
        limited{instance="m3:8080"} 0
      *refused-received : |
        received{instance="m1:8080"} 990
        received{instance="m2:8080"} 990
        received{instance="m3:8080"} 990
      *refused-rejected : |
        rejected{instance="m1:8080"} 0
        rejected{instance="m2:8080"} 0
        rejected{instance="m3:8080"} 0
      *refused-ingested : |
        ingested{instance="m1:8080"} 2970
        ingested{instance="m2:8080"} 2970
        ingested{instance="m3:8080"} 2970
      *requests-requests : |
        requests{instance="m1:8080",route="api_v1_push"} 500
        requests{instance="m1:8080",route="prometheus_api_v1_query_range"} 2
        requests{instance="m2:8080",route="api_v1_push"} 500
        requests{instance="m2:8080",route="prometheus_api_v1_query_range"} 2
        requests{instance="m3:8080",route="api_v1_push"} 500
        requests{instance="m3:8080",route="prometheus_api_v1_query_range"} 2
      *requests-running : |
        running{instance="m1:8080",route="api_v1_push"} 1
        running{instance="m1:8080",route="prometheus_api_v1_query_range"} 1
        running{instance="m2:8080",route="api_v1_push"} 1
        running{instance="m2:8080",route="prometheus_api_v1_query_range"} 1
        running{instance="m3:8080",route="api_v1_push"} 1
        running{instance="m3:8080",route="prometheus_api_v1_query_range"} 1
      *requests-failed : |
        failed{instance="m1:8080",route="api_v1_push"} 0
        failed{instance="m1:8080",route="prometheus_api_v1_query_range"} 0
        failed{instance="m2:8080",route="api_v1_push"} 0
        failed{instance="m2:8080",route="prometheus_api_v1_query_range"} 0
        failed{instance="m3:8080",route="api_v1_push"} 0
        failed{instance="m3:8080",route="prometheus_api_v1_query_range"} 0
      *waiting-frontend : '# no sample'
      *waiting-scheduler : |
        scheduler{instance="m1:8080"} 0
        scheduler{instance="m2:8080"} 0
        scheduler{instance="m3:8080"} 0
      *requests-recent-requests : '# no sample'
      *requests-recent-failed : '# no sample'
      *all-requests-targets : 'targets 3'
      *write-latency-requests : '# no sample'
      *write-latency-seconds : '# no sample'
      *write-latency-recent-requests : '# no sample'
      *write-latency-recent-seconds : '# no sample'
      *read-latency-requests : '# no sample'
      *read-latency-seconds : '# no sample'
      *read-latency-recent-requests : '# no sample'
      *read-latency-recent-seconds : '# no sample'
    set: { 'failed{route="prometheus_api_v1_query_range"}': 2 }
    expect: { mimir-trends/requests: critical }
  a few writes fail, beside fewer queries:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer: *named
    set: { 'failed{route="api_v1_push"}': 2 }
    expect: { cluster: healthy }
  everyday event, a large dashboard fills the queue for two minutes:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer: *named
    steps:
      - { at: 1m, set: { scheduler: 80 }, expect: { cluster: healthy } }
      - { at: 2m45s, expect: { cluster: healthy } }
      - { at: 3m, set: { scheduler: 0 }, expect: { cluster: healthy } }
  outage, the rate limit refuses all samples:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer: *named
    steps:
      - { at: 1m, set: { limited: 990, received: 0, ingested: 0 }, expect: { cluster: healthy } }
      - { at: 15m59s, expect: { cluster: healthy } }
      - { at: 16m, expect: { mimir-trends/requests: healthy, mimir-trends/refused: critical } }
  the rate limit refuses one percent:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer: *named
    set: { limited: 10 }
    expect: { mimir-trends/refused: healthy }
  the rate limit refuses more than one percent:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer: *named
    set: { limited: 10.1 }
    expect: { mimir-trends/refused: warning }
  the series limit refuses half of the samples:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer: *named
    set: { rejected: 2970 }
    expect: { mimir-trends/refused: warning }
  outage, the series limit refuses most samples:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer: *named
    set: { rejected: 2980 }
    expect: { mimir-trends/refused: critical }
    service: { mimir-trends: failing }
  one of three instances refuses most samples:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer: *named
    set: { 'rejected{instance="m1:8080"}': 2980 }
    expect: { mimir-trends/refused: warning }
  requests, the short window is just over the limit:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer: &rates-of-requests
      *requests-requests : |
        requests{instance="m1:8080",route="push"} 100
        requests{instance="m2:8080",route="push"} 100
        requests{instance="m3:8080",route="push"} 100
      *requests-running : |
        running{instance="m1:8080",route="push"} 1
        running{instance="m2:8080",route="push"} 1
        running{instance="m3:8080",route="push"} 1
      *requests-failed : |
        failed{instance="m1:8080",route="push"} 0
        failed{instance="m2:8080",route="push"} 0
        failed{instance="m3:8080",route="push"} 0
      *requests-recent-requests : |
        recent_requests{instance="m1:8080",route="push"} 6000
        recent_requests{instance="m2:8080",route="push"} 6000
        recent_requests{instance="m3:8080",route="push"} 6000
      *requests-recent-failed : |
        recent_failed{instance="m1:8080",route="push"} 0
        recent_failed{instance="m2:8080",route="push"} 0
        recent_failed{instance="m3:8080",route="push"} 0
    set: { requests: 100, failed: 90, recent_requests: 6000, recent_failed: 61 }
    expect: { mimir-trends/requests: critical }
    service: { mimir-trends: failing }
  requests, the short window is at the limit:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer: *rates-of-requests
    set: { requests: 100, failed: 90, recent_requests: 6000, recent_failed: 60 }
    expect: { mimir-trends/requests: healthy }
  requests, five recent requests show a repair:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer: *rates-of-requests
    set: { requests: 1, failed: 1, recent_requests: 5, recent_failed: 0 }
    expect: { mimir-trends/requests: healthy }
  requests, fewer recent requests do not:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer: *rates-of-requests
    set: { requests: 1, failed: 1, recent_requests: 4.9, recent_failed: 0 }
    expect: { mimir-trends/requests: critical }
  requests, few failures in a quiet hour:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer: *rates-of-requests
    set: { requests: 0.02, failed: 0.01, recent_requests: 1, recent_failed: 1 }
    expect: { mimir-trends/requests: healthy }
  requests, a night without requests:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer: *rates-of-requests
    set: { requests: 0, failed: 0, recent_requests: 0, recent_failed: 0 }
    expect: { mimir-trends/requests: healthy, mimir-trends/requests/m1: idle }
  all-requests, both windows are just over the limit:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer: &rates-of-all-requests
      *all-requests-targets : 'targets 3'
      *requests-requests : |
        requests{instance="a",route="push"} 100
        requests{instance="b",route="push"} 0
      *requests-running : |
        running{instance="a",route="push"} 1
        running{instance="b",route="push"} 1
      *requests-failed : |
        failed{instance="a",route="push"} 0
        failed{instance="b",route="push"} 0
      *requests-recent-requests : |
        recent_requests{instance="a",route="push"} 6000
        recent_requests{instance="b",route="push"} 0
      *requests-recent-failed : |
        recent_failed{instance="a",route="push"} 0
        recent_failed{instance="b",route="push"} 0
    set: { 'requests{instance="a"}': 100, 'failed{instance="a"}': 10.01, 'recent_requests{instance="a"}': 100, 'recent_failed{instance="a"}': 10.01 }
    expect: { mimir-trends/all-requests: critical }
    service: { mimir-trends: failing }
  all-requests, the long window is at the limit:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer: *rates-of-all-requests
    set: { 'requests{instance="a"}': 100, 'failed{instance="a"}': 10.0, 'recent_requests{instance="a"}': 100, 'recent_failed{instance="a"}': 15 }
    expect: { mimir-trends/all-requests: healthy }
  all-requests, another instance serves as many requests:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer: *rates-of-all-requests
    set: { 'requests{instance="a"}': 100, 'failed{instance="a"}': 11.0, 'recent_requests{instance="a"}': 100, 'recent_failed{instance="a"}': 11.0, 'requests{instance="b"}': 100 }
    expect: { mimir-trends/all-requests: healthy }
  all-requests, the short window is at the limit:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer: *rates-of-all-requests
    set: { 'requests{instance="a"}': 100, 'failed{instance="a"}': 100, 'recent_requests{instance="a"}': 100, 'recent_failed{instance="a"}': 10.0 }
    expect: { mimir-trends/all-requests: healthy }
  all-requests, five recent requests show a repair:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer: *rates-of-all-requests
    set: { 'requests{instance="a"}': 1, 'failed{instance="a"}': 1, 'recent_requests{instance="a"}': 5, 'recent_failed{instance="a"}': 0 }
    expect: { mimir-trends/all-requests: healthy }
  all-requests, the short window has no result:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer: *rates-of-all-requests
    set: { 'requests{instance="a"}': 100, 'failed{instance="a"}': 10.01, 'recent_requests{instance="a"}': 0, 'recent_failed{instance="a"}': 0 }
    expect: { mimir-trends/all-requests: critical }
  all-requests, neither window is over the limit:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer: *rates-of-all-requests
    set: { 'requests{instance="a"}': 100, 'failed{instance="a"}': 9.99, 'recent_requests{instance="a"}': 0, 'recent_failed{instance="a"}': 0 }
    expect: { mimir-trends/all-requests: healthy }
  all-requests, few failures in a quiet hour:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer: *rates-of-all-requests
    set: { 'requests{instance="a"}': 0.03, 'failed{instance="a"}': 0.03, 'recent_requests{instance="a"}': 1, 'recent_failed{instance="a"}': 1 }
    expect: { mimir-trends/all-requests: healthy }
  all-requests, more failures in a quiet hour:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer: *rates-of-all-requests
    set: { 'requests{instance="a"}': 0.0306, 'failed{instance="a"}': 0.0306, 'recent_requests{instance="a"}': 0, 'recent_failed{instance="a"}': 0 }
    expect: { mimir-trends/all-requests: critical }
  all-requests, a night without requests:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer: *rates-of-all-requests
    set: { 'requests{instance="a"}': 0, 'failed{instance="a"}': 0, 'recent_requests{instance="a"}': 0, 'recent_failed{instance="a"}': 0 }
    expect: { mimir-trends/all-requests: healthy, mimir-trends/all-requests/cluster: idle }
  all-requests, rates that are no numbers:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer: *rates-of-all-requests
    set: { requests: NaN, recent_requests: NaN }
    expect: { mimir-trends/all-requests: unknown }
  all-requests, failures take effect:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer: *rates-of-all-requests
    steps:
      - { at: 1m, set: { requests: 100, failed: 50, recent_requests: 100, recent_failed: 50 }, expect: { mimir-trends/all-requests: healthy } }
      - { at: 1m59s, expect: { mimir-trends/all-requests: healthy } }
      - { at: 2m, expect: { mimir-trends/all-requests: critical } }
      - { at: 3m, set: { recent_failed: 0 }, expect: { mimir-trends/all-requests: critical } }
      - { at: 3m29s, expect: { mimir-trends/all-requests: critical } }
      - { at: 3m30s, expect: { mimir-trends/all-requests: healthy } }
  write-latency, slow answers take effect:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer: &write-latency
      *write-latency-requests : 'requests{job="mimir/all"} 0'
      *write-latency-seconds : 'seconds{job="mimir/all"} 0'
      *write-latency-recent-requests : 'recent_requests{job="mimir/all"} 0'
      *write-latency-recent-seconds : 'recent_seconds{job="mimir/all"} 0'
    steps:
      - { at: 1m, set: { requests: 10, seconds: 2.1, recent_requests: 600, recent_seconds: 601 }, expect: { mimir-trends/write-latency: healthy } }
      - { at: 2m59s, expect: { mimir-trends/write-latency: healthy } }
      - { at: 3m, expect: { mimir-trends/write-latency: warning } }
  write-latency, the short window is at the limit:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer: *write-latency
    set: { requests: 10, seconds: 50, recent_requests: 600, recent_seconds: 600 }
    expect: { mimir-trends/write-latency: healthy }
  write-latency, the long window shows nothing yet:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer: *write-latency
    set: { requests: 10, seconds: 2, recent_requests: 600, recent_seconds: 3000 }
    expect: { mimir-trends/write-latency: healthy }
  write-latency, five recent requests show a repair:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer: *write-latency
    set: { requests: 1, seconds: 50, recent_requests: 5, recent_seconds: 5 }
    expect: { mimir-trends/write-latency: healthy }
  write-latency, the short window has no result:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer: *write-latency
    set: { requests: 0.1, seconds: 0.11, recent_requests: 0, recent_seconds: 0 }
    expect: { mimir-trends/write-latency: warning }
  write-latency, too few requests:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer: *write-latency
    set: { requests: 0.09, seconds: 9, recent_requests: 5, recent_seconds: 500 }
    expect: { mimir-trends/write-latency: healthy, mimir-trends/write-latency/mimir/all: idle }
  write-latency, fast answers have stopped:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer: *write-latency
    set: { requests: 1, seconds: 1, recent_requests: 0, recent_seconds: 0 }
    expect: { mimir-trends/write-latency: healthy, mimir-trends/write-latency/mimir/all: idle }
  read-latency, slow answers take effect:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer: &read-latency
      *read-latency-requests : 'requests{job="mimir/all"} 0'
      *read-latency-seconds : 'seconds{job="mimir/all"} 0'
      *read-latency-recent-requests : 'recent_requests{job="mimir/all"} 0'
      *read-latency-recent-seconds : 'recent_seconds{job="mimir/all"} 0'
    steps:
      - { at: 1m, set: { requests: 10, seconds: 21, recent_requests: 600, recent_seconds: 6010 }, expect: { mimir-trends/read-latency: healthy } }
      - { at: 2m59s, expect: { mimir-trends/read-latency: healthy } }
      - { at: 3m, expect: { mimir-trends/read-latency: warning } }
  read-latency, the short window is at the limit:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer: *read-latency
    set: { requests: 10, seconds: 500, recent_requests: 600, recent_seconds: 6000 }
    expect: { mimir-trends/read-latency: healthy }
  read-latency, the long window shows nothing yet:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer: *read-latency
    set: { requests: 10, seconds: 20, recent_requests: 600, recent_seconds: 30000 }
    expect: { mimir-trends/read-latency: healthy }
  read-latency, five recent requests show a repair:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer: *read-latency
    set: { requests: 1, seconds: 500, recent_requests: 5, recent_seconds: 50 }
    expect: { mimir-trends/read-latency: healthy }
  read-latency, the short window has no result:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer: *read-latency
    set: { requests: 0.1, seconds: 1.1, recent_requests: 0, recent_seconds: 0 }
    expect: { mimir-trends/read-latency: warning }
  read-latency, too few requests:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer: *read-latency
    set: { requests: 0.09, seconds: 90, recent_requests: 5, recent_seconds: 5000 }
    expect: { mimir-trends/read-latency: healthy, mimir-trends/read-latency/mimir/all: idle }
  read-latency, fast answers have stopped:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer: *read-latency
    set: { requests: 1, seconds: 10, recent_requests: 0, recent_seconds: 0 }
    expect: { mimir-trends/read-latency: healthy, mimir-trends/read-latency/mimir/all: idle }
  all-requests, a sudden outage shows in the short window:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer: *rates-of-all-requests
    set: { 'requests{instance="a"}': 100, 'failed{instance="a"}': 1.1, 'recent_requests{instance="a"}': 1000, 'recent_failed{instance="a"}': 151 }
    expect: { mimir-trends/all-requests: critical }
  all-requests, the short window shows no outage:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer: *rates-of-all-requests
    set: { 'requests{instance="a"}': 100, 'failed{instance="a"}': 1.1, 'recent_requests{instance="a"}': 1000, 'recent_failed{instance="a"}': 150 }
    expect: { mimir-trends/all-requests: healthy }
  all-requests, the long window shows no outage:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer: *rates-of-all-requests
    set: { 'requests{instance="a"}': 100, 'failed{instance="a"}': 1, 'recent_requests{instance="a"}': 1000, 'recent_failed{instance="a"}': 900 }
    expect: { mimir-trends/all-requests: healthy }
  all-requests, five recent failures are an outage:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer: *rates-of-all-requests
    set: { 'requests{instance="a"}': 100, 'failed{instance="a"}': 1.1, 'recent_requests{instance="a"}': 10, 'recent_failed{instance="a"}': 5 }
    expect: { mimir-trends/all-requests: critical }
  all-requests, fewer recent failures are no outage:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer: *rates-of-all-requests
    set: { 'requests{instance="a"}': 100, 'failed{instance="a"}': 1.1, 'recent_requests{instance="a"}': 10, 'recent_failed{instance="a"}': 4.9 }
    expect: { mimir-trends/all-requests: healthy }
  write-latency, rates that are no numbers:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer: *write-latency
    set: { requests: NaN, seconds: NaN, recent_requests: NaN, recent_seconds: NaN }
    expect: { mimir-trends/write-latency: unknown }
  read-latency, rates that are no numbers:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    answer: *read-latency
    set: { requests: NaN, seconds: NaN, recent_requests: NaN, recent_seconds: NaN }
    expect: { mimir-trends/read-latency: unknown }
