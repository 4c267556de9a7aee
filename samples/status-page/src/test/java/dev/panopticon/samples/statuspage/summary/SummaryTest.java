package dev.panopticon.samples.statuspage.summary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.About;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.insight.FaultTolerance;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.StatusTracker;
import dev.panopticon.core.watch.TrackerState;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.samples.statuspage.SimulatedShop;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SummaryTest {
  private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");
  private static final String PLATFORM =
      """
      panopticon: 1
      cluster: platform
      title: Platform
      by: []
      components:
        db:
          title: Orders DB
          checks: { c: { title: Primary, fault: has no primary, query: db, healthy: value == 1 } }
        cache:
          title: Cache
          checks: { c: { title: Fill, query: cache, healthy: value == 1, warning: value == 2 } }
        checkout: { title: Checkout, depends-on: { db: hard, cache: soft } }
        search:
          title: Search
          checks: { c: { title: Index, fault: has no index, query: search, healthy: value == 1 } }
        reports: { title: Reports, at-most: warning, depends-on: [search] }
      """;

  private static Summary lab(String faults) throws IOException {
    Cluster cluster =
        RuleFiles.load(Path.of("../../rules/swarm-cluster.yaml"), Map.of())
            .withAbout(About.titled("Shop"));
    StatusTracker tracker = StatusTracker.create();
    Round round = null;
    Instant at = NOON;
    for (String fault : faults.split(" ")) {
      at = at.plusSeconds(60);
      Map<Query, Answer> answers =
          fault.equals("down")
              ? cluster.queries().stream()
                  .collect(Collectors.toMap(query -> query, query -> Answer.failed("refused")))
              : RecordedSamples.read(Path.of("../lab", fault), at)
                  .fetch(cluster.queries())
                  .answers();
      round = tracker.track(cluster, new Snapshot(at, answers)).orElseThrow();
    }
    return new Summary(round, "Prometheus");
  }

  private static Answer answer(String word) {
    return switch (word) {
      case "failed" -> Answer.failed("timed out");
      case "wrong" -> Answer.wrongQuery("parse error");
      case "limit" -> Answer.rejected("too many samples");
      case "none" -> Answer.noData("no series");
      default -> Answer.of(Sample.of(Labels.of("m"), Double.parseDouble(word)));
    };
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1      | 1      | 1      | Platform works
          1      | 2      | 1      | Platform works, but Cache has a warning (Fill)
          1      | 0      | 1      | Platform still runs, but Cache is critical (Fill)
          0      | 1      | 1      | Platform is partly down: Orders DB has no primary
          1      | 1      | 0      | Platform is partly down: Search has no index
          0      | 2      | 0      | Platform is down: Orders DB has no primary, and 2 more faults
          failed | 0      | 1      | Can’t tell whether Platform works: Cache is critical (Fill), and 1 more fault
          failed | 1      | 1      | Can’t tell whether Platform works: Prometheus leaves queries unanswered
          limit  | 1      | 1      | Can’t tell whether Platform works: Prometheus refuses a query of Orders DB
          wrong  | 1      | 1      | Can’t tell whether Platform works: a query of Orders DB is rejected
          failed | failed | failed | Can’t tell whether Platform works: Prometheus doesn’t answer
          none   | none   | none   | Can’t tell whether Platform works: Prometheus has no data on it
          """)
  void headline_tellsWhetherUsersNotice(
      String db, String cache, String search, String headline, @TempDir Path folder)
      throws IOException {
    Cluster cluster =
        RuleFiles.load(Files.writeString(folder.resolve("platform.yaml"), PLATFORM), Map.of());
    Snapshot snapshot =
        new Snapshot(
            NOON,
            Map.of(
                Query.of("db"),
                answer(db),
                Query.of("cache"),
                answer(cache),
                Query.of("search"),
                answer(search)));
    Round round = TrackerState.empty().step(cluster, snapshot).orElseThrow();

    assertThat(Headline.of(new Summary(round, "Prometheus")).text()).isEqualTo(headline);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 1     | shop still runs, but db has no primary | web serves its requests.
          0 2     | shop is critical: db has no primary    | ''
          1 1 0 0 1 0 | shop is down: db is recovering     | Users are affected: web fails requests. db passes its checks again, but what failed with it has not recovered yet.
          """)
  void headline_withAGuessedDependency_dependsOnWhatUsersGet(
      String values, String headline, String detail, @TempDir Path folder) throws IOException {
    String rules =
        """
        panopticon: 1
        cluster: shop
        by: []
        components:
          db: { checks: { c: { fault: has no primary, query: db, healthy: value == 1 } } }
          pooler: { depends-on: { db: soft } }
          web:
            depends-on: { db: maybe, pooler: soft }
            checks:
              c: { fault: fails requests, query: web, symptom: true, idle: value == 2, healthy: value == 1, recover-for: 1m }
        """;
    Cluster cluster =
        RuleFiles.load(Files.writeString(folder.resolve("shop.yaml"), rules), Map.of());
    StatusTracker tracker = StatusTracker.create();
    String[] words = values.split(" ", -1);
    Round round = null;
    for (int i = 0; i < words.length; i += 2) {
      Map<Query, Answer> answers =
          Map.of(Query.of("db"), answer(words[i]), Query.of("web"), answer(words[i + 1]));
      round = tracker.track(cluster, new Snapshot(NOON.plusSeconds(i), answers)).orElseThrow();
    }
    Summary summary = new Summary(round, "Prometheus");

    assertThat(Headline.of(summary).text()).isEqualTo(headline);
    assertThat(Headline.detail(summary, Optional.empty())).isEqualTo(detail);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          db 1   | Shop is down, and Orders DB has no primary    | 100 % of the requests to web fail.
          db 0.3 | Shop is failing, and Orders DB has no primary | 30 % of the requests to web fail.
          db slow | Shop is failing, and Orders DB has no primary | Users are affected: Web shop is slow (3 s, above the limit of 1 s).
          0.3    | Shop is failing: Web shop fails requests             | Web shop fails requests (30 %, above the limit of 5 %); the checks of db and backup do not explain this, so its cause may not be measured.
          """)
  void headline_saysDownOnlyIfNothingIsServed_andEachThingOnce(
      String faults, String headline, String detail, @TempDir Path folder) throws IOException {
    try (SimulatedShop shop = new SimulatedShop(folder, NOON, Duration.ofMinutes(5))) {
      Summary summary = shop.play(faults);

      assertThat(Headline.of(summary).text()).isEqualTo(headline);
      assertThat(Headline.detail(summary, Optional.empty())).isEqualTo(detail);
    }
  }

  @Test
  void headline_namesAFaultThatLasts_beforeOneThatRecovers() {
    String rules =
        """
        panopticon: 1
        cluster: cluster
        by: []
        components:
          db: { checks: { c: { query: db, healthy: value == 1 } } }
          web:
            depends-on: { db: maybe }
            checks: { c: { query: db, symptom: true, healthy: value == 1, recover-for: 1m } }
          mail: { checks: { c: { fault: sends nothing, query: mail, healthy: value == 1 } } }
        """;
    Cluster cluster = RuleFiles.parse("cluster.yaml", rules, Map.of());
    StatusTracker tracker = StatusTracker.create();
    Round round = null;
    for (int second : new int[] {0, 15, 3_585, 3_600, 3_615}) {
      Map<Query, Answer> answers =
          Map.of(
              Query.of("db"),
              answer(second == 3_600 ? "0" : "1"),
              Query.of("mail"),
              answer(second > 0 ? "0" : "1"));
      round = tracker.track(cluster, new Snapshot(NOON.plusSeconds(second), answers)).orElseThrow();
    }

    assertThat(round.status().causes().get(0).id()).isEqualTo("db");
    assertThat(Headline.of(new Summary(round, "Prometheus").openFirst(cause -> true)).text())
        .startsWith("The cluster is ")
        .endsWith(": mail sends nothing, and 1 more fault");
  }

  @Test
  void detail_endsWithWhatChanged(@TempDir Path folder) throws IOException {
    try (SimulatedShop shop = new SimulatedShop(folder, NOON, Duration.ofMinutes(5))) {
      shop.play("");
      shop.release("db", "1", "2");

      assertThat(Headline.detail(shop.play("db 0.3"), Optional.empty()))
          .isEqualTo("30 % of the requests to web fail. db was updated from 1 to 2, 40 s earlier.");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          healthy           | Shop works | The loss of one node can be critical.
          node-crashed      | Shop is down: node3 is gone | Nothing on node3 answers; node1 and node2 do.
          node-silent       | Shop works, but 1 of 3 instances of Hosts can’t be reached | No answer from 1 of 3 instances of Hosts; one more loss is critical.
          healthy down down | No news of Shop for 1 min: Prometheus doesn’t answer | It worked until then.
          leader-lost down  | No news of Shop: Prometheus doesn’t answer | It was critical until then.
          """)
  void headline_ofTheLab_hasItsDetail(String faults, String headline, String detail)
      throws IOException {
    Summary summary = lab(faults);

    assertThat(Headline.of(summary).text()).isEqualTo(headline);
    assertThat(Headline.detail(summary, Optional.of(FaultTolerance.of(summary.status()))))
        .isEqualTo(detail);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          healthy                     | weave-net    | 2 checks pass.
          healthy                     | docker       | Needs Hosts.
          node-crashed                | glusterfs    | 2 of 3 instances. One more loss is critical.
          node-crashed                | application  | Stops without Weave Net.
          node-crashed                | docker-swarm | Needs Consul and Docker.
          leader-lost                 | consul       | Raft leader: 0 of 3 healthy, 2 needed.
          leader-lost                 | weave-net    | Keeps running without Consul.
          memory-low                  | host         | Available memory: 3 % on node3, 15 % needed.
          healthy load-high load-high | host         | 15-minute load per core: 1.4 processes on node1, the limit is 1 process, for 1 min. A warning from 2 min.
          healthy down down           | host         | No data for 1 min. Last known: healthy.
          down                        | host         | No data.
          """)
  void row_saysTheStateOfItsComponent(String faults, String id, String sentence)
      throws IOException {
    Summary summary = lab(faults);

    assertThat(ComponentText.sentence(summary, summary.status().component(id).orElseThrow()))
        .isEqualTo(sentence);
  }

  @Test
  void rules_withoutAnEnabledCheck_doNotBlameTheSource() {
    String rules =
        """
        panopticon: 1
        cluster: shop
        components:
          web: { jobs: web, voters: 1 }
        override:
          web/up: { enabled: false }
        """;
    Cluster cluster = RuleFiles.parse("shop.yaml", rules, Map.of());
    Summary summary =
        Summary.withoutHistory(
            cluster.evaluate(new Snapshot(Instant.EPOCH, Map.of())), "Prometheus");

    assertThat(Headline.of(summary).text())
        .isEqualTo("Can’t tell whether shop works: nothing is checked");
    assertThat(summary.detail(summary.causes().get(0)))
        .isEqualTo("The rules have no enabled check.");
    assertThat(summary.causes().get(0).sentence())
        .isEqualTo("Nothing is checked: the rules have no enabled check.");
  }

  @Test
  void order_isTheWorstFirst_andHealthyOnesByTitle() throws IOException {
    assertThat(lab("leader-lost").order())
        .containsExactly(
            "consul", "docker-swarm", "weave-net", "application", "docker", "glusterfs", "host");
  }

  @ParameterizedTest
  @CsvSource({"node-crashed, CRITICAL", "healthy node-silent, WARNING"})
  void nodes_blameOnlyTheOneThatIsSilent(String faults, Rating rating) throws IOException {
    Nodes nodes = new Nodes(lab(faults));

    assertThat(nodes.ratings())
        .isEqualTo(Map.of("node1", Rating.HEALTHY, "node2", Rating.HEALTHY, "node3", rating));
    assertThat(nodes.of("host").get("node3").isSilent()).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          First: `a b`. Writes fail.                    | a b   | ''                      | Writes fail.
          First: `ls . A`, then start it. Writes fail.  | ls . A | Then start it.         | Writes fail.
          First: run `a`, and compare v1.2 with it.     | a     | Then compare v1.2 with it. | ''
          First: `top` shows the load. It is slow.      | top   | … shows the load.       | It is slow.
          First: back up, then `wipe`. It is full.      | ''    | Back up, then `wipe`.   | It is full.
          First: `a`. Then call Ann.                    | a     | Then call Ann.          | ''
          Call Ann. Then wait.                          | ''    | Call Ann. Then wait.    | ''
          First: `unclosed                              | ''    | `unclosed               | ''
          """)
  void runbook_isSplitIntoItsSteps(
      String runbook, String command, String then, String consequence) {
    assertThat(Advice.parse(runbook, "")).isEqualTo(new Advice(command, then, consequence, ""));
  }

  @ParameterizedTest
  @CsvSource({
    "node-3.example.org, ssh node-3.example.org uptime",
    "a;b, ''",
    "-v, ''",
    "$(a), ''",
    "a b, ''"
  })
  void command_withANameThatIsNoPlainWord_isLeftOut(String node, String command) {
    assertThat(Advice.run("ssh ", node, " uptime", "").command()).isEqualTo(command);
  }
}
