package dev.panopticon.samples.cli;

import dev.panopticon.testing.RemoteWrite;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A made-up cluster with the jobs and labels of kube-prometheus-stack. It goes through the same
 * programme again and again, whose times are in minutes.
 */
final class SimulatedKubernetes {
  static final Duration SCRAPE = Duration.ofSeconds(30);
  static final Duration PROGRAMME = Duration.ofMinutes(480);

  /** The node is cordoned as soon as Kubernetes has noticed its death. */
  static final Span DEAD_NODE = new Span(155, 180);

  static final Span SHOP_CRASHES = new Span(195, 215);
  static final Span DNS_CRASHES = new Span(235, 255);

  /** kube-state-metrics does not answer, and the pod of the reports vanishes. */
  static final Span NO_STATE = new Span(275, 290);

  /** The deployment of the reports has its pod, but Prometheus has no target for it. */
  static final Span NO_TARGET = new Span(300, 309);

  /** The same for the node exporter of a node. */
  static final Span NO_EXPORTER = new Span(320, 340);

  /** The same for the kubelet of a ready node. */
  static final Span NO_KUBELET = new Span(467, 479);

  /** A cordoned node has been off for half an hour. */
  static final Span OVERDUE_NODE = new Span(386, 405);

  /** Only the API server is left, which runs elsewhere. */
  static final Span NO_NODES = new Span(420, 430);

  /** One pod of the shop is down, on a node that is cordoned but works. */
  static final Span POD_ON_CORDONED_NODE = new Span(455, 462);

  private static final Span LONG_REPAIR = new Span(357, OVERDUE_NODE.to());
  private static final Span EXTRA_NODE = new Span(25, 140);
  private static final Span EXTRA_NODE_BOOTS = new Span(25, 28);
  private static final Span EXTRA_NODE_TAINTED = new Span(134, 140);
  private static final Span EXTRA_NODE_OFF = new Span(136, 140);
  private static final Span CORDONED = new Span(40, 65);
  private static final Span REBOOT = new Span(43, 63);
  private static final Span REPORTS_AT_ZERO = new Span(90, 120);
  private static final Span REPORTS_UNSCHEDULED = new Span(90, 121);
  private static final Span REPORTS_NOT_READY = new Span(90, 124);
  private static final Span AGENTS_ROLL_OUT = new Span(98, 130);
  private static final int SHOP_ROLLS_OUT = 70;

  private static final double STALE = Double.longBitsToDouble(0x7ff0000000000002L);
  private static final int SCRAPES_PER_REQUEST = 60;
  private static final double LONG_AGO = 1e6;
  private static final String STATE = "job=kube-state-metrics,instance=10.4.1.9:8080";

  record Span(double from, double to) {
    boolean has(double minute) {
      return minute >= from && minute < to;
    }
  }

  /** A pod with its age in minutes. */
  private record Pod(String name, int node, boolean isUp, double age) {}

  private final Map<String, Double> totals = new HashMap<>();
  private final Map<String, Double> samples = new HashMap<>();
  private double minute;
  private long now;

  /** Returns the minute of the programme after some time. */
  static double minute(Duration elapsed) {
    return (elapsed.toSeconds() % PROGRAMME.toSeconds()) / 60.0;
  }

  /** Writes all scrapes between two instants, with the markers of series that end. */
  void write(Instant start, Instant end, URI server) throws IOException, InterruptedException {
    int step = (int) SCRAPE.toSeconds();
    for (Instant at = start; at.isBefore(end); ) {
      Map<String, double[]> series = new HashMap<>();
      samples.keySet().forEach(key -> series.put(key, allStale()));
      RemoteWrite request =
          new RemoteWrite(at.plus(SCRAPE.multipliedBy(SCRAPES_PER_REQUEST)), SCRAPE);
      for (int i = 0; i < SCRAPES_PER_REQUEST; i++, at = at.plus(SCRAPE)) {
        scrape(start, at);
        for (Map.Entry<String, Double> one : samples.entrySet()) {
          double[] values = series.computeIfAbsent(one.getKey(), key -> allStale());
          values[i] = one.getValue();
        }
      }
      series.forEach((key, values) -> {
        Map<String, String> labels = labels(key);
        request.add(
            labels.get("__name__"),
            labels,
            SCRAPES_PER_REQUEST * step,
            step,
            age -> values[SCRAPES_PER_REQUEST - age / step]);
      });
      request.sendTo(server);
    }
  }

