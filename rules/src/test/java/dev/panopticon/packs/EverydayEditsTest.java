package dev.panopticon.packs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.StatusTracker;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.live.LiveCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the keys {@code pages} and {@code except} of a component. */
class EverydayEditsTest {
  private static final String START = "panopticon: 1\ncluster: site\n";

  private static final String HOSTS =
      START
          + """
          ignored-jobs: []
          warn-unrated-jobs: paging
          components:
            hosts:
              extends: classpath:linux-host.yaml
              with: { hosts: 3 }
              voters: %s
              %s
          """;

  private static final String DISKS =
      """
      up{job="node",instance="db1:9100"} 1
      up{job="node",instance="db10:9100"} 1
      node_filesystem_avail_bytes{job="node",instance="db1:9100",mountpoint="/"} 5e9
      node_filesystem_avail_bytes{job="node",instance="db10:9100",mountpoint="/"} 5e9
      node_filesystem_avail_bytes{job="node",instance="db10:9100",mountpoint="/data"} 0
      """;

  private static final String DOWN = "up{job=\"node\",instance=\"db3:9100\"} 0\n";

  @TempDir private Path folder;

  private static Cluster load(String text) {
    return RuleFiles.parse("site.yaml", text, Map.of());
  }

  private static SampleSource samples(String text, int poll) {
    return RecordedSamples.of(
        SampleText.parse(text), Instant.parse("2026-01-01T00:00:00Z").plusSeconds(30L * poll));
  }

  private static Rating rating(ClusterStatus status, String check) {
    return status.component("hosts").orElseThrow().checks().stream()
        .filter(one -> one.check().id().equals(check))
        .findFirst()
        .orElseThrow()
        .rating();
  }

  @ParameterizedTest(name = "{0}, except: {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          { at-least: hosts } | { instance: db3 }                                    | HEALTHY | CRITICAL
          hosts               | { instance: "db3:9100" }                             | HEALTHY | CRITICAL
          [db1, db10, db3]    | { host: db3 }                                        | HEALTHY | CRITICAL
          hosts               | { instance: [db1, db3] }                             | HEALTHY | CRITICAL
          hosts               | { instance: [db10, db3] }                            | HEALTHY | HEALTHY
          hosts               | { mountpoint: /data }                                | WARNING | WARNING
          hosts               | { mountpoint: /dat. }                                | WARNING | CRITICAL
          hosts               | [{ instance: db3 }, { mountpoint: [/data, /other] }] | HEALTHY | HEALTHY
          4                   | { instance: [db3, "db3:9100"] }                      | WARNING | CRITICAL
          """)
  void except_leavesOutOnlyWhatItNames(String voters, String except, Rating up, Rating space) {
    ClusterStatus status =
        load(HOSTS.formatted(voters, "except: " + except)).evaluate(samples(DISKS + DOWN, 0));

    assertThat(List.of(rating(status, "up"), rating(status, "space-left")))
        .containsExactly(up, space);
    assertThat(status.unmeasured()).doesNotContain("no rule rates");
    assertThat(status.component("unrated-jobs").orElseThrow().checks()).isEmpty();
  }

  @ParameterizedTest(name = "voters: {0}, except {1}, up: {2}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          3            | c      | a1 b1 c0    | HEALTHY
          3            | c      | a1 b1       | WARNING
          3            | typo   | a1 b1       | WARNING
          [a, b, c]    | c      | a1 b1       | HEALTHY
          3            | c      | a1 b0 c0    | CRITICAL
          3            | [b, c] | a1 b0 c0    | CRITICAL
          4            | d      | a1 b1 c1 d0 | HEALTHY
          4            | d      | a1 b1 c0 d0 | CRITICAL
          [a, b, c, d] | d      | a1 b1 c0    | CRITICAL
          any          | d      | a1 b1 c0 d0 | CRITICAL
          1            | a      | a1          | CRITICAL
          """)
  void except_hidesNoVanishedInstance_andNoLostQuorum(
      String voters, String except, String up, Rating expected) {
    Cluster cluster =
        load(
            START
                + "components: { db: { jobs: db, voters: %s, except: { instance: %s } } }"
                    .formatted(voters, except));
    String scraped = up.replaceAll("(\\w)(\\d) ?", "up{job=\"db\",instance=\"$1:80\"} $2\n");

    assertThat(cluster.evaluate(samples(scraped, 0)).rating()).isEqualTo(expected);
  }

