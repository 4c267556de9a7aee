package dev.panopticon.rules.property;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.trial.RuleTests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Stream;
import net.jqwik.api.Shrinkable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Incidents near the samples of a rule test, and how they shrink. */
class IncidentTest {
  @TempDir private Path folder = Path.of("");

  private Cluster cluster = Cluster.of("none", List.of());
  private List<Shrinkable<Incident>> many = List.of();

  @BeforeEach
  void generateMany() throws IOException {
    Path rules = folder.resolve("rules.yaml");
    Files.writeString(
        rules,
        """
        panopticon: 1
        cluster: c
        components:
          db:
            runbook: x
            voters: 3
            checks:
              up: { query: up, healthy: value == 1 }
              load: { query: 'load{job="db"}', healthy: value < 7 }
              all-loads: { query: load, healthy: value < 7 }
        """);
    Path tests = folder.resolve("tests.yaml");
    Files.writeString(
        tests,
        """
        panopticon-tests: 1
        rules: rules.yaml
        samples: |
          up{instance="a:1"} 1
          up{instance="b:1"} 1
          up{instance="c:1"} 1
          load{job="db",instance="a:1"} 2
          load{job="db",instance="b:1"} 2
          load{job="db",instance="c:1"} 2
        tests:
          all is well:
            expect: { cluster: healthy }
        """);
    cluster = RuleFiles.load(rules);
    Snapshot healthy = RuleTests.load(tests).tests().get(0).snapshot(cluster);
    var generator = Snapshots.near(cluster, healthy).generator(1_000);
    Random random = new Random(Long.getLong("seed", 1));
    many = Stream.generate(() -> generator.next(random)).limit(1_000).toList();
  }

  private Rating rating(Incident incident) {
    return cluster.evaluate(incident.snapshot()).rating();
  }

  private String smallest(Predicate<Incident> isFalsified) {
    Shrinkable<Incident> smallest =
        many.stream().filter(one -> isFalsified.test(one.value())).findFirst().orElseThrow();
    Optional<Shrinkable<Incident>> smaller = Optional.of(smallest);
    while (smaller.isPresent()) {
      smallest = smaller.get();
      smaller = smallest.shrink().filter(one -> isFalsified.test(one.value())).findFirst();
    }
    return smallest.value().toString();
  }

  @Test
  void incidents_ofAHealthyRecording_haveEveryRatingAndUsualNumbers() {
    List<Rating> ratings = many.stream().map(one -> rating(one.value())).distinct().toList();
    assertThat(ratings).contains(Rating.HEALTHY, Rating.WARNING, Rating.CRITICAL);

    List<Double> ups = new ArrayList<>();
    List<Double> loads = new ArrayList<>();
    for (Shrinkable<Incident> one : many) {
      for (Sample changed : one.value().changed()) {
        (changed.labels().metric().equals("up") ? ups : loads).add(changed.value());
      }
    }
    assertThat(ups).containsOnly(0.0);
    assertThat(loads).contains(6.0, 7.0, 8.0);
  }

  @Test
  void counterexamples_areToldInTheKeysOfARuleTest() {
    assertThat(smallest(one -> rating(one) == Rating.HEALTHY)).isEqualTo("no change");
    assertThat(smallest(one -> rating(one) == Rating.CRITICAL && one.changed().isEmpty()))
        .matches("without: \\[[abc], [abc]]");
    assertThat(smallest(one -> rating(one) == Rating.WARNING && one.lost().isEmpty()))
        .matches("set: \\{ '(up|load)\\{instance=\"[abc]:1\".*}': [0-9]+ }");
  }

  @Test
  void changedSeries_isTheSameInAllAnswers() {
    for (Shrinkable<Incident> one : many) {
      List<List<Sample>> loads =
          cluster.queries().stream()
              .filter(query -> query.text().startsWith("load"))
              .map(one.value().snapshot()::answer)
              .map(answer -> ((Answer.Samples) answer).samples())
              .toList();
      assertThat(loads).hasSize(2);
      assertThat(loads.get(0)).isEqualTo(loads.get(1));
    }
  }
}
