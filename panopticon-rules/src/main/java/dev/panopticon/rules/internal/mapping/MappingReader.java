package dev.panopticon.rules.internal.mapping;

import dev.panopticon.core.check.Ids;
import dev.panopticon.rules.internal.schema.Level;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.internal.yaml.Node.Sequence;
import dev.panopticon.rules.internal.yaml.PlainScalarHint;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Notes;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Problems;
import dev.panopticon.rules.problem.Replacement;
import dev.panopticon.rules.problem.Suggestion;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the keys of one YAML map as typed values, and reports unknown keys and wrong types. */
public final class MappingReader {
  private static final String FORMAT = "panopticon";
  private static final String CURRENT_FORMAT = "1";
  private static final Map<String, String> SWITCHES =
      Map.of(
          "true", "true", "yes", "true", "on", "true", "1", "true", "false", "false", "no", "false",
          "off", "false", "0", "false");
  private static final Map<String, String> EXAMPLES =
      Map.of("depends-on", " like { host: warn }", "split-by", " like { state: [a, b] }");

  /** The names of keys in other tools. */
  private static final Map<String, String> SYNONYMS =
      Map.ofEntries(
          Map.entry("expr", "query"),
          Map.entry("expression", "query"),
          Map.entry("promql", "query"),
          Map.entry("metric", "query"),
          Map.entry("value", "default"),
          Map.entry("minimum", "min"),
          Map.entry("maximum", "max"),
          Map.entry("params", "parameters"),
          Map.entry("import", "include"),
          Map.entry("imports", "include"),
          Map.entry("runbook_url", "runbook"),
          Map.entry("summary", "title"),
          Map.entry("requires", "depends-on"),
          Map.entry("dependencies", "depends-on"));

  private static final Pattern EQUATED = Pattern.compile("([a-z-]+) *([=:]) *([^=:].*)");
  private static final Map<String, String> WANTED =
      Map.of(
          "combine", "quorum, worst, best, a share like 90% or { healthy: 90%, warning: majority }",
          "voters", "a number, a parameter or a list of names");

  private static final Set<String> TEXTS =
      Set.of(
          "healthy",
          "warning",
          "valid",
          "expect",
          "idle",
          "undercount",
          "value",
          "title",
          "description");

  private final Mapping map;
  private final Problems problems;

  /** Reads this map and reports here. */
  public MappingReader(Mapping map, Problems problems) {
    this.map = map;
    this.problems = problems;
  }

  /** Reports every key but these. */
  public MappingReader allowing(String words, Set<String> keys) {
    map.stream()
        .filter(entry -> !keys.contains(entry.name()))
        .forEach(entry -> refuse(entry, words, keys));
    return this;
  }

  /** Reports every key that this map may not have. */
  public MappingReader allowing(Level level) {
    String empty = "";
    for (Node.Entry entry : map) {
      String key = entry.name();
      if (level.keys().contains(key)) {
        empty = entry.value().shape().equals("nothing") ? key : "";
      } else if (key.equals("<<")) {
        problems.add(
            Code.UNKNOWN_KEY,
            entry.key().place(),
            "merge keys are not supported: put what is shared into a file of its own, and include it with 'as'");
      } else if (AlarmKeyHint.isOne(key)) {
        AlarmKeyHint.refuse(entry, map, level, problems);
      } else if (level == Level.CHECK && key.equals("pages") && !isCheck(entry.value())) {
        problems.add(
            Code.UNKNOWN_KEY,
            entry.key().place(),
            "a check has no key 'pages'; to keep it from paging, write `at-most: warning`");
      } else if (!empty.isEmpty()) {
        refuseBehindEmpty(entry, level, empty);
      } else if (level == Level.CHECK && Ids.isId(key) && isCheck(entry.value())) {
        problems.add(
            Code.UNKNOWN_KEY,
            entry.key().place(),
            "a check has no key '%s'; it looks like another check: indent it and its keys less"
                .formatted(key));
      } else {
        refuse(entry, level.words(), level.keys());
      }
    }
    return this;
  }

  private static boolean isCheck(Node value) {
    return value instanceof Mapping keys
        && keys.has("healthy")
        && Level.OF_SOURCES.stream().anyMatch(keys::has);
  }

  private void refuseBehindEmpty(Node.Entry entry, Level level, String empty) {
    String key = entry.name();
    problems.add(
        Code.UNKNOWN_KEY,
        entry.key().place(),
        "%s has no key '%s'; '%s' above is empty: indent the keys that belong to it"
            .formatted(level.words(), key, empty),
        KeyIndentationHint.behindEmpty(entry.key()));
  }

  /** Returns whether a key is empty because its keys are not indented, which is reported. */
  private boolean hasFallen(String key, Node value) {
    List<String> keys = List.copyOf(map.keys());
    int next = keys.indexOf(key) + 1;
    return value.shape().equals("nothing")
        && next < keys.size()
        && Level.ownerOf(keys.get(next)).isEmpty();
  }

