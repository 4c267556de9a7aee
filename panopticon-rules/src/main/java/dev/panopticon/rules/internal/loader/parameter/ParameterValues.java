package dev.panopticon.rules.internal.loader.parameter;

import dev.panopticon.core.internal.text.Durations;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.rules.internal.expression.DurationHint;
import dev.panopticon.rules.internal.expression.ExpressionCompiler;
import dev.panopticon.rules.internal.loader.parameter.ParameterReader.Parameter;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Entry;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.internal.yaml.Node.Sequence;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Notes;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Problems;
import dev.panopticon.rules.problem.Replacement;
import dev.panopticon.rules.problem.Source;
import dev.panopticon.rules.problem.Suggestion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Converts the value of a parameter to its type: Double, String, List of String, Duration. */
public final class ParameterValues {
  private static final Pattern WORD = Pattern.compile("[A-Za-z]+");
  private static final Pattern NUMBER = Pattern.compile("-?[0-9]+(\\.[0-9]+)?([eE][+-]?[0-9]+)?");
  private static final Pattern NAME = Pattern.compile("[a-z_][a-z0-9_]*");

  private static final Pattern OTHER_UNIT =
      Pattern.compile("(^|_)(percent|pct|ms|millis|milliseconds|minutes|hours|days|bytes)($|_)");

  /** Keys whose texts are for people. */
  static final Set<String> PROSE =
      Set.of("title", "description", "runbook", "links", "fault", "unit", "found-by");

  private static final Pattern NO_FORMULA =
      Pattern.compile("[+-]?(?i:nan|inf|infinity)|[0-9]+(\\.[0-9]+)? +[A-Za-z]+");

  /** The stand-in for a list without a value, recognized by its identity. */
  private static final List<String> NO_LIST = Collections.unmodifiableList(new ArrayList<>());

  private final Problems problems;
  private final ExpressionCompiler compiler;

  ParameterValues(Problems problems, ExpressionCompiler compiler) {
    this.problems = problems;
    this.compiler = compiler;
  }

  Optional<Object> read(Parameter parameter, Node value, Map<String, Object> others) {
    Optional<Object> passed = Parameter.passedOn(value).map(others::get);
    if (passed.isPresent() && canTake(parameter, passed.get())) {
      return passed;
    }
    if (parameter.type() == Parameter.Type.LIST) {
      return list(parameter, value).map(Object.class::cast);
    }
    if (!(value instanceof Scalar scalar)) {
      return wrong(parameter, value, value.shape());
    }
    return switch (parameter.type()) {
      case NUMBER -> number(parameter, scalar, others).map(Object.class::cast);
      case DURATION -> duration(parameter, scalar).map(Object.class::cast);
      case TEXT, LIST -> Optional.of(scalar.text().strip());
    };
  }

  private static boolean canTake(Parameter parameter, Object value) {
    return switch (parameter.type()) {
      case TEXT -> value instanceof String;
      case LIST -> value instanceof List;
      case DURATION -> value instanceof Duration;
      case NUMBER -> false; // it is a formula, which names others without braces
    };
  }

  private Optional<Double> number(Parameter parameter, Scalar value, Map<String, Object> others) {
    String text = value.text().strip();
    Optional<Double> quantity = Quantities.share(text).or(() -> Quantities.seconds(text));
    if (quantity.isPresent() ? hasOtherUnit(text, parameter) : isProse(text, others)) {
      wrong(parameter, value, "'" + text + "'");
      return Optional.empty();
    }
    Optional<Double> number = quantity.or(() -> compiler.constant(value, others));
    double min = parameter.bounds().min().orElse(Double.NEGATIVE_INFINITY);
    double max = parameter.bounds().max().orElse(Double.POSITIVE_INFINITY);
    if (number.isPresent() && (number.get() < min || number.get() > max)) {
      boolean isLow = number.get() < min;
      problems.add(
          Code.PARAMETER_VALUE,
          value.place(),
          "the parameter '%s' must be %s or %s, was %s"
              .formatted(
                  parameter.name(),
                  SampleText.number(isLow ? min : max),
                  isLow ? "more" : "less",
                  SampleText.number(number.get())));
      return Optional.empty();
    }
    return number;
  }

