package dev.panopticon.samples.statuspage;

import dev.panopticon.core.check.Ids;
import dev.panopticon.rules.RuleWatch;
import dev.panopticon.samples.options.CommandException;
import dev.panopticon.samples.options.DurationConverter;
import dev.panopticon.samples.options.SampleFeed;
import dev.panopticon.samples.options.SampleFiles;
import dev.panopticon.samples.options.ServerOptions;
import dev.panopticon.samples.options.VerdictOptions;
import dev.panopticon.samples.statuspage.live.LiveCluster;
import dev.panopticon.samples.statuspage.live.SharedVerdicts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that select the source of samples: servers, exporters or recorded files. */
final class SourceOptions {
  private static final String SOURCE = "--source";
  private static final String CLIENT = "client.yaml";
  private static final String SERVER = "PROMETHEUS_URL";

  @Mixin private ServerOptions servers = new ServerOptions();

  @Option(
      names = "--deadline",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description =
          "The time limit for all queries together. Default: the client file's deadline, or 10s.")
  private @Nullable Duration deadline;

  @Option(
      names = "--samples",
      paramLabel = "DIR|FILE",
      description = "Recorded samples, which are read again in each round.")
  private @Nullable Path samples;

  @Option(
      names = SOURCE,
      paramLabel = "CLUSTER=SOURCE",
      description =
          "The source of samples for one cluster, instead of the shared source: a Prometheus URL, a"
              + " client file (*.yaml, *.yml) or recorded samples. Repeatable.")
  private List<String> sources = new ArrayList<>();

  @Mixin private VerdictOptions verdicts = new VerdictOptions();

  /**
   * The opened sources: those of single clusters, that of all others, and the store of verdicts.
   */
  record Sources(
      Map<String, SampleFeed> own, Optional<SampleFeed> common, Optional<SampleFeed> store) {
    /** Gives each cluster its source. */
    List<LiveCluster.Plan> plans(Map<Path, RuleWatch> rules, Duration interval, Clock clock) {
      List<String> ids = rules.values().stream().map(watch -> watch.cluster().id()).toList();
      for (String id : own.keySet()) {
        if (!ids.contains(id)) {
          throw CommandException.usage(
              "%s: there is no cluster '%s'".formatted(SOURCE, id),
              "Use one of: " + String.join(", ", ids));
        }
      }
      if (store.isPresent() && rules.values().stream().anyMatch(RuleWatch::isFleet)) {
        throw CommandException.usage(
            "--verdicts cannot show a fleet",
            "Select one of its clusters with --set cluster=NAME.");
      }
      Optional<SharedVerdicts> shared =
          store.map(feed -> new SharedVerdicts(feed, List.copyOf(rules.values()), interval));
      List<LiveCluster.Plan> plans = new ArrayList<>();
      rules.forEach((file, watch) ->
          plans.add(
              new LiveCluster.Plan(
                  file, watch, feed(watch.cluster().id()), interval, clock, shared)));
      return plans;
    }

    private SampleFeed feed(String id) {
      return Optional.ofNullable(own.get(id))
          .or(() -> common)
          .or(() -> store)
          .orElseThrow(() ->
              CommandException.usage(
                  "the cluster '%s' has no source of samples".formatted(id),
                  "Add %s %s=URL, or --prometheus URL for all others.".formatted(SOURCE, id)));
    }
  }

  /** Returns whether the ratings come from exported rules. */
  boolean hasVerdicts() {
    return verdicts.isGiven();
  }

  /** Opens the sources of some cluster files. */
  Sources open(List<Path> files, Clock clock) {
    int count = servers.count() + (samples == null ? 0 : 1);
    if (count > 1) {
      throw CommandException.usage(
          "--samples, --prometheus and --client cannot be combined", "Use only one of them.");
    }
    if (count == 0 && sources.isEmpty() && !verdicts.isGiven()) {
      return new Sources(Map.of(), Optional.of(openDefault(files)), Optional.empty());
    }
    return new Sources(
        openOwn(clock),
        count == 0 ? Optional.empty() : Optional.of(openCommon(clock)),
        verdicts.isGiven() ? Optional.of(verdicts.open(deadline())) : Optional.empty());
  }

  /** Opens the client file next to the cluster files, or else the server of the environment. */
  private SampleFeed openDefault(List<Path> files) {
    List<Path> clients =
        files.stream().map(file -> file.resolveSibling(CLIENT)).distinct().toList();
    String server = System.getenv().getOrDefault(SERVER, "");
    List<String> labels = servers.replicaLabels();
    if (clients.size() == 1 && Files.exists(clients.get(0))) {
      return servers.withMergingOption(
          ServerOptions.openClient(CLIENT, clients.get(0), deadline(), labels));
    }
    if (server.isEmpty() || clients.stream().anyMatch(Files::exists)) {
      throw CommandException.usage(
          "no source of samples is given",
          "Add --prometheus URL, --client FILE or --samples DIR|FILE.");
    }
    return servers.withMergingOption(
        ServerOptions.openServers(SERVER, List.of(server), deadline(), labels));
  }

  private Optional<Duration> deadline() {
    return Optional.ofNullable(deadline);
  }

  private SampleFeed openCommon(Clock clock) {
    return samples == null ? servers.open(deadline()) : openFiles("--samples", samples, clock);
  }

  private Map<String, SampleFeed> openOwn(Clock clock) {
    Map<String, SampleFeed> own = new LinkedHashMap<>();
    for (String source : sources) {
      String[] parts = source.split("=", 2);
      if (parts.length < 2 || !Ids.isId(parts[0]) || parts[1].isEmpty()) {
        // The value is not repeated, as it may have a password.
        throw CommandException.usage(
            SOURCE + " must be CLUSTER=SOURCE", "For example: --source shop=http://localhost:9090");
      }
      if (own.put(parts[0], servers.withMergingOption(openOne(parts[1], clock))) != null) {
        throw CommandException.usage(
            "%s is given twice for '%s'".formatted(SOURCE, parts[0]),
            "To use several replicas, list them in a client file.");
      }
    }
    return own;
  }

  private SampleFeed openOne(String source, Clock clock) {
    if (isAddress(source)) {
      return ServerOptions.openServers(
          SOURCE, List.of(source), deadline(), servers.replicaLabels());
    }
    return isClientFile(source)
        ? ServerOptions.openClient(SOURCE, Path.of(source), deadline(), servers.replicaLabels())
        : openFiles(SOURCE, Path.of(source), clock);
  }

  private static boolean isAddress(String value) {
    return value.contains("://") || value.matches("[^/]+:[0-9]+(/.*)?");
  }

  /** Returns whether the value of an option names a client file. */
  static boolean isClientFile(String value) {
    return !isAddress(value) && (value.endsWith(".yaml") || value.endsWith(".yml"));
  }

  private SampleFeed openFiles(String option, Path path, Clock clock) {
    return SampleFeed.ofFiles(
        SampleFiles.live(option, path, clock).withReplicaLabels(servers.replicaLabels()));
  }
}
