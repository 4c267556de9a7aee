package dev.panopticon.core.check;

import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.internal.traffic.SteadyRule;
import dev.panopticon.core.rating.Combination.Exactly;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Vote;
import dev.panopticon.core.rating.Votes;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Selector;
import dev.panopticon.core.sample.Snapshot;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether missing samples could change the rating of a check.
 *
 * <p>The missing samples of a plain selector could worsen a vote, or belong to a voter that seems
 * to be silent. So the votes are trusted only if every expected voter reported the one series that
 * it can have. A label that identifies neither the voter nor the target, and that the query does
 * not fix (such as a device), means that there may be more series. A critical rating is trusted if
 * it would be critical even with all silent voters healthy. A number computed from many series is
 * never trusted if some of them may be missing, except for the failed or slow requests that remain
 * after a store has failed.
 *
 * <p>If an exact number of voters must be healthy, "too many" is trusted, and "too few" is trusted
 * only if the silent voters could not make up the difference.
 *
 * <p>A set of voters that may be larger than expected is never known to be complete.
 *
 * <p>If exporters are scraped directly, the labels of the missing targets are known. Then only the
 * voters that those targets may report on are in doubt, and silent voters really are silent. A
 * sample that lacks a voter label applies to every voter that has no sample of its own, so those
 * voters are in doubt too if such a sample may be missing or incomplete.
 */
final class PartialAnswers {
  private static final String INSTANCE = "instance";
  private static final String JOB = "job";
  private static final int MAX_LISTED = 3;
  private static final int MANY = 1_000_000;
  private static final String NEEDS_ALL = "its number needs all samples";

  private final Check check;
  private final HostLabel hosts;
  private final Snapshot snapshot;

  PartialAnswers(Check check, HostLabel hosts, Snapshot snapshot) {
    this.check = check;
    this.hosts = hosts;
    this.snapshot = snapshot;
  }

  /**
   * Returns the reason why the votes cannot be trusted, or empty if they can.
   *
   * @param heard the status of each voter that has samples
   */
  Optional<String> doubt(VoterSamples samplesByVoter, Map<Object, VoterStatus> heard, Votes votes) {
    List<Query> partial = check.queries().stream().filter(query -> isPartial(query)).toList();
    return partial.isEmpty() ? Optional.empty() : doubt(partial, samplesByVoter, heard, votes);
  }

  private boolean isPartial(Query query) {
    return !missing(query).isEmpty();
  }

  private List<Labels> missing(Query query) {
    return snapshot.answer(query) instanceof Answer.Samples samples ? samples.missing() : List.of();
  }

  private Optional<String> doubt(
      List<Query> partial,
      VoterSamples samplesByVoter,
      Map<Object, VoterStatus> heard,
      Votes votes) {
    Set<Labels> missing = new LinkedHashSet<>();
    partial.forEach(query -> missing.addAll(missing(query)));
    boolean mayBeAny = missing.contains(Labels.none());
    Set<Object> touched = mayBeAny ? heard.keySet() : touched(samplesByVoter, heard, missing);
    if (touched.isEmpty() && !mayBeAny) {
      // A computed query may return only what is wrong, so a silent instance goes unnoticed.
      boolean isEmptyResult =
          heard.isEmpty()
              && votes.silent() == 0
              && !partial.stream().allMatch(PartialAnswers::isPlain);
      return isEmptyResult ? because(NEEDS_ALL, missing) : Optional.empty();
    }
    if (isMeasuredOutage(partial, votes)) {
      return Optional.empty();
    }
    if (isComputedOfMany() || !partial.stream().allMatch(PartialAnswers::isPlain)) {
      return because(NEEDS_ALL, missing);
    }
    if (isCriticalWithoutTheSilent(votes)) {
      return Optional.empty();
    }
    if (isTooMany(votes) && samplesByVoter.areOfOneSeriesEach(touched)) {
      return differing(partial, missing);
    }
    if (check.voters().by().isEmpty()) {
      return because(NEEDS_ALL, missing);
    }
    if (votes.silent() > 0 && mayBeAny) {
      return because(
          "%d of %d voters gave no usable sample".formatted(votes.silent(), votes.expected()),
          missing);
    }
    if (check.voters().mayBeMore() && mayBeAny && !isSameWithMore(votes)) {
      return because("more voters may have reported", missing);
    }
    return samplesByVoter.areOfOneSeriesEach(touched)
        ? differing(partial, missing)
        : because("a series of a voter may be missing", missing);
  }

  private static Optional<String> because(String need, Set<Labels> missing) {

    String where =
        missing.contains(Labels.none())
            ? ""
            : "; not scraped: " + Text.list(missing, MAX_LISTED, ", ", ", and ");
    return Optional.of("the answer is partial, and " + need + where);
  }

  /** Returns the voters that are not silent and that a missing series may affect. */
  private Set<Object> touched(
      VoterSamples samplesByVoter, Map<Object, VoterStatus> heard, Set<Labels> missing) {
    Set<List<String>> names = missing.stream().map(this::names).collect(Collectors.toSet());
    List<List<String>> open = names.stream().filter(each -> each.contains("")).toList();
    boolean isShared = maySharePartners();
    Set<Object> borrowing = isShared ? Set.of() : borrowing(samplesByVoter);
    Set<Object> touched = new HashSet<>();
    heard.forEach((voter, status) -> {
      List<?> name = voter instanceof List<?> list ? list : List.of(voter);
      boolean isTouched =
          isShared
              || names.contains(name)
              || borrowing.contains(voter)
              || open.stream().anyMatch(each -> isOpenTo(name, each));
      if (isTouched && status.vote() != Vote.SILENT) {
        touched.add(voter);
      }
    });
    return touched;
  }

