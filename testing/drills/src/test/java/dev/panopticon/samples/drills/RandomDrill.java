package dev.panopticon.samples.drills;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.watch.Panopticon;
import dev.panopticon.core.watch.Watch;
import dev.panopticon.samples.lab.Await;
import java.util.List;
import java.util.Random;

/** Injects random faults, and compares each rating with the actual state. */
final class RandomDrill {
  private final TestedSystem system;
  private final Watch watch;

  private RandomDrill(TestedSystem system, Watch watch) {
    this.system = system;
    this.watch = watch;
  }

  /** Injects a number of faults; the same seed repeats them, if the system behaves the same. */
  static void run(
      TestedSystem system, Cluster cluster, SampleSource source, int faults, long seed) {
    System.out.println(cluster.about().title() + ", at random, -Dseed=" + seed);
    Random random = new Random(seed);
    try (Watch watch = Panopticon.of(cluster, source).every(Drill.ROUND).start()) {
      RandomDrill drill = new RandomDrill(system, watch);
      drill.agree("nothing");
      for (int number = 0; number < faults; number++) {
        List<String> possible = Fault.possible(system);
        String fault = possible.get(random.nextInt(possible.size()));
        system.inject(fault);
        drill.agree(fault);
      }
    }
  }

  /**
   * Waits until the measured rating matches the actual state; hold times would only delay it. It
   * may be late, but must not be too good after the deadline.
   */
  private void agree(String fault) {
    long after = System.nanoTime();
    long due = after + Drill.TWO_SCRAPES.toNanos();
    boolean isAgreed =
        Await.until(
            Drill.TWO_SCRAPES.plus(Drill.LATE), () -> System.nanoTime() > due && isTrue(fault));
    ClusterStatus status = watch.status();
    assertThat(isAgreed).as(() -> Drill.describe(system, fault, system.probe(), status)).isTrue();
    System.out.printf("%-26s  %s%n", fault, Drill.measured(status).word());
  }

  private boolean isTrue(String fault) {
    ActualState actual = system.probe();
    ClusterStatus status = watch.status();
    if (actual.isBelow(Drill.measured(status))) {
      fail("better than the actual state%n%s", Drill.describe(system, fault, actual, status));
    }
    return actual.rating() == Drill.measured(status);
  }
}
