package dev.panopticon.prometheus.internal.merge;

import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.ParsedQuery.Edit;
import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.PromqlExpression.Binary;
import dev.panopticon.core.internal.promql.PromqlExpression.Call;
import dev.panopticon.core.internal.promql.PromqlExpression.Grouping;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import dev.panopticon.core.internal.promql.PromqlExpression.Text;
import dev.panopticon.core.internal.text.Names;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites a query for one value of some matchers into a query for many values.
 *
 * <p>Each rule keeps this invariant for every part of the query that contains one of the matchers:
 * its result is the union of the results for the single values, and each series has its value in
 * the <em>key</em> label. No rule applies to {@code absent}, {@code scalar}, {@code or vector(0)}
 * or an unknown function, so such a query is not widened.
 *
 * <p>The key is the label of the matchers if possible. If the query ignores or rewrites that label,
 * or the matchers are on different labels, the value is first copied into a label of its own.
 */
final class Widening {
  private static final String COPY = "panopticon_key";

  /** Functions that compute each series, or each histogram, by itself and keep its labels. */
  private static final Set<String> PER_SERIES =
      Set.of(
          """
          abs ceil floor round sgn sqrt exp ln log2 log10 clamp clamp_min clamp_max deg rad
          sin cos tan asin acos atan sinh cosh tanh asinh acosh atanh timestamp sort sort_desc
          minute hour day_of_week day_of_month day_of_year days_in_month month year
          rate irate increase delta idelta deriv predict_linear changes resets
          avg_over_time min_over_time max_over_time sum_over_time count_over_time last_over_time
          present_over_time quantile_over_time stddev_over_time stdvar_over_time
          histogram_quantile histogram_fraction histogram_share histogram_count histogram_sum
          histogram_avg histogram_stddev histogram_stdvar
          """
              .strip()
              .split("\\s+"));

  private static final Grouping BUCKETS = new Grouping("without", List.of("le", "vmrange"));
  private static final Set<String> SELECTING = Set.of("topk", "bottomk");
  static final Set<String> SET_OPERATORS = Set.of("and", "or", "unless");

  private final ParsedQuery query;
  private final List<ValueMatcher> matchers;
  private final Collection<String> values;
  private final String key;
  private final boolean isCopy;

  /**
   * A widened query.
   *
   * @param key the label that says which value a sample belongs to
   * @param isKeyAdded whether the samples of the original query do not have that label
   */
  record Widened(String text, String key, boolean isKeyAdded) {}

  /**
   * A rewritten part of the query.
   *
   * @param hasKey whether the series of the original part have the key label too
   * @param totals the labels of the series of the original part
   * @param toCopy the matcher whose value has not been copied into the key label yet
   */
  private record Part(String text, boolean hasKey, Totals totals, @Nullable ValueMatcher toCopy) {
    Part withText(String changed) {
      return new Part(changed, hasKey, totals, toCopy);
    }

    Part with(Totals changed) {
      return new Part(text, hasKey, changed, toCopy);
    }

    /** Returns this part after a function has written the label that an argument names. */
    Part plus(PromqlExpression label) {
      return with(totals.plus(List.of(((Text) label).value())));
    }
  }

  private Widening(
      ParsedQuery query, List<ValueMatcher> matchers, Collection<String> values, String key) {
    this.query = query;
    this.matchers = matchers;
    this.values = values;
    this.key = key;
    this.isCopy = !key.equals(matchers.get(0).label());
  }

  /**
   * Returns the query for all values, or empty if its meaning could change.
   *
   * @param matchers matchers of the query that all select the same value
   */
  static Optional<Widened> of(
      ParsedQuery query, List<ValueMatcher> matchers, Collection<String> values) {
    String label = matchers.get(0).label();
    Optional<Widened> direct =
        matchers.stream().allMatch(one -> one.label().equals(label) && one.suffix().isEmpty())
            ? new Widening(query, matchers, values, label).widen()
            : Optional.empty();
    return direct.or(
        () -> new Widening(query, matchers, values, unusedLabel(query.text())).widen());
  }

  private static String unusedLabel(String query) {
    int number = 1;
    while (query.contains(COPY + number)) {
      number++;
    }
    return COPY + number;
  }

  private Optional<Widened> widen() {
    return keyed(query.root()).map(part -> new Widened(part.text(), key, !part.hasKey()));
  }

  /**
   * Rewrites an instant vector, and copies the key if that has not happened yet. The copy is made
   * this late because a range, an offset and {@code timestamp} need the selector itself.
   */
  private Optional<Part> keyed(PromqlExpression vector) {
    return rewrite(vector).filter(part -> vector.isVector()).map(this::withKey);
  }

  private Part withKey(Part part) {
    ValueMatcher from = part.toCopy();
    if (from == null) {
      return part;
    }
    String text =
        "label_replace(%s, \"%s\", \"$1\", %s, \"%s\")"
            .formatted(part.text(), key, Names.quoted(from.label()), from.valuePattern());
    return new Part(text, false, part.totals(), null);
  }

