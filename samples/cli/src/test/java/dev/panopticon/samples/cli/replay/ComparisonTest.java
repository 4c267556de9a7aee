package dev.panopticon.samples.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.Timeline;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.samples.cli.output.JsonText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ComparisonTest {
  private static final Instant FROM = Instant.parse("2026-01-01T00:00:00Z");
  private static final Duration STEP = Duration.ofMinutes(1);
  private static final Instant TO = FROM.plus(STEP.multipliedBy(300));

  /** The instance {@code a:1} fails each check from minute 230 to 250, across two requests. */
  private static final String RULES =
      """
      panopticon: 1
      cluster: shop
      where: { cluster: eu }
      components:
        part:
          voters: any
          checks:
            works: { query: 'works{%s}', healthy: value == 1, combine: worst, else: %s }
      """;

  /** Only the checks with the metric {@code works} fail. */
  private static final String SITE =
      """
      panopticon: 1
      cluster: shop
      components:
        blobs:
          checks:
            pods: { query: 'works{job="state",namespace="video",statefulset="blobs"}', by: whole-cluster, fold: min, healthy: value == 1 }
            own: { query: 'sound{job="blobs",namespace="video"}', voters: any, healthy: value == 1 }
            host: { query: 'sound{job="edge",host="files.example.org"}', voters: any, healthy: value == 1 }
            probe: { query: 'sound{job="probes",instance="http://files.example.org/"}', voters: any, healthy: value == 1 }
        search:
          voters: any
          checks:
            pods: { query: 'sound{job="state",namespace="video",statefulset="search"}', healthy: value == 1 }
            host: { query: 'sound{job="edge",host="search.example.org"}', healthy: value == 1 }
            probe: { query: 'sound{job="probes",instance="http://search.example.org/"}', healthy: value == 1 }
        player:
          voters: any
          depends-on: { blobs: hard }
          checks:
            own: { query: 'sound{job="player"}', healthy: value == 1 }
      """;

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          job="db" | job=db,instance=a:1 | COVERED
          job="db" | job=db | COVERED
          job="db" | job=db,instance=b:1 | NOT_RAISED
          job="db" | job=node,instance=a:2 | NOT_RAISED
          job=~".+" | job=mail | NOT_RAISED
          job="db",env="prod" | job=db,env=test | NOT_RAISED
          job="db" | team=shop | UNKNOWN_SUBJECT
          job="cadvisor",name=~"web-.*" | job=cadvisor,instance=a:1,name=web-1 | COVERED
          job="cadvisor",name=~"web-.*" | job=cadvisor,instance=a:1,name=mail-1 | NOT_RAISED
          job="cadvisor",name=~"web-.*" | job=cadvisor,instance=a:1 | NOT_RAISED
              name="shop-db-1" | container=shop-db | COVERED
              name="shop-db-1" | container=shop-web | NOT_RAISED
              name="shop-db-1" | container_label_com_docker_compose_project=shop,container_label_com_docker_compose_service=db | COVERED
              name="shop-db-1" | container_label_com_docker_compose_project=blog,container_label_com_docker_compose_service=db | NOT_RAISED
          namespace="shop",deployment="web" | job=state,namespace=shop,deployment=web | COVERED
          namespace="shop",deployment="web" | namespace=blog,deployment=web | NOT_RAISED
          namespace="shop",deployment="web" | namespace=shop,pod=web-7d9f8b6c5d-x2x4z | COVERED
          namespace="shop",deployment="web" | namespace=shop,pod=mail-7d9f8b6c5d-x2x4z | NOT_RAISED
          """)
  void alertAtTheSameTime_needsTheSameSubject(
      String selected, String labels, Comparison.Outcome expected) throws IOException {
    Comparison comparison = compare(selected, "critical", firing(labels, 235, 245));

    assertThat(comparison.alerts())
        .extracting(Comparison.Theirs::outcome)
        .containsExactly(expected);
    assertThat(comparison.incidents())
        .extracting(Comparison.Ours::isOnlyOurs)
        .containsExactly(expected == Comparison.Outcome.NOT_RAISED);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          critical | job=db | 235 | 245 | 0 | Panopticon was first by 5m
          critical | job=db | 228 | 245 | 0 | yours was first by 2m
          critical | job=db | 200 | 245 | 1 | paged more than 15m later
          critical | job=db | 200 | 229 | 1 | no page at that time
          critical | job=db | 280 | 290 | 1 | no page at that time
              critical | job=mail | 235 | 245 | 1 | no matching incident; pages were open for part
          warning | job=db,severity=P1 | 235 | 245 | 1 | only a warning
          warning | job=db,severity=warning | 230 | 245 | 0 | in the same step
          critical | team=shop | 235 | 245 | 0 | no label names its subject; pages were open for part
          critical | team=shop | 10 | 20 | 1 | no page at that time
          critical | job=db,severity=info | 0 | 300 | 0 | Firing all the time, and not compared: Theirs.
          critical | job=mail | 0 | 300 | 0 | None of your critical alerts began or ended
          critical | team=ops | 0 | 300 | 0 | Firing all the time, and not compared: Theirs.
          critical | job=mail | 1 | 300 | 1 | panopticon import
          """)
  void timeAndSeverity_decideWhatIsMissed(
      String rating, String labels, int from, int to, int missed, String text) throws IOException {
    Comparison comparison = compare("job=\"db\"", rating, firing(labels, from, to));

    assertThat(ComparisonText.print(comparison)).contains(text);
    assertThat(json(comparison))
        .contains("\"missed\" : " + missed, "\"isMissed\" : " + (missed > 0));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          job=blobs,namespace=video | COVERED
          job=blobs,namespace=blog | NOT_RAISED
          job=blobs-metrics | COVERED
          job=state | NOT_RAISED
          job=state,namespace=video,pod=blobs-0 | COVERED
          job=state,namespace=video,pod=search-0 | NOT_RAISED
          exported_service=video-blobs-9000@kubernetes | COVERED
          exported_service=video-search-80@kubernetes | NOT_RAISED
          namespace=video,persistentvolumeclaim=hot-data-blobs-0 | COVERED
          namespace=video,persistentvolumeclaim=data-search-0 | NOT_RAISED
          job=edge | NOT_RAISED
          host=files.example.org | COVERED
          host=search.example.org | NOT_RAISED
          site=http://files.example.org/ | COVERED
          site=http://search.example.org/ | NOT_RAISED
          runbook=http://wiki.example.org/ | UNKNOWN_SUBJECT
          job=player | COVERED
          """)
  void alertOnAnyNameOfAComponent_orOnWhatItTakesDown_isCovered(
      String labels, Comparison.Outcome expected) throws IOException {
    assertThat(compare(SITE, firing(labels, 235, 245)).alerts())
        .extracting(Comparison.Theirs::outcome)
        .containsExactly(expected);
  }

  @ParameterizedTest
  @CsvSource({"alertname=Watchdog", "alertname=ClusterTrouble", "cluster=us"})
  void ignoredAlerts_leaveNothingToCompare(String labels) throws IOException {
    Comparison comparison = compare("job=\"db\"", "critical", firing(labels, 235, 245));

    assertThat(ComparisonText.print(comparison)).endsWith("nothing was compared.\n");
    assertThat(json(comparison)).doesNotContain("\"missed\"", "true");
  }

  @ParameterizedTest
  @CsvSource({"0, false", "240, false", "240, true"})
  void unreadAlerts_claimNothing(int since, boolean isPartial) throws IOException {
    Answer bad =
        isPartial ? new Answer.Samples(List.of(), List.of(), isPartial) : Answer.failed("HTTP 503");
    Comparison comparison =
        compare(
            "job=\"db\"",
            "critical",
            minute -> minute < since ? firing("job=mail,severity=info", 5, 9).apply(minute) : bad);

    assertThat(ComparisonText.print(comparison))
        .startsWith("Your own alerts could not all be read")
        .doesNotContain("None of", "Only Panopticon");
    assertThat(json(comparison)).contains("\"failure\"").doesNotContain("\"missed\"", "true");
  }

  @Test
  void alertThatFiresWheneverTheServerHasSamples_isNotCompared() throws IOException {
    Past young =
        new Past(
            (query, minute) -> minute < 100 ? Answer.noData("no scrapes") : samples(query, minute));

    Comparison comparison =
        compare(RULES.formatted("job=\"db\"", "critical"), young, firing("team=ops", 101, 300));

    assertThat(comparison.alerts())
        .extracting(Comparison.Theirs::outcome)
        .containsExactly(Comparison.Outcome.ALWAYS_FIRING);
  }

  private static String json(Comparison comparison) {
    return JsonText.print(json -> new ComparisonJson(json).write(comparison));
  }

  private static IntFunction<Answer> firing(String labels, int from, int to) {
    Map<String, String> all = new HashMap<>(Map.of("alertname", "Theirs"));
    all.putAll(Labels.of(List.of(labels.split("[,=]"))).asMap());
    return minute ->
        minute >= from && minute <= to ? Answer.of(Sample.of(Labels.of(all), 1)) : Answer.of();
  }

  private Comparison compare(String selected, String rating, IntFunction<Answer> alerts)
      throws IOException {
    return compare(RULES.formatted(selected, rating), alerts);
  }

  private Comparison compare(String rules, IntFunction<Answer> alerts) throws IOException {
    return compare(rules, new Past(ComparisonTest::samples), alerts);
  }

  private Comparison compare(String rules, Past samples, IntFunction<Answer> alerts)
      throws IOException {
    Cluster cluster = RuleFiles.load(Files.writeString(folder.resolve("shop.yaml"), rules));
    List<ReplayedIncident> incidents = new ArrayList<>();
    ObservedTime observed = new ObservedTime();
    Timeline.discovering(
        cluster,
        queries -> samples.history(Set.copyOf(queries), FROM, TO, STEP),
        STEP,
        ReplayedIncident.collectInto(incidents).andThen(observed));
    return Comparison.of(
        incidents,
        TeamAlerts.read(new Past((query, minute) -> alerts.apply(minute)), FROM, TO, STEP, at -> {})
            .within(cluster),
        cluster.components(),
        observed);
  }

  private static Answer samples(Query query, int minute) {
    String metric = query.text().contains("works") ? "works" : "sound";
    boolean fails = metric.equals("works") && minute >= 230 && minute <= 250;
    Labels first = Labels.of(metric, "instance", "a:1");
    return Answer.of(Sample.of(first, fails ? 0 : 1), Sample.of(first.with("instance", "b:1"), 1));
  }

  private record Past(BiFunction<Query, Integer, Answer> byMinute) implements SampleSource {
    @Override
    public Snapshot fetch(Collection<Query> queries) {
      throw new AssertionError("a replay does not read the present");
    }

    @Override
    public Stream<Snapshot> history(Set<Query> queries, Instant from, Instant to, Duration step) {
      return Stream.iterate(from, at -> !at.isAfter(to), at -> at.plus(step))
          .map(at -> snapshot(queries, at));
    }

    private Snapshot snapshot(Set<Query> queries, Instant at) {
      int minute = (int) Duration.between(FROM, at).toMinutes();
      return new Snapshot(
          at,
          queries.stream()
              .collect(Collectors.toMap(query -> query, query -> byMinute.apply(query, minute))));
    }
  }
}
