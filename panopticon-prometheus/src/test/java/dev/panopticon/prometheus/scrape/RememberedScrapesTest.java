package dev.panopticon.prometheus.scrape;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Condition;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.testing.SourceClocks;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RememberedScrapesTest {
  private static final Query RATE = Query.of("rate(hits[1m]) * 15");
  private static final Labels SECOND = Labels.of(Map.of("job", "node", "instance", "/b"));

  private FakeExporters exporters;
  private ScrapeSource source;
  private Instant now = FakeExporters.NOW;
  private int hits = 100;

  @BeforeEach
  void start() throws IOException {
    exporters = new FakeExporters();
    source = SourceClocks.follow(exporters.source("/a", "/b"), () -> now);
  }

  @AfterEach
  void stop() throws IOException {
    exporters.close();
  }

  private Snapshot poll(boolean isSecondUp, Query... queries) {
    now = now.plusSeconds(15);
    hits += 30;
    String text = "hits " + hits + "\n";
    exporters.with("/a", text).with("/b", isSecondUp ? text : "<html>\n");
    return source.fetch(List.of(queries));
  }

  private static List<String> rounded(Answer answer) {
    return ((Answer.Samples) answer)
        .samples().stream()
            .map(one -> one.labels().value("instance") + " " + Math.round(one.value()))
            .toList();
  }

  @Test
  void rate_isKnownFromTheSecondScrape() {
    assertThat(poll(true, RATE).answer(RATE).gap()).isEqualTo(Answer.Gap.REFILLING);

    Answer second = poll(true, RATE).answer(RATE);

    assertThat(rounded(second)).containsExactly("/a 30", "/b 30");
    assertThat(((Answer.Samples) second).isPartial()).isFalse();
  }

  @Test
  void sum_isKnownFromTheFirstScrape() {
    Query sum = Query.of("sum(hits)");

    assertThat(poll(true, sum).answer(sum)).isEqualTo(Answer.of(Sample.of(Labels.none(), 260)));
  }

  @Test
  void pollWithOtherQueries_isRememberedToo() {
    Query scrapes = Query.of("count_over_time(hits[1m])");
    var unused = List.of(poll(true, scrapes), poll(true, Query.of("up")));

    assertThat(rounded(poll(true, scrapes).answer(scrapes))).containsExactly("/a 3", "/b 3");
  }

  @Test
  void targetThatFails_isStaleAtOnceAndMissing() {
    Query current = Query.of("hits and rate(hits[1m])");
    Query falls = Query.of("resets(up[30s])");
    var unused = List.of(poll(true, current, falls), poll(true, current, falls));

    Snapshot snapshot = poll(false, current, falls);

    assertThat(rounded(snapshot.answer(current))).containsExactly("/a 190");
    assertThat(((Answer.Samples) snapshot.answer(current)).missing()).containsExactly(SECOND);
    assertThat(rounded(snapshot.answer(falls))).containsExactly("/a 0", "/b 1");
    assertThat(((Answer.Samples) snapshot.answer(falls)).isPartial()).isFalse();
  }

  @Test
  void emptyFilter_isNotHealthyUntilEachTargetHasTwoScrapes() {
    Check check =
        Check.of(
            "hits",
            "rate(hits[1m]) > 100",
            new Voters(List.of("instance"), 0, List.of(), Optional.empty(), true),
            Condition.of("false", row -> false));
    List<Rating> ratings = new ArrayList<>();
    for (boolean isSecondUp : List.of(false, false, true, true)) {
      ratings.add(check.rate(poll(isSecondUp, check.queries().get(0)), "instance").rating());
    }

    assertThat(ratings)
        .containsExactly(Rating.UNKNOWN, Rating.UNKNOWN, Rating.UNKNOWN, Rating.HEALTHY);
  }
}
