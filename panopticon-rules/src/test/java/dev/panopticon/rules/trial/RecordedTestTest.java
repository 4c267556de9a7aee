package dev.panopticon.rules.trial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.panopticon.core.internal.engine.SeriesNotation;
import dev.panopticon.core.internal.engine.SeriesNotation.Point;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.Timeline;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.internal.promql.TestSeries;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The queue is too long from minute 40 to 45 of an hour. */
class RecordedTestTest {
  private static final Duration STEP = Duration.ofSeconds(15);
  private static final Instant START = Instant.parse("2026-11-24T03:00:00Z");
  private static final Instant FROM = START.plusSeconds(41 * 60);
  private static final Instant TO = START.plusSeconds(46 * 60);

  private static final String RULES =
      """
      panopticon: 1
      cluster: shop
      parameters: { limit: 1000 }
      components:
        queue:
          voters: 1
          checks:
            length: { query: 'waiting{job="queue"}', healthy: value < limit, for: 1m }
        mail:
          voters: 1
          checks:
            works: { query: 'works{job="mail"}', healthy: value == 1 }
      """;

  @TempDir private Path folder;

  @Test
  void test_hasOnlyTheSeriesAndTheTimeOfItsComponent() throws IOException {
    record(source("a"), "queue", FROM, TO).writeTo(file());

    assertThat(file())
        .content()
        .isEqualTo(
            """
            # This test expects what happened. Change its ratings to what should have happened, and edit the rules until it passes.
            # The series and their labels are copied from the server as they are.
            panopticon-tests: 1
            rules: '../cluster.yaml'
            tests:
              queue at 2026-11-24T03:41:00Z:
                only: queue
                parameters: { limit: '100' }
                steps:
                  - { at: 6m, expect: { queue: critical } }   # 2026-11-24T03:41:00Z
                  - { at: 9m45s, expect: { queue: critical } }   # 2026-11-24T03:44:45Z
                  - { at: 11m, expect: { queue: healthy } }   # 2026-11-24T03:46:00Z
            recorded: 2026-11-24T03:35:00Z
            interval: 15s
            series:
              'waiting{instance="a",job="queue"}': 5x19 500x19 5x4
            """);
    RuleTests.verifyStrictly(folder.resolve("tests"));
  }

  @Test
  void correctedExpectation_failsUntilTheRulesAreEdited() throws IOException {
    record(source("a"), "queue", FROM, TO).writeTo(file());
    Files.writeString(file(), Files.readString(file()).replace("critical", "healthy"));

    assertThatThrownBy(() -> RuleTests.verify(file()))
        .hasMessageContaining("expected healthy, was critical");
    Files.writeString(rules(), RULES.replace("for: 1m", "for: 10m"));
    RuleTests.verifyStrictly(file());
  }

  @Test
  void expectation_ofACheckThatIsSwitchedOff_saysSo() throws IOException {
    record(source("a"), "queue", FROM, TO).writeTo(file());
    Files.writeString(file(), Files.readString(file()).replace("{ queue: ", "{ queue/length: "));
    Files.writeString(
        rules(),
        RULES.replace(
            "for: 1m }", "enabled: false }\n      up: { query: up, healthy: value < limit }"));

    assertThatThrownBy(() -> RuleTests.verify(file()))
        .hasMessageContaining("the check 'length' of queue is switched off");
  }

  @Test
  void periodWithoutAFault_expectsHealth() throws IOException {
    record(source("a"), "mail", FROM, TO).writeTo(file());

    assertThat(file()).content().contains("mail: healthy").doesNotContain("waiting");
    RuleTests.verifyStrictly(file());
  }

  @ParameterizedTest
  @ValueSource(strings = {"it's \"a\": #1 \\", "${limit}", "two\nlines: {é}"})
  void anyLabel_isCopiedAsItIs(String instance) throws IOException {
    RecordedTest test = record(source(instance.repeat(100)), "queue", FROM, TO);
    test.writeTo(file());

    assertThat(test.series()).containsExactly(waiting(instance.repeat(100)));
    RuleTests.verifyStrictly(file());
  }

  @Test
  void existingFile_isKept() throws IOException {
    RecordedTest test = record(source("a"), "queue", FROM, TO);

    assertThatThrownBy(() -> test.writeTo(rules())).isInstanceOf(FileAlreadyExistsException.class);
  }

  @Test
  void wrongComponentOrPeriod_isRejected() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> record(source("a"), "queues", FROM, TO))
        .withMessageContaining("no component 'queues'");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> record(source("a"), "queue", FROM, TO.plusSeconds(3600)))
        .withMessageContaining("must be within the replay");
  }

  @Test
  void seriesThatCannotBeRead_giveNoTest() {
    SampleSource failing =
        new Past((queries, at) ->
            new Snapshot(
                at,
                queries.stream()
                    .collect(Collectors.toMap(one -> one, one -> Answer.failed("HTTP 503")))));

    assertThatIOException()
        .isThrownBy(() -> record(failing, "queue", FROM, TO))
        .withMessageContaining("cannot be read: HTTP 503");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          only: queue                    | only: queues    | there is no component 'queues'
          only: queue                    | only: mail      | this test does not rate 'queue'
          recorded: 2026-11-24T03:35:00Z | recorded: today | 'recorded' must be a time like
          """)
  void wrongKey_isReported(String line, String wrong, String message) throws IOException {
    record(source("a"), "queue", FROM, TO).writeTo(file());
    Files.writeString(file(), Files.readString(file()).replace(line, wrong));

    assertThatThrownBy(() -> RuleTests.verify(file())).hasMessageContaining(message);
  }

  private RecordedTest record(SampleSource source, String component, Instant from, Instant to)
      throws IOException {
    Map<String, String> parameters = Map.of("limit", "100");
    Timeline past =
        Timeline.discovering(
            RuleFiles.load(Files.writeString(rules(), RULES), parameters),
            queries -> source.history(Set.copyOf(queries), START, START.plusSeconds(3585), STEP),
            STEP);
    return RecordedTest.of(rules(), parameters, past, List.of(component), from, to, source);
  }

  private static SampleSource source(String instance) {
    Map<Labels, List<Point>> series = new LinkedHashMap<>();
    series.put(waiting(instance), SeriesNotation.points("5x159 500x19 5x59"));
    series.put(Labels.of("works", "job", "mail", "instance", "m"), SeriesNotation.points("1x239"));
    return new Past(new TestSeries(START, STEP, series, 240)::fetch);
  }

  private static Labels waiting(String instance) {
    return Labels.of("waiting", "job", "queue", "instance", instance);
  }

  private record Past(BiFunction<Collection<Query>, Instant, Snapshot> at) implements SampleSource {
    @Override
    public Snapshot fetch(Collection<Query> queries) {
      throw new AssertionError("the present is not read");
    }

    @Override
    public Stream<Snapshot> history(Set<Query> queries, Instant from, Instant to, Duration step) {
      return Stream.iterate(from, time -> !time.isAfter(to), time -> time.plus(step))
          .map(time -> at.apply(queries, time));
    }
  }

  private Path rules() {
    return folder.resolve("cluster.yaml");
  }

  private Path file() {
    return folder.resolve("tests/queue.yaml");
  }
}
