package dev.panopticon.rules.property;

import dev.panopticon.core.check.Question;
import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.internal.traffic.SteadyRule;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.property.IncidentDraft.Move;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Chooses the lost hosts and changed values of incidents, from the recording of a healthy cluster.
 */
final class IncidentGenerator {
  private static final int MAX_SINGLE_MOVES = 2;

  /** Large clusters get several faults in one incident, so that each number is hit often enough. */
  private static final int NUMBERS_PER_FAULT = 8;

  private final Cluster cluster;
  private final Snapshot recording;
  private final List<String> hosts;
  private final SimulatedSeries series;
  private final Set<Labels> stored;
  private final List<String> paths = new ArrayList<>();
  private final List<MovableNumber> numbers = new ArrayList<>();
  private boolean hasRequestChecks;

  /**
   * A number of a check, and the instances that report it.
   *
   * @param traffic changes the value of a request check, which comes from all its queries
   */
  record MovableNumber(
      SimulatedCheck check,
      Input input,
      Query query,
      String name,
      List<String> voters,
      Optional<TrafficFault> traffic) {

    /** One count of a request check means nothing alone, so it only changes if it is named. */
    boolean movesByDefault() {
      return traffic.isPresent() || TrafficFault.rule(check).isEmpty();
    }
  }

  /** The values from a minimum to a maximum, both included. */
  record Range(double min, double max) {}

  /**
   * The constraints that a property sets. Anything that is left empty is chosen at random.
   *
   * @param numbers the numbers to change
   * @param lost the number of lost hosts
   */
  record Steering(
      Optional<List<MovableNumber>> numbers, Optional<Range> values, Optional<Range> lost) {}

  IncidentGenerator(Recording healthy) {
    this.cluster = healthy.cluster();
    this.recording = healthy.snapshot();
    this.stored = IncidentDraft.storedSeries(recording);
    this.hosts = healthy.hosts();
    SimulatedCluster simulated = SimulatedCluster.of(cluster);
    this.series = simulated.none();
    cluster
        .queries()
        .forEach(
            query -> series.replace(query, List.of(), IncidentDraft.samples(recording, query)));
    for (SimulatedCheck check : simulated.checks()) {
      addNumbers(check);
      TrafficFault.rule(check)
          .ifPresent(
              rule -> addTraffic(new TrafficFault(check, rule, simulated.checks(), recording)));
    }
  }

  private void addTraffic(TrafficFault fault) {
    hasRequestChecks |= fault.check().check().voters().expected() > 0;
    Input first = fault.check().check().question().inputs().get(0);
    if (!fault.voters().isEmpty()) {
      numbers.add(
          new MovableNumber(
              fault.check(),
              first,
              first.alternatives().get(0),
              Question.VALUE,
              fault.voters(),
              Optional.of(fault)));
    }
  }

  private void addNumbers(SimulatedCheck check) {
    paths.add(check.path());
    List<String> voters =
        check.samples().voterQueries().stream()
            .flatMap(query -> series.samples(query).stream())
            .map(check.samples()::voter)
            .distinct()
            .toList();
    for (Input input : check.check().question().inputs()) {
      for (Query query : input.alternatives()) {
        if (!series.samples(query).isEmpty() && !voters.isEmpty()) {
          SampleFactory.names(input)
              .forEach(name ->
                  numbers.add(
                      new MovableNumber(check, input, query, name, voters, Optional.empty())));
        }
      }
    }
  }

  /** Returns the paths of all checks. */
  List<String> paths() {
    return paths;
  }

  /** Returns the numbers that have samples. */
  List<MovableNumber> numbers() {
    return numbers;
  }

  Recording recording() {
    return new Recording(cluster, recording);
  }

  /** Returns whether the rules expect requests, of which the recording has none. */
  boolean lacksTraffic() {
    return hasRequestChecks && numbers.stream().allMatch(one -> one.traffic().isEmpty());
  }

