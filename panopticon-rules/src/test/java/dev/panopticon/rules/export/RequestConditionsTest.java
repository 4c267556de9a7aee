package dev.panopticon.rules.export;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.RequestCheck;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.testing.TestSize;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The conditions for PromQL vote like the rules of the library, whatever the counts are. */
class RequestConditionsTest {
  private static final double[] LIMITS = {0, 0.001, 0.01, 0.05, 0.2, 0.5, 0.9, 1};

  private final Random random = new Random(Long.getLong("seed", 1));

  @ParameterizedTest
  @ValueSource(strings = {"failures", "latency", "steady"})
  void translatable_randomCounts_votesLikeTheRule(String kind) {
    Set<Rating> seen = EnumSet.noneOf(Rating.class);
    for (int trial = 0; trial < TestSize.of(300); trial++) {
      Check check = check(kind);
      Check translatable = RequestConditions.translatable(check);
      for (int round = 0; round < 60; round++) {
        Snapshot counts = counts(check);
        CheckStatus expected = check.rate(counts, "instance");

        assertThat(translatable.rate(counts, "instance").votes())
            .as("%s with %s", check.bands(), counts)
            .isEqualTo(expected.votes());
        seen.add(expected.rating());
      }
    }
    assertThat(seen).contains(Rating.HEALTHY, Rating.WARNING, Rating.CRITICAL);
  }

  /** Failures that are computed as a difference of two counters can be below zero. */
  @Test
  void negativeCount_inTheLongWindow_doesNotSoftenAnOutage() {
    Check check =
        RequestCheck.builder("a", Voters.wholeCluster())
            .counter("requests")
            .failedCounter("failed")
            .warning(0.05)
            .failures(0.01)
            .build();
    Map<Query, Answer> answers = new HashMap<>();
    for (Query query : check.queries()) {
      String text = query.text();
      double failed = text.contains("[30m]") || text.contains("irate") ? -1 : 300;
      answers.put(
          query, Answer.of(Sample.of(Labels.none(), text.contains("failed") ? failed : 1000)));
    }

    assertThat(check.rate(new Snapshot(Instant.EPOCH, answers), "instance").rating())
        .isEqualTo(Rating.CRITICAL);
  }

  private Check check(String kind) {
    RequestCheck check =
        RequestCheck.builder("a", Voters.wholeCluster())
            .counter("requests")
            .failedCounter("failed")
            .secondsCounter("seconds")
            .window(Duration.ofSeconds(30 + random.nextInt(100)))
            .otherwise(random.nextBoolean() ? Rating.CRITICAL : Rating.WARNING);
    if (random.nextBoolean()) {
      check.targets(Query.of("up"));
    }
    if (kind.equals("steady")) {
      return (random.nextBoolean() ? check.unless(Query.of("off")) : check).steady(limit()).build();
    }
    if (random.nextBoolean()) {
      check.warning(limit());
    }
    if (kind.equals("latency")) {
      return check.latency(limit()).build();
    }
    return (random.nextBoolean() ? check.retried(Query.of("retried")) : check)
        .failures(limit())
        .build();
  }

  private double limit() {
    return LIMITS[random.nextInt(LIMITS.length)];
  }

  /** Counts are independent, so failures may exceed requests or be negative. Some are missing. */
  private Snapshot counts(Check check) {
    Map<Query, Answer> answers = new HashMap<>();
    for (Query query : check.queries()) {
      double count =
          switch (random.nextInt(8)) {
            case 0 ->
                new double[] {query.text().contains("failed") ? -1 : 0, 0, 0, 5, 20}
                    [random.nextInt(5)];
            case 1, 2, 3 -> 8 * random.nextDouble();
            default -> Math.pow(10, 5 * random.nextDouble() - 1.5);
          };
      Sample sample = Sample.of(Labels.of(Map.of()), count);
      answers.put(query, Answer.of(random.nextInt(8) == 0 ? List.of() : List.of(sample)));
    }
    return new Snapshot(Instant.EPOCH, answers);
  }
}
