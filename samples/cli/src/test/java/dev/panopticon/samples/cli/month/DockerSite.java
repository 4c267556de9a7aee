package dev.panopticon.samples.cli.month;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Simulated machines with Compose or Swarm, and what their cAdvisor reports. */
final class DockerSite {
  private static final String LABEL = ",container_label_com_docker_";

  /** Swarm waits this long before it replaces a task. */
  private static final int RESTART_DELAY_SECONDS = 5;

  /** Compose waits this long after a container has failed at once several times. */
  private static final int BACK_OFF_SECONDS = 60;

  final Scrapes scrapes = new Scrapes();
  final List<Service> services = new ArrayList<>();
  final List<Machine> machines = new ArrayList<>(List.of(new Machine("cadvisor:8080")));

  /** Further series of each scrape. */
  Consumer<Scrapes> others = out -> {};

  private final Engine engine;
  private int created;

  /** The exporters, as {@code container/docker/handler.go} of each version describes them. */
  enum Exporter {
    /** Reports no health, and the creation of a container as its start. */
    V0_38("v0.38.8"),
    /** Has the same series as 0.38. */
    V0_49("v0.49.1"),
    /** Adds the health, which is -1 without a health check. */
    V0_55("v0.55.1"),
    /** Reports the real start. */
    V0_60("v0.60.5"),
    /**
     * Contains 0.54, and tells no version. That reads the health once, and reports 0 unless the
     * container was healthy then.
     */
    ALLOY("");

    private final String version;

    Exporter(String version) {
      this.version = version;
    }
  }

  /**
   * How containers are run and observed.
   *
   * @param hasLabels false with {@code --store_container_labels=false}
   */
  record Engine(Exporter exporter, boolean isSwarm, boolean hasLabels) {
    /** Reads words such as {@code swarm V0_55 unlabelled}. */
    static Engine of(String words) {
      return new Engine(
          Exporter.valueOf(words.split(" ", -1)[1]),
          words.startsWith("swarm"),
          !words.endsWith("unlabelled"));
    }
  }

  /** What a cAdvisor can read. */
  enum Sight {
    FULL,
    /** It cannot talk to Docker, so containers are control groups without a name. */
    NAMELESS,
    /** The same with {@code --docker_only}, which leaves only the root. */
    ROOT_ONLY,
    /** The same with Alloy's {@code disable_root_cgroup_stats}. */
    NOTHING
  }

  /** A machine with a cAdvisor. */
  static final class Machine {
    final String instance;
    boolean isAgentUp = true;
    Sight sight = Sight.FULL;

    Machine(String instance) {
      this.instance = instance;
    }
  }

  /** A service with one container. Events change its fields. */
  final class Service {
    final String project;
    final String name;
    String image;
    Machine machine = machines.get(0);
    boolean runs = true;

    /** The number of its container, if another with the same name stands for a replica. */
    int number = 1;

    /** The seconds after which each of its containers ends; 0 if they last. */
    int life;

    boolean isHealthy = true;
    boolean hasHealthCheck = true;
    boolean isOneOff;
    String dependsOn = "";
    private int id = ++created;
    private long createdAt = now() - (scrapes.count() == 0 ? 86_400 : 10);
    private long startedAt = createdAt;
    private int restarts;
    private boolean isOlderThanAgent = scrapes.count() == 0;

    private Service(String project, String name, String image) {
      this.project = project;
      this.name = name;
      this.image = image;
    }

    /** Replaces its container. */
    void recreate() {
      restart();
      id = ++created;
      createdAt = startedAt;
    }

    /** Does what {@code docker restart} does, which also clears the count of restarts. */
    void restart() {
      startedAt = now() - 10;
      restarts = 0;
      isOlderThanAgent = false;
    }

    /** Lets its container end once, and applies the restart policy. */
    void crash() {
      int earlier = restarts;
      if (engine.isSwarm()) {
        recreate();
      } else {
        restart();
        restarts = earlier + 1;
      }
    }

    /** Lets its container end now, and each later one after some seconds. */
    void crashEvery(int seconds) {
      life = seconds;
      startedAt = now() - seconds - 1;
    }

    /** Applies the restart policy, and returns whether a container runs now. */
    private boolean advance() {
      int pause = engine.isSwarm() ? RESTART_DELAY_SECONDS : life < 10 ? BACK_OFF_SECONDS : 0;
      while (life > 0 && startedAt + life + pause <= now()) {
        startedAt += life + pause;
        isOlderThanAgent = false;
        if (engine.isSwarm()) {
          id = ++created;
          createdAt = startedAt;
        } else {
          restarts++;
        }
      }
      return runs && (life == 0 || now() < startedAt + life);
    }
  }

  DockerSite(String engine) {
    this.engine = Engine.of(engine);
  }

