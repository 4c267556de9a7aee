package dev.panopticon.packs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.Dependency;
import dev.panopticon.core.internal.traffic.RatedRequests;
import dev.panopticon.core.internal.traffic.RequestDefinition;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.RuleFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What discovery makes of templates for workloads. The months in the command's tests show how they
 * are rated.
 */
class WorkloadDiscoveryTest {

  private static final String FILE =
      """
      panopticon: 1
      cluster: site
      components:
        tills:
          extends: [classpath:service.yaml, classpath:workload.yaml]
          with: { service_requests: till_total }
        caches: { extends: [classpath:redis.yaml, classpath:workload.yaml] }
        workloads: { extends: [classpath:service.yaml, classpath:workload.yaml] }
      """;
  private static final String CART = deployment("shop", "cart");
  private static final String WEB = deployment("shop", "web");

  @TempDir private Path folder;
  private Instant now = Instant.parse("2026-01-01T00:00:00Z");
  private Cluster rules = load("");
  private Cluster found = rules;

  private static Cluster load(String rest) {
    return RuleFiles.parse("site.yaml", FILE + rest, Map.of());
  }

  private static String deployment(String namespace, String name) {
    return "kube_deployment_spec_replicas{job='kube-state-metrics',namespace='%s',deployment='%s'} 2\n"
        .formatted(namespace, name);
  }

  private static String ofCart(String series) {
    return series
            .replace(
                "{", "{job='pods',instance='a:80',namespace='shop',pod='cart-7d9f8b6c5d-x2x4b',")
            .replace(",}", "}")
        + "\n";
  }

  private void round(int minutesLater, String samples) {
    now = now.plus(Duration.ofMinutes(minutesLater));
    try {
      found =
          rules.discover(
              RecordedSamples.read(
                  Files.writeString(folder.resolve("now.prom"), samples.replace('\'', '"')), now),
              found);
    } catch (IOException unwritable) {
      throw new UncheckedIOException(unwritable);
    }
  }

  private List<String> members() {
    return found.discovery().orElseThrow().members().get("workloads");
  }

  private List<String> checks(String id) {
    return found.component(id).orElseThrow().checks().stream().map(Check::id).toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          till_total{code="200"} 1                         | requests  | reachable
          till_total{outcome="ok"} 1                       | up        | requests
          till_total{code="200",route="/healthz"} 1        | up        | requests
          redis_instance_info{redis_mode="standalone"} 1   | reachable | requests
          """)
  void workload_getsTheTemplateOfItsMetrics(String series, String has, String lacks) {
    round(0, CART + WEB + ofCart("up{} 1") + ofCart(series));

    assertThat(checks("cart")).contains("pods", has).doesNotContain(lacks, "removed", "ready-pods");
    assertThat(checks("web")).contains("pods").doesNotContain("up");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          lag{job="${service_job}"}                    | false
          lag{ job = "${service_job}" }                | false
          {__name__="lag","job"="${service_job}"}      | false
          lag{cronjob="${name}",note=`job="JOB"`}      | true
          """)
  void workloadWithoutTargets_lacksOnlyTheChecksOfItsJob(String query, boolean hasCheck) {
    rules =
        RuleFiles.parse(
            "site.yaml",
            FILE.replace(
                "classpath:service.yaml, classpath:workload.yaml] }",
                "classpath:service.yaml, classpath:workload.yaml], checks: { lag: { query: '%s', healthy: value < 9 } } }"
                    .formatted(query)),
            Map.of());
    round(0, CART + WEB + ofCart("up{} 1"));

    assertThat(checks("cart")).contains("lag");
    assertThat(checks("web").contains("lag")).isEqualTo(hasCheck);
  }

  @Test
  void pages_ofATemplateOrAnEntry_reachesOnlyItsWorkloads() {
    rules = load("  web: { pages: false }\noverride: { tills: { pages: false } }\n");

    round(
        0,
        CART
            + WEB
            + deployment("shop", "pay")
            + ofCart("up{} 1")
            + ofCart("till_total{code='200'} 1"));

    assertThat(members())
        .filteredOn(id -> found.component(id).orElseThrow().pages())
        .containsExactly("pay");
  }

