package dev.panopticon.core.check;

import dev.panopticon.core.internal.lazy.Memoized;
import dev.panopticon.core.internal.machine.HostNames;
import dev.panopticon.core.internal.machine.NodeSamples;
import dev.panopticon.core.internal.machine.UnreadyPods;
import dev.panopticon.core.internal.promql.Exclusion;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.traffic.RatedRequests;
import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * One or more PromQL queries and the thresholds that rate their results. Immutable and thread-safe.
 *
 * <p>A check is rated in two steps. First, each expected instance (a {@linkplain Voters voter})
 * gets the worst rating of its samples as its <i>vote</i>. Then the check's {@link Combination}
 * turns all votes into one rating.
 */
public final class Check {
  private final String id;
  private final CheckSettings settings;
  private final Question question;
  private final List<Query> queries;
  private final Voters voters;
  private final Bands bands;
  private final Supplier<Boolean> isUp = new Memoized<>(this::readsUp);
  private final Supplier<Meaning> inferredMeaning = new Memoized<>(() -> InferredMeaning.of(this));
  private final Supplier<String> fingerprint = new Memoized<>(() -> fingerprintOf(definition()));

  private Check(Builder builder) {
    id = builder.id;
    settings = builder.settings.copy();
    question = builder.question;
    queries = TrafficFormula.queries(question);
    voters = builder.voters;
    bands = builder.bands;
  }

  /**
   * The kind of exporter failure that a check detects. It applies to exporters that run separately
   * from the system they watch, such as the PostgreSQL exporter. Such an exporter can fail while
   * the system works.
   */
  public enum ExporterSignal {
    /** Whether the exporter can be scraped, as {@code up} shows. */
    SCRAPE,
    /** Whether the exporter can connect and log in to the system, as {@code pg_up} shows. */
    CONNECTION
  }

  /**
   * Returns a builder for a check.
   *
   * @param id the id, which must match {@code [a-z][a-z0-9-]*} and be unique in its component
   * @param question the queries to run
   * @param voters the instances that are expected to report
   * @param bands the thresholds that rate each sample
   */
  public static Builder builder(String id, Question question, Voters voters, Bands bands) {
    return new Builder(id, question, voters, bands, new CheckSettings());
  }

  /** Returns a builder for a check with a single PromQL query. */
  public static Builder builder(String id, String query, Voters voters, Bands bands) {
    return builder(id, Question.of(Query.of(query)), voters, bands);
  }

  /**
   * Returns a check with a single PromQL query. An instance is healthy if its samples meet the
   * condition, and critical if not. The check is healthy if all instances are healthy, and a
   * warning if only a majority is. See {@link Combination#quorum()} for the full rule.
   */
  public static Check of(String id, String query, Voters voters, Condition healthy) {
    return builder(id, query, voters, Bands.healthy(healthy)).build();
  }

  /**
   * Returns a builder for a copy of this check.
   *
   * @hidden
   */
  public Builder toBuilder() {
    return new Builder(id, question, voters, bands, settings.copy());
  }

  /** Returns the id of this check, which is unique in its component. */
  public String id() {
    return id;
  }

  /** Returns the title, description, runbook and links. */
  public About about() {
    return settings.about;
  }

  /**
   * Returns the phrase that describes a failure of this check, such as {@code has no leader}, or an
   * empty string if there is none. Reports put the component's title in front of it to form a
   * sentence.
   */
  public String fault() {
    return settings.fault;
  }

  /** Returns the unit in which the check's value is displayed, if one is set. */
  public Optional<Unit> unit() {
    return settings.unit;
  }

  /**
   * Returns a value as a time or a duration, if it is one and the unit does not show that.
   *
   * @hidden
   */
  public Optional<String> asTime(double value) {
    return CheckExplanation.asTime(this, value);
  }

  /** Returns the PromQL queries of this check, and the way their results are joined. */
  public Question question() {
    return question;
  }

  /** Returns the instances that are expected to report to this check. */
  public Voters voters() {
    return voters;
  }

  /** Returns the thresholds that rate each sample. */
  public Bands bands() {
    return bands;
  }

