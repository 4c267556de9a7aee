package dev.panopticon.core.watch;

import dev.panopticon.core.rating.Rating;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A change in the rating of the cluster, a component or a check. If a check has a {@code for} or
 * {@code recover-for} delay, the transition normally happens after that delay.
 *
 * <p>The first rating of a subject (the cluster, component or check) is a transition only if it is
 * not healthy. A component that is {@linkplain #isRemoval removed from the rules} has one last
 * transition, to unknown.
 *
 * <p>If planned {@linkplain Maintenance maintenance} covers a problem, the transition is marked as
 * {@linkplain #silence silenced}: it should not raise an alert. If the subject is still unhealthy
 * when the maintenance ends, the transition is repeated without that mark. A listener that ignores
 * silenced transitions therefore sees each problem once. The recovery from a problem that was never
 * reported is silenced too.
 *
 * @param subject the cluster, component or check that changed
 * @param before the previous rating; empty if the subject is rated for the first time
 * @param now the new rating
 * @param silence the reason why the transition is silenced; empty if it should be reported
 * @param flapping whether the subject is, or contains, a check whose rating changes too often
 */
public record Transition(
    Subject subject,
    Optional<Standing> before,
    Standing now,
    Optional<String> silence,
    boolean flapping) {

  /** The only reason of the standing that a removed component gets. */
  static final String REMOVED = "removed from the rules";

  /** Creates a transition, which describes one change of a rating. No argument may be null. */
  public Transition {
    Objects.requireNonNull(subject, "subject");
    Objects.requireNonNull(before, "before");
    Objects.requireNonNull(now, "now");
    Objects.requireNonNull(silence, "silence");
  }

  /**
   * Returns whether the given cluster, component or check changed to the given rating, as in {@code
   * became("database", Rating.CRITICAL)}. The result is false for the {@linkplain #isRemoval
   * removal} of a component.
   *
   * <p>If a listener of a {@link Watch} passes an id that the rules have never had, the result is
   * false and the {@linkplain Panopticon#onProblem problem handler} receives an {@link
   * IllegalArgumentException}. A {@link FakeWatch} throws that exception instead. The id is only
   * checked on the listener's thread. In a cluster with families, any component may be absent.
   *
   * @param id the id of a component such as {@code database}, a component and one of its checks
   *     such as {@code database/replication}, or {@code cluster} for the whole cluster
   */
  public boolean became(String id, Rating rating) {
    KnownIds.check(id);
    return now.rating() == rating && !isRemoval() && id.equals(subject.toString());
  }

  /** Returns whether the cluster, component or check became healthy again. */
  public boolean isRecovery() {
    return now.rating().isHealthy();
  }

  /**
   * Returns whether this transition reports that a component was removed from the rules, for
   * example after the rule files were reloaded. The component is no longer in the cluster's status,
   * and this last transition gives it the rating unknown.
   *
   * <p>If the component's last reported rating was unhealthy, the removal {@linkplain #isToBeTold
   * should be reported} too, so that its alert can be ended. Otherwise, the removal is marked as
   * silenced.
   */
  public boolean isRemoval() {
    return now.rating() == Rating.UNKNOWN && now.reasons().equals(List.of(REMOVED));
  }

  /**
   * Returns whether this change of rating should be reported, for example as an alert. The result
   * is false for a problem that planned maintenance covers. It is also false for the end of a
   * problem that was never reported.
   */
  public boolean isToBeTold() {
    return silence.isEmpty();
  }

  @Override
  public String toString() {
    String was = before.map(standing -> ", was " + standing.rating().word()).orElse("");
    String silenced = silence.map(why -> " (silenced: " + why + ")").orElse("");
    return "%s is %s%s%s".formatted(subject, now, was, silenced);
  }
}
