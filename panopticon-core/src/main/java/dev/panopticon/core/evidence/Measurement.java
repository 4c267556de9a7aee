package dev.panopticon.core.evidence;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Condition;
import dev.panopticon.core.check.Condition.Limit;
import dev.panopticon.core.check.Condition.Truth;
import dev.panopticon.core.check.Meaning;
import dev.panopticon.core.check.Unit;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.internal.text.PodNames;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.rating.Vote;
import dev.panopticon.core.sample.SampleText;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The value of a failing voter, with the limit that decided its vote.
 *
 * @param limit empty if the condition does not compare the value with a constant
 */
record Measurement(VoterStatus voter, double value, Optional<Limit> limit) {

  private static final Set<List<String>> BY_WORKLOAD =
      Set.of(List.of("namespace", "deployment"), List.of("namespace", "workload"));
  private static final Set<String> SELF_ROUNDING_UNITS = Set.of("ratio", "bytes", "seconds");

  /**
   * Describes the worst of these voters, such as {@code 24 % on app1, above the limit of 5 %}. The
   * result is empty if no number would help a reader.
   *
   * @param fault the text that precedes it, which need not be repeated
   */
  static String ofWorst(Check check, List<VoterStatus> voters, String fault) {
    return voters.stream()
        .filter(voter -> voter.value().isPresent())
        .map(voter -> new Measurement(voter, voter.value().getAsDouble(), limit(check, voter)))
        .max(
            Comparator.comparing((Measurement one) -> one.voter().rating())
                .thenComparingDouble(Measurement::excess))
        .map(worst -> worst.text(check, voters.size(), fault))
        .orElseGet(() -> whereWorst(check, voters, fault));
  }

  /** Returns the reason of the worst of these voters, if it has one in words. */
  static Optional<String> finding(Check check, List<VoterStatus> voters, String fault) {
    return voters.stream()
        .max(
            Comparator.comparing(VoterStatus::rating)
                .thenComparingDouble(voter -> voter.value().orElse(0)))
        .flatMap(worst -> {
          boolean isNamed = voters.size() == 1 && fault.endsWith(" " + name(worst));
          String place = isNamed ? "" : place(check, name(worst)).strip();
          return worst.finding().map(words -> place.isEmpty() ? words : place + ", " + words);
        });
  }

  /** Names the worst voter of a check that compares several queries, and so has no single value. */
  private static String whereWorst(Check check, List<VoterStatus> voters, String fault) {
    Optional<VoterStatus> worst = voters.stream().max(Comparator.comparing(VoterStatus::rating));
    if (worst.isEmpty()) {
      return "";
    }

    List<String> parts = new ArrayList<>();
    String name = name(worst.get());
    boolean isNamed = (fault + " ").contains(" " + name + " ");
    if (voters.size() == 1 ? !isNamed : !worst.get().labels().isEmpty()) {
      parts.add(place(check, name).strip());
    }
    worst.get().labels().forEach((label, text) -> parts.add(label + " " + text));
    parts.removeIf(String::isEmpty);
    return String.join(", ", parts);
  }

  /** Returns {@code " on node1"} or {@code " for orders"}; empty if the voters have no names. */
  static String place(Check check, String names) {
    if (check.meaning() == Meaning.REMOVAL) {
      return " ago";
    }
    if ((Signs.isReadiness(check) || BY_WORKLOAD.contains(check.voters().by()))
        && names.matches("[^ ]+, [^ ]+")) {
      return " of " + names.replace(", ", "/");
    }
    String on =
        PodNames.isOfExporter(names) && check.meaning() == Meaning.STATE && !check.isUp()
            ? " according to "
            : " on ";
    return check.voters().by().isEmpty() || names.isEmpty()
        ? ""
        : (isOfNodes(check) ? on : " for ") + names;
  }

  /** Returns whether the voters of a check are machines or instances. */
  static boolean isOfNodes(Check check) {
    List<String> by = check.voters().by();
    return !by.isEmpty() && Conventions.NODE_LABELS.contains(by.get(0));
  }

