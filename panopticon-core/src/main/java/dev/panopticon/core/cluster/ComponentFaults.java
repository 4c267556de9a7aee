package dev.panopticon.core.cluster;

import dev.panopticon.core.check.Check.ExporterSignal;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.Meaning;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.evidence.CheckClauses;
import dev.panopticon.core.evidence.ProbeSteps;
import dev.panopticon.core.evidence.RecentChange;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.rating.Rating;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Describes the faults of one component, without full stops. All checks that fail only because an
 * instance is gone are folded into one clause, which names that instance.
 */
final class ComponentFaults {
  private static final int MAX_NAMED = 4;

  private final ComponentStatus status;
  private final String name;
  private final Rating rating;
  private final CheckClauses clauses;
  private final Unmeasured unmeasured;
  private final Function<CheckStatus, String> around;

  /** The failing checks; the one that says most about the rating comes first. */
  private final List<CheckStatus> failing;

  /** The failing check that shows best which instances are gone. */
  private final Optional<CheckStatus> liveness;

  /**
   * Selects the checks to describe.
   *
   * @param name the name of the component in a sentence
   * @param rating the rating to explain
   * @param isOnLiveMachine whether something else answers on the machine of a voter
   * @param ownPart leaves out the voters of a check whose failures belong to other components
   * @param around returns the clauses about other components that follow a symptom
   */
  ComponentFaults(
      ComponentStatus status,
      String name,
      Rating rating,
      Predicate<VoterStatus> isOnLiveMachine,
      Unmeasured unmeasured,
      UnaryOperator<CheckStatus> ownPart,
      Function<CheckStatus, String> around) {
    this.around = around;
    this.status = status;
    this.unmeasured = unmeasured;
    this.name = name;
    this.rating = rating;
    this.clauses = new CheckClauses(name, isOnLiveMachine, status.component().position());
    this.failing =
        status.troubled().stream()
            .map(check -> isHeldSinceGap(check, rating) ? check.measured() : check)
            .filter(Signs::isOwn)
            .filter(check -> !status.isRefilling(check))
            .map(ownPart)
            .sorted(
                Comparator.<CheckStatus, Boolean>comparing(check -> check.rating() != rating)
                    .thenComparing(CheckClauses::hasImproved)
                    .thenComparingInt(ComponentFaults::rank)
                    .thenComparing(check -> !isOfWholeService(check)))
            .toList();
    // A lost instance explains other checks even while its own check waits for a hold time.
    this.liveness =
        status.checks().stream()
            .map(CheckStatus::measured)
            .filter(check -> Signs.isLiveness(check.check()) && !check.rating().isHealthy())
            .filter(check -> CheckClauses.gone(check) > 0)
            .max(Comparator.comparingInt(CheckClauses::gone).thenComparing(Signs::provesFault));
  }

  /** Returns whether new samples show the fault, while a hold time still keeps a check unknown. */
  private static boolean isHeldSinceGap(CheckStatus check, Rating rating) {
    return !Signs.isOwn(check) && check.measured().rating() == rating;
  }

  /** Damage comes before lost instances, and both before their symptoms. */
  private static int rank(CheckStatus check) {
    if (Signs.isLiveness(check.check())) {
      return Signs.provesFault(check) ? 2 : 3;
    }
    if (check.check().isSymptom()) {
      return Signs.provesFault(check) ? 4 : 5;
    }
    if (Signs.provesFault(check)) {
      return 0;
    }
    return check.fault("").isPresent() ? 1 : 5;
  }

  private static boolean isOfWholeService(CheckStatus check) {
    return rank(check) == 4 && check.check().voters().by().isEmpty();
  }

  /** Returns the fault that decides the rating. */
  String main() {
    return capitalized(decidingFault(/* isBrief= */ false)) + reason() + surroundings();
  }

  /** Returns that fault as a clause, without the hints for finding its cause. */
  String brief() {
    return decidingFault(/* isBrief= */ true) + reason() + surroundings();
  }

  /** Describes one symptom, as the start of a sentence. */
  String symptom(CheckStatus check) {
    return capitalized(
        ProbeSteps.describe(check.measured(), status.snapshot())
            .orElseGet(() -> clauses.of(check)));
  }

  private String reason() {
    return status.reason().map(reason -> "; " + reason.fault()).orElse("")
        + status
            .failingHost()
            .filter(host -> !host.split("\\.", -1)[0].equals(status.component().id()))
            .map("; its calls to %s fail"::formatted)
            .orElse("");
  }

