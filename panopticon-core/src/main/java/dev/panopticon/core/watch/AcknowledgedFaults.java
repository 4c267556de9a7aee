package dev.panopticon.core.watch;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.NodeMaintenance;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.Fault;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Vote;
import dev.panopticon.core.watch.TrackerState.Tracked;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A record of the faults that a person saw when they acknowledged a problem, that is, said that
 * they are working on it. It holds the failing checks of some components, with their ratings and
 * their failing instances. Immutable and thread-safe.
 *
 * <p>Use it to decide how long to silence the alerts of these components. Compare it with each new
 * status, and end the silence when a fault is {@linkplain #isExceededBy new or worse}, or when the
 * components {@linkplain #isOver have recovered}.
 *
 * <p>It still applies after a partial recovery, and while queries fail. An {@link Acknowledgement},
 * in contrast, ends with any change of rating. To store this record, use {@link #toString} and
 * {@link #parse}.
 */
public final class AcknowledgedFaults {
  private static final Seen NOTHING = new Seen(Rating.HEALTHY, 0, Set.of());

  private final Instant at;

  /** The components, each followed by its failing checks. */
  private final Map<Subject, Seen> subjects;

  /**
   * The state of a component or check.
   *
   * @param failing the number of failing instances, including those whose names are not known
   * @param instances their names. For a component, the acknowledged ones that cause its faults
   */
  private record Seen(Rating rating, int failing, Set<String> instances) {
    /** Instances of nodes that are in maintenance do not count. */
    static Seen of(CheckStatus check, ClusterStatus status) {
      Set<String> names = new TreeSet<>();
      int failing = check.votes().map(votes -> votes.expected() - votes.healthy()).orElse(0);
      List<String> nodes =
          status.scenario().maintenance().stream()
              .filter(window -> window.isActive(status.at()))
              .map(NodeMaintenance::node)
              .toList();
      Predicate<String> isExcused =
          nodes.isEmpty() || check.check().voters().by().isEmpty()
              ? name -> false
              : status.nodes().among(nodes);
      for (VoterStatus voter : check.voters()) {
        if (voter.vote() == Vote.HEALTHY) {
          continue;
        }
        if (voter.identity().stream().anyMatch(isExcused)) {
          failing--;
        } else {
          names.add(voter.voter());
        }
      }
      return new Seen(check.rating(), failing, names);
    }

    /** A new name may belong to an instance that was missing without a name. */
    boolean coversInstancesOf(Seen now) {
      long newNames = now.instances.stream().filter(name -> !instances.contains(name)).count();
      return now.failing <= failing && newNames <= Math.max(0, failing - instances.size());
    }
  }

  private AcknowledgedFaults(Instant at, Map<Subject, Seen> subjects) {
    this.at = at;
    this.subjects = subjects;
  }

  /**
   * Records the faults of the given components at the moment when a person acknowledges them. This
   * includes checks that fail but still wait for their {@code for} delay, up to the rating that the
   * person saw.
   *
   * @param round the result of the latest poll
   * @param components the ids of the components that the person acknowledges. Use {@link
   *     RootCause#SOURCE} for a failure of the source of samples, such as a Prometheus server
   * @param seenAt the time of the status that the person was looking at, which may be older than
   *     the latest poll. Faults that began or got worse after that time are not acknowledged
   * @throws IllegalArgumentException if {@code components} is empty or contains an invalid id
   */
  public static AcknowledgedFaults of(Round round, Collection<String> components, Instant seenAt) {
    Map<Subject, Fault> faults = FaultHistory.bySubject(round.state().faults());
    Map<Subject, Seen> subjects = new LinkedHashMap<>();
    for (String id : components) {
      if (!Subject.parse(id).isComponent()) {
        throw new IllegalArgumentException("must be the id of a component, was " + id);
      }
      Subject component = Subject.component(id);
      Rating rating =
          id.equals(RootCause.SOURCE) ? Rating.UNKNOWN : rating(round, component, seenAt);
      Set<String> causes = SameOutage.causes(round, id, components);
      subjects.put(component, new Seen(rating, 0, causes));
      for (CheckStatus check :
          round.status().component(id).map(ComponentStatus::troubled).orElse(List.of())) {
        Subject subject = Subject.check(id, check.check().id());
        Optional<Fault> fault = Optional.ofNullable(faults.get(subject));
        if (check.rating() == Rating.UNKNOWN && !wasInEffect(round, subject, check, fault)) {
          continue;
        }
        Seen seen = seen(check, round.status(), rating(round, subject, seenAt), fault, seenAt);
        if (!seen.rating().isHealthy()) {
          subjects.put(subject, seen);
        }
      }
      Rating shown =
          causes.stream()
              .map(cause -> rating(round, Subject.component(cause), seenAt))
              .reduce(rating, Rating::worst);
      round
          .status()
          .component(id)
          .filter(one -> !causes.isEmpty() || !one.troubled().isEmpty())
          .ifPresent(one -> subjects.putAll(waiting(round, one, shown, seenAt)));
    }
    if (subjects.isEmpty()) {
      throw new IllegalArgumentException("at least 1 component must be acknowledged, was none");
    }
    return new AcknowledgedFaults(seenAt, subjects);
  }

  /**
   * Records an outage like {@link #of}, together with the components whose faults the given ones
   * explain. Those with other {@linkplain dev.panopticon.core.cluster.Cluster#labelsOf labels} are
   * left out, because their alerts may go to another team. Silence all {@link #components} of the
   * result.
   */
  public static AcknowledgedFaults withEffects(
      Round round, Collection<String> components, Instant seenAt) {
    return of(round, SameOutage.withEffects(round, components, seenAt), seenAt);
  }

  /** Returns the checks that already failed at a time, but whose rating was not yet in effect. */
  private static Map<Subject, Seen> waiting(
      Round round, ComponentStatus component, Rating shown, Instant seenAt) {
    Map<Subject, Fault> faults = FaultHistory.bySubject(round.state().faults());
    Map<Subject, Seen> waiting = new LinkedHashMap<>();
    for (CheckStatus check : component.checks()) {
      Subject subject = Subject.check(component.component().id(), check.check().id());
      Fault fault = faults.get(subject);
      Rating rating = Rating.best(check.measured().rating(), shown);
      if (fault != null
          && !isLater(fault.since(), seenAt)
          && Signs.isOwn(check.measured())
          && rating.isWorseThan(rating(round, subject, seenAt))) {
        waiting.put(subject, seen(check, round.status(), rating, Optional.of(fault), seenAt));
      }
    }
    return waiting;
  }

  /**
   * Returns false if a gap began while a fault waited for its hold time, so that it was not shown.
   */
  private static boolean wasInEffect(
      Round round, Subject subject, CheckStatus check, Optional<Fault> fault) {
    Rating shown =
        Optional.ofNullable(round.state().subjects().get(subject))
            .flatMap(Tracked::before)
            .map(Standing::rating)
            .orElse(Rating.HEALTHY);
    return (Signs.isOwn(check.measured()) && check.measured().rating() == Rating.UNKNOWN)
        || fault.filter(last -> last.rating().isWorseThan(shown)).isEmpty();
  }

  /** Returns the current rating, or the previous one if that was better and still in effect. */
  private static Rating rating(Round round, Subject subject, Instant seenAt) {
    Tracked tracked = round.state().subjects().get(subject);
    if (tracked == null) {
      return Rating.HEALTHY;
    }
    Standing now = tracked.standing();
    return tracked
        .before()
        .filter(before -> isLater(now.since(), seenAt))
        .map(
            before ->
                isLater(before.since(), seenAt)
                    ? Rating.HEALTHY
                    : Rating.best(before.rating(), now.rating()))
        .orElse(now.rating());
  }

  /** Compares milliseconds, because times lose the rest in databases and browsers. */
  private static boolean isLater(Instant time, Instant other) {
    return time.toEpochMilli() > other.toEpochMilli();
  }

  private static Seen seen(
      CheckStatus check, ClusterStatus status, Rating rating, Optional<Fault> fault, Instant at) {
    if (!Signs.isOwn(check.measured()) || check.measured().rating().isHealthy()) {
      // The latest samples name no instances, but the tracker remembers all that have failed. If
      // there are several, some may have recovered before the gap, so none of them is covered.
      boolean isGap = !Signs.isOwn(check.measured());
      return fault
          .filter(last -> !isLater(last.since(), at))
          .map(
              last ->
                  isGap && Math.max(last.maxFailing(), last.instances().size()) > 1
                      ? new Seen(last.rating(), 0, Set.of())
                      : new Seen(last.rating(), last.maxFailing(), new TreeSet<>(last.instances())))
          .orElse(NOTHING);
    }
    Seen now = Seen.of(check, status);
    Set<String> names = new TreeSet<>(now.instances());
    int failing = now.failing();
    if (fault.isPresent() && !fault.get().isFirstSeen() && isLater(fault.get().since(), at)) {
      fault.get().recentInstances().forEach(names::remove);
      failing -= Math.max(1, now.instances().size() - names.size());
    }
    return new Seen(rating, Math.max(0, failing), names);
  }

  /**
   * Parses the string that {@link #toString} returns.
   *
   * @throws IllegalArgumentException if the string has another form
   */
  public static AcknowledgedFaults parse(String text) {
    String[] words = text.split(" ", -1);
    Map<Subject, Seen> subjects = new LinkedHashMap<>();
    try {
      for (int i = 1; i < words.length; i++) {
        List<String> parts = List.of(words[i].split(",", -1));
        Set<String> names = new TreeSet<>();
        parts.stream().skip(3).forEach(name -> names.add(URLDecoder.decode(name, UTF_8)));
        Rating rating = Rating.valueOf(parts.get(1).toUpperCase(Locale.ROOT));
        subjects.put(
            Subject.parse(parts.get(0)), new Seen(rating, Integer.parseInt(parts.get(2)), names));
      }
      if (subjects.keySet().stream().anyMatch(Subject::isComponent)) {
        return new AcknowledgedFaults(Instant.parse(words[0]), subjects);
      }
    } catch (IllegalArgumentException | IndexOutOfBoundsException | DateTimeException malformed) {
      throw new IllegalArgumentException(notParsed(text), malformed);
    }
    throw new IllegalArgumentException(notParsed(text));
  }

  private static String notParsed(String text) {
    return "acknowledged faults must be like \"2026-01-01T12:00:00Z db,warning,0\", was \"%s\""
        .formatted(Text.visible(Text.abbreviate(text, 100)));
  }

  /**
   * Returns the time of the status that the person was looking at when they acknowledged the
   * problem.
   */
  public Instant at() {
    return at;
  }

  /** Returns the ids of the acknowledged components, in the order in which they were given. */
  public List<String> components() {
    return subjects.keySet().stream().filter(Subject::isComponent).map(Subject::component).toList();
  }

  /**
   * Returns the worst rating that the person saw when they acknowledged the problem. It is at least
   * warning.
   */
  public Rating severity() {
    return subjects.values().stream().map(Seen::rating).reduce(Rating.WARNING, Rating::worst);
  }

  /** Returns whether an acknowledged component has a {@linkplain #exceeded new or worse} fault. */
  public boolean isExceededBy(ClusterStatus status) {
    return !exceeded(status).isEmpty();
  }

  /**
   * Returns the ids of the acknowledged components that have a new or worse fault in the given
   * status. Compared with what was acknowledged, one of these has happened:
   *
   * <ul>
   *   <li>Another check fails.
   *   <li>A check has a worse rating.
   *   <li>Another instance fails.
   *   <li>A fault outlasts the acknowledged cause that explained it.
   * </ul>
   *
   * <p>A check is ignored while its queries get no answer. A new rating is ignored until the
   * check's {@code for} delay has passed. If the requests of a whole service were critical, the
   * same measure by instance or route is not new. Nor is a check that has no samples because its
   * instances are down.
   */
  public List<String> exceeded(ClusterStatus status) {
    if (isEmpty(status)) {
      return List.of();
    }
    List<String> exceeded = new ArrayList<>();
    for (String id : components()) {
      if (status.component(id).filter(now -> isExceededBy(now, status)).isPresent()) {
        exceeded.add(id);
      }
    }
    return exceeded;
  }

  private boolean isExceededBy(ComponentStatus component, ClusterStatus status) {
    for (CheckStatus check : component.troubled()) {
      Seen seen = recorded(component, check);
      Rating measured = check.measured().rating();
      if (Signs.isOwn(check) && isFresh(check) && !isBreakdown(check, component)) {
        if (check.rating().isWorseThan(seen.rating())
            || (!measured.isWorseThan(check.rating())
                && !seen.coversInstancesOf(Seen.of(check, status)))) {
          return true;
        }
      }
    }
    return hasOutlastedItsCause(component, status);
  }

  /** An unknown rating is left over from a gap, unless the samples give it too. */
  private static boolean isFresh(CheckStatus check) {
    return check.rating() == Rating.UNKNOWN
        ? check.freshFault() == Rating.UNKNOWN
        : !check.freshFault().isHealthy();
  }

  private boolean isBreakdown(CheckStatus part, ComponentStatus component) {
    for (CheckStatus whole : component.checks()) {
      boolean isOfOutage = !whole.rating().isHealthy() || !component.explainedBy(part).isEmpty();

      if (isOfOutage
          && recorded(component, whole).rating() == Rating.CRITICAL
          && SameOutage.isBreakdown(part.check(), whole.check())) {
        return true;
      }
    }
    return false;
  }

  private Seen recorded(ComponentStatus component, CheckStatus check) {
    return subjects.getOrDefault(
        Subject.check(component.component().id(), check.check().id()), NOTHING);
  }

  /** Returns the acknowledged components that explained the faults of another one. */
  private Set<String> causes(String id) {
    return subjects.getOrDefault(Subject.component(id), NOTHING).instances();
  }

  private boolean hasOutlastedItsCause(ComponentStatus component, ClusterStatus status) {
    Set<String> causes = causes(component.component().id());
    return !causes.isEmpty()
        && effects(component)
            .filter(check -> !check.freshFault().isHealthy())
            .anyMatch(check -> component.explainedBy(check).isEmpty())
        && !isSourceFailing(status);
  }

  /** Returns the failing checks that were the worst of a component. Milder ones may be its own. */
  private Stream<CheckStatus> effects(ComponentStatus component) {
    Rating worst =
        component.checks().stream()
            .map(check -> recorded(component, check).rating())
            .reduce(Rating.HEALTHY, Rating::worst);
    return component.troubled().stream()
        .filter(check -> recorded(component, check).rating() == worst);
  }

  /**
   * Returns whether all acknowledged components have recovered in the given status. A component
   * whose own faults were acknowledged has recovered when all its checks are healthy, even if a
   * dependency still affects it.
   *
   * <p>The result is false if the recovery cannot be seen:
   *
   * <ul>
   *   <li>An acknowledged component or check has been removed from the rules. One that is disabled
   *       counts as recovered.
   *   <li>An instance of an acknowledged check still fails, and is only tolerated because its node
   *       is in maintenance.
   *   <li>The source delivers no usable samples.
   * </ul>
   */
  public boolean isOver(ClusterStatus status) {
    return components().stream()
            .allMatch(id -> status.cluster().isDisabled(id) || isOver(id, status))
        && subjects.keySet().stream()
            .filter(one -> !status.cluster().isDisabled(one.toString()))
            .allMatch(one -> one.isComponent() || isVisible(one, status));
  }

  private static boolean isVisible(Subject check, ClusterStatus status) {
    return status.component(check.component()).stream()
        .flatMap(component -> component.checks().stream())
        .anyMatch(one -> one.check().id().equals(check.check()) && one.maintenance().isEmpty());
  }

  private boolean isOver(String id, ClusterStatus status) {
    if (id.equals(RootCause.SOURCE)) {
      return !isSourceFailing(status);
    }
    boolean hasOwnFaults =
        subjects.keySet().stream()
            .anyMatch(one -> !one.isComponent() && one.component().equals(id));
    return !isEmpty(status)
        && status
            .component(id)
            .filter(
                one ->
                    causes(id).isEmpty()
                        ? (hasOwnFaults ? one.own() : one.rating()).isHealthy()
                        : effects(one).findAny().isEmpty())
            .filter(one -> !one.isRecovering())
            .isPresent();
  }

  private static boolean isSourceFailing(ClusterStatus status) {
    return status.rootCauses().stream().anyMatch(cause -> cause.id().equals(RootCause.SOURCE));
  }

  /** Returns whether the source delivers no usable sample at all. */
  private static boolean isEmpty(ClusterStatus status) {
    return isSourceFailing(status)
        && status.components().stream()
            .flatMap(component -> component.checks().stream())
            .noneMatch(check -> check.measured().evidence() == CheckStatus.Evidence.PROVED);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof AcknowledgedFaults that
        && at.equals(that.at)
        && subjects.equals(that.subjects);
  }

  @Override
  public int hashCode() {
    return 31 * at.hashCode() + subjects.hashCode();
  }

  /**
   * Returns these faults as one line of text, which you can store and read back with {@link
   * #parse}.
   *
   * <p>The line starts with the {@linkplain #at time of the acknowledged status}. One entry follows
   * for each component and each failing check. For example, the entry {@code
   * db/disk,warning,1,node2} means that the check {@code disk} of the component {@code db} was
   * rated warning, with 1 failing instance, named {@code node2}.
   */
  @Override
  public String toString() {
    StringJoiner text = new StringJoiner(" ").add(at.toString());
    subjects.forEach(
        (subject, seen) -> {
          StringJoiner parts = new StringJoiner(",");
          parts.add(subject.toString()).add(seen.rating().word());
          parts.add(Integer.toString(seen.failing()));
          seen.instances().forEach(name -> parts.add(URLEncoder.encode(name, UTF_8)));
          text.add(parts.toString());
        });
    return text.toString();
  }
}
