package dev.panopticon.rules.alert;

import dev.panopticon.rules.alert.AlertTranslator.Measure;
import dev.panopticon.rules.alert.AlertTranslator.NoCheckException;
import java.util.List;

/**
 * Suggests how to fix a check whose query was copied from a Prometheus alert. An alert expression
 * such as {@code up == 0} returns samples only while something is wrong, whereas a check needs
 * samples when everything is healthy, too.
 */
public final class AlertAdvice {
  private static final int MAX_ADVICE_LENGTH = 100;
  private static final String COMMAND = "`panopticon import` translates such an alert into a check";

  private AlertAdvice() {}

  /**
   * Returns a hint that tells the author of a rule file how to turn an alert expression into a
   * check. The hint is meant to be part of an error message.
   *
   * <ul>
   *   <li>Normally, it gives the {@code query} and the {@code healthy} condition to write.
   *   <li>If the check would be long or need several queries, it says to run {@code panopticon
   *       import}.
   *   <li>If the alert cannot be translated automatically, it gives general advice: move the
   *       comparison out of the query and into {@code healthy}.
   * </ul>
   *
   * @param alert the PromQL expression of the alert
   * @throws dev.panopticon.core.internal.promql.PromqlException if the expression is not valid
   *     PromQL
   */
  public static String of(String alert) {
    try {
      List<Measure> measures = new AlertTranslator(new AlertVoters(List.of())).measures(alert);
      Measure first = measures.get(0);
      boolean isSimple = measures.size() == 1 && first.presence().isEmpty();
      String advice =
          "write `query: %s`%s and `healthy: %s`"
              .formatted(
                  first.query(),
                  first.isAbsence() ? ", `by: whole-cluster`, `fold: count`" : "",
                  first.threshold().healthy());
      return isSimple && advice.length() <= MAX_ADVICE_LENGTH ? advice : COMMAND;
    } catch (NoCheckException noCheck) {
      return "query the value itself, and compare it in 'healthy'";
    }
  }
}
