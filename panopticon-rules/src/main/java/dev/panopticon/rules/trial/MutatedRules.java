package dev.panopticon.rules.trial;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.internal.loader.Components;
import dev.panopticon.rules.trial.ChangedParts.ChangedCheck;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Rules as some tests load them. Of these tests, it runs those that can see a mutation, each on the
 * part of the rules that decides its result.
 */
final class MutatedRules {
  private final Cluster cluster;
  private final List<Component> components;
  private final List<ObservedTest> tests;
  private final Map<String, Set<String>> dependencies = new HashMap<>();
  private final Map<String, Set<String>> dependents = new HashMap<>();
  private final Map<Check, List<Situation>> situations = new HashMap<>();

  /**
   * Whether healthy checks and single votes can decide what happens in other components, in either
   * direction of a dependency. Symptoms do so as proof of traffic, and machines by their names.
   */
  private final boolean weighsEvidence;

  private int runs;

  MutatedRules(Cluster cluster, List<RuleTest> tests) {
    this.cluster = cluster;
    this.components = cluster.components();
    this.weighsEvidence =
        components.stream()
            .anyMatch(one ->
                one.representsMachines() || one.checks().stream().anyMatch(Check::isSymptom));
    this.tests = tests.stream().map(test -> new ObservedTest(test, cluster)).toList();
    for (Component component : components) {
      Set<String> others = Components.needs(component);
      dependencies.put(component.id(), others);
      others.forEach(
          id -> dependents.computeIfAbsent(id, key -> new LinkedHashSet<>()).add(component.id()));
    }
  }

  /** Returns the number of test runs so far. */
  int runs() {
    return runs;
  }

  RuleTest firstTest() {
    return tests.get(0).test();
  }

  /** Returns a test that fails because of a mutation; those that name what it changes run first. */
  Optional<RuleTest> noticing(ChangedParts changed) {
    Set<String> affected = Components.closure(changed.ids(), dependents);
    List<Sight> sights = new ArrayList<>();
    Map<Check, Cluster> alone = new HashMap<>();
    for (ChangedCheck check : changed.checks()) {
      if (check.asksOtherQueries()) {
        alone.put(check.after(), alone(check));
        sights.addAll(whereAnswersDiffer(check, alone.get(check.after())));
      } else {
        situations(check.before()).forEach(one -> sights.add(one.sight(check)));
      }
    }
    changed.components().keySet().forEach(id -> sights.add(whereTroubled(id)));
    Set<ObservedTest> done = new HashSet<>();
    return Stream.concat(
            sights.stream().flatMap(Sight::near),
            sights.stream().flatMap(sight -> sight.far(test -> looksAt(test, affected))))
        .filter(done::add)
        .filter(test ->
            changed.checks().stream()
                .allMatch(check -> test.test().canAnswerInstead(check.before(), check.after())))
        .filter(test -> {
          runs++;
          Cluster part = part(test, changed, affected);
          return test.test().notices(part, snapshots(test, alone.values()));
        })
        .findFirst()
        .map(ObservedTest::test);
  }

  private boolean looksAt(ObservedTest test, Set<String> affected) {
    return weighsEvidence
        || test.isAboutCluster()
        || test.named().stream().anyMatch(affected::contains);
  }

  /**
   * Tests to which a mutation makes the same difference.
   *
   * @param path the check or component that it changes
   * @param tests all of them, also those that do not look at it
   * @param isRatedOtherwise whether a rating in the status may be another one
   * @param hasOtherVotes whether a voter may have another vote
   * @param isExplained whether explanations may mention what it changes
   */
  private record Sight(
      String path,
      List<ObservedTest> tests,
      boolean isRatedOtherwise,
      boolean hasOtherVotes,
      boolean isExplained) {
    /** Returns the tests that name what changes: most likely, one of them notices it. */
    Stream<ObservedTest> near() {
      return isRatedOtherwise || hasOtherVotes
          ? tests.stream().filter(test -> test.named().contains(path))
          : Stream.empty();
    }

    /** Returns the tests that look at something else that may change with it. */
    Stream<ObservedTest> far(Predicate<ObservedTest> looksAtChange) {
      return isRatedOtherwise || isExplained
          ? tests.stream()
              .filter(test ->
                  (isExplained && test.readsExplanations())
                      || (isRatedOtherwise && looksAtChange.test(test)))
          : Stream.empty();
    }
  }

