package dev.panopticon.core.internal.incident;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.Role;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.rating.Rating;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * An incident in one round: a cause, its symptoms, and a {@linkplain IncidentState state}. Only
 * {@link Incidents} changes it, while it derives that round.
 */
public final class TrackedIncident {
  /** An incident is new for this long. */
  private static final Duration SETTLING = Duration.ofMinutes(5);

  /** The time for which a symptom may lack a verdict after the repair, besides its ranges. */
  private static final Duration MAX_UNSEEN = Duration.ofSeconds(90);

  /** After a gap, ranges take this long to fill. */
  private static final Duration REFILLING = Duration.ofMinutes(5);

  private record CheckId(String component, String check) {
    Stream<CheckStatus> in(ClusterStatus status) {
      return checks(status, List.of(component)).filter(one -> one.check().id().equals(check));
    }
  }

  /** Its own number, followed by those of the incidents that it has taken in. */
  private final List<Integer> numbers = new ArrayList<>();

  private final Set<String> faults = new TreeSet<>();

  /** The ids of all causes and components that it has blamed. */
  private final Set<String> blamed = new HashSet<>();

  /** The components that had an incident of their own until its cause was known. */
  private final Set<String> takenIn = new HashSet<>();

  /** The components whose warnings began with their report of its lost nodes. */
  private final Set<String> observers = new HashSet<>();

  /** The root causes that have had one reason in common, such as the drain of a node. */
  private final Set<String> peers = new HashSet<>();

  /** The checks of its causes that were critical. One that has left the rules cannot fail again. */
  private final Set<CheckId> outages = new HashSet<>();

  /** The failing checks of other components that its cause has explained. */
  private final Set<CheckId> symptoms = new HashSet<>();

  private final SymptomTimes symptomTimes = new SymptomTimes();

  private IncidentState state = IncidentState.NEW;
  private Instant from;
  private Optional<Instant> to = Optional.empty();
  private Episodes episodes;

  /**
   * The worst rating of its causes so far, and the longest {@code for} of their critical checks.
   */
  private Rating worst = Rating.HEALTHY;

  private Duration holdTime = Duration.ZERO;

  /** The last time at which its cause had its worst rating, or could not be seen. */
  private Instant unrepairedAt;

  private Optional<Cause> cause = Optional.empty();
  private Rating rating = Rating.HEALTHY;
  private boolean hasNewCause;

  /** Whether an outage that has returned before is milder at the moment. */
  private boolean isBetweenOutages;

  /** Since when the checks of its outage pass, while symptoms or milder faults keep it open. */
  private Optional<Instant> passingSince = Optional.empty();

  TrackedIncident(List<Integer> numbers, Instant from, Collection<String> faults) {
    this.from = from;
    this.faults.addAll(faults);
    this.numbers.addAll(numbers);
    blamed.addAll(faults);
    episodes = Episodes.first(from);
    unrepairedAt = from;
  }

  /** Returns a copy for the next round, without a cause and without the faults that are over. */
  TrackedIncident carriedOver(ClusterStatus status, List<Cause> causes, Instant at) {
    TrackedIncident next = new TrackedIncident(numbers, from, List.of());
    faults.stream()
        .filter(id -> lasts(id, status, causes) && !isRepaired(id, status))
        .forEach(next.faults::add);
    next.blamed.addAll(blamed);
    if (to.isEmpty()) {
      next.peers.addAll(peers);
    }
    takenIn.stream().filter(next.faults::contains).forEach(next.takenIn::add);
    observers.stream().filter(next.faults::contains).forEach(next.observers::add);
    symptoms.stream()
        .filter(one -> one.in(status).anyMatch(check -> !check.rating().isHealthy()))
        .forEach(next.symptoms::add);
    outages.stream().filter(one -> one.in(status).findAny().isPresent()).forEach(next.outages::add);
    // The symptoms that remain would otherwise be taken for the return of its outage.
    next.outages.removeIf(one -> isRepaired(one.component(), status));
    next.symptomTimes.continueFrom(symptomTimes, at);
    next.to = to;
    next.episodes = episodes;
    next.worst = worst;
    next.holdTime = holdTime;
    boolean isHidden = checks(status, blamed).noneMatch(check -> Signs.isOwn(check.measured()));
    next.unrepairedAt = isHidden && !blamed.contains(Cause.NODES) ? at : unrepairedAt;
    next.state = state;
    if (to.isEmpty() && state != IncidentState.UNPROVEN) {
      next.noteReturn(passingSince, status, at);
    }
    next.findState(status, at);
    return next;
  }

