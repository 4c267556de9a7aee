package dev.panopticon.core.internal.engine;

import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.PromqlExpression.Length;
import dev.panopticon.core.internal.promql.PromqlExpression.Modifier;
import dev.panopticon.core.internal.promql.PromqlExpression.Range;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import dev.panopticon.core.internal.promql.PromqlExpression.Shifted;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * A selector, a range or a subquery, with its {@code offset} and {@code @}.
 *
 * @param operand the selector, range or subquery without these modifiers
 * @param offset how many milliseconds earlier it is read
 * @param at the {@code @} modifier, if there is one
 */
record Selection(PromqlExpression operand, long offset, Optional<Modifier> at) {
  /**
   * The time for which a sample counts if no newer one follows. It is the default of Prometheus.
   */
  static final long LOOK_BACK_MILLIS = 300_000;

  /** The step of a subquery that names none. It is the default interval of Prometheus's rules. */
  private static final long DEFAULT_STEP_MILLIS = 60_000;

  /** Times up to this leave room for all offsets and ranges in a {@code long}. */
  private static final double MAX_EPOCH_SECONDS = 1e15;

  /** Separates an expression from its modifiers. */
  static Selection of(PromqlExpression expression) {
    PromqlExpression operand = expression;
    Optional<Length> offset = Optional.empty();
    Optional<Modifier> at = Optional.empty();
    while (operand instanceof Shifted shifted) {
      Modifier modifier = shifted.modifier();
      if (modifier == Modifier.Keyword.ANCHORED || modifier == Modifier.Keyword.SMOOTHED) {
        throw RefusalException.experimental(modifier.toString().toLowerCase(Locale.ROOT));
      }
      if (modifier instanceof Modifier.Offset ? offset.isPresent() : at.isPresent()) {
        throw RefusalException.invalid("offset and @ can each be written only once");
      }
      if (modifier instanceof Modifier.Offset written) {
        offset = Optional.of(written.length());
      } else {
        at = Optional.of(modifier);
      }
      operand = shifted.operand();
    }
    return new Selection(operand, offset.map(Selection::millis).orElse(0L), at);
  }

  /** Returns the selector, if this is one or a range of one. */
  Optional<Selector> selector() {
    PromqlExpression inner =
        operand instanceof Range range && !range.isSubquery() ? range.operand() : operand;
    return inner instanceof Selector selector ? Optional.of(selector) : Optional.empty();
  }

  Node compile() {
    if (at.orElse(null) instanceof Modifier.At fixed
        && !(Math.abs(fixed.epochSeconds()) < MAX_EPOCH_SECONDS)) {
      throw RefusalException.invalid("the time after @ is out of range");
    }
    if (operand instanceof Selector selector) {
      return instant(SeriesFilter.of(selector));
    }
    if (!(operand instanceof Range range)) {
      throw RefusalException.invalid("offset and @ must follow a selector, a range or a subquery");
    }
    long length = length(range);
    if (range.isSubquery()) {
      return subquery(range, subqueryOperand(range));
    }
    if (range.operand() instanceof Selector selector) {
      return range(SeriesFilter.of(selector), length);
    }
    throw RefusalException.invalid(
        "a range must directly follow a selector: write a subquery such as [5m:1m]");
  }

  private Node.Vector instant(SeriesFilter filter) {
    return (evaluation, time) -> {
      long end = end(evaluation, time);
      List<Series> selected = evaluation.select(filter, end);
      List<Element> elements = new ArrayList<>(selected.size());
      for (Series series : selected) {
        Element latest = series.latest(evaluation.observations().lookBackStart(end), end);
        if (latest != null) {
          elements.add(latest);
        }
      }
      return elements;
    };
  }

  private Node.Matrix range(SeriesFilter filter, long length) {
    return (evaluation, time) -> {
      long end = end(evaluation, time);
      return windows(
          evaluation,
          evaluation.select(filter, end),
          series -> evaluation.observations().rangeStart(series, end - length, end),
          end);
    };
  }

  static Node.Vector subqueryOperand(Range subquery) {
    // Ranges of ranges are rejected before they are compiled, because they can be very deep.
    boolean isRange = of(subquery.operand()).operand() instanceof Range;
    if (!isRange && Compiler.compile(subquery.operand()) instanceof Node.Vector vector) {
      return vector;
    }
    throw RefusalException.invalid("a subquery needs an instant vector");
  }

  /** The steps of a subquery are the multiples of its step, whenever the query is evaluated. */
  private Node.Matrix subquery(Range range, Node.Vector inner) {
    long length = length(range);
    long step = step(range);
    return (evaluation, time) -> {
      long end = end(evaluation, time);
      KeptSubquery kept = evaluation.observations().kept(range);
      if (kept != null) {
        return windows(evaluation, kept.results(end - length, end), any -> end - length, end);
      }
      long first = Math.floorDiv(end - length, step) + 1;
      long last = Math.floorDiv(end, step);
      evaluation.countSteps(last - first + 1);
      Map<LabelSet, Series> results = new LinkedHashMap<>();
      for (long i = first; i <= last; i++) {
        List<Element> elements = inner.at(evaluation, i * step);
        evaluation.countSubquerySamples(elements.size());
        for (Element element : elements) {
          results.computeIfAbsent(element.labels(), Series::new).add(i * step, element.value());
        }
      }
      return windows(evaluation, results.values(), any -> end - length, end);
    };
  }

  private static List<Window> windows(
      Evaluation evaluation,
      Collection<Series> selected,
      ToLongFunction<LabelSet> start,
      long end) {
    List<Window> windows = new ArrayList<>(selected.size());
    for (Series series : selected) {
      Window window = series.window(start.applyAsLong(series.labels()), end);
      if (window != null) {
        evaluation.countSamples(window.size());
        windows.add(window);
      }
    }
    return windows;
  }

  /** Returns the time up to which samples are read. */
  private long end(Evaluation evaluation, long time) {
    if (at.isEmpty()) {
      return time - offset;
    }
    return at.get() instanceof Modifier.At fixed
        ? Math.round(fixed.epochSeconds() * 1000) - offset
        : evaluation.queryTime() - offset;
  }

  static long length(Range range) {
    return positiveMillis(range.length());
  }

  static long step(Range subquery) {
    return subquery.step().map(Selection::positiveMillis).orElse(DEFAULT_STEP_MILLIS);
  }

  private static long positiveMillis(Length length) {
    long millis = millis(length);
    if (millis <= 0) {
      throw RefusalException.invalid("a range or a step must be longer than 0");
    }
    return millis;
  }

  private static long millis(Length length) {
    if (!length.isConstant()) {
      throw new RefusalException(
          Result.Kind.UNSUPPORTED, "a duration with step() or range() needs a Prometheus");
    }
    return length
        .value()
        .orElseThrow(() -> RefusalException.invalid("a duration is invalid or too long"))
        .toMillis();
  }
}