  @Test
  void except_ofACheck_addsToThatOfItsComponent() {
    String lines =
        "except: { instance: db3 }\noverride: { hosts/space-left: { except: { mountpoint: /data } } }";

    assertThat(
            rating(
                load(HOSTS.formatted("hosts", lines)).evaluate(samples(DISKS + DOWN, 0)),
                "space-left"))
        .isEqualTo(Rating.HEALTHY);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          [{}]                                 | takes a label and its values
          {}                                   | takes a label and its values
          /data                                | takes a label and its values
          { instance: db1, mountpoint: /data } | a combination of labels
          { mountpoint: "" }                   | every series without the label
          """)
  void except_thatCouldHideMoreThanMeant_isRefused(String except, String message) {
    assertThatThrownBy(() -> load(HOSTS.formatted("[a, b]", "except: " + except)))
        .hasMessageContaining(message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          except: { code: "500" }                                        | which requests failed
          except: [{ handler: /a }, { status: [502, 503] }]              | which requests failed
          checks: { errors: { except: { code: "500" } } }                | which requests failed
          except: { job: [shop, other] }                                 | own job
          checks: { latency: { pages: false } }                          | at-most: warning
          checks: { latency: { healthy: 2s } }                           |
          checks: { requests: { for: 10m } }                             |
          except: [{ job: load-test }, { handler: /a }, { instance: a }] |
          """)
  void editOfAService_hasAtMostOneProblem_atItsOwnLine(String edit, String message)
      throws IOException {
    String rules =
        """
        parameters: { requests_hold: 30s }
        components:
          shop:
            extends: classpath:http-service.yaml
            with: { http_job: shop, http_instances: 2 }
        """;
    Path file = Files.writeString(folder.resolve("site.yaml"), START + rules + edit.indent(4));

    assertThat(RuleFiles.lint(file, Map.of(), LocalDate.EPOCH))
        .hasSize(message == null ? 0 : 1)
        .allSatisfy(one -> assertThat(one).asString().contains("site.yaml:8:", message));
  }

  @ParameterizedTest
  @CsvSource({"any", "2", "'[db1, db10]'"})
  void except_ofAllInstances_countsEachAsLostOnce(String voters) {
    ClusterStatus status =
        load(HOSTS.formatted(voters, "except: { instance: [db1, db10] }"))
            .evaluate(samples(DISKS, 0));

    assertThat(rating(status, "up")).isEqualTo(Rating.CRITICAL);
    assertThat(status.explain()).contains("0 of 2").doesNotContain("of 3");
  }

  @Test
  void except_keepsTheTargetsThatAreComparedWithThePodsOfKubernetes() {
    Cluster cluster =
        load(
            START
                + """
                components:
                  agents:
                    extends: classpath:kubernetes-daemon-set.yaml
                    with: { daemon_sets: [agent], daemon_set_job: agent }
                    except: { instance: db3 }
                """);

    assertThat(cluster.components().get(0).checks())
        .filteredOn(one -> one.queries().get(0).text().contains("db3"))
        .map(Check::id)
        .containsExactly("up");
  }

  @Test
  void negationInWhere_isReportedOnce() throws IOException {
    assertThat(
            RuleFiles.lint(hosts("where: { mountpoint: \"!/data\" }"), Map.of(), LocalDate.EPOCH))
        .singleElement()
        .asString()
        .contains("except: { mountpoint: /data }");
  }

  @Test
  void except_ofAValueThatNoSeriesHas_isReported() throws IOException {
    SampleSource saved = samples(DISKS + DOWN, 0);
    SampleSource server =
        queries -> {
          Map<Query, Answer> answers = new HashMap<>();
          for (Query query : queries) {
            Query plain =
                Query.of(
                    query.text().replaceFirst("^group\\(last_over_time\\((.*)\\[1d]\\)\\)$", "$1"));
            answers.put(query, saved.fetch(List.of(plain)).answer(plain));
          }
          return new Snapshot(Instant.EPOCH, answers);
        };

    assertThat(
            LiveCheck.of(
                hosts("except: [{ instance: [db3, db4] }, { mountpoint: /data }]"),
                Map.of(),
                LocalDate.EPOCH,
                server))
        .filteredOn(one -> one.message().startsWith("no series of"))
        .singleElement()
        .asString()
        .contains("the instance 'db4'");
  }