  Service add(String project, String name, String image) {
    Service service = new Service(project, name, image);
    services.add(service);
    return service;
  }

  Machine addMachine(String instance) {
    Machine machine = new Machine(instance);
    machines.add(machine);
    return machine;
  }

  boolean isSwarm() {
    return engine.isSwarm();
  }

  /** Returns whether a restart shows in nothing but the counters of a container. */
  boolean hidesRestarts() {
    return !isSwarm() && !engine.hasLabels() && engine.exporter() != Exporter.V0_60;
  }

  /** Returns the id of the component of a service. */
  String id(Service service) {
    return engine.hasLabels()
        ? service.name
        : service.project + "-" + service.name + (isSwarm() ? "" : "-1");
  }

  private long now() {
    return scrapes.now().getEpochSecond();
  }

  /** Lets time pass. */
  void run(int minutes) {
    for (long end = now() + 60L * minutes; now() < end; scrapes.next()) {
      machines.forEach(this::scrape);
      others.accept(scrapes);
    }
  }

  private void scrape(Machine machine) {
    boolean isAlloy = engine.exporter() == Exporter.ALLOY;
    String agent =
        "job=%s,instance=%s"
            .formatted(isAlloy ? "integrations/cadvisor" : "cadvisor", machine.instance);
    scrapes.gauge("up", agent, machine.isAgentUp ? 1 : 0);
    if (!machine.isAgentUp) {
      return;
    }
    scrapes.gauge(
        "cadvisor_version_info", agent + ",cadvisorVersion=" + engine.exporter().version, 1);
    if (isAlloy) {
      scrapes.gauge("cadvisor_build_info", agent, 1);
    }
    if (machine.sight != Sight.NOTHING) {
      exposeGroup(agent + ",id=/");
    }
    if (machine.sight == Sight.FULL || machine.sight == Sight.NAMELESS) {
      exposeGroup(agent + ",id=/system.slice/docker.service");
      for (Service service : services) {
        if (service.machine == machine && service.advance()) {
          String group = "%s,id=/system.slice/docker-%064x.scope".formatted(agent, service.id);
          if (machine.sight == Sight.FULL) {
            expose(group, service);
          } else {
            exposeGroup(group);
          }
        }
      }
    }
  }

  private void exposeGroup(String labels) {
    scrapes.gauge("container_last_seen", labels, now());
    scrapes.gauge("container_start_time_seconds", labels, 1.7e9);
    exposeHealth(labels, -1, /* wasHealthyAtFirst= */ false);
  }

  private void expose(String group, Service service) {
    String labels =
        "%s,image=example.org/%s,name=%s%s"
            .formatted(
                group, service.image, name(service), engine.hasLabels() ? labels(service) : "");
    scrapes.gauge("container_last_seen", labels, now());
    scrapes.gauge(
        "container_start_time_seconds",
        labels,
        engine.exporter() == Exporter.V0_60 ? service.startedAt : service.createdAt);
    scrapes.gauge(
        "container_cpu_usage_seconds_total",
        labels + ",cpu=total",
        0.05 * (now() - service.startedAt));
    scrapes.gauge("container_spec_memory_limit_bytes", labels, 0);
    scrapes.gauge("container_memory_working_set_bytes", labels, 1e8);
    exposeHealth(
        labels,
        !service.hasHealthCheck ? -1 : service.isHealthy && service.life == 0 ? 1 : 0,
        service.hasHealthCheck && service.isOlderThanAgent);
  }

  private void exposeHealth(String labels, int health, boolean wasHealthyAtFirst) {
    switch (engine.exporter()) {
      case V0_38, V0_49 -> {}
      case V0_55, V0_60 -> scrapes.gauge("container_health_state", labels, health);
      case ALLOY -> scrapes.gauge("container_health_state", labels, wasHealthyAtFirst ? 1 : 0);
    }
  }

  private String name(Service service) {
    return isSwarm()
        ? "%s_%s.1.%025d".formatted(service.project, service.name, service.id)
        : "%s-%s-%s"
            .formatted(
                service.project,
                service.name,
                service.isOneOff ? "run-0a1b2c3d4e5f" : service.number);
  }

  private String labels(Service service) {
    if (isSwarm()) {
      return (LABEL + "stack_namespace=" + service.project)
          + (LABEL + "swarm_service_name=" + service.project + "_" + service.name);
    }
    return (LABEL + "compose_project=" + service.project)
        + (LABEL + "compose_service=" + service.name)
        + (service.dependsOn.isEmpty() ? "" : LABEL + "compose_depends_on=" + service.dependsOn)
        + (LABEL + "compose_oneoff=" + (service.isOneOff ? "True" : "False"))
        + (service.restarts == 0 ? "" : ",container_label_restartcount=" + service.restarts);
  }
}
