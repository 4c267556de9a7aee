package dev.panopticon.prometheus.query;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.text.Durations;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;

/**
 * Keeps samples that reach a server late from looking like a fault of the cluster, or like health.
 * Use one instance for one fetch from one server.
 *
 * <p>The short ranges of a late job are empty, while its gauges keep their values for five minutes.
 * Its queries are therefore evaluated at the time of its newest sample. They fail once its next
 * sample is overdue by more than {@link #LIMIT}.
 */
public final class LateSamples {
  private static final Duration LIMIT = Duration.ofMinutes(2);

  /** The samples of a punctual job can be this old, so a lower age gets no remark. */
  private static final Duration USUAL_AGE = Duration.ofSeconds(75);

  private final Sender server;
  private final List<ScrapedJobs> clusters;
  private final LastScrapes scrapes;

  /** The time of each job's newest sample, if it is known. */
  private final Map<String, Instant> newest = new HashMap<>();

  /** The evaluation time of each late job. */
  private final Map<String, Instant> earlier = new HashMap<>();

  private final Set<String> overdue = new HashSet<>();

  /** The job whose age counts for each query. */
  private final Map<Query, String> deciding = new HashMap<>();

  private final Map<Instant, Function<Set<Query>, Map<Query, Answer>>> senders = new HashMap<>();

  /** Prepares a fetch of the queries of some clusters. */
  public LateSamples(Sender server, List<? extends Collection<Query>> queriesOfEachCluster) {
    this.server = server;
    this.clusters = queriesOfEachCluster.stream().map(ScrapedJobs::new).toList();
    this.scrapes = new LastScrapes(server);
  }

  /**
   * Runs a fetch, and returns all answers.
   *
   * @param adapt is called once for each evaluation time, and returns how queries are sent for it
   * @param fetch sends its queries through the function that it gets
   */
  public Map<Query, Answer> ask(
      Function<Sender, Function<Set<Query>, Map<Query, Answer>>> adapt,
      Function<Function<Set<Query>, Map<Query, Answer>>, Map<Query, Answer>> fetch) {
    newest.putAll(scrapes.visible(clusters.stream().flatMap(one -> one.all().stream()).toList()));
    findLate();
    findDecidingJobs();
    Map<Query, Answer> answers = new LinkedHashMap<>(fetch.apply(queries -> send(adapt, queries)));
    boolean isStalled = !overdue.isEmpty();
    for (ScrapedJobs cluster : clusters) {
      isStalled |= failIfBrokenOff(cluster, answers);
    }
    if (isStalled) {
      scrapes.answers().forEach(answers::putIfAbsent); // the server must not be skipped
    }
    return answers;
  }

  private Map<Query, Answer> send(
      Function<Sender, Function<Set<Query>, Map<Query, Answer>>> adapt, Set<Query> queries) {
    Map<Query, Answer> answers = new LinkedHashMap<>();
    Map<Instant, Set<Query>> byTime = new TreeMap<>();
    for (Query query : queries) {
      String job = deciding.getOrDefault(query, "");
      Instant time = earlier.getOrDefault(job, server.time());
      if (overdue.contains(job)) {
        answers.put(query, failure(time));
      } else {
        byTime.computeIfAbsent(time, first -> new LinkedHashSet<>()).add(query);
      }
    }
    byTime.forEach(
        (time, own) ->
            senders
                .computeIfAbsent(time, first -> adapt.apply(server.at(time)))
                .apply(own)
                .forEach((query, answer) -> answers.put(query, remarked(query, answer, time))));
    return answers;
  }

  /**
   * A window holds at least three scrapes, so a job is late if a little more than a third of its
   * shortest one is empty. Jobs within a scrape of each other share a time, to stay mergeable.
   */
  private void findLate() {
    Map<String, Duration> windows = endangeredWindows();
    Map<Instant, List<String>> old = new HashMap<>();
    Instant shared = server.time();
    for (String job : windows.keySet().stream().sorted(Comparator.comparing(this::age)).toList()) {
      Duration window = windows.getOrDefault(job, Duration.ZERO);
      if (isLate(age(job), window)) {
        if (newest(job).isBefore(shared.minus(window.dividedBy(3)))) {
          shared = newest(job);
        }
        earlier.put(job, shared);
        if (age(job).compareTo(LIMIT) > 0) {
          old.computeIfAbsent(shared, first -> new ArrayList<>()).add(job);
        }
      }
    }
    old.forEach((time, jobs) -> overdue.addAll(overdue(jobs, time)));
  }

