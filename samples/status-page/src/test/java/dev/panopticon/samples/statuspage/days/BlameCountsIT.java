package dev.panopticon.samples.statuspage.days;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.watch.IncidentEvent.Kind;
import dev.panopticon.core.watch.Round;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.samples.lab.ServerProcess;
import dev.panopticon.samples.statuspage.days.EventScore.Verdict;
import dev.panopticon.samples.statuspage.days.RecordedLane.Event;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Counts what each blame rule and veto contributes on the recorded days. Each recording is watched
 * once with all of them, and once more without each one that it has used.
 */
@EnabledIfSystemProperty(named = "blame.counts", matches = ".*")
class BlameCountsIT {
  private static final String RULES = "dev.panopticon.core.cluster.BlameRule";
  private static final Map<Enum<?>, Counts> COUNTS = new LinkedHashMap<>();

  @TempDir Path folder;

  /** The events in which a rule was used, and those that change without it. */
  private static final class Counts {
    final List<String> right = new ArrayList<>();
    final List<String> wrong = new ArrayList<>();
    final List<String> worseWithout = new ArrayList<>();
    final List<String> betterWithout = new ArrayList<>();
    final List<String> otherMessages = new ArrayList<>();
  }

  /** The verdict on an event, and the incidents that it opened or made worse. */
  private record Outcome(Verdict verdict, List<String> messages) {
    static Outcome of(
        RecordedLane lane, List<Round> rounds, List<ScoredRound> scored, Event event) {
      return new Outcome(
          new EventScore(lane, scored, event).verdict(),
          rounds.stream()
              .filter(round -> isDuring(event, round))
              .flatMap(round -> round.incidentEvents().stream())
              .filter(one -> one.kind() == Kind.OPENED || one.kind() == Kind.WORSE)
              .map(one -> one.kind() + " " + one.incident().cause())
              .toList());
    }

    boolean isRight() {
      return verdict == Verdict.RIGHT;
    }
  }

  static Stream<RecordedLane> lanes() throws IOException {
    return RecordedDaysIT.lanes();
  }

  @BeforeAll
  static void listRules() throws ClassNotFoundException {
    for (String type : List.of(RULES, RULES + "$Veto")) {
      for (Object rule : Class.forName(type).getEnumConstants()) {
        COUNTS.put((Enum<?>) rule, new Counts());
      }
    }
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("lanes")
  void count(RecordedLane lane) throws Exception {
    Instant calm = Instant.ofEpochSecond(lane.calm());
    try (ServerProcess server = RecordedDaysIT.serve(lane, folder);
        PrometheusSource source =
            PrometheusSource.at(server.uri())
                .withDeadline(Duration.ofMinutes(5))
                .withHistoryDeadline(Duration.ofMinutes(5))) {
      Cluster rules = RecordedDaysIT.draft(lane.day(), calm, source, folder);
      CachedLane recording = new CachedLane(lane, calm, source);
      Map<Enum<?>, Set<Event>> uses = new HashMap<>();
      Map<Event, Outcome> usual = outcomes(lane, noteUses(lane, recording, rules, uses));
      assertThat(usual).isNotEmpty();

      for (Enum<?> rule : uses.keySet()) {
        Cluster without = withTrial(rules, Set.of(rule), used -> {});
        Map<Event, Outcome> changed = outcomes(lane, recording.watch(without, round -> {}));
        for (Event event : lane.events()) {
          String id = lane.day() + "/" + event.id();
          if (uses.get(rule).contains(event)) {
            countUse(COUNTS.get(rule), id, usual.get(event));
          }
          countChange(COUNTS.get(rule), id, usual.get(event), changed.get(event));
        }
      }
    }
  }

  private static List<Round> noteUses(
      RecordedLane lane, CachedLane recording, Cluster rules, Map<Enum<?>, Set<Event>> uses)
      throws ReflectiveOperationException {
    Set<Enum<?>> inRound = new HashSet<>();
    return recording.watch(
        withTrial(rules, Set.of(), inRound::add),
        round -> {
          List<Event> now = lane.events().stream().filter(one -> isDuring(one, round)).toList();
          inRound.forEach(rule -> uses.computeIfAbsent(rule, first -> new HashSet<>()).addAll(now));
          inRound.clear();
        });
  }

  private static void countUse(Counts counts, String id, Outcome usual) {
    if (usual.isRight()) {
      counts.right.add(id);
    } else if (usual.verdict() == Verdict.WRONG_CAUSE || usual.verdict() == Verdict.SECOND_ALARM) {
      counts.wrong.add(id);
    }
  }

  private static void countChange(Counts counts, String id, Outcome usual, Outcome without) {
    if (usual.isRight() != without.isRight()) {
      (usual.isRight() ? counts.worseWithout : counts.betterWithout).add(id);
    } else if (!usual.equals(without)) {
      counts.otherMessages.add(id);
    }
  }

  private static Map<Event, Outcome> outcomes(RecordedLane lane, List<Round> rounds) {
    List<ScoredRound> scored = rounds.stream().map(one -> ScoredRound.of(one.status())).toList();
    Map<Event, Outcome> outcomes = new HashMap<>();
    lane.events().forEach(event -> outcomes.put(event, Outcome.of(lane, rounds, scored, event)));
    return outcomes;
  }

  private static boolean isDuring(Event event, Round round) {
    long at = round.status().at().getEpochSecond();
    return event.start() <= at && at < event.until();
  }

  /** The method is not public, because users must not depend on single rules. */
  private static Cluster withTrial(Cluster rules, Set<Enum<?>> omitted, Consumer<Enum<?>> listener)
      throws ReflectiveOperationException {
    Method method = Cluster.class.getDeclaredMethod("withTrial", Set.class, Consumer.class);
    method.setAccessible(true);
    return (Cluster) method.invoke(rules, omitted, listener);
  }

  @AfterAll
  static void print() {
    System.out.println("| rule | right | wrong | worse without | better without | other pages |");
    System.out.println("|---|---|---|---|---|---|");
    COUNTS.forEach(
        (rule, counts) ->
            System.out.printf(
                "| %s | %d | %d | %d | %d | %d |%n",
                title(rule),
                counts.right.size(),
                counts.wrong.size(),
                counts.worseWithout.size(),
                counts.betterWithout.size(),
                counts.otherMessages.size()));
    COUNTS.forEach(
        (rule, counts) ->
            System.out.printf(
                "%s: wrong in %s, worse without in %s, better in %s, other pages in %s%n",
                title(rule),
                counts.wrong,
                counts.worseWithout,
                counts.betterWithout,
                counts.otherMessages));
  }

  private static String title(Enum<?> rule) {
    String name = rule.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    return rule.getDeclaringClass().getName().equals(RULES) ? name : "veto: " + name;
  }
}
