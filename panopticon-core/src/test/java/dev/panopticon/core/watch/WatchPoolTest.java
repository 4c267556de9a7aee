package dev.panopticon.core.watch;

import static dev.panopticon.core.watch.Given.single;
import static dev.panopticon.testing.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WatchPoolTest extends WatchedSource {
  private static final Duration OFTEN = Duration.ofMillis(20);
  private static final Duration ONCE = Duration.ofDays(1);
  private static final Duration LONG = Duration.ofMinutes(2);

  private final WatchPool pool = WatchPool.create();
  private final Semaphore listenersMayReturn = new Semaphore(0);
  private final AtomicLong seconds = new AtomicLong();

  @AfterEach
  void closePool() {
    pool.close();
  }

  private Snapshot next(String rating) {
    return single(seconds.incrementAndGet(), rating);
  }

  private Panopticon tenant(String id, Duration interval, SampleSource samples) {
    return Panopticon.of(CLUSTER.withId(id), samples)
        .every(interval)
        .onProblem(problem -> problems.add(problem.toString()));
  }

  private static List<Thread> poolThreads() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().startsWith("panopticon-"))
        .toList();
  }

  @Test
  void start_manyClusters_rateTheirOwnSamplesOnFewThreads() throws InterruptedException {
    for (int i = 0; i < 500; i++) {
      String rating = i % 2 == 0 ? "healthy" : "critical";
      tenant(rating + "-" + i, ONCE, queries -> next(rating)).onTransition(this::tell).start(pool);
    }
    for (Watch watch : pool.watches().values()) {
      String rating = watch.awaitFirstRound(LONG).rating().word();
      assertThat(watch.status().cluster().id()).startsWith(rating);
    }
    await().until(() -> poolThreads().size() <= SharedThreads.THREADS + 1);
    pool.close();

    assertThat(told).hasSize(3 * 250);
    assertThat(pool.watches()).isEmpty();
    assertThat(problems).isEmpty();
  }

  @Test
  void start_manySourcesAndListenersHang_othersGoOn() {
    Semaphore hanging = new Semaphore(0);
    for (int i = 0; i < 30; i++) {
      tenant("source-" + i, OFTEN, queries -> blocked(hanging)).start(pool);
      tenant("listener-" + i, OFTEN, queries -> next("healthy"))
          .onRound(round -> waitUntilClosed(hanging))
          .start(pool);
    }
    await().until(() -> hanging.availablePermits() == 60);

    Semaphore rounds = new Semaphore(0);
    tenant("well", OFTEN, queries -> next("healthy"))
        .onRound(round -> rounds.release())
        .start(pool);
    for (int i = 0; i < 5; i++) {
      ManualClock.acquire(rounds);
    }
    assertThat(hanging.availablePermits()).as("calls that hang are not repeated").isEqualTo(60);
    listenersMayReturn.release(Integer.MAX_VALUE);
  }

  private void waitUntilClosed(Semaphore hanging) {
    hanging.release();
    listenersMayReturn.acquireUninterruptibly();
  }

  @Test
  void close_oneWatch_interruptsItAndFreesItsId() throws InterruptedException {
    Semaphore inFetch = new Semaphore(0);
    Watch other = tenant("other", OFTEN, queries -> next("healthy")).start(pool);
    Watch first =
        tenant("a", OFTEN, queries -> blocked(inFetch)).onTransition(this::tell).start(pool);
    ManualClock.acquire(inFetch);
    Panopticon again = tenant("a", OFTEN, queries -> next("warning"));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> again.start(pool))
        .withMessageContaining("Cluster.withId");
    first.close();

    assertThat(pool.watches()).containsOnlyKeys("other");
    assertThat(again.start(pool).awaitFirstRound(LONG).rating()).isEqualTo(Rating.WARNING);
    assertThat(other.awaitFirstRound(LONG).rating()).isEqualTo(Rating.HEALTHY);
    assertThat(first.lastRound()).isEmpty();
    assertThat(told).isEmpty();
  }

  @Test
  void start_sourceThrows_isUnknownAndAskedAgain() {
    AtomicInteger calls = new AtomicInteger();
    SampleSource failingOnce =
        queries -> {
          if (calls.incrementAndGet() == 2) {
            throw new IllegalStateException("no route");
          }
          return single(1_000L * calls.get(), "healthy");
        };
    tenant("a", OFTEN, failingOnce).onTransition(this::tell).start(pool);
    await().until(() -> told.contains("cluster healthy"));

    assertThat(told).containsSubsequence("cluster unknown", "cluster healthy");
    assertThat(problems).containsExactly("java.lang.IllegalStateException: no route");
  }

  @Test
  void start_sourceMergesQueries_isCalledOnceForUpToHundredClusters() {
    List<Integer> sizes = new CopyOnWriteArrayList<>();
    SampleSource merging =
        new SampleSource() {
          @Override
          public Snapshot fetch(Collection<Query> queries) {
            return next("healthy");
          }

          @Override
          public List<Snapshot> fetchEach(List<? extends Collection<Query>> queries) {
            sizes.add(queries.size());
            return SampleSource.super.fetchEach(queries);
          }

          @Override
          public boolean mergesQueries() {
            return true;
          }
        };
    List<Watch> watches = new ArrayList<>();
    for (int i = 0; i < 130; i++) {
      watches.add(tenant("t" + i, Duration.ofMillis(100), merging).start(pool));
    }
    await().until(() -> sizes.contains(100) && sizes.contains(30));
    sizes.clear();
    watches.get(0).close();
    await().until(() -> sizes.contains(99));

    await().until(() -> watches.stream().allMatch(w -> w.status().rating().isHealthy()));
    assertThat(sizes).allMatch(size -> size <= 100);
  }

  @Test
  void close_byAListener_deliversTheRest() {
    tenant("a", ONCE, queries -> next("critical"))
        .onTransition(transition -> {
          pool.close();
          tell(transition);
        })
        .start(pool);
    await().until(() -> told.size() == 3);

    assertThat(problems).isEmpty();
    assertThatIllegalStateException()
        .isThrownBy(() -> tenant("b", ONCE, source).start(pool))
        .withMessage("the pool is closed");
  }

  @Test
  void close_whileClustersComeAndGo_publishesNothingAfterwards() {
    IntStream.range(0, 400)
        .parallel()
        .forEach(i -> {
          Watch watch =
              tenant("t" + i, Duration.ofMillis(1), queries -> next("critical"))
                  .onTransition(this::tell)
                  .start(pool);
          if (i % 2 == 0) {
            await().pollInterval(Duration.ofMillis(1)).until(() -> watch.lastRound().isPresent());
          }
          watch.close();
        });

    assertThat(pool.watches()).isEmpty();
    assertThat(told.size() % 3).isZero();
    assertThat(told).hasSizeGreaterThanOrEqualTo(3 * 200);
    assertThat(problems).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 10, 77, 1000})
  void slots_ofAnyNumber_areSpreadOverTheInterval(int count) {
    Duration interval = Duration.ofSeconds(15);
    long period = interval.toNanos();
    long[] offsets =
        IntStream.range(0, count)
            .mapToLong(index -> new Slot(index, interval).after(0) % period)
            .sorted()
            .toArray();
    for (int i = 0; i < count; i++) {
      long gap = Math.floorMod(offsets[(i + 1) % count] - offsets[i], period);
      assertThat(gap).isBetween(period / count / 3, 2 * period / count);
    }
  }

  @Test
  void start_moreSlowSourcesThanThreadsForThem_pollsEachAgain() {
    int count = 2 * SlowCalls.MIN_THREADS;
    List<AtomicInteger> rounds = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      AtomicInteger own = new AtomicInteger();
      rounds.add(own);
      SampleSource slow =
          queries -> {
            LockSupport.parkNanos(Duration.ofMillis(300).toNanos());
            own.incrementAndGet();
            return next("healthy");
          };
      tenant("slow-" + i, OFTEN, slow).start(pool);
    }
    await().until(() -> rounds.stream().allMatch(own -> own.get() >= 2));

    assertThat(problems).isEmpty();
  }

  @Test
  void slot_roundBeginsLate_keepsItsPlace() {
    Slot slot = new Slot(0, Duration.ofNanos(100));

    assertThat(List.of(0L, 3L, 49L, 51L, 100L, 420L))
        .map(slot::after)
        .containsExactly(100L, 100L, 100L, 200L, 200L, 500L);
  }
}
