package dev.panopticon.rules.internal.yaml;

import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Replacement;
import dev.panopticon.rules.problem.Source;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds an unquoted string that YAML reads as a tag, an alias, a block scalar or a list. */
public final class PlainScalarHint {
  private static final Pattern KEY =
      Pattern.compile(
          "\\s*(?:- +)?(?:[^\\s\"'\\[\\]{}#,:-][^\\[\\]{}#,:]*|\"[^\"]*\"|'[^']*'):\\s+");

  private static final Pattern NEGATED_LABEL =
      Pattern.compile("!\\s*(labels\\.[A-Za-z_][A-Za-z0-9_]*)(?:\\s*==\\s*([^&|]+))?");

  private static final Pattern NEGATED_NUMBER =
      Pattern.compile("!\\s*([A-Za-z_]\\w*\\s*(?:[<>]=?|[!=]=)[^&|]+)");

  private static final Pattern QUOTED_NAME =
      Pattern.compile("([\"'])([A-Za-z_]\\w*)\\1(\\s*(?:[<>]=?|[!=]=)(?!.*labels)[^\"'&|]+)");

  private static final Pattern COMPARED = Pattern.compile("\\s*(?:healthy|warning|valid|expect):");

  private static final Pattern QUOTED_LINE =
      Pattern.compile("\\s*([\"'])([A-Za-z][\\w-]*:(?:\\s+[^\"']*)?)\\1\\s*(?:#.*)?");
  private static final Pattern PROSE = Pattern.compile("\\s*(?:- +)?(?:title|description):.*");

  private PlainScalarHint() {}

  /** Returns where the value of a line's first key begins, or its item where it has no key. */
  static Optional<Place> value(Place anywhere) {
    String line = anywhere.source().line(anywhere.line());
    Matcher key = KEY.matcher(line);
    int item = Layout.indentation(line);
    boolean isItem = line.startsWith("- ", item);
    boolean hasKey = key.lookingAt();
    int begin = hasKey ? key.end() : item + 2;
    return (hasKey || isItem) && begin < line.length()
        ? Optional.of(
            new Place(
                anywhere.source(),
                anywhere.line(),
                line.codePointCount(0, begin) + 1,
                /* length= */ 1))
        : Optional.empty();
  }

  /** Returns a hint if YAML does not read the value that starts here as a string. */
  static Optional<YamlHint> at(Place begin) {
    boolean isItem =
        value(begin).filter(value -> isFlow(value) && value.column() < begin.column()).isPresent();
    RawText raw = isItem && !isFlow(begin) ? RawText.inFlow(begin) : RawText.at(begin);
    String text = raw.text();
    if (text.isEmpty()) {
      return Optional.empty();
    }
    char sign = text.charAt(0);
    return switch (sign) {
      case '!' ->
          negatedLabel(raw)
              .or(() -> negatedNumber(raw))
              .or(() ->
                  Optional.of(of(raw, "YAML reads '%s' as a tag".formatted(firstWord(text)))));
      case '&' -> Optional.of(of(raw, "YAML reads '&' as the start of an anchor"));
      case '*' ->
          Optional.of(
              of(
                  raw,
                  "YAML reads '%s' as an alias, but there is no such anchor"
                      .formatted(firstWord(text))));
      case '|', '>' -> Optional.of(block(raw, sign));
      case '%', '@', '`' ->
          Optional.of(of(raw, "YAML does not allow '%s' at the start of a value".formatted(sign)));
      case '"', '\'' -> afterQuote(raw, sign);
      case '[', '{' -> afterBracket(raw);
      default -> Optional.empty();
    };
  }

  private static boolean isFlow(Place value) {
    String text = RawText.at(value).text();
    return text.startsWith("[") || text.startsWith("{");
  }

  private static YamlHint of(RawText raw, String message) {
    return new YamlHint(
        raw.place(), message + "; put the text in quotes", Optional.of(raw.quoted()));
  }

  /** Handles {@code !labels.x}, where the operator applies to a label instead of a condition. */
  private static Optional<YamlHint> negatedLabel(RawText raw) {
    Matcher label = NEGATED_LABEL.matcher(raw.text());
    if (!label.matches()) {
      return Optional.empty();
    }
    String meant =
        label.group(2) == null
            ? label.group(1) + " == \"\""
            : "%s != %s".formatted(label.group(1), label.group(2));
    return Optional.of(
        new YamlHint(
            raw.place(),
            "YAML reads '%s' as a tag, and '!' cannot negate a string; write %s"
                .formatted(firstWord(raw.text()), meant),
            Optional.of(raw.replacedBy(meant))));
  }

