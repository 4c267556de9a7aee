package dev.panopticon.samples.cli.month;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.samples.cli.month.DockerSite.Machine;
import dev.panopticon.samples.cli.month.DockerSite.Service;
import dev.panopticon.testing.Sampled;
import dev.panopticon.testing.TestSize;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Proxies, probes and jobs lead to the services of Compose, with the rules from {@code init}. */
@Sampled
class DockerLinksIT {
  @TempDir private Path folder;
  private final DockerSite site = new DockerSite("compose V0_60");
  private final Map<String, Service> services = new HashMap<>();
  private final List<Outage> outages = new ArrayList<>();

  /** The faults that stop no container. */
  private final Set<String> faults = new HashSet<>();

  private long reloadedAt = 1_700_000_000;

  /**
   * Three minutes in which something fails.
   *
   * @param causes all that are critical in any round; each must page
   * @param words a part of their sentences
   */
  private record Outage(Instant from, Instant to, List<String> causes, String words) {}

  @ParameterizedTest
  @ValueSource(strings = {"caddy", "traefik"})
  void proxyThatAnswers_isAWitness(String proxy) throws Exception {
    TestSize.skipUnlessFullOr(proxy, "caddy");
    boolean isCaddy = proxy.equals("caddy");
    Machine one = machine("one");
    Machine two = site.addMachine("two:8080");
    add(one, "shop", proxy, "web", "redis", "worker");
    Service replica = site.add("shop", "web", "web:1");
    replica.number = 2;
    add(two, "office", proxy, "wiki", "miniflux");
    site.others = out -> scrapeProjects(out, proxy);
    site.run(12);
    Instant calm = site.scrapes.now();

    String news = isCaddy ? "news-example-org" : "news";
    outage(List.of("office/wiki", "shop/worker"), "wiki has no running", "wiki", "worker");
    outage(List.of("office/miniflux"), "miniflux has no running", "miniflux");
    outage(List.of("frozen"), "; its proxy runs.", news);
    outage(List.of("unreachable redis"), "Redis", "redis");
    outage(List.of("shop/" + proxy, "frozen"), "no running container", news, proxy + "-shop");
    if (isCaddy) {
      reloadedAt = site.scrapes.now().getEpochSecond();
      outage(List.of("wrong port"), "to wiki.example.org fail", "caddy-office");
    }

    try (SiteServer server = new SiteServer(site.scrapes, folder)) {
      String rules = server.init(calm);

      assertThat(server.update(rules, calm)).isEqualTo(rules);
      assertOutages(server, rules);
      assertThat(server.discover(rules, calm).components())
          .filteredOn(it -> Set.of("storefront", "redis", news, proxy + "-shop").contains(it.id()))
          .hasSize(4)
          .allSatisfy(it -> assertThat(it.about().runbook()).startsWith("First: `docker "))
          .allSatisfy(it -> assertThat(it.labels()).containsKey("team"));
      String named =
          rules
              + "  miniflux: { behind: { %s-office: { %s } } }\n"
                  .formatted(proxy, isCaddy ? "host: news.example.org" : "service: news@docker");
      assertThat(server.discover(named, calm).component(news)).isEmpty();
      String leftToProxy = rules + "  %s: { enabled: false }\n".formatted(news);
      assertThat(server.status(leftToProxy, outages.get(2).to().minus(Scrapes.INTERVAL)).causes())
          .asString()
          .contains("the proxy itself answers");
    }
  }

  @Test
  void hostsThatOnlyAScannerAskedFor_areNoComponents() throws Exception {
    add(machine("one"), "office", "caddy", "wiki");
    site.others =
        out -> {
          scrapeProxy(out, "caddy", "one", Map.of("news", 200));
          answered(out, "cpanel", 200, 1, 0);
          answered(out, "admin", 200, 500, 0);
          answered(out, "rare", 200, 10, 9_000);
          answered(out, "broken", 502, 1, 0);
        };
    site.run(12);

    try (SiteServer server = new SiteServer(site.scrapes, folder)) {
      Instant now = site.scrapes.now().minus(Scrapes.INTERVAL);
      assertThat(server.discover(server.init(now), now).components())
          .map(it -> it.id())
          .filteredOn(id -> id.endsWith("-example-org"))
          .containsExactlyInAnyOrder("news-example-org", "rare-example-org", "broken-example-org");
    }
  }

