package dev.panopticon.rules.draft;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.internal.promql.ClusterLabels;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.rules.internal.discovery.ClusterSizes;
import dev.panopticon.rules.internal.discovery.Discoveries;
import dev.panopticon.rules.internal.draft.pack.Catalogue;
import dev.panopticon.rules.internal.draft.part.Draft;
import dev.panopticon.rules.internal.draft.print.FleetText;
import dev.panopticon.rules.internal.draft.site.RefusalException;
import dev.panopticon.rules.internal.draft.steps.Steps;
import dev.panopticon.rules.internal.draft.survey.ServerQueries;
import dev.panopticon.rules.internal.inventory.ClusterCensus;
import dev.panopticon.rules.internal.loader.FleetFile;
import dev.panopticon.rules.internal.loader.LoadedCluster;
import dev.panopticon.rules.internal.words.Ids;
import dev.panopticon.rules.problem.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * A generated cluster file for a server that stores several clusters. It joins a {@link
 * ClusterDraft} of each.
 */
public final class FleetDraft {

  private static final String TARGETS =
      "count by (%s) (up or target_info)".formatted(String.join(", ", ClusterLabels.NAMES));

  private final String id;
  private final String label;
  private final SampleSource source;
  private final Map<String, String> where;
  private final Map<String, ClusterDraft> drafts = new LinkedHashMap<>();
  private final List<String> remarks = new ArrayList<>();

  private FleetDraft(String id, String label, Map<String, String> where, SampleSource source) {
    this.source = source;
    this.id = Ids.of(id);
    this.label = label;
    this.where = Map.copyOf(where);
  }

  /**
   * Surveys each cluster of a server. The result is empty unless most targets have one of the usual
   * labels for a cluster, with several values.
   *
   * @param where the label values that all clusters must have
   * @throws DraftException if a query fails, or there are too many clusters
   */
  public static Optional<FleetDraft> of(String id, SampleSource source, Map<String, String> where)
      throws DraftException {
    try {
      List<Sample> counts =
          Collections.disjoint(where.keySet(), ClusterLabels.NAMES)
              ? new ServerQueries(source, where).ask(TARGETS)
              : List.of();
      for (String label : ClusterLabels.NAMES) {
        Map<String, Long> targets = new TreeMap<>();
        counts.forEach(
            one -> targets.merge(one.labels().value(label), (long) one.value(), Long::sum));
        long unlabelled = Objects.requireNonNullElse(targets.remove(""), 0L);
        if (targets.size() > 1
            && targets.values().stream().mapToLong(Long::longValue).sum() > unlabelled) {
          FleetDraft fleet = new FleetDraft(id, label, where, source);
          // The targets without the label are rated too, as a cluster of their own.
          fleet.survey(
              Stream.concat(targets.keySet().stream(), Stream.of("").filter(none -> unlabelled > 0))
                  .toList(),
              /* mayLack= */ false);
          return Optional.of(fleet);
        }
      }
      return Optional.empty();
    } catch (RefusalException refusal) {
      throw new DraftException(refusal);
    }
  }

  /**
   * Surveys the clusters of an existing file. The result is empty if that is no fleet, or has
   * errors.
   *
   * @throws DraftException if a query fails, or there are too many clusters
   */
  public static Optional<FleetDraft> ofFile(Path clusterFile, SampleSource source)
      throws DraftException {
    FleetFile file = load(clusterFile).orElse(null);
    if (file == null) {
      return Optional.empty();
    }
    try {
      ClusterCensus census = Discoveries.newClusters(file, file.expected(), source);
      if (!census.failure().isEmpty()) {
        throw new RefusalException(
            census.failure(), false, "Check the address, or use a longer --deadline.");
      }
      FleetDraft fleet =
          new FleetDraft("fleet", file.label(), ClusterDraft.whereOf(clusterFile), source);
      fleet.survey(
          Stream.concat(file.expected().stream(), census.values().stream()).toList(),
          /* mayLack= */ true);
      return Optional.of(fleet);
    } catch (RefusalException refusal) {
      throw new DraftException(refusal);
    }
  }

  private static Optional<FleetFile> load(Path file) {
    return Discoveries.loader(new Problems()).load(file, Map.of()).flatMap(LoadedCluster::fleet);
  }

