package dev.panopticon.samples.statuspage.summary;

import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.rating.Rating;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** Small pieces of English: ratings and durations. */
public final class Words {

  private Words() {}

  /** Returns {@code node3 is gone} or {@code 2 nodes are gone}. */
  public static String nodesAre(List<String> nodes, String state) {
    return nodes(nodes) + Text.plural(nodes.size(), " is ", " are ") + state;
  }

  /** Returns the name of one node, or the number of several. */
  static String nodes(List<String> nodes) {
    return nodes.size() == 1 ? nodes.get(0) : nodes.size() + " nodes";
  }

  /** Returns {@code is critical} or {@code has a warning}, for this number of subjects. */
  public static String rated(Rating rating, long subjects) {
    if (rating == Rating.WARNING) {
      return Text.plural(subjects, "has a warning", "have a warning");
    }
    return Text.plural(subjects, "is ", "are ") + rating.word();
  }

  /** Returns {@code 20 s}, {@code 1 h 43 min} or {@code 9 days}, rounded down. */
  public static String duration(Duration time) {
    if (time.toDays() >= 2) {
      return time.toDays() + " days";
    }
    if (time.toHours() >= 1) {
      return time.toHours()
          + " h"
          + (time.toMinutesPart() == 0 ? "" : " " + time.toMinutesPart() + " min");
    }
    return time.toMinutes() >= 1 ? time.toMinutes() + " min" : Math.max(0, time.toSeconds()) + " s";
  }

  static String capital(String text) {
    return text.isEmpty() ? "" : text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
  }
}
