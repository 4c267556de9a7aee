panopticon: 1
cluster: till
components:
  till:
    extends: classpath:service.yaml
    with:
      service_job: till
      service_requests: http_server_requests_seconds_count
      service_failed: status=~"5.."
      service_route: uri
      service_ignored: [/actuator/health, /actuator/health/**, /actuator/prometheus]
    checks:
      restarts: { enabled: false }    # an application cannot see its own restarts
