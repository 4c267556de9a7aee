package dev.panopticon.core.check;

import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.internal.text.PodNames;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.internal.text.Times;
import dev.panopticon.core.internal.traffic.FailedSeries;
import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Rung;
import dev.panopticon.core.rating.Vote;
import dev.panopticon.core.rating.Votes;
import dev.panopticon.core.sample.SampleText;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The text that explains the rating of a check: its votes, and the numbers of its voters. */
final class CheckExplanation {
  private static final MathContext SHOWN = new MathContext(6);
  private static final Unit SECONDS = new Unit("seconds");
  private static final int MAX_NAMED = 5;
  private static final int MAX_IN_SENTENCE = 2;

  /** The name of the snapshot's time in expressions. */
  private static final String NOW = "now";

  /** A number in the text of a condition, but no part of a name or a percentage. */
  private static final Pattern NUMBER =
      Pattern.compile("(?<![\\w.])-?[0-9]+(?:\\.[0-9]+)?(?:[eE][+-]?[0-9]+)?(?![\\w.%])");

  private final CheckStatus status;
  private final Check check;

  CheckExplanation(CheckStatus status) {
    this.status = status;
    this.check = status.check();
  }

  /** Returns the fault phrase and its location, if samples show the fault. */
  Optional<String> fault() {
    boolean isBad = status.rating() == Rating.WARNING || status.rating() == Rating.CRITICAL;
    if (check.combination() instanceof Combination.Exactly exactly) {
      boolean isProved =
          status.votes().filter(votes -> isMissed(exactly.count(), votes)).isPresent();
      return isBad && isProved && !check.fault().isEmpty()
          ? Optional.of(check.fault())
          : Optional.empty();
    }
    if (status.isRecorded()) {
      int faulty = status.votes().map(votes -> votes.warning() + votes.critical()).orElse(0);
      return isBad && faulty > 0 && !check.fault().isEmpty()
          ? Optional.of(check.fault() + where(faulty, List.of()))
          : Optional.empty();
    }
    List<String> faulty =
        check.fault().isEmpty() || !isBad
            ? List.of()
            : status.voters().stream()
                .filter(voter -> voter.vote() == Vote.WARNING || voter.vote() == Vote.CRITICAL)
                .map(voter -> Text.withoutEmptyItems(voter.displayName()))
                .toList();
    return faulty.isEmpty()
        ? Optional.empty()
        : Optional.of(check.fault() + where(faulty.size(), faulty));
  }

  /** Returns whether the number of healthy votes is wrong, whatever the silent ones are. */
  private static boolean isMissed(int count, Votes votes) {
    return votes.healthy() > count || votes.healthy() + votes.silent() + votes.unknown() < count;
  }

  /** Names or counts the faulty voters, unless all are. */
  private String where(int faulty, List<String> names) {
    int expected = status.votes().map(Votes::expected).orElse(0);
    if (check.voters().by().isEmpty() || faulty >= expected) {
      return "";
    }
    String on = names.stream().anyMatch(PodNames::isOfExporter) ? " according to " : " on ";
    return (Conventions.NODE_LABELS.contains(check.voters().by().get(0)) ? on : " for ")
        + (names.isEmpty() || faulty > MAX_IN_SENTENCE
            ? "%d of %d".formatted(faulty, expected)
            : String.join(" and ", names));
  }

  /** Returns everything in one line. */
  String text() {
    if (status.votes().isEmpty()) {
      String failures = String.join("; ", status.failures());
      if (status.isBlended()
          || failures.equals(check.unknownBecause())
          || failures.startsWith(FailedSeries.CANNOT_SEE)) {
        return failures;
      }
      return status.isRejected()
          ? "the server rejects its query: " + failures + "; correct the rule file"
          : "not answered: " + failures;
    }
    Optional<String> only = onlyFinding();
    if (only.isPresent()) {
      return only.get() + maintenance();
    }
    Votes votes = status.votes().get();
    List<String> voters = voters();
    String named = voters.isEmpty() ? "" : " (" + String.join("; ", voters) + ")";
    return counts(votes) + named + distance() + maintenance();
  }

