package dev.panopticon.samples.options;

import dev.panopticon.core.sample.ReplicaLabels;
import dev.panopticon.core.sample.VisibleText;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.prometheus.access.ClientFile;
import dev.panopticon.prometheus.access.ClientFileException;
import dev.panopticon.prometheus.access.ServerAddress;
import dev.panopticon.prometheus.scrape.ScrapeSource;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that select live samples: Prometheus servers, or exporters to scrape. */
public final class ServerOptions {
  private static final String PROMETHEUS = "--prometheus";
  private static final Duration DEFAULT_DEADLINE = Duration.ofSeconds(10);

  @Option(
      names = PROMETHEUS,
      paramLabel = "URL",
      description =
          "A server with the Prometheus HTTP API. Repeat it for replicas to fail over to.")
  private List<String> prometheus = new ArrayList<>();

  @Option(
      names = "--client",
      paramLabel = "FILE",
      description = "A client file, which lists servers or exporters and their credentials.")
  private @Nullable Path client;

  @Option(
      names = "--replica-label",
      paramLabel = "NAME",
      description =
          "A label that distinguishes server replicas, in addition to replica and"
              + " prometheus_replica.")
  private List<String> replicaLabels = new ArrayList<>();

  @Option(
      names = "--no-query-merging",
      description = "Sends each query separately, as it is written.")
  private boolean sendsQueriesAsWritten;

  /**
   * Returns the labels that tell which of several equal servers stored a series.
   *
   * @throws CommandException if one is no name of a label
   */
  public List<String> replicaLabels() {
    try {
      var _ = ReplicaLabels.known().with(replicaLabels);
      return replicaLabels;
    } catch (IllegalArgumentException bad) {
      throw CommandException.usage(
          "--replica-label: " + bad.getMessage(), "For example: --replica-label monitor");
    }
  }

  /**
   * Returns the addresses of {@code --prometheus}, each with its scheme.
   *
   * @throws CommandException if an address is not a valid URL
   */
  public List<String> addresses() {
    return urls(PROMETHEUS, prometheus).stream().map(URI::toString).toList();
  }

  /** Returns the number of sources on the command line. More than one is an error. */
  public int count() {
    return (prometheus.isEmpty() ? 0 : 1) + (client == null ? 0 : 1);
  }

  /** Returns the option that is used, to name it in messages. */
  public String name() {
    return client == null ? PROMETHEUS : "--client";
  }

  /** Names the address or client file that the user should check if no server responds. */
  public String toCheck() {
    return client == null ? "the address " + String.join(" and ", addresses()) : "the client file";
  }

  /**
   * Opens the servers or exporters.
   *
   * @param deadline the time limit of a fetch; if empty, that of the client file, or 10 seconds
   * @throws CommandException if an address or the client file is wrong
   */
  public SampleFeed open(Optional<Duration> deadline) {
    List<String> labels = replicaLabels();
    return withMergingOption(
        client == null
            ? openServers(PROMETHEUS, prometheus, deadline, labels)
            : openClient("--client", client, deadline, labels));
  }

  /** Applies {@code --no-query-merging} to a feed. Only Prometheus servers get merged queries. */
  public SampleFeed withMergingOption(SampleFeed feed) {
    return sendsQueriesAsWritten && feed.source() instanceof PrometheusSource source
        ? new SampleFeed(source.withQueryMerging(false), feed.server(), feed.deadline())
        : feed;
  }

  /** Opens the servers that an option names. */
  public static SampleFeed openServers(
      String option, List<String> servers, Optional<Duration> given, List<String> labels) {
    Duration deadline = given.orElse(DEFAULT_DEADLINE);
    try {
      List<URI> addresses = urls(option, servers);
      URI[] others = addresses.subList(1, addresses.size()).toArray(URI[]::new);
      return new SampleFeed(
          PrometheusSource.at(addresses.get(0), others)
              .withDeadline(deadline)
              .withReplicaLabels(labels),
          Optional.of(addresses.get(0)),
          deadline);
    } catch (IllegalArgumentException bad) {
      throw wrongAddress(option, String.valueOf(bad.getMessage()));
    }
  }

  private static List<URI> urls(String option, List<String> servers) {
    try {
      List<URI> addresses = new ArrayList<>();
      for (String address : servers) {
        addresses.add(ServerAddress.parse(address));
      }
      return addresses;
    } catch (URISyntaxException bad) {
      // Its message would repeat the address, and with it a password.
      throw wrongAddress(option, "not a URL: " + bad.getReason());
    }
  }

  private static CommandException wrongAddress(String option, String cause) {
    return CommandException.usage(
        option + ": " + cause, "For example: " + option + " http://localhost:9090");
  }

  /** Opens the client file that an option names. */
  public static SampleFeed openClient(
      String option, Path path, Optional<Duration> given, List<String> labels) {
    try {
      ClientFile file = ClientFile.read(path);
      if (file.servers().isEmpty() && !labels.isEmpty()) {
        throw CommandException.usage(
            "--replica-label is only for stored samples",
            "Remove it, as exporters are scraped here.");
      }
      Duration deadline = given.orElse(file.deadline());
      return file.servers().isEmpty()
          ? new SampleFeed(
              ScrapeSource.from(file).withDeadline(deadline), Optional.empty(), deadline)
          : new SampleFeed(
              PrometheusSource.from(file).withDeadline(deadline).withReplicaLabels(labels),
              Optional.of(file.servers().get(0)),
              deadline);
    } catch (ClientFileException bad) {
      throw new CommandException(
          ExitCode.USAGE,
          option + ": the client file cannot be used",
          bad.problems().stream().map(VisibleText::of).toList());
    }
  }
}
