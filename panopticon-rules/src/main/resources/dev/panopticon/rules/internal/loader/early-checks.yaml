# The checks that were rewritten before commit 83a17421, in the form that overrides of their queries or conditions get.
# An empty entry is a check that its pack gained. Never edit this file: released-checks.yaml has all later changes.
cloudnative-pg/locks: {}
coredns-forward-trends/failures:
  symptom: true
  queries:
    itself: coredns_build_info{job="${coredns_job}"}
    answers:
    - sum by (instance) (rate(coredns_proxy_request_duration_seconds_count{job="${coredns_job}",proxy_name="forward"}[5m]))
    - sum by (instance) (rate(coredns_forward_responses_total{job="${coredns_job}"}[5m]))
    failures:
    - sum by (instance) (rate(coredns_proxy_request_duration_seconds_count{job="${coredns_job}",proxy_name="forward",rcode="SERVFAIL"}[5m]))
    - sum by (instance) (rate(coredns_forward_responses_total{job="${coredns_job}",rcode="SERVFAIL"}[5m]))
  absent: 0
  value: failures
  healthy: failures <= 0.01 * answers || failures < 0.02
  warning: failures <= 0.03 * answers
  combine:
    healthy: all
    warning: any
  for: 10m
coredns-trends/failures:
  symptom: true
  queries:
    itself: coredns_build_info{job="${coredns_job}"}
    answers: sum by (instance) (rate(coredns_dns_responses_total{job="${coredns_job}"}[5m]))
    failures: sum by (instance) (rate(coredns_dns_responses_total{job="${coredns_job}",rcode="SERVFAIL"}[5m]))
    recent_requests: sum by (instance) (increase(coredns_dns_responses_total{job="${coredns_job}"}[${short_window}]))
    recent_failed: sum by (instance) (increase(coredns_dns_responses_total{job="${coredns_job}",rcode="SERVFAIL"}[${short_window}]))
  absent: 0
  value: failures
  idle: recent_requests <= 0 && failures < 0.02
  healthy: failures <= 0.01 * answers || failures < 0.02 || (recent_requests >= 5 && recent_failed <= 0.01 * recent_requests)
  warning: failures <= 0.03 * answers
  combine:
    healthy: all
    warning: any
  for: 2m
coredns-trends/all-failures:
  symptom: true
  unit: ratio
  queries:
    targets: count(up{job="${coredns_job}"})
    requests: sum by (instance) (rate(coredns_dns_responses_total{job="${coredns_job}"}[5m]))
    failed: sum by (instance) (rate(coredns_dns_responses_total{job="${coredns_job}",rcode="SERVFAIL"}[5m]))
    recent_requests: sum by (instance) (increase(coredns_dns_responses_total{job="${coredns_job}"}[${short_window}]))
    recent_failed: sum by (instance) (increase(coredns_dns_responses_total{job="${coredns_job}",rcode="SERVFAIL"}[${short_window}]))
  by: []
  fold: sum
  silent: unknown
  absent: 0
  suppress:
    PAN-091: no divisor can be 0
  value: max(recent_failed / max(5, recent_requests), min(failed / max(requests, 0.001), 5 - recent_requests))
  idle: recent_requests <= 0 && failed <= 0.02
  healthy: value <= 0.03 || failed <= 0.02 * targets || (failed <= 0.03 * requests && (recent_failed < 5 || recent_failed <= 0.15 * recent_requests || failed <= 0.01 * requests))
  for: short_window
  recover-for: 30s
coredns-trends/mean-latency:
  symptom: true
  unit: seconds
  queries:
    requests: sum by (job) (rate(coredns_dns_request_duration_seconds_count{job="${coredns_job}"}[5m]))
    seconds: sum by (job) (rate(coredns_dns_request_duration_seconds_sum{job="${coredns_job}"}[5m]))
    recent_requests: sum by (job) (increase(coredns_dns_request_duration_seconds_count{job="${coredns_job}"}[${short_window}]))
    recent_seconds: sum by (job) (increase(coredns_dns_request_duration_seconds_sum{job="${coredns_job}"}[${short_window}]))
  by: job
  voters: 0
  absent: 0
  value: (recent_seconds + max(0, 5 - recent_requests) * seconds / max(requests, 0.001)) / max(5, recent_requests)
  idle: requests < 0.1 || (recent_requests <= 0 && value <= coredns_latency)
  healthy: value <= coredns_latency || seconds <= 0.2 * coredns_latency * requests
  else: warning
  combine: worst
  for: 2m
coredns-trends/reload: {}
envoy-trends/errors:
  symptom: true
  unit: requests a second
  queries:
    requests: sum by (envoy_http_conn_manager_prefix) (rate(envoy_http_downstream_rq_xx{job="${envoy_job}",envoy_http_conn_manager_prefix!="admin"}[5m]))
    failed: sum by (envoy_http_conn_manager_prefix) (rate(envoy_http_downstream_rq_xx{job="${envoy_job}",envoy_http_conn_manager_prefix!="admin",envoy_response_code_class="5"}[5m]))
    earlier: sum by (envoy_http_conn_manager_prefix) (rate(envoy_http_downstream_rq_xx{job="${envoy_job}",envoy_http_conn_manager_prefix!="admin",envoy_response_code_class="5"}[5m] offset 5m))
    received: sum by (envoy_http_conn_manager_prefix) (rate(envoy_http_downstream_rq_total{job="${envoy_job}",envoy_http_conn_manager_prefix!="admin"}[5m]))
    reset: sum by (envoy_http_conn_manager_prefix) (rate(envoy_http_downstream_rq_rx_reset{job="${envoy_job}",envoy_http_conn_manager_prefix!="admin"}[5m]))
    recent_requests: sum by (envoy_http_conn_manager_prefix) (increase(envoy_http_downstream_rq_xx{job="${envoy_job}",envoy_http_conn_manager_prefix!="admin"}[${short_window}]))
    recent_failed: sum by (envoy_http_conn_manager_prefix) (increase(envoy_http_downstream_rq_xx{job="${envoy_job}",envoy_http_conn_manager_prefix!="admin",envoy_response_code_class="5"}[${short_window}]))
    scrapes: max(count_over_time(up{job="${envoy_job}"}[${short_window}]))
  by: envoy_http_conn_manager_prefix
  voters: 0
  absent: 0
  value: max(failed, min(reset, received - requests))
  idle: (recent_requests <= 0 && value < 0.02) || (scrapes >= 2 && requests >= 0.3 && recent_requests < 5 && recent_failed <= 0 && value <= failed)
  healthy: (failed < 0.02 || failed <= 0.1 * envoy_errors * requests || (recent_requests >= 5 && recent_failed <= envoy_errors * recent_requests) || (recent_failed < 5 && (failed <= envoy_errors * requests || (failed < 0.3 * requests && earlier <= envoy_errors * requests)))) && min(reset, received - requests) < max(9 * requests, 0.1)
  warning: failed < 0.02 || (recent_requests >= 5 && recent_failed < 0.5 * recent_requests) || (recent_requests < 5 && failed < 0.5 * requests)
  combine: worst
  for: short_window
envoy-trends/upstreams:
  symptom: true
  unit: requests a second
  queries:
    requests: sum by (envoy_cluster_name) (rate(envoy_cluster_upstream_rq_xx{job="${envoy_job}"}[5m]))
    failed: sum by (envoy_cluster_name) (rate(envoy_cluster_upstream_rq_xx{job="${envoy_job}",envoy_response_code_class="5"}[5m]))
    recent_requests: sum by (envoy_cluster_name) (increase(envoy_cluster_upstream_rq_xx{job="${envoy_job}"}[${short_window}]))
    recent_failed: sum by (envoy_cluster_name) (increase(envoy_cluster_upstream_rq_xx{job="${envoy_job}",envoy_response_code_class="5"}[${short_window}]))
    scrapes: max(count_over_time(up{job="${envoy_job}"}[${short_window}]))
  by: envoy_cluster_name
  voters: 0
  absent: 0
  value: failed
  healthy: failed < 0.02 || (recent_requests >= 5 && (recent_failed < 0.5 * recent_requests || failed <= 0.05 * requests)) || (recent_requests < 5 && failed < 0.5 * requests) || (scrapes >= 2 && requests >= 0.3 && recent_failed <= 0)
  combine: worst
  for: short_window
envoy-trends/latency:
  symptom: true
  unit: seconds
  queries:
    requests: sum by (envoy_cluster_name) (rate(envoy_cluster_upstream_rq_time_count{job="${envoy_job}"}[5m]))
    seconds: sum by (envoy_cluster_name) (rate(envoy_cluster_upstream_rq_time_sum{job="${envoy_job}"}[5m])) / 1000
    recent_requests: sum by (envoy_cluster_name) (increase(envoy_cluster_upstream_rq_time_count{job="${envoy_job}"}[${short_window}]))
    recent_seconds: sum by (envoy_cluster_name) (increase(envoy_cluster_upstream_rq_time_sum{job="${envoy_job}"}[${short_window}])) / 1000
  by: envoy_cluster_name
  voters: 0
  absent: 0
  value: (recent_seconds + max(0, 5 - recent_requests) * seconds / max(requests, 0.001)) / max(5, recent_requests)
  idle: requests < 0.1 || (recent_requests <= 0 && value <= envoy_latency)
  healthy: value <= envoy_latency || seconds <= 0.2 * envoy_latency * requests
  else: warning
  combine: worst
  for: 2m
etcd-requests-trends/failures:
  symptom: true
  queries:
    answers: sum by (instance, grpc_method) (rate(grpc_server_handled_total{job="${etcd_job}"}[5m]))
    failures: sum by (instance, grpc_method) (rate(grpc_server_handled_total{job="${etcd_job}",grpc_code=~"Unknown|FailedPrecondition|ResourceExhausted|Internal|Unavailable|DataLoss|DeadlineExceeded"}[5m]))
  join-on: [host, grpc_method]
  absent: 0
  value: failures
  idle: answers == 0
  healthy: failures <= 0.01 * answers || failures < 0.02
  warning: failures <= 0.05 * answers
  for: 10m
haproxy-trends/errors:
  symptom: true
  unit: requests a second
  queries:
    requests: sum by (proxy) (rate(haproxy_backend_http_responses_total{job="${haproxy_job}"}[5m]))
    failed: sum by (proxy) (rate(haproxy_backend_http_responses_total{job="${haproxy_job}",code="5xx"}[5m]))
    earlier: sum by (proxy) (rate(haproxy_backend_http_responses_total{job="${haproxy_job}",code="5xx"}[5m] offset 5m))
    abandoned: sum by (proxy) (rate(haproxy_backend_client_aborts_total{job="${haproxy_job}"}[5m])) - sum by (proxy) (rate(haproxy_backend_http_responses_total{job="${haproxy_job}",code=~"[123]xx"}[5m]))
    recent_requests: sum by (proxy) (increase(haproxy_backend_http_responses_total{job="${haproxy_job}"}[${short_window}]))
    recent_failed: sum by (proxy) (increase(haproxy_backend_http_responses_total{job="${haproxy_job}",code="5xx"}[${short_window}]))
    scrapes: max(count_over_time(up{job="${haproxy_job}"}[${short_window}]))
  by: proxy
  voters: 0
  absent: 0
  value: max(failed, abandoned)
  idle: (recent_requests <= 0 && value < 0.02) || (scrapes >= 2 && requests >= 0.3 && recent_requests < 5 && recent_failed <= 0 && value <= failed)
  healthy: (failed < 0.02 || failed <= 0.1 * haproxy_errors * requests || (recent_requests >= 5 && recent_failed <= haproxy_errors * recent_requests) || (recent_failed < 5 && (failed <= haproxy_errors * requests || (failed < 0.3 * requests && earlier <= haproxy_errors * requests)))) && abandoned < max(0.9 * requests, 0.1)
  warning: (recent_requests >= 5 && recent_failed < 0.5 * recent_requests) || (recent_requests < 5 && failed < 0.5 * requests)
  combine: worst
  for: short_window
haproxy-trends/frontends:
  symptom: true
  unit: requests a second
  queries:
    requests: sum by (proxy) (rate(haproxy_frontend_http_responses_total{job="${haproxy_job}"}[5m]))
    failed: sum by (proxy) (rate(haproxy_frontend_http_responses_total{job="${haproxy_job}",code="5xx"}[5m]))
    recent_requests: sum by (proxy) (increase(haproxy_frontend_http_responses_total{job="${haproxy_job}"}[${short_window}]))
    recent_failed: sum by (proxy) (increase(haproxy_frontend_http_responses_total{job="${haproxy_job}",code="5xx"}[${short_window}]))
    scrapes: max(count_over_time(up{job="${haproxy_job}"}[${short_window}]))
  by: proxy
  voters: 0
  absent: 0
  value: failed
  healthy: failed < 0.02 || (recent_requests >= 5 && (recent_failed < 0.5 * recent_requests || failed <= 0.05 * requests)) || (recent_requests < 5 && failed < 0.5 * requests) || (scrapes >= 2 && requests >= 0.3 && recent_failed <= 0)
  combine: worst
  for: short_window
