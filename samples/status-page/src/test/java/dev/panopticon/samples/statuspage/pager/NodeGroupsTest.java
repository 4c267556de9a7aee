package dev.panopticon.samples.statuspage.pager;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.StatusTracker;
import dev.panopticon.prometheus.internal.alerting.ActiveAlerts;
import dev.panopticon.prometheus.internal.alerting.AlertSender;
import dev.panopticon.prometheus.internal.alerting.AlertSettings;
import dev.panopticon.prometheus.internal.alerting.AlertmanagerApi;
import dev.panopticon.rules.RuleFiles;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The faults that one node causes in several components are one group of alerts. */
class NodeGroupsTest implements SampleSource {
  private static final Cluster RULES =
      RuleFiles.parse(
          "shop.yaml",
          """
          panopticon: 1
          cluster: shop
          voters: 1
          components:
            db: { jobs: db }
            cache: { jobs: cache, voters: 3 }
            web:
              depends-on: { cache: { warning: critical, unknown: critical } }
              checks:
                errors: { query: web, by: [], healthy: value == 1, symptom: true }
              reasons:
                drain: { query: drained, fault: '{{ $labels.node }} is drained' }
            mail:
              checks:
                errors: { query: mail, by: [], healthy: value == 1, symptom: true }
              reasons:
                drain: { query: drained, fault: '{{ $labels.node }} is drained' }
          """,
          Map.of());

  private Instant now = Instant.parse("2026-01-01T12:00:00Z");
  private final InstantSource clock = () -> now;
  private final AlertmanagerModel alertmanager =
      new AlertmanagerModel(Routing.DOCUMENTED, Duration.ofSeconds(30), clock);
  private Set<String> failing = Set.of();

  @Test
  void symptomOfAWarningOnALostNode_joinsItsCriticalGroup() throws InterruptedException {
    assertThat(play("node3 web")).containsExactly("shop/node/node3 3", "shop/node/node3 0");
  }

  @Test
  void causesWithOneReason_areOneGroup() throws InterruptedException {
    assertThat(play("drained web mail")).containsExactly("shop/web 2", "shop/web 0");
  }

  @Test
  void theirGroup_outlastsItsFirstAlert() throws InterruptedException {
    assertThat(play("drained web mail", "drained mail"))
        .containsExactly("shop/web 2", "shop/web 1", "shop/web 0");
  }

  @Test
  void causesWithoutAReason_stayApart() throws InterruptedException {
    assertThat(play("web mail")).contains("shop/web 1", "shop/mail 1");
  }

  /** Returns the group and the number of firing alerts of each notification. */
  private List<String> play(String... phases) throws InterruptedException {
    StatusTracker tracker = StatusTracker.create();
    ActiveAlerts alerts = new ActiveAlerts(AlertSettings.DEFAULT);
    AlertSender sender =
        new AlertSender(alerts, this::reply, clock.withZone(ZoneOffset.UTC), problem -> {});
    List<String> received = new ArrayList<>();
    for (String phase : ("," + String.join(",", phases) + ",").split(",", -1)) {
      failing = Set.of(phase.split(" ", -1));
      for (int poll = 0; poll < 12; poll++) {
        now = now.plusSeconds(15);
        Round round = tracker.track(RULES, fetch(RULES.queries())).orElseThrow();
        alerts.update(tracker.lookUpChanges(round, this, () -> false), List.of(), now);
        sender.sendIfDue();
        for (Notification one : alertmanager.flush()) {
          received.add(one.group().labels().get("service") + " " + one.firing().size());
        }
      }
    }
    return received;
  }

  @Override
  public Snapshot fetch(Collection<Query> queries) {
    return new Snapshot(
        now,
        queries.stream().collect(Collectors.toMap(query -> query, query -> answer(query.text()))));
  }

  @Override
  public Stream<Snapshot> history(Set<Query> queries, Instant from, Instant to, Duration step) {
    return queries.equals(Set.of(Query.of("drained"))) && failing.contains("drained")
        ? Stream.of(fetch(queries))
        : Stream.empty();
  }

  private Answer answer(String query) {
    if (query.equals("drained")) {
      return Answer.of(Sample.of(Labels.of(query, "node", "node2"), 1));
    } else if (query.contains("db")) {
      return Answer.of(up("db", "node3"));
    } else if (query.contains("cache")) {
      return Answer.of(up("cache", "node1"), up("cache", "node2"), up("cache", "node3"));
    }
    return Answer.of(Sample.of(Labels.of(query), failing.contains(query) ? 0 : 1));
  }

  private Sample up(String job, String node) {
    return Sample.of(
        Labels.of("up", "job", job, "instance", node + ":" + job.length()),
        failing.contains(node) ? 0 : 1);
  }

  private AlertmanagerApi.Reply reply(String method, String path, byte[] body) {
    AlertmanagerModel.Response response = alertmanager.answer(method, path, body);
    return new AlertmanagerApi.Reply(response.status(), response.body());
  }
}
