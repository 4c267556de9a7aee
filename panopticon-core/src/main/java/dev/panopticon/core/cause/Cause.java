package dev.panopticon.core.cause;

import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.cluster.StatusSummary;
import dev.panopticon.core.insight.LostNode;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.text.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * A fault as people see it: a component, the source of samples, or all lost nodes together with the
 * root causes that they explain. Immutable and thread-safe.
 */
public final class Cause {
  /** The id of the lost nodes, which no component can have. */
  public static final String NODES = "lost_nodes";

  private static final int MAX_NAMED = 8;

  /** Names come from samples, so only plain ones may be part of a command. */
  private static final Pattern PLAIN = Pattern.compile("\\w[\\w.-]*");

  private final ClusterStatus status;
  private final StatusSummary sentences;
  private final List<RootCause> roots;
  private final List<LostNode> lost;

  private Cause(
      ClusterStatus status, StatusSummary sentences, List<RootCause> roots, List<LostNode> lost) {
    this.status = status;
    this.sentences = sentences;
    this.roots = roots;
    this.lost = lost;
  }

  /**
   * Returns the causes of a status, the worst first. Those with the same rating are in the order of
   * {@link ClusterStatus#rootCauses()}, in which lost nodes take the place of their first
   * component.
   */
  public static List<Cause> in(ClusterStatus status) {
    if (status.rootCauses().isEmpty()) {
      return List.of();
    }
    StatusSummary sentences = StatusSummary.of(status);
    List<LostNode> lost = LostNode.in(status);
    Set<String> onNodes = new HashSet<>(all(lost, LostNode::components));
    Set<String> explained = new HashSet<>(all(lost, LostNode::explains));
    List<RootCause> ofNodes =
        status.rootCauses().stream().filter(root -> explained.contains(root.id())).toList();
    Cause nodes = new Cause(status, sentences, ofNodes, lost);

    List<Cause> causes = new ArrayList<>();
    boolean areNodesListed = lost.isEmpty();
    for (RootCause root : status.rootCauses()) {
      if (!areNodesListed && onNodes.contains(root.id())) {
        areNodesListed = causes.add(nodes);
      }
      if (!explained.contains(root.id())) {
        causes.add(new Cause(status, sentences, List.of(root), List.of()));
      }
    }
    if (!areNodesListed) {
      causes.add(nodes);
    }
    causes.sort(Comparator.comparing(Cause::rating).reversed());
    return List.copyOf(causes);
  }

  /** Returns the id of the component, {@link RootCause#SOURCE} or {@link #NODES}. */
  public String id() {
    return isNodes() ? NODES : root().id();
  }

  /** Returns whether it stands for the lost nodes. */
  public boolean isNodes() {
    return !lost.isEmpty();
  }

  /** Returns whether it is the source of samples. */
  public boolean isSource() {
    return id().equals(RootCause.SOURCE);
  }

  /** Returns {@code nodes}, {@code source} or {@code component}. */
  public String kind() {
    return isNodes() ? "nodes" : isSource() ? "source" : "component";
  }

  /** Returns how bad it is. */
  public Rating rating() {
    return isNodes() ? lost.get(0).rating() : root().rating();
  }

  /** Returns the root causes that it stands for: one, or those that the lost nodes explain. */
  public List<RootCause> roots() {
    return roots;
  }

  /** Returns the lost nodes; empty for any other cause. */
  public List<LostNode> lost() {
    return lost;
  }

  /** Returns the names of the lost nodes. */
  public List<String> nodes() {
    return lost.stream().map(LostNode::node).toList();
  }

  /** Returns the id of the faulty component, or the ids of those that lost an instance. */
  public List<String> components() {
    return isNodes() ? all(lost, LostNode::components) : isSource() ? List.of() : List.of(id());
  }

  /** Returns the ids of the components whose faults are all due to this cause. */
  public List<String> explains() {
    return isNodes() ? all(lost, LostNode::explains) : components();
  }

  /** Returns the ids of the other components that suffer from it. */
  public List<String> affected() {
    if (!isNodes()) {
      return root().takesDown();
    }
    Set<String> components = new HashSet<>(components());
    return all(lost, LostNode::affected).stream().filter(id -> !components.contains(id)).toList();
  }

  /** Returns the start of its first fault; empty for the source, and without a history. */
  public Optional<Instant> since() {
    return components().stream()
        .flatMap(id -> status.component(id).flatMap(ComponentStatus::since).stream())
        .min(Comparator.naturalOrder());
  }

  /** Returns {@code node3 is gone}, for lost nodes. */
  public String gone() {
    return Text.list(nodes(), MAX_NAMED) + Text.plural(lost.size(), " is gone", " are gone");
  }

  /** Returns a sentence on what broke and where. */
  public String sentence() {
    if (!isNodes()) {
      return sentences.fault(root());
    }
    String instances = Text.plural(lost.size(), "an instance", "instances");
    return Text.visible(
        "%s, with %s of %s.".formatted(gone(), instances, Text.list(components(), MAX_NAMED)));
  }

  /** Returns a sentence on what changed just before it began; empty if nothing is known. */
  public String change() {
    return isNodes() ? "" : sentences.change(root());
  }

  /** Returns the first step against it; empty if there is none. */
  public String firstStep() {
    if (!isNodes()) {
      return sentences.firstStep(root());
    }
    String node = lost.get(0).node();
    return "First: %s. If it does not respond, restart it from its console."
        .formatted(PLAIN.matcher(node).matches() ? "`ssh " + node + " uptime`" : "log in to it");
  }

  /** Returns a sentence on its effects on other components; empty if there are none. */
  public String effects() {
    if (!isNodes()) {
      return sentences.effects(root());
    }
    return affected().isEmpty()
        ? ""
        : "This affects %s.".formatted(Text.list(affected(), MAX_NAMED));
  }

  /** Returns sentences on further faults of the component, or on the worst result of the loss. */
  public List<String> otherFaults() {
    return isNodes()
        ? roots.stream().limit(1).map(sentences::fault).toList()
        : sentences.otherFaults(root());
  }

  private RootCause root() {
    return roots.get(0);
  }

  private static List<String> all(List<LostNode> lost, Function<LostNode, List<String>> ids) {
    return lost.stream().map(ids).flatMap(List::stream).distinct().toList();
  }
}
