package dev.panopticon.packs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.internal.traffic.RatedRequests;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.internal.discovery.Discoveries;
import dev.panopticon.rules.internal.loader.source.PackHistory;
import dev.panopticon.rules.problem.Problem;
import dev.panopticon.rules.problem.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The key {@code adaptable} decides whether a pack is adapted, and not its title or file name. */
class AdaptablePacksTest {

  private static final String SHIPPED = "classpath:";
  private static final String COPIED = "our-";
  private static final String KEY = "adaptable: true\n";
  private static final String SITE =
      """
      kube_deployment_spec_replicas{job="kube-state-metrics",namespace="shop",deployment="cart"} 2
      up{POD} 1
      http_requests_total{POD,code="200"} 1
      redis_instance_info{POD,redis_mode="standalone"} 1
      up{job="cadvisor",instance="b:80"} 1
      container_last_seen{CONTAINER} 100000
      container_start_time_seconds{CONTAINER} 1
      """
          .replace("POD", "job='pods',instance='a:80',namespace='shop',pod='cart-7d9f8b6c5d-x2x4b'")
          .replace("CONTAINER", "job='cadvisor',instance='b:80',name='cart',image='cart:1'")
          .replace('\'', '"');

  @TempDir static Path folder;

  @BeforeAll
  static void copyAll() throws IOException {
    for (Pack pack : Pack.all()) {
      Files.writeString(
          folder.resolve(COPIED + pack.file()),
          Files.readString(Path.of(pack.file()))
              .replaceFirst("(?m)^title: .*", "$0 of ours")
              .replace("\nextends: ", "\nextends: " + COPIED));
    }
  }

  static List<Pack> packs() {
    return Pack.all();
  }

  @Test
  void shippedPacks_areAdaptable() {
    assertThat(packs())
        .as("write `adaptable: true` below `component`")
        .allMatch(pack -> Pack.text(pack.keys(), "adaptable").equals("true"));
  }

  @ParameterizedTest
  @MethodSource("packs")
  void copy_withOverrides_isReadLikeThePack(Pack pack) throws IOException {
    String id = Pack.text(pack.keys(), "component");
    List<String> changes = new ArrayList<>();
    List<String> formulas = new ArrayList<>();
    for (Object check : pack.map("checks").keySet()) {
      if (pack.map("checks").get(check) != null) {
        changes.add(check + ": { else: critical }");
      }
      PackHistory.of(id)
          .flatMap(history -> history.check(check.toString()))
          .flatMap(PackHistory.CheckHistory::formula)
          .filter(form -> !form.keys().isEmpty())
          .ifPresent(form -> formulas.add(check + ": { fold: max }"));
    }
    String needed =
        pack.map("depends-on").keySet().stream()
            .filter(other -> !pack.map("roles").containsKey(other))
            .map("%s: { jobs: other }\n"::formatted)
            .collect(Collectors.joining());

    for (List<String> checks : formulas.isEmpty() ? List.of(changes) : List.of(changes, formulas)) {
      assertAlike(
          needed
              + "it: { extends: @%s, stack: shop, where: { namespace: shop }, checks: { %s } }"
                  .formatted(pack.file(), String.join(", ", checks)),
          pack.required(3));
    }
  }

  static Stream<Pack> proxies() {
    return packs().stream().filter(pack -> pack.map("backends").containsKey("by"));
  }

