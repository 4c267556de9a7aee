package dev.panopticon.rules.trial;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.incident.Failure;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.StatusTracker;
import dev.panopticon.rules.internal.promql.Queries;
import dev.panopticon.rules.trial.RunningSite.Loss;
import dev.panopticon.testing.TestSize;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;

/**
 * Takes the measurement away from each check of the packs, on the sites of their rule tests: its
 * targets fail their scrapes, for good or for three minutes, or one of its metrics is dropped.
 */
class LostMeasurementTest {
  private static final Path PACKS = Path.of("../rules");
  private static final List<Duration> ROUNDS =
      Stream.of(1, 2, 3, 4, 5, 7, 12, 20, 35, 70).map(Duration::ofMinutes).toList();

  private static final List<Duration> FEW_ROUNDS =
      Stream.of(1, 35, 70).map(Duration::ofMinutes).toList();

  private static final Set<String> TRANSIENT = new HashSet<>();
  private static final Set<String> NEEDED = new HashSet<>();

  /** A site for each check, by the name of its rules and its id. */
  private static final Map<String, Case> FAILING = new TreeMap<>();

  private static final Map<String, Case> HEALTHY = new TreeMap<>();

  private record Case(RunningSite site, String component, CheckStatus status) {
    Check check() {
      return status.check();
    }

    List<Round> play(Loss loss, List<Duration> times) {
      StatusTracker tracker = StatusTracker.create();
      Function<Duration, Snapshot> answers = site.with(loss);
      return Stream.concat(Stream.of(site.last()), times.stream().map(answers))
          .map(snapshot -> tracker.track(site.cluster(), snapshot).orElseThrow())
          .toList();
    }

    /** Leaves out the other checks, except for those on scrapes. */
    Case alone() {
      List<Component> components = new ArrayList<>();
      for (Component one : site.cluster().components()) {
        Component.Builder copy = Component.builder(one.id());
        one.checks().stream()
            .filter(
                other ->
                    other.equals(check()) || Signs.readsTargets(other) || Signs.isLiveness(other))
            .forEach(copy::check);
        components.add(copy.build());
      }
      Cluster cluster = site.cluster().withComponents(components);
      return new Case(new RunningSite(site.test(), cluster, site.last()), component, status);
    }

    /** Returns the severity with which the check is part of an incident. */
    Rating severity(Round round) {
      return round.state().incidents().stream()
          .flatMap(incident -> incident.failures().stream())
          .filter(one -> one.state() != Failure.State.OVER)
          .filter(one -> one.place().component().equals(component))
          .filter(one -> one.place().check().equals(check().id()))
          .map(Failure::severity)
          .reduce(Rating.HEALTHY, Rating::worst);
    }
  }

  @BeforeAll
  static void findSites() throws IOException {
    readDeclarations();
    try (Stream<Path> files = Files.walk(PACKS.resolve("tests"))) {
      files
          .filter(file -> file.toString().endsWith(".yaml"))
          .filter(file -> TestSize.includes(file.getFileName().toString(), 8))
          .filter(LostMeasurementTest::isFileOfTests)
          .sorted()
          .flatMap(file -> RuleTests.load(file).stream())
          .forEach(LostMeasurementTest::noteChecks);
    }
  }

  private static boolean isFileOfTests(Path file) {
    return read(file).containsKey("panopticon-tests");
  }

  private static void readDeclarations() throws IOException {
    try (Stream<Path> files = Files.list(PACKS)) {
      for (Path file : files.filter(one -> one.toString().endsWith(".yaml")).toList()) {
        if (read(file).get("needs") instanceof Map<?, ?> needs) {
          add(needs.get("transient"), TRANSIENT);
          add(needs.get("metrics"), NEEDED);
        }
      }
    }
  }

  private static Map<?, ?> read(Path file) {
    LoaderOptions options = new LoaderOptions();
    options.setMaxAliasesForCollections(Integer.MAX_VALUE);
    try {
      return new Yaml(options).load(Files.readString(file));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private static void add(Object names, Set<String> to) {
    if (names instanceof List<?> list) {
      list.forEach(name -> to.add(name.toString()));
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
        boolean runs =
            check.check().queries().stream()
                .allMatch(
                    query ->
                        !test.statesResultOf(query)
                            && (test.hasSeries() || Queries.plain(query).isPresent()));
        if (runs && !Signs.readsTargets(check.check()) && Signs.votes(check).silent() == 0) {
          String name = test.rules().getFileName() + " " + check.check().id();
          Case found = new Case(site, component.component().id(), check);
          if (check.rating().isHealthy() && Signs.votes(check).healthy() > 0) {
            HEALTHY.putIfAbsent(name, found);
          } else if (!check.rating().isHealthy() && Signs.provesFault(check)) {
            FAILING.merge(name, found, LostMeasurementTest::worse);
          }
        }
      }
    }
  }

  private static Case worse(Case one, Case other) {
    return other.status().rating().isWorseThan(one.status().rating()) ? other : one;
  }

  @Test
  void failingCheck_losesItsMeasurement_staysInItsIncident() {
    List<String> ended = new ArrayList<>();
    FAILING.forEach(
        (name, whole) -> {
          Case failing = whole.alone();
          List<Round> measured = failing.play(Loss.NONE, ROUNDS);
          for (Loss loss : losses(failing)) {
            List<Round> rounds = failing.play(loss, ROUNDS);
            Rating due = failing.severity(measured.get(0));
            for (int i = 1; i < rounds.size(); i++) {
              due = Rating.best(due, failing.severity(measured.get(i)));
              if (due.isWorseThan(failing.severity(rounds.get(i)))) {
                ended.add(name + ": " + loss.name());
                break;
              }
            }
          }
        });

    assertThat(FAILING).hasSizeGreaterThan(TestSize.isQuick() ? 20 : 500);
    assertThat(ended).isEmpty();
  }

  @Test
  void healthyCheck_losesItsMeasurement_isNoLongerSimplyHealthy() {
    List<String> unnoticed = new ArrayList<>();
    HEALTHY.forEach(
        (name, healthy) -> {
          for (Loss loss : losses(healthy)) {
            if (loss.length().equals(RunningSite.LONGEST)) {
              List<Round> rounds = healthy.play(loss, FEW_ROUNDS);
              ClusterStatus status = rounds.get(rounds.size() - 1).status();
              if (status.rating().isHealthy()
                  && status.unmeasured().equals(rounds.get(0).status().unmeasured())) {
                unnoticed.add(name + ": " + loss.name());
              }
            }
          }
        });

    assertThat(HEALTHY).hasSizeGreaterThan(TestSize.isQuick() ? 20 : 500);
    assertThat(unnoticed).isEmpty();
  }

  private static List<Loss> losses(Case one) {
    return one.site().losses(one.check(), metric -> !mayEnd(metric, one.check()));
  }

  /**
   * Returns whether the series of a metric may end. A pack declares that with {@code transient} or
   * {@code absent}.
   */
  private static boolean mayEnd(String metric, Check check) {
    Input first = check.question().inputs().get(0);
    boolean hasDefault =
        check.question().absent().isPresent()
            && first.alternatives().stream()
                .noneMatch(one -> QueryFacts.of(one.text()).reads(metric));
    return TRANSIENT.contains(metric) || (hasDefault && !NEEDED.contains(metric));
  }
}
