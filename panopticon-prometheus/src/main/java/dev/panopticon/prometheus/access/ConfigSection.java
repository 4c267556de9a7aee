package dev.panopticon.prometheus.access;

import dev.panopticon.core.sample.VisibleText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/**
 * A mapping of a client file. Keys are read by name, and those that are never read are reported as
 * unknown.
 *
 * <p>Messages never show a value, because it may be a misplaced secret. They show a key only if it
 * is similar to a known one, because a missing space or a comma can turn a password into a key.
 */
final class ConfigSection {
  private static final String YAML_TAG = "tag:yaml.org,2002:";

  private final String name;
  private final Mark place;
  private final Mistakes mistakes;
  private final Map<String, NodeTuple> entries = new LinkedHashMap<>();
  private final Set<String> readKeys = new TreeSet<>();
  private final Set<String> refused = new TreeSet<>();

  /** A string from the file, and its position. */
  record Text(String text, Mark place) {
    /** Does not show the string, which may be a secret. */
    @Override
    public String toString() {
      return "a string";
    }
  }

  /**
   * Begins to read a map.
   *
   * @param name the key of the map, for messages
   */
  ConfigSection(String name, MappingNode node, Mistakes mistakes) {
    this.name = name;
    this.place = node.getStartMark();
    this.mistakes = mistakes;
    for (NodeTuple entry : node.getValue()) {
      if (!(entry.getKeyNode() instanceof ScalarNode key)) {
        mistakes.add(entry.getKeyNode().getStartMark(), "a key must be a string");
      } else if (entries.putIfAbsent(YamlMistake.trimmed(key), entry) != null) {
        mistakes.add(key.getStartMark(), "duplicate key: remove one");
      }
    }
  }

  String name() {
    return name;
  }

  Mark place() {
    return place;
  }

  /** Returns the position of a key. */
  Mark place(String key) {
    NodeTuple entry = entries.get(key);
    return entry == null ? place : entry.getKeyNode().getStartMark();
  }

  boolean has(String key) {
    return entries.containsKey(key);
  }

  /** Returns all keys of a map whose keys are names, as known. */
  Set<String> names() {
    readKeys.addAll(entries.keySet());
    return entries.keySet();
  }

  /** Returns the keys that have not been read yet. */
  Set<String> others() {
    Set<String> others = new TreeSet<>(entries.keySet());
    others.removeAll(readKeys);
    return others;
  }

  private Optional<Node> value(String key) {
    readKeys.add(key);
    return Optional.ofNullable(entries.get(key)).map(NodeTuple::getValueNode);
  }

  /** Returns the string value of a key, if there is one. */
  Optional<Text> text(String key) {
    return value(key).flatMap(node -> text(key, node));
  }

  private Optional<Text> text(String key, Node node) {
    if (!(node instanceof ScalarNode scalar)) {
      mistakes.add(node.getStartMark(), "%s must be a string".formatted(key));
      return Optional.empty();
    }
    if (!node.getTag().startsWith(YAML_TAG)) {
      mistakes.add(node.getStartMark(), "%s: quote a string that begins with '!'".formatted(key));
      return Optional.empty();
    }
    String text = YamlMistake.trimmed(scalar);
    boolean isNothing = text.isEmpty() || (scalar.isPlain() && text.equals("~"));
    if (isNothing) {
      mistakes.add(node.getStartMark(), "%s has no value: add one".formatted(key));
      return Optional.empty();
    }
    return Optional.of(new Text(text, node.getStartMark()));
  }

  /** Returns a list of strings; empty if the key is not there. */
  List<Text> texts(String key) {
    List<Text> texts = new ArrayList<>();
    for (Node item : items(key)) {
      text(key, item).ifPresent(texts::add);
    }
    return texts;
  }

  /** Returns a list of strings, or a single string as a list; empty if the key is not there. */
  List<Text> oneOrMoreTexts(String key) {
    return value(key).orElse(null) instanceof ScalarNode ? text(key).stream().toList() : texts(key);
  }

  /** Returns a list of maps; empty if the key is not there. */
  List<ConfigSection> sections(String key) {
    List<ConfigSection> sections = new ArrayList<>();
    for (Node item : items(key)) {
      section(key, item, mustBeMap(key)).ifPresent(sections::add);
    }
    return sections;
  }