  @Test
  void target_thatAWrittenComponentLeavesOut_isNotRatedByATemplate() {
    rules =
        load(
            "  own: { extends: classpath:service.yaml, with: { service_job: pods }, except: { instance: a } }\n");

    round(0, CART + WEB + ofCart("up{} 1"));

    assertThat(checks("cart")).doesNotContain("up");
  }

  private static String owner(String owned, String kind, String name) {
    return "kube_%s_owner{namespace='shop',%s,owner_kind='%s',owner_name='%s'} 1\n"
        .formatted(owned.replaceFirst("=.*", ""), owned, kind, name);
  }

  static Stream<String> controllersOfCart() {
    String rollout = owner("replicaset='cart-7d9f8b6c5d'", "Rollout", "cart");
    String idle = CART.replace("} 2", "} 0");
    return Stream.of(
        rollout, rollout + idle, idle, owner("pod='cart-7d9f8b6c5d-x2x4b'", "CloneSet", "cart"));
  }

  @ParameterizedTest
  @MethodSource("controllersOfCart")
  void pods_ofAnotherController_areRated(String controller) {
    round(0, WEB + controller + ofCart("up{} 1") + ofCart("till_total{code='200'} 1"));

    assertThat(checks("cart")).contains("up", "requests").doesNotContain("removed");
    assertThat(checks("cart").contains("owned-pods")).isEqualTo(controller.contains("owner"));
  }

  @Test
  void controller_thatAWrittenComponentRates_getsNoSecondOne() {
    rules = load("  own: { jobs: pods, voters: 1 }\n");
    String known = WEB + owner("replicaset='cart-7d9f8b6c5d'", "Rollout", "cart");

    round(0, known + ofCart("up{} 1"));
    round(10, known);

    assertThat(members()).containsExactly("web");
  }

  @Test
  void ownerOfAPod_comesBeforeItsName() {
    round(
        0,
        CART
            + owner("pod='cart-7d9f8b6c5d-x2x4b'", "DaemonSet", "cart-7d9f8b6c5d")
            + ofCart("up{} 1"));

    assertThat(checks("cart")).doesNotContain("up");
    assertThat(checks("cart-7d9f8b6c5d")).contains("up");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          service.yaml | where: { namespace: shops }, with: { service_requests: till_total } | workloads-requests
          service.yaml | init: { kind: platform }, with: { service_requests: till_total }    | requests
          service.yaml | where: { namespace: shops }                                         | up
          redis.yaml   | at-most: warning                                                    | up
          """)
  void workload_forWhichNoTemplateIsMeant_isStillRated(String pack, String keys, String check) {
    String file =
        "panopticon: 1\ncluster: site\ncomponents:\n  workloads: { extends: [classpath:%s, classpath:workload.yaml], %s }\n";
    rules = RuleFiles.parse("site.yaml", file.formatted(pack, keys), Map.of());

    round(0, CART + WEB + ofCart("up{} 1") + ofCart("till_total{code='200'} 1"));

    assertThat(checks("cart")).contains("pods", "up", check).doesNotContain("reachable");
    assertThat(checks("web")).contains("pods");
    assertThat(found.component("cart").orElseThrow().atMost()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          cart: { where: { namespace: eu }, enabled: false }                       | cart-shop
          cart: { where: { namespace: [shop, us] }, enabled: false }               | cart-eu
          cart: { jobs: old, voters: 1, where: { namespace: eu }, enabled: false } | cart-shop
          cart: { enabled: false }; cart-shop: { enabled: true }                   | cart-shop
          """)
  void entry_switchesOffOnlyWhatItNames(String entries, String left) {
    rules = load("  " + entries.replace("; ", "\n  ") + "\n");

    round(0, CART + deployment("eu", "cart"));

    assertThat(members()).containsExactly(left);
  }

