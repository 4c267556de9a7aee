package dev.panopticon.samples.statuspage.pager;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.prometheus.internal.alerting.AlertmanagerApi;
import dev.panopticon.samples.statuspage.pager.PagerRule.Violation;
import dev.panopticon.samples.statuspage.pager.Shop.Rules;
import dev.panopticon.testing.TestSize;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Random sequences of faults, repairs, acknowledgements, maintenance, changed rules, restarts,
 * queries that time out and failing writes. {@code -Dsequences=100000} runs more of them, and
 * {@code -Dseed=N} others.
 */
class PagerSimulationTest {
  private static final int SEQUENCES = Integer.getInteger("sequences", TestSize.of(300));
  private static final long FIRST_SEED = Long.getLong("seed", 1);
  private static final int MAX_SHOWN = Integer.getInteger("shown", 5);

  /** Most sequences are played with the site or the draft, which reach the code for blame. */
  @ParameterizedTest
  @CsvSource({"SITE, 1", "DRAFT, 2", "PLAIN, 4"})
  void randomSequences_keepTheRule(Rules rules, int divisor) {
    List<Long> failing =
        LongStream.range(FIRST_SEED, FIRST_SEED + SEQUENCES / divisor)
            .parallel()
            .filter(seed -> play(rules, routing(seed), Events.random(rules, seed)).isPresent())
            .boxed()
            .toList();

    String shown =
        failing.stream()
            .limit(MAX_SHOWN)
            .flatMap(seed -> failure(rules, seed).stream())
            .collect(Collectors.joining("\n"));
    assertThat(failing).as("%s%nfailing seeds", shown).isEmpty();
  }

  @Test
  void lostInstance_ofAServiceThatFailsEntirely_keepsItsAcknowledgement() {
    String acknowledged = "release bad, settle, acknowledge web";
    String restarted = acknowledged + ", fail web node3";

    assertThat(play(Rules.SITE, Routing.DOCUMENTED, Events.of(restarted))).isEmpty();
    assertThat(Simulation.received(restarted))
        .hasSize(1)
        .isEqualTo(Simulation.received(acknowledged));
  }

