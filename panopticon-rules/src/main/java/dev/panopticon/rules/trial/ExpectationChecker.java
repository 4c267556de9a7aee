package dev.panopticon.rules.trial;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.cluster.ServiceState;
import dev.panopticon.core.rating.Vote;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Problems;
import dev.panopticon.rules.problem.Suggestion;
import dev.panopticon.rules.trial.Expectation.PathRating;
import dev.panopticon.rules.trial.Expectation.PathService;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Compares the status at one step of a test with the expected one. */
final class ExpectationChecker {
  private final ClusterStatus status;
  private final Supplier<ClusterStatus> given;
  private final String step;
  private final Problems problems;
  private final List<Mismatch> mismatches = new ArrayList<>();

  /**
   * Judges a status.
   *
   * @param given the status for the unchanged samples; a voter that reports there can be expected
   *     to be silent
   */
  ExpectationChecker(
      ClusterStatus status, Supplier<ClusterStatus> given, String step, Problems problems) {
    this.status = status;
    this.given = given;
    this.step = step;
    this.problems = problems;
  }

  List<Mismatch> mismatches(Expectation expected, Predicate<String> isSkipped) {
    expected.ratings().stream().filter(one -> !isSkipped.test(one.path())).forEach(this::rating);
    expected.rootCauses().ifPresent(this::causes);
    expected.recovering().ifPresent(this::recovering);
    expected.services().forEach(this::service);
    expected.fragments().forEach(this::fragment);
    return mismatches;
  }

  private void rating(PathRating expected) {
    String[] parts = expected.parts();
    Optional<ComponentStatus> component = status.component(parts[0]);
    if (component.isEmpty()) {
      compare(expected, status.rating().word(), explained());
      return;
    }
    if (parts.length == 1) {
      compare(expected, component.get().rating().word(), because(component.get()));
      return;
    }
    CheckStatus check = check(component.get(), parts[1]);
    if (parts.length == 2) {
      compare(expected, check.rating().word(), check.reason());
    } else {
      voter(expected, check, parts);
    }
  }

  private void voter(PathRating expected, CheckStatus check, String[] parts) {
    String name = parts[2];
    Optional<VoterStatus> voter = voter(check, name);
    if (!check.isAnswered()) {
      compare(expected, "not asked", check.reason());
    } else if (voter.isPresent()) {
      boolean isAsExpected =
          switch (expected.word()) {
            case Expectation.SILENT -> voter.get().vote() == Vote.SILENT;
            case Expectation.IDLE -> voter.get().isIdle();
            default -> false;
          };
      compare(
          expected,
          isAsExpected ? expected.word() : voter.get().rating().word(),
          voter.get().reason());
    } else if (given
        .get()
        .component(parts[0])
        .flatMap(c -> voter(check(c, parts[1]), name))
        .isPresent()) {
      boolean wantsSilent = expected.word().equals(Expectation.SILENT);
      String counts = check.check().silence().word();
      compare(expected, wantsSilent ? Expectation.SILENT : counts, "silent: no sample");
    } else {
      List<String> heard = check.voters().stream().map(VoterStatus::voter).toList();
      problems.add(
          Code.TEST_PATH,
          expected.part(2),
          "there is no voter '%s' in %s/%s%s"
              .formatted(name, parts[0], parts[1], Suggestion.of(name, heard)),
          Suggestion.notes(expected.part(2), name, heard));
    }
  }

  private static CheckStatus check(ComponentStatus component, String id) {
    return component.checks().stream()
        .filter(check -> id(check).equals(id))
        .findFirst()
        .orElseThrow(() -> new IllegalStateException("paths must be checked before, was " + id));
  }

  private static Optional<VoterStatus> voter(CheckStatus check, String name) {
    return check.voters().stream().filter(voter -> voter.voter().equals(name)).findFirst();
  }

  private void compare(PathRating expected, String actual, String why) {
    if (!expected.word().equals(actual)) {
      mismatches.add(new Mismatch(step, expected.path(), expected.word(), actual, why));
    }
  }

  private void causes(List<String> expected) {
    List<String> actual = status.rootCauses().stream().map(RootCause::id).toList();
    if (!actual.equals(expected)) {
      mismatches.add(new Mismatch(step, "root-causes", list(expected), list(actual), explained()));
    }
  }

  private void recovering(List<String> expected) {
    List<String> actual =
        status.components().stream()
            .filter(ComponentStatus::isRecovering)
            .map(component -> component.component().id())
            .toList();
    if (!Set.copyOf(actual).equals(Set.copyOf(expected))) {
      mismatches.add(new Mismatch(step, "recovering", list(expected), list(actual), explained()));
    }
  }

  private void service(PathService expected) {
    Optional<ComponentStatus> component = status.component(expected.path());
    ServiceState actual = component.map(ComponentStatus::service).orElseGet(status::service);
    if (actual != expected.state()) {
      mismatches.add(
          new Mismatch(
              step,
              "service of " + expected.path(),
              expected.state().word(),
              actual.word(),
              symptoms(component.map(List::of).orElseGet(status::components))));
    }
  }

  private static String symptoms(List<ComponentStatus> components) {
    StringJoiner lines = new StringJoiner("\n").setEmptyValue("no check has 'symptom: true'");
    for (ComponentStatus component : components) {
      for (CheckStatus check : component.checks()) {
        if (check.check().isSymptom()) {
          lines.add(
              "%s/%s is %s%s: %s"
                  .formatted(
                      component.component().id(),
                      id(check),
                      check.rating().word(),
                      whyNoProof(check),
                      check.reason()));
        }
      }
    }
    return lines.toString();
  }

  /** Tells why a healthy symptom does not prove that its component works, if it does not. */
  private static String whyNoProof(CheckStatus check) {
    if (!check.rating().isHealthy()) {
      return "";
    }
    if (check.check().idle().isEmpty()) {
      return ", which proves nothing without an 'idle' condition";
    }
    return check.voters().stream().allMatch(VoterStatus::isIdle) ? ", but sees no traffic" : "";
  }

  private static String list(List<String> ids) {
    return ids.isEmpty() ? "none" : String.join(", ", ids);
  }

  /** A healthy component has no reasons of its own, so those of its checks are used. */
  private static String because(ComponentStatus component) {
    if (!component.rating().isHealthy()) {
      return String.join("\n", component.because());
    }
    return component.checks().stream()
        .map(check -> "%s is %s: %s".formatted(id(check), check.rating().word(), check.reason()))
        .collect(Collectors.joining("\n"));
  }

  private static String id(CheckStatus check) {
    return check.check().id();
  }

  private String explained() {
    return status.explain().strip();
  }

  private void fragment(String fragment) {
    if (!status.explain().contains(fragment)) {
      mismatches.add(
          new Mismatch(step, "explains", "'" + fragment + "'", "not found", explained()));
    }
  }
}
