package dev.panopticon.samples.cli.diff;

import dev.panopticon.rules.explain.EffectiveRules;
import dev.panopticon.rules.explain.Setting;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The effective values that influence ratings, for the cluster, each component and each check.
 * Titles and other texts are left out.
 */
final class ComparableRules {
  /** The path of the cluster itself. */
  static final String CLUSTER = "cluster";

  /** Keys that only inform people, or that only determine other values. */
  private static final Set<String> NO_MEANING =
      Set.of(
          "title",
          "description",
          "runbook",
          "links",
          "needs",
          "suppress",
          "parameters",
          "jobs",
          "extends",
          "enabled",
          "components",
          "checks");

  private static final Set<String> ABSENT = Set.of("disabled", "removed", "left out");

  /** Keys whose values end with their expression, such as {@code 3 (nodes)}. */
  private static final Set<String> COMPUTED =
      Set.of("voters", "max-age", "for", "recover-for", "unknown-grace", "flapping", "together");

  private static final Set<String> EXPRESSIONS =
      Set.of("value", "valid", "healthy", "warning", "expect", "idle", "undercount");

  private final Map<String, Map<String, String>> byPath = new LinkedHashMap<>();

  private ComparableRules() {}

  /**
   * Returns the effective values by key, for {@code cluster}, each component and each
   * component/check.
   */
  static Map<String, Map<String, String>> of(EffectiveRules rules) {
    ComparableRules meaning = new ComparableRules();
    meaning.byPath.put(CLUSTER, keys(rules.settings()));
    for (Setting component : parts(rules.settings(), "components")) {
      meaning.byPath.put(component.key(), keys(component.parts()));
      for (Setting check : parts(component.parts(), "checks")) {
        meaning.byPath.put(component.key() + "/" + check.key(), keys(check.parts()));
      }
    }
    return meaning.byPath;
  }

  private static List<Setting> parts(List<Setting> settings, String key) {
    return settings.stream()
        .filter(setting -> setting.key().equals(key))
        .flatMap(setting -> setting.parts().stream())
        .filter(ComparableRules::isThere)
        .toList();
  }

  private static boolean isThere(Setting setting) {
    return !setting.parts().isEmpty() || !ABSENT.contains(setting.value());
  }

  private static Map<String, String> keys(List<Setting> settings) {
    Map<String, String> keys = new LinkedHashMap<>();
    for (Setting setting : settings) {
      if (setting.key().equals("depends-on")) {
        setting.parts().stream()
            .filter(ComparableRules::isThere)
            .forEach(edge -> keys.put("depends-on " + edge.key(), edge.value()));
      } else if (!NO_MEANING.contains(setting.key()) && isThere(setting)) {
        keys.put(setting.key(), text(setting));
      }
    }
    return keys;
  }

  /** Compares combinations by their required votes, not by name. */
  private static String text(Setting setting) {
    if (COMPUTED.contains(setting.key())) {
      return setting.value().replaceFirst(" \\(.*\\)$", "");
    }
    return setting.parts().isEmpty()
        ? setting.value()
        : setting.parts().stream()
            .map(part -> part.key().equals("-") ? text(part) : part.key() + ": " + text(part))
            .collect(Collectors.joining(", "));
  }

  /**
   * Returns the part of a value that counts in comparisons. Spaces in expressions, names of
   * impacts, and numbers that follow from the number of voters do not count.
   */
  static Optional<String> compared(String key, Optional<String> text) {
    if (key.startsWith("depends-on ")) {
      // A guess passes on the same ratings as 'none', but it can explain a symptom.
      return text.map(impact -> impact.replaceFirst("^(?!maybe)[a-z]+ ", ""));
    }
    if (key.equals("combine")) {
      return text.map(rungs -> rungs.replaceAll("(all|majority|any) of \\d+ = \\d+", "$1"));
    }
    return EXPRESSIONS.contains(key) ? text.map(ComparableRules::withoutSpaces) : text;
  }

  private static String withoutSpaces(String text) {
    return text.contains("\"") || text.contains("'") ? text : text.replace(" ", "");
  }
}
