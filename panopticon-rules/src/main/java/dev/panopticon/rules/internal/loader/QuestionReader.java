package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.check.Measure;
import dev.panopticon.core.check.Question;
import dev.panopticon.core.check.Question.Fold;
import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.check.Question.Split;
import dev.panopticon.core.internal.promql.LabelMatcher;
import dev.panopticon.core.sample.Query;
import dev.panopticon.rules.internal.expression.ExpressionNode;
import dev.panopticon.rules.internal.expression.NameRules;
import dev.panopticon.rules.internal.expression.Scope;
import dev.panopticon.rules.internal.mapping.MappingReader;
import dev.panopticon.rules.internal.promql.PromqlMistake;
import dev.panopticon.rules.internal.schema.Choices;
import dev.panopticon.rules.internal.schema.Level;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.internal.yaml.PlainScalarHint;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Notes;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Related;
import dev.panopticon.rules.problem.Replacement;
import dev.panopticon.rules.problem.Suggestion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Reads the queries of a check, and how their samples are joined. */
final class QuestionReader {
  private final MappingReader fields;
  private final Context context;
  private final List<String> by;
  private final List<LabelMatcher> where;

  QuestionReader(MappingReader fields, Context context, List<String> by) {
    this.fields = fields;
    this.context = context;
    this.by = by;
    this.where = new WhereReader(fields, context).read();
  }

  Optional<Question> read() {
    List<Input> inputs = new CommonKeysReader(fields, context).withMaxAge(inputs());
    Optional<Fold> fold = fields.oneOf("fold", Choices.FOLD);
    Optional<List<String>> joinOn =
        fields.has("join-on") ? Optional.of(joinOn()) : Optional.empty();
    OptionalDouble absent = absent();
    boolean single = inputs.size() == 1 && inputs.get(0).split().isEmpty();
    conflict("absent", single, "needs 'split-by' or several queries");
    conflict("join-on", inputs.size() == 1, "joins several queries; this check has one");
    if (inputs.isEmpty() || !haveDistinctNames(inputs)) {
      return Optional.empty();
    }
    Question question = new Question(inputs, Optional.empty(), joinOn, fold, absent);
    return fields.has("value") ? measured(question) : Optional.of(question);
  }

  private List<String> joinOn() {
    List<String> labels = new VotersReader(fields, context).labels("join-on");
    return new HostGroupings(fields, context).joinOn(labels, by);
  }

  private OptionalDouble absent() {
    Optional<Scalar> absent = fields.scalar("absent");
    String text = absent.map(scalar -> scalar.text().strip()).orElse("");
    if (text.endsWith("%")) {
      Place place = absent.map(Scalar::place).orElse(fields.place());
      boolean isNone = text.matches("0+%");
      context.report(
          Code.VALUE,
          place,
          "'absent' must be a number in the unit of the query, for samples that are missing; was '%s'"
              .formatted(text),
          Notes.suggesting(isNone ? Replacement.of(place, text, "0") : Optional.empty()));
      return OptionalDouble.empty();
    }
    return absent.flatMap(context::constant).map(OptionalDouble::of).orElse(OptionalDouble.empty());
  }

  private void conflict(String key, boolean isConflict, String why) {
    if (isConflict && fields.has(key)) {
      fields.report(Code.CONFLICT, key, "'%s' %s".formatted(key, why));
    }
  }

  private Optional<Question> measured(Question question) {
    if (question.names().equals(List.of(Question.VALUE))) {
      conflict("value", true, "needs a query with a name: write 'queries: { NAME: ... }'");
      return Optional.empty();
    }
    Optional<Measure> measure =
        fields
            .scalar("value")
            .flatMap(text ->
                context
                    .compiler()
                    .measure(text, scope(question).withParameters(context.parameters(text))));
    return measure.map(question::withValue);
  }

  /** Returns the names for conditions over this question, parameters aside. */
  Scope scope(Question question) {
    boolean merged = question.fold().isPresent() || question.inputs().get(0).split().isPresent();
    Set<String> labels = new HashSet<>(by);
    question.joinOn().ifPresent(labels::addAll);
    return new Scope(
        question.names(), Map.of(), merged ? Optional.of(labels) : Optional.empty(), true);
  }

