package dev.panopticon.samples.statuspage.summary;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.cluster.StatusSummary;
import dev.panopticon.core.insight.LostNode;
import dev.panopticon.core.internal.message.NodeTexts;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Votes;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.Maintenance;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.TrackerState;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A round with its lost nodes and its causes. Immutable and thread-safe. */
public final class Summary {
  private static final int MAX_NAMED = 4;

  private final Round round;
  private final ClusterStatus status;
  private final StatusSummary sentences;
  private final String source;
  private final State state;
  private final List<LostNode> lost;
  private final List<Cause> causes;
  private final Set<String> down;

  /** Whether a status is based on samples, and if not, why. */
  public enum State {
    /** The first round is not over. */
    STARTING,
    /** Samples decide the rating. */
    RATED,
    /** The source answers, but has no series of the cluster. */
    NO_DATA,
    /** The source answers no query. */
    NO_ANSWER;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /**
   * Summarises a round.
   *
   * @param source the name of the source of samples, for use in a sentence
   */
  public Summary(Round round, String source) {
    this(round, source, round.state().at().isEmpty() ? State.STARTING : stateOf(round.status()));
  }

  private Summary(Round round, String source, State state) {
    this.round = round;
    this.source = source;
    this.state = state;
    status = round.status();
    sentences = StatusSummary.of(status);
    down = Set.copyOf(Downtime.down(status));
    List<Cause> all = state == State.STARTING ? List.of() : status.causes();
    lost = all.isEmpty() ? List.of() : LostNode.in(status);
    causes = all.stream().filter(cause -> state == State.RATED || cause.isSource()).toList();
  }

  private Summary(Summary other, List<Cause> causes) {
    round = other.round;
    status = other.status;
    sentences = other.sentences;
    source = other.source;
    state = other.state;
    lost = other.lost;
    down = other.down;
    this.causes = causes;
  }

  /**
   * Returns a copy in which the open causes come before others of the same rating, and then those
   * that last before those that recover. The worst cause stays first, because the headline gives it
   * as the reason for the verdict.
   */
  public Summary openFirst(Predicate<Cause> isOpen) {
    Comparator<Cause> order =
        Comparator.comparing(Cause::rating).thenComparing(isOpen::test).thenComparing(this::lasts);
    return new Summary(this, causes.stream().sorted(order.reversed()).toList());
  }

  private boolean lasts(Cause cause) {
    return status.component(cause.id()).filter(ComponentStatus::isRecovering).isEmpty();
  }

  /** Summarises a status that has no history, such as the result of a what-if simulation. */
  static Summary withoutHistory(ClusterStatus status, String source) {
    Round round = new Round(status, TrackerState.empty(), List.of(), List.of());
    return new Summary(round, source, stateOf(status));
  }

  private static State stateOf(ClusterStatus status) {
    boolean isBlind =
        status.rating() == Rating.UNKNOWN
            && status.rootCauses().stream().anyMatch(cause -> cause.id().equals(RootCause.SOURCE))
            && checks(status).allMatch(check -> check.votes().map(Votes::usable).orElse(0) == 0);
    if (!isBlind || !hasChecks(status)) {
      return State.RATED;
    }
    boolean hasFailed =
        status.scenario().snapshot().answers().values().stream()
            .anyMatch(answer ->
                answer instanceof Answer.Failed failed
                    && failed.trouble() != Answer.Trouble.NO_DATA
                    && !failed.isWrongQuery());
    return hasFailed || isOfVerdicts(status) ? State.NO_ANSWER : State.NO_DATA;
  }

  private static boolean hasChecks(ClusterStatus status) {
    return status.components().stream()
            .flatMap(one -> one.checks().stream())
            .anyMatch(one -> !one.check().queries().isEmpty())
        || !status.cluster().queries().isEmpty();
  }

  private static boolean isOfVerdicts(ClusterStatus status) {
    return status.scenario().snapshot().answers().isEmpty();
  }

  static Stream<CheckStatus> checks(ClusterStatus status) {
    return status.components().stream().flatMap(component -> component.checks().stream());
  }

