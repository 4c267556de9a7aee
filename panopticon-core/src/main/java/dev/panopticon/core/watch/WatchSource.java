package dev.panopticon.core.watch;

import dev.panopticon.core.check.NodeMaintenance;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.IntStream;

/** The source that a watch polls. It returns samples, or statuses that were rated elsewhere. */
sealed interface WatchSource {
  /** Returns one reading for each request, in the same order. May block and throw. */
  List<Reading> read(List<Request> requests);

  /** Returns this source for the first round of several clusters; see {@link FirstFetches}. */
  default WatchSource forFirstRound(BooleanSupplier hasTime) {
    return this;
  }

  /** Returns an object that is the same for all watches that should be read in one call. */
  Object batchKey();

  /**
   * The request of one cluster in a round.
   *
   * @param rules the current rules
   * @param previous the cluster of the last round, with the components that were discovered
   * @param maintenance the maintenance windows of nodes
   * @param isFirst whether the watch has had no round yet
   */
  record Request(
      Cluster rules, Cluster previous, List<NodeMaintenance> maintenance, boolean isFirst) {}

  /** Discovers the members of families, and then fetches the samples. */
  record Samples(SampleSource source) implements WatchSource {
    @Override
    public List<Reading> read(List<Request> requests) {
      List<Cluster> clusters =
          JointDiscovery.of(
              requests.stream().map(Request::rules).toList(),
              requests.stream().map(Request::previous).toList(),
              source);
      List<Snapshot> snapshots = fetch(clusters.stream().map(Cluster::plan).toList());
      return IntStream.range(0, requests.size())
          .mapToObj(
              i -> Reading.of(clusters.get(i), snapshots.get(i), requests.get(i).maintenance()))
          .toList();
    }

    @Override
    public WatchSource forFirstRound(BooleanSupplier hasTime) {
      return new Samples(new FirstFetches(source, hasTime));
    }

    private List<Snapshot> fetch(List<? extends Collection<Query>> queries) {
      return queries.size() == 1
          ? Collections.singletonList(source.fetch(queries.get(0)))
          : source.fetchEach(queries);
    }

    @Override
    public Object batchKey() {
      return source.mergesQueries() ? source : new Object();
    }
  }

  /** Asks a function for the status of each cluster. */
  record Statuses(Function<Cluster, ClusterStatus> source) implements WatchSource {
    @Override
    public List<Reading> read(List<Request> requests) {
      return requests.stream().map(request -> Reading.of(source.apply(request.rules()))).toList();
    }

    @Override
    public Object batchKey() {
      return new Object();
    }
  }
}
