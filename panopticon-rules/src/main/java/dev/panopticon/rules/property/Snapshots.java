package dev.panopticon.rules.property;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.insight.WhatIf;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.sample.Snapshot;
import java.util.List;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.SampleReportingFormat;
import net.jqwik.api.Shrinkable;
import net.jqwik.api.ShrinkingDistance;

/**
 * Provides jqwik generators of snapshots (the results of all queries of a cluster), for writing
 * your own property tests. jqwik must be on the class path.
 */
public final class Snapshots {
  private Snapshots() {}

  /**
   * Returns a generator of random snapshots that contain a result for every query of the cluster.
   *
   * <p>The snapshots cover:
   *
   * <ul>
   *   <li>a healthy cluster
   *   <li>faults in one check, in two checks or in all of them
   *   <li>no samples at all
   *   <li>failures of some or all queries
   *   <li>instances that do not report, report twice or are not expected
   *   <li>samples that belong to no instance
   * </ul>
   *
   * <p>Values are at, close to and sometimes far from the thresholds in the conditions of the
   * checks. They include NaN and the infinities. The metric {@code up} is always 0 or 1. Queries
   * that select the same series get the same samples for those series.
   *
   * <p>A condition written in Java has a description. If that is an expression such as {@code value
   * < 0.9}, the thresholds are read from it. Otherwise, a few small numbers are tried.
   *
   * <p>When a test fails, jqwik shrinks the snapshot towards a healthy one. It then prints the
   * samples in the Prometheus text format. Results that differ from those of a healthy cluster come
   * first.
   */
  @SuppressWarnings("exports") // modules with jqwik properties require jqwik themselves
  public static Arbitrary<Snapshot> of(Cluster cluster) {
    SnapshotGenerator generator = new SnapshotGenerator(SimulatedCluster.of(cluster));
    return Arbitraries.fromGenerator(random -> new ShrinkableSnapshot(generator.generate(random)));
  }

  /**
   * Returns a generator of failure scenarios that are based on the query results of a healthy
   * cluster. Each scenario changes these results:
   *
   * <ul>
   *   <li>Some hosts fail, from none up to just over half of them. Their samples are removed, as by
   *       {@link WhatIf#without}.
   *   <li>Values are set to a threshold of a check, close to one, or up to ten times higher or
   *       lower. In about half of the scenarios, this hits many or all instances of a check at
   *       once.
   *   <li>Requests fail, slow down or stop.
   * </ul>
   *
   * <p>To choose the check, the values or the number of failed hosts, use {@link Incidents}.
   *
   * <p>When a test fails, jqwik undoes as many changes as it can and reports the rest. For example,
   * {@code without: [node1, node2]} means that the failure of these two hosts is enough.
   *
   * @param recording the query results of the healthy cluster, taken from a server, from saved
   *     samples or from {@link dev.panopticon.rules.trial.RuleTest#snapshot a rule test}
   * @throws IllegalArgumentException if a check is unknown or critical in the recording
   */
  @SuppressWarnings("exports") // modules with jqwik properties require jqwik themselves
  public static Arbitrary<Incident> near(Cluster cluster, Snapshot recording) {
    return Incidents.near(cluster, recording).arbitrary();
  }

  /** An incident that jqwik shrinks towards the healthy recording. */
  record ShrinkableIncident(IncidentDraft draft) implements Shrinkable<Incident> {
    @Override
    public Incident value() {
      return draft.incident();
    }

    @Override
    public Stream<Shrinkable<Incident>> shrink() {
      return draft.shrink().map(ShrinkableIncident::new);
    }

    @Override
    public ShrinkingDistance distance() {
      return ShrinkingDistance.of(draft.size(), draft.excess());
    }
  }

  /** A snapshot that jqwik shrinks towards the one of a healthy cluster. */
  private record ShrinkableSnapshot(Simulation simulation) implements Shrinkable<Snapshot> {
    @Override
    public Snapshot value() {
      return simulation.snapshot();
    }

    @Override
    public Stream<Shrinkable<Snapshot>> shrink() {
      return simulation.shrink().map(ShrinkableSnapshot::new);
    }

    @Override
    public ShrinkingDistance distance() {
      return ShrinkingDistance.of(simulation.distance());
    }
  }

  /**
   * Makes jqwik print a failing snapshot in the Prometheus text format, limited to the first 40
   * lines, and a failing incident as a rule test with its explanation. jqwik finds this class by
   * itself, so tests do not need to use it.
   */
  @SuppressWarnings("exports") // only jqwik uses it
  public static final class ReportingFormat implements SampleReportingFormat {
    private static final int MAX_LINES = 40;

    /**
     * Creates the formatter for failing snapshots and incidents. Tests do not call this
     * constructor; jqwik does, through the service loader.
     */
    public ReportingFormat() {}

    @Override
    public boolean appliesTo(Object value) {
      return value instanceof Snapshot || value instanceof Incident;
    }

    @Override
    public Object report(Object value) {
      if (value instanceof Incident incident) {
        return SampleReportingFormat.plainLabel("\n" + incident.explain());
      }
      List<String> lines = SnapshotEdits.print((Snapshot) value).lines().toList();
      int more = lines.size() - MAX_LINES;
      String text = String.join("\n", lines.subList(0, Math.min(lines.size(), MAX_LINES)));
      return SampleReportingFormat.plainLabel(
          "\n" + text + (more > 0 ? "\n# and " + Text.count(more, "more line") : ""));
    }
  }
}
