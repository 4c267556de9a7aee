package dev.panopticon.rules.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.TrackerState;
import dev.panopticon.rules.RuleFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The history of faults in saved states, and what the status says about blame. */
class BlameJsonTest {
  private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");
  private static final String RULES =
      """
      panopticon: 1
      cluster: test
      voters: 1
      components:
        redis:
          checks:
            up: { query: redis, healthy: value == 1, exporter: scrape, for: 20s }
        shop:
          depends-on: { redis: maybe }
          checks:
            errors: { query: shop, symptom: true, idle: value < 0, healthy: value == 0,
              recover-for: 15s }
      """;

  @TempDir private Path folder;
  private Cluster cluster;

  @BeforeEach
  void load() throws IOException {
    cluster = RuleFiles.load(Files.writeString(folder.resolve("cluster.yaml"), RULES));
  }

  private Round step(TrackerState state, int seconds, int redis, int errors) {
    String samples = "redis{instance=\"r\"} %d\nshop{instance=\"s\"} %d\n".formatted(redis, errors);
    RecordedSamples recorded =
        RecordedSamples.of(SampleText.parse(samples), NOON.plusSeconds(seconds));
    return state.step(cluster, recorded.fetch(cluster.queries())).orElseThrow();
  }

  @Test
  void status_withAFault_listsItsCauseInWords() {
    String json = StatusJson.print(step(TrackerState.empty(), 0, 0, 1).status());

    assertThat(JsonMapper.shared().readTree(json).get("causes"))
        .singleElement()
        .satisfies(cause -> {
          assertThat(cause.get("id").asString()).isEqualTo("redis");
          assertThat(cause.get("kind").asString()).isEqualTo("component");
          assertThat(cause.get("affected").toString()).isEqualTo("[\"shop\"]");
          assertThat(cause.get("sentence").asString())
              .startsWith("No answer from the exporter of redis");
        });
  }

  @Test
  void status_explainedComponent_hasTheKindOfItsLink() {
    String json = StatusJson.print(step(TrackerState.empty(), 0, 0, 1).status());

    assertThat(JsonMapper.shared().readTree(json).findValuesAsString("link"))
        .containsExactly("guessed");
  }

  @Test
  void status_withLabels_hasThoseInEffect() {
    Cluster labelled =
        Cluster.of("shop", Component.builder("cart").labels(Map.of("team", "checkout")).build())
            .withLabels(Map.of("env", "prod"));

    JsonNode json =
        JsonMapper.shared()
            .readTree(
                StatusJson.print(
                    labelled.evaluate(RecordedSamples.of(List.of(), NOON).fetch(List.of()))));

    assertThat(json.at("/labels").toString()).isEqualTo("{\"env\":\"prod\"}");
    assertThat(json.at("/components/0/labels").toString())
        .isEqualTo("{\"env\":\"prod\",\"team\":\"checkout\"}");
  }

  /** Redis fails after 10 seconds and is back after 20, while requests still fail. */
  private Round aftermath() {
    TrackerState healthy = step(TrackerState.empty(), 0, 1, 0).state();
    return step(step(healthy, 10, 0, 1).state(), 20, 1, 1);
  }

  private static JsonNode json(Round round) {
    return JsonMapper.shared().readTree(StatusJson.print(round.status()));
  }

  @Test
  void watch_restartedBeforeEachRound_blamesAsIfItHadNeverStopped() {
    Random random = new Random(Long.getLong("seed", 1));
    TrackerState state = TrackerState.empty();
    int recovering = 0;
    for (int seconds = 0; seconds < 3_000; seconds += 1 + random.nextInt(30)) {
      TrackerState restored = TrackerStateJson.read(TrackerStateJson.print(state));
      int redis = random.nextInt(2);
      int errors = Math.min(1, random.nextInt(6) - 1);
      Round unbroken = step(state, seconds, redis, errors);

      assertThat(restored).isEqualTo(state);
      assertThat(json(step(restored, seconds, redis, errors))).isEqualTo(json(unbroken));
      if (unbroken.status().components().stream().anyMatch(ComponentStatus::isRecovering)) {
        recovering++;
      }
      state = unbroken.state();
    }
    assertThat(recovering).isPositive();
  }

  @Test
  void watch_restartedFromAStateWithoutFaults_knowsSinceWhenRatingsAreInEffect() {
    String saved = TrackerStateJson.print(aftermath().state());
    String released = saved.substring(0, saved.lastIndexOf(',', saved.indexOf("\"faults\""))) + "}";
    TrackerState state = TrackerStateJson.read(released);

    assertThat(state.faults()).isEmpty();
    assertThat(state.subjects()).isEqualTo(aftermath().state().subjects());
    assertThat(json(step(state, 30, 1, 1)).at("/components/1/since").asString())
        .isEqualTo("2026-01-01T12:00:10Z");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "\"maxFailing\" : 1 | \"maxFailing\" : -1 | faults[0].maxFailing must be a whole number",
        "\"check\" : \"errors\" | \"check\" : \"\" | faults[0] is not valid: a check id must be",
        "\"guess\" | \"gues\" | faults[0].causes[0].gues is an unknown key",
        "\"ended\" : \"2026 | \"ended\" : \"2027 | faults[0].causes[0].ended must be not later than"
      })
  void read_wrongFault_saysWhereAndWhy(String right, String wrong, String message) {
    String saved = TrackerStateJson.print(aftermath().state());

    assertThatIllegalArgumentException()
        .isThrownBy(() -> TrackerStateJson.read(saved.replace(right, wrong)))
        .withMessageContaining(message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "/service | \"failing\"",
        "/rootCauses | [\"redis\"]",
        "/components/0/rating | \"healthy\"",
        "/components/0/causeRating | \"critical\"",
        "/components/0/since | \"2026-01-01T12:00:10Z\"",
        "/components/0/recovering | true",
        "/components/0/firstSeen | ''",
        "/components/1/service | \"failing\"",
        "/components/1/explainedBy | [\"redis\"]",
        "/components/1/guess | true",
        "/components/1/checks/0/symptom | true"
      })
  void print_aftermath_namesTheRecoveringCause(String pointer, String value) {
    assertThat(json(aftermath()).at(pointer)).hasToString(value);
  }

  @ParameterizedTest
  @CsvSource({
    "0, 0, /components/0/checks/0/blind, true",
    "0, 0, /components/0/firstSeen, true",
    "0, -1, /components/0/checks/0/blind, false",
    "1, -1, /components/1/checks/0/voters/0/idle, true",
    "1, 0, /components/1/checks/0/voters/0/idle, false"
  })
  void print_firstRound_hasAFlagOnlyIfItIsSet(int redis, int errors, String flag, boolean isSet) {
    assertThat(json(step(TrackerState.empty(), 0, redis, errors)).at(flag))
        .hasToString(isSet ? "true" : "");
  }
}
