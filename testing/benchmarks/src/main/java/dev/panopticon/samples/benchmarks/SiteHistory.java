package dev.panopticon.samples.benchmarks;

import dev.panopticon.samples.benchmarks.StorageBlock.Label;
import dev.panopticon.samples.benchmarks.StorageBlock.Series;
import dev.panopticon.samples.lab.ServerProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The series of a site with a scrape every 15 seconds, from 26 hours ago until 45 minutes from now.
 *
 * <p>A service has three instances, 20 routes and three status codes, and calls up to three others.
 * Its routes get less and less traffic, and each instance fails one request in 1,000 seconds on the
 * first of them. One service in ten does so now and then on all routes. Each host runs six
 * instances.
 */
final class SiteHistory {
  /** The time from now until a quarter of the services start to fail half of their requests. */
  static final Duration UNTIL_OUTAGE = Duration.ofMinutes(35);

  private static final int INSTANCES = 3;
  private static final int ROUTES = 20;
  private static final int CALLEES = 3;
  private static final int SCRAPES_PER_HOUR = 3_600_000 / ChunkFile.STEP_MILLIS;

  /** The site's usual past, after which an outage begins. */
  private static final Course ONE_DAY = new Course(26, false);

  /** In a replay of a week, the ranges that look back a week need another one before it. */
  private static final Course TWO_WEEKS = new Course(15 * 24, true);

  private static final String JVM_GAUGES =
      """
      jvm_gc_overhead 0.004
      jvm_memory_max_bytes,area=heap,id=Tenured 2e9
      jvm_memory_used_bytes,area=heap,id=Tenured 6e8
      process_files_max_files 1048576
      process_files_open_files 240
      """;
  private static final String HOST_GAUGES =
      """
      up 1
      node_boot_time_seconds 1.6e9
      node_filefd_allocated 5000
      node_filefd_maximum 9e6
      node_load15 2.5
      node_memory_MemAvailable_bytes 40e9
      node_memory_MemTotal_bytes 64e9
      node_nf_conntrack_entries 3000
      node_nf_conntrack_entries_limit 262144
      node_timex_maxerror_seconds 0.02
      node_timex_offset_seconds 0.0001
      node_timex_sync_status 1
      node_vmstat_oom_kill 0
      """;
  private static final String DISK_GAUGES =
      """
      node_filesystem_avail_bytes 300e9
      node_filesystem_device_error 0
      node_filesystem_files 30e6
      node_filesystem_files_free 28e6
      node_filesystem_readonly 0
      node_filesystem_size_bytes 500e9
      """;

  private static final String STATE_METRICS =
      "job=kube-state-metrics,instance=10.245.0.1:8080,namespace=shop";
  private static final String NODE_GAUGES =
      """
      kube_node_info 1
      kube_node_spec_unschedulable 0
      kube_node_status_capacity,resource=pods 110
      kube_node_status_condition,condition=Ready,status=true 1
      kube_node_status_condition,condition=DiskPressure,status=true 0
      """;
  private static final String DEPLOYMENT_GAUGES =
      """
      kube_deployment_created,deployment=NAME 1.6e9
      kube_deployment_spec_replicas,deployment=NAME 3
      kube_deployment_status_replicas,deployment=NAME 3
      kube_deployment_status_replicas_available,deployment=NAME 3
      kube_deployment_status_replicas_ready,deployment=NAME 3
      kube_deployment_status_replicas_updated,deployment=NAME 3
      kube_deployment_status_condition,deployment=NAME,condition=Available,status=true 1
      kube_deployment_status_condition,deployment=NAME,condition=Progressing,status=false 0
      kube_replicaset_spec_replicas,replicaset=NAME-7d9c8b6f54 3
      kube_replicaset_owner,replicaset=NAME-7d9c8b6f54,owner_kind=Deployment,owner_name=NAME 1
      kube_service_info,service=NAME 1
      """;
  private static final String POD_GAUGES =
      """
      kube_pod_created 1.6e9
      kube_pod_info,node=NODE,pod_ip=IP,created_by_kind=ReplicaSet,created_by_name=NAME-7d9c8b6f54 1
      kube_pod_owner,owner_kind=ReplicaSet,owner_name=NAME-7d9c8b6f54 1
      kube_pod_status_phase,phase=Running 1
      kube_pod_status_ready,condition=true 1
      kube_pod_container_status_restarts_total,container=app 0
      """;

  private final Instrumentation kind;
  private final Course course;
  private final Set<String> failing;
  private final List<String> clusters;
  private final List<Series> series = new ArrayList<>();
  private final Map<Curve, double[]> values = new HashMap<>();
  private final Map<String, Label> labels = new HashMap<>();