  private static double[] allStale() {
    double[] values = new double[SCRAPES_PER_REQUEST];
    Arrays.fill(values, STALE);
    return values;
  }

  private static Map<String, String> labels(String series) {
    Map<String, String> labels = new HashMap<>();
    for (String pair : series.split(",", -1)) {
      labels.put(pair.substring(0, pair.indexOf('=')), pair.substring(pair.indexOf('=') + 1));
    }
    return labels;
  }

  private void scrape(Instant start, Instant at) {
    samples.clear();
    minute = minute(Duration.between(start, at));
    now = at.getEpochSecond();
    String api = "job=apiserver,instance=10.0.0.201:443";
    gauge("up", api, 1);
    gauge("aggregator_unavailable_apiservice", api + ",name=v1.apps", 0);
    if (NO_NODES.has(minute)) {
      return;
    }
    gauge("up", STATE, NO_STATE.has(minute) ? 0 : 1);
    state("kube_namespace_created", "namespace=shop", 1);
    nodes();
    shop();
    reports();
    dns();
    deployment("worker", 20, 20, 20, 20);
  }

  private boolean isOn(int node) {
    return switch (node) {
      case 2 -> !REBOOT.has(minute) && !LONG_REPAIR.has(minute);
      case 3 -> !DEAD_NODE.has(minute);
      case 4 -> !EXTRA_NODE_BOOTS.has(minute) && !EXTRA_NODE_OFF.has(minute);
      default -> true;
    };
  }

  private boolean isCordoned(int node) {
    return switch (node) {
      case 1 -> POD_ON_CORDONED_NODE.has(minute) || POD_ON_CORDONED_NODE.has(minute + 5);
      case 2 -> CORDONED.has(minute) || LONG_REPAIR.has(minute) || LONG_REPAIR.has(minute + 3);
      case 3 -> DEAD_NODE.has(minute) && DEAD_NODE.has(minute - 1);
      default -> false;
    };
  }

  private void nodes() {
    int count = EXTRA_NODE.has(minute) ? 4 : 3;
    int ready = 0;
    for (int i = 1; i <= count; i++) {
      String node = "node=node-" + i;
      // Kubernetes needs a minute to notice that a node has died.
      boolean isReady = isOn(i) || (i == 3 && minute < DEAD_NODE.from() + 1);
      ready += isReady ? 1 : 0;
      state("kube_node_info", node, 1);
      state("kube_node_spec_unschedulable", node, isCordoned(i) ? 1 : 0);
      state("kube_node_status_condition", node + ",condition=Ready,status=true", isReady ? 1 : 0);
      state("kube_node_status_condition", node + ",condition=DiskPressure,status=true", 0);
      state("kube_node_status_capacity", node + ",resource=pods", 110);
      if (i == 4 && EXTRA_NODE_TAINTED.has(minute)) {
        state("kube_node_spec_taint", node + ",key=ToBeDeletedByClusterAutoscaler", 1);
      }
      agents(i);
    }
    daemonSet("kube-proxy", count, ready, count);
    boolean rolls = AGENTS_ROLL_OUT.has(minute);
    int updated = rolls ? 1 + (int) ((minute - AGENTS_ROLL_OUT.from()) / 8) : count;
    daemonSet("node-exporter", count, rolls ? ready - 1 : ready, updated);
  }

