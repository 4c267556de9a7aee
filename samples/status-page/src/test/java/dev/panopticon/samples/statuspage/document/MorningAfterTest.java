package dev.panopticon.samples.statuspage.document;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.watch.Subject;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.samples.statuspage.SimulatedShop;
import dev.panopticon.samples.statuspage.archive.Alerting;
import dev.panopticon.samples.statuspage.archive.IncidentRepository.Incident;
import dev.panopticon.samples.statuspage.archive.MaintenanceRepository.Period;
import dev.panopticon.samples.statuspage.archive.MaintenanceRepository.Window;
import dev.panopticon.samples.statuspage.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Availability, reports of incidents, and the record of a check. */
class MorningAfterTest {
  private static final Instant APRIL = Instant.parse("2026-04-01T00:00:00Z");
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Duration DAY = Duration.ofDays(1);

  @TempDir Path folder;
  private SimulatedShop shop;

  @BeforeEach
  void open() throws IOException {
    shop = new SimulatedShop(folder, APRIL, DAY);
  }

  @AfterEach
  void close() {
    shop.close();
  }

  @Test
  void availability_ofAMonthWithAGapAMaintenanceAndAStandingWarning() {
    days(10, "disk");
    shop.play("disk", Duration.ofDays(3)); // the page is off
    days(5, "disk");
    shop.maintain("db", HOUR.multipliedBy(4));
    shop.play("disk", HOUR);
    shop.play("disk db 1", HOUR.multipliedBy(2));
    shop.play("disk", HOUR.multipliedBy(3));
    shop.play("disk db 0.3", HOUR);
    shop.play("disk backup", HOUR.multipliedBy(5));
    shop.play("blind", HOUR.multipliedBy(3));
    shop.play("disk 0.02", HOUR.multipliedBy(9));
    days(13, "disk");

    JsonNode months = availability(Subject.cluster(), "UTC");

    assertThat(months)
        .map(MorningAfterTest::hours)
        .containsExactly(
            "2026-05: served 24, failing 0, planned 0, unknown 0, unseen 0",
            "2026-04: served 642, failing 3, planned 2, unknown 3, unseen 72");
    assertThat(months.at("/1/share").asDouble()).isEqualTo(642 / 645.0);
    assertThat(months.at("/1/away").asLong()).isEqualTo(3 * HOUR.toSeconds());
    assertThat(months.at("/1/shareWithoutPlanned").asDouble()).isEqualTo(642 / 643.0);
    assertThat(hours(availability(Subject.component("backup"), "UTC").get(1)))
        .isEqualTo("2026-04: served 640, failing 5, planned 0, unknown 3, unseen 72");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          db 1      | db     | served 0, failing 1, planned 1
          db 1      | hosts  | served 0, failing 1, planned 0
          0.5       | backup | served 0, failing 1, planned 0
          db backup 1 | db   | served 0, failing 1, planned 0
          db        | db     | served 1, failing 0, planned 0
          db -1     | hosts  | served 0, failing 1, planned 0
          """)
  void availability_excusesOnlyWhatMaintenanceCaused(
      String faults, String maintained, String hours) {
    shop.maintain(maintained, DAY);
    shop.play(faults, HOUR);
    shop.play(faults, Duration.ZERO);

    assertThat(hours(availability(Subject.cluster(), "UTC").get(0))).contains(hours);
  }

  @Test
  void availability_ofAGapInAnOutageThatUsersDidNotNotice_isNotServed() {
    shop.play("backup", HOUR);
    shop.play("backup", Duration.ofDays(2));
    shop.play("backup", Duration.ofDays(2));

    assertThat(hours(availability(Subject.cluster(), "UTC").get(0)))
        .isEqualTo("2026-04: served 1, failing 0, planned 0, unknown 0, unseen 96");
  }

  @Test
  void availability_followsTheTimeZone_andHasNoShareWithoutARecord() {
    assertThat(availability(Subject.cluster(), "UTC").at("/0/share").isNull()).isTrue();
    shop.play("db 1", HOUR.multipliedBy(6));
    shop.play("", Duration.ZERO);

    assertThat(availability(Subject.cluster(), "America/New_York"))
        .map(MorningAfterTest::hours)
        .containsExactly(
            "2026-04: served 0, failing 2, planned 0, unknown 0, unseen 0",
            "2026-03: served 0, failing 4, planned 0, unknown 0, unseen 739");
  }

  @Test
  void report_listsOnlyTheEventsOfItsIncident() {
    shop.play(", backup disk, backup disk, backup disk, disk, disk, disk, disk, ");

    assertThat(incident("backup").path("events").findValuesAsString("sentence"))
        .containsExactly("Backups have failed.", "Backups is healthy again.");
    assertThat(incident("hosts").path("events").findValuesAsString("sentence"))
        .containsExactly("Hosts run out of disk.", "Hosts is healthy again.");
  }

  @Test
  void markdown_hasTheWholeStory_andKeepsTextAsText() {
    shop.alerting = Alerting.impossible("");
    shop.play("");
    shop.release("db", "16.1", "16.2_rc");
    shop.play("db 0.2");
    shop.alerting = new Alerting(Map.of("db", APRIL.plusSeconds(61)), Map.of(), "");
    Period period = new Period(shop.now, shop.now.plus(HOUR));
    String comment = "*a* [b](https://x.org) <i> `c`\n# www.x.org @all";
    shop.archive
        .maintenance()
        .add(new Window(0, Optional.of("hosts"), Optional.empty(), period, "a_b", comment), "a_b");
    shop.play("db 0.6, db 0.4, ");

    assertThat(
            incident("db")
                .path("markdown")
                .valueStream()
                .map(JsonNode::asString)
                .collect(Collectors.joining("\n", "", "\n")))
        .isEqualTo(
            """
            ## Incident 20260401-000100 in Shop

            - **Cause:** Orders DB has no primary
            - **Worst rating:** critical
            - **Start:** 2026-04-01 00:01:00 UTC
            - **End:** 2026-04-01 00:04:00 UTC, after 3 min
            - **What users got:** At worst, 60 % of the requests to web fail.
            - **What changed:** db was updated from 16.1 to 16.2\\_rc, 40 s earlier.
            - **Alert:** Alertmanager accepted it at 2026-04-01 00:01:01 UTC, 1 s after the start.

            ### Timeline

            - **2026-04-01 00:01:00 UTC:** Orders DB has no primary.
            - **2026-04-01 00:02:00 UTC:** a\\_b began maintenance of Hosts: “\\*a\\* \\[b\\](https\\://x.org) \\<i\\> \\`c\\`\\\\u000a\\# www\\.x.org \\@all”.
            - **2026-04-01 00:04:00 UTC:** Orders DB is healthy again.
            """);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          backup, backup      | backup | Served in every poll.
          backup -1, backup   | backup | Not measured, for all or part of the time.
          disk, disk 0.5      | hosts  | Users were affected at the same time, by another cause.
          0.03, 0.5, 0.2      | web    | At worst, 50 % of the requests to web fail.
          """)
  void report_saysWhatUsersGot(String rounds, String cause, String users) {
    shop.play(rounds);

    assertThat(incident(cause).path("users").asString()).isEqualTo(users);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          no server   | None from this page. The page had no Alertmanager.
          maintenance | None from this page. The cause was in maintenance.
          refused     | None from this page. The delivery failed.
          other       | None. It ended before a new alert was sent.
          earlier     | None. It ended before a new alert was sent.
          late        | Alertmanager accepted it at 2026-04-01T00:01:30Z, 30 s after the start.
          silenced    | Alertmanager accepted it at 2026-04-01T00:01:30Z, 30 s after the start. A silence by bob muted it.
          """)
  void report_saysWhenItWasAlerted_orWhyNot(String what, String alert) {
    Instant sent = APRIL.plusSeconds(90);
    shop.alerting =
        switch (what) {
          case "no server" -> Alerting.NONE;
          case "refused", "late" -> Alerting.impossible("The delivery failed.");
          default -> Alerting.impossible("");
        };
    shop.maintain(what.equals("maintenance") ? "db" : "hosts", DAY);
    shop.play(", db");
    shop.alerting =
        switch (what) {
          case "other" -> new Alerting(Map.of("hosts", sent), Map.of(), "");
          case "earlier" -> new Alerting(Map.of("db", APRIL), Map.of(), "");
          case "late" -> new Alerting(Map.of("db", sent), Map.of(), "");
          case "silenced" -> new Alerting(Map.of("db", sent), Map.of("db", "bob"), "");
          default -> Alerting.impossible("");
        };
    shop.play("");

    assertThat(incident("db").path("alert").asString()).isEqualTo(alert);
  }

  @ParameterizedTest
  @CsvSource({
    "db, 60, 20260401-000100",
    "web, 70, 20260401-000100",
    "db, 30, 20260401-000100",
    "db, 200, 20260401-000400",
    "hosts, 70, 20260401-000000",
    "db, 400, ''",
    "backup, 60, ''"
  })
  void alert_leadsToItsIncident(String component, int start, String id) {
    shop.play("disk, disk db 1, disk db 1, , db, ");

    assertThat(
            shop.archive
                .incidents()
                .ofAlert(component, APRIL.plusSeconds(start))
                .map(Incident::id)
                .orElse(""))
        .isEqualTo(id);
  }

  @Test
  void fired_countsAFaultOnce_andOnlyWithinThirtyDays() {
    shop.play("0.5, ");
    shop.now = shop.now.plus(Duration.ofDays(31));
    shop.play(", 0.03, 0.5, blind, 0.5, 0.03, , blind, , 0.03, ");

    JsonNode fired =
        json(HistoryDocument.fired(shop.archive, Subject.check("web", "requests"), shop.now));

    assertThat(fired)
        .hasToString("{\"days\":30,\"times\":2,\"critical\":1,\"length\":300,\"observed\":600}");
  }

  @Test
  void tuning_namesTheParameterAndItsLine() throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("c.yaml"),
            """
            panopticon: 1
            cluster: c
            include:
              - file: classpath:http-service.yaml
                as: api
                with:
                  http_job: api
                  http_instances: 2
                  http_errors_warning: 0.1
            """);

    List<String> settings =
        CheckTuning.read(RuleFiles.explain(file, Map.of())).get("api/errors").stream()
            .map(MorningAfterTest::json)
            .map(one ->
                "%s %s=%s %s"
                    .formatted(
                        one.path("key").asString(),
                        one.path("parameter").asString(),
                        one.path("value").asString(),
                        (one.path("include").asString().isEmpty()
                                ? one.path("origin")
                                : one.path("include"))
                            .asString()
                            .replace(file.toString(), "c.yaml")))
            .toList();

    assertThat(settings)
        .contains(
            "healthy http_errors_healthy=0.01 c.yaml:4",
            "warning http_errors_warning=0.1 c.yaml:9",
            "voters http_instances=2 c.yaml:8",
            "combine http_needed=1 c.yaml:4");
  }

  private void days(int count, String faults) {
    for (int day = 0; day < count; day++) {
      shop.play(faults, DAY);
    }
  }

  private JsonNode availability(Subject subject, String zone) {
    return json(Availability.of(shop.archive, subject, ZoneId.of(zone), shop.now)).path("months");
  }

  private static String hours(JsonNode month) {
    return Stream.of("served", "failing", "planned", "unknown", "unseen")
        .map(name -> name + " " + month.path(name).asLong() / HOUR.toSeconds())
        .collect(Collectors.joining(", ", month.path("month").asString() + ": ", ""));
  }

  private JsonNode incident(String cause) {
    Incident incident =
        shop.archive.incidents().since(APRIL).stream()
            .filter(one -> one.peak().rootCauses().equals(List.of(cause)))
            .findFirst()
            .orElseThrow();
    return json(
        IncidentReport.of(shop.archive, shop.last.status(), incident, shop.now, Optional.empty()));
  }

  private static JsonNode json(JsonObject document) {
    return JsonMapper.shared().readTree(document.print());
  }
}
