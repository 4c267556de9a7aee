package dev.panopticon.core.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.evidence.RecentChange.Kind;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChangeReaderTest {
  private static final Query SETS = Query.of("kube_replicaset_spec_replicas");

  /** Each word is one step, with a digit for the pods of each replica set. A hyphen is a gap. */
  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          rolling update,     3 31 22 13 03, 1
          strategy Recreate,  3 0 0 03,      3
          rollback,           3 03 03 13 30, 1 3
          scaling,            03 05 01,      ''
          to zero and back,   03 00 03,      ''
          from zero,          00 03,         ''
          new deployment,     - 3,           ''
          during a gap,       3 - 03,        ''
          """)
  void rollout_isWhenAnotherReplicaSetGetsPods(String event, String pods, String steps) {
    List<Snapshot> past = new ArrayList<>();
    for (String step : pods.replace("-", "").split(" ", -1)) {
      List<Sample> sets = new ArrayList<>();
      for (int i = 0; i < step.length(); i++) {
        sets.add(
            Sample.of(Labels.of(SETS.text(), "replicaset", "cart-" + i), step.charAt(i) - '0'));
      }
      past.add(new Snapshot(Instant.ofEpochSecond(past.size()), Map.of(SETS, Answer.of(sets))));
    }
    Component cart = Component.builder("cart").changes(Map.of(Kind.ROLLOUT, SETS)).build();

    assertThat(
            ChangeReader.read(cart, "instance", Set.of(), past).stream()
                .map(change -> Long.toString(change.at().getEpochSecond()))
                .collect(Collectors.joining(" ")))
        .as(event)
        .isEqualTo(steps);
  }
}
