package dev.panopticon.prometheus.internal.query;

import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.text.Durations;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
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
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;

/**
 * Keeps late or missing samples from looking like a fault of the cluster, or like health. Use one
 * instance for one fetch from one server.
 *
 * <p>The short ranges of a late job are empty, while its gauges keep their values for five minutes.
 * Its queries are therefore evaluated at the time of its newest sample. They fail once its next
 * sample is overdue by more than {@link #LIMIT}. When samples return after such a gap, each query
 * goes on failing until its window has filled again.
 */
public final class LateSamples implements Function<Set<Query>, Map<Query, Answer>> {
  private static final Duration LIMIT = Duration.ofMinutes(2);

  /** The samples of a punctual job can be this old, so a lower age gets no remark. */
  private static final Duration USUAL_AGE = Duration.ofSeconds(75);

  /** A window of up to this many scrape intervals needs only two samples. */
  private static final double FEW_SCRAPES = 4.5;

  /** The time that a scrape and its storing may take. */
  private static final Duration SCRAPE_TIME = Duration.ofSeconds(15);

  private static final String LATE = "samples are late: ";
  private static final String REFILLING =
      LATE + "they have resumed after a gap, and are still too few to be rated";

  private final Instant now;
  private final Store next;
  private final List<ScrapedJobs> clusters;
  private final LastScrapes scrapes;

  /** The time of each job's newest sample, if it is known. */
  private final Map<String, Instant> newest = new HashMap<>();

  /** The evaluation time of each late job. */
  private final Map<String, Instant> earlier = new HashMap<>();

  private final Set<String> overdue = new HashSet<>();
  private final Map<String, LastScrapes.Gap> gaps = new HashMap<>();
  private boolean isFirstStage = true;

  /** The job whose age counts for each query, by its text without an excuse. */
  private final Map<String, String> deciding = new HashMap<>();

  /** Evaluates queries for any time. */
  public interface Store {
    /** Returns an answer for each query. */
    Map<Query, Answer> ask(Instant time, Set<Query> queries);
  }

  /**
   * Prepares a fetch of the queries of some clusters.
   *
   * @param server gets the queries about scrapes
   * @param next gets the queries of the clusters
   */
  public LateSamples(Instant now, List<ScrapedJobs> clusters, Store server, Store next) {
    this.now = now;
    this.next = next;
    this.clusters = clusters;
    this.scrapes = new LastScrapes(now, server);
  }

  /** Returns a past snapshot in which gaps have no data, unlike a server that fails now. */
  public static Snapshot asPast(Snapshot snapshot) {
    Map<Query, Answer> answers = new LinkedHashMap<>(snapshot.answers());
    answers.replaceAll((query, answer) ->
        answer instanceof Answer.Failed failed && failed.gap() != Answer.Gap.NONE
            ? withoutData(failed)
            : answer);
    return snapshot.with(answers);
  }

  /** Returns whether some answers have failed because samples have only just resumed. */
  public static boolean isRefilling(Snapshot snapshot) {
    return snapshot.answers().values().stream().anyMatch(one -> one.gap() == Answer.Gap.REFILLING);
  }

  /** Returns a past snapshot whose failures name no age, and so stay true while its gap lasts. */
  public static Snapshot asLasting(Snapshot snapshot) {
    Answer lasting =
        withoutData(
            failure(
                Answer.Gap.LATE,
                LATE
                    + "they stopped before %s; check scraping and remote write"
                        .formatted(snapshot.at())));
    Map<Query, Answer> answers = new LinkedHashMap<>(snapshot.answers());
    answers.replaceAll((query, answer) -> answer.gap() == Answer.Gap.LATE ? lasting : answer);
    return snapshot.with(answers);
  }

  static Answer withoutData(Answer.Failed failed) {
    return new Answer.Failed(
        failed.cause(), Answer.Trouble.NO_DATA, /* isWrongQuery= */ false, failed.gap());
  }

  /** The first call must have the queries of {@code up}, and can fail those of later calls too. */
  @Override
  public Map<Query, Answer> apply(Set<Query> queries) {
    if (!isFirstStage) {
      return send(queries);
    }
    isFirstStage = false;
    newest.putAll(scrapes.visible(clusters.stream().flatMap(one -> one.all().stream()).toList()));
    findLate();
    gaps.putAll(scrapes.gaps(newest.keySet(), LIMIT));
    overdue.removeIf(this::isLeftBehind);
    findDecidingJobs();
    Map<Query, Answer> answers = send(queries);
    boolean isStalled = !overdue.isEmpty() || !gaps.isEmpty();
    for (ScrapedJobs cluster : clusters) {
      isStalled |= failIfBrokenOff(cluster, answers);
    }
    if (isStalled) {
      scrapes.answers().forEach(answers::putIfAbsent); // the server must not be skipped
    }
    return answers;
  }

