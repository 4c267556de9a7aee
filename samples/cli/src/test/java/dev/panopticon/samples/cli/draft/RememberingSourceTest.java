package dev.panopticon.samples.cli.draft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RememberingSourceTest {
  private static final Query UP = Query.of("up");
  private static final Query SLOW = Query.of("slow");

  @Test
  void fetch_asksAgain_onlyIfAnAnswerIsMissing() {
    List<Collection<Query>> asked = new ArrayList<>();
    SampleSource source =
        new RememberingSource(queries -> {
          asked.add(queries);
          return new Snapshot(
              Instant.EPOCH, Map.of(UP, Answer.of(List.of()), SLOW, Answer.failed("timed out")));
        });

    assertThat(source.fetch(List.of(UP, SLOW)).answers()).containsOnlyKeys(UP, SLOW);
    assertThat(source.fetch(List.of(UP)).answers()).containsOnlyKeys(UP);
    assertThat(source.fetch(List.of(SLOW)).answer(SLOW)).isInstanceOf(Answer.Failed.class);

    assertThat(asked).containsExactly(List.of(UP, SLOW), List.of(SLOW));
  }
}
