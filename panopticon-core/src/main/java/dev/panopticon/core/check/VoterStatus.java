package dev.panopticon.core.check;

import dev.panopticon.core.internal.traffic.LatencyRule;
import dev.panopticon.core.internal.traffic.TrafficRule;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Vote;
import dev.panopticon.core.sample.Labels;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The result of a check for one voter (instance): its vote, the sample values behind it, and the
 * reason. Immutable and thread-safe.
 */
public final class VoterStatus {
  private final Check check;
  private final HostLabel hosts;
  private final String voter;

  /** The value of the label that identifies the voter, or a list with those of several labels. */
  private final Object key;

  private final Vote vote;
  private final @Nullable Row row;
  private final String problem;
  private final VoterSamples.OfVoter samples;

  /** The labels of the server that stored its samples, if the voter has another vote elsewhere. */
  private final Labels replica;

  private final Doubt doubt;

  /** The reason why a vote proves less than it says. */
  enum Doubt {
    NONE,
    /** It is healthy because there was nothing to measure. */
    IDLE,
    /** It is not healthy, but only because of missing samples or an undercount. */
    UNSEEN,
    /** It is not healthy, because nothing has shown that an earlier fault has ended. */
    KEPT
  }

  /**
   * Creates a status. Explanations are only built when they are read.
   *
   * @param voter the key by which its samples are grouped
   * @param row the numbers that decided the vote; null if none were usable
   * @param problem the reason why the voter is silent; empty if it is not
   * @param samples all samples of the voter if it has several for one query; otherwise none
   */
  VoterStatus(
      Check check,
      HostLabel hosts,
      Object voter,
      Vote vote,
      @Nullable Row row,
      String problem,
      VoterSamples.OfVoter samples,
      Doubt doubt) {
    this(check, hosts, voter, vote, row, problem, samples, doubt, Labels.none());
  }

  private VoterStatus(
      Check check,
      HostLabel hosts,
      Object voter,
      Vote vote,
      @Nullable Row row,
      String problem,
      VoterSamples.OfVoter samples,
      Doubt doubt,
      Labels replica) {
    this.doubt = doubt;
    this.check = check;
    this.hosts = hosts;
    this.key = voter;
    this.voter = VoterEvaluator.name(check, voter);
    this.vote = vote;
    this.row = row;
    this.problem = problem;
    this.samples = samples;
    this.replica = replica;
  }

  /** Returns this status with the labels of the server that stored the samples. */
  VoterStatus storedBy(Labels server) {
    return new VoterStatus(check, hosts, key, vote, row, problem, samples, doubt, server);
  }

  /** Returns the status of this voter if its last rating is known. Only evidence changes that. */
  VoterStatus after(Rating last, boolean mayRecover) {
    if (row == null || vote == Vote.SILENT) {
      return this;
    }
    TrafficFormula formula = TrafficFormula.of(check).orElse(null);
    Rating ofIdle = isIdle() ? last : rating();
    Rating byRule = formula == null ? ofIdle : formula.rule().next(last, formula.numbers(row));
    Rating next = check.limited(mayRecover ? byRule : Rating.worst(last, byRule), row);
    Doubt why = next.isHealthy() ? Doubt.IDLE : Doubt.KEPT;
    return next == rating()
        ? this
        : new VoterStatus(check, hosts, key, Vote.of(next), row, problem, samples, why, replica);
  }

  /** Returns whether this voter is of a request check whose rule finds something in its numbers. */
  private boolean shows(BiPredicate<TrafficRule, TrafficRule.Numbers> finding) {
    TrafficFormula formula = TrafficFormula.of(check).orElse(null);
    return formula != null && row != null && finding.test(formula.rule(), formula.numbers(row));
  }

  boolean isFading() {
    return shows(TrafficRule::isFading);
  }

  /**
   * Returns whether its requests take so long that users give up, whether or not they were quick
   * before.
   *
   * @hidden
   */
  public boolean isStalled() {
    return shows(
        (rule, numbers) -> rule instanceof LatencyRule latency && latency.isStalled(numbers));
  }