  /** Returns the votes, without the voters. */
  String summary() {
    return status
        .votes()
        .filter(votes -> onlyFinding().isEmpty())
        .map(votes -> counts(votes) + distance() + maintenance())
        .orElseGet(this::text);
  }

  /** Returns the finding for the whole cluster, which needs no count of votes. */
  private Optional<String> onlyFinding() {
    return check.voters().by().isEmpty()
        ? status.voters().stream().findFirst().flatMap(VoterStatus::finding)
        : Optional.empty();
  }

  private String maintenance() {
    return String.join("", status.maintenance().stream().map(line -> "; " + line).toList());
  }

  private String counts(Votes votes) {
    if (votes.expected() == 0) {
      return "nothing reported";
    }
    if (check.combination() instanceof Combination.Exactly exactly) {
      return exactly(votes, exactly.count());
    }
    return check.combination() instanceof Combination.Ladder ladder
        ? ladder(votes, ladder)
        : worst(votes);
  }

  private String ladder(Votes votes, Combination.Ladder ladder) {
    int expected = votes.expected();
    Rating rating = status.combination().rate(votes, check.silence());
    int standing = votes.healthy() + votes.warning();
    return switch (rating) {
      case HEALTHY -> "%d of %d healthy".formatted(votes.healthy(), expected);
      case WARNING ->
          "%d of %d healthy, %d needed"
              .formatted(votes.healthy(), expected, ladder.healthy().votesOf(expected));
      case UNKNOWN, CRITICAL ->
          "%d of %d %s, %d needed"
              .formatted(
                  standing,
                  expected,
                  votes.warning() == 0 ? "healthy" : "healthy or warning",
                  ladder.warning().votesOf(expected));
    };
  }

  private static String exactly(Votes votes, int count) {
    String silent = votes.silent() == 0 ? "" : ", %d silent".formatted(votes.silent());
    return "%d of %d healthy%s%s"
        .formatted(
            votes.healthy(),
            votes.expected(),
            votes.healthy() == count ? "" : ", exactly %d needed".formatted(count),
            silent);
  }

  private String worst(Votes votes) {
    int expected = votes.expected();
    int needed = Rung.majority().votesOf(expected);
    if (votes.usable() < needed && votes.critical() == 0) {
      return "%d of %d gave a usable answer, %d needed".formatted(votes.usable(), expected, needed);
    }
    Rating rating = status.combination().rate(votes, check.silence());
    boolean silenceDecides = votes.count(rating) == 0;
    return "%d of %d %s"
        .formatted(
            silenceDecides ? votes.silent() : votes.count(rating),
            expected,
            silenceDecides ? "silent" : rating.word());
  }

  /**
   * Describes the voters that keep the check from being healthy. The worst come first, because only
   * the first few are named. Voters that missed the same threshold share a line.
   */
  List<String> voters() {
    if (status.isRecorded()) {
      return countedVoters(status.votes().orElseThrow());
    }
    if (onlyFinding().isPresent()) {
      return List.of();
    }
    List<VoterStatus> troubled =
        status.voters().stream()
            .filter(voter -> preventsHealthy(voter.vote()))
            .sorted(Comparator.comparing(VoterStatus::rating).reversed())
            .toList();
    Map<String, List<String>> byLimit = new LinkedHashMap<>();
    for (VoterStatus voter : troubled.subList(0, Math.min(MAX_NAMED, troubled.size()))) {
      String limit = voter.limit();
      byLimit.computeIfAbsent(limit, key -> new ArrayList<>()).add(voter.shown(limit));
    }
    List<String> parts = new ArrayList<>();
    byLimit.forEach((limit, voters) ->
        parts.add(
            limit.isEmpty()
                ? String.join("; ", voters)
                : String.join(check.question().isAboutOneNumber() ? ", " : "; ", voters)
                    + ", needs "
                    + limit));
    if (troubled.size() > MAX_NAMED) {
      parts.add(troubled.size() - MAX_NAMED + " more");
    }
    int missing = status.votes().map(Votes::expected).orElse(0) - status.voters().size();
    if (missing > 0) {
      parts.add(missing + " silent: no sample" + reporting());
    }
    return parts;
  }

