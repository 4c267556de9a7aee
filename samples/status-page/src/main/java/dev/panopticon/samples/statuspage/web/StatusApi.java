package dev.panopticon.samples.statuspage.web;

import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.insight.FaultTolerance;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.watch.Subject;
import dev.panopticon.samples.statuspage.archive.Archive;
import dev.panopticon.samples.statuspage.archive.ArchiveException;
import dev.panopticon.samples.statuspage.archive.IncidentRepository.Incident;
import dev.panopticon.samples.statuspage.document.Availability;
import dev.panopticon.samples.statuspage.document.Badge;
import dev.panopticon.samples.statuspage.document.CheckTuning;
import dev.panopticon.samples.statuspage.document.ClustersDocument;
import dev.panopticon.samples.statuspage.document.ComponentDocument;
import dev.panopticon.samples.statuspage.document.HealthyTime;
import dev.panopticon.samples.statuspage.document.HistoryDocument;
import dev.panopticon.samples.statuspage.document.IncidentDocument;
import dev.panopticon.samples.statuspage.document.IncidentReport;
import dev.panopticon.samples.statuspage.document.LastKnownDocument;
import dev.panopticon.samples.statuspage.document.MapDocument;
import dev.panopticon.samples.statuspage.document.StatusCache;
import dev.panopticon.samples.statuspage.document.StatusDocument;
import dev.panopticon.samples.statuspage.document.StoredState;
import dev.panopticon.samples.statuspage.document.ToleranceDocument;
import dev.panopticon.samples.statuspage.document.WhatIfDocument;
import dev.panopticon.samples.statuspage.json.JsonObject;
import dev.panopticon.samples.statuspage.live.AlertState;
import dev.panopticon.samples.statuspage.live.LiveCluster;
import dev.panopticon.samples.statuspage.live.ToleranceCache;
import dev.panopticon.samples.statuspage.summary.Summary;
import dev.panopticon.samples.statuspage.summary.Titles;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ForkJoinPool;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/** The part of the API that reads. Thread-safe. */
public final class StatusApi {
  private static final int MAX_HOURS = (int) Archive.KEPT.toHours();

  private final LiveCluster live;
  private final Archive archive;
  private final CheckTuning tuning;
  private final IntSupplier clusters;
  private final StatusCache documents = new StatusCache();
  private final Supplier<AlertState> alerts;
  private final Supplier<List<String>> problems;
  private final ToleranceCache tolerance = new ToleranceCache(ForkJoinPool.commonPool());

  /**
   * Creates the API of a cluster.
   *
   * @param clusters the number of clusters of the page
   * @param alerts returns the state of the alerts
   * @param problems returns further remarks for the status
   */
  public StatusApi(
      LiveCluster live,
      Archive archive,
      IntSupplier clusters,
      Supplier<AlertState> alerts,
      Supplier<List<String>> problems) {
    this.alerts = alerts;
    this.clusters = clusters;
    this.problems = problems;
    this.live = live;
    this.archive = archive;
    tuning = new CheckTuning(live);
  }

  /** Returns the document of the last status. */
  public JsonObject status() {
    return statusWith(
        rated -> tolerance.quick(rated).or(() -> Optional.of(tolerance.exact(rated))));
  }

  /** Returns that document without waiting for the fault tolerance of a large cluster. */
  public JsonObject quickStatus() {
    return statusWith(tolerance::quick);
  }

  private JsonObject statusWith(Function<ClusterStatus, Optional<FaultTolerance>> search) {
    Summary summary = live.detailed();
    return StatusDocument.of(live, summary, stored(), search.apply(summary.status()), documents)
        .with("lastKnown", LastKnownDocument.of(summary, archive))
        .with("clusters", clusters.getAsInt());
  }

  JsonObject causes() {
    return StatusDocument.causes(live, live.detailed(), stored());
  }

  JsonObject map() {
    return MapDocument.of(live.status(), live.rules().cluster());
  }

  JsonObject nodes() {
    return StatusDocument.nodes(live.detailed(), stored());
  }

  ClustersDocument.Entry entry() {
    return new ClustersDocument.Entry(live, live.summary(), archive, stored());
  }

  /**
   * Returns the badge of a component, or of the cluster. It cannot show an age, so an old rating is
   * unknown.
   */
  String badge(String component) {
    Summary summary = live.summary();
    ClusterStatus status = summary.status();
    Rating rating = component.isEmpty() ? status.rating() : find(status, component).rating();
    boolean isOld = status.at().plus(live.plan().validity()).isBefore(live.now());
    return Badge.of(
        component.isEmpty() ? summary.title() : Titles.of(status.cluster(), component),
        isOld ? Rating.UNKNOWN : rating);
  }

  private static ComponentStatus find(ClusterStatus status, String id) {
    return status
        .component(QueryParameters.known(404, "component", id, WhatIfDocument.components(status)))
        .orElseThrow();
  }