  /**
   * Returns whether the vote shows that real requests succeed. A check without an idle condition,
   * such as a probe, can pass while all of them fail.
   *
   * @hidden
   */
  public boolean provesWork() {
    return vote == Vote.HEALTHY
        && !isIdle()
        && check.idle().isPresent()
        && (check.requests().isEmpty() || shows(TrafficRule::provesWork));
  }

  /**
   * Returns the reason for the vote in words, if it is not simply a value that misses a limit.
   *
   * @hidden
   */
  public Optional<String> finding() {
    TrafficFormula formula = TrafficFormula.of(check).orElse(null);
    if (formula != null && row != null) {
      return Optional.of(formula.describe(rating(), row));
    }
    if (doubt != Doubt.KEPT) {
      return Optional.empty();
    }
    return Optional.of(
        row == null
            ? "it has not been measured since it failed, so nothing shows a recovery"
            : "it has been idle since it failed, so nothing shows a recovery");
  }

  /** Returns a voter that is no longer measured, with its last vote. */
  static VoterStatus kept(Check check, String voter, Rating last) {
    VoterStatus silent = withoutSample(check, voter);
    return new VoterStatus(
        check, silent.hosts, silent.key, Vote.of(last), null, "", silent.samples, Doubt.KEPT);
  }

  /**
   * Returns the label {@code instance} of the samples that decided the vote, by the name of their
   * query. A query without a sample has no entry. Of a request check, only the first query has one.
   *
   * @hidden
   */
  public Map<String, String> instances() {
    Map<String, String> instances = new LinkedHashMap<>();
    if (row == null) {
      return instances;
    }
    List<Question.Input> inputs = check.question().inputs();
    instances.put(inputs.get(0).name(), row.label("instance"));
    for (int place = 1; place < inputs.size() && check.requests().isEmpty(); place++) {
      if (!row.isAbsent(place)) {
        instances.put(inputs.get(place).name(), row.series(place).value("instance"));
      }
    }
    return instances;
  }

  static VoterStatus withoutSample(Check check, String voter) {
    Object key = check.voters().by().size() > 1 ? Voters.identity(voter) : voter;
    return silent(check, HostLabel.NONE, key, "no sample");
  }

  /** Returns this voter as a silent one, because its samples are too old. */
  VoterStatus outdated() {
    return vote == Vote.SILENT ? this : silent(check, hosts, key, "its samples are too old");
  }

  /** Returns a critical vote in place of a silent one. */
  VoterStatus lost() {
    return vote == Vote.SILENT
        ? new VoterStatus(
            check,
            hosts,
            key,
            Vote.CRITICAL,
            null,
            "its machine is gone",
            VoterSamples.OfVoter.NONE,
            Doubt.NONE)
        : this;
  }

  private static VoterStatus silent(Check check, HostLabel hosts, Object key, String problem) {
    return new VoterStatus(
        check, hosts, key, Vote.SILENT, null, problem, VoterSamples.OfVoter.NONE, Doubt.UNSEEN);
  }

  /**
   * Returns the values of the {@linkplain Voters#by() labels that identify this voter}.
   *
   * @hidden
   */
  public List<String> identity() {
    return key instanceof List<?> values
        ? values.stream().map(Objects::toString).toList()
        : List.of(key.toString());
  }

  /**
   * Returns the value of a label that identifies this voter, or an empty string for any other
   * label.
   *
   * @hidden
   */
  public String label(String name) {
    int place = check.voters().by().indexOf(name);
    List<String> values = place < 0 ? List.of() : identity();
    return place >= 0 && place < values.size() ? values.get(place) : "";
  }

  /**
   * Returns a label of the voter, or else of the series that decided its vote; empty if there is
   * none.
   */
  String seriesLabel(String name) {
    String value = label(name);
    if (row != null && check.question().fold().isEmpty()) {
      for (int place = 0; value.isEmpty() && place < row.seriesCount(); place++) {
        value = row.series(place).value(name);
      }
    }
    return value;
  }

  /**
   * Returns the name of the voter, such as {@code node1}. It consists of the values of the
   * {@linkplain Voters#by() labels that identify it}, separated by commas.
   */
  public String voter() {
    return voter;
  }