  private String surroundings() {
    return failing.stream()
        .findFirst()
        .filter(first -> first.check().isSymptom() && Signs.provesFault(first.measured()))
        .filter(first -> status.role() == Role.ROOT_CAUSE)
        .map(around)
        .orElse("");
  }

  private String decidingFault(boolean isBrief) {
    if (status.isBlamedForEndedFault()) {
      return failing.stream()
          .filter(check -> !CheckClauses.hasImproved(check))
          .findFirst()
          .map(check ->
              clauses.of(check) + "; what failed with its earlier fault has not recovered yet")
          .orElseGet(() ->
              (status.reason().isPresent()
                      ? "%s has not recovered"
                      : "%s passes its checks again, but what failed with it has not recovered yet")
                  .formatted(name));
    }
    if ((failing.isEmpty() || rating.isWorseThan(failing.get(0).rating()))
        && status.troubled().stream().anyMatch(status::isRefilling)) {
      return name + " is back, but not all of its metrics are yet";
    }
    if (failing.isEmpty() && rating.isHealthy()) {
      return name + " is healthy again";
    }
    if (failing.isEmpty() || rating.isWorseThan(failing.get(0).rating())) {
      return rating.isWorseThan(status.own())
          ? "%s was %s when it was last seen, and its queries now fail"
              .formatted(name, rating.word())
          : "%s is %s: %s".formatted(name, rating.word(), Text.list(status.because(), MAX_NAMED));
    }
    CheckStatus first = failing.get(0);
    if (CheckClauses.hasImproved(first)) {
      return clauses.ofImproved(first, status.failedInstances(first));
    }
    if (first.measured().isBlind()) {
      return first.measured().reason();
    }
    Optional<String> probes = ProbeSteps.describe(first, status.snapshot());
    if (probes.isPresent()) {
      return probes.get()
          + (!isBrief
                  && status.explainedBy().isEmpty()
                  && status.reason().isEmpty()
                  && surroundings().isEmpty()
              ? "; the reason is not known"
              : "");
    }
    if (liveness.isEmpty() && isOfWholeService(first)) {
      return clauses.of(first) + (isBrief ? "" : origin());
    }
    if (liveness.isEmpty() || first.votes().isEmpty()) {
      return clauses.of(first) + CheckClauses.reserve(first);
    }
    if (mayFollowFromLoss(first)) {
      return clauses.of(liveness.get()) + "; " + clauses.of(first);
    }
    if (rank(first) == 0
        || (rank(first) == 1 && !isOnlyInstanceDown(liveness.get()) && !isUnseen(liveness.get()))
        || (rank(first) == 4 && !Signs.isAllDown(liveness.get()))) {
      return clauses.of(first)
          + (Signs.provesFault(first) ? "; " : ": ")
          + clauses.goneClause(liveness.get());
    }
    return clauses.of(liveness.get()) + CheckClauses.reserve(first);
  }

  /** Damage on the other instances, such as broken replication, often follows from a dead one. */
  private boolean mayFollowFromLoss(CheckStatus damage) {
    if (rank(damage) != 0 || !CheckClauses.isOfNodes(damage)) {
      return false;
    }
    List<String> dead =
        liveness
            .filter(check -> check.check().exporter().orElse(null) == ExporterSignal.CONNECTION)
            .stream()
            .flatMap(ComponentFaults::failingVoters)
            .toList();
    return !dead.isEmpty() && failingVoters(damage.measured()).noneMatch(dead::contains);
  }

  private static Stream<String> failingVoters(CheckStatus check) {
    return check.voters().stream().filter(VoterStatus::provesFault).map(VoterStatus::voter);
  }

  /** That a single server is down says more than what follows from it, such as a missing leader. */
  private static boolean isOnlyInstanceDown(CheckStatus liveness) {
    return !Signs.isScrape(liveness.check())
        && Signs.provesFault(liveness)
        && Signs.votes(liveness).expected() == 1
        && CheckClauses.isOfNodes(liveness);
  }

  /** A system whose exporters are all silent reports nothing, not even a missing leader. */
  private static boolean isUnseen(CheckStatus liveness) {
    return Signs.isScrape(liveness.check()) && Signs.votes(liveness).healthy() == 0;
  }

