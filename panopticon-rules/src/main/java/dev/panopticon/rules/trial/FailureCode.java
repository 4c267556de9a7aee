package dev.panopticon.rules.trial;

import dev.panopticon.core.internal.traffic.FailedSeries;
import dev.panopticon.core.internal.traffic.LabelCondition;
import java.util.List;

/**
 * The status that the failing requests of a test have, as in {@code all fail with code=503}.
 *
 * @param label the label that has the status, or an empty string for whichever a check reads
 */
record FailureCode(String label, String value) {

  /** Codes for requests that are rejected or get no answer. They have checks of their own. */
  private static final List<String> UNSERVED = List.of("429", "499");

  /**
   * Returns whether a check counts requests with this status.
   *
   * @param isMeant whether the failures are for this check, in case that it reads no status
   */
  boolean isCountedIn(FailedSeries series, boolean isMeant) {
    boolean isHttp = value.matches("[1-5][0-9][0-9]");
    if (series.selections().isEmpty()) {
      return isMeant;
    }
    if (!label.isEmpty() || !isHttp) {
      return series
          .conditions()
          .anyMatch(one -> (label.isEmpty() || one.label().equals(label)) && one.matches(value));
    }
    return series.conditions().anyMatch(LabelCondition::isOfHttpCodes)
        ? counts(series, value)
        : isMeant && value.startsWith("5") && series.mayInclude(value);
  }

  private static boolean counts(FailedSeries series, String code) {
    return series.conditions().anyMatch(one -> one.isOfHttpCodes() && one.matchesStatus(code));
  }

  /** Returns whether a check counts any of the usual failures, which a test need not name. */
  static boolean countsOutage(FailedSeries series) {
    return LabelCondition.SERVER_ERRORS.stream().anyMatch(series::mayInclude)
        || (UNSERVED.stream().anyMatch(series::mayInclude) && !series.mayInclude("404"));
  }

  /** Returns whether a check takes requests that succeed for failures. */
  static boolean countsSuccess(FailedSeries series) {
    return series.selections().stream()
        .anyMatch(selection -> selection.conditions().stream().allMatch(FailureCode::isOfSuccess));
  }

  private static boolean isOfSuccess(LabelCondition condition) {
    return condition.isOfHttpCodes()
        ? condition.matchesStatus("200")
        : condition.words().stream().anyMatch(word -> word.matches("(?i)ok|success"));
  }
}
