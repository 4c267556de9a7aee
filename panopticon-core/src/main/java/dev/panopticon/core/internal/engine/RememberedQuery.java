package dev.panopticon.core.internal.engine;

import dev.panopticon.core.internal.engine.Recalled.Coverage;
import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.PromqlExpression.Range;
import dev.panopticon.core.internal.text.Durations;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** A query whose past a {@link ScrapeMemory} keeps. It knows which of its times were observed. */
final class RememberedQuery implements Observations {
  /** The series that a source writes about each target, even if the scrape fails. */
  private static final Set<String> ABOUT_TARGETS =
      Set.of("up", "scrape_duration_seconds", "scrape_samples_scraped");

  /** A query that is no longer asked is remembered for at least this long. */
  private static final long PATIENCE_MILLIS = Duration.ofHours(1).toMillis();

  private final CompiledQuery query;
  private final ScrapeLog log;
  private final List<Read> reads;
  private final long reach;
  private final boolean isAnswerable;
  private final IdentityHashMap<Range, KeptSubquery> keptByPart = new IdentityHashMap<>();

  /** Inner subqueries come before those around them. */
  private final List<KeptSubquery> subqueries = new ArrayList<>();

  private long firstScrape = ScrapeLog.NEVER;
  private long lastAsked;

  RememberedQuery(CompiledQuery query, ScrapeLog log) {
    this.query = query;
    this.log = log;
    List<PromqlExpression> parts = query.tree().orElseThrow().all();
    this.isAnswerable = parts.stream().noneMatch(RememberedQuery::leavesTheRecentPast);
    this.reads = isAnswerable ? Read.all(parts.get(0)) : List.of();
    this.reach = reads.stream().mapToLong(Read::farthest).max().orElse(0);
    // The outermost modifier of a subquery comes first, and has the offset.
    for (PromqlExpression part : isAnswerable ? parts : List.<PromqlExpression>of()) {
      Selection selection = Selection.of(part);
      if (selection.operand() instanceof Range range
          && range.isSubquery()
          && !range.selectors().isEmpty()
          && !keptByPart.containsKey(range)) {
        KeptSubquery kept = new KeptSubquery(range, selection.offset());
        keptByPart.put(range, kept);
        subqueries.add(0, kept);
      }
    }
  }

  private static boolean leavesTheRecentPast(PromqlExpression part) {
    Selection selection = Selection.of(part);
    return selection.at().isPresent() || selection.offset() < 0;
  }

  List<Read> reads() {
    return reads;
  }

  /** Returns the age of the oldest sample that it may read, in milliseconds. */
  long reach() {
    return reach;
  }

  List<KeptSubquery> subqueries() {
    return subqueries;
  }

  /** Notes that the query is in use. */
  void ask(long now) {
    lastAsked = now;
  }

  long lastAsked() {
    return lastAsked;
  }

  boolean isUnused(long now) {
    return now - lastAsked > PATIENCE_MILLIS;
  }

  /**
   * Notes that the store has a new scrape with the series of this query. The steps that are due
   * have no deadline, because one that was left out would spoil every range that contains it.
   */
  void advance(SeriesStore store) {
    firstScrape = Math.min(firstScrape, log.last());
    for (KeptSubquery subquery : subqueries) {
      subquery.advance(new Evaluation(store, this, log.last(), () -> false));
    }
  }

  @Override
  public boolean isOfScrapedText() {
    return true;
  }

  @Override
  public @Nullable KeptSubquery kept(Range subquery) {
    return keptByPart.get(subquery);
  }

  /** A short range starts at its first scrape, or else a rate would count the rest as idle time. */
  @Override
  public long rangeStart(LabelSet series, long start, long end) {
    Window scrapes = end - start > Selection.LOOK_BACK_MILLIS ? null : scrapes(start, end);
    if (scrapes == null) {
      return start;
    }
    long first =
        log.firstAnswered(
            scrapes, target -> series.includes(target) && !ABOUT_TARGETS.contains(series.metric()));
    return firstScrape <= start
            && log.unbrokenSince() <= start
            && ScrapeLog.reachesStart(scrapes, first)
        ? start
        : first - 1;
  }

  private @Nullable Window scrapes(long start, long end) {
    return firstScrape > end ? null : log.between(Math.max(start, firstScrape - 1), end);
  }

