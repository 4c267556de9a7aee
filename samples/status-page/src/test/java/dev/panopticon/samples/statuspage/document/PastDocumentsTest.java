package dev.panopticon.samples.statuspage.document;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.StatusTracker;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.samples.statuspage.archive.Archive;
import dev.panopticon.samples.statuspage.json.JsonObject;
import dev.panopticon.samples.statuspage.summary.Summary;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The documents that are made from the history. A round is written as the answers for db, cache and
 * web: 1 is healthy, 2 a warning, 0 critical, x a failed query, n no data, and _ no series.
 */
class PastDocumentsTest {
  private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");
  private static final List<String> QUERIES = List.of("db", "cache", "web");
  private static final String RULES =
      """
      panopticon: 1
      cluster: shop
      by: []
      components:
        db:
          checks: { c: { query: db, unit: ratio, healthy: value == 1, warning: value == 2 } }
        cache:
          checks: { c: { query: cache, healthy: value == 1, warning: value == 2, unknown-grace: 90s } }
        web:
          depends-on: { cache: soft }
          checks: { c: { query: web, healthy: value == 1, warning: value == 2, recover-for: 2m } }
        api: { depends-on: { db: hard } }
        reports: { depends-on: { db: soft } }
      """;

  private final StatusTracker tracker = StatusTracker.create();
  private Cluster cluster;
  private Archive archive;
  private Instant now = NOON;

  @BeforeEach
  void open(@TempDir Path folder) throws IOException {
    cluster = RuleFiles.load(Files.writeString(folder.resolve("shop.yaml"), RULES), Map.of());
    InstantSource time = () -> now;
    archive = Archive.open(folder, "shop", Duration.ofDays(10), time.withZone(ZoneOffset.UTC));
  }

  @AfterEach
  void close() {
    archive.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          111 011 111                             | db     | db api reports | ''
          111 011 xxx xxx xxx 011 011 011 011 111 | db     | db api reports | cache web
          111 011 nnn nnn nnn 011 111 111 111 111 | db     | db api reports | cache web
          111 211 xxx xxx xxx 211 111 111 111 111 | db     | db api         | cache web reports
          111 xxx xxx xxx 111 111 111 111         | source | ''             | db cache web api reports
          111 xxx xxx xxx 011 111 111 111         | db     | db api reports | ''
          111 x11 x12 x12 111 111 111 111         | web    | web            | db api reports
          111 011 01_ 01_ 111 111 111 111         | db     | db api reports | ''
          111 011 01_ 01_ 111 111 111 111         | web    | web            | ''
          111 011 xxx xxx 01_ 01_ 111 111 111 111 | db     | db api reports | cache
          112 012 112                             | db     | db api reports | ''
          """)
  void incident_listsOnlyWhatWasInTrouble(
      String rounds, String cause, String affected, String withoutData) {
    play(rounds);

    JsonNode incident = incident(cause);
    assertThat(incident.path("components").valueStream().map(one -> one.path("id").asString()))
        .containsExactlyInAnyOrder(words(affected));
    assertThat(incident.path("withoutData").valueStream().map(JsonNode::asString))
        .containsExactlyInAnyOrder(words(withoutData));
  }

  @Test
  void incident_hasTheDecidingValues_andAGraphOfItsTime() {
    play("111 111 211 011 011 111");

    JsonNode check = incident("db").path("check");
    assertThat(check.at("/lines/0/points").valueStream().map(point -> point.get(1).asInt()))
        .containsExactly(2, 0, 0, 1);
    assertThat(check.at("/bands/warning").asString()).isEqualTo("value == 2");
    assertThat(check.path("unit").asString()).isEqualTo("ratio");
    assertThat(check.at("/queries/0/link").asString())
        .isEqualTo(
            "http://prometheus.example.org/graph?g0.expr=db&g0.tab=0&g0.range_input=13m"
                + "&g0.end_input=2026-01-01%2012%3A11%3A00"
                + "&g0.moment_input=2026-01-01%2012%3A11%3A00");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          111 111 xxx xxx xxx | 12:03 healthy: db healthy, cache healthy, web healthy, api healthy, reports healthy
          111 011 xxx xxx xxx | 12:03 critical: db critical, cache healthy, web healthy, api critical, reports warning
          111 121 nnn nnn nnn | 12:03 warning: db healthy, cache warning, web healthy, api healthy, reports healthy
          111 x11 x01 xxx xxx xxx | 12:04 critical: db unknown, cache critical, web warning, api unknown, reports warning
          111 111 x11 xxx xxx xxx | 12:03 healthy: db healthy, cache healthy, web healthy, api healthy, reports healthy
          xxx xxx             | ''
          111 xxx xxx xxx 111 | ''
          """)
  void lastKnown_isFromBeforeTheGap(String rounds, String expected) {
    Optional<JsonNode> known =
        LastKnownDocument.of(play(rounds), archive).map(PastDocumentsTest::json);

    assertThat(known.map(PastDocumentsTest::describe).orElse("")).isEqualTo(expected);
  }

