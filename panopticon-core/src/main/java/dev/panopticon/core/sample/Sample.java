package dev.panopticon.core.sample;

import dev.panopticon.core.internal.text.ExpositionReader;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

/**
 * One value of a series, with its labels and an optional timestamp.
 *
 * @param labels the labels of the series, including the metric name
 * @param value the value; NaN means that the exporter could not measure it
 * @param epochMillis the timestamp in milliseconds since the epoch, or {@link #NO_TIME}
 */
public record Sample(Labels labels, double value, long epochMillis) {
  /** The value of {@link #epochMillis()} for a sample that has no timestamp. */
  public static final long NO_TIME = ExpositionReader.NO_TIME;

  /** Creates a sample. The labels must not be null. */
  public Sample {
    Objects.requireNonNull(labels, "labels");
  }

  /** Returns a sample without a timestamp. */
  public static Sample of(Labels labels, double value) {
    return new Sample(labels, value, NO_TIME);
  }

  /** Returns a copy of this sample with the given timestamp, truncated to milliseconds. */
  public Sample at(Instant time) {
    return new Sample(labels, value, time.toEpochMilli());
  }

  /** Returns this sample if it has a timestamp, and otherwise a copy with the given timestamp. */
  public Sample orAt(Instant time) {
    return epochMillis == NO_TIME ? at(time) : this;
  }

  /** Returns the timestamp, or empty if the source did not provide one. */
  public Optional<Instant> time() {
    return epochMillis == NO_TIME
        ? Optional.empty()
        : Optional.of(Instant.ofEpochMilli(epochMillis));
  }

  /** Returns the sample in the Prometheus text format, which {@link SampleText} can parse. */
  @Override
  public String toString() {
    String text = labels + " " + SampleText.number(value);
    return epochMillis == NO_TIME ? text : text + " " + epochMillis;
  }
}
