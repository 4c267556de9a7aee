package dev.panopticon.core.watch;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.internal.promql.PromqlExpression.Range;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Vote;
import dev.panopticon.core.watch.ScrapeTargets.Scrape;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A sample that is lost is no repair. This compares one check with the {@link SampleOrigin}s of the
 * previous round, so that a voter that has failed keeps its vote until it is measured again or has
 * rightly gone.
 *
 * @param raw the check as it was measured
 */
record LostSamples(CheckStatus raw, CheckSamples samples) {
  private static final Duration SHORT_RANGE = Duration.ofMinutes(5);
  private static final Comparator<SampleOrigin> ORDER =
      Comparator.comparing(SampleOrigin::query).thenComparing(SampleOrigin::instance);

  /** The status with the votes that are kept, and the origins to remember. */
  record Result(CheckStatus status, List<SampleOrigin> origins) {}

  /**
   * Compares the check with the previous round.
   *
   * @param inEffect its rating in that round. A fault that has not taken effect is not kept
   */
  Result after(List<SampleOrigin> before, Rating inEffect) {
    VanishedSamples vanished = new VanishedSamples(raw, samples);
    boolean hasNothingToRemember =
        before.isEmpty() && raw.rating().isHealthy() && vanished.queries().isEmpty();
    if (hasNothingToRemember || !samples.needsMemory()) {
      return new Result(raw, List.of());
    }
    if (!raw.isAnswered()) {
      return new Result(raw, before);
    }
    List<SampleOrigin> old = samples.updated(before);
    Map<String, Rating> kept = inEffect.isHealthy() ? Map.of() : keptVotes(old);
    List<SampleOrigin> origins = next(old, kept.keySet(), vanished);
    return new Result(vanished.mark(withKept(kept, inEffect), origins), origins);
  }

  private Map<String, Rating> keptVotes(List<SampleOrigin> old) {
    Map<String, VoterStatus> voters = new HashMap<>();
    raw.voters().forEach(one -> voters.put(one.voter(), one));
    Map<String, Rating> kept = new TreeMap<>();
    for (SampleOrigin origin : old) {
      for (Map.Entry<String, Rating> last : origin.failing().entrySet()) {
        if (isUnseen(origin, last.getKey(), voters.get(last.getKey()), last.getValue())) {
          kept.put(last.getKey(), last.getValue());
        }
      }
    }
    return kept;
  }

  private boolean isUnseen(
      SampleOrigin origin, String voter, @Nullable VoterStatus now, Rating last) {
    if (samples.isMetric(origin.query())) {
      return metrics().hidesFault(origin, voter, now, last);
    }
    return now == null
        ? samples.isListed(voter).orElseGet(() -> isLost(origin))
        : isOnlyBetterForLoss(now, last, origin);
  }

  private DroppedMetrics metrics() {
    return new DroppedMetrics(raw, samples);
  }

  /** Returns whether a voter that has disappeared is only unseen, and has not rightly gone. */
  private boolean isLost(SampleOrigin origin) {
    boolean isLasting = samples.isLasting(origin.query());
    boolean isExpected = Signs.votes(raw).silent() > 0;
    return switch (samples.scrape(origin)) {
      case DOWN, MISSING -> true;
      case MAYBE_DOWN -> raw.check().requests().isEmpty();
      case UP ->
          // A fault that was read from `up` alone has no sample once it is over.
          !measuresGaps(samples.facts(origin.query()))
              && (samples.isRefilling(origin)
                  || (!samples.hasSamples(origin)
                      && (isExpected || isLasting || countsNoRequests(origin))));
      case REMOVED ->
          isLasting && !samples.areOfInstances() && samples.reporting(origin.query()).isEmpty();
    };
  }

  /**
   * A counter starts from zero after a restart, but only a request can show that requests succeed.
   */
  private boolean countsNoRequests(SampleOrigin origin) {
    return raw.check().requests().isPresent() && samples.isRecentlyMissing(origin);
  }

