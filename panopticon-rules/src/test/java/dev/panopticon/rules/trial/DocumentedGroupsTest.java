package dev.panopticon.rules.trial;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The checks in {@code docs/rules/recipes.md} rate as the page says. */
class DocumentedGroupsTest {
  private static final Path PAGE = Path.of("../docs/rules/recipes.md");

  @TempDir private Path path;

  @Test
  void size_fewerRunThanAreWanted_isNoticed() throws IOException {
    passes(
        "size",
        """
        samples: |
          web_desired_capacity{instance="cloud:1"} 4
          web_ready{instance="a:1"} 1
          web_ready{instance="b:1"} 1
          web_ready{instance="c:1"} 1
          web_ready{instance="d:1"} 1
        tests:
          all run: { expect: { group: healthy } }
          two vanished: { remove: ['web_ready{instance=~"[ab]:1"}'], expect: { group: warning } }
          three vanished: { remove: ['web_ready{instance=~"[abc]:1"}'], expect: { group: critical } }
          nothing is wanted: { remove: [web_desired_capacity], expect: { group: critical } }
        """);
  }

  @Test
  void members_namedByAnotherMetric_areAllExpected() throws IOException {
    StringBuilder samples = new StringBuilder();
    for (int node = 1; node <= 100; node++) {
      String labels = "instance=\"ksm:1\",node=\"n%03d\"".formatted(node);
      samples.append("  kube_node_info{%s} 1%n".formatted(labels));
      samples.append(
          "  kube_node_status_condition{%s,condition=\"Ready\",status=\"true\"} 1%n"
              .formatted(labels));
    }
    passes(
        "members",
        "samples: |\n"
            + samples
            + """
            tests:
              all: { expect: { group: healthy } }
              one is not ready:
                set: { 'kube_node_status_condition{node="n001"}': 0 }
                expect: { group: warning, group/ready/n001: critical }
              one has no condition:
                remove: ['kube_node_status_condition{node="n001"}']
                expect: { group: warning, group/ready/n001: critical }
              half are listed:
                remove: ['{node=~"n0[0-4].|n050"}']
                expect: { group: warning }
                explains: 41 silent
              none is listed:
                remove: ['{node=~".+"}']
                expect: { group: critical }
                explains: 91 silent
            """);
  }

  @Test
  void backup_growsTooOld_isCritical() throws IOException {
    passes(
        "age",
        """
        samples: |
          backup_last_success_timestamp_seconds{instance="db1:1"} 1797639200 1797639216000
          backup_last_success_timestamp_seconds{instance="db2:1"} 1797638200
        tests:
          backups stop:
            steps:
              - { at: 0s, expect: { group: healthy } }
              - at: 23h50m
                expect: { group/backup/db2: critical, group/backup/db1: healthy }
                explains: 'db2: 86816 (last = 1797638200), needs value < 1d'
              - { at: 25h, expect: { group: critical } }
          never: { set: { 'backup_last_success_timestamp_seconds{instance="db1:1"}': 0 }, expect: { group/backup/db1: critical } }
          milliseconds:
            set: { 'backup_last_success_timestamp_seconds{instance="db1:1"}': 1797639200123 }
            explains: 'db1: silent: last = 1797639200123 is not a time in seconds'
          no timestamp:
            samples: |
              backup_last_success_timestamp_seconds{instance="db1:1"} 1797639200
              backup_last_success_timestamp_seconds{instance="db2:1"} 1797639200
            explains: "db1: silent: the samples have no timestamp for 'now'; add one"
        """);
  }

  @Test
  void trouble_withoutSamples_isHealthyWhileTheExporterIsUp() throws IOException {
    Files.writeString(
        path.resolve("cluster.yaml"),
        "panopticon: 1\ncluster: c\ncomponents:\n" + shown("trouble").indent(2));
    Files.writeString(
        path.resolve("tests.yaml"),
        """
        panopticon-tests: 1
        rules: cluster.yaml
        samples: up{job="kube-state-metrics",instance="ksm:8080"} 1
        tests:
          all pods run: { expect: { pods: healthy, pods/crash-loop: healthy } }
          a pod crashes:
            add:
              kube_pod_container_status_waiting_reason{reason="CrashLoopBackOff",namespace="a",pod="b"}: 1
            expect: { pods: warning, 'pods/crash-loop/a, b': warning }
          the exporter is down: { set: { up: 0 }, expect: { pods: critical } }
          the exporter is gone: { remove: [up], expect: { pods: critical } }
        """);

    assertThat(RuleTests.load(path.resolve("tests.yaml")).run())
        .hasSize(4)
        .extracting(TestResult::details)
        .containsOnly("");
  }

  @Test
  void diskLoad_atNight_mayBeHigher() throws IOException {
    passes(
        "night",
        """
        samples: disk_busy_ratio{instance="a:1"} 0.8
        tests:
          by day: { answer: { hour(): hour 12 }, expect: { group: warning } }
          at night: { answer: { hour(): hour 3 }, expect: { group: healthy } }
        """);
  }

  @Test
  void quantile_withoutRequests_isIdle() throws IOException {
    passes(
        "quantile",
        """
        samples: other 1
        tests:
          fast:
            answer: { group/slowest/requests: r 5, group/slowest/p95: r 0.5 }
            service: { group: working }
          slow:
            answer: { group/slowest/requests: r 5, group/slowest/p95: r 0.6 }
            expect: { group: warning }
          night:
            answer: { group/slowest/requests: r 0, group/slowest/p95: r NaN }
            expect: { group: healthy }
            service: { group: not-measured }
        """);
  }

  private static String shown(String example) throws IOException {
    return Files.readString(PAGE)
        .split("<!-- %s -->\n```yaml\n".formatted(example), 2)[1]
        .split("```", 2)[0];
  }

  private void passes(String example, String tests) throws IOException {
    Files.writeString(
        path.resolve("group.yaml"),
        "panopticon: 1\ncomponent: group\nrunbook: none\nvoters: { at-least: 1 }\nchecks:\n"
            + shown(example).indent(2));
    Files.writeString(
        path.resolve("tests.yaml"), "panopticon-tests: 1\nrules: group.yaml\n" + tests);
    Files.writeString(
        path.resolve("cluster.yaml"), "panopticon: 1\ncluster: c\ninclude: group.yaml\n");

    assertThat(RuleTests.load(path.resolve("tests.yaml")).run())
        .extracting(TestResult::details)
        .containsOnly("");
    assertThat(RuleFiles.lint(path.resolve("cluster.yaml"), Map.of(), LocalDate.EPOCH))
        .extracting(Problem::code)
        .doesNotContain(Code.UNRATED_NUMBER);
  }
}
