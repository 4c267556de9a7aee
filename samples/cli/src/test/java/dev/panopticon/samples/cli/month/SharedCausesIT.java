package dev.panopticon.samples.cli.month;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.incident.AlertMessage;
import dev.panopticon.core.incident.Incident;
import dev.panopticon.core.internal.message.AlertTexts;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.watch.Round;
import dev.panopticon.testing.TestSize;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node or a quota that takes down several workloads, with the rules from {@code init}. */
class SharedCausesIT {
  private final Site site = new Site();

  @ParameterizedTest
  @CsvSource({
    "node-3 is NotReady, 12, true, CRITICAL",
    "node-3 is Ready but cut off, 4, true, CRITICAL",
    "node-3 is Ready but cut off, 4, false, UNKNOWN"
  })
  void node_isOneCause_thatPagesItsOwnerAndTheTeams(
      String state, int minutes, boolean hasReplicas, Rating severity, @TempDir Path folder)
      throws Exception {
    TestSize.skipUnlessFullOr(state, "node-3 is NotReady");
    for (String name : List.of("shop-api", "shop-cart", "blog-api")) {
      site.deploy(name.substring(0, 4), name, Program.HTTP).stateful().kubelet =
          pod -> pod.node = 3;
    }
    List<Workload> callers = new ArrayList<>();
    if (hasReplicas) {
      callers.add(site.deploy("shop", "web", Program.HTTP).replicas(6));
      callers.add(site.deploy("blog", "posts", Program.HTTP).replicas(6));
    }
    site.stateMetrics.kubelet = pod -> pod.node = 1;
    site.run(20);
    Instant calm = last();
    Set<Integer> broken = state.endsWith("NotReady") ? site.notReady : site.cutOff;
    broken.add(3);
    callers.forEach(one -> one.errorShare = 0.3);
    site.run(minutes);
    Instant worst = last();
    broken.clear();
    callers.forEach(one -> one.errorShare = 0);
    site.run(4);

    List<Round> rounds = new ArrayList<>();
    try (SiteServer server = new SiteServer(site, folder)) {
      server.replay(server.init(calm), calm, last(), rounds::add);
    }

    Round round =
        rounds.stream().filter(one -> one.status().at().equals(worst)).findAny().orElseThrow();
    assertThat(round.status().causes()).singleElement().asString().startsWith(state);
    assertThat(pagesByTeam(round, severity))
        .containsOnlyKeys("", "blog", "shop")
        .allSatisfy((team, page) -> assertThat(page.description()).startsWith(state));
    assertThat(pagesByTeam(round, severity).get("").description())
        .contains("kubectl describe node node-3");
    assertThat(
            rounds.stream()
                .flatMap(one -> one.state().incidents().stream())
                .filter(one -> one.severity() == severity)
                .map(Incident::id)
                .distinct())
        .hasSize(1);
    assertThat(pagesByTeam(rounds.get(rounds.size() - 1), severity)).isEmpty();
  }

  @Test
  void namespacesThatShutOutPrometheus_areNoLostNode(@TempDir Path folder) throws Exception {
    TestSize.skipUnlessFull();
    List<Workload> hidden = new ArrayList<>();
    for (String name : List.of("shop-api", "shop-cart", "blog-api", "blog-feed")) {
      Workload one = site.deploy(name.substring(0, 4), name, Program.HTTP).stateful();
      one.kubelet = pod -> pod.node = name.equals("blog-feed") ? 2 : 3;
      hidden.add(one);
    }
    site.workloads.stream()
        .filter(one -> !hidden.contains(one))
        .forEach(one -> one.kubelet = pod -> pod.node = 1);
    site.run(20);
    Instant calm = last();
    hidden.forEach(one -> one.answersScrapes = false);
    site.run(3);

    try (SiteServer server = new SiteServer(site, folder)) {
      assertThat(server.causes(server.init(calm), last())).isNotEmpty().noneMatch(Cause::isNodes);
    }
  }

  private static Map<String, AlertMessage> pagesByTeam(Round round, Rating severity) {
    AlertTexts texts = new AlertTexts(round.status(), cause -> false);
    Map<String, AlertMessage> pages = new TreeMap<>();
    for (Incident incident : round.state().incidents()) {
      incident.alerts().stream()
          .filter(alert -> alert.severity() == severity)
          .forEach(alert ->
              pages.put(
                  alert.labels().getOrDefault("team", ""),
                  texts.of(incident, alert, Optional.empty(), incident.since())));
    }
    return pages;
  }

  @Test
  void quota_isOneCauseWithItsName_ifItHasNoRoom(@TempDir Path folder) throws Exception {
    List<Workload> refused =
        List.of(
            deploy("full", "loans"),
            deploy("full", "covers"),
            deploy("full", "shelves").stateful(),
            deploy("tight", "search"),
            deploy("roomy", "mail"));
    Workload withClaim = deploy("disks", "scans");
    deploy("other", "many").replicas(30);
    site.others =
        () -> {
          quota("full", "pods", 9, 9);
          quota("full", "persistentvolumeclaims", 2, 5);
          quota("tight", "requests.cpu", 3.5, 4);
          quota("roomy", "requests.cpu", 2, 4);
          quota("roomy", "pods", 0, 0);
          quota("roomy", "services", 3, 3);
          quota("disks", "persistentvolumeclaims", 1, 1);
          site.scrapes.gauge(
              "kube_persistentvolumeclaim_status_phase",
              "job=kube-state-metrics,namespace=disks,persistentvolumeclaim=old,phase=Bound",
              1);
        };
    site.run(65);
    Instant calm = last();
    for (Workload one : refused) {
      one.isRefused = true;
      one.pods.clear();
    }
    withClaim.startSeconds = Integer.MAX_VALUE;
    withClaim.podSeries.add("pod_status_phase phase=Pending 1");
    withClaim.podSeries.add(
        "pod_spec_volumes_persistentvolumeclaims_info persistentvolumeclaim=new 1");
    site.run(3);

    Map<String, String> reasons = new TreeMap<>();
    try (SiteServer server = new SiteServer(site, folder)) {
      for (Cause cause : server.causes(server.init(calm), last())) {
        reasons.put(cause.components().stream().sorted().toList().toString(), cause.reason());
      }
    }

    assertThat(reasons)
        .containsOnlyKeys("[covers, loans, shelves]", "[search]", "[mail]", "[scans]");
    assertThat(reasons.get("[covers, loans, shelves]")).contains("the quota team-pods has no room");
    assertThat(reasons.get("[search]")).contains("has no room for its pods (requests.cpu)");
    assertThat(reasons.get("[mail]")).contains("FailedCreate").doesNotContain("quota");
    assertThat(reasons.get("[scans]"))
        .contains("new does not exist, and the quota team-persistent");
  }

  private Workload deploy(String namespace, String name) {
    Workload workload = site.deploy(namespace, name, Program.WITHOUT_METRICS).replicas(1);
    workload.podSeries.add("pod_container_resource_requests resource=cpu 1");
    return workload;
  }

  private void quota(String namespace, String resource, double used, double hard) {
    String labels =
        "job=kube-state-metrics,namespace=%s,resourcequota=team-%s,resource=%2$s,type="
            .formatted(namespace, resource);
    site.scrapes.gauge("kube_resourcequota", labels + "used", used);
    site.scrapes.gauge("kube_resourcequota", labels + "hard", hard);
  }

  private Instant last() {
    return site.scrapes.now().minus(Scrapes.INTERVAL);
  }
}