http-service/errors:
  symptom: true
  unit: ratio
  queries:
    running: up{job="${http_job}"}
    requests:
    - sum by (instance) (rate(http_server_request_duration_seconds_count{job="${http_job}",http_route!~"${http_ignored}"}[5m]))
    - sum by (instance) (rate(http_requests_received_total{job="${http_job}",endpoint!~"${http_ignored}"}[5m]))
    - sum by (instance) (rate(http_requests_total{job="${http_job}",handler!~"${http_ignored}"}[5m]))
    - sum by (instance) (rate(http_request_duration_seconds_count{job="${http_job}",path!~"${http_ignored}"}[5m]))
    - sum by (instance) (rate(flask_http_request_duration_seconds_count{job="${http_job}",path!~"${http_ignored}"}[5m]))
    failed:
    - sum by (instance) (rate(http_server_request_duration_seconds_count{job="${http_job}",http_route!~"${http_ignored}",http_response_status_code=~"5.."}[5m]))
    - sum by (instance) (rate(http_requests_received_total{job="${http_job}",endpoint!~"${http_ignored}",code=~"5.."}[5m]))
    - sum by (instance) (rate(http_requests_total{job="${http_job}",handler!~"${http_ignored}",status=~"5.."}[5m]))
    - sum by (instance) (rate(http_requests_total{job="${http_job}",handler!~"${http_ignored}",code=~"5.."}[5m]) or rate(http_requests_total{job="${http_job}",handler!~"${http_ignored}",status_code=~"5.."}[5m]))
    - sum by (instance) (rate(http_request_duration_seconds_count{job="${http_job}",path!~"${http_ignored}",status_code=~"5.."}[5m]) or rate(http_request_duration_seconds_count{job="${http_job}",path!~"${http_ignored}",status=~"5.."}[5m]) or rate(http_request_duration_seconds_count{job="${http_job}",path!~"${http_ignored}",code=~"5.."}[5m]))
    - sum by (instance) (rate(flask_http_request_duration_seconds_count{job="${http_job}",path!~"${http_ignored}",status=~"5.."}[5m]))
    recent_requests: sum by (instance) (increase(http_server_request_duration_seconds_count{job="${http_job}",http_route!~"${http_ignored}"}[${short_window}])) or sum by (instance) (increase(http_requests_received_total{job="${http_job}",endpoint!~"${http_ignored}"}[${short_window}])) or sum by (instance) (increase(http_requests_total{job="${http_job}",handler!~"${http_ignored}"}[${short_window}])) or sum by (instance) (increase(http_request_duration_seconds_count{job="${http_job}",path!~"${http_ignored}"}[${short_window}])) or sum by (instance) (increase(flask_http_request_duration_seconds_count{job="${http_job}",path!~"${http_ignored}"}[${short_window}]))
    recent_failed: sum by (instance) (increase(http_server_request_duration_seconds_count{job="${http_job}",http_route!~"${http_ignored}",http_response_status_code=~"5.."}[${short_window}])) or sum by (instance) (increase(http_requests_received_total{job="${http_job}",endpoint!~"${http_ignored}",code=~"5.."}[${short_window}])) or sum by (instance) (increase(http_requests_total{job="${http_job}",handler!~"${http_ignored}",status=~"5.."}[${short_window}])) or sum by (instance) (increase(http_requests_total{job="${http_job}",handler!~"${http_ignored}",code=~"5.."}[${short_window}]) or increase(http_requests_total{job="${http_job}",handler!~"${http_ignored}",status_code=~"5.."}[${short_window}])) or sum by (instance) (increase(http_request_duration_seconds_count{job="${http_job}",path!~"${http_ignored}",status_code=~"5.."}[${short_window}]) or increase(http_request_duration_seconds_count{job="${http_job}",path!~"${http_ignored}",status=~"5.."}[${short_window}]) or increase(http_request_duration_seconds_count{job="${http_job}",path!~"${http_ignored}",code=~"5.."}[${short_window}])) or sum by (instance) (increase(flask_http_request_duration_seconds_count{job="${http_job}",path!~"${http_ignored}",status=~"5.."}[${short_window}]))
    scrapes: max(count_over_time(up{job="${http_job}"}[${short_window}]))
  absent: 0
  value: failed / max(requests, 0.01)
  valid: running == 1
  idle: (recent_requests <= 0 && failed <= 0.01) || (scrapes >= 2 && requests >= 0.3 && recent_requests < 5 && recent_failed <= 0)
  healthy: failed <= 0.01 || value <= http_errors_healthy || (recent_requests >= 5 && recent_failed <= http_errors_healthy * recent_requests)
  warning: value <= http_errors_warning || (recent_requests >= 5 && recent_failed <= http_errors_warning * recent_requests)
  combine:
    healthy: all
    warning: http_needed
  for: 2m
http-service/requests:
  symptom: true
  unit: ratio
  queries:
    targets: count(up{job="${http_job}"})
    requests:
    - sum by (instance) (rate(http_server_request_duration_seconds_count{job="${http_job}",http_route!~"${http_ignored}"}[5m]))
    - sum by (instance) (rate(http_requests_received_total{job="${http_job}",endpoint!~"${http_ignored}"}[5m]))
    - sum by (instance) (rate(http_requests_total{job="${http_job}",handler!~"${http_ignored}"}[5m]))
    - sum by (instance) (rate(http_request_duration_seconds_count{job="${http_job}",path!~"${http_ignored}"}[5m]))
    - sum by (instance) (rate(flask_http_request_duration_seconds_count{job="${http_job}",path!~"${http_ignored}"}[5m]))
    failed:
    - sum by (instance) (rate(http_server_request_duration_seconds_count{job="${http_job}",http_route!~"${http_ignored}",http_response_status_code=~"5.."}[5m]))
    - sum by (instance) (rate(http_requests_received_total{job="${http_job}",endpoint!~"${http_ignored}",code=~"5.."}[5m]))
    - sum by (instance) (rate(http_requests_total{job="${http_job}",handler!~"${http_ignored}",status=~"5.."}[5m]))
    - sum by (instance) (rate(http_requests_total{job="${http_job}",handler!~"${http_ignored}",code=~"5.."}[5m]) or rate(http_requests_total{job="${http_job}",handler!~"${http_ignored}",status_code=~"5.."}[5m]))
    - sum by (instance) (rate(http_request_duration_seconds_count{job="${http_job}",path!~"${http_ignored}",status_code=~"5.."}[5m]) or rate(http_request_duration_seconds_count{job="${http_job}",path!~"${http_ignored}",status=~"5.."}[5m]) or rate(http_request_duration_seconds_count{job="${http_job}",path!~"${http_ignored}",code=~"5.."}[5m]))
    - sum by (instance) (rate(flask_http_request_duration_seconds_count{job="${http_job}",path!~"${http_ignored}",status=~"5.."}[5m]))
    recent_requests: sum by (instance) (increase(http_server_request_duration_seconds_count{job="${http_job}",http_route!~"${http_ignored}"}[${short_window}])) or sum by (instance) (increase(http_requests_received_total{job="${http_job}",endpoint!~"${http_ignored}"}[${short_window}])) or sum by (instance) (increase(http_requests_total{job="${http_job}",handler!~"${http_ignored}"}[${short_window}])) or sum by (instance) (increase(http_request_duration_seconds_count{job="${http_job}",path!~"${http_ignored}"}[${short_window}])) or sum by (instance) (increase(flask_http_request_duration_seconds_count{job="${http_job}",path!~"${http_ignored}"}[${short_window}]))
    recent_failed: sum by (instance) (increase(http_server_request_duration_seconds_count{job="${http_job}",http_route!~"${http_ignored}",http_response_status_code=~"5.."}[${short_window}])) or sum by (instance) (increase(http_requests_received_total{job="${http_job}",endpoint!~"${http_ignored}",code=~"5.."}[${short_window}])) or sum by (instance) (increase(http_requests_total{job="${http_job}",handler!~"${http_ignored}",status=~"5.."}[${short_window}])) or sum by (instance) (increase(http_requests_total{job="${http_job}",handler!~"${http_ignored}",code=~"5.."}[${short_window}]) or increase(http_requests_total{job="${http_job}",handler!~"${http_ignored}",status_code=~"5.."}[${short_window}])) or sum by (instance) (increase(http_request_duration_seconds_count{job="${http_job}",path!~"${http_ignored}",status_code=~"5.."}[${short_window}]) or increase(http_request_duration_seconds_count{job="${http_job}",path!~"${http_ignored}",status=~"5.."}[${short_window}]) or increase(http_request_duration_seconds_count{job="${http_job}",path!~"${http_ignored}",code=~"5.."}[${short_window}])) or sum by (instance) (increase(flask_http_request_duration_seconds_count{job="${http_job}",path!~"${http_ignored}",status=~"5.."}[${short_window}]))
    scrapes: max(count_over_time(up{job="${http_job}"}[${short_window}]))
  by: []
  fold: sum
  absent: 0
  value: max(recent_failed / max(5, recent_requests), min(failed / max(requests, 0.001), 5 - recent_requests))
  idle: (recent_requests <= 0 && failed <= 0.01) || (scrapes >= 2 && requests >= 0.3 && recent_requests < 5 && recent_failed <= 0)
  healthy: value <= http_errors_healthy || failed <= max(0.01, http_errors_healthy * requests)
  warning: value <= http_errors_warning || (recent_failed < 5 && failed <= http_errors_warning * requests)
  silent: unknown
  for: requests_hold
  recover-for: 30s
http-service/callers:
  symptom: true
  unit: ratio
  queries:
    requests: sum by (job) (rate(http_client_requests_seconds_count{client_name=~"(${http_job}|${http_names})([.][^.]+[.]svc([.].+)?)?",client_name=~"[^.].*"}[5m])) or sum by (job) (rate(http_client_request_duration_seconds_count{server_address=~"(${http_job}|${http_names})([.][^.]+[.]svc([.].+)?)?",server_address=~"[^.].*"}[5m]))
    failed: sum by (job) (rate(http_client_requests_seconds_count{client_name=~"(${http_job}|${http_names})([.][^.]+[.]svc([.].+)?)?",client_name=~"[^.].*",status=~"5..|CLIENT_ERROR|IO_ERROR"}[5m])) or sum by (job) (rate(http_client_request_duration_seconds_count{server_address=~"(${http_job}|${http_names})([.][^.]+[.]svc([.].+)?)?",server_address=~"[^.].*",error_type!~"|4.."}[5m]))
    recent_requests: sum by (job) (increase(http_client_requests_seconds_count{client_name=~"(${http_job}|${http_names})([.][^.]+[.]svc([.].+)?)?",client_name=~"[^.].*"}[${short_window}])) or sum by (job) (increase(http_client_request_duration_seconds_count{server_address=~"(${http_job}|${http_names})([.][^.]+[.]svc([.].+)?)?",server_address=~"[^.].*"}[${short_window}]))
    recent_failed: sum by (job) (increase(http_client_requests_seconds_count{client_name=~"(${http_job}|${http_names})([.][^.]+[.]svc([.].+)?)?",client_name=~"[^.].*",status=~"5..|CLIENT_ERROR|IO_ERROR"}[${short_window}])) or sum by (job) (increase(http_client_request_duration_seconds_count{server_address=~"(${http_job}|${http_names})([.][^.]+[.]svc([.].+)?)?",server_address=~"[^.].*",error_type!~"|4.."}[${short_window}]))
    scrapes: max(count_over_time(up{job="${http_job}"}[${short_window}]))
  by: job
  voters: 0
  absent: 0
  value: max(recent_failed / max(5, recent_requests), min(failed / max(requests, 0.001), 5 - recent_requests))
  idle: (recent_requests <= 0 && failed <= 0.01) || (scrapes >= 2 && requests >= 0.3 && recent_requests < 5 && recent_failed <= 0)
  healthy: value <= http_errors_healthy || failed <= max(0.01, http_errors_healthy * requests)
  warning: value <= http_errors_warning || (recent_failed < 5 && failed <= http_errors_warning * requests)
  combine: worst
  for: short_window
  recover-for: 30s
