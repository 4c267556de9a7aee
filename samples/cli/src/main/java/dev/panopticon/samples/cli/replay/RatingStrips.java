package dev.panopticon.samples.cli.replay;

import dev.panopticon.core.internal.text.Durations;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.watch.History;
import dev.panopticon.core.watch.Subject;
import dev.panopticon.core.watch.Timeline;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/** Prints how the components were rated over the period of a replay. */
final class RatingStrips {
  private static final int MAX_WIDTH = 60;

  private final Timeline timeline;
  private final List<String> troubled;
  private final List<String> healthy;

  /** The time of one character, which is a whole number of steps. */
  private final Duration cell;

  private final int width;

  RatingStrips(Timeline timeline, Collection<String> components, Duration step) {
    this.timeline = timeline;
    this.troubled =
        components.stream()
            .filter(id -> !timeline.incidents(Subject.component(id)).isEmpty())
            .toList();
    this.healthy = components.stream().filter(id -> !troubled.contains(id)).toList();
    long steps = Duration.between(timeline.from(), timeline.to()).dividedBy(step);
    this.cell = step.multipliedBy(Math.max(1, (steps + MAX_WIDTH - 1) / MAX_WIDTH));
    this.width = (int) Math.min(MAX_WIDTH, 1 + step.multipliedBy(steps).dividedBy(cell));
  }

  /** Returns a strip for each component that was not always healthy, or an empty string. */
  String strips() {
    if (troubled.isEmpty()) {
      return "";
    }
    int names = troubled.stream().mapToInt(String::length).max().orElseThrow();
    return "The worst rating in each %s (. healthy, - warning, ? unknown, # critical):\n"
            .formatted(Durations.print(cell))
        + troubled.stream()
            .map(id -> "  %s%s  %s\n".formatted(id, " ".repeat(names - id.length()), strip(id)))
            .collect(Collectors.joining());
  }

  /**
   * Returns the time in each rating.
   *
   * @param listsEach whether the components that were always healthy get a line each
   */
  String shares(boolean listsEach) {
    List<String> joined = listsEach ? List.of() : healthy;
    // The first line of the explanation names the cluster and the period.
    String lines =
        timeline
            .explain()
            .lines()
            .skip(1)
            .filter(line -> joined.stream().noneMatch(id -> line.startsWith("  " + id + ": ")))
            .collect(Collectors.joining("\n", "Time in each rating:\n", "\n"));
    return joined.isEmpty()
        ? lines
        : lines + "  always healthy: " + String.join(", ", joined) + "\n";
  }

  private String strip(String component) {
    Subject subject = Subject.component(component);
    Rating[] cells = new Rating[width];
    Arrays.fill(cells, Rating.HEALTHY);
    Rating rating = Rating.HEALTHY;
    Instant since = timeline.from();
    for (History.Entry entry : timeline.transitions()) {
      if (entry.transition().subject().equals(subject)) {
        paint(cells, rating, since, entry.at().minusMillis(1));
        rating =
            entry.transition().isRemoval() ? Rating.HEALTHY : entry.transition().now().rating();
        since = entry.at();
      }
    }
    paint(cells, rating, since, timeline.to());
    return Arrays.stream(cells).map(RatingStrips::sign).collect(Collectors.joining());
  }

  private void paint(Rating[] cells, Rating rating, Instant from, Instant to) {
    for (int i = index(from); i <= index(to); i++) {
      cells[i] = Rating.worst(cells[i], rating);
    }
  }

  private int index(Instant time) {
    return (int) Math.min(width - 1L, Duration.between(timeline.from(), time).dividedBy(cell));
  }

  private static String sign(Rating rating) {
    return switch (rating) {
      case HEALTHY -> ".";
      case WARNING -> "-";
      case UNKNOWN -> "?";
      case CRITICAL -> "#";
    };
  }
}
