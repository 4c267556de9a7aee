package dev.panopticon.core.evidence;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * The evidence that ends the excuses of a Kubernetes workload. A check on pods waits because they
 * may be starting, whatever made them start. That wait is over when Kubernetes shows that waiting
 * will not help. Without an answer there is no evidence, and the check waits as usual.
 */
public final class StuckPods {
  /** A longer hold time says how long a failure can be borne, so no evidence shortens it. */
  private static final Duration START = Duration.ofMinutes(5);

  /** The meaning of a value of the query. */
  private enum State {
    /** A pod is not ready, and may yet become so. */
    STARTING(0),
    /** A pod is not ready, and waiting will not change that. */
    STUCK(1),
    /** A pod in a crash loop is ready for the moment. */
    BETWEEN_CRASHES(2),
    /** Kubernetes does not create the pods of a workload. */
    REFUSED(3),
    /** A workload is new and has never had a ready pod. What it needs may still be installed. */
    NEW(4);

    private final int value;

    State(int value) {
      this.value = value;
    }
  }

  private static final String READY = "kube_pod_status_ready{condition=\"true\"}";
  private static final String RESTARTS = "kube_pod_container_status_restarts_total";
  private static final String ON_POD = " on (namespace, pod) ";

  /** Each must have lasted, so that a lost race at the start or one failed pull is no evidence. */
  private static final List<String> EVIDENCE =
      List.of(
          crashes(RESTARTS),
          crashes("kube_pod_init_container_status_restarts_total"),
          cannotStart("kube_pod_container_status_waiting_reason"),
          cannotStart("kube_pod_init_container_status_waiting_reason"),
          // No node fits, and no autoscaler has added one.
          "kube_pod_status_unschedulable == 1 and kube_pod_status_unschedulable offset 2m == 1"
              + " unless on () time() - kube_node_created < 300",
          // It was ready, and nothing is starting. Kubernetes moves the pods of a dead node.
          ("max_over_time(%1$s[2m]) == 0 and max_over_time(%1$s[5m]) == 1"
                  + " unless%2$s(changes(%3$s[5m]) > 0 or changes(kube_pod_created[5m]) > 0"
                  + " or kube_pod_info and on (node) kube_node_status_condition{condition=\"Ready\",status=\"true\"} == 0)")
              .formatted(READY, ON_POD, RESTARTS));

  /** A pod has no condition before it is scheduled, and Grafana and GKE do not collect it. */
  private static final String UNREADY =
      ("(%s == 0 or kube_pod_status_phase{phase=\"Pending\"} == 1 or kube_pod_container_status_waiting_reason == 1)"
              + " unless%s(kube_pod_deletion_timestamp or kube_pod_info{created_by_kind=\"Job\"}"
              + " or kube_pod_status_phase{phase=~\"Succeeded|Failed\"} == 1)")
          .formatted(READY, ON_POD);

  /** Each state of a workload needs one of these, except NEW, which matters only beside another. */
  private static final String ANY_SIGN =
      ("%s or changes(%s[2m]) > 0 unless%skube_pod_info{created_by_kind=\"Job\"}"
              + " or kube_deployment_status_condition{condition=\"ReplicaFailure\",status=\"true\"} == 1"
              + " or kube_statefulset_status_replicas == 0 and kube_statefulset_replicas > 0")
          .formatted(UNREADY, RESTARTS, ON_POD);

  private static final String STATES =
      String.join(
          " or ",
          pods(
              State.STUCK,
              "(%s) and%s(%s)".formatted(UNREADY, ON_POD, String.join(" or ", EVIDENCE))),
          pods(State.STARTING, UNREADY),
          pods(
              State.BETWEEN_CRASHES,
              ("changes(%s[2m]) > 0 and%s(%s or max_over_time("
                      + "kube_pod_container_status_waiting_reason{reason=\"CrashLoopBackOff\"}[2m]) == 1)"
                      + " and%2$s%s == 1")
                  .formatted(RESTARTS, ON_POD, crashes(RESTARTS), READY)),
          workloads(
              State.NEW,
              neverReady("kube_deployment_status_replicas_available", Workload.DEPLOYMENT)
                  + " or "
                  + neverReady("kube_statefulset_status_replicas_ready", Workload.STATEFUL_SET)),
          workloads(
              State.REFUSED,
              lasting(
                      "kube_deployment_status_condition{condition=\"ReplicaFailure\",status=\"true\"}",
                      "== 1")
                  + " or "
                  + lasting("kube_statefulset_status_replicas", "== 0")
                  + " and "
                  + lasting("kube_statefulset_replicas", "> 0")));

  /**
   * The query, which has no result while all pods are ready and have not crashed. A source then
   * needs to send only its last operand.
   */
  public static final String QUERY = "(%s) and on () (%s)".formatted(STATES, ANY_SIGN);

