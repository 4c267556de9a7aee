package dev.panopticon.core.cluster;

import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.evidence.Position;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.internal.text.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The only place that says how faults are connected. A link that is written or measured is told as
 * a cause. A guess only says what else fails, and since when, which is true even if it is wrong.
 *
 * @param fault describes the fault of a root cause, in a sentence
 */
record LinkSentences(ClusterStatus status, Function<RootCause, String> fault) {
  private static final int MAX_GUESSES = 3;
  private static final Duration SAME_TIME = Duration.ofMinutes(1);

  /** Returns sentences on the components that fail with some root causes; empty if none does. */
  String effects(Collection<String> roots, List<String> others, int maxNamed) {
    List<ComponentStatus> explained = new ArrayList<>();
    List<String> affected = new ArrayList<>();
    List<String> guessed = new ArrayList<>();
    for (String id : others) {
      ComponentStatus other = status.component(id).orElseThrow();
      if (isGuess(roots, id)) {
        guessed.add(id);
      } else if (roots.size() == 1 && other.explainedBy().containsAll(roots)) {
        explained.add(other);
      } else {
        affected.add(id);
      }
    }
    List<String> clauses = new ArrayList<>();
    if (!explained.isEmpty()) {
      clauses.add("explains " + faultsOf(explained));
    }
    if (!affected.isEmpty()) {
      clauses.add("affects " + (maxNamed > 0 ? Text.list(affected, maxNamed) : Text.and(affected)));
    }
    String known = clauses.isEmpty() ? "" : "This " + String.join(", and ", clauses) + ". ";
    return Text.visible((known + alsoFailing(guessed)).strip());
  }

  private String alsoFailing(List<String> ids) {
    List<String> names = ids.stream().flatMap(this::whatFails).distinct().toList();
    return names.isEmpty() ? "" : "Also failing: " + Text.and(names) + ".";
  }

  /** A probe or the reader of a log does not fail itself, but its addresses or sites do. */
  private Stream<String> whatFails(String id) {
    if (id.equals(RootCause.SOURCE)) {
      return Stream.of("the source of samples");
    }
    ComponentStatus component = status.component(id).orElseThrow();
    Position position = component.component().position();
    List<String> observed =
        component.troubled().stream()
            .filter(one -> Signs.isBlackboxProbe(one.check()) || Signs.isOfSites(one.check()))
            .filter(one -> !position.isOfProxy(one.check()))
            .flatMap(one -> one.voters().stream())
            .filter(VoterStatus::provesFault)
            .map(VoterStatus::displayName)
            .limit(MAX_GUESSES)
            .toList();
    return observed.isEmpty() ? Stream.of(id) : observed.stream();
  }

  private static String faultsOf(List<ComponentStatus> components) {
    boolean areRequests =
        components.stream()
            .allMatch(one -> one.troubled().stream().anyMatch(StatusSummary::countsFailures));
    return (areRequests ? "the failed requests of " : "the faults of ")
        + Text.and(components.stream().map(one -> one.component().id()).toList());
  }

  /** Returns whether a guess is on the way from one of some root causes to a component. */
  boolean isGuess(Collection<String> roots, String component) {
    return roots.stream().anyMatch(root -> status.diagnosis().isGuess(root, component));
  }

  /** Returns sentences on the root causes of a component's faults; empty if it has none. */
  String causes(ComponentStatus component) {
    String id = component.component().id();
    List<String> known = new ArrayList<>(component.explainedBy());
    known.removeIf(root -> isGuess(List.of(root), id));
    String because = known.isEmpty() ? "" : "Because of " + Text.and(known) + ". ";
    String beside = beside(component, guesses(component));
    return Text.visible((because + (beside.isEmpty() ? "" : "F" + beside.substring(1))).strip());
  }

  /** Returns the guessed root causes of a component's faults, the most plausible first. */
  List<RootCause> guesses(ComponentStatus component) {
    return status.rootCauses().stream()
        .filter(root -> isGuess(List.of(root.id()), component.component().id()))
        .toList();
  }

  /**
   * Returns a clause with a full stop that describes the first of some guesses, and names the next.
   */
  String beside(ComponentStatus component, List<RootCause> guesses) {
    if (guesses.isEmpty()) {
      return "";
    }
    RootCause first = guesses.get(0);
    List<String> next = guesses.stream().limit(MAX_GUESSES).skip(1).map(RootCause::id).toList();
    return "failing %s: %s%s"
        .formatted(
            when(first, component),
            fault.apply(first),
            next.isEmpty() ? "" : " " + alsoFailing(next));
  }

  private String when(RootCause guess, ComponentStatus component) {
    // The source of samples is no component.
    Optional<ComponentStatus> other = status.component(guess.id());
    if (other.filter(ComponentStatus::isRecovering).isPresent()) {
      return "until just now";
    }
    Optional<Instant> start =
        other.filter(one -> !one.isFirstSeen()).flatMap(ComponentStatus::since);
    Duration lead =
        start
            .flatMap(at -> component.since().map(own -> Duration.between(at, own)))
            .orElse(Duration.ZERO);
    return lead.compareTo(SAME_TIME) < 0
        ? "at the same time"
        : "since %d min earlier".formatted(lead.toMinutes());
  }
}
