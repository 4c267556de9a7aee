package dev.panopticon.core.cluster;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.evidence.RecentChange;
import dev.panopticon.core.internal.lazy.Memoized;
import dev.panopticon.core.node.Nodes;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Replicas;
import dev.panopticon.core.sample.SampleSource;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * The rating of a cluster, with its root causes and the status of each component. Immutable and
 * thread-safe.
 */
public final class ClusterStatus {
  private final Change.Scenario scenario;
  private final Rating rating;
  private final Map<String, ComponentStatus> components;
  private final ClusterEvaluator evaluator;

  private final Supplier<List<RootCause>> rootCauses;
  private final Supplier<List<Cause>> causes = new Memoized<>(() -> Cause.in(this));

  /** Creates a status. Root causes are only computed when they are read. */
  ClusterStatus(ClusterEvaluator evaluator, Rating rating, List<ComponentStatus> components) {
    this.evaluator = evaluator;
    this.scenario = evaluator.scenario();
    this.rating = rating;
    this.rootCauses =
        new Memoized<>(() -> List.copyOf(new RootCauseFinder(evaluator, components).rootCauses()));
    this.components = new LinkedHashMap<>();
    components.forEach(status -> this.components.put(status.component().id(), status));
  }

  /** Returns the cluster that was evaluated. */
  public Cluster cluster() {
    return scenario.cluster();
  }

  /**
   * Returns the inputs that this status was computed from: the rules, the snapshot and any what-if
   * assumptions.
   */
  public Change.Scenario scenario() {
    return scenario;
  }

  /**
   * Returns the status that the cluster would have after hypothetical changes, such as the loss of
   * a node. The changes are applied in order. This status is not modified. If this status came from
   * {@code whatIf} itself, the earlier changes still apply.
   *
   * <p>The result can differ from this status for two more reasons:
   *
   * <ul>
   *   <li>Ratings change at once, even if the rules delay them by a hold time. So compare the
   *       result with {@link #measured()}, which has no such delays either.
   *   <li>A component whose exporter has failed is critical, even if users' requests succeed now.
   *       Those requests might fail after the changes.
   * </ul>
   */
  public ClusterStatus whatIf(Change... changes) {
    Change.Scenario changed = scenario;
    for (Change change : changes) {
      changed = change.applyTo(changed);
    }
    return changed.cluster().evaluate(changed, evaluator.isHypothetical() || changes.length > 0);
  }

  /**
   * Returns the status as it was measured, before hold times (delays for changes of rating) were
   * applied. Returns this status if no hold time is delaying a change of rating.
   */
  public ClusterStatus measured() {
    boolean isHeld =
        components.values().stream()
            .flatMap(component -> component.checks().stream())
            .anyMatch(check -> check.measured() != check);
    return isHeld ? whatIf() : this;
  }

  /**
   * Returns the rating of the cluster, which is the worst rating of its components. There are these
   * exceptions:
   *
   * <ul>
   *   <li>For components that can replace each other (a {@link Group}), the rating of the group
   *       counts instead of the ratings of its members.
   *   <li>A component with an {@linkplain Component#atMost() upper limit}, such as "at most
   *       warning", counts only up to that limit.
   *   <li>If no query returned a usable sample, the cluster is rated unknown at best. This does not
   *       apply if a what-if analysis has set the rating of a component.
   * </ul>
   */
  public Rating rating() {
    return rating;
  }

  /**
   * Returns whether the cluster is rated healthy. A warning is not healthy, and neither is unknown.
   */
  public boolean isHealthy() {
    return rating.isHealthy();
  }

  /**
   * Returns one line for a log or a chat, with the rating, the effect on users and the worst cause.
   * An example is {@code shop is critical; 24 % of the requests to web fail. PostgreSQL has no
   * primary.} The wording may change in any release. {@link StatusSummary} has the single
   * sentences, and {@link #explain()} all details.
   */
  public String summary() {
    StatusSummary sentences = StatusSummary.of(this);
    String users = sentences.users();
    StringJoiner line =
        new StringJoiner(" ").add(verdict() + (users.isEmpty() ? "." : "; " + users + "."));
    causes().stream()
        .findFirst()
        .map(Cause::sentence)
        .filter(worst -> !(users + ".").endsWith(worst))
        .ifPresent(line::add);
    if (causes().size() > 1) {
      line.add("There are " + causes().size() + " root causes in all.");
    }
    String unmeasured = unmeasured();
    return unmeasured.isEmpty() ? line.toString() : line + " " + unmeasured;
  }

