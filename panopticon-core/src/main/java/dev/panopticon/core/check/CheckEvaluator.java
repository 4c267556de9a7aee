package dev.panopticon.core.check;

import dev.panopticon.core.internal.lazy.Memoized;
import dev.panopticon.core.internal.traffic.RatedRequests;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Vote;
import dev.panopticon.core.rating.Votes;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleList;
import dev.panopticon.core.sample.Snapshot;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Rates one check on one snapshot: groups the samples by voter, rates each voter, combines the
 * votes.
 */
final class CheckEvaluator {
  private final Check check;
  private final Snapshot snapshot;
  private final HostLabel hosts;
  private final Set<String> remarks = new LinkedHashSet<>();
  private final Set<Answer.Gap> gaps = EnumSet.noneOf(Answer.Gap.class);

  CheckEvaluator(Check check, Snapshot snapshot, HostLabel hosts) {
    this.check = check;
    this.snapshot = snapshot;
    this.hosts = hosts;
  }

  CheckStatus evaluate(FastVoteCounter fastCounter) {
    Optional<UnobservedTime> unobserved = UnobservedTime.of(check, snapshot);
    return unobserved.isPresent()
        ? unobserved.get().rate(this::evaluateOn)
        : evaluateAnswers(fastCounter);
  }

  private CheckStatus evaluateOn(Snapshot other) {
    return new CheckEvaluator(check, other, hosts)
        .evaluateAnswers(new FastVoteCounter(other, hosts));
  }

  private CheckStatus evaluateAnswers(FastVoteCounter fastCounter) {
    Set<String> failures = readAnswers();
    if (!check.unknownBecause().isEmpty() && !isSourceDown()) {
      return CheckStatus.unanswered(check, List.of(check.unknownBecause()), List.of()).rejected();
    }
    if (!failures.isEmpty()) {
      CheckStatus unanswered =
          CheckStatus.unanswered(check, List.copyOf(failures), List.copyOf(remarks)).withGaps(gaps);
      return isRejected() ? unanswered.rejected() : outageInShortWindow().orElse(unanswered);
    }
    Optional<String> objection =
        check.requests().flatMap(RatedRequests::guard).flatMap(guard -> guard.objection(snapshot));
    if (objection.isPresent()) {
      return CheckStatus.unanswered(check, List.of(objection.get()), List.of()).rejected();
    }
    CheckStatus status =
        fastCounter
            .of(check)
            .map(votes -> rated(votes, lazyVoters(fastCounter.reporting())))
            .orElseGet(this::evaluateVoters);
    return BlendedClusters.revise(status, snapshot);
  }

  /** An outage that the short window proves must not be hidden by the failure of a longer one. */
  private Optional<CheckStatus> outageInShortWindow() {
    return TrafficFormula.of(check)
        .flatMap(formula -> formula.withoutLongerWindows(check.question(), snapshot))
        .map(shorter -> new CheckEvaluator(check, shorter, hosts).evaluateVoters())
        .filter(status -> status.rating() == Rating.CRITICAL)
        .filter(status -> status.votes().filter(votes -> votes.silent() == 0).isPresent())
        .map(status -> status.withRemark("the longer windows could not be read"));
  }

  private CheckStatus evaluateVoters() {
    VoterSamples samplesByVoter = VoterSamples.collect(check, snapshot, hosts);
    Map<Object, VoterStatus> reporting = vote(samplesByVoter);
    ExpectedVoters voters =
        new LeftOutVoters(check, snapshot, hosts)
            .removeFrom(ExpectedVoters.of(check, snapshot, samplesByVoter, reporting), remarks);
    remarks.addAll(voters.remarks(check, samplesByVoter));
    samplesByVoter.unlisted().ifPresent(remarks::add);
    Votes votes = count(voters.listed(), voters.count());
    Optional<String> doubt =
        new PartialAnswers(check, hosts, snapshot).doubt(samplesByVoter, reporting, votes);
    if (doubt.isPresent()) {
      return CheckStatus.unanswered(check, List.of(doubt.get()), List.copyOf(remarks))
          .with(new Revision.Partial(doubt.get()));
    }
    List<VoterStatus> all = List.copyOf(voters.listed());
    return rated(votes, () -> all);
  }

