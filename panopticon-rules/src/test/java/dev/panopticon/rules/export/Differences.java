package dev.panopticon.rules.export;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.CheckStatus.Evidence;
import dev.panopticon.core.check.Question;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Votes;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The differences between the library's statuses of one cluster and recorded verdicts, step by
 * step.
 *
 * <p>Where a check differs within a known limit of exported rules, the library continues with the
 * recorded rating, so that components and causes are still compared. Steps at which that is
 * impossible are counted.
 */
final class Differences {
  private static final double MAX_SKIPPED_SHARE = 0.05;

  private final List<String> found = new ArrayList<>();
  private final List<String> ambiguous = new ArrayList<>();
  private final Set<String> lowered = new HashSet<>();
  private int steps;
  private int completeSteps;

  List<String> found() {
    return found;
  }

  /** Returns a check each time that it had the vote {@code several}, which is a known limit. */
  List<String> ambiguous() {
    return ambiguous;
  }

  /** Fails if components, cluster and causes went uncompared at more than a few of all steps. */
  static void assertFewSkipped(Collection<Differences> runs) {
    int steps = runs.stream().mapToInt(run -> run.steps).sum();
    int skipped = steps - runs.stream().mapToInt(run -> run.completeSteps).sum();

    assertThat(skipped)
        .as("steps that were not compared completely, of %d", steps)
        .isLessThanOrEqualTo((int) (MAX_SKIPPED_SHARE * steps));
  }

  void compare(ClusterStatus status, RecordedVerdicts recorded) {
    steps++;
    Map<Check, CheckStatus> agreed = new IdentityHashMap<>();
    for (ComponentStatus component : status.components()) {
      for (CheckStatus check : component.checks()) {
        agreed.put(
            check.check(), compareCheck(status, component.component().id(), check, recorded));
      }
    }
    if (checks(status).allMatch(check -> check.equals(agreed.get(check.check())))) {
      compareCluster(status, recorded);
      return;
    }
    ClusterStatus continued =
        status
            .cluster()
            .evaluate(
                status.scenario().snapshot(),
                (component, measured) -> agreed.get(measured.check()));
    // The library may lower a rating again, for example that of a dead exporter.
    if (checks(continued).allMatch(check -> check.rating() == agreed.get(check.check()).rating())) {
      compareCluster(continued, recorded);
    }
  }

  /**
   * Compares a step at which the store has never had a series. The library's source then fails all
   * queries. Exported rules agree with that, except that critical checks stay critical.
   *
   * @param status the library's status for the empty answers
   */
  void compareWithoutData(ClusterStatus status, RecordedVerdicts recorded) {
    ClusterStatus failed =
        status.cluster().evaluate(status.scenario().snapshot().withoutData("no series"));
    for (ComponentStatus component : status.components()) {
      String id = component.component().id();
      List<CheckStatus> unanswered = failed.component(id).orElseThrow().checks();
      for (int i = 0; i < unanswered.size(); i++) {
        CheckStatus check = component.checks().get(i);
        expect(
            id + "/" + check.check().id() + " without data at " + status.at(),
            check.rating() == Rating.CRITICAL ? Rating.CRITICAL : unanswered.get(i).rating(),
            recorded.rating("check_rating", id, check.check().id()));
      }
    }
    expect("the source at " + status.at(), true, recorded.rootCauses().containsKey("source"));
  }

  /** Returns the library's status, or the recorded one if that differs. */
  private CheckStatus compareCheck(
      ClusterStatus status, String component, CheckStatus check, RecordedVerdicts recorded) {
    String path = component + "/" + check.check().id();
    String where = path + " at " + status.at();
    Map<String, Integer> kinds = recorded.votes(component, check.check().id());
    Rating rating = recorded.rating("check_rating", component, check.check().id());
    UnaryOperator<Votes> compared =
        mayBeSilentOrCritical(check.check()) ? Differences::silentAsCritical : all -> all;
    Votes expected = compared.apply(check.votes().orElse(new Votes(0, 0, 0, 0, 0)));
    Votes counted =
        new Votes(
            kinds.getOrDefault("0", 0),
            kinds.getOrDefault("1", 0),
            kinds.getOrDefault("2", 0),
            kinds.getOrDefault("3", 0),
            kinds.getOrDefault("silent", 0) + kinds.getOrDefault("unheard", 0));
    Votes votes = compared.apply(counted);
    boolean isHeld = HoldTimeRules.areNeeded(check.check());
    boolean isAmbiguous = kinds.containsKey("several");
    if (isAmbiguous) {
      ambiguous.add(path);
      // A sample that cannot be joined may belong to no voter, and then counts as one more.
      expect(
          "all voters of " + where,
          true,
          votes.expected() + kinds.getOrDefault("several", 0) >= expected.expected());
      expect(
          "unknown at best: " + where,
          false,
          !isHeld && HoldTimeRules.unanswered(check.check()).isWorseThan(rating));
    } else if (!expected.equals(votes) && hasTargetsWithOtherNames(check.check(), status)) {
      expect("voters of " + where, expected.expected(), votes.expected());
      expect("no better: " + where, false, check.rating().isWorseThan(rating));
    } else {
      expect(where + " " + check.voters(), expected, votes);
      // Exported rules cannot tell a dead exporter from a dead system.
      boolean isBlind = check.measured().isBlind();
      // Nor do they know that an instance is down when they rate its other checks.
      if (check.isDownCountedOnce() || (isHeld && lowered.contains(path))) {
        lowered.add(path);
        expect("no better: " + where, false, !isHeld && check.rating().isWorseThan(rating));
      } else if (!isBlind && (!isHeld || !ambiguous.contains(path))) {
        expect(where, check.rating(), rating);
      }
    }
    // Exported rules hold a rating, but not its evidence. Without votes, they take a check as
    // answered unless it has the rating of an unanswered one.
    Evidence evidence = check.measured().evidence();
    if (kinds.isEmpty() && rating != HoldTimeRules.unanswered(check.check())) {
      evidence = Evidence.UNPROVED;
    }
    if (rating == check.rating() && evidence == check.evidence() && !isAmbiguous) {
      return check;
    }
    return kinds.isEmpty()
        ? check.measured().held(rating, evidence, "as recorded")
        : CheckStatus.recorded(check.check(), rating, counted);
  }

