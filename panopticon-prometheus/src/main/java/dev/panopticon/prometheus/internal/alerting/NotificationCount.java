package dev.panopticon.prometheus.internal.alerting;

import dev.panopticon.core.cluster.Fault;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.watch.Round;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Counts the notifications that the rounds of a cluster would cause with the recommended routes. A
 * group of alerts counts when it begins, gets worse or is reopened. Not thread-safe.
 */
public final class NotificationCount implements Consumer<Round> {
  private final AlertRules rules = new AlertRules(AlertSettings.DEFAULT, new Acknowledgements());
  private final Map<String, Row> rows = new TreeMap<>();
  private List<Alert> firing = List.of();
  private Optional<Instant> last = Optional.empty();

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
    Instant at = round.status().at();
    List<Alert> next = rules.next(round, firing, Duration.between(last.orElse(at), at), at);
    Map<String, Alert> byGroup = new HashMap<>();
    for (Alert alert : next) {
      if (firing.stream().noneMatch(old -> covers(old.name(), alert.name()))) {
        byGroup.merge(
            alert.name().fault(),
            alert,
            (one, other) -> other.severity().isWorseThan(one.severity()) ? other : one);
      }
    }
    for (Alert alert : byGroup.values()) {
      int pages = alert.severity() == Rating.CRITICAL ? 1 : 0;
      String subject = subject(alert, round);
      rows.merge(subject, new Row(subject, pages, 1 - pages), Row::plus);
    }
    firing = next;
    last = Optional.of(at);
  }

  private static boolean covers(Alert.Name old, Alert.Name now) {
    return old.fault().equals(now.fault())
        && !now.severity().isWorseThan(old.severity())
        && (now.reopened().isEmpty() || now.reopened().equals(old.reopened()));
  }

  private static String subject(Alert alert, Round round) {
    String id = alert.name().component();
    for (Fault fault : round.state().faults()) {
      if (fault.component().equals(id)
          && fault.since().toString().equals(alert.name().reopened())) {
        return id + "/" + fault.check(); // not the old fault of the same alert
      }
    }
    return round.status().component(id).stream()
        .flatMap(component -> component.troubled().stream())
        .filter(alert.evidence()::has)
        .findFirst()
        .map(check -> id + "/" + check.check().id())
        .orElse(id);
  }

  /** Returns the counts so far, the most pages first. */
  public List<Row> rows() {
    return rows.values().stream()
        .sorted(Comparator.comparingInt(Row::pages).thenComparingInt(Row::warnings).reversed())
        .toList();
  }
}