  /** An outage can return before the symptoms of the last one have ended. */
  private void noteReturn(Optional<Instant> repair, ClusterStatus status, Instant at) {
    List<Rating> ratings =
        outages.stream().flatMap(one -> one.in(status)).map(CheckStatus::rating).toList();
    if (ratings.contains(Rating.CRITICAL)) {
      repair
          .filter(end -> isWithin(Episodes.MAX_PAUSE, end, at))
          .ifPresent(end -> episodes = episodes.returned(end, at));
    } else if (!ratings.isEmpty() && ratings.stream().allMatch(Rating::isHealthy)) {
      passingSince = repair.or(() -> Optional.of(at));
    }
  }

  /** Lost nodes cannot be seen while the source has a gap. A healthy cluster has no incident. */
  private static boolean lasts(String id, ClusterStatus status, List<Cause> causes) {
    String seenBy = id.equals(Cause.NODES) ? RootCause.SOURCE : id;
    return !status.rating().isHealthy()
        && (causes.stream().anyMatch(cause -> cause.id().equals(id) || cause.id().equals(seenBy))
            || status.component(id).filter(one -> !one.own().isHealthy()).isPresent());
  }

  /**
   * Returns whether the outage of a component is over, and only symptoms of another cause remain.
   */
  private boolean isRepaired(String id, ClusterStatus status) {
    ComponentStatus component = status.component(id).orElse(null);
    List<CheckStatus> failed =
        outages.stream()
            .filter(one -> one.component().equals(id))
            .flatMap(one -> one.in(status))
            .filter(check -> !check.check().isSymptom())
            .toList();
    return component != null
        && !blamed.contains(Cause.NODES)
        && !failed.isEmpty()
        && failed.stream().allMatch(check -> check.rating().isHealthy())
        && component.role() != Role.ROOT_CAUSE
        && component.explainedBy().stream()
            .anyMatch(other -> !other.equals(RootCause.SOURCE) && !blamed.contains(other));
  }

  void findState(ClusterStatus status, Instant at) {
    isBetweenOutages =
        to.isEmpty()
            && episodes.returns() > 0
            && !outages.isEmpty()
            && unrepairedAt.isBefore(at)
            && isWithin(episodes.patience(unrepairedAt, holdTime), unrepairedAt, at);
    if (to.isPresent()) {
      state = mayReturn(status, at) ? IncidentState.PAUSED : IncidentState.CLOSED;
    } else if (unrepairedAt.isBefore(at) && hasUnseenSymptom(status, at)) {
      state = IncidentState.UNPROVEN;
    } else {
      state = isWithin(SETTLING, from, at) ? IncidentState.NEW : IncidentState.ESTABLISHED;
    }
  }

  /** A fault that is measured again keeps the pause going until its hold time has decided. */
  private boolean mayReturn(ClusterStatus status, Instant at) {
    Instant end = to.orElseThrow();
    if (state == IncidentState.CLOSED || outages.isEmpty() || at.isBefore(end)) {
      return false;
    }
    return isWithin(episodes.patience(end, holdTime), end, at)
        || (state == IncidentState.PAUSED
            && checks(status, blamed)
                .anyMatch(check -> check.measured().freshFault() == Rating.CRITICAL));
  }

  private boolean hasUnseenSymptom(ClusterStatus status, Instant at) {
    return symptoms.stream()
        .flatMap(symptom -> symptom.in(status))
        .filter(check -> check.rating() == Rating.UNKNOWN || !Signs.isOwn(check.measured()))
        .map(check -> Signs.shortestRange(check.check()).isZero() ? Duration.ZERO : REFILLING)
        .anyMatch(range -> isWithin(range.plus(MAX_UNSEEN), unrepairedAt, at));
  }

  /** Takes a cause of this round. Only the first one, which is the worst, describes it. */
  void follow(Cause next, ClusterStatus status, Instant at) {
    to.ifPresent(end -> episodes = episodes.returned(end, at));
    to = Optional.empty();
    symptomTimes.noteCritical(next, status, /* isFirstRound= */ worst.isHealthy());
    faults.add(next.id());
    blamed.add(next.id());
    if (!next.isNodes() && next.roots().size() > 1) {
      peers.addAll(next.components());
    }
    if (!worst.isWorseThan(next.rating())) {
      worst = next.rating();
      unrepairedAt = at;
    }
    for (String id : next.components()) {
      for (CheckStatus check : status.component(id).orElseThrow().troubled()) {
        symptomTimes.noteFailing(id, check, at);
        if (check.rating() == Rating.CRITICAL && next.rating() == Rating.CRITICAL) {
          outages.add(new CheckId(id, check.check().id()));
          holdTime = Collections.max(List.of(holdTime, check.check().holdTimes().worse()));
        }
      }
    }
    Rating severity = next.rating();
    for (RootCause root : next.isSource() ? List.<RootCause>of() : next.roots()) {
      for (String id : root.takesDown()) {
        ComponentStatus other = status.component(id).orElseThrow();
        for (CheckStatus check : other.troubled()) {
          if (other.explainedBy(check).contains(root.id())) {
            symptoms.add(new CheckId(id, check.check().id()));
            symptomTimes.noteFailing(id, check, at);
            severity = Rating.worst(severity, check.rating());
          }
        }
      }
    }
    rating = Rating.worst(rating, Rating.best(severity, status.rating()));
    cause = cause.or(() -> Optional.of(next));
    findState(status, at);
  }