  /** Describes the failing voters of a recorded status, which has counts but no names. */
  private List<String> countedVoters(Votes votes) {
    List<String> lines = new ArrayList<>();
    List<String> missed =
        Stream.of(Rating.CRITICAL, Rating.UNKNOWN, Rating.WARNING)
            .filter(rating -> votes.count(rating) > 0)
            .map(rating -> votes.count(rating) + " " + rating.word())
            .toList();
    if (!missed.isEmpty() && preventsHealthy(Vote.CRITICAL)) {
      lines.add(String.join(", ", missed) + ", needs " + text(check, check.bands().healthy()));
    }
    if (votes.silent() > 0) {
      lines.add(votes.silent() + " silent: no usable sample");
    }
    return lines;
  }

  /**
   * Returns whether a vote keeps the check from being healthy. If an exact number is required and
   * exceeded, the healthy votes do. If it is met, only silent and unknown votes do.
   */
  private boolean preventsHealthy(Vote vote) {
    int healthy = status.votes().map(Votes::healthy).orElse(0);
    if (!(check.combination() instanceof Combination.Exactly exactly)
        || healthy < exactly.count()) {
      return vote != Vote.HEALTHY;
    }
    return healthy > exactly.count()
        ? vote == Vote.HEALTHY
        : vote == Vote.SILENT || vote == Vote.UNKNOWN;
  }

  /** Lists the voters that reported, so that a reader can work out which are missing. */
  private String reporting() {
    List<String> reporting = status.voters().stream().map(VoterStatus::displayName).toList();
    return reporting.isEmpty() || reporting.size() > MAX_NAMED
        ? ""
        : "; reporting: " + String.join(", ", reporting);
  }

  /** Says if one more lost voter makes it worse. */
  private String distance() {
    boolean isOfRoutes =
        check.requests().isPresent() && check.combination() instanceof Combination.Worst;
    boolean canLose = check.voters().expected() > 0 && check.isMeasuredInLosses() && !isOfRoutes;
    if (canLose && status.rating() != Rating.UNKNOWN) {
      for (Rating next : List.of(Rating.CRITICAL, Rating.UNKNOWN, Rating.WARNING)) {
        if (status.lossesUntil(next).equals(OptionalInt.of(1))) {
          return ", one more loss is " + next.word();
        }
      }
    }
    return "";
  }

  /**
   * Returns why a row got this rating: {@code 2, needs value >= nodes (nodes = 3)}.
   *
   * @param labels the labels that tell its samples from others of the voter
   */
  static String of(Check check, Row row, Rating rating, Map<String, String> labels) {
    if (rating.isHealthy()) {
      return values(check, row, null, labels) + ", meets " + text(check, check.bands().healthy());
    }
    String limit = limit(check, row);
    return "%s, needs %s".formatted(values(check, row, limit, labels), limit);
  }

  /** Returns the parts of the healthy condition that a row does not meet. */
  static String limit(Check check, Row row) {
    Condition missed = check.bands().healthy();
    List<String> parts =
        missed.parts().stream()
            .filter(part -> part.of(row) != Condition.Truth.HOLDS)
            .map(part -> text(check, part))
            .toList();
    return parts.isEmpty() ? text(check, missed) : String.join(" and ", parts);
  }

  /** Returns a condition whose limit has the unit of the check: {@code value >= 10 %}. */
  static String text(Check check, Condition condition) {
    String text = condition.toString();
    OptionalDouble limit = condition.test().constant();
    if (check.unit().isEmpty() || limit.isEmpty() || isOnOtherNumber(check, condition)) {
      return text;
    }
    return NUMBER
        .matcher(text)
        .replaceAll(number ->
            Matcher.quoteReplacement(
                Double.parseDouble(number.group()) == limit.getAsDouble()
                    ? check.unit().get().limit(limit.getAsDouble())
                    : number.group()));
  }

  /** Returns whether a condition tests an input of the measure, which may have another unit. */
  private static boolean isOnOtherNumber(Check check, Condition condition) {
    return !mentions(condition.text(), Question.VALUE)
        && check
            .question()
            .value()
            .filter(measure -> !mentions(condition.text(), measure.text()))
            .isPresent();
  }