  /**
   * Returns the rule that combines the ratings of all instances into the rating of this check, such
   * as "healthy if all instances are healthy".
   */
  public Combination combination() {
    return settings.combination;
  }

  /**
   * Returns whether it makes sense to say "this check gets worse if N more instances fail".
   *
   * <p>The result is false in two cases:
   *
   * <ul>
   *   <li>The check rates the cluster as a whole, so it has no separate instances to count.
   *   <li>The check requires an exact number of healthy instances, such as one leader. It then
   *       matters which instance fails, not how many.
   * </ul>
   */
  public boolean isMeasuredInLosses() {
    return !voters.by().isEmpty() && !(settings.combination instanceof Combination.Exactly);
  }

  /** Returns the worst rating that this check can have, if there is a limit. */
  public Optional<Rating> atMost() {
    return settings.atMost;
  }

  /**
   * Returns how long a new rating must last before it takes effect, like {@code for} in a
   * Prometheus alerting rule. These delays apply when a cluster is watched over time; a single
   * evaluation ignores them.
   */
  public HoldTimes holdTimes() {
    return settings.holdTimes;
  }

  /**
   * Returns the name of the query whose samples count the nodes of the cluster, or empty if {@link
   * Builder#countsNodes} was not called.
   *
   * <p>For example, a check has a query named {@code peers} for the metric {@code
   * consul_raft_peers}, which is 3 in a cluster of three servers. This method then returns {@code
   * peers}. A simulation of one failed server uses that name to lower the metric to 2.
   */
  public Optional<String> countsNodes() {
    return settings.countsNodes;
  }

  /**
   * Returns whether this check measures the service that users get, such as failed requests or
   * latency, rather than an internal condition, such as memory or replication.
   */
  public boolean isSymptom() {
    return settings.isSymptom;
  }

  /** Returns whether {@link Builder#witness()} was called. */
  public boolean isWitness() {
    return settings.isWitness;
  }

  /**
   * Returns the subject of a check. Unless that was {@linkplain Builder#means declared}, it is
   * inferred from the metrics of its first query, and from whether it is a symptom that can be
   * idle.
   */
  public Meaning meaning() {
    return settings.meaning.orElseGet(inferredMeaning);
  }

  /**
   * Returns the condition under which there is nothing to measure, such as a request rate of zero.
   * Samples that meet it are healthy. The result is empty if the check has no such condition.
   */
  public Optional<Condition> idle() {
    return settings.idle;
  }

  /** Returns the period set by {@link Builder#hover}; zero if there is none. */
  public Duration hover() {
    return settings.hover;
  }

  /**
   * Returns the kind of exporter failure that this check detects, such as a failed scrape. The
   * result is empty if the check is not about an exporter that runs separately from the system it
   * watches.
   */
  public Optional<ExporterSignal> exporter() {
    return settings.exporter;
  }

  /**
   * Returns whether this check shows which instances are there, as the series {@code up} does. The
   * query decides, not the id.
   *
   * @hidden
   */
  public boolean isUp() {
    return isUp.get();
  }

  private boolean readsUp() {
    return !voters.by().isEmpty()
        && queries().stream().allMatch(one -> QueryFacts.of(one.text()).isUp());
  }

  /**
   * Returns the condition for counts that a failed exporter could explain, or empty if the check
   * has none.
   *
   * <p>For example, a check counts database primaries, and this condition is {@code value == 0}. A
   * working primary is not counted while its exporter is down. So a count of zero fails the check,
   * but does not prove that the database has failed.
   */
  public Optional<Condition> undercount() {
    return settings.undercount;
  }

  /** Returns all queries of this check, without duplicates. */
  public List<Query> queries() {
    return queries;
  }

  /**
   * Returns the queries whose results change so slowly that a slow server may answer them a round
   * late.
   *
   * @hidden
   */
  public Set<Query> trends() {
    return settings.trends;
  }

  /**
   * Returns the names of the queries whose series do not end while their target is scraped.
   *
   * @hidden
   */
  public Set<String> lastingQueries() {
    return settings.lastingQueries;
  }