  private StoredState stored() {
    return StoredState.read(archive, live, alerts.get(), problems.get());
  }

  JsonObject tolerance() {
    return ToleranceDocument.of(tolerance.exact(live.detailed().status()));
  }

  Health health() {
    return Health.of(live, archive, alerts.get());
  }

  JsonObject component(String id) {
    Summary summary = live.detailed();
    return ComponentDocument.of(
            summary, find(summary.status(), id), stored(), live.graphs(), this::changes)
        .with("healthyTime", HealthyTime.of(archive, id, live.now()));
  }

  /**
   * Returns no history if the archive fails, as the status still has its use; a remark says why.
   */
  private List<JsonObject> changes(String component, String check) {
    try {
      return HistoryDocument.changes(archive, component, check);
    } catch (ArchiveException unreadable) {
      return List.of();
    }
  }

  JsonObject check(String component, String id) {
    Subject check = subject(component, id);
    return JsonObject.of("fired", HistoryDocument.fired(archive, check, live.now()))
        .with("settings", tuning.of(check));
  }

  JsonObject availability(QueryParameters parameters) {
    return Availability.of(
        archive, subject(parameters.text("component"), ""), parameters.zone("zone"), live.now());
  }

  /** The link of an alert has these parameters. The heartbeat has no incident. */
  JsonObject alert(QueryParameters parameters) {
    Instant start = parameters.instant("start").orElseGet(live::now);
    String component = parameters.text("component");
    return JsonObject.of(
        "incident",
        archive
            .incidents()
            .ofAlert(component, start)
            .filter(any -> !component.isEmpty())
            .map(Incident::id));
  }

  JsonObject whatIf(QueryParameters parameters) {
    Summary summary = live.detailed();
    ClusterStatus status = summary.status();
    List<String> nodes = parameters.texts("without");
    List<String> critical = parameters.texts("critical");
    List<String> known = WhatIfDocument.nodes(status);
    nodes.forEach(node -> QueryParameters.known(400, "node", node, known));
    List<String> components = WhatIfDocument.components(status);
    critical.forEach(id -> QueryParameters.known(400, "component", id, components));
    return WhatIfDocument.of(summary, nodes, critical);
  }

  JsonObject history(QueryParameters parameters) {
    Duration back = Duration.ofHours(parameters.number("hours", 1, MAX_HOURS, 6));
    Instant now = live.now();
    Optional<Instant> to = parameters.instant("to");
    Instant from = parameters.instant("from").orElse(to.orElse(now).minus(back));
    if (!from.isBefore(to.orElse(now))) {
      throw new RequestException(400, "from must be earlier than to, which defaults to now");
    }
    Instant end = to.orElseGet(() -> archive.ratings().knownUntil(now));
    JsonObject history = HistoryDocument.of(archive, subject(parameters), from, end);
    return parameters.text("components").equals("true")
        ? history.with(
            "components", HistoryDocument.components(archive, live.status().cluster(), from, end))
        : history;
  }

  private Subject subject(QueryParameters parameters) {
    return subject(parameters.text("component"), parameters.text("check"));
  }

  private Subject subject(String component, String check) {
    if (component.isEmpty()) {
      if (!check.isEmpty()) {
        throw new RequestException(400, "check requires component: add component=ID");
      }
      return Subject.cluster();
    }
    List<String> checks =
        find(live.status(), component).checks().stream().map(one -> one.check().id()).toList();
    return check.isEmpty()
        ? Subject.component(component)
        : Subject.check(component, QueryParameters.known(404, "check", check, checks));
  }

  JsonObject transitions(QueryParameters parameters) {
    Duration back = Duration.ofHours(parameters.number("hours", 1, MAX_HOURS, 24));
    return HistoryDocument.transitions(
        archive, live.now().minus(back), subject(parameters).component());
  }

  JsonObject incidents(QueryParameters parameters) {
    Duration back = Duration.ofDays(parameters.number("days", 1, (int) Archive.KEPT.toDays(), 7));
    return IncidentDocument.of(
        archive,
        live.status().cluster().id(),
        live.now().minus(back),
        parameters.instant("before"),
        live.now());
  }

  JsonObject incident(String id) {
    return archive
        .incidents()
        .find(id)
        .map(incident ->
            IncidentReport.of(archive, live.status(), incident, live.now(), live.graphs()))
        .orElseThrow(() ->
            new RequestException(
                404,
                "there is no incident '%s'; incidents are kept for %d days"
                    .formatted(id, Archive.KEPT.toDays())));
  }

  JsonObject news(QueryParameters parameters) {
    Duration back = Duration.ofHours(parameters.number("hours", 1, MAX_HOURS, 24));
    return HistoryDocument.news(archive, live.now().minus(back));
  }
}