  int hostCount() {
    return hosts.size();
  }

  /**
   * Returns an incident of one of two kinds: lost hosts with a few single values, or faults that
   * hit many instances of a check, as a bad release does. Those mostly come without lost hosts,
   * which would make the cluster critical whatever its thresholds are.
   */
  IncidentDraft generate(Random random, Steering steering) {
    boolean isWide = steering.numbers().isPresent() || random.nextBoolean();
    int lost =
        steering
            .lost()
            .map(range -> random.nextInt((int) range.min(), (int) range.max() + 1))
            .orElseGet(
                () -> isWide && random.nextInt(4) > 0 ? 0 : random.nextInt(hosts.size() / 2 + 2));
    List<MovableNumber> movable =
        steering
            .numbers()
            .orElseGet(() -> numbers.stream().filter(MovableNumber::movesByDefault).toList());
    int faults =
        isWide
            ? 1 + random.nextInt(1 + movable.size() / NUMBERS_PER_FAULT)
            : random.nextInt(MAX_SINGLE_MOVES + 1);
    List<Move> moves = new ArrayList<>();
    for (MovableNumber number : some(movable, faults, random)) {
      if (number.traffic().isPresent()) {
        moves.add(traffic(number.traffic().get(), steering, random));
      } else {
        moves.addAll(isWide ? wide(number, steering.values(), random) : single(number, random));
      }
    }
    return new IncidentDraft(
        cluster,
        recording,
        some(hosts, lost, random),
        moves,
        steering.lost().map(range -> (int) range.min()).orElse(0),
        steering.values().isPresent());
  }

  private static <T> List<T> some(List<T> all, int count, Random random) {
    List<T> order = new ArrayList<>(all);
    Collections.shuffle(order, random);
    return List.copyOf(order.subList(0, Math.min(count, order.size())));
  }

  private static <T> T one(List<T> all, Random random) {
    return all.get(random.nextInt(all.size()));
  }

  /** Changes the requests of all voters, or of any number of them. */
  private static Move traffic(TrafficFault fault, Steering steering, Random random) {
    List<String> all = fault.voters();
    List<String> voters =
        random.nextBoolean() ? all : some(all, 1 + random.nextInt(all.size()), random);
    if (steering.numbers().isEmpty() && random.nextInt(8) == 0) {
      return fault.scaled(0, voters);
    }
    double target =
        steering
            .values()
            .map(range -> within(range, fault.limits(), random))
            .orElseGet(() -> fault.anyValue(random));
    double healthy =
        fault.rule() instanceof SteadyRule ? Math.max(target, 2 * fault.limits().get(0)) : 0;
    return Move.shrinkable(
            target,
            milder(target, healthy, fault.limits(), steering.values()),
            value -> List.of(fault.to(value, voters)))
        .get(0);
  }

  /** Changes one sample, which may be one of several of its instance. */
  private List<Move> single(MovableNumber number, Random random) {
    Sample sample = one(series.samples(number.query()), random);
    SimulatedCheck check = number.check();
    Map<String, Double> now = check.numbers(series, check.samples().voter(sample));
    double target =
        SampleFactory.isFlag(number.query())
            ? 1 - sample.value()
            : one(List.copyOf(check.targets(number.name(), now)), random);
    return move(number.query(), List.of(Sample.of(sample.labels(), target)));
  }

