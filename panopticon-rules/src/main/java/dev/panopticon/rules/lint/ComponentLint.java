package dev.panopticon.rules.lint;

import dev.panopticon.core.cluster.Dependency;
import dev.panopticon.core.cluster.Group;
import dev.panopticon.core.cluster.Impact;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.rules.internal.loader.Components;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedCheck;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.QueryLocation;
import dev.panopticon.rules.internal.loader.TransientNames;
import dev.panopticon.rules.internal.loader.WorkloadRules;
import dev.panopticon.rules.internal.loader.source.ExtendedFile;
import dev.panopticon.rules.internal.loader.source.ShippedPacks;
import dev.panopticon.rules.internal.suppress.Findings;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.lint.Lint.LintedCluster;
import dev.panopticon.rules.lint.QuorumLint.Electorate;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Place;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds components that check nothing, lack {@code jobs}, or stand alone. */
record ComponentLint(LintedCluster cluster) {
  private static final String JOBS = "jobs";

  void inspect() {
    cluster.components().forEach(this::nothing);
    cluster.components().forEach(this::jobs);
    cluster.components().forEach(this::movedJob);
    cluster.components().forEach(this::droppedUp);
    cluster.components().forEach(this::machines);
    cluster.components().forEach(this::members);
    cluster.components().forEach(this::transientNames);
    orphans();
  }

  private void transientNames(LoadedComponent component) {
    TransientNames.reportUnread(
        component,
        (place, message) ->
            findings(component, ShippedPacks.contain(place))
                .add(Code.INEFFECTIVE_KEY, place, message));
  }

  private void nothing(LoadedComponent component) {
    Optional<Place> override = lastOverride(component);
    if (isAskedNothing(component)) {
      cluster.report(
          component,
          Code.NOTHING_ASKED,
          override.orElse(component.source().place()),
          "'%s' has no checks%s and no dependency affects it, so it is always healthy; add a check, or remove it"
              .formatted(
                  component.component().id(), override.isPresent() ? " after this override" : ""));
    }
  }

  /** Returns where the cluster file changed a component last that had checks before. */
  private Optional<Place> lastOverride(LoadedComponent component) {
    String id = component.component().id();
    boolean hadChecks = component.written().has("checks") || component.written().has(JOBS);
    return hadChecks && cluster.loaded().root().get("override").orElse(null) instanceof Mapping all
        ? all.stream()
            .map(Node.Entry::key)
            .filter(key -> key.text().equals(id) || key.text().startsWith(id + "/"))
            .map(Node.Scalar::place)
            .reduce((first, last) -> last)
        : Optional.empty();
  }

  private static boolean isAskedNothing(LoadedComponent component) {
    return component.checks().isEmpty()
        && component.component().group().isEmpty()
        && component.component().dependencies().stream().noneMatch(ComponentLint::passesRatings);
  }

  private static boolean passesRatings(Dependency edge) {
    return !edge.impact().equals(Impact.none()) && !edge.impact().equals(Impact.maybe());
  }

  /** Without a check of {@code up}, silence does not tell a dead exporter from another fault. */
  private void jobs(LoadedComponent component) {
    Node.Mapping map = component.source().map();
    boolean namesNone =
        map.get(JOBS)
            .map(jobs -> jobs instanceof Node.Sequence list && list.items().isEmpty())
            .orElse(true);
    if (!component.checks().isEmpty()
        && namesNone
        && !cluster.isOfFamily(component) // its discovery notices a dead exporter
        && !asksUp(component)
        && !dependsOnOneThatAsksUp(component)) {
      findings(component, watchesPushes(component) || mayAddToWorkload(component))
          .add(
              Code.NO_JOBS,
              map.keyPlace(map.has(JOBS) ? JOBS : "checks"),
              "'%s' does not check whether its exporters are up; add their job labels, like `jobs: %1$s`"
                  .formatted(component.component().id()));
    }
  }

  private boolean mayAddToWorkload(LoadedComponent component) {
    return WorkloadRules.isAddition(component)
        && cluster.components().stream()
            .anyMatch(one -> one.source().map().text("each").strip().equals("workload"));
  }

  /** A job that pushes has no {@code up}, so another metric must show that it runs. */
  private static boolean watchesPushes(LoadedComponent component) {
    return component.component().checks().stream()
        .anyMatch(check ->
            (check.id().equals("up")
                    && component.source().map().section("parameters").has("pushed_job"))
                || check.queries().stream()
                    .flatMap(query -> QueryFacts.of(query.text()).metrics().stream())
                    .anyMatch("push_time_seconds"::equals));
  }

  /** A file may suppress a harmless finding, and that suppression is not stale. */
  private Findings findings(LoadedComponent component, boolean isHarmless) {
    return isHarmless ? cluster.findings(component).muted() : cluster.findings(component);
  }

