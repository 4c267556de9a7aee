package dev.panopticon.samples.statuspage.document;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.Change;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.insight.Difference;
import dev.panopticon.core.insight.WhatIf;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.samples.statuspage.json.JsonObject;
import dev.panopticon.samples.statuspage.summary.Headline;
import dev.panopticon.samples.statuspage.summary.Summary;
import dev.panopticon.samples.statuspage.summary.Titles;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** The current status, and that without some nodes or with some components critical, as JSON. */
public final class WhatIfDocument {
  private WhatIfDocument() {}

  /**
   * Returns the document.
   *
   * @param nodes the lost nodes; an unknown one makes the result unknown at best
   * @param critical the ids of critical components of the cluster
   */
  public static JsonObject of(Summary summary, List<String> nodes, List<String> critical) {
    ClusterStatus status = summary.status();
    List<Change> changes = new ArrayList<>();
    if (!nodes.isEmpty()) {
      changes.add(WhatIf.without(nodes.toArray(String[]::new)));
    }
    critical.forEach(id -> changes.add(WhatIf.rating(id, Rating.CRITICAL)));
    ClusterStatus then = status.whatIf(changes.toArray(Change[]::new));
    Difference difference = Difference.between(status, then);
    Headline actual = Headline.of(summary);
    // Before the first round, an unknown rating is not the fault of the source.
    boolean isPending =
        summary.state() == Summary.State.STARTING && then.rating() == Rating.UNKNOWN;
    Headline hypothetical =
        changes.isEmpty() || isPending ? actual : Headline.of(then, summary.source());
    return JsonObject.of("actual", outcome(difference.actual(), actual))
        .with("hypothetical", outcome(difference.hypothetical(), hypothetical))
        .with("changes", difference.changes().stream().map(WhatIfDocument::change).toList())
        .with("notSimulated", then.scenario().remarks())
        .with("nodes", nodes(status))
        .with("pods", pods(status))
        .with("components", components(status));
  }

  private static JsonObject outcome(ClusterStatus status, Headline headline) {
    return JsonObject.of("rating", status.rating())
        .with("sentence", headline.sentence())
        .with("components", status.components().stream().map(WhatIfDocument::component).toList());
  }

  private static JsonObject component(ComponentStatus component) {
    String id = component.component().id();
    return JsonObject.of("id", id)
        .with("title", Titles.of(component.component().about(), id))
        .with("rating", component.rating());
  }

  private static JsonObject change(Difference.Changed change) {
    return JsonObject.of("what", change.what())
        .with("before", change.before())
        .with("after", change.after());
  }

  private static List<JsonObject> pods(ClusterStatus status) {
    return status.pods().entrySet().stream()
        .sorted(Map.Entry.comparingByValue())
        .map(pod -> JsonObject.of("host", pod.getKey()).with("name", pod.getValue()))
        .toList();
  }

  /** Returns the names of the hosts with samples. */
  public static List<String> nodes(ClusterStatus status) {
    String label = status.cluster().hostLabel();
    TreeSet<String> hosts = new TreeSet<>();
    for (Answer answer : status.scenario().snapshot().answers().values()) {
      if (answer instanceof Answer.Samples all) {
        all.samples().forEach(sample -> hosts.add(Voters.host(sample.labels(), label)));
      }
    }
    hosts.remove("");
    return List.copyOf(hosts);
  }

  /** Returns the names of the hosts with samples, and of all expected voters. */
  public static List<String> nodesAndVoters(ClusterStatus status) {
    TreeSet<String> names = new TreeSet<>(nodes(status));
    for (ComponentStatus component : status.components()) {
      for (CheckStatus check : component.checks()) {
        check.voters().forEach(voter -> names.add(voter.voter()));
      }
    }
    names.remove("");
    return List.copyOf(names);
  }

  /** Returns the ids of the components. */
  public static List<String> components(ClusterStatus status) {
    return status.cluster().components().stream().map(Component::id).toList();
  }
}