  /**
   * Returns the name for people, in which a pod has its name instead of its address. Only {@link
   * #voter()} identifies the voter.
   *
   * @hidden
   */
  public String displayName() {
    List<String> by = check.voters().by();
    List<String> values = identity();
    if (by.size() != values.size()) {
      return voter;
    }
    List<String> shown =
        IntStream.range(0, by.size())
            .mapToObj(i -> hosts.displayed(by.get(i), values.get(i)))
            .toList();
    return shown.equals(values) ? voter : String.join(", ", shown);
  }

  /**
   * Returns the result of the check for this instance: healthy, warning, unknown, critical, or
   * silent if it has no usable sample.
   */
  public Vote vote() {
    return vote;
  }

  /**
   * Returns whether the vote is healthy only because there was nothing to measure: all samples of
   * this voter meet the check's {@linkplain Check#idle() idle condition}.
   */
  public boolean isIdle() {
    return doubt == Doubt.IDLE;
  }

  /**
   * Returns whether the vote is not healthy for a reason that a missing exporter cannot cause.
   *
   * @hidden
   */
  public boolean provesFault() {
    return vote != Vote.HEALTHY && doubt != Doubt.UNSEEN;
  }

  /**
   * Returns the rating of this instance. An instance without a usable sample gets the check's
   * {@linkplain Check#silence() rating for missing samples}, which is never healthy.
   */
  public Rating rating() {
    return vote.rating(check.silence());
  }

  /**
   * Returns the value that decided the rating of this instance. The result is empty if the instance
   * has no usable sample, or if the check has several query results and no formula that computes
   * one value from them.
   */
  public OptionalDouble value() {
    return row == null || !row.hasValue() ? OptionalDouble.empty() : OptionalDouble.of(row.value());
  }

  /**
   * Returns the sample values that decided the rating of this instance, keyed by the names used in
   * conditions and in the order of {@link Question#names()}. The map is empty if the instance has
   * no usable sample. A request check has no entry for a value that was not read.
   */
  public Map<String, Double> values() {
    Map<String, Double> values = new LinkedHashMap<>();
    if (row != null) {
      List<String> names = check.question().names();
      for (int place = 0; place < names.size(); place++) {
        if (!row.isAbsent(place) || !TrafficFormula.mayBeUnread(check, names.get(place))) {
          values.put(names.get(place), row.number(place));
        }
      }
    }
    return Collections.unmodifiableMap(values);
  }

  /**
   * Returns the labels that show which part of this instance decided its rating. For example, if a
   * host has several disks, the result may be the mount point of the fullest one. There are no such
   * labels if the instance has only one sample per query, or if its samples were aggregated.
   *
   * <p>Redundant servers may store the same series and disagree on the rating. The result then also
   * has the labels of the server whose samples were used.
   */
  public Map<String, String> labels() {
    Map<String, String> labels = new TreeMap<>(replica.asMap());
    if (row != null && !samples.groups().isEmpty()) {
      labels.putAll(DecidingLabels.of(check.question(), row, samples));
    }
    return Collections.unmodifiableMap(labels);
  }

  /** Returns the threshold that the voter missed, or an empty string if it is healthy or silent. */
  String limit() {
    return row == null || vote == Vote.HEALTHY || finding().isPresent()
        ? ""
        : CheckExplanation.limit(check, row);
  }

  /** Returns the voter's name and the numbers that the threshold mentions. */
  String shown(String limit) {
    return row == null || finding().isPresent()
        ? toString()
        : displayName() + ": " + CheckExplanation.values(check, row, limit, labels());
  }

  /**
   * Returns the reason for the rating of this instance. It usually gives the measured value,
   * followed by the condition for a healthy rating. For example, {@code 2, needs value >= 3} means
   * that 2 was measured, but at least 3 is required.
   */
  public String reason() {
    return finding().map(words -> (isIdle() ? "idle: " : "") + words).orElseGet(this::comparison);
  }

  private String comparison() {
    if (isIdle()) {
      return "idle: " + CheckExplanation.text(check, check.idle().orElseThrow());
    }
    return row == null
        ? "silent: "
            + problem
            + (replica.asMap().isEmpty() ? "" : " (" + DecidingLabels.text(labels()) + ")")
        : CheckExplanation.of(check, row, vote.rating(Rating.CRITICAL), labels());
  }

  @Override
  public String toString() {
    return displayName() + ": " + reason();
  }
}
