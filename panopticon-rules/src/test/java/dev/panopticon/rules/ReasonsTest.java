package dev.panopticon.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.rules.json.StatusJson;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The key {@code reasons} in a team's own component. */
class ReasonsTest {
  private static final String REASONS =
      """
      disk: { query: disk_full, checks: backlog, fault: "its disk {{ $labels.disk }} has {{ $value }} MB left", runbook: "First: `df {{ $labels.disk }}`." },
      relay: { query: relay_down, fault: its relay is down. }\
      """;

  @TempDir Path folder;

  private Cluster mail(String reasons) {
    return new RuleFolder(folder)
        .cluster(
            """
            components:
              mail:
                voters: 1
                runbook: "First: `mailq`."
                checks:
                  backlog: { query: waiting, healthy: value < 10, fault: does not deliver }
                  errors: { query: errors, healthy: value < 10, fault: rejects mails }
                reasons: { %s }
            """
                .formatted(reasons.replace('\n', ' ')))
        .load();
  }

  private static SampleSource source(int waiting, int errors, String more) {
    String samples =
        "waiting{instance=\"a\"} %d\nerrors{instance=\"a\"} %d\n%s\n"
            .formatted(waiting, errors, more.replace("; ", "\n"));
    return RecordedSamples.of(SampleText.parse(samples), Instant.EPOCH);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          none applies       | 99 | 0  | other 1                                | ''                                | `mailq`
          with its labels    | 99 | 0  | disk_full{disk="sda"} 1.5              | its disk sda has 1.5 MB left      | `df sda`
          the first of two   | 99 | 0  | disk_full{disk="sda"} 2; relay_down 1  | its disk sda has 2 MB left        | `df sda`
          of another check   | 0  | 99 | disk_full{disk="sda"} 2; relay_down 1  | its relay is down                 | `mailq`
          a missing label    | 99 | 0  | disk_full 2                            | its disk DISK has 2 MB left       | `df DISK`
          a label with code  | 99 | 0  | disk_full{disk="$(id)"} 2              | its disk $(id) has 2 MB left      | `df DISK`
          """)
  void cause_hasTheFirstReasonThatApplies(
      String name, int waiting, int errors, String samples, String reason, String command) {
    SampleSource source = source(waiting, errors, samples);
    ClusterStatus plain = mail(REASONS).evaluate(source);

    ClusterStatus status = plain.withReasons(source);

    Cause cause = status.causes().get(0);
    assertThat(status.rating()).isEqualTo(plain.rating());
    assertThat(cause.reason()).isEqualTo(reason);
    assertThat(cause.sentence()).endsWith(reason + ".");
    assertThat(cause.firstStep()).isEqualTo("First: " + command + ".");
    assertThat(StatusJson.print(status).contains("\"its ")).isEqualTo(!reason.isEmpty());
  }

  @Test
  void healthyRound_asksForNoReason() {
    Cluster cluster = mail(REASONS);
    ClusterStatus status = cluster.evaluate(source(0, 0, "relay_down 1"));

    assertThat(cluster.queries()).hasSize(2);
    assertThat(
            status.withReasons(queries -> {
              throw new AssertionError("asked for " + queries);
            }))
        .isSameAs(status);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          a: { fault: it burns }                          | the reason 'a' needs 'query'
          a: { query: fire }                              | the reason 'a' needs 'fault'
          a: { query: fire, fault: x, checks: backlok }   | no check 'backlok'; did you mean 'backlog'?
          a: fire                                         | 'a' must be a map
          """)
  void reason_thatIsWrong_isRefused(String reasons, String message) {
    assertThatThrownBy(() -> mail(reasons)).hasMessageContaining(message);
  }
}
