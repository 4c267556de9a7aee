package dev.panopticon.core.watch;

import dev.panopticon.core.internal.plan.NoData;
import dev.panopticon.core.sample.Snapshot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A run of snapshots of a replay that have no data, and differ only in their times. */
final class StepsWithoutData {
  /** Skipping some of fewer steps would not save anything worth mentioning. */
  private static final int MIN_SIZE = 100;

  private final Snapshot first;
  private final List<Instant> times = new ArrayList<>();

  private StepsWithoutData(Snapshot first) {
    this.first = first;
    times.add(first.at());
  }

  /** Passes on each long run as a whole, and all other snapshots one by one, in their order. */
  static void split(
      Stream<Snapshot> snapshots, Consumer<Snapshot> single, Consumer<StepsWithoutData> run) {
    Splitter splitter = new Splitter(single, run);
    snapshots.sequential().forEachOrdered(splitter::add);
    splitter.endRun();
  }

  int size() {
    return times.size();
  }

  Instant time(int index) {
    return times.get(index);
  }

  Snapshot snapshot(int index) {
    return new Snapshot(time(index), first.answers(), first.remarks(), first.replicas());
  }

  private boolean isContinuedBy(Snapshot next) {
    return next.at().isAfter(time(size() - 1))
        && next.answers().equals(first.answers())
        && next.remarks().equals(first.remarks())
        && next.replicas().equals(first.replicas());
  }

  private static final class Splitter {
    private final Consumer<Snapshot> single;
    private final Consumer<StepsWithoutData> run;
    private @Nullable StepsWithoutData open;

    Splitter(Consumer<Snapshot> single, Consumer<StepsWithoutData> run) {
      this.single = single;
      this.run = run;
    }

    void add(Snapshot snapshot) {
      if (open != null && open.isContinuedBy(snapshot)) {
        open.times.add(snapshot.at());
        return;
      }
      endRun();
      if (NoData.fills(snapshot)) {
        open = new StepsWithoutData(snapshot);
      } else {
        single.accept(snapshot);
      }
    }

    void endRun() {
      StepsWithoutData ended = open;
      open = null;
      if (ended == null) {
        return;
      }
      if (ended.size() >= MIN_SIZE) {
        run.accept(ended);
        return;
      }
      for (int i = 0; i < ended.size(); i++) {
        single.accept(ended.snapshot(i));
      }
    }
  }
}
