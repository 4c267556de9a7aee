package dev.panopticon.rules.lint;

import dev.panopticon.core.check.Condition.Truth;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.rules.internal.expression.ExpressionNode;
import dev.panopticon.rules.internal.expression.ExpressionNode.Binary;
import dev.panopticon.rules.internal.loader.source.ShippedPacks;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.lint.Conditions.Outcome;
import dev.panopticon.rules.lint.ExactBands.Band;
import dev.panopticon.rules.lint.Lint.CheckLint;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Notes;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Related;
import dev.panopticon.rules.problem.Replacement;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds ratings that no sample can get, and conditions that are not monotone. */
final class BandLint implements CheckLint {
  private static final String VALID = "valid";
  private static final String HEALTHY = "healthy";
  private static final String WARNING = "warning";
  private static final Pattern ORDER = Pattern.compile("([^<>=!&|]+)([<>])=?[^<>=!&|]+");

  @Override
  public void inspect(LintedCheck check) {
    inspectBands(isOptionalInTemplate(check) ? check.muted() : check);
  }

  /**
   * A template keeps a check that {@code init} disables elsewhere, because a member may set its
   * limit.
   */
  private static boolean isOptionalInTemplate(LintedCheck check) {
    Mapping keys = check.owner().source().map();
    return keys.has("each")
        && ShippedPacks.contain(check.place(HEALTHY))
        && keys.section("init").get("disable").stream()
            .flatMap(Node::scalars)
            .anyMatch(id -> id.text().equals(check.check().id()));
  }

  private static void inspectBands(LintedCheck check) {
    Optional<Conditions> conditions = check.conditions();
    if (conditions.isEmpty()
        || conditions.get().healthy().isConstant(check.numbers())
        || isPackForOne(check)) {
      return;
    }
    Optional<NumberLine> line = check.numberLine();
    if (line.isPresent()) {
      Supplier<String> bands = () -> " (%s)".formatted(line.get().bands());
      if (!unreachable(check, line.get().outcomes(), bands)) {
        warning(check, line.get().outcomes(), bands);
        monotone(check, conditions.get(), line.get().bands());
      }
    } else if (conditions.get().all().stream()
        .flatMap(ExpressionNode::all)
        .noneMatch(part -> ConstantConditionLint.isWithItself(part, check))) {
      sampled(check);
    }
  }

  /**
   * A pack suits every size, so its bands may vanish for a single server or replica. Its sizes are
   * the parameters without a default.
   */
  private static boolean isPackForOne(LintedCheck check) {
    Mapping declared = check.owner().written().section("parameters");
    return Stream.of(VALID, HEALTHY, WARNING)
            .filter(check.map()::has)
            .map(check::place)
            .allMatch(ShippedPacks::contain)
        && check.term(HEALTHY).stream()
            .flatMap(ExpressionNode::names)
            .filter(name -> declared.has(name) && !declared.section(name).has("default"))
            .anyMatch(name ->
                check.parameters().get(name) instanceof Number size && size.doubleValue() == 1);
  }

  /** Conditions about several numbers, labels or functions have no exact bands. */
  private static void sampled(LintedCheck check) {
    ThresholdSample sample = new ThresholdSample(check);
    List<Outcome> outcomes = sample.outcomes();
    if (!outcomes.isEmpty()
        && !unreachable(check, outcomes, () -> "")
        && check.term(WARNING).isPresent()
        && !warning(check, outcomes, () -> "")) {
      sample
          .bands()
          .filter(bands -> improvesAgain(rated(bands)))
          .findFirst()
          .ifPresent(bands -> notMonotone(check, bands));
    }
  }

  /** Returns whether one of the ratings was found to be impossible. */
  private static boolean unreachable(
      LintedCheck check, List<Outcome> outcomes, Supplier<String> bands) {
    List<Outcome> usable = usable(outcomes);
    String message = "";
    if (usable.isEmpty()) {
      message = "'valid' accepts no sample%s; correct it";
    } else if (usable.stream().noneMatch(BandLint::isHealthy)) {
      message =
          "no sample can be healthy%s; correct 'healthy'"
              + (check.map().has(VALID) ? " or 'valid'" : "");
    } else if (usable.stream().allMatch(BandLint::isHealthy)) {
      message = "every valid sample is healthy%s, so the check never fails; tighten 'healthy'";
    }
    if (!message.isEmpty()) {
      String key = usable.isEmpty() ? VALID : HEALTHY;
      check.report(Code.UNREACHABLE_BAND, check.place(key), message.formatted(bands.get()));
    }
    return !message.isEmpty();
  }

  private static List<Outcome> usable(List<Outcome> outcomes) {
    return outcomes.stream().filter(outcome -> outcome.valid() == Truth.HOLDS).toList();
  }

  private static boolean isHealthy(Outcome outcome) {
    return outcome.healthy() == Truth.HOLDS;
  }

  private static boolean isWarning(Outcome outcome) {
    return outcome.warning() == Truth.HOLDS;
  }

