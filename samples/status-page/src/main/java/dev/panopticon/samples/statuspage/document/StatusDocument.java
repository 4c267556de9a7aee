package dev.panopticon.samples.statuspage.document;

import dev.panopticon.core.check.About;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.insight.FaultTolerance;
import dev.panopticon.core.watch.Since;
import dev.panopticon.core.watch.Subject;
import dev.panopticon.samples.statuspage.json.JsonObject;
import dev.panopticon.samples.statuspage.live.LiveCluster;
import dev.panopticon.samples.statuspage.live.RuleState;
import dev.panopticon.samples.statuspage.summary.Fact;
import dev.panopticon.samples.statuspage.summary.Headline;
import dev.panopticon.samples.statuspage.summary.Summary;
import dev.panopticon.samples.statuspage.summary.Symptom;
import dev.panopticon.samples.statuspage.summary.Titles;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The status that the page's API returns as JSON. The command line writes {@code StatusJson}. Later
 * versions may add keys, but never remove or change one.
 */
public final class StatusDocument {
  private static final int SCHEMA = 1;

  private StatusDocument() {}

  /** Returns the document of a round. */
  public static JsonObject of(
      LiveCluster live,
      Summary round,
      StoredState stored,
      Optional<FaultTolerance> tolerance,
      StatusCache cache) {
    CauseDocument causes = new CauseDocument(live.plan(), round, stored);
    Summary summary = round.openFirst(causes::isOpen);
    ClusterStatus status = summary.status();
    About about = status.cluster().about();
    RuleState rules = live.rules();

    Headline headline = Headline.of(summary);
    return JsonObject.of("schema", SCHEMA)
        .with("cluster", status.cluster().id())
        .with("labels", labels(status.cluster().labels()))
        .with("title", summary.title())
        .with("description", about.description())
        .with("runbook", Titles.link(about.runbook()))
        .with("links", Links.of(about, status.at()))
        .with("rating", status.rating())
        .with("state", summary.state())
        .with("sentence", headline.sentence())
        .with("service", status.service().word())
        .with("unmeasured", status.unmeasured())
        .with("users", summary.sentences().users())
        .with("symptom", Symptom.worst(status, id -> true).map(CheckDocument::symptom))
        .with("headlineSymptom", summary.symptom().map(CheckDocument::symptom))
        .with("facts", Fact.of(summary).stream().map(StatusDocument::fact).toList())
        .withAll(answer(headline, summary, rules, causes, tolerance))
        .withAll(since(summary.round().since(Subject.cluster())))
        .with("incident", stored.incident(summary).filter(id -> !status.rating().isHealthy()))
        .with("at", status.at())
        .with("now", live.now())
        .with("interval", live.interval())
        .with("took", live.took())
        .with("staleAfter", live.staleAfter())
        .with("problem", live.problem())
        .withAll(cache.lists(summary, stored, () -> lists(summary, stored, causes)))
        .with("source", SetupDocument.source(live, summary))
        .with("rules", SetupDocument.rules(rules))
        .with("remarks", Stream.concat(live.remarks().stream(), stored.remarks().stream()).toList())
        .withAll(stored.alerting())
        .with("survivedLosses", tolerance.map(FaultTolerance::survivedLosses).orElse(0))
        .with("survivedLossesKnown", tolerance.isPresent());
  }

  private static JsonObject lists(Summary summary, StoredState stored, CauseDocument causes) {
    ClusterStatus status = summary.status();
    ComponentRows rows = new ComponentRows(summary, stored);
    return JsonObject.of("causes", summary.causes().stream().map(causes::cause).toList())
        .with("lost", summary.lost().stream().map(causes::lost).toList())
        .with("rootCauses", status.rootCauses().stream().map(causes::rootCause).toList())
        .with("order", summary.order())
        .with("components", status.components().stream().map(rows::row).toList())
        .with("nodes", rows.nodes());
  }

  /** Returns the short form of the document: its causes, and what is needed to trust them. */
  public static JsonObject causes(LiveCluster live, Summary round, StoredState stored) {
    CauseDocument causes = new CauseDocument(live.plan(), round, stored);
    Summary summary = round.openFirst(causes::isOpen);
    return JsonObject.of("schema", SCHEMA)
        .with("cluster", summary.status().cluster().id())
        .with("rating", summary.status().rating())
        .with("state", summary.state())
        .with("sentence", Headline.of(summary).sentence())
        .with("unmeasured", summary.status().unmeasured())
        .with("at", summary.status().at())
        .with("now", live.now())
        .with("staleAfter", live.staleAfter())
        .with("causes", summary.causes().stream().map(causes::cause).toList());
  }

  /**
   * Returns the first sentences and the first step. Broken rules only lead if nothing else is
   * wrong.
   */
  private static JsonObject answer(
      Headline headline,
      Summary summary,
      RuleState rules,
      CauseDocument causes,
      Optional<FaultTolerance> tolerance) {
    JsonObject answer = JsonObject.of("verdict", headline.verdict());
    if (!rules.problems().isEmpty() && summary.status().rootCauses().isEmpty()) {
      return answer
          .with("headline", headline.verdict() + ", but new rules can’t be read")
          .with("detail", "Everything is healthy according to the previous rules.")
          .with("step", CauseDocument.step(causes.forRules()));
    }
    return answer
        .with("headline", headline.text())
        .with("detail", Headline.detail(summary, tolerance))
        .with(
            "step",
            summary.causes().stream().findFirst().flatMap(causes::advice).map(CauseDocument::step));
  }

  private static JsonObject fact(Fact fact) {
    return JsonObject.of("label", fact.label()).with("text", fact.text());
  }

  /** Returns the nodes of a round. */
  public static JsonObject nodes(Summary summary, StoredState stored) {
    return JsonObject.of("nodes", new ComponentRows(summary, stored).nodes());
  }

  static JsonObject labels(Map<String, String> labels) {
    JsonObject json = JsonObject.empty();
    for (Map.Entry<String, String> label : labels.entrySet()) {
      json = json.with(label.getKey(), label.getValue());
    }
    return json;
  }

  /** Returns the properties that tell the start of a rating. */
  static JsonObject since(Optional<Since> since) {
    return JsonObject.of("since", since.map(known -> known.at().truncatedTo(ChronoUnit.MILLIS)))
        .with("sinceStart", since.filter(Since::isFirstSeen).isPresent());
  }
}
