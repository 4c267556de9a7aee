package dev.panopticon.samples.statuspage.web;

import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.watch.AcknowledgedFaults;
import dev.panopticon.samples.statuspage.archive.AcknowledgementRepository.Acknowledgement;
import dev.panopticon.samples.statuspage.archive.Archive;
import dev.panopticon.samples.statuspage.archive.MaintenanceRepository.Period;
import dev.panopticon.samples.statuspage.archive.MaintenanceRepository.Window;
import dev.panopticon.samples.statuspage.document.IncidentDocument;
import dev.panopticon.samples.statuspage.document.WhatIfDocument;
import dev.panopticon.samples.statuspage.json.JsonBody;
import dev.panopticon.samples.statuspage.json.JsonObject;
import dev.panopticon.samples.statuspage.live.LiveCluster;
import dev.panopticon.samples.statuspage.summary.Summary;
import io.javalin.http.Context;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The part of the API that adds and ends acknowledgements and maintenance. Thread-safe. */
public final class OperatorApi {
  private static final Duration MAX_DURATION = Duration.ofDays(366);
  private static final Duration ACKNOWLEDGED_FOR = Duration.ofHours(4);

  private final LiveCluster live;
  private final Archive archive;
  private final Runnable changed;

  /**
   * Creates this part of the API.
   *
   * @param changed runs after each change
   */
  public OperatorApi(LiveCluster live, Archive archive, Runnable changed) {
    this.live = live;
    this.archive = archive;
    this.changed = changed;
  }

  /** Returns whether a path belongs to this part, which has no GET requests. */
  static boolean isPath(String path) {
    return path.matches("/api/v1/(acknowledgements|maintenance)(/[^/]*)?");
  }

  void addAcknowledgement(Context ctx, String user, boolean isFromProxy) {
    created(ctx, body -> acknowledge(body, user, isFromProxy));
  }

  void endAcknowledgement(Context ctx, String user) {
    deleted(ctx, archive.acknowledgements().end(id(ctx), live.now(), orSomebody(user)));
  }

  void addMaintenance(Context ctx, String user, boolean isFromProxy) {
    created(ctx, body -> maintain(body, user, isFromProxy));
  }

  void endMaintenance(Context ctx, String user) {
    deleted(ctx, archive.maintenance().end(id(ctx), live.now(), orSomebody(user)));
  }

  private static String orSomebody(String user) {
    return user.isEmpty() ? "Somebody" : user;
  }

  private static String by(JsonBody body, String user, boolean isFromProxy) {
    if (isFromProxy) {
      return user;
    }
    return user.isEmpty() ? body.required("by") : body.given("by").orElse(user);
  }

  /**
   * A script may act on behalf of a person, but the incident record also keeps the script's login.
   */
  private static String actor(String by, String user) {
    return user.isEmpty() || user.equals(by) ? by : "%s (signed in as %s)".formatted(by, user);
  }

  private void created(Context ctx, Function<JsonBody, JsonObject> make) {
    String type = ctx.contentType();
    if (type == null || !type.matches("application/json(;.*)?")) {
      throw new RequestException(415, "send the body as application/json");
    }
    try {
      WebServer.json(ctx, make.apply(JsonBody.read(ctx.body())));
    } catch (IllegalArgumentException wrong) {
      throw new RequestException(400, "the body is wrong: " + wrong.getMessage());
    }
    changed.run();
    ctx.status(201);
  }

  private void deleted(Context ctx, boolean wasThere) {
    if (!wasThere) {
      throw new RequestException(404, "unknown id: it may have ended already");
    }
    changed.run();
    ctx.status(204);
  }

  private static long id(Context ctx) {
    String text = ctx.pathParam("id");
    if (!text.matches("[0-9]{1,18}")) {
      throw new RequestException(404, "unknown id '%s': must be a number".formatted(text));
    }
    return Long.parseLong(text);
  }

