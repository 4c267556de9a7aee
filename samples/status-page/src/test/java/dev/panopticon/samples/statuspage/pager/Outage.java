package dev.panopticon.samples.statuspage.pager;

import dev.panopticon.testing.TestSize;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/**
 * What really happens in one part of a story. Times are in seconds from the start of the story.
 *
 * @param gapStart when Prometheus is stopped; it is not if the gap is empty
 * @param next when the calm after it ends
 */
record Outage(Kind kind, int start, int end, int gapStart, int gapEnd, int next) {
  static final int SCRAPE_SECONDS = 15;
  private static final int MINUTE = 60;
  private static final int LONGEST_MINUTES = TestSize.isQuick() ? 60 : 360;

  /** A fault, with the component and the severity that must be reported. */
  enum Kind {
    DEAD_STORE("redis", "critical"),
    DEAD_SERVICE("mail", "critical"),
    DEAD_INSTANCE("web", "warning"),
    FAILED_REQUESTS("web", "critical"),
    FLAKY_STORE("redis", "critical"),
    FLAKY_PROBE("blackbox", "critical"),

    /** A fifth of the requests fail. After twelve minutes most do, and so does the probe. */
    WORSENING_REQUESTS("web", "critical"),

    /** The store is dead, and after twelve minutes the service dies too, for four. */
    SECOND_FAULT("redis", "critical"),

    /** The store is stopped in a maintenance, so that requests and the probe fail. */
    PLANNED_STOP("redis", "critical"),

    /** The requests of the service fail, and it is restarted twice in vain. */
    RESTARTED_SERVICE("web", "critical"),

    /** The store is down for one minute in three. */
    RETURNING_STORE("redis", "critical");

    final String component;
    final String severity;

    Kind(String component, String severity) {
      this.component = component;
      this.severity = severity;
    }

    /** Returns whether it is for an {@link IncidentStory}, and not for a random {@link Story}. */
    boolean isScripted() {
      return compareTo(WORSENING_REQUESTS) >= 0;
    }

    /** Such a fault spares every fourth scrape. */
    boolean isFlaky() {
      return this == FLAKY_STORE || this == FLAKY_PROBE;
    }

    boolean affects(String other) {
      return other.equals(component) || (this == DEAD_STORE && other.equals("web"));
    }
  }

  /**
   * Draws two outages of each kind, one of them with a gap. One outage lasts six hours, or one in a
   * quick run. The scripted ones follow.
   */
  static List<Outage> draw(Random random) {
    List<Outage> outages = new ArrayList<>();
    List<Kind> drawn = Stream.of(Kind.values()).filter(kind -> !kind.isScripted()).toList();
    int longest = random.nextInt(2 * drawn.size());
    int start = 5 * MINUTE;
    for (boolean hasGap : List.of(false, true)) {
      List<Kind> kinds = new ArrayList<>(drawn);
      Collections.shuffle(kinds, random);
      for (Kind kind : kinds) {
        int end =
            start
                + MINUTE
                    * (outages.size() == longest
                        ? LONGEST_MINUTES
                        : oneOf(random, 1, 3, 8, 14, 20, 20));
        int gapStart =
            oneOf(random, start - MINUTE, start - MINUTE, start + 4 * MINUTE, end - MINUTE);
        int gapEnd = gapStart + (hasGap ? MINUTE * oneOf(random, 3, 10) : 0);
        int next = Math.max(end, gapEnd) + MINUTE * oneOf(random, 8, 12);
        outages.add(new Outage(kind, start, end, gapStart, gapEnd, next));
        start = next;
      }
    }
    for (Kind kind : Stream.of(Kind.values()).filter(Kind::isScripted).toList()) {
      int end = start + MINUTE * (kind == Kind.PLANNED_STOP ? 7 : 22);
      outages.add(new Outage(kind, start, end, start, start, end + 8 * MINUTE));
      start = end + 8 * MINUTE;
    }
    return outages;
  }

  static int oneOf(Random random, int... values) {
    return values[random.nextInt(values.length)];
  }

  boolean lastsAt(int second) {
    return second >= start && second < end;
  }

  /** Returns whether it has lasted so long that it has become worse. */
  boolean isLateAt(int second) {
    return lastsAt(second) && second >= start + 12 * MINUTE;
  }

  boolean hasSecondFaultAt(int second) {
    return kind == Kind.SECOND_FAULT && isLateAt(second) && second < start + 16 * MINUTE;
  }

  boolean restartsAt(int second) {
    return kind == Kind.RESTARTED_SERVICE
        && List.of(8, 9, 16, 17).contains((second - start) / MINUTE);
  }

  boolean failsAt(int second) {
    if (kind == Kind.RETURNING_STORE) {
      return lastsAt(second) && (second - start) / MINUTE % 3 == 0;
    }
    return lastsAt(second) && !(kind.isFlaky() && (second - start) / SCRAPE_SECONDS % 4 == 3);
  }

  boolean hasGapAt(int second) {
    return second >= gapStart && second < gapEnd;
  }
}