http-service/latency:
  symptom: true
  unit: seconds
  queries:
    targets: count(up{job="${http_job}"})
    requests: sum(rate(http_server_request_duration_seconds_count{job="${http_job}",http_route!~"${http_ignored}"}[5m])) or sum(rate(http_request_duration_seconds_count{job="${http_job}",path!~"${http_ignored}",handler!~"${http_ignored}",endpoint!~"${http_ignored}"}[5m])) or sum(rate(flask_http_request_duration_seconds_count{job="${http_job}",path!~"${http_ignored}"}[5m]))
    seconds: sum(rate(http_server_request_duration_seconds_sum{job="${http_job}",http_route!~"${http_ignored}"}[5m])) or sum(rate(http_request_duration_seconds_sum{job="${http_job}",path!~"${http_ignored}",handler!~"${http_ignored}",endpoint!~"${http_ignored}"}[5m])) or sum(rate(flask_http_request_duration_seconds_sum{job="${http_job}",path!~"${http_ignored}"}[5m]))
    recent_requests: sum(increase(http_server_request_duration_seconds_count{job="${http_job}",http_route!~"${http_ignored}"}[${short_window}])) or sum(increase(http_request_duration_seconds_count{job="${http_job}",path!~"${http_ignored}",handler!~"${http_ignored}",endpoint!~"${http_ignored}"}[${short_window}])) or sum(increase(flask_http_request_duration_seconds_count{job="${http_job}",path!~"${http_ignored}"}[${short_window}]))
    recent_seconds: sum(increase(http_server_request_duration_seconds_sum{job="${http_job}",http_route!~"${http_ignored}"}[${short_window}])) or sum(increase(http_request_duration_seconds_sum{job="${http_job}",path!~"${http_ignored}",handler!~"${http_ignored}",endpoint!~"${http_ignored}"}[${short_window}])) or sum(increase(flask_http_request_duration_seconds_sum{job="${http_job}",path!~"${http_ignored}"}[${short_window}]))
  by: []
  absent: 0
  value: (recent_seconds + max(0, 5 - recent_requests) * seconds / max(requests, 0.001)) / max(5, recent_requests)
  idle: requests < 0.1 || (recent_requests <= 0 && value <= http_latency)
  healthy: value <= http_latency || seconds <= 0.2 * http_latency * requests
  else: warning
  silent: unknown
  for: 1m
http-service/restarts: {}
ingress-nginx-trends/errors:
  symptom: true
  unit: requests a second
  queries:
    requests: sum by (namespace, ingress) (label_replace(rate(nginx_ingress_controller_requests{job="${ingress_job}",ingress!=""}[5m]), "namespace", "$1", "exported_namespace", "(.+)"))
    failed: sum by (namespace, ingress) (label_replace(rate(nginx_ingress_controller_requests{job="${ingress_job}",ingress!="",status=~"5.*"}[5m]), "namespace", "$1", "exported_namespace", "(.+)"))
    earlier: sum by (namespace, ingress) (label_replace(rate(nginx_ingress_controller_requests{job="${ingress_job}",ingress!="",status=~"5.*"}[5m] offset 5m), "namespace", "$1", "exported_namespace", "(.+)"))
    abandoned: sum by (namespace, ingress) (label_replace(rate(nginx_ingress_controller_requests{job="${ingress_job}",ingress!="",status="499"}[5m]), "namespace", "$1", "exported_namespace", "(.+)"))
    recent_requests: sum by (namespace, ingress) (label_replace(increase(nginx_ingress_controller_requests{job="${ingress_job}",ingress!=""}[${short_window}]), "namespace", "$1", "exported_namespace", "(.+)"))
    recent_failed: sum by (namespace, ingress) (label_replace(increase(nginx_ingress_controller_requests{job="${ingress_job}",ingress!="",status=~"5.*"}[${short_window}]), "namespace", "$1", "exported_namespace", "(.+)"))
    scrapes: max(count_over_time(up{job="${ingress_job}"}[${short_window}]))
  by: [namespace, ingress]
  voters: 0
  absent: 0
  value: max(failed, abandoned)
  idle: (recent_requests <= 0 && value < 0.02) || (scrapes >= 2 && requests >= 0.3 && recent_requests < 5 && recent_failed <= 0 && value <= failed)
  healthy: (failed < 0.02 || failed <= 0.1 * ingress_errors * requests || (recent_requests >= 5 && recent_failed <= ingress_errors * recent_requests) || (recent_failed < 5 && (failed <= ingress_errors * requests || (failed < 0.3 * requests && earlier <= ingress_errors * requests)))) && abandoned < max(0.9 * requests, 0.1)
  warning: (recent_requests >= 5 && recent_failed < 0.5 * recent_requests) || (recent_requests < 5 && failed < 0.5 * requests)
  combine: worst
  for: short_window
ingress-nginx-trends/latency:
  symptom: true
  unit: seconds
  queries:
    requests: sum by (namespace, ingress) (label_replace(rate(nginx_ingress_controller_request_duration_seconds_count{job="${ingress_job}",ingress!="",status!="101"}[5m]), "namespace", "$1", "exported_namespace", "(.+)"))
    seconds: sum by (namespace, ingress) (label_replace(rate(nginx_ingress_controller_request_duration_seconds_sum{job="${ingress_job}",ingress!="",status!="101"}[5m]), "namespace", "$1", "exported_namespace", "(.+)"))
    recent_requests: sum by (namespace, ingress) (label_replace(increase(nginx_ingress_controller_request_duration_seconds_count{job="${ingress_job}",ingress!="",status!="101"}[${short_window}]), "namespace", "$1", "exported_namespace", "(.+)"))
    recent_seconds: sum by (namespace, ingress) (label_replace(increase(nginx_ingress_controller_request_duration_seconds_sum{job="${ingress_job}",ingress!="",status!="101"}[${short_window}]), "namespace", "$1", "exported_namespace", "(.+)"))
  by: [namespace, ingress]
  voters: 0
  absent: 0
  value: (recent_seconds + max(0, 5 - recent_requests) * seconds / max(requests, 0.001)) / max(5, recent_requests)
  idle: requests < 0.1 || (recent_requests <= 0 && value <= ingress_latency)
  healthy: value <= ingress_latency || seconds <= 0.2 * ingress_latency * requests
  else: warning
  combine: worst
  for: 2m
istio-services/calls:
  symptom: true
  unit: ratio
  queries:
    requests: sum by (source_workload, destination_workload_namespace) (rate(istio_requests_total{reporter=~"source|waypoint",destination_workload="${name}"}[5m]))
    failed: sum by (source_workload, destination_workload_namespace) (rate(istio_requests_total{reporter=~"source|waypoint",destination_workload="${name}",response_code=~"5.."}[5m]) or rate(istio_requests_total{reporter=~"source|waypoint",destination_workload="${name}",grpc_response_status=~"2|4|13|14|15"}[5m]))
    recent_requests: sum by (source_workload, destination_workload_namespace) (increase(istio_requests_total{reporter=~"source|waypoint",destination_workload="${name}"}[${short_window}]))
    recent_failed: sum by (source_workload, destination_workload_namespace) (increase(istio_requests_total{reporter=~"source|waypoint",destination_workload="${name}",response_code=~"5.."}[${short_window}]) or increase(istio_requests_total{reporter=~"source|waypoint",destination_workload="${name}",grpc_response_status=~"2|4|13|14|15"}[${short_window}]))
  by: source_workload
  join-on: [source_workload, destination_workload_namespace]
  voters: 0
  absent: 0
  value: max(recent_failed / max(5, recent_requests), min(failed / max(requests, 0.001), 5 - recent_requests))
  idle: requests <= 0 || (recent_requests <= 0 && failed <= 0.01)
  healthy: value <= calls_errors_healthy || failed <= max(0.01, calls_errors_healthy * requests)
  warning: value <= calls_errors_warning || (recent_failed < 5 && failed <= calls_errors_warning * requests)
  combine: worst
  for: 30s
  recover-for: 30s
istio-services/abandoned:
  symptom: true
  unit: ratio
  queries:
    requests: sum by (source_workload, destination_workload_namespace) (increase(istio_requests_total{reporter=~"source|waypoint",destination_workload="${name}"}[${short_window}]))
    abandoned: sum by (source_workload, destination_workload_namespace) (increase(istio_requests_total{reporter=~"source|waypoint",destination_workload="${name}",response_code="0"}[${short_window}]))
  by: source_workload
  join-on: [source_workload, destination_workload_namespace]
  voters: 0
  absent: 0
  value: abandoned / max(requests, 10)
  suppress:
    PAN-091: the divisor is at least 10
  healthy: value < 0.9
  combine: worst
  for: 1m
istio-services/call-latency:
  symptom: true
  unit: seconds
  queries:
    requests: sum by (source_workload, destination_workload_namespace) (rate(istio_request_duration_milliseconds_count{reporter=~"source|waypoint",destination_workload="${name}",request_protocol="http",response_code!="101"}[5m]))
    seconds: sum by (source_workload, destination_workload_namespace) (rate(istio_request_duration_milliseconds_sum{reporter=~"source|waypoint",destination_workload="${name}",request_protocol="http",response_code!="101"}[5m])) / 1000
    recent_requests: sum by (source_workload, destination_workload_namespace) (increase(istio_request_duration_milliseconds_count{reporter=~"source|waypoint",destination_workload="${name}",request_protocol="http",response_code!="101"}[${short_window}]))
    recent_seconds: sum by (source_workload, destination_workload_namespace) (increase(istio_request_duration_milliseconds_sum{reporter=~"source|waypoint",destination_workload="${name}",request_protocol="http",response_code!="101"}[${short_window}])) / 1000
  by: source_workload
  join-on: [source_workload, destination_workload_namespace]
  voters: 0
  absent: 0
  value: (recent_seconds + max(0, 5 - recent_requests) * seconds / max(requests, 0.001)) / max(5, recent_requests)
  idle: requests < 0.1 || (recent_requests <= 0 && value <= calls_latency)
  healthy: value <= calls_latency || seconds <= 0.2 * calls_latency * requests
  else: warning
  combine: worst
  for: 1m
istio-services/traffic:
  unit: calls a second
  queries:
    usual:
    - sum(avg_over_time(sum by (source_workload) (rate(istio_requests_total{reporter=~"source|waypoint",destination_workload="${name}"}[5m]))[1d:10m]) unless on (source_workload) label_replace( max_over_time(count by (destination_workload) (istio_requests_total{reporter=~"source|waypoint"})[1d:10m]) unless sum by (destination_workload) (rate(istio_requests_total{reporter=~"source|waypoint"}[3m])) > 0, "source_workload", "$1", "destination_workload", "(.+)"))
    - vector(0)
    current: sum(rate(istio_requests_total{reporter=~"source|waypoint",destination_workload="${name}"}[3m]))
    yesterday: sum(rate(istio_requests_total{reporter=~"source|waypoint",destination_workload="${name}"}[10m] offset 1d))
    hours_before: count_over_time(sum(istio_requests_total{reporter=~"source|waypoint",destination_workload="${name}"})[1d:1h] offset 1d)
  by: []
  join-on: []
  absent: 0
  value: current
  healthy: current > 0 || usual < calls_steady || (hours_before > 0 && yesterday < calls_steady)
  silent: unknown
  else: unknown
  for: 1m
istio-trends/errors:
  symptom: true
  unit: requests a second
  queries:
    requests: sum by (destination_service) (rate(istio_requests_total{reporter="source",destination_service!="unknown"}[5m]))
    failed: sum by (destination_service) (rate(istio_requests_total{reporter="source",destination_service!="unknown",response_code=~"5.."}[5m]) or rate(istio_requests_total{reporter="source",destination_service!="unknown",grpc_response_status=~"2|4|13|14|15"}[5m]))
    earlier: sum by (destination_service) (rate(istio_requests_total{reporter="source",destination_service!="unknown",response_code=~"5.."}[5m] offset 5m) or rate(istio_requests_total{reporter="source",destination_service!="unknown",grpc_response_status=~"2|4|13|14|15"}[5m] offset 5m))
    abandoned: sum by (destination_service) (rate(istio_requests_total{reporter="source",destination_service!="unknown",response_code="0"}[5m]))
    recent_requests: sum by (destination_service) (increase(istio_requests_total{reporter="source",destination_service!="unknown"}[${short_window}]))
    recent_failed: sum by (destination_service) (increase(istio_requests_total{reporter="source",destination_service!="unknown",response_code=~"5.."}[${short_window}]) or increase(istio_requests_total{reporter="source",destination_service!="unknown",grpc_response_status=~"2|4|13|14|15"}[${short_window}]))
    scrapes: max(count_over_time(up{job="${istiod_job}"}[${short_window}]))
  by: destination_service
  voters: any
  absent: 0
  value: max(failed, abandoned)
  idle: (recent_requests <= 0 && value < 0.02) || (scrapes >= 2 && requests >= 0.3 && recent_requests < 5 && recent_failed <= 0 && value <= failed)
  healthy: (failed < 0.02 || failed <= 0.1 * istio_errors * requests || (recent_requests >= 5 && recent_failed <= istio_errors * recent_requests) || (recent_failed < 5 && (failed <= istio_errors * requests || (failed < 0.3 * requests && earlier <= istio_errors * requests)))) && abandoned < max(0.9 * requests, 0.1)
  warning: (recent_requests >= 5 && recent_failed < 0.5 * recent_requests) || (recent_requests < 5 && failed < 0.5 * requests)
  combine: worst
  for: short_window
