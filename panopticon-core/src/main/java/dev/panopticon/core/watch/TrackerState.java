package dev.panopticon.core.watch;

import dev.panopticon.core.check.CheckStatus.Evidence;
import dev.panopticon.core.check.NodeMaintenance;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Fault;
import dev.panopticon.core.incident.Incident;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Snapshot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The state that a {@link StatusTracker} keeps from one snapshot to the next. Immutable and
 * thread-safe.
 *
 * <p>It does not contain the rules, so it can be saved, restored, and used with changed rule files.
 *
 * @param cluster the cluster's id; empty before the first snapshot
 * @param at the time of the last snapshot; empty before the first
 * @param subjects the current rating of the cluster and of each component and check
 * @param checks what else is remembered about each check, such as its recent changes and the
 *     ratings that wait for a {@code for} delay
 * @param maintenance the maintenance windows that have not ended, in the order in which they were
 *     added
 * @param faults one entry for each check that is not healthy, with the start time and the known
 *     causes of its problem
 * @param incidents the open incidents and those that ended in the last hours, the oldest first
 * @param undelivered the events that a listener of {@link Panopticon#onIncident} has not taken yet,
 *     the oldest first. A watch that resumes from this state offers them again
 */
public record TrackerState(
    String cluster,
    Optional<Instant> at,
    Map<Subject, Tracked> subjects,
    Map<Subject, CheckMemory> checks,
    List<Maintenance> maintenance,
    List<Fault> faults,
    List<Incident> incidents,
    List<IncidentEvent> undelivered) {

  private static final TrackerState EMPTY =
      new TrackerState("", Optional.empty(), Map.of(), Map.of(), List.of());

  /**
   * Creates the state that a tracker keeps between snapshots. It holds unmodifiable copies of the
   * maps and lists, and preserves the order of their entries.
   */
  public TrackerState {
    Objects.requireNonNull(cluster, "cluster");
    Objects.requireNonNull(at, "at");
    subjects = Collections.unmodifiableMap(new LinkedHashMap<>(subjects));
    checks = Collections.unmodifiableMap(new LinkedHashMap<>(checks));
    maintenance = List.copyOf(maintenance);
    faults = List.copyOf(faults);
    incidents = List.copyOf(incidents);
    undelivered = List.copyOf(undelivered);
  }

  /** Creates a tracker state without undelivered events. */
  public TrackerState(
      String cluster,
      Optional<Instant> at,
      Map<Subject, Tracked> subjects,
      Map<Subject, CheckMemory> checks,
      List<Maintenance> maintenance,
      List<Fault> faults,
      List<Incident> incidents) {
    this(cluster, at, subjects, checks, maintenance, faults, incidents, List.of());
  }

  /** Creates a tracker state without incidents. The next round opens them for what still fails. */
  public TrackerState(
      String cluster,
      Optional<Instant> at,
      Map<Subject, Tracked> subjects,
      Map<Subject, CheckMemory> checks,
      List<Maintenance> maintenance,
      List<Fault> faults) {
    this(cluster, at, subjects, checks, maintenance, faults, List.of());
  }

  /**
   * Creates a tracker state with an empty list of {@code faults}. That list normally records when
   * the problem of each unhealthy check began. Without it, these times are estimated from the start
   * times of the ratings in {@code subjects}.
   */
  public TrackerState(
      String cluster,
      Optional<Instant> at,
      Map<Subject, Tracked> subjects,
      Map<Subject, CheckMemory> checks,
      List<Maintenance> maintenance) {
    this(cluster, at, subjects, checks, maintenance, List.of());
  }

  /**
   * The tracked state of one subject: the cluster, a component or a check.
   *
   * @param standing the current rating
   * @param before the previous rating; empty if the rating has not changed since tracking began
   * @param told the rating that was last reported to listeners; healthy if none was reported yet.
   *     Changes that were silenced because of planned maintenance do not count
   * @param acknowledgement the note that a person is working on the problem; empty if there is none
   * @param measured the previous and the current rating as they would be without gaps in which
   *     queries failed, and without reasons. The list has only the current one if there was no
   *     other, and is empty if no gap has made a difference
   */
  public record Tracked(
      Standing standing,
      Optional<Standing> before,
      Rating told,
      Optional<Acknowledgement> acknowledgement,
      List<Standing> measured) {

    /** Creates the tracked state of a cluster, component or check. No argument may be null. */
    public Tracked {
      Objects.requireNonNull(standing, "standing");
      Objects.requireNonNull(before, "before");
      Objects.requireNonNull(told, "told");
      Objects.requireNonNull(acknowledgement, "acknowledgement");
      measured = List.copyOf(measured);
    }

    /** Creates the tracked state of a subject whose ratings no gap has changed. */
    public Tracked(
        Standing standing,
        Optional<Standing> before,
        Rating told,
        Optional<Acknowledgement> acknowledgement) {
      this(standing, before, told, acknowledgement, List.of());
    }

    /** Returns the rating in effect, which is not the one shown during a gap. */
    Standing inEffect() {
      return measured.isEmpty() ? standing : measured.get(measured.size() - 1);
    }

    /** Returns the rating that was in effect before the present one. */
    Optional<Standing> ended() {
      return measured.isEmpty() ? before : measured.stream().limit(measured.size() - 1).findFirst();
    }

    Tracked with(Optional<Acknowledgement> other) {
      return new Tracked(standing, before, told, other, measured);
    }

    /** Returns a copy that continues the measured ratings of the previous round. */
    Tracked after(Tracked last, Rating inEffect, Instant at) {
      if (last.measured.isEmpty() && inEffect == standing.rating()) {
        return this;
      }
      List<Standing> next =
          inEffect == last.inEffect().rating()
              ? withoutReasons(last.ended(), last.inEffect())
              : withoutReasons(Optional.of(last.inEffect()), new Standing(inEffect, at, List.of()));
      boolean isAsShown = next.equals(withoutReasons(before, standing));
      return new Tracked(standing, before, told, acknowledgement, isAsShown ? List.of() : next);
    }

    private static List<Standing> withoutReasons(Optional<Standing> first, Standing second) {
      return Stream.concat(first.stream(), Stream.of(second))
          .map(one -> new Standing(one.rating(), one.since(), List.of()))
          .toList();
    }
  }

  /**
   * What a tracker remembers about a check between snapshots, besides its current rating.
   *
   * <p>A check has two ratings. The <em>measured</em> rating follows from the latest samples. It
   * normally becomes the <em>current</em> rating only after the check's {@code for} or {@code
   * recover-for} delay. From best to worst, the ratings are healthy, warning, unknown and critical.
   *
   * @param measured the measured rating. While queries fail, it stays as it was
   * @param evidence whether the current rating is based on usable samples, their absence, or a
   *     failed query
   * @param known the last result for which the queries succeeded. It stands in for failed queries
   *     until it is as old as the check's {@code unknown-grace} setting. It is empty before the
   *     first success
   * @param standing for each rating that is waiting for a {@code for} or {@code recover-for} delay,
   *     the time at which the wait began. The ratings between the current and the measured one wait
   *     too. For example, a healthy check that now measures critical has entries for warning,
   *     unknown and critical. If it then measures warning for {@code recover-for}, the other two
   *     entries are dropped
   * @param changes the recent changes of the measured rating, used to detect that it changes too
   *     often
   * @param voters the names of the check's instances, remembered to tell which ones are missing
   *     later. They date from the last snapshot in which no instance was missing. When a new
   *     instance appears, the list is reset to the instances that have samples at that time. The
   *     list is empty if the rules name the instances. It is also empty if the check rates the
   *     cluster as a whole
   * @param votes the last rating of each instance that was not healthy, which it keeps while it is
   *     idle. The map is empty if the check has no idle condition
   * @param failing the instances that have failed while a worse rating waits for its {@code for}
   * @param interrupted for ratings that wait, the time since which the measured one is better. The
   *     wait ends when that has lasted for {@code recover-for}
   * @param streaks for a check without {@code recover-for}, the times at which each failing rating
   *     recently began and ended, in turn. They show whether the check fails most of the time
   * @param origins the targets whose samples must not be lost unnoticed
   * @param gapSince the time since which the check has not been measured, because its queries have
   *     failed. That time does not count for any wait or streak. It is empty if there is no gap
   * @param doubtedSince if a gap has stopped a wait, the time since which no sample has confirmed
   *     the current rating. The check is not shown with that rating for longer than its {@code for}
   */
  public record CheckMemory(
      Rating measured,
      Evidence evidence,
      Optional<Known> known,
      Map<Rating, Instant> standing,
      Changes changes,
      List<String> voters,
      Map<String, Rating> votes,
      List<String> failing,
      Map<Rating, Instant> interrupted,
      Map<Rating, List<Instant>> streaks,
      List<SampleOrigin> origins,
      Optional<Instant> gapSince,
      Optional<Instant> doubtedSince) {

    /** Creates the record of a check without a gap. */
    public CheckMemory(
        Rating measured,
        Evidence evidence,
        Optional<Known> known,
        Map<Rating, Instant> standing,
        Changes changes,
        List<String> voters,
        Map<String, Rating> votes,
        List<String> failing,
        Map<Rating, Instant> interrupted,
        Map<Rating, List<Instant>> streaks,
        List<SampleOrigin> origins) {
      this(
          measured,
          evidence,
          known,
          standing,
          changes,
          voters,
          votes,
          failing,
          interrupted,
          streaks,
          origins,
          Optional.empty(),
          Optional.empty());
    }

    /** Creates the record of a check without origins. */
    public CheckMemory(
        Rating measured,
        Evidence evidence,
        Optional<Known> known,
        Map<Rating, Instant> standing,
        Changes changes,
        List<String> voters,
        Map<String, Rating> votes,
        List<String> failing,
        Map<Rating, Instant> interrupted,
        Map<Rating, List<Instant>> streaks) {
      this(
          measured,
          evidence,
          known,
          standing,
          changes,
          voters,
          votes,
          failing,
          interrupted,
          streaks,
          List.of());
    }

    /** Creates the record of a check without streaks. */
    public CheckMemory(
        Rating measured,
        Evidence evidence,
        Optional<Known> known,
        Map<Rating, Instant> standing,
        Changes changes,
        List<String> voters,
        Map<String, Rating> votes,
        List<String> failing,
        Map<Rating, Instant> interrupted) {
      this(
          measured,
          evidence,
          known,
          standing,
          changes,
          voters,
          votes,
          failing,
          interrupted,
          Map.of());
    }

    /** Creates the record of a check without remembered votes, and without an interrupted wait. */
    public CheckMemory(
        Rating measured,
        Evidence evidence,
        Optional<Known> known,
        Map<Rating, Instant> standing,
        Changes changes,
        List<String> voters) {
      this(measured, evidence, known, standing, changes, voters, Map.of(), List.of(), Map.of());
    }

    /**
     * Creates the record that a {@link StatusTracker} keeps about one check from one poll to the
     * next. Applications need this constructor only to restore a saved state. The collections are
     * copied.
     *
     * @param measured the rating that the latest samples gave, which may not have taken effect yet
     * @param evidence whether the rating in effect is based on usable samples, on their absence, or
     *     on a failed query
     * @param known the last result for which the queries succeeded, if it may still be used
     * @param standing for each rating that is waiting for a {@code for} or {@code recover-for}
     *     delay, the time at which the wait began. The copy is sorted from the best rating to the
     *     worst
     * @param changes when the measured rating recently changed
     * @param voters the names of the instances that the check has seen, used to name missing ones
     * @param votes the last rating of each instance that was not healthy
     * @param failing the instances that have failed while a worse rating waits
     * @param interrupted for ratings that wait, the time since which the measured one is better
     * @param streaks the times at which each failing rating recently began and ended
     * @param origins the targets whose samples must not be lost unnoticed
     * @param gapSince the time since which the check has not been measured
     * @param doubtedSince the time since which no sample has confirmed the current rating
     */
    public CheckMemory {
      Objects.requireNonNull(measured, "measured");
      Objects.requireNonNull(evidence, "evidence");
      Objects.requireNonNull(known, "known");
      Objects.requireNonNull(changes, "changes");
      Objects.requireNonNull(gapSince, "gapSince");
      Objects.requireNonNull(doubtedSince, "doubtedSince");
      voters = List.copyOf(voters);
      votes = Collections.unmodifiableMap(new TreeMap<>(votes));
      failing = List.copyOf(failing);
      origins = List.copyOf(origins);
      interrupted = Collections.unmodifiableMap(new TreeMap<>(interrupted));
      Map<Rating, List<Instant>> copies = new TreeMap<>(streaks);
      copies.replaceAll((rating, times) -> List.copyOf(times));
      streaks = copies.isEmpty() ? Map.of() : Collections.unmodifiableMap(copies);
      Map<Rating, Instant> ordered = new LinkedHashMap<>();
      for (Rating rating : Rating.values()) {
        Instant since = standing.get(rating);
        if (since != null) {
          ordered.put(rating, since);
        }
      }
      standing = Collections.unmodifiableMap(ordered);
    }

    CheckMemory with(List<SampleOrigin> others, Optional<Instant> doubt) {
      return others.equals(origins) && doubt.equals(doubtedSince)
          ? this
          : new CheckMemory(
              measured,
              evidence,
              known,
              standing,
              changes,
              voters,
              votes,
              failing,
              interrupted,
              streaks,
              others,
              gapSince,
              doubt);
    }
  }

  /**
   * The last result of a check for which all queries succeeded. When later queries fail, the check
   * keeps this result for a while instead of becoming unknown. The check's {@linkplain
   * dev.panopticon.core.check.HoldTimes#unknownGrace() unknown-grace} setting says for how long.
   *
   * @param rating the rating that the samples gave, before any {@code for} or {@code recover-for}
   *     delay
   * @param evidence whether the rating is based on usable samples or on their absence
   * @param at the time of the snapshot
   * @param rule a string that stands for the check's queries and thresholds at that time. If they
   *     have changed since, this result is not used
   */
  public record Known(Rating rating, Evidence evidence, Instant at, String rule) {
    /** Creates the last known result of a check. No argument may be null. */
    public Known {
      Objects.requireNonNull(rating, "rating");
      Objects.requireNonNull(evidence, "evidence");
      Objects.requireNonNull(at, "at");
      Objects.requireNonNull(rule, "rule");
    }
  }

  /**
   * The recent changes of a check's rating, used to detect that it changes too often (flapping). A
   * change counts even if it was too brief to outlast the check's {@code for} or {@code
   * recover-for} delay. A check on failed requests that does not detect flapping keeps the times of
   * its brief outages here.
   *
   * @param at the times of the changes, oldest first; changes that are close together count as one
   * @param flapping whether the check is flapping, which means that its rating changes too often
   */
  public record Changes(List<Instant> at, boolean flapping) {
    /**
     * Creates a record of when a check's rating recently changed. It holds an unmodifiable copy of
     * the times.
     */
    public Changes {
      at = List.copyOf(at);
    }
  }

  /** Returns the state before the first snapshot. */
  public static TrackerState empty() {
    return EMPTY;
  }

  /**
   * Rates the next snapshot and returns a {@link Round} with the cluster's status, the ratings that
   * changed, and the new state. The result is empty if the snapshot is not newer than the previous
   * one.
   *
   * <p>This is a pure function: the same state, rules and snapshot always give the same round.
   * Components and checks that are no longer in the rules are dropped from the state, and the round
   * has a remark about each. For a removed component, the round also has a last {@linkplain
   * Transition#isRemoval change of rating}, to unknown.
   */
  public Optional<Round> step(Cluster rules, Snapshot snapshot) {
    return step(rules, snapshot, List.of());
  }

  Optional<Round> step(Cluster rules, Snapshot snapshot, Collection<NodeMaintenance> nodes) {
    return isNewer(snapshot.at())
        ? Optional.of(
            new TrackerStep(this, rules, snapshot.at())
                .evaluate(snapshot, nodes)
                .continuing(this)
                .withUndelivered(undelivered))
        : Optional.empty();
  }

  /**
   * Returns the new state and the ratings that changed, given a status that was computed elsewhere,
   * for example by recording rules. Its ratings take effect at once, without the {@code for} and
   * {@code recover-for} delays of the checks. The result is empty if the status is not newer than
   * the previous one.
   */
  public Optional<Round> step(ClusterStatus status) {
    return isNewer(status.at())
        ? Optional.of(
            new TrackerStep(this, status.cluster(), status.at())
                .evaluate(status)
                .continuing(this)
                .withUndelivered(undelivered))
        : Optional.empty();
  }

  TrackerState withIncidents(List<Incident> others) {
    return new TrackerState(
        cluster, at, subjects, checks, maintenance, faults, others, undelivered);
  }

  TrackerState withUndelivered(List<IncidentEvent> events) {
    return events.equals(undelivered)
        ? this
        : new TrackerState(cluster, at, subjects, checks, maintenance, faults, incidents, events);
  }

  private boolean isNewer(Instant next) {
    return at.isEmpty() || next.isAfter(at.get());
  }

  /**
   * Returns a copy that also knows what happened before tracking began. Use it to learn the real
   * start time of a problem that was already there in the first snapshot. The current ratings stay
   * the same.
   *
   * <p>This affects the cluster, components and checks whose rating has not changed since the first
   * snapshot:
   *
   * <ul>
   *   <li>If one had the same rating in {@code earlier}, the start time of that rating is taken
   *       from there.
   *   <li>If it had a different rating, that becomes its previous rating.
   * </ul>
   *
   * <p>The start times of the problems of unhealthy checks ({@link #faults}) are corrected too.
   *
   * @param earlier the state just before tracking began. To get one, replay past snapshots from
   *     Prometheus through another {@link StatusTracker}
   */
  public TrackerState precededBy(TrackerState earlier) {
    Map<Subject, Tracked> joined = new LinkedHashMap<>(subjects);
    earlier
        .subjects()
        .forEach(
            (subject, past) -> joined.computeIfPresent(subject, (same, now) -> joined(past, now)));
    return new TrackerState(
        cluster,
        at,
        joined,
        checks,
        maintenance,
        FaultHistory.precededBy(faults, earlier),
        incidents,
        undelivered);
  }

  private static Tracked joined(Tracked past, Tracked now) {
    if (now.before().isPresent()) {
      return now;
    }
    return past.standing().rating() == now.standing().rating()
        ? new Tracked(
            past.standing(), past.before(), now.told(), now.acknowledgement(), past.measured())
        : new Tracked(
            now.standing(), Optional.of(past.standing()), now.told(), now.acknowledgement());
  }

  /**
   * Returns a copy whose time is set back. Use it after the clock of the source was set back,
   * because snapshots that are older than the state would otherwise be ignored.
   *
   * <p>All current ratings stay in effect. A new rating that was waiting for a {@code for} or
   * {@code recover-for} delay starts its wait again. The last successful results, which stand in
   * for failed queries during {@code unknown-grace}, are discarded because their age is no longer
   * known.
   *
   * @param to the new time of the state; the next snapshot must be later than this
   */
  public TrackerState rewound(Instant to) {
    Map<Subject, Tracked> clamped = new LinkedHashMap<>();
    subjects.forEach((subject, tracked) -> clamped.put(subject, rewound(tracked, to)));
    Map<Subject, CheckMemory> fresh = new LinkedHashMap<>();
    checks.forEach((subject, check) ->
        fresh.put(
            subject,
            new CheckMemory(
                check.measured(),
                check.evidence(),
                Optional.empty(),
                Map.of(),
                new Changes(List.of(), check.changes().flapping()),
                check.voters(),
                check.votes(),
                List.of(),
                Map.of(),
                Map.of(),
                check.origins())));
    return new TrackerState(
        cluster,
        Optional.of(to),
        clamped,
        fresh,
        maintenance,
        FaultHistory.rewound(faults, to),
        incidents,
        undelivered);
  }

  private static Tracked rewound(Tracked tracked, Instant to) {
    return new Tracked(
        rewound(tracked.standing(), to),
        tracked.before().map(before -> rewound(before, to)),
        tracked.told(),
        tracked.acknowledgement());
  }

  private static Standing rewound(Standing standing, Instant to) {
    return standing.since().isAfter(to)
        ? new Standing(standing.rating(), to, standing.reasons())
        : standing;
  }

  /** Returns a copy with the maintenance window added, unless an equal one is already there. */
  public TrackerState with(Maintenance window) {
    List<Maintenance> windows = new ArrayList<>(maintenance);
    if (!windows.contains(window)) {
      windows.add(window);
    }
    return new TrackerState(cluster, at, subjects, checks, windows, faults, incidents, undelivered);
  }

  /** Returns a copy with the maintenance window removed, if it is there. */
  public TrackerState without(Maintenance window) {
    List<Maintenance> windows = new ArrayList<>(maintenance);
    windows.remove(window);
    return new TrackerState(cluster, at, subjects, checks, windows, faults, incidents, undelivered);
  }

  /**
   * Returns a copy which records that a person is working on the problem of a cluster, component or
   * check. This replaces any earlier acknowledgement of the subject.
   *
   * @throws IllegalArgumentException if the subject is healthy or is not tracked, or if {@code by}
   *     is blank
   */
  public TrackerState acknowledged(Subject subject, String by, String comment) {
    Tracked tracked = subjects.get(subject);
    if (tracked == null || tracked.standing().rating().isHealthy()) {
      throw new IllegalArgumentException(
          "only a problem can be acknowledged, but %s is %s"
              .formatted(subject, tracked == null ? "not tracked" : "healthy"));
    }
    Acknowledgement given = new Acknowledgement(by, comment, at.orElse(Instant.EPOCH));
    return with(subject, tracked, Optional.of(given));
  }

  /**
   * Returns a copy with the acknowledgement of the given cluster, component or check removed, if it
   * has one.
   */
  public TrackerState unacknowledged(Subject subject) {
    Tracked tracked = subjects.get(subject);
    return tracked == null ? this : with(subject, tracked, Optional.empty());
  }

  /**
   * Returns a copy which records that a person is working on an incident. It pages again if it gets
   * worse, gains a failure, or still lasts at the given time. The rules are those of {@link
   * AcknowledgedFaults#exceededIn}. To take an acknowledgement back, give a time that has passed.
   *
   * @throws IllegalArgumentException if no incident with this id has an alert, or {@code by} is
   *     blank
   */
  public TrackerState acknowledgedIncident(String id, String by, Instant until) {
    List<String> open =
        incidents.stream().filter(one -> !one.alerts().isEmpty()).map(Incident::id).toList();
    if (!open.contains(id)) {
      throw new IllegalArgumentException(
          "the incident must be one of the open ones, %s, was %s"
              .formatted(open, Text.visible(id)));
    }
    Optional<Incident.Assignee> person =
        Optional.of(new Incident.Assignee(by, at.orElse(Instant.EPOCH), until));
    return withIncidents(
        incidents.stream()
            .map(one -> one.id().equals(id) ? one.withAssignee(person) : one)
            .toList());
  }

  private TrackerState with(
      Subject subject, Tracked tracked, Optional<Acknowledgement> acknowledgement) {
    Map<Subject, Tracked> changed = new LinkedHashMap<>(subjects);
    changed.put(subject, tracked.with(acknowledgement));
    return new TrackerState(
        cluster, at, changed, checks, maintenance, faults, incidents, undelivered);
  }
}
