package dev.panopticon.core.watch;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.incident.Incident;
import dev.panopticon.core.internal.incident.Incidents;
import dev.panopticon.core.internal.incident.KnownFailures;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.rating.Rating;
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
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * A record of the faults that a person saw when they acknowledged a problem, that is, said that
 * they are working on it. It holds the failing checks of some components, with their ratings and
 * their failing instances. Immutable and thread-safe.
 *
 * <p>Use it to decide how long to silence the alerts of these components. Compare it with each new
 * round, and end the silence when a fault is {@linkplain #exceededIn new or worse}, or when the
 * components {@linkplain #isOverIn have recovered}.
 *
 * <p>It still applies after a partial recovery, and while queries fail. An {@link Acknowledgement},
 * in contrast, ends with any change of rating. To store this record, use {@link #toString} and
 * {@link #parse}.
 */
public final class AcknowledgedFaults {
  private final Instant at;
  private final Map<String, SeenComponent> byId;

  private AcknowledgedFaults(Instant at, Map<String, SeenComponent> byId) {
    this.at = at;
    this.byId = byId;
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
    return of(new SeenStatus(round, round.state(), seenAt), components);
  }

  static AcknowledgedFaults of(SeenStatus seen, Collection<String> components) {
    Map<String, SeenComponent> byId = new LinkedHashMap<>();
    for (String id : components) {
      if (!Subject.parse(id).isComponent()) {
        throw new IllegalArgumentException("must be the id of a component, was " + id);
      }
      byId.put(id, seen.component(id, components));
    }
    if (byId.isEmpty()) {
      throw new IllegalArgumentException("at least 1 component must be acknowledged, was none");
    }
    return new AcknowledgedFaults(seen.at(), byId);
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

  /**
   * Parses the string that {@link #toString} returns.
   *
   * @throws IllegalArgumentException if the string has another form
   */
  public static AcknowledgedFaults parse(String text) {
    String[] words = text.split(" ", -1);
    Map<String, SeenComponent> byId = new LinkedHashMap<>();
    try {
      for (int i = 1; i < words.length; i++) {
        List<String> parts = List.of(words[i].split(",", -1));
        Set<String> names = new TreeSet<>();
        parts.stream().skip(3).forEach(name -> names.add(URLDecoder.decode(name, UTF_8)));
        Rating rating = Rating.valueOf(parts.get(1).toUpperCase(Locale.ROOT));
        Subject subject = Subject.parse(parts.get(0));
        int failing = Integer.parseInt(parts.get(2));
        SeenComponent owner = byId.get(subject.component());
        if (subject.isComponent()) {
          byId.put(subject.component(), new SeenComponent(rating, names, new LinkedHashMap<>()));
        } else if (owner != null) {
          owner.checks().put(subject.check(), new SeenCheck(rating, failing, names));
        } else {
          throw new IllegalArgumentException(subject + " does not follow its component");
        }
      }
      if (!byId.isEmpty()) {
        return new AcknowledgedFaults(Instant.parse(words[0]), byId);
      }
    } catch (IllegalArgumentException | IndexOutOfBoundsException | DateTimeException malformed) {
      throw new IllegalArgumentException(notParsed(text), malformed);
    }
    throw new IllegalArgumentException(notParsed(text));
  }

  /**
   * Returns the faults of some of the components, as the person saw them. Use it to keep these
   * silenced after another component has {@linkplain #exceededIn exceeded} the acknowledgement.
   *
   * @throws IllegalArgumentException if none of the given components was acknowledged
   */
  public AcknowledgedFaults only(Collection<String> components) {
    Map<String, SeenComponent> kept = new LinkedHashMap<>(byId);
    kept.keySet().retainAll(components);
    if (kept.isEmpty()) {
      throw new IllegalArgumentException(
          "must include one of the components %s, was %s".formatted(components(), components));
    }
    return new AcknowledgedFaults(at, kept);
  }

  /** Returns the same faults under other ids of their components. */
  AcknowledgedFaults renamed(UnaryOperator<String> newId) {
    Map<String, SeenComponent> renamed = new LinkedHashMap<>();
    byId.forEach((id, seen) -> {
      Set<String> causes = new TreeSet<>(seen.causes().stream().map(newId).toList());
      renamed.put(newId.apply(id), new SeenComponent(seen.rating(), causes, seen.checks()));
    });
    return new AcknowledgedFaults(at, renamed);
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
    return List.copyOf(byId.keySet());
  }

  /**
   * Returns the worst rating that the person saw when they acknowledged the problem. It is at least
   * warning.
   */
  public Rating severity() {
    return byId.values().stream()
        .map(seen -> Rating.worst(seen.rating(), seen.worstCheck()))
        .reduce(Rating.WARNING, Rating::worst);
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
    return byId.keySet().stream()
        .filter(id -> isExceeded(id, status, List.of(), List.of()))
        .collect(Collectors.toCollection(ArrayList::new));
  }

  /**
   * Returns the ids of the acknowledged components that have a {@linkplain #exceeded new or worse
   * fault}, or whose incident has paged since. Unlike a status, a round also shows that far more
   * requests fail, or that a failure which came and went now lasts. Four things are not new: the
   * restart of a component that fails entirely, another instance of one whose instances are all
   * down, the return of a failure that had already come and gone twice, and a probe that comes and
   * goes with acknowledged failed requests.
   */
  public List<String> exceededIn(Round round) {
    return byId.keySet().stream()
        .filter(id -> isExceeded(id, round.status(), round.state().incidents(), List.of()))
        .toList();
  }

  /**
   * Returns whether the faults {@linkplain #isOver are over}, and their incident is not just in a
   * pause of a failure that keeps returning.
   */
  public boolean isOverIn(Round round) {
    return isOver(round.status())
        && byId.keySet().stream()
            .noneMatch(
                id -> new KnownFailures(id, round.state().incidents(), round.status()).mayRecur(at))
        && round.state().incidents().stream()
            .filter(incident -> incident.severity() == Rating.CRITICAL)
            .flatMap(incident -> incident.failures().stream())
            .noneMatch(
                one -> byId.containsKey(one.place().component()) && Incidents.isFlapping(one));
  }

  /** The one rule by which news ends an acknowledgement, also that of an incident. */
  boolean isExceeded(
      String id, ClusterStatus status, List<Incident> incidents, List<String> ignoredChecks) {
    SeenComponent seen = byId.get(id);
    if (seen == null) {
      return false;
    }
    if (incidents.stream().anyMatch(incident -> hasPagedSince(id, incident, status))) {
      return true;
    }
    KnownFailures known = new KnownFailures(id, incidents, status);
    ComponentStatus now = status.component(id).orElse(null);
    return now != null
        && !isEmpty(status)
        && (seen.hasNewFault(
                now,
                status,
                check ->
                    ignoredChecks.contains(check.id())
                        || known.isCovered(check, at)
                        || (seen.wasCritical(check) && known.isStillAllDown(check))
                        || now.explainedBy().stream()
                            .anyMatch(
                                cause -> byId.containsKey(cause) && known.isProbeOf(cause, check)))
            || (seen.hasOutlastedItsCause(now) && !isSourceFailing(status)));
  }

  /**
   * A tracker that does not know this acknowledgement begins an alert for each expected return. To
   * a person who has only seen a warning, no return is expected.
   */
  private boolean hasPagedSince(String id, Incident incident, ClusterStatus status) {
    return incident.alerts().stream()
        .filter(alert -> alert.component().equals(id) && alert.severity() == Rating.CRITICAL)
        .filter(alert -> alert.since().toEpochMilli() > at.toEpochMilli())
        .anyMatch(alert ->
            alert.reason() != Incident.Reason.NEW_FAILURE
                || severity() != Rating.CRITICAL
                || !new KnownFailures(id, List.of(incident), status).onlyRecur(at));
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
   *       is in maintenance, or because its {@code for} delay has yet to pass after that.
   *   <li>The source delivers no usable samples.
   * </ul>
   */
  public boolean isOver(ClusterStatus status) {
    return byId.entrySet().stream().allMatch(one -> hasEnded(one.getKey(), one.getValue(), status));
  }

  private static boolean isVisible(Subject check, ClusterStatus status) {
    return status.component(check.component()).stream()
        .flatMap(component -> component.checks().stream())
        .anyMatch(one ->
            one.check().id().equals(check.check())
                && one.maintenance().isEmpty()
                && !waitsForHoldTime(one));
  }

  private static boolean waitsForHoldTime(CheckStatus check) {
    CheckStatus measured = check.measured();
    return check.rating().isHealthy() && measured.isAnswered() && !measured.rating().isHealthy();
  }

  private static boolean hasEnded(String id, SeenComponent seen, ClusterStatus status) {
    if (id.equals(RootCause.SOURCE)) {
      return !isSourceFailing(status);
    }
    boolean hasRecovered =
        !isEmpty(status) && status.component(id).filter(seen::hasRecovered).isPresent();
    return (hasRecovered || status.cluster().isDisabled(id))
        && seen.checks().keySet().stream()
            .map(check -> Subject.check(id, check))
            .allMatch(
                check -> status.cluster().isDisabled(check.toString()) || isVisible(check, status));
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
    return other instanceof AcknowledgedFaults that && at.equals(that.at) && byId.equals(that.byId);
  }

  @Override
  public int hashCode() {
    return 31 * at.hashCode() + byId.hashCode();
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
    byId.forEach((id, seen) -> {
      text.add(entry(id, seen.rating(), 0, seen.causes()));
      for (Map.Entry<String, SeenCheck> one : seen.checks().entrySet()) {
        SeenCheck check = one.getValue();
        text.add(
            entry(id + "/" + one.getKey(), check.rating(), check.failing(), check.instances()));
      }
    });
    return text.toString();
  }

  private static String entry(String subject, Rating rating, int failing, Set<String> names) {
    StringJoiner parts = new StringJoiner(",");
    parts.add(subject).add(rating.word()).add(Integer.toString(failing));
    names.forEach(name -> parts.add(URLEncoder.encode(name, UTF_8)));
    return parts.toString();
  }
}