  /**
   * Returns the metrics that its queries compute with, and that do not end while their target is
   * scraped. Each has a query for the targets that report it.
   *
   * @hidden
   */
  public Map<String, Query> lastingMetrics() {
    return settings.lastingMetrics;
  }

  /**
   * Returns the query that lists the voters which exist, whether or not they are measured.
   *
   * @hidden
   */
  public Optional<Query> listedBy() {
    return settings.listedBy;
  }

  /**
   * Returns the series that its queries leave out on purpose.
   *
   * @hidden
   */
  @SuppressWarnings("exports") // for the other modules of Panopticon
  public Exclusion exclusion() {
    return settings.exclusion;
  }

  /**
   * Returns the rule and the counters of a request check; empty for other checks.
   *
   * @hidden
   */
  @SuppressWarnings("exports") // for the other modules of Panopticon
  public Optional<RatedRequests> requests() {
    return question.value().flatMap(Measure::requests);
  }

  /** Returns the rating of a row, after the limit for its voter. */
  Rating limited(Rating rating, Row row) {
    return rating.isHealthy() ? rating : Rating.best(rating, settings.worstVote.apply(row));
  }

  /**
   * Returns a short string that changes with the {@link #definition}, which trackers store.
   *
   * @hidden
   */
  public String fingerprint() {
    return fingerprint.get();
  }

  /**
   * Returns whether a tracker has stored this for the same rule. Older ones stored the definition.
   *
   * @hidden
   */
  public boolean isStoredAs(String rule) {
    return rule.equals(fingerprint()) || rule.equals(definition());
  }

  private static String fingerprintOf(String definition) {
    return UUID.nameUUIDFromBytes(definition.getBytes(StandardCharsets.UTF_8)).toString();
  }

  /**
   * Returns the queries and thresholds as a string. Saved states depend on it, so its form must not
   * change.
   *
   * @hidden
   */
  public String definition() {
    List<Object> parts =
        List.of(
            question.inputs(),
            question.value().map(Measure::text),
            question.joinOn(),
            question.fold(),
            question.absent(),
            bands.valid(),
            bands.healthy(),
            bands.warning(),
            bands.otherwise());
    return parts + settings.idle.map(condition -> " idle " + condition).orElse("");
  }

  /**
   * Returns the rating that an instance gets if it is expected to report but has no usable sample,
   * for example because it is down. This rating is never healthy.
   */
  public Rating silence() {
    return voters.silence().orElse(settings.combination.defaultSilence());
  }

  /**
   * Rates this check on the query results in a snapshot. The same snapshot always gives the same
   * status.
   *
   * @param hostLabel the label that identifies the host of a sample, usually {@code instance}
   */
  public CheckStatus rate(Snapshot snapshot, String hostLabel) {
    return rateAll(List.of(this), snapshot, hostLabel).get(0);
  }

  /**
   * Rates several checks on one snapshot, and returns their statuses in the same order. The result
   * is the same as calling {@link #rate} for each check, but this is faster if their query results
   * list the same instances in the same order.
   *
   * @param hostLabel the label that identifies the host of a sample, usually {@code instance}
   */
  public static List<CheckStatus> rateAll(
      Collection<Check> checks, Snapshot snapshot, String hostLabel) {
    return vote(checks, snapshot, new HostLabel(hostLabel, checks, snapshot, Map.of()));
  }

  private static List<CheckStatus> vote(
      Collection<Check> checks, Snapshot snapshot, HostLabel hosts) {
    FastVoteCounter fastCounter = new FastVoteCounter(snapshot, hosts);
    return checks.stream()
        .map(check -> {
          Map<Labels, Snapshot> replicas = ReplicaSplitter.split(check, snapshot);
          return replicas.isEmpty()
              ? new CheckEvaluator(check, snapshot, hosts).evaluate(fastCounter)
              : check.worst(replicas, hosts);
        })
        .toList();
  }

