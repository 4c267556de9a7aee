package dev.panopticon.samples.statuspage.pager;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.incident.Incident;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.IncidentEvent;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.TrackerState;
import dev.panopticon.prometheus.internal.alerting.AlertmanagerApi;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.json.TrackerStateJson;
import dev.panopticon.samples.statuspage.SimulatedPage;
import dev.panopticon.testing.TestSize;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Plays each story to a tracker and to the status page, which must have the same incidents and
 * pages. In a script, a number lets that many minutes pass, and {@code name=1} makes something
 * fail.
 */
class BadNightsTest {
  private static final String RULES =
      """
      panopticon: 1
      cluster: shop
      for: 1m
      voters: 1
      components:
        db: { jobs: db, voters: 3 }
        shop:
          depends-on: { db: hard }
          checks:
            orders: { query: orders, by: [], symptom: true, healthy: value == 0 }
        web:
          jobs: web
          checks:
            errors: { query: errors, by: [], means: requests, unit: ratio, symptom: true, healthy: value < 0.05, warning: value < 0.1, recover-for: 1m }
            disk: { query: disk, by: [], healthy: value == 0 }
        ledger:
          jobs: ledger
          checks:
            works: { query: 'broken{job="ledger"}', healthy: value == 0 }
      """;

  private static final Cluster SHOP = RuleFiles.parse("shop.yaml", RULES, Map.of());

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          it returns all night         | TWICE db=1 3 ack:db db=0 15 TWICE restart TWICE | db, db, db
          nobody acknowledges it       | TWICE TWICE                                     | db, db, db, db
          acknowledged too early       | db=1 3 db=0 15 db=1 3 ack:db db=0 15 db=1 3     | db, db, db
          it stays                     | TWICE db=1 3 ack:db db=0 15 db=1 6              | db, db, db, db LASTING
          it stays unacknowledged      | TWICE db=1 20                                   | db, db, db, db LASTING
          it stays after one brief one | db=1 3 db=0 15 db=1 20                          | db, db
          it grows step by step        | TWICE db=1 3 ack:db db=0 15 db=1 4 db=0 15 db=1 5.5 | db, db, db, db LASTING
          its pauses all but end       | TWICE db=1 3 ack:db db=0 15 db=1 3 db=0 1 db=1 3 db=0 1 db=1 3 db=0 1 db=1 3 | db, db, db, db LASTING
          it returns after a long calm | TWICE db=1 3 ack:db db=0 35 db=1 3              | db, db, db, db
          the time runs out in a pause | TWICE db=1 3 ack:db:10 db=0 15 db=1 3           | db, db, db, db
          longer outages return        | db=1 7 db=0 9 db=1 7 db=0 9 db=1 2 ack:db 5 db=0 9 db=1 8 | db, db, db
          long outages, good samples   | FLAKY errors=0 0.5 FLAKY errors=0 15 FLAKY errors=0 0.5 FLAKY errors=0 15 errors=1 3 ack:web 6 | web, web, web
          they are not expected back   | FLAKY errors=0 0.5 FLAKY errors=0 15 FLAKY errors=0 0.5 FLAKY errors=0 15 errors=1 3 ack:web errors=0 15 errors=1 3 | web, web, web, web
          brief ones, good samples     | FLAKY errors=0 15 FLAKY errors=0 15 errors=1 3 ack:web 6 | web, web, web, web LASTING
          errors rise and fall         | ERRORS ERRORS errors=0.2 3 ack:web errors=0 15 ERRORS ERRORS | web, web, web
          they return much worse       | ERRORS ERRORS errors=0.2 3 ack:web errors=0 15 errors=1 2 | web, web, web, web/2
          another fault in a pause     | ERRORS ERRORS errors=0.2 3 ack:web errors=0 15 disk=1 2 | web, web, web, web/2
          renewed after a restart      | db=1 3 ack:db:5 1 restart 1 ack:db:10 8         | db
          the renewal runs out         | db=1 3 ack:db:5 1 restart 1 ack:db:10 12        | db, db ACKNOWLEDGEMENT_ENDED
          taken back in a pause        | TWICE db=1 3 ack:db db=0 5 restart 1 unack 5 db=1 3 | db, db, db, db
          in its second pause          | db=1 2 db=0 1 db=1 2 db=0 1 ack:db 2 db=1 2     | db
          only a warning was seen      | TWICE db@1=1 2 ack:db:5 db=1 3.5 db=0 5         | db, db, db
          the same, and it stays       | TWICE db@1=1 2 ack:db:5 db=1 8                  | db, db, db, db LASTING
          repaired at once, then back  | db=1 2 ack:db db=0 1 db=1 2                     | db, db RELAPSE
          one good sample              | errors=1 3 ack:web errors=0 0.5 errors=1 5      | web
          a further instance           | db@1=1 db@2=1 3 ack:db db@1=0 db@3=1 3              | db, db ACKNOWLEDGEMENT_ENDED
          two restarts in vain         | broken=1 8 ledger=1 2 ledger=0 8 ledger=1 2 ledger=0 8 | ledger
          the same, acknowledged       | broken=1 3 ack:ledger ledger=1 2 ledger=0 8 ledger=1 2 ledger=0 8 | ledger
          it does not start again      | broken=1 8 ledger=1 6                           | ledger, ledger/2
          a crash loop is no restart   | broken=1 8 ledger=1 4 ledger=0 1 ledger=1 4 ledger=0 1 ledger=1 4 ledger=0 1 ledger=1 4 | ledger, ledger/2
          a long stop, all failed      | errors=1 8 ack:web web=1 15 web=0 5             | web
          a stop, some failed          | errors=0.2 8 web=1 2                            | web, web/2
          a stop with a full disk      | disk=1 8 web=1 2                                | web, web/2
          far more than acknowledged   | errors=0.12 5 ack:web 5 errors=0.7 9            | web, web ACKNOWLEDGEMENT_ENDED
          the same, in small steps     | errors=0.12 5 ack:web errors=0.22 2 errors=0.32 2 restart errors=0.42 2 | web, web ACKNOWLEDGEMENT_ENDED
          more, acknowledged again     | errors=0.12 5 ack:web 2 errors=0.6 3 ack:web 9  | web, web ACKNOWLEDGEMENT_ENDED
          more, and later all          | errors=0.12 5 ack:web 2 errors=0.6 3 ack:web 3 errors=1 3 | web, web ACKNOWLEDGEMENT_ENDED, web TOTAL
          back to what had paged       | errors=0.6 5 errors=0.12 2 ack:web 2 errors=0.6 3 | web, web ACKNOWLEDGEMENT_ENDED
          a little more                | errors=0.12 5 ack:web 2 errors=0.3 9            | web
          the share varies             | errors=0.4 5 ack:web errors=0.2 2 errors=0.6 2 errors=0.2 2 errors=0.6 2 | web
          more, then acknowledged      | errors=0.12 5 errors=0.6 2 ack:web 9            | web
          a warning becomes an outage  | errors=0.08 5 ack:web 5 errors=0.7 9            | web
          """)
  void story_givesThesePages(String name, String script, String expected) {
    Night night = new Night(SHOP).play(script);

    assertThat(String.join(", ", night.reasons)).isEqualTo(expected);
    assertThat(night.ofPage).isEqualTo(night.ofLibrary);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          it comes and goes         | errors=0.4 3 ack:web PROBES PROBES restart PROBES | false
          it had failed before      | errors=0.4 probe=1 3 ack:web probe=0 2 PROBES PROBES | false
          it stays down             | errors=0.4 3 ack:web PROBES probe=1 6             | true
          too few requests fail     | errors=0.12 3 ack:web 6 probe=1 2                 | true
          the requests are repaired | errors=0.4 3 ack:web 6 errors=0 probe=1 3         | true
          """)
  void probeOfAnAcknowledgedService_pagesOnlyIfItShowsMore(
      String name, String script, boolean pages) {
    String check = "reachable: { query: probe_success, symptom: true, healthy: value == 1 }";
    String withOwnProbe = RULES.replace("      disk:", "      " + check + "\n      disk:");
    String[] halves = script.split(" ack:web ", -1);
    for (String rules :
        List.of(withOwnProbe, RULES + probe("hard", ""), RULES + probe("maybe", ""))) {
      Night night = new Night(RuleFiles.parse("shop.yaml", rules, Map.of())).play(halves[0]);
      night.ofPage.clear();
      night.ofLibrary.clear();
      // A further incident of a component ends its silence, which only the status page has.
      night.hasSameAlerts = !pages;

      night.play("ack:web " + halves[1]);

      assertThat(!night.ofPage.isEmpty()).as(rules + night.ofPage).isEqualTo(pages);
      assertThat(!night.ofLibrary.isEmpty()).as(rules + night.ofLibrary).isEqualTo(pages);
    }
  }

  @Test
  void probeOfAnotherTeam_pagesAlthoughTheServiceIsAcknowledged() {
    Night night =
        new Night(RuleFiles.parse("shop.yaml", RULES + probe("hard", "team: edge"), Map.of()))
            .play("errors=0.4 3 ack:web 6 probe=1 2");

    assertThat(night.ofPage).hasSize(2).isEqualTo(night.ofLibrary);
  }

  private static String probe(String link, String labels) {
    return """
      probes:
        extends: classpath:blackbox.yaml
        with: { probe_targets: 1 }
        depends-on: { web: %s }
        labels: { %s }
    """
        .formatted(link, labels);
  }

  @Test
  void acknowledgedReturns_withAFlappingWindow_pageThreeTimes_andTheMessageCountsThem() {
    Night night =
        new Night(RuleFiles.parse("shop.yaml", RULES + "flapping: 1h\n", Map.of()))
            .play("db=1 3 ack:db db=0 12 ".repeat(3) + "TWICE TWICE");

    assertThat(night.ofPage).hasSize(3).isEqualTo(night.ofLibrary);
    assertThat(night.lastMessage)
        .contains("The check db/up has been part of 2 other pages in the last 6 hours.");
  }

  @Test
  void endedOutage_isForgottenAfterSixHours() {
    Night night = new Night(SHOP).play("db=1 3 db=0 9");
    night.now = night.now.plus(Duration.ofHours(6));

    assertThat(night.play("1").state.incidents()).isEmpty();
  }

  @Test
  void randomStories_pageAlike() {
    List<String> words =
        List.of(
            "db=1 2",
            "db=0 1",
            "db=0 8",
            "db=1 2 db=0 1",
            "db@1=1 2",
            "db@1=0",
            "ack:db",
            "ack:db:5",
            "errors=0.2 2",
            "errors=1 2",
            "errors=0 0.5",
            "errors=0 3",
            "ack:web",
            "ack:web:5",
            "5");
    SoftAssertions softly = new SoftAssertions();
    for (int seed = 0; seed < Integer.getInteger("stories", TestSize.of(60)); seed++) {
      String script =
          new SplittableRandom(seed)
              .ints(16, 0, words.size())
              .mapToObj(words::get)
              .collect(Collectors.joining(" "));
      softly.check(() -> {
        Night night = new Night(SHOP).play(script);
        assertThat(night.ofPage).as(script).isEqualTo(night.ofLibrary);
      });
    }
    softly.assertAll();
  }

  @ParameterizedTest
  @CsvSource({"0, 1, 1", "0.5, 1, 5", "0, 2, 2", "0, 15, 30"})
  void thirtyServices_keepTheirAlerts_inFewGroups(String minutesApart, int teams, int groups) {
    String rules =
        RULES + forEachService("  svc%1$d: { jobs: svc%1$d, labels: { team: t%2$d } }\n", teams);
    Night night =
        new Night(RuleFiles.parse("shop.yaml", rules, Map.of()))
            .play(forEachService("svc%d=1 " + minutesApart + " ", teams) + "2 restart 1");

    assertThat(night.ofPage).hasSize(30).isEqualTo(night.ofLibrary);
    assertThat(night.told)
        .allSatisfy(
            alert -> assertThat(alert).containsEntry("service", "shop/" + alert.get("component")));
    assertThat(night.told.stream().map(Night::group).distinct()).hasSize(groups);
  }

  private static String forEachService(String format, int teams) {
    return IntStream.range(0, 30)
        .mapToObj(i -> format.formatted(i, i % teams))
        .collect(Collectors.joining());
  }

  private static final class Night {
    /** The time, group and component of each page. */
    final Set<String> ofLibrary = new TreeSet<>();

    final Set<String> ofPage = new TreeSet<>();
    final List<String> reasons = new ArrayList<>();
    List<Map<String, String>> told = List.of();
    String lastMessage = "";
    boolean hasSameAlerts = true;
    TrackerState state = TrackerState.empty();
    Instant now = Instant.parse("2026-01-01T00:00:00Z");

    private final List<String> played = new ArrayList<>();
    private final Cluster rules;
    private final Map<String, Double> values = new HashMap<>();
    private final InstantSource clock = () -> now;
    private final AlertmanagerModel alertmanager =
        new AlertmanagerModel(Routing.DOCUMENTED, Duration.ofSeconds(30), clock);
    private final SimulatedPage page =
        new SimulatedPage(this::answer, clock.withZone(ZoneOffset.UTC));
    private final StormRule storms = new StormRule();

    Night(Cluster rules) {
      this.rules = rules;
      poll();
    }

    Night play(String script) {
      String whole =
          script
              .replace("TWICE", "db=1 3 db=0 15 db=1 3 db=0 15")
              .replace("PROBES", "probe=1 2 probe=0 1 probe=1 3 probe=0 9 probe=1 1.5 probe=0 4")
              .replace("FLAKY", "errors=1 2 errors=0 0.5 errors=1 2 errors=0 0.5 errors=1 2")
              .replace("ERRORS", "errors=0.07 1.5 errors=0.2 3 errors=0 15");
      for (String word : whole.split(" ", -1)) {
        played.add(word);
        String[] parts = word.split("[=:]", -1);
        if (word.contains("=")) {
          values.put(parts[0], Double.valueOf(parts[1]));
        } else if (parts[0].equals("ack")) {
          acknowledge(
              parts[1],
              now.plus(Duration.ofMinutes(parts.length > 2 ? Long.parseLong(parts[2]) : 480)));
        } else if (word.equals("unack")) {
          takeBackAcknowledgements();
        } else if (word.equals("restart")) {
          page.setRunning(false);
          page.setRunning(true);
          TrackerState saved = TrackerStateJson.read(TrackerStateJson.print(state));
          assertThat(saved).isEqualTo(state);
        } else {
          IntStream.range(0, (int) (2 * Double.parseDouble(word))).forEach(any -> poll());
        }
      }
      return this;
    }

    private void acknowledge(String component, Instant until) {
      for (Incident incident : state.incidents()) {
        if (incident.cause().equals(component)
            && !incident.alerts().isEmpty()
            && !page.acknowledge(component, until).isEmpty()) {
          state = state.acknowledgedIncident(incident.id(), "Ann", until);
        }
      }
    }

    private void takeBackAcknowledgements() {
      page.takeBackAcknowledgements();
      for (Incident incident : state.incidents()) {
        if (incident.assignee().isPresent()) {
          state = state.acknowledgedIncident(incident.id(), "Ann", now);
        }
      }
    }

    private void poll() {
      now = now.plusSeconds(30);
      Snapshot snapshot =
          RecordedSamples.of(SampleText.parse(samples()), now).fetch(rules.queries());
      Round round = state.step(rules, snapshot).orElseThrow();
      state = round.state();
      round.incidentEvents().stream()
          .filter(one ->
              one.kind() == IncidentEvent.Kind.OPENED || one.kind() == IncidentEvent.Kind.WORSE)
          .forEach(this::receive);
      page.poll(rules, snapshot);
      if (hasSameAlerts) {
        assertThat(alertsByIncident(page.incidents()))
            .as("at %s of %s", now, played)
            .isEqualTo(alertsByIncident(state.incidents()));
      }
      alertmanager.flush();
      storms.check(alertmanager.firing(), now);
      for (Map<String, String> alert : alertmanager.firing()) {
        if (alert.get("severity").equals("critical")
            && !alertmanager.isMuted(alert)
            && !told.contains(alert)) {
          ofPage.add(now + " " + group(alert) + " " + alert.get("component"));
        }
      }
      told = alertmanager.firing();
    }

    private static Map<String, List<Incident.Alert>> alertsByIncident(List<Incident> incidents) {
      return incidents.stream()
          .filter(Incident::isOpen)
          .collect(Collectors.toMap(Incident::id, Incident::alerts));
    }

    private void receive(IncidentEvent event) {
      for (Incident.Alert alert : event.alerts()) {
        if (alert.severity() == Rating.CRITICAL) {
          ofLibrary.add(now + " " + alert.group().name() + " " + alert.component());
          reasons.add(
              alert.group().name()
                  + (alert.reason() == Incident.Reason.NEW_FAILURE ? "" : " " + alert.reason()));
          lastMessage = event.message();
        }
      }
    }

    static String group(Map<String, String> alert) {
      return alert.getOrDefault("alert_storm", alert.get("service").replace("shop/", ""));
    }

    private String samples() {
      StringBuilder text =
          new StringBuilder(
              "orders %s\nerrors %s\ndisk %s\n"
                  .formatted(value("db"), value("errors"), value("disk")));
      String address = "{job=\"blackbox\",instance=\"https://shop.example.org\"} ";
      text.append("up" + address + "1\nprobe_duration_seconds" + address + "0.1\n");
      text.append("probe_success" + address + (1 - value("probe")) + "\n");
      for (Component component : rules.components()) {
        String job = component.id();
        for (int node = 1; node <= (job.equals("db") ? 3 : 1); node++) {
          text.append(
              "up{job=\"%s\",instance=\"%s-%d:80\"} %s\n"
                  .formatted(job, job, node, 1 - Math.max(value(job), value(job + "@" + node))));
        }
      }
      if (value("ledger") == 0) {
        text.append("broken{job=\"ledger\",instance=\"ledger-1:80\"} ").append(value("broken"));
      }
      return text.toString();
    }

    private double value(String name) {
      return values.getOrDefault(name, 0.0);
    }

    private AlertmanagerApi.Reply answer(String method, String path, byte[] body) {
      AlertmanagerModel.Response response = alertmanager.answer(method, path, body);
      return new AlertmanagerApi.Reply(response.status(), response.body());
    }
  }
}
