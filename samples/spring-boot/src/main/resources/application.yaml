spring:
  application.name: panopticon
  main.banner-mode: "off"

# panopticon:
#   rules: rules/swarm-cluster.yaml
#   parameters: { nodes: 5, "[load_healthy]": 2 }   # brackets keep the '_' of a name
#   prometheus: http://localhost:9090               # or client: client.yaml

management:
  endpoints.web.exposure.include: health, metrics, prometheus
  # The requests in progress, by which `Till` sees a hang. Spring Boot 4.2 leaves them out by default.
  metrics.observations.include-active-long-task-timer: true
  endpoint.health:
    # Explanations name hosts and what is wrong with them: 'when-authorized' where strangers can ask.
    show-details: always
    group:
      # Where a load balancer or an alert asks for the cluster: /actuator/health/cluster.
      cluster.include: panopticon
      # The groups liveness and readiness are Spring's own and do not contain the cluster: an
      # orchestrator that restarts this service whenever the cluster is ill would repair nothing.
