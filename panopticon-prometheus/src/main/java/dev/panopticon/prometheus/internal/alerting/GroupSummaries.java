package dev.panopticon.prometheus.internal.alerting;

import dev.panopticon.core.incident.AlertMessage;
import dev.panopticon.core.internal.text.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gives all alerts of a group the summary of the first, which is their cause. Templates of pagers
 * show {@code CommonAnnotations.summary}, which is empty if any two alerts of a notification
 * differ, even resolved ones. An alert's own summary becomes its title, and the first line of its
 * explanation. Not thread-safe.
 */
final class GroupSummaries {
  private static final int MAX_NAMED = 5;
  private static final String ALSO = " Also in this incident: ";

  /** The recommended {@code group_interval}, for which a resolved alert waits in its group. */
  static final Duration UNREPORTED = Duration.ofMinutes(1);

  private final Map<String, Sent> withResolved = new HashMap<>();

  /** The summary with which an alert was resolved, while these others of its group went on. */
  private record Sent(String summary, Set<Alert.Name> firing, Instant at) {}

  ActiveAlerts.Notice shared(ActiveAlerts.Notice notice, Instant now) {
    withResolved
        .values()
        .removeIf(sent -> Duration.between(sent.at(), now).abs().compareTo(UNREPORTED) >= 0);
    Map<String, String> summaries = new HashMap<>();
    // The summary of an alert that ended earlier than the rest of its group may no longer be true.
    Map<String, Long> lastChanges = new HashMap<>();
    notice
        .resolved()
        .forEach(one -> lastChanges.merge(one.alert().name().fault(), one.change(), Math::max));
    byGroup(
            notice.resolved().stream()
                .filter(
                    one -> one.change() == lastChanges.getOrDefault(one.alert().name().fault(), 0L))
                .map(ActiveAlerts.Resolved::alert))
        .forEach((group, alerts) -> summaries.put(group, alerts.get(0).notes().summary()));
    Map<String, List<Alert>> resolved =
        byGroup(notice.resolved().stream().map(ActiveAlerts.Resolved::alert));
    byGroup(notice.firing().stream())
        .forEach((group, alerts) ->
            summaries.put(
                group, steady(group, alerts, resolved.getOrDefault(group, List.of()), now)));
    return notice
        .withFiring(notice.firing().stream().map(alert -> with(summaries, alert)).toList())
        .withResolved(
            notice.resolved().stream()
                .map(one ->
                    new ActiveAlerts.Resolved(with(summaries, one.alert()), one.at(), one.change()))
                .toList());
  }

  /** A resolved alert is sent once, so its group keeps that summary until it has been reported. */
  private String steady(String group, List<Alert> alerts, List<Alert> resolved, Instant now) {
    Set<Alert.Name> names = alerts.stream().map(Alert::name).collect(Collectors.toSet());
    if (!resolved.isEmpty()) {
      withResolved.put(
          group, new Sent(overForTheirTeams(resolved, alerts) + ofFiring(alerts), names, now));
    }
    Sent sent = withResolved.get(group);
    return sent != null && sent.firing().equals(names) ? sent.summary() : ofFiring(alerts);
  }

  /**
   * Returns the start of a summary for the teams that have no alert left in a group, or an empty
   * string. Their receiver may get the resolved alerts alone, or together with those that go on.
   */
  private static String overForTheirTeams(List<Alert> resolved, List<Alert> firing) {
    List<Map<String, String>> teams = firing.stream().map(alert -> alert.name().custom()).toList();
    List<String> ended =
        resolved.stream()
            .map(Alert::name)
            .filter(name -> !teams.contains(name.custom()))
            .map(Alert.Name::component)
            .distinct()
            .toList();
    return ended.isEmpty()
        ? ""
        : "This incident no longer affects %s, but it goes on. "
            .formatted(Text.list(ended, MAX_NAMED));
  }

  private static Map<String, List<Alert>> byGroup(Stream<Alert> alerts) {
    return alerts.collect(Collectors.groupingBy(alert -> alert.name().fault()));
  }

  /**
   * Adds the components that the cause does not name, because their team may see no other alert.
   */
  private static String ofFiring(List<Alert> group) {
    Alert leader = group.get(0);
    String summary = leader.notes().summary();
    List<String> words = List.of(summary.toLowerCase(Locale.ROOT).split("[^a-z0-9-]+", -1));
    List<String> others =
        group.stream()
            .filter(alert -> !alert.notes().summary().equals(summary))
            .map(alert -> alert.name().component())
            .filter(id -> !id.equals(leader.name().component()) && !words.contains(id))
            .distinct()
            .toList();
    return others.isEmpty() ? summary : summary + ALSO + Text.list(others, MAX_NAMED) + ".";
  }

  private static Alert with(Map<String, String> summaries, Alert alert) {
    AlertMessage own = alert.notes();
    String summary = summaries.getOrDefault(alert.name().fault(), own.summary());
    boolean isSaid =
        summary.startsWith(own.summary()) || own.explanation().startsWith(own.summary());
    String explanation =
        isSaid ? own.explanation() : (own.summary() + "\n" + own.explanation()).strip();
    return new Alert(
        alert.name(),
        alert.startsAt(),
        new AlertMessage(summary, explanation, own.runbook(), own.links(), own.description()),
        alert.evidence(),
        alert.seenAt(),
        summary.startsWith(own.summary()) ? "" : own.summary(),
        alert.onlySender());
  }
}
