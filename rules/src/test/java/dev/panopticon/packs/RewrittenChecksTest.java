package dev.panopticon.packs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A file that was written for one release keeps its meaning when a pack gains or rewrites the
 * check.
 */
class RewrittenChecksTest {
  private static final String SAMPLES =
      """
      node_boot_time_seconds{job="node",instance="a"} 1
      node_bonding_slaves{job="node",instance="a"} 2
      node_bonding_active{job="node",instance="a"} 1
      megaraid_degraded{instance="a"} 0
      probe_success{job="blackbox",instance="a"} 1
      probe_ssl_last_chain_expiry_timestamp_seconds{job="blackbox",instance="a"} -62135596800
      probe_ssl_earliest_cert_expiry{job="blackbox",instance="a"} 1000
      phpfpm_listen_queue{job="php-fpm",instance="a"} 0
      phpfpm_total_processes{job="php-fpm",instance="a"} 5
      phpfpm_idle_processes{job="php-fpm",instance="a"} 2
      """;

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '^',
      textBlock =
          """
          linux-host; bonds; query: node_bonding_active, healthy: value >= 2; CRITICAL; rename it
          linux-host; bonds; queries: { active: node_bonding_active, all: node_bonding_slaves }, healthy: active == all; CRITICAL; rename it
          linux-host; bonds; queries: { active: node_bonding_active }, healthy: active == links; WARNING;
          linux-host; bonds; healthy: active >= 1; HEALTHY;
          linux-host; raid; queries: { required: ~, active: ~, bad: megaraid_degraded }, healthy: bad == 0; HEALTHY;
          linux-host; raid; healthy: value == 0; HEALTHY;
          blackbox; certificates; queries: { end: other_expiry }; HEALTHY; `queries: { earliest: "probe_ssl_earliest
          blackbox; certificates; queries: { end: other_expiry, earliest: other_expiry }; HEALTHY;
          blackbox; certificates; queries: { success: probe_success }; CRITICAL;
          blackbox; certificates; warning: value >= 1; CRITICAL;
          php-fpm; queue; queries: { slow: missing }, healthy: slow < 5, silent: unknown; UNKNOWN; `absent: "-1"`
          php-fpm; queue; queries: { slow: missing }, healthy: slow < 5, absent: "-1"; HEALTHY;
          php-fpm; queue; queries: { workers: ~, idle: ~ }, healthy: waiting == 0, warning: ~; HEALTHY;
          """)
  void check_ofATeam_keepsItsMeaning(
      String pack, String id, String keys, Rating rating, @Nullable String advice)
      throws IOException {
    Path file =
        write("classpath:" + pack + ".yaml", "checks: { %s: { %s } }".formatted(id, keys), "");

    assertThat(rating(file, id)).isEqualTo(rating);
    if (advice == null) {
      assertThat(warnings(file)).isEmpty();
    } else {
      assertThat(warnings(file)).singleElement().asString().contains(advice);
    }
  }

  @Test
  void override_byThePathOfANewCheck_changesThatCheck() throws IOException {
    Path file =
        write(
            "classpath:linux-host.yaml",
            "",
            "it/bonds: { queries: { active: node_bonding_active }, healthy: active >= 2 }");

    assertThat(rating(file, "bonds")).isEqualTo(Rating.WARNING);
    assertThat(warnings(file)).isEmpty();
  }

  @Test
  void ownCheck_thatMayAlsoMakeTheNewCheckPage_pagesForOneInstance() throws IOException {
    Path file =
        write(
            "classpath:linux-host.yaml",
            "checks: { bonds: { queries: { active: node_bonding_active }, healthy: active >= 2, else: critical } }",
            "");

    assertThat(RuleFiles.load(file).component("it").orElseThrow().checks())
        .anyMatch(check ->
            check.id().equals("bonds") && check.combination() instanceof Combination.Worst);
  }

  @Test
  void earlierForm_ofAnEditedCopy_keepsTheEditsAndOtherOverrides() throws IOException {
    Files.writeString(
        folder.resolve("ours.yaml"),
        Files.readString(Path.of("blackbox.yaml")).replace("absent: -1 ", "absent: 5 "));
    Path file =
        write(
            "ours.yaml",
            "checks: { certificates: { warning: value < 0 } }",
            "it/certificates: { queries: { end: other_expiry } }");

    assertThat(rating(file, "certificates")).isEqualTo(Rating.WARNING);
    assertThat(RuleFiles.explain(file, Map.of()).toString()).contains("an earlier release of");
  }

  private Path write(String pack, String keys, String override) throws IOException {
    String size =
        pack.contains("host") ? "hosts" : pack.contains("php") ? "phpfpm_servers" : "probe_targets";
    return Files.writeString(
        folder.resolve("cluster.yaml"),
        """
        panopticon: 1
        cluster: c
        components:
          it:
            extends: %s
            with: { %s: 1 }
            %s
        override: { %s }
        """
            .formatted(pack, size, keys, override));
  }

  private static Rating rating(Path file, String id) {
    return RuleFiles.load(file)
        .evaluate(
            RecordedSamples.of(SampleText.parse(SAMPLES), Instant.parse("2026-01-01T00:00:00Z")))
        .ratingOf("it/" + id);
  }

  private static List<String> warnings(Path file) {
    List<Problem> all = new ArrayList<>();
    RuleFiles.load(file.toString(), Map.of(), all::add);
    return all.stream()
        .filter(problem -> problem.code() == Code.RELEASED_FORMULA)
        .map(Problem::message)
        .toList();
  }
}
