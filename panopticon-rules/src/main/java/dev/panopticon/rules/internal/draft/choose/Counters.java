package dev.panopticon.rules.internal.draft.choose;

import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.internal.promql.Matcher;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Selector;
import dev.panopticon.rules.internal.counter.Metric;
import dev.panopticon.rules.internal.counter.Protocol;
import dev.panopticon.rules.internal.counter.ServiceCounter;
import dev.panopticon.rules.internal.counter.ServiceCounter.Fit;
import dev.panopticon.rules.internal.counter.Shapes;
import dev.panopticon.rules.internal.draft.pack.Pack;
import dev.panopticon.rules.internal.draft.part.Part;
import dev.panopticon.rules.internal.draft.part.Value;
import dev.panopticon.rules.internal.draft.site.Site;
import dev.panopticon.rules.internal.inventory.Job;
import dev.panopticon.rules.internal.promql.Queries;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Decides which counter of a service is rated, and how strictly. */
record Counters(Site site) {
  /** Returns whether a pack that knows a job's counter would take its probes for requests. */
  boolean countsProbes(Pack known, Job job) {
    Optional<ServiceCounter> best =
        site.applications().counter(job).filter(one -> !selectors(known, one).isEmpty());
    if (best.isEmpty()) {
      return false;
    }
    Metric metric = best.get().metric();
    List<Sample> ofUsers = metric.select(best.get().selector());
    List<Labels> probes = new ArrayList<>();
    metric.series().stream()
        .filter(one -> !ofUsers.contains(one))
        .forEach(one -> probes.add(one.labels()));
    if (!best.get().route().isEmpty()) {
      probes.add(Labels.of(metric.name(), best.get().route(), "/health"));
    }
    return selectors(known, best.get()).stream()
        .anyMatch(one -> probes.stream().anyMatch(one::matches));
  }

  /**
   * Returns whether a job has routes or durations that the pack of its well-known counter would not
   * read.
   */
  boolean hasMore(Pack known, Job job) {
    ServiceCounter best =
        site.applications()
            .counter(job)
            .filter(one ->
                one.fit() == Fit.REQUESTS && one.protocol().equals(Optional.of(Protocol.HTTP)))
            .orElse(null);
    List<ServiceCounter> ofPack =
        site.applications().counters(job).stream()
            .filter(one -> !selectors(known, one).isEmpty())
            .toList();
    // Without any, the source translates the names of the pack, for example from milliseconds.
    if (best == null || ofPack.isEmpty()) {
      return false;
    }
    // A pack reads only the first of its counters that has series.
    boolean readsRoutes = ofPack.stream().allMatch(one -> readsRoute(known, one));
    boolean readsDurations =
        site.applications().metrics(job).stream()
            .map(metric -> metric.name().replaceFirst("_(sum|count)$", ""))
            .anyMatch(known.durations()::contains);
    return (!best.route().isEmpty() && !readsRoutes)
        || (!best.durations().isEmpty() && !readsDurations);
  }

  /** A pack leaves out probes by the label that it takes for the route. */
  private static boolean readsRoute(Pack known, ServiceCounter counter) {
    return !counter.route().isEmpty()
        && known.countersOf(counter.metric().name()).stream()
            .flatMap(text -> QueryFacts.of(text).selectors().stream())
            .flatMap(one -> one.matchers().stream())
            .anyMatch(one ->
                one.label().equals(counter.route())
                    && one.operator() == Matcher.Operator.NOT_MATCHES);
  }

  /** Returns whether a job's known counter has had only probes, while another one has had work. */
  boolean worksElsewhere(Pack known, Job job) {
    List<ServiceCounter> ofPack =
        site.applications().counters(job).stream()
            .filter(one -> !selectors(known, one).isEmpty())
            .toList();
    return !ofPack.isEmpty()
        && ofPack.stream().allMatch(one -> one.fit() == Fit.UNUSED)
        && site.applications()
            .counter(job)
            .filter(one -> one.fit() == Fit.REQUESTS || one.fit() == Fit.WORK)
            .isPresent();
  }

  private static List<Selector> selectors(Pack known, ServiceCounter counter) {
    return known.countersOf(counter.metric().name()).stream()
        .flatMap(text -> Queries.plain(Query.of(text)).stream())
        .toList();
  }

  /** Returns a component of {@code service.yaml} with the counter of its job. */
  Part withCounter(Part part) {
    Job job = part.job();
    ServiceCounter best = site.applications().counter(job).orElse(null);
    if (best == null || !part.has(Shapes.PACK)) {
      return part;
    }
    Part told = part.withCounter(Optional.of(best));
    for (String check : List.of("requests", "errors")) {
      if (best.fit() == Fit.GUESS) {
        told =
            told.withCheckKey(
                check, "proves-health", Value.of(false).because("until service_failed is known"));
      }
    }
    if (best.protocol().isEmpty()) {
      told = asWeakMatch(told);
    }
    for (String check : List.of("restarts", "callers")) {
      String id = told.idOf(Shapes.PACK, check);
      if (!id.equals(check)) {
        told = told.withoutCheck(id, "the same as " + check);
      }
    }
    return told;
  }

  /** Work may fail because of its content, and may pause, while the service is sound. */
  private static Part asWeakMatch(Part part) {
    Value limit =
        Value.text("80%")
            .because("only the name of the counter fits; lower this if failures hurt users");
    return part.withCheckKey(part.idOf(Shapes.PACK, "requests"), "warning", limit)
        .withCheckKey(part.idOf(Shapes.PACK, "errors"), "warning", Value.text("80%"))
        .withoutCheck(part.idOf(Shapes.PACK, "traffic"), "its work may pause");
  }

  /** Adds a pack for the protocol that the packs of a service do not rate, if it serves two. */
  Part withSecondProtocol(Part part) {
    Job job = part.job();
    Optional<Protocol> rated =
        site.applications()
            .counter(job)
            .filter(one -> part.has(Shapes.PACK))
            .map(ServiceCounter::protocol)
            .orElse(Optional.of(Protocol.HTTP));
    ServiceCounter other =
        site.applications().counters(job).stream()
            .filter(one -> one.fit() == Fit.REQUESTS && !one.protocol().equals(rated))
            .findFirst()
            .orElse(null);
    if (other == null
        || part.packs().stream()
            .noneMatch(one -> one.checks().contains("requests") && one.kind() == Kind.SERVICE)) {
      return part;
    }
    return part.withPack(
        site,
        "second-protocol",
        one ->
            one.withParameter("second_requests", Value.text(other.requests()))
                .withParameter("second_failed", Value.text(other.failed())));
  }
}