  /**
   * Says where a symptom shows, and what is not measured around it. By itself, it names no cause.
   */
  private String origin() {
    Set<String> bad = new LinkedHashSet<>();
    Set<String> working = new HashSet<>();
    status.checks().stream()
        .map(CheckStatus::measured)
        .filter(check -> check.check().isSymptom() && CheckClauses.isOfNodes(check))
        .filter(check -> !status.component().position().isOfProxy(check.check()))
        .flatMap(check -> check.voters().stream())
        .filter(voter -> voter.provesFault() || voter.provesWork())
        .forEach(voter -> (voter.provesFault() ? bad : working).add(voter.displayName()));
    working.removeAll(bad);
    if (!bad.isEmpty() && !working.isEmpty()) {
      return "; only %s %s"
          .formatted(Text.and(List.copyOf(bad)), Text.plural(bad.size(), "fails", "fail"));
    }
    List<String> needed =
        status.component().dependencies().stream()
            .filter(edge -> !edge.impact().equals(Impact.none()))
            .map(Dependency::on)
            .toList();
    String failingOnes =
        Text.plural(bad.size(), "; the failing instance is ", "; the failing instances are ");
    String where = bad.isEmpty() ? "" : failingOnes + Text.and(List.copyOf(bad));
    if (status.change().filter(RecentChange::isDeliberate).isPresent()
        || status.failingHost().isPresent()
        || status.reason().isPresent()) {
      return where;
    }
    List<String> unseen = unmeasured.calleesOf(status.component());
    if (!unseen.isEmpty() && status.explainedBy().isEmpty()) {
      return where
          + "; the requests of %s are not measured"
              .formatted(Text.list(unseen, MAX_NAMED, " and ", " and "));
    }
    return !unmeasured.mayHideCause(needed)
            || !status.explainedBy().isEmpty()
            || !surroundings().isEmpty()
        ? where
        : where
            + "; the checks of %s do not explain this, so its cause may not be measured"
                .formatted(Text.and(needed));
  }

  /** Returns the other faults, except those that only repeat that an instance is gone. */
  List<String> others() {
    String main = main();
    return failing.stream()
        .skip(status.isBlamedForEndedFault() ? 0 : 1)
        .filter(check -> !Signs.isLiveness(check.check()))
        .filter(check -> Signs.provesFault(check) || check.isRejected())
        .map(check -> capitalized(clauses.of(check)))
        .filter(text -> !main.toLowerCase(Locale.ROOT).contains(text.toLowerCase(Locale.ROOT)))
        .distinct()
        .toList();
  }

  /** Returns the runbook for the main fault; empty if there is none. */
  String runbook() {
    if (status.isRecovering()) {
      return "";
    }
    String ofReason = status.reason().map(FoundReason::runbook).orElse("");
    if (!ofReason.isBlank()) {
      return ofReason;
    }
    List<CheckStatus> checks = new ArrayList<>(failing.subList(0, Math.min(1, failing.size())));
    if (checks.stream().anyMatch(check -> check.measured().isBlind())) {
      if (failing.stream().anyMatch(ComponentFaults::isRefusedExporter)) {
        return "First: read the log of the exporter. Its address or its login is probably wrong.";
      }
      return status.component().position().proxies().isEmpty()
              && status.component().checks().stream().noneMatch(Signs::isReadiness)
          ? "First: read the log of the exporter, and start it if it has stopped."
          : "First: read the error of the scrape on the targets page of Prometheus.";
    }
    if (checks.stream()
        .anyMatch(one -> one.isRejected() && one.check().meaning() != Meaning.DISCOVERY)) {
      return "First: correct the query in the rule file.";
    }
    if (liveness.isPresent()
        && checks.stream().noneMatch(check -> rank(check) == 0 && !mayFollowFromLoss(check))) {
      checks.removeIf(check -> rank(check) == 5 || mayFollowFromLoss(check));
      checks.addAll(0, failing.stream().filter(check -> Signs.isLiveness(check.check())).toList());
      checks.add(0, liveness.get());
    }
    // Checks inherit the runbook of their component, which is the least specific.
    String general = status.component().about().runbook();
    for (CheckStatus check : checks) {
      String own = check.check().about().runbook();
      if (!own.isBlank() && !own.equals(general)) {
        return check.runbook();
      }
    }
    // A check that still waits for its hold time may be the only one that knows the failing pod.
    return Stream.concat(failing.stream(), status.checks().stream().map(CheckStatus::measured))
        .filter(check -> check.check().about().runbook().equals(general))
        .map(CheckStatus::runbook)
        .filter(completed -> !completed.equals(general))
        .findFirst()
        .orElse(general);
  }

  private static boolean isRefusedExporter(CheckStatus check) {
    return check.check().exporter().orElse(null) == ExporterSignal.CONNECTION
        && check.measured().voters().stream().anyMatch(VoterStatus::provesFault);
  }

  /** Starts a sentence, but keeps the spelling of a name such as {@code etcd}. */
  private String capitalized(String clause) {
    return clause.startsWith(name + " ")
        ? clause
        : Character.toUpperCase(clause.charAt(0)) + clause.substring(1);
  }
}
