package dev.panopticon.samples.cli.month;

import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** One way in which a site can be observed. It changes the metrics, and never what happens. */
record Observation(
    boolean hasOwnCounter,
    Proxy proxy,
    List<Sidecar> sidecars,
    Site.Monitor monitor,
    Probes probes,
    boolean namesInstances,
    boolean hasMarkers,
    boolean hasStoreExporters) {

  enum Proxy {
    NONE,
    INGRESS_NGINX,
    TRAEFIK,
    HAPROXY,
    ENVOY,
    NGINX_VTS
  }

  /** The exporters that charts put into the pods of a web application. */
  enum Sidecar implements Program {
    APACHE {
      @Override
      public void expose(Scrapes out, String target, Workload self) {
        out.gauge("apache_up", target, 1);
        out.gauge("apache_workers", target + ",state=busy", 3);
        out.gauge("apache_workers", target + ",state=idle", 7);
        out.gauge("apache_scoreboard", target + ",state=open_slot", 140);
      }
    },
    NGINX {
      @Override
      public void expose(Scrapes out, String target, Workload self) {
        out.gauges("nginx_", target, "up=1, connections_active=5, connections_waiting=3");
        out.counter("nginx_connections_accepted", target, 1);
        out.counter("nginx_connections_handled", target, 1);
        out.counter("nginx_http_requests_total", target, self.requestsPerSecond / self.readyPods());
      }
    },
    ENVOY {
      @Override
      public void expose(Scrapes out, String target, Workload self) {
        String cluster = target + ",envoy_cluster_name=local_service";
        out.gauges("envoy_server_", target, "live=1, state=0");
        out.gauges("envoy_cluster_membership_", cluster, "total=1, healthy=1, degraded=0");
        byClass(self, self)
            .forEach((code, rate) -> {
              String status = ",envoy_response_code_class=" + code;
              out.counter("envoy_cluster_upstream_rq_xx", cluster + status, rate);
              out.counter(
                  "envoy_http_downstream_rq_xx",
                  target + ",envoy_http_conn_manager_prefix=http" + status,
                  rate);
            });
      }
    },
    PHP_FPM {
      @Override
      public void expose(Scrapes out, String target, Workload self) {
        out.gauges(
            "phpfpm_",
            target + ",pool=www,scrape_uri=tcp://127.0.0.1:9000/status",
            "up=1, listen_queue=0, total_processes=4, idle_processes=3, max_active_processes=2");
      }
    }
  }

  enum Probes {
    NONE,
    /** A Probe of the Prometheus operator, with one target for each address. */
    OBJECT,
    /** The chart of the blackbox exporter, which relabels the results, but not {@code up}. */
    CHART
  }

  private static final List<List<Sidecar>> SIDECARS =
      List.of(
          List.of(),
          List.of(Sidecar.APACHE),
          List.of(Sidecar.NGINX),
          List.of(Sidecar.ENVOY),
          List.of(Sidecar.PHP_FPM),
          List.of(Sidecar.NGINX, Sidecar.PHP_FPM));

  /** Draws an observation. The annotations of a pod can name only one port. */
  static Observation draw(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    boolean hasOwnCounter = random.nextBoolean();
    List<Sidecar> sidecars = pick(SIDECARS, random);
    boolean hasOnePort = sidecars.size() + (hasOwnCounter ? 1 : 0) <= 1;
    return new Observation(
        hasOwnCounter,
        pick(List.of(Proxy.values()), random),
        sidecars,
        pick(List.of(Site.Monitor.values()).subList(0, hasOnePort ? 3 : 2), random),
        pick(List.of(Probes.values()), random),
        random.nextBoolean(),
        random.nextBoolean(),
        random.nextBoolean());
  }

  private static <T> T pick(List<T> all, SplittableRandom random) {
    return all.get(random.nextInt(all.size()));
  }

  /** Returns whether anything counts the failed requests of an application. */
  boolean countsRequests() {
    return hasOwnCounter || proxy != Proxy.NONE || sidecars.contains(Sidecar.ENVOY);
  }

  /** Adds a web application to a site. */
  Workload deploy(Site site, String namespace, String name) {
    site.monitors.put(namespace, monitor);
    Workload web =
        site.deploy(namespace, name, hasOwnCounter ? Program.HTTP : Program.WITHOUT_METRICS);
    web.sidecars.addAll(sidecars);
    return web;
  }

  /** Adds a store to a site. */
  Workload deployStore(Site site, String namespace, String name, Program exporter) {
    return site.deploy(namespace, name, hasStoreExporters ? exporter : Program.WITHOUT_METRICS)
        .stateful();
  }

  /** Adds the proxy, the Ingresses and the probes of some applications. */
  void watch(Site site, List<Workload> webs) {
    site.namesInstances = namesInstances;
    site.scrapes.hasMarkers = hasMarkers;
    site.deploy("ingress", "gate", program(webs));
    if (probes == Probes.CHART) {
      site.deploy(
              "monitoring",
              "blackbox-exporter",
              (out, target, self) ->
                  webs.forEach(web -> probe(out, target + ",target=" + web.name, web)))
          .replicas(1);
    }
    site.others = () -> webs.forEach(web -> route(site.scrapes, web));
  }

  private void route(Scrapes out, Workload web) {
    out.gauge(
        "kube_ingress_path",
        "job=kube-state-metrics,namespace=%s,ingress=%s,host=%2$s.example.org,path=/,service_name=%2$s"
            .formatted(web.namespace, web.name),
        1);
    if (probes == Probes.OBJECT) {
      String job = "job=probe/monitoring/sites,namespace=monitoring";
      out.gauge("up", job + address(web), 1);
      probe(out, job, web);
    }
  }

  private static String address(Workload web) {
    return ",instance=https://%s.example.org/".formatted(web.name);
  }

  /** The probed page fails if most requests do. */
  private static void probe(Scrapes out, String labels, Workload web) {
    boolean works = web.failingShare() < 0.5;
    out.gauges(
        "probe_",
        labels + address(web),
        "duration_seconds=0.05, ip_protocol=4, success=%d, http_status_code=%d"
            .formatted(works ? 1 : 0, works ? 200 : 503));
  }

  private Program program(List<Workload> webs) {
    return switch (proxy) {
      case NONE -> Program.WITHOUT_METRICS;
      case INGRESS_NGINX -> Program.ingressNginx(webs);
      case TRAEFIK -> Program.traefik(webs);
      case HAPROXY -> (out, target, self) -> haproxy(out, target, self, webs);
      case ENVOY -> (out, target, self) -> envoy(out, target, self, webs);
      case NGINX_VTS -> (out, target, self) -> nginxVts(out, target, self, webs);
    };
  }

  private static void haproxy(Scrapes out, String target, Workload self, List<Workload> webs) {
    out.gauge("haproxy_process_build_info", target + ",version=3.0", 1);
    for (Workload web : webs) {
      String backend = "%s,proxy=%s_svc_%s_http".formatted(target, web.namespace, web.name);
      int up = Math.min(1, web.readyPods());
      out.gauge("haproxy_backend_status", backend + ",state=UP", up);
      out.gauge("haproxy_backend_status", backend + ",state=DOWN", 1 - up);
      byClass(web, self)
          .forEach((code, rate) ->
              out.counter(
                  "haproxy_backend_http_responses_total", backend + ",code=" + code + "xx", rate));
    }
  }

  private static void envoy(Scrapes out, String target, Workload self, List<Workload> webs) {
    out.gauges("envoy_server_", target, "live=1, state=0");
    for (Workload web : webs) {
      String cluster =
          "%s,envoy_cluster_name=httproute/%s/%s/rule/0".formatted(target, web.namespace, web.name);
      out.gauges(
          "envoy_cluster_membership_",
          cluster,
          "total=%d, healthy=%1$d, degraded=0".formatted(web.readyPods()));
      byClass(web, self)
          .forEach((code, rate) ->
              out.counter(
                  "envoy_cluster_upstream_rq_xx",
                  cluster + ",envoy_response_code_class=" + code,
                  rate));
    }
  }

  private static void nginxVts(Scrapes out, String target, Workload self, List<Workload> webs) {
    out.gauge("nginx_vts_info", target + ",version=1.26", 1);
    for (Workload web : webs) {
      String upstream =
          "%s,upstream=%s-%s-80,backend=10.96.0.%d:80"
              .formatted(target, web.namespace, web.name, 20 + webs.indexOf(web));
      String host = "%s,host=%s.example.org".formatted(target, web.name);
      byClass(web, self)
          .forEach((code, rate) -> {
            out.counter(
                "nginx_vts_upstream_requests_total", upstream + ",code=" + code + "xx", rate);
            out.counter("nginx_vts_server_requests_total", host + ",code=" + code + "xx", rate);
          });
    }
  }

  /** Returns the requests a second at one pod of a proxy, by the first digit of their status. */
  private static Map<Integer, Double> byClass(Workload web, Workload proxy) {
    double rate = web.requestsPerSecond / proxy.readyPods();
    return Map.of(2, rate * (1 - web.failingShare()), 5, rate * web.failingShare());
  }
}
