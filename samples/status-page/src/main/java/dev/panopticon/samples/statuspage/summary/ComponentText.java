package dev.panopticon.samples.statuspage.summary;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.Dependency;
import dev.panopticon.core.cluster.Role;
import dev.panopticon.core.cluster.ServiceState;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.Standing;
import dev.panopticon.core.watch.Subject;
import dev.panopticon.core.watch.TrackerState;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** Describes a component in a headline, and in the sentence of its row. */
public final class ComponentText {
  private final Summary summary;
  private final ComponentStatus status;
  private final Component component;

  private ComponentText(Summary summary, ComponentStatus status) {
    this.summary = summary;
    this.status = status;
    component = status.component();
  }

  static String title(ComponentStatus status) {
    return Titles.of(status.component().about(), status.component().id());
  }

  /** Returns its fault, or else its rating with the check that decides it. */
  public static String headline(ComponentStatus status) {
    if (status.isRecovering() || onlyLacksNewSamples(status)) {
      return title(status) + " is recovering";
    }
    if (isQuietlyRemoved(status)) {
      return title(status) + " was removed or scaled to zero";
    }
    if (isBlind(status)) {
      return title(status) + " can’t be seen";
    }
    String rated = title(status) + " " + Words.rated(status.rating(), 1);
    return status.troubled().stream()
        .findFirst()
        .filter(check -> check.rating() == status.rating() || status.role() == Role.ROOT_CAUSE)
        .map(check ->
            check.isRejected()
                ? rejected(status, check)
                : status
                    .fault(check)
                    .or(() -> heldFault(status, check))
                    .or(() -> unreachable(status, check))
                    .orElseGet(() -> rated + " (" + CheckText.title(check) + ")"))
        .orElse(rated);
  }

  /** Returns whether an outage is over, and the ranges of some checks have yet to fill again. */
  private static boolean onlyLacksNewSamples(ComponentStatus status) {
    return status.own() == Rating.UNKNOWN
        && status.checks().stream().anyMatch(check -> check.check().isUp())
        && !status.troubled().isEmpty()
        && status.troubled().stream().allMatch(CheckStatus::isPartOfOutage);
  }

  /** A check that passes at the moment has no sample that shows its fault. */
  private static Optional<String> heldFault(ComponentStatus status, CheckStatus check) {
    return Optional.of(check.check().fault())
        .filter(fault -> !fault.isEmpty() && check.rating() != Rating.UNKNOWN)
        .filter(fault -> check.measured().rating().isHealthy())
        .map(fault -> title(status) + " " + fault);
  }

  /** Returns whether a check reports on the members of a family, rather than on samples. */
  private static boolean isDiscovery(CheckStatus check) {
    return check.check().id().endsWith("discovery")
        && check.check().about().title().equals("Discovery of members");
  }

  private static String rejected(ComponentStatus status, CheckStatus check) {
    return isDiscovery(check)
        ? "discovery failed for " + title(status)
        : "a query of " + title(status) + " is rejected";
  }

  /** Returns whether a workload is gone, and that is no fault. It is healthy, but serves nobody. */
  public static boolean isQuietlyRemoved(ComponentStatus status) {
    return status.rating().isHealthy() && status.isRemoved();
  }

  /** Returns whether only a failed exporter keeps the component from being rated. */
  public static boolean isBlind(ComponentStatus status) {
    return status.rating() == Rating.UNKNOWN
        && status.checks().stream().anyMatch(check -> check.measured().isBlind());
  }

  private static Optional<String> unreachable(ComponentStatus status, CheckStatus check) {
    return check
        .votes()
        .filter(votes ->
            check.check().isUp()
                && check.rating() != Rating.UNKNOWN
                && votes.healthy() < votes.expected())
        .map(votes ->
            "%s can’t be reached"
                .formatted(
                    votes.healthy() == 0
                        ? title(status)
                        : "%d of %d instances of %s"
                            .formatted(
                                votes.expected() - votes.healthy(),
                                votes.expected(),
                                title(status))));
  }

  /**
   * Returns the check that says most about a component: the worst, or else the first beyond those
   * of its targets.
   */
  public static Optional<CheckStatus> leading(ComponentStatus status) {
    return status.troubled().stream()
        .findFirst()
        .or(() ->
            status.checks().stream()
                .min(
                    Comparator.comparing((CheckStatus one) -> one.check().isUp())
                        .thenComparing(check -> check.check().fault().isEmpty())));
  }

  /** Returns the ids of the dependencies and members of a component. */
  public static List<String> needs(Component component) {
    return Stream.concat(
            component.dependencies().stream().map(Dependency::on),
            component.group().stream().flatMap(group -> group.members().stream()))
        .distinct()
        .toList();
  }

  /** Returns the sentence of a row. */
  public static String sentence(Summary summary, ComponentStatus status) {
    return summary.state() == Summary.State.STARTING
        ? "Not checked yet."
        : new ComponentText(summary, status).row();
  }

