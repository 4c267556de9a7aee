package dev.panopticon.rules.export;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Selector;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.live.LiveCheck;
import dev.panopticon.rules.problem.Code;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A random cluster file with the keys that affect a rating, and random samples for it. */
final class RandomCluster {
  private static final List<String> INSTANCES =
      List.of("n1:9100", "n2:9100", "n3", "[::1]:80", "fe80::1", "https://w:443");

  private final Random random;
  private final boolean hasHoldTimes;
  private final boolean hasIdle;

  /** Whether it uses the keys with which exported rules may find more root causes. */
  private final boolean hasEvidence;

  /** The metrics that checks query, and the labels that tell the series of a host apart. */
  private final Map<String, String> metrics = new LinkedHashMap<>();

  private final String yaml;

  RandomCluster(long seed, boolean hasHoldTimes) {
    this.random = new Random(new SplittableRandom(seed).nextLong());
    this.hasHoldTimes = hasHoldTimes;
    this.hasIdle = seed % 2 == 1;
    this.hasEvidence = !hasHoldTimes && seed % 3 == 1;
    this.yaml =
        "panopticon: 1\ncluster: random\nparameters: { limit: { default: 2 } }\n"
            + maybe(10, "host-label: zone\n")
            + "components:\n"
            + IntStream.range(0, 6)
                .mapToObj(i -> "c" + i + ":\n" + component(i).indent(2))
                .collect(Collectors.joining())
                .indent(2);
  }

  String yaml() {
    return yaml;
  }

  private String component(int index) {
    String keys =
        "title: A component\n" + maybe(20, "at-most: " + pick("warning", "unknown") + "\n");
    String dependencies =
        IntStream.range(0, index)
            .filter(other -> chance(35))
            .mapToObj(other ->
                "c"
                    + other
                    + ": "
                    + pick(
                        "hard",
                        "warn",
                        "soft",
                        "none",
                        "{ critical: unknown }",
                        "{ warning: healthy, unknown: critical }"))
            .collect(Collectors.joining(", "));
    if (hasEvidence && index < 5 && chance(50)) {
      dependencies += (dependencies.isEmpty() ? "" : ", ") + "c5: " + pick("maybe", "none");
    }
    keys += dependencies.isEmpty() ? "" : "depends-on: { " + dependencies + " }\n";
    if (index == 3 && chance(60)) {
      return keys + "members: [c0, c1, c2]\ncombine: " + combination() + "\n";
    }
    if (!dependencies.isEmpty() && chance(10)) {
      return keys;
    }
    boolean hasJob = chance(20);
    return keys
        + (hasEvidence ? maybe(30, "machines: true\n") : "")
        + (hasJob ? "jobs: j\n" : "")
        + "voters: 3\nchecks:\n"
        + IntStream.rangeClosed(0, random.nextInt(2))
            .mapToObj(i -> "k" + i + ":\n" + check(hasJob).indent(2))
            .collect(Collectors.joining())
            .indent(2);
  }

  private String check(boolean hasJob) {
    String by = pick("host", "host", "host", "instance", "zone", "host, zone", "");
    List<String> keys = new ArrayList<>(List.of("by: [" + by + "]"));

    List<String> names = question(keys);
    boolean isMerged =
        keys.stream().anyMatch(key -> key.startsWith("fold") || key.startsWith("split"));
    String label = isMerged ? by.split(",")[0] : pick("host", "zone", "disk");
    keys.add(
        "healthy: '" + (chance(40) ? names.get(0) + " >= 1" : condition(names, label, 2)) + "'");
    keys.add(
        maybe(
            60,
            "warning: '"
                + (chance(30) ? names.get(0) + " > 0" : condition(names, label, 1))
                + "'"));
    String bound = names.get(random.nextInt(names.size())) + pick(" >= 0", " != 2");
    keys.add(maybe(35, "valid: '" + (chance(50) ? bound : condition(names, label, 1)) + "'"));
    keys.add(hasIdle ? maybe(60, "idle: '" + condition(names, label, 1) + "'") : "");
    keys.add(hasEvidence ? maybe(40, "symptom: true") : "");
    keys.add(maybe(30, "else: " + pick("warning", "unknown")));
    keys.add(maybe(40, "silent: " + pick("warning", "unknown", "critical")));
    keys.add(maybe(15, "at-most: " + pick("warning", "unknown")));
    keys.add(maybe(10, "where: { zone: [east, ''] }"));
    if (by.isEmpty() || (hasJob && chance(50))) {
      keys.add(by.isEmpty() ? "" : "voters: 0");
      keys.add("combine: " + pick("quorum", "worst", "best"));
    } else {
      keys.add(
          "voters: "
              + pick(
                  "2",
                  "3",
                  "5",
                  "{ at-least: 2 }",
                  "[n1, n2, '[::1]']",
                  "['n1, east', east, 'fe80::1', 'https://w:443']"));
      keys.add("combine: " + (chance(20) ? "{ exactly: " + pick("1", "2") + " }" : combination()));
    }
    if (hasHoldTimes) {
      Stream.of("for", "recover-for", "unknown-grace")
          .forEach(key -> keys.add(maybe(50, key + ": " + pick("10s", "15s", "30s", "40s"))));
    }
    return keys.stream().filter(key -> !key.isEmpty()).collect(Collectors.joining("\n"));
  }

