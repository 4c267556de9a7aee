package dev.panopticon.rules;

import dev.panopticon.core.check.About;
import dev.panopticon.core.check.Bands;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Condition;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.internal.promql.ClusterLabels;
import dev.panopticon.core.internal.promql.LabelMatcher;
import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.watch.Panopticon;
import dev.panopticon.core.watch.Watch;
import dev.panopticon.core.watch.WatchPool;
import dev.panopticon.rules.internal.discovery.Discoveries;
import dev.panopticon.rules.internal.inventory.ClusterCensus;
import dev.panopticon.rules.internal.loader.FleetFile;
import dev.panopticon.rules.internal.words.Ids;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Follows the clusters of a rule file with the key {@code fleet}: one for each value of a label.
 * Any other file is a fleet of one. Thread-safe.
 *
 * <pre>{@code
 * Fleet fleet = Fleet.of(RuleFiles.watch(Path.of("cluster.yaml")), source);
 * timer.scheduleWithFixedDelay(
 *     () -> fleet.update(pool, each -> each.onIncident(pager)), 0, 15, TimeUnit.SECONDS);
 * }</pre>
 *
 * <p>A cluster that was found stays until the file leaves it out, so that its loss is an outage.
 * While clusters may be missing, there is a further one that is unknown and says why. Its id ends
 * in {@code -fleet}.
 */
public final class Fleet {

  /** A cluster that joins is rated once all its targets have been scraped, and have rates. */
  private static final Duration FIRST_SCRAPES = Duration.ofMinutes(1);

  private final RuleWatch file;
  private final SampleSource source;
  private final Map<String, FleetMember> byValue = new LinkedHashMap<>();
  private final Map<RuleWatch, Watch> watches = new HashMap<>();
  private final RuleWatch doubtful;
  private volatile Cluster doubt;
  private List<Object> selection = List.of();

  private Fleet(RuleWatch file, SampleSource source) {
    this.file = file;
    this.source = source;
    this.doubt = file.cluster();
    this.doubtful = new RuleWatch(file, Map.of(), any -> doubt);
  }

  /** Returns the fleet of a file, without asking the source yet. The caller closes both. */
  public static Fleet of(RuleWatch file, SampleSource source) {
    return new Fleet(
        Objects.requireNonNull(file, "file"), Objects.requireNonNull(source, "source"));
  }

  /**
   * Asks the source for new clusters, and returns the rules of all. A cluster has the same object
   * in each call, which follows the changes of the file and need not be closed.
   *
   * @param taken the ids of clusters from other files. A new cluster whose id is taken gets that of
   *     its file as a prefix
   */
  public synchronized List<RuleWatch> clusters(Set<String> taken) {
    FleetFile fleet = file.rules().fleet().orElse(null);
    if (fleet == null) {
      byValue.clear();
      return List.of(file);
    }
    List<Object> now = List.of(fleet.label(), fleet.where());
    byValue.keySet().removeIf(value -> !now.equals(selection) || !fleet.allows(value));
    selection = now;
    Set<String> values = new LinkedHashSet<>(byValue.keySet());
    values.addAll(fleet.expected());
    ClusterCensus census =
        Discoveries.newClusters(
            fleet, values, byValue.isEmpty() ? Duration.ZERO : FIRST_SCRAPES, source);
    values.addAll(census.values());
    values.stream()
        .limit(FleetFile.MAX_CLUSTERS)
        .filter(value -> !byValue.containsKey(value))
        .forEach(value -> add(value, taken));
    FleetMember.measure(byValue.values(), file.rules(), source);
    List<RuleWatch> all =
        new ArrayList<>(byValue.values().stream().map(FleetMember::watch).toList());
    String problem = problem(fleet, census, values.size());
    if (!problem.isEmpty()) {
      doubt = unknown(file.cluster().withId(ownId()), problem);
      all.add(doubtful);
    }
    return List.copyOf(all);
  }

  private String ownId() {
    return file.cluster().id() + "-fleet";
  }

  private void add(String value, Set<String> taken) {
    Set<String> ids = new HashSet<>(taken);
    ids.add(ownId());
    byValue.values().forEach(one -> ids.add(one.id()));
    String id = FleetFile.idOf(value);
    byValue.put(
        value,
        new FleetMember(
            file, value, ids.contains(id) ? Ids.free(file.cluster().id() + "-" + id, ids) : id));
  }

  private static String problem(FleetFile fleet, ClusterCensus census, int clusters) {
    if (clusters > FleetFile.MAX_CLUSTERS) {
      return FleetFile.tooMany(clusters);
    }
    if (!census.failure().isEmpty()) {
      return "the search for further clusters failed: " + census.failure();
    }
    return clusters > 0
        ? ""
        : "no target has the label '%s'; correct 'fleet' or 'where'".formatted(fleet.label());
  }

  /**
   * Starts a watch in the pool for each new cluster, and closes those that the file now leaves out.
   * Call it regularly, always with the same pool.
   *
   * @param settings sets the interval and the listeners of a new watch
   */
  public synchronized void update(WatchPool pool, UnaryOperator<Panopticon> settings) {
    Map<String, Watch> others = new HashMap<>(pool.watches());
    others.values().removeAll(watches.values());
    List<RuleWatch> current = clusters(others.keySet());
    watches.entrySet().stream()
        .filter(one -> !current.contains(one.getKey()))
        .forEach(one -> one.getValue().close());
    watches.keySet().retainAll(current);
    pool.addTogether(
        () ->
            current.forEach(
                rules ->
                    watches.computeIfAbsent(
                        rules,
                        any -> settings.apply(Panopticon.of(rules::cluster, source)).start(pool))));
  }

  /**
   * Returns the clusters of a store that none of some files selects. The source is only asked if
   * all files have {@code ignored-jobs}, and select their clusters by the same usual label.
   */
  public static List<String> unselected(List<RuleWatch> files, SampleSource source) {
    for (String label : ClusterLabels.NAMES) {
      List<LabelMatcher> selected =
          files.stream()
              .flatMap(one -> one.rules().site().stream())
              .filter(one -> one.label().equals(label))
              .toList();
      if (!files.isEmpty() && selected.size() == files.size()) {
        return ClusterCensus.take(
                label,
                List.of(),
                selected.stream().flatMap(one -> one.values().stream()).toList(),
                Duration.ofMinutes(5),
                Duration.ZERO,
                source)
            .values();
      }
    }
    return List.of();
  }

  /** Returns a cluster with the id and the labels of another, which is unknown for a reason. */
  static Cluster unknown(Cluster like, String reason) {
    Check check =
        Check.builder(
                "discovery",
                "label_replace(vector(1), \"fleet\", \"clusters\", \"\", \"\")",
                new Voters(List.of("fleet"), 0, List.of(), Optional.of(Rating.UNKNOWN), true),
                Bands.healthy(Condition.equalTo(0)).withOtherwise(Rating.UNKNOWN))
            .about(About.titled("Discovery of clusters"))
            .combine(Combination.worst())
            .unknownBecause(reason)
            .build();
    return Cluster.of(like.id(), Component.builder("clusters").check(check).build())
        .withLabels(like.labels());
  }
}