  private void refuse(Node.Entry entry, String words, Set<String> keys) {
    String key = entry.name();
    Optional<Level> owner = Level.ownerOf(key).filter(level -> isOfRules(keys));
    Matcher equated = EQUATED.matcher(key);
    if (equated.matches() && keys.contains(equated.group(1))) {
      problems.add(
          Code.UNKNOWN_KEY,
          entry.key().place(),
          equated.group(2).equals("=")
              ? "write ':' between a key and its value, not '='"
              : "add a space after '%s:'".formatted(equated.group(1)),
          Notes.suggesting(
              Replacement.of(
                  entry.key().place(), key, equated.group(1) + ": " + equated.group(3))));
      return;
    }
    String known = synonym(key, keys);
    if (!known.equals(key)) {
      problems.add(
          Code.UNKNOWN_KEY,
          entry.key().place(),
          "%s has no key '%s'; did you mean '%s'?".formatted(words, key, known),
          Notes.suggesting(Replacement.of(entry.key().place(), key, known)));
      return;
    }
    boolean isElsewhere = owner.isPresent() && Suggestion.nearest(key, keys).isEmpty();
    problems.add(
        Code.UNKNOWN_KEY,
        entry.key().place(),
        "%s has no key '%s'%s"
            .formatted(
                words,
                key,
                isElsewhere ? "; it belongs to " + owner.get().words() : Suggestion.of(key, keys)),
        Suggestion.notes(entry.key().place(), key, keys));
  }

  /** Returns the key that is meant by one of another tool; else that key. */
  private static String synonym(String key, Set<String> keys) {
    String meant = SYNONYMS.getOrDefault(key, key);
    return keys.contains(meant) ? meant : key;
  }

  private static boolean isOfRules(Set<String> keys) {
    return Level.MAIN.stream().anyMatch(level -> level.keys().equals(keys));
  }

  /** Reports a version of the format that is missing or unknown. */
  public void requireFormat() {
    if (isMissing(FORMAT, Level.COMPONENT)) {
      problems.add(Code.MISSING_KEY, place(), "missing format version: add 'panopticon: 1'");
    }
    requireCurrent(FORMAT);
  }

  /** Reports a format version under this key that is not the current one. */
  public void requireCurrent(String key) {
    Scalar version = scalar(key).orElse(null);
    if (version != null && !version.text().strip().equals(CURRENT_FORMAT)) {
      problems.add(
          Code.VALUE,
          version.place(),
          "'%s' must be 1, the version of the format, was '%s'".formatted(key, version.text()));
    }
  }

  /** Returns whether a key is missing; a misspelt one is not, and is reported as that. */
  public boolean isMissing(String key, Level level) {
    return meant(key, level).isEmpty();
  }

  /**
   * Returns the value of a key, or of a misspelt one, which is reported as that and not as missing.
   */
  public Optional<Node> meant(String key, Level level) {
    return map.get(key)
        .or(() ->
            map.stream()
                .filter(entry -> !level.keys().contains(entry.name()))
                .filter(entry -> isNearest(entry.name(), key, level))
                .findFirst()
                .map(Node.Entry::value));
  }

  private static boolean isNearest(String mistyped, String key, Level level) {
    String meant = synonym(mistyped, level.keys());
    return meant.equals(key) || Suggestion.nearest(mistyped, level.keys()).equals(Optional.of(key));
  }

  /** Returns whether a key of a cluster is misspelt. */
  public boolean isMistyped(String key) {
    return !has(key) && !isMissing(key, Level.CLUSTER);
  }

  /** Returns whether there is such a key. */
  public boolean has(String key) {
    return map.has(key);
  }

  /** Returns where the map begins. */
  public Place place() {
    return map.place();
  }

  /** Returns the place of a key, or of the map if the key is missing. */
  public Place keyPlace(String key) {
    return map.keyPlace(key);
  }

  /** Returns the value of a key. */
  public Optional<Node> node(String key) {
    return map.get(key);
  }

  /** Returns the scalar of a key. Reports a value that is blank or not a scalar. */
  public Optional<Scalar> scalar(String key) {
    Optional<Node> node = map.get(key);
    if (node.isPresent() && node.get() instanceof Scalar scalar) {
      if (!scalar.text().isBlank()) {
        return Optional.of(scalar);
      }
      problems.add(Code.SHAPE, keyPlace(key), "'" + key + "' is empty");
    } else {
      node.ifPresent(other -> wrong(key, "a string", other));
    }
    return Optional.empty();
  }

  /** Returns the string value of a key, or an empty string if it is missing or invalid. */
  public String text(String key) {
    return scalar(key).map(scalar -> scalar.text().strip()).orElse("");
  }