  /** Rates the snapshot of each replica, and returns the worst status. */
  private CheckStatus worst(Map<Labels, Snapshot> replicas, HostLabel hosts) {
    Map<Labels, CheckStatus> rated = new LinkedHashMap<>();
    replicas.forEach((replica, snapshot) ->
        rated.put(
            replica,
            new CheckEvaluator(this, snapshot, hosts)
                .evaluate(new FastVoteCounter(snapshot, hosts))));
    return CheckStatus.worst(rated);
  }

  /**
   * Rates all checks of one component, tolerating the failures of nodes that are in maintenance.
   * Returns the statuses in the order of the checks.
   *
   * @param hostLabel the label that identifies the host of a sample, usually {@code instance}
   * @param maintenance the maintenance windows; only those that contain the time of the snapshot
   *     have an effect
   */
  public static List<CheckStatus> rateAll(
      Collection<Check> checks,
      Snapshot snapshot,
      String hostLabel,
      Collection<NodeMaintenance> maintenance) {
    if (maintenance.isEmpty()) {
      return rateAll(checks, snapshot, hostLabel);
    }
    List<Query> queries = checks.stream().flatMap(check -> check.queries().stream()).toList();
    UnaryOperator<String> nodeName =
        new NodeSamples(snapshot, queries, hostLabel, Set.of(), UnreadyPods.NONE, HostNames.NONE)
            .naming(maintenance.stream().map(NodeMaintenance::node).toList());
    return rateAll(checks, snapshot, hostLabel, maintenance, nodeName);
  }

  /**
   * Rates checks like {@link #rateAll(Collection, Snapshot, String, Collection)}, for a caller who
   * knows more about the names of nodes than the samples of these checks show.
   *
   * @param nodeName returns the same name for all names of a node, in samples and in windows
   */
  public static List<CheckStatus> rateAll(
      Collection<Check> checks,
      Snapshot snapshot,
      String hostLabel,
      Collection<NodeMaintenance> maintenance,
      UnaryOperator<String> nodeName) {
    return rateAll(checks, snapshot, hostLabel, maintenance, nodeName, Map.of());
  }

  /**
   * Rates checks, and shows some hosts by the names of their machines.
   *
   * @hidden
   */
  public static List<CheckStatus> rateAll(
      Collection<Check> checks,
      Snapshot snapshot,
      String hostLabel,
      Collection<NodeMaintenance> maintenance,
      UnaryOperator<String> nodeName,
      Map<String, String> machines) {
    return new MaintenanceEvaluator(maintenance, snapshot, hostLabel, nodeName)
        .excuse(vote(checks, snapshot, new HostLabel(hostLabel, checks, snapshot, machines)));
  }

  /** Returns why this check is always unknown, or an empty string if samples decide. */
  String unknownBecause() {
    return settings.unknownBecause;
  }

  @Override
  public String toString() {
    return "check " + id;
  }

  /** Builds a check. Not thread-safe. */
  public static final class Builder {
    private String id;
    private Question question;
    private Voters voters;
    private Bands bands;
    private CheckSettings settings;

    private Builder(
        String id, Question question, Voters voters, Bands bands, CheckSettings settings) {
      this.id = Ids.check("check", id);
      this.question = Objects.requireNonNull(question, "question");
      this.voters = Objects.requireNonNull(voters, "voters");
      this.bands = Objects.requireNonNull(bands, "bands");
      this.settings = settings;
      requireValueForBands();
    }

    private void requireValueForBands() {
      if (!question.isAboutOneNumber() && bands.needsValue()) {
        throw missingValue();
      }
    }

    /**
     * Replaces the id.
     *
     * @hidden
     */
    public Builder id(String other) {
      id = Ids.check("check", other);
      return this;
    }

    /**
     * Replaces the queries.
     *
     * @hidden
     */
    public Builder question(Question other) {
      question = other;
      return this;
    }

    /**
     * Replaces the voters.
     *
     * @hidden
     */
    public Builder voters(Voters other) {
      voters = other;
      return this;
    }

    /**
     * Replaces the thresholds.
     *
     * @hidden
     */
    public Builder bands(Bands other) {
      bands = other;
      return this;
    }

