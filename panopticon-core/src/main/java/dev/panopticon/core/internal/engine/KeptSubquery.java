package dev.panopticon.core.internal.engine;

import dev.panopticon.core.internal.promql.PromqlExpression.Range;
import dev.panopticon.core.internal.text.LabelPattern;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The results of a subquery's steps, each computed when its time has come.
 *
 * <p>The steps lie at fixed times, so their results never change. A subquery over a week thus needs
 * the samples of its innermost range only.
 */
final class KeptSubquery {
  private final Node.Vector inner;
  private final long step;
  private final long retention;
  private final Map<LabelSet, Series> results = new LinkedHashMap<>();

  /** The times of the steps that failed, and the last reason. */
  private final Series failures = new Series(LabelSet.NONE);

  private @Nullable RefusalException failure;

  /** The time up to which steps have been computed, once there has been a scrape. */
  private long computedUntil = Long.MIN_VALUE;

  KeptSubquery(Range subquery, long offset) {
    this.inner = Selection.subqueryOperand(subquery);
    this.step = Selection.step(subquery);
    this.retention = Selection.length(subquery) + offset;
  }

  /** Computes the steps that are due. Those before the first call were not observed. */
  void advance(Evaluation evaluation) {
    long now = evaluation.queryTime();
    long after =
        computedUntil == Long.MIN_VALUE ? now - 1 : Math.max(computedUntil, now - retention);
    long first = Math.floorDiv(after, step) + 1;
    long last = Math.floorDiv(now, step);
    computedUntil = now;
    if (last - first >= Evaluation.MAX_STEPS) {
      fail(now, Evaluation.tooManySteps());
      return;
    }
    for (long i = first; i <= last; i++) {
      try {
        List<Element> elements = inner.at(evaluation, i * step);
        evaluation.countSubquerySamples(elements.size());
        for (Element element : elements) {
          results.computeIfAbsent(element.labels(), Series::new).add(i * step, element.value());
        }
      } catch (RefusalException refused) {
        fail(i * step, refused);
      } catch (LabelPattern.CostlyException costly) {
        fail(i * step, RefusalException.of(costly));
      }
    }
  }

  private void fail(long time, RefusalException reason) {
    failures.add(time, 1);
    failure = reason;
  }

  /** Returns all results, or fails if a step in {@code (start, end]} did. */
  Collection<Series> results(long start, long end) {
    if (failure != null && failures.window(start, end) != null) {
      throw failure;
    }
    return results.values();
  }

  /** Drops the results that are no longer read or lie before a time, and counts the others. */
  long trim(long now, long horizon) {
    long cutoff = Math.max(horizon, now - retention);
    failures.dropBefore(cutoff);
    long samples = failures.size();
    for (Iterator<Series> each = results.values().iterator(); each.hasNext(); ) {
      Series series = each.next();
      series.dropBefore(cutoff);
      samples += series.size();
      if (series.size() == 0) {
        each.remove();
      }
    }
    return samples;
  }

  int seriesCount() {
    return results.size();
  }
}