  /** Returns whether {@code join-on} can give a voter the samples of another voter. */
  private boolean maySharePartners() {
    List<String> by = check.voters().by();
    List<String> joinOn = check.question().joinOn().orElse(by);
    return !by.stream()
        .allMatch(label -> joinOn.contains(label) || joinOn.contains(hosts.source(label)));
  }

  /** Returns the voters that have no sample of their own where a shared one is in doubt. */
  private Set<Object> borrowing(VoterSamples samplesByVoter) {
    List<Question.Input> inputs = check.question().inputs();
    Set<Object> voters = new HashSet<>();
    for (int i = 1; i < inputs.size(); i++) {
      if (inputs.get(i).alternatives().stream().anyMatch(this::isSharedSampleInDoubt)) {
        voters.addAll(samplesByVoter.withoutOwnSample(i, check.voters().by()));
      }
    }
    return voters;
  }

  /** Returns whether a missing series may lack a voter label, or may be part of a total. */
  private boolean isSharedSampleInDoubt(Query query) {
    return isPartial(query)
        && (QueryFacts.of(query.text()).isTotal()
            || missing(query).stream().anyMatch(target -> names(target).contains("")));
  }

  /** Returns the values of the voter labels among these labels; unknown values are empty. */
  private List<String> names(Labels known) {
    return check.voters().by().stream().map(label -> hosts.label(known, label)).toList();
  }

  private static boolean isOpenTo(List<?> voter, List<String> known) {
    for (int i = 0; i < known.size(); i++) {
      if (!known.get(i).isEmpty() && !known.get(i).equals(voter.get(i))) {
        return false;
      }
    }
    return true;
  }

  private Optional<String> differing(List<Query> partial, Set<Labels> missing) {
    Set<String> known = known();
    missing.forEach(target -> known.addAll(target.asMap().keySet()));
    return partial.stream()
        .flatMap(query -> open(query, known))
        .min(Comparator.naturalOrder())
        .flatMap(label ->
            because("a series of a voter may be missing: they differ in " + label, missing));
  }

  /** Returns the labels of which a voter has one value each: those of voters, and of targets. */
  private Set<String> known() {
    Set<String> known = new HashSet<>();
    check.voters().by().forEach(label -> known.add(hosts.source(label)));
    if (check.voters().by().contains(HostLabel.HOST) || known.contains(INSTANCE)) {
      known.add(INSTANCE);
      known.add(JOB);
    }
    return known;
  }

  /** Returns the labels in which series of a voter may differ. */
  private Stream<String> open(Query query, Set<String> known) {
    Selector selector = Selector.parse(QueryFacts.of(query.text()).withoutExcuseOfDown().text());
    return snapshot.answer(query) instanceof Answer.Samples answer
        ? answer.samples().stream()
            .flatMap(sample -> sample.labels().asMap().keySet().stream())
            .filter(label -> !known.contains(label) && !selector.fixes(label))
        : Stream.empty();
  }

  /** Returns whether a number may change in any direction by a sample that is missing. */
  private boolean isComputedOfMany() {
    Question question = check.question();
    boolean hasAlternatives =
        question.inputs().stream().anyMatch(input -> input.alternatives().size() > 1);
    return question.fold().isPresent() || question.absent().isPresent() || hasAlternatives;
  }

  private static boolean isPlain(Query query) {
    try {
      return Selector.parse(QueryFacts.of(query.text()).withoutExcuseOfDown().text()) != null;
    } catch (IllegalArgumentException computes) {
      return false;
    }
  }

  /** Returns whether more votes are healthy than may be: no further voter changes that. */
  private boolean isTooMany(Votes votes) {
    return check.combination() instanceof Exactly exactly && votes.healthy() > exactly.count();
  }

  /** Returns whether the rating stays the same, however many more voters there are. */
  private boolean isSameWithMore(Votes votes) {
    if (check.combination() instanceof Exactly) {
      return false; // the next one may be healthy, too
    }
    Votes atWorst =
        new Votes(
            votes.healthy(),
            votes.warning(),
            votes.unknown(),
            votes.critical() + MANY,
            votes.silent());
    return check.combination().rate(atWorst, check.silence())
        == check.combination().rate(votes, check.silence());
  }

  private boolean isCriticalWithoutTheSilent(Votes votes) {
    if (check.combination() instanceof Exactly exactly) {
      int most = votes.healthy() + votes.unknown() + votes.silent();
      return most < exactly.count() && !check.voters().mayBeMore();
    }
    Votes atBest =
        new Votes(
            votes.healthy() + votes.silent(),
            votes.warning(),
            votes.unknown(),
            votes.critical(),
            0);
    return check.combination().rate(atBest, check.silence()) == Rating.CRITICAL;
  }

  /**
   * Requests that the remaining stores saw fail, or take too long, did so. But a loss of traffic is
   * just what a failed store looks like.
   */
  private boolean isMeasuredOutage(List<Query> partial, Votes votes) {
    return partial.stream()
            .map(query -> snapshot.answer(query).gap())
            .allMatch(gap -> gap == Answer.Gap.FAILED_STORE || gap == Answer.Gap.FAILED_SHARD)
        && TrafficFormula.of(check).filter(one -> !(one.rule() instanceof SteadyRule)).isPresent()
        && isCriticalWithoutTheSilent(votes);
  }
}
