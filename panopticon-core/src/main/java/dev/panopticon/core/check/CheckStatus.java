package dev.panopticon.core.check;

import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.rating.Distance;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Votes;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The result of evaluating one check: its rating, the vote of each instance, and the reasons.
 * Immutable and thread-safe.
 */
public final class CheckStatus {
  /** Marks a recorded status, which has vote counts but no individual voters. */
  private static final Supplier<List<VoterStatus>> NOT_RECORDED = List::of;

  private final Check check;
  private final Rating rating;
  private final Optional<Votes> votes;
  private final Supplier<List<VoterStatus>> voters;
  private final Notes notes;

  /** What the stages after the vote did, in their order. */
  private final List<Revision> revisions;

  /**
   * Whether the rating of a check is based on usable samples, on the absence of usable samples, or
   * on a failed query.
   */
  public enum Evidence {
    /** At least one sample was usable. */
    PROVED,
    /** All queries succeeded, but they returned no usable sample. */
    UNPROVED,
    /** A query failed, or its result was too incomplete to be rated. */
    UNANSWERED
  }

  /**
   * The causes of failed queries, and the remarks.
   *
   * @param isRejected whether the failed queries are wrong
   */
  private record Notes(
      List<String> failures, List<String> remarks, boolean isRejected, Set<Answer.Gap> gaps) {
    Notes(List<String> failures, List<String> remarks) {
      this(List.copyOf(failures), List.copyOf(remarks), false, Set.of());
    }
  }

  private CheckStatus(
      Check check,
      Rating rating,
      Optional<Votes> votes,
      Supplier<List<VoterStatus>> voters,
      Notes notes,
      List<Revision> revisions) {
    this.revisions = revisions;
    this.check = check;
    this.rating = rating;
    this.votes = votes;
    this.voters = voters;
    this.notes = notes;
  }

  static CheckStatus answered(
      Check check,
      Rating rating,
      Votes votes,
      Supplier<List<VoterStatus>> voters,
      List<String> remarks) {
    return new CheckStatus(
        check, rating, Optional.of(votes), voters, new Notes(List.of(), remarks), List.of());
  }

  static CheckStatus unanswered(Check check, List<String> failures, List<String> remarks) {
    Rating rating = check.atMost().orElse(Rating.UNKNOWN);
    return new CheckStatus(
        check,
        Rating.best(rating, Rating.UNKNOWN),
        Optional.empty(),
        List::of,
        new Notes(failures, remarks),
        List.of());
  }

  /**
   * Creates the status of a check that was rated elsewhere, for example by Prometheus recording
   * rules. It is explained like any other status, but without the names and values of individual
   * instances.
   *
   * @param rating the rating to report; it may differ from the one that {@code votes} gives while a
   *     change of rating is being delayed
   */
  public static CheckStatus recorded(Check check, Rating rating, Votes votes) {
    Rating counted =
        Rating.best(
            check.atMost().orElse(Rating.CRITICAL),
            check.combination().rate(votes, check.silence()));
    CheckStatus measured = answered(check, counted, votes, NOT_RECORDED, List.of());
    return counted == rating
        ? measured
        : measured.held(
            rating,
            measured.evidence(),
            "recorded as %s while its votes are %s".formatted(rating.word(), counted.word()));
  }

  /**
   * Creates the status of a check that should have been rated elsewhere, for example by Prometheus
   * recording rules, but whose result is missing. The check is rated as if its queries had failed.
   *
   * @param cause a one-line explanation that helps an operator fix the problem
   */
  public static CheckStatus unrecorded(Check check, String cause) {
    return unanswered(check, List.of(cause), List.of());
  }

  /**
   * Returns the worst of the statuses computed for each replica. Among equal ratings, the one with
   * the fewest healthy votes is the worst.
   */
  static CheckStatus worst(Map<Labels, CheckStatus> byReplica) {
    Map.Entry<Labels, CheckStatus> worst =
        Collections.max(
            byReplica.entrySet(),
            Map.Entry.comparingByValue(
                Comparator.comparing(CheckStatus::rating)
                    .thenComparingInt(status -> -status.votes().map(Votes::healthy).orElse(0))));
    CheckStatus status = worst.getValue();
    ReplicaVoters voters = new ReplicaVoters(byReplica, worst.getKey(), status);
    return new CheckStatus(
        status.check, status.rating, status.votes, voters, status.notes, status.revisions);
  }

