package dev.panopticon.samples.statuspage.pager;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.incident.AlertMessage;
import dev.panopticon.core.incident.Incident;
import dev.panopticon.core.internal.message.AlertTexts;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.IncidentEvent;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.Subject;
import dev.panopticon.core.watch.TrackerState;
import dev.panopticon.prometheus.internal.alerting.AlertmanagerApi;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.json.TrackerStateJson;
import dev.panopticon.samples.statuspage.SimulatedPage;
import dev.panopticon.testing.TestSize;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Plays every short sequence of polls, which are 30 seconds apart. In each, the check {@code works}
 * fails ({@code w}), the check {@code refused} fails ({@code r}), both fail ({@code b}), both pass
 * ({@code .}), or Prometheus does not answer ({@code ?}). These promises must hold:
 *
 * <ol>
 *   <li>A gap or a restart adds no page, loses none, and neither ends nor prolongs an alert.
 *   <li>An outage that is measured for its hold time has an alert.
 *   <li>Only a failing sample pages, and the same outage does not page twice.
 *   <li>An alert ends only while all checks pass, and at most five minutes after the last failure.
 *   <li>The text of an alert follows the samples, also while the alert only waits for its end.
 * </ol>
 */
class AllSequencesTest {
  private static final Duration POLL = Duration.ofSeconds(30);
  private static final Duration LATEST_END = Duration.ofMinutes(5);
  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

  /** Each further poll makes the test take about three times as long. */
  private static final int MORE_POLLS =
      switch (TestSize.current()) {
        case QUICK -> 0;
        case FULL -> 1;
        case LONG -> 2;
      };

  private static final String RULES =
      """
      panopticon: 1
      cluster: shop
      components:
        db:
          voters: 1
          checks:
            works: { query: '%s', healthy: value == 1, for: 30s, recover-for: %s }
            refused: { query: 'increase(refused_total[5m])', healthy: value == 0, for: 1m }
      """;

  /** A tracker after some polls. */
  private record Played(
      Cluster rules,
      boolean acknowledges,
      String polls,
      TrackerState state,
      int pages,
      Optional<AlertMessage> message) {
    Played then(char poll) {
      Instant at = START.plus(POLL.multipliedBy(polls.length()));
      Round round = state.step(rules, snapshot(rules, poll, at)).orElseThrow();
      TrackerState next = round.state();
      int paged = 0;
      for (IncidentEvent event : round.incidentEvents()) {
        if (isPage(event)) {
          paged++;
          next =
              acknowledges
                  ? next.acknowledgedIncident(event.incident().id(), "Ann", at.plusSeconds(7200))
                  : next;
        }
      }
      return new Played(rules, acknowledges, polls + poll, next, pages + paged, message(round));
    }

    private Optional<AlertMessage> message(Round round) {
      for (Incident incident : round.state().incidents()) {
        for (Incident.Alert alert : incident.alerts()) {
          if (alert.severity() == Rating.CRITICAL) {
            AlertTexts texts = new AlertTexts(round.status(), round::isMuted);
            return Optional.of(texts.of(incident, alert, message, START));
          }
        }
      }
      return Optional.empty();
    }

    boolean isHealthy() {
      return state.subjects().get(Subject.component("db")).standing().rating().isHealthy();
    }

    boolean hasAlert() {
      return state.incidents().stream().map(Incident::severity).anyMatch(Rating.CRITICAL::equals);
    }

    /** Returns whether a person was told that the failure comes and goes, and has accepted that. */
    boolean expectsReturns() {
      return acknowledges
          && state.incidents().stream()
              .flatMap(one -> one.failures().stream())
              .anyMatch(one -> one.history().recurringSince().isPresent());
    }

    @Override
    public String toString() {
      return polls;
    }
  }

  @ParameterizedTest(name = "{0} for {1}, acknowledged {2}, {4} after {3}")
  @CsvSource({
    "works,              0s,  false, .,     .w?,   7",
    "works,              0s,  true,  .ww,   .w?,   6",
    "works,              0s,  true,  .ww?.w.w, .w, 3",
    "works,              1m,  false, .ww,   .w?,   6",
    "works,              1m,  true,  .,     .w?,   6",
    "min(probe_success), 0s,  false, .w.w,  .w?,   6",
    "works,              0s,  false, .wwww, .wrb?, 4",
    "works,              1m,  true,  .ww,   .wrb?, 4"
  })
  void tracker_keepsItsPromises(
      String query,
      String recoverFor,
      boolean acknowledges,
      String start,
      String letters,
      int length) {
    Played played =
        new Played(
            rules(query, recoverFor), acknowledges, "", TrackerState.empty(), 0, Optional.empty());
    Played spared = played;
    for (char poll : start.toCharArray()) {
      played = played.then(poll);
      spared = poll == '?' ? spared : spared.then(poll);
    }
    playAll(played, spared, letters, length + MORE_POLLS);
  }

  /** Continues two trackers in every way. The second one is spared the gaps. */
  private static void playAll(Played before, Played spared, String letters, int length) {
    if (length == 0) {
      assertEnds(before);
      return;
    }
    for (char poll : letters.toCharArray()) {
      Played now = before.then(poll);
      Played withoutGaps = poll == '?' ? spared : spared.then(poll);
      // An equal state has the same future, so this covers a restart after each poll.
      assertThat(TrackerStateJson.read(TrackerStateJson.print(now.state()))).isEqualTo(now.state());
      assertThat(now.pages()).as("pages of %s", now).isEqualTo(withoutGaps.pages());
      assertThat(now.hasAlert()).as("alert after %s", now).isEqualTo(withoutGaps.hasAlert());
      assertFollowsSamples(before, now, withoutGaps.polls());
      now.message().ifPresent(message -> assertTellsTheTruth(message.summary(), now));
      playAll(now, withoutGaps, letters, length - 1);
    }
  }