    /** Sets the title, description, runbook and links. */
    public Builder about(About description) {
      settings.about = description;
      return this;
    }

    /**
     * Sets the phrase that describes a failure of this check, such as {@code has no leader}.
     * Reports put the component's title in front of it to form a sentence.
     */
    public Builder fault(String phrase) {
      settings.fault = Objects.requireNonNull(phrase, "fault");
      return this;
    }

    /** Sets the unit in which the check's value is displayed. */
    public Builder unit(Unit displayUnit) {
      settings.unit = Optional.of(displayUnit);
      return this;
    }

    /**
     * Sets the rule that combines the ratings of all instances (their votes) into the rating of the
     * check. The default is {@link Combination#quorum()}.
     */
    public Builder combine(Combination votes) {
      settings.combination = votes;
      return this;
    }

    /**
     * Sets the worst rating that the check can have. For example, a check that is limited to
     * warning never becomes critical.
     *
     * @throws IllegalArgumentException if {@code cap} is healthy
     */
    public Builder atMost(Rating cap) {
      if (cap.isHealthy()) {
        throw new IllegalArgumentException(
            "atMost must not be healthy, which would hide every failure; remove the check instead");
      }
      settings.atMost = Optional.of(cap);
      return this;
    }

    /**
     * Sets how long a new rating must last before it takes effect, like {@code for} in a Prometheus
     * alerting rule. By default, changes take effect at once.
     */
    public Builder holdTimes(HoldTimes times) {
      settings.holdTimes = times;
      return this;
    }

    /**
     * Declares that the samples of a query count the nodes of the cluster. An example is {@code
     * consul_raft_peers}, which is 3 on each server of a cluster of three. The main effects are:
     *
     * <ul>
     *   <li>A simulation of node failures subtracts one from the number for each failed node.
     *   <li>The check tolerates a number that is too low by one for each node that is down for
     *       maintenance.
     * </ul>
     *
     * @param name the name by which conditions refer to the query, which is {@code value} for a
     *     check with one unnamed query. It must be one of {@link Question#names()}
     */
    public Builder countsNodes(String name) {
      if (!question.names().contains(name)) {
        throw new IllegalArgumentException(
            "countsNodes must be one of %s, was %s".formatted(question.names(), name));
      }
      settings.countsNodes = Optional.of(name);
      return this;
    }

    /**
     * Marks the check as a symptom. A symptom measures the service that users get, such as failed
     * requests or latency.
     *
     * <p>When a symptom fails, Panopticon looks for the cause among the components that this
     * check's component depends on. Such a component can be blamed if its own fault is at least as
     * severe as the symptom. For example, a critical database can explain a critical error rate.
     */
    public Builder symptom() {
      settings.isSymptom = true;
      return this;
    }

    /**
     * Sets the condition under which there is nothing to measure, such as a request rate of zero.
     * Samples that meet it are healthy even if their value is NaN, but they do not prove that the
     * component works. Missing and invalid samples are never idle.
     *
     * @throws IllegalArgumentException if the condition compares a value that the check does not
     *     have
     */
    public Builder idle(Condition condition) {
      settings.idle = Optional.of(requireValue(condition));
      return this;
    }

    /**
     * Makes one warning of a value that hovers around its limit. In a watch, a warning does not end
     * while the value has crossed the limit twice within this period. This has no effect if the
     * hold times detect flapping.
     */
    public Builder hover(Duration period) {
      if (period.isNegative()) {
        throw new IllegalArgumentException("the period must be 0 or more, was " + period);
      }
      settings.hover = period;
      return this;
    }

    /**
     * Declares that the check rates an exporter, not the system behind it. Use this for exporters
     * that run as a separate process, such as the PostgreSQL exporter. It keeps a failed exporter
     * from being reported as an outage.
     *
     * <p>If the exporter fails, the component of this check would normally be critical. It is rated
     * unknown instead, but only if all of the following hold:
     *
     * <ul>
     *   <li>The component has a check of whether the exporter can be scraped, marked with {@link
     *       ExporterSignal#SCRAPE}.
     *   <li>Nothing but the exporter is known to have failed.
     *   <li>Another component depends on this one, and still serves requests.
     * </ul>
     */
    public Builder exporter(ExporterSignal signal) {
      settings.exporter = Optional.of(signal);
      return this;
    }