  @Test
  void entry_forOneNamespace_leavesTheOthersAlone() {
    rules = load("  cart: { where: { namespace: eu }, at-most: warning }\n");

    round(0, CART + deployment("eu", "cart") + ofCart("up{} 1"));

    assertThat(found.component("cart-eu").orElseThrow().atMost()).isPresent();
    assertThat(found.component("cart-shop").orElseThrow().atMost()).isEmpty();
    assertThat(found.component("cart-shop").orElseThrow().checks().get(0).queries().get(0).text())
        .contains("namespace=\"shop\"");
  }

  @Test
  void entry_thatCannotLimitWhatItSwitchesOff_isRefused() {
    assertThatThrownBy(() -> load("  cart: { where: { env: test }, enabled: false }\n"))
        .hasMessageContaining("write `where: { namespace: NAME }`");
  }

  @ParameterizedTest
  @CsvSource({
    "cart-canary, cart-stable, cart-stable",
    "cart-blue, cart-green, cart-blue cart-green"
  })
  void variants_withJobsOfTheirOwn_areRatedByThoseThatServeUsers(
      String one, String other, String rated) {
    String pod = ofCart("up{} 1") + ofCart("till_total{code='200'} 1");

    round(
        0, CART + pod.replace("pods", one) + pod.replace("pods", other).replace("x2x4b", "x2x4c"));

    assertThat(found.component("cart").orElseThrow().checks())
        .filteredOn(check -> check.id().endsWith("requests"))
        .map(check -> check.queries().toString().replaceFirst("(?s).*?job=\"([^\"]+).*", "$1"))
        .containsExactly(rated.split(" "));
  }

  @ParameterizedTest
  @CsvSource({"cart-primary, WARNING", "cart-blue, CRITICAL"})
  void plainName_besideAPrimary_isACanary(String working, Rating rating) throws IOException {
    String available =
        deployment("shop", working).replace("spec_replicas", "status_replicas_available");
    round(
        0, (CART + deployment("shop", working) + available).replace("{", "{instance='state:80',"));

    Check pods = found.component("cart").orElseThrow().checks().get(checks("cart").indexOf("pods"));

    Snapshot samples = RecordedSamples.read(folder.resolve("now.prom"), now).fetch(pods.queries());
    CheckStatus status = pods.rate(samples, "instance");
    assertThat(status.rating()).as("%s", status.voters()).isEqualTo(rating);
  }

  @Test
  void stateMetrics_withoutHonorLabels_areAProblem() {
    round(0, CART.replace("namespace=", "namespace='monitoring',exported_namespace="));

    assertThat(found.discovery().orElseThrow().problems())
        .singleElement()
        .asString()
        .contains("honorLabels: true");
  }

  @Test
  void explain_showsEachOwner_andWhatDecided() throws IOException {
    round(0, WEB + owner("replicaset='cart-7d9f8b6c5d'", "Rollout", "cart") + ofCart("up{} 1"));
    Path file =
        Files.writeString(folder.resolve("site.yaml"), FILE + "  web: { enabled: false }\n");

    String text =
        RuleFiles.explain(file, Map.of(), RecordedSamples.read(folder.resolve("now.prom"), now))
            .text();

    assertThat(text)
        .containsPattern("workload shop/cart: cart +# the template 'workloads' fits best")
        .containsPattern("workload shop/web: ignored +# fact: the file says so")
        .containsPattern("job pods on shop/cart: cart +# fact: Kubernetes names it as the owner");
  }