  /** A server that has answered nothing is not asked a second time. */
  private Map<Query, Answer> send(Set<Query> queries) {
    return scrapes.answers().isEmpty()
        ? sendOnce(queries)
        : UnansweredExcuses.ask(this::sendOnce, queries);
  }

  private Map<Query, Answer> sendOnce(Set<Query> queries) {
    Map<Query, Answer> answers = new LinkedHashMap<>();
    Map<Instant, Set<Query>> byTime = new TreeMap<>();
    for (Query query : queries) {
      String job = deciding(query);
      Instant time = earlier.getOrDefault(job, now);
      if (overdue.contains(job)) {
        answers.put(query, failure(time));
      } else if (!isFilled(query, job)) {
        answers.put(query, failure(Answer.Gap.REFILLING, REFILLING));
      } else {
        byTime.computeIfAbsent(time, first -> new LinkedHashSet<>()).add(query);
      }
    }
    byTime.forEach((time, own) ->
        next.ask(time, own)
            .forEach((query, answer) -> answers.put(query, remarked(query, answer, time))));
    return answers;
  }

  /**
   * Returns whether the scraper has gone on with other jobs of a cluster, and so is not late.
   * Prometheus writes no staleness marker for a job that is removed from its configuration.
   */
  private boolean isLeftBehind(String job) {
    return clusters.stream()
        .filter(cluster -> cluster.all().contains(job))
        .flatMap(cluster -> cluster.all().stream())
        .anyMatch(other ->
            newest.containsKey(other)
                && !gaps.containsKey(other)
                && newest(other).isAfter(newest(job).plus(LIMIT)));
  }

  /** Returns whether the window of a query has enough samples since the last gap of its job. */
  private boolean isFilled(Query query, String job) {
    LastScrapes.Gap gap = gaps.get(job);
    if (gap == null || QueryFacts.of(query.text()).endsBefore(ScrapedJobs.MAX_WINDOW)) {
      return true;
    }
    return ScrapedJobs.window(query)
        .map(window ->
            (window.compareTo(ScrapedJobs.MAX_WINDOW) < 0
                    && window.toMillis() <= FEW_SCRAPES * (double) gap.interval().toMillis())
                ? !isInFirstInterval(job)
                : !newest(job).isBefore(gap.end().plus(window)))
        .orElse(true);
  }

  /**
   * A scraper spreads its targets over the interval, so some have no sample until it has passed.
   */
  private boolean isInFirstInterval(String job) {
    LastScrapes.Gap gap = gaps.get(job);
    return gap != null && newest(job).plusMillis(500).isBefore(gap.end().plus(gap.interval()));
  }

  /**
   * A window holds at least three scrapes, so a job is late if a little more than a third of its
   * shortest one is empty. Jobs within a scrape of each other share a time, to stay mergeable.
   */
  private void findLate() {
    Map<String, Duration> windows = endangeredWindows();
    Map<Instant, List<String>> old = new HashMap<>();
    Instant shared = now;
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
        Duration window = ScrapedJobs.window(query).orElse(ScrapedJobs.MAX_WINDOW);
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
    Map<String, Duration> intervals = scrapes.intervals(jobs, job -> time);
    return jobs.stream()
        .filter(
            job -> age(job).minus(LIMIT).compareTo(intervals.getOrDefault(job, Duration.ZERO)) > 0)
        .toList();
  }

  /**
   * Finds the job whose age counts for each query: the freshest that it reads. If it reads no
   * visible job, that is the freshest of the cluster, unless its job has no scrapes to go by.
   */
  private void findDecidingJobs() {
    if (earlier.isEmpty() && gaps.isEmpty()) {
      return;
    }
    for (ScrapedJobs cluster : clusters) {
      String ofCluster = freshest(cluster.all()).orElse("");
      for (Query query : cluster.queries()) {
        Set<String> jobs = cluster.of(query);
        deciding.merge(
            QueryFacts.of(query.text()).withoutExcuse().text(),
            jobs.isEmpty() ? ofCluster : freshest(jobs).orElse(""),
            BinaryOperator.minBy(byFreshness()));
      }
    }
  }