  private Path hosts(String line) throws IOException {
    return Files.writeString(folder.resolve("site.yaml"), HOSTS.formatted("hosts", line));
  }

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          { jobs: shop }                                    | db       | db warning
          { jobs: shop, depends-on: { db: soft } }          | db       | db warning
          { jobs: shop, depends-on: [db] }                  | db       | db warning, shop critical
          { jobs: shop, depends-on: [db] }                  | db shop  | db warning, shop critical
          { jobs: shop, depends-on: [db], pages: false }    | db       | db warning
          { members: [db] }                                 | db       | db warning, shop critical
          """)
  void componentThatDoesNotPage_onlyWarns_butThoseThatNeedItPage(
      String shop, String down, String alerts) {
    Cluster cluster =
        load(START + "voters: 1\ncomponents:\n  db: { jobs: db, pages: false }\n  shop: " + shop);
    String healthy = "up{job=\"db\",instance=\"db\"} 1\nup{job=\"shop\",instance=\"shop\"} 1\n";

    assertThat(String.join(", ", alerts(cluster, healthy, down))).isEqualTo(alerts);
    assertThat(cluster.evaluate(samples(failing(healthy, down), 0)).ratingOf("db"))
        .isEqualTo(Rating.CRITICAL);
  }

  @ParameterizedTest
  @CsvSource({"wiki, docs, false", "shop, docs, true", "wiki shop, docs, true", "wiki, edge, true"})
  void probe_pagesOnlyForOtherAddressesOrTeams(String down, String team, boolean pages) {
    Cluster cluster =
        load(
            START
                + """
                components:
                  probes: { extends: classpath:blackbox.yaml, with: { probe_targets: 2 }, labels: { team: %s } }
                  wiki: { jobs: wiki, voters: 1, pages: false, behind: { probes: { instance: wiki } }, labels: { team: docs } }
                """
                    .formatted(team));
    String healthy =
        """
        up{job="wiki",instance="a"} 1
        up{job="blackbox",instance="b"} 1
        probe_success{job="blackbox",instance="wiki"} 1
        probe_success{job="blackbox",instance="shop"} 1
        probe_duration_seconds{job="blackbox",instance="wiki"} 0.1
        probe_duration_seconds{job="blackbox",instance="shop"} 0.1
        """;

    assertThat(alerts(cluster, healthy, down))
        .isNotEmpty()
        .filteredOn(one -> !one.endsWith("warning"))
        .isEqualTo(pages ? List.of("probes critical") : List.of());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''             | override: { cart: { pages: false } } | false | true
          'pages: false' | ''                                   | false | false
          'pages: false' | '  cart: { pages: true }'            | true  | false
          """)
  void pages_reachesTheMembersOfAFamily(String ofFamily, String rest, boolean cart, boolean web) {
    Cluster found =
        load(START
                + "components:\n  all: { each: { query: up, label: job }, jobs: '${name}', voters: 1, %s }\n%s"
                    .formatted(ofFamily, rest))
            .discover(samples("up{job=\"cart\"} 1\nup{job=\"web\"} 1", 0));

    assertThat(List.of("cart", "web"))
        .map(id -> found.component(id).orElseThrow().pages())
        .containsExactly(cart, web);
  }

  @Test
  void bothKeys_reachAnIncludedPack() {
    Cluster cluster =
        load(
            START
                + """
                include: [{ file: classpath:linux-host.yaml, as: hosts, with: { hosts: 3 } }]
                override: { hosts: { pages: false, except: { instance: db3 } } }
                """);

    assertThat(cluster.component("hosts").orElseThrow().pages()).isFalse();
    assertThat(rating(cluster.evaluate(samples(DISKS + DOWN, 0)), "up")).isEqualTo(Rating.HEALTHY);
  }

  private static String failing(String healthy, String instances) {
    return healthy.replaceAll("(\"(%s)\"}) 1".formatted(instances.replace(' ', '|')), "$1 0");
  }

  /** Returns all alerts of two outages, with a short recovery between them. */
  private static Set<String> alerts(Cluster cluster, String healthy, String down) {
    StatusTracker tracker = StatusTracker.create();
    Set<String> alerts = new TreeSet<>();
    for (int poll = 0; poll < 50; poll++) {
      boolean works = poll < 3 || poll == 15 || poll > 30;
      Snapshot snapshot =
          samples(works ? healthy : failing(healthy, down), poll).fetch(cluster.queries());
      tracker.track(cluster, snapshot).orElseThrow().incidentEvents().stream()
          .flatMap(event -> event.incident().alerts().stream())
          .forEach(one -> alerts.add(one.component() + " " + one.severity().word()));
    }
    return alerts;
  }
}
