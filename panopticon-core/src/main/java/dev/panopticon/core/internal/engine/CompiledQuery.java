package dev.panopticon.core.internal.engine;

import dev.panopticon.core.internal.lazy.RecentCache;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.PromqlException;
import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.PromqlExpression.Range;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import dev.panopticon.core.internal.promql.PromqlExpression.Shifted;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.text.LabelPattern;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** A PromQL query that is ready to be evaluated. Immutable. */
public final class CompiledQuery {
  private static final RecentCache<CompiledQuery> RECENT = new RecentCache<>(200_000);

  private final Node.Vector root;

  /** Null if the query is refused whatever the series are. */
  private final @Nullable PromqlExpression tree;

  private final boolean readsOtherTimes;

  private CompiledQuery(Node.Vector root, @Nullable PromqlExpression tree) {
    this.tree = tree;
    this.readsOtherTimes =
        tree != null
            && tree.all().stream().anyMatch(one -> one instanceof Range || one instanceof Shifted);
    this.root = root;
  }

  /** Compiles a query. If that is impossible, each evaluation returns the reason. */
  public static CompiledQuery of(String text) {
    QueryFacts facts = QueryFacts.of(text);
    return RECENT.get(facts.text(), any -> compile(facts));
  }

  private static CompiledQuery compile(QueryFacts query) {
    try {
      PromqlExpression tree =
          query.parsed().orElseGet(() -> ParsedQuery.parse(query.text())).root();
      return new CompiledQuery(
          NativeHistograms.guard(tree, asVector(Compiler.compile(tree))), tree);
    } catch (PromqlException invalid) {
      return refusing(
          RefusalException.invalid(
              "%s, at character %d".formatted(invalid.getMessage(), invalid.offset() + 1)));
    } catch (RefusalException refused) {
      return refusing(refused);
    }
  }

  private static CompiledQuery refusing(RefusalException refused) {
    return new CompiledQuery(
        (evaluation, time) -> {
          throw refused;
        },
        null);
  }

  private static Node.Vector asVector(Node node) {
    if (node instanceof Node.Vector vector) {
      return vector;
    }
    if (node instanceof Node.Scalar scalar) {
      return (evaluation, time) -> List.of(new Element(LabelSet.NONE, scalar.at(evaluation, time)));
    }
    throw new RefusalException(
        Result.Kind.NO_VECTOR,
        "the query returns %s instead of an instant vector".formatted(Type.of(node)));
  }

  /** Returns whether it has a range, an offset or {@code @}, so that one scrape is not enough. */
  public boolean readsOtherTimes() {
    return readsOtherTimes;
  }

  /** Returns its selectors; none if it is refused whatever the series are. */
  public List<Selector> selectors() {
    return tree == null ? List.of() : tree.selectors();
  }

  Optional<PromqlExpression> tree() {
    return Optional.ofNullable(tree);
  }

  /**
   * Evaluates the query on a store with one sample of each series, which counts whatever its age.
   */
  public Result evaluateOnOneScrape(SeriesStore store, long epochMillis) {
    return evaluate(new Evaluation(store, Observations.ONE_SCRAPE, epochMillis, () -> false));
  }

  /** Evaluates the query at one time, without a deadline. */
  public Result evaluate(SeriesStore store, long epochMillis) {
    return evaluate(store, epochMillis, () -> false);
  }

  /**
   * Evaluates the query at one time.
   *
   * @param isLate returns whether the deadline has passed. It is asked again and again
   */
  public Result evaluate(SeriesStore store, long epochMillis, BooleanSupplier isLate) {
    return evaluate(new Evaluation(store, Observations.COMPLETE, epochMillis, isLate));
  }

  Result evaluate(Evaluation evaluation) {
    try {
      return new Result.Vector(root.at(evaluation, evaluation.queryTime()));
    } catch (RefusalException refused) {
      return refused.refusal();
    } catch (LabelPattern.CostlyException costly) {
      return RefusalException.of(costly).refusal();
    }
  }
}
