package dev.panopticon.samples.cli.release;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * A seeded cluster file with packs of its own, as a team writes them, and the samples of its
 * rounds.
 */
final class TeamFiles {
  private static final int ROUNDS = 40;
  private static final List<String> IDS = List.of("web", "orders", "db", "backup");
  private static final String OWN_TEAM = "labels: { team: red }";

  private final SplittableRandom random;
  private final Path folder;
  private final Set<String> traits = new TreeSet<>();
  private final List<StringBuilder> rounds =
      IntStream.range(0, ROUNDS).mapToObj(round -> new StringBuilder()).toList();

  private TeamFiles(long seed, Path folder) {
    this.random = new SplittableRandom(seed);
    this.folder = folder;
  }

  /** Writes the files, and returns the traits by which an intended difference may refer to them. */
  static Set<String> write(long seed, Path folder) throws IOException {
    TeamFiles files = new TeamFiles(seed, Files.createDirectories(folder));
    files.write();
    return files.traits;
  }

  /** Returns whether all samples of a component are good in one round of the written files. */
  static boolean isFaultless(Path folder, String id, int round) {
    try {
      return Files.readAllLines(samplesOf(folder, round)).stream()
          .filter(line -> line.contains("job=\"%s\"".formatted(id)))
          .allMatch(line -> line.endsWith(line.startsWith("up{") ? " 1" : " 0"));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private static Path samplesOf(Path folder, int round) {
    return folder.resolve("round-%02d.prom".formatted(round));
  }

  private void write() throws IOException {
    List<String> lines =
        new ArrayList<>(List.of("panopticon: 1", "cluster: " + folder.getFileName()));
    lines.add(oneOf("", "downgrade-unneeded: true", "downgrade-unneeded: true"));
    lines.add(oneOf("", "", "together: 3m", "unknown-grace: 1m", "labels: { team: blue }"));
    lines.add("components:");
    for (int i = 0; i < IDS.size(); i++) {
      lines.add(component(IDS.get(i), IDS.subList(i + 1, IDS.size())));
    }
    Files.write(folder.resolve("cluster.yaml"), lines);
    for (int round = 0; round < ROUNDS; round++) {
      Files.writeString(samplesOf(folder, round), rounds.get(round));
    }
  }

  /** Writes the pack and the samples of a component, and returns its entry in the cluster file. */
  private String component(String id, List<String> possibleDependencies) throws IOException {
    boolean serves = id.equals("web") || (!id.equals("backup") && random.nextInt(3) == 0);
    boolean hasExporter = !serves && random.nextInt(3) == 0;
    int instances = 1 + random.nextInt(3);
    String needs = oneOf("", "", "needs: { exporter: our own }");
    String kind = oneOf("", "", "", "store", "platform", serves ? "service" : "unknown");
    if (!needs.isEmpty() && kind.isEmpty()) {
      traits.add("needs-without-kind");
    }
    String foundBy = oneOf("", "", ", found-by: " + id + "_queue");
    if (!foundBy.isEmpty() && kind.isEmpty()) {
      traits.add("found-by-without-kind");
    }
    List<String> pack =
        new ArrayList<>(
            List.of(
                "panopticon: 1",
                "component: own-" + id,
                "runbook: https://wiki.example.org/" + id,
                needs));
    pack.add(kind.isEmpty() ? "" : "init: { kind: %s }".formatted(kind));
    pack.add("parameters: { %s_job: { type: text, default: %1$s%s } }".formatted(id, foundBy));
    pack.add("voters: " + instances);
    pack.add(hasExporter ? "" : "jobs: ${%s_job}".formatted(id));
    pack.add(oneOf("", "for: 1m", "for: 3m", "for: 3m", "for: 5m"));
    pack.add(oneOf("", "", "", "recover-for: 2m", "flapping: 10m"));
    pack.add("checks:");
    if (hasExporter) {
      pack.add(
          "  scrapes: { title: Exporter, query: 'up{job=\"${%s_job}\"}', healthy: value == 1, exporter: scrape }"
              .formatted(id));
    }
    pack.add(
        "  queue: { title: Queue, query: '%s_queue{job=\"${%1$s_job}\"}', healthy: value < 10, warning: value < 100%s }"
            .formatted(id, oneOf("", ", combine: worst", ", silent: unknown", ", hover: 10m")));
    if (serves) {
      pack.add(
          "  errors: { title: Errors, query: '%s_errors{job=\"${%1$s_job}\"}', healthy: value < 10, warning: value < 100, symptom: true%s }"
              .formatted(id, random.nextInt(5) == 0 ? "" : ", idle: value < 0"));
    }
    Files.write(folder.resolve(id + ".yaml"), pack);
    addSamples(id, instances, serves);
    return entry(id, possibleDependencies);
  }

  private String entry(String id, List<String> possibleDependencies) {
    List<String> keys = new ArrayList<>(List.of("extends: " + id + ".yaml"));
    keys.add(
        oneOf(
            "",
            "stack: main",
            "stack: main",
            "stack: main",
            "stack: main",
            "stack: all",
            "stack: other"));
    keys.add(oneOf("", "", "", "", "at-most: warning", OWN_TEAM));
    if (keys.contains(OWN_TEAM)) {
      traits.add("team-of-its-own");
    }
    keys.add(
        oneOf(
            "",
            "",
            "",
            "checks: { queue: { for: 2m } }",
            "checks: { queue: { warning: value < 1000 } }",
            "checks: { queue: { at-most: warning } }"));
    List<String> edges =
        possibleDependencies.stream()
            .filter(other -> random.nextInt(4) == 0)
            .map(other -> other + ": " + oneOf("hard", "soft", "maybe", "none"))
            .toList();
    keys.add(edges.isEmpty() ? "" : "depends-on: { %s }".formatted(String.join(", ", edges)));
    keys.removeIf(String::isEmpty);
    return "  %s: { %s }".formatted(id, String.join(", ", keys));
  }

  /** Gives the component no fault, one that ends, one that lasts, or one that comes and goes. */
  private void addSamples(String id, int instances, boolean serves) {
    // A service that works is a witness for the others, which is where the kinds matter.
    String fault =
        serves
            ? oneOf("none", "none", "none", "none", "up", "queue", "errors", "errors")
            : oneOf("none", "none", "up", "queue", "queue");
    int from = 2 + random.nextInt(15);
    int to = random.nextBoolean() ? ROUNDS : from + 1 + random.nextInt(15);
    int pauseEvery = random.nextInt(3) == 0 ? 4 : ROUNDS + 1;
    int failingInstances = random.nextBoolean() ? instances : 1;
    int value = random.nextInt(4) == 0 ? 50 : 500;
    if (fault.equals("up") && pauseEvery < ROUNDS) {
      traits.add("instances-come-and-go");
    }
    if (fault.equals("queue") && pauseEvery < ROUNDS) {
      traits.add("peaks-of-a-value");
    }
    for (int round = 0; round < ROUNDS; round++) {
      for (int instance = 0; instance < instances; instance++) {
        boolean fails =
            round >= from
                && round < to
                && (round - from + 1) % pauseEvery != 0
                && instance < failingInstances;
        String now = fails ? fault : "none";
        String labels = "{job=\"%s\",instance=\"%1$s%d:80\"} ".formatted(id, instance);
        StringBuilder samples = rounds.get(round);
        samples.append("up" + labels + (now.equals("up") ? 0 : 1) + "\n");
        if (!now.equals("up")) {
          samples.append(id + "_queue" + labels + (now.equals("queue") ? value : 0) + "\n");
          samples.append(id + "_errors" + labels + (now.equals("errors") ? value : 0) + "\n");
        }
      }
    }
  }

  private String oneOf(String... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
