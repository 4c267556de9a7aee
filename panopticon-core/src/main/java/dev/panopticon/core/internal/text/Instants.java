package dev.panopticon.core.internal.text;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads times as people and common programs write them. */
public final class Instants {
  private static final Pattern TIME =
      Pattern.compile(
          "(\\d{4}-\\d\\d-\\d\\d)(?:T|\\h+)(\\d\\d:\\d\\d(?::\\d\\d(?:[.,]\\d+)?)?)\\h*"
              + "(?:Z|UTC|GMT|(?:UTC|GMT)?([+-]\\d\\d)(?::?(\\d\\d))?(?:\\h+[A-Z]+|\\[[\\w/+-]+])?)");

  private Instants() {}

  /**
   * Parses a date and time with an offset from UTC, such as {@code 2026-09-21T14:00:00Z} or {@code
   * 2026-09-21 16:00 +0200}. The result is empty for any other text. That includes a time without
   * an offset, and one with only a zone such as {@code CST}, because both are ambiguous.
   */
  public static Optional<Instant> parse(String text) {
    Matcher time = TIME.matcher(text.strip().toUpperCase(Locale.ROOT));
    try {
      return Optional.of(OffsetDateTime.parse(time.matches() ? iso(time) : text).toInstant());
    } catch (DateTimeException invalid) {
      return Optional.empty();
    }
  }

  private static String iso(Matcher time) {
    String minutes = time.group(4) == null ? "00" : time.group(4);
    String offset = time.group(3) == null ? "Z" : time.group(3) + ":" + minutes;
    return time.group(1) + "T" + time.group(2).replace(',', '.') + offset;
  }
}
