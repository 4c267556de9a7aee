package dev.panopticon.samples.statuspage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.samples.lab.ServerProcess;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class CommandLineTest {
  private static final String RULES = "../../rules/swarm-cluster.yaml";

  @TempDir Path folder;

  /** The exit code and output of the program. */
  private record CommandRun(int exitCode, String out, String err) {}

  private static CommandRun run(String... args) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    int exitCode =
        Main.run(new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8), args);
    return new CommandRun(exitCode, out.toString(UTF_8), err.toString(UTF_8));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                              | there is no cluster.yaml here: name a rule file, or create one with 'init'
          RULES                           | no source of samples is given
          LAB RULES                       | duplicate cluster 'docker-swarm' in ../../rules/swarm-cluster.yaml and ../../rules/swarm-cluster.yaml
          LAB --source ../lab/healthy     | --source must be CLUSTER=SOURCE
          LAB --source a=../lab/healthy   | --source: there is no cluster 'a'
          LAB --source a=nowhere          | --source: file or folder 'nowhere' does not exist
          LAB --source a=nowhere.yaml     | --source: the client file cannot be used
          LAB --source a=../lab/healthy --source a=../lab/healthy | --source is given twice for 'a'
          LAB --alertmanager alerts       | --alertmanager: the base must be an http or https URI, was alerts
          LAB --alertmanager nowhere.yml  | --alertmanager: the client file cannot be used
          LAB --alertmanager a.yml --alertmanager b.yml | --alertmanager: a client file cannot be combined with other Alertmanagers
          LAB --heartbeat                 | --heartbeat needs an Alertmanager
          LAB --replay-days 91            | --replay-days must be from 0 to 90, was 91
          LAB --frame-ancestor *          | --frame-ancestor must be an http or https address without a path or a user
          LAB --frame-ancestor https://a;b | --frame-ancestor must be an http or https address without a path or a user
          LAB --external-url https://example.org/status | --external-url can only have a path with --proxy
          LAB --proxy ::1 --external-url https://example.org/a/../b | --external-url must be an http or https address with at most a plain path
          LAB --user-header X-User        | --user-header and --metrics-from need --proxy
          LAB --metrics-from 127.0.0.1    | --user-header and --metrics-from need --proxy
          LAB --proxy ::1 --user-header X: | --user-header must be the name of a header, was 'X:'
          LAB --proxy localhost           | --proxy must be an IP address or a range smaller than /0, was 'localhost'
          LAB --proxy ::1 --metrics-from ::/0 | --metrics-from must be an IP address or a range smaller than /0, was '::/0'
          RULES --prot 80                 | unknown option '--prot'; did you mean '--port'?
          RULES --samples a --client b    | --samples, --prometheus and --client cannot be combined
          RULES --samples nowhere         | --samples: file or folder 'nowhere' does not exist
          RULES --prometheus mon          | --prometheus: the base must be an http or https URI, was mon
          RULES --client nowhere.yaml     | --client: the client file cannot be used
          LAB --port 70000                | --port must be from 0 to 65535, was 70000
          LAB --port http                 | invalid value for option '--port': 'http' is not an int
          LAB --interval 5                | invalid value for option '--interval': must be a duration from 1ms to 24h, such as 500ms, 10s or 2m, was '5'
          LAB --set nodes                 | --set must be NAME=VALUE, was 'nodes'
          LAB --set nodes=3 --set nodes=4 | --set is given twice for 'nodes'
          LAB --set nods=3                | 1 problem with --set
          LAB --host 0.0.0.0              | --host 0.0.0.0: TLS is required, as other machines can reach this address
          LAB --host ::                   | --host ::: TLS is required, as other machines can reach this address
          LAB --tls-key key.pem           | --tls-certificate and --tls-key must be used together, and --client-ca requires both
          LAB --client-ca ca.pem          | --tls-certificate and --tls-key must be used together, and --client-ca requires both
          LAB --tls-certificate no.pem --tls-key no.pem | --tls-certificate, --tls-key, --client-ca: file 'no.pem' does not exist
          LAB --users nobody              | --users: file 'nobody' does not exist
          LAB --users RULES               | --users: ../../rules/swarm-cluster.yaml:2: must be NAME:HASH with a bcrypt hash, as printed by: htpasswd -nB NAME
          """)
  void mistake_isToldAndNothingStarts(String line, String error) {
    String[] args =
        Arrays.stream(line.split(" "))
            .filter(word -> !word.isEmpty())
            .map(word -> word.replace("LAB", "RULES --samples ../lab/healthy"))
            .flatMap(word -> Arrays.stream(word.split(" ")))
            .map(word -> word.replace("RULES", RULES))
            .toArray(String[]::new);

    CommandRun ran = run(args);

    assertThat(ran.err().lines().findFirst()).hasValue("status-page: " + error);
    assertThat(ran.err()).doesNotContain("\tat ").contains("See 'status-page --help'.");
    assertThat(ran.exitCode()).isEqualTo(64);
    assertThat(ran.out()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"90s, 90", "1m30s, 90", "1d, 86400"})
  void interval_isAPrometheusDuration(String interval, int seconds) throws Exception {
    try (RunningPage page =
        RunningPage.command(folder, RULES, "--samples", "../lab/healthy", "--interval", interval)) {
      assertThat(page.get("/api/v1/status").json().path("interval").asInt()).isEqualTo(seconds);
    }
  }

  @Test
  void badRules_areToldWithTheirPlace() throws Exception {
    Path bad = Files.writeString(folder.resolve("bad.yaml"), "panopticon: 1\ncluter: x\n");

    CommandRun ran = run(bad.toString(), "--samples", "../lab/healthy");

    assertThat(ran.exitCode()).isEqualTo(65);
    assertThat(ran.err())
        .startsWith("status-page: 1 problem in the rule files\n")
        .contains("bad.yaml:2:1");
  }

  @Test
  void portThatIsTaken_isTold() throws Exception {
    int port = ServerProcess.freePort();
    try (ServerSocket taken = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      CommandRun ran =
          run(
              RULES,
              "--samples",
              "../lab/healthy",
              "--data",
              folder.toString(),
              "--port",
              String.valueOf(taken.getLocalPort()));
      assertThat(ran.exitCode()).isEqualTo(64);
      assertThat(ran.err())
          .contains(
              "status-page: cannot listen on 127.0.0.1:%d: the port is in use".formatted(port));
      assertThat(folder).as("--data is not opened").isEmptyDirectory();
    }
  }

  @Test
  void dataThatAnotherProcessUses_isTold() throws Exception {
    try (RunningPage page = RunningPage.start(folder, "healthy")) {
      page.awaitRating("healthy");
    }
    Path file = folder.resolve("docker-swarm.mv.db");
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE);
        FileLock lock = channel.lock()) {
      assertThat(lock.isValid()).isTrue();
      CommandRun ran =
          run(RULES, "--samples", "../lab/healthy", "--data", folder.toString(), "--port", "0");
      assertThat(ran.exitCode()).isEqualTo(64);
      assertThat(ran.err())
          .startsWith(
              "status-page: --data: the database %s cannot be opened: Database may be already in use"
                  .formatted(file))
          .contains(
              "  Stop the program that uses it, make it writable, or use another --data DIR.\n");
    }
  }

  @Test
  void interrupt_endsIt() throws Exception {
    CompletableFuture<String> told = new CompletableFuture<>();
    PrintStream out =
        new PrintStream(new ByteArrayOutputStream(), true, UTF_8) {
          @Override
          public void println(String line) {
            told.complete(line);
          }
        };
    String[] args = {
      RULES, "--samples", "../lab/healthy", "--data", folder.toString(), "--port", "0"
    };
    FutureTask<Integer> run = new FutureTask<>(() -> Main.run(out, System.err, args));
    Thread thread = new Thread(run);
    thread.start();
    assertThat(told.get()).matches("http://localhost:\\d+/ shows docker-swarm");
    thread.interrupt();
    assertThat(run.get()).isZero();
  }

  @Test
  void help_namesEveryOption() {
    CommandRun ran = run("--help");
    assertThat(ran.exitCode()).isZero();
    assertThat(ran.out())
        .contains(
            "--prometheus",
            "--client",
            "--samples",
            "--set",
            "--interval",
            "--data",
            "--port",
            "--host",
            "--name",
            "--tls-certificate",
            "--tls-key",
            "--client-ca",
            "--users");
  }
}
