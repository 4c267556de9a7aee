package dev.panopticon.rules;

import static dev.panopticon.core.rating.Rating.CRITICAL;
import static dev.panopticon.core.rating.Rating.HEALTHY;
import static dev.panopticon.core.rating.Rating.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.Dependency;
import dev.panopticon.core.cluster.Impact;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.StatusTracker;
import dev.panopticon.core.watch.Subject;
import dev.panopticon.core.watch.Timeline;
import dev.panopticon.core.watch.Transition;
import dev.panopticon.rules.trial.RuleTests;
import dev.panopticon.rules.trial.TestResult;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class FamilyTest {
  private static final String RULES =
      """
      panopticon: 1
      cluster: shop
      by: whole-cluster
      components:
        services:
          each: { query: deployed, label: app%s }
          calls: { query: calls_total, from: client, to: server }
          parameters: { limit: 1, job: "${name}" }
          checks:
            ok: { query: 'ok{app="${name}"}', healthy: value >= limit, symptom: true }
      """;

  private final Shop shop = new Shop("cart", "mail", "payment");

  private static Cluster rules(String each, String rest) {
    return RuleFiles.parse("shop.yaml", RULES.formatted(each) + rest, Map.of());
  }

  private static Cluster rules() {
    return rules("", "");
  }

  private static List<String> ids(Cluster cluster) {
    return cluster.components().stream().map(Component::id).toList();
  }

  private static Rating rating(ClusterStatus status, String id) {
    return status.component(id).orElseThrow().rating();
  }

  private static List<Dependency> edges(Cluster cluster, String id) {
    return cluster.component(id).orElseThrow().dependencies();
  }

  private ClusterStatus rate(Cluster discovered) {
    return discovered.evaluate(shop.fetch(discovered.queries()));
  }

  private void assertUnknown(Cluster discovered, String message) {
    ClusterStatus status = rate(discovered);
    assertThat(status.rating()).isEqualTo(UNKNOWN);
    assertThat(status.explain()).contains(message);
  }

  @Test
  void evaluate_chainOfFailingCallers_blamesTheLastCallee() {
    shop.services.add("web");
    shop.calls.addAll(
        List.of(
            List.of("browser", "web"),
            List.of("web", "cart"),
            List.of("cart", "payment"),
            List.of("cart", "mail")));
    shop.failing.addAll(List.of("web", "cart", "payment"));

    ClusterStatus status = rules().evaluate(shop);

    assertThat(ids(status.cluster())).containsExactly("services", "cart", "mail", "payment", "web");
    assertThat(status.cluster().components())
        .allMatch(one -> one.displayGroup().equals("services"));
    assertThat(status.rootCauses()).map(cause -> cause.id()).containsExactly("payment");
    assertThat(rating(status, "mail")).isEqualTo(HEALTHY);
    assertThat(rating(status, "services")).isEqualTo(HEALTHY);
  }

  @Test
  void load_withoutDiscovery_familyIsOneUnknownComponent() {
    Cluster cluster =
        rules("", "  payment: { labels: { team: a } }\n  edge: { depends-on: cart, checks: {} }\n");

    assertThat(ids(cluster)).containsExactly("services", "edge");
    assertThat(rating(rate(cluster), "edge")).isEqualTo(UNKNOWN);
    assertUnknown(cluster, "call Cluster.discover(source)");
  }

  @Test
  void discover_nothingChanged_returnsThePreviousClusterAndSparesThePast() {
    Cluster rules = rules(", remember: 1d", "");
    Cluster first = rules.discover(shop);
    shop.asked.clear();

    assertThat(rules.discover(shop, first)).isSameAs(first);
    assertThat(shop.asked)
        .containsExactly("group by (app) (deployed)", "group by (client, server) (calls_total)");
  }

  @Test
  void discover_newService_readsOnlyTheNewMember() {
    Cluster first = rules().discover(shop);
    shop.services.add("search");
    assertUnknown(first, "members at the time of discovery");

    Cluster second = first.discover(shop);

    assertThat(rate(second).rating()).isEqualTo(HEALTHY);
    assertThat(ids(second)).contains("search");
    assertThat(second.component("cart").orElseThrow())
        .isSameAs(first.component("cart").orElseThrow());
  }

  @Test
  void discover_copyWithOtherSettings_keepsThem() {
    Cluster rules = rules();
    Cluster first = rules.discover(shop);

    assertThat(rules.withId("other").discover(shop, first).id()).isEqualTo("other");
  }

  @Test
  void remember_serviceAndCallsStop_stayUntilThePastForgetsThem() {
    shop.calls.add(List.of("cart", "payment"));
    Cluster cluster = rules(", remember: 1d", "").discover(shop);
    shop.services.remove("payment");
    shop.pastServices.add("payment");
    shop.pastCalls.add(shop.calls.remove(0));

    for (Duration later : List.of(Duration.ZERO, Duration.ofHours(1))) {
      shop.now = shop.now.plus(later);
      cluster = cluster.discover(shop);
      assertThat(rating(rate(cluster), "payment")).isNotEqualTo(HEALTHY);
      assertThat(edges(cluster, "cart")).containsExactly(new Dependency("payment", Impact.maybe()));
    }
    shop.pastServices.clear();
    shop.now = shop.now.plus(Duration.ofDays(1));
    assertThat(ids(cluster.discover(shop))).doesNotContain("payment");
  }

  @Test
  void track_failingMemberVanishes_isRemovedAndNotRecovered() {
    StatusTracker tracker = StatusTracker.create();
    shop.failing.add("mail");
    Cluster first = rules().discover(shop);
    tracker.track(first, shop.fetch(first.queries()));
    shop.services.remove("mail");
    Cluster second = first.discover(shop);

    Round round = tracker.track(second, shop.fetch(second.queries())).orElseThrow();

    assertThat(round.transitions())
        .filteredOn(change -> change.subject().toString().contains("mail"))
        .isNotEmpty()
        .allMatch(Transition::isRemoval);
  }

  static Stream<Arguments> brokenAnswers() {
    List<Sample> many =
        IntStream.rangeClosed(0, 2_000)
            .mapToObj(i -> SampleText.parse("x{app=\"s" + i + "\"} 1").get(0))
            .toList();
    return Stream.of(
        Arguments.of(Answer.failed("timeout"), "the discovery of members failed: timeout"),
        Arguments.of(Answer.rejected("too many samples"), "failed: too many samples"),
        Arguments.of(new Answer.Samples(List.of(), List.of(), true), "the answer is partial"),
        Arguments.of(Answer.of(), "found 0 members, but expects at least 2"),
        Arguments.of(
            Answer.of(SampleText.parse("x{app=\"cart\"} 1")),
            "found 1 member, but expects at least 2"),
        Arguments.of(Answer.of(SampleText.parse("x 1")), "has the label 'app'"),
        Arguments.of(
            Answer.of(SampleText.parse("x{app=\"%s\"} 1".formatted("a".repeat(257)))),
            "more than 256 characters"),
        Arguments.of(Answer.of(many), "found 2001 members, but this family can have at most 2000"));
  }

  @ParameterizedTest
  @MethodSource("brokenAnswers")
  void discover_brokenAnswer_keepsMembersAndIsUnknown(Answer broken, String message) {
    Cluster first = rules(", at-least: 2", "").discover(shop);
    Cluster reloaded = rules(", at-least: 2", "");
    shop.discovery = (query, answer) -> query.contains("deployed") ? broken : answer;

    for (Cluster cluster : List.of(first.discover(shop), reloaded.discover(shop, first))) {
      assertThat(ids(cluster)).isEqualTo(ids(first));
      assertUnknown(cluster, message);
    }
    Cluster neverFound = reloaded.discover(shop);
    assertUnknown(neverFound, message);
    shop.discovery = (query, answer) -> answer;
    assertThat(neverFound.evaluate(shop).rating()).isEqualTo(HEALTHY);
  }

  @ParameterizedTest
  @CsvSource({
    "calls_total, the discovery of calls failed",
    "last_over_time(deployed, members failed"
  })
  void discover_oneQueryFails_keepsCallsAndIsUnknown(String failing, String message) {
    shop.calls.add(List.of("cart", "mail"));
    Cluster first = rules(", remember: 1h", "").discover(shop);
    shop.now = shop.now.plus(Duration.ofHours(1));
    shop.discovery = (query, answer) -> query.contains(failing) ? Answer.failed("timeout") : answer;

    Cluster second = first.discover(shop);

    assertThat(edges(second, "cart")).hasSize(1);
    assertUnknown(second, message);
  }

  @Test
  void discover_pastFailsWhileRoundsGoOn_keepsWhatItKnows() {
    shop.pastServices.add("gone");
    shop.calls.add(List.of("cart", "mail"));
    shop.discovery = (query, answer) -> query.contains("[1d:") ? Answer.failed("timeout") : answer;
    Cluster cluster = rules(", remember: 1h", "").discover(shop);
    shop.discovery =
        (query, answer) -> query.contains("last_over_time") ? Answer.failed("timeout") : answer;

    for (int round = 0; round < 40; round++) {
      assertThat(cluster.discovery().orElseThrow().problems()).isEmpty();
      cluster = cluster.discover(shop);
    }

    assertThat(ids(cluster)).contains("gone");
    assertThat(edges(cluster, "cart")).hasSize(1);
    assertThat(shop.asked)
        .filteredOn(query -> query.contains("last_over_time(deployed"))
        .hasSizeBetween(2, 10);
  }

  @ParameterizedTest
  @CsvSource({
    "Order_Service, order-service",
    "api.v2, api-v2",
    "3ds, services-3ds",
    "cluster, services-cluster",
    "services, services-services",
    "支付, services-c8f89"
  })
  void discover_nameIsNoId_derivesOneAndShowsTheName(String name, String id) {
    Cluster cluster = rules().discover(new Shop(name));

    assertThat(cluster.discovery().orElseThrow().members())
        .isEqualTo(Map.of("services", List.of(id)));
    assertThat(cluster.component(id).orElseThrow().about().title()).isEqualTo(name);
  }

  @Test
  void discover_membersWithManyChecks_lowerTheLimit() {
    StringBuilder checks = new StringBuilder();
    IntStream.range(1, 100)
        .forEach(
            i -> checks.append("      c%d: { query: ok, healthy: value == 1 }\n".formatted(i)));
    IntStream.range(0, 198).forEach(i -> shop.services.add("service-" + i));

    assertUnknown(
        rules("", checks.toString()).discover(shop),
        "found 201 members, but this family can have at most 200");
  }

  @Test
  void discover_idsCollide_isUnknownAndRatesBoth() {
    shop.services.add("Mail");
    Cluster cluster = rules().discover(shop);

    assertUnknown(cluster, "the ids of 'Mail' and 'mail' of the family 'services' collide");
    shop.failing.add("Mail");
    assertThat(rate(cluster).rating()).isEqualTo(CRITICAL);
    assertThat(rating(rate(cluster), "mail")).isEqualTo(HEALTHY);
  }

  @Test
  void discover_twoFamiliesFindOneName_isUnknown() {
    assertUnknown(
        rules("", "  more: { each: { query: deployed, label: app } }\n").discover(shop), "collide");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a\"} or vector(1) #",
        "a\\",
        ".*",
        "a|cart",
        "${limit}",
        "${name}",
        " a ",
        "a\nb",
        "$1",
        "a' || true"
      })
  void discover_strangeName_staysText(String name) {
    Cluster rules =
        rules(
            "",
            """
                  pattern: { query: 'ok{app=~"${job}"}', healthy: value == 1 }
                  narrowed: { query: ok, where: { app: "${name}" }, healthy: value == 1 && labels.app == name }
                title: Service ${name}
                labels: { app: "${name}" }
            """);
    Shop strange = new Shop(name, "cart");
    strange.failing.add("cart");

    ClusterStatus status = rules.evaluate(strange);

    assertThat(status.components())
        .filteredOn(one -> one.component().about().title().equals("Service " + name))
        .singleElement()
        .satisfies(member -> {
          assertThat(member.rating()).isEqualTo(HEALTHY);
          assertThat(member.component().labels()).containsEntry("app", name);
        });
  }

  @Test
  void discover_nameThatTheQueryCannotHold_isUnknown() {
    shop.services.add("a`b");

    assertUnknown(
        rules("", "      raw: { query: 'ok{app=`${name}`}', healthy: value == 1 }\n")
            .discover(shop),
        "the rules cannot be applied to 'a`b'");
  }

  @Test
  void calls_cyclesAndWrittenEdges_writtenOnesWin() {
    shop.calls.addAll(
        List.of(
            List.of("cart", "payment"),
            List.of("payment", "cart"),
            List.of("mail", "mail"),
            List.of("mail", "DB")));

    Cluster cluster =
        rules("", "  cart: { depends-on: { payment: hard } }\n  db: { checks: {} }\n")
            .discover(shop);

    assertThat(edges(cluster, "cart")).containsExactly(new Dependency("payment", Impact.hard()));
    assertThat(edges(cluster, "payment")).containsExactly(new Dependency("cart", Impact.maybe()));
    assertThat(edges(cluster, "mail")).containsExactly(new Dependency("db", Impact.maybe()));
  }

  @Test
  void dependsOn_templateNeedsItsOwnMembers_skipsSelfAndReportsCycles() {
    assertThat(rules("", "    depends-on: mail\n").evaluate(shop).rating()).isEqualTo(HEALTHY);
    assertUnknown(
        rules("", "    depends-on: [mail, cart]\n").discover(shop),
        "circular dependencies: cart -> mail -> cart");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "  mail: { with: { limit: 0 } }",
        "  mail: { parameters: { limit: 0 } }",
        "  mail: { checks: { ok: { healthy: value >= 0 } } }",
        "  mail: { checks: { ok: { query: 'ok{app=\"cart\"}', healthy: value == 1 } } }",
        "  mail: { enabled: false }",
        "override: { mail/ok: { healthy: value >= 0 } }",
        "override: { mail/ok: ~ }",
        "override: { mail: ~ }"
      })
  void changes_toOneMember_leaveTheOthersAlone(String change) {
    Cluster rules = rules("", change + "\n");
    shop.failing.add("mail");
    assertThat(rules.evaluate(shop).rating()).isEqualTo(HEALTHY);

    shop.failing.add("payment");
    assertThat(rules.evaluate(shop).rating()).isEqualTo(CRITICAL);
  }

  @Test
  void written_withItsOwnChecks_joinsTheMemberAndNeverSeemsToRecover() {
    Cluster first =
        rules(
                "",
                "  mail: { checks: { own: { query: 'ok{app=\"cart\"}', healthy: value == 1 } } }\n")
            .discover(shop);
    assertThat(first.component("mail").orElseThrow().checks())
        .map(Check::id)
        .containsExactly("own", "ok");

    shop.services.remove("mail");
    assertUnknown(first.discover(shop), "no longer found as a member of 'services'");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "paymnet: { labels: { team: a } } | add to a member 'paymnet', but no family has found it; did you mean 'payment'?",
        "edge: { depends-on: search, checks: {} } | depend on 'search', but no family has found",
        "pair: { members: [search, index] } | depend on 'search'"
      })
  void written_namesAMissingMember_isUnknown(String component, String message) {
    assertUnknown(rules("", "  " + component + "\n").discover(shop), message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "a: { each: { query: x } } | 'each' needs the key 'label'",
        "a: { each: { query: x, label: a, at-least: 2001 } } | 'at-least' must be a whole number from 0 to 2000",
        "a: { each: { query: x, label: a, labels: severity } } | is built in",
        "a: { each: { query: 'x{a=`${name}`}', label: a } } | cannot use ${name}",
        "a: { each: { query: x, label: a }, calls: { query: x, from: a, to: a } } | two different labels",
        "a: { calls: { query: x, from: a, to: b } } | 'calls' needs 'each'",
        "a: { depends-on: Order_Service } | lower-case letters",
        "a: {}\\noverride: { cluster: { title: x } } | there is no component 'cluster'",
        "a: { depends-on: services } | 'services' is a family",
        "mail: { checks: { okk: { healthy: value == 1 } } } | did you mean 'ok'?",
        "mail: { with: { limits: 1 } } | does not declare the parameter 'limits'",
        "mail: { depends-on: cart }\\n  cart: { depends-on: mail } | circular dependencies"
      })
  void load_mistake_isRefusedWithItsPosition(String component, String message) {
    assertThatThrownBy(() -> rules("", "  " + component.replace("\\n", "\n") + "\n"))
        .isInstanceOf(RuleFilesException.class)
        .hasMessageContaining("shop.yaml:1")
        .hasMessageContaining(message);
  }

  @Test
  void discover_savedSamples_findsMembersLabelsAndCalls() {
    Cluster rules =
        rules(
            ", labels: team",
            """
            where: { env: prod }
            override:
              services:
                each: { query: deployed > 0 }
                calls: { query: 'sum by (client, server) (rate(calls_total[5m]))' }
                where: { app: "${name}" }
            """);
    String samples =
        """
        deployed{app="a",team="red",env="prod"} 2
        deployed{app="b",env="prod"} 1
        deployed{app="scaled-down",env="prod"} 0
        deployed{app="elsewhere",env="test"} 1
        calls_total{client="a",server="b",env="prod"} 7
        ok{app="a",env="prod"} 1
        ok{app="b",env="prod"} 1
        """;

    ClusterStatus status = rules.evaluate(RecordedSamples.of(SampleText.parse(samples), shop.now));

    assertThat(status.rating()).isEqualTo(HEALTHY);
    assertThat(ids(status.cluster())).containsExactly("services", "a", "b");
    assertThat(status.cluster().labelsOf("a")).isEqualTo(Map.of("team", "red"));
    assertThat(edges(status.cluster(), "a")).containsExactly(new Dependency("b", Impact.maybe()));
  }

  @Test
  void timeline_membersComeAndGo_ratesEachWhileItExists() {
    List<Set<String>> steps =
        List.of(Set.of("old"), Set.of("old", "new"), Set.of("new"), Set.of("new"));
    Duration step = Duration.ofMinutes(1);
    Timeline timeline =
        Timeline.discovering(
            rules(),
            queries ->
                IntStream.range(0, steps.size())
                    .mapToObj(i -> {
                      Shop then = new Shop(steps.get(i).toArray(String[]::new));
                      then.failing.add("old");
                      then.now = then.now.plus(step.multipliedBy(i));
                      return then.fetch(queries);
                    }),
            step);

    assertThat(timeline.incidents(Subject.component("new"))).isEmpty();
    assertThat(timeline.time(Subject.component("old"), CRITICAL)).isEqualTo(step.multipliedBy(2));
    assertThat(timeline.incidents(Subject.component("old")))
        .singleElement()
        .matches(one -> !one.isOver());
  }

  @Test
  void toolsOnFiles_family_seeItsMembers(@TempDir Path path) {
    new RuleFolder(path)
        .write(
            "cluster.yaml",
            RULES.formatted("").replace("calls_total", "calls_total or old_total")
                + "  mail: { labels: { team: post } }\n")
        .write(
            "tests/shop.yaml",
            """
            panopticon-tests: 1
            rules: ../cluster.yaml
            samples: |
              deployed{app="mail"} 1
              ok{app="mail"} 1
            answer: { calls_total or old_total: 'x{client="web",server="mail"} 1' }
            tests:
              works: { expect: { cluster: healthy } }
              fails: { set: { 'ok{app="mail"}': 0 }, expect: { mail: critical } }
            """);
    shop.calls.add(List.of("cart", "mail"));

    assertThat(RuleTests.load(path).run()).hasSize(2).allMatch(TestResult::isPassed);
    assertThat(RuleFiles.explain(path.resolve("cluster.yaml"), Map.of(), shop).text())
        .contains("ok{app=\"payment\"}", "team: post", "mail: maybe", "services: 3 members");
  }
}
