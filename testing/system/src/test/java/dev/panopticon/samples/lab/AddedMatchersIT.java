package dev.panopticon.samples.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.internal.promql.LabelMatcher;
import dev.panopticon.core.internal.promql.Matcher;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.testing.Backfill;
import dev.panopticon.testing.Generation;
import dev.panopticon.testing.Sampled;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Two clusters in one real Prometheus: a matcher in every selector shows one as if it was alone.
 */
@ParameterizedClass
@EnumSource(Generation.class)
@Sampled
class AddedMatchersIT {
  private static final Path VALID =
      Path.of("../../panopticon-rules/src/test/resources/promql/valid.txt");
  private static final LabelMatcher EAST = new LabelMatcher("cluster", List.of("east"));
  private static final String FAILED = "failed";
  private static final Duration RECORDED = Duration.ofMinutes(90);
  private static final Duration STEP = Duration.ofMinutes(1);

  private final Instant end = Instant.ofEpochSecond(Instant.now().getEpochSecond() / 7200 * 7200);
  @Parameter Generation generation;
  @TempDir private Path temp;

  @Test
  void queriesWithAMatcher_onTwoClusters_answerAsOnOneAlone() throws Exception {
    Path program = generation.prometheus();
    List<String> queries = Files.readAllLines(VALID);
    Set<String> series = series(queries);
    try (ServerProcess both = server(program, series, "east", "west");
        ServerProcess east = server(program, series, "east")) {
      int different = 0;
      for (String query : new LinkedHashSet<>(queries)) {
        Set<String> wanted = ask(east, query);
        assertThat(wanted).as(query).doesNotContain(FAILED);
        assertThat(ask(both, ParsedQuery.addMatchers(List.of(EAST), query)))
            .as(query)
            .isEqualTo(wanted);
        different += ask(both, query).equals(wanted) ? 0 : 1;
      }
      assertThat(different).as("queries that need the matcher").isGreaterThan(80);
    }
  }

  /** Returns the series that the selectors of some queries ask for, without the last brace. */
  private static Set<String> series(List<String> queries) {
    Set<String> series = new TreeSet<>();
    for (String query : queries) {
      ParsedQuery.parse(query).root().all().stream()
          .filter(Selector.class::isInstance)
          .map(Selector.class::cast)
          .filter(selector -> selector.metric().isPresent())
          .forEach(selector -> series.add(selector.metric().get() + "{" + labels(selector)));
    }
    return series;
  }

  private static String labels(Selector selector) {
    Map<String, String> labels = new TreeMap<>(Map.of("job", "\"node\"", "le", "\"1\""));
    selector.braces().stream()
        .flatMap(braces -> braces.matchers().stream())
        .filter(matcher -> !matcher.isNegated() && !matcher.isQuotedName())
        .forEach(matcher -> labels.put(matcher.writtenLabel(), value(matcher)));
    return labels.entrySet().stream()
        .map(label -> label.getKey() + "=" + label.getValue() + ",")
        .collect(Collectors.joining());
  }

  /** Returns a value that a matcher of the list selects, in double quotes. */
  private static String value(Matcher matcher) {
    String text = matcher.writtenValue().substring(1, matcher.writtenValue().length() - 1);
    return '"'
        + (matcher.operator() == Matcher.Operator.MATCHES
            ? text.replace('.', '0').split("\\|")[0]
            : text)
        + '"';
  }

  private ServerProcess server(Path program, Set<String> series, String... clusters)
      throws IOException, InterruptedException {
    Path folder = Files.createDirectory(temp.resolve(String.join("-", clusters)));
    Backfill.write(samples(series, clusters), folder);
    return ServerProcess.startPrometheus(program, "scrape_configs: []\n", folder);
  }

  /** Both clusters have an instance of the same name, with other values. */
  private List<String> samples(Set<String> series, String... clusters) {
    List<String> lines = new ArrayList<>();
    for (String one : series) {
      for (String cluster : clusters) {
        int factor = cluster.equals("east") ? 1 : 5;
        for (long minute = RECORDED.toMinutes(); minute > 0; minute--) {
          long value = (RECORDED.toMinutes() - minute) / 60 * factor + factor / 5;
          Instant at = end.minus(Duration.ofMinutes(minute));
          lines.add(
              "%scluster=\"%s\",instance=\"n1:1\"} %d %d"
                  .formatted(one, cluster, value, at.getEpochSecond()));
        }
      }
    }
    return lines;
  }

  private static boolean isWithoutData(Answer answer) {
    return answer instanceof Answer.Failed failed && failed.trouble() == Answer.Trouble.NO_DATA;
  }

  /** The matcher may add its label to an answer, as absent(...) shows the labels that it misses. */
  private Set<String> ask(ServerProcess server, String text) {
    Query query = Query.of(text);
    Instant last = end.minus(STEP);
    try (Stream<Snapshot> snapshots =
        PrometheusSource.at(server.uri())
            .range(last.minus(STEP), last, STEP)
            .snapshots(List.of(query))) {
      return snapshots
          .map(snapshot -> snapshot.answers().get(query))
          .flatMap(answer ->
              answer instanceof Answer.Samples samples
                  ? samples.samples().stream().map(one -> one.labels() + " " + one.value())
                  : isWithoutData(answer) ? Stream.<String>of() : Stream.of(FAILED))
          .map(sample -> sample.replaceAll(",?cluster=\"east\",?", ","))
          .collect(Collectors.toCollection(TreeSet::new));
    }
  }
}