  /**
   * Returns a sentence on what counts as healthy only because it was not measured, such as {@code
   * Not measured: the requests of web have no counter.} It names the services whose request checks
   * find no counter, and the components without any working check. An optional check, which expects
   * no voters, is only listed if a tracker has seen its samples end.
   *
   * <p>The result is empty if everything is measured. It affects no rating and no alert. The
   * wording may change in any release.
   */
  public String unmeasured() {
    return new Unmeasured(this).sentence();
  }

  /**
   * Returns the rating of a component or a check.
   *
   * <p>Rules can generate components from the labels in the data, with templates called {@linkplain
   * Discovery families}. Such components come and go. So if the cluster has a family, a component
   * that does not exist is rated unknown instead of causing an exception.
   *
   * @param id the id of a component such as {@code database}, a component and one of its checks
   *     such as {@code database/replication}, or {@code cluster} for the whole cluster
   * @throws IllegalArgumentException if there is no such check, or no such component in a cluster
   *     without families
   */
  public Rating ratingOf(String id) {
    return RatingLookup.find(this, id);
  }

  /**
   * Returns whether the cluster works for its users. This is judged by the symptom checks of all
   * components, which measure what users get, such as failed requests or latency.
   *
   * <p>If any component is failing or degraded for its users, so is the cluster. However, the
   * result is "failing" only if the cluster is also rated critical. Otherwise a failing component
   * only makes it "degraded".
   */
  public ServiceState service() {
    return Symptoms.ofCluster(rating, components.values());
  }

  /**
   * Returns a copy whose roles and root causes take the history of its faults into account. No
   * rating changes.
   *
   * @hidden
   */
  public ClusterStatus withFaults(List<Fault> faults) {
    return faults.isEmpty() ? this : evaluator.withHistory(faults).combine();
  }

  /**
   * Returns a copy that knows what changed before the faults of components, by their ids. No rating
   * changes.
   *
   * @hidden
   */
  @SuppressWarnings("exports") // for the other modules of Panopticon
  public ClusterStatus withChanges(Map<String, RecentChange> changes) {
    return changes.isEmpty() ? this : evaluator.withChanges(Map.copyOf(changes)).combine();
  }

  /**
   * Returns a copy that knows the one host for which the outgoing calls of a service fail, by the
   * id of the service. Only sentences change.
   *
   * @hidden
   */
  public ClusterStatus withFailingHosts(Map<String, String> hosts) {
    return hosts.isEmpty() ? this : evaluator.withFailingHosts(Map.copyOf(hosts)).combine();
  }

  /**
   * Returns this status with the {@linkplain Cause#reason() reasons} of its causes. It queries the
   * source only if a root cause has {@linkplain Component#reasons() possible reasons}, and does so
   * for ten causes at most. No rating changes. A watch and {@code PrometheusSource.lookBack} do
   * this themselves.
   */
  public ClusterStatus withReasons(SampleSource source) {
    Map<String, FoundReason> found = FoundReason.lookUp(this, source);
    return found.isEmpty() ? this : evaluator.withReasons(found).combine();
  }

  /**
   * Returns the faults that were passed to {@code withFaults}, with the causes that were found for
   * them.
   *
   * @hidden
   */
  public List<Fault> faults() {
    return Witnesses.markHarmless(evaluator.diagnosis().history(), this);
  }

  /**
   * Returns a copy in which a function has replaced the status of each check. The faults are kept.
   *
   * @hidden
   */
  public ClusterStatus withChecks(BiFunction<Component, CheckStatus, CheckStatus> replacement) {
    return evaluator.withChecks(replacement).combine();
  }

  /**
   * Returns the faults that wait for a hold time although they explain a symptom that is in effect.
   *
   * @hidden
   */
  public List<Fault> confirmedFaults() {
    return evaluator.diagnosis().confirmed();
  }

  /**
   * Returns the identity and liveness of the nodes, which are computed once.
   *
   * @hidden
   */
  @SuppressWarnings("exports") // for the other modules of Panopticon
  public Nodes nodes() {
    return evaluator.nodes();
  }

  /**
   * Returns the name that causes use for the node of an address in the samples. For example, {@code
   * node3.example.org:9100} gives {@code node3} if another job scrapes the machine under that name.
   */
  public String nodeName(String address) {
    return nodes().name(address);
  }