  /**
   * Returns whether a target of a host has only a later alternative of the first query. The library
   * ignores it if another target has an earlier one, whereas exported rules may rate it.
   */
  private static boolean hasTargetsWithOtherNames(Check check, ClusterStatus status) {
    Set<String> earlier = new HashSet<>();
    for (Query query : check.question().inputs().get(0).alternatives()) {
      Set<String> hosts = earlier.stream().map(Voters::host).collect(Collectors.toSet());
      if (status.scenario().snapshot().answer(query) instanceof Answer.Samples answer) {
        for (Sample sample : answer.samples()) {
          String target = sample.labels().value(status.cluster().hostLabel());
          if (earlier.add(target) && hosts.contains(Voters.host(target))) {
            return check.question().names().size() > 1;
          }
        }
      }
    }
    return false;
  }

  /**
   * Rules that find a critical combination of samples do not look for a silent one of the same
   * rating.
   */
  private static boolean mayBeSilentOrCritical(Check check) {
    Question question = check.question();
    boolean hasCombinations =
        question.fold().isEmpty()
            && (question.inputs().size() > 1 || question.inputs().get(0).split().isPresent());
    return hasCombinations && check.silence() == Rating.CRITICAL;
  }

  private static Votes silentAsCritical(Votes votes) {
    return new Votes(
        votes.healthy(), votes.warning(), votes.unknown(), votes.critical() + votes.silent(), 0);
  }

  private void compareCluster(ClusterStatus status, RecordedVerdicts recorded) {
    for (ComponentStatus component : status.components()) {
      String id = component.component().id();
      expect(
          "own rating of " + id + " at " + status.at(),
          component.own(),
          recorded.rating("component_own_rating", id, ""));
      expect(
          id + " at " + status.at(),
          component.rating(),
          recorded.rating("component_rating", id, ""));
    }
    expect("cluster at " + status.at(), status.rating(), recorded.rating("cluster_rating", "", ""));

    compareRootCauses(withoutHistory(status), recorded.rootCauses());
    completeSteps++;
  }

  /** Exported rules know neither machines nor symptoms, so they may find more causes. */
  private void compareRootCauses(ClusterStatus status, Map<String, Rating> exported) {
    Map<String, Rating> library =
        status.rootCauses().stream().collect(Collectors.toMap(RootCause::id, RootCause::rating));
    Map<String, Rating> compared = new HashMap<>(exported);
    if (status.cluster().components().stream().anyMatch(Component::representsMachines)
        || checks(status).anyMatch(check -> check.check().isSymptom())) {
      compared.keySet().retainAll(library.keySet());
      compared.replaceAll((id, rating) -> Rating.best(rating, library.get(id)));
    }
    // They also let the warning of a dependency explain a dead instance.
    for (ComponentStatus component : status.components()) {
      String id = component.component().id();
      boolean hasDeadInstance =
          component.troubled().stream()
              .anyMatch(one ->
                  one.rating() == Rating.WARNING
                      && (one.check().isUp() || one.check().exporter().isPresent()));
      if (hasDeadInstance
          && library.get(id) == Rating.WARNING
          && !component.component().dependencies().isEmpty()) {
        compared.putIfAbsent(id, Rating.WARNING);
      }
      // And they rate a cause by its answered checks alone. Its own rating includes the others.
      if (component.checks().stream()
          .anyMatch(check -> !check.isAnswered() && check.rating() == Rating.UNKNOWN)) {
        compared.replace(id, Rating.WARNING, Rating.UNKNOWN);
      }
    }
    expect("root causes at " + status.at(), library, compared);
  }

  /** Returns the same ratings in effect, judged without the times at which faults started. */
  private static ClusterStatus withoutHistory(ClusterStatus status) {
    return status
        .cluster()
        .evaluate(
            status.scenario().snapshot(),
            (component, measured) ->
                status
                    .component(component.id())
                    .orElseThrow()
                    .checks()
                    .get(component.checks().indexOf(measured.check())));
  }

  private static Stream<CheckStatus> checks(ClusterStatus status) {
    return status.components().stream().flatMap(component -> component.checks().stream());
  }

  private void expect(String what, Object library, Object exported) {
    if (!library.equals(exported)) {
      found.add("%s: library %s, exported %s".formatted(what, library, exported));
    }
  }
}
