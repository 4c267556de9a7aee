package dev.panopticon.rules.internal.draft.measure;

import dev.panopticon.core.sample.Sample;
import dev.panopticon.rules.internal.draft.part.Draft;
import dev.panopticon.rules.internal.draft.part.Value;
import dev.panopticon.rules.internal.draft.site.RefusalException;
import dev.panopticon.rules.internal.draft.survey.ServerQueries;
import dev.panopticon.rules.internal.inventory.Job;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Measures how long each job that uses a Pushgateway may pause. */
final class GatewayLimits {

  /** The longest time between two pushes of a group. The time is 0 until a push has succeeded. */
  private static final String LONGEST_GAP =
      "max(max_over_time((%1$s - (%1$s offset 5m > 0) > 0)[1d:5m]))";

  /** Enough for a daily job that runs late. */
  static final Duration UNMEASURED = Duration.ofHours(26);

  static final Duration MIN_AGE = Duration.ofMinutes(10);

  private GatewayLimits() {}

  static Draft add(ServerQueries server, Draft draft) throws RefusalException {
    Map<String, List<Sample>> gaps =
        server.askAll(
            draft.site().jobs().stream().filter(Job::usesGateway).map(GatewayLimits::gap).toList());
    return draft.map(part ->
        part.job().usesGateway()
            ? part.withPack(
                draft.site(),
                "pushgateway-job",
                one ->
                    one.withParameter(
                        "push_max_age",
                        limit(gaps.getOrDefault(gap(part.job()), List.of()).stream().findFirst())))
            : part);
  }

  private static String gap(Job job) {
    return LONGEST_GAP.formatted(job.series());
  }

  private static Value limit(Optional<Sample> gap) {
    Duration age =
        gap.map(longest -> Duration.ofMinutes(2 * Math.round(longest.value() / 60)))
            .map(twice -> twice.compareTo(MIN_AGE) < 0 ? MIN_AGE : twice)
            .orElse(UNMEASURED);
    String why = gap.isPresent() ? "twice its longest pause" : "a guess: no two pushes were seen";
    return Value.of(age).because(why);
  }
}