  private static boolean isProse(String text, Map<String, Object> others) {
    boolean isWord =
        WORD.matcher(text).matches()
            && !others.containsKey(text)
            && Suggestion.nearest(text, others.keySet()).isEmpty();
    return isWord || NO_FORMULA.matcher(text).matches();
  }

  /** Returns whether a declaration shows that its number is not the share or the seconds given. */
  private static boolean hasOtherUnit(String text, Parameter parameter) {
    String byDefault = parameter.byDefault().map(ParameterValues::text).orElse("");
    boolean isShare = parameter.bounds().max().orElse(0) == 1 || byDefault.endsWith("%");
    boolean isNoShare =
        parameter.bounds().min().orElse(0) >= 1 || number(byDefault).orElse(0.0) > 1;
    return (text.endsWith("%") ? isNoShare : isShare)
        || OTHER_UNIT.matcher(parameter.name()).find();
  }

  private Optional<Duration> duration(Parameter parameter, Scalar value) {
    Optional<Duration> duration = Durations.parse(value.text().strip());
    if (duration.isEmpty()) {
      wrong(
          parameter,
          value,
          "'%s'%s".formatted(value.text(), DurationHint.tooLong(value.text().strip())));
    }
    return duration;
  }

  private Optional<List<String>> list(Parameter parameter, Node value) {
    if (value instanceof Scalar given && given.place().line() == 0) {
      return Optional.of(List.of(given.text().strip().split("\\s*,\\s*")));
    }
    if (!(value instanceof Sequence list)
        || !list.items().stream().allMatch(Scalar.class::isInstance)) {
      wrong(parameter, value, value.shape());
      return Optional.empty();
    }
    return Optional.of(list.items().stream().map(item -> ((Scalar) item).text().strip()).toList());
  }

  private Optional<Object> wrong(Parameter parameter, Node value, String found) {
    String wanted =
        switch (parameter.type()) {
          case NUMBER -> "a number";
          case TEXT -> "a string";
          case LIST -> "a list of strings, like [a, b]";
          case DURATION -> "a duration like 1h30m, 15s or 500ms";
        };
    String unit = "( +" + parameter.name() + ")";
    String text = text(value);
    boolean hasItsNameBehind = text.matches("[0-9.]+" + unit);
    problems.add(
        Code.PARAMETER_VALUE,
        value.place(),
        "the parameter '%s' must be %s, was %s".formatted(parameter.name(), wanted, found),
        Notes.suggesting(
            hasItsNameBehind
                ? Replacement.of(value.place(), text, text.replaceAll(unit, ""))
                : Optional.empty()));
    return Optional.empty();
  }

  /** Returns whether a list stands in for one without a value, which is reported. */
  @SuppressWarnings("ReferenceEquality") // a list of the user can be equal to the stand-in
  public static boolean isStandIn(List<?> list) {
    return list == NO_LIST;
  }

  /** Parses a number literal. Returns empty for any other string. */
  public static Optional<Double> number(String text) {
    return NUMBER.matcher(text).matches()
        ? Optional.of(Double.parseDouble(text))
        : Optional.empty();
  }

  /** Returns a value as text, for comparing two. */
  static String text(Node value) {
    if (value instanceof Sequence list) {
      return list.items().stream().map(ParameterValues::text).toList().toString();
    }
    return value instanceof Scalar scalar ? scalar.text().strip() : "";
  }

  /**
   * Returns the stand-in for a value that is missing or wrong, so that only that is reported.
   * Nothing can be computed with NaN, and the compiler knows.
   */
  public static Object standIn(Parameter parameter) {
    return switch (parameter.type()) {
      case NUMBER -> Double.NaN;
      case TEXT -> "text";
      case LIST -> NO_LIST;
      case DURATION -> Duration.ofSeconds(1);
    };
  }

