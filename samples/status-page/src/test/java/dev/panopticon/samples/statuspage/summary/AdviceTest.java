package dev.panopticon.samples.statuspage.summary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.Bands;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Condition;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.Reason;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.SampleText;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AdviceTest {
  @Test
  void causeWithAReason_getsTheFirstStepOfThatReason() {
    Check pods =
        Check.builder("pods", "missing", Voters.wholeCluster(), Bands.healthy(Condition.equalTo(0)))
            .build();
    Reason memory =
        new Reason(
            "memory",
            Query.of("killed"),
            Set.of(),
            "it is OOMKilled",
            "First: `show {{ $labels.pod }}`.");
    RecordedSamples source =
        RecordedSamples.of(
            SampleText.parse("missing 1\nkilled{pod=\"cart-0\"} 1\n"), Instant.EPOCH);
    ClusterStatus status =
        Cluster.of("lab", Component.builder("cart").check(pods).reasons(List.of(memory)).build())
            .evaluate(source)
            .withReasons(source);

    assertThat(Advice.of(status.components().get(0), status.causes()).map(Advice::command))
        .contains("show cart-0");
  }
}
