package dev.panopticon.rules.property;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.panopticon.core.check.Bands;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Condition;
import dev.panopticon.core.check.Question;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.sample.Query;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Components that notice a lost majority, and some that do not. */
class LostMajorityTest {
  private static Cluster cluster(int size, Combination combination, double healthy) {
    Bands bands = Bands.healthy(Condition.of("value == " + healthy, row -> row.value() == healthy));
    return Cluster.of(
        "test",
        List.of(
            Component.builder("db")
                .check(
                    Check.builder("c", Question.of(Query.of("m")), Voters.hosts(size), bands)
                        .combine(combination)
                        .build())
                .build()));
  }

  @Test
  void check_quorum_passesWithOneClusterASize() {
    List<Integer> sizes = new ArrayList<>();

    assertThatCode(() ->
            RuleProperties.checkLostMajority(
                "db",
                size -> {
                  sizes.add(size);
                  return cluster(size, Combination.quorum(), 1);
                }))
        .doesNotThrowAnyException();
    assertThat(sizes).containsExactly(3, 4, 5, 6, 7);
  }

  @Test
  void check_bestOfAll_isFalsifiedByTheSmallestLoss() {
    assertThatThrownBy(() ->
            RuleProperties.checkLostMajority("db", size -> cluster(size, Combination.best(), 1)))
        .isInstanceOf(AssertionError.class)
        .hasMessage(
            """
            falsified: a lost majority is critical
            of 3 hosts without [node1, node2], db is healthy
            its explanation:
            healthy: test
            """);
  }

  @Test
  void check_neverHealthy_isRefused() {
    assertThatThrownBy(() ->
            RuleProperties.checkLostMajority(
                "db", size -> cluster(size, Combination.quorum(), Double.NaN)))
        .isInstanceOf(AssertionError.class)
        .hasMessageStartingWith("db is critical with all 3 hosts:");
  }

  @Test
  void check_wrongComponentOrSize_saysWhatToDo() {
    assertThatThrownBy(() ->
            RuleProperties.checkLostMajority(
                "cache", size -> cluster(size, Combination.quorum(), 1)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("the component must be one of [db], was cache");
    assertThatThrownBy(() ->
            RuleProperties.checkLostMajority("db", size -> cluster(3, Combination.quorum(), 1)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage(
            "the cluster of size 4 must expect 4 hosts in db, but expects 3: pass the size as a parameter of the rules");
  }
}
