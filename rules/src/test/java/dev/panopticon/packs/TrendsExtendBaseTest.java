package dev.panopticon.packs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every trends pack combines with its base pack into one component, in which no check changes. */
class TrendsExtendBaseTest {
  private static final int SIZE = 3;

  @TempDir private Path folder;

  static Stream<Arguments> pairs() {
    List<Pack> all = Pack.all();
    return all.stream()
        .filter(TrendsExtendBaseTest::isTrends)
        .map(trends -> Arguments.of(base(trends, all), trends));
  }

  private static boolean isTrends(Pack pack) {
    return id(pack).endsWith("-trends");
  }

  private static String id(Pack pack) {
    return Pack.text(pack.keys(), "component");
  }

  /** Returns the pack whose name is the longest prefix of the name of a trends pack. */
  private static Pack base(Pack trends, List<Pack> all) {
    return all.stream()
        .filter(pack -> !isTrends(pack) && id(trends).startsWith(id(pack) + "-"))
        .max(Comparator.comparingInt(pack -> id(pack).length()))
        .orElseThrow(() -> new AssertionError(trends + " has no base pack"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "include: classpath:jvm-service-trends.yaml\ncomponents:",
        "components:\n  rates: { extends: classpath:jvm-service-trends.yaml }"
      })
  void lint_separateTrendsThatExtendAPack_areReported(String trends) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("apart.yaml"),
            """
            panopticon: 1
            cluster: apart
            parameters: { service_job: billing, service_instances: 2 }
            %s
              billing: { extends: classpath:jvm-service.yaml }
              web: { depends-on: billing }
            """
                .formatted(trends));

    assertThat(RuleFiles.lint(file, Map.of(), LocalDate.EPOCH))
        .extracting(Problem::code)
        .contains(Code.SEPARATE_TRENDS);
  }

  @ParameterizedTest
  @MethodSource("pairs")
  void extend_baseAndTrends_keepsTheChecksOfBoth(Pack base, Pack trends) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("both.yaml"),
            "panopticon: 1\ncluster: both\ncomponents:\n  both:\n    extends:\n"
                + "      - classpath:%s\n      - classpath:%s\n".formatted(base, trends));
    Map<String, Object> given = required(base, trends);
    List<String> expected = new ArrayList<>();
    List<String> ids = new ArrayList<>();
    for (Pack pack : List.of(base, trends)) {
      for (Check check : only(pack.alone(folder, SIZE)).checks()) {
        boolean isTaken = ids.contains(check.id());
        if (!isTaken || !check.id().equals("up")) {
          ids.add(isTaken ? id(pack) + "-" + check.id() : check.id());
          expected.add(settings(check));
        }
      }
    }

    Component both = only(RuleFiles.load(file, given));

    assertThat(both.checks()).extracting(Check::id).isEqualTo(ids);
    assertThat(both.checks()).extracting(TrendsExtendBaseTest::settings).isEqualTo(expected);
    assertThat(both.dependencies()).isEmpty();
  }

  /** Returns the values that {@link Pack#alone} gives to parameters without a default. */
  private static Map<String, Object> required(Pack... packs) {
    Map<String, Object> given = new HashMap<>();
    for (Pack pack : packs) {
      pack.map("parameters")
          .forEach((name, value) -> {
            if (value instanceof Map<?, ?> declared && !declared.containsKey("default")) {
              given.put(name.toString(), Pack.text(declared, "type").equals("text") ? "a" : SIZE);
            }
          });
    }
    return given;
  }

  private static Component only(Cluster cluster) {
    return cluster.components().get(0);
  }

  private static String settings(Check check) {
    return List.of(
            check.queries(),
            check.about(),
            check.voters().expected(),
            check.voters().mayBeMore(),
            check.voters().by(),
            check.silence(),
            check.combination(),
            check.holdTimes(),
            check.isSymptom(),
            check.exporter())
        .toString();
  }
}
