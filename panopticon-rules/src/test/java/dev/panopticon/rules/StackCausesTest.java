package dev.panopticon.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.Role;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.rules.json.StatusJson;
import dev.panopticon.testing.TestSize;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The causes in a stack over time, and the reasons that are given for them. */
class StackCausesTest {
  @TempDir Path folder;

  private ClusterStatus play(String components, String events) {
    return new StackScene(StackScene.load(folder, components), events).last();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a worker that died harmlessly | web: stack: a; mail: stack: a | 60 mail down, 420 web errors | web mail
          also beside an equal | cart: stack: a; mail: stack: a | 60 mail down, 420 cart errors | cart mail
          one that hurt at once | cart: stack: a; mail: stack: a | 60 mail down, 90 cart errors | mail
          failures that outlast a repair | web: stack: a; pay: stack: a | 60 pay errors, 60 web errors, 120 pay fine | pay
          but not those that begin after it | web: stack: a; pay: stack: a | 60 pay errors, 120 pay fine, 120 web errors | web
          nor after errors of an equal | cart: stack: a; pay: stack: a | 60 pay errors, 120 pay fine, 120 cart errors | cart
          the machine of a callee | web: stack: a, depends-on: { hosts: maybe }; pay: stack: a; hosts: machines: true | 60 pay full, 60 web errors | hosts
          the machine of a stranger | web: stack: a, depends-on: { hosts: maybe }; pay: stack: b; hosts: machines: true | 60 pay full, 60 web errors | hosts web
          no way around `none` | web: stack: a, depends-on: { db: none }; pay: stack: a; db: stack: a | 60 db errors, 60 web errors | web db
          nor through a shared service | web: stack: a; auth: stack: all; db: stack: b | 60 db errors, 60 web errors | web db
          a dead proxy takes the traffic away | lb: stack: a, init: { kind: proxy }; busy: stack: a | 60 lb down, 90 busy quiet | lb
          but not in another stack | lb: stack: a, init: { kind: proxy }; busy: stack: b | 60 lb down, 90 busy quiet | lb busy
          the only restart | cart: stack: a; pay: stack: a | 50 pay restart, 60 pay errors, 90 cart errors | pay
          the only release | cart: stack: a; pay: stack: a; tax: stack: a | 50 pay release, 60 pay errors, 60 cart errors, 60 tax errors | pay
          evidence before names | web: stack: a; pay: stack: a | 50 web restart, 60 pay errors, 60 web errors | web
          an old fault whose requests still fail | web: stack: a; pay: stack: a | 60 pay errors, 900 web errors | pay
          but not an old fault of a store | web: stack: a; db: stack: a | 60 db errors, 900 web errors | web db
          two restarts | cart: stack: a; pay: stack: a | 50 pay restart, 50 cart restart, 60 pay errors, 60 cart errors | cart pay
          an old restart | cart: stack: a; pay: stack: a | 50 pay restart, 300 pay errors, 300 cart errors | cart pay
          a release that worked | cart: stack: a; pay: stack: a | 50 pay release, 300 pay errors, 300 cart errors | cart pay
          failures far apart | cart: stack: a; pay: stack: a | 50 pay restart, 60 pay errors, 300 cart errors | cart pay
          a restart in another stack | cart: stack: a; pay: stack: b | 50 pay restart, 60 pay errors, 60 cart errors | cart pay
          a restart of a listed caller | cart: stack: a, depends-on: { pay: maybe }; pay: stack: a | 50 cart restart, 60 pay errors, 60 cart errors | pay
          a restart that is ruled out | cart: stack: a, depends-on: { pay: none }; pay: stack: a, depends-on: { cart: none } | 50 pay restart, 60 pay errors, 60 cart errors | cart pay
          a store that names its exporter | cart: stack: a; db: stack: a, needs: { exporter: its own } | 60 db errors, 60 cart errors | db
              a dead store before a restart | cart: stack: a; pay: stack: a; db: stack: a | 50 pay restart, 60 db down, 60 pay errors, 60 cart errors | db
          effects outlast the rollback | cart: stack: a; pay: stack: a | 50 pay release, 60 pay errors, 60 cart errors, 200 pay release, 210 pay fine | pay
          but not for ever | cart: stack: a; pay: stack: a | 50 pay release, 60 pay errors, 60 cart errors, 210 pay fine, 330 cart errors | cart
          """)
  void watch_findsTheCauses(String name, String components, String events, String causes) {
    assertThat(play(components, events).rootCauses())
        .extracting(RootCause::id)
        .containsExactlyInAnyOrder(causes.split(" ", -1));
  }

  @Test
  void why_namesTheRuleOfEachLink_alsoInJson() {
    ClusterStatus status =
        play(
            "web: stack: a, depends-on: { pay: hard }; pay: stack: a; db: stack: a",
            "60 db errors, 60 pay errors, 60 web errors");

    List<String> why = status.causes().get(0).why();

    assertThat(why)
        .containsExactly(
            "db fails together with pay. They are grouped by a guess: pay may need it (rule: guessed dependency). Write `depends-on: { db: hard }` under pay to confirm that, or `{ db: none }` to rule it out.",
            "pay explains the fault of web, because web depends on it (rule: known dependency).");

    assertThat(StatusJson.print(status)).contains(why);
  }

  @Test
  void why_ofAnIndirectGuess_namesTheLinesThatReallyChangeIt() {
    String site =
        "lb: stack: a, init: { kind: proxy }%s; cart: stack: a%2$s; pay: stack: a%2$s; db: stack: a";
    String events = "60 db errors, 60 lb errors";

    assertThat(play(site.formatted("", ""), events).causes().get(0).why())
        .singleElement()
        .asString()
        .contains(
            "`depends-on: { db: hard }` under lb to confirm",
            "`depends-on: { db: none }` under cart and pay to rule it out");
    assertThat(play(site.formatted(", depends-on: { db: hard }", ""), events).causes().get(0).why())
        .singleElement()
        .asString()
        .startsWith("db explains");
    assertThat(play(site.formatted("", ", depends-on: { db: none }"), events).causes()).hasSize(2);
  }

  /**
   * The second cluster has no stack at all. Its dependencies follow from the table in the manual.
   */
  @Test
  void stacks_giveTheCausesOfTheirGuessesWrittenAsMaybe() {
    Random random = new Random(Long.getLong("seed", 1));
    long guesses = 0;
    for (int run = 0; run < TestSize.of(200); run++) {
      Map<String, String> stacks = new LinkedHashMap<>();
      for (String id : List.of("web", "gateway", "cart", "pay", "mail", "db1", "db2")) {
        stacks.put(id, pick(random, List.of("a", "a", "b", id.startsWith("db") ? "all" : "a")));
      }
      StringBuilder guessed = new StringBuilder("hosts: machines: true");
      StringBuilder written = new StringBuilder(guessed);
      for (String id : stacks.keySet()) {
        Map<String, String> edges = new TreeMap<>();
        for (String other :
            Stream.concat(
                    Stream.of("hosts"), guesses(id, stacks).filter(one -> one.startsWith("db")))
                .toList()) {
          if (random.nextInt(3) == 0) {
            edges.put(other, pick(random, List.of("hard", "soft", "maybe")));
          }
        }
        guessed.append(
            "; %s: stack: %s, depends-on: %s".formatted(id, stacks.get(id), yaml(edges)));
        guesses(id, stacks).forEach(other -> edges.putIfAbsent(other, "maybe"));
        written.append("; %s: depends-on: %s".formatted(id, yaml(edges)));
      }
      Cluster withStacks = StackScene.load(folder, guessed.toString());
      Cluster withEdges = StackScene.load(folder, written.toString());
      for (int scene = 0; scene < 3; scene++) {
        String events = events(random, List.copyOf(stacks.keySet()));
        List<ClusterStatus> rounds = new StackScene(withStacks, events).rounds();

        assertThat(blame(rounds))
            .as("%s | %s", guessed, events)
            .isEqualTo(blame(new StackScene(withEdges, events).rounds()));
        guesses +=
            rounds.stream()
                .flatMap(one -> one.components().stream())
                .filter(ComponentStatus::isExplainedByGuess)
                .count();
      }
    }
    assertThat(guesses).isGreaterThan(50);
  }

  private static Stream<String> guesses(String id, Map<String, String> stacks) {
    Set<String> entrances = Set.of("web", "gateway");
    return stacks.keySet().stream()
        .filter(other -> !id.startsWith("db") && !other.equals(id))
        .filter(other -> List.of("all", stacks.get(id)).contains(stacks.get(other)))
        .filter(other -> entrances.contains(id) || !entrances.contains(other));
  }

  private static String events(Random random, List<String> ids) {
    List<String> events = new ArrayList<>();
    int second = 30;
    String id = pick(random, ids);
    for (int i = 0; i < 7; i++) {
      second += pick(random, List.of(0, 0, 30, 30, 90, 180));
      String what = pick(random, List.of("errors", "errors", "down", "full", "fine"));
      id = what.equals("fine") ? id : pick(random, ids);
      events.add(second + " " + id + " " + what);
    }
    return String.join(", ", events);
  }

  private static List<String> blame(List<ClusterStatus> rounds) {
    return rounds.stream()
        .flatMap(status ->
            status.components().stream()
                .filter(one -> one.role() != Role.FINE)
                .map(one ->
                    "%s %s %s %s %s"
                        .formatted(
                            status.at(),
                            one,
                            one.role(),
                            one.explainedBy(),
                            one.isExplainedByGuess())))
        .toList();
  }

  private static String yaml(Map<String, String> edges) {
    return edges.toString().replace("=", ": ");
  }

  private static <T> T pick(Random random, List<T> all) {
    return all.get(random.nextInt(all.size()));
  }
}
