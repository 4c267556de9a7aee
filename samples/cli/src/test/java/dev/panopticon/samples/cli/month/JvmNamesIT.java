package dev.panopticon.samples.cli.month;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.rating.Rating;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** JVMs without Micrometer, with the rules from {@code init}. */
class JvmNamesIT {
  private static final List<String> JOBS = List.of("ledger", "console", "cart", "mailer");

  private final Scrapes out = new Scrapes();

  @Test
  void fullHeap_underEachExporter_failsTheChecksOfHeapAndPauses(@TempDir Path folder)
      throws Exception {
    Instant calm = run(20, 6e8, 0);
    Instant full = run(6, 9.9e8, 0.8);

    try (SiteServer server = new SiteServer(out, folder)) {
      String rules = server.init(calm);
      ClusterStatus before = server.status(rules, calm);
      ClusterStatus after = server.status(rules, full);

      assertThat(before.rating()).as(rules + before.explain()).isEqualTo(Rating.HEALTHY);
      for (String job : JOBS) {
        assertThat(List.of(after.ratingOf(job + "/heap"), after.ratingOf(job + "/pauses")))
            .as(rules + after.explain())
            .containsExactly(Rating.WARNING, Rating.CRITICAL);
      }
    }
  }

  /** Returns the time of the last scrape. */
  private Instant run(int minutes, double used, double paused) {
    for (int i = 0; i < 2 * minutes; i++) {
      client("job=ledger,instance=a:9404", "bytes_used", "bytes_max", used, paused); // 0.x
      client("job=console,instance=b:9404", "used_bytes", "max_bytes", used, paused); // 1.x
      String scraped = "job=cart,instance=c:9464";
      out.gauge("up", scraped, 1);
      agent(scraped, used, paused);
      out.timer(
          "http_server_request_duration_seconds",
          scraped + ",http_route=/cart,http_response_status_code=200",
          5,
          0.05);
      agent("job=mailer,instance=5f0c2a", used, paused); // pushes, and so has no up
      out.next();
    }
    return out.now().minus(Scrapes.INTERVAL);
  }

  private void client(String target, String usedName, String maxName, double used, double paused) {
    out.gauge("up", target, 1);
    out.gauge("jvm_memory_" + usedName, target + ",area=heap", used);
    out.gauge("jvm_memory_" + maxName, target + ",area=heap", 1e9);
    out.gauges("process_", target, "open_fds=300, max_fds=65536");
    out.counter("jvm_gc_collection_seconds_sum", target + ",gc=G1 Young Generation", 0.005);
    out.counter("jvm_gc_collection_seconds_sum", target + ",gc=G1 Old Generation", paused);
  }

  private void agent(String target, double used, double paused) {
    String pool = target + ",jvm_memory_type=heap,jvm_memory_pool_name=G1 Old Gen";
    out.gauge("target_info", target + ",telemetry_sdk_language=java", 1);
    out.gauge("jvm_memory_used_bytes", pool, used);
    out.gauge("jvm_memory_limit_bytes", pool, 1e9);
    out.counter("jvm_gc_duration_seconds_sum", target + ",jvm_gc_name=G1 Young Generation", 0.005);
    out.counter("jvm_gc_duration_seconds_sum", target + ",jvm_gc_name=G1 Old Generation", paused);
  }
}