  /** Handles {@code !value > 1}, where the operator was meant for the whole comparison. */
  private static Optional<YamlHint> negatedNumber(RawText raw) {
    Matcher number = NEGATED_NUMBER.matcher(raw.text());
    return number.matches() && RawText.isBalanced(raw.text())
        ? Optional.of(
            new YamlHint(
                raw.place(),
                "YAML reads '%s' as a tag, and '!' negates a condition, not a number; put the condition in parentheses, and everything in quotes"
                    .formatted(firstWord(raw.text())),
                Optional.of(raw.replacedBy("'!(" + number.group(1).strip() + ")'"))))
        : Optional.empty();
  }

  private static String firstWord(String text) {
    return text.replaceAll("\\s.*", "");
  }

  private static boolean isCompared(Place begin) {
    String line = begin.source().line(begin.line());
    return COMPARED.matcher(line.substring(0, offset(begin, line))).lookingAt();
  }

  private static YamlHint block(RawText raw, char sign) {
    Place begin = raw.place();
    boolean isComparison = sign == '>' && isCompared(begin);
    String message = "YAML reads '%s' as the start of a text block; ".formatted(sign);
    return isComparison
        ? new YamlHint(
            begin,
            message + "add the left side of the comparison",
            Optional.of(raw.replacedBy("value " + raw.text())))
        : new YamlHint(
            begin,
            message + "remove it, or put the text on the next lines",
            Optional.of(raw.replacedBy(raw.text().replaceFirst("^.[+-]?[0-9]?", "").strip())));
  }

  private static Optional<YamlHint> afterQuote(RawText raw, char quote) {
    int end = raw.text().indexOf(quote, 1);
    if (end > 0 && raw.text().substring(end + 1).equals(",")) {
      return Optional.of(
          new YamlHint(
              raw.place().after(end + 1).withLength(1),
              "unexpected ',' after the value; remove it",
              Optional.of(raw.replacedBy(raw.text().substring(0, end + 1)))));
    }
    Matcher name = QUOTED_NAME.matcher(raw.text());
    if (name.matches() && isCompared(raw.place())) {
      return Optional.of(
          new YamlHint(
              raw.place(),
              "YAML ends the text at the second %s; write the name without quotes".formatted(quote),
              Optional.of(raw.replacedBy(name.group(2) + name.group(3)))));
    }
    boolean goesOn = end > 0 && !raw.text().substring(end + 1).isBlank();
    return goesOn
        ? Optional.of(
            new YamlHint(
                raw.place(),
                "YAML ends the text at the second %s; put the whole text in quotes"
                    .formatted(quote),
                Optional.of(raw.replacedBy(requoted(raw.text(), quote)))))
        : Optional.empty();
  }

  /** Correctly quotes a string that contains the same quote character that encloses it. */
  private static String requoted(String text, char quote) {
    boolean isQuoted = text.length() > 1 && text.charAt(text.length() - 1) == quote;
    String inner = isQuoted ? text.substring(1, text.length() - 1) : text;
    boolean isPlain = inner.indexOf('"') < 0 && inner.indexOf('\\') < 0;
    return isQuoted && isPlain ? '"' + inner + '"' : YamlValues.quoted(inner.replace("''", "'"));
  }

  /** A bracket too many is the one that meets no partner, or the one behind the last. */
  private static Optional<YamlHint> closedTwice(RawText raw, int end, char closing) {
    String text = raw.text();
    boolean isWhole = end >= 0 && text.charAt(end) == closing;
    int extra = isWhole ? end + 1 : end;
    boolean isBracket =
        extra >= 0 && extra < text.length() && "]}".indexOf(text.charAt(extra)) >= 0;
    boolean hasQuotes = text.contains("'") || text.contains("\"");
    return isBracket && !hasQuotes && RawText.depth(text) == -1
        ? Optional.of(
            new YamlHint(
                raw.place().after(extra).withLength(1),
                "'%s' closes nothing; remove it".formatted(text.charAt(extra)),
                Optional.of(raw.replacedBy(text.substring(0, extra) + text.substring(extra + 1)))))
        : Optional.empty();
  }

  private static Optional<YamlHint> afterBracket(RawText raw) {
    String text = raw.text();
    String what = text.startsWith("[") ? "list" : "map";
    char closing = text.startsWith("[") ? ']' : '}';
    int end = raw.closingBracket();
    Optional<YamlHint> closed = closedTwice(raw, end, closing);
    if (closed.isPresent()) {
      return closed;
    }
    if (end < 0 || text.charAt(end) != closing) {
      RawText open = end < 0 ? raw.withoutComment() : raw.upTo(end);
      boolean isSpaced = open.text().startsWith("{ ");
      return Optional.of(
          new YamlHint(
              open.place(),
              "the %s that starts here is not closed: add '%s'".formatted(what, closing),
              RawText.depth(open.text()) == 1
                  ? Optional.of(open.replacedBy(open.text() + (isSpaced ? " " : "") + closing))
                  : Optional.empty()));
    }
    boolean isAlone =
        text.substring(end + 1).isBlank() || value(raw.place()).filter(raw::startsAt).isEmpty();
    return isAlone
        ? Optional.empty()
        : Optional.of(of(raw, "YAML ends the %s at the '%s'".formatted(what, closing)));
  }

