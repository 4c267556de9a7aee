package dev.panopticon.samples.cli.month;

import dev.panopticon.samples.cli.month.Workload.Pod;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A simulated, managed Kubernetes cluster. While time passes, it creates and deletes the pods that
 * its workloads ask for, and records what kube-prometheus-stack would scrape.
 */
final class Site {
  private static final long LONG_AGO_SECONDS = Duration.ofDays(10).toSeconds();

  private static final String NAME_CHARACTERS = "bcdfghjklmnpqrstvwxz2456789";
  private static final int MAX_PREFIX_LENGTH = 58;

  final Scrapes scrapes = new Scrapes();
  final List<Workload> workloads = new ArrayList<>();

  /** The workloads whose Services a blackbox exporter probes. */
  final List<Workload> probed = new ArrayList<>();

  /** The time at which each node was created. */
  final Map<Integer, Long> nodes = new TreeMap<>();

  /** Further series of each scrape. */
  Runnable others = () -> {};

  final Set<Integer> cordoned = new TreeSet<>();

  /** The nodes that Kubernetes calls NotReady. Their kubelets and exporters answer. */
  final Set<Integer> notReady = new TreeSet<>();

  /** The nodes that are Ready, but whose pods cannot be reached. */
  final Set<Integer> cutOff = new TreeSet<>();

  /** The namespaces that do not use ServiceMonitors. */
  final Map<String, Monitor> monitors = new HashMap<>();

  /** Whether relabeling puts the name of a pod into {@code instance}, instead of its address. */
  boolean namesInstances;

  final long foundedAt = now() - LONG_AGO_SECONDS;
  final Workload stateMetrics;

  /** The time of a run of the CronJob that fails. */
  long failingRunAt;

  private int createdPods;
  private boolean hasRun;

  /** How Prometheus finds pods. */
  enum Monitor {
    SERVICE_MONITOR,
    POD_MONITOR,
    ANNOTATIONS
  }

  Site() {
    List.of(1, 2, 3).forEach(node -> nodes.put(node, foundedAt));
    Program state = (out, target, self) -> new StateMetrics(this, target).expose();
    stateMetrics =
        deploy("monitoring", "kps-kube-state-metrics", state)
            .replicas(1)
            .service("kube-state-metrics");
    deploy("kube-system", "coredns", Program.CORE_DNS);
  }

  /** Returns the time in seconds since the epoch. */
  long now() {
    return scrapes.now().getEpochSecond();
  }

  /** Adds a workload. Those that are added before the first scrape are ten days old. */
  Workload deploy(String namespace, String name, Program program) {
    Workload workload = new Workload(namespace, name, program);
    workload.createdAt = hasRun ? now() - 10 : foundedAt + 60L * workloads.size();
    workloads.add(workload);
    return workload;
  }

  void delete(Workload... deleted) {
    for (Workload workload : deleted) {
      workloads.remove(workload);
      workload.pods.clear();
    }
  }

  void drain(int node) {
    cordoned.add(node);
    workloads.forEach(workload -> workload.pods.removeIf(pod -> pod.node == node));
  }

  /** Lets a workload fail a share of its requests for some time. */
  void fail(Workload workload, double share, int minutes) {
    workload.errorShare = share;
    run(minutes);
    workload.errorShare = 0;
  }

  /** Lets all pods of a workload crash for some time. */
  void crash(Workload workload, int minutes) {
    workload.isCrashing = true;
    run(minutes);
    workload.isCrashing = false;
  }

  /** Lets a workload take eight seconds for each request for some time. */
  void slowDown(Workload workload, int minutes) {
    double usual = workload.latencySeconds;
    workload.latencySeconds = 8;
    run(minutes);
    workload.latencySeconds = usual;
  }

  /** Scales a workload for some time. */
  void scale(Workload workload, int replicas, int minutes) {
    int usual = workload.replicas;
    workload.replicas = replicas;
    run(minutes);
    workload.replicas = usual;
  }

  /** Lets time pass. */
  void run(long minutes) {
    for (long end = now() + 60 * minutes; now() < end; scrapes.next()) {
      workloads.forEach(this::reconcile);
      workloads.forEach(this::scrapePods);
      nodes.keySet().forEach(this::scrapeNode);
      probed.forEach(this::probe);
      others.run();
      String api = "job=apiserver,service=kubernetes,namespace=default,instance=10.0.9.1:443";
      scrapes.gauge("up", api, 1);
      scrapes.gauge("aggregator_unavailable_apiservice", api + ",name=v1.apps", 0);
      scrapes.counter("apiserver_request_total", api + ",verb=GET,resource=pods,code=200", 20);
      hasRun = true;
    }
  }

  /** An update adds one new pod at a time, and deletes an old one when the new one is ready. */
  private void reconcile(Workload workload) {
    List<Pod> pods = workload.pods;
    while (workload.readyPods() > workload.replicas || workload.updatedPods() > workload.replicas) {
      pods.remove(pods.get(0).version == workload.version ? pods.size() - 1 : 0);
    }
    while (!workload.isRefused
        && workload.updatedPods() < workload.replicas
        && pods.size() <= workload.replicas) {
      pods.add(newPod(workload));
    }
    for (Pod pod : pods) {
      if (workload.isCrashing) {
        pod.startedAt = now();
        pod.restarts += pod.isReady || now() % 120 == 0 ? 1 : 0;
      }
      pod.isReady = now() - pod.startedAt >= workload.startSeconds && !notReady.contains(pod.node);
      pod.series.clear();
      workload.kubelet.accept(pod);
    }
  }

