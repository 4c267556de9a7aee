package dev.panopticon.prometheus.internal.alerting;

import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Selector;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A matcher of a silence.
 *
 * @param isEqual false if it is negated
 */
public record SilenceMatcher(String label, String value, boolean isRegex, boolean isEqual) {
  /** Returns a matcher for one value, or for several that need no escapes. */
  static SilenceMatcher anyOf(String label, List<String> values) {
    return new SilenceMatcher(label, String.join("|", values), values.size() > 1, true);
  }

  static SilenceMatcher read(JsonValue matcher) {
    return new SilenceMatcher(
        matcher.get("name").text(),
        matcher.get("value").text(),
        matcher.get("isRegex").text().equals("true"),
        !matcher.get("isEqual").text().equals("false"));
  }

  /**
   * Returns whether some alert of a cluster may satisfy it.
   *
   * @param custom the different sets of labels that the rules give to alerts; at least one
   */
  boolean canMatch(String cluster, Set<Map<String, String>> custom) {
    return switch (label) {
      case "alertname" -> matches(ActiveAlerts.ALERT_NAME);
      case "cluster" -> matches(cluster);
      case "severity" -> matches("warning") || matches("unknown") || matches("critical");
      case "namespace", "service" -> value.contains(cluster + "/") || matches(cluster + "/source");
      case "component", "node", "reopened", Alert.Name.STORM -> true;
      default -> custom.stream().anyMatch(labels -> matches(labels.getOrDefault(label, "")));
    };
  }

  /** In doubt it matches, so that a silence is shown rather than overlooked. */
  private boolean matches(String actual) {
    if (!isRegex) {
      return value.equals(actual) == isEqual;
    }
    try {
      Selector selector = Selector.parse("m{l=~" + quoted() + "}");
      return selector.matches(Labels.of("m", "l", actual)) == isEqual;
    } catch (RuntimeException unsupported) {
      return true;
    }
  }

  /** Returns it in the notation of Alertmanager, without control characters. */
  public String text() {
    String operator = isRegex ? (isEqual ? "=~" : "!~") : (isEqual ? "=" : "!=");
    return Text.visible(label + operator + quoted());
  }

  private String quoted() {
    return '"' + value.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }
}
