package dev.panopticon.prometheus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.prometheus.scrape.ScrapeJob;
import dev.panopticon.prometheus.scrape.ScrapeSource;
import dev.panopticon.testing.Jvm;
import dev.panopticon.testing.Sampled;
import java.io.File;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Answers and scrapes around the limit of a process with 123 MiB, which is an eighth. */
@Sampled
class SmallMemoryIT {
  private static final Duration DEADLINE = Duration.ofSeconds(60);

  /** The process with little memory. */
  static final class Fetch {
    private Fetch() {}

    /** Fetches {@code m} from an address, and prints what came. */
    public static void main(String... args) {
      URI address = URI.create(args[1]);
      ScrapeJob job =
          ScrapeJob.named("node").targets(address.getAuthority()).timeout(DEADLINE).build();
      SampleSource source =
          args[0].equals("scrape")
              ? ScrapeSource.of(job).withDeadline(DEADLINE)
              : PrometheusSource.at(address).withDeadline(DEADLINE);
      Query m = Query.of("m");
      Snapshot snapshot = source.fetch(List.of(m));
      boolean isWhole =
          snapshot.answer(m) instanceof Answer.Samples all
              && !all.isPartial()
              && !all.samples().isEmpty();
      System.out.println(isWhole ? "whole" : snapshot.answer(m) + " " + snapshot.remarks());
    }
  }

  private static byte[] reply(FakeServer.Request request, int mebibytes) {
    boolean isScrape = request.path().equals("/metrics");
    String one =
        isScrape
            ? "m{path=\"/%07d\",code=\"200\"} 1%n"
            : "{\"metric\":{\"__name__\":\"m\",\"instance\":\"node%07d:9100\"},\"value\":[TIME,\"1\"]}"
                .replace("TIME", isScrape ? "" : request.time());
    int count = (mebibytes << 20) / one.formatted(0).length();
    String all =
        IntStream.range(0, count)
            .mapToObj(one::formatted)
            .collect(Collectors.joining(isScrape ? "" : ","));
    return isScrape
        ? FakeServer.reply("200 OK", "text/plain", all)
        : FakeServer.json(FakeServer.vector(all));
  }

  @ParameterizedTest
  @CsvSource({
    "query, 14, whole",
    "query, 17, all answers together are larger than 15 MiB",
    "scrape, 5, whole",
    "scrape, 14, all answers together are larger than 15 MiB",
    "scrape, 30, all answers together are larger than 15 MiB"
  })
  void answer_nearTheLimit_isReadOrRefused(String kind, int mebibytes, String expected)
      throws Exception {
    try (FakeServer server = FakeServer.replying(request -> reply(request, mebibytes))) {
      Process process =
          Jvm.process(
                  "-Xmx128m",
                  "-cp",
                  String.join(
                      File.pathSeparator,
                      "target/test-classes",
                      "target/classes",
                      System.getProperty("java.class.path"),
                      System.getProperty("jdk.module.path", "")),
                  Fetch.class.getName(),
                  kind,
                  server.base().toString())
              .start();

      assertThat(new String(process.getInputStream().readAllBytes(), UTF_8)).contains(expected);
      assertThat(process.waitFor()).isZero();
    }
  }
}
