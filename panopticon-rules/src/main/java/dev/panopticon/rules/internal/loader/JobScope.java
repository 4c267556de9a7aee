package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.check.Bands;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Condition;
import dev.panopticon.core.check.Question;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.internal.promql.LabelMatcher;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.rules.internal.inventory.TargetCensus;
import dev.panopticon.rules.internal.loader.parameter.ParameterScope;
import dev.panopticon.rules.internal.loader.source.ClusterSource.ComponentSource;
import dev.panopticon.rules.internal.mapping.MappingReader;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The matchers of a cluster, and the jobs that it ignores.
 *
 * @param isOnlyFailing whether the other jobs get basic checks, instead of being a warning at once
 * @param isPaging whether those checks are critical for a new job that has worked
 */
public record JobScope(
    List<LabelMatcher> where, Set<String> ignored, boolean isOnlyFailing, boolean isPaging) {
  private static final String KEY = "warn-unrated-jobs";

  /** The key for the jobs that need no rules. With it, a status names all other unrated jobs. */
  public static final String IGNORED = "ignored-jobs";

  /** Each job that has a sample votes. */
  public static final Voters VOTERS =
      new Voters(List.of("job"), 0, List.of(), Optional.empty(), true);

  /**
   * Returns a copy that takes the jobs of a disabled component for ignored, unless any unrated job
   * warns.
   */
  JobScope without(ComponentSource disabled, ParameterScope parameters) {
    Set<String> all = new HashSet<>(ignored);
    disabled.map().get("jobs").stream().flatMap(Node::scalars).forEach(job -> all.add(job.text()));
    parameters
        .values()
        .forEach((name, value) -> {
          if (name.endsWith("_job")) {
            all.add(String.valueOf(value));
          }
        });
    return isOnlyFailing ? new JobScope(where, all, true, isPaging) : this;
  }

  /** Returns the jobs that a cluster file warns of, if it does. */
  static Optional<JobScope> read(Mapping root, MappingReader fields, List<LabelMatcher> where) {
    boolean isPaging = root.text(KEY).strip().equals("paging");
    boolean isOnlyFailing = isPaging || root.text(KEY).strip().equals("failing");
    return Optional.of(new JobScope(where, ignored(root), isOnlyFailing, isPaging))
        .filter(any -> isOnlyFailing || fields.flag(KEY, false));
  }

  /** Returns the jobs that a cluster file leaves out on purpose. */
  public static Set<String> ignored(Mapping root) {
    return root.get(IGNORED).stream()
        .flatMap(Node::scalars)
        .map(one -> one.text().strip())
        .collect(Collectors.toSet());
  }

  /** Returns checks that read all targets. */
  public static List<Check> targets(List<LabelMatcher> where) {
    Bands isRated = Bands.healthy(Condition.equalTo(0)).withOtherwise(Rating.WARNING);
    return TargetCensus.queries(where).stream()
        .map(query -> Check.builder("jobs", Question.of(query), VOTERS, isRated).build())
        .toList();
  }
}