  private final Snapshot snapshot;

  /** The number of samples with each state, by the namespace and name of their workload. */
  private final Map<List<String>, Map<State, Integer>> workloads = new HashMap<>();

  /** Reads the answer to the query, if a cluster has it. */
  public StuckPods(Snapshot snapshot, Coverage coverage) {
    this.snapshot = snapshot;
    for (Sample sample : samples(coverage.stuck().stream()).toList()) {
      Optional<List<String>> workload =
          Workload.ofPod(sample.labels())
              .map(StuckPods::key)
              .or(() -> describedBy(sample.labels()));
      for (State state : State.values()) {
        if (workload.isPresent() && sample.value() == state.value) {
          workloads
              .computeIfAbsent(workload.get(), any -> new HashMap<>())
              .merge(state, 1, Integer::sum);
        }
      }
    }
  }

  private static String crashes(String restarts) {
    return "%1$s - min_over_time(%1$s[5m]) >= 2 and %1$s offset 1m > min_over_time(%1$s[5m])"
        .formatted(restarts);
  }

  /** The reason can change, as between ErrImagePull and ImagePullBackOff. */
  private static String cannotStart(String waiting) {
    return "%1$s == 1 and%2$s%1$s offset 1m == 1"
        .formatted(waiting + "{reason!~\"ContainerCreating|PodInitializing\"}", ON_POD);
  }

  private static String lasting(String series, String comparison) {
    return "%1$s %2$s and %1$s offset 1m %2$s".formatted(series, comparison);
  }

  private static String neverReady(String ready, String kind) {
    return "%1$s == 0 unless on (namespace, %2$s) (%1$s offset 10m or max_over_time(%1$s[10m]) > 0)"
        .formatted(ready, kind);
  }

  private static String pods(State state, String query) {
    return "%d * group by (namespace, pod) (%s)".formatted(state.value, query);
  }

  private static String workloads(State state, String query) {
    return "%d * group by (namespace, deployment, statefulset) (%s)".formatted(state.value, query);
  }

  /**
   * Returns whether a check is critical for a workload that waiting does not cure. Most of its
   * missing pods must be stuck, because the others may be back in a moment.
   */
  public boolean endWaitOf(CheckStatus measured) {
    return measured.rating() == Rating.CRITICAL
        && hasWorkload(
            measured,
            (voter, states) ->
                voter.provesFault()
                    && voter.rating() == Rating.CRITICAL
                    && !states.containsKey(State.NEW)
                    && states.getOrDefault(State.STUCK, 0) + states.getOrDefault(State.REFUSED, 0)
                        > states.getOrDefault(State.STARTING, 0));
  }

  /** Returns whether most of the ready pods that a check counts are only between two crashes. */
  public boolean areBetweenCrashes(CheckStatus measured) {
    return hasWorkload(
        measured,
        (voter, states) ->
            voter.value().orElse(0) > 0
                && 2 * states.getOrDefault(State.BETWEEN_CRASHES, 0) > voter.value().orElse(0));
  }

  private boolean hasWorkload(
      CheckStatus measured, BiPredicate<VoterStatus, Map<State, Integer>> test) {
    Check check = measured.check();
    if (workloads.isEmpty()
        || !Signs.isOfWorkloads(check)
        || check.holdTimes().worse().compareTo(START) > 0) {
      return false;
    }
    Map<List<String>, Map<State, Integer>> byVoter = new HashMap<>();
    samples(check.question().inputs().get(0).alternatives().stream())
        .map(Sample::labels)
        .forEach(labels ->
            describedBy(labels)
                .map(workloads::get)
                .ifPresent(states ->
                    byVoter.put(check.voters().by().stream().map(labels::value).toList(), states)));
    return !byVoter.isEmpty()
        && measured.voters().stream()
            .anyMatch(voter -> test.test(voter, byVoter.getOrDefault(voter.identity(), Map.of())));
  }

  /** The pods of other controllers are named like those of a deployment or a stateful set. */
  private static Optional<List<String>> describedBy(Labels series) {
    String owner = series.value("owner_name");
    return Workload.describedBy(series)
        .or(() ->
            Optional.of(
                    new Workload(
                        series.value(Conventions.NAMESPACE_LABEL), Workload.DEPLOYMENT, owner))
                .filter(any -> !owner.isEmpty()))
        .map(Workload::asNamedByPods)
        .map(StuckPods::key);
  }

  private static List<String> key(Workload workload) {
    return List.of(workload.namespace(), workload.name());
  }

  private Stream<Sample> samples(Stream<Query> queries) {
    return queries
        .map(snapshot::answer)
        .flatMap(one -> one instanceof Answer.Samples all ? all.samples().stream() : Stream.of());
  }
}
