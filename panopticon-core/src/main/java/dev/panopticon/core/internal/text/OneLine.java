package dev.panopticon.core.internal.text;

/** Turns an untrusted string into one line of limited length. */
public final class OneLine {
  private OneLine() {}

  /**
   * Replaces each run of whitespace, control and format characters with one space, and abbreviates
   * the result with "..." if it is too long.
   */
  public static String of(String text, int maxLength) {
    StringBuilder line = new StringBuilder();
    boolean spaceBefore = false;
    for (int at = 0; at < text.length() && line.length() <= maxLength; ) {
      int codePoint = text.codePointAt(at);
      at += Character.charCount(codePoint);
      if (separates(codePoint)) {
        spaceBefore = line.length() > 0;
      } else {
        line.append(spaceBefore ? " " : "").appendCodePoint(codePoint);
        spaceBefore = false;
      }
    }
    return line.length() <= maxLength
        ? line.toString()
        : Text.abbreviate(line.toString(), maxLength - 3);
  }

  private static boolean separates(int codePoint) {
    return !Text.isVisible(codePoint) || Character.getType(codePoint) == Character.SPACE_SEPARATOR;
  }
}
