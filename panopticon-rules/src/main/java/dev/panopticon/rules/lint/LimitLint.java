package dev.panopticon.rules.lint;

import dev.panopticon.core.check.Condition.Truth;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.rules.lint.Lint.CheckLint;
import dev.panopticon.rules.problem.Code;
import java.math.BigDecimal;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Finds conditions that do not fit what their check measures: by their unit, their direction, or
 * because no possible value fails them.
 */
final class LimitLint implements CheckLint {

  private static final Pattern OF_REQUESTS =
      Pattern.compile("request|latency|response|http|probe_duration|handling");

  /** Ages and background work, for which minutes are an ordinary limit. */
  private static final Pattern OF_SLOW_WORK =
      Pattern.compile(
          "timestamp|last|start|oldest|queue|(^|_)(age|job|task|batch|cron|backup|replication)s?_");

  private static final double HOUR_MILLIS = 3_600_000;

  @Override
  public void inspect(LintedCheck check) {
    ExactBands bands =
        check.isAsShipped() ? null : check.numberLine().map(NumberLine::bands).orElse(null);
    if (bands == null) {
      return;
    }
    Measurement measured = Measurement.of(check, bands.number());
    List<ExactBands.Band> rated =
        bands.bands().stream().filter(band -> band.rating().isPresent()).toList();
    for (int i = 1; i < rated.size(); i++) {
      Rating below = rated.get(i - 1).rating().orElseThrow();
      Rating above = rated.get(i).rating().orElseThrow();
      double limit = rated.get(i).from();
      String advice =
          above.isWorseThan(below) ? ofMaximum(measured, limit) : ofMinimum(measured, limit);
      if (below != above && Double.isFinite(limit) && !advice.isEmpty()) {
        check.report(
            Code.WRONG_UNIT,
            check.origin(below.isHealthy() || above.isHealthy() ? "healthy" : "warning"),
            "the limit %s seems to be in the wrong unit: %s"
                .formatted(SampleText.number(limit), advice));
        return;
      }
    }
    String query = check.asQuery(bands.number());
    ValueRange values = ValueRange.of(query);
    // In 'timestamp - time()' the query is reversed, and the condition is right.
    boolean isNegatedAge = values.max() <= 0 && !check.map().has("absent");
    // With a warning, the two conditions may contradict each other, which BandLint reports.
    if ((!check.map().has("warning") || rated.size() == 3)
        && !isNegatedAge
        && isReversed(query, measured, bands, rated)) {
      check.report(
          Code.ALARM_CONDITION,
          check.place("healthy"),
          "'healthy' seems to describe the fault, as an alert would (%s); write what is good instead"
              .formatted(bands));
    } else if (!check.map().has("absent")) {
      cannotFail(check, values, bands);
      idleFaults(check, values);
    }
  }

  /** Rates the values for which the check is idle, by taking that condition in place of 'valid'. */
  private static void idleFaults(LintedCheck check, ValueRange values) {
    List<NumberLine.Interval> failing =
        check
            .conditions()
            .filter(any -> check.term("idle").isPresent())
            .flatMap(all ->
                NumberLine.of(
                    new Conditions(
                        check.term("idle"),
                        all.healthy(),
                        all.warning(),
                        check.check().bands().otherwise()),
                    check.numbers(),
                    check.parameters()))
            .stream()
            .flatMap(line -> line.intervals().stream())
            .filter(one -> one.outcome().healthy() != Truth.HOLDS && values.meets(one.numbers()))
            .toList();
    if (!failing.isEmpty()
        && failing.stream().allMatch(one -> one.outcome().valid() == Truth.HOLDS)) {
      check.report(
          Code.UNREACHABLE_BAND,
          check.place("idle"),
          "every value that is not healthy is idle, so the check never fails; tighten or remove 'idle'");
    }
  }