  /** Returns the name of a voter for a sentence, without the labels that it lacks. */
  static String name(VoterStatus voter) {
    return Text.withoutEmptyItems(voter.displayName());
  }

  private double excess() {
    return Math.abs(value - limit.map(Limit::limit).orElse(0.0));
  }

  private String text(Check check, int failing, String fault) {
    boolean isNamed = failing == 1 && (fault + ",").contains(" " + name(voter) + ",");
    String place = isNamed ? "" : place(check, name(voter));
    List<String> parts = new ArrayList<>();
    boolean isFlag = (value == 0 || value == 1) && limit.map(Limit::limit).orElse(0.0) <= 1;
    boolean isHelpful =
        check.unit().isPresent() || check.fault().isEmpty() || (limit.isPresent() && !isFlag);
    if (isHelpful && isPossible(check)) {
      parts.add(
          number(check, shortValue(check))
              + place
              + limit.map(known -> missed(check, known)).orElse(""));
    } else if (!place.isEmpty() && (failing == 1 || !voter.labels().isEmpty())) {
      parts.add(place.strip());
    }
    voter.labels().forEach((label, text) -> parts.add(label + " " + text));
    return String.join(", ", parts);
  }

  /**
   * Returns false for a negative number that stands in for a missing sample, and for a negative
   * size, such as a forecast of free bytes.
   */
  private boolean isPossible(Check check) {
    boolean isSize = check.unit().filter(unit -> unit.name().equals("bytes")).isPresent();
    return value >= 0
        || !(isSize || check.question().absent().stream().anyMatch(one -> one == value));
  }

  /**
   * Keeps three digits of a count or a rate, unless it would then seem to meet or equal its limit.
   */
  private double shortValue(Check check) {
    String unit = check.unit().map(Unit::name).orElse("");
    if (SELF_ROUNDING_UNITS.contains(unit) || !(Math.abs(value) < 1000)) {
      return value;
    }
    double shorter = BigDecimal.valueOf(value).round(new MathContext(3)).doubleValue();
    return limit.filter(one -> shorter == one.limit() || one.of(shorter) != Truth.FAILS).isPresent()
        ? value
        : shorter;
  }

  private String missed(Check check, Limit known) {
    if (value == 0 && known.limit() == 0) {
      return "";
    }
    String number = limitText(check, known.limit());
    if (known.less() == known.greater()) {
      return " instead of " + number;
    }
    String side = value > known.limit() ? "above" : "below";
    return ", %s the limit of %s".formatted(value == known.limit() ? "at" : side, number);
  }

  /** Keeps all digits of a percentage, and does not repeat a unit that is a noun. */
  private static String limitText(Check check, double limit) {
    return switch (Double.isFinite(limit) ? check.unit().map(Unit::name).orElse("") : "") {
      case "ratio" ->
          BigDecimal.valueOf(limit).movePointRight(2).stripTrailingZeros().toPlainString() + " %";
      case "bytes", "seconds" -> number(check, limit);
      default -> check.asTime(limit).orElseGet(() -> SampleText.number(rounded(limit)));
    };
  }

  private static String number(Check check, double number) {
    return check
        .asTime(number)
        .or(() -> check.unit().map(unit -> unit.text(number)))
        .orElseGet(() -> SampleText.number(rounded(number)));
  }

  /** Keeps six digits, but all of those before the point. */
  private static double rounded(double number) {
    return Math.abs(number) < 100_000
        ? BigDecimal.valueOf(number).round(new MathContext(6)).doubleValue()
        : Math.rint(number);
  }

  /** Finds the comparison of the value that the voter missed, in the condition that decided. */
  private static Optional<Limit> limit(Check check, VoterStatus voter) {
    Condition condition =
        voter.vote() == Vote.WARNING && check.bands().otherwise() != voter.rating()
            ? check.bands().healthy()
            : check.bands().warning().orElse(check.bands().healthy());
    return condition.missedLimit(check.question(), voter.value().getAsDouble());
  }
}