  private JsonObject acknowledge(JsonBody body, String user, boolean isFromProxy) {
    body.requireOnly(Set.of("cause", "component", "by", "comment", "hours", "seen"));
    Optional<String> cause = body.given("cause");
    if (cause.isPresent() == body.given("component").isPresent()) {
      throw new IllegalArgumentException("either cause or component is required, not both");
    }
    List<String> components =
        cause.map(this::roots).orElseGet(() -> List.of(component(body.required("component"))));
    Instant now = live.now();
    Instant until = now.plus(body.given("hours").map(OperatorApi::hours).orElse(ACKNOWLEDGED_FOR));
    String by = by(body, user, isFromProxy);
    Summary summary = live.summary();
    if (summary.state() == Summary.State.STARTING
        || components.stream().noneMatch(summary::isTroubled)) {
      throw new RequestException(
          409,
          "%s is healthy or not rated yet, so it cannot be acknowledged; try again while it fails"
              .formatted(components.get(0)));
    }
    AcknowledgedFaults faults = faults(summary, components, body);
    Acknowledgement added =
        new Acknowledgement(
            0, faults.components(), by, body.text("comment"), now, Optional.of(until), false);
    return IncidentDocument.acknowledgement(
        archive.acknowledgements().add(added, faults, actor(by, user)));
  }

  /** Returns the faults that the person saw, who may have opened the form some rounds ago. */
  private static AcknowledgedFaults faults(
      Summary summary, List<String> components, JsonBody body) {
    ClusterStatus status = summary.status();
    Optional<Instant> seen =
        body.given("seen")
            .map(text -> QueryParameters.instant("seen", text))
            .filter(status.at()::isAfter);
    if (seen.isPresent()
        && AcknowledgedFaults.of(summary.round(), components, seen.get()).isExceededBy(status)) {
      throw new RequestException(
          409, "the fault has become worse in the meantime: look at it again, then acknowledge it");
    }
    AcknowledgedFaults outage =
        AcknowledgedFaults.withEffects(summary.round(), components, seen.orElse(status.at()));
    // An effect that has become worse since the person looked must keep its alert.
    List<String> covered = new ArrayList<>(outage.components());
    covered.removeAll(
        outage.exceeded(status).stream().filter(id -> !components.contains(id)).toList());
    return AcknowledgedFaults.of(summary.round(), covered, status.at());
  }

  private List<String> roots(String id) {
    return live.detailed().causes().stream()
        .filter(cause -> cause.id().equals(id))
        .findFirst()
        .map(Summary::acknowledged)
        .orElseThrow(() ->
            new RequestException(409, "'%s' is not a cause now: it may have ended".formatted(id)));
  }

  private static Duration hours(String text) {
    if (text.matches("[0-9]{1,4}(\\.[0-9]{1,3})?")) {
      Duration time = Duration.ofMillis(Math.round(Double.parseDouble(text) * 3_600_000));
      if (!time.isZero() && time.compareTo(MAX_DURATION) <= 0) {
        return time;
      }
    }
    throw new IllegalArgumentException(
        "hours must be above 0 and at most %d, was '%s'".formatted(MAX_DURATION.toHours(), text));
  }

  private JsonObject maintain(JsonBody body, String user, boolean isFromProxy) {
    body.requireOnly(Set.of("component", "node", "from", "to", "by", "comment"));
    Optional<String> component = body.given("component");
    Optional<String> node = body.given("node");
    if (component.isPresent() == node.isPresent()) {
      throw new IllegalArgumentException("either component or node is required, not both");
    }
    component.ifPresent(this::component);
    List<String> nodes = WhatIfDocument.nodesAndVoters(live.detailed().status());
    node.ifPresent(name -> QueryParameters.known(404, "node", name, nodes));
    Window window =
        new Window(
            0, component, node, period(body), by(body, user, isFromProxy), body.text("comment"));
    return IncidentDocument.maintenance(
        archive.maintenance().add(window, actor(window.by(), user)), live.now());
  }

  private Period period(JsonBody body) {
    Instant from =
        body.given("from").map(text -> QueryParameters.instant("from", text)).orElseGet(live::now);
    Instant to = QueryParameters.instant("to", body.required("to"));
    if (!to.isAfter(from) || !to.isAfter(live.now())) {
      throw new IllegalArgumentException("to must be later than from, and in the future");
    }
    if (Duration.between(from, to).compareTo(MAX_DURATION) > 0) {
      throw new IllegalArgumentException("maintenance must end within a year");
    }
    return new Period(from, to);
  }

  private String component(String id) {
    ClusterStatus status = live.status();
    return QueryParameters.known(404, "component", id, WhatIfDocument.components(status));
  }
}