  /** Rewrites a part that contains at least one of the matchers. */
  private Optional<Part> rewrite(PromqlExpression part) {
    if (part instanceof Selector selector) {
      return selector(selector);
    }
    if (part instanceof Call call) {
      return call(call);
    }
    if (part instanceof Binary binary) {
      return binary(binary);
    }
    // A range, a subquery, an offset, a sign or parentheses.
    PromqlExpression operand = part.operands().get(0);
    return rewrite(operand).map(inner -> inner.withText(query.with(part, operand, inner.text())));
  }

  private List<ValueMatcher> matchersIn(PromqlExpression part) {
    return matchers.stream().filter(one -> part.contains(one.written())).toList();
  }

  private boolean varies(PromqlExpression part) {
    return !matchersIn(part).isEmpty();
  }

  private Optional<Part> selector(Selector selector) {
    List<ValueMatcher> own = matchersIn(selector);
    ValueMatcher first = own.get(0);
    List<Edit> edits = new ArrayList<>();
    for (ValueMatcher matcher : own) {
      if (!matcher.label().equals(first.label()) || !matcher.suffix().equals(first.suffix())) {
        return Optional.empty(); // a series could have one value here and another one there
      }
      edits.add(Edit.replace(matcher.written(), matcher.widened(values)));
    }
    return Optional.of(
        new Part(query.with(selector, edits), !isCopy, Totals.OF_SELECTOR, isCopy ? first : null));
  }

  private Optional<Part> call(Call call) {
    List<PromqlExpression> varying = call.operands().stream().filter(this::varies).toList();
    PromqlExpression operand = varying.get(0);
    boolean areOthersConstant =
        varying.size() == 1
            && call.operands().stream()
                .allMatch(one -> operand.contains(one) || one instanceof Text || one.isScalar());
    if (!areOthersConstant) {
      return Optional.empty();
    }
    String name = call.name().toLowerCase(Locale.ROOT);
    boolean countsValues = name.equals("count_values");
    if (countsValues && !isOtherLabel(call.operands().get(0))) {
      return Optional.empty();
    }
    if (call.isAggregation() || countsValues || SELECTING.contains(name)) {
      int arguments = call.isAggregation() && !name.equals("quantile") ? 1 : 2;
      return call.operands().size() == arguments
              && call.operands().indexOf(operand) == arguments - 1
          ? keyed(operand)
              .flatMap(inner -> aggregation(call, inner))
              .map(part -> countsValues ? part.plus(call.operands().get(0)) : part)
          : Optional.empty();
    }
    Optional<Part> inner =
        PER_SERIES.contains(name)
            ? rewrite(operand)
            : name.equals("label_replace") || name.equals("label_join")
                ? keyed(operand)
                    .filter(part -> leavesKeyAlone(call, part))
                    .map(part -> part.plus(call.operands().get(1)))
                : Optional.empty();
    return inner
        .filter(part -> call.grouping().isEmpty())
        .map(part -> name.startsWith("histogram_") ? part.with(part.totals().after(BUCKETS)) : part)
        .map(part -> part.withText(query.with(call, operand, part.text())));
  }

  /** The key must not be written, and may only be read if the original series have it too. */
  private boolean leavesKeyAlone(Call call, Part operand) {
    List<PromqlExpression> arguments = call.operands();
    if (arguments.size() < 3 || !isOtherLabel(arguments.get(1))) {
      return false;
    }
    return operand.hasKey()
        || arguments.stream()
            .skip(3)
            .limit(call.name().equals("label_join") ? arguments.size() : 1)
            .allMatch(this::isOtherLabel);
  }

  /** Returns whether an argument is a string that certainly does not name the key. */
  private boolean isOtherLabel(PromqlExpression argument) {
    return argument instanceof Text label && !label.value().equals(key);
  }

  private Optional<Part> aggregation(Call call, Part operand) {
    Grouping grouping = call.grouping().orElse(new Grouping("by", List.of()));
    boolean isBy = grouping.keyword().equals("by");
    boolean isNamed = grouping.labels().contains(key);
    if (!isBy && isNamed) {
      return Optional.empty();
    }
    String parameter = call.operands().size() == 2 ? query.text(call.operands().get(0)) + ", " : "";
    String text =
        "%s %s (%s%s)"
            .formatted(
                call.name(), write(isBy ? plusKey(grouping) : grouping), parameter, operand.text());
    if (SELECTING.contains(call.name().toLowerCase(Locale.ROOT))) {
      return Optional.of(operand.withText(text)); // topk returns the series as they are
    }
    Totals totals = operand.totals().after(grouping);
    return Optional.of(new Part(text, operand.hasKey() && (!isBy || isNamed), totals, null));
  }