  /** While a target is down, its rates fade, and a fallback or {@code absent} stands in for it. */
  private boolean isOnlyBetterForLoss(VoterStatus now, Rating last, SampleOrigin origin) {
    if (now.vote() == Vote.SILENT) {
      return raw.check().requests().isEmpty(); // an instance that is down fails no requests
    }
    if (!last.isWorseThan(now.rating())) {
      return false;
    }
    Scrape scrape = samples.scrape(origin);
    String instance = now.instances().get(origin.query());
    if (instance == null) {
      return scrape.cannotAnswer()
          || samples.isListed(now.voter()).orElse(false)
          || (!samples.hasSamples(origin)
              && (scrape == Scrape.MAYBE_DOWN || samples.isLasting(origin.query())));
    }
    boolean isComputed = samples.facts(origin.query()).form() != QueryFacts.Form.SELECTOR;
    // A rate is also too low while the gap is at the start of its range.
    boolean isTooMild =
        samples.isRefilling(origin)
            && raw.check().requests().isEmpty()
            && !measuresGaps(samples.facts(origin.query()))
            && (now.provesFault() || mayBeDiluted(now, origin));
    return instance.equals(origin.instance()) && isComputed && (scrape == Scrape.DOWN || isTooMild);
  }

  /** A failed scrape leaves no gap in a range of {@code up}. It is what such a query counts. */
  private static boolean measuresGaps(QueryFacts query) {
    return query.reads("up")
        && query.tree().stream()
            .flatMap(whole -> whole.all().stream())
            .filter(Range.class::isInstance)
            .anyMatch(range -> range.selectors().stream().allMatch(one -> one.isOf("up")));
  }

  /** Only a short rate is worth waiting for, because a repair often needs a restart. */
  private boolean mayBeDiluted(VoterStatus now, SampleOrigin origin) {
    QueryFacts query = samples.facts(origin.query());
    return samples.isLasting(origin.query())
        && now.value().orElse(0) > 0
        && query.longest().compareTo(SHORT_RANGE) <= 0
        && query.uses("rate");
  }

  private CheckStatus withKept(Map<String, Rating> kept, Rating inEffect) {
    // Unknown is already the truth, and ends no alert. A witness that users are served outweighs
    // only an old symptom.
    boolean isSettled = raw.isBlind() ? raw.check().isSymptom() : raw.rating() == Rating.UNKNOWN;
    return kept.isEmpty() || isSettled || !raw.maintenance().isEmpty()
        ? raw
        : raw.withKeptVotes(kept, inEffect);
  }

  /** Returns the origins of kept and new failing votes, and those of samples that may vanish. */
  private List<SampleOrigin> next(
      List<SampleOrigin> old, Set<String> kept, VanishedSamples vanished) {
    Map<SampleOrigin, Map<String, Rating>> failing = new TreeMap<>(ORDER);
    Set<SampleOrigin> hadFailed = new TreeSet<>(ORDER);
    Set<SampleOrigin> watched = new TreeSet<>(ORDER);
    watched.addAll(vanished.present());
    for (SampleOrigin origin : old) {
      Map<String, Rating> votes = new HashMap<>(origin.failing());
      votes.keySet().retainAll(kept);
      votes.putAll(metrics().fading(origin));
      failing.put(origin, votes);
      if (!origin.failing().isEmpty()) {
        hadFailed.add(origin);
      }
      if (vanished.isMissed(origin)) {
        watched.add(origin);
      }
    }
    watched.forEach(origin -> failing.putIfAbsent(origin, new HashMap<>()));
    for (VoterStatus voter : newlyMeasuredFaults(kept)) {
      List<SampleOrigin> sources = new ArrayList<>(metrics().behind(voter));
      voter.instances().forEach((query, from) -> sources.add(SampleOrigin.reporting(query, from)));
      for (SampleOrigin origin : sources) {
        // If samples arrive without a target, its absence will not show that they are lost.
        // The absence of a metric still will.
        if (hadFailed.contains(origin)
            || samples.isMetric(origin.query())
            || samples.scrape(origin) != Scrape.MISSING) {
          failing
              .computeIfAbsent(origin, first -> new HashMap<>())
              .put(voter.voter(), voter.rating());
        }
      }
    }
    return failing.entrySet().stream()
        .filter(one -> !one.getValue().isEmpty() || watched.contains(one.getKey()))
        .map(one -> one.getKey().withFailing(one.getValue()))
        .toList();
  }

  private List<VoterStatus> newlyMeasuredFaults(Set<String> kept) {
    return raw.rating().isHealthy()
        ? List.of()
        : raw.voters().stream()
            .filter(one -> one.provesFault() && !kept.contains(one.voter()))
            .toList();
  }
}
