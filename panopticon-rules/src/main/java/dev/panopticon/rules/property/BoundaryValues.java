package dev.panopticon.rules.property;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.rating.Vote;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds values at, around and far from every threshold of a check, grouped by the vote that they
 * lead to.
 *
 * <p>Simple values come first. From each of them, every number is moved to every threshold. The
 * same is repeated from a few values of each vote, which also finds the boundaries of conditions
 * over several numbers.
 */
final class BoundaryValues {
  private static final int MAX_CANDIDATES = 4_000;
  private static final int MAX_SEEDS_PER_VOTE = 3;
  private static final List<Double> SIMPLE = List.of(0.0, 1.0, 2.0);
  private static final List<Double> WITHOUT_LIMITS = List.of(-1.0, 0.5, 3.0, 5.0, 10.0, 100.0);
  private static final List<Double> FAR =
      List.of(-1.0, 1e12, Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY, Double.NaN);

  private final Check check;
  private final String hostLabel;
  private final SampleFactory samples;
  private final Thresholds thresholds;
  private final Set<String> flags;

  /** Whether a number may be made of several samples. */
  private final boolean isFolded;

  private final Set<VoterValues> known = new LinkedHashSet<>();
  private final Set<VoterValues> idle = new HashSet<>();
  private final Map<Vote, List<VoterValues>> byVote = new EnumMap<>(Vote.class);

  private BoundaryValues(
      Check check, String hostLabel, SampleFactory samples, Thresholds thresholds) {
    this.check = check;
    this.hostLabel = hostLabel;
    this.samples = samples;
    this.thresholds = thresholds;
    this.flags = samples.flagNames();
    this.isFolded = samples.isCount() || samples.isSum();
  }

  /**
   * The values of one check.
   *
   * @param byVote simple ones first, and idle ones after those with traffic; no list is empty
   * @param idle the healthy values that meet the idle condition, in the same order
   */
  record Found(Map<Vote, List<VoterValues>> byVote, List<VoterValues> idle) {}

  static Found of(Check check, String hostLabel, SampleFactory samples, Thresholds thresholds) {
    BoundaryValues values = new BoundaryValues(check, hostLabel, samples, thresholds);
    List<VoterValues> bases =
        values
            .numbers()
            .map(number -> VoterValues.of(values.samples.numberNames(), number))
            .toList();
    bases.forEach(values::add);
    bases.forEach(values::vary);
    values.seeds().forEach(values::vary);
    values
        .byVote
        .values()
        .forEach(ofVote ->
            ofVote.sort(
                Comparator.comparing(VoterValues::isOdd)
                    .thenComparing(values.idle::contains)
                    .thenComparingDouble(VoterValues::largest)));
    List<VoterValues> healthy = values.byVote.getOrDefault(Vote.HEALTHY, List.of());
    return new Found(values.byVote, healthy.stream().filter(values.idle::contains).toList());
  }

  private Stream<Double> numbers() {
    List<Double> constants =
        thresholds.constants().stream().sorted(Comparator.comparingDouble(Math::abs)).toList();
    return Stream.of(
            SIMPLE,
            constants,
            thresholds.comparisons().isEmpty() ? WITHOUT_LIMITS : List.<Double>of())
        .flatMap(Collection::stream)
        .distinct();
  }

  private List<VoterValues> seeds() {
    return byVote.values().stream()
        .flatMap(values -> List.copyOf(values).stream().limit(MAX_SEEDS_PER_VOTE))
        .toList();
  }

  private void vary(VoterValues from) {
    for (String name : samples.numberNames()) {
      for (Thresholds.Comparison comparison : thresholds.comparisons()) {
        OptionalDouble root = thresholds.solve(comparison, name, from.numbers());
        root.ifPresent(
            number -> Thresholds.around(number).forEach(near -> add(from.with(name, near))));
      }
      numbers().flatMap(n -> Thresholds.around(n).stream()).forEach(n -> add(from.with(name, n)));
      FAR.forEach(far -> add(from.with(name, far)));
      add(from.without(name));
    }
    thresholds
        .labels()
        .forEach((label, texts) -> texts.forEach(text -> add(from.withLabel(label, text))));
  }

  private void add(VoterValues candidate) {
    if (isPlausible(candidate) && known.size() < MAX_CANDIDATES && known.add(candidate)) {
      Optional<VoterStatus> voter = voter(candidate);
      Vote vote = voter.map(VoterStatus::vote).orElse(Vote.SILENT);
      byVote.computeIfAbsent(vote, first -> new ArrayList<>()).add(candidate);
      if (voter.filter(VoterStatus::isIdle).isPresent()) {
        idle.add(candidate);
      }
    }
  }

  private boolean isPlausible(VoterValues candidate) {
    return flags.stream()
        .map(name -> candidate.numbers().getOrDefault(name, 0.0))
        .allMatch(number -> number == 0 || number == 1 || (isFolded && isCount(number)));
  }

  private static boolean isCount(double number) {
    return number == Math.rint(number) && number > 0 && number <= SampleFactory.MAX_COUNTED;
  }

  /** An exception is ignored here: the properties find it. */
  private Optional<VoterStatus> voter(VoterValues candidate) {
    Map<Query, Answer> answers = new LinkedHashMap<>();
    check.queries().forEach(query -> answers.put(query, Answer.of()));
    samples
        .of(samples.expectedVoters().get(0), candidate, 0, "")
        .forEach((query, said) -> answers.put(query, Answer.of(said)));
    try {
      return check.rate(new Snapshot(SnapshotGenerator.NOON, answers), hostLabel).voters().stream()
          .findFirst();
    } catch (RuntimeException notTotal) {
      return Optional.empty();
    }
  }
}
