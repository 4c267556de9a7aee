package dev.panopticon.samples.cli;

import static dev.panopticon.samples.cli.CommandRun.panopticon;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the commands read one cluster file in the same way. */
class ToolsAgreeTest {
  private static final String WORKLOADS =
      "all: { extends: [classpath:service.yaml, classpath:workload.yaml] }";

  @TempDir private Path folder;

  private String write(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), text).toString();
  }

  private String cluster(String keys) throws IOException {
    return write("cluster.yaml", "panopticon: 1\ncluster: site\n" + keys);
  }

  @Test
  void status_ofOneComponent_callsNoOtherJobUnrated() throws IOException {
    String rules =
        cluster(
            "ignored-jobs: []\nvoters: 1\ncomponents: { web: { jobs: web }, mail: { jobs: mail } }");
    String samples =
        write("up.prom", "up{job=\"web\",instance=\"a\"} 1\nup{job=\"mail\",instance=\"a\"} 1\n");

    assertThat(panopticon("status", rules, "--samples", samples, "--only", "web").out())
        .contains("HEALTHY")
        .doesNotContain("mail");
  }

  @ParameterizedTest
  @CsvSource({"lab, healthy, 0", "lab, critical, 1", "east, critical, 0", "[lab], critical, 65"})
  void test_selectsAClusterOfAFleet(String name, String expected, int exitCode) throws IOException {
    cluster(
        "fleet: site\ncomponents: { web: { jobs: web, voters: 5 } }\nclusters: { lab: { components: { web: { voters: 1 } } } }");
    String tests =
        """
        panopticon-tests: 1
        rules: cluster.yaml
        tests:
          one instance:
            parameters: { cluster: %s }
            samples: |
              up{job="web",instance="a",site="lab"} 1
              up{job="web",instance="a",site="east"} 1
            expect: { web: %s }
        """;

    assertThat(panopticon("test", write("tests.yaml", tests.formatted(name, expected))).exitCode())
        .isEqualTo(exitCode);
  }

  @Test
  void explanation_ofARequestCheck_hasItsLimits() throws IOException {
    cluster(
        "components: { web: { checks: { requests: { requests: calls_total, failed: { code: 5.. }, by: [], healthy: 2%, warning: 7% } } } }");
    String tests =
        """
        panopticon-tests: 1
        rules: cluster.yaml
        tests:
          outage:
            traffic: { web: "10/s, all fail" }
            expect: { web: critical }
            explains: ["healthy needs at most 2 % failed requests, warning needs at most 7 % failed requests"]
        """;

    assertThat(panopticon("test", write("tests.yaml", tests)).out()).contains("1 passed");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a: { extends: classpath:blackbox.yaml, with: { probe_targets: 2 } }",
        "a: { extends: [classpath:nginx.yaml, classpath:workload.yaml], init: { kind: service } }",
        "a: { extends: classpath:swarm-mode.yaml, with: { swarm_managers: 3, swarm_nodes: 4 } }",
        "a: { extends: classpath:swarm-mode.yaml, with: { swarm_managers: 3, swarm_nodes: 5 } }",
        "a: { extends: [classpath:service.yaml, classpath:workload.yaml] }, cart: { voters: any, runbook: ask, checks: { queue: { title: Queue, query: queued, healthy: value < 9 } } }"
      })
  void check_ofOrdinaryComponents_passes(String components) throws IOException {
    String rules = cluster("components: { %s }".formatted(components));

    assertThat(panopticon("check", rules)).isEqualTo(new CommandRun(0, "", ""));
  }

  @ParameterizedTest
  @ValueSource(strings = {"100", "limit"})
  void explain_ofAWorkload_listsTheCheckOfItsEntry(String limit) throws IOException {
    String rules =
        cluster(
            "components: { %s, cart: { parameters: { limit: 100 }, checks: { queue: { query: queued, voters: any, healthy: value < %s } } } }"
                .formatted(WORKLOADS, limit));
    String samples =
        write(
            "now.prom",
            "kube_deployment_spec_replicas{job=\"kube-state-metrics\",namespace=\"shop\",deployment=\"cart\"} 2\n");

    assertThat(panopticon("explain", rules, "--samples", samples, "--only", "cart").out())
        .contains("queue:", "query: queued", "kube_deployment_spec_replicas");
  }

  /** A workload may have no pods, so with its voters a misspelt metric would be healthy. */
  @Test
  void check_ofANewCheckOfAWorkload_asksForItsVoters() throws IOException {
    String rules =
        cluster(
            "components: { %s, cart: { checks: { queue: { query: queued, healthy: value < 100 } } } }"
                .formatted(WORKLOADS));

    assertThat(panopticon("check", rules).out()).contains("add 'voters: N'", "PAN-016");
  }

  @Test
  void explain_ofAWorkloadWithoutASource_suggestsTheClientFile() throws IOException {
    String rules = cluster("components: { %s }".formatted(WORKLOADS));

    assertThat(panopticon("explain", rules, "--only", "cart").err())
        .contains("--client client.yaml");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "maybe | ''",
        "none | ''",
        "maybe | " + WORKLOADS,
        "maybe | all: { each: { query: up, label: job }, jobs: web }"
      })
  void disabledComponent_losesTheEdgesThatPassNoRating(String impact, String family)
      throws IOException {
    String rules =
        cluster(
            "voters: 1\ncomponents: { web: { jobs: web, stack: main, depends-on: { redis: %s } }, redis: { jobs: redis, enabled: false }, %s }"
                .formatted(impact, family));
    String samples = write("up.prom", "up{job=\"web\",instance=\"a\"} 1\n");

    assertThat(panopticon("status", rules, "--samples", samples, "-v").out())
        .contains("web")
        .doesNotContain("redis");
    assertThat(panopticon("explain", rules, "--samples", samples, "--only", "web").out())
        .containsPattern("redis: left out +# it is disabled");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "jobs: web, depends-on: { redis: soft }",
        "jobs: web, depends-on: { redis: hard }",
        "members: [redis], depends-on: { redis: maybe }"
      })
  void disabledComponent_whoseRatingCounts_isAnError(String keys) throws IOException {
    String rules =
        cluster(
            "voters: 1\ncomponents: { web: { %s }, redis: { jobs: redis, enabled: false } }"
                .formatted(keys));

    assertThat(panopticon("check", rules).out()).contains("'redis', which is disabled");
  }

  @Test
  void export_namesTheKeysThatItCannotFollow() throws IOException {
    String rules =
        cluster(
            "components: { web: { jobs: web, voters: 3, pages: false, except: { instance: a } } }");

    assertThat(panopticon("export", rules, "--out", folder.resolve("out").toString()).err())
        .contains("ignore `pages: false`", "count them as silent");
  }

  @ParameterizedTest
  @CsvSource({
    "d7a2411, true",
    "83a17421, true",
    "38c291a7, true",
    "4c2e07f1, false",
    "b01dea88, false",
    "5b362167, false"
  })
  void check_ofTheFileOfARelease_advisesPaging_andPasses(String release, boolean needsStep) {
    CommandRun ran =
        panopticon(
            "check", "src/test/resources/released/init/stack-tiers.%s.yaml".formatted(release));

    assertThat(ran.out()).isEmpty();
    assertThat(ran.exitCode()).isZero();
    assertThat(ran.err().contains("`warn-unrated-jobs: paging`")).isEqualTo(needsStep);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          postgres-exporter       | with: { postgres_servers: 1 }                                 | postgres-exporter-trends
          systemd-units           | with: { hosts: 1, systemd_needed: [a.service] }               | systemd-units-trends
          kubernetes-workloads    | checks: { deployments: { warning: available > 1 } }           | spare > 0
          service                 | with: { service_job: a }, checks: { errors: { healthy: 2% } } | _errors_healthy
          kubernetes-nodes-trends | voters: 3, with: { kubernetes_nodes: 3 }, checks: { pods: { combine: worst } } | tainted nodes
          """)
  void check_printsTheStepForAPack_unlessItIsSuppressed(String pack, String keys, String step)
      throws IOException {
    String text = "components: { a: { extends: classpath:%s.yaml, %s } }\n".formatted(pack, keys);

    CommandRun plain = panopticon("check", cluster(text));
    CommandRun suppressed = panopticon("check", cluster(text + "suppress: { PAN-106: intended }"));

    assertThat(plain.err()).as(plain.out()).contains(step);
    assertThat(suppressed).isEqualTo(new CommandRun(plain.exitCode(), plain.out(), ""));
  }
}