    /**
     * Sets the condition under which a count may be too low only because an {@linkplain #exporter
     * exporter} is down. Such a count is rated as usual, but does not prove that the monitored
     * system has failed.
     *
     * <p>For example, use {@code value == 0} for a check that expects one database primary. A
     * primary whose exporter is down is not counted, so the database may work although the count is
     * zero. A count of two does not meet the condition, and proves a real fault.
     *
     * @throws IllegalArgumentException if the condition compares {@code value}, but the check has
     *     several query results and no formula that computes one value from them
     */
    public Builder undercount(Condition condition) {
      settings.undercount = Optional.of(requireValue(condition));
      return this;
    }

    /**
     * Says that a healthy vote shows that the other members of the system are there, as the link of
     * a replica to its primary does. If only their exporters are down, the component is then
     * unknown instead of critical.
     */
    public Builder witness() {
      settings.isWitness = true;
      return this;
    }

    /** Declares what the check measures, which decides the rules for causes that apply to it. */
    public Builder means(Meaning subject) {
      settings.meaning = Optional.of(subject);
      return this;
    }

    private Condition requireValue(Condition condition) {
      if (!question.isAboutOneNumber() && condition.needsValue()) {
        throw missingValue();
      }
      return condition;
    }

    private IllegalArgumentException missingValue() {
      return new IllegalArgumentException(
          "the check '%s' compares a value, but has the numbers %s; add Question.withValue"
              .formatted(id, question.names()));
    }

    /**
     * Makes the check unknown whatever its samples are, and gives the reason. The loader of rule
     * files uses this to report a failed discovery. An empty reason has no effect.
     *
     * @hidden
     */
    public Builder unknownBecause(String reason) {
      settings.unknownBecause = Objects.requireNonNull(reason, "reason");
      return this;
    }

    /**
     * Sets the queries that a slow server may answer a round late.
     *
     * @hidden
     */
    public Builder trends(Collection<Query> slowlyChanging) {
      settings.trends = Set.copyOf(slowlyChanging);
      return this;
    }

    /**
     * Names the queries whose series do not end while their target is scraped.
     *
     * @hidden
     */
    public Builder lastingQueries(Collection<String> names) {
      settings.lastingQueries = Set.copyOf(names);
      return this;
    }

    /**
     * Sets the {@linkplain Check#lastingMetrics lasting metrics} behind its results.
     *
     * @hidden
     */
    public Builder lastingMetrics(Map<String, Query> targetsByMetric) {
      settings.lastingMetrics =
          targetsByMetric.isEmpty()
              ? Map.of()
              : Collections.unmodifiableMap(new TreeMap<>(targetsByMetric));
      return this;
    }

    /**
     * Sets the query that lists the voters which exist, whether or not they are measured.
     *
     * @hidden
     */
    public Builder listedBy(Query voters) {
      settings.listedBy = Optional.of(voters);
      return this;
    }

    /**
     * States which series its queries leave out on purpose.
     *
     * @hidden
     */
    @SuppressWarnings("exports") // for the other modules of Panopticon
    public Builder exclusion(Exclusion leftOut) {
      settings.exclusion = leftOut;
      return this;
    }

    /**
     * Sets the worst rating for which each row can vote. Exported rules do not have this limit.
     *
     * @hidden
     */
    public Builder worstVote(Function<Row, Rating> limit) {
      settings.worstVote = limit;
      return this;
    }

    /**
     * Copies every setting of another check except its id, question, voters and thresholds.
     *
     * @deprecated Use {@link Check#toBuilder}.
     * @hidden
     */
    @Deprecated
    public Builder settingsOf(Check other) {
      settings = other.settings.copy();
      return this;
    }

    /** Builds the check. */
    public Check build() {
      requireValueForBands();
      return new Check(this);
    }
  }
}
