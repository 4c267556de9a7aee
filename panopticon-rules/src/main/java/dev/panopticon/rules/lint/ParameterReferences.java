package dev.panopticon.rules.lint;

import dev.panopticon.rules.internal.loader.parameter.ParameterValues;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Entry;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The names in a rule file that may refer to a parameter. */
final class ParameterReferences {
  private static final Pattern WORD = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");
  private static final Pattern IN_QUERY = Pattern.compile("\\$\\{([^}]*)}");
  private static final Set<String> COMPUTED =
      Set.of(
          "voters",
          "absent",
          "value",
          "valid",
          "healthy",
          "warning",
          "expect",
          "idle",
          "undercount",
          "together",
          "combine",
          "for",
          "recover-for",
          "unknown-grace",
          "flapping",
          "max-age",
          "window",
          "at-least",
          "remember");
  private static final Set<String> TEXTS =
      Set.of(
          "query",
          "queries",
          "requests",
          "durations",
          "steady",
          "failed",
          "targets",
          "listed-by",
          "retried",
          "unless",
          "where",
          "except",
          "title",
          "description",
          "runbook",
          "links",
          "fault",
          "labels");
  private static final Set<String> SEARCHES = Set.of("each", "calls");
  private static final Set<String> PARTS = Set.of("checks", "components", "override");

  private final Set<String> names = new HashSet<>();

  /** The names of each check that was seen. Components that extend one pack share its checks. */
  private final Map<Mapping, Set<String>> namesOfParts;

  ParameterReferences() {
    this(new IdentityHashMap<>());
  }

  private ParameterReferences(Map<Mapping, Set<String>> namesOfParts) {
    this.namesOfParts = namesOfParts;
  }

  /** Returns an empty instance that does not search the same checks again. */
  ParameterReferences another() {
    return new ParameterReferences(namesOfParts);
  }

  /** Adds the words of a cluster, component or check. */
  ParameterReferences addAll(Mapping map) {
    for (Entry entry : map) {
      String key = entry.name();
      if (COMPUTED.contains(key)) {
        addWords(entry.value());
      } else if (TEXTS.contains(key)) {
        entry.value().scalars().forEach(text -> add(IN_QUERY.matcher(text.text()), 1));
      } else if (entry.value() instanceof Mapping search && SEARCHES.contains(key)) {
        addAll(search);
      } else if (entry.value() instanceof Mapping parts && PARTS.contains(key)) {
        parts.forEach(this::addPart);
      } else if (entry.value() instanceof Mapping declared && key.equals("parameters")) {
        declared.forEach(e -> ParameterValues.declaredValue(e.value()).ifPresent(this::addWords));
      }
    }
    return this;
  }

  private void addPart(Entry part) {
    if (part.value() instanceof Mapping map) {
      names.addAll(
          namesOfParts.computeIfAbsent(map, key -> new ParameterReferences().addAll(key).names));
    }
  }

  /** Adds every word of a value. */
  void addWords(Node value) {
    value.scalars().forEach(text -> add(WORD.matcher(text.text()), 0));
  }

  ParameterReferences addNames(Set<String> more) {
    names.addAll(more);
    return this;
  }

  private void add(Matcher matcher, int group) {
    while (matcher.find()) {
      names.add(matcher.group(group));
    }
  }

  boolean contains(String name) {
    return names.contains(name);
  }
}