  /** Returns the number the check is about, or all its numbers. */
  static String values(Check check, Row row) {
    return values(check, row, null, Map.of());
  }

  /**
   * Formats the check's value, or the numbers that a threshold mentions, with the labels that
   * identify the samples: {@code 0.01 (free = 1, total = 100, mountpoint="/var")}.
   */
  static String values(Check check, Row row, @Nullable String limit, Map<String, String> labels) {
    String labelText = DecidingLabels.text(labels);
    String separator = labelText.isEmpty() ? "" : ", ";
    if (!row.hasValue()) {
      return named(check, row, limit) + separator + labelText;
    }
    String inputs = check.question().value().isPresent() ? inputs(check, row) : "";
    String details = inputs.isEmpty() ? labelText : inputs + separator + labelText;
    return measured(check, row.value(), limit) + (details.isEmpty() ? "" : " (" + details + ")");
  }

  /**
   * Returns a value as a time or a duration, if it is one and the unit does not show that. This is
   * for sentences. The explanation keeps the number, which rule tests and queries can match.
   */
  static Optional<String> asTime(Check check, double number) {
    String condition = check.bands().healthy().text();
    String metric =
        check.question().value().isPresent()
            ? ""
            : QueryFacts.of(check.question().inputs().get(0).alternatives().get(0).text())
                .selectedMetric();
    return Times.asTime(number, condition)
        .filter(time -> check.unit().orElse(SECONDS).equals(SECONDS))
        .or(() ->
            check.unit().isEmpty() && Times.isDuration(number, condition, metric)
                ? Optional.of(SECONDS.text(number))
                : Optional.empty());
  }

  /** Returns a number in the unit of its check; if that looks like the limit, with all digits. */
  private static String measured(Check check, double number, @Nullable String limit) {
    return check
        .unit()
        .map(unit -> {
          String text = unit.text(number);
          return limit != null && limit.endsWith(" " + text) ? unit.exact(number) : text;
        })
        .orElseGet(() -> number(number));
  }

  /** Returns the named numbers that a measure is computed from. */
  static String inputs(Check check, Row row) {
    return named(check, row, null);
  }

  /** Returns the named numbers, or only those that a threshold mentions. */
  private static String named(Check check, Row row, @Nullable String limit) {
    List<String> names = check.question().names();
    List<String> parts = new ArrayList<>();
    for (int place = 0; place < names.size(); place++) {
      String name = names.get(place);
      boolean isInput = !name.equals(Question.VALUE) || check.question().value().isEmpty();
      if (isInput && (limit == null || mentions(limit, name))) {
        double number = row.number(place);
        parts.add(
            name + " = " + (row.hasValue() ? number(number) : measured(check, number, limit)));
      }
    }
    return String.join(", ", parts);
  }

  /** Returns why an expression over {@code now} cannot be computed, if that is due to a time. */
  static Optional<String> timeProblem(Check check, Row row, String expression) {
    List<String> names = check.question().names();
    if (names.contains(NOW) || !mentions(expression, NOW)) {
      return Optional.empty();
    }
    if (Double.isNaN(row.now())) {
      return Optional.of("the samples have no timestamp for 'now'; add one");
    }
    for (int place = 0; place < names.size(); place++) {
      if (mentions(expression, names.get(place)) && Double.isNaN(Row.seconds(row.number(place)))) {
        return Optional.of(
            names.get(place) + " = " + number(row.number(place)) + " is not a time in seconds");
      }
    }
    return Optional.empty();
  }

  private static boolean mentions(String limit, String name) {
    return Pattern.compile("(?<![\\w.])" + Pattern.quote(name) + "(?!\\w)").matcher(limit).find();
  }

  /** Returns a number with six digits, or with all where fewer would make it look whole. */
  static String number(double value) {
    if (Double.isNaN(value) || Double.isInfinite(value)) {
      return SampleText.number(value);
    }
    double shown = new BigDecimal(value).round(SHOWN).doubleValue();
    boolean misleads = shown != value && shown == Math.rint(shown);
    return SampleText.number(misleads ? value : shown);
  }
}
