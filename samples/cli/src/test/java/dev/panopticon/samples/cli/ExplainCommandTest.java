package dev.panopticon.samples.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExplainCommandTest {
  private static final String PAIR = "src/test/resources/pair.yaml";
  private static final String SWARM = "../../rules/swarm-cluster.yaml";

  @Test
  void explain_oneCheck_tellsWhatCountsAndWhereItComesFrom() {
    assertThat(
            CommandRun.panopticon(
                "explain", SWARM, "--set", "nodes=5", "--only", "consul/raft-leader"))
        .isEqualTo(
            new CommandRun(
                0,
                """
                cluster: docker-swarm                                    # ../../rules/swarm-cluster.yaml:3
                components:
                  consul:                                                # ../../rules/consul.yaml:4, included at ../../rules/swarm-cluster.yaml:12
                    parameters:
                      nodes: 5                                           # --set
                      consul_peers: 5 (nodes)                            # ../../rules/consul.yaml:11, default
                      consul_exporters: 5 (consul_peers)                 # ../../rules/consul.yaml:12, default
                      consul_exporter_job: consul                        # ../../rules/consul.yaml:13, default
                    checks:
                      raft-leader:                                       # ../../rules/consul.yaml:30
                        title: Raft leader                               # ../../rules/consul.yaml:31
                        runbook: First: `consul operator raft list-peers -stale`. Without a majority, nothing can be written.  # ../../rules/consul.yaml:8
                        fault: has no leader                             # ../../rules/consul.yaml:32
                        query: consul_raft_leader                        # ../../rules/consul.yaml:33
                        healthy: value == 1                              # ../../rules/consul.yaml:34
                        else: critical                                   # built in
                        bands: healthy at 1 · critical below 1, above 1  # computed
                        voters: 5 (consul_exporters)                     # ../../rules/consul.yaml:14
                        by: host (instance without port)                 # built in
                        silent: critical                                 # built in
                        combine: quorum                                  # built in
                          healthy: all of 5 = 5
                          warning: majority of 5 = 3
                        for: 0s                                          # ../../rules/swarm-cluster.yaml:20, override
                """,
                ""));
  }

  @Test
  void explain_severalClusters_oneAfterTheOther() {
    CommandRun ran = CommandRun.panopticon("explain", PAIR, SWARM);

    assertThat(ran.exitCode()).isZero();
    assertThat(ran.out()).startsWith("cluster: pair ").contains("\n\ncluster: docker-swarm ");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          consul/raft-peer | there is no check 'raft-peer' in consul; did you mean 'raft-peers'?
          consul/          | there is no check '' in consul; known names: up, reachable, raft-leader, raft-peers, serf-members, node-health
          consol           | there is no component 'consol'; did you mean 'consul'?
          consol/up        | there is no component 'consol'; did you mean 'consul'?
          docker/up        | there is no check 'up' in docker
          """)
  void explain_unknownPath_toldWhichIsMeant(String path, String message) {
    assertThat(CommandRun.panopticon("explain", SWARM, "--only", path))
        .isEqualTo(
            new CommandRun(
                64,
                "",
                "panopticon explain: --only: "
                    + message
                    + "\n  For example: --only host\n  See 'panopticon explain --help'.\n"));
  }

  @Test
  void explain_onlyOwners_needsASource_andLeavesOutTheRules(@TempDir Path folder)
      throws IOException {
    Path samples =
        Files.writeString(folder.resolve("now.prom"), "up{job=\"toy\",instance=\"a:80\"} 1\n");

    CommandRun ran =
        CommandRun.panopticon("explain", PAIR, "--only", "owners", "--samples", samples.toString());

    assertThat(ran.out()).contains("\nowners:\n  job toy:").doesNotContain("components:");
    assertThat(CommandRun.panopticon("explain", PAIR, "--only", "owners").exitCode()).isEqualTo(64);
  }

  @Test
  void explain_wrongRules_toldAsForStatus() {
    assertThat(CommandRun.panopticon("explain", "src/test/resources/typo.yaml").exitCode())
        .isEqualTo(65);
  }

  @Test
  void explain_help_fitsTheScreen() {
    CommandRun ran = CommandRun.panopticon("explain", "--help");

    assertThat(ran.out())
        .startsWith("Usage: panopticon explain RULES... [--set NAME=VALUE]... [--root DIR]\n");
    assertThat(ran.out().lines()).allMatch(line -> line.length() <= 80);
  }
}
