package dev.panopticon.samples.cli.month;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.testing.TestSize;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A service begins to serve a protocol that nothing on the site served when {@code init} ran. */
class SecondProtocolIT {
  private static final Map<String, Program> PROGRAMS =
      Map.of(
          "http",
          Program.HTTP,
          "spring",
          Program.SPRING,
          "grpc",
          Program.GRPC,
          "own",
          Program.counting("till_responses_total", "route=/pay,code=", "200", "503"),
          "otel-grpc",
          Program.counting(
              "rpc_server_duration_milliseconds_count",
              "rpc_service=Till,rpc_grpc_status_code=",
              "0",
              "13"),
          "worker",
          Program.counting("till_jobs_processed_total", "status=", "success", "failed"));

  private final Site site = new Site();
  private final List<Program> running = new ArrayList<>();

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({
    "http, grpc, gRPC",
    "spring, otel-grpc, gRPC",
    "own, grpc, gRPC",
    "grpc, http, HTTP",
    "worker, http, HTTP",
    "grpc, spring, HTTP",
    "worker, grpc, gRPC"
  })
  void newProtocol_isNotMeasured_untilTheUpdate_andThenPages(
      String first, String second, String protocol) throws Exception {
    TestSize.skipUnlessFullOr(first + ", " + second, "http, grpc");
    Workload till =
        site.deploy(
            "shop",
            "till-grpc",
            (out, target, self) -> running.forEach(one -> one.expose(out, target, self)));
    Workload ofSecond = new Workload("shop", "second", PROGRAMS.get(second));
    Instant before = add(PROGRAMS.get(first));
    ofSecond.pods.addAll(till.pods);
    Instant after = add((out, target, self) -> ofSecond.program.expose(out, target, ofSecond));
    ofSecond.errorShare = 1;
    site.run(10);

    try (SiteServer server = new SiteServer(site, folder)) {
      String rules = server.init(before);
      String updated = server.update(rules, after);

      assertThat(server.unmeasured(rules, before)).doesNotContain("till");
      assertThat(server.unmeasured(rules, after))
          .contains("the " + protocol + " requests of till-grpc");
      assertThat(server.unmeasured(updated, after)).as("%s", updated).doesNotContain("till");
      assertThat(server.update(updated, after)).isEqualTo(updated);
      assertThat(server.replay(updated, after, site.scrapes.now()))
          .anyMatch(round -> round.pages() > 0);
    }
  }

  private Instant add(Program program) {
    running.add(program);
    site.run(40);
    return site.scrapes.now().minus(Scrapes.INTERVAL);
  }
}
