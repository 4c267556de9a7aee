package dev.panopticon.prometheus.scrape;

import static dev.panopticon.prometheus.scrape.FakeExporters.ask;
import static dev.panopticon.prometheus.scrape.FakeExporters.told;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** How long exporters are waited for, and what is left behind. */
@Timeout(120)
class ScrapeDeadlineTest {
  private static final Duration LONG = Duration.ofSeconds(50);

  private FakeExporters exporters;

  @BeforeEach
  void start() throws IOException {
    exporters = new FakeExporters();
  }

  @AfterEach
  void stop() throws IOException {
    exporters.close();
  }

  @Test
  void hangingExporter_costsNothingBeyondItsTimeoutAndTheDeadline() {
    exporters
        .with("/silent", exchange -> exporters.hang())
        .with(
            "/drip",
            exchange -> {
              String half = "HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\nm 1\n";
              exchange.out().write(half.getBytes(StandardCharsets.UTF_8));
              exchange.out().flush();
              exporters.hang();
            })
        .with("/well", "m 1\n");
    ScrapeJob job =
        ScrapeJob.named("node")
            .targets(exporters.target("/silent"))
            .targets(exporters.target("/drip"))
            .timeout(Duration.ofMillis(300))
            .build();

    ScrapeSource timedOut = ScrapeSource.of(job, workingJob()).withDeadline(LONG);
    assertThat(told(ask(timedOut, "up")))
        .containsExactly(
            "up{instance=\"/drip\",job=\"node\"} 0",
            "up{instance=\"/silent\",job=\"node\"} 0",
            "up{instance=\"/well\",job=\"working\"} 1");
    assertThat(exporters.warnings(timedOut, "up"))
        .containsExactly(
            "http://HOST/silent (job node) is not scraped: no answer within the timeout of 0.3 s",
            "http://HOST/drip (job node) is not scraped: no answer within the timeout of 0.3 s");
    assertThat(
            exporters.warnings(
                exporters.source("/silent", "/drip").withDeadline(Duration.ofMillis(300)), "up"))
        .containsExactly(
            "http://HOST/silent (job node) is not scraped: no answer within the deadline of 0.3 s",
            "http://HOST/drip (job node) is not scraped: no answer within the deadline of 0.3 s");
  }

  /** There is no circuit breaker. Scraped one by one, they would not all fit into the deadline. */
  @Test
  void deadExporters_costTheirTimeoutOnceTogether() {
    ScrapeJob.Builder job = ScrapeJob.named("node").timeout(LONG.dividedBy(50));
    for (int i = 0; i < 60; i++) {
      exporters.with("/" + i, exchange -> exporters.hang());
      job.targets(exporters.target("/" + i));
    }

    exporters.with("/well", "m 1\n");

    Answer.Samples up = ask(ScrapeSource.of(job.build(), workingJob()).withDeadline(LONG), "up");

    assertThat(up.samples()).hasSize(61);
    assertThat(up.samples().stream().mapToDouble(Sample::value).sum()).isEqualTo(1);
  }

  private ScrapeJob workingJob() {
    return ScrapeJob.named("working").targets(exporters.target("/well")).timeout(LONG).build();
  }

  /** Nobody knows whether they are down: what they would have said is missing, up included. */
  @Test
  void targetsThatNobodyHadTimeFor_areMissing() {
    exporters.with("/silent", exchange -> exporters.hang()).with("/well", "m 1\n");
    ScrapeSource source =
        exporters.source("/silent", "/well").withMaxInFlight(1).withDeadline(Duration.ofSeconds(3));

    Snapshot snapshot = source.fetch(List.of(Query.of("up"), Query.of("up{instance=\"/well\"}")));

    Answer.Samples up = (Answer.Samples) snapshot.answer(Query.of("up"));
    assertThat(told(up)).containsExactly("up{instance=\"/silent\",job=\"node\"} 0");
    assertThat(up.missing())
        .as("whoever is silent may be this target")
        .containsExactly(Labels.none());
    assertThat(up.warnings())
        .containsExactly(
            "http://%s/silent (job node) is not scraped: no answer within the deadline of 3 s"
                .formatted(exporters.address()));
    assertThat(snapshot.answer(Query.of("up{instance=\"/well\"}")))
        .isEqualTo(new Answer.Samples(List.of(), List.of(), up.missing()));
    assertThat(snapshot.remarks())
        .containsExactly(
            "http://%s/well (job node) was not scraped: others took the whole deadline of 3 s"
                .formatted(exporters.address()));
  }

  @Test
  void scrapesAtOnce_areLimited() {
    AtomicInteger now = new AtomicInteger();
    AtomicInteger peak = new AtomicInteger();
    String[] paths = IntStream.range(0, 12).mapToObj(i -> "/" + i).toArray(String[]::new);
    for (String path : paths) {
      exporters.with(
          path,
          exchange -> {
            peak.accumulateAndGet(now.incrementAndGet(), Math::max);
            exchange.reply("200 OK", "", "m 1\n");
            now.decrementAndGet();
          });
    }

    assertThat(ask(exporters.source(paths).withMaxInFlight(2), "m").samples()).hasSize(12);
    assertThat(peak.get()).isLessThanOrEqualTo(3); // the last may still be closing
  }

  @Test
  void interrupt_givesFailedAnswersAndStaysSet() {
    exporters.with("/silent", exchange -> exporters.hang());
    Thread.currentThread().interrupt();

    Answer answer = exporters.source("/silent").fetch(List.of(Query.of("m"))).answer(Query.of("m"));

    assertThat(Thread.interrupted()).isTrue();
    assertThat(answer).isEqualTo(Answer.failed("interrupted before all exporters were scraped"));
  }

  @Test
  void rounds_leaveNoThreadsBehind() throws InterruptedException {
    exporters.with("/silent", exchange -> exporters.hang()).with("/well", "m 1\n");
    ScrapeSource source = exporters.source("/silent", "/well").withDeadline(Duration.ofMillis(20));
    for (int i = 0; i < 50; i++) {
      Answer.Samples up = ask(source, "up"); // a busy machine may not get to ask both
      assertThat(up.isPartial() || up.samples().size() == 2).isTrue();
    }

    List<Thread> left = new ArrayList<>();
    Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().equals(ScrapeBatch.THREAD_NAME))
        .forEach(left::add);
    for (Thread thread : left) {
      thread.join(LONG.toMillis());
      assertThat(thread.isAlive()).isFalse();
    }
  }
}
