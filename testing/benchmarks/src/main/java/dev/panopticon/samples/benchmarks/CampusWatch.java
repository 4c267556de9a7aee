package dev.panopticon.samples.benchmarks;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.prometheus.SourceClock;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.draft.ClusterDraft;
import dev.panopticon.rules.draft.DraftException;
import dev.panopticon.samples.lab.UndatedRelay;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Takes one step on the recorded campus for each line of input, and prints its result in one line.
 * The first step writes the rules as {@code init} does, and each further one is a poll. After
 * {@link #RESTART}, that poll is the first of a new watch.
 */
public final class CampusWatch {
  static final Instant CALM = Instant.parse("2026-12-31T14:03:00Z");
  static final char RESTART = 'r';

  private CampusWatch() {}

  /**
   * Runs until its input ends.
   *
   * @param args the address of a Prometheus with the recording, and optionally a file for the
   *     rules. If that exists, it takes the place of {@code init}
   */
  public static void main(String[] args) throws IOException, DraftException {
    run(URI.create(args[0]), Stream.of(args).skip(1).findFirst().map(Path::of), System.out);
  }

  private static void run(URI server, Optional<Path> file, PrintStream out)
      throws IOException, DraftException {
    if (System.in.read() < 0) {
      return;
    }
    String rules =
        file.filter(Files::exists).isPresent() ? Files.readString(file.get()) : init(server);
    if (file.isPresent()) {
      Files.writeString(file.get(), rules);
    }
    out.println(rules.lines().toList());
    Cluster cluster = load(rules);
    int input;
    do {
      try (SimulatedWatch watch = new SimulatedWatch(cluster, server, CALM)) {
        for (input = System.in.read(); input >= 0 && input != RESTART; input = System.in.read()) {
          out.println(watch.round(1).explain().lines().toList());
        }
      }
    } while (input == RESTART);
  }

  private static String init(URI server) throws IOException, DraftException {
    try (UndatedRelay relay = new UndatedRelay(server);
        PrometheusSource source =
            SourceClock.set(
                PrometheusSource.at(relay.uri()).withDeadline(ExportCost.PATIENCE), () -> CALM)) {
      ClusterDraft first = ClusterDraft.of("campus", source, Map.of());
      Cluster loaded = load(first.text());
      return first.fittedTo(loaded, source.fetch(loaded.plan())).text();
    }
  }

  private static Cluster load(String rules) throws IOException {
    try (TempFolder folder = TempFolder.create()) {
      return RuleFiles.load(Files.writeString(folder.path().resolve("cluster.yaml"), rules));
    }
  }
}