  /** Returns each job's shortest window. Skips those that are long enough for the latest job. */
  private Map<String, Duration> endangeredWindows() {
    Map<String, Duration> windows = new HashMap<>();
    for (ScrapedJobs cluster : clusters) {
      Duration oldest =
          cluster.all().stream().map(this::age).max(Duration::compareTo).orElse(Duration.ZERO);
      Optional<String> freshest = freshest(cluster.all());
      for (Query query : cluster.queries()) {
        Duration window = ScrapedJobs.window(query);
        if (isLate(oldest, window)) {
          Set<String> jobs = cluster.of(query);
          (jobs.isEmpty() ? freshest.stream() : jobs.stream())
              .forEach(
                  job -> windows.merge(job, window, BinaryOperator.minBy(Duration::compareTo)));
        }
      }
    }
    return windows;
  }

  private static boolean isLate(Duration age, Duration window) {
    return age.toMillis() > 0.4 * window.toMillis();
  }

  private List<String> overdue(Collection<String> jobs, Instant time) {
    Map<String, Double> intervals = scrapes.intervals(jobs, time);
    return jobs.stream()
        .filter(job -> age(job).minus(LIMIT).toMillis() / 1e3 > intervals.getOrDefault(job, 0.0))
        .toList();
  }

  /**
   * Finds the job whose age counts for each query: the freshest that it reads. If it reads no
   * visible job, that is the freshest of the cluster, unless its job has no scrapes to go by.
   */
  private void findDecidingJobs() {
    if (earlier.isEmpty()) {
      return;
    }
    for (ScrapedJobs cluster : clusters) {
      String ofCluster = freshest(cluster.all()).orElse("");
      for (Query query : cluster.queries()) {
        Set<String> jobs = cluster.of(query);
        deciding.merge(
            query,
            jobs.isEmpty() ? ofCluster : freshest(jobs).orElse(""),
            BinaryOperator.minBy(Comparator.comparing(this::age)));
      }
    }
  }

  /**
   * Fails the queries of absent jobs if all scraped jobs of a cluster have stopped, and returns
   * whether they have. A job that vanishes while others go on is a fault of the cluster.
   */
  private boolean failIfBrokenOff(ScrapedJobs cluster, Map<Query, Answer> answers) {
    if (!cluster.hasUpQueries()
        || !cluster.all().stream()
            .allMatch(job -> overdue.contains(job) || scrapes.isAbsent(job))) {
      return false;
    }
    Set<String> stopped = new LinkedHashSet<>(cluster.all());
    for (Query query : cluster.queries()) {
      if (isUp(query)
          && answers.get(query) instanceof Answer.Samples pushed
          && !pushed.samples().isEmpty()) {
        stopped.removeAll(cluster.of(query));
      }
    }
    Optional<Instant> last = freshest(stopped).map(this::newest).or(() -> endOfAbsent(stopped));
    if (last.isEmpty()) {
      return false;
    }
    Answer failure = failure(last.get());
    for (Query query : cluster.queries()) {
      if (stopped.containsAll(cluster.of(query)) && !isSharedWithPunctual(query, cluster)) {
        answers.put(query, failure);
      }
    }
    return true;
  }

  private Optional<Instant> endOfAbsent(Set<String> jobs) {
    return scrapes.brokenOff(jobs).values().stream().max(Comparator.naturalOrder());
  }

  private boolean isSharedWithPunctual(Query query, ScrapedJobs cluster) {
    return clusters.stream()
        .filter(other -> !other.equals(cluster) && other.queries().contains(query))
        .anyMatch(other -> freshest(other.all()).filter(job -> !overdue.contains(job)).isPresent());
  }

  private Answer remarked(Query query, Answer answer, Instant time) {
    if (!isUp(query)
        || time.isAfter(server.time().minus(USUAL_AGE))
        || !(answer instanceof Answer.Samples found)) {
      return answer;
    }
    List<String> warnings = new ArrayList<>(found.warnings());
    warnings.add("the newest samples are over %s old, and are rated".formatted(minutesSince(time)));
    return new Answer.Samples(found.samples(), warnings, found.missing());
  }

  private Answer failure(Instant last) {
    return Answer.failed(
        "samples are late: the newest are %s old, and the limit is one scrape interval plus %s; check scraping and remote write"
            .formatted(minutesSince(last), Durations.print(LIMIT)));
  }

  /** Whole minutes keep the text the same for several jobs and rounds. */
  private String minutesSince(Instant time) {
    return Durations.print(Duration.between(time, server.time()).truncatedTo(ChronoUnit.MINUTES));
  }

  private static boolean isUp(Query query) {
    return query.text().startsWith("up{");
  }

  private Optional<String> freshest(Set<String> jobs) {
    return jobs.stream().filter(newest::containsKey).min(Comparator.comparing(this::age));
  }

  private Instant newest(String job) {
    return newest.getOrDefault(job, server.time());
  }

  private Duration age(String job) {
    return Duration.between(newest(job), server.time());
  }
}
