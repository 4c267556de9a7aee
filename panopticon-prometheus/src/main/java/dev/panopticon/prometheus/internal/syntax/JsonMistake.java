package dev.panopticon.prometheus.internal.syntax;

import dev.panopticon.core.internal.text.Text;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.exc.UnexpectedEndOfInputException;

/** Explains a syntax error in JSON without Jackson's advice for programmers. */
public final class JsonMistake {
  private static final int MAX_LENGTH = 150;
  private static final Pattern UNEXPECTED =
      Pattern.compile("Unexpected (?:character \\(|close marker )'(.)'");
  private static final Pattern TOKEN = Pattern.compile("Unrecognized token ('.*?')");
  private static final Pattern LAST_COMMA = Pattern.compile(",\\s*+[\\]}]");

  private JsonMistake() {}

  /** Returns the cause of the failure to parse a text. */
  public static String of(JacksonException failure, String text) {
    String message = String.valueOf(failure.getOriginalMessage());
    if (failure instanceof StreamConstraintsException) {
      return "it is nested too deeply, or a value is too long";
    }
    if (failure instanceof UnexpectedEndOfInputException || message.contains("end-of-input")) {
      return "it ends before a bracket or a quote is closed";
    }
    Matcher token = TOKEN.matcher(message);
    if (token.lookingAt()) {
      return line("found " + token.group(1) + " without double quotes");
    }
    Matcher unexpected = UNEXPECTED.matcher(message);
    if (!unexpected.lookingAt()) {
      return line(message.split(": | \\(", 2)[0]);
    }
    String found = unexpected.group(1);
    if (isAfterComma(failure, text) && "]}".contains(found)) {
      return "remove the comma before '" + found + "'";
    }
    return switch (found) {
      case "/", "#" -> "found a comment, which JSON does not allow";
      case "'", "\u2018", "\u2019", "\u201C", "\u201D", "\u201E" ->
          "found " + found + " in place of a straight double quote";
      default -> line("found '" + found + "'" + expectation(message));
    };
  }

  /** Jackson reports either the position of a bracket or the one after it. */
  private static boolean isAfterComma(JacksonException failure, String text) {
    long at = failure.getLocation() == null ? -1 : failure.getLocation().getCharOffset();
    return LAST_COMMA
        .matcher(text)
        .results()
        .anyMatch(comma -> comma.end() == at || comma.end() == at + 1);
  }

  private static String expectation(String message) {
    if (message.contains("expecting comma")) {
      return " where a comma or a closing bracket belongs";
    }
    if (message.contains("expecting a colon")) {
      return " where a colon belongs";
    }
    return message.contains("double-quote") ? " where a name in double quotes belongs" : "";
  }

  private static String line(String text) {
    return Text.abbreviate(Text.visible(text), MAX_LENGTH);
  }
}