  private void survey(List<String> values, boolean mayLack)
      throws RefusalException, DraftException {
    if (values.size() > FleetFile.MAX_CLUSTERS) {
      throw new RefusalException(
          FleetFile.tooMany(values.size()),
          true,
          "Write a file for each part, in a folder of its own: --where region=NAME");
    }
    Catalogue catalogue = Catalogue.read();
    for (String value : values) {
      Map<String, String> own = new LinkedHashMap<>(where);
      own.put(label, value);
      ServerQueries server = new ServerQueries(source, own);
      try {
        ClusterDraft first = new ClusterDraft(id, server, Steps.run(server, catalogue));
        Cluster loaded =
            Discoveries.loader(new Problems())
                .loadText("cluster.yaml", first.text(), Map.of())
                .orElseThrow(() ->
                    new RefusalException(
                        "its rules would not load",
                        true,
                        "To see why, add --where %s=%s".formatted(label, value)))
                .cluster();
        drafts.put(value, first.fittedTo(loaded, source.fetch(loaded.plan())));
      } catch (RefusalException refusal) {
        String message = FleetFile.idOf(value) + ": " + refusal.getMessage();
        if (!mayLack) {
          throw new RefusalException(
              message, refusal.isAnswered(), refusal.advice().toArray(String[]::new));
        }
        remarks.add(message);
      }
    }
  }

  /** Returns the YAML of the cluster file. */
  public String text() {
    Map<String, Draft> all = new LinkedHashMap<>();
    drafts.forEach((value, one) -> all.put(value, one.draft()));
    return FleetText.file(id, label, where, all);
  }

  /** Returns the {@linkplain ClusterDraft#summary() summary} of each cluster. */
  public List<String> summary() {
    return byCluster((value, draft) -> draft.summary());
  }

  /**
   * Returns the {@linkplain ClusterDraft#comparedWith differences} between each cluster and its
   * rules.
   *
   * @throws java.util.NoSuchElementException if the file has errors, or is no fleet
   */
  public List<String> comparedWith(Path clusterFile) {
    FleetFile file = load(clusterFile).orElseThrow();
    return byCluster((value, draft) ->
        file.cluster(value, new Problems())
            .map(rules -> draft.comparison(rules).lines())
            .orElse(List.of("its rules do not load")));
  }

  /**
   * Returns the text of a file with an entry for each new cluster, and a component for each new
   * job. Nothing is written.
   *
   * @throws java.util.NoSuchElementException if the file has errors, or is no fleet
   * @throws IOException if the file cannot be read as UTF-8
   * @throws DraftException if the layout of the file has no room for further lines
   */
  public String addedTo(Path clusterFile) throws IOException, DraftException {
    FleetFile file = load(clusterFile).orElseThrow();
    String text = Files.readString(clusterFile);
    try {
      for (Map.Entry<String, ClusterDraft> one : drafts.entrySet()) {
        Optional<LoadedCluster> rules = file.cluster(one.getKey(), new Problems());
        List<String> added = new ArrayList<>();
        rules
            .filter(any -> !file.hasEntry(one.getKey()))
            .map(this::smallerSizes)
            .ifPresent(added::addAll);
        rules.ifPresent(own -> added.addAll(one.getValue().comparison(own).added()));
        if (!added.isEmpty() || !file.expected().contains(one.getKey())) {
          text = FleetText.adding(text, one.getKey(), added);
        }
      }
      return text;
    } catch (RefusalException refusal) {
      throw new DraftException(refusal);
    }
  }

  /** With an entry, a cluster is no longer measured, so the entry must say where it is smaller. */
  private List<String> smallerSizes(LoadedCluster rules) {
    return ClusterSizes.of(rules, source).entry(rules);
  }

  private List<String> byCluster(BiFunction<String, ClusterDraft, List<String>> describe) {
    Map<List<String>, List<String>> alike = new LinkedHashMap<>();
    drafts.forEach((value, draft) ->
        alike
            .computeIfAbsent(describe.apply(value, draft), first -> new ArrayList<>())
            .add(FleetFile.idOf(value)));
    alike.remove(List.<String>of());
    List<String> all = new ArrayList<>(remarks);
    alike.forEach((lines, ids) -> {
      all.add(String.join(", ", ids) + ":");
      lines.forEach(line -> all.add("  " + line));
    });
    return all;
  }
}
