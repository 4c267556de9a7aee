package dev.panopticon.core.internal.message;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.Role;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.cluster.StatusSummary;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.incident.AlertMessage;
import dev.panopticon.core.incident.Failure;
import dev.panopticon.core.incident.Incident;
import dev.panopticon.core.insight.LostNode;
import dev.panopticon.core.internal.incident.CauseRunbooks;
import dev.panopticon.core.internal.incident.NodeOwners;
import dev.panopticon.core.internal.incident.Recurrence;
import dev.panopticon.core.internal.incident.ShownIncident;
import dev.panopticon.core.internal.incident.Summaries;
import dev.panopticon.core.internal.text.OneLine;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.rating.Rating;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes the faults of one round in the messages of their alerts. */
public final class AlertTexts {
  private static final int MAX_SUMMARY = 300;
  private static final int MAX_REASON = 500;
  private static final int MAX_NAMED = 3;
  private static final int MAX_NODES = 10;

  private static final String WAS_REMOVED =
      " was removed from the rules, and may still be failing.";

  private static final String IS_NOT_FOUND =
      " was removed from the rules or is no longer discovered, and may still be failing.";

  /** How much of the time before a fault its links show. */
  private static final Duration LINK_LEAD = Duration.ofHours(1);

  private final ClusterStatus status;
  private final Predicate<Cause> isMuted;
  private final StatusSummary summary;
  private final Map<String, RootCause> rootCauses = new HashMap<>();
  private final Map<String, Cause> causesByComponent = new HashMap<>();

  /** Reads a status, given which of its causes maintenance mutes. */
  public AlertTexts(ClusterStatus status, Predicate<Cause> isMuted) {
    this.status = status;
    this.isMuted = isMuted;
    this.summary = StatusSummary.of(status);
    status.rootCauses().forEach(cause -> rootCauses.put(cause.id(), cause));
    status
        .causes()
        .forEach(cause -> cause.explains().forEach(id -> causesByComponent.put(id, cause)));
  }

  /** Returns alerts of an incident in the order in which to read them, the cause first. */
  public List<Incident.Alert> inOrder(Incident incident, List<Incident.Alert> alerts) {
    return alerts.stream()
        .sorted(
            Comparator.comparing((Incident.Alert one) -> failures(incident, one).isEmpty())
                .thenComparing(one ->
                    !one.component().equals(incident.cause()) && one.group().nodes().isEmpty())
                .thenComparing(one -> !rootCauses.containsKey(one.component()))
                .thenComparing(Incident.Alert::severity, Comparator.reverseOrder()))
        .toList();
  }

  /** Returns the lasting failures that an alert reports, or else the muted ones that keep it. */
  public List<Failure> failures(Incident incident, Incident.Alert alert) {
    List<Failure> announced = failures(incident, alert, Failure.Notice.ANNOUNCED);
    return announced.isEmpty() ? failures(incident, alert, Failure.Notice.MUTED) : announced;
  }

  private List<Failure> failures(Incident incident, Incident.Alert alert, Failure.Notice notice) {
    return incident.failures().stream()
        .filter(one -> ShownIncident.isShown(one, status) && one.notice() == notice)
        .filter(one -> one.place().component().equals(alert.component()))
        .toList();
  }

  /**
   * Returns the message of an alert. It stays as it was while its failures cannot be seen.
   *
   * @param start the time from which its links show the fault
   */
  public AlertMessage of(
      Incident incident, Incident.Alert alert, Optional<AlertMessage> last, Instant start) {
    String id = alert.component();
    List<Failure> failures = failures(incident, alert);
    Set<Failure.State> states =
        failures.stream()
            .filter(one -> one.severity() == alert.severity())
            .map(Failure::state)
            .collect(Collectors.toSet());
    AlertMessage kept = last.orElseGet(() -> message(incident.summary(), List.of(), "", ""));
    if (id.equals(RootCause.SOURCE)) {
      return states.contains(Failure.State.FAILING)
          ? source(Objects.requireNonNull(rootCauses.get(id)))
          : kept;
    }
    ComponentStatus component = status.component(id).orElse(null);
    if (component == null) {
      return startingWith(
          kept, id + (status.cluster().discovery().isPresent() ? IS_NOT_FOUND : WAS_REMOVED));
    }
    WaitingAlertTexts waiting = new WaitingAlertTexts(incident, alert, component, status);
    if (states.isEmpty()) {
      return waiting.after(kept);
    }
    if (Set.of(Failure.State.UNSEEN, Failure.State.REMOVED).containsAll(states)) {
      return states.contains(Failure.State.REMOVED)
          ? startingWith(kept, "A failing check of " + id + WAS_REMOVED)
          : kept;
    }
    if (failures.stream()
        .filter(one -> one.severity() == alert.severity())
        .allMatch(one -> NodeOwners.isOfOwner(one.place()))) {
      return ofOwner(component, failures, start).orElse(kept);
    }
    if (alert.severity().isWorseThan(component.rating()) && waiting.pending().isPresent()) {
      return waiting.after(kept);
    }
    List<String> nodes = alert.group().nodes();
    List<String> gone =
        LostNode.in(status).stream()
            .filter(one -> nodes.isEmpty() ? isDueTo(one, component) : nodes.contains(one.node()))
            .map(LostNode::node)
            .sorted()
            .limit(MAX_NODES)
            .toList();
    AlertMessage message = ofComponent(component, alert.severity(), failures, gone, start);
    List<Failure> ofIncident =
        incident.failures().stream().filter(one -> ShownIncident.isShown(one, status)).toList();
    return withLastLine(
        startingWith(message, Summaries.ofTargets(ofIncident, component)),
        Recurrence.sentence(failures));
  }

