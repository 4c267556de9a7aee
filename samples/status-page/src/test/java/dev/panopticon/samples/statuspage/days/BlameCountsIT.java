package dev.panopticon.samples.statuspage.days;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.watch.IncidentEvent.Kind;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.StatusTracker;
import dev.panopticon.core.watch.TrackerState;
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
import java.util.stream.IntStream;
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
    final String title;
    final List<String> right = new ArrayList<>();
    final List<String> wrong = new ArrayList<>();
    final List<String> worseWithout = new ArrayList<>();
    final List<String> betterWithout = new ArrayList<>();
    final List<String> otherMessages = new ArrayList<>();

    Counts(Enum<?> rule) {
      title = title(rule);
    }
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

  /** A recording that has been watched with all rules, and can be watched again without one. */
  private static final class Trial {
    final List<Round> usual;
    private final CachedLane recording;
    private final List<Round> beforeLookUp = new ArrayList<>();
    private final List<Set<Enum<?>>> used = new ArrayList<>();
    private final Set<Enum<?>> omitted = new HashSet<>();

    Trial(CachedLane recording, Cluster rules) throws ReflectiveOperationException {
      this.recording = recording;
      Set<Enum<?>> inRound = new HashSet<>();
      usual =
          recording.watch(
              withTrial(rules, omitted, inRound::add),
              round -> {
                beforeLookUp.add(round);
                used.add(Set.copyOf(inRound));
                inRound.clear();
              });
    }

    List<Round> roundsThatUse(Enum<?> rule) {
      return IntStream.range(0, usual.size())
          .filter(i -> used.get(i).contains(rule))
          .mapToObj(usual::get)
          .toList();
    }

    /** Rates only the rounds that have used the rule, or that follow a different result. */
    List<Round> without(Enum<?> rule) {
      omitted.add(rule);
      StatusTracker changes = StatusTracker.create();
      List<Round> rounds = new ArrayList<>();
      TrackerState state = TrackerState.empty();
      boolean isAsUsual = true;
      for (int i = 0; i < usual.size(); i++) {
        Round round = usual.get(i);
        if (isAsUsual && !used.get(i).contains(rule)) {
          // The next look-up depends on those before it.
          changes.lookUpChanges(beforeLookUp.get(i), recording, () -> false);
        } else {
          ClusterStatus status = round.status();
          Round tracked = state.step(status.cluster(), status.scenario().snapshot()).orElseThrow();
          round = changes.lookUpChanges(tracked, recording, () -> false);
          isAsUsual = memory(round.state()).equals(memory(usual.get(i).state()));
        }
        rounds.add(round);
        state = round.state();
      }
      omitted.clear();
      return rounds;
    }

    private static List<Object> memory(TrackerState state) {
      return List.of(
          state.faults(),
          state.incidents(),
          state.subjects().values().stream().map(one -> one.standing().rating()).toList());
    }
  }

  static Stream<RecordedLane> lanes() throws IOException {
    return RecordedDaysIT.lanes();
  }

  @BeforeAll
  static void listRules() throws ClassNotFoundException {
    for (String type : List.of(RULES, "dev.panopticon.core.cluster.Veto")) {
      for (Object rule : Class.forName(type).getEnumConstants()) {
        COUNTS.put((Enum<?>) rule, new Counts((Enum<?>) rule));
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
      Trial trial = new Trial(new CachedLane(lane, calm, source), rules);
      Map<Event, Outcome> usual = outcomes(lane, trial.usual);
      assertThat(usual).isNotEmpty();
      lane.events()
          .forEach(one -> System.out.printf("%s/%s: %s%n", lane.day(), one.id(), usual.get(one)));

      for (Enum<?> rule : COUNTS.keySet()) {
        List<Round> uses = trial.roundsThatUse(rule);
        if (uses.isEmpty()) {
          continue;
        }
        Map<Event, Outcome> changed = outcomes(lane, trial.without(rule));
        for (Event event : lane.events()) {
          String id = lane.day() + "/" + event.id();
          if (uses.stream().anyMatch(round -> isDuring(event, round))) {
            countUse(COUNTS.get(rule), id, usual.get(event));
          }
          countChange(COUNTS.get(rule), id, usual.get(event), changed.get(event));
        }
      }
    }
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
    if (!usual.equals(without)) {
      System.out.printf("%s without %s: %s -> %s%n", id, counts.title, usual, without);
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
