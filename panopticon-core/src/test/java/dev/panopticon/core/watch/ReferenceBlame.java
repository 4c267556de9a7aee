package dev.panopticon.core.watch;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.Dependency;
import dev.panopticon.core.cluster.Impact;
import dev.panopticon.core.rating.Rating;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds root causes by trying every path for every pair of faults: slow and obvious. */
final class ReferenceBlame {
  /** A check that fails on one host from some time on. */
  record Failure(String component, String check, String host, Rating rating, int second) {
    boolean isSymptom() {
      return check.equals("errors");
    }
  }

  private final Cluster cluster;
  private final List<Failure> failures;

  ReferenceBlame(Cluster cluster, List<Failure> failures) {
    this.cluster = cluster;
    this.failures = failures;
  }

  /** Returns the rating for which each root cause is to blame. */
  Map<String, Rating> rootCauses() {
    Map<String, Rating> causes = new TreeMap<>();
    for (Failure failure : failures) {
      boolean isStranded = !hasRoot(failure, Set.of()) && certainCauses(failure).isEmpty();
      if (causes(failure).isEmpty() || isStranded) {
        causes.merge(failure.component(), failure.rating(), Rating::worst);
      }
    }
    return causes;
  }

  private boolean hasRoot(Failure failure, Set<Failure> seen) {
    Set<Failure> more = new HashSet<>(seen);
    return more.add(failure)
        && (causes(failure).isEmpty()
            || causes(failure).stream().anyMatch(cause -> hasRoot(cause, more)));
  }

  private List<Failure> causes(Failure effect) {
    boolean isDown =
        failures.stream()
            .anyMatch(own ->
                own.component().equals(effect.component())
                    && own.check().equals("up")
                    && !effect.rating().isWorseThan(own.rating())
                    && certainCauses(own).isEmpty()
                    && brokenMachines(own).isEmpty()
                    && awaited(own).isEmpty());
    if (certainCauses(effect).isEmpty() && !effect.isSymptom()) {
      return brokenMachines(effect).isEmpty() ? awaited(effect) : brokenMachines(effect);
    }
    return !certainCauses(effect).isEmpty() || isDown
        ? certainCauses(effect)
        : candidates(effect)
            .filter(cause ->
                isReached(effect, cause, ReferenceBlame::isPossible) && comesFirst(cause, effect))
            .toList();
  }

  private List<Failure> brokenMachines(Failure effect) {
    boolean runsThere =
        cluster.component(effect.component()).orElseThrow().dependencies().stream()
            .anyMatch(edge -> edge.on().equals("host") && isPossible(edge.impact()));
    return candidates(effect)
        .filter(cause -> runsThere && cause.component().equals("host"))
        .filter(cause -> cause.rating() == Rating.CRITICAL && !cause.check().equals("up"))
        .filter(cause -> !isReached(cause, effect, ReferenceBlame::isPossible))
        .toList();
  }

  /** Returns the guessed dependencies that broke just before an instance stopped answering. */
  private List<Failure> awaited(Failure effect) {
    List<String> guessed =
        cluster.component(effect.component()).orElseThrow().dependencies().stream()
            .filter(edge -> edge.impact().equals(Impact.maybe()) && !edge.on().equals("host"))
            .map(Dependency::on)
            .toList();
    return candidates(effect)
        .filter(cause -> effect.check().equals("up") && guessed.contains(cause.component()))
        .filter(cause -> cause.rating() == Rating.CRITICAL && !cause.isSymptom())
        .filter(
            cause -> cause.second() < effect.second() && effect.second() <= cause.second() + 120)
        .filter(cause -> !isReached(cause, effect, ReferenceBlame::isPossible))
        .toList();
  }

  private List<Failure> certainCauses(Failure effect) {
    return candidates(effect)
        .filter(cause ->
            paths(effect.component(), cause.component(), Set.of()).stream()
                    .anyMatch(path -> !effect.rating().isWorseThan(passed(path, cause.rating())))
                || (effect.isSymptom() && isReached(effect, cause, ReferenceBlame::isCertain)))
        .toList();
  }

  private Stream<Failure> candidates(Failure effect) {
    return failures.stream()
        .filter(cause ->
            !cause.component().equals(effect.component())
                && !effect.rating().isWorseThan(cause.rating()))
        .filter(cause -> cause.second() <= effect.second() + 120 && !isTooOld(cause, effect))
        .filter(cause ->
            cause.component().equals("host")
                ? isOn(effect, cause.host())
                : cause.rating() == Rating.CRITICAL || !effect.check().equals("up"));
  }

  /** A component whose own requests still fail is never too old for a symptom. */
  private boolean isTooOld(Failure cause, Failure effect) {
    boolean failsRequests =
        failures.stream()
            .filter(own -> own.component().equals(cause.component()) && own.isSymptom())
            .anyMatch(own -> !effect.rating().isWorseThan(own.rating()));
    return cause.second() < effect.second() - 600 && !(effect.isSymptom() && failsRequests);
  }

  /** Every component runs on every host, so any dependency takes a symptom there. */
  private boolean isOn(Failure effect, String host) {
    boolean needsOthers =
        cluster.components().stream()
            .map(Component::id)
            .filter(id -> !id.equals("host") && !id.equals(effect.component()))
            .flatMap(id -> paths(effect.component(), id, Set.of()).stream())
            .anyMatch(path -> path.stream().allMatch(ReferenceBlame::isPossible));
    return (effect.isSymptom() && needsOthers)
        || failures.stream()
            .filter(own ->
                own.equals(effect)
                    || (own.component().equals(effect.component()) && own.check().equals("up")))
            .anyMatch(own -> own.host().equals(host));
  }

  private boolean comesFirst(Failure cause, Failure effect) {
    return !isReached(cause, effect, ReferenceBlame::isPossible)
        || (!isReached(cause, effect, ReferenceBlame::isCertain) && !cause.isSymptom());
  }

  private boolean isReached(Failure from, Failure to, Predicate<Impact> edges) {
    return paths(from.component(), to.component(), Set.of()).stream()
        .anyMatch(path -> path.stream().allMatch(edges));
  }

  private static boolean isPossible(Impact impact) {
    return !impact.equals(Impact.none());
  }

  private static boolean isCertain(Impact impact) {
    return isPossible(impact) && !impact.equals(Impact.maybe());
  }

  private static Rating passed(List<Impact> path, Rating rating) {
    return path.isEmpty()
        ? rating
        : path.get(0).passes(passed(path.subList(1, path.size()), rating));
  }

  private List<List<Impact>> paths(String from, String to, Set<String> seen) {
    if (from.equals(to)) {
      return List.of(List.of());
    }
    List<List<Impact>> paths = new ArrayList<>();
    Set<String> more = new HashSet<>(seen);
    if (more.add(from)) {
      for (Dependency edge : cluster.component(from).orElseThrow().dependencies()) {
        paths(edge.on(), to, more)
            .forEach(
                rest -> paths.add(Stream.concat(Stream.of(edge.impact()), rest.stream()).toList()));
      }
    }
    return paths;
  }
}
