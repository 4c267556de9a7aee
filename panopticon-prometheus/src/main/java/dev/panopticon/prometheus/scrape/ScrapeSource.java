package dev.panopticon.prometheus.scrape;

import dev.panopticon.core.internal.promql.ComputedQueries;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Selector;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.prometheus.access.ClientFile;
import dev.panopticon.prometheus.access.ClientFileException;
import dev.panopticon.prometheus.internal.query.AnswerMaps;
import dev.panopticon.prometheus.internal.query.FetchOptions;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A source of samples that scrapes exporters directly, for use without a Prometheus server.
 *
 * <p>Each call of {@link #fetch} scrapes all targets once, concurrently, and returns a snapshot
 * with the result of each query. Only plain {@linkplain Selector selectors}, such as {@code
 * up{job="node"}}, are supported. As in Prometheus, samples get the labels {@code job} and {@code
 * instance} and those of their target, and the series {@code up}, {@code scrape_duration_seconds}
 * and {@code scrape_samples_scraped} are added.
 *
 * <p><b>Failed scrapes.</b> If a target cannot be scraped, or even one line of its response is
 * invalid, its {@code up} is 0 and none of its samples are used. The error message is attached as a
 * warning to each query result that contains this {@code up} series. If no result contains it, the
 * message is added to the snapshot's remarks (notes for the user).
 *
 * <p>A query result is marked as partial, which means that samples may be missing, if the query
 * could match:
 *
 * <ul>
 *   <li>samples of a target whose scrape failed, or
 *   <li>samples of a job whose target file cannot be read. Their {@code job} label is assumed to be
 *       the name of the job, although the file might have overridden it.
 * </ul>
 *
 * <p><b>Slow targets.</b> Targets are scraped concurrently, so one that hangs delays a fetch by no
 * more than its timeout. There is no circuit breaker, because skipping a target would report it as
 * down after it has recovered. If more targets hang than can be scraped at once, the others have to
 * wait. In that case, lower the job's timeout or raise {@link #withMaxInFlight}. A target whose
 * scrape does not start before the deadline has no samples, not even {@code up}, and is reported in
 * the snapshot's remarks.
 *
 * <p><b>Differences from Prometheus.</b> The text formats are parsed as strictly as by Prometheus
 * 2.42, and conflicting labels and duplicate series are handled in the same way. However, no
 * samples are stored, so there is no lookback, and there are no ranges, offsets or PromQL
 * functions. Redirects are not followed. Samples with a timestamp of up to 10 minutes in the future
 * are visible immediately.
 *
 * <p>A source is thread-safe. Create one and reuse it, because it keeps its connections open
 * between fetches. {@link #close} ends them at once; otherwise they end when the source is garbage
 * collected.
 */
public final class ScrapeSource implements SampleSource, AutoCloseable {
  private static final Duration DEFAULT_DEADLINE = Duration.ofSeconds(10);
  private static final int DEFAULT_MAX_IN_FLIGHT = 100;

  private final List<ScrapeJob> jobs;
  private final Duration deadline;
  private final int maxInFlight;
  private final Clock clock;

  /** Shared by all copies. This object is also registered as the owner of their HTTP clients. */
  private final AtomicBoolean isClosed;

  private ScrapeSource(
      List<ScrapeJob> jobs,
      Duration deadline,
      int maxInFlight,
      Clock clock,
      AtomicBoolean isClosed) {
    this.isClosed = isClosed;
    this.jobs = jobs;
    this.deadline = deadline;
    this.maxInFlight = maxInFlight;
    this.clock = clock;
  }

  /**
   * Returns a source that scrapes the targets of these jobs.
   *
   * @throws IllegalArgumentException if there are no jobs, or two have the same name
   */
  public static ScrapeSource of(ScrapeJob... jobs) {
    return of(List.of(jobs));
  }

  /**
   * Returns a source that scrapes the targets of these jobs.
   *
   * @throws IllegalArgumentException if there are no jobs, or two have the same name
   */
  public static ScrapeSource of(Collection<ScrapeJob> jobs) {
    long names = jobs.stream().map(ScrapeJob::name).distinct().count();
    if (jobs.isEmpty() || names < jobs.size()) {
      throw new IllegalArgumentException(
          "there must be at least one job, and no two of the same name, was " + jobs);
    }
    return new ScrapeSource(
        List.copyOf(jobs),
        DEFAULT_DEADLINE,
        DEFAULT_MAX_IN_FLIGHT,
        Clock.systemUTC(),
        new AtomicBoolean());
  }

  /**
   * Returns a source that scrapes the jobs in the {@code scrape_configs} of a client file (a YAML
   * file of connection settings).
   *
   * @throws ClientFileException if any targets or labels are invalid; the exception lists them all
   * @throws IllegalArgumentException if the file has no {@code scrape_configs}
   */
  public static ScrapeSource from(ClientFile file) {
    List<String> problems = new ArrayList<>();
    List<ScrapeJob> jobs =
        file.scrapeConfigs().stream().map(config -> ScrapeJob.of(config, problems)).toList();
    if (!problems.isEmpty()) {
      throw new ClientFileException(problems);
    }
    return of(jobs).withDeadline(file.deadline());
  }

  /**
   * Returns a copy with the given time limit for scraping all targets once. The default is 10
   * seconds.
   *
   * @throws IllegalArgumentException if the deadline is not between 1 millisecond and 1 day
   */
  public ScrapeSource withDeadline(Duration deadline) {
    FetchOptions.requireInRange("the deadline", deadline);
    return new ScrapeSource(jobs, deadline, maxInFlight, clock, isClosed);
  }

  /**
   * Returns a copy that scrapes at most this many targets concurrently. The default is 100.
   *
   * @throws IllegalArgumentException if the number is less than 1
   */
  public ScrapeSource withMaxInFlight(int maxInFlight) {
    if (maxInFlight < 1) {
      throw new IllegalArgumentException("maxInFlight must be at least 1, was " + maxInFlight);
    }
    return new ScrapeSource(jobs, deadline, maxInFlight, clock, isClosed);
  }

  ScrapeSource withClock(Clock clock) {
    return new ScrapeSource(jobs, deadline, maxInFlight, clock, isClosed);
  }

  /**
   * Scrapes all targets and returns one answer (the samples, or a failure) for each query, in the
   * same order.
   *
   * <p>A query that is not a plain selector, for example one that calls a function, is not
   * evaluated. Its answer says that it was rejected. The snapshot's time is the start of the
   * scrapes, and each sample has that time unless the exporter provided a timestamp. As in
   * Prometheus, samples are dropped if their timestamp is more than 5 minutes old or more than 10
   * minutes in the future. A scrape is only used if it is complete and has at most 64 MiB and
   * 1,000,000 samples.
   */
  @Override
  public Snapshot fetch(Collection<Query> queries) {
    Instant at = clock.instant().truncatedTo(ChronoUnit.MILLIS);
    Map<Query, Answer> rejected = new LinkedHashMap<>();
    Map<Query, Selector> selectors = new LinkedHashMap<>();
    for (Query query : new LinkedHashSet<>(List.copyOf(queries))) {
      try {
        selectors.put(
            query, Selector.parse(QueryFacts.of(query.text()).withoutExcuseOfDown().text()));
      } catch (IllegalArgumentException notPlain) {
        rejected.put(query, rejected(query, notPlain));
      }
    }
    Snapshot answered =
        selectors.isEmpty() || isClosed.get() ? new Snapshot(at, Map.of()) : scrape(at, selectors);
    if (isClosed.get()) {
      // A scrape that was cut off by closing says nothing about its target.
      answered = failed(at, selectors, "cannot scrape: the source is closed");
      close();
    }
    Map<Query, Answer> answers = new LinkedHashMap<>();
    for (Query query : queries) {
      answers.put(query, rejected.getOrDefault(query, answered.answer(query)));
    }
    return new Snapshot(at, answers, answered.remarks());
  }

  private Snapshot scrape(Instant at, Map<Query, Selector> selectors) {
    Map<ScrapeJob, List<TargetFiles.Problem>> problems = new LinkedHashMap<>();
    Map<ScrapeTarget, Scraper> scrapers = scrapers(at, selectors.values(), problems);
    try (ScrapeBatch batch = new ScrapeBatch(deadline, maxInFlight, isClosed)) {
      return new ScrapeAnswers(batch.run(scrapers), problems, at).of(selectors.keySet());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return failed(at, selectors, "interrupted before all exporters were scraped");
    } catch (Error machine) {
      return failed(at, selectors, "cannot scrape: " + machine);
    }
  }

  private static Snapshot failed(Instant at, Map<Query, Selector> selectors, String cause) {
    return new Snapshot(at, AnswerMaps.of(selectors.keySet(), query -> Answer.failed(cause)));
  }

  private Map<ScrapeTarget, Scraper> scrapers(
      Instant at,
      Collection<Selector> selectors,
      Map<ScrapeJob, List<TargetFiles.Problem>> problems) {
    Map<ScrapeTarget, Scraper> scrapers = new LinkedHashMap<>();
    for (ScrapeJob job : jobs) {
      Scraper scraper =
          new Scraper(job, at, labels -> selectors.stream().anyMatch(each -> each.matches(labels)));
      job.targets(problem -> problems.computeIfAbsent(job, none -> new ArrayList<>()).add(problem))
          .forEach(target -> scrapers.putIfAbsent(target, scraper));
    }
    return scrapers;
  }

  private static Answer rejected(Query query, IllegalArgumentException notPlain) {
    return Answer.rejected(
        ("without a Prometheus only plain selectors work, such as up{job=\"node\"}: %s;"
                + " query the series and calculate in the check (queries, value, fold), or use a"
                + " Prometheus")
            .formatted(ComputedQueries.reason(query.text(), notPlain)));
  }

  /**
   * Closes this source, together with its copies and the source that it was copied from, if any.
   * Later fetches return failed answers. The threads and connections of each HTTP client end unless
   * another source still uses it.
   */
  @Override
  public void close() {
    isClosed.set(true);
    jobs.forEach(job -> job.access().release(isClosed));
  }

  /** Returns a description with the names of the jobs. */
  @Override
  public String toString() {
    return "scrapes of " + jobs;
  }
}
