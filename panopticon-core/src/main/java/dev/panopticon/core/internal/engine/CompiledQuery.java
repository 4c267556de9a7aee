package dev.panopticon.core.internal.engine;

import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.PromqlException;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.text.LabelPattern;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * A PromQL query that is ready to be evaluated. Immutable.
 *
 * <pre>{@code
 * SeriesStore store = new SeriesStore();
 * store.add(labels, 0, 10);
 * store.add(labels, 60_000, 70);
 * Result result = CompiledQuery.of("rate(requests_total[2m])").evaluate(store, 60_000);
 * }</pre>
 */
public final class CompiledQuery {
  private final Node.Vector root;

  private CompiledQuery(Node.Vector root) {
    this.root = root;
  }

  /**
   * Compiles a query, once for as long as its text is in use. If that is impossible, each
   * evaluation returns the reason.
   */
  public static CompiledQuery of(String text) {
    QueryFacts facts = QueryFacts.of(text);
    return facts.derived(CompiledQuery.class, () -> compile(facts.text()));
  }

  private static CompiledQuery compile(String text) {
    try {
      return new CompiledQuery(asVector(Compiler.compile(ParsedQuery.parse(text).root())));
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
        });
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
    try {
      return new Result.Vector(root.at(new Evaluation(store, epochMillis, isLate), epochMillis));
    } catch (RefusalException refused) {
      return refused.refusal();
    } catch (LabelPattern.CostlyException costly) {
      return new Result.Refusal(Result.Kind.TOO_EXPENSIVE, String.valueOf(costly.getMessage()));
    }
  }
}
