package dev.panopticon.samples.statuspage.pager;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.core.watch.StatusTracker;
import dev.panopticon.prometheus.internal.alerting.NotificationCount;
import dev.panopticon.rules.RuleFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A symptom pages in the group of its cause. */
class SymptomGroupsTest {
  private static final String RULES =
      """
      panopticon: 1
      cluster: shop
      voters: 1
      components:
        db: { checks: { ok: { query: db, by: [], healthy: value == 1, for: 45s } } }
        cache: { checks: { ok: { query: cache, by: [], healthy: value == 1 } } }
        web:
          depends-on: { db: maybe, cache: maybe }
          checks: { ok: { query: web, by: [], healthy: value == 1, symptom: true, for: 15s } }
      """;

  /** Each word is a round, and tells whether db, cache and web work. */
  @ParameterizedTest
  @CsvSource({
    "111 010 010 010 010 111, 1",
    "111 010 110 010 010 010 010 111, 1",
    "111 010 110 110 110 110 110 111, 1",
    "111 000 000 000 000 100 100 111, 2",
    "111 000 000 000 000 010 010 111, 2"
  })
  void eachCause_isOnePage(String rounds, int pages, @TempDir Path folder) throws Exception {
    Cluster rules = RuleFiles.load(Files.writeString(folder.resolve("shop.yaml"), RULES));
    StatusTracker tracker = StatusTracker.create();
    NotificationCount count = new NotificationCount();
    Instant at = Instant.parse("2026-01-01T12:00:00Z");
    for (String round : rounds.split(" ", -1)) {
      at = at.plusSeconds(15);
      String text =
          "db %c\ncache %c\nweb %c\n".formatted(round.charAt(0), round.charAt(1), round.charAt(2));
      tracker
          .track(rules, RecordedSamples.of(SampleText.parse(text), at).fetch(rules.queries()))
          .ifPresent(count);
    }

    assertThat(count.rows().stream().mapToInt(NotificationCount.Row::pages).sum())
        .as("%s", count.rows())
        .isEqualTo(pages);
  }
}
