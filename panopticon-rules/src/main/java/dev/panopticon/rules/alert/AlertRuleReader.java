package dev.panopticon.rules.alert;

import dev.panopticon.core.internal.text.Durations;
import dev.panopticon.rules.internal.mapping.MappingReader;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.internal.yaml.Node.Sequence;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Problems;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the keys of alerting rules, including those that YAML's merge key adds. */
final class AlertRuleReader {
  private static final String MERGE = "<<";
  private static final String LABELS = "labels";

  /** Leading weeks and years, which an imported file may have in any order. */
  private static final Pattern LONG_UNIT = Pattern.compile("\\d{1,6}[wy]");

  private final Problems problems;

  /** Each map is merged once, however many aliases lead to it. */
  private final IdentityHashMap<Mapping, Mapping> merged = new IdentityHashMap<>();

  AlertRuleReader(Problems problems) {
    this.problems = problems;
  }

  /** Returns a map with the keys that {@code <<} adds: its own win, then those of the first map. */
  Mapping merged(Mapping map) {
    Node others = map.get(MERGE).orElse(null);
    if (others == null || merged.containsKey(map)) {
      return merged.getOrDefault(map, map);
    }
    Map<String, Node.Entry> entries = new LinkedHashMap<>(map.without(MERGE).entries());
    for (Mapping other :
        others instanceof Mapping one ? List.of(merged(one)) : list(MERGE, others)) {
      other.entries().forEach(entries::putIfAbsent);
    }
    Mapping whole = new Mapping(entries, map.place());
    merged.put(map, whole);
    return whole;
  }

  /** Returns the maps of a list; whatever else it has is reported. */
  List<Mapping> list(String key, Node node) {
    if (node instanceof Scalar word && YamlDocument.isEmpty(word.text())) {
      return List.of();
    }
    if (!(node instanceof Sequence list)) {
      problems.add(
          Code.SHAPE, node.place(), "'%s' must be a list, found %s".formatted(key, node.shape()));
      return List.of();
    }
    List<Mapping> maps = new ArrayList<>();
    for (Node item : list.items()) {
      if (item instanceof Mapping map) {
        maps.add(merged(map));
      } else {
        problems.add(
            Code.SHAPE,
            item.place(),
            "'%s' is a list of maps, found %s".formatted(key, item.shape()));
      }
    }
    return maps;
  }

  /** Reads an alert. It inherits the labels of its group. Its own mistakes are reported apart. */
  Optional<AlertRule> alert(String name, Mapping rule, Mapping group, Problems mistakes) {
    Map<String, String> labels = texts(LABELS, group);
    labels.putAll(texts(LABELS, rule));
    MappingReader keys = new MappingReader(rule, mistakes);
    if (!keys.has("expr")) {
      mistakes.add(Code.MISSING_KEY, keys.keyPlace("alert"), "the alert has no 'expr'");
      return Optional.empty();
    }
    String hold = duration("for", keys, mistakes);
    String keepFiring = duration("keep_firing_for", keys, mistakes);
    return keys.scalar("expr")
        .map(expression ->
            new AlertRule(name, expression, hold, keepFiring, labels, texts("annotations", rule)));
  }

  /**
   * Returns the duration in the notation of rule files, or an empty string if it is absent or zero.
   */
  private static String duration(String key, MappingReader keys, Problems mistakes) {
    Optional<Scalar> written = keys.has(key) ? keys.scalar(key) : Optional.empty();
    if (written.isEmpty()) {
      return "";
    }
    Duration sum = Duration.ZERO;
    String rest = written.get().text().strip();
    for (Matcher unit = LONG_UNIT.matcher(rest); unit.lookingAt(); unit = LONG_UNIT.matcher(rest)) {
      sum = sum.plus(Durations.parse(unit.group()).orElseThrow());
      rest = rest.substring(unit.end());
    }
    Optional<Duration> last = rest.isEmpty() ? Optional.of(Duration.ZERO) : Durations.parse(rest);
    if (last.isEmpty()) {
      mistakes.add(
          Code.VALUE,
          written.get().place(),
          "'%s' must be a duration like 5m, was '%s'".formatted(key, written.get().text()));
    }
    Duration whole = sum.plus(last.orElse(Duration.ZERO));
    return whole.isZero() ? "" : Durations.printSetting(whole);
  }

  private Map<String, String> texts(String key, Mapping rule) {
    Map<String, String> texts = new LinkedHashMap<>();
    if (rule.get(key).orElse(null) instanceof Mapping map) {
      for (Node.Entry entry : merged(map)) {
        if (entry.value() instanceof Scalar text) {
          texts.put(entry.name(), text.text());
        }
      }
    }
    return texts;
  }
}