  @ParameterizedTest
  @MethodSource("proxies")
  void copyOfAProxy_ratesItsBackendsLikeThePack(Pack pack) throws IOException {
    String trends = pack.file().replace(".yaml", "-trends.yaml");

    assertAlike(
        """
        proxy: { extends: [@%s] }
        shop: { jobs: shop, behind: { proxy: { %s: shop } } }
        """
            .formatted(
                pack.file() + (Files.exists(Path.of(trends)) ? ", @" + trends : ""),
                Pack.list(pack.map("backends").get("by")).get(0)),
        pack.required(3));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          @service.yaml, @workload.yaml      | restarts
          @http-service.yaml, @workload.yaml | requests
          @redis.yaml, @workload.yaml        | reachable
          @docker-services.yaml              | containers
          """)
  void copyOfATemplate_hasTheMembersOfThePack(String files, String check) throws IOException {
    String template = "all: { extends: [%s] }".formatted(files);
    Component shipped = member(template.replace("@", SHIPPED));

    assertThat(shipped.checks()).map(Check::id).contains(check);
    assertThat(describe(member(template.replace("@", COPIED)))).isEqualTo(describe(shipped));
  }

  @Test
  void runbook_thatWasRewrittenInACopy_staysWithAWorkload() throws IOException {
    edit("service.yaml", text -> text.replace("First: `journalctl", "Call us. `journalctl"));

    assertThat(member("all: { extends: [edited.yaml, our-workload.yaml] }").about().runbook())
        .startsWith("Call us.");
  }

  @ParameterizedTest
  @CsvSource({
    "'title: ', 'title: Our ', 1 %",
    "'component: ', 'component: our-', 1 %",
    "'default: 0.05', 'default: 0.002', 0.2 %",
    "'warning: 50%', 'warning: 30%', 5 %",
    "'adaptable: true', 'adaptable: false', 5 %"
  })
  void limits_inACopyOfAProxy_giveWayUnlessEdited(String old, String edited, String limit)
      throws IOException {
    edit("ingress-nginx-trends.yaml", text -> text.replace(old, edited));

    assertThat(
            check(
                    "extends: [our-ingress-nginx.yaml, edited.yaml], with: { ingress_controllers: 1 }",
                    "errors")
                .bands()
                .healthy()
                .text())
        .isEqualTo("at most " + limit + " failed requests");
  }

  @ParameterizedTest
  @CsvSource({"'adaptable: true', true", "'adaptable: false', false", "'', false"})
  void packOfATeam_isOnlyAdaptedIfItSaysSo(String line, boolean isAdapted) throws IOException {
    Files.writeString(
        folder.resolve("mysql.yaml"),
        """
        panopticon: 1
        component: mysql
        %s
        checks:
          lag:
            query: max_over_time(lag[6h])
            healthy: value < 9
            else: warning
            combine: { healthy: all, warning: any }
        """
            .formatted(line));

    Check plain = check("extends: mysql.yaml", "lag");
    Check changed =
        check(
            "extends: mysql.yaml, checks: { lag: { else: critical, query: 'delta(lag[6h])' } }",
            "lag");

    assertThat(plain.trends()).hasSize(isAdapted ? 1 : 0);
    assertThat(changed.trends()).isEmpty();
    assertThat(!changed.combination().equals(plain.combination())).isEqualTo(isAdapted);
  }

  @ParameterizedTest
  @CsvSource({"'\ntitle: ', true", "'\ndescription: ', false"})
  void copy_thatIsOlderThanTheKey_isAdaptedIfOnlyItsTitleDiffers(String key, boolean isAdapted)
      throws IOException {
    edit(
        "src/test/resources/released/batch-job-4c2e07f1.txt",
        text -> text.replace(key, key + "Our "));

    assertThat(
            check("extends: edited.yaml, with: { batch_job: a, batch_metric: b }", "last-success")
                .trends())
        .hasSize(isAdapted ? 1 : 0);
  }

  @ParameterizedTest
  @CsvSource({
    "'extends: edited.yaml', must be true or false",
    "'jobs: a, adaptable: true', is for a component file"
  })
  void key_thatWouldHaveNoEffect_isRefused(String keys, String message) throws IOException {
    edit("ingress-nginx-trends.yaml", text -> text.replace(KEY, "adaptable: yes\n"));

    assertThat(RuleFiles.check(write("it: { %s }".formatted(keys))))
        .map(Problem::message)
        .singleElement()
        .asString()
        .contains(message);
  }

  private static void edit(String file, UnaryOperator<String> change) throws IOException {
    Files.writeString(folder.resolve("edited.yaml"), change.apply(Files.readString(Path.of(file))));
  }

  private static Path write(String components) throws IOException {
    return Files.writeString(
        folder.resolve("cluster.yaml"),
        "panopticon: 1\ncluster: site\nvoters: 3\ncomponents:\n" + components.indent(2));
  }

  private static Check check(String keys, String id) throws IOException {
    return RuleFiles.load(write("it: { %s }".formatted(keys))).components().get(0).checks().stream()
        .filter(one -> one.id().equals(id))
        .findFirst()
        .orElseThrow();
  }

  private static Component member(String template) throws IOException {
    Cluster rules = RuleFiles.load(write(template));
    return rules
        .discover(RecordedSamples.of(SampleText.parse(SITE), Instant.ofEpochSecond(100_000)), rules)
        .component("cart")
        .orElseThrow();
  }

  /** Compares components in which {@code @} stands before the name of each pack. */
  private static void assertAlike(String components, Map<String, Object> values)
      throws IOException {
    assertThat(load(components.replace("@", COPIED), values))
        .containsExactlyElementsOf(load(components.replace("@", SHIPPED), values));
  }

  private static List<String> load(String components, Map<String, Object> values)
      throws IOException {
    Problems problems = new Problems();
    return Discoveries.loader(problems)
        .load(write(components), values)
        .orElseThrow(() -> new AssertionError(problems.sorted()))
        .components()
        .stream()
        .flatMap(one -> describe(one.component()).stream())
        .toList();
  }

  private static List<String> describe(Component component) {
    List<Object> parts = new ArrayList<>(component.dependencies());
    parts.add(component.about().runbook());
    for (Check check : component.checks()) {
      parts.add(
          List.of(
              check.id(),
              check.about(),
              check.definition(),
              check.voters(),
              check.combination(),
              check.holdTimes(),
              check.atMost(),
              check.meaning(),
              check.trends().size(),
              check.requests().map(RatedRequests::rule)));
    }
    return parts.stream().map(String::valueOf).toList();
  }
}