  /** An override of {@code jobs} does not reach the queries that take the job from a parameter. */
  private void movedJob(LoadedComponent component) {
    if (component.written().get(JOBS).orElse(null) instanceof Node.Scalar written
        && written.text().matches("\\$\\{\\w+}")
        && component.source().map().get(JOBS).orElse(null) instanceof Node.Scalar given
        && !given.text().contains("${")
        && component.checks().stream()
            .flatMap(check -> QueryLocation.of(check).stream())
            .anyMatch(q -> !q.wanted().getOrDefault("job", given.text()).equals(given.text()))) {
      cluster.report(
          component,
          Code.NO_JOBS,
          given.place(),
          "this moves only the check 'up' of '%s' to another job; to move all its queries, set the parameter `%s: %s` instead"
              .formatted(
                  component.component().id(),
                  written.text().substring(2, written.text().length() - 1),
                  given.text()));
    }
  }

  /** Of several extended files, only the first one's {@code up} is used, whatever its job is. */
  private void droppedUp(LoadedComponent component) {
    for (ExtendedFile base : component.source().bases()) {
      if (base.checks().contains("up")
          || !(base.keys().get(JOBS).orElse(null) instanceof Node.Scalar written)) {
        continue;
      }
      String job = jobName(written, component);
      // A request check only counts the targets, whether they are up or down.
      if (queriesOf(job, component.checks().stream()).findAny().isPresent()
          && queriesOf(job, component.checks().stream().filter(check -> !check.isRequestCheck()))
              .noneMatch(query ->
                  query.metric().equals("up")
                      || QueryFacts.of(query.query().text()).startsWith("up"))) {
        cluster.report(
            component,
            Code.NO_JOBS,
            component.source().map().keyPlace("extends"),
            "'%s' does not check whether the job '%s' is up, because only the first 'up' of the extended files is used; add a check with `query: up{job=\"%2$s\"}`"
                .formatted(component.component().id(), job));
      }
    }
  }

  private static Stream<QueryLocation> queriesOf(String job, Stream<LoadedCheck> checks) {
    return checks
        .flatMap(check -> QueryLocation.of(check).stream())
        .filter(query -> QueryFacts.of(query.query().text()).jobs().contains(job));
  }

  private static String jobName(Node.Scalar written, LoadedComponent component) {
    String text = written.text().strip();
    return text.matches("\\$\\{\\w+}")
        ? component
            .parameters()
            .values()
            .getOrDefault(text.substring(2, text.length() - 1), text)
            .toString()
        : text;
  }

  private void machines(LoadedComponent component) {
    if (component.component().representsMachines()
        && component.component().checks().stream()
            .allMatch(check -> check.voters().by().isEmpty())) {
      cluster.report(
          component,
          Code.INEFFECTIVE_KEY,
          component.source().map().keyPlace("machines"),
          "'machines' has no effect, because no check of '%s' rates single instances; set it on the component that rates each machine"
              .formatted(component.component().id()));
    }
  }

  private boolean asksUp(LoadedComponent component) {
    return cluster.checks(component).stream()
        .flatMap(check -> QueryLocation.of(check.loaded()).stream())
        .anyMatch(query -> query.metric().equals("up"));
  }

  /** A component by itself does not know what its roles stand for; they are trusted. */
  private boolean dependsOnOneThatAsksUp(LoadedComponent component) {
    Set<String> needed =
        component.component().dependencies().stream()
            .filter(dependency -> !dependency.impact().equals(Impact.maybe()))
            .map(Dependency::on)
            .collect(Collectors.toSet());
    boolean isUnbound = needed.isEmpty() && component.source().map().has("roles");
    return isUnbound
        || cluster.components().stream()
            .filter(other -> needed.contains(other.component().id()))
            .anyMatch(this::asksUp);
  }

  private void members(LoadedComponent component) {
    Node.Mapping map = component.source().map();
    Group group = component.component().group().orElse(null);
    if (group != null) {
      Place place = map.get("members").orElse(map).place();
      Electorate members = new Electorate(group.members().size(), "members", place);
      QuorumLint.inspect(members, group.combination(), cluster.findings(component));
    }
  }

  private void orphans() {
    Set<String> connected = new LinkedHashSet<>();
    for (LoadedComponent component : cluster.components()) {
      Set<String> needed = Components.needs(component.component());
      connected.addAll(needed);
      if (!needed.isEmpty() || !component.component().position().stacks().isEmpty()) {
        connected.add(component.component().id());
      }
    }
    // Any component may turn out to be a member, or to take part in calls.
    boolean isHarmless =
        cluster.components().size() == 1 || cluster.cluster().discovery().isPresent();
    for (LoadedComponent component : cluster.components()) {
      String id = component.component().id();
      if (!connected.contains(id) && !isAskedNothing(component)) {
        findings(component, isHarmless)
            .add(
                Code.ORPHAN,
                component.source().place(),
                "'%s' has no dependencies and no dependents, so it cannot explain a fault elsewhere; add what it needs to 'depends-on'"
                    .formatted(id));
      }
    }
  }
}
