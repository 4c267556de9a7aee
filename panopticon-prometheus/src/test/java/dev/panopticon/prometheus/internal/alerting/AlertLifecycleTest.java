package dev.panopticon.prometheus.internal.alerting;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.About;
import dev.panopticon.core.check.Bands;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Condition;
import dev.panopticon.core.check.HoldTimes;
import dev.panopticon.core.check.NodeMaintenance;
import dev.panopticon.core.check.Question;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.Discovery;
import dev.panopticon.core.cluster.Impact;
import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.AcknowledgedFaults;
import dev.panopticon.core.watch.Maintenance;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.StatusTracker;
import dev.panopticon.testing.TestSize;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When alerts begin and end, on three nodes that each run a database and a web server. */
class AlertLifecycleTest {
  private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");
  private static final AlertSettings SETTINGS =
      new AlertSettings(false, Optional.empty(), Duration.ofMinutes(1), true);

  /** What is wrong, such as {@code n1} for a whole node, or {@code disk@n1}. */
  private final Set<String> faults = new HashSet<>();

  private final List<AcknowledgedFaults> acknowledged = new ArrayList<>();
  private final List<NodeMaintenance> maintenance = new ArrayList<>();
  private Map<String, String> labels = Map.of();
  private StatusTracker tracker = StatusTracker.create();
  private ActiveAlerts alerts = new ActiveAlerts(SETTINGS);
  private Optional<String> inAlertmanager = Optional.empty();
  private Duration step = Duration.ofSeconds(20);
  private Instant now = NOON;
  private Round last;