  /**
   * Returns a copy that reports the given rating instead of the one that the samples give. Use it
   * to delay a change of rating, as {@code for} does in a Prometheus alerting rule.
   *
   * <p>For example, a check has been critical for 1 minute, but its {@link HoldTimes} require 5.
   * The copy then still reports healthy. The results of the individual instances stay as they were
   * measured.
   *
   * @param inEffect the rating to report
   * @param evidence what {@code inEffect} is based on: usable samples, the absence of usable
   *     samples, or a failed query
   * @param why the reason for the delay. Explanations show this text first, and then what was
   *     measured
   */
  public CheckStatus held(Rating inEffect, Evidence evidence, String why) {
    List<String> failures = evidence == Evidence.UNANSWERED ? List.of(why) : List.of();
    return with(new Notes(failures, and(why), notes.isRejected() && !failures.isEmpty(), gaps()))
        .revised(inEffect, new Revision.Held(this, evidence, why));
  }

  /**
   * Returns the status according to the latest samples, without any delay.
   *
   * <p>A check can require a new rating to {@linkplain HoldTimes persist for some time} before it
   * is reported, like {@code for} in a Prometheus alerting rule. During that time, this status has
   * the old rating, and the returned status has the new one. At all other times, this status itself
   * is returned.
   */
  public CheckStatus measured() {
    return hold().map(Revision.Held::measured).orElse(this);
  }

  /**
   * Returns this measured status with the votes that follow from the last ones. An idle voter keeps
   * its vote, and only new requests change the vote in a request check.
   *
   * @param last gives the last rating of a voter
   * @hidden
   */
  public CheckStatus after(Function<VoterStatus, Rating> last) {
    if (check.idle().isEmpty() || votes.isEmpty()) {
      return this;
    }
    boolean mayRecover = !gaps().contains(Answer.Gap.UNREAD_PAST);
    List<VoterStatus> kept =
        voters().stream().map(one -> one.after(last.apply(one), mayRecover)).toList();
    if (kept.equals(voters())) {
      return this;
    }
    Votes counted = CheckEvaluator.count(kept, votes.get().expected());
    Rating combined = combination().rate(counted, check.silence());
    Rating capped = Rating.best(combined, check.atMost().orElse(Rating.CRITICAL));
    // What other checks said about the old votes does not hold for the new ones.
    List<Revision> valid =
        revisions.stream()
            .filter(one -> !(one instanceof Revision.CountedOnce || one instanceof Revision.Blind))
            .toList();
    // Only a tracker rates a stall, but it is measured in each round.
    Rating bySamples =
        kept.stream().anyMatch(one -> one.rating() == Rating.CRITICAL && one.isStalled())
            ? capped
            : rating;
    CheckStatus next =
        new CheckStatus(check, capped, Optional.of(counted), () -> kept, notes, valid)
            .with(new Revision.Kept(bySamples));
    return isDownCountedOnce() ? next.withoutSilentVoters() : next;
  }

  /**
   * Returns this measured status with the last votes of voters whose samples are lost. It is the
   * same status if they make no difference.
   *
   * @param limit the worst rating that these votes may give
   * @hidden
   */
  public CheckStatus withKeptVotes(Map<String, Rating> last, Rating limit) {
    List<VoterStatus> all = new ArrayList<>(voters());
    all.removeIf(one -> last.containsKey(one.voter()));
    last.forEach((voter, vote) -> all.add(VoterStatus.kept(check, voter, vote)));
    int expected = Math.max(all.size(), votes.map(Votes::expected).orElse(0));
    Votes counted = CheckEvaluator.count(all, expected);
    Rating kept = Rating.best(combination().rate(counted, check.silence()), limit);
    // The voters of such a check page on their own, so each must stay even if another fails too.
    boolean isEachCritical = kept == Rating.CRITICAL && combination().equals(Combination.worst());
    if (!kept.isWorseThan(rating) && !isEachCritical) {
      return this;
    }
    List<VoterStatus> listed = List.copyOf(all);
    return new CheckStatus(check, kept, Optional.of(counted), () -> listed, notes, revisions)
        .with(new Revision.Unseen(freshFault(), evidence()));
  }

