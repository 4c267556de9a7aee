package dev.panopticon.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.cluster.StatusSummary;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.Sample;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The guesses that follow from the key {@code stack}, and the errors of it and of {@code behind}.
 */
class StacksTest {
  private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");

  @TempDir Path folder;

  /** Writes components like {@code web: stack: a}. Those that start with {@code db} are stores. */
  private RuleFolder rules(String components) {
    StringBuilder text = new StringBuilder("downgrade-unneeded: true\nvoters: 1\ncomponents:\n");
    for (String component : components.split("; *", -1)) {
      String[] parts = component.split(": ", 2);
      text.append(
          """
            %1$s: { %2$s, jobs: %1$s, checks: {
              errors: { query: 'errors{job="%1$s"}', healthy: value == 0, idle: value < 0, symptom: %3$s } } }
          """
              .formatted(parts[0], parts[1], !parts[0].startsWith("db")));
    }
    return new RuleFolder(folder).cluster(text.toString());
  }

  /** A component that is listed has errors, or with a {@code !} is down. */
  private static ClusterStatus rate(Cluster cluster, String faults) {
    List<String> failing = List.of(faults.split(" ", -1));
    List<Sample> samples = new ArrayList<>();
    for (Component component : cluster.components()) {
      String id = component.id();
      samples.add(
          new Sample(
              Labels.of("up", "job", id, "instance", id),
              failing.contains(id + "!") ? 0 : 1,
              NOW.toEpochMilli()));
      samples.add(
          new Sample(
              Labels.of("errors", "job", id, "instance", id),
              failing.contains(id) ? 1 : 0,
              NOW.toEpochMilli()));
    }
    return cluster.evaluate(RecordedSamples.of(samples, NOW));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a store of the stack         | cart: stack: a; db: stack: a                                 | cart db!      | db
          a store of another stack     | cart: stack: a; db: stack: b                                 | cart db!      | cart db
          a store of several           | cart: stack: a; pay: stack: b; db: stack: [a, b]             | cart pay db!  | db
          a store of all               | cart: stack: a; pay: stack: b; db: stack: all                | cart pay db!  | db
          no stack, no guess           | cart: title: Cart; db: stack: all                            | cart db!      | cart db
          a guess is ruled out         | cart: stack: a, depends-on: { db: none }; db: stack: a       | cart db!      | cart db
          an edge crosses stacks       | cart: stack: a, depends-on: { pay: maybe }; pay: stack: b    | cart pay      | pay
          an entrance calls the others | shop-ui: stack: a; pay: stack: a                             | shop-ui pay   | pay
          but not those of a stranger  | shop-ui: stack: a; pay: stack: b                             | shop-ui pay   | shop-ui pay
          nor one that is ruled out    | web: stack: a, depends-on: { pay: none }; pay: stack: a      | web pay       | web pay
          and nothing calls it         | web: stack: a; pay: stack: a                                 | web! pay      | web pay
          equals do not blame errors   | cart: stack: a; pay: stack: a                                | cart pay      | cart pay
          but do blame a dead service  | cart: stack: a; pay: stack: a                                | cart pay!     | pay
          unless that is the caller    | cart: stack: a; pay: stack: a, depends-on: { cart: maybe }   | cart pay!     | cart pay
          measured calls are complete  | web: stack: a, depends-on: { cart: maybe }; cart: stack: a; pay: stack: a | web pay | web pay
          one true edge is not         | web: stack: a, depends-on: { cart: hard }; cart: stack: a; pay: stack: a  | web pay | pay
          a proxy without backends     | lb: stack: a, init: { kind: proxy }; cart: stack: a; db: stack: a         | lb db!  | db
          a probe behind a shared proxy | ping: stack: a, init: { kind: probe }; lb: stack: all, init: { kind: proxy }; pay: stack: b | ping pay | ping pay
          a probe of a known address   | ping: stack: a, init: { kind: probe }, depends-on: [cart]; cart: stack: a; mail: stack: a | ping mail | ping mail
          """)
  void evaluate_guessesOnlyWithinAStack(
      String name, String components, String faults, String causes) {
    assertThat(rate(rules(components).load(), faults).rootCauses())
        .extracting(RootCause::id)
        .containsExactlyInAnyOrder(causes.split(" ", -1));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          its guessed user works  | cart: stack: a; db: stack: a                           | WARNING
          it is known to be unused | cart: stack: a, depends-on: { db: none }; db: stack: a | WARNING
          its users are not known | cart: stack: a; db: stack: b                           | CRITICAL
          a stranger does not tell | cart: stack: a, depends-on: { db: none }; db: stack: b | CRITICAL
          it is needed            | cart: stack: a, depends-on: { db: hard }; db: stack: a | CRITICAL
          """)
  void evaluate_deadStore_isOnlyAWarningIfNobodyNeedsIt(
      String name, String components, Rating expected) {
    assertThat(rate(rules(components).load(), "db!").rating()).isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(strings = {"maybe", "hard"})
  void evaluate_deadExporter_isNoWorseWithTheTrueEdge(String impact) throws IOException {
    RuleFolder rules =
        rules("cart: stack: a, depends-on: { db: %s }; db: stack: a".formatted(impact));
    Files.writeString(
        folder.resolve("cluster.yaml"),
        "override: { db/up: { exporter: scrape }, db/errors: { query: unseen, silent: unknown } }",
        StandardOpenOption.APPEND);

    assertThat(rate(rules.load(), "db!").rating()).isEqualTo(Rating.WARNING);
  }

  @ParameterizedTest
  @CsvSource({"app, hosts", "other, hosts shop"})
  void evaluate_fullDisk_explainsOnlyTheRoutesThatAreServedThere(String machine, String causes) {
    Cluster cluster =
        new RuleFolder(folder)
            .cluster(
                """
                components:
                  hosts:
                    machines: true
                    voters: 2
                    checks: { disk: { query: full, healthy: value == 0, combine: worst } }
                  shop:
                    stack: a
                    jobs: shop
                    voters: 1
                    depends-on: { hosts: maybe }
                    checks: { routes: { query: errors, by: route, healthy: value == 0, symptom: true } }
                """)
            .load();
    List<Sample> samples = new ArrayList<>();
    samples.add(
        new Sample(Labels.of("up", "job", "shop", "instance", "app"), 1, NOW.toEpochMilli()));
    samples.add(new Sample(Labels.of("errors", "route", "/buy"), 1, NOW.toEpochMilli()));
    for (String name : List.of("app", "other")) {
      samples.add(
          new Sample(
              Labels.of("full", "instance", name),
              name.equals(machine) ? 1 : 0,
              NOW.toEpochMilli()));
    }

    assertThat(cluster.evaluate(RecordedSamples.of(samples, NOW)).rootCauses())
        .extracting(RootCause::id)
        .containsExactlyInAnyOrder(causes.split(" ", -1));
  }

  @ParameterizedTest
  @CsvSource({"shop, shop", "'a; reboot', NAMESPACE", "$1, NAMESPACE", "--all, NAMESPACE"})
  void firstStep_namespaceOfAFault_isInsertedOnlyIfPlain(String namespace, String inserted) {
    Cluster cluster =
        new RuleFolder(folder)
            .cluster(
                """
                components:
                  pods:
                    runbook: "First: `kubectl logs -n NAMESPACE POD` for that POD."
                    checks: { crashes: { query: crashes, by: [namespace, pod], voters: 1, healthy: value == 0 } }
                """)
            .load();
    Sample crash =
        new Sample(
            Labels.of("crashes", "namespace", namespace, "pod", "db-0"), 1, NOW.toEpochMilli());
    ClusterStatus status = cluster.evaluate(RecordedSamples.of(List.of(crash), NOW));

    assertThat(StatusSummary.of(status).firstStep(status.rootCauses().get(0)))
        .isEqualTo("First: `kubectl logs -n %s db-0` for that POD.", inserted);
  }

  @Test
  void load_latencyOnlyForBackends_getsTheLimitOfTheService() {
    Cluster cluster =
        new RuleFolder(folder)
            .cluster(
                """
                components:
                  edge:
                    jobs: edge
                    voters: 1
                    backends: { checks: { slow: { query: wait, unit: seconds, healthy: value <= 1 } } }
                  wiki:
                    voters: 1
                    behind: { edge: { site: wiki } }
                    checks: { latency: { durations: wiki_seconds, healthy: 3s, else: warning } }
                """)
            .load();

    assertThat(List.of(2.9, 3.1))
        .map(seconds -> {
          Sample wait =
              new Sample(
                  Labels.of("wait", "site", "wiki", "instance", "a"), seconds, NOW.toEpochMilli());
          return cluster
              .evaluate(RecordedSamples.of(List.of(wait), NOW))
              .component("wiki")
              .orElseThrow()
              .checks()
              .stream()
              .filter(one -> one.check().id().equals("edge-slow"))
              .findFirst()
              .orElseThrow()
              .rating();
        })
        .containsExactly(Rating.HEALTHY, Rating.WARNING);
  }

  @Test
  void load_manyServices_getOneEdgeForEachStore() {
    String services =
        IntStream.range(0, 100)
            .mapToObj("s%d: stack: a; "::formatted)
            .collect(Collectors.joining());

    Cluster cluster = rules(services + "web: stack: a; db: stack: a").load();

    assertThat(cluster.components()).flatExtracting(Component::dependencies).hasSize(101);
    assertThat(rate(cluster, "web s77").rootCauses())
        .extracting(RootCause::id)
        .containsExactly("s77");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          web: stack: a b                                                    | a stack is one word
          web: behind: { edg: { site: a } }; edge: backends: {}              | did you mean 'edge'
          web: behind: { edge: { site: a } }; edge: stack: a                 | 'edge' has no checks by backend
          web: behind: { edge: web }; edge: backends: {}                     | write the labels of the backend
          web: behind: { edge: { site: a } }, depends-on: [edge]; edge: backends: {} | circular dependencies
          """)
  void load_mistake_saysWhatToWrite(String components, String message) {
    assertThat(rules(components).problems()).singleElement().asString().contains(message);
  }
}
