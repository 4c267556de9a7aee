package dev.panopticon.samples.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.samples.lab.ServerProcess;
import dev.panopticon.testing.Programs;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SiteHistoryIT {
  private static final String REQUESTS = "http_server_requests_seconds_count{job=\"service-1\"}";

  @Test
  void serve_writtenBlocks_areReadByPrometheus(@TempDir Path folder) throws Exception {
    Programs.require("prometheus");
    try (ServerProcess server =
            new SiteHistory(Instrumentation.SPRING, 4).serve(folder, Instant.now());
        PrometheusSource source =
            PrometheusSource.at(server.uri()).withDeadline(ExportCost.PATIENCE)) {
      assertThat(value(source, "count(%s)")).isEqualTo(180);
      assertThat(value(source, "min(count_over_time(%s[1d]))")).isBetween(5_760.0, 5_761.0);
      assertThat(value(source, "max(rate(%s[1d]))")).isBetween(4.9, 5.1);
    }
  }

  private static double value(PrometheusSource source, String template) {
    Query query = Query.of(template.formatted(REQUESTS));
    return ((Answer.Samples) source.fetch(List.of(query)).answer(query)).samples().get(0).value();
  }
}
