package dev.panopticon.rules.trial;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.Discovery;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Vote;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.internal.loader.Components;
import dev.panopticon.rules.internal.loader.LoadedCluster;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedCheck;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.LoadedCluster.WrittenQuery;
import dev.panopticon.rules.internal.promql.Queries;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.problem.Place;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The checks of shipped packs that have changed since a test was written. What the test expects of
 * them cannot be judged, but everything else that it expects still can.
 */
final class PackChanges {
  private final LoadedCluster declared;
  private final LoadedCluster rules;

  /** The advice for an outdated test, by the path of each check for which it has no valid data. */
  private final Map<String, String> advice = new LinkedHashMap<>();

  /** The checks among these that the test does not know at all. */
  private final Set<String> added = new HashSet<>();

  private boolean lacksMembers;

  /** Whether the test names a query or a metric that only an earlier release had. */
  private boolean isOld;

  private boolean answersByName;
  private boolean isRecorded;

  /** A check of a released pack. */
  private record PackCheck(
      String path, Check check, ReleasedCheck released, Map<String, Object> parameters) {}

  /**
   * Starts without any known change.
   *
   * @param declared the rules before the members of families are discovered
   */
  PackChanges(LoadedCluster declared, LoadedCluster rules) {
    this.declared = declared;
    this.rules = rules;
  }

  /** Returns what the test should say instead, a line for each check; empty if it is up to date. */
  String advice() {
    return String.join("\n", advice.values());
  }

  /** Returns whether the test was evidently written for an earlier release. */
  boolean isOld() {
    return isOld;
  }

  /** A recording has all series that made a difference, so the lack of one excuses nothing. */
  void noteRecording() {
    isRecorded = true;
  }

  void noteAnswerByName() {
    answersByName = true;
  }

  /** Returns whether a test uses keys that came after checks were turned into request checks. */
  private boolean isCurrent(Traffic traffic) {
    return !isOld && (answersByName || !traffic.statements().isEmpty());
  }

  /** Returns whether a family lacks its members, because its queries have changed. */
  boolean lacksMembers() {
    return lacksMembers;
  }

  /** Takes note of the families that find no members, because a new query has no answer. */
  void noteNewDiscovery(Traffic traffic) {
    Discovery found = rules.cluster().discovery().orElse(null);
    if (found == null || found.problems().isEmpty() || isRecorded || isCurrent(traffic)) {
      return;
    }
    for (LoadedComponent family : declared.components()) {
      String id = family.component().id();
      if (List.of().equals(found.members().get(id))
          && family.source().map().get("each").orElse(null) instanceof Mapping each
          && each.get("query").orElse(null) instanceof Scalar query
          && ReleasedCheck.of(query.place(), ReleasedCheck.DISCOVERY)
              .filter(old -> !old.original().contains(ReleasedCheck.oneLine(query.text())))
              .isPresent()) {
        lacksMembers = true;
        advice.put(
            id,
            "%s finds its members with a new query: answer that at %s"
                .formatted(id, query.place()));
      }
    }
  }

  /** Returns whether a key is a query that a pack used to send, and if so takes note of it. */
  boolean noteQuery(Scalar key) {
    String text = withoutWhere(key.text());
    boolean isOfFamily = false;
    for (LoadedComponent family : declared.components()) {
      Place place = family.written().place();
      Map<String, Object> parameters = family.parameters().at(place);
      if (ReleasedCheck.of(place, ReleasedCheck.DISCOVERY)
          .filter(released -> ReleasedCheck.contains(released.queries(), parameters, text))
          .isPresent()) {
        isOfFamily = true;
        advice.put(
            family.component().id(),
            "%s no longer finds its members with the query at %s: answer those of 'each' and 'calls' in %s"
                .formatted(family.component().id(), key.place(), place.source().name()));
      }
    }
    lacksMembers |= isOfFamily;
    isOld |= isOfFamily;
    Predicate<PackCheck> sent =
        one -> ReleasedCheck.contains(one.released().queries(), one.parameters(), text);
    // A file may answer a query of a member that only some of its tests have.
    return note(sent, key) || isOfFamily || checks(declared).stream().anyMatch(sent);
  }

  /** Returns whether a pack used to select samples of this metric, and if so takes note of it. */
  boolean noteMetric(String metric, Scalar key) {
    Predicate<String> selects =
        query -> query.equals(metric) || QueryFacts.of(query).startsWithBraces(metric);
    return note(
        one ->
            one.released().queries().stream().anyMatch(selects)
                && one.check().queries().stream().map(Query::text).noneMatch(selects),
        key);
  }

