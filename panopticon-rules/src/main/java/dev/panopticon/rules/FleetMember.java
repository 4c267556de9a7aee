package dev.panopticon.rules;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.rules.internal.discovery.ClusterSizes;
import dev.panopticon.rules.internal.loader.FleetFile;
import dev.panopticon.rules.internal.loader.LoadedCluster;
import dev.panopticon.rules.internal.loader.SmallerCluster;
import dev.panopticon.rules.problem.Problem;
import dev.panopticon.rules.problem.Problems;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Derives the rules of one cluster of a fleet again whenever the file or its size changes. */
final class FleetMember {
  private final String value;
  private final String id;
  private final RuleWatch watch;
  private final StoreOutage outage;
  private @Nullable RuleWarnings version;
  private @Nullable Cluster cluster;
  private @Nullable Cluster withSourceReported;

  /** Empty if the file has an entry for the cluster. */
  private Optional<ClusterSizes> sizes = Optional.empty();

  private SmallerCluster smaller;

  FleetMember(RuleWatch file, FleetMemory.Member known, StoreOutage outage) {
    this.value = known.value();
    this.id = known.id();
    this.smaller = known.sizes();
    this.outage = outage;
    this.watch = new RuleWatch(file, Map.of(FleetFile.PARAMETER, value), this::in);
  }

  String id() {
    return id;
  }

  synchronized FleetMemory.Member memory() {
    return new FleetMemory.Member(value, id, smaller);
  }

  RuleWatch watch() {
    return watch;
  }

  /** Counts the targets of some clusters together. Their watches do not wait for that. */
  static void measure(Collection<FleetMember> members, RuleWarnings rules, SampleSource source) {
    Map<FleetMember, ClusterSizes> all = new LinkedHashMap<>();
    members.forEach(one -> one.sizesIn(rules).ifPresent(own -> all.put(one, own)));
    ClusterSizes.refresh(List.copyOf(all.values()), source);
    all.forEach((one, own) -> one.resize(own.found()));
  }

  private synchronized Optional<ClusterSizes> sizesIn(RuleWarnings rules) {
    in(rules);
    return sizes;
  }

  private synchronized void resize(SmallerCluster found) {
    if (!found.equals(smaller)) {
      smaller = found;
      cluster = null;
    }
  }

  private synchronized Cluster in(RuleWarnings rules) {
    if (cluster == null || !rules.equals(version)) {
      cluster = load(rules).withId(id).withReviewer((status, source) -> outage.noteCluster(status));
      withSourceReported = null;
      version = rules;
    }
    // With other labels, the alert of the fleet may not reach the people of this cluster.
    if (!outage.isReportedFor(id) || !cluster.labels().equals(rules.cluster().labels())) {
      return cluster;
    }
    if (withSourceReported == null) {
      withSourceReported = cluster.withSourceReported();
    }
    return withSourceReported;
  }

  private Cluster load(RuleWarnings rules) {
    FleetFile fleet = rules.fleet().orElse(null);
    if (fleet == null) {
      return Fleet.unknown(rules.cluster(), "the file is no longer a fleet");
    }
    if (!fleet.allows(value)) {
      sizes = Optional.empty();
      return rules.cluster().retired();
    }
    Problems problems = new Problems();
    LoadedCluster written = fleet.cluster(value, problems).orElse(null);
    if (written == null) {
      return Fleet.unknown(
          rules.cluster(),
          problems.sorted().stream()
              .map(Problem::message)
              .findFirst()
              .orElse("its rules do not load"));
    }
    if (fleet.hasEntry(value)) {
      sizes = Optional.empty();
      return written.cluster();
    }
    if (!rules.equals(version)) {
      sizes = Optional.of(new ClusterSizes(written));
    }
    return fleet.fitted(value, written, smaller).cluster();
  }
}
