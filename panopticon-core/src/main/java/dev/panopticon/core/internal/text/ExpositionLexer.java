package dev.panopticon.core.internal.text;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/**
 * Reads the lines, names, quoted strings and words of an exposition for {@link ExpositionReader},
 * and creates the errors for the current position.
 */
final class ExpositionLexer {
  private static final int MAX_QUOTED_LENGTH = 40;

  /** In a scrape each character stands for one byte: only some parts of it have to be UTF-8. */
  private final String text;

  private final boolean isSaved;
  private final boolean isSpaced;

  private int at;
  private int line;

  /** Where the line feed of this line is, or the end of the text. */
  private int lineFeed = -1;

  /** Where this line ends without its line feed, and in a saved file without its CR. */
  private int end;

  /** The first line of a label value that spans several lines, or 0. */
  private int longValue;

  /**
   * Starts before the first line.
   *
   * @param isSaved whether the text is from a saved file, and not from a scrape
   * @param isSpaced whether words are separated by exactly one space
   * @param linesBefore the number of lines in the file before this text
   */
  ExpositionLexer(String text, boolean isSaved, boolean isSpaced, int linesBefore) {
    this.text = text;
    this.isSaved = isSaved;
    this.isSpaced = isSpaced;
    this.line = linesBefore;
  }

  int line() {
    return line;
  }

  /** Moves to the start of the next line, and returns whether there is one. */
  boolean nextLine() {
    at = lineFeed + 1;
    longValue = 0;
    if (at >= text.length()) {
      return false;
    }
    line++;
    findEnd();
    return true;
  }

  private void findEnd() {
    int next = text.indexOf('\n', at);
    lineFeed = next < 0 ? text.length() : next;
    boolean hasReturn = isSaved && lineFeed > at && text.charAt(lineFeed - 1) == '\r';
    end = hasReturn ? lineFeed - 1 : lineFeed;
  }

  /** Checks that the rest of the text is the marker and at most a line feed, apart from NULs. */
  void checkEndsWith(String marker) {
    String rest = text.substring(at).replace("\0", "");
    if (!rest.equals(marker) && !rest.equals(marker + "\n")) {
      line += rest.startsWith(marker + "\n") ? 1 : 0;
      throw problem("nothing may follow " + marker);
    }
  }

  /** A saved file whose lines end in CR would be read as one comment, and lose all its samples. */
  void checkLineEnds() {
    boolean isOnlyLine = line == 1 && lineFeed >= text.length() - 1;
    if (isSaved && isOnlyLine && restOfLine().strip().indexOf('\r') >= 0) {
      throw problem("the lines end in CR: save the file with LF or CR LF line endings");
    }
  }

  /** Skips all remaining lines. */
  void skipAllLines() {
    lineFeed = text.length();
  }

  boolean isAtLineEnd() {
    return at >= end;
  }

  /** Returns whether the text ends within this line. */
  boolean lacksLineFeed() {
    return end == text.length();
  }

  String restOfLine() {
    return text.substring(at, end);
  }

  boolean startsWith(String prefix) {
    return text.startsWith(prefix, at);
  }

  String name(boolean colons, String what) {
    int begin = at;
    at = Names.end(text, at, colons);
    if (at == begin) {
      throw expected(what);
    }
    return text.substring(begin, at);
  }

  String quotedName() {
    int begin = at;
    String name = quoted("a quoted name", true);
    if (name.isEmpty() || (!isSaved && name.indexOf('\0') >= 0)) {
      at = begin;
      throw problem(name.isEmpty() ? "a name must not be empty" : "a name must not hold a NUL");
    }
    return name;
  }

  /** Reads a quoted string. Unknown escapes are kept as they are. */
  String quoted(String what, boolean mayHoldLineFeeds) {
    int begin = at + 1;
    int close = text.indexOf('"', begin);
    String quoted = close < 0 ? "\\" : text.substring(begin, close);
    boolean hasEscapes = quoted.indexOf('\\') >= 0;
    if (hasEscapes) {
      close = closingQuote(begin);
    }
    if (close < 0 || (close > lineFeed && !mayHoldLineFeeds)) {
      throw problem(what + " is not closed: '\"' is missing");
    }
    if (hasEscapes) {
      quoted = unescaped(text.substring(begin, close));
    }
    quoted = decoded(quoted, what);
    at = close + 1;
    if (close > lineFeed) {
      continueAfterLineFeeds();
    }
    return quoted;
  }

