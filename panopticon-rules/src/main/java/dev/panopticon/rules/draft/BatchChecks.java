package dev.panopticon.rules.draft;

import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Selector;
import dev.panopticon.core.text.Durations;
import dev.panopticon.core.text.Names;
import dev.panopticon.rules.internal.loader.Kind;
import dev.panopticon.rules.internal.yaml.YamlValues;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Adds a check for each metric that has the time at which a batch job last succeeded. */
final class BatchChecks {
  private static final String TIMES = "{__name__=~\"(?i).*(last.*succe|succe.*(time|_at)).*\",%s}";

  /** Two weeks show the pause of a weekly job. */
  private static final String LONGEST_PAUSE =
      "max by (job, %s) (max_over_time((%s - (%s > 0) > 0)[15d:5m]))";

  /** A frequent job may miss one run, and a rare one may be this late. */
  private static final Duration MAX_DELAY = Duration.ofHours(2);

  private BatchChecks() {}

  static List<DraftComponent> add(
      Inventory inventory, ServerQueries server, List<DraftComponent> components) {
    Shapes shapes = inventory.applications().shapes().orElse(null);
    List<Job> jobs =
        components.stream()
            .filter(BatchChecks::mayRunBatches)
            .map(one -> one.jobs().get(0))
            .toList();
    if (shapes == null || jobs.isEmpty()) {
      return components;
    }
    String series = TIMES.formatted(Job.among(Job.labels(jobs)));
    Optional<List<Sample>> times = server.tryToAsk(series + " > 1e9 < 1e10"); // Unix times
    if (times.isEmpty()) {
      inventory.leaveOut(
          "the last success of batch jobs",
          "the server refuses to search for it, or takes too long");
    }
    List<Sample> found =
        times.orElse(List.of()).stream()
            .filter(one -> Names.isMetric(one.labels().metric()))
            .filter(one -> shapes.matches("last-success", one.labels().metric()))
            .toList();
    if (found.isEmpty()) {
      return components;
    }
    Map<List<String>, Duration> pauses = pauses(inventory, server, series);
    return components.stream()
        .map(one -> mayRunBatches(one) ? add(one, metrics(one.jobs().get(0), found), pauses) : one)
        .toList();
  }

  private static DraftComponent add(
      DraftComponent component, List<String> metrics, Map<List<String>, Duration> pauses) {
    DraftComponent changed = component;
    for (String metric : metrics) {
      Duration pause = pauses.get(List.of(component.jobs().get(0).label(), metric));
      String id = metrics.size() == 1 ? "last-success" : Ids.of(metric);
      changed = changed.withCheck(id, check(component, metric, Optional.ofNullable(pause)));
    }
    return changed;
  }

  /** A node exporter serves the text files that cron jobs write. */
  private static boolean mayRunBatches(DraftComponent component) {
    return List.of(Kind.SERVICE, Kind.UNKNOWN, Kind.MACHINES).contains(component.kind());
  }

  private static List<String> metrics(Job job, List<Sample> found) {
    Selector own = Selector.parse("{" + job.matchers() + "}");
    return found.stream()
        .map(Sample::labels)
        .filter(own::matches)
        .filter(labels -> job.usesGateway() || labels.value(PushedJobs.EXPORTED_JOB).isEmpty())
        .map(Labels::metric)
        .distinct()
        .sorted()
        .toList();
  }

  private static Map<List<String>, Duration> pauses(
      Inventory inventory, ServerQueries server, String series) {
    String query =
        LONGEST_PAUSE.formatted(
            MetricSearch.METRIC,
            MetricSearch.keepingName(series),
            MetricSearch.keepingName(series + " offset 5m"));
    Map<List<String>, Duration> pauses = new HashMap<>();
    Optional<List<Sample>> longest = server.tryToAsk(query);
    if (longest.isEmpty()) {
      inventory.leaveOut("measured limits for batch jobs", ServerQueries.UNANSWERED);
    }
    for (Sample one : longest.orElse(List.of())) {
      pauses.put(
          List.of(one.labels().value("job"), one.labels().value(MetricSearch.METRIC)),
          Duration.ofMinutes((int) Math.rint(one.value() / 60)));
    }
    return pauses;
  }

  private static Map<String, Line> check(
      DraftComponent component, String metric, Optional<Duration> pause) {
    Duration limit =
        pause
            .map(longest -> longest.plus(Collections.min(List.of(longest, MAX_DELAY))))
            .map(late -> Collections.max(List.of(late, GatewayChecks.MIN_AGE)))
            .orElse(GatewayChecks.UNMEASURED);
    String printed = Durations.printSetting(limit);
    String why =
        pause.isPresent() ? "more than its longest pause" : "a guess: no two runs were seen";
    // A restart or a failed run may take the series away, and any instance of a service may run it.
    String latest =
        "max_over_time(%s[%s])"
            .formatted(
                UnknownJobs.of(component.jobs().get(0), metric),
                Durations.printSetting(limit.multipliedBy(2)));
    if (component.isApplication()) {
      latest = "max without (instance, pod, node) (%s)".formatted(latest);
    }
    Map<String, Line> check = new LinkedHashMap<>();
    check.put("title", Line.of("Time since the last success"));
    check.put("fault", Line.of("has a batch job that is overdue"));
    check.put("query", Line.of(YamlValues.restOfLine("time() - " + latest)));
    check.put("unit", Line.of("seconds"));
    check.put(TargetKeys.BY, Line.of(component.kind() == Kind.MACHINES ? "host" : "job"));
    check.put("voters", Line.of("any"));
    check.put("healthy", new Line("value < " + limit.toSeconds(), printed + ", " + why));
    check.put("combine", Line.of("worst"));
    if (component.kind() == Kind.UNKNOWN) {
      check.put("silent", Line.of("critical"));
    } else {
      check.put("else", new Line("warning", "write critical if somebody must act at once"));
    }
    return check;
  }
}
