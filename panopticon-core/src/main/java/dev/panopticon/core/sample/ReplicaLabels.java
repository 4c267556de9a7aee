package dev.panopticon.core.sample;

import dev.panopticon.core.internal.text.Names;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The names of the labels that may identify which Prometheus replica stored a series. Replicas are
 * identically configured servers that scrape the same targets. Immutable.
 *
 * <p>{@code prometheus_replica} and {@code replica} are recognized by default. Exporters use these
 * names too, so they are treated as replica labels only if two {@code up} series differ in nothing
 * else. A label that is declared with {@link #with} is always treated as a replica label.
 */
public final class ReplicaLabels {
  private static final List<String> KNOWN = List.of("prometheus_replica", "replica");

  /** A server that is further behind than this is ignored. */
  private static final long MAX_LAG_MILLIS = Duration.ofMinutes(1).toMillis();

  private final Set<String> declared;
  private final Set<String> names;

  private ReplicaLabels(Collection<String> declared) {
    this.declared = new TreeSet<>(declared);
    this.names = new TreeSet<>(declared);
    names.addAll(KNOWN);
  }

  /** Returns the default labels, {@code prometheus_replica} and {@code replica}. */
  public static ReplicaLabels known() {
    return new ReplicaLabels(List.of());
  }

  /**
   * Returns a copy in which the given labels are also declared as replica labels.
   *
   * @throws IllegalArgumentException if a name is empty, or has spaces, quotes, commas, brackets or
   *     {@code =}
   */
  public ReplicaLabels with(Collection<String> more) {
    for (String label : more) {
      if (!Names.isPlausibleLabel(label) || label.contains(" ")) {
        throw new IllegalArgumentException(
            "a replica label must be a label name such as replica or k8s.pod.name, was \"%s\""
                .formatted(label));
      }
    }
    Set<String> all = new TreeSet<>(declared);
    all.addAll(more);
    return new ReplicaLabels(all);
  }

  /**
   * Returns the names of all labels that may identify a Prometheus replica, sorted. These are
   * {@code prometheus_replica}, {@code replica} and the names that were passed to {@link #with}.
   */
  public Set<String> names() {
    return Collections.unmodifiableSet(names);
  }

  /**
   * Returns the names of the labels that always identify a Prometheus replica, sorted. These are
   * the names that were passed to {@link #with}.
   */
  public Set<String> declared() {
    return Collections.unmodifiableSet(declared);
  }

  /**
   * Returns the replicas in a recording. Without {@code up}, a label that is not declared counts
   * only if each series has it, and differs from another series in it alone.
   */
  Found find(Collection<Sample> samples) {
    if (samples.stream().allMatch(sample -> replica(sample).equals(Labels.none()))) {
      return Found.NONE;
    }
    List<Sample> ups = samples.stream().filter(s -> s.labels().metric().equals("up")).toList();
    Collection<Set<Labels>> copies = copies(ups.isEmpty() ? samples : ups);
    boolean isCopied =
        copies.stream().allMatch(each -> each.size() > 1 && !each.contains(Labels.none()));
    Set<String> counting = new TreeSet<>(declared);
    if (isCopied || !ups.isEmpty()) {
      copies.forEach(each -> counting.addAll(differing(each)));
    }
    Set<Labels> replicas = new HashSet<>();
    for (Set<Labels> each : copies) {
      Set<Labels> apart =
          each.stream().map(copy -> copy.only(counting)).collect(Collectors.toSet());
      replicas.addAll(apart.size() > 1 ? apart : Set.of());
    }
    for (Sample sample : samples) {
      if (!sample.labels().only(declared).equals(Labels.none())) {
        replicas.add(sample.labels().only(counting));
      }
    }
    replicas.remove(Labels.none());
    Map<Labels, Long> newest = new HashMap<>();
    ups.forEach(up -> newest.merge(up.labels().only(counting), up.epochMillis(), Math::max));
    return Found.of(replicas, newest);
  }

  private Labels replica(Sample sample) {
    return sample.labels().only(names);
  }

  /** Groups series that differ only in replica labels, and returns those labels for each group. */
  private Collection<Set<Labels>> copies(Collection<Sample> samples) {
    Map<Labels, Set<Labels>> copies = new HashMap<>();
    for (Sample sample : samples) {
      Labels series = sample.labels().without(names);
      copies.computeIfAbsent(series, key -> new HashSet<>()).add(replica(sample));
    }
    return copies.values();
  }

  private List<String> differing(Set<Labels> copies) {
    return names.stream()
        .filter(name -> copies.stream().map(copy -> copy.value(name)).distinct().count() > 1)
        .toList();
  }

  /**
   * The Prometheus replicas that were found in a set of samples, split into current and late ones.
   * A replica is late if it is more than a minute behind another replica. The newest {@code up}
   * sample of each replica is used for this comparison.
   *
   * @param current the replicas that are up to date; their samples are rated
   * @param late the replicas that are behind; their samples are ignored
   */
  public record Found(Replicas current, Replicas late) {
    static final Found NONE = new Found(Replicas.none(), Replicas.none());

    /**
     * Splits Prometheus replicas into current and late ones. A replica is late if it is more than a
     * minute behind another replica.
     *
     * @param replicas the identifying labels of each replica, such as {@code {replica="a"}}
     * @param newest the time of each replica's newest {@code up} sample, in milliseconds since the
     *     epoch; a replica without an entry counts as current
     */
    public static Found of(Collection<Labels> replicas, Map<Labels, Long> newest) {
      long latest =
          replicas.stream()
              .mapToLong(replica -> newest.getOrDefault(replica, Sample.NO_TIME))
              .max()
              .orElse(Sample.NO_TIME);
      Map<Boolean, List<Labels>> byLateness =
          replicas.stream()
              .collect(
                  Collectors.partitioningBy(
                      replica -> isLate(newest.getOrDefault(replica, Sample.NO_TIME), latest)));
      return new Found(
          Replicas.of(byLateness.getOrDefault(false, List.of())),
          Replicas.of(byLateness.getOrDefault(true, List.of())));
    }

    private static boolean isLate(long time, long latest) {
      return time != Sample.NO_TIME && latest - time > MAX_LAG_MILLIS;
    }

    /**
     * Returns the identifying labels of every Prometheus replica, such as {@code {replica="a"}}.
     * Replicas that have fallen behind the others are included.
     */
    public List<Labels> all() {
      return Stream.of(current, late).flatMap(replicas -> replicas.all().stream()).toList();
    }

    /**
     * Returns the given samples without those from late Prometheus replicas. A replica is late if
     * it is more than a minute behind another replica.
     */
    public List<Sample> current(List<Sample> samples) {
      return late.all().isEmpty()
          ? samples
          : samples.stream()
              .filter(sample -> late.of(sample.labels()).equals(Labels.none()))
              .toList();
    }

    /**
     * Returns one message that names the Prometheus replicas that are ignored for being more than a
     * minute behind. Returns an empty list if no replica is that far behind.
     */
    public List<String> remarks() {
      return late.all().isEmpty()
          ? List.of()
          : List.of(
              "left out, because its samples are more than a minute behind: %s".formatted(late));
    }
  }
}
