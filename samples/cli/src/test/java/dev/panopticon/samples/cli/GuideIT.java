package dev.panopticon.samples.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.draft.ClusterDraft;
import dev.panopticon.samples.cli.output.Colours;
import dev.panopticon.samples.cli.status.StatusText;
import dev.panopticon.samples.lab.ServerProcess;
import dev.panopticon.samples.lab.UndatedRelay;
import dev.panopticon.testing.Generation;
import dev.panopticon.testing.Polling;
import dev.panopticon.testing.Recordings;
import dev.panopticon.testing.SourceClocks;
import dev.panopticon.testing.TestSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.Yaml;

/**
 * Follows the guide on recorded days. Its transcripts must be real, with {@code ...} for omitted
 * text, and its edits must fit the file from {@code init}. The command always reads the present, so
 * this test calls the code behind it with a stopped clock.
 */
class GuideIT {
  private static final Path ROOT = Path.of("../..");
  private static final Pattern BLOCK = Pattern.compile("(?ms)^```(?:text|yaml)\\n(.*?)^```$");
  private static final Pattern EDIT = Pattern.compile("(?m)^(components|parameters):");

  @TempDir Path folder;

  @ParameterizedTest(name = "{4}")
  @CsvSource(
      textBlock =
          """
          prod,  cluster/shop,   2026-12-30T23:08:30Z, 2026-12-30T23:24:00Z, kubernetes
          shop,  docker/compose, 2027-01-01T09:16:30Z, 2027-01-01T09:26:15Z, docker
          hotel, hotel/lane1,    2026-12-28T17:49:46Z, 2026-12-28T18:18:00Z, machines read-an-alert correct-an-alert write-a-check
          """)
  void pages_onARecordedDay_haveRealOutputAndValidEdits(
      String cluster, String recording, Instant calm, Instant outage, String pages)
      throws Exception {
    TestSize.skipUnlessFullOr(cluster, "hotel");
    Recordings.unpack(ROOT.resolve("testing/recorded-days/" + recording + ".tar.xz"), folder);
    try (ServerProcess server =
            ServerProcess.startPrometheus(
                Generation.CURRENT.prometheus(),
                "{}",
                folder,
                ServerProcess.freePort(),
                Recordings.RETENTION);
        UndatedRelay relay = new UndatedRelay(server.uri());
        PrometheusSource source =
            PrometheusSource.at(relay.uri())
                .withDeadline(Polling.PATIENCE)
                .withHistoryDeadline(Polling.PATIENCE)) {
      SampleSource before = SourceClocks.pin(source, calm);
      ClusterDraft first = ClusterDraft.of(cluster, before, Map.of());
      Cluster unfitted = load(first.text());
      ClusterDraft draft = first.fittedTo(unfitted, before.fetch(unfitted.plan()));
      PrometheusSource during = SourceClocks.pin(source, outage);
      ClusterStatus status = during.lookBack(load(draft.text()).evaluate(during));

      for (String name : pages.split(" ", -1)) {
        List<String> blocks = BLOCK.matcher(page(name)).results().map(one -> one.group(1)).toList();
        assertThat(blocks).anyMatch(block -> block.startsWith("$ "));
        for (String block : blocks) {
          if (block.startsWith("$ ")) {
            String[] shown = block.substring(2).split("\n", 2);
            assertThat(output(shown[0], draft, status)).as(name).matches(pattern(shown[1]));
          } else if (block.startsWith("panopticon-tests:")) {
            Files.writeString(folder.resolve("tests.yaml"), block);
          } else if (EDIT.matcher(block).find()) {
            assertFits(block, draft, status.cluster(), during);
          }
        }
      }
    }
  }

  @Test
  void entryOfADockerService_isNoDuplicateOfItsTemplate() throws IOException {
    Files.writeString(
        file(),
        """
        panopticon: 1
        cluster: shop
        components:
          containers: { extends: 'classpath:docker-services.yaml' }
          proxy: { pages: false }
        """);

    assertThat(RuleFiles.lint(file(), Map.of(), LocalDate.EPOCH)).isEmpty();
  }

  @Test
  void embedding_showsTheExplanationOfTheLab() throws IOException {
    Path samples = ROOT.resolve("samples/lab/leader-lost-on-one");
    ClusterStatus status =
        RuleFiles.load(ROOT.resolve("rules/swarm-cluster.yaml"))
            .evaluate(RecordedSamples.read(samples, Instant.EPOCH));

    assertThat(page("embed-it")).contains("```\n" + status.explain() + "```");
  }

  private String output(String command, ClusterDraft draft, ClusterStatus status) {
    return switch (command) {
      case "panopticon init --prometheus http://localhost:9090" ->
          String.join("\n", draft.summary()).indent(2);
      case "cat cluster.yaml" -> draft.text();
      case "panopticon status" -> StatusText.brief(status, Colours.OFF);
      case "panopticon status -v" -> StatusText.whole(status, Colours.OFF);
      case "panopticon explain --only storefront --client client.yaml" ->
          CommandRun.panopticon("explain", file().toString(), "--only", "storefront").out();
      case "panopticon test tests.yaml" ->
          CommandRun.panopticon("test", folder.resolve("tests.yaml").toString()).out();
      default -> throw new AssertionError("add this command to the test: " + command);
    };
  }

  private static String pattern(String shown) {
    return shown
        .lines()
        .map(
            line ->
                line.equals("...")
                    ? "(?s:.*?)"
                    : Pattern.quote(line).replace(" ...", " \\E.*\\Q") + "\n")
        .collect(Collectors.joining());
  }

  /** An edit must name existing components, and cause no problem before or in a discovery. */
  private void assertFits(String block, ClusterDraft draft, Cluster unedited, SampleSource source)
      throws IOException {
    Yaml yaml = new Yaml();
    Map<?, ?> edit = yaml.load(block);
    Cluster found = load(yaml.dump(merged(yaml.load(draft.text()), edit))).discover(source);

    assertThat(RuleFiles.lint(file(), Map.of(), LocalDate.EPOCH)).as(block).isEmpty();
    if (edit.get("components") instanceof Map<?, ?> components) {
      components.forEach(
          (id, keys) -> {
            assertThat(unedited.component(id.toString())).as(block).isPresent();
            assertThat(found.component(id.toString()).isEmpty())
                .as(block)
                .isEqualTo(keys.equals(Map.of("enabled", false)));
          });
    }
  }

  private static Object merged(Object written, Object edit) {
    if (written instanceof Map<?, ?> old && edit instanceof Map<?, ?> added) {
      Map<Object, Object> all = new LinkedHashMap<>(old);
      added.forEach((key, value) -> all.merge(key, value, GuideIT::merged));
      return all;
    }
    return edit;
  }

  private Cluster load(String rules) throws IOException {
    return RuleFiles.load(Files.writeString(file(), rules));
  }

  private Path file() {
    return folder.resolve("cluster.yaml");
  }

  private static String page(String name) throws IOException {
    return Files.readString(ROOT.resolve("docs/guide/" + name + ".md"));
  }
}
