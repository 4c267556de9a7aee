package dev.panopticon.core.internal.engine;

import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.PromqlExpression.Call;
import dev.panopticon.core.internal.promql.PromqlExpression.Range;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What one selector of a query reads. All times are lengths in milliseconds.
 *
 * @param range the length of its range, or 0 if it reads the current value
 * @param offset its own offset
 * @param nearest how long before the query's time the newest sample that it reads may be
 * @param farthest how long before the query's time it begins to read, through all subqueries
 * @param function the function whose argument it is, or the empty string
 * @param onlyAdds whether more samples in its range can only raise the result of the query
 */
record Read(
    SeriesFilter filter,
    long range,
    long offset,
    long nearest,
    long farthest,
    boolean isInSubquery,
    String function,
    boolean onlyAdds) {

  /** The functions that tell the current pace, which does not depend on the length of a range. */
  private static final Set<String> RATES = Set.of("rate", "irate", "idelta");

  /** Returns the selectors of a query, in no particular order. The query must be valid. */
  static List<Read> all(PromqlExpression query) {
    List<Read> reads = new ArrayList<>();
    Deque<Place> open = new ArrayDeque<>(List.of(new Place(query, 0, 0, false, "", true)));
    while (!open.isEmpty()) {
      Place place = open.pop();
      Selection selection = Selection.of(place.part().bare());
      PromqlExpression part = selection.operand();
      long range = part instanceof Range written ? Selection.length(written) : 0;
      long nearest = place.nearest() + selection.offset();
      long farthest = place.farthest() + selection.offset() + range;
      Optional<Selector> selector = selection.selector();
      if (selector.isPresent()) {
        reads.add(
            new Read(
                SeriesFilter.of(selector.get()),
                range,
                selection.offset(),
                nearest,
                farthest,
                place.isInSubquery(),
                place.function(),
                place.onlyAdds()));
      } else {
        boolean isInSubquery = place.isInSubquery() || range > 0;
        String function = part instanceof Call call ? call.name() : "";
        for (int i = 0; i < part.operands().size(); i++) {
          boolean onlyAdds = place.onlyAdds() && Growth.follows(part, i);
          open.push(
              new Place(
                  part.operands().get(i), nearest, farthest, isInSubquery, function, onlyAdds));
        }
      }
    }
    return reads;
  }

  /** A part of a query, with what the parts around it add. */
  private record Place(
      PromqlExpression part,
      long nearest,
      long farthest,
      boolean isInSubquery,
      String function,
      boolean onlyAdds) {}

  /** Returns for how long the samples of its series must be kept. */
  long retention() {
    if (range == 0 && offset == 0 && !isInSubquery) {
      return 0;
    }
    // The step of a subquery is computed in the next poll, and samples are dropped after that.
    return offset + (range > 0 ? range : Selection.LOOK_BACK_MILLIS);
  }

  /** Returns whether it is a range that ends at the time of the query. */
  boolean isCurrentRange() {
    return range > 0 && offset == 0 && !isInSubquery;
  }

  /** Returns whether it measures a recent pace, for which any part of its range is enough. */
  boolean isCurrentRate() {
    return isCurrentRange() && range <= Selection.LOOK_BACK_MILLIS && RATES.contains(function);
  }
}
