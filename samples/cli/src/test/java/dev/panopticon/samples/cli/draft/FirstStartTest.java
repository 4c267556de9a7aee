package dev.panopticon.samples.cli.draft;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.samples.cli.output.ResultStream;
import dev.panopticon.samples.cli.output.Shell;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FirstStartTest {
  private static final Query SLOW = Query.of("slow");
  private static final List<Sample> ONE = List.of(Sample.of(Labels.none(), 1));

  @ParameterizedTest
  @CsvSource({"false, it took too long", "true, its answers are partial"})
  void draftFromIncompleteAnswers_isMadeAgain(
      boolean isPartial, String reason, @TempDir Path folder) throws Exception {
    Answer incomplete =
        isPartial
            ? new Answer.Samples(ONE, List.of(), true)
            : new Answer.Failed(reason, Answer.Trouble.NO_ANSWER);
    AtomicInteger drafts = new AtomicInteger();
    SampleSource server =
        queries -> {
          Query query = queries.iterator().next();
          boolean fails = query.equals(SLOW) && drafts.incrementAndGet() == 1;
          return new Snapshot(
              Instant.EPOCH,
              Map.of(query, fails ? incomplete : new Answer.Samples(ONE, List.of())));
        };
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    Shell shell =
        new Shell(
            ResultStream.to(log),
            new PrintStream(log, true, UTF_8),
            Map.of(),
            false,
            Clock.systemUTC(),
            folder);
    Path file = folder.resolve("cluster.yaml");

    new FirstStart(shell, server)
        .write(
            file,
            source -> {
              source.fetch(List.of(SLOW));
              return new FirstStart.Rules("draft " + drafts, List.of());
            });

    assertThat(file).hasContent("draft 2");
    assertThat(log.toString(UTF_8)).containsOnlyOnce(reason);
  }
}