  /**
   * Steps are separated by semicolons, and each ends with a round, 20 seconds after the previous
   * one. A word switches a fault on, or off if it starts with a minus. {@code .} is one more round.
   * The result has the firing alerts after each step; a star marks one that was reopened.
   */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          short gap              | leader; gap; -gap; -leader            | db critical; db critical; db critical; none
          long gap               | disk@n1; gap . .; -gap                | db warning; source unknown, db warning; db warning
          recovery during a gap  | leader; gap -leader; -gap             | db critical; db critical; none
          gap with hold times    | hold disk@n1 . . .; gap . . . . .; -gap; . . . | db warning; source unknown, db warning; db warning; db warning
          all samples vanish     | leader; empty . .; -empty             | db critical; source unknown, db critical, web critical; db critical
          back without its data  | disk@n1; gap; -gap empty .; -empty    | db warning; db warning; source unknown, db warning; db warning
          its data stays away    | gap; -gap empty .; .                  | none; source unknown; source unknown, db critical, web critical
          its check unanswered   | leader disk@n1; fail:leader; -fail:leader -leader | db critical; db critical; db warning
          other check unanswered | disk@n1; fail:leader; -disk@n1        | db warning; db warning; none
          new fault in a gap     | fail:leader; disk@n1                  | none; db warning
          lost node              | n3; -n3                               | db warning n3, web warning n3; none
          lost quorum            | n3; n2; -n2                           | db warning n3, web warning n3; db warning n3, db critical n2, web warning n3, web critical n2; db warning n3, web warning n3
          two nodes at once      | n2 n3                                 | db critical n2 n3, web critical n2 n3
          node is half back      | n3; -n3 db@n3; -db@n3                 | db warning n3, web warning n3; db warning n3; none
          node is lost in steps  | db@n3; n3                             | none; db warning n3, web warning n3
          node is lost slowly    | db@n3; .; n3                          | none; db warning; db warning, web warning n3
          outage does not wait   | db@n2 db@n3                           | db critical
          node and a gap         | n3; gap; -gap                         | db warning n3, web warning n3; db warning n3, web warning n3; db warning n3, web warning n3
          node and another fault | n3; leader; -leader                   | db warning n3, web warning n3; db warning n3, db critical, web warning n3; db warning n3, web warning n3
          fault outlasts a node  | n3; disk@n1; -n3                      | db warning n3, web warning n3; db warning n3, web warning n3; db warning
          fault replaces a node  | n3; n2; -n2 web@n1                    | db warning n3, web warning n3; db warning n3, db critical n2, web warning n3, web critical n2; db warning n3, web warning n3, web critical
          silenced, yet inhibits | n2 n3; ack -n2                        | db critical n2 n3, web critical n2 n3; db critical n2 n3, web critical n2 n3
          would be inhibited     | n2 n3; -n2 web@n2; -web@n2            | db critical n2 n3, web critical n2 n3; db critical n2 n3, web critical n2 n3; db warning n2 n3, web warning n2 n3
          inhibited in a gap     | n2 n3; -n2 web@n2; gap                | db critical n2 n3, web critical n2 n3; db critical n2 n3, web critical n2 n3; db critical n2 n3, web critical n2 n3
          inhibited, other fault | strict n3; -n3 db@n3 web@n3; disk@n1  | db warning n3, web critical n3; db warning n3, web critical n3; db warning n3, db warning, web critical n3
          slow return of a node  | hold n3 . . . n2 . . .; -n2; . . .    | db warning n3, db critical n2, web warning n3, web critical n2; db warning n3, db critical n2, web warning n3, web critical n2; db warning n3, web warning n3
          worse than seen        | disk@n1; ack; leader                  | db warning; db warning; db critical*
          worse once more        | disk@n1 leader; -leader; ack leader   | db critical; db warning; db critical*
          worse for a moment     | disk@n1; ack leader; -leader          | db warning; db critical*; db warning*
          new during maintenance | disk@n1; ack mute disk@n2; +1         | db warning; db warning; db warning*
          another instance       | disk@n1; ack disk@n2; .               | db warning; db warning*; db warning*
          another check          | disk@n1; ack db@n1                    | db warning; db warning*
          new fault downstream   | needs db@n1 .; ack web@n1 .           | db warning; db warning, web warning
          milder one downstream  | needs db@n1 db@n2; ack web@n1 .       | db critical; db critical, web warning
          seen check is removed  | leader; ack cut:leader .; disk@n1     | db critical; db critical; db critical*
          old fault downstream   | needs db@n1 web@n1 .; ack .             | db warning; db warning
          acknowledged effect    | needs db@n1 db@n2; ack:web web@n1 .   | db critical; db critical, web warning*
          no acknowledgement     | disk@n1; disk@n2                      | db warning; db warning
          outage after an hour   | leader; +1 db@n1 db@n2; +1            | db critical; db critical, db critical; db critical, db critical
          outage right after     | leader; db@n1 db@n2; +1               | db critical; db critical; db critical
          warning after an hour  | leader; +1 disk@n1                    | db critical; db critical
          behind an old warning  | disk@n1; +1 db@n2 .; +1               | db warning; db warning*; db warning*
          two warnings together  | disk@n1; db@n2 .; +1                  | db warning; db warning; db warning
          gap after an hour      | leader; +1 gap; -gap                  | db critical; db critical; db critical
          restart after an hour  | leader; +1 restart; .                 | db critical; db critical; db critical
          gap after seen         | disk@n1; ack gap; -gap                | db warning; db warning; db warning
          better than seen       | disk@n1 leader; ack -leader; -disk@n1; . | db critical; db critical; db critical; none
          seen again when better | disk@n1 leader; ack -leader; unack ack | db critical; db critical; db warning
          cause notifies again   | needs disk@n1; ack db@n1 db@n2 web@n3 . | db warning; db critical*
          seen, then excused     | db@n1 .; ack plan:n1 .; disk@n2       | db warning; db warning; db warning*
          seen, then taken back  | disk@n1; ack . unack .; disk@n2       | db warning; db warning*; db warning*
          seen in an old outage  | disk@n1; ack -disk@n1 . .; disk@n1; disk@n2 | db warning; none; db warning; db warning
          over within maintenance | disk@n1; ack mute disk@n2; -disk@n2 +1; disk@n3 | db warning; db warning; db warning*; db warning*
          returns after a gap    | disk@n1 disk@n2; -disk@n1; gap; ack -gap disk@n1 | db warning; db warning; db warning; db warning*
          recovered and removed  | leader; ack -leader; cut:db           | db critical; db critical; none
          hidden and removed     | leader; gap; cut:db; -gap             | db critical; db critical; db critical; db critical
          recovered, then found  | leader; restart offline -leader; cut:leader -offline | db critical; none; db critical
          removed behind a node  | strict n3; disk@n1; cut:disk leader; -leader | db warning n3, web critical n3; db warning n3, web critical n3; db warning n3, db critical, web critical n3; db warning n3, web critical n3
          own fault is repaired  | needs db@n1 web@n1 .; ack:web -web@n1 ack .; web@n1 . | db warning; db warning; db warning, web warning
          restart of both        | disk@n1; ack restart lose disk@n2     | db warning; db warning*
          restart                | n3; restart                           | db warning n3, web warning n3; db warning n3, web warning n3
          restart, half back     | n3; restart -n3 db@n3                 | db warning n3, web warning n3; db warning n3
          restart, other fault   | n2; restart -n2 disk@n1               | db warning n2, web warning n2; db warning
          restart in a gap       | leader; restart gap; .; -gap -leader  | db critical; db critical; source unknown, db critical; none
          restart after the end  | leader; restart -leader               | db critical; none
          restart and new fault  | disk@n1; ack restart disk@n2          | db warning; db warning*
          component removed      | leader; cut:db; +23; +1               | db critical; db critical; db critical; none
          component returns      | leader; cut:db restart; -cut:db -leader | db critical; db critical; none
          check removed          | leader; cut:leader; +1                | db critical; db critical; none
          check disabled         | leader; cut:leader off:db/leader      | db critical; none
          one of two disabled    | leader disk@n1; cut:leader off:db/leader | db critical; db warning
          other check disabled   | leader; cut:leader cut:disk off:db/disk | db critical; db critical
          removed, then disabled | leader; cut:leader; off:db/leader     | db critical; db critical; none
          disabled in a gap      | leader; gap; cut:leader off:db/leader | db critical; db critical; none
          disabled in a restart  | leader; restart cut:leader off:db/leader | db critical; none
          seen check is disabled | leader; ack; cut:leader off:db/leader; . | db critical; db critical; db critical; none
          cause is disabled      | needs leader web; cut:leader off:db/leader | db critical; web critical
          component disabled     | leader; cut:db off:db                 | db critical; none
          last check is disabled | web; cut:db cut:web off:web/web . .    | web critical; source unknown
          disabled in a template | discovered leader; cut:leader off:services/leader | db critical; none
          enabled in one member  | discovered leader off:services/leader; gap | db critical; db critical
          workload is deleted    | discovered leader; cut:leader deleted | db critical; none
          workload has a new id  | discovered pods leader; cut:db        | db critical; none
          family disabled        | discovered leader; cut:db off:services | db critical; none
          removed in a restart   | leader; restart cut:leader; +1        | db critical; db critical; none
          maintenance elsewhere  | n3; disk@n1; plan:n1; -n3             | db warning n3, web warning n3; db warning n3, web warning n3; db warning n3, web warning n3; none
          planned maintenance    | plan:n3 n3; n2; -n2                   | none; db critical n2, web critical n2; none
          maintenance in a gap   | gap; mute -gap leader                 | none; none
          late maintenance       | db@n3 .; plan:n3; -db@n3              | db warning; db warning; none
          """)
  void alerts_afterEachStep(String name, String steps, String expected) {
    assertThat(run(steps)).isEqualTo(expected);
  }

  @Test
  void lostNode_isNamedAndSharesOneGroup() {
    run("n3");

    assertThat(firing())
        .hasSize(2)
        .allSatisfy(alert -> {
          assertThat(alert.notes().summary()).startsWith("n3 is gone. ");
          assertThat(alert.name().labels())
              .containsEntry("node", "n3")
              .containsEntry("namespace", "shop/node/n3")
              .containsEntry("service", "shop/node/n3");
        });
  }

  /**
   * Each job of a node is scraped every 15 seconds, at its own second. For each pair of these
   * seconds, the node is lost at second 40 and is back at second 100.
   */
  @ParameterizedTest
  @CsvSource({"5, false", "10, false", "15, false", "30, false", "5, true", "15, true"})
  void lostNode_isOneGroupWhateverTheOrderOfScrapes(int pollSeconds, boolean webNeedsDb) {
    step = Duration.ofSeconds(pollSeconds);
    for (int offsets = 0; offsets < 25; offsets += TestSize.isQuick() ? 4 : 1) {
      Map<String, Integer> delays = Map.of("db", offsets / 5 * 3 + 2, "web", offsets % 5 * 3);
      alerts = new ActiveAlerts(SETTINGS);
      tracker = StatusTracker.create();
      Set<String> groups = new HashSet<>();
      for (int second = 0; second <= 150; second += pollSeconds) {
        faults.clear();
        faults.add(webNeedsDb ? "needs" : "independent");
        for (Map.Entry<String, Integer> job : delays.entrySet()) {
          if (second - job.getValue() >= 40 && second - job.getValue() < 100) {
            faults.add(job.getKey() + "@n3");
          }
        }
        faults.add("cut:leader");
        faults.add("cut:disk");
        round();
        firing().forEach(alert -> groups.add(alert.name().labels().get("service")));
      }

      assertThat(groups).as("delays %s", delays).containsExactly("shop/node/n3");
      assertThat(firing()).isEmpty();
    }
  }

  @Test
  void labelsOfTheRules_areOnAllAlertsButTheHeartbeat() {
    labels = Map.of("team", "shop \"a\"");
    run("leader; gap . .");

    assertThat(firing())
        .hasSize(2)
        .allSatisfy(alert -> assertThat(alert.name().labels()).containsAllEntriesOf(labels));
    assertThat(json().substring(json().indexOf("ClusterHeartbeat"))).doesNotContain("team");
  }

  @ParameterizedTest
  @CsvSource({
    "., old, 0",
    "restart, old, 0",
    "restart ., old, 0",
    "leader, new, 1",
    "ack disk@n2, old, 1"
  })
  void changedLabel_takesEffectOnlyWithAWorseAlert(String steps, String team, int replaced) {
    labels = Map.of("team", "old", "tier", "1");
    run("disk@n1");
    labels = Map.of("team", "new");
    run(steps);

    assertThat(firing()).hasSize(1);
    assertThat(firing().get(0).name().labels()).containsEntry("team", team);
    assertThat(alerts.notice(now, now).resolved()).hasSize(replaced);
  }

  @Test
  void alertWithLabels_isResolvedAfterARestart() {
    labels = Map.of("team", "old");
    run("leader");
    Alert.Name name = firing().get(0).name();
    labels = Map.of();
    run("restart -leader");

    assertThat(firing()).isEmpty();
    assertThat(alerts.notice(now, now).resolved().get(0).alert().name()).isEqualTo(name);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          repaired          | hold leader . .; -leader . .                     | db has recovered. The alert stays open in case the fault returns.
          in a gap          | hold leader . .; -leader . .; gap                | db had improved, but its state is unknown now. The alert stays open in case the fault returns.
          failing again     | hold leader . .; -leader . .; leader             | db had improved, but its check "leader" fails now.
          another one fails | hold leader . .; -leader . . db@n1 db@n2         | db had improved, but its check "db" fails now.
          without requests  | hold leader . .; -leader . . idle                | db had improved, but its state is unknown now. The alert stays open in case the fault returns.
          a warning remains | hold leader disk@n1 . .; -leader . .             | The fault that this alert reported has passed, but db is not healthy yet. The alert stays open in case the fault returns.
          the rest goes on  | hold n2 n3 . . .; -n2 -n3 web@n2 web@n3 . . . .  | db has recovered. The incident is still open for web.
          """)
  void alertThatWaitsForItsEnd_saysWhatIsTrueNow(String name, String steps, String summary) {
    run(steps);

    assertThat(firing())
        .filteredOn(alert -> alert.name().component().equals("db"))
        .singleElement()
        .satisfies(alert -> assertThat(alert.notes().summary()).isEqualTo(summary))
        .satisfies(alert -> assertThat(alert.notes().runbook()).endsWith("Then act."));
  }

  @Test
  void faultThatReturns_isSentAtOnce_andOnlyOnce() {
    run("hold leader . .; -leader . .");
    long before = alerts.notice(now, now).changes();

    faults.add("leader");
    round();
    assertThat(alerts.notice(now, now).changes()).isEqualTo(before + 1);

    run(". . .");
    assertThat(alerts.notice(now, now).changes()).isEqualTo(before + 1);
  }

  @Test
  void removedComponent_saysSoOnce() {
    run("leader; cut:db .");

    assertThat(firing().get(0).notes().summary())
        .startsWith("db was removed from the rules, and may still be failing. ")
        .containsOnlyOnce("removed");
  }

  @Test
  void memberThatIsNoLongerDiscovered_keepsItsAlertAndSaysSo() {
    run("discovered leader; cut:db .");

    assertThat(firing().get(0).notes().summary())
        .startsWith("db was removed from the rules or is no longer discovered, and may still be");
    assertThat(alerts.notice(now, now).resolved()).isEmpty();
  }

  private record Found(List<Component> components) implements Discovery {
    @Override
    public Set<Query> queries() {
      return Set.of();
    }

    @Override
    public Map<String, List<String>> members() {
      return Map.of("services", components.stream().map(Component::id).toList());
    }

    @Override
    public List<String> problems() {
      return List.of();
    }

    @Override
    public Discovery refresh(SampleSource source, Discovery previous) {
      return this;
    }
  }

  @Test
  void annotations_haveTimesAndNoControlCharacters() {
    run("leader .");

    assertThat(firing().get(0).notes().links())
        .isEqualTo(
            "graph: https://graphs/?from=%d&to=%d"
                .formatted(now.minusSeconds(3_620).toEpochMilli(), now.toEpochMilli()));
    assertThat(firing().get(0).notes().runbook()).isEqualTo("Look.\\u001b[2J\nThen act.");
  }

  @Test
  void alertsOfAnOlderRelease_keepTheirLabels_andForeignOnesAreLeftAlone() {
    String alert =
        """
        {"labels":{"alertname":"ClusterTrouble","severity":"critical",%s},
         "startsAt":"2026-01-01T11:00:00.000+01:00"}
        """;
    faults.add("leader");
    inAlertmanager =
        Optional.of(
            List.of(
                    alert.formatted("\"cluster\":\"shop\",\"component\":\"db\""),
                    alert.formatted("\"cluster\":\"shop\",\"component\":\"web\",\"zone\":\"a\""),
                    alert.formatted("\"cluster\":\"other\",\"component\":\"web\""))
                .toString());
    round();

    assertThat(firing()).hasSize(1);
    assertThat(firing().get(0).name().labels())
        .containsOnlyKeys("alertname", "cluster", "component", "severity");
    assertThat(firing().get(0).startsAt()).isEqualTo("2026-01-01T10:00:00Z");
    assertThat(alerts.notice(now, now).resolved()).isEmpty();
  }

  @Test
  void heartbeat_stopsWithTheRounds() {
    run(".");
    assertThat(json()).contains("\"ClusterHeartbeat\"", "\"endsAt\":\"2026-01-01T12:05:00Z\"");

    now = now.plusSeconds(300);
    assertThat(json()).isEqualTo("[]");
  }

  private String run(String steps) {
    round();
    List<String> results = new ArrayList<>();
    for (String step : steps.split("; ", -1)) {
      List.of(step.split(" ", -1)).forEach(this::apply);
      round();
      String names =
          firing().stream()
              .sorted(
                  Comparator.comparing((Alert one) -> one.name().component().replace("source", "")))
              .map(AlertLifecycleTest::text)
              .collect(Collectors.joining(", "));
      results.add(names.isEmpty() ? "none" : names);
    }
    return String.join("; ", results);
  }

  private static String text(Alert alert) {
    Alert.Name name = alert.name();
    return "%s %s %s"
            .formatted(name.component(), name.severity().word(), String.join(" ", name.nodes()))
            .strip()
        + (name.reopened().isEmpty() ? "" : "*");
  }

  private void apply(String word) {
    if (word.equals(".")) {
      round();
    } else if (word.equals("ack")) {
      acknowledged.add(AcknowledgedFaults.of(last, List.of("db"), now));
    } else if (word.startsWith("ack:")) {
      acknowledged.add(AcknowledgedFaults.of(last, List.of(word.substring(4)), now));
    } else if (word.equals("unack")) {
      acknowledged.clear();
    } else if (word.equals("restart")) {
      ActiveAlerts.Notice notice =
          new ActiveAlerts.Notice(0, firing(), List.of(), Optional.empty());
      inAlertmanager = Optional.of(new String(AlertJson.of(notice, SETTINGS, now), UTF_8));
      alerts = new ActiveAlerts(SETTINGS);
      tracker = StatusTracker.create();
    } else if (word.equals("lose")) {
      inAlertmanager = Optional.empty();
    } else if (word.equals("mute")) {
      tracker.change(
          state -> state.with(Maintenance.ofComponent("db", now, now.plusSeconds(900), "")));
    } else if (word.startsWith("plan:")) {
      maintenance.add(new NodeMaintenance(word.substring(5), now, now.plusSeconds(900), ""));
    } else if (word.startsWith("+")) {
      now = now.plus(Duration.ofHours(Integer.parseInt(word)));
    } else if (word.startsWith("-")) {
      faults.remove(word.substring(1));
    } else {
      faults.add(word);
    }
  }

  private List<Alert> firing() {
    return alerts.notice(now, now).firing();
  }

  private String json() {
    return new String(AlertJson.of(alerts.notice(now, now), SETTINGS, now), UTF_8);
  }

  private void round() {
    now = now.plus(step);
    Cluster rules =
        cluster()
            .withDisabled(
                faults.stream()
                    .filter(word -> word.startsWith("off:"))
                    .map(word -> word.substring(4))
                    .collect(Collectors.toSet()));
    Cluster cluster =
        faults.contains("discovered")
            ? rules.withDiscovery(new Found(List.copyOf(rules.components())))
            : rules;
    Map<Query, Answer> answers = new HashMap<>();
    cluster.queries().forEach(query -> answers.put(query, answer(query.text())));
    last = tracker.track(cluster, new Snapshot(now, answers), maintenance).orElseThrow();
    alerts.update(last, acknowledged, now);
    if (!faults.contains("offline")) {
      inAlertmanager.ifPresent(json -> alerts.adopt(AlertJson.read(json), now));
      inAlertmanager = Optional.empty();
      alerts.markAccepted(alerts.notice(now, now));
    }
    acknowledged.removeIf(one -> one.isExceededBy(last.status()) || one.isOver(last.status()));
  }

  private Answer answer(String query) {
    if (faults.contains("gap") || faults.contains("fail:" + query)) {
      return Answer.failed("no answer");
    }
    if (query.startsWith("kube_")) {
      return Answer.of();
    }
    List<Sample> samples = new ArrayList<>();
    for (String node : faults.contains("empty") ? List.<String>of() : List.of("n1", "n2", "n3")) {
      boolean isBad = faults.contains(query) || faults.contains(query + "@" + node);
      if (query.equals("db") || query.equals("web")) {
        Labels labels = Labels.of("up", "job", query, "instance", node + ":9000");
        samples.add(Sample.of(labels, isBad || faults.contains(node) ? 0 : 1));
      } else if (!faults.contains(node)) {
        samples.add(Sample.of(Labels.of(query, "instance", node), isBad ? 0 : 1));
      }
    }
    return new Answer.Samples(samples, List.of());
  }

  private Cluster cluster() {
    Map<String, String> links = Map.of("graph", "https://graphs/?from={from}&to={to}");
    Component.Builder db =
        Component.builder("db")
            .about(new About("", "", "Look.\u001b[2J\nThen act.", links))
            .check(check("db").build());
    if (!faults.contains("cut:disk")) {
      db.check(check("disk").combine(Combination.worst()).atMost(Rating.WARNING).build());
    }
    if (!faults.contains("cut:leader")) {
      Check.Builder leader = check("leader");
      if (faults.contains("idle")) {
        leader.idle(Condition.atLeast(1));
      }
      db.check(leader.build());
    }
    Voters namespaces = new Voters(List.of("namespace"), 0, List.of(), Optional.empty(), true);
    Bands any = Bands.healthy(Condition.atLeast(0));
    if (faults.contains("pods")) {
      db.check(
          Check.builder("pods", "kube_pods{deployment=\"db\"}", namespaces, any).witness().build());
    }
    if (faults.contains("deleted")) {
      Question since =
          new Question(
              List.of(Question.Input.of("since_removal", Query.of("kube_removal"))),
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              OptionalDouble.empty());
      db.check(Check.builder("removed", since, namespaces, any).build());
    }
    Check.Builder servers = check("web");
    if (faults.contains("strict")) {
      servers.combine(Combination.worst());
    }
    Component.Builder web = Component.builder("web");
    if (!faults.contains("cut:web")) {
      web.check(servers.build());
    }
    if (faults.contains("needs")) {
      web.dependsOn("db", Impact.hard());
    }
    return faults.contains("cut:db")
        ? Cluster.of("shop", web.build())
        : Cluster.of("shop", db.build(), web.build()).withLabels(labels);
  }

  private Check.Builder check(String query) {
    Duration hold = Duration.ofSeconds(faults.contains("hold") ? 40 : 0);
    Bands bands = Bands.healthy(Condition.of("value == 1", row -> row.value() == 1));
    return Check.builder(query, query, Voters.hosts(3), bands)
        .holdTimes(new HoldTimes(hold, hold, Duration.ZERO, Duration.ZERO));
  }
}