  @Test
  void explain_withoutTemplates_showsTheOwnersOfJobsAndBackends() throws IOException {
    String file =
        """
        panopticon: 1
        cluster: site
        warn-unrated-jobs: failing
        ignored-jobs: [toy]
        components:
          edge: { extends: [classpath:traefik.yaml, classpath:traefik-trends.yaml], with: { traefik_servers: 1 } }
          shop: { jobs: apps, voters: 1, where: { app: shop }, behind: { edge: { service: shop@file } } }
        """;
    round(
        0,
        """
        up{job='traefik',instance='edge:80'} 1
        up{job='apps',instance='a:80',app='shop'} 1
        up{job='apps',instance='b:80',app='blog'} 1
        up{job='toy',instance='c:80'} 1
        traefik_service_requests_total{job='traefik',instance='edge:80',service='shop@file'} 1
        traefik_service_requests_total{job='traefik',instance='edge:80',service='blog@file'} 1
        """);

    String text =
        RuleFiles.explain(
                Files.writeString(folder.resolve("site.yaml"), file),
                Map.of(),
                RecordedSamples.read(folder.resolve("now.prom"), now))
            .text();

    assertThat(text.substring(text.indexOf("owners:")).replaceAll(" +", " "))
        .contains(
            "job apps at a:80: shop # fact: its checks select",
            "job apps at b:80: unrated-jobs # fact: it has no rules",
            "job toy: ignored # fact: the file says so",
            "backend shop@file of edge: shop # fact: the file says so",
            "backend blog@file of edge: edge # fact: no component names it");
  }

  @Test
  void explain_withoutAnswers_saysThatOwnersAreUnknown() throws IOException {
    Path file = Files.writeString(folder.resolve("site.yaml"), FILE);
    SampleSource silent =
        queries ->
            new Snapshot(
                now,
                queries.stream()
                    .distinct()
                    .collect(Collectors.toMap(one -> one, one -> Answer.failed("timed out"))));

    assertThat(RuleFiles.explain(file, Map.of(), silent).text())
        .containsPattern("further jobs and backends: unknown +# timed out");
  }

  @ParameterizedTest
  @CsvSource({
    "postgres, postgres",
    "shop-postgresql, shop-postgresql",
    "orders, PostgreSQL orders"
  })
  void titleOfAStore_namesItsSystemOnce(String name, String title) {
    rules =
        load(
            "  databases: { extends: [classpath:postgres-exporter.yaml, classpath:workload.yaml] }\n");

    round(
        0,
        (CART + ofCart("up{} 1") + ofCart("pg_exporter_last_scrape_error{} 1"))
            .replace("cart", name));

    assertThat(checks(name)).doesNotContain("restarts");
    assertThat(found.component(name).orElseThrow().about().title()).isEqualTo(title);
  }

  @ParameterizedTest
  @CsvSource({"web, mail-deployment", "mail, mail"})
  void nameWithItsKind_isTheLastGuessForAService(String other, String called) {
    String calls =
        ofCart("up{} 1") + ofCart("http_client_requests_total{client_name='mail-service'} 1");

    round(0, CART + deployment("shop", other) + deployment("shop", "mail-deployment") + calls);

    assertThat(found.component("cart").orElseThrow().dependencies())
        .map(Dependency::on)
        .containsExactly(called);
  }

  @Test
  void labelOfItsOwnTarget_isNoCall() {
    String calls = ofCart("http_client_requests_total{host='web',client_name='mail'} 1");

    round(0, CART + WEB + deployment("shop", "mail") + ofCart("up{host='web'} 1") + calls);

    assertThat(found.component("cart").orElseThrow().dependencies())
        .map(Dependency::on)
        .containsExactly("mail");
  }

  @Test
  void backend_isFoundByTheAddressOfItsServer() {
    rules =
        load(
            "  edge: { extends: [classpath:traefik.yaml, classpath:traefik-trends.yaml], with: { traefik_servers: 1 } }\n");

    round(
        0,
        CART
            + "traefik_service_server_up{job='traefik',service='basket@file',url='http://cart.shop.svc:80'} 1\n");

    assertThat(checks("cart")).contains("edge-errors");
  }

