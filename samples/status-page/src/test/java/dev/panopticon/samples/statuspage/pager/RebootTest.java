package dev.panopticon.samples.statuspage.pager;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.samples.statuspage.pager.Shop.Rules;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The page and Alertmanager restart together, so only the saved state knows the open alerts. */
class RebootTest {
  private static final String STOP = "page down, alertmanager stop";
  private static final String START = "alertmanager up, page up";

  /** A warning ends in the first round, and a page only after its time to pass. */
  @ParameterizedTest
  @CsvSource({"fail db node1, repair db node1", "fail probe blog, repair probe blog"})
  void repairMeanwhile_resolvesTheAlert(String fault, String repair) {
    assertThat(play(fault, "settle", STOP, repair, "wait", START, "settle"))
        .map(Notification::isResolved)
        .containsExactly(false, true);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          the first page                  | disk full, settle
          an acknowledgement taken back   | disk full, settle, acknowledge db, settle, take-back, settle
          an acknowledged warning worsens | disk low, settle, acknowledge db, disk full, settle
          a further address fails         | fail probe blog, settle, acknowledge probe, settle, fail probe login, settle
          a second group after a reboot   | fail probe blog, settle, page down, alertmanager stop, repair probe blog, alertmanager up, page up, later, fail probe blog, settle
          a second group after a lost end | disk full, settle, alertmanager unreachable, disk ok, later, alertmanager up, later, disk full, settle
          a second group without a state  | writes fail, fail probe blog, settle, fail probe login, page down, later, writes work, page up, settle
          the same, for backends          | writes fail, fail proxy search, settle, fail proxy cart, page down, later, writes work, page up, settle
          the same, and acknowledged      | writes fail, fail probe blog, settle, fail probe login, page down, later, writes work, page up, settle, acknowledge probe, later
          """)
  void alert_keepsItsLabels_untilItIsResolved(String name, String story) {
    var undisturbed = byGroup(play(story, "later", "repair-all", "later"));

    assertThat(undisturbed.values()).isNotEmpty().allMatch(all -> all.getLast().isResolved());
    assertThat(byGroup(play(story, STOP, START, "later", "repair-all", "later")))
        .as("the outage goes on")
        .isEqualTo(undisturbed);
    assertThat(byGroup(play(story, "later", STOP, "repair-all", START, "later")))
        .as("it is repaired meanwhile")
        .isEqualTo(undisturbed);
  }

  /** The tracker takes the warning of web for covered, so only the delivery has its alert. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "lose node3, settle, acknowledge web, later, lose node1, settle",
        "disk low, wait, lose node1, wait, acknowledge web, later"
      })
  void alertThatFollowsAnAcknowledgement_isResolved(String story) {
    Pager before = pager(play(story));
    Pager after = pager(play(story, STOP, "repair-all", START, "later"));

    assertThat(before.openAlerts())
        .map(Notification::name)
        .anyMatch(one -> one.startsWith("web warning"));
    assertThat(after.openAlerts()).isEmpty();
  }

  private static Pager pager(List<Notification> received) {
    Pager pager = new Pager();
    received.forEach(pager::receive);
    return pager;
  }

  private static Map<Routing.Group, List<Notification>> byGroup(List<Notification> received) {
    return received.stream().collect(Collectors.groupingBy(Notification::group));
  }

  private static List<Notification> play(String... events) {
    Simulation simulation =
        new Simulation(Rules.SITE, Routing.DOCUMENTED, UnaryOperator.identity());
    assertThat(simulation.play(Events.of(String.join(", ", events)))).isEmpty();
    return simulation.notifications();
  }
}
