package dev.panopticon.packs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.rules.RuleFiles;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The first steps of packs name what fails, and a label's value stays text in them. */
class FirstStepsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          blackbox | probe_targets: 1 | reachable | probe_success{job="blackbox",instance="https://a.test/in"} 0 | -d module=http_2xx --data-urlencode target=https://a.test/in`
          blackbox | probe_targets: 1 | reachable | probe_success{job="blackbox",instance="https://a.test/?a=1&b=2"} 0 | target='https://a.test/?a=1&b=2'`
          blackbox | probe_targets: 1 | reachable | probe_success{job="blackbox",instance="db:5432",module="tcp"} 0 | module=tcp --data-urlencode target=db:5432`
          blackbox | probe_targets: 1 | reachable | probe_success{job="blackbox",instance="db:5432"} 0 | module=tcp_connect
          traefik | traefik_servers: 1 | certificates | traefik_tls_certs_not_after{job="traefik",instance="a:1",cn="a.test",sans="a.test"} 1 | -connect a.test:443 <
          coredns | coredns_instances: 1 | up | up{job="coredns",instance="a:1"} 0 | get deploy,pods -l k8s-app=kube-dns`
          zookeeper | zookeeper_servers: 1 | up | up{job="zookeeper",instance="zk2:7000"} 0 | nc zk2 2181`
          """)
  void runbookOfAPack_namesWhatFails(
      String pack, String with, String check, String sample, String part) {
    assertThat(
            runbook(
                "{ extends: 'classpath:%s.yaml', with: { %s } }".formatted(pack, with),
                check,
                sample))
        .contains(part);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          du MOUNTPOINT          | /var     | du /var
          du MOUNTPOINT          | /my disk | du '/my disk'
          du MOUNTPOINT          | /$(id);x | du '/$(id);x'
          du MOUNTPOINT          | /it's    | du MOUNTPOINT
          du MOUNTPOINT          | /`id`    | du MOUNTPOINT
          du MOUNTPOINT          | --help   | du MOUNTPOINT
          du MOUNTPOINT          | /a\\nb   | du MOUNTPOINT
          du MOUNTPOINT          | ~~       | du MOUNTPOINT
          du $MOUNTPOINT         | /var     | du $MOUNTPOINT
          du "/MOUNTPOINT"       | $(id)    | du "/MOUNTPOINT"
          sql "SHOW HOST"        | /var     | sql "SHOW HOST"
          ssh HOST du MOUNTPOINT | /var     | ssh n1 du /var
          ssh HOST du MOUNTPOINT | /a;id    | ssh n1 du MOUNTPOINT
          """)
  void valueOfALabel_isQuotedOrLeftOut(String command, String value, String expected) {
    String rules =
        "{ voters: 1, runbook: '`%s`', checks: { c: { query: free, healthy: value > 0 } } }"
            .formatted(command);

    assertThat(runbook(rules, "c", "free{instance=\"n1:9100\",mountpoint=\"" + value + "\"} 0"))
        .isEqualTo("`" + expected + "`");
  }

  private static String runbook(String component, String check, String sample) {
    return RuleFiles.parse(
            "c", "panopticon: 1\ncluster: c\ncomponents:\n  it: " + component, Map.of())
        .evaluate(
            RecordedSamples.of(
                SampleText.parse(sample + "\n"), Instant.parse("2026-01-01T00:00:00Z")))
        .component("it")
        .orElseThrow()
        .checks()
        .stream()
        .filter(one -> one.check().id().equals(check))
        .findFirst()
        .orElseThrow()
        .runbook();
  }
}
