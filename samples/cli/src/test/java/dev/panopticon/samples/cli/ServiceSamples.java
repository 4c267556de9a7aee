package dev.panopticon.samples.cli;

import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.testing.RemoteWrite;
import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntToDoubleFunction;

/** Writes the series that service graphs, meshes, Spring and Kubernetes have about services. */
final class ServiceSamples {
  /** Samples reach this far into the future, so that they stay current while the tests run. */
  private static final int FUTURE_MINUTES = 9;

  private final RemoteWrite request =
      new RemoteWrite(Instant.now().plusSeconds(60 * FUTURE_MINUTES));
  private Map<String, String> scope = Map.of();

  /**
   * The life of a series, in minutes before now.
   *
   * @param stops when a counter stops growing
   * @param ends when the series disappears
   */
  record Life(int starts, int stops, int ends) {
    static final Life ALIVE = new Life(60, -FUTURE_MINUTES, -FUTURE_MINUTES);
    static final Life VANISHED = new Life(60, 10, 10);
    static final Life STALLED = new Life(60, 10, -FUTURE_MINUTES);
  }

  /**
   * Calls from one service to another.
   *
   * @param rate the calls in a second
   * @param failing the share of them that fails
   * @param seconds the duration of each
   */
  record Calls(String from, String to, double rate, double failing, double seconds, Life life) {}

  /** Gives the series that follow a label. */
  ServiceSamples in(String label, String value) {
    scope = Map.of(label, value);
    return this;
  }

  /** Adds calls in the form that the pack of this name reads. */
  void add(String pack, Calls calls) {
    switch (pack) {
      case "service-graph" -> addGraph(calls);
      case "istio-services" ->
          addByStatus(
              calls,
              "istio_requests_total",
              "istio_request_duration_milliseconds",
              "reporter='source',request_protocol='http',source_workload='%s',destination_workload='%s'",
              "response_code='200'",
              "response_code='503'");
      case "linkerd-services" ->
          addByStatus(
              calls,
              "response_total",
              "response_latency_ms",
              "direction='outbound',deployment='%s',dst_deployment='%s'",
              "classification='success'",
              "classification='failure'");
      case "spring-services" -> {
        String labels = "job='%s',client_name='%s'".formatted(calls.from(), calls.to());
        addSpring("client", labels, "status='CLIENT_ERROR',outcome='UNKNOWN'", calls);
        // The failures are only seen by the caller, as if the network lost them. It passes them on.
        addSpringService(calls.to(), calls.life());
        if (calls.failing() > 0 && !calls.from().equals("user")) {
          counter(
              "http_server_requests_seconds_count{job='%s',instance='%1$s-0:8080',uri='/',status='502',outcome='SERVER_ERROR'}"
                  .formatted(calls.from()),
              calls.rate() * calls.failing(),
              calls.life());
        }
      }
      default -> throw new IllegalArgumentException(pack);
    }
  }

  private void addGraph(Calls calls) {
    String name = "traces_service_graph_request_";
    String labels = "{client='%s',server='%s'}".formatted(calls.from(), calls.to());
    counter(name + "total" + labels, calls.rate(), calls.life());
    if (calls.failing() > 0) {
      counter(name + "failed_total" + labels, calls.rate() * calls.failing(), calls.life());
    }
    for (String side : new String[] {"client", "server"}) {
      double seconds = side.equals("client") && calls.from().equals("user") ? 0 : calls.seconds();
      counter(name + side + "_seconds_count" + labels, calls.rate(), calls.life());
      counter(name + side + "_seconds_sum" + labels, calls.rate() * seconds, calls.life());
    }
  }

  private void addByStatus(
      Calls calls, String total, String millis, String template, String good, String bad) {
    String labels = template.formatted(calls.from(), calls.to());
    double failed = calls.rate() * calls.failing();
    counter("%s{%s,%s}".formatted(total, labels, good), calls.rate() - failed, calls.life());
    counter("%s{%s,%s}".formatted(total, labels, bad), failed, calls.life());
    counter("%s_count{%s}".formatted(millis, labels), calls.rate(), calls.life());
    counter(
        "%s_sum{%s}".formatted(millis, labels),
        calls.rate() * calls.seconds() * 1000,
        calls.life());
  }

  private void addSpring(String side, String labels, String bad, Calls calls) {
    String name = "http_%s_requests_seconds_".formatted(side);
    String good = "{" + labels + ",status='200',outcome='SUCCESS'}";
    double failed = calls.rate() * calls.failing();
    counter(name + "count" + good, calls.rate() - failed, calls.life());
    counter(name + "sum" + good, calls.rate() * calls.seconds(), calls.life());
    if (failed > 0) {
      counter(name + "count{" + labels + "," + bad + "}", failed, calls.life());
    }
  }

  /** Adds one instance of a Spring service that answers all its requests. */
  void addSpringService(String job, Life life) {
    String labels = "job='%s',instance='%1$s-0:8080'".formatted(job);
    gauge("up{%s}".formatted(labels), 1, life);
    gauge("jvm_memory_used_bytes{%s,area='heap'}".formatted(labels), 1, life);
    gauge("jvm_memory_max_bytes{%s,area='heap'}".formatted(labels), 9, life);
    gauge("process_files_open_files{%s}".formatted(labels), 1, life);
    gauge("process_files_max_files{%s}".formatted(labels), 9, life);
    addSpring("server", labels + ",uri='/'", "", new Calls("", job, 5, 0, 0.1, life));
  }

  /** Adds a deployment that wants two pods. */
  void addDeployment(String name, String team, int available) {
    String labels =
        "job='kube-state-metrics',instance='ksm:8080',namespace='%s',deployment='%s'"
            .formatted(scope.getOrDefault("namespace", "shop"), name);
    gauge("kube_deployment_spec_replicas{%s}".formatted(labels), 2, Life.ALIVE);
    gauge("kube_deployment_status_replicas_available{%s}".formatted(labels), available, Life.ALIVE);
    gauge("kube_deployment_labels{%s,label_team='%s'}".formatted(labels, team), 1, Life.ALIVE);
  }

  /** Adds a series, whose label values are written in single quotes. */
  void gauge(String series, double value, Life life) {
    add(series, life, age -> value);
  }

  void counter(String series, double rate, Life life) {
    add(series, life, age -> rate * (age(life.starts()) - Math.max(age, age(life.stops()))));
  }

  private void add(String series, Life life, IntToDoubleFunction value) {
    Labels parsed = SampleText.parse(series.replace('\'', '"') + " 0").get(0).labels();
    Map<String, String> labels = new HashMap<>(scope);
    labels.putAll(parsed.asMap());
    labels.values().removeIf(String::isEmpty);
    request.add(parsed.metric(), labels, age(life.starts()), age(life.ends()), value);
  }

  private static int age(int minutes) {
    return 60 * (FUTURE_MINUTES + minutes);
  }

  void sendTo(URI server) throws IOException, InterruptedException {
    request.sendTo(server);
  }
}