  private Optional<Part> binary(Binary binary) {
    if (binary.hasFill()) {
      return Optional.empty(); // fill() makes up series
    }
    if (HiddenErrors.arePossibleIn(binary)) {
      return Optional.empty();
    }
    if (varies(binary.left()) && varies(binary.right())) {
      return keyed(binary.left())
          .flatMap(left -> keyed(binary.right()).flatMap(right -> bothSides(binary, left, right)));
    }
    boolean isLeft = varies(binary.left());
    PromqlExpression operand = isLeft ? binary.left() : binary.right();
    PromqlExpression other = isLeft ? binary.right() : binary.left();
    if (other.isScalar()) {
      return SET_OPERATORS.contains(binary.operator()) || !binary.matching().isEmpty()
          ? Optional.empty()
          : keyed(operand).map(part -> part.withText(query.with(binary, operand, part.text())));
    }
    return keyed(operand).flatMap(part -> oneSide(binary, part, isLeft));
  }

  /** Series may only be matched with series of the same value. */
  private Optional<Part> bothSides(Binary binary, Part left, Part right) {
    Grouping matching = matching(binary);
    boolean isOn = matching.keyword().equals("on");
    boolean isNamed = matching.labels().contains(key);
    boolean isCompared = isOn == isNamed;
    boolean isSet = SET_OPERATORS.contains(binary.operator());
    boolean mustAgree = isCompared || binary.operator().equals("or");
    Totals ofBoth = left.totals().or(right.totals());
    boolean mayActAsScalar =
        !isSet
            && binary.matching().isEmpty()
            && !left.hasKey()
            && ofBoth.areMixed(matchers.stream().map(ValueMatcher::label).toList());
    if ((!isOn && isNamed)
        || (mustAgree && left.hasKey() != right.hasKey())
        || includesKey(binary)
        || mayActAsScalar) {
      return Optional.empty();
    }
    String text = write(binary, left.text(), isOn ? plusKey(matching) : matching, right.text());
    if (binary.operator().equals("or")) {
      return Optional.of(new Part(text, left.hasKey(), ofBoth, null));
    }
    if (isSet || !join(binary).isEmpty()) {
      return Optional.of(joined(binary, join(binary).equals("group_right") ? right : left, text));
    }
    // One-to-one matching keeps only the labels that are compared.
    Totals totals = left.totals().after(matching);
    return Optional.of(new Part(text, left.hasKey() && isCompared, totals, null));
  }

  /**
   * The other side is the same for all values. So each series of the result must come from one
   * series of this side, whatever other series this side has.
   */
  private Optional<Part> oneSide(Binary binary, Part part, boolean isLeft) {
    Grouping matching = matching(binary);
    boolean isOn = matching.keyword().equals("on");
    boolean isCompared = isOn == matching.labels().contains(key);
    boolean isFilter = binary.operator().equals("and") || binary.operator().equals("unless");
    boolean isOneToOne = !SET_OPERATORS.contains(binary.operator()) && join(binary).isEmpty();
    boolean isIndependent =
        isLeft
            ? isFilter
                || join(binary).equals("group_left")
                || (isOneToOne && isCompared && part.hasKey())
            : join(binary).equals("group_right");
    if (!isIndependent || includesKey(binary) || (isCompared && !part.hasKey() && !isCopy)) {
      return Optional.empty();
    }
    Grouping changed = isCopy && !isOn ? plusKey(matching) : matching;
    return Optional.of(
        joined(
            binary,
            part,
            isLeft
                ? write(binary, part.text(), changed, query.text(binary.right()))
                : write(binary, query.text(binary.left()), changed, part.text())));
  }

  /** Returns the result of an operation that keeps the series of one side. */
  private static Part joined(Binary binary, Part side, String text) {
    List<String> copied = join(binary).isEmpty() ? List.of() : binary.matching().get(1).labels();
    return side.with(side.totals().plus(copied)).withText(text);
  }

  private static Grouping matching(Binary binary) {
    return binary.matching().isEmpty()
        ? new Grouping("ignoring", List.of())
        : binary.matching().get(0);
  }

  /** Returns {@code group_left}, {@code group_right} or the empty string. */
  private static String join(Binary binary) {
    return binary.matching().size() > 1 ? binary.matching().get(1).keyword() : "";
  }

  private boolean includesKey(Binary binary) {
    return binary.matching().size() > 1 && binary.matching().get(1).labels().contains(key);
  }

  private Grouping plusKey(Grouping grouping) {
    List<String> labels = new ArrayList<>(grouping.labels());
    if (!labels.contains(key)) {
      labels.add(key);
    }
    return new Grouping(grouping.keyword(), labels);
  }

  private static String write(Binary binary, String left, Grouping matching, String right) {
    List<String> words = new ArrayList<>(List.of(left, binary.operator()));
    if (binary.isBool()) {
      words.add("bool");
    }
    if (!binary.matching().isEmpty() || !matching.labels().isEmpty()) {
      words.add(write(matching));
    }
    binary.matching().stream().skip(1).map(Widening::write).forEach(words::add);
    words.add(right);
    return String.join(" ", words);
  }

  private static String write(Grouping grouping) {
    return grouping.keyword() + " (" + Names.labels(grouping.labels()) + ")";
  }
}