  /** A workload with an entry is read on its own. Any other only puts its names into a template. */
  @ParameterizedTest
  @CsvSource({
    "cart, shop, cart, till_total",
    "cart, cart, shop/pods_1, till_total",
    "cart, pr-7, pods.v2, http_requests_total",
    "cart-canary, shop, cart, other_total",
    "cart-with-a-name-that-kubernetes-cuts-in-its-pods, shop, pods, till_total",
    "sessions, shop, sessions, redis_instance_info",
    "my-redis, all, redis, redis_instance_info"
  })
  void member_fromValues_equalsOneThatIsRead(
      String name, String namespace, String job, String metric) {
    String rest =
        """
          http:
            extends: [classpath:http-service.yaml, classpath:workload.yaml]
            labels: { app: "${name}" }
          edge: { extends: [classpath:traefik.yaml, classpath:traefik-trends.yaml], with: { traefik_servers: 1 } }
        %s
        test-namespaces: [pr-*]
        """;
    String id = name.replace("-canary", "");
    String pod =
        "job='%s',instance='a:80',namespace='%s',pod='%s-7d9f8b6c5d-x2x4b'"
            .formatted(job, namespace, name);
    String samples =
        deployment(namespace, name)
            + "up{%1$s} 1\n%2$s{%1$s,code='200',redis_mode='standalone'} 1\n".formatted(pod, metric)
            + "traefik_service_requests_total{job='traefik',service='%s-%s-80@kubernetes'} 1\n"
                .formatted(namespace, id);
    List<String> described = new ArrayList<>();

    for (String entry : List.of("", "  %s: { enabled: true }".formatted(id))) {
      rules = load(rest.formatted(entry));
      found = rules;
      round(0, samples);
      described.add(
          describe(found.component(members().get(0)).orElseThrow())
              + found.queries().stream()
                  .map(Query::text)
                  .sorted()
                  .collect(Collectors.joining("\n")));
    }

    assertThat(described.get(0)).contains("edge-errors").isEqualTo(described.get(1));
  }

  @ParameterizedTest
  @CsvSource({"0, true", "501, false"})
  void countersThatAWorkloadLacks_areLeftOutOnALargeSite_untilTheyAppear(
      int others, boolean isRead) {
    rules = load("  http: { extends: [classpath:http-service.yaml, classpath:workload.yaml] }\n");
    String site =
        IntStream.range(0, others)
                .mapToObj(i -> deployment("many", "app" + i))
                .collect(Collectors.joining())
            + CART
            + ofCart("up{} 1")
            + ofCart("http_requests_total{code='200'} 1");

    round(0, site);
    assertThat(requestsOfCart()).contains("http_requests_total");
    assertThat(requestsOfCart().contains("flask_")).isEqualTo(isRead);

    round(5, site + ofCart("flask_http_request_duration_seconds_count{status='200'} 1"));
    assertThat(requestsOfCart()).contains("http_requests_total", "flask_");
  }

  private String requestsOfCart() {
    return found
        .component("cart")
        .orElseThrow()
        .checks()
        .get(checks("cart").indexOf("requests"))
        .queries()
        .toString();
  }

  private static String describe(Component one) {
    Stream<Object> own =
        Stream.of(
            one.id(),
            one.about(),
            new TreeMap<>(one.labels()),
            new TreeMap<>(one.changes()),
            one.position(),
            one.dependencies());
    return Stream.concat(
            own,
            one.checks().stream()
                .flatMap(check ->
                    Stream.of(
                        check.id(),
                        check.about(),
                        check.fault(),
                        check.atMost(),
                        check.definition(),
                        check.queries(),
                        check.trends().size(),
                        check.requests().flatMap(RatedRequests::guard),
                        check
                            .requests()
                            .map(RatedRequests::definition)
                            .map(RequestDefinition::requests))))
        .map(String::valueOf)
        .collect(Collectors.joining("\n"));
  }

