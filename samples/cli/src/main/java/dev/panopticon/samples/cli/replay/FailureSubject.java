package dev.panopticon.samples.cli.replay;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.incident.Failure;
import dev.panopticon.core.internal.lazy.Memoized;
import dev.panopticon.core.internal.promql.Matcher;
import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.text.PodNames;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Selector;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The subject of a failed check: the series that it selects, and the instance that failed. */
final class FailureSubject {
  private static final Set<String> TARGET_LABELS = Set.of("job", "instance");

  private final Failure.Place place;
  private final Map<String, String> voter;

  // Compiling the matchers is costly, and most failures are never compared with an alert.
  private final Memoized<List<Map<String, Selector>>> ofCheck;
  private final Memoized<List<Map<String, Selector>>> ofComponent;

  /**
   * Creates the subject of a failure.
   *
   * @param voter the labels that identify the instance, with empty values if it has no name
   */
  FailureSubject(Failure.Place place, Component component, Map<String, String> voter) {
    this.place = place;
    this.voter = voter;
    this.ofCheck =
        new Memoized<>(
            () ->
                selections(
                    component.checks().stream().filter(check -> check.id().equals(place.check()))));
    this.ofComponent = new Memoized<>(() -> selections(component.checks().stream()));
  }

  /** Returns whether the labels of an alert show that it has the same subject. */
  boolean matches(TeamAlert alert) {
    return alert.subject().filter(subject -> matches(subject, alert.labels())).isPresent();
  }

  private boolean matches(AlertSubject subject, Labels alert) {
    String label = subject.label();
    if (AlertSubject.OBJECT_LABELS.contains(label)) {
      return isObject(label, alert);
    }
    if (AlertSubject.INSTANCE_LABELS.contains(label)) {
      return place.nodes().contains(Voters.host(subject.value()))
          || isOwnerOfPod(alert)
          || isInstance(label, alert);
    }
    return label.equals("job") ? isJob(alert) : isObject(label, alert);
  }

  /** Different exporters may describe the same object, so the target does not matter. */
  private boolean isObject(String label, Labels alert) {
    Labels object = alert.without(TARGET_LABELS);
    if (voter.containsKey(label)) {
      return isVoter(label, alert) && agrees(object);
    }
    return ofComponent.get().stream().anyMatch(one -> names(one, label) && allows(one, object))
        || (place.component().equals(alert.value(label)) && agrees(object));
  }

  private boolean isOwnerOfPod(Labels alert) {
    String owner = PodNames.stem(alert.value("pod"));
    return !owner.isEmpty()
        && Stream.of("deployment", "statefulset", "daemonset")
            .anyMatch(kind -> isObject(kind, alert.with(kind, owner)));
  }

  private boolean isInstance(String label, Labels alert) {
    if (AlertSubject.INSTANCE_LABELS.stream().noneMatch(voter::containsKey)) {
      return isJob(alert)
          || ofCheck.get().stream().anyMatch(one -> names(one, label) && allows(one, alert));
    }
    return !isAboutObjects()
        && agrees(alert)
        && AlertSubject.INSTANCE_LABELS.stream().anyMatch(one -> isVoter(one, alert));
  }

  private boolean isJob(Labels alert) {
    return !alert.value("job").isEmpty()
        && !isAboutObjects()
        && agrees(alert)
        && (isVoter("job", alert)
            || ofCheck.get().stream().anyMatch(one -> names(one, "job") && allows(one, alert)));
  }

  /** The job and instance of such a check are those of an exporter, which has not failed. */
  private boolean isAboutObjects() {
    return AlertSubject.OBJECT_LABELS.stream()
        .anyMatch(
            label ->
                voter.containsKey(label)
                    || ofCheck.get().stream().anyMatch(one -> names(one, label)));
  }

  /** Returns whether no label of an alert contradicts the check or its instance. */
  private boolean agrees(Labels alert) {
    return ofCheck.get().stream().anyMatch(one -> allows(one, alert))
        && voter.keySet().stream()
            .allMatch(label -> value(label, alert).isEmpty() || isVoter(label, alert));
  }

  private boolean isVoter(String label, Labels alert) {
    String value = value(label, alert);
    return !value.isEmpty() && value.equals(voter.get(label));
  }

  private static String value(String label, Labels alert) {
    return label.equals("host") && !alert.value("instance").isEmpty()
        ? Voters.host(alert.value("instance"))
        : alert.value(label);
  }

  /** Returns whether a selection accepts only certain values of a label, unlike {@code =~".+"}. */
  private static boolean names(Map<String, Selector> selection, String label) {
    Selector values = selection.get(label);
    return values != null && !values.matches(Labels.of("series", label, "any other value"));
  }

  private static boolean allows(Map<String, Selector> selection, Labels alert) {
    Labels series = alert.with(Labels.NAME, "series");
    return selection.entrySet().stream()
        .allMatch(one -> alert.value(one.getKey()).isEmpty() || one.getValue().matches(series));
  }

  /** Returns the matchers of each selector by label, because an alert has only some labels. */
  private static List<Map<String, Selector>> selections(Stream<Check> checks) {
    return checks
        .flatMap(check -> check.queries().stream())
        .flatMap(query -> QueryFacts.of(query.text()).selectors().stream())
        .map(FailureSubject::matchersByLabel)
        .distinct()
        .flatMap(matchers -> parse(matchers).stream())
        .toList();
  }

  private static Map<String, String> matchersByLabel(PromqlExpression.Selector selector) {
    return selector.labelMatchers().stream()
        .collect(
            Collectors.groupingBy(
                Matcher::label, Collectors.mapping(Matcher::text, Collectors.joining(","))));
  }

  private static Optional<Map<String, Selector>> parse(Map<String, String> matchers) {
    try {
      Map<String, Selector> selection = new HashMap<>();
      matchers.forEach(
          (label, text) -> selection.put(label, Selector.parse("series{" + text + "}")));
      return Optional.of(selection);
    } catch (IllegalArgumentException otherDialect) {
      return Optional.empty();
    }
  }
}
