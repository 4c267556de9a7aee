package dev.panopticon.samples.cli.input;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.rules.RuleWatch;
import dev.panopticon.rules.problem.Problem;
import dev.panopticon.rules.problem.ProblemText;
import dev.panopticon.samples.options.RuleProblems;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Clusters whose rule files are reloaded when they change. Not thread-safe. */
public final class ReloadedRules implements AutoCloseable {
  private static final String CHANGED = "the rule files have changed, and are now in effect";

  private final List<RuleWatch> watches;
  private List<Cluster> clusters;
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
              .flatMap(
                  watch ->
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
        .map(
            first ->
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