istio-trends/latency:
  symptom: true
  unit: seconds
  queries:
    services: sum by (destination_service) (rate(istio_requests_total{reporter="source",destination_service!="unknown"}[5m]))
    requests: sum by (destination_service) (rate(istio_request_duration_milliseconds_count{reporter="source",destination_service!="unknown",request_protocol="http",response_code!="101"}[5m]))
    seconds: sum by (destination_service) (rate(istio_request_duration_milliseconds_sum{reporter="source",destination_service!="unknown",request_protocol="http",response_code!="101"}[5m])) / 1000
    recent_requests: sum by (destination_service) (increase(istio_request_duration_milliseconds_count{reporter="source",destination_service!="unknown",request_protocol="http",response_code!="101"}[${short_window}]))
    recent_seconds: sum by (destination_service) (increase(istio_request_duration_milliseconds_sum{reporter="source",destination_service!="unknown",request_protocol="http",response_code!="101"}[${short_window}])) / 1000
  by: destination_service
  voters: any
  absent: 0
  value: (recent_seconds + max(0, 5 - recent_requests) * seconds / max(requests, 0.001)) / max(5, recent_requests)
  idle: requests < 0.1 || (recent_requests <= 0 && value <= istio_latency)
  healthy: value <= istio_latency || seconds <= 0.2 * istio_latency * requests
  else: warning
  combine: worst
  for: 2m
jvm-service-trends/errors:
  symptom: true
  unit: ratio
  queries:
    running: up{job="${service_job}"}
    requests: sum by (instance) (rate(http_server_requests_seconds_count{job="${service_job}",uri!~"/actuator.*|/q/.*|/health.*|/metrics"}[5m]))
    failed: sum by (instance) (rate(http_server_requests_seconds_count{job="${service_job}",status=~"5..",uri!~"/actuator.*|/q/.*|/health.*|/metrics"}[5m]))
    recent_requests: sum by (instance) (increase(http_server_requests_seconds_count{job="${service_job}",uri!~"/actuator.*|/q/.*|/health.*|/metrics"}[${short_window}]))
    recent_failed: sum by (instance) (increase(http_server_requests_seconds_count{job="${service_job}",status=~"5..",uri!~"/actuator.*|/q/.*|/health.*|/metrics"}[${short_window}]))
    scrapes: max(count_over_time(up{job="${service_job}"}[${short_window}]))
  absent: 0
  value: failed / max(requests, 0.01)
  valid: running == 1
  idle: (recent_requests <= 0 && failed <= 0.01) || (scrapes >= 2 && requests >= 0.3 && recent_requests < 5 && recent_failed <= 0)
  healthy: failed <= 0.01 || value <= service_errors_healthy || (recent_requests >= 5 && recent_failed <= service_errors_healthy * recent_requests)
  warning: value <= service_errors_warning || (recent_requests >= 5 && recent_failed <= service_errors_warning * recent_requests)
  combine:
    healthy: all
    warning: service_needed
  for: 2m
jvm-service-trends/requests:
  symptom: true
  unit: ratio
  queries:
    targets: count(up{job="${service_job}"})
    requests: sum by (instance) (rate(http_server_requests_seconds_count{job="${service_job}",uri!~"/actuator.*|/q/.*|/health.*|/metrics"}[5m]))
    failed: sum by (instance) (rate(http_server_requests_seconds_count{job="${service_job}",status=~"5..",uri!~"/actuator.*|/q/.*|/health.*|/metrics"}[5m]))
    recent_requests: sum by (instance) (increase(http_server_requests_seconds_count{job="${service_job}",uri!~"/actuator.*|/q/.*|/health.*|/metrics"}[${short_window}]))
    recent_failed: sum by (instance) (increase(http_server_requests_seconds_count{job="${service_job}",status=~"5..",uri!~"/actuator.*|/q/.*|/health.*|/metrics"}[${short_window}]))
    scrapes: max(count_over_time(up{job="${service_job}"}[${short_window}]))
  by: []
  fold: sum
  absent: 0
  value: max(recent_failed / max(5, recent_requests), min(failed / max(requests, 0.001), 5 - recent_requests))
  idle: (recent_requests <= 0 && failed <= 0.01) || (scrapes >= 2 && requests >= 0.3 && recent_requests < 5 && recent_failed <= 0)
  healthy: value <= service_errors_healthy || failed <= max(0.01, service_errors_healthy * requests)
  warning: value <= service_errors_warning || (recent_failed < 5 && failed <= service_errors_warning * requests)
  silent: unknown
  for: requests_hold
  recover-for: 30s
jvm-service-trends/callers:
  symptom: true
  unit: ratio
  queries:
    requests: sum by (job) (rate(http_client_requests_seconds_count{client_name=~"(${service_job}|${service_names})([.][^.]+[.]svc([.].+)?)?",client_name=~"[^.].*"}[5m])) or sum by (job) (rate(http_client_request_duration_seconds_count{server_address=~"(${service_job}|${service_names})([.][^.]+[.]svc([.].+)?)?",server_address=~"[^.].*"}[5m]))
    failed: sum by (job) (rate(http_client_requests_seconds_count{client_name=~"(${service_job}|${service_names})([.][^.]+[.]svc([.].+)?)?",client_name=~"[^.].*",status=~"5..|CLIENT_ERROR|IO_ERROR"}[5m])) or sum by (job) (rate(http_client_request_duration_seconds_count{server_address=~"(${service_job}|${service_names})([.][^.]+[.]svc([.].+)?)?",server_address=~"[^.].*",error_type!~"|4.."}[5m]))
    recent_requests: sum by (job) (increase(http_client_requests_seconds_count{client_name=~"(${service_job}|${service_names})([.][^.]+[.]svc([.].+)?)?",client_name=~"[^.].*"}[${short_window}])) or sum by (job) (increase(http_client_request_duration_seconds_count{server_address=~"(${service_job}|${service_names})([.][^.]+[.]svc([.].+)?)?",server_address=~"[^.].*"}[${short_window}]))
    recent_failed: sum by (job) (increase(http_client_requests_seconds_count{client_name=~"(${service_job}|${service_names})([.][^.]+[.]svc([.].+)?)?",client_name=~"[^.].*",status=~"5..|CLIENT_ERROR|IO_ERROR"}[${short_window}])) or sum by (job) (increase(http_client_request_duration_seconds_count{server_address=~"(${service_job}|${service_names})([.][^.]+[.]svc([.].+)?)?",server_address=~"[^.].*",error_type!~"|4.."}[${short_window}]))
    scrapes: max(count_over_time(up{job="${service_job}"}[${short_window}]))
  by: job
  voters: 0
  absent: 0
  value: max(recent_failed / max(5, recent_requests), min(failed / max(requests, 0.001), 5 - recent_requests))
  idle: (recent_requests <= 0 && failed <= 0.01) || (scrapes >= 2 && requests >= 0.3 && recent_requests < 5 && recent_failed <= 0)
  healthy: value <= service_errors_healthy || failed <= max(0.01, service_errors_healthy * requests)
  warning: value <= service_errors_warning || (recent_failed < 5 && failed <= service_errors_warning * requests)
  combine: worst
  for: short_window
  recover-for: 30s
jvm-service-trends/latency:
  symptom: true
  unit: seconds
  queries:
    targets: count(up{job="${service_job}"})
    requests: sum(rate(http_server_requests_seconds_count{job="${service_job}",uri!~"/actuator.*|/q/.*|/health.*|/metrics"}[5m]))
    seconds: sum(rate(http_server_requests_seconds_sum{job="${service_job}",uri!~"/actuator.*|/q/.*|/health.*|/metrics"}[5m]))
    recent_requests: sum(increase(http_server_requests_seconds_count{job="${service_job}",uri!~"/actuator.*|/q/.*|/health.*|/metrics"}[${short_window}]))
    recent_seconds: sum(increase(http_server_requests_seconds_sum{job="${service_job}",uri!~"/actuator.*|/q/.*|/health.*|/metrics"}[${short_window}]))
  by: []
  absent: 0
  value: (recent_seconds + max(0, 5 - recent_requests) * seconds / max(requests, 0.001)) / max(5, recent_requests)
  idle: requests < 0.1 || (recent_requests <= 0 && value <= service_latency)
  healthy: value <= service_latency || seconds <= 0.2 * service_latency * requests
  else: warning
  silent: unknown
  for: 1m
jvm-service-trends/restarts: {}
kafka-exporter/unconsumed: {}
keycloak-trends/errors:
  symptom: true
  unit: requests a second
  queries:
    requests: sum by (job) (rate(http_server_requests_seconds_count{job="${keycloak_job}",uri!~"/resources/.*|/health.*|/metrics"}[5m]))
    failed: sum by (job) (rate(http_server_requests_seconds_count{job="${keycloak_job}",uri!~"/resources/.*|/health.*|/metrics",status=~"5.."}[5m]))
    recent_requests: sum by (job) (increase(http_server_requests_seconds_count{job="${keycloak_job}",uri!~"/resources/.*|/health.*|/metrics"}[${short_window}]))
    recent_failed: sum by (job) (increase(http_server_requests_seconds_count{job="${keycloak_job}",uri!~"/resources/.*|/health.*|/metrics",status=~"5.."}[${short_window}]))
    scrapes: max(count_over_time(up{job="${keycloak_job}"}[${short_window}]))
  by: job
  voters: 0
  absent: 0
  value: failed
  idle: (recent_requests <= 0 && value < 0.02) || (scrapes >= 2 && requests >= 0.3 && recent_requests < 5 && recent_failed <= 0)
  healthy: failed < 0.02 || failed <= 0.1 * keycloak_errors * requests || (recent_requests >= 5 && recent_failed <= keycloak_errors * recent_requests) || (recent_failed < 5 && failed <= keycloak_errors * requests)
  warning: (recent_requests >= 5 && recent_failed < 0.5 * recent_requests) || (recent_requests < 5 && failed < 0.5 * requests)
  combine: worst
  for: short_window
keycloak-trends/latency:
  symptom: true
  unit: seconds
  queries:
    requests: sum by (job) (rate(http_server_requests_seconds_count{job="${keycloak_job}",uri!~"/resources/.*|/health.*|/metrics"}[5m]))
    seconds: sum by (job) (rate(http_server_requests_seconds_sum{job="${keycloak_job}",uri!~"/resources/.*|/health.*|/metrics"}[5m]))
    recent_requests: sum by (job) (increase(http_server_requests_seconds_count{job="${keycloak_job}",uri!~"/resources/.*|/health.*|/metrics"}[${short_window}]))
    recent_seconds: sum by (job) (increase(http_server_requests_seconds_sum{job="${keycloak_job}",uri!~"/resources/.*|/health.*|/metrics"}[${short_window}]))
  by: job
  voters: 0
  absent: 0
  value: (recent_seconds + max(0, 5 - recent_requests) * seconds / max(requests, 0.001)) / max(5, recent_requests)
  idle: requests < 0.1 || (recent_requests <= 0 && value <= keycloak_latency)
  healthy: value <= keycloak_latency || seconds <= 0.2 * keycloak_latency * requests
  else: warning
  combine: worst
  for: 2m
kubernetes-api-trends/budget:
  symptom: true
  queries:
    answers_5m: sum(rate(apiserver_request_total{job="${kubernetes_api_job}"}[5m]))
    failures_5m: sum(rate(apiserver_request_total{job="${kubernetes_api_job}",code=~"5.."}[5m]))
    answers_1h: sum(rate(apiserver_request_total{job="${kubernetes_api_job}"}[1h]))
    failures_1h: sum(rate(apiserver_request_total{job="${kubernetes_api_job}",code=~"5.."}[1h]))
  by: []
  absent: 0
  value: failures_5m
  idle: answers_5m <= 0
  healthy: failures_5m <= 14.4 * kubernetes_budget * answers_5m || failures_1h <= 14.4 * kubernetes_budget * answers_1h
  for: 2m
