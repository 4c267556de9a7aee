package dev.panopticon.core.internal.text;

import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/**
 * Translates a regular expression from RE2, the syntax of Prometheus, to Java.
 *
 * <p>Constructs that Java would interpret differently are expanded into explicit characters.
 * Constructs that have no equivalent are rejected.
 */
final class Re2Translator {
  private static final String ANY = "[^\\uffff]";
  private static final String ANY_BUT_LINE_FEED = "[^\\n\\uffff]";

  private static final int MAX_REPETITIONS = 1000;
  private static final int MAX_DEPTH = 100;

  private static final String START = "(?<![\\x{0}-\\x{10ffff}])";
  private static final String BEFORE_WORD = "(?=[0-9A-Za-z_])";
  private static final String BEHIND_WORD = "(?<=[0-9A-Za-z_])";
  private static final String NOT_BEFORE_WORD = "(?![0-9A-Za-z_])";
  private static final String NOT_BEHIND_WORD = "(?<![0-9A-Za-z_])";

  private final int[] text;
  private final StringBuilder java = new StringBuilder();
  private final Deque<Scope> outer = new ArrayDeque<>();
  private final Map<String, Integer> namedGroups = new HashMap<>();
  private final boolean isCapturing;
  private int groups;
  private Scope scope = new Scope(false, false, false, 0);
  private int at;

  /** The number of repetitions within the previous element, or -1 if there is nothing to repeat. */
  private int repeatable = -1;

  /** The largest product of nested repetitions in this group. */
  private int repeated = 1;

  /** The flags of a group, and the repetitions in the enclosing group. */
  private record Scope(boolean ignoreCase, boolean dotAll, boolean lines, int repeated) {}

  /**
   * Creates a translator for one expression.
   *
   * @param isCapturing whether the groups are needed, and not only whether a value matches
   */
  Re2Translator(String text, boolean isCapturing) {
    this.isCapturing = isCapturing;
    this.text = text.codePoints().toArray();
  }

  /**
   * Returns the expression for Java.
   *
   * @throws IllegalArgumentException if it is wrong, or has no equal in Java
   */
  String translate() {
    while (at < text.length) {
      readNext(text[at++]);
    }
    if (!outer.isEmpty()) {
      throw new IllegalArgumentException("has a '(' without ')'");
    }
    return java.toString();
  }

  /** Returns the number of each named group that has been translated. */
  Map<String, Integer> namedGroups() {
    return namedGroups;
  }

  private void readNext(int c) {
    switch (c) {
      case '|' -> {
        java.append('|');
        repeatable = -1;
      }
      case '(' -> open();
      case ')' -> close();
      case '*', '+', '?' -> repeat(Character.toString(c), 1);
      case '{' -> readCount();
      case '[' -> add(readClass());
      case '\\' -> readEscape();
      case '.' -> add(scope.dotAll() ? ANY : ANY_BUT_LINE_FEED);
      case '^' -> add(scope.lines() ? "(?:(?<=\\n)|" + START + ")" : START);
      case '$' -> add(scope.lines() ? "(?=[\\n\\uffff])" : "(?=\\uffff)");
      default -> add(folded(range(c, c)));
    }
  }

  private void open() {
    Scope inner = scope;
    boolean isNumbered = true;
    if (peek() == '?') {
      at++;
      isNumbered = peek() == 'P';
      inner = readFlags();
      if (text[at - 1] == ')') {
        scope = inner;
        repeatable = -1;
        return;
      }
    }
    if (outer.size() >= MAX_DEPTH) {
      throw new IllegalArgumentException("has more than " + MAX_DEPTH + " groups in each other");
    }
    outer.push(new Scope(scope.ignoreCase(), scope.dotAll(), scope.lines(), repeated));
    scope = inner;
    repeated = 1;
    repeatable = -1;
    groups += isNumbered ? 1 : 0;
    java.append(isCapturing && isNumbered ? "(" : "(?:");
  }

  /** Reads what follows {@code (?}: flags or a name. */
  private Scope readFlags() {
    if (peek() == 'P') {
      readName();
      return scope;
    }
    Scope flags = scope;
    boolean isOn = true;
    int begin = at;
    while (at < text.length) {
      int c = text[at++];
      switch (c) {
        case 'i' -> flags = new Scope(isOn, flags.dotAll(), flags.lines(), 0);
        case 's' -> flags = new Scope(flags.ignoreCase(), isOn, flags.lines(), 0);
        case 'm' -> flags = new Scope(flags.ignoreCase(), flags.dotAll(), isOn, 0);
        case '-' -> {
          if (!isOn || peek() == ')' || peek() == ':') {
            throw unsupported("(?" + new String(text, begin, at - begin));
          }
          isOn = false;
        }
        case ':', ')' -> {
          if (c == ')' && at - 1 == begin) {
            throw unsupported("(?)");
          }
          return flags;
        }
        default -> throw unsupported("(?" + new String(text, begin, at - begin));
      }
    }
    throw new IllegalArgumentException("has a '(' without ')'");
  }

