package dev.panopticon.rules.internal.draft.measure;

import dev.panopticon.core.cluster.Impact;
import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.rules.internal.draft.part.Draft;
import dev.panopticon.rules.internal.draft.part.Edge;
import dev.panopticon.rules.internal.draft.part.Links;
import dev.panopticon.rules.internal.draft.part.Part;
import dev.panopticon.rules.internal.draft.part.Selection;
import dev.panopticon.rules.internal.draft.part.Value;
import dev.panopticon.rules.internal.draft.site.Site;
import dev.panopticon.rules.internal.draft.survey.MetricSearch;
import dev.panopticon.rules.internal.draft.survey.ServerQueries;
import dev.panopticon.rules.internal.inventory.Job;
import dev.panopticon.rules.internal.words.Ids;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Measures a limit for each metric that has the time at which a batch job last succeeded. */
final class BatchLimits {
  private static final String CHECK = "last-success";

  /** Two weeks show the pause of a weekly job. */
  private static final String LONGEST_PAUSE =
      "max by (job, %s) (max_over_time((%s - (%s > 0) > 0)[15d:5m]))";

  /** A frequent job may miss one run, and a rare one may be this late. */
  private static final Duration MAX_DELAY = Duration.ofHours(2);

  private BatchLimits() {}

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

    Set<String> ids =
        draft.parts().stream().map(Part::id).collect(Collectors.toCollection(HashSet::new));
    List<Part> parts = new ArrayList<>();
    for (Part owner : draft.parts()) {
      List<String> metrics = site.facts(owner.job()).lastSuccesses();
      if (metrics.isEmpty()) {
        parts.add(owner);
      }
      for (String metric : metrics) {
        Part part = metric.equals(metrics.get(0)) ? owner : further(owner, metric, ids);
        Optional<Duration> pause =
            Optional.ofNullable(pauses.get(List.of(owner.job().label(), metric)));
        parts.add(
            part.withPack(
                site, "batch-job", one -> suitedTo(owner, withLimit(one, metric, pause))));
      }
    }
    Draft changed = draft.withParts(parts);
    return longest.isPresent()
        ? changed
        : changed.omitting("measured limits for batch jobs", ServerQueries.UNANSWERED);
  }

  /** A component can extend a pack only once, so each further metric becomes a part of its own. */
  private static Part further(Part owner, String metric, Set<String> ids) {
    String id =
        Ids.free(
            Ids.ofJob(
                owner.id(),
                metric.replaceAll(
                    "(?i)_(last|succe[a-z]*|time[a-z]*|unix[a-z]*|seconds|at)(?=_|$)", "")),
            ids);
    ids.add(id);
    return Part.of(id, Kind.PLATFORM, List.of(), owner.jobs())
        .withSelection(Selection.ALL.withWhere(owner.selection().where()))
        .withLinks(
            new Links(
                List.of(),
                Map.of(),
                Map.of(owner.id(), new Edge(Impact.maybe(), "runs it")),
                Optional.empty()))
        .suppressing("PAN-048", Value.text(owner.id() + " rates the scrapes"));
  }

  private static Part withLimit(Part part, String metric, Optional<Duration> pause) {
    Duration limit =
        pause
            .map(longest -> longest.plus(Collections.min(List.of(longest, MAX_DELAY))))
            .map(late -> Collections.max(List.of(late, GatewayLimits.MIN_AGE)))
            .orElse(GatewayLimits.UNMEASURED);

    String why =
        pause.isPresent() ? "more than its longest pause" : "a guess: no two runs were seen";
    return part.withParameter("batch_metric", Value.name(metric))
        .withParameter("batch_max_age", Value.of(limit).because(why))
        .withParameter("batch_memory", Value.of(limit.multipliedBy(2)));
  }

  /** A late run is critical only for a job that is not known to do anything else. */
  private static Part suitedTo(Part owner, Part part) {
    Part suited =
        owner.isApplication()
            ? part.withParameter("batch_shared", Value.of(1).because("any instance may run it"))
            : part;
    if (owner.kind() == Kind.MACHINES) {
      suited = suited.withCheckKey(CHECK, "by", Value.text("host"));
    }
    return owner.kind() == Kind.UNKNOWN
        ? suited.withCheckKey(CHECK, "silent", Value.text("critical"))
        : suited.withCheckKey(
            CHECK,
            "else",
            Value.text("warning").because("write critical if somebody must act at once"));
  }
}