kubernetes-api-trends/terminated:
  symptom: true
  queries:
    answers: sum by (instance) (rate(apiserver_request_total{job="${kubernetes_api_job}"}[10m]))
    given_up: sum by (instance) (rate(apiserver_request_terminations_total{job="${kubernetes_api_job}"}[10m]))
  absent: 0
  value: given_up
  healthy: given_up <= 0.2 * (answers + given_up)
  else: warning
  combine: worst
  for: 5m
kubernetes-trends/failures:
  queries:
    answers: sum by (instance) (rate(apiserver_request_total{job="${kubernetes_api_job}"}[5m]))
    failures: sum by (instance) (rate(apiserver_request_total{job="${kubernetes_api_job}",code=~"5.."}[5m]))
  absent: 0
  healthy: failures <= 0.03 * answers || failures < 0.02
  warning: failures <= 0.5 * answers
  combine:
    healthy: all
    warning: any
  for: 2m
linkerd-services/calls:
  symptom: true
  unit: ratio
  queries:
    requests: label_replace(sum by (deployment, dst_namespace) (rate(response_total{direction="outbound",dst_deployment="${name}"}[5m])), "deployment", "others", "deployment", "")
    failed: label_replace(sum by (deployment, dst_namespace) (rate(response_total{direction="outbound",dst_deployment="${name}",classification="failure"}[5m])), "deployment", "others", "deployment", "")
    recent_requests: label_replace(sum by (deployment, dst_namespace) (increase(response_total{direction="outbound",dst_deployment="${name}"}[${short_window}])), "deployment", "others", "deployment", "")
    recent_failed: label_replace(sum by (deployment, dst_namespace) (increase(response_total{direction="outbound",dst_deployment="${name}",classification="failure"}[${short_window}])), "deployment", "others", "deployment", "")
  by: deployment
  join-on: [deployment, dst_namespace]
  voters: 0
  absent: 0
  value: max(recent_failed / max(5, recent_requests), min(failed / max(requests, 0.001), 5 - recent_requests))
  idle: requests <= 0 || (recent_requests <= 0 && failed <= 0.01)
  healthy: value <= calls_errors_healthy || failed <= max(0.01, calls_errors_healthy * requests)
  warning: value <= calls_errors_warning || (recent_failed < 5 && failed <= calls_errors_warning * requests)
  combine: worst
  for: 30s
  recover-for: 30s
linkerd-services/call-latency:
  symptom: true
  unit: seconds
  queries:
    requests: label_replace(sum by (deployment, dst_namespace) (rate(response_latency_ms_count{direction="outbound",dst_deployment="${name}"}[5m])), "deployment", "others", "deployment", "")
    seconds: label_replace(sum by (deployment, dst_namespace) (rate(response_latency_ms_sum{direction="outbound",dst_deployment="${name}"}[5m])), "deployment", "others", "deployment", "") / 1000
    recent_requests: label_replace(sum by (deployment, dst_namespace) (increase(response_latency_ms_count{direction="outbound",dst_deployment="${name}"}[${short_window}])), "deployment", "others", "deployment", "")
    recent_seconds: label_replace(sum by (deployment, dst_namespace) (increase(response_latency_ms_sum{direction="outbound",dst_deployment="${name}"}[${short_window}])), "deployment", "others", "deployment", "") / 1000
  by: deployment
  join-on: [deployment, dst_namespace]
  voters: 0
  absent: 0
  value: (recent_seconds + max(0, 5 - recent_requests) * seconds / max(requests, 0.001)) / max(5, recent_requests)
  idle: requests < 0.1 || (recent_requests <= 0 && value <= calls_latency)
  healthy: value <= calls_latency || seconds <= 0.2 * calls_latency * requests
  else: warning
  combine: worst
  for: 1m
linkerd-services/traffic:
  unit: calls a second
  queries:
    usual:
    - sum(avg_over_time(sum by (deployment) (rate(response_total{direction="outbound",dst_deployment="${name}"}[5m]))[1d:10m]) unless on (deployment) label_replace( max_over_time(count by (dst_deployment) (response_total{direction="outbound"})[1d:10m]) unless sum by (dst_deployment) (rate(response_total{direction="outbound"}[3m])) > 0, "deployment", "$1", "dst_deployment", "(.+)"))
    - vector(0)
    current: sum(rate(response_total{direction="outbound",dst_deployment="${name}"}[3m]))
    yesterday: sum(rate(response_total{direction="outbound",dst_deployment="${name}"}[10m] offset 1d))
    hours_before: count_over_time(sum(response_total{direction="outbound",dst_deployment="${name}"})[1d:1h] offset 1d)
  by: []
  join-on: []
  absent: 0
  value: current
  healthy: current > 0 || usual < calls_steady || (hours_before > 0 && yesterday < calls_steady)
  silent: unknown
  else: unknown
  for: 1m
linkerd-services/endpoints: {}
linux-host-trends/remounted: {}
linux-host/space-low: {}
linux-host/writable:
  queries:
    fixed: node_filesystem_readonly{job="${host_job}",mountpoint!~"${read_only}|.*/[.]zfs/snapshot/.*",fstype!~"tmpfs|ramfs|squashfs|iso9660|erofs|overlay|nsfs|fuse.*"}
    image: node_filesystem_readonly{job="${host_job}",mountpoint="/",fstype="ext2"}
    total: node_filesystem_size_bytes{job="${host_job}",mountpoint="/",device=~"/dev/dm-0|/dev/root"}
  join-on:
  - instance
  - mountpoint
  absent: 0
  value: fixed
  healthy: fixed <= image || (total != 0 && total <= 2e9)
  combine: worst
  for: 1m
loki-trends/writes:
  symptom: true
  queries:
    itself: max(up{job=~"${loki_job}"})
    all: sum(rate(loki_request_duration_seconds_count{job=~"${loki_job}",route=~".*push|otlp.*"}[5m]))
    failed: sum(rate(loki_request_duration_seconds_count{job=~"${loki_job}",route=~".*push|otlp.*",status_code=~"5.."}[5m]))
    recent_requests: sum(increase(loki_request_duration_seconds_count{job=~"${loki_job}",route=~".*push|otlp.*"}[${short_window}]))
    recent_failed: sum(increase(loki_request_duration_seconds_count{job=~"${loki_job}",route=~".*push|otlp.*",status_code=~"5.."}[${short_window}]))
  absent: 0
  value: failed
  idle: recent_requests <= 0 && failed <= 0.02
  healthy: failed <= 0.02 || (failed <= loki_errors * all && (recent_failed < 5 || recent_failed <= 0.15 * recent_requests || failed <= 0.01 * all)) || (recent_requests >= 5 && recent_failed <= loki_errors * recent_requests)
  for: short_window
  recover-for: 30s
loki-trends/reads:
  symptom: true
  queries:
    itself: max(up{job=~"${loki_job}"})
    all: sum(rate(loki_request_duration_seconds_count{job=~"${loki_job}",route=~"loki_api_v1_(query|label|series).*"}[5m]))
    failed: sum(rate(loki_request_duration_seconds_count{job=~"${loki_job}",route=~"loki_api_v1_(query|label|series).*",status_code=~"5.."}[5m]))
    recent_requests: sum(increase(loki_request_duration_seconds_count{job=~"${loki_job}",route=~"loki_api_v1_(query|label|series).*"}[${short_window}]))
    recent_failed: sum(increase(loki_request_duration_seconds_count{job=~"${loki_job}",route=~"loki_api_v1_(query|label|series).*",status_code=~"5.."}[${short_window}]))
  absent: 0
  value: failed
  idle: recent_requests <= 0 && failed <= 0.02
  healthy: failed <= 0.02 || (failed <= loki_errors * all && (recent_failed < 5 || recent_failed <= 0.15 * recent_requests || failed <= 0.01 * all)) || (recent_requests >= 5 && recent_failed <= loki_errors * recent_requests)
  for: short_window
  recover-for: 30s
loki-trends/write-latency:
  symptom: true
  unit: seconds
  queries:
    itself: max(up{job=~"${loki_job}"})
    requests: sum(rate(loki_request_duration_seconds_count{job=~"${loki_job}",route=~".*push|otlp.*"}[5m]))
    seconds: sum(rate(loki_request_duration_seconds_sum{job=~"${loki_job}",route=~".*push|otlp.*"}[5m]))
    recent_requests: sum(increase(loki_request_duration_seconds_count{job=~"${loki_job}",route=~".*push|otlp.*"}[${short_window}]))
    recent_seconds: sum(increase(loki_request_duration_seconds_sum{job=~"${loki_job}",route=~".*push|otlp.*"}[${short_window}]))
  absent: 0
  value: (recent_seconds + max(0, 5 - recent_requests) * seconds / max(requests, 0.001)) / max(5, recent_requests)
  idle: requests < 0.1 || (recent_requests <= 0 && value <= loki_write_latency)
  healthy: value <= loki_write_latency || seconds <= 0.2 * loki_write_latency * requests
  else: warning
  for: 2m
loki-trends/read-latency:
  symptom: true
  unit: seconds
  queries:
    itself: max(up{job=~"${loki_job}"})
    requests: sum(rate(loki_request_duration_seconds_count{job=~"${loki_job}",route=~"loki_api_v1_(query|label|series).*"}[5m]))
    seconds: sum(rate(loki_request_duration_seconds_sum{job=~"${loki_job}",route=~"loki_api_v1_(query|label|series).*"}[5m]))
    recent_requests: sum(increase(loki_request_duration_seconds_count{job=~"${loki_job}",route=~"loki_api_v1_(query|label|series).*"}[${short_window}]))
    recent_seconds: sum(increase(loki_request_duration_seconds_sum{job=~"${loki_job}",route=~"loki_api_v1_(query|label|series).*"}[${short_window}]))
  absent: 0
  value: (recent_seconds + max(0, 5 - recent_requests) * seconds / max(requests, 0.001)) / max(5, recent_requests)
  idle: requests < 0.1 || (recent_requests <= 0 && value <= loki_read_latency)
  healthy: value <= loki_read_latency || seconds <= 0.2 * loki_read_latency * requests
  else: warning
  for: 2m
mimir-trends/requests:
  symptom: true
  unit: ratio
  queries:
    running:
    - group by (instance, route) (cortex_request_duration_seconds_count{job="${mimir_job}",route!~"ready|metrics|debug_.*|.*_(Process|QuerierLoop|FrontendLoop)|/(frontend|schedulerpb)[.].*"})
    - up{job="${mimir_job}"}
    requests: sum by (instance, route) (rate(cortex_request_duration_seconds_count{job="${mimir_job}",route!~"ready|metrics|debug_.*|.*_(Process|QuerierLoop|FrontendLoop)|/(frontend|schedulerpb)[.].*"}[5m]))
    failed: sum by (instance, route) (rate(cortex_request_duration_seconds_count{job="${mimir_job}",route!~"ready|metrics|debug_.*|.*_(Process|QuerierLoop|FrontendLoop)|/(frontend|schedulerpb)[.].*",status_code=~"5.."}[5m])) or 0 * sum by (instance, route) (rate(cortex_request_duration_seconds_count{job="${mimir_job}",route!~"ready|metrics|debug_.*|.*_(Process|QuerierLoop|FrontendLoop)|/(frontend|schedulerpb)[.].*"}[5m]))
    recent_requests: sum by (instance, route) (increase(cortex_request_duration_seconds_count{job="${mimir_job}",route!~"ready|metrics|debug_.*|.*_(Process|QuerierLoop|FrontendLoop)|/(frontend|schedulerpb)[.].*"}[${short_window}]))
    recent_failed: sum by (instance, route) (increase(cortex_request_duration_seconds_count{job="${mimir_job}",route!~"ready|metrics|debug_.*|.*_(Process|QuerierLoop|FrontendLoop)|/(frontend|schedulerpb)[.].*",status_code=~"5.."}[${short_window}])) or 0 * sum by (instance, route) (increase(cortex_request_duration_seconds_count{job="${mimir_job}",route!~"ready|metrics|debug_.*|.*_(Process|QuerierLoop|FrontendLoop)|/(frontend|schedulerpb)[.].*"}[${short_window}]))
  join-on: [instance, route]
  absent: 0
  value: failed / max(requests, 0.01)
  valid: running == 1
  idle: recent_requests <= 0 && failed <= 0.01
  healthy: failed <= 0.01 || value <= 0.01 || (recent_requests >= 5 && recent_failed <= 0.01 * recent_requests)
  warning: value <= 0.1
  for: 2m