  private void readName() {
    int begin = at + 2;
    int end = begin;
    while (end < text.length && isWord(text[end])) {
      end++;
    }
    if (end == begin || end >= text.length || text[at + 1] != '<' || text[end] != '>') {
      throw unsupported("(?P");
    }
    if (namedGroups.put(new String(text, begin, end - begin), groups + 1) != null) {
      throw new IllegalArgumentException("has two groups of the same name");
    }
    at = end + 1;
  }

  private void close() {
    if (outer.isEmpty()) {
      throw new IllegalArgumentException("has a ')' without '('");
    }
    java.append(')');
    scope = outer.pop();
    repeatable = repeated;
    repeated = Math.max(repeated, scope.repeated());
  }

  private void add(String atom) {
    java.append(atom);
    repeatable = 1;
  }

  private void add(BitSet characters) {
    add(written(characters));
  }

  private void repeat(String sign, int times) {
    if (repeatable < 0) {
      throw new IllegalArgumentException(
          "has nothing to repeat before '" + sign + "', or repeats a repetition");
    }
    if (times > MAX_REPETITIONS || (long) repeatable * times > MAX_REPETITIONS) {
      throw new IllegalArgumentException("repeats more than " + MAX_REPETITIONS + " times");
    }
    java.append(sign);
    repeated = Math.max(repeated, repeatable * times);
    repeatable = -1;
    if (peek() == '?') {
      at++;
      // A lazy quantifier changes what the groups capture, but not whether the whole value matches.
      java.append(isCapturing ? "?" : "");
    }
  }

  /** A brace without numbers is just a brace. */
  private void readCount() {
    int end = at;
    while (end < text.length && (text[end] == ',' || isDigit(text[end]))) {
      end++;
    }
    String count = new String(text, at, end - at);
    if (end >= text.length
        || text[end] != '}'
        || !count.matches("(0|[1-9]\\d*)(,(0|[1-9]\\d*)?)?")) {
      add(range('{', '{'));
      return;
    }
    String[] limits = count.split(",", -1);
    String last = limits[limits.length - 1];
    int least = times(limits[0]);
    int most = last.isEmpty() ? least : times(last);
    if (most < least) {
      throw new IllegalArgumentException("repeats {" + count + "}, which runs backwards");
    }
    at = end + 1;
    repeat("{" + count + "}", most);
  }

  private static int times(String digits) {
    return digits.length() > 4 ? MAX_REPETITIONS + 1 : Integer.parseInt(digits);
  }

  private void readEscape() {
    switch (peek()) {
      case 'A' -> addAssertion(START);
      case 'z' -> addAssertion("(?=\\uffff)");
      case 'b' ->
          addAssertion(
              "(?:%s%s|%s%s)"
                  .formatted(BEHIND_WORD, NOT_BEFORE_WORD, NOT_BEHIND_WORD, BEFORE_WORD));
      case 'B' ->
          addAssertion(
              "(?:%s%s|%s%s)"
                  .formatted(BEHIND_WORD, BEFORE_WORD, NOT_BEHIND_WORD, NOT_BEFORE_WORD));
      case 'd', 'D', 's', 'S', 'w', 'W' -> add(readPerlClass());
      default -> {
        int c = readEscaped();
        add(folded(range(c, c)));
      }
    }
  }

  private void addAssertion(String assertion) {
    at++;
    add(assertion);
  }

  private BitSet readClass() {
    boolean isNegated = peek() == '^';
    at += isNegated ? 1 : 0;
    BitSet characters = new BitSet();
    for (boolean isFirst = true; isFirst || peek() != ']'; isFirst = false) {
      if (at >= text.length) {
        throw new IllegalArgumentException("has a class without ']'");
      }
      characters.or(readRange());
    }
    at++;
    return isNegated ? not(characters) : characters;
  }

  private BitSet readRange() {
    if (text[at] == '[' && at + 1 < text.length && text[at + 1] == ':') {
      return readNamedClass();
    }
    if (text[at] == '\\' && at + 1 < text.length && "dDsSwW".indexOf(text[at + 1]) >= 0) {
      at++;
      return readPerlClass();
    }
    int from = readCharacter();
    int to = from;
    if (peek() == '-' && at + 1 < text.length && text[at + 1] != ']') {
      at++;
      to = readCharacter();
    }
    if (to < from) {
      throw new IllegalArgumentException("has a class whose range runs backwards");
    }
    return folded(range(from, to));
  }

  private int readCharacter() {
    int c = text[at++];
    return c == '\\' ? readEscaped() : c;
  }

  private BitSet readPerlClass() {
    int c = text[at++];
    BitSet characters =
        switch (c) {
          case 'd', 'D' -> ranges("09");
          case 's', 'S' -> ranges("\t\n\f\r  ");
          default -> ranges("09AZ__az");
        };
    return c < 'a' ? not(folded(characters)) : folded(characters);
  }

