package dev.panopticon.samples.cli.release;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Question;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.StatusTracker;
import dev.panopticon.core.watch.Timeline;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.RuleFilesException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Properties;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A user's program, which runs on both builds in turn. It writes each fact under the key {@code
 * INPUT KIND SUBJECT}. A rating is one letter for each round.
 */
final class Observer {
  /** The kind of fact that holds what {@code check} says about a check with a team's limit. */
  static final String ADVICE = "advice";

  private static final Duration STEP = Duration.ofSeconds(30);

  private final Properties facts = new Properties();

  private Observer() {}

  /**
   * Takes the folder of the inputs, the file for the facts, and for the files with workloads, the
   * server and the first and last round.
   */
  public static void main(String[] arguments) throws Exception {
    Observer observer = new Observer();
    Path inputs = Path.of(arguments[0]);
    for (Path folder : list(inputs, "team-")) {
      try {
        observer.watch(folder);
      } catch (RuleFilesException refused) {
        observer.facts.put(folder.getFileName() + " exit load", "refused");
      }
    }
    for (Path folder : list(inputs, "workloads-")) {
      observer.replay(
          folder, arguments[2], Instant.parse(arguments[3]), Instant.parse(arguments[4]));
    }
    for (Path folder : list(inputs, "check-")) {
      for (Path file : list(folder, "")) {
        observer.rateCheck(folder.getFileName().toString(), file);
      }
    }
    observer.facts.put("slow-server rating cluster", letter(SlowServer.poll(inputs)));
    try (var writer = Files.newBufferedWriter(Path.of(arguments[1]))) {
      observer.facts.store(writer, null);
    }
    System.exit(0);
  }

  private void watch(Path folder) throws Exception {
    String name = folder.getFileName().toString();
    Path file = folder.resolve("cluster.yaml");
    Cluster cluster = RuleFiles.load(file);
    StatusTracker tracker = StatusTracker.create();
    List<Path> rounds = list(folder, "round-");
    List<Round> tracked = new ArrayList<>();
    Instant at = Instant.now().minus(STEP.multipliedBy(rounds.size()));
    for (Path samples : rounds) {
      at = at.plus(STEP);
      Round round =
          tracker
              .track(cluster, RecordedSamples.read(samples, at).fetch(cluster.queries()))
              .orElseThrow();
      note(name, round.status());
      tracked.add(round);
    }
    facts.put(name + " alerts firing", AlertReceiver.firingAfter(tracked));
    String last = rounds.get(rounds.size() - 1).toString();
    facts.put(name + " exit status", command("status", file.toString(), "--samples", last));
    facts.put(name + " exit check", command("check", file.toString()));
  }

  /**
   * Rates one of the {@link ChangedChecks} on seeded numbers, which depend on the names of its
   * queries.
   */
  private void rateCheck(String folder, Path file) throws ReflectiveOperationException {
    String input = folder + "/" + file.getFileName().toString().replace(".yaml", "");
    String id = folder.substring(folder.indexOf('+') + 1);
    try {
      Cluster cluster = RuleFiles.load(file);
      List<Check> checks =
          cluster.component("it").orElseThrow().checks().stream()
              .filter(one -> one.id().equals(id))
              .toList();
      for (Check check : checks) {
        Cluster alone =
            cluster.withComponents(List.of(Component.builder("it").check(check).build()));
        for (Snapshot round : rounds(check)) {
          append(input + " rating " + id, letter(alone.evaluate(round).ratingOf("it/" + id)));
        }
      }
      if (input.contains("/" + ChangedChecks.LIMIT)) {
        facts.put(input + " " + ADVICE + " " + id, advice(file, id));
      }
    } catch (RuleFilesException refused) {
      facts.put(input + " exit load", "refused");
    }
  }

  /** Returns the messages of {@code check} that name a check. */
  private static String advice(Path file, String id) throws ReflectiveOperationException {
    PrintStream err = System.err;
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    System.setErr(new PrintStream(printed, true, UTF_8));
    try {
      command("check", file.toString());
    } finally {
      System.setErr(err);
    }
    return printed
        .toString(UTF_8)
        .lines()
        .filter(line -> line.contains("'it/" + id + "'"))
        .collect(Collectors.joining("\n"));
  }

