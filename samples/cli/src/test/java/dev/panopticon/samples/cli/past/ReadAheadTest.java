package dev.panopticon.samples.cli.past;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReadAheadTest {
  private static final Query REASON = Query.of("reason");
  private static final Duration STEP = Duration.ofSeconds(1);
  private static final int LAST = 99;

  private final Server plain = new Server(ReadAheadTest::time);

  private record Server(Function<Instant, Answer> answer, List<String> asked)
      implements SampleSource {
    Server(Function<Instant, Answer> answer) {
      this(answer, new ArrayList<>());
    }

    @Override
    public Snapshot fetch(Collection<Query> queries) {
      throw new AssertionError("a replay has no present");
    }

    @Override
    public Stream<Snapshot> history(Set<Query> queries, Instant from, Instant to, Duration step) {
      asked.add(from.getEpochSecond() + "-" + to.getEpochSecond());
      return Stream.iterate(from, at -> !at.isAfter(to), at -> at.plus(step))
          .map(at -> new Snapshot(at, Map.of(REASON, answer.apply(at))));
    }
  }

  private static Answer time(Instant at) {
    return Answer.of(Sample.of(Labels.none(), (double) at.getEpochSecond()));
  }

  private void assertEachStepGetsItsAnswer(Server ranges) {
    ReadAhead lookups = new ReadAhead(ranges, plain, Instant.ofEpochSecond(LAST), STEP);
    for (int second = 0; second <= LAST; second++) {
      Instant now = Instant.ofEpochSecond(second);
      assertThat(lookups.advanceTo(now).history(Set.of(REASON), now, now, Duration.ofMinutes(1)))
          .containsExactly(new Snapshot(now, Map.of(REASON, time(now))));
    }
  }

  @Test
  void lookupsOfManySteps_shareARange() {
    Server ranges = new Server(ReadAheadTest::time);

    assertEachStepGetsItsAnswer(ranges);

    assertThat(ranges.asked()).containsExactly("0-59", "60-99");
    assertThat(plain.asked()).isEmpty();
  }

  @Test
  void rangeThatFails_isNotRepeated_andEachStepIsAskedAlone() {
    Server ranges = new Server(at -> Answer.rejected("too many samples"));

    assertEachStepGetsItsAnswer(ranges);

    assertThat(ranges.asked()).hasSize(2);
    assertThat(plain.asked()).hasSize(LAST + 1);
  }
}
