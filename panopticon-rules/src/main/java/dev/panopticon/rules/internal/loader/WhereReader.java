package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.internal.promql.Exclusion;
import dev.panopticon.core.internal.promql.LabelMatcher;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.PromqlException;
import dev.panopticon.core.internal.text.PodNames;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.rules.internal.loader.LoadedCluster.WrittenQuery;
import dev.panopticon.rules.internal.loader.parameter.ParameterValues;
import dev.panopticon.rules.internal.mapping.MappingReader;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Entry;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Suggestion;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the key {@code where}, and limits queries to the series that have its labels. */
public record WhereReader(MappingReader fields, Context context) {
  public static final String KEY = "where";

  private static final Pattern PARAMETER = Pattern.compile("\\$\\{([^}]*)}");

  private static final Pattern LIST = Pattern.compile(PARAMETER.pattern() + "(-\\*|)");

  /** Returns keys with the labels of the map around them. Their own value of a label wins. */
  static Mapping inherit(Mapping keys, Optional<Entry> outer) {
    Entry own = keys.entries().get(KEY);
    if (outer.isEmpty()) {
      return keys;
    }
    if (own == null) {
      return keys.with(outer.get().key(), outer.get().value());
    }
    if (!(own.value() instanceof Mapping labels)
        || !(outer.get().value() instanceof Mapping inherited)) {
      return keys;
    }
    Map<String, Entry> all = new LinkedHashMap<>(inherited.entries());
    all.putAll(labels.entries());
    return keys.with(own.key(), new Mapping(all, labels.place()));
  }

  /** Returns a matcher for each label. */
  List<LabelMatcher> read() {
    return read(KEY, fields.section(KEY));
  }

  /** Returns a matcher for each label in the value of a key. */
  List<LabelMatcher> read(String key, Mapping labels) {
    List<LabelMatcher> matchers = new ArrayList<>();
    for (Entry label : labels) {
      List<String> values = values(label.name(), label.value());
      if (PodNames.LABELS.contains(label.name())
          && values.size() == 1
          && values.get(0).replaceFirst("-\\*$", "").contains("*")) {
        context.report(
            Code.VALUE,
            label.value().place(),
            "'%s' matches no pod; write the whole name of a workload and then -*, like cart-*"
                .formatted(values.get(0)));
      }
      if (isLabel(label.key(), key) && !values.isEmpty()) {
        matchers.add(new LabelMatcher(LabelNames.of(label.key()), values));
      }
    }
    return matchers;
  }

  private boolean isLabel(Scalar key, String parent) {
    if (LabelNames.of(key).equals(Labels.NAME)) {
      context.report(
          Code.NAME,
          key.place(),
          "'%s' cannot match __name__; name the metric in the query".formatted(parent));
      return false;
    }
    if (!LabelNames.isValid(key)) {
      context.report(
          Code.NAME,
          key.place(),
          "'%s' in '%s' is not a valid label name%s"
              .formatted(key.text(), parent, LabelNames.advice(key)));
      return false;
    }
    return true;
  }

  private List<String> values(String label, Node node) {
    List<String> values = new ArrayList<>();
    List<Node> items = node.items();
    boolean isRight = !items.isEmpty();
    for (Node item : items) {
      isRight &= item instanceof Scalar scalar && !isNothing(scalar);
      if (item instanceof Scalar text) {
        values.addAll(values(text));
      }
    }
    if (!isRight) {
      context.report(
          Code.SHAPE,
          node.place(),
          "the value of '%1$s' must be a string or a list of strings, found %2$s; series without the label are `%1$s: \"\"`"
              .formatted(
                  label,
                  items.isEmpty()
                      ? "an empty list"
                      : node instanceof Scalar ? "nothing" : node.shape()));
    }
    return isRight ? values : List.of();
  }

  /** An empty string counts as a value only if it is quoted. */
  static boolean isNothing(Scalar text) {
    return text.plain() && (text.text().isBlank() || text.isNull());
  }

  /**
   * Returns the string with its parameters substituted. A list parameter must be the whole string,
   * apart from a wildcard for pods, and gives several values.
   */
  List<String> values(Scalar text) {
    Map<String, Object> parameters = context.parameters(text);
    Matcher whole = LIST.matcher(text.text());
    if (whole.matches() && parameters.get(whole.group(1)) instanceof List<?> list) {
      return ParameterValues.isStandIn(list)
          ? List.of("")
          : list.stream().map(item -> item + whole.group(2)).toList();
    }
    StringBuilder value = new StringBuilder();
    Matcher parameter = PARAMETER.matcher(text.text());
    while (parameter.find()) {
      parameter.appendReplacement(
          value, Matcher.quoteReplacement(value(parameter.group(1), parameters, text)));
    }
    return List.of(parameter.appendTail(value).toString());
  }

  private String value(String name, Map<String, Object> parameters, Scalar text) {
    Object value = parameters.get(name);
    if (value != null && !(value instanceof List<?>)) {
      return ParameterValues.shown(value);
    }
    context.report(
        value == null ? Code.UNKNOWN_PARAMETER : Code.VALUE,
        text.place(),
        value == null
            ? "the parameter '%s' is not declared in this file%s"
                .formatted(name, Suggestion.of(name, Suggestion.sorted(parameters.keySet())))
            : "the list '%1$s' must be the whole value: \"${%1$s}\"".formatted(name));
    return "";
  }

  /**
   * Returns a query that is limited to these labels and by {@code except}, or nothing if it cannot
   * be read.
   */
  Optional<Query> limit(Query query, List<LabelMatcher> where, Scalar text) {
    List<LabelMatcher> matchers = PackScopes.ofQuery(query, text, where, context);
    Exclusion except = new ExceptReader(fields, context).read();
    if (matchers.isEmpty() && except.values().isEmpty()) {
      return Optional.of(query);
    }
    Optional<Query> limited =
        attempt(() -> except.addTo(ParsedQuery.addMatchers(matchers, query.text())), text);
    limited.ifPresent(
        one -> context.written().put(one.text(), new WrittenQuery(query.text(), matchers)));
    return limited;
  }

  /** Returns a query with its parameters inserted, limited to the component's {@link OwnPods}. */
  Optional<Query> queryOfPods(Scalar text) {
    OwnPods pods = new OwnPods(context.parameters(text), read());
    return new QueryTemplate(text, context)
        .build()
        .flatMap(query ->
            attempt(() -> ParsedQuery.parse(query.text()).withMatchers(pods::matchers), text));
  }

  private Optional<Query> attempt(Supplier<String> insertion, Scalar text) {
    try {
      Query limited = Query.of(insertion.get());
      context.budget().add(limited.text(), text.place());
      return Optional.of(limited);
    } catch (PromqlException unreadable) {
      context.report(
          Code.QUERY,
          text.place(),
          "'where' cannot be added to this query: " + unreadable.getMessage());
      return Optional.empty();
    }
  }

  /** Returns a query with its parameters inserted and the matchers of {@code where} added. */
  Optional<Query> query(Scalar text) {
    return new QueryTemplate(text, context).build().flatMap(query -> limit(query, read(), text));
  }
}
