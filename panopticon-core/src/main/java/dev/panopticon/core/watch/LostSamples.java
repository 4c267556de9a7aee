package dev.panopticon.core.watch;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Vote;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.ScrapeTargets.Scrape;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A sample that is lost is no repair. This compares one check with the {@link SampleOrigin}s of the
 * previous round: a voter that has failed keeps its vote until it is measured again or has rightly
 * gone, and a healthy measurement that has ended is marked as vanished.
 */
final class LostSamples {
  /** A target that has restarted needs a few scrapes until it has all its metrics again. */
  private static final Duration RETURNS_WITHIN = Duration.ofMinutes(5);

  /** A query with a longer range is not expected to be empty for that long after a gap. */
  private static final Duration MAX_REFILL = Duration.ofMinutes(16);

  /** Series that may rightly end are missed for this long. */
  static final Duration MISSED_FOR = Duration.ofDays(1);

  private static final Comparator<SampleOrigin> ORDER =
      Comparator.comparing(SampleOrigin::query).thenComparing(SampleOrigin::instance);

  private final Component component;
  private final CheckStatus raw;
  private final Check check;
  private final Snapshot snapshot;
  private final ScrapeTargets targets;

  private final Map<String, Set<String>> reportingByInput = new HashMap<>();

  /** The status with the votes that are kept, and the origins to remember. */
  record Result(CheckStatus status, List<SampleOrigin> origins) {}

  LostSamples(Component component, CheckStatus raw, Snapshot snapshot, ScrapeTargets targets) {
    this.component = component;
    this.raw = raw;
    this.check = raw.check();
    this.snapshot = snapshot;
    this.targets = targets;
  }

  /**
   * Compares the check with the previous round.
   *
   * @param inEffect its rating in that round. A fault that has not taken effect is not kept
   */
  Result after(List<SampleOrigin> before, Rating inEffect) {
    if (!isFollowed()) {
      return new Result(raw, List.of());
    }
    if (!raw.isAnswered()
        || (before.isEmpty() && raw.rating().isHealthy() && watchedQueries().isEmpty())) {
      return new Result(raw, before);
    }
    List<SampleOrigin> old =
        before.stream().filter(one -> find(one.query()).isPresent()).map(this::aged).toList();
    Map<String, Rating> kept = inEffect.isHealthy() ? Map.of() : keptVotes(old);
    List<SampleOrigin> origins = next(old, kept.keySet());
    return new Result(withVanished(withKept(kept, inEffect), origins), origins);
  }

  private SampleOrigin aged(SampleOrigin old) {
    if (old.failing().isEmpty() && hasSamples(old)) {
      return SampleOrigin.reporting(old.query(), old.instance());
    }
    Instant now = snapshot.at();
    return new SampleOrigin(
        old.query(),
        old.instance(),
        old.failing(),
        hasSamples(old)
            ? Optional.empty()
            : old.missingSince().filter(now::isAfter).or(() -> Optional.of(now)),
        scrape(old).cannotAnswer()
            ? Optional.of(now)
            : old.downAt().filter(at -> now.isAfter(at) && !hasPassed(MAX_REFILL, at)));
  }

  private Map<String, Rating> keptVotes(List<SampleOrigin> old) {
    Map<String, VoterStatus> voters = new HashMap<>();
    raw.voters().forEach(one -> voters.put(one.voter(), one));
    Map<String, Rating> kept = new TreeMap<>();
    for (SampleOrigin origin : old) {
      origin
          .failing()
          .forEach(
              (name, last) -> {
                VoterStatus now = voters.get(name);
                if (now == null
                    ? isListed(name).orElseGet(() -> isLost(origin))
                    : isOnlyBetterForLoss(now, last, origin)) {
                  kept.put(name, last);
                }
              });
    }
    return kept;
  }

  /** Returns whether a voter still exists; empty if the check has no query that tells. */
  private Optional<Boolean> isListed(String voter) {
    Query query = check.listedBy().orElse(null);
    if (query == null) {
      return Optional.empty();
    }
    if (!(snapshot.answer(query) instanceof Answer.Samples found)
        || (found.samples().isEmpty()
            && targets.of(component, Input.of("listed", query), "").cannotAnswer())) {
      return Optional.of(true);
    }
    List<String> identity = Voters.identity(voter);
    return found.samples().isEmpty()
        ? Optional.empty()
        : Optional.of(
            found.samples().stream().anyMatch(one -> identity(one.labels()).equals(identity)));
  }

