package dev.panopticon.samples.quickstart;

import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.watch.Panopticon;
import dev.panopticon.core.watch.Watch;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.rules.RuleFiles;
import java.nio.file.Path;
import java.util.logging.Logger;

/** Logs each cause as it begins, changes and ends. Arguments: RULES PROMETHEUS-URL */
public final class Causes {
  /** Runs until the thread is interrupted. */
  public static void main(String... args) throws InterruptedException {
    Logger log = Logger.getLogger("causes");
    try (PrometheusSource source = PrometheusSource.at(args[1]);
        Watch watch = Panopticon.of(RuleFiles.load(Path.of(args[0])), source).start()) {
      watch.onCause(event -> {
        Cause cause = event.cause();
        log.info(event.kind() + ": " + cause.sentence());
        log.info(cause.change() + " " + cause.firstStep());
      });
      Thread.sleep(Long.MAX_VALUE);
    }
  }
}