  private CheckStatus rated(Votes votes, Supplier<List<VoterStatus>> voters) {
    Rating rating = check.combination().rate(votes, check.silence());
    Rating capped = check.atMost().map(cap -> Rating.best(cap, rating)).orElse(rating);
    return CheckStatus.answered(check, capped, votes, voters, List.copyOf(remarks)).withGaps(gaps);
  }

  /** Returns the status of each voter, computed when it is first read. */
  private Supplier<List<VoterStatus>> lazyVoters(int reporting) {
    Check asked = check; // so that this evaluator is not kept
    Snapshot samples = snapshot;
    HostLabel label = hosts;
    return new Memoized<>(() -> new CheckEvaluator(asked, samples, label).voters(reporting));
  }

  private List<VoterStatus> voters(int reporting) {
    return snapshot.answer(check.queries().get(0)) instanceof Answer.Samples answer
            && answer.samples().size() == reporting
            && check.voters().names().isEmpty()
        ? voterOfEach(SampleList.copyOf(answer.samples()))
        : groupedVoters();
  }

  /** Lists the voters without grouping samples, if each voter has exactly one sample. */
  private List<VoterStatus> voterOfEach(SampleList samples) {
    VoterEvaluator rater = new VoterEvaluator(check, hosts, snapshot);
    IntFunction<String> names = hosts.labels(samples, check.voters().by().get(0));
    return IntStream.range(0, samples.size())
        .mapToObj(i -> rater.rateOnly(names.apply(i), samples, i))
        .toList();
  }

  private List<VoterStatus> groupedVoters() {
    VoterSamples samplesByVoter = VoterSamples.collect(check, snapshot, hosts);
    Map<Object, VoterStatus> reporting = vote(samplesByVoter);
    return List.copyOf(ExpectedVoters.of(check, snapshot, samplesByVoter, reporting).listed());
  }

  /** Returns the causes of failed answers. */
  private Set<String> readAnswers() {
    Set<String> failures = new LinkedHashSet<>();
    for (Query query : check.question().queries()) {
      Answer answer = snapshot.answer(query);
      if (answer.gap() != Answer.Gap.NONE) {
        gaps.add(answer.gap());
      }
      if (answer instanceof Answer.Failed failed) {
        failures.add(failed.cause());
      } else if (answer instanceof Answer.Samples samples) {
        if (samples.missing().contains(Labels.none())) {
          remarks.add("the answer is partial: samples may be missing");
        }
        samples.warnings().forEach(warning -> remarks.add("the source warns: " + warning));
      }
    }
    return failures;
  }

  private boolean isSourceDown() {
    return check.queries().stream()
        .map(snapshot::answer)
        .anyMatch(answer ->
            answer instanceof Answer.Failed failed && failed.trouble() == Answer.Trouble.NO_ANSWER);
  }

  /** Returns whether all failed queries were rejected as invalid. */
  private boolean isRejected() {
    return check.queries().stream()
        .map(snapshot::answer)
        .allMatch(answer -> !(answer instanceof Answer.Failed failed) || failed.isWrongQuery());
  }

  private Map<Object, VoterStatus> vote(VoterSamples samplesByVoter) {
    VoterEvaluator rater = new VoterEvaluator(check, hosts, snapshot);
    Map<Object, VoterStatus> voters = new LinkedHashMap<>();
    samplesByVoter.forEach((voter, ofVoter) -> voters.put(voter, rater.rate(voter, ofVoter)));
    rater.expectation().ifPresent(remarks::add);
    return voters;
  }

  static Votes count(List<VoterStatus> voters, int expected) {
    Map<Vote, Integer> counts = new EnumMap<>(Vote.class);
    voters.forEach(voter -> counts.merge(voter.vote(), 1, Integer::sum));
    int missing = expected - voters.size();
    return new Votes(
        counts.getOrDefault(Vote.HEALTHY, 0),
        counts.getOrDefault(Vote.WARNING, 0),
        counts.getOrDefault(Vote.UNKNOWN, 0),
        counts.getOrDefault(Vote.CRITICAL, 0),
        counts.getOrDefault(Vote.SILENT, 0) + missing);
  }
}