  /** Returns whether a node explains the faults of a component, or all of their causes. */
  private boolean isDueTo(LostNode node, ComponentStatus component) {
    List<String> causes = component.explainedBy();
    return node.explains().contains(component.component().id())
        || (rootCause(component).isEmpty()
            && !causes.isEmpty()
            && node.explains().containsAll(causes));
  }

  /** Returns the message for the owner of lost nodes; empty if they are no longer lost. */
  private Optional<AlertMessage> ofOwner(
      ComponentStatus owner, List<Failure> failures, Instant start) {
    List<String> nodes = failures.stream().flatMap(one -> one.place().nodes().stream()).toList();
    return status.causes().stream()
        .filter(cause -> cause.nodes().stream().anyMatch(nodes::contains))
        .findFirst()
        .map(cause ->
            described(
                message(
                    cause.sentence(),
                    cause.roots().stream().map(summary::fault).toList(),
                    cause.firstStep(),
                    links(owner.component(), start)),
                AlertDescription.of(cause.sentence(), cause, status, cause.firstStep())));
  }

  /** Returns the message of the alert about the source of samples. */
  private AlertMessage source(RootCause cause) {
    List<ComponentStatus> unseen =
        status.components().stream()
            .filter(one -> failedQueries(one).findAny().isPresent())
            .toList();
    if (unseen.isEmpty()) {
      return message(summary.fault(cause), cause.reasons(), "", "");
    }
    boolean isAll =
        unseen.size()
            == status.components().stream().filter(one -> !one.checks().isEmpty()).count();
    String what =
        isAll
            ? status.cluster().id()
            : Text.list(unseen.stream().map(one -> one.component().id()).toList(), MAX_NAMED);
    String why = failedQueries(unseen.get(0)).findFirst().orElseThrow();
    String fault =
        "Metrics of %s cannot be read, so an outage could go unnoticed: %s.".formatted(what, why);
    return described(
        message(fault, cause.reasons(), "", ""),
        new AlertDescription(
            fault,
            "",
            "",
            "First: check that the source of the metrics runs and reaches its targets, then read its log."));
  }

  private static Stream<String> failedQueries(ComponentStatus component) {
    return component.checks().stream()
        .map(CheckStatus::measured)
        .filter(check -> !check.isRejected())
        .flatMap(check -> check.failures().stream());
  }

