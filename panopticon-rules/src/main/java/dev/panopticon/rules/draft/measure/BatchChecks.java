package dev.panopticon.rules.draft.measure;

import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.text.Durations;
import dev.panopticon.rules.draft.pack.Ids;
import dev.panopticon.rules.draft.part.Draft;
import dev.panopticon.rules.draft.part.Part;
import dev.panopticon.rules.draft.part.Value;
import dev.panopticon.rules.draft.site.Job;
import dev.panopticon.rules.draft.site.Site;
import dev.panopticon.rules.draft.survey.MetricSearch;
import dev.panopticon.rules.draft.survey.ServerQueries;
import dev.panopticon.rules.internal.loader.Kind;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Adds a check for each metric that has the time at which a batch job last succeeded. */
final class BatchChecks {

  /** Two weeks show the pause of a weekly job. */
  private static final String LONGEST_PAUSE =
      "max by (job, %s) (max_over_time((%s - (%s > 0) > 0)[15d:5m]))";

  /** A frequent job may miss one run, and a rare one may be this late. */
  private static final Duration MAX_DELAY = Duration.ofHours(2);

  private BatchChecks() {}

  static Draft add(ServerQueries server, Draft draft) {
    Site site = draft.site();
    List<Job> jobs =
        site.jobs().stream().filter(job -> !site.facts(job).lastSuccesses().isEmpty()).toList();
    if (jobs.isEmpty()) {
      return draft;
    }
    String series = MetricSearch.lastSuccesses(jobs);
    String query =
        LONGEST_PAUSE.formatted(
            MetricSearch.METRIC,
            MetricSearch.keepingName(series),
            MetricSearch.keepingName(series + " offset 5m"));
    Map<List<String>, Duration> pauses = new HashMap<>();
    Optional<List<Sample>> longest = server.tryToAsk(query);

    for (Sample one : longest.orElse(List.of())) {
      pauses.put(
          List.of(one.labels().value("job"), one.labels().value(MetricSearch.METRIC)),
          Duration.ofMinutes((int) Math.rint(one.value() / 60)));
    }

    Draft changed = draft.map(one -> add(one, site.facts(one.job()).lastSuccesses(), pauses));
    return longest.isPresent()
        ? changed
        : changed.omitting("measured limits for batch jobs", ServerQueries.UNANSWERED);
  }

  private static Part add(Part part, List<String> metrics, Map<List<String>, Duration> pauses) {
    Part changed = part;
    for (String metric : metrics) {
      Duration pause = pauses.get(List.of(part.job().label(), metric));
      String id = metrics.size() == 1 ? "last-success" : Ids.of(metric);
      changed = changed.withCheck(id, check(part, metric, Optional.ofNullable(pause)));
    }
    return changed;
  }

  private static Map<String, Value> check(Part part, String metric, Optional<Duration> pause) {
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
            .formatted(part.job().limit(metric), Durations.printSetting(limit.multipliedBy(2)));
    if (part.isApplication()) {
      latest = "max without (instance, pod, node) (%s)".formatted(latest);
    }
    Map<String, Value> check = new LinkedHashMap<>();
    check.put("title", Value.text("Time since the last success"));
    check.put("fault", Value.text("has a batch job that is overdue"));
    check.put("query", Value.text("time() - " + latest));
    check.put("unit", Value.text("seconds"));
    check.put("by", Value.text(part.kind() == Kind.MACHINES ? "host" : "job"));
    check.put("voters", Value.text("any"));
    check.put("healthy", Value.text("value < " + limit.toSeconds()).because(printed + ", " + why));
    check.put("combine", Value.text("worst"));
    if (part.kind() == Kind.UNKNOWN) {
      check.put("silent", Value.text("critical"));
    } else {
      check.put(
          "else", Value.text("warning").because("write critical if somebody must act at once"));
    }
    return check;
  }
}
