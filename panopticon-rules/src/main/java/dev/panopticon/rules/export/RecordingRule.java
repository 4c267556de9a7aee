package dev.panopticon.rules.export;

import java.util.stream.Collectors;

/**
 * A recording rule.
 *
 * @param result the series that it writes
 * @param expression the expression as the engine gets it
 * @param comment the text above the rule, without {@code #}; may be empty or have several lines
 */
record RecordingRule(Series result, String expression, String comment) {
  RecordingRule(Series result, String expression) {
    this(result, expression, "");
  }

  /** Returns a copy with this text above its existing comment. Any text is safe here. */
  RecordingRule withComment(String text) {
    return new RecordingRule(result, expression, comment.isEmpty() ? text : text + "\n" + comment);
  }

  /** Returns it as an item of a YAML list. */
  String yaml() {
    boolean isPlain =
        !expression.contains("%{")
            && expression.chars().allMatch(c -> c == '\n' || (c >= ' ' && c <= '~'));
    String labels =
        result.labels().stream()
            .map(label -> label.label() + ": " + Quoted.name(label.values().get(0)))
            .collect(Collectors.joining(", "));
    return Quoted.comment(comment)
        + "- record: %s\n%s  expr: %s"
            .formatted(
                result.metric(),
                labels.isEmpty() ? "" : "  labels: {" + labels + "}\n",
                isPlain ? "|-\n" + expression.indent(3) : Quoted.yaml(expression) + "\n");
  }
}