  private static void answered(Scrapes out, String host, int code, int requests, int bytes) {
    String labels =
        "job=caddy,instance=one:2019,handler=subroute,host=%s.example.org,code=%d"
            .formatted(host, code);
    out.gauge("caddy_http_request_duration_seconds_count", labels, requests);
    out.gauge("caddy_http_response_size_bytes_sum", labels, bytes);
  }

  @Test
  void serviceBehindTraefik_isTheOnlyCauseOfItsOwnFailures() throws Exception {
    add(machine("one"), "office", "traefik", "api", "wiki", "portal");
    site.others =
        out -> {
          Map<String, Integer> hosts =
              Map.of(
                  "api",
                  runs("release") ? 200 : 500,
                  "wiki",
                  runs("port label") ? 200 : 502,
                  "portal",
                  runs("portal") ? 200 : 500);
          boolean hasProxy = runs("office/traefik");
          if (hasProxy) {
            scrapeProxy(out, "traefik", "one", hosts);
          } else {
            out.gauge("up", "job=traefik,instance=one:2019", 0);
          }
          hosts.forEach((host, status) ->
              probe(out, host.replace("portal", "office"), hasProxy ? status : 0));
        };
    site.run(12);
    Instant calm = site.scrapes.now();
    outage(List.of("port label"), "wiki answers with errors", "wiki");
    outage(List.of("portal"), "portal answers with errors", "portal");
    Instant released = site.scrapes.now();
    faults.add("release");
    site.run(3);
    faults.clear();
    site.run(3);
    Instant stopped = site.scrapes.now();
    outage(List.of("office/traefik"), "no running container", "traefik");

    try (SiteServer server = new SiteServer(site.scrapes, folder)) {
      String rules = server.init(calm);

      assertOutages(server, rules);
      List<Seen> rounds = server.replay(rules, released, stopped.plusSeconds(180));
      assertThat(rounds.stream().mapToInt(Seen::pages).sum()).as(Seen.story(rounds)).isEqualTo(2);
      assertThat(rounds.get(rounds.size() - 1).causes()).containsExactly("traefik");
    }
  }

  @Test
  void probe_leadsToTheProjectsThatItMayReach() throws Exception {
    Machine one = machine("one");
    add(one, "files", "app", "web");
    add(one, "mail", "worker");
    add(one, "blog", "nginx");
    Service second = site.add("blog", "nginx", "nginx:1");
    second.machine = site.addMachine("two:8080");
    site.add("blog", "php", "php:1").machine = second.machine;
    services.put("second nginx", second);
    site.others =
        out -> {
          probe(out, "files", runs("files/web") && !faults.contains("frozen") ? 200 : 0);
          probe(out, "blog", second.runs ? 200 : 0);
        };
    site.run(12);
    Instant calm = site.scrapes.now();
    outage(List.of("files/web"), "web has no running container", "web");
    outage(List.of("second nginx"), "nginx has no running container", "nginx");
    Instant nginxStopped = outages.get(1).to().minus(Scrapes.INTERVAL);
    outage(List.of("frozen", "mail/worker"), "stopped at that time: worker", "blackbox", "worker");

    try (SiteServer server = new SiteServer(site.scrapes, folder)) {
      String rules = server.init(calm);

      assertOutages(server, rules);
      ClusterStatus status = server.lookBack(rules, nginxStopped);
      assertThat(status.causes())
          .as(status.explain())
          .map(Cause::rating)
          .containsExactly(Rating.CRITICAL);
      assertThat(status.causes().get(0).sentence()).contains("on two");
    }
  }

  private void assertOutages(SiteServer server, String rules) throws Exception {
    SoftAssertions all = new SoftAssertions();
    for (Outage outage : outages) {
      List<Seen> rounds = server.replay(rules, outage.from().minusSeconds(60), outage.to());
      Set<String> blamed = new TreeSet<>();
      rounds.forEach(round -> blamed.addAll(round.causes()));
      Seen last = rounds.get(rounds.size() - 1);
      String story = Seen.story(rounds) + last.sentences();

      all.assertThat(blamed).as(story).containsExactlyInAnyOrderElementsOf(outage.causes());
      all.assertThat(rounds.stream().mapToInt(Seen::pages).sum())
          .as(story)
          .isEqualTo(outage.causes().size());
      all.assertThat(last.sentences()).as(story).contains(outage.words());
    }
    all.assertAll();
  }

