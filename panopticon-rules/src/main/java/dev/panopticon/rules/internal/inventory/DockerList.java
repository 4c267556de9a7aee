package dev.panopticon.rules.internal.inventory;

import dev.panopticon.core.internal.text.Text;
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
 * removed. One that the rules allow to end must run for a day, or pass a health check.
 */
final class DockerList {
  /** Docker waits at most a minute before it starts a crashed container again. */
  private static final int MAX_PAUSE_SECONDS = 180;

  /** cAdvisor and the engines are scraped at different times. */
  private static final int REMOVAL_SECONDS = 90;

  /** The samples of one scrape are at most this far apart. */
  private static final int SCRAPE_SECONDS = 4;

  /** No job is taken to run for this long. */
  private static final Duration LONGER_THAN_A_JOB = Duration.ofDays(1);

  private final Map<DockerService, Memory> known = new HashMap<>();
  private boolean hasReadPast;

  /** The observations of one service. Times are in seconds since 1970. */
  private static final class Memory {
    private final Map<String, Double> containers = new TreeMap<>();
    private final Set<String> images = new TreeSet<>();
    private final Set<String> machines = new TreeSet<>();
    private double since = Double.POSITIVE_INFINITY;
    private double lastSeen = Double.NEGATIVE_INFINITY;
    private List<DockerService> awaited = List.of();
    private boolean isExpected;

    /** Whether it has shown that it is no job. */
    private boolean isLasting;
  }

  /** Takes the answers of a round. */
  void update(DockerQuestions questions, Replies replies, List<Target> targets, Instant now) {
    List<Sample> seen = replies.needed(questions.lastSeen());
    seen.stream().sorted(Comparator.comparingDouble(Sample::value)).forEach(this::add);
    if (!hasReadPast && replies.failure().isEmpty()) {
      hasReadPast = readPast(questions, replies);
    }
    replies.samples(questions.health()).stream()
        .filter(health -> health.value() == 1)
        .flatMap(health -> DockerService.of(health.labels()).stream())
        .filter(service -> service.form().isDeclared())
        .flatMap(service -> Stream.ofNullable(known.get(service)))
        .forEach(one -> one.isLasting = true);
    known.forEach((service, one) -> {
      double age = one.lastSeen - one.since;
      one.isLasting |= age >= LONGER_THAN_A_JOB.toSeconds();
      one.isExpected |= one.isLasting || age >= service.form().minAge().toSeconds();
    });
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
    queries.forEach((age, query) -> {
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
        .map(service -> {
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
          one.machines.add(Address.of(lastSeen.labels().value("instance")).shortName());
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
            .filter(one ->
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
        .removeIf(one -> {
          double absence = now - one.getValue().lastSeen;
          return one.getValue().isExpected
              ? areAllSeen && one.getKey().form() == Form.COMPOSE && absence > REMOVAL_SECONDS
              : absence > 2 * MAX_PAUSE_SECONDS;
        });
  }

  private Stream<Map.Entry<DockerService, Memory>> expected(DockerQuestions questions) {
    Set<DockerService> awaited = new HashSet<>();
    known.values().forEach(one -> awaited.addAll(one.awaited));
    return known.entrySet().stream()
        .filter(one -> one.getValue().isExpected && !awaited.contains(one.getKey()))
        .filter(
            one -> one.getValue().isLasting || !questions.ended().contains(one.getKey().path()));
  }

  /** Returns why some containers that run are not rated, or an empty string. */
  String problem(DockerQuestions questions, Instant now) {
    List<String> names =
        expected(questions)
            .filter(one -> now.getEpochSecond() - one.getValue().lastSeen <= MAX_PAUSE_SECONDS)
            .map(Map.Entry::getKey)
            .filter(one -> !one.hasUsableName())
            .map(one -> "'" + Text.visible(one.name()) + "'")
            .sorted()
            .toList();
    return names.isEmpty()
        ? ""
        : "no component can be named after %s, so rename %s; a name starts with a letter or a digit, and has only those and _ . -"
            .formatted(
                Text.list(names, 3), names.size() == 1 ? "this container" : "these containers");
  }

  /** Returns the services that should run, sorted by project and name. */
  List<FoundWorkload> workloads(DockerQuestions questions) {
    Map<WorkloadName, FoundWorkload> all = new TreeMap<>();
    expected(questions)
        .filter(one -> one.getKey().hasUsableName())
        .sorted(Comparator.comparingDouble(one -> one.getValue().lastSeen))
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
        /* lacksService= */ false,
        Set.of(),
        Optional.of(
            new FoundWorkload.OnDocker(
                service,
                List.copyOf(memory.containers.keySet()),
                Set.copyOf(memory.images),
                Set.copyOf(memory.machines))));
  }
}
