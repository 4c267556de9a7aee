package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.internal.text.Durations;
import dev.panopticon.core.internal.text.PodNames;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.rules.internal.promql.PromqlMistake;
import dev.panopticon.rules.internal.yaml.Layout;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Notes;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Replacement;
import dev.panopticon.rules.problem.Suggestion;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Inserts parameters into the text of a query, so that none can change its structure.
 *
 * <p>Numbers and durations go outside of quotes. Texts and lists go inside and are escaped; a list
 * becomes alternatives of {@code =~} or {@code !~}.
 */
final class QueryTemplate {
  static final int MAX_LENGTH = 100_000;
  private static final String SPECIAL = "\\.+*?()|[]{}^$";

  private final Scalar source;
  private final String text;
  private final Layout.Walk walk;
  private final Context context;
  private final Map<String, Object> parameters;
  private final StringBuilder query = new StringBuilder();
  private int at;

  /** The current quote, or NUL outside of quotes. */
  private char quote;

  /** The length of the query before the text in quotes. */
  private int opened;

  /** The place of the current quote. */
  private int quoteAt;

  private boolean isPattern;
  private boolean isWrong;

  QueryTemplate(Scalar source, Context context) {
    this.source = source;
    this.text = source.text();
    this.walk = source.walk();
    this.context = context;
    this.parameters = context.parameters(source);
  }

  Optional<Query> build() {
    while (at < text.length() && query.length() <= MAX_LENGTH) {
      if (quote == '\0' && text.charAt(at) == '#') {
        skipComment();
      } else if (text.startsWith("${", at) && !isGroup()) {
        substitute();
      } else {
        copy();
      }
    }
    if (query.length() > MAX_LENGTH) {
      complain(
          Code.LIMIT,
          0,
          text.length(),
          "a query must have at most %d characters, with the values of its parameters"
              .formatted(MAX_LENGTH));
    } else if (quote != '\0' && !isWrong) {
      refuseOpenQuote();
    }
    if (!isWrong && query.toString().isBlank()) {
      complain(0, text.length(), "the query is only a comment");
    }
    if (!isWrong) {
      PromqlMistake.in(text).ifPresent(this::refuse);
    }
    return isWrong ? Optional.empty() : Optional.of(Query.of(query.toString().strip()));
  }

  /**
   * Returns whether this is a group of a regular expression, as in {@code label_replace}: no
   * parameter begins with a digit.
   */
  private boolean isGroup() {
    return quote != '\0' && at + 2 < text.length() && Character.isDigit(text.charAt(at + 2));
  }

  /** Before a closing brace at the end, a quote is missing most likely. */
  private void refuseOpenQuote() {
    String rest = text.substring(quoteAt).stripTrailing();
    String bracket = rest.endsWith("}") ? "}" : "";
    String within = rest.substring(0, rest.length() - bracket.length());
    boolean isMixed =
        within.length() > 1 && "\"'`".indexOf(within.charAt(within.length() - 1)) >= 0;
    String closed = (isMixed ? within.substring(0, within.length() - 1) : within) + quote + bracket;
    Place place = source.place(quoteAt, rest.length());
    isWrong = true;
    context.report(
        Code.QUERY,
        place,
        isMixed ? "write the same quote before and after the string" : "missing closing quote",
        Notes.suggesting(Replacement.of(place, rest, closed)));
  }

  private void refuse(PromqlMistake mistake) {
    int end = mistake.offset() + mistake.length();
    Place place = source.place(mistake.offset(), mistake.length());
    isWrong = true;
    context.report(
        Code.QUERY,
        place,
        mistake.message(),
        Notes.suggesting(
            mistake.instead().isEmpty()
                ? Optional.empty()
                : Replacement.of(place, text.substring(mistake.offset(), end), mistake.instead())));
  }

  /** Skips a comment, whose quotes do not count. */
  private void skipComment() {
    int end = text.indexOf('\n', at);
    at = end < 0 ? text.length() : end;
  }

  private void copy() {
    char c = text.charAt(at++);
    query.append(c);
    if (quote == '\0' && (c == '"' || c == '\'' || c == '`')) {
      quote = c;
      isPattern = isBehindTilde();
      opened = query.length();
      quoteAt = at - 1;
    } else if (quote == c) {
      quote = '\0';
    } else if (c == '\\' && quote != '\0' && quote != '`' && at < text.length()) {
      query.append(text.charAt(at++));
    }
  }

  private boolean isBehindTilde() {
    int before = query.length() - 2;
    while (before >= 0 && Character.isWhitespace(query.charAt(before))) {
      before--;
    }
    return before >= 0 && query.charAt(before) == '~';
  }

