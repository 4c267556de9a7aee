package dev.panopticon.core.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.Bands;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Condition;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.Impact;
import dev.panopticon.core.evidence.RecentChange.Kind;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChangeFinderTest {
  private static final Instant START = Instant.parse("2026-01-01T12:00:00Z");
  private static final Cluster SHOP =
      Cluster.of(
          "shop",
          component("api").build(),
          component("cache").build(),
          component("mail").build(),
          component("web")
              .check(check("web disk").build())
              .dependsOn("api", Impact.hard())
              .dependsOn("cache", Impact.maybe())
              .dependsOn("mail", Impact.none())
              .build());

  private final StatusTracker tracker = StatusTracker.create();
  private final ChangeFinder finder = new ChangeFinder();

  /** Events such as {@code web version a -40}: a query, a host, and seconds after the start. */
  private final List<String> events = new ArrayList<>();

  private int lookups;

  private static Check.Builder check(String query) {
    return Check.builder(
        query.split(" ", -1)[1], query, Voters.hosts(2), Bands.healthy(Condition.equalTo(1)));
  }

  private static Component.Builder component(String id) {
    Map<Kind, Query> changes = new EnumMap<>(Kind.class);
    Stream.of(Kind.values()).forEach(kind -> changes.put(kind, Query.of(id + " " + kind.word())));
    return Component.builder(id).check(check(id + " errors").symptom().build()).changes(changes);
  }

  /** Each event changes the sample of its host from then on. Host c only exists after one. */
  private Snapshot snapshot(Collection<Query> queries, Instant at) {
    Map<Query, Answer> answers = new HashMap<>();
    for (Query query : queries) {
      List<Sample> samples = new ArrayList<>();
      for (String host : List.of("a", "b", "c")) {
        String prefix = query.text() + " " + host + " ";
        List<Instant> times =
            events.stream()
                .filter(event -> event.startsWith(prefix))
                .map(event -> START.plusSeconds(Long.parseLong(event.substring(prefix.length()))))
                .filter(time -> !time.isAfter(at))
                .toList();
        Labels labels = Labels.of("metric", "instance", host + ":80");
        Instant last = times.isEmpty() ? START.minusSeconds(90_000) : times.get(times.size() - 1);
        if (!host.equals("c") || !times.isEmpty()) {
          samples.add(
              switch (query.text().split(" ", -1)[1]) {
                case "version" -> Sample.of(labels.with("version", "1." + times.size()), 1);
                case "rollout" -> Sample.of(labels, 1 + times.size());
                case "reload", "restart" -> Sample.of(labels, last.getEpochSecond());
                default -> Sample.of(labels, 1 - times.size() % 2);
              });
        }
      }
      answers.put(query, Answer.of(samples));
    }
    return new Snapshot(at, answers);
  }

  private Stream<Snapshot> past(Set<Query> queries, Instant from, Instant to, Duration step) {
    lookups++;
    return Stream.iterate(from, at -> !at.isAfter(to), at -> at.plus(step))
        .map(at -> snapshot(queries, at));
  }

  private ClusterStatus track(int seconds) {
    return tracker
        .track(SHOP, snapshot(SHOP.queries(), START.plusSeconds(seconds)))
        .orElseThrow()
        .status();
  }

  @ParameterizedTest
  @CsvSource({"-480, false, cache", "-480, true, web cache", "-45, false, web cache"})
  void release_afterWhichTheServiceWorked_losesToADependency(
      int release, boolean wasIdle, String causes) {
    Check errors = check("web errors").symptom().idle(Condition.equalTo(wasIdle ? 1 : 2)).build();
    Component web =
        Component.builder("web")
            .check(errors)
            .changes(Map.of(Kind.VERSION, Query.of("web version")))
            .dependsOn("cache", Impact.maybe())
            .build();
    Cluster cluster = Cluster.of("shop", web, component("cache").build());
    events.addAll(
        List.of(
            "web errors a 0",
            "web errors b 0",
            "cache errors a 0",
            "cache errors b 0",
            "web version a " + release));

    tracker.track(cluster, snapshot(cluster.queries(), START.minusSeconds(15)));
    ClusterStatus status =
        tracker.track(cluster, snapshot(cluster.queries(), START)).orElseThrow().status();

    ChangeFinder.Past busy =
        (queries, from, to, step) -> past(from.equals(to) ? Set.of() : queries, from, to, step);
    List<Cause> unanswered = finder.addTo(status, busy, () -> false).causes();
    assertThat(unanswered).hasSize(release < -60 ? 1 : 2);
    assertThat(unanswered.get(0).change()).startsWith("web was updated").endsWith("earlier.");

    Snapshot next = snapshot(cluster.queries(), START.plusSeconds(15));
    status = tracker.track(cluster, next).orElseThrow().status();
    List<Cause> found = finder.addTo(status, this::past, () -> false).causes();

    assertThat(found.get(0).change())
        .startsWith("web was updated")
        .endsWith(causes.equals("cache") ? "8 min earlier, and worked afterwards." : "earlier.");
    assertThat(found).extracting(Cause::id).containsExactly(causes.split(" ", -1));
  }

  /** The errors of web come and go at the given times. The cache dies at 0. */
  @ParameterizedTest
  @CsvSource({"-45, cache", "-200, cache", "-270, cache web", "-290 -150 -100, cache"})
  void release_isClearedByWorkAtAnyTimeAfterIt(String errors, String causes) {
    events.addAll(List.of("web version a -300", "cache errors a 0", "cache errors b 0"));
    for (String second : errors.split(" ", -1)) {
      events.add("web errors a " + second);
    }
    events.add("web errors b 0");

    for (int second = -315; second < 0; second += 15) {
      round(second);
    }

    assertThat(round(0).causes()).extracting(Cause::id).containsOnly(causes.split(" ", -1));
  }

  private ClusterStatus round(int seconds) {
    return finder.addTo(track(seconds), this::past, () -> false);
  }

  /** Returns the status a minute after the start, which is when it is first looked up. */
  private ClusterStatus outage(String all) {
    events.addAll(List.of(all.split(", ", -1)));
    track(-15);
    track(0);
    return track(60);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # before the errors of web on a and b   | sentence
          web version a -40                       | web was updated from 1.0 to 1.1, 40 s earlier.
          web version a -600                      | web was updated from 1.0 to 1.1, 10 min earlier.
          web version a -615                      | ''
          web version a 20                        | web was updated from 1.0 to 1.1, at about the same time.
          web version a 45                        | ''
          web version a -200, web version b -40   | web was updated from 1.0 to 1.1, 3 min earlier.
          web version a -200, web version a -40   | web was updated from 1.1 to 1.2, 40 s earlier.
          web version a -40, web version a 20     | web was updated from 1.0 to 1.1, 40 s earlier.
          web version a -9000, web version b -40  | web was updated from 1.0 to 1.1, 40 s earlier.
          web version c -40                       | web was updated from 1.0 to 1.1, 40 s earlier.
          web version a -9000, web version c -40  | ''
          web version a -90, web restart a -10    | web was updated from 1.0 to 1.1, 90 s earlier.
          web rollout a -40                       | web was redeployed, 40 s earlier.
          web version a -400, web reload a -40    | web reloaded its configuration, 40 s earlier.
          web version a -50, web rollout a -40    | web was updated from 1.0 to 1.1, 50 s earlier.
          web reload a -40                        | web reloaded its configuration, 40 s earlier.
          web reload a -300, web restart a -301   | ''
          web restart a -42                       | web was restarted on a, 42 s earlier.
          web restart b -42, web restart a -20    | web was restarted on a and b, 20 s earlier.
          web restart a -130                      | ''
          web restart a 10                        | ''
          web restart c -40                       | ''
          api version a -40                       | api was updated from 1.0 to 1.1, 40 s earlier.
          api version a -40, web rollout a -90    | web was redeployed, 90 s earlier.
          api version a -90, web restart a -10    | api was updated from 1.0 to 1.1, 90 s earlier.
          api restart a -40                       | api was restarted on a, 40 s earlier.
          cache version a -40                     | cache was updated from 1.0 to 1.1, 40 s earlier.
          cache restart a -40                     | ''
          mail version a -40                      | ''
          """)
  void change_isTheMostTellingOneThatFits(String changes, String sentence) {
    ClusterStatus tracked = outage("web errors a 0, web errors b 0, " + changes);

    assertThat(finder.addTo(tracked, this::past, () -> false).causes())
        .extracting(Cause::change)
        .containsExactly(sentence);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          web disk a 0, web restart a -40 | web was restarted on a, 40 s earlier.
          web disk a 0, web restart b -40 | ''
          web disk a 0, api version a -40 | ''
          web disk a -9000, web version a -40 | ''
          """)
  void change_mustConcernTheFault(String all, String sentence) {
    assertThat(finder.addTo(outage(all), this::past, () -> false).causes())
        .extracting(Cause::change)
        .containsExactly(sentence);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # failing dependency | change              | root causes
          cache                | web version a -40   | cache web
          cache                | web rollout a -40   | cache web
          cache                | web restart a -40   | cache
          cache                | web version a -900  | cache
          cache                | cache version a -40 | cache
          api                  | web version a -40   | api
          """)
  void ownChange_beatsAGuess_andChangesNoRating(String other, String change, String causes) {
    ClusterStatus tracked =
        outage(
            "web errors a 0, web errors b 0, %1$s errors a 0, %1$s errors b 0, %2$s"
                .formatted(other, change));

    ClusterStatus status = finder.addTo(tracked, this::past, () -> false);

    assertThat(tracked.causes()).extracting(Cause::id).containsExactly(other);
    assertThat(status.causes()).extracting(Cause::id).containsOnly(causes.split(" ", -1));
    assertThat(status.components().stream().map(ComponentStatus::rating))
        .isEqualTo(tracked.components().stream().map(ComponentStatus::rating).toList());
  }

  /** Each word has the versions of three instances for 100 seconds; the last word begins at -40. */
  @ParameterizedTest
  @CsvSource({
    "1-- 2-- 1--, 2 to 1",
    "1-- -2- --1, 2 to 1",
    "1-- 2-- 1-- 2--, 1 to 2",
    "21- 2-2, 1 to 2",
    "21- -11, 2 to 1",
    "1-- --- -2-, 1 to 2",
    "21- 212,",
    "21- 2-- 21-,",
    "11- 1-1,"
  })
  void versionThatRanBefore_isAChangeIfItReplacesAnother(String history, String update) {
    String[] words = history.split(" ", -1);
    Function<Instant, Snapshot> versions =
        at -> {
          int age = (int) (Duration.between(at, START).toSeconds() + 59) / 100;
          String word = words[Math.max(0, words.length - 1 - age)];
          List<Sample> samples =
              Stream.of(0, 1, 2)
                  .filter(i -> word.charAt(i) != '-')
                  .map(i ->
                      Sample.of(
                          Labels.of(
                              "build", "instance", "n" + i, "version", word.substring(i, i + 1)),
                          1))
                  .toList();
          return new Snapshot(at, Map.of(Query.of("web version"), Answer.of(samples)));
        };
    ChangeFinder.Past past =
        (queries, from, to, step) -> past(Set.of(), from, to, step).map(Snapshot::at).map(versions);

    assertThat(finder.addTo(outage("web errors a 0"), past, () -> false).causes().get(0).change())
        .isEqualTo(update == null ? "" : "web was updated from " + update + ", 40 s earlier.");
  }

  @Test
  void lookup_happensOncePerOutage() {
    events.addAll(List.of("web version a -40", "web errors a 0", "web errors b 90"));
    events.addAll(List.of("web errors a 300", "web errors b 300", "web errors a 2000"));

    round(-15);
    assertThat(lookups).isZero();
    for (int seconds = 0; seconds < 300; seconds += 15) {
      assertThat(round(seconds).causes().get(0).change()).startsWith("web was updated");
    }
    round(300);
    assertThat(lookups).isOne();
    assertThat(round(2000).causes().get(0).change()).isEmpty();
    assertThat(lookups).isEqualTo(2);
  }

  @Test
  void lookup_ofAStandingFault_isRepeatedForAWorseOne() {
    events.addAll(List.of("web errors a 0", "web version b 2960", "web errors b 3000"));
    round(-15);
    round(0);

    assertThat(round(3000).causes().get(0).change()).endsWith("1.1, 40 s earlier.");
  }

  @Test
  void lookup_thatIsLate_waitsForTheNextRound() {
    ClusterStatus tracked = outage("web errors a 0, web version a -40");

    assertThat(finder.addTo(tracked, this::past, () -> true)).isSameAs(tracked);
    assertThat(round(75).causes().get(0).change()).endsWith("40 s earlier.");
  }

  @ParameterizedTest
  @CsvSource({"true", "false"})
  void lookup_thatFails_changesNothing_andIsRepeatedLater(boolean isThrown) {
    ClusterStatus tracked = outage("web errors a 0, web version a -40");
    ChangeFinder.Past failing =
        (queries, from, to, step) -> {
          if (isThrown) {
            throw new IllegalStateException("broken");
          }
          return Stream.of(new Snapshot(from, Map.of()), snapshot(queries, to));
        };

    assertThat(finder.addTo(tracked, failing, () -> false)).isSameAs(tracked);
    round(65);
    assertThat(lookups).isZero();
    assertThat(round(90).causes().get(0).change()).endsWith("40 s earlier.");
  }
}
