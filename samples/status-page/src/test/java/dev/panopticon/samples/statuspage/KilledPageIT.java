package dev.panopticon.samples.statuspage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.testing.Jvm;
import dev.panopticon.testing.Polling;
import dev.panopticon.testing.TestSize;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Instant;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Kills a page while maintenance is announced and ended: it must keep what it confirmed. */
class KilledPageIT {
  private static final Path ROOT = Path.of("../..");
  private static final long SEED = Long.getLong("seed", 1);
  private static final int KILLED = 128 + 9;
  private static final int MOST_WINDOWS = 30;
  private static final int MIN_CHANGES_PER_PAGE = 12;
  private static final int LONGEST_LIFE_MILLIS = 1_000;

  @TempDir Path data;

  @Test
  @Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void page_killedAtAnyMoment_keepsConfirmedMaintenance() throws Exception {
    String database = "jdbc:h2:" + data.resolve("docker-swarm").toAbsolutePath();
    try (Connection first = DriverManager.getConnection(database, "sa", "");
        Statement statement = first.createStatement()) {
      statement.execute("set retention_time 0"); // reuse space in the file at once, not after 45 s
    }

    assertThat(new Series(ROOT, data).run(TestSize.isQuick() ? 3 : 10)).isGreaterThan(MOST_WINDOWS);
  }

  /**
   * Runs a longer series from the root of the repository, with the default settings of the
   * database. The arguments are the number of kills and an empty folder.
   */
  public static void main(String... args) throws Exception {
    int confirmed = new Series(Path.of(""), Path.of(args[1])).run(Integer.parseInt(args[0]));
    System.out.printf("%s kills, and nothing lost of %d confirmed changes%n", args[0], confirmed);
  }

  /** Pages that run one after the other with the same data, each killed at a random moment. */
  private static final class Series {
    private final Path root;
    private final Path data;
    private final Random random = new Random(SEED);
    private final HttpClient client = HttpClient.newHttpClient();

    /** The windows that must be there, by id. */
    private final Map<Integer, JsonNode> windows = new TreeMap<>();

    /** The window that may have ended, although no page confirmed it. */
    private int ending;

    private final AtomicInteger confirmed = new AtomicInteger();

    Series(Path root, Path data) {
      this.root = root.toAbsolutePath();
      this.data = data.toAbsolutePath();
    }

    /** Returns the number of confirmed changes. */
    int run(int kills) throws Exception {
      System.out.println("Killing the page at random moments, -Dseed=" + SEED);
      for (int kill = 0; kill < kills; kill++) {
        Process page = start();
        try {
          URI address = address(page);
          compare(address, kill);
          CompletableFuture<Void> changes = CompletableFuture.runAsync(() -> change(address));
          int enough = (kill + 1) * MIN_CHANGES_PER_PAGE;
          Polling.await().until(() -> confirmed.get() >= enough || changes.isDone());
          TimeUnit.MILLISECONDS.sleep(random.nextInt(LONGEST_LIFE_MILLIS));
          assertThat(page.isAlive()).isTrue();
          assertThat(page.destroyForcibly().waitFor()).isEqualTo(KILLED);
          changes.get(30, TimeUnit.SECONDS);
        } finally {
          page.destroyForcibly();
        }
      }
      Process last = start();
      try {
        compare(address(last), kills);
      } finally {
        last.destroyForcibly().waitFor();
      }
      return confirmed.get();
    }

    private Process start() throws IOException {
      return new ProcessBuilder(
              Jvm.command(
                  "-jar",
                  "samples/status-page/target/status-page.jar",
                  "rules/swarm-cluster.yaml",
                  "--samples",
                  "samples/lab/leader-lost",
                  "--interval",
                  "100ms",
                  "--port",
                  "0",
                  "--data",
                  data.toString()))
          .directory(root.toFile())
          .redirectError(data.resolve("log").toFile())
          .start();
    }

    private URI address(Process page) throws IOException {
      String told = page.inputReader().readLine();
      assertThat(told).as(Files.readString(data.resolve("log"))).isNotNull();
      return URI.create(told.substring(0, told.indexOf(' ')));
    }

    /** Only the change that no page confirmed may be there or not. */
    private void compare(URI page, int kill) throws Exception {
      Map<Integer, JsonNode> shown = new TreeMap<>();
      for (JsonNode window : get(page, "/api/v1/incidents").path("maintenance")) {
        shown.put(window.path("id").asInt(), window);
      }
      if (!shown.containsKey(ending)) {
        windows.remove(ending);
      }
      assertThat(shown).as("after kill %d, in %s", kill, data).containsAllEntriesOf(windows);
      assertThat(shown).as("after kill %d", kill).hasSizeLessThanOrEqualTo(windows.size() + 1);
      windows.putAll(shown);
    }

    /** Announces and ends maintenance until the page is gone. */
    private void change(URI page) {
      try {
        String token = get(page, "/api/v1/session").path("token").asString();
        while (true) {
          if (windows.size() < MOST_WINDOWS) {
            String window =
                "{\"component\":\"consul\",\"by\":\"ann\",\"to\":\"%s\",\"comment\":\"%d\"}"
                    .formatted(Instant.now().plusSeconds(86_400), confirmed.get());
            HttpResponse<String> added = send(page, token, "POST", "", window);
            assertThat(added.statusCode()).as(added.body()).isEqualTo(201);
            JsonNode document = JsonMapper.shared().readTree(added.body());
            windows.put(document.path("id").asInt(), document);
          } else {
            ending = windows.keySet().stream().skip(random.nextInt(MOST_WINDOWS)).findFirst().get();
            assertThat(send(page, token, "DELETE", "/" + ending, "").statusCode()).isEqualTo(204);
            windows.remove(ending);
          }
          confirmed.incrementAndGet();
        }
      } catch (IOException killed) {
        // what is confirmed until then counts
      } catch (InterruptedException stop) {
        Thread.currentThread().interrupt();
      }
    }

    private HttpResponse<String> send(
        URI page, String token, String method, String path, String body)
        throws IOException, InterruptedException {
      return client.send(
          HttpRequest.newBuilder(page.resolve("/api/v1/maintenance" + path))
              .method(method, BodyPublishers.ofString(body))
              .header("Content-Type", "application/json")
              .header("Origin", page.toString().replaceFirst("/$", ""))
              .header("X-Panopticon-Token", token)
              .build(),
          BodyHandlers.ofString());
    }

    private JsonNode get(URI page, String path) throws IOException, InterruptedException {
      HttpRequest request = HttpRequest.newBuilder(page.resolve(path)).build();
      return JsonMapper.shared().readTree(client.send(request, BodyHandlers.ofString()).body());
    }
  }
}
