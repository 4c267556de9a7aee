package dev.panopticon.prometheus.internal.alerting;

import dev.panopticon.core.incident.Incident;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.watch.Round;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Counts the notifications that the rounds of a cluster would cause with the recommended routes. A
 * group of alerts counts when it begins, gets worse or is reopened. Not thread-safe.
 */
public final class NotificationCount implements Consumer<Round> {

  private final Map<String, Row> rows = new TreeMap<>();

  /**
   * The notifications that began with one check.
   *
   * @param subject {@code component/check}, or only the component if no check of its own failed
   * @param pages the critical ones
   * @param warnings all others
   */
  public record Row(String subject, int pages, int warnings) {
    private Row plus(Row other) {
      return new Row(subject, pages + other.pages, warnings + other.warnings);
    }
  }

  @Override
  public void accept(Round round) {
    Map<String, List<Incident.Alert>> earlier =
        round.earlierIncidents().stream()
            .flatMap(incident -> incident.alerts().stream())
            .collect(Collectors.groupingBy(alert -> alert.group().name()));
    Set<String> counted = new HashSet<>();
    for (Incident incident : round.state().incidents()) {
      Map<String, Incident.Alert> byGroup = new HashMap<>();
      for (Incident.Alert alert : incident.alerts()) {
        String group = alert.group().name();
        if (earlier.getOrDefault(group, List.of()).stream().noneMatch(old -> covers(old, alert))) {
          byGroup.merge(
              group, alert, BinaryOperator.maxBy(Comparator.comparing(Incident.Alert::severity)));
        }
      }
      for (Incident.Alert alert : byGroup.values()) {
        if (!counted.add(alert.group().name())) {
          continue; // the incidents of a storm share a group
        }
        int pages = alert.severity() == Rating.CRITICAL ? 1 : 0;
        String subject = subject(alert, incident);
        rows.merge(subject, new Row(subject, pages, 1 - pages), Row::plus);
      }
    }
  }

  private static boolean covers(Incident.Alert old, Incident.Alert now) {
    return !now.severity().isWorseThan(old.severity())
        && (now.reopened().isEmpty() || now.reopened().equals(old.reopened()));
  }

  /** Returns the check that has failed last. */
  private static String subject(Incident.Alert alert, Incident incident) {
    return incident.failures().stream()
        .filter(one ->
            one.place().component().equals(alert.component()) && !one.place().check().isEmpty())
        .filter(one -> one.lasts() && one.severity() == alert.severity())
        .max(Comparator.comparing(one -> one.course().returnedAt()))
        .map(one -> alert.component() + "/" + one.place().check())
        .orElse(alert.component());
  }

  /** Returns the counts so far, the most pages first. */
  public List<Row> rows() {
    return rows.values().stream()
        .sorted(Comparator.comparingInt(Row::pages).thenComparingInt(Row::warnings).reversed())
        .toList();
  }
}
