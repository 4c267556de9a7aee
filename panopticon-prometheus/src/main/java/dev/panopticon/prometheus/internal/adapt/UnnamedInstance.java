package dev.panopticon.prometheus.internal.adapt;

import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.PromqlExpression.Call;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Sample;
import java.util.List;

/**
 * Gives samples without an instance the name that their {@code up} has, so that they are joined.
 */
final class UnnamedInstance {
  private static final String INSTANCE = "instance";

  private UnnamedInstance() {}

  static boolean isIn(Answer up) {
    return up instanceof Answer.Samples found
        && found.samples().stream()
            .anyMatch(sample -> sample.labels().value(INSTANCE).equals(Presence.UNNAMED));
  }

  /** Returns whether no aggregation among the parts of a query drops the instance. */
  static boolean isKeptBy(List<PromqlExpression> parts) {
    return parts.stream()
        .allMatch(part ->
            !(part instanceof Call call && call.isAggregation())
                || call.grouping()
                    .filter(
                        by -> by.keyword().equalsIgnoreCase("by") == by.labels().contains(INSTANCE))
                    .isPresent());
  }

  static Answer name(Answer answer) {
    return answer instanceof Answer.Samples found
        ? new Answer.Samples(
            found.samples().stream().map(UnnamedInstance::name).toList(),
            found.warnings(),
            found.missing(),
            found.lost(),
            found.hints())
        : answer;
  }

  private static Sample name(Sample sample) {
    return sample.labels().value(INSTANCE).isEmpty()
        ? new Sample(
            sample.labels().with(INSTANCE, Presence.UNNAMED), sample.value(), sample.epochMillis())
        : sample;
  }
}
