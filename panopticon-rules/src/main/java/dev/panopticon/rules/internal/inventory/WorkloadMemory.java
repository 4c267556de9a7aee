package dev.panopticon.rules.internal.inventory;

import dev.panopticon.core.evidence.Workload;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.rules.internal.counter.Protocol;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;

/**
 * The observations of one workload in all rounds so far. Each map has the time at which its key was
 * last seen.
 */
final class WorkloadMemory {

  /** Checks on traffic compare with yesterday. */
  static final Duration REMEMBERED = Duration.ofHours(26);

  /** The time for which a removed workload stays, even if nothing is known to use it. */
  static final Duration REMOVAL = Duration.ofHours(1);

  private static final Duration RETURN = Duration.ofMinutes(15);

  private final WorkloadName name;
  private final Map<Scrape, Map<Sign, Instant>> scrapes = new HashMap<>();
  private final Map<Call, Instant> calls = new HashMap<>();
  private final Map<String, Instant> services = new HashMap<>();
  private final Map<Protocol, Instant> protocols = new EnumMap<>(Protocol.class);
  private Map<Workload, Integer> wanted = Map.of();
  private boolean isListed;
  private boolean hadPodWithoutService;
  private double created = Double.POSITIVE_INFINITY;
  private Instant lastWanted = Instant.MIN;
  private Instant lastScraped = Instant.MIN;
  private Instant lastUnwanted = Instant.MIN;
  private Instant lastAnswer = Instant.MIN;

  WorkloadMemory(WorkloadName name) {
    this.name = name;
  }

  Map<Workload, Integer> wanted() {
    return wanted;
  }

  boolean isWanted() {
    return isListed && wanted.values().stream().anyMatch(pods -> pods > 0);
  }

  void list(Map<Workload, Integer> pods) {
    wanted = Map.copyOf(pods);
    isListed = true;
  }

  void unlist() {
    isListed = false;
    created = Double.POSITIVE_INFINITY;
  }

  void wasWanted(Workload workload, Instant at) {
    if (wanted.isEmpty()) {
      wanted = Map.of(workload, 0);
    }
    lastWanted = Collections.max(List.of(lastWanted, at));
  }

  void wasUnwanted(Instant at) {
    lastUnwanted = at;
  }

  void answers(Instant at) {
    lastAnswer = at;
  }

  void wasCreated(double seconds) {
    created = Math.min(created, seconds);
  }

  void isScrapedBy(Set<Scrape> current, Instant at) {
    scrapes.keySet().retainAll(current);
    current.forEach(scrape -> scrapes.putIfAbsent(scrape, new HashMap<>()));
    lastScraped = at;
  }

  Set<Scrape> scrapes() {
    return scrapes.keySet();
  }

  boolean hasAny(Set<Sign> signs) {
    return scrapes.values().stream().anyMatch(own -> !Collections.disjoint(own.keySet(), signs));
  }

  void addSign(Sign sign, Labels series, Instant at) {
    scrapes.forEach((scrape, signs) -> {
      if (scrape.has(series)) {
        signs.merge(sign, at, BinaryOperator.maxBy(Comparator.naturalOrder()));
      }
    });
  }

  /**
   * Its series can outlast its targets, so the Services that it was scraped through are no calls
   * either.
   */
  void addCalls(Labels series, Map<WorkloadName, List<Target>> targets, Instant at) {
    Call.in(series, name, targets.getOrDefault(name, List.of())).stream()
        .filter(call -> scrapes().stream().noneMatch(own -> own.service().equals(call.host())))
        .forEach(call -> calls.put(call, at));
  }

  Set<Call> calls() {
    return calls.keySet();
  }

  void addProtocol(Protocol protocol, Sample requests, Instant at) {
    if (requests.value() > 0
        && scrapes().stream().anyMatch(own -> !own.isTaken() && own.has(requests.labels()))) {
      protocols.put(protocol, at);
    }
  }

  void addService(String service, Instant at) {
    services.put(service, at);
  }

  void addPodWithoutService() {
    hadPodWithoutService = true;
  }

  /** Forgets what is too old, and returns whether that is the whole workload. */
  boolean expire(Instant now) {
    Instant limit = now.minus(REMEMBERED);
    if (isWanted()) {
      lastWanted = now;
    } else {
      lastUnwanted = now;
    }
    if (lastScraped.isBefore(limit)) {
      scrapes.clear();
    }
    // A workload that no longer answers keeps its signs.
    for (Map<Sign, Instant> signs : scrapes.values()) {
      Instant latest = latest(signs);
      signs.values().removeIf(seen -> seen.plus(REMEMBERED).isBefore(latest));
    }
    calls.values().removeIf(limit::isAfter);
    services.values().removeIf(limit::isAfter);
    protocols.values().removeIf(limit::isAfter);
    return !isListed && lastWanted.isBefore(limit);
  }

  private static Instant latest(Map<Sign, Instant> signs) {
    return signs.values().stream().max(Comparator.naturalOrder()).orElse(Instant.MIN);
  }

  FoundWorkload at(Instant now) {
    Map<Scrape, FoundWorkload.Metrics> metrics = new HashMap<>();
    scrapes.forEach((scrape, signs) -> {
      Map<Sign, Instant> current = new HashMap<>(signs);
      current.values().retainAll(Set.of(latest(signs)));
      metrics.put(scrape, new FoundWorkload.Metrics(current.keySet(), Set.copyOf(signs.keySet())));
    });
    FoundWorkload.State state = state(now);
    // Until its first pod answers, it is rated by Kubernetes alone, which gives it time to start.
    if (state == FoundWorkload.State.RETURNED && lastAnswer.isBefore(lastUnwanted)) {
      metrics.keySet().removeIf(scrape -> !scrape.isTaken());
    }
    return new FoundWorkload(
        name,
        state,
        isListed,
        wanted,
        created,
        metrics,
        Set.copyOf(services.keySet()),
        hadPodWithoutService && services.isEmpty(),
        Set.copyOf(protocols.keySet()),
        Optional.empty());
  }

  /** Something else runs the pods of a deployment without replicas, such as an Argo Rollout. */
  private boolean runsAnyway(Instant now) {
    return isListed
        && lastScraped.equals(now)
        && lastAnswer.isAfter(lastWanted.plus(RETURN))
        && scrapes().stream().anyMatch(one -> !one.isTaken());
  }

  private FoundWorkload.State state(Instant now) {
    if (isWanted()) {
      return lastUnwanted.isAfter(now.minus(RETURN))
          ? FoundWorkload.State.RETURNED
          : FoundWorkload.State.WANTED;
    }
    if (runsAnyway(now)) {
      return FoundWorkload.State.WANTED;
    }
    return lastWanted.isAfter(now.minus(REMOVAL))
        ? FoundWorkload.State.REMOVED
        : FoundWorkload.State.GONE;
  }
}
