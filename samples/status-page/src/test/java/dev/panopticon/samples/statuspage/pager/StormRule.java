package dev.panopticon.samples.statuspage.pager;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The part of {@link PagerRule} about storms, for the groups that the shipped routes make. */
final class StormRule {
  private static final Duration WINDOW = Duration.ofMinutes(5);

  private final Map<Group, Instant> opened = new HashMap<>();
  private Set<List<String>> members = Set.of();
  private boolean isLate;

  private record Group(String team, String name) {}

  /** Ends the checks, because the arrival of an alert no longer tells when it began. */
  void interrupt() {
    isLate = true;
  }

  void check(List<Map<String, String>> firing, Instant now) {
    Set<Group> open = new HashSet<>();
    Set<List<String>> present = new HashSet<>();
    for (Map<String, String> alert : firing) {
      if (!alert.get("severity").equals("critical")) {
        continue;
      }
      String service = alert.getOrDefault("service", "");
      Group group =
          new Group(alert.getOrDefault("team", ""), alert.getOrDefault("alert_storm", service));
      List<String> member = List.of(group.team(), group.name(), service);
      open.add(group);
      present.add(member);
      Instant start = opened.computeIfAbsent(group, first -> now);
      if (!isLate && !members.contains(member) && now.isAfter(start.plus(WINDOW))) {
        throw new PagerRule.Violation("an old storm hides an outage", Notification.name(alert));
      }
    }
    members = present;
    opened.keySet().retainAll(open);
    for (Group group : open) {
      if (!isLate
          && opened.entrySet().stream()
                  .filter(one ->
                      one.getKey().team().equals(group.team())
                          && now.isBefore(one.getValue().plus(WINDOW)))
                  .count()
              > 3) {
        throw new PagerRule.Violation("a storm opens too many incidents", opened);
      }
    }
  }
}