  /** Returns where the quote is that no backslash escapes, or -1. */
  private int closingQuote(int begin) {
    for (int i = begin; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '"') {
        return i;
      }
      if (c == '\\') {
        do {
          i++;
        } while (!isSaved && i < text.length() && text.charAt(i) == '\0'); // as Prometheus does
        if (i < text.length() && text.charAt(i) == '\n') {
          throw problem("a line feed cannot be escaped: write \\n");
        }
      }
    }
    return -1;
  }

  private void continueAfterLineFeeds() {
    longValue = line;
    for (int i = lineFeed; i < at; i++) {
      line += text.charAt(i) == '\n' ? 1 : 0;
    }
    findEnd();
  }

  private static String unescaped(String quoted) {
    StringBuilder text = new StringBuilder(quoted.length());
    for (int i = 0; i < quoted.length(); i++) {
      char c = quoted.charAt(i);
      char next = c == '\\' && i + 1 < quoted.length() ? quoted.charAt(i + 1) : '\0';
      if (next == 'n' || next == '"' || next == '\\') {
        text.append(next == 'n' ? '\n' : next);
        i++;
      } else {
        text.append(c);
      }
    }
    return text.toString();
  }

  /** Decodes a part of a scrape as UTF-8. */
  String decoded(String part, String what) {
    if (isSaved || isAscii(part)) {
      return part;
    }
    try {
      ByteBuffer bytes = ByteBuffer.wrap(part.getBytes(StandardCharsets.ISO_8859_1));
      return StandardCharsets.UTF_8.newDecoder().decode(bytes).toString();
    } catch (CharacterCodingException notText) {
      throw problem(what + " is not in UTF-8");
    }
  }

  private static boolean isAscii(String bytes) {
    for (int i = 0; i < bytes.length(); i++) {
      if (bytes.charAt(i) >= 128) {
        return false;
      }
    }
    return true;
  }

  /** Skips the separating space, and reads up to the next one. */
  String word(String what) {
    if (isSpaced && !take(' ')) {
      throw expected("a space and " + what);
    }
    skipBlanks();
    String word = untilBlank();
    if (word.isEmpty()) {
      throw expected(what);
    }
    return word;
  }

  /** Reads everything before a space, the end of the line or a NUL; a brace ends it too. */
  String untilBlank() {
    int begin = at;
    while (at < end && !isWordEnd(text.charAt(at))) {
      at++;
    }
    return text.substring(begin, at);
  }

  private boolean isWordEnd(char c) {
    return c == ' ' || c == '\0' || (!isSpaced && (c == '\t' || c == '{'));
  }

  /** Returns the next character, or a line feed at the end of the line. */
  char peek() {
    return at < end ? text.charAt(at) : '\n';
  }

  void skip() {
    at++;
  }

  void skipPast(char wanted) {
    at = text.indexOf(wanted, at) + 1;
  }

  /** Skips the next character if it is the wanted one, and returns whether it was. */
  boolean take(char wanted) {
    boolean isThere = peek() == wanted;
    at += isThere ? 1 : 0;
    return isThere;
  }

  /** Skips the NULs that Prometheus ignores in a scrape, and returns whether there were any. */
  boolean skipNuls() {
    int begin = at;
    while (!isSaved && at < end && text.charAt(at) == '\0') {
      at++;
    }
    return at > begin;
  }

  /** Reads the first word of a comment, without its NULs. */
  String keyword() {
    StringBuilder word = new StringBuilder(untilBlank());
    while (skipNuls()) {
      word.append(untilBlank());
    }
    return word.toString();
  }

  void skipBlanks() {
    if (isSpaced) {
      return;
    }
    while (isAtBlank()) {
      at++;
    }
  }

  boolean isAtBlank() {
    char c = peek();
    return c == ' ' || c == '\t';
  }

  ExpositionException expected(String what) {
    return problem(
        "expected %s, found %s"
            .formatted(what, at < end ? shown(restOfLine()) : "the end of the line"));
  }

  ExpositionException problemInNextLine(String what) {
    line++;
    return problem(what);
  }

  ExpositionException problem(String what) {
    String hint = "";
    if (!isSaved && end > 0 && text.charAt(end - 1) == '\r') {
      hint = " (the line ends in CR LF, only LF is allowed)";
    } else if (longValue > 0) {
      hint =
          " (a label value goes on from line %d to here: is its '\"' missing?)"
              .formatted(longValue);
    }
    return new ExpositionException(line, what + hint);
  }

  /** Returns the beginning of a part of the text, in quotes. */
  String shown(String part) {
    String begin = Text.abbreviate(part, MAX_QUOTED_LENGTH);
    String text =
        isSaved
            ? begin
            : new String(begin.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    return "'" + text + "'";
  }
}
