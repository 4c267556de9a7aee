package dev.panopticon.core.internal.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.rating.Rating;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A result that a rule does not need can be anything, without changing what the rule says. */
class NeedTest {
  private static final Duration WINDOW = Duration.ofMinutes(1);
  private static final Limits LIMITS = new Limits(0.01, OptionalDouble.of(0.05), Rating.CRITICAL);
  private static final double[] AMOUNTS = {0, 0, 0, 0.3, 1, 3, 19, 20, 150, 5000};

  private record Results(Map<String, Double> byName) implements TrafficRule.Numbers {
    @Override
    public double get(String name) {
      return byName.getOrDefault(name, 0.0);
    }

    @Override
    public boolean has(String name) {
      return byName.containsKey(name);
    }
  }

  static Stream<Arguments> rules() {
    Limits steady = new Limits(0.2, OptionalDouble.empty(), Rating.WARNING);
    return Stream.of(
        Arguments.of(
            new FailureRule(WINDOW, LIMITS, /* successesProveWork= */ true, 10),
            List.of(
                "failed_5m", "failing", "retried", "requests_5m", "requests_30m", "failed_30m")),
        Arguments.of(
            new LatencyRule(WINDOW, LIMITS, 0.02, 0), List.of("seconds_5m", "requests_5m")),
        Arguments.of(
            new SteadyRule(WINDOW, new Limits(0, OptionalDouble.empty(), Rating.CRITICAL), 0),
            List.of("earlier", "quiet_last_week")),
        Arguments.of(
            new SteadyRule(WINDOW, steady, 1), List.of("earlier", "quiet_last_week", "quietest")));
  }

  @ParameterizedTest
  @MethodSource("rules")
  void rating_withoutNeedlessResults_isTheSame(TrafficRule rule, List<String> optional) {
    Random random = new Random(Long.getLong("seed", 1));
    int changed = 0;
    for (int i = 0; i < 10_000; i++) {
      Results all = results(random);
      Results few = new Results(new HashMap<>(all.byName()));
      for (String name : optional) {
        Need need = rule.need(name, all);
        if (need == Need.NOTHING) {
          few.byName().remove(name);
        } else if (need == Need.EARLIER_RESULT) {
          few.byName().put(name, all.get(name) * (0.1 + 10 * random.nextDouble()));
        }
      }
      changed += few.equals(all) ? 0 : 1;
      assertThat(findings(rule, few)).as("%s", all).isEqualTo(findings(rule, all));
    }
    assertThat(changed).isGreaterThan(1000);
  }

  @Test
  void upperBound_ofUsualTraffic_standsInOnlyWhereNoLowerValueShowsALoss() {
    SteadyRule rule =
        new SteadyRule(WINDOW, new Limits(0.2, OptionalDouble.empty(), Rating.WARNING), 1);
    Random random = new Random(Long.getLong("seed", 1));
    int skipped = 0;
    for (int i = 0; i < 10_000; i++) {
      Results results = results(random);
      if (rule.need("usual", results) == Need.NOTHING) {
        skipped++;
        assertThat(rule.rate(results)).isEqualTo(Rating.HEALTHY);
        results.byName().put("usual", results.get("usual") * random.nextDouble());
        assertThat(rule.rate(results)).isEqualTo(Rating.HEALTHY);
      }
    }
    assertThat(skipped).isGreaterThan(1000);
  }

  private static List<Object> findings(TrafficRule rule, Results results) {
    return List.of(
        rule.rate(results),
        rule.next(Rating.HEALTHY, results),
        rule.next(Rating.WARNING, results),
        rule.next(Rating.CRITICAL, results),
        rule.value(results),
        rule.isFading(results),
        rule.hasNoRequests(results));
  }

  private static Results results(Random random) {
    Map<String, Double> results = new HashMap<>();
    double succeeded = 0;
    double failed = 0;
    for (Window in : List.of(Window.recent(WINDOW), Window.MEDIUM, Window.LONG)) {
      succeeded += amount(random);
      failed += random.nextBoolean() ? 0 : amount(random);
      results.putIfAbsent(FailureRule.FAILING, failed * random.nextDouble() / 30);
      results.put(in.name(Window.REQUESTS), succeeded + failed);
      results.put(in.name(Window.FAILED), failed);
      results.put(in.name(Window.SECONDS), amount(random));
    }
    for (String name :
        List.of("retried", "usual", "earlier", "quiet_last_week", "quietest", "unless")) {
      results.put(name, amount(random));
    }
    return new Results(results);
  }

  private static double amount(Random random) {
    return AMOUNTS[random.nextInt(AMOUNTS.length)];
  }
}
