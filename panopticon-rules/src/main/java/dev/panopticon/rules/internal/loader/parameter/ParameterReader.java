package dev.panopticon.rules.internal.loader.parameter;

import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.PromqlException;
import dev.panopticon.core.internal.text.Durations;
import dev.panopticon.rules.internal.expression.NameRules;
import dev.panopticon.rules.internal.loader.parameter.ParameterReader.Parameter.Bounds;
import dev.panopticon.rules.internal.mapping.MappingReader;
import dev.panopticon.rules.internal.schema.Level;
import dev.panopticon.rules.internal.yaml.Node;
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
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** Reads the declarations of parameters. */
public final class ParameterReader {
  private static final Pattern INSERTED = Pattern.compile("\\$\\{([^}]*)}");

  private final Problems problems;

  public ParameterReader(Problems problems) {
    this.problems = problems;
  }

  /** Returns the parameters that a map declares. */
  public List<Parameter> read(Mapping parameters) {
    List<Parameter> declared = new ArrayList<>();
    parameters.forEach(entry -> read(entry).ifPresent(declared::add));
    parameters.forEach(entry -> foundBy(entry, parameters));
    return declared;
  }

  private Optional<Parameter> read(Node.Entry entry) {
    String name = entry.name();
    if (!NameRules.isParameter(name)) {
      return refuse(entry.key()).flatMap(meant -> read(new Node.Entry(meant, entry.value())));
    }
    if (entry.value() instanceof Mapping map) {
      return Optional.of(declared(entry, map));
    }
    Node value = entry.value();
    return Optional.of(
        new Parameter(
            name, typeOf(name, value), Optional.of(value), Bounds.NONE, entry.key().place()));
  }

  /**
   * Reports a name and returns the one that was meant, where only capitals and hyphens are wrong.
   */
  private Optional<Scalar> refuse(Scalar key) {
    String name = key.text();
    String meant = name.toLowerCase(Locale.ROOT).replace('-', '_');
    boolean isRepairable = NameRules.isParameter(meant);
    problems.add(
        Code.NAME,
        key.place(),
        name.matches("[a-z][a-z0-9_]*")
            ? "'%s' is a reserved word in expressions; choose another name for the parameter"
                .formatted(name)
            : "the name of a parameter must consist of lower-case letters, digits and _; was '%s'"
                .formatted(name),
        Notes.suggesting(
            isRepairable ? Replacement.of(key.place(), name, meant) : Optional.empty()));
    return isRepairable ? Optional.of(Scalar.of(meant, key.place())) : Optional.empty();
  }

  private Parameter declared(Node.Entry entry, Mapping map) {
    MappingReader fields = new MappingReader(map, problems).allowing(Level.PARAMETER);
    fields.text("description");
    Optional<Node> byDefault = fields.meant("default", Level.PARAMETER);
    Parameter.Type type =
        fields
            .oneOf("type", List.of(Parameter.Type.values()))
            .orElse(
                byDefault.map(value -> typeOf(entry.name(), value)).orElse(Parameter.Type.NUMBER));
    Bounds bounds = new Bounds(bound("min", fields, type), bound("max", fields, type));
    if (bounds.areEmpty()) {
      problems.add(
          Code.VALUE,
          fields.node("min").map(Node::place).orElse(fields.place()),
          "'min' must not be more than 'max': was %s, and 'max' is %s"
              .formatted(fields.text("min"), fields.text("max")),
          Notes.related(
              fields.node("max").map(Node::place).orElse(fields.place()), "'max' is here"));
    }
    return new Parameter(
        entry.name(),
        type,
        byDefault,
        bounds.areEmpty() ? Bounds.NONE : bounds,
        entry.key().place());
  }

  /** Reports a query that would not parse, whatever its parameters are. */
  private void foundBy(Node.Entry parameter, Mapping all) {
    Optional<Scalar> query =
        parameter.value() instanceof Mapping map
            ? new MappingReader(map, problems).scalar("found-by")
            : Optional.empty();
    if (query.isEmpty()) {
      return;
    }
    String text = query.get().text();
    for (MatchResult inserted : INSERTED.matcher(text).results().toList()) {
      String name = inserted.group(1);
      if (all.get(name).isEmpty()) {
        problems.add(
            Code.UNKNOWN_PARAMETER,
            query.get().place(inserted.start(), inserted.group().length()),
            "the parameter '%s' is not declared here%s"
                .formatted(name, Suggestion.of(name, all.keys())));
      }
    }
    try {
      ParsedQuery.parse(INSERTED.matcher(text).replaceAll("1"));
    } catch (PromqlException wrong) {
      problems.add(
          Code.QUERY,
          query.get().place(),
          "'found-by' must be a PromQL selector or query: " + wrong.getMessage());
    }
  }