  /** Kinds of sequences that are too rare for a short random run to find. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          maintenance excuses what was acknowledged | fail db node1, wait, acknowledge db, maintain node1, wait, disk low
          the same, with a restart                  | fail db node1, wait, acknowledge db, maintain node1, wait, page down, page up, disk low
          an acknowledged fault returns             | lose node1, wait, repair web node1, acknowledge web, wait, acknowledge db, lose node1
          acknowledged during a gap                 | fail db node3, settle, fail db node2, repair db node3, wait, prometheus down, repair db node2, wait, acknowledge db, lose node3
          acknowledged without its rule             | disk low, wait, prometheus down, rules cut-off, wait, acknowledge db, prometheus up, wait, lose node3
          a fault within maintenance ends           | lose node2, maintain db, settle, acknowledge db, fail db node3, wait, repair db node3, settle, settle, wait, disk low
          restart before a new fault is sent        | lose node2, settle, acknowledge db, alertmanager unreachable, disk low, wait, page down
          the same, and Alertmanager restarts       | lose node2, settle, acknowledge db, alertmanager stop, disk low, wait, page down
          restart before maintenance ends           | lose node3, settle, maintain db, acknowledge db, disk low, settle, page down, settle
          a new fault while a node's alert is held  | lose node2, wait, acknowledge db, return node2, wait, page down, disk low
          removed while it fails behind a node      | lose node3, wait, disk low, wait, rules cut-off, settle, fail db node1, wait, repair db node1
          the same, while the page is stopped       | lose node1, settle, disk low, wait, page down, rules cut-off, page up, fail db node3, wait, repair db node3
          a fault outlasts the maintenance of its node | fail web node1, wait, wait, maintain node1, settle, settle, settle
          a guess is followed by a fault of its own | fail cache node1, fail cache node2, settle, settle, fail web node3
          a gap while a guess has an alert          | lose node2, fail cache node3, settle, prometheus down, settle
          repaired behind a slow query              | fail db node3, settle, acknowledge db, repair db node3, wait, timeout disk
          a fault behind a slow dependency          | timeout disk, fail web node2, settle
          a gap within a hold time                  | lose node3, timeout db, wait, answer db, lose node2
          lowered while another cause recovers      | lose node3, wait, lose node1, settle, return node1, wait, lose node2
          lowered while another waits for its hold time | lose node2, lose node3, settle, maintain node2, return node3, wait, end-maintenance
          maintenance ends in a gap                 | maintain db, disk full, wait, maintain node1, wait, disk low, lose node1, settle, prometheus down, settle, lose node2
          a guess ends right after a restart        | fail cache node1, fail cache node2, settle, wait, alertmanager crash, page down, lose node1, lose node3
          a guess ends with the maintenance         | fail cache node1, settle, maintain node1, fail web node1, settle, fail cache node2, wait, end-maintenance
          maintenance ends before a late delivery   | maintain node3, lose node3, repair host node3, lose node2, settle, alertmanager unreachable, return node2, settle, wait
          one of two lost nodes is in maintenance   | lose node2, lose node3, settle, maintain node2, settle, return node3, wait, end-maintenance
          one of two failed instances is in maintenance | lose node2, repair db node2, lose node3, settle, maintain node2, settle, return node3, wait, end-maintenance
          maintenance ends while a cause recovers   | fail cache node1, settle, maintain node1, settle, wait, fail cache node2, settle, repair cache node2
          a fault of its own outlasts a maintenance | lose node3, maintain node2, lose node2, settle, disk full, settle, wait, wait, disk ok
          an acknowledged guess gets a fault        | fail cache node1, fail cache node2, settle, acknowledge web, wait, fail web node1
          acknowledged during a maintenance         | maintain node3, settle, lose node3, lose node1, settle, acknowledge web, settle, lose node2
          an effect is shown after its cause        | disk full, wait, timeout failed, settle, acknowledge db, answer failed
          the same, acknowledged before the gap     | disk full, wait, acknowledge db, timeout failed, settle, answer failed
          the same, acknowledged as the gap begins  | disk full, wait, timeout failed, wait, acknowledge db, settle, answer failed
          the same, with a second gap               | disk full, wait, timeout failed, settle, acknowledge db, answer failed, wait, timeout failed, settle, answer failed
          a cause recovers behind a slow query      | lose node3, wait, timeout db, settle
          a repaired backend waits through a gap    | release flawed, fail proxy cart, wait, wait, repair proxy cart, wait, prometheus down, later
          the same, and it fails again              | release flawed, fail proxy cart, wait, wait, repair proxy cart, wait, prometheus down, later, prometheus up, wait, wait, wait, fail proxy cart
          the same, for an address                  | release flawed, fail probe blog, settle, repair probe blog, wait, prometheus down, later, later
          a hold time runs out in a gap              | disk low, wait, prometheus down, wait, acknowledge db
          removed after its recovery                | fail cache node2, settle, acknowledge cache, repair cache node2, wait, rules cut-off
          removed before its alert is taken over    | disk low, wait, page down, disk ok, page up, alertmanager unreachable, wait, rules cut-off
          a symptom of a lost node with warnings    | fail db node1, settle, acknowledge web, lose node3
          the same, behind a slow query             | lose node3, fail cache node2, wait, timeout cache
          a service returns with a bad release      | lose node1, lose node2, settle, repair web node2, release bad, return node1
          a warning outlasts its own incident       | lose node3, release bad, settle, release good, settle, disk full
          a warning begins with a lost node         | lose node3, disk low, settle, return node3
          a warning follows a lost node             | lose node2, settle, acknowledge db, disk low, settle, return node2
          a symptom follows an outage of its own    | fail web node3, lose node1, settle, repair cache node1, lose node3, wait, repair host node3
          an outage of its own follows a symptom    | fail cache node1, fail cache node2, settle, settle, fail web node1, fail web node2
          a critical cause follows a warning        | lose node2, repair host node2, settle, lose node3
          the same, after the warning was critical  | fail db node1, lose node2, wait, wait, repair db node1, settle, fail host node3
          an outage begins in a gap                 | prometheus down, wait, lose node1, lose node2
          a second address fails much later         | fail probe blog, later, fail probe login
          a second backend fails soon after         | fail proxy cart, settle, fail proxy search
          a guess explains a late probe             | release flawed, later, fail probe login
          an acknowledged failure becomes total     | release flawed, settle, acknowledge web, settle, release bad
          flapping ends in an outage                | flap proxy search
          an acknowledgement runs out               | disk full, settle, acknowledge db, later
          it is taken back at once                  | release flawed, settle, acknowledge web, take-back
          a symptom outlasts its guessed cause      | fail cache node1, fail cache node2, release bad, settle, repair cache node1, later
          a warning begins as a node returns        | maintain host, lose node1, wait, disk low, wait, return node1
          a target fails again, the page is down    | fail probe blog, wait, fail probe login, wait, repair probe login, wait, page down, fail probe login, flap proxy search
          an unsent alert's own query times out     | lose node2, alertmanager crash, settle, page down, timeout host
          total, then partial, then total in a gap  | disk full, settle, release flawed, rules cut-off, disk low, wait, prometheus down, settle, wait, alertmanager crash, settle, wait, release flawed, settle, wait, release bad
          a node is lost beside a removed check     | disk full, settle, rules cut-off, lose node2
          a brief outage leaves a warning           | fail cache node1, lose node2, settle, return node2
          a symptom has a second, milder cause      | fail cache node1, fail cache node2, disk low, timeout web, settle, disk full, wait, timeout db, answer web, settle, disk low, answer db
          it gets worse after its team has changed  | release flawed, wait, rules cut-off, wait, rules whole, fail cache node1, settle, wait, fail cache node2
          the source returns during a restart       | prometheus down, wait, wait, page down
          a lost node follows a fault of its own    | disk low, settle, disk full, lose node3, wait, fail host node2, disk low
          a repaired backend fails again unseen     | fail proxy cart, wait, fail proxy search, wait, repair proxy cart, wait, rules cut-off, fail proxy cart, settle, later, rules whole
          the same, in a gap                        | fail proxy cart, wait, fail proxy search, wait, repair proxy cart, wait, prometheus down, fail proxy cart, settle, later
          two machines fail under working services  | fail host node1, fail host node3
          the guess changes while a backend flaps   | fail web node3, lose node1, later, flap proxy search
          the same, from its first return on        | release flawed, later, disk full, fail probe blog, settle, disk low, flap proxy search
          a warning is blamed for an outage at first | fail cache node1, fail cache node2, disk full, wait, disk low
          an instance outlasts an acknowledged outage | release bad, settle, acknowledge web, fail web node3, wait, wait, release good
          an acknowledgement runs out in a restart  | release bad, settle, acknowledge web, lose node3, later
          a further address fails for one round     | fail probe blog, settle, acknowledge probe, fail probe login, wait, repair probe login
          the same, for its hold time               | fail probe blog, settle, acknowledge probe, fail probe login, wait, wait, repair probe login
          acknowledged during a brief improvement   | release bad, settle, release flawed, wait, acknowledge web, fail cache node1, fail cache node2
          the same, and it ends at once             | release bad, settle, release flawed, wait, acknowledge web, release bad
          the same, late in the acknowledgement     | release bad, wait, wait, release flawed, settle, acknowledge web, wait, wait, release bad
          an outage follows an undelivered end      | fail proxy cart, settle, alertmanager unreachable, repair proxy cart, later, flap proxy search
          the same, and a symptom comes later       | release bad, settle, release good, alertmanager unreachable, settle, release flawed, settle, fail proxy search
          the team changes under an acknowledgement | rules cut-off, release flawed, wait, wait, acknowledge web, rules whole, wait, timeout db, settle, wait, wait
          a crash loses the end of an outage        | fail probe login, settle, repair probe login, alertmanager crash, wait, wait, later, settle, fail probe login
          the same, and another backend fails       | fail proxy cart, settle, alertmanager crash, repair proxy cart, wait, wait, fail proxy search
          a backend returns together with a new one | fail proxy cart, settle, repair proxy cart, alertmanager stop, page down, page up, wait, fail proxy cart, fail proxy search
          a held page stands for a warning          | fail probe login, fail web node3, lose node1, settle, alertmanager crash, return node1, page down
          an acknowledged cause relapses at once    | disk full, wait, wait, disk ok, acknowledge db, wait, disk full
          one lost node follows another             | lose node1, wait, wait, lose node2, wait, return node1
          the same, after a page                    | disk low, lose node1, wait, disk ok, lose node2, wait, return node1
          a slow query is acknowledged before a fault | timeout disk, wait, lose node1, repair host node1, wait, acknowledge db
          a brief crash loses an end                | fail probe login, settle, repair probe login, alertmanager crash, alertmanager up, settle, fail probe blog
          a failing check returns after an acknowledgement | lose node1, rules cut-off, wait, wait, disk low, acknowledge db, wait, rules whole
          a gap follows the repair of a cause       | fail cache node3, fail host node3, settle, repair host node3, wait, timeout host
          the first of two acknowledgements ends    | alertmanager stop, disk full, settle, acknowledge db, settle, disk low, settle, acknowledge db
          a repaired part waits over a restart      | release flawed, fail probe login, settle, repair probe login, settle, wait, fail cache node2, settle, wait, page down, wait, wait
          a symptom shows after a long stop         | release flawed, wait, fail probe blog, wait, page down, later, settle
          an older warning is not of a lost node    | lose node3, disk low, wait, timeout web, wait, return node3, wait, answer web, lose node3, settle, return node3
          an acknowledgement outlasts a maintenance | lose node2, wait, wait, acknowledge db, maintain node2, settle, end-maintenance, wait, disk low
          a storm begins with two groups of one incident | maintain node3, fail db node3, lose node2, wait, lose node3, repair host node2, repair db node3, wait, lose node2
          the page stops after an acknowledgement   | fail probe blog, wait, wait, acknowledge probe, page down, settle
          the first of two lost nodes returns       | lose node1, wait, wait, lose node2, settle, repair host node1, later
          taken back while no instance counts requests | fail cache node1, fail cache node2, settle, lose node2, lose node1, wait, wait, lose node3, wait, acknowledge web, take-back
          removed while a lost node keeps a warning | lose node3, lose node2, settle, return node2, wait, rules cut-off
          removed just after an outage became a warning | lose node2, disk full, wait, wait, disk low, wait, rules cut-off
          the same, beside a failed machine         | fail host node2, disk full, settle, disk low, wait, rules cut-off
          an outage returns while the page is down  | lose node3, fail cache node1, wait, return node3, wait, fail cache node2, page down
          an outage becomes a warning during a restart | lose node3, wait, wait, timeout host, lose node2, repair db node2, settle, return node3, wait, page down
          a fault of its own follows a muted dependency | maintain host, lose node1, wait, fail cache node2, wait, return node1
          a further node is lost long after an improvement | release flawed, lose node2, lose node3, settle, return node3, wait, wait, wait, wait, fail cache node2, settle, lose node1
          an outage improves beside a warning of another incident | lose node2, settle, acknowledge db, maintain node2, settle, end-maintenance, disk full, settle, disk low
          an outage ends while both programs restart | fail probe login, settle, alertmanager crash, page down, repair probe login, page up, settle, fail probe blog
          the same, and Alertmanager remembers the page | fail proxy cart, settle, alertmanager stop, repair proxy cart, page down, page up, alertmanager up, settle, fail proxy search
          a warning begins while returned nodes wait | lose node1, release bad, wait, lose node3, wait, return node1, wait, wait, return node3, wait, wait, wait, wait, lose node2, repair cache node2, settle
          a symptom keeps the page of an improved cause open | disk full, settle, acknowledge db, release flawed, disk low, fail db node3
          an outage improves while its nodes are still lost | lose node1, wait, disk low, lose node3, settle, repair db node3
          a rule is added under an acknowledged cause | lose node1, rules cut-off, settle, acknowledge host, rules whole
          a repair is not saved before a restart    | release flawed, fail proxy cart, settle, repair proxy cart, writes fail, settle, maintain probe, settle, page down, wait, disk low, settle
          a warning is acknowledged as its rule goes | disk full, wait, acknowledge db, disk low, settle, rules cut-off, acknowledge db, wait, rules whole
          a warning becomes an outage of another team | fail web node1, wait, rules cut-off, wait, rules whole, settle, release bad
          an address returns after an unsaved repair | fail probe login, wait, wait, repair probe login, writes fail, wait, page down, fail probe login, later, wait, wait
          a second restart finds two groups of one check | writes fail, fail probe blog, settle, fail probe login, page down, later, writes work, page up, settle, page down
          a warning begins as an acknowledged fault ends | lose node1, settle, disk low, repair db node1, acknowledge db
          an address returns that the person never saw fail | fail probe blog, fail probe login, settle, repair probe login, settle, fail probe login, settle, repair probe login, later, later, acknowledge probe, wait, fail probe login
          a machine fails as two others return      | lose node2, lose node3, wait, fail proxy search, wait, return node2, fail host node1, return node3, wait, later
          a gap while a repaired part waits         | fail proxy search, wait, disk full, wait, disk low, settle, prometheus down, settle, disk ok, settle
          a warning outlasts that of a lost node    | fail db node2, wait, wait, repair db node2, acknowledge db, wait, lose node2, settle, disk low, settle, return node2
          a second page is saved but not sent       | release flawed, later, release bad, alertmanager unreachable, wait, page down
          a restart while an improved outage waits  | lose node1, lose node2, settle, acknowledge web, fail web node3, settle, return node1, wait, page down
          an outage improves as its symptom gets another cause | fail cache node1, fail cache node2, wait, disk full, wait, acknowledge db, disk low
          a cause returns with another address      | release flawed, fail probe blog, settle, repair-all, wait, alertmanager stop, wait, fail probe login, wait, release flawed
          """)
  void rareSequence_keepsTheRule(String name, String events) {
    List<Routing> routings =
        TestSize.isQuick()
            ? List.of(routing(Integer.toUnsignedLong(name.hashCode()) + FIRST_SEED))
            : List.of(Routing.values());
    for (Routing routing : routings) {
      for (Rules rules : Rules.values()) {
        Simulation simulation = new Simulation(rules, routing, UnaryOperator.identity());
        assertThat(simulation.play(Events.of(events)))
            .as("%s, %s: %s", rules, routing, simulation.notifications())
            .isEmpty();
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "recur",
        "release bad, later, restart web, later, restart web",
        "release bad, later, fail web node1, fail web node2, later, later"
      })
  void workOnAFault_keepsTheRule(String events) {
    assertThat(play(Rules.SITE, Routing.DOCUMENTED, Events.of(events))).isEmpty();
  }

  @ParameterizedTest(name = "acknowledged {0}")
  @CsvSource({
    "while it fails,     'acknowledge probe, repair probe login',       false",
    "after it has ended, 'repair probe login, wait, acknowledge probe', true",
  })
  void addressThatComesAndGoes_besideALastingOutage_isExpectedOnlyIfItWasSeen(
      String name, String acknowledgement, boolean opensIncident) {
    String events =
        "fail probe blog, "
            + "fail probe login, settle, repair probe login, settle, ".repeat(2)
            + "fail probe login, settle, "
            + acknowledgement
            + ", wait".repeat(10)
            + ", fail probe login";

    List<String> received = Simulation.received(events);

    assertThat(received.stream().anyMatch(one -> one.contains("probe/2"))).isEqualTo(opensIncident);
  }

  @Test
  void repairedOutage_doesNotWaitForASilencedAlertOfAnotherGroup() {
    String events =
        "fail probe blog, wait, fail probe login, settle, release bad, wait, release good, "
            + "acknowledge probe, settle";

    assertThat(Simulation.received(events))
        .anyMatch(one -> one.endsWith("RESOLVED: web critical (resolved)"));
  }

  /** The pager has not heard of the end, and would add the backend to the old incident. */
  @Test
  void newBackend_whoseCauseReturnsAfterAnUnreportedEnd_opensAnIncident() {
    String events =
        "release flawed, settle, repair-all, wait, alertmanager unreachable, wait, "
            + "fail proxy cart, wait, release flawed, wait, wait";

    assertThat(Simulation.received(events))
        .anyMatch(one -> one.contains("shop/proxy") && one.endsWith("FIRING: proxy critical"));
  }

