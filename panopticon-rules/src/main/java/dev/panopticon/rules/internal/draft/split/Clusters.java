package dev.panopticon.rules.internal.draft.split;

import dev.panopticon.core.internal.text.PodNames;
import dev.panopticon.rules.internal.draft.site.Membership;
import dev.panopticon.rules.internal.draft.split.TiedTargets.Standing;
import dev.panopticon.rules.internal.inventory.Ending;
import dev.panopticon.rules.internal.inventory.Job;
import dev.panopticon.rules.internal.inventory.Target;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Splits a job that has several clusters of one system, by what its instances have said within a
 * day. A failover or a dead master therefore changes nothing. Labels and host names only divide the
 * instances that name no other target, and only if the sizes that they report bear that out.
 */
public final class Clusters {
  private static final String INSTANCE = "instance";

  private Clusters() {}

  /**
   * Returns all targets, each in the part of its job to which it belongs.
   *
   * @param statements what each instance says, by its job and instance
   */
  public static List<Target> split(
      List<Target> all, Map<List<String>, List<Membership>> statements) {
    Function<Target, List<Membership>> said =
        one -> statements.getOrDefault(Target.key(one.labels()), List.of());
    return SharedJobs.splitEach(
        all,
        targets ->
            Target.values(targets, Target::instance).size() < targets.size()
                    || targets.stream().map(said).allMatch(List::isEmpty)
                ? targets
                : inParts(clusters(TiedTargets.of(targets, said))));
  }

  /**
   * Asks for a label for each job that, after the split, has more members than any of them counts.
   */
  public static List<String> warnings(
      List<Target> split, Map<List<String>, List<Membership>> statements) {
    List<String> warnings = new ArrayList<>();
    for (List<Target> job :
        Target.byJob(
            split.stream()
                .filter(one -> one.isCurrent() && statements.containsKey(Target.key(one.labels())))
                .toList())) {
      List<TiedTargets> tied =
          TiedTargets.of(job, one -> statements.getOrDefault(Target.key(one.labels()), List.of()));
      if (with(tied, Standing.COUNTING).size() > 1 && job.size() >= 2 * size(tied)) {
        warnings.add(
            job.get(0).job().title()
                + " seems to have several clusters; give their targets a label that tells them apart, and run init --force");
      }
    }
    return warnings;
  }

  private static List<List<Target>> clusters(List<TiedTargets> tied) {
    List<TiedTargets> apart = new ArrayList<>(with(tied, Standing.COMPLETE));
    // A primary may not know its replicas, unless it shows that they belong to another one.
    if (with(tied, Standing.FOLLOWING).isEmpty()
        || tied.stream().anyMatch(one -> one.size() > one.targets().size())) {
      apart.addAll(with(tied, Standing.SINGLE));
    }
    List<List<Target>> clusters = new ArrayList<>();
    apart.forEach(one -> clusters.add(new ArrayList<>(one.targets())));
    List<TiedTargets> rest = new ArrayList<>(tied);
    rest.removeAll(apart);
    List<TiedTargets> unplaced = new ArrayList<>();
    for (List<TiedTargets> group : guess(rest)) {
      if (size(group) > 0) {
        clusters.add(TiedTargets.targets(group));
      } else {
        unplaced.addAll(group);
      }
    }
    if (clusters.stream().filter(Clusters::isPresent).count() < 2) {
      return List.of(TiedTargets.targets(tied));
    }
    List<Target> others = new ArrayList<>();
    for (TiedTargets one : unplaced) {
      List<List<Target>> alike =
          clusters.stream().filter(cluster -> stem(cluster).equals(stem(one.targets()))).toList();
      (alike.size() == 1 ? alike.get(0) : others).addAll(one.targets());
    }
    return Stream.concat(clusters.stream(), Stream.of(others).filter(one -> !one.isEmpty()))
        .toList();
  }

  private static List<TiedTargets> with(List<TiedTargets> tied, Standing standing) {
    return tied.stream().filter(one -> one.standing() == standing).toList();
  }

  private static int size(List<TiedTargets> group) {
    return group.stream().mapToInt(TiedTargets::size).max().orElse(0);
  }

  private static boolean isPresent(List<Target> cluster) {
    return cluster.stream().anyMatch(one -> one.state() != Target.State.GONE);
  }

