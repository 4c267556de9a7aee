package dev.panopticon.packs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.Check;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.internal.discovery.Discoveries;
import dev.panopticon.rules.internal.loader.source.ShippedPacks;
import dev.panopticon.rules.lint.Lint;
import dev.panopticon.rules.problem.Problem;
import dev.panopticon.rules.problem.Problems;
import dev.panopticon.rules.problem.Source;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A pack means the same in a jar, in a folder, under another name and after an edit. */
class CopiedPacksTest {
  @TempDir Path folder;

  static Stream<Pack> packs() {
    return Pack.all().stream().filter(Pack::isAlone);
  }

  @ParameterizedTest
  @MethodSource("packs")
  void editedCopy_hasTheChecksOfTheOriginal(Pack pack) throws IOException {
    Files.writeString(folder.resolve("ours.yaml"), edited(pack));

    assertThat(checks("ours.yaml", pack)).isEqualTo(checks("classpath:" + pack.file(), pack));
  }

  private List<String> checks(String file, Pack pack) throws IOException {
    Path cluster =
        Files.writeString(
            folder.resolve("cluster.yaml"),
            """
            panopticon: 1
            cluster: site
            host-label: machine
            where: { namespace: shop, pod: "cart-*" }
            include: %s
            """
                .formatted(file));
    return Discoveries.loader(new Problems())
        .load(cluster, pack.required(3))
        .orElseThrow()
        .components()
        .stream()
        .flatMap(component -> component.component().checks().stream())
        .map(Check::definition)
        .toList();
  }

  /** The shipped text is spared some warnings, which must not hide a mistake in it. */
  @ParameterizedTest
  @MethodSource("packs")
  void editedCopy_getsNoFurtherWarning(Pack pack) throws IOException {
    Path copy = Files.writeString(folder.resolve("ours.yaml"), edited(pack));

    assertThat(warnings(copy, pack)).isEqualTo(warnings(Path.of(pack.file()), pack));
  }

  private static List<String> warnings(Path file, Pack pack) {
    Problems problems = new Problems();
    Lint.look(file, pack.required(3), LocalDate.EPOCH, problems);
    return problems.sorted().stream().map(Problem::message).toList();
  }

  private static String edited(Pack pack) throws IOException {
    return Files.readString(Path.of(pack.file())).replace("\ntitle: ", "\ntitle: Our ");
  }

  @Test
  void shippedText_isRecognizedUntilItIsEdited() throws IOException {
    String text = Files.readString(Path.of("redis.yaml"));

    assertThat(
            ShippedPacks.nameOf(
                Source.of("ours.yaml", "# A copy\r\n" + text.replace("\n", "\r\n"))))
        .contains("redis.yaml");
    assertThat(ShippedPacks.nameOf(Source.of("classpath:redis.yaml", text.replace("== 1", "== 2"))))
        .isEmpty();
  }

  @Test
  void packOfATeam_onTheClassPath_getsItsWarnings() throws IOException {
    Files.writeString(
        Files.createDirectories(folder.resolve("META-INF/panopticon")).resolve("till.yaml"),
        """
        panopticon: 1
        component: till
        checks:
          errors:
            query: sum(rate(sales_total{status="5.."}[5m])) or vector(0)
            by: whole-cluster
            healthy: value < 1
        """);
    Path cluster =
        Files.writeString(
            folder.resolve("cluster.yaml"),
            "panopticon: 1\ncluster: site\ninclude: classpath:till.yaml\n");
    ClassLoader before = Thread.currentThread().getContextClassLoader();

    try (URLClassLoader withPack = new URLClassLoader(new URL[] {folder.toUri().toURL()}, before)) {
      Thread.currentThread().setContextClassLoader(withPack);
      assertThat(RuleFiles.lint(cluster, Map.of(), LocalDate.EPOCH))
          .anyMatch(problem -> problem.message().contains("=~"));
    } finally {
      Thread.currentThread().setContextClassLoader(before);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          sum by (instance) (a)                                       | host     | true
          sum by (instance) (a{job="${job}"})                         | instance | true
          a / on (instance) b                                         | instance | false
          a / on (instance) group_left b                              | host     | false
          a{job="${job}"} * on (instance) group_left (machine) b_info | host     | false
          """)
  void queryOfATeam_getsTheHostLabel_unlessItMayRelyOnItsSite(
      String query, String by, boolean isAdapted) throws IOException {
    Files.writeString(
        folder.resolve("ours.yaml"),
        """
        panopticon: 1
        component: ours
        parameters: { job: { type: text, default: ours } }
        checks: { it: { query: '%s', by: %s, voters: 1, healthy: value < 1 } }
        """
            .formatted(query, by));

    assertThat(checks("ours.yaml", new Pack("", Map.of())).get(0).contains("(instance, machine)"))
        .isEqualTo(isAdapted);
  }
}
