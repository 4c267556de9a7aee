package dev.panopticon.rules.internal.schema;

import dev.panopticon.core.cluster.Impact;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.rules.internal.expression.NameRules;
import dev.panopticon.rules.internal.schema.Value.OneOf;
import dev.panopticon.rules.internal.schema.Value.Range;
import dev.panopticon.rules.internal.schema.Value.Single;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The notations of single values, such as durations and names. The loader reads all of them as
 * text, but other YAML parsers see numbers and booleans, some even in {@code y} and {@code on}.
 */
final class Notation {
  private static final String TIME =
      "(?=[0-9])(?:[0-9]{1,9} ?y)?(?:[0-9]{1,9} ?w)?(?:[0-9]{1,9} ?d)?(?:[0-9]{1,9} ?h)?"
          + "(?:[0-9]{1,9} ?m(?!s))?(?:[0-9]{1,9} ?s)?(?:[0-9]{1,9} ?ms)?|0";
  private static final String WORD = "[a-z][a-z0-9_]*";
  private static final String NO_WORD = "(?!(?:" + String.join("|", NameRules.taken()) + ")$)";
  private static final String SOMETHING = "\\S";

  static final Single TEXT = loose("text", SOMETHING);
  static final Single PROMQL = loose("PromQL", SOMETHING);
  static final Single CONDITION =
      new Single("condition", SOMETHING, List.of("string", "boolean"), Range.ANY);
  static final Single EXPRESSION = loose("number or expression", SOMETHING);

  /** Editors cannot see quotes, so they know only the label names that need none. */
  private static final String LABEL_TEXT =
      "[A-Za-z_][A-Za-z0-9_]*|[A-Za-z_][A-Za-z0-9_/-]*\\.[A-Za-z0-9_./-]*[A-Za-z0-9_]";

  static final Single NUMBER =
      number("number", line("-?[0-9]+(?:\\.[0-9]+)?(?:[eE][+-]?[0-9]+)?"), Range.ANY);
  static final Single LIMIT =
      number(
          "limit like `1%` or `500ms`", SOMETHING, new Range(0, Double.POSITIVE_INFINITY, false));
  static final Single SAMPLE =
      number("number, `NaN`, `+Inf` or `-Inf`", "^\\s*\\S+\\s*$", Range.ANY);
  static final Single VERSION = number("`1`", line("1"), Range.only(1));
  static final Single BOOLEAN =
      new Single("`true` or `false`", line("true|false"), List.of("boolean", "string"), Range.ANY);
  static final Single ENABLED =
      new Single(
          "`true`, `false` or `unmeasured`",
          line("true|false|unmeasured"),
          List.of("boolean", "string"),
          Range.ANY);
  static final Single UNRATED =
      new Single(
          "`true`, `false`, `failing` or `paging`",
          line("true|false|failing|paging"),
          List.of("boolean", "string"),
          Range.ANY);
  static final Single DURATION =
      number("duration like `1h30m`, or parameter", line(TIME + "|" + WORD), Range.only(0));
  static final Single OFFSET = number("duration like `1h30m`", line(TIME), Range.only(0));
  static final Single DATE =
      text("date like `2027-01-31`", line("[0-9]{4}-(?:0[1-9]|1[0-2])-(?:0[1-9]|[12][0-9]|3[01])"));
  static final Single LABEL = loose("name of a label", line(LABEL_TEXT));
  static final Single ID = text("id like `web-server`", line("[a-z][a-z0-9-]*"));
  static final Single COMPONENT =
      text("id like `web-server`", line("(?!(?:cluster|source)\\s*$)[a-z][a-z0-9-]*"));
  static final Single FILE =
      text(
          "relative path of a `.yaml` file, or `classpath:NAME.yaml`",
          line(
              "(?!classpath:|/)(?![\\s\\S]*://)(?:\\S[\\s\\S]*\\.ya?ml|[^*?]*[*?][\\s\\S]*)"
                  + "|classpath:[A-Za-z0-9_-]+(?:/[A-Za-z0-9_-]+)*\\.yaml"));