  private List<Node> items(String key) {
    Optional<Node> value = value(key);
    if (value.isEmpty()) {
      return List.of();
    }
    if (value.get() instanceof SequenceNode list && !list.getValue().isEmpty()) {
      return list.getValue();
    }
    mistakes.add(
        value.get().getStartMark(), "%s must be a list with at least one item".formatted(key));
    return List.of();
  }

  /** Returns a map, if the key is there and has one. */
  Optional<ConfigSection> section(String key) {
    return section(key, mustBeMap(key));
  }

  private static String mustBeMap(String key) {
    return key + " must be a map";
  }

  /**
   * Returns a map, if the key is there and has one.
   *
   * @param otherwise the message to report if the value is not a map
   */
  Optional<ConfigSection> section(String key, String otherwise) {
    return value(key).flatMap(node -> section(key, node, otherwise));
  }

  private Optional<ConfigSection> section(String key, Node node, String otherwise) {
    if (node instanceof MappingNode map) {
      return Optional.of(new ConfigSection(key, map, mistakes));
    }
    mistakes.add(node.getStartMark(), otherwise);
    return Optional.empty();
  }

  /**
   * Refuses a key that is known from Prometheus, unless its value matches the fixed behavior here.
   *
   * @param allowed the only allowed value; empty if there is none
   * @param why what to do instead
   */
  void refuse(String key, String allowed, String why) {
    refused.add(key);
    value(key)
        .filter(node -> !isText(node, allowed) || allowed.isEmpty())
        .ifPresent(other -> mistakes.add(place(key), "%s: %s".formatted(key, why)));
  }

  private static boolean isText(Node node, String text) {
    return node instanceof ScalarNode scalar && scalar.getValue().equals(text);
  }

  /** Refuses a key that is known from Prometheus, whatever its value. */
  void forbid(String key, String why) {
    readKeys.add(key);
    refused.add(key);
    if (has(key)) {
      mistakes.add(place(key), "%s: %s; remove it".formatted(key, why));
    }
  }

  /** Reports all keys that were not read as unknown. */
  void end() {
    Set<String> wanted = new TreeSet<>(readKeys);
    wanted.removeAll(refused);
    for (String key : entries.keySet()) {
      if (!readKeys.contains(key)) {
        mistakes.add(place(key), name + unknown(key, wanted));
      }
    }
  }

  private static String unknown(String key, Set<String> known) {
    return NearestName.of(key, known)
        .map(meant -> " has no key '%s'; did you mean '%s'?".formatted(key, meant))
        .orElseGet(() -> " has no such key; known keys are " + String.join(", ", known));
  }

  void add(Mark mark, String message) {
    mistakes.add(mark, message);
  }

  /** An action whose exceptions have messages without secrets. */
  interface Attempt {
    @Nullable Object make() throws AccessException;
  }

  /**
   * Runs the action and reports any failure at the given position. Returns whether it succeeded.
   */
  boolean attempt(Mark mark, Attempt attempt) {
    try {
      attempt.make();
      return true;
    } catch (AccessException | IllegalArgumentException failure) {
      add(mark, String.valueOf(failure.getMessage()));
      return false;
    }
  }

  /** The problems of a client file, each with its place. */
  static final class Mistakes {
    private record Mistake(int line, int column, String message) {}

    private final Path file;
    private final List<Mistake> all = new ArrayList<>();

    Mistakes(Path file) {
      this.file = file;
    }

    /** Adds one; the message says what is wrong and what to do, and holds no secret. */
    void add(Mark place, String message) {
      all.add(new Mistake(place.getLine() + 1, place.getColumn() + 1, message));
    }

    boolean isEmpty() {
      return all.isEmpty();
    }

    /** Returns one line for each, in the order of the file. */
    List<String> lines() {
      return all.stream()
          .sorted(Comparator.comparingInt(Mistake::line).thenComparingInt(Mistake::column))
          .map(mistake ->
              "%s:%d:%d: %s".formatted(file, mistake.line, mistake.column, mistake.message))
          .map(VisibleText::of)
          .distinct()
          .toList();
    }
  }
}
