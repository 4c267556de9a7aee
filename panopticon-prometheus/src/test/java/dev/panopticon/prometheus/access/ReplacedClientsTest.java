package dev.panopticon.prometheus.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.prometheus.scrape.ScrapeJob;
import dev.panopticon.prometheus.scrape.ScrapeSource;
import dev.panopticon.prometheus.scrape.TargetGroup;
import dev.panopticon.testing.Polling;
import dev.panopticon.testing.TestSize;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A watch whose CA file changes before each fetch, so that each gets a new client.
 *
 * <p>For a longer one, run it with {@code -Dwatch.rounds=1000}, which takes a minute.
 */
@Tag("own-jvm") // counts the threads of the whole JVM
class ReplacedClientsTest {
  private static final int FEW_ROUNDS = TestSize.of(50);
  private static final int MANY_ROUNDS = Integer.getInteger("watch.rounds", TestSize.of(200));
  private static final Query UP = Query.of("up");

  private Path authority;
  private Access access;
  private ServerSocket server;

  @BeforeEach
  void serve(@TempDir Path folder) throws Exception {
    authority = TestAuthority.named("Mine").write(folder);
    access = Access.builder().trust(authority).build();
    server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    start(this::accept);
  }

  @AfterEach
  void stop() throws IOException {
    server.close();
  }

  @Test
  void fetch_manyRounds_leaveAsMuchAsFew() throws Exception {
    ScrapeJob exporter =
        ScrapeJob.named("node")
            .targets(new TargetGroup(List.of(address()), Map.of()))
            .access(access)
            .timeout(Polling.PATIENCE)
            .build();
    List<SampleSource> sources =
        List.of(
            PrometheusSource.at(URI.create("http://" + address()))
                .withDeadline(Polling.PATIENCE)
                .withAccess(access),
            ScrapeSource.of(exporter).withDeadline(Polling.PATIENCE));

    InUse before = InUse.now();
    fetch(sources, FEW_ROUNDS);
    InUse few = InUse.once(now -> now.clients() <= before.clients() + sources.size());
    fetch(sources, MANY_ROUNDS);
    InUse many = InUse.once(now -> now.isAtMost(few));

    assertThat(many.isAtMost(few)).as("at first %s, then %s", few, many).isTrue();
  }

  private void fetch(List<SampleSource> sources, int rounds) throws Exception {
    for (int round = 0; round < rounds; round++) {
      for (SampleSource source : sources) {
        HttpClient before = access.client();
        Files.writeString(authority, "\n", StandardOpenOption.APPEND);
        assertThat(source.fetch(List.of(UP)).answer(UP)).isInstanceOf(Answer.Samples.class);
        assertThat(access.client()).isNotSameAs(before);
      }
    }
  }

  /**
   * Everything that a process may run out of.
   *
   * @param clients the threads of HTTP clients: each has one
   * @param files open files, or 0 where the system does not list them
   */
  private record InUse(long clients, long threads, long files, long bytes) {
    /** Waits for a state: clients end some seconds after a garbage collection. */
    static InUse once(Predicate<InUse> isEnough) {
      return Polling.await().until(InUse::now, isEnough);
    }

    /** Returns whether it is no more than before, but for what a JVM does on its own. */
    boolean isAtMost(InUse before) {
      return clients <= before.clients
          && threads < before.threads + 10
          && files < before.files + 10
          && bytes < before.bytes + 2_000_000;
    }

    static InUse now() {
      System.gc();
      List<String> threads =
          Thread.getAllStackTraces().keySet().stream().map(Thread::getName).toList();
      return new InUse(
          threads.stream().filter(name -> name.endsWith("SelectorManager")).count(),
          threads.size(),
          openFiles(),
          Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory());
    }

    private static long openFiles() {
      try (Stream<Path> files = Files.list(Path.of("/proc/self/fd"))) {
        return files.count();
      } catch (IOException noLinux) {
        return 0;
      }
    }
  }

  private static void start(Runnable task) {
    Thread thread = new Thread(task, "keep-alive-server");
    thread.setDaemon(true);
    thread.start();
  }

  private void accept() {
    try {
      while (true) {
        Socket connection = server.accept();
        start(() -> answer(connection));
      }
    } catch (IOException closed) {
      return;
    }
  }

  /** Answers until the client closes the connection. */
  private static void answer(Socket connection) {
    try (connection;
        BufferedReader in =
            new BufferedReader(new InputStreamReader(connection.getInputStream(), UTF_8))) {
      for (String request = in.readLine(); request != null; request = in.readLine()) {
        for (String line = request; line != null && !line.isEmpty(); ) {
          line = in.readLine();
        }
        boolean isQuery = request.contains("/api/v1/query");
        String body = isQuery ? vector(request) : "load 1\n";
        String head =
            "HTTP/1.1 200 OK\r\nContent-Type: %s\r\nContent-Length: %d\r\n\r\n"
                .formatted(isQuery ? "application/json" : "text/plain", body.length());
        connection.getOutputStream().write((head + body).getBytes(UTF_8));
      }
    } catch (IOException clientLeft) {
      return;
    }
  }

  private String address() {
    return "127.0.0.1:" + server.getLocalPort();
  }

  /** Answers for the time that was asked, which may be long ago on a busy machine. */
  private static String vector(String request) {
    String time = request.replaceFirst(".*[?&]time=([0-9.]+).*", "$1");
    return """
    {"status":"success","data":{"resultType":"vector","result":[{"metric":{},"value":[%s,"1"]}]}}
    """
        .formatted(time);
  }
}
