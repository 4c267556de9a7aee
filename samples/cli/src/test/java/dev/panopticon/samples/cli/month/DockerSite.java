package dev.panopticon.samples.cli.month;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** A simulated machine with Compose or Swarm, and what its cAdvisor reports. */
final class DockerSite {
  private static final String AGENT = "job=cadvisor,instance=cadvisor:8080";
  private static final String LABEL = ",container_label_com_docker_";

  final Scrapes scrapes = new Scrapes();
  final List<Service> services = new ArrayList<>();

  /** Further series of each scrape. */
  Consumer<Scrapes> others = out -> {};

  boolean isAgentUp = true;

  private final Engine engine;
  private int created;

  /** How containers are run and labelled. */
  enum Engine {
    /** With cAdvisor 0.38, which reports no health, and the creation as the start. */
    OLD_COMPOSE,
    COMPOSE,
    SWARM,
    /** With a cAdvisor that is told to leave out the labels of containers. */
    SWARM_WITHOUT_LABELS
  }

  /** A service with one container. Events change its fields. */
  final class Service {
    final String project;
    final String name;
    String image;
    boolean runs = true;
    boolean isCrashing;
    boolean isHealthy = true;
    boolean hasHealthCheck = true;
    boolean isOneOff;
    String dependsOn = "";
    private int id = ++created;
    private long startedAt = now() - (scrapes.count() == 0 ? 86_400 : 10);

    private Service(String project, String name, String image) {
      this.project = project;
      this.name = name;
      this.image = image;
    }

    /** Replaces its container. */
    void recreate() {
      id = ++created;
      startedAt = now() - 10;
    }
  }

  DockerSite(Engine engine) {
    this.engine = engine;
  }

  Service add(String project, String name, String image) {
    Service service = new Service(project, name, image);
    services.add(service);
    return service;
  }

  boolean isSwarm() {
    return engine == Engine.SWARM || engine == Engine.SWARM_WITHOUT_LABELS;
  }

  private long now() {
    return scrapes.now().getEpochSecond();
  }

  /** Lets time pass. */
  void run(int minutes) {
    for (long end = now() + 60L * minutes; now() < end; scrapes.next()) {
      scrapes.gauge("up", AGENT, isAgentUp ? 1 : 0);
      if (isAgentUp) {
        String version = engine == Engine.OLD_COMPOSE ? "v0.38.7" : "v0.57.0";
        scrapes.gauge("cadvisor_version_info", AGENT + ",cadvisorVersion=" + version, 1);
        scrapes.gauge("container_last_seen", AGENT + ",id=/", now());
        services.stream().filter(one -> one.runs).forEach(this::expose);
      }
      others.accept(scrapes);
    }
  }

  private void expose(Service service) {
    if (service.isCrashing && isSwarm()) {
      service.recreate();
    } else if (service.isCrashing && engine == Engine.OLD_COMPOSE) {
      return; // Docker waits up to a minute between two starts
    } else if (service.isCrashing) {
      service.startedAt = now() - 2;
    }
    String labels =
        "%s,id=/docker/%d,image=example.org/%s%s"
            .formatted(AGENT, service.id, service.image, identity(service));
    scrapes.gauge("container_last_seen", labels, now());
    scrapes.gauge("container_start_time_seconds", labels, service.startedAt);
    scrapes.gauge("container_spec_memory_limit_bytes", labels, 0);
    scrapes.gauge("container_memory_working_set_bytes", labels, 1e8);
    if (engine != Engine.OLD_COMPOSE) {
      scrapes.gauge(
          "container_health_state",
          labels,
          !service.hasHealthCheck ? -1 : service.isHealthy ? 1 : 0);
    }
  }

  private String identity(Service service) {
    if (isSwarm()) {
      String name = service.project + "_" + service.name;
      return ",name=%s.1.%025d".formatted(name, service.id)
          + (engine == Engine.SWARM
              ? LABEL + "stack_namespace=" + service.project + LABEL + "swarm_service_name=" + name
              : "");
    }
    return ",name=%s-%s-%s"
            .formatted(service.project, service.name, service.isOneOff ? "run-0a1b2c3d4e5f" : "1")
        + (LABEL + "compose_project=" + service.project)
        + (LABEL + "compose_service=" + service.name)
        + (service.dependsOn.isEmpty() ? "" : LABEL + "compose_depends_on=" + service.dependsOn)
        + (LABEL + "compose_oneoff=" + (service.isOneOff ? "True" : "False"));
  }
}
