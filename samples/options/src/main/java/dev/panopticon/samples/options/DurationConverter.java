package dev.panopticon.samples.options;

import dev.panopticon.core.internal.text.Durations;
import java.time.Duration;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Parses Prometheus durations from 1ms to 24h, such as {@code 500ms}, {@code 1m30s} and {@code 1d}.
 */
public final class DurationConverter implements ITypeConverter<Duration> {
  private static final Duration MIN_DURATION = Duration.ofMillis(1);
  private static final Duration MAX_DURATION = Duration.ofDays(1);

  @Override
  public Duration convert(String text) {
    return Durations.parse(text)
        .filter(duration ->
            duration.compareTo(MIN_DURATION) >= 0 && duration.compareTo(MAX_DURATION) <= 0)
        .orElseThrow(() ->
            new TypeConversionException(
                "must be a duration from 1ms to 24h, such as 500ms, 10s or 2m, was '%s'"
                    .formatted(text)));
  }
}
