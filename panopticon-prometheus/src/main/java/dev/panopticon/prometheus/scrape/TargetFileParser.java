package dev.panopticon.prometheus.scrape;

import dev.panopticon.core.internal.text.NotTextException;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.internal.text.TextDecoder;
import dev.panopticon.prometheus.internal.syntax.JsonMistake;
import dev.panopticon.prometheus.internal.syntax.StrayText;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.reader.ReaderException;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.json.JsonFactory;

/** Reads a list of targets in the format of Prometheus's file_sd_configs: YAML, or JSON. */
final class TargetFileParser {
  private static final String SHAPE =
      "write a list of groups: - targets: [HOST:PORT, ...], and optionally labels: {NAME: VALUE, ...}";

  private static final String JSON_SHAPE =
      "write a list of groups: [{\"targets\": [\"HOST:PORT\", ...], \"labels\": {\"NAME\":"
          + " \"VALUE\", ...}}, ...]";

  private static final int MAX_REPORTED = 5;

  /** The memory of an entry of a list or map while it is read, with room to spare. */
  private static final int BYTES_OF_AN_ENTRY = 1_000;

  /** The bytes, the text, and the code points that SnakeYAML keeps for its messages. */
  private static final int BYTES_OF_A_CHARACTER = 10;

  private final Path file;
  private final boolean isJson;
  private final Consumer<TargetGroup> groups;
  private final List<String> problems = new ArrayList<>();

  private TargetFileParser(Path file, Consumer<TargetGroup> groups) {
    this.file = file;
    this.isJson = file.toString().toLowerCase(Locale.ROOT).endsWith(".json");
    this.groups = groups;
  }

  /**
   * Parses the content of a target file.
   *
   * @param groups takes the labels of each group, and each target as a group, and throws
   *     IllegalArgumentException if it is invalid
   * @throws BadScrapeException with the problems, each with its file, line and remedy
   */
  static void read(Path file, byte[] bytes, Consumer<TargetGroup> groups) {
    new TargetFileParser(file, groups).read(decode(file, bytes));
  }

  private static String decode(Path file, byte[] bytes) {
    try {
      return TextDecoder.decode(bytes);
    } catch (NotTextException bad) {
      throw new BadScrapeException(file + ":" + bad.line() + ": it is not in UTF-8");
    }
  }

  private void read(String text) {
    requireMemory(text);
    Optional<StrayText> pasted = StrayText.in(text);
    if (pasted.isPresent()) {
      throw bad(pasted.get());
    }
    Node root = isJson ? json(text) : yaml(text);
    if (!(root instanceof SequenceNode list)) {
      throw misshapen(root);
    }
    list.getValue().forEach(group -> attempt(() -> readGroup(group)));
    if (!problems.isEmpty()) {
      StrayText.suspectedIn(text).ifPresent(stray -> problems.add(0, bad(stray).problem()));
      throw new BadScrapeException(Text.list(problems, MAX_REPORTED, "; ", "; and "));
    }
  }

  private void attempt(Runnable reading) {
    try {
      reading.run();
    } catch (BadScrapeException bad) {
      problems.add(bad.problem());
    }
  }

  private @Nullable Node json(String text) {
    try {
      return JsonNodes.read(text);
    } catch (JacksonException bad) {
      String problem = "it is not valid JSON: " + JsonMistake.of(bad, text);
      throw StrayText.suspectedIn(text)
          .map(this::bad)
          .orElseGet(() -> bad(JsonNodes.mark(bad.getLocation()), problem));
    }
  }

  /** Counts entries by what separates them, so that nothing has to be parsed. */
  private void requireMemory(String text) {
    String separators = isJson ? ",[{" : ",[{\n";
    long entries = text.chars().filter(c -> separators.indexOf(c) >= 0).count();
    long memory = Runtime.getRuntime().maxMemory();
    if (entries * BYTES_OF_AN_ENTRY + (long) text.length() * BYTES_OF_A_CHARACTER > memory) {
      throw new BadScrapeException(
          "%s: about %d entries, too many for %d MiB of memory: raise -Xmx"
              .formatted(file, entries, memory >> 20));
    }
  }

  private @Nullable Node yaml(String text) {
    try {
      LoaderOptions options = new LoaderOptions();
      options.setCodePointLimit(text.length() + 1);
      return new Yaml(new SafeConstructor(options)).compose(new StringReader(text));
    } catch (MarkedYAMLException bad) {
      Mark mark = bad.getProblemMark() == null ? bad.getContextMark() : bad.getProblemMark();
      throw Optional.ofNullable(mark)
          .flatMap(error -> StrayText.explaining(text, error))
          .map(this::bad)
          .orElseGet(() -> bad(mark, "it is not valid YAML: " + bad.getProblem()));
    } catch (ReaderException | IllegalArgumentException bad) {
      throw new BadScrapeException(
          file + ": it is not valid YAML: it has characters that are not text");
    } catch (YAMLException limit) {
      throw new BadScrapeException(
          file + ": it has too many aliases, or is nested too deeply: write each group out");
    }
  }

