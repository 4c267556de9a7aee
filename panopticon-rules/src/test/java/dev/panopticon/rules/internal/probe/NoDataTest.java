package dev.panopticon.rules.internal.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.Bands;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Condition;
import dev.panopticon.core.check.Question;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NoDataTest {
  private static final SampleSource EMPTY =
      queries ->
          new Snapshot(
              Instant.EPOCH,
              queries.stream()
                  .distinct()
                  .collect(Collectors.toMap(query -> query, query -> Answer.of())));

  @ParameterizedTest
  @CsvSource({
    "kube_pod_container_status_waiting_reason, 0",
    "kube_pod_container_status_waiting, 1"
  })
  void metricWithoutSeries_isDead_unlessOnlyFaultsHaveIt(String metric, int dead) {
    Check check =
        Check.builder(
                "waiting",
                Question.of(Query.of(metric)),
                Voters.wholeCluster(),
                Bands.healthy(Condition.equalTo(0)))
            .build();
    NoData noData = new NoData(EMPTY.fetch(check.queries()), label -> false);

    noData.ask(EMPTY, List.of(), List.of(check));

    assertThat(noData.blinding(check)).hasSize(dead);
  }
}
