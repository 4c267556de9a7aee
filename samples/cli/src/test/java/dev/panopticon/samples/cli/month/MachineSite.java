package dev.panopticon.samples.cli.month;

import java.util.ArrayList;
import java.util.List;

/** A made-up site of four plain machines, whose Prometheus and prober run on a fifth. */
final class MachineSite {
  private static final List<String> MACHINES = List.of("gate1", "web1", "web2", "cache1");
  private static final double REQUESTS_PER_SECOND = 5;
  private static final double USUAL_SECONDS = 0.05;

  final Scrapes scrapes = new Scrapes();

  /** Whether the scrapes of all four machines fail. */
  boolean isOutOfReach;

  private final List<Service> services = new ArrayList<>();
  private final List<Host> hosts = new ArrayList<>();
  private final List<Probe> probes = new ArrayList<>();
  private final List<Store> stores = new ArrayList<>();
  private final Workload redis = new Site().deploy("", "redis", Program.REDIS);

  /** A job with an instance on each of two machines. */
  static final class Service {
    String job;
    double failing;
    int deadInstances;
    double seconds = USUAL_SECONDS;
  }

  /** A virtual host, whose requests are counted from the log of the web server. */
  static final class Host {
    String name;
    double failing;
  }

  static final class Probe {
    String job;
    String url;
    boolean fails;
  }

  /** A Redis with an exporter. */
  static final class Store {
    String job;
    boolean isDown;
  }

  Service add(String job) {
    Service service = new Service();
    service.job = job;
    services.add(service);
    return service;
  }

  Host host(String name) {
    Host host = new Host();
    host.name = name;
    hosts.add(host);
    return host;
  }

  void remove(Host host) {
    hosts.remove(host);
  }

  Probe probe(String job, String url) {
    Probe probe = new Probe();
    probe.job = job;
    probe.url = url;
    probes.add(probe);
    return probe;
  }

  Store store(String job) {
    Store store = new Store();
    store.job = job;
    stores.add(store);
    return store;
  }

  void repair() {
    isOutOfReach = false;
    for (Service service : services) {
      service.failing = 0;
      service.deadInstances = 0;
      service.seconds = USUAL_SECONDS;
    }
    hosts.forEach(one -> one.failing = 0);
    probes.forEach(one -> one.fails = false);
    stores.forEach(one -> one.isDown = false);
  }

  void run(int minutes) {
    for (long i = minutes * 60 / Scrapes.INTERVAL.toSeconds(); i > 0; i--, scrapes.next()) {
      MACHINES.forEach(this::scrapeMachine);
      services.forEach(this::scrapeService);
      scrapeLog();
      probes.forEach(this::scrapeProbe);
      stores.forEach(this::scrapeStore);
    }
  }

  private boolean answers(String target, boolean runs) {
    scrapes.gauge("up", target, runs && !isOutOfReach ? 1 : 0);
    return runs && !isOutOfReach;
  }

  private void scrapeMachine(String name) {
    String target = "job=node,instance=%s:9100".formatted(name);
    if (answers(target, true)) {
      scrapes.gauges(
          "node_",
          target,
          "boot_time_seconds=1,memory_MemAvailable_bytes=900,memory_MemTotal_bytes=1000");
    }
  }

  private void scrapeService(Service service) {
    for (int instance = 1; instance <= 2; instance++) {
      String target =
          "job=%s,instance=web%d:%d"
              .formatted(service.job, instance, 8000 + services.indexOf(service));
      if (answers(target, instance > service.deadInstances)) {
        count("http_requests_total", target + ",code=", service.failing);
        scrapes.timer(
            "http_request_duration_seconds", target, REQUESTS_PER_SECOND, service.seconds);
      }
    }
  }

  private void scrapeLog() {
    String target = "job=mtail,instance=gate1:3903";
    if (!hosts.isEmpty() && answers(target, true)) {
      for (Host host : hosts) {
        count(
            "nginx_http_response_count_total",
            "%s,vhost=%s,status=".formatted(target, host.name),
            host.failing);
      }
    }
  }

  private void count(String metric, String labels, double failing) {
    scrapes.counter(metric, labels + 200, REQUESTS_PER_SECOND * (1 - failing));
    scrapes.counter(metric, labels + 500, REQUESTS_PER_SECOND * failing);
  }

  private void scrapeProbe(Probe probe) {
    String target = "job=%s,instance=%s".formatted(probe.job, probe.url);
    scrapes.gauge("up", target, 1);
    scrapes.gauges(
        "probe_",
        target,
        "duration_seconds=0.1,ip_protocol=4,"
            + (probe.fails ? "success=0,http_status_code=502" : "success=1,http_status_code=200"));
  }

  private void scrapeStore(Store store) {
    String target = "job=%s,instance=cache1:%d".formatted(store.job, 9121 + stores.indexOf(store));
    if (!answers(target, true)) {
      return;
    }
    if (store.isDown) {
      scrapes.gauge("redis_up", target, 0);
    } else {
      Program.REDIS.expose(scrapes, target, redis);
    }
  }
}