mimir-trends/all-requests:
  symptom: true
  unit: ratio
  queries:
    targets: count(up{job="${mimir_job}"})
    requests: sum by (instance, route) (rate(cortex_request_duration_seconds_count{job="${mimir_job}",route!~"ready|metrics|debug_.*|.*_(Process|QuerierLoop|FrontendLoop)|/(frontend|schedulerpb)[.].*"}[5m]))
    failed: sum by (instance, route) (rate(cortex_request_duration_seconds_count{job="${mimir_job}",route!~"ready|metrics|debug_.*|.*_(Process|QuerierLoop|FrontendLoop)|/(frontend|schedulerpb)[.].*",status_code=~"5.."}[5m])) or 0 * sum by (instance, route) (rate(cortex_request_duration_seconds_count{job="${mimir_job}",route!~"ready|metrics|debug_.*|.*_(Process|QuerierLoop|FrontendLoop)|/(frontend|schedulerpb)[.].*"}[5m]))
    recent_requests: sum by (instance, route) (increase(cortex_request_duration_seconds_count{job="${mimir_job}",route!~"ready|metrics|debug_.*|.*_(Process|QuerierLoop|FrontendLoop)|/(frontend|schedulerpb)[.].*"}[${short_window}]))
    recent_failed: sum by (instance, route) (increase(cortex_request_duration_seconds_count{job="${mimir_job}",route!~"ready|metrics|debug_.*|.*_(Process|QuerierLoop|FrontendLoop)|/(frontend|schedulerpb)[.].*",status_code=~"5.."}[${short_window}])) or 0 * sum by (instance, route) (increase(cortex_request_duration_seconds_count{job="${mimir_job}",route!~"ready|metrics|debug_.*|.*_(Process|QuerierLoop|FrontendLoop)|/(frontend|schedulerpb)[.].*"}[${short_window}]))
  by: []
  fold: sum
  silent: unknown
  absent: 0
  suppress:
    PAN-091: no divisor can be 0
  value: max(recent_failed / max(5, recent_requests), min(failed / max(requests, 0.001), 5 - recent_requests))
  idle: recent_requests <= 0 && failed <= 0.01
  healthy: value <= 0.1 || failed <= 0.01 * targets || (failed <= 0.1 * requests && (recent_failed < 5 || recent_failed <= 0.15 * recent_requests || failed <= 0.01 * requests))
  for: short_window
  recover-for: 30s
mimir-trends/write-latency:
  symptom: true
  unit: seconds
  queries:
    requests: sum by (job) (rate(cortex_request_duration_seconds_count{job="${mimir_job}",route=~".*[Pp]ush|otlp.*"}[5m]))
    seconds: sum by (job) (rate(cortex_request_duration_seconds_sum{job="${mimir_job}",route=~".*[Pp]ush|otlp.*"}[5m]))
    recent_requests: sum by (job) (increase(cortex_request_duration_seconds_count{job="${mimir_job}",route=~".*[Pp]ush|otlp.*"}[${short_window}]))
    recent_seconds: sum by (job) (increase(cortex_request_duration_seconds_sum{job="${mimir_job}",route=~".*[Pp]ush|otlp.*"}[${short_window}]))
  by: job
  voters: 0
  absent: 0
  value: (recent_seconds + max(0, 5 - recent_requests) * seconds / max(requests, 0.001)) / max(5, recent_requests)
  idle: requests < 0.1 || (recent_requests <= 0 && value <= mimir_write_latency)
  healthy: value <= mimir_write_latency || seconds <= 0.2 * mimir_write_latency * requests
  else: warning
  combine: worst
  for: 2m
mimir-trends/read-latency:
  symptom: true
  unit: seconds
  queries:
    requests: sum by (job) (rate(cortex_request_duration_seconds_count{job="${mimir_job}",route=~".*api_v1_query(_range)?"}[5m]))
    seconds: sum by (job) (rate(cortex_request_duration_seconds_sum{job="${mimir_job}",route=~".*api_v1_query(_range)?"}[5m]))
    recent_requests: sum by (job) (increase(cortex_request_duration_seconds_count{job="${mimir_job}",route=~".*api_v1_query(_range)?"}[${short_window}]))
    recent_seconds: sum by (job) (increase(cortex_request_duration_seconds_sum{job="${mimir_job}",route=~".*api_v1_query(_range)?"}[${short_window}]))
  by: job
  voters: 0
  absent: 0
  value: (recent_seconds + max(0, 5 - recent_requests) * seconds / max(requests, 0.001)) / max(5, recent_requests)
  idle: requests < 0.1 || (recent_requests <= 0 && value <= mimir_read_latency)
  healthy: value <= mimir_read_latency || seconds <= 0.2 * mimir_read_latency * requests
  else: warning
  combine: worst
  for: 2m
mysql/locks: {}
mysql/refusing: {}
nats-jetstream/unconsumed: {}
nginx-vts/errors:
  symptom: true
  unit: requests a second
  queries:
    requests: sum by (site) (label_replace(rate(nginx_vts_server_requests_total{job="${nginx_vts_job}",host!="*"}[5m]), "site", "$1", "host", "(.*)"))
    failed: sum by (site) (label_replace(rate(nginx_vts_server_requests_total{job="${nginx_vts_job}",host!="*",code="5xx"}[5m]), "site", "$1", "host", "(.*)"))
    earlier: sum by (site) (label_replace(rate(nginx_vts_server_requests_total{job="${nginx_vts_job}",host!="*",code="5xx"}[5m] offset 5m), "site", "$1", "host", "(.*)"))
    recent_requests: sum by (site) (label_replace(increase(nginx_vts_server_requests_total{job="${nginx_vts_job}",host!="*"}[${short_window}]), "site", "$1", "host", "(.*)"))
    recent_failed: sum by (site) (label_replace(increase(nginx_vts_server_requests_total{job="${nginx_vts_job}",host!="*",code="5xx"}[${short_window}]), "site", "$1", "host", "(.*)"))
    scrapes: max(count_over_time(up{job="${nginx_vts_job}"}[${short_window}]))
  by: site
  voters: 0
  absent: 0
  value: failed
  idle: (recent_requests <= 0 && value < 0.02) || (scrapes >= 2 && requests >= 0.3 && recent_requests < 5 && recent_failed <= 0)
  healthy: failed < 0.02 || failed <= 0.1 * nginx_vts_errors * requests || (recent_requests >= 5 && recent_failed <= nginx_vts_errors * recent_requests) || (recent_failed < 5 && (failed <= nginx_vts_errors * requests || (failed < 0.3 * requests && earlier <= nginx_vts_errors * requests)))
  warning: (recent_requests >= 5 && recent_failed < 0.5 * recent_requests) || (recent_requests < 5 && failed < 0.5 * requests)
  combine: worst
  for: short_window
nginx-vts/upstreams:
  symptom: true
  unit: requests a second
  queries:
    requests: sum by (upstream) (rate(nginx_vts_upstream_requests_total{job="${nginx_vts_job}"}[5m]))
    failed: sum by (upstream) (rate(nginx_vts_upstream_requests_total{job="${nginx_vts_job}",code="5xx"}[5m]))
    earlier: sum by (upstream) (rate(nginx_vts_upstream_requests_total{job="${nginx_vts_job}",code="5xx"}[5m] offset 5m))
    recent_requests: sum by (upstream) (increase(nginx_vts_upstream_requests_total{job="${nginx_vts_job}"}[${short_window}]))
    recent_failed: sum by (upstream) (increase(nginx_vts_upstream_requests_total{job="${nginx_vts_job}",code="5xx"}[${short_window}]))
    scrapes: max(count_over_time(up{job="${nginx_vts_job}"}[${short_window}]))
  by: upstream
  voters: 0
  absent: 0
  value: failed
  idle: (recent_requests <= 0 && value < 0.02) || (scrapes >= 2 && requests >= 0.3 && recent_requests < 5 && recent_failed <= 0)
  healthy: failed < 0.02 || failed <= 0.1 * nginx_vts_errors * requests || (recent_requests >= 5 && recent_failed <= nginx_vts_errors * recent_requests) || (recent_failed < 5 && (failed <= nginx_vts_errors * requests || (failed < 0.3 * requests && earlier <= nginx_vts_errors * requests)))
  else: warning
  combine: worst
  for: short_window
nginx-vts/latency:
  symptom: true
  unit: seconds
  queries:
    requests: sum by (site) (label_replace(rate(nginx_vts_server_requests_total{job="${nginx_vts_job}",host!="*"}[5m]), "site", "$1", "host", "(.*)"))
    seconds: sum by (site) (label_replace(rate(nginx_vts_server_request_seconds_total{job="${nginx_vts_job}",host!="*"}[5m]), "site", "$1", "host", "(.*)"))
    recent_requests: sum by (site) (label_replace(increase(nginx_vts_server_requests_total{job="${nginx_vts_job}",host!="*"}[${short_window}]), "site", "$1", "host", "(.*)"))
    recent_seconds: sum by (site) (label_replace(increase(nginx_vts_server_request_seconds_total{job="${nginx_vts_job}",host!="*"}[${short_window}]), "site", "$1", "host", "(.*)"))
  by: site
  voters: 0
  absent: 0
  value: (recent_seconds + max(0, 5 - recent_requests) * seconds / max(requests, 0.001)) / max(5, recent_requests)
  idle: requests < 0.1 || (recent_requests <= 0 && value <= nginx_vts_latency)
  healthy: value <= nginx_vts_latency || seconds <= 0.2 * nginx_vts_latency * requests
  else: warning
  combine: worst
  for: 2m
patroni-trends/replica-lag: {}
postgres-exporter/locks: {}
postgres-exporter/write-ahead-log: {}
rabbitmq-exporter/unconsumed: {}
rabbitmq-trends/stalled: {}
rabbitmq/unconsumed: {}
rabbitmq/consumers: {}
service-graph/calls:
  symptom: true
  unit: ratio
  queries:
    requests: label_replace(sum by (client) (rate(traces_service_graph_request_total{server="${name}"}[5m])), "client", "others", "client", "")
    failed: label_replace(sum by (client) (rate(traces_service_graph_request_failed_total{server="${name}"}[5m])), "client", "others", "client", "")
    recent_requests: label_replace(sum by (client) (increase(traces_service_graph_request_total{server="${name}"}[${graph_window}])), "client", "others", "client", "")
    recent_failed: label_replace(sum by (client) (increase(traces_service_graph_request_failed_total{server="${name}"}[${graph_window}])), "client", "others", "client", "")
  by: client
  join-on: [client]
  voters: 0
  absent: 0
  value: max(recent_failed / max(5, recent_requests), min(failed / max(requests, 0.001), 5 - recent_requests))
  idle: requests <= 0 || (recent_requests <= 0 && failed <= 0.01)
  healthy: value <= calls_errors_healthy || failed <= max(0.01, calls_errors_healthy * requests)
  warning: value <= calls_errors_warning || (recent_failed < 5 && failed <= calls_errors_warning * requests)
  combine: worst
  for: 30s
  recover-for: 30s
service-graph/call-latency:
  symptom: true
  unit: seconds
  queries:
    requests: label_replace(sum by (client) (rate(traces_service_graph_request_client_seconds_count{server="${name}",client!="user",connection_type!="messaging_system"}[5m]) or rate(traces_service_graph_request_server_seconds_count{server="${name}",client="user"}[5m])), "client", "others", "client", "")
    seconds: label_replace(sum by (client) (rate(traces_service_graph_request_client_seconds_sum{server="${name}",client!="user",connection_type!="messaging_system"}[5m]) or rate(traces_service_graph_request_server_seconds_sum{server="${name}",client="user"}[5m])), "client", "others", "client", "")
    recent_requests: label_replace(sum by (client) (increase(traces_service_graph_request_client_seconds_count{server="${name}",client!="user",connection_type!="messaging_system"}[${graph_window}]) or increase(traces_service_graph_request_server_seconds_count{server="${name}",client="user"}[${graph_window}])), "client", "others", "client", "")
    recent_seconds: label_replace(sum by (client) (increase(traces_service_graph_request_client_seconds_sum{server="${name}",client!="user",connection_type!="messaging_system"}[${graph_window}]) or increase(traces_service_graph_request_server_seconds_sum{server="${name}",client="user"}[${graph_window}])), "client", "others", "client", "")
  by: client
  join-on: [client]
  voters: 0
  absent: 0
  value: (recent_seconds + max(0, 5 - recent_requests) * seconds / max(requests, 0.001)) / max(5, recent_requests)
  idle: requests < 0.1 || (recent_requests <= 0 && value <= calls_latency)
  healthy: value <= calls_latency || seconds <= 0.2 * calls_latency * requests
  else: warning
  combine: worst
  for: 1m
