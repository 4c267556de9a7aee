package dev.panopticon.samples.cli.month;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** A deployment or stateful set of a {@link Site}. Events change its fields. */
final class Workload {
  final String namespace;
  final String name;
  final Program program;
  final List<Pod> pods = new ArrayList<>();

  /** Half of its requests need these workloads. */
  final List<Workload> needs = new ArrayList<>();

  /** Further series of kube-state-metrics for each pod, written as {@code METRIC LABELS VALUE}. */
  final List<String> podSeries = new ArrayList<>();

  /** The exporters that run in its pods, beside its program. */
  final List<Program> sidecars = new ArrayList<>();

  /** Whether its Service selects its pods. If not, a ServiceMonitor does not find them either. */
  boolean isSelected = true;

  /** Changes the state of each pod before a scrape. */
  Consumer<Pod> kubelet = pod -> {};

  /** Whether a quota or a policy keeps Kubernetes from creating its pods. */
  boolean isRefused;

  /** Whether the calls of other workloads no longer arrive, while other requests still do. */
  boolean isCutOff;

  long createdAt;
  int replicas = 2;
  int version = 1;
  int startSeconds = 30;
  boolean isStateful;
  boolean isCrashing;

  /** Whether Traefik answers its requests itself, and counts them only for the entry point. */
  boolean isAnsweredByProxy;

  /** Whether an Argo Rollout runs its pods, with or without a deployment that has no replicas. */
  boolean isRollout;

  boolean hasDeployment = true;
  boolean hasService = true;
  boolean answersScrapes = true;
  double requestsPerSecond = 10;
  double errorShare;
  double latencySeconds = 0.05;

  /** The name of its Service, which a ServiceMonitor also uses as the job. */
  String service;

  /** A pod. Times are in seconds since the epoch. */
  static final class Pod {
    String name;
    String owner;
    String address;
    int uid;
    int node;
    int version;
    int restarts;
    long createdAt;
    long startedAt;
    boolean isReady;

    /** As {@link #podSeries}, for the current scrape only. */
    final List<String> series = new ArrayList<>();

    /** Prometheus has no target for a pod without a node. */
    boolean isScheduled = true;

    /** Whether {@code kube_pod_status_ready} is collected. */
    boolean hasCondition = true;
  }

  Workload(String namespace, String name, Program program) {
    this.namespace = namespace;
    this.name = name;
    this.program = program;
    this.service = name;
  }

  Workload replicas(int count) {
    replicas = count;
    return this;
  }

  Workload stateful() {
    isStateful = true;
    return replicas(1);
  }

  Workload service(String other) {
    service = other;
    return this;
  }

  Workload rate(double perSecond) {
    requestsPerSecond = perSecond;
    return this;
  }

  Workload needs(Workload... others) {
    needs.addAll(List.of(others));
    return this;
  }

  int readyPods() {
    return (int) pods.stream().filter(pod -> pod.isReady).count();
  }

  int updatedPods() {
    return (int) pods.stream().filter(pod -> pod.version == version).count();
  }

  /** Returns the share of requests that fail, as a caller sees it. */
  double failingShare() {
    double needed =
        needs.stream().mapToDouble(one -> one.isCutOff ? 1 : one.failingShare()).max().orElse(0);
    return readyPods() == 0 || !isSelected ? 1 : Math.max(errorShare, needed / 2);
  }
}
