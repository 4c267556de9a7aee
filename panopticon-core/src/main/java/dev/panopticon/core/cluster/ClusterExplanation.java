package dev.panopticon.core.cluster;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.internal.traffic.RatedRequests;
import dev.panopticon.core.internal.traffic.TrafficRule;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.StringJoiner;
import java.util.function.Predicate;

/**
 * The text that explains a cluster's status, from root causes down to single numbers. It omits
 * whatever is healthy.
 */
final class ClusterExplanation {
  private final ClusterStatus status;
  private final StringBuilder text = new StringBuilder();

  ClusterExplanation(ClusterStatus status) {
    this.status = status;
  }

  String text() {
    line("%s: %s".formatted(status.rating().word(), status.cluster().id()));
    String unmeasured = status.unmeasured();
    if (!unmeasured.isEmpty()) {
      line(unmeasured);
    }
    for (Cause cause : status.causes()) {
      if (cause.isNodes()) {
        line("lost nodes: " + cause.sentence());
      }
      cause.roots().forEach(this::rootCause);
      if (cause.isSource()) {
        computedChecks();
      }
      if (!cause.change().isEmpty()) {
        line("  changed: " + cause.change());
      }
    }
    for (ComponentStatus component : status.components()) {
      if (component.role() == Role.MASKED) {
        line("masked: %s%s".formatted(component, causesOfSymptoms(component)));
        checks(component);
      }
    }
    affected();
    status.remarks().forEach(remark -> line("remark: " + remark));
    return text.toString();
  }

  /** Names the checks that saved samples cannot answer. */
  private void computedChecks() {
    List<String> ids = new ArrayList<>();
    for (ComponentStatus component : status.components()) {
      component.checks().stream()
          .filter(check -> !check.isAnswered() && needsMoreSamples(check))
          .forEach(check -> ids.add(component.component().id() + "/" + check.check().id()));
    }
    if (!ids.isEmpty()) {
      line("  more samples are needed for " + ComponentReasons.abbreviatedList(ids));
    }
  }

  private boolean needsMoreSamples(CheckStatus check) {
    return check.check().queries().stream()
        .map(status.scenario().snapshot()::answer)
        .anyMatch(one -> one instanceof Answer.Failed && one.gap() == Answer.Gap.UNREAD_PAST);
  }

  private void rootCause(RootCause cause) {
    String propagation =
        linked(cause.takesDown(), other -> isGuess(cause.id(), other), ", affects ");
    Optional<ComponentStatus> root = status.component(cause.id());
    String state =
        root.filter(ComponentStatus::isBlamedForEndedFault)
            .map(one ->
                "was %s and %s"
                    .formatted(
                        cause.rating().word(),
                        one.isRecovering() ? "is recovering" : "still has a fault"))
            .orElse("is " + cause.rating().word());
    line(
        "root cause: %s %s%s%s"
            .formatted(
                cause.id(), state, propagation, root.map(ClusterExplanation::since).orElse("")));
    Optional<ComponentStatus> checked =
        root.filter(one ->
            !one.checks().isEmpty()
                && (one.isRecovering() || one.troubled().stream().anyMatch(Signs::isOwn)));
    checked.ifPresentOrElse(
        this::checks, () -> cause.reasons().forEach(reason -> line("  " + reason)));
    root.flatMap(ComponentStatus::failingHost)
        .ifPresent(host -> line("  its calls to " + host + " fail"));
  }

  private static String since(ComponentStatus root) {
    return root.since()
        .map(at ->
            " (since %s%s)"
                .formatted(
                    at.truncatedTo(ChronoUnit.SECONDS), root.isFirstSeen() ? " or earlier" : ""))
        .orElse("");
  }

  /**
   * Names the causes of a component with failing symptoms, which its dependencies need not show.
   */
  private String causesOfSymptoms(ComponentStatus component) {
    String id = component.component().id();
    return component.troubled().stream().noneMatch(check -> check.check().isSymptom())
        ? ""
        : linked(component.explainedBy(), root -> isGuess(root, id), " because of ");
  }

  private boolean isGuess(String root, String component) {
    return status.diagnosis().isGuess(root, component);
  }

  /** Lists the components with a known link after some words, and then the guessed ones. */
  private static String linked(List<String> ids, Predicate<String> isGuess, String words) {
    List<String> known = ids.stream().filter(isGuess.negate()).toList();
    List<String> guessed = ids.stream().filter(isGuess).toList();
    return (known.isEmpty() ? "" : words + ComponentReasons.abbreviatedList(known))
        + (guessed.isEmpty() ? "" : ", failing with " + ComponentReasons.abbreviatedList(guessed));
  }

  /** Writes the failing checks. Those that fail in the same way share a line. */
  private void checks(ComponentStatus component) {
    Map<List<String>, List<CheckStatus>> failures = new LinkedHashMap<>();
    for (CheckStatus check : component.troubled()) {
      if (Signs.isOwn(check)) {
        List<String> way =
            new ArrayList<>(
                List.of(check.rating().word(), component.fault(check).orElse(""), check.summary()));
        way.addAll(check.troubledVoters());
        limits(check).ifPresent(way::add);
        failures.computeIfAbsent(way, key -> new ArrayList<>()).add(check);
      }
    }
    failures.forEach((way, checks) -> failure(component.component().id(), way, checks));
  }