  /** These configurations inhibit the warnings of a group that has a critical alert. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          after an acknowledgement | SITE  | DEBIAN          | fail host node2, settle, acknowledge db, disk low, settle, acknowledge db, fail host node3, wait, lose node3
          on another node          | DRAFT | KUBE_PROMETHEUS | maintain host, lose node1, wait, wait, lose node3, wait, repair db node1
          """)
  void newWarning_besideOneWhoseGroupHasBecomeCritical_isNotified(
      String name, Rules rules, Routing routing, String events) {
    assertThat(play(rules, routing, Events.of(events))).isEmpty();
  }

  @Test
  void acknowledgementAfterAnImprovement_doesNotCloseTheIncident() {
    Simulation simulation =
        new Simulation(Rules.PLAIN, Routing.DOCUMENTED, UnaryOperator.identity());
    simulation.play(List.of("disk full", "settle", "disk low", "wait", "acknowledge db"));

    assertThat(simulation.notifications()).hasSize(2).noneMatch(Notification::isResolved);
  }

  @Test
  void restartAfterAnExceededAcknowledgement_doesNotNotifyAgain() {
    for (String fault : List.of("disk low", "disk full")) {
      Simulation simulation =
          new Simulation(Rules.PLAIN, Routing.DOCUMENTED, UnaryOperator.identity());
      simulation.play(
          List.of(
              "fail db node1", "settle", "acknowledge db", "wait", fault, "settle", "page down"));

      assertThat(simulation.notifications()).as(fault).hasSize(2);
    }
  }

  /** Mistakes that are planted in the requests of the page, and the violation that each causes. */
  enum Mistake {
    NO_LABELS_AGAINST_INHIBITION("not notified"),
    SILENCES_NEVER_END("not notified"),
    GAP_IN_THE_SOURCE_RESOLVES_ALL("resolved while it lasts"),
    RESTART_FORGETS_ALERTS("false alarm"),
    ALERTS_HAVE_COPIES("two firing alerts");

