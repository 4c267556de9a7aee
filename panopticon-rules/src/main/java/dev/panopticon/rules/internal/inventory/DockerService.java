package dev.panopticon.rules.internal.inventory;

import dev.panopticon.core.evidence.Workload;
import dev.panopticon.core.sample.Labels;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A service of Compose or Swarm, or a container that belongs to neither.
 *
 * @param project its Compose project or Swarm stack; an empty string if it has none
 */
public record DockerService(Form form, String project, String name) {
  private static final String LABEL = "container_label_com_docker_";
  private static final String COMPOSE_PROJECT = LABEL + "compose_project";
  private static final String COMPOSE_SERVICE = LABEL + "compose_service";
  private static final String ONE_OFF = LABEL + "compose_oneoff";
  private static final String DEPENDS_ON = LABEL + "compose_depends_on";
  private static final String STACK = LABEL + "stack_namespace";
  private static final String SWARM_SERVICE = LABEL + "swarm_service_name";

  /** The labels of cAdvisor that lead from a container to its service. */
  static final List<String> LABELS =
      List.of(
          "name",
          "image",
          COMPOSE_PROJECT,
          COMPOSE_SERVICE,
          ONE_OFF,
          DEPENDS_ON,
          STACK,
          SWARM_SERVICE);

  /** Docker allows no other names for containers, and these are safe in queries and commands. */
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][\\w.-]{0,252}");

  /** A task has the name of its service, its slot or node, and its id. */
  private static final Pattern TASK = Pattern.compile("([\\w-]+)\\.[a-z0-9]+\\.[a-z0-9]{25}");

  private static final Pattern RELEASE =
      Pattern.compile(
          "(.+?)[-_](?=[a-f]*[0-9])[0-9a-f]{7,40}(?:(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})?");

  private static final Pattern RUN_OF_COMPOSE = Pattern.compile(".+[-_]run[-_][0-9a-f]{12}");

  /** Further replicas come and go, and without labels nothing shows that they belong to it. */
  private static final Pattern FIRST_OF_COMPOSE = Pattern.compile(".+-.+-1|.+_.+_1");

  /** The kind of deployment that a container belongs to. */
  public enum Form {
    COMPOSE,
    SWARM,
    /** The first container of a service of Compose, which is only known by its name. */
    NAMED_BY_COMPOSE,
    /** Containers whose names end with the hash of a release, as those of Kamal and Nomad do. */
    RELEASES,
    CONTAINER;

    /**
     * Returns for how long it must have run to be expected. The migrations of a deployment end
     * within minutes, but a container without labels may be any job of cron.
     */
    public Duration minAge() {
      return isDeclared() ? Duration.ofMinutes(5) : Duration.ofHours(1);
    }

    /** Returns whether it is a service of Compose or Swarm. */
    boolean isDeclared() {
      return this != RELEASES && this != CONTAINER;
    }
  }

  /**
   * Returns the service of a series of cAdvisor, unless its container runs only once. If its labels
   * have a name that cannot be used, the container goes by its own name.
   */
  public static Optional<DockerService> of(Labels series) {
    boolean isOneOff =
        series.value(ONE_OFF).equalsIgnoreCase("true")
            || RUN_OF_COMPOSE.matcher(series.value("name")).matches();
    return isOneOff
        ? Optional.empty()
        : byLabels(series)
            .filter(DockerService::hasUsableName)
            .or(() -> Optional.of(byName(series.value("name"))));
  }

  /** Returns whether it can become a component. */
  public boolean hasUsableName() {
    return NAME.matcher(name).matches() && (project.isEmpty() || NAME.matcher(project).matches());
  }

  private static Optional<DockerService> byLabels(Labels series) {
    String service = series.value(SWARM_SERVICE);
    if (!service.isEmpty()) {
      String stack = series.value(STACK);
      return Optional.of(
          service.startsWith(stack + "_")
              ? new DockerService(Form.SWARM, stack, service.substring(stack.length() + 1))
              : new DockerService(Form.SWARM, "", service));
    }
    return Optional.of(series.value(COMPOSE_SERVICE))
        .filter(name -> !name.isEmpty())
        .map(name -> new DockerService(Form.COMPOSE, series.value(COMPOSE_PROJECT), name));
  }

  private static DockerService byName(String container) {
    Matcher task = TASK.matcher(container);
    if (task.matches()) {
      return new DockerService(Form.SWARM, "", task.group(1));
    }
    if (FIRST_OF_COMPOSE.matcher(container).matches()) {
      return new DockerService(Form.NAMED_BY_COMPOSE, "", container);
    }
    Matcher release = RELEASE.matcher(container);
    return release.matches()
        ? new DockerService(Form.RELEASES, "", release.group(1))
        : new DockerService(Form.CONTAINER, "", container);
  }

  /** Returns the workload that it is. Its project is its namespace. */
  Workload workload() {
    return new Workload(
        project.isEmpty() ? StackChoice.DEFAULT : project, Workload.CONTAINER, name);
  }

  /** Returns the services that must end before one of its containers starts, such as migrations. */
  List<DockerService> awaited(Labels container) {
    return Stream.of(container.value(DEPENDS_ON).split(",", -1))
        .filter(entry -> entry.contains(":service_completed_successfully"))
        .map(entry -> new DockerService(form, project, entry.substring(0, entry.indexOf(':'))))
        .toList();
  }

  /** Returns PROJECT/NAME, or its name if it has no project. */
  public String path() {
    return project.isEmpty() ? name : project + "/" + name;
  }

  /** Returns whether its containers may run on any node. */
  public boolean isOfSwarm() {
    return form == Form.SWARM;
  }

  /** Returns the names that include its project, as those of hosts, jobs and backends may. */
  List<String> longNames() {
    return project.isEmpty() ? List.of() : List.of(project + "-" + name, name + "-" + project);
  }

  /** Returns the name of one of its containers, without the slot and the id of a task. */
  String stem(String container) {
    return isOfSwarm() ? nameInSwarm() : container;
  }

  /** Returns the command that shows why it does not run. */
  public String command() {
    return switch (form) {
      case COMPOSE -> "docker compose -p %s logs --tail 50 %s".formatted(project, name);
      case SWARM -> "docker service ps --no-trunc " + nameInSwarm();
      case RELEASES -> "docker ps -a --filter name=" + name;
      case NAMED_BY_COMPOSE, CONTAINER -> "docker logs --tail 50 " + name;
    };
  }

  private String nameInSwarm() {
    return project.isEmpty() ? name : project + "_" + name;
  }
}