  /** The finding of a request check says what was measured, but not what is allowed. */
  private static Optional<String> limits(CheckStatus status) {
    return status
        .check()
        .requests()
        .map(RatedRequests::rule)
        .filter(any ->
            status.voters().stream()
                .anyMatch(one -> one.finding().isPresent() && !one.rating().isHealthy()))
        .map(ClusterExplanation::limits);
  }

  private static String limits(TrafficRule rule) {
    OptionalDouble warning = rule.limits().warning();
    return "healthy needs "
        + rule.requirement(rule.limits().healthy())
        + (warning.isPresent() ? ", warning needs " + rule.requirement(warning.getAsDouble()) : "");
  }

  /** Writes checks that fail in the same way: their rating, fault, summary and voters. */
  private void failure(String component, List<String> way, List<CheckStatus> checks) {
    StringJoiner names = new StringJoiner(", ");
    checks.forEach(check -> names.add(component + "/" + check.check().id()));
    String title = checks.size() > 1 ? "" : checks.get(0).check().about().title();
    String heading = way.get(1).isEmpty() ? title : way.get(1);
    line(
        "  %s: %s: %s%s"
            .formatted(way.get(0), names, heading.isEmpty() ? "" : heading + ": ", way.get(2)));
    way.subList(3, way.size()).forEach(voter -> line("    " + voter));
  }

  private void affected() {
    for (ComponentStatus component : status.components()) {
      if (component.role() == Role.AFFECTED) {
        String reasons = ComponentReasons.abbreviatedList(component.because());
        line("affected: %s because %s".formatted(component, reasons));
      }
    }
  }

  /** Writes one line, escaped so that a label value cannot forge a line or control a terminal. */
  private void line(String fact) {
    text.append(Text.visible(fact)).append('\n');
  }

  /** The reasons for a component's rating, as text. */
  static final class ComponentReasons {
    /** The maximum number of names on a line, which keeps large clusters readable. */
    private static final int MAX_LISTED = 20;

    private ComponentReasons() {}

    /** Lists the first names, and counts the rest. */
    static String abbreviatedList(List<String> all) {

      return Text.list(all, MAX_LISTED);
    }

    /** Returns the sentence that tells the fault of a check, if there is one. */
    static Optional<String> fault(Component component, CheckStatus check) {
      String title = component.about().title();
      return check.fault(title.isEmpty() ? component.id() : title);
    }

    /** Returns the checks that are not healthy, the worst first. */
    static List<CheckStatus> troubled(List<CheckStatus> checks) {
      return checks.stream()
          .filter(check -> !check.rating().isHealthy())
          .sorted(
              Comparator.comparing(CheckStatus::rating)
                  .thenComparing(check -> Signs.isReadiness(check.check()))
                  .reversed())
          .toList();
    }

    /** A line for each check that is not healthy; those without an answer share one. */
    static List<String> ofChecks(Component component, List<CheckStatus> checks) {
      List<String> reasons = new ArrayList<>();
      Rating worst = checks.stream().map(CheckStatus::rating).reduce(Rating.HEALTHY, Rating::worst);
      int unanswered = 0;
      for (CheckStatus check : troubled(checks)) {
        if (!Signs.isOwn(check)) {
          unanswered++;
        } else if (check.isBlind()) {
          if (!reasons.contains(check.reason())) {
            reasons.add(check.reason());
          }
        } else {
          String milder = check.rating() == worst ? "" : check.rating().word() + ": ";
          reasons.add(
              fault(component, check)
                  .map(fault -> "%s%s: %s".formatted(milder, fault, check.reason()))
                  .orElse(check.toString()));
        }
      }
      if (unanswered > 0) {
        reasons.add("%d of %d checks not answered".formatted(unanswered, checks.size()));
      }
      return reasons;
    }

    /** A line for an own rating that is assumed. */
    static List<String> ofGiven(Rating rating) {
      return rating.isHealthy() ? List.of() : List.of("it is assumed to be " + rating.word());
    }

    static List<String> ofGroup(Group group, RatingTable ratings, String id) {
      List<String> troubled = new ArrayList<>();
      for (String member : group.members()) {
        if (!ratings.of(member).isHealthy()) {
          troubled.add(member + " is " + ratings.of(member).word());
        }
      }
      int healthy = group.members().size() - troubled.size();
      return ratings.own(id).isHealthy()
          ? List.of()
          : List.of(
              "%d of %d members healthy (%s)"
                  .formatted(healthy, group.members().size(), abbreviatedList(troubled)));
    }

    static String ofDependency(Dependency dependency, Rating rating) {
      return "%s is %s (%s)".formatted(dependency.on(), rating.word(), dependency.impact());
    }
  }
}