  /**
   * Returns a copy with the same rating that has lost some of its samples.
   *
   * @param hosts the hosts that have lost them; none if all have
   * @hidden
   */
  public CheckStatus withVanished(List<String> hosts) {
    return with(new Revision.Vanished(List.copyOf(hosts)));
  }

  /**
   * Returns the hosts that were given to {@link #withVanished}; empty if no sample has vanished.
   *
   * @hidden
   */
  public Optional<List<String>> vanished() {
    return last(Revision.Vanished.class).map(Revision.Vanished::hosts);
  }

  /**
   * Returns whether the measured rating is a warning only because another check counts the
   * instances that are silent in this one.
   *
   * @hidden
   */
  public boolean isDownCountedOnce() {
    return last(Revision.CountedOnce.class).isPresent();
  }

  /**
   * Returns a copy that is a warning instead of unknown, if the usable votes alone are no worse.
   *
   * @hidden
   */
  public CheckStatus withoutSilentVoters() {
    boolean areOthersEnough =
        votes
            .filter(all -> rating == Rating.UNKNOWN && all.usable() > 0)
            .map(all -> new Votes(all.healthy(), all.warning(), all.unknown(), all.critical(), 0))
            .filter(rest -> !combination().rate(rest, check.silence()).isWorseThan(Rating.WARNING))
            .isPresent();
    return areOthersEnough ? revised(Rating.WARNING, new Revision.CountedOnce()) : this;
  }

  /**
   * Returns the fault that the samples of this very round show: healthy if a query failed, if the
   * rating is only held or remembered, or if it is {@linkplain #isPartOfOutage part of an outage}.
   * Only such a fault may notify anybody.
   *
   * @hidden
   */
  public Rating freshFault() {
    CheckStatus now = measured();
    if (isPartOfOutage() || !(now.isAnswered() || now.isRejected())) {
      return Rating.HEALTHY;
    }
    return Rating.best(
        now.rating,
        last(Revision.Unseen.class)
            .map(Revision.Unseen::bySamples)
            .or(() -> last(Revision.Kept.class).map(Revision.Kept::bySamples))
            .orElse(now.rating));
  }

  /**
   * Returns a copy with the same rating, whose fault belongs to the outage that another check
   * reports.
   *
   * @hidden
   */
  public CheckStatus asPartOf(Check outage) {
    return with(new Revision.PartOfOutage(outage.id()));
  }

  /**
   * Returns whether the check fails only because its instances are down, or have just returned.
   *
   * @hidden
   */
  public boolean isPartOfOutage() {
    return last(Revision.PartOfOutage.class).isPresent();
  }

  /**
   * Returns whether failed requests decide the rating, and the last scrape has fewer of them.
   *
   * @hidden
   */
  public boolean isFading() {
    if (check.requests().isEmpty()) {
      return false;
    }
    List<VoterStatus> deciding =
        voters().stream().filter(voter -> !rating.isWorseThan(voter.rating())).toList();
    return !deciding.isEmpty() && deciding.stream().allMatch(VoterStatus::isFading);
  }

  /**
   * Returns a copy with the given note added to its {@link #remarks()}. The rating is unchanged.
   */
  public CheckStatus withRemark(String remark) {
    return with(new Notes(notes.failures(), and(remark), notes.isRejected(), gaps()));
  }

  /**
   * Returns a copy that is unknown, for the given reason.
   *
   * @hidden
   */
  public CheckStatus asBlind(String reason) {
    return revised(Rating.UNKNOWN, new Revision.Blind(reason));
  }

  /**
   * Returns whether the rating is unknown, and no worse, because only an {@linkplain
   * Check.Builder#exporter exporter} seems to have failed.
   *
   * <p>For example, the PostgreSQL exporter is down, but an application that needs the database
   * still serves requests. The database probably works, but cannot be observed.
   */
  public boolean isBlind() {
    return !revisions.isEmpty() && revisions.get(revisions.size() - 1) instanceof Revision.Blind;
  }

