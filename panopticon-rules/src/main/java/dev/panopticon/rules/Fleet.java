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
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.watch.Panopticon;
import dev.panopticon.core.watch.Watch;
import dev.panopticon.core.watch.WatchPool;
import dev.panopticon.rules.FleetMemory.State;
import dev.panopticon.rules.internal.discovery.Discoveries;
import dev.panopticon.rules.internal.inventory.ClusterCensus;
import dev.panopticon.rules.internal.loader.FleetFile;
import dev.panopticon.rules.internal.loader.SmallerCluster;
import dev.panopticon.rules.internal.words.Ids;
import java.io.IOException;
import java.nio.file.Path;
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
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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
 * in {@code -fleet}. If the source fails for the watches of all clusters, that one has the
 * incident.
 */
public final class Fleet {

  /** A cluster that joins is rated once all its targets have been scraped, and have rates. */
  private static final Duration FIRST_SCRAPES = Duration.ofMinutes(1);

  private static final Bands NEVER_HEALTHY =
      Bands.healthy(Condition.equalTo(0)).withOtherwise(Rating.UNKNOWN);

  /** The fleet has one of these at a time. The other counts as disabled, so that its alert ends. */
  private static final Set<String> OWN_CHECKS = Set.of("clusters/discovery", "clusters/samples");

  private static final System.Logger LOG = System.getLogger(Fleet.class.getName());

  private final RuleWatch file;
  private final SampleSource source;
  private final Map<String, FleetMember> byValue = new LinkedHashMap<>();
  private final Map<RuleWatch, Watch> watches = new HashMap<>();

  /** The watches that no longer poll, but whose listeners have not taken their last events yet. */
  private final Map<Watch, Cluster> retired = new HashMap<>();

  private final StoreOutage outage = new StoreOutage();
  private final Optional<Path> memory;

  /**
   * The remembered clusters that the store has not shown since the start. They keep their sizes.
   */
  private final Set<String> missed = new HashSet<>();

  /** The cluster that stands for the fleet itself. */
  private final RuleWatch own;

  private volatile Cluster duringOutage;
  private volatile Cluster otherwise;
  private String selection = "";
  private @Nullable FleetMemory saved;
  private boolean isSaveFailing;

  private Fleet(RuleWatch file, SampleSource source, Optional<Path> memory) {
    this.file = Objects.requireNonNull(file, "file");
    this.source = Objects.requireNonNull(source, "source");
    this.memory = memory;
    this.duringOutage = file.cluster();
    this.otherwise = file.cluster();
    this.own = new RuleWatch(file, Map.of(), any -> outage.lasts() ? duringOutage : otherwise);
  }

  /** Returns the fleet of a file, without asking the source yet. The caller closes both. */
  public static Fleet of(RuleWatch file, SampleSource source) {
    return new Fleet(file, source, Optional.empty());
  }

  /**
   * Returns a fleet that still knows its clusters after a restart, even if the store has lost them.
   *
   * @param memory the file in which it keeps them, which is created if necessary. If it cannot be
   *     read or written, a warning is logged
   */
  public static Fleet of(RuleWatch file, SampleSource source, Path memory) {
    return new Fleet(file, source, Optional.of(memory));
  }

  /**
   * Asks the source for new clusters, and returns the rules of all. A cluster has the same object
   * in each call, which follows the changes of the file and need not be closed. One that has left
   * during a restart is returned once more, with rules that end its incidents.
   *
   * @param taken the ids of clusters from other files. A new cluster whose id is taken gets that of
   *     its file as a prefix
   */
  public synchronized List<RuleWatch> clusters(Set<String> taken) {
    FleetFile fleet = file.rules().fleet().orElse(null);
    if (fleet == null) {
      byValue.clear();
      outage.follow(List.of(), /* searchFailed= */ false);
      return List.of(file);
    }
    String now = ParsedQuery.addMatchers(fleet.where(), "up") + " by " + fleet.label();
    byValue.keySet().removeIf(value -> !now.equals(selection) || !fleet.allows(value));
    selection = now;
    Duration ago = byValue.isEmpty() ? Duration.ZERO : FIRST_SCRAPES;
    FleetMemory before = saved == null ? restore(taken) : FleetMemory.NONE;
    String problem = search(fleet, ago, taken);
    if (before.state() == State.STORE_FAILS) {
      outage.begin();
    }
    setOwnRules(problem);

    State ofSearch = problem.isEmpty() ? State.SOUND : State.CLUSTERS_MAY_BE_MISSING;
    State state = outage.lasts() ? State.STORE_FAILS : ofSearch;
    save(
        new FleetMemory(
            selection, state, byValue.values().stream().map(FleetMember::memory).toList()));
    List<RuleWatch> all =
        new ArrayList<>(byValue.values().stream().map(FleetMember::watch).toList());
    if (state != State.SOUND || before.state() != State.SOUND) {
      all.add(own);
    }
    return List.copyOf(all);
  }