  /** Returns a cause in a few words, such as {@code node3 is gone}. */
  public String headline(Cause cause) {
    if (cause.isNodes()) {
      return state(cause.nodes());
    }
    return status
        .component(cause.id())
        .map(ComponentText::headline)
        .orElseGet(() -> hasChecks(status) ? source + sourceFault() : "nothing is checked");
  }

  /** Returns the state of some lost nodes, such as {@code 2 nodes are NotReady}. */
  public String state(List<String> lost) {
    return NodeTexts.state(status, lost, Words::nodes);
  }

  /** Returns the evidence for a cause, and what changed before it. */
  public String detail(Cause cause) {
    return (evidence(cause) + " " + cause.change()).strip();
  }

  /** Returns the evidence for a cause, in a sentence. */
  String evidence(Cause cause) {
    if (cause.isSource()) {
      return Words.capital(cause.roots().get(0).reasons().get(0)) + ".";
    }
    return cause.isNodes() && !NodeTexts.doesAnyAnswer(status, cause.nodes())
        ? whoAnswers(cause.nodes())
        : cause.sentence();
  }

  /** Returns why something is listed as a cause, in one sentence. */
  public String blame(Cause cause) {
    String name =
        cause.isNodes()
            ? "The loss of " + Text.list(cause.nodes(), MAX_NAMED)
            : cause.isSource() ? source : Titles.of(status.cluster(), cause.id());
    if (cause.isSource()) {
      return name + " is a cause because checks cannot be rated without its samples.";
    }
    List<ComponentStatus> symptoms =
        status.components().stream()
            .filter(one ->
                !Collections.disjoint(one.explainedBy(), cause.explains())
                    || (cause.isNodes() && cause.explains().contains(one.component().id())))
            .toList();
    if (symptoms.isEmpty()) {
      return name + " is a cause because nothing else that is measured explains its fault.";
    }
    String others =
        Text.list(
            symptoms.stream().map(ComponentText::title).toList(), MAX_NAMED, " and ", " and ");
    return cause.surelyAffected().equals(cause.affected())
        ? "%s explains the %s of %s."
            .formatted(name, Text.plural(symptoms.size(), "fault", "faults"), others)
        : "%s comes first by a guess. Also failing: %s.".formatted(name, others);
  }

  /** Returns the ids that an acknowledgement of a cause must cover; never empty. */
  public static List<String> acknowledged(Cause cause) {
    if (cause.isSource()) {
      return List.of(cause.id());
    }
    return cause.explains().isEmpty() ? cause.components() : cause.explains();
  }

  private String sourceFault() {
    if (sourceError().startsWith("samples are late")) {
      return " gets its samples late";
    }
    return switch (state) {
      case NO_DATA -> " has no data on it";
      case NO_ANSWER -> isOfVerdicts(status) ? " gives no current verdicts" : " doesn’t answer";
      case STARTING, RATED -> partialFault();
    };
  }

  private String partialFault() {
    if (!refused().isEmpty()) {
      return " refuses a query of " + Text.and(refused());
    }
    return sourceError().isEmpty() ? " has no usable sample" : " leaves queries unanswered";
  }

  /** Returns the titles of the components with a query that a working source does not take. */
  public List<String> refused() {
    Snapshot snapshot = status.scenario().snapshot();
    Predicate<Query> isRefused =
        query ->
            snapshot.answer(query) instanceof Answer.Failed failed
                && failed.trouble() == Answer.Trouble.REJECTED
                && !failed.isWrongQuery();
    Predicate<CheckStatus> hasRefused =
        check -> !check.isAnswered() && check.check().queries().stream().anyMatch(isRefused);
    return state != State.RATED
        ? List.of()
        : status.components().stream()
            .filter(component -> component.checks().stream().anyMatch(hasRefused))
            .map(ComponentText::title)
            .toList();
  }

  private String whoAnswers(List<String> names) {
    List<String> others =
        Nodes.answering(status).stream().filter(name -> !names.contains(name)).toList();
    String answering =
        others.isEmpty()
            ? ""
            : "; %s %s"
                .formatted(
                    others.size() > 3 ? others.size() + " others" : Text.and(others),
                    Text.plural(others.size(), "does", "do"));
    return "Nothing on %s answers%s.".formatted(Text.and(names), answering);
  }