  /**
   * Fails the queries of the jobs without samples if all scraped jobs of a cluster have stopped, or
   * have only just resumed, and returns whether that is so. A job that vanishes while others go on
   * is a fault of the cluster.
   */
  private boolean failIfBrokenOff(ScrapedJobs cluster, Map<Query, Answer> answers) {
    Set<String> stopped = new LinkedHashSet<>(cluster.all());
    stopped.removeIf(job -> !overdue.contains(job) && !scrapes.isAbsent(job));
    if (!cluster.all().stream().allMatch(job -> stopped.contains(job) || gaps.containsKey(job))) {
      return false;
    }
    Optional<Instant> resumed =
        cluster.all().stream()
            .filter(job -> !stopped.contains(job))
            .map(job -> Objects.requireNonNull(gaps.get(job)).end())
            .min(Instant::compareTo);
    if (!cluster.hasUpQueries()) {
      stopped.retainAll(overdue);
    }
    for (Query query : cluster.queries()) {
      if (ScrapedJobs.mayBeUp(query)
          && answers.get(query) instanceof Answer.Samples pushed
          && !pushed.samples().isEmpty()) {
        stopped.removeAll(cluster.of(query));
      }
    }
    Optional<Instant> last =
        freshest(stopped).map(this::newest).or(() -> scrapes.brokenOff(stopped));
    if (last.isEmpty() || resumed.filter(at -> hadTheirTurn(stopped, last.get(), at)).isPresent()) {
      return false;
    }
    Answer failure =
        resumed.isPresent() ? failure(Answer.Gap.REFILLING, REFILLING) : failure(last.get());
    for (Query query : cluster.queries()) {
      if (stopped.containsAll(cluster.of(query)) && !isSharedWithPunctual(query, cluster)) {
        answers.put(query, failure);
      }
    }
    return true;
  }

  /** Returns whether a scraper that has resumed would have reached these jobs by now. */
  private boolean hadTheirTurn(Set<String> jobs, Instant last, Instant resumed) {
    return scrapes.intervals(jobs, job -> last.plusMillis(1)).values().stream()
        .allMatch(interval -> resumed.plus(interval).plus(SCRAPE_TIME).isBefore(now));
  }

  private boolean isSharedWithPunctual(Query query, ScrapedJobs cluster) {
    return clusters.stream()
        .filter(other -> !other.equals(cluster) && other.queries().contains(query))
        .anyMatch(other -> freshest(other.all()).filter(job -> !overdue.contains(job)).isPresent());
  }

  private Answer remarked(Query query, Answer answer, Instant time) {
    if (isInFirstInterval(deciding(query)) && answer instanceof Answer.Samples some) {
      return new Answer.Samples(some.samples(), List.of(REFILLING), /* isPartial= */ true);
    }
    if (!ScrapedJobs.mayBeUp(query)
        || time.isAfter(now.minus(USUAL_AGE))
        || !(answer instanceof Answer.Samples found)) {
      return answer;
    }
    List<String> warnings = new ArrayList<>(found.warnings());
    warnings.add("the newest samples are over %s old, and are rated".formatted(minutesSince(time)));
    return new Answer.Samples(found.samples(), warnings, found.missing());
  }

  private static Answer.Failed failure(Answer.Gap gap, String cause) {
    return new Answer.Failed(cause, Answer.Trouble.NO_ANSWER, /* isWrongQuery= */ false, gap);
  }

  private Answer failure(Instant last) {
    return failure(
        Answer.Gap.LATE,
        LATE
            + "the newest are %s old, and the limit is one scrape interval plus %s; check scraping and remote write"
                .formatted(minutesSince(last), Durations.print(LIMIT)));
  }

  /** Whole minutes keep the text the same for several jobs and rounds. */
  private String minutesSince(Instant time) {
    return Durations.print(Duration.between(time, now).truncatedTo(ChronoUnit.MINUTES));
  }

  private Optional<String> freshest(Set<String> jobs) {
    return jobs.stream().filter(newest::containsKey).min(byFreshness());
  }

  /** A job that is scraped without a gap shows best that the scraper works. */
  private Comparator<String> byFreshness() {
    return Comparator.<String, Boolean>comparing(overdue::contains)
        .thenComparing(gaps::containsKey)
        .thenComparing(this::age);
  }

  private String deciding(Query query) {
    return deciding.isEmpty()
        ? ""
        : deciding.getOrDefault(QueryFacts.of(query.text()).withoutExcuse().text(), "");
  }

  private Instant newest(String job) {
    return newest.getOrDefault(job, now);
  }

  private Duration age(String job) {
    return Duration.between(newest(job), now);
  }
}
