package dev.panopticon.samples.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.internal.plan.QueryPlan;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.TrackerState;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.prometheus.internal.adapt.KeptAnswers;
import dev.panopticon.prometheus.internal.adapt.StagedQueries;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.draft.ClusterDraft;
import dev.panopticon.rules.draft.DraftException;
import dev.panopticon.samples.lab.ServerProcess;
import dev.panopticon.testing.Backfill;
import dev.panopticon.testing.Programs;
import dev.panopticon.testing.Sampled;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules of {@code init} on a real Prometheus, with and without skipping queries. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Sampled
class SkippedQueriesIT {
  private static final int MINUTES = 45;
  private static final int SCRAPE_SECONDS = 15;
  private static final double GONE = Double.NaN;

  /** What {@code init} writes for a larger site. */
  private static final String FAMILY =
      """
      panopticon: 1
      cluster: test
      where: { cluster: spring }
      components:
        services: { extends: classpath:spring-services.yaml }
      """;

  /** A service's successes and failures a second and its latency, by the minute of the test. */
  private record Service(
      String name, IntToDoubleFunction good, IntToDoubleFunction bad, IntToDoubleFunction seconds) {
    Service(String name, IntToDoubleFunction good, IntToDoubleFunction bad) {
      this(name, good, bad, minute -> 0.05);
    }
  }

  private static final List<Service> SERVICES =
      List.of(
          new Service("calm", minute -> 10, minute -> 0),
          new Service("trickle", minute -> 40, minute -> 0.02),
          new Service("outage", between(3, 9, 0, 10), between(3, 9, 10, 0)),
          new Service("borderline", minute -> 10, between(3, 30, 0.2, 0)),
          new Service("quiet", between(3, 20, 0, 0.02), between(3, 20, 0.02, 0)),
          new Service("abandoned", between(3, 99, 0, 0.1), between(3, 8, 0.1, 0)),
          new Service("returning", between(3, 42, 0, 0.1), between(3, 8, 0.1, 0)),
          new Service("slow", minute -> 10, minute -> 0, between(5, 12, 4, 0.05)),
          new Service("collapsed", between(4, 25, 1, 20), minute -> 0),
          new Service("stopped", between(4, 99, 0, 0.5), minute -> 0),
          new Service("gone", between(10, 99, GONE, 10), between(10, 99, GONE, 0)));

  private final Instant start =
      Instant.now().truncatedTo(ChronoUnit.SECONDS).minusSeconds(60L * MINUTES);
  private ServerProcess prometheus;
  private Instant now = start;

  private static IntToDoubleFunction between(int from, int to, double then, double usual) {
    return minute -> minute >= from && minute < to ? then : usual;
  }

  @BeforeAll
  void start(@TempDir Path data) throws IOException, InterruptedException {
    Path program = Programs.require("prometheus", "prometheus");
    List<String> samples = new ArrayList<>();
    for (Service service : SERVICES) {
      addService(samples, service, "spring", "http_server_requests_seconds", "uri=\"/\",status=");
      addService(samples, service, "plain", "http_request_duration_seconds", "path=\"/\",code=");
    }
    Backfill.write(samples, data);
    prometheus = ServerProcess.startPrometheus(program, "", data);
  }

  @AfterAll
  void stop() {
    if (prometheus != null) {
      prometheus.close();
    }
  }

  private void addService(
      List<String> samples, Service service, String kind, String timer, String labels) {
    String target =
        "{cluster=\"%s\",job=\"%2$s\",instance=\"%2$s:80\"".formatted(kind, service.name());
    String good = target + "," + labels + "\"200\",outcome=\"SUCCESS\"}";
    String bad = target + "," + labels + "\"500\",outcome=\"SERVER_ERROR\"}";
    add(samples, "up" + target + "}", minute -> 0 * service.good().applyAsDouble(minute));
    add(samples, timer + "_count" + good, service.good());
    add(samples, timer + "_count" + bad, service.bad());
    add(
        samples,
        timer + "_sum" + good,
        minute -> service.good().applyAsDouble(minute) * service.seconds().applyAsDouble(minute));
  }

