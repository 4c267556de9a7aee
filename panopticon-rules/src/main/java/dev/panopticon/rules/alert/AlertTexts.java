package dev.panopticon.rules.alert;

import dev.panopticon.core.internal.text.Text;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Turns names and texts of alerts into ids, titles and descriptions. */
final class AlertTexts {
  private static final Pattern TEMPLATE = Pattern.compile("\\{\\{-?\\s*([^}]*?)\\s*-?}}");
  private static final Pattern CONTROL =
      Pattern.compile("(?<![.$\"])\\b(?:if|else|with|range|end|query|define|template|block)\\b");

  /** The two ways to read a label: {@code $labels.job} and {@code index $labels "k8s.pod.name"}. */
  private static final String LABEL_NAME = "abels(?:\\.([A-Za-z_]\\w*)|\\h+[\"`]([^\"`\\n]+)[\"`])";

  private static final Pattern SERIES_LABEL = Pattern.compile("(?:\\$l|\\.L)" + LABEL_NAME);
  private static final Pattern LABEL =
      Pattern.compile("(?:\\$(?:externalL|l)|\\.(?:ExternalL|L))" + LABEL_NAME);

  /** A line of raw values at the end of many descriptions: {@code VALUE = 5}. */
  private static final Pattern RAW_LINE =
      Pattern.compile("(?m)^\\h*(?:VALUE|LABELS?)\\s*[=:].*\\{\\{.*$");

  private static final Pattern LAST_PARENTHESIS =
      Pattern.compile("\\s*\\([^()]*\\{\\{[^()]*\\)\\s*$");
  private static final Pattern WORD =
      Pattern.compile("[A-Z]+[0-9]+[a-z]+|[A-Z]+(?![a-z])[0-9]*|[A-Z]?[a-z]+[0-9]*|[0-9]+");

  /** Keeps a title or description within the maximum line length of a rule file. */
  private static final int MAX_LENGTH = 4_000;

  /** An id may become the name of a file. */
  private static final int MAX_ID_LENGTH = 100;

  private AlertTexts() {}

  /** Returns {@code disk-full} for {@code DiskFull} and {@code Disk full}. */
  static String id(String name) {
    String id = String.join("-", words(name)).toLowerCase(Locale.ROOT);
    id = id.substring(0, Math.min(id.length(), MAX_ID_LENGTH)).replaceFirst("-$", "");
    return id.isEmpty() ? "alert" : id.matches("[0-9].*") ? "alert-" + id : id;
  }

  /** Returns {@code Disk full} for {@code DiskFull}; abbreviations keep their capitals. */
  static String title(String name) {
    if (!name.matches("\\p{ASCII}*")) {
      return plain(name).orElse("Alert");
    }
    List<String> words =
        words(name).stream()
            .map(word -> word.matches("[A-Z0-9]{2,}") ? word : word.toLowerCase(Locale.ROOT))
            .toList();
    String title = String.join(" ", words);
    return title.isEmpty()
        ? "Alert"
        : title.substring(0, 1).toUpperCase(Locale.ROOT) + title.substring(1);
  }

  private static List<String> words(String name) {
    String unaccented = Normalizer.normalize(name, Normalizer.Form.NFKD).replaceAll("\\p{M}", "");
    return WORD.matcher(unaccented).results().map(MatchResult::group).toList();
  }

  /**
   * Replaces template actions by placeholders, such as {@code <instance>} for {@code {{
   * $labels.instance }}}. Returns empty if the template has control flow or a query, or if nothing
   * remains.
   */
  static Optional<String> plain(String template) {
    String shortened = Text.abbreviate(template, MAX_LENGTH);
    String text =
        LAST_PARENTHESIS.matcher(RAW_LINE.matcher(shortened).replaceAll("")).replaceAll("");
    if (TEMPLATE.matcher(text).results().anyMatch(one -> CONTROL.matcher(one.group(1)).find())) {
      return Optional.empty();
    }
    String plain =
        TEMPLATE
            .matcher(text)
            .replaceAll(one -> Matcher.quoteReplacement(placeholder(one.group(1))))
            .replaceAll("[\\p{C}\\p{Zl}\\p{Zp}\\s]+", " ")
            .replace("${", "{") // would be a parameter
            .strip();
    boolean isOneSentence = plain.indexOf(". ") < 0 && plain.endsWith(".") && !plain.endsWith("..");
    return Optional.of(isOneSentence ? plain.substring(0, plain.length() - 1) : plain)
        .filter(one -> !one.isEmpty());
  }

  /** Returns the labels of the series that a template reads. */
  static Stream<String> labels(String template) {
    return SERIES_LABEL.matcher(template).results().map(AlertTexts::name);
  }

  private static String name(MatchResult label) {
    return label.group(label.group(1) == null ? 2 : 1);
  }

  private static String placeholder(String action) {
    Matcher label = LABEL.matcher(action);
    if (label.find()) {
      return "<" + name(label) + ">";
    }
    return action.contains("$value") || action.contains(".Value") ? "<value>" : "";
  }
}