  private void readGroup(Node node) {
    List<Node> targets = new ArrayList<>();
    Map<String, String> labels = new HashMap<>();
    for (NodeTuple entry : map(node)) {
      attempt(() -> readEntry(entry, targets, labels));
    }
    int before = problems.size();
    attempt(() -> accept(node, List.of(), labels));
    if (problems.size() == before) {
      targets.forEach(target -> attempt(() -> accept(target, List.of(text(target)), labels)));
    }
  }

  private void readEntry(NodeTuple entry, List<Node> targets, Map<String, String> labels) {
    String key = text(entry.getKeyNode());
    Node value = entry.getValueNode();
    switch (key) {
      case "targets" -> targets.addAll(isNull(value) ? List.of() : items(value));
      case "labels" -> labels.putAll(isNull(value) ? Map.of() : labels(value));
      default ->
          throw bad(entry.getKeyNode(), "unknown key '" + key + "': a group has targets, labels");
    }
  }

  private Map<String, String> labels(Node node) {
    Map<String, String> labels = new HashMap<>();
    for (NodeTuple label : map(node)) {
      if (!isNull(label.getValueNode())) {
        labels.put(text(label.getKeyNode()), text(label.getValueNode()));
      }
    }
    return labels;
  }

  private void accept(Node node, List<String> targets, Map<String, String> labels) {
    try {
      groups.accept(new TargetGroup(targets, labels));
    } catch (IllegalArgumentException cannotBe) {
      throw bad(node, String.valueOf(cannotBe.getMessage()));
    }
  }

  private List<NodeTuple> map(Node node) {
    if (!(node instanceof MappingNode map)) {
      throw misshapen(node);
    }
    Set<String> names = new HashSet<>();
    for (NodeTuple entry : map.getValue()) {
      Node key = entry.getKeyNode();
      if (key.getTag().equals(Tag.MERGE)) {
        throw bad(key, "merge keys (<<) are not supported: write out what they merge");
      }
      if (!names.add(text(key))) {
        throw bad(key, "'" + text(key) + "' occurs twice: remove one");
      }
    }
    return map.getValue();
  }

  private List<Node> items(Node node) {
    if (node instanceof SequenceNode list) {
      return list.getValue();
    }
    throw misshapen(node);
  }

  private String text(Node node) {
    if (node instanceof ScalarNode scalar) {
      return isNull(node) ? "" : scalar.getValue();
    }
    throw misshapen(node);
  }

  private static boolean isNull(Node node) {
    return node.getTag().equals(Tag.NULL);
  }

  private BadScrapeException misshapen(@Nullable Node node) {
    return bad(node, isJson ? JSON_SHAPE : SHAPE);
  }

  private BadScrapeException bad(StrayText stray) {
    return bad(stray.place(), stray.problem());
  }

  private BadScrapeException bad(@Nullable Node node, String problem) {
    return bad(node == null ? null : node.getStartMark(), problem);
  }

  private BadScrapeException bad(@Nullable Mark mark, String problem) {
    String place = mark == null ? "" : ":" + (mark.getLine() + 1) + ":" + (mark.getColumn() + 1);
    return new BadScrapeException(file + place + ": " + problem);
  }

  /** Reads JSON as YAML nodes, so that the same code handles both. */
  static final class JsonNodes {
    private static final JsonFactory JSON = new JsonFactory();

    private final JsonParser parser;

    private JsonNodes(JsonParser parser) {
      this.parser = parser;
    }

    /**
     * Parses a whole JSON document.
     *
     * @return null if the document is empty
     * @throws JacksonException if it is not valid JSON, or has trailing content
     */
    static @Nullable Node read(String text) {
      try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), text)) {
        if (parser.nextToken() == null) {
          return null;
        }
        Node root = new JsonNodes(parser).node();
        if (parser.nextToken() != null) {
          throw new StreamReadException(
              parser, "something follows the list", parser.currentTokenLocation());
        }
        return root;
      }
    }

    /** Converts a JSON location to a YAML mark, or returns null if it is unknown. */
    static @Nullable Mark mark(@Nullable TokenStreamLocation at) {
      return at == null
          ? null
          : new Mark("", 0, at.getLineNr() - 1, at.getColumnNr() - 1, new int[0], 0);
    }

    private Node node() {
      Mark mark = mark(parser.currentTokenLocation());
      if (parser.currentToken() == JsonToken.START_ARRAY) {
        return new SequenceNode(Tag.SEQ, true, items(), mark, mark, FlowStyle.FLOW);
      }
      if (parser.currentToken() == JsonToken.START_OBJECT) {
        return new MappingNode(Tag.MAP, true, entries(), mark, mark, FlowStyle.FLOW);
      }
      Tag tag = parser.currentToken() == JsonToken.VALUE_NULL ? Tag.NULL : Tag.STR;
      return new ScalarNode(tag, parser.getString(), mark, mark, ScalarStyle.DOUBLE_QUOTED);
    }

    private List<Node> items() {
      List<Node> items = new ArrayList<>();
      while (parser.nextToken() != JsonToken.END_ARRAY) {
        items.add(node());
      }
      return items;
    }

    private List<NodeTuple> entries() {
      List<NodeTuple> entries = new ArrayList<>();
      while (parser.nextToken() != JsonToken.END_OBJECT) {
        Node name = node();
        parser.nextToken();
        entries.add(new NodeTuple(name, node()));
      }
      return entries;
    }
  }
}