  /** Returns a hint if a {@code #} inside an unquoted string starts a comment by accident. */
  static Optional<YamlHint> tornByComment(Place begin, Place end) {
    String line = end.source().line(end.line());
    String before = line.substring(0, line.offsetByCodePoints(0, end.column() - 1));
    String behind = line.substring(before.length());
    int comment = behind.length() - behind.stripLeading().length();
    RawText raw = RawText.at(begin);
    boolean isTorn =
        begin.line() == end.line()
            && comment > 0
            && behind.startsWith("#", comment)
            && raw.text().length() > before.length() - offset(begin, line)
            && RawText.isBalanced(raw.text());
    return isTorn
        ? Optional.of(
            new YamlHint(
                end.after(comment).withLength(1),
                "YAML reads ' #' as the start of a comment; put the text in quotes",
                Optional.of(raw.quoted())))
        : Optional.empty();
  }

  private static int offset(Place place, String line) {
    return line.offsetByCodePoints(0, place.column() - 1);
  }

  /** Returns a hint for a line that lacks the dash of a list item or has its colon in quotes. */
  static Optional<YamlHint> missingDash(Source source, int number, int above) {
    String line = source.line(number);
    int indentation = Layout.indentation(line);
    Place begin = new Place(source, number, indentation + 1, 1);
    String text = RawText.at(begin).text();
    Matcher quoted = QUOTED_LINE.matcher(line);
    if (quoted.matches()) {
      String written = quoted.group(1) + quoted.group(2) + quoted.group(1);
      return Optional.of(
          new YamlHint(
              begin.withLength(written.codePointCount(0, written.length())),
              "the quotes include the ':' of the key; remove them",
              Replacement.of(begin, written, quoted.group(2))));
    }
    boolean isItem =
        above > 0
            && SyntaxErrorHint.isItem(source.line(above))
            && Layout.indentation(source.line(above)) == indentation
            && !text.startsWith("-")
            && !text.contains(": ");
    return isItem
        ? Optional.of(
            new YamlHint(
                begin.withLength(text.codePointCount(0, text.length())),
                "missing '- ': the line above is a list item, but this line is not",
                Replacement.of(begin, text, "- " + text)))
        : Optional.empty();
  }

  /** Returns the mistake of a colon that ends a value: a title may have one, nothing else. */
  static Optional<YamlHint> trailingColon(RawText value, Place colon) {
    String line = colon.source().line(colon.line());
    String text = value.text();
    boolean isLast = text.endsWith(":") && text.indexOf(": ") < 0;
    return isLast && !PROSE.matcher(line).matches()
        ? Optional.of(
            new YamlHint(
                colon,
                "unexpected ':' at the end of the value; remove it",
                Optional.of(value.replacedBy(text.substring(0, text.length() - 1).strip()))))
        : Optional.empty();
  }

  /**
   * Suggests a fix for a string that YAML read as a list or map: quotes for a query, title or
   * description, and removing the brackets for a condition.
   *
   * @param key the key that the value belongs to
   */
  public static Optional<Replacement> bracketsAsText(Place begin, String key) {
    RawText raw = RawText.at(begin);
    String text = raw.text();
    boolean isWhole = raw.closingBracket() == text.length() - 1 && text.length() > 2;
    boolean isBracket = text.startsWith("[") || text.startsWith("{");
    if (!isBracket || !isWhole) {
      return Optional.empty();
    }
    return isProse(key) ? Optional.of(raw.quoted()) : condition(raw);
  }

  /** Conditions in a list must all hold; keys are no condition. */
  private static Optional<Replacement> condition(RawText raw) {
    String text = raw.text();
    String inner = text.substring(1, text.length() - 1).strip();
    boolean isPlain = !inner.contains("(") && !inner.contains("\"") && !inner.contains("'");
    String meant = isPlain && text.startsWith("[") ? inner.replaceAll("\\s*,\\s*", " && ") : inner;
    return inner.contains(": ") ? Optional.empty() : Optional.of(raw.replacedBy(meant));
  }

  /** Returns the end of the error message that goes with {@link #bracketsAsText}. */
  public static String bracketsExplained(String key) {
    return ": YAML reads text that starts with '[' or '{' as one; "
        + (isProse(key) ? "put the text in quotes" : "remove the brackets");
  }

  private static boolean isProse(String key) {
    return key.equals("query") || key.equals("title") || key.equals("description");
  }
}