  private void agents(int node) {
    String address = "instance=10.0.1." + node;
    String kubelet = "job=kubelet,%s:10250,node=node-%d".formatted(address, node);
    boolean isTarget = node != 2 || !NO_KUBELET.has(minute);
    if (isTarget) {
      gauge("up", kubelet, isOn(node) ? 1 : 0);
    }
    if (isTarget && isOn(node)) {
      gauge("kubelet_node_name", kubelet, 1);
      histogram("kubelet_pleg_relist_duration_seconds", kubelet, 1, "10.0");
    }
    double age = node == 4 ? minute - EXTRA_NODE.from() : LONG_AGO;
    Pod proxy = new Pod("kube-proxy-" + node, node, isOn(node), age);
    for (String target : target("kube-proxy", address + ":10249", proxy)) {
      gauge("kubeproxy_sync_proxy_rules_last_timestamp_seconds", target, now);
    }
    if (node == 2 && NO_EXPORTER.has(minute)) {
      return;
    }
    double sinceUpdate = minute - AGENTS_ROLL_OUT.from() - 8 * (node - 1);
    Pod exporter =
        sinceUpdate < 0
            ? new Pod("node-exporter-" + node, node, isOn(node), age)
            : new Pod("node-exporter-new" + node, node, isOn(node) && sinceUpdate > 3, sinceUpdate);
    for (String target : target("node-exporter", address + ":9100", exporter)) {
      String disk = target + ",device=/dev/sda1,fstype=ext4,mountpoint=/";
      gauge("node_boot_time_seconds", target, 1);
      gauge("node_memory_MemAvailable_bytes", target, 8e9);
      gauge("node_memory_MemTotal_bytes", target, 16e9);
      gauge("node_filesystem_avail_bytes", disk, 50e9);
      gauge("node_filesystem_size_bytes", disk, 100e9);
      gauge("node_load15", target, 0.5);
      counter("node_cpu_seconds_total", target + ",cpu=0,mode=idle", 0.7);
      counter("node_cpu_seconds_total", target + ",cpu=0,mode=user", 0.3);
    }
  }

  /** Each new pod needs four minutes to start, and then replaces an old one. */
  private void shop() {
    List<Pod> pods = new ArrayList<>();
    int updated = 0;
    for (int i = 0; i < 3; i++) {
      double age = minute - SHOP_ROLLS_OUT - 4 * i;
      if (age < 4) {
        pods.add(new Pod("shop-5d8f7c-aaaa" + i, 1, true, LONG_AGO));
      }
      if (age >= 0) {
        updated++;
        boolean isDown = SHOP_CRASHES.has(minute) || (i == 0 && POD_ON_CORDONED_NODE.has(minute));
        Pod pod = new Pod("shop-7b6c9d-aaaa" + i, 1, age >= 4 && !isDown, age);
        pods.add(i == 2 ? onThirdNode(pod) : pod);
      }
    }
    int available = (int) pods.stream().filter(Pod::isUp).count();
    deployment("shop", 3, available, pods.size(), updated == 0 ? 3 : updated);
    boolean fails = DNS_CRASHES.has(minute - 0.5);
    for (Pod pod : pods) {
      for (String target : target("shop", pod)) {
        requests(target + ",http_response_status_code=200", fails ? 1 : 10);
        requests(target + ",http_response_status_code=500", fails ? 9 : 0);
      }
      crashing(pod, SHOP_CRASHES);
    }
  }

  /** The pods of a dead node are replaced after six minutes. */
  private Pod onThirdNode(Pod pod) {
    double age = minute - DEAD_NODE.from() - 6;
    return age < 0
        ? new Pod(pod.name(), 3, pod.isUp() && isOn(3), pod.age())
        : new Pod(pod.name().replace("aaaa", "bbbb"), 1, pod.isUp() && age >= 1, age);
  }

  private void reports() {
    int wanted = REPORTS_AT_ZERO.has(minute) ? 0 : 1;
    boolean isReady = !REPORTS_NOT_READY.has(minute);
    deployment("reports", wanted, isReady ? 1 : 0, wanted, wanted);
    if (!REPORTS_UNSCHEDULED.has(minute) && !NO_STATE.has(minute) && !NO_TARGET.has(minute)) {
      double age = minute - REPORTS_AT_ZERO.to();
      Pod pod = new Pod("reports-v1-aaaaa", 1, isReady, age < 0 ? LONG_AGO : age);
      target("reports-metrics", pod)
          .forEach(target -> requests(target + ",http_response_status_code=200", 2));
    }
  }