  /**
   * Returns the runbook of the check. In its commands, placeholders such as {@code HOST}, {@code
   * POD} and {@code MOUNTPOINT} are filled in from the labels of the worst voter, if it has them.
   */
  public String runbook() {
    return RunbookCommands.complete(check().about().runbook(), this, any -> true);
  }

  /**
   * Returns the {@linkplain #runbook() runbook} for one failing {@linkplain VoterStatus#voter()
   * voter}, such as one address of a probe.
   */
  public String runbook(String voter) {
    return RunbookCommands.complete(
        check().about().runbook(), this, one -> one.voter().equals(voter));
  }

  /** Returns a copy that is marked as having invalid queries. */
  CheckStatus rejected() {
    return with(new Notes(notes.failures(), notes.remarks(), true, gaps()));
  }

  boolean isBlended() {
    return last(Revision.Blended.class).isPresent();
  }

  CheckStatus withGaps(Set<Answer.Gap> gaps) {
    return gaps.isEmpty()
        ? this
        : with(new Notes(notes.failures(), notes.remarks(), notes.isRejected(), Set.copyOf(gaps)));
  }

  /**
   * Returns the gaps in the answers to its queries.
   *
   * @hidden
   */
  public Set<Answer.Gap> gaps() {
    return notes.gaps();
  }

  /** Returns a copy with the rating and votes that apply during maintenance. */
  CheckStatus excused(
      Rating better, Votes counted, List<VoterStatus> heard, Revision.Excused excuse) {
    List<VoterStatus> all = List.copyOf(heard);
    return new CheckStatus(check, better, Optional.of(counted), () -> all, notes, revisions)
        .with(excuse);
  }

  /**
   * Returns a copy with the same rating that names only some of its voters.
   *
   * @hidden
   */
  public CheckStatus naming(Predicate<VoterStatus> which) {
    List<VoterStatus> named = voters().stream().filter(which).toList();
    return new CheckStatus(check, rating, votes, () -> named, notes, revisions);
  }

  /**
   * Returns a copy that is rated without some backends of a proxy, because their services allow
   * more.
   *
   * @hidden
   */
  public CheckStatus withoutBackends(Predicate<VoterStatus> isAllowed) {
    List<VoterStatus> others = voters().stream().filter(isAllowed.negate()).toList();
    int dropped = voters().size() - others.size();
    if (dropped == 0 || votes.isEmpty()) {
      return this;
    }
    Votes counted = CheckEvaluator.count(others, votes.get().expected() - dropped);
    Rating combined = combination().rate(counted, check.silence());
    return new CheckStatus(
            check,
            Rating.best(rating, combined),
            Optional.of(counted),
            () -> others,
            notes,
            revisions)
        .with(new Revision.LeftToServices());
  }

  /**
   * Returns a status in which the silent voters on lost nodes vote critical.
   *
   * @hidden
   */
  public CheckStatus withLost(Predicate<VoterStatus> isLost) {
    List<VoterStatus> all =
        voters().stream().map(one -> isLost.test(one) ? one.lost() : one).toList();
    if (all.equals(voters()) || votes.isEmpty()) {
      return this;
    }
    Votes counted = CheckEvaluator.count(all, votes.get().expected());
    Rating combined = combination().rate(counted, check.silence());
    Rating capped = Rating.best(combined, check.atMost().orElse(Rating.CRITICAL));
    return new CheckStatus(check, capped, Optional.of(counted), () -> all, notes, revisions)
        .with(new Revision.Lost());
  }

  CheckStatus with(Revision revision) {
    return revised(rating, revision);
  }

  private CheckStatus with(Notes other) {
    return new CheckStatus(check, rating, votes, voters, other, revisions);
  }

  private CheckStatus revised(Rating next, Revision revision) {
    List<Revision> all = Stream.concat(revisions.stream(), Stream.of(revision)).toList();
    return new CheckStatus(check, next, votes, voters, notes, all);
  }

  private <T extends Revision> Optional<T> last(Class<T> stage) {
    for (int i = revisions.size() - 1; i >= 0; i--) {
      if (stage.isInstance(revisions.get(i))) {
        return Optional.of(stage.cast(revisions.get(i)));
      }
    }
    return Optional.empty();
  }

  private Optional<Revision.Held> hold() {
    return last(Revision.Held.class);
  }

