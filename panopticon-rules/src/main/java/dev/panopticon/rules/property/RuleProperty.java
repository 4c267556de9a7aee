package dev.panopticon.rules.property;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Vote;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.internal.promql.Answers;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A property that every rule file must satisfy.
 *
 * @param claim the property in words
 * @param trials the ways to try it on a snapshot: each returns how it is falsified, or nothing
 */
record RuleProperty(String claim, Function<Situation, List<Supplier<Optional<String>>>> trials) {
  static final RuleProperty DETERMINISTIC =
      new RuleProperty("the same snapshot has the same status", RuleProperty::deterministic);
  static final RuleProperty ORDER =
      new RuleProperty("the order of samples does not matter", RuleProperty::order);
  static final RuleProperty MISSING =
      new RuleProperty("nothing is healthy without samples", RuleProperty::missing);
  static final RuleProperty FAILED =
      new RuleProperty(
          "a check whose query fails is unknown, or as bad as its cap allows",
          RuleProperty::failed);
  static final RuleProperty SILENT =
      new RuleProperty("a voter that becomes silent never improves a rating", RuleProperty::silent);
  static final RuleProperty MONOTONE =
      new RuleProperty("a better vote never worsens a rating", RuleProperty::monotone);

  private static final Answer NONE = Answer.of();
  private static final Answer FAILURE = Answer.failed("the server did not answer");

  /** A snapshot and its status, together with the means to try changed snapshots. */
  record Situation(
      List<SimulatedCheck> checks, Evaluation evaluation, Snapshot snapshot, ClusterStatus status) {
    static Situation of(List<SimulatedCheck> checks, Evaluation evaluation, Snapshot snapshot) {
      return new Situation(checks, evaluation, snapshot, evaluation.of(snapshot));
    }

    ClusterStatus evaluate(Snapshot other) {
      return evaluation.of(other);
    }
  }

  /** Returns all of them. */
  static List<RuleProperty> all() {
    return List.of(DETERMINISTIC, ORDER, MISSING, FAILED, SILENT, MONOTONE);
  }

  private static List<Supplier<Optional<String>>> deterministic(Situation now) {
    return List.of(
        () ->
            StatusComparison.firstDifferent(now.evaluate(now.snapshot()), now.status())
                .map("in the second evaluation: "::concat),
        () -> {
          String first = now.evaluation().explanation(now.snapshot());
          String second = now.evaluation().explanation(now.snapshot());
          return claim("the second evaluation has another explanation", !first.equals(second));
        });
  }

  private static Optional<String> claim(String message, boolean isSo) {
    return isSo ? Optional.of(message) : Optional.empty();
  }

  private static List<Supplier<Optional<String>>> order(Situation now) {
    return List.of(() ->
        StatusComparison.firstDifferent(
                now.evaluate(SnapshotEdits.reversed(now.snapshot())), now.status())
            .map("with all samples in reverse order: "::concat));
  }

  /**
   * A healthy rating needs evidence: a check needs one of its samples, unless it expects no voters,
   * and the cluster needs at least one sample.
   */
  private static List<Supplier<Optional<String>>> missing(Situation now) {
    List<Supplier<Optional<String>>> trials = new ArrayList<>();
    List<Query> all = List.copyOf(now.snapshot().answers().keySet());
    trials.add(() -> {
      ClusterStatus status = now.evaluate(SnapshotEdits.with(now.snapshot(), all, NONE));
      return claim("without any sample the cluster is healthy", status.rating().isHealthy());
    });
    for (SimulatedCheck generator : now.checks()) {
      if (generator.check().voters().expected() == 0) {
        continue; // no sample is good news
      }
      List<Query> queries = generator.queries();
      trials.add(() -> {
        ClusterStatus status = now.evaluate(SnapshotEdits.with(now.snapshot(), queries, NONE));
        return claim(
            "without its samples %s is healthy".formatted(generator.path()),
            rating(status, generator).isHealthy());
      });
    }
    return trials;
  }

  private static Rating rating(ClusterStatus status, SimulatedCheck generator) {
    CheckStatus check = StatusComparison.checks(status).get(generator.path());
    return check == null ? Rating.HEALTHY : check.rating();
  }

