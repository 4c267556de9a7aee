package dev.panopticon.rules.trial;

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
import java.util.function.Function;
import java.util.stream.Stream;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;

/**
 * A check of a pack on the site of one of its rule tests, where its queries really run and all
 * targets are up.
 *
 * @param name the name of its rules and its id
 */
record CheckOnSite(String name, RunningSite site, String component, CheckStatus status) {
  private static final Path PACKS = Path.of("../rules");
  private static final Set<String> TRANSIENT = new HashSet<>();
  private static final Set<String> NEEDED = new HashSet<>();

  /** The checks of all tests, or of every eighth file at the quick size. */
  static final List<CheckOnSite> ALL = find();

  /** Returns whether the check proves a fault. */
  boolean fails() {
    return !status.rating().isHealthy() && Signs.provesFault(status);
  }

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
  CheckOnSite alone() {
    List<Component> components = new ArrayList<>();
    for (Component one : site.cluster().components()) {
      Component.Builder copy = Component.builder(one.id());
      one.checks().stream()
          .filter(other ->
              other.equals(check()) || Signs.readsTargets(other) || Signs.isLiveness(other))
          .forEach(copy::check);
      components.add(copy.build());
    }
    Cluster cluster = site.cluster().withComponents(components);
    return new CheckOnSite(
        name, new RunningSite(site.test(), cluster, site.last()), component, status);
  }

  Rating rating(ClusterStatus of) {
    return of.component(component).orElseThrow().checks().stream()
        .filter(one -> one.check().id().equals(check().id()))
        .findFirst()
        .orElseThrow()
        .rating();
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

  /**
   * Returns whether the series of a metric may end. A pack declares that with {@code transient} or
   * {@code absent}.
   */
  boolean mayEnd(String metric) {
    Check check = check();
    Input first = check.question().inputs().get(0);
    boolean hasDefault =
        check.question().absent().isPresent()
            && first.alternatives().stream()
                .noneMatch(one -> QueryFacts.of(one.text()).reads(metric));
    return TRANSIENT.contains(metric) || (hasDefault && !NEEDED.contains(metric));
  }

  private static List<CheckOnSite> find() {
    try (Stream<Path> files = Files.walk(PACKS.resolve("tests"))) {
      readDeclarations();
      return files
          .filter(file -> file.toString().endsWith(".yaml"))
          .filter(file -> TestSize.includes(file.getFileName().toString(), 8))
          .filter(CheckOnSite::isFileOfTests)
          .sorted()
          .flatMap(file -> RuleTests.load(file).stream())
          .flatMap(test -> of(test).stream())
          .toList();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private static List<CheckOnSite> of(RuleTest test) {
    List<CheckOnSite> found = new ArrayList<>();
    RunningSite site = RunningSite.of(test);
    for (ComponentStatus component : site.cluster().evaluate(site.last()).components()) {
      boolean isReached =
          component.checks().stream()
              .allMatch(one -> !Signs.readsTargets(one.check()) || one.rating().isHealthy());
      for (CheckStatus check : isReached ? component.checks() : List.<CheckStatus>of()) {
        boolean runs =
            check.check().queries().stream()
                .allMatch(query ->
                    !test.statesResultOf(query)
                        && (test.hasSeries() || Queries.plain(query).isPresent()));
        if (runs && !Signs.readsTargets(check.check()) && Signs.votes(check).silent() == 0) {
          String name = test.rules().getFileName() + " " + check.check().id();
          found.add(new CheckOnSite(name, site, component.component().id(), check));
        }
      }
    }
    return found;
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
}