  /**
   * The length of the past, and its outages. Scrapes are counted from its start.
   *
   * @param hasDailyOutages whether an outage of ten minutes has begun every 24 hours, the last one
   *     three hours ago
   */
  private record Course(int hours, boolean hasDailyOutages) {
    /** The current scrape is in the middle of a chunk, as it is on average. */
    int now() {
      return hours * SCRAPES_PER_HOUR + ChunkFile.SAMPLES_PER_CHUNK / 2;
    }

    int recentBlockStart() {
      return (hours - 2) * SCRAPES_PER_HOUR;
    }

    int end() {
      return (hours + 1) * SCRAPES_PER_HOUR;
    }

    boolean isOutage(int scrape) {
      int sinceDaily = Math.floorMod(scrape - now() + 3 * SCRAPES_PER_HOUR, 24 * SCRAPES_PER_HOUR);
      return scrape >= now() + UNTIL_OUTAGE.toMillis() / ChunkFile.STEP_MILLIS
          || (hasDailyOutages && sinceDaily < SCRAPES_PER_HOUR / 6);
    }
  }

  /** A value that grows by {@code size} for each event. Events come at a rate per second. */
  private record Curve(double first, double size, double usualRate, double outageRate) {
    static Curve counter(double rate) {
      return new Curve(0, 1, rate, rate);
    }

    double[] values(Course course) {
      Random random = new Random(Double.hashCode(usualRate));
      double[] values = new double[course.end()];
      long events = 0;
      for (int i = 0; i < values.length; i++) {
        double mean = (course.isOutage(i) ? outageRate : usualRate) * ChunkFile.STEP_MILLIS / 1_000;
        events += (long) (mean * random.nextDouble(0.8, 1.2) + random.nextDouble());
        values[i] = first + size * (double) events;
      }
      return values;
    }
  }

  SiteHistory(Instrumentation kind, int services) {
    this(kind, services, false, List.of(), ONE_DAY);
  }

  private SiteHistory(
      Instrumentation kind,
      int services,
      boolean isOnKubernetes,
      List<String> clusters,
      Course course) {
    this.course = course;
    this.clusters = clusters;
    this.kind = kind;
    this.failing = failingJobs(services);
    int hosts = Math.max(INSTANCES, services / 2);
    for (int host = 0; host < hosts; host++) {
      addHost("job=node,instance=host-%d:9100".formatted(host));
      if (isOnKubernetes) {
        addGauges(NODE_GAUGES, STATE_METRICS + ",node=host-" + host);
        addGauges(
            "up 1\nkubelet_node_name 1",
            "job=kubelet,node=host-%d,instance=host-%1$d:10250".formatted(host));
      }
    }
    for (int instance = 0; instance < services * INSTANCES; instance++) {
      int service = instance / INSTANCES;
      String target =
          isOnKubernetes
              ? addPod(job(service), instance, instance % hosts)
              : "instance=host-%d:%d".formatted(instance % hosts, 10_000 + service);
      addInstance("job=%s,%s".formatted(job(service), target), service, services);
    }
  }

  /** Returns a site whose services are deployments in one namespace, each with a ServiceMonitor. */
  static SiteHistory onKubernetes(Instrumentation kind, int services) {
    return onKubernetes(kind, services, List.of());
  }

  /** Returns a copy of that site for each of these clusters, if there are any. */
  static SiteHistory onKubernetes(Instrumentation kind, int services, List<String> clusters) {
    return onKubernetes(kind, services, clusters, ONE_DAY);
  }

  /** Returns that site with 15 days of samples, and an outage of ten minutes on each of them. */
  static SiteHistory twoWeeksOnKubernetes(Instrumentation kind, int services) {
    return onKubernetes(kind, services, List.of(), TWO_WEEKS);
  }

  private static SiteHistory onKubernetes(
      Instrumentation kind, int services, List<String> clusters, Course course) {
    SiteHistory site = new SiteHistory(kind, services, true, clusters, course);
    site.addGauges("up 1\nkube_namespace_created 1.6e9", STATE_METRICS);
    site.addGauges(
        "up 1\naggregator_unavailable_apiservice,name=v1.apps 0", "job=apiserver,instance=api:443");
    for (int service = 0; service < services; service++) {
      site.addGauges(DEPLOYMENT_GAUGES.replace("NAME", job(service)), STATE_METRICS);
    }
    return site;
  }

  /** Returns the labels of the pod's target. */
  private String addPod(String name, int number, int host) {
    String pod = "pod=%s-7d9c8b6f54-x2kq%d".formatted(name, 4 + number % INSTANCES);
    String address = "10.244.%d.%d".formatted(number / 250, 1 + number % 250);
    addGauges(
        POD_GAUGES.replace("NAME", name).replace("NODE", "host-" + host).replace("IP", address),
        "%s,%s,uid=%d".formatted(STATE_METRICS, pod, number));
    addGauges(
        "kube_endpoint_address,endpoint=%s,ip=%s,ready=true 1".formatted(name, address),
        STATE_METRICS);
    return "namespace=shop,service=%s,%s,instance=%s:8080".formatted(name, pod, address);
  }

