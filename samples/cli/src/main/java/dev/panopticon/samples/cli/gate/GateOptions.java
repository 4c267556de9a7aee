package dev.panopticon.samples.cli.gate;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.insight.Gate;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.samples.cli.input.ReloadedRules;
import dev.panopticon.samples.cli.input.RuleOptions;
import dev.panopticon.samples.cli.input.SourceOptions;
import dev.panopticon.samples.cli.output.Shell;
import dev.panopticon.samples.options.CommandException;
import java.time.Clock;
import java.util.List;
import picocli.CommandLine.Mixin;

/** The options that select the cluster and the source of a gate. */
final class GateOptions {
  @Mixin private RuleOptions rules = new RuleOptions();
  @Mixin private SourceOptions source = new SourceOptions();

  /**
   * Prints the warnings about the rules, and returns the gate. It waits in real time, so saved
   * scrapes are dated by the system clock.
   */
  Gate open(Shell shell) {
    if (rules.count() > 1) {
      throw CommandException.usage(
          "a gate guards one cluster, but %d files are given".formatted(rules.count()),
          "Run the command once for each cluster file, joined with &&.");
    }
    ReloadedRules files = rules.loadWithWarnings();
    Cluster cluster = files.clusters().get(0);
    SampleSource samples = source.openLive(Clock.systemUTC());
    // This comes first, so that a decision is not outdated by the time the command ends.
    if (samples instanceof PrometheusSource) {
      files.compare(List.of(cluster.evaluate(samples)), samples);
    }
    files.warnings().forEach(shell.err()::println);
    return Gate.of(cluster, samples);
  }
}
