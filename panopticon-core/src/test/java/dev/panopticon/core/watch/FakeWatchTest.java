package dev.panopticon.core.watch;

import static dev.panopticon.core.rating.Rating.CRITICAL;
import static dev.panopticon.core.rating.Rating.HEALTHY;
import static dev.panopticon.core.rating.Rating.UNKNOWN;
import static dev.panopticon.core.rating.Rating.WARNING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.Impact;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.rating.Rating;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FakeWatchTest {
  private static final Cluster SHOP =
      Given.cluster(
          checked("db"),
          checked("cache"),
          checked("orders").dependsOn("db", Impact.hard()).dependsOn("cache", Impact.soft()));

  private final FakeWatch fake = FakeWatch.of(SHOP);
  private final List<String> heard = new ArrayList<>();

  private static Component.Builder checked(String id) {
    return Component.builder(id).check(Given.check(id, "c", Given.times(0, 0, 0, 0)));
  }

  private void hear(Transition transition) {
    heard.add(transition.subject() + " " + transition.now().rating().word());
  }

  @Test
  void of_isHealthyAndStartsNoThread() throws InterruptedException {
    Set<Thread> before = Thread.getAllStackTraces().keySet();
    Watch watch = FakeWatch.of(SHOP);
    watch.onTransition(this::hear);

    assertThat(watch.awaitFirstRound(Duration.ofDays(1)).explain()).startsWith("healthy: test");
    assertThat(watch.lastRound()).isPresent();
    assertThat(heard).isEmpty();
    assertThat(Thread.getAllStackTraces().keySet())
        .filteredOn(thread -> thread.getName().contains("listener"))
        .isSubsetOf(before);
  }

  @Test
  void rate_everyCombination_givesTheRatingsOfRealSamples() {
    for (Rating db : Rating.values()) {
      for (Rating cache : Rating.values()) {
        fake.rate("db", db);
        fake.rate("cache", cache);
        ClusterStatus real =
            SHOP.evaluate(
                Given.snapshot(
                    Given.NOON,
                    Map.of(
                        Given.query("db", "c"), Given.answer(db.word()),
                        Given.query("cache", "c"), Given.answer(cache.word()),
                        Given.query("orders", "c"), Given.answer("healthy"))));
        for (String id : List.of("db", "cache", "orders", "cluster")) {
          assertThat(fake.status().ratingOf(id)).as(id).isEqualTo(real.ratingOf(id));
        }
      }
    }
  }

  @Test
  void rate_callsListenersBeforeItReturns() {
    fake.onTransition(this::hear);
    fake.rate("db", CRITICAL);
    assertThat(heard).containsExactly("db critical", "orders critical", "cluster critical");
    assertThat(fake.status().rootCauses()).extracting(RootCause::id).containsExactly("db");

    heard.clear();
    fake.reset();
    assertThat(heard).containsExactly("db healthy", "orders healthy", "cluster healthy");
  }

  @Test
  void rate_fromAListener_keepsTheOrderForTheOthers() {
    fake.onTransition(transition -> {
      if (transition.became("cache", WARNING)) {
        fake.rate("cache", HEALTHY);
      }
    });
    fake.onTransition(this::hear);
    fake.rate("cache", WARNING);

    assertThat(heard)
        .filteredOn(line -> line.startsWith("cache"))
        .containsExactly("cache warning", "cache healthy");
  }

  @Test
  void rate_listenerUsesUnknownId_failsTheTest() {
    fake.onTransition(transition -> transition.became("database", CRITICAL));

    assertThatIllegalArgumentException()
        .isThrownBy(() -> fake.rate("db", CRITICAL))
        .withMessageContaining("has no component 'database'; it has ");
    Transition outsideListener = fake.lastRound().orElseThrow().transitions().get(0);
    assertThat(outsideListener.became("database", CRITICAL)).isFalse();
  }

  @Test
  void rate_listenerThrows_failsTheTest() {
    fake.onTransition(transition -> {
      throw new IllegalStateException("wrong");
    });

    assertThatIllegalStateException().isThrownBy(() -> fake.rate("db", UNKNOWN));
  }

  @Test
  void rate_duringMaintenance_isSilenced() {
    Maintenance window = Maintenance.ofComponent("db", Instant.EPOCH, Given.at(1L << 33), "");
    fake.tracker().change(state -> state.with(window));
    fake.onTransition(this::hear);
    fake.rate("db", CRITICAL);

    assertThat(heard).isEmpty();
    assertThat(fake.status().ratingOf("db")).isEqualTo(CRITICAL);
  }

  @Test
  void rate_wrongIdOrClosed_isRefused() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> fake.rate("database", CRITICAL))
        .withMessage("cluster test has no component 'database'; it has db, cache, orders");
    fake.close();
    assertThatIllegalStateException().isThrownBy(() -> fake.rate("db", CRITICAL));
  }
}
