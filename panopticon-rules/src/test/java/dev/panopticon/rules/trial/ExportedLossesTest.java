package dev.panopticon.rules.trial;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.internal.promql.Answers;
import dev.panopticon.rules.internal.promql.Queries;
import dev.panopticon.rules.trial.RunningSite.Loss;
import dev.panopticon.testing.TestSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Takes the measurement away from the exported checks of a sample of the packs, as {@link
 * LostMeasurementTest} does for the library. {@code -Dexport.oneIn=1} takes all packs.
 */
class ExportedLossesTest {
  private static final int ONE_IN = Integer.getInteger("export.oneIn", TestSize.isQuick() ? 32 : 8);
  private static final int ROUNDS = 20;
  private static final Pattern OF_COMPONENTS =
      Pattern.compile("panopticon:(component_|cluster_|root_cause).*");

  /** A site on which a check fails, by the name of its rules and its id. */
  private static final Map<String, Case> FAILING = new TreeMap<>();

  private record Case(RunningSite site, String path, CheckStatus status) {
    /** Returns the rules that rate the check, without the votes of the others. */
    List<MemoryRuler.Rule> rules() {
      String id = status.check().id();
      return MemoryRuler.export(site.test()).stream()
          .filter(rule -> rule.labels().getOrDefault("check", id).equals(id))
          .filter(rule -> !OF_COMPONENTS.matcher(rule.labels().get(Labels.NAME)).matches())
          .toList();
    }

    /** Returns the exported rating of the check in each round. */
    List<Rating> play(List<MemoryRuler.Rule> rules, Loss loss) {
      MemoryRuler ruler = new MemoryRuler(rules);
      Function<Duration, Snapshot> answers = site.with(loss);
      if (site.test().hasSeries()) {
        ruler.add(site.continued(loss));
      }
      List<Rating> ratings = new ArrayList<>();
      for (int round = 0; round <= ROUNDS; round++) {
        Duration passed = MemoryRuler.INTERVAL.multipliedBy(round);
        Instant at = site.last().at().plus(passed);
        if (!site.test().hasSeries()) {
          Snapshot scraped = round == 0 ? site.last() : answers.apply(passed);
          ruler.scrape(
              Answers.samples(scraped).filter(one -> !one.labels().metric().isEmpty()), at);
        }
        ratings.add(ruler.evaluate(at).get(path));
      }
      return ratings;
    }
  }

  @BeforeAll
  static void findSites() throws IOException {
    try (Stream<Path> files = Files.walk(Path.of("../rules/tests"))) {
      files
          .filter(file -> file.toString().endsWith(".yaml"))
          .filter(file -> Math.floorMod(file.getFileName().toString().hashCode(), ONE_IN) == 0)
          .filter(file -> MemoryRuler.read(file).containsKey("panopticon-tests"))
          .sorted()
          .flatMap(file -> RuleTests.load(file).stream())
          .forEach(ExportedLossesTest::noteChecks);
    }
  }

  /** A check needs a test in which its queries really run, and all targets are up. */
  private static void noteChecks(RuleTest test) {
    RunningSite site = RunningSite.of(test);
    for (ComponentStatus component : site.cluster().evaluate(site.last()).components()) {
      boolean isReached =
          component.checks().stream()
              .allMatch(one -> !Signs.readsTargets(one.check()) || one.rating().isHealthy());
      for (CheckStatus check : isReached ? component.checks() : List.<CheckStatus>of()) {
        if (check.check().queries().stream().allMatch(query -> runs(query, test))
            && !Signs.readsTargets(check.check())
            && Signs.votes(check).silent() == 0
            && !check.rating().isHealthy()
            && Signs.provesFault(check)) {
          String id = check.check().id();
          FAILING.merge(
              test.rules().getFileName() + " " + id,
              new Case(site, component.component().id() + "/" + id, check),
              (one, next) ->
                  next.status().rating().isWorseThan(one.status().rating()) ? next : one);
        }
      }
    }
  }

  private static boolean runs(Query query, RuleTest test) {
    return !test.statesResultOf(query) && (test.hasSeries() || Queries.plain(query).isPresent());
  }

  @Test
  void failingCheck_losesItsMeasurement_keepsItsRating() {
    List<String> ended = new ArrayList<>();
    int tried = 0;
    for (Map.Entry<String, Case> entry : FAILING.entrySet()) {
      Case failing = entry.getValue();
      List<MemoryRuler.Rule> rules = failing.rules();
      List<Rating> measured = failing.play(rules, Loss.NONE);
      assertThat(measured.get(0)).as(entry.getKey()).isNotEqualTo(Rating.HEALTHY);
      for (Loss loss : losses(failing)) {
        tried++;
        List<Rating> ratings = failing.play(rules, loss);
        Rating due = measured.get(0);
        for (int round = 1; round <= ROUNDS; round++) {
          due = Rating.best(due, measured.get(round));
          if (due.isWorseThan(ratings.get(round))) {
            ended.add(entry.getKey() + ": " + loss.name());
            break;
          }
        }
      }
    }

    assertThat(ended).isEmpty();
    assertThat(tried).isGreaterThan(50);
  }

  @Test
  void everyCheck_inAStoreWithoutData_isNoBetterThanInTheLibrary() {
    List<String> better = new ArrayList<>();
    Set<Path> seen = new HashSet<>();
    for (Case one : FAILING.values()) {
      if (seen.add(one.site().test().rules())) {
        Cluster cluster = one.site().cluster();
        Map<String, Rating> library = new TreeMap<>();
        for (ComponentStatus component :
            cluster.evaluate(one.site().last().withoutData("empty")).components()) {
          component
              .checks()
              .forEach(check ->
                  library.put(
                      component.component().id() + "/" + check.check().id(), check.rating()));
        }
        new MemoryRuler(MemoryRuler.export(one.site().test()))
            .evaluate(one.site().last().at())
            .forEach((path, rating) -> {
              if (library.getOrDefault(path, Rating.UNKNOWN).isWorseThan(rating)) {
                better.add(path + " " + rating.word());
              }
            });
      }
    }

    assertThat(seen).hasSizeGreaterThan(3);
    assertThat(better).isEmpty();
  }

  private static List<Loss> losses(Case one) {
    Check check = one.status().check();
    Set<String> lasting = new HashSet<>();
    check.question().inputs().stream()
        .filter(input -> check.lastingQueries().contains(input.name()))
        .flatMap(input -> input.alternatives().stream())
        .forEach(query -> lasting.addAll(QueryFacts.of(query.text()).metrics()));
    return one.site().losses(check, lasting::contains);
  }
}
