package dev.panopticon.samples.statuspage.web;

import dev.panopticon.samples.statuspage.document.ClustersDocument;
import dev.panopticon.samples.statuspage.json.JsonObject;
import dev.panopticon.samples.statuspage.live.LiveCluster;
import dev.panopticon.samples.statuspage.summary.Summary;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HandlerType;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The routes of the API. The parameter {@code cluster} selects a cluster; without it, the first one
 * answers.
 */
public final class ApiRoutes {
  static final String LIVENESS = "/-/healthy";
  static final String READINESS = "/-/ready";
  private static final String API = "/api/v1/";

  private final Supplier<List<ClusterApi>> clusters;
  private final boolean hasSilences;

  /**
   * Creates the routes of some clusters.
   *
   * @param hasSilences whether an acknowledgement silences alerts
   */
  public ApiRoutes(Supplier<List<ClusterApi>> clusters, boolean hasSilences) {
    this.clusters = clusters;
    this.hasSilences = hasSilences;
  }

  void addTo(RoutesConfig routes, RequestGuard guard) {
    get(routes, "status", ctx -> isQuick(ctx) ? reading(ctx).quickStatus() : reading(ctx).status());
    get(routes, "causes", ctx -> reading(ctx).causes());
    get(routes, "nodes", ctx -> reading(ctx).nodes());
    get(routes, "components/{id}", ctx -> reading(ctx).component(ctx.pathParam("id")));
    get(
        routes,
        "components/{id}/{check}",
        ctx -> reading(ctx).check(ctx.pathParam("id"), ctx.pathParam("check")));
    get(routes, "map", ctx -> reading(ctx).map());
    get(routes, "what-if", ctx -> reading(ctx).whatIf(new QueryParameters(ctx)));
    get(routes, "tolerance", ctx -> reading(ctx).tolerance());
    get(routes, "history", ctx -> reading(ctx).history(new QueryParameters(ctx)));
    get(routes, "availability", ctx -> reading(ctx).availability(new QueryParameters(ctx)));
    get(routes, "alert", ctx -> reading(ctx).alert(new QueryParameters(ctx)));
    get(routes, "transitions", ctx -> reading(ctx).transitions(new QueryParameters(ctx)));
    get(routes, "changes", ctx -> reading(ctx).news(new QueryParameters(ctx)));
    get(routes, "incidents", ctx -> reading(ctx).incidents(new QueryParameters(ctx)));
    get(routes, "incidents/{id}", ctx -> reading(ctx).incident(ctx.pathParam("id")));
    get(
        routes,
        "clusters",
        ctx ->
            ClustersDocument.of(
                clusters.get().stream().map(one -> one.reading().entry()).toList()));
    get(
        routes,
        "session",
        ctx ->
            JsonObject.of("token", guard.token(ctx))
                .with("user", guard.user(ctx))
                .with("silences", hasSilences));
    WebServer.read(routes, API + "events", this::events);
    WebServer.read(routes, "/badge.svg", this::badge);
    WebServer.read(routes, "/health", this::health);
    WebServer.read(routes, LIVENESS, ctx -> probe(ctx, LiveCluster::isAlive));
    WebServer.read(routes, READINESS, ctx -> probe(ctx, ApiRoutes::isReady));
    routes.post(
        API + "acknowledgements",
        ctx -> changes(ctx).addAcknowledgement(ctx, guard.user(ctx), guard.hasUserHeader()));
    routes.delete(
        API + "acknowledgements/{id}",
        ctx -> changes(ctx).endAcknowledgement(ctx, guard.user(ctx)));
    routes.post(
        API + "maintenance",
        ctx -> changes(ctx).addMaintenance(ctx, guard.user(ctx), guard.hasUserHeader()));
    routes.delete(
        API + "maintenance/{id}", ctx -> changes(ctx).endMaintenance(ctx, guard.user(ctx)));
  }

  private static void get(
      RoutesConfig routes, String path, Function<Context, JsonObject> document) {
    WebServer.read(routes, API + path, ctx -> WebServer.json(ctx, document.apply(ctx)));
  }

  private ClusterApi cluster(Context ctx) {
    String id = new QueryParameters(ctx).text("cluster");
    List<ClusterApi> all = clusters.get();
    List<String> ids = all.stream().map(one -> one.live().status().cluster().id()).toList();
    return all.get(id.isEmpty() ? 0 : ids.indexOf(QueryParameters.known(404, "cluster", id, ids)));
  }

  private StatusApi reading(Context ctx) {
    return cluster(ctx).reading();
  }

  private OperatorApi changes(Context ctx) {
    return cluster(ctx).changes();
  }

  private static boolean isQuick(Context ctx) {
    return new QueryParameters(ctx).text("quick").equals("true");
  }

  private void events(Context ctx) throws IOException {
    EventStream events = isQuick(ctx) ? cluster(ctx).quickEvents() : cluster(ctx).events();
    if (!events.serve(ctx.res(), ctx.method().equals(HandlerType.HEAD))) {
      throw new RequestException(503, "too many open event streams: poll /api/v1/status instead");
    }
  }

  private void badge(Context ctx) {
    String picture = reading(ctx).badge(new QueryParameters(ctx).text("component"));
    ctx.header("Cross-Origin-Resource-Policy", "cross-origin");
    ctx.contentType("image/svg+xml; charset=utf-8").result(picture);
  }

  /** Answers whether this program works for all clusters, regardless of their ratings. */
  private void health(Context ctx) {
    clusters.get().stream()
        .map(ClusterApi::reading)
        .map(StatusApi::health)
        .max(Comparator.comparing(Health::status).thenComparing(one -> !one.problem().isEmpty()))
        .orElseThrow()
        .answer(ctx);
  }

  /**
   * Answers a probe, which anybody may send, with nothing but a status code. Neither a source that
   * is down nor a full disk fails it: the page is needed most then, and a restart repairs neither.
   */
  private void probe(Context ctx, Predicate<LiveCluster> passes) {
    ctx.status(clusters.get().stream().map(ClusterApi::live).allMatch(passes) ? 200 : 503);
  }

  private static boolean isReady(LiveCluster live) {
    return live.isAlive() && live.summary().state() != Summary.State.STARTING;
  }

  /** Ends the live updates. */
  void close() {
    clusters.get().forEach(cluster -> cluster.events().close());
    clusters.get().forEach(cluster -> cluster.quickEvents().close());
  }
}
