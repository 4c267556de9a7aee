package dev.panopticon.samples.cli.input;

import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.VisibleText;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.samples.options.CommandException;
import dev.panopticon.samples.options.DurationConverter;
import dev.panopticon.samples.options.SampleFeed;
import dev.panopticon.samples.options.ServerOptions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that select servers or exporters, and the time limit for their answers. */
public final class QueryOptions {
  @Mixin private ServerOptions servers = new ServerOptions();

  @Option(
      names = "--deadline",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description =
          "The time limit for all queries together. Default: the client file's deadline, or 10s.")
  private @Nullable Duration deadline;

  /** Returns the number of sources on the command line. More than one is an error. */
  public int count() {
    return servers.count();
  }

  /** Returns the option that selects the source, to name it in messages. */
  String name() {
    return servers.name();
  }

  /** Returns the addresses of {@code --prometheus}. */
  public List<String> addresses() {
    return servers.addresses();
  }

  /** Returns the declared labels that tell which of several equal servers stored a series. */
  public List<String> replicaLabels() {
    return servers.replicaLabels();
  }

  /** Returns the time limit, if one is given. */
  public Optional<Duration> deadline() {
    return Optional.ofNullable(deadline);
  }

  /** Opens the servers or exporters. */
  public SampleSource open() {
    return openFeed().source();
  }

  /** Opens the servers or exporters, and also returns the time limit that applies to them. */
  SampleFeed openFeed() {
    return servers.open(deadline());
  }

  /** Opens servers that can be queried about the past, which exporters cannot. */
  public PrometheusSource openPrometheus() {
    if (open() instanceof PrometheusSource source) {
      return source;
    }
    throw CommandException.usage(
        "--client: the file names exporters, which have no history",
        "Name servers in it, or use --prometheus.");
  }

  /**
   * Returns advice for when no query was answered.
   *
   * @param cause why the first query failed
   */
  public String adviceWithoutAnswers(String cause) {
    return "no query was answered (%s): check %s, or use a longer --deadline"
        .formatted(VisibleText.of(cause), servers.toCheck());
  }
}
