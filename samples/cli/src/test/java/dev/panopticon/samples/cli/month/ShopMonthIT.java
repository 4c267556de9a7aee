package dev.panopticon.samples.cli.month;

import static dev.panopticon.samples.cli.month.Expected.NO_PAGE;
import static dev.panopticon.samples.cli.month.Expected.QUIET;
import static dev.panopticon.samples.cli.month.Expected.onlyCause;
import static dev.panopticon.samples.cli.month.Expected.outage;
import static dev.panopticon.samples.cli.month.Program.HTTP;
import static dev.panopticon.samples.cli.month.Program.POSTGRES;
import static dev.panopticon.samples.cli.month.Program.REDIS;
import static dev.panopticon.samples.cli.month.Program.WITHOUT_COUNTER;
import static dev.panopticon.samples.cli.month.Program.WITHOUT_METRICS;
import static dev.panopticon.samples.cli.month.Program.counting;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.testing.TestSize;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * An ordinary month of a shop with ServiceMonitors and ingress-nginx. {@code init} runs once, and
 * its file is never edited. The events are model-labelled.
 */
class ShopMonthIT {
  private final Site site = new Site();
  private final Workload grafana =
      site.deploy(
              "monitoring",
              "kps-grafana",
              counting(
                  "grafana_http_request_duration_seconds_count",
                  "handler=/api,code=",
                  "200",
                  "500"))
          .replicas(1)
          .rate(0.2);
  private final Workload operator =
      site.deploy("monitoring", "kps-operator", WITHOUT_COUNTER).replicas(1);
  private final Workload postgres =
      site.deploy("shop", "postgresql", POSTGRES).stateful().service("postgresql-metrics");
  private final Workload redis =
      site.deploy("shop", "redis-master", REDIS).stateful().service("redis-metrics");
  private final Workload frontend = service("frontend");
  private final Workload cart = service("cart");
  private final Workload orders = service("orders");
  private final Workload payments = service("payments");
  private final Workload catalog = service("catalog");
  private final Workload coupons = service("coupons");
  private final Workload mailer = service("mailer").replicas(1);
  private final Workload thumbnails =
      service("thumbnails").replicas(1).service("thumbnails-metrics");
  private final Workload wiki = site.deploy("tools", "wiki", HTTP).replicas(1).rate(1);
  private final Workload oldPreview = preview("pr-101", "frontend");
  private Workload search = service("search");
  private Workload invoices = service("invoices");
  private Workload loyalty;
  private Workload valkey;

  @TempDir private Path folder;

  @TestFactory
  Stream<DynamicTest> small() throws Exception {
    TestSize.skipUnlessFullOr("small", "large");
    return play("shop-small");
  }

  @TestFactory
  Stream<DynamicTest> large() throws Exception {
    for (String name :
        List.of(
            "metrics-server",
            "ebs-csi-controller",
            "cluster-autoscaler",
            "external-dns",
            "reloader",
            "sealed-secrets")) {
      site.deploy("kube-system", name, WITHOUT_METRICS).replicas(1);
    }
    return play("shop-large");
  }

  private Stream<DynamicTest> play(String name) throws Exception {
    site.deploy(
            "ingress-nginx", "ingress-nginx-controller", Program.ingressNginx(List.of(frontend)))
        .service("ingress-nginx-controller-metrics");
    Month month = new Month(site);
    everydayEvents(month);
    outages(month);
    changedServices(month);
    try (SiteServer server = new SiteServer(site, folder)) {
      String rules = server.init(month.start());
      List<Seen> rounds = server.replay(rules, month.start(), month.now());
      month.countBlameRules(name, server, rounds);
      server.assertQuickReplayPagesAlike(rules, month.start(), month.now());
      assertThat(server.unpaged()).isEmpty();
      return month.judge(name, rules, rounds);
    }
  }

