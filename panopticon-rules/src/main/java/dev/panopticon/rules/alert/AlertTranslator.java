package dev.panopticon.rules.alert;

import static dev.panopticon.rules.alert.QueryText.isFilter;

import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.PromqlException;
import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.PromqlExpression.Binary;
import dev.panopticon.core.internal.promql.PromqlExpression.Call;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import dev.panopticon.core.internal.text.Names;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.regex.Pattern;

/**
 * Translates the expression of an alert, which has samples while something is wrong, into queries
 * that always have some.
 */
record AlertTranslator(AlertVoters voters) {
  private static final String ABSENT = "absent";

  /** Long sums are deep, and are read by recursion here. */
  private static final int MAX_PARTS = 500;

  /** By convention, the name of a histogram says what it measures, or in which unit. */
  private static final Pattern MEASURE =
      Pattern.compile(
          "(?i)second|millis|_ms\\b|byte|duration|latenc|time|size|length|ratio|hist|\\.");

  private static final Pattern FLOAT_SUFFIX =
      Pattern.compile("_(?:total|count|sum|bucket|info|up)$");

  /** A template action of Helm, or a variable that Flux, envsubst or Grafana would replace. */
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{|\\$\\{[A-Za-z_]");

  static final String PLACEHOLDER_REASON =
      "its expression has a placeholder of a template; " + YamlDocument.RENDER;

  /**
   * What a check asks instead of an alert.
   *
   * @param query the query that is compared
   * @param presence a query with a sample for each voter, where the first one may lack it
   * @param threshold the values for which the alert fires
   * @param by the labels that name the voters
   * @param isAbsence whether the alert fires because the query has no samples
   */
  record Measure(
      String query,
      Optional<String> presence,
      Threshold threshold,
      List<String> by,
      boolean isAbsence) {
    boolean asksUp() {
      return QueryText.of(query).root() instanceof Selector selector
          && selector.name().equals(Optional.of("up"));
    }

    /** Returns whether this is {@code up} of instances, of which a majority should decide. */
    boolean isUp() {
      return asksUp()
          && by.equals(List.of(AlertVoters.INSTANCE))
          && presence.isEmpty()
          && !isAbsence;
    }

    Measure withThreshold(Threshold other) {
      return new Measure(query, presence, other, by, isAbsence);
    }

    Measure withBy(List<String> labels) {
      return new Measure(query, presence, threshold, labels, isAbsence);
    }

    /** Returns a measure that has a sample in any case. */
    Measure withoutAbsence() {
      return isAbsence
          ? new Measure(
              "absent(%s) or vector(0)".formatted(query),
              Optional.empty(),
              Threshold.of(">", 0),
              List.of(),
              /* isAbsence= */ false)
          : this;
    }
  }

  /** Thrown for an alert that no check can replace, with the reason. */
  static final class NoCheckException extends Exception {
    private static final long serialVersionUID = 1L;

    private final String reason;

    private NoCheckException(String reason) {
      super(reason);
      this.reason = reason;
    }

    String reason() {
      return reason;
    }
  }

  /**
   * Returns the queries that replace the alert: one for each operand of {@code or}.
   *
   * @throws PromqlException if the expression is not valid PromQL
   * @throws NoCheckException if no check can replace the alert
   */
  List<Measure> measures(String expression) throws NoCheckException {
    QueryText whole = QueryText.of(QueryText.oneLine(expression));
    refuse(whole);
    List<Measure> measures = new ArrayList<>();
    for (String alternative : alternatives(whole.root(), whole)) {
      measures.add(measure(QueryText.of(alternative)));
    }
    return measures;
  }

  static boolean hasPlaceholder(String text) {
    return PLACEHOLDER.matcher(text).find();
  }

  private static void refuse(QueryText alert) throws NoCheckException {
    List<PromqlExpression> parts = alert.root().all();
    if (parts.size() > MAX_PARTS) {
      throw new NoCheckException("it has more than %d parts".formatted(MAX_PARTS));
    }
    for (PromqlExpression part : parts) {
      if (part instanceof Call call
          && call.operands().isEmpty()
          && (call.isAggregation() || call.name().startsWith(ABSENT))) {
        throw new NoCheckException("'%s' needs an argument".formatted(call.name()));
      }
      if (part instanceof Selector selector
          && selector.name().filter(metric -> metric.startsWith("ALERTS")).isPresent()) {
        throw new NoCheckException("it is about other alerts");
      }
      if (part instanceof Selector selector
          && selector.matchers().stream().anyMatch(matcher -> hasPlaceholder(matcher.value()))) {
        throw new NoCheckException(PLACEHOLDER_REASON);
      }
      if (part instanceof Call call && !PromqlFunctions.isKnown(call.name())) {
        throw new NoCheckException("PromQL has no function '%s'".formatted(call.name()));
      }
    }
    if (!alert.root().isVector() && !alert.root().isScalar()) {
      throw new NoCheckException("it returns a range or a string, not an instant vector");
    }
  }

  /** Returns the sides of {@code or}; the alert fires if one of them has samples. */
  private static List<String> alternatives(PromqlExpression part, QueryText alert) {
    if (!(part.bare() instanceof Binary binary) || !QueryText.isOfSets(binary)) {
      return List.of(alert.of(part.bare()));
    }
    List<String> sides = new ArrayList<>(alternatives(binary.left(), alert));
    if (binary.operator().equals("or")) {
      sides.addAll(alternatives(binary.right(), alert));
    } else {
      String filter = alert.between(binary) + alert.of(binary.right());
      sides.replaceAll(side -> side + filter);
    }
    return sides;
  }

  private Measure measure(QueryText alert) throws NoCheckException {
    PromqlExpression root = alert.root();
    if (root.isScalar() || (root instanceof Call call && call.name().equals("vector"))) {
      throw new NoCheckException(
          "it always fires, so it is only a heartbeat for the alerting system");
    }
    if (root instanceof Binary binary && QueryText.isComparison(binary)) {
      if (binary.isBool()) {
        throw new NoCheckException("`bool` makes it fire always; remove `bool`");
      }
      return compared(binary, alert);
    }
    if (root instanceof Call call && call.name().startsWith(ABSENT)) {
      return absence(call, alert);
    }
    return filtered(alert);
  }

  /**
   * The series of a selector are counted by the check, so that saved samples answer, too. A check
   * cannot read native histograms, so the server counts whatever may be one.
   */
  private static Measure absence(Call absent, QueryText alert) {
    PromqlExpression series = absent.operands().get(0).bare();
    boolean isSelector = series instanceof Selector selector && !mayBeHistogram(selector);
    String samples = absent.name().equals(ABSENT) ? "%s" : "last_over_time(%s)";
    String query = samples.formatted(alert.of(series));
    return new Measure(
        isSelector ? query : "count(%s)".formatted(query),
        Optional.empty(),
        Threshold.of("<", 1),
        List.of(),
        /* isAbsence= */ true);
  }

  private static boolean mayBeHistogram(Selector selector) {
    return selector
        .name()
        .map(name -> MEASURE.matcher(name).find() && !FLOAT_SUFFIX.matcher(name).find())
        .orElse(true);
  }

  private Measure compared(Binary comparison, QueryText alert) throws NoCheckException {
    Optional<Threshold> threshold = threshold(comparison, alert);
    if (threshold.isEmpty()) {
      return hasDifference(comparison) ? measure(difference(comparison, alert)) : counted(alert);
    }
    Threshold bound = threshold.get();
    PromqlExpression value = value(comparison);
    if (Double.isNaN(bound.bound()) || Double.isInfinite(bound.bound())) {
      return counted(alert);
    }
    if (value.bare() instanceof Call call && call.name().startsWith(ABSENT)) {
      return bound.isPassedBy(1) ? absence(call, alert) : counted(alert);
    }
    Optional<String> count = bound.isPassedBy(0) ? Optional.empty() : countOfAll(value, alert);
    return count.isPresent()
        ? new Measure(count.get(), Optional.empty(), bound, by(alert), false)
        : measured(alert.of(value.bare()), value, bound, alert);
  }

  /** Returns a measure with a stand-in, where the value may be missing or no number. */
  private Measure measured(
      String query, PromqlExpression value, Threshold threshold, QueryText alert) {
    if (hasAbsence(value)) {
      return counted(alert);
    }
    boolean mayBeNan = PresenceQuery.mayBeNan(value);
    boolean mayBeMissing = mayBeNan || PresenceQuery.isFiltered(value);
    boolean isNumber = !mayBeNan || threshold.comparison().equals("!="); // NaN != 1 fires
    return new Measure(
        isNumber ? query : QueryText.asOperandOf("<", query) + " >= -Inf",
        mayBeMissing ? Optional.of(zero(PresenceQuery.of(value, alert))) : Optional.empty(),
        threshold,
        by(alert),
        /* isAbsence= */ false);
  }

  /** Returns a query that is 0 for each sample of another one. */
  private static String zero(String presence) {
    QueryText query = QueryText.of(presence);
    return PresenceQuery.mayBeNan(query.root())
        ? "%s > bool +Inf".formatted(QueryText.asOperandOf("<", presence))
        : "0 * " + QueryText.asOperandOf("*", presence);
  }

  private static boolean hasAbsence(PromqlExpression value) {
    return value.all().stream()
        .anyMatch(part -> part instanceof Call call && call.name().startsWith(ABSENT));
  }

  /** Returns the comparison with a constant, if there is one. */
  private static Optional<Threshold> threshold(Binary comparison, QueryText alert) {
    OptionalDouble right = comparison.right().constant();
    if (right.isPresent()) {
      return Optional.of(
          Threshold.of(
              comparison.operator(), right.getAsDouble(), alert.of(comparison.right().bare())));
    }
    OptionalDouble left = comparison.left().constant();
    return left.isPresent()
        ? Optional.of(
            Threshold.of(
                Threshold.mirrored(comparison.operator()),
                left.getAsDouble(),
                alert.of(comparison.left().bare())))
        : Optional.empty();
  }

  private static PromqlExpression value(Binary comparison) {
    return comparison.right().constant().isPresent() ? comparison.left() : comparison.right();
  }

  /** Returns whether two equal values always differ by 0: infinite ones do not. */
  private static boolean hasDifference(Binary comparison) {
    return !comparison.operator().endsWith("=")
        || comparison.operator().equals("!=")
        || !PresenceQuery.mayBeNan(comparison);
  }

  /** Returns {@code A - B > 0} for {@code A > B}. */
  private static QueryText difference(Binary comparison, QueryText alert) {
    String matching =
        alert.between(comparison).strip().substring(comparison.operator().length()).strip();
    if (!matching.isEmpty() && !matching.endsWith(")")) {
      matching += " ()"; // else group_left takes an operand in parentheses for its labels
    }
    String difference =
        "%s - %s%s"
            .formatted(
                QueryText.asOperandOf("-", alert.of(comparison.left())),
                matching.isEmpty() ? "" : matching + " ",
                QueryText.asOperandOf("*", alert.of(comparison.right())));
    return QueryText.of("%s %s 0".formatted(difference, comparison.operator()));
  }

  /**
   * Returns {@code sum(up == bool 0)} for {@code count(up == 0)}, which has no sample where none is
   * counted.
   */
  private static Optional<String> countOfAll(PromqlExpression value, QueryText alert) {
    return value.bare() instanceof Call call
            && call.name().equals("count")
            && call.operands().get(0).bare() instanceof Binary counted
            && isFilter(counted)
        ? withBool(counted, alert)
            .map(flag -> "sum" + alert.with(call, List.of(flag)).substring("count".length()))
        : Optional.empty();
  }

  /** Returns a comparison that is 0 or 1, where its samples cannot be missing otherwise. */
  private static Optional<String> withBool(Binary comparison, QueryText alert) {
    String rest = (alert.between(comparison) + alert.of(comparison.right())).strip();
    String operator = comparison.operator();
    return comparison.operands().stream().noneMatch(PresenceQuery::isFiltered)
        ? Optional.of(
            "%s %s bool%s"
                .formatted(
                    alert.of(comparison.left()), operator, rest.substring(operator.length())))
        : Optional.empty();
  }

  /** Translates {@code V < 20 and F}: the value of its samples is that of the first operand. */
  @SuppressWarnings("ReferenceEquality") // whether the loop has left the root
  private Measure filtered(QueryText alert) {
    PromqlExpression first = alert.root();
    while (first instanceof Binary binary && QueryText.isOfSets(binary)) {
      first = binary.left().bare();
    }
    if (first == alert.root() || !(first instanceof Binary comparison) || !isFilter(comparison)) {
      return counted(alert);
    }
    Optional<Threshold> threshold = threshold(comparison, alert);
    if (threshold.isEmpty() && !hasDifference(comparison)) {
      return counted(alert);
    }
    if (threshold.isEmpty()) {
      String changed =
          alert
              .query()
              .with(
                  List.of(
                      ParsedQuery.Edit.replace(comparison, difference(comparison, alert).whole())));
      return filtered(QueryText.of(changed));
    }
    PromqlExpression value = value(comparison);
    double bound = threshold.get().bound();
    if (hasAbsence(value) || Double.isNaN(bound) || Double.isInfinite(bound)) {
      return counted(alert);
    }
    return new Measure(
        alert.whole(),
        Optional.of(zero(PresenceQuery.of(value, alert))),
        threshold.get(),
        by(alert),
        /* isAbsence= */ false);
  }

  /** Counts the samples for which any other alert fires: none is healthy. */
  private Measure counted(QueryText alert) {
    List<String> by = by(alert);
    PromqlExpression fires = alert.root();
    while (fires instanceof Call call
        && call.isAggregation()
        && call.operands().size() == 1
        && call.grouping().filter(labels -> !labels.keyword().equals("by")).isEmpty()) {
      fires = call.operands().get(0).bare();
    }
    Threshold none = Threshold.of("!=", 0);
    if (hasAbsence(fires) || !PresenceQuery.isFiltered(fires)) {
      String total = "count(%s) or vector(0)".formatted(alert.whole());
      return new Measure(total, Optional.empty(), none, List.of(), /* isAbsence= */ false);
    }
    String voters = by.isEmpty() ? "" : " by (%s) ".formatted(Names.labels(by));
    Optional<String> flag = isFilter(fires) ? withBool((Binary) fires, alert) : Optional.empty();
    return flag.isPresent()
        ? new Measure("sum%s(%s)".formatted(voters, flag.get()), Optional.empty(), none, by, false)
        : new Measure(
            "count%s(%s)".formatted(voters, alert.of(fires)),
            Optional.of("0 * count%s(%s)".formatted(voters, PresenceQuery.of(fires, alert))),
            none,
            by,
            /* isAbsence= */ false);
  }

  private List<String> by(QueryText alert) {
    return voters.by(alert.root());
  }
}
