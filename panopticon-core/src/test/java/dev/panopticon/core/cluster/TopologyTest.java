package dev.panopticon.core.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.evidence.Position;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Compares the sets of guessed calls with the rule for each pair of components. */
class TopologyTest {
  private static final int SIZE = 8;
  private static final List<List<String>> STACKS =
      List.of(List.of(), List.of("a"), List.of("b"), List.of("a", "b"), List.of(Position.ALL));

  @Test
  void calleesAndCallers_ofRandomGraphs_followTheRuleForPairs() {
    Random random = new Random(Long.getLong("seed", 1));
    for (int run = 0; run < 300; run++) {
      List<Component> all = IntStream.range(0, SIZE).mapToObj(i -> component(i, random)).toList();
      Topology topology = new Topology(all);
      for (int from = 0; from < SIZE; from++) {
        for (int to = 0; to < SIZE; to++) {
          Component caller = all.get(from);
          Component callee = all.get(to);
          boolean isGuessed =
              from != to
                  && caller.position().mayCall(callee.position())
                  && caller.dependencies().stream().noneMatch(edge -> edge.on().equals(callee.id()))
                  && !needs(callee, caller, all, SIZE);
          boolean expected = isGuessed || needs(caller, callee, all, 1);
          assertThat(topology.areOnCycle(caller.id(), callee.id()))
              .isEqualTo(
                  from == to
                      || (topology.mayNeed(caller, callee) && topology.mayNeed(callee, caller)));

          assertThat(
                  List.of(
                      topology.mayUse(caller, callee),
                      topology.usedBy(caller).get(to),
                      topology.usersOf(callee).get(from)))
              .as("run %d, from %d to %d", run, from, to)
              .containsOnly(expected);
        }
      }
    }
  }

  private static boolean needs(Component user, Component used, List<Component> all, int steps) {
    return steps > 0
        && user.dependencies().stream()
            .filter(edge -> !edge.impact().equals(Impact.none()))
            .flatMap(edge -> all.stream().filter(one -> one.id().equals(edge.on())))
            .anyMatch(next -> next.equals(used) || needs(next, used, all, steps - 1));
  }

  private static Component component(int index, Random random) {
    List<String> stacks = STACKS.get(random.nextInt(STACKS.size()));
    Component.Builder builder =
        Component.builder("c" + index)
            .position(
                new Position(
                    stacks,
                    random.nextInt(3) > 0 ? Kind.SERVICE : Kind.STORE,
                    random.nextInt(3),
                    random.nextInt(4) > 0,
                    true,
                    Set.of(),
                    List.of()));
    for (int other = 0; other < SIZE; other++) {
      if (other != index && random.nextInt(6) == 0) {
        builder.dependsOn("c" + other, random.nextInt(3) == 0 ? Impact.none() : Impact.maybe());
      }
    }
    return builder.build();
  }
}
