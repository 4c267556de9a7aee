package dev.panopticon.samples.statuspage.pager;

import java.util.HashMap;
import java.util.Map;

/** The model of promise 3: a failure that came and went twice pages again when it lasts. */
final class BriefOutages {
  private static final int BRIEF = 10 * 60;
  private static final int RETURNS_WITHIN = 30 * 60;
  private static final int LASTING = 4 * 60;

  private final Map<String, Paged> latest = new HashMap<>();

  /** An outage of a component, and the number of brief ones that led up to it. */
  private static final class Paged {
    final Outage outage;
    final int pagedAt;
    int briefBefore;
    int firedUntil;

    Paged(Outage outage, int pagedAt) {
      this.outage = outage;
      this.pagedAt = pagedAt;
    }
  }

  /** Notes that a critical alert of a component fires. */
  void fires(String component, Outage outage, int second) {
    Paged last = latest.get(component);
    Paged now = last;
    if (last == null || !last.outage.equals(outage)) {
      now = new Paged(outage, second);
      if (last != null
          && last.outage.end() - last.pagedAt <= BRIEF
          && second - last.firedUntil <= RETURNS_WITHIN) {
        now.briefBefore = last.briefBefore + 1;
      }
      latest.put(component, now);
    }
    now.firedUntil = second;
  }

  /** Returns whether a further page is the one for a lasting outage. There is only one. */
  boolean acceptsAsLasting(Map<String, String> alert, int second) {
    Paged now = latest.get(alert.get("component"));
    boolean isLasting =
        now != null
            && alert.containsKey("reopened")
            && now.briefBefore >= 2
            && second - now.pagedAt >= LASTING;
    if (isLasting) {
      now.briefBefore = 0;
    }
    return isLasting;
  }
}