  @Test
  void condition_thatComparesTheName_getsTheRealOne() throws IOException {
    rules =
        RuleFiles.parse(
            "site.yaml",
            FILE.replace(
                "workload.yaml] }\n  workloads: { extends: [classpath:service.yaml, classpath:workload.yaml]",
                "workload.yaml] }\n  workloads: { extends: [classpath:service.yaml, classpath:workload.yaml], checks: { own: { query: owned, by: app, voters: 1, healthy: labels.app == name } }"),
            Map.of());
    round(0, CART + "owned{namespace='shop',app='cart'} 1\n");

    Check own = found.component("cart").orElseThrow().checks().get(checks("cart").indexOf("own"));

    Snapshot samples = RecordedSamples.read(folder.resolve("now.prom"), now).fetch(own.queries());
    assertThat(own.rate(samples, "instance").rating()).isEqualTo(Rating.HEALTHY);
  }

  @Test
  void deadWorkload_keepsItsTemplate() {
    round(0, CART + ofCart("up{} 1") + ofCart("till_total{code='200'} 1"));
    Cluster before = found;

    round(3 * 24 * 60, CART + ofCart("up{} 0"));
    round(60, CART);

    assertThat(found).isSameAs(before);
  }

  @Test
  void ignoredJob_isForgottenWithTheReload() {
    round(0, CART + ofCart("up{} 0"));
    rules = load("ignored-jobs: [pods]\n");

    round(1, CART + ofCart("up{} 0"));

    assertThat(checks("cart")).contains("pods").doesNotContain("up");
  }

