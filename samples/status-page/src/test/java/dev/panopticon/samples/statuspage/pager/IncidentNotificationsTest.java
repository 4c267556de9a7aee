package dev.panopticon.samples.statuspage.pager;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.Subject;
import dev.panopticon.core.watch.Timeline;
import dev.panopticon.prometheus.internal.alerting.AlertmanagerApi;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.samples.statuspage.SimulatedPage;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * All notifications of an incident. In a script, a number lets that many seconds pass, and {@code
 * query=0} makes a query fail: 1 passes, 2 is a warning, and with a question mark it times out.
 */
class IncidentNotificationsTest {
  private static final String RULES =
      """
      panopticon: 1
      cluster: shop
      voters: 1
      components:
        store:
          checks:
            answers: { fault: does not answer, query: store, healthy: value == 1, warning: value == 2, for: 1m }
        web:
          depends-on: { store: maybe }
          checks:
            runs: { query: runs, healthy: value == 1, warning: value == 2 }
            errors: { query: 'rate(web[5m])', healthy: value == 1, symptom: true }
            traffic: { query: traffic, healthy: value == 1, symptom: true }
        jobs:
          depends-on: { store: maybe }
          checks:
            errors: { query: jobs, healthy: value == 1, symptom: true }
        probe:
          checks:
            reachable: { fault: cannot reach the site, query: probe, healthy: value == 1, recover-for: 1m }
      """;

  /** A name, a script, and its notifications. A minus marks a resolved alert. */
  private static final String TABLE =
      """
      a cause and its symptom
        store=0 web=0 600 store=1 web=1 15 web=1 60
        store: store web
        store: -store -web

      two independent faults
        store=0 120 probe=0 600 store=1 120 probe=1 120
        store: store
        probe: probe
        store: -store
        probe: -probe

      a fault that gets worse
        store=2 300 store=0 600 store=1 60
        store: store?
        store: store -store?
        store: -store

      one symptom ends before the others
        store=0 web=0 jobs=0 300 jobs=1 300 store=1 web=1 60
        store: jobs store web
        store: -jobs -store -web

      a written dependency hurts a service of the same team
        written store=0 120 web=0 300 store=1 web=1 60
        store: store
        store: -store

      it hurts a service of another team
        written-for-team store=0 120 web=0 300 store=1 web=1 60
        store: store
        store: store web
        store: -store -web

      the symptom of another team pauses
        two-teams store=0 jobs=0 300 jobs=1 180 jobs=0 300 store=1 jobs=1 60
        store: jobs store
        store: jobs store -jobs
        store: -jobs -store

      it has been over for seven minutes
        two-teams store=0 jobs=0 300 jobs=1 480
        store: jobs store
        store: store -jobs

      that team gets a fault of its own meanwhile
        two-teams store=0 web=0 900 web=1 60 runs=0 60
        store: store web
        web: web

      a late symptom of the same team
        proxies-of-team store=0 web=0 120 jobs=0 900 store=1 web=1 jobs=1 60
        store: store web
        store: jobs store web
        store: -jobs -store -web

      the same, in maintenance
        proxies-of-team maintain store=0 web=0 120 jobs=0 600 store=1 web=1 jobs=1 60
        store: web
        store: jobs web
        store: -jobs -web

      a restart does not make it new to an acknowledgement
        proxies-of-team store=0 jobs=0 60 web=0 60 acknowledge 900 runs=0 180 runs=1 120 restart 120
        store: jobs store
        store: jobs store web
        store: web -web
        web: web
        web: -web

      a late symptom after an acknowledgement
        proxies-of-team store=0 web=0 60 acknowledge 60 jobs=0 300
        store: store web
        store: jobs

      a further symptom of an acknowledged one
        store=0 web=0 60 acknowledge 120 traffic=0 300 store=1 web=1 traffic=1 120
        store: store web
        store: -store -web

      it pages if it outlasts their cause
        store=0 web=0 60 acknowledge 120 traffic=0 300 store=1 web=1 120
        store: store web
        store: store web -web
        store: web -store

      a late symptom that outlasts its cause
        proxies-of-team store=0 web=0 120 jobs=0 600 store=1 web=1 900
        store: store web
        store: jobs store web
        store: jobs web -store
        store: jobs -web

      the cause is known before the first page
        web=0 15 store=0 600 store=1 web=1 60
        web: web
        store: store
        store: -store
        web: -web

      the cause is known after the first page
        web=0 45 store=0 600 store=1 web=1 60
        web: web
        store: store
        store: -store
        web: -web

      the cause is in maintenance
        maintain store=0 web=0 jobs=0 600 store=1 web=1 jobs=1 60
        store: jobs web
        store: -jobs -web

      its symptoms end one after the other
        maintain store=0 web=0 jobs=0 600 store=1 jobs=1 60 web=1 60
        store: jobs web
        store: -jobs -web

      the maintenance ends too early
        maintain store=0 web=0 jobs=0 600 end 120 store=1 web=1 jobs=1 60
        store: jobs web
        store: jobs store web
        store: -jobs -store -web

      a second fault
        store=0 web=0 900 runs=0 180 runs=1 120 store=1 web=1 60
        store: store web
        web: web
        web: -web
        store: -store -web

      a second fault during an acknowledgement
        store=0 web=0 jobs=0 120 acknowledge 900 runs=0 180 runs=1 120 store=1 web=1 jobs=1 120
        store: jobs store web
        store: web -web
        web: web
        web: -web
        store: jobs store web
        store: -jobs -store -web

      the same, with a restart
        store=0 web=0 120 acknowledge 900 runs=0 60 restart 120 runs=1 120 store=1 web=1 120
        store: store web
        store: web -web
        web: web
        web: -web
        store: store web
        store: -store -web

      a symptom of a component with an old warning
        runs=2 900 store=0 web=0 600 store=1 web=1 120
        web: web?
        store: store web
        store: -store -web

      a repair while the symptom cannot be seen
        store=0 web=0 600 store=1 web=? 300 web=1 60
        store: store web
        store: -store -web

      the outage returns before its end could be seen
        store=0 web=0 240 store=1 web=? 180 store=0 web=0 600 store=1 web=1 180
        store: store web
        store: -store -web

      the same, long after its page and its acknowledgement
        store=0 web=0 60 acknowledge 540 store=1 web=? 180 store=0 web=0 180
        store: store web
        store: store web -store -web

      an outage begins in a gap, and its symptom has no hold time
        store=? web=? 300 store=0 web=0 600 store=1 web=1 120
        store: store web
        store: -store -web

      a repair just after a restart
        store=0 web=0 600 restart 30 store=1 web=1 120
        store: store web
        store: -store -web

      the symptom is never seen again
        store=0 web=0 600 store=1 web=? 600
        store: store web
        store: web -store

      a fault that keeps returning
        FLAP FLAP FLAP FLAP FLAP FLAP 300
        store: store web
        store: -store -web

      its first pause is too long to tell it from a repair
        SLOWLY SLOWLY SLOWLY SLOWLY 300
        store: store web
        store: -store -web
        store: store web
        store: -store -web

      it returns before its symptoms have ended
        web=0 QUICKLY QUICKLY QUICKLY QUICKLY QUICKLY QUICKLY web=1 300
        store: store web
        store: -store -web

      it is milder in between
        FLAP store=0 120 store=2 60 store=0 120 store=1 300
        store: store web
        store: store -web
        store: -store

      a fault that keeps returning, acknowledged
        FLAP FLAP store=0 web=0 45 acknowledge 60 store=1 web=1 75 FLAP FLAP 1920
        store: store web
        store: -store -web

      a warning that hovers does not keep a page open
        second-store 15 space=0 60 space=1 60 store=0 90 space=0 210 store=1 space=1 120
        store: store?
        store: -store?
        store: store
        store: store? -store

      two causes of one symptom are no fault that comes and goes
        second-store store=0 web=0 300 store=1 web=1 75 cache=0 web=0 300 cache=1 web=1 60
        store: store web
        store: -store -web
        cache: cache web
        cache: -cache -web

      a disabled check cannot return
        300 store=0 120 disable 30
        store: store
        store: -store

      a return after an acknowledgement
        store=0 web=0 60 acknowledge 45 store=1 web=1 75 store=0 web=0 120
        store: store web
        store: store web -store -web
      """
          .replace("FLAP", "store=0 web=0 105 store=1 web=1 75")
          .replace("SLOWLY", "store=0 web=0 120 store=1 web=1 210")
          .replace("QUICKLY", "store=0 120 store=1 60");

