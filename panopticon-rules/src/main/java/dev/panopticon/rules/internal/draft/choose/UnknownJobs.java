package dev.panopticon.rules.internal.draft.choose;

import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.rules.internal.counter.Shapes;
import dev.panopticon.rules.internal.draft.part.Draft;
import dev.panopticon.rules.internal.draft.part.Part;
import dev.panopticon.rules.internal.draft.part.Selection;
import dev.panopticon.rules.internal.draft.part.Size;
import dev.panopticon.rules.internal.draft.part.Value;
import dev.panopticon.rules.internal.draft.site.Site;
import dev.panopticon.rules.internal.inventory.Job;
import dev.panopticon.rules.internal.inventory.Target;
import dev.panopticon.rules.internal.words.Ids;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Creates parts for the jobs that have no known metrics. They only check that the targets run. An
 * application also gets the pack for services, so that a status says that it lacks a counter.
 */
final class UnknownJobs {
  private static final Value HOLD = Value.of(Duration.ofMinutes(1));
  private static final Value ALL_OR_ANY =
      new Value.Fields(
          new TreeMap<>(Map.of("healthy", Value.text("all"), "warning", Value.text("any"))));

  private UnknownJobs() {}

  /** Returns a draft with one more part for each job that it does not rate. */
  static Draft add(Draft known) {
    Site site = known.site();
    List<Part> parts = new ArrayList<>(known.parts());
    parts.replaceAll(one -> one.has(Shapes.PACK) ? withConnection(one, site) : one);
    Set<String> ids = parts.stream().map(Part::id).collect(Collectors.toCollection(HashSet::new));
    for (Job job : site.jobs()) {
      if (site.matches().leftOut().contains(job.label())
          || known.parts().stream().anyMatch(one -> one.rates(job, site))) {
        continue;
      }
      String id = Ids.free(Ids.ofUnknownJob(job.name()), ids);
      ids.add(id);
      Part part = withSize(Part.of(id, Kind.UNKNOWN, List.of(), List.of(job)), site);
      boolean isApplication =
          !job.pushes()
              && site.facts(job).connection().isEmpty()
              && site.applications().mayBeApplication(job);
      parts.add(
          isApplication
              ? asApplication(part, site)
              : withConnection(withPresence(part, site), site));
    }
    return known.withParts(parts);
  }

  private static Part withSize(Part part, Site site) {
    List<Target> targets = site.targets(part.jobs());
    Selection selection = Selections.of(site, part.jobs());
    if (part.job().pushes() && targets.stream().anyMatch(target -> target.instance().isEmpty())) {
      return part.withSize(Size.NONE.withNumber(1, ""))
          .withSelection(selection.withBy(List.of("job"), "its series have no label instance"));
    }
    Part selected = part.withSelection(Selections.identifying(selection, site, targets));
    // Pods come and go with releases, so their earlier number means nothing.
    return site.arePods(part.jobs()) || part.job().pushes()
        ? SizeChoice.minimum(selected, site, List.of())
        : SizeChoice.counted(selected, site, Size.Rule.EXACTLY, List.of());
  }

  private static Part asApplication(Part part, Site site) {
    return part.withPacks(site.applications().pack().stream().toList())
        .withSize(part.size().withRule(Size.Rule.AT_LEAST))
        .withParameter("service_job", Value.name(part.job().label()));
  }

  /** Adds the check that its instances are there. */
  private static Part withPresence(Part plain, Site site) {
    Job job = plain.job();
    Part part =
        plain
            .withKey("for", HOLD.because("a restart takes less"))
            .withKey(
                "runbook",
                Value.sentence(
                    "First: read the log of %s on the instance that is named."
                        .formatted(plain.id())));
    if (hasUp(job, site)) {
      return part.withKey("jobs", Value.name(job.label()))
          .withCheckKey("up", "combine", ALL_OR_ANY.because("one instance is enough to serve"));
    }
    String metric = QueryFacts.of(job.presence()).selectors().get(0).name().orElseThrow();
    return job.usesGateway()
        ? part
        : part.withPack(
            site, "pushed-job", one -> one.withParameter("pushed_metric", Value.name(metric)));
  }

  private static Part withConnection(Part part, Site site) {
    Optional<String> metric = site.facts(part.job()).connection();
    if (metric.isEmpty()) {
      return part;
    }
    return part.withPack(
        site,
        "exporter-connection",
        one -> one.withParameter("connection_metric", Value.name(metric.get())));
  }

  /** The source answers {@code up} from {@code target_info} for instances that push it. */
  private static boolean hasUp(Job job, Site site) {
    return !job.pushes()
        || (job.presence().equals(Job.TARGET_INFO)
            && site.targets(List.of(job)).stream().noneMatch(one -> one.instance().isEmpty()));
  }
}
