package dev.panopticon.rules.draft.measure;

import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.text.Durations;
import dev.panopticon.rules.draft.part.Draft;
import dev.panopticon.rules.draft.part.Value;
import dev.panopticon.rules.draft.site.Job;
import dev.panopticon.rules.draft.site.RefusalException;
import dev.panopticon.rules.draft.survey.ServerQueries;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Adds a check of the last push to each job that uses a Pushgateway. The gateway keeps serving the
 * last values of a job that has stopped, so nothing else would notice.
 */
final class GatewayChecks {
  private static final String ID = "last-push";

  /** The longest time between two pushes of a group. The time is 0 until a push has succeeded. */
  private static final String LONGEST_GAP =
      "max(max_over_time((%1$s - (%1$s offset 5m > 0) > 0)[1d:5m]))";

  /** Enough for a daily job that runs late. */
  static final Duration UNMEASURED = Duration.ofHours(26);

  static final Duration MIN_AGE = Duration.ofMinutes(10);

  private GatewayChecks() {}

  static Draft add(ServerQueries server, Draft draft) throws RefusalException {
    Map<String, List<Sample>> gaps =
        server.askAll(
            draft.site().jobs().stream().filter(Job::usesGateway).map(GatewayChecks::gap).toList());
    return draft.map(
        part ->
            part.job().usesGateway()
                ? part.withCheck(
                    ID,
                    check(
                        part.job(),
                        gaps.getOrDefault(gap(part.job()), List.of()).stream().findFirst()))
                : part);
  }

  private static String gap(Job job) {
    return LONGEST_GAP.formatted(job.series());
  }

  private static Map<String, Value> check(Job job, Optional<Sample> gap) {
    Duration age =
        gap.map(longest -> Duration.ofMinutes(2 * Math.round(longest.value() / 60)))
            .map(twice -> twice.compareTo(MIN_AGE) < 0 ? MIN_AGE : twice)
            .orElse(UNMEASURED);
    String why = gap.isPresent() ? "twice its longest pause" : "a guess: no two pushes were seen";
    Map<String, Value> check = new LinkedHashMap<>();
    check.put("title", Value.text("Time since the last push"));
    check.put("fault", Value.text("has stopped pushing"));
    check.put("query", Value.text("time() - " + Job.whole(job.label(), Job.PUSH_TIME).series()));
    check.put("unit", Value.text("seconds"));
    check.put(
        "healthy",
        Value.text("value < " + age.toSeconds()).because(Durations.printSetting(age) + ", " + why));
    check.put("combine", Value.ALL_OR_ANY);
    return check;
  }
}