  private static List<Supplier<Optional<String>>> failed(Situation now) {
    List<Supplier<Optional<String>>> trials = new ArrayList<>();
    for (SimulatedCheck generator : now.checks()) {
      Rating least = Rating.best(generator.check().atMost().orElse(Rating.UNKNOWN), Rating.UNKNOWN);
      for (Query query : generator.queries()) {
        trials.add(() -> {
          Snapshot failed = SnapshotEdits.with(now.snapshot(), List.of(query), FAILURE);
          Rating rating = rating(now.evaluate(failed), generator);
          return claim(
              "where %s fails, %s is %s".formatted(query, generator.path(), rating.word()),
              least.isWorseThan(rating));
        });
      }
    }
    return trials;
  }

  /**
   * Returns the checks whose votes only make ratings better as they get better. Where an exact
   * number must be healthy, one more can do harm.
   */
  private static List<SimulatedCheck> monotoneChecks(Situation now) {
    Set<Query> exact = new HashSet<>();
    for (SimulatedCheck generator : now.checks()) {
      if (generator.check().combination() instanceof Combination.Exactly) {
        exact.addAll(generator.queries());
      }
    }
    return now.checks().stream()
        .filter(generator -> Collections.disjoint(generator.queries(), exact))
        .toList();
  }

  private static List<Supplier<Optional<String>>> silent(Situation now) {
    List<Supplier<Optional<String>>> trials = new ArrayList<>();
    for (SimulatedCheck generator : monotoneChecks(now)) {
      for (String voter : heard(generator, now.snapshot())) {
        trials.add(() -> {
          ClusterStatus after =
              now.evaluate(SnapshotEdits.withoutVoter(now.snapshot(), generator.samples(), voter));
          return StatusComparison.firstBetter(StatusComparison.strict(after), now.status())
              .filter(message -> StatusComparison.isNoVoteWorse(now.status(), after))
              .map("with %s silent in %s: ".formatted(voter, generator.path())::concat);
        });
      }
    }
    return trials;
  }

  private static List<String> heard(SimulatedCheck generator, Snapshot snapshot) {
    List<Query> first = generator.check().question().inputs().get(0).alternatives();
    return Answers.samples(snapshot, first).map(generator.samples()::voter).distinct().toList();
  }

  private static List<Supplier<Optional<String>>> monotone(Situation now) {
    ClusterStatus strict = StatusComparison.strict(now.status());
    List<Supplier<Optional<String>>> trials = new ArrayList<>();
    for (SimulatedCheck generator : monotoneChecks(now)) {
      for (String voter : generator.samples().expectedVoters()) {
        for (VoterValues other : generator.oneOfEachVote()) {
          trials.add(() -> {
            ClusterStatus after =
                now.evaluate(
                    SnapshotEdits.withVoter(now.snapshot(), generator.samples(), voter, other));
            return StatusComparison.firstWorse(after, strict)
                .filter(message -> StatusComparison.isNoVoteWorse(after, now.status()))
                .map(
                    "where %s votes %s in %s: "
                            .formatted(voter, vote(after, generator, voter), generator.path())
                        ::concat);
          });
        }
      }
    }
    return trials;
  }

  private static String vote(ClusterStatus status, SimulatedCheck generator, String voter) {
    CheckStatus check = StatusComparison.checks(status).get(generator.path());
    return check == null
        ? ""
        : check.voters().stream()
            .filter(one -> one.voter().equals(voter))
            .findFirst()
            .map(VoterStatus::vote)
            .map(Vote::word)
            .orElse("silent");
  }

  /**
   * The evaluation under test: {@code cluster::evaluate}, or a faulty one in tests of the
   * properties.
   */
  record Evaluation(Function<Snapshot, ClusterStatus> function) {
    /** Thrown when the evaluation of a snapshot ends with an exception. */
    static final class EvaluationFailure extends RuntimeException {
      private static final long serialVersionUID = 1L;

      private final transient Snapshot snapshot;

      EvaluationFailure(Snapshot snapshot, RuntimeException cause) {
        super("the evaluation throws " + cause, cause);
        this.snapshot = snapshot;
      }

      Snapshot snapshot() {
        return snapshot;
      }
    }

    /**
     * Returns the status.
     *
     * @throws EvaluationFailure if there is none
     */
    ClusterStatus of(Snapshot snapshot) {
      try {
        return function.apply(snapshot);
      } catch (RuntimeException thrown) {
        throw new EvaluationFailure(snapshot, thrown);
      }
    }

    /**
     * Returns the whole explanation.
     *
     * @throws EvaluationFailure if there is none
     */
    String explanation(Snapshot snapshot) {
      try {
        return function.apply(snapshot).explain();
      } catch (RuntimeException thrown) {
        throw new EvaluationFailure(snapshot, thrown);
      }
    }
  }
}
