package dev.panopticon.samples.benchmarks;

import static dev.panopticon.samples.benchmarks.Results.number;

import dev.panopticon.samples.benchmarks.CostMeter.Cost;
import dev.panopticon.samples.lab.ServerProcess;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;

/** Compares the processor time of replays and polls with that of an earlier jar of the command. */
public final class ReplayCost {
  private static final Instant END = Instant.parse("2026-12-31T14:40:44Z");
  private static final Duration WEEK = Duration.ofDays(7);

  /** An earlier jar may need many minutes for an empty week. */
  private static final Duration SHORT_GAP = Duration.ofHours(2);

  /** The campus is healthy for this many polls after the first. */
  private static final int CALM_POLLS = 9;

  private static final int CALM_WATCHES = 10;
  private static final int WORKLOADS = 30;

  /** The options of the launcher, for short commands and for a replay of days. */
  private static final String SHORT_RUN = "-XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=5";

  private static final String LONG_RUN = "-XX:CompileThresholdScaling=5";

  private static final String TIMED_REPLAY =
      """
      cd "$0" && TIMEFORMAT='%U %S' && LC_NUMERIC=C
      time "$1" $2 -XX:+UseSerialGC -jar "$3" replay cluster.yaml --prometheus "$4" \\
          --from "$5" --to "$6" --step 15s --deadline 10m >out 2>&1 || { cat out; exit 1; }
      """;

  private static final String INIT =
      """
      cd "$0" && "$1" -XX:TieredStopAtLevel=1 -jar "$2" init --cluster site --prometheus "$3" --deadline 5m
      """;

  private static final Pattern PAGES = Pattern.compile("The pager would have got (\\d+ pages?)");

  private final Path folder;
  private final ServerProcess server;

  private record Load(Cost cost, double requests) {
    static final Load NONE = new Load(new Cost(0, 0), 0);

    double millis() {
      return cost.serverMillis() + cost.clientMillis();
    }

    Load plus(Load other, double factor) {
      return new Load(cost.plus(other.cost.times(factor)), requests + other.requests * factor);
    }

    String text() {
      return "%s, %s requests".formatted(cost.text(), number(requests));
    }
  }

  /** Work of a client, which returns its own processor time in milliseconds. */
  private interface Work {
    double run() throws IOException, InterruptedException;
  }

  private ReplayCost(Path folder, ServerProcess server) {
    this.folder = folder;
    this.server = server;
  }

  /**
   * Prints a table. Run it from the root of the repository, with Prometheus 3 on the path.
   *
   * @param args the earlier {@code panopticon.jar}, and optionally {@code polls} to leave out the
   *     replays, or a number of hours to replay only that much of the week of 30 workloads
   */
  public static void main(String[] args) throws IOException, InterruptedException {
    String part = args.length == 2 ? args[1] : "";
    if (args.length < 1
        || args.length > 2
        || !part.matches("|polls|[1-9]\\d{0,2}")
        || !Files.isRegularFile(Path.of(args[0]))) {
      throw new IllegalArgumentException(
          "give the panopticon.jar of an earlier commit, and optionally 'polls' or some hours");
    }
    run(Path.of(args[0]), part, System.out);
  }

  private static void run(Path earlier, String part, PrintStream out)
      throws IOException, InterruptedException {
    Results results = new Results();
    results.section("Replays, compared with an earlier commit");
    if (part.isEmpty() || part.equals("polls")) {
      try (TempFolder folder = TempFolder.create();
          ServerProcess server = PollCost.serveCampus(folder.path())) {
        ReplayCost campus = new ReplayCost(folder.path(), server);
        campus.comparePolls(results, earlier);
        if (part.isEmpty()) {
          campus.compareReplays(results, earlier);
        }
      }
    }
    if (!part.equals("polls")) {
      Duration period = part.isEmpty() ? WEEK : Duration.ofHours(Long.parseLong(part));
      Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
      try (TempFolder folder = TempFolder.create();
          ServerProcess server =
              SiteHistory.twoWeeksOnKubernetes(Instrumentation.SPRING, WORKLOADS)
                  .serve(folder.path(), now)) {
        new ReplayCost(folder.path(), server).compareSite(results, earlier, period, now);
      }
    }
    out.print(results.text());
  }