  /** Divides by host name, or else in the only other way that fits the sizes, or not at all. */
  private static Collection<List<TiedTargets>> guess(List<TiedTargets> rest) {
    Stream<Function<TiedTargets, String>> byLabel =
        labels(TiedTargets.targets(rest)).stream()
            .map(label -> one -> one.targets().get(0).labels().value(label));
    Stream<Function<TiedTargets, String>> byOthers =
        Stream.of(
            one -> one.targets().get(0).address().port(), one -> Integer.toString(one.size()));
    List<Collection<List<TiedTargets>>> ways =
        Stream.concat(byLabel, byOthers).flatMap(key -> divided(rest, key).stream()).toList();
    boolean isOneWay = ways.stream().map(Set::copyOf).distinct().count() == 1;
    return divided(rest, one -> stem(one.targets())).orElse(isOneWay ? ways.get(0) : List.of(rest));
  }

  private static Optional<Collection<List<TiedTargets>>> divided(
      List<TiedTargets> rest, Function<TiedTargets, String> key) {
    Collection<List<TiedTargets>> groups =
        rest.stream()
            .collect(Collectors.groupingBy(key, TreeMap::new, Collectors.toList()))
            .values();
    boolean fits =
        groups.stream().filter(group -> size(group) > 0).count() > 1
            && groups.stream()
                .allMatch(group ->
                    size(group) == 0
                        ? with(group, Standing.FOLLOWING).isEmpty()
                        : TiedTargets.targets(group).size() >= size(group));
    return fits ? Optional.of(groups) : Optional.empty();
  }

  private static List<String> labels(List<Target> targets) {
    return targets.stream()
        .flatMap(one -> one.labels().asMap().keySet().stream())
        .filter(label -> !label.equals(INSTANCE))
        .distinct()
        .sorted()
        .toList();
  }

  private static String host(Target target) {
    return target.isPod() ? target.pod() : target.address().shortName();
  }

  /** Returns the first host without its number and its role: orders-db for orders-db-replica2. */
  private static String stem(List<Target> targets) {
    Target first = targets.get(0);
    String name = first.workloadName().isEmpty() ? host(first) : first.workloadName();
    return Ending.STANDBY.strip(
        Ending.ROLE.strip(name.replaceFirst("(-primary)?[-.]?[0-9]*$", "")));
  }

  private static List<Target> inParts(List<List<Target>> clusters) {
    if (clusters.size() == 1) {
      return clusters.get(0);
    }
    List<Target> all = clusters.stream().flatMap(List::stream).toList();
    Optional<String> pods =
        PodNames.LABELS.stream()
            .filter(label -> all.stream().noneMatch(one -> one.labels().value(label).isEmpty()))
            .findFirst();
    // Any label may tell single servers apart, so only that of larger clusters selects new members.
    Optional<String> own =
        labels(all).stream()
            .filter(any -> pods.isEmpty() && clusters.stream().allMatch(one -> one.size() > 1))
            .filter(label -> areDistinct(clusters, one -> common(one, label)))
            .findFirst();
    Function<List<Target>, String> name =
        Stream.<Function<List<Target>, String>>of(
                one -> own.map(label -> common(one, label)).orElse(""),
                one -> one.size() > 1 || pods.isPresent() ? stem(one) : host(one.get(0)),
                one -> host(one.get(0)))
            .filter(names -> areDistinct(clusters, names))
            .findFirst()
            .orElse(one -> one.get(0).address().text());
    String label = pods.or(() -> own).orElse(INSTANCE);
    List<Target> split = new ArrayList<>();
    for (List<Target> cluster : clusters) {
      Job job = cluster.get(0).job();
      String title = name.apply(cluster);
      List<String> values =
          Target.values(
              cluster, pods.isPresent() ? Target::podPattern : one -> one.labels().value(label));
      Job part =
          job.selecting(
              title.matches("\\p{L}.*") ? title : job.name() + "-" + title, Map.of(label, values));
      cluster.forEach(one -> split.add(one.in(part)));
    }
    return split;
  }

  private static String common(List<Target> cluster, String label) {
    return Target.common(cluster, one -> one.labels().value(label)).orElse("");
  }

  private static boolean areDistinct(
      List<List<Target>> clusters, Function<List<Target>, String> value) {
    return clusters.stream().map(value).filter(one -> !one.isEmpty()).distinct().count()
        == clusters.size();
  }
}