  private void substitute() {
    int start = at;
    int end = text.indexOf('}', at);
    if (end < 0) {
      complain(start, 2, "'${' is not closed");
      at = text.length();
      return;
    }
    String name = text.substring(at + 2, end);
    at = end + 1;
    Object value = parameters.get(name);
    if (value == null) {
      List<String> known = Suggestion.sorted(parameters.keySet());
      isWrong = true;
      context.report(
          Code.UNKNOWN_PARAMETER,
          walk.place(start, at - start),
          "the parameter '%s' is not declared in this file%s"
              .formatted(name, Suggestion.of(name, known)),
          Suggestion.notes(walk.place(start + 2, 1), name, known));
    } else {
      addCutPodNames(value);
      insert(name, value, start);
    }
  }

  /**
   * Kubernetes cuts long names of pods, which a pattern cannot do with a parameter. So the usual
   * pattern for the pods of deployments gets an alternative for each long name.
   */
  private void addCutPodNames(Object deployments) {
    boolean isInGroup = query.length() == opened + 1 && query.charAt(opened) == '(';
    String rest = (isInGroup ? ")" : "") + PodNames.DEPLOYMENT_SUFFIX + quote;
    if (isPattern && (isInGroup || query.length() == opened) && text.startsWith(rest, at)) {
      query.setLength(opened);
      for (Object name : deployments instanceof List<?> all ? all : List.of(deployments)) {
        PodNames.cutPattern(name.toString(), part -> quoted(part, SPECIAL))
            .ifPresent(pattern -> append(pattern + "|"));
      }
      query.append(isInGroup ? "(" : "");
    }
  }

  private void insert(String name, Object value, int start) {
    boolean isQuoted = quote != '\0';
    if (value instanceof Double || value instanceof Duration) {
      String printed =
          value instanceof Duration duration
              ? Durations.printSetting(duration)
              : SampleText.number((Double) value);
      query.append(printed);
      require(!isQuoted, start, "the number or duration '%s' must be outside of quotes", name);
    } else if (value instanceof List<?> list) {
      require(isQuoted && isPattern, start, "the list '%s' must be in quotes after =~ or !~", name);
      require(
          !isQuoted || !isPattern || standsAlone(),
          start,
          "the list '%1$s' must fill its quotes or be in parentheses: (${%1$s}); any text next to it would belong to one item only",
          name);
      append(
          list.stream()
              .map(item -> quoted(item.toString(), SPECIAL))
              .collect(Collectors.joining("|")));
    } else {
      require(isQuoted, start, "the string parameter '%s' must be in quotes", name);
      append(quoted(value.toString(), isInClass() ? SPECIAL + '-' : SPECIAL));
    }
  }

  private void append(String inserted) {
    context.budget().add(inserted, source.place());
    query.append(inserted);
  }

  /**
   * Returns whether what was just read has alternatives of its own: nothing but | ( ) touches it.
   */
  private boolean standsAlone() {
    String before = query.substring(opened);
    boolean begins =
        before.isEmpty()
            || before.endsWith("(?:")
            || (before.endsWith("(") && !before.endsWith("\\("))
            || (before.endsWith("|") && !before.endsWith("\\|"));
    char next = at < text.length() ? text.charAt(at) : quote;
    return begins && (next == quote || next == '|' || next == ')');
  }

  private void require(boolean holds, int start, String message, String name) {
    if (!holds) {
      complain(start, at - start, message.formatted(name));
    }
  }

  /** Escapes for the pattern first, then for the quoted text. */
  private String quoted(String value, String special) {
    StringBuilder escaped = new StringBuilder();
    for (int i = 0; i < value.length(); i++) {
      char c = value.charAt(i);
      if (isPattern && special.indexOf(c) >= 0) {
        appendQuoted('\\', escaped);
      }
      appendQuoted(c, escaped);
    }
    return escaped.toString();
  }

  /** In a class like {@code [ab]} a hyphen would make a range. */
  private boolean isInClass() {
    String before = query.substring(opened);
    return before.lastIndexOf('[') > before.lastIndexOf(']');
  }

  private void appendQuoted(int c, StringBuilder escaped) {
    if (quote == '`') {
      if (c == '`') {
        complain(0, text.length(), "a string that contains '`' cannot be in backticks");
      }
      escaped.appendCodePoint(c);
    } else if (c == '\n') {
      escaped.append("\\n");
    } else if (c == '\\' || c == quote) {
      escaped.append('\\').appendCodePoint(c);
    } else {
      escaped.appendCodePoint(c);
    }
  }

  private void complain(int offset, int length, String message) {
    complain(Code.QUERY, offset, length, message);
  }

  private void complain(Code code, int offset, int length, String message) {
    isWrong = true;
    context.report(code, walk.place(offset, length), message);
  }
}