  /**
   * Returns why this status is not simply the result of the votes, with one line for each stage
   * that revised it. The stages are, in this order: partial answers, maintenance, instances that
   * another check reports as down, failed exporters, backends that their services rate, votes kept
   * from the previous round, lost samples, and hold times. The wording may change in any release.
   */
  public List<String> revisions() {
    return revisions.stream().map(Revision::reason).toList();
  }

  /**
   * Returns one line for each node that this check treated as being in maintenance, such as {@code
   * node3 is in maintenance until 16:00 UTC (anna: kernel update)}.
   */
  public List<String> maintenance() {
    return last(Revision.Excused.class).map(Revision.Excused::maintenance).orElse(List.of());
  }

  /** Returns the check's combination, adjusted for votes that maintenance excuses. */
  Combination combination() {
    return last(Revision.Excused.class)
        .map(Revision.Excused::combination)
        .orElseGet(check::combination);
  }

  private List<String> and(String remark) {
    List<String> more = new ArrayList<>(notes.remarks());
    more.add(remark);
    return List.copyOf(more);
  }

  /** Returns the check that was rated. */
  public Check check() {
    return check;
  }

  /**
   * Returns the rating of the check. If the check has a {@linkplain Check#atMost() limit}, such as
   * "at most warning", the rating is never worse than that.
   *
   * <p>When a cluster is watched over time, a new rating may have to {@linkplain HoldTimes persist
   * for a while} before it takes effect. Until then, this method returns the old rating.
   */
  public Rating rating() {
    return rating;
  }

  /**
   * Returns whether the rating is based on usable samples, on the absence of usable samples, or on
   * a failed query.
   */
  public Evidence evidence() {
    if (hold().isPresent()) {
      return hold().get().evidence();
    }
    Optional<Revision.Unseen> unseen = last(Revision.Unseen.class);
    if (unseen.isPresent()) {
      return unseen.get().evidence();
    }
    return votes
        .map(counted -> counted.usable() > 0 ? Evidence.PROVED : Evidence.UNPROVED)
        .orElse(Evidence.UNANSWERED);
  }

  /**
   * Returns whether all queries of the check succeeded. If a query failed, the rating is unknown.
   * The exception is a check that is {@linkplain Check#atMost() configured to be at most a
   * warning}: it is rated warning.
   */
  public boolean isAnswered() {
    return notes.failures().isEmpty();
  }

  /**
   * Returns whether the check could not be rated only because its queries were rejected as invalid.
   * This indicates a mistake in the rules, not a failure of the server.
   */
  public boolean isRejected() {
    return notes.isRejected();
  }

  /**
   * Returns the reasons why queries failed, without duplicates. The list is empty if all queries
   * succeeded.
   */
  public List<String> failures() {
    return notes.failures();
  }

  /**
   * Returns how many instances are healthy, warning, unknown, critical or without a usable sample.
   * The result is empty if the check could not be rated, for example because a query failed.
   */
  public Optional<Votes> votes() {
    return votes;
  }

  /**
   * Returns the status of each voter (instance): first those that reported samples, then those that
   * are expected by name but did not report.
   *
   * <p>Missing voters whose names are not known are not listed. They are only counted in {@link
   * #votes()}.
   */
  public List<VoterStatus> voters() {
    return voters.get();
  }

  /**
   * Returns whether this status was {@linkplain #recorded computed elsewhere}, for example by
   * recording rules. If so, {@link #voters()} is empty.
   */
  @SuppressWarnings("ReferenceEquality") // an empty list of voters is equal to the marker
  public boolean isRecorded() {
    return voters == NOT_RECORDED;
  }

  /**
   * Returns whether redundant Prometheus servers (replicas) agree on this check: each instance gets
   * the same rating, no matter which server's samples are used. Returns true if there is only one
   * server.
   */
  public boolean areReplicasEqual() {
    return !(voters instanceof ReplicaVoters replicas) || replicas.areEqual();
  }

  /**
   * Returns notes that do not affect the rating, for example that more instances reported than
   * expected.
   */
  public List<String> remarks() {
    return notes.remarks();
  }