  /** Returns whether something was found. */
  private static boolean warning(
      LintedCheck check, List<Outcome> outcomes, Supplier<String> bands) {
    List<Outcome> usable = usable(outcomes);
    if (check.term(WARNING).isEmpty() || dependsOnSmallSize(check)) {
      return false;
    }
    Place place = check.place(WARNING);
    String otherwise = check.check().bands().otherwise().word();
    if (usable.stream().noneMatch(BandLint::isWarning)) {
      check.report(
          Code.UNREACHABLE_BAND,
          place,
          "no valid sample meets 'warning'%s; correct or remove it".formatted(bands.get()));
    } else if (usable.stream().allMatch(outcome -> isHealthy(outcome) == isWarning(outcome))) {
      check.report(
          Code.UNREACHABLE_BAND,
          place,
          "'warning' accepts the same samples as 'healthy', so no sample is ever a warning; relax"
              + " 'warning', or remove it");
    } else if (usable.stream().allMatch(outcome -> isHealthy(outcome) || !isWarning(outcome))) {
      check.report(
          Code.ALARM_CONDITION,
          place,
          "'warning' accepts only samples that are healthy, so no sample is ever a warning%s; 'warning' must accept more than 'healthy': relax it, or reverse both if they describe the fault"
              .formatted(bands.get()));
    } else if (!usable.stream().allMatch(outcome -> isHealthy(outcome) || isWarning(outcome))) {
      return false;
    } else if (check.numberLine().filter(line -> isTurned(check, line)).isPresent()) {
      reportTurned(check, bands.get());
    } else {
      check.report(
          Code.ALARM_CONDITION,
          place,
          "'warning' accepts every sample that is not healthy, so no sample is ever %s%s; 'warning' says what is still good enough, not when to warn"
              .formatted(otherwise, bands.get()));
    }
    return true;
  }

  /** The majority of one or two is all of them, so limits that depend on the size may meet. */
  private static boolean dependsOnSmallSize(LintedCheck check) {
    Set<String> sizes =
        check.voters().stream().flatMap(ExpressionNode::names).collect(Collectors.toSet());
    return check.check().voters().expected() <= 2
        && (check.map().text(WARNING).contains("quorum(")
            || check.term(WARNING).stream()
                .flatMap(ExpressionNode::names)
                .anyMatch(sizes::contains));
  }

  /** Returns whether the thresholds are in the right order, and one operator is reversed. */
  private static boolean isTurned(LintedCheck check, NumberLine line) {
    return turned(check, HEALTHY).isPresent()
        && turned(check, WARNING).isPresent()
        && usable(line.outcomes()).stream().anyMatch(o -> isHealthy(o) && !isWarning(o))
        && line.intervals().stream()
            .filter(interval -> interval.outcome().valid() == Truth.HOLDS)
            .filter(interval -> isHealthy(interval.outcome()) && isWarning(interval.outcome()))
            .anyMatch(interval -> interval.numbers().from() < interval.numbers().to());
  }

  private static void reportTurned(LintedCheck check, String bands) {
    String healthy = check.scalar(HEALTHY).map(Scalar::text).orElse("");
    Optional<Replacement> repair =
        turned(check, HEALTHY).flatMap(text -> Replacement.of(check.place(HEALTHY), healthy, text));
    check.report(
        Code.ALARM_CONDITION,
        check.place(HEALTHY),
        "'healthy' and 'warning' compare in opposite directions, so no sample is ever %s%s; reverse one of the operators"
            .formatted(check.check().bands().otherwise().word(), bands),
        new Notes(
            Optional.of(new Related(check.place(WARNING), "'warning' is here")),
            repair,
            List.of()));
  }

  /** Returns a comparison with its sign turned round, if it is no more than one. */
  private static Optional<String> turned(LintedCheck check, String key) {
    String text = check.scalar(key).map(Scalar::text).orElse("");
    Matcher order = ORDER.matcher(text);
    return order.matches()
        ? Optional.of(
            order.group(1)
                + (order.group(2).equals("<") ? ">" : "<")
                + text.substring(order.end(2)))
        : Optional.empty();
  }

  /** Codes of a state, which are compared by {@code ==}, have no order. */
  private static void monotone(LintedCheck check, Conditions conditions, ExactBands bands) {
    boolean isOrdered =
        conditions.all().stream()
            .flatMap(ExpressionNode::all)
            .anyMatch(term -> term instanceof Binary binary && binary.isOrdering());
    if (isOrdered && improvesAgain(rated(bands))) {
      notMonotone(check, bands);
    }
  }

  private static void notMonotone(LintedCheck check, ExactBands bands) {
    List<Band> rated = rated(bands);
    long healthy =
        rated.stream().filter(b -> b.rating().equals(Optional.of(Rating.HEALTHY))).count();
    check.report(
        Code.NOT_MONOTONE,
        check.place(healthy > 1 ? HEALTHY : WARNING),
        "as '%s' rises, the rating gets worse and then better again (%s); close the gap%s, or compare state codes with =="
            .formatted(
                bands.number(),
                inOrder(rated),
                healthy > 1
                    ? ""
                    : " ('warning' says what is still good enough, not when to warn)"));
  }

  private static List<Band> rated(ExactBands bands) {
    return bands.bands().stream().filter(band -> band.rating().isPresent()).toList();
  }

  private static boolean improvesAgain(List<Band> rated) {
    boolean hasWorsened = false;
    for (int i = 1; i < rated.size(); i++) {
      Rating before = rated.get(i - 1).rating().orElseThrow();
      Rating now = rated.get(i).rating().orElseThrow();
      if (hasWorsened && before.isWorseThan(now)) {
        return true;
      }
      hasWorsened |= now.isWorseThan(before);
    }
    return false;
  }

  private static String inOrder(List<Band> rated) {
    return rated.stream()
        .map(band -> band.rating().map(Rating::word).orElse("") + " " + band)
        .collect(Collectors.joining(", "));
  }
}
