package dev.panopticon.samples.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.core.sample.Snapshot;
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
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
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
  private static final Pattern COPY = Pattern.compile("(\\w+): +# the copy");

  /** Its first section is about another day than the rest. */
  private static final String LOOP_PAGE = "correct-an-alert";

  @TempDir Path folder;

  @ParameterizedTest(name = "{4}")
  @CsvSource(
      textBlock =
          """
          prod,  cluster/shop,   2026-12-30T23:08:30Z, 2026-12-30T23:24:00Z, kubernetes
          shop,  docker/compose, 2027-01-01T09:16:30Z, 2027-01-01T09:26:15Z, docker
          hotel, hotel/lane1,    2026-12-28T17:49:46Z, 2026-12-28T18:18:00Z, machines read-an-alert one-machine correct-an-alert write-a-check
          """)
  void pages_onARecordedDay_haveRealOutputAndValidEdits(
      String cluster, String recording, Instant calm, Instant outage, String pages)
      throws Exception {
    TestSize.skipUnlessFullOr(cluster, "hotel");
    try (ServerProcess server = serve(recording);
        UndatedRelay relay = new UndatedRelay(server.uri());
        PrometheusSource source =
            PrometheusSource.at(relay.uri())
                .withDeadline(Polling.PATIENCE)
                .withHistoryDeadline(Polling.PATIENCE)) {
      ClusterDraft draft = init(cluster, SourceClocks.pin(source, calm));
      PrometheusSource during = SourceClocks.pin(source, outage);
      ClusterStatus status = during.lookBack(load(draft.text()).evaluate(during));

      for (String name : pages.split(" ", -1)) {
        load(draft.text());
        List<String> blocks = blocks(name);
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
      if (pages.contains("one-machine")) {
        assertExceptionsApplyToOneMachine(draft);
        assertMachineMoves(draft, during);
        assertLeftOutMountIsNoTarget(draft, during);
      }
    }
  }

  /** Runs the commands of the page's first section, and makes its edits, in their order. */
  @Test
  void correctAnAlert_onThePress_correctsAFalsePage() throws Exception {
    TestSize.skipUnlessFull();
    Instant calm = Instant.parse("2027-01-01T10:02:50Z");
    Clock clock = Clock.fixed(Instant.parse("2027-01-01T10:07:00Z"), ZoneOffset.UTC);
    try (ServerProcess server = serve("press/cluster");
        UndatedRelay relay = new UndatedRelay(server.uri());
        PrometheusSource source = PrometheusSource.at(relay.uri()).withDeadline(Polling.PATIENCE)) {
      ClusterDraft draft = init("press", SourceClocks.pin(source, calm));
      load(draft.text());
      Files.writeString(
          folder.resolve("client.yaml"), "servers: ['%s']\ndeadline: 5m".formatted(server.uri()));

      List<String> blocks = blocksOf(page(LOOP_PAGE).split("\n## ", 2)[0]);
      assertThat(blocks).filteredOn(block -> block.startsWith("$ ")).hasSize(5);
      for (String block : blocks) {
        if (block.startsWith("$ panopticon ")) {
          String[] shown = block.substring("$ panopticon ".length()).split("\n", 2);
          String[] words =
              shown[0].equals("test tests")
                  ? new String[] {"test", folder.resolve("tests").toString()}
                  : shown[0].split(" ", -1);
          CommandRun ran = CommandRun.inFolder(folder, clock, Map.of(), words);
          assertThat(ran.out()).as(ran.err()).matches(pattern(shown[1]));
        } else if (EDIT.matcher(block).find()) {
          edited(draft, block);
        } else {
          Path test = folder.resolve("tests/kubernetes-2027-01-01-100415.yaml");
          String step = block.strip();
          Files.writeString(
              test, Files.readString(test).replace(step.replace("warning", "critical"), step));
        }
      }
    }
  }

  private ServerProcess serve(String recording) throws IOException, InterruptedException {
    Recordings.unpack(ROOT.resolve("testing/recorded-days/" + recording + ".tar.xz"), folder);
    return ServerProcess.startPrometheus(
        Generation.CURRENT.prometheus(),
        "{}",
        folder,
        ServerProcess.freePort(),
        Recordings.RETENTION);
  }

  private ClusterDraft init(String cluster, SampleSource source) throws Exception {
    ClusterDraft first = ClusterDraft.of(cluster, source, Map.of());
    Cluster unfitted = load(first.text());
    return first.fittedTo(unfitted, source.fetch(unfitted.plan()));
  }

  private void assertExceptionsApplyToOneMachine(ClusterDraft draft) throws IOException {
    Cluster disk = edited(draft, blocks("one-machine").get(1));
    assertThat(isHealthy(disk, "space-low", "db1", "/srv", 0.08, "12:00")).isTrue();
    assertThat(isHealthy(disk, "space-low", "db1", "/srv", 0.04, "12:00")).isFalse();
    assertThat(isHealthy(disk, "space-low", "db1", "/", 0.08, "12:00")).isFalse();
    assertThat(isHealthy(disk, "space-low", "db2", "/srv", 0.08, "12:00")).isFalse();

    // The recording has no metrics of processors, so init has switched this check off.
    Cluster night = edited(draft, blocks("one-machine").get(2) + "enabled: true".indent(8));
    assertThat(List.of("01:59", "02:00", "03:59", "04:00"))
        .filteredOn(time -> isHealthy(night, "busy", "jobs1", "/", 0.99, time))
        .containsExactly("02:00", "03:59");
    assertThat(isHealthy(night, "busy", "db1", "/", 0.99, "03:00")).isFalse();
  }

  /** Rates one machine for which every query gives this value, and whose disk has the size 1. */
  private static boolean isHealthy(
      Cluster cluster, String check, String host, String mount, double value, String time) {
    Map<Query, Answer> answers = new LinkedHashMap<>();
    for (Query query : cluster.queries()) {
      String sample =
          "m{instance=\"%s:9100\",device=\"a\",mountpoint=\"%s\"} %s"
              .formatted(host, mount, query.text().contains("size_bytes") ? 1 : value);
      answers.put(query, Answer.of(SampleText.parse(sample)));
    }
    Snapshot snapshot = new Snapshot(Instant.parse("2026-12-28T" + time + ":00Z"), answers);
    return cluster.evaluate(snapshot).component("linux-host").orElseThrow().checks().stream()
        .filter(one -> one.check().id().equals(check))
        .anyMatch(one -> one.votes().orElseThrow().healthy() == 1);
  }

  /** The disk of db1 is full, and jobs1 has no fault. */
  private void assertMachineMoves(ClusterDraft draft, SampleSource during) throws IOException {
    String block = blocks("one-machine").get(3);
    assertThat(edited(draft, block).evaluate(during).ratingOf("jobs1")).isEqualTo(Rating.HEALTHY);

    ClusterStatus status =
        edited(draft, block.replace("jobs1", "db1").replace("notifier", "mysql")).evaluate(during);
    assertThat(status.ratingOf("linux-host")).isEqualTo(Rating.HEALTHY);
    assertThat(StatusText.brief(status, Colours.OFF))
        .containsPattern("db1 +critical +root cause")
        .containsPattern("mysql +critical +also failing");
  }

  /** The source must not compute {@code up} from a mount's series, as it does for a pushed job. */
  private void assertLeftOutMountIsNoTarget(ClusterDraft draft, SampleSource source)
      throws IOException {
    Cluster cluster = edited(draft, "components: { linux-host: { except: { mountpoint: /srv } } }");

    assertThat(source.fetch(cluster.queries()).answers().entrySet())
        .filteredOn(one -> one.getKey().text().matches("up\\{.*mountpoint=~.*"))
        .isNotEmpty()
        .allMatch(
            one -> one.getValue() instanceof Answer.Samples found && found.samples().isEmpty());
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
      case "panopticon explain --only linux-host" ->
          CommandRun.panopticon("explain", file().toString(), "--only", "linux-host").out();
      case "panopticon test tests.yaml" ->
          CommandRun.panopticon("test", folder.resolve("tests.yaml").toString()).out();
      default -> throw new AssertionError("add this command to the test: " + command);
    };
  }

  private static String pattern(String shown) {
    return shown
        .lines()
        .map(line ->
            line.equals("...")
                ? "(?s:.*?)"
                : Pattern.quote(line).replace(" ...", " \\E.*\\Q") + "\n")
        .collect(Collectors.joining());
  }

  /**
   * An edit must name existing components or a copy, and cause no problem before or in a discovery.
   */
  private void assertFits(String block, ClusterDraft draft, Cluster unedited, SampleSource source)
      throws IOException {
    Map<?, ?> edit = new Yaml().load(block);
    Cluster found = edited(draft, block).discover(source);

    assertThat(RuleFiles.lint(file(), Map.of(), LocalDate.EPOCH)).as(block).isEmpty();
    if (edit.get("components") instanceof Map<?, ?> components) {
      components.forEach((id, keys) -> {
        assertThat(
                unedited.component(id.toString()).isPresent()
                    || COPY.matcher(block).results().anyMatch(one -> one.group(1).equals(id)))
            .as(block)
            .isTrue();
        assertThat(found.component(id.toString()).isEmpty())
            .as(block)
            .isEqualTo(keys.equals(Map.of("enabled", false)));
      });
    }
  }

  private Cluster edited(ClusterDraft draft, String block) throws IOException {
    Yaml yaml = new Yaml();
    Map<String, Map<String, Object>> rules = yaml.load(draft.text());
    Map<String, Map<String, Object>> copy = yaml.load(draft.text());
    COPY.matcher(block)
        .results()
        .forEach(one ->
            rules.get("components").put(one.group(1), copy.get("components").get("linux-host")));
    return load(yaml.dump(merged(rules, yaml.load(block))));
  }

  private static List<String> blocks(String name) throws IOException {
    return blocksOf(name.equals(LOOP_PAGE) ? page(name).split("\n## ", 2)[1] : page(name));
  }

  private static List<String> blocksOf(String text) {
    return BLOCK.matcher(text).results().map(one -> one.group(1)).toList();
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
