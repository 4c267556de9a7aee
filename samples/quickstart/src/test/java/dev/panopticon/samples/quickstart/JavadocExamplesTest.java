package dev.panopticon.samples.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.RequestCheck;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.cluster.StatusSummary;
import dev.panopticon.core.insight.Gate;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.FakeWatch;
import dev.panopticon.core.watch.IncidentEvent;
import dev.panopticon.core.watch.Panopticon;
import dev.panopticon.core.watch.Timeline;
import dev.panopticon.core.watch.Transition;
import dev.panopticon.core.watch.Watch;
import dev.panopticon.core.watch.WatchPool;
import dev.panopticon.prometheus.AlertDelivery;
import dev.panopticon.prometheus.Alertmanager;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.prometheus.Replay;
import dev.panopticon.prometheus.access.Access;
import dev.panopticon.prometheus.access.Secret;
import dev.panopticon.prometheus.scrape.ScrapeJob;
import dev.panopticon.prometheus.scrape.ScrapeSource;
import dev.panopticon.rules.Fleet;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.property.Histories;
import dev.panopticon.rules.property.History;
import dev.panopticon.rules.property.Incident;
import dev.panopticon.rules.property.Incidents;
import dev.panopticon.rules.trial.RecordedTest;
import dev.panopticon.rules.trial.RuleTests;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.jqwik.api.Arbitrary;
import org.junit.jupiter.api.Test;

/**
 * Each example in the Javadoc of the library is code that stands here or in the manual, and so
 * compiles.
 */
class JavadocExamplesTest {
  private static final Path ROOT = Path.of("../..");
  private static final Path THIS =
      Path.of("src/test/java/dev/panopticon/samples/quickstart/JavadocExamplesTest.java");
  private static final Pattern EXAMPLE = Pattern.compile("(?s)<pre>\\{@code\n(.*?)\n *\\* }</pre>");

  /** The examples, in a host application of their own. */
  interface Host {
    void alert(IncidentEvent event);

    void serve(Supplier<ClusterStatus> status);

    default void recording(
        PrometheusSource source, Path rules, Instant from, Instant to, Duration step)
        throws IOException {
      Replay replay = source.range(from.minus(Duration.ofHours(1)), to, step);
      Timeline past = Timeline.discovering(RuleFiles.load(rules), replay::snapshots, step);
      RecordedTest.of(rules, Map.of(), past, List.of("redis"), from, to, source)
          .writeTo(Path.of("tests/redis.yaml"));
    }

    default void watching(Cluster cluster, SampleSource source) {
      Panopticon panopticon =
          Panopticon.of(cluster, source).every(Duration.ofSeconds(15)).onIncident(this::alert);
      try (Watch watch = panopticon.start()) {
        serve(watch::status);
      }
    }

    default void alerting(Cluster cluster, SampleSource source) {
      Alertmanager alertmanager = Alertmanager.at(URI.create("http://alerts.example.org:9093/"));
      try (AlertDelivery alerts = alertmanager.start();
          Watch watch = Panopticon.of(cluster, source).onRound(alerts).start()) {
        serve(watch::status);
      }
    }

    default PrometheusSource protectedServer() {
      Access access =
          Access.builder()
              .trust(Path.of("/etc/panopticon/ca.pem"))
              .clientCertificate(
                  Path.of("/etc/panopticon/cert.pem"), Path.of("/etc/panopticon/key.pem"))
              .basicAuth("panopticon", Secret.in(Path.of("/etc/panopticon/password")))
              .build();
      PrometheusSource source =
          PrometheusSource.at(URI.create("https://mon.example.org/prometheus/")).withAccess(access);
      return source;
    }

    default void lookingBack(Cluster cluster, PrometheusSource source) {
      ClusterStatus status = source.lookBack(cluster.evaluate(source.fetch(cluster.plan())));
      serve(() -> status);
    }

    default void summarizing(ClusterStatus status) {
      StatusSummary summary = StatusSummary.of(status);
      String users = summary.users(); // 24 % of the requests to shop fail
      for (RootCause cause : status.rootCauses()) {
        String fault = summary.fault(cause); // PostgreSQL has no primary: db1 does not answer.
        String step = summary.firstStep(cause); // First: `pg_isready`, then read the log.
        String effects = summary.effects(cause); // This explains the failed requests of shop.
      }
    }