  /**
   * Returns how many more instances must stop reporting for the rating to become {@code target} or
   * worse. From best to worst, the ratings are healthy, warning, unknown and critical.
   *
   * <p>The result is 0 if the reported rating is already that bad. It is also 0 if the latest
   * samples are that bad, but the change of rating is {@linkplain HoldTimes still being delayed}.
   *
   * <p>Otherwise, the result is empty in these cases:
   *
   * <ul>
   *   <li>A query failed.
   *   <li>No number of missing instances leads to {@code target}. For example, a check that is
   *       {@linkplain Check#atMost() limited to warning} never becomes critical.
   * </ul>
   */
  public OptionalInt lossesUntil(Rating target) {
    if (!target.isWorseThan(rating)) {
      return OptionalInt.of(0);
    }
    if (measured() != this) {
      return measured().lossesUntil(target);
    }
    boolean isBeyondCap = check.atMost().filter(target::isWorseThan).isPresent();
    return votes.isEmpty() || isBeyondCap
        ? OptionalInt.empty()
        : combination().lossesUntil(target, votes.orElseThrow(), check.silence());
  }

  /**
   * Returns how many instances must become healthy for the rating to become {@code target} or
   * better. From best to worst, the ratings are healthy, warning, unknown and critical.
   *
   * <p>The result is 0 if the reported rating is already that good. It is also 0 if the latest
   * samples are that good, but the change of rating is {@linkplain HoldTimes still being delayed}.
   *
   * <p>Otherwise, the result is empty in these cases:
   *
   * <ul>
   *   <li>A query failed.
   *   <li>No number of recovered instances leads to {@code target}.
   * </ul>
   */
  public OptionalInt returnsUntil(Rating target) {
    if (!rating.isWorseThan(target)) {
      return OptionalInt.of(0);
    }
    if (measured() != this) {
      return measured().returnsUntil(target);
    }
    return votes.isEmpty()
        ? OptionalInt.empty()
        : combination().returnsUntil(target, votes.orElseThrow(), check.silence());
  }

  /**
   * Returns the numbers of voters (instances) that must fail for the rating to get worse, or
   * recover for it to get better.
   */
  public Distance distance() {
    return new Distance(
        rating.worse().map(this::lossesUntil).orElse(OptionalInt.empty()),
        lossesUntil(Rating.CRITICAL),
        rating.better().map(this::returnsUntil).orElse(OptionalInt.empty()));
  }

  /**
   * Returns a sentence that describes the failure, such as {@code etcd has no leader} or {@code
   * Redis refuses writes on node2}.
   *
   * <p>The result is empty in these cases:
   *
   * <ul>
   *   <li>The rating is healthy or unknown.
   *   <li>The rating is only due to missing samples.
   *   <li>The check defines no {@linkplain Check#fault() phrase for its failure}, such as {@code
   *       has no leader}.
   * </ul>
   *
   * @param component the title of the check's component, which starts the sentence
   */
  public Optional<String> fault(String component) {
    return new CheckExplanation(this).fault().map(end -> component + " " + end);
  }

  /**
   * Returns a one-line summary of how many instances are healthy, without their names, such as
   * {@code 2 of 3 healthy, 3 needed, one more loss is critical}.
   */
  public String summary() {
    return hold()
        .map(hold -> hold.reason() + ": " + hold.measured().summary())
        .or(() -> last(Revision.Blind.class).map(Revision::reason))
        .orElseGet(() -> new CheckExplanation(this).summary());
  }

  /**
   * Returns lines of text that say which instances are not healthy, and why. Instances that missed
   * the same threshold share a line. At most five failing instances are named, and the rest are
   * counted.
   */
  public List<String> troubledVoters() {
    return measured().isBlind() ? List.of() : new CheckExplanation(this).voters();
  }

  /**
   * Returns a one-line explanation of the rating. It gives the number of healthy instances, the
   * failing instances with the thresholds that they missed, and whether the failure of one more
   * instance would worsen the rating.
   */
  public String reason() {
    return hold()
        .map(hold -> hold.reason() + ": " + hold.measured().reason())
        .or(() -> last(Revision.Blind.class).map(Revision::reason))
        .orElseGet(() -> new CheckExplanation(this).text());
  }

  @Override
  public String toString() {
    return "%s is %s: %s".formatted(check.id(), rating.word(), reason());
  }
}
