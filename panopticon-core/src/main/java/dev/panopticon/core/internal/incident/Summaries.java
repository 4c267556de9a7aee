package dev.panopticon.core.internal.incident;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.cluster.StatusSummary;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.incident.Failure;
import dev.panopticon.core.internal.text.Text;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes an incident by the current diagnosis. The text never affects what pages. */
public final class Summaries {

  private static final int MAX_NAMED = 3;
  private static final int MAX_LENGTH = 150;

  private final Observation round;
  private final Blame blame;

  Summaries(Observation round, Blame blame) {
    this.round = round;
    this.blame = blame;
  }

  /**
   * Returns a sentence that names the targets of some failures, if their component has others that
   * fail in another incident; otherwise an empty string.
   */
  public static String ofTargets(List<Failure> failures, ComponentStatus component) {
    for (CheckStatus check : component.troubled()) {
      List<String> own =
          failures.stream()
              .map(Failure::place)
              .filter(one ->
                  one.component().equals(component.component().id())
                      && one.check().equals(check.check().id()))
              .map(Failure.Place::target)
              .filter(target -> !target.isEmpty())
              .toList();
      if (!own.isEmpty() && own.size() < Signs.votes(check).critical()) {
        return "This incident is about %s."
            .formatted(Text.abbreviate(Text.visible(Text.list(own, MAX_NAMED)), MAX_LENGTH));
      }
    }
    return "";
  }

  static String ofResolved(String last) {
    return "Resolved: " + last;
  }

  /** Returns the summary after a round. It stays as it is while no failure is measured. */
  String of(TrackedIncident incident) {
    if (incident.wasAnnounced
        && incident.alerts.isEmpty()
        && incident.muted().findAny().isEmpty()) {
      return ofResolved(incident.summary);
    }
    return incident.failures.stream()
        .filter(round::mayPage)
        .max(
            Comparator.comparing((TrackedFailure one) -> !blame.isSymptom(one.place))
                .thenComparing(one -> one.severity))
        .filter(one -> incident.summary.isEmpty() || !isAftermath(one, incident))
        .map(leader ->
            (targets(leader, incident)
                    + " "
                    + describe(leader)
                    + " "
                    + Recurrence.sentence(List.of(leader.toFailure())))
                .strip())
        .orElse(incident.summary);
  }

  private String targets(TrackedFailure leader, TrackedIncident incident) {
    List<Failure> lasting =
        incident.lasting().filter(round::shows).map(TrackedFailure::toFailure).toList();
    return round
        .status
        .component(leader.component())
        .map(one -> ofTargets(lasting, one))
        .orElse("");
  }

  private boolean isAftermath(TrackedFailure leader, TrackedIncident incident) {
    return incident
            .lasting()
            .filter(round::shows)
            .anyMatch(one -> blame.roots(leader.place).contains(one.component()))
        && blame.isSymptom(leader.place);
  }

  private String describe(TrackedFailure leader) {
    Failure.Place place = leader.place;
    Optional<Cause> cause =
        round.status.causes().stream()
            .filter(one -> !Collections.disjoint(one.nodes(), place.nodes()))
            .findFirst()
            .or(() -> blame.cause(place.component()).filter(any -> !blame.isSymptom(place)));
    if (cause.isPresent()) {
      String title = cause.get().title();
      boolean namesHarm = !title.equals(cause.get().sentence());
      return Stream.of(title, cause.get().change(), namesHarm ? "" : cause.get().effects())
          .filter(text -> !text.isEmpty())
          .collect(Collectors.joining(" "));
    }
    StatusSummary sentences = StatusSummary.of(round.status);
    String fault =
        place.check().isEmpty()
            ? "%s is %s.".formatted(place.component(), leader.severity.word())
            : sentences.fault(
                new RootCause(place.component(), leader.severity, List.of(), List.of()));
    String causes =
        place.check().isEmpty()
            ? "Because of " + Text.and(blame.roots(place)) + "."
            : round.status.component(place.component()).map(sentences::causes).orElse("");
    return blame.isSymptom(place) ? (fault + " " + causes).strip() : fault;
  }
}
