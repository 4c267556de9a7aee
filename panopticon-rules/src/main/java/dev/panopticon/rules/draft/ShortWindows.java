package dev.panopticon.rules.draft;

import dev.panopticon.core.promql.MatcherInserter;
import dev.panopticon.core.text.Durations;
import dev.panopticon.rules.internal.probe.Selectors;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Sets the short window of packs, and their hold time for requests, from the scrape intervals. */
final class ShortWindows {
  static final String PARAMETER = "short_window";
  static final String HOLD = "requests_hold";

  private static final int SCRAPES_PER_WINDOW = 3;
  private static final long MIN_SECONDS = 30;
  private static final long MAX_SECONDS = 360;
  private static final long DEFAULT_HOLD_SECONDS = 15;

  /** An outage must be reported quickly, even if the first alert then misses its cause. */
  private static final long MAX_HOLD_SECONDS = 45;

  /**
   * The usual time between two samples, which a server without a list of targets can tell as well.
   * The median ignores gaps. Intervals below 5 seconds are measured as 5 seconds.
   */
  private static final String INTERVALS =
      "max by (job) (quantile_over_time(0.5," + " ((%s) > 0)[10m:5s]))";

  private static final String GAP = "(timestamp(%1$s) - timestamp(%1$s offset 5s))";

  /** The default of the OpenTelemetry SDKs. */
  private static final long USUAL_PUSH_SECONDS = 60;

  private ShortWindows() {}

  /** Returns the components with the parameters set wherever the interval can be measured. */
  static List<DraftComponent> set(ServerQueries server, List<DraftComponent> components)
      throws DraftException {
    List<Job> jobs =
        components.stream()
            .filter(component -> declares(component, PARAMETER))
            .flatMap(component -> component.jobs().stream())
            .distinct()
            .toList();
    if (jobs.isEmpty()) {
      return components;
    }
    Map<String, Long> intervals = new HashMap<>();
    jobs.stream()
        .filter(Job::pushes)
        .forEach(job -> intervals.put(job.label(), USUAL_PUSH_SECONDS));
    for (List<Job> alike : jobs.stream().collect(Collectors.groupingBy(Job::presence)).values()) {
      List<String> labels = Job.labels(alike);
      String series = MatcherInserter.insert(Job.among(labels), alike.get(0).presence());
      server.ask(INTERVALS.formatted(Selectors.wrapEach(series, GAP))).stream()
          .filter(sample -> labels.contains(sample.labels().value("job")))
          .forEach(
              sample -> intervals.put(sample.labels().value("job"), Math.round(sample.value())));
    }
    return components.stream().map(component -> set(component, intervals)).toList();
  }

  private static DraftComponent set(DraftComponent component, Map<String, Long> intervals) {
    long seconds =
        component.jobs().stream()
            .mapToLong(job -> intervals.getOrDefault(job.label(), 0L))
            .max()
            .orElse(0);
    if (seconds == 0 || !declares(component, PARAMETER)) {
      return component;
    }
    long window = Math.min(MAX_SECONDS, Math.max(MIN_SECONDS, SCRAPES_PER_WINDOW * seconds));
    String remark =
        "the recent time in which errors must still show; %s are up to %d s apart"
            .formatted(component.jobs().get(0).pushes() ? "samples" : "scrapes", seconds);
    DraftComponent result = component.withParameter(PARAMETER, line(window, remark));
    if (seconds <= DEFAULT_HOLD_SECONDS || !declares(component, HOLD)) {
      return result;
    }
    return result.withParameter(
        HOLD,
        line(
            Math.min(MAX_HOLD_SECONDS, seconds),
            "how long requests must fail; leaves time to scrape a dead dependency"));
  }

  private static Line line(long seconds, String remark) {
    return new Line(Durations.printSetting(Duration.ofSeconds(seconds)), remark);
  }

  private static boolean declares(DraftComponent component, String parameter) {
    return component.packs().stream().anyMatch(pack -> pack.declares(parameter));
  }
}