  /** Returns the message of an alert about a component that misses the given lost nodes. */
  private AlertMessage ofComponent(
      ComponentStatus component,
      Rating severity,
      List<Failure> failures,
      List<String> gone,
      Instant start) {
    Optional<RootCause> blamed = blamed(component, severity);
    Rating rating = blamed.map(RootCause::rating).orElse(component.rating());
    List<String> reasons =
        new ArrayList<>(blamed.map(RootCause::reasons).orElseGet(component::because));
    component.checks().stream()
        .filter(check -> check.isPartOfOutage() && !Signs.provesFault(check))
        .forEach(check -> reasons.remove(check.toString()));
    rootCause(component)
        .map(summary::change)
        .filter(text -> !text.isEmpty())
        .ifPresent(reasons::add);
    Optional<Cause> own = Optional.ofNullable(causesByComponent.get(component.component().id()));
    rootCause(component).ifPresent(root -> reasons.addAll(reached(root, own)));
    // A long summary is cut before its reason.
    own.map(Cause::reason).filter(text -> !text.isEmpty()).ifPresent(text -> reasons.add(0, text));
    String runbook = runbook(component, Rating.best(rating, component.own()));
    String lost =
        gone.isEmpty()
            ? ""
            : status.nodes().describe(gone, names -> String.join(", ", names)) + ". ";
    Optional<String> ofTarget = runbookOfTarget(component, failures);
    RootCause fault = new RootCause(component.component().id(), rating, List.of(), List.of());
    String step =
        stepOfWaitingCause(component)
            .or(() -> ofTarget)
            .or(() -> own.filter(Cause::isNodes).map(Cause::firstStep))
            .orElseGet(() -> summary.firstStep(fault));
    AlertDescription description =
        own.filter(any -> rootCause(component).filter(root -> root.rating() == rating).isPresent())
            .map(cause -> AlertDescription.of(lost + title(fault), cause, status, step))
            .orElseGet(() ->
                new AlertDescription(
                    lost
                        + (gone.isEmpty() || !component.explainedBy().isEmpty()
                            ? ofSymptom(component, rating)
                            : summary.fault(fault)),
                    "",
                    "",
                    step));
    return described(
        message(
            lost + summary(component, rating, MAX_SUMMARY - lost.length()),
            reasons,
            ofTarget
                .or(() -> own.flatMap(cause -> CauseRunbooks.insteadOf(runbook, cause)))
                .orElse(runbook),
            links(component.component(), start)),
        description);
  }

  /** Returns the lines on the components that fail with a root cause. */
  private List<String> reached(RootCause root, Optional<Cause> cause) {
    List<String> guessed = new ArrayList<>(cause.map(Cause::affected).orElse(List.of()));
    cause.map(Cause::surelyAffected).ifPresent(guessed::removeAll);
    guessed.retainAll(root.takesDown());
    List<String> known = new ArrayList<>(root.takesDown());
    known.removeAll(guessed);
    List<String> warned = known.stream().filter(this::isOnlyWarned).toList();
    known.removeAll(warned);
    List<String> lines = new ArrayList<>();
    if (!known.isEmpty()) {
      lines.add("takes down: " + String.join(", ", known));
    }
    if (!warned.isEmpty()) {
      lines.add("passes a warning on to: " + String.join(", ", warned));
    }
    if (!guessed.isEmpty()) {
      lines.add("also failing: " + String.join(", ", guessed));
    }
    return lines;
  }

  /** Nothing that was measured shows such a dependent to fail. */
  private boolean isOnlyWarned(String id) {
    return status
        .component(id)
        .filter(one -> one.rating() == Rating.WARNING && one.role() == Role.AFFECTED)
        .isPresent();
  }

  /** Returns the title of a cause, or only the fault if the alert is about a part of one. */
  private String title(RootCause root) {
    Cause cause = causesByComponent.get(root.id());
    return cause != null && cause.id().equals(root.id()) ? cause.title() : summary.fault(root);
  }

  /**
   * Names the cause even if it is certain, because the team of a symptom may get no other alert.
   */
  private String ofSymptom(ComponentStatus component, Rating rating) {
    List<String> causes = component.explainedBy();
    boolean isSaid =
        causes.isEmpty() || component.isExplainedByGuess() || planned().containsAll(causes);
    return summary(component, rating, MAX_SUMMARY)
        + (isSaid ? "" : " " + summary.causes(component));
  }

  /**
   * Returns the runbook for the newest address of an alert, unless its check names that one anyway.
   */
  private static Optional<String> runbookOfTarget(
      ComponentStatus component, List<Failure> failures) {
    return failures.stream()
        .filter(one -> one.state() == Failure.State.FAILING)
        .max(Comparator.comparing(Failure::severity).thenComparing(Failure::since))
        .map(Failure::place)
        .filter(place -> !place.target().isEmpty())
        .flatMap(place ->
            component.checks().stream()
                .filter(check -> check.check().id().equals(place.check()))
                .findFirst()
                .flatMap(check ->
                    Optional.of(check.runbook(place.target()))
                        .filter(own -> !own.equals(check.runbook()))));
  }

  /** An alert for a lesser or an ended fault must not describe the component's current rating. */
  private Optional<RootCause> blamed(ComponentStatus component, Rating severity) {
    return rootCause(component)
        .filter(cause -> cause.rating() != component.rating() || component.isRecovering())
        .filter(cause -> !severity.isWorseThan(cause.rating()));
  }

  private Optional<RootCause> rootCause(ComponentStatus component) {
    return Optional.ofNullable(rootCauses.get(component.component().id()));
  }

