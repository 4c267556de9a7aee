package dev.panopticon.rules.draft;

import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.text.Durations;
import dev.panopticon.rules.internal.yaml.YamlValues;
import java.time.Duration;
import java.util.ArrayList;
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

  static List<DraftComponent> add(
      Inventory inventory, ServerQueries server, List<DraftComponent> components)
      throws DraftException {
    Map<String, List<Sample>> gaps =
        server.askAll(
            inventory.jobs().stream().filter(Job::usesGateway).map(GatewayChecks::gap).toList());
    List<DraftComponent> all = new ArrayList<>();
    for (DraftComponent component : components) {
      DraftComponent changed = component;
      Job job = component.jobs().get(0);
      if (job.usesGateway()) {
        Optional<Sample> gap = gaps.getOrDefault(gap(job), List.of()).stream().findFirst();
        changed = changed.withCheck(ID, check(job, gap));
      }
      all.add(changed);
    }
    return all;
  }

  private static String gap(Job job) {
    return LONGEST_GAP.formatted(job.series());
  }

  private static Map<String, Line> check(Job job, Optional<Sample> gap) {
    Duration age =
        gap.map(longest -> Duration.ofMinutes(2 * Math.round(longest.value() / 60)))
            .map(twice -> twice.compareTo(MIN_AGE) < 0 ? MIN_AGE : twice)
            .orElse(UNMEASURED);
    String why = gap.isPresent() ? "twice its longest pause" : "a guess: no two pushes were seen";
    Map<String, Line> check = new LinkedHashMap<>();
    check.put("title", Line.of("Time since the last push"));
    check.put("fault", Line.of("has stopped pushing"));
    check.put(
        "query",
        Line.of(
            YamlValues.restOfLine("time() - " + Job.whole(job.label(), Job.PUSH_TIME).series())));
    check.put("unit", Line.of("seconds"));
    check.put(
        "healthy",
        new Line("value < " + age.toSeconds(), Durations.printSetting(age) + ", " + why));
    check.put("combine", UnknownJobs.ANY);
    return check;
  }
}