  static Set<String> failingJobs(int services) {
    return IntStream.range(0, services / 4)
        .mapToObj(i -> job(4 * i + 3))
        .collect(Collectors.toSet());
  }

  static List<Integer> callees(int service, int services) {
    int first = CALLEES * service + 1;
    return IntStream.range(first, Math.min(services, first + CALLEES)).boxed().toList();
  }

  static String job(int service) {
    return "service-" + service;
  }

  /** Starts the {@code prometheus} on the path with these series. */
  ServerProcess serve(Path folder, Instant now) throws IOException {
    Path data = folder.resolve("data");
    long startMillis = now.toEpochMilli() - (long) course.now() * ChunkFile.STEP_MILLIS;
    StorageBlock.write(data, series, startMillis, 0, course.recentBlockStart());
    StorageBlock.write(data, series, startMillis, course.recentBlockStart(), course.end());
    String noCompaction = "--storage.tsdb.max-block-duration=2h";
    return ServerProcess.startPrometheus(
        ExportCost.program("prometheus"),
        "",
        folder,
        ServerProcess.freePort(),
        noCompaction,
        "--storage.tsdb.retention.time=30d");
  }

  private void addInstance(String target, int service, int services) {
    addGauges("up 1\nprocess_start_time_seconds 1.6e9", target);
    if (kind.equals(Instrumentation.SPRING)) {
      addGauges(JVM_GAUGES, target);
    }
    for (int route = 1; route <= ROUTES; route++) {
      String own = "%s,%s=/api/resource-%d".formatted(target, kind.route(), route);
      addRequests(kind.served(), own, 5.0 / route, route == 1 ? 0.001 : 0, service);
    }
    for (int callee : callees(service, services)) {
      addRequests(
          kind.sent(), "%s,%s=%s".formatted(target, kind.callee(), job(callee)), 5, 0, callee);
    }
  }

  /** Adds the requests that a service answers, as it or its caller counts them. */
  private void addRequests(String timer, String own, double rate, double failures, int service) {
    double rare = service % 10 == 0 ? rate / 2_000 : failures;
    double lost = failing.contains(job(service)) ? rate / 2 : 0;
    addTimer(timer, own + "," + kind.labels(200), rate, rate - lost);
    addTimer(timer, own + "," + kind.labels(404), rate / 100, rate / 100);
    addTimer(timer, own + "," + kind.labels(500), rare, rare + lost);
  }

  private void addTimer(String timer, String own, double usualRate, double outageRate) {
    add(timer + "_count", own, new Curve(1, 1, usualRate, outageRate));
    add(timer + "_sum", own, new Curve(0.04, 0.04, usualRate, outageRate));
  }

  private void addHost(String target) {
    addGauges(HOST_GAUGES, target);
    for (String disk : List.of("", "home", "srv", "var")) {
      addGauges(
          DISK_GAUGES,
          "%s,fstype=xfs,device=/dev/vg/lv%2$s,mountpoint=/%2$s".formatted(target, disk));
    }
    for (String mode : "idle iowait irq nice softirq steal system user".split(" ", -1)) {
      double ticks = mode.equals("idle") ? 70 : mode.equals("user") ? 24 : 1;
      for (int cpu = 0; cpu < 8; cpu++) {
        String own = "%s,cpu=%d,mode=%s".formatted(target, cpu, mode);
        add("node_cpu_seconds_total", own, new Curve(0, 0.01, ticks, ticks));
      }
    }
    for (String metric : List.of("node_network_receive", "node_network_transmit")) {
      add(metric + "_packets_total", target + ",device=eth0", Curve.counter(2_000));
      add(metric + "_errs_total", target + ",device=eth0", Curve.counter(0));
    }
  }

  private void addGauges(String table, String own) {
    for (String line : table.lines().toList()) {
      String[] columns = line.split(" ", 2);
      add(columns[0], own, new Curve(Double.parseDouble(columns[1]), 0, 0, 0));
    }
  }

  private void add(String metric, String own, Curve curve) {
    if (clusters.isEmpty()) {
      addSeries(metric, own, curve);
    }
    clusters.forEach(cluster -> addSeries(metric, own + ",cluster=" + cluster, curve));
  }

  private void addSeries(String metric, String own, Curve curve) {
    Stream<Label> all =
        Stream.of(("__name__=" + metric + "," + own).split(",", -1))
            .map(pair -> labels.computeIfAbsent(pair, SiteHistory::label));
    series.add(new Series(all, values.computeIfAbsent(curve, one -> one.values(course))));
  }

  private static Label label(String pair) {
    String[] parts = pair.split("=", 2);
    return new Label(parts[0], parts[1]);
  }
}
