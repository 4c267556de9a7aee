package dev.panopticon.samples.statuspage.document;

import dev.panopticon.core.check.About;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.insight.LostNode;
import dev.panopticon.core.watch.Since;
import dev.panopticon.core.watch.Subject;
import dev.panopticon.samples.statuspage.json.JsonObject;
import dev.panopticon.samples.statuspage.live.LiveCluster;
import dev.panopticon.samples.statuspage.summary.Advice;
import dev.panopticon.samples.statuspage.summary.ComponentText;
import dev.panopticon.samples.statuspage.summary.Summary;
import dev.panopticon.samples.statuspage.summary.Titles;
import dev.panopticon.samples.statuspage.summary.Words;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The causes and lost nodes of a status as JSON, each with its start and its first step. */
final class CauseDocument {
  private final LiveCluster.Plan plan;
  private final Summary summary;
  private final StoredState stored;

  CauseDocument(LiveCluster.Plan plan, Summary summary, StoredState stored) {
    this.plan = plan;
    this.summary = summary;
    this.stored = stored;
  }

  /** Returns a cause in the few properties that a list needs. */
  JsonObject brief(Cause cause) {
    return JsonObject.of("id", cause.id())
        .with("headline", summary.headline(cause))
        .with("rating", cause.rating())
        .with("acknowledgement", acknowledgement(cause))
        .with("maintenance", maintenance(cause));
  }

  /** Returns whether a cause is neither acknowledged nor in maintenance. */
  boolean isOpen(Cause cause) {
    return acknowledgement(cause).isEmpty() && maintenance(cause).isEmpty();
  }

  Optional<JsonObject> acknowledgement(Cause cause) {
    return stored.acknowledgement(Summary.acknowledged(cause));
  }

  private Optional<JsonObject> maintenance(Cause cause) {
    return cause.isNodes()
        ? stored.maintenanceOfNodes(summary.lostNames())
        : stored.maintenance(cause.id());
  }

  JsonObject cause(Cause cause) {
    return brief(cause)
        .with("kind", cause.kind())
        .with("detail", summary.detail(cause))
        .with("reason", cause.reason())
        .with("change", cause.change())
        .with("changedAt", cause.changedAt())
        .withAll(StatusDocument.since(since(cause)))
        .with("blame", summary.blame(cause))
        .with("why", cause.why())
        .with("nodes", cause.nodes())
        .with("components", cause.components())
        .with("affected", cause.affected())
        .with("worst", summary.worst(cause).flatMap(CheckDocument::worst))
        .with("step", advice(cause).map(CauseDocument::step));
  }

  JsonObject lost(LostNode lost) {
    return JsonObject.of("node", lost.node())
        .with("rating", lost.rating())
        .withAll(StatusDocument.since(since(lost)))
        .with("components", lost.components())
        .with("affected", lost.affected())
        .with("explains", lost.explains());
  }

  JsonObject rootCause(RootCause cause) {
    Cluster cluster = summary.status().cluster();
    return JsonObject.of("id", cause.id())
        .with("title", Titles.of(cluster, cause.id()))
        .with("rating", cause.rating())
        .with("reasons", cause.reasons())
        .with("fault", summary.sentences().fault(cause))
        .with("firstStep", summary.sentences().firstStep(cause))
        .with("effects", summary.sentences().effects(cause))
        .with("reaches", cause.takesDown())
        .with(
            "runbook",
            cluster.component(cause.id()).map(one -> Titles.link(one.about().runbook())).orElse(""))
        .with("acknowledgement", stored.acknowledgement(List.of(cause.id())))
        .withAll(StatusDocument.since(summary.round().since(cause)))
        .with(
            "lost",
            summary.lost().stream()
                .filter(lost -> lost.explains().contains(cause.id()))
                .map(LostNode::node)
                .toList());
  }

  private Optional<Since> since(Cause cause) {
    return cause.isNodes()
        ? summary.lost().stream()
            .flatMap(lost -> since(lost).stream())
            .min(Comparator.comparing(Since::at))
        : summary.round().since(cause.roots().get(0));
  }

  /** Where the archive does not know it, the last change of the node's components stands in. */
  private Optional<Since> since(LostNode lost) {
    Optional<Since> changed =
        lost.components().stream()
            .flatMap(id -> summary.round().since(Subject.component(id)).stream())
            .max(Comparator.comparing(Since::at));
    Instant gone = stored.lostSince().get(lost.node());
    return gone == null
            || changed.filter(since -> since.at().toEpochMilli() == gone.toEpochMilli()).isPresent()
        ? changed
        : Optional.of(new Since(gone, false));
  }

  /** Returns the first step against a cause. */
  Optional<Advice> advice(Cause cause) {
    if (cause.isSource() && summary.status().cluster().queries().isEmpty()) {
      return Optional.of(forRules());
    }
    if (cause.isSource()) {
      return summary.refused().isEmpty()
          ? plan.polled().server().map(Links::server).map(this::forServer)
          : Optional.of(forQuery());
    }
    ComponentStatus component = summary.worst(cause).orElseThrow();
    if (cause.isNodes() || component.isRecovering() || ComponentText.isBlind(component)) {
      // The runbook is for a fault of the system itself.
      return Advice.of(new About("", "", cause.firstStep(), Map.of()), About.nothing());
    }
    return component.worst().filter(CheckStatus::isRejected).isPresent()
        ? Optional.of(forQuery())
        : Advice.of(component, List.of(cause));
  }

  private Advice forServer(String address) {
    if (summary.state() == Summary.State.NO_DATA || summary.sourceError().isEmpty()) {
      return new Advice(
          "grep job_name /etc/prometheus/prometheus.yml",
          "Run it on the Prometheus host, and check that it is the right server. This page queries"
              + " `"
              + address
              + "`.",
          "",
          "");
    }
    return Advice.run(
        "curl ",
        address,
        "/-/ready",
        "“%s”, retried every %s."
            .formatted(summary.sourceError(), Words.duration(plan.interval().plusMillis(999))));
  }

  private Advice forQuery() {
    String then = "Correct the query in the rule file. The page reloads the rules automatically.";
    String check = forRules().command();
    return plan.feed()
        .server()
        .filter(any -> !check.isEmpty())
        .map(server -> Advice.run(check + " --prometheus ", Links.server(server), "", then))
        .orElse(new Advice(check, then, "", ""));
  }

  /** Returns the first step against a mistake in the rules. */
  Advice forRules() {
    return Advice.run(
        "panopticon check ",
        plan.file().toString(),
        "",
        "Correct the rule file. The page loads the new rules as soon as they are valid.");
  }

  static JsonObject step(Advice advice) {
    return JsonObject.of("command", advice.command())
        .with("then", advice.then())
        .with("consequence", advice.consequence())
        .with("runbook", advice.runbook());
  }
}
