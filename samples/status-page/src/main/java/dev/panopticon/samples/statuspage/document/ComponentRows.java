package dev.panopticon.samples.statuspage.document;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.LinkKind;
import dev.panopticon.core.insight.Distances;
import dev.panopticon.core.rating.Vote;
import dev.panopticon.core.watch.Subject;
import dev.panopticon.samples.statuspage.json.JsonObject;
import dev.panopticon.samples.statuspage.summary.ComponentText;
import dev.panopticon.samples.statuspage.summary.Headline;
import dev.panopticon.samples.statuspage.summary.Nodes;
import dev.panopticon.samples.statuspage.summary.Summary;
import dev.panopticon.samples.statuspage.summary.Titles;
import dev.panopticon.samples.statuspage.summary.Traffic;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The properties of components that all documents have, and the nodes, as JSON. */
final class ComponentRows {
  /** Up to this many nodes have a column each. */
  private static final int MAX_COLUMNS = 8;

  private static final String ALL_STACKS = "all";

  private final Summary summary;
  private final StoredState stored;
  private final Distances distances;
  private final Nodes nodes;
  private final Set<ComponentStatus> front;
  private final Set<String> families;
  private final boolean hasSeveralStacks;

  ComponentRows(Summary summary, StoredState stored) {
    this.summary = summary;
    this.stored = stored;
    distances = Distances.ofInstances(summary.status());
    nodes = new Nodes(summary);
    front = Set.copyOf(Headline.front(summary.status()));
    Cluster cluster = summary.status().cluster();
    families = cluster.discovery().map(found -> found.members().keySet()).orElse(Set.of());
    hasSeveralStacks =
        cluster.components().stream()
                .flatMap(one -> one.stacks().stream())
                .filter(stack -> !stack.equals(ALL_STACKS))
                .distinct()
                .count()
            > 1;
  }

  JsonObject row(ComponentStatus status) {
    Component component = status.component();
    String id = component.id();
    return JsonObject.of("id", id)
        .with("title", Titles.of(component.about(), id))
        .with("rating", status.rating())
        .with("own", status.own())
        .with("role", status.role().word())
        .with("service", status.service().word())
        .with("recovering", status.isRecovering())
        .with("blind", ComponentText.isBlind(status))
        .with("removed", status.isRemoved())
        .with("explainedBy", status.explainedBy())
        .with("link", status.link().map(LinkKind::word))
        .with("because", status.because())
        .with("maintenance", stored.maintenance(id))
        .with(
            "acknowledgement",
            stored.acknowledgement(List.of(id)).filter(given -> !status.rating().isHealthy()))
        .with("distance", DistanceText.ofComponent(distances.component(id), status.rating()))
        .withAll(StatusDocument.since(summary.round().since(Subject.component(id))))
        .with("headline", ComponentText.headline(status))
        .with("sentence", ComponentText.sentence(summary, status))
        .with("group", heading(component))
        .with(
            "traffic",
            Traffic.of(status).filter(any -> summary.state() == Summary.State.RATED).orElse(""))
        .with("labels", StatusDocument.labels(summary.status().cluster().labelsOf(id)))
        .with("worst", CheckDocument.worst(status))
        .with("needs", ComponentText.needs(component))
        .with("front", front.contains(status))
        .with("nodes", cells(id))
        .with(
            "checks",
            status.checks().stream()
                .map(check -> CheckDocument.brief(summary.round(), status, check))
                .toList());
  }

  /** A written group wins over the stack. The id of a family is only the default of its members. */
  private String heading(Component component) {
    String group = component.displayGroup();
    List<String> stacks = component.stacks();
    boolean isWritten = !group.isEmpty() && !families.contains(group);
    if (isWritten || !hasSeveralStacks || stacks.isEmpty()) {
      return group;
    }
    return stacks.size() > 1 || stacks.contains(ALL_STACKS) ? "Shared" : stacks.get(0);
  }

  private List<JsonObject> cells(String component) {
    List<JsonObject> cells = new ArrayList<>();
    if (nodes.ratings().size() <= MAX_COLUMNS) {
      nodes
          .of(component)
          .forEach((node, cell) ->
              cells.add(
                  JsonObject.of("node", node)
                      .with("rating", cell.rating())
                      .with("vote", cell.isSilent() ? Vote.SILENT.word() : cell.rating().word())));
    }
    return cells;
  }

  List<JsonObject> nodes() {
    Set<String> lost = Set.copyOf(summary.lostNames());
    List<JsonObject> all = new ArrayList<>();
    nodes
        .ratings()
        .forEach((node, rating) ->
            all.add(
                JsonObject.of("node", node)
                    .with("rating", rating)
                    .with("lost", lost.contains(node))
                    .with("zone", nodes.zone(node))));
    return all;
  }
}
