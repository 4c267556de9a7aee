package dev.panopticon.samples.statuspage.archive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.watch.Subject;
import dev.panopticon.testing.TestSize;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.Comparator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The archive after many rounds. */
class LongArchiveIT extends ArchiveFixture {
  /** Faster flapping would put hundreds of recent incidents into the state of each round. */
  private static final long STEP_SECONDS = 30;

  @ParameterizedTest
  @ValueSource(longs = {1, 401, 403, 1199})
  void oneCriticalRound_amongMany_isNotThinnedAway(long spike) {
    TestSize.skipUnlessFullOr(Long.toString(spike), "403");
    try (Archive archive = open()) {
      for (long round = 0; round < 1200; round++) {
        String steady = round % 2 == 0 ? "healthy" : "warning";
        take(archive, STEP_SECONDS * round, round == spike ? "critical" : steady);
      }
      assertThat(
              archive
                  .numbers()
                  .lines(Subject.check("disk", "c"), at(0), at(STEP_SECONDS * 1200))
                  .values())
          .singleElement()
          .satisfies(points ->
              assertThat(points)
                  .hasSizeLessThanOrEqualTo(501)
                  .isSortedAccordingTo(Comparator.comparing(VoterValueRepository.Point::at))
                  .contains(new VoterValueRepository.Point(at(STEP_SECONDS * spike), 0)));
    }
  }

  @Test
  void file_afterThousandsOfRounds_hasReusedItsSpace() throws Exception {
    try (Connection first =
            DriverManager.getConnection("jdbc:h2:" + folder.resolve("test"), "sa", "");
        Statement statement = first.createStatement()) {
      statement.execute("set retention_time 0");
    }
    try (Archive archive = open()) {
      for (int round = 0; round < 2_000; round++) {
        take(archive, 10L * round, round % 2 == 0 ? "healthy" : "critical");
      }

      assertThat(Files.size(folder.resolve("test.mv.db"))).isLessThan(20_000_000);
      assertThat(spans(archive, DISK, 0, 19_990)).hasSize(1_999);
    }
  }
}
