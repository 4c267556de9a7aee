package dev.panopticon.samples.cli.input;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.rules.Fleet;
import dev.panopticon.rules.RuleFilesException;
import dev.panopticon.rules.RuleWatch;
import dev.panopticon.rules.explain.EffectiveRules;
import dev.panopticon.rules.problem.Problem;
import dev.panopticon.rules.problem.ProblemText;
import dev.panopticon.samples.options.RuleProblems;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Clusters whose rule files are reloaded when they change. Not thread-safe. */
public final class ReloadedRules implements AutoCloseable {
  private static final int MAX_NAMED = 10;
  private static final String CHANGED = "the rule files have changed, and are now in effect";

  private final List<RuleWatch> watches;
  private List<Cluster> clusters;
  private final Map<RuleWatch, Fleet> fleets = new HashMap<>();
  private List<RuleWatch> rated = List.of();
  private boolean isChanged;
  private List<Cluster> compared = List.of();
  private List<Problem> ofSource = List.of();

  ReloadedRules(List<RuleWatch> watches) {
    this.watches = List.copyOf(watches);
    this.clusters = current();
  }

  /** Returns the clusters of the last valid files, always in the same order. */
  public List<Cluster> clusters() {
    List<Cluster> now = current();
    isChanged = !now.equals(clusters);
    clusters = now;
    return now;
  }

  /**
   * Returns the clusters of the last valid files, with those that a source has in place of each
   * fleet.
   */
  public List<Cluster> clusters(SampleSource source) {
    var _ = clusters(); // notes a change
    Set<String> taken = new HashSet<>();
    watches.stream().filter(one -> !one.isFleet()).forEach(one -> taken.add(one.cluster().id()));
    List<RuleWatch> all = new ArrayList<>();
    for (RuleWatch file : watches) {
      all.addAll(fleets.computeIfAbsent(file, any -> Fleet.of(file, source)).clusters(taken));
      all.forEach(one -> taken.add(one.cluster().id()));
    }
    rated = all;
    return all.stream().map(RuleWatch::cluster).toList();
  }

  /**
   * Returns the effective rules of one of the {@linkplain #clusters(SampleSource) last clusters}.
   */
  public EffectiveRules explain(int place, SampleSource source) {
    try {
      return rated.get(place).explainLoaded(source);
    } catch (RuleFilesException bad) {
      throw RuleProblems.toException(bad.problems());
    }
  }

  /** Returns a line that names the clusters of a store which no file selects. */
  public Optional<String> unselected(SampleSource source) {
    List<String> names = Fleet.unselected(watches, source);
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "no file selects the %s %s; one with the key 'fleet' rates all clusters"
                .formatted(
                    Text.plural(names.size(), "cluster", "clusters"),
                    Text.visible(Text.list(names, MAX_NAMED))));
  }

  /** Returns a line for each mistake that can hide a fault, in the rules that are in effect. */
  public List<String> warnings() {
    return RuleProblems.warnings(
        Stream.concat(watches.stream().flatMap(one -> one.warnings().stream()), ofSource.stream())
            .toList());
  }

  /** Looks for the mistakes that only a server can reveal, once for each version of the rules. */
  public void compare(Collection<ClusterStatus> statuses, SampleSource source) {
    if (!clusters.equals(compared)) {
      compared = clusters;
      ofSource =
          watches.stream()
              .flatMap(watch ->
                  statuses.stream()
                      .filter(status -> status.cluster().id().equals(watch.cluster().id()))
                      .flatMap(status -> watch.warnings(status, source).stream()))
              .toList();
    }
  }

  private List<Cluster> current() {
    return watches.stream().map(RuleWatch::cluster).toList();
  }

  /**
   * Returns a line about problems in the changed files, or about rules that changed since the last
   * call of {@link #clusters}: they alone may change a rating.
   */
  public Optional<String> news() {
    return trouble().or(() -> isChanged ? Optional.of(CHANGED) : Optional.empty());
  }

  private Optional<String> trouble() {
    List<Problem> problems = watches.stream().flatMap(one -> one.problems().stream()).toList();
    return problems.stream()
        .findFirst()
        .map(first ->
            "%s in the changed rule files, the previous rules stay in effect: %s"
                .formatted(
                    RuleProblems.count(problems),
                    ProblemText.print(List.of(first)).lines().findFirst().orElseThrow()));
  }

  @Override
  public void close() {
    watches.forEach(RuleWatch::close);
  }
}