  private List<String> identity(Labels series) {
    return check.voters().by().stream()
        .map(
            label ->
                label.equals("host")
                    ? Voters.host(series, targets.hostLabel())
                    : series.value(label))
        .toList();
  }

  /** Returns whether a voter that has disappeared is only unseen, and has not rightly gone. */
  private boolean isLost(SampleOrigin origin) {
    boolean isExpected = Signs.votes(raw).silent() > 0;
    return switch (scrape(origin)) {
      case DOWN, MISSING -> true;
      case MAYBE_DOWN -> check.requests().isEmpty();
      case UP -> isRefilling(origin) || (!hasSamples(origin) && (isExpected || isLasting(origin)));
      case REMOVED -> isLasting(origin) && !isOfNodes() && reporting(origin.query()).isEmpty();
    };
  }

  /** Rates fade when their target is down, and {@code absent} stands in for what it reported. */
  private boolean isOnlyBetterForLoss(VoterStatus now, Rating last, SampleOrigin origin) {
    if (now.vote() == Vote.SILENT) {
      return check.requests().isEmpty(); // an instance that is down fails no requests
    }
    if (!last.isWorseThan(now.rating())) {
      return false;
    }
    String instance = now.instances().get(origin.query());
    if (instance == null) {
      return scrape(origin).cannotAnswer()
          || (!hasSamples(origin) && (scrape(origin) == Scrape.MAYBE_DOWN || isLasting(origin)));
    }
    return instance.equals(origin.instance())
        && scrape(origin) == Scrape.DOWN
        && !facts(origin.query()).ranges().isEmpty();
  }

  /** A query with a range has no result until its target has been back for a while. */
  private boolean isRefilling(SampleOrigin origin) {
    Duration range = facts(origin.query()).longest();
    return !range.isZero()
        && origin.downAt().filter(at -> !hasPassed(range.plusMinutes(1), at)).isPresent();
  }

  private CheckStatus withKept(Map<String, Rating> kept, Rating inEffect) {
    // Unknown is already the truth, and ends no alert. A witness that users are served outweighs
    // only an old symptom.
    boolean isSettled = raw.isBlind() ? check.isSymptom() : raw.rating() == Rating.UNKNOWN;
    return kept.isEmpty() || isSettled || !raw.maintenance().isEmpty()
        ? raw
        : raw.withKeptVotes(kept, inEffect);
  }

  private List<SampleOrigin> next(List<SampleOrigin> old, Set<String> kept) {
    Map<SampleOrigin, Map<String, Rating>> failing = new TreeMap<>(ORDER);
    for (SampleOrigin origin : old) {
      Map<String, Rating> votes = new HashMap<>(origin.failing());
      votes.keySet().retainAll(kept);
      failing.put(origin, votes);
    }
    Set<SampleOrigin> hadFailed = new TreeSet<>(ORDER);
    old.stream().filter(one -> !one.failing().isEmpty()).forEach(hadFailed::add);
    Set<SampleOrigin> watched = new TreeSet<>(ORDER);
    watched.addAll(watched());
    old.stream().filter(this::isMissed).forEach(watched::add);
    watched.forEach(origin -> failing.putIfAbsent(origin, new HashMap<>()));
    for (VoterStatus voter : raw.rating().isHealthy() ? List.<VoterStatus>of() : raw.voters()) {
      if (voter.provesFault() && !kept.contains(voter.voter())) {
        for (Map.Entry<String, String> source : voter.instances().entrySet()) {
          SampleOrigin origin = SampleOrigin.reporting(source.getKey(), source.getValue());
          // If samples arrive without a target, its absence will not show that they are lost.
          if (hadFailed.contains(origin) || scrape(origin) != Scrape.MISSING) {
            failing
                .computeIfAbsent(origin, first -> new HashMap<>())
                .put(voter.voter(), voter.rating());
          }
        }
      }
    }
    return failing.entrySet().stream()
        .filter(one -> !one.getValue().isEmpty() || watched.contains(one.getKey()))
        .map(one -> one.getKey().withFailing(one.getValue()))
        .toList();
  }

  /** Returns the present origins that could end without changing the rating. */
  List<SampleOrigin> watched() {
    List<SampleOrigin> watched = new ArrayList<>();
    for (String query : watchedQueries()) {
      if (isWatchedByTarget(query)) {
        reporting(query).forEach(instance -> watched.add(SampleOrigin.reporting(query, instance)));
      } else if (!reporting(query).isEmpty()
          // A series with a healthy value is not one that exists only during a fault.
          && (check.lastingQueries().contains(query) || Signs.votes(raw).healthy() > 0)) {
        watched.add(SampleOrigin.reporting(query, ""));
      }
    }
    return watched;
  }