  /** Returns the fault, what changed and the effects, worded as in the status text. */
  private String summary(ComponentStatus component, Rating rating, int maxLength) {
    String id = component.component().id();
    Optional<RootCause> cause = rootCause(component).filter(root -> root.rating() == rating);
    if (cause.isPresent()) {
      RootCause root = cause.get();
      String fault = (title(root) + " " + summary.change(root)).strip();
      boolean namesHarm = !fault.startsWith(summary.fault(root));
      String withEffects = namesHarm ? fault : (fault + " " + summary.effects(root)).strip();
      // The explanation lists the effects too, so they are left out rather than cut off.
      return withEffects.length() > maxLength ? fault : withEffects;
    }
    List<String> causes = component.explainedBy();
    String guess = "";
    if (!causes.isEmpty() && planned().containsAll(causes)) {
      guess =
          component.isExplainedByGuess()
              ? " In maintenance at the same time: " + Text.and(causes) + "."
              : " Because of the maintenance of " + Text.and(causes) + ".";
    } else if (component.isExplainedByGuess()) {
      guess = " " + summary.causes(component);
    }
    return component.checks().stream().anyMatch(check -> check.rating() == rating)
        ? summary.fault(new RootCause(id, rating, List.of(), List.of())) + guess
        : "%s is %s: %s".formatted(id, rating.word(), String.join("; ", component.because()));
  }

  /**
   * A cause that still waits for its hold time or for new samples has no alert that would give its
   * first step.
   */
  private Optional<String> stepOfWaitingCause(ComponentStatus symptom) {
    return symptom.explainedBy().stream()
        .filter(id ->
            rootCause(symptom).isEmpty()
                && status
                    .component(id)
                    .filter(one ->
                        one.troubled().stream().allMatch(check -> check.freshFault().isHealthy())
                            && !one.isRecovering())
                    .isPresent())
        .flatMap(id -> Stream.ofNullable(rootCauses.get(id)))
        .map(summary::firstStep)
        .filter(step -> !step.isEmpty())
        .findFirst();
  }

  /** Returns the ids of the root causes that maintenance mutes. */
  private List<String> planned() {
    return status.causes().stream()
        .filter(isMuted)
        .flatMap(cause -> cause.explains().stream())
        .toList();
  }

  static AlertMessage message(String summary, List<String> reasons, String runbook, String links) {
    List<String> lines = reasons.stream().map(line -> OneLine.of(line, MAX_REASON)).toList();
    return new AlertMessage(
        OneLine.of(summary, MAX_SUMMARY),
        String.join("\n", lines),
        Stream.of(runbook.split("\r?\n", -1)).map(Text::visible).collect(Collectors.joining("\n")),
        links,
        OneLine.of(summary, MAX_REASON));
  }

  private static AlertMessage described(AlertMessage message, AlertDescription description) {
    return new AlertMessage(
        message.summary(),
        message.explanation(),
        message.runbook(),
        message.links(),
        description.text());
  }

  private static AlertMessage withLastLine(AlertMessage message, String line) {
    return new AlertMessage(
        message.summary(),
        message.explanation(),
        message.runbook(),
        message.links(),
        (message.description() + "\n" + line).strip());
  }

  /** Returns a copy whose summary and description begin with a sentence. */
  private static AlertMessage startingWith(AlertMessage message, String sentence) {
    String description =
        message.description().isEmpty() ? message.summary() : message.description();
    return message.summary().contains(sentence)
        ? message
        : new AlertMessage(
            (sentence + " " + message.summary()).strip(),
            message.explanation(),
            message.runbook(),
            message.links(),
            (sentence + " " + description).strip());
  }

  /** Returns the runbook of a check with this rating, or else that of the component. */
  private static String runbook(ComponentStatus component, Rating rating) {
    return component.checks().stream()
        .filter(check -> !check.rating().isHealthy())
        .filter(check -> check.rating() == rating)
        .map(CheckStatus::runbook)
        .filter(runbook -> !runbook.isEmpty())
        .findFirst()
        .orElseGet(() -> component.component().about().runbook());
  }

  private String links(Component component, Instant start) {
    Instant to = status.at();
    Instant from = (start.isBefore(to) ? start : to).minus(LINK_LEAD);
    return component.about().links().entrySet().stream()
        .map(link ->
            link.getKey()
                + ": "
                + link.getValue()
                    .replace("{from}", Long.toString(from.toEpochMilli()))
                    .replace("{to}", Long.toString(to.toEpochMilli())))
        .map(Text::visible)
        .collect(Collectors.joining("\n"));
  }
}
