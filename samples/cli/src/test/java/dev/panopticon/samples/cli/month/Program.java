package dev.panopticon.samples.cli.month;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The metrics that each pod of a workload exposes. */
@FunctionalInterface
interface Program {
  /** Has no {@code /metrics}, and so no target. */
  Program WITHOUT_METRICS = (out, target, self) -> {};

  /** Has only the metrics of its process. */
  Program WITHOUT_COUNTER = (out, target, self) -> out.gauge("go_goroutines", target, 20);

  Program HTTP = counting("http_requests_total", "handler=/api,code=", "200", "500");

  Program GRPC =
      counting(
          "grpc_server_handled_total",
          "grpc_type=unary,grpc_service=api.v1.Api,grpc_method=Get,grpc_code=",
          "OK",
          "Internal");

  Program OPERATOR =
      counting("controller_runtime_reconcile_total", "controller=main,result=", "success", "error");

  Program SPRING = Program::spring;

  Program CORE_DNS =
      (out, target, self) -> {
        out.gauge("coredns_plugin_enabled", target + ",name=kubernetes", 1);
        out.gauge("coredns_build_info", target + ",version=1.11", 1);
        out.counter("coredns_dns_responses_total", target + ",rcode=NOERROR", 9);
      };

  Program POSTGRES = Program::postgres;

  Program REDIS_WITHOUT_SNAPSHOTS = (out, target, self) -> redis(out, target, self, "");

  Program REDIS =
      (out, target, self) -> {
        REDIS_WITHOUT_SNAPSHOTS.expose(out, target, self);
        out.gauge("redis_rdb_last_save_timestamp_seconds", target, out.now().getEpochSecond() - 60);
        out.gauge("redis_rdb_changes_since_last_save", target, 10);
      };

  void expose(Scrapes out, String target, Workload self);

  /** Has one counter, whose last label gets one of two values. */
  static Program counting(String metric, String labels, String success, String failure) {
    return (out, target, self) -> {
      double rate = self.requestsPerSecond / self.readyPods();
      out.counter(metric, target + "," + labels + success, rate * (1 - self.failingShare()));
      out.counter(metric, target + "," + labels + failure, rate * self.failingShare());
    };
  }

  /** Routes to the workloads that are in the list at the time, even if they have been deleted. */
  static Program ingressNginx(List<Workload> backends) {
    return (out, target, self) -> {
      out.gauge("nginx_ingress_controller_config_last_reload_successful", target, 1);
      for (Workload backend : backends) {
        String labels =
            "%s,exported_namespace=%s,exported_service=%s,ingress=%3$s,status="
                .formatted(target, backend.namespace, backend.service);
        answers(backend, backend.requestsPerSecond / self.readyPods())
            .forEach((code, rate) ->
                out.counter("nginx_ingress_controller_requests", labels + code, rate));
      }
    };
  }

  /** Does the same with the metrics of Traefik. */
  static Program traefik(List<Workload> backends) {
    return (out, target, self) -> {
      out.gauge("traefik_config_reloads_total", target, 3);
      Map<Integer, Double> totals = new HashMap<>();
      for (Workload backend : backends) {
        String labels =
            "%s,service=%s-%s-80@kubernetes,protocol=http,method=GET,code="
                .formatted(target, backend.namespace, backend.service);
        answers(backend, backend.requestsPerSecond / self.readyPods())
            .forEach((code, rate) -> {
              double counted = backend.isAnsweredByProxy ? 0 : rate;
              out.counter("traefik_service_requests_total", labels + code, counted);
              out.timer(
                  "traefik_service_request_duration_seconds",
                  labels + code,
                  counted,
                  backend.latencySeconds);
              totals.merge(code, rate, Double::sum);
            });
      }
      String entry = target + ",entrypoint=websecure,protocol=http,method=GET,code=";
      totals.forEach(
          (code, rate) -> out.counter("traefik_entrypoint_requests_total", entry + code, rate));
    };
  }

  /** Exposes a Redis without snapshots, with further labels on its info metric. */
  static void redis(Scrapes out, String target, Workload self, String info) {
    out.gauge(
        "redis_instance_info",
        target + ",role=master,redis_mode=standalone,maxmemory_policy=noeviction" + info,
        1);
    out.gauges(
        "redis_",
        target,
        """
        up=1, connected_slaves=0, memory_max_bytes=1e8, rdb_last_bgsave_status=1,
        aof_last_write_status=1, loading_dump_file=0, connected_clients=5,
        config_maxclients=10000, rejected_connections_total=0
        """);
    // It fails by being full.
    out.gauge("redis_memory_used_bytes", target, self.errorShare > 0 ? 1e8 : 1e6);
  }

  private static void postgres(Scrapes out, String target, Workload self) {
    out.gauge("pg_stat_activity_count", target + ",datname=app,state=idle", 5);
    out.gauges(
        "pg_",
        target,
        """
        up=1, exporter_last_scrape_error=0, replication_is_replica=0, replication_lag_seconds=0,
        settings_max_connections=100, settings_superuser_reserved_connections=3
        """);
  }

  private static void spring(Scrapes out, String target, Workload self) {
    out.gauges("jvm_memory_", target + ",area=heap,id=G1 Old Gen", "used_bytes=2e8, max_bytes=1e9");
    out.gauges("process_files_", target, "open_files=90, max_files=1e6");
    out.gauge("jvm_gc_overhead", target, 0.004);
    String served = "http_server_requests_seconds";
    out.timer(served, target + ",uri=/actuator/health" + outcome(200), 0.2, 0.002);
    String api = target + ",uri=/api";
    double ofPod = self.requestsPerSecond / self.readyPods();
    answers(self, ofPod)
        .forEach((code, rate) -> out.timer(served, api + outcome(code), rate, self.latencySeconds));
    for (Workload callee : self.needs) {
      if (!callee.isStateful && callee.program != GRPC) {
        String call = api + ",client_name=" + callee.service;
        (callee.isCutOff ? Map.of(503, ofPod / 2) : answers(callee, ofPod / 2))
            .forEach((code, rate) ->
                out.timer(
                    "http_client_requests_seconds",
                    call + outcome(code),
                    rate,
                    callee.latencySeconds));
      }
    }
  }

  private static String outcome(int code) {
    return switch (code) {
      case 200 -> ",method=GET,status=200,outcome=SUCCESS,exception=none";
      case 500 -> ",method=GET,status=500,outcome=SERVER_ERROR,exception=none";
      default -> ",method=GET,status=CLIENT_ERROR,outcome=UNKNOWN,exception=ConnectException";
    };
  }

  /** Splits a rate of requests by status code. Without a ready pod, that is 503. */
  private static Map<Integer, Double> answers(Workload server, double rate) {
    double failed = rate * server.failingShare();
    boolean isUp = server.readyPods() > 0;
    return Map.of(200, rate - failed, 500, isUp ? failed : 0, 503, isUp ? 0 : failed);
  }
}
