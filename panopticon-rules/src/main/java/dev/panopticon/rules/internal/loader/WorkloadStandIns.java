package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.evidence.Kind;
import dev.panopticon.rules.internal.loader.source.ClusterSource.ComponentSource;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Problems;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The values that a template for workloads is loaded with, in place of those that discovery finds.
 */
public final class WorkloadStandIns {

  public static final String JOB = "JOB";
  public static final String NAMESPACE = "NAMESPACE";
  public static final List<String> WORKLOADS = List.of("WORKLOAD");
  public static final List<String> HOSTS = List.of("HOST");

  public static final List<String> CONTAINERS = List.of("CONTAINER");
  public static final double MACHINES = 1000;
  public static final String COMMAND = "docker ps -a";

  private WorkloadStandIns() {}

  /** Returns whether a check of the template for Docker is about cAdvisor instead of a service. */
  public static boolean isOfAgent(Check check) {
    return check.isUp() || check.id().equals("sight");
  }

  /** Returns whether a template is for the services of Docker. */
  static boolean isForDocker(ComponentSource source) {
    return source.map().section("parameters").has("docker_containers");
  }

  /**
   * Returns a template with the stand-ins. A service may have no pod, because Kubernetes says how
   * many it should have.
   */
  static ComponentSource addTo(ComponentSource source) {
    if (isForDocker(source)) {
      return source;
    }
    Place place = source.place();
    Set<String> declared = source.map().section("parameters").keys();
    Map<String, Object> values =
        new HashMap<>(
            Map.of(
                "workload_namespace",
                NAMESPACE,
                "workloads",
                WORKLOADS,
                "service_names",
                HOSTS,
                "http_names",
                HOSTS));
    declared.stream().filter(name -> name.endsWith("_job")).forEach(name -> values.put(name, JOB));
    sizeParameters(source).forEach(name -> values.put(name, 1));
    values.keySet().retainAll(declared);
    values.keySet().removeAll(source.with().keySet());
    ComponentSource filled = source.withValues(keys(values, place).entries());
    return WorkloadTemplate.kind(source) == Kind.SERVICE
            && !isWritten(source.map().get("voters"), source)
        ? Overrides.change(
            filled, keys(Map.of("voters", Map.of("at-least", 0)), place), new Problems())
        : filled;
  }

  /**
   * Returns whether a value is written in the template itself, and not in a file that it extends.
   */
  public static boolean isWritten(Optional<Node> value, ComponentSource template) {
    return value.filter(one -> one.place().source().equals(template.place().source())).isPresent();
  }

  /** Returns whether a check may have no voter only because {@link #addTo} has allowed that. */
  public static boolean hasImpliedMinimum(Mapping check, ComponentSource template) {
    return check
        .section("voters")
        .get("at-least")
        .filter(one -> one.place().equals(node(0, template.place()).place()))
        .isPresent();
  }

  /** Returns the parameters of its packs for the number of instances. */
  public static List<String> sizeParameters(ComponentSource source) {
    return source.bases().stream()
        .map(base -> base.keys().text("voters"))
        .filter(source.map().section("parameters")::has)
        .distinct()
        .toList();
  }

  /** Returns maps, lists, strings and numbers as if they were written at a place. */
  public static Mapping keys(Map<?, ?> values, Place place) {
    Map<String, Node.Entry> entries = new TreeMap<>();
    values.forEach((key, value) ->
        entries.put(
            key.toString(), new Node.Entry(Scalar.of(key.toString(), place), node(value, place))));
    return new Mapping(entries, place);
  }

  private static Node node(Object value, Place place) {
    if (value instanceof Map<?, ?> map) {
      return keys(map, place);
    }
    if (value instanceof Collection<?> items) {
      return new Node.Sequence(items.stream().map(item -> node(item, place)).toList(), place);
    }
    return new Scalar(
        value.toString(), value instanceof Number, Scalar.of(value.toString(), place).layout());
  }
}
