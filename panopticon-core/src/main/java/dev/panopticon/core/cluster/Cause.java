package dev.panopticon.core.cluster;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.Meaning;
import dev.panopticon.core.cluster.LostNodeFinder.Loss;
import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.evidence.RecentChange;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.rating.Rating;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One reason why a cluster is not healthy: a faulty component, the source of samples, or the lost
 * nodes. All lost nodes are one cause, which includes the faults that they explain. So are the
 * components that have the same {@link Reason} on one node, such as its drain, or that one quota
 * refuses. Immutable and thread-safe.
 *
 * <pre>{@code
 * for (Cause cause : status.causes()) {
 *   log(cause.sentence()); // node3 is gone, with an instance of web, db.
 *   log(cause.firstStep()); // First: `ssh node3 uptime`. If it does not respond, ...
 * }
 * }</pre>
 *
 * <p>The sentences are meant for people, and their wording may change in any release. Each is one
 * line, in which control characters are escaped. A cause belongs to one status; use {@link #id()}
 * to recognize it in the next.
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
  private final List<Loss> lost;

  private Cause(
      ClusterStatus status, StatusSummary sentences, List<RootCause> roots, List<Loss> lost) {
    this.status = status;
    this.sentences = sentences;
    this.roots = roots;
    this.lost = lost;
  }

  static List<Cause> in(ClusterStatus status) {
    List<Loss> lost = LostNodeFinder.find(status);
    if (status.rootCauses().isEmpty() && lost.isEmpty()) {
      return List.of();
    }
    StatusSummary sentences = StatusSummary.of(status);
    Set<String> onNodes = new HashSet<>(all(lost, Loss::components));
    Set<String> explained = new HashSet<>(all(lost, Loss::explains));
    List<RootCause> ofNodes =
        status.rootCauses().stream().filter(root -> explained.contains(root.id())).toList();
    Cause nodes = new Cause(status, sentences, ofNodes, lost);

    List<Cause> causes = new ArrayList<>();
    boolean areNodesListed = lost.isEmpty();
    for (RootCause root : status.rootCauses()) {
      if (!areNodesListed && (onNodes.contains(root.id()) || nodes.comesBefore(root))) {
        areNodesListed = causes.add(nodes);
      }
      if (!explained.contains(root.id())) {
        List<RootCause> same =
            withSameReason(root, status).filter(one -> !explained.contains(one.id())).toList();
        same.forEach(one -> explained.add(one.id()));
        causes.add(new Cause(status, sentences, same, List.of()));
      }
    }
    if (!areNodesListed) {
      causes.add(nodes);
    }
    causes.sort(Comparator.comparing(Cause::rating).reversed());
    return List.copyOf(causes);
  }

  /** Lost nodes come first among equally bad causes, unless they are much older. */
  private boolean comesBefore(RootCause other) {
    Optional<Instant> limit = since().map(start -> start.plus(status.cluster().together()));
    return status
        .component(other.id())
        .filter(
            one -> limit.isEmpty() || one.since().filter(limit.orElseThrow()::isBefore).isEmpty())
        .isPresent();
  }

  private static Stream<RootCause> withSameReason(RootCause root, ClusterStatus status) {
    Optional<String> reason = sharedReason(root, status);
    return reason.isEmpty()
        ? Stream.of(root)
        : status.rootCauses().stream().filter(other -> sharedReason(other, status).equals(reason));
  }

  private static Optional<String> sharedReason(RootCause root, ClusterStatus status) {
    return status
        .component(root.id())
        .flatMap(ComponentStatus::reason)
        .flatMap(FoundReason::shared);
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
    if (isNodes()) {
      return lost.get(0).rating();
    }
    return takesAddressDown() ? Rating.CRITICAL : root().rating();
  }

  /** A service that has stopped on one of its machines is no reserve if a probe fails for it. */
  private boolean takesAddressDown() {
    Diagnosis diagnosis = status.diagnosis();
    return root().rating() == Rating.WARNING
        && diagnosis.decidingFaults(id()).stream().anyMatch(Trouble::hasStoppedContainers)
        && diagnosis
            .linksFrom(Set.of(id()))
            .anyMatch(link -> link.fault().isOfProbe() && link.fault().isCritical());
  }

  /** Returns the root causes that it stands for. There is one, unless nodes explain them. */
  public List<RootCause> roots() {
    return roots;
  }

  /** Returns a separate cause for each lost node, the worst first; empty for any other cause. */
  public List<Cause> byNode() {
    return lost.stream().map(this::only).toList();
  }

  private Cause only(Loss node) {
    List<RootCause> explained =
        roots.stream().filter(root -> node.explains().contains(root.id())).toList();
    return new Cause(status, sentences, explained, List.of(node));
  }

  /** Returns the names of the lost nodes; empty for any other cause. */
  public List<String> nodes() {
    return lost.stream().map(Loss::node).toList();
  }

  /** Returns the ids of the faulty components, or of those that lost an instance. */
  public List<String> components() {
    return isNodes()
        ? all(lost, Loss::components)
        : isSource() ? List.of() : roots.stream().map(RootCause::id).toList();
  }

  /** Returns the ids of the components whose faults are all due to this cause. */
  public List<String> explains() {
    return isNodes() ? all(lost, Loss::explains) : components();
  }

  /** Returns the ids of the other components that suffer from it. */
  public List<String> affected() {
    Set<String> components = new HashSet<>(components());
    Stream<String> reached =
        isNodes()
            ? all(lost, Loss::affected).stream()
            : roots.stream().flatMap(root -> root.takesDown().stream()).distinct();
    return reached.filter(id -> !components.contains(id)).toList();
  }

  /**
   * Returns the ids of the components whose symptoms show what this cause does to users. A proxy or
   * probe, or one that also suffers from another cause, is only included if there are no others.
   */
  public List<String> harmed() {
    List<String> own = components();
    List<ComponentStatus> all =
        Stream.concat(own.stream(), affected().stream())
            .flatMap(id -> status.component(id).stream())
            .filter(one ->
                own.contains(one.component().id()) || !Collections.disjoint(own, one.explainedBy()))
            .filter(one ->
                one.service() == ServiceState.FAILING || one.service() == ServiceState.DEGRADED)
            .toList();
    List<ComponentStatus> alone =
        all.stream()
            .filter(one -> own.containsAll(one.explainedBy()))
            .filter(one -> own.contains(one.component().id()) || one.role() != Role.ROOT_CAUSE)
            .toList();
    List<Component> harmed =
        (alone.isEmpty() ? all : alone).stream().map(ComponentStatus::component).toList();
    List<Component> services = harmed.stream().filter(one -> !one.position().isEntrance()).toList();
    return (services.isEmpty() ? harmed : services).stream().map(Component::id).toList();
  }

  /**
   * Returns {@linkplain StatusSummary#users() how users are affected} by this cause. The result is
   * empty if that is not measured, or if only other causes harm them.
   */
  public String users() {
    return sentences.users(checksOf(Set.copyOf(harmed())));
  }

  /**
   * Selects the checks of some components that fail because of this cause. A proxy may fail for
   * several causes at once, and a check that they share does not show what one of them does.
   */
  private BiPredicate<String, CheckStatus> checksOf(Set<String> ids) {
    List<String> own = components();
    return (id, check) -> {
      if (!ids.contains(id)) {
        return false;
      }
      List<String> causes = status.diagnosis().causes(id, fault -> check.equals(fault.check()));
      boolean isProxy =
          status.component(id).orElseThrow().component().position().kind() == Kind.PROXY;
      return own.contains(id)
          || own.containsAll(causes)
          || (!isProxy && !Collections.disjoint(own, causes));
    };
  }

  /**
   * Returns the start of its first fault. The result is empty for the source, and for a status that
   * was computed from a single snapshot.
   */
  public Optional<Instant> since() {
    return components().stream()
        .flatMap(id -> status.component(id).flatMap(ComponentStatus::since).stream())
        .min(Comparator.naturalOrder());
  }

  /**
   * Returns the title of a page: what users suffer, followed by the broken part. An example is
   * {@code 24 % of the requests to shop fail; PostgreSQL has no primary.} If the connection is only
   * {@linkplain LinkKind#GUESSED guessed}, the part is said to fail at the same time. If nobody is
   * hurt yet, or only the broken part itself, this is the {@link #sentence()}.
   */
  public String title() {
    Set<String> ids = new HashSet<>(components());
    ids.addAll(affected());
    Harm harm = isSource() ? null : Harm.among(checksOf(ids), status).orElse(null);
    if (harm == null
        || (!isNodes() && harm.id().equals(id()))
        || sentence().startsWith(sentences.describe(harm))) { // a copy of the proxy's check
      return sentence();
    }
    LinkSentences links = sentences.links();
    List<RootCause> guesses = new ArrayList<>(links.guesses(harm.component()));
    if (!isNodes() && guesses.remove(root())) {
      guesses.add(0, root());
      return sentences.describe(harm) + "; " + links.beside(harm.component(), guesses);
    }
    return sentences.describe(harm) + "; " + (isNodes() ? sentence() : links.fault().apply(root()));
  }

  /**
   * Returns the ids of the other components that suffer from it, without those for which that is
   * only {@linkplain LinkKind#GUESSED guessed}.
   *
   * @hidden
   */
  public List<String> surelyAffected() {
    List<String> ids = roots.stream().map(RootCause::id).toList();
    return affected().stream().filter(other -> !sentences.links().isGuess(ids, other)).toList();
  }

  /** Returns a sentence on what broke and where. */
  public String sentence() {
    if (!isNodes()) {
      return sentences.fault(root());
    }
    String instances = Text.plural(lost.size(), "an instance", "instances");
    String state = status.nodes().describe(nodes(), names -> Text.list(names, MAX_NAMED));
    return Text.visible(
        "%s, with %s of %s.".formatted(state, instances, Text.list(components(), MAX_NAMED)));
  }

  /**
   * Returns why the component fails, such as {@code its container app is OOMKilled}. The {@link
   * #sentence()} includes this clause. It is empty if no {@link Reason} applies, or if none was
   * {@linkplain ClusterStatus#withReasons looked up}.
   */
  public String reason() {
    return status
        .component(id())
        .flatMap(ComponentStatus::reason)
        .map(FoundReason::fault)
        .orElse("");
  }

  /**
   * Returns a sentence on what changed just before it began; empty if nothing is known. Without a
   * change of its own, this can be a harmless one of an affected service, which the user need not
   * roll back.
   */
  public String change() {
    String own = isNodes() ? "" : sentences.change(root());
    return own.isEmpty()
        ? harmlessChange().flatMap(one -> since().map(one::harmlessSentence)).orElse("")
        : own;
  }

  /** Returns the time of its {@link #change()}; empty if no change is known. */
  public Optional<Instant> changedAt() {
    return status
        .component(id())
        .flatMap(ComponentStatus::change)
        .or(this::harmlessChange)
        .map(RecentChange::at);
  }

  private Optional<RecentChange> harmlessChange() {
    if (isNodes() || since().isEmpty()) {
      return Optional.empty();
    }
    return affected().stream()
        .flatMap(id -> status.component(id).flatMap(ComponentStatus::change).stream())
        .filter(change -> change.isHarmless() && change.at().isBefore(since().orElseThrow()))
        .max(Comparator.comparing(RecentChange::at));
  }

  /**
   * Returns the {@linkplain StatusSummary#firstStep first step of its runbook}; empty if there is
   * none.
   */
  public String firstStep() {
    if (!isNodes()) {
      return sentences.firstStep(root());
    }
    String node = lost.get(0).node();
    String describe =
        "First: `kubectl describe node %s`, "
            .formatted(PLAIN.matcher(node).matches() ? node : "NODE");
    if (status.nodes().isOnlyNotReady(node)) {
      return describe + "then read the logs of its kubelet and its container runtime.";
    }
    if (status.nodes().isCutOff(node)) {
      return describe + "then drain it and read the log of its network plugin.";
    }
    return "First: %s. If it does not respond, restart it from its console."
        .formatted(
            PLAIN.matcher(node).matches()
                ? "`ssh %s %s`"
                    .formatted(
                        node, status.nodes().mayOnlyLackEngine(node) ? "docker ps" : "uptime")
                : "log in to it");
  }

  /**
   * Returns the first step if it knows more than the runbook of a failing check can, because it is
   * for a {@link #reason()} or for objects of Kubernetes. Otherwise the result is empty.
   *
   * @hidden
   */
  public String specificStep() {
    boolean isInKubernetes =
        status.cluster().component(id()).stream()
            .flatMap(one -> one.checks().stream())
            .anyMatch(check ->
                check.meaning() == Meaning.PODS
                    || !Collections.disjoint(check.voters().by(), List.of("namespace", "pod")));
    return isInKubernetes || !reason().isEmpty() ? sentences.firstStep(root(), "") : "";
  }

  /** Returns a sentence on its effects on other components; empty if there are none. */
  public String effects() {
    if (!isNodes() && roots.size() == 1) {
      return sentences.effects(root());
    }
    List<String> others =
        isNodes()
            ? affected()
            : Stream.concat(components().stream().skip(1), affected().stream()).toList();
    return sentences.links().effects(roots.stream().map(RootCause::id).toList(), others, MAX_NAMED);
  }

  /**
   * Returns why it is blamed for the faults of other components, with one line for each of up to 20
   * components. A line names the rule that applied. For a guess, it also says what to write in the
   * cluster file to confirm the guess or to rule it out.
   */
  public List<String> why() {
    Set<String> ids = roots.stream().map(RootCause::id).collect(Collectors.toSet());
    return new BlameSentences(status.cluster().topology())
        .of(status.diagnosis().linksFrom(ids), ids);
  }

  /** Returns sentences on further faults of the component, or on the worst result of the loss. */
  public List<String> otherFaults() {
    return isNodes()
        ? roots.stream().limit(1).map(sentences::fault).toList()
        : sentences.otherFaults(root());
  }

  /** Returns whether its own fault has ended, while faults that it caused elsewhere still last. */
  public boolean isRecovering() {
    return status.component(id()).filter(ComponentStatus::isRecovering).isPresent();
  }

  @Override
  public String toString() {
    return sentence();
  }

  private RootCause root() {
    return roots.get(0);
  }

  private static List<String> all(List<Loss> lost, Function<Loss, List<String>> ids) {
    return lost.stream().map(ids).flatMap(List::stream).distinct().toList();
  }
}