  private BitSet readNamedClass() {
    String rest = new String(text, at + 2, text.length - at - 2);
    int end = rest.indexOf(":]");
    String name = end < 0 ? "" : rest.substring(0, end);
    boolean isNegated = name.startsWith("^");
    String pairs =
        switch (isNegated ? name.substring(1) : name) {
          case "alnum" -> "09AZaz";
          case "alpha" -> "AZaz";
          case "ascii" -> "\0\177";
          case "blank" -> "\t\t  ";
          case "cntrl" -> "\0\37\177\177";
          case "digit" -> "09";
          case "graph" -> "!~";
          case "lower" -> "az";
          case "print" -> " ~";
          case "punct" -> "!/:@[`{~";
          case "space" -> "\t\r  ";
          case "upper" -> "AZ";
          case "word" -> "09AZ__az";
          case "xdigit" -> "09AFaf";
          default -> throw unsupported("[:" + name);
        };
    at += end + 4;
    return isNegated ? not(folded(ranges(pairs))) : folded(ranges(pairs));
  }

  /** Reads one character whose backslash was read. */
  private int readEscaped() {
    if (at >= text.length) {
      throw new IllegalArgumentException("ends with a backslash");
    }
    int c = text[at++];
    int control = "afnrtv".indexOf(c);
    if (control >= 0) {
      return "\007\f\n\r\t\013".charAt(control);
    }
    if (c == 'x') {
      return readHex();
    }
    boolean isOctal = c == '0' || (c >= '1' && c <= '7' && peek() >= '0' && peek() <= '7');
    if (isOctal) {
      int code = c - '0';
      for (int i = 0; i < 2 && peek() >= '0' && peek() <= '7'; i++) {
        code = 8 * code + text[at++] - '0';
      }
      return code;
    }
    if (c >= 128 || (isWord(c) && c != '_')) {
      throw unsupported("\\" + Character.toString(c));
    }
    return c;
  }

  private int readHex() {
    boolean hasBraces = peek() == '{';
    int begin = hasBraces ? at + 1 : at;
    int end = begin;
    while (end < text.length && Character.digit(text[end], 16) >= 0 && text[end] < 128) {
      end++;
    }
    end = hasBraces ? end : Math.min(end, begin + 2);
    int digits = end - begin;
    boolean isClosed = hasBraces ? end < text.length && text[end] == '}' : digits == 2;
    int code =
        digits < 1 || digits > 6 ? -1 : Integer.parseInt(new String(text, begin, digits), 16);
    if (!isClosed || code < 0 || code > Character.MAX_CODE_POINT) {
      throw unsupported("\\x");
    }
    at = hasBraces ? end + 1 : end;
    return code;
  }

  private int peek() {
    return at < text.length ? text[at] : -1;
  }

  private static BitSet range(int from, int to) {
    BitSet range = new BitSet();
    range.set(from, to + 1);
    return range;
  }

  /** Returns ranges whose first and last characters are given in turn. */
  private static BitSet ranges(String firstAndLast) {
    BitSet ranges = new BitSet();
    for (int i = 0; i < firstAndLast.length(); i += 2) {
      ranges.set(firstAndLast.charAt(i), firstAndLast.charAt(i + 1) + 1);
    }
    return ranges;
  }

  private static BitSet not(BitSet characters) {
    BitSet others = (BitSet) characters.clone();
    others.flip(0, Character.MAX_CODE_POINT + 1);
    return others;
  }

  /** Adds the other case of letters where case is ignored. */
  private BitSet folded(BitSet characters) {
    if (!scope.ignoreCase()) {
      return characters;
    }
    BitSet folded = (BitSet) characters.clone();
    for (int c = characters.nextSetBit(0); c >= 0; c = characters.nextSetBit(c + 1)) {
      boolean isLetter = Character.isLowerCase(c) || Character.toLowerCase(c) != c;
      if (isLetter && c >= 128) {
        throw new IllegalArgumentException(
            "ignores the case of '%s', which recorded samples do not: write both cases"
                .formatted(Character.toString(c)));
      }
      if (isLetter) {
        folded.set(c ^ 32);
      }
      if (c == 'k' || c == 'K') {
        folded.set('\u212a'); // the sign for Kelvin
      }
      if (c == 's' || c == 'S') {
        folded.set('\u017f'); // a long s
      }
    }
    return folded;
  }

  /** Returns a Java character class, which never contains the end marker of a value. */
  private static String written(BitSet characters) {
    characters.clear(LabelPattern.END);
    if (!characters.isEmpty() && characters.nextSetBit(0) == characters.length() - 1) {
      return escaped(characters.nextSetBit(0));
    }
    StringBuilder written = new StringBuilder("[");
    for (int from = characters.nextSetBit(0); from >= 0; ) {
      int behind = characters.nextClearBit(from);
      written.append(escaped(from)).append('-').append(escaped(behind - 1));
      from = characters.nextSetBit(behind);
    }
    return characters.isEmpty() ? "(?!)" : written.append(']').toString();
  }

  private static String escaped(int codePoint) {
    return "\\x{" + Integer.toHexString(codePoint) + "}";
  }

  private static IllegalArgumentException unsupported(String what) {
    return new IllegalArgumentException(
        "uses '%s', which recorded samples do not match".formatted(what));
  }

  private static boolean isDigit(int c) {
    return c >= '0' && c <= '9';
  }

  private static boolean isWord(int c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || isDigit(c) || c == '_';
  }
}