  private List<Input> inputs() {
    conflict("queries", fields.has("query"), "and 'query' exclude each other; keep one");
    if (Level.OF_SOURCES.stream().allMatch(key -> fields.isMissing(key, Level.CHECK))) {
      context.report(
          Code.MISSING_KEY, fields.place(), "a check needs a 'query', or 'queries' with names");
    }
    if (fields.has("query") == fields.has("queries")) {
      return List.of();
    }
    if (fields.has("queries")) {
      conflict("split-by", true, "splits one query; this check has several");
      return fields.map("queries").map(this::named).orElse(List.of());
    }
    List<Query> alternatives = alternatives(fields.node("query").orElseThrow(), "query");
    Optional<Split> split = fields.map("split-by").flatMap(this::split);
    return alternatives.isEmpty() || (fields.has("split-by") && split.isEmpty())
        ? List.of()
        : List.of(new Input(Question.VALUE, alternatives, split));
  }

  private List<Input> named(Mapping queries) {
    List<Input> inputs = new ArrayList<>();
    List<String> names = List.copyOf(queries.keys());
    List<Place> places = queries.stream().map(q -> q.key().place()).toList();
    Iterator<String> meant = new NamedNumbers(fields, context).meant(names, places).iterator();
    for (Node.Entry entry : queries) {
      String number = meant.next();
      List<Query> alternatives = alternatives(entry.value(), entry.name());
      if (isName(entry.name(), entry.key().place()) && !alternatives.isEmpty()) {
        inputs.add(new Input(number, alternatives, Optional.empty()));
      }
    }
    if (queries.entries().isEmpty()) {
      context.report(Code.SHAPE, queries.place(), "'queries' is empty");
    }
    return inputs.size() < queries.entries().size() ? List.of() : inputs;
  }

  /** Returns the labels to which all its queries are limited. */
  List<String> whereLabels() {
    return where.stream().map(LabelMatcher::label).toList();
  }

  /** Returns the query that lists the voters which exist. */
  Optional<Query> listedBy() {
    String key = "listed-by";
    return fields.scalar(key).flatMap(text -> alternatives(text, key).stream().findFirst());
  }

  private List<Query> alternatives(Node node, String name) {
    List<Query> queries = new ArrayList<>();
    List<Node> nodes = node.items();
    for (Node item : nodes) {
      if (item instanceof Scalar text && !text.text().isBlank()) {
        new QueryTemplate(text, context)
            .build()
            .map(query -> new HostGroupings(fields, context).adapt(query, text))
            .flatMap(query -> new WhereReader(fields, context).limit(query, where, text))
            .ifPresent(queries::add);
      } else {
        Optional<Replacement> text =
            item instanceof Mapping
                ? PlainScalarHint.bracketsAsText(item.place(), "query")
                    .filter(QuestionReader::isQuery)
                : Optional.empty();
        context.report(
            Code.SHAPE,
            item.place(),
            "the query '%s' must be PromQL text, or a list of alternatives%s"
                .formatted(
                    name,
                    text.isPresent() ? PlainScalarHint.bracketsExplained("query") : instead(item)),
            Notes.suggesting(text));
      }
    }
    if (nodes.isEmpty()) {
      context.report(Code.SHAPE, node.place(), "the query '" + name + "' is empty");
    }
    return queries.size() < nodes.size() ? List.of() : queries;
  }

  private static boolean isQuery(Replacement quoted) {
    return PromqlMistake.in(quoted.text().substring(1, quoted.text().length() - 1)).isEmpty();
  }

  private static String instead(Node found) {
    return found instanceof Mapping ? "; write several queries with names as 'queries'" : "";
  }

  private Optional<Split> split(Mapping splitBy) {
    if (splitBy.entries().size() != 1) {
      context.report(
          Code.SHAPE, splitBy.place(), "'split-by' must name one label: { LABEL: [a, b] }");
      return Optional.empty();
    }
    Node.Entry entry = splitBy.entries().values().iterator().next();
    List<Scalar> values = context.reader(splitBy).someScalars(entry.name());
    List<String> names = values.stream().map(value -> value.text().strip()).toList();
    List<Place> places = values.stream().map(Scalar::place).toList();
    boolean allNames = true;
    for (Scalar value : values) {
      allNames &= isName(value.text().strip(), value.place());
    }
    return allNames && !names.isEmpty()
        ? Optional.of(
            new Split(
                LabelNames.of(entry.key()), new NamedNumbers(fields, context).meant(names, places)))
        : Optional.empty();
  }

