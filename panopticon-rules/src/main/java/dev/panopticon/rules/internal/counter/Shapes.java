package dev.panopticon.rules.internal.counter;

import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.internal.text.Names;
import dev.panopticon.rules.internal.loader.source.Packs;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.internal.yaml.YamlReader;
import dev.panopticon.rules.problem.Problems;
import dev.panopticon.rules.problem.Source;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The patterns by which the metrics of any service are recognized. Their file explains each. */
public final class Shapes {
  /** The pack whose parameters they find. */
  public static final String PACK = "service";

  private static final String FILE = "service.shapes";

  /** All clusters share them. Only another class loader can bring another text. */
  private static final Map<String, Shapes> PARSED = new ConcurrentHashMap<>();

  private final Mapping keys;
  private final Mapping words;
  private final Map<String, Pattern> patterns = new ConcurrentHashMap<>();
  private final Map<String, List<Shapes>> entries = new ConcurrentHashMap<>();
  private final Map<String, Shapes> sections = new ConcurrentHashMap<>();

  private Shapes(Mapping keys, Mapping words) {
    this.keys = keys;
    this.words = words;
  }

  /** Reads the file, if it is on the class path. */
  public static Optional<Shapes> read() {
    return Packs.open(FILE)
        .map(Shapes::textOf)
        .map(text -> PARSED.computeIfAbsent(text, Shapes::parse));
  }

  private static Shapes parse(String text) {
    Problems problems = new Problems();
    Mapping file =
        YamlReader.read(Source.of(FILE, text), text, problems)
            .orElseThrow(() -> new IllegalStateException(problems.sorted().toString()));
    return new Shapes(file, file.section("words"));
  }

  private static String textOf(InputStream file) {
    try (file) {
      return new String(file.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** Returns the matchers for the series among which counters are looked for. */
  public String searched() {
    return matchersFor(text("searched"));
  }

  /** Returns the same, with the metrics by which exporters say whether their system answers. */
  String searchedWithConnections() {
    return matchersFor(
        text("searched") + "|" + text("connections") + "|" + Conventions.PROBE_SUCCESS);
  }

  private String matchersFor(String metrics) {
    return "__name__=~%s,__name__!~%s,le=\"\",quantile=\"\""
        .formatted(Names.quoted("(?i)" + metrics), Names.quoted(text("skipped")));
  }

  /** Returns whether a key is set. */
  public boolean has(String key) {
    return keys.has(key);
  }

  /** Returns a value with its words inserted. A long pattern may be folded after a bar. */
  public String text(String key) {
    String text = keys.text(key).replace("| ", "|");
    for (String word : words.keys()) {
      text = text.replace("<" + word + ">", words.text(word));
    }
    return text;
  }

  /** Returns a matcher of the pattern under a key. */
  public Matcher matcher(String key, String value) {
    return compile(key, () -> text(key)).matcher(value);
  }

  /** Returns whether a value matches the pattern under a key. */
  public boolean matches(String key, String value) {
    return has(key) && matcher(key, value).matches();
  }

  /** Returns whether a pattern matches whole words of a metric's name. */
  public boolean matchesWord(String key, String metric) {
    return compile("word of " + key, () -> "(^|_)(" + text(key) + ")(_|$)").matcher(metric).find();
  }

  private Pattern compile(String name, Supplier<String> pattern) {
    return patterns.computeIfAbsent(
        name, _ -> Pattern.compile(pattern.get(), Pattern.CASE_INSENSITIVE));
  }

  /** Returns the names under a key. */
  public List<String> list(String key) {
    return keys.get(key).stream().flatMap(Node::scalars).map(Scalar::text).toList();
  }

  /** Returns the maps under a key, each with patterns of its own. */
  public List<Shapes> entries(String key) {
    return entries.computeIfAbsent(
        key,
        _ ->
            keys.get(key).stream()
                .flatMap(node -> node.items().stream())
                .map(item -> new Shapes((Mapping) item, words))
                .toList());
  }

  /** Returns the patterns under a key. */
  Shapes section(String key) {
    return sections.computeIfAbsent(key, _ -> new Shapes(keys.section(key), words));
  }

  List<String> keys() {
    return List.copyOf(keys.keys());
  }
}