  private static void assertFollowsSamples(Played before, Played now, String measured) {
    if (measured.matches(".*[wb]{2}")) {
      assertThat(now.hasAlert()).as("alert after %s", now).isTrue();
    }
    if (now.polls().matches(".*[.?]") || measured.matches(".*(w{3}|r{4}|b{4})")) {
      assertThat(now.pages()).as("pages of %s", now).isEqualTo(before.pages());
    }
    if (before.hasAlert() && !now.hasAlert()) {
      assertThat(now.polls()).as("polls until the end of an alert").matches(".*[.r]");
    }
  }

  private static void assertTellsTheTruth(String summary, Played now) {
    if (now.polls().matches(".*[wb]")) {
      assertThat(summary).as("after %s", now).contains("fails");
    } else if (now.polls().endsWith("?")) {
      assertThat(summary).as("after %s", now).doesNotContain("has recovered");
    } else if (now.polls().endsWith(".") && now.isHealthy()) {
      assertThat(summary).as("after %s", now).startsWith("db has recovered.");
    }
    assertThat(summary).as("after %s", now).doesNotContain("is healthy");
  }

  private static void assertEnds(Played played) {
    Played later = played;
    for (int poll = 0; poll <= LATEST_END.dividedBy(POLL) && later.hasAlert(); poll++) {
      later = later.then('.');
    }
    assertThat(later.hasAlert() && !later.expectsReturns()).as("alert after %s", later).isFalse();
    assertThat(later.pages()).as("pages of %s", later).isEqualTo(played.pages());
  }

  /** The status page reads its database after a restart, and takes its alerts from Alertmanager. */
  @ParameterizedTest(name = "recover-for {0}, acknowledged {1}")
  @CsvSource({"0s, false", "1m, true"})
  void restartOfThePage_changesNoPage(String recoverFor, boolean acknowledges) {
    Cluster rules = rules("works", recoverFor);
    List<String> sequences = List.of(".ww");
    for (int i = 0; i < 2 + MORE_POLLS; i++) {
      sequences =
          sequences.stream()
              .flatMap(one -> List.of(one + ".", one + "w", one + "?").stream())
              .toList();
    }
    for (String polls : sequences) {
      List<String> expected = pagesOfThePage(rules, acknowledges, polls, -1);
      assertThat(expected).as(polls).isNotEmpty();
      for (int restart = 2; restart <= polls.length(); restart++) {
        assertThat(pagesOfThePage(rules, acknowledges, polls, restart))
            .as("%s with a restart before poll %d", polls, restart)
            .isEqualTo(expected);
      }
    }
  }

  /** Returns when each critical alert began to fire unmuted. All must end once the checks pass. */
  private static List<String> pagesOfThePage(
      Cluster rules, boolean acknowledges, String polls, int restart) {
    AtomicReference<Instant> now = new AtomicReference<>(START);
    InstantSource clock = now::get;
    AlertmanagerModel alertmanager = new AlertmanagerModel(Routing.DOCUMENTED, POLL, clock);
    SimulatedPage page =
        new SimulatedPage(
            (method, path, body) -> {
              AlertmanagerModel.Response response = alertmanager.answer(method, path, body);
              return new AlertmanagerApi.Reply(response.status(), response.body());
            },
            clock.withZone(ZoneOffset.UTC));
    List<String> pages = new ArrayList<>();
    List<Map<String, String>> told = List.of();
    String all = polls + ".".repeat(2 + (int) LATEST_END.dividedBy(POLL));
    for (int i = 0; i < all.length(); i++) {
      if (i == restart) {
        page.setRunning(false);
        page.setRunning(true);
      }
      now.set(START.plus(POLL.multipliedBy(i)));
      page.poll(rules, snapshot(rules, all.charAt(i), now.get()));
      alertmanager.flush();
      List<Map<String, String>> firing =
          alertmanager.firing().stream()
              .filter(one -> one.get("severity").equals("critical"))
              .toList();
      for (Map<String, String> alert : firing) {
        if (!told.contains(alert) && !alertmanager.isMuted(alert)) {
          pages.add(i + " " + alert.get("service"));
          if (acknowledges) {
            page.acknowledge("db", now.get().plusSeconds(7200));
          }
        }
      }
      told = firing;
    }
    assertThat(told).as("alerts after %s", all).isEmpty();
    return pages;
  }

  private static boolean isPage(IncidentEvent event) {
    return (event.kind() == IncidentEvent.Kind.OPENED || event.kind() == IncidentEvent.Kind.WORSE)
        && event.alerts().stream().anyMatch(alert -> alert.severity() == Rating.CRITICAL);
  }

  private static Cluster rules(String query, String recoverFor) {
    return RuleFiles.parse("shop.yaml", RULES.formatted(query, recoverFor), Map.of());
  }

  private static Snapshot snapshot(Cluster rules, char poll, Instant at) {
    Map<Query, Answer> answers = new HashMap<>();
    for (Query query : rules.queries()) {
      double value =
          query.text().contains("refused")
              ? ("rb".indexOf(poll) >= 0 ? 3 : 0)
              : ("wb".indexOf(poll) >= 0 ? 0 : 1);
      answers.put(
          query,
          poll == '?'
              ? Answer.failed("timeout")
              : Answer.of(Sample.of(Labels.of("m", "instance", "a:80"), value)));
    }
    return new Snapshot(at, answers);
  }
}