  /** Adds the keys about queries, and returns the names of the numbers. */
  private List<String> question(List<String> keys) {
    boolean hasMaxAge = chance(20);
    keys.add(hasMaxAge ? "max-age: " + pick("10s", "15s") : "");
    keys.add(maybe(35, "fold: " + pick("sum", "min", "max", "count")));
    if (hasHoldTimes || chance(30)) {
      keys.add("query: " + query(pick("", "disk"), hasMaxAge));
      return List.of("value");
    }
    List<String> names = new ArrayList<>(List.of("a", "b"));
    if (chance(20)) {
      keys.add("query: " + query("state", hasMaxAge));
      keys.add("split-by: { state: [a, b] }");
    } else {
      String part = pick("", "disk", "disk");
      boolean hasThird = chance(30);
      keys.add(
          "queries: { a: %s, b: %s%s }"
              .formatted(
                  query(pick(part, part, ""), hasMaxAge),
                  query(pick(part, part, part, part, "", "", "state", "disk,group"), hasMaxAge),
                  hasThird ? ", c: " + query(pick(part, ""), hasMaxAge) : ""));
      keys.add(
          maybe(
              45,
              "join-on: "
                  + pick(
                      "[host]", "[host, disk]", "[instance]", "[instance, disk]", "[zone]", "[]")));
      names.addAll(hasThird ? List.of("c") : List.of());
    }
    keys.add(maybe(40, "absent: " + pick("0", "1", "-1")));
    if (chance(50)) {
      keys.add("value: '" + pick("a / b", "a * b", number(names, 2)) + "'");
      names.add(0, "value");
    }
    return names;
  }

  private String query(String part, boolean hasMaxAge) {
    if (chance(15)) {
      return "[%s, %s]".formatted(metric(part), metric(part));
    }
    return !hasMaxAge && chance(8)
        ? "'{__name__=~\"%s|%s\"}'".formatted(metric(part), metric(part))
        : metric(part);
  }

  private String metric(String part) {
    String name = "m" + metrics.size();
    metrics.put(name, part);
    return name;
  }

  private String combination() {
    return pick(
        "quorum",
        "quorum",
        "worst",
        "worst",
        "best",
        "{ healthy: 2, warning: 1 }",
        "{ healthy: 66.7%, warning: 50% }",
        "{ healthy: majority, warning: any }",
        "100%");
  }

  private String condition(List<String> names, String label, int depth) {
    return switch (random.nextInt(depth == 0 ? 6 : 11)) {
      case 0 ->
          label.isEmpty() || chance(20)
              ? pick("true", "false")
              : "labels.%s %s \"%s\""
                  .formatted(label, pick("==", "!="), pick("n1", "east", "a", ""));
      case 1 -> "oneOf(%s, 1, %s)".formatted(number(names, 1), number(names, 1));
      case 6 -> "!(" + condition(names, label, depth - 1) + ")";
      case 7, 8, 9, 10 ->
          "("
              + condition(names, label, depth - 1)
              + pick(" && ", " || ")
              + condition(names, label, depth - 1)
              + ")";
      default ->
          number(names, 1) + pick(" < ", " <= ", " > ", " >= ", " == ", " != ") + number(names, 1);
    };
  }

