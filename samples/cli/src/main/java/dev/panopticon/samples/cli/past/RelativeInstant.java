package dev.panopticon.samples.cli.past;

import dev.panopticon.core.internal.text.Durations;
import dev.panopticon.core.internal.text.Instants;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Optional;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** A point in time on the command line, absolute or relative to now. */
@FunctionalInterface
public interface RelativeInstant {
  /** Returns the instant, given the current time. */
  Instant resolve(Instant now);

  /**
   * Parses {@code 2026-11-24T07:00:00Z}, {@code 2026-11-24} (UTC), an age such as {@code 1h30m},
   * and {@code now}.
   */
  final class Converter implements ITypeConverter<RelativeInstant> {
    private static final Duration MAX_AGE = Duration.ofDays(999_999);

    @Override
    public RelativeInstant convert(String text) {
      if (text.equals("now")) {
        return now -> now;
      }
      Optional<Duration> age = Durations.parse(text).filter(span -> span.compareTo(MAX_AGE) <= 0);
      if (age.isPresent()) {
        Duration span = age.get();
        return now -> now.minus(span);
      }
      Instant instant = instant(text);
      return now -> instant;
    }

    private static Instant instant(String text) {
      try {
        Instant instant =
            Instants.parse(text)
                .orElseGet(() -> LocalDate.parse(text).atStartOfDay(ZoneOffset.UTC).toInstant());
        if (!instant.isBefore(Instant.EPOCH)) {
          return instant;
        }
      } catch (DateTimeException noInstant) {
        // Reported below.
      }
      throw new TypeConversionException(
          ("must be a time such as 2026-11-24T07:00:00Z or 2026-11-24, an age such as 30m, 2h or"
                  + " 7d, or now, was '%s'")
              .formatted(text));
    }
  }
}