  private static void cannotFail(LintedCheck check, ValueRange values, ExactBands bands) {
    List<ExactBands.Band> failing =
        bands.bands().stream()
            .filter(band -> band.rating().filter(Rating::isHealthy).isEmpty())
            .toList();
    // BandLint reports conditions that no number at all fails.
    if (failing.stream().anyMatch(band -> band.rating().isPresent())
        && failing.stream().noneMatch(values::meets)) {
      check.report(
          Code.UNREACHABLE_BAND,
          check.origin("healthy"),
          "the value is %s, so it is always healthy (%s); correct the query or the limit"
              .formatted(values.words(), bands));
    }
  }

  private static String ofMaximum(Measurement measured, double limit) {
    boolean isPercentage =
        switch (measured.scale()) {
          case SHARE ->
              limit >= (measured.metric().matches(".*(request|error).*_(total|count)") ? 1 : 2)
                  && limit <= 100;
          case RATIO -> limit >= 5 && limit <= 100;
          default -> false;
        };
    if (isPercentage) {
      return "the value is 1 at 100 %, so write " + scaled(limit, -2);
    }
    boolean isAge = measured.scale() == Measurement.Scale.SECONDS_AGO;
    return (isAge || measured.scale() == Measurement.Scale.SECONDS)
            && isLikeMilliseconds(measured.metric(), isAge, limit)
        ? "the value is in seconds, so write " + scaled(limit, -3) + " for that many milliseconds"
        : "";
  }

  private static boolean isLikeMilliseconds(String metric, boolean isAge, double limit) {
    if (OF_REQUESTS.matcher(metric).find() && !isAge && !OF_SLOW_WORK.matcher(metric).find()) {
      return limit >= 100;
    }
    // Whole hours in milliseconds, or a lag in thousands that is no round time in seconds.
    return limit > 0
        && (limit % HOUR_MILLIS == 0
            || (metric.contains("_lag") && limit % 1_000 == 0 && limit % 1_800 != 0));
  }

  private static String ofMinimum(Measurement measured, double limit) {
    boolean isSmall = limit > 1 && limit <= 10_240;
    return switch (measured.scale()) {
      case PERCENT ->
          limit > 0 && limit < 1 ? "the value is a percentage, so write " + scaled(limit, 2) : "";
      case BYTES ->
          isSmall && Direction.of(measured.metric()) == Direction.FALLS
              ? "the value is in bytes, so write " + scaled(limit, 0) + "e9 for that many gigabytes"
              : "";
      case SECONDS_LEFT ->
          isSmall && limit < 100 && measured.metric().matches(".*(expir|not_after).*")
              ? "the value is in seconds, so write "
                  + scaled(limit, 0)
                  + " * 86400 for that many days"
              : "";
      default -> "";
    };
  }

  private static String scaled(double limit, int digits) {
    return BigDecimal.valueOf(limit).movePointRight(digits).stripTrailingZeros().toPlainString();
  }

  private static boolean isReversed(
      String query, Measurement measured, ExactBands bands, List<ExactBands.Band> rated) {
    boolean isZeroHealthy = bands.rating(0).filter(Rating::isHealthy).isPresent();
    if (MetricKind.of(measured.metric()) == MetricKind.FLAG
        && !measured.metric().matches(".*(is_leader|not_).*")
        && !QueryFacts.of(query).matchers().stream()
            .anyMatch(one -> one.value().contains("false"))) {
      return isZeroHealthy && bands.rating(1).filter(one -> !one.isHealthy()).isPresent();
    }
    if (rated.size() < 2) {
      return false;
    }
    boolean acceptsLow = rated.get(0).rating().orElseThrow().isHealthy();
    boolean acceptsHigh = rated.get(rated.size() - 1).rating().orElseThrow().isHealthy();
    return switch (Direction.of(query)) {
      case FALLS -> acceptsLow && !acceptsHigh && rated.get(0).to() > 0;
      case RISES -> acceptsHigh && !acceptsLow && !isZeroHealthy;
      case UNKNOWN -> false;
    };
  }
}