service-graph/traffic:
  unit: calls a second
  queries:
    usual:
    - sum(avg_over_time(sum by (client) (rate(traces_service_graph_request_total{server="${name}"}[5m]))[1d:10m]) unless on (client) label_replace( max_over_time(count by (server) (traces_service_graph_request_total)[1d:10m]) unless sum by (server) (rate(traces_service_graph_request_total[3m])) > 0, "client", "$1", "server", "(.+)"))
    - vector(0)
    current: sum(rate(traces_service_graph_request_total{server="${name}"}[3m]))
    yesterday: sum(rate(traces_service_graph_request_total{server="${name}"}[10m] offset 1d))
    hours_before: count_over_time(sum(traces_service_graph_request_total{server="${name}"})[1d:1h] offset 1d)
  by: []
  join-on: []
  absent: 0
  value: current
  healthy: current > 0 || usual < calls_steady || (hours_before > 0 && yesterday < calls_steady)
  silent: unknown
  else: unknown
  for: 1m
spring-services/requests:
  symptom: true
  unit: ratio
  queries:
    targets: count(up{job="${name}"})
    requests: sum(rate(http_server_requests_seconds_count{job="${name}",uri!~"/actuator.*"}[5m]))
    failed: sum(rate(http_server_requests_seconds_count{job="${name}",uri!~"/actuator.*",outcome="SERVER_ERROR"}[5m]))
    recent_requests: sum(increase(http_server_requests_seconds_count{job="${name}",uri!~"/actuator.*"}[${short_window}]))
    recent_failed: sum(increase(http_server_requests_seconds_count{job="${name}",uri!~"/actuator.*",outcome="SERVER_ERROR"}[${short_window}]))
  by: []
  silent: unknown
  absent: 0
  value: max(recent_failed / max(5, recent_requests), min(failed / max(requests, 0.001), 5 - recent_requests))
  idle: requests <= 0 || (recent_requests <= 0 && failed <= 0.01)
  healthy: value <= calls_errors_healthy || failed <= max(0.01, calls_errors_healthy * requests)
  warning: value <= calls_errors_warning || (recent_failed < 5 && failed <= calls_errors_warning * requests)
  for: 30s
  recover-for: 30s
spring-services/latency:
  symptom: true
  unit: seconds
  queries:
    targets: count(up{job="${name}"})
    requests: sum(rate(http_server_requests_seconds_count{job="${name}",uri!~"/actuator.*"}[5m]))
    seconds: sum(rate(http_server_requests_seconds_sum{job="${name}",uri!~"/actuator.*"}[5m]))
    recent_requests: sum(increase(http_server_requests_seconds_count{job="${name}",uri!~"/actuator.*"}[${short_window}]))
    recent_seconds: sum(increase(http_server_requests_seconds_sum{job="${name}",uri!~"/actuator.*"}[${short_window}]))
  by: []
  silent: unknown
  absent: 0
  value: (recent_seconds + max(0, 5 - recent_requests) * seconds / max(requests, 0.001)) / max(5, recent_requests)
  idle: requests < 0.1 || (recent_requests <= 0 && value <= calls_latency)
  healthy: value <= calls_latency || seconds <= 0.2 * calls_latency * requests
  else: warning
  for: 1m
spring-services/calls:
  symptom: true
  unit: ratio
  queries:
    requests: sum by (job) (rate(http_client_requests_seconds_count{client_name="${name}${spring_domain}"}[5m]))
    failed: sum by (job) (rate(http_client_requests_seconds_count{client_name="${name}${spring_domain}",status=~"5..|CLIENT_ERROR|IO_ERROR"}[5m]))
    recent_requests: sum by (job) (increase(http_client_requests_seconds_count{client_name="${name}${spring_domain}"}[${short_window}]))
    recent_failed: sum by (job) (increase(http_client_requests_seconds_count{client_name="${name}${spring_domain}",status=~"5..|CLIENT_ERROR|IO_ERROR"}[${short_window}]))
  by: job
  voters: 0
  absent: 0
  value: max(recent_failed / max(5, recent_requests), min(failed / max(requests, 0.001), 5 - recent_requests))
  idle: requests <= 0 || (recent_requests <= 0 && failed <= 0.01)
  healthy: value <= calls_errors_healthy || failed <= max(0.01, calls_errors_healthy * requests)
  warning: value <= calls_errors_warning || (recent_failed < 5 && failed <= calls_errors_warning * requests)
  combine: worst
  for: 30s
  recover-for: 30s
spring-services/call-latency:
  symptom: true
  unit: seconds
  queries:
    requests: sum by (job) (rate(http_client_requests_seconds_count{client_name="${name}${spring_domain}"}[5m]))
    seconds: sum by (job) (rate(http_client_requests_seconds_sum{client_name="${name}${spring_domain}"}[5m]))
    recent_requests: sum by (job) (increase(http_client_requests_seconds_count{client_name="${name}${spring_domain}"}[${short_window}]))
    recent_seconds: sum by (job) (increase(http_client_requests_seconds_sum{client_name="${name}${spring_domain}"}[${short_window}]))
  by: job
  voters: 0
  absent: 0
  value: (recent_seconds + max(0, 5 - recent_requests) * seconds / max(requests, 0.001)) / max(5, recent_requests)
  idle: requests < 0.1 || (recent_requests <= 0 && value <= calls_latency)
  healthy: value <= calls_latency || seconds <= 0.2 * calls_latency * requests
  else: warning
  combine: worst
  for: 1m
spring-services/restarts: {}
tempo-trends/writes:
  symptom: true
  queries:
    itself: count(tempo_build_info{job=~"${tempo_jobs}"})
    accepted: sum(rate(tempo_receiver_accepted_spans{job=~"${tempo_jobs}"}[5m]))
    refused: sum(rate(tempo_receiver_refused_spans{job=~"${tempo_jobs}"}[5m]))
    recent_accepted: sum(increase(tempo_receiver_accepted_spans{job=~"${tempo_jobs}"}[${short_window}]))
    recent_refused: sum(increase(tempo_receiver_refused_spans{job=~"${tempo_jobs}"}[${short_window}]))
  absent: 0
  value: refused
  idle: accepted + refused <= 0
  healthy: refused <= tempo_errors_healthy * (accepted + refused) || recent_refused < tempo_errors_healthy * (recent_accepted + recent_refused)
  warning: refused <= tempo_errors_warning * (accepted + refused) || recent_refused < tempo_errors_warning * (recent_accepted + recent_refused)
  for: 2m
tempo-trends/reads:
  symptom: true
  queries:
    itself: count(tempo_build_info{job=~"${tempo_jobs}"})
    all: sum(rate(tempo_request_duration_seconds_count{job=~"${tempo_jobs}",route=~".*api_(v2_)?(traces|search|metrics).*",route!~"querier_.*"}[5m]))
    failed: sum(rate(tempo_request_duration_seconds_count{job=~"${tempo_jobs}",route=~".*api_(v2_)?(traces|search|metrics).*",route!~"querier_.*",status_code=~"5.."}[5m]))
    recent_requests: sum(increase(tempo_request_duration_seconds_count{job=~"${tempo_jobs}",route=~".*api_(v2_)?(traces|search|metrics).*",route!~"querier_.*"}[${short_window}]))
    recent_failed: sum(increase(tempo_request_duration_seconds_count{job=~"${tempo_jobs}",route=~".*api_(v2_)?(traces|search|metrics).*",route!~"querier_.*",status_code=~"5.."}[${short_window}]))
  absent: 0
  value: failed
  idle: recent_requests <= 0 && failed <= 0.01
  healthy: failed <= tempo_errors_healthy * all || failed <= 0.01 || (recent_requests >= 5 && recent_failed <= tempo_errors_healthy * recent_requests)
  warning: (recent_requests >= 5 && recent_failed <= tempo_errors_warning * recent_requests) || (failed <= tempo_errors_warning * all && (recent_failed < 5 || recent_failed <= 0.15 * recent_requests || failed <= 0.01 * all))
  for: short_window
  recover-for: 30s
tempo-trends/read-latency:
  symptom: true
  unit: seconds
  queries:
    itself: count(tempo_build_info{job=~"${tempo_jobs}"})
    requests: sum(rate(tempo_request_duration_seconds_count{job=~"${tempo_jobs}",route=~".*api_(v2_)?(traces|search|metrics).*",route!~"querier_.*"}[5m]))
    seconds: sum(rate(tempo_request_duration_seconds_sum{job=~"${tempo_jobs}",route=~".*api_(v2_)?(traces|search|metrics).*",route!~"querier_.*"}[5m]))
    recent_requests: sum(increase(tempo_request_duration_seconds_count{job=~"${tempo_jobs}",route=~".*api_(v2_)?(traces|search|metrics).*",route!~"querier_.*"}[${short_window}]))
    recent_seconds: sum(increase(tempo_request_duration_seconds_sum{job=~"${tempo_jobs}",route=~".*api_(v2_)?(traces|search|metrics).*",route!~"querier_.*"}[${short_window}]))
  absent: 0
  value: (recent_seconds + max(0, 5 - recent_requests) * seconds / max(requests, 0.001)) / max(5, recent_requests)
  idle: requests < 0.1 || (recent_requests <= 0 && value <= tempo_read_latency)
  healthy: value <= tempo_read_latency || seconds <= 0.2 * tempo_read_latency * requests
  else: warning
  for: 2m
thanos-trends/requests:
  symptom: true
  unit: ratio
  queries:
    running: up{job="${thanos_job}"}
    requests: sum by (instance) (rate(http_requests_total{job="${thanos_job}",handler=~"query|query_range|query-frontend|receive|otlp"}[5m]))
    failed: sum by (instance) (rate(http_requests_total{job="${thanos_job}",handler=~"query|query_range|query-frontend|receive|otlp",code=~"5.."}[5m]))
    recent_requests: sum by (instance) (increase(http_requests_total{job="${thanos_job}",handler=~"query|query_range|query-frontend|receive|otlp"}[${short_window}]))
    recent_failed: sum by (instance) (increase(http_requests_total{job="${thanos_job}",handler=~"query|query_range|query-frontend|receive|otlp",code=~"5.."}[${short_window}]))
  absent: 0
  valid: running == 1
  value: failed / max(requests, 0.01)
  idle: recent_requests <= 0 && failed <= 0.01
  healthy: failed <= 0.01 || value <= 0.05 || (recent_requests >= 5 && recent_failed <= 0.05 * recent_requests)
  for: 2m
thanos-trends/all-requests:
  symptom: true
  unit: ratio
  queries:
    targets: count(up{job="${thanos_job}"})
    requests: sum by (instance) (rate(http_requests_total{job="${thanos_job}",handler=~"query|query_range|query-frontend|receive|otlp"}[5m]))
    failed: sum by (instance) (rate(http_requests_total{job="${thanos_job}",handler=~"query|query_range|query-frontend|receive|otlp",code=~"5.."}[5m]))
    recent_requests: sum by (instance) (increase(http_requests_total{job="${thanos_job}",handler=~"query|query_range|query-frontend|receive|otlp"}[${short_window}]))
    recent_failed: sum by (instance) (increase(http_requests_total{job="${thanos_job}",handler=~"query|query_range|query-frontend|receive|otlp",code=~"5.."}[${short_window}]))
  by: []
  fold: sum
  silent: unknown
  absent: 0
  suppress:
    PAN-091: no divisor can be 0
  value: max(recent_failed / max(5, recent_requests), min(failed / max(requests, 0.001), 5 - recent_requests))
  idle: recent_requests <= 0 && failed <= 0.01
  healthy: value <= 0.05 || failed <= 0.01 * targets || (failed <= 0.05 * requests && (recent_failed < 5 || recent_failed <= 0.15 * recent_requests || failed <= 0.01 * requests))
  for: short_window
  recover-for: 30s