    final String kind;

    Mistake(String kind) {
      this.kind = kind;
    }

    AlertmanagerApi plant(AlertmanagerApi api) {
      return (method, path, body) -> {
        if ((this == SILENCES_NEVER_END && method.equals("DELETE"))
            || (this == RESTART_FORGETS_ALERTS && path.startsWith("alerts?"))) {
          return new AlertmanagerApi.Reply(200, "[]");
        }
        return api.send(
            method,
            path,
            path.equals("alerts") ? change(new String(body, UTF_8)).getBytes(UTF_8) : body);
      };
    }

    private String change(String alerts) {
      return switch (this) {
        case NO_LABELS_AGAINST_INHIBITION ->
            alerts.replaceAll(",\"(namespace|service)\":\"[^\"]*\"", "");
        case GAP_IN_THE_SOURCE_RESOLVES_ALL ->
            alerts.contains("shop/source")
                ? alerts.replaceAll("(\"startsAt\":(\"[^\"]*\"),\"endsAt\":)\"[^\"]*\"", "$1$2")
                : alerts;
        case ALERTS_HAVE_COPIES ->
            alerts.replaceAll(
                "\\{\"labels\":\\{(.*?\"endsAt\":[^}]*})", "$0,{\"labels\":{\"copy\":\"1\",$1");
        default -> alerts;
      };
    }
  }

