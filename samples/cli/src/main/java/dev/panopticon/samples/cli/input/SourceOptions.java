package dev.panopticon.samples.cli.input;

import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.prometheus.Verdicts;
import dev.panopticon.samples.options.CommandException;
import dev.panopticon.samples.options.DurationConverter;
import dev.panopticon.samples.options.SampleFeed;
import dev.panopticon.samples.options.SampleFiles;
import dev.panopticon.samples.options.VerdictOptions;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that select the source of samples: recorded files, servers or exporters. */
public final class SourceOptions {
  private static final String SAMPLES = "--samples";

  @Option(
      names = SAMPLES,
      paramLabel = "DIR|FILE",
      description = "Recorded samples: a folder with JOB/INSTANCE.prom files, or one file.")
  private @Nullable Path samples;

  @Option(
      names = "--max-age",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description =
          "Rates older data as unknown. At most 24h. Default: no limit for recorded samples, 2m for verdicts.")
  private @Nullable Duration maxAge;

  @Mixin private QueryOptions queries = new QueryOptions();

  /** Returns whether a source is given. */
  public boolean isGiven() {
    return count() > 0;
  }

  private int count() {
    return (samples == null ? 0 : 1) + queries.count();
  }

  /** Opens the source for a single fetch. */
  public SampleSource open(Clock clock) {
    return openFeed(clock).source();
  }

  /** Opens the source for a single fetch, and also returns its time limit. */
  public SampleFeed openFeed(Clock clock) {
    requireOne();
    return samples == null
        ? queries.openFeed()
        : new SampleFeed(
            withMaxAge(SampleFiles.once(SAMPLES, samples, clock, queries.replicaLabels()), clock),
            Optional.empty(),
            Duration.ZERO);
  }

  /** Opens the source for repeated fetches, which read recorded samples again. */
  public SampleSource openLive(Clock clock) {
    requireOne();
    if (samples == null) {
      return queries.open();
    }
    SampleFiles files =
        maxAge == null
            ? SampleFiles.live(SAMPLES, samples, clock)
            : SampleFiles.liveWithFileTimes(SAMPLES, samples, clock);
    return withMaxAge(files.withReplicaLabels(queries.replicaLabels()), clock);
  }

  /** Opens a store of verdicts, which takes the place of samples. */
  public Verdicts openVerdicts(VerdictOptions store) {
    if (isGiven()) {
      throw CommandException.usage(
          "--verdicts and %s cannot be combined"
              .formatted(samples == null ? queries.name() : SAMPLES),
          "Use only one of them. For credentials, give the client file to --verdicts.");
    }
    if (!queries.replicaLabels().isEmpty()) {
      throw CommandException.usage(
          "--replica-label is not for recorded verdicts",
          "Remove it: the worst rating of all rulers counts, whatever their labels are.");
    }
    Verdicts verdicts = Verdicts.of(store.open(queries.deadline()).source());
    return maxAge == null ? verdicts : verdicts.withMaxAge(maxAge);
  }

  private SampleSource withMaxAge(SampleSource recorded, Clock clock) {
    return maxAge == null ? recorded : new MaxAgeSource(recorded, maxAge, clock);
  }

  private void requireOne() {
    if (count() > 1) {
      throw CommandException.usage(
          "--samples, --prometheus and --client cannot be combined", "Use only one of them.");
    }
    if (maxAge != null && samples == null) {
      throw CommandException.usage(
          "--max-age is only for recorded samples",
          "Remove it, as servers return current samples, or add --samples DIR|FILE.");
    }
    if (count() == 0) {
      throw CommandException.usage(
          "no source of samples is given",
          "Add --samples DIR|FILE, --prometheus URL or --client FILE.");
    }
  }

  /** Returns advice for when all queries were answered, and none has a sample. */
  public String adviceWithoutSamples() {
    return "no query returned a sample: run 'panopticon check' with the same rules and %s to see why"
        .formatted(samples == null ? queries.name() : SAMPLES);
  }

  /** Returns advice for when servers answered no query, for this cause; empty for files. */
  public Optional<String> adviceWithoutAnswers(String cause) {
    return samples == null ? Optional.of(queries.adviceWithoutAnswers(cause)) : Optional.empty();
  }
}
