package dev.panopticon.prometheus.scrape;

import dev.panopticon.core.internal.engine.ScrapeMemory;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.SampleSource;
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
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/**
 * A source of samples that scrapes exporters directly, for use without a Prometheus server.
 *
 * <p>Each call of {@link #fetch} scrapes all targets once, concurrently, and returns a snapshot
 * with the result of each query. As in Prometheus, samples get the labels {@code job} and {@code
 * instance} and those of their target, and the series {@code up}, {@code scrape_duration_seconds}
 * and {@code scrape_samples_scraped} are added.
 *
 * <p><b>Rates and ranges.</b> The source evaluates PromQL itself, and remembers its scrapes for as
 * long as the queries read them. A check is unknown until its ranges have been observed, which for
 * a rate takes two fetches. A copy starts with an empty memory.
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
 * 2.42, and conflicting labels and duplicate series are handled in the same way. Native histograms,
 * experimental PromQL, {@code @} and negative offsets are rejected. Redirects are not followed.
 * Samples with a timestamp of up to 10 minutes in the future are visible immediately.
 *
 * <p>A source is thread-safe. Create one and reuse it, because it keeps its scrapes and connections
 * between fetches. {@link #close} ends them at once; otherwise they end when the source is garbage
 * collected.
 */
public final class ScrapeSource implements SampleSource, AutoCloseable {
  private static final Duration DEFAULT_DEADLINE = Duration.ofSeconds(10);
  private static final int DEFAULT_MAX_IN_FLIGHT = 100;
  private static final Duration MIN_EVALUATION = Duration.ofSeconds(1);

  private final List<ScrapeJob> jobs;
  private final Duration deadline;
  private final int maxInFlight;
  private final Clock clock;
  private final ScrapeMemory memory = new ScrapeMemory();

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
   * <p>The snapshot's time is the start of the scrapes, and each sample has that time unless the
   * exporter provided a timestamp. As in Prometheus, samples are dropped if their timestamp is more
   * than 5 minutes old or more than 10 minutes in the future. A scrape is only used if it is
   * complete and has at most 64 MiB and 1,000,000 samples.
   */
  @Override
  public Snapshot fetch(Collection<Query> queries) {
    Instant at = clock.instant().truncatedTo(ChronoUnit.MILLIS);
    WantedQueries wanted = WantedQueries.of(queries);
    Snapshot answered = isClosed.get() ? new Snapshot(at, Map.of()) : scrape(at, queries, wanted);
    if (isClosed.get()) {
      // A scrape that was cut off by closing says nothing about its target.
      answered = failed(at, queries, "cannot scrape: the source is closed");
      close();
    }
    return new Snapshot(at, AnswerMaps.of(queries, answered::answer), answered.remarks());
  }

  private Snapshot scrape(Instant at, Collection<Query> queries, WantedQueries wanted) {
    if (!wanted.needScrape()) {
      return RecordedSamples.of(List.of(), at).fetch(queries);
    }
    long start = System.nanoTime();
    ScrapeMemory.Poll poll = memory.begin(wanted.past(), at.toEpochMilli());
    Map<ScrapeJob, List<TargetFiles.Problem>> problems = new LinkedHashMap<>();
    Map<ScrapeTarget, Scraper> scrapers =
        scrapers(at, labels -> wanted.want(labels, poll), problems);
    try (ScrapeBatch batch = new ScrapeBatch(deadline, maxInFlight, isClosed)) {
      ScrapeAnswers answers = new ScrapeAnswers(batch.run(scrapers), problems, at);
      // A target that hangs can use up the deadline, which must not fail the queries on the others.
      long end = Math.max(deadline.toNanos(), System.nanoTime() - start + MIN_EVALUATION.toNanos());
      return answers.of(wanted, poll, () -> System.nanoTime() - start > end);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return failed(at, queries, "interrupted before all exporters were scraped");
    } catch (Error machine) {
      return failed(at, queries, "cannot scrape: " + machine);
    }
  }

  private static Snapshot failed(Instant at, Collection<Query> queries, String cause) {
    return new Snapshot(at, AnswerMaps.of(queries, query -> Answer.failed(cause)));
  }

  private Map<ScrapeTarget, Scraper> scrapers(
      Instant at, Predicate<Labels> isWanted, Map<ScrapeJob, List<TargetFiles.Problem>> problems) {
    Map<ScrapeTarget, Scraper> scrapers = new LinkedHashMap<>();
    for (ScrapeJob job : jobs) {
      Scraper scraper = new Scraper(job, at, isWanted);
      job.targets(problem -> problems.computeIfAbsent(job, none -> new ArrayList<>()).add(problem))
          .forEach(target -> scrapers.putIfAbsent(target, scraper));
    }
    return scrapers;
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