  private Cluster rules = RuleFiles.parse("shop.yaml", RULES, Map.of());
  private Instant now = Instant.parse("2026-01-01T12:00:00Z");
  private final InstantSource clock = () -> now;
  private final AlertmanagerModel alertmanager =
      new AlertmanagerModel(Routing.DOCUMENTED, Duration.ofSeconds(30), clock);
  private final SimulatedPage page =
      new SimulatedPage(this::answer, clock.withZone(ZoneOffset.UTC));
  private final Map<String, String> values = new HashMap<>();
  private final List<String> received = new ArrayList<>();
  private final List<ClusterStatus> shown = new ArrayList<>();

  static Stream<Arguments> stories() {
    return Stream.of(TABLE.split("\n\n", -1))
        .map(story -> story.lines().map(String::strip).toList())
        .map(lines -> Arguments.of(lines.get(0), lines.get(1), lines.subList(2, lines.size())));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("stories")
  void story_givesTheseNotifications(String name, String script, List<String> expected) {
    play("30 " + script);

    assertThat(received).filteredOn(line -> !line.startsWith("source")).isEqualTo(expected);
  }

  @Test
  void secondFault_staysAnIncidentOfItsOwn_andEndsWithItsRepair() {
    play("30 store=0 web=0 900 runs=0 180 runs=1 120");

    Timeline timeline =
        Timeline.of(
            rules, shown.stream().map(one -> one.scenario().snapshot()), Duration.ofMinutes(1));
    assertThat(timeline.causes()).containsExactly("store", "web");
    assertThat(timeline.incidents(Subject.cluster()).get(1).isOver()).isTrue();
  }

  @Test
  void secondFault_leavesTheCauseSilenced() {
    play("30 store=0 web=0 120 acknowledge 900 runs=0 60 restart 60");

    assertThat(alertmanager.firing())
        .filteredOn(alertmanager::isMuted)
        .extracting(alert -> alert.get("component"))
        .containsExactly("store");
  }

  @Test
  void symptomThatOutlastsItsCause_isNoLongerSilenced() {
    play("30 store=0 web=0 120 acknowledge 60 store=1 1200");

    assertThat(alertmanager.firing()).isNotEmpty().noneMatch(alertmanager::isMuted);
  }

  @Test
  void summary_namesTheFaultAndItsPlace_whileTheCheckPassesForAMoment() {
    play("30 probe=0 60 probe=1 15");

    assertThat(shown.get(shown.size() - 1).causes().get(0).sentence())
        .isEqualTo(
            "probe cannot reach the site on probe1; the check passes again, but not yet for long"
                + " enough.");
  }

  private void play(String script) {
    for (String word : script.split(" ", -1)) {
      switch (word) {
        case "acknowledge" ->
            assertThat(page.acknowledge("store", now.plusSeconds(7_200))).contains("store");
        case "maintain" -> page.maintain("store", false, now.plusSeconds(7_200));
        case "disable" ->
            rules =
                RuleFiles.parse(
                    "shop.yaml",
                    RULES + "override: { store/answers: { enabled: false } }\n",
                    Map.of());
        case "proxies-of-team" -> rules = ofOneTeam("proxy");
        case "two-teams" ->
            rules =
                RuleFiles.parse(
                    "shop.yaml",
                    RULES.replace("depends-on:", "labels: { team: shop }\n    depends-on:"),
                    Map.of());
        case "written" -> rules = withWrittenDependencies("{}");
        case "written-for-team" -> rules = withWrittenDependencies("{ team: shop }");
        case "second-store" -> rules = withSecondStore();
        case "end" -> page.endMaintenance();
        case "restart" -> {
          page.setRunning(false);
          page.setRunning(true);
        }
        default -> {
          String[] parts = word.split("=", 2);
          if (parts.length == 2) {
            values.put(parts[0], parts[1]);
          } else {
            for (int second = 0; second < Integer.parseInt(word); second += 15) {
              poll();
            }
          }
        }
      }
    }
  }

  private void poll() {
    now = now.plusSeconds(15);
    Map<Query, Answer> answers =
        rules.queries().stream().collect(Collectors.toMap(query -> query, this::samples));
    shown.add(page.poll(rules, new Snapshot(now, answers)));
    for (Notification one : alertmanager.flush()) {
      received.add(
          Stream.concat(
                  one.firing().stream().map(IncidentNotificationsTest::name).sorted(),
                  one.resolved().stream().map(alert -> "-" + name(alert)).sorted())
              .collect(
                  Collectors.joining(
                      " ", one.group().labels().get("service").replace("shop/", "") + ": ", "")));
    }
  }

  /** A question mark stands for a warning. */
  private static String name(Map<String, String> alert) {
    return alert.get("component") + (alert.get("severity").equals("warning") ? "?" : "");
  }

  private Answer samples(Query query) {
    String metric = query.text().replace("rate(", "").replace("[5m])", "");
    String given = values.getOrDefault(metric, "1");
    return given.equals("?")
        ? Answer.failed("timed out")
        : Answer.of(
            Sample.of(Labels.of(metric, "instance", metric + "1"), Integer.parseInt(given)));
  }

  private AlertmanagerApi.Reply answer(String method, String path, byte[] body) {
    AlertmanagerModel.Response response = alertmanager.answer(method, path, body);
    return new AlertmanagerApi.Reply(response.status(), response.body());
  }

  /** Returns the rules with a cache that web may need, and a warning of the store that hovers. */
  private static Cluster withSecondStore() {
    String more =
        """
              space: { query: space, healthy: value == 1, else: warning, hover: 6h }
          cache:
            checks:
              answers: { query: cache, healthy: value == 1, for: 1m }
          web:
            depends-on: { store: maybe, cache: maybe }
        """;
    return RuleFiles.parse(
        "shop.yaml", RULES.replace("  web:\n    depends-on: { store: maybe }\n", more), Map.of());
  }

  private static Cluster withWrittenDependencies(String labels) {
    String written = "labels: " + labels + "\n    depends-on: { store: soft }";
    return RuleFiles.parse(
        "shop.yaml", RULES.replace("depends-on: { store: maybe }", written), Map.of());
  }

  /** Returns the rules with a team, and with a kind for the users of the store. */
  private static Cluster ofOneTeam(String kind) {
    String text =
        RULES.replace(
            "depends-on:", "stack: shop\n    init: { kind: %s }\n    depends-on:".formatted(kind));
    return RuleFiles.parse("shop.yaml", text + "labels: { team: shop }\n", Map.of());
  }
}
