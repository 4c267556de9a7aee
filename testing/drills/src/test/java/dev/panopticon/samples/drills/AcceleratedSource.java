package dev.panopticon.samples.drills;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A source whose time runs ten times as fast, so that unchanged rules react sooner. It divides the
 * ranges in queries by ten, and multiplies the time between snapshots, which hold times depend on.
 *
 * <p>The shortest range then holds only three scrapes. So while a busy machine delays scrapes, the
 * time stands still and the previous answers are repeated.
 */
final class AcceleratedSource implements SampleSource {
  private static final int FACTOR = 10;
  private static final Pattern RANGE = Pattern.compile("\\[((?:\\d+[hms])+)]");
  private static final Query SCRAPES_ARE_ON_TIME =
      Query.of(
          "min(count_over_time(up[3s])) >= 2"
              + " and max(max_over_time(scrape_duration_seconds[3s])) < 0.9");

  /** A longer pause counts as this long, so that a stalled machine does not end a hold time. */
  private static final Duration MAX_STEP = Duration.ofMillis(750);

  private final SampleSource source;
  private final Map<Query, Answer> answers = new LinkedHashMap<>();
  private Instant now = Instant.now();
  private long lastNanos = System.nanoTime();

  AcceleratedSource(SampleSource source) {
    this.source = source;
  }

  @Override
  public synchronized Snapshot fetch(Collection<Query> queries) {
    Stream<Query> shortened = queries.stream().map(AcceleratedSource::shortened).distinct();
    Snapshot real = source.fetch(Stream.concat(shortened, Stream.of(SCRAPES_ARE_ON_TIME)).toList());
    long nanos = System.nanoTime();
    if (answers.isEmpty() || hasSamples(real.answer(SCRAPES_ARE_ON_TIME))) {
      queries.forEach(query -> answers.put(query, real.answer(shortened(query))));
      now = now.plusNanos(Math.min(nanos - lastNanos, MAX_STEP.toNanos()) * FACTOR);
    } else {
      queries.forEach(query -> answers.putIfAbsent(query, real.answer(shortened(query))));
      now = now.plusMillis(1); // A watch ignores a snapshot that is not newer.
    }
    lastNanos = nanos;
    return new Snapshot(now, answers);
  }

  static boolean hasSamples(Answer answer) {
    return answer instanceof Answer.Samples found && !found.samples().isEmpty();
  }

  private static Query shortened(Query query) {
    String text =
        RANGE
            .matcher(query.text())
            .replaceAll(range -> {
              Duration length = Duration.parse("PT" + range.group(1).toUpperCase(Locale.ROOT));
              return "[" + length.toMillis() / FACTOR + "ms]";
            });
    return new Query(text, query.isTimed());
  }
}