    void log(String line);

    default void listingCauses(ClusterStatus status) {
      for (Cause cause : status.causes()) {
        log(cause.sentence()); // node3 is gone, with an instance of web, db.
        log(cause.firstStep()); // First: `ssh node3 uptime`. If it does not respond, ...
      }
    }

    void restart(String node);

    default void restarting(Cluster cluster, SampleSource prometheus, List<String> nodes) {
      Gate gate = Gate.of(cluster, prometheus);
      for (String node : nodes) {
        gate.mayLose(node).orThrow();
        restart(node);
        gate.awaitHealthy(Duration.ofMinutes(10));
      }
    }

    default void verifying() {
      RuleTests.verify(Path.of("src/main/resources/rules"), Path.of("src/test/rules"));
    }

    default Arbitrary<Incident> steering(Cluster cluster, Snapshot healthy) {
      Incidents all = Incidents.near(cluster, healthy);
      return all.inCheck("web/queue").between(500, 5000).losing(0, 1).arbitrary();
    }

    default Arbitrary<History> histories(Cluster cluster) {
      return Histories.of(cluster, Duration.ofMinutes(1), Duration.ofMinutes(30))
          .counter("uploads_total{instance=\"a\",state=\"stored\"}", 10, 100)
          .counter("uploads_total{instance=\"a\",state=\"rejected\"}", 0, 1)
          .arbitrary();
    }

    SampleSource sourceOf(String tenant);

    void serve(Map<String, Watch> watches);

    default void pooling(Cluster cluster, List<String> tenants) {
      try (WatchPool pool = WatchPool.create()) {
        for (String tenant : tenants) {
          Panopticon.of(cluster.withId(tenant), sourceOf(tenant)).start(pool);
        }
        serve(pool.watches());
      }
    }

    @SuppressWarnings("FutureReturnValueIgnored")
    default void following(
        SampleSource source,
        WatchPool pool,
        ScheduledExecutorService timer,
        Consumer<IncidentEvent> pager) {
      Fleet fleet = Fleet.of(RuleFiles.watch(Path.of("cluster.yaml")), source);
      timer.scheduleWithFixedDelay(
          () -> fleet.update(pool, each -> each.onIncident(pager)), 0, 15, TimeUnit.SECONDS);
    }

    default void faking(Cluster cluster, List<Transition> transitions) {
      FakeWatch watch = FakeWatch.of(cluster);
      watch.onTransition(transitions::add);
      watch.rate("database", Rating.CRITICAL);
    }

    default Check requests() {
      Check errors =
          RequestCheck.builder("errors", Voters.wholeCluster())
              .counter("http_requests_total{job=\"shop\"}")
              .failedIf("code=~\"5..\"")
              .warning(0.05)
              .failures(0.01)
              .build();
      return errors;
    }

    default ScrapeSource exporters() {
      ScrapeJob node =
          ScrapeJob.named("node").targets("node1:9100", "node2:9100", "node3:9100").build();
      return ScrapeSource.of(node);
    }
  }

  @Test
  void examples_ofAllModules_standHere() throws IOException {
    List<String> examples = examples();
    String here =
        onOneLine(
            Files.readString(THIS)
                + Files.readString(ROOT.resolve("docs/guide/embed-it.md"))
                + Files.readString(ROOT.resolve("docs/java/api.md")));
    assertThat(examples).hasSizeGreaterThanOrEqualTo(4);
    assertThat(examples).allSatisfy(example -> assertThat(here).contains(onOneLine(example)));
  }

  private static List<String> examples() throws IOException {
    List<String> examples = new ArrayList<>();
    for (String module : List.of("panopticon-core", "panopticon-rules", "panopticon-prometheus")) {
      try (Stream<Path> files = Files.walk(ROOT.resolve(module).resolve("src/main/java"))) {
        for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
          EXAMPLE
              .matcher(Files.readString(file))
              .results()
              .forEach(example -> examples.add(example.group(1)));
        }
      }
    }
    return examples;
  }

  /** Returns code without the margin of a comment, and as if it were written in one line. */
  private static String onOneLine(String code) {
    return code.replaceAll("(?m)^ *\\* ", "").replaceAll("\\s+", " ").replace("( ", "(").strip();
  }
}