  /** Changes all instances, or any number of them. Most often they get the same kind of value. */
  private List<Move> wide(MovableNumber number, Optional<Range> range, Random random) {
    int all = number.voters().size();
    int count = random.nextInt(3) == 0 ? all : 1 + random.nextInt(all);
    boolean areAlike = random.nextInt(4) > 0;
    long shared = random.nextLong();
    List<Move> moves = new ArrayList<>();
    for (String voter : some(number.voters(), count, random)) {
      Random choices = areAlike ? new Random(shared) : random;
      Map<String, Double> now = number.check().numbers(series, voter);
      double target =
          range.isPresent()
              ? within(range.get(), number.check().limits(number.name(), now), choices)
              : target(number, now, choices);
      List<Double> milder =
          milder(
              target,
              now.getOrDefault(number.name(), target),
              number.check().limits(number.name(), now),
              range);
      moves.addAll(
          Move.shrinkable(
              target,
              milder,
              value ->
                  move(
                      number.query(),
                      number
                          .check()
                          .valued(
                              series,
                              number.input(),
                              number.query(),
                              number.name(),
                              voter,
                              value))));
    }
    return moves;
  }

  /**
   * Returns the values between health and a target that are at a limit, next to one, or at an end
   * of the range.
   */
  private static List<Double> milder(
      double target, double healthy, List<Double> limits, Optional<Range> range) {
    return Stream.concat(
            limits.stream().flatMap(limit -> Thresholds.around(limit).stream()),
            range.stream().flatMap(ends -> Stream.of(ends.min(), ends.max())))
        .filter(value -> value > Math.min(target, healthy) && value < Math.max(target, healthy))
        .filter(
            value -> range.stream().allMatch(ends -> value >= ends.min() && value <= ends.max()))
        .distinct()
        .sorted(Comparator.comparingDouble(value -> Math.abs(value - healthy)))
        .toList();
  }

  /**
   * Returns a value at a limit, next to it, or up to ten times higher or lower: the limit itself
   * may be the mistake. A limit that the healthy value equals is a state or a count, and is not
   * scaled.
   */
  private static double target(MovableNumber number, Map<String, Double> now, Random random) {
    SimulatedCheck check = number.check();
    if (SampleFactory.isFlag(number.query()) && !check.samples().isSum()) {
      return 0;
    }
    List<Double> limits = check.limits(number.name(), now);
    if (limits.isEmpty() || random.nextInt(10) == 0) {
      return one(List.copyOf(check.targets(number.name(), now)), random);
    }
    double limit = one(limits, random);
    double near = one(Thresholds.around(limit), random);
    double scaled = Thresholds.rounded(limit * Math.pow(10, random.nextDouble(-1, 1)));
    if (random.nextBoolean() || Double.valueOf(limit).equals(now.get(number.name()))) {
      return near;
    }
    return limit == Math.rint(limit) && Math.abs(scaled) >= 1 ? Math.rint(scaled) : scaled;
  }

  /** Returns an end of the range, a value at a limit within it, or any value of it. */
  private static double within(Range range, List<Double> limits, Random random) {
    List<Double> special = new ArrayList<>(List.of(range.min(), range.max()));
    limits.stream()
        .flatMap(limit -> Thresholds.around(limit).stream())
        .filter(value -> value >= range.min() && value <= range.max())
        .forEach(special::add);
    if (random.nextBoolean()) {
      return one(special, random);
    }
    double share = random.nextDouble();
    double any = Thresholds.rounded(range.min() * (1 - share) + range.max() * share);
    return Math.max(range.min(), Math.min(range.max(), any));
  }

  /** Returns the move to these samples, or none if they are those of the recording. */
  private List<Move> move(Query query, List<Sample> samples) {
    Map<Labels, Double> recorded = new HashMap<>();
    series.samples(query).forEach(sample -> recorded.put(sample.labels(), sample.value()));
    List<Sample> changed =
        samples.stream()
            .filter(sample -> !Double.valueOf(sample.value()).equals(recorded.get(sample.labels())))
            .toList();
    List<Move> moves = new ArrayList<>();
    for (boolean isStored : List.of(true, false)) {
      List<Sample> part =
          changed.stream().filter(sample -> stored.contains(sample.labels()) == isStored).toList();
      if (!part.isEmpty()) {
        moves.add(isStored ? new Move(Map.of(), part) : new Move(Map.of(query, part), List.of()));
      }
    }
    return moves;
  }
}