  /** Returns the round. */
  public Round round() {
    return round;
  }

  /** Returns the status of the round. */
  public ClusterStatus status() {
    return status;
  }

  /** Returns the sentences that the command line and alerts use too. */
  public StatusSummary sentences() {
    return sentences;
  }

  /** Returns the name of the source of samples, for use in a sentence. */
  public String source() {
    return source;
  }

  /** Returns whether the status is based on samples, and if not, why. */
  public State state() {
    return state;
  }

  /** Returns the title of the cluster. */
  public String title() {
    return Titles.of(status.cluster().about(), status.cluster().id());
  }

  /** Returns the lost nodes. */
  public List<LostNode> lost() {
    return lost;
  }

  /** Returns the names of the lost nodes. */
  public List<String> lostNames() {
    return lost.stream().map(LostNode::node).toList();
  }

  /** Returns the causes, the worst first. */
  public List<Cause> causes() {
    return causes;
  }

  /** Returns what the first cause, which the headline names, does to users. */
  String users() {
    return causes.size() > 1 ? causes.get(0).users() : sentences.users();
  }

  /** Returns the check that shows best what the first cause does to users. */
  public Optional<Symptom> symptom() {
    return Symptom.worst(status, causes.size() > 1 ? causes.get(0).harmed()::contains : id -> true);
  }

  /** Returns the component with the worst fault of its own among those of a cause. */
  public Optional<ComponentStatus> worst(Cause cause) {
    return cause.components().stream()
        .flatMap(id -> status.component(id).stream())
        .max(Comparator.comparing(ComponentStatus::own));
  }

  /** Returns whether the component of a cause, or each of its nodes, is in maintenance. */
  public boolean isInMaintenance(Cause cause) {
    List<Maintenance> active =
        round.state().maintenance().stream().filter(one -> one.isActive(status.at())).toList();
    return cause.isNodes()
        ? cause.nodes().stream()
            .allMatch(node ->
                active.stream()
                    .anyMatch(one ->
                        one.nodes().stream()
                            .map(status::nodeName)
                            .anyMatch(node::equalsIgnoreCase)))
        : active.stream().anyMatch(one -> one.components().contains(cause.id()));
  }

  /** Returns whether a component is critical and serves nothing. */
  boolean isDown(ComponentStatus component) {
    return down.contains(component.component().id());
  }

  /** Returns the first error of the source; empty if it answered all queries. */
  public String sourceError() {
    return state == State.STARTING
        ? ""
        : checks(status)
            .map(CheckStatus::measured)
            .filter(check -> !check.isRejected())
            .flatMap(check -> check.failures().stream())
            .findFirst()
            .orElse("");
  }

  /** Returns whether a component is unhealthy or recovering, or {@code source} is a root cause. */
  public boolean isTroubled(String id) {
    return status
        .component(id)
        .map(component -> !component.rating().isHealthy() || component.isRecovering())
        .orElseGet(() -> status.rootCauses().stream().anyMatch(cause -> cause.id().equals(id)));
  }

  /**
   * Returns the ids of all components: the worst first, then causes before their effects; healthy
   * ones by title.
   */
  public List<String> order() {
    Map<String, Integer> reach = new HashMap<>();
    status.rootCauses().forEach(cause -> reach.put(cause.id(), cause.takesDown().size()));
    Comparator<ComponentStatus> order =
        Comparator.comparing(ComponentStatus::rating)
            .thenComparing(ComponentStatus::role)
            .thenComparing(one -> reach.getOrDefault(one.component().id(), 0))
            .reversed()
            .thenComparing(ComponentText::isQuietlyRemoved)
            .thenComparing(
                one -> one.rating().isHealthy() ? ComponentText.title(one) : "",
                String.CASE_INSENSITIVE_ORDER);
    return status.components().stream().sorted(order).map(one -> one.component().id()).toList();
  }
}
