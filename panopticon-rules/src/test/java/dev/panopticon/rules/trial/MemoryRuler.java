package dev.panopticon.rules.trial;

import dev.panopticon.core.internal.engine.CompiledQuery;
import dev.panopticon.core.internal.engine.Element;
import dev.panopticon.core.internal.engine.LabelSet;
import dev.panopticon.core.internal.engine.Result;
import dev.panopticon.core.internal.engine.SeriesNotation;
import dev.panopticon.core.internal.engine.SeriesStore;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.rules.export.ExportOptions;
import dev.panopticon.rules.export.RuleExport;
import dev.panopticon.rules.internal.promql.TestSeries;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;

/** Evaluates exported recording rules one after another, as Prometheus does, but in memory. */
final class MemoryRuler {
  static final Duration INTERVAL = Duration.ofMinutes(1);

  /** The evaluator refuses these functions. They find nothing, as tests have only floats. */
  private static final Pattern NATIVE =
      Pattern.compile("histogram_(count\\(|sum\\(|fraction\\([^,]*,[^,]*,)");

  private final List<Rule> rules;
  private final SeriesStore store = new SeriesStore();

  /** The series that each rule, or the scrape, has written last. */
  private final Map<Object, Set<LabelSet>> written = new HashMap<>();

  /** A recording rule, whose labels include the name of its metric. */
  record Rule(Map<String, String> labels, CompiledQuery query) {}

  MemoryRuler(List<Rule> rules) {
    this.rules = rules;
  }

  /** Exports the rules of a test with its parameters, and with the members that it has. */
  static List<Rule> export(RuleTest test) {
    Map<?, ?> file = read(test.file());
    Map<String, Object> parameters = new HashMap<>();
    for (Map<?, ?> keys : List.of(file, map(map(file, "tests"), test.name()))) {
      map(keys, "parameters").forEach((name, value) -> parameters.put(name.toString(), value));
    }
    ExportOptions options =
        ExportOptions.defaults()
            .withInterval(INTERVAL)
            .withCluster("site")
            .withDiscovery(test.source());
    String text =
        RuleExport.of(List.of(test.rules()), parameters, options).files().get("site.rules.yml");
    Map<String, List<Map<String, List<Map<?, ?>>>>> exported = yaml().load(text);
    List<Rule> rules = new ArrayList<>();
    for (Map<?, ?> rule : exported.get("groups").get(0).get("rules")) {
      Map<String, String> labels = new HashMap<>();
      map(rule, "labels").forEach((name, value) -> labels.put(name.toString(), value.toString()));
      labels.put(Labels.NAME, rule.get("record").toString());
      String query = NATIVE.matcher(rule.get("expr").toString()).replaceAll("topk(0, ");
      rules.add(new Rule(labels, CompiledQuery.of(query)));
    }
    return rules;
  }

  static Map<?, ?> read(Path file) {
    try {
      return yaml().load(Files.readString(file));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  static Map<?, ?> map(Map<?, ?> keys, String key) {
    return keys.get(key) instanceof Map<?, ?> found ? found : Map.of();
  }

  private static Yaml yaml() {
    LoaderOptions options = new LoaderOptions();
    options.setMaxAliasesForCollections(Integer.MAX_VALUE);
    return new Yaml(options);
  }

  void add(TestSeries series) {
    for (Labels one : series.labels()) {
      SeriesNotation.addTo(
          store, LabelSet.of(one.asMap()), series.points(one), TestSeries.START, series.interval());
    }
  }

  void scrape(Stream<Sample> samples, Instant at) {
    Map<LabelSet, Double> values = new HashMap<>();
    samples.forEach(one -> values.put(LabelSet.of(one.labels().asMap()), one.value()));
    write("scrape", values, at);
  }

  /** Runs each rule once, and returns the ratings of the checks by {@code component/check}. */
  Map<String, Rating> evaluate(Instant at) {
    Map<String, Rating> ratings = new HashMap<>();
    for (Rule rule : rules) {
      Result result = rule.query().evaluate(store, at.toEpochMilli());
      if (!(result instanceof Result.Vector vector)) {
        throw new AssertionError(rule.labels() + ": " + result);
      }
      Map<LabelSet, Double> values = new HashMap<>();
      for (Element element : vector.elements()) {
        Map<String, String> labels = new HashMap<>(Labels.of(element.labels().pairs()).asMap());
        labels.putAll(rule.labels());
        values.put(LabelSet.of(labels), element.value());
        if (labels.get(Labels.NAME).equals("panopticon:check_rating")) {
          ratings.put(
              labels.get("component") + "/" + labels.get("check"),
              Rating.values()[(int) element.value()]);
        }
      }
      write(rule, values, at);
    }
    return ratings;
  }

  private void write(Object writer, Map<LabelSet, Double> values, Instant at) {
    Set<LabelSet> ended = new HashSet<>(written.getOrDefault(writer, Set.of()));
    ended.removeAll(values.keySet());
    ended.forEach(series -> store.markStale(series, at.toEpochMilli()));
    values.forEach((series, value) -> store.add(series, at.toEpochMilli(), value));
    written.put(writer, values.keySet());
  }
}
