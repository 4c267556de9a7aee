package dev.panopticon.core.insight;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.Dependency;
import dev.panopticon.core.cluster.Group;
import dev.panopticon.core.cluster.Impact;
import dev.panopticon.core.cluster.Role;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.rating.Rating;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * The paths of dependencies that lead from each affected component to its root cause, such as from
 * shop to database to storage. Immutable and thread-safe.
 *
 * <p>If a component has several unhealthy dependencies, the path follows one of them. It is chosen
 * in this order of preference:
 *
 * <ol>
 *   <li>The dependency that passes the worst rating on to the component.
 *   <li>The dependency that has the worst rating itself.
 *   <li>The dependency that is nearest to a root cause.
 *   <li>The dependency that comes first in the rule file.
 * </ol>
 *
 * <p>A root cause can also {@linkplain ComponentStatus#explainedBy() explain} a failing check
 * without passing on a rating. For example, a database that has just been repaired still explains
 * the high error rate of a shop. The path is then the shortest one to that root cause. It avoids
 * guessed ({@code maybe}) dependencies if it can. The components on such a path can be healthy, as
 * the repaired database is.
 *
 * <p>All paths are computed in one pass over the dependencies.
 */
public final class BlamePaths {
  private final ClusterStatus status;
  private final Map<String, Way> ways;

  /**
   * One component on the path that leads from an affected component to its root cause.
   *
   * @param component the component's id. If the root cause is that queries failed, the last step
   *     has the id {@link RootCause#SOURCE}
   * @param rating the component's rating
   * @param impact how the component of the previous step depends on this one. This is the kind of
   *     dependency, such as {@code hard}, or {@code member} if this component is a member of that
   *     group. It is empty for the first step and for {@code SOURCE}
   */
  public record Step(String component, Rating rating, String impact) {
    /** Describes one component on the path to a root cause. No argument may be null. */
    public Step {
      Objects.requireNonNull(component, "component");
      Objects.requireNonNull(rating, "rating");
      Objects.requireNonNull(impact, "impact");
    }
  }

  /**
   * The way on which a component receives its worst rating.
   *
   * @param steps the number of steps that remain after the next one
   * @param end the last component on that way
   * @param passedOn the rating that the next component passes on
   */
  record Way(Step next, int steps, String end, Rating passedOn) {}

  private BlamePaths(ClusterStatus status, Map<String, Way> ways) {
    this.status = status;
    this.ways = ways;
  }

  /** Computes the paths for all components of a status. */
  public static BlamePaths of(ClusterStatus status) {
    return new BlamePaths(status, new PathFinder(status).ways());
  }

  /**
   * Returns the path from a component to its root cause, including both ends. The path has one step
   * if the component is itself a root cause, and is empty if the component is healthy and not
   * recovering.
   *
   * @throws IllegalArgumentException if the cluster has no such component
   */
  public List<Step> path(String component) {
    ComponentStatus start = find(component);
    if (start.role() == Role.FINE) {
      return List.of();
    }
    List<Step> path = new ArrayList<>();
    path.add(new Step(component, start.rating(), ""));
    if (start.role() == Role.ROOT_CAUSE) {
      return List.copyOf(path);
    }
    String last = component;
    while (true) {
      Way way = ways.get(last);
      Optional<String> cause = status.component(last).flatMap(one -> otherCause(one, way));
      if (cause.isPresent()) {
        path.addAll(route(last, cause.get()));
      }
      if (cause.isPresent() || way == null) {
        return List.copyOf(path);
      }
      path.add(way.next());
      last = way.next().component();
    }
  }

  /** Returns the root cause of a component's faults, if its way does not lead to one of them. */
  private Optional<String> otherCause(ComponentStatus component, @Nullable Way way) {
    // Without symptoms and start times, only the ratings that are passed on explain a fault.
    boolean hasEvidence =
        component.since().isPresent()
            || component.troubled().stream().anyMatch(check -> check.check().isSymptom());
    if (component.role() != Role.MASKED
        || !hasEvidence
        || (way != null && way.passedOn().isWorseThan(component.own()))) {
      return Optional.empty();
    }
    List<String> causes = component.explainedBy();
    if (way != null && way.passedOn() == component.own() && causes.contains(way.end())) {
      return Optional.empty();
    }
    return status.rootCauses().stream()
        .map(RootCause::id)
        .filter(id -> causes.contains(id) && !id.equals(RootCause.SOURCE))
        .findFirst();
  }

  /** Returns the steps after a component that lead to a cause. */
  private List<Step> route(String from, String cause) {
    return route(from, cause, Set.of(Impact.none(), Impact.maybe()))
        .or(() -> route(from, cause, Set.of(Impact.none())))
        .orElseGet(() ->
            List.of(
                new Step(
                    cause,
                    find(cause).rating(),
                    find(from).isExplainedByGuess() ? Impact.maybe().word() : "")));
  }

  private Optional<List<Step>> route(String from, String cause, Set<Impact> avoided) {
    record Hop(String previous, Step step) {}
    Map<String, Hop> hops = new HashMap<>();
    Deque<String> open = new ArrayDeque<>(List.of(from));
    while (!open.isEmpty() && !hops.containsKey(cause)) {
      String id = open.remove();
      for (Step step : steps(find(id).component(), avoided)) {
        if (!step.component().equals(from)
            && hops.putIfAbsent(step.component(), new Hop(id, step)) == null) {
          open.add(step.component());
        }
      }
    }
    Deque<Step> route = new ArrayDeque<>();
    for (Hop hop = hops.get(cause); hop != null; hop = hops.get(hop.previous())) {
      route.addFirst(hop.step());
    }
    return route.isEmpty() ? Optional.empty() : Optional.of(List.copyOf(route));
  }

  private List<Step> steps(Component component, Set<Impact> avoided) {
    List<Step> steps = new ArrayList<>();
    for (Dependency edge : component.dependencies()) {
      if (!avoided.contains(edge.impact())) {
        steps.add(new Step(edge.on(), find(edge.on()).rating(), edge.impact().word()));
      }
    }
    for (String member : component.group().map(Group::members).orElse(List.of())) {
      steps.add(new Step(member, find(member).rating(), "member"));
    }
    return steps;
  }

  private ComponentStatus find(String component) {
    return status
        .component(component)
        .orElseThrow(() ->
            new IllegalArgumentException(
                "%s has no component '%s'".formatted(status.cluster(), component)));
  }

  /**
   * Returns a sentence that traces a component's rating to its root cause. An example is {@code
   * shop is critical because db is critical because disk: 2 of 3 critical}. Here {@code db} is the
   * root cause, {@code disk} is its worst check, and 2 of that check's 3 instances are critical.
   *
   * <p>Healthy components in the middle of the {@linkplain #path path} are left out. The result is
   * an empty string if the component is healthy and not recovering.
   *
   * @throws IllegalArgumentException if the cluster has no such component
   */
  public String because(String component) {
    List<Step> path = path(component);
    if (path.isEmpty()) {
      return "";
    }
    StringJoiner words = new StringJoiner(" because ");
    boolean isGuess = false;
    for (int i = 0; i < path.size(); i++) {
      Step step = path.get(i);
      isGuess |= step.impact().equals(Impact.maybe().word());
      boolean isRecovering = i == path.size() - 1 && isRecovering(step.component());
      if (isRecovering || !step.rating().isHealthy()) {
        String impact = isGuess ? Impact.maybe().word() : step.impact();
        boolean isPlain = impact.isEmpty() || impact.equals("hard");
        words.add(
            "%s is %s%s"
                .formatted(
                    step.component(),
                    isRecovering ? "recovering" : step.rating().word(),
                    isPlain ? "" : " (" + impact + ")"));
        isGuess = false;
      }
    }
    reason(path.get(path.size() - 1).component()).ifPresent(words::add);
    return words.toString();
  }

  private boolean isRecovering(String id) {
    return status.component(id).filter(ComponentStatus::isRecovering).isPresent();
  }

  /** Describes the failure at the end of a path, unless it has ended. */
  private Optional<String> reason(String end) {
    if (isRecovering(end)) {
      return Optional.empty();
    }
    Optional<ComponentStatus> component = status.component(end);
    Optional<CheckStatus> worst =
        component.stream()
            .flatMap(last -> last.checks().stream())
            .filter(check -> check.isAnswered() || check.isRejected())
            .filter(check -> !check.rating().isHealthy())
            .max(Comparator.comparing(CheckStatus::rating));
    return worst
        .map(check ->
            component.flatMap(last -> last.fault(check)).orElse(check.check().id())
                + ": "
                + check.summary())
        .or(() ->
            status.rootCauses().stream()
                .filter(cause -> cause.id().equals(end))
                .flatMap(cause -> cause.reasons().stream())
                .findFirst());
  }

  /** Finds the next component on the path of each affected one. */
  private static final class PathFinder {
    private final ClusterStatus status;
    private final Map<String, Way> ways = new HashMap<>();

    private static final Comparator<Way> WORSE_THEN_NEARER =
        Comparator.comparing(Way::passedOn)
            .thenComparing(way -> way.next().rating())
            .thenComparingInt(way -> -way.steps());

    PathFinder(ClusterStatus status) {
      this.status = status;
    }

    Map<String, Way> ways() {
      for (Component next : status.cluster().order()) {
        ComponentStatus component = status.component(next.id()).orElseThrow();
        // A root cause may pass on a rating that is worse than its own fault.
        if (component.role() == Role.ROOT_CAUSE
            ? component.rating().isWorseThan(component.own())
            : component.role() != Role.FINE) {
          Way best = null;
          for (Way choice : choices(component)) {
            if (best == null || WORSE_THEN_NEARER.compare(choice, best) > 0) {
              best = choice;
            }
          }
          if (best != null) {
            ways.put(next.id(), best);
          }
        }
      }
      return ways;
    }

    private List<Way> choices(ComponentStatus status) {
      List<Way> choices = new ArrayList<>();
      Component component = status.component();
      for (Dependency dependency : component.dependencies()) {
        // A working component receives less from a dependency whose exporter has failed.
        Rating passedOn =
            Rating.best(status.rating(), dependency.impact().passes(rating(dependency.on())));
        add(choices, passedOn, dependency.on(), dependency.impact().word());
      }
      boolean isGiven = this.status.scenario().given().containsKey(component.id());
      if (component.group().isPresent() && !isGiven && !status.own().isHealthy()) {
        component.group().get().members().forEach(m -> add(choices, status.own(), m, "member"));
      }
      for (CheckStatus check : status.checks()) {
        if (!check.isAnswered() && !check.isRejected()) {
          Step source = new Step(RootCause.SOURCE, Rating.UNKNOWN, "");
          choices.add(new Way(source, 0, RootCause.SOURCE, check.rating()));
        }
      }
      return choices;
    }

    private void add(List<Way> choices, Rating passedOn, String other, String impact) {
      Rating rating = rating(other);
      if (!passedOn.isHealthy() && !rating.isHealthy()) {
        Way onward = ways.get(other);
        int steps = onward == null ? 0 : onward.steps() + 1;
        String end = onward == null ? other : onward.end();
        choices.add(new Way(new Step(other, rating, impact), steps, end, passedOn));
      }
    }

    private Rating rating(String id) {
      return status.component(id).map(ComponentStatus::rating).orElse(Rating.HEALTHY);
    }
  }
}
