package dev.panopticon.samples.statuspage.pager;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.samples.statuspage.pager.Shop.Rules;
import dev.panopticon.testing.TestSize;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Plays a sequence with and without a restart of the page, and expects the same notifications. It
 * takes the options of {@link PagerSimulationTest}.
 */
class RestartSimulationTest {
  private static final int SEQUENCES = Integer.getInteger("sequences", TestSize.of(300)) / 4;
  private static final long FIRST_SEED = Long.getLong("seed", 1);

  @Test
  void restart_atAnyMoment_changesNoNotification() {
    for (long seed = FIRST_SEED; seed < FIRST_SEED + SEQUENCES; seed++) {
      List<String> events = new ArrayList<>(Events.random(Rules.SITE, seed));
      events.removeIf(event -> event.startsWith("writes") || event.startsWith("alertmanager"));
      List<String> expected = Simulation.received(String.join(", ", events));
      int moment = new Random(seed).nextInt(events.size() + 1);
      // The page takes no acknowledgement between its start and its first round.
      while (moment < events.size()
          && !List.of("wait", "settle", "later").contains(events.get(moment))) {
        moment++;
      }
      events.add(moment, "restart");

      assertThat(Simulation.received(String.join(", ", events)))
          .as("seed %d: %s", seed, events)
          .isEqualTo(expected);
    }
  }

  @Test
  void unsentSecondPage_ofAnOutageThatEndsDuringTheStop_isDropped() {
    String events =
        "release flawed, settle, alertmanager unreachable, release bad, settle, page down, "
            + "release good, alertmanager up, later, page up, settle";

    assertThat(Simulation.received(events))
        .satisfiesExactly(
            page -> assertThat(page).endsWith("FIRING: web critical"),
            end -> assertThat(end).endsWith("RESOLVED: web critical (resolved)"));
  }

  /** Nothing shows when the outage has returned, and a page too many is the lesser harm. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({"wait, false", "later, true"})
  void outageThatReturnsDuringAStop_pagesAgainIfTheStopWasLong(String stop, boolean pagesAgain) {
    String events = "disk full, later, disk ok, wait, page down, disk full, " + stop;

    assertThat(Simulation.received(events))
        .filteredOn(one -> one.endsWith("FIRING: db critical"))
        .hasSize(pagesAgain ? 2 : 1);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          after a page that came late | prometheus down, wait, release flawed, prometheus up, release bad, wait, page down, settle, settle, settle, wait, page up, settle, fail probe blog, settle, fail proxy cart, %ssettle, fail proxy search, later, wait
          before the last alert ends  | release flawed, wait, fail proxy cart, settle, release bad, wait, release good, %ssettle, repair proxy cart, settle
          as a target fails again     | fail probe login, fail probe blog, settle, wait, wait, wait, repair probe login, settle, settle, wait, fail probe login, %swait, repair-all, settle
          beside a covered warning    | lose node1, settle, acknowledge web, lose node3, wait, wait, repair db node3, %swait
          within a brief gap          | maintain db, settle, lose node2, later, settle, lose node1, wait, prometheus down, wait, prometheus up, wait, timeout db, wait, answer db, %swait
          after a second lost node    | lose node2, settle, lose node1, prometheus down, wait, prometheus up, wait, wait, %swait
          as an exceeding fault ends  | disk low, settle, acknowledge db, lose node2, settle, return node2, %swait
          between two gaps            | timeout failed, settle, answer failed, %swait, prometheus down, settle, prometheus up
          as a second outage begins   | fail cache node1, lose node2, settle, return node2, wait, wait, release flawed, wait, %swait
          as a warning follows a repair | release bad, settle, release good, wait, prometheus down, lose node3, settle, prometheus up, wait, %swait
          as another address follows a repaired one | fail probe login, later, prometheus down, repair probe login, settle, prometheus up, fail probe blog, wait, %swait
          as a symptom returns with a fault of its own | fail cache node1, fail cache node2, settle, repair-all, wait, wait, release flawed, wait, %swait
          as an acknowledgement is taken back | disk low, wait, wait, acknowledge db, wait, take-back, %swait
          while a repaired symptom waits for a silenced cause | disk full, settle, acknowledge db, disk low, settle, %swait
          after an acknowledged warning was exceeded | lose node3, wait, fail cache node1, wait, acknowledge cache, wait, repair cache node1, %swait
          after an acknowledgement has run out | fail db node3, settle, acknowledge web, settle, page up, settle, release good, settle, lose node3, %swait
          after a late page has ended an acknowledgement | fail probe blog, wait, prometheus down, settle, wait, wait, prometheus up, acknowledge probe, wait, wait, fail probe login, %swait
          before an acknowledgement is taken back | lose node2, wait, wait, acknowledge host, %swait, take-back
          as an outage that ended an acknowledgement improves | lose node3, settle, acknowledge web, lose node1, settle, return node1, %swait
          as one of two lost nodes returns | lose node2, lose node1, later, return node1, %swait
          after an acknowledgement ran out without a failure | fail db node2, settle, acknowledge web, settle, wait, fail proxy search, settle, lose node2, flap proxy search, %swait
          after an acknowledged symptom has recovered | disk full, wait, wait, disk low, acknowledge web, wait, wait, fail cache node1, %swait, lose node2
          between an acknowledged repair and a warning | lose node1, settle, disk low, repair db node1, acknowledge db, wait, %swait
          as a maintenance excuses a fault that was acknowledged | lose node2, settle, acknowledge web, settle, disk low, settle, wait, wait, wait, wait, maintain node2, %swait, end-maintenance
          after one of several acknowledged components has recovered | lose node1, settle, acknowledge host, wait, repair cache node1, settle, take-back, settle, %sfail cache node1, wait
          after that component has failed again | lose node1, settle, acknowledge host, wait, repair cache node1, settle, take-back, settle, fail cache node1, wait, wait, %swait
          as it fails again with the end of the acknowledgement | lose node1, settle, acknowledge host, wait, repair cache node1, settle, take-back, fail cache node1, %swait, wait
          as an acknowledgement runs out just before an outage | lose node3, settle, acknowledge db, settle, release bad, settle, wait, wait, lose node1, repair cache node1, %swait
          as a warning of another team becomes an outage | flap proxy search, fail web node2, wait, rules cut-off, wait, rules whole, release flawed, %swait, release bad
          after only the tracker has reopened an alert | lose node1, lose node2, settle, acknowledge web, fail web node3, settle, %swait
          while a covered outage is named as a warning | lose node3, wait, repair host node3, wait, lose node1, settle, %ssettle, repair db node1
          as a warning becomes what may be a restart | release bad, lose node2, flap proxy search, fail web node3, wait, %swait, prometheus down, settle
          beside a silenced alert of another group | fail probe blog, wait, fail probe login, settle, release bad, wait, release good, acknowledge probe, settle, %swait
          while an alert names a muted address | release bad, settle, fail probe login, wait, wait, repair probe login, settle, fail probe blog, maintain probe, settle, fail proxy search, settle, %swait
          """)
  void restart_atARareMoment_changesNoNotification(String name, String story) {
    assertThat(Simulation.received(story.formatted("restart, ")))
        .isEqualTo(Simulation.received(story.formatted("")));
  }
}
