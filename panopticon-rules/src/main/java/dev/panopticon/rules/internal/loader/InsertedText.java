package dev.panopticon.rules.internal.loader;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.panopticon.rules.internal.loader.parameter.ParameterScope;
import dev.panopticon.rules.internal.loader.parameter.ParameterValues;
import java.net.URLEncoder;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Inserts parameters into text for people. A value may come from a label, so it is quoted for a
 * shell between backticks, and encoded in a link. A parameter that starts a command or a link is
 * inserted as it is, because it holds the program or the address of the server. The name of a
 * member or a job that a command would take for an option is left as a placeholder.
 */
final class InsertedText {
  private static final Pattern PARAMETER = Pattern.compile("\\$\\{([^}]*)}");
  private static final Pattern PLAIN = Pattern.compile("[\\w@%+=:,./-]*");

  /** The characters that would end a command in a runbook, however they are quoted. */
  private static final Pattern ENDS_COMMAND = Pattern.compile("[`\\p{Cc}\\p{Zl}\\p{Zp}]");

  private static final Pattern START_OF_WORD = Pattern.compile(" ['\"]?$");

  private final StringBuilder text = new StringBuilder();
  private final boolean isLink;
  private boolean isInUrl;
  private boolean isInQuery;
  private boolean isInCommand;

  /** The quote that is open in the command, or a space if there is none. */
  private char quote = ' ';

  private InsertedText(boolean isLink) {
    this.isLink = isLink;
  }

  /** Returns the template with its parameters substituted. Any other {@code ${...}} is kept. */
  static String of(String template, Map<String, Object> parameters, boolean isLink) {
    InsertedText result = new InsertedText(isLink);
    Matcher name = PARAMETER.matcher(template);
    int copied = 0;
    while (name.find()) {
      Object value = parameters.get(name.group(1));
      if (value != null) {
        result.append(template.substring(copied, name.start()));
        boolean isMemberName = name.group().equals(ParameterScope.NAME_REFERENCE);
        boolean isLabel = isMemberName || name.group(1).endsWith("job");
        result.insert(
            isLabel && result.wouldBeOption(value) ? name.group(1).toUpperCase(Locale.ROOT) : value,
            isMemberName);
        copied = name.end();
      }
    }
    return result.text.append(template, copied, template.length()).toString();
  }

  /** Appends text as it is, and follows the commands, quotes and links that it opens or closes. */
  private void append(String part) {
    for (int i = 0; i < part.length(); i++) {
      char c = part.charAt(i);
      if (c == '`') {
        isInCommand = !isInCommand;
        quote = ' ';
      } else if ((c == '"' || c == '\'') && (quote == '\'' || !endsWith('\\'))) {
        quote = quote == ' ' ? c : (quote == c ? ' ' : quote);
      }
      isInUrl = !Character.isWhitespace(c) && (isInUrl || part.startsWith("://", i));
      isInQuery = (isLink || isInUrl) && (isInQuery || c == '?' || c == '#');
      text.append(c);
    }
  }

  /** Quotes do not keep a program from reading a word as an option. */
  private boolean wouldBeOption(Object value) {
    return isInCommand
        && ParameterValues.shown(value).startsWith("-")
        && START_OF_WORD.matcher(text).find();
  }

  private boolean endsWith(char last) {
    return !text.isEmpty() && text.charAt(text.length() - 1) == last;
  }

  private void insert(Object value, boolean isMemberName) {
    String shown = ParameterValues.shown(value);
    boolean isStart = isLink ? text.isEmpty() : isInCommand && endsWith('`');
    if (shown.equals(ParameterScope.NAME_REFERENCE) || (isStart && !isMemberName)) {
      append(shown);
    } else if (isLink || isInUrl) {
      String encoded = URLEncoder.encode(shown, UTF_8).replace("+", "%20").replace("*", "%2A");
      boolean mayBePath = !isInQuery && !isMemberName;
      text.append(mayBePath ? encoded.replace("%2F", "/").replace("%3A", ":") : encoded);
    } else if (isInCommand) {
      List<?> words = value instanceof List<?> list ? list : List.of(shown);
      text.append(words.stream().map(w -> quoted(w.toString())).collect(Collectors.joining(", ")));
    } else {
      append(isMemberName ? shown.replace('`', '\'') : shown);
    }
  }

  private String quoted(String value) {
    String word = ENDS_COMMAND.matcher(value).replaceAll("?");
    if (quote == '"') {
      return word.replaceAll("[\\\\\"$]", "\\\\$0");
    }
    String escaped = word.replace("'", "'\\''");
    return quote == '\'' || PLAIN.matcher(word).matches() ? escaped : "'" + escaped + "'";
  }
}