  private String row() {
    if (summary.state() != Summary.State.RATED) {
      return noData();
    }
    if (status.rating().isWorseThan(status.own())) {
      return affected();
    }
    if (status.isRecovering() && status.rating().isHealthy()) {
      return "Recovering: its fault has ended, but its effects have not yet.";
    }
    if (isQuietlyRemoved(status)) {
      return "Removed or scaled to zero.";
    }
    if (component.group().isPresent()) {
      List<String> members = component.group().get().members();
      return "%d of %d members healthy."
          .formatted(members.stream().filter(id -> rating(id).isHealthy()).count(), members.size());
    }
    return status.checks().stream()
        .flatMap(check -> heldBack(check).stream())
        .findFirst()
        .or(() -> status.troubled().stream().findFirst().map(this::ofCheck))
        .or(this::calm)
        .orElseGet(() ->
            needs(component).isEmpty()
                ? "Has no checks."
                : "Needs " + titles(needs(component)) + ".");
  }

  /** Describes a component without a failing check. No single check stands for all of them. */
  private Optional<String> calm() {
    List<CheckStatus> checks = status.checks();
    Optional<CheckStatus> unmeasured =
        checks.stream().filter(check -> check.votes().isEmpty()).findFirst();
    if (checks.isEmpty() || unmeasured.isPresent()) {
      return unmeasured.map(this::ofCheck);
    }
    String state =
        status.service() == ServiceState.WORKING
            ? "Serves its requests"
            : checks.size() + Text.plural(checks.size(), " check passes", " checks pass");
    return Optional.of(state + Traffic.of(status).map(text -> " (" + text + ").").orElse("."));
  }

  private String ofCheck(CheckStatus check) {
    if (check.votes().isEmpty() && !check.isRejected()) {
      return check.isAnswered() ? "No data. Last known: " + check.rating().word() + "." : noData();
    }
    String text = CheckText.sentence(check) + ".";
    if (check.rating().isWorseThan(check.measured().rating())) {
      return text
          + " The rating follows after "
          + Words.duration(check.check().holdTimes().better())
          + ".";
    }
    boolean isLastReserve =
        check.rating() == Rating.WARNING
            && check.check().isMeasuredInLosses()
            && check.lossesUntil(Rating.CRITICAL).equals(OptionalInt.of(1));
    if (check.rating() == Rating.WARNING && check.check().isUp() && check.votes().isPresent()) {
      text =
          "%d of %d instances."
              .formatted(check.votes().get().healthy(), check.votes().get().expected());
    }
    return isLastReserve ? text + " One more loss is critical." : text;
  }

  /** Describes a check that is about to make the component worse. */
  private Optional<String> heldBack(CheckStatus check) {
    Rating coming = check.measured().rating();
    if (!coming.isWorseThan(status.rating()) || check.votes().isEmpty()) {
      return Optional.empty();
    }
    return Optional.ofNullable(
            summary.round().state().checks().get(Subject.check(component.id(), check.check().id())))
        .map(memory -> memory.standing().get(coming))
        .map(since ->
            "%s, for %s. %s from %s."
                .formatted(
                    CheckText.sentence(check),
                    age(since),
                    coming == Rating.WARNING ? "A warning" : Words.capital(coming.word()),
                    Words.duration(check.check().holdTimes().worse())));
  }

  private String noData() {
    Subject subject = Subject.component(component.id());
    return before(summary.round(), subject)
        .filter(was -> status.rating() == Rating.UNKNOWN)
        .map(was ->
            "No data for %s. Last known: %s."
                .formatted(age(summary.round().since(subject).orElseThrow().at()), was.word()))
        .orElse("No data.");
  }

  /** Returns the rating before the current one. */
  static Optional<Rating> before(Round round, Subject subject) {
    return Optional.ofNullable(round.state().subjects().get(subject))
        .flatMap(TrackerState.Tracked::before)
        .map(Standing::rating);
  }

  private String affected() {
    List<String> deciding =
        component.dependencies().stream()
            .filter(edge -> edge.impact().passes(rating(edge.on())) == status.rating())
            .map(Dependency::on)
            .toList();
    List<String> down = deciding.stream().filter(id -> rating(id) == Rating.CRITICAL).toList();
    boolean isPartial = status.rating() == Rating.CRITICAL && !summary.isDown(status);
    if (down.isEmpty() || isPartial || status.rating() == Rating.UNKNOWN) {
      return "Needs " + titles(deciding) + ".";
    }
    return (status.rating() == Rating.CRITICAL ? "Stops without " : "Keeps running without ")
        + titles(down)
        + ".";
  }

  private Rating rating(String id) {
    return summary.status().component(id).orElseThrow().rating();
  }

  private String titles(List<String> ids) {
    return Text.and(ids.stream().map(id -> Titles.of(summary.status().cluster(), id)).toList());
  }

  private String age(Instant since) {
    return Words.duration(Duration.between(since, summary.status().at()));
  }
}
