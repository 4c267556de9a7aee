package dev.panopticon.samples.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.watch.StatusTracker;
import dev.panopticon.prometheus.AlertDelivery;
import dev.panopticon.prometheus.Alertmanager;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.json.StatusJson;
import dev.panopticon.samples.cli.output.Colours;
import dev.panopticon.samples.cli.status.StatusText;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Java, the command and JSON name the same causes in the same order. Alerts have no order. */
class SameCausesTest {
  private static final Path RULES = Path.of("../../rules/swarm-cluster.yaml");
  private static final Cluster SWARM = RuleFiles.load(RULES);

  static List<Path> states() throws IOException {
    try (Stream<Path> all = Files.list(Path.of("../lab"))) {
      return all.filter(one -> Files.exists(one.resolve("expected.yaml"))).sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("states")
  void stateOfTheLab_hasTheSameCausesEverywhere(Path state) throws Exception {
    compare(
        SWARM.evaluate(RecordedSamples.read(state, Instant.now())),
        CommandRun.panopticon("status", RULES.toString(), "--samples", state.toString()).out());
  }

  /** Mixes the targets of the lab's states, and takes down some nodes. */
  @Property(tries = 200)
  void generatedState_hasTheSameCausesEverywhere(@ForAll long seed) throws Exception {
    Random random = new Random(seed);
    Map<String, List<Sample>> targets = new LinkedHashMap<>();
    for (Path state : states()) {
      RecordedSamples.read(state, SWARM.queries(), Instant.EPOCH).samples().stream()
          .collect(Collectors.groupingBy(sample -> sample.labels().value("instance")))
          .forEach((target, own) ->
              targets.merge(target, own, (old, other) -> random.nextInt(5) == 0 ? other : old));
    }
    String lost = "node" + random.nextInt(6);
    List<Sample> samples = new ArrayList<>();
    for (Sample sample : targets.values().stream().flatMap(List::stream).toList()) {
      boolean isLost = sample.labels().value("instance").startsWith(lost);
      if (!isLost || sample.labels().metric().equals("up")) {
        samples.add(Sample.of(sample.labels(), isLost ? 0 : sample.value()));
      }
    }
    ClusterStatus status = SWARM.evaluate(RecordedSamples.of(samples, Instant.now()));

    compare(status, StatusText.brief(status, Colours.OFF));
  }

  @Test
  void outageThatOnlyAGuessExplains_hasAnAlertToo() throws Exception {
    generatedState_hasTheSameCausesEverywhere(-12);
  }

  @Test
  void outageThatALostNodeAndAGuessExplain_hasTheAlertOfTheNode() throws Exception {
    generatedState_hasTheSameCausesEverywhere(-8731);
  }

  private static void compare(ClusterStatus status, String command) throws Exception {
    List<Cause> causes = status.causes();
    List<String> sentences = causes.stream().map(Cause::sentence).toList();
    List<String> roots =
        causes.stream().flatMap(cause -> cause.roots().stream()).map(RootCause::id).toList();

    assertThat(causes.isEmpty()).isEqualTo(status.isHealthy());
    assertThat(find("(?m)^(?!remark|More about)(\\S.*\\.)$", command)).isEqualTo(sentences);
    assertThat(find("\"sentence\" ?: \"(.*)\"", StatusJson.print(status).replace("\\\"", "\"")))
        .isEqualTo(sentences);
    assertThat(find("(?m)^root cause: (\\S+)", status.explain())).isEqualTo(roots);
    if (!causes.isEmpty()) {
      assertThat(status.summary()).contains(sentences.get(0));
      String alerts = alerts(status);
      assertThat(find("\"component\":\"(.*?)\"", alerts))
          .as(status::explain)
          .hasSameElementsAs(Stream.concat(roots.stream(), guessedOutages(status)).toList());
      assertThat(
              find("\"node\":\"(.*?)\"", alerts).stream()
                  .flatMap(nodes -> find("(node\\d)", nodes).stream()))
          .hasSameElementsAs(
              causes.stream()
                  .flatMap(cause -> cause.byNode().stream())
                  .filter(node ->
                      !node.roots().isEmpty()
                          || guessedOutages(status).anyMatch(node.explains()::contains))
                  .flatMap(node -> node.nodes().stream())
                  .toList());
    }
  }

  /** A guess about its cause never withholds the alert of a critical failure. */
  private static Stream<String> guessedOutages(ClusterStatus status) {
    return status.components().stream()
        .filter(one -> one.own() == Rating.CRITICAL && one.isExplainedByGuess())
        .map(one -> one.component().id());
  }

  private static List<String> find(String regex, String text) {
    return Pattern.compile(regex).matcher(text).results().map(one -> one.group(1)).toList();
  }

  /** Returns the first request with alerts that an Alertmanager gets. */
  private static String alerts(ClusterStatus status) throws Exception {
    BlockingQueue<String> posts = new LinkedBlockingQueue<>();
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            String body =
                new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, 2);
            exchange.getResponseBody().write(new byte[] {'[', ']'});
            if (body.contains("labels")) {
              posts.add(body);
            }
          }
        });
    server.start();
    URI address = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    try (AlertDelivery delivery = Alertmanager.at(address).start()) {
      delivery.accept(StatusTracker.create().track(status).orElseThrow());
      return Objects.requireNonNull(posts.poll(2, TimeUnit.MINUTES), status::explain);
    } finally {
      server.stop(0);
    }
  }
}