  /** Marks it as one that begins in this round. */
  void begin(Optional<TrackedIncident> earlier) {
    hasNewCause = true;
    earlier
        .filter(one -> one.worst == Rating.CRITICAL)
        .ifPresent(one -> episodes = one.episodes.returned(one.to.orElseThrow(), from));
  }

  /** Gives it the rating of the cluster, because its cause is the worst. */
  void lead(ClusterStatus status) {
    rating = status.rating();
  }

  void end(ClusterStatus status, Instant at) {
    to = Optional.of(at);
    symptoms.clear();
    findState(status, at);
  }

  /** Continues under the number and the start of the older of the two. */
  void takeIn(TrackedIncident other) {
    boolean isOlder = other.from.isBefore(from);
    numbers.addAll(isOlder ? 0 : numbers.size(), other.numbers);
    from = isOlder ? other.from : from;
    faults.addAll(other.faults);
    (other.cause.isEmpty() ? takenIn : observers).addAll(other.faults);
    hasNewCause = true;
  }

  /** Adds a component whose faults are all due to its cause. */
  void blame(String component) {
    faults.add(component);
    blamed.add(component);
  }

  /** Lets go of a component that it has taken in, and that now has a fault of its own. */
  void release(String component) {
    faults.remove(component);
    takenIn.remove(component);
  }

  private static boolean isWithin(Duration limit, Instant start, Instant at) {
    return Duration.between(start, at).compareTo(limit) < 0;
  }

  private static Stream<CheckStatus> checks(ClusterStatus status, Collection<String> components) {
    return components.stream()
        .flatMap(id -> status.component(id).stream())
        .flatMap(component -> component.checks().stream());
  }

  IncidentState state() {
    return state;
  }

  boolean isPaused() {
    return state == IncidentState.PAUSED || isBetweenOutages;
  }

  Rating worst() {
    return worst;
  }

  Episodes episodes() {
    return episodes;
  }

  boolean hasBlamed(String id) {
    return blamed.contains(id);
  }

  Optional<Instant> firstHit(String component) {
    return symptomTimes.firstCritical(component);
  }

  boolean hasRecentlyHit(String component) {
    return to.isEmpty() && symptomTimes.isRecent(component);
  }

  boolean hasPeer(String component) {
    return peers.contains(component);
  }

  boolean hasObserver(String component) {
    return observers.contains(component);
  }

  boolean hasTakenIn(String component) {
    return takenIn.contains(component);
  }

  /** Returns the number that identifies it from round to round. */
  public int number() {
    return numbers.get(0);
  }

  /** Returns its number, followed by those of the incidents that have become part of it. */
  public List<Integer> numbers() {
    return List.copyOf(numbers);
  }

  /** Returns its start. */
  public Instant from() {
    return from;
  }

  /** Returns its end; empty while it is open. It opens again if its fault returns soon. */
  public Optional<Instant> to() {
    return to;
  }

  /** Returns whether its cause showed only minutes ago, so that more of its effects may follow. */
  public boolean isNew() {
    return state == IncidentState.NEW;
  }

  /** Returns the ids of the causes and components whose faults keep it open. */
  public Set<String> faults() {
    return Collections.unmodifiableSet(faults);
  }

  /** Returns its cause; empty while that is hidden, which it never is when the incident begins. */
  public Optional<Cause> cause() {
    return cause;
  }

  /**
   * Returns the rating of its worst part, but none that is worse than the cluster's; healthy while
   * its cause is hidden. The worst cause has the rating of the cluster.
   */
  public Rating rating() {
    return rating;
  }

  /** Returns whether it gets its cause in this round: it begins, or takes in another incident. */
  public boolean hasNewCause() {
    return hasNewCause;
  }
}