  @Test
  void healthyTime_countsNeitherUnknownNorUnrecordedTimeAsHealthy() {
    play("111 111 111 011 111", Duration.ofDays(10));
    now = now.plus(Duration.ofDays(20));
    play("111 111 111 xxx 111", Duration.ofDays(5));

    List<JsonNode> shares =
        HealthyTime.of(archive, "db", now).stream().map(PastDocumentsTest::json).toList();
    assertThat(shares)
        .map(one -> one.path("share").asDouble())
        .containsExactly(15 / 20.0, 45 / 60.0);
    assertThat(shares).map(one -> one.path("observed").asLong() / 86_400).containsExactly(20L, 60L);
    assertThat(shares).map(one -> one.path("unknown").asLong() / 86_400).containsExactly(5L, 5L);
    assertThat(json(HealthyTime.of(archive, "new", now).get(0)).path("share").isNull()).isTrue();
  }

  @Test
  void faultThatLeftTheRules_isNoRecovery() {
    play("111 110");
    cluster =
        Cluster.of(
            "shop", cluster.components().stream().filter(one -> !one.id().equals("web")).toList());
    play("110 110");

    assertThat(incident("web").path("removed")).hasToString("[\"web\"]");
    assertThat(HistoryDocument.transitions(archive, NOON, "").print())
        .contains("removed from the rules");
  }

  @ParameterizedTest
  @CsvSource({"011, 201", "021, 100"})
  void incidents_beyondOnePage_areAllListedOnce(String faults, int times) {
    // A fault that returns within minutes would continue its incident.
    play(
        ((faults + " 111 ").repeat(times) + (times == 100 ? "011" : "")).strip(),
        Duration.ofMinutes(6));

    List<String> ids = new ArrayList<>();
    List<Boolean> more = new ArrayList<>();
    Optional<Instant> before = Optional.empty();
    for (int page = 0; page < 2; page++) {
      JsonNode listed = json(IncidentDocument.of(archive, "shop", NOON, before, now));
      more.add(listed.path("more").asBoolean());
      for (JsonNode one : listed.path("incidents")) {
        ids.add(one.path("id").asString());
        before = Optional.of(Instant.parse(one.path("from").asString()));
      }
    }
    assertThat(more).containsExactly(true, false);
    assertThat(ids).hasSize(201).doesNotHaveDuplicates();
  }

  private Summary play(String rounds) {
    return play(rounds, Duration.ofMinutes(1));
  }

  private Summary play(String rounds, Duration apart) {
    Summary last = null;
    for (String round : words(rounds)) {
      now = now.plus(apart);
      Map<Query, Answer> answers = new HashMap<>();
      for (int place = 0; place < QUERIES.size(); place++) {
        answers.put(Query.of(QUERIES.get(place)), answer(round.charAt(place)));
      }
      last =
          new Summary(
              tracker.track(cluster, new Snapshot(now, answers)).orElseThrow(), "Prometheus");
      archive.accept(last);
    }
    return last;
  }

  private static Answer answer(char letter) {
    return switch (letter) {
      case 'x' -> Answer.failed("refused");
      case 'n' -> Answer.noData("no series");
      case '_' -> Answer.of();
      default -> Answer.of(Sample.of(Labels.of("m"), letter - '0'));
    };
  }

  private JsonNode incident(String cause) {
    var incident =
        archive.incidents().since(NOON).stream()
            .filter(one -> one.peak().rootCauses().equals(List.of(cause)))
            .findFirst()
            .orElseThrow();
    URI graphs = URI.create("http://me:secret@prometheus.example.org/");
    return json(
        IncidentReport.of(
            archive,
            cluster.evaluate(new Snapshot(now, Map.of())),
            incident,
            now,
            Optional.of(graphs)));
  }

  private static String describe(JsonNode known) {
    return known.path("at").asString().substring(11, 16)
        + " "
        + known.path("rating").asString()
        + known
            .path("components")
            .valueStream()
            .map(one -> one.path("id").asString() + " " + one.path("rating").asString())
            .collect(Collectors.joining(", ", ": ", ""));
  }

  private static String[] words(String text) {
    return text.isEmpty() ? new String[0] : text.split(" +");
  }

  private static JsonNode json(JsonObject document) {
    return JsonMapper.shared().readTree(document.print());
  }
}
