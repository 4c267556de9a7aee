package dev.panopticon.rules.internal.draft.measure;

import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.rules.internal.draft.pack.Pack;
import dev.panopticon.rules.internal.draft.part.Draft;
import dev.panopticon.rules.internal.draft.part.FamilyPart;
import dev.panopticon.rules.internal.draft.part.Part;
import dev.panopticon.rules.internal.draft.part.Value;
import dev.panopticon.rules.internal.draft.site.RefusalException;
import dev.panopticon.rules.internal.draft.survey.ServerQueries;
import dev.panopticon.rules.internal.inventory.Job;
import dev.panopticon.rules.internal.probe.Selectors;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Sets the short window of packs, and their hold time for requests, from the scrape intervals. */
final class ShortWindows {

  private static final int SCRAPES_PER_WINDOW = 3;
  private static final long MIN_SECONDS = 30;
  private static final long MIN_FAMILY_SECONDS = 60;
  private static final long MAX_SECONDS = 360;

  /** Failed requests wait for one scrape, so that a dead store is seen before them. */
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

  /**
   * The interval in the two minutes with the most samples. Thanos may answer the two selectors of
   * {@link #GAP} from different replicas, which makes the gap too short, but not this.
   */
  private static final String COUNTED =
      "(120 / max_over_time(count_over_time(%1$s[2m])[10m:1m]) and count_over_time(%1$s[1m] offset 3m))";

  /** Counting is less exact, so it only corrects a gap that is shorter by this factor. */
  private static final double TOLERANCE = 1.25;

  /** The default of the OpenTelemetry SDKs. */
  private static final long USUAL_PUSH_SECONDS = 60;

  private ShortWindows() {}

  /** Returns the components with the parameters set wherever the interval can be measured. */
  static Draft measure(ServerQueries server, Draft draft) throws RefusalException {
    List<FamilyPart> families = new ArrayList<>();
    for (FamilyPart family : draft.families()) {
      families.add(withWindow(server, family));
    }
    List<Job> jobs =
        draft.withReplaced().stream()
            .filter(part -> part.declares(Pack.WINDOW))
            .flatMap(part -> part.jobs().stream())
            .distinct()
            .sorted()
            .toList();

    Map<String, Long> intervals = new HashMap<>();
    jobs.stream()
        .filter(Job::pushes)
        .forEach(job -> intervals.put(job.label(), USUAL_PUSH_SECONDS));
    for (List<Job> alike : jobs.stream().collect(Collectors.groupingBy(Job::presence)).values()) {
      List<String> labels = Job.labels(alike);
      String series = ParsedQuery.addMatchers(Job.among(labels), alike.get(0).presence());
      server.ask(INTERVALS.formatted(Selectors.wrapEach(series, GAP))).stream()
          .filter(sample -> labels.contains(sample.labels().value("job")))
          .forEach(
              sample -> intervals.put(sample.labels().value("job"), Math.round(sample.value())));
      for (Sample counted :
          server
              .tryToAsk("min by (job) (%s)".formatted(Selectors.wrapEach(series, COUNTED)))
              .orElse(List.of())) {
        intervals.computeIfPresent(
            counted.labels().value("job"),
            (job, gap) ->
                labels.contains(job) && counted.value() > TOLERANCE * gap
                    ? Long.valueOf(Math.round(counted.value()))
                    : gap);
      }
    }
    return draft.withFamilies(families).map(part -> set(part, intervals));
  }

  private static Part set(Part part, Map<String, Long> intervals) {
    long seconds =
        part.jobs().stream()
            .mapToLong(job -> intervals.getOrDefault(job.label(), 0L))
            .max()
            .orElse(0);
    if (seconds == 0 || !part.declares(Pack.WINDOW)) {
      return part;
    }
    long window = Math.min(MAX_SECONDS, Math.max(MIN_SECONDS, SCRAPES_PER_WINDOW * seconds));
    String remark =
        "the recent time in which errors must still show; %s are up to %d s apart"
            .formatted(part.job().pushes() ? "samples" : "scrapes", seconds);
    Part result = part.withParameter(Pack.WINDOW, time(window, remark));
    if (seconds <= DEFAULT_HOLD_SECONDS || !part.declares(Pack.HOLD)) {
      return result;
    }
    return result.withParameter(
        Pack.HOLD,
        time(
            Math.min(MAX_HOLD_SECONDS, seconds),
            "how long requests must fail; leaves time to scrape a dead dependency"));
  }

  private static Value time(long seconds, String remark) {
    return Value.of(Duration.ofSeconds(seconds)).because(remark);
  }

  /** The series of a family may have no target, so their samples are counted. */
  private static FamilyPart withWindow(ServerQueries server, FamilyPart family)
      throws RefusalException {
    Pack pack = family.members().pack();
    Optional<String> parameter = pack.parameterEndingIn("_window");
    List<Sample> most =
        parameter.isEmpty()
            ? List.of()
            : server.ask("max(count_over_time(%s[5m]))".formatted(pack.hints().members()));
    if (most.isEmpty()) {
      return family;
    }
    long minutes = (long) Math.ceil(SCRAPES_PER_WINDOW * 5 / most.get(0).value());
    long seconds = Math.min(MAX_SECONDS, Math.max(MIN_FAMILY_SECONDS, 60 * minutes));
    return family.withTemplate(
        family
            .template()
            .withParameter(
                parameter.orElseThrow(),
                time(
                    seconds,
                    "the recent time in which errors must still show; it should hold three samples")));
  }
}
