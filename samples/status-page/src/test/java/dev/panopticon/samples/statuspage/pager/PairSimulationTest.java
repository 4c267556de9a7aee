package dev.panopticon.samples.statuspage.pager;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.prometheus.internal.alerting.AlertmanagerApi;
import dev.panopticon.samples.statuspage.SimulatedPage;
import dev.panopticon.testing.TestSize;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Two pages that share only a model of Alertmanager. They poll in turns, and the samples of the
 * second are 20 seconds late. A number among the events lets that many minutes pass.
 */
class PairSimulationTest {
  private static final int SEQUENCES = Integer.getInteger("sequences", TestSize.of(40));
  private static final List<String> ACTIONS =
      List.of(
          "kill", "start", "start", "replace", "blind", "see", "see", "acknowledge", "acknowledge");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # events                                                         | group  | F fires, R is resolved, ? may be left out
          fail, 4, repair, 4                                               | db     | FR
          fail, 4, acknowledge a, 20, repair, 4, fail, 4                   | db     | FRF
          fail, 4, acknowledge b, 2, repair, 4, fail, 4                    | db     | FRF
          fail, 4, acknowledge a, 1, kill a, repair, 8, fail, 4, repair, 4 | db     | FRFR
          fail, 4, acknowledge a, 1, kill a, repair, 2, fail, 6, repair, 4 | db     | FFR
          fail, 4, acknowledge a, 1, blind a, repair, 8, fail, 4           | db     | FRF
          fail, 4, acknowledge a, blind a, repair, 2, fail, see a, 4       | db     | FF
          fail, 2, acknowledge a, blind a, repair, 7, fail, see a, 4       | db     | FRFF?
          fail, 1, acknowledge a, 1, kill a, repair, 7, fail, start a, 4   | db     | FRFF?
          fail, 4, blind b, 2, repair, 20, fail, 4, repair, 4, see b, 4    | db     | FRFR
          fail, 7, repair, blind a, 2, blind b, fail, see a, 1, blind a, 9 | db     | FRF
          fail, 4, blind a, repair, 3, blind b, fail, see a, 3, kill a, 20 | db     | FRF
          fail, 4, blind a, repair, 3, blind b, fail, see a, 3, kill a, 6, repair, see b, 6 | db | FRFR
          fail, 4, repair, 4, blind a, fail, 20                            | db     | FRF
          blind a, fail, 4, kill b, repair, see a, 6                       | db     | FR
          kill b, fail, 4, blind a, 2, crash, 70                           | db     | FF
          disk-low, 15, instance-down, 6                                   | db     | FF
          blind a, blind b, 4, see a, 6, replace a, 6, see b, 6            | source | FR
          blind a, blind b, 4, kill a, see a, start a, 6, see b, 6         | source | FR
          blind a, blind b, 1, kill a, 9, see a, start a, 6, see b, 6      | source | FR
          blind b, blind a, 5, kill b, see b, start b, 6, see a, 6         | source | FR
          blind a, 4, kill a, blind b, 9, see a, start a, 6, see b, 6      | source | FR
          blind a, 4, kill a, see a, start a, 1, blind a, 4                | source | FRF
          blind a, 4, kill a, 6                                            | source | FR
          """)
  void story_givesTheseNotifications(String events, String group, String expected) {
    for (Shop.Rules rules : List.of(Shop.Rules.PLAIN, Shop.Rules.DRAFT)) {
      Pair pair = new Pair(rules);

      assertThat(pair.play(Events.of(events))).isEmpty();
      assertThat(pair.told(group, 0)).as("%s: %s", rules, pair.received).matches(expected);
    }
  }

  @Test
  void randomSequences_reportEachOutage_andNeverGoBackAndForth() {
    assertThat(
            LongStream.range(0, SEQUENCES)
                .mapToObj(PairSimulationTest::failure)
                .filter(text -> !text.isEmpty())
                .limit(5))
        .isEmpty();
  }

  private static String failure(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    List<String> events = new ArrayList<>();
    for (String change : List.of("fail", "repair", "fail", "repair")) {
      events.add(change);
      for (int i = 0; i < 3; i++) {
        events.add(
            ACTIONS.get(random.nextInt(ACTIONS.size())) + (random.nextBoolean() ? " a" : " b"));
        events.add(List.of("1", "1", "2", "7").get(random.nextInt(4)));
      }
    }
    Shop.Rules rules = Shop.Rules.values()[random.nextInt(2)];
    String violation = new Pair(rules).play(events);
    return violation.isEmpty()
        ? ""
        : "%s, %s: %s"
            .formatted(
                rules,
                violation,
                Events.shorten(events, fewer -> new Pair(rules).play(fewer).equals(violation)));
  }

  private static final class Pair {
    private static final int STEPS_PER_MINUTE = 6;

    /** Hold times, the time until an abandoned alert is taken over, and the group's interval. */
    private static final int MAX_DELAY_STEPS = 5 * STEPS_PER_MINUTE;

    private Instant now = Instant.parse("2026-01-01T12:00:00Z");
    private final InstantSource clock = () -> now;
    private final AlertmanagerModel alertmanager =
        new AlertmanagerModel(Routing.DOCUMENTED, Duration.ofSeconds(20), clock);
    private final List<Notification> received = new ArrayList<>();
    private final List<Shop> past = new ArrayList<>(List.of(Shop.HEALTHY, Shop.HEALTHY));
    private final Cluster rules;
    private int folders;
    private final List<Replica> replicas = List.of(new Replica(), new Replica());
    private Shop shop = Shop.HEALTHY;

    /** The number of notifications before the last fault or repair. */
    private int receivedBefore;

    private boolean wasRepairSeen = true;
    private boolean isAcknowledged;

    /** A replica has stopped that may have been the only one to know of a silenced repair. */
    private boolean isRepairForgotten;

    private Instant silencedUntil = Instant.EPOCH;

    private final class Replica {
      SimulatedPage page = newPage();
      boolean isBlind;
      int seeingSteps;

      /**
       * It reads no samples from before it could see: it cannot know that their alert has ended.
       */
      int lagSteps;
    }

    Pair(Shop.Rules files) {
      rules = files.whole();
    }

    private SimulatedPage newPage() {
      AlertmanagerApi api =
          (method, path, body) -> {
            AlertmanagerModel.Response response = alertmanager.answer(method, path, body);
            return new AlertmanagerApi.Reply(response.status(), response.body());
          };
      folders++;
      return new SimulatedPage(api, clock.withZone(ZoneOffset.UTC), "Page " + folders + ".");
    }

    /** Returns the first violation, or an empty string. */
    String play(List<String> events) {
      for (String event : events) {
        if (Character.isLetter(event.charAt(0))) {
          change(event.split(" ", -1)[0], replicas.get(event.endsWith(" b") ? 1 : 0));
          continue;
        }
        for (int i = 0; i < Integer.parseInt(event) * STEPS_PER_MINUTE; i++) {
          step();
          String violation = violation();
          if (!violation.isEmpty()) {
            return violation;
          }
        }
      }
      return "";
    }

    private void change(String action, Replica replica) {
      boolean stops = List.of("kill", "replace").contains(action);
      if (stops && now.isBefore(silencedUntil)) {
        silencedUntil = now.plus(Duration.ofMinutes(6));
      }
      isRepairForgotten |= stops && shop.faults().isEmpty() && isAcknowledged;
      switch (action) {
        case "fail" -> become(shop.withDisk("full"));
        case "disk-low" -> become(shop.withDisk("low"));
        case "instance-down" -> become(shop.with(List.of(new Shop.Fault("db", "node1"))));
        case "repair" -> become(Shop.HEALTHY);
        case "kill", "start" -> replica.page.setRunning(action.equals("start"));
        case "blind", "see" -> replica.isBlind = action.equals("blind");
        case "replace" -> {
          replica.page = newPage();
          replica.lagSteps = 0;
          replica.seeingSteps = 0;
        }
        case "acknowledge" -> {
          if (!replica.page.acknowledge("db", now.plus(Duration.ofHours(4))).isEmpty()) {
            isAcknowledged = true;
            silencedUntil = now.plus(Duration.ofMinutes(7));
          }
        }
        case "crash" -> {
          alertmanager.restart(true);
          receivedBefore = received.size();
        }
        default -> throw new IllegalArgumentException(action);
      }
    }

    private void become(Shop next) {
      if (!next.equals(shop)) {
        shop = next;
        wasRepairSeen &= !next.faults().isEmpty();
        receivedBefore = received.size();
        replicas.forEach(replica -> replica.seeingSteps = 0);
      }
    }

    private void step() {
      now = now.plusSeconds(60 / STEPS_PER_MINUTE);
      past.add(shop.withEffects());
      for (int i = 0; i < replicas.size(); i++) {
        Replica replica = replicas.get(i);
        boolean isRunning = replica.page.isRunning();
        replica.seeingSteps = isRunning && !replica.isBlind ? replica.seeingSteps + 1 : 0;
        replica.lagSteps = Math.min(replica.lagSteps + 1, replica.seeingSteps == 0 ? 0 : 2 * i + 1);
        if (isRunning && past.size() % 3 == i) {
          replica.page.poll(
              rules,
              replica.isBlind
                  ? Shop.noAnswers(rules.queries(), now)
                  : past.get(past.size() - replica.lagSteps).snapshot(rules.queries(), now));
        }
      }
      received.addAll(alertmanager.flush());
    }

    private String violation() {
      boolean isOut = !shop.faults().isEmpty();
      String told = told("db", receivedBefore);
      // A replica that is behind may still report the previous state, once.
      if (told.contains(isOut ? "FR" : "RF")) {
        return "back and forth";
      }
      if (isOut && told.contains("FF") && silencedUntil.equals(Instant.EPOCH)) {
        return "paged twice";
      }
      if (replicas.stream().allMatch(replica -> replica.seeingSteps < MAX_DELAY_STEPS)) {
        return "";
      }
      if (!isOut) {
        wasRepairSeen = true;
        isAcknowledged = false;
        return alertmanager.firing().stream().anyMatch(alert -> "db".equals(alert.get("component")))
            ? "not resolved"
            : "";
      }
      boolean isReported =
          (wasRepairSeen && !isRepairForgotten ? told : told("db", 0)).endsWith("F");
      return isReported || isAcknowledged || now.isBefore(silencedUntil) ? "" : "not notified";
    }

    /** Returns a letter for each notification about a component, from an index on. */
    String told(String component, int from) {
      return String.join(
          "",
          received.stream()
              .skip(from)
              .filter(one -> one.toString().contains(" " + component + " "))
              .map(one -> one.isResolved() ? "R" : "F")
              .toList());
    }
  }
}
