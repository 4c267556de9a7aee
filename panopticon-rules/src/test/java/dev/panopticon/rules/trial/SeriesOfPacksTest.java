package dev.panopticon.rules.trial;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.internal.promql.Answers;
import dev.panopticon.rules.internal.promql.Queries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

/** Each computed query of the packs runs on series, in a test that passes and in one that fails. */
class SeriesOfPacksTest {
  private static final Path PACKS = Path.of("../rules");

  /** The checks that no rule test can reach, as pack and check. */
  private static final Set<String> EXCEPTIONS =
      Set.of(
          // It needs two discoveries, so RemovedWorkloadTest runs it on series.
          "workload.yaml removed");

  private static final Set<String> HEALTHY = new HashSet<>();
  private static final Set<String> FAILING = new HashSet<>();

  /** The written queries that are computed, as pack, check, name and number of the alternative. */
  private static final Set<String> COMPUTED = new TreeSet<>();

  private static final Set<String> WITH_RESULT = new HashSet<>();

  @BeforeAll
  static void runTests() {
    for (RuleTest test : RuleTests.load(PACKS.resolve("tests/series")).tests()) {
      test.verifyStrictly();
      Cluster cluster = test.setup().cluster(test.setup().rules()).orElseThrow();
      List<Snapshot> snapshots = test.snapshots();
      List<ClusterStatus> statuses = test.statuses(cluster, snapshots);
      for (int i = 0; i < statuses.size(); i++) {
        for (Expectation.PathRating expected : test.steps().get(i).expectation().ratings()) {
          note(test, expected.path(), statuses.get(i), snapshots.get(i));
        }
      }
    }
  }

  /** Notes a check whose rating a test expects, unless the test states what a query gives. */
  private static void note(RuleTest test, String path, ClusterStatus status, Snapshot snapshot) {
    String[] parts = path.split("/", -1);
    if (parts.length != 2 || !test.hasSeries()) {
      return;
    }
    CheckStatus rated =
        status.component(parts[0]).orElseThrow().checks().stream()
            .filter(one -> one.check().id().equals(parts[1]))
            .findFirst()
            .orElseThrow();
    Check check = rated.check();
    if (check.queries().stream().anyMatch(test::statesResultOf)) {
      return;
    }
    String name = test.rules().getFileName() + " " + check.id();
    if (rated.rating() != Rating.UNKNOWN) {
      (rated.rating().isHealthy() ? HEALTHY : FAILING).add(name);
    }
    // The queries of a request check are generated, and some look back a week.
    for (Input input :
        RequestQueries.rule(check).isEmpty() ? check.question().inputs() : List.<Input>of()) {
      for (int i = 0; i < input.alternatives().size(); i++) {
        Query query = input.alternatives().get(i);
        String id = "%s %s %d".formatted(name, input.name(), i + 1);
        if (Queries.plain(query).isEmpty()) {
          COMPUTED.add(id);
        }
        if (!Answers.samples(snapshot.answer(query)).isEmpty()) {
          WITH_RESULT.add(id);
        }
      }
    }
  }

  @Test
  void checksWithComputedQueries_areHealthyInOneTestAndFailInAnother() throws IOException {
    Set<String> checks = checksWithComputedQueries();

    assertThat(checks).hasSizeGreaterThan(200);
    assertThat(checks)
        .filteredOn(check -> !HEALTHY.contains(check) || !FAILING.contains(check))
        .as("checks that need a healthy and a failing test in rules/tests/series")
        .containsExactlyInAnyOrderElementsOf(EXCEPTIONS);
  }

  @Test
  void computedQueries_withAllTheirAlternatives_findSeriesInSomeTest() {
    assertThat(COMPUTED).hasSizeGreaterThan(200);
    assertThat(COMPUTED).filteredOn(query -> !WITH_RESULT.contains(query)).isEmpty();
  }

  /** Reads the files themselves, because a template has checks that only some members get. */
  private static Set<String> checksWithComputedQueries() throws IOException {
    Set<String> found = new TreeSet<>();
    try (Stream<Path> files = Files.list(PACKS)) {
      for (Path file : files.filter(one -> one.toString().endsWith(".yaml")).toList()) {
        Map<?, ?> pack = new Yaml().load(Files.readString(file));
        if (pack.get("checks") instanceof Map<?, ?> checks) {
          checks.forEach((id, check) -> {
            if (check instanceof Map<?, ?> keys && isComputed(keys)) {
              found.add(file.getFileName() + " " + id);
            }
          });
        }
      }
    }
    return found;
  }

  private static boolean isComputed(Map<?, ?> check) {
    return Stream.of("requests", "durations", "steady").anyMatch(check::containsKey)
        || Stream.of("query", "queries")
            .filter(check::containsKey)
            .flatMap(key -> texts(check.get(key)))
            .anyMatch(text -> Queries.plain(Query.of(text)).isEmpty());
  }

  private static Stream<String> texts(Object value) {
    if (value instanceof Map<?, ?> named) {
      return named.values().stream().flatMap(SeriesOfPacksTest::texts);
    }
    return value instanceof List<?> alternatives
        ? alternatives.stream().flatMap(SeriesOfPacksTest::texts)
        : Stream.of(value.toString().replaceAll("\\$\\{\\w+}", "parameter"));
  }
}
