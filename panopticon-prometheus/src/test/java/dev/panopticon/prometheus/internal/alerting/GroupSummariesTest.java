package dev.panopticon.prometheus.internal.alerting;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.incident.AlertMessage;
import dev.panopticon.core.incident.Incident;
import dev.panopticon.core.rating.Rating;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The alerts of a store, and of a service of another team that fails with it. */
class GroupSummariesTest {
  private static Alert alert(String id, String summary) {
    Alert.Name name =
        new Alert.Name(
            "site",
            id,
            Rating.CRITICAL,
            new Incident.Grouping("db", List.of(), id.equals("db") ? "" : "db"),
            Optional.empty(),
            Map.of("team", id));
    return new Alert(
        name, Instant.EPOCH, new AlertMessage(summary, "", "", "", ""), AlertEvidence.NONE);
  }

  /** The resolved alerts have ended one after the other. */
  private static List<String> summaries(List<Alert> firing, Alert... resolved) {
    List<ActiveAlerts.Resolved> ended =
        IntStream.range(0, resolved.length)
            .mapToObj(i -> new ActiveAlerts.Resolved(resolved[i], Instant.EPOCH, i))
            .toList();
    ActiveAlerts.Notice sent =
        new GroupSummaries()
            .shared(new ActiveAlerts.Notice(9, firing, ended, Optional.empty()), Instant.EPOCH);
    return Stream.concat(
            sent.firing().stream(), sent.resolved().stream().map(ActiveAlerts.Resolved::alert))
        .map(alert -> alert.notes().summary())
        .toList();
  }

  @Test
  void summary_staysTheSame_whileAResolvedAlertWaitsInItsGroup() {
    GroupSummaries groups = new GroupSummaries();
    List<String> sent = new ArrayList<>();
    for (int second = 0; second <= 60; second += 30) {
      AlertMessage notes = new AlertMessage("after " + second, "", "", "", "");
      Alert warning = new Alert(new Alert.Name("shop", "db", Rating.WARNING), Instant.EPOCH, notes);
      Alert critical =
          new Alert(new Alert.Name("shop", "db", Rating.CRITICAL), Instant.EPOCH, notes);
      List<ActiveAlerts.Resolved> ended =
          second == 0 ? List.of(new ActiveAlerts.Resolved(warning, Instant.EPOCH, 1)) : List.of();
      ActiveAlerts.Notice notice =
          new ActiveAlerts.Notice(1, List.of(critical), ended, Optional.empty());
      sent.add(
          groups.shared(notice, Instant.ofEpochSecond(second)).firing().get(0).notes().summary());
    }

    assertThat(sent).containsExactly("after 0", "after 0", "after 60");
  }

  @Test
  void summary_namesEachComponentOnce() {
    assertThat(
            summaries(
                List.of(
                    alert("db", "db is down, and explains web."),
                    alert("web", "web fails."),
                    alert("mail", "mail is down."))))
        .containsOnly("db is down, and explains web. Also in this incident: mail.");
  }

  @Test
  void team_whoseAlertsHaveEnded_readsThat() {
    assertThat(summaries(List.of(alert("web", "web fails.")), alert("db", "db is back.")))
        .hasSize(2)
        .containsOnly("This incident no longer affects db, but it goes on. web fails.");
  }

  @Test
  void endOfAnOutage_hasTheNewestSummary() {
    assertThat(
            summaries(
                List.of(), alert("db", "db is not healthy yet."), alert("web", "web is back.")))
        .containsOnly("web is back.");
  }
}