  /** Returns a map. */
  public Optional<Mapping> map(String key) {
    Optional<Node> node = map.get(key);
    Optional<MapShapeHint> meant = node.flatMap(MapShapeHint::of);
    if (meant.isPresent()) {
      meant.get().report(key, problems);
      return meant.map(MapShapeHint::map);
    }
    node.filter(other -> !(other instanceof Mapping) && !hasFallen(key, other))
        .ifPresent(other -> wrong(key, "a map", other));
    return node.filter(Mapping.class::isInstance).map(Mapping.class::cast);
  }

  /** Returns the same as {@link #map}, but an empty map if there is none. */
  public Mapping section(String key) {
    return map(key).orElseGet(() -> Mapping.empty(place()));
  }

  /** Reports a problem at a key, or at the map if it lacks the key. */
  public void report(Code code, String key, String message) {
    problems.add(code, keyPlace(key), message);
  }

  /** Returns the items of a list. A single scalar counts as a list of one. */
  public List<Scalar> scalars(String key) {
    Optional<Node> node = map.get(key);
    if (node.isPresent() && node.get() instanceof Sequence list) {
      return items(key, list);
    }
    if (node.isPresent() && node.get() instanceof Mapping) {
      wrong(key, "a string or a list of strings", node.get());
      return List.of();
    }
    return scalar(key).map(List::of).orElse(List.of());
  }

  /** Like {@link #scalars}, but reports an empty list. */
  public List<Scalar> someScalars(String key) {
    map.get(key)
        .filter(node -> node instanceof Sequence list && list.items().isEmpty())
        .ifPresent(
            none -> problems.add(Code.SHAPE, none.place(), "'%s' is an empty list".formatted(key)));
    return scalars(key);
  }

  private List<Scalar> items(String key, Sequence list) {
    List<Scalar> items = new ArrayList<>();
    for (Node item : list.items()) {
      if (item instanceof Scalar scalar && !scalar.text().isBlank()) {
        items.add(scalar);
      } else {
        problems.add(
            Code.SHAPE,
            item.place(),
            "'%s' is a list of strings, found %s"
                .formatted(key, item instanceof Scalar ? "an empty string" : item.shape()));
      }
    }
    return items;
  }

  /** Returns one of the constants of an enum, written in lower case. */
  public <E extends Enum<E>> Optional<E> oneOf(String key, List<E> choices) {
    Optional<Scalar> scalar = scalar(key);
    if (scalar.isEmpty()) {
      return Optional.empty();
    }
    String word = scalar.get().text().strip();
    List<String> words = choices.stream().map(c -> c.name().toLowerCase(Locale.ROOT)).toList();
    if (words.contains(word)) {
      return Optional.of(choices.get(words.indexOf(word)));
    }
    problems.add(
        Code.VALUE,
        scalar.get().place(),
        "'%s' must be one of %s, was '%s'%s"
            .formatted(key, String.join(", ", words), word, Suggestion.nearestOf(word, words)),
        Suggestion.notes(scalar.get().place(), word, words));
    return Optional.empty();
  }

  /** Returns true or false, or the given value if there is no such key. */
  public boolean flag(String key, boolean otherwise) {
    Optional<Scalar> scalar = scalar(key);
    if (scalar.isEmpty()) {
      return otherwise;
    }
    String word = scalar.get().text().strip();
    if (!word.equals("true") && !word.equals("false")) {
      String meant = SWITCHES.getOrDefault(word.toLowerCase(Locale.ROOT), "");
      problems.add(
          Code.VALUE,
          scalar.get().place(),
          "'%s' must be true or false, was '%s'".formatted(key, word),
          Notes.suggesting(
              meant.isEmpty()
                  ? Optional.empty()
                  : Replacement.of(scalar.get().place(), word, meant)));
    }
    return !word.equals("false");
  }

  private void wrong(String key, String wanted, Node found) {
    String example = found instanceof Mapping ? "" : EXAMPLES.getOrDefault(key, "");
    Optional<Replacement> text =
        TEXTS.contains(key) && wanted.equals("a string")
            ? PlainScalarHint.bracketsAsText(found.place(), key)
            : Optional.empty();
    problems.add(
        Code.SHAPE,
        found.place(),
        "'%s' must be %s%s, found %s%s"
            .formatted(
                key,
                WANTED.getOrDefault(key, wanted),
                example,
                found.shape(),
                text.isPresent() ? PlainScalarHint.bracketsExplained(key) : ""),
        Notes.suggesting(text.or(() -> impact(key, found))));
  }

  /** Suggests a list of names, each of which is {@code hard}. */
  private static Optional<Replacement> impact(String key, Node found) {
    return key.equals("depends-on") && found instanceof Scalar ids
        ? Replacement.of(
            found.place(), ids.text(), "[%s]".formatted(ids.text().replaceAll("\\s*,\\s*", ", ")))
        : Optional.empty();
  }
}
