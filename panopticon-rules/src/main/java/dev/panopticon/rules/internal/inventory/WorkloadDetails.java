package dev.panopticon.rules.internal.inventory;

import dev.panopticon.core.evidence.Workload;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.rules.internal.counter.Protocol;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reads the metrics, calls, Services, routes and ages of workloads. That costs more than their
 * list, so it is done in the minutes after a change, and otherwise every five minutes.
 */
final class WorkloadDetails {
  static final Duration INTERVAL = Duration.ofMinutes(5);

  /**
   * With more workloads, it also finds out which of a template's counters each has. Queries for all
   * of them would take most of the memory.
   */
  private static final int LARGE = 500;

  /** A new pod has no counter until its first request. */
  private static final Duration AFTER_CHANGE = Duration.ofMinutes(3);

  private final Map<WorkloadName, WorkloadMemory> known;

  /** The workloads, answering scrapes and signs of the last round; empty before the first. */
  private Optional<Set<Object>> lastSeen = Optional.empty();

  private final Map<Route, Instant> routes = new HashMap<>();
  private final Map<String, Map<String, Instant>> addresses = new HashMap<>();
  private Instant lastChange = Instant.MIN;
  private Instant lastDetails = Instant.MIN;
  private boolean wasLarge;
  private boolean canCompute = true;

  WorkloadDetails(Map<WorkloadName, WorkloadMemory> known) {
    this.known = known;
  }

  boolean areDue(Instant now) {
    return lastChange.isAfter(now.minus(AFTER_CHANGE)) || !lastDetails.isAfter(now.minus(INTERVAL));
  }

  /** Returns false if the source has turned out to read only plain selectors. */
  boolean canCompute() {
    return canCompute;
  }

  /** Makes the details due if a workload, an answering scrape or a sign is new. */
  void noteChanges(Collection<Set<Scrape>> answering, Questions questions, Instant now) {
    Set<Object> seen = new HashSet<>(known.keySet());
    answering.forEach(seen::addAll);
    seen.addAll(questions.signs());
    if (!lastSeen.orElse(seen).containsAll(seen)) {
      lastChange = now;
    }
    lastSeen = Optional.of(seen);
  }

  void read(
      Questions questions, Replies replies, Owners owners, List<Target> targets, Instant now) {
    replies.ask(questions.occasional());
    wasLarge |= known.size() > LARGE;
    List<Sign> signs = new ArrayList<>(questions.signs());
    if (wasLarge) {
      signs.addAll(questions.alternatives());
      replies.ask(signs.stream().map(sign -> sign.grouped(Scrape.LABELS)).toList());
    }
    for (Sign sign : signs) {
      for (Sample sample : replies.needed(sign.grouped(Scrape.LABELS))) {
        memory(owners.of(sample.labels()))
            .ifPresent(one -> one.addSign(sign, sample.labels(), now));
      }
    }
    Map<WorkloadName, List<Target>> byWorkload = owners.group(targets);
    for (Sample sample : replies.samples(questions.calls())) {
      memory(owners.of(sample.labels()))
          .ifPresent(one -> one.addCalls(sample.labels(), byWorkload, now));
    }
    for (Map.Entry<Protocol, Query> served : questions.serving().entrySet()) {
      for (Sample sample : replies.samples(served.getValue())) {
        memory(owners.of(sample.labels()))
            .ifPresent(one -> one.addProtocol(served.getKey(), sample, now));
      }
    }
    canCompute = replies.canCompute();
    for (Sample sample : canCompute ? replies.samples(questions.endpoints()) : List.<Sample>of()) {
      memory(owners.of(sample.labels()))
          .ifPresent(one -> one.addService(sample.labels().value("endpoint"), now));
    }
    if (canCompute) {
      readRoutes(replies.samples(questions.routes()), now);
      for (Sample pod : replies.samples(questions.podsWithoutService())) {
        memory(owners.of(pod.labels())).ifPresent(WorkloadMemory::addPodWithoutService);
      }
    }
    readAddresses(questions, replies, now);
    for (Query query : questions.created()) {
      replies
          .samples(query)
          .forEach(sample ->
              memory(WorkloadList.described(sample))
                  .ifPresent(one -> one.wasCreated(sample.value())));
    }
    lastDetails = replies.failure().isEmpty() ? now : Instant.MIN;
  }

  /** Routes are remembered, because an address still has its owner after its Ingress is deleted. */
  private void readRoutes(List<Sample> samples, Instant now) {
    routes.values().removeIf(now.minus(WorkloadMemory.REMEMBERED)::isAfter);
    for (Sample sample : samples) {
      if (sample.value() > 0) {
        routes.put(Route.of(sample.labels()), now);
      } else {
        routes.putIfAbsent(Route.of(sample.labels()), now.minus(INTERVAL));
      }
    }
  }

  /** Addresses are remembered too, because they have no results while their exporter is down. */
  void readAddresses(Questions questions, Replies replies, Instant now) {
    questions.addresses().forEach((id, query) -> addAddresses(id, replies.samples(query), now));
  }

  private void addAddresses(String probe, List<Sample> results, Instant now) {
    Map<String, Instant> seen = addresses.computeIfAbsent(probe, id -> new HashMap<>());
    seen.values().removeIf(now.minus(WorkloadMemory.REMEMBERED)::isAfter);
    results.forEach(one -> seen.put(one.labels().value("instance"), now));
  }

  /** Returns the addresses that have had results, by the id of their probe. */
  Map<String, Set<String>> addresses() {
    Map<String, Set<String>> all = new HashMap<>();
    addresses.forEach((probe, seen) -> all.put(probe, Set.copyOf(seen.keySet())));
    return all;
  }

  /** Returns when each route was last seen. */
  Map<Route, Instant> routes() {
    return Map.copyOf(routes);
  }

  private Optional<WorkloadMemory> memory(Optional<Workload> workload) {
    return workload.map(WorkloadName::of).map(known::get);
  }
}
