package dev.panopticon.core.watch;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.core.sample.Snapshot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;

/**
 * Random requests to the routes of a service, as Prometheus 3 reports them with a scrape every 15
 * seconds: it extrapolates the increase between the first and the last sample to the whole window.
 */
final class SimulatedRequests {
  static final int STEP_SECONDS = 15;
  private static final Map<String, Integer> SCRAPES = Map.of("recent", 3, "5m", 20, "30m", 120);

  private final List<Check> checks;
  private final Cluster cluster;
  private final Random random;
  private final Map<String, Route> routes = new HashMap<>();
  private StatusTracker tracker = StatusTracker.create();
  private int second;
  private boolean isAway;

  private static final class Route {
    final List<int[]> totals = new ArrayList<>(List.of(new int[2]));
    double perSecond;
    double failing;
    double[] expected = new double[2];
  }

  /** Starts after half an hour in which the route {@code /} had this traffic without a failure. */
  SimulatedRequests(Check check, double perSecond, long seed) {
    this(List.of(check), perSecond, seed);
  }

  SimulatedRequests(List<Check> checks, double perSecond, long seed) {
    this.checks = checks;
    Component.Builder web = Component.builder("web");
    checks.forEach(web::check);
    this.cluster = Cluster.of("shop", List.of(web.build()));
    this.random = new Random(seed);
    traffic("/", perSecond, 0);
    for (int i = 0; i < SCRAPES.get("30m"); i++) {
      scrape(routes.get("/"), STEP_SECONDS * perSecond, 0);
    }
    ClusterStatus unused = round();
  }

  SimulatedRequests traffic(String name, double perSecond, double failing) {
    Route route = routes.computeIfAbsent(name, key -> new Route());
    route.perSecond = perSecond;
    route.failing = failing;
    return this;
  }

  SimulatedRequests traffic(double perSecond, double failing) {
    return traffic("/", perSecond, failing);
  }

  /** Lets the server fail all queries, or answer again. Scrapes go on. */
  SimulatedRequests away(boolean failsQueries) {
    isAway = failsQueries;
    return this;
  }

  /** Continues with a new tracker that has only the saved state. */
  SimulatedRequests restart() {
    tracker = StatusTracker.of(tracker.state());
    return this;
  }

  /** Lets time pass, and returns the status of each round. */
  List<ClusterStatus> run(int seconds) {
    List<ClusterStatus> statuses = new ArrayList<>();
    run(seconds, statuses::add);
    return statuses;
  }

  void run(int seconds, Consumer<ClusterStatus> each) {
    for (int i = 0; i < seconds; i++) {
      for (Route route : routes.values()) {
        route.expected[0] += route.perSecond * (1 - route.failing);
        route.expected[1] += route.perSecond * route.failing;
      }
      if (++second % STEP_SECONDS == 0) {
        routes.values().forEach(route -> scrape(route, route.expected[0], route.expected[1]));
        each.accept(round());
      }
    }
  }

  private void scrape(Route route, double successes, double failures) {
    int[] last = route.totals.get(route.totals.size() - 1);
    int failed = poisson(failures);
    route.totals.add(new int[] {last[0] + failed + poisson(successes), last[1] + failed});
    route.expected = new double[2];
  }

  private int poisson(double mean) {
    if (mean > 50) {
      return (int) Math.round(mean + Math.sqrt(mean) * random.nextGaussian());
    }
    int count = 0;
    for (double product = random.nextDouble(); product > Math.exp(-mean); count++) {
      product *= random.nextDouble();
    }
    return count;
  }

  private ClusterStatus round() {
    Map<Query, Answer> answers = new HashMap<>();
    for (Check check : checks) {
      for (Input input : check.question().inputs()) {
        answers.put(
            input.alternatives().get(0),
            isAway
                ? Answer.failed("away")
                : Answer.of(SampleText.parse(samples(check, input.name()))));
      }
    }
    Snapshot snapshot = new Snapshot(Instant.ofEpochSecond(second), answers);
    return tracker.track(cluster, snapshot).orElseThrow().status();
  }

  private String samples(Check check, String input) {
    if (check.voters().by().isEmpty()) {
      return "n "
          + routes.values().stream().mapToDouble(route -> result(input, route)).sum()
          + "\n";
    }
    StringBuilder samples = new StringBuilder();
    routes.forEach((name, route) ->
        samples.append("n{route=\"" + name + "\"} " + result(input, route) + "\n"));
    return samples.toString();
  }

  private static double result(String name, Route route) {
    if (name.equals("failing")) {
      return increase(route, 1, 1) / STEP_SECONDS;
    }
    int scrapes = SCRAPES.get(name.replaceAll("_?(requests|failed)_?", ""));
    return increase(route, name.contains("failed") ? 1 : 0, scrapes - 1) * scrapes / (scrapes - 1);
  }

  private static double increase(Route route, int counter, int intervals) {
    int last = route.totals.size() - 1;
    return route.totals.get(last)[counter]
        - route.totals.get(Math.max(0, last - intervals))[counter];
  }
}
