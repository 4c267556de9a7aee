package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.internal.promql.LabelMatcher;
import dev.panopticon.rules.internal.loader.source.ClusterSource;
import dev.panopticon.rules.internal.loader.source.SourceFiles;
import dev.panopticon.rules.internal.mapping.MappingReader;
import dev.panopticon.rules.internal.schema.Level;
import dev.panopticon.rules.internal.words.Ids;
import dev.panopticon.rules.internal.yaml.Node.Entry;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Problems;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * A cluster file with the key {@code fleet}. Its files are parsed once, and all its clusters share
 * them. Thread-safe.
 */
public final class FleetFile {

  /** The most clusters of one fleet. */
  public static final int MAX_CLUSTERS = 200;

  /** The parameter with which a caller selects one cluster. */
  public static final String PARAMETER = "cluster";

  static final String KEY = "fleet";
  static final String CLUSTERS = "clusters";

  private final Scalar label;
  private final List<LabelMatcher> where;
  private final ClusterSource shared;
  private final BiFunction<ClusterSource, Problems, Optional<LoadedCluster>> reader;
  private final Map<String, ClusterSource> named = new LinkedHashMap<>();
  private final Set<String> disabled = new TreeSet<>();
  private final Set<String> quiet = new HashSet<>();

  FleetFile(
      Scalar label,
      List<LabelMatcher> where,
      ClusterSource shared,
      BiFunction<ClusterSource, Problems, Optional<LoadedCluster>> reader) {
    this.label = label;
    this.where = where;
    this.shared = shared;
    this.reader = reader;
  }

  /**
   * Reads what the file says about single clusters, and reports its mistakes. Only the loader calls
   * this, once.
   */
  void readClusters(ClusterFiles base, SourceFiles files, Problems problems) {
    Mapping clusters = new MappingReader(base.keys(), problems).section(CLUSTERS);
    for (Entry entry : clusters) {
      Mapping own =
          entry.value() instanceof Scalar text && WhereReader.isNothing(text)
              ? Mapping.empty(text.place())
              : new MappingReader(clusters, problems).section(entry.name());
      MappingReader fields = new MappingReader(own, problems).allowing(Level.MEMBER);
      if (!fields.flag("pages", true)) {
        quiet.add(entry.name());
      }
      if (!fields.flag("enabled", true)) {
        disabled.add(entry.name());
      } else if (allows(entry.name()) && !problems.hasErrors()) {
        if (named.size() == MAX_CLUSTERS) {
          problems.end(entry.key().place(), tooMany(clusters.keys().size()));
        }
        Mapping changes = own.without("pages").without("enabled");
        ClusterFiles changed = base.changedBy(changes);
        files.budget().reset();
        named.put(
            entry.name(),
            own.has("components")
                ? new Includes(changed, files, problems).read()
                : shared.withRoot(changed.keys()));
        if (!changes.keys().isEmpty()) {
          var _ = cluster(entry.name(), problems);
        }
      }
    }
  }

  /** Returns the refusal of a fleet that is too large. */
  public static String tooMany(int clusters) {
    return "a fleet has at most %d clusters, this one has %d; divide them among several processes with 'where'"
        .formatted(MAX_CLUSTERS, clusters);
  }

  /** Returns the id for the cluster with a value of the label. */
  public static String idOf(String value) {
    return value.isEmpty()
        ? "unlabelled"
        : Ids.of(value.matches("(?s)[A-Za-z].*") ? value : "cluster-" + value);
  }

  /** Returns the label that tells the clusters apart. */
  public String label() {
    return LabelNames.of(label);
  }

  /** Returns the matchers that all clusters share. */
  public List<LabelMatcher> where() {
    return where;
  }

  /** Returns the clusters that the file names, which are rated even if the store has lost them. */
  public List<String> expected() {
    return Stream.concat(named.keySet().stream(), ofLabel().flatMap(one -> one.values().stream()))
        .filter(this::allows)
        .distinct()
        .toList();
  }

  /** Returns the clusters that the file switches off. */
  public Set<String> disabled() {
    return Set.copyOf(disabled);
  }

  /** Returns whether a value of the label may be a cluster of this fleet. */
  public boolean allows(String value) {
    return !disabled.contains(value) && ofLabel().allMatch(one -> one.allows(value));
  }

  private Stream<LabelMatcher> ofLabel() {
    return where.stream().filter(one -> one.label().equals(label()));
  }

  /** Returns the rules of one cluster, or nothing if the problems say why not. */
  public Optional<LoadedCluster> cluster(String value, Problems problems) {
    return read(value, named.getOrDefault(value, shared), problems);
  }

  /** Returns the shared rules with smaller sizes, or unchanged if they do not allow those. */
  public LoadedCluster fitted(String value, LoadedCluster rules, SmallerCluster sizes) {
    return sizes.targets().isEmpty()
        ? rules
        : read(value, sizes.applyTo(shared, rules), new Problems()).orElse(rules);
  }

  /** Returns whether a cluster has an entry, so that its written sizes are meant for it. */
  public boolean hasEntry(String value) {
    return named.containsKey(value);
  }

  private Optional<LoadedCluster> read(String value, ClusterSource source, Problems problems) {
    Place place = label.place();
    Mapping root =
        source
            .root()
            .without(KEY)
            .without(CLUSTERS)
            .with(Scalar.of("cluster", place), Scalar.of(idOf(value), place))
            .with(
                Scalar.of(WhereReader.KEY, place),
                source
                    .root()
                    .section(WhereReader.KEY)
                    .with(label, new Scalar(value, false, Scalar.of(value, place).layout())));
    // A shared title would not tell the clusters apart.
    boolean hasOwnTitle = !root.flow("title").equals(shared.root().flow("title"));
    try {
      return reader
          .apply(source.withRoot(hasOwnTitle ? root : root.without("title")), problems)
          .map(one ->
              quiet.contains(value)
                  ? one.with(one.cluster().withoutPages(), Optional.empty())
                  : one);
    } catch (Problems.Ended limitExceeded) {
      return Optional.empty();
    }
  }
}
