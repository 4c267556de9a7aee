package dev.panopticon.core.watch;

import static dev.panopticon.core.watch.Given.single;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.testing.Polling;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FirstFetchesTest extends WatchedSource {

  /** In each call it answers the first few clusters, and runs out of time for the others. */
  private final class Store implements SampleSource {
    private final List<Integer> calls = new CopyOnWriteArrayList<>();
    private final List<Integer> answered;

    /** The last number applies to all further calls. */
    Store(List<Integer> answered) {
      this.answered = answered;
    }

    @Override
    public List<Snapshot> fetchEach(List<? extends Collection<Query>> queries) {
      int count = answered.get(Math.min(calls.size(), answered.size() - 1));
      calls.add(queries.size());
      Snapshot sound = single(calls.size(), "healthy");
      return IntStream.range(0, queries.size())
          .mapToObj(i ->
              i < count ? sound : WatchedCluster.failed(queries.get(i), sound.at(), "too late"))
          .toList();
    }

    @Override
    public Snapshot fetch(Collection<Query> queries) {
      return fetchEach(List.of(queries)).get(0);
    }

    @Override
    public boolean mergesQueries() {
      return true;
    }
  }

  private static List<Integer> numbers(String text) {
    return List.of(text.split(" ")).stream().map(Integer::valueOf).toList();
  }

  @ParameterizedTest
  @CsvSource({
    // clusters answered in each call, clusters asked in each call, healthy clusters
    "4, 4, 4",
    "1 2 1, 4 3 1, 4",
    "3 0, 4 1, 3",
    "0 4, 4, 0"
  })
  void firstRound_isRepeatedOnlyWhileTheStoreGivesMoreAnswers(
      String answered, String asked, int healthy) throws InterruptedException {
    Store store = new Store(numbers(answered));
    try (WatchPool pool = WatchPool.create()) {
      List<Rating> first = new ArrayList<>();
      for (Watch watch : start(pool, store, Duration.ofDays(1))) {
        first.add(watch.awaitFirstRound(Duration.ofMinutes(2)).rating());
        assertThat(watch.lastRound()).isPresent();
      }

      assertThat(store.calls).isEqualTo(numbers(asked));
      assertThat(first).filteredOn(Rating::isHealthy).hasSize(healthy);
      assertThat(first).filteredOn(Rating.UNKNOWN::equals).hasSize(4 - healthy);
    }
  }

  @Test
  void laterRounds_areNotRepeated() {
    Store store = new Store(List.of(4, 1));
    try (WatchPool pool = WatchPool.create()) {
      List<Watch> unused = start(pool, store, Duration.ofMillis(500));
      Polling.await().until(() -> store.calls.size() >= 4);

      assertThat(store.calls).doesNotContain(3);
    }
  }

  @Test
  void fetchEach_withoutTimeLeft_returnsWhatItHas() {
    Store store = new Store(List.of(1));

    List<Snapshot> snapshots =
        new FirstFetches(store, () -> false)
            .fetchEach(List.of(CLUSTER.queries(), CLUSTER.queries()));

    assertThat(store.calls).containsExactly(2);
    assertThat(snapshots.get(1).answers().values())
        .isNotEmpty()
        .allMatch(Answer.Failed.class::isInstance);
  }

  private static List<Watch> start(WatchPool pool, Store store, Duration interval) {
    pool.addTogether(() ->
        List.of("a", "b", "c", "d")
            .forEach(id -> Panopticon.of(CLUSTER.withId(id), store).every(interval).start(pool)));
    return List.copyOf(pool.watches().values());
  }
}