  private boolean isName(String name, Place place) {
    boolean isTaken = context.parameters(place).containsKey(name);
    if (!NameRules.isNumber(name) || isTaken) {
      context.report(
          Code.NAME,
          place,
          isTaken
              ? "'%s' is already a parameter; choose another name".formatted(name)
              : "'%s' is not a valid name: write letters, digits and _, and no reserved word in expressions"
                  .formatted(name));
      return false;
    }
    return true;
  }

  private boolean haveDistinctNames(List<Input> inputs) {
    // The names of queries are keys of a map, so only split values can repeat.
    List<String> names = inputs.get(0).split().map(Split::values).orElse(List.of());
    boolean distinct = new HashSet<>(names).size() == names.size();
    if (!distinct) {
      fields.report(Code.DUPLICATE_ID, "split-by", "duplicate value in 'split-by'");
    }
    return distinct;
  }

  /**
   * The names of numbers in the expressions of a check. They show which query or value is misspelt.
   */
  private static final class NamedNumbers {
    private static final List<String> KEYS =
        List.of(
            "valid", "healthy", "warning", "expect", "idle", "undercount", "value", "counts-nodes");
    private static final Pattern NAME =
        Pattern.compile("\"[^\"]*\"|'[^']*'|(?<![\\w.])([A-Za-z_]\\w*)(?![\\w(])");

    /** The most names to compare: among more, none is surely the nearest, and it takes long. */
    private static final int MAX_NAMES = 50;

    private final Context context;
    private final Map<String, List<Use>> uses = new HashMap<>();

    /** The place of a name. */
    private record Use(Scalar text, int offset) {}

    NamedNumbers(MappingReader check, Context context) {
      this.context = context;
      for (String key : KEYS) {
        if (check.node(key).orElse(null) instanceof Scalar text) {
          read(text);
        }
      }
    }

    private void read(Scalar text) {
      Set<String> known = new HashSet<>(context.parameters(text).keySet());
      for (MatchResult name : NAME.matcher(text.text()).results().toList()) {
        String word = name.group(1);
        if (word != null && NameRules.isNumber(word) && !known.contains(word)) {
          uses.computeIfAbsent(word, first -> new ArrayList<>()).add(new Use(text, name.start(1)));
        }
      }
    }

    /**
     * Returns the names that are meant: one that no expression names is mistyped, and reported,
     * where several times another is named instead that is nearly the same.
     */
    List<String> meant(List<String> names, List<Place> places) {
      List<String> meant = new ArrayList<>(names);
      for (int i = 0; i < names.size() && names.size() <= MAX_NAMES; i++) {
        String name = names.get(i);
        if (!uses.containsKey(name)) {
          Optional<String> instead = instead(name, names);
          Place place = places.get(i);
          instead.ifPresent(right -> report(name, right, place));
          meant.set(i, instead.orElse(name));
        }
      }
      return meant;
    }

    private Optional<String> instead(String name, List<String> names) {
      return uses.keySet().stream()
          .filter(used -> uses.getOrDefault(used, List.of()).size() > 1 && !names.contains(used))
          .filter(used -> !used.equals(ExpressionNode.NOW))
          .filter(used -> Suggestion.nearest(used, names).equals(Optional.of(name)))
          .sorted()
          .findFirst();
    }

    private void report(String name, String right, Place place) {
      Use first = uses.getOrDefault(right, List.of()).get(0);
      Place named = first.text().place(first.offset(), right.length());
      context.report(
          Code.EXPRESSION_NAME,
          place,
          "no expression of this check uses '%s'; did you mean '%s'?".formatted(name, right),
          new Notes(
              Optional.of(new Related(named, "'%s' is used here".formatted(right))),
              Replacement.of(place, name, right),
              List.of()));
    }
  }
}