  private boolean note(Predicate<PackCheck> isChanged, Scalar key) {
    List<PackCheck> changed = checks(rules).stream().filter(isChanged).toList();
    for (PackCheck one : changed) {
      advice.putIfAbsent(
          one.path(),
          "%s no longer queries what is given at %s: %s"
              .formatted(one.path(), key.place(), instead(one, one.check().question().inputs())));
    }
    isOld |= !changed.isEmpty();
    return !changed.isEmpty();
  }

  /**
   * Takes note of the checks with a query that an earlier release did not have, and that the test
   * gives nothing for.
   *
   * @param snapshots the answers before any change, and at each step
   */
  void noteNewQueries(
      List<Snapshot> snapshots,
      Traffic traffic,
      List<ClusterStatus> statuses,
      List<Expectation> expected) {
    if (isRecorded) {
      return;
    }
    List<PackCheck> checks = checks(rules);
    checks.addAll(checksOfTemplates(checks));
    Set<Query> ofOriginals =
        checks.stream()
            .filter(one -> one.released().isOriginal())
            .flatMap(one -> one.check().queries().stream())
            .collect(Collectors.toSet());
    for (PackCheck one : checks) {
      List<Input> inputs = one.check().question().inputs();
      List<Input> given = inputs.stream().filter(input -> isGiven(input, snapshots)).toList();
      List<Input> lacking =
          inputs.stream().filter(input -> !given.contains(input) && isNew(input, one)).toList();
      if (lacking.isEmpty() || advice.containsKey(one.path()) || traffic.isStated(one.check())) {
        continue;
      }
      List<CheckStatus> rated = statuses.stream().flatMap(status -> measured(one, status)).toList();
      boolean isAdded =
          !one.released().isOriginal()
              && expected.stream().noneMatch(step -> step.names(one.path()))
              && given.stream().allMatch(input -> ofOriginals.containsAll(input.alternatives()));
      if (isAdded && !rated.stream().allMatch(check -> check.rating().isHealthy())) {
        added.add(one.path());
        advice.put(one.path(), one.path() + " has no data in this test: " + instead(one, lacking));
      } else if (!given.isEmpty() && rated.stream().anyMatch(PackChanges::lacksData)) {
        advice.put(
            one.path(), one.path() + " lacks some data in this test: " + instead(one, lacking));
      } else if (!isCurrent(traffic)
          && reliesOnNoAnswer(one, expected)
          && traffic.statements().isEmpty()) {
        advice.put(
            one.path(),
            "%1$s now has no requests instead of no answer: write fail: { %1$s/recent_requests: timeout }"
                .formatted(one.path()));
      }
    }
  }

  /** A check that has become a request check used to be unknown in a test that ignored it. */
  private static boolean reliesOnNoAnswer(PackCheck one, List<Expectation> expected) {
    return RequestQueries.rule(one.check()).isPresent()
        && !one.released().queries().isEmpty()
        && expected.stream()
            .flatMap(step -> step.ratings().stream())
            .filter(rating -> rating.word().equals(Rating.UNKNOWN.word()))
            .map(Expectation.PathRating::path)
            .anyMatch(path ->
                path.equals(Expectation.CLUSTER) || (one.path() + "/").startsWith(path + "/"));
  }

  private static Stream<CheckStatus> measured(PackCheck one, ClusterStatus status) {
    return status.component(one.path().split("/", 2)[0]).stream()
        .flatMap(component -> component.checks().stream())
        .filter(check -> check.check().id().equals(one.check().id()))
        .map(CheckStatus::measured);
  }

  private static boolean lacksData(CheckStatus check) {
    return !check.rating().isHealthy()
        && check.voters().stream().allMatch(voter -> voter.vote() == Vote.SILENT);
  }

  private static boolean isGiven(Input input, List<Snapshot> snapshots) {
    return input.alternatives().stream()
        .anyMatch(query -> snapshots.stream().anyMatch(one -> isGiven(query, one.answer(query))));
  }

  /** Recorded samples reject a computed query, unless the test answers it or lets it fail. */
  private static boolean isGiven(Query query, Answer answer) {
    return answer instanceof Answer.Samples samples
        ? !samples.samples().isEmpty() || Queries.plain(query).isEmpty()
        : answer instanceof Answer.Failed failed && failed.trouble() != Answer.Trouble.REJECTED;
  }

  private boolean isNew(Input input, PackCheck of) {
    return input.alternatives().stream()
        .map(this::written)
        .noneMatch(text -> ReleasedCheck.contains(of.released().original(), of.parameters(), text));
  }

