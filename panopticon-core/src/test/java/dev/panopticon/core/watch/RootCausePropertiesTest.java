package dev.panopticon.core.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.Role;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.rating.Rating;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RootCausePropertiesTest {
  private static final List<String> SERVICES = List.of("a", "b", "c", "d", "host");
  private static final List<String> WITH_STORES = List.of("a", "b", "store", "store-two", "host");

  /** From best to worst. Idle is missing, because it is neither better nor worse than healthy. */
  private static final List<String> VOTES = List.of("healthy", "warning", "critical");

  @Property(tries = 1000)
  void watch_faultsThatLast_hasTheRootCausesOfTheModel(@ForAll long seed) {
    Random random = new Random(seed);
    String rules = String.join("; ", components(random, SERVICES, false));
    Cluster cluster = BlameScene.cluster(rules);
    List<ReferenceBlame.Failure> failures = new ArrayList<>();
    for (Component component : cluster.components()) {
      for (Check check : component.checks()) {
        if (random.nextInt(check.isSymptom() ? 2 : 5) == 0) {
          failures.add(
              new ReferenceBlame.Failure(
                  component.id(),
                  check.id(),
                  pick(random, BlameScene.HOSTS),
                  pick(random, List.of(Rating.WARNING, Rating.CRITICAL)),
                  60 * (1 + random.nextInt(14))));
        }
      }
    }
    // The services of this scene answer on every machine, which shows that none is lost.
    failures.removeIf(one -> one.component().equals("host") && one.check().equals("up"));
    BlameScene scene = new BlameScene(cluster);
    // Without traffic, no fault is proved to be harmless.
    SERVICES.forEach(id -> scene.set(id + "/errors idle"));
    ClusterStatus status = scene.step(Duration.ofMinutes(1));
    for (int second = 60; second <= 900; second += 60) {
      for (ReferenceBlame.Failure failure : failures) {
        if (failure.second() == second) {
          scene.set(
              "%s/%s@%s %s"
                  .formatted(
                      failure.component(),
                      failure.check(),
                      failure.host(),
                      failure.rating().word()));
        }
      }
      status = scene.step(Duration.ofMinutes(1));
    }

    assertThat(ratingsOfCauses(status))
        .as("%s%n%s%n%s", rules, failures, status.explain())
        .isEqualTo(new ReferenceBlame(cluster, failures).rootCauses());
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "an old cause still fails requests, 67",
    "an instance waits for a dependency, 333",
    "a known dependency stops an instance long after the first symptom, 9561204507393"
  })
  void watch_rareScene_hasTheRootCausesOfTheModel(String name, long seed) {
    watch_faultsThatLast_hasTheRootCausesOfTheModel(seed);
  }

  @Property(tries = 300)
  void watch_anyHistory_hidesNoFaultAndIgnoresTheOrder(@ForAll long seed) {
    Random random = new Random(seed);
    List<String> components = components(random, WITH_STORES, true);
    Cluster cluster = BlameScene.cluster(String.join("; ", components));
    Collections.shuffle(components, random);
    BlameScene scene = new BlameScene(cluster);
    BlameScene shuffled = new BlameScene(BlameScene.cluster(String.join("; ", components)));
    for (int round = 0; round < 25; round++) {
      String change =
          voter(random, cluster)
              + " "
              + pick(
                  random,
                  List.of(
                      "healthy",
                      "healthy",
                      "warning",
                      "critical",
                      "critical",
                      "silent",
                      "undercount",
                      "idle",
                      "failed"));
      Duration next = Duration.ofSeconds(pick(random, List.of(15, 60, 400)));
      ClusterStatus status = scene.set(change).step(next);

      assertNothingIsHidden(status);
      assertThat(ratingsOfCauses(shuffled.set(change).step(next)))
          .isEqualTo(ratingsOfCauses(status));
    }
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a dead exporter and a symptom that waits after a gap, -373",
    "a guess leads to a component whose queries fail, -208"
  })
  void watch_rareHistory_hidesNoFault(String name, long seed) {
    watch_anyHistory_hidesNoFaultAndIgnoresTheOrder(seed);
  }

  @Property(tries = 1000)
  void evaluate_blindOrDowngraded_isNeverHealthyForThat(@ForAll long seed) {
    Random random = new Random(seed);
    Cluster cluster =
        BlameScene.cluster(String.join("; ", components(random, WITH_STORES, false)))
            .withUnneededDowngraded();
    BlameScene scene = new BlameScene(cluster);
    for (int i = random.nextInt(4); i >= 0; i--) {
      scene.set(
          voter(random, cluster) + " " + pick(random, List.of("critical", "silent", "undercount")));
    }
    ClusterStatus status = scene.evaluate();
    ClusterStatus plain = status.whatIf(scenario -> scenario);

    assertNothingIsHidden(status);
    assertThat(status.rating().isHealthy()).isEqualTo(plain.rating().isHealthy());
    for (ComponentStatus component : status.components()) {
      ComponentStatus other = plain.component(component.component().id()).orElseThrow();
      assertThat(component.own().isHealthy()).isEqualTo(other.own().isHealthy());
      assertThat(component.rating()).isLessThanOrEqualTo(other.rating());
    }
  }

  /**
   * Undercounts are left out: if the exporter returns and the count stays low, the fault is proved.
   */
  @Property(tries = 3000)
  void evaluate_oneVoteImproved_worsensNothing(@ForAll long seed) {
    Random random = new Random(seed);
    Cluster cluster =
        BlameScene.cluster(String.join("; ", components(random, WITH_STORES, false)))
            .withUnneededDowngraded();
    BlameScene scene = new BlameScene(cluster);
    for (int i = random.nextInt(4); i > 0; i--) {
      scene.set(voter(random, cluster) + " " + pick(random, VOTES));
    }
    String voter = voter(random, cluster);
    int worse = 1 + random.nextInt(VOTES.size() - 1);

    ClusterStatus before = scene.set(voter + " " + VOTES.get(worse)).evaluate();
    ClusterStatus after = scene.set(voter + " " + VOTES.get(random.nextInt(worse))).evaluate();

    assertThat(after.rating()).isLessThanOrEqualTo(before.rating());
    for (ComponentStatus component : after.components()) {
      assertThat(component.rating())
          .isLessThanOrEqualTo(before.component(component.component().id()).orElseThrow().rating());
    }
  }

  private static void assertNothingIsHidden(ClusterStatus status) {
    Set<String> causes = ratingsOfCauses(status).keySet();
    String explanation = status.explain();
    assertThat(status.rating().isHealthy() || !causes.isEmpty()).as(explanation).isTrue();
    assertThat(status.summary()).isNotBlank();
    for (Cause cause : status.causes()) {
      assertThat(List.of(cause.title(), cause.sentence()))
          .as(explanation)
          .noneMatch(String::isBlank);
      assertThat(
              cause.firstStep()
                  + cause.effects()
                  + cause.users()
                  + cause.why()
                  + cause.otherFaults())
          .doesNotContain("null");
    }
    for (ComponentStatus component : status.components()) {
      if (component.role() == Role.MASKED) {
        assertThat(component.explainedBy()).as(explanation).isNotEmpty().isSubsetOf(causes);
      }
      for (CheckStatus check : component.troubled()) {
        if (check.isAnswered()) {
          assertThat(explanation).contains(component.component().id() + "/" + check.check().id());
          // Whatever explains it is reported with at least its severity.
          assertThat(status.rootCauses())
              .as(explanation)
              .anyMatch(cause -> !check.rating().isWorseThan(cause.rating()));
        }
      }
    }
  }

  /** Edges to later components are of any kind; those back are {@code maybe} or {@code none}. */
  private static List<String> components(Random random, List<String> ids, boolean hasHoldTimes) {
    List<String> components = new ArrayList<>();
    for (int from = 0; from < ids.size(); from++) {
      List<String> edges = new ArrayList<>();
      for (int to = 0; to < ids.size(); to++) {
        if (to != from && random.nextInt(to > from ? 2 : 4) == 0) {
          edges.add(
              ids.get(to)
                  + " "
                  + pick(
                      random,
                      to > from
                          ? List.of("hard", "hard", "warn", "soft", "maybe", "none")
                          : List.of("maybe", "maybe", "none")));
        }
      }
      components.add(
          ids.get(from)
              + (hasHoldTimes && random.nextBoolean() ? " for 60" : "")
              + (edges.isEmpty() ? "" : ": " + String.join(", ", edges)));
    }
    return components;
  }

  private static String voter(Random random, Cluster cluster) {
    Component component = pick(random, cluster.components());
    return "%s/%s@%s"
        .formatted(
            component.id(), pick(random, component.checks()).id(), pick(random, BlameScene.HOSTS));
  }

  private static Map<String, Rating> ratingsOfCauses(ClusterStatus status) {
    return status.rootCauses().stream()
        .collect(Collectors.toMap(RootCause::id, RootCause::rating, Rating::worst, TreeMap::new));
  }

  private static <T> T pick(Random random, List<T> values) {
    return values.get(random.nextInt(values.size()));
  }
}