  /** The earlier build writes the rules, so that both can read them. */
  private void comparePolls(Results results, Path earlier)
      throws IOException, InterruptedException {
    List<String> arguments =
        List.of(server.uri().toString(), folder.resolve("cluster.yaml").toString());
    try (CheckoutJvm before = CheckoutJvm.ofJar(earlier, CampusWatch.class, arguments);
        CheckoutJvm now = CheckoutJvm.ofJar(ColdStart.JAR, CampusWatch.class, arguments)) {
      String unusedRules = before.step() + now.step();
      List<CheckoutJvm> builds = List.of(before, now);
      addPolls(results, "a poll of the campus", meanPolls(builds, 1, CostMeter.STEADY_ROUNDS));
      List<Load> calm = meanPolls(builds, CALM_WATCHES, CALM_POLLS);
      addPolls(results, "a calm poll", calm);
      Cost old = calm.get(0).cost();
      Cost current = calm.get(1).cost();
      results.atMost(
          "a calm poll, Prometheus compared", current.serverMillis() / old.serverMillis(), 1, " x");
      results.atMost(
          "a calm poll, Java compared", current.clientMillis() / old.clientMillis(), 1, " x");
    }
  }

  /** Returns the mean of each build's polls, without the first one of each watch. */
  private List<Load> meanPolls(List<CheckoutJvm> builds, int watches, int polls)
      throws IOException, InterruptedException {
    List<Load> means = new ArrayList<>(Collections.nCopies(builds.size(), Load.NONE));
    for (int watch = 0; watch < watches; watch++) {
      for (CheckoutJvm build : builds) {
        build.send(CampusWatch.RESTART);
        String unusedFirstPoll = build.step();
      }
      for (int step = 0; step < polls * builds.size(); step++) {
        int turn = step % builds.size();
        means.set(turn, means.get(turn).plus(poll(builds.get(turn)), 1.0 / (watches * polls)));
      }
    }
    return means;
  }

  private static void addPolls(Results results, String what, List<Load> means) {
    results.row(what + ", earlier", means.get(0).text());
    results.row(what, means.get(1).text());
    results.row(what + ", compared", number(means.get(1).millis() / means.get(0).millis()) + " x");
  }

  private Load poll(CheckoutJvm build) throws IOException, InterruptedException {
    return measure(() -> {
      Duration before = build.processorTime();
      var _ = build.step();
      return (double) build.processorTime().minus(before).toMillis();
    });
  }

  private void compareReplays(Results results, Path earlier)
      throws IOException, InterruptedException {
    Load old = replay(earlier, SHORT_RUN, CampusWatch.CALM, END);
    Load current = replay(ColdStart.JAR, SHORT_RUN, CampusWatch.CALM, END);
    results.row("38 minutes of the campus, earlier", old.text());
    results.row("38 minutes of the campus", current.text());
    results.atMost("the campus, compared", current.millis() / old.millis(), 1.0 / 3, " x");
    Load oldWithGap = replay(earlier, SHORT_RUN, CampusWatch.CALM.minus(SHORT_GAP), END);
    Load withWeek = replay(ColdStart.JAR, SHORT_RUN, CampusWatch.CALM.minus(WEEK), END);
    results.row("with two hours before it, earlier", oldWithGap.text());
    results.row("with a week before it", withWeek.text());
    results.atMost(
        "with a week, compared with none", withWeek.millis() / current.millis(), 2, " x");
  }

  private void compareSite(Results results, Path earlier, Duration period, Instant now)
      throws IOException, InterruptedException {
    var _ =
        ExportCost.output(
            "bash", "-c", INIT, folder, ColdStart.JAVA, earlier.toAbsolutePath(), server.uri());
    String what = period.toHours() + " hours of 30 workloads";
    Load old = replay(earlier, LONG_RUN, now.minus(period), now);
    results.row(what + ", earlier", old.text() + ", " + pages());
    Load current = replay(ColdStart.JAR, LONG_RUN, now.minus(period), now);
    results.row(what, current.text() + ", " + pages());
    results.atMost(what + ", compared", current.millis() / old.millis(), 0.25, " x");
  }

  /** Returns the pages of the last replay, which show that it has seen the outages. */
  private String pages() throws IOException {
    return PAGES
        .matcher(Files.readString(folder.resolve("out")))
        .results()
        .map(found -> found.group(1))
        .findFirst()
        .orElseThrow();
  }

  private Load replay(Path jar, String options, Instant from, Instant to)
      throws IOException, InterruptedException {
    return measure(() -> {
      String[] seconds =
          ExportCost.output(
                  "bash",
                  "-c",
                  TIMED_REPLAY,
                  folder,
                  ColdStart.JAVA,
                  options,
                  jar.toAbsolutePath(),
                  server.uri(),
                  from,
                  to)
              .split(" ", -1);
      return 1_000 * (Double.parseDouble(seconds[0]) + Double.parseDouble(seconds[1]));
    });
  }

  private Load measure(Work work) throws IOException, InterruptedException {
    long sent = PollCost.requests(server);
    Duration used = server.processorTime();
    double clientMillis = work.run();
    double serverMillis = (double) server.processorTime().minus(used).toMillis();
    return new Load(
        new Cost(serverMillis, clientMillis), (double) (PollCost.requests(server) - sent));
  }
}
