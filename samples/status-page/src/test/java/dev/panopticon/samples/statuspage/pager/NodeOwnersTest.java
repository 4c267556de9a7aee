package dev.panopticon.samples.statuspage.pager;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.StatusTracker;
import dev.panopticon.prometheus.internal.alerting.AlertmanagerApi;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.samples.statuspage.SimulatedPage;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The alerts of the team that owns the machines, when the only instance of db is on a lost one. */
class NodeOwnersTest {
  private static final String RULES =
      """
      panopticon: 1
      cluster: shop
      components:
        db:
          labels: { team: shop }
          checks:
            up: { query: 'up{job="db"}', voters: 1, healthy: value == 1, for: 1m }
        hosts:
          labels: { team: %s }
          pages: %s
          machines: true
          checks:
            up: { query: 'up{job="hosts"}', voters: 3, healthy: value == 1, for: 10m }
      """;

  private Instant now = Instant.parse("2026-01-01T12:00:00Z");
  private final InstantSource clock = () -> now;
  private final AlertmanagerModel alertmanager =
      new AlertmanagerModel(Routing.DOCUMENTED, Duration.ofSeconds(30), clock);
  private final SimulatedPage page = new SimulatedPage(this::reply, clock.withZone(ZoneOffset.UTC));
  private final List<String> received = new ArrayList<>();
  private boolean isLost;
  private boolean isAway;

  /** A number lets that many seconds pass. A minus marks a resolved alert. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # team   | pages | script                            | notifications about hosts
          platform | true  | lose 900 return 120               | critical, -critical
          platform | true  | lose 300 restart 60 return 240    | critical, -critical
          platform | true  | lose 300 away 300 back 300        | critical
          platform | true  | maintain lose 900                 | ''
          platform | false | lose 900                          | warning
          shop     | true  | lose 300                          | ''
          """)
  void owner_isPagedOnce_unlessItsTeamKnows(
      String team, boolean pages, String script, String expected) {
    Cluster rules = RuleFiles.parse("shop.yaml", RULES.formatted(team, pages), Map.of());

    for (String word : ("30 " + script).split(" ", -1)) {
      switch (word) {
        case "lose", "return" -> isLost = word.equals("lose");
        case "away", "back" -> isAway = word.equals("away");
        case "maintain" -> page.maintain("node3", true, now.plusSeconds(7_200));
        case "restart" -> {
          page.setRunning(false);
          page.setRunning(true);
        }
        default -> {
          for (int second = 0; second < Integer.parseInt(word); second += 15) {
            poll(rules);
          }
        }
      }
    }

    assertThat(String.join(", ", received)).isEqualTo(expected);
  }

  @Test
  void ownersWarningAboutTheSameNode_doesNotEndTheAcknowledgement() {
    Cluster rules = RuleFiles.parse("shop.yaml", RULES.formatted("platform", true), Map.of());
    StatusTracker tracker = StatusTracker.create();

    for (int second = 0; second < 900; second += 15) {
      isLost = second > 0;
      tracker.track(rules, next(rules));
      if (second == 180) {
        String id = tracker.state().incidents().get(0).id();
        tracker.change(state -> state.acknowledgedIncident(id, "ann", now.plusSeconds(7_200)));
      }
    }

    assertThat(tracker.state().incidents().get(0).alerts())
        .hasSize(2)
        .allMatch(alert -> alert.reopened().isEmpty());
  }

  private Snapshot next(Cluster rules) {
    now = now.plusSeconds(15);
    return new Snapshot(
        now, rules.queries().stream().collect(Collectors.toMap(one -> one, this::answer)));
  }

  private void poll(Cluster rules) {
    page.poll(rules, next(rules));
    for (Notification one : alertmanager.flush()) {
      note("", one.firing().stream());
      note("-", one.resolved().stream());
    }
  }

  private void note(String sign, Stream<Map<String, String>> alerts) {
    alerts
        .filter(alert -> alert.get("component").equals("hosts"))
        .forEach(alert -> received.add(sign + alert.get("severity")));
  }

  private Answer answer(Query query) {
    if (isAway) {
      return Answer.failed("timed out");
    }
    return query.text().contains("db")
        ? Answer.of(up("db", "node3"))
        : Answer.of(up("hosts", "node1"), up("hosts", "node2"), up("hosts", "node3"));
  }

  private Sample up(String job, String node) {
    return Sample.of(
        Labels.of("up", "job", job, "instance", node + ":" + job.length()),
        isLost && node.equals("node3") ? 0 : 1);
  }

  private AlertmanagerApi.Reply reply(String method, String path, byte[] body) {
    AlertmanagerModel.Response response = alertmanager.answer(method, path, body);
    return new AlertmanagerApi.Reply(response.status(), response.body());
  }
}