  /**
   * Evaluates the query at the time of the last scrape.
   *
   * @param horizon the time before which samples were dropped for lack of room
   */
  Recalled recall(SeriesStore store, long horizon, List<LabelSet> failed, BooleanSupplier isLate) {
    if (!isAnswerable) {
      return Recalled.refused(Result.Kind.UNSUPPORTED, "@ and negative offsets need a Prometheus");
    }
    if (keptByPart.keySet().stream().anyMatch(one -> Selection.step(one) > Selection.length(one))) {
      return Recalled.refused(
          Result.Kind.UNSUPPORTED,
          "a subquery is shorter than its step, and so is mostly empty: write a step, as in [30s:10s]");
    }
    if (firstScrape >= log.last()
        || reads.stream().anyMatch(one -> hasTooFewScrapes(one, horizon))) {
      return Recalled.refused(Result.Kind.UNOBSERVED, tooFewScrapes(horizon));
    }
    Result result = query.evaluate(new Evaluation(store, this, log.last(), isLate));
    List<LabelSet> missing = new ArrayList<>(failed);
    missing.removeIf(
        target -> reads.stream().noneMatch(one -> one.nearest() == 0 && needs(one, target)));
    Optional<Shortfall> shortfall = shortfall(horizon);
    if (shortfall.isEmpty()) {
      return new Recalled(result, Coverage.WHOLE, List.of(), missing);
    }
    missing.add(LabelSet.NONE);
    return new Recalled(
        result, shortfall.get().coverage(), List.of(shortfall.get().reason()), missing);
  }

  private static boolean needs(Read read, LabelSet target) {
    return !ABOUT_TARGETS.contains(read.filter().metric())
        && read.filter().mayMatchSeriesOf(target);
  }

  private record Shortfall(Coverage coverage, String reason) {}

  /** Returns the coverage and the reason if some time was not observed, or else empty. */
  private Optional<Shortfall> shortfall(long horizon) {
    long now = log.last();
    long since = Math.max(Math.max(firstScrape, log.unbrokenSince()), horizon);
    Coverage coverage = Coverage.WHOLE;
    for (Read read : reads) {
      Coverage own = coverage(read, since, horizon);
      coverage = own.compareTo(coverage) > 0 ? own : coverage;
    }
    if (coverage != Coverage.WHOLE) {
      return Optional.of(new Shortfall(coverage, unobserved(since, horizon)));
    }
    for (Read read : reads.stream().filter(Read::isCurrentRange).toList()) {
      for (LabelSet target : log.targetsWithOneScrapeAfter(now - read.range())) {
        if (needs(read, target)) {
          return Optional.of(
              new Shortfall(
                  Coverage.PART,
                  "a range needs two scrapes of %s, and is known after the next poll"
                      .formatted(target)));
        }
      }
    }
    return Optional.empty();
  }

  private boolean hasTooFewScrapes(Read read, long horizon) {
    if (!read.isCurrentRange()) {
      return false;
    }
    Window scrapes = scrapes(Math.max(log.last() - read.range(), horizon - 1), log.last());
    return scrapes == null || scrapes.size() < 2;
  }

  private Coverage coverage(Read read, long since, long horizon) {
    long now = log.last();
    if (read.isCurrentRate() && horizon <= now - read.range()) {
      return Coverage.WHOLE;
    }
    boolean isWhole = since <= now - read.farthest();
    if (read.range() > 0 && !read.isInSubquery()) {
      Window scrapes = scrapes(now - read.farthest(), now - read.nearest());
      if (scrapes == null || scrapes.size() < 2) {
        return Coverage.WITHOUT_PAST;
      }
      isWhole &=
          ScrapeLog.reachesStart(
              scrapes, log.firstAnswered(scrapes, target -> needs(read, target)));
    }
    if (isWhole) {
      return Coverage.WHOLE;
    }

    return since >= now - read.nearest() || !read.onlyAdds()
        ? Coverage.WITHOUT_PAST
        : Coverage.PART;
  }

  private String tooFewScrapes(long horizon) {
    if (horizon >= log.last() && log.last() > firstScrape) {
      return ScrapeMemory.FULL;
    }
    long shortest =
        reads.stream().filter(Read::isCurrentRange).mapToLong(Read::range).min().orElse(0);
    return firstScrape >= log.last() || shortest == 0
        ? "ranges need two scrapes, and are known after the next poll at the earliest"
        : "a range of %1$s needs two scrapes, and is known when two polls are less than %1$s apart"
            .formatted(Durations.print(Duration.ofMillis(shortest)));
  }

  private String unobserved(long since, long horizon) {
    String length = Durations.print(Duration.ofMillis(reach));
    if (since == horizon) {
      return "the query reads the last %s, but %s".formatted(length, ScrapeMemory.FULL);
    }
    long known = since + reach;
    return known <= log.last()
        ? "the query reads the last %s, and is known when a pause in the scrapes has left its range"
            .formatted(length)
        : "the query reads the last %s, which will have been scraped by %s"
            .formatted(length, Instant.ofEpochMilli(known + 999).truncatedTo(ChronoUnit.SECONDS));
  }
}
