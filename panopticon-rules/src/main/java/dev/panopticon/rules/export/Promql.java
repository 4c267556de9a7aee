package dev.panopticon.rules.export;

import dev.panopticon.core.internal.promql.Precedence;
import dev.panopticon.core.internal.text.Durations;
import dev.panopticon.core.sample.SampleText;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A PromQL expression, as a tree that prints itself with the parentheses that it needs. */
sealed interface Promql {
  /** The label in which {@code count_values} puts a value. */
  String VALUE = "_v";

  Pattern ZEROS = Pattern.compile("^(-?[0-9]*[1-9])(0{6,})$");

  default Precedence precedence() {
    return Precedence.ATOM;
  }

  void print(PromqlPrinter out);

  /** A literal, a selector, or a query of the user. */
  record Leaf(String text, Precedence precedence) implements Promql {
    @Override
    public void print(PromqlPrinter out) {
      out.append(text);
    }
  }

  /** A function, or an aggregation with its grouping. */
  record Call(String head, List<Promql> arguments) implements Promql {
    @Override
    public void print(PromqlPrinter out) {
      out.append(head + "(");
      for (int i = 0; i < arguments.size(); i++) {
        out.nested(arguments.get(i), false);
        boolean isLast = i == arguments.size() - 1;
        out.append(isLast ? "" : ",");
        if (arguments.get(i) instanceof Block) {
          out.breakLine();
        } else if (!isLast
            && !(arguments.get(i) instanceof Leaf && arguments.get(i + 1) instanceof Leaf)) {
          out.append(" ");
        }
      }
      out.append(")");
    }
  }

  /**
   * The argument of a call, printed with each operand of its outermost {@code or} on a new line.
   */
  record Block(Promql alternatives) implements Promql {
    @Override
    public void print(PromqlPrinter out) {
      out.block(alternatives);
    }
  }

  /** Two operands, and an operator with its modifiers. */
  record Binary(Promql left, String operator, Promql right, Precedence precedence)
      implements Promql {
    @Override
    public void print(PromqlPrinter out) {
      if (left instanceof Binary && left.precedence() == precedence) {
        left.print(out);
      } else {
        out.nested(left, left.precedence().compareTo(precedence) <= 0);
      }
      out.separate(this);
      out.append(operator + " ");
      out.nested(right, right.precedence().compareTo(precedence) <= 0);
    }

    /** Returns whether it keeps some series of the vector on its left as they are. */
    boolean isFilter() {
      return precedence == Precedence.COMPARISON
          && !operator.contains(" bool")
          && !operator.contains(" group_right");
    }
  }

  /** The modifier that says which series of two vectors belong together. */
  record Matching(String text) {
    static final Matching ALL_LABELS = new Matching("");

    /** Lets many series on the left share one on the right. */
    Matching manyToOne() {
      return new Matching(text + " group_left()");
    }

    /** Lets many series on the right share one on the left. */
    Matching oneToMany() {
      return new Matching(text + " group_right()");
    }
  }

  static Matching on(Collection<String> labels) {
    return new Matching(" on" + list(labels));
  }

  static Matching on(String... labels) {
    return on(List.of(labels));
  }

  static Matching ignoring(Collection<String> labels) {
    return new Matching(" ignoring" + list(labels));
  }

  private static String list(Collection<String> labels) {
    return "(" + String.join(",", labels) + ")";
  }

  static Promql atom(String text) {
    return new Leaf(text, Precedence.ATOM);
  }

  static Promql number(double value) {
    // Long runs of zeros are hard to read.
    return atom(
        ZEROS
            .matcher(SampleText.number(value))
            .replaceFirst(zeros -> "$1e" + zeros.group(2).length()));
  }

  static Promql text(String value) {
    return atom(Quoted.go(value));
  }

  static Promql call(String function, Promql... arguments) {
    return new Call(function, List.of(arguments));
  }

  static Promql vector(double value) {
    return call("vector", number(value));
  }

  /** Returns one series with this value of a label, or without labels for the empty value. */
  static Promql labelled(String label, String value) {
    return value.isEmpty() ? vector(1) : vector(1).withLabel(label, value);
  }

  /** Returns the number 0 with this label. */
  static Promql zero(String label, String value) {
    return vector(0).withLabel(label, value);
  }

  /** Returns a vector without samples. */
  static Promql nothing() {
    return vector(0).apply(">", 0);
  }

  static Promql time() {
    return call("time");
  }

