package dev.panopticon.packs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.lint.Lint;
import dev.panopticon.rules.problem.Problem;
import dev.panopticon.rules.trial.RuleTests;
import dev.panopticon.rules.trial.TestResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * If two releases rate a team's limit differently, it gets today's rating, and a step says how to
 * get the earlier one.
 */
class OwnLimitsTest {
  private static final String VTS = "classpath:nginx-vts.yaml";
  private static final String ONE_SERVER = "nginx_vts_servers: 1";

  @TempDir private Path folder;

  @ParameterizedTest(name = "{0} {1}: {2} % fail, {3} retried")
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          ''                    ; ''                                         ; 30; 0; critical;
          ''                    ; for: 2m                                    ; 30; 0; critical;
          ''                    ; healthy: 20%                               ; 15; 0; healthy ; `else: warning`
          ''                    ; healthy: 20%                               ; 30; 0; critical; `else: warning`
          ''                    ; healthy: 20%, requests: own_total          ; 30; 0; critical; `else: warning`
          ''                    ; healthy: 20%, warning: 40%                 ; 60; 0; critical; `else: warning`
          ''                    ; healthy: 20%, else: warning                ; 30; 0; warning ;
          ''                    ; healthy: 20%, suppress: { PAN-106: pages } ; 30; 0; critical;
          nginx_vts_errors: 0.2 ; ''                                         ; 30; 0; critical; `else: warning`
          nginx_vts_errors: 0.2 ; else: warning                              ; 30; 0; warning ;
          ''                    ; else: critical                             ; 30; 1; warning ; `retried: ~`
          ''                    ; else: ~                                    ; 30; 1; warning ; `retried: ~`
          ''                    ; healthy: 20%, else: ~                      ; 30; 0; critical; `retried: ~`
          ''                    ; else: critical, retried: ~                 ; 30; 0; critical;
          """)
  void limit_ofAnUpstream_getsTodaysRating(
      String with, String keys, int percent, int retried, String rating, @Nullable String advice)
      throws IOException {
    Path file = write(VTS, ONE_SERVER + ", " + with, "upstreams", keys);
    Path tests =
        Files.writeString(
            folder.resolve("tests.yaml"),
            """
            panopticon-tests: 1
            rules: cluster.yaml
            samples: |
              up{job="nginx-vts",instance="a"} 1
            tests:
              failures:
                traffic: { it/upstreams/app: "60 a second, %d %% fail" }
                answer: { %s }
                expect: { it/upstreams: %s }
            """
                .formatted(
                    percent,
                    retried > 0 ? "it/upstreams/retried: 'hidden{upstream=\"app\"} 1'" : "",
                    rating));

    assertThat(RuleTests.load(tests).run()).singleElement().isInstanceOf(TestResult.Passed.class);
    assertAdvice(file, advice);
  }

  @ParameterizedTest(name = "{0}/{2}: {3}")
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          envoy-trends        ; ''                  ; abandoned  ; healthy: 20%                        ; `retried: ~`
          haproxy-trends      ; ''                  ; abandoned  ; healthy: 20%                        ; `retried: ~`
          ingress-nginx-trends; ''                  ; abandoned  ; healthy: 20%                        ; `retried: ~`
          ingress-nginx-trends; ''                  ; hanging    ; healthy: 5%                         ; `retried: ~`
          traefik-trends      ; ''                  ; abandoned  ; healthy: 20%                        ; `retried: ~`
          traefik-trends      ; ''                  ; hanging    ; healthy: 5%                         ; `retried: ~`
          traefik-trends      ; ''                  ; hanging    ; healthy: 5%, retried: ~             ;
          traefik-trends      ; ''                  ; hanging    ; healthy: 5%, else: warning          ;
          traefik-trends      ; ''                  ; errors     ; healthy: 20%                        ;
          nginx-vts           ; nginx_vts_servers: 1; upstreams  ; healthy: value < 0.2                ;
          weave-net           ; nodes: 3            ; connections; healthy: failed == 0                ; failed + pending + retrying <= lost_peers_tolerated`
          weave-net           ; nodes: 3            ; connections; healthy: failed == 0, warning: ~    ;
          weave-net           ; nodes: 3            ; connections; healthy: established >= 2           ;
          """)
  void limit_hasAStep_ifItsRatingHasChanged(
      String pack, String with, String id, String keys, @Nullable String advice)
      throws IOException {
    assertAdvice(write("classpath:" + pack + ".yaml", with, id, keys), advice);
  }

  @Test
  void copyOfAPack_hasAStep_onlyWithAnOverride() throws IOException {
    Files.copy(Path.of("nginx-vts.yaml"), folder.resolve("ours.yaml"));

    assertAdvice(write("ours.yaml", ONE_SERVER, "upstreams", ""), null);
    assertAdvice(write("ours.yaml", ONE_SERVER, "upstreams", "healthy: 20%"), "`else: warning`");
  }

  private Path write(String pack, String with, String id, String keys) throws IOException {
    return Files.writeString(
        folder.resolve("cluster.yaml"),
        """
        panopticon: 1
        cluster: c
        components:
          it:
            extends: %s
            with: { %s }
            checks: { %s: { %s } }
        """
            .formatted(pack, with, id, keys));
  }

  private static void assertAdvice(Path file, @Nullable String advice) {
    assertThat(RuleFiles.load(file).component("it")).isPresent();
    List<String> steps =
        Lint.upgradeSteps(file, Map.of(), LocalDate.EPOCH).stream().map(Problem::message).toList();
    if (advice == null) {
      assertThat(steps).isEmpty();
    } else {
      assertThat(steps).singleElement().asString().contains(advice);
    }
  }
}
