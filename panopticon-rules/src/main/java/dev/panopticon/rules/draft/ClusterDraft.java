package dev.panopticon.rules.draft;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.internal.discovery.Discoveries;
import dev.panopticon.rules.internal.draft.compare.DraftComparison;
import dev.panopticon.rules.internal.draft.measure.Fitting;
import dev.panopticon.rules.internal.draft.measure.FoundParts;
import dev.panopticon.rules.internal.draft.measure.Measure;
import dev.panopticon.rules.internal.draft.pack.Catalogue;
import dev.panopticon.rules.internal.draft.part.Draft;
import dev.panopticon.rules.internal.draft.print.DraftSummary;
import dev.panopticon.rules.internal.draft.print.DraftText;
import dev.panopticon.rules.internal.draft.print.Insertion;
import dev.panopticon.rules.internal.draft.site.RefusalException;
import dev.panopticon.rules.internal.draft.steps.Steps;
import dev.panopticon.rules.internal.draft.survey.ServerQueries;
import dev.panopticon.rules.internal.loader.LoadedCluster;
import dev.panopticon.rules.internal.words.Ids;
import dev.panopticon.rules.problem.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A generated cluster file for the jobs that a Prometheus server scrapes or receives, meant as a
 * starting point for editing. Each system or service becomes one component, which extends the
 * {@linkplain RulePack packs} that recognize its metrics. The request counters of other jobs are
 * found by their shape. The file also has the dependencies that the metrics show, and the stacks
 * within which others are guessed. Services in a service graph or mesh are not listed one by one.
 * They get one template (a family), which generates a component for each service that exists at the
 * time of a poll.
 */
public final class ClusterDraft {
  private final String cluster;
  private final ServerQueries server;
  private final Draft draft;

  ClusterDraft(String cluster, ServerQueries server, Draft draft) {
    this.cluster = cluster;
    this.server = server;
    this.draft = draft;
  }

  /**
   * Queries a server for its jobs, targets and metrics, and creates a draft from them.
   *
   * @param cluster the id to give the cluster; it is converted to lowercase words joined by hyphens
   * @param source a Prometheus server, or another source that evaluates PromQL
   * @param where the label values that select this cluster's series on a server that holds several
   *     clusters; otherwise an empty map
   * @throws DraftException if a query fails, the server has no targets, or the selected targets
   *     belong to more than one cluster, for which there is {@link FleetDraft}
   */
  public static ClusterDraft of(String cluster, SampleSource source, Map<String, String> where)
      throws DraftException {
    try {
      ServerQueries server = new ServerQueries(source, where);
      return new ClusterDraft(Ids.of(cluster), server, Steps.run(server, Catalogue.read()));
    } catch (RefusalException refusal) {
      throw new DraftException(refusal);
    }
  }

  /**
   * Returns the labels to which the {@code where} of a cluster file gives a single value. A draft
   * that is compared with the file, or added to it, should be made for these. The result is empty
   * if the file does not load.
   */
  public static Map<String, String> whereOf(Path clusterFile) {
    Map<String, String> where = new LinkedHashMap<>();
    Discoveries.loader(new Problems()).load(clusterFile, Map.of()).stream()
        .flatMap(loaded -> loaded.where().stream())
        .filter(matcher -> matcher.values().size() == 1)
        .forEach(matcher -> where.put(matcher.label(), matcher.values().get(0)));
    return where;
  }

  /**
   * Returns a copy of this draft that is adjusted to the data on the server. To get the arguments,
   * load the {@link #text()} of this draft as a cluster and run its queries.
   *
   * <p>The copy disables checks that need a metric the server has not had during the last day. If
   * all checks of a rule file named {@code *-trends.yaml} lack their metrics, the copy omits that
   * file. It raises the latency limit of a service that was slower than that on the last day. If
   * the server does not answer a query for that, the text and the summary say what is left out.
   *
   * @param loaded the cluster loaded from the text of this draft
   * @param snapshot the server's results for the queries of that cluster
   * @throws DraftException if a query fails
   */
  public ClusterDraft fittedTo(Cluster loaded, Snapshot snapshot) throws DraftException {
    try {
      Draft fitted =
          draft.following().isPresent()
              ? fittedToWorkloads(loaded)
              : Fitting.apply(server, draft, loaded, snapshot);
      return new ClusterDraft(cluster, server, EvenQuorums.accept(cluster, fitted, loaded));
    } catch (RefusalException refusal) {
      throw new DraftException(refusal);
    }
  }

  /**
   * Compares an existing cluster file with what the server scrapes now, and describes the
   * differences for the user: YAML to paste for new jobs, instance counts that differ, and jobs
   * that no longer have targets.
   *
   * <p>A component uses a {@linkplain RulePack rule pack} by naming it under the key {@code
   * extends}. If the file does not use that key yet, the result also proposes the packs and
   * dependencies that the file lacks.
   *
   * @return the lines to print; empty if there are no differences
   * @throws IllegalArgumentException if the file has errors
   */
  public List<String> comparedWith(Path clusterFile) {
    return comparison(clusterFile).lines();
  }

  /**
   * Returns the text of a cluster file with a component added for each new job. No line is changed
   * or removed, so {@link #comparedWith} may still find differences. Nothing is written.
   *
   * @throws IllegalArgumentException if the file has errors
   * @throws IOException if the file cannot be read as UTF-8
   * @throws DraftException if the layout of the file has no room for further lines
   */
  public String addedTo(Path clusterFile) throws IOException, DraftException {
    List<String> added = comparison(clusterFile).added();
    String text = Files.readString(clusterFile);
    try {
      return added.isEmpty() ? text : Insertion.into(text, added);
    } catch (RefusalException refusal) {
      throw new DraftException(refusal);
    }
  }

  /**
   * The checks of workloads only exist after a discovery. A part that it does not rate is written
   * out instead. Only then is the file loaded again, to rate the checks of that part.
   */
  private Draft fittedToWorkloads(Cluster loaded) throws RefusalException {
    Cluster found = loaded.discover(server.source());
    Draft complete = FoundParts.complete(draft, found);
    if (draft.parts().stream().anyMatch(one -> draft.follows(one) && !complete.follows(one))) {
      String text = DraftText.file(cluster, complete);
      found =
          Discoveries.loader(new Problems())
              .loadText("cluster.yaml", text, Map.of())
              .map(one -> one.cluster().discover(server.source()))
              .orElse(found);
    }
    return Fitting.apply(server, complete, found, server.source().fetch(found.plan()));
  }

  private DraftComparison comparison(Path clusterFile) {
    LoadedCluster loaded =
        Discoveries.loader(new Problems())
            .load(clusterFile, Map.of())
            .orElseThrow(
                () -> new IllegalArgumentException("the file must load, was " + clusterFile));
    return comparison(loaded);
  }

  DraftComparison comparison(LoadedCluster loaded) {
    return new DraftComparison(
        draft,
        Discoveries.discover(loaded, server.source()),
        (job, metrics) -> Measure.lacksAll(server, job, metrics));
  }

  /** Returns the YAML of the cluster file, with comments that explain what to edit. */
  public String text() {
    return DraftText.file(cluster, draft);
  }

  /**
   * Returns a summary for the user, with one line per job, or on a large site per pack: the rule
   * packs that cover it, its number of targets, and the targets that are down. The last lines say
   * what is not rated, if anything: the checks for which {@link #fittedTo} found no metrics, and
   * the jobs without request metrics.
   */
  public List<String> summary() {
    return DraftSummary.of(draft);
  }

  Draft draft() {
    return draft;
  }
}
