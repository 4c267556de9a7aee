package dev.panopticon.core.check;

import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.internal.text.Durations;
import dev.panopticon.core.sample.Sample;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Finds samples that are older than {@code max-age}, or of unknown age. */
final class StaleSamples {
  /** The tolerated clock skew. A sample that is further in the future has an unknown age. */
  static final Duration MAX_CLOCK_SKEW = Duration.ofSeconds(10);

  private final Instant now;

  StaleSamples(Instant now) {
    this.now = now;
  }

  /** Returns the samples, with NaN as the value of those that are too old or of unknown age. */
  List<Sample> usable(List<Sample> samples, Input input) {
    return input.maxAge().isEmpty()
        ? samples
        : samples.stream()
            .map(sample -> isUsable(sample, input) ? sample : withoutNumber(sample))
            .toList();
  }

  /**
   * Replaces the value with NaN. Dropping the sample would let the others decide its voter's vote.
   */
  static Sample withoutNumber(Sample sample) {
    return new Sample(sample.labels(), Double.NaN, sample.epochMillis());
  }

  /** Returns whether a sample is known to be older than {@code max-age}. */
  boolean isTooOld(Sample sample, Input input) {
    return input.maxAge().isPresent()
        && sample.epochMillis() != Sample.NO_TIME
        && age(sample).compareTo(input.maxAge().get()) > 0;
  }

  private Duration age(Sample sample) {
    return Duration.between(Instant.ofEpochMilli(sample.epochMillis()), now);
  }

  private boolean isUsable(Sample sample, Input input) {
    return problem(sample, input).isEmpty();
  }

  /** Returns the problem of the first sample with an unacceptable age, or an empty string. */
  String problem(List<Sample> samples, Input input) {
    return samples.stream()
        .map(sample -> problem(sample, input))
        .filter(problem -> !problem.isEmpty())
        .findFirst()
        .orElse("");
  }

  private String problem(Sample sample, Input input) {
    if (input.maxAge().isEmpty()) {
      return "";
    }
    if (sample.epochMillis() == Sample.NO_TIME) {
      return "of unknown age";
    }
    Duration maxAge = input.maxAge().get();
    Duration age = age(sample);
    if (age.compareTo(maxAge) > 0) {
      return "%s old, at most %s".formatted(rounded(age), Durations.print(maxAge));
    }
    return age.negated().compareTo(MAX_CLOCK_SKEW) > 0
        ? "of unknown age: its time is %s ahead".formatted(rounded(age.negated()))
        : "";
  }

  /** Formats whole seconds, rounded up so that an age never looks equal to the limit it exceeds. */
  private static String rounded(Duration span) {
    return Durations.print(Duration.ofSeconds(span.plusMillis(999).toSeconds()));
  }
}