  private Sight whereTroubled(String id) {
    Set<String> near = new LinkedHashSet<>(dependencies.getOrDefault(id, Set.of()));
    near.add(id);
    List<ObservedTest> troubled =
        tests.stream()
            .filter(test -> weighsEvidence || near.stream().anyMatch(test::isTroubled))
            .toList();
    return new Sight(id, troubled, true, false, true);
  }

  /** Compares the statuses of a check at the steps of some tests, before and after a mutation. */
  private Sight sight(
      ChangedCheck check,
      List<ObservedTest> tests,
      List<CheckStatus> before,
      List<CheckStatus> after) {
    boolean isTroubled =
        Stream.concat(before.stream(), after.stream()).anyMatch(one -> !one.rating().isHealthy());
    boolean isHeldOtherwise =
        isTroubled
            && before.size() > 1
            && !check.before().holdTimes().equals(check.after().holdTimes());
    // Over time, the limits of a request check also decide when a vote gets better.
    boolean hasOtherVotes =
        !votes(before).equals(votes(after))
            || (isTroubled
                && before.size() > 1
                && !RequestQueries.rule(check.before()).equals(RequestQueries.rule(check.after())));
    // Over time, a voter that turns bad starts a fault even if no rating changes.
    boolean isOtherEvidence =
        (hasOtherVotes && (weighsEvidence || (isTroubled && before.size() > 1)))
            || check.before().isSymptom() != check.after().isSymptom()
            || check.before().idle().isPresent() != check.after().idle().isPresent();
    boolean isOther =
        isHeldOtherwise
            || isOtherEvidence
            || IntStream.range(0, before.size())
                .anyMatch(i ->
                    before.get(i).rating() != after.get(i).rating()
                        || before.get(i).evidence() != after.get(i).evidence());
    return new Sight(
        check.path(),
        tests,
        isOther,
        isOther || hasOtherVotes,
        isTroubled || !remarks(before).equals(remarks(after)));
  }

  private static List<String> remarks(List<CheckStatus> statuses) {
    return statuses.stream().flatMap(status -> status.remarks().stream()).toList();
  }

  private static List<List<Object>> votes(List<CheckStatus> statuses) {
    return statuses.stream()
        .flatMap(status -> status.voters().stream())
        .map(voter ->
            List.<Object>of(
                voter.voter(), voter.vote(), voter.rating(), voter.isIdle(), voter.provesFault()))
        .toList();
  }

  /** The tests that have the same answers for a check, and its status at each of their steps. */
  private final class Situation {
    private final List<Snapshot> snapshots;
    private final List<CheckStatus> before;
    private final List<ObservedTest> tests = new ArrayList<>();

    Situation(Check check, List<Snapshot> snapshots) {
      this.snapshots = snapshots;
      this.before = rate(check, snapshots);
    }

    boolean isOf(Check check, List<Snapshot> others) {
      if (snapshots.size() != others.size()) {
        return false;
      }
      for (int i = 0; i < others.size(); i++) {
        Snapshot one = snapshots.get(i);
        Snapshot other = others.get(i);
        boolean isSame =
            one.at().equals(other.at())
                && one.replicas().equals(other.replicas())
                && check.queries().stream()
                    .allMatch(query -> one.answer(query).equals(other.answer(query)));
        if (!isSame) {
          return false;
        }
      }
      return true;
    }

    Sight sight(ChangedCheck check) {
      return MutatedRules.this.sight(check, tests, before, rate(check.after(), snapshots));
    }
  }

  private List<CheckStatus> rate(Check check, List<Snapshot> snapshots) {
    return snapshots.stream().map(snapshot -> check.rate(snapshot, cluster.hostLabel())).toList();
  }