  /**
   * Adds a series that starts at 1. Its distant past has few samples, which is quicker to write.
   */
  private void add(List<String> samples, String series, IntToDoubleFunction perSecond) {
    double value = 1;
    int second = -26 * 3600;
    while (second < 60 * (MINUTES + 15)) {
      int step = second < -3600 ? 120 : SCRAPE_SECONDS;
      second += step;
      value += step * perSecond.applyAsDouble(Math.floorDiv(second, 60));
      if (!Double.isNaN(value)) {
        samples.add(series + " " + Math.floor(value) + " " + (start.getEpochSecond() + second));
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"spring", "plain", "family"})
  void watch_thatSkipsQueries_hasTheSameVerdicts(String kind, @TempDir Path folder)
      throws IOException, DraftException {
    try (PrometheusSource source =
        PrometheusSource.at(prometheus.uri()).withDeadline(Duration.ofMinutes(1))) {
      Cluster cluster = init(source, kind, folder).discover(source);
      KeptAnswers kept = new KeptAnswers(() -> now);
      List<String> sent = new ArrayList<>();
      Set<String> failing = new HashSet<>();
      TrackerState withAll = TrackerState.empty();
      TrackerState withFew = TrackerState.empty();

      Set<Query> queries = new HashSet<>(cluster.queries());
      queries.addAll(new QueryPlan(List.of(cluster.plan())).substitutes().values());
      for (Snapshot all : snapshots(source, queries, MINUTES)) {
        Round expected = withAll.step(cluster, all).orElseThrow();
        Round round = withFew.step(cluster, skipping(cluster, all, kept, sent)).orElseThrow();
        assertThat(verdicts(round.status())).containsExactlyElementsOf(verdicts(expected.status()));
        expected.status().components().stream()
            .filter(one -> !one.rating().isHealthy())
            .forEach(one -> failing.add(one.component().id()));
        withAll = expected.state();
        withFew = round.state();
      }

      assertThat(failing).hasSize(SERVICES.size() - 2).doesNotContain("calm", "trickle");
      assertThat(sent)
          .filteredOn(query -> query.contains("\"calm\"") || query.contains("\"trickle\""))
          .isNotEmpty()
          .noneMatch(
              query -> query.contains("[3h") || query.contains("[24h") || query.contains("[4h"));

      Query halfHour =
          cluster.component("calm").orElseThrow().checks().stream()
              .filter(check -> check.id().equals("requests"))
              .findFirst()
              .orElseThrow()
              .queries()
              .get(1);
      assertThat(Collections.frequency(sent, halfHour.text())).isEqualTo(1 + MINUTES / 5);
      assertThat(ratings(cluster.evaluate(source.fetch(cluster.plan()))))
          .isEqualTo(
              ratings(
                  cluster.evaluate(
                      source.fetch(
                          cluster.queries().stream()
                              .map(one -> new Query(one.text(), one.isTimed()))
                              .toList()))));
    }
  }

  private Cluster init(PrometheusSource source, String kind, Path folder)
      throws IOException, DraftException {
    if (kind.equals("family")) {
      return RuleFiles.load(Files.writeString(folder.resolve("cluster.yaml"), FAMILY));
    }
    SampleSource before = queries -> snapshots(source, queries, 0).get(0);
    ClusterDraft draft = ClusterDraft.of("test", before, Map.of("cluster", kind));
    Path file = Files.writeString(folder.resolve("cluster.yaml"), draft.text());
    Cluster first = RuleFiles.load(file);
    return RuleFiles.load(
        Files.writeString(file, draft.fittedTo(first, before.fetch(first.queries())).text()));
  }

  private List<Snapshot> snapshots(
      PrometheusSource source, Collection<Query> queries, int minutes) {
    return source
        .range(start, start.plusSeconds(60L * minutes), Duration.ofSeconds(30))
        .snapshots(queries)
        .toList();
  }

  /** A live source only reads the present, so this applies its plan to the answers of a replay. */
  private Snapshot skipping(
      Cluster cluster, Snapshot replayed, KeptAnswers kept, List<String> sent) {
    now = replayed.at();
    StagedQueries staged = new StagedQueries(new QueryPlan(List.of(cluster.plan())));
    Function<Set<Query>, Map<Query, Answer>> send =
        queries -> {
          queries.forEach(query -> sent.add(query.text()));
          return queries.stream().collect(Collectors.toMap(query -> query, replayed::answer));
        };
    Map<Query, Answer> answers =
        staged.ask(
            kept.before(
                new KeptAnswers.Connection(
                    "server",
                    staged.ages(),
                    send,
                    all -> CompletableFuture.completedFuture(send.apply(all)),
                    (done, isBrief) -> Answer.failed("unfinished"))),
            replayed::with);
    return staged.complete(replayed.with(answers), cluster.queries());
  }

  private static List<String> verdicts(ClusterStatus status) {
    return Stream.concat(ratings(status).stream(), status.causes().stream().map(Cause::sentence))
        .toList();
  }

  private static List<String> ratings(ClusterStatus status) {
    List<String> ratings = new ArrayList<>();
    for (ComponentStatus component : status.components()) {
      for (CheckStatus check : component.checks()) {
        ratings.add(component.component().id() + "/" + check.check().id() + " " + check.rating());
      }
    }
    return ratings;
  }
}
