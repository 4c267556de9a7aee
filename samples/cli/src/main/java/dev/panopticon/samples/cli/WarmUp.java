package dev.panopticon.samples.cli;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.samples.cli.output.Colours;
import dev.panopticon.samples.cli.status.StatusText;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * Rates a tiny cluster on a second processor, while the first parses the command line.
 *
 * <p>Much of a short run goes into loading classes and linking lambdas. The command finds that done
 * when it reaches the same code. It never waits for the result, which is discarded.
 */
final class WarmUp {
  private static final String RULES = "classpath:dev/panopticon/samples/cli/warm-up.yml";

  private WarmUp() {}

  /** Starts a thread, if the launcher asks for it and there is a processor to spare. */
  static void start() {
    if (Boolean.getBoolean("panopticon.warm-up")
        && Runtime.getRuntime().availableProcessors() > 1) {
      Thread thread = new Thread(WarmUp::rate, "panopticon-warm-up");
      thread.setDaemon(true);
      // If memory runs out, for example, it is for the command to say so.
      thread.setUncaughtExceptionHandler((self, thrown) -> {});
      thread.start();
    }
  }

  /** Loads and lints the rules, and returns the text of a status with a fault. */
  static String rate() {
    Cluster cluster = RuleFiles.load(RULES, Map.of(), warning -> {});
    List<Sample> samples = List.of(sample("up"), sample("used_bytes"), sample("size_bytes"));
    Snapshot snapshot = RecordedSamples.of(samples, Instant.EPOCH).fetch(cluster.queries());
    return StatusText.brief(cluster.evaluate(snapshot), Colours.OFF);
  }

  private static Sample sample(String metric) {
    return new Sample(Labels.of(metric).with("job", "store").with("instance", "a"), 1, 0);
  }
}