  /** Joins 1 or more vectors with {@code or}. */
  static Promql union(List<Promql> vectors) {
    return vectors.stream().reduce(Promql::or).orElseThrow();
  }

  /** Returns a regular expression that matches these texts alone. */
  static String anyOf(Collection<String> texts) {
    return texts.stream()
        .map(text -> text.replaceAll("[\\\\.+*?()|\\[\\]{}^$]", "\\\\$0"))
        .collect(Collectors.joining("|"));
  }

  default Promql apply(String operator, Matching matching, Promql right) {
    Precedence precedence = Precedence.of(operator.replace(" bool", ""));
    return new Binary(this, operator + matching.text(), right, precedence);
  }

  default Promql apply(String operator, Promql right) {
    return apply(operator, Matching.ALL_LABELS, right);
  }

  default Promql apply(String operator, double right) {
    return apply(operator, number(right));
  }

  /** Returns this selector at an earlier time. */
  default Promql offset(Duration earlier) {
    return atom(PromqlPrinter.oneLine(this) + " offset " + Durations.printSeconds(earlier));
  }

  default Promql times(double factor) {
    return factor == 1 ? this : number(factor).apply("*", this);
  }

  default Promql or(Promql other) {
    // A union is associative, so one on the right needs no parentheses.
    return other instanceof Binary union && union.operator().equals("or")
        ? or(union.left()).or(union.right())
        : apply("or", other);
  }

  default Promql or(Matching matching, Promql other) {
    return matching.equals(Matching.ALL_LABELS) ? or(other) : apply("or", matching, other);
  }

  default Promql and(Matching matching, Promql other) {
    return apply("and", matching, other);
  }

  default Promql unless(Matching matching, Promql other) {
    return apply("unless", matching, other);
  }

  /** Returns these series while the other vector has any. */
  default Promql when(Promql condition) {
    return and(on(), condition);
  }

  default Promql by(String aggregation, Collection<String> labels) {
    return call(labels.isEmpty() ? aggregation : aggregation + " by" + list(labels), this);
  }

  default Promql without(String aggregation, Collection<String> labels) {
    return call(aggregation + " without" + list(labels), this);
  }

  /** Counts the different values among the series that agree in these labels. */
  default Promql distinctBy(Collection<String> labels) {
    return call("count_values by" + list(labels), text(VALUE), this)
        .without("count", List.of(VALUE));
  }

  /** Counts the different values among the series that differ in these labels at most. */
  default Promql distinctWithout(Collection<String> labels) {
    return call("count_values without" + list(labels), text(VALUE), this)
        .without("count", List.of(VALUE));
  }

  /** Returns 1 for each series, whatever its value. */
  default Promql ones() {
    boolean isOnes = this instanceof Call call && call.head().startsWith("group");
    return isOnes ? this : without("group", List.of());
  }

  /** Returns the vector that a chain of comparisons filters: {@code x} for {@code x > 0 < 5}. */
  default Promql unfiltered() {
    return this instanceof Binary last && last.isFilter() ? last.left().unfiltered() : this;
  }

  /** Applies the comparisons of another chain that filters the same vector. */
  default Promql filteredLike(Promql chain) {
    if (!(chain instanceof Binary last && last.isFilter())) {
      return this;
    }
    Promql earlier = filteredLike(last.left());
    return earlier.hasFilter(last)
        ? earlier
        : new Binary(earlier, last.operator(), last.right(), last.precedence());
  }

  private boolean hasFilter(Binary filter) {
    return this instanceof Binary last
        && last.isFilter()
        && ((last.operator().equals(filter.operator()) && last.right().equals(filter.right()))
            || last.left().hasFilter(filter));
  }

  /** Drops NaN, the only value that is not at most infinite. */
  default Promql withoutNan() {
    return apply("<=", Double.POSITIVE_INFINITY);
  }

  /** Keeps the series whose value is NaN. */
  default Promql onlyNan() {
    return apply("<= bool", Double.POSITIVE_INFINITY).apply("==", 0);
  }

  default Promql replaceLabel(String label, String replacement, String source, String regex) {
    return call("label_replace", this, text(label), text(replacement), text(source), text(regex));
  }

  default Promql withLabel(String label, String value) {
    return replaceLabel(label, value.replace("$", "$$"), "", "");
  }

  /** Keeps the series with this value of a label; the empty value keeps those without the label. */
  default Promql having(String label, String value) {
    return and(on(label), labelled(label, value));
  }
}
