package dev.panopticon.rules.property;

import dev.panopticon.core.rating.Vote;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * Generates random snapshots: healthy ones, some with a few or many faults, and some without
 * samples or answers.
 */
final class SnapshotGenerator {
  static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");

  private static final int MAX_VARIATIONS = 4;

  private final SimulatedCluster cluster;
  private final SimulatedSeries healthy;
  private final Map<SimulatedCheck, Integer> least = new HashMap<>();

  SnapshotGenerator(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.healthy = HealthySearch.find(cluster);
    cluster.checks().forEach(c -> least.put(c, SimulatedCluster.badness(c, healthy)));
  }

  /** Returns the cluster while it is healthy, as far as healthy series were found. */
  Simulation healthy() {
    return simulation(healthy, Map.of());
  }

  /** Returns a random simulation. */
  Simulation generate(Random random) {
    return switch (random.nextInt(20)) {
      case 0 -> simulation(cluster.none(), Map.of());
      case 1 -> {
        Map<Query, String> failures = new LinkedHashMap<>();
        cluster.queries().forEach(query -> failures.put(query, "the source did not answer"));
        yield simulation(healthy, failures);
      }
      case 2, 3, 4, 5 -> withFaultyChecks(0, random);
      case 6, 7, 8, 9, 10, 11, 12, 13 -> withFaultyChecks(1 + random.nextInt(2), random);
      default -> withFaultyChecks(random.nextInt(cluster.checks().size() + 1), random);
    };
  }

  private Simulation simulation(SimulatedSeries series, Map<Query, String> failures) {
    return new Simulation(cluster, healthy, series, failures);
  }

  private Simulation withFaultyChecks(int faulty, Random random) {
    SimulatedSeries series = varied(random);
    Map<Query, String> failures = new LinkedHashMap<>();
    List<SimulatedCheck> order = new ArrayList<>(cluster.checks());
    Collections.shuffle(order, random);
    for (SimulatedCheck check : order.subList(0, Math.min(faulty, order.size()))) {
      new Fault(check, series, failures, random).happen();
    }
    return simulation(series, failures);
  }

  /** Returns the healthy series with some other numbers that are healthy, too. */
  private SimulatedSeries varied(Random random) {
    SimulatedSeries series = healthy.copy();
    List<SimulatedCheck> checks = cluster.checks();
    int variations = checks.isEmpty() ? 0 : random.nextInt(MAX_VARIATIONS + 1);
    for (int i = 0; i < variations; i++) {
      SimulatedCheck check = checks.get(random.nextInt(checks.size()));
      List<VoterValues> values = check.values(Vote.HEALTHY);
      if (!values.isEmpty()) {
        VoterValues said = values.get(random.nextInt(values.size()));
        SimulatedSeries changed = series.copy();
        check.samples().expectedVoters().stream()
            .filter(voter -> random.nextBoolean())
            .forEach(voter -> check.report(changed, voter, said));
        if (cluster.related(check).stream().allMatch(other -> isAsHealthy(other, changed))) {
          series = changed;
        }
      }
    }
    return withQuietChecks(series, random);
  }

  /** Lets the traffic of some checks stop, so that they no longer prove that anything works. */
  private SimulatedSeries withQuietChecks(SimulatedSeries busy, Random random) {
    SimulatedSeries series = busy;
    List<SimulatedCheck> checks =
        cluster.checks().stream().filter(check -> !check.idleValues().isEmpty()).toList();
    if (checks.isEmpty() || random.nextInt(4) > 0) {
      return series;
    }
    boolean areAllQuiet = random.nextBoolean();
    for (SimulatedCheck check : checks) {
      if (areAllQuiet || random.nextBoolean()) {
        SimulatedSeries quiet = series.copy();
        for (String voter : check.samples().expectedVoters()) {
          check.report(quiet, voter, check.idleValues().get(0));
        }
        if (cluster.related(check).stream().allMatch(other -> isAsHealthy(other, quiet))) {
          series = quiet;
        }
      }
    }
    return series;
  }

  private boolean isAsHealthy(SimulatedCheck check, SimulatedSeries changed) {
    return SimulatedCluster.badness(check, changed) <= least.getOrDefault(check, 0);
  }

  /** A fault of one check. */
  private record Fault(
      SimulatedCheck check, SimulatedSeries series, Map<Query, String> failures, Random random) {
    void happen() {
      List<String> voters = new ArrayList<>(check.samples().expectedVoters());
      switch (random.nextInt(8)) {
        case 0 -> voters.forEach(this::silence);
        case 1 ->
            failures.put(pick(check.check().question().queries()), "the server did not answer");
        case 2 -> voters.forEach(voter -> vote(voter, anyVote()));
        case 3 -> allButSome(voters, 1);
        default -> allButSome(voters, random.nextInt(voters.size() + 1));
      }
      if (random.nextInt(3) == 0) {
        addAnomaly(pick(voters));
      }
    }

    /** Lets most voters vote alike, and this many otherwise or not at all. */
    private void allButSome(List<String> voters, int others) {
      Collections.shuffle(voters, random);
      Vote most = anyVote();
      boolean areHeard = random.nextInt(4) > 0;
      Vote rest = anyVote();
      voters.subList(others, voters.size()).forEach(voter -> vote(voter, most));
      voters
          .subList(0, others)
          .forEach(voter -> {
            if (areHeard) {
              vote(voter, rest);
            } else {
              silence(voter);
            }
          });
    }

    /**
     * Adds an unexpected voter, a sample without a voter, or a voter that reports twice, with usual
     * values or with extreme ones.
     */
    private void addAnomaly(String someone) {
      switch (random.nextInt(3)) {
        case 0 -> add(check.samples().unexpectedVoter(), "");
        case 1 -> add("", "");
        default -> add(someone, "2");
      }
    }

    private void add(String voter, String copy) {
      check
          .samples()
          .of(voter, anyValues(anyVote()), random.nextInt(2), copy)
          .forEach((query, samples) -> series.replace(query, List.of(), untimed(samples)));
    }

    private static List<Sample> untimed(List<Sample> samples) {
      return samples.stream().map(sample -> Sample.of(sample.labels(), sample.value())).toList();
    }

    private void silence(String voter) {
      check.report(series, voter, new VoterValues(Map.of(), Map.of()));
    }

    private void vote(String voter, Vote vote) {
      check.report(series, voter, anyValues(vote));
    }

    private Vote anyVote() {
      return pick(List.copyOf(check.votes()));
    }

    private VoterValues anyValues(Vote vote) {
      List<VoterValues> ofVote = check.values(vote);
      double place = random.nextDouble() * random.nextDouble(); // odd values are at the end
      return random.nextBoolean() ? ofVote.get(0) : ofVote.get((int) (place * ofVote.size()));
    }

    private <T> T pick(List<T> choices) {
      return choices.get(random.nextInt(choices.size()));
    }
  }
}
