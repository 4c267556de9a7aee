package dev.panopticon.rules.trial;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.internal.engine.SeriesNotation;
import dev.panopticon.core.internal.text.Durations;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.watch.Timeline;
import dev.panopticon.rules.internal.discovery.Discoveries;
import dev.panopticon.rules.internal.loader.LoadedCluster;
import dev.panopticon.rules.internal.promql.TestSeries;
import dev.panopticon.rules.internal.yaml.YamlValues;
import dev.panopticon.rules.problem.ProblemText;
import dev.panopticon.rules.problem.Problems;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A rule test that is made from a replay. It has the real series that some components read, and
 * expects the ratings that they had, so it passes without a server. Change its expectations to what
 * should have happened, and edit the rules until it passes again.
 *
 * <pre>{@code
 * Replay replay = source.range(from.minus(Duration.ofHours(1)), to, step);
 * Timeline past = Timeline.discovering(RuleFiles.load(rules), replay::snapshots, step);
 * RecordedTest.of(rules, Map.of(), past, List.of("redis"), from, to, source)
 *     .writeTo(Path.of("tests/redis.yaml"));
 * }</pre>
 *
 * <p>The labels of the series are copied as they are, so read them before you share the file.
 * Immutable and thread-safe.
 */
public final class RecordedTest {
  /** YAML needs a question mark before a longer key. */
  private static final int MAX_PLAIN_KEY = 1000;

  private final Path rules;
  private final Map<String, String> parameters;
  private final List<String> components;
  private final Instant from;
  private final TestRecorder.Result result;

  private RecordedTest(
      Path rules,
      Map<String, String> parameters,
      List<String> components,
      Instant from,
      TestRecorder.Result result) {
    this.rules = rules;
    this.parameters = new TreeMap<>(parameters);
    this.components = components;
    this.from = from;
    this.result = result;
  }

  /**
   * Copies the series that some components have read in a period, and in up to half an hour before
   * the hold times of its faults. Series that change no result of their queries are left out.
   *
   * @param rules the cluster file
   * @param parameters values for its parameters
   * @param past a replay of these rules that includes the period
   * @param source a source with a {@linkplain SampleSource#history history}. Give a Prometheus
   *     source enough time for that, with {@code withHistoryDeadline}
   * @throws IOException if the series cannot be read
   * @throws IllegalArgumentException if the rules have errors, do not have these components at the
   *     end of the period, or if the period is too long for a test or not within the replay
   */
  public static RecordedTest of(
      Path rules,
      Map<String, String> parameters,
      Timeline past,
      List<String> components,
      Instant from,
      Instant to,
      SampleSource source)
      throws IOException {
    if (components.isEmpty()) {
      throw new IllegalArgumentException("a test needs a component, was none");
    }
    if (from.isAfter(to) || from.isBefore(past.from()) || to.isAfter(past.to())) {
      throw new IllegalArgumentException(
          "the period must be within the replay from %s to %s, was %s to %s"
              .formatted(past.from(), past.to(), from, to));
    }
    RulesUnderTest files = RulesUnderTest.of(rules);
    if (!Files.isRegularFile(files.file())) {
      throw new IllegalArgumentException("the rules must be a file, were " + files.file());
    }
    TestedComponents only = new TestedComponents(components.stream().distinct().toList());
    try {
      TestRecorder.Result result =
          new TestRecorder(load(rules, parameters), only, new PastRatings(past), source, from, to)
              .record();
      if (result.steps().expected().isEmpty() || result.series().labels().isEmpty()) {
        throw new IllegalArgumentException(
            "the series of this period do not give %s the ratings of the replay: choose another period"
                .formatted(Text.and(only.ids())));
      }
      return new RecordedTest(files.file(), parameters, only.ids(), from, result);
    } catch (UncheckedIOException unread) {
      throw Objects.requireNonNull(unread.getCause());
    }
  }

  private static Cluster load(Path rules, Map<String, String> parameters) {
    Problems problems = new Problems();
    return Discoveries.loader(problems)
        .load(rules, parameters)
        .map(LoadedCluster::cluster)
        .orElseThrow(() -> new IllegalArgumentException(ProblemText.print(problems.sorted())));
  }

  /** Returns the labels of its series. */
  public List<Labels> series() {
    return List.copyOf(result.series().labels());
  }

  /**
   * Returns a sentence for each component whose worst rating the copied series do not reproduce,
   * such as one that needs what a watch has seen days before. The test does not expect that rating.
   */
  public List<String> differences() {
    return List.copyOf(result.steps().differences());
  }

  /**
   * Writes the test to a new file, and creates its folder.
   *
   * @throws java.nio.file.FileAlreadyExistsException if the file exists
   */
  public void writeTo(Path file) throws IOException {
    Path folder = Objects.requireNonNull(file.toAbsolutePath().normalize().getParent());
    Files.createDirectories(folder);
    Files.writeString(file, text(folder), StandardOpenOption.CREATE_NEW);
  }

  private String text(Path folder) {
    TestSeries series = result.series();
    String path = folder.relativize(rules.toAbsolutePath().normalize()).toString();
    StringBuilder text =
        new StringBuilder(
            """
            # This test expects what happened. Change its ratings to what should have happened, and edit the rules until it passes.
            # The series and their labels are copied from the server as they are.
            """);
    differences().forEach(one -> text.append("# ").append(one).append(".\n"));
    text.append(
        """
        panopticon-tests: 1
        rules: %s
        tests:
          %s at %s:
            only: %s
        """
            .formatted(
                YamlValues.quoted(path.replace(folder.getFileSystem().getSeparator(), "/")),
                components.get(0),
                from,
                YamlValues.names(components)));
    if (!parameters.isEmpty()) {
      Map<String, String> values = new LinkedHashMap<>(parameters);
      values.replaceAll((name, value) -> YamlValues.quoted(value));
      text.append("    parameters: ").append(YamlValues.map(values)).append('\n');
    }
    text.append("    steps:\n");
    result.steps().expected().forEach((at, ratings) -> text.append(step(at, ratings)));
    if (!result.answers().isEmpty()) {
      text.append(
          "# These queries read further back than the series, and gave this at the time.\n");
      text.append("answer:\n");
      result.answers().forEach((query, samples) -> text.append(answer(query.text(), samples)));
    }
    text.append(
        "recorded: %s\ninterval: %s\nseries:\n"
            .formatted(series.start(), Durations.printSetting(series.interval())));
    for (Labels labels : series.labels()) {
      text.append(entry(labels.toString(), SeriesNotation.print(series.points(labels))));
    }
    return text.toString();
  }

  private String step(Instant at, Map<String, Rating> ratings) {
    Map<String, String> words = new LinkedHashMap<>();
    ratings.forEach((path, rating) -> words.put(path, rating.word()));
    return "      - { at: %s, expect: %s }   # %s\n"
        .formatted(
            Durations.printSetting(Duration.between(result.series().start(), at)),
            YamlValues.map(words),
            at);
  }

  private static String answer(String query, List<Sample> samples) {
    String lines =
        samples.stream()
            .map(one -> one.labels().metric().isEmpty() ? named(one) : one)
            .map(Sample::toString)
            .collect(Collectors.joining("\n"));
    return entry(query, YamlValues.quoted(lines));
  }

  private static Sample named(Sample sample) {
    return Sample.of(sample.labels().with(Labels.NAME, "result"), sample.value());
  }

  private static String entry(String key, String value) {
    String quoted = YamlValues.quoted(key);
    return (quoted.length() > MAX_PLAIN_KEY ? "  ? %s\n  : %s\n" : "  %s: %s\n")
        .formatted(quoted, value);
  }
}