  private void dns() {
    boolean isUp = !DNS_CRASHES.has(minute);
    List<Pod> pods =
        List.of(
            new Pod("coredns-v1-aaaa1", 1, isUp, LONG_AGO),
            onThirdNode(new Pod("coredns-v1-aaaa2", 1, isUp, LONG_AGO)));
    deployment("coredns", 2, (int) pods.stream().filter(Pod::isUp).count(), 2, 2);
    for (Pod pod : pods) {
      for (String target : target("coredns", pod)) {
        gauge("coredns_plugin_enabled", target + ",name=kubernetes", 1);
        counter("coredns_dns_responses_total", target + ",rcode=NOERROR", 100);
      }
      crashing(pod, DNS_CRASHES);
    }
  }

  private void crashing(Pod pod, Span span) {
    if (span.has(minute)) {
      String labels = "namespace=shop,reason=CrashLoopBackOff,pod=" + pod.name();
      state("kube_pod_container_status_waiting_reason", labels, 1);
    }
  }

  private List<String> target(String job, Pod pod) {
    int id = pod.name().hashCode();
    return target(job, "instance=10.4.%d.%d:80".formatted((id >> 8) & 255, id & 255), pod);
  }

  /** Adds a pod, and returns the labels of its target if it answers. */
  private List<String> target(String job, String instance, Pod pod) {
    String own = "namespace=shop,pod=" + pod.name();
    String owner = instance.contains("=10.0.1.") ? "DaemonSet" : "ReplicaSet";
    state(
        "kube_pod_info", "%s,node=node-%d,created_by_kind=%s".formatted(own, pod.node(), owner), 1);
    state("kube_pod_created", own, now - 60 * pod.age());
    state("kube_pod_status_ready", own + ",condition=true", pod.isUp() ? 1 : 0);
    state("kube_pod_status_phase", own + ",phase=Running", 1);
    String target = "job=%s,%s,%s".formatted(job, instance, own);
    gauge("up", target, pod.isUp() ? 1 : 0);
    return pod.isUp() ? List.of(target) : List.of();
  }

  private void deployment(String name, int wanted, int available, int existing, int updated) {
    String own = "namespace=shop,deployment=" + name;
    state("kube_deployment_spec_replicas", own, wanted);
    state("kube_deployment_status_replicas", own, existing);
    state("kube_deployment_status_replicas_available", own, available);
    state("kube_deployment_status_replicas_updated", own, updated);
  }

  private void daemonSet(String name, int wanted, int ready, int updated) {
    String own = "namespace=shop,daemonset=" + name;
    state("kube_daemonset_status_desired_number_scheduled", own, wanted);
    state("kube_daemonset_status_number_ready", own, ready);
    state("kube_daemonset_status_updated_number_scheduled", own, updated);
  }

  private void requests(String labels, double perSecond) {
    histogram("http_server_request_duration_seconds", labels + ",http_route=/", perSecond, "1.0");
  }

  private void histogram(String metric, String labels, double perSecond, String bound) {
    counter(metric + "_count", labels, perSecond);
    counter(metric + "_sum", labels, perSecond / 100);
    counter(metric + "_bucket", labels + ",le=" + bound, perSecond);
  }

  private void counter(String metric, String labels, double perSecond) {
    gauge(
        metric, labels, totals.merge(metric + labels, perSecond * SCRAPE.toSeconds(), Double::sum));
  }

  private void state(String metric, String labels, double value) {
    if (!NO_STATE.has(minute)) {
      gauge(metric, STATE + "," + labels, value);
    }
  }

  private void gauge(String metric, String labels, double value) {
    samples.put("__name__=" + metric + "," + labels, value);
  }
}
