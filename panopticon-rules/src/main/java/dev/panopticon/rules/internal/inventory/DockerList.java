package dev.panopticon.rules.internal.inventory;

import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.rules.internal.inventory.DockerService.Form;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Decides which services of Docker should run. Nothing exports that, so a service is expected once
 * it has run for a while or has passed a health check. It stays unless the engines show that it was
 * removed.
 */
final class DockerList {
  /** Docker waits at most a minute before it starts a crashed container again. */
  private static final int MAX_PAUSE_SECONDS = 180;

  /** cAdvisor and the engines are scraped at different times. */
  private static final int REMOVAL_SECONDS = 90;

  /** The samples of one scrape are at most this far apart. */
  private static final int SCRAPE_SECONDS = 4;

  private final Map<DockerService, Memory> known = new HashMap<>();
  private boolean hasReadPast;

  /** The observations of one service. Times are in seconds since 1970. */
  private static final class Memory {
    private final Map<String, Double> containers = new TreeMap<>();
    private final Set<String> images = new TreeSet<>();
    private double since = Double.POSITIVE_INFINITY;
    private double lastSeen = Double.NEGATIVE_INFINITY;
    private List<DockerService> awaited = List.of();
    private boolean isExpected;
  }

  /** Takes the answers of a round. */
  void update(DockerQuestions questions, Replies replies, List<Target> targets, Instant now) {
    List<Sample> seen = replies.needed(questions.lastSeen());
    seen.stream().sorted(Comparator.comparing(Sample::value)).forEach(this::add);
    if (!hasReadPast && replies.failure().isEmpty()) {
      hasReadPast = readPast(questions, replies);
    }
    replies.samples(questions.health()).stream()
        .filter(health -> health.value() == 1)
        .flatMap(health -> DockerService.of(health.labels()).stream())
        .filter(DockerService::isDeclared)
        .flatMap(service -> Stream.ofNullable(known.get(service)))
        .forEach(one -> one.isExpected = true);
    known.forEach(
        (service, one) ->
            one.isExpected |= one.lastSeen - one.since >= service.form().minAge().toSeconds());
    if (replies.failure().isEmpty()) {
      forget(areAllSeen(questions, replies, seen, targets), now.getEpochSecond());
    }
  }

  /** Restores the services of the last day after a restart, and returns whether it could. */
  private boolean readPast(DockerQuestions questions, Replies replies) {
    Map<Duration, Query> queries = replies.canCompute() ? questions.past() : Map.of();
    replies.ask(Stream.concat(queries.values().stream(), Stream.of(questions.started())).toList());
    // Later starts are not read, because an older cAdvisor reports when a container was created.
    for (Sample start : replies.samples(questions.started())) {
      DockerService.of(start.labels())
          .map(known::get)
          .ifPresent(one -> one.since = Math.min(one.since, start.value()));
    }
    if (!replies.canCompute()) {
      return replies.failure().isEmpty(); // Only the answers have shown that there is no past.
    }
    queries.forEach(
        (age, query) -> {
          for (Sample old : replies.needed(query)) {
            if (DockerService.of(old.labels())
                .filter(one -> one.form().minAge().equals(age))
                .isPresent()) {
              add(old).ifPresent(one -> one.isExpected = true);
            }
          }
        });
    return replies.failure().isEmpty();
  }

  private Optional<Memory> add(Sample lastSeen) {
    return DockerService.of(lastSeen.labels())
        .map(
            service -> {
              Memory one = known.computeIfAbsent(service, first -> new Memory());
              if (lastSeen.value() > one.lastSeen + MAX_PAUSE_SECONDS) {
                one.since = lastSeen.value();
              }
              if (lastSeen.value() >= one.lastSeen) {
                one.awaited = service.awaited(lastSeen.labels());
              }
              one.lastSeen = Math.max(one.lastSeen, lastSeen.value());
              one.containers.merge(
                  service.stem(lastSeen.labels().value("name")), lastSeen.value(), Math::max);
              one.containers
                  .values()
                  .removeIf(last -> one.lastSeen - last > WorkloadMemory.REMEMBERED.toSeconds());
              one.images.add(lastSeen.labels().value("image").replaceAll(".*/|[:@].*", ""));
              return one;
            });
  }

  /**
   * Returns whether the engines have no other containers than those that cAdvisor sees running.
   * Compose keeps a container that has crashed or was stopped.
   */
  private static boolean areAllSeen(
      DockerQuestions questions, Replies replies, List<Sample> seen, List<Target> targets) {
    Map<String, Double> lastScrapes = new HashMap<>();
    seen.forEach(one -> lastScrapes.merge(one.labels().value("instance"), one.value(), Math::max));
    long running =
        seen.stream()
            .filter(
                one ->
                    one.value() + SCRAPE_SECONDS
                        >= lastScrapes.getOrDefault(one.labels().value("instance"), 0.0))
            .count();
    List<Sample> states = replies.samples(questions.engines());
    List<Target> agents =
        targets.stream().filter(one -> questions.jobs().contains(one.job().label())).toList();
    return !agents.isEmpty()
        && agents.stream().allMatch(Target::isUp)
        && states.stream().map(one -> Target.key(one.labels())).distinct().count() == agents.size()
        && states.stream().mapToDouble(Sample::value).sum() == running;
  }

  private void forget(boolean areAllSeen, long now) {
    known
        .entrySet()
        .removeIf(
            one -> {
              double absence = now - one.getValue().lastSeen;
              return one.getValue().isExpected
                  ? areAllSeen && one.getKey().form() == Form.COMPOSE && absence > REMOVAL_SECONDS
                  : absence > 2 * MAX_PAUSE_SECONDS;
            });
  }

  /** Returns the services that should run, sorted by project and name. */
  List<FoundWorkload> workloads() {
    Map<WorkloadName, FoundWorkload> all = new TreeMap<>();
    Set<DockerService> meantToEnd = new HashSet<>();
    known.values().forEach(one -> meantToEnd.addAll(one.awaited));
    known.entrySet().stream()
        .filter(one -> one.getValue().isExpected && !meantToEnd.contains(one.getKey()))
        .sorted(Comparator.comparing(one -> one.getValue().lastSeen))
        .map(one -> found(one.getKey(), one.getValue()))
        .forEach(one -> all.put(one.name(), one));
    return List.copyOf(all.values());
  }

  private static FoundWorkload found(DockerService service, Memory memory) {
    Set<String> hosts = new TreeSet<>(memory.containers.keySet());
    hosts.addAll(service.longNames());
    return new FoundWorkload(
        new WorkloadName(service.workload().namespace(), service.name()),
        FoundWorkload.State.WANTED,
        true,
        Map.of(service.workload(), 1),
        Double.POSITIVE_INFINITY,
        Map.of(),
        hosts,
        Set.of(),
        Optional.of(
            new FoundWorkload.OnDocker(
                service, List.copyOf(memory.containers.keySet()), Set.copyOf(memory.images))));
  }
}
