package dev.panopticon.core.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.panopticon.core.internal.engine.Recalled.Coverage;
import dev.panopticon.testing.TestSize;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScrapeMemoryTest {
  private static final LabelSet TARGET = SeriesNotation.labels("{instance='a'}");
  private static final LabelSet HITS = SeriesNotation.labels("hits{instance='a'}");
  private static final long START = 1_700_000_000_000L;
  private static final String RATE = "rate(hits[1m])";

  private final ScrapeMemory memory = new ScrapeMemory();

  private Map<String, Recalled> poll(long time, List<Element> samples, String... queries) {
    return memory.begin(List.of(queries), time).finish(samples, Map.of(TARGET, true), () -> false);
  }

  private Recalled hits(int second, double value, String query) {
    long time = START + 1000L * second;
    return poll(time, List.of(new Element(HITS, value, time)), query).get(query);
  }

  private static Map<LabelSet, Double> values(Result result) {
    return ((Result.Vector) result)
        .elements().stream().collect(Collectors.toMap(Element::labels, Element::value));
  }

  private static double value(Recalled recalled) {
    return values(recalled.result()).get(TARGET);
  }

  private static boolean isUnobserved(Recalled recalled) {
    return recalled.result() instanceof Result.Refusal no && no.kind() == Result.Kind.UNOBSERVED;
  }

  /** The model is a store that keeps every sample, and computes every step of a subquery anew. */
  @Test
  void wholeAnswers_equalThoseOfAStoreThatForgetsNothing() {
    String[] queries = {
      "increase(hits[10m])",
      "max_over_time(hits{i='1'}[30m] offset 7m)",
      "hits - hits offset 12m",
      "hits unless absent(hits{i='2'} offset 1m)",
      "sum_over_time(sum(increase(hits[6m]))[40m:2m] offset 5m)",
      "count_over_time(hits[20m:45s])",
      "max_over_time(min_over_time(changes(hits[6m])[10m:1m] offset 2m)[25m:5m] offset 3m)"
    };
    Random random = new Random(Long.getLong("seed", 1));
    SeriesStore model = new SeriesStore();
    double[] counts = new double[4];
    boolean[] exist = new boolean[counts.length];
    Set<String> compared = new HashSet<>();
    long time = START;
    for (int round = 0; round < TestSize.of(20_000); round++) {
      time += random.nextInt(400) == 0 ? 400_000 : 5_000L * random.nextInt(2, 7);
      List<Element> samples = new ArrayList<>();
      for (int i = 0; i < counts.length; i++) {
        LabelSet labels = HITS.with("i", "" + i);
        // A counter begins at 0, because only the memory knows that it did not exist before.
        counts[i] = exist[i] ? counts[i] + random.nextInt(5) : 0;
        exist[i] ^= random.nextInt(exist[i] ? 90 : 30) == 0;
        if (exist[i]) {
          samples.add(new Element(labels, counts[i], time));
          model.add(labels, time, counts[i]);
        } else {
          model.markStale(labels, time);
        }
      }
      for (var answer : poll(time, samples, queries).entrySet()) {
        if (answer.getValue().coverage() == Coverage.WHOLE && !isUnobserved(answer.getValue())) {
          compared.add(answer.getKey());
          assertThat(values(answer.getValue().result()))
              .as("%s in round %d", answer.getKey(), round)
              .isEqualTo(values(CompiledQuery.of(answer.getKey()).evaluate(model, time)));
        }
      }
    }
    assertThat(compared).containsExactlyInAnyOrder(queries);
  }

  @Test
  void seriesThatEnds_isStaleAtOnce() {
    String query = "hits and count_over_time(hits[1m])";
    var unused = hits(0, 1, query);
    assertThat(values(hits(15, 1, query).result())).isNotEmpty();

    assertThat(values(poll(START + 30_000, List.of(), query).get(query).result())).isEmpty();
  }

  @Test
  void onlySelectedSeries_areWanted() {
    ScrapeMemory.Poll poll = memory.begin(List.of("rate(hits{instance='a'}[1m])"), START);

    assertThat(poll.wants(HITS)).isTrue();
    assertThat(poll.wants(HITS.with("instance", "b"))).isFalse();
    assertThat(poll.mayWant("other")).isFalse();
  }

  @Test
  void newQuery_doesNotTakeTheScrapesBeforeItAsObserved() {
    IntStream.range(0, 20).forEach(i -> hits(15 * i, i, RATE));

    assertThat(isUnobserved(hits(300, 20, "increase(hits[4m])"))).isTrue();
    assertThat(hits(315, 21, "increase(hits[4m])").coverage()).isEqualTo(Coverage.PART);
  }

  @Test
  void queryThatIsNoLongerAsked_isForgotten() {
    var unused = hits(0, 1, RATE);

    assertThat(memory.begin(List.of(), START + 60_000).wants(HITS)).isTrue();
    assertThat(memory.begin(List.of(), START + 3_700_000).wants(HITS)).isFalse();
  }

  @Test
  void secondClusterInTheSameRound_doesNotAddAScrape() {
    String pace = "irate(hits[1m])";
    Recalled last = null;
    for (int round = 0; round < 4; round++) {
      long time = START + 15_000L * round;
      var unused = poll(time, List.of(new Element(HITS, 30 * round, time)), RATE);
      last = poll(time + 5, List.of(new Element(HITS, 30 * round, time + 5)), pace).get(pace);
    }

    assertThat(value(last)).isEqualTo(2);
  }

  @Test
  void overlappingPolls_doNotLookLikeAReset() {
    String resets = "resets(hits[1m])";
    var unused = hits(0, 100, resets);
    ScrapeMemory.Poll first = memory.begin(List.of(resets), START + 15_000);
    ScrapeMemory.Poll second = memory.begin(List.of(resets), START + 20_000);

    var alsoUnused =
        first.finish(List.of(new Element(HITS, 120, START + 15_000)), Map.of(), () -> false);
    Map<String, Recalled> results =
        second.finish(List.of(new Element(HITS, 110, START + 20_000)), Map.of(), () -> false);

    assertThat(value(results.get(resets))).isZero();
  }

  @Test
  void clockThatIsSetBack_emptiesTheMemory() {
    IntStream.range(0, 20).forEach(i -> hits(15 * i, i, RATE));

    assertThat(isUnobserved(hits(100, 20, RATE))).isTrue();
    assertThat(value(hits(115, 50, RATE))).isCloseTo(2, within(1e-9));
  }

  @ParameterizedTest
  @ValueSource(strings = {"hits offset -1m", "rate(hits[1m] @ 1700000000)"})
  void futureAndFixedTimes_areRefused(String query) {
    assertThat(hits(0, 1, query).result().toString()).contains("UNSUPPORTED", "need a Prometheus");
  }

  @Test
  void stepThatFailed_failsTheRangesThatContainIt() {
    String query = "count_over_time((hits / on () hits)[2m:15s])";
    var unused = hits(0, 1, query);
    long time = START + 15_000;
    var alsoUnused =
        poll(
            time,
            List.of(new Element(HITS, 1, time), new Element(HITS.with("i", "2"), 1, time)),
            query);

    assertThat(hits(30, 1, query).result()).isInstanceOf(Result.Refusal.class);
    assertThat(hits(180, 1, query).result()).isInstanceOf(Result.Vector.class);
  }

  @Test
  void tooManySamples_leaveLongRangesIncompleteAndShortOnesWhole() {
    String longRange = "last_over_time(hits{i='0'}[8h]) + on () count(last_over_time(hits[8h]))";
    List<LabelSet> series = IntStream.range(0, 1000).mapToObj(i -> HITS.with("i", "" + i)).toList();
    Map<String, Recalled> last = Map.of();
    for (long time = START; time < START + Duration.ofHours(9).toMillis(); time += 15_000) {
      long at = time;
      last =
          poll(
              time,
              series.stream().map(one -> new Element(one, 1, at)).toList(),
              longRange,
              "changes(hits{i='0'}[1h])");
    }

    assertThat(last.get(longRange).coverage()).isEqualTo(Coverage.WITHOUT_PAST);
    assertThat(last.get(longRange).warnings().get(0)).contains("at most", "1200000 samples");
    assertThat(last.get("changes(hits{i='0'}[1h])").coverage()).isEqualTo(Coverage.WHOLE);
  }

  @Test
  void tooManySeries_failTheQuery() {
    Recalled last = null;
    for (long time = START; time < START + 45_000; time += 15_000) {
      long at = time;
      List<Element> samples =
          IntStream.rangeClosed(0, ScrapeMemory.MAX_SERIES)
              .mapToObj(i -> new Element(HITS.with("i", "" + i), 1, at))
              .toList();
      last = poll(time, samples, RATE).get(RATE);
    }

    assertThat(last.result().toString()).contains("UNOBSERVED", "at most 50000 series");
  }
}
