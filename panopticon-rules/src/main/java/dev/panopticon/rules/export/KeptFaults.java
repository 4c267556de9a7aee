package dev.panopticon.rules.export;

import static dev.panopticon.rules.export.CheckSeries.ID;
import static dev.panopticon.rules.export.Promql.call;
import static dev.panopticon.rules.export.Promql.on;
import static dev.panopticon.rules.export.Promql.union;
import static dev.panopticon.rules.export.Promql.vector;
import static dev.panopticon.rules.export.Series.COMPONENT;

import dev.panopticon.core.rating.Rating;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A sample that is lost is no repair. Exported rules cannot remember each voter, so they count the
 * {@link CheckSources} of each check. If a failing vote ends soon after that number has fallen, the
 * check keeps its rating until the number is back.
 *
 * @param checks the checks of the batch that can keep a fault
 */
record KeptFaults(CheckBatch batch, List<ExportedCheck> checks) {
  static final String LEGEND =
      """
      A lost sample is no repair. If a failing vote ends after the check has lost a source, such as a target, its
      rating is kept until the source is back, the number of targets changes, or the rules do. The value is
      4 * the earlier number of sources + the rating.\
      """;

  /** Well below the size of an object of prometheus-operator. */
  private static final int MAX_SHARED_CHARACTERS = 100_000;

  private static final List<String> TARGET = List.of(CheckSelector.JOB, "instance");

  /**
   * One series holds both the earlier number of sources and the rating, which is less than this.
   */
  private static final int RATINGS = Rating.values().length;

  /**
   * The time that a scrape and an evaluation may add to a range until a gap has passed through it.
   */
  private static final Duration MARGIN = Duration.ofMinutes(1);

  /** If results arrive late, a rating would improve before these rules can keep it. */
  static KeptFaults of(CheckBatch batch) {
    boolean isLate = batch.ruler().options().hasLateResults();
    return new KeptFaults(batch, batch.checks(one -> !isLate && one.sources().isPresent()));
  }

  /** Returns the rules, which must run just before those of the ratings. */
  List<RecordingRule> rules() {
    if (checks.isEmpty()) {
      return List.of();
    }
    List<RecordingRule> rules = new ArrayList<>();
    rules.addAll(rules(Series.TARGETS, own -> Optional.of(targets(own))));
    rules.addAll(rules(Series.DOWN_TARGETS, this::downTargets));
    rules.addAll(rules(Series.SOURCES, own -> Optional.of(sources(own))));
    rules.add(batch.rule(Series.KEPT, kept()).withComment(batch.ruler().isInOrder() ? LEGEND : ""));
    return rules;
  }

  /** Records a metric for all components in one rule, or for each if that would be very long. */
  private List<RecordingRule> rules(
      String metric, Function<List<ExportedCheck>, Optional<Promql>> ofComponent) {
    Map<String, Promql> parts = new LinkedHashMap<>();
    CheckBatch.byComponent(checks)
        .forEach((id, own) -> ofComponent.apply(own).ifPresent(part -> parts.put(id, part)));
    int length =
        parts.values().stream().mapToInt(part -> PromqlPrinter.oneLine(part).length()).sum();
    if (length > MAX_SHARED_CHARACTERS) {
      return parts.entrySet().stream()
          .map(one ->
              batch
                  .ruler()
                  .rule(batch.ruler().series(metric).with(COMPONENT, one.getKey()), one.getValue()))
          .toList();
    }
    return parts.entrySet().stream()
        .map(one -> one.getValue().withLabel(COMPONENT, one.getKey()))
        .reduce(Promql::or)
        .map(all -> batch.rule(metric, all))
        .stream()
        .toList();
  }

  /** Raises the ratings of checks to those that they keep. */
  Promql apply(Promql ratings, List<ExportedCheck> rated) {
    List<ExportedCheck> keeping = rated.stream().filter(checks::contains).toList();
    if (keeping.isEmpty()) {
      return ratings;
    }
    Promql kept = batch.select(Series.KEPT, keeping, checks).each(NumberSeries::ofThisInstant);
    return RatingValue.worst(List.of(ratings, kept.apply("%", RATINGS)), ID);
  }

