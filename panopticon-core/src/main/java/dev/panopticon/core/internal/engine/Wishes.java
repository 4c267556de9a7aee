package dev.panopticon.core.internal.engine;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Which series some queries read, and how far back. Immutable. */
final class Wishes {
  static final long UNWANTED = -1;

  /** The selectors without a fixed metric are listed under the empty name. */
  private final Map<String, Map<SeriesFilter, Long>> byMetric = new HashMap<>();

  private final long longest;

  Wishes(Collection<RememberedQuery> queries) {
    List<Read> reads = queries.stream().flatMap(query -> query.reads().stream()).toList();
    for (Read read : reads) {
      byMetric
          .computeIfAbsent(read.filter().metric(), _ -> new HashMap<>())
          .merge(read.filter(), read.retention(), Math::max);
    }
    longest = reads.stream().mapToLong(Read::retention).max().orElse(0);
  }

  boolean mayWant(String metric) {
    return byMetric.containsKey(metric) || byMetric.containsKey("");
  }

  /** Returns for how many milliseconds the samples of a series are needed, or {@link #UNWANTED}. */
  long retention(LabelSet series) {
    long retention = UNWANTED;
    for (String metric : List.of(series.metric(), "")) {
      for (var wish : byMetric.getOrDefault(metric, Map.of()).entrySet()) {
        if (wish.getValue() > retention && wish.getKey().mayMatch(series)) {
          retention = wish.getValue();
        }
      }
    }
    return retention;
  }

  long longestRetention() {
    return longest;
  }
}
