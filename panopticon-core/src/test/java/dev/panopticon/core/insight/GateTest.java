package dev.panopticon.core.insight;

import static dev.panopticon.core.insight.WhatIfGiven.check;
import static dev.panopticon.core.insight.WhatIfGiven.component;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.panopticon.core.check.Bands;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Condition;
import dev.panopticon.core.check.Question;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.Discovery;
import dev.panopticon.core.cluster.Impact;
import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Rung;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.testing.TestSize;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Gates in front of a simulated server that scrapes three members every 15 seconds. */
class GateTest {
  private static final long SECOND = 1_000;
  private static final long INTERVAL = 15 * SECOND;
  private static final List<String> NODES = List.of("n1", "n2", "n3");
  private static final Duration TEN_MINUTES = Duration.ofMinutes(10);
  private static final Cluster STORE = store("up");

  private final Server server = new Server();

  private static Cluster store(String query) {
    return Cluster.of("store", component("db", check("up", query, 3, 1)).build());
  }

  /** Times are milliseconds since the start of the test. */
  private static final class Server implements SampleSource, GateClock {
    private final Map<String, LongPredicate> down = new HashMap<>();
    private final Map<String, Long> lastScrape = new HashMap<>();
    private LongPredicate isSilent = time -> false;
    private LongUnaryOperator shownTime = time -> time;
    private Instant start = Instant.parse("2031-05-06T07:00:00Z");
    private long now;

    @Override
    public long nanos() {
      return now * 1_000_000;
    }

    @Override
    public boolean sleep(Duration span) {
      now += span.toMillis();
      return true;
    }

    @Override
    public Snapshot fetch(Collection<Query> queries) {
      Map<Query, Answer> answers = new LinkedHashMap<>();
      long at = shownTime.applyAsLong(now);
      queries.forEach(query ->
          answers.put(
              query, isSilent.test(now) ? Answer.failed("no connection") : answer(query, at)));
      now += 10;
      return new Snapshot(start.plusMillis(at), answers);
    }

    private Answer answer(Query query, long at) {
      List<Sample> samples = new ArrayList<>();
      for (String node : NODES) {
        long until = Math.min(at, lastScrape.getOrDefault(node, at));
        long scraped = until - Math.floorMod(until - 4 * SECOND * NODES.indexOf(node), INTERVAL);
        Instant time = start.plusMillis(scraped);
        double value =
            query.text().startsWith("max by (job, instance) (timestamp(up")
                ? time.toEpochMilli() / 1e3
                : isDown(node, scraped) ? 0 : 1;
        samples.add(
            Sample.of(Labels.of(Map.of("instance", node + ":2379")), value)
                .at(query.isTimed() ? time : start.plusMillis(at)));
      }
      return Answer.of(samples);
    }

    boolean isDown(String node, long time) {
      return down.getOrDefault(node, never -> false).test(time);
    }