  /** Returns the number of a component's targets, whether or not they answer. */
  private static Promql targets(List<ExportedCheck> own) {
    return own.stream()
        .flatMap(one -> one.sources().orElseThrow().targets().stream())
        .distinct()
        .reduce(Promql::or)
        .map(all -> call("count", all).or(vector(0)))
        .orElse(vector(0));
  }

  private static Promql sources(List<ExportedCheck> own) {
    return union(
        own.stream()
            .map(one -> one.sources().orElseThrow().count().withLabel(Series.CHECK, one.id()))
            .toList());
  }

  /**
   * Returns the targets that reported series for a check without a job, and have been down since.
   * The rule reads its own last result, because the series are soon out of reach.
   */
  private Optional<Promql> downTargets(List<ExportedCheck> own) {
    Ruler ruler = batch.ruler();
    Promql earlier =
        ruler.series(Series.DOWN_TARGETS).with(COMPONENT, own.get(0).componentId()).select();
    Promql down = ruler.scraped(CheckSelector.UP, "").apply("==", 0);
    return own.stream()
        .flatMap(one -> one.sources().orElseThrow().untargeted().stream())
        .distinct()
        .map(series -> series.offset(step().plus(MARGIN)))
        .reduce(Promql::or)
        .map(had -> down.and(on(TARGET), had.or(earlier)).by("group", TARGET));
  }

  private Promql kept() {
    List<Promql> before = new ArrayList<>();
    List<Promql> now = new ArrayList<>();
    ExportedCheck.grouped(checks, one -> one.sources().orElseThrow().range())
        .forEach((range, same) -> {
          CheckSeries sources = batch.select(Series.SOURCES, same, checks);
          Duration fading = range.plus(MARGIN).plus(step());
          before.add(
              overTime("max_over_time", sources, fading)
                  .unless(on(COMPONENT), withOtherTargets(fading)));
          Duration refill = Collections.min(List.of(range, CheckSources.MAX_REFILL)).plus(MARGIN);
          now.add(range.isZero() ? sources.select() : overTime("min_over_time", sources, refill));
        });
    Promql begun =
        union(before)
            .by("max", ID)
            .times(RATINGS)
            .apply("+", earlier(batch.all(Series.CHECK_RATING)).by("max", ID).apply(">", 0))
            .and(on(ID), withFewerFailingVotes());
    Duration recently = step().multipliedBy(2).plusMillis(1);
    Promql continued =
        batch
            .all(Series.KEPT)
            .select()
            .by("max", ID)
            .unless(
                on(COMPONENT),
                withOtherTargets(recently).or(changed(Series.FINGERPRINT, recently)));
    return continued.or(begun).apply(">=", union(now).by("max", ID).apply("+", 1).times(RATINGS));
  }

  private Promql withFewerFailingVotes() {
    CheckSeries failing =
        batch
            .all(Series.VOTES)
            .withVotes(
                Stream.of(Rating.WARNING, Rating.UNKNOWN, Rating.CRITICAL)
                    .map(VotesRule::kind)
                    .toList());
    return failing.select().apply("<", earlier(failing));
  }

  /** Returns the components whose number of targets has changed, unless none is left. */
  private Promql withOtherTargets(Duration within) {
    return changed(Series.TARGETS, within)
        .apply("and", batch.all(Series.TARGETS).select().apply(">", 0));
  }

  private Promql changed(String metric, Duration within) {
    return overTime("changes", batch.all(metric), within).apply(">", 0);
  }

  private static Promql overTime(String function, CheckSeries series, Duration range) {
    return series.each(one -> call(function, one.range(range)));
  }

  private Promql earlier(CheckSeries series) {
    return series.each(one -> one.offset(step()));
  }

  /** Returns the longest time between two results of another rule, as these rules see them. */
  private Duration step() {
    ExportOptions options = batch.ruler().options();
    return options.interval().plus(options.delay());
  }
}
