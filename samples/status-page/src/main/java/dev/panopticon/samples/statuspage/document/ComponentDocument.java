package dev.panopticon.samples.statuspage.document;

import dev.panopticon.core.check.About;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.Dependency;
import dev.panopticon.core.cluster.Impact;
import dev.panopticon.core.insight.BlamePaths;
import dev.panopticon.core.insight.Difference;
import dev.panopticon.core.insight.WhatIf;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.samples.statuspage.json.JsonObject;
import dev.panopticon.samples.statuspage.summary.Advice;
import dev.panopticon.samples.statuspage.summary.ComponentText;
import dev.panopticon.samples.statuspage.summary.Summary;
import dev.panopticon.samples.statuspage.summary.Titles;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A component as JSON, with its dependencies, its dependents and its checks. */
public final class ComponentDocument {
  private final Summary summary;
  private final ClusterStatus status;
  private final ComponentStatus component;
  private final String id;

  private ComponentDocument(Summary summary, ComponentStatus component) {
    this.summary = summary;
    status = summary.status();
    this.component = component;
    id = component.component().id();
  }

  /** The past ratings of checks. */
  @FunctionalInterface
  public interface Past {
    /** Returns the last changes of a check, newest first. */
    List<JsonObject> of(String component, String check);
  }

  /**
   * Returns the document.
   *
   * @param component of the status
   * @param graphs the Prometheus server whose pages show the results of queries
   */
  public static JsonObject of(
      Summary summary,
      ComponentStatus component,
      StoredState stored,
      Optional<URI> graphs,
      Past past) {
    ComponentDocument document = new ComponentDocument(summary, component);
    List<JsonObject> checks = new ArrayList<>();
    for (CheckStatus check : component.checks()) {
      checks.add(
          CheckDocument.of(summary.round(), component, check, graphs)
              .with("history", past.of(document.id, check.check().id())));
    }
    Optional<Advice> advice = Advice.of(component, summary.status().causes());
    String consequence =
        advice
            .filter(any -> component.own() == Rating.CRITICAL)
            .map(Advice::consequence)
            .orElse("");
    return new ComponentRows(summary, stored)
        .row(component)
        .with("step", advice.map(CauseDocument::step))
        .with(
            "detail",
            consequence.isEmpty() ? ComponentText.sentence(summary, component) : consequence)
        .withAll(document.about())
        .with("depends", document.depends())
        .with("supports", document.supports())
        .with("takesDown", document.takesDown())
        .with("path", document.path())
        .with("checks", checks);
  }

  private JsonObject about() {
    About about = component.component().about();
    return JsonObject.of("description", about.description())
        .with("runbook", Titles.link(about.runbook()))
        .with("advice", Titles.advice(about.runbook()))
        .with("links", Links.of(about, status.at()));
  }

  private List<JsonObject> depends() {
    List<JsonObject> depends = new ArrayList<>();
    for (Dependency dependency : component.component().dependencies()) {
      depends.add(need(dependency.on(), dependency.impact().word()));
    }
    component
        .component()
        .group()
        .ifPresent(group -> group.members().forEach(m -> depends.add(need(m, MapDocument.MEMBER))));
    return depends;
  }

  private JsonObject need(String on, String impact) {
    return JsonObject.of("on", on)
        .with("impact", impact)
        .withAll(neighbour(on))
        .with("sentence", ComponentText.sentence(summary, status.component(on).orElseThrow()));
  }

  private List<JsonObject> supports() {
    List<JsonObject> supports = new ArrayList<>();
    for (Component other : status.cluster().components()) {
      for (Dependency dependency : other.dependencies()) {
        if (dependency.on().equals(id)) {
          supports.add(support(other, dependency.impact().word(), effect(dependency.impact())));
        }
      }
      if (other.group().filter(group -> group.members().contains(id)).isPresent()) {
        supports.add(support(other, MapDocument.MEMBER, "Includes it as a member."));
      }
    }
    return supports;
  }

  private JsonObject support(Component other, String impact, String sentence) {
    return JsonObject.of("component", other.id())
        .with("impact", impact)
        .withAll(neighbour(other.id()))
        .with("sentence", sentence);
  }

  private static String effect(Impact impact) {
    if (impact.equals(Impact.maybe())) {
      return "May need it.";
    }
    return switch (impact.passes(Rating.CRITICAL)) {
      case CRITICAL -> "Stops without it.";
      case UNKNOWN -> "Needs it.";
      case WARNING, HEALTHY -> "Keeps running without it.";
    };
  }

  private JsonObject neighbour(String other) {
    return JsonObject.of("title", Titles.of(status.cluster(), other))
        .with("rating", status.component(other).map(ComponentStatus::rating));
  }

  private List<JsonObject> takesDown() {
    ClusterStatus lost = status.whatIf(WhatIf.rating(id, Rating.CRITICAL));
    return Difference.between(status, lost).changes().stream()
        .filter(change -> !change.what().equals(id) && status.component(change.what()).isPresent())
        .map(change ->
            JsonObject.of("component", change.what())
                .with("before", change.before())
                .with("after", change.after()))
        .toList();
  }

  private List<JsonObject> path() {
    return BlamePaths.of(status).path(id).stream()
        .map(step ->
            JsonObject.of("component", step.component())
                .with("rating", step.rating())
                .with("impact", step.impact()))
        .toList();
  }
}
