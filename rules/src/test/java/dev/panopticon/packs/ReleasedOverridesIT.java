package dev.panopticon.packs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.Bands;
import dev.panopticon.core.rating.Rating;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Clusters that override a check of a shipped pack keep working when the pack asks differently. */
class ReleasedOverridesIT {
  private static final Path CHECKS =
      Path.of("src", "test", "resources", "released", "overrides.txt");

  /** Overrides that every released check could have. */
  private static final List<String> OF_ALL =
      List.of(
          "{ voters: 1 }",
          "{ voters: 5 }",
          "{ by: instance, voters: 3 }",
          "{ by: [] }",
          "{ combine: best }",
          "{ combine: { healthy: all, warning: any } }",
          "{ fold: max }",
          "{ else: warning, for: 7m, runbook: 'https://wiki.example.org' }");

  @TempDir private Path folder;

  /**
   * A released check.
   *
   * @param numbers the names that its conditions could use
   */
  private record ReleasedCheck(String pack, String id, boolean hasQuery, List<String> numbers) {
    static ReleasedCheck of(String line) {
      List<String> words = List.of(line.split(" "));
      boolean hasQuery = words.get(2).equals("query");
      return new ReleasedCheck(
          words.get(0), words.get(1), hasQuery, words.subList(hasQuery ? 3 : 2, words.size()));
    }

    Stream<String> query() {
      return hasQuery ? Stream.of("{ query: my_metric }") : Stream.empty();
    }

    /** Returns an override of both conditions that uses one of the names. */
    Stream<String> conditions(int index) {
      return numbers.stream()
          .skip(index)
          .limit(1)
          .map(name -> "{ healthy: %1$s < 100, warning: %1$s < 500 }".formatted(name));
    }
  }

  @Test
  void overrides_ofReleasedChecks_load() throws IOException {
    Map<String, List<ReleasedCheck>> released =
        Files.readAllLines(CHECKS).stream()
            .filter(line -> !line.startsWith("#"))
            .map(ReleasedCheck::of)
            .collect(Collectors.groupingBy(ReleasedCheck::pack));
    SoftAssertions all = new SoftAssertions();
    for (Pack pack : Pack.all()) {
      List<ReleasedCheck> checks = released.getOrDefault(pack.file(), List.of());
      kinds().forEach(kind -> load(pack, checks, kind, all));
      checks.forEach(check -> load(pack, List.of(check), removed -> Stream.of("~"), all));
    }
    all.assertAll();
  }

  /** These were released with {@code else: warning}, and without a band for warnings. */
  @ParameterizedTest
  @CsvSource({
    "elasticsearch-trends.yaml, rejections",
    "galera.yaml, connections",
    "linux-host-pressure-trends.yaml, connections",
    "minio.yaml, space",
    "mongodb-dcu.yaml, connections",
    "mongodb.yaml, connections",
    "opensearch-trends.yaml, rejections",
    "rabbitmq-exporter.yaml, descriptors",
    "rabbitmq.yaml, descriptors",
    "redis-trends.yaml, clients",
    "vault-trends.yaml, audit",
    "vault-trends.yaml, answers",
    "zookeeper.yaml, files"
  })
  void elseCritical_onACheckThatOnlyWarned_leavesNoWarning(String file, String id)
      throws IOException {
    assertThat(bands(file, id, "else: critical").warning()).isEmpty();
    assertThat(bands(file, id, "for: 1m").warning()).isPresent();
  }

  @Test
  void elseCritical_withAWarningOfTheOverrideOrTheRelease_keepsIt() throws IOException {
    assertThat(bands("minio.yaml", "space", "else: critical, warning: value > 0").warning())
        .isPresent();
    assertThat(bands("consul.yaml", "raft-peers", "else: critical").warning()).isPresent();
  }

  /** This check was released without {@code join-on}, which needs several queries. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "query: my_share, queries: ~, value: ~",
        "queries: { total: ~ }, value: available"
      })
  void override_thatLeavesOneQuery_loads(String keys) throws IOException {
    assertThat(bands("host.yaml", "memory", keys).warning()).isPresent();
  }

  @Test
  void override_ofARequestCheck_setsALimitOrACondition_orReplacesANewCheck() throws IOException {
    String file = "http-service.yaml";

    assertThat(bands(file, "requests", "warning: 10%").warning().orElseThrow().text())
        .isEqualTo("at most 10 % failed requests");
    Bands released = bands(file, "requests", "healthy: recent_failed <= 0.1 * recent_requests");
    assertThat(released.healthy().text()).isEqualTo("recent_failed <= 0.1 * recent_requests");
    assertThat(released.warning().orElseThrow().text()).startsWith("value <= http_errors_warning");
    assertThat(bands(file, "traffic", "query: visitors, healthy: value > 0").healthy().text())
        .isEqualTo("value > 0");
    assertThat(bands(file, "restarts", "query: crashes, healthy: value < 1").otherwise())
        .isEqualTo(Rating.CRITICAL);
  }

  @Test
  void override_ofTheFormulaOfARewrittenCheck_getsItsReleasedForm() throws IOException {
    assertThat(bands("linux-host.yaml", "writable", "healthy: value == 0").warning()).isEmpty();
    assertThat(bands("linux-host.yaml", "writable", "for: 5m").warning()).isPresent();
  }

  @Test
  void ownCheck_withTheIdOfANewCheck_takesItsPlace() throws IOException {
    String own = "query: my_locks, healthy: value < 9";

    assertThat(bands("postgres-exporter.yaml", "locks", own).warning()).isEmpty();
  }

  private Bands bands(String file, String id, String keys) throws IOException {
    Pack pack = Pack.all().stream().filter(one -> one.file().equals(file)).findFirst().get();
    String component = Pack.text(pack.keys(), "component");
    return pack
        .alone(folder, 3, "override:\n  %s/%s: { %s }\n".formatted(component, id, keys))
        .components()
        .stream()
        .filter(one -> one.id().equals(component))
        .flatMap(one -> one.checks().stream())
        .filter(check -> check.id().equals(id))
        .findFirst()
        .get()
        .bands();
  }

  /** Returns functions from a check to its override, if it has one of this kind. */
  private static Stream<Function<ReleasedCheck, Stream<String>>> kinds() {
    return Stream.of(
            Stream.<Function<ReleasedCheck, Stream<String>>>of(ReleasedCheck::query),
            IntStream.range(0, 6)
                .<Function<ReleasedCheck, Stream<String>>>mapToObj(i -> c -> c.conditions(i)),
            OF_ALL.stream().<Function<ReleasedCheck, Stream<String>>>map(o -> c -> Stream.of(o)))
        .flatMap(Function.identity());
  }

  private void load(
      Pack pack,
      List<ReleasedCheck> checks,
      Function<ReleasedCheck, Stream<String>> kind,
      SoftAssertions all) {
    String component = Pack.text(pack.keys(), "component");
    String overrides =
        checks.stream()
            .flatMap(c -> kind.apply(c).map(o -> "  %s/%s: %s\n".formatted(component, c.id(), o)))
            .collect(Collectors.joining());
    if (!overrides.isEmpty()) {
      all.assertThatCode(() -> pack.alone(folder, 3, "override:\n" + overrides))
          .as("%s with%n%s", pack, overrides)
          .doesNotThrowAnyException();
    }
  }
}