  private List<Situation> situations(Check check) {
    return situations.computeIfAbsent(
        check,
        first -> {
          List<Situation> all = new ArrayList<>();
          for (ObservedTest test : tests) {
            Situation same =
                all.stream()
                    .filter(one -> one.isOf(check, test.snapshots()))
                    .findFirst()
                    .orElseGet(() -> new Situation(check, test.snapshots()));
            if (same.tests.isEmpty()) {
              all.add(same);
            }
            same.tests.add(test);
          }
          return all;
        });
  }

  private Cluster alone(ChangedCheck check) {
    Component component = Component.builder(check.component()).check(check.after()).build();
    return Cluster.of(cluster.id(), List.of(component)).withHostLabel(cluster.hostLabel());
  }

  /** Tests of the same samples share the answers, so most of them are compared once. */
  private List<Sight> whereAnswersDiffer(ChangedCheck check, Cluster alone) {
    boolean isOfAge = texts(check.before()).equals(texts(check.after()));
    Map<RecordedSamples, Boolean> differ = new HashMap<>();
    List<Sight> able = new ArrayList<>();
    for (ObservedTest test : tests) {
      if (!test.test().canAnswerInstead(check.before(), check.after())) {
        continue;
      }
      TestSamples given = test.test().setup().given();
      boolean isOther =
          isOfAge
              || test.test().hasSeries()
              || RequestQueries.rule(check.after()).isPresent()
              || differ.computeIfAbsent(
                  given.recorded(),
                  recorded ->
                      !answers(recorded, check.before()).equals(answers(recorded, check.after())))
              || test.test().steps().stream().anyMatch(step -> !step.samples().added().isEmpty());
      if (isOther) {
        List<Snapshot> asked =
            test.test().steps().stream().map(step -> step.samples().snapshot(alone)).toList();
        able.add(
            sight(
                check,
                List.of(test),
                rate(check.before(), test.snapshots()),
                rate(check.after(), asked)));
      }
    }
    return able;
  }

  private static List<String> texts(Check check) {
    return check.queries().stream().map(Query::text).toList();
  }

  private static List<Answer> answers(RecordedSamples recorded, Check check) {
    return List.copyOf(recorded.fetch(check.queries()).answers().values());
  }

  /** Returns the answers at each step, with those to the queries that a mutation has changed. */
  private static List<Snapshot> snapshots(ObservedTest test, Collection<Cluster> changed) {
    List<Snapshot> snapshots = new ArrayList<>(test.snapshots());
    for (Cluster alone : changed) {
      for (int i = 0; i < snapshots.size(); i++) {
        Map<Query, Answer> answers = new LinkedHashMap<>(snapshots.get(i).answers());
        answers.putAll(test.test().steps().get(i).samples().snapshot(alone).answers());
        snapshots.set(i, snapshots.get(i).with(answers));
      }
    }
    return snapshots;
  }

  /**
   * Returns the changed rules without what cannot decide the result of a test: components and
   * checks that are healthy there, and that the mutation does not affect.
   */
  private Cluster part(ObservedTest test, ChangedParts changed, Set<String> affected) {
    boolean isWhole = weighsEvidence || test.needsWholeCluster() || changed.checks().size() > 1;
    Set<String> kept = new LinkedHashSet<>();
    test.named().forEach(path -> kept.add(path.split("/", 2)[0]));
    if (test.isAboutCluster()) {
      kept.addAll(test.components());
      kept.addAll(affected);
    }
    Set<String> ids = isWhole ? dependencies.keySet() : Components.closure(kept, dependencies);
    List<Component> parts = new ArrayList<>();
    for (Component component : components) {
      if (ids.contains(component.id())) {
        Component after = changed.after(component);
        List<Check> checks = new ArrayList<>();
        for (Check check : component.checks()) {
          Check other = changed.after(check);
          if (isWhole
              || other != check
              || test.dependsOn(ChangedCheck.path(component.id(), check))) {
            checks.add(other);
          }
        }
        parts.add(Components.withChecks(checks, after));
      }
    }
    return cluster.withComponents(parts);
  }
}
