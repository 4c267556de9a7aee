package dev.panopticon.samples.statuspage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.testing.Polling;
import dev.panopticon.testing.Released;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Scripts and programs that use a released page keep working, and what it stored is kept. */
class ReleasedPageTest {
  private static final Path FOLDER = Path.of("src", "test", "resources", "released");

  /** Matches the column of options only: a wrapped description can also start with an option. */
  private static final Pattern OPTION = Pattern.compile("(?m)^ {2,6}(?:-\\w, +)?(--[a-z-]+=?)");

  private static final Pattern EXIT_CODE = Pattern.compile("(?m)^  (\\d+) +\\S");
  private static final Pattern METRIC = Pattern.compile("(?m)^# TYPE (\\w+ \\w+)");

  /** When the released page stored its data; it forgets after some months. */
  private static final Instant STORED = Instant.parse("2026-12-21T06:05:00Z");

  @TempDir Path data;

  @Test
  void page_keepsOptionsAndExitCodes() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    PrintStream stream = new PrintStream(out, true, UTF_8);
    Main.run(stream, stream, "--help");
    String help = out.toString(UTF_8);

    List<String> items = new ArrayList<>();
    OPTION.matcher(help).results().forEach(option -> items.add(option.group(1)));
    EXIT_CODE.matcher(help).results().forEach(code -> items.add("ends with " + code.group(1)));
    Released.assertNothingMissing("command-line.txt", items);
  }

  /** Some fields appear only after several rounds, so the page is read until it has them all. */
  @Test
  void page_keepsRequestsFieldsAndMetrics() throws Exception {
    try (RunningPage page = RunningPage.start(data, "leader-lost")) {
      page.awaitRating("critical");
      page.awaitJson("incidents", json -> !json.path("incidents").isEmpty());
      List<String> changes = acknowledgeAndMaintain(page);

      Polling.await()
          .untilAsserted(() -> {
            List<String> items = readAll(page);
            items.addAll(changes);
            Released.assertNothingMissing("http.txt", items);
          });
    }
  }

  private static List<String> acknowledgeAndMaintain(RunningPage page) throws Exception {
    String care = "{\"component\":\"consul\",\"by\":\"ann\",\"comment\":\"x\",\"hours\":1}";
    String window =
        "{\"node\":\"node2\",\"by\":\"ann\",\"comment\":\"x\",\"from\":\"%s\",\"to\":\"%s\"}"
            .formatted(Instant.now(), Instant.now().plusSeconds(600));
    List<String> items = new ArrayList<>();
    addAndDelete(items, page, "/api/v1/acknowledgements", care);
    addAndDelete(items, page, "/api/v1/maintenance", window);
    // The end of either can page again, which would end an acknowledgement of an earlier round.
    Instant settled = Instant.now().plusSeconds(1);
    page.awaitJson("status", json -> Instant.parse(json.path("at").asString()).isAfter(settled));
    // An acknowledgement during the window would not cover node2, and would end with the window.
    add(items, "POST /api/v1/acknowledgements", page.post("/api/v1/acknowledgements", care));
    add(items, "POST /api/v1/maintenance", page.post("/api/v1/maintenance", window));
    return items;
  }

  private static void addAndDelete(List<String> items, RunningPage page, String path, String body)
      throws Exception {
    add(items, "POST " + path, page.post(path, body));
    items.add("DELETE " + path + "/1 answers " + page.delete(path + "/1").code());
  }

  private static List<String> readAll(RunningPage page) throws Exception {
    List<String> items = new ArrayList<>();
    for (String path :
        List.of(
            "/health",
            "/api/v1/status",
            "/api/v1/components/consul",
            "/api/v1/map",
            "/api/v1/what-if?without=node2&critical=host",
            "/api/v1/tolerance",
            "/api/v1/history?hours=6&component=consul&check=raft-leader",
            "/api/v1/transitions?hours=24&component=consul",
            "/api/v1/incidents?days=7",
            "/api/v1/session")) {
      add(items, "GET " + path, page.get(path));
    }
    METRIC
        .matcher(page.get("/metrics").text())
        .results()
        .forEach(metric -> items.add("metric " + metric.group(1)));
    return items;
  }

  private static void add(List<String> items, String request, RunningPage.Reply reply) {
    items.add(request + " answers " + reply.code());
    Released.fields(JsonMapper.shared().readValue(reply.text(), Object.class))
        .forEach(field -> items.add(request + " " + field));
  }

  @Test
  void database_of1f0d128_isReadWhole() throws Exception {
    JsonNode stored = unpack("docker-swarm.mv.db.gz", "stored.json");

    Duration back = Duration.between(Instant.now(), STORED);
    try (RunningPage page = RunningPage.startLater(back, data, "leader-lost")) {
      page.awaitRating("critical");
      JsonNode incidents = page.get("/api/v1/incidents").json();
      for (String list : List.of("incidents", "acknowledgements", "maintenance")) {
        assertHolds(incidents.path(list), stored.path(list));
      }
      assertHolds(
          page.get("/api/v1/transitions").json().path("transitions"), stored.path("transitions"));
      assertHolds(page.get("/api/v1/history").json().path("spans"), stored.path("spans"));
    }
    try (RunningPage page = RunningPage.startLater(back, data, "leader-lost")) {
      JsonNode status = page.awaitJson("status", "/state", "rated");
      assertThat(status.path("since")).isEqualTo(stored.at("/incidents/0/from"));
      assertThat(status.at("/causes/0/acknowledgement/comment").asString()).isEqualTo("on it");
      assertThat(RunningPage.each(page.get("/api/v1/incidents").json().path("incidents"), "id"))
          .containsExactly("20261221-060433", "20261221-060429");
      assertThat(
              RunningPage.each(
                  page.get("/api/v1/incidents/20261221-060433").json().path("actions"), "by"))
          .as("it is migrated once")
          .containsExactly("ann");
      assertReports(page, "20261221-060429");
    }
  }

  /** The start of the fault comes from the stored state of the tracker. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "d7a2411",
        "c4e082e0",
        "bbbda62c",
        "b684e5e6",
        "83a17421",
        "38c291a7",
        "4c2e07f1",
        "b01dea88",
        "5b362167"
      })
  void database_ofALaterRelease_isReadWhole(String commit) throws Exception {
    JsonNode stored = unpack("docker-swarm-" + commit + ".mv.db.gz", "stored-" + commit + ".json");
    Instant acknowledged = Instant.parse(stored.at("/acknowledgements/0/at").asString());

    Duration back = Duration.between(Instant.now(), acknowledged.plusSeconds(60));
    try (RunningPage page = RunningPage.startLater(back, data, "leader-lost")) {
      JsonNode status = page.awaitJson("status", "/state", "rated");
      assertThat(status.path("since")).isEqualTo(stored.at("/incidents/0/from"));
      assertThat(status.path("notices")).isEmpty();
      for (String list : List.of("incidents", "acknowledgements", "maintenance")) {
        assertHolds(page.get("/api/v1/incidents").json().path(list), stored.path(list));
      }
      for (String list : List.of("transitions", "changes")) {
        assertHolds(page.get("/api/v1/" + list).json().path(list), stored.path(list));
      }
      assertHolds(page.get("/api/v1/history").json().path("spans"), stored.path("spans"));
      JsonNode first =
          page.get("/api/v1/incidents/" + stored.at("/incidents/1/id").asString()).json();
      assertHolds(first.path("actions"), stored.path("actions"));
      assertHolds(first.at("/check/voters"), stored.path("voters"));

      if (commit.equals("d7a2411")) {
        assertReports(page, stored.at("/incidents/1/id").asString());
      } else {
        assertThat(first.path("users").asString()).startsWith("Not measured");
      }
      String body = "{\"component\":\"consul\",\"by\":\"cy\"}";
      assertThat(page.post("/api/v1/acknowledgements", body).json().path("id").asInt())
          .isEqualTo(3);
    }
  }

  /** An old incident has a report that claims nothing, and old ratings count as availability. */
  private static void assertReports(RunningPage page, String endedIncident) throws Exception {
    assertThat(page.get("/api/v1/incidents/" + endedIncident).json().path("markdown"))
        .map(JsonNode::asString)
        .contains("- **What users got:** Not recorded.", "- **Alert:** Not recorded.");
    assertThat(page.get("/api/v1/availability").json().at("/months/0/served").asDouble())
        .isPositive();
  }

  /** Puts a database that a released page wrote into the folder, and returns what it answered. */
  private JsonNode unpack(String database, String answers) throws IOException {
    try (InputStream packed = Files.newInputStream(FOLDER.resolve(database))) {
      Files.copy(new GZIPInputStream(packed), data.resolve("docker-swarm.mv.db"));
    }
    return JsonMapper.shared().readTree(Files.readString(FOLDER.resolve(answers)));
  }

  /** Entries may have further fields. */
  private static void assertHolds(JsonNode entries, JsonNode stored) {
    assertThat(stored).isNotEmpty();
    for (JsonNode one : stored) {
      assertThat(entries)
          .anyMatch(entry ->
              one.properties().stream()
                  .allMatch(field -> field.getValue().equals(entry.get(field.getKey()))));
    }
  }
}
