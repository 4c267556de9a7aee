package dev.panopticon.samples.cli.past;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.watch.Timeline;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.prometheus.internal.alerting.NotificationCount;
import dev.panopticon.samples.cli.output.ResultStream;
import dev.panopticon.samples.cli.output.Shell;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/** Compares a quick replay with one of every step. */
public final class BothWays {
  private BothWays() {}

  /** Both must give the same pages and warnings, at the same steps and for the same checks. */
  public static void assertSamePages(
      Cluster rules, PrometheusSource source, Instant first, Instant last, Duration step) {
    assertThat(notifications(rules, source, new PastWatch.Period(first, last, step, true)))
        .containsExactlyElementsOf(
            notifications(rules, source, new PastWatch.Period(first, last, step, false)));
  }

  private static List<String> notifications(
      Cluster rules, PrometheusSource source, PastWatch.Period period) {
    List<String> all = new ArrayList<>();
    AtomicInteger rated = new AtomicInteger();
    Timeline timeline =
        new PastWatch(silentShell(), source, any -> {})
            .replay(
                rules,
                period,
                round -> {
                  NotificationCount pager = new NotificationCount();
                  pager.accept(round);
                  pager.rows().forEach(row -> all.add(round.status().at() + " " + row));
                  rated.incrementAndGet();
                });
    System.out.printf(
        "%s: %d of %d steps rated, %d notifications%n",
        period, rated.get(), timeline.snapshots(), all.size());
    all.add(timeline.snapshots() + " steps until " + timeline.to());
    return all;
  }

  /** Returns a shell whose output is dropped. */
  public static Shell silentShell() {
    OutputStream nowhere = OutputStream.nullOutputStream();
    return new Shell(
        ResultStream.to(nowhere),
        new PrintStream(nowhere, true, UTF_8),
        Map.of(),
        false,
        Clock.systemUTC(),
        Path.of(""));
  }
}