  /** Seeded numbers rarely fall between two limits of a request check, so traffic follows them. */
  private static List<Snapshot> rounds(Check check) {
    List<Snapshot> rounds = new ArrayList<>();
    for (int round = 0; round < 60; round++) {
      rounds.add(snapshot(check, seeded(round)));
    }
    for (double share : new double[] {0.003, 0.03, 0.1, 0.3, 0.6, 0.9}) {
      rounds.add(snapshot(check, traffic(share, 0)));
      rounds.add(snapshot(check, traffic(share, 1)));
    }
    return rounds;
  }

  private static Function<String, OptionalDouble> seeded(int round) {
    double[] values = {0, 1, 1, 2, 100, 4e9};
    return query -> {
      int pick = new SplittableRandom(1000L * query.hashCode() + round).nextInt(values.length + 2);
      return pick < values.length ? OptionalDouble.of(values[pick]) : OptionalDouble.empty();
    };
  }

  /**
   * Returns busy traffic of which a share fails. The mean latency is ten seconds times the share.
   */
  private static Function<String, OptionalDouble> traffic(double share, double retried) {
    double requests = 60_000;
    return query ->
        switch (query.replaceAll("^recent_|_\\d+m$", "")) {
          case "requests" -> OptionalDouble.of(requests);
          case "failed" -> OptionalDouble.of(share * requests);
          case "seconds" -> OptionalDouble.of(10 * share * requests);
          case "retried" -> OptionalDouble.of(retried);
          default -> OptionalDouble.empty();
        };
  }

  private static Snapshot snapshot(Check check, Function<String, OptionalDouble> values) {
    Instant at = Instant.parse("2026-01-01T00:00:00Z");
    Map<String, String> labels = new HashMap<>(Map.of("instance", "a"));
    check.voters().by().forEach(label -> labels.put(label, "a"));
    Map<Query, Answer> answers = new HashMap<>();
    for (Question.Input input : check.question().inputs()) {
      List<Sample> samples = new ArrayList<>();
      // Invalid parts of a split would hide a correction in the unedited check.
      double max = input.split().isPresent() ? 100 : Double.MAX_VALUE;
      for (String name : input.split().map(Question.Split::values).orElse(List.of(input.name()))) {
        input.split().ifPresent(split -> labels.put(split.label(), name));
        values
            .apply(name)
            .ifPresent(
                value -> samples.add(Sample.of(Labels.of(labels), Math.min(value, max)).at(at)));
      }
      Answer answer = Answer.of(samples);
      input.alternatives().forEach(query -> answers.putIfAbsent(query, answer));
    }
    return new Snapshot(at, answers);
  }

  private void replay(Path folder, String server, Instant from, Instant to) {
    String name = folder.getFileName().toString();
    try (PrometheusSource source =
        PrometheusSource.at(server).withDeadline(Duration.ofMinutes(5))) {
      Timeline.discovering(
          RuleFiles.load(folder.resolve("cluster.yaml")),
          queries -> source.range(from, to, STEP).snapshots(queries),
          STEP,
          round -> note(name, round.status()));
    } catch (RuleFilesException refused) {
      facts.put(name + " exit load", "refused");
    }
  }

  private void note(String input, ClusterStatus status) {
    append(input + " rating cluster", letter(status.rating()));
    for (ComponentStatus component : status.components()) {
      String key = input + " rating " + component.component().id();
      append(key, letter(component.rating()));
      component
          .checks()
          .forEach(check -> append(key + "/" + check.check().id(), letter(check.rating())));
    }
    append(
        input + " causes rounds",
        status.rootCauses().stream().map(RootCause::id).sorted().toList().toString());
  }

  private void append(String key, String text) {
    facts.put(key, facts.getProperty(key, "") + text);
  }

  private static String letter(Rating rating) {
    return rating.isHealthy() ? "." : rating.word().substring(0, 1);
  }

  /** Runs the command in this JVM, because starting one for each input would take minutes. */
  private static String command(String... arguments) throws ReflectiveOperationException {
    Method run =
        Stream.of(Class.forName("dev.panopticon.samples.cli.Main").getDeclaredMethods())
            .filter(method -> method.getName().equals("run"))
            .findFirst()
            .orElseThrow();
    Method shell = run.getParameterTypes()[0].getDeclaredMethod("ofThisProcess");
    run.setAccessible(true);
    shell.setAccessible(true);
    return run.invoke(null, shell.invoke(null), arguments).toString();
  }

  private static List<Path> list(Path folder, String prefix) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .filter(file -> file.getFileName().toString().startsWith(prefix))
          .sorted()
          .toList();
    }
  }
}
