package dev.panopticon.samples.statuspage.pager;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Compares what reaches the pager with what really happened. It knows nothing of the ratings. */
final class StoryJudge {
  static final int GROUP_SECONDS = 30;

  /** The hold time of a minute, the first scrapes after a gap, and the wait of the group. */
  private static final int PAGED_WITHIN = 60 + 30 + GROUP_SECONDS;

  /** A fault that comes and goes must return twice, and does so each minute. */
  private static final int FLAKY_PAGED_WITHIN = PAGED_WITHIN + 60;

  /** Requests are counted over this time, so their failures are measured for that long. */
  private static final int SHORT_WINDOW = 60;

  /** After a gap, ranges need five minutes to fill, and then the hold times apply. */
  private static final int RESOLVED_WITHIN = 7 * 60;

  private final Pager pager = new Pager();
  private final BriefOutages briefOutages = new BriefOutages();
  private final Map<Map<String, String>, String> summaries = new HashMap<>();
  private final Map<String, String> mistakes = new LinkedHashMap<>();

  /** The alerts that have been notified as firing during this outage. */
  private final Set<Map<String, String>> paged = new HashSet<>();

  /** The alerts that have fired during this outage, even under a silence. */
  private final Set<Map<String, String>> fired = new HashSet<>();

  private final boolean isPair;

  StoryJudge(boolean isPair) {
    this.isPair = isPair;
  }

  void posted(JsonNode alert) {
    summaries.put(
        AlertmanagerModel.labels(alert.path("labels")),
        alert.at("/annotations/summary").asString(""));
  }

  boolean isReported(Outage outage) {
    return pager.openAlerts().stream()
        .filter(paged::contains)
        .anyMatch(alert ->
            alert.get("component").equals(outage.kind().component)
                && alert.get("severity").equals(outage.kind().severity));
  }

  void receive(Notification notification, Outage outage, int second) {
    if (notification.group().labels().get("service").equals("shop/source")) {
      return;
    }
    boolean isPage = !pager.openAlerts().containsAll(notification.firing());
    for (Map<String, String> alert : notification.firing()) {
      if (!pager.openAlerts().contains(alert)) {
        checkPage(alert, outage, second);
      }
      paged.add(alert);
    }
    if (!notification.isResolved() && !fired.containsAll(notification.resolved())) {
      add("an old resolved alert is in a new page", second, notification);
    }
    Set<String> texts =
        Stream.concat(notification.firing().stream(), notification.resolved().stream())
            .map(summaries::get)
            .collect(Collectors.toSet());
    // Two pages that see different samples overwrite each other's texts in later updates.
    if (texts.size() > 1 && (isPage || !isPair)) {
      add("no common summary", second, texts);
    }
    pager.receive(notification);
  }

  private void checkPage(Map<String, String> alert, Outage outage, int second) {
    String component = alert.get("component");
    int measuredUntil = outage.end() + (component.equals("web") ? SHORT_WINDOW : 0);
    if (!outage.kind().affects(component)
        || second < outage.start()
        || second > measuredUntil + GROUP_SECONDS) {
      add(
          "a healthy component pages",
          second,
          Notification.name(alert) + ": " + summaries.get(alert));
    } else if (paged.stream().map(Notification::name).anyMatch(Notification.name(alert)::equals)
        && !briefOutages.acceptsAsLasting(alert, second)) {
      add("one outage pages twice", second, alert);
    }
  }

  /**
   * Checks that nothing is overdue.
   *
   * @param seenSince the time since which some page has had all its answers
   */
  void checkState(List<Map<String, String>> firing, Outage outage, int seenSince, int second) {
    fired.addAll(firing);
    firing.stream()
        .filter(alert -> alert.get("severity").equals("critical"))
        .forEach(alert -> briefOutages.fires(alert.get("component"), outage, second));
    int limit = outage.kind().isFlaky() ? FLAKY_PAGED_WITHIN : PAGED_WITHIN;
    if (outage.lastsAt(second)
        && second >= Math.max(seenSince, outage.start()) + limit
        && !isReported(outage)) {
      add("an outage is not reported", second, pager.openAlerts());
    }
    if (second >= Math.max(seenSince, outage.end()) + RESOLVED_WITHIN
        && firing.stream().anyMatch(alert -> !alert.get("component").equals("source"))) {
      add("an alert outlasts its outage", second, firing);
    }
  }

  private void add(String mistake, int second, Object details) {
    mistakes.putIfAbsent(mistake, "%s at %d: %s".formatted(mistake, second, details));
  }

  /** Ends an outage, and returns the first mistake of each kind. */
  List<String> finish() {
    List<String> found = List.copyOf(mistakes.values());
    mistakes.clear();
    paged.clear();
    fired.clear();
    return found;
  }
}
