package dev.panopticon.samples.statuspage.summary;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.Meaning;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.rating.Vote;
import dev.panopticon.core.rating.Votes;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/** Describes the measured state of a check in a few words. */
public final class CheckText {
  private static final int MAX_VOTERS = 12;
  private static final int MAX_ADDRESSES = 3;

  private CheckText() {}

  /** Returns the title with the votes, or with the worst number and its limit. */
  public static String sentence(CheckStatus status) {
    CheckStatus measured = status.measured();
    return number(measured)
        .map(number -> title(status) + ": " + number)
        .or(() -> ofOnlyVoter(measured))
        .or(() -> ofAddresses(measured))
        .or(() -> ofHealthyWorkload(measured))
        .orElseGet(() ->
            title(status) + ": " + measured.summary().replaceFirst(", one more loss is \\w+", ""));
  }

  /** Addresses fail on their own, so their names say more than their number. */
  private static Optional<String> ofAddresses(CheckStatus status) {
    Check check = status.check();
    if (status.rating().isHealthy()
        || check.meaning() != Meaning.PROBE
        || check.voters().by().isEmpty()) {
      return Optional.empty();
    }
    List<String> failing =
        status.voters().stream()
            .filter(one -> one.vote() == Vote.CRITICAL || one.vote() == Vote.WARNING)
            .filter(one -> !status.rating().isWorseThan(one.rating()))
            .map(VoterStatus::displayName)
            .sorted()
            .toList();
    if (failing.isEmpty()) {
      return Optional.empty();
    }
    String names =
        failing.size() > MAX_ADDRESSES ? Text.list(failing, MAX_ADDRESSES) : Text.and(failing);
    return Optional.of(
        check.unit().isPresent()
            ? title(status) + ": the check fails on " + names
            : Text.plural(failing.size(), "The probe of %s fails", "The probes of %s fail")
                .formatted(names));
  }

  /** A workload has one vote, and "1 of 1 healthy" would be read as the number of its pods. */
  private static Optional<String> ofHealthyWorkload(CheckStatus status) {
    boolean countsPods =
        status.check().unit().filter(unit -> unit.name().equals("pods")).isPresent();
    return status
        .votes()
        .filter(votes -> countsPods && status.rating().isHealthy() && votes.expected() == 1)
        .map(votes -> title(status) + ": the check passes");
  }

  /** A count of votes says nothing if there is only one. */
  private static Optional<String> ofOnlyVoter(CheckStatus status) {
    if (status.rating().isHealthy()
        || status
            .votes()
            .filter(votes -> votes.expected() == 1 && votes.usable() == 1 && votes.healthy() == 0)
            .isEmpty()
        || status.voters().size() != 1) {
      return Optional.empty();
    }
    Check check = status.check();
    VoterStatus voter = status.voters().get(0);
    boolean isNamed = !check.voters().by().isEmpty();
    if (isNamed && check.exporter().equals(Optional.of(Check.ExporterSignal.CONNECTION))) {
      return Optional.of(voter.displayName() + " does not answer");
    }
    if (!isNamed && voter.finding().isPresent()) {
      return voter.finding().map(text -> Words.capital(text.replaceFirst(" \\(.*\\)$", "")));
    }
    String value = value(check, voter);
    if (isNamed && value.isEmpty() && check.meaning() == Meaning.PROBE) {
      return Optional.of("The probe of " + voter.displayName() + " fails");
    }
    return Optional.of(
        title(status) + ": " + (value.isEmpty() ? "the check fails" : value) + place(check, voter));
  }

  /** An object of Kubernetes is written as {@code namespace/name}. */
  private static String place(Check check, VoterStatus voter) {
    List<String> by = check.voters().by();
    if (by.isEmpty()) {
      return "";
    }
    return by.get(0).equals(Conventions.NAMESPACE_LABEL)
        ? " in " + String.join("/", voter.identity())
        : " on " + voter.displayName();
  }

  /** Returns the title of a check, or its id. */
  public static String title(CheckStatus status) {
    return Titles.of(status.check().about(), status.check().id());
  }

  private static Optional<String> number(CheckStatus status) {
    Check check = status.check();
    OptionalDouble healthy = check.bands().healthy().test().constant();
    boolean isVoted =
        needed(status).isPresent() && status.votes().map(Votes::expected).orElse(0) > 1;
    if (status.rating().isHealthy() || isVoted || check.unit().isEmpty() || healthy.isEmpty()) {
      return Optional.empty();
    }
    double limit = healthy.getAsDouble();
    String limitText = check.unit().get().text(limit);
    return status.voters().stream()
        .filter(voter -> voter.value().isPresent() && !status.rating().isWorseThan(voter.rating()))
        .max(Comparator.comparingDouble(voter -> Math.abs(voter.value().getAsDouble() - limit)))
        .filter(voter -> !value(check, voter).equals(limitText))
        .map(voter ->
            value(check, voter)
                + place(check, voter)
                + (voter.value().getAsDouble() < limit
                    ? ", " + limitText + " needed"
                    : ", the limit is " + limitText));
  }

  /** Returns the number of a voter in the unit of its check; empty without a number or a unit. */
  public static String value(Check check, VoterStatus voter) {
    return voter.value().isEmpty()
        ? ""
        : check.unit().map(unit -> unit.text(voter.value().getAsDouble())).orElse("");
  }

  /** Returns the number of votes that keep a check from being critical, if it counts votes. */
  public static Optional<Integer> needed(CheckStatus status) {
    Combination combination = status.check().combination();
    if (combination instanceof Combination.Exactly exactly) {
      return Optional.of(exactly.count());
    }
    return combination instanceof Combination.Ladder ladder
        ? status
            .votes()
            .map(Votes::expected)
            .filter(expected -> expected > 0)
            .map(ladder.warning()::votesOf)
        : Optional.empty();
  }

  /** Returns the twelve worst voters, by name. */
  public static List<VoterStatus> worstVoters(CheckStatus status) {
    return status.voters().stream()
        .sorted(Comparator.comparing(VoterStatus::rating).reversed())
        .limit(MAX_VOTERS)
        .sorted(Comparator.comparing(VoterStatus::displayName))
        .toList();
  }
}