  private Pod newPod(Workload workload) {
    Pod pod = new Pod();
    pod.uid = ++createdPods;
    pod.version = workload.version;
    pod.address = "10.244.%d.%d".formatted(pod.uid / 250, 1 + pod.uid % 250);
    pod.createdAt = hasRun ? now() - 10 : workload.createdAt;
    pod.startedAt = pod.createdAt;
    List<Integer> free = nodes.keySet().stream().filter(node -> !cordoned.contains(node)).toList();
    pod.node = free.get(cordoned.isEmpty() ? pod.uid % free.size() : free.size() - 1);
    if (workload.isStateful) {
      pod.owner = workload.name;
      pod.name = workload.name + "-" + workload.pods.size();
    } else {
      pod.owner = workload.name + "-7" + suffix(workload.name.hashCode() + pod.version, 9);
      String prefix = pod.owner + "-";
      pod.name =
          prefix.substring(0, Math.min(prefix.length(), MAX_PREFIX_LENGTH)) + suffix(pod.uid, 5);
    }
    return pod;
  }

  static String exporterPod(int node) {
    return "kps-prometheus-node-exporter-" + suffix(node, 5);
  }

  private static String suffix(int seed, int length) {
    return new Random(seed)
        .ints(length, 0, NAME_CHARACTERS.length())
        .mapToObj(i -> NAME_CHARACTERS.substring(i, i + 1))
        .collect(Collectors.joining());
  }

  private void scrapePods(Workload workload) {
    for (Pod pod : workload.isSelected ? workload.pods : List.<Pod>of()) {
      if (!pod.isScheduled) {
        continue;
      }
      if (workload.program != Program.WITHOUT_METRICS) {
        scrape(workload, pod, workload.program, 0);
      }
      for (int i = 0; i < workload.sidecars.size(); i++) {
        scrape(workload, pod, workload.sidecars.get(i), i + 1);
      }
    }
  }

  /** Scrapes the application of a pod, whose container has the number 0, or one of its sidecars. */
  private void scrape(Workload workload, Pod pod, Program program, int container) {
    String ending = container == 0 ? "" : container == 1 ? "-metrics" : "-metrics-" + container;
    String port = "container=app%s,endpoint=http%1$s".formatted(ending);
    String job =
        switch (monitors.getOrDefault(workload.namespace, Monitor.SERVICE_MONITOR)) {
          case SERVICE_MONITOR ->
              "job=%s,service=%1$s,%s".formatted(workload.service + ending, port);
          case POD_MONITOR -> "job=%s/pods,%s".formatted(workload.namespace, port);
          case ANNOTATIONS ->
              "job=kubernetes-pods,app=%s,node=node-%d".formatted(workload.name, pod.node);
        };
    String target =
        "%s,namespace=%s,pod=%s,instance=%s:%d"
            .formatted(
                job,
                workload.namespace,
                pod.name,
                namesInstances ? pod.name : pod.address,
                8080 + container);
    boolean isUp = pod.isReady && workload.answersScrapes && !cutOff.contains(pod.node);
    scrapes.gauge("up", target, isUp ? 1 : 0);
    if (isUp) {
      scrapes.gauge("process_start_time_seconds", target, pod.startedAt);
      program.expose(scrapes, target, workload);
    }
  }

  private void scrapeNode(int node) {
    String kubelet =
        "job=kubelet,namespace=kube-system,metrics_path=/metrics,node=node-%d,instance=10.0.0.%1$d:10250"
            .formatted(node);
    scrapes.gauges("", kubelet, "up=1, kubelet_node_name=1");
    String host =
        "job=node-exporter,namespace=monitoring,pod=%s,instance=10.0.0.%d:9100"
            .formatted(exporterPod(node), node);
    scrapes.gauge("up", host, 1);
    scrapes.gauge("node_uname_info", host + ",nodename=node-" + node, 1);
    scrapes.gauge("node_boot_time_seconds", host, nodes.get(node) - 60);
    scrapes.counter("node_cpu_seconds_total", host + ",cpu=0,mode=idle", 0.7);
    scrapes.gauges(
        "node_",
        host,
        """
        memory_MemAvailable_bytes=8e9, memory_MemTotal_bytes=16e9, load15=0.3, filefd_allocated=900,
        filefd_maximum=9e6, timex_sync_status=1, timex_offset_seconds=0, timex_maxerror_seconds=0.01
        """);
    scrapes.gauges(
        "node_filesystem_",
        host + ",device=/dev/sda1,fstype=ext4,mountpoint=/",
        "avail_bytes=5e10, size_bytes=9e10, files=1e6, files_free=9e5, readonly=0, device_error=0");
  }

  private void probe(Workload workload) {
    String target =
        "job=blackbox,namespace=%s,instance=http://%s.%1$s.svc"
            .formatted(workload.namespace, workload.service);
    int code = workload.readyPods() == 0 ? 0 : workload.failingShare() == 1 ? 500 : 200;
    scrapes.gauges("", target, "up=1, probe_duration_seconds=0.05, probe_ip_protocol=4");
    scrapes.gauge("probe_http_status_code", target, code);
    scrapes.gauge("probe_success", target, code == 200 ? 1 : 0);
  }
}