  @Test
  void workload_withTwoKnownCounters_isRatedByBoth() {
    rules =
        load(
            "  rpcs: { extends: [classpath:service.yaml, classpath:workload.yaml], with: { service_requests: rpc_total } }\n");

    round(
        0,
        CART
            + ofCart("up{} 1")
            + ofCart("till_total{code='200'} 1")
            + ofCart("rpc_total{code='200'} 1"));

    assertThat(checks("cart")).contains("requests", "rpcs-requests");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          till_total | grpc_server_handled_total{grpc_service="Till"} 1                  | [gRPC]
          till_total | grpc_server_handled_total{grpc_service="Till"} 0                  | []
          till_total | grpc_server_handled_total{grpc_service="grpc.health.v1.Health"} 9 | []
          till_total | http_requests_total{path="/pay"} 1                                | []
          rpc_total  | grpc_server_handled_total{grpc_service="Till"} 1                  | []
          rpc_total  | http_requests_total{path="/pay",endpoint="metrics"} 1             | [HTTP]
          rpc_total  | http_requests_total{path="/readyz"} 1                             | []
          """)
  void protocol_isUnrated_ifItHasUsersAndNoCheck(String known, String series, String unrated) {
    rules =
        load(
            """
              rpcs:
                extends: [classpath:service.yaml, classpath:workload.yaml]
                with: { service_requests: rpc_total, service_failed: code="Internal" }
            """);

    round(0, CART + ofCart("up{} 1") + ofCart(known + "{code='200'} 1") + ofCart(series));

    assertThat(found.discovery().orElseThrow().unratedProtocols().keySet()).hasToString(unrated);
  }

  @Test
  void startWithoutKubeStateMetrics_ratesScrapedPods_untilItAnswers() {
    String pods = ofCart("up{} 1") + ofCart("till_total{code='200'} 1");
    round(0, pods);
    assertThat(checks("cart")).contains("requests");
    assertThat(found.discovery().orElseThrow().problems()).hasSize(1);

    round(1, WEB + pods);

    assertThat(members()).containsExactly("web");
  }

  @Test
  void dependency_neverLeadsIntoAnotherEnvironment() {
    rules = load("  web: { depends-on: { cart: hard, ledger: hard } }\n");

    round(
        0, WEB + deployment("eu", "cart") + deployment("eu", "web") + deployment("bank", "ledger"));

    assertThat(found.component("web-shop").orElseThrow().dependencies())
        .map(Dependency::on)
        .containsExactly("ledger");
  }

  @ParameterizedTest
  @CsvSource({"orders-db, all", "jenkins, tools"})
  void statefulSet_withoutMetricsOrNeighbours_isSharedIfNamedLikeAStore(String name, String stack) {
    round(
        0,
        "kube_statefulset_replicas{job='state',namespace='tools',statefulset='%s'} 1\n"
            .formatted(name));

    assertThat(found.component(name).orElseThrow().stacks()).containsExactly(stack);
  }

  @Test
  void deletedWorkload_staysForAnHour_andItsEntryIsNoError() {
    rules =
        load("  cart: { with: { redis_memory: 0.5 } }\n  web: { depends-on: { cart: hard } }\n");
    round(0, CART + WEB);
    round(1, WEB);
    assertThat(checks("cart")).containsExactly("removed");

    round(60, WEB);

    assertThat(members()).containsExactly("web");
    assertThat(found.discovery().orElseThrow().problems()).isEmpty();
  }

  static Stream<String> listsThatMayLackCart() {
    return Stream.of(
        "other 1\n",
        WEB + "up{job='kube-state-metrics',instance='b:80'} 0\n",
        WEB + ofCart("up{} 1"));
  }

  @ParameterizedTest
  @MethodSource("listsThatMayLackCart")
  void incompleteList_retiresNothing(String samples) {
    round(0, CART + WEB);

    round(1, samples);
    round(3 * 24 * 60, samples);

    assertThat(checks("cart")).contains("pods").doesNotContain("removed");
  }

  @Test
  void failedQueries_retireNothing_andAreAProblem() {
    round(0, CART);

    found =
        rules.discover(
            queries ->
                new Snapshot(
                    now,
                    queries.stream()
                        .collect(
                            Collectors.toMap(query -> query, query -> Answer.failed("refused")))),
            found);

    assertThat(checks("cart")).contains("pods");
    assertThat(found.discovery().orElseThrow().problems())
        .singleElement()
        .asString()
        .endsWith("refused");
  }

  @ParameterizedTest
  @CsvSource({
    "1, 2, '', cart cart-b",
    "2, 1, '', cart-a cart",
    "1, 1, '', cart-a cart-b",
    "1, 2, a, cart-a cart"
  })
  void oldestNamesake_outsideTestNamespaces_hasThePlainId(
      int first, int second, String tests, String ids) {
    rules = load("test-namespaces: [%s]\n".formatted(tests));
    String created = "kube_deployment_created{namespace='%s',deployment='cart'} %d\n";

    round(
        0,
        deployment("a", "cart")
            + deployment("b", "cart")
            + created.formatted("a", first)
            + created.formatted("b", second));

    assertThat(members()).containsExactly(ids.split(" "));
  }

  @Test
  void entry_appliesToAllNamesakes_withinTheirOwnNamespaces() {
    rules = load("  web: { depends-on: { cart: hard } }\n  web-eu: { labels: { team: abroad } }\n");

    round(0, CART + WEB + deployment("eu", "cart") + deployment("eu", "web"));

    assertThat(
            Stream.of("web-shop", "web-eu")
                .map(id -> found.component(id).orElseThrow())
                .map(one ->
                    one.dependencies().stream().map(Dependency::on).toList()
                        + " "
                        + one.labels().get("team")))
        .containsExactly("[cart-shop] shop", "[cart-eu] abroad");
  }

  @Test
  void primaryAndReplicas_areOneStore_ofTheSizeThatKubernetesWants() {
    String set =
        """
        kube_statefulset_replicas{namespace='shop',statefulset='%1$s'} %2$d
        up{job='redis',namespace='shop',pod='%1$s-0'} 1
        redis_instance_info{job='redis',namespace='shop',pod='%1$s-0',redis_mode='standalone'} 1
        """;

    round(
        0,
        set.formatted("redis-master", 1)
            + set.formatted("redis-replicas", 3)
            + set.formatted("sessions", 1));

    assertThat(members()).containsExactly("redis-master", "sessions");
    assertThat(members())
        .map(id -> found.component(id).orElseThrow().checks().get(0).voters().expected())
        .containsExactly(4, 1);
  }

  @Test
  void job_thatLooksLikeAParameter_staysText() {
    round(0, CART + ofCart("up{} 1").replace("pods", "x${short_window}"));

    assertThat(found.component("cart").orElseThrow().checks().get(0).queries().get(0).text())
        .startsWith("up{job=\"x${short_window}\"");
  }

  @ParameterizedTest
  @ValueSource(strings = {"'*'", "pr-.*", "Staging"})
  void testNamespaces_thatAreNoNames_areRefused(String name) {
    assertThatThrownBy(() -> load("test-namespaces: [%s]\n".formatted(name)))
        .hasMessageContaining("like `test-namespaces: [staging, pr-*]`");
  }

  @Test
  void statefulSet_withoutItsWantedPods_isFoundByThoseThatExist() throws IOException {
    round(0, WEB + "kube_statefulset_status_replicas{namespace='shop',statefulset='db'} 1\n");

    assertThat(pods("db", "ready-pods").rating()).isEqualTo(Rating.CRITICAL);
  }

  @ParameterizedTest
  @CsvSource({"0, HEALTHY", "50%, HEALTHY", "75%, CRITICAL"})
  void shareAndHoldTimeOfPods_areSetForAllTemplatesInOneLine(String share, Rating expected)
      throws IOException {
    rules = load("parameters: { kube_pods_needed: %s, kube_pods_hold: 2m }\n".formatted(share));
    String halves =
        (CART + WEB).replace("spec_replicas", "status_replicas_available").replace("} 2", "} 1");
    round(0, CART + WEB + halves + ofCart("up{} 1") + ofCart("till_total{code='200'} 1"));

    for (String id : List.of("cart", "web")) {
      assertThat(pods(id, "pods").rating()).isEqualTo(expected);
      assertThat(pods(id, "pods").check().holdTimes().worse()).isEqualTo(Duration.ofMinutes(2));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # in the entry          | in its check      | sample       | rating
          title: Cart             | title: Queue      | queued{} 7   | HEALTHY
          title: Cart             | title: Queue      | queued{} 700 | CRITICAL
          title: Cart             | title: Queue      | misspelt{} 7 | UNKNOWN
          title: Cart             | combine: worst    | misspelt{} 7 | UNKNOWN
          title: Cart             | title: Queue      | queued{} NaN | CRITICAL
          title: Cart             | valid: value >= 0 | misspelt{} 7 | UNKNOWN
          title: Cart             | valid: value >= 0 | queued{} -1  | CRITICAL
          title: Cart             | voters: 0         | misspelt{} 7 | HEALTHY
          voters: { at-least: 0 } | title: Queue      | misspelt{} 7 | HEALTHY
          """)
  void checkOfAnEntry_needsASample_unlessTheFileSaysOtherwise(
      String inEntry, String inCheck, String sample, Rating expected) throws IOException {
    rules =
        load(
            """
              cart:
                %s
                with: { kube_pods_hold: 10m }
                checks: { queue: { query: queued, healthy: value < 100, %s } }
            """
                .formatted(inEntry, inCheck));

    round(0, CART + WEB + ofCart("up{} 1") + ofCart(sample));
    Rating rating = pods("cart", "queue").rating();
    if (checks("cart").contains("queue-samples")) {
      rating = Rating.worst(rating, pods("cart", "queue-samples").rating());
    }
    assertThat(rating).isEqualTo(expected);

    round(5, CART.replace("} 2", "} 0") + WEB);
    assertThat(checks("cart")).as("scaled to zero").doesNotContain("queue", "queue-samples");
  }

  private CheckStatus pods(String id, String check) throws IOException {
    return found
        .evaluate(RecordedSamples.read(folder.resolve("now.prom"), now).fetch(found.queries()))
        .component(id)
        .orElseThrow()
        .checks()
        .stream()
        .filter(one -> one.check().id().equals(check))
        .findFirst()
        .orElseThrow();
  }
}
