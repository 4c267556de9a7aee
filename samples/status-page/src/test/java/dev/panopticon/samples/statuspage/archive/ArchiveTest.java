package dev.panopticon.samples.statuspage.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Given;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.Subject;
import dev.panopticon.core.watch.TrackerState;
import dev.panopticon.samples.statuspage.archive.MaintenanceRepository.Period;
import dev.panopticon.samples.statuspage.archive.MaintenanceRepository.Window;
import dev.panopticon.samples.statuspage.summary.Summary;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ArchiveTest extends ArchiveFixture {
  @Test
  void spans_ofRatings_haveNoGap() {
    try (Archive archive = open()) {
      take(archive, 10, "healthy");
      take(archive, 20, "warning");
      take(archive, 30, "warning");
      take(archive, 40, "critical");
      take(archive, 50, "critical");

      assertThat(spans(archive, Subject.cluster(), 0, 60))
          .containsExactly(
              "0-10 unseen", "10-20 healthy", "20-40 warning", "40-50 critical", "50-60 unseen");
      assertThat(spans(archive, DISK, 25, 45)).containsExactly("25-40 warning", "40-45 critical");
      assertThat(spans(archive, Subject.component("other"), 0, 60)).containsExactly("0-60 unseen");
    }
  }

  @Test
  void timeThatNobodyLookedAt_isUnseen_alsoOverARestart() {
    try (Archive archive = open()) {
      take(archive, 0, "healthy");
      take(archive, 30, "healthy");
      take(archive, 61, "healthy");
    }
    try (Archive archive = open()) {
      take(archive, 200, "healthy");
      take(archive, 210, "critical");
      take(archive, 220, "critical");

      assertThat(spans(archive, DISK, 0, 230))
          .containsExactly(
              "0-30 healthy",
              "30-200 unseen",
              "200-210 healthy",
              "210-220 critical",
              "220-230 unseen");
    }
  }

  /** Beside what a reader who goes through second by second would say. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void spans_areWhatEachSecondWas(long seed) {
    Random random = new Random(seed);
    String[] expected = new String[400];
    java.util.Arrays.fill(expected, RatingRepository.UNSEEN);
    try (Archive archive = open()) {
      String now = "";
      int last = -1;
      for (int second = 1 + random.nextInt(10); second < 390; ) {
        if (last >= 0 && second - last <= SPEAKS.toSeconds()) {
          java.util.Arrays.fill(expected, last, second, now);
        }
        now = List.of("healthy", "warning", "unknown", "critical").get(random.nextInt(4));
        take(archive, second, now);
        last = second;
        second += 1 + random.nextInt(random.nextInt(5) == 0 ? 60 : 20);
      }

      String[] told = new String[400];
      for (RatingRepository.Span span : archive.ratings().spans(DISK, at(0), at(400))) {
        java.util.Arrays.fill(
            told,
            (int) Duration.between(NOON, span.from()).toSeconds(),
            (int) Duration.between(NOON, span.to()).toSeconds(),
            span.rating());
      }
      assertThat(told).isEqualTo(expected);
    }
  }

  @Test
  void subject_thatTheRulesLost_isUnseenFromThenOn() {
    try (Archive archive = open()) {
      take(archive, 0, "warning");
      Cluster other = Given.cluster(Given.rated("load"));
      Snapshot snapshot =
          new Snapshot(at(10), Given.evaluate(other, "").scenario().snapshot().answers());
      archive.accept(new Summary(tracker.track(other, snapshot).orElseThrow(), "the source"));
      take(archive, 20, "warning");
      take(archive, 30, "warning");

      assertThat(spans(archive, DISK, 0, 30))
          .containsExactly("0-10 warning", "10-20 unseen", "20-30 warning");
    }
  }

  @Test
  void incident_isToldByItsWorstMoment() {
    try (Archive archive = open()) {
      take(archive, 0, "warning");
      take(archive, 10, "critical");
      take(archive, 20, "warning");
      take(archive, 30, "healthy");
      take(archive, 40, "warning");

      List<IncidentRepository.Incident> incidents = archive.incidents().since(NOON);
      assertThat(incidents).hasSize(2);
      assertThat(incidents.get(0).to()).isEmpty();
      assertThat(incidents.get(1).from()).isEqualTo(at(0));
      assertThat(incidents.get(1).to()).hasValue(at(30));
      assertThat(incidents.get(1).peak().sentence())
          .isEqualTo("test is down: disk is critical (c).");
      assertThat(incidents.get(1).peak().rootCauses()).containsExactly("disk");
      assertThat(archive.incidents().since(at(31))).hasSize(1);
    }
  }

  @Test
  void numbers_thatStayTheSame_areReadForEachRound_alsoAfterARestart() {
    List<VoterValueRepository.Point> expected = new ArrayList<>();
    try (Archive archive = open()) {
      for (int second = 0; second <= 180; second += 15) {
        boolean isSilent = second == 90 || second == 105;
        take(archive, second, isSilent ? "silent" : "healthy");
        if (!isSilent && second >= 30) {
          expected.add(new VoterValueRepository.Point(at(second), 3));
        }
      }
    }

    try (Archive archive = open()) {
      assertThat(archive.numbers().lines(Subject.check("disk", "c"), at(30), at(300)).values())
          .containsExactly(expected);
    }
  }

  @Test
  void calmStateAndEqualNumbers_areWrittenOnceAMinute() {
    Database database = Database.inMemory();
    List<Instant> saved = new ArrayList<>();
    try (Archive archive =
        Archive.of(database, Duration.ofMinutes(1), Clock.fixed(at(200), ZoneOffset.UTC))) {
      for (int second = 0; second <= 120; second += 15) {
        take(archive, second, second <= 75 ? "healthy" : "critical");
        saved.add(new TrackerStateRepository(database).read().at().orElseThrow());
      }
      assertThat(
              database.read(
                  "select at from numbers where subject = 'disk/c'",
                  row -> Instant.ofEpochMilli(row.getLong(1))))
          .containsExactlyInAnyOrder(at(0), at(60), at(90));
    }

    assertThat(saved.stream().distinct()).containsExactly(at(0), at(60), at(90), at(105), at(120));
  }

  @Test
  void numbers_areKeptEveryTenSeconds_andWhereRatingsChange() {
    try (Archive archive = open()) {
      take(archive, 0, "healthy");
      take(archive, 2, "healthy");
      take(archive, 5, "critical");
      take(archive, 6, "critical");
      take(archive, 10, "warning");

      assertThat(archive.numbers().lines(Subject.check("disk", "c"), at(0), at(60)))
          .hasSize(1)
          .allSatisfy((voter, points) ->
              assertThat(points)
                  .containsExactly(
                      new VoterValueRepository.Point(at(0), 3),
                      new VoterValueRepository.Point(at(5), 0),
                      new VoterValueRepository.Point(at(10), 2)));
      assertThat(archive.ratings().changes(Subject.check("disk", "c"), 10))
          .extracting(RatingRepository.Changed::rating)
          .containsExactly("warning", "critical", "healthy");
    }
  }

  @Test
  void unseen_isWhatNobodyLookedAt() {
    try (Archive archive = open()) {
      take(archive, 0, "critical");
      take(archive, 20, "critical");
      take(archive, 100, "critical");
      take(archive, 110, "critical");
      assertThat(archive.ratings().unseen(at(0), at(110))).hasSeconds(80);
      assertThat(archive.ratings().unseen(at(10), at(20))).isZero();
      assertThat(archive.ratings().unseen(at(10), at(120))).hasSeconds(90);
      assertThat(archive.ratings().knownUntil(at(140))).isEqualTo(at(110));
      assertThat(archive.ratings().knownUntil(at(141))).isEqualTo(at(141));
    }
  }

  @Test
  void whatIsOld_isForgotten_butNotWhatIsInEffect() {
    try (Archive archive = open()) {
      take(archive, 0, "critical");
      take(archive, 10, "healthy");
    }
    try (Archive archive = open()) { // the first round of a process cleans up
      long later = Archive.KEPT.toSeconds() + 60;
      take(archive, later, "healthy");
      take(archive, later + 10, "healthy");

      assertThat(archive.incidents().since(NOON)).isEmpty();
      assertThat(archive.transitions(NOON, "")).isEmpty();
      assertThat(archive.numbers().lines(Subject.check("disk", "c"), at(0), at(60))).isEmpty();
      assertThat(spans(archive, DISK, later, later + 10))
          .containsExactly("%d-%d healthy".formatted(later, later + 10));
      assertThat(archive.ratings().changes(DISK, 10)).hasSize(1);
    }
  }

  @Test
  void details_areDeletedWithTheirIncident_andOnlyThen() throws Exception {
    long later = Archive.KEPT.toSeconds();
    try (Archive archive = open()) {
      take(archive, 0, "critical");
      take(archive, 10, "healthy");
      take(archive, later, "critical");
    }
    try (Archive archive = open()) {
      take(archive, later + 60, "critical");
      assertThat(archive.incidents().since(NOON)).hasSize(1);
    }

    try (Connection file =
            DriverManager.getConnection("jdbc:h2:" + folder.resolve("test"), "sa", "");
        Statement statement = file.createStatement();
        ResultSet details =
            statement.executeQuery("select count(distinct incident) from incident_detail")) {
      details.next();
      assertThat(details.getInt(1)).isEqualTo(1);
    }
  }

  @Test
  void state_ofTheTracker_isThatOfBefore() {
    TrackerState saved;
    try (Archive archive = open()) {
      assertThat(archive.remembered()).isEqualTo(TrackerState.empty());
      take(archive, 0, "critical");
      saved = tracker.state();
    }
    try (Archive archive = open()) {
      assertThat(archive.remembered()).isEqualTo(saved);
    }
  }

  private static Window window(String component, Period span) {
    return new Window(0, Optional.of(component), Optional.empty(), span, "ann", "");
  }

  /** A copy of the open file is what the operating system has after {@code kill -9}. */
  @Test
  void maintenance_addedBeforeAKill_isThereAfterIt(@TempDir Path killed) throws Exception {
    try (Connection first =
            DriverManager.getConnection("jdbc:h2:" + folder.resolve("test"), "sa", "");
        Statement statement = first.createStatement()) {
      statement.execute("set retention_time 0"); // reuse space in the file at once, not after 45 s
    }
    try (Archive archive = open()) {
      for (int added = 1; added <= 30; added++) {
        take(archive, added, added % 2 == 0 ? "healthy" : "critical");
        archive.maintenance().add(window("disk", new Period(at(0), at(added))), "ann");

        Files.copy(
            folder.resolve("test.mv.db"),
            killed.resolve("test.mv.db"),
            StandardCopyOption.REPLACE_EXISTING);
        try (Archive left = Archive.open(killed, "test", SPEAKS, LATER)) {
          assertThat(left.maintenance().all()).hasSize(added);
        }
      }
    }
  }

  /** As a full disk leaves it: every connection to the database is closed for good. */
  private void breakDown() throws SQLException {
    try (Connection other =
            DriverManager.getConnection("jdbc:h2:retry:" + folder.resolve("test"), "sa", "");
        Statement statement = other.createStatement()) {
      statement.execute("shutdown immediately");
    }
  }

  @Test
  void database_thatBrokeDown_isOpenedAgain() throws Exception {
    try (Archive archive = open()) {
      take(archive, 0, "healthy");
      breakDown();
      assertThatThrownBy(() -> take(archive, 10, "critical"))
          .isInstanceOf(ArchiveException.class)
          .hasMessageMatching("the database cannot be (read|written): [^;]*");
      assertThat(archive.problem()).startsWith("the database cannot be ");
      assertThat(archive.isAlive()).isTrue();

      take(archive, 20, "critical");
      take(archive, 30, "critical");

      assertThat(archive.problem()).isEmpty();
      assertThat(spans(archive, DISK, 0, 30)).containsExactly("0-20 healthy", "20-30 critical");
      breakDown();
      assertThatThrownBy(() -> archive.incidents().since(NOON))
          .isInstanceOf(ArchiveException.class);
      assertThat(archive.incidents().since(NOON)).hasSize(1);
    }
  }

  @Test
  void archive_thatKeptNoneOfThreeRounds_isNotAlive() throws Exception {
    try (Archive archive = open()) {
      take(archive, 0, "healthy");
      breakDown();
      try (FileChannel channel =
              FileChannel.open(folder.resolve("test.mv.db"), StandardOpenOption.WRITE);
          FileLock lock = channel.lock()) {
        assertThat(lock.isValid()).isTrue();
        for (int second = 1; second <= 3; second++) {
          assertThat(archive.isAlive()).isTrue();
          int at = second;
          assertThatThrownBy(() -> take(archive, at, "healthy"))
              .isInstanceOf(ArchiveException.class);
        }
      }
      assertThat(archive.isAlive()).isFalse();
      take(archive, 4, "healthy");
      assertThat(archive.isAlive()).isTrue();
    }
  }

  @Test
  void database_thatCannotBeWritten_isRefused() throws Exception {
    open().close();
    try (Connection reader =
        DriverManager.getConnection(
            "jdbc:h2:retry:%s;ACCESS_MODE_DATA=r".formatted(folder.resolve("test")), "sa", "")) {
      assertThat(reader.isReadOnly()).isTrue();
      assertThatThrownBy(this::open)
          .isInstanceOf(ArchiveException.class)
          .hasMessage(
              "the database %s.mv.db cannot be opened: it is read-only"
                  .formatted(folder.resolve("test")));
    }
  }

  @Test
  void answersThatFailed_areKeptAsUnknown() {
    try (Archive archive = open()) {
      take(archive, 0, "failed");
      take(archive, 10, "failed");
      assertThat(spans(archive, DISK, 0, 10)).containsExactly("0-10 unknown");
    }
  }
}
