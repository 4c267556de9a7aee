package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Question;
import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.traffic.SteadyRule;
import dev.panopticon.core.internal.traffic.TrafficRule;
import dev.panopticon.core.sample.Query;
import dev.panopticon.rules.internal.loader.LoadedCluster.WrittenQuery;
import dev.panopticon.rules.internal.mapping.MappingReader;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Problems;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Changes the queries of checks for targets that are away on purpose. The server does the work, so
 * exported rules give the same ratings.
 */
final class AbsentTargets {
  static final String KEY = "may-be-down";

  private AbsentTargets() {}

  /**
   * Returns the query of the key, in which the name of a pack stands for the query of that pack.
   */
  static Optional<Query> read(MappingReader cluster, Context context) {
    WhereReader where = new WhereReader(cluster, context);
    List<Scalar> written = cluster.someScalars(KEY);
    boolean isList = cluster.node(KEY).orElse(null) instanceof Node.Sequence;
    if (!isList && written.size() == 1 && !isPack(written.get(0))) {
      return where.query(written.get(0));
    }
    List<String> queries =
        written.stream()
            .flatMap(name -> ofPack(name, context).flatMap(where::query).stream())
            .map(Query::text)
            .toList();
    return queries.isEmpty()
        ? Optional.empty()
        : Optional.of(Query.of(String.join("\nor ", queries)));
  }

  /** The ending of a file name is never valid PromQL. */
  private static boolean isPack(Scalar text) {
    return text.text().strip().matches("classpath:\\S+\\.yaml");
  }

  private static Optional<Scalar> ofPack(Scalar name, Context context) {
    String file = name.text().strip();
    String query =
        isPack(name)
            ? Extensions.ofPack(file, new Problems())
                .map(pack -> pack.section("init").text(KEY))
                .orElse("")
            : "";
    if (query.isEmpty()) {
      context.report(
          Code.VALUE,
          name.place(),
          "'%s' is no pack with '%s' under 'init'; name packs such as classpath:service.yaml, or write one query"
              .formatted(file, KEY));
      return Optional.empty();
    }
    return Optional.of(Scalar.of(query, name.place()));
  }

  /**
   * Returns a check that does not see the targets that may be down. A fixed number of instances
   * would still miss them, so only a check with a minimum is changed.
   *
   * @param cluster the keys that the cluster passes on, with the finished query of this key
   */
  static Check excuse(Check check, Mapping cluster, Context context) {
    Optional<String> excused = context.reader(cluster).scalar(KEY).map(query -> query.text());
    if (excused.isEmpty() || !check.voters().mayBeMore() || check.voters().by().isEmpty()) {
      return check;
    }
    String filter = " unless (%s)".formatted(excused.get());
    return withInputs(
        check,
        input ->
            input.maxAge().isPresent()
                ? input
                : map(
                    input,
                    query ->
                        QueryFacts.of(query.text()).isSelectorOf("up")
                            ? append(query, filter, context)
                            : query));
  }

  /** Returns a check that is idle without targets, if it rates the requests of all instances. */
  static Check idleWithoutTargets(Check check) {
    Optional<Query> targets =
        check.question().inputs().stream()
            .filter(input -> input.name().equals(TrafficRule.TARGETS))
            .map(input -> input.alternatives().get(0))
            .findFirst();
    if (targets.isEmpty() || !check.voters().by().isEmpty()) {
      return check;
    }
    // No request is expected either while the first instance starts.
    Query none = Query.of("absent((%s) > 0)".formatted(counted(targets.get().text())));
    return withInputs(
        check,
        input ->
            switch (input.name()) {
              case TrafficRule.TARGETS -> Input.of(input.name(), Query.of("vector(1)"));
              case SteadyRule.UNLESS -> Input.of(input.name(), none, input.alternatives().get(0));
              default -> input;
            });
  }

  /** Returns the series of {@code up} that a query counts, or else the query. */
  private static String counted(String query) {
    if (QueryFacts.of(query).tree().orElse(null) instanceof PromqlExpression.Call call
        && call.name().equals("count")
        && call.grouping().isEmpty()
        && call.operands().size() == 1) {
      String series = ParsedQuery.parse(query).text(call.operands().get(0));
      if (QueryFacts.of(series).startsWith("up") && !call.uses("==", "!=", "<", "<=", ">", ">=")) {
        return series;
      }
    }
    return query;
  }

  private static Query append(Query query, String tail, Context context) {
    WrittenQuery written = context.written().get(query.text());
    if (written != null) {
      context.written().put(query.text() + tail, written);
    }
    return Query.of(query.text() + tail);
  }

  private static Input map(Input input, UnaryOperator<Query> change) {
    List<Query> queries = input.alternatives().stream().map(change).toList();
    return new Input(input.name(), queries, input.split(), input.maxAge());
  }

  private static Check withInputs(Check check, UnaryOperator<Input> change) {
    Question old = check.question();
    List<Input> inputs = old.inputs().stream().map(change).toList();
    Question question = new Question(inputs, old.value(), old.joinOn(), old.fold(), old.absent());
    return check.toBuilder().question(question).build();
  }
}