thanos-trends/reads:
  symptom: true
  unit: ratio
  queries:
    running: up{job="${thanos_job}"}
    reads: sum by (instance) (rate(grpc_server_handled_total{job="${thanos_job}",grpc_service="thanos.Store",grpc_method="Series"}[5m]))
    failed: sum by (instance) (rate(grpc_server_handled_total{job="${thanos_job}",grpc_service="thanos.Store",grpc_method="Series",grpc_code=~"Unknown|Aborted|Internal|Unavailable|DataLoss|DeadlineExceeded"}[5m]))
  absent: 0
  valid: running == 1
  value: failed / max(reads, 0.01)
  idle: reads <= 0
  healthy: failed <= 0.01 || value <= 0.05
  warning: value <= 0.5
  for: 5m
thanos-trends/object-store:
  unit: ratio
  queries:
    running: up{job="${thanos_job}"}
    operations: sum by (instance) (rate(thanos_objstore_bucket_operations_total{job="${thanos_job}"}[15m]))
    failed: sum by (instance) (rate(thanos_objstore_bucket_operation_failures_total{job="${thanos_job}"}[15m]))
  absent: 0
  valid: running == 1
  value: failed / max(operations, 0.0001)
  healthy: value <= 0.05
  warning: value <= 0.5
  for: 15m
thanos-trends/write-latency:
  symptom: true
  unit: seconds
  queries:
    requests: sum by (job) (rate(http_request_duration_seconds_count{job="${thanos_job}",handler=~"receive|otlp"}[5m]))
    seconds: sum by (job) (rate(http_request_duration_seconds_sum{job="${thanos_job}",handler=~"receive|otlp"}[5m]))
    recent_requests: sum by (job) (increase(http_request_duration_seconds_count{job="${thanos_job}",handler=~"receive|otlp"}[${short_window}]))
    recent_seconds: sum by (job) (increase(http_request_duration_seconds_sum{job="${thanos_job}",handler=~"receive|otlp"}[${short_window}]))
  by: job
  voters: 0
  absent: 0
  value: (recent_seconds + max(0, 5 - recent_requests) * seconds / max(requests, 0.001)) / max(5, recent_requests)
  idle: requests < 0.1 || (recent_requests <= 0 && value <= thanos_write_latency)
  healthy: value <= thanos_write_latency || seconds <= 0.2 * thanos_write_latency * requests
  else: warning
  combine: worst
  for: 2m
thanos-trends/read-latency:
  symptom: true
  unit: seconds
  queries:
    requests: sum by (job) (rate(http_request_duration_seconds_count{job="${thanos_job}",handler=~"query|query_range|query-frontend"}[5m]))
    seconds: sum by (job) (rate(http_request_duration_seconds_sum{job="${thanos_job}",handler=~"query|query_range|query-frontend"}[5m]))
    recent_requests: sum by (job) (increase(http_request_duration_seconds_count{job="${thanos_job}",handler=~"query|query_range|query-frontend"}[${short_window}]))
    recent_seconds: sum by (job) (increase(http_request_duration_seconds_sum{job="${thanos_job}",handler=~"query|query_range|query-frontend"}[${short_window}]))
  by: job
  voters: 0
  absent: 0
  value: (recent_seconds + max(0, 5 - recent_requests) * seconds / max(requests, 0.001)) / max(5, recent_requests)
  idle: requests < 0.1 || (recent_requests <= 0 && value <= thanos_read_latency)
  healthy: value <= thanos_read_latency || seconds <= 0.2 * thanos_read_latency * requests
  else: warning
  combine: worst
  for: 2m
traefik-trends/errors:
  symptom: true
  unit: requests a second
  queries:
    requests: sum by (service) (label_replace(rate(traefik_service_requests_total{job="${traefik_job}"}[5m]), "service", "$1", "exported_service", "(.+)"))
    failed: sum by (service) (label_replace(rate(traefik_service_requests_total{job="${traefik_job}",code=~"5.."}[5m]), "service", "$1", "exported_service", "(.+)"))
    earlier: sum by (service) (label_replace(rate(traefik_service_requests_total{job="${traefik_job}",code=~"5.."}[5m] offset 5m), "service", "$1", "exported_service", "(.+)"))
    abandoned: sum by (service) (label_replace(rate(traefik_service_requests_total{job="${traefik_job}",code="499"}[5m]), "service", "$1", "exported_service", "(.+)"))
    recent_requests: sum by (service) (label_replace(increase(traefik_service_requests_total{job="${traefik_job}"}[${short_window}]), "service", "$1", "exported_service", "(.+)"))
    recent_failed: sum by (service) (label_replace(increase(traefik_service_requests_total{job="${traefik_job}",code=~"5.."}[${short_window}]), "service", "$1", "exported_service", "(.+)"))
    scrapes: max(count_over_time(up{job="${traefik_job}"}[${short_window}]))
  by: service
  voters: 0
  absent: 0
  value: max(failed, abandoned)
  idle: (recent_requests <= 0 && value < 0.02) || (scrapes >= 2 && requests >= 0.3 && recent_requests < 5 && recent_failed <= 0 && value <= failed)
  healthy: (failed < 0.02 || failed <= 0.1 * traefik_errors * requests || (recent_requests >= 5 && recent_failed <= traefik_errors * recent_requests) || (recent_failed < 5 && (failed <= traefik_errors * requests || (failed < 0.3 * requests && earlier <= traefik_errors * requests)))) && abandoned < max(0.9 * requests, 0.1)
  warning: (recent_requests >= 5 && recent_failed < 0.5 * recent_requests) || (recent_requests < 5 && failed < 0.5 * requests)
  combine: worst
  for: short_window
traefik-trends/entry-points:
  symptom: true
  unit: requests a second
  queries:
    requests: sum by (entrypoint) (rate(traefik_entrypoint_requests_total{job="${traefik_job}"}[5m]))
    failed: sum by (entrypoint) (rate(traefik_entrypoint_requests_total{job="${traefik_job}",code=~"5.."}[5m]))
    earlier: sum by (entrypoint) (rate(traefik_entrypoint_requests_total{job="${traefik_job}",code=~"5.."}[5m] offset 5m))
    recent_requests: sum by (entrypoint) (increase(traefik_entrypoint_requests_total{job="${traefik_job}"}[${short_window}]))
    recent_failed: sum by (entrypoint) (increase(traefik_entrypoint_requests_total{job="${traefik_job}",code=~"5.."}[${short_window}]))
    scrapes: max(count_over_time(up{job="${traefik_job}"}[${short_window}]))
  by: entrypoint
  voters: 0
  absent: 0
  value: failed
  healthy: failed < 0.02 || failed <= 0.1 * traefik_errors * requests || (recent_requests >= 5 && recent_failed <= traefik_errors * recent_requests) || (recent_failed < 5 && (failed <= traefik_errors * requests || (failed < 0.3 * requests && earlier <= traefik_errors * requests))) || (scrapes >= 2 && requests >= 0.3 && recent_failed <= 0)
  warning: (recent_requests >= 5 && recent_failed < 0.5 * recent_requests) || (recent_requests < 5 && failed < 0.5 * requests)
  combine: worst
  for: short_window
traefik-trends/routers:
  symptom: true
  unit: requests a second
  queries:
    requests: sum by (router) (rate(traefik_router_requests_total{job="${traefik_job}"}[5m]))
    failed: sum by (router) (rate(traefik_router_requests_total{job="${traefik_job}",code=~"5.."}[5m]))
    recent_requests: sum by (router) (increase(traefik_router_requests_total{job="${traefik_job}"}[${short_window}]))
    recent_failed: sum by (router) (increase(traefik_router_requests_total{job="${traefik_job}",code=~"5.."}[${short_window}]))
    scrapes: max(count_over_time(up{job="${traefik_job}"}[${short_window}]))
  by: router
  voters: 0
  absent: 0
  value: failed
  healthy: failed < 0.02 || (recent_requests >= 5 && (recent_failed < 0.5 * recent_requests || failed <= 0.05 * requests)) || (recent_requests < 5 && failed < 0.5 * requests) || (scrapes >= 2 && requests >= 0.3 && recent_failed <= 0)
  combine: worst
  for: short_window
traefik-trends/latency:
  symptom: true
  unit: seconds
  queries:
    requests: sum by (service) (label_replace(rate(traefik_service_request_duration_seconds_count{job="${traefik_job}",protocol="http"}[5m]), "service", "$1", "exported_service", "(.+)"))
    seconds: sum by (service) (label_replace(rate(traefik_service_request_duration_seconds_sum{job="${traefik_job}",protocol="http"}[5m]), "service", "$1", "exported_service", "(.+)"))
    recent_requests: sum by (service) (label_replace(increase(traefik_service_request_duration_seconds_count{job="${traefik_job}",protocol="http"}[${short_window}]), "service", "$1", "exported_service", "(.+)"))
    recent_seconds: sum by (service) (label_replace(increase(traefik_service_request_duration_seconds_sum{job="${traefik_job}",protocol="http"}[${short_window}]), "service", "$1", "exported_service", "(.+)"))
  by: service
  voters: 0
  absent: 0
  value: (recent_seconds + max(0, 5 - recent_requests) * seconds / max(requests, 0.001)) / max(5, recent_requests)
  idle: requests < 0.1 || (recent_requests <= 0 && value <= traefik_latency)
  healthy: value <= traefik_latency || seconds <= 0.2 * traefik_latency * requests
  else: warning
  combine: worst
  for: 2m
traefik-trends/lost-routes: {}
vault-trends/audit:
  suppress:
    PAN-090: a server has one series of each
  queries:
    itself: vault_core_unsealed{job="${vault_job}"}
    requests: (vault_audit_log_request_failure{job="${vault_job}"} unless vault_audit_log_request_failure{job="${vault_job}"} offset 5m) - min_over_time(vault_audit_log_request_failure{job="${vault_job}"}[5m]) or increase(vault_audit_log_request_failure{job="${vault_job}"}[5m])
    responses: (vault_audit_log_response_failure{job="${vault_job}"} unless vault_audit_log_response_failure{job="${vault_job}"} offset 5m) - min_over_time(vault_audit_log_response_failure{job="${vault_job}"}[5m]) or increase(vault_audit_log_response_failure{job="${vault_job}"}[5m])
    attempts: (vault_audit_log_request_count{job="${vault_job}"} unless vault_audit_log_request_count{job="${vault_job}"} offset 5m) - min_over_time(vault_audit_log_request_count{job="${vault_job}"}[5m]) or increase(vault_audit_log_request_count{job="${vault_job}"}[5m])
  fold: max
  absent: 0
  value: requests + responses
  healthy: value <= 0
  warning: requests < 0.5 * attempts || requests < 6
  else: critical
  combine: worst
  for: 5m
vault-trends/answers:
  symptom: true
  suppress:
    PAN-090: a server has one series of each
  queries:
    itself: vault_core_unsealed{job="${vault_job}"}
    answers: sum by (instance) (rate(vault_core_response_status_code{job="${vault_job}"}[5m]))
    failures: sum by (instance) (rate(vault_core_response_status_code{job="${vault_job}",type="5xx"}[5m]))
    active: vault_core_active{job="${vault_job}"}
    recent_requests: sum by (instance) (increase(vault_core_response_status_code{job="${vault_job}"}[${short_window}]))
    recent_failed: sum by (instance) (increase(vault_core_response_status_code{job="${vault_job}",type="5xx"}[${short_window}]))
  fold: max
  absent: 0
  value: failures
  idle: recent_requests <= 0 && failures < 0.02
  healthy: failures <= 0.05 * answers || failures < 0.02 || (recent_requests >= 5 && recent_failed <= 0.05 * recent_requests)
  warning: active == 0 || itself == 0 || (failures < 0.5 * answers && (recent_failed < 5 || recent_failed < 0.5 * recent_requests))
  else: critical
  combine: worst
  for: short_window
  recover-for: 30s
vault-trends/latency:
  symptom: true
  unit: seconds
  suppress:
    PAN-090: a server has one series of each
  queries:
    itself: vault_core_unsealed{job="${vault_job}"}
    requests: sum by (instance) (rate(vault_core_handle_request_count{job="${vault_job}"}[5m]))
    seconds: sum by (instance) (rate(vault_core_handle_request_sum{job="${vault_job}"}[5m])) / 1000
    recent_requests: sum by (instance) (increase(vault_core_handle_request_count{job="${vault_job}"}[${short_window}]))
    recent_seconds: sum by (instance) (increase(vault_core_handle_request_sum{job="${vault_job}"}[${short_window}])) / 1000
  fold: max
  absent: 0
  value: (recent_seconds + max(0, 5 - recent_requests) * seconds / max(requests, 0.001)) / max(5, recent_requests)
  idle: requests < 0.1 || (recent_requests <= 0 && value <= vault_latency)
  healthy: value <= vault_latency || seconds <= 0.2 * vault_latency * requests
  else: warning
  combine: worst
  for: 2m