    Gate gate(Cluster cluster) {
      return Gate.of(cluster, this).withClock(this);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"n2", "n2:2379", "N2", "N2:9100", "n2.example.net"})
  void mayLose_oneOfThreeHealthyMembers_isAllowedAfterNewScrapes(String name) {
    Gate.Decision decision = server.gate(STORE).mayLose(name);

    decision.orThrow();
    assertThat(decision.rating()).isEqualTo(Rating.WARNING);
    assertThat(decision.reason())
        .startsWith(name + " may go down: store is healthy, and would be warning");
    assertThat(server.now).isGreaterThanOrEqualTo(INTERVAL);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          n7    | UNKNOWN  | n7 must stay up: no sample comes from 'n7'; the nodes are n1, n2, n3
          n1 n7 | UNKNOWN  | n1 and n7 must stay up: no sample comes from 'n7'
          ""    | UNKNOWN  | " must stay up: no sample comes from ''"
          n1 n2 | CRITICAL | n1 and n2 must stay up: store is healthy, and would be critical
          """)
  void mayLose_unknownOrTooManyNodes_isRefused(String names, Rating rating, String reason) {
    Gate.Decision decision = server.gate(STORE).mayLose(names.split(" "));

    assertThat(decision.isAllowed()).isFalse();
    assertThat(decision.rating()).isEqualTo(rating);
    assertThatThrownBy(decision::orThrow)
        .isInstanceOf(Gate.ClosedException.class)
        .hasMessageStartingWith(reason);
  }

  @ParameterizedTest
  @ValueSource(strings = {"up", "min_over_time(up[1s])"})
  void mayLose_rightAfterAnotherMemberWasStopped_isRefused(String query) {
    server.down.put("n1", time -> time > 0);
    server.now = 1;

    assertThat(server.gate(store(query)).mayLose("n2").reason())
        .startsWith("n2 must stay up: store is warning, and would be critical\nwithout n2:\n")
        .contains("n1");
  }

  @ParameterizedTest(name = "{1} is {2} and needs {3}, in {0}: {4}")
  @CsvSource({
    "db,     count(up == 1),              2,   2,  false",
    "db,     sum(up) or vector(0),        3,   3,  false",
    "quorum, count(up == 1),              2,   2,  false", // no host is known to be counted
    "db,     count(up == 1),              3,   2,  true", // one fewer is enough
    "db,     sum(up{role='leader'}),      1,   1,  true", // another node takes over
    "db,     sum(up{kind='partition'}),   12,  12, true", // more than there are nodes
    "db,     sum(rate(up[1m])),           2.5, 2,  true",
    "db,     max(up{kind='version'}),     2,   2,  true"
  })
  void mayLose_totalOfTheServer_isRefusedIfItMayCountTheNode(
      String component, String query, double value, int least, boolean isAllowed) {
    Voters one = new Voters(List.of(), 1, List.of(), Voters.hosts(1).silence());
    Check.Builder total =
        Check.builder(
            "total", Question.of(Query.of(query)), one, Bands.healthy(Condition.atLeast(least)));
    Check.Builder up = check("up", "up", 3, 1);
    Cluster cluster =
        component.equals("db")
            ? Cluster.of("store", component("db", up, total).build())
            : Cluster.of("store", component("db", up).build(), component(component, total).build());
    SampleSource source =
        queries -> {
          Snapshot all = server.fetch(queries);
          Map<Query, Answer> answers = new LinkedHashMap<>(all.answers());
          answers.replace(Query.of(query), Answer.of(Sample.of(Labels.none(), value)));
          return all.with(answers);
        };

    Gate.Decision decision = Gate.of(cluster, source).withClock(server).mayLose("n2");

    assertThat(decision.isAllowed()).as(decision.reason()).isEqualTo(isAllowed);
    if (!isAllowed) {
      assertThat(decision.rating()).isEqualTo(Rating.UNKNOWN);
      assertThat(decision.reason()).contains(component + "/total", "with counts-nodes");
    }
  }

  /** Each value is that of n1, n2 and n3: 2 is healthy, 1 a warning, 0 critical, and - silent. */
  @ParameterizedTest(name = "{1} with {2} in {0}: {3}")
  @CsvSource({
    "db,      worst,   2 1 1, false", // as Kafka while n1 catches up
    "db,      worst,   2 1 2, false", // the only witness is the node that would go
    "db,      any,     2 2 1, false",
    "db,      whole,   1 1 1, false", // as a yellow Elasticsearch
    "db,      capped,  2 2 0, false",
    "db,      capped,  2 2 -, false", // n3 is up, so its silence may hide a fault
    "db,      capped,  - - -, false",
    "db,      worst,   2 2 2, true",
    "db,      any,     2 2 0, true", // a lost instance
    "db,      any,     2 2 -, true",
    "db,      counted, 3 3 3, true",
    "hosts,   worst,   2 1 2, true",
    "hosts,   worst,   2 2 1, false",
    "proxy,   worst,   2 2 1, false",
    "edge,    worst,   2 2 1, false", // depends on the proxy
    "edge,    worst,   2 2 2, true",
    "reports, worst,   2 2 1, true" // has nothing to do with the node
  })
  void mayLose_checkIsFailing_isRefusedUnlessTheSimulationCoversIt(
      String where, String kind, String values, boolean isAllowed) {
    Voters voters =
        kind.equals("whole")
            ? new Voters(List.of(), 1, List.of(), Voters.hosts(1).silence())
            : Voters.hosts(3);
    Bands bands =
        Bands.healthy(Condition.atLeast(kind.equals("counted") ? 4 : 2))
            .withWarning(Condition.atLeast(1));
    Check.Builder copies = Check.builder("copies", "copies", voters, bands);
    switch (kind) {
      case "worst" -> copies.combine(Combination.worst());
      case "any" -> copies.combine(Combination.ladder(Rung.all(), Rung.any()));
      case "capped" -> copies.atMost(Rating.WARNING);
      case "counted" -> copies.countsNodes("value");
      default -> {}
    }
    Map<String, Component.Builder> components = new LinkedHashMap<>();
    components.put("db", component("db", check("up", "up", 3, 1)));
    components.put("hosts", component("hosts", check("up", "up", 3, 1)).machines());
    for (String id : List.of("edge", "proxy", "reports")) {
      components.put(id, component(id, check("alive", "alive", 1, 1)));
    }
    Objects.requireNonNull(components.get("edge")).dependsOn("proxy", Impact.soft());
    Objects.requireNonNull(components.get("proxy")).dependsOn("db", Impact.soft());
    Objects.requireNonNull(components.get(where)).check(copies.build());
    String prefix = where.equals("db") || where.equals("hosts") ? "n" : "other";
    List<Sample> samples = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      char value = values.charAt(2 * i);
      if (value != '-') {
        samples.add(Sample.of(Labels.none().with("instance", prefix + (i + 1)), value - '0'));
      }
    }
    SampleSource source =
        queries -> {
          Snapshot all = server.fetch(queries);
          Map<Query, Answer> answers = new LinkedHashMap<>(all.answers());
          answers.replace(Query.of("copies"), Answer.of(samples));
          answers.replace(
              Query.of("alive"), Answer.of(Sample.of(Labels.none().with("instance", "lb"), 1)));
          return all.with(answers);
        };
    Cluster cluster =
        Cluster.of("store", components.values().stream().map(Component.Builder::build).toList());

    Gate.Decision decision = Gate.of(cluster, source).withClock(server).mayLose("n2");

    assertThat(decision.isAllowed()).as(decision.reason()).isEqualTo(isAllowed);
    if (!isAllowed) {
      assertThat(decision.rating()).isEqualTo(Rating.UNKNOWN);
      assertThat(decision.reason()).contains("cannot be simulated: " + where + "/copies\n");
    }
  }

  @ParameterizedTest
  @CsvSource({"false, true", "true, false"})
  void mayLose_cappedCheckMissesOnlyTheLostMember_isAllowedUnlessItsAnswerIsPartial(
      boolean isPartial, boolean isAllowed) {
    server.down.put("n1", time -> true);
    Component db =
        component("db", check("up", "up", 3, 1))
            .check(check("lag", "lag", 3, 1).atMost(Rating.WARNING).build())
            .build();
    List<Sample> others =
        List.of(
            Sample.of(Labels.none().with("instance", "n2"), 1),
            Sample.of(Labels.none().with("instance", "n3"), 1));
    SampleSource source =
        queries -> {
          Snapshot all = server.fetch(queries);
          Map<Query, Answer> answers = new LinkedHashMap<>(all.answers());
          answers.replace(Query.of("lag"), new Answer.Samples(others, List.of(), isPartial));
          return all.with(answers);
        };

    Gate.Decision decision =
        Gate.of(Cluster.of("store", db), source).withClock(server).mayLose("n1");

    assertThat(decision.isAllowed()).as(decision.reason()).isEqualTo(isAllowed);
  }

  @Test
  void mayLose_theMemberThatIsDownAlready_isAllowed() {
    server.down.put("n1", time -> true);

    assertThat(server.gate(STORE).mayLose("n1").isAllowed()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"0, a query failed: no connection", "5000, scrapes are not known: no connection"})
  void mayLose_sourceFails_isRefused(long from, String reason) {
    server.isSilent = time -> time >= from;

    Gate.Decision decision = server.gate(STORE).mayLose("n2");

    assertThat(decision.isAllowed()).isFalse();
    assertThat(decision.reason()).contains(reason);
  }

  @Test
  void mayLose_unknownComponentThatIsCapped_isRefused() {
    Cluster cluster =
        Cluster.of(
            "store",
            component("db", check("up", "up", 3, 1)).build(),
            component("backup", check("age", "age", 9, 0).countsNodes("value"))
                .atMost(Rating.WARNING)
                .build());
    SampleSource partial =
        queries -> {
          Snapshot all = server.fetch(queries);
          Map<Query, Answer> answers = new LinkedHashMap<>(all.answers());
          answers.replace(Query.of("age"), new Answer.Samples(List.of(), List.of(), true));
          return all.with(answers);
        };

    assertThat(Gate.of(cluster, partial).withClock(server).mayLose("n2").reason())
        .startsWith("n2 must stay up: the health of backup is unknown");
  }

  @ParameterizedTest
  @ValueSource(strings = {"up", "min_over_time(up[1s])"})
  void gate_targetThatIsScrapedNoMore_staysClosed(String query) {
    server.lastScrape.put("n3", 0L);
    Gate gate = server.gate(store(query));

    assertThat(gate.mayLose("n2").reason())
        .isEqualTo(
            "n2 must stay up: after 2m, there is no new scrape of {instance=\"n3:2379\"}"
                + " (last at 2031-05-06T06:59:53Z)");
    assertThatThrownBy(() -> gate.awaitHealthy(TEN_MINUTES))
        .hasMessageStartingWith("after 10m, store looks healthy, but there is no new scrape of");
  }

  @Test
  void gate_sourceWhoseTimeStandsStill_staysClosed() {
    server.shownTime = time -> 0;
    Gate gate = server.gate(STORE).withStableFor(Duration.ZERO);

    assertThat(gate.mayLose("n2").isAllowed()).isFalse();
    assertThatThrownBy(() -> gate.awaitHealthy(TEN_MINUTES))
        .isInstanceOf(Gate.ClosedException.class);
  }

  @Test
  void mayLose_sourceThatLearnsTheTimeOfItsServerLate_ignoresEarlierScrapes() {
    server.now = 60 * SECOND;
    server.shownTime = time -> time < 61 * SECOND ? time - 40 * SECOND : time;
    server.down.put("n1", time -> time > 60 * SECOND);

    assertThat(server.gate(STORE).mayLose("n2").rating()).isEqualTo(Rating.CRITICAL);
  }

  @Test
  void awaitHealthy_memberThatFailsAgain_startsTheStableTimeAgain() {
    server.down.put("n1", time -> time > 0 && (time < 50 * SECOND || time / SECOND == 75));

    assertThat(server.gate(STORE).awaitHealthy(TEN_MINUTES).rating()).isEqualTo(Rating.HEALTHY);
    assertThat(server.now).isGreaterThanOrEqualTo((90 + 30) * SECOND);
  }

  @Test
  void awaitHealthy_sourceFailsMeanwhile_startsTheStableTimeAgain() {
    server.isSilent = time -> time > 40 * SECOND && time < 45 * SECOND;

    server.gate(STORE).awaitHealthy(TEN_MINUTES);

    assertThat(server.now).isGreaterThanOrEqualTo((45 + 30) * SECOND);
  }

  @Test
  void awaitHealthy_memberStaysDown_throwsWithTheExplanation() {
    server.down.put("n1", time -> time > 0);

    assertThatThrownBy(() -> server.gate(STORE).awaitHealthy(TEN_MINUTES))
        .isInstanceOfSatisfying(
            Gate.ClosedException.class,
            closed -> assertThat(closed.rating()).isEqualTo(Rating.WARNING))
        .hasMessageStartingWith("after 10m, store is warning\n")
        .hasMessageContaining("root cause: db");
  }

  /** A family whose only member is the store's database. */
  private record Family(List<Component> components) implements Discovery {
    @Override
    public Set<Query> queries() {
      return Set.of();
    }

    @Override
    public Map<String, List<String>> members() {
      return Map.of();
    }

    @Override
    public List<String> problems() {
      return List.of();
    }

    @Override
    public Discovery refresh(SampleSource source, Discovery previous) {
      return new Family(STORE.components());
    }
  }

  @Test
  void gate_clusterWithAFamily_discoversItsMembersFirst() {
    Gate gate = server.gate(STORE.withDiscovery(new Family(List.of())));

    assertThat(gate.mayLose("n1").isAllowed()).isTrue();
    assertThat(gate.mayLose("n1", "n2").rating()).isEqualTo(Rating.CRITICAL);
    assertThat(gate.awaitHealthy(TEN_MINUTES).component("db")).isPresent();
  }

  @Test
  void gate_interrupted_staysClosedAndKeepsTheFlag() {
    Gate gate = Gate.of(STORE, server);
    Thread.currentThread().interrupt();
    try {
      assertThat(gate.mayLose("n2").reason()).startsWith("n2 must stay up: when interrupted");
      assertThatThrownBy(() -> gate.awaitHealthy(TEN_MINUTES))
          .hasMessageStartingWith("when interrupted");
    } finally {
      assertThat(Thread.interrupted()).isTrue();
    }
  }

  @Test
  void gate_wrongArguments_areRejected() {
    Gate gate = server.gate(STORE);

    assertThatIllegalArgumentException().isThrownBy(gate::mayLose);
    assertThatIllegalArgumentException().isThrownBy(() -> gate.withMaxWait(Duration.ZERO));
    assertThatIllegalArgumentException().isThrownBy(() -> gate.withStableFor(Duration.ofDays(-1)));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> gate.awaitHealthy(Duration.ofSeconds(30)));
  }

  /** The restart returns at once, and the member goes down up to 20 seconds later. */
  @Test
  void rollingRestart_withAnyTimingAndClock_neverHasTwoMembersDown() {
    Random random = new Random(Long.getLong("seed", 37));
    for (int run = 0; run < TestSize.of(100); run++) {
      Server one = new Server();
      one.start = one.start.minus(Duration.ofDays(random.nextInt(5_000)));
      one.now = random.nextLong(INTERVAL);
      Gate gate = one.gate(STORE);
      long back = 0;
      for (String node : NODES) {
        gate.mayLose(node).orThrow();
        assertThat(one.now).as("run %d, %s", run, node).isGreaterThanOrEqualTo(back);
        long from = one.now + random.nextLong(20 * SECOND);
        long until = from + random.nextLong(120 * SECOND);
        one.down.put(node, time -> time >= from && time < until);
        back = until;
        gate.awaitHealthy(TEN_MINUTES);
      }
    }
  }
}
