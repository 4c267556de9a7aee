package dev.panopticon.rules.lint;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Question;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.sample.Query;
import dev.panopticon.rules.internal.expression.ExpressionCompiler;
import dev.panopticon.rules.internal.expression.ExpressionNode;
import dev.panopticon.rules.internal.loader.LoadedCluster;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedCheck;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.parameter.ParameterValues;
import dev.panopticon.rules.internal.loader.source.ShippedPacks;
import dev.panopticon.rules.internal.suppress.Findings;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Notes;
import dev.panopticon.rules.problem.Place;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A loaded check with what its lints share.
 *
 * @param cluster the cluster it belongs to
 * @param owner the component it belongs to
 * @param loaded the check and its keys
 * @param findings reports problems in this check
 * @param terms gives the parsed expressions, whose errors were reported during loading
 * @param derived what several lints need, which is worked out once
 */
record LintedCheck(
    LoadedCluster cluster,
    LoadedComponent owner,
    LoadedCheck loaded,
    Findings findings,
    ExpressionCompiler terms,
    Derived derived) {
  private static final String VOTERS = "voters";
  private static final int MAX_EXAMINED_LENGTH = 5_000;
  private static final int MAX_EXAMINED_PARTS = 100;

  /** The results of the costly questions about one check. Not thread-safe. */
  static final class Derived {
    private final Map<String, Optional<ExpressionNode>> terms = new HashMap<>();
    private final Map<String, String> queries = new HashMap<>();
    private Optional<NumberLine> numberLine = Optional.empty();
    private boolean hasNumberLine;
  }

  /** Returns the same check, whose findings are not reported. */
  LintedCheck muted() {
    return new LintedCheck(cluster, owner, loaded, findings.muted(), terms, derived);
  }

  Check check() {
    return loaded.check();
  }

  Component component() {
    return owner.component();
  }

  Mapping map() {
    return loaded.map();
  }

  Map<String, Object> parameters() {
    return owner.parameters().valuesOf(loaded.check().id(), loaded.map());
  }

  /** Returns {@code component/check}. */
  String path() {
    return component().id() + "/" + check().id();
  }

  Optional<Scalar> scalar(String key) {
    return map().scalar(key);
  }

  /** Returns the place of a key's value, or of the check if the key is missing. */
  Place place(String key) {
    return map().get(key).map(Node::place).orElse(loaded.id().place());
  }

  /**
   * Returns where a key gets its value: at a parameter that the user has set, or else at itself.
   */
  Place origin(String key) {
    Set<String> words = new TreeSet<>();
    map().get(key).ifPresent(value -> ParameterValues.addWords(value, words));
    return words.stream()
        .flatMap(word -> Stream.ofNullable(owner.parameters().places().get(word)))
        .filter(place -> !ShippedPacks.contain(place))
        .findFirst()
        .orElseGet(() -> place(key));
  }

  /** Returns whether its queries and conditions are those of a pack, with the default limits. */
  boolean isAsShipped() {
    return Stream.of("query", "queries", "value", "valid", "idle", "healthy", "warning", "fold")
        .allMatch(key -> ShippedPacks.contain(key.startsWith("quer") ? place(key) : origin(key)));
  }

  Optional<ExpressionNode> term(String key) {
    return derived.terms.computeIfAbsent(key, first -> scalar(key).flatMap(this::term));
  }

  /** Returns the voters as they are written: inherited ones have lost their parameters. */
  Optional<ExpressionNode> voters() {
    return ofCluster().or(() -> scalar(VOTERS)).flatMap(this::term);
  }

  /** Returns the values of the parameters that the voters may name. */
  Map<String, Object> parametersOfVoters() {
    return ofCluster().isPresent() ? cluster.parameters().values() : parameters();
  }

  private Optional<Scalar> ofCluster() {
    return cluster.root().scalar(VOTERS).filter(written -> written.place().equals(place(VOTERS)));
  }

  /**
   * Returns whether a parameter is in scope for a scalar. The parameters of the cluster are in
   * scope only in the cluster file.
   */
  boolean knows(String parameter, Scalar text) {
    boolean isDeclared = owner.source().map().section("parameters").has(parameter);
    return isDeclared || text.place().source().equals(cluster.root().place().source());
  }

  /** Returns the parsed expression. Its errors were reported during loading. */
  Optional<ExpressionNode> term(Scalar text) {
    return terms.term(text);
  }

  /** Returns the names of its numbers. */
  List<String> numbers() {
    return check().question().names();
  }

  Optional<Conditions> conditions() {
    boolean hasWarning = map().has("warning");
    return term("healthy")
        .filter(healthy -> !loaded.isRequestCheck())
        .map(healthy ->
            new Conditions(term("valid"), healthy, term("warning"), check().bands().otherwise()))
        .filter(conditions -> conditions.warning().isPresent() == hasWarning);
  }

  Optional<NumberLine> numberLine() {
    if (!derived.hasNumberLine) {
      derived.numberLine =
          conditions().flatMap(known -> NumberLine.of(known, numbers(), parameters()));
      derived.hasNumberLine = true;
    }
    return derived.numberLine;
  }

  /**
   * Returns one of its numbers as a single query, with the named queries inserted into the formula.
   * The result is empty if that is not valid PromQL, or too large to examine.
   */
  String asQuery(String number) {
    return derived.queries.computeIfAbsent(number, this::joinedQuery);
  }

  private String joinedQuery(String number) {
    Map<String, String> queries = new HashMap<>(Map.of("now", "time()"));
    String fold = map().text("fold");
    check()
        .question()
        .inputs()
        .forEach(one ->
            queries.put(
                one.name(),
                one.alternatives().stream()
                    .map(Query::text)
                    .collect(Collectors.joining(" or ", fold + "(", ")"))));
    // The arithmetic of a formula is also PromQL.
    String formula = isQueried(number) ? number : map().text("value");
    Function<Selector, String> query =
        name -> queries.getOrDefault(name.name().orElse(""), "other");
    ParsedQuery parsed = ParsedQuery.tryParse(formula).orElse(null);
    if (parsed == null
        || parsed.selectors().stream().map(query).mapToLong(String::length).sum()
            > MAX_EXAMINED_LENGTH) {
      return "";
    }
    String text = parsed.withSelectors(query);
    return QueryFacts.of(text)
            .tree()
            .filter(whole -> whole.all().size() < MAX_EXAMINED_PARTS)
            .isPresent()
        ? text
        : "";
  }

  /** Returns whether a name stands for the result of a query, and not for the computed value. */
  boolean isQueried(String name) {
    return numbers().contains(name)
        && !(check().question().value().isPresent() && name.equals(Question.VALUE));
  }

  void report(Code code, Place place, String message) {
    findings.add(code, place, message);
  }

  void report(Code code, Place place, String message, Notes notes) {
    findings.add(code, place, message, notes);
  }
}