  /** Adds the new clusters, and returns why further ones may be missing, or an empty string. */
  private String search(FleetFile fleet, Duration ago, Set<String> taken) {
    missed.retainAll(byValue.keySet());
    fleet.expected().stream().filter(fleet::hasEntry).forEach(missed::remove);
    Set<String> values = new LinkedHashSet<>(byValue.keySet());
    values.removeIf(value -> !fleet.allows(value));
    values.addAll(fleet.expected());
    ClusterCensus census =
        Discoveries.newClusters(
            fleet, values.stream().filter(value -> !missed.contains(value)).toList(), ago, source);
    values.addAll(census.values());
    census.values().forEach(missed::remove);
    values.stream()
        .limit(FleetFile.MAX_CLUSTERS)
        .filter(value -> !byValue.containsKey(value))
        .forEach(value -> add(value, taken));
    outage.follow(
        members(fleet::allows).map(FleetMember::id).toList(), !census.failure().isEmpty());
    if (!outage.lasts() || census.failure().isEmpty()) { // a hanging store must not delay its alert
      FleetMember.measure(members(value -> !missed.contains(value)).toList(), file.rules(), source);
    }
    return problem(fleet, census, values.size());
  }

  private Stream<FleetMember> members(Predicate<String> hasValue) {
    return byValue.entrySet().stream()
        .filter(one -> hasValue.test(one.getKey()))
        .map(Map.Entry::getValue);
  }

  private void setOwnRules(String problem) {
    Cluster like = file.cluster().withId(ownId());
    About recovered = new About("", "It is over: samples arrive again.", "", Map.of());
    otherwise =
        problem.isEmpty()
            ? like.retired().withAbout(recovered)
            : unknown(like, problem).withDisabled(OWN_CHECKS);
    // This query never has a sample, so the source is the cause even if it answers.
    Check samples =
        Check.builder(
                "samples",
                "vector(0) > 0",
                new Voters(List.of(), 1, List.of(), Optional.of(Rating.UNKNOWN), false),
                NEVER_HEALTHY)
            .about(About.titled("Samples of the clusters"))
            .combine(Combination.worst())
            .build();
    Cluster rules =
        Cluster.of(like.id(), Component.builder("clusters").check(samples).build())
            .withLabels(like.labels())
            .withDisabled(OWN_CHECKS)
            .withReviewer((status, same) -> outage.noteReported());
    duringOutage =
        byValue.values().stream().anyMatch(one -> one.watch().cluster().pages())
            ? rules
            : rules.withoutPages();
  }

  private FleetMemory restore(Set<String> taken) {
    FleetMemory before = FleetMemory.NONE;
    try {
      before = memory.isEmpty() ? before : FleetMemory.read(memory.get());
    } catch (IOException unreadable) {
      LOG.log(
          System.Logger.Level.WARNING,
          "%s cannot be read, so clusters that the store has lost are not rated: %s"
              .formatted(memory.orElseThrow(), unreadable));
    }
    saved = before;
    for (FleetMemory.Member one : before.members()) {
      if (before.selection().equals(selection) && !taken.contains(one.id())) {
        byValue.put(one.value(), new FleetMember(file, one, outage));
        missed.add(one.value());
      }
    }
    return before;
  }

  private void save(FleetMemory now) {
    if (memory.isEmpty() || now.equals(saved)) {
      return;
    }
    try {
      now.write(memory.get());
      saved = now;
      isSaveFailing = false;
    } catch (IOException unwritable) {
      LOG.log(
          isSaveFailing ? System.Logger.Level.DEBUG : System.Logger.Level.WARNING,
          "%s cannot be written, so a restart may forget clusters: %s"
              .formatted(memory.get(), unwritable));
      isSaveFailing = true;
    }
  }

  private String ownId() {
    return file.cluster().id() + "-fleet";
  }

  private void add(String value, Set<String> taken) {
    Set<String> ids = new HashSet<>(taken);
    ids.add(ownId());
    byValue.values().forEach(one -> ids.add(one.id()));
    String id = FleetFile.idOf(value);
    String free = ids.contains(id) ? Ids.free(file.cluster().id() + "-" + id, ids) : id;
    byValue.put(
        value,
        new FleetMember(file, new FleetMemory.Member(value, free, SmallerCluster.NONE), outage));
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
   * The listeners of a cluster that was switched off get a last round, which resolves its
   * incidents. Call it regularly, always with the same pool.
   *
   * @param settings sets the interval and the listeners of a new watch
   */
  public synchronized void update(WatchPool pool, UnaryOperator<Panopticon> settings) {
    Map<String, Watch> others = new HashMap<>(pool.watches());
    others.values().removeAll(watches.values());
    List<RuleWatch> current = clusters(others.keySet());
    watches.entrySet().stream()
        .filter(one -> !current.contains(one.getKey()))
        .forEach(one -> end(one.getValue(), one.getKey().cluster()));
    watches.keySet().retainAll(current);
    deliverLastRounds(current);
    pool.addTogether(() ->
        current.forEach(rules ->
            watches.computeIfAbsent(
                rules, any -> settings.apply(Panopticon.of(rules::cluster, source)).start(pool))));
  }

  private void end(Watch watch, Cluster last) {
    if (last.isRetired()) {
      retired.put(watch, last);
    } else {
      watch.close();
    }
  }

  /** Events of a cluster that is back are given up, because they would end its new incidents. */
  private void deliverLastRounds(List<RuleWatch> current) {
    Map.copyOf(retired)
        .forEach((watch, last) -> {
          watch.retire(last);
          if (watch.tracker().state().undelivered().isEmpty()
              || current.stream().anyMatch(one -> one.cluster().id().equals(last.id()))) {
            watch.close();
            retired.remove(watch);
          }
        });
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
                NEVER_HEALTHY)
            .about(About.titled("Discovery of clusters"))
            .combine(Combination.worst())
            .unknownBecause(reason)
            .build();
    return Cluster.of(like.id(), Component.builder("clusters").check(check).build())
        .withLabels(like.labels());
  }
}