  private OptionalDouble bound(String key, MappingReader fields, Parameter.Type type) {
    Optional<Scalar> scalar = fields.scalar(key);
    if (scalar.isEmpty()) {
      return OptionalDouble.empty();
    }
    Optional<Double> number = ParameterValues.number(scalar.get().text().strip());
    if (number.isEmpty() || type != Parameter.Type.NUMBER) {
      problems.add(
          Code.VALUE,
          scalar.get().place(),
          type == Parameter.Type.NUMBER
              ? "'%s' must be a number, was '%s'".formatted(key, scalar.get().text())
              : "only a parameter of the type number can have '%s'".formatted(key));
    }
    return number.map(OptionalDouble::of).orElse(OptionalDouble.empty());
  }

  /** Infers the type of a parameter that does not declare one from its default. */
  private static Parameter.Type typeOf(String name, Node value) {
    if (value instanceof Sequence) {
      return Parameter.Type.LIST;
    }
    if (!(value instanceof Scalar scalar)) {
      return Parameter.Type.TEXT;
    }
    String text = scalar.text().strip();
    if (scalar.plain() && ParameterValues.number(text).isPresent()) {
      return Parameter.Type.NUMBER;
    }
    // Released files may use "1w", "20%" or "5 s" as a string, such as the value of a label.
    if (!scalar.plain() || text.contains("w") || text.contains("y")) {
      return Parameter.Type.TEXT;
    }
    if (Durations.parse(text).isPresent()) {
      return text.contains(" ") && isInserted(name, value)
          ? Parameter.Type.TEXT
          : Parameter.Type.DURATION;
    }
    boolean isQuantity = Quantities.share(text).or(() -> Quantities.seconds(text)).isPresent();
    return isQuantity && !isInserted(name, value) ? Parameter.Type.NUMBER : Parameter.Type.TEXT;
  }

  /** Returns whether the file of a value inserts its parameter anywhere but as a range. */
  private static boolean isInserted(String name, Node value) {
    Source file = value.place().source();
    String reference = "${" + name + "}";
    return IntStream.rangeClosed(1, file.lineCount())
        .anyMatch(line -> file.line(line).replace("[" + reference, "").contains(reference));
  }

  /** The declaration of a parameter in one file. */
  record Parameter(String name, Type type, Optional<Node> byDefault, Bounds bounds, Place place) {
    private static final Pattern WORD = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");

    enum Type {
      NUMBER,
      TEXT,
      LIST,
      DURATION
    }

    static Parameter number(String name, Place place) {
      return new Parameter(name, Type.NUMBER, Optional.empty(), Bounds.NONE, place);
    }

    /** Returns the name of another parameter, if a value is nothing but <code>${other}</code>. */
    static Optional<String> passedOn(Node value) {
      Matcher reference = INSERTED.matcher(value instanceof Scalar text ? text.text().strip() : "");
      return reference.matches() ? Optional.of(reference.group(1)) : Optional.empty();
    }

    /** Returns the words of a value, where it is computed: some of them name other parameters. */
    Set<String> mentions(Optional<Node> value) {
      Set<String> words = new LinkedHashSet<>();
      value.flatMap(Parameter::passedOn).ifPresent(words::add);
      if (type == Type.NUMBER && value.orElse(null) instanceof Scalar text) {
        Matcher matcher = WORD.matcher(text.text());
        while (matcher.find()) {
          words.add(matcher.group());
        }
      }
      return words;
    }

    /** Returns this declaration with the bounds of another one, too. */
    Parameter within(Bounds more) {
      return new Parameter(name, type, byDefault, bounds.and(more), place);
    }

    /** The minimum and maximum of a number. */
    record Bounds(OptionalDouble min, OptionalDouble max) {
      static final Bounds NONE = new Bounds(OptionalDouble.empty(), OptionalDouble.empty());

      /** Returns whether they exclude every number. */
      boolean areEmpty() {
        return min.isPresent() && max.isPresent() && min.getAsDouble() > max.getAsDouble();
      }

      private Bounds and(Bounds more) {
        OptionalDouble highest = DoubleStream.concat(min.stream(), more.min.stream()).max();
        OptionalDouble lowest = DoubleStream.concat(max.stream(), more.max.stream()).min();
        return new Bounds(/* min= */ highest, /* max= */ lowest);
      }
    }
  }
}
