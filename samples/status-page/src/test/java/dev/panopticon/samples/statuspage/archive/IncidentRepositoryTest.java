package dev.panopticon.samples.statuspage.archive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Given;
import dev.panopticon.core.cluster.Impact;
import dev.panopticon.samples.statuspage.archive.IncidentRepository.Incident;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IncidentRepositoryTest {
  private static final String WARNING = "disk: warning";
  private static final String OUTAGE = "disk: warning, load: critical";

  @TempDir Path folder;

  @Test
  void outages_insideAnOldWarning_areIncidentsOfTheirOwn_overARestart() {
    try (RecordingArchive page = new RecordingArchive(folder)) {
      page.take(WARNING, OUTAGE);
      page.restart();
      page.take(OUTAGE);
      assertThat(
              IncidentRepository.ofFirst(
                  Given.evaluate(page.rules, OUTAGE).causes(), page.archive.incidents().open()))
          .map(Incident::id)
          .contains("20260101-120020");
      page.take(WARNING, OUTAGE, WARNING);

      assertThat(describe(page.incidents()))
          .containsExactly(
              "20260101-120050 [load] critical 50-60",
              "20260101-120020 [load] critical 20-40",
              "20260101-120010 [disk] warning 10-");
      assertThat(page.incidents().get(0).involved()).containsExactly("load");
    }
  }

  @Test
  void incidents_thatHavePaged_stayApart_whenTheirCauseIsFound() {
    try (RecordingArchive page = new RecordingArchive(folder)) {
      page.rules =
          Given.cluster(
              Given.rated("db"),
              Given.rated("a").dependsOn("db", Impact.hard()),
              Given.rated("b").dependsOn("db", Impact.hard()));
      page.take("a: critical", "a: critical, b: critical");
      List<String> ids = page.incidents().stream().map(Incident::id).toList();
      page.take("a: critical, b: critical, db: critical", "");
      page.restart();

      assertThat(describe(page.incidents()))
          .containsExactly(
              "20260101-120020 [b] critical 20-40", "20260101-120010 [db] critical 10-40");
      assertThat(ids)
          .hasSize(2)
          .map(id -> page.archive.incidents().find(id).orElseThrow())
          .isEqualTo(page.incidents());
    }
  }

  @Test
  void outage_thatHasReturnedTwice_staysOneIncident() {
    try (RecordingArchive page = new RecordingArchive(folder)) {
      String down = "load: critical";
      page.take(down, "", down, "", down, "", down);
      assertThat(page.incidents().get(0).to()).isEmpty();
      page.take("", down, "", "", "", down);

      assertThat(describe(page.incidents()))
          .containsExactly(
              "20260101-120210 [load] critical 130-",
              "20260101-120050 [load] critical 50-100",
              "20260101-120030 [load] critical 30-40",
              "20260101-120010 [load] critical 10-20");
    }
  }

  @Test
  void history_thatMissesRounds_hasTheIncidentOfTheTracker() {
    try (RecordingArchive page = new RecordingArchive(folder)) {
      String down = "load: critical";
      page.skip(down, "", down, "");
      page.take(down, "", down);

      assertThat(page.tracked().incidents()).filteredOn(one -> one.isOpen()).hasSize(1);
      assertThat(describe(page.incidents())).containsExactly("20260101-120050 [load] critical 50-");
    }
  }

  @Test
  void cause_thatIsFoundInAMissedRound_describesTheIncident() {
    try (RecordingArchive page = new RecordingArchive(folder)) {
      page.rules =
          Given.cluster(Given.rated("db"), Given.rated("a").dependsOn("db", Impact.hard()));
      page.take("a: critical");
      page.skip("a: critical, db: critical");
      page.take("a: critical, db: critical");

      assertThat(describe(page.incidents())).containsExactly("20260101-120010 [db] critical 10-");
    }
  }

  @Test
  void tracker_afterARestart_continuesTheStoredIncidents() {
    try (RecordingArchive page = new RecordingArchive(folder)) {
      page.take(WARNING, OUTAGE);
      page.restart();
      page.take(OUTAGE);

      assertThat(page.tracked().incidents())
          .map(one -> one.cause() + " " + second(one.since()))
          .containsExactly("disk 10", "load 20");
    }
  }

  /** It stored one incident that ended, and one with both faults that is open and acknowledged. */
  @Test
  void database_ofC7ba3f29_keepsItsIncidents_andContinuesTheOpenOne() throws IOException {
    try (InputStream packed =
        Files.newInputStream(Path.of("src/test/resources/released/test-c7ba3f29.mv.db.gz"))) {
      Files.copy(new GZIPInputStream(packed), folder.resolve("test.mv.db"));
    }
    try (RecordingArchive page = new RecordingArchive(folder)) {
      page.now = Given.NOON.plusSeconds(60);
      page.restart();
      page.take(OUTAGE);
      assertThat(page.archive.acknowledgements().all()).hasSize(1);
      page.take(WARNING, OUTAGE, "");

      assertThat(describe(page.incidents()))
          .containsExactly(
              "20260101-120130 [load] critical 90-100",
              "20260101-120110 [disk] warning 70-100",
              "20260101-120040 [load, disk] critical 40-80",
              "20260101-120020 [load] critical 20-30");
      assertThat(page.archive.incidents().find("20260101-120020").orElseThrow().peak().check())
          .isPresent();
      assertThat(page.incidents())
          .map(one -> page.archive.incidents().story(one).isPresent())
          .as("only those that this version saw have a story")
          .containsExactly(true, true, true, false);
    }
  }

  private static List<String> describe(List<Incident> incidents) {
    return incidents.stream()
        .map(one ->
            "%s %s %s %s-%s"
                .formatted(
                    one.id(),
                    one.peak().rootCauses(),
                    one.peak().rating().word(),
                    second(one.from()),
                    one.to().map(IncidentRepositoryTest::second).orElse("")))
        .toList();
  }

  private static String second(Instant at) {
    return Long.toString(Duration.between(Given.NOON, at).toSeconds());
  }
}