  private static String instead(PackCheck of, List<Input> inputs) {
    if (RequestQueries.rule(of.check()).isPresent()) {
      return "write traffic: { %s: 20 a second }".formatted(of.path().split("/", 2)[0]);
    }
    List<String> paths = new ArrayList<>();
    List<String> selectors = new ArrayList<>();
    for (Input input : inputs) {
      Query query = input.alternatives().get(0);
      if (Queries.plain(query).isPresent()) {
        selectors.add(query.text());
      } else {
        boolean isOnly = of.check().question().inputs().size() == 1;
        paths.add(isOnly ? of.path() : of.path() + "/" + input.name());
      }
    }
    return (paths.isEmpty() ? "" : "answer " + String.join(", ", paths))
        + (paths.isEmpty() || selectors.isEmpty() ? "" : ", and ")
        + (selectors.isEmpty() ? "" : "give samples of " + String.join(", ", selectors));
  }

  /** Returns the rules without the checks that have changed. */
  Cluster unchanged() {
    List<Component> components = new ArrayList<>();
    for (Component one : rules.cluster().components()) {
      List<Check> checks =
          one.checks().stream().filter(check -> !isChanged(one.id() + "/" + check.id())).toList();
      components.add(Components.withChecks(checks, one));
    }
    return rules.cluster().withComponents(components);
  }

  /** Returns whether a path is that of a changed check, or of one of its voters. */
  boolean isChanged(String path) {
    String[] parts = path.split("/", 3);
    return parts.length > 1 && advice.containsKey(parts[0] + "/" + parts[1]);
  }

  /**
   * Returns whether a mismatch with the {@link #unchanged} rules would remain whatever the changed
   * checks said: they have no influence on it, or the rating is too bad even without them.
   */
  boolean isCertain(Mismatch mismatch) {
    Set<String> troubled =
        advice.keySet().stream()
            .filter(path -> !added.contains(path))
            .map(path -> path.split("/", 2)[0])
            .collect(Collectors.toSet());
    Optional<Component> component = rules.cluster().component(mismatch.path());
    if (troubled.isEmpty()
        || mismatch.path().contains("/")
        || (component.isPresent() && !reaches(component.get(), troubled, new HashSet<>()))) {
      return true;
    }
    if (component.isEmpty() && !mismatch.path().equals(Expectation.CLUSTER)) {
      return false;
    }
    Rating actual = Rating.valueOf(mismatch.actual().toUpperCase(Locale.ROOT));
    return actual != Rating.UNKNOWN
        && actual.isWorseThan(Rating.valueOf(mismatch.expected().toUpperCase(Locale.ROOT)));
  }

  private boolean reaches(Component from, Set<String> ids, Set<String> seen) {

    return ids.contains(from.id())
        || Components.needs(from).stream()
            .filter(seen::add)
            .flatMap(id -> rules.cluster().component(id).stream())
            .anyMatch(other -> reaches(other, ids, seen));
  }

  /** Returns the checks that a template keeps for its own component, which is not loaded. */
  private List<PackCheck> checksOfTemplates(List<PackCheck> loaded) {
    Set<String> paths = new HashSet<>();
    for (Component one : rules.cluster().components()) {
      one.checks().forEach(check -> paths.add(one.id() + "/" + check.id()));
    }
    loaded.forEach(one -> paths.remove(one.path()));
    return checks(declared).stream().filter(one -> paths.contains(one.path())).toList();
  }

  private static List<PackCheck> checks(LoadedCluster of) {
    List<PackCheck> checks = new ArrayList<>();
    for (LoadedComponent component : of.components()) {
      for (LoadedCheck one : component.checks()) {
        Place place = one.id().place();
        String path = component.component().id() + "/" + one.check().id();
        ReleasedCheck.of(place, one.check().id())
            .map(old -> new PackCheck(path, one.check(), old, component.parameters().at(place)))
            .ifPresent(checks::add);
      }
    }
    return checks;
  }

  private String written(Query query) {
    WrittenQuery known = rules.written().get(query.text());
    return known == null ? query.text() : known.text();
  }

  private String withoutWhere(String text) {
    String bare = text;
    for (String matcher :
        rules.written().values().stream()
            .flatMap(query -> query.where().stream())
            .map(Object::toString)
            .distinct()
            .toList()) {
      bare = bare.replace("," + matcher, "").replace("{" + matcher + "}", "");
    }
    return bare;
  }
}
