package dev.panopticon.rules.lint;

import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.rules.lint.Lint.CheckLint;
import dev.panopticon.rules.problem.Code;
import java.math.BigDecimal;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Finds conditions that do not fit what their check measures: by their unit, or their direction.
 */
final class LimitLint implements CheckLint {

  private static final Pattern OF_REQUESTS =
      Pattern.compile("request|latency|response|http|probe_duration|handling");
  private static final Pattern FLAG = Pattern.compile("up|.*_(up|has_leader)|probe_success");
  private static final Pattern BAD =
      Pattern.compile(
          "(?i)(^|_)(errors?|failed|failures|lag|latency|duration|used|usage|backlog|restarts|queue_(length|size|depth))(_|$)");
  private static final Pattern GOOD = Pattern.compile("(?i)(_|mem)(free|avail|available)(_|$)");
  private static final Pattern NEUTRAL = Pattern.compile("_count$|time|max|limit|budget");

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
    // With a warning, the two conditions contradict each other, which BandLint reports.
    if (!check.map().has("warning") && isReversed(measured.metric(), bands, rated)) {
      check.report(
          Code.ALARM_CONDITION,
          check.place("healthy"),
          "'healthy' seems to describe the fault, as an alert would (%s); write what is good instead"
              .formatted(bands));
    }
  }

  private static String ofMaximum(Measurement measured, double limit) {
    boolean isPercentage =
        switch (measured.scale()) {
          case SHARE -> limit >= 2 && limit <= 100;
          case RATIO -> limit >= 5 && limit <= 100;
          default -> false;
        };
    if (isPercentage) {
      return "the value is 1 at 100 %, so write " + scaled(limit, -2);
    }
    return measured.scale() == Measurement.Scale.SECONDS
            && limit >= 100
            && OF_REQUESTS.matcher(measured.metric()).find()
        ? "the value is in seconds, so write " + scaled(limit, -3) + " for that many milliseconds"
        : "";
  }

  private static String ofMinimum(Measurement measured, double limit) {
    boolean isSmall = limit > 1 && limit < 1_000;
    return switch (measured.scale()) {
      case PERCENT ->
          limit > 0 && limit < 1 ? "the value is a percentage, so write " + scaled(limit, 2) : "";
      case BYTES ->
          isSmall && GOOD.matcher(measured.metric()).find()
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

  private static boolean isReversed(String metric, ExactBands bands, List<ExactBands.Band> rated) {
    boolean isZeroHealthy = bands.rating(0).filter(Rating::isHealthy).isPresent();
    if (FLAG.matcher(metric).matches()) {
      return isZeroHealthy && bands.rating(1).filter(one -> !one.isHealthy()).isPresent();
    }
    if (rated.size() != 2 || NEUTRAL.matcher(metric).find()) {
      return false;
    }
    return rated.get(0).rating().orElseThrow().isHealthy()
        ? GOOD.matcher(metric).find()
        : !isZeroHealthy && BAD.matcher(metric).find();
  }
}
