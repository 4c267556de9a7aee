package dev.panopticon.core.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.HoldTimes;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.Discovery;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A watch discovers the members of families before each round. */
class WatchedFamiliesTest extends WatchedSource {
  private static final Query MEMBERS = Query.of("members");
  private static final Cluster RULES = CLUSTER.withDiscovery(new Family(false, true));

  /** Has the member {@code a} while the query {@code members} returns a sample. */
  private record Family(boolean hasMember, boolean hasFailed) implements Discovery {
    @Override
    public Set<Query> queries() {
      return Set.of(MEMBERS);
    }

    @Override
    public Map<String, List<String>> members() {
      return Map.of("family", hasMember ? List.of("a") : List.of());
    }

    @Override
    public List<String> problems() {
      return hasFailed ? List.of("failed") : List.of();
    }

    @Override
    public List<Component> components() {
      Component family = Component.builder("family").build();
      return hasMember ? List.of(family, CLUSTER.components().get(0)) : List.of(family);
    }

    @Override
    public Discovery refresh(SampleSource source, Discovery previous) {
      return source.fetch(queries()).answer(MEMBERS) instanceof Answer.Samples found
          ? new Family(!found.samples().isEmpty(), false)
          : new Family(((Family) previous).hasMember(), true);
    }
  }

  private void answer(long seconds, Answer members, String rating) {
    Snapshot snapshot =
        Given.snapshot(
            Given.at(seconds),
            Map.of(MEMBERS, members, Given.query("a", "c"), Given.answer(rating)));
    answer.set(() -> snapshot);
  }

  @Test
  void round_sourceThrows_keepsTheMembersUntilTheyAreGone() {
    answer(0, Given.answer("healthy"), "critical");
    try (Watch watch = panopticon(() -> RULES).start()) {
      clock.awaitRound();
      assertThat(watch.status().ratingOf("a")).isEqualTo(Rating.CRITICAL);

      answer.set(() -> {
        throw new IllegalStateException("no route");
      });
      clock.round();
      assertThat(watch.status().component("a")).isPresent();

      answer(20, Answer.of(List.of()), "critical");
      clock.round();
      assertThat(watch.lastRound().orElseThrow().transitions()).anyMatch(Transition::isRemoval);
      assertThat(watch.status().ratingOf("a")).isEqualTo(Rating.UNKNOWN);
    }
  }

  @Test
  void step_memberThatJoins_startsHealthy_unlessTheFamilyWasNotKnown() {
    Component family =
        Component.builder("family").check(Given.check("family", "c", HoldTimes.none())).build();
    Component member =
        Component.builder("a").check(Given.check("a", "c", Given.times(60, 0, 0, 0))).build();
    Cluster joined =
        Cluster.of("test", List.of(family, member))
            .withDiscovery(new Joined(List.of(family, member)));
    Snapshot failing =
        Given.snapshot(
            Given.at(15),
            Map.of(
                Given.query("family", "c"),
                Given.answer("healthy"),
                Given.query("a", "c"),
                Given.answer("critical")));
    Map.of("healthy", Rating.HEALTHY, "failed", Rating.CRITICAL)
        .forEach((discovery, expected) -> {
          Snapshot first =
              Given.snapshot(
                  Given.at(0), Map.of(Given.query("family", "c"), Given.answer(discovery)));
          TrackerState before =
              TrackerState.empty()
                  .step(Cluster.of("test", List.of(family)), first)
                  .orElseThrow()
                  .state();

          assertThat(before.step(joined, failing).orElseThrow().status().ratingOf("a"))
              .isEqualTo(expected);
        });
  }

  /** Has found the member {@code a}. */
  private record Joined(List<Component> components) implements Discovery {
    @Override
    public Set<Query> queries() {
      return Set.of();
    }

    @Override
    public Map<String, List<String>> members() {
      return Map.of("family", List.of("a"));
    }

    @Override
    public List<String> problems() {
      return List.of();
    }

    @Override
    public Discovery refresh(SampleSource source, Discovery previous) {
      return this;
    }
  }

  @Test
  void became_memberThatIsGoneOrNotYetFound_isNotReported() {
    answer(0, Given.answer("healthy"), "critical");
    try (Watch watch = panopticon(() -> RULES).start()) {
      clock.awaitRound();
      answer(10, Answer.of(List.of()), "critical");
      clock.round();
      watch.onTransition(transition ->
          List.of("a", "a/c", "later", "family/typo")
              .forEach(id -> transition.became(id, Rating.CRITICAL)));
      answer(20, Given.answer("healthy"), "critical");
      clock.round();
    }
    assertThat(problems).singleElement().asString().contains("has no check 'typo'");
  }

  @Test
  void from_discoveryFailsAfterARestart_remembersTheMembers() {
    TrackerState saved =
        TrackerState.empty().step(CLUSTER, Given.single(0, "critical")).orElseThrow().state();
    answer(10, Given.answer("failed"), "failed");
    try (Watch watch = panopticon(() -> RULES).from(saved).onTransition(this::tell).start()) {
      clock.awaitRound();
      answer(20, Given.answer("healthy"), "critical");
      clock.round();

      assertThat(watch.lastRound().orElseThrow().since(Subject.component("a")).map(Since::at))
          .contains(Given.at(0));
      assertThat(watch.status().faults().get(0).since()).isEqualTo(Given.at(0));
    }
    assertThat(told).noneMatch(line -> line.startsWith("a"));
  }
}