  /** A percentage is above 0 and at most 100. */
  static final Single RUNG =
      number(
          "`all`, `majority`, `any`, a count, a percentage or an expression",
          line(
              "[\\s\\S]*[^%\\s]|(?![0.]+\\s*%)"
                  + "0*(?:100(?:\\.0+)?|[0-9]{1,2}(?:\\.[0-9]+)?)(?:[eE][+-]?[0-9]+)?\\s*%"),
          new Range(1, Double.POSITIVE_INFINITY, true));

  /** The votes that healthy needs, where a combination says nothing else. */
  static final Single SHARE =
      number(
          "`all`, `majority`, `any`, a count or a percentage",
          line("(?:all|majority|any|(?![0.]+\\s*%?\\s*$)[0-9.]+(?:\\s*%)?)"),
          new Range(1, Double.POSITIVE_INFINITY, true));

  /** A value of a parameter, of whatever type that is declared with; nothing is an empty text. */
  static final Single GIVEN =
      new Single(
          "number, text, duration or expression",
          "",
          List.of("string", "number", "boolean", "null"),
          Range.ANY);

  /** A unit that is no word of its own: what is counted. */
  static final Single NOUN =
      new Single(
          "a noun such as `servers`", "^\\s*[^\\s0-9]", List.of("string", "boolean"), Range.ANY);

  static final Single PACK =
      loose("name of a pack, without `.yaml`", line("[A-Za-z][A-Za-z0-9_-]*"));
  static final Single ANY_NAME = text("NAME", "");
  static final Single LABEL_NAME = text("LABEL", "^(?!__name__$)(?:" + LABEL_TEXT + ")$");
  static final Single OWN_LABEL_NAME = text("LABEL", "^(?!__)[A-Za-z_][A-Za-z0-9_]*$");
  static final Single LABEL_VALUE =
      new Single("text", "", List.of("string", "number", "boolean"), Range.ANY);
  static final Single PARAMETER_NAME = text("NAME", "^" + NO_WORD + WORD + "$");
  static final Single QUERY_NAME = text("NAME", "^" + NO_WORD + "[A-Za-z_][A-Za-z0-9_]*$");
  static final Single COMPONENT_NAME = text("ID", "^(?!(?:cluster|source)$)[a-z][a-z0-9-]*$");
  static final Single CHECK_NAME = text("ID", "^(?!up(?:-|$))[a-z][a-z0-9-]*$");
  static final Single UP_CHECK_NAME = text("`up` or `up-JOB`", "^up(?:-[a-z0-9-]*)?$");
  static final Single CHECK_PATH = text("ID/ID", "^[a-z][a-z0-9-]*/[a-z][a-z0-9-]*$");
  static final Single RATING_NAME = text("RATING", "^(?:healthy|warning|unknown|critical)$");
  static final Single PROBLEM_CODE = text("PAN-041", "^PAN-[0-9]{3}$");
  static final Single UNTIL = text("until", "^until$");
  static final Single VOTER_PATH = text("ID/ID/VOTER", "^[^/]*/[^/]*/");
  static final Single STATUS_PATH =
      text("`cluster`, ID or ID/ID", "^(?:cluster|[a-z][a-z0-9-]*(?:/[a-z][a-z0-9-]*)?)$");

  private Notation() {}

  private static String line(String pattern) {
    return "^\\s*(?:" + pattern + ")\\s*$";
  }

  /** Returns a notation whose values a YAML parser may read as strings, numbers or booleans. */
  private static Single loose(String words, String pattern) {
    return new Single(words, pattern, List.of("string", "number", "boolean"), Range.ANY);
  }

  private static Single number(String words, String pattern, Range range) {
    return new Single(words, pattern, List.of("number", "string"), range);
  }

  private static Single text(String words, String pattern) {
    return new Single(words, pattern, List.of("string"), Range.ANY);
  }

  static OneOf words(List<? extends Enum<?>> choices) {
    return new OneOf(choices.stream().map(one -> one.name().toLowerCase(Locale.ROOT)).toList());
  }

  static OneOf impacts() {
    return new OneOf(
        Stream.concat(Choices.IMPACT.stream().map(Impact::word), Stream.of("warning")).toList());
  }

  static OneOf ratings() {
    return words(List.of(Rating.values()));
  }
}
