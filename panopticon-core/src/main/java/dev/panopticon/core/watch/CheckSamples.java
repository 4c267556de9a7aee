package dev.panopticon.core.watch;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.ScrapeTargets.Scrape;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Where the samples of one check come from in one snapshot. Not thread-safe. */
final class CheckSamples {
  /** A query with a longer range is not expected to be empty for that long after a gap. */
  private static final Duration MAX_REFILL = Duration.ofMinutes(16);

  private final Component component;
  private final Check check;
  private final Snapshot snapshot;
  private final ScrapeTargets targets;
  private final Map<String, Set<String>> reportingByQuery = new HashMap<>();

  CheckSamples(Component component, Check check, Snapshot snapshot, ScrapeTargets targets) {
    this.component = component;
    this.check = check;
    this.snapshot = snapshot;
    this.targets = targets;
  }

  /**
   * Returns whether the loss of its samples needs a memory. In an election a failing vote is
   * normal, and a missing one already counts. So does a missing target, unless the query lists only
   * those that fail.
   */
  boolean needsMemory() {
    return (!ScrapeTargets.listsTargets(check) || listsOnlyFailures())
        && !(check.combination() instanceof Combination.Exactly);
  }

  private boolean listsOnlyFailures() {
    return !Signs.readsTargets(check)
        && check.voters().expected() == 0
        && QueryFacts.of(check.queries().get(0).text()).isFilter();
  }

  /** Returns the origins of the previous round with the times that this snapshot gives them. */
  List<SampleOrigin> updated(List<SampleOrigin> before) {
    return before.stream().filter(one -> find(one.query()).isPresent()).map(this::updated).toList();
  }

  private SampleOrigin updated(SampleOrigin old) {
    if (!isKnown(old.query())) {
      return old;
    }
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

  /**
   * Returns whether a query with a range may still be affected by a time in which its target was
   * down.
   */
  boolean isRefilling(SampleOrigin origin) {
    Duration range = facts(origin.query()).longest();
    return !range.isZero()
        && origin.downAt().filter(at -> !hasPassed(range.plusMinutes(1), at)).isPresent();
  }

  /** Returns whether a voter still exists; empty if the check has no query that tells. */
  Optional<Boolean> isListed(String voter) {
    Query query = check.listedBy().orElse(null);
    if (query == null) {
      return Optional.empty();
    }
    if (!(snapshot.answer(query) instanceof Answer.Samples found)) {
      return Optional.of(true);
    }
    if (found.samples().isEmpty()) {
      // The last voter may be gone, or this metric may not be collected.
      return targets.of(component, Input.of("listed", query), "").cannotAnswer()
          ? Optional.of(true)
          : Optional.empty();
    }
    List<String> identity = Voters.identity(voter);
    return Optional.of(
        found.samples().stream().anyMatch(one -> identity(one.labels()).equals(identity)));
  }

  private List<String> identity(Labels series) {
    return check.voters().by().stream()
        .map(label ->
            label.equals("host") ? Voters.host(series, targets.hostLabel()) : series.value(label))
        .toList();
  }

  /**
   * Returns whether an origin has no samples, and had some within the time that they are missed.
   */
  boolean isRecentlyMissing(SampleOrigin origin) {
    return origin
        .missingSince()
        .filter(since -> !hasPassed(VanishedSamples.MISSED_FOR, since))
        .isPresent();
  }

  boolean hasPassed(Duration time, Instant since) {
    return Duration.between(since, snapshot.at()).compareTo(time) >= 0;
  }

  /** Returns whether the series of a query do not end while their target is scraped. */
  boolean isLasting(String query) {
    return check.lastingQueries().contains(query) || isMetric(query);
  }

  /** Returns whether a name is that of a metric behind the results, and not that of a query. */
  boolean isMetric(String name) {
    return check.lastingMetrics().containsKey(name);
  }

  /** The query for the targets of a metric can fail on its own, which shows no loss. */
  private boolean isKnown(String name) {
    Query targetsOfMetric = check.lastingMetrics().get(name);
    return targetsOfMetric == null
        || (snapshot.answer(targetsOfMetric) instanceof Answer.Samples found && !found.isPartial());
  }

  /** Returns whether the voters are instances. Others, such as queues, can change their target. */
  boolean areOfInstances() {
    return !Collections.disjoint(check.voters().by(), Conventions.NODE_LABELS);
  }

  Scrape scrape(SampleOrigin origin) {
    return targets.of(component, input(origin.query()), origin.instance());
  }

  boolean hasSamples(SampleOrigin origin) {
    Set<String> instances = reporting(origin.query());
    return origin.instance().isEmpty()
        ? !instances.isEmpty()
        : instances.contains(origin.instance());
  }

  /** Returns whether each target must have a metric. Otherwise it is enough that any has it. */
  boolean isOnEachTarget(String metric) {
    return areOfInstances() && targets.areKnown(component, input(metric));
  }

  /** Returns the targets of the component that report a metric. Its job can have others too. */
  List<String> ownTargetsWith(String metric) {
    Set<String> own = targets.answering(component, input(metric));
    return own.stream().filter(reporting(metric)::contains).toList();
  }

  /** Returns whether a target answers, but has no sample for a query. */
  boolean lacksTarget(String query) {
    return !reporting(query).containsAll(targets.answering(component, input(query)));
  }

  /** Returns the label {@code instance} of the samples of the query with this name. */
  Set<String> reporting(String query) {
    return reportingByQuery.computeIfAbsent(
        query,
        name ->
            isMetric(name)
                ? targets.reporting(input(name).alternatives().get(0))
                : instances(input(name)));
  }

  private Set<String> instances(Input input) {
    Set<String> instances = new HashSet<>();
    for (Query query : input.alternatives()) {
      if (snapshot.answer(query) instanceof Answer.Samples found) {
        found.samples().forEach(one -> instances.add(one.labels().value("instance")));
      }
    }
    return instances;
  }

  QueryFacts facts(String query) {
    return QueryFacts.of(input(query).alternatives().get(0).text());
  }

  private Input input(String name) {
    return find(name).orElseThrow();
  }

  private Optional<Input> find(String name) {
    Query targetsOfMetric = check.lastingMetrics().get(name);
    return targetsOfMetric != null
        ? Optional.of(new Input(name, List.of(targetsOfMetric), Optional.empty()))
        : check.question().inputs().stream().filter(one -> one.name().equals(name)).findFirst();
  }
}
