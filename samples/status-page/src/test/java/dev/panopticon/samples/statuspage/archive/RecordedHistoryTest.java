package dev.panopticon.samples.statuspage.archive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.Given;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.watch.Subject;
import dev.panopticon.samples.statuspage.archive.RatingRepository.Span;
import dev.panopticon.samples.statuspage.archive.RemovalRepository.Removal;
import dev.panopticon.samples.statuspage.archive.TroubleRepository.News;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The history stays true when a clock is wrong, the source has a gap, or the rules change. */
class RecordedHistoryTest {
  private static final Instant FAR = Given.NOON.plus(Duration.ofDays(1000));

  @TempDir Path folder;
  private RecordingArchive page;

  @BeforeEach
  void start() {
    page = new RecordingArchive(folder);
  }

  @AfterEach
  void end() {
    page.close();
  }

  private List<String> ratings() {
    return page.archive.ratings().spans(Subject.cluster(), Given.NOON, page.now).stream()
        .map(Span::rating)
        .toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"PT20S", "PT2H", "P400D"})
  void samples_fromTheFuture_areSavedAtTheTimeOfThisMachine(Duration ahead) {
    page.take("disk: critical", "");
    page.restart();
    page.ahead = ahead;
    page.take("disk: warning", "");
    page.restart();
    assertThat(page.archive.remembered().at().orElseThrow()).isBefore(page.now.plusSeconds(60));
    page.ahead = Duration.ZERO;
    page.take("disk: critical", "", "");

    assertThat(page.incidents()).hasSize(3);
    assertThat(page.archive.ratings().lastSeen()).isEqualTo(page.now);
    assertThat(ratings())
        .containsExactly(
            "unseen", "critical", "healthy", "warning", "healthy", "critical", "healthy");
  }

  /** Older versions left the same rows when only the samples were ahead. */
  @Test
  void history_ofAMachineWhoseClockWasAhead_doesNotHideWhatFollows() {
    page.take("", "");
    Instant right = page.now;
    page.now = right.plus(Duration.ofDays(30));
    page.take("disk: critical", "disk: critical");
    page.now = right;
    page.take("", "disk: warning", "disk: warning");

    assertThat(ratings()).containsExactly("unseen", "healthy", "warning");
    assertThat(page.incidents())
        .singleElement()
        .satisfies(one -> assertThat(one.from()).isEqualTo(right.plusSeconds(20)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"P400D", "-P400D"})
  void clock_ofThisMachine_thatAloneIsWrong_deletesNothing(Duration error) {
    page.take("disk: critical", "");
    page.now = page.now.plus(error);
    page.ahead = error.negated();
    page.restart();
    page.take("", "");

    assertThat(page.incidents()).hasSize(1);
  }

  @Test
  void values_ofTheCheckThatDecidedAnIncident_lastAsLongAsIt() {
    page.take("disk: critical", "");
    page.now = page.now.plus(Duration.ofHours(1));
    page.take("");
    page.now = page.now.plus(Archive.NUMBERS_KEPT).plusSeconds(60);
    page.restart();
    page.take("");

    Instant before = page.now.minusSeconds(1);
    assertThat(
            page.archive.numbers().lines(Subject.check("disk", "c"), Given.NOON, before).values())
        .singleElement()
        .satisfies(points -> assertThat(points).hasSize(2));
    assertThat(page.archive.numbers().lines(Subject.check("load", "c"), Given.NOON, before))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "disk: warning, 'disk: failed, load: failed'",
    "'disk: failed, load: failed', disk: warning"
  })
  void incident_isNamedAfterItsFault_notAfterAGapOfTheSource(String first, String second) {
    page.take(first, second, first, "");

    assertThat(page.incidents())
        .map(IncidentRepository.Incident::peak)
        .filteredOn(peak -> !peak.rootCauses().equals(List.of("source")))
        .singleElement()
        .satisfies(peak -> {
          assertThat(peak.rootCauses()).containsExactly("disk");
          assertThat(peak.rating()).isEqualTo(Rating.WARNING);
        });
  }

  @Test
  void component_thatIsRemovedWhileThePageIsStopped_didNotRecover() {
    page.take("disk: critical");
    page.restart();
    page.rules = Given.cluster(Given.rated("other"));
    page.take("", "");

    assertThat(page.archive.troubles().news(Given.NOON, FAR))
        .extracting(News::sentence)
        .contains(
            "disk was removed from the rules while it was critical",
            "load was removed from the rules while it was healthy")
        .hasSize(3);
    assertThat(page.archive.removals().unrecovered(page.incidents().get(0)))
        .extracting(Removal::subject)
        .containsExactly(Subject.component("disk"));
  }

  @Test
  void component_thatIsRenamedWhileThePageIsStopped_wasNotRemoved() {
    page.take("disk: critical");
    page.restart();
    Component.Builder volume = Component.builder("volume");
    Given.rated("disk").build().checks().forEach(volume::check);
    page.sampled = Optional.of(page.rules);
    page.rules = Given.cluster(volume, Given.rated("load"));
    page.take("disk: critical", "");

    assertThat(page.archive.troubles().news(Given.NOON, FAR))
        .extracting(News::sentence)
        .contains("disk was renamed to volume", "volume is healthy again")
        .noneMatch(sentence -> sentence.contains("removed"));
    assertThat(page.incidents())
        .singleElement()
        .satisfies(one -> assertThat(page.archive.removals().unrecovered(one)).isEmpty());
  }
}
