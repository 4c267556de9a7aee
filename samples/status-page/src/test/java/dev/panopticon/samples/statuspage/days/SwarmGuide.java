package dev.panopticon.samples.statuspage.days;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.samples.statuspage.days.EventScore.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;

/**
 * Runs the manual's changes to {@code swarm-cluster.yaml} on a real swarm with Consul and Weave.
 */
final class SwarmGuide {
  private static final Path PAGE = Path.of("../../docs/concepts/docker-services.md");

  private SwarmGuide() {}

  static void ratesTheRecording(
      RecordedLane lane, PrometheusSource source, Path folder, SoftAssertions softly)
      throws IOException {
    String file = block("# consul-swarm.yaml");
    String withoutWeave =
        file.replaceAll("  (weave-net|application):.*\n", "") + block("  weave-net:");

    softly.assertThat(wrongEvents(file, lane, source, folder)).isEmpty();
    softly
        .assertThat(wrongEvents(withoutWeave, lane, source, folder))
        .containsExactly("a firewall cuts node3 off from Weave");
  }

  private static String block(String start) throws IOException {
    return Pattern.compile("```yaml\n(" + Pattern.quote(start) + "[^`]+)")
        .matcher(Files.readString(PAGE))
        .results()
        .findFirst()
        .orElseThrow()
        .group(1);
  }

  private static List<String> wrongEvents(
      String file, RecordedLane lane, PrometheusSource source, Path folder) throws IOException {
    Cluster rules = RuleFiles.load(Files.writeString(folder.resolve("guide.yaml"), file));
    List<ScoredRound> rounds =
        RecordedDaysIT.watch(lane, rules, Instant.ofEpochSecond(lane.calm()), source).stream()
            .map(round -> ScoredRound.of(round.status()))
            .toList();
    return lane.events().stream()
        .filter(event -> new EventScore(lane, rounds, event).verdict() != Verdict.RIGHT)
        .map(RecordedLane.Event::name)
        .toList();
  }
}