  private void everydayEvents(Month month) {
    month.sampledEvent("three services are updated", QUIET, () -> update(frontend, cart, orders));
    // A page is arguable, since the wiki really is down.
    month.sampledEvent(
        "the only pod of a service is recreated in 90 seconds",
        onlyCause("wiki"),
        () -> {
          update(wiki);
          wiki.pods.clear();
          wiki.startSeconds = 90;
          site.run(3);
          wiki.startSeconds = 30;
        });
    month.sampledEvent("a service is scaled up and down", QUIET, () -> site.scale(catalog, 5, 8));
    month.sampledEvent(
        "a worker is scaled to zero and back", QUIET, () -> site.scale(mailer, 0, 12));
    month.sampledEvent(
        "so is one whose Service has another name", QUIET, () -> site.scale(thumbnails, 0, 12));
    month.sampledEvent(
        "the nodes are replaced one by one",
        NO_PAGE,
        () -> {
          for (int node = 1; node <= 3; node++) {
            site.nodes.put(node + 3, site.now());
            site.run(2);
            site.drain(node);
            site.run(2);
            site.nodes.remove(node);
          }
          site.cordoned.clear();
        });
    month.sampledEvent("one run of a CronJob fails", NO_PAGE, () -> site.failingRunAt = site.now());
    month.sampledEvent(
        "a preview comes and goes",
        QUIET,
        () -> {
          Workload[] previews = {preview("pr-102", "cart"), preview("pr-102", "frontend")};
          site.run(10);
          site.delete(previews);
        });
    // A page is arguable, since nothing says that this namespace is for tests.
    month.sampledEvent(
        "a preview has a broken image",
        onlyCause("cart-pr-103"),
        () -> {
          Workload broken = preview("pr-103", "cart");
          site.crash(broken, 12);
          site.delete(broken);
        });
    month.sampledEvent(
        "the monitoring is upgraded", QUIET, () -> update(grafana, operator, site.stateMetrics));
  }

  private void outages(Month month) {
    month.event("a new service is deployed", QUIET, () -> loyalty = service("loyalty"));
    month.sampledEvent("it fails all requests", outage("loyalty"), () -> site.fail(loyalty, 1, 8));
    month.sampledEvent("it crashes", outage("loyalty"), () -> site.crash(loyalty, 8));
    month.sampledEvent("an old service fails", outage("payments"), () -> site.fail(payments, 1, 8));
    month.sampledEvent("PostgreSQL dies", outage("postgresql"), () -> crashStore(postgres, orders));
  }

  private void changedServices(Month month) {
    month.sampledEvent("a preview that init saw is deleted", QUIET, () -> site.delete(oldPreview));
    month.sampledEvent("a service is retired", QUIET, () -> site.delete(coupons));
    month.event("a service is renamed", QUIET, () -> search = replace(search, service("finder")));
    month.event(
        "a service moves to another namespace",
        QUIET,
        () -> invoices = replace(invoices, site.deploy("billing", "invoices", HTTP)));
    month.sampledEvent("the renamed one fails", outage("finder"), () -> site.fail(search, 1, 8));
    month.sampledEvent(
        "the moved one fails", outage("invoices(-billing)?"), () -> site.fail(invoices, 1, 8));
    month.event(
        "Valkey replaces Redis",
        QUIET,
        () -> {
          valkey =
              site.deploy("shop", "valkey-primary", REDIS).stateful().service("valkey-metrics");
          replace(redis, valkey);
        });
    month.sampledEvent("Valkey dies", outage("valkey"), () -> crashStore(valkey, cart));
    month.sampledEvent(
        "an old service fails again", outage("payments"), () -> site.fail(payments, 1, 8));
  }

  private Workload service(String name) {
    return site.deploy("shop", name, HTTP);
  }

  private Workload preview(String namespace, String name) {
    return site.deploy(namespace, name, HTTP).replicas(1).rate(0.1);
  }

  private static void update(Workload... workloads) {
    Stream.of(workloads).forEach(workload -> workload.version++);
  }

  private Workload replace(Workload old, Workload successor) {
    site.run(2);
    site.delete(old);
    return successor;
  }

  private void crashStore(Workload store, Workload user) {
    user.errorShare = 1;
    site.crash(store, 8);
    user.errorShare = 0;
  }
}