  private Machine machine(String name) {
    site.machines.clear();
    return site.addMachine(name + ":8080");
  }

  private void add(Machine machine, String project, String... names) {
    for (String name : names) {
      Service service = site.add(project, name, name + ":1");
      service.machine = machine;
      services.put(project + "/" + name, service);
    }
  }

  private boolean runs(String service) {
    return !faults.contains(service);
  }

  private void outage(List<String> broken, String words, String... causes) {
    Instant from = site.scrapes.now();
    List<Service> stopped =
        broken.stream().flatMap(name -> Stream.ofNullable(services.get(name))).toList();
    faults.addAll(broken);
    stopped.forEach(service -> service.runs = false);
    site.run(3);
    outages.add(new Outage(from, site.scrapes.now(), List.of(causes), words));
    faults.clear();
    stopped.forEach(service -> service.runs = true);
    site.run(9);
  }

  private void scrapeProjects(Scrapes out, String proxy) {
    boolean hasRedis = !faults.contains("unreachable redis");
    boolean hasProxy = runs("shop/" + proxy);
    int news = runs("office/miniflux") ? 200 : 502;
    Map<String, Integer> office =
        Map.of(
            "wiki",
            runs("office/wiki") && !faults.contains("wrong port") ? 200 : 502,
            "news",
            faults.contains("frozen") ? 504 : news);
    scrapeProxy(out, proxy, "two", office);
    office.forEach((host, status) -> probe(out, host, status));
    if (hasProxy) {
      scrapeProxy(out, proxy, "one", Map.of("shop", hasRedis ? 200 : 500));
    } else {
      out.gauge("up", "job=%s,instance=one:2019".formatted(proxy), 0);
    }
    probe(out, "shop", !hasProxy ? 0 : hasRedis ? 200 : 500);
    for (String address : List.of("172.18.0.6", "172.18.0.8")) {
      String target = "job=storefront,instance=%s:8000".formatted(address);
      out.gauge("up", target, 1);
      out.counter("http_requests_total", target + ",code=200", hasProxy && hasRedis ? 2 : 0);
      out.counter("http_requests_total", target + ",code=500", hasRedis ? 0 : 2);
    }
    String exporter = "job=redis,instance=one:9121";
    out.gauge("up", exporter, 1);
    if (hasRedis) {
      Program.REDIS.expose(out, exporter, new Workload("", "", Program.REDIS));
    } else {
      out.gauge("redis_up", exporter, 0);
    }
  }

  private void scrapeProxy(Scrapes out, String proxy, String machine, Map<String, Integer> hosts) {
    String target = "job=%s,instance=%s:2019".formatted(proxy, machine);
    boolean isCaddy = proxy.equals("caddy");
    out.gauge("up", target, 1);
    out.gauge(
        isCaddy
            ? "caddy_config_last_reload_success_timestamp_seconds"
            : "traefik_config_reloads_total",
        target,
        machine.equals("two") ? reloadedAt : 1);
    hosts.forEach((host, status) -> {
      for (int code : List.of(200, 500, 502, 504)) {
        out.counter(
            isCaddy
                ? "caddy_http_request_duration_seconds_count"
                : "traefik_service_requests_total",
            (isCaddy ? "%s,host=%s.example.org,code=%d" : "%s,service=%s@docker,code=%d")
                .formatted(target, host, code),
            code == status ? 4 : 0);
      }
    });
  }

  private static void probe(Scrapes out, String host, int status) {
    String target = "job=blackbox,instance=https://%s.example.org/".formatted(host);
    out.gauge("up", target, 1);
    out.gauge("probe_success", target, status == 200 ? 1 : 0);
    out.gauge("probe_http_status_code", target, status);
    out.gauge("probe_duration_seconds", target, 0.02);
  }
}
