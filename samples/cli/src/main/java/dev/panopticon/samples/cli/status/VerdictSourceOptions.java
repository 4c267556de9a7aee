package dev.panopticon.samples.cli.status;

import dev.panopticon.core.check.Ids;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.sample.VisibleText;
import dev.panopticon.prometheus.Verdicts;
import dev.panopticon.samples.cli.input.SourceOptions;
import dev.panopticon.samples.options.CommandException;
import dev.panopticon.samples.options.VerdictOptions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that read recorded verdicts instead of samples. */
public final class VerdictSourceOptions {
  @Mixin private VerdictOptions store = new VerdictOptions();

  @Option(
      names = "--cluster",
      paramLabel = "NAME",
      split = ",",
      hideParamSyntax = true,
      description = "The name given to 'export --cluster'; repeatable.")
  private List<String> names = new ArrayList<>();

  /**
   * Returns whether verdicts are to be read.
   *
   * @throws CommandException if only the names of clusters are given
   */
  public boolean isGiven() {
    if (!store.isGiven() && !names.isEmpty()) {
      throw CommandException.usage(
          "--cluster is only for recorded verdicts",
          "Add --verdicts URL, or select samples with 'where' in the cluster file.");
    }
    return store.isGiven();
  }

  /** Opens the store, and returns the function that reads the statuses of clusters from it. */
  Function<List<Cluster>, List<ClusterStatus>> open(SourceOptions source) {
    Verdicts verdicts = source.openVerdicts(store);
    return clusters -> List.copyOf(verdicts.read(byName(clusters)).values());
  }

  private Map<String, Cluster> byName(List<Cluster> clusters) {
    List<String> labels = names.isEmpty() ? clusters.stream().map(Cluster::id).toList() : names;
    if (clusters.size() > 1 && clusters.size() != labels.size()) {
      throw CommandException.usage(
          "--cluster must name as many clusters as there are rule files (%d), named %d"
              .formatted(clusters.size(), labels.size()),
          "Give one name for each file, in their order.");
    }
    Map<String, Cluster> byName = new LinkedHashMap<>();
    for (int i = 0; i < labels.size(); i++) {
      String name = labels.get(i);
      if (name.isBlank()) {
        throw CommandException.usage("--cluster: a name is empty", "Is a shell variable unset?");
      }
      if (byName.put(name, renamed(clusters.get(clusters.size() == 1 ? 0 : i), name)) != null) {
        throw CommandException.usage(
            "two clusters are named '%s'".formatted(VisibleText.of(name)),
            "Use --cluster to give each the name that it was exported with.");
      }
    }
    return byName;
  }

  /** Returns the cluster with the id that is nearest to its name, as all output shows the id. */
  private static Cluster renamed(Cluster cluster, String name) {
    String id = name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "-");
    return id.equals(cluster.id())
        ? cluster
        : ComponentSelection.copy(
            cluster, Ids.isId(id) ? id : cluster.id() + "-" + id, cluster.components());
  }
}
