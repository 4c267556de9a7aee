package dev.panopticon.rules.internal.promql;

import dev.panopticon.core.internal.promql.PromqlLexer.Kind;
import dev.panopticon.core.internal.promql.PromqlLexer.Token;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds misspelled durations between square brackets, such as {@code 5min} and {@code 5 m}. */
final class DurationHint {
  private static final Pattern DURATION = Pattern.compile("(:?[0-9]+)([A-Za-z]+)");
  private static final Pattern STEP = Pattern.compile(":[0-9]+");
  private static final Pattern UNIT_AND_STEP = Pattern.compile("([A-Za-z]+)((?::.*)?)");
  private static final List<String> UNITS = List.of("ms", "s", "m", "h", "d", "w", "y");

  private DurationHint() {}

  /** Returns the mistake in the duration that starts with the token at this index, if any. */
  static Optional<PromqlMistake> at(List<Token> tokens, int index) {
    if (index == 0 || index + 1 == tokens.size()) {
      return Optional.empty();
    }
    Token token = tokens.get(index);
    Token next = tokens.get(index + 1);
    boolean isNumber = token.kind() == Kind.NUMBER || STEP.matcher(token.text()).matches();
    Matcher detached = UNIT_AND_STEP.matcher(next.text());
    if (isNumber && detached.matches() && !unit(detached.group(1)).isEmpty()) {
      String joined = token.text() + unit(detached.group(1)) + detached.group(2);
      return Optional.of(
          PromqlMistake.spanning(token, next, "remove the space from the duration", joined));
    }
    Matcher duration = DURATION.matcher(token.text());
    boolean isWhole =
        (tokens.get(index - 1).is("[") || isStep(token)) && (next.is("]") || isStep(next));
    if (!isWhole || !duration.matches() || UNITS.contains(duration.group(2))) {
      return Optional.empty();
    }
    String unit = unit(duration.group(2));
    return Optional.of(
        PromqlMistake.atToken(
            "'%s' is not a unit of time; write ms, s, m, h, d, w or y".formatted(duration.group(2)),
            token,
            unit.isEmpty() ? "" : duration.group(1) + unit));
  }

  /** Returns the PromQL unit that a word means, or the empty string if it is not a known unit. */
  private static String unit(String word) {
    return switch (word.toLowerCase(Locale.ROOT)) {
      case "sec", "secs", "second", "seconds" -> "s";
      case "min", "mins", "minute", "minutes" -> "m";
      case "hr", "hrs", "hour", "hours" -> "h";
      case "day", "days" -> "d";
      default -> UNITS.contains(word) ? word : "";
    };
  }

  private static boolean isStep(Token token) {
    return token.kind() == Kind.WORD && token.text().startsWith(":");
  }
}
