package dev.panopticon.core.sample;

import dev.panopticon.core.internal.text.Text;
import java.util.stream.Collectors;

/**
 * Makes text from servers and files safe to show, by escaping control characters.
 *
 * <p><b>Internal:</b> public for the other modules of Panopticon.
 *
 * @hidden
 */
public final class VisibleText {
  private VisibleText() {}

  /**
   * Returns the string with every control character (including line feed and tab), format
   * character, line separator and unpaired surrogate written as <code>&#92;uXXXX</code>.
   */
  public static String of(String text) {
    return Text.visible(text);
  }

  /**
   * Escapes each line of a JSON document as {@link #of} does, and keeps the line breaks. This is
   * safe because JSON has already escaped any line break inside a value.
   */
  public static String ofLines(String json) {
    return json.lines().map(line -> of(line) + "\n").collect(Collectors.joining());
  }
}