  @ParameterizedTest
  @EnumSource
  void plantedMistake_isFound(Mistake mistake) {
    Routing routing = Routing.KUBE_PROMETHEUS;

    assertThat(
            LongStream.rangeClosed(1, 1000)
                .mapToObj(seed -> Events.random(Rules.DRAFT, seed))
                .filter(events ->
                    new Simulation(Rules.DRAFT, routing, mistake::plant)
                        .play(events)
                        .filter(violation -> violation.kind().equals(mistake.kind))
                        .isPresent())
                .anyMatch(events -> play(Rules.DRAFT, routing, events).isEmpty()))
        .isTrue();
  }

  /** Returns the violation of a seed, with a short sequence that has the same kind of violation. */
  private static Optional<String> failure(Rules rules, long seed) {
    Routing routing = routing(seed);
    List<String> events = Events.random(rules, seed);
    return play(rules, routing, events)
        .map(violation -> {
          List<String> shortest =
              Events.shorten(
                  events,
                  fewer ->
                      play(rules, routing, fewer)
                          .filter(other -> other.kind().equals(violation.kind()))
                          .isPresent());
          Simulation again = new Simulation(rules, routing, UnaryOperator.identity());
          return "seed %d, %s, %s%n  after: %s%n  received: %s"
              .formatted(
                  seed,
                  routing,
                  again.play(shortest).orElseThrow().getMessage(),
                  String.join(", ", shortest),
                  again.notifications());
        });
  }

  private static Routing routing(long seed) {
    return Routing.values()[Math.floorMod(seed, Routing.values().length)];
  }

  private static Optional<Violation> play(Rules rules, Routing routing, List<String> events) {
    return new Simulation(rules, routing, UnaryOperator.identity()).play(events);
  }
}