  /** Returns whether the check lacks samples that it may have had. */
  boolean mayLackSamples() {
    return raw.isAnswered()
        && watchedQueries().stream()
            .anyMatch(
                query ->
                    reporting(query).isEmpty()
                        || (isWatchedByTarget(query)
                            && !reporting(query)
                                .containsAll(targets.answering(component, input(query)))));
  }

  /** Returns the names of the queries that can lose samples while the check stays healthy. */
  private Set<String> watchedQueries() {
    boolean mayMissSilently =
        check.requests().isPresent()
            ? check.voters().expected() == 0
            : check.voters().mayBeMore() || check.question().absent().isPresent();
    String first = check.question().inputs().get(0).name();
    if (!mayMissSilently || !isFollowed() || facts(first).isFilter()) {
      return Set.of();
    }
    return check.lastingQueries().contains(first) ? check.lastingQueries() : Set.of(first);
  }

  /** Other voters than instances, such as queues, can move from one target to another. */
  private boolean isWatchedByTarget(String query) {
    return check.lastingQueries().contains(query) && isOfNodes();
  }

  /** In an election a failing vote is normal, and a missing one already counts. */
  private boolean isFollowed() {
    return !ScrapeTargets.listsTargets(check)
        && !(check.combination() instanceof Combination.Exactly);
  }

  private boolean isMissed(SampleOrigin origin) {
    if (origin.missingSince().isEmpty() || !watchedQueries().contains(origin.query())) {
      return false;
    }
    boolean isRecent = !hasPassed(MISSED_FOR, origin.missingSince().get());
    if (!isWatchedByTarget(origin.query())) {
      return origin.instance().isEmpty() && origin.failing().isEmpty() && isRecent;
    }
    return scrape(origin) != Scrape.REMOVED || (reporting(origin.query()).isEmpty() && isRecent);
  }

  /** A target that is down has a check of its own. */
  private CheckStatus withVanished(CheckStatus status, List<SampleOrigin> origins) {
    Set<String> hosts = new TreeSet<>();
    boolean isEverywhere = false;
    for (SampleOrigin origin : origins) {
      if (origin.failing().isEmpty()
          && origin.missingSince().filter(at -> hasPassed(RETURNS_WITHIN, at)).isPresent()
          && origin.downAt().stream().allMatch(at -> hasPassed(RETURNS_WITHIN, at))) {
        isEverywhere |= reporting(origin.query()).isEmpty();
        hosts.add(Voters.host(origin.instance()));
      }
    }
    return hosts.isEmpty() || status.isBlind()
        ? status
        : status.withVanished(isEverywhere ? List.of() : List.copyOf(hosts));
  }

  private boolean hasPassed(Duration time, Instant since) {
    return Duration.between(since, snapshot.at()).compareTo(time) >= 0;
  }

  private boolean isLasting(SampleOrigin origin) {
    return check.lastingQueries().contains(origin.query());
  }

  private boolean isOfNodes() {
    return !Collections.disjoint(check.voters().by(), Conventions.NODE_LABELS);
  }

  private Scrape scrape(SampleOrigin origin) {
    return targets.of(component, input(origin.query()), origin.instance());
  }

  private boolean hasSamples(SampleOrigin origin) {
    Set<String> instances = reporting(origin.query());
    return origin.instance().isEmpty()
        ? !instances.isEmpty()
        : instances.contains(origin.instance());
  }

  /** Returns the label {@code instance} of the samples that the query of this name has now. */
  private Set<String> reporting(String name) {
    return reportingByInput.computeIfAbsent(
        name,
        first -> {
          Set<String> instances = new HashSet<>();
          for (Query query : input(name).alternatives()) {
            if (snapshot.answer(query) instanceof Answer.Samples found) {
              found.samples().forEach(one -> instances.add(one.labels().value("instance")));
            }
          }
          return instances;
        });
  }

  private QueryFacts facts(String name) {
    return QueryFacts.of(input(name).alternatives().get(0).text());
  }

  private Input input(String name) {
    return find(name).orElseThrow();
  }

  private Optional<Input> find(String name) {
    return check.question().inputs().stream().filter(one -> one.name().equals(name)).findFirst();
  }
}