  /** Returns the name of a voter's node; empty if the voter is something else, such as a queue. */
  public String nodeOf(VoterStatus voter) {
    return nodes().of(voter);
  }

  /**
   * Returns whether a result of {@link #nodeName} is a machine, and not a pod or a URL.
   *
   * @hidden
   */
  public boolean isNode(String name) {
    return nodes().isMachine(name);
  }

  /**
   * Returns the name of each scraped pod by its host.
   *
   * @hidden
   */
  public Map<String, String> pods() {
    return nodes().pods();
  }

  Diagnosis diagnosis() {
    return evaluator.diagnosis();
  }

  /** Returns the time of the snapshot that was evaluated. */
  public Instant at() {
    return scenario.snapshot().at();
  }

  /** Returns the status of each component, in the order of the rule files. */
  public List<ComponentStatus> components() {
    return List.copyOf(components.values());
  }

  /** Returns the status of a component, if there is one with this id. */
  public Optional<ComponentStatus> component(String id) {
    return Optional.ofNullable(components.get(id));
  }

  /**
   * Returns why the cluster is not healthy, the worst cause first. This is the list that the
   * command, JSON, alerts and the status page show. It is never empty if the cluster is not
   * healthy.
   *
   * <p>Causes with the same rating are in the order of {@link #rootCauses()}. The lost nodes are
   * one cause, which takes the place of the components whose faults it explains.
   */
  public List<Cause> causes() {
    return causes.get();
  }

  /**
   * Returns the components at which faults begin, the most important first. Unlike {@link
   * #causes()}, it lists each component that a lost node has hit. The list is never empty if the
   * cluster is not healthy.
   *
   * <p>If the source of samples (such as Prometheus) failed, it comes first. Once it is back after
   * a gap, and only lacks the samples for longer windows, it follows the critical causes.
   * Components whose only problem is an invalid query come last. Otherwise, the first of these
   * rules that makes a difference decides:
   *
   * <ol>
   *   <li>A worse rating comes first.
   *   <li>A newer failure comes first. Failures that started close together, {@linkplain
   *       Cluster#together() within 10 minutes by default}, count as equally new.
   *   <li>A failure that still lasts comes before one that has ended.
   *   <li>A cause that explains more failing components comes first. It counts itself if one of its
   *       own symptoms fails.
   *   <li>A cause that affects more components comes first.
   *   <li>The order of the rule files is kept.
   * </ol>
   *
   * <p>A root cause that {@linkplain ComponentStatus#isRecovering() has been repaired} can remain
   * in the list for a short time after the cluster has become healthy.
   */
  public List<RootCause> rootCauses() {
    return rootCauses.get();
  }

  /**
   * Returns notes that do not affect any rating. Notes on what-if changes come first, followed by
   * those on maintenance, on the source of samples, and on individual checks. A note on a check
   * starts with {@code component/check}.
   */
  public List<String> remarks() {
    List<String> remarks = new ArrayList<>(scenario.remarks());
    remarks.addAll(MaintenanceRemarks.of(this));
    remarks.addAll(scenario.snapshot().remarks());
    Replicas replicas = scenario.snapshot().replicas();
    if (replicas.areSeveral()) {
      remarks.add(
          "%s servers store these series (%s); the %s rating counts"
              .formatted(
                  replicas.all().size() == 2 ? "two" : replicas.all().size(),
                  replicas,
                  replicas.all().size() == 2 ? "worse" : "worst"));
    }
    for (ComponentStatus component : components.values()) {
      component
          .checks()
          .forEach(check ->
              check
                  .remarks()
                  .forEach(remark ->
                      remarks.add(
                          "%s/%s: %s"
                              .formatted(component.component().id(), check.check().id(), remark))));
    }
    return List.copyOf(remarks);
  }

  /**
   * Returns a multi-line explanation of this status. It starts with the cluster's rating, followed
   * by everything that is not healthy.
   *
   * <p>Each line states one fact and lists at most 20 names. Control and format characters that
   * come from servers or rule files are escaped as <code>&#92;uXXXX</code>.
   */
  public String explain() {
    return new ClusterExplanation(this).text();
  }

  private String verdict() {
    return cluster().id() + " is " + rating.word();
  }

  /**
   * Returns the id and the rating of the cluster, followed by what is {@linkplain #unmeasured() not
   * measured}.
   */
  @Override
  public String toString() {
    String unmeasured = unmeasured();
    return unmeasured.isEmpty() ? verdict() : verdict() + ". " + unmeasured;
  }
}
