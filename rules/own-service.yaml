# A service on the JVM that rates its own Micrometer registry, through `SampleSource.ofExposition`. This is a whole
# cluster file: `panopticon.rules=classpath:own-service.yaml`. It selects no job, so it does not suit a Prometheus.
# No check stays critical for lack of requests, so a service that its load balancer has taken out can recover.
# All limits are ours.
panopticon: 1
cluster: service
parameters:
  service_ignored:
    default: [/metrics, /prometheus, /health, /healthz, /healthcheck, /live, /livez, /liveness, /ready, /readyz, /readiness, /ping]
    description: URIs that are left out besides the actuator's, also below a prefix such as /management
  service_errors_healthy: { type: number, default: 0.01, min: 0, max: 1, description: share of requests that may fail }
  service_errors_warning: { type: number, default: 0.05, min: 0, max: 1, description: share above which it is critical }
  service_latency: { type: number, default: 1, min: 0, description: seconds that a request may take on average }
  service_latency_warning: { type: number, default: 10, min: 0, description: seconds from which it is critical }
  service_streams: { type: number, default: 0, min: 0, description: "requests that may stay open, such as event streams" }
components:
  service:
    title: Service
    runbook: "First: read the log of the service, and then look at its last release."
    jobs: service         # adds the check `up`, which the override below opens to any job
    voters: 1
    suppress: { PAN-092: Micrometer creates its series with the first request }
    needs:
      exporter: Micrometer's Prometheus registry, in the same process
      metrics: [http_server_requests_active_seconds_sum, jvm_gc_overhead, jvm_memory_usage_after_gc, process_files_open_files]
    checks:
      up:
        title: Scrapes
        fault: cannot read its own metrics
      requests:
        title: Failed requests
        fault: answers with errors
        symptom: true
        means: requests
        unit: ratio
        queries:
          requests: &requests sum by (instance) (increase(http_server_requests_seconds_count{uri!~"/actuator.*|/q/.*|(/[^/]+)?(${service_ignored})(/[*][*])?"}[1m])) > 0
          failed: sum by (instance) (increase(http_server_requests_seconds_count{uri!~"/actuator.*|/q/.*|(/[^/]+)?(${service_ignored})(/[*][*])?",status=~"5.."}[1m]))
          # For a quiet service: the failures of five minutes without a success. Unlike an increase, a rate is known at once.
          in_a_row: >-
            sum by (instance) (rate(http_server_requests_seconds_count{uri!~"/actuator.*|/q/.*|(/[^/]+)?(${service_ignored})(/[*][*])?",status=~"5.."}[5m])) * clamp_max(max by (instance) (process_uptime_seconds), 300)
            unless sum by (instance) (rate(http_server_requests_seconds_count{uri!~"/actuator.*|/q/.*|(/[^/]+)?(${service_ignored})(/[*][*])?",status!~"5.."}[5m])) > 0
        voters: 0         # no request
        absent: 0
        value: failed / requests
        valid: requests > 0
        # Three failures are chance, and `increase` may extrapolate them by a third.
        healthy: failed < 4.5 + service_errors_healthy * requests && in_a_row < 3.5
        warning: failed < 4.5 + service_errors_warning * requests && in_a_row < 3.5
        for: 15s
      routes:
        title: Failed requests by route
        fault: fails the requests of a route
        unit: ratio
        queries:
          failed: sum by (uri) (increase(http_server_requests_seconds_count{uri!~"/actuator.*|/q/.*|(/[^/]+)?(${service_ignored})(/[*][*])?",uri!="",status=~"5.."}[1m])) > 0
          requests: sum by (uri) (increase(http_server_requests_seconds_count{uri!~"/actuator.*|/q/.*|(/[^/]+)?(${service_ignored})(/[*][*])?",uri!=""}[1m]))
        by: uri
        voters: 0         # no failure
        value: failed / requests
        valid: requests > 0
        healthy: value <= 0.5 || failed < 4.5
        else: warning
        combine: worst
        for: 1m
      successes:
        title: Requests without a success
        fault: has stopped answering with success
        # Only a warning, because it may outlast the traffic. A 404 is neither a success nor a failure.
        queries:
          running: &running up
          failed: >-
            sum by (instance) (rate(http_server_requests_seconds_count{uri!~"/actuator.*|/q/.*|(/[^/]+)?(${service_ignored})(/[*][*])?",status=~"5.."}[5m])) * clamp_max(max by (instance) (process_uptime_seconds), 300)
            and sum by (instance) (rate(http_server_requests_seconds_count{uri!~"/actuator.*|/q/.*|(/[^/]+)?(${service_ignored})(/[*][*])?",status=~"5.."}[150s])) > 0
            unless sum by (instance) (rate(http_server_requests_seconds_count{uri!~"/actuator.*|/q/.*|(/[^/]+)?(${service_ignored})(/[*][*])?",status=~"[23].."}[5m])) > 0
          refused: >-
            sum by (instance) (rate(http_server_requests_seconds_count{uri!~"/actuator.*|/q/.*|(/[^/]+)?(${service_ignored})(/[*][*])?",status=~"4..",status!="404"}[2m])) * 120
            and sum by (instance) (http_server_requests_seconds_count{uri!~"/actuator.*|/q/.*|(/[^/]+)?(${service_ignored})(/[*][*])?",status=~"[23].."}) > 500
            unless sum by (instance) (rate(http_server_requests_seconds_count{uri!~"/actuator.*|/q/.*|(/[^/]+)?(${service_ignored})(/[*][*])?",status=~"[23].."}[2m])) > 0
        absent: 0
        valid: running == 1
        healthy: failed < 1.5 && refused < 60
        else: warning
        for: 3m           # longer than a single burst stays in the shorter ranges
      latency:
        title: Mean response time
        fault: answers slowly
        runbook: &threads "First: `jcmd PID Thread.print` shows what the request threads wait for. Then look at the last release."
        symptom: true
        means: requests
        unit: seconds
        # The longest request is left out, because one download or report is no fault. Streams last as long as their clients stay.
        queries:
          requests: sum by (instance) (increase(http_server_requests_seconds_count{uri!~"/actuator.*|/q/.*|(/[^/]+)?(${service_ignored})(/[*][*])?|.*/(events|sse|stream)",status!="101"}[1m])) > 2.5
          seconds: sum by (instance) (increase(http_server_requests_seconds_sum{uri!~"/actuator.*|/q/.*|(/[^/]+)?(${service_ignored})(/[*][*])?|.*/(events|sse|stream)",status!="101"}[1m]))
          longest: max by (instance) (http_server_requests_seconds_max{uri!~"/actuator.*|/q/.*|(/[^/]+)?(${service_ignored})(/[*][*])?|.*/(events|sse|stream)",status!="101"})
        voters: 0         # too few requests
        absent: 0
        value: max(0, seconds - 1.4 * longest) / (requests - 1.4)    # `increase` extrapolates one request by a third
        valid: requests - 1.4 > 0
        healthy: value <= service_latency
        warning: value < service_latency_warning
        for: 30s
      slow-routes:
        title: Mean response time by route
        fault: answers the requests of a route slowly
        runbook: *threads
        unit: seconds
        queries:
          requests: sum by (uri) (increase(http_server_requests_seconds_count{uri!~"/actuator.*|/q/.*|(/[^/]+)?(${service_ignored})(/[*][*])?|.*/(events|sse|stream)",status!="101"}[1m])) > 4.5
          seconds: sum by (uri) (increase(http_server_requests_seconds_sum{uri!~"/actuator.*|/q/.*|(/[^/]+)?(${service_ignored})(/[*][*])?|.*/(events|sse|stream)",status!="101"}[1m])) and sum by (uri) (increase(http_server_requests_seconds_count{uri!~"/actuator.*|/q/.*|(/[^/]+)?(${service_ignored})(/[*][*])?|.*/(events|sse|stream)",status!="101"}[1m])) > 4.5
        by: uri
        voters: 0         # too few requests
        value: seconds / requests
        valid: requests > 0
        healthy: value < service_latency_warning
        else: warning
        combine: worst
        for: 2m
      hanging:
        title: Requests that do not end
        fault: lets its requests hang
        runbook: *threads
        unit: requests
        # Each request that stays open for a whole minute adds 60 seconds to the total age of those in progress.
        # The names depend on the version of Micrometer, and on whether it publishes a histogram.
        queries:
          running: *running
          open: >-
            sum by (instance) (http_server_requests_active_seconds_count or http_server_requests_active_seconds_gcount
            or http_server_requests_active_seconds_active_count)
          aged: >-
            sum by (instance) (delta(http_server_requests_active_seconds_sum[1m]) or delta(http_server_requests_active_seconds_gsum[1m])
            or delta(http_server_requests_active_seconds_duration_sum[1m])) / 60
          requests: *requests
        absent: 0
        valid: running == 1
        value: max(0, min(open, aged) - service_streams)
        healthy: value < 4.5
        warning: value < 19.5 && requests > 0
        for: 30s
      heap:
        title: Heap usage after garbage collection
        fault: runs out of heap
        runbook: &heap "First: `jcmd PID GC.heap_dump FILE` takes a heap dump. The heap is too small, or objects are never released."
        unit: ratio
        queries:
          running: *running
          share: max by (instance) (jvm_memory_usage_after_gc or jvm_memory_usage_after_gc_percent)
        absent: 0
        valid: running == 1
        value: share
        healthy: value <= 0.9
        else: warning
        for: 5m
      garbage-collection:
        title: Time spent on garbage collection
        fault: is busy with garbage collection
        runbook: *heap
        unit: ratio
        queries:
          running: *running
          share: max by (instance) (jvm_gc_overhead or jvm_gc_overhead_percent)
          starting: max by (instance) (process_uptime_seconds) < bool 120    # it then collects more
        absent: 0
        valid: running == 1
        value: share
        healthy: value < 0.1 || starting == 1
        warning: value < 0.5
        for: 2m
      files:
        title: File descriptor usage
        fault: runs out of file descriptors
        runbook: "First: `ls -l /proc/PID/fd` shows what is open. Connections or files are opened and never closed."
        unit: ratio
        queries:
          running: *running
          share: max by (instance) (process_files_open_files / process_files_max_files)
        absent: 0
        valid: running == 1
        value: share
        healthy: value <= 0.8
        warning: value < 0.99
        for: 1m
override:
  service/up: { query: up }
