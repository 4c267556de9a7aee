package dev.panopticon.samples.cli;

import dev.panopticon.testing.RemoteWrite;
import java.io.IOException;
import java.io.Writer;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Many deployments on Kubernetes, ten in each namespace. They all work except {@code app7}, whose
 * pods are in a crash loop.
 */
record LargeSite(int workloads, int pods, int routes) {
  /** The templates that {@code init} writes for such a site. */
  static final String TEMPLATES =
      """
      panopticon: 1
      cluster: site
      components:
        http-requests-workloads:
          extends: [classpath:service.yaml, classpath:workload.yaml]
          with:
            service_requests: http_requests_total
        workloads:
          extends: [classpath:service.yaml, classpath:workload.yaml]
      """;

  private static final int DEAD = 7;
  private static final String STATE = "job=kube-state-metrics,instance=10.255.0.1:8080";
  private static final long CREATED = Instant.parse("2025-01-01T00:00:00Z").getEpochSecond();
  private static final int HISTORY_SECONDS = 1_800;

  /** A series that starts at a value, and grows by so much in each second. */
  private record Series(String name, String labels, long start, int growth) {
    Map<String, String> labelMap() {
      return Arrays.stream(labels.split(","))
          .map(label -> label.split("="))
          .collect(Collectors.toMap(label -> label[0], label -> label[1]));
    }
  }

  /** Saves one scrape of the site. */
  void save(Path file) throws IOException {
    try (Writer text = Files.newBufferedWriter(file)) {
      for (int i = 0; i < workloads; i++) {
        for (Series series : seriesOf(i)) {
          String labels = series.labels().replace("=", "=\"").replace(",", "\",");
          text.write(series.name() + "{" + labels + "\"} " + series.start() + "\n");
        }
      }
    }
  }

  /** Sends half an hour of scrapes, which reach as far into the future as Prometheus accepts. */
  void sendTo(URI prometheus) throws IOException, InterruptedException {
    Instant end = Instant.now().plusSeconds(590);
    for (int first = 0; first < workloads; first += 50) {
      RemoteWrite write = new RemoteWrite(end, Duration.ofSeconds(30));
      for (int i = first; i < Math.min(first + 50, workloads); i++) {
        for (Series series : seriesOf(i)) {
          write.add(
              series.name(),
              series.labelMap(),
              HISTORY_SECONDS,
              0,
              age -> series.start() + (double) series.growth() * (HISTORY_SECONDS - age));
        }
      }
      write.sendTo(prometheus);
    }
  }

  private List<Series> seriesOf(int workload) {
    String name = "app" + workload;
    String namespace = "namespace=team" + workload / 10;
    String deployment = namespace + ",deployment=" + name;
    String replicaSet = name + "-7d9f8b6c54";
    int works = workload == DEAD ? 0 : 1;
    List<Series> all = new ArrayList<>();
    if (workload == 0) {
      all.add(new Series("up", STATE, 1, 0));
    }
    all.add(state("deployment_created", deployment, CREATED));
    all.add(state("deployment_spec_replicas", deployment, pods));
    all.add(state("deployment_status_replicas", deployment, pods));
    all.add(state("deployment_status_replicas_updated", deployment, pods));
    all.add(state("deployment_status_replicas_available", deployment, works == 0 ? 0 : pods));
    for (int i = 0; i < pods; i++) {
      String pod = namespace + ",pod=" + replicaSet + "-x2x4" + "bcd".charAt(i);
      String address = "10.%d.%d.%d".formatted(workload / 250, workload % 250, i + 1);
      String owner = ",created_by_kind=ReplicaSet,created_by_name=" + replicaSet;
      all.add(state("pod_info", pod + ",pod_ip=" + address + owner, 1));
      all.add(state("pod_created", pod, CREATED));
      all.add(state("pod_status_phase", pod + ",phase=Running", 1));
      all.add(state("pod_status_ready", pod + ",condition=true", works));
      all.add(state("pod_container_status_restarts_total", pod + ",container=app", 0));
      String target = pod + ",job=" + name + ",instance=" + address + ":8080";
      all.add(new Series("up", target, works, 0));
      if (workload == DEAD) {
        String reason = ",container=app,reason=CrashLoopBackOff";
        all.add(state("pod_container_status_waiting_reason", pod + reason, 1));
        continue;
      }
      for (int route = 0; route < routes; route++) {
        String labels = target + ",method=GET,code=200,route=/api/items" + route;
        all.add(new Series("http_requests_total", labels, 1_000, 1));
      }
    }
    return all;
  }

  private static Series state(String name, String labels, long value) {
    return new Series("kube_" + name, STATE + "," + labels, value, 0);
  }
}