  /**
   * Returns these values.
   *
   * @throws NullPointerException if one is null
   * @throws IllegalArgumentException if one is nothing that a parameter could be
   */
  public static Map<String, Object> checked(Map<String, ?> given) {
    Map<String, Object> values = new LinkedHashMap<>();
    for (Map.Entry<String, ?> one : given.entrySet()) {
      String name = one.getKey();
      if (name == null) {
        throw new NullPointerException("the name of a parameter must not be null");
      }
      values.put(name, checked(name, one.getValue()));
    }
    return values;
  }

  private static Object checked(String name, @Nullable Object value) {
    if (value instanceof Object[] array) {
      return checked(name, Arrays.asList(array));
    }
    if (value instanceof Collection<?> list) {
      return list.stream().map(item -> text(name, item)).toList();
    }
    boolean isWhole = value instanceof Duration || value instanceof Entry;
    return isWhole && value != null ? value : text(name, value);
  }

  private static String text(String name, @Nullable Object value) {
    if (value == null) {
      throw new NullPointerException(
          "the value of the parameter '%s' must not be or contain null".formatted(name));
    }
    if (value instanceof Number || value instanceof CharSequence) {
      return value.toString();
    }
    throw new IllegalArgumentException(
        "the value of the parameter '%s' must be a number, a string, a list of strings or a duration, was or contained a %s"
            .formatted(name, value.getClass().getTypeName()));
  }

  /** Returns the place of a value, in a file or in the host application. */
  public static Place place(String name, Object value) {
    return value instanceof Entry entry
        ? entry.key().place()
        : Place.whole(Source.ofParameter(name));
  }

  /** Formats a value for use in a title, description or other string. */
  public static String shown(Object value) {
    if (value instanceof Double number) {
      return SampleText.number(number);
    }
    if (value instanceof List<?> list) {
      return list.stream().map(Object::toString).collect(Collectors.joining(", "));
    }
    return value instanceof Duration duration ? Durations.printSetting(duration) : value.toString();
  }

  /** Returns a value as if a file had it. */
  public static Node node(String name, Object value) {
    if (value instanceof Entry entry) {
      return entry.value();
    }
    Place place = place(name, value);
    if (value instanceof List<?> list) {
      return new Sequence(
          list.stream().<Node>map(item -> Scalar.of(item.toString(), place)).toList(), place);
    }
    return value instanceof Duration duration
        ? Scalar.of(Durations.printSetting(duration), place)
        : Scalar.of(value.toString(), place);
  }

  /** Adds the words of all values in a node: they may name parameters, keys name nothing. */
  public static void addWords(Node node, Set<String> words) {
    if (node instanceof Scalar scalar) {
      NAME.matcher(scalar.text()).results().forEach(word -> words.add(word.group()));
    } else if (node instanceof Sequence list) {
      list.items().forEach(item -> addWords(item, words));
    } else if (node instanceof Mapping map) {
      map.stream()
          .filter(entry -> !PROSE.contains(entry.name()))
          .forEach(entry -> addWords(entry.value(), words));
    }
  }

  /**
   * Returns the value in the declaration of a parameter: its {@code default}, or the short form.
   */
  public static Optional<Node> declaredValue(Node declaration) {
    return declaration instanceof Mapping keys ? keys.get("default") : Optional.of(declaration);
  }

  /** Returns whether a value is taken from one of some parameters, or from the name of a member. */
  public static boolean mentionsAny(Node value, Set<String> parameters) {
    Set<String> words = new HashSet<>();
    addWords(value, words);
    return !Collections.disjoint(words, parameters)
        || value.scalars().anyMatch(text -> text.text().contains(ParameterScope.NAME_REFERENCE));
  }
}