  private String number(List<String> names, int depth) {
    return switch (random.nextInt(depth == 0 ? 3 : 7)) {
      case 0 -> pick("0", "1", "0.5", "limit", "(-1)");
      case 1, 2 -> names.get(random.nextInt(names.size()));
      case 3 ->
          pick("abs", "floor", "ceil", "round", "quorum", "-")
              + "("
              + number(names, depth - 1)
              + ")";
      case 4 ->
          "%s(%s, %s)"
              .formatted(
                  pick("min", "max", "percent"),
                  number(names, depth - 1),
                  number(names, depth - 1));
      default ->
          "("
              + number(names, depth - 1)
              + pick(" + ", " - ", " * ", " / ", " % ")
              + number(names, depth - 1)
              + ")";
    };
  }

  /** Returns the samples of some steps. A series that is not scraped keeps its last sample. */
  List<List<Sample>> steps(int count) {
    List<List<Sample>> steps = new ArrayList<>();
    Map<Labels, Sample> before = Map.of();
    for (int step = 0; step < count; step++) {
      int trouble = List.of(0, 5, 15, 30).get(random.nextInt(4));
      Map<Labels, Sample> samples = new LinkedHashMap<>();
      for (Labels series : series(trouble)) {
        samples.put(
            series,
            before.containsKey(series) && chance(trouble)
                ? before.get(series)
                : Sample.of(series, value(trouble)).at(Promtool.at(step)));
      }
      steps.add(List.copyOf(samples.values()));
      before = samples;
    }
    return steps;
  }

  /** Returns the samples of two servers that store one target with every metric. */
  List<Sample> replicas() {
    return Stream.concat(Stream.of("up"), metrics.keySet().stream())
        .map(metric -> Labels.of(metric, "job", "j", "instance", "twice", "zone", "east"))
        .flatMap(
            series -> Stream.of("a", "b").map(one -> Sample.of(series.with("replica", one), 1)))
        .toList();
  }

  private List<Labels> series(int trouble) {
    List<String> instances =
        new ArrayList<>(INSTANCES.subList(0, chance(70) ? 3 : random.nextInt(7)));
    Stream.of("n1:8080", "").filter(odd -> chance(trouble)).forEach(instances::add);
    List<Labels> series = new ArrayList<>();
    for (String instance : instances) {
      String zone = instance.startsWith("n1") ? "east" : instance.startsWith("n") ? "west" : "";
      Labels up = Labels.of("up", "job", "j", "instance", instance, "zone", zone);
      series.add(up);
      metrics.forEach((metric, part) -> {
        Labels whole = up.with(Labels.NAME, metric);
        for (String value : part.isEmpty() ? List.of("") : List.of("a", "b", "c")) {
          Labels ofPart = part.isEmpty() ? whole : whole.with(part.split(",", -1)[0], value);
          series.addAll(
              part.contains(",")
                  ? List.of(ofPart.with("group", "x"), ofPart.with("group", "y"))
                  : List.of(ofPart));
        }
        if (!part.isEmpty() && chance(trouble / 3)) {
          series.add(whole);
        }
      });
    }
    series.removeIf(labels -> chance(trouble));
    return series;
  }

  private double value(int trouble) {
    if (chance(trouble / 3)) {
      return Double.parseDouble(pick("NaN", "Infinity", "-Infinity"));
    }
    return chance(10 + 2 * trouble)
        ? Double.parseDouble(pick("0", "0", "2", "3", "0.5", "-1.5"))
        : 1;
  }

  private boolean chance(int percent) {
    return random.nextInt(100) < percent;
  }

  private String maybe(int percent, String text) {
    return chance(percent) ? text : "";
  }

  private String pick(String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  /** Returns the answers of a server that has these samples, to queries that are selectors. */
  static Snapshot snapshot(Cluster cluster, List<Sample> samples, Instant at) {
    return snapshot(cluster.queries(), samples, at);
  }

  /** Returns whether {@code check} warns that exported rules cannot join these samples. */
  static boolean warnsOfJoins(Path file, List<Sample> samples) {
    SampleSource source =
        queries ->
            snapshot(
                queries.stream().filter(query -> !query.text().contains("(")).toList(),
                samples,
                Instant.EPOCH);
    return LiveCheck.of(file, Map.of(), LocalDate.EPOCH, source).stream()
        .anyMatch(problem -> problem.code() == Code.NOT_JOINABLE);
  }

  private static Snapshot snapshot(Collection<Query> queries, List<Sample> samples, Instant at) {
    Map<Query, Answer> answers = new HashMap<>();
    for (Query query : queries) {
      Selector selector = Selector.parse(query.text());
      answers.put(
          query,
          new Answer.Samples(
              samples.stream().filter(sample -> selector.matches(sample.labels())).toList(),
              List.of()));
    }
    return new Snapshot(at, answers);
  }
}
