package dev.panopticon.samples.cli.month;

import dev.panopticon.core.cluster.Cause;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three teams share ingress-nginx and one job of probes, with the rules from {@code init}. */
class RoutesIT {

  private static final int MINUTES = 3;
  private static final String DELETED = "";

  private final Site site = new Site();
  private final Workload database = site.deploy("shop", "postgres", Program.POSTGRES).stateful();
  private final Workload cart = site.deploy("shop", "cart", Program.HTTP).needs(database);
  private final Workload wiki = site.deploy("office", "wiki", Program.WITHOUT_METRICS);
  private final Workload blog = site.deploy("press", "blog", Program.WITHOUT_METRICS);
  private final List<Workload> routed = List.of(cart, wiki, blog);
  private final Workload proxy =
      site.deploy("ingress", "ingress-nginx", this::exposeProxy).replicas(1);
  private final Map<Workload, Mistake> mistakes = new HashMap<>();
  private final List<Outcome> outcomes = new ArrayList<>();
  private boolean isPartnerDown;
  private boolean isProberCutOff;

  private record Outcome(Instant at, String words, List<String> causes) {}

  /** Where an Ingress points, and what its users get. */
  private record Mistake(String service, int status) {}

  @Test
  void eachFailure_hasOnlyTheCausesOnItsWay(@TempDir Path folder) throws Exception {
    site.others = this::scrapeRoutes;
    site.run(20);
    Instant calm = site.scrapes.now().minus(Scrapes.INTERVAL);
    site.crash(proxy, MINUTES);
    expect("ingress-nginx", "ingress-nginx");
    isProberCutOff = true;
    site.run(MINUTES);
    isProberCutOff = false;
    expect("before any answer", "blackbox");
    isPartnerDown = true;
    site.crash(database, MINUTES);
    isPartnerDown = false;
    expect("partner.example.com", "blackbox", "postgres");
    misroute(wiki, "wiki", 502);
    expect("cannot connect", "wiki", "postgres");
    misroute(blog, DELETED, 404);
    expect("its Ingress blog was deleted", "blog", "postgres");
    misroute(wiki, "old", 503);
    expect("Service old, which has no endpoints", "wiki", "postgres");

    SoftAssertions softly = new SoftAssertions();
    try (SiteServer server = new SiteServer(site, folder)) {
      String rules = server.init(calm);
      for (Outcome outcome : outcomes) {
        List<Cause> causes = server.causes(rules, outcome.at());
        softly
            .assertThat(causes)
            .as("%s", causes)
            .map(Cause::id)
            .containsExactlyInAnyOrderElementsOf(outcome.causes());
        softly.assertThat(causes.toString()).contains(outcome.words());
      }
    }
    softly.assertAll();
  }

  /** Notes what is right at the last scrape, and lets the site recover. */
  private void expect(String words, String... causes) {
    outcomes.add(new Outcome(site.scrapes.now().minus(Scrapes.INTERVAL), words, List.of(causes)));
    site.run(15);
  }

  /** Breaks a route while the database of another team is down. */
  private void misroute(Workload workload, String service, int status) {
    mistakes.put(workload, new Mistake(service, status));
    site.crash(database, MINUTES);
    mistakes.clear();
  }

  private String service(Workload workload) {
    return Optional.ofNullable(mistakes.get(workload))
        .map(Mistake::service)
        .orElse(workload.service);
  }

  private int status(Workload workload) {
    return Optional.ofNullable(mistakes.get(workload))
        .map(Mistake::status)
        .orElse(workload.failingShare() > 0 ? 500 : 200);
  }

  private void exposeProxy(Scrapes out, String target, Workload self) {
    out.gauge("nginx_ingress_controller_config_last_reload_successful", target, 1);
    for (Workload one : routed) {
      for (int code :
          service(one).equals(DELETED) ? List.<Integer>of() : List.of(200, 500, 502, 503)) {
        String labels =
            "%s,exported_namespace=%s,exported_service=%s,ingress=%s,status=%d"
                .formatted(target, one.namespace, service(one), one.name, code);
        double rate = code == status(one) ? one.requestsPerSecond / self.readyPods() : 0;
        out.counter("nginx_ingress_controller_requests", labels, rate);
        out.timer(
            "nginx_ingress_controller_request_duration_seconds", labels, rate, one.latencySeconds);
      }
    }
  }

  private void scrapeRoutes() {
    for (Workload one : routed) {
      if (!service(one).equals(DELETED)) {
        site.scrapes.gauge(
            "kube_ingress_path",
            "job=kube-state-metrics,namespace=%s,ingress=%s,host=example.org,path=/%2$s,service_name=%s"
                .formatted(one.namespace, one.name, service(one)),
            1);
      }
      probe("example.org/" + one.name, proxy.readyPods() == 0 ? 0 : status(one));
    }
    probe("partner.example.com", isPartnerDown ? 500 : 200);
  }

  private void probe(String address, int status) {
    String target = "job=blackbox,namespace=monitoring,instance=http://" + address;
    site.scrapes.gauges("", target, "up=1, probe_duration_seconds=0.05, probe_ip_protocol=4");
    site.scrapes.gauge("probe_http_status_code", target, isProberCutOff ? 0 : status);
    site.scrapes.gauge("probe_success", target, status == 200 && !isProberCutOff ? 1 : 0);
  }
}
